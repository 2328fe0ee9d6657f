tags:
  Protocol: What the review set out to do, how it searched, and what changed on the way. See docs/guide/protocol.md.

enums:
  amendment_kind: What was changed.
  mark_action: What a person did. `marked` also changes the date of a mark, and `confirmed` is ConfirmAmendments.
  search_origin: What records the search. `stated` is one that has neither an import nor an external step.

operations:
  GetProtocol:
    tag: Protocol
    summary: Get the protocol, the searches and the amendments
    description: |
      Every member gets the statements. The two lists are empty, and the mark is left out, for a member who may not export. The criteria, outcomes and
      analyses are read from their profiles, forms and ListAnalyses.
    query: {statementsOnly: "Leave the two lists empty. The read is then always short."}
    response:
      version: 2
      statements: &statements {question: "Does exercise reduce pain in adults with knee osteoarthritis?", population: Adults with knee osteoarthritis, intervention: Supervised exercise, comparator: Usual care, notRegistered: true, funding: No funding.}
      searches:
        - {id: &search 7c1d2e3f-4a5b-8c6d-9e7f-0a1b2c3d4e5f, version: 1, origin: import, source: MEDLINE, sourceType: database, details: &details {platform: Ovid, searchedOn: "2025-03-01", strategy: "1 exp Exercise/\n2 knee.tw.\n3 1 and 2"}, importIds: [*search], recordedAt: "2025-03-02T09:30:00.000Z"}
      markVersion: 1
      registeredAt: &registered "2025-02-20T16:00:00.000Z"
      fixed: true
      amendments: &amendments
        - {id: &amendment 8d1d2e3f-4a5b-8c6d-9e7f-0a1b2c3d4e5f, kind: criteria, subjectId: 3d2c1b0a-9f8e-8d7c-8b6a-594837261504, at: "2025-04-01T10:00:00.000Z", stamp: "117203451199488002", summary: The criteria of “Full text” were changed., before: Adults over 40, after: Adults, reasonVersion: 0}
  SetProtocol:
    tag: Protocol
    summary: Replace the protocol's statements
    audit: Changed the protocol
    description: |
      Send all statements, as GetProtocol has them. A request that omits a stored one is refused with the error `omittedSetting`. To remove it, name it in
      `clear` or send a blank text, but `kind` and `subjects` cannot both be cleared. Exports as of an earlier time keep the earlier statements.
    request: {baseVersion: 0, statements: *statements}
    response: &stored {commandId: 0a1b2c3d-4e5f-4a6b-8c7d-9e0f1a2b3c4d, stamp: "117203451199488002", id: 5b1d2e3f-4a5b-8c6d-9e7f-0a1b2c3d4e5f, version: 1}
  DescribeSearch:
    tag: Protocol
    summary: Say when and how a search was run
    audit: Described a search
    description: Replaces the details of an import, an external step or a stated search. The receipt has the search's id and version.
    request: {searchId: *search, baseVersion: 0, details: *details}
    response: *stored
  ExplainAmendment:
    tag: Protocol
    summary: Give the reason for an amendment
    audit: Gave the reason for an amendment
    description: Replaces the reason. A change of GetProtocolHistory that has a reason is an amendment, also without a mark. If it is undone, that is another.
    request: {amendmentId: *amendment, baseVersion: 0, reason: No trial set a lower age limit.}
    response: *stored
  GetProtocolHistory:
    tag: Protocol
    summary: Get the protocol's dated history
    description: |
      Every edit of the question, criteria, outcomes, methods and analyses, and what fixed the protocol. For the whole text of earlier criteria, give a
      change's `subjectId` and `id` to GetProfileVersion. Those of a change of outcomes fit GetFormVersion.
    response:
      changes: *amendments
      marks: [{action: marked, registeredAt: *registered, actorId: 9b2f4c1e-7a3d-4a64-8f0c-2d1c4e5f6a7b, at: *registered}]
      versions: []
      stamp: "117203451199488002"
  MarkProtocol:
    tag: Protocol
    summary: Mark the protocol as registered
    audit: Marked the protocol as registered
    description: Fixes the protocol as it was at `registeredAt`. Later differences from it are amendments. A second request replaces the date.
    request: {baseVersion: 0, registeredAt: *registered}
    response: *stored
  WithdrawProtocolMark:
    tag: Protocol
    summary: Withdraw the protocol's mark
    audit: Withdrew the protocol’s mark of registration
    description: Amendments that have a reason, and those since a saved version, stay. The history keeps the mark.
    request: {baseVersion: 1}
    response: *stored
  ConfirmAmendments:
    tag: Protocol
    summary: Confirm that the history has no further amendment
    audit: Confirmed that the protocol’s history has no further amendment
    description: |
      Says that a person has read GetProtocolHistory, and that no change in it is an amendment that GetProtocol lacks. It clears `needsConfirmation`
      until the protocol or its mark changes again.
    request: {baseVersion: 1, historyStamp: "117203451199488002"}
    response: *stored

types:
  protocol:
    description: A review's protocol.
    members:
      version: Of the statements. 0 until they are first saved.
      statements: What the authors state.
      searches: Oldest first. Dry runs and imports of the type `update` are none. An undone import is one only while PRISMA counts a study that it kept.
      amendments: Oldest first.
      unlistedSearches: How many older searches are left out, beyond the limit of 1,000.
      unlistedAmendments: Likewise for amendments.
      markVersion: Rises with each MarkProtocol, WithdrawProtocolMark and ConfirmAmendments. Absent before the first.
      registeredAt: The date of the mark, if the protocol has one.
      fixed: The mark or a version has fixed the protocol, so a change to what it stated is an amendment.
      needsConfirmation: The history has changes that may be unlisted amendments. Until ConfirmAmendments, the manuscript has a gap for them.
      plannedAnalysisIds: The analyses that were stored at `registeredAt`.
  protocol_history:
    description: What happened to a protocol.
    members:
      changes: One for each command, oldest first, whether it is an amendment or not. First statements are included.
      marks: What people did about the mark, oldest first.
      versions: Those that fix the protocol.
      unlisted: How many older entries are left out, beyond 1,000 changes and 100 marks.
      stamp: That of the latest change, for ConfirmAmendments.
  mark_event:
    description: One entry in the history of the mark.
    members: {action: What was done., registeredAt: The date of the mark afterwards., actorId: Who did it., at: When.}
  fixing_version:
    description: A version that fixes the protocol. The review as it was imported does so only from the start of its update.
    members: {id: The version., name: Its name., at: When it fixed the protocol., stamp: The same as a stamp.}
  protocol_statements:
    description: What only the authors can state.
    members:
      kind: The kind of question. It selects the words of plots and sentences.
      subjects: Who was studied.
      subjectsName: What the numbers count if `subjects` is `other`, as a plural within a sentence, such as "aneurysms".
      proportionName: What sentences call a proportion if `kind` is `singleGroup`, such as "prevalence" or "five-year incidence".
      question: The review's question or objective.
      population: Whom it is about.
      intervention: The intervention or exposure. It is the condition of a prevalence, and the concept of a scoping review.
      comparator: What that is compared with. It is the context of a prevalence or a scoping review.
      registry: Where the review is registered.
      registrationNumber: Its number there.
      notRegistered: The review was not registered. Excludes `registry` and `registrationNumber`.
      protocolLocation: Where the protocol can be read, as a citation or an address.
      noProtocol: No protocol was prepared. Excludes `protocolLocation`.
      noAmendments: The plan was not amended, here or elsewhere. The manuscript says so only while `amendments` is empty and nothing `needsConfirmation`.
      authorContact: Whether and how the studies' authors were asked for data.
      funding: Who supported the review, and their role in it.
      interests: The authors' competing interests.
      dataAvailability: Which forms, data and code are public, and where.
      aiUse: Which AI tools were used, for what, and how their output was checked; or that none were.
  search_details:
    description: How a search was run.
    members:
      platform: The interface that was used, such as Ovid.
      searchedOn: The date of the search, as `2026-03-01`. It cannot be in the future.
      strategy: The strategy as it was run, with its filters and limits.
  protocol_search:
    description: One search of one source.
    members:
      id: The `searchId` for DescribeSearch.
      version: Of its details. 0 until they are first given.
      origin: What records it.
      source: The name of the database, register or other source.
      sourceType: Its type.
      details: What is known of how it was run.
      importIds: The imports of its files.
      recordedAt: When it was first imported or entered.
  amendment:
    description: A net difference from what the protocol stated at its mark or at the last version, or a change that has a reason. In the history, any one change.
    members:
      id: The `amendmentId` for ExplainAmendment.
      kind: What was changed.
      subjectId: The project, profile, form or analysis.
      at: When it was last changed.
      stamp: The stamp of the change.
      summary: What changed, in whole sentences.
      before: The lines that were removed or replaced, cut at 2,000 bytes.
      after: The lines that were added, likewise.
      reason: Why, if somebody has said so.
      reasonVersion: 0 until a reason is first given.
  set_protocol_request:
    description: New statements.
    members: {baseVersion: The protocol's `version` that was edited., statements: All of them., clear: Members of `statements` to remove.}
  describe_search_request:
    description: The details of one search.
    members:
      searchId: An import, an external step that names a source, or a listed search. Without it, a search is stated.
      baseVersion: The search's `version` that was edited, or 0.
      source: Only for a stated search, which needs it.
      sourceType: Likewise. The default is `database`, and `update` is not allowed.
      details: Leave it out to clear the details, or to remove a stated search.
  explain_amendment_request:
    description: The reason for one amendment.
    members: {amendmentId: From GetProtocol or GetProtocolHistory., baseVersion: The amendment's `reasonVersion` that was edited., reason: Leave it out to remove the reason.}
  mark_protocol_request:
    description: A mark, or its new date.
    members:
      baseVersion: &markVersion The protocol's `markVersion`, or 0.
      registeredAt: When the protocol here was the registered one. It lies between the project's creation and now, which is the default.
  withdraw_protocol_mark_request:
    description: The mark to withdraw.
    members: {baseVersion: *markVersion}
  confirm_amendments_request:
    description: What the person has read.
    members: {baseVersion: *markVersion, historyStamp: The history's `stamp`. Later changes are not confirmed.}
