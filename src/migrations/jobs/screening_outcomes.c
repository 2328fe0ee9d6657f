/*
 * Stores the right outcome where a tie was left Pending, or an adjudication was voided when the mode changed.
 *
 * Needed for outcomes that release 0.2.0 stored.
 */
#include "commands/support.h"
#include "evidenced/domain/screening/screening.h"
#include "evidenced/domain/stages/claim.h"
#include "evidenced/runtime/job.h"
#include "evidenced/workflow/study_update.h"

enum { PAGE_STUDIES = 50 };

struct backfill {
    const struct evd_outcome_backfill *progress;
    bool is_needed;
    const struct evd_profile *const *profiles;
    size_t profile_count;
    const struct evd_study_update *updates;
    size_t count;
};

static bool may_be_affected(const struct backfill *state) {
    for (size_t i = 0; i < state->profile_count; i++)
        if (state->profiles[i]->published_seq > 1 ||
            state->profiles[i]->agreement->mode.value == EVD_AGREEMENT_TIE_BREAK)
            return true;
    return false;
}

static bool is_affected(const struct backfill *state, const struct evd_study *study) {
    for (size_t i = 0; i < state->profile_count; i++)
        if (evd_screening_has_old_rules(evd_screening_find(study, state->profiles[i]->base.id), state->profiles[i]))
            return true;
    return false;
}

static void backfill_read(struct evd_call *call) {
    struct backfill *state = EVD_CALL_STATE(call, backfill);
    struct evd_scan scan = {.index = EVD_INDEX_studies, .limit = PAGE_STUDIES};
    struct evd_value after = {.kind = EVD_VALUE_I64};
    const struct evd_study *const *studies;
    EVD_WANT(call, OUTCOME_BACKFILL, call->ids.project, &state->progress);
    evd_reader_fetch(call);
    if (state->progress != NULL && state->progress->is_done) return;
    state->profile_count = evd_reader_scan_all(
        call, (struct evd_scan){.index = EVD_INDEX_profiles, .limit = EVD_LIMIT_PAGE}, &state->profiles);
    state->is_needed = may_be_affected(state);
    if (!state->is_needed) return;
    if (state->progress != NULL && !evd_uuid_is_nil(state->progress->after_study)) {
        after.i64 = state->progress->after_key;
        scan.after = &after;
        scan.after_id = state->progress->after_study;
    }
    const struct evd_workflow *workflow = evd_workflow_read(call);
    evd_reader_scan(call, &scan, &studies, &state->count);
    state->updates = evd_study_updates_read(call, workflow, studies, state->count);
}

static void backfill_derive(struct evd_call *call) {
    const struct backfill *state = call->state;
    struct evd_outcome_backfill progress = {.base.id = call->ids.project};
    evd_job_run_of(call)->again = false;
    if (!state->is_needed) return;
    if (state->progress != NULL) progress = *state->progress;
    size_t done = 0;
    for (; done < state->count; done++) {
        const struct evd_study_update *update = &state->updates[done];
        if (is_affected(state, update->before)) {
            if (update->before->bulk_lock != NULL) break; /* a later round continues here */
            update->study->maintenance_sequence++;
            evd_study_update_write(call, update);
        }
        progress.after_key = update->before->random_key;
        progress.after_study = update->before->base.id;
    }
    evd_job_run_of(call)->again = done == PAGE_STUDIES;
    progress.is_done = done == state->count && done < PAGE_STUDIES;
    if (state->progress == NULL)
        EVD_INSERT_RECORD(call, outcome_backfill, &progress);
    else
        EVD_REPLACE_RECORD(call, outcome_backfill, &progress);
}

static const struct evd_command backfill_command = {EVD_JOB_COMMAND("BackfillOutcomes"), .read = backfill_read,
                                                    .derive = backfill_derive};

const struct evd_job evd_job_backfill_outcomes = {
    .command = &backfill_command, .period_ms = EVD_MINUTE_MS, .follows = EVD_FOLLOWS_COMMITS, .catches_up = true};
