/*
 * The ids that findings had up to release 0.8.0: a digest of their sentence. Pure.
 *
 * Dismissals of those releases have only this id, and their daemons look for no other. It changes with every rename, so
 * nothing else may use it. To reword a finding and keep such dismissals, give its case the released words as
 * `old_detail`.
 */
#ifndef EVIDENCED_DOMAIN_OVERVIEW_OLD_FINDING_IDS_H
#define EVIDENCED_DOMAIN_OVERVIEW_OLD_FINDING_IDS_H

#include "evidenced/domain/overview/checklist.h"

/** What the case adds to its finding's old id. With `is_of_group`, that without its study and facts. */
evd_uuid evd_old_case_digest(const struct evd_checklist_case *observed, bool is_of_group);

/** A title "A versus B" that the product made for a summary of findings, in the words of release 0.7.0. */
struct evd_text evd_old_table_title(struct evd_text title, struct evd_arena *arena);

#endif
