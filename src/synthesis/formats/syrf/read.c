/* The steps of reading SyRF's quantitative export. */
#include "synthesis/formats/syrf/syrf.h"

#include "evidenced/domain/forms/definition.h"
#include "evidenced/domain/forms/measure.h"
#include "synthesis/formats/sheets/apply/apply.h"

static bool has_missing_code(const struct evd_syrf *syrf, const struct evd_syrf_row *row) {
    static const enum evd_syrf_field fields[] = {EVD_SYRF_ANIMALS, EVD_SYRF_TIME, EVD_SYRF_AVERAGE, EVD_SYRF_ERROR};
    for (size_t i = 0; i < EVD_COUNT_OF(fields); i++)
        if (evd_syrf_is_missing_code(evd_syrf_cell(syrf, row, fields[i]))) return true;
    for (size_t i = 0; i < syrf->question_count; i++)
        if (evd_syrf_is_missing_code(row->cells[syrf->questions[i]])) return true;
    return false;
}

/* SyRF demands a number even where a paper has none, so teams agree on a code. */
static void ask_about_codes(struct evd_syrf *syrf) {
    static struct evd_imported_option options[] = {OPTION("missing", "A missing value"),
                                                   OPTION("number", "A real number")};
    const struct evd_imported_question question = {
        .id = EVD_TEXT("code"), DOUBT(options, 0), .proposal = options[0].value};
    for (size_t at = 0; at < syrf->studies.count; at++)
        for (size_t i = 0; i < syrf->studies.items[at].count; i++) {
            const struct evd_syrf_row *row = syrf->studies.items[at].items[i];
            if (!has_missing_code(syrf, row)) continue;
            const struct evd_text answer = evd_sheet_askf(
                &syrf->reader, question, "What is a 999 or 9999, such as that in row %lld?", (long long)row->number);
            syrf->has_missing_codes = equals(answer, "missing");
            return;
        }
}

static bool asks_for_shams(const struct evd_definition *form) {
    const struct evd_form_version *version = evd_definition_version(form);
    for (size_t i = 0; i < version->questions.count; i++)
        if (evd_question_measure(&version->questions.items[i]) == EVD_MEASURE_SHAM) return true;
    return false;
}

/* Three questions that are never pooled together. */
static void set_comparisons(struct evd_imported_review *review) {
    static const struct evd_imported_comparison all[] = {
        {EVD_TEXT_INIT(EVD_SYRF_TREATED), EVD_TEXT_INIT(EVD_SYRF_CONTROL), EVD_TEXT_INIT("")},
        {EVD_TEXT_INIT(EVD_SYRF_CONTROL), EVD_TEXT_INIT(EVD_SYRF_SHAM), EVD_TEXT_INIT("effect of the model")},
        {EVD_TEXT_INIT(EVD_SYRF_HEALTHY_TREATED), EVD_TEXT_INIT(EVD_SYRF_SHAM), EVD_TEXT_INIT("healthy animals")}};
    review->comparisons = all;
    review->comparison_count = EVD_COUNT_OF(all);
}

/* A load cannot group its arms. An arm that names no control would join the study's only one, so it names itself. */
static void keep_unpaired_apart(struct evd_imported_study *study) {
    for (size_t i = 0; i < study->arm_count; i++)
        if (equals(study->arms[i].intervention, EVD_SYRF_UNPAIRED)) study->arms[i].control = i;
}

/* After the rows that were left out, which these could crowd out of the list. */
static void list_choices(struct evd_syrf *syrf) {
    for (size_t i = 0; i < syrf->choice_count; i++) {
        struct evd_imported_omission *omission = evd_sheet_add_omission(&syrf->reader);
        if (omission != NULL) *omission = syrf->choices[i];
    }
}

static void read_studies(struct evd_syrf *syrf) {
    struct evd_sheet_reader *reader = &syrf->reader;
    evd_syrf_ask_for_grouping(syrf);
    ask_about_codes(syrf);
    evd_syrf_find_descriptions(syrf);
    for (size_t at = 0; at < syrf->studies.count; at++) {
        const struct evd_imported_values values =
            evd_syrf_describe(syrf, syrf->studies.items[at].items[0], EVD_DESCRIBES_STUDY);
        reader->review.studies[at].values = values.items;
        reader->review.studies[at].value_count = values.count;
        evd_syrf_keep_usable_rows(syrf, at);
    }
    evd_syrf_ask_about_times(syrf);
    syrf->takes_shams = reader->file->form == NULL || asks_for_shams(reader->file->form);
    for (size_t at = 0; at < syrf->studies.count && !reader->source->failed; at++)
        evd_syrf_read_arms(syrf, at);
    for (size_t at = 0; at < syrf->studies.count && !reader->source->failed; at++)
        evd_syrf_read_results(syrf, at);
    if (reader->source->failed) return;
    for (size_t at = 0; at < syrf->studies.count && reader->file->form != NULL; at++)
        keep_unpaired_apart(&reader->review.studies[at]);
    list_choices(syrf);
    evd_sheet_find_question_kinds(reader);
    if (reader->file->needs_design) evd_sheet_ask_for_design(reader);
    set_comparisons(&reader->review);
    if (reader->unlisted_omissions > 0)
        evd_sheet_omit_summary(reader, EVD_TEXT("The file"),
                               evd_text_print(reader->arena, "This list lacks %zu more.", reader->unlisted_omissions));
}

bool evd_syrf_read(const struct evd_review_file *file, struct evd_arena *arena, struct evd_imported_review *ret_review,
                   struct evd_table_refusal *ret_refusal) {
    struct evd_syrf syrf = {
        .reader = {.file = file,
                   .arena = arena,
                   .source = evd_source_open(file->content, file->encoding, (struct evd_page_eviction){0}, arena),
                   .review = {.kind = EVD_IMPORTED_SHEET,
                              .question_type = EVD_REVIEW_OF_INTERVENTION,
                              .subjects = EVD_SUBJECTS_ANIMALS,
                              .numbers_effects = file->takes_effect_numbers},
                   .is_choice_used = EVD_NEW_ARRAY(arena, bool, file->choice_count)}};
    const struct evd_source *source = syrf.reader.source;
    syrf.reader.review.is_choice_used = syrf.reader.is_choice_used;
    evd_syrf_load(&syrf);
    if (!source->failed) evd_syrf_choose_extractions(&syrf);
    if (!source->failed) read_studies(&syrf);
    if (source->failed)
        *ret_refusal = source->error;
    else
        *ret_review = syrf.reader.review;
    return !source->failed;
}
