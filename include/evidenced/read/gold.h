/* Reads and views that reconciliation's commands share with its GET routes. The read functions fetch. */
#ifndef EVIDENCED_READ_GOLD_H
#define EVIDENCED_READ_GOLD_H

#include "evidenced/domain/comparison.h"
#include "evidenced/domain/task.h"
#include "evidenced/read/views.h"
#include "evidenced/runtime/reader.h"

#define EVD_TASKS_PATH "/v1/projects/{project}/forms/{form}"
#define EVD_TASK_PATH  "/v1/projects/{project}/studies/{study}/forms/{form}"

/** The current versions of the qualifying sessions, sorted. */
struct evd_uuids evd_task_inputs_read(struct evd_call *call, const struct evd_study *study, evd_uuid form);

evd_uuid evd_input_etag(struct evd_uuids inputs);

/** The key of the caller's draft of the task that the path names. */
evd_uuid evd_reconciliation_draft_id(const struct evd_call *call);

/** The key of the copy of the caller's last refused autosave, or else of their last refused Save or Complete. */
evd_uuid evd_refused_resolution_id(const struct evd_call *call, bool of_autosave);

/**
 * Read these session versions as candidates, with the newest form version among them; evd_compare comes next.
 * `comparison` is zeroed, or was used for another study in this attempt.
 * Returns EVD_OK, SizeLimitExceeded, FormVersionNotRenderable or StoreCorrupt.
 */
struct evd_outcome evd_candidates_read(struct evd_call *call, struct evd_uuids inputs,
                                       struct evd_comparison *comparison);

/** Refused unless the caller may read the gold of the path's form on this study; NotFound when there is none. */
struct evd_outcome evd_gold_refuse_reader(const struct evd_call *call, const struct evd_study *study);

struct evd_task_view *evd_task_show(struct evd_call *call, const struct evd_study *study, evd_uuid form);
struct evd_query_view *evd_query_show(struct evd_call *call, const struct evd_gold_query *query,
                                      const struct evd_annotation_revision *target);

#endif
