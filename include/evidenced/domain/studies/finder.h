/*
 * Finds the study that a row from another tool is about. Pure.
 *
 * An import asks whether two records are one publication. Here the study is expected to exist, and a row says only
 * enough to name it, so a unique title suffices. duplicate.h has the rules.
 */
#ifndef EVIDENCED_DOMAIN_FINDER_H
#define EVIDENCED_DOMAIN_FINDER_H

#include "evidenced/base/uuid_map.h"
#include "evidenced/records/dictionary.h"

/* The labels in which a study keeps what another tool called it. */
#define EVD_LABEL_COVIDENCE   "Covidence #"
#define EVD_LABEL_EXTERNAL_ID "External ID"
#define EVD_LABEL_STUDY_NAME  "Study ID" /* such as "Lund 2020" */

/** What the file called a study that was moved in, or imported with its review. Otherwise empty. Borrows. */
struct evd_text evd_study_given_name(const struct evd_study *study);

enum { EVD_FINDER_CANDIDATES = 5 };

struct evd_finder {
    struct evd_uuid_map by_id, by_key;
};

struct evd_found {
    bool is_certain;            /* then there is one study */
    bool is_only_similar;       /* none of them matches, so the row may be a new study */
    bool is_weak;               /* certain, but only by an author and year or a short title, which a namesake has too */
    bool is_only_name_in_stage; /* weak, but by a name that fits one study of the stage, and otherwise only excluded
                                   ones */
    bool is_excluded;           /* screening has excluded them. A weak match is then not certain */
    bool has_copy;              /* with `is_new`: a study has exactly the row's fields */
    size_t count;
    evd_uuid studies[EVD_FINDER_CANDIDATES]; /* a merged study is given as its primary */
};

/** The finder lives in the arena, and takes about 1.2 KiB for a usual study. `scratch` below may be reset at any time.
 */
void evd_finder_init(struct evd_finder *finder, struct evd_arena *arena);

/** Add a study of the project. Copies. */
void evd_finder_add_study(struct evd_finder *finder, const struct evd_study *study, struct evd_arena *scratch);

/* Where a study is for the stage that is being loaded. Of studies that fit a row equally, the first kind is taken. */
enum evd_finder_standing { EVD_FINDER_IN_STAGE, EVD_FINDER_OUTSIDE, EVD_FINDER_EXCLUDED };

/** A study is in the stage until this says otherwise. An unknown study is ignored. */
void evd_finder_set_standing(struct evd_finder *finder, evd_uuid study, enum evd_finder_standing standing);

/** Add another tool's id for a study. An unknown study is ignored. */
void evd_finder_add_external_id(struct evd_finder *finder, evd_uuid study, struct evd_text id);

/** Add a row that is about to be imported, under a unique id. It is found only by rows that differ in no field. */
void evd_finder_add_row(struct evd_finder *finder, const struct evd_study *row, struct evd_arena *scratch);

/** Let later rows with this row's Covidence number find the study that it found. Copies. */
void evd_finder_add_match(struct evd_finder *finder, const struct evd_study *row, const struct evd_found *found,
                          struct evd_arena *scratch);

/** Takes a missing author and year from the study's name, such as "Lund 2020b". True if a letter follows the year. */
bool evd_finder_read_name(struct evd_study *study, struct evd_arena *scratch);

/** The row's title, or else its name, or its authors and year. May borrow from the row. */
struct evd_text evd_finder_describe_row(const struct evd_study *row, struct evd_arena *arena);

/**
 * The studies that fit the row's fields and labels best. Its identifiers are normalised.
 *
 * is_new   the user says that the row is a new study. A weak match is then only similar, unless it has exactly the
 *          row's fields, as the study that was imported from the row does.
 */
struct evd_found evd_finder_find(const struct evd_finder *finder, const struct evd_study *row, bool is_new,
                                 struct evd_arena *scratch);

/** For a row that finds nothing: its first author's studies of the year before or after. Never certain. */
struct evd_found evd_finder_find_near_year(const struct evd_finder *finder, const struct evd_study *row,
                                           struct evd_arena *scratch);

/** In a row that has only a name without a year, and the year beside it, take the name as its authors. */
void evd_finder_join_name_and_year(struct evd_study *row, struct evd_arena *scratch);

#endif
