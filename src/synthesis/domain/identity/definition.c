#include "synthesis/domain/identity/definition.h"

#include "evidenced/records/list.h"
#include "evidenced/synthesis/domain/analysis/follow_up.h"
#include "evidenced/synthesis/domain/analysis/method.h"
#include "evidenced/synthesis/domain/identity/composed.h"
#include "evidenced/synthesis/domain/identity/gold.h"

static struct evd_text after(struct evd_text text, size_t skipped) {
    return (struct evd_text){text.bytes + skipped, text.size_bytes - skipped};
}

evd_uuid evd_subgroups_scope(const struct evd_analysis_definition *definition, const struct evd_glossary *glossary) {
    if (definition->subgroups_within.value == EVD_WITHIN_OUTCOME) return evd_outcome_scope(definition->form);
    if (definition->subgroups_within.value == EVD_WITHIN_PARTICIPANTS) return evd_subgroup_scope(definition->form);
    return definition->subgroup_question.size_bytes == 0
               ? evd_uuid_nil()
               : evd_question_scope(glossary, definition->form, definition->subgroup_question);
}

/* Units. */

/* A conversion's factor, or another outcome's numbers, may really be in the old unit. Such an analysis keeps it. */
static struct evd_text corrected_unit(const struct evd_analysis_definition *definition, const struct evd_words *words,
                                      const struct evd_glossary_entry **outcomes, int64_t units_ms) {
    struct evd_text unit = definition->unit;
    if (unit.size_bytes == 0 && !evd_analysis_measure(definition)->has_unit) return unit;
    for (size_t i = 0; i < definition->scales.count; i++)
        if (definition->scales.items[i].factor.size_bytes > 0) return unit;
    bool is_known = false;
    for (size_t i = 0; i < definition->outcomes.count; i++) {
        const struct evd_text own =
            outcomes[i] == NULL
                ? definition->unit
                : evd_entry_corrected_unit(outcomes[i], definition->unit, words->at_ms, units_ms, words->arena);
        if (is_known && !evd_text_equal(own, unit)) return definition->unit;
        unit = own;
        is_known = true;
    }
    return unit;
}

static void set_unit(struct evd_analysis_definition *definition, struct evd_text unit, struct evd_arena *arena) {
    if (evd_text_equal(definition->unit, unit)) return;
    definition->unit = unit;
    for (size_t i = definition->scales.count; i-- > 0;)
        if (evd_terms_equal(evd_term_of(definition->scales.items[i].unit, arena), evd_term_of(unit, arena)))
            EVD_LIST_PUT(arena, definition->scales, &definition->scales.items[i], NULL);
}

/* Outcomes. */

/* Up to 0.7.0 it also pooled those that had left the list under one of its names. */
static void add_heirs(struct evd_analysis_definition *to, struct evd_words *words,
                      const struct evd_glossary_entry **outcomes) {
    const size_t count = to->outcomes.count;
    for (const struct evd_glossary_entry *each = words->glossary->entries; each != NULL; each = each->next) {
        if (each->main != each || !evd_uuid_equal(each->scope, evd_outcome_scope(to->form))) continue;
        const struct evd_glossary_entry *heir = evd_entry_heir(words->glossary, each);
        bool is_pooled = false, is_named = false;
        for (size_t i = 0; i < count; i++) {
            is_named |= outcomes[i] == each;
            is_pooled |= outcomes[i] != NULL && evd_entry_heir(words->glossary, outcomes[i]) == heir;
        }
        if (!is_pooled || is_named || to->outcomes.count == EVD_LIMIT_ANALYSIS_NAMES) continue;
        EVD_LIST_PUT(words->arena, to->outcomes, NULL, &each->label);
        evd_words_add(words, each->label, each);
    }
}

/* It follows only where it names one of the analysis's own outcomes. */
static struct evd_text name_of(const struct evd_analysis_definition *from, const struct evd_analysis_definition *to,
                               struct evd_arena *arena) {
    const size_t starts[] = {0, evd_title_number_bytes(from->name)};
    for (size_t at = 0; at < 2; at++)
        for (size_t i = 0; i < from->outcomes.count; i++) {
            const struct evd_text title = after(from->name, starts[at]), old = from->outcomes.items[i];
            if (evd_text_equal(old, to->outcomes.items[i]) || title.size_bytes < old.size_bytes ||
                !evd_text_equal_ignoring_case((struct evd_text){title.bytes, old.size_bytes}, old) ||
                !evd_title_rest_is_time(after(title, old.size_bytes), from))
                continue;
            const struct evd_text start =
                evd_names_join((struct evd_text){from->name.bytes, starts[at]}, "", to->outcomes.items[i], arena);
            return evd_text_cut(evd_names_join(start, "", after(title, old.size_bytes), arena), EVD_LIMIT_NAME_BYTES);
        }
    return from->name;
}

static void label_outcomes(const struct evd_analysis_definition *from, struct evd_analysis_definition *to,
                           struct evd_words *words, int64_t units_ms) {
    const evd_uuid scope = evd_outcome_scope(from->form);
    const struct evd_glossary_entry **outcomes =
        EVD_NEW_ARRAY(words->arena, const struct evd_glossary_entry *, from->outcomes.count);
    EVD_COPY_LIST(words->arena, to->outcomes);
    for (size_t i = 0; i < from->outcomes.count; i++) {
        to->outcomes.items[i] = evd_words_relabel(words, from->form, scope, from->outcomes.items[i]);
        outcomes[i] = evd_glossary_holder(words->glossary, scope, to->outcomes.items[i], words->arena);
    }
    to->name = name_of(from, to, words->arena);
    set_unit(to, corrected_unit(from, words, outcomes, units_ms), words->arena);
    if (words->is_old && words->at_ms != EVD_REQUESTED && words->glossary->has_reused_names)
        add_heirs(to, words, outcomes);
}

static void label_subgroups(struct evd_analysis_definition *to, struct evd_words *words) {
    const evd_uuid scope = evd_subgroups_scope(to, words->glossary);
    if (evd_uuid_is_nil(scope)) return;
    EVD_COPY_LIST(words->arena, to->subgroups);
    for (size_t i = 0; i < to->subgroups.count; i++) {
        struct evd_listed_subgroup *each = &to->subgroups.items[i];
        /* The heading of a range names no option. */
        if (!evd_listed_subgroup_has_range(each)) each->name = evd_words_relabel(words, to->form, scope, each->name);
        EVD_COPY_LIST(words->arena, each->includes);
        for (size_t at = 0; at < each->includes.count; at++)
            each->includes.items[at] = evd_words_relabel(words, to->form, scope, each->includes.items[at]);
    }
}

/* Choices. */

/* The label of a result has its outcome first, and its unit among the parts after that. */
static struct evd_text relabel_result(struct evd_words *words, evd_uuid form, struct evd_text label, int64_t units_ms) {
    const struct evd_glossary_entry *outcome = NULL;
    label = evd_words_relabel_title(words, form, label, evd_rest_ends_label_part, NULL, &outcome);
    if (outcome == NULL || outcome->first_unit == outcome->last_unit) return label;
    struct evd_text corrected = {0};
    for (size_t start = 0, end = 0; start < label.size_bytes; start = end += 2) {
        while (end < label.size_bytes && !evd_rest_ends_label_part(after(label, end), NULL))
            end++;
        struct evd_text part = {label.bytes + start, end - start};
        if (start > outcome->label.size_bytes)
            part = evd_entry_corrected_unit(outcome, part, words->at_ms, units_ms, words->arena);
        const struct evd_text before = corrected;
        corrected = evd_names_join(before, ", ", part, words->arena);
    }
    return corrected;
}

static void label_choice(struct evd_analysis_choice *choice, struct evd_words *words, evd_uuid form, int64_t units_ms,
                         int64_t chosen_ms) {
    const struct evd_named_ids given = EVD_NAMED_IDS(choice);
    const bool may_change = words->glossary->has_later_versions || words->at_ms == EVD_REQUESTED;
    EVD_COPY_LIST(words->arena, choice->results);
    choice->ids.items = EVD_NEW_ARRAY(words->arena, struct evd_named_id, choice->results.count);
    choice->ids.count = choice->results.count;
    for (size_t i = 0; i < choice->results.count; i++) {
        struct evd_named_id *own = &choice->ids.items[i];
        struct evd_text *label = &choice->results.items[i];
        for (size_t at = 0; at < given.count; at++)
            if (evd_text_equal(given.items[at].name, *label)) *own = given.items[at];
        if (may_change) *label = relabel_result(words, form, *label, units_ms);
        own->name = *label;
        if (evd_uuid_is_nil(own->id) && own->at == 0) own->at = chosen_ms;
    }
}

struct evd_analysis_definition *evd_definition_labelled(const struct evd_analysis_definition *from,
                                                        struct evd_words *words, int64_t units_ms, int64_t chosen_ms) {
    struct evd_analysis_definition *to = evd_arena_copy(words->arena, from, sizeof *from);
    label_outcomes(from, to, words, units_ms);
    label_subgroups(to, words);
    words->doubts = NULL; /* the rest repeats the outcomes */
    EVD_COPY_LIST(words->arena, to->bias_results);
    for (size_t i = 0; i < to->bias_results.count; i++)
        to->bias_results.items[i] = evd_words_relabel_title(words, to->form, to->bias_results.items[i],
                                                            evd_rest_ends_judged_outcome, NULL, NULL);
    EVD_COPY_LIST(words->arena, to->choices);
    for (size_t i = 0; i < to->choices.count; i++)
        label_choice(&to->choices.items[i], words, to->form, units_ms, chosen_ms);
    EVD_WORDS_FINISH(words, to);
    return to;
}

bool evd_definitions_share_outcomes(const struct evd_analysis_definition *a, const struct evd_analysis_definition *b,
                                    struct evd_arena *scratch) {
    for (size_t i = 0; a->outcomes.count == b->outcomes.count && i < a->outcomes.count; i++)
        if (!evd_terms_equal(evd_named_outcome(EVD_NAMED_IDS(a), a->form, a->outcomes.items[i], scratch),
                             evd_named_outcome(EVD_NAMED_IDS(b), b->form, b->outcomes.items[i], scratch)))
            return false;
    return a->outcomes.count == b->outcomes.count;
}

struct evd_analysis_definition *evd_definition_without_ids(const struct evd_analysis_definition *definition,
                                                           struct evd_arena *arena) {
    struct evd_analysis_definition *copy = evd_arena_copy(arena, definition, sizeof *definition);
    EVD_COPY_LIST(arena, copy->choices);
    memset(&copy->ids, 0, sizeof copy->ids);
    for (size_t i = 0; i < copy->choices.count; i++)
        memset(&copy->choices.items[i].ids, 0, sizeof copy->choices.items[i].ids);
    return copy;
}
