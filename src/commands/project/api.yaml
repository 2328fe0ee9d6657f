operations:
  CreateProject:
    tag: Projects
    summary: Create a project
    description: |
      The caller becomes its administrator. Needs a token with the scope `evidenced:create-project`. The project's id is
      made from the caller and the `Idempotency-Key`: a retry makes no second project.
    request: {name: Aspirin after stroke}
    response: {commandId: 7d0c5d10-2f7e-4a51-9a51-0a8d6ff0a2c1, stamp: "117203451199488000", id: 3f0c31f1-94c5-8d5e-9b8f-5a0b9a6e7c11, version: 1}
  ListProjects:
    tag: Projects
    summary: List one's own projects
    description: |
      Those the caller has a role in, by name. Over the control socket the operator gets all there are, without roles.
    response: {items: [{id: 3f0c31f1-94c5-8d5e-9b8f-5a0b9a6e7c11, name: Aspirin after stroke, roles: [admin, reviewer]}], next: null}
  GetProject:
    tag: Projects
    summary: Read a project
    description: With the caller's own roles in it, so that a client knows what to offer.
    response: {id: 3f0c31f1-94c5-8d5e-9b8f-5a0b9a6e7c11, name: Aspirin after stroke, version: 1, createdAt: "2026-03-01T09:30:00.000Z", roles: [admin, reviewer]}
  SetMember:
    tag: Projects
    summary: Set a person's roles
    description: |
      Replaces all roles the person has in the project. No roles: they are no member any more. When the answer arrives,
      no later answer of the service goes to somebody whose membership was taken away. The last administrator cannot be
      taken away (`ValidationFailed`, code `lastAdmin`).
    request: {investigatorId: 9b2f4c1e-7a3d-4a64-8f0c-2d1c4e5f6a7b, roles: [reviewer]}
    response: {commandId: 1d7f0a5c-93a4-4b7e-b1de-7f6c9a0e2b44, stamp: "117203451199488001", id: 52a1a2a8-0d7c-8b1c-8c5e-1f0a9d3b6e70, version: 1}
  ListMembers:
    tag: Projects
    summary: List who works in the project
    description: Also those whose roles were taken away, with no roles. In the order of their ids.
    response: {items: [{investigatorId: 9b2f4c1e-7a3d-4a64-8f0c-2d1c4e5f6a7b, roles: [reviewer], changedAt: "2026-03-01T09:31:00.000Z"}], next: null}

types:
  create_project_request:
    description: A project.
  member_page:
    description: One page of members.
  member_view:
    description: Who works in the project.
    names: {roles: role}
  project_page:
    description: One page of projects.
  project_row:
    description: A project the caller works in.
    members: {roles: "The caller's own; none for the operator."}
    names: {roles: role}
  project_view:
    description: A project.
    members: {roles: The caller's own.}
    names: {roles: role}
  set_member_request:
    description: A person and all their roles.
    members: {roles: "All of them: what is not here is taken away. None: no member any more."}
    names: {roles: role}
