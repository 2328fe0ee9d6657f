/* The steps of reading SyRF's quantitative export. */
#include "synthesis/formats/syrf/syrf.h"

#include "evidenced/domain/forms/definition.h"
#include "evidenced/domain/forms/measure.h"
#include "synthesis/formats/sheets/apply/apply.h"

enum { SHOWN_BYTES = 60, MOST_NAMED_COLUMNS = 20 /* as syrf_reading holds */ };

static bool has_missing_code(const struct evd_syrf *syrf, size_t column) {
    for (size_t at = 0; at < syrf->studies.count; at++)
        for (size_t i = 0; i < syrf->studies.items[at].count; i++)
            if (evd_syrf_is_missing_code(syrf->studies.items[at].items[i]->cells[column])) return true;
    return false;
}

struct coded_columns {
    size_t *items;
    size_t count;
};

/* The columns that have a 999 or 9999, with the results' columns first. */
static struct coded_columns columns_with_codes(struct evd_syrf *syrf) {
    static const enum evd_syrf_field fields[] = {EVD_SYRF_ANIMALS, EVD_SYRF_TIME, EVD_SYRF_AVERAGE, EVD_SYRF_ERROR};
    enum { FIELDS = EVD_COUNT_OF(fields) };
    struct coded_columns found = {0};
    for (size_t i = 0; i < FIELDS + syrf->question_count; i++) {
        const size_t column = i < FIELDS ? syrf->columns[fields[i]] : syrf->questions[i - FIELDS];
        if (has_missing_code(syrf, column)) *EVD_SHEET_APPEND(&syrf->reader, found.items, found.count) = column;
    }
    return found;
}

static struct evd_text ask_about_code(struct evd_syrf *syrf, struct evd_imported_question question,
                                      struct coded_columns columns) {
    enum { LISTED = 5 };
    struct evd_buffer headings = evd_buffer_of(syrf->reader.arena, SHOWN_BYTES);
    for (size_t i = 0; i < columns.count && i < LISTED; i++)
        evd_buffer_print(&headings, "%s“" EVD_TEXT_FMT "”", i > 0 ? ", " : "",
                         EVD_TEXT_ARG(evd_text_cut(syrf->header->names[columns.items[i]], SHOWN_BYTES)));
    if (columns.count > LISTED) evd_buffer_print(&headings, " and %zu more", columns.count - LISTED);
    return evd_sheet_askf(&syrf->reader, question, "What is a 999 or 9999 under " EVD_TEXT_FMT "?",
                          EVD_TEXT_ARG(evd_buffer_text(&headings)));
}

/* A partial list would be untrue, so it names none if they are too many. */
static void name_missing_columns(struct evd_syrf *syrf, struct coded_columns columns,
                                 struct evd_syrf_reading *reading) {
    struct evd_texts names = {EVD_NEW_ARRAY(syrf->reader.arena, struct evd_text, columns.count), 0};
    for (size_t *column = columns.items; column < columns.items + columns.count; column++)
        if (syrf->has_missing_codes[*column])
            names.items[names.count++] =
                evd_text_copy(syrf->reader.arena, evd_text_cut(syrf->header->names[*column], EVD_LIMIT_NAME_BYTES));
    if (names.count <= MOST_NAMED_COLUMNS) reading->missing_columns = names;
}

/* SyRF demands a number even where a paper has none, so teams agree on a code. But 999 can also be a real mean. */
static void ask_about_codes(struct evd_syrf *syrf) {
    static struct evd_imported_option options[] = {OPTION("missing", "A missing value"),
                                                   OPTION("number", "A real number"),
                                                   OPTION("byColumn", "That depends on the column")};
    struct evd_imported_question question = {.id = EVD_TEXT("code"), DOUBT(options, 0), .proposal = options[0].value};
    struct evd_syrf_reading *reading = syrf->reader.review.syrf;
    const struct coded_columns columns = columns_with_codes(syrf);
    if (columns.count == 0) return;
    const struct evd_text general = ask_about_code(syrf, question, columns);
    syrf->has_missing_codes = EVD_NEW_ARRAY(syrf->reader.arena, bool, syrf->header->count);
    question.option_count--;
    for (size_t *column = columns.items; column < columns.items + columns.count; column++) {
        question.id = evd_text_print(syrf->reader.arena, "code:999:%zu", *column + 1);
        const struct evd_text answer =
            equals(general, "byColumn") ? ask_about_code(syrf, question, (struct coded_columns){column, 1}) : general;
        syrf->has_missing_codes[*column] = equals(answer, "missing");
        reading->has_missing_codes |= syrf->has_missing_codes[*column];
        reading->has_real_codes |= !syrf->has_missing_codes[*column];
    }
    if (reading->has_real_codes) name_missing_columns(syrf, columns, reading);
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

static void refuse_unread_flags(struct evd_syrf *syrf) {
    if (syrf->procedure_count > 0 || syrf->unread_flag.size_bytes == 0) return;
    evd_source_failf(syrf->reader.source, EVD_ERROR_UNUSABLE_COLUMN,
                     "IsDiseaseModelControl and IsTreatmentControl have “" EVD_TEXT_FMT
                     "” instead of True or False. Use the file as SyRF exported it.",
                     EVD_TEXT_ARG(evd_text_cut(syrf->unread_flag, SHOWN_BYTES)));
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
    refuse_unread_flags(syrf);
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
                              .syrf = EVD_NEW(arena, struct evd_syrf_reading),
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
