members:
  copiedFrom: The revision that DuplicateUnit copied this one from.
  afterFormVersion: >-
    Marks a successor, who takes over a leaver's additions. She is asked only for what the form gained after this version.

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
    summary: Save answers
    description: |
      Creates a version of the caller's session by applying changes to `baseVersion`. Send only changed answers.
      `baseVersion` is null for the first Save, and then the `versionId` of the previous receipt.

      Save allows missing and out-of-range answers, and refuses malformed ones. It makes a completed session incomplete; the
      completed version stays in the history. Withdrawing an instance or split option also withdraws its child answers.

      | Refusal | Cause | Action |
      |---|---|---|
      | `StaleBase`, base `session` | another tab saved | read the session, show both, save from the new base |
      | `StaleBase`, base `answers` | the author changed a shared answer in another form | show both values, save with the current `baseRevision`; equal values never conflict |
      | `StaleBase`, base `draft` | the stored draft differs from the declared one | read the session and compare |
      | `EnoughReviewers`, `AtCapacity` | no reviewer slot is free | keep the draft, offer another study |
      | `Locked`, `Fenced`, `RetryableConflict` | other work is in progress | wait, retry with the same key |
      | `StageCompleted` | the stage is closed | keep the draft; it needs a change request |
      | `ValidationFailed` | see `errors` | mark the fields |

      A session from before its form asked for an arm's n shows that n under the published version. The next Save on that version
      stores it, and lists it in the receipt.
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
      studyVersion: 5
      draftEtag: 1
      answerCount: 1
      answers: [{question: randomised, revision: c3d4e5f6-0718-892a-b3c4-d5e6f708192a}]
  Complete:
    tag: Sessions
    summary: Complete your session
    description: |
      Saves and validates the whole session: required answers, ranges, options and conditions, for each instance and
      selected option. All errors are returned together, each with its question, path, rule, and expected and actual values.
      Refusals are the same as for Save.

      Saved answers to questions that `formVersion` has deleted are left out of the new version. Those under an outcome that it
      no longer lists stay, and are not validated. A successor must answer only the required items after her `afterFormVersion`.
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
      studyVersion: 6
      draftEtag: 2
      answerCount: 2
      answers: [{question: blinding, revision: e5f60718-293a-8b4c-95e6-f708192a3b4c}]
  ValidateAnswers:
    tag: Sessions
    summary: Validate answers without saving them
    description: |
      Applies the validation of Complete to the answers in the request, and responds with the same `ValidationFailed`. Use it to
      show what is missing while a form is filled in. It stores nothing and reads no session, so send every answer, saved or not.
      An unpublished `formVersion` is `NotFound`.

      Complete can still be refused for a reason outside the answers, such as `StaleBase` or `AtCapacity`.
    request:
      formVersion: 1
      answers: [{question: randomised, value: true, baseRevision: null}]
    response: {answerCount: 1}
  GetPrerequisites:
    tag: Sessions
    summary: Get the earlier answers that a successor needs
    description: |
      A successor answers only what the form gained after `afterFormVersion`. This lists the earlier answers that those
      additions depend on, such as the arms that a new outcome's rows refer to. They come from the final answers, or else from
      the reviewer who left. Save them as your own answers, with these paths, along with the additions.

      The response is `NotFound` unless the caller is a successor on this study's form.
    response:
      afterFormVersion: 1
      formVersion: 2
      answers: [{question: arm, path: [{question: arm, element: 1b4e28ba-2fa1-41d2-883f-0016d3cca427}], value: Aspirin}]
  Fix:
    tag: Sessions
    summary: Accept answers changed in another form
    description: |
      Forms that contain the same question share the author's answer. After a change in one form, the other form's session
      keeps its saved value and marks it `outdated`, with the `current` value.

      Fix creates a version that updates only the listed answers. `revision` is the `current.revision` the user saw. If the
      answer has changed again, the response is `StaleBase` with base `answers` and both values. The session becomes
      incomplete; a completed version stays in the history.

      | `errors[].code` | Meaning |
      |---|---|
      | `notOutdated` | the session already has the current answer |
      | `notAnswered` | the session has no answer at this path |
      | `takenBack` | the answer was withdrawn in the other form: withdraw it here too, or save it again |
      | others | the current answer is invalid in this form: change it instead |

      Other refusals are the same as for Save.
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
    summary: Upgrade to the latest form version
    description: |
      Creates a session version with the same answers on the latest published form version, given as `formVersion`. If the
      session already uses that version, the error is `alreadyUpgraded`; any other version gets `StaleBase` with base
      `formVersion`. The session becomes incomplete, and Complete checks the new requirements. Other refusals are the same
      as for Save.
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
      Frees the caller's reviewer slot. The answers stay in the history, and a later Save continues from them if a slot is
      free.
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
    summary: Free a reviewer's slot
    audit: Withdrew a reviewer’s form
    description: |
      Withdraws another reviewer's session, for example when abandoned work causes `AtCapacity`. Answers and the draft are
      preserved, and the history records the administrator. A completed review drops out of exports, and only its author can
      restore it.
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
    summary: Report exposures after saving
    description: |
      Records other reviewers' revisions that the caller saw before saving `version` but did not list then. Each is recorded
      once per version. The version must be the caller's, and the revisions must belong to this study. No answer changes, so
      the request is accepted in any study or stage state. The version becomes `informed`.
    request: {version: b2c3d4e5-f607-8819-a2b3-c4d5e6f70819, revisions: [3a4b5c6d-7e8f-8091-8a1b-2c3d4e5f6071]}
    response: {commandId: a4b5c6d7-e8f9-4a0b-8122-334455667788, stamp: "117203451199488013", versionId: b2c3d4e5-f607-8819-a2b3-c4d5e6f70819, recorded: 1}
  GetSession:
    tag: Sessions
    summary: Read your session
    description: |
      Returns all answers. One that the author has since changed in another form is `outdated`, with the new value in
      `current`; Fix accepts that value. If `current` is absent the answer was withdrawn: withdraw it here too, or save it
      again. Returns 404 if the caller has no session.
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
      answers: [{question: randomised, value: true, revision: c3d4e5f6-0718-892a-b3c4-d5e6f708192a}]
  ListSessionVersions:
    tag: Sessions
    summary: List your session's versions
    description: Oldest first. 404 when the caller has not worked on this study's form.
    response: &versions {items: [{versionId: b2c3d4e5-f607-8819-a2b3-c4d5e6f70819, versionSeq: 1, kind: Save, state: savedIncomplete, formVersion: 1, commandId: 4e5f6071-8293-44a5-b6c7-d8e9f0011223, stamp: "117203451199488006", savedAt: "2026-03-01T11:00:00.000Z", answerCount: 1, changedCount: 1, exposureClass: independent}], next: null}
  GetSessionVersion:
    tag: Sessions
    summary: Read a version of your session
    description: Returns the immutable version with all answers. Its exposure class can change, and is in the version list.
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
    summary: Read the changes in a version of your session
    description: |
      Compares each answer with the base version. A withdrawn answer has no `after`, and a new one has no `before`. The
      result is immutable.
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
      Available to the author, `admin` and `reconciler`; others get 404. Session ids are in the study's history.
    response: *session
  ListSessionVersionsById:
    tag: Sessions
    summary: List the versions of any session
    description: Oldest first. Requires access to the session.
    response: *versions
  GetSessionVersionById:
    tag: Sessions
    summary: Read one version of any session
    description: Returns the immutable version with all answers. Requires access to the session.
    response: *version
  GetSessionChangesById:
    tag: Sessions
    summary: Read what one version of any session changed
    description: Compares each answer with the base version. The result is immutable. Requires access to the session.
    response: *changes
  GetStudyHistory:
    tag: Studies
    summary: Read a study's history
    description: |
      Session versions and draft events, newest first. Reviewers see their own sessions; administrators and reconcilers see
      all. A version's `changes` resource has the details.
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
    description: The change to one answer.
  answer_marks:
    description: Facts about an answer's value. Leave them out when you change the value.
    members:
      fromArm: This n of a result is a copy of its arm's. It follows the arm's final n, unless it differs from its reviewer's or a resolution gives it.
      doubts: What somebody should still check against the paper.
      percent: The percentage that is printed beside this count, as a decimal. It is checked against n.
  answer_place:
    description: An answer's question and path.
  answer_point:
    description: One point of a series. Decimals in strings; a series has one point for each time.
    members:
      time: When, in the question's own unit of time.
      average: The measured average.
      error: The non-negative error of the average. Omitted if unknown.
  answer_receipt:
    description: The new revision of a changed answer.
    members: {revision: The `baseRevision` of its next change.}
  answer_revision_view:
    description: An answer's value at one revision.
    members: {revision: Which revision of the answer this is.}
  present_name:
    description: An answer that picks a renamed outcome, or has one of its former names. Show `name` in its place.
    members: {value: "As it is stored, and as requests give it.", name: "The outcome's present name."}
  answer_view:
    description: One answer.
  definition_vector:
    description: Versions of the definitions something was evaluated under.
  draft_base:
    description: The draft a change was typed in, as the client last saw it.
  exposures_receipt:
    description: The recorded exposures.
    members: {versionId: The version it was recorded for.}
  fix_request:
    description: Which outdated answers become the current ones.
    members:
      answers: The outdated answers to update, each at most once.
      draft: The session's draft. Null if nothing was autosaved.
  fixed_answer:
    description: One outdated answer.
    members: {revision: The `current.revision` that the user saw and accepts.}
  history_page:
    description: One page of a study's history.
  history_row:
    description: One history entry.
    members:
      answerCount: The number of answers in the version or draft.
      changedCount: The number of changed answers. Omitted if zero, and for draft events.
      formVersion: The session's form version. Omitted for draft events.
      kind: The command that created the version. Omitted for draft events.
      reviewerId: Whose session it is.
      state: The resulting session state. Omitted for draft events.
      versionId: The version's id. Omitted for draft events.
      versionSeq: The version number, from 1. Omitted for draft events.
  path_step:
    description: One step of an answer path.
    members: {question: "The unit or split question."}
  record_exposures_request:
    description: What the reviewer was shown before a version was saved.
    members: {version: "The `versionId` of the version."}
  save_request:
    description: What changed since `baseVersion`.
    members:
      answers: The changed answers, each at most once.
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
    members: {kind: Which command made it., state: The resulting session state.}
  session_version_view:
    description: One version with all its answers.
    members: {kind: Which command made it.}
  session_view:
    description: A session's current state.
    members:
      exposureClass: "What the reviewer knew of others' answers at the newest version; null before the first."
      needsAdditions: "It counts, and a publication asks for what was added to the form since. Complete it on the published version. False for a study that screening has since dropped."
      soughtFormVersion: "A load completed it without all that the form gained after this version. Ask for that too before the next Complete."
      draftEtag: The draft's etag; null when there is no draft.
      presentNames: Of the outcomes that were renamed.
      formVersion: The version of the form the newest version was made with; null before the first.
      state: Null before the first version.
      versionId: "The newest version: the `baseVersion` of the next Save. Null before the first."
      versionSeq: Versions so far.
  upgrade_request:
    description: The form version to upgrade to.
    members:
      draft: The session's draft. Null if nothing was autosaved.
      formVersion: The published version, as the person was shown it.
  prerequisite:
    description: An earlier answer that an addition depends on.
  prerequisites_view:
    description: What a successor needs before she can answer the additions.
    members:
      formVersion: The published version, which the answers fit.
      answers: "An instance comes before the answers in it."
  validation_request:
    description: All the answers of one form.
    members:
      answers: "Each answer at most once. `baseRevision` is ignored."
      formVersion: The published version to validate against.
  validation_view:
    description: The answers are valid and complete.
    members: {answerCount: How many answers were validated.}
  release_place_request:
    description: The reviewer slot to free.
  withdraw_request:
    description: Which version is withdrawn.
