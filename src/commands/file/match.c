/*
 * Matching files to studies before an upload. Paths and names cannot be looked up, so the view reads every study, a
 * page in each run, and then a page of the results in each run. Only the last run sends anything.
 */
#include "commands/support.h"
#include "evidenced/domain/studies/file.h"
#include "evidenced/domain/studies/file_match.h"
#include "evidenced/domain/studies/study.h"
#include "evidenced/workflow/merge.h"

enum { RESULT_PAGE = 50 };

/* Lives as long as the call. */
struct matching {
    struct evd_file_matcher matcher;
    struct evd_file_match *files;
    struct evd_value after; /* with `after_id`, the last study that was offered */
    evd_uuid after_id;
    bool is_scanned;
    struct evd_file_match_list results;
};

struct result_reads {
    const struct evd_study *studies[EVD_FILE_CANDIDATES];
    const struct evd_study_file *copies[1 + EVD_LIMIT_STUDY_ALIASES]; /* in the matched study and its aliases */
};

struct run {
    const struct evd_study *const *studies, *primaries[EVD_LIMIT_PAGE];
    struct result_reads *results;
    size_t count;
};

static struct evd_outcome match_parse(struct evd_call *call) {
    const struct evd_file_match_request *request = call->request;
    struct matching *matching = call->stream.carried = EVD_NEW(call->arena, struct matching);
    matching->files = EVD_NEW_ARRAY(call->arena, struct evd_file_match, request->files.count + 1);
    matching->results.items.items = EVD_NEW_ARRAY(call->arena, struct evd_file_match_view, request->files.count);
    for (size_t i = 0; i < request->files.count; i++) {
        const struct evd_file_clues *clues = &request->files.items[i];
        matching->files[i] = (struct evd_file_match){.path = clues->path, .doi = clues->doi, .title = clues->title};
    }
    evd_file_matcher_init(&matching->matcher, matching->files, request->files.count, call->arena);
    return evd_ok();
}

static void read_studies(struct evd_call *call, const struct matching *matching, struct run *run) {
    const struct evd_scan scan = {.index = EVD_INDEX_all_studies,
                                  .after = evd_uuid_is_nil(matching->after_id) ? NULL : &matching->after,
                                  .after_id = matching->after_id,
                                  .limit = EVD_LIMIT_PAGE};
    evd_reader_scan(call, &scan, &run->studies, &run->count);
    for (size_t i = 0; i < run->count; i++)
        run->primaries[i] = evd_study_primary_read(call, run->studies[i]);
}

static void want_copies(struct evd_call *call, struct evd_text sha256, struct result_reads *reads) {
    const struct evd_study *study = reads->studies[0];
    evd_uuid content = evd_file_content_id(call->ids.project, sha256);
    for (size_t i = 0; i <= study->aliases.count; i++)
        EVD_WANT(call, STUDY_FILE, evd_study_file_id(i == 0 ? study->base.id : study->aliases.items[i - 1], content),
                 &reads->copies[i]);
}

static void read_results(struct evd_call *call, const struct matching *matching, struct run *run) {
    const struct evd_file_match_request *request = call->request;
    size_t first = matching->results.items.count, rest = request->files.count - first;
    run->count = rest < RESULT_PAGE ? rest : RESULT_PAGE;
    run->results = EVD_NEW_ARRAY(evd_call_arena(call), struct result_reads, run->count);
    for (size_t i = 0; i < run->count; i++)
        for (size_t at = 0; at < matching->files[first + i].study_count; at++)
            EVD_WANT(call, STUDY, matching->files[first + i].studies[at], &run->results[i].studies[at]);
    evd_reader_fetch(call);
    for (size_t i = 0; i < run->count; i++)
        if (run->results[i].studies[0] != NULL && request->files.items[first + i].sha256.size_bytes > 0)
            want_copies(call, request->files.items[first + i].sha256, &run->results[i]);
}

static void match_read(struct evd_call *call) {
    const struct matching *matching = call->stream.carried;
    struct run *run = EVD_CALL_STATE(call, run);
    evd_reader_fetch(call);
    if (matching->is_scanned)
        read_results(call, matching, run);
    else
        read_studies(call, matching, run);
}

static void offer_studies(struct evd_call *call, struct matching *matching, const struct run *run) {
    for (size_t i = 0; i < run->count; i++) {
        if (evd_study_is_there(run->primaries[i]))
            evd_file_matcher_offer(&matching->matcher, run->studies[i], run->primaries[i]->base.id,
                                   evd_call_arena(call));
        matching->after = (struct evd_value){.kind = EVD_VALUE_TIME, .i64 = run->studies[i]->added_at};
        matching->after_id = run->studies[i]->base.id;
    }
    matching->is_scanned = run->count < EVD_LIMIT_PAGE;
}

static struct evd_text shortened(struct evd_text text, struct evd_arena *arena) {
    return text.bytes == NULL ? text : evd_text_copy(arena, evd_text_cut(text, EVD_LIMIT_NAME_BYTES));
}

static enum evd_file_match_result result_of(const struct evd_file_match *file, const struct result_reads *reads) {
    if (file->study_count != 1) return file->study_count == 0 ? EVD_FILE_UNMATCHED : EVD_FILE_AMBIGUOUS;
    for (size_t i = 0; i <= EVD_LIMIT_STUDY_ALIASES; i++)
        if (reads->copies[i] != NULL) return EVD_FILE_ATTACHED;
    return EVD_FILE_MATCHED;
}

static struct evd_file_match_view view_of(const struct evd_file_match *file, const struct result_reads *reads,
                                          struct evd_arena *arena) {
    struct evd_file_match_view view = {.path = file->path,
                                       .result = evd_name_of(result_of(file, reads)),
                                       .basis = evd_name_of(file->basis),
                                       .kind = evd_name_of(file->kind),
                                       .studies.items =
                                           EVD_NEW_ARRAY(arena, struct evd_file_candidate, file->study_count)};
    for (size_t i = 0; i < file->study_count; i++) {
        const struct evd_study *study = reads->studies[i];
        if (study == NULL) continue;
        view.studies.items[view.studies.count++] =
            (struct evd_file_candidate){.id = study->base.id,
                                        .title = shortened(study->title, arena),
                                        .authors = shortened(study->authors, arena),
                                        .year = study->year};
    }
    return view;
}

static void match_derive(struct evd_call *call) {
    const struct evd_file_match_request *request = call->request;
    struct matching *matching = call->stream.carried;
    struct evd_file_match_list *results = &matching->results;
    const struct run *run = call->state;
    if (!matching->is_scanned)
        offer_studies(call, matching, run);
    else
        for (size_t i = 0; i < run->count; i++, results->items.count++)
            results->items.items[results->items.count] =
                view_of(&matching->files[results->items.count], &run->results[i], call->arena);
    call->stream.more = results->items.count < request->files.count;
    call->receipt = EVD_TEXT("");
    if (!call->stream.more) evd_call_receipt(call, &evd_type_file_match_list, results);
}

const struct evd_command evd_command_match_files = {
    .name = "MatchFiles",
    .method = EVD_COMMAND_POST,
    .path = "/v1/projects/{project}/file-matches",
    .needs = EVD_CAN_READ,
    .commit = EVD_COMMIT_READ,
    .scope = EVD_WRITES_NOTHING,
    .streamed = true,
    .body_limit_bytes = EVD_LIMIT_STUDY_BATCH_BODY_BYTES,
    .request = &evd_type_file_match_request,
    .answer = &evd_type_file_match_list,
    .parse = match_parse,
    .read = match_read,
    .derive = match_derive,
};
