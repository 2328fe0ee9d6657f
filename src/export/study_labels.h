/*
 * Unique study labels at the cut, the same in every export: a pass over all studies, one page a run.
 *
 * A study is included if it is in any stage that has a form. Of the studies that are neither included nor tagged, only
 * the number of namesakes is kept in memory.
 */
#ifndef EVIDENCED_SRC_EXPORT_STUDY_LABELS_H
#define EVIDENCED_SRC_EXPORT_STUDY_LABELS_H

#include "evidenced/domain/results/study_label.h"
#include "export/cut.h"

enum { EVD_MOST_LABELLED_STUDIES = 200000 };

/* Carried from run to run. Starts zeroed. */
struct evd_study_labels {
    struct evd_labelled_study *items; /* once complete: unique, and sorted by label */
    size_t count, capacity;
    struct evd_uuid_map namesakes;
    struct evd_study_cursor after;
    bool is_complete;
    bool keeps_gone; /* removed and merged studies are candidates too */
};

/* A study that was listed at the cut. A caller that also needs one that is not included gives it a tag. */
struct evd_label_candidate {
    const struct evd_study *study;
    struct evd_position_facts facts;
    evd_uuid main_report; /* set by a caller that groups the labels */
    bool is_included;
    uint8_t tag;
};

struct evd_label_page {
    const struct evd_workflow *workflow; /* at the cut */
    struct evd_label_candidate *items;
    struct evd_study_batch all; /* the candidates, and the studies between them */
    struct evd_arena *scratch;
    size_t count;
    struct evd_study_cursor after;
    bool has_more;
};

/** For read, until the labels are complete. */
struct evd_label_page evd_study_labels_read(struct evd_call *call, const struct evd_study_labels *labels);

/** For refuse: SizeLimitExceeded past EVD_MOST_LABELLED_STUDIES. */
struct evd_outcome evd_study_labels_refuse(struct evd_call *call, const struct evd_study_labels *labels,
                                           const struct evd_label_page *page);

/** For derive: keep the page's included and tagged studies, in an arena that outlives the run. */
void evd_study_labels_add(struct evd_study_labels *labels, const struct evd_label_page *page, struct evd_arena *arena);

#endif
