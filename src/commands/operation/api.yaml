operations:
  ListOperations:
    tag: Imports
    summary: List the operations
    description: The project's operations, newest first.
    response: {items: [{id: 5b6c7d8e-9f00-8112-a3b4-c5d6e7f80910, kind: import, status: succeeded, phase: settled, progress: {done: 1200, total: 1200}, requestedBy: 9b2f4c1e-7a3d-4a64-8f0c-2d1c4e5f6a7b, requestedAt: "2026-03-01T09:40:00.000Z", finishedAt: "2026-03-01T09:40:02.000Z", dryRun: false, skipRefused: true, source: "Embase, 2026-03-01", counts: {rows: 1200, added: 1187, matched: 11, refused: 2, removed: 0, stayed: 0}, undoes: null, undoneBy: null, refusal: null}], next: null}
  GetOperation:
    tag: Imports
    summary: Read an operation
    description: |
      Returns progress and results, with `Retry-After` while the operation runs. A dry run's counts are predictions.
      With `Prefer: wait=N` it waits for the end, and with `Prefer: refusal-as-problem` a refused operation is a 409 problem.

      A project's imports run one after another. Any other operation gets the phase `stalled` after 30 minutes, and keeps trying.

      A reconciler can read only the approvals that they started.
    response: {id: 5b6c7d8e-9f00-8112-a3b4-c5d6e7f80910, kind: import, status: running, phase: applying, progress: {done: 1000, total: 1200}, requestedBy: 9b2f4c1e-7a3d-4a64-8f0c-2d1c4e5f6a7b, requestedAt: "2026-03-01T09:40:00.000Z", finishedAt: null, dryRun: false, skipRefused: true, source: "Embase, 2026-03-01", counts: {rows: 1200, added: 990, matched: 8, refused: 2, removed: 0, stayed: 0}, undoes: null, undoneBy: null, refusal: null}
  CancelOperation:
    tag: Imports
    summary: Cancel an operation
    description: |
      The operation rolls back and ends as `refused` with the refusal `Cancelled`. A cancelled import removes the studies it
      added; a cancelled undo stops where it is. After a change has taken effect the response is `AlreadyDecided`.
    response: {commandId: 0a1b2c3d-4e5f-4a6b-8c7d-9e0f1a2b3c4d, stamp: "117203451199488002", id: 5b6c7d8e-9f00-8112-a3b4-c5d6e7f80910, version: 4}

outcomes:
  NotReady:
    means: The stage stays Active.
    when: |
      A stage completion found unfinished work. By default the response is 200, with `status: refused` and `refusal: NotReady`.
    do: Resolve what `operation.result.blockers` lists, then complete the stage again with a new `Idempotency-Key`.
  PreviewDigestChanged:
    means: Nothing was published.
    when: The draft changed after the preview, or a session was started or changed its state or version.
    do: Preview again and confirm the new impact, or publish without a preview.
  AlreadyDecided:
    means: Nothing was changed.
    when: A change request was already approved or rejected, a finding was already accepted, or an operation can no longer be cancelled.
    do: Read it again to see the decision.
  Cancelled:
    means: The operation was stopped before it finished.
    when: |
      An operation was cancelled, or its fence expired or was released. By default the response is 200, with `status: refused`.
      As a problem, it also stands for a refusal that would invite a retry with the same key, such as `Locked` or `Fenced`, or that
      is no 409. `operation.refusal` then names that.
    do: If the operation is still wanted, start it again with a new `Idempotency-Key`.

types:
  operation_result:
    description: What an operation other than an import has done so far.
    members:
      changed: Records that its sweeps rewrote. For a change of a form, profile or stage, this and what it put off are hidden as 0, unless you may see all open work.
      deferred: Records that the latest pass had to skip, such as locked studies. They are tried again.
      futureStudyIds: The first 100 studies that a sweep put off, because a clock that was ahead dated them in the future. It returns to them when that time has come, but an approval and a search for duplicates skip them. Left out where it would reveal hidden votes.
      impact: "Publication and preview: the work on earlier versions."
      baseVersion: "Preview: the `baseVersion` to publish with."
      rechecks: "Preview of a profile: each recheck that its publication can ask for."
      blockers: "Stage completion: the first 100 pieces of unfinished work."
      blockerCount: "Stage completion: how many there are in all. Left out: none."
      belowTarget: "Stage completion: studies that still need reviewers. They do not block it."
      unopened: "Stage completion: studies that need reviewers but are in no batch. They do not block it."
      arrivals: "Dry run on a `Completed` stage: studies that entered it afterwards and need reviewers, adjudication or reconciliation."
  operation_counts:
    description: Row counts by result; predicted for a dry run.
    members: {rows: Rows of the file.}
  operation_page:
    description: One page of operations.
  operation_progress:
    description: Items processed and total items.
    members: {checked: "Roughly how many rows a large import has checked, while `done` is still 0."}
  operation_view:
    description: A background operation, with its progress and result.
    members:
      kind: The type of operation.
      scopeId: The form, profile or stage that it changes.
      cancelledBy: Who asked to cancel it.
      leaseExpiresAt: Another daemon takes the operation over unless the lease is renewed by then.
      result: Left out for imports.
      duplicateSearchId: The search that an import started when it succeeded.
      status: Whether the operation is running, or how it ended.
      undoes: The import or bulk update that it undoes, if any.
