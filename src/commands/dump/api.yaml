operations:
  RequestProjectDump:
    tag: Projects
    summary: Request a dump of a project
    audit: Requested a complete copy
    description: |
      Enters the dump in the audit log. Download it with the receipt's `commandId` within 10 minutes. A dump holds blinded and
      private work, so an administrator gets it only for an archived project (`Refused`, reason `enrolment`). The operator always does.
    response: {commandId: 7c9e6679-7425-40de-944b-e07fc1f90ae7, stamp: "117203451199488000", id: 3f0c31f1-94c5-8d5e-9b8f-5a0b9a6e7c11, version: 4}
  GetProjectDump:
    tag: Projects
    summary: Download every record and file of a project
    description: |
      From one snapshot, for `evidencectl project load`. `NotFound` unless the caller made the `request` in the last 10 minutes.
      See `docs/operating/projects.md#moving-a-project`.
    query: {request: The `commandId` of the request for this dump.}
    response: EVDDUMP…
  LoadProject:
    tag: Projects
    summary: Load the next block of a project dump
    audit: Loaded the project from a complete copy
    description: |
      For the operator and server administrators. Send the dump's blocks in order; the project appears with the last. Repeating a block changes nothing.
      `InUse` if the project exists or another dump of it is partly loaded, and `Fenced` while it is being erased.
    query:
      dryRun: "`true`: loads nothing. The last block, which may be sent first, then gives a `preview`."
      keepMembers: "With the last block: members keep their roles. `Refused` for the id that older local installations share, unless `member` names it."
      member: "With the last block: `OLD=NEW` links an account to a member, who keeps their roles. `OLD=none` leaves the member unlinked."
    request: EVDDUMP…
    response: {projectId: 3f0c31f1-94c5-8d5e-9b8f-5a0b9a6e7c11, blocks: 12, finished: false}

types:
  load_receipt:
    description: The progress of loading a dump.
    members: {projectId: The project in the dump., blocks: "How many are loaded, which is the number of the next one.", finished: The project now exists., preview: Only in a dry run of the last block.}
  dump_preview:
    description: The project in a dump.
    members: {name: Its name., members: Those who have a role.}
  dumped_member:
    description: A member in a dump.
    members:
      id: The id that `member` takes.
      name: Their name in the dump.
      roles: Their roles in the dump.
      accountId: The account on this server that signs in as the member, unless `member` names another. Absent if there is none.
      sharedId: Older local installations share this id, so `member` must name it.
    names: {roles: role}
