tags:
  Duplicates: Finding, merging and removing studies. See docs/api/importing.md#matching-and-duplicates.

operations:
  MergeStudy:
    tag: Duplicates
    summary: Merge a duplicate into another study
    audit: Merged a study
    description: |
      The study in the path becomes an alias of `into`, for which its votes and sessions then count. A reviewer who worked
      on both counts once, and opposite screening outcomes become a conflict. `into` takes the fields that it lacks and the
      retrieval status that is further along. The checks run now and again in the operation: poll `Location`, or send `Prefer: wait=30`.

      It is refused while somebody works on either study, or if it would change a result in a completed stage. If the duplicate
      has external data, or only it has gold, merge in the other direction. Of one reviewer's two sessions, the one that is
      further along counts, or else the primary's.
    request: {into: 3c4d5e6f-7081-8293-a4b5-c6d7e8f90011, reason: The same trial report.}
    response: &merging {id: 5b6c7d8e-9f00-8112-a3b4-c5d6e7f80910, kind: merge, status: running, phase: applying, progress: {done: 0, total: 2}, requestedBy: 9b2f4c1e-7a3d-4a64-8f0c-2d1c4e5f6a7b, requestedAt: "2026-03-01T09:40:00.000Z", finishedAt: null, dryRun: false, skipRefused: false, source: null, counts: {rows: 0, added: 0, matched: 0, refused: 0, removed: 0, stayed: 0}, undoes: null, undoneBy: null, refusal: null}
  SplitStudy:
    tag: Duplicates
    summary: Undo a merge
    audit: Split a study
    description: |
      Returns the merged study in the path to the review, with its votes and sessions, and takes back what it gave the primary. The pair is not offered as a duplicate again.

      Work that was begun after the merge stays with the primary. If the primary's gold drew on a session of the duplicate,
      exports leave it out until the study is reconciled again.
    request: {reason: These are two trials.}
    response: {id: 5b6c7d8e-9f00-8112-a3b4-c5d6e7f80910, kind: split, status: running, phase: applying, progress: {done: 0, total: 2}, requestedBy: 9b2f4c1e-7a3d-4a64-8f0c-2d1c4e5f6a7b, requestedAt: "2026-03-01T09:40:00.000Z", finishedAt: null, dryRun: false, skipRefused: false, source: null, counts: {rows: 0, added: 0, matched: 0, refused: 0, removed: 0, stayed: 0}, undoes: null, undoneBy: null, refusal: null}
  RemoveStudy:
    tag: Duplicates
    summary: Remove a study
    audit: Removed a study
    description: Takes a study out of lists, pools, progress and exports. Its work is kept, and importing it again does not bring it back. A reason is required.
    request: {reason: Retracted.}
    response: &changed {commandId: 0a1b2c3d-4e5f-4a6b-8c7d-9e0f1a2b3c4d, stamp: "117203451199488002", id: 3c4d5e6f-7081-8293-a4b5-c6d7e8f90011, version: 2}
  RestoreStudy:
    tag: Duplicates
    summary: Restore a removed study
    audit: Restored a study
    description: Returns the study to the review. Its work is evaluated under the current forms and profiles.
    request: {reason: Removed by mistake.}
    response: *changed
  ListStudyEvents:
    tag: Duplicates
    summary: Read the lifecycle ledger
    description: The events of all studies, newest first. A merge or split has one event for each of its two studies.
    response: &events {items: [{kind: removed, studyId: 3c4d5e6f-7081-8293-a4b5-c6d7e8f90011, reason: Retracted., actorId: 9b2f4c1e-7a3d-4a64-8f0c-2d1c4e5f6a7b, at: "2026-03-01T09:40:00.000Z", stamp: "117203451199488002", automatic: false}], next: null}
  GetStudyLifecycle:
    tag: Duplicates
    summary: Read a study's lifecycle
    description: The events of one study, newest first.
    response: *events
  FindDuplicates:
    tag: Duplicates
    summary: Search for duplicates
    audit: Searched for duplicates
    description: |
      Starts an operation that compares the project's studies, at most 400,000. It merges certain pairs without review work
      and queues the other probable ones. `result.duplicates` has the counts. Cancelling keeps the merges made so far.
      It first waits for a running search, such as the one that an import starts.
    request: {queueOnly: false}
    response: {id: 5b6c7d8e-9f00-8112-a3b4-c5d6e7f80910, kind: duplicateSearch, status: running, phase: planning, progress: {done: 0, total: 0}, requestedBy: 9b2f4c1e-7a3d-4a64-8f0c-2d1c4e5f6a7b, requestedAt: "2026-03-01T09:40:00.000Z", finishedAt: null, dryRun: false, skipRefused: false, source: null, counts: {rows: 0, added: 0, matched: 0, refused: 0, removed: 0, stayed: 0}, undoes: null, undoneBy: null, refusal: null}
  ListDuplicates:
    tag: Duplicates
    summary: Read the duplicate queue
    description: The pairs that await a decision. A page may hold fewer than `limit` items and still have a `next`.
    response: {items: [{id: 5b6c7d8e-9f00-8112-a3b4-c5d6e7f80910, primary: {id: 3c4d5e6f-7081-8293-a4b5-c6d7e8f90011, hasWork: true, record: {title: Early mobilisation after acute stroke, year: 2015}}, duplicate: {id: 3c4d5e6f-7081-8293-a4b5-c6d7e8f90012, hasWork: false, record: {title: Early mobilisation after acute stroke, year: 2014}}, certain: false, titleSimilarity: 100, agree: [title], differ: [year]}], next: null}
  ConfirmDuplicate:
    tag: Duplicates
    summary: Merge a queued pair
    audit: Merged a pair of duplicates
    description: Merges the pair's `duplicate` into its `primary`, as MergeStudy does.
    request: {reason: The same trial report.}
    response: *merging
  RejectDuplicate:
    tag: Duplicates
    summary: Reject a queued pair
    audit: Kept both studies of a pair
    description: Keeps both studies. No later search offers or merges the pair.
    request: {reason: A conference abstract and its paper.}
    response: *changed
  ListRejectedDuplicates:
    tag: Duplicates
    summary: List the pairs that were kept apart
    description: Pairs that were rejected or split. It is paged like the queue.
    response: {items: [], next: null}
  ReopenDuplicate:
    tag: Duplicates
    summary: Undo a rejection
    audit: Put a pair back among the possible duplicates
    description: Puts the pair back in the queue. No search merges it automatically.
    request: {reason: Rejected by mistake.}
    response: *changed
  CountDuplicates:
    tag: Duplicates
    summary: Count the duplicate queue
    description: The number of pairs on all pages of the queue.
    response: {queued: 12}
  ListDoubtfulMerges:
    tag: Duplicates
    summary: List the automatic merges to check
    description: Records that a search merged, or an import matched by DOI, and that today's rules would keep apart. Lists the first 20; split or approve them to see more.
    response: {items: [{id: 5b6c7d8e-9f00-8112-a3b4-c5d6e7f80910, studyId: 3c4d5e6f-7081-8293-a4b5-c6d7e8f90011, aliasId: 3c4d5e6f-7081-8293-a4b5-c6d7e8f90012, kept: {title: Acupuncture after stroke, authors: Wang XM}, hidden: {title: Acupuncture after stroke, authors: Wang DW}}], total: 1}
  ApproveMerge:
    tag: Duplicates
    summary: Approve a doubtful merge
    audit: Checked an automatic merge
    description: Takes it off the list and out of the checks. The study can still be split.
    request: {mergeId: 5b6c7d8e-9f00-8112-a3b4-c5d6e7f80910}
    response: *changed
  SplitCitation:
    tag: Duplicates
    summary: Split off a record that an import matched
    audit: Split off an imported record
    description: |
      The record becomes a study with the citation's id, and takes back the fields that it filled in. Review work stays with the
      old study. The pair is not offered as a duplicate.

      Earlier flows and the import's report do not change. Undoing the import removes the new study.
    request: {citationId: 3c4d5e6f-7081-8293-a4b5-c6d7e8f90011}
    response: *changed

parameters:
  pair: The id of a pair in the duplicate queue.

outcomes:
  StudyBusy:
    means: Nothing was merged, split or removed.
    when: A study has somebody else's claim, an unsaved draft, or a reconciliation or query in progress. `detail` says which.
    do: Wait for that work to end, or release it, and try again.

members:
  duplicates: The result of a duplicate search.
  aliases: The studies that were merged into this one.

enums:
  study_event_kind: What happened to a study. `aliasAdded` and `aliasRemoved` are a merge and a split, seen from the primary.

types:
  duplicate_counts:
    description: What a duplicate search did.
    members: {merged: Studies merged automatically., queued: Pairs added to the queue.}
  merge_request:
    description: A merge.
    members:
      into: The study that stays.
      reason: For the ledger.
      preferDuplicate: Reviewers who worked on both studies and whose work on the duplicate should count.
  lifecycle_request:
    description: The reason for an action on a study or pair.
    members: {reason: It is recorded.}
  find_duplicates_request:
    description: A duplicate search.
    members: {queueOnly: "Merge nothing: queue the certain pairs too."}
  confirm_duplicate_request:
    description: The confirmation of a pair.
    members: {keep: The study that stays. The default is the pair's `primary`., reason: For the ledger.}
  removal_view:
    description: Why a study is not part of the review.
    members: {at: When it left., mergedInto: The study it was merged into., reason: As the administrator gave it.}
  merge_resolution:
    description: A reviewer who worked on both studies.
    members: {scopeId: The form or profile., chosenId: The session or decision that counts., supersededId: The one that does not.}
  study_event_view:
    description: A change in a study's lifecycle.
    members:
      kind: What happened.
      otherStudyId: The other study of a merge or split.
      reason: As given.
      actorId: Who requested it.
      at: When it happened.
      operationId: The operation that did it.
      automatic: A duplicate search decided it.
      enteredStages: The stages whose pools the study entered.
      resolutions: The reviewers who worked on both studies.
  study_event_page:
    description: A page of lifecycle events.
  pair_study_view:
    description: One study of a pair.
    members: {id: The study., hasWork: "It has votes, saved sessions or external data.", record: Its bibliographic fields.}
  duplicate_view:
    description: Two studies that may be the same publication.
    members:
      id: The pair.
      primary: The study that would stay.
      duplicate: The study that would be merged.
      certain: The records meet the rules for an automatic merge.
      titleSimilarity: In per cent.
      agree: The fields that agree after normalisation.
      differ: The fields that differ. One that a record lacks is in neither list.
  duplicate_page:
    description: A page of the duplicate queue.
  duplicate_queue_size:
    description: The size of the duplicate queue.
    members:
      queued: Pairs that await a decision.
      unsearched: Studies that imports and batches added after the latest successful search began. Left out if there are none.
      runningSearchId: The search that is running, if any.
  doubtful_merge_view:
    description: An automatic merge that today's rules would not make.
    members:
      id: The merge.
      aliasId: The study to split off. Absent when an import matched the record.
      kept: The record that stayed.
      hidden: The record that was merged into it.
  doubtful_merge_list:
    description: The automatic merges to check.
    members: {items: The first 20., total: The number of all.}
  merge_approval_request:
    description: The approval of a doubtful merge.
    members: {mergeId: Its id in the list.}
  citation_split_request:
    description: The record to split off.
    members: {citationId: A citation whose result is `matched`.}
