/*
 * Reading the name of a time point, such as "8 weeks" or "Baseline". Pure.
 * The console has the same rule in follow-up.ts, and tests/fixtures/follow-up.json tests both.
 */
#ifndef EVIDENCED_SYNTHESIS_DOMAIN_ANALYSIS_FOLLOW_UP_H
#define EVIDENCED_SYNTHESIS_DOMAIN_ANALYSIS_FOLLOW_UP_H

#include "evidenced/base/text.h"

struct evd_arena;

enum evd_follow_up_kind {
    EVD_FOLLOW_UP_UNKNOWN, /* "End of treatment", "8 to 12 weeks" */
    EVD_FOLLOW_UP_DAYS,    /* "8 weeks", "Week 8", "6-month follow-up" */
    EVD_FOLLOW_UP_NUMBER,  /* no unit, as the points of a series have it */
    EVD_FOLLOW_UP_BASELINE /* "Baseline", "Pre-treatment", "Week 0" */
};

struct evd_follow_up {
    enum evd_follow_up_kind kind;
    double length;    /* above 0 for days and numbers, otherwise 0. A year has 365.25 days and 12 months */
    double unit_days; /* 7 for "12 weeks". 0 without a unit */
};

/** Reads English names, and ignores what is in brackets. Whatever leaves a doubt is unknown. */
struct evd_follow_up evd_follow_up_of(struct evd_text name);

/** Does it have a word such as "year" outside brackets? Then it may name a time, even one of unknown length. */
bool evd_name_has_time_unit(struct evd_text name);

/** Is it empty, or the outcomes template's word for no time? */
bool evd_time_is_unstated(struct evd_text name);

/** "12 weeks, effect 2", or "Effect 2" without a time. For a form that does not ask the number of an effect. */
struct evd_text evd_time_with_effect(struct evd_text time, size_t number, struct evd_arena *arena);

/** "Baseline (for 8 weeks)": the time of a baseline that belongs to the scores at just this time. */
struct evd_text evd_baseline_for(struct evd_text time, struct evd_arena *arena);

/** Is this time a baseline? It may carry the number of an effect. */
bool evd_time_is_baseline(struct evd_text time);

/** Is it a baseline only by its number? A birth weight is also measured on "Day 0". */
bool evd_time_may_be_day_of_outcome(struct evd_text time);

#endif
