#include "evidenced/synthesis/domain/manuscript/methods/topics.h"
#include "evidenced/records/list.h"

#include <string.h>

/*
 * Can the methods omit this topic for an analysis with nothing to pool? They can if another analysis pools, because the
 * results then name the exception. If none pools, the methods say so.
 */
static bool is_moot(struct evd_written_analyses analyses, size_t at, enum evd_meta_topic topic,
                    enum evd_analysis_group group) {
    if ((topic < EVD_META_MODEL || topic > EVD_META_HETEROGENEITY) && topic != EVD_META_SENSITIVITY) return false;
    for (size_t i = 0; analyses.items[at].has_nothing_to_pool && i < analyses.count; i++)
        if (!analyses.items[i].has_nothing_to_pool &&
            (group != EVD_MAIN_ANALYSES || evd_analysis_is_among(&analyses.items[i], EVD_MAIN_ANALYSES)))
            return true;
    return false;
}

/* Does a sentence of the topic claim nothing about the analysis? One on subgroups does not if it has none. */
static bool is_unconcerned(const struct evd_written_analysis *analysis, enum evd_meta_topic topic) {
    if (topic == EVD_META_ASYMMETRY_TEST || topic == EVD_META_SMALL_STUDIES)
        return analysis->topics[EVD_META_FUNNEL].count == 0;
    if (topic == EVD_META_SPARSE_DATA) return !analysis->has_counts;
    const bool is_conditional = topic == EVD_META_MODEL || topic == EVD_META_INTERVAL ||
                                topic == EVD_META_HETEROGENEITY || topic == EVD_META_GROUPING ||
                                topic == EVD_META_SENSITIVITY;
    return is_conditional && analysis->topics[topic].count == 0;
}

/* These sentences state their conditions, so they also hold for an analysis whose data did not meet them. */
static bool follows_same_rule(const struct evd_written_analysis *analysis, const struct evd_written_analysis *other,
                              enum evd_meta_topic topic) {
    if (topic == EVD_META_PREDICTION)
        return analysis->topics[topic].count == 0 && analysis->predicts_by_t == other->predicts_by_t;
    return topic == EVD_META_SPARSE_DATA && evd_text_equal(analysis->method, other->method);
}

static bool is_concerned(struct evd_written_analyses analyses, size_t at, enum evd_meta_topic topic,
                         enum evd_analysis_group group) {
    return evd_analysis_is_among(&analyses.items[at], group) && !is_moot(analyses, at, topic, group);
}

/* Fills the set with the analyses of the group for which the sentence is true. Returns whether that is all. */
static bool set_sentence(struct evd_analysis_subset *set, struct evd_written_analyses analyses,
                         enum evd_meta_topic topic, struct evd_sentence sentence, enum evd_analysis_group group) {
    set->count = 0;
    for (size_t at = 0; at < analyses.count; at++)
        evd_analysis_subset_put(set, at,
                                is_concerned(analyses, at, topic, group) &&
                                    EVD_LIST_FIND(analyses.items[at].topics[topic], text, sentence.text) != NULL);
    for (size_t at = 0; at < analyses.count; at++) {
        bool holds =
            set->has[at] || !is_concerned(analyses, at, topic, group) || is_unconcerned(&analyses.items[at], topic);
        for (size_t i = 0; !holds && i < analyses.count; i++)
            holds = set->has[i] && follows_same_rule(&analyses.items[at], &analyses.items[i], topic);
        if (!holds) return false;
    }
    return set->count > 0;
}

/* What precedes the topic's phrase, if its most common one is stated as the rule. Otherwise NULL. */
static const char *verb_of(enum evd_meta_topic topic) {
    if (topic == EVD_META_MODEL) return "pooled the results in";
    return topic == EVD_META_INTERVAL ? "calculated confidence intervals with" : NULL;
}

/* A sentence, and the analyses for which it is true. */
struct statement {
    enum evd_meta_topic topic;
    struct evd_sentence sentence;
    struct evd_analysis_subset set;
    bool is_general, is_written;
    struct statement *next;
};

/* Returns the new end of the list. */
static struct statement **append(struct statement **end, struct statement statement, struct evd_builder *builder) {
    *end = evd_arena_copy(evd_builder_arena(builder), &statement, sizeof statement);
    return &(*end)->next;
}

/* Appends each different sentence of the topic, and returns the new end of the list. */
static struct statement **collect(struct evd_written_analyses analyses, enum evd_meta_topic topic,
                                  enum evd_analysis_group group, struct statement **end, struct evd_builder *builder) {
    struct evd_analysis_subset set = evd_analysis_subset_new(analyses, builder),
                               of_main = evd_analysis_subset_new(analyses, builder);
    for (size_t i = 0; i < analyses.count; i++)
        for (size_t at = 0; at < analyses.items[i].topics[topic].count; at++) {
            const struct evd_sentence sentence = analyses.items[i].topics[topic].items[at];
            const bool is_general = set_sentence(&set, analyses, topic, sentence, group);
            if (!set.has[i] || !evd_analysis_subset_starts_at(set, i)) continue;
            const bool is_shared = is_general || verb_of(topic) != NULL;
            if (group == EVD_DIFFERING_ANALYSES && is_shared &&
                set_sentence(&of_main, analyses, topic, sentence, EVD_MAIN_ANALYSES))
                continue;
            end = append(end,
                         (struct statement){.topic = topic, .sentence = sentence, .set = set, .is_general = is_general},
                         builder);
            set = evd_analysis_subset_new(analyses, builder);
        }
    return end;
}

static void add_statement(struct statement *statement, bool names_analyses, struct evd_builder *builder) {
    const enum evd_meta_topic topic = statement->topic;
    const bool has_scope = names_analyses && !statement->is_general;
    if (verb_of(topic) != NULL && has_scope)
        evd_builder_print(builder, "In %s, we %s ", evd_analysis_subset_text(statement->set, builder), verb_of(topic));
    else if (verb_of(topic) != NULL)
        evd_builder_print(builder, "We %s ", verb_of(topic));
    evd_sentence_write(statement->sentence, builder);
    if (verb_of(topic) == NULL && has_scope) evd_analysis_subset_write_unless_all(statement->set, builder);
    evd_builder_print(builder, ". ");
    statement->is_written = true;
}

void evd_topic_write(struct evd_written_analyses analyses, enum evd_meta_topic topic, enum evd_analysis_group group,
                     struct evd_builder *builder) {
    struct statement *list = NULL;
    (void)collect(analyses, topic, group, &list, builder);
    for (struct statement *each = list; each != NULL; each = each->next)
        add_statement(each, true, builder);
}

void evd_topic_write_alternatives(struct evd_written_analyses analyses, enum evd_meta_topic topic,
                                  enum evd_analysis_group group, const char *lead, struct evd_builder *builder) {
    struct statement *list = NULL;
    (void)collect(analyses, topic, group, &list, builder);
    if (list == NULL) return;
    evd_builder_print(builder, "%s ", lead);
    for (const struct statement *each = list; each != NULL; each = each->next) {
        if (each != list) evd_builder_print(builder, "%s", each->next == NULL ? " or " : ", ");
        evd_sentence_write(each->sentence, builder);
        if (!each->is_general) evd_analysis_subset_write_unless_all(each->set, builder);
    }
    evd_builder_print(builder, ". ");
}

/* The topic's statements begin at `first`. The most common is the rule, and the others are its exceptions. */
static void add_rule(struct statement *first, struct evd_builder *builder) {
    const enum evd_meta_topic topic = first->topic;
    const struct statement *usual = first;
    size_t named = 0;
    for (const struct statement *each = first; each != NULL && each->topic == topic; each = each->next)
        if (each->set.count > usual->set.count) usual = each;
    evd_builder_print(builder, "We %s ", verb_of(topic));
    evd_sentence_write(usual->sentence, builder);
    for (struct statement *each = first; each != NULL && each->topic == topic; each = each->next) {
        each->is_written = true;
        if (each == usual) continue;
        evd_builder_print(builder, "%s %s, where we used ", named++ == 0 ? ", except in" : "; and in",
                          evd_analysis_subset_text(each->set, builder));
        evd_sentence_write(each->sentence, builder);
    }
    evd_builder_print(builder, ". ");
}

/* Do the statements on the topic, which begin at `first`, cover all analyses that have it? */
static bool is_complete(const struct statement *first, struct evd_written_analyses analyses,
                        enum evd_analysis_group group) {
    size_t covered = 0, concerned = 0;
    for (const struct statement *each = first; each != NULL && each->topic == first->topic; each = each->next)
        covered += each->set.count;
    for (size_t i = 0; i < analyses.count; i++)
        concerned +=
            is_concerned(analyses, i, first->topic, group) && !is_unconcerned(&analyses.items[i], first->topic);
    return covered == concerned;
}

static bool are_on_same_analyses(const struct statement *a, const struct statement *b) {
    return !a->is_general && !b->is_general && memcmp(a->set.has, b->set.has, a->set.total * sizeof *a->set.has) == 0;
}

static bool shares_analyses(const struct statement *statement, const struct statement *list) {
    for (const struct statement *each = list; each != NULL; each = each->next)
        if (each != statement && !each->is_written && are_on_same_analyses(each, statement)) return true;
    return false;
}

/* Several sentences on the same analyses have a paragraph, which names those once. */
static void add_paragraphs(struct statement *list, struct evd_builder *builder) {
    for (struct statement *first = list; first != NULL; first = first->next) {
        if (first->is_written) continue;
        evd_builder_paragraph(builder);
        evd_builder_emphasis(
            builder, "%s. ",
            evd_review_capitalised(evd_analysis_subset_text(first->set, builder), evd_builder_arena(builder)));
        for (struct statement *each = first; each != NULL; each = each->next)
            if (!each->is_written && are_on_same_analyses(each, first)) add_statement(each, false, builder);
    }
}

static struct statement *synthesis_of(struct evd_written_analyses analyses, enum evd_analysis_group group,
                                      struct evd_builder *builder) {
    struct statement *list = NULL, **end = &list;
    for (enum evd_meta_topic topic = 0; topic <= EVD_META_SENSITIVITY; topic++)
        end = collect(analyses, topic, group, end, builder);
    return list;
}

bool evd_topics_have_synthesis(struct evd_written_analyses analyses, enum evd_analysis_group group,
                               struct evd_builder *builder) {
    return synthesis_of(analyses, group, builder) != NULL;
}

void evd_topics_write_synthesis(struct evd_written_analyses analyses, enum evd_analysis_group group,
                                struct evd_builder *builder) {
    struct statement *list = synthesis_of(analyses, group, builder);
    for (struct statement *each = list; each != NULL; each = each->next) {
        if (each->is_written) continue;
        if (verb_of(each->topic) != NULL && is_complete(each, analyses, group))
            add_rule(each, builder);
        else if (!shares_analyses(each, list))
            add_statement(each, true, builder);
    }
    add_paragraphs(list, builder);
}

bool evd_topics_have_method_of_main_only(struct evd_written_analyses analyses, struct evd_builder *builder) {
    struct evd_analysis_subset set = evd_analysis_subset_new(analyses, builder);
    for (enum evd_meta_topic topic = 0; topic < EVD_META_SENSITIVITY; topic++)
        for (size_t i = 0; (topic < EVD_META_PREDICTION || topic > EVD_META_GROUPING) && i < analyses.count; i++)
            for (size_t at = 0; at < analyses.items[i].topics[topic].count; at++) {
                const struct evd_sentence sentence = analyses.items[i].topics[topic].items[at];
                if (!set_sentence(&set, analyses, topic, sentence, EVD_MAIN_ANALYSES)) continue;
                (void)set_sentence(&set, analyses, topic, sentence, EVD_FURTHER_ANALYSES);
                if (set.count == 0) return true;
            }
    return false;
}
