#include "evidenced/domain/studies/listing.h"

#include "evidenced/base/array.h"
#include "evidenced/domain/reconciliation/task.h"
#include "evidenced/domain/references/study_fields.h"
#include "evidenced/domain/references/title.h"
#include "evidenced/domain/screening/screening.h"
#include "evidenced/domain/stages/position.h"
#include "evidenced/domain/studies/study.h"
#include "evidenced/records/list.h"

#include <assert.h>

static evd_uuid facet(const char *kind, evd_uuid subject, evd_uuid person, struct evd_text value) {
    const struct evd_text parts[] = {evd_uuid_part(&subject), evd_uuid_part(&person), value};
    return evd_uuid_derive(kind, parts, EVD_COUNT_OF(parts));
}

bool evd_facet_condition_holds(const struct evd_facet_condition *condition, struct evd_uuids facets) {
    bool has = evd_uuids_contain(facets, condition->facet);
    for (size_t i = 0; !has && i < condition->alternatives.count; i++)
        has = evd_uuids_contain(facets, condition->alternatives.items[i]);
    return has != condition->is_negated;
}

evd_uuid evd_facet_stage(evd_uuid stage) {
    return facet("stage", stage, evd_uuid_nil(), EVD_TEXT(""));
}

evd_uuid evd_facet_outcome(evd_uuid stage, enum evd_screening_result result) {
    return facet("outcome", stage, evd_uuid_nil(), evd_name_text(&evd_names_screening_result, evd_name_of(result)));
}

evd_uuid evd_facet_vote(evd_uuid stage, evd_uuid reviewer, enum evd_verdict verdict) {
    return facet("vote", stage, reviewer, evd_text_from(verdict == EVD_VERDICT_INCLUDE ? "include" : "exclude"));
}

evd_uuid evd_facet_maybe(evd_uuid stage, evd_uuid reviewer) {
    return facet("vote", stage, reviewer, EVD_TEXT("maybe"));
}

evd_uuid evd_facet_awaits_second_vote(evd_uuid stage) {
    return facet("vote", stage, evd_uuid_nil(), EVD_TEXT("second"));
}

evd_uuid evd_facet_gold(evd_uuid stage, bool has_gold) {
    return facet("gold", stage, evd_uuid_nil(), evd_text_from(has_gold ? "any" : "none"));
}

evd_uuid evd_facet_tag(evd_uuid author, struct evd_text name) {
    char lower[EVD_TAG_NAME_BYTES] = {0};
    assert(name.size_bytes <= sizeof lower);
    for (size_t i = 0; i < name.size_bytes; i++)
        lower[i] = (char)(name.bytes[i] >= 'A' && name.bytes[i] <= 'Z' ? name.bytes[i] - 'A' + 'a' : name.bytes[i]);
    return facet("tag", evd_uuid_nil(), author, (struct evd_text){lower, name.size_bytes});
}

evd_uuid evd_facet_duplicated(void) {
    return facet("duplicated", evd_uuid_nil(), evd_uuid_nil(), EVD_TEXT(""));
}

evd_uuid evd_facet_split(void) {
    return facet("split", evd_uuid_nil(), evd_uuid_nil(), EVD_TEXT(""));
}

evd_uuid evd_facet_import(evd_uuid import) {
    return facet("import", import, evd_uuid_nil(), EVD_TEXT(""));
}

static void add(struct evd_uuids *facets, evd_uuid added, struct evd_arena *arena) {
    if (!evd_uuids_contain(*facets, added)) EVD_LIST_PUT(arena, *facets, NULL, &added);
}

static void add_screening(struct evd_uuids *facets, const struct evd_stage_rules *rules, const struct evd_study *study,
                          struct evd_arena *arena) {
    const struct evd_profile_summary *entry = evd_screening_find(study, rules->settings->profile);
    const struct evd_screening_outcome *outcome = evd_screening_evaluate(entry, rules->profile, arena);
    evd_uuid stage = rules->settings->stage;
    add(facets, evd_facet_outcome(stage, (enum evd_screening_result)outcome->final.value), arena);
    if (!evd_uuid_is_nil(evd_screening_first_voter(study, rules->profile, arena)))
        add(facets, evd_facet_awaits_second_vote(stage), arena);
    for (size_t i = 0; i < entry->votes.count; i++) {
        const struct evd_vote *vote = &entry->votes.items[i];
        if (!evd_uuids_contain(outcome->inputs, vote->decision)) continue;
        add(facets, evd_facet_vote(stage, vote->reviewer, (enum evd_verdict)vote->verdict.value), arena);
        if (vote->unsure) add(facets, evd_facet_maybe(stage, vote->reviewer), arena);
    }
}

void evd_facets_add_tags(struct evd_uuids *facets, struct evd_tags tags, struct evd_arena *arena) {
    for (size_t i = 0; i < tags.count; i++) {
        add(facets, evd_facet_tag(tags.items[i].author, tags.items[i].name), arena);
        if (tags.items[i].is_shared) add(facets, evd_facet_tag(evd_uuid_nil(), tags.items[i].name), arena);
    }
}

void evd_facets_add_import(struct evd_uuids *facets, evd_uuid import, struct evd_arena *arena) {
    add(facets, evd_facet_import(import), arena);
}

void evd_facets_add_split(struct evd_uuids *facets, struct evd_arena *arena) {
    add(facets, evd_facet_split(), arena);
}

static bool has_headings_or_types(const struct evd_study *study) {
    return study->headings.size_bytes > 0 || study->publication_types.size_bytes > 0;
}

void evd_facets_add_match(struct evd_uuids *facets, const struct evd_citation *citation, struct evd_arena *arena) {
    if (evd_uuid_equal(citation->base.id, citation->study)) return;
    struct evd_study unused = {.year = 0};
    evd_study_set_fields(&unused, citation->record, EVD_FIELDS_ALL & ~(unsigned)citation->filled);
    if (has_headings_or_types(&unused)) add(facets, evd_facet_duplicated(), arena);
}

void evd_facets_add_merge(struct evd_uuids *facets, const struct evd_study *study, struct evd_arena *arena) {
    if (evd_study_is_merged(study) && has_headings_or_types(study)) add(facets, evd_facet_duplicated(), arena);
}

void evd_facets_add_stages(struct evd_uuids *facets, const struct evd_workflow *workflow, const struct evd_study *study,
                           struct evd_arena *arena) {
    if (!evd_study_is_there(study)) return;
    struct evd_position_facts facts = evd_position_facts_of(workflow, study, arena);
    for (size_t i = 0; i < workflow->count; i++) {
        const struct evd_stage_rules *rules = &workflow->stages[i];
        if (!evd_position_counts(evd_position_in_stage(workflow, rules, &facts, arena))) continue;
        add(facets, evd_facet_stage(rules->settings->stage), arena);
        if (rules->profile != NULL) add_screening(facets, rules, study, arena);
        if (rules->form == NULL || !evd_position_counts(evd_position_in_stage_form(workflow, rules, &facts, arena)))
            continue;
        bool has_gold = !evd_uuid_is_nil(evd_task_find(study, rules->settings->form)->gold);
        add(facets, evd_facet_gold(rules->settings->stage, has_gold), arena);
    }
}

static struct evd_text words_key(struct evd_text text, struct evd_arena *arena) {
    struct evd_text key = evd_text_cut(evd_title_key(text, arena), EVD_SORT_KEY_BYTES);
    return key.size_bytes > 0 ? key : EVD_TEXT("~"); /* after z */
}

struct evd_text evd_sort_key_of(const struct evd_study *study, enum evd_study_sort sort, struct evd_arena *arena) {
    switch (sort) {
    case EVD_SORT_TITLE: return words_key(study->title, arena);
    case EVD_SORT_AUTHOR: return words_key(study->authors, arena);
    case EVD_SORT_YEAR: return evd_text_print(arena, "%04lld", (long long)study->year);
    case EVD_SORT_ID: return evd_uuid_part(&study->base.id);
    case EVD_SORT_ADDED: break;
    }
    return evd_text_print(arena, "%014lld", (long long)study->added_at);
}

static int64_t edition_of(const struct evd_profile *profile) {
    return profile == NULL ? 0 : profile->published_seq + profile->policy_generation;
}

evd_uuid evd_listing_fingerprint(const struct evd_workflow *workflow) {
    evd_uuid digest = facet(EVD_LISTING_RULES, evd_uuid_nil(), evd_uuid_nil(), EVD_TEXT(""));
    for (size_t i = 0; i < workflow->count; i++) {
        const struct evd_stage_rules *rules = &workflow->stages[i];
        const int64_t editions[] = {edition_of(rules->profile), edition_of(rules->required)};
        const struct evd_text parts[] = {evd_uuid_part(&rules->settings->stage),
                                         evd_uuid_part(&rules->settings->form),
                                         evd_uuid_part(&rules->settings->profile),
                                         evd_uuid_part(&rules->settings->requires_include),
                                         {(const char *)editions, sizeof editions}};
        /* Independent of the order of the stages, which a new name changes. */
        evd_uuid link = evd_uuid_derive(EVD_LISTING_RULES, parts, EVD_COUNT_OF(parts));
        for (size_t at = 0; at < sizeof digest.bytes; at++)
            digest.bytes[at] ^= link.bytes[at];
    }
    return digest;
}
