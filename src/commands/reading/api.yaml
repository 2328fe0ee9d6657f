tags:
  Second reading: A language model's reading of decided abstracts. The daemon only stores it, and calls no model. See docs/guide/screening.md#a-second-reading-by-a-model.

operations:
  StartModelRun:
    tag: Second reading
    audit: Started a second reading by a language model
    summary: Start a model's run
    description: |
      Records the model, its origin and the whole prompt. A run cannot be changed or deleted, and the manuscript reports it.
      The stage may be Completed. A project can have 100 runs.
    request: {profileVersion: 1, model: small-model, origin: "https://models.example.org", prompt: Decide whether the study could meet the criteria.}
    response: {commandId: 0a1b2c3d-4e5f-4a6b-8c7d-9e0f1a2b3c4d, stamp: "117203451199488002", id: 5e6f7a8b-9c0d-8e1f-a2b3-c4d5e6f7a8b9, version: 1}
  ListModelRuns:
    tag: Second reading
    summary: List a stage's runs
    description: Newest first.
    response:
      items:
        - &run {id: 5e6f7a8b-9c0d-8e1f-a2b3-c4d5e6f7a8b9, stageId: 7a8b9c0d-1e2f-8a3b-9c4d-5e6f7a8b9c0d, profileVersion: 1, model: small-model, origin: "https://models.example.org", prompt: Decide whether the study could meet the criteria., startedBy: 3c4d5e6f-7a8b-8c9d-8e1f-2a3b4c5d6e7f, startedAt: "2026-03-01T09:30:00.000Z"}
      next: null
  GetModelRun:
    tag: Second reading
    summary: Read a run's agreement and differences
    description: |
      Compares each reading with the outcome that its study had when it was read. A reading is left out while its study is Pending
      again, merged into another or out of the stage. This reads all of the project's studies, so do not poll it.
    response:
      run: *run
      outdated: false
      unread: 1969
      unreadExclusions: 1871
      inclusions: 3
      retained: 3
      exclusions: 47
      questioned: 1
      open: 1
      reversed: 0
      tokens: 40600
      expectedLeast: 7
      expectedMost: 208
      failures: []
      differences: [{studyId: d1c2b3a4-9586-8776-a594-b3c2d1e0f011, title: Peer support for asthma, answer: unsure, reason: The design is not stated., state: open}]
  ListModelQuestions:
    tag: Second reading
    summary: List the studies that a run has not read
    description: |
      Included and Excluded studies, in a fixed random order and without their decisions. A page looks at up to 100 studies, and may be
      empty, so follow `next` until it is null. StaleBase if the criteria have changed since the run began.
    response: {items: [{studyId: d1c2b3a4-9586-8776-a594-b3c2d1e0f011, title: Peer support for asthma, sentences: [We enrolled 80 adults.]}], next: null}
  AddReadings:
    tag: Second reading
    summary: Store a model's readings
    description: |
      Stores all of up to 50 readings, or none. ValidationFailed names the first whose study is not decided or was read already, or
      whose sentence the abstract lacks. StaleBase if the criteria have changed. No study, vote or count changes.
    request: {readings: [{studyId: d1c2b3a4-9586-8776-a594-b3c2d1e0f011, model: small-model, answer: unsure, reason: The design is not stated., sentence: 1, tokens: 812}]}
    response: &stored {commandId: 0a1b2c3d-4e5f-4a6b-8c7d-9e0f1a2b3c4d, stamp: "117203451199488002"}
  ReviewReading:
    tag: Second reading
    summary: Record a second look at a questioned exclusion
    description: |
      While the study stays Excluded, the exclusion then counts as kept. To reverse it, correct the vote or overrule the outcome.
      NotFound unless the run questions this exclusion.
    request: {reviewed: true}
    response: *stored

parameters:
  run: The id of a model's run.

enums:
  reading_answer: A model's answer. Both `include` and `unsure` would keep the study.
  reading_failure: Why a study has no answer. `tooLong` means that the prompt or the reply was cut off.
  second_look: What became of a questioned exclusion. With `conflict`, a changed vote awaits an adjudication.

types:
  start_model_run_request:
    description: The model and its instructions.
    members: {profileVersion: The published version of the stage's criteria., model: The model's name., origin: "The endpoint's scheme, host and port.", prompt: All that the model gets besides the study., temperatureZero: Every request sets the temperature to 0. The supplement says so.}
  reading_input:
    description: An answer or a failure.
    members: {studyId: The study., model: The model's name as the endpoint returned it., answer: The answer., reason: The model's reason., sentence: "The number of the sentence that it rests on, from 1. 0 means none.", failure: Why there is no answer., tokens: The tokens of the request and the reply.}
  add_readings_request:
    description: Readings to store.
    members: {readings: The readings.}
  review_reading_request:
    description: Whether a person has looked at the study again.
    members: {reviewed: False takes that back., note: The person's note.}
  readings_receipt:
    description: The readings were stored.
  model_run_view:
    description: One model with one prompt.
    members: {id: The run., stageId: The stage., profileVersion: The version of the criteria., model: The model's name as requested., origin: The endpoint's origin., prompt: The prompt., temperatureZero: Every request sets the temperature to 0., startedBy: Who started it., startedAt: When it started.}
  model_run_page:
    description: A page of runs.
    members: {items: The runs.}
  questioned_exclusion:
    description: An excluded study that the model would keep.
    members: {studyId: The study., title: Its title., answer: The model's answer., reason: The model's reason. It is untrusted text., sentence: The sentence of the abstract that the model named., state: What became of it.}
  reading_failure_count:
    description: The readings that failed in one way.
    members: {failure: The way., count: How many.}
  model_run_report:
    description: A run's agreement with the decisions as they were before it.
    members:
      run: The run.
      outdated: The criteria have changed, so it cannot be continued.
      unread: Decided studies without a reading.
      unreadExclusions: Those that are Excluded.
      inclusions: Included studies with an answer.
      retained: Those that the model would keep.
      exclusions: Excluded studies with an answer.
      questioned: Those that the model would keep.
      open: Questioned exclusions that nobody has looked at again.
      reversed: Questioned exclusions that are now Included.
      tokens: The tokens that were reported.
      expectedLeast: The lower 95% limit of how many unread exclusions it would question.
      expectedMost: The upper limit.
      failures: The readings without an answer.
      differences: The first 200 open questioned exclusions and the first 200 others, in the order of the questions.
  model_question:
    description: What a model reads of a study.
    members: {studyId: The study., title: Its title., sentences: The sentences of its abstract. Empty if it has none.}
  model_question_page:
    description: A page of unread studies.
    members: {items: The studies.}
