#include "synthesis/reports/manuscript/described.h"

#include <assert.h>

struct evd_study_description {
    struct evd_described_form alone; /* a form with only this study, and without pointers into the report */
    size_t **options;                /* by judged row and column: 1 + the index of its option, or 0 */
};

static size_t row_count_of(const struct evd_described_study *study) {
    return study->judged_count + study->partial_count;
}

/* A row's options point into the form, which lasts for only one report. So the cache holds their numbers. */
static size_t *detach_options(const struct evd_bias_tool *tool, struct evd_bias_row *row, struct evd_arena *arena) {
    size_t *numbers = EVD_NEW_ARRAY(arena, size_t, tool->count);
    for (size_t i = 0; i < tool->count; i++) {
        if (row->options[i] == NULL) continue;
        numbers[i] = 1 + (size_t)(row->options[i] - tool->columns[i]->options.items);
        assert(numbers[i] > 0 && numbers[i] <= tool->columns[i]->options.count);
    }
    row->options = NULL;
    return numbers;
}

static void attach_options(const struct evd_bias_tool *tool, struct evd_bias_row *row, const size_t *numbers,
                           struct evd_arena *arena) {
    row->options = EVD_NEW_ARRAY(arena, const struct evd_question_option *, tool->count);
    for (size_t i = 0; i < tool->count; i++)
        if (numbers[i] > 0) row->options[i] = &tool->columns[i]->options.items[numbers[i] - 1];
}

const struct evd_study_description *evd_study_description_of(const struct evd_described_form *described,
                                                             const struct evd_result_study *study,
                                                             struct evd_arena *arena, struct evd_arena *scratch) {
    struct evd_study_description *description = EVD_NEW(arena, struct evd_study_description);
    struct evd_described_form *alone = &description->alone;
    assert(study->is_included);
    *alone = (struct evd_described_form){.form = described->form,
                                         .arena = arena,
                                         .columns = described->columns,
                                         .has_too_many_answers = described->has_too_many_answers,
                                         .is_answered = EVD_NEW_ARRAY(scratch, bool, described->columns.count)};
    evd_described_form_add(alone, study, scratch);
    description->options = EVD_NEW_ARRAY(arena, size_t *, row_count_of(alone->studies));
    for (size_t i = 0; i < row_count_of(alone->studies); i++) {
        struct evd_bias_row *row = &alone->studies->judged[i];
        description->options[i] = detach_options(&described->form->bias.tools[row->tool], row, arena);
    }
    alone->form = NULL;
    alone->columns = (struct evd_result_columns){0};
    alone->is_answered = NULL;
    alone->studies->labelled = NULL;
    return description;
}

void evd_described_form_append(struct evd_described_form *described, const struct evd_labelled_study *labelled,
                               const struct evd_study_description *description) {
    const struct evd_described_form *alone = &description->alone;
    struct evd_arena *arena = described->arena;
    struct evd_described_study *study = evd_arena_copy(arena, alone->studies, sizeof *study);
    study->labelled = labelled;
    study->judged = evd_arena_copy(arena, study->judged, row_count_of(study) * sizeof *study->judged);
    for (size_t i = 0; i < row_count_of(study); i++)
        attach_options(&described->form->bias.tools[study->judged[i].tool], &study->judged[i], description->options[i],
                       arena);
    if (described->has_too_many_answers) study->answer_count = 0;
    for (size_t i = 0; i < study->answer_count; i++)
        described->is_answered[study->answers[i].column] = true;
    *(described->last == NULL ? &described->studies : &described->last->next) = study;
    described->last = study;
    described->judged_count += alone->judged_count;
    described->partial_count += alone->partial_count;
    described->has_arm_sizes |= alone->has_arm_sizes;
    described->used_tools |= alone->used_tools;
    described->judgement_bytes += alone->judgement_bytes;
    if (!described->has_too_many_answers) described->answer_bytes += alone->answer_bytes;
}
