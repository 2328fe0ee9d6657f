operations:
  CreateProject:
    tag: Projects
    summary: Create a project
    audit: Created the project
    description: |
      The caller becomes its administrator. Needs a token with the scope `evidenced:create-project`, or a configured role. The project's id is
      made from the caller and the `Idempotency-Key`: a retry makes no second project. With `setup`, it is created with all its stages or not at all.
    request: {name: Aspirin after stroke}
    response: {commandId: 7d0c5d10-2f7e-4a51-9a51-0a8d6ff0a2c1, stamp: "117203451199488000", id: 3f0c31f1-94c5-8d5e-9b8f-5a0b9a6e7c11, version: 1}
  SetUpProject:
    tag: Projects
    summary: Create a project's first stages
    audit: Added the first stages
    description: Does what `setup` does at creation, all or nothing. `Refused` if the project has a stage.
    request: {stages: [{name: Title and abstract, profile: {agreement: {mode: dual}}}]}
    response: {commandId: 7d0c5d10-2f7e-4a51-9a51-0a8d6ff0a2c1, stamp: "117203451199488000", id: 3f0c31f1-94c5-8d5e-9b8f-5a0b9a6e7c11, version: 1}
  ListFormTemplates:
    tag: Projects
    summary: List the form templates
    description: |
      The questions of a template can be sent to CreateForm as they are. The form for a kind of review is the questions of its
      sections, with each section's title as the `section` of its first question. Personal tokens may call it.
    response:
      items: [{id: outcomes, name: Outcomes, description: List your outcomes once., questions: [{id: arm, label: Arms, kind: unit, measures: arm}]}]
      reviewKinds: [{id: trials, name: Trials, description: A table for each outcome., usualFormat: events, sections: [{title: Arms and results, templateId: outcomes}]}]
      exclusionReasons: [{id: population, label: Wrong population}]
  ListProjects:
    tag: Projects
    summary: List your projects
    description: |
      Projects in which the caller has a role, ordered by name. Over the control socket the operator gets all projects,
      without roles.
    response: {items: [{id: 3f0c31f1-94c5-8d5e-9b8f-5a0b9a6e7c11, name: Aspirin after stroke, roles: [admin, reviewer]}], next: null}
  GetProject:
    tag: Projects
    summary: Read a project
    description: Includes the caller's roles.
    response: {id: 3f0c31f1-94c5-8d5e-9b8f-5a0b9a6e7c11, name: Aspirin after stroke, version: 1, createdAt: "2026-03-01T09:30:00.000Z", roles: [admin, reviewer]}
  SetMember:
    tag: Projects
    summary: Set a person's roles
    audit: Changed a member’s roles
    description: |
      Replaces the user's roles in the project. An empty list removes the member, who has no access once this response is
      sent. The last administrator who can sign in cannot be removed (`ValidationFailed`, code `lastAdmin`).
    request: {investigatorId: 9b2f4c1e-7a3d-4a64-8f0c-2d1c4e5f6a7b, roles: [reviewer]}
    response: {commandId: 1d7f0a5c-93a4-4b7e-b1de-7f6c9a0e2b44, stamp: "117203451199488001", id: 52a1a2a8-0d7c-8b1c-8c5e-1f0a9d3b6e70, version: 1}
  LinkMember:
    tag: Projects
    summary: Link an account to a member
    audit: Linked an account to a member
    description: |
      For the operator. The account signs in as this member, and the previous one has no access once this response is sent.
      `Refused` if the account is disabled, is another member, or was one whose work still counts.
      The member stays `unlinked` while the account is unknown here.
    request: {accountId: 4c8e1f2a-6b3d-4e5f-9a7b-0c1d2e3f4a5b}
    response: {commandId: 1d7f0a5c-93a4-4b7e-b1de-7f6c9a0e2b44, stamp: "117203451199488001", id: 52a1a2a8-0d7c-8b1c-8c5e-1f0a9d3b6e70, version: 2}
  UnlinkMember:
    tag: Projects
    summary: Unlink a member's account
    audit: Unlinked a member’s account
    description: For the operator. Nobody signs in as the member until a new link or invitation. Roles and work stay.
    response: {commandId: 1d7f0a5c-93a4-4b7e-b1de-7f6c9a0e2b44, stamp: "117203451199488001", id: 52a1a2a8-0d7c-8b1c-8c5e-1f0a9d3b6e70, version: 2}
  ListMembers:
    tag: Projects
    summary: List members
    description: Ordered by id. Former members are listed with no roles.
    response: {items: [{investigatorId: 9b2f4c1e-7a3d-4a64-8f0c-2d1c4e5f6a7b, name: Ada Lovelace, version: 1, roles: [reviewer], changedAt: "2026-03-01T09:31:00.000Z"}], next: null}
  SetEnrolment:
    tag: Projects
    summary: Archive or unarchive a project
    description: |
      A project that is not enrolled is archived: once this response is sent, changes are `Refused` with reason `enrolment`.
      Drafts are kept. Reading, exporting and managing members still work. Operations that have begun run to their end.
    request: {enrolled: true}
    response: {commandId: 1d7f0a5c-93a4-4b7e-b1de-7f6c9a0e2b44, stamp: "117203451199488001", id: 3f0c31f1-94c5-8d5e-9b8f-5a0b9a6e7c11, version: 2}
  SetBlinding:
    tag: Projects
    summary: Turn on strict blinding
    audit: Turned on strict blinding
    description: |
      Only a project of an earlier release needs this, and only until the server's upgrade is activated. Every other is strict already.
    request: {blinding: strict}
    response: {commandId: 1d7f0a5c-93a4-4b7e-b1de-7f6c9a0e2b44, stamp: "117203451199488001", id: 3f0c31f1-94c5-8d5e-9b8f-5a0b9a6e7c11, version: 2}
  RequestDisclosure:
    tag: Projects
    summary: Ask to see colleagues' work
    audit: Asked to see colleagues’ work
    description: |
      Shows the caller the votes and answers of one study in a stage, of a whole stage or of the whole project, including later ones.
      The request is audited and listed, and cannot be withdrawn. What the caller then does there after a colleague is `informed`.
      Asking for what is already disclosed adds nothing. Works in an archived project too.
    request: {stage: 6a1f3c52-8d4e-8b7a-9c1d-2e3f4a5b6c7d, study: 0b9d4c7e-1f2a-8c3d-9e4f-5a6b7c8d9e0f}
    response: {commandId: 1d7f0a5c-93a4-4b7e-b1de-7f6c9a0e2b44, stamp: "117203451199488001", id: 3f0c31f1-94c5-8d5e-9b8f-5a0b9a6e7c11, version: 2}
  ListDisclosures:
    tag: Projects
    summary: List who asked to see colleagues' work
    description: Newest first.
    response: {items: [{id: 52a1a2a8-0d7c-8b1c-8c5e-1f0a9d3b6e70, memberId: 9b2f4c1e-7a3d-4a64-8f0c-2d1c4e5f6a7b, stageId: 6a1f3c52-8d4e-8b7a-9c1d-2e3f4a5b6c7d, at: "2026-03-01T09:31:00.000Z"}], next: null}

types:
  blinding_request:
    description: How a project is blinded.
    members: {blinding: "`strict`, the only value."}
  disclosure_request:
    description: The work to see. Give either `stage` or `wholeProject`.
    members: {stage: Its profile and its form., study: Only this study of the stage., wholeProject: "Every study, profile and form. A dump needs this."}
  disclosure_view:
    description: A request to see colleagues' work.
    members: {memberId: Who asked., stageId: Absent for the whole project., studyId: Absent for a whole stage.}
  disclosure_page:
    description: One page of disclosures.
  enrolment_request:
    description: Whether the project accepts changes.
    members: {enrolled: False archives the project; true unarchives it.}
  create_project_request:
    description: A project.
    members: {roles: "The caller's roles, which must include `admin`. The default is only that.", setup: The stages to begin with., kind: "The kind of question, which is stored in the protocol's first statements.", subjects: "Who was studied, likewise.", blinding: "Not needed: every project is `strict`."}
    names: {roles: role}
  setup_request:
    description: A project's first stages.
    members: {stages: In order. Each takes the studies that the nearest earlier stage with a profile includes.}
  stage_setup:
    description: A stage. Its profile and form get its name, and are published as version 1.
    members: {profile: The screening profile to create., form: The form to create.}
  form_setup:
    description: A new stage's form.
    members: {consensus: As for a form that is created alone.}
  link_member_request:
    description: An account.
    members: {accountId: The id that `GET /v1/me` gives the person.}
  member_base:
    description: The membership that the caller saw.
    members: {version: Its version; 0 for a person who was never a member.}
  member_page:
    description: One page of members.
  member_view:
    description: A project member.
    members:
      name: The name that the person set; absent if there is none or it was erased.
      nameKey: Equal for names that differ only in case, accents and spaces. Such members may be one person.
      unlinked: Nobody is known to sign in as this member here, so an invitation may name it.
      accountId: The account that signs in as this member, if its id differs.
      disabled: The member's account is disabled.
      loadedName: Only for the operator, to check a link. The name from before the link, if the account has another.
      linkedAt: When the member was last linked or unlinked.
      linkedBy: Whose invitation made the link; absent for the operator.
      personId: The id that erases the name which came with a dump, if it is not the member's.
    names: {roles: role}
  project_page:
    description: One page of projects.
  project_row:
    description: A project the caller works in.
    members: {roles: The caller's roles; empty for the operator., archived: True while the project is read-only., memberId: "The caller's id in this project, if it is not the account's."}
    names: {roles: role}
  form_templates:
    description: What new forms and projects start from.
    members: {items: The templates. Their question ids let them be combined., reviewKinds: The forms of new projects., tools: The appraisal tools that a form can take., exclusionReasons: The reasons of a new project's screening stages.}
  form_template:
    description: A template for a form.
    members: {id: The template's id., name: Its name., description: What it is for., guidance: "Of a risk-of-bias tool: where its guidance is published.", questions: Its questions., toolId: The appraisal tool whose items are among them.}
  review_kind:
    description: A kind of review, and the form that it starts with.
    members: {id: The kind's id., name: Its name., description: What its form asks., kind: Its kind of question. Absent if it suits several., subjects: Who was studied. Absent if it suits any., usualFormat: Of a newly listed outcome. Absent if the form has no outcome tables., sections: The parts of its form.}
  template_section:
    description: A part of a form, which has its own questions or those of a template.
    members: {title: Its heading., templateId: The template whose questions it has., questions: Its own questions., replacements: Questions that take the place of the template's with the same id., additions: Questions that join the template's before its list of outcomes., omitted: The ids of the template's questions that it leaves out., toolId: The appraisal tool whose items are its questions., unit: The question under which those repeat.}
  catalogue_tool:
    description: An appraisal tool that the service ships. It has the tool's structure, with our own short labels and no cut-offs.
    members:
      id: The `toolId` of its questions in a form.
      tool: The `tool` of one of them.
      serves: The studies that it is made for, in words.
      designs: The same as options of a question that measures `design`. Absent if none of those describes them.
      guidance: Where its guidance is published.
      judgesResults: It is meant for each result, rather than for the whole study.
      asksReasons: A text question for the reasons follows each item.
      options: The options of the items that have none of their own.
      items: Its items, in order.
      variantOf: The id of the tool that it replaces for its `designs`.
      work: The tool's citation in parts, which the manuscript's list of references uses.
  catalogue_item:
    description: An item of an appraisal tool, which becomes a choice question.
    members: {id: The question's id., label: Its label., options: Its own options., overall: It is the overall judgement., itemCode: The question's `itemCode`., guide: "Our tips and terms. Forms do not copy them: they apply to a question with this id, or one such as `rob.missing_2`, that has no `guide`.", guideOf: The id of another shipped item whose `guide` it shares.}
  project_view:
    description: A project.
    members: {origin: Only of a project that was imported from a file., roles: The caller's roles., blinding: "`strict`. Absent only for a project of an earlier release, until the server's upgrade is activated.", archived: True while the project is read-only., memberId: "The caller's id in this project, if it is not the account's."}
    names: {roles: role}
  set_member_request:
    description: A person and all their roles.
    members: {roles: The full list of roles. An empty list removes the member., base: "If given, the request fails with `StaleBase` when the membership has changed since. Without it, so does one that would bring back a removed member."}
    names: {roles: role}
