/*
 * A language model's second reading of decided abstracts. Pure.
 *
 * A reading is no vote. It is only compared with the outcome that the study had when it was read.
 */
#ifndef EVIDENCED_DOMAIN_READING_H
#define EVIDENCED_DOMAIN_READING_H

#include "evidenced/domain/stages/stage_rules.h"

enum {
    EVD_MOST_SENTENCES = 500, /* of an abstract */
    EVD_MOST_MODEL_RUNS = 100 /* of a project */
};

evd_uuid evd_reading_id(evd_uuid run, evd_uuid study);

/** The sentences, which borrow the abstract and are numbered from 1. The last of EVD_MOST_SENTENCES holds the rest. */
struct evd_texts evd_abstract_sentences(struct evd_text abstract, struct evd_arena *arena);

/** Is it "http://" or "https://", a host and perhaps a port? A path, a query or a user could hold a key. */
bool evd_text_is_origin(struct evd_text text);

/** Does the run's stage now have other criteria? */
bool evd_model_run_is_outdated(const struct evd_model_run *run, const struct evd_workflow *workflow);

/**
 * The study's result under the run's profile. Pending also for a study (or NULL) that is in no stage of that profile.
 * A reading is hidden while this is Pending, because it would reveal the earlier outcome to those who vote again.
 */
enum evd_screening_result evd_model_run_result(const struct evd_model_run *run, const struct evd_workflow *workflow,
                                               const struct evd_study *study, struct evd_arena *arena);

static inline bool evd_result_is_decided(enum evd_screening_result result) {
    return result == EVD_SCREENING_INCLUDED || result == EVD_SCREENING_EXCLUDED;
}

/** The study's result when the reading's second look was recorded. None unless one stands. */
enum evd_screening_result evd_reading_result_at_look(const struct evd_reading *reading);

/**
 * The result that the run reports for a study whose own is `result`. They differ only if the run's second look kept
 * the exclusion: that stays Excluded, because a later change was made elsewhere, such as in another run.
 */
enum evd_screening_result evd_reading_result(const struct evd_reading *reading, enum evd_screening_result result);

/** What became of the exclusion, given evd_reading_result. None if the reading questions no exclusion. */
enum evd_second_look evd_second_look_of(const struct evd_reading *reading, enum evd_screening_result result);

/* The readings of a run. Starts zeroed. */
struct evd_reading_tally {
    int64_t inclusions, retained, exclusions, questioned; /* of readings with an answer */
    int64_t looks[EVD_END_OF_second_look], failures[EVD_END_OF_reading_failure];
    int64_t failed, tokens;
    int64_t hidden;  /* of studies that are Pending; they are in no other count */
    int64_t last_at; /* of the newest */
};

void evd_reading_tally_add(struct evd_reading_tally *tally, const struct evd_reading *reading,
                           enum evd_screening_result result);

/** The questioned exclusions that are neither kept nor reversed. */
static inline int64_t evd_reading_tally_unsettled(const struct evd_reading_tally *tally) {
    return tally->looks[EVD_SECOND_LOOK_OPEN] + tally->looks[EVD_SECOND_LOOK_CONFLICT];
}

struct evd_share_interval {
    double lower, upper;
};

/** Wilson's 95% interval of a proportion; 0 to 1 if `total` is 0. */
struct evd_share_interval evd_wilson_interval(int64_t count, int64_t total);

/* A run as the manuscript reports it. */
struct evd_reported_run {
    struct evd_text model, origin, prompt;
    bool is_temperature_zero;
    struct evd_texts returned_models; /* the first few names that differ from `model` */
    int64_t started_at;
    int64_t unread; /* decided studies without a reading */
    struct evd_reading_tally tally;
};

struct evd_reported_runs {
    struct evd_reported_run *items;
    size_t count;
};

#endif
