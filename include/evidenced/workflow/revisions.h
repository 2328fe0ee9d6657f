/*
 * Reading and writing the revisions of reviewers' answers.
 *
 * A Save stores its revisions in packs, because a record costs the store much more than its bytes do. Every record that
 * refers to a packed revision names the pack too. Where it names none, the revision is a record of its own: so are gold
 * answers, adopted and mapped answers, those too large for a pack, and all that releases before 0.3.0 wrote.
 */
#ifndef EVIDENCED_WORKFLOW_REVISIONS_H
#define EVIDENCED_WORKFLOW_REVISIONS_H

#include "evidenced/domain/sessions/pin_map.h"
#include "evidenced/runtime/call.h"

/* Revisions that were named and not yet fetched. Starts zeroed. */
struct evd_revision_reads {
    struct evd_packed_read *first;
};

/**
 * Name a revision, as EVD_WANT names a record. After the next evd_revisions_fetch on `reads`, *slot points to it, or is
 * NULL when it is not there. pack nil: it is a record of its own.
 */
void evd_revision_want(struct evd_call *call, struct evd_revision_reads *reads, evd_uuid id, evd_uuid pack,
                       const struct evd_annotation_revision **slot);

/** Name the revision of a pin, which points into the map's own pins. */
void evd_revision_want_pinned(struct evd_call *call, struct evd_revision_reads *reads, const struct evd_pin_map *map,
                              const struct evd_pin *pin, const struct evd_annotation_revision **slot);

/** evd_reader_fetch, which also delivers the revisions named in `reads`. */
void evd_revisions_fetch(struct evd_call *call, struct evd_revision_reads *reads);

/* Revisions that a client named by id alone. */
struct evd_revision_search {
    const struct evd_study *study; /* with its aliases; NULL: nothing is found */
    bool is_own;                   /* among the caller's revisions; false: among everybody else's */
    const evd_uuid *ids;           /* a nil id is skipped */
    size_t count;
    const struct evd_annotation_revision **revisions; /* per id; those that are NULL are searched for and filled in */
};

/**
 * Search the packs of a study's versions, newest first, until all revisions are found. Time grows with the study's
 * history, memory does not. Returns for each id the pack it was found in, or nil.
 */
const evd_uuid *evd_revisions_search(struct evd_call *call, struct evd_revision_search search);

/* Writes the revisions of one version. Starts zeroed, except for `version`. */
struct evd_revision_writer {
    evd_uuid version;
    int64_t pack_count; /* the open pack included */
    struct evd_revision_pack open;
    size_t open_bytes;
};

/** Write a revision; borrows its texts until the flush. Returns its pack, or nil if it became a record of its own. */
evd_uuid evd_revision_write(struct evd_call *call, struct evd_revision_writer *writer,
                            struct evd_annotation_revision *revision);

/** Write the open pack. To be called after the last revision. */
void evd_revision_writer_flush(struct evd_call *call, struct evd_revision_writer *writer);

#endif
