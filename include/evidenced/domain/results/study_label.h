/* The short name of a study in tables and figures, such as "Aronson 1948" or "Comstock 1976b". Pure. */
#ifndef EVIDENCED_DOMAIN_STUDY_LABEL_H
#define EVIDENCED_DOMAIN_STUDY_LABEL_H

#include "evidenced/records/dictionary.h"

/**
 * The first author's surname and the year, or "n.d.", in the arena. Without authors, the custom id or the start of the
 * title stands in. A name that has no comma or initial to show its surname is kept whole.
 */
struct evd_text evd_study_label(const struct evd_study *study, struct evd_arena *arena);

struct evd_labelled_study {
    evd_uuid id, main_report; /* nil unless it is linked to one */
    struct evd_text label;
    uint32_t order; /* in which the studies were added */
    bool is_included;
    uint8_t tag; /* the caller's */
};

/**
 * Sort the studies by label, ignoring case and accents, and make the labels unique, ignoring ASCII case: namesakes get
 * a, b, … z, aa in the order they were added. Included studies come first and are lettered among themselves, so that
 * their labels do not depend on which others are in the list. New labels are in the arena.
 */
void evd_study_labels_make_unique(struct evd_labelled_study *studies, size_t count, struct evd_arena *arena);

/**
 * After that, give each linked report the label of its main report, and move it behind that. One whose main report is
 * not in the list with the same tag stays as it is. Overwrites `order`.
 */
void evd_study_labels_group(struct evd_labelled_study *studies, size_t count, struct evd_arena *scratch);

#endif
