/* What an identifier's record keeps of a study, so that an import can compare (duplicate.h) without reading it. Pure.
 */
#ifndef EVIDENCED_DOMAIN_IDENTITY_HOLDER_H
#define EVIDENCED_DOMAIN_IDENTITY_HOLDER_H

#include "evidenced/domain/references/study_fields.h"
#include "evidenced/domain/references/title.h"

/** What matching needs to know about a study. The texts are in the arena, or borrowed from the study. */
struct evd_identity_holder evd_identity_holder_of(const struct evd_study *study, struct evd_arena *arena);

/**
 * How their titles agree, or EVD_TITLE_DIFFERENT when pages or authors show two works. Symmetric.
 *
 * field  the bit of the identifier that they share. A PMID or OpenAlex id names one work, so only titles count.
 */
enum evd_title_match evd_identity_holders_compare(const struct evd_identity_holder *a,
                                                  const struct evd_identity_holder *b, unsigned field);

/** Is the study among the identity's holders? */
bool evd_identity_is_held_by(const struct evd_study_identity *identity, evd_uuid study);

/** Do two records have one DOI, although an import would keep them apart? */
bool evd_records_share_only_doi(const struct evd_study_row *a, const struct evd_study_row *b, struct evd_arena *arena);

#endif
