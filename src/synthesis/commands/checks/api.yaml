tags:
  Checks: What to settle before a review is published. See docs/api/findings.md#checks.

operations:
  GetChecks:
    tag: Checks
    summary: Check the review before publishing
    description: |
      Lists what is unfinished, doubtful or inconsistent, by the rules of the PRISMA flow and the exports. It reads the whole
      project, and shows nothing that blinding hides from the caller.

      It covers the published forms that a stage uses. A finding about a group of studies gets a new key when one joins or
      leaves.
    response: {asOf: "2026-03-01T09:30:00.000Z", open: 1, findings: [{id: &finding 7c1d2e3f-4a5b-8c6d-9e7f-0a1b2c3d4e5f, key: *finding, kind: retracted, title: Included studies that are retracted, effect: They count as included., studyCount: 1, studies: [{id: 6f5e4d3c-2b1a-8f0e-9d8c-7b6a59483726, label: Lee 2020, title: "RETRACTED: A trial"}]}]}
  AcceptFinding:
    tag: Checks
    summary: Accept a finding as intended
    audit: Dismissed a problem
    description: |
      The finding stays listed with the reason, but is no longer open. When its facts change, it has another key and is open
      again. A rename changes no key. An id that no finding has accepts nothing.
    request: {findingId: *finding, reason: Kept for a sensitivity analysis.}
    response: &stored {commandId: 0a1b2c3d-4e5f-4a6b-8c7d-9e0f1a2b3c4d, stamp: "117203451199488002", id: 5b1d2e3f-4a5b-8c6d-9e7f-0a1b2c3d4e5f, version: 1}
  ReopenFinding:
    tag: Checks
    summary: Withdraw the acceptance of a finding
    audit: Reopened a problem
    description: The audit log keeps the reason. `NotFound` if the finding is not accepted.
    request: {findingId: *finding}
    response: *stored

types:
  accept_finding_request:
    description: The finding to accept.
    members:
      findingId: The finding's id.
      key: Not needed. If it is given, it is accepted in place of the id.
      reason: Why it is intended.
  reopen_finding_request:
    description: The finding to reopen.
    members: {findingId: The finding's id.}
  finding_study:
    description: A study that a finding names.
    members: {id: The study., label: Its short name in the exports., title: The start of its title.}
  acceptance_view:
    description: An administrator accepted the finding.
    members: {reason: Why it is intended., actorId: Who accepted it., at: When it was accepted.}
  review_finding:
    description: One thing to settle or accept.
    members:
      id: What accepts or reopens it. That is its key, unless an earlier release accepted it under another id.
      key: A digest of its kind, its cause, the ids of its subjects and its numbers. No name or sentence is part of it.
      kind: One of the kinds in docs/api/findings.md#checks. Later releases may add kinds.
      cause: A code that tells the findings of one kind apart. For `analysis` it may be a reason for not pooling. Later releases may add causes.
      title: The kind in words.
      effect: What findings of this kind do to the results.
      detail: What is particular to this finding.
      subject: The name of the analysis, the synthesis or the row of a summary of findings that it is about.
      fact: What was found, for a list that shows the subject and the kind beside it. Where it is absent, use `detail`.
      outcome: The label of the outcome, or other table, whose answers it concerns.
      stageId: The stage in which it is settled.
      formId: The form that it concerns.
      analysisId: The analysis or synthesis that it concerns.
      tableId: The summary of findings that it concerns.
      rowId: The row of that table.
      studyCount: How many studies it concerns.
      studies: The first 100 of them.
      accepted: Absent while the finding is open.
  review_checks:
    description: The checks before publishing.
    members:
      asOf: The time of the checks. As `asOf` of the exports and the flow, it gives files that agree with each other.
      open: The number of findings that are not accepted.
      findings: All findings, by kind. Beyond 200 of one kind, the rest are grouped.
