#include "evidenced/synthesis/domain/results/waiting.h"

#include "evidenced/base/arena.h"
#include "evidenced/base/array.h"
#include "synthesis/domain/results/arm_results.h"

#include <assert.h>

/* Adds a digest of the parts to a sum, which does not depend on the order of its terms. */
static void add_term(evd_uuid *sum, const struct evd_text *parts, size_t count) {
    const evd_uuid term = evd_uuid_derive("waiting", parts, count);
    for (size_t at = 0, carry = 0; at < sizeof sum->bytes; at++) {
        carry = (carry >> 8) + sum->bytes[at] + term.bytes[at];
        sum->bytes[at] = (uint8_t)carry;
    }
}

static struct evd_text or_empty(struct evd_text text) {
    return text.size_bytes == 0 ? EVD_TEXT("") : text;
}

/* Results. */

struct arms {
    evd_uuid names, controls; /* sums over all arms, and over those that say that they are a control */
};

static struct arms arms_of(const struct evd_elements *elements) {
    struct arms arms = {0};
    for (const struct evd_element *arm = elements->items; arm < elements->items + elements->count; arm++) {
        const struct evd_answer_value *value = NULL;
        if (!evd_element_is_arm(arm)) continue;
        add_term(&arms.names, (struct evd_text[]){arm->id, or_empty(arm->name)}, 2);
        if (evd_element_measured(arm, EVD_MEASURE_CONTROL, EVD_ANSWER_BOOLEAN, &value) == 1 && value->boolean)
            add_term(&arms.controls, &arm->id, 1);
    }
    return arms;
}

static void add_role(evd_uuid *sum, const struct evd_element *arm, struct evd_arena *scratch) {
    for (size_t i = 0; arm != NULL && i < arm->answer_count; i++) {
        if (arm->answers[i].question->measure != EVD_MEASURE_CONTROL) continue;
        const struct evd_text role = or_empty(evd_dataset_value_text(&arm->answers[i].revision->value, scratch));
        add_term(sum, &role, 1);
    }
}

/* A study without a design is analysed as parallel groups, so saying that it has them disputes no number. */
static bool is_assumed(enum evd_measure measure, struct evd_text value) {
    return measure == EVD_MEASURE_DESIGN && evd_text_equal(value, EVD_TEXT("parallel"));
}

/* Everything that the result's row is made of, apart from the names in its key. */
static void add_content(evd_uuid *sum, const struct evd_found_result *found, const struct arms *arms, bool is_alone,
                        struct evd_arena *scratch) {
    const struct evd_result *result = &found->result;
    for (enum evd_measure measure = EVD_NONE_OF_measure + 1; measure < EVD_END_OF_measure; measure++) {
        const struct evd_text value = evd_measure_is_in(measure, EVD_RESULT_DESCRIPTIONS)
                                          ? result->reported->values[measure]
                                          : evd_result_reported(result, measure);
        if (value.size_bytes > 0 && !(is_alone && is_assumed(measure, value)))
            add_term(sum, (struct evd_text[]){evd_text_from(evd_names_measure.names[measure]), value}, 2);
    }
    /* An estimate that names no arms is taken to compare the study's only ones. */
    const struct evd_text parts[] = {or_empty(result->value),
                                     or_empty(result->point_error),
                                     or_empty(result->subject.arm),
                                     evd_text_from(evd_result_type_name(result->type)),
                                     evd_text_from(evd_omission_code(found->reason)),
                                     result->type <= EVD_RESULT_ESTIMATE ? evd_uuid_part(&arms->controls)
                                                                         : EVD_TEXT(""),
                                     result->type == EVD_RESULT_ESTIMATE ? evd_uuid_part(&arms->names) : EVD_TEXT("")};
    add_term(sum, parts, EVD_COUNT_OF(parts));
    add_role(sum, found->arm, scratch);
}

/* Equal for all arms' results of one outcome, time and subgroup. */
static evd_uuid group_of(const struct evd_found_result *found) {
    const struct evd_text parts[] = {or_empty(found->key), or_empty(found->result.point_time)};
    return evd_uuid_derive("resultGroup", parts, 2);
}

static evd_uuid id_of(const struct evd_found_result *found) {
    const evd_uuid group = group_of(found);
    const struct evd_text parts[] = {evd_uuid_part(&group),
                                     found->arm != NULL ? found->arm->id : or_empty(found->result.subject.arm),
                                     found->result.answer != NULL ? found->result.answer->question->id : EVD_TEXT("")};
    return evd_uuid_derive("result", parts, 3);
}

struct results {
    struct evd_found_result *items;
    size_t count;
    struct evd_uuid_map contents; /* by id; repeated results share a sum */
};

static struct results results_of(const struct evd_effect_form *form, const struct evd_elements *elements, bool is_alone,
                                 struct evd_arena *scratch) {
    const struct arms arms = arms_of(elements);
    struct results results = {0};
    results.count = evd_arm_results_find(form, elements, scratch, &results.items);
    evd_uuid_map_init(&results.contents, scratch, results.count + 1);
    for (size_t i = 0; i < results.count; i++) {
        const evd_uuid id = id_of(&results.items[i]);
        evd_uuid *sum = evd_uuid_map_get(&results.contents, id);
        if (sum == NULL) {
            sum = EVD_NEW(scratch, evd_uuid);
            evd_uuid_map_put(&results.contents, id, sum);
        }
        add_content(sum, &results.items[i], &arms, is_alone, scratch);
    }
    return results;
}

static void mark_results(struct evd_waiting *waiting, const struct evd_elements *amended, bool is_alone,
                         struct evd_arena *scratch) {
    const struct results before = results_of(waiting->effects, waiting->gold, is_alone, scratch),
                         after = results_of(waiting->effects, amended, is_alone, scratch);
    struct evd_uuid_map grown;
    evd_uuid_map_init(&grown, scratch, after.count + 1);
    for (struct evd_found_result *each = after.items; each < after.items + after.count; each++)
        if (each->result.answer != NULL && evd_uuid_map_get(&before.contents, id_of(each)) == NULL)
            evd_uuid_map_put(&grown, group_of(each), each);
    for (size_t i = 0; i < before.count; i++) {
        const evd_uuid id = id_of(&before.items[i]);
        const evd_uuid *then = evd_uuid_map_get(&before.contents, id), *now = evd_uuid_map_get(&after.contents, id);
        assert(then != NULL);
        waiting->results[i] |=
            now == NULL || !evd_uuid_equal(*then, *now) || evd_uuid_map_get(&grown, group_of(&before.items[i])) != NULL;
    }
}

/* Risk of bias, and single questions. */

static evd_uuid judged(const struct evd_bias_row *row, const struct evd_bias_form *form) {
    const struct evd_bias_tool *tool = &form->tools[row->tool];
    const struct evd_text parts[] = {or_empty(row->name),
                                     or_empty(tool->id),
                                     {(const char *)row->judgements, tool->count * sizeof *row->judgements},
                                     {(const char *)&row->points, sizeof row->points}};
    return evd_uuid_derive("judged", parts, EVD_COUNT_OF(parts));
}

static void mark_bias_rows(struct evd_waiting *waiting, const struct evd_elements *amended, struct evd_arena *scratch) {
    struct evd_bias_row *before, *after;
    size_t before_count = evd_bias_rows(waiting->bias, waiting->gold, scratch, &before),
           after_count = evd_bias_rows(waiting->bias, amended, scratch, &after);
    struct evd_uuid_map present;
    evd_uuid_map_init(&present, scratch, after_count);
    for (size_t i = 0; i < after_count; i++)
        evd_uuid_map_put(&present, judged(&after[i], waiting->bias), &after[i]);
    for (size_t i = 0; i < before_count; i++)
        waiting->bias_rows[i] |= evd_uuid_map_get(&present, judged(&before[i], waiting->bias)) == NULL;
}

static const evd_uuid *answers_by_question(const struct evd_elements *elements, struct evd_arena *scratch) {
    evd_uuid *sums = EVD_NEW_ARRAY(scratch, evd_uuid, elements->dataset->question_count);
    for (const struct evd_element *element = elements->items; element < elements->items + elements->count; element++)
        for (size_t i = 0; i < element->answer_count; i++) {
            const struct evd_annotation_revision *revision = element->answers[i].revision;
            const struct evd_text parts[] = {
                or_empty(evd_dataset_path_text(revision->path.items, revision->path.count, scratch)),
                or_empty(evd_dataset_value_text(&revision->value, scratch))};
            add_term(&sums[element->answers[i].question - elements->dataset->questions], parts, 2);
        }
    return sums;
}

static void mark_questions(struct evd_waiting *waiting, const struct evd_elements *amended, struct evd_arena *scratch) {
    const evd_uuid *before = answers_by_question(waiting->gold, scratch),
                   *after = answers_by_question(amended, scratch);
    for (size_t i = 0; i < amended->dataset->question_count; i++)
        waiting->questions[i] |= !evd_uuid_equal(before[i], after[i]);
}

struct evd_waiting *evd_waiting_new(const struct evd_effect_form *effects, const struct evd_bias_form *bias,
                                    const struct evd_elements *gold, struct evd_arena *arena) {
    struct evd_found_result *found;
    struct evd_arena_mark mark = evd_arena_mark(arena);
    size_t result_count = effects->has_results ? evd_arm_results_find(effects, gold, arena, &found) : 0;
    evd_arena_rewind(arena, mark);
    struct evd_waiting *waiting = EVD_NEW(arena, struct evd_waiting);
    *waiting = (struct evd_waiting){.effects = effects,
                                    .bias = bias,
                                    .gold = gold,
                                    .results = EVD_NEW_ARRAY(arena, bool, result_count + 1),
                                    .bias_rows =
                                        EVD_NEW_ARRAY(arena, bool, gold->count *(bias->count + 1)), /* for each tool */
                                    .questions = EVD_NEW_ARRAY(arena, bool, gold->dataset->question_count + 1)};
    return waiting;
}

void evd_waiting_add(struct evd_waiting *waiting, const struct evd_elements *amended, bool is_alone,
                     struct evd_arena *scratch) {
    assert(amended->dataset == waiting->gold->dataset);
    struct evd_arena_mark mark = evd_arena_mark(scratch);
    if (waiting->effects->has_results) mark_results(waiting, amended, is_alone, scratch);
    if (waiting->bias->count > 0) mark_bias_rows(waiting, amended, scratch);
    mark_questions(waiting, amended, scratch);
    evd_arena_rewind(scratch, mark);
}
