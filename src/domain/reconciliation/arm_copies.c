#include "domain/reconciliation/arm_copies.h"

#include "domain/forms/answer_private.h"
#include "domain/reconciliation/alignment.h"
#include "evidenced/domain/forms/arm_size.h"
#include "evidenced/domain/forms/marks.h"
#include "evidenced/domain/forms/measure.h"
#include "evidenced/records/list.h"

static bool has_only_copies(const struct evd_comparison *comparison, const struct evd_compared *row) {
    for (size_t i = 0; i < comparison->candidate_count; i++)
        if (row->answers[i] != NULL && !evd_marks_say_copy(row->answers[i]->marks)) return false;
    return true;
}

static bool lists_size_as_unreported(const struct evd_comparison *comparison, const struct evd_compared *row) {
    for (size_t i = 0;
         evd_question_measure(row->question) == EVD_MEASURE_NOT_REPORTED && i < comparison->candidate_count; i++)
        if (row->answers[i] != NULL && evd_texts_contain(row->answers[i]->value->texts, EVD_TEXT("participants")))
            return true;
    return false;
}

static evd_uuid key_of_result(const struct evd_compared *row) {
    return evd_answer_context(EVD_TEXT(""), row->first->path, row->first->path_count);
}

static void mark_as_own(struct evd_answer *answer, struct evd_arena *arena) {
    answer->marks = evd_arena_copy(arena, answer->marks, sizeof *answer->marks);
    answer->marks->is_from_arm = false;
}

static void unmark_own_sizes(const struct evd_definition *definition, struct evd_answer *answers, size_t count,
                             struct evd_arena *arena) {
    const struct evd_arm_index index = evd_arm_index_of(definition, answers, count, arena);
    for (struct evd_answer *each = answers; each < answers + count; each++) {
        if (!evd_marks_say_copy(each->marks)) continue;
        const struct evd_answer *size = evd_arm_index_find_size(&index, each);
        if (size == NULL || each->value->kind != EVD_ANSWER_INTEGER || size->value->integer != each->value->integer)
            mark_as_own(each, arena);
    }
}

void evd_arm_copies_find(struct evd_comparison *comparison, struct evd_arena *arena) {
    if (!evd_definition_asks_arm_size(comparison->definition)) return;
    for (size_t i = 0; i < comparison->candidate_count; i++)
        unmark_own_sizes(comparison->definition, comparison->alignment->answers[i], comparison->candidates[i].count,
                         arena);
    struct evd_answer *answers = EVD_NEW_ARRAY(arena, struct evd_answer, comparison->row_count);
    struct evd_uuid_map unreported;
    evd_uuid_map_init(&unreported, arena, 1);
    for (size_t i = 0; i < comparison->row_count; i++) {
        struct evd_compared *row = &comparison->rows[i];
        answers[i] = *row->first;
        if (lists_size_as_unreported(comparison, row)) evd_uuid_map_put(&unreported, key_of_result(row), row);
    }
    const struct evd_arm_index index = evd_arm_index_of(comparison->definition, answers, comparison->row_count, arena);
    for (struct evd_compared *row = comparison->rows; row < comparison->rows + comparison->row_count; row++)
        row->follows_arm = evd_question_measure(row->question) == EVD_MEASURE_PARTICIPANTS &&
                           has_only_copies(comparison, row) &&
                           evd_uuid_map_get(&unreported, key_of_result(row)) == NULL &&
                           evd_arm_index_find_size(&index, row->first) != NULL;
}

static bool is_whole_copy(const struct evd_definition *definition, const struct evd_answer *answer) {
    const struct evd_question *question = evd_definition_question(definition, answer->question);
    return evd_marks_say_copy(answer->marks) && answer->value->kind == EVD_ANSWER_INTEGER && question != NULL &&
           evd_question_measure(question) == EVD_MEASURE_PARTICIPANTS;
}

static enum evd_gold_origin origin_of(const struct evd_gold_answers *gold, const struct evd_answer *size) {
    size_t at = 0;
    while (gold->answers[at].value != size->value)
        at++;
    return gold->origins[at];
}

void evd_arm_copies_follow(const struct evd_comparison *comparison, struct evd_gold_answers *gold, size_t chosen,
                           size_t unchosen, struct evd_errors *errors) {
    static const struct evd_text nothing;
    if (!evd_definition_asks_arm_size(comparison->definition)) return;
    const struct evd_arm_index index =
        evd_arm_index_of(comparison->definition, gold->answers, gold->count, errors->arena);
    for (size_t i = 0; i < gold->count; i++) {
        struct evd_answer *copy = &gold->answers[i];
        const struct evd_answer *size =
            is_whole_copy(comparison->definition, copy) ? evd_arm_index_find_size(&index, copy) : NULL;
        if (size == NULL && i >= unchosen)
            evd_answer_note(copy, EVD_TEXT(""), EVD_ERROR_UNRESOLVED, "required", nothing, nothing, errors);
        if (size == NULL || (i < unchosen && size->value->integer == copy->value->integer)) continue;
        if (i < chosen) {
            mark_as_own(copy, errors->arena);
            continue;
        }
        gold->origins[i] = origin_of(gold, size);
        copy->value = evd_arena_copy(errors->arena, size->value, sizeof *size->value);
        copy->quotes = size->quotes;
    }
}
