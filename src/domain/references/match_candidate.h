/* What the matcher remembers, for study_match.c and the reader of old references. */
#ifndef EVIDENCED_SRC_DOMAIN_REFERENCES_MATCH_CANDIDATE_H
#define EVIDENCED_SRC_DOMAIN_REFERENCES_MATCH_CANDIDATE_H

#include "evidenced/domain/references/study_match.h"

struct candidate {
    struct evd_identity_holder keys;
    bool is_stored;
};

struct repeat {
    struct candidate *study;
    int64_t digest;
    bool is_legacy, is_export;
};

/** The study that an earlier release made of the record, unless it has since got a value that the release left out. */
struct candidate *evd_matcher_find_former_repeat(const struct evd_matcher *matcher,
                                                 const struct evd_match_record *record);

#endif
