#include "evidenced/synthesis/domain/versions/pairing.h"

#include "evidenced/records/list.h"

#include <assert.h>

enum { EXPECTED_NAMES = 1024 };

static const struct evd_form_data *form_of(const struct evd_review_data *data, evd_uuid id, struct evd_arena *arena) {
    struct evd_form_data *form = evd_review_data_form(data, id);
    if (form != NULL) return form;
    form = EVD_NEW(arena, struct evd_form_data);
    form->id = id;
    evd_uuid_map_init(&form->by_study, arena, 1);
    return form;
}

static void try_pair(struct evd_form_pairing *pairing, struct evd_study_data *study, evd_uuid with) {
    struct evd_study_data *later = evd_uuid_map_get(&pairing->after->by_study, with);
    if (later == NULL || evd_uuid_map_get(&pairing->successors, study->id) != NULL ||
        evd_uuid_map_get(&pairing->predecessors, with) != NULL)
        return;
    evd_uuid_map_put(&pairing->successors, study->id, later);
    evd_uuid_map_put(&pairing->predecessors, with, study);
}

struct evd_form_pairing evd_form_pairing_of(const struct evd_review_pair *pair, evd_uuid form,
                                            struct evd_arena *arena) {
    struct evd_form_pairing pairing = {.before = form_of(pair->before.data, form, arena),
                                       .after = form_of(pair->after.data, form, arena)};
    evd_uuid_map_init(&pairing.successors, arena, pairing.before->study_count + 1);
    evd_uuid_map_init(&pairing.predecessors, arena, pairing.before->study_count + 1);
    for (struct evd_study_data *study = pairing.before->studies; study != NULL; study = study->next)
        try_pair(&pairing, study, study->id);
    for (struct evd_study_data *study = pairing.before->studies; study != NULL; study = study->next) {
        const struct evd_record_fate *fate = evd_uuid_map_get(&pair->fates, study->id);
        if (fate != NULL) try_pair(&pairing, study, fate->study);
    }
    return pairing;
}

bool evd_form_pairing_is_new(const struct evd_form_pairing *pairing, evd_uuid study) {
    const struct evd_study_data *earlier = evd_uuid_map_get(&pairing->predecessors, study);
    return evd_uuid_map_get(&pairing->after->by_study, study) != NULL &&
           (earlier == NULL || earlier->reason != EVD_NOT_OMITTED);
}

evd_uuid evd_form_pairing_follow(const struct evd_form_pairing *pairing, evd_uuid study) {
    const struct evd_study_data *later = evd_uuid_map_get(&pairing->successors, study);
    return later == NULL ? study : later->id;
}

/* Carrying the earlier settings over. */

/* A list of settings, each of which may be for one study. A sorting's rule for all studies has a name. */
struct settings {
    struct evd_list before, after;
    size_t item_bytes, study_offset, name_offset;
    struct evd_term (*term_of)(struct evd_text name, struct evd_arena *scratch); /* NULL: it has no such rules */
    struct evd_uuid_map *known; /* the names that an earlier study reported */
};

#define SETTINGS(type, earlier, later)                                                                                 \
    .before = {(earlier).items, (earlier).count}, .after = {(later).items, (later).count},                             \
    .item_bytes = sizeof(struct type), .study_offset = offsetof(struct type, study)

#define CARRY(list, pairing, arena, ...)                                                                               \
    do {                                                                                                               \
        const struct evd_list carried = carry((pairing), (struct settings){__VA_ARGS__}, (arena));                     \
        (list).items = carried.items;                                                                                  \
        (list).count = carried.count;                                                                                  \
    } while (0)

static evd_uuid *study_of(const struct settings *settings, void *item) {
    return (evd_uuid *)((char *)item + settings->study_offset);
}

static evd_uuid name_key_of(const struct settings *settings, const void *item, struct evd_arena *arena) {
    return settings->term_of(*(const struct evd_text *)((const char *)item + settings->name_offset), arena).key;
}

static struct evd_list carry(const struct evd_form_pairing *pairing, struct settings settings,
                             struct evd_arena *arena) {
    const size_t size = settings.item_bytes;
    struct evd_list list = {.items = evd_arena_alloc_array(arena, settings.before.count + settings.after.count, size)};
    for (size_t i = 0; i < settings.before.count; i++) {
        void *item = memcpy((char *)list.items + list.count * size, (char *)settings.before.items + i * size, size);
        evd_uuid *study = study_of(&settings, item);
        *study = evd_form_pairing_follow(pairing, *study);
        if (evd_uuid_is_nil(*study) && settings.term_of != NULL)
            evd_uuid_map_put(settings.known, name_key_of(&settings, item, arena), item);
        list.count += !evd_form_pairing_is_new(pairing, *study);
    }
    for (size_t i = 0; i < settings.after.count; i++) {
        void *item = memcpy((char *)list.items + list.count * size, (char *)settings.after.items + i * size, size);
        const evd_uuid study = *study_of(&settings, item);
        if (!evd_uuid_is_nil(study))
            list.count += evd_form_pairing_is_new(pairing, study);
        else if (settings.term_of != NULL)
            list.count += evd_uuid_map_get(settings.known, name_key_of(&settings, item, arena)) == NULL;
    }
    return list;
}

struct reported_names {
    struct evd_uuid_map arms, outcomes, times;
};

static struct reported_names reported_names_of(const struct evd_form_data *form, struct evd_arena *arena) {
    struct reported_names names;
    evd_uuid_map_init(&names.arms, arena, EXPECTED_NAMES);
    evd_uuid_map_init(&names.outcomes, arena, EXPECTED_NAMES);
    evd_uuid_map_init(&names.times, arena, EXPECTED_NAMES);
    struct evd_uuid_map keyed =
        evd_uuid_map_of(arena, EXPECTED_NAMES); /* the name that each outcome last had, because folding one is slow */
    for (struct evd_study_data *study = form->studies; study != NULL; study = study->next) {
        for (size_t i = 0; i < study->arm_count; i++)
            evd_uuid_map_put(&names.arms, study->arms[i].name.key, study);
        for (size_t i = 0; i < study->result_count; i++) {
            const struct evd_term *outcome = &study->results[i].outcome;
            struct evd_text *last = EVD_UUID_MAP_ENSURE(&keyed, outcome->key, struct evd_text);
            if (last->bytes == NULL || !evd_text_equal(*last, outcome->name))
                evd_uuid_map_put(&names.outcomes, evd_term_of(outcome->name, arena).key, study);
            *last = outcome->name;
            evd_uuid_map_put(&names.times, study->results[i].time.key, study);
        }
    }
    return names;
}

static bool excludes(const struct evd_analysis_definition *definition, evd_uuid report) {
    return definition != NULL && EVD_LIST_FIND(definition->exclusions, study, report) != NULL;
}

/* A copy whose exclusions name the studies that they applied to. One that `later` has too moves with the later data. */
static struct evd_analysis_definition *with_excluded_studies(const struct evd_analysis *analysis,
                                                             struct evd_moved_exclusions moved,
                                                             const struct evd_analysis_definition *later,
                                                             struct evd_arena *arena) {
    const struct evd_analysis_definition *from = analysis->definition;
    struct evd_analysis_definition *to = evd_arena_copy(arena, from, sizeof *from);
    to->exclusions.items = EVD_ARRAY_COPY(arena, from->exclusions.items, from->exclusions.count, 0);
    for (size_t i = 0; i < from->exclusions.count; i++) {
        struct evd_analysis_exclusion *each = &to->exclusions.items[i];
        if (!excludes(later, each->study)) each->study = evd_excluded_study(moved, analysis->id, each->study);
    }
    return to;
}

static struct evd_analysis_definition *carry_definition(const struct evd_form_pairing *pairing,
                                                        const struct evd_analysis_definition *before,
                                                        const struct evd_analysis_definition *after,
                                                        struct evd_arena *arena) {
    struct evd_analysis_definition *to = evd_arena_copy(arena, before, sizeof *before);
    CARRY(to->exclusions, pairing, arena, SETTINGS(evd_analysis_exclusion, before->exclusions, after->exclusions));
    CARRY(to->choices, pairing, arena, SETTINGS(evd_analysis_choice, before->choices, after->choices));
    CARRY(to->changes, pairing, arena, SETTINGS(evd_change_direction, before->changes, after->changes));
    CARRY(to->healthy_values, pairing, arena,
          SETTINGS(evd_healthy_value, before->healthy_values, after->healthy_values));
    return to;
}

struct evd_analysis_plan *evd_form_pairing_carry(const struct evd_form_pairing *pairing,
                                                 const struct evd_review_pair *pair, struct evd_analysis *analysis,
                                                 struct evd_arena *arena) {
    const struct evd_analysis_plan *before = pair->corrected != NULL ? pair->corrected : pair->before.plan;
    const struct evd_analysis_plan *after = pair->after.plan;
    const struct evd_outcome_sorting *earlier = evd_outcome_sorting_of(before), *later = evd_outcome_sorting_of(after);
    const struct evd_analysis *successor = evd_analysis_find(after, analysis->id);
    struct evd_analysis_plan *plan = evd_arena_copy(arena, before, sizeof *before);
    struct reported_names names = reported_names_of(pairing->before, arena);
    assert(successor != NULL);
    const struct evd_analysis_definition *was = with_excluded_studies(
        evd_analysis_find(before, analysis->id), pair->before.data->moved, successor->definition, arena);
    const struct evd_analysis_definition *is = with_excluded_studies(successor, pair->after.data->moved, NULL, arena);
    analysis->definition = carry_definition(pairing, was, is, arena);
    plan->sorting = evd_arena_copy(arena, before->sorting, sizeof *before->sorting);
    plan->outcome_sorting = evd_arena_copy(arena, earlier, sizeof *earlier);
    CARRY(plan->sorting->arms, pairing, arena,
          SETTINGS(evd_arm_assignment, before->sorting->arms, after->sorting->arms),
          .name_offset = offsetof(struct evd_arm_assignment, arm), .term_of = evd_term_of, .known = &names.arms);
    CARRY(plan->outcome_sorting->outcomes, pairing, arena,
          SETTINGS(evd_name_assignment, earlier->outcomes, later->outcomes),
          .name_offset = offsetof(struct evd_name_assignment, name), .term_of = evd_term_of, .known = &names.outcomes);
    CARRY(plan->outcome_sorting->times, pairing, arena, SETTINGS(evd_name_assignment, earlier->times, later->times),
          .name_offset = offsetof(struct evd_name_assignment, name), .term_of = evd_term_of_time,
          .known = &names.times);
    const struct evd_named_ids ids = EVD_NAMED_IDS(earlier);
    plan->outcome_sorting->ids.count += later->ids.count;
    plan->outcome_sorting->ids.items = EVD_NEW_ARRAY(arena, struct evd_named_id, plan->outcome_sorting->ids.count);
    for (size_t i = 0; i < plan->outcome_sorting->ids.count; i++)
        plan->outcome_sorting->ids.items[i] = i < ids.count ? ids.items[i] : later->ids.items[i - ids.count];
    return plan;
}
