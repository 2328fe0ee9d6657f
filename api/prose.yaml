# What people read in the description of the API. The facts (paths, members, bounds, outcomes) come from the service's
# own tables; this file only explains them. Every operation, type, member and outcome needs its entry here, and an entry
# for what does not exist is an error: `make api` says which.

title: evidenced
summary: The command service behind a collaborative systematic review.
description: |
  Reviewers extract data from studies into forms; administrators set up the project, its forms, stages and studies.
  No reviewer's work is ever lost, doubled or silently overwritten: that is what the rules below are for.

  ## In one minute

  - Every call needs `Authorization: Bearer <token>`.
  - Every command that has a header `Idempotency-Key` needs it: a UUID you make up, new for each thing the person does.
    When an answer does not arrive, send **the same request with the same key**: it takes effect once, and you get the
    first answer again, byte for byte, with the header `Idempotency-Replayed: true`.
  - What you change, you changed *from* something: `baseVersion`, `baseRevision`. If that has moved meanwhile the answer
    is `StaleBase`, nothing is written, and the person decides. Never fill in "whatever is current".
  - Everything that is not a success is `application/problem+json` with an `outcome`. Decide by `outcome` and
    `retryable`, show `detail` to the person, and wait as long as `Retry-After` says when it is there.

  ## What to do with a refusal

  | answer | do |
  |---|---|
  | `retryable: true` | wait for `Retry-After` seconds, send the same request with the same key |
  | 409, `retryable: false` | show `detail`; load what changed; let the person decide; send a new request with a new key |
  | 400, 413, 415 | a fault of the client: `pointer`, `header` or `parameter` names the place |
  | 401 | get a new token, send the same request with the same key |
  | 404 | it is not there, or this person is no member of the project: the two look the same |
  | network error, time-out, 502, 503 or 504 of a proxy | send the same request with the same key |

  An answer of 400 or above that is no `application/problem+json` comes from something in between: go by its status.

  A refusal never writes anything, and what the person typed stays with them. Each outcome has a page: its `type`
  `urn:evidenced:problem:stale-base` is explained at `/problems/stale-base`.

  ## Conventions

  - **Ids** are lower-case UUIDs. Ids the service makes are version 8; an `Idempotency-Key` may be of any other version,
    bare or in double quotes.
  - **Stamps** order everything that was written. They are 64-bit numbers and therefore decimal strings: compare them as
    integers (`BigInt`), never as text.
  - **Times** are RFC 3339, UTC, milliseconds. They are for people; they order nothing.
  - **Numbers in answers**: a whole number stays within ±(2⁵³−1); a decimal is a string and kept digit for digit, so `1.50`
    is not `1.5`; a date is `YYYY-MM-DD`.
  - **Conditions**: what is changed often and by one tab (a draft) is changed under `If-Match: "<etag>"`, or made under
    `If-None-Match: *`. The answer's `ETag` is the next one. 412 (`PreconditionFailed`): it is another one by now. 428: the
    request says neither. Such commands carry no `Idempotency-Key`; one that is there is ignored.
  - **Long work** is answered 202 with the `Location` of an operation. Read it there, as often as `Retry-After` says, until it
    is settled; or say `Prefer: wait=N`, and the answer takes up to N seconds and is what came of it. The same request with
    the same key gives the same `Location` for ever.
  - **Long answers** come in pieces (`Transfer-Encoding: chunked`). One that cannot be finished is cut off, and HTTP clients
    then report an error: such a file is not whole, throw it away and ask again.
  - **Files** of references are sent as they are: as `application/octet-stream` or under their own media type.
    The format and the encoding are detected from the content.
  - **Bodies** are otherwise `application/json`, UTF-8, with a `Content-Length` and no `Content-Encoding`, at most 32 levels deep. A
    member the request does not have is a 400: a misspelt base must never be ignored. A member that occurs twice is one
    too, and so is a query parameter the path does not take. An optional member may be left out or `null`; both mean the same. `maxLength` counts characters as everywhere in
    JSON Schema; the service counts bytes of UTF-8, `x-max-bytes`.
  - **Replies may grow** optional members and names within `/v1`: ignore what you do not know.
  - **Lists** come in pages: follow `next` as `cursor` until it is null. The order is stable but not a snapshot: what is
    added while you page may or may not be met; nothing is skipped or met twice.
  - **Reads** carry an `ETag`; send it as `If-None-Match` and get a 304 when nothing changed. Immutable versions may be
    cached for ever, everything else is `no-store`. Every `GET` also answers `HEAD`; `OPTIONS` says what a path takes.
  - **Blinding**: a reviewer sees counts and their own entry, never what other reviewers answered or decided.
    Administrators and reconcilers see members.
  - Every response carries `X-Request-Id`; it is also in a problem's `instance`. Name it when you report a fault.

  ## Units, chosen options, references, series

  Some questions are asked again and again in one study: for each treatment, each cohort, each outcome.

  - A **unit** question's answer makes an *instance*: its value is the instance's name (`"Aspirin 100 mg"`), its id a UUID in
    lower case that you make up. The last step of its `path` is its own: question `treatment`, path
    `[{"question": "treatment", "element": "6f1c…"}]`.
  - A **split** multichoice has one answer for each chosen option: value `true`, the option's id in the last step of its path.
  - A question with `unit`, or with such a question as its `parent`, is asked once under each instance or option: its path
    has a step for each unit and split question above it, from the top. A boolean in a cohort can so ask a question of that
    cohort only.
  - **Deleting** an instance, or un-choosing an option, is withdrawing its own place; all answers below it go with it.
  - A **reference** is a list of instances' ids of its `target`. They must be there: an instance that something still points
    at is not deleted, the refusal lists every `brokenReference`; change those answers in the same request.
  - A **series** is a list of points, one for each `time`. Their order means nothing.

  An answer below an instance may come in the same request as the instance itself, in any order.

tags:
  Projects: A project, and who may do what in it.
  Forms: What is asked, and its published versions.
  Stages: The steps of a review, each with settings and perhaps a form.
  Studies: What is reviewed.
  Imports: Files of references brought in and taken back, and what became of each row.
  Sessions: One reviewer's work on one study's form.
  Drafts: What is typed and not saved yet; two tabs.
  Exports: Everybody's completed answers, as tables and lines; and whether what is stored holds together.
  Service: Probes and explanations. No token is needed.

# What a caller needs, by capability.
capabilities:
  nothing: ""
  read: "Any role in the project may do this."
  extract: "Needs the role `reviewer`."
  seeOthers: "Needs the role `admin` or `reconciler`."
  administer: "Needs the role `admin`."
  export: "Needs the role `admin` or `reconciler`."

parameters:
  project: The project's id.
  study: The study's id.
  form: The form's id.
  stage: The stage's id.
  version: The version's id.
  session: The session's id.
  copy: The copy's id.
  operation: The operation's id.
  investigator: The reviewer's id, as `reviewerId` has it.

queries:
  limit: The most items on the page.
  cursor: The `next` of the page before. Opaque.
  stage: Only studies of this stage's pool. Goes with `state`.
  state: Only studies in this state there. Goes with `stage`.
  dryRun: "`true`: all is read and judged, and nothing is added."
  skipRefused: "`true`: what is refused is left out and listed; else one refused row refuses all."
  delimiter: What separates the cells of a `text/csv` file. Needed only when its first row leaves several possible.
  label: The name of a column to keep beside each study, as it stands there. May be given several times.
  source: "Where the file comes from, as `Embase, 2026-03-01`. The operation keeps it beside its counts: how many records each database gave, and how many of them were there already."
  spreadsheet: "`safe`, the default, puts an apostrophe before text that a spreadsheet would run as a formula. `raw` writes all text unchanged."
  bom: Start the file with a byte order mark, which Excel needs to recognise UTF-8.
  result: "Only rows of this result. Left out: those that did not go as the file said: refused, matched, stayed, empty."

# What a member means wherever it occurs; a type's own `members` come first.
members:
  abstract: The abstract.
  actorId: Who did it.
  authorId: Whose it is.
  clear: Names of members to take away.
  column: "The column (RIS: the tag) that is wrong."
  content: What was typed since the base version.
  copyId: A copy that was kept because of this, or that it settled.
  counts: What became of the rows so far.
  done: So far.
  dryRun: Is nothing added, whatever comes of it?
  finishedAt: When it was settled; null while it runs.
  keptAt: When it was kept.
  lastActivityAt: When somebody last typed.
  labels: Columns of the file it came from, carried along unread.
  lastPlace: The last of several empty rows.
  leaseExpiresAt: Until when the holder has it, unless it goes on. Null when nobody has.
  leaseGeneration: Moves whenever another tab becomes the holder.
  metadataVersion: How often its fields were corrected.
  phase: Where a running operation is.
  place: "The row, as a person finds it: a table's rows count from 1 with the header, in RIS it is the line the record begins on."
  progress: How far it is.
  reason: Why.
  refusal: "The outcome it was refused with: `ValidationFailed`, or `Refused` when whoever asked may not any more."
  removed: Studies that were taken away again.
  requestedAt: When it was asked for.
  requestedBy: Who asked for it.
  reverted: Places whose change is taken back.
  added: Rows that became new studies.
  after: What is there after it; null when the answer was taken back.
  answerCount: Answers of the version, kept ones included.
  answers: All answers of the version.
  anyOf: "Option ids, `true` or `false`. None: whenever the question above is answered."
  at: When it was done.
  authors: Free text, as the source gives it.
  baseRevision: The `revision` the answer was changed from; null when there was none.
  baseVersion: The `versionId` the changes were made from.
  baseVersionId: The version it was made from; null for the first.
  before: What was there before it; null when nothing was.
  bindingSeq: Which binding of stages to the form.
  cap: Most places at once, claims and unfinished work included. Left out, the target.
  capacity: How many may work on one study with this form.
  changedAt: When the roles were last set.
  changedCount: Places that differ from the version it was made from.
  changes: One entry for each place that differs.
  code: Why the row was refused.
  commandId: The `Idempotency-Key` the command took effect under.
  completed: Reviewers who completed.
  createdAt: When it was created.
  current: What the answer is now.
  customId: The project's own identifier, unique in it.
  doi: The DOI, normalised in what is read, in any of its spellings in what is sent.
  draft: The draft this was typed in. Null when nothing was autosaved.
  draftEtag: The draft's etag now.
  draftEvent: What was done to the draft. Left out when a version was made.
  element: "Which one: an instance's id or an option's."
  etag: The draft's etag.
  evaluatedUnder: The definitions these counts were made under.
  exposureClass: What the reviewer knew of others' answers when they saved.
  exposures: Revisions of others the reviewer was shown since `baseVersion`. Recorded; what is no revision of this study is passed over. An empty list says that there were none.
  formId: The form's id.
  formSeq: Which published version of the form.
  formVersion: Which published version of the form, counted from 1.
  formVersionId: The published version's id.
  forms: One entry for each form somebody worked on.
  help: Shown beside the question.
  holder: Which tab holds the draft.
  id: Its id.
  index: The row's place in the request, from 0.
  investigatorId: Who. Their id is in every place that names a person.
  items: This page.
  journal: Where it appeared.
  kind: How it is answered.
  label: What people read.
  matched: Rows whose study is there already.
  max: The largest answer, written as an answer is.
  maxLength: Of a text answer, in characters.
  members: Everybody's entry. Left out unless the caller may see others.
  min: The smallest answer, written as an answer is.
  name: What people call it.
  next: The `cursor` of the next page; null on the last.
  notes: A remark beside the answer.
  openAlexId: The OpenAlex id.
  options: What can be chosen.
  outdated: Was the answer changed in another form of the same author since? Left out when not.
  own: The caller's own entry; null when they have none.
  parent: Asked only when that question is answered so.
  path: "Under which instances and options the answer stands, from the top; an instance's or option's own step is its last. Left out at the top itself."
  pdfRelativePath: Where the full text lies, relative to the project's library.
  places: Places taken, unfinished work included.
  pmid: The PubMed id.
  policyGeneration: Which generation of the publication policy.
  publishedAt: When it was published.
  publishedVersion: The newest published version, counted from 1; null before the first.
  publishedVersionId: That version's id; null before the first.
  qualifying: Completed ones that fill the target.
  question: The question's id.
  questionId: The question this one hangs under.
  questions: The questions, in the order they are asked.
  ready: Is the target met?
  recorded: How many revisions of others are recorded of those that were named. One's own do not count, nor what is no revision of this study.
  refused: Rows that were left out; see their `code`.
  required: Must it be answered before the session is completed?
  result: What became of the row.
  reviewerId: Who.
  revision: The answer's revision now; the `baseRevision` of its next change.
  revisions: Revisions of others the reviewer was shown.
  roles: What the person may do here.
  rows: One entry for each row, in the request's order.
  savedAt: When it was saved.
  savedIncomplete: Reviewers who saved and have not completed.
  sentence: Why, to show to the person.
  sessionId: The session's id.
  sessionTimeoutMinutes: "Kept for a later version, without effect yet: a place is held until its reviewer withdraws or an administrator frees it. 120 unless given."
  set: Members to set.
  settingsVersion: Which version of the settings is in force, counted from 1.
  skipRefused: Add what can be added and report the rest, instead of all or nothing.
  source: Where the file came from, as who imported it called it.
  split: "Of a multichoice question: one answer for each chosen option, so that questions can hang under it."
  stage: The stage the reviewer came by.
  stages: The stages that show the form.
  stamp: When, in the order of everything written. A decimal number in a string.
  standing: What the entry counts for.
  state: Where the work stands.
  status: Where the stage stands.
  stayed: Studies that stayed, because somebody has touched them.
  studies: The rows.
  studyId: The study.
  studyVersion: The study's version after this.
  suspendedGraceMinutes: "Kept for a later version, without effect yet. 120 unless given."
  target: How many completed reviewers are wanted.
  title: The title.
  total: In all.
  undoneBy: The operation that undid it, or is about to.
  unit: The unit question under whose instances this one repeats.
  url: Where it can be found.
  value: The answer, of the type its question asks for.
  version: Counted up with each change of the record.
  versionId: The version's id.
  versionSeq: Counted from 1.
  withdrawn: Places whose answers are taken back; of an instance or an option of a split question, with all below it.
  writeSeq: The draft's last autosave, as its holder counts.
  year: Of publication.
  bytes: "How many bytes it has."
  columns: "The columns of `answers.csv` that are questions and options, in order."
  contentType: "Its media type."
  check: "What was looked at."
  expected: "What should be there."
  files: "The files of this export."
  findings: "Things that do not fit, shown or not."
  formName: "The form's name."
  formVersions: "By the form version their sessions are pinned to."
  found: "What is there."
  identities: "Identifiers of studies."
  largestStamp: "The largest stamp among the exported versions and their answers; null when there are none. No as-of watermark."
  note: "What this is, and what it is not, in a sentence."
  option: "Which option, of the column of one."
  projectId: "The project."
  record: "What kind of record."
  records: "Rows, lines or points in it; a header is none."
  reviewers: "Reviewers with a session in it."
  sessions: "Sessions."
  sha256: "SHA-256 of its bytes, hexadecimal."
  shown: "How many of them were shown."
  summary: "What was looked at; the last line has it."
  versions: "Versions of sessions."

types:
  record_receipt:
    description: What was made or changed.
    members: {version: The record's version after this.}

enums:
  operation_kind: "`publication`, `publicationPreview` and `stageCompletion` are begun by those commands, `reevaluation` by a change of policy, settings or bindings. `import` brings studies in, `importUndo` takes those of an import away again."
  operation_phase: "`judging`: looking at every row, nothing written; `reporting`: writing down what was found; `applying`: adding studies; `undoing`: taking them away; `draining`: waiting for commands in flight; `verifying`: checking that the change is allowed; `sweeping`: updating studies; `rollingBack`; `stalled`: past its time limit and still trying; `settled`: over."
  operation_status: "`running`, `succeeded`, or `refused`: nothing of it holds but what `stayed`."
  draft_event_kind: "What was done to a draft besides typing: taken over by another tab, emptied, released by an administrator; a kept copy adopted or thrown away."
  exposure_class: "What a reviewer knew of others' answers at a version: nothing, and said so each time (`independent`); something (`informed`); it was not always said, or their role let them read a colleague's answers (`unknown`)."
  integrity_check: "What was looked at: index entries against records (`index`; such a finding skips the other checks), published definitions (`formVersion`), stages and the forms they bind (`binding`), studies and their identifiers (`identity`), what a study says of its sessions (`summary`), a session and its newest version (`session`), its draft (`draft`), a version and the one before (`version`), the command that made it (`ledger`), its answers (`pins`, `revision`, `head`), the order of it all (`stamp`), what reviewers were shown (`exposure`), imports (`operation`)."
  copy_reason: "Why a copy was kept: a Save got no slot or its stage was completed (`notAdmitted`), another tab held the draft (`leaseHeld`), the session had a newer version (`staleAutosave`), the sequence was used for something else (`sequence`), the content had changed (`precondition`), a Save or an adopted copy said nothing of it or something else (`leftOut`)."
  copy_state: What became of a copy.
  pool_state: "Where a study stands in a stage's pool: no saved work, vote, claim or draft of the caller (`untouched`), some (`inProgress`), the target is met (`ready`)."
  question_kind: How a question is answered.
  role: "What a person may do: `admin` sets up, `reviewer` extracts, `reconciler` sees all reviewers' work, `queryReviewer` and `observer` read. A person may have several."
  row_result: What became of a row.
  session_state: Where a reviewer's work stands.
  stage_status: Where a stage stands.
  standing: "What a reviewer's entry counts for: `qualifying` fills the target."
  version_kind: Which command made a version.

problemMembers:
  type: "`urn:evidenced:problem:<name>`; the page is `/problems/<name>`."
  title: The outcome in a few words, the same every time.
  status: The HTTP status again.
  detail: A sentence to show to the person.
  instance: The request, for the operator's log.
  outcome: What happened. Decide by this.
  retryable: May the same request succeed later?
  commandId: The `Idempotency-Key`, where one was sent.

# One entry for each outcome; api/problems/ is made from it. `means` is for the person in front of the screen, `when` and
# `do` for whoever writes the client. `members` are what the body has beside the common ones, with the needed ones in
# `required`; `example` are their values in the page's example.
outcomes:
  StaleBase:
    means: Somebody, perhaps the same person in another tab, changed what this change was made from. Nothing was lost and nothing was written.
    when: |
      The business base a command declares is not the current one:

      - `session`: the session has a newer version than `baseVersion` (Save, Complete, Fix, Upgrade, Withdraw).
      - `answers`: an answer that another form of the same author shares was changed there; `answers` has both values.
      - `decision`, `votes`: the caller's vote, the adjudication or the adjudicated votes changed (Decide, Adjudicate).
      - `profile`, `profileVersion`: the profile changed, or votes under that version no longer count.
      - `batchPlan`: another batch was opened (OpenBatch).
      - `formVersion`: another version of the form was published since the person looked (Upgrade).
      - `draft`: the stored draft is not the one the command declares, or `draft` is null while something is typed that
        nobody holds any more.
      - `draftSequence`: an autosave whose sequence was used for something else (kept: `copyId`), is older than what the
        tab wrote since, or leaves one out: send the whole content with PUT and `writeSeq` plus one.
      - `draftLease`: somebody else took the draft over meanwhile (TakeOverDraft).
      - `form`: the form moved since the publisher looked at it (PublishForm).
      - `policy`, `settings`: the publication policy or the stage's settings changed since the administrator looked.
      - `metadata`: the study's fields were corrected since the person looked at them (CorrectStudy).
    do: |
      Keep what was typed. Load what is current, show both, let the person decide, then send a new request with the new
      base and a new `Idempotency-Key`. Never put the current base in without asking: that overwrites somebody's work.
    members:
      base: {type: string, enum: [session, decision, votes, profile, profileVersion, batchPlan, answers, formVersion, draft, draftSequence, draftLease, form, policy, settings, metadata], description: Which base moved.}
      declared: {type: [string, integer, "null"], description: "The base the request declared: an id, for `form`, `formVersion` and `metadata` a number. Null: none."}
      current: {type: [string, integer, "null"], description: "The base as it is now. Null: there is none."}
      answers:
        type: array
        description: With base `answers`, both values of each answer in the way.
        items: {$ref: "#/components/schemas/StaleAnswer"}
      copyId: {type: [string, "null"], format: uuid, description: "Where what was sent is kept. Null: nothing was kept; the client has it."}
      etag: {type: integer, format: int64, description: Of the draft's content as it is.}
      writeSeq: {type: integer, format: int64, description: The holder's last write.}
      holder: {type: [string, "null"], format: uuid, description: The tab that holds the draft.}
      leaseGeneration: {type: integer, format: int64, description: As it is; what TakeOverDraft names.}
      leaseExpiresAt: {type: [string, "null"], format: date-time, description: Until when it is held.}
    required: [base]
    example: {base: session, declared: b2c3d4e5-f607-8819-a2b3-c4d5e6f70819, current: d4e5f607-1829-8a3b-84d5-e6f708192a3b}
  RetryableConflict:
    means: Many people work on this at once; this one has not had its turn. The draft is safe.
    when: A command lost the race for its records, or waited for its turn on its study, until its deadline (10 s) or its attempts (20) were used up.
    do: Wait `Retry-After` seconds and send the same request with the same key. Show "busy, saving…", not an error.
  Locked:
    means: An administrator is updating many studies at once, this one among them. It takes minutes.
    when: The study is held by a bulk update, since `since`. Every command on the study is refused, nothing else.
    do: Keep the draft and go on typing; send the same request with the same key when `Retry-After` (120 s) is over.
    members:
      since: {type: string, format: date-time, description: Since when the study is held.}
    required: [since]
    example: {since: "2026-03-01T11:58:00.000Z"}
  Fenced:
    means: The form or the stage is being changed at this very moment.
    when: A fence is up on a form or stage the command depends on. It comes down within seconds.
    do: Wait `Retry-After` seconds and send the same request with the same key.
  OutcomeUnknown:
    means: The service cannot say yet whether it was saved. It will not be saved twice.
    when: The store did not say whether the commit landed before the deadline.
    do: Send the same request with **the same key** until there is another answer. With a new key it could take effect twice.
  Refused:
    means: This is not allowed for this person or here; `detail` says why.
    when: |
      `reason` says which rule:

      - `permission`: the member's roles do not allow it, or the token lacks the scope.
      - `notYetAvailable`: the configured store does not support it, for example a backup on MongoDB.
      - `writerFloor`: a newer version of the service wrote records this one does not fully know; it will not write over them.
        Or an older version is still at work beside this one while the service is updated; that passes, and `detail` says so.
      - `admission`: the stage has nothing published, or the reviewer has too many unfinished studies.
      - `notAssigned`: the study is outside the open batches.
      - `reviewedTheStudy`: the caller's own work on the study rules this out.
      - `ownership`, `enrolment`, `statisticsMode`: kept for what is to come.
    do: Show `detail`. Sending it again gives the same answer until roles, definitions or the service change.
    members:
      reason: {$ref: "#/components/schemas/RefusalReason"}
      copyId: {type: string, format: uuid, description: "The conflict copy that holds the answers of a Save, unless the draft does."}
    required: [reason]
    example: {reason: permission}
    detail: Your roles in this project do not allow this.
  PublicationInProgress:
    means: A new version of this form is on its way.
    when: A first Save on a form whose publication is still moving sessions, or a second publication at once.
    do: Wait `Retry-After` seconds and send the same request with the same key.
  SizeLimitExceeded:
    means: There is more here than the service keeps in one place.
    when: |
      More than 10,000 answers in a session, 200 reviewers or 64 forms on a study, 32 stages on a form, 2,000 people in a
      project. Of drafts `limit` says which: `draftContent` (more than one Save can carry), `draftCopies` (eight copies
      wait to be looked at: this one was **not** kept, the client must keep it).
    do: Show `detail`. The same request will not succeed; less will.
    members:
      limit: {type: string, enum: [draftContent, draftCopies, sessions], description: Which limit.}
      etag: {type: integer, format: int64, description: Of the draft's content as it is.}
      writeSeq: {type: integer, format: int64, description: The holder's last write.}
      holder: {type: [string, "null"], format: uuid, description: The tab that holds the draft.}
      leaseGeneration: {type: integer, format: int64, description: As it is; what TakeOverDraft names.}
      leaseExpiresAt: {type: [string, "null"], format: date-time, description: Until when it is held.}
  ConflictedLegacyAnswer:
    means: An answer taken over from an older system has two values; somebody has to choose.
    when: The session builds on an adopted answer that carries two values.
    do: Show both, let the person choose one, then save.
  CommandDigestMismatch:
    means: A fault of the client, not of the person.
    when: The `Idempotency-Key` was used before, in this project, by a request that was not the same one. The spelling of the JSON does not matter, its content does, and so does who calls.
    do: Make up a new key for every new request; keep a key only to send the same request again.
  FormVersionNotRenderable:
    means: This version of the form holds questions the service does not know yet.
    when: A form version written by a newer version of the service.
    do: Show `detail`; load the form again after the service was updated.
  DraftLeaseHeld:
    means: The same person has this open in another tab. What was typed here is kept beside it.
    when: |
      An autosave, or a Save that names no draft, while another tab holds the draft. What it brought is kept as a copy.
      Also a discard, an adoption or a heartbeat then; they bring nothing.
    do: Turn read-only; offer to take over (with `leaseGeneration`), or to look at the other tab.
    members:
      copyId: {type: [string, "null"], format: uuid, description: "Where what was sent is kept. Null: nothing was kept; the client has it."}
      etag: {type: integer, format: int64, description: Of the draft's content as it is.}
      writeSeq: {type: integer, format: int64, description: The holder's last write.}
      holder: {type: [string, "null"], format: uuid, description: The tab that holds the draft.}
      leaseGeneration: {type: integer, format: int64, description: As it is; what TakeOverDraft names.}
      leaseExpiresAt: {type: [string, "null"], format: date-time, description: Until when it is held.}
    required: [copyId, etag, writeSeq, leaseGeneration, holder, leaseExpiresAt]
    example: {copyId: 0f1e2d3c-4b5a-8697-8879-6a5b4c3d2e1f, etag: 7, writeSeq: 6, leaseGeneration: 1, holder: 5b8e6c1a-9d3f-4c27-8e41-0a6d2f7b9c13, leaseExpiresAt: "2026-03-01T10:01:30.000Z"}
  StaleAutosave:
    means: The session was saved in another tab meanwhile. What was typed here is kept beside it.
    when: An autosave made from an older version than the session's current one. The content is kept as a conflict copy.
    do: Load the session, show what differs, let the person take over what they want.
    members:
      copyId: {type: [string, "null"], format: uuid, description: "Where what was sent is kept. Null: nothing was kept; the client has it."}
      etag: {type: integer, format: int64, description: Of the draft's content as it is.}
      writeSeq: {type: integer, format: int64, description: The holder's last write.}
      holder: {type: [string, "null"], format: uuid, description: The tab that holds the draft.}
      leaseGeneration: {type: integer, format: int64, description: As it is; what TakeOverDraft names.}
      leaseExpiresAt: {type: [string, "null"], format: date-time, description: Until when it is held.}
      current: {type: [string, "null"], format: uuid, description: The session's version as it is now.}
    required: [copyId, current, etag]
    example: {copyId: 0f1e2d3c-4b5a-8697-8879-6a5b4c3d2e1f, current: d4e5f607-1829-8a3b-84d5-e6f708192a3b, etag: 9, writeSeq: 6, leaseGeneration: 1, holder: 5b8e6c1a-9d3f-4c27-8e41-0a6d2f7b9c13, leaseExpiresAt: "2026-03-01T10:01:30.000Z"}
  AtCapacity:
    members:
      copyId: {type: string, format: uuid, description: "The conflict copy that holds the answers of a Save, unless the draft does."}
    means: All places on this study are taken right now. One may become free.
    when: A claim, first Save or first vote, when saved work and other reviewers' claims hold every slot.
    do: Keep the draft, offer another study. The same request may succeed once somebody withdraws.
  EnoughReviewers:
    members:
      copyId: {type: string, format: uuid, description: "The conflict copy that holds the answers of a Save, unless the draft does."}
    means: This study has all the reviewers it needs.
    when: A claim, first Save or first vote, when the form's `target` is met or the profile has its votes.
    do: Keep the draft, offer another study.
  TaskHeld:
    means: Somebody else is working on this task.
    when: Another reconciler or query reviewer holds the task.
    do: Offer another task.
  StepLocked:
    members:
      copyId: {type: string, format: uuid, description: "The conflict copy that holds the answers of a Save, unless the draft does."}
    means: This study is not so far yet.
    when: The step this one depends on has not included the study.
    do: Offer another study.
  StageCompleted:
    members:
      copyId: {type: string, format: uuid, description: "The conflict copy that holds the answers of a Save, unless the draft does."}
    means: This stage is closed. What was typed is kept.
    when: The command's stage is Completed, or one that shares the form and has the study in its pool.
    do: Show `detail`. The change needs a change request.
  StaleProjection:
    means: The study is being counted again under newer definitions.
    when: What is stored about the study was derived under older definitions than those in force.
    do: Wait `Retry-After` seconds and send the same request with the same key.
  ValidationFailed:
    means: Some places need attention; nothing was saved.
    when: The request can be read, but its content cannot be taken. All errors come at once, at most 1,000; `errorCount` counts all.
    do: |
      Mark each place: `pointer` points into the request's body and is empty when there is no place for it there (a required
      question that has no answer, an answer saved before); `question` and `path` name the place in the form. Decide by `code`, show
      `message`.
    members:
      skippable: {type: boolean, description: "Of a file: only some records are refused, and `skipRefused` would import the others."}
      errorCount: {type: integer, minimum: 1, description: "How many there are; `errors` has at most 1,000."}
      errors:
        type: array
        description: One for each place.
        minItems: 1
        maxItems: 1000
        items: {$ref: "#/components/schemas/ValidationError"}
    required: [errorCount, errors]
    example:
      errorCount: 1
      errors: [{pointer: "", code: required, message: This question must be answered., question: blinding, path: [], rule: required, expected: null, found: null}]
  Malformed:
    means: A fault of the client, not of the person.
    when: |
      The request cannot be read: not JSON, a member missing, unknown, repeated or of the wrong type, a missing or
      unusable `Idempotency-Key`, a query parameter out of range, headers that contradict each other.
    do: Correct the client. `pointer` (into the body), `header` or `parameter` names the place, where there is one.
    members:
      pointer: {type: string, description: A JSON pointer to the place in the body; empty when the whole is meant.}
      header: {type: string, description: The header that is wrong.}
      parameter: {type: string, description: The query parameter that is wrong.}
    example: {pointer: /baseVerison}
    detail: This request has no member of that name.
  Unauthenticated:
    means: The person has to sign in again.
    when: There is no bearer token, or it is expired, not yet valid, for another audience, or not signed by a known key. `WWW-Authenticate` says which.
    do: Get a new token and send the same request with the same key. Keep what was typed.
  NotFound:
    means: It is not there, or not for this person.
    when: The path names nothing, a record that does not exist or belongs to another project, or a project the caller is no member of. These look the same on purpose.
    do: Go back to the list it came from.
  MethodNotAllowed:
    means: A fault of the client, not of the person.
    when: The path exists but does not take the method; `Allow` lists those it takes.
    do: Correct the client.
  RequestTimeout:
    means: The connection is too slow, or broke.
    when: The request did not arrive in time (15 s unless configured, plus 1 s per 64 KiB of body). This version closes the connection without an answer.
    do: Send the same request with the same key.
  LengthRequired:
    means: A fault of the client, not of the person.
    when: The request has neither a `Content-Length` nor a chunked body.
    do: Send the body's length.
  PreconditionFailed:
    means: It was changed meanwhile.
    when: The resource is not the one `If-Match` names, or is there although `If-None-Match` says it is not. What an autosave brought is kept as a copy.
    do: Load it again, show what differs.
    members:
      copyId: {type: [string, "null"], format: uuid, description: "Where what was sent is kept. Null: nothing was kept; the client has it."}
      current: {type: [string, "null"], format: uuid, description: The session's version as it is now.}
      etag: {type: integer, format: int64, description: Of the draft's content as it is.}
      writeSeq: {type: integer, format: int64, description: The holder's last write.}
      holder: {type: [string, "null"], format: uuid, description: The tab that holds the draft.}
      leaseGeneration: {type: integer, format: int64, description: As it is; what TakeOverDraft names.}
      leaseExpiresAt: {type: [string, "null"], format: date-time, description: Until when it is held.}
    example: {copyId: 0f1e2d3c-4b5a-8697-8879-6a5b4c3d2e1f, current: d4e5f607-1829-8a3b-84d5-e6f708192a3b, etag: 9, writeSeq: 6, leaseGeneration: 1, holder: 5b8e6c1a-9d3f-4c27-8e41-0a6d2f7b9c13, leaseExpiresAt: "2026-03-01T10:01:30.000Z"}
  BodyTooLarge:
    means: There is more here than the service takes at once.
    when: The body is larger than the path takes. Decided from `Content-Length`, before the body is read.
    do: Send less at once; a list of studies in several calls.
  PathTooLong:
    means: A fault of the client, not of the person.
    when: The path is longer than 2,048 bytes.
    do: Correct the client.
  UnsupportedMediaType:
    means: A fault of the client, not of the person.
    when: The `Content-Type` is not `application/json`, or there is a `Content-Encoding`.
    do: Correct the client.
  PreconditionRequired:
    means: A fault of the client, not of the person.
    when: The request needs `If-Match` or `If-None-Match` and has neither.
    do: Correct the client.
  Busy:
    means: The service is busy, or this person has asked for too much at once.
    when: The caller has too many calls in flight or calls too often, too many wrong tokens came from the address, too many calls wait for one study, or the service is full.
    do: Wait `Retry-After` seconds and send the same request with the same key. Send fewer at once.
  HeadersTooLarge:
    means: A fault of the client, not of the person.
    when: The request has more than 100 headers, or a head of more than 24 KiB.
    do: Send less; cookies do not belong here.
  NotImplemented:
    means: A fault of the client, not of the person.
    when: A method, a transfer coding or a version of HTTP the service does not speak.
    do: Correct the client, or the proxy before the service.
  StoreUnavailable:
    means: The service cannot reach its records right now. The draft is safe.
    when: The store is starting, recovering or not reachable.
    do: Wait `Retry-After` seconds and send the same request with the same key.
  StoreFull:
    means: The service has no room left to save. The draft is safe.
    when: The disk is nearly full. Reading still works.
    do: Keep what was typed, tell the person to tell an administrator, try again after `Retry-After` seconds.
  StoreCorrupt:
    means: A record is damaged. Nothing was changed.
    when: A stored record is not what was written.
    do: Show `detail` with the request's id. Trying again does not help; an operator has to look.
  ClockDrift:
    means: The service is not well. Nothing was changed.
    when: >-
      The host's clock is more than a minute behind what was written before. Either it is slow; or the clock of another host, or
      this one's some time ago, was ahead when the record was written, and the record can be changed again when that time has come.
    do: Wait `Retry-After` seconds and send the same request with the same key.
  Draining:
    means: This instance is being restarted.
    when: The instance is shutting down; another takes over.
    do: Wait `Retry-After` seconds and send the same request with the same key.
  OutOfMemory:
    means: The request is more than one call may use.
    when: The call needed more memory than it may have.
    do: Try once more after `Retry-After` seconds; if it stays so, send less at once.

# Schemas that are no table's.
schemas:
  StaleAnswer:
    type: object
    description: One answer that was changed elsewhere.
    required: [question, declared, current]
    properties:
      question: {type: string, description: The question's id.}
      path: {type: array, description: "Where the answer stands, from the top. Left out at the top itself.", items: {$ref: "#/components/schemas/PathStep"}}
      declared:
        type: object
        description: What the request declared.
        required: [baseRevision]
        properties:
          baseRevision: {type: [string, "null"], format: uuid, description: "The revision it was changed from; of a Fix, the one it was to move to."}
          value: {$ref: "#/components/schemas/AnswerValue"}
          notes: {type: string, description: The remark beside it.}
      current:
        type: [object, "null"]
        description: What is there now; null when nothing is.
        required: [revision, value]
        properties:
          revision: {type: string, format: uuid, description: "Its revision: the `baseRevision` of the next try, or the `revision` of the next Fix."}
          value: {$ref: "#/components/schemas/AnswerValue"}
          notes: {type: string, description: The remark beside it.}
  ValidationError:
    type: object
    description: One thing that is wrong.
    required: [pointer, code, message]
    properties:
      pointer: {type: string, description: A JSON pointer into the request's body; empty when the whole is meant.}
      code: {$ref: "#/components/schemas/ErrorCode"}
      message: {type: string, description: A sentence to show to the person.}
      question: {type: [string, "null"], description: The question's id.}
      path: {type: array, description: "Where the answer stands, from the top.", items: {$ref: "#/components/schemas/PathStep"}}
      rule: {type: string, description: Which property of the question it breaks.}
      expected: {type: [string, "null"], description: What the rule asks for.}
      found: {type: [string, "null"], description: "What is there, at most 200 bytes of it."}
      row: {type: integer, description: "In a file: the row, as a person finds it; in RIS the line the record begins on."}
      column: {type: string, description: "In a file: the column, or the tag, as it is spelt there."}
      candidates: {type: string, description: "With `ambiguousDelimiter`: the characters that would do."}
      studyId: {type: string, format: uuid, description: "With `heldByAnotherStudy`: which study."}

# The pages that are no commands. Their answers are checked against the running service by the contract tests.
pages:
  /livez:
    get:
      operationId: isAlive
      tags: [Service]
      security: []
      summary: Is the process alive?
      description: For a liveness probe. Says nothing about the store.
      responses: {"200": {description: It is., content: {text/plain: {schema: {type: string}}}}}
  /readyz:
    get:
      operationId: isReady
      tags: [Service]
      security: []
      summary: May it be sent requests?
      description: For a readiness probe. 503 while the store starts or recovers, and while the process shuts down.
      responses:
        "200": {description: It may., content: {text/plain: {schema: {type: string}}}}
        "503": {$ref: "#/components/responses/Unready"}
  /startupz:
    get:
      operationId: isStarted
      tags: [Service]
      security: []
      summary: Has it started?
      description: For a startup probe. 503 until the store was opened.
      responses:
        "200": {description: It has., content: {text/plain: {schema: {type: string}}}}
        "503": {$ref: "#/components/responses/Unready"}
  /problems/{name}:
    get:
      operationId: explainProblem
      tags: [Service]
      security: []
      summary: What does an outcome mean?
      description: "The page of the `type` urn:evidenced:problem:`name`, in Markdown."
      parameters:
        - {name: name, in: path, required: true, description: "The outcome's name in kebab-case, as in the `type`.", schema: {type: string}, example: stale-base}
      responses:
        "200": {description: The page., content: {text/markdown: {schema: {type: string}}}}
        "404": {$ref: "#/components/responses/NotFound"}
