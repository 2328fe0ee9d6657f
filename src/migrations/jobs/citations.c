/*
 * Gives each study of the first release the citation that added it, made from its current fields, and a fingerprint
 * when it has no identifier. A DOI that a release stored damaged gets a secondary identity in its normal form. Studies
 * are not changed.
 *
 * Needed for studies of releases up to 0.2.0.
 */
#include "commands/support.h"
#include "evidenced/runtime/job.h"
#include "evidenced/workflow/secondary_identities.h"

enum { PAGE_STUDIES = 100 };

struct backfill {
    const struct evd_citation_backfill *progress;
    const struct evd_study *const *studies;
    size_t count;
    struct evd_secondary_identities dois;
    struct backfill_item {
        const struct evd_citation *citation;
        const struct evd_operation *import;
        evd_uuid doi; /* nil: it is not damaged */
    } items[PAGE_STUDIES];
};

static bool is_done(const struct backfill *state) {
    return state->progress != NULL && state->progress->checks_dois && state->progress->is_done;
}

static void backfill_read(struct evd_call *call) {
    struct backfill *state = EVD_CALL_STATE(call, backfill);
    struct evd_scan scan = {.index = EVD_INDEX_studies, .limit = PAGE_STUDIES};
    struct evd_value after = {.kind = EVD_VALUE_I64};
    EVD_WANT(call, CITATION_BACKFILL, call->ids.project, &state->progress);
    evd_reader_fetch(call);
    if (is_done(state)) return;
    if (state->progress != NULL && state->progress->checks_dois) {
        after.i64 = state->progress->after_key;
        scan.after = &after;
        scan.after_id = state->progress->after_study;
    }
    evd_reader_scan(call, &scan, &state->studies, &state->count);
    evd_secondary_identities_init(&state->dois, call, state->count);
    for (size_t i = 0; i < state->count; i++) {
        EVD_WANT(call, CITATION, state->studies[i]->base.id, &state->items[i].citation);
        EVD_WANT(call, OPERATION, state->studies[i]->imported_by, &state->items[i].import);
        state->items[i].doi = evd_repaired_doi_id(call, state->studies[i]);
        evd_secondary_identities_want(&state->dois, state->items[i].doi);
    }
    evd_reader_fetch(call);
    evd_secondary_identities_read_holders(&state->dois);
}

static void cite(struct evd_call *call, struct evd_uuid_map *written, const struct evd_study *study,
                 const struct evd_operation *import) {
    struct evd_study_row row = evd_study_row_of(study);
    struct evd_citation citation = {.base.id = study->base.id,
                                    .study = study->base.id,
                                    .import = study->imported_by,
                                    .added_at = study->added_at,
                                    .record = &row,
                                    .labels = {study->labels.items, study->labels.count}};
    if (import != NULL) citation.source = import->source;
    EVD_INSERT_RECORD(call, citation, &citation);
    evd_uuid id = evd_study_row_fingerprint(&row, call->ids.project, EVD_FIELDS_ALL);
    if (evd_uuid_is_nil(id) || evd_uuid_map_get(written, id) != NULL) return;
    struct evd_study_fingerprint *fingerprint = EVD_NEW(evd_call_arena(call), struct evd_study_fingerprint);
    *fingerprint = (struct evd_study_fingerprint){.base.id = id, .study = study->base.id, .is_legacy = true};
    evd_uuid_map_put(written, id, fingerprint);
    EVD_INSERT_ONCE(call, study_fingerprint, fingerprint);
}

static void backfill_derive(struct evd_call *call) {
    struct backfill *state = call->state;
    struct evd_citation_backfill progress = {.base.id = call->ids.project};
    struct evd_uuid_map fingerprints;
    evd_job_run_of(call)->again = state->count == PAGE_STUDIES;
    if (is_done(state)) return;
    if (state->progress != NULL) progress = *state->progress;
    evd_uuid_map_init(&fingerprints, evd_call_arena(call), state->count);
    for (size_t i = 0; i < state->count; i++) {
        if (state->items[i].citation == NULL) cite(call, &fingerprints, state->studies[i], state->items[i].import);
        if (!evd_uuid_is_nil(state->items[i].doi))
            evd_secondary_identities_add(&state->dois, state->items[i].doi,
                                         (struct evd_secondary_holder){.study = state->studies[i]->base.id});
        progress.after_key = state->studies[i]->random_key;
        progress.after_study = state->studies[i]->base.id;
    }
    evd_secondary_identities_write(&state->dois);
    progress.checks_dois = true;
    progress.is_done = state->count < PAGE_STUDIES;
    if (state->progress == NULL)
        EVD_INSERT_RECORD(call, citation_backfill, &progress);
    else
        EVD_REPLACE_RECORD(call, citation_backfill, &progress);
}

static const struct evd_command backfill_command = {EVD_JOB_COMMAND("BackfillCitations"), .read = backfill_read,
                                                    .derive = backfill_derive};

const struct evd_job evd_job_backfill_citations = {.command = &backfill_command, .catches_up = true};
