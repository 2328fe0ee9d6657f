/* A study's several controls are one group, unless a person has each compared with the treatments. */
#include "evidenced/base/array.h"
#include "evidenced/synthesis/domain/analysis/follow_up.h"
#include "synthesis/formats/sheets/apply/apply.h"

static bool compares_each(struct evd_sheet_reader *reader, struct evd_text outcome, struct evd_text study) {
    static struct evd_imported_option options[] = {OPTION("combined", "Combine them into one group"),
                                                   OPTION("each", "Compare each treatment with each control")};
    const struct evd_imported_question question = {
        .id = evd_sheet_question_id(reader, "controls", outcome), DOUBT(options, 0), .outcome = outcome};
    const struct evd_text answer =
        evd_sheet_askf(reader, question, EVD_TEXT_FMT ": " EVD_TEXT_FMT " has several controls. How are they used?",
                       EVD_TEXT_ARG(outcome), EVD_TEXT_ARG(study));
    return equals(answer, "each");
}

/* The first result that the same effect compares it with. EVD_IMPORTED_NONE unless it is an arm's correlated result. */
static size_t effect_of(struct evd_sheet_reader *reader, size_t study_at, size_t at) {
    const struct evd_imported_study *study = &reader->review.studies[study_at];
    const struct evd_imported_result *result = &study->results[at];
    const struct evd_imported_outcome *outcome = &reader->review.outcomes[result->outcome];
    if (!outcome->has_correlated_rows || result->arm == EVD_IMPORTED_NONE || result->comparator != EVD_IMPORTED_NONE ||
        evd_time_is_baseline(result->time))
        return EVD_IMPORTED_NONE;
    const size_t numbers[] = {reader->studies[study_at].arms[result->arm].experiment, result->effect};
    const struct evd_text names[] = {study->label, outcome->name, outcome->unit, result->time, result->subgroup};
    size_t *first = evd_sheet_numbered_position(reader, &reader->positions.compared_in, numbers, EVD_COUNT_OF(numbers),
                                                names, EVD_COUNT_OF(names));
    if (*first == EVD_IMPORTED_NONE) *first = at;
    return *first;
}

static bool is_pooled_with(const struct evd_imported_arm *arm, const struct evd_imported_arm *control) {
    return arm->intervention.size_bytes > 0 && evd_text_equal_ignoring_case(arm->intervention, control->intervention);
}

/* The further control `at` becomes an effect of its own, with a copy of each result that is no control's. */
static void add_effect(struct evd_sheet_reader *reader, size_t study_at, const size_t *effects, size_t count,
                       size_t at) {
    struct evd_imported_study *study = &reader->review.studies[study_at];
    const struct evd_imported_result *own = &study->results[at];
    const struct evd_imported_arm *control = &study->arms[own->arm];
    const size_t effect = study->results[at].effect =
        evd_sheet_next_effect(reader, study_at, reader->review.outcomes[own->outcome].name, own->time,
                              reader->studies[study_at].arms[own->arm].experiment_name);
    for (size_t i = effects[at]; i < count; i++) {
        if (effects[i] != effects[at]) continue;
        struct evd_imported_result copy = study->results[i];
        if (study->arms[copy.arm].is_control || is_pooled_with(&study->arms[copy.arm], control)) continue;
        if (!evd_sheet_has_room(reader, reader->result_count++, EVD_IMPORTED_RESULTS, "results")) return;
        copy.effect = effect;
        *EVD_SHEET_APPEND(reader, study->results, study->result_count) = copy;
    }
}

static void separate_in(struct evd_sheet_reader *reader, size_t study_at) {
    struct evd_imported_study *study = &reader->review.studies[study_at];
    const size_t count = study->result_count;
    for (size_t i = 0; i < study->arm_count; i++)
        if (study->arms[i].control != EVD_IMPORTED_NONE && reader->studies[study_at].arms[i].experiment == 0)
            return; /* its rows say which control is whose */
    size_t *effects = EVD_NEW_ARRAY(reader->arena, size_t, count);
    const struct evd_imported_arm **controls = EVD_NEW_ARRAY(reader->arena, const struct evd_imported_arm *, count);
    for (size_t i = 0; i < count; i++) {
        effects[i] = effect_of(reader, study_at, i);
        if (effects[i] != EVD_IMPORTED_NONE && controls[effects[i]] == NULL &&
            study->arms[study->results[i].arm].is_control)
            controls[effects[i]] = &study->arms[study->results[i].arm];
    }
    for (size_t i = 0; i < count && !reader->source->failed; i++) {
        const struct evd_imported_arm *first = effects[i] == EVD_IMPORTED_NONE ? NULL : controls[effects[i]];
        if (first == NULL || first == &study->arms[study->results[i].arm]) continue;
        if (is_pooled_with(&study->arms[study->results[i].arm], first) &&
            compares_each(reader, reader->review.outcomes[study->results[i].outcome].name, study->label))
            add_effect(reader, study_at, effects, count, i);
    }
}

void evd_sheet_separate_controls(struct evd_sheet_reader *reader) {
    bool has_effects = false;
    for (size_t i = 0; i < reader->review.outcome_count; i++)
        has_effects |= reader->review.outcomes[i].has_correlated_rows;
    for (size_t at = 0; has_effects && at < reader->review.study_count; at++)
        if (reader->review.studies[at].arm_count > 2) separate_in(reader, at);
}
