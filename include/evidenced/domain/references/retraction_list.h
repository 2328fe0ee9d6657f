/* The server's copy of the Retraction Watch database: how a file adds to it, and what it says about a paper. Pure. */
#ifndef EVIDENCED_DOMAIN_RETRACTION_LIST_H
#define EVIDENCED_DOMAIN_RETRACTION_LIST_H

#include "evidenced/records/dictionary.h"

enum { EVD_RETRACTION_SHARDS = 16384 };

/** The key of a normalised DOI or PMID in the list. Nil for an empty one. */
evd_uuid evd_listed_paper(enum evd_identity_kind kind, struct evd_text normal);

/** The key of a title in the list. Nil for one of fewer than four words, which too many papers share. */
evd_uuid evd_listed_title(struct evd_text title, struct evd_arena *scratch);

size_t evd_retraction_shard_of(evd_uuid paper);
evd_uuid evd_retraction_shard_id(size_t shard);
evd_uuid evd_retraction_list_id(void);

struct evd_file_notice {
    struct evd_listed_notice notice;
    bool is_counted; /* a row gives up to three, and counts once if it has an identifier */
    bool is_of_title;
    struct evd_file_notice *next;
};

/* A file's notices, by shard. */
struct evd_retraction_file {
    struct evd_file_notice *shards[EVD_RETRACTION_SHARDS];
    struct evd_uuid_map *records; /* its Record IDs */
    int64_t rows, unidentified, unreadable;
    struct evd_text newest_date;
    bool has_titles;
};

void evd_retraction_file_init(struct evd_retraction_file *file, struct evd_arena *arena);

/**
 * Adds a row. Of `notice`, it reads the members about the notice itself. `paper` has the identifiers, the title, the
 * journal, the year and, in `authors`, the first author. A notice dated after `today` does not date the file.
 * Copies the texts.
 */
void evd_retraction_file_add(struct evd_retraction_file *file, struct evd_listed_notice notice,
                             const struct evd_study_row *paper, struct evd_text today, struct evd_arena *arena,
                             struct evd_arena *scratch);

enum evd_retraction_fit {
    EVD_RETRACTIONS_FIT,
    EVD_RETRACTIONS_FEWER, /* by more than 1 in 100: a file that was cut between two rows shows in no other way */
    EVD_RETRACTIONS_OLDER
};

/** May the file follow the loaded list, which may be NULL? */
enum evd_retraction_fit evd_retraction_file_fit(const struct evd_retraction_file *file,
                                                const struct evd_retraction_list *list);

/**
 * A sentence if a list is too small or too old to be the whole database as of its load, and otherwise empty. A first
 * file that was cut between two rows shows in no other way.
 */
struct evd_text evd_retraction_list_warning(int64_t rows, struct evd_text newest_date, int64_t loaded_at_ms);

struct evd_shard_change {
    struct evd_retraction_shard shard;
    int64_t added, changed; /* rows */
    bool is_changed, is_too_large;
};

/**
 * A shard with the file's notices. A notice that the file lacks stays. One that the file now gives to another paper
 * becomes `misplaced`, which takes its mark away. `stored` may be NULL.
 */
struct evd_shard_change evd_retraction_shard_merge(const struct evd_retraction_shard *stored,
                                                   const struct evd_retraction_file *file, size_t shard,
                                                   struct evd_arena *arena);

/**
 * The `retraction` and `concern` that the list gives a paper. A reinstatement ends those up to its date. False if the
 * list does not name the paper. Under a PMID, `doi` is the DOI that the list gives beside it. `shard` may be NULL.
 */
bool evd_listed_marks(const struct evd_retraction_shard *shard, evd_uuid paper, struct evd_arena *arena,
                      struct evd_study_row *ret_marks);

/** Did a corrected version come with the paper's latest retraction? `shard` may be NULL. */
bool evd_listed_is_replaced(const struct evd_retraction_shard *shard, evd_uuid paper);

/**
 * The retracted paper under this key of a title whose year is unknown or within one of `year`, which may be 0. NULL if
 * there is none, or if it was reinstated. In the arena.
 */
struct evd_retraction_match *evd_listed_match(const struct evd_retraction_shard *shard, evd_uuid title, int64_t year,
                                              struct evd_arena *arena);

/** Has this `retraction` or `concern` the form that the list gives? An old mark has no other sign of its source.
 */
bool evd_mark_is_listed(struct evd_text mark);

/** Is it removed, or excluded by any screening? */
bool evd_study_has_left(const struct evd_study *study);

/** Has it an inclusion or final answers, and is neither excluded nor removed? */
bool evd_study_is_included_so_far(const struct evd_study *study);

/** Are the leads told of its retraction? Also of one that left with final answers: a version may hold it. */
bool evd_retraction_is_news(const struct evd_study *study);

#endif
