tags:
  Discussion: A study's messages, and the log of contact with its authors. See docs/guide/leading-a-review.md#discussing-a-study.

operations:
  WriteMessage:
    tag: Discussion
    summary: Write in a study's discussion
    description: |
      Adds a message, or logs contact with the study's authors or their reply. Nothing is sent to the authors.
      Those who may read it at that moment get a notice. An observer cannot write. The study's version does not change.

      One person can write 100 messages on a study, and all together 2,000. Removed ones count.
    request: {stageId: 5a4b3c2d-1e0f-4a9b-8c7d-6e5f4a3b2c1d, text: "It is called a pilot, but is randomised."}
    response: &written {commandId: 0a1b2c3d-4e5f-4a6b-8c7d-9e0f1a2b3c4d, stamp: "117203451199488002", messageId: 7c6b5a49-3827-8165-9f4e-3d2c1b0a9f8e}
  RemoveMessage:
    tag: Discussion
    summary: Remove a message
    description: |
      Clears its text. Its author may do so, or an administrator who may read it. A removed contact or reply no longer counts in the
      methods. Succeeds if it was removed before.
    request: {messageId: 7c6b5a49-3827-8165-9f4e-3d2c1b0a9f8e}
    response: *written
  GetDiscussion:
    tag: Discussion
    summary: Read a study's discussion
    description: |
      A message is read by its author, by those who have handed in their work in its stage, and by those who may see colleagues' work
      there. It is hidden from a reviewer who could still do that step, unless she has asked to see the work.
      A reader's later vote or answers in that stage are `informed`.

      Includes the messages of studies that were merged into this one. Queries and change requests are shown to the same people as by
      ListQueries and ListChangeRequests.
    response:
      messages:
        - id: 7c6b5a49-3827-8165-9f4e-3d2c1b0a9f8e
          stageId: 5a4b3c2d-1e0f-4a9b-8c7d-6e5f4a3b2c1d
          kind: contact
          text: How were the envelopes kept?
          authorId: 9f8e7d6c-5b4a-4392-8170-6f5e4d3c2b1a
          authorName: Ada Lovelace
          writtenAt: "2026-12-14T09:30:00.000Z"
          own: true
      queries: []
      changeRequests: []

enums:
  discussion_kind: A message to the team, a logged question to the study's authors, or their reply.

types:
  message_request:
    description: The message to add.
    members:
      stageId: The stage that it belongs to, which decides who reads it.
      text: Plain text.
      kind: "`message` (the default), `contact` for a question to the study's authors, or `reply` for their answer."
      contactId: Of a `reply`, and required there. The contact that it answers, in the same stage.
  remove_message_request:
    description: The message to remove.
    members: {messageId: The message.}
  message_receipt:
    description: The message was stored.
    members: {messageId: The message.}
  message_view:
    description: A message, or a logged contact with the study's authors.
    members:
      id: The message's id.
      stageId: The stage that it belongs to. That may have been deleted since.
      kind: "`message`, `contact` for a question to the study's authors, or `reply` for their answer."
      contactId: Of a `reply`. The contact that it answers.
      text: Plain text. Absent once it is removed.
      authorId: The member who wrote it.
      authorName: That member's name, unless there is none or it was erased.
      writtenAt: When it was written.
      own: The caller wrote it.
      removed: Its text was removed.
  discussed_query:
    description: A query on one of the study's final answers. It does not say who raised it.
    members: {formId: The form of that answer., raisedAt: When it was raised., own: The caller raised it., query: The query.}
  discussion_view:
    description: What the caller may read of a study's discussion. Each list is oldest first.
    members: {messages: "Messages, contacts and replies.", queries: The queries., changeRequests: The change requests.}
