/*
 * Whether two references are one publication: the one table for imports, duplicate searches, moving in and files.
 *
 * A false merge loses a study, so a title never suffices: a certain pair also agrees on where it was published.
 */
#ifndef EVIDENCED_DOMAIN_DUPLICATE_H
#define EVIDENCED_DOMAIN_DUPLICATE_H

#include "evidenced/domain/references/comparison.h"

enum evd_duplicate_verdict { EVD_DUPLICATE_NO, EVD_DUPLICATE_PROBABLE, EVD_DUPLICATE_CERTAIN };

enum evd_match_use {
    EVD_MATCH_IMPORT,
    EVD_MATCH_SEARCH,
    EVD_MATCH_ROW, /* from another tool */
    EVD_MATCH_FILE /* the words in a file's name */
};

enum evd_duplicate_verdict evd_duplicate_verdict_of(struct evd_reference_pair pair, enum evd_match_use use);

/**
 * May two groups of merged records be joined automatically? One pair across them must be certain and none may
 * conflict, so that a sparse record cannot join a conference abstract to its paper.
 */
bool evd_duplicate_groups_match(const struct evd_reference_features *a, size_t a_count,
                                const struct evd_reference_features *b, size_t b_count);

/** The JSON names of the fields among a set of facts. */
struct evd_texts evd_duplicate_field_names(unsigned fields, struct evd_arena *arena);

/** The key of the pair of two studies, in either order. */
evd_uuid evd_pair_id(evd_uuid a, evd_uuid b);

#endif
