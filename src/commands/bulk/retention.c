/* Deletes the rows and before-images of bulk updates whose retention has ended. The summary stays. */
#include "commands/bulk/bulk.h"
#include "evidenced/commands/plans.h"
#include "evidenced/records/keys.h"
#include "evidenced/runtime/job.h"

enum { PERIOD_MS = 60 * 60 * 1000, BATCH_IDENTIFIERS = EVD_BULK_BATCH * EVD_LIMIT_STUDY_IDENTIFIERS };

struct purge {
    const struct evd_operation *operation; /* NULL: none is due */
    const struct evd_bulk_chunk *chunk;
    const struct evd_bulk_change *const *changes;
    const struct evd_bulk_identifier *identifiers[BATCH_IDENTIFIERS];
    size_t change_count, identifier_count;
};

static void purge_read(struct evd_call *call) {
    struct purge *purge = EVD_CALL_STATE(call, purge);
    const struct evd_operation *const *oldest;
    struct evd_uuid_map wanted;
    size_t count;
    evd_reader_fetch(call);
    evd_reader_scan(call, &(struct evd_scan){.index = EVD_INDEX_bulk_retention, .limit = 1}, &oldest, &count);
    if (count == 0 || oldest[0]->result->bulk->retained_until > call->now_ms) return;
    purge->operation = oldest[0];
    struct evd_value id = {.kind = EVD_VALUE_UUID, .uuid = oldest[0]->base.id};
    struct evd_scan scan = {.index = EVD_INDEX_bulk_changes,
                            .equal = &id,
                            .equal_count = 1,
                            .limit = evd_external_batch_limit(oldest[0], EVD_BULK_BATCH)};
    evd_reader_scan(call, &scan, &purge->changes, &purge->change_count);
    if (oldest[0]->batch_count > 0)
        EVD_WANT(call, BULK_CHUNK, evd_import_batch_id(id.uuid, (uint64_t)oldest[0]->batch_count - 1), &purge->chunk);
    evd_uuid_map_init(&wanted, evd_call_arena(call), EVD_BULK_BATCH);
    for (size_t i = 0; i < purge->change_count; i++) {
        struct evd_uuids ids = purge->changes[i]->identifiers;
        for (size_t at = 0; at < ids.count; at++) {
            if (evd_uuid_map_get(&wanted, ids.items[at]) != NULL) continue;
            evd_uuid_map_put(&wanted, ids.items[at], purge);
            EVD_WANT(call, BULK_IDENTIFIER, ids.items[at], &purge->identifiers[purge->identifier_count++]);
        }
    }
}

static void purge_derive(struct evd_call *call) {
    const struct purge *purge = call->state;
    call->receipt = EVD_TEXT("{}");
    if (purge->operation == NULL) return;
    struct evd_operation *operation = EVD_CHANGE(call, operation, purge->operation);
    struct evd_bulk_report *report = operation->result->bulk;
    for (size_t i = 0; i < purge->change_count; i++)
        EVD_DELETE_RECORD(call, bulk_change, purge->changes[i]);
    for (size_t i = 0; i < purge->identifier_count; i++)
        if (purge->identifiers[i] != NULL) EVD_DELETE_RECORD(call, bulk_identifier, purge->identifiers[i]);
    if (purge->chunk != NULL) EVD_DELETE_RECORD(call, bulk_chunk, purge->chunk);
    if (operation->batch_count > 0) operation->batch_count--;
    report->expired = true;
    report->refusals.count = report->busy_studies.count = report->weak_matches.count = 0;
    if (operation->batch_count == 0 && purge->change_count < evd_external_batch_limit(operation, EVD_BULK_BATCH))
        report->retained_until = 0;
    EVD_REPLACE_RECORD(call, operation, operation);
    evd_job_run_of(call)->again = true;
}

static const struct evd_command purge_command = {EVD_JOB_COMMAND("PurgeBulkUpdates"), .read = purge_read,
                                                 .derive = purge_derive};

const struct evd_job evd_job_purge_bulk_updates = {
    .command = &purge_command,
    .period_ms = PERIOD_MS,
    .due = {{.when = EVD_DUE_AT_TIME, .index = EVD_INDEX_bulk_retention}}};
