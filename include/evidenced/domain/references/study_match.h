/*
 * Decides whether a record is a new study or a match. Pure.
 *
 * An identifier may have several holders. A record matches the one that is the same work (identity_holder.h). Where a
 * title is missing, it matches a sole holder and is ambiguous among several. The matcher remembers its decisions, so
 * later records match earlier ones.
 *
 * A study has one identifier of each kind. Another that a matched record brings is secondary: it leads to the study
 * when none of its holders matches.
 *
 * A record without identifiers matches only a repeat of the whole source record. Records with equal fields share a
 * fingerprint, and are variants when their source digests differ.
 */
#ifndef EVIDENCED_DOMAIN_STUDY_MATCH_H
#define EVIDENCED_DOMAIN_STUDY_MATCH_H

#include "evidenced/base/uuid_map.h"
#include "evidenced/domain/error_codes.h"
#include "evidenced/domain/references/identity_holder.h"
#include "evidenced/migrations/readers/old_references.h"

struct evd_matcher {
    struct evd_uuid_map holders;   /* by identity */
    struct evd_uuid_map secondary; /* likewise */
    struct evd_uuid_map repeats;   /* by fingerprint or variant */
    struct evd_uuid_map stored;    /* by study */
    struct evd_uuid_map primaries; /* by alias: the id of a study that it is merged into */
    bool merges; /* a file import: matches fill in their study, and records without identifiers match by fingerprint */
};

struct evd_match_record {
    /* `study` is its id if it is added. `former_title_key` is that of the title as earlier releases read it. */
    struct evd_identity_holder holder;
    evd_uuid identities[EVD_STUDY_IDENTIFIERS];            /* nil: none */
    evd_uuid fingerprint, variant;                         /* nil: it has an identifier */
    evd_uuid former_fingerprints[EVD_FORMER_FINGERPRINTS]; /* nil: none */
    int64_t digest;                                        /* of the source record; 0: unknown */
    bool is_export;
};

struct evd_match {
    enum evd_row_result result; /* added, matched or refused */
    enum evd_error_code code;   /* the refusal or the warning */
    evd_uuid study;             /* nil when refused */
    unsigned withheld;          /* identifiers that the matched study must not take */
    unsigned secondary;         /* identifiers that become secondary ones of the matched study */
    bool is_stored;             /* matched to a loaded study rather than to an earlier record */
    bool has_warning;
};

void evd_matcher_init(struct evd_matcher *matcher, struct evd_arena *arena, size_t record_count, bool merges);

/** Add the stored holders of an identity, unless the matcher knows that key already. Copies. */
void evd_matcher_load(struct evd_matcher *matcher, evd_uuid key, const struct evd_identity_holder *holders,
                      size_t count);

/** Add a stored study to those that the identity is a secondary identifier of. Copies. */
void evd_matcher_load_secondary(struct evd_matcher *matcher, evd_uuid key, const struct evd_identity_holder *holder);

/** Add a stored fingerprint and its study, unless the matcher knows that key already. Copies. */
void evd_matcher_load_repeat(struct evd_matcher *matcher, const struct evd_study_fingerprint *fingerprint,
                             const struct evd_identity_holder *holder);

/** Note the study's primary and aliases, so that their identifiers do not count as those of two studies. Copies. */
void evd_matcher_load_merges(struct evd_matcher *matcher, const struct evd_study *study);

/** Decide on the next record, whose keys were loaded. */
struct evd_match evd_matcher_match(struct evd_matcher *matcher, const struct evd_match_record *record);

#endif
