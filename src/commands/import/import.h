/*
 * Imports: what beginning one, its steps and its undoing share.
 *
 *   judging    each batch is looked at, nothing is written (dry runs, and imports that are all or nothing)
 *   reporting  what was found is written into the batches: of a dry run, and when a row is refused
 *   applying   a batch in one transaction: studies, identifiers, what became of each row
 *   undoing    a batch in one transaction: what it added is taken away again; then, when no call is under way any
 *              more that could still see the studies, a second look whether somebody has worked on them meanwhile
 *
 * An import is undone by an operation of its own. One that cannot go on undoes itself: same steps, own batches.
 */
#ifndef EVIDENCED_SRC_COMMANDS_IMPORT_H
#define EVIDENCED_SRC_COMMANDS_IMPORT_H

#include "commands/support.h"
#include "evidenced/domain/references/import_undo.h"
#include "evidenced/operation/plan.h"
#include "evidenced/workflow/import_rows.h"
#include "evidenced/workflow/study_rows.h"

/* The steps. Those that go on for whoever asked, and may find that they may not any more: */
extern const struct evd_command evd_command_judge_import_batch;
extern const struct evd_command evd_command_report_import_batch;
extern const struct evd_command evd_command_apply_import_batch;
extern const struct evd_command evd_command_undo_import_batch;

/* Those the service sees to in any case: */
extern const struct evd_command evd_command_stop_import; /* what was applied is taken away from here on */
extern const struct evd_command evd_command_stop_undo;   /* what was not undone stays */
extern const struct evd_command evd_command_take_back_batch;
extern const struct evd_command evd_command_await_attempts; /* writes nothing */
extern const struct evd_command evd_command_check_taken_back;

/* What an import remembers while it is judged: nothing is written until all of it was. In the driven's arena. */
struct evd_import_memory {
    struct evd_matcher matcher;
    struct evd_match **findings; /* by batch and row */
    uint64_t judged;             /* batches, from the first on */
    uint64_t recorded;           /* `judged` when progress was last stored */
    size_t refused;
    bool is_partial; /* memory ran out in the middle of a batch: start again */
};

/* What a step on one batch reads. */
struct evd_batch_reads {
    const struct evd_operation *operation;
    const struct evd_import_batch *batch;
    const struct evd_open_operation *open;
};

/** Name them, and fetch. batch_of: whose batch. */
void evd_batch_read(struct evd_call *call, struct evd_batch_reads *reads, evd_uuid batch_of);

/** The refusals all steps share. */
struct evd_outcome evd_batch_refuse(const struct evd_call *call, const struct evd_batch_reads *reads);

/** Replace the operation by `changed`, and say so to the driver; when it is settled, it is open no more. */
void evd_step_write(struct evd_call *call, const struct evd_batch_reads *reads, struct evd_operation *changed);

/** The operation is at its end, with this status. */
void evd_operation_settle(const struct evd_call *call, struct evd_operation *operation,
                          enum evd_operation_status status);

/** A changeable copy of the batch for the report, without the records' content. */
struct evd_import_batch *evd_batch_results(struct evd_call *call, const struct evd_import_batch *batch);

/* The import that a request wants to undo. */
struct evd_undo_request {
    const struct evd_operation *import, *undo; /* undo: one that runs or kept nothing, or else the first */
};

struct evd_undo_request evd_undo_request_read(struct evd_call *call);

/** NotFound, ValidationFailed if it has nothing to undo now, or Fenced. Fetches. */
struct evd_outcome evd_undo_refuse(struct evd_call *call, struct evd_undo_request request);

/* Reversing one applied batch. */
struct evd_batch_undo {
    const struct evd_import_batch *batch;
    const struct evd_citation **matches;   /* by row; NULL: none to delete */
    const struct evd_citation **citations; /* by row, also those that added a study */
    struct evd_undone_study *studies;
    struct evd_uuid_map by_id;
    struct evd_identities identities;
    struct evd_secondary_identities secondary;
    struct evd_notice_marks marks;
};

/* Sets of studies from one pass over the project, for planning many batches without scanning each study. */
struct evd_undo_survey {
    const struct evd_uuid_map *with_session, *matched_by_others;
};

/** Reads the batch's studies, and decides what becomes of each. Writes nothing. survey: may be NULL. */
void evd_batch_undo_plan(struct evd_call *call, struct evd_batch_undo *undo, const struct evd_import_batch *batch,
                         const struct evd_undo_survey *survey);

struct evd_undo_row {
    const struct evd_study *study; /* as stored; NULL if it is missing */
    enum evd_undo_action action;
    bool is_added; /* the row added the study, or was split off since */
};

/** What the plan does with the row at this index. False if there is nothing to do. */
bool evd_batch_undo_row(const struct evd_batch_undo *undo, size_t at, struct evd_undo_row *ret_row);

/** Plans, and reads what writing needs besides. */
void evd_batch_undo_read(struct evd_call *call, struct evd_batch_undo *undo, const struct evd_import_batch *batch);
void evd_batch_undo_write(struct evd_call *call, struct evd_batch_undo *undo);

/** Mark a copy of the row at this index as removed or stayed. False, and no change, when it is neither. */
bool evd_batch_undo_report(const struct evd_batch_undo *undo, size_t at, struct evd_import_row *row);

/** Has anybody a session on the study? One scan. */
bool evd_study_has_session(struct evd_call *call, evd_uuid study);

#endif
