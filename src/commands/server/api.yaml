tags:
  Server: |
    For the operator, and for server administrators with a live session. Every operation is `NotFound` for other people.
    Without `sign-in-url`, only SetDisabled, ListExternalPeople and the operations on upgrades, link requests and retractions exist.

parameters:
  token: The personal token's id.

operations:
  GetServer:
    tag: Server
    summary: Read disk use, the state of backups and open damage
    description: They are known only for the embedded store.
    response: {embeddedStore: true, diskBytes: 42949672960, freeBytes: 32212254720, lastBackupAt: "2026-03-01T03:00:00.000Z"}
  GetServerUpgrade:
    tag: Server
    summary: Read whether this release is activated
    description: Until it is, the last release can use the store, and what needs the new level is `Refused` with `notActivated`.
    response: {activated: false, storeLevel: 9, supportedLevel: 10, heldAt: "2026-03-01T09:00:00.000Z", olderDaemons: [{version: 0.7.0, address: "evidenced-1:8080", level: 7}]}
  HoldServerUpgrade:
    tag: Server
    summary: Keep this release from being activated
    description: Only over the control socket. The hold is stored, and lasts until ActivateServerUpgrade.
    response: {activated: false, storeLevel: 9, supportedLevel: 10, heldAt: "2026-03-01T09:00:00.000Z", olderDaemons: []}
  ActivateServerUpgrade:
    tag: Server
    summary: Activate this release, and end the hold
    description: |
      Only over the control socket. Earlier releases can then no longer use the store. It is `Refused` with `writerFloor` while
      an older daemon runs. Daemons on MongoDB learn of it within seconds.
    response: {activated: true, storeLevel: 10, supportedLevel: 10, heldAt: null, olderDaemons: []}
  ListPeople:
    tag: Server
    summary: List built-in accounts
    description: In order of id. Only a null `next` marks the last page.
    response: {items: [{id: 9b2f4c1e-7a3d-4a64-8f0c-2d1c4e5f6a7b, name: Ada Lovelace, canCreateProjects: true, serverAdministrator: true, sessions: 0, tokens: 0}], next: null}
  ListExternalPeople:
    tag: Server
    summary: List people without a built-in account
    description: A provider's users who gave a name or were disabled. Only a null `next` marks the last page.
    response: {items: [{id: 9b2f4c1e-7a3d-4a64-8f0c-2d1c4e5f6a7b, name: Ada Lovelace, canCreateProjects: false, serverAdministrator: false, sessions: 0, tokens: 0}], next: null}
  SetDisabled:
    tag: Server
    summary: Disable or enable a person
    description: |
      After the response, every daemon gives a disabled person 401, also with a provider's token. Their name, roles and work remain.
      Enabling restores the password and the provider's tokens, but no session, link, personal token or mail preference.
    request: {disabled: true}
    response: {id: 9b2f4c1e-7a3d-4a64-8f0c-2d1c4e5f6a7b, name: Ada Lovelace, canCreateProjects: true, serverAdministrator: false, sessions: 0, tokens: 0, disabledAt: "2026-03-01T09:31:00.000Z"}
  CreateRecoveryLink:
    tag: Server
    summary: Make a sign-in link for another person
    description: It works once, within 24 hours. It revokes the previous one and the person's tokens, and the person sees who made it.
    response: {url: "https://reviews.example.org/app/#/sign-in/9b2f4c1e-7a3d-4a64-8f0c-2d1c4e5f6a7b.5c1f0e7a9b3d4c6e8f20a1b2c3d4e5f6", expiresAt: "2026-03-02T09:31:00.000Z", investigatorId: 9b2f4c1e-7a3d-4a64-8f0c-2d1c4e5f6a7b, name: Ada Lovelace}
  SignOutPerson:
    tag: Server
    summary: Sign a person out everywhere
    description: Ends their sessions, and revokes their links and personal tokens.
    response: {id: 9b2f4c1e-7a3d-4a64-8f0c-2d1c4e5f6a7b, name: Ada Lovelace, canCreateProjects: true, serverAdministrator: true, sessions: 0, tokens: 0}
  SetCreator:
    tag: Server
    summary: Grant or revoke the right to create projects
    description: It applies from the browser's next token, within five minutes.
    request: {granted: true}
    response: {id: 9b2f4c1e-7a3d-4a64-8f0c-2d1c4e5f6a7b, name: Ada Lovelace, canCreateProjects: true, serverAdministrator: true, sessions: 0, tokens: 0}
  SetServerAdministrator:
    tag: Server
    summary: Name or remove a server administrator
    description: Only over the control socket.
    request: {granted: true}
    response: {id: 9b2f4c1e-7a3d-4a64-8f0c-2d1c4e5f6a7b, name: Ada Lovelace, canCreateProjects: true, serverAdministrator: true, sessions: 0, tokens: 0}
  GetAccess:
    tag: Sign-in
    summary: Read your personal tokens and your last recovery link
    description: Expired tokens are left out.
    response: {serverAdministrator: false, tokens: []}
  CreatePersonalToken:
    tag: Sign-in
    summary: Create a token for scripts
    description: Needs a live session. The token has your current roles in one project. You can have 20, with different names.
    request: {name: R on my laptop, projectId: 3f0c31f1-94c5-8d5e-9b8f-5a0b9a6e7c11, readOnly: true, expiresInDays: 90}
    response: {id: 52a1a2a8-0d7c-8b1c-8c5e-1f0a9d3b6e70, token: evd_EXAMPLE, expiresAt: "2026-05-30T09:31:00.000Z"}
  RevokePersonalToken:
    tag: Sign-in
    summary: Revoke a personal token
    description: Needs a live session. The token stops working at once.
    response: {serverAdministrator: false, tokens: []}

types:
  upgrade_view:
    description: The state of an upgrade. Without a hold or an older daemon, it is activated after `activation-delay-seconds`.
    members:
      activated: The store is at the level of this release.
      storeLevel: The level at which daemons write. A release below it cannot use the store.
      supportedLevel: The level of this release.
      heldAt: Since when the operator holds the activation.
      olderDaemons: The registered daemons below `supportedLevel`.
  daemon_view:
    description: A daemon on the same MongoDB.
    members: {version: Its release., address: Its host name and port., level: The level of its release.}
  server_view:
    description: The server's disk and backups.
    members:
      embeddedStore: False on MongoDB.
      diskBytes: The size of the data directory's file system. Absent if unknown.
      freeBytes: How much of `diskBytes` is free.
      lastBackupAt: When the last successful backup ended. Absent if none is recorded.
      backupFailedAt: When the last backup failed. Absent once a later one has succeeded.
      backupFailure: The cause of that failure.
      damagedFiles: The number of the store's files that are known to be damaged or missing. Absent if none is.
      damage: The first of those files, and the cause.
  person_view:
    description: A person, with the rights and sessions of their built-in account.
    members:
      signInName: What the person signs in as with a password. It tells people of one name apart.
      canCreateProjects: Whether the person may create projects.
      serverAdministrator: Whether the person may use the server page.
      sessions: The number of signed-in browsers.
      tokens: The number of personal tokens.
      usedAt: The last use of one of these sessions, to within a day.
      disabledAt: When the person was disabled. Absent if they are enabled.
  disabled_request:
    description: A change to a person's access to the server.
    members: {disabled: False enables the person again., force: Accept an id that is not known here.}
  person_page:
    description: A page of accounts.
  right_request:
    description: A change to a person's right.
    members: {granted: False revokes it.}
  personal_token_request:
    description: A new personal token.
    members: {readOnly: Allow only GET and HEAD., expiresInDays: Its lifetime.}
  personal_token_receipt:
    description: A new personal token, which cannot be shown again.
    members: {token: The bearer token., expiresAt: When it stops working.}
  personal_token_view:
    description: A personal token, without its secret.
    members: {readOnly: It allows only GET and HEAD., createdAt: When it was made., expiresAt: When it stops working.}
  access_view:
    description: Ways into the caller's account besides their browsers.
    members:
      serverAdministrator: Whether the caller may use the server page.
      tokens: Oldest first.
      recoveryLinkAt: When somebody else last made a sign-in link for the caller.
      recoveryLinkBy: Who made it. Absent for the operator.
      recoveryLinkByName: Their name.
