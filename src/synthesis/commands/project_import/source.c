#include "synthesis/commands/project_import/source.h"

#include "commands/project/setup.h"
#include "commands/project/templates.h"
#include "evidenced/base/buffer.h"
#include "evidenced/records/json.h"
#include "evidenced/records/keys.h"
#include "evidenced/records/level.h"
#include "evidenced/runtime/level.h"
#include "evidenced/synthesis/commands/bodies.h"
#include "evidenced/synthesis/domain/imported/questions.h"
#include "evidenced/synthesis/domain/imported/scope.h"
#include "evidenced/synthesis/domain/imported/spelling.h"
#include "evidenced/synthesis/formats/input/imported_review.h"
#include "evidenced/workflow/import_line.h"

#include <assert.h>

enum { NAMED_QUESTIONS = 5, QUESTION_BYTES = 300 };
#define MODEL_ARENA_BYTES (256 * EVD_MIB)

const struct evd_parameter evd_parameter_imported_name = {
    .name = "name", .kind = EVD_PARAMETER_TEXT, .max = EVD_LIMIT_NAME_BYTES};
const struct evd_parameter evd_parameter_imported_file_name = {
    .name = "fileName", .kind = EVD_PARAMETER_TEXT, .max = EVD_LIMIT_NAME_BYTES};
const struct evd_parameter evd_parameter_imported_answers = {.name = "answers", .kind = EVD_PARAMETER_TEXT};
/* Only the parameter's maximum matters: it makes a release of a lower level refuse the request. */
const struct evd_parameter evd_parameter_imported_min_level = {
    .name = "minLevel", .kind = EVD_PARAMETER_NUMBER, .max = EVD_RECORDS_LEVEL};

static struct evd_text argument(const struct evd_call *call, const struct evd_parameter *parameter) {
    const struct evd_argument given = evd_call_argument(call, parameter);
    return given.count == 0 ? EVD_TEXT("") : evd_text_trim(given.texts[0]);
}

static void take_choices(struct evd_review_source *source, const struct evd_file_answer *answers, size_t count,
                         struct evd_arena *arena) {
    struct evd_imported_choice *choices = EVD_NEW_ARRAY(arena, struct evd_imported_choice, count);
    for (size_t i = 0; i < count; i++)
        choices[i] = (struct evd_imported_choice){.id = answers[i].id, .value = answers[i].value};
    source->choices = choices;
    source->choice_count = count;
}

static struct evd_outcome parse_address_answers(struct evd_call *call, struct evd_review_source *source) {
    const struct evd_text answers = argument(call, &evd_parameter_imported_answers);
    struct evd_json_fault fault;
    struct evd_file_answers given = {0};
    if (answers.size_bytes == 0) return evd_ok();
    const struct json_t *json = evd_json_parse(
        evd_text_print(call->arena, "{\"answers\":" EVD_TEXT_FMT "}", EVD_TEXT_ARG(answers)), call->arena, &fault);
    if (json != NULL && evd_json_read(&evd_type_file_answers, json, call->arena, &given, &fault)) {
        take_choices(source, given.items.items, given.items.count, call->arena);
        return evd_ok();
    }
    return evd_misuse(EVD_TEXT("`answers` is a JSON list such as [{\"id\": \"control\", \"value\": \"Placebo\"}]."),
                      EVD_TEXT("\"parameter\":\"answers\""));
}

struct evd_outcome evd_review_source_parse(struct evd_call *call) {
    struct evd_review_source *source = call->parts.state = EVD_NEW(call->arena, struct evd_review_source);
    struct evd_import_line line = {0};
    call->ids.project = evd_project_id(call->caller, call->command_id);
    source->name = argument(call, &evd_parameter_imported_name);
    source->file_name = argument(call, &evd_parameter_imported_file_name);
    struct evd_outcome outcome = parse_address_answers(call, source);
    if (outcome.code == EVD_OK) outcome = evd_import_line_parse(call, source->choice_count > 0, &line);
    if (line.answer_count > 0) take_choices(source, line.answers, line.answer_count, call->arena);
    source->recipes = line.recipes;
    return outcome;
}

/* Until the activation, the last release shares the store, and it knows no shams. */
static void forget_shams(struct evd_imported_review *review, struct evd_arena *arena) {
    bool had_shams = false;
    for (size_t at = 0; at < review->study_count; at++)
        for (size_t i = 0; i < review->studies[at].arm_count; i++) {
            had_shams |= review->studies[at].arms[i].has_sham;
            review->studies[at].arms[i].has_sham = false;
        }
    if (!had_shams) return;
    struct evd_imported_omission *all = EVD_NEW_ARRAY(arena, struct evd_imported_omission, review->omission_count + 1);
    all[0] = (struct evd_imported_omission){
        .where = EVD_TEXT("The shams"),
        .reason = EVD_TEXT("Their results are imported, but no arm can name its sham until the server’s upgrade is "
                           "activated. Import the file after that for the effect of the model and for normalised mean "
                           "differences.")};
    for (size_t i = 0; i < review->omission_count; i++)
        all[i + 1] = review->omissions[i];
    review->omissions = all;
    review->omission_count++;
}

/* The last release would take "NR" for a subgroup or a moderator's level. */
static void empty_unstated_values(const struct evd_imported_review *review) {
    for (size_t at = 0; at < review->study_count; at++)
        for (size_t owner = 0; owner < evd_imported_owner_count(&review->studies[at]); owner++) {
            const struct evd_imported_values values = evd_imported_values_of(&review->studies[at], owner);
            for (size_t i = 0; i < values.count; i++)
                if (evd_imported_value_is_unstated(review, &values.items[i])) values.items[i].text = EVD_TEXT("");
        }
}

static struct evd_outcome read_review(struct evd_call *call, const struct evd_review_source *source,
                                      struct evd_arena *arena, struct evd_arena *scratch,
                                      struct evd_imported_review *ret_review) {
    const struct evd_review_file file = {.content = evd_call_file(call),
                                         .name = source->file_name,
                                         .encoding = evd_file_encoding(call),
                                         .choices = source->choices,
                                         .choice_count = source->choice_count,
                                         .recipes = source->recipes,
                                         .shows_cells = call->media == EVD_MEDIA_IMPORT &&
                                                        call->command->commit == EVD_COMMIT_READ,
                                         .takes_fractional_sizes = true,
                                         .takes_effect_numbers = true,
                                         .takes_experiments = true,
                                         .states_events = true,
                                         .takes_ratios_of_means = true,
                                         .takes_observational_designs = true,
                                         .takes_covariates = true,
                                         .takes_inapplicable = true};
    struct evd_table_refusal refusal;
    const bool is_revman = evd_revman_detect(file.content, scratch);
    if (is_revman && file.recipes != NULL)
        return evd_misuse(EVD_TEXT("A RevMan file says itself what its numbers are. Send it without `recipes`."),
                          (struct evd_text){0});
    const bool is_read = is_revman                       ? evd_revman_read(&file, arena, ret_review, &refusal)
                         : evd_syrf_detect(&file, arena) ? evd_syrf_read(&file, arena, ret_review, &refusal)
                                                         : evd_result_sheets_read(&file, arena, ret_review, &refusal);
    if (!is_read && refusal.code == EVD_ERROR_INVALID_UTF8) return evd_file_refusal(call, &refusal);
    if (!is_read) return evd_table_refusal_malformed(&refusal, call->arena);
    if (evd_call_level(call) < EVD_LEVEL_SAFE_DEFAULTS) {
        forget_shams(ret_review, arena);
        empty_unstated_values(ret_review);
    }
    evd_imported_scope_ask(ret_review, file.choices, file.choice_count, arena);
    return evd_ok();
}

static struct evd_text default_name(const struct evd_review_source *source) {
    const struct evd_text title = evd_text_trim(source->project->review->title);
    struct evd_text name = source->file_name;
    if (title.size_bytes > 0) return evd_text_cut(title, EVD_LIMIT_NAME_BYTES);
    const char *dot = name.size_bytes == 0 ? NULL : memrchr(name.bytes, '.', name.size_bytes);
    if (dot != NULL) name.size_bytes = (size_t)(dot - name.bytes);
    return evd_text_is_blank(name) ? EVD_TEXT("Imported review") : name;
}

void evd_review_source_plan(struct evd_call *call, const struct evd_imported_review *review,
                            struct evd_review_source *source) {
    struct evd_arena *arena = &call->parts.arenas[EVD_IMPORTED_MODEL_ARENA],
                     *scratch = &call->parts.arenas[EVD_IMPORTED_SCRATCH_ARENA];
    if (arena->cap_bytes < MODEL_ARENA_BYTES) arena->cap_bytes = MODEL_ARENA_BYTES;
    source->templates = evd_form_templates_load(arena);
    const struct evd_form_template *tables = evd_form_template_get(source->templates, EVD_TEXT("outcomes"));
    const struct evd_question *questions =
        evd_imported_tables_fit_sizes(review, tables->questions.items, tables->questions.count, arena);
    struct evd_imported_project *project = evd_imported_project_plan(
        review, questions, tables->questions.count, evd_setup_form_id(call, EVD_IMPORTED_EXTRACTION), arena, scratch);
    for (size_t i = 0; i < project->plan.analyses.count; i++)
        evd_analysis_definition_keep_usable(project->plan.analyses.items[i].definition, evd_call_level(call));
    source->project = project;
}

void evd_review_source_read(struct evd_call *call) {
    struct evd_review_source *source = call->parts.state;
    struct evd_arena *arena = &call->parts.arenas[EVD_IMPORTED_MODEL_ARENA],
                     *scratch = &call->parts.arenas[EVD_IMPORTED_SCRATCH_ARENA];
    if (source->is_read) return;
    evd_reader_begin_long(call);
    evd_arena_reset(arena);
    arena->cap_bytes = MODEL_ARENA_BYTES;
    struct evd_imported_review *review = EVD_NEW(arena, struct evd_imported_review);
    source->refusal = read_review(call, source, arena, scratch, review);
    evd_call_evict_body(call);
    if (source->refusal.code == EVD_OK) {
        evd_review_source_plan(call, review, source);
        if (source->name.size_bytes == 0) source->name = default_name(source);
    }
    source->is_read = true;
}

struct evd_outcome evd_review_source_refuse_unready(const struct evd_review_source *source, struct evd_arena *arena) {
    assert(source->is_read);
    if (source->refusal.code != EVD_OK) return source->refusal;
    const struct evd_imported_review *review = source->project->review;
    struct evd_buffer detail;
    size_t open = 0;
    evd_buffer_init(&detail, arena, EVD_KIB);
    evd_buffer_add_text(&detail, EVD_TEXT("Nothing was imported, because the file leaves questions open."));
    for (const struct evd_imported_question *each = review->questions;
         each < review->questions + review->question_count; each++)
        if (evd_imported_question_stops(each) && ++open <= NAMED_QUESTIONS)
            evd_buffer_print(&detail, " " EVD_TEXT_FMT " (" EVD_TEXT_FMT ")",
                             EVD_TEXT_ARG(evd_text_cut(each->text, QUESTION_BYTES)),
                             EVD_TEXT_ARG(evd_text_cut(each->id, QUESTION_BYTES)));
    if (open > NAMED_QUESTIONS) evd_buffer_print(&detail, " The preview lists %zu more.", open - NAMED_QUESTIONS);
    if (open > 0)
        return (struct evd_outcome){.code = EVD_MALFORMED,
                                    .detail = evd_buffer_text(&detail),
                                    .advice =
                                        "The preview has each question's options. Send the chosen ones in `answers`."};
    if (source->project->obstacle.size_bytes == 0) return evd_ok();
    return (struct evd_outcome){.code = EVD_MALFORMED, .detail = source->project->obstacle};
}

struct evd_name evd_origin_status_of(const struct evd_imported_study *study) {
    static const enum evd_origin_status statuses[] = {[EVD_IMPORTED_INCLUDED] = EVD_ORIGIN_INCLUDED,
                                                      [EVD_IMPORTED_EXCLUDED] = EVD_ORIGIN_EXCLUDED,
                                                      [EVD_IMPORTED_AWAITING] = EVD_ORIGIN_AWAITING,
                                                      [EVD_IMPORTED_ONGOING] = EVD_ORIGIN_ONGOING};
    return evd_name_of(statuses[study->status]);
}

struct evd_project_origin evd_review_source_origin(const struct evd_review_source *source) {
    enum { DATE_BYTES = 10 };
    static const enum evd_origin_kind kinds[] = {[EVD_IMPORTED_SHEET] = EVD_ORIGIN_SHEET,
                                                 [EVD_IMPORTED_REVMAN_5] = EVD_ORIGIN_REVMAN_5,
                                                 [EVD_IMPORTED_REVMAN_PACKAGE] = EVD_ORIGIN_REVMAN_PACKAGE};
    const struct evd_imported_review *review = source->project->review;
    struct evd_project_origin origin = {.kind = evd_name_of(kinds[review->kind]),
                                        .file_name = source->file_name,
                                        .syrf = review->syrf,
                                        .title = evd_text_cut(review->title, EVD_LIMIT_RESULT_NAME_BYTES),
                                        .doi = evd_text_cut(review->doi, EVD_LIMIT_NAME_BYTES),
                                        .published_on = evd_text_cut(review->published_on, DATE_BYTES),
                                        .searched_on = evd_text_cut(review->searched_on, DATE_BYTES)};
    for (size_t i = 0; i < review->study_count; i++) {
        origin.included += review->studies[i].status == EVD_IMPORTED_INCLUDED;
        origin.excluded += review->studies[i].status == EVD_IMPORTED_EXCLUDED;
        origin.awaiting += review->studies[i].status == EVD_IMPORTED_AWAITING;
        origin.ongoing += review->studies[i].status == EVD_IMPORTED_ONGOING;
    }
    return origin;
}
