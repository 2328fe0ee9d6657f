#include "evidenced/synthesis/domain/analysis/plan.h"

#include "evidenced/domain/forms/result_name.h"
#include "evidenced/domain/identity/glossary.h"
#include "evidenced/records/keys.h"
#include "evidenced/records/level.h"
#include "evidenced/synthesis/domain/results/effect_table.h"

#include <assert.h>

evd_uuid evd_analysis_plan_id(evd_uuid project, int64_t seq) {
    assert(seq > 0);
    return evd_made_id("analysisPlan", project, evd_uuid_nil(), (uint64_t)seq);
}

const struct evd_analysis *evd_analysis_find(const struct evd_analysis_plan *plan, evd_uuid id) {
    for (size_t i = 0; i < plan->analyses.count; i++)
        if (evd_uuid_equal(plan->analyses.items[i].id, id)) return &plan->analyses.items[i];
    return NULL;
}

const struct evd_intervention *evd_intervention_find(const struct evd_arm_sorting *sorting, struct evd_text id) {
    for (size_t i = 0; i < sorting->interventions.count; i++)
        if (evd_text_equal(sorting->interventions.items[i].id, id)) return &sorting->interventions.items[i];
    return NULL;
}

enum evd_analysis_role evd_analysis_role_of(const struct evd_analysis_definition *definition) {
    if (definition->role.value != 0) return (enum evd_analysis_role)definition->role.value;
    return definition->without_high_risk ? EVD_ANALYSIS_SENSITIVITY : EVD_ANALYSIS_MAIN;
}

static bool have_same_texts(struct evd_texts a, struct evd_texts b) {
    bool are_same = a.count == b.count;
    for (size_t i = 0; are_same && i < a.count; i++)
        are_same = evd_text_equal(a.items[i], b.items[i]);
    return are_same;
}

static bool have_same_window(const struct evd_time_window *a, const struct evd_time_window *b) {
    return a == NULL || b == NULL ? a == b : evd_text_equal(a->from, b->from) && evd_text_equal(a->to, b->to);
}

static bool has_restriction(const struct evd_analysis_definition *definition,
                            const struct evd_analysis_restriction *wanted) {
    for (size_t i = 0; i < definition->restrictions.count; i++) {
        const struct evd_analysis_restriction *each = &definition->restrictions.items[i];
        if (evd_text_equal(each->question, wanted->question) && have_same_texts(each->choices, wanted->choices) &&
            evd_text_equal(each->from, wanted->from) && evd_text_equal(each->to, wanted->to))
            return true;
    }
    return false;
}

/* 0 if `part` is about something else, and more the more they share. In a labelled plan, one outcome has one name. */
static size_t likeness(const struct evd_analysis_definition *whole, const struct evd_analysis_definition *part) {
    bool is_like = evd_uuid_equal(whole->form, part->form) && evd_text_equal(whole->intervention, part->intervention) &&
                   evd_text_equal(whole->comparator, part->comparator) &&
                   have_same_texts(whole->outcomes, part->outcomes) && have_same_texts(whole->times, part->times) &&
                   have_same_window(whole->window, part->window);
    for (size_t i = 0; i < whole->restrictions.count; i++)
        is_like &= has_restriction(part, &whole->restrictions.items[i]);
    return is_like ? 1 + 2 * whole->restrictions.count + (whole->measure.value == part->measure.value) : 0;
}

bool evd_analysis_stands_alone(const struct evd_analysis_definition *definition) {
    const enum evd_analysis_role role = evd_analysis_role_of(definition);
    return role == EVD_ANALYSIS_MAIN || role == EVD_ANALYSIS_OTHER;
}

evd_uuid evd_analysis_main_of(const struct evd_analysis_plan *plan, const struct evd_analysis_definition *definition) {
    const struct evd_analysis *named = evd_analysis_find(plan, definition->main_analysis);
    if (evd_analysis_stands_alone(definition)) return evd_uuid_nil();
    if (named != NULL && evd_analysis_stands_alone(named->definition)) return named->id;
    evd_uuid found = evd_uuid_nil();
    for (size_t i = 0, best = 0; i < plan->analyses.count; i++) {
        const struct evd_analysis *each = &plan->analyses.items[i];
        if (evd_analysis_role_of(each->definition) != EVD_ANALYSIS_MAIN ||
            likeness(each->definition, definition) <= best)
            continue;
        best = likeness(each->definition, definition);
        found = each->id;
    }
    return found;
}

bool evd_analysis_names_moderator(const struct evd_analysis_definition *definition, enum evd_moderator_source source) {
    bool names = evd_moderator_source_of(definition->subgroup_question) == source;
    for (size_t i = 0; i < definition->moderators.count; i++)
        names |= evd_moderator_source_of(definition->moderators.items[i]) == source;
    for (size_t i = 0; i < definition->restrictions.count; i++)
        names |= evd_moderator_source_of(definition->restrictions.items[i].question) == source;
    return names;
}

bool evd_analysis_uses_appraisal_total(const struct evd_analysis_definition *definition) {
    return evd_analysis_names_moderator(definition, EVD_MODERATOR_OF_APPRAISAL);
}

bool evd_analysis_has_ranges(const struct evd_analysis_definition *definition) {
    for (size_t i = 0; i < definition->subgroups.count; i++)
        if (evd_listed_subgroup_has_range(&definition->subgroups.items[i])) return true;
    return false;
}

int evd_analysis_level(const struct evd_analysis_definition *definition) {
    const bool is_new = definition->critical_risk.value != 0 || definition->measure.value == EVD_EFFECT_NMD ||
                        definition->healthy_values.count > 0 || definition->log_moderators.count > 0 ||
                        definition->results_apart || (definition->three_level && definition->hartung_knapp);
    return is_new ? EVD_LEVEL_SAFE_DEFAULTS : EVD_RECORDS_FLOOR;
}

void evd_analysis_definition_keep_usable(struct evd_analysis_definition *definition, int level) {
    if (level < EVD_LEVEL_SAFE_DEFAULTS) definition->critical_risk = evd_name_of(0);
}

const struct evd_outcome_sorting *evd_outcome_sorting_of(const struct evd_analysis_plan *plan) {
    static const struct evd_outcome_sorting empty;
    return plan->outcome_sorting == NULL ? &empty : plan->outcome_sorting;
}

static struct evd_term term_of(enum evd_measure measure, struct evd_text name, struct evd_arena *scratch) {
    if (evd_text_trim(name).size_bytes == 0) return (struct evd_term){.name = EVD_TEXT("")};
    name = evd_text_trim(evd_text_cut(evd_text_trim(name), EVD_LIMIT_RESULT_NAME_BYTES));
    return (struct evd_term){.name = name, .key = evd_result_name_id(measure, name, scratch)};
}

struct evd_term evd_term_of(struct evd_text name, struct evd_arena *scratch) {
    return term_of(EVD_MEASURE_OUTCOME, name, scratch);
}

struct evd_term evd_term_of_time(struct evd_text name, struct evd_arena *scratch) {
    return term_of(EVD_MEASURE_TIME, name, scratch);
}

struct evd_term evd_outcome_term(evd_uuid id, struct evd_text label, struct evd_arena *scratch) {
    const struct evd_text name = evd_text_trim(evd_text_cut(evd_text_trim(label), EVD_LIMIT_RESULT_NAME_BYTES));
    if (name.size_bytes == 0) return (struct evd_term){.name = EVD_TEXT("")};
    return (struct evd_term){.name = name,
                             .key = evd_uuid_is_nil(id) ? evd_name_key(evd_typed_text(name), scratch) : id};
}

struct evd_term evd_named_outcome(struct evd_named_ids ids, evd_uuid form, struct evd_text name,
                                  struct evd_arena *scratch) {
    for (size_t i = 0; i < ids.count; i++)
        if (evd_text_equal(ids.items[i].name, name) && evd_uuid_equal(ids.items[i].form, form))
            return evd_outcome_term(ids.items[i].id, name, scratch);
    return evd_outcome_term(evd_uuid_nil(), name, scratch);
}

struct evd_text evd_names_join(struct evd_text first, const char *separator, struct evd_text second,
                               struct evd_arena *arena) {
    struct evd_text joined = first.size_bytes == 0 ? second : first;
    if (first.size_bytes > 0 && second.size_bytes > 0) {
        const size_t before_second = first.size_bytes + strlen(separator);
        char *bytes = evd_arena_alloc(arena, before_second + second.size_bytes + 1);
        memcpy(bytes, first.bytes, first.size_bytes);
        memcpy(bytes + first.size_bytes, separator, before_second - first.size_bytes);
        memcpy(bytes + before_second, second.bytes, second.size_bytes);
        joined = (struct evd_text){bytes, before_second + second.size_bytes};
    }
    return evd_text_cut(joined, EVD_LIMIT_RESULT_NAME_BYTES);
}

/* A name's key is a digest already. Every analysis looks up every arm, so a second digest would be felt. */
evd_uuid evd_assignment_key(evd_uuid study, struct evd_term name) {
    for (size_t i = 0; i < sizeof study.bytes; i++)
        name.key.bytes[i] ^= study.bytes[i];
    return name.key;
}

evd_uuid evd_arm_assignment_key(const struct evd_arm_assignment *assignment, struct evd_arena *scratch) {
    const bool is_by_key = !evd_uuid_is_nil(assignment->study) && !evd_uuid_is_nil(assignment->key);
    return evd_assignment_key(assignment->study, is_by_key ? ((struct evd_term){.key = assignment->key})
                                                           : evd_term_of(assignment->arm, scratch));
}

struct evd_uuid_map evd_arm_sorting_index(const struct evd_arm_sorting *sorting, struct evd_arena *arena) {
    struct evd_uuid_map index;
    evd_uuid_map_init(&index, arena, sorting->arms.count + 1);
    for (size_t i = 0; i < sorting->arms.count; i++) {
        struct evd_arm_assignment *each = &sorting->arms.items[i];
        evd_uuid_map_put(&index, evd_arm_assignment_key(each, arena), each);
    }
    return index;
}

const struct evd_arm_assignment *evd_arm_assignment_find(const struct evd_uuid_map *index, evd_uuid study,
                                                         struct evd_term arm) {
    const struct evd_arm_assignment *exception = evd_uuid_map_get(index, evd_assignment_key(study, arm));
    return exception != NULL ? exception : evd_uuid_map_get(index, arm.key);
}

static bool is_side(const struct evd_analysis_definition *definition, struct evd_text intervention) {
    return evd_text_equal(intervention, definition->intervention) ||
           evd_text_equal(intervention, definition->comparator);
}

struct evd_arm_sorting *evd_arm_sorting_of_sides(const struct evd_arm_sorting *sent,
                                                 const struct evd_arm_sorting *stored,
                                                 const struct evd_analysis_definition *definition,
                                                 struct evd_arena *arena) {
    const struct evd_uuid_map known = evd_arm_sorting_index(stored, arena);
    struct evd_uuid_map used = evd_uuid_map_of(arena, sent->interventions.count + 1);
    struct evd_arm_sorting *kept = EVD_NEW(arena, struct evd_arm_sorting);
    kept->version = sent->version;
    kept->arms.items = EVD_NEW_ARRAY(arena, struct evd_arm_assignment, sent->arms.count);
    kept->interventions.items = EVD_NEW_ARRAY(arena, struct evd_intervention, sent->interventions.count);
    for (const struct evd_arm_assignment *each = sent->arms.items; each < sent->arms.items + sent->arms.count; each++) {
        const bool is_suggestion =
            each->intervention.size_bytes > 0 && !is_side(definition, each->intervention) &&
            evd_uuid_map_get(&known, evd_arm_assignment_key(each, arena)) == NULL &&
            (evd_uuid_is_nil(each->study) || evd_intervention_find(stored, each->intervention) == NULL);
        if (is_suggestion) continue;
        kept->arms.items[kept->arms.count++] = *each;
        evd_uuid_map_add(&used, evd_uuid_derive("intervention", &each->intervention, 1));
    }
    for (size_t i = 0; i < sent->interventions.count; i++) {
        const struct evd_intervention *each = &sent->interventions.items[i];
        if (is_side(definition, each->id) || evd_intervention_find(stored, each->id) != NULL ||
            evd_uuid_map_get(&used, evd_uuid_derive("intervention", &each->id, 1)) != NULL)
            kept->interventions.items[kept->interventions.count++] = *each;
    }
    return kept;
}
