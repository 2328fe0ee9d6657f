#include "evidenced/synthesis/domain/checks/comparisons.h"

#include "evidenced/base/array.h"
#include "evidenced/base/buffer.h"
#include "evidenced/base/table_key.h"
#include "evidenced/domain/forms/result_name.h"
#include "evidenced/records/keys.h"
#include "evidenced/records/list.h"
#include "evidenced/synthesis/domain/results/arm_name.h"
#include "synthesis/domain/checks/detail.h"

#include <assert.h>

enum { EXPECTED_NAMES = 1024 };

enum list { TREATMENTS, COMPARATORS, SCALES, UNDIRECTED, LOWER, HIGHER, CONTRADICTED, LISTS };

struct name {
    struct evd_text text;
    evd_uuid study;   /* the first that has it */
    evd_uuid subject; /* a scale, or the lowest key of that study's arms with the name, which no rename moves */
    struct name *next;
};

struct names {
    struct name *first, *last;
    size_t count;
};

struct evd_compared_outcome {
    evd_uuid key;
    struct evd_text name;
    struct names lists[LISTS];
    bool has_unsorted_arm;
    struct evd_compared_outcome *next;
};

struct addition {
    struct evd_uuid_map *by_key;
    struct evd_checks *checks;
    struct evd_compared_outcome *outcome;
    evd_uuid study;
};

static struct evd_text kept(struct evd_checks *checks, struct evd_text name) {
    return evd_text_copy(checks->arena, evd_text_cut(name, EVD_LIMIT_NAME_BYTES));
}

static struct evd_compared_outcome *outcome_of(struct evd_comparison_checks *comparisons, struct evd_checks *checks,
                                               struct evd_text name, evd_uuid key) {
    if (comparisons->first == NULL) evd_uuid_map_init(&comparisons->by_key, checks->arena, EXPECTED_NAMES);
    struct evd_compared_outcome *outcome = evd_uuid_map_get(&comparisons->by_key, key);
    if (outcome != NULL) return outcome;
    outcome = EVD_NEW(checks->arena, struct evd_compared_outcome);
    outcome->key = key;
    outcome->name = kept(checks, name);
    evd_uuid_map_put(&comparisons->by_key, key, outcome);
    *(comparisons->first == NULL ? &comparisons->first : &comparisons->last->next) = outcome;
    return comparisons->last = outcome;
}

static evd_uuid key_of(const struct addition *to, enum list list, evd_uuid name_id) {
    const struct evd_text parts[] = {
        evd_uuid_part(&to->outcome->key), evd_uuid_part(&name_id), {(const char *)&list, sizeof list}};
    return evd_table_key(parts, EVD_COUNT_OF(parts));
}

static void add_name(const struct addition *to, enum list list, struct evd_text text, evd_uuid name_id,
                     evd_uuid subject) {
    if (text.size_bytes == 0) return;
    const evd_uuid key = key_of(to, list, name_id);
    struct name *name = evd_uuid_map_get(to->by_key, key);
    if (name != NULL && evd_uuid_equal(name->study, to->study) && evd_uuid_compare(subject, name->subject) < 0)
        name->subject = subject;
    if (name != NULL) return;
    struct names *names = &to->outcome->lists[list];
    name = EVD_NEW(to->checks->arena, struct name);
    *name = (struct name){.text = kept(to->checks, text), .study = to->study, .subject = subject};
    evd_uuid_map_put(to->by_key, key, name);
    *(names->count++ == 0 ? &names->first : &names->last->next) = name;
    names->last = name;
}

static void add_direction(const struct addition *to, const struct evd_compared_effect *effect) {
    const evd_uuid name = effect->scale_name_id, scale = effect->scale_id;
    if (effect->has_scale) add_name(to, SCALES, effect->scale, name, scale);
    if (effect->has_scale && !effect->has_direction) add_name(to, UNDIRECTED, effect->scale, name, scale);
    if (!effect->has_direction) return;
    add_name(to, effect->is_lower_better ? LOWER : HIGHER, effect->scale, name, scale);
    if (evd_uuid_map_get(to->by_key, key_of(to, effect->is_lower_better ? HIGHER : LOWER, name)) != NULL)
        add_name(to, CONTRADICTED, effect->scale, name, scale);
}

static void set_name_ids(struct evd_compared_effect *effect, struct evd_arena *scratch) {
    effect->outcome_id = evd_result_name_id(EVD_MEASURE_OUTCOME, effect->outcome, scratch);
    effect->scale_id = evd_result_name_id(EVD_MEASURE_SCALE, effect->scale, scratch);
    effect->scale_name_id = evd_result_name_id(EVD_MEASURE_ARM, effect->scale, scratch);
    effect->treatment_id = evd_result_name_id(EVD_MEASURE_ARM, effect->treatment, scratch);
    effect->comparator_id = evd_result_name_id(EVD_MEASURE_ARM, effect->comparator, scratch);
}

struct evd_compared_effect evd_compared_effect_of(const struct evd_analysed *analysed,
                                                  const struct evd_result_study *study, const struct evd_effect *effect,
                                                  struct evd_arena *arena, struct evd_arena *scratch) {
    const struct evd_elements *elements = &study->elements;
    const struct evd_result *result = effect->treatment;
    const struct evd_text scale = evd_result_reported(result, EVD_MEASURE_SCALE),
                          direction = evd_result_reported(result, EVD_MEASURE_DIRECTION);
    struct evd_compared_effect compared = {.outcome = evd_text_copy(arena, result->subject.outcome),
                                           .scale = EVD_TEXT("results without a scale"),
                                           .has_scale = evd_result_pooled_type(result) == EVD_RESULT_CONTINUOUS,
                                           .has_direction = direction.size_bytes > 0,
                                           .is_lower_better = evd_text_equal(direction, EVD_TEXT("lower"))};
    assert(evd_result_needs_control(result) == (effect->control != NULL));
    if (scale.size_bytes > 0 && compared.has_scale) compared.scale = evd_text_copy(arena, scale);
    if (effect->control != NULL) {
        compared.treatment = evd_text_copy(arena, evd_arm_without_dose(result->subject.arm, scratch));
        compared.comparator = evd_text_copy(arena, evd_arm_without_dose(effect->control->subject.arm, scratch));
    } else if (result->type == EVD_RESULT_ESTIMATE) {
        /* The estimates of two doses cannot be combined as their arms could. */
        compared.treatment = evd_text_copy(arena, result->subject.arm);
        compared.comparator = evd_text_copy(arena, evd_result_reported(result, EVD_MEASURE_COMPARATOR));
    }
    const struct evd_text other = effect->control != NULL ? effect->control->subject.arm : compared.comparator;
    compared.treatment_key =
        evd_subject_key(elements, &(struct evd_result_subject){.arm = result->subject.arm}, scratch);
    compared.comparator_key = evd_subject_key(elements, &(struct evd_result_subject){.arm = other}, scratch);
    compared.has_unsorted_arm = !evd_analysed_is_sorted(analysed, study, result->subject.arm, scratch) ||
                                (other.size_bytes > 0 && !evd_analysed_is_sorted(analysed, study, other, scratch));
    set_name_ids(&compared, scratch);
    return compared;
}

void evd_comparison_checks_add(struct evd_comparison_checks *comparisons, struct evd_checks *checks, evd_uuid study,
                               const struct evd_compared_effect *effect) {
    const struct addition to = {.by_key = &comparisons->by_key,
                                .checks = checks,
                                .outcome = outcome_of(comparisons, checks, effect->outcome, effect->outcome_id),
                                .study = study};
    add_direction(&to, effect);
    to.outcome->has_unsorted_arm |= effect->has_unsorted_arm && effect->treatment.size_bytes > 0;
    add_name(&to, TREATMENTS, effect->treatment, effect->treatment_id, effect->treatment_key);
    add_name(&to, COMPARATORS, effect->comparator, effect->comparator_id, effect->comparator_key);
}

/* The finding names one study for each name. `headings` has NULL for a list that is in order. */
static void report(struct evd_checks *checks, struct evd_checklist_case observed,
                   const struct evd_compared_outcome *outcome, const char *const headings[static LISTS]) {
    evd_uuid ids[EVD_MOST_NAMED_STUDIES];
    struct evd_uuids studies = {.items = ids};
    struct evd_buffer detail;
    evd_buffer_init(&detail, checks->scratch, outcome->name.size_bytes + 1);
    evd_buffer_add_text(&detail, outcome->name);
    for (size_t i = 0; i < LISTS; i++) {
        if (headings[i] == NULL || outcome->lists[i].count == 0) continue;
        evd_buffer_print(&detail, ". %s: ", headings[i]);
        for (const struct name *name = outcome->lists[i].first; name != NULL; name = name->next) {
            evd_buffer_print(&detail, "%s%s", name->text.bytes, name->next == NULL ? "" : "; ");
            evd_checklist_add_id(&observed.subjects, evd_made_id("name", name->subject, evd_uuid_nil(), i));
            if (studies.count < EVD_MOST_NAMED_STUDIES && !evd_uuids_contain(studies, name->study))
                ids[studies.count++] = name->study;
        }
    }
    evd_buffer_print(&detail, ".");
    observed.detail = evd_buffer_text(&detail);
    for (size_t i = 0; i < studies.count; i++) {
        observed.study = ids[i];
        evd_checklist_add(checks->checklist, observed);
    }
}

void evd_comparison_checks_finish(const struct evd_comparison_checks *comparisons, struct evd_checks *checks,
                                  const struct evd_result_form *form, const struct evd_analysed *analysed) {
    for (const struct evd_compared_outcome *outcome = comparisons->first; outcome != NULL; outcome = outcome->next) {
        if (evd_analysed_find(analysed, outcome->name, checks->scratch) != NULL) continue;
        const struct names *lists = outcome->lists;
        const char *const arms[LISTS] = {[TREATMENTS] = lists[TREATMENTS].count > 1 ? "Treatments" : NULL,
                                         [COMPARATORS] = lists[COMPARATORS].count > 1 ? "Comparators" : NULL};
        const char *const directions[LISTS] = {[UNDIRECTED] =
                                                   lists[SCALES].count > 1 ? "No direction is stated for" : NULL,
                                               [CONTRADICTED] = "Both directions are stated for"};
        struct evd_checklist_case observed = {.kind = EVD_CHECKLIST_MIXED_COMPARISON,
                                              .form = form->id,
                                              .subjects =
                                                  evd_label_key(&form->dataset, outcome->name, checks->scratch)};
        if (outcome->has_unsorted_arm) report(checks, observed, outcome, arms);
        observed.kind = EVD_CHECKLIST_UNCLEAR_DIRECTION;
        report(checks, observed, outcome, directions);
    }
}
