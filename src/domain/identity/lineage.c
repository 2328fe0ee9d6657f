/* Carries keys and outcome ids from one publication of gold to the next. See "Ids for names" in glossary.c. */
#include "evidenced/domain/identity/lineage.h"

#include "domain/identity/lineage_facts.h"
#include "domain/identity/name_history.h"
#include "evidenced/base/arena.h"
#include "evidenced/records/keys.h"
#include "evidenced/records/list.h"
#include "migrations/readers/old_arms.h"
#include "migrations/readers/old_names.h"

#include <assert.h>

enum { MOST_ARM_LABELS = 20 };

static struct evd_uuid_map index_by_context(const struct evd_lineage *lineage, struct evd_arena *arena) {
    struct evd_uuid_map index;
    evd_uuid_map_init(&index, arena, lineage->count + 1);
    for (size_t i = 0; i < lineage->count; i++)
        evd_uuid_map_put(&index, lineage->instances[i].context, &lineage->instances[i]);
    return index;
}

static bool names_agree(struct evd_text a, struct evd_text b, struct evd_arena *scratch) {
    return evd_text_equal(a, b) || evd_uuid_equal(evd_name_key(a, scratch), evd_name_key(b, scratch));
}

struct evd_lineage evd_lineage_stored(const struct evd_published_gold *gold, const struct evd_pin_map *map,
                                      struct evd_arena *arena) {
    struct evd_lineage lineage = evd_lineage_facts_of(gold, arena);
    const struct evd_uuid_map index = index_by_context(&lineage, arena);
    lineage.has_keys = true;
    for (size_t i = 0; i < map->instances.count; i++) {
        struct evd_gold_instance *own = evd_uuid_map_get(&index, map->instances.items[i].context);
        if (own == NULL) continue;
        *own = map->instances.items[i];
        lineage.facts[own - lineage.instances].is_open = false;
    }
    return lineage;
}

/*
 * Dates each instance's name. If several reviewers typed it, the last one counts. If none did, the reconciler gave it.
 */
static void add_origins(struct evd_lineage *lineage, const struct evd_comparison *comparison, struct evd_arena *arena) {
    const struct evd_uuid_map index = index_by_context(lineage, arena);
    for (const struct evd_candidate *each = comparison->candidates;
         each < comparison->candidates + comparison->candidate_count; each++)
        for (size_t i = 0; i < each->count; i++) {
            const struct evd_annotation_revision *own = each->revisions[i];
            const struct evd_question *question = evd_definition_question(comparison->definition, own->question);
            if (question == NULL || own->value.kind != EVD_ANSWER_TEXT ||
                (question->kind.value != EVD_QUESTION_UNIT && question->kind.value != EVD_QUESTION_TEXT))
                continue;
            const struct evd_compared *row = evd_comparison_find_own(comparison, each->author, own);
            struct evd_gold_instance *instance = row == NULL ? NULL : evd_uuid_map_get(&index, row->context);
            if (instance == NULL) continue;
            struct evd_instance_facts *facts = &lineage->facts[instance - lineage->instances];
            const evd_uuid origin = evd_made_id("origin", each->author,
                                                evd_answer_context(own->question, own->path.items, own->path.count), 0);
            const int64_t typed_ms = evd_stamp_ms(own->base.stamp);
            EVD_LIST_PUT(arena, instance->origins, NULL, &origin);
            if (!facts->is_open || !names_agree(own->value.text, instance->name, arena)) continue;
            if (facts->earlier_seq == 0 || typed_ms < facts->earlier_ms) {
                facts->earlier_ms = typed_ms;
                facts->earlier_seq = each->form_version_seq;
            }
            if (facts->seen_seq != 0 && typed_ms < instance->named_at) continue;
            instance->named_at = typed_ms;
            facts->seen_seq = each->form_version_seq;
        }
}

/* Succession. */

struct succession {
    const struct evd_lineage *previous, *next;
    const struct evd_gold_instance **ancestors; /* by instance of `next` */
    bool *is_succeeded;                         /* by instance of `previous` */
};

static void pair(const struct succession *succession, size_t at, const struct evd_gold_instance *ancestor) {
    if (ancestor == NULL || succession->ancestors[at] != NULL ||
        succession->is_succeeded[ancestor - succession->previous->instances])
        return;
    succession->ancestors[at] = ancestor;
    succession->is_succeeded[ancestor - succession->previous->instances] = true;
}

static struct succession succession_of(const struct evd_lineage *next, const struct evd_lineage *previous,
                                       struct evd_arena *arena) {
    const struct succession succession = {.previous = previous,
                                          .next = next,
                                          .ancestors =
                                              EVD_NEW_ARRAY(arena, const struct evd_gold_instance *, next->count),
                                          .is_succeeded = EVD_NEW_ARRAY(arena, bool, previous->count)};
    struct evd_uuid_map index = index_by_context(previous, arena);
    for (size_t i = 0; i < previous->count; i++)
        for (size_t at = 0; at < previous->instances[i].origins.count; at++)
            evd_uuid_map_put(&index, previous->instances[i].origins.items[at], &previous->instances[i]);
    /* Where the reviewers' instances have parted, one that is still in its place comes first. */
    for (int is_moved = 0; is_moved < 2; is_moved++)
        for (size_t i = 0; i < next->count; i++)
            for (size_t at = 0; at < next->instances[i].origins.count; at++) {
                const struct evd_gold_instance *found = evd_uuid_map_get(&index, next->instances[i].origins.items[at]);
                if (found != NULL && (is_moved || evd_uuid_equal(found->context, next->instances[i].context)))
                    pair(&succession, i, found);
            }
    for (size_t i = 0; i < next->count; i++)
        pair(&succession, i, evd_uuid_map_get(&index, next->instances[i].context));
    for (size_t i = 0; i < next->count; i++)
        if (next->facts[i].is_old && succession.ancestors[i] == NULL)
            pair(&succession, i, evd_old_arm_only_like(&next->facts[i], previous, succession.is_succeeded));
    return succession;
}

static void inherit_name(struct evd_gold_instance *instance, struct evd_instance_facts *facts,
                         const struct evd_gold_instance *ancestor, const struct evd_instance_facts *was,
                         struct evd_arena *arena) {
    if (!facts->is_open || ancestor->name.size_bytes == 0 || !names_agree(instance->name, ancestor->name, arena))
        return;
    instance->named_at = ancestor->named_at;
    instance->outcomes = ancestor->outcomes;
    instance->is_doubtful = ancestor->is_doubtful;
    facts->is_open = was->is_open;
    facts->is_old = was->is_old;
    facts->seen_seq = was->seen_seq;
    facts->earlier_ms = was->earlier_ms;
    facts->earlier_seq = was->earlier_seq;
}

static const struct evd_instance_facts *facts_before(const struct succession *succession, size_t at) {
    const struct evd_gold_instance *ancestor = succession->ancestors[at];
    return ancestor == NULL ? NULL : &succession->previous->facts[ancestor - succession->previous->instances];
}

/* The earlier arm in the same list whose name a renamed one has taken, or NULL. */
static const struct evd_gold_instance *holder_of_name(const struct succession *succession, size_t at) {
    const struct evd_instance_facts *was = facts_before(succession, at);
    for (size_t i = 0; i < succession->previous->count; i++) {
        const struct evd_instance_facts *other = &succession->previous->facts[i];
        if (other->is_arm && evd_uuid_equal(other->list, was->list) &&
            evd_uuid_equal(other->arm_name_key, succession->next->facts[at].arm_name_key))
            return &succession->previous->instances[i];
    }
    return NULL;
}

/*
 * Have two arms exchanged their names? Both then keep their earlier names, so that a study's
 * exception for a name stays with its arm (synthesis/domain/identity/arms.h).
 */
static bool is_exchange(const struct succession *succession, size_t at, const struct evd_gold_instance *holder) {
    for (size_t i = 0; i < succession->next->count; i++)
        if (succession->ancestors[i] == holder)
            return evd_uuid_equal(succession->next->facts[i].arm_name_key, facts_before(succession, at)->arm_name_key);
    return false;
}

/* Is the renamed arm still the treatment that it was? `holder` had its new name, and may be NULL. */
static bool keeps_treatment(const struct succession *succession, size_t at, const struct evd_gold_instance *holder) {
    const struct evd_instance_facts *facts = &succession->next->facts[at], *was = facts_before(succession, at);
    if (facts->is_old) return evd_old_arms_are_alike(facts, was);
    return facts->is_control == was->is_control && (holder == NULL || is_exchange(succession, at, holder));
}

/* An arm's earlier names lead to its intervention. One that has become another arm gets those of its new name. */
static void inherit_arm(const struct succession *succession, size_t at, int64_t since_ms, struct evd_arena *arena) {
    struct evd_gold_instance *instance = &succession->next->instances[at];
    const struct evd_gold_instance *ancestor = succession->ancestors[at];
    const struct evd_instance_facts *facts = &succession->next->facts[at], *was = facts_before(succession, at);
    assert(was != NULL); /* the caller found an ancestor */
    if (!facts->is_arm || !was->is_arm || was->arm_name.size_bytes == 0 || facts->arm_name.size_bytes == 0) return;
    if (evd_uuid_equal(facts->arm_name_key, was->arm_name_key)) {
        instance->arm_labels = ancestor->arm_labels;
        return;
    }
    const struct evd_gold_instance *holder = facts->is_old ? NULL : holder_of_name(succession, at);
    if (!keeps_treatment(succession, at, holder)) {
        if (holder != NULL) instance->arm_labels = holder->arm_labels;
        return;
    }
    const struct evd_arm_label first = {.name = was->arm_name},
                               *earlier = ancestor->arm_labels.count > 0 ? ancestor->arm_labels.items : &first;
    const size_t count = ancestor->arm_labels.count > 0 ? ancestor->arm_labels.count : 1;
    struct evd_arm_label *labels = instance->arm_labels.items = EVD_NEW_ARRAY(arena, struct evd_arm_label, count + 1);
    labels[instance->arm_labels.count++] = (struct evd_arm_label){.name = facts->arm_name, .since = since_ms};
    /* The first name is the one that was sorted, so a full list loses the second. */
    for (size_t i = 0; i < count; i++)
        if (count < MOST_ARM_LABELS || i != count - 2) labels[instance->arm_labels.count++] = earlier[i];
}

struct evd_lineage evd_lineage_next(const struct evd_published_gold *gold, const struct evd_lineage *previous,
                                    struct evd_arena *arena) {
    struct evd_lineage next = evd_lineage_facts_of(gold, arena);
    next.has_keys = !gold->is_old || previous->has_keys;
    if (gold->comparison != NULL) add_origins(&next, gold->comparison, arena);
    const struct succession succession = succession_of(&next, previous, arena);
    for (size_t i = 0; i < next.count; i++) {
        struct evd_gold_instance *instance = &next.instances[i];
        const struct evd_gold_instance *ancestor = succession.ancestors[i];
        if (!next.has_keys)
            instance->key = instance->context;
        else if (ancestor != NULL)
            instance->key = ancestor->key;
        else
            instance->key = evd_made_id("goldKey", instance->context, evd_uuid_nil(), (uint64_t)gold->published_ms);
        if (ancestor == NULL) continue;
        inherit_arm(&succession, i, gold->is_old ? 0 : gold->published_ms, arena);
        inherit_name(instance, &next.facts[i], ancestor, facts_before(&succession, i), arena);
    }
    return next;
}

/* Outcomes. */

/* A reviewer who still has an earlier version of the form means the outcomes of that version. */
static int64_t named_ms_of(int64_t typed_ms, int64_t seen_seq, const struct evd_glossary_form *form) {
    if (seen_seq < form->first_seq || seen_seq >= form->last_seq) return typed_ms;
    const int64_t replaced_ms = form->published_ms[seen_seq + 1 - form->first_seq];
    return replaced_ms < typed_ms ? replaced_ms : typed_ms;
}

static struct evd_title_word meaning_of(struct evd_word word, struct evd_text name, bool is_title,
                                        evd_word_reader *reader, struct evd_arena *arena) {
    return is_title ? evd_title_word_of(word, name, reader, arena) : ((struct evd_title_word){reader(word), name});
}

static void identify_in(struct evd_gold_instance *instance, const struct evd_instance_facts *facts,
                        const struct evd_glossary *glossary, const struct evd_glossary_form *form, bool is_title,
                        struct evd_arena *arena) {
    evd_word_reader *reader = facts->is_old ? evd_word_old_meaning : evd_word_holder;
    struct evd_word word = {.glossary = glossary,
                            .scope = evd_outcome_scope(form->id),
                            .key = evd_name_key(instance->name, arena),
                            .at_ms = instance->named_at};
    struct evd_word first = word;
    if (!facts->is_old && facts->earlier_seq != 0) first.at_ms = facts->earlier_ms;
    const struct evd_title_word earlier = meaning_of(first, instance->name, is_title, reader, arena);
    struct evd_title_word found =
        first.at_ms == word.at_ms ? earlier : meaning_of(word, instance->name, is_title, reader, arena);
    if (found.entry == NULL) found = earlier;
    /* The reviewers typed one name, and meant two outcomes. */
    instance->is_doubtful |= earlier.entry != NULL && earlier.entry != found.entry;
    if (found.entry == NULL) return;
    const struct evd_named_id outcome = {.name = found.name, .form = form->id, .id = found.entry->id};
    EVD_LIST_PUT(arena, instance->outcomes, NULL, &outcome);
    word.key = evd_name_key(found.name, arena);
    instance->is_doubtful |= facts->is_old && evd_word_is_doubtful(word, found.entry);
}

bool evd_lineage_can_identify(const struct evd_lineage *lineage, evd_uuid form, const struct evd_glossary *glossary) {
    for (size_t i = 0; i < lineage->count; i++) {
        const struct evd_instance_facts *facts = &lineage->facts[i];
        if (!facts->is_open) continue;
        if (glossary == NULL) return false;
        const int64_t named_ms = facts->earlier_seq != 0 ? facts->earlier_ms : lineage->instances[i].named_at;
        for (const struct evd_glossary_form *each = glossary->forms; each != NULL; each = each->next) {
            const bool was_seen_before = evd_uuid_equal(each->id, form) && facts->earlier_seq != 0 &&
                                         (facts->earlier_seq < each->first_seq || facts->seen_seq < each->first_seq);
            if (each->first_seq > 1 && (facts->is_old || was_seen_before || named_ms <= each->published_ms[0]))
                return false;
        }
    }
    return true;
}

void evd_lineage_identify(struct evd_lineage *lineage, evd_uuid form, const struct evd_glossary *glossary,
                          struct evd_arena *arena) {
    for (size_t i = 0; i < lineage->count; i++) {
        struct evd_gold_instance *instance = &lineage->instances[i];
        struct evd_instance_facts *facts = &lineage->facts[i];
        if (!facts->is_open) continue;
        facts->is_open = false;
        for (const struct evd_glossary_form *each = glossary->forms; each != NULL; each = each->next) {
            if (!evd_uuid_equal(each->id, form)) continue;
            if (!facts->is_old) {
                instance->named_at = named_ms_of(instance->named_at, facts->seen_seq, each);
                facts->earlier_ms = named_ms_of(facts->earlier_ms, facts->earlier_seq, each);
            }
            identify_in(instance, facts, glossary, each, !facts->is_outcome, arena);
        }
        for (const struct evd_glossary_form *each = glossary->forms; facts->is_judged && each != NULL;
             each = each->next)
            if (!evd_uuid_equal(each->id, form)) identify_in(instance, facts, glossary, each, true, arena);
    }
}
