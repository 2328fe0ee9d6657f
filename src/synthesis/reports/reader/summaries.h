/*
 * What a report keeps of each study's gold. Each consumer's summary is cached under a digest of all that it was made
 * from: the form's versions, the Study, the gold snapshot, the label and the consumer's context. A study whose
 * summaries are all cached needs none of its answers read.
 *
 * Summaries are the same for everybody. Disputes are not, so `append` adds them. What follows from them is a part of
 * its own, whose key also has the disputes that the caller sees.
 */
#ifndef SYNTHESIS_REPORTS_READER_SUMMARIES_H
#define SYNTHESIS_REPORTS_READER_SUMMARIES_H

#include "evidenced/records/digest.h"
#include "evidenced/synthesis/domain/checks/gold.h"
#include "synthesis/reports/reader/report.h"

struct evd_summariser {
    /** Wholly in `arena`; NULL: none. It must not depend on the caller, the cut, the gold's state and disputes,
     * or `is_retracted`. Only that of the syntheses may read `answered_seq`, which other reports may leave unset. */
    const void *(*make)(void *self, const struct evd_result_form *form, const struct evd_result_study *study,
                        struct evd_arena *arena, struct evd_arena *scratch);
    /** The study may lack its elements and tables. */
    void (*append)(void *self, const struct evd_result_form *form, const struct evd_result_study *study,
                   const void *summary);
    void *self;
    evd_uuid context;         /* a digest of the consumer's name, and of what `make` reads of `self` */
    struct evd_arena *holder; /* lasts as long as `append` borrows the summary; NULL: it copies what it keeps */
    evd_uuid *appended;       /* becomes a digest of the keys of all cached summaries that are appended; may be NULL */
    const bool *is_partial; /* while this is true, `make` leaves something out, which must not be cached; may be NULL */
};

enum { EVD_MOST_SUMMARISERS = 5 };

/* The summarisers of one form. */
struct evd_summarisers {
    const struct evd_report_form *form;
    struct evd_summariser items[EVD_MOST_SUMMARISERS];
    size_t count;
    struct evd_arena *of_batch;           /* the holder of the others; reset it after each batch */
    const struct evd_form_checks *checks; /* NULL unless disputes are checked */
    bool needs_answers;                   /* something else reads them too */
};

/* What a study's disputes give, which takes its answers to find out. */
struct evd_dispute_summary {
    struct evd_marks marks;          /* only of its results */
    struct evd_recorded_cases cases; /* if they are checked */
};

/* One study's summaries, by summariser. Starts zeroed. */
struct evd_study_summaries {
    evd_uuid key; /* nil: they are not cached */
    const void *items[EVD_MOST_SUMMARISERS];
    evd_uuid disputes_key; /* nil without disputes, or if they are not cached */
    const struct evd_dispute_summary *disputes;
};

/** The summarisers, for analyses and for final results, that the report needs for this form. */
struct evd_summarisers evd_report_summarisers(const struct evd_report *report, const struct evd_report_form *form);

void evd_summarisers_add(struct evd_summarisers *all, struct evd_summariser summariser);

/** Looks up the summaries of a study that has gold. Returns whether its answers are needed. */
bool evd_study_summaries_find(struct evd_call *call, const struct evd_summarisers *all,
                              const struct evd_result_study *study, struct evd_study_summaries *ret_summaries);

/** Then for a study with disputes: looks up what they give, and sets its marks. Returns whether its answers are needed.
 */
bool evd_dispute_summary_find(struct evd_call *call, const struct evd_summarisers *all, struct evd_result_study *study,
                              struct evd_study_summaries *summaries);

/** Makes and caches those that are missing. */
void evd_study_summaries_make(struct evd_call *call, const struct evd_summarisers *all,
                              const struct evd_result_study *study, struct evd_study_summaries *summaries);

void evd_study_summaries_append(const struct evd_summarisers *all, const struct evd_result_study *study,
                                const struct evd_study_summaries *summaries);

/** evd_gold_batch_read, without the answers that these do not need. *ret_summaries is by study. */
struct evd_gold_batch evd_gold_batch_read_for(struct evd_call *call, const struct evd_report *report,
                                              const struct evd_summarisers *summarisers, struct evd_gold_cursor cursor,
                                              struct evd_study_summaries **ret_summaries);

/** A digest of `earlier`, the Study and its gold. */
evd_uuid evd_digest_with_study(evd_uuid earlier, const struct evd_result_study *study, struct evd_arena *scratch);

#endif
