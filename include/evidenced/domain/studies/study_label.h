/* The short name of a study in tables and figures, such as "Aronson 1948" or "Comstock 1976b". Pure. */
#ifndef EVIDENCED_DOMAIN_STUDIES_STUDY_LABEL_H
#define EVIDENCED_DOMAIN_STUDIES_STUDY_LABEL_H

#include "evidenced/base/uuid_map.h"
#include "evidenced/records/dictionary.h"

#define EVD_SCHEMA_FILE "domain/studies/printed_labels.def"
#include "evidenced/records/schema_declare.h"
#undef EVD_SCHEMA_FILE

/**
 * The first author's surname and the year, or "n.d.", in the arena. Without authors, the custom id or the start of the
 * title stands in. A group's name is kept whole, and a name that ends in its year gets no second one. A study that
 * was imported with its review keeps the label that it had there, and one that was moved in as "Lund 2020b" its letter.
 * Two studies can have the same. A register tells them apart.
 */
struct evd_text evd_study_label(const struct evd_study *study, struct evd_arena *arena);

/** The label in old saved versions, which gave "Lund 2020 left" a second year. Empty for any other kind of name. */
struct evd_text evd_study_former_label(const struct evd_study *study, struct evd_arena *arena);

/** The part of a label before the year. Borrows from the study. */
struct evd_text evd_study_short_name(const struct evd_study *study);

/** Has the name a word such as "Group" or "Ministry", so that it is no person's? */
bool evd_author_is_group(struct evd_text name);

/* Namesakes get their letters in this order, so that records which are in no paper take none from those that are. */
enum evd_label_rank { EVD_LABEL_IN_FORM, EVD_LABEL_SCREENED_IN, EVD_LABEL_OTHER, EVD_LABEL_GONE };

struct evd_labelled_study {
    evd_uuid id, main_report; /* nil unless it is linked to one */
    struct evd_text label;
    enum evd_label_rank rank;
    bool is_imported; /* so it keeps its label, unless a version or a study of a better rank has that */
    uint8_t tag;      /* the caller's */
    /* The rest is the register's. */
    char own_letter; /* after the label's year; it keeps this if it is free; 0: none */
    bool is_lettered;
    uint32_t order; /* among its namesakes of that rank that keep no label */
    const struct evd_namesakes *namesakes;
    const struct evd_taken_letter *printed; /* NULL unless a version printed its label */
    const struct evd_label_claim *claim;    /* to the label that it came with; may be NULL */
};

/* The labels of one project. */
struct evd_label_register {
    struct evd_uuid_map namesakes;
    struct evd_taken_letter *taken;
    size_t taken_count;
};

/**
 * `printed` are the labels that saved versions have printed. Such a label stays with its study for as long as the
 * study's author and year do, and no other study ever gets it. Keeps no pointer into `printed`.
 */
void evd_label_register_init(struct evd_label_register *labels, const struct evd_printed_labels *printed,
                             size_t expected_count, struct evd_arena *arena);

/**
 * Label the study in the arena, and count it under that label, ignoring ASCII case and its own letter. Call it for
 * every study of the project in the order they were added, so that a letter does not depend on which studies an export
 * lists.
 */
struct evd_labelled_study evd_label_register_add(struct evd_label_register *labels, const struct evd_study *study,
                                                 enum evd_label_rank rank, struct evd_arena *arena);

/** The same for a study that has its id, label and rank. */
void evd_study_label_count(struct evd_label_register *labels, struct evd_labelled_study *study,
                           struct evd_arena *scratch);

/** Without counting: the label that a version printed for the study, or else its evd_study_label. In the arena. */
struct evd_text evd_study_printed_label(struct evd_label_register *labels, const struct evd_study *study,
                                        struct evd_arena *arena);

/**
 * After that, give namesakes those of a, b, … z, aa that no study keeps, after their year. Sort any of the studies by
 * label, ignoring case and accents. An "a" is left out if its study is alone in its rank. New labels are in the arena.
 */
void evd_study_labels_make_unique(struct evd_labelled_study *studies, size_t count, struct evd_arena *arena);

/** Append the studies' final labels, except those that `printed` or an earlier study has. Borrows the texts. */
void evd_printed_labels_add(struct evd_printed_labels *printed, const struct evd_labelled_study *studies, size_t count,
                            struct evd_arena *arena);

/**
 * After that, give each linked report the label of its main report, and move it behind that. One whose main report is
 * not in the list with the same tag stays as it is. Overwrites `order`.
 */
void evd_study_labels_group(struct evd_labelled_study *studies, size_t count, struct evd_arena *scratch);

#endif
