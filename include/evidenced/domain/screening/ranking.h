/* Priority screening: a study's label, the tally of a stage's labels, and which studies are offered first. Pure. */
#ifndef EVIDENCED_DOMAIN_RANKING_H
#define EVIDENCED_DOMAIN_RANKING_H

#include "evidenced/base/buffer.h"
#include "evidenced/domain/stages/admission.h"

enum {
    EVD_RANKED_STAGES = 8, /* in a project: each adds a write for every imported study */
    EVD_RANKING_STARTED = 64,
    EVD_RANKING_BEST = 192,
    EVD_RANKING_PASSES = 10 /* a study that stays open during so many other draws counts as skipped */
};

enum evd_label { EVD_UNLABELLED, EVD_LABEL_EXCLUDED, EVD_LABEL_INCLUDED };

static inline bool evd_ranking_is_on(const struct evd_settings_version *settings) {
    return settings->order.value == EVD_ORDER_PRIORITY;
}

/** A digest of the definitions that a stage's rows depend on. */
evd_uuid evd_ranking_fingerprint(const struct evd_stage_rules *rules);

/** Every field of a study that a stage's ranking uses, except its text. */
struct evd_ranking_row {
    evd_uuid study;
    evd_uuid not_for;   /* one reviewer who worked on it or skipped it, or nil */
    evd_stamp drawn_at; /* 0: unlabelled, hand-picked, adopted, or voted on in random order */
    evd_stamp left_at;  /* when it stopped being unscreened, other than by a draw that counts; else 0 */
    int64_t added_at, random_key;
    int64_t entered_at;   /* when an unscreened record came from an earlier stage, or came back; else 0 */
    int64_t held_since;   /* when the oldest claim on an unscreened record began; else 0 */
    enum evd_label label; /* the settled outcome; until then, included if any vote includes it */
    float score;          /* set by the model */
    uint16_t reviewers;   /* who worked on it */
    bool is_record;       /* in the stage or set aside: counts towards the test's population */
    bool is_untouched, is_undecided, is_unavailable, is_offered, is_skipped;
    bool is_set_aside; /* in every stage of the profile */
};

/**
 * study: NULL gives the row of a study that counts nowhere. `left_at` is an upper bound, which evd_ranking_rows_read
 * makes exact; that also sets `entered_at`. The rules may be those of an earlier time.
 */
struct evd_ranking_row evd_ranking_row_of(const struct evd_stage_rules *rules, const struct evd_study *study,
                                          struct evd_arena *arena);

/** Compares all that can change in one study, except the score. */
bool evd_ranking_rows_equal(const struct evd_ranking_row *a, const struct evd_ranking_row *b);

/**
 * The `drawn_at` of the reviewer's new vote. The study's first vote decides: its stamp if Next chose the study, else 0.
 * Later votes and corrections repeat it, so they cannot move a study into or out of the test.
 */
evd_stamp evd_ranking_drawn_at(const struct evd_study *study, const struct evd_profile *profile, evd_uuid reviewer,
                               evd_stamp now);

/** The row's term of a tally's checksum, which is their sum modulo 2^63. */
uint64_t evd_ranking_row_checksum(const struct evd_ranking_row *row);

/* Builds a tally from rows in any order. */
struct evd_ranking_counter {
    struct evd_ranking_tally tally;
    struct evd_buffer events, holds;
    int64_t arrived_at, entered_at; /* the latest of the unscreened records */
};

/* An element of a tally's `departures`. */
struct evd_ranking_departures {
    uint32_t draws_before, count;
};

void evd_ranking_counter_init(struct evd_ranking_counter *counter, struct evd_arena *arena);
void evd_ranking_counter_add(struct evd_ranking_counter *counter, const struct evd_ranking_row *row);

/** opened_at: when the stage's last batch was opened, or 0. */
struct evd_ranking_tally *evd_ranking_counter_tally(const struct evd_ranking_counter *counter, int64_t opened_at,
                                                    struct evd_arena *arena);
struct evd_ranking_tally *evd_ranking_tally_of(const struct evd_ranking_row *rows, size_t count, int64_t opened_at,
                                               struct evd_arena *arena);

/** Was the drawn study at this place, counted from 0, included? */
bool evd_ranking_tally_includes(const struct evd_ranking_tally *tally, int64_t place);

/* Stored as it is, in the head of a ranking. */
struct evd_ranking_candidate {
    evd_uuid study, not_for;
};

/** Is the row one whose score decides its place? */
static inline bool evd_ranking_row_is_new(const struct evd_ranking_row *row) {
    return row->is_offered && row->label == EVD_UNLABELLED && !row->is_skipped;
}

/**
 * The packed candidates. First come the oldest EVD_RANKING_STARTED studies that need another reviewer, in an order that
 * depends on neither verdicts nor scores. With `has_scores`, the EVD_RANKING_BEST best new studies follow.
 */
struct evd_text evd_ranking_candidates(const struct evd_ranking_row *rows, size_t count, bool has_scores,
                                       struct evd_arena *arena);

#endif
