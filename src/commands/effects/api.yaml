tags:
  Progress and notices: How far a stage is, what needs a person, and hints that something changed.

operations:
  GetProgress:
    tag: Progress and notices
    summary: Get a stage's progress
    description: |
      Totals by state and outcome, and per reviewer. When `complete` is true they include every command that has
      returned. Administrators get every reviewer's row; others get their own.
    response: {complete: true, studies: 120, screening: null, extraction: {untouched: 80, inProgress: 10, ready: 30}, reviewers: []}
  RebuildProgress:
    tag: Progress and notices
    summary: Recount a stage's progress
    description: |
      Discards the stored totals. They are recounted in the background while work continues.
    response: {commandId: 2c3d4e5f-6071-4283-94a5-b6c7d8e9f001, stamp: "117203451199488004", id: 4b7d1c80-5e2f-8c3a-b6d9-0f1e2d3c4b5a, version: 1}
  SetStatisticsMode:
    tag: Progress and notices
    summary: Turn the statistics fold on or off
    description: |
      Applies to all stages, including later ones; the project needs at least one. With the fold off, reviewers' commands
      write no statistics and GetProgress counts the studies.
    request: {fold: true}
    response: {id: 5b6c7d8e-9f00-8112-a3b4-c5d6e7f80910, kind: statisticsMode, status: running, phase: draining, progress: {done: 0, total: 0}, requestedBy: 9b2f4c1e-7a3d-4a64-8f0c-2d1c4e5f6a7b, requestedAt: "2026-03-01T09:40:00.000Z", finishedAt: null, dryRun: false, skipRefused: false, source: null, counts: {rows: 0, added: 0, matched: 0, refused: 0, removed: 0, stayed: 0}, undoes: null, undoneBy: null, refusal: null}
  ListInbox:
    tag: Progress and notices
    summary: List your notices
    description: |
      The caller's notices in this project, newest first, with the unread count.

      | Kind | Sent to | `subjectId` |
      |---|---|---|
      | `workloadChanged`: a batch was opened, or settings changed | Reviewers, unless one of its flags says otherwise | The stage |
      | `claimReleased`; `draftReleased` | Its reviewer | The stage; the form |
      | `published`: a version after the first | Reviewers | The form or profile |
      | `stageCompleted`, `stageAdopted` | Every member | The stage |
      | `changeRequested`; `changeDecided` | Administrators; the requester | The change request |
      | `operationFinished`, `operationStalled` | Whoever started it | The operation |
      | `assigned`, `assignmentReleased`, `assignmentExpiring`, `assignmentExpired` | The assignee of a reconciliation | The form |
      | `inputsChanged`: a reviewer changed what is being reconciled | The reconciler, at midnight UTC | The form |
      | `reviewRequested`; `reviewReturned` | The reviewer; whoever asked, at midnight UTC | The form |
      | `queryRaised`; `queryResolved`, `queryAddressed` | Query reviewers; whoever raised it | The query |
    query: {unread: Only notices that are not marked as read.}
    response: {items: [{id: 7e1a9c30-4b2d-8f6e-a1c3-5d7f9b0e2a4c, kind: stageCompleted, message: A stage was completed, subjectId: 4b7d1c80-5e2f-8c3a-b6d9-0f1e2d3c4b5a, studyId: null, at: "2026-03-01T09:00:00.000Z", read: false, resolved: false}], next: null, unread: 1}
  MarkRead:
    tag: Progress and notices
    summary: Mark notices as read
    description: |
      Ids that are not the caller's unread notices are ignored, so the request is safe to repeat.
    request: {ids: [7e1a9c30-4b2d-8f6e-a1c3-5d7f9b0e2a4c]}
    response: {marked: 1}
  RemindMember:
    tag: Progress and notices
    summary: Remind a colleague of open work
    audit: Reminded a colleague of open work
    description: |
      Sends the member a notice, which is also mailed if they get mail. It names no study and no count. Their work is not read,
      so the response says nothing about it. A member is reminded at most once in 24 hours, by all administrators together.
    request: {investigatorId: 5d0c9b7e-3a41-4f68-9c2d-8e1f0a6b7c35}
    response: {commandId: 2c3d4e5f-6071-4283-94a5-b6c7d8e9f001, stamp: "117203451199488004", id: 7e1a9c30-4b2d-8f6e-a1c3-5d7f9b0e2a4c, version: 1}
  GetMailPreference:
    tag: Progress and notices
    summary: Get your mail preference
    description: |
      Whether the caller's notices are also mailed. It applies to all their projects.
    response: {available: true, enabled: true, address: ada@example.org}
  SetMailPreference:
    tag: Progress and notices
    summary: Turn mail on or off
    description: |
      Turning it on stores the token's `email` claim; repeat that when the address changes. Turning it off deletes the address.

      The address must be plain ASCII, and not marked as unverified. `operationFinished` and notices about a consensus are never
      mailed. Temporary failures are retried for about 8.5 hours, so a message may arrive twice, with the same `Message-ID`.
    request: {enabled: false}
    response: {available: true, enabled: false, address: null}
  CreateStreamTicket:
    tag: Progress and notices
    summary: Get a ticket for the event stream
    description: |
      For `EventSource`, which cannot send a token. The ticket opens this project's stream as the caller for 60 seconds.
      Such a stream ends after 15 minutes. Neither outlasts the token. A member's newest 16 tickets are valid.
    response: {ticket: 9b2f4c1e-7a3d-4a64-8f0c-2d1c4e5f6a7b.00112233445566778899aabbccddeeff, expiresAt: "2026-03-01T09:01:00.000Z"}
  StreamEvents:
    tag: Progress and notices
    summary: Follow changes
    description: |
      Server-sent events that say what to read again: `refetch` (always first), `inbox`, `session`, `presence` and, for
      administrators, `operation`. The stream ends with the token or the membership. It needs HTTP/1.1.

      A person may have 16 streams on a daemon, and all streams together half of `connections`. Further ones get 429.
    query: {study: The study to send `session` and `presence` events for., ticket: From CreateStreamTicket. Used when there is no `Authorization` header.}
    response: "event: refetch\ndata: {}\n\n"

enums:
  notice_kind: What a notice reports.

types:
  statistics_mode:
    description: How a project's progress is counted.
    members: {fold: Whether to maintain stored totals.}
  ticket_receipt:
    description: A ticket for the event stream.
    members: {ticket: An opaque secret., expiresAt: When it stops opening streams.}
  stage_progress:
    description: How far a stage is.
    members:
      complete: False while a recount or a backlog makes the numbers partial. Request them again shortly.
      studies: Studies that are not removed and, if the stage requires it, are included by the earlier profile.
      foldOff: The fold is off, so this request counted the studies.
      setAside: Studies that were left unscreened when screening was closed. They are not among `studies`.
      screening: Null when the stage has no profile, or with `blindedScreening`.
      blindedScreening: Present when the stage has a profile and the caller is neither an administrator nor a reconciler.
      unopened: Studies that need reviewers but are in no open batch. Left out for a caller from whom the totals of that work are hidden.
      extraction: Null when the stage has no form, with `blindedScreening`, or while strict blinding hides votes in another stage that has this form.
      reviewers: Reviewers with work on these studies, by id.
      ownScreening: Present when the stage has a profile and the caller is a reviewer.
  own_screening:
    description: The caller's part of the screening.
    members:
      screened: The caller's votes that count.
      left: Studies that need a vote which the caller could give, including those that are skipped or that a colleague has open. 0 in a completed or external stage, and in an archived project.
      batched: The stage uses batches, so both numbers count only the studies that it has opened.
  blinded_progress:
    description: Screening totals that do not depend on how anyone voted.
    members: {untouched: No vote yet., started: At least one vote.}
  screening_progress:
    description: Studies by screening outcome.
    members: {untouched: No vote yet., pending: More votes are needed., conflict: The votes disagree and the study is not decided., included: Finally included., excluded: Finally excluded.}
  extraction_progress:
    description: Studies by the state of the form. A stage that also screens counts only those it included.
    members: {untouched: No saved session., inProgress: Below the target., ready: The target of qualifying sessions is met.}
  reviewer_progress:
    description: One reviewer's work. Where strict blinding hides votes from the caller, a colleague's other counts leave out the studies that are Pending.
    members: {screened: "All votes that count.", hiddenVotes: Those that `included` and `excluded` leave out., included: Votes to include., excluded: Votes to exclude., incomplete: Sessions saved but not completed., completed: Completed sessions that count., takenOver: Studies whose additions the reviewer completed as a successor., toTakeOver: "Those that the successor still owes, without the `incomplete` ones.", needsUpdating: Votes and completed sessions that stopped counting after a publication.}
  notice_view:
    names: {roles: role}
    description: Something that concerns the caller.
    members:
      id: The notice's id.
      kind: What happened.
      arrivals: With `workloadChanged`, for administrators. Studies have entered a completed stage.
      departure: With `workloadChanged`, for administrators. A study with finished work has left a completed stage.
      reminder: With `workloadChanged`. An administrator reminds the caller of open work.
      flaggedFile: With `workloadChanged`. A colleague flagged the file `subjectId`, which the caller attached, as another paper. It is resolved once the file is confirmed or deleted.
      discussion: With `workloadChanged`. The message `subjectId` was written in the discussion of the study in `studyId`.
      roles: With `workloadChanged`. The caller's roles were changed to these.
      namesake: With `workloadChanged`, for administrators. The person in `subjectId` joined under the name of another member.
      retraction: With `workloadChanged`, for administrators. The server's list of retractions names the study in `studyId`, which the review has included.
      consensus: With `workloadChanged`. A colleague recorded or reopened a consensus on the caller's vote or extraction, in the stage `subjectId`.
      message: The kind as an English sentence.
      subjectId: The stage, form, profile, query, change request or operation concerned.
      at: When it reached the inbox.
      read: The caller marked it as read.
      resolved: Somebody has dealt with its subject.
  reminder_request:
    description: Whom to remind.
    members: {investigatorId: Another member who has a role.}
  recorded_consensus:
    description: A consensus on votes, or on final answers. Its notice is resolved once it no longer applies, or, with `reopened`, once the difference is settled again.
    members:
      decisionId: Of votes. The adjudication, which `WithdrawAdjudication` takes as `baseDecision`.
      formId: Of final answers. Their form.
      goldId: Of final answers. The snapshot, which `RetractGold` takes as `baseGold`.
      reopened: The colleague has reopened this consensus.
  inbox_page:
    description: A page of notices.
    members: {unread: How many of the newest 500 unread notices are not resolved.}
  mark_read_request:
    description: Notices to mark as read.
    members: {ids: Their ids.}
  mark_read_receipt:
    description: The result of marking notices.
    members: {marked: How many were unread until now.}
  mail_preference_request:
    description: A new mail preference.
    members: {enabled: Whether to mail notices.}
  mail_preference:
    description: A person's mail preference.
    members: {available: The service has a mail server., enabled: The person wants mail., address: Where it goes., sendsInvitations: CreateInvitation takes an `address`.}
