/*
 * Whether two records describe the same publication.
 *
 * A false merge loses a study, so a title never suffices: a certain pair also agrees on where it was published.
 */
#ifndef EVIDENCED_DOMAIN_DUPLICATE_H
#define EVIDENCED_DOMAIN_DUPLICATE_H

#include "evidenced/domain/references/reference_features.h"

enum evd_duplicate_verdict { EVD_DUPLICATE_NO, EVD_DUPLICATE_PROBABLE, EVD_DUPLICATE_CERTAIN };

struct evd_duplicate_evidence {
    enum evd_duplicate_verdict verdict;
    unsigned agree, differ; /* sets of fields; one that a record lacks is in neither */
    int title_similarity;   /* per cent */
    bool conflicts;         /* they must not end in one study automatically, even through a third record */
};

/** Symmetric. */
struct evd_duplicate_evidence evd_duplicate_compare(const struct evd_reference_features *a,
                                                    const struct evd_reference_features *b);

/** A cheap test that rules out most pairs which are not duplicates. */
bool evd_duplicate_is_possible(const struct evd_reference_features *a, const struct evd_reference_features *b);

/**
 * May two groups of merged records be joined automatically? One pair across them must be certain and none may
 * conflict, so that a sparse record cannot join a conference abstract to its paper.
 */
bool evd_duplicate_groups_match(const struct evd_reference_features *a, size_t a_count,
                                const struct evd_reference_features *b, size_t b_count);

/** The JSON names of a set of fields. */
struct evd_texts evd_duplicate_field_names(unsigned fields, struct evd_arena *arena);

/** The key of the pair of two studies, in either order. */
evd_uuid evd_pair_id(evd_uuid a, evd_uuid b);

#endif
