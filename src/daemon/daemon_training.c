/*
 * The order in memory is valid while the stored ranking has the version that this process last wrote: nobody else has
 * taken changes from the queue since. Otherwise it is rebuilt from the studies. That rule alone keeps the ranking
 * right; the lease only stops daemons from taking a stage from each other.
 */
#include "daemon_training.h"
#include "daemon_call.h"

#include "evidenced/base/clock.h"
#include "evidenced/commands/ranking.h"
#include "evidenced/metrics/ranking.h"

#include <malloc.h>

enum {
    LEASE_MS = 10000,
    RENEW_MS = 3000,
    PICK_UP_MS = 3000,    /* a live trainer takes a change from the queue sooner */
    RANK_EVERY_MS = 5000, /* during a long import */
    RESCAN_MS = 900000    /* corrections and bulk updates of texts are not queued */
};

struct step {
    struct evd_training *training;
    const struct evd_daemon *daemon;
    evd_uuid trainer;
    struct evd_ranking_page page;
    int64_t now_ms, wall_ms;
};

void evd_training_unload(struct evd_training *training) {
    if (training->order == NULL) return;
    evd_order_free(training->order);
    training->order = NULL;
    training->is_scanning = training->needs_ranking = false;
    (void)malloc_trim(0);
}

static enum evd_training_step store(const struct step *step, struct evd_ranking_update update) {
    update.page = &step->page;
    if (evd_daemon_call(step->daemon->runtime, &evd_update_ranking, step->training->project, &update) != EVD_OK)
        return EVD_TRAINING_WAITING;
    step->training->version = step->page.ranking == NULL ? 1 : step->page.ranking->base.version + 1;
    return EVD_TRAINING_WORKED;
}

/* Takes or renews the lease and deletes `done` changes. The stored results stay, marked as not current. */
static enum evd_training_step store_progress(const struct step *step, size_t done) {
    struct evd_ranking_tally empty = {0};
    struct evd_ranking ranking = {.state = evd_name_of(EVD_RANKING_STARTING), .tally = &empty};
    if (step->page.ranking != NULL) ranking = *step->page.ranking;
    ranking.trainer = step->trainer;
    ranking.fingerprint = evd_uuid_nil();
    return store(step, (struct evd_ranking_update){.done = done, .ranking = &ranking});
}

static enum evd_training_step rank(const struct step *step) {
    struct evd_training *training = step->training;
    const struct evd_ranking_page *page = &step->page;
    int64_t began_ms = evd_clock_monotonic_ms(step->daemon->clock);
    struct evd_order_result result =
        evd_order_rank(training->order, page->rules, page->project->name,
                       page->profile == NULL ? EVD_TEXT("") : page->profile->definition->criteria);
    training->ranked_ms = evd_clock_monotonic_ms(step->daemon->clock);
    evd_histogram_observe(evd_figures_ranking(step->daemon->figures)->training, 0, 0,
                          (training->ranked_ms - began_ms) * 1000);
    const struct evd_ranking ranking = {.trainer = step->trainer,
                                        .fingerprint = training->fingerprint,
                                        .state = evd_name_of(result.state),
                                        .trained_on = result.trained_on,
                                        .trained_at = step->wall_ms,
                                        .tally = result.tally};
    enum evd_training_step outcome = store(
        step, (struct evd_ranking_update){.done = page->count, .ranking = &ranking, .candidates = &result.candidates});
    training->needs_ranking = outcome != EVD_TRAINING_WORKED;
    return outcome;
}

static int64_t age_ms(const struct step *step, const struct evd_record *record) {
    return step->wall_ms - evd_stamp_ms(record->stamp);
}

static bool may_take(const struct step *step) {
    const struct evd_ranking_page *page = &step->page;
    if (step->daemon->fleet == NULL || page->ranking == NULL || evd_uuid_equal(page->ranking->trainer, step->trainer))
        return true;
    return age_ms(step, &page->ranking->base) > LEASE_MS &&
           (page->count == 0 || age_ms(step, &page->changes[0]->base) > PICK_UP_MS);
}

/* The changes that are queued now are covered by the scan, which begins later. */
static enum evd_training_step begin_scan(const struct step *step) {
    struct evd_training *training = step->training;
    if (store_progress(step, step->page.scans ? 0 : step->page.count) != EVD_TRAINING_WORKED)
        return EVD_TRAINING_WAITING;
    if (training->order != NULL && !evd_order_has_model(training->order))
        evd_training_unload(training); /* may fit now */
    if (training->order == NULL) training->order = evd_order_new();
    evd_order_clear(training->order);
    training->fingerprint = evd_ranking_fingerprint(step->page.rules);
    training->is_scanning = training->needs_ranking = true;
    training->after_key = 0;
    training->after_study = evd_uuid_nil();
    training->scanned_ms = step->now_ms;
    return EVD_TRAINING_WORKED;
}

static enum evd_training_step apply_page(const struct step *step) {
    struct evd_training *training = step->training;
    const struct evd_ranking_page *page = &step->page;
    for (size_t i = 0; i < page->count; i++)
        if (page->studies[i] != NULL) evd_order_put(training->order, &page->rows[i], page->studies[i]);
    bool has_more = page->count == EVD_RANKING_PAGE;
    if (!page->scans) {
        training->needs_ranking = true;
        return has_more && step->now_ms - training->ranked_ms < RANK_EVERY_MS ? store_progress(step, page->count)
                                                                              : rank(step);
    }
    training->is_scanning = has_more;
    if (has_more) {
        training->after_key = page->studies[page->count - 1]->added_at;
        training->after_study = page->studies[page->count - 1]->base.id;
    }
    return age_ms(step, &page->ranking->base) > RENEW_MS ? store_progress(step, 0) : EVD_TRAINING_WORKED;
}

static enum evd_training_step advance(const struct step *step) {
    struct evd_training *training = step->training;
    const struct evd_ranking_page *page = &step->page;
    if (page->rules == NULL) {
        evd_training_unload(training);
        return page->count == 0 ? EVD_TRAINING_IDLE : store(step, (struct evd_ranking_update){.done = page->count});
    }
    if (page->rules->stage->fence != NULL) return EVD_TRAINING_WAITING;
    if (page->ranking == NULL || page->ranking->base.version != training->version) {
        evd_training_unload(training);
        if (page->scans) return EVD_TRAINING_WAITING;
    }
    evd_uuid fingerprint = evd_ranking_fingerprint(page->rules);
    bool is_current =
        page->ranking != NULL && page->count == 0 && evd_uuid_equal(page->ranking->fingerprint, fingerprint);
    if (is_current && !training->needs_ranking) return EVD_TRAINING_IDLE;
    if (training->order == NULL) return may_take(step) ? begin_scan(step) : EVD_TRAINING_WAITING;
    bool is_old = !training->needs_ranking && step->now_ms - training->scanned_ms > RESCAN_MS;
    return is_old || !evd_uuid_equal(training->fingerprint, fingerprint) ? begin_scan(step) : apply_page(step);
}

enum evd_training_step evd_training_step(struct evd_training *training, const struct evd_daemon *daemon,
                                         evd_uuid trainer) {
    struct step step = {.training = training,
                        .daemon = daemon,
                        .trainer = trainer,
                        .page = {.stage = training->stage,
                                 .scans = training->is_scanning,
                                 .after_key = training->after_key,
                                 .after_study = training->after_study},
                        .now_ms = evd_clock_monotonic_ms(daemon->clock),
                        .wall_ms = evd_clock_wall_ms(daemon->clock)};
    struct evd_daemon_call own;
    evd_daemon_call_init(&own, &evd_read_ranking_page, training->project, &step.page);
    enum evd_training_step outcome =
        evd_daemon_call_run(&own, daemon->runtime) == EVD_OK ? advance(&step) : EVD_TRAINING_WAITING;
    evd_daemon_call_done(&own);
    return outcome;
}
