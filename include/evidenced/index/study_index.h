/*
 * The study index: one SQLite file per project, local to this process, for search, filters, sorting and counts.
 *
 * It is derived from the store, and workflow/study_feed.h says how it follows it. One job writes it. A query brings the
 * changes that the file lacks, which apply to that query alone. A damaged file is deleted and then counts as empty.
 *
 * Thread-safe: callers take turns at a project's file, except to match a query's text, which can take seconds.
 * Nothing here allocates from a caller's arena, so nothing jumps.
 */
#ifndef EVIDENCED_INDEX_STUDY_INDEX_H
#define EVIDENCED_INDEX_STUDY_INDEX_H

#include "evidenced/domain/studies/feed.h"
#include "evidenced/domain/studies/listing.h"

struct evd_study_index;

enum evd_index_status {
    EVD_INDEXED_OK,
    EVD_INDEXED_OUTDATED, /* the file no longer has the progress that the caller read */
    EVD_INDEXED_TIMEOUT,
    EVD_INDEXED_FULL,
    EVD_INDEXED_FAILED
};

/* One use of a project's file. The timeout covers the wait for a turn and a query, but not an update. */
struct evd_index_access {
    struct evd_study_index *index;
    evd_uuid project;
    int64_t timeout_ms;
    bool is_paced; /* an update or a commit writes in small steps, so that the store's commits can pass */
};

/* What one record says about a study. A citation adds its facets; the others replace those of their feed. */
struct evd_index_change {
    enum evd_feed feed; /* never EVD_FEED_STAGES */
    evd_uuid id;
    const struct evd_study *study; /* only for EVD_FEED_STUDIES */
    struct evd_uuids facets;
};

struct evd_index_changes {
    struct evd_feed_progress base; /* what the file must have; a nil generation stands for an empty file */
    struct evd_index_change *items;
    size_t count;
    bool has_gap; /* for a query: some changes are missing, so it need not see all of `base` either */
};

enum { EVD_INDEX_CONDITIONS = 11 };

struct evd_index_hit {
    evd_uuid id;
    size_t key_bytes;
    char key[EVD_SORT_KEY_BYTES];
};

struct evd_index_query {
    struct evd_text match; /* an FTS5 expression; bytes NULL: every study; empty: none */
    struct evd_uuids also; /* studies that count as matching it */
    bool is_removed;       /* removed studies instead of the others */
    struct evd_facet_condition conditions[EVD_INDEX_CONDITIONS]; /* on the facets of a study and its aliases */
    size_t condition_count;
    enum evd_study_sort sort;
    bool descending, counts;
    struct evd_index_hit after; /* a nil id: from the start */
    size_t limit;
};

struct evd_index_result {
    struct evd_index_hit *hits; /* the caller's, with room for the limit */
    size_t count;
    int64_t total; /* of all pages, if the query counts */
};

/** The files go in `index` below `data`, which is copied. NULL: there are none, and nothing may update it. */
struct evd_study_index *evd_study_index_open(const char *data, uint64_t free_bytes_floor);
void evd_study_index_close(struct evd_study_index *index);
bool evd_study_index_has_files(const struct evd_study_index *index);

/** All zero for a file that is missing or unreadable. Fails only by a timeout. */
enum evd_index_status evd_study_index_progress(struct evd_index_access access, struct evd_feed_progress *ret_progress);

/** Stores the changes together with the progress. The commit may wait for later updates. */
enum evd_index_status evd_study_index_update(struct evd_index_access access, const struct evd_index_changes *changes,
                                             const struct evd_feed_progress *progress);
enum evd_index_status evd_study_index_commit(struct evd_index_access access);

/** Runs the query as if the changes were stored. */
enum evd_index_status evd_study_index_find(struct evd_index_access access, const struct evd_index_changes *changes,
                                           const struct evd_index_query *query, struct evd_index_result *result);

/** Deletes the project's file, unless the wait for it times out. */
void evd_study_index_remove(struct evd_index_access access);

/** The project of each file. Stores at most `most`, and returns how many there are. */
size_t evd_study_index_list(struct evd_study_index *index, size_t most, evd_uuid *ret_projects);

/** Closes the files that nobody used since the last call. */
void evd_study_index_close_idle(struct evd_study_index *index);

struct evd_index_metrics {
    uint64_t size_bytes;                     /* as of the last evd_study_index_list */
    uint64_t indexed_records, damaged_files; /* since the start */
};
struct evd_index_metrics evd_study_index_metrics(const struct evd_study_index *index);

#endif
