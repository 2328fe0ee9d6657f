tags:
  Screening: Profiles, votes, collective outcomes and adjudication.

parameters:
  profile: The screening profile's id.

queries:
  choice: "Only these votes. `maybe`: an Include with `unsure`; `include`: one without."

operations:
  CreateProfile:
    tag: Screening
    summary: Create a screening profile
    audit: Created screening criteria
    description: |
      Stores the definition as a draft. Publish it, and name the profile in a stage's `profileId`.
    request: {name: Abstracts, definition: {criteria: Randomised trials in adults., agreement: {mode: dual}, exclusionReasons: [{id: design, label: Wrong design}]}}
    response: {commandId: 2c3d4e5f-6071-4283-94a5-b6c7d8e9f001, stamp: "117203451199488004", id: 7e1a9c30-4b2d-8f6e-a1c3-5d7f9b0e2a4c, version: 1}
  ListProfiles:
    tag: Screening
    summary: List the profiles
    description: |
      By name.
    response: {items: [{id: 7e1a9c30-4b2d-8f6e-a1c3-5d7f9b0e2a4c, name: Abstracts, version: 2, publishedVersion: 1, definition: {criteria: Randomised trials in adults., agreement: {mode: dual}, exclusionReasons: [{id: design, label: Wrong design}]}}], next: null}
  GetProfile:
    tag: Screening
    summary: Read a profile
    description: |
      With its published definition.
    response: {id: 7e1a9c30-4b2d-8f6e-a1c3-5d7f9b0e2a4c, name: Abstracts, version: 2, publishedVersion: 1, definition: {criteria: Randomised trials in adults., agreement: {mode: dual}, exclusionReasons: [{id: design, label: Wrong design}]}}
  EditProfile:
    tag: Screening
    summary: Replace a profile's draft
    audit: Saved a draft of screening criteria
    description: |
      Reviewers see no change until the draft is published.
    request: {baseVersion: 1, definition: {criteria: Randomised trials in adults., agreement: {mode: dual}, exclusionReasons: [{id: design, label: Wrong design}]}}
    response: {commandId: 2c3d4e5f-6071-4283-94a5-b6c7d8e9f001, stamp: "117203451199488004", id: 7e1a9c30-4b2d-8f6e-a1c3-5d7f9b0e2a4c, version: 2}
  PublishProfile:
    tag: Screening
    summary: Publish a profile
    audit: Published screening criteria
    description: |
      Makes the draft the profile's next version. After the first, `policy.completed` says whether earlier votes still count,
      and the operation `operationId` re-evaluates the outcomes.
    request: {baseVersion: 1}
    response: {commandId: 2c3d4e5f-6071-4283-94a5-b6c7d8e9f001, stamp: "117203451199488004", id: 7e1a9c30-4b2d-8f6e-a1c3-5d7f9b0e2a4c, version: 2, publishedVersion: 1}
  GetProfileVersion:
    tag: Screening
    summary: Read a published version of a profile
    description: |
      It never changes.
    response: {id: 6b8d0fa2-4c6e-8a13-b579-bdf13579bdf1, profileVersion: 1, publishedAt: "2026-03-01T09:00:00.000Z", definition: {criteria: Randomised trials in adults., agreement: {mode: dual}, exclusionReasons: [{id: design, label: Wrong design}]}}
  Decide:
    tag: Screening
    summary: Vote on a study, or correct my vote
    description: |
      Stores the vote, recomputes the outcome and ends the caller's claim. A first vote needs a claim or a free slot.

      In a stage that also has a form, an Include claims that form. An Exclude releases the claim, unless a recent draft keeps it.
      A `notRetrieved` study takes no vote until it is marked `retrieved`.
    request: {profileVersion: 1, decision: exclude, reason: design}
    response: {commandId: 2c3d4e5f-6071-4283-94a5-b6c7d8e9f001, stamp: "117203451199488004", decisionId: 3a5c7e90-1b2d-8f46-a8ca-ec0e20426486, studyVersion: 3}
  CompleteAndDecide:
    tag: Screening
    summary: Complete a form and vote
    description: |
      Commits both together, in a stage that has a form and a profile. If only the form has no slot left, the vote is
      stored, `dependentClaim` says why, and the answers stay in the draft or in a conflict copy.
    request: {complete: {stage: 4b7d1c80-5e2f-8c3a-b6d9-0f1e2d3c4b5a, formVersion: 1, baseVersion: null, draft: null, answers: []}, decide: {profileVersion: 1, decision: include}}
    response: {commandId: 2c3d4e5f-6071-4283-94a5-b6c7d8e9f001, stamp: "117203451199488004", decisionId: 3a5c7e90-1b2d-8f46-a8ca-ec0e20426486, studyVersion: 3, dependentClaim: EnoughReviewers}
  Adjudicate:
    tag: Screening
    summary: Settle a conflict, or overrule an outcome
    description: |
      For somebody who did not vote on the study, unless the profile allows `consensus`. The adjudication applies until the
      votes change. With `overruleReason`, an administrator can also decide a study that is Included or Excluded.

      An adjudicator cannot vote on the study afterwards, unless a recheck reopens it. Only another overrule replaces an overrule.
      If a vote changes and the votes still contradict the overrule, the study becomes a Conflict.
    request: {profileVersion: 1, decision: include, inputs: [3a5c7e90-1b2d-8f46-a8ca-ec0e20426486, 6b8d0fa2-4c6e-8a13-b579-bdf13579bdf1]}
    response: {commandId: 2c3d4e5f-6071-4283-94a5-b6c7d8e9f001, stamp: "117203451199488004", decisionId: 9f8e7d6c-5b4a-4392-8170-6f5e4d3c2b1a, studyVersion: 6}
  WithdrawVote:
    tag: Screening
    summary: Withdraw my vote
    description: |
      Recomputes the outcome and frees the slot. The vote stays in the history. A new vote has no `baseDecision`.
    request: {baseDecision: 3a5c7e90-1b2d-8f46-a8ca-ec0e20426486}
    response: {commandId: 2c3d4e5f-6071-4283-94a5-b6c7d8e9f001, stamp: "117203451199488004", decisionId: 9f8e7d6c-5b4a-4392-8170-6f5e4d3c2b1a, studyVersion: 4}
  WithdrawAdjudication:
    tag: Screening
    summary: Undo an adjudication
    description: |
      Makes the study a Conflict again. Anybody who may adjudicate the study may do so. It is `Refused` for an overrule,
      and if the votes alone are no conflict. The adjudication stays in the history.
    request: {baseDecision: 3a5c7e90-1b2d-8f46-a8ca-ec0e20426486}
    response: {commandId: 2c3d4e5f-6071-4283-94a5-b6c7d8e9f001, stamp: "117203451199488004", decisionId: 9f8e7d6c-5b4a-4392-8170-6f5e4d3c2b1a, studyVersion: 5}
  GetScreening:
    tag: Screening
    summary: Read a study's screening
    description: |
      A reviewer sees their own vote and the number of votes. Administrators and reconcilers also see all votes and the
      outcome. While that is Pending, whoever could still vote must first vote or ask to see the work.
    response: {studyId: 5d2e8f10-7a3b-8c4d-9e5f-6a7b8c9d0e1f, title: Aspirin after stroke, voteCount: 1, updating: false, own: {id: 3a5c7e90-1b2d-8f46-a8ca-ec0e20426486, authorId: 1b4e28ba-2fa1-41d2-883f-0016d3cca427, decision: include, profileVersion: 1, at: "2026-03-01T09:00:00.000Z"}}
  ListOutcomes:
    tag: Screening
    summary: Read the history of a screening outcome
    description: |
      Every vote, correction, withdrawal, adjudication and re-evaluation with the outcome after it, oldest first.
    response: {items: [{seq: 2, at: "2026-03-01T09:00:00.000Z", outcome: {profileVersion: 1, candidateResult: Conflict, finalResult: Conflict, includes: 1, excludes: 1, needed: 2, inputs: [3a5c7e90-1b2d-8f46-a8ca-ec0e20426486, 6b8d0fa2-4c6e-8a13-b579-bdf13579bdf1]}, cause: {id: 3a5c7e90-1b2d-8f46-a8ca-ec0e20426486, authorId: 1b4e28ba-2fa1-41d2-883f-0016d3cca427, decision: include, profileVersion: 1, at: "2026-03-01T09:00:00.000Z"}}], next: null}
  ListConflicts:
    tag: Screening
    summary: List conflicts that await adjudication
    description: |
      At most 100 per page.
    response: {items: [{studyId: 5d2e8f10-7a3b-8c4d-9e5f-6a7b8c9d0e1f, title: Aspirin after stroke, voteCount: 2, updating: false, own: null, outcome: {profileVersion: 1, candidateResult: Conflict, finalResult: Conflict, includes: 1, excludes: 1, needed: 2, inputs: [3a5c7e90-1b2d-8f46-a8ca-ec0e20426486, 6b8d0fa2-4c6e-8a13-b579-bdf13579bdf1]}}], next: null}
  ListOwnVotes:
    tag: Screening
    summary: List my votes in a stage
    description: |
      Newest first. Replaced and withdrawn votes, and studies that have left the stage, are left out, so a page can be
      short and still have a `next`.
    response: {items: [{studyId: 5d2e8f10-7a3b-8c4d-9e5f-6a7b8c9d0e1f, title: Aspirin after stroke, vote: {id: 3a5c7e90-1b2d-8f46-a8ca-ec0e20426486, authorId: 1b4e28ba-2fa1-41d2-883f-0016d3cca427, decision: include, unsure: true, profileVersion: 1, at: "2026-03-01T09:00:00.000Z"}}], next: null}
  GetHighlights:
    tag: Screening
    summary: Read the highlighted terms
    description: |
      The words and phrases that a client marks in the studies of every screening stage.
    response: {version: 1, include: [random*, double blind], exclude: [mice]}
  SetHighlights:
    tag: Screening
    summary: Replace the highlighted terms
    audit: Changed the highlighted terms
    description: |
      They apply at once, and no vote is affected.
    request: {baseVersion: 0, include: [random*, double blind], exclude: [mice]}
    response: {commandId: 2c3d4e5f-6071-4283-94a5-b6c7d8e9f001, stamp: "117203451199488004", id: 7e1a9c30-4b2d-8f6e-a1c3-5d7f9b0e2a4c, version: 1}

members:
  screening: One entry for each profile under which somebody has voted.
  unsure: A Maybe. Only with `include`, and it counts as an Include.

enums:
  verdict: A screening decision.
  screening_result: "`Pending`: more votes are needed. `Conflict`: an adjudicator must decide, or in `tieBreak` mode a third voter."
  adjudication_origin: "`consensus`: settled by somebody who voted. `overrule`: an administrator set the votes aside."
  agreement_mode: |
    `single`: one vote decides. `dual`: two votes; a disagreement is adjudicated. `tieBreak`: two votes, and a third
    if they disagree. `majority`: `reviewers` votes; a tie is adjudicated.

types:
  agreement:
    description: How votes become an outcome.
    members:
      mode: The rule.
      reviewers: The number of votes in majority mode.
      consensus: An administrator or reconciler who voted on a study may also adjudicate it.
      reasonsMustMatch: Exclusions that give different reasons are a Conflict.
      unsureIsConflict: An inclusion whose Includes are all `unsure` is a Conflict. By default true for a stage's own profile if the stage follows another screening, and in CreateProfile for any profile but the project's first. An edit that omits it keeps the published value. While it is false only by default, the profile's stages cannot all come to follow another screening.
  exclusion_reason:
    description: A primary reason to exclude a study.
    members: {id: "Unique in the profile. Keep it when the label is reworded, so that earlier votes count under the new label.", subReasons: Offered once this reason is chosen.}
  profile_definition:
    description: The criteria and rules of a screening profile.
    members:
      criteria: The eligibility criteria, as plain text.
      agreement: How votes become an outcome.
      exclusionReasons: The reasons a reviewer can choose from.
      reasonRequired: Every exclusion must give a reason.
  vote:
    description: A reviewer's current decision.
    members:
      decisionId: The `baseDecision` of a correction.
      decision: Include or exclude.
      reason: The id of the primary exclusion reason.
      profileVersion: The version it was made under.
      origin: Only adjudications have one.
      recheckVersion: The version whose `recheck` selected this vote. It does not count while that policy is in force.
  screening_outcome:
    description: The collective result of the votes that count.
    members:
      profileVersion: The version it was evaluated under.
      candidateResult: What the votes alone give.
      finalResult: The result after adjudication. Dependent stages use this.
      includes: Votes to include.
      excludes: Votes to exclude.
      needed: Votes the agreement mode needs in all.
      inputs: The ids of the votes, sorted.
      adjudicationId: The adjudication that applies to these votes.
  profile_view:
    description: "A screening profile."
    members:
      publishedVersion: "0: not published yet."
      publishedVersionId: "For GetProfileVersion."
      definition: "The published definition."
      draft: "Unpublished changes; for administrators."
      acceptsMaybes: "A request has given `unsureIsConflict` as false, so its stage may follow another screening while Maybes alone include a study."
  profile_page:
    description: "One page of profiles."
  profile_version_view:
    description: "One published definition of a profile."
    members:
      profileVersion: "Its number."
      definition: "The criteria and rules."
  decision_view:
    description: "A vote, its withdrawal or an adjudication."
    members:
      exposureClass: "Of a vote: whether its author could have seen a colleague's. Absent for adopted votes and those from before 0.6.0."
      authorId: "Who decided."
      decision: "Include or exclude."
      reason: "The id of the primary exclusion reason."
      subReasons: "Ids of sub-reasons of that reason."
      notes: "Free text."
      profileVersion: "The version whose criteria the person saw."
      previousId: "The decision it replaces."
      inputs: "Of an adjudication: the votes it settles."
      origin: "Of an adjudication. Left out when somebody who did not vote settled a conflict."
      overruleReason: "Why the outcome was overruled."
      withdrawn: "This withdraws the vote or adjudication `previousId`, whose `decision` it repeats."
      actorId: "The administrator who withdrew the vote, if its author did not."
      unblinded: "The vote is not independent: its author could have read other votes first."
  screening_entry_view:
    description: "The screening of a study under one profile."
    members:
      hidden: "Strict blinding hides a colleague's vote from the caller, who could ask to see it."
      updating: "The stored outcome is being re-evaluated; the one shown is already current."
      profileId: "The profile."
      voteCount: "The votes that count."
      own: "The caller's vote."
      outcome: "For administrators and reconcilers."
      enoughVotes: "It has the planned votes, or was adjudicated. A tie-break is not counted, because the need for one would reveal the votes."
      exclusionReason: "With `details` and an Excluded `outcome`, the reason that PRISMA counts: the adjudicator's, or else the votes' reason that comes first on the list."
      reasonsDiffer: "Beside `exclusionReason`: the votes give several reasons."
  screening_view:
    description: "The screening of a study under one profile."
    members:
      hidden: "Strict blinding hides a colleague's vote from the caller, who could ask to see it."
      voteCount: "The votes that count."
      updating: "The stored outcome is being re-evaluated; the one shown is already current."
      own: "The caller's vote."
      outcome: "For administrators and reconcilers."
      votes: "Shown with `outcome`."
      adjudication: "The latest one. It applies only if `outcome.adjudicationId` names it."
  screening_page:
    description: "One page of conflicts."
  outcome_view:
    description: "One state of a screening outcome."
    members:
      seq: "Its position in the history."
      outcome: "The outcome from then on."
      cause: "Null: a re-evaluation after the profile changed."
  outcome_page:
    description: "One page of an outcome's history."
  create_profile_request:
    description: "A new profile."
    members:
      definition: "Its first draft."
  edit_profile_request:
    description: "A new draft of a profile."
    members:
      baseVersion: "The profile's `version`."
      definition: "Replaces the draft."
  publish_profile_request:
    description: "Publishes a profile's draft."
    members:
      baseVersion: "The profile's `version`."
  decide_request:
    description: "A vote, or a correction of the caller's vote."
    members:
      decision: "Include or exclude."
      reason: "The id of the primary exclusion reason."
      subReasons: "Ids of sub-reasons of that reason."
      notes: "Free text."
      profileVersion: "The version whose criteria the person saw."
      baseDecision: "The vote it corrects. Left out for the first."
      dependentStage: "At Include, claim this stage's form. Default: the form of the same stage, if any."
  adjudicate_request:
    description: "Settles conflicting votes."
    members:
      decision: "Include or exclude."
      reason: "The id of the primary exclusion reason."
      subReasons: "Ids of sub-reasons of that reason."
      notes: "Free text."
      profileVersion: "The version whose criteria the person saw."
      baseDecision: "The adjudication in force, to replace it."
      inputs: "The outcome's `inputs` as the adjudicator saw them."
      overruleReason: "Why an administrator overrules the outcome. Needed unless it is a conflict."
  withdraw_vote_request:
    description: "Withdraws the caller's vote."
    members:
      baseDecision: "The vote."
      notes: "Free text."
  withdraw_adjudication_request:
    description: "Withdraws an adjudication."
    members:
      baseDecision: "The outcome's `adjudicationId`."
  complete_and_decide_request:
    description: "A Complete and a vote in one stage."
    members:
      complete: "As for Complete."
      decide: "As for Decide."
  decision_receipt:
    description: "A stored decision. It says nothing of other votes."
    members:
      decisionId: "The `baseDecision` of a correction."
      dependentClaim: "`OK`, or the outcome that refused the form's slot. The decision stands either way."
      claim: "The claim on the dependent form."
      session: "The completed form."
      copyId: "Where the answers are stored when the form's slot was refused."
  own_vote_view:
    description: "The caller's vote on a study."
    members:
      vote: "The vote."
      outdated: "It stopped counting when the profile was published again."
  own_vote_page:
    description: "One page of the caller's votes."
  highlights_view:
    description: "Terms to mark. Each matches whole words, ignoring case and accents; `*` stands for the rest of a word."
    members:
      version: "0: never set."
      include: "Terms that suggest inclusion."
      exclude: "Terms that suggest exclusion."
  set_highlights_request:
    description: "All of the project's highlighted terms."
    members:
      baseVersion: "The `version` that was read."
      include: "Terms that suggest inclusion."
      exclude: "Terms that suggest exclusion."
