/*
 * PreviewExternalData: how a load would read its file as a table of results.
 *
 * A dry run cannot say that: it is refused while questions are open, and its report is stored, so it holds no cells.
 */
#include "commands/adoption/source.h"
#include "evidenced/base/buffer.h"
#include "evidenced/synthesis/commands/reading.h"
#include "evidenced/synthesis/formats/input/imported_review.h"

struct preview {
    struct evd_outcome refusal;
    struct evd_results_preview view;
};

/* One that any reviewer's rows leave open is open. */
static void merge_question(struct evd_buffer *merged, const struct evd_imported_question *question) {
    struct evd_imported_question *known = (void *)merged->bytes;
    for (size_t i = 0; i < merged->size_bytes / sizeof *known; i++) {
        if (!evd_text_equal(known[i].id, question->id)) continue;
        if (!known[i].is_open && (question->is_open || question->is_doubt)) known[i] = *question;
        return;
    }
    evd_buffer_add(merged, question, sizeof *question);
}

/* The whole file's reading takes a second reviewer's rows for repeats, so only its tables and first rows stay. */
static void add_yields(struct evd_imported_review *whole, const struct evd_imported_review *own, bool is_first,
                       struct evd_arena *arena) {
    for (size_t at = 0; at < whole->recipe_count && own->recipe_count == whole->recipe_count; at++) {
        struct evd_imported_yield *sum = &whole->yields[at];
        const struct evd_imported_yield *part = &own->yields[at];
        if (is_first) {
            sum->taken = sum->filtered = sum->incomplete = sum->continued = sum->untaken_count = 0;
            sum->untaken = EVD_NEW_ARRAY(arena, struct evd_imported_untaken_row, EVD_IMPORTED_SHOWN_ROWS);
        }
        sum->taken += part->taken;
        sum->filtered += part->filtered;
        sum->incomplete += part->incomplete;
        sum->continued += part->continued;
        for (size_t i = 0; i < part->untaken_count && sum->untaken_count < EVD_IMPORTED_SHOWN_ROWS; i++)
            sum->untaken[sum->untaken_count++] = part->untaken[i];
    }
}

/* The load reads each reviewer's rows apart. So those readings, not the whole file's, say what is asked and refused.
 * Returns the number of readings to plot. */
static size_t ask_by_reviewer(struct evd_load *load, struct evd_review_file file, struct evd_imported_review *whole,
                              struct evd_reviewers_reading ret_readings[static EVD_LOAD_REVIEWERS]) {
    const struct evd_texts reviewers = evd_load_results_reviewers(load, &file.only_column);
    struct evd_buffer questions, differences = {.arena = evd_call_arena(load->call)};
    struct evd_table_refusal refusal;
    size_t count = 0;
    ret_readings[0] = (struct evd_reviewers_reading){.review = whole};
    if (file.only_column.size_bytes == 0 || whole->study_count == 0) return 1;
    evd_buffer_init(&questions, evd_call_arena(load->call), 0);

    whole->obstacle = (struct evd_text){0};
    for (size_t at = 0; at < reviewers.count && whole->obstacle.size_bytes == 0; at++) {
        const struct evd_imported_review *own = evd_load_results_read_reviewer(load, &file, reviewers, at, &refusal);
        if (own == NULL) whole->obstacle = refusal.message;
        if (own == NULL || evd_load_ignores_reviewer(load->call, reviewers.items[at])) continue;
        whole->obstacle = own->obstacle;
        for (size_t i = 0; i < own->question_count; i++)
            merge_question(&questions, &own->questions[i]);
        if (own->difference_count > 0)
            evd_buffer_add(&differences, own->differences, own->difference_count * sizeof *own->differences);
        add_yields(whole, own, count == 0, evd_call_arena(load->call));
        ret_readings[count++] = (struct evd_reviewers_reading){.review = own, .reviewer = reviewers.items[at]};
    }
    whole->questions = (void *)questions.bytes;
    whole->question_count = questions.size_bytes / sizeof *whole->questions;
    if (count == 0) return 1;
    whole->differences = (void *)differences.bytes;
    whole->difference_count = differences.size_bytes / sizeof *whole->differences;
    return count;
}

static void keep_own_questions(struct evd_imported_review *review) {
    size_t kept = 0;
    for (size_t i = 0; i < review->question_count; i++)
        if (evd_load_asks(&review->questions[i])) review->questions[kept++] = review->questions[i];
    review->question_count = kept;
}

static bool has_open_question(const struct evd_imported_review *review) {
    for (size_t i = 0; i < review->question_count; i++)
        if (evd_load_waits_for(&review->questions[i])) return true;
    return false;
}

static struct evd_results_preview view_of(const struct evd_load *load, const struct evd_imported_review *review) {
    struct evd_results_preview view = evd_results_preview_of(review, evd_call_arena(load->call));
    if (review->obstacle.size_bytes > 0)
        view.obstacle = evd_text_cut(review->obstacle, EVD_LIMIT_RESULT_NAME_BYTES);
    else if (review->study_count == 0)
        view.obstacle = EVD_TEXT("No study was read from this file.");
    view.is_results =
        evd_load_may_be_results(load) && (evd_load_demands_results(load) || view.obstacle.size_bytes == 0);
    view.is_ready = view.is_results && view.obstacle.size_bytes == 0 && !has_open_question(review);
    return view;
}

/* A file that the load may yet take by its columns is not refused. */
static struct evd_outcome read_file(struct evd_load *load, struct evd_results_preview *view) {
    struct evd_call *call = load->call;

    struct evd_table_refusal refusal;
    load->file.table = evd_load_open_table_again(load);
    if (load->file.table != NULL) evd_load_assign_columns(load);
    struct evd_review_file file = evd_load_results_file(load);
    file.shows_cells = call->media == EVD_MEDIA_IMPORT;
    struct evd_imported_review *review = evd_load_results_read(load, &file, &refusal);
    if (review == NULL && refusal.code == EVD_ERROR_INVALID_UTF8) return evd_file_refusal(call, &refusal);
    if (review == NULL && evd_load_may_be_results(load) && evd_load_demands_results(load))
        return evd_table_refusal_malformed(&refusal, call->arena);
    if (review == NULL) {
        view->obstacle = evd_text_cut(refusal.message, EVD_LIMIT_RESULT_NAME_BYTES);
        return evd_ok();
    }
    struct evd_reviewers_reading readings[EVD_LOAD_REVIEWERS];
    const size_t count = ask_by_reviewer(load, file, review, readings);
    keep_own_questions(review);
    *view = view_of(load, review);
    if (view->is_results && view->obstacle.size_bytes == 0) evd_results_preview_pool(call, readings, count, view);
    return evd_ok();
}

/* A long read, as its time grows with the file. So it compiles the form itself, and borrows none from the cache. */
static void preview_read(struct evd_call *call) {
    struct evd_load *load = call->parts.state;
    const struct evd_form_version *version = NULL;
    evd_reader_begin_long(call);
    load->rules = evd_workflow_stage(evd_workflow_read(call), call->ids.stage);
    evd_load_form_choose(load);
    if (!evd_uuid_is_nil(load->form_version)) EVD_WANT(call, FORM_VERSION, load->form_version, &version);
    evd_reader_fetch(call);
    if (version != NULL) load->form = evd_definition_compile(version, evd_call_arena(call));
    struct preview *preview = EVD_CALL_STATE(call, preview);
    preview->refusal = evd_load_refuse_stage(load);
    if (preview->refusal.code == EVD_OK) preview->refusal = read_file(load, &preview->view);
    evd_call_evict_body(call);
}

static struct evd_outcome preview_refuse(struct evd_call *call) {
    return ((const struct preview *)call->state)->refusal;
}

static void preview_derive(struct evd_call *call) {
    evd_call_receipt(call, &evd_type_results_preview, &((const struct preview *)call->state)->view);
}

const struct evd_command evd_command_preview_external_data = {
    EVD_LOAD_COMMAND,
    .name = "PreviewExternalData",
    .method = EVD_COMMAND_POST,
    .path = "/v1/projects/{project}/stages/{stage}/external-data/preview",
    .needs = EVD_CAN_ADMINISTER,
    .commit = EVD_COMMIT_READ,
    .scope = EVD_WRITES_NOTHING,
    .outcomes = EVD_OUTCOMES(EVD_FENCED, EVD_STAGE_COMPLETED, EVD_FORM_VERSION_NOT_RENDERABLE, EVD_VALIDATION_FAILED),
    .answer = &evd_type_results_preview,
    .read = preview_read,
    .refuse = preview_refuse,
    .derive = preview_derive,
};
