/*
 * Hints: numbers that are possible, but look like a slip that both reviewers made. Pure.
 *
 * `make hint-rates` measures how many planted slips these rules find, and how many untouched rows they flag.
 */
#ifndef EVIDENCED_SYNTHESIS_DOMAIN_RESULTS_HINTS_H
#define EVIDENCED_SYNTHESIS_DOMAIN_RESULTS_HINTS_H

#include "evidenced/base/memo.h"
#include "evidenced/synthesis/domain/results/effect_measure.h"
#include "evidenced/synthesis/domain/wording/review_words.h"

enum evd_hint {
    EVD_NO_HINT,
#define EVD_HINT(enumerator, ...) EVD_HINT_##enumerator,
#include "evidenced/synthesis/domain/results/hints.def"
#undef EVD_HINT
};

/** The likely slip, and what to look for in the paper. Static, or in the arena. */
const char *evd_hint_sentence(enum evd_hint hint, struct evd_review_scope scope, struct evd_arena *arena);
/** `quoteSaysSe`, … Static, and never renamed, because it is part of a finding's key. */
const char *evd_hint_code(enum evd_hint hint);

/** What one usable result shows by itself: against its quotes and its printed percentage, and against its own interval.
 */
enum evd_hint evd_hint_of_result(const struct evd_result *result, struct evd_arena *scratch);

/** Is the estimate further from the middle of its limits than rounding explains? All three are decimals as printed. */
bool evd_interval_is_off_centre(struct evd_text estimate, struct evd_text from, struct evd_text to, bool is_ratio,
                                struct evd_arena *scratch);

struct evd_hint_arm {
    double value; /* the mean, or the events */
    double sd;
    double size; /* participants, or person-time */
};

/* A row of the effect table, as numbers. Add a new member to the memo's key in hints.c. */
struct evd_hint_row {
    size_t study;                 /* equal for the rows of one study */
    evd_uuid outcome, time, unit; /* digests of the names; the unit's includes whether it is a change */
    evd_uuid comparison;          /* a digest of the kinds of its two arms */
    bool is_one_of_several;       /* set by evd_hints_find: its study makes another comparison of this outcome */
    enum evd_result_type type;    /* dichotomous, continuous, rate or estimate */
    enum evd_meta_measure scale;  /* by which it is compared with others, on the analysis scale */
    struct evd_hint_arm arms[2];  /* the treatment and the control; 0 for an estimate */
    double estimate, variance;
    double effect, log_sd; /* set by evd_hints_find, because each peer needs them: on its scale; of both arms */
    int direction;         /* 1: higher is better; -1: lower; 0: unknown */
    enum evd_hint hint;    /* one that is already set stays */
    const struct evd_hint_row *twin; /* with EVD_HINT_SAME_NUMBERS: the row of the earlier study */
};

/**
 * Give each of a form's rows the first hint that applies. A row is compared with at most 60 other studies. `memo` may
 * be NULL.
 */
void evd_hints_find(struct evd_hint_row *const *rows, size_t count, const struct evd_memo *memo,
                    struct evd_arena *scratch);

#endif
