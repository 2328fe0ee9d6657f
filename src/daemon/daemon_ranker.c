/*
 * The thread of priority screening. It gives each stage that the driver has found a step in turn,
 * and keeps their models within the memory budget.
 */
#include "daemon_training.h"

#include "evidenced/base/array.h"
#include "evidenced/base/clock.h"
#include "evidenced/base/condition.h"
#include "evidenced/base/random.h"
#include "evidenced/commands/ranking.h"
#include "evidenced/metrics/ranking.h"
#include "evidenced/runtime/activity.h"
#include "evidenced/runtime/runtime.h"

enum {
    TICK_MS = 10,
    POLL_MS = 1000, /* for what other daemons commit */
    RETRY_MS = 250,
    IDLE_MS = 600000,
    EVICTABLE_MS = 60000 /* when memory is short */
};

struct evd_ranker {
    const struct evd_daemon *daemon;
    evd_uuid id;
    size_t budget_bytes;
    struct evd_training *trainings;
    struct evd_training *found; /* under the mutex; not yet among the trainings */
    pthread_t thread;
    pthread_mutex_t mutex;
    pthread_cond_t changed;
    atomic_bool stopping;
};

static int64_t now_of(const struct evd_ranker *ranker) {
    return evd_clock_monotonic_ms(ranker->daemon->clock);
}

/* Takes `training`, and appends it unless the list has its stage. */
static void track(struct evd_training **link, struct evd_training *training) {
    while (*link != NULL && !evd_uuid_equal((*link)->stage, training->stage))
        link = &(*link)->next;
    training->next = NULL;
    if (*link == NULL)
        *link = training;
    else
        free(training);
}

void evd_ranker_add(struct evd_ranker *ranker, evd_uuid project, evd_uuid stage) {
    struct evd_training *training = malloc(sizeof *training);
    if (training == NULL) abort();
    *training = (struct evd_training){.project = project, .stage = stage, .worked_ms = now_of(ranker)};
    (void)pthread_mutex_lock(&ranker->mutex);
    track(&ranker->found, training);
    (void)pthread_cond_signal(&ranker->changed);
    (void)pthread_mutex_unlock(&ranker->mutex);
}

static void await_tick(struct evd_ranker *ranker) {
    (void)pthread_mutex_lock(&ranker->mutex);
    if (!ranker->stopping && ranker->found == NULL)
        evd_condition_wait(&ranker->changed, &ranker->mutex, ranker->trainings == NULL ? IDLE_MS : TICK_MS);
    while (ranker->found != NULL) {
        struct evd_training *training = ranker->found;
        ranker->found = training->next;
        track(&ranker->trainings, training);
    }
    (void)pthread_mutex_unlock(&ranker->mutex);
}

/* Publishes the metrics, and returns the bytes in use. */
static size_t measure(const struct evd_ranker *ranker) {
    struct evd_ranking_metrics *metrics = evd_figures_ranking(ranker->daemon->figures);
    size_t size_bytes = 0;
    int64_t loaded = 0, ranked = 0;
    for (const struct evd_training *training = ranker->trainings; training != NULL; training = training->next) {
        if (training->order == NULL) continue;
        size_bytes += evd_order_size_bytes(training->order);
        loaded++;
        ranked += evd_order_has_model(training->order);
    }
    metrics->memory_bytes = (int64_t)size_bytes;
    metrics->ranked = ranked;
    metrics->over_budget = loaded - ranked;
    return size_bytes;
}

/* Evicts the longest idle stage. If all are in use, the largest loses its model. False when nothing can be freed. */
static bool free_memory(const struct evd_ranker *ranker) {
    struct evd_training *idlest = NULL, *largest = NULL;
    for (struct evd_training *training = ranker->trainings; training != NULL; training = training->next) {
        if (training->order == NULL) continue;
        if (idlest == NULL || training->worked_ms < idlest->worked_ms) idlest = training;
        if (evd_order_has_model(training->order) &&
            (largest == NULL || evd_order_size_bytes(training->order) > evd_order_size_bytes(largest->order)))
            largest = training;
    }
    if (idlest != NULL && now_of(ranker) - idlest->worked_ms > EVICTABLE_MS) {
        evd_training_unload(idlest);
        return true;
    }
    if (largest == NULL) return false;
    evd_order_drop_model(largest->order);
    largest->needs_ranking = true;
    const struct evd_log_field fields[] = {EVD_LOG_FIELD_UUID("project", largest->project),
                                           EVD_LOG_FIELD_UUID("stage", largest->stage)};
    evd_log_event(ranker->daemon->log, EVD_LOG_WARN, "ranking-over-budget", fields, EVD_COUNT_OF(fields));
    return true;
}

/* Runs a step if one is due. False when the stage needs no more attention. */
static bool attend(struct evd_ranker *ranker, struct evd_training *training) {
    int64_t began_ms = now_of(ranker);
    bool may_have_work =
        training->order == NULL || training->needs_ranking || began_ms - training->polled_ms >= POLL_MS ||
        evd_activity_project_ms(ranker->daemon->runtime, EVD_ACTIVITY_LOCAL, training->project) >= training->polled_ms;
    if (began_ms < training->due_ms || !may_have_work) return true;
    training->polled_ms = began_ms;
    enum evd_training_step step = evd_training_step(training, ranker->daemon, ranker->id);
    int64_t ended_ms = now_of(ranker), pause_ms = RETRY_MS;
    if (step == EVD_TRAINING_WORKED) {
        training->worked_ms = ended_ms;
        pause_ms = ended_ms - began_ms; /* leaves half of a core to reviewers */
        while (measure(ranker) > ranker->budget_bytes && free_memory(ranker)) {
        }
    }
    /* Only briefly, or other work in the project would wake an idle stage at every tick. */
    if (step == EVD_TRAINING_IDLE && ended_ms - training->worked_ms < POLL_MS) pause_ms = 0;
    training->due_ms = ended_ms + pause_ms;
    return ended_ms - training->worked_ms < IDLE_MS && (step != EVD_TRAINING_IDLE || training->order != NULL);
}

static void untrack(struct evd_training **link) {
    struct evd_training *training = *link;
    *link = training->next;
    evd_training_unload(training);
    free(training);
}

static void *run_thread(void *self) {
    struct evd_ranker *ranker = self;
    (void)pthread_setname_np(pthread_self(), "ranker"); /* lets a profile tell training from requests */
    while (!ranker->stopping) {
        await_tick(ranker);
        for (struct evd_training **link = &ranker->trainings; *link != NULL && !ranker->stopping;) {
            struct evd_training *training = *link;
            if (attend(ranker, training))
                link = &training->next;
            else
                untrack(link);
        }
        (void)measure(ranker);
    }
    while (ranker->trainings != NULL)
        untrack(&ranker->trainings);
    while (ranker->found != NULL)
        untrack(&ranker->found);
    return NULL;
}

void evd_daemon_open_ranker(struct evd_daemon *daemon) {
    struct evd_ranker *ranker = daemon->ranker = calloc(1, sizeof *ranker);
    if (ranker == NULL) abort();
    ranker->daemon = daemon;
    ranker->id = evd_uuid_random(evd_random_system());
    ranker->budget_bytes = (size_t)evd_config_number(daemon->config, EVD_CONFIG_RANKING_MEMORY_MIB) * EVD_MIB;
    (void)pthread_mutex_init(&ranker->mutex, NULL);
    evd_condition_init(&ranker->changed);
    if (pthread_create(&ranker->thread, NULL, run_thread, ranker) != 0) abort();
}

void evd_daemon_close_ranker(struct evd_daemon *daemon) {
    struct evd_ranker *ranker = daemon->ranker;
    if (ranker == NULL) return;
    (void)pthread_mutex_lock(&ranker->mutex);
    ranker->stopping = true;
    (void)pthread_cond_signal(&ranker->changed);
    (void)pthread_mutex_unlock(&ranker->mutex);
    (void)pthread_join(ranker->thread, NULL);
    (void)pthread_cond_destroy(&ranker->changed);
    (void)pthread_mutex_destroy(&ranker->mutex);
    free(ranker);
}
