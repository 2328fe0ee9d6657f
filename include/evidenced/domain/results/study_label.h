/* The short name of a study in tables and figures, such as "Aronson 1948" or "Comstock 1976b". Pure. */
#ifndef EVIDENCED_DOMAIN_STUDY_LABEL_H
#define EVIDENCED_DOMAIN_STUDY_LABEL_H

#include "evidenced/base/uuid_map.h"
#include "evidenced/records/dictionary.h"

/**
 * The first author's surname and the year, or "n.d.", in the arena. Without authors, the custom id or the start of the
 * title stands in. A group's name is kept whole, and a name that ends in its year gets no second one. A study that
 * was imported with its review keeps the label that it had there.
 */
struct evd_text evd_study_label(const struct evd_study *study, struct evd_arena *arena);

/** The part of that label before the year. Borrows from the study. */
struct evd_text evd_study_short_name(const struct evd_study *study);

/* Namesakes get their letters in this order, so that records which are in no paper take none from those that are. */
enum evd_label_rank { EVD_LABEL_IN_FORM, EVD_LABEL_SCREENED_IN, EVD_LABEL_OTHER, EVD_LABEL_GONE };

struct evd_labelled_study {
    evd_uuid id, main_report; /* nil unless it is linked to one */
    struct evd_text label;
    enum evd_label_rank rank;
    uint32_t order;            /* among its namesakes of that rank */
    const uint32_t *namesakes; /* their number by rank, with this one */
    uint8_t tag;               /* the caller's */
};

/**
 * Count the study under its label, ignoring ASCII case, and set `order` and `namesakes`. Call it for every study of the
 * project in the order they were added, so that a letter does not depend on which studies an export lists.
 */
void evd_study_label_count(struct evd_uuid_map *counts, struct evd_labelled_study *study, struct evd_arena *scratch);

/**
 * After that, sort any of the studies by label, ignoring case and accents, and give namesakes a, b, … z, aa. The first
 * gets no letter if it is alone in its rank. New labels are in the arena.
 */
void evd_study_labels_make_unique(struct evd_labelled_study *studies, size_t count, struct evd_arena *arena);

/**
 * After that, give each linked report the label of its main report, and move it behind that. One whose main report is
 * not in the list with the same tag stays as it is. Overwrites `order`.
 */
void evd_study_labels_group(struct evd_labelled_study *studies, size_t count, struct evd_arena *scratch);

#endif
