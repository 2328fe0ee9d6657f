/*
 * The ids that findings had up to release 0.8.0: a digest of their sentence. Pure.
 *
 * Dismissals of those releases have only this id, and their daemons look for no other. It changes with every rename, so
 * nothing else may use it. To reword a finding and keep such dismissals, give its case the released words as
 * `old_detail`.
 *
 * Those releases also grouped the cases that read the same. Records nearly always give the same groups. Where they
 * divide one, its old id still dismisses each part.
 *
 * Release 0.9.0 stored the *old key*, which lacks a case's `problems`. Its record does not say which problem was seen,
 * so it covers any that has the same reason, until somebody reopens it.
 */
#ifndef EVIDENCED_MIGRATIONS_READERS_OLD_FINDING_IDS_H
#define EVIDENCED_MIGRATIONS_READERS_OLD_FINDING_IDS_H

#include "evidenced/domain/overview/checklist.h"

/** Adds a case to its finding's old id and old key, which start as nil. `key` is the case's without its problems. */
void evd_old_ids_add(struct evd_finding_ids *ids, const struct evd_checklist_case *observed, evd_uuid key);

/** Adds a case to the group that those releases put it in. Returns that group's old id, which later cases change. NULL
 * if the kind is not grouped. */
const evd_uuid *evd_old_groups_add(struct evd_uuid_map *groups, const struct evd_checklist_case *observed);

/** A title "A versus B" that the product made for a summary of findings, in the words of release 0.7.0. */
struct evd_text evd_old_table_title(struct evd_text title, struct evd_arena *arena);

#endif
