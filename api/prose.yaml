# What people read in the description of the API. The facts (paths, members, bounds, outcomes) come from the service's
# own tables; this file only explains them. Every operation, type, member and outcome needs its entry here, and an entry
# for what does not exist is an error: `make api` says which.

title: evidenced
summary: The command service behind a collaborative systematic review.
description: |
  Reviewers extract data from studies into forms; administrators set up the project, its forms, stages and studies.
  No reviewer's work is ever lost, doubled or silently overwritten if clients follow the rules below.

  ## The core

  | Step | Operations |
  |---|---|
  | An administrator publishes a form | [publishForm](#publish-form) |
  | A reviewer claims a study | [nextStudy](#next-study) or [claimStudy](#claim-study), then [renewClaim](#renew-claim) and [leaveClaim](#leave-claim) |
  | They save answers, and finish | [save](#save), [getSession](#get-session), [complete](#complete) |
  | The administrator closes the stage | [completeStage](#complete-stage) |

  Their examples follow one study. Each command's 409 response lists its outcomes and how to recover from them.

  ## Basics

  - Every request needs `Authorization: Bearer <token>`.
  - Commands need an `Idempotency-Key`: a new UUID for each user action. If the response is lost, send **the same request
    with the same key**. It takes effect once, and you get the original response with `Idempotency-Replayed: true`.
  - A command that has no request body also takes `{}`.
  - A change names the state it is based on (`baseVersion`, `baseRevision`). If that state is outdated, the response is
    `StaleBase` and the user must decide. Never substitute the current base automatically.
  - Errors are `application/problem+json`. Branch on `outcome` and `retryable`, show `detail`, and honour `Retry-After`.

  ## Handling errors

  | Response | Action |
  |---|---|
  | `retryable: true` | wait `Retry-After` seconds, then retry with the same key |
  | 409, `retryable: false` | show `detail`, reload, let the user decide, then send a new request with a new key |
  | 400, 413, 415 | fix the client; `pointer`, `header` or `parameter` locates the error |
  | 401 | get a new token and retry with the same key |
  | 404 | the resource does not exist, or the user is not a project member |
  | network error, time-out, 502, 503 or 504 of a proxy | send the same request with the same key |

  An error without a problem document comes from a proxy or the HTTP library; use its status code.

  A refused change is not applied. A refused Save or autosave may still store its content as a conflict copy (`copyId`).
  Each outcome has a page: its `type`
  `urn:evidenced:problem:stale-base` is explained at `/problems/stale-base`.

  ## Generating a client

  Use `GET /v1/openapi.json`, which needs no token. Its response enums and outcomes are open, so the client accepts values from
  later versions. `openapi.yaml` and `openapi-3.0.json` have exactly this version's values, for type checking. Uploads, and downloads other than JSON and
  plain text, are described as binary, so that a generated client sends and returns their bytes. `x-line-schema` describes a line of NDJSON.

  With openapi-typescript, a check of `outcome` narrows a problem to its type: after `error.outcome === 'StaleBase'`,
  `error.current` is the current base. Outcomes that a later version adds have the type `OtherProblem`.
  That name is never sent, so handle them in a `default` branch.

  With NSwag, every error is an `ApiException<Problem>`. `Problem` has the members of all outcomes, and an answer's `value` is an `object`.
  An upload's `FileParameter` needs a content type, such as `application/octet-stream`.

  `GET /v1/openapi-core.json` is a small description with only publication, claims, drafts, Save, Complete, Withdraw, votes, stage completion,
  change requests, their reads, the caller's projects, full texts, events and the change feed.
  In both, a shared 409 response is named after the first operation that has it. Those names can change, so refer to an operation's own responses.

  ## Conventions

  - **Ids** are lower-case UUIDs. Ids the service makes are version 8; an `Idempotency-Key` may be of any other version,
    bare or in double quotes.
  - **Stamps** order everything that was written. They are 64-bit numbers and therefore decimal strings: compare them as
    integers (`BigInt`), never as text.
  - **Times** are RFC 3339, UTC, milliseconds. Use them for display, not for ordering.
  - **Numbers in answers**: a whole number stays within ±(2⁵³−1); a decimal is a string and kept digit for digit, so `1.50`
    is not `1.5`; a date is `YYYY-MM-DD`.
  - **Preconditions**: create a draft with `If-None-Match: *` and update it with `If-Match: "<etag>"`, using the last response's
    `ETag`. A mismatch gets 412 and a missing precondition 428. These requests ignore `Idempotency-Key`.
  - **Long-running commands** return 202 with an operation's `Location`. Poll it at the `Retry-After` interval, or send
    `Prefer: wait=N` with the command or the poll to wait up to N seconds for the result. A retry always names the same operation.
    A poll of a refused operation is 200 with `status: refused`. A command that awaits it gets a 409 problem,
    such as `NotReady`, which is never retryable and has the operation in `operation`.
  - **Large responses** are sent with their length, apart from zip files and dumps. If the transfer fails, discard the partial body and retry.
  - **Files** of references are sent as they are: as `application/octet-stream` or under their own media type.
    The format and the encoding are detected from the content.
  - **Bodies** are otherwise `application/json`, UTF-8, without `Content-Encoding`, at most 32 levels deep. Unknown or repeated
    members and unknown query parameters get 400, so a misspelt base is never ignored. An optional member may be omitted or
    `null`, which means the same. Where that gives a default, the request's `clear` can name the member to get none. `maxLength` counts characters; the service enforces `x-max-bytes`, in UTF-8 bytes.
  - **Responses may gain** optional members and enum values within `/v1`. Ignore unknown ones.
  - **Lists** are paginated: pass `next` as `cursor` until it is null. The order is stable, and nothing is skipped or repeated.
    Items added during paging may or may not appear.
  - **Reads** carry an `ETag`, except an export that is sent in several parts; send it as `If-None-Match` and get a 304
    when nothing changed. Immutable versions may be
    cached indefinitely; everything else is `no-store`. Every `GET` route supports `HEAD`, and `OPTIONS` lists a route's methods.
  - **Blinding**: a reviewer sees counts and their own entry, never what other reviewers answered or decided.
    That holds for everybody who could still do the step, until they ask to see the work.
    Administrators and reconcilers see members.
  - Every response carries `X-Request-Id`; it is also in a problem's `instance`. Name it when you report a fault.
  - `Store-Level` is the level at which the server writes, which decides the features that wait for an activation.
  - `Supported-Level` is the highest level of the daemon that responded, which tells the releases of a mixed fleet apart.
  - **Tracing**: any request may carry a W3C `traceparent` header. Its trace id then becomes the `X-Request-Id`, and the `request_id`
    in the service's log. An invalid header is ignored. The service exports no spans, and ignores `tracestate`.

  ## Units, chosen options, references, series

  Some questions repeat within a study: for each treatment, each cohort, each outcome.

  - A **unit** question's answer makes an *instance*: its value is the instance's name (`"Aspirin 100 mg"`), its id a UUID in
    lower case that the client generates. The last step of its `path` is its own: question `treatment`, path
    `[{"question": "treatment", "element": "6f1c…"}]`.
  - A **split** multichoice has one answer for each chosen option: value `true`, the option's id in the last step of its path.
  - A question with `unit`, or with such a question as its `parent`, is asked once under each instance or option: its path
    has a step for each unit and split question above it, from the top. For example, a boolean in one cohort can show
    a question for that cohort only.
  - To **delete** an instance or deselect an option, withdraw its own path. Its child answers are withdrawn too.
  - A **reference** lists ids of existing instances of its `target`. Deleting a referenced instance is refused with
    `brokenReference`, unless the same request updates the references.
  - A **series** is an unordered list of points, one per `time`.

  An answer below an instance may come in the same request as the instance itself, in any order.

# Listed first. tests/http/description.test.ts checks their examples against the daemon.
core: [NextStudy, ClaimStudy, RenewClaim, LeaveClaim, Save, GetSession, Complete, PublishForm, CompleteStage]

# /v1/openapi-core.json has the core and these. tests/http/core_description.test.ts goes through a review with them alone.
coreDescription:
  description: |
    **This is the core of the API:** publication, claims, drafts, Save, Complete, Withdraw, votes, stage completion, change requests and the
    reads that they need. It also has the caller's projects, full texts, events and the change feed.
    `/v1/openapi.json` also has the operations that set up projects, members, forms, profiles, stages and studies, and all others.
  also: [PreviewForm, GetForm, GetFormVersion, ListStages, GetStage, GetReadiness, GetOperation, GetStudy, ListWork, SkipStudy, Upgrade, Fix,
         GetDraft, PutDraft, PatchDraft, DiscardDraft, RenewDraftLease, TakeOverDraft,
         ListDraftCopies, GetDraftCopy, AdoptDraftCopy, DiscardDraftCopy, Withdraw,
         GetProfile, GetProfileVersion, Decide, CompleteAndDecide, WithdrawVote, GetScreening, ListOwnVotes, GetChangeFeed,
         ListProjects, UploadFile, ListFiles, GetFile, StreamEvents, CreateStreamTicket,
         RequestChange, ListChangeRequests, GetChangeRequest, ApproveChange, RejectChange]

tags:
  Projects: Projects, members and roles.
  Forms: Questions and published form versions.
  Stages: The steps of a review and their settings.
  Studies: The publications under review.
  Imports: Importing reference files, per-row results and undo.
  Sessions: One reviewer's work on one study's form.
  Drafts: Autosave, leases and conflict copies.
  Exports: Data exports and consistency checks.
  Service: Health probes and problem pages. No token is needed.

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
  investigator: The reviewer's id (`reviewerId`).

queries:
  limit: Maximum number of items on the page.
  cursor: The opaque `next` value of the previous page.
  stage: Only studies in this stage.
  state: Only studies in this state. Requires `stage`.
  dryRun: "`true`: validate without changing anything."
  skipRefused: "`true`: skip and list refused rows. Otherwise one refused row fails the import."
  delimiter: The delimiter of a `text/csv` file. Needed only if the header is ambiguous.
  label: The name of a column to store unchanged with each study. Repeatable.
  source: The file's source, such as `Embase, 2026-03-01`. Stored with the counts, to report records and matches per database.
  spreadsheet: "`safe`, the default, puts an apostrophe before text that a spreadsheet would run as a formula. `raw` writes all text unchanged."
  bom: Start the file with a byte order mark, which Excel needs to recognise UTF-8.
  result: "Only rows with this result. Default: refused, matched, stayed and empty rows."

# What a member means wherever it occurs; a type's own `members` come first.
members:
  abstract: The abstract.
  actorId: The user who performed the action.
  authorId: The author's id.
  clear: Names of fields to remove.
  column: "The column (RIS: the tag) that is wrong."
  content: Changes since the base version.
  copyId: The conflict copy that this request created or resolved.
  counts: Row counts by result so far.
  done: So far.
  dryRun: Whether the operation only validates.
  finishedAt: When the operation ended; null while it runs.
  keptAt: When the copy was stored.
  lastActivityAt: When somebody last typed.
  labels: Columns of the imported file, stored without interpretation.
  lastPlace: The last of several empty rows.
  leaseExpiresAt: When the lease expires unless renewed. Null if there is no holder.
  leaseGeneration: Incremented when the holder changes.
  metadataVersion: The number of corrections to the study's fields.
  phase: The operation's current phase.
  place: The row number, counting the header as 1. In RIS, the record's first line.
  progress: Work done and total work.
  reason: Why.
  refusal: "The refusal's outcome: `ValidationFailed`, or `Refused` if the requester lost permission."
  removed: Studies that were removed.
  requestedAt: When it was requested.
  requestedBy: The requester's id.
  reverted: Answer paths to reset to their saved answers.
  added: Rows that became new studies.
  after: The new answer; null if it was withdrawn.
  answerCount: The number of answers in the version, including unchanged ones.
  answers: All answers of the version.
  anyOf: Option ids, `true` or `false`. If empty, any answer to the parent question matches.
  at: When it was done.
  authors: Free text, as the source gives it.
  baseRevision: The `revision` the answer was changed from; null when there was none.
  baseVersion: The `versionId` the changes were made from.
  baseVersionId: The version it was made from; null for the first.
  before: The previous answer; null if there was none.
  bindingSeq: The version of the form's stage bindings.
  cap: Maximum reviewer slots, including claims and unfinished work. Defaults to the target.
  capacity: Reviewers per study for this form.
  changedAt: When the roles were last set.
  changedCount: The number of answers that differ from the base version.
  changes: One entry per changed answer.
  code: Why the row was refused.
  commandId: The `Idempotency-Key` the command took effect under.
  completed: Reviewers who completed.
  createdAt: When it was created.
  current: The current answer.
  customId: The project's own identifier, unique in it.
  doi: The DOI. Requests accept any common spelling; responses are normalised.
  draft: The draft this was typed in. Null when nothing was autosaved.
  draftEtag: The draft's etag now.
  draftEvent: The action on the draft. Omitted for a version.
  element: The id of an instance or option.
  etag: The draft's etag.
  evaluatedUnder: The definition versions used for these counts.
  exposureClass: What the reviewer knew of others' answers when they saved.
  exposures: Other reviewers' revisions shown since `baseVersion`. Ids that are not revisions of this study are ignored. An empty list declares that none were shown.
  formId: The form's id.
  formSeq: Which published version of the form.
  formVersion: Which published version of the form, counted from 1.
  formVersionId: The published version's id.
  forms: One entry for each form somebody worked on.
  help: Shown beside the question.
  holder: Which tab holds the draft.
  id: Its id.
  index: The row's zero-based index in the request.
  investigatorId: The user's id.
  items: This page.
  journal: The journal's name.
  kind: The question kind.
  label: The display text.
  matched: Rows that matched an existing study.
  measures: What the question measures, for the effect table and the risk-of-bias exports. It is read from the newest published version that has the question, and applies to earlier answers too.
  max: The maximum, formatted as an answer.
  maxLength: Maximum length of a text answer, in characters.
  members: All reviewers' entries. Omitted unless the caller may see others' work.
  min: The minimum, formatted as an answer.
  name: The display name.
  next: The `cursor` of the next page; null on the last.
  notes: A note on the answer.
  openAlexId: The OpenAlex id.
  options: The selectable options.
  outdated: True if the author has since changed the answer in another form. Otherwise omitted.
  own: The caller's own entry; null when they have none.
  parent: The parent question and the answers that show this question.
  path: The enclosing instances and options, outermost first. An instance's or option's path ends with itself. Omitted at the top level.
  referenceType: The type of publication as a RIS code, such as `JOUR`, `CHAP` or `THES`.
  publisher: The publisher, or the institution of a thesis or report.
  editors: The editors, separated by semicolons.
  articleNumber: The number that a journal gives an article in place of pages.
  retraction: What a record says about the article's retraction. Any text marks the study as retracted.
  retracted: The study has a `retraction`, or its title or keywords mark it as retracted.
  supplementPaths: The paths of the record's other attachments, one on each line.
  pdfRelativePath: The path of the full text, relative to the project's library.
  places: Reviewer slots taken, including unfinished work.
  pmid: The PubMed id.
  policyGeneration: Which generation of the publication policy.
  publishedAt: When it was published.
  publishedVersion: The newest published version, counted from 1; null before the first.
  publishedVersionId: That version's id; null before the first.
  quotes: Passages of the full text that support the answer or exclusion.
  marks: What programs need to know about the answer. Its note is only for people.
  versionIds: The ids of the published versions, version 1 first. Left out in lists.
  qualifying: Completed sessions that count towards the target.
  question: The question's id.
  questionId: The parent question's id.
  questions: The questions, in the order they are asked.
  ready: Whether the target is met.
  recorded: The number of listed revisions that are recorded. The caller's own, and ids that are not revisions of this study, are excluded.
  refused: Rows that were left out; see their `code`.
  required: Whether Complete requires an answer.
  result: The row's result.
  reviewerId: Who.
  revision: The answer's revision now; the `baseRevision` of its next change.
  revisions: Revisions of others the reviewer was shown.
  roles: The member's roles.
  rows: One entry for each row, in the request's order.
  savedAt: When it was saved.
  savedIncomplete: Reviewers who saved and have not completed.
  sentence: The reason, for display.
  sessionId: The session's id.
  sessionTimeoutMinutes: "How long a claim lasts without a heartbeat. Default: 120."
  set: Fields to set.
  settingsVersion: Which version of the settings is in force, counted from 1.
  skipRefused: Add what can be added and report the rest, instead of all or nothing.
  source: The file's source, as given at import.
  section: A heading that is shown above the question, and begins a section of the form.
  split: "For multichoice: store one answer per selected option, so that each can have child questions."
  stage: The stage the reviewer is working in.
  stages: The stages that show the form.
  stamp: A hybrid logical clock value, as a decimal string.
  standing: How the entry counts towards the target.
  state: The session's state.
  status: The stage's status.
  stayed: Studies that were not removed because they are in use.
  studies: The rows.
  studyId: The study.
  studyVersion: The study's version after this. While blinding hides work there from the caller, it counts only corrections of the study.
  suspendedGraceMinutes: "How long a suspended claim is retained. Default: 120."
  target: The required number of completed reviews.
  title: The title.
  total: In all.
  undoneBy: The operation that undid it, or is about to.
  unit: The unit question under whose instances this one repeats.
  url: The study's URL.
  value: The answer, of the type its question asks for.
  version: Incremented with each change to the record.
  versionId: The version's id.
  versionSeq: Counted from 1.
  withdrawn: Answer paths to withdraw. Withdrawing an instance or split option also withdraws its child answers.
  writeSeq: The sequence number of the holder's last autosave.
  year: Of publication.
  bytes: The size in bytes.
  columns: "The columns of `answers.csv` that are questions and options, in order."
  contentType: "Its media type."
  check: The name of the check.
  expected: The expected value.
  files: "The files of this export."
  findings: The total number of findings, including those not listed.
  formName: "The form's name."
  formVersions: "By the form version their sessions are pinned to."
  found: The actual value.
  identities: "Identifiers of studies."
  largestStamp: The largest stamp among the exported versions and answers, or null. Later commits may have smaller stamps.
  note: A description of the export's scope.
  option: The option's id, for an option column.
  projectId: "The project."
  record: The record type.
  records: The number of rows, lines or points, excluding the header.
  reviewers: "Reviewers with a session in it."
  sessions: "Sessions."
  sha256: "SHA-256 of its bytes, hexadecimal."
  shown: The number of findings listed.
  summary: Counts of the checked records. Only on the last line.
  versions: "Versions of sessions."

types:
  quote:
    description: A passage of a full text. It is kept when its file is deleted.
    members:
      sha256: The file's `sha256`.
      page: The page's position in the file, from 1.
      text: The passage.
      rectangles: Where it is on the page.
      figure: Present if the answer was read from a figure. `text` then describes the reading.
  chart:
    description: The marks in a figure, from which its numbers can be computed again.
    members:
      ticks: Two ticks of the axis.
      logarithmic: Whether the axis is logarithmic.
      baseline: Two points of equal value, if the figure is tilted. Otherwise the axis is parallel to an edge of the page.
      marks: One for each number.
  chart_tick:
    description: A tick of an axis, in the units of a rectangle.
    members: {x: From the left edge., y: From the top edge., value: Its decimal value.}
  chart_mark:
    description: A point that a number was read from, in the units of a rectangle.
    members:
      x: From the left edge.
      y: From the top edge.
      from: The start of a whisker. The number is then the difference between the two points' values, without a sign.
      time: The time of the point, in a series.
  page_point:
    description: A point on a page, in the units of a rectangle.
    members: {x: From the left edge., y: From the top edge.}
  rectangle:
    description: A part of a page, in ten-thousandths of its unrotated width and height.
    members: {x: From the left edge., y: From the top edge., width: Its width., height: Its height.}
  record_receipt:
    description: The created or changed record.
    members: {version: The record's version after this.}

enums:
  operation_kind: "`publication`, `publicationPreview`, `statisticsMode` and `stageCompletion` are begun by those commands, `reevaluation` by a change of policy, settings or bindings. `import` adds studies and `importUndo` removes them."
  operation_phase: "`judging`: validating rows; `reporting`: storing the results; `applying`: adding studies; `undoing`: removing them; `draining`: waiting for commands in flight; `verifying`: checking that the change is allowed; `sweeping`: updating studies; `rollingBack`; `stalled`: past its time limit and still trying; `settled`: finished."
  operation_status: "`running`, `succeeded` or `refused`. A refused import is rolled back, except for studies counted in `stayed`."
  draft_event_kind: An action on a draft (takeover, discard, release by an administrator) or on a conflict copy (adopt, discard).
  exposure_class: "Whether the reviewer saw others' answers: declared none at every version (`independent`); saw some (`informed`); a declaration is missing, or their role let them read a colleague's answers (`unknown`)."
  integrity_check: "The check: index entries against records (`index`; such a finding skips the other checks), published definitions (`formVersion`), stages and the forms they bind (`binding`), studies and their identifiers (`identity`), study summaries (`summary`), a session and its newest version (`session`), its draft (`draft`), a version and the one before (`version`), the command that made it (`ledger`), its answers (`pins`, `revision`, `head`), stamp order (`stamp`), what reviewers were shown (`exposure`), outdated summaries (`sweep`), outcomes, pools, totals and gold against their recomputation (`screening`, `pool`, `statistics`, `gold`), what merged, adopted and linked studies refer to (`merge`, `ownership`), digests of frozen reports and files (`report`, `file`), inbox rows (`notice`), late background work (`overdue`), imports (`operation`)."
  copy_reason: "Why a copy was kept: a Save got no slot or its stage was completed (`notAdmitted`), another tab held the draft (`leaseHeld`), the session had a newer version (`staleAutosave`), the sequence was used for something else (`sequence`), the content had changed (`precondition`), a Save or an adopted copy omitted or replaced it (`leftOut`)."
  copy_state: The state of a conflict copy.
  pool_state: "A study's state in a stage's pool: no saved work, vote, claim or draft of the caller (`untouched`), some (`inProgress`), the target is met (`ready`). For a blinded reviewer it depends on the number of votes alone."
  question_kind: How a question is answered.
  measure: What a question measures. A client may ignore a value that it does not know.
  outcome_format: The numbers in which an outcome is reported.
  blinding_rule: Who may see colleagues' work. `strict` is the only value, and is never turned off.
  benefit_direction: Whether lower or higher values of an outcome are better.
  event_value: Whether it is good (`wanted`) or bad (`unwanted`) that an event happens.
  outcome_rank: An outcome's importance in the review.
  question_type: "The kind of a review's question: the effect of an `intervention`, an `association` with an exposure, a prevalence or another value of a `singleGroup`, or a `scoping` review that pools nothing."
  review_subjects: Who or what was studied.
  effect_size: How large a rater judges an effect to be.
  role: "What a person may do: `admin` sets up, `reviewer` extracts, `reconciler` sees all reviewers' work, `queryReviewer` resolves queries on gold, `observer` reads. A person may have several."
  row_result: A row's result.
  session_state: The state of a session.
  stage_status: The status of a stage.
  standing: How a reviewer's entry counts. Only `qualifying` counts towards the target.
  version_kind: Which command made a version.

problemMembers:
  type: "`urn:evidenced:problem:<name>`; the page is `/problems/<name>`."
  title: A fixed summary of the outcome.
  status: The HTTP status.
  detail: A message for the user. Its words may change, so do not branch on them.
  advice: What a program can do, in the terms of the API.
  cause: "Narrows the outcome: `apiMisuse` (the detail is for the client's author), `accountDisabled` or `tokenScope`. Later releases may add causes."
  instance: The request id, as it appears in the log.
  outcome: The error type. Clients should branch on this.
  retryable: Whether the same request may succeed later.
  commandId: The `Idempotency-Key`, where one was sent.
  operation: "The refused operation, if the command awaited one."

# One entry for each outcome; api/problems/ is made from it. `means` is for the person in front of the screen, `when` and
# `do` for whoever writes the client. `members` are what the body has beside the common ones, with the needed ones in
# `required`; `example` are their values in the page's example. An outcome that no route returns explains that in `unsent`.
outcomes:
  StaleBase:
    means: Another user or tab changed the data that this request was based on. The change was not applied.
    when: |
      The declared base is outdated. `base` identifies it:

      - `session`: the session has a newer version than `baseVersion` (Save, Complete, Fix, Upgrade, Withdraw).
      - `answers`: an answer that another form of the same author shares was changed there; `answers` has both values.
      - `decision`, `votes`: the caller's vote, the adjudication or the adjudicated votes changed (Decide, WithdrawVote, Adjudicate).
      - `profile`, `profileVersion`: the profile changed, or votes under that version no longer count.
      - `batchPlan`: another batch was opened (OpenBatch).
      - `membership`: the person's roles changed (SetMember).
      - `gold`, `inputs`, `task`: the gold snapshot, the candidates or the task changed (reconciliation).
      - `queryTarget`: the gold answer has a newer revision (RaiseQuery).
      - `formVersion`: another version of the form was published since the person looked (Upgrade).
      - `draft`: the stored draft is not the one the command declares, or `draft` is null although a non-empty draft without a
        live lease exists.
      - `draftSequence`: an autosave reused a sequence number for other content (stored as `copyId`), or its number is
        old or skips one. Send the full content with PUT and `writeSeq` plus one.
      - `draftLease`: somebody else took the draft over meanwhile (TakeOverDraft).
      - `form`: the form changed since the publisher loaded it (PublishForm).
      - `policy`, `settings`: the publication policy or the stage's settings changed since the administrator looked.
      - `name`: the project, form or stage no longer has the name `baseName`.
      - `table`, `rating`: the summary-of-findings table or the row's rating has another version.
      - `result`: the row's result changed since the person looked at it (RateCertainty, ConfirmRating).
      - `metadata`: the study's fields were corrected since the person looked at them (CorrectStudy).
    do: |
      Keep the user's input. Load the current state, show both and let the user choose. Then send the new base with a new
      `Idempotency-Key`. Never substitute the base automatically: that overwrites unseen work.
    members:
      base: {type: string, enum: [session, decision, importSource, retrieval, externalStep, votes, profile, profileVersion, batchPlan, membership, gold, inputs, task, queryTarget, answers, formVersion, draft, draftSequence, draftLease, form, policy, settings, metadata, highlights, protocol, search, reason, analysis, sorting, methods, synthesis, table, rating, result, name, check], description: Which base changed.}
      reason: {type: string, enum: [goldChanged, inputsChanged], description: With the bases `gold` and `inputs`.}
      declared: {type: [string, integer, "null"], description: "The base the request declared: an id, for `form`, `formVersion` and `metadata` a number. Null: none."}
      current: {type: [string, integer, "null"], description: "The current base, or null."}
      answers:
        type: array
        description: With base `answers`, both values of each conflicting answer.
        items: {$ref: "#/components/schemas/StaleAnswer"}
      copyId: {type: [string, "null"], format: uuid, description: "The conflict copy that stores the request's content. If null, the client must keep the content."}
      etag: {type: integer, format: int64, description: The draft's current etag.}
      writeSeq: {type: integer, format: int64, description: The holder's last write.}
      holder: {type: [string, "null"], format: uuid, description: The tab that holds the draft.}
      leaseGeneration: {type: integer, format: int64, description: "The current lease generation, for TakeOverDraft."}
      leaseExpiresAt: {type: [string, "null"], format: date-time, description: When the lease expires.}
    required: [base]
    example: {base: session, declared: b2c3d4e5-f607-8819-a2b3-c4d5e6f70819, current: d4e5f607-1829-8a3b-84d5-e6f708192a3b}
  RetryableConflict:
    means: Too many requests are competing for the same records. The draft is safe.
    when: The command reached its deadline (10 s by default) or 20 attempts because of write conflicts or the study's queue.
    do: Wait `Retry-After` seconds and send the same request with the same key. Show "busy, saving…", not an error.
  Locked:
    means: An administrator is updating many studies at once, this one among them. It takes minutes.
    when: The study is held by a bulk update, since `since`. Every write of the study is refused, and so are changes to the whole project.
    do: Keep the draft. Retry with the same key after `Retry-After` (120 s).
    members:
      reason: {type: string, enum: [bulkUpdate], description: What holds the lock.}
      since: {type: string, format: date-time, description: When the study was locked.}
    required: [since]
    example: {since: "2026-03-01T11:58:00.000Z"}
  Fenced:
    means: The form or stage is being changed.
    when: A form or stage that the command depends on is fenced, usually for seconds.
    do: Wait `Retry-After` seconds and send the same request with the same key.
  OutcomeUnknown:
    means: The result is not known yet. A retry will not apply the command twice.
    when: The commit could not be confirmed before the deadline.
    do: Retry with **the same key** until the outcome changes. With a new key the command could take effect twice.
  Refused:
    means: The action is not allowed; `detail` gives the reason.
    when: |
      `reason` says which rule:

      - `permission`: the member's roles do not allow it, or the token lacks the scope.
      - `notYetAvailable`: the configured store does not support it, for example a backup on MongoDB.
      - `writerFloor`: a newer version of the service wrote records this one does not fully know; it will not write over them.
        During an upgrade it is retryable, until the daemons that are too old to run beside this one have stopped.
      - `notActivated`: the request needs a release that the operator has not activated yet.
      - `admission`: the stage has nothing published, or the reviewer has too many unfinished studies.
      - `notAssigned`: the study is outside the open batches.
      - `reviewedTheStudy`: the caller's own work on the study rules this out.
      - `enrolment`: the project is archived.
      - `blinded`: strict blinding hides colleagues' work from the caller, who can hand in their own or ask to see it.
      - `ownership`: the stage is external and takes only loads, or a load names a stage that is not external.
      - `statisticsMode`: reserved.
    do: If `retryable` is true, wait `Retry-After` seconds and send the same request. Otherwise show `detail`; a retry gets the same response until roles, definitions or the service change.
    members:
      reason: {$ref: "#/components/schemas/RefusalReason"}
      retryable: {type: boolean, description: "True only with `writerFloor`, while an upgrade waits for older daemons to stop."}
      copyId: {type: string, format: uuid, description: "The conflict copy that holds the answers of a Save, unless the draft does."}
      reversible: {type: boolean, description: "Of a link that would lose final answers: linking in the other direction keeps them."}
      holderName: {type: string, description: "From StartTask, with `notAssigned`: the assignee, if they have a name."}
    required: [reason]
    example: {reason: permission}
    detail: Your roles in this project do not allow this.
  PublicationInProgress:
    means: A new version of this form is being published.
    when: A first Save on a form whose publication is still moving sessions, or a second publication at once.
    do: Wait `Retry-After` seconds and send the same request with the same key.
  SizeLimitExceeded:
    means: The request exceeds a size limit.
    when: |
      More than 10,000 answers or 8 MiB in a session, 200 reviewers or 64 forms on a study, 32 stages on a form, or 2,000 members in
      a project. For drafts, `limit` is `draftContent` (too large for one Save) or `draftCopies` (eight unresolved conflict
      copies exist; this content was **not** stored and the client must keep it).
    do: Show `detail`. Reduce the size before sending again.
    members:
      limit: {type: string, enum: [draftContent, draftCopies, sessions], description: Which limit.}
      etag: {type: integer, format: int64, description: The draft's current etag.}
      writeSeq: {type: integer, format: int64, description: The holder's last write.}
      holder: {type: [string, "null"], format: uuid, description: The tab that holds the draft.}
      leaseGeneration: {type: integer, format: int64, description: "The current lease generation, for TakeOverDraft."}
      leaseExpiresAt: {type: [string, "null"], format: date-time, description: When the lease expires.}
  ConflictedLegacyAnswer:
    means: An answer migrated from an older system has two values.
    when: The session is based on a migrated answer with two values.
    do: Show the session's `conflictingAnswers`, and send the one that the person chooses, or withdraw the answer.
  CommandDigestMismatch:
    means: The client has a bug.
    when: A different request or caller already used this `Idempotency-Key` in the project. JSON formatting is ignored in the comparison.
    do: Generate a new key for each command. Reuse a key only for retries.
  FormVersionNotRenderable:
    means: The form version has questions that this service does not support.
    when: A form version written by a newer version of the service.
    do: Show `detail`; load the form again after the service was updated.
  DraftLeaseHeld:
    means: The user has this draft open in another tab. The changes are stored as a conflict copy.
    when: |
      Another tab holds the lease during an autosave, a Save without `draft`, a discard, an adoption or a heartbeat. The
      content of an autosave or Save is stored as a conflict copy.
    do: Make the editor read-only and offer to take over, using `leaseGeneration`.
    members:
      copyId: {type: [string, "null"], format: uuid, description: "The conflict copy that stores the request's content. If null, the client must keep the content."}
      etag: {type: integer, format: int64, description: The draft's current etag.}
      writeSeq: {type: integer, format: int64, description: The holder's last write.}
      holder: {type: [string, "null"], format: uuid, description: The tab that holds the draft.}
      leaseGeneration: {type: integer, format: int64, description: "The current lease generation, for TakeOverDraft."}
      leaseExpiresAt: {type: [string, "null"], format: date-time, description: When the lease expires.}
    required: [copyId, etag, writeSeq, leaseGeneration, holder, leaseExpiresAt]
    example: {copyId: 0f1e2d3c-4b5a-8697-8879-6a5b4c3d2e1f, etag: 7, writeSeq: 6, leaseGeneration: 1, holder: 5b8e6c1a-9d3f-4c27-8e41-0a6d2f7b9c13, leaseExpiresAt: "2026-03-01T10:01:30.000Z"}
  StaleAutosave:
    means: Another tab saved the session. The changes are stored as a conflict copy.
    when: An autosave made from an older version than the session's current one. The content is kept as a conflict copy.
    do: Load the session, show the differences and let the user choose.
    members:
      copyId: {type: [string, "null"], format: uuid, description: "The conflict copy that stores the request's content. If null, the client must keep the content."}
      etag: {type: integer, format: int64, description: The draft's current etag.}
      writeSeq: {type: integer, format: int64, description: The holder's last write.}
      holder: {type: [string, "null"], format: uuid, description: The tab that holds the draft.}
      leaseGeneration: {type: integer, format: int64, description: "The current lease generation, for TakeOverDraft."}
      leaseExpiresAt: {type: [string, "null"], format: date-time, description: When the lease expires.}
      current: {type: [string, "null"], format: uuid, description: The session's current version.}
    required: [copyId, current, etag]
    example: {copyId: 0f1e2d3c-4b5a-8697-8879-6a5b4c3d2e1f, current: d4e5f607-1829-8a3b-84d5-e6f708192a3b, etag: 9, writeSeq: 6, leaseGeneration: 1, holder: 5b8e6c1a-9d3f-4c27-8e41-0a6d2f7b9c13, leaseExpiresAt: "2026-03-01T10:01:30.000Z"}
  AtCapacity:
    detail: Other reviewers hold all slots on this study.
    members:
      copyId: {type: string, format: uuid, description: "The conflict copy that holds the answers of a Save, unless the draft does."}
    means: All reviewer slots on this study are taken. One may become free.
    when: A claim, first Save or first vote, when saved work and other reviewers' claims hold every slot.
    do: Keep the draft, offer another study. The same request may succeed once somebody withdraws.
  EnoughReviewers:
    members:
      copyId: {type: string, format: uuid, description: "The conflict copy that holds the answers of a Save, unless the draft does."}
    means: This study has all the reviewers it needs.
    when: A claim, first Save or first vote, when the form's `target` is met or the profile has its votes.
    do: Keep the draft, offer another study.
  TaskHeld:
    members:
      holderName: {type: string, description: "From StartTask: who holds the claim, if they have a name."}
    means: Somebody else is working on this task.
    when: Another reconciler or query reviewer holds the task.
    do: Offer another task.
  StepLocked:
    members:
      copyId: {type: string, format: uuid, description: "The conflict copy that holds the answers of a Save, unless the draft does."}
    means: The study has not reached this step.
    when: The step this one depends on has not included the study.
    do: Offer another study.
  StageCompleted:
    members:
      copyId: {type: string, format: uuid, description: "The conflict copy that holds the answers of a Save, unless the draft does."}
    means: This stage is closed. What was typed is kept.
    when: The command's stage is Completed, or one that shares the form and has the study in its pool.
    do: Show `detail`. The change needs a change request.
    detail: This stage is completed. Its work changes only by a change request, or after it is reopened. Your draft is kept.
    example: {copyId: 60718293-a4b5-86c7-98e9-f00112233445}
  StaleProjection:
    means: The study is being re-evaluated under newer definitions.
    when: The study's summary was computed under outdated definitions.
    unsent: No route of this version returns it, because a command re-evaluates such a study itself.
    do: Wait `Retry-After` seconds and send the same request with the same key.
  ValidationFailed:
    means: Some values are invalid; nothing was saved.
    when: The request is well-formed but fails validation. Up to 1,000 errors are listed; `errorCount` is the total.
    do: |
      Mark each invalid field. `question` and `path` locate it in the form. `pointer` locates it in the request body, and is
      empty for a missing or previously saved answer. Branch on `code` and show `message`.
    members:
      skippable: {type: boolean, description: "Of a file: only some records are refused, and `skipRefused` would import the others."}
      errorCount: {type: integer, minimum: 1, description: "The total number of errors; `errors` lists at most 1,000."}
      errors:
        type: array
        description: The validation errors.
        minItems: 1
        maxItems: 1000
        items: {$ref: "#/components/schemas/ValidationError"}
    required: [errorCount, errors]
    example:
      errorCount: 1
      errors: [{pointer: "", code: required, message: This question must be answered., question: randomised, path: [], rule: required, expected: boolean, found: null}]
  Malformed:
    means: The client has a bug.
    when: |
      The request cannot be read: not JSON, a member missing, unknown, repeated or of the wrong type, a missing or
      unusable `Idempotency-Key`, a query parameter out of range, headers that contradict each other.
    do: Fix the client. `pointer`, `header` or `parameter` locates the error, if present.
    members:
      pointer: {type: string, description: A JSON pointer into the body; empty for the whole body.}
      header: {type: string, description: The header that is wrong.}
      parameter: {type: string, description: The query parameter that is wrong.}
      position: {type: integer, description: "Where `query` is wrong, in characters from 1."}
      length: {type: integer, description: How many characters are wrong there.}
      recipePath: {type: string, description: "Where a recipe is wrong, such as `recipes[0].arms[1]`."}
      explanation: {type: string, description: "What is wrong there, with slots in backticks."}
    example: {pointer: /baseVerison}
    detail: This request has no member of that name.
  Unauthenticated:
    means: The person has to sign in again.
    when: There is no bearer token, or it is expired, not yet valid, for another audience, or not signed by a known key. `WWW-Authenticate` says which.
    do: Get a new token and send the same request with the same key. Keep what was typed.
  NotFound:
    members:
      copyId: {type: string, format: uuid, description: "The conflict copy that holds the answers of a Save to a merged or removed study, unless the draft does."}
    means: The resource does not exist, or the user has no access.
    when: The route or record does not exist, the record belongs to another project, or the caller is not a member. These cases are deliberately indistinguishable.
    do: Reload the list that linked to the resource.
  MethodNotAllowed:
    means: The client has a bug.
    when: The route does not support the method; `Allow` lists those it supports.
    do: Correct the client.
  RequestTimeout:
    means: The connection is too slow, or broke.
    when: The request did not arrive in time (15 s unless configured, plus 1 s per 64 KiB of body).
    unsent: This version closes the connection without a response, so a client sees a network error.
    do: Send the same request with the same key.
  LengthRequired:
    means: The client has a bug.
    when: The request has neither a `Content-Length` nor a chunked body.
    do: Send the body's length.
  PreconditionFailed:
    means: The resource has changed.
    when: "`If-Match` or `If-None-Match` failed. An autosave's content is stored as a conflict copy."
    do: Reload the resource and show the differences.
    members:
      copyId: {type: [string, "null"], format: uuid, description: "The conflict copy that stores the request's content. If null, the client must keep the content."}
      current: {type: [string, "null"], format: uuid, description: The session's current version.}
      etag: {type: integer, format: int64, description: The draft's current etag.}
      writeSeq: {type: integer, format: int64, description: The holder's last write.}
      holder: {type: [string, "null"], format: uuid, description: The tab that holds the draft.}
      leaseGeneration: {type: integer, format: int64, description: "The current lease generation, for TakeOverDraft."}
      leaseExpiresAt: {type: [string, "null"], format: date-time, description: When the lease expires.}
    example: {copyId: 0f1e2d3c-4b5a-8697-8879-6a5b4c3d2e1f, current: d4e5f607-1829-8a3b-84d5-e6f708192a3b, etag: 9, writeSeq: 6, leaseGeneration: 1, holder: 5b8e6c1a-9d3f-4c27-8e41-0a6d2f7b9c13, leaseExpiresAt: "2026-03-01T10:01:30.000Z"}
  BodyTooLarge:
    means: The request is too large.
    when: The body exceeds the route's size limit.
    do: Split the data into several requests.
  PathTooLong:
    means: The client has a bug.
    when: The path is longer than 2,048 bytes.
    do: Correct the client.
  UnsupportedMediaType:
    means: The client has a bug.
    when: The `Content-Type` is not `application/json`, or there is a `Content-Encoding`.
    do: Correct the client.
  PreconditionRequired:
    means: The client has a bug.
    when: The request needs `If-Match` or `If-None-Match` and has neither.
    do: Correct the client.
  Busy:
    means: The service is overloaded, or the user has reached a rate limit.
    when: The caller exceeded a concurrency or rate limit, the IP address failed authentication too often, or a study or worker queue is full.
    do: Wait `Retry-After` seconds and send the same request with the same key. Send fewer at once.
  HeadersTooLarge:
    means: The client has a bug.
    when: The request has more than 100 headers, or more than 24 KiB of them.
    do: Send fewer headers. The service needs no cookies.
  NotImplemented:
    means: The client has a bug.
    when: The method, transfer coding or HTTP version is not supported.
    do: Fix the client or the reverse proxy.
  StoreUnavailable:
    means: The service cannot reach its records right now. The draft is safe.
    when: The store is starting, recovering or not reachable.
    do: Wait `Retry-After` seconds and send the same request with the same key.
  StoreFull:
    means: The store is out of disk space. The draft is safe.
    when: The disk is nearly full. Uploads and imports are refused first. Reading still works.
    do: Keep the user's input, suggest contacting an administrator, and retry after `Retry-After` seconds.
  StoreCorrupt:
    means: A record is damaged. Nothing was changed.
    when: A stored record fails its integrity check or cannot be decoded.
    do: Show `detail` and the request id. Do not retry; the operator must investigate.
  ClockDrift:
    means: A server clock is wrong. Nothing was changed.
    when: >-
      The host's clock is over a minute behind a stored stamp. Either it is slow, or the record was written by a clock that
      was ahead. The record becomes writable when the clock catches up.
      It is also returned when the clock differs from another daemon's by more than `max-clock-skew-ms`, or has jumped and
      the new time is not confirmed.
    do: Wait `Retry-After` seconds and send the same request with the same key.
  Draining:
    means: This instance is being restarted.
    when: The instance is shutting down; another takes over.
    do: Wait `Retry-After` seconds and send the same request with the same key.
  OutOfMemory:
    means: The request needs too much memory.
    when: The request exceeded its memory limit.
    do: Retry once after `Retry-After` seconds. If that fails, send a smaller request.

# Schemas that are no table's.
schemas:
  StaleAnswer:
    type: object
    description: One answer that was changed elsewhere.
    required: [question, declared, current]
    properties:
      question: {type: string, description: The question's id.}
      path: {type: array, description: "The answer path, outermost step first. Omitted at the top level.", items: {$ref: "#/components/schemas/PathStep"}}
      declared:
        type: object
        description: What the request declared.
        required: [baseRevision]
        properties:
          baseRevision: {type: [string, "null"], format: uuid, description: "The base revision; for Fix, the requested revision."}
          value: {$ref: "#/components/schemas/AnswerValue"}
          notes: {type: string, description: The answer's note.}
          quotes: {type: array, description: The answer's quotes., items: {$ref: "#/components/schemas/Quote"}}
          marks: {$ref: "#/components/schemas/AnswerMarks"}
      current:
        type: [object, "null"]
        description: The current answer, or null.
        required: [revision, value]
        properties:
          revision: {type: string, format: uuid, description: "Its revision: the `baseRevision` of the next try, or the `revision` of the next Fix."}
          value: {$ref: "#/components/schemas/AnswerValue"}
          notes: {type: string, description: The answer's note.}
          quotes: {type: array, description: The answer's quotes., items: {$ref: "#/components/schemas/Quote"}}
          marks: {$ref: "#/components/schemas/AnswerMarks"}
  EncodingSample:
    type: object
    description: Some of a file's lines, as they read in one encoding.
    required: [name, label, lines]
    properties:
      name: {type: string, description: The value for `encoding`.}
      label: {type: string, description: "Its name for people, such as Western European."}
      lines: {type: array, description: "The first that is not valid, and those in which the encodings differ. Long ones are cut.", items: {type: string}}
  ValidationError:
    type: object
    description: One validation error.
    required: [pointer, code, message]
    properties:
      pointer: {type: string, description: A JSON pointer into the request body; empty for the whole body.}
      code: {$ref: "#/components/schemas/ErrorCode"}
      message: {type: string, description: A message for the user.}
      advice: {type: string, description: "What a program can do, in the terms of the API."}
      question: {type: [string, "null"], description: The question's id.}
      path: {type: array, description: "The answer path, outermost step first.", items: {$ref: "#/components/schemas/PathStep"}}
      rule: {type: string, description: Which property of the question it breaks.}
      expected: {type: [string, "null"], description: The expected value.}
      found: {type: [string, "null"], description: "The actual value, truncated to 200 bytes."}
      row: {type: integer, description: "For a file, the row number; in RIS, the record's first line."}
      column: {type: string, description: "For a file, the column name or tag."}
      candidates: {type: string, description: "With `ambiguousDelimiter`, the possible delimiters."}
      encodings:
        type: array
        description: "With `invalidUtf8`: the same lines of the file in each usual encoding that it may be in, Western European first. Let a person choose, and send the file again with `encoding`."
        items: {$ref: "#/components/schemas/EncodingSample"}
      asks:
        type: object
        description: "With `openQuestion`: the question. Without options, any text answers it."
        required: [id, text, options]
        properties:
          id: {type: string, description: What `answer` calls it.}
          text: {type: string, description: The question in words.}
          assumed: {type: string, description: "Of a doubt: the answer by which the preview reads the file. It may be empty."}
          options: {type: array, description: The possible answers., items: {$ref: "#/components/schemas/FileOption"}}
      studyId: {type: string, format: uuid, description: "With `heldByAnotherStudy`: which study."}

# The pages that are no commands. Their answers are checked against the running service by the contract tests.
pages:
  /livez:
    get:
      operationId: isAlive
      tags: [Service]
      security: []
      summary: Liveness probe
      description: Does not check the store.
      responses: {"200": {description: It is., content: {text/plain: {schema: {type: string}}}}}
  /readyz:
    get:
      operationId: isReady
      tags: [Service]
      security: []
      summary: Readiness probe
      description: Returns 503 while the store starts or recovers, and during shutdown.
      responses:
        "200": {description: It may., content: {text/plain: {schema: {type: string}}}}
        "503": {$ref: "#/components/responses/Unready"}
  /startupz:
    get:
      operationId: isStarted
      tags: [Service]
      security: []
      summary: Startup probe
      description: Returns 503 until the store is open.
      responses:
        "200": {description: It has., content: {text/plain: {schema: {type: string}}}}
        "503": {$ref: "#/components/responses/Unready"}
  /problems/{name}:
    get:
      operationId: explainProblem
      tags: [Service]
      security: []
      summary: Read an outcome's documentation
      description: "The page of the `type` urn:evidenced:problem:`name`, in Markdown."
      parameters:
        - {name: name, in: path, required: true, description: "The outcome's name in kebab-case, as in the `type`.", schema: {type: string}, example: stale-base}
      responses:
        "200": {description: The page., content: {text/markdown: {schema: {type: string}}}}
        "404": {$ref: "#/components/responses/NotFound"}
