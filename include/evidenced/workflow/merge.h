/*
 * Reading across merges and removals. These functions fetch, but only for a study that has lifecycle events.
 * A stamp of UINT64_MAX means the present. Those that take a stamp do not consider undone imports.
 */
#ifndef EVIDENCED_WORKFLOW_MERGE_H
#define EVIDENCED_WORKFLOW_MERGE_H

#include "evidenced/domain/studies/study.h"
#include "evidenced/runtime/reader.h"

/** The study at the end of this one's chain of merges, which may be itself. NULL for NULL or a broken chain. */
const struct evd_study *evd_study_primary_read(struct evd_call *call, const struct evd_study *study);

/** The same at a stamp, as an id. A broken chain ends at its last study. */
evd_uuid evd_study_primary_at(struct evd_call *call, const struct evd_study *study, evd_stamp stamp);

/** Was the study removed at that stamp, other than by a merge? */
bool evd_study_is_removed_at(struct evd_call *call, const struct evd_study *study, evd_stamp stamp);

/** Was the study neither merged nor removed at that stamp? */
bool evd_study_is_listed_at(struct evd_call *call, const struct evd_study *study, evd_stamp stamp);

/** The study for which a session keyed under `study` counted at that stamp. NULL: superseded or removed. */
const struct evd_study *evd_session_owner_at(struct evd_call *call, const struct evd_study *study, evd_uuid form,
                                             evd_uuid author, evd_stamp stamp);

/** Turn the heads keyed under a study and form into those that count: without superseded ones, with linked ones. */
const struct evd_form_session *const *evd_sessions_resolve(struct evd_call *call, const struct evd_study *study,
                                                           evd_uuid form, const struct evd_form_session *const *heads,
                                                           size_t *count);

/** Fetch the study of the call's path, with whatever else was requested, for the functions below. */
void evd_path_study_read(struct evd_call *call);

/** The study of the call's path; NULL unless it has been fetched. */
const struct evd_study *evd_path_study(struct evd_call *call);

/** The study in the keys of the author's session on the path's form. The path's own until that has been fetched. */
evd_uuid evd_path_session_study(struct evd_call *call, evd_uuid author);

/** The id of that session. */
evd_uuid evd_path_session_id(struct evd_call *call, evd_uuid author);

/** Fetch the caller's draft on the path's form. Reads the study only when the draft is absent or set aside. */
const struct evd_session_draft *evd_own_draft_read(struct evd_call *call);

/* The two studies of a pair after any merges. */
struct evd_pair_studies {
    const struct evd_study *primary, *duplicate; /* the better one to keep, and the other */
    bool is_open;                                /* false: they are merged or linked by now, or either was removed */
};

/** One for each pair. Always fetches. */
struct evd_pair_studies *evd_pair_studies_read(struct evd_call *call, const struct evd_duplicate_pair *const *pairs,
                                               size_t count);

/** The same, but a pair is closed if merges led it to two studies that have a pair of their own. */
struct evd_pair_studies *evd_listed_pairs_read(struct evd_call *call, const struct evd_duplicate_pair *const *pairs,
                                               size_t count);

/** Do the rules merge these two, given their aliases? Fetches those. */
bool evd_studies_are_certain_duplicates(struct evd_call *call, const struct evd_study *a, const struct evd_study *b);

/** Was this gold of the study reconciled from a session of an alias that had been split off by the stamp? */
bool evd_gold_is_split_at(struct evd_call *call, const struct evd_study *study, evd_uuid snapshot, evd_stamp stamp);

#endif
