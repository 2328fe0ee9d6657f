tags:
  People: The caller's identity, erasure and invitations.
  Sign-in: |
    Built-in sign-in by passwords and links. Every operation is `NotFound` unless `sign-in-url` is set. Those without a token need an
    `Origin` header equal to it.

parameters:
  invitation: The invitation's id.

operations:
  FindReceipt:
    tag: People
    summary: Find out whether a command took effect
    description: |
      Looks for the receipt of one of your own commands, without running it. To read the receipt, send the command again with the
      same key. A request that is still on its way can take effect after `found` was false.
    query:
      key: The command's `Idempotency-Key`. Without it, nothing is found.
      project: The command's project. Leave it out for the command that creates a project.
    response: {found: true}
  GetMe:
    tag: People
    summary: Read your identity
    description: Works with any valid token, without a membership.
    response: {id: 9b2f4c1e-7a3d-4a64-8f0c-2d1c4e5f6a7b, name: null, suggestedName: Ada Lovelace, canCreateProjects: false}
  SetName:
    tag: People
    summary: Set your name
    description: Administrators and reconcilers of your projects see it in the member list and can export it.
    request: {name: Ada Lovelace}
    response: {id: 9b2f4c1e-7a3d-4a64-8f0c-2d1c4e5f6a7b, name: Ada Lovelace, suggestedName: null, canCreateProjects: false}
  ErasePerson:
    tag: People
    summary: Erase a name and address
    description: Users can erase their own, and the operator anyone's. It removes the sign-in name and password, clears their address from open invitations (an unconfirmed one only for the operator), and ends the person's browser sessions. Work and memberships remain under the id. The last server administrator cannot erase themselves (`Refused`).
    response: {id: 9b2f4c1e-7a3d-4a64-8f0c-2d1c4e5f6a7b, erasedAt: "2026-03-01T09:31:00.000Z"}
  CreateInvitation:
    tag: People
    summary: Invite a person
    audit: Created an invitation
    description: Generate the secret and send it to the person with the project's id. The service stores only its hash. With an `address` it also tries to mail the link; success does not show that the mail arrived.
    request: {secret: 6f1d2c3b-5a49-4e87-9c06-b5a4d3e2f100, roles: [reviewer]}
    response: {id: 52a1a2a8-0d7c-8b1c-8c5e-1f0a9d3b6e70, roles: [reviewer], state: pending, createdBy: 9b2f4c1e-7a3d-4a64-8f0c-2d1c4e5f6a7b, createdAt: "2026-03-01T09:31:00.000Z", expiresAt: "2026-03-08T09:31:00.000Z"}
  ListInvitations:
    tag: People
    summary: List invitations
    description: Newest first.
    response: {items: [], next: null}
  RevokeInvitation:
    tag: People
    summary: Revoke an invitation
    audit: Revoked an invitation
    description: An accepted invitation cannot be revoked (`AlreadyDecided`).
    response: {id: 52a1a2a8-0d7c-8b1c-8c5e-1f0a9d3b6e70, roles: [reviewer], state: revoked, createdBy: 9b2f4c1e-7a3d-4a64-8f0c-2d1c4e5f6a7b, createdAt: "2026-03-01T09:31:00.000Z", expiresAt: "2026-03-08T09:31:00.000Z"}
  PreviewJoin:
    tag: People
    summary: Read an invitation before accepting it
    description: PreviewInvitation for a signed-in caller. It also works where built-in sign-in is off.
    request: {secret: 0c9e7b52-31d4-4f6a-8b27-d1e0f3a4c5b6}
    response: {state: pending, projectName: Aspirin after stroke, inviterName: Ada Lovelace, roles: [reviewer]}
  AcceptInvitation:
    tag: People
    summary: Accept an invitation
    audit: Joined the project
    description: |
      Adds the invitation's roles to the caller's. A member who has them all leaves it unused. An unknown secret is
      `NotFound`; an invitation that is revoked, expired or used by another person is `Refused`.
    request: {secret: 0c9e7b52-31d4-4f6a-8b27-d1e0f3a4c5b6}
    response: {projectId: 3f0c31f1-94c5-8d5e-9b8f-5a0b9a6e7c11, name: Aspirin after stroke, roles: [reviewer]}
  ListOwnLinkRequests:
    tag: People
    summary: List your link requests
    description: Waiting and recently ended ones, in projects where you have no role. Only a null `next` marks the last page.
    response: {items: [], next: null}
  ListLinkRequests:
    tag: Server
    summary: List the waiting link requests of all projects
    description: Only a null `next` marks the last page.
    response: {items: [], next: null}
  ConfirmLink:
    tag: Server
    summary: Confirm a link request
    audit: Confirmed a member’s account
    description: |
      The account that used the invitation then signs in as its member. `Refused` for a server administrator who made the request,
      or is or was a member of the project. `AlreadyDecided` unless the request is waiting.
    response: {commandId: 1d7f0a5c-93a4-4b7e-b1de-7f6c9a0e2b44, stamp: "117203451199488001", id: 52a1a2a8-0d7c-8b1c-8c5e-1f0a9d3b6e70, version: 3}
  DeclineLink:
    tag: Server
    summary: Decline a link request
    audit: Declined a request to continue a member’s work
    description: Revokes the invitation. The member can be invited again.
    response: {commandId: 1d7f0a5c-93a4-4b7e-b1de-7f6c9a0e2b44, stamp: "117203451199488001", id: 52a1a2a8-0d7c-8b1c-8c5e-1f0a9d3b6e70, version: 3}
  SignUp:
    tag: Sign-in
    summary: Accept an invitation with a new account
    audit: Joined the project
    description: Creates an account with the invitation's roles and sets the session cookie. A repetition with the same `retrySecret` within an hour gives the same account, and replaces its first session.
    request: {secret: 0c9e7b52-31d4-4f6a-8b27-d1e0f3a4c5b6, device: Firefox on Linux}
    response: {investigatorId: 9b2f4c1e-7a3d-4a64-8f0c-2d1c4e5f6a7b}
  PreviewInvitation:
    tag: Sign-in
    summary: Show whether an invitation can be used
    description: Leaves the invitation unused. An unknown secret is `NotFound`.
    request: {secret: 0c9e7b52-31d4-4f6a-8b27-d1e0f3a4c5b6}
    response: {state: pending, projectName: Aspirin after stroke, inviterName: Ada Lovelace, roles: [reviewer]}
  SignInWithPassword:
    tag: Sign-in
    summary: Sign in with a password
    description: |
      Sets the session cookie. It is `Refused` with the reason `permission` for a wrong name or password, `admission` after too
      many of them, and `notYetAvailable` while passwords are off.
    request: {signInName: ada, password: engine notes on bernoulli, device: Firefox on Linux}
    response: {investigatorId: 9b2f4c1e-7a3d-4a64-8f0c-2d1c4e5f6a7b}
  SetPassword:
    tag: Sign-in
    summary: Set your sign-in name and password
    description: Needs a token of a live session. Replacing a password ends your other sessions and revokes your unused links. Replacing a forgotten one also revokes your personal tokens.
    request: {signInName: ada, password: engine notes on bernoulli}
    response: {sessions: [], address: null, pendingAddress: null, signInName: ada, hasPassword: true, needsCurrentPassword: true}
  PreviewSignInLink:
    tag: Sign-in
    summary: Show whose account a link opens
    description: Leaves the link unused. A link that is not valid is `Refused`.
    request: {secret: 9b2f4c1e-7a3d-4a64-8f0c-2d1c4e5f6a7b.5c1f0e7a9b3d4c6e8f20a1b2c3d4e5f6}
    response: {investigatorId: 9b2f4c1e-7a3d-4a64-8f0c-2d1c4e5f6a7b, name: Ada Lovelace}
  SignIn:
    tag: Sign-in
    summary: Use a sign-in link
    description: Uses the link up and sets the session cookie. A link that is unknown, used, expired or revoked is `Refused`. A repetition with the same `retrySecret` within an hour replaces the session that it started.
    request: {secret: 9b2f4c1e-7a3d-4a64-8f0c-2d1c4e5f6a7b.5c1f0e7a9b3d4c6e8f20a1b2c3d4e5f6, device: Firefox on Linux}
    response: {investigatorId: 9b2f4c1e-7a3d-4a64-8f0c-2d1c4e5f6a7b}
  CreateToken:
    tag: Sign-in
    summary: Exchange the session cookie for a token
    description: The only operation that the cookie authenticates. `Unauthenticated` without a live session.
    response: {token: eyJhbGciOiJFZERTQSJ9.e30.c2lnbmF0dXJl, expiresInSeconds: 300, investigatorId: 9b2f4c1e-7a3d-4a64-8f0c-2d1c4e5f6a7b, sessionId: 7d0e3b1a-52c4-8f6d-9a1b-0c2d3e4f5a6b}
  RequestMailLink:
    tag: Sign-in
    summary: Request a sign-in link by mail
    description: The response is the same whether or not anybody has confirmed the address. An address gets at most three links in 30 minutes.
    request: {address: ada@example.org}
    response: {expiresInMinutes: 30}
  CreateOperatorLink:
    tag: Sign-in
    summary: Create a sign-in link for anybody
    description: For the operator at the control socket; `NotFound` for everybody else. Without `investigatorId` and `newAccount` the link is for the owner, the first account. It revokes the operator's previous link for that person.
    request: {expiresInHours: 1}
    response: {url: "https://reviews.example.org/app/#/sign-in/9b2f4c1e-7a3d-4a64-8f0c-2d1c4e5f6a7b.5c1f0e7a9b3d4c6e8f20a1b2c3d4e5f6", expiresAt: "2026-03-01T09:46:00.000Z", investigatorId: 9b2f4c1e-7a3d-4a64-8f0c-2d1c4e5f6a7b, name: Ada Lovelace}
  GetAccount:
    tag: Sign-in
    summary: List your sessions
    description: Also returns the address that your sign-in links go to.
    response: {sessions: [{id: 7d0e3b1a-52c4-8f6d-9a1b-0c2d3e4f5a6b, device: Firefox on Linux, current: true, createdAt: "2026-03-01T09:31:00.000Z", usedAt: "2026-03-02T10:00:00.000Z", expiresAt: "2026-05-31T10:00:00.000Z"}], address: null, pendingAddress: null}
  CreateDeviceLink:
    tag: Sign-in
    summary: Create a link for another device of your own
    description: It lasts 15 minutes and revokes the previous one. Needs a token of a live session.
    response: {url: "https://reviews.example.org/app/#/sign-in/9b2f4c1e-7a3d-4a64-8f0c-2d1c4e5f6a7b.5c1f0e7a9b3d4c6e8f20a1b2c3d4e5f6", expiresAt: "2026-03-01T09:46:00.000Z", investigatorId: 9b2f4c1e-7a3d-4a64-8f0c-2d1c4e5f6a7b, name: Ada Lovelace}
  RevokeSignInLinks:
    tag: Sign-in
    summary: Revoke your unused links
    description: Needs a token of a live session.
    response: {sessions: [{id: 7d0e3b1a-52c4-8f6d-9a1b-0c2d3e4f5a6b, device: Firefox on Linux, current: true, createdAt: "2026-03-01T09:31:00.000Z", usedAt: "2026-03-02T10:00:00.000Z", expiresAt: "2026-05-31T10:00:00.000Z"}], address: null, pendingAddress: null}
  EndBrowserSession:
    tag: Sign-in
    summary: End one of your sessions
    description: Here `session` is an id from GetAccount. Also revokes your unused links. The session's tokens stop at once.
    response: {sessions: [{id: 7d0e3b1a-52c4-8f6d-9a1b-0c2d3e4f5a6b, device: Firefox on Linux, current: true, createdAt: "2026-03-01T09:31:00.000Z", usedAt: "2026-03-02T10:00:00.000Z", expiresAt: "2026-05-31T10:00:00.000Z"}], address: null, pendingAddress: null}
  SetSignInAddress:
    tag: Sign-in
    summary: Set the address for sign-in links
    description: Mails a confirmation link, at most three times in 30 minutes. Needs a token of a live session.
    request: {address: ada@example.org}
    response: {sessions: [{id: 7d0e3b1a-52c4-8f6d-9a1b-0c2d3e4f5a6b, device: Firefox on Linux, current: true, createdAt: "2026-03-01T09:31:00.000Z", usedAt: "2026-03-02T10:00:00.000Z", expiresAt: "2026-05-31T10:00:00.000Z"}], address: null, pendingAddress: null}
  ConfirmSignInAddress:
    tag: Sign-in
    summary: Confirm your address
    description: Needs the secret of the mailed link, and a token of a live session of the same account. Revokes your unused links.
    request: {secret: 9b2f4c1e-7a3d-4a64-8f0c-2d1c4e5f6a7b.5c1f0e7a9b3d4c6e8f20a1b2c3d4e5f6}
    response: {sessions: [{id: 7d0e3b1a-52c4-8f6d-9a1b-0c2d3e4f5a6b, device: Firefox on Linux, current: true, createdAt: "2026-03-01T09:31:00.000Z", usedAt: "2026-03-02T10:00:00.000Z", expiresAt: "2026-05-31T10:00:00.000Z"}], address: null, pendingAddress: null}
  RemoveSignInAddress:
    tag: Sign-in
    summary: Remove your address
    description: Also stops notices to it, and revokes your unused links. Needs a token of a live session.
    response: {sessions: [{id: 7d0e3b1a-52c4-8f6d-9a1b-0c2d3e4f5a6b, device: Firefox on Linux, current: true, createdAt: "2026-03-01T09:31:00.000Z", usedAt: "2026-03-02T10:00:00.000Z", expiresAt: "2026-05-31T10:00:00.000Z"}], address: null, pendingAddress: null}

enums:
  link_request_state: A request has `ended` after 30 days, when its invitation counts as revoked, and while its account is disabled.
  invitation_state: An unused invitation also counts as `revoked` while its creator is not an enabled administrator, once its member has an account, and after a restore.

types:
  receipt_status:
    description: Whether a command has a receipt.
    members:
      found: You sent a command with this key, and it took effect.
  set_name_request:
    description: The caller's name.
  me_view:
    description: The caller.
    members:
      id: The `investigatorId` in memberships and evidence.
      suggestedName: The token's `name` claim, which is not stored.
      canCreateProjects: Whether the token allows CreateProject.
  erasure_receipt:
    description: An erasure.
    members: {erasedAt: When the name and address were erased.}
  invitation_request:
    description: A new invitation.
    members:
      secret: A new random (version 4) UUID, other than the `Idempotency-Key`.
      roles: At least one role.
      memberId: An `unlinked` member. The account that accepts continues its work. Unless the operator invites, it has no access before ConfirmLink.
      expiresInHours: The default is 168, one week.
      address: Where to mail the link. It needs `sendsInvitations` in GetMailPreference, and fewer than 50 invitations in the project in the last 24 hours.
    names: {roles: role}
  invitation_view:
    description: An invitation.
    members: {roles: The roles it grants., state: Its state now., createdBy: Who created it., expiresAt: When it expires., acceptedBy: Who accepted it., requestedBy: "The account that asked to be linked. It waits while the state is `pending`.", declined: That request was declined., memberId: The member that it is for., address: "Where its link was to be mailed. Only in the list, until the invitation is used or revoked, or up to an hour after it expires."}
    names: {roles: role}
  link_request_view:
    description: An account's request to continue a member's work.
    members:
      invitationId: The invitation that the account used.
      state: Its state now.
      requestedAt: When the invitation was used.
      projectId: The project's id.
      projectName: Its name.
      memberId: The member whose work it is.
      memberName: That member's name.
      inviterName: Who created the invitation.
      accountId: The account that asks.
      accountName: The name that it chose, which proves nothing.
      signInName: The sign-in name that it chose.
      address: Its verified address, if one is stored.
      accountCreatedAt: Absent for a provider's user, and for an account of 0.4.0 or earlier.
      canConfirm: Whether the caller may confirm it.
  link_request_page:
    description: One page of link requests.
  invitation_page:
    description: One page of invitations.
  join_request:
    description: The invitation to accept.
    members:
      secret: The secret from the invitation link.
      refuseNamesake: True unless given. It fails with the error `namesake` if a member has the same name, because one person with two accounts would count as two reviewers. With false, the administrators get a notice instead.
  join_receipt:
    description: The project that the caller joined.
    members: {projectId: The project's id., roles: All the caller's roles., awaitsConfirmation: The caller has no access before ConfirmLink., memberId: "The caller's id in this project, if it is not the account's."}
    names: {roles: role}
  sign_in_request:
    description: A link to use.
    members:
      secret: The last part of the link.
      device: A label for the list of sessions.
      retrySecret: A new random (version 4) UUID that makes the request safe to repeat. Keep it as secret as a password.
  sign_up_request:
    description: The invitation to accept.
    members:
      secret: The secret from the invitation link.
      device: A label for the list of sessions.
      name: The name that colleagues see.
      signInName: "Unique on the server, ignoring case, accents and spaces."
      password: At least 15 characters. Needs `signInName`.
      address: Gets a link for ConfirmSignInAddress, so that the account can be recovered. With a mail server, the default is `signInName` if that is an address.
      retrySecret: A new random (version 4) UUID that makes the request safe to repeat. Keep it as secret as a password.
      refuseNamesake: True unless given. It fails with the error `namesake` if a member has the same name, because one person with two accounts would count as two reviewers. With false, the administrators get a notice instead.
  invitation_preview_request:
    description: An invitation.
    members: {secret: The secret from the invitation link.}
  invitation_preview:
    description: Whether an invitation can be used. Only a pending one has names and roles.
    members: {state: Its state now., projectName: The project., inviterName: "Who created it, if they have a name.", roles: The roles that it adds., needsConfirmation: Accepting it only makes a link request., memberId: The member that it is for., memberName: That member's name.}
  password_sign_in_request:
    description: A name and its password.
    members: {signInName: The sign-in name., password: The password., device: A label for the list of sessions.}
  set_password_request:
    description: A new sign-in name and password.
    members:
      signInName: "Unique on the server, ignoring case, accents and spaces."
      password: At least 15 characters.
      currentPassword: Required while GetAccount returns `needsCurrentPassword`.
      retrySecret: A new random UUID. Repeating the session's latest change with it succeeds and changes nothing.
  sign_in_receipt:
    description: A new session. Its secret is in the cookie.
    members: {investigatorId: Who is signed in.}
  link_request:
    description: A link.
    members: {secret: The last part of the link.}
  link_preview:
    description: The account that a link opens.
    members: {investigatorId: Its id., name: Its owner's name.}
  token_receipt:
    description: A bearer token.
    members: {token: The token., expiresInSeconds: Its lifetime., investigatorId: Who is signed in., sessionId: The cookie's session.}
  operator_link_request:
    description: Whom the link is for.
    members:
      investigatorId: A person whom the service knows.
      newAccount: Create an account, which may create projects.
      canCreateProjects: Let the person create projects from now on. False changes nothing.
      expiresInHours: The default is 1.
  link_receipt:
    description: A single-use sign-in link, which cannot be shown again.
    members: {url: The link., expiresAt: When it expires., investigatorId: Whose account it opens., name: That person's name.}
  address_request:
    description: A mail address.
    members: {address: One plain ASCII address.}
  mail_link_receipt:
    description: The request was accepted.
    members: {expiresInMinutes: How long a mailed link lasts.}
  browser_session_view:
    description: A signed-in browser.
    members:
      id: The session's id.
      device: The label that the browser gave.
      current: Whether the caller's token is from this session.
      createdAt: When it signed in.
      usedAt: "When it was last used, to within a day."
      expiresAt: When it ends, unless it is used again.
  account_view:
    description: The caller's sessions and sign-in address.
    members:
      sessions: The live sessions.
      address: The confirmed address.
      pendingAddress: An address that awaits confirmation.
      signInName: The name that goes with the password.
      hasPassword: Whether a password is set.
      needsCurrentPassword: Whether SetPassword needs it. A session from a mailed or recovery link may do without once, in its first hour.
