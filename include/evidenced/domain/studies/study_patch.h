/* Patches of a study's fields and external decisions, and the hashes that prove what a patch did. Pure. */
#ifndef EVIDENCED_DOMAIN_STUDY_PATCH_H
#define EVIDENCED_DOMAIN_STUDY_PATCH_H

#include "evidenced/base/arena.h"
#include "evidenced/domain/references/study_fields.h"

/** SHA-256 of the study's BSON without its version, stamp, maintenance counters and locks. */
struct evd_text evd_study_content_hash(const struct evd_study *study, struct evd_arena *arena);

/** SHA-256 of the bibliographic fields and external decisions only, which reviewers' work does not change. */
struct evd_text evd_study_data_hash(const struct evd_study *study, struct evd_arena *arena);

/** A patched copy of the study. It borrows from both. */
struct evd_study *evd_study_patched(const struct evd_study *study, const struct evd_study_patch *patch,
                                    struct evd_arena *arena);

/** The smallest patch that turns `from` into `to`. Swapping them gives its inverse, with decisions in the same order.
 */
struct evd_study_patch *evd_study_diff(const struct evd_study *from, const struct evd_study *to,
                                       struct evd_arena *arena);

/** Would the patch replace one of the study's decisions with a different one? Removing one is not replacing it. */
bool evd_study_patch_overwrites(const struct evd_study *study, const struct evd_study_patch *patch);

/** The patch's fields that differ from the study's by more than carriage returns, which spreadsheets add and drop. */
unsigned evd_study_patch_edited_fields(const struct evd_study *study, const struct evd_study_patch *patch);

/**
 * Join each of the patch's decisions with the one that the study has from the same reviewer: a reason that only one
 * gives is kept, and so are the notes of both. False if their verdicts or reasons differ, or the notes do not fit.
 */
bool evd_study_patch_join_decisions(const struct evd_study *study, struct evd_study_patch *patch,
                                    struct evd_arena *arena);

/** Both notes on separate lines, or only the one that contains the other. May borrow. */
struct evd_text evd_notes_join(struct evd_text first, struct evd_text second, struct evd_arena *arena);

/** The fields that changed after the study was imported. Without the `imported` record, any may have. */
unsigned evd_study_corrected_fields(const struct evd_study *study, const struct evd_study_row *imported);

#endif
