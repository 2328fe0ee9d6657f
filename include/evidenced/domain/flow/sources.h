/*
 * The sources that found a study. Pure.
 *
 * This is the PRISMA flow's rule for one study: every record of a search counts. A record of an update, of a repeated
 * file or of an undone import does not, unless it added the study and no search found that. A record that came with an
 * imported review never counts.
 */
#ifndef EVIDENCED_DOMAIN_FLOW_SOURCES_H
#define EVIDENCED_DOMAIN_FLOW_SOURCES_H

#include "evidenced/records/dictionary.h"

/* An import as a source of records. */
struct evd_source_import {
    evd_uuid id;          /* nil: it stands for the studies that were added without an import */
    struct evd_text name; /* as the flow prints it */
    struct evd_name type; /* a source_type */
    int64_t requested_at;
    int64_t further_records; /* that the flow counts for it as a search, besides the studies that it added */
    evd_uuid digest;         /* of its file; nil: unknown */
    evd_uuid repeats;        /* the import of the same file and source that counts in its place; nil: none */
    bool is_named, is_search;
    bool counts_once;      /* see repeated_files.h */
    bool is_refused;       /* by now, whatever the time that was asked for */
    bool is_undone;        /* or rolled back */
    bool is_being_undone;  /* its undo had not ended */
    bool is_undone_since;  /* as in evd_undo_state */
    bool has_lost_records; /* an undo has deleted at least some */
    /* The undo or rollback whose rows list the studies that it kept. NULL if it kept none. */
    const struct evd_operation *kept_by;
};

/* How far an import was undone at a time. It is undone from the start of an undo, until that is stopped. */
struct evd_undo_state {
    const struct evd_operation *undo; /* the one that the import named then; NULL if it was not undone */
    bool is_running;                  /* that undo had not ended */
    bool was_stopped;                 /* an undo had been stopped before */
    bool is_undone_since; /* it was not undone then, and a later undo or rollback may have deleted its records */
};

/** undos: borrowed, in any order. The one that the import names, and each that was stopped. Others change nothing. */
struct evd_undo_state evd_undo_state_at(const struct evd_operation *import, const struct evd_operation *const *undos,
                                        size_t count, int64_t end_ms);

/**
 * The import in that state. Borrows all the records.
 *
 * import   NULL for the studies that were added without one
 * source   NULL unless its source was given a type or changed
 */
struct evd_source_import evd_source_import_of(const struct evd_operation *import,
                                              const struct evd_import_source *source, struct evd_undo_state state);

/** Takes the imports, oldest first, that repeat an earlier one's file and source for no searches. */
void evd_source_imports_mark_repeats(struct evd_source_import *imports, size_t count, struct evd_arena *scratch);

/** Changes the imports to what they will be once `undone` is undone: its first repeat counts in its place. */
void evd_source_imports_foresee_undo(struct evd_source_import *imports, size_t count, evd_uuid undone);

/** False for an import whose undo has ended and kept nothing. */
bool evd_source_import_may_count(const struct evd_source_import *import);

/** Do two names mean one source? Case and spacing are ignored. */
bool evd_source_names_agree(struct evd_text a, struct evd_text b, struct evd_arena *scratch);

/** The citation with the study that it belonged to at `end_ms`. */
struct evd_citation evd_citation_at(const struct evd_citation *citation, int64_t end_ms);

/* One imported record of a study, or of a duplicate that was merged into it. */
struct evd_found_record {
    const struct evd_citation *citation;
    const struct evd_source_import *import;
    bool is_counted;
};

struct evd_found_records {
    struct evd_found_record *items;
    size_t count;
};

/** Sets `is_counted` in all the records of a study that is not merged into another. */
void evd_found_records_mark(struct evd_found_records records, evd_uuid study);

/** Is the study counted under this import only because no search found it? */
bool evd_found_records_rest_on(struct evd_found_records records, evd_uuid import);

/** The names of the sources of the counted records, each once and sorted. In the arena. */
struct evd_texts evd_found_records_sources(struct evd_found_records records, struct evd_arena *arena);

#endif
