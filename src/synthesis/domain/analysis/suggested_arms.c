#include "synthesis/domain/analysis/suggested_arms.h"

#include "evidenced/base/buffer.h"
#include "evidenced/records/list.h"
#include "evidenced/synthesis/domain/results/arm_name.h"
#include "synthesis/domain/analysis/tally.h"

static struct evd_name_tally tally_arms(const struct evd_review_data *data, struct evd_arena *arena) {
    struct evd_name_tally tally = {0};
    for (const struct evd_form_data *form = data->forms; form != NULL; form = form->next)
        for (const struct evd_study_data *study = form->studies; study != NULL; study = study->next)
            for (size_t i = 0; i < study->arm_count; i++) {
                struct evd_name_count *count = evd_name_tally_add(&tally, study->arms[i].name, study, arena);
                count->uses->is_marked |= study->arms[i].is_control;
            }
    evd_name_tally_sort(&tally);
    return tally;
}

/* Nil if several of its arms have the name. */
static evd_uuid key_in(const struct evd_study_data *study, struct evd_term name) {
    const struct evd_study_arm *found = NULL;
    for (const struct evd_study_arm *arm = study->arms; arm < study->arms + study->arm_count; arm++) {
        if (!evd_terms_equal(arm->name, name)) continue;
        if (found != NULL) return evd_uuid_nil();
        found = arm;
    }
    return found == NULL ? evd_uuid_nil() : found->identity.key;
}

static struct evd_reported_arm show_arm(const struct evd_name_count *count, struct evd_arena *arena) {
    struct evd_reported_arm arm = {.name = count->term.name,
                                   .studies = {evd_name_count_studies(count, arena), count->study_count}};
    size_t controls = 0, at = count->study_count;
    for (const struct evd_name_use *use = count->uses; use != NULL; use = use->earlier) {
        controls += use->is_marked;
        arm.studies.items[--at].arm_key = key_in(use->study, count->term);
    }
    arm.is_control = 2 * controls > count->study_count;
    return arm;
}

/* A dose that serves as a control, such as "Drug 0 mg", stays apart from the other doses. */
static struct evd_term stem_of(const struct evd_reported_arm *arm, const struct evd_uuid_map *treatments,
                               struct evd_arena *arena) {
    struct evd_term stem = evd_term_of(evd_arm_without_dose(arm->name, arena), arena);
    return arm->is_control && evd_uuid_map_get(treatments, stem.key) != NULL ? evd_term_of(arm->name, arena) : stem;
}

static size_t count_renamed(const struct evd_review_data *data) {
    size_t count = 0;
    for (const struct evd_form_data *form = data->forms; form != NULL; form = form->next)
        for (const struct evd_study_data *study = form->studies; study != NULL; study = study->next)
            for (size_t i = 0; i < study->arm_count; i++)
                count += study->arms[i].identity.count > 0;
    return count;
}

static struct evd_uuid_map unsorted_names(const struct evd_sorted_arms *stored, const struct evd_review_data *data,
                                          struct evd_arena *arena) {
    struct evd_uuid_map names;
    evd_uuid_map_init(&names, arena, 1);
    for (const struct evd_form_data *form = data->forms; form != NULL; form = form->next)
        for (const struct evd_study_data *study = form->studies; study != NULL; study = study->next)
            for (struct evd_study_arm *arm = study->arms; arm < study->arms + study->arm_count; arm++)
                if (evd_study_arm_assignment(stored, study->id, arm) == NULL)
                    evd_uuid_map_put(&names, arm->name.key, arm);
    return names;
}

struct carrying {
    struct evd_arm_sorting *sorting;
    struct evd_sorted_arms stored;
    struct evd_uuid_map unsorted, added;
};

/* A corrected name becomes a rule, unless another study has it in another intervention, or in none yet. */
static void add_name(struct carrying *carrying, evd_uuid study, struct evd_term name, struct evd_text intervention) {
    const struct evd_arm_assignment *rule = evd_uuid_map_get(&carrying->added, name.key);
    if (rule != NULL && evd_text_equal(rule->intervention, intervention)) return;
    const bool is_rule = rule == NULL && evd_uuid_map_get(&carrying->unsorted, name.key) == NULL;
    const evd_uuid owner = is_rule ? evd_uuid_nil() : study;
    if (evd_uuid_map_get(&carrying->added, evd_assignment_key(owner, name)) != NULL) return;
    struct evd_arm_assignment *next = &carrying->sorting->arms.items[carrying->sorting->arms.count++];
    *next = (struct evd_arm_assignment){.arm = name.name, .study = owner, .intervention = intervention};
    evd_uuid_map_put(&carrying->added, evd_assignment_key(owner, name), next);
}

/* Shows the intervention that a renamed arm has under its present name. */
static void carry_arm(struct carrying *carrying, evd_uuid study, const struct evd_study_arm *arm) {
    struct evd_arm_sorting *sorting = carrying->sorting;
    const struct evd_arm_assignment *own = evd_study_arm_assignment(&carrying->stored, study, arm),
                                    *named = evd_arm_assignment_find(&carrying->stored.by_key, study, arm->name);
    if (own == NULL) return;
    const struct evd_arm_assignment exception = {
        .arm = arm->name.name, .study = study, .key = arm->identity.key, .intervention = own->intervention};
    if (evd_uuid_equal(own->key, arm->identity.key))
        sorting->arms.items[own - sorting->arms.items] = exception;
    else if (named == NULL)
        add_name(carrying, study, arm->name, own->intervention);
    else if (!evd_text_equal(named->intervention, own->intervention))
        sorting->arms
            .items[evd_uuid_is_nil(own->study) || !evd_uuid_is_nil(own->key) ? sorting->arms.count++
                                                                             : (size_t)(own - sorting->arms.items)] =
            exception;
}

static void carry_renamed(const struct evd_analysis_plan *plan, struct evd_arm_sorting *sorting,
                          const struct evd_review_data *data, struct evd_arena *arena) {
    struct carrying carrying = {.sorting = sorting, .stored = evd_sorted_arms_of(plan, sorting, arena)};
    carrying.unsorted = unsorted_names(&carrying.stored, data, arena);
    evd_uuid_map_init(&carrying.added, arena, count_renamed(data) + 1);
    for (const struct evd_form_data *form = data->forms; form != NULL; form = form->next)
        for (const struct evd_study_data *study = form->studies; study != NULL; study = study->next)
            for (const struct evd_study_arm *arm = study->arms; arm < study->arms + study->arm_count; arm++)
                if (arm->identity.count > 0) carry_arm(&carrying, study->id, arm);
}

/* With room for the new names, and with the names spelt as in the tally. */
static struct evd_arm_sorting *copy_sorting(const struct evd_arm_sorting *stored, const struct evd_name_tally *tally,
                                            size_t renamed_count, struct evd_arena *arena) {
    struct evd_arm_sorting *copy = evd_arena_copy(arena, stored, sizeof *stored);
    copy->interventions.items =
        EVD_ARRAY_COPY(arena, stored->interventions.items, stored->interventions.count, tally->count);
    copy->arms.items = EVD_ARRAY_COPY(arena, stored->arms.items, stored->arms.count, tally->count + renamed_count);
    for (size_t i = 0; i < stored->arms.count; i++) {
        const struct evd_name_count *used =
            tally->count == 0 ? NULL
                              : evd_uuid_map_get(&tally->by_key, evd_term_of(stored->arms.items[i].arm, arena).key);
        if (used != NULL) copy->arms.items[i].arm = used->term.name;
    }
    return copy;
}

static struct evd_text *add_intervention(struct evd_arm_sorting *sorting, struct evd_text name,
                                         struct evd_arena *arena) {
    struct evd_intervention *added = &sorting->interventions.items[sorting->interventions.count];
    size_t number = sorting->interventions.count;
    do
        *added = (struct evd_intervention){.id = evd_text_print(arena, "i%zu", ++number), .name = name};
    while (evd_intervention_find(sorting, added->id) != NULL);
    sorting->interventions.count++;
    return &added->id;
}

void evd_arms_suggest(const struct evd_analysis_plan *plan, const struct evd_review_data *data,
                      struct evd_analysis_proposals *view, struct evd_arena *arena) {
    const struct evd_name_tally tally = tally_arms(data, arena);
    struct evd_arm_sorting *sorting = view->sorting = copy_sorting(plan->sorting, &tally, count_renamed(data), arena);
    carry_renamed(plan, sorting, data, arena);
    struct evd_reported_arm *arms = view->arms.items = EVD_NEW_ARRAY(arena, struct evd_reported_arm, tally.count);
    struct evd_uuid_map sorted = evd_arm_sorting_index(sorting, arena), treatments, ids; /* the last two by stem */
    evd_uuid_map_init(&treatments, arena, tally.count + 1);
    evd_uuid_map_init(&ids, arena, tally.count + 1);
    view->arms.count = tally.count;
    for (size_t i = 0; i < tally.count; i++) {
        arms[i] = show_arm(tally.items[i], arena);
        if (!arms[i].is_control) evd_uuid_map_put(&treatments, stem_of(&arms[i], &treatments, arena).key, &arms[i]);
    }
    for (size_t i = 0; i < tally.count; i++) {
        struct evd_arm_assignment *rule = evd_uuid_map_get(&sorted, tally.items[i]->term.key);
        arms[i].is_new = rule == NULL;
        if (rule != NULL) evd_uuid_map_put(&ids, stem_of(&arms[i], &treatments, arena).key, &rule->intervention);
    }
    for (size_t i = 0; i < sorting->interventions.count; i++)
        evd_uuid_map_put(&ids, evd_term_of(sorting->interventions.items[i].name, arena).key,
                         &sorting->interventions.items[i].id);
    for (size_t i = 0; i < tally.count && sorting->arms.count <= EVD_LIMIT_ARM_NAMES; i++) {
        if (!arms[i].is_new) continue;
        struct evd_term stem = stem_of(&arms[i], &treatments, arena);
        struct evd_text *id = evd_uuid_map_get(&ids, stem.key);
        if (id == NULL) id = add_intervention(sorting, stem.name, arena);
        evd_uuid_map_put(&ids, stem.key, id);
        sorting->arms.items[sorting->arms.count++] =
            (struct evd_arm_assignment){.arm = arms[i].name, .intervention = *id};
    }
}

/* Interventions against controls. Arrays of two are indexed by `is_control`. */

struct sided_arm {
    evd_uuid study;
    const struct evd_study_arm *arm;
};

/* Only a study that has both a marked control and another arm shows which side an arm is on. */
static const struct sided_arm *sided_arms(const struct evd_review_data *data, struct evd_arena *arena,
                                          size_t *ret_count) {
    struct sided_arm *found = NULL;
    size_t count = 0;
    for (const struct evd_form_data *form = data->forms; form != NULL; form = form->next)
        for (const struct evd_study_data *study = form->studies; study != NULL; study = study->next) {
            size_t controls = 0;
            for (size_t i = 0; i < study->arm_count; i++)
                controls += study->arms[i].is_control;
            for (size_t i = 0; controls > 0 && controls < study->arm_count && i < study->arm_count; i++)
                if (!study->arms[i].is_sham)
                    *EVD_ARRAY_APPEND(arena, found, count) = (struct sided_arm){study->id, &study->arms[i]};
        }
    *ret_count = count;
    return found;
}

/* A side whose arms differ only in their dose is named after them. */
static void add_sides(struct evd_arm_sorting *sorting, const struct sided_arm *arms, size_t count,
                      struct evd_arena *arena) {
    struct evd_term stems[2] = {0};
    bool differ[2] = {false};
    for (const struct sided_arm *each = arms; each < arms + count; each++) {
        const struct evd_term stem = evd_term_of(evd_arm_without_dose(each->arm->name.name, arena), arena);
        const bool side = each->arm->is_control;
        if (evd_term_is_empty(stems[side])) stems[side] = stem;
        differ[side] |= evd_term_is_empty(stem) || !evd_terms_equal(stem, stems[side]);
    }
    if (differ[false]) stems[false] = evd_term_of(EVD_TEXT("Intervention"), arena);
    if (differ[true]) stems[true] = evd_term_of(EVD_TEXT("Control"), arena);
    const bool clash = evd_terms_equal(stems[false], stems[true]);
    sorting->interventions.items = EVD_NEW_ARRAY(arena, struct evd_intervention, 2);
    add_intervention(sorting, clash ? EVD_TEXT("Intervention") : stems[false].name, arena);
    add_intervention(sorting, clash ? EVD_TEXT("Control") : stems[true].name, arena);
}

static bool has_several_names(const struct evd_arm_sorting *sorting, struct evd_text intervention) {
    const struct evd_arm_assignment *first = NULL;
    for (size_t i = 0; i < sorting->arms.count; i++) {
        const struct evd_arm_assignment *each = &sorting->arms.items[i];
        if (!evd_text_equal(each->intervention, intervention)) continue;
        if (first != NULL && !evd_text_equal_ignoring_case(first->arm, each->arm)) return true;
        first = each;
    }
    return false;
}

static void name_sides(struct evd_arm_sorting *sorting, const struct evd_protocol_statements *statements,
                       struct evd_arena *arena) {
    enum { LONGEST_NAME_BYTES = 40 }; /* a longer statement is a description, which does not fit in a plot */
    struct evd_intervention *sides = sorting->interventions.items;
    struct evd_text names[2] = {statements->intervention, statements->comparator};
    for (size_t i = 0; i < 2; i++) {
        if (names[i].size_bytes > 0 && names[i].bytes[names[i].size_bytes - 1] == '.') names[i].size_bytes--;
        if (evd_text_is_blank(names[i]) || names[i].size_bytes > LONGEST_NAME_BYTES ||
            !has_several_names(sorting, sides[i].id))
            names[i] = sides[i].name;
    }
    if (evd_terms_equal(evd_term_of(names[0], arena), evd_term_of(names[1], arena))) return;
    sides[0].name = evd_text_copy(arena, names[0]);
    sides[1].name = evd_text_copy(arena, names[1]);
}

struct evd_arm_sorting *evd_arms_suggest_sides(const struct evd_analysis_plan *plan, const struct evd_review_data *data,
                                               const struct evd_protocol_statements *statements,
                                               struct evd_arena *arena) {
    struct evd_arm_sorting *sorting = evd_arena_copy(arena, plan->sorting, sizeof *sorting);
    size_t count = 0;
    const struct sided_arm *arms = sorting->arms.count > 0 ? NULL : sided_arms(data, arena, &count);
    const bool is_planned = sorting->interventions.count > 0;
    if (count > 0 && !is_planned) add_sides(sorting, arms, count, arena);
    if (sorting->interventions.count != 2) return NULL;
    if (count == 0) return sorting;
    struct evd_text ids[2] = {sorting->interventions.items[0].id, sorting->interventions.items[1].id};
    const struct evd_analysis *planned = plan->analyses.items, *end = planned + plan->analyses.count;
    while (planned < end && planned->definition->comparator.size_bytes == 0)
        planned++;
    if (is_planned && planned == end) return NULL; /* no record says which of the two is the control */
    if (is_planned) {
        ids[false] = planned->definition->intervention;
        ids[true] = planned->definition->comparator;
    }
    /* A name that is on both sides stays unsorted, with an exception for each of its studies. */
    struct carrying carrying = {.sorting = sorting};
    struct evd_uuid_map seen;
    evd_uuid_map_init(&seen, arena, count);
    evd_uuid_map_init(&carrying.added, arena, count);
    evd_uuid_map_init(&carrying.unsorted, arena, 1);
    for (const struct sided_arm *each = arms; each < arms + count; each++) {
        struct evd_text *id = &ids[each->arm->is_control], *other = evd_uuid_map_get(&seen, each->arm->name.key);
        if (other != NULL && other != id) evd_uuid_map_put(&carrying.unsorted, each->arm->name.key, id);
        evd_uuid_map_put(&seen, each->arm->name.key, id);
    }
    sorting->arms.items = EVD_NEW_ARRAY(arena, struct evd_arm_assignment, count);
    for (const struct sided_arm *each = arms; each < arms + count; each++)
        add_name(&carrying, each->study, each->arm->name, ids[each->arm->is_control]);
    if (!is_planned) name_sides(sorting, statements, arena);
    return sorting->arms.count <= EVD_LIMIT_ARM_NAMES ? sorting : NULL;
}
