operations:
  DeleteStage:
    tag: Stages
    summary: Delete an unused stage
    audit: Deleted a stage
    description: |
      `InUse` if the stage has claims, pool events, change requests or external data, or is the only stage of a profile
      that another stage requires. The operation then looks for votes,
      sessions and drafts made in the stage, and ends refused with `InUse` if it finds one. The stage's form and profile stay.
    response: {id: 5d2c7e1a-0b4f-8c3d-9e6a-7f1b2c3d4e5f, kind: definitionDeletion, status: running, phase: draining, progress: {done: 0, total: 0}, requestedBy: 9b2f4c1e-7a3d-4a64-8f0c-2d1c4e5f6a7b, requestedAt: "2026-03-01T09:30:00.000Z", finishedAt: null, dryRun: false, skipRefused: false, source: null, counts: {rows: 0, added: 0, matched: 0, refused: 0, removed: 0, stayed: 0}, undoes: null, undoneBy: null, refusal: null}
  DeleteProfile:
    tag: Screening
    summary: Delete an unused profile
    audit: Deleted screening criteria
    description: |
      `InUse` if a stage uses or requires the profile. The operation ends refused with `InUse` if the profile has votes.
    response: {id: 5d2c7e1a-0b4f-8c3d-9e6a-7f1b2c3d4e5f, kind: definitionDeletion, status: running, phase: draining, progress: {done: 0, total: 0}, requestedBy: 9b2f4c1e-7a3d-4a64-8f0c-2d1c4e5f6a7b, requestedAt: "2026-03-01T09:30:00.000Z", finishedAt: null, dryRun: false, skipRefused: false, source: null, counts: {rows: 0, added: 0, matched: 0, refused: 0, removed: 0, stayed: 0}, undoes: null, undoneBy: null, refusal: null}
  DeleteForm:
    tag: Forms
    summary: Delete an unused form
    audit: Deleted a form
    description: |
      `InUse` if a stage binds the form. The operation ends refused with `InUse` if the form has sessions or drafts.
    response: {id: 5d2c7e1a-0b4f-8c3d-9e6a-7f1b2c3d4e5f, kind: definitionDeletion, status: running, phase: draining, progress: {done: 0, total: 0}, requestedBy: 9b2f4c1e-7a3d-4a64-8f0c-2d1c4e5f6a7b, requestedAt: "2026-03-01T09:30:00.000Z", finishedAt: null, dryRun: false, skipRefused: false, source: null, counts: {rows: 0, added: 0, matched: 0, refused: 0, removed: 0, stayed: 0}, undoes: null, undoneBy: null, refusal: null}
  DeleteProject:
    tag: Projects
    summary: Delete an archived project
    description: |
      The project disappears at once, for all members. Its records are then erased in the background: read `/deletion` until
      its `status` is `succeeded`. This cannot be undone or cancelled. `InUse` unless the project is archived, and `Fenced` while
      one of its operations is running. The request needs no key: a repetition returns the deletion's progress.
    response: {projectId: 3f0c31f1-94c5-8d5e-9b8f-5a0b9a6e7c11, status: running, requestedBy: 9b2f4c1e-7a3d-4a64-8f0c-2d1c4e5f6a7b, requestedAt: "2026-03-01T09:30:00.000Z", finishedAt: null, erased: 0}
  GetProjectDeletion:
    tag: Projects
    summary: Read the progress of a project's deletion
    description: For the administrator who requested it, and for the operator. It stays available after the deletion.
    response: {projectId: 3f0c31f1-94c5-8d5e-9b8f-5a0b9a6e7c11, status: succeeded, requestedBy: 9b2f4c1e-7a3d-4a64-8f0c-2d1c4e5f6a7b, requestedAt: "2026-03-01T09:30:00.000Z", finishedAt: "2026-03-01T09:30:04.000Z", erased: 31208}
  StartPurge:
    tag: Projects
    summary: Purge erased data from the disk now
    description: |
      For the operator at the control socket; 404 for anyone else. Starts removing erased people and deleted projects from the
      data directory, which otherwise begins within minutes, or retries after a failure. It also deletes an upgrade's checkpoint. Follow it with `GET`.
    response: {status: running, pending: 1}
  GetPurge:
    tag: Projects
    summary: Read whether erased data is still on the disk
    description: For the operator at the control socket; 404 for anyone else.
    response: {status: done, pending: 0}

types:
  purge_view:
    description: The removal of erased people and deleted projects from the data directory.
    members:
      status: "`done`, `running`, `awaitsReaders` (a backup or long read uses the old files), `awaitsSpace`, `failed` (a file cannot be read or written) or `unsupported` (MongoDB owns the files)."
      pending: Erasures that are not purged yet. On MongoDB, only the deletions that are still running.
      neededBytes: With `awaitsSpace`, the free disk space that the purge needs.
  project_deletion_view:
    description: The deletion of a project.
    members: {projectId: The deleted project., requestedBy: Who deleted it., requestedAt: When it disappeared., finishedAt: When its last record was erased; null until then., status: "`running` or `succeeded`.", erased: Records erased so far.}

outcomes:
  InUse:
    means: Nothing was deleted.
    when: A stage, profile or form that is to be deleted is in use, or a project is not archived. Also as the `refusal` of a deletion that found votes, sessions or drafts.
    do: Remove the use that `detail` names. Review work is never deleted, except with its whole project.
