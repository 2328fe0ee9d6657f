operations:
  GetDraft:
    tag: Drafts
    summary: Read one's own draft
    description: |
      What is typed and not saved yet, and which tab writes it. Its `ETag` is the content's, and what `If-Match` of an
      autosave names: a lease or a copy never moves it, so a 304 says nothing of who holds the draft by now. 404 before
      the first autosave; `content` is null while nothing is typed.
    response: {sessionId: a1b2c3d4-e5f6-8708-9192-a3b4c5d6e7f8, etag: 7, baseVersion: b2c3d4e5-f607-8819-a2b3-c4d5e6f70819, formVersion: 1, holder: 5b8e6c1a-9d3f-4c27-8e41-0a6d2f7b9c13, writeSeq: 6, leaseGeneration: 1, leaseExpiresAt: "2026-03-01T10:01:30.000Z", lastActivityAt: "2026-03-01T10:00:00.000Z", content: {answers: [{question: blinding, value: double, baseRevision: null}], withdrawn: []}}
  PutDraft:
    tag: Drafts
    summary: Autosave, whole
    description: |
      The content as it is now: all that changed since `baseVersion`, one entry a place. The first one carries
      `If-None-Match: *` and makes the session; later ones `If-Match` with the etag of the answer before. No
      `Idempotency-Key`: `holder` (an id the tab makes up and keeps) and `writeSeq` (1, 2, 3, …) say which write it is.

      An answer did not arrive? Send **the same write again**: it succeeds without a second effect and tells the current
      etag. What comes too late is refused and kept beside the draft as a copy, checked in this order: another tab holds
      the draft (`DraftLeaseHeld`); the session has a newer version (`StaleAutosave`); the sequence was used for
      something else (`StaleBase`, `draftSequence`); the content has changed since (`PreconditionFailed`).

      The content is not judged: half a number is worth keeping. It may be as large as one Save can carry.
    request: {stage: 4b7d1c80-5e2f-8c3a-b6d9-0f1e2d3c4b5a, formVersion: 1, baseVersion: b2c3d4e5-f607-8819-a2b3-c4d5e6f70819, holder: 5b8e6c1a-9d3f-4c27-8e41-0a6d2f7b9c13, writeSeq: 6, content: {answers: [{question: blinding, value: double, baseRevision: null}], withdrawn: []}}
    response: {sessionId: a1b2c3d4-e5f6-8708-9192-a3b4c5d6e7f8, stamp: "117203451199488009", etag: 7, baseVersion: b2c3d4e5-f607-8819-a2b3-c4d5e6f70819, holder: 5b8e6c1a-9d3f-4c27-8e41-0a6d2f7b9c13, writeSeq: 6, leaseGeneration: 1, leaseExpiresAt: "2026-03-01T10:01:30.000Z"}
  PatchDraft:
    tag: Drafts
    summary: Autosave, what changed
    description: |
      Laid over the stored content: `answers` and `withdrawn` replace what is there of their places, `reverted` takes
      places out, so that the saved answer stands again. `writeSeq` must be the stored one plus one; otherwise the answer
      is `StaleBase`, `draftSequence`: send the whole content with PUT.
    request: {baseVersion: b2c3d4e5-f607-8819-a2b3-c4d5e6f70819, holder: 5b8e6c1a-9d3f-4c27-8e41-0a6d2f7b9c13, writeSeq: 6, content: {answers: [{question: blinding, value: double, baseRevision: null}], withdrawn: []}, reverted: []}
    response: {sessionId: a1b2c3d4-e5f6-8708-9192-a3b4c5d6e7f8, stamp: "117203451199488009", etag: 7, baseVersion: b2c3d4e5-f607-8819-a2b3-c4d5e6f70819, holder: 5b8e6c1a-9d3f-4c27-8e41-0a6d2f7b9c13, writeSeq: 6, leaseGeneration: 1, leaseExpiresAt: "2026-03-01T10:01:30.000Z"}
  DiscardDraft:
    tag: Drafts
    summary: Discard the draft
    description: |
      Empties it, because the person said so. It is noted in the study's history who did it and how much there was.
    request: {holder: 5b8e6c1a-9d3f-4c27-8e41-0a6d2f7b9c13, etag: 7}
    response: {commandId: 60718293-a4b5-46c7-98e9-f00112233446, sessionId: a1b2c3d4-e5f6-8708-9192-a3b4c5d6e7f8, stamp: "117203451199488010", etag: 8, baseVersion: b2c3d4e5-f607-8819-a2b3-c4d5e6f70819, holder: 5b8e6c1a-9d3f-4c27-8e41-0a6d2f7b9c13, writeSeq: 6, leaseGeneration: 2, leaseExpiresAt: "2026-03-01T10:01:30.000Z"}
  RenewDraftLease:
    tag: Drafts
    summary: Go on holding the draft
    description: |
      A heartbeat, about every 30 s while the form is open: the lease lasts 90 s. Another tab's lapsed lease is taken with
      the current `etag`; without it, take over. Never moves the etag.
    request: {holder: 5b8e6c1a-9d3f-4c27-8e41-0a6d2f7b9c13, etag: 7}
    response: {sessionId: a1b2c3d4-e5f6-8708-9192-a3b4c5d6e7f8, stamp: "117203451199488009", etag: 7, baseVersion: b2c3d4e5-f607-8819-a2b3-c4d5e6f70819, holder: 5b8e6c1a-9d3f-4c27-8e41-0a6d2f7b9c13, writeSeq: 6, leaseGeneration: 1, leaseExpiresAt: "2026-03-01T10:01:30.000Z"}
  TakeOverDraft:
    tag: Drafts
    summary: Take the draft over
    description: |
      Because the person said so in this tab. `leaseGeneration` is the one they saw: if somebody else took it over
      meanwhile the answer is `StaleBase`, `draftLease`. The other tab's next autosave is `DraftLeaseHeld`, its text is
      kept as a copy, and it turns read-only. A new holder counts its writes from 1.
    request: {holder: 5b8e6c1a-9d3f-4c27-8e41-0a6d2f7b9c13, leaseGeneration: 1}
    response: {commandId: 60718293-a4b5-46c7-98e9-f00112233446, sessionId: a1b2c3d4-e5f6-8708-9192-a3b4c5d6e7f8, stamp: "117203451199488010", etag: 8, baseVersion: b2c3d4e5-f607-8819-a2b3-c4d5e6f70819, holder: 5b8e6c1a-9d3f-4c27-8e41-0a6d2f7b9c13, writeSeq: 6, leaseGeneration: 2, leaseExpiresAt: "2026-03-01T10:01:30.000Z"}
  ListDraftCopies:
    tag: Drafts
    summary: List the copies that are kept
    description: |
      What could not become the draft: at most eight, and what a Save left out. They are kept until the person adopts or
      discards them. In the order of their ids.
    response: {items: [{id: 0f1e2d3c-4b5a-8697-8879-6a5b4c3d2e1f, state: kept, reason: leaseHeld, baseVersion: b2c3d4e5-f607-8819-a2b3-c4d5e6f70819, formVersion: 1, holder: 7c9f7d2b-0e40-4d38-9f52-1b7e308cad24, places: 1, keptAt: "2026-03-01T10:00:12.000Z"}], next: null}
  GetDraftCopy:
    tag: Drafts
    summary: Read a copy
    description: With what is in it. A copy that was adopted or discarded has no content any more.
    response: {id: 0f1e2d3c-4b5a-8697-8879-6a5b4c3d2e1f, state: kept, reason: leaseHeld, baseVersion: b2c3d4e5-f607-8819-a2b3-c4d5e6f70819, formVersion: 1, holder: 7c9f7d2b-0e40-4d38-9f52-1b7e308cad24, places: 1, keptAt: "2026-03-01T10:00:12.000Z", content: {answers: [{question: blinding, value: double, baseRevision: null}], withdrawn: []}}
  AdoptDraftCopy:
    tag: Drafts
    summary: Adopt a copy into the draft
    description: |
      What the copy says is laid over the draft, which goes on under this tab. Where the draft says something else, the
      draft as it was is kept as a copy in its turn: `copyId`.
    request: {holder: 5b8e6c1a-9d3f-4c27-8e41-0a6d2f7b9c13, etag: 7}
    response: {commandId: 60718293-a4b5-46c7-98e9-f00112233446, sessionId: a1b2c3d4-e5f6-8708-9192-a3b4c5d6e7f8, stamp: "117203451199488010", etag: 8, baseVersion: b2c3d4e5-f607-8819-a2b3-c4d5e6f70819, holder: 5b8e6c1a-9d3f-4c27-8e41-0a6d2f7b9c13, writeSeq: 6, leaseGeneration: 2, leaseExpiresAt: "2026-03-01T10:01:30.000Z"}
  DiscardDraftCopy:
    tag: Drafts
    summary: Discard a copy
    description: Because the person said so. It is noted in the study's history.
    response: {commandId: 60718293-a4b5-46c7-98e9-f00112233446, sessionId: a1b2c3d4-e5f6-8708-9192-a3b4c5d6e7f8, stamp: "117203451199488010", etag: 8, baseVersion: b2c3d4e5-f607-8819-a2b3-c4d5e6f70819, holder: 5b8e6c1a-9d3f-4c27-8e41-0a6d2f7b9c13, writeSeq: 6, leaseGeneration: 2, leaseExpiresAt: "2026-03-01T10:01:30.000Z"}
  GetDraftLease:
    tag: Drafts
    summary: See who holds a draft
    description: Of anybody's session, for an administrator. Never what is in it.
    response: {sessionId: a1b2c3d4-e5f6-8708-9192-a3b4c5d6e7f8, authorId: 9b2f4c1e-7a3d-4a64-8f0c-2d1c4e5f6a7b, studyId: 1f0e3dad-9990-8345-b743-9f6a0c1e2d3b, formId: 8c1f7b60-2c55-8a7f-a1d2-6a4a0e0c5b13, places: 12, holder: 5b8e6c1a-9d3f-4c27-8e41-0a6d2f7b9c13, leaseGeneration: 1, leaseExpiresAt: "2026-03-01T10:01:30.000Z", lastActivityAt: "2026-03-01T10:00:00.000Z"}
  ReleaseDraft:
    tag: Drafts
    summary: Release a draft
    description: |
      For an administrator: nobody holds it any more, so that its author can go on in another tab. What is typed stays.
      Noted in the study's history.
    response: {commandId: 60718293-a4b5-46c7-98e9-f00112233446, sessionId: a1b2c3d4-e5f6-8708-9192-a3b4c5d6e7f8, stamp: "117203451199488010", etag: 8, baseVersion: b2c3d4e5-f607-8819-a2b3-c4d5e6f70819, holder: 5b8e6c1a-9d3f-4c27-8e41-0a6d2f7b9c13, writeSeq: 6, leaseGeneration: 2, leaseExpiresAt: "2026-03-01T10:01:30.000Z"}

types:
  autosave_receipt:
    description: The draft as it is stored now, and what the next write has to say.
  draft_content:
    description: What changed against a version, one entry a place.
    members: {answers: Changed answers., withdrawn: Answers taken back.}
  draft_copy_page:
    description: A page of copies.
  draft_copy_view:
    description: Something typed that could not become the draft.
    members: {state: Whether it still waits., holder: The tab that sent it., places: Places it says something of.}
  draft_lease_request:
    description: Which tab goes on.
    members: {etag: Of the content this tab knows. Null when it holds the draft anyway.}
  draft_lease_view:
    description: That a draft is there, and who holds it.
    members: {places: Places it says something of.}
  draft_receipt:
    description: The draft after the command.
  draft_view:
    description: What is typed and not saved yet.
  held_draft_request:
    description: Which tab asks, and the content it looked at.
    members: {etag: Of the content the person looked at.}
  patch_draft_request:
    description: One autosave of what changed.
    members: {writeSeq: The stored one plus one.}
  put_draft_request:
    description: One autosave, whole.
    members: {writeSeq: "This tab's count of its writes, from 1.", formVersion: The published version it was typed under.}
  take_over_draft_request:
    description: Which tab takes over, and what it saw.
    members: {leaseGeneration: As the person saw it.}
