/* effects.csv, and left-out.csv, which names what that and the risk-of-bias exports leave out. */
#include "export/results.h"

static void write_subject(struct evd_sheet_writer *writer, const struct evd_result_subject *subject) {
    evd_sheet_text(writer, subject->outcome);
    evd_sheet_text(writer, subject->time);
    evd_sheet_text(writer, subject->subgroup);
    evd_sheet_text(writer, subject->arm);
}

static void effects_header(struct evd_results_page *page) {
    evd_sheet_header(&page->writer,
                     "study,outcome,time,subgroup,treatment,control,type,ai,n1i,ci,n2i,m1i,sd1i,m2i,sd2i,"
                     "sd_from_se,shared_control,control_comparisons,study_id");
}

static void write_counts(struct evd_sheet_writer *writer, const struct evd_arm_result *result) {
    if (result->is_continuous)
        evd_sheet_text(writer, EVD_TEXT(""));
    else
        evd_sheet_integer(writer, result->events);
    evd_sheet_integer(writer, result->participants);
}

static void write_effect(struct evd_results_page *page, const struct evd_labelled_study *study,
                         const struct evd_effect *effect) {
    static const char *const converted[2][2] = {{"neither", "control"}, {"treatment", "both"}};
    const struct evd_arm_result *treatment = effect->treatment, *control = effect->control;
    const struct evd_result_subject subject =
        evd_spellings_apply(&page->results->spellings, treatment->subject, page->file_arena, page->arena);
    struct evd_sheet_writer *writer = &page->writer;
    evd_sheet_text(writer, study->label);
    write_subject(writer, &subject);
    evd_sheet_text(writer, control->subject.arm);
    evd_sheet_text(writer, evd_text_from(treatment->is_continuous ? "continuous" : "dichotomous"));
    write_counts(writer, treatment);
    write_counts(writer, control);
    evd_sheet_number(writer, treatment->mean);
    evd_sheet_number(writer, treatment->sd);
    evd_sheet_number(writer, control->mean);
    evd_sheet_number(writer, control->sd);
    evd_sheet_text(
        writer,
        evd_text_from(treatment->is_continuous ? converted[treatment->sd_is_from_se][control->sd_is_from_se] : ""));
    evd_sheet_text(writer, evd_text_from(control->comparisons > 1 ? "true" : "false"));
    evd_sheet_integer(writer, (int64_t)control->comparisons);
    evd_sheet_id(writer, study->id);
    evd_sheet_end_row(writer);
}

static void effects_rows(struct evd_results_page *page, const struct evd_result_study *study) {
    if (study->reason != EVD_NOT_OMITTED) return;
    struct evd_effect_table table = evd_effect_table_of(&page->effect_form, &study->elements, page->arena);
    for (size_t i = 0; i < table.effect_count; i++)
        if (evd_results_next_row(page)) write_effect(page, study->labelled, &table.effects[i]);
}

EVD_RESULT_SOURCE(effects, .needs_effects = true, .header = effects_header, .study = effects_rows);

static void left_out_header(struct evd_results_page *page) {
    evd_sheet_header(&page->writer, "study,outcome,time,subgroup,arm,reason,explanation,study_id");
}

static void write_omission(struct evd_results_page *page, const struct evd_labelled_study *study,
                           struct evd_omission omission) {
    if (!evd_results_next_row(page)) return;
    evd_sheet_text(&page->writer, study->label);
    write_subject(&page->writer, &omission.subject);
    evd_sheet_text(&page->writer, evd_text_from(evd_omission_code(omission.reason)));
    evd_sheet_text(&page->writer, evd_text_from(evd_omission_sentence(omission.reason)));
    evd_sheet_id(&page->writer, study->id);
    evd_sheet_end_row(&page->writer);
}

size_t evd_results_omissions(struct evd_results_page *page, const struct evd_result_study *study,
                             struct evd_omission **ret_omissions) {
    bool has_effects = page->effect_form.has_results, has_judgements = page->bias_form.count > 0;
    if (study->reason != EVD_NOT_OMITTED) {
        *ret_omissions = EVD_NEW(page->arena, struct evd_omission);
        (*ret_omissions)->reason = study->reason;
        return study->entry == NULL || has_effects || has_judgements;
    }
    struct evd_effect_table table = {0};
    if (has_effects) table = evd_effect_table_of(&page->effect_form, &study->elements, page->arena);
    struct evd_bias_row *rows = NULL;
    size_t row_count = has_judgements ? evd_bias_rows(&page->bias_form, &study->elements, page->arena, &rows) : 0;
    struct evd_omission *omissions = EVD_NEW_ARRAY(page->arena, struct evd_omission, table.omission_count + row_count);
    size_t count = 0;
    for (; count < table.omission_count; count++)
        omissions[count] = table.omissions[count];
    for (size_t i = 0; i < row_count; i++)
        if (!rows[i].is_complete)
            omissions[count++] =
                (struct evd_omission){.reason = EVD_OMITTED_NO_JUDGEMENT, .subject.outcome = rows[i].name};
    *ret_omissions = omissions;
    return count;
}

static void left_out_rows(struct evd_results_page *page, const struct evd_result_study *study) {
    struct evd_omission *omissions = NULL;
    for (size_t i = 0, count = evd_results_omissions(page, study, &omissions); i < count; i++)
        write_omission(page, study->labelled, omissions[i]);
}

EVD_RESULT_SOURCE(left_out, .header = left_out_header, .study = left_out_rows);
