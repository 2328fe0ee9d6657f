/* What the trainer reads and writes. */
#include "commands/support.h"
#include "evidenced/commands/ranking.h"
#include "evidenced/domain/screening/screening.h"
#include "evidenced/runtime/job.h"
#include "evidenced/workflow/ranking.h"
#include "evidenced/workflow/ranking_rows.h"
#include "evidenced/workflow/study_update.h"

#include <assert.h>

enum { FIND_PERIOD_MS = 1000 };

static void derive_nothing(struct evd_call *call) {
    (void)call; /* read has filled in the result */
}

static void list_read(struct evd_call *call) {
    struct evd_ranked_stages *stages = EVD_CALL_STATE(call, evd_ranked_stages);
    const struct evd_workflow *workflow = evd_workflow_read(call);
    const struct evd_ranking_change *const *changes;
    stages->items = EVD_NEW_ARRAY(evd_call_arena(call), evd_uuid, workflow->count + 1);
    if (evd_ranking_changes_read(call, evd_uuid_nil(), 1, &changes) > 0)
        stages->items[stages->count++] = changes[0]->stage;
    for (size_t i = 0; i < workflow->count; i++)
        if (evd_ranking_is_on(workflow->stages[i].settings))
            stages->items[stages->count++] = workflow->stages[i].settings->stage;
}

const struct evd_command evd_list_ranked_stages = {.name = "ListRankedStages",
                                                   .commit = EVD_COMMIT_READ,
                                                   .of_service = true,
                                                   .read = list_read,
                                                   .derive = derive_nothing};
const struct evd_job evd_job_find_ranked_stages = {
    .command = &evd_list_ranked_stages,
    .period_ms = FIND_PERIOD_MS,
    .due = {{.when = EVD_DUE_WITH_ENTRY, .index = EVD_INDEX_ranking_changes}},
    .follows = EVD_FOLLOWS_COMMITS,
    .catches_up = true};

static void read_changes(struct evd_call *call, struct evd_ranking_page *page) {
    page->count = evd_ranking_changes_read(call, page->stage, EVD_RANKING_PAGE, &page->changes);
    if (page->rules == NULL) return;
    const struct evd_study **studies = EVD_NEW_ARRAY(evd_call_arena(call), const struct evd_study *, page->count);
    for (size_t i = 0; i < page->count; i++)
        EVD_WANT(call, STUDY, page->changes[i]->study, &studies[i]);
    page->studies = studies;
}

static void page_read(struct evd_call *call) {
    struct evd_ranking_page *page = call->request;
    EVD_WANT(call, RANKING, page->stage, &page->ranking);
    EVD_WANT(call, PROJECT, call->ids.project, &page->project);
    const struct evd_stage_rules *rules = evd_workflow_stage(evd_workflow_read(call), page->stage);
    bool is_ranked =
        rules != NULL && evd_ranking_is_on(rules->settings) && rules->profile != NULL && page->project != NULL;
    page->rules = is_ranked ? rules : NULL;
    if (page->scans && is_ranked) {
        const struct evd_value after = {.kind = EVD_VALUE_TIME, .i64 = page->after_key};
        const struct evd_scan scan = {
            .index = EVD_INDEX_all_studies, .after = &after, .after_id = page->after_study, .limit = EVD_RANKING_PAGE};
        evd_reader_scan(call, &scan, (void *)&page->studies, &page->count);
    } else {
        read_changes(call, page);
    }
    if (is_ranked)
        EVD_WANT(call, PROFILE_VERSION, evd_profile_version_id(rules->profile, rules->profile->published_seq),
                 &page->profile);
    evd_reader_fetch(call);
    if (is_ranked) page->rows = evd_ranking_rows_read(call, rules, page->studies, page->count, UINT64_MAX);
}

const struct evd_command evd_read_ranking_page = {.name = "ReadRankingPage",
                                                  .commit = EVD_COMMIT_READ,
                                                  .of_service = true,
                                                  .arena_bytes = EVD_LIMIT_IMPORT_ARENA_BYTES,
                                                  .read = page_read,
                                                  .derive = derive_nothing};

struct stored {
    const struct evd_stage *stage;
    const struct evd_ranking *ranking;
    const struct evd_ranking_head *head;
    const struct evd_ranking_change *changes[EVD_RANKING_PAGE];
};

static void update_read(struct evd_call *call) {
    const struct evd_ranking_update *update = call->request;
    struct stored *stored = EVD_CALL_STATE(call, stored);
    assert(update->done <= update->page->count);
    EVD_WANT(call, STAGE, update->page->stage, &stored->stage);
    EVD_WANT(call, RANKING, update->page->stage, &stored->ranking);
    EVD_WANT(call, RANKING_HEAD, update->page->stage, &stored->head);
    for (size_t i = 0; i < update->done; i++)
        EVD_WANT(call, RANKING_CHANGE, update->page->changes[i]->base.id, &stored->changes[i]);
}

static int64_t version_of(const struct evd_ranking *ranking) {
    return ranking == NULL ? 0 : ranking->base.version;
}

static struct evd_outcome update_refuse(struct evd_call *call) {
    const struct evd_ranking_update *update = call->request;
    const struct stored *stored = call->state;
    if (version_of(stored->ranking) != version_of(update->page->ranking)) return evd_outcome_of(EVD_STALE_BASE);
    /* A fenced stage may be about to be deleted, with its ranking. */
    if (update->ranking != NULL && (stored->stage == NULL || stored->stage->fence != NULL))
        return evd_outcome_of(EVD_STALE_BASE);
    return evd_ok();
}

static void update_derive(struct evd_call *call) {
    const struct evd_ranking_update *update = call->request;
    const struct stored *stored = call->state;
    const struct evd_record fresh = {.id = update->page->stage};
    for (size_t i = 0; i < update->done; i++)
        if (stored->changes[i] != NULL) EVD_DELETE_RECORD(call, ranking_change, stored->changes[i]);
    if (update->ranking == NULL) return;
    struct evd_ranking ranking = *update->ranking;
    ranking.base = stored->ranking == NULL ? fresh : stored->ranking->base;
    EVD_PUT_RECORD(call, ranking, &ranking);
    if (update->candidates == NULL) return;
    struct evd_ranking_head head = {.base = stored->head == NULL ? fresh : stored->head->base,
                                    .candidates = *update->candidates,
                                    .is_unranked = ranking.state.value == EVD_RANKING_OVER_BUDGET};
    EVD_PUT_RECORD(call, ranking_head, &head);
}

const struct evd_command evd_update_ranking = {EVD_JOB_COMMAND("UpdateRanking"),
                                               .outcomes = EVD_OUTCOMES(EVD_STALE_BASE), .read = update_read,
                                               .refuse = update_refuse, .derive = update_derive};
