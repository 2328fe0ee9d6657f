/* The times of an analysis's rows in words, and the names that state them. Pure. */
#ifndef EVIDENCED_SYNTHESIS_DOMAIN_ANALYSIS_TIME_WORDS_H
#define EVIDENCED_SYNTHESIS_DOMAIN_ANALYSIS_TIME_WORDS_H

#include "evidenced/base/arena.h"
#include "evidenced/base/text.h"

struct evd_pooling;

/* A time as the review names it, such as "8 weeks". */
struct evd_meta_time {
    struct evd_text name;
    bool has_days; /* false for a name that is no duration, such as "end of treatment" */
    double days;
};

/** Borrows the name. */
struct evd_meta_time evd_meta_time_of(struct evd_text name);

enum { EVD_MOST_NAMED_TIMES = 3 }; /* that one sentence names */

/* Durations are reduced to their range. Other times can only be listed. Starts zeroed. */
struct evd_time_set {
    const struct evd_meta_time *earliest, *latest, *named[EVD_MOST_NAMED_TIMES];
    size_t named_count;
    bool has_third_length, has_more_names, has_unstated;
};

/** Adds the times of one row, and borrows them. A row without any has an unstated time. */
void evd_time_set_add(struct evd_time_set *set, const struct evd_meta_time *times, size_t count);

/** "8 weeks", "36 weeks to 3 years" or "1 year or discharge". Empty if no time is stated. */
const char *evd_time_set_words(const struct evd_time_set *set, struct evd_arena *arena);

/** Where the title has the time in brackets or after " at ", but not within "at 1 year or later". Or empty. */
struct evd_text evd_title_find_time(const char *title, struct evd_text time);

/** The title with `times` in place of `stated`, which is such a part of it. */
const char *evd_title_replace_time(const char *title, struct evd_text stated, const char *times,
                                   struct evd_arena *arena);

struct evd_timed_name {
    struct evd_text name, times, last_time; /* the last is the longest duration, or empty */
    bool states_times;                      /* the name says when */
};

/**
 * The name of a finding, with its "at 2 years" made to say the times that it rests on: those of the subgroup's rows,
 * or of all for an empty subgroup. A name without a time stays as it is, and so does one that is within a tenth.
 */
struct evd_timed_name evd_finding_timed(struct evd_text name, const struct evd_pooling *pooling,
                                        struct evd_text subgroup, struct evd_arena *arena);

/** The name from evd_finding_timed, with the analysis's restrictions. */
struct evd_text evd_finding_name(struct evd_text name, const struct evd_pooling *pooling, struct evd_text subgroup,
                                 struct evd_arena *arena);

/** "Pain (Species: Mouse)". Every name of a restricted result has this ending, so that none claims too much. */
struct evd_text evd_title_restricted(struct evd_text title, struct evd_text restricted_to, struct evd_arena *arena);

#endif
