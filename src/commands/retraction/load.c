/*
 * Loads the Retraction Watch database. The call runs in parts: it reads the whole file, and only then writes the shards
 * that differ. No load takes a notice away, so one that stops half-way does no harm, and the next one finishes it.
 */
#include "commands/import/import_file.h"
#include "commands/person/account.h"
#include "evidenced/base/clock.h"
#include "evidenced/formats/references/retraction_watch.h"
#include "evidenced/records/keys.h"
#include "evidenced/runtime/job.h"
#include "evidenced/runtime/pacing.h"

enum { READER_ARENA, PART_ROWS = 2000, PART_SHARDS = 128, DATE_BYTES = 10 };

static const struct evd_parameter force = {.name = "force", .kind = EVD_PARAMETER_FLAG};

struct progress {
    size_t next_shard;
    int64_t added, changed;
};

/* Lives as long as the call. */
struct load {
    struct evd_retraction_reader *reader;
    struct evd_outcome refusal;
    bool is_read;
    struct progress committed, attempted;
    uint64_t attempted_in; /* the part, from 1, that `attempted` belongs to; 0: none */
};

struct part {
    struct evd_account_state caller;
    const struct evd_retraction_list *list;
    size_t count; /* 0 while the file is being read */
    const struct evd_retraction_shard *stored[PART_SHARDS];
    struct evd_shard_change changes[PART_SHARDS];
};

static void list_read(struct evd_call *call) {
    struct part *part = EVD_CALL_STATE(call, part);
    EVD_WANT(call, RETRACTION_LIST, evd_retraction_list_id(), &part->list);
    evd_account_read(&part->caller, call, call->caller);
}

static struct evd_outcome caller_refuse(struct evd_call *call) {
    const struct part *part = call->state;
    return evd_account_refuse_unless_server_admin(&part->caller, call);
}

static struct evd_retraction_list_view view_of(const struct evd_retraction_list *list) {
    if (list == NULL) return (struct evd_retraction_list_view){.rows = 0};
    return (struct evd_retraction_list_view){
        .rows = list->rows,
        .newest_date = list->newest_date,
        .loaded_at = list->loaded_at,
        .warning = evd_retraction_list_warning(list->rows, list->newest_date, list->loaded_at)};
}

static void list_derive(struct evd_call *call) {
    const struct evd_retraction_list_view view = view_of(((const struct part *)call->state)->list);
    evd_call_receipt(call, &evd_type_retraction_list_view, &view);
}

const struct evd_command evd_command_get_retraction_list = {
    .name = "GetRetractionList",
    .method = EVD_COMMAND_GET,
    .path = "/v1/server/retractions",
    .outside = true,
    .operator_may = true,
    .commit = EVD_COMMIT_READ,
    .answer = &evd_type_retraction_list_view,
    .read = list_read,
    .refuse = caller_refuse,
    .derive = list_derive,
};

static struct evd_outcome load_parse(struct evd_call *call) {
    call->parts.state = EVD_NEW(call->arena, struct load);
    call->parts.arenas[READER_ARENA].cap_bytes = EVD_TABLE_READER_BYTES + EVD_LIMIT_RETRACTION_ROWS * EVD_KIB;
    return evd_ok();
}

static void load_read(struct evd_call *call) {
    struct load *load = call->parts.state;
    list_read(call);
    struct part *part = call->state;
    if (load->attempted_in != 0 && load->attempted_in == call->parts.committed) load->committed = load->attempted;
    load->attempted_in = 0;
    if (!load->is_read) return;
    size_t first = load->committed.next_shard;
    part->count = evd_call_batch_size(call, PART_SHARDS);
    if (part->count > EVD_RETRACTION_SHARDS - first) part->count = EVD_RETRACTION_SHARDS - first;
    for (size_t i = 0; i < part->count; i++)
        EVD_WANT(call, RETRACTION_SHARD, evd_retraction_shard_id(first + i), &part->stored[i]);
    evd_reader_fetch(call);
}

static bool open_reader(struct evd_call *call, struct load *load, struct evd_table_refusal *ret_refusal) {
    char now[EVD_TIME_TEXT_BYTES + 1];
    evd_time_format(call->now_ms, now);
    return evd_retraction_reader_open(call->body, evd_file_encoding(call), evd_file_options(call).eviction,
                                      (struct evd_text){now, DATE_BYTES}, &call->parts.arenas[READER_ARENA],
                                      &load->reader, ret_refusal);
}

static void read_rows(struct evd_call *call, struct load *load) {
    struct evd_table_refusal refusal;
    enum evd_table_next next = EVD_TABLE_REFUSED;
    if (load->reader != NULL || open_reader(call, load, &refusal))
        next = evd_retraction_reader_advance(load->reader, evd_call_batch_size(call, PART_ROWS), evd_call_arena(call),
                                             &refusal);
    if (next == EVD_TABLE_REFUSED) load->refusal = evd_file_refusal(call, &refusal);
    load->is_read = next == EVD_TABLE_END;
    evd_call_evict_body(call);
}

static struct evd_outcome refuse_misfit(struct evd_call *call, const struct evd_retraction_file *file,
                                        const struct evd_retraction_list *list) {
    struct evd_table_refusal refusal = {.code = EVD_ERROR_LESS_THAN_LOADED};
    switch (evd_retraction_file_fit(file, list)) {
    case EVD_RETRACTIONS_FIT: return evd_ok();
    case EVD_RETRACTIONS_FEWER:
        refusal.message =
            evd_text_print(evd_call_arena(call),
                           "The file has fewer notices than the loaded list (%lld against %lld), so it may be cut. "
                           "Download it again, or force the load to add its notices to the list.",
                           (long long)file->rows, (long long)list->rows);
        break;
    case EVD_RETRACTIONS_OLDER:
        refusal.message = evd_text_print(evd_call_arena(call),
                                         "The file is older than the loaded list, which has notices up to " EVD_TEXT_FMT
                                         ". Download it again, or force the load to add its notices to the list.",
                                         EVD_TEXT_ARG(list->newest_date));
        break;
    }
    return evd_file_refusal(call, &refusal);
}

static struct evd_outcome load_refuse(struct evd_call *call) {
    struct load *load = call->parts.state;
    struct part *part = call->state;
    struct evd_outcome outcome = caller_refuse(call);
    if (outcome.code != EVD_OK) return outcome;
    if (!load->is_read && load->refusal.code == EVD_OK) read_rows(call, load);
    if (part->count == 0) return load->refusal;
    const struct evd_retraction_file *file = evd_retraction_reader_file(load->reader);
    if (evd_call_argument(call, &force).number == 0) outcome = refuse_misfit(call, file, part->list);
    for (size_t i = 0; i < part->count && outcome.code == EVD_OK; i++) {
        part->changes[i] =
            evd_retraction_shard_merge(part->stored[i], file, load->committed.next_shard + i, evd_call_arena(call));
        if (!part->changes[i].is_too_large) continue;
        const struct evd_table_refusal refusal = {
            .code = EVD_ERROR_TOO_MANY_ROWS,
            .message =
                evd_text_print(evd_call_arena(call), "The list would have about %d or more notices of one paper.",
                               EVD_LIMIT_SHARD_NOTICES)};
        outcome = evd_file_refusal(call, &refusal);
    }
    return outcome;
}

/* A file that was forced in does not describe the list: the size and date stay those of the last whole one. */
static void end_load(struct evd_call *call, const struct evd_retraction_file *file, struct evd_retraction_list *list) {
    if (evd_retraction_file_fit(file, list) == EVD_RETRACTIONS_FIT) {
        list->rows = file->rows;
        list->newest_date = file->newest_date;
        list->loaded_at = call->now_ms;
        list->has_titles = file->has_titles;
    }
    list->generation = evd_made_id("retractionLoad", list->generation, call->caller, call->stamp);
    list->is_changing = false;
}

static void load_derive(struct evd_call *call) {
    struct load *load = call->parts.state;
    struct part *part = call->state;
    struct evd_retraction_list list = {.base.id = evd_retraction_list_id()};
    if (part->list != NULL) list = *part->list;
    bool was_changing = list.is_changing;
    load->attempted = load->committed;
    load->attempted_in = call->parts.committed + 1;
    load->attempted.next_shard += part->count;
    for (size_t i = 0; i < part->count; i++) {
        if (!part->changes[i].is_changed) continue;
        EVD_PUT_RECORD(call, retraction_shard, &part->changes[i].shard);
        load->attempted.added += part->changes[i].added;
        load->attempted.changed += part->changes[i].changed;
        list.is_changing = true;
    }
    if (load->attempted.next_shard < EVD_RETRACTION_SHARDS) {
        if (list.is_changing && !was_changing) EVD_PUT_RECORD(call, retraction_list, &list);
        evd_call_continue(call);
        return;
    }
    const struct evd_retraction_file *file = evd_retraction_reader_file(load->reader);
    if (list.is_changing) {
        end_load(call, file, &list);
        EVD_PUT_RECORD(call, retraction_list, &list);
        evd_call_wake_jobs_everywhere(call);
    }
    struct evd_retraction_list_view view = view_of(&list);
    const struct evd_retraction_load_receipt receipt = {.list = &view,
                                                        .added = load->attempted.added,
                                                        .changed = load->attempted.changed,
                                                        .unidentified = file->unidentified,
                                                        .unreadable = file->unreadable};
    evd_call_receipt(call, &evd_type_retraction_load_receipt, &receipt);
}

const struct evd_command evd_command_load_retraction_list = {
    .name = "LoadRetractionList",
    .method = EVD_COMMAND_PUT,
    .path = "/v1/server/retractions",
    .outside = true,
    .operator_may = true,
    .commit = EVD_COMMIT_SWAP,
    .scope = EVD_WRITES_DEFINITIONS,
    .query = EVD_QUERY(&force, &evd_parameter_encoding),
    .references = true,
    .body_limit_bytes = EVD_LIMIT_RETRACTION_BODY_BYTES,
    .answer = &evd_type_retraction_load_receipt,
    .outcomes = EVD_OUTCOMES(EVD_VALIDATION_FAILED),
    .parse = load_parse,
    .read = load_read,
    .refuse = load_refuse,
    .derive = load_derive,
};
