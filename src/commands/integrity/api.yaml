operations:
  ListAuditLog:
    tag: Projects
    summary: List the administrative commands
    description: Every administrative command that took effect in the project, newest first, at most 40 per page.
    response: {items: [{at: "2026-03-01T09:40:00.000Z", stamp: "117203451199488002", command: RenameProject, actorId: 9b2f4c1e-7a3d-4a64-8f0c-2d1c4e5f6a7b, byOperator: false, path: /v1/projects/5b6c7d8e-9f00-8112-a3b4-c5d6e7f80910/rename, request: '{"name":"Stroke"}'}], next: null}
  GetIntegrity:
    tag: Projects
    summary: Read the latest integrity check and the restores
    description: Show a recent restore to reviewers, because their work after the backup is lost.
    response: {writable: true, checkedAt: "2026-03-01T09:40:00.000Z", findings: 0, overdue: 0, discontinuities: []}
  ReopenProject:
    tag: Projects
    summary: Allow writes although the check after a restore failed
    description: A project that passes its check reopens automatically. This repairs nothing, and leaves a writable project as it is.
    request: {reason: The damaged session will be extracted again.}
    response: {commandId: 0a1b2c3d-4e5f-4a6b-8c7d-9e0f1a2b3c4d, stamp: "117203451199488002", id: 5b6c7d8e-9f00-8112-a3b4-c5d6e7f80910, version: 4}
  ConfirmAccess:
    tag: Server
    summary: Confirm access after a restore
    description: |
      Only over the control socket. A restore that cannot tell who lost access after the backup raises an alert, and
      gives everybody but the operator `StoreUnavailable`. First repeat those changes. This call then ends the
      alert and the hold on every daemon.
    response: {wasHeld: true, wasUnconfirmed: true}

types:
  access_confirmation:
    description: What a confirmation of access has ended.
    members: {wasHeld: False if people could get in already., wasUnconfirmed: False if no restore needed a confirmation.}
  reopen_project_request:
    description: Why the findings are accepted.
    members: {reason: Recorded in the audit log.}
  audit_page:
    description: One page of the audit log.
  audit_entry:
    description: An administrative command that took effect.
    members:
      at: When it ran.
      command: Its name, as in the metrics.
      actorId: Who sent it.
      byOperator: It came through the control socket.
      path: The request's path.
      request: JSON text of the body's members and the query parameters. `omitted` names those that were secret or too long.
      response: JSON text of the stored receipt, if it has at most 2 KiB.
  integrity_view:
    description: The latest automatic integrity check, and the project's restores.
    members:
      writable: False from a restore until its check passes. Writes get `StoreUnavailable` meanwhile.
      checkedAt: When the check ended. Left out before the first one.
      findings: How many findings it had. A verification lists them.
      overdue: How many of them were only late background work.
      discontinuities: The latest 500 restores, newest first.
  discontinuity_view:
    description: A restore. Any changes with stamps between `lastStamp` and `lostUntilStamp` are lost.
    members:
      id: Identifies the restore in this project.
      reason: How the restore became known.
      restoredAt: When it was recorded.
      lastStamp: The newest stamp among the restored records that were checked. Left out until the check has run.
      lostUntilStamp: The stamp at which the restore was recorded.
      reopenedAt: When writes were allowed again.

enums:
  restore_reason: "An embedded backup was restored whole (`backup`) or up to a damaged log (`damagedLog`); the daemon found a restored MongoDB (`detected`); the operator reported a restore (`declared`)."
