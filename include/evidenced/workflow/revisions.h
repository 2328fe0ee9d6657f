/*
 * Reading and writing the revisions of reviewers' answers.
 *
 * A Save stores several revisions in one record, a *pack*, because each record has a large fixed cost in the store.
 * Every reference to a packed revision includes the pack's id. A reference without one means that the revision is a
 * record of its own. That holds for gold answers, adopted and mapped answers, revisions too large for a pack, and
 * everything written before there were packs.
 */
#ifndef EVIDENCED_WORKFLOW_REVISIONS_H
#define EVIDENCED_WORKFLOW_REVISIONS_H

#include "evidenced/domain/sessions/pin_map.h"
#include "evidenced/runtime/call.h"

/* Revisions that were requested and not yet fetched. Starts zeroed. */
struct evd_revision_reads {
    struct evd_packed_read *first;
};

/**
 * Request a revision, as EVD_WANT requests a record. After the next evd_revisions_fetch on `reads`, *slot points to it,
 * or is NULL if it does not exist. `pack` is nil for a revision that is a record of its own.
 */
void evd_revision_want(struct evd_call *call, struct evd_revision_reads *reads, evd_uuid id, evd_uuid pack,
                       const struct evd_annotation_revision **slot);

/** Request a revision that is a record of its own, as a final answer's always is. evd_reader_fetch fills the slot. */
void evd_revision_want_unpacked(struct evd_call *call, evd_uuid id, const struct evd_annotation_revision **slot);

/** Request the revision that `pin` refers to. `pin` must point into the pins of `map`, and not be a copy. */
void evd_revision_want_pinned(struct evd_call *call, struct evd_revision_reads *reads, const struct evd_pin_map *map,
                              const struct evd_pin *pin, const struct evd_annotation_revision **slot);

/** Fetch the packs of the maps, up to so many answers, so that requests for their revisions need no round trip. */
void evd_revision_packs_prefetch(struct evd_call *call, const struct evd_pin_map *const *maps, size_t count,
                                 size_t most_answers);

/** Like evd_reader_fetch, and also fills the slots of the revisions requested in `reads`. */
void evd_revisions_fetch(struct evd_call *call, struct evd_revision_reads *reads);

/* A search for revisions whose packs are unknown, because a client sent only their ids. */
struct evd_revision_search {
    const struct evd_study *study; /* its aliases are searched too; NULL finds nothing */
    bool is_own;                   /* true: search the caller's revisions; false: everybody else's */
    const evd_uuid *ids;           /* a nil id is skipped */
    size_t count;
    const struct evd_annotation_revision **revisions; /* per id; those that are NULL are searched for and filled in */
};

/**
 * Search the packs of a study's versions, newest first, until all revisions are found. Time grows with the study's
 * history, memory does not. Returns for each id the pack it was found in, or nil.
 */
const evd_uuid *evd_revisions_search(struct evd_call *call, struct evd_revision_search search);

/* Packs and writes the revisions of one session version. Starts zeroed, except for `version`. */
struct evd_revision_writer {
    evd_uuid version;
    int64_t pack_count; /* the open pack included */
    struct evd_revision_pack open;
    size_t open_bytes;
};

/** Write a revision; borrows its texts until the flush. Returns its pack, or nil if it became a record of its own. */
evd_uuid evd_revision_write(struct evd_call *call, struct evd_revision_writer *writer,
                            struct evd_annotation_revision *revision);

/** Write a revision as a record of its own. */
void evd_revision_write_unpacked(struct evd_call *call, struct evd_annotation_revision *revision);

/** Write the open pack. To be called after the last revision. */
void evd_revision_writer_flush(struct evd_call *call, struct evd_revision_writer *writer);

#endif
