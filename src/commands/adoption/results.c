#include "commands/adoption/results.h"

#include "commands/adoption/source.h"
#include "evidenced/base/buffer.h"
#include "evidenced/domain/forms/cell.h"
#include "evidenced/domain/forms/measure.h"
#include "evidenced/domain/references/study_fields.h"
#include "evidenced/records/json.h"
#include "evidenced/synthesis/commands/reading.h"
#include "evidenced/synthesis/domain/imported/answers.h"
#include "evidenced/synthesis/domain/imported/domains.h"
#include "evidenced/synthesis/domain/imported/questions.h"
#include "evidenced/synthesis/formats/input/imported_review.h"

#include <assert.h>

enum { MOST_ANSWERS = 100, NAMED_OPTIONS = 12, LISTED_REASONS = 12, REASON_BYTES = 200 };

/* A workbook's sheets have fewer rows, so this added to a number gives one that no row has. */
#define SHEET_ROWS INT64_C(10000000)

const struct evd_parameter evd_parameter_load_answer = {.name = "answer", .max = 600, .max_count = MOST_ANSWERS};
const struct evd_parameter evd_parameter_ask_doubts = {
    .name = "askDoubts",
    .kind = EVD_PARAMETER_FLAG,
    .why_not_false = "An assumed answer could load wrong numbers, so every doubt is asked."};

/* The id is empty if the text is not ID=VALUE. */
static struct evd_file_answer answer_of(struct evd_text text) {
    const char *sign = memchr(text.bytes, '=', text.size_bytes);
    if (sign == NULL) return (struct evd_file_answer){.id = EVD_TEXT("")};
    const size_t size = (size_t)(sign - text.bytes);
    return (struct evd_file_answer){.id = evd_text_trim((struct evd_text){text.bytes, size}),
                                    .value = evd_text_trim((struct evd_text){sign + 1, text.size_bytes - size - 1})};
}

struct evd_text evd_load_answer(const struct evd_load *load, const char *id) {
    const struct evd_import_line *given = &load->results.given;
    for (size_t i = 0; i < given->answer_count; i++)
        if (evd_cell_is(given->answers[i].id, id)) return given->answers[i].value;
    return EVD_TEXT("");
}

struct evd_outcome evd_load_results_parse(struct evd_load *load) {
    struct evd_call *call = load->call;
    struct evd_import_line *given = &load->results.given;
    const struct evd_argument answers = evd_call_argument(call, &evd_parameter_load_answer);
    const struct evd_outcome outcome = evd_import_line_parse(call, answers.count > 0, given);
    if (outcome.code != EVD_OK) return outcome;
    if (answers.count > 0) given->answers = EVD_NEW_ARRAY(call->arena, struct evd_file_answer, answers.count);
    for (size_t i = 0; i < answers.count; i++) {
        given->answers[given->answer_count++] = answer_of(answers.texts[i]);
        if (given->answers[i].id.size_bytes == 0)
            return evd_misuse(EVD_TEXT("`answer` must be ID=VALUE, as in control=Placebo."),
                              EVD_TEXT("\"parameter\":\"answer\""));
    }
    const bool denies_results =
        evd_cell_is(evd_load_answer(load, "layout"), "questions") || evd_load_whole_decision(call).size_bytes > 0;
    if (given->recipes == NULL || !denies_results) return evd_ok();
    return (struct evd_outcome){
        .code = EVD_MALFORMED,
        .cause = EVD_CAUSE_API_MISUSE,
        .detail = EVD_TEXT("Recipes read a table of results. Leave out `decision` and the answer layout=questions.")};
}

struct evd_outcome evd_load_results_refuse_formless(const struct evd_load *load) {
    if (load->results.given.recipes == NULL || load->form != NULL) return evd_ok();
    return (struct evd_outcome){.code = EVD_MALFORMED,
                                .detail =
                                    EVD_TEXT("Recipes give results, and this stage has no published form for them.")};
}

bool evd_load_skips_unreadable(const struct evd_call *call) {
    return evd_cell_is(evd_load_answer(call->parts.state, "unreadable"), "skip");
}

static bool holds_result(const struct evd_question *question) {
    return evd_measure_is_in(evd_question_measure(question), EVD_ARM_RESULTS | EVD_STUDY_RESULTS) ||
           evd_question_judges_bias(question);
}

static const struct evd_question *question_measuring(const struct evd_definition *form, enum evd_measure measure) {
    const struct evd_form_version *version = evd_definition_version(form);
    for (size_t i = 0; i < version->questions.count; i++)
        if (evd_question_measure(&version->questions.items[i]) == measure) return &version->questions.items[i];
    return NULL;
}

static bool takes_results(const struct evd_definition *form) {
    const struct evd_form_version *version = evd_definition_version(form);
    for (size_t i = 0; i < version->questions.count; i++)
        if (holds_result(&version->questions.items[i])) return true;
    return false;
}

static bool takes_fractional_sizes(const struct evd_definition *form) {
    const struct evd_form_version *version = evd_definition_version(form);
    for (size_t i = 0; i < version->questions.count; i++)
        if (version->questions.items[i].measures.value == EVD_MEASURE_PARTICIPANTS &&
            version->questions.items[i].kind.value == EVD_QUESTION_DECIMAL)
            return true;
    return false;
}

static bool takes_inapplicable(const struct evd_definition *form) {
    const struct evd_form_version *version = evd_definition_version(form);
    for (size_t i = 0; i < version->questions.count; i++) {
        const struct evd_question *question = &version->questions.items[i];
        for (size_t at = 0; evd_question_judges_bias(question) && at < question->options.count; at++)
            if (evd_judgement_of(&question->options.items[at]) == EVD_JUDGEMENT_NOT_APPLICABLE) return true;
    }
    return false;
}

/* Does a column give a result's question, and do others name all the instances that it is asked in? */
static bool has_placed_results(const struct evd_load *load) {
    const struct evd_form_version *version = evd_definition_version(load->form);
    for (size_t i = 0; i < version->questions.count; i++) {
        const struct evd_question *question = &version->questions.items[i], *frame[EVD_LIMIT_QUESTION_DEPTH];
        if (!holds_result(question) || !evd_load_columns_answer(load->columns, question)) continue;
        size_t depth = evd_definition_frame(load->form, question, frame);
        while (depth > 0 && evd_load_columns_answer(load->columns, frame[depth - 1]))
            depth--;
        if (depth == 0) return true;
    }
    return false;
}

static bool has_decisions(const struct evd_load *load) {
    for (size_t i = 0; i < load->columns.count; i++)
        if (load->columns.items[i].target == EVD_LOAD_DECISION) return true;
    return evd_load_whole_decision(load->call).size_bytes > 0;
}

/* A load by columns asks these too, so their answers say nothing about the layout. */
static bool is_about_code(struct evd_text id) {
    return evd_cell_is(id, "code") || evd_text_starts_with(id, EVD_TEXT("code:"));
}

/* Only the reader of results would use them. */
static bool has_answers_about_results(const struct evd_import_line *given) {
    for (size_t i = 0; i < given->answer_count; i++)
        if (!evd_cell_is(given->answers[i].id, "layout") && !is_about_code(given->answers[i].id)) return true;
    return false;
}

bool evd_load_demands_results(const struct evd_load *load) {
    const struct evd_import_line *given = &load->results.given;
    return given->recipes != NULL || load->columns.are_syrf_results || has_answers_about_results(given) ||
           evd_load_answer(load, "layout").size_bytes > 0;
}

bool evd_load_may_be_results(const struct evd_load *load) {
    const struct evd_text layout = evd_load_answer(load, "layout");
    if (load->form == NULL) return false;
    if (load->results.given.recipes != NULL) return true;
    if (evd_cell_is(layout, "questions") || has_decisions(load)) return false;
    if (evd_cell_is(layout, "results")) return true;
    const struct evd_argument mappings = evd_call_argument(load->call, &evd_parameter_load_column);
    for (size_t i = 0; i < mappings.count; i++)
        if (memmem(mappings.texts[i].bytes, mappings.texts[i].size_bytes, "question:", strlen("question:")) != NULL)
            return false;
    return takes_results(load->form) && (load->columns.are_syrf_results ||
                                         has_answers_about_results(&load->results.given) || !has_placed_results(load));
}

/* An earlier choice wins. So the request's answers precede what follows from its options and from the form. */
static struct evd_review_file file_of(const struct evd_load *load, bool keeps_whole_labels) {
    struct evd_call *call = load->call;
    struct evd_buffer choices;
    const struct evd_import_line *given = &load->results.given;
    const struct evd_question *listed =
        load->form == NULL ? NULL : question_measuring(load->form, EVD_MEASURE_LISTED_OUTCOME);
    const struct evd_table_options options = evd_file_options(call);
    evd_buffer_init(&choices, call->arena, 0);
#define ADD_CHOICE(...)                                                                                                \
    evd_buffer_add(&choices, &(struct evd_imported_choice){__VA_ARGS__}, sizeof(struct evd_imported_choice))
    if (keeps_whole_labels) ADD_CHOICE(EVD_TEXT("suffixes"), EVD_TEXT("apart"));
    for (size_t i = 0; i < given->answer_count; i++)
        ADD_CHOICE(given->answers[i].id, given->answers[i].value);
    for (size_t i = 0; i < load->columns.count; i++)
        if (evd_load_column_is_mapped(call, &load->columns.items[i]) &&
            load->columns.items[i].target == EVD_LOAD_IGNORE)
            ADD_CHOICE(evd_text_print(call->arena, "column:" EVD_TEXT_FMT, EVD_TEXT_ARG(load->columns.items[i].name)),
                       EVD_TEXT("ignore"));
    for (size_t i = 0; listed != NULL && i < listed->options.count; i++) {
        const struct evd_question_option *option = &listed->options.items[i];
        if (option->outcome != NULL && option->outcome->direction.value != 0)
            ADD_CHOICE(evd_text_print(call->arena, "direction:" EVD_TEXT_FMT, EVD_TEXT_ARG(option->label)),
                       evd_name_text(&evd_names_benefit_direction, option->outcome->direction));
    }
    if (load->form == NULL || question_measuring(load->form, EVD_MEASURE_DIRECTION) == NULL)
        ADD_CHOICE(EVD_TEXT("direction"), EVD_TEXT("none"));
    if (options.sheet.size_bytes > 0) {
        ADD_CHOICE(evd_text_print(call->arena, "sheet:" EVD_TEXT_FMT, EVD_TEXT_ARG(options.sheet)), EVD_TEXT("read"));
        ADD_CHOICE(EVD_TEXT("sheet"), EVD_TEXT("ignore"));
    }
#undef ADD_CHOICE
    const struct evd_question *design = load->form == NULL ? NULL : question_measuring(load->form, EVD_MEASURE_DESIGN);
    return (struct evd_review_file){
        .content = evd_call_file(call),
        .encoding = options.encoding,
        .choices = (void *)choices.bytes,
        .choice_count = choices.size_bytes / sizeof(struct evd_imported_choice),
        .recipes = given->recipes,
        .takes_fractional_sizes = load->form != NULL && takes_fractional_sizes(load->form),
        .takes_observational_designs = design != NULL && evd_question_find_option(design, EVD_TEXT("cohort")) != NULL,
        .takes_covariates = load->form != NULL && question_measuring(load->form, EVD_MEASURE_ADJUSTED_FOR) != NULL,
        .takes_inapplicable = load->form != NULL && takes_inapplicable(load->form),
        .takes_effect_numbers = load->form != NULL && question_measuring(load->form, EVD_MEASURE_EFFECT) != NULL,
        .takes_experiments = load->form != NULL && question_measuring(load->form, EVD_MEASURE_EXPERIMENT) != NULL,
        .form = load->form,
        .needs_design = design != NULL && design->required,
        .needs_outcome_names = true};
}

struct evd_review_file evd_load_results_file(const struct evd_load *load) {
    return file_of(load, false);
}

struct evd_texts evd_load_results_reviewers(struct evd_load *load, struct evd_text *ret_heading) {
    struct evd_texts names = {EVD_NEW_ARRAY(load->call->arena, struct evd_text, EVD_LOAD_REVIEWERS + 1), 0};
    const size_t column = evd_load_column_find(load->columns, EVD_LOAD_REVIEWER, evd_uuid_nil());
    struct evd_table *table = column < load->columns.count ? evd_load_open_table_again(load) : NULL;
    struct evd_table_row row;
    struct evd_table_refusal refusal; /* the reader of results reports it */
    while (table != NULL && names.count <= EVD_LOAD_REVIEWERS &&
           evd_table_next(table, &row, &refusal) == EVD_TABLE_ROW) {
        const struct evd_text name = evd_text_trim(row.cells[column].text);
        size_t at = 0;
        while (at < names.count && !evd_text_equal_ignoring_case(names.items[at], name))
            at++;
        if (at == names.count && name.size_bytes > 0 && row.skipped == NULL)
            names.items[names.count++] = evd_text_copy(load->call->arena, name);
    }
    *ret_heading = names.count > 0 ? load->columns.items[column].name : EVD_TEXT("");
    if (names.count == 0) names.items[names.count++] = EVD_TEXT("");
    return names;
}

static void add_question(struct evd_errors *errors, const struct evd_imported_question *question) {
    struct evd_buffer advice, members;
    evd_buffer_init(&advice, errors->arena, 0);
    evd_buffer_init(&members, errors->arena, 0);
    evd_buffer_print(&advice, "Answer " EVD_TEXT_FMT "=%s", EVD_TEXT_ARG(question->id),
                     question->option_count == 0 ? "TEXT" : "");
    evd_buffer_print(&members, "\"asks\":{\"id\":");
    evd_json_write_string(question->id, &members);
    evd_buffer_print(&members, ",\"text\":");
    evd_json_write_string(question->text, &members);
    if (evd_imported_question_is_doubt(question)) {
        evd_buffer_print(&members, ",\"assumed\":");
        evd_json_write_string(question->answer, &members);
    }
    evd_buffer_print(&members, ",\"options\":[");
    for (size_t i = 0; i < question->option_count; i++) {
        const struct evd_imported_option *option = &question->options[i];
        if (i < NAMED_OPTIONS)
            evd_buffer_print(&advice, "%s" EVD_TEXT_FMT, i > 0 ? " | " : "", EVD_TEXT_ARG(option->value));
        evd_buffer_print(&members, "%s{\"value\":", i > 0 ? "," : "");
        evd_json_write_string(option->value, &members);
        evd_buffer_print(&members, ",\"label\":");
        evd_json_write_string(option->label, &members);
        evd_buffer_print(&members, "}");
    }
    if (question->option_count > NAMED_OPTIONS) evd_buffer_print(&advice, " | …");
    evd_buffer_print(&members, "]}");
    for (size_t i = 0; i < errors->count; i++) /* each reviewer's rows may raise it */
        if (evd_text_equal(errors->items[i].members, evd_buffer_text(&members))) return;
    struct evd_error *error = evd_errors_add(errors, EVD_TEXT(""), evd_error_code_name(EVD_ERROR_OPEN_QUESTION),
                                             evd_text_copy(errors->arena, question->text));
    if (error == NULL) return;
    error->advice = evd_buffer_text(&advice).bytes;
    error->members = evd_buffer_text(&members);
}

void evd_load_ask_about_code(struct evd_errors *errors, struct evd_text id, struct evd_text text) {
    struct evd_imported_option options[] = {{.value = EVD_TEXT("missing"), .label = EVD_TEXT("A missing value")},
                                            {.value = EVD_TEXT("number"), .label = EVD_TEXT("A real number")}};
    const struct evd_imported_question question = {
        .id = id, .text = text, .options = options, .option_count = sizeof options / sizeof *options, .is_open = true};
    add_question(errors, &question);
}

static bool is_asked(const struct evd_load *load, const struct evd_imported_characteristic *characteristic) {
    return evd_load_column_of(load->call, load->form, characteristic->label).target == EVD_LOAD_QUESTION;
}

static void report_unread(struct evd_load *load, const struct evd_imported_review *review,
                          struct evd_text reviewer_heading) {
    struct evd_bulk_report *report = &load->file.report;
    struct evd_arena *arena = load->call->arena;
    report->ignored_columns = (struct evd_texts){
        EVD_NEW_ARRAY(arena, struct evd_text, review->characteristic_count + review->bias_domain_count), 0};
    for (size_t i = 0; i < review->characteristic_count; i++)
        if (!is_asked(load, &review->characteristics[i]) &&
            !evd_text_equal(review->characteristics[i].label, reviewer_heading))
            report->ignored_columns.items[report->ignored_columns.count++] = review->characteristics[i].label;
    for (size_t i = 0; i < review->bias_domain_count; i++)
        if (review->bias_domains[i].is_left_out)
            report->ignored_columns.items[report->ignored_columns.count++] = review->bias_domains[i].name;
    for (size_t i = 0; i < review->omission_count; i++) {
        const struct evd_imported_omission *omission = &review->omissions[i];
        struct evd_text reason = evd_text_cut(omission->reason, REASON_BYTES);
        reason.size_bytes -= reason.bytes[reason.size_bytes - 1] == '.';
        evd_bulk_report_omission(report,
                                 report->omissions.count < LISTED_REASONS ? evd_text_copy(arena, reason).bytes
                                                                          : "Other rows or cells left out",
                                 omission->row, arena);
    }
}

bool evd_load_asks(const struct evd_imported_question *question) {
    return !evd_text_starts_with(question->id, EVD_TEXT("scales:")) &&
           !evd_text_starts_with(question->id, EVD_TEXT("effect:"));
}

bool evd_load_waits_for(const struct evd_imported_question *question) {
    return question->is_open || (evd_imported_question_stops(question) && evd_load_asks(question));
}

static void add_studies(struct evd_load *load, const struct evd_imported_review *review, struct evd_text reviewer) {
    struct evd_load_results *results = &load->results;
    struct evd_arena *arena = &load->call->parts.arenas[EVD_BULK_READER_ARENA];
    struct evd_loaded_study *items =
        EVD_NEW_ARRAY(arena, struct evd_loaded_study, results->count + review->study_count);
    int64_t offset = 0;
    for (size_t i = 0; i < results->count; i++)
        items[i] = results->items[i];
    for (size_t i = 0; i < review->study_count; i++) {
        const struct evd_imported_study *study = &review->studies[i];
        if (i > 0 && study->row <= study[-1].row) offset += SHEET_ROWS;
        items[results->count++] = (struct evd_loaded_study){
            .review = review, .study = study, .reviewer = reviewer, .row = offset + study->row};
    }
    results->items = items;
}

/* Those that file_of adds follow again from the next request and its form. */
static void keep_given_choices(struct evd_imported_review *review, const struct evd_import_line *given) {
    size_t kept = 0;
    for (size_t i = 0; i < review->recipe_choice_count && kept < given->answer_count; i++) {
        const struct evd_imported_choice choice = review->recipe_choices[i];
        size_t at = 0;
        while (at < given->answer_count && !(evd_text_equal(given->answers[at].id, choice.id) &&
                                             evd_text_equal(given->answers[at].value, choice.value)))
            at++;
        if (at < given->answer_count) review->recipe_choices[kept++] = choice;
    }
    review->recipe_choice_count = kept;
}

struct evd_imported_review *evd_load_results_read(struct evd_load *load, const struct evd_review_file *file,
                                                  struct evd_table_refusal *ret_refusal) {
    struct evd_arena *arena = &load->call->parts.arenas[EVD_BULK_READER_ARENA];
    arena->cap_bytes = EVD_TABLE_READER_BYTES;
    struct evd_imported_review *review = EVD_NEW(arena, struct evd_imported_review);
    if (!(evd_syrf_detect(file, arena) ? evd_syrf_read : evd_result_sheets_read)(file, arena, review, ret_refusal))
        return NULL;
    keep_given_choices(review, &load->results.given);
    if (load->form == NULL) return review;
    const struct evd_bias_form bias = evd_bias_form_of(load->form, arena);
    evd_imported_domains_ask(review, &bias, file->choices, file->choice_count, arena);
    return review;
}

struct evd_imported_review *evd_load_results_read_reviewer(struct evd_load *load, const struct evd_review_file *file,
                                                           struct evd_texts reviewers, size_t at,
                                                           struct evd_table_refusal *ret_refusal) {
    struct evd_review_file own = *file;
    own.only_value = reviewers.items[at];
    if (at < EVD_LOAD_REVIEWERS) return evd_load_results_read(load, &own, ret_refusal);
    *ret_refusal = (struct evd_table_refusal){
        .code = EVD_ERROR_UNUSABLE_COLUMN,
        .message = EVD_TEXT("A table of results can have the work of 20 reviewers. Split it.")};
    return NULL;
}

/* A general answer is often given in case it is needed. One that names its subject may be mistyped. */
static void report_unused_answers(struct evd_load *load, const bool *is_used) {
    enum { ID_BYTES = 100 };
    const struct evd_import_line *given = &load->results.given;
    struct evd_arena *arena = load->call->arena;
    for (size_t i = 0; i < given->answer_count && load->file.report.omissions.count < LISTED_REASONS; i++) {
        const struct evd_text id = evd_text_cut(given->answers[i].id, ID_BYTES);
        if (is_used[i] || id.size_bytes == 0 || memchr(id.bytes, ':', id.size_bytes) == NULL) continue;
        const struct evd_text reason =
            evd_text_print(arena, "Nothing asked for the answer to “" EVD_TEXT_FMT "”", EVD_TEXT_ARG(id));
        evd_bulk_report_omission(&load->file.report, reason.bytes, 0, arena);
    }
}

/* By its columns, SyRF's results would be refused row by row, and for no reason that helps. */
static bool refuse_misplaced_syrf(struct evd_load *load) {
    const struct evd_table_refusal refusal = {
        .code = EVD_ERROR_UNUSABLE_COLUMN,
        .message = EVD_TEXT("SyRF’s quantitative export needs a stage whose published form has outcome tables. Add "
                            "those, or start a project from the file.")};
    if (!load->columns.are_syrf_results || (load->form != NULL && takes_results(load->form)) ||
        evd_call_argument(load->call, &evd_parameter_load_column).count > 0)
        return false;
    load->file.refusal = evd_file_refusal(load->call, &refusal);
    return true;
}

bool evd_load_results_open(struct evd_load *load) {
    struct evd_call *call = load->call;
    if (!evd_load_may_be_results(load)) return refuse_misplaced_syrf(load);
    struct evd_review_file file = file_of(load, false);
    struct evd_table_refusal refusal; /* set if there is no review */
    struct evd_errors *errors = EVD_NEW(call->arena, struct evd_errors);
    const struct evd_texts reviewers = evd_load_results_reviewers(load, &file.only_column);
    const bool is_demanded = evd_load_demands_results(load);
    bool *is_used = EVD_NEW_ARRAY(call->arena, bool, load->results.given.answer_count);
    evd_errors_init(errors, call->arena);
    for (size_t at = 0; at < reviewers.count; at++) {
        const struct evd_imported_review *review = evd_load_results_read_reviewer(load, &file, reviewers, at, &refusal);
        if (at == 0 && !is_demanded && (review == NULL || review->study_count == 0)) return false;
        if (review == NULL) {
            load->file.refusal = evd_file_refusal(call, &refusal);
            return true;
        }
        if (evd_load_ignores_reviewer(call, reviewers.items[at])) continue;
        for (size_t i = 0; i < review->question_count; i++)
            if (evd_load_waits_for(&review->questions[i])) add_question(errors, &review->questions[i]);
        for (size_t i = 0; i < load->results.given.answer_count; i++) /* they are the file's first choices */
            is_used[i] = is_used[i] || evd_imported_choice_is_used(review, file.choices, i);
        if (load->results.recipes == NULL) load->results.recipes = evd_kept_recipes_of(review, call->arena);
        report_unread(load, review, file.only_column);
        add_studies(load, review, reviewers.items[at]);
    }
    report_unused_answers(load, is_used);
    if (load->results.count == 0 && errors->total == 0) (void)evd_errors_note(errors, EVD_TEXT(""), EVD_ERROR_EMPTY);
    load->file.refusal = errors->total > 0 ? evd_errors_outcome(errors) : evd_ok();
    return true;
}

bool evd_load_results_open_names(struct evd_load *load) {
    struct evd_table_refusal refusal; /* the reader of references has its own */
    /* A load by columns looks for each label as it stands. */
    const struct evd_review_file file = file_of(load, true);
    const struct evd_imported_review *review = evd_load_results_read(load, &file, &refusal);
    if (review == NULL || review->study_count == 0) return false;
    add_studies(load, review, EVD_TEXT(""));
    return true;
}

struct evd_study evd_loaded_study_cited(const struct evd_loaded_study *loaded, struct evd_arena *arena) {
    const struct evd_imported_study *given = loaded->study;
    const struct evd_study_label labels[] = {{.name = EVD_TEXT(EVD_LABEL_STUDY_NAME), .value = given->label},
                                             {.name = EVD_TEXT(EVD_LABEL_EXTERNAL_ID), .value = given->external_id}};
    struct evd_study study = {
        .labels = {evd_arena_copy(arena, labels, sizeof labels), given->external_id.size_bytes > 0 ? 2 : 1}};
    if (given->reference_count > 0) evd_study_set_fields(&study, &given->references[0], EVD_FIELDS_ALL);
    study.year = given->year;
    return study;
}

struct evd_imported_answers evd_loaded_study_answers(struct evd_load *load, const struct evd_loaded_study *loaded) {
    struct evd_load_results *results = &load->results;
    struct evd_arena *arena = evd_call_arena(load->call);
    struct evd_imported_study study = *loaded->study;
    assert(load->form != NULL); /* evd_load_may_be_results checked it, and the version is the same for all parts */
    if (results->mapped != loaded->review)
        results->mapping = evd_imported_mapping_new(loaded->review, load->form, arena);
    results->mapped = loaded->review;
    study.values = EVD_NEW_ARRAY(arena, struct evd_imported_value, study.value_count);
    study.value_count = 0;
    for (size_t i = 0; i < loaded->study->value_count; i++)
        if (is_asked(load, &loaded->review->characteristics[loaded->study->values[i].characteristic]))
            study.values[study.value_count++] = loaded->study->values[i];
    /* The seed is fixed, so that a second file adds to the waiting arms and outcomes of the first. */
    return evd_imported_study_answers(results->mapping, &study, evd_uuid_nil(), arena);
}
