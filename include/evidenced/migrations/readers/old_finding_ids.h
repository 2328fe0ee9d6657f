/*
 * The ids that findings had up to release 0.8.0: a digest of their sentence. Pure.
 *
 * Dismissals of those releases have only this id, and their daemons look for no other. It changes with every rename, so
 * nothing else may use it. To reword a finding and keep such dismissals, give its case the released words as
 * `old_detail`.
 *
 * Those releases also grouped the cases that read the same. Records nearly always give the same groups. Where they
 * divide one, its old id still dismisses each part.
 */
#ifndef EVIDENCED_MIGRATIONS_READERS_OLD_FINDING_IDS_H
#define EVIDENCED_MIGRATIONS_READERS_OLD_FINDING_IDS_H

#include "evidenced/domain/overview/checklist.h"

/** Adds a case to its finding's old id, which starts as nil. */
void evd_old_id_add(evd_uuid *old_id, const struct evd_checklist_case *observed);

/** Adds a case to the group that those releases put it in. Returns that group's old id, which later cases change. NULL
 * if the kind is not grouped. */
const evd_uuid *evd_old_groups_add(struct evd_uuid_map *groups, const struct evd_checklist_case *observed);

/** A title "A versus B" that the product made for a summary of findings, in the words of release 0.7.0. */
struct evd_text evd_old_table_title(struct evd_text title, struct evd_arena *arena);

#endif
