members:
  copiedFrom: The revision that DuplicateUnit copied this one from.

operations:
  DuplicateUnit:
    tag: Sessions
    summary: Duplicate a unit instance
    description: |
      Saves a new version with a copy of the instance and every saved answer below it. Nested instances get new ids, and
      references between them follow. Each new answer shows its source as `copiedFrom`. Save the draft first: unsaved
      answers become a conflict copy.
    request: {stage: 4b7d1c80-5e2f-8c3a-b6d9-0f1e2d3c4b5a, baseVersion: 6b8d0fa2-4c6e-8a13-b579-bdf13579bdf1, draft: null, source: {question: arm, path: [{question: arm, element: 1b4e28ba-2fa1-41d2-883f-0016d3cca427}]}, instanceId: 9f8e7d6c-5b4a-4392-8170-6f5e4d3c2b1a, name: Aspirin 300 mg}
    response: {commandId: 2c3d4e5f-6071-4283-94a5-b6c7d8e9f001, stamp: "117203451199488004", sessionId: 7e1a9c30-4b2d-8f6e-a1c3-5d7f9b0e2a4c, versionId: 3a5c7e90-1b2d-8f46-a8ca-ec0e20426486, versionSeq: 2, state: savedIncomplete, formVersion: 1, studyVersion: 3, draftEtag: 2, answerCount: 2, answers: [{question: arm, path: [{question: arm, element: 9f8e7d6c-5b4a-4392-8170-6f5e4d3c2b1a}], revision: 5d2e8f10-7a3b-8c4d-9e5f-6a7b8c9d0e1f}]}
  Save:
    tag: Sessions
    summary: Save one's answers
    description: |
      Makes one new version of the caller's session: the answers of `baseVersion` with the changes laid over. Send only
      what changed. The first Save has `baseVersion: null`; every later one the `versionId` of the receipt before.

      Save is tolerant: missing and out-of-range answers are kept, only what cannot be an answer at all is refused. It
      makes a completed session incomplete again; the completed version stays in the history.

      Withdrawing the place of an instance, or of an option of a split question, withdraws all answers below it.

      | refusal | what happened | do |
      |---|---|---|
      | `StaleBase`, base `session` | another tab saved | read the session, show both, save from the new base |
      | `StaleBase`, base `answers` | another form of the same author changed a shared answer | show both values, save again with the current `baseRevision`; an equal value is never a conflict |
      | `StaleBase`, base `draft` | the stored draft is not the one declared | read the session, compare |
      | `EnoughReviewers`, `AtCapacity` | first Save only: others were faster | keep the draft, offer another study |
      | `Locked`, `Fenced`, `RetryableConflict` | something is under way | wait, same key again |
      | `StageCompleted` | the stage is closed | keep the draft; it needs a change request |
      | `ValidationFailed` | see `errors`, one for each place | mark the places |
    request:
      stage: 4b7d1c80-5e2f-8c3a-b6d9-0f1e2d3c4b5a
      formVersion: 1
      baseVersion: null
      draft: null
      answers: [{question: randomised, value: true, baseRevision: null}]
    response:
      commandId: 4e5f6071-8293-44a5-b6c7-d8e9f0011223
      stamp: "117203451199488006"
      sessionId: a1b2c3d4-e5f6-8708-9192-a3b4c5d6e7f8
      versionId: b2c3d4e5-f607-8819-a2b3-c4d5e6f70819
      versionSeq: 1
      state: savedIncomplete
      formVersion: 1
      studyVersion: 2
      draftEtag: 1
      answerCount: 1
      answers: [{question: randomised, revision: c3d4e5f6-0718-892a-b3c4-d5e6f708192a}]
  Complete:
    tag: Sessions
    summary: Complete one's session
    description: |
      A Save that is also checked as a whole: required answers, ranges, options, questions that hang under others, each
      instance and each chosen option for itself. **All** errors come at once, each with the question, its place, the
      rule, what was expected and what was found. The refusals are those of Save.
    request:
      stage: 4b7d1c80-5e2f-8c3a-b6d9-0f1e2d3c4b5a
      formVersion: 1
      baseVersion: b2c3d4e5-f607-8819-a2b3-c4d5e6f70819
      draft: null
      answers: [{question: blinding, value: double, notes: "Methods, p. 3", baseRevision: null}]
    response:
      commandId: 5f607182-93a4-45b6-87d8-e9f001122334
      stamp: "117203451199488007"
      sessionId: a1b2c3d4-e5f6-8708-9192-a3b4c5d6e7f8
      versionId: d4e5f607-1829-8a3b-84d5-e6f708192a3b
      versionSeq: 2
      state: completed
      formVersion: 1
      studyVersion: 3
      draftEtag: 2
      answerCount: 2
      answers: [{question: blinding, revision: e5f60718-293a-8b4c-95e6-f708192a3b4c}]
  Fix:
    tag: Sessions
    summary: Take over answers another form changed
    description: |
      A question that stands in two forms is one question: whichever form its author changes it in, the answer is theirs.
      The other form's session keeps what it was saved with, and shows it as `outdated` with its `current` value.

      Fix makes one new version in which the answers named here, and no others, are the current ones. `revision` is the
      `current.revision` the person saw: when the answer has moved on since, the refusal is `StaleBase` with base
      `answers` and both values. The session is incomplete afterwards; a completed version stays in the history.

      | `errors[].code` | what it means |
      |---|---|
      | `notOutdated` | the session holds the current answer already |
      | `notAnswered` | the session holds no answer at this place |
      | `takenBack` | the other form took the answer back: withdraw it here too, or save it again |
      | others | the current answer is not one this session's form takes: change it instead |

      The other refusals are those of Save.
    request:
      stage: 4b7d1c80-5e2f-8c3a-b6d9-0f1e2d3c4b5a
      baseVersion: b2c3d4e5-f607-8819-a2b3-c4d5e6f70819
      draft: null
      answers: [{question: randomised, revision: 0718293a-4b5c-8d6e-97f8-091a2b3c4d5e}]
    response:
      commandId: 8293a4b5-c6d7-48e9-8f00-112233445566
      stamp: "117203451199488011"
      sessionId: a1b2c3d4-e5f6-8708-9192-a3b4c5d6e7f8
      versionId: 18293a4b-5c6d-8e7f-88f9-0a1b2c3d4e5f
      versionSeq: 2
      state: savedIncomplete
      formVersion: 1
      studyVersion: 5
      draftEtag: 2
      answerCount: 1
      answers: [{question: randomised, revision: 0718293a-4b5c-8d6e-97f8-091a2b3c4d5e}]
  Upgrade:
    tag: Sessions
    summary: Go to the form's published version
    description: |
      Makes one new version with the same answers on the published version of the form. `formVersion` is the version the
      person was shown as the newest: when it is neither that of the session nor the published one the refusal is
      `StaleBase` with base `formVersion`; when the session is on it already, `alreadyUpgraded`. The session is incomplete
      afterwards: what the new version asks besides is seen when it is completed. The other refusals are those of Save.
    request:
      stage: 4b7d1c80-5e2f-8c3a-b6d9-0f1e2d3c4b5a
      baseVersion: b2c3d4e5-f607-8819-a2b3-c4d5e6f70819
      draft: null
      formVersion: 2
    response:
      commandId: 93a4b5c6-d7e8-49fa-9011-223344556677
      stamp: "117203451199488012"
      sessionId: a1b2c3d4-e5f6-8708-9192-a3b4c5d6e7f8
      versionId: 293a4b5c-6d7e-8f80-990a-1b2c3d4e5f60
      versionSeq: 2
      state: savedIncomplete
      formVersion: 2
      studyVersion: 5
      draftEtag: 2
      answerCount: 1
      answers: []
  Withdraw:
    tag: Sessions
    summary: Withdraw from a study's form
    description: |
      Frees the caller's place for somebody else. Nothing is deleted: the answers stay in the history, and a later Save
      goes on from them if a place is free.
    request: {stage: 4b7d1c80-5e2f-8c3a-b6d9-0f1e2d3c4b5a, baseVersion: d4e5f607-1829-8a3b-84d5-e6f708192a3b, draft: null}
    response:
      commandId: 60718293-a4b5-46c7-98e9-f00112233445
      stamp: "117203451199488008"
      sessionId: a1b2c3d4-e5f6-8708-9192-a3b4c5d6e7f8
      versionId: f6071829-3a4b-8c5d-a6f7-08192a3b4c5d
      versionSeq: 3
      state: withdrawn
      formVersion: 1
      studyVersion: 4
      draftEtag: 3
      answerCount: 2
      answers: []
  ReleasePlace:
    tag: Sessions
    summary: Free a reviewer's place
    description: |
      For an administrator, when a reviewer has left a study unfinished and others are told `AtCapacity`: the reviewer's
      session is withdrawn, as if they had done it. Nothing is deleted, what they were typing is kept, and the history says who
      did it. A completed review leaves the exports with its place, and only its author can bring it back.
    request: {baseVersion: d4e5f607-1829-8a3b-84d5-e6f708192a3b}
    response:
      commandId: 60718293-a4b5-46c7-98e9-f00112233447
      stamp: "117203451199488009"
      sessionId: a1b2c3d4-e5f6-8708-9192-a3b4c5d6e7f8
      versionId: f6071829-3a4b-8c5d-a6f7-08192a3b4c5d
      versionSeq: 3
      state: withdrawn
      formVersion: 1
      studyVersion: 4
      draftEtag: 3
      answerCount: 2
      answers: []
  RecordExposures:
    tag: Sessions
    summary: Tell late what the reviewer was shown
    description: |
      Revisions of others that the reviewer was shown before `version` of their session was saved, and that its request did
      not name: another tab showed them, or their event came late. Each is recorded once for the version, however often it
      is told. Only for versions of one's own session, and revisions of this study. It changes no answer and no version, so
      it is taken whatever the state of the study and its stages; from then on the version is `informed`.
    request: {version: b2c3d4e5-f607-8819-a2b3-c4d5e6f70819, revisions: [3a4b5c6d-7e8f-8091-8a1b-2c3d4e5f6071]}
    response: {commandId: a4b5c6d7-e8f9-4a0b-8122-334455667788, stamp: "117203451199488013", versionId: b2c3d4e5-f607-8819-a2b3-c4d5e6f70819, recorded: 1}
  GetSession:
    tag: Sessions
    summary: Read one's own session
    description: |
      As it stands, with all answers. An answer that another form of the same author changed since is `outdated` and has
      what it is now beside it, in `current`; Fix takes that over. Without `current` it was taken back there: withdraw it here
      too, or save it again. 404 when the caller has not worked on this study's form.
    response: &session
      sessionId: a1b2c3d4-e5f6-8708-9192-a3b4c5d6e7f8
      studyId: d1c2b3a4-9586-8776-a594-b3c2d1e0f011
      formId: 8c1f7b60-2c55-8a7f-a1d2-6a4a0e0c5b13
      reviewerId: 9b2f4c1e-7a3d-4a64-8f0c-2d1c4e5f6a7b
      versionId: b2c3d4e5-f607-8819-a2b3-c4d5e6f70819
      versionSeq: 1
      state: savedIncomplete
      formVersion: 1
      stamp: "117203451199488006"
      exposureClass: independent
      draftEtag: 1
      answers: [{question: randomised, value: true, revision: c3d4e5f6-0718-892a-b3c4-d5e6f708192a, outdated: true, current: {revision: 0718293a-4b5c-8d6e-97f8-091a2b3c4d5e, value: false, notes: "Methods, p. 4"}}]
  ListSessionVersions:
    tag: Sessions
    summary: List the versions of one's session
    description: Oldest first. 404 when the caller has not worked on this study's form.
    response: &versions {items: [{versionId: b2c3d4e5-f607-8819-a2b3-c4d5e6f70819, versionSeq: 1, kind: Save, state: savedIncomplete, formVersion: 1, commandId: 4e5f6071-8293-44a5-b6c7-d8e9f0011223, stamp: "117203451199488006", savedAt: "2026-03-01T11:00:00.000Z", answerCount: 1, changedCount: 1, exposureClass: independent}], next: null}
  GetSessionVersion:
    tag: Sessions
    summary: Read one version of one's session
    description: Whole, with all its answers. It never changes; its exposure class may, and is in the list of versions.
    response: &version
      versionId: b2c3d4e5-f607-8819-a2b3-c4d5e6f70819
      baseVersionId: null
      versionSeq: 1
      kind: Save
      formVersion: 1
      commandId: 4e5f6071-8293-44a5-b6c7-d8e9f0011223
      stamp: "117203451199488006"
      savedAt: "2026-03-01T11:00:00.000Z"
      answers: [{question: randomised, value: true, revision: c3d4e5f6-0718-892a-b3c4-d5e6f708192a}]
  GetSessionChanges:
    tag: Sessions
    summary: Read what one version of one's session changed
    description: |
      Against the version it was made from, place by place: what was there before, what is there after. An answer that was
      taken back has no `after`, a first one no `before`. It never changes.
    response: &changes
      versionId: d4e5f607-1829-8a3b-84d5-e6f708192a3b
      baseVersionId: b2c3d4e5-f607-8819-a2b3-c4d5e6f70819
      kind: Complete
      stamp: "117203451199488007"
      changes: [{question: blinding, before: null, after: {revision: e5f60718-293a-8b4c-95e6-f708192a3b4c, value: double, notes: "Methods, p. 3"}}]
  GetSessionById:
    tag: Sessions
    summary: Read any session
    description: |
      One's own, or another reviewer's for who may see others (`admin`, `reconciler`); the ids are in the study's history.
      404 for everybody else, as for a session that is not there.
    response: *session
  ListSessionVersionsById:
    tag: Sessions
    summary: List the versions of any session
    description: Oldest first; for whom as in reading the session.
    response: *versions
  GetSessionVersionById:
    tag: Sessions
    summary: Read one version of any session
    description: Whole, with all its answers; for whom as in reading the session. It never changes.
    response: *version
  GetSessionChangesById:
    tag: Sessions
    summary: Read what one version of any session changed
    description: Place by place; for whom as in reading the session. It never changes.
    response: *changes
  GetStudyHistory:
    tag: Studies
    summary: Read who did what on a study
    description: |
      Newest first: every version of a session, and what was done to drafts besides typing. A reviewer sees what was done to
      their own sessions, an administrator or reconciler to all. What a version changed is in its `changes`.
    response:
      items:
        - {stamp: "117203451199488007", at: "2026-03-01T11:20:00.000Z", actorId: 9b2f4c1e-7a3d-4a64-8f0c-2d1c4e5f6a7b, reviewerId: 9b2f4c1e-7a3d-4a64-8f0c-2d1c4e5f6a7b, formId: 8c1f7b60-2c55-8a7f-a1d2-6a4a0e0c5b13, sessionId: a1b2c3d4-e5f6-8708-9192-a3b4c5d6e7f8, commandId: 5f607182-93a4-45b6-87d8-e9f001122334, answerCount: 2, kind: Complete, versionId: d4e5f607-1829-8a3b-84d5-e6f708192a3b, versionSeq: 2, formVersion: 1, state: completed, changedCount: 1}
      next: null

types:
  duplicate_unit_request:
    description: "A saved unit instance to copy."
    members:
      source: "The question and path of the instance."
      instanceId: "A new random id for the copy."
      name: "The copy's name."
  answer_change:
    description: One changed answer.
  answer_change_view:
    description: What a version did to one place.
  answer_place:
    description: Where an answer stands.
  answer_point:
    description: One point of a series. Decimals in strings; a series has one point for each time.
    members:
      time: When, in the question's own unit of time.
      average: What was measured.
      error: Of the average, not negative. Left out when it is not known.
  answer_receipt:
    description: The revision one changed answer is at now.
    members: {revision: The `baseRevision` of its next change.}
  answer_revision_view:
    description: What an answer is, or was.
    members: {revision: Which revision of the answer this is.}
  answer_view:
    description: One answer.
  definition_vector:
    description: Versions of the definitions something was evaluated under.
  draft_base:
    description: The draft a change was typed in, as the client last saw it.
  exposures_receipt:
    description: What was recorded.
    members: {versionId: The version it was recorded for.}
  fix_request:
    description: Which outdated answers become the current ones.
    members:
      answers: The outdated answers to take over. One place at most once.
      draft: The draft that was typed beside it. Null as long as nothing was autosaved.
  fixed_answer:
    description: One outdated answer.
    members: {revision: "The `current.revision` the person saw, which the answer is to move to."}
  history_page:
    description: One page of a study's history.
  history_row:
    description: One thing somebody did on the study.
    members:
      answerCount: Answers of the version, or places in the draft.
      changedCount: Places the version changed. Left out when there are none, or when it was done to a draft.
      formVersion: The version of the form the session is on then. Left out when it was done to a draft.
      kind: Which command made the version. Left out when something was done to a draft.
      reviewerId: Whose session it is.
      state: Where the session stands then. Left out when it was done to a draft.
      versionId: Which version, to read it or its changes. Left out when it was done to a draft.
      versionSeq: Which version of the session, counted from 1. Left out when it was done to a draft.
  path_step:
    description: One step of an answer's place.
    members: {question: "The unit or split question."}
  record_exposures_request:
    description: What the reviewer was shown before a version was saved.
    members: {version: "The `versionId` of the version."}
  save_request:
    description: What changed since `baseVersion`.
    members:
      answers: Only what changed. One place at most once.
      baseVersion: "The `versionId` the changes were made from; null for the first version."
      draft: The draft this was typed in. Null as long as nothing was autosaved.
      formVersion: The published version the reviewer filled in.
  session_changes_view:
    description: What one version changed.
    members: {kind: Which command made it.}
  session_receipt:
    description: The new version of the session.
    members:
      answers: The revision of each changed answer, in the request's order.
      versionId: "The new version: the next `baseVersion`."
      versionSeq: Versions of this session so far.
  session_version_page:
    description: One page of versions.
  session_version_row:
    description: One version, without its answers.
    members: {kind: Which command made it., state: Where the session stands after it.}
  session_version_view:
    description: One version, whole.
    members: {kind: Which command made it.}
  session_view:
    description: A session as it stands.
    members:
      exposureClass: "What the reviewer knew of others' answers at the newest version; null before the first."
      draftEtag: The draft's etag; null when there is no draft.
      formVersion: The version of the form the newest version was made with; null before the first.
      state: Null before the first version.
      versionId: "The newest version: the `baseVersion` of the next Save. Null before the first."
      versionSeq: Versions so far.
  upgrade_request:
    description: Which published version the session goes to.
    members:
      draft: The draft that was typed beside it. Null as long as nothing was autosaved.
      formVersion: The published version, as the person was shown it.
  release_place_request:
    description: Whose place is to be free again.
  withdraw_request:
    description: Which version is withdrawn.
