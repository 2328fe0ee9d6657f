# Made by api/generate.mjs from the tables of the service and api/prose.yaml. Do not edit: run `make api`.
openapi: 3.1.0
info:
  title: evidenced
  version: 0.1.0
  summary: The command service behind a collaborative systematic review.
  description: |-
    Reviewers extract data from studies into forms; administrators set up the project, its forms, stages and studies.
    No reviewer's work is ever lost, doubled or silently overwritten: that is what the rules below are for.

    ## In one minute

    - Every call needs `Authorization: Bearer <token>`.
    - Every command that has a header `Idempotency-Key` needs it: a UUID you make up, new for each thing the person does.
      When an answer does not arrive, send **the same request with the same key**: it takes effect once, and you get the
      first answer again, byte for byte, with the header `Idempotency-Replayed: true`.
    - What you change, you changed *from* something: `baseVersion`, `baseRevision`. If that has moved meanwhile the answer
      is `StaleBase`, nothing is written, and the person decides. Never fill in "whatever is current".
    - Everything that is not a success is `application/problem+json` with an `outcome`. Decide by `outcome` and
      `retryable`, show `detail` to the person, and wait as long as `Retry-After` says when it is there.

    ## What to do with a refusal

    | answer | do |
    |---|---|
    | `retryable: true` | wait for `Retry-After` seconds, send the same request with the same key |
    | 409, `retryable: false` | show `detail`; load what changed; let the person decide; send a new request with a new key |
    | 400, 413, 415 | a fault of the client: `pointer`, `header` or `parameter` names the place |
    | 401 | get a new token, send the same request with the same key |
    | 404 | it is not there, or this person is no member of the project: the two look the same |
    | network error, time-out, 502, 503 or 504 of a proxy | send the same request with the same key |

    An answer of 400 or above that is no `application/problem+json` comes from something in between: go by its status.

    A refusal never writes anything, and what the person typed stays with them. Each outcome has a page: its `type`
    `urn:evidenced:problem:stale-base` is explained at `/problems/stale-base`.

    ## Conventions

    - **Ids** are lower-case UUIDs. Ids the service makes are version 8; an `Idempotency-Key` may be of any other version,
      bare or in double quotes.
    - **Stamps** order everything that was written. They are 64-bit numbers and therefore decimal strings: compare them as
      integers (`BigInt`), never as text.
    - **Times** are RFC 3339, UTC, milliseconds. They are for people; they order nothing.
    - **Numbers in answers**: a whole number stays within ±(2⁵³−1); a decimal is a string and kept digit for digit, so `1.50`
      is not `1.5`; a date is `YYYY-MM-DD`.
    - **Conditions**: what is changed often and by one tab (a draft) is changed under `If-Match: "<etag>"`, or made under
      `If-None-Match: *`. The answer's `ETag` is the next one. 412 (`PreconditionFailed`): it is another one by now. 428: the
      request says neither. Such commands carry no `Idempotency-Key`; one that is there is ignored.
    - **Long work** is answered 202 with the `Location` of an operation. Read it there, as often as `Retry-After` says, until it
      is settled; or say `Prefer: wait=N`, and the answer takes up to N seconds and is what came of it. The same request with
      the same key gives the same `Location` for ever.
    - **Long answers** come in pieces (`Transfer-Encoding: chunked`). One that cannot be finished is cut off, and HTTP clients
      then report an error: such a file is not whole, throw it away and ask again.
    - **Files** of references are sent as they are: as `application/octet-stream` or under their own media type.
      The format and the encoding are detected from the content.
    - **Bodies** are otherwise `application/json`, UTF-8, with a `Content-Length` and no `Content-Encoding`, at most 32 levels deep. A
      member the request does not have is a 400: a misspelt base must never be ignored. A member that occurs twice is one
      too, and so is a query parameter the path does not take. An optional member may be left out or `null`; both mean the same. `maxLength` counts characters as everywhere in
      JSON Schema; the service counts bytes of UTF-8, `x-max-bytes`.
    - **Replies may grow** optional members and names within `/v1`: ignore what you do not know.
    - **Lists** come in pages: follow `next` as `cursor` until it is null. The order is stable but not a snapshot: what is
      added while you page may or may not be met; nothing is skipped or met twice.
    - **Reads** carry an `ETag`; send it as `If-None-Match` and get a 304 when nothing changed. Immutable versions may be
      cached for ever, everything else is `no-store`. Every `GET` also answers `HEAD`; `OPTIONS` says what a path takes.
    - **Blinding**: a reviewer sees counts and their own entry, never what other reviewers answered or decided.
      Administrators and reconcilers see members.
    - Every response carries `X-Request-Id`; it is also in a problem's `instance`. Name it when you report a fault.

    ## Units, chosen options, references, series

    Some questions are asked again and again in one study: for each treatment, each cohort, each outcome.

    - A **unit** question's answer makes an *instance*: its value is the instance's name (`"Aspirin 100 mg"`), its id a UUID in
      lower case that you make up. The last step of its `path` is its own: question `treatment`, path
      `[{"question": "treatment", "element": "6f1c…"}]`.
    - A **split** multichoice has one answer for each chosen option: value `true`, the option's id in the last step of its path.
    - A question with `unit`, or with such a question as its `parent`, is asked once under each instance or option: its path
      has a step for each unit and split question above it, from the top. A boolean in a cohort can so ask a question of that
      cohort only.
    - **Deleting** an instance, or un-choosing an option, is withdrawing its own place; all answers below it go with it.
    - A **reference** is a list of instances' ids of its `target`. They must be there: an instance that something still points
      at is not deleted, the refusal lists every `brokenReference`; change those answers in the same request.
    - A **series** is a list of points, one for each `time`. Their order means nothing.

    An answer below an instance may come in the same request as the instance itself, in any order.
  license:
    name: Apache-2.0
    url: https://www.apache.org/licenses/LICENSE-2.0
servers:
  - url: http://127.0.0.1:8080
    description: Where the service listens unless told otherwise.
security:
  - token: []
tags:
  - name: Projects
    description: A project, and who may do what in it.
  - name: Forms
    description: What is asked, and its published versions.
  - name: Stages
    description: The steps of a review, each with settings and perhaps a form.
  - name: Studies
    description: What is reviewed.
  - name: Imports
    description: Files of references brought in and taken back, and what became of each row.
  - name: Sessions
    description: One reviewer's work on one study's form.
  - name: Drafts
    description: What is typed and not saved yet; two tabs.
  - name: Exports
    description: Everybody's completed answers, as tables and lines; and whether what is stored holds together.
  - name: Service
    description: Probes and explanations. No token is needed.
  - name: Claims
    description: Getting the next study, holding it while you work, and releasing studies in batches.
  - name: Locks
    description: Exclusive, leased locks on a study, for jobs that span several requests. See docs/locks.md for the guarantees.
  - name: Screening
    description: Profiles, votes, collective outcomes and adjudication.
paths:
  /v1/projects:
    post:
      operationId: createProject
      tags:
        - Projects
      summary: Create a project
      description: |-
        The caller becomes its administrator. Needs a token with the scope `evidenced:create-project`. The project's id is
        made from the caller and the `Idempotency-Key`: a retry makes no second project.

        The body has at most 1 MiB.
      parameters:
        - $ref: "#/components/parameters/IdempotencyKey"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/CreateProjectRequest"
            example:
              name: Aspirin after stroke
      responses:
        "200":
          description: It took effect; the receipt.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Cache-Control:
              $ref: "#/components/headers/CacheControl"
            Idempotency-Replayed:
              $ref: "#/components/headers/IdempotencyReplayed"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/RecordReceipt"
              example:
                commandId: 7d0c5d10-2f7e-4a51-9a51-0a8d6ff0a2c1
                stamp: "117203451199488000"
                id: 3f0c31f1-94c5-8d5e-9b8f-5a0b9a6e7c11
                version: 1
        "400":
          $ref: "#/components/responses/Malformed"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          description: |-
            - `RetryableConflict`: Busy.
            - `OutcomeUnknown`: Checking whether it landed.
            - `Refused`: Not allowed.
            - `SizeLimitExceeded`: Too large.
            - `CommandDigestMismatch`: The Idempotency-Key was used before.
            - `ValidationFailed`: Some answers need attention.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Retry-After:
              $ref: "#/components/headers/RetryAfter"
          content:
            application/problem+json:
              schema:
                oneOf:
                  - $ref: "#/components/schemas/RetryableConflict"
                  - $ref: "#/components/schemas/OutcomeUnknown"
                  - $ref: "#/components/schemas/Refused"
                  - $ref: "#/components/schemas/SizeLimitExceeded"
                  - $ref: "#/components/schemas/CommandDigestMismatch"
                  - $ref: "#/components/schemas/ValidationFailed"
                discriminator:
                  propertyName: outcome
                  mapping:
                    RetryableConflict: "#/components/schemas/RetryableConflict"
                    OutcomeUnknown: "#/components/schemas/OutcomeUnknown"
                    Refused: "#/components/schemas/Refused"
                    SizeLimitExceeded: "#/components/schemas/SizeLimitExceeded"
                    CommandDigestMismatch: "#/components/schemas/CommandDigestMismatch"
                    ValidationFailed: "#/components/schemas/ValidationFailed"
        "413":
          $ref: "#/components/responses/BodyTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "429":
          $ref: "#/components/responses/Busy"
        "503":
          $ref: "#/components/responses/UnavailableToWrite"
        default:
          $ref: "#/components/responses/Transport"
      x-command: CreateProject
      x-capability: nothing
      x-max-bytes: 1048576
      x-outcomes:
        - RetryableConflict
        - OutcomeUnknown
        - Refused
        - SizeLimitExceeded
        - CommandDigestMismatch
        - ValidationFailed
        - Malformed
        - NotFound
        - StoreUnavailable
        - StoreFull
        - StoreCorrupt
        - ClockDrift
        - OutOfMemory
    get:
      operationId: listProjects
      tags:
        - Projects
      summary: List one's own projects
      description: Those the caller has a role in, by name. Over the control socket the operator gets all there are, without roles.
      parameters:
        - $ref: "#/components/parameters/Limit"
        - $ref: "#/components/parameters/Cursor"
        - $ref: "#/components/parameters/IfNoneMatch"
      responses:
        "200":
          description: What is there.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Cache-Control:
              $ref: "#/components/headers/CacheControl"
            ETag:
              $ref: "#/components/headers/ETag"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ProjectPage"
              example:
                items:
                  - id: 3f0c31f1-94c5-8d5e-9b8f-5a0b9a6e7c11
                    name: Aspirin after stroke
                    roles:
                      - admin
                      - reviewer
                next: null
        "304":
          $ref: "#/components/responses/NotModified"
        "400":
          $ref: "#/components/responses/Malformed"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          description: |-
            - `RetryableConflict`: Busy.
            - `Refused`: Not allowed.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Retry-After:
              $ref: "#/components/headers/RetryAfter"
          content:
            application/problem+json:
              schema:
                oneOf:
                  - $ref: "#/components/schemas/RetryableConflict"
                  - $ref: "#/components/schemas/Refused"
                discriminator:
                  propertyName: outcome
                  mapping:
                    RetryableConflict: "#/components/schemas/RetryableConflict"
                    Refused: "#/components/schemas/Refused"
        "413":
          $ref: "#/components/responses/BodyTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "429":
          $ref: "#/components/responses/Busy"
        "503":
          $ref: "#/components/responses/UnavailableToRead"
        default:
          $ref: "#/components/responses/Transport"
      x-command: ListProjects
      x-capability: nothing
      x-outcomes:
        - RetryableConflict
        - Refused
        - Malformed
        - NotFound
        - StoreUnavailable
        - StoreCorrupt
        - OutOfMemory
  /v1/projects/{project}:
    get:
      operationId: getProject
      tags:
        - Projects
      summary: Read a project
      description: |-
        With the caller's own roles in it, so that a client knows what to offer.

        Any role in the project may do this.
      parameters:
        - $ref: "#/components/parameters/Project"
        - $ref: "#/components/parameters/IfNoneMatch"
      responses:
        "200":
          description: What is there.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Cache-Control:
              $ref: "#/components/headers/CacheControl"
            ETag:
              $ref: "#/components/headers/ETag"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ProjectView"
              example:
                id: 3f0c31f1-94c5-8d5e-9b8f-5a0b9a6e7c11
                name: Aspirin after stroke
                version: 1
                createdAt: 2026-03-01T09:30:00.000Z
                roles:
                  - admin
                  - reviewer
        "304":
          $ref: "#/components/responses/NotModified"
        "400":
          $ref: "#/components/responses/Malformed"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          description: |-
            - `RetryableConflict`: Busy.
            - `Refused`: Not allowed.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Retry-After:
              $ref: "#/components/headers/RetryAfter"
          content:
            application/problem+json:
              schema:
                oneOf:
                  - $ref: "#/components/schemas/RetryableConflict"
                  - $ref: "#/components/schemas/Refused"
                discriminator:
                  propertyName: outcome
                  mapping:
                    RetryableConflict: "#/components/schemas/RetryableConflict"
                    Refused: "#/components/schemas/Refused"
        "413":
          $ref: "#/components/responses/BodyTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "429":
          $ref: "#/components/responses/Busy"
        "503":
          $ref: "#/components/responses/UnavailableToRead"
        default:
          $ref: "#/components/responses/Transport"
      x-command: GetProject
      x-capability: read
      x-outcomes:
        - RetryableConflict
        - Refused
        - Malformed
        - NotFound
        - StoreUnavailable
        - StoreCorrupt
        - OutOfMemory
  /v1/projects/{project}/members:
    post:
      operationId: setMember
      tags:
        - Projects
      summary: Set a person's roles
      description: |-
        Replaces all roles the person has in the project. No roles: they are no member any more. When the answer arrives,
        no later answer of the service goes to somebody whose membership was taken away. The last administrator cannot be
        taken away (`ValidationFailed`, code `lastAdmin`).

        Needs the role `admin`. The body has at most 1 MiB.
      parameters:
        - $ref: "#/components/parameters/Project"
        - $ref: "#/components/parameters/IdempotencyKey"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/SetMemberRequest"
            example:
              investigatorId: 9b2f4c1e-7a3d-4a64-8f0c-2d1c4e5f6a7b
              roles:
                - reviewer
      responses:
        "200":
          description: It took effect; the receipt.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Cache-Control:
              $ref: "#/components/headers/CacheControl"
            Idempotency-Replayed:
              $ref: "#/components/headers/IdempotencyReplayed"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/RecordReceipt"
              example:
                commandId: 1d7f0a5c-93a4-4b7e-b1de-7f6c9a0e2b44
                stamp: "117203451199488001"
                id: 52a1a2a8-0d7c-8b1c-8c5e-1f0a9d3b6e70
                version: 1
        "400":
          $ref: "#/components/responses/Malformed"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          description: |-
            - `RetryableConflict`: Busy.
            - `OutcomeUnknown`: Checking whether it landed.
            - `Refused`: Not allowed.
            - `SizeLimitExceeded`: Too large.
            - `CommandDigestMismatch`: The Idempotency-Key was used before.
            - `ValidationFailed`: Some answers need attention.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Retry-After:
              $ref: "#/components/headers/RetryAfter"
          content:
            application/problem+json:
              schema:
                oneOf:
                  - $ref: "#/components/schemas/RetryableConflict"
                  - $ref: "#/components/schemas/OutcomeUnknown"
                  - $ref: "#/components/schemas/Refused"
                  - $ref: "#/components/schemas/SizeLimitExceeded"
                  - $ref: "#/components/schemas/CommandDigestMismatch"
                  - $ref: "#/components/schemas/ValidationFailed"
                discriminator:
                  propertyName: outcome
                  mapping:
                    RetryableConflict: "#/components/schemas/RetryableConflict"
                    OutcomeUnknown: "#/components/schemas/OutcomeUnknown"
                    Refused: "#/components/schemas/Refused"
                    SizeLimitExceeded: "#/components/schemas/SizeLimitExceeded"
                    CommandDigestMismatch: "#/components/schemas/CommandDigestMismatch"
                    ValidationFailed: "#/components/schemas/ValidationFailed"
        "413":
          $ref: "#/components/responses/BodyTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "429":
          $ref: "#/components/responses/Busy"
        "503":
          $ref: "#/components/responses/UnavailableToWrite"
        default:
          $ref: "#/components/responses/Transport"
      x-command: SetMember
      x-capability: administer
      x-max-bytes: 1048576
      x-outcomes:
        - RetryableConflict
        - OutcomeUnknown
        - Refused
        - SizeLimitExceeded
        - CommandDigestMismatch
        - ValidationFailed
        - Malformed
        - NotFound
        - StoreUnavailable
        - StoreFull
        - StoreCorrupt
        - ClockDrift
        - OutOfMemory
    get:
      operationId: listMembers
      tags:
        - Projects
      summary: List who works in the project
      description: |-
        Also those whose roles were taken away, with no roles. In the order of their ids.

        Needs the role `admin` or `reconciler`.
      parameters:
        - $ref: "#/components/parameters/Project"
        - $ref: "#/components/parameters/Limit"
        - $ref: "#/components/parameters/Cursor"
        - $ref: "#/components/parameters/IfNoneMatch"
      responses:
        "200":
          description: What is there.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Cache-Control:
              $ref: "#/components/headers/CacheControl"
            ETag:
              $ref: "#/components/headers/ETag"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/MemberPage"
              example:
                items:
                  - investigatorId: 9b2f4c1e-7a3d-4a64-8f0c-2d1c4e5f6a7b
                    roles:
                      - reviewer
                    changedAt: 2026-03-01T09:31:00.000Z
                next: null
        "304":
          $ref: "#/components/responses/NotModified"
        "400":
          $ref: "#/components/responses/Malformed"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          description: |-
            - `RetryableConflict`: Busy.
            - `Refused`: Not allowed.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Retry-After:
              $ref: "#/components/headers/RetryAfter"
          content:
            application/problem+json:
              schema:
                oneOf:
                  - $ref: "#/components/schemas/RetryableConflict"
                  - $ref: "#/components/schemas/Refused"
                discriminator:
                  propertyName: outcome
                  mapping:
                    RetryableConflict: "#/components/schemas/RetryableConflict"
                    Refused: "#/components/schemas/Refused"
        "413":
          $ref: "#/components/responses/BodyTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "429":
          $ref: "#/components/responses/Busy"
        "503":
          $ref: "#/components/responses/UnavailableToRead"
        default:
          $ref: "#/components/responses/Transport"
      x-command: ListMembers
      x-capability: seeOthers
      x-outcomes:
        - RetryableConflict
        - Refused
        - Malformed
        - NotFound
        - StoreUnavailable
        - StoreCorrupt
        - OutOfMemory
  /v1/projects/{project}/forms:
    post:
      operationId: createForm
      tags:
        - Forms
      summary: Create a form
      description: |-
        With its questions; all faults of the definition come at once, as `ValidationFailed`. Make the stages that use the form
        before you publish it: its bindings and its capacity are fixed from then on.

        Needs the role `admin`. The body has at most 8 MiB.
      parameters:
        - $ref: "#/components/parameters/Project"
        - $ref: "#/components/parameters/IdempotencyKey"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/CreateFormRequest"
            example:
              name: Outcome data
              capacity:
                target: 2
              questions:
                - id: randomised
                  label: Was the study randomised?
                  kind: boolean
                  required: true
                - id: blinding
                  label: How was it blinded?
                  kind: choice
                  options:
                    - id: single
                      label: Single
                    - id: double
                      label: Double
                  parent:
                    questionId: randomised
                    anyOf:
                      - "true"
      responses:
        "200":
          description: It took effect; the receipt.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Cache-Control:
              $ref: "#/components/headers/CacheControl"
            Idempotency-Replayed:
              $ref: "#/components/headers/IdempotencyReplayed"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/RecordReceipt"
              example:
                commandId: 0a1b2c3d-4e5f-4a6b-8c7d-9e0f1a2b3c4d
                stamp: "117203451199488002"
                id: 8c1f7b60-2c55-8a7f-a1d2-6a4a0e0c5b13
                version: 1
        "400":
          $ref: "#/components/responses/Malformed"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          description: |-
            - `RetryableConflict`: Busy.
            - `OutcomeUnknown`: Checking whether it landed.
            - `Refused`: Not allowed.
            - `SizeLimitExceeded`: Too large.
            - `CommandDigestMismatch`: The Idempotency-Key was used before.
            - `ValidationFailed`: Some answers need attention.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Retry-After:
              $ref: "#/components/headers/RetryAfter"
          content:
            application/problem+json:
              schema:
                oneOf:
                  - $ref: "#/components/schemas/RetryableConflict"
                  - $ref: "#/components/schemas/OutcomeUnknown"
                  - $ref: "#/components/schemas/Refused"
                  - $ref: "#/components/schemas/SizeLimitExceeded"
                  - $ref: "#/components/schemas/CommandDigestMismatch"
                  - $ref: "#/components/schemas/ValidationFailed"
                discriminator:
                  propertyName: outcome
                  mapping:
                    RetryableConflict: "#/components/schemas/RetryableConflict"
                    OutcomeUnknown: "#/components/schemas/OutcomeUnknown"
                    Refused: "#/components/schemas/Refused"
                    SizeLimitExceeded: "#/components/schemas/SizeLimitExceeded"
                    CommandDigestMismatch: "#/components/schemas/CommandDigestMismatch"
                    ValidationFailed: "#/components/schemas/ValidationFailed"
        "413":
          $ref: "#/components/responses/BodyTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "429":
          $ref: "#/components/responses/Busy"
        "503":
          $ref: "#/components/responses/UnavailableToWrite"
        default:
          $ref: "#/components/responses/Transport"
      x-command: CreateForm
      x-capability: administer
      x-max-bytes: 8388608
      x-outcomes:
        - RetryableConflict
        - OutcomeUnknown
        - Refused
        - SizeLimitExceeded
        - CommandDigestMismatch
        - ValidationFailed
        - Malformed
        - NotFound
        - StoreUnavailable
        - StoreFull
        - StoreCorrupt
        - ClockDrift
        - OutOfMemory
    get:
      operationId: listForms
      tags:
        - Forms
      summary: List the forms
      description: |-
        By name, without their draft definitions.

        Any role in the project may do this.
      parameters:
        - $ref: "#/components/parameters/Project"
        - $ref: "#/components/parameters/Limit"
        - $ref: "#/components/parameters/Cursor"
        - $ref: "#/components/parameters/IfNoneMatch"
      responses:
        "200":
          description: What is there.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Cache-Control:
              $ref: "#/components/headers/CacheControl"
            ETag:
              $ref: "#/components/headers/ETag"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/FormPage"
              example:
                items:
                  - id: 8c1f7b60-2c55-8a7f-a1d2-6a4a0e0c5b13
                    name: Outcome data
                    version: 3
                    publishedVersion: 1
                    publishedVersionId: 6f1e0d2c-3b4a-8958-9766-554433221100
                    capacity:
                      target: 2
                    stages:
                      - 4b7d1c80-5e2f-8c3a-b6d9-0f1e2d3c4b5a
                next: null
        "304":
          $ref: "#/components/responses/NotModified"
        "400":
          $ref: "#/components/responses/Malformed"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          description: |-
            - `RetryableConflict`: Busy.
            - `Refused`: Not allowed.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Retry-After:
              $ref: "#/components/headers/RetryAfter"
          content:
            application/problem+json:
              schema:
                oneOf:
                  - $ref: "#/components/schemas/RetryableConflict"
                  - $ref: "#/components/schemas/Refused"
                discriminator:
                  propertyName: outcome
                  mapping:
                    RetryableConflict: "#/components/schemas/RetryableConflict"
                    Refused: "#/components/schemas/Refused"
        "413":
          $ref: "#/components/responses/BodyTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "429":
          $ref: "#/components/responses/Busy"
        "503":
          $ref: "#/components/responses/UnavailableToRead"
        default:
          $ref: "#/components/responses/Transport"
      x-command: ListForms
      x-capability: read
      x-outcomes:
        - RetryableConflict
        - Refused
        - Malformed
        - NotFound
        - StoreUnavailable
        - StoreCorrupt
        - OutOfMemory
  /v1/projects/{project}/forms/{form}:
    get:
      operationId: getForm
      tags:
        - Forms
      summary: Read a form
      description: |-
        With its draft definition. Its `version` is the `baseVersion` of a publication.

        Any role in the project may do this.
      parameters:
        - $ref: "#/components/parameters/Project"
        - $ref: "#/components/parameters/Form"
        - $ref: "#/components/parameters/IfNoneMatch"
      responses:
        "200":
          description: What is there.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Cache-Control:
              $ref: "#/components/headers/CacheControl"
            ETag:
              $ref: "#/components/headers/ETag"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/FormView"
              example:
                id: 8c1f7b60-2c55-8a7f-a1d2-6a4a0e0c5b13
                name: Outcome data
                version: 2
                publishedVersion: null
                publishedVersionId: null
                capacity:
                  target: 2
                stages:
                  - 4b7d1c80-5e2f-8c3a-b6d9-0f1e2d3c4b5a
                draft:
                  - id: randomised
                    label: Was the study randomised?
                    kind: boolean
                    required: true
        "304":
          $ref: "#/components/responses/NotModified"
        "400":
          $ref: "#/components/responses/Malformed"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          description: |-
            - `RetryableConflict`: Busy.
            - `Refused`: Not allowed.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Retry-After:
              $ref: "#/components/headers/RetryAfter"
          content:
            application/problem+json:
              schema:
                oneOf:
                  - $ref: "#/components/schemas/RetryableConflict"
                  - $ref: "#/components/schemas/Refused"
                discriminator:
                  propertyName: outcome
                  mapping:
                    RetryableConflict: "#/components/schemas/RetryableConflict"
                    Refused: "#/components/schemas/Refused"
        "413":
          $ref: "#/components/responses/BodyTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "429":
          $ref: "#/components/responses/Busy"
        "503":
          $ref: "#/components/responses/UnavailableToRead"
        default:
          $ref: "#/components/responses/Transport"
      x-command: GetForm
      x-capability: read
      x-outcomes:
        - RetryableConflict
        - Refused
        - Malformed
        - NotFound
        - StoreUnavailable
        - StoreCorrupt
        - OutOfMemory
  /v1/projects/{project}/forms/{form}/publications:
    post:
      operationId: publishForm
      tags:
        - Forms
      summary: Publish the form's draft
      description: |-
        The draft becomes the form's first version, which never changes again. `baseVersion` is the `version` of the form
        the person looked at; when the form moved since, the answer is `StaleBase` and the person looks again. A form that no
        stage shows is not published. A second publication is `Refused` (`notYetAvailable`).

        Needs the role `admin`. The body has at most 1 MiB.
      parameters:
        - $ref: "#/components/parameters/Project"
        - $ref: "#/components/parameters/Form"
        - $ref: "#/components/parameters/IdempotencyKey"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/PublishFormRequest"
            example:
              baseVersion: 2
      responses:
        "200":
          description: It took effect; the receipt.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Cache-Control:
              $ref: "#/components/headers/CacheControl"
            Idempotency-Replayed:
              $ref: "#/components/headers/IdempotencyReplayed"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PublicationReceipt"
              example:
                commandId: 5e4d3c2b-1a09-4f8e-9d7c-6b5a49382716
                stamp: "117203451199488003"
                formId: 8c1f7b60-2c55-8a7f-a1d2-6a4a0e0c5b13
                formVersionId: 6f1e0d2c-3b4a-8958-9766-554433221100
                formVersion: 1
                version: 3
        "400":
          $ref: "#/components/responses/Malformed"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          description: |-
            - `StaleBase`: Something you built on has changed.
            - `RetryableConflict`: Busy.
            - `Fenced`: A definition is changing.
            - `OutcomeUnknown`: Checking whether it landed.
            - `Refused`: Not allowed.
            - `SizeLimitExceeded`: Too large.
            - `CommandDigestMismatch`: The Idempotency-Key was used before.
            - `ValidationFailed`: Some answers need attention.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Retry-After:
              $ref: "#/components/headers/RetryAfter"
          content:
            application/problem+json:
              schema:
                oneOf:
                  - $ref: "#/components/schemas/StaleBase"
                  - $ref: "#/components/schemas/RetryableConflict"
                  - $ref: "#/components/schemas/Fenced"
                  - $ref: "#/components/schemas/OutcomeUnknown"
                  - $ref: "#/components/schemas/Refused"
                  - $ref: "#/components/schemas/SizeLimitExceeded"
                  - $ref: "#/components/schemas/CommandDigestMismatch"
                  - $ref: "#/components/schemas/ValidationFailed"
                discriminator:
                  propertyName: outcome
                  mapping:
                    StaleBase: "#/components/schemas/StaleBase"
                    RetryableConflict: "#/components/schemas/RetryableConflict"
                    Fenced: "#/components/schemas/Fenced"
                    OutcomeUnknown: "#/components/schemas/OutcomeUnknown"
                    Refused: "#/components/schemas/Refused"
                    SizeLimitExceeded: "#/components/schemas/SizeLimitExceeded"
                    CommandDigestMismatch: "#/components/schemas/CommandDigestMismatch"
                    ValidationFailed: "#/components/schemas/ValidationFailed"
        "413":
          $ref: "#/components/responses/BodyTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "429":
          $ref: "#/components/responses/Busy"
        "503":
          $ref: "#/components/responses/UnavailableToWrite"
        default:
          $ref: "#/components/responses/Transport"
      x-command: PublishForm
      x-capability: administer
      x-max-bytes: 1048576
      x-outcomes:
        - StaleBase
        - RetryableConflict
        - Fenced
        - OutcomeUnknown
        - Refused
        - SizeLimitExceeded
        - CommandDigestMismatch
        - ValidationFailed
        - Malformed
        - NotFound
        - StoreUnavailable
        - StoreFull
        - StoreCorrupt
        - ClockDrift
        - OutOfMemory
  /v1/projects/{project}/forms/{form}/versions/{version}:
    get:
      operationId: getFormVersion
      tags:
        - Forms
      summary: Read a published version
      description: |-
        It never changes, so a client may keep it for ever.

        Any role in the project may do this.
      parameters:
        - $ref: "#/components/parameters/Project"
        - $ref: "#/components/parameters/Form"
        - $ref: "#/components/parameters/Version"
        - $ref: "#/components/parameters/IfNoneMatch"
      responses:
        "200":
          description: What is there.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Cache-Control:
              $ref: "#/components/headers/CacheControl"
            ETag:
              $ref: "#/components/headers/ETag"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/FormVersionView"
              example:
                id: 6f1e0d2c-3b4a-8958-9766-554433221100
                formId: 8c1f7b60-2c55-8a7f-a1d2-6a4a0e0c5b13
                formVersion: 1
                stamp: "117203451199488003"
                publishedAt: 2026-03-01T10:00:00.000Z
                questions:
                  - id: randomised
                    label: Was the study randomised?
                    kind: boolean
                    required: true
        "304":
          $ref: "#/components/responses/NotModified"
        "400":
          $ref: "#/components/responses/Malformed"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          description: |-
            - `RetryableConflict`: Busy.
            - `Refused`: Not allowed.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Retry-After:
              $ref: "#/components/headers/RetryAfter"
          content:
            application/problem+json:
              schema:
                oneOf:
                  - $ref: "#/components/schemas/RetryableConflict"
                  - $ref: "#/components/schemas/Refused"
                discriminator:
                  propertyName: outcome
                  mapping:
                    RetryableConflict: "#/components/schemas/RetryableConflict"
                    Refused: "#/components/schemas/Refused"
        "413":
          $ref: "#/components/responses/BodyTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "429":
          $ref: "#/components/responses/Busy"
        "503":
          $ref: "#/components/responses/UnavailableToRead"
        default:
          $ref: "#/components/responses/Transport"
      x-command: GetFormVersion
      x-capability: read
      x-outcomes:
        - RetryableConflict
        - Refused
        - Malformed
        - NotFound
        - StoreUnavailable
        - StoreCorrupt
        - OutOfMemory
  /v1/projects/{project}/stages:
    post:
      operationId: createStage
      tags:
        - Stages
      summary: Create a stage
      description: |-
        With its first settings. A stage that shows a form is made before the form is published; afterwards binding it is
        `Refused` (`notYetAvailable`). Several stages may show one form: the work on it is shared.

        Needs the role `admin`. The body has at most 1 MiB.
      parameters:
        - $ref: "#/components/parameters/Project"
        - $ref: "#/components/parameters/IdempotencyKey"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/CreateStageRequest"
            example:
              name: Extraction
              formId: 8c1f7b60-2c55-8a7f-a1d2-6a4a0e0c5b13
      responses:
        "200":
          description: It took effect; the receipt.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Cache-Control:
              $ref: "#/components/headers/CacheControl"
            Idempotency-Replayed:
              $ref: "#/components/headers/IdempotencyReplayed"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/RecordReceipt"
              example:
                commandId: 2c3d4e5f-6071-4283-94a5-b6c7d8e9f001
                stamp: "117203451199488004"
                id: 4b7d1c80-5e2f-8c3a-b6d9-0f1e2d3c4b5a
                version: 1
        "400":
          $ref: "#/components/responses/Malformed"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          description: |-
            - `RetryableConflict`: Busy.
            - `Fenced`: A definition is changing.
            - `OutcomeUnknown`: Checking whether it landed.
            - `Refused`: Not allowed.
            - `SizeLimitExceeded`: Too large.
            - `CommandDigestMismatch`: The Idempotency-Key was used before.
            - `ValidationFailed`: Some answers need attention.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Retry-After:
              $ref: "#/components/headers/RetryAfter"
          content:
            application/problem+json:
              schema:
                oneOf:
                  - $ref: "#/components/schemas/RetryableConflict"
                  - $ref: "#/components/schemas/Fenced"
                  - $ref: "#/components/schemas/OutcomeUnknown"
                  - $ref: "#/components/schemas/Refused"
                  - $ref: "#/components/schemas/SizeLimitExceeded"
                  - $ref: "#/components/schemas/CommandDigestMismatch"
                  - $ref: "#/components/schemas/ValidationFailed"
                discriminator:
                  propertyName: outcome
                  mapping:
                    RetryableConflict: "#/components/schemas/RetryableConflict"
                    Fenced: "#/components/schemas/Fenced"
                    OutcomeUnknown: "#/components/schemas/OutcomeUnknown"
                    Refused: "#/components/schemas/Refused"
                    SizeLimitExceeded: "#/components/schemas/SizeLimitExceeded"
                    CommandDigestMismatch: "#/components/schemas/CommandDigestMismatch"
                    ValidationFailed: "#/components/schemas/ValidationFailed"
        "413":
          $ref: "#/components/responses/BodyTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "429":
          $ref: "#/components/responses/Busy"
        "503":
          $ref: "#/components/responses/UnavailableToWrite"
        default:
          $ref: "#/components/responses/Transport"
      x-command: CreateStage
      x-capability: administer
      x-max-bytes: 1048576
      x-outcomes:
        - RetryableConflict
        - Fenced
        - OutcomeUnknown
        - Refused
        - SizeLimitExceeded
        - CommandDigestMismatch
        - ValidationFailed
        - Malformed
        - NotFound
        - StoreUnavailable
        - StoreFull
        - StoreCorrupt
        - ClockDrift
        - OutOfMemory
    get:
      operationId: listStages
      tags:
        - Stages
      summary: List the stages
      description: |-
        By name, with the settings in force.

        Any role in the project may do this.
      parameters:
        - $ref: "#/components/parameters/Project"
        - $ref: "#/components/parameters/Limit"
        - $ref: "#/components/parameters/Cursor"
        - $ref: "#/components/parameters/IfNoneMatch"
      responses:
        "200":
          description: What is there.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Cache-Control:
              $ref: "#/components/headers/CacheControl"
            ETag:
              $ref: "#/components/headers/ETag"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/StagePage"
              example:
                items:
                  - id: 4b7d1c80-5e2f-8c3a-b6d9-0f1e2d3c4b5a
                    name: Extraction
                    version: 1
                    status: Active
                    settingsVersion: 1
                    formId: 8c1f7b60-2c55-8a7f-a1d2-6a4a0e0c5b13
                    sessionTimeoutMinutes: 120
                    suspendedGraceMinutes: 120
                next: null
        "304":
          $ref: "#/components/responses/NotModified"
        "400":
          $ref: "#/components/responses/Malformed"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          description: |-
            - `RetryableConflict`: Busy.
            - `Refused`: Not allowed.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Retry-After:
              $ref: "#/components/headers/RetryAfter"
          content:
            application/problem+json:
              schema:
                oneOf:
                  - $ref: "#/components/schemas/RetryableConflict"
                  - $ref: "#/components/schemas/Refused"
                discriminator:
                  propertyName: outcome
                  mapping:
                    RetryableConflict: "#/components/schemas/RetryableConflict"
                    Refused: "#/components/schemas/Refused"
        "413":
          $ref: "#/components/responses/BodyTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "429":
          $ref: "#/components/responses/Busy"
        "503":
          $ref: "#/components/responses/UnavailableToRead"
        default:
          $ref: "#/components/responses/Transport"
      x-command: ListStages
      x-capability: read
      x-outcomes:
        - RetryableConflict
        - Refused
        - Malformed
        - NotFound
        - StoreUnavailable
        - StoreCorrupt
        - OutOfMemory
  /v1/projects/{project}/stages/{stage}:
    get:
      operationId: getStage
      tags:
        - Stages
      summary: Read a stage
      description: |-
        With the settings in force.

        Any role in the project may do this.
      parameters:
        - $ref: "#/components/parameters/Project"
        - $ref: "#/components/parameters/Stage"
        - $ref: "#/components/parameters/IfNoneMatch"
      responses:
        "200":
          description: What is there.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Cache-Control:
              $ref: "#/components/headers/CacheControl"
            ETag:
              $ref: "#/components/headers/ETag"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/StageView"
              example:
                id: 4b7d1c80-5e2f-8c3a-b6d9-0f1e2d3c4b5a
                name: Extraction
                version: 1
                status: Active
                settingsVersion: 1
                formId: 8c1f7b60-2c55-8a7f-a1d2-6a4a0e0c5b13
                sessionTimeoutMinutes: 120
                suspendedGraceMinutes: 120
        "304":
          $ref: "#/components/responses/NotModified"
        "400":
          $ref: "#/components/responses/Malformed"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          description: |-
            - `RetryableConflict`: Busy.
            - `Refused`: Not allowed.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Retry-After:
              $ref: "#/components/headers/RetryAfter"
          content:
            application/problem+json:
              schema:
                oneOf:
                  - $ref: "#/components/schemas/RetryableConflict"
                  - $ref: "#/components/schemas/Refused"
                discriminator:
                  propertyName: outcome
                  mapping:
                    RetryableConflict: "#/components/schemas/RetryableConflict"
                    Refused: "#/components/schemas/Refused"
        "413":
          $ref: "#/components/responses/BodyTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "429":
          $ref: "#/components/responses/Busy"
        "503":
          $ref: "#/components/responses/UnavailableToRead"
        default:
          $ref: "#/components/responses/Transport"
      x-command: GetStage
      x-capability: read
      x-outcomes:
        - RetryableConflict
        - Refused
        - Malformed
        - NotFound
        - StoreUnavailable
        - StoreCorrupt
        - OutOfMemory
  /v1/projects/{project}/studies/batch:
    post:
      operationId: addStudies
      tags:
        - Studies
      summary: Add studies
      description: |-
        Up to 1,000 rows at once. Each row is **added**, **matched** to the study that has a similar title and one of its identifiers
        (customId, DOI, PMID, OpenAlex id, however they are written: as an address, with `doi:`, in any case), or
        **refused**. A match is reported, never merged. A row needs a title or an identifier.

        All or nothing, unless `skipRefused`: then what can be added is, and the receipt says row by row what happened.
        Send a long list in several calls, one after the other, each with a key of its own; after a lost answer send the
        same rows with the same key.

        Needs the role `admin`. The body has at most 8 MiB.
      parameters:
        - $ref: "#/components/parameters/Project"
        - $ref: "#/components/parameters/IdempotencyKey"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/AddStudiesRequest"
            example:
              studies:
                - title: Aspirin in acute stroke
                  doi: https://doi.org/10.1000/182
                  year: 2019
              skipRefused: true
      responses:
        "200":
          description: It took effect; the receipt.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Cache-Control:
              $ref: "#/components/headers/CacheControl"
            Idempotency-Replayed:
              $ref: "#/components/headers/IdempotencyReplayed"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/BatchReceipt"
              example:
                commandId: 3d4e5f60-7182-4394-a5b6-c7d8e9f00112
                stamp: "117203451199488005"
                added: 1
                matched: 0
                refused: 0
                rows:
                  - index: 0
                    result: added
                    studyId: d1c2b3a4-9586-8776-a594-b3c2d1e0f011
        "400":
          $ref: "#/components/responses/Malformed"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          description: |-
            - `RetryableConflict`: Busy.
            - `OutcomeUnknown`: Checking whether it landed.
            - `Refused`: Not allowed.
            - `SizeLimitExceeded`: Too large.
            - `CommandDigestMismatch`: The Idempotency-Key was used before.
            - `ValidationFailed`: Some answers need attention.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Retry-After:
              $ref: "#/components/headers/RetryAfter"
          content:
            application/problem+json:
              schema:
                oneOf:
                  - $ref: "#/components/schemas/RetryableConflict"
                  - $ref: "#/components/schemas/OutcomeUnknown"
                  - $ref: "#/components/schemas/Refused"
                  - $ref: "#/components/schemas/SizeLimitExceeded"
                  - $ref: "#/components/schemas/CommandDigestMismatch"
                  - $ref: "#/components/schemas/ValidationFailed"
                discriminator:
                  propertyName: outcome
                  mapping:
                    RetryableConflict: "#/components/schemas/RetryableConflict"
                    OutcomeUnknown: "#/components/schemas/OutcomeUnknown"
                    Refused: "#/components/schemas/Refused"
                    SizeLimitExceeded: "#/components/schemas/SizeLimitExceeded"
                    CommandDigestMismatch: "#/components/schemas/CommandDigestMismatch"
                    ValidationFailed: "#/components/schemas/ValidationFailed"
        "413":
          $ref: "#/components/responses/BodyTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "429":
          $ref: "#/components/responses/Busy"
        "503":
          $ref: "#/components/responses/UnavailableToWrite"
        default:
          $ref: "#/components/responses/Transport"
      x-command: AddStudies
      x-capability: administer
      x-max-bytes: 8388608
      x-outcomes:
        - RetryableConflict
        - OutcomeUnknown
        - Refused
        - SizeLimitExceeded
        - CommandDigestMismatch
        - ValidationFailed
        - Malformed
        - NotFound
        - StoreUnavailable
        - StoreFull
        - StoreCorrupt
        - ClockDrift
        - OutOfMemory
  /v1/projects/{project}/studies:
    get:
      operationId: listStudies
      tags:
        - Studies
      summary: List the studies
      description: |-
        In an order that is fixed for ever but arbitrary. With `stage` and `state` only those a reviewer may look for there:
        a page may then have fewer studies than `limit`, even none, and still a `next`.

        Any role in the project may do this.
      parameters:
        - $ref: "#/components/parameters/Project"
        - $ref: "#/components/parameters/Limit"
        - $ref: "#/components/parameters/Cursor"
        - $ref: "#/components/parameters/PoolStage"
        - $ref: "#/components/parameters/PoolState"
        - $ref: "#/components/parameters/IfNoneMatch"
      responses:
        "200":
          description: What is there.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Cache-Control:
              $ref: "#/components/headers/CacheControl"
            ETag:
              $ref: "#/components/headers/ETag"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/StudyPage"
              example:
                items:
                  - id: d1c2b3a4-9586-8776-a594-b3c2d1e0f011
                    version: 1
                    stamp: "117203451199488005"
                    title: Aspirin in acute stroke
                    year: 2019
                    doi: 10.1000/182
                    metadataVersion: 0
                    forms: []
                next: null
        "304":
          $ref: "#/components/responses/NotModified"
        "400":
          $ref: "#/components/responses/Malformed"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          description: |-
            - `RetryableConflict`: Busy.
            - `Refused`: Not allowed.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Retry-After:
              $ref: "#/components/headers/RetryAfter"
          content:
            application/problem+json:
              schema:
                oneOf:
                  - $ref: "#/components/schemas/RetryableConflict"
                  - $ref: "#/components/schemas/Refused"
                discriminator:
                  propertyName: outcome
                  mapping:
                    RetryableConflict: "#/components/schemas/RetryableConflict"
                    Refused: "#/components/schemas/Refused"
        "413":
          $ref: "#/components/responses/BodyTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "429":
          $ref: "#/components/responses/Busy"
        "503":
          $ref: "#/components/responses/UnavailableToRead"
        default:
          $ref: "#/components/responses/Transport"
      x-command: ListStudies
      x-capability: read
      x-outcomes:
        - RetryableConflict
        - Refused
        - Malformed
        - NotFound
        - StoreUnavailable
        - StoreCorrupt
        - OutOfMemory
  /v1/projects/{project}/studies/{study}:
    get:
      operationId: getStudy
      tags:
        - Studies
      summary: Read a study
      description: |-
        Bibliographic fields, and for each form that anybody worked on the counts and the caller's own entry. What other
        reviewers did is there (`members`) only for who may see it.

        Any role in the project may do this.
      parameters:
        - $ref: "#/components/parameters/Project"
        - $ref: "#/components/parameters/Study"
        - $ref: "#/components/parameters/IfNoneMatch"
      responses:
        "200":
          description: What is there.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Cache-Control:
              $ref: "#/components/headers/CacheControl"
            ETag:
              $ref: "#/components/headers/ETag"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/StudyView"
              example:
                id: d1c2b3a4-9586-8776-a594-b3c2d1e0f011
                version: 2
                stamp: "117203451199488006"
                title: Aspirin in acute stroke
                year: 2019
                doi: 10.1000/182
                metadataVersion: 0
                forms:
                  - formId: 8c1f7b60-2c55-8a7f-a1d2-6a4a0e0c5b13
                    evaluatedUnder:
                      formSeq: 1
                      policyGeneration: 0
                      bindingSeq: 1
                    places: 1
                    savedIncomplete: 0
                    completed: 1
                    qualifying: 1
                    ready: false
                    own:
                      reviewerId: 9b2f4c1e-7a3d-4a64-8f0c-2d1c4e5f6a7b
                      state: completed
                      standing: qualifying
                      versionSeq: 1
        "304":
          $ref: "#/components/responses/NotModified"
        "400":
          $ref: "#/components/responses/Malformed"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          description: |-
            - `RetryableConflict`: Busy.
            - `Refused`: Not allowed.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Retry-After:
              $ref: "#/components/headers/RetryAfter"
          content:
            application/problem+json:
              schema:
                oneOf:
                  - $ref: "#/components/schemas/RetryableConflict"
                  - $ref: "#/components/schemas/Refused"
                discriminator:
                  propertyName: outcome
                  mapping:
                    RetryableConflict: "#/components/schemas/RetryableConflict"
                    Refused: "#/components/schemas/Refused"
        "413":
          $ref: "#/components/responses/BodyTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "429":
          $ref: "#/components/responses/Busy"
        "503":
          $ref: "#/components/responses/UnavailableToRead"
        default:
          $ref: "#/components/responses/Transport"
      x-command: GetStudy
      x-capability: read
      x-outcomes:
        - RetryableConflict
        - Refused
        - Malformed
        - NotFound
        - StoreUnavailable
        - StoreCorrupt
        - OutOfMemory
  /v1/projects/{project}/studies/{study}/correction:
    post:
      operationId: correctStudy
      tags:
        - Studies
      summary: Correct a study's fields
      description: |-
        What is in `set` is set, what `clear` names is taken away, everything else stays. `metadataVersion` is the study's as
        the person looked at it: when somebody corrected it since, the answer is `StaleBase`, base `metadata`. Identifiers
        move with the study: an old one is free at once; one held by a study with a similar or missing title is `ValidationFailed`, code
        `heldByAnotherStudy`, with that study's `studyId`.

        Needs the role `admin`. The body has at most 1 MiB.
      parameters:
        - $ref: "#/components/parameters/Project"
        - $ref: "#/components/parameters/Study"
        - $ref: "#/components/parameters/IdempotencyKey"
        - $ref: "#/components/parameters/LockToken"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/CorrectStudyRequest"
            example:
              metadataVersion: 0
              set:
                title: Aspirin in acute ischaemic stroke
                pmid: "12345678"
              clear:
                - url
      responses:
        "200":
          description: It took effect; the receipt.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Cache-Control:
              $ref: "#/components/headers/CacheControl"
            Idempotency-Replayed:
              $ref: "#/components/headers/IdempotencyReplayed"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/StudyReceipt"
              example:
                commandId: 4a5b6c7d-8e9f-4011-8223-b4c5d6e7f809
                stamp: "117203451199488007"
                id: d1c2b3a4-9586-8776-a594-b3c2d1e0f011
                version: 3
                metadataVersion: 1
        "400":
          $ref: "#/components/responses/Malformed"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          description: |-
            - `StaleBase`: Something you built on has changed.
            - `RetryableConflict`: Busy.
            - `Locked`: The study is being updated in bulk.
            - `OutcomeUnknown`: Checking whether it landed.
            - `Refused`: Not allowed.
            - `SizeLimitExceeded`: Too large.
            - `CommandDigestMismatch`: The Idempotency-Key was used before.
            - `ValidationFailed`: Some answers need attention.
            - `LockNotHeld`: The lock is not held.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Retry-After:
              $ref: "#/components/headers/RetryAfter"
          content:
            application/problem+json:
              schema:
                oneOf:
                  - $ref: "#/components/schemas/StaleBase"
                  - $ref: "#/components/schemas/RetryableConflict"
                  - $ref: "#/components/schemas/Locked"
                  - $ref: "#/components/schemas/OutcomeUnknown"
                  - $ref: "#/components/schemas/Refused"
                  - $ref: "#/components/schemas/SizeLimitExceeded"
                  - $ref: "#/components/schemas/CommandDigestMismatch"
                  - $ref: "#/components/schemas/ValidationFailed"
                  - $ref: "#/components/schemas/LockNotHeld"
                discriminator:
                  propertyName: outcome
                  mapping:
                    StaleBase: "#/components/schemas/StaleBase"
                    RetryableConflict: "#/components/schemas/RetryableConflict"
                    Locked: "#/components/schemas/Locked"
                    OutcomeUnknown: "#/components/schemas/OutcomeUnknown"
                    Refused: "#/components/schemas/Refused"
                    SizeLimitExceeded: "#/components/schemas/SizeLimitExceeded"
                    CommandDigestMismatch: "#/components/schemas/CommandDigestMismatch"
                    ValidationFailed: "#/components/schemas/ValidationFailed"
                    LockNotHeld: "#/components/schemas/LockNotHeld"
        "413":
          $ref: "#/components/responses/BodyTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "429":
          $ref: "#/components/responses/Busy"
        "503":
          description: |-
            - `StoreUnavailable`: The store is unavailable.
            - `StoreFull`: The store is full.
            - `StoreCorrupt`: A stored record cannot be read.
            - `ClockDrift`: The clock is wrong.
            - `LockUnavailable`: Locking is unavailable.
            - `Draining`: Shutting down.
            - `OutOfMemory`: Out of memory.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Retry-After:
              $ref: "#/components/headers/RetryAfter"
          content:
            application/problem+json:
              schema:
                oneOf:
                  - $ref: "#/components/schemas/StoreUnavailable"
                  - $ref: "#/components/schemas/StoreFull"
                  - $ref: "#/components/schemas/StoreCorrupt"
                  - $ref: "#/components/schemas/ClockDrift"
                  - $ref: "#/components/schemas/LockUnavailable"
                  - $ref: "#/components/schemas/Draining"
                  - $ref: "#/components/schemas/OutOfMemory"
                discriminator:
                  propertyName: outcome
                  mapping:
                    StoreUnavailable: "#/components/schemas/StoreUnavailable"
                    StoreFull: "#/components/schemas/StoreFull"
                    StoreCorrupt: "#/components/schemas/StoreCorrupt"
                    ClockDrift: "#/components/schemas/ClockDrift"
                    LockUnavailable: "#/components/schemas/LockUnavailable"
                    Draining: "#/components/schemas/Draining"
                    OutOfMemory: "#/components/schemas/OutOfMemory"
        default:
          $ref: "#/components/responses/Transport"
      x-command: CorrectStudy
      x-capability: administer
      x-max-bytes: 1048576
      x-outcomes:
        - StaleBase
        - RetryableConflict
        - Locked
        - OutcomeUnknown
        - Refused
        - SizeLimitExceeded
        - CommandDigestMismatch
        - ValidationFailed
        - Malformed
        - NotFound
        - Busy
        - StoreUnavailable
        - StoreFull
        - StoreCorrupt
        - ClockDrift
        - LockNotHeld
        - LockUnavailable
        - OutOfMemory
  /v1/projects/{project}/studies/{study}/lock:
    post:
      operationId: acquireLock
      tags:
        - Locks
      summary: Lock a study
      description: |-
        Excludes other lockers only: commands without a `Lock-Token` header are never blocked. Repeating the request with the
        same `lockId` returns the same lock while it is held. For administrators, reviewers and reconcilers.

        The body has at most 1 MiB.
      parameters:
        - $ref: "#/components/parameters/Project"
        - $ref: "#/components/parameters/Study"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/AcquireLockRequest"
            example:
              lockId: 4e5f6071-8293-44a5-b6c7-d8e9f0011223
              leaseMs: 15000
      responses:
        "200":
          description: It took effect; the receipt.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Cache-Control:
              $ref: "#/components/headers/CacheControl"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/LockReceipt"
              example:
                token: 000000000000-00006b2dbf41-000000000000-00000000002a
                leaseMs: 15000
        "400":
          $ref: "#/components/responses/Malformed"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          description: |-
            - `RetryableConflict`: Busy.
            - `OutcomeUnknown`: Checking whether it landed.
            - `Refused`: Not allowed.
            - `SizeLimitExceeded`: Too large.
            - `LockNotHeld`: The lock is not held.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Retry-After:
              $ref: "#/components/headers/RetryAfter"
          content:
            application/problem+json:
              schema:
                oneOf:
                  - $ref: "#/components/schemas/RetryableConflict"
                  - $ref: "#/components/schemas/OutcomeUnknown"
                  - $ref: "#/components/schemas/Refused"
                  - $ref: "#/components/schemas/SizeLimitExceeded"
                  - $ref: "#/components/schemas/LockNotHeld"
                discriminator:
                  propertyName: outcome
                  mapping:
                    RetryableConflict: "#/components/schemas/RetryableConflict"
                    OutcomeUnknown: "#/components/schemas/OutcomeUnknown"
                    Refused: "#/components/schemas/Refused"
                    SizeLimitExceeded: "#/components/schemas/SizeLimitExceeded"
                    LockNotHeld: "#/components/schemas/LockNotHeld"
        "413":
          $ref: "#/components/responses/BodyTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "423":
          $ref: "#/components/responses/LockHeld"
        "429":
          $ref: "#/components/responses/Busy"
        "503":
          description: |-
            - `StoreUnavailable`: The store is unavailable.
            - `StoreFull`: The store is full.
            - `StoreCorrupt`: A stored record cannot be read.
            - `ClockDrift`: The clock is wrong.
            - `LockUnavailable`: Locking is unavailable.
            - `Draining`: Shutting down.
            - `OutOfMemory`: Out of memory.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Retry-After:
              $ref: "#/components/headers/RetryAfter"
          content:
            application/problem+json:
              schema:
                oneOf:
                  - $ref: "#/components/schemas/StoreUnavailable"
                  - $ref: "#/components/schemas/StoreFull"
                  - $ref: "#/components/schemas/StoreCorrupt"
                  - $ref: "#/components/schemas/ClockDrift"
                  - $ref: "#/components/schemas/LockUnavailable"
                  - $ref: "#/components/schemas/Draining"
                  - $ref: "#/components/schemas/OutOfMemory"
                discriminator:
                  propertyName: outcome
                  mapping:
                    StoreUnavailable: "#/components/schemas/StoreUnavailable"
                    StoreFull: "#/components/schemas/StoreFull"
                    StoreCorrupt: "#/components/schemas/StoreCorrupt"
                    ClockDrift: "#/components/schemas/ClockDrift"
                    LockUnavailable: "#/components/schemas/LockUnavailable"
                    Draining: "#/components/schemas/Draining"
                    OutOfMemory: "#/components/schemas/OutOfMemory"
        default:
          $ref: "#/components/responses/Transport"
      x-command: AcquireLock
      x-capability: nothing
      x-max-bytes: 1048576
      x-outcomes:
        - RetryableConflict
        - OutcomeUnknown
        - Refused
        - SizeLimitExceeded
        - Malformed
        - NotFound
        - Busy
        - StoreUnavailable
        - StoreFull
        - StoreCorrupt
        - ClockDrift
        - LockHeld
        - LockNotHeld
        - LockUnavailable
        - OutOfMemory
    get:
      operationId: getLock
      tags:
        - Locks
      summary: Inspect a study's lock
      description: |-
        Only the holder, administrators and reconcilers see who holds it.

        Any role in the project may do this.
      parameters:
        - $ref: "#/components/parameters/Project"
        - $ref: "#/components/parameters/Study"
        - $ref: "#/components/parameters/IfNoneMatch"
      responses:
        "200":
          description: What is there.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Cache-Control:
              $ref: "#/components/headers/CacheControl"
            ETag:
              $ref: "#/components/headers/ETag"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/LockView"
              example:
                held: true
                holderId: 2c3d4e5f-6071-4283-94a5-b6c7d8e9f001
                token: 000000000000-00006b2dbf41-000000000000-00000000002a
                leaseMs: 9200
        "304":
          $ref: "#/components/responses/NotModified"
        "400":
          $ref: "#/components/responses/Malformed"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          description: |-
            - `RetryableConflict`: Busy.
            - `Refused`: Not allowed.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Retry-After:
              $ref: "#/components/headers/RetryAfter"
          content:
            application/problem+json:
              schema:
                oneOf:
                  - $ref: "#/components/schemas/RetryableConflict"
                  - $ref: "#/components/schemas/Refused"
                discriminator:
                  propertyName: outcome
                  mapping:
                    RetryableConflict: "#/components/schemas/RetryableConflict"
                    Refused: "#/components/schemas/Refused"
        "413":
          $ref: "#/components/responses/BodyTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "429":
          $ref: "#/components/responses/Busy"
        "503":
          description: |-
            - `StoreUnavailable`: The store is unavailable.
            - `StoreCorrupt`: A stored record cannot be read.
            - `LockUnavailable`: Locking is unavailable.
            - `Draining`: Shutting down.
            - `OutOfMemory`: Out of memory.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Retry-After:
              $ref: "#/components/headers/RetryAfter"
          content:
            application/problem+json:
              schema:
                oneOf:
                  - $ref: "#/components/schemas/StoreUnavailable"
                  - $ref: "#/components/schemas/StoreCorrupt"
                  - $ref: "#/components/schemas/LockUnavailable"
                  - $ref: "#/components/schemas/Draining"
                  - $ref: "#/components/schemas/OutOfMemory"
                discriminator:
                  propertyName: outcome
                  mapping:
                    StoreUnavailable: "#/components/schemas/StoreUnavailable"
                    StoreCorrupt: "#/components/schemas/StoreCorrupt"
                    LockUnavailable: "#/components/schemas/LockUnavailable"
                    Draining: "#/components/schemas/Draining"
                    OutOfMemory: "#/components/schemas/OutOfMemory"
        default:
          $ref: "#/components/responses/Transport"
      x-command: GetLock
      x-capability: read
      x-outcomes:
        - RetryableConflict
        - Refused
        - Malformed
        - NotFound
        - Busy
        - StoreUnavailable
        - StoreCorrupt
        - LockUnavailable
        - OutOfMemory
  /v1/projects/{project}/studies/{study}/lock/renew:
    post:
      operationId: renewLock
      tags:
        - Locks
      summary: Extend a lock's lease
      description: |-
        For the holder. The token stays the same, and the lease is never shortened.

        The body has at most 1 MiB.
      parameters:
        - $ref: "#/components/parameters/Project"
        - $ref: "#/components/parameters/Study"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/RenewLockRequest"
            example:
              token: 000000000000-00006b2dbf41-000000000000-00000000002a
      responses:
        "200":
          description: It took effect; the receipt.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Cache-Control:
              $ref: "#/components/headers/CacheControl"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/LockReceipt"
              example:
                token: 000000000000-00006b2dbf41-000000000000-00000000002a
                leaseMs: 15000
        "400":
          $ref: "#/components/responses/Malformed"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          description: |-
            - `RetryableConflict`: Busy.
            - `OutcomeUnknown`: Checking whether it landed.
            - `Refused`: Not allowed.
            - `SizeLimitExceeded`: Too large.
            - `LockNotHeld`: The lock is not held.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Retry-After:
              $ref: "#/components/headers/RetryAfter"
          content:
            application/problem+json:
              schema:
                oneOf:
                  - $ref: "#/components/schemas/RetryableConflict"
                  - $ref: "#/components/schemas/OutcomeUnknown"
                  - $ref: "#/components/schemas/Refused"
                  - $ref: "#/components/schemas/SizeLimitExceeded"
                  - $ref: "#/components/schemas/LockNotHeld"
                discriminator:
                  propertyName: outcome
                  mapping:
                    RetryableConflict: "#/components/schemas/RetryableConflict"
                    OutcomeUnknown: "#/components/schemas/OutcomeUnknown"
                    Refused: "#/components/schemas/Refused"
                    SizeLimitExceeded: "#/components/schemas/SizeLimitExceeded"
                    LockNotHeld: "#/components/schemas/LockNotHeld"
        "413":
          $ref: "#/components/responses/BodyTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "429":
          $ref: "#/components/responses/Busy"
        "503":
          description: |-
            - `StoreUnavailable`: The store is unavailable.
            - `StoreFull`: The store is full.
            - `StoreCorrupt`: A stored record cannot be read.
            - `ClockDrift`: The clock is wrong.
            - `LockUnavailable`: Locking is unavailable.
            - `Draining`: Shutting down.
            - `OutOfMemory`: Out of memory.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Retry-After:
              $ref: "#/components/headers/RetryAfter"
          content:
            application/problem+json:
              schema:
                oneOf:
                  - $ref: "#/components/schemas/StoreUnavailable"
                  - $ref: "#/components/schemas/StoreFull"
                  - $ref: "#/components/schemas/StoreCorrupt"
                  - $ref: "#/components/schemas/ClockDrift"
                  - $ref: "#/components/schemas/LockUnavailable"
                  - $ref: "#/components/schemas/Draining"
                  - $ref: "#/components/schemas/OutOfMemory"
                discriminator:
                  propertyName: outcome
                  mapping:
                    StoreUnavailable: "#/components/schemas/StoreUnavailable"
                    StoreFull: "#/components/schemas/StoreFull"
                    StoreCorrupt: "#/components/schemas/StoreCorrupt"
                    ClockDrift: "#/components/schemas/ClockDrift"
                    LockUnavailable: "#/components/schemas/LockUnavailable"
                    Draining: "#/components/schemas/Draining"
                    OutOfMemory: "#/components/schemas/OutOfMemory"
        default:
          $ref: "#/components/responses/Transport"
      x-command: RenewLock
      x-capability: nothing
      x-max-bytes: 1048576
      x-outcomes:
        - RetryableConflict
        - OutcomeUnknown
        - Refused
        - SizeLimitExceeded
        - Malformed
        - NotFound
        - Busy
        - StoreUnavailable
        - StoreFull
        - StoreCorrupt
        - ClockDrift
        - LockNotHeld
        - LockUnavailable
        - OutOfMemory
  /v1/projects/{project}/studies/{study}/lock/release:
    post:
      operationId: releaseLock
      tags:
        - Locks
      summary: Release a lock
      description: |-
        For the holder. An administrator may also release another member's lock, which revokes it.

        The body has at most 1 MiB.
      parameters:
        - $ref: "#/components/parameters/Project"
        - $ref: "#/components/parameters/Study"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/ReleaseLockRequest"
            example:
              token: 000000000000-00006b2dbf41-000000000000-00000000002a
      responses:
        "200":
          description: It took effect; the receipt.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Cache-Control:
              $ref: "#/components/headers/CacheControl"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/LockReceipt"
              example:
                token: 000000000000-00006b2dbf41-000000000000-00000000002a
                leaseMs: 0
        "400":
          $ref: "#/components/responses/Malformed"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          description: |-
            - `RetryableConflict`: Busy.
            - `OutcomeUnknown`: Checking whether it landed.
            - `Refused`: Not allowed.
            - `SizeLimitExceeded`: Too large.
            - `LockNotHeld`: The lock is not held.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Retry-After:
              $ref: "#/components/headers/RetryAfter"
          content:
            application/problem+json:
              schema:
                oneOf:
                  - $ref: "#/components/schemas/RetryableConflict"
                  - $ref: "#/components/schemas/OutcomeUnknown"
                  - $ref: "#/components/schemas/Refused"
                  - $ref: "#/components/schemas/SizeLimitExceeded"
                  - $ref: "#/components/schemas/LockNotHeld"
                discriminator:
                  propertyName: outcome
                  mapping:
                    RetryableConflict: "#/components/schemas/RetryableConflict"
                    OutcomeUnknown: "#/components/schemas/OutcomeUnknown"
                    Refused: "#/components/schemas/Refused"
                    SizeLimitExceeded: "#/components/schemas/SizeLimitExceeded"
                    LockNotHeld: "#/components/schemas/LockNotHeld"
        "413":
          $ref: "#/components/responses/BodyTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "429":
          $ref: "#/components/responses/Busy"
        "503":
          description: |-
            - `StoreUnavailable`: The store is unavailable.
            - `StoreFull`: The store is full.
            - `StoreCorrupt`: A stored record cannot be read.
            - `ClockDrift`: The clock is wrong.
            - `LockUnavailable`: Locking is unavailable.
            - `Draining`: Shutting down.
            - `OutOfMemory`: Out of memory.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Retry-After:
              $ref: "#/components/headers/RetryAfter"
          content:
            application/problem+json:
              schema:
                oneOf:
                  - $ref: "#/components/schemas/StoreUnavailable"
                  - $ref: "#/components/schemas/StoreFull"
                  - $ref: "#/components/schemas/StoreCorrupt"
                  - $ref: "#/components/schemas/ClockDrift"
                  - $ref: "#/components/schemas/LockUnavailable"
                  - $ref: "#/components/schemas/Draining"
                  - $ref: "#/components/schemas/OutOfMemory"
                discriminator:
                  propertyName: outcome
                  mapping:
                    StoreUnavailable: "#/components/schemas/StoreUnavailable"
                    StoreFull: "#/components/schemas/StoreFull"
                    StoreCorrupt: "#/components/schemas/StoreCorrupt"
                    ClockDrift: "#/components/schemas/ClockDrift"
                    LockUnavailable: "#/components/schemas/LockUnavailable"
                    Draining: "#/components/schemas/Draining"
                    OutOfMemory: "#/components/schemas/OutOfMemory"
        default:
          $ref: "#/components/responses/Transport"
      x-command: ReleaseLock
      x-capability: nothing
      x-max-bytes: 1048576
      x-outcomes:
        - RetryableConflict
        - OutcomeUnknown
        - Refused
        - SizeLimitExceeded
        - Malformed
        - NotFound
        - Busy
        - StoreUnavailable
        - StoreFull
        - StoreCorrupt
        - ClockDrift
        - LockNotHeld
        - LockUnavailable
        - OutOfMemory
  /v1/operator/lock-homes:
    get:
      operationId: getLockHomes
      tags:
        - Locks
      summary: Read the home map
      description: For the operator at the control socket; 404 for anyone else.
      parameters:
        - $ref: "#/components/parameters/IfNoneMatch"
      responses:
        "200":
          description: What is there.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Cache-Control:
              $ref: "#/components/headers/CacheControl"
            ETag:
              $ref: "#/components/headers/ETag"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/LockHomesView"
              example:
                active:
                  generation: 1
                  homes: a=a.example.org:8082
                  delegationSeconds: 30
                digest: 8c1f7b60-2c55-8a7f-a1d2-6a4a0e0c5b13
                nodes:
                  - name: a
                    incarnation: 1798160193
                    acknowledged: false
                    fenced: false
        "304":
          $ref: "#/components/responses/NotModified"
        "400":
          $ref: "#/components/responses/Malformed"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          description: |-
            - `RetryableConflict`: Busy.
            - `Refused`: Not allowed.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Retry-After:
              $ref: "#/components/headers/RetryAfter"
          content:
            application/problem+json:
              schema:
                oneOf:
                  - $ref: "#/components/schemas/RetryableConflict"
                  - $ref: "#/components/schemas/Refused"
                discriminator:
                  propertyName: outcome
                  mapping:
                    RetryableConflict: "#/components/schemas/RetryableConflict"
                    Refused: "#/components/schemas/Refused"
        "413":
          $ref: "#/components/responses/BodyTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "429":
          $ref: "#/components/responses/Busy"
        "503":
          $ref: "#/components/responses/UnavailableToRead"
        default:
          $ref: "#/components/responses/Transport"
      x-command: GetLockHomes
      x-capability: nothing
      x-outcomes:
        - RetryableConflict
        - Refused
        - Malformed
        - NotFound
        - StoreUnavailable
        - StoreCorrupt
        - OutOfMemory
  /v1/operator/lock-homes/stage:
    post:
      operationId: stageLockHomes
      tags:
        - Locks
      summary: Stage the next home map
      description: |-
        For the operator. Every node revokes its cluster locks and acknowledges. Replaces a map that is already staged.

        The body has at most 1 MiB.
      parameters: []
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/LockMapInput"
            example:
              generation: 1
              homes: a=a.example.org:8082
              delegationSeconds: 30
      responses:
        "200":
          description: It took effect; the receipt.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Cache-Control:
              $ref: "#/components/headers/CacheControl"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/LockHomesView"
              example:
                staged:
                  generation: 1
                  homes: a=a.example.org:8082
                  delegationSeconds: 30
                nodes:
                  - name: a
                    incarnation: 1798160193
                    acknowledged: false
                    fenced: false
        "400":
          $ref: "#/components/responses/Malformed"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          description: |-
            - `RetryableConflict`: Busy.
            - `OutcomeUnknown`: Checking whether it landed.
            - `Refused`: Not allowed.
            - `SizeLimitExceeded`: Too large.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Retry-After:
              $ref: "#/components/headers/RetryAfter"
          content:
            application/problem+json:
              schema:
                oneOf:
                  - $ref: "#/components/schemas/RetryableConflict"
                  - $ref: "#/components/schemas/OutcomeUnknown"
                  - $ref: "#/components/schemas/Refused"
                  - $ref: "#/components/schemas/SizeLimitExceeded"
                discriminator:
                  propertyName: outcome
                  mapping:
                    RetryableConflict: "#/components/schemas/RetryableConflict"
                    OutcomeUnknown: "#/components/schemas/OutcomeUnknown"
                    Refused: "#/components/schemas/Refused"
                    SizeLimitExceeded: "#/components/schemas/SizeLimitExceeded"
        "413":
          $ref: "#/components/responses/BodyTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "429":
          $ref: "#/components/responses/Busy"
        "503":
          $ref: "#/components/responses/UnavailableToWrite"
        default:
          $ref: "#/components/responses/Transport"
      x-command: StageLockHomes
      x-capability: nothing
      x-max-bytes: 1048576
      x-outcomes:
        - RetryableConflict
        - OutcomeUnknown
        - Refused
        - SizeLimitExceeded
        - Malformed
        - NotFound
        - StoreUnavailable
        - StoreFull
        - StoreCorrupt
        - ClockDrift
        - OutOfMemory
  /v1/operator/lock-homes/fence:
    post:
      operationId: fenceLockNode
      tags:
        - Locks
      summary: Attest that a node is stopped
      description: |-
        For the operator. Takes the place of the node's acknowledgement. It does not stop the node.

        The body has at most 1 MiB.
      parameters: []
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/FenceLockNodeRequest"
            example:
              generation: 1
              name: a
      responses:
        "200":
          description: It took effect; the receipt.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Cache-Control:
              $ref: "#/components/headers/CacheControl"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/LockHomesView"
              example:
                staged:
                  generation: 1
                  homes: a=a.example.org:8082
                  delegationSeconds: 30
                nodes:
                  - name: a
                    incarnation: 1798160193
                    acknowledged: false
                    fenced: true
        "400":
          $ref: "#/components/responses/Malformed"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          description: |-
            - `RetryableConflict`: Busy.
            - `OutcomeUnknown`: Checking whether it landed.
            - `Refused`: Not allowed.
            - `SizeLimitExceeded`: Too large.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Retry-After:
              $ref: "#/components/headers/RetryAfter"
          content:
            application/problem+json:
              schema:
                oneOf:
                  - $ref: "#/components/schemas/RetryableConflict"
                  - $ref: "#/components/schemas/OutcomeUnknown"
                  - $ref: "#/components/schemas/Refused"
                  - $ref: "#/components/schemas/SizeLimitExceeded"
                discriminator:
                  propertyName: outcome
                  mapping:
                    RetryableConflict: "#/components/schemas/RetryableConflict"
                    OutcomeUnknown: "#/components/schemas/OutcomeUnknown"
                    Refused: "#/components/schemas/Refused"
                    SizeLimitExceeded: "#/components/schemas/SizeLimitExceeded"
        "413":
          $ref: "#/components/responses/BodyTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "429":
          $ref: "#/components/responses/Busy"
        "503":
          $ref: "#/components/responses/UnavailableToWrite"
        default:
          $ref: "#/components/responses/Transport"
      x-command: FenceLockNode
      x-capability: nothing
      x-max-bytes: 1048576
      x-outcomes:
        - RetryableConflict
        - OutcomeUnknown
        - Refused
        - SizeLimitExceeded
        - Malformed
        - NotFound
        - StoreUnavailable
        - StoreFull
        - StoreCorrupt
        - ClockDrift
        - OutOfMemory
  /v1/operator/lock-homes/activate:
    post:
      operationId: activateLockHomes
      tags:
        - Locks
      summary: Activate the staged home map
      description: |-
        For the operator. `LockUnavailable` until every node has acknowledged or is fenced.

        The body has at most 1 MiB.
      parameters: []
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/ActivateLockHomesRequest"
            example:
              generation: 1
      responses:
        "200":
          description: It took effect; the receipt.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Cache-Control:
              $ref: "#/components/headers/CacheControl"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/LockHomesView"
              example:
                active:
                  generation: 1
                  homes: a=a.example.org:8082
                  delegationSeconds: 30
                digest: 8c1f7b60-2c55-8a7f-a1d2-6a4a0e0c5b13
                nodes:
                  - name: a
                    incarnation: 1798160193
                    acknowledged: false
                    fenced: false
        "400":
          $ref: "#/components/responses/Malformed"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          description: |-
            - `RetryableConflict`: Busy.
            - `OutcomeUnknown`: Checking whether it landed.
            - `Refused`: Not allowed.
            - `SizeLimitExceeded`: Too large.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Retry-After:
              $ref: "#/components/headers/RetryAfter"
          content:
            application/problem+json:
              schema:
                oneOf:
                  - $ref: "#/components/schemas/RetryableConflict"
                  - $ref: "#/components/schemas/OutcomeUnknown"
                  - $ref: "#/components/schemas/Refused"
                  - $ref: "#/components/schemas/SizeLimitExceeded"
                discriminator:
                  propertyName: outcome
                  mapping:
                    RetryableConflict: "#/components/schemas/RetryableConflict"
                    OutcomeUnknown: "#/components/schemas/OutcomeUnknown"
                    Refused: "#/components/schemas/Refused"
                    SizeLimitExceeded: "#/components/schemas/SizeLimitExceeded"
        "413":
          $ref: "#/components/responses/BodyTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "429":
          $ref: "#/components/responses/Busy"
        "503":
          description: |-
            - `StoreUnavailable`: The store is unavailable.
            - `StoreFull`: The store is full.
            - `StoreCorrupt`: A stored record cannot be read.
            - `ClockDrift`: The clock is wrong.
            - `LockUnavailable`: Locking is unavailable.
            - `Draining`: Shutting down.
            - `OutOfMemory`: Out of memory.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Retry-After:
              $ref: "#/components/headers/RetryAfter"
          content:
            application/problem+json:
              schema:
                oneOf:
                  - $ref: "#/components/schemas/StoreUnavailable"
                  - $ref: "#/components/schemas/StoreFull"
                  - $ref: "#/components/schemas/StoreCorrupt"
                  - $ref: "#/components/schemas/ClockDrift"
                  - $ref: "#/components/schemas/LockUnavailable"
                  - $ref: "#/components/schemas/Draining"
                  - $ref: "#/components/schemas/OutOfMemory"
                discriminator:
                  propertyName: outcome
                  mapping:
                    StoreUnavailable: "#/components/schemas/StoreUnavailable"
                    StoreFull: "#/components/schemas/StoreFull"
                    StoreCorrupt: "#/components/schemas/StoreCorrupt"
                    ClockDrift: "#/components/schemas/ClockDrift"
                    LockUnavailable: "#/components/schemas/LockUnavailable"
                    Draining: "#/components/schemas/Draining"
                    OutOfMemory: "#/components/schemas/OutOfMemory"
        default:
          $ref: "#/components/responses/Transport"
      x-command: ActivateLockHomes
      x-capability: nothing
      x-max-bytes: 1048576
      x-outcomes:
        - RetryableConflict
        - OutcomeUnknown
        - Refused
        - SizeLimitExceeded
        - Malformed
        - NotFound
        - StoreUnavailable
        - StoreFull
        - StoreCorrupt
        - ClockDrift
        - LockUnavailable
        - OutOfMemory
  /v1/projects/{project}/imports:
    post:
      operationId: createImport
      tags:
        - Imports
      summary: Import a file of references
      description: |-
        The body is the file as it is, at most 250,000 records and 512 MiB; its format and encoding are detected. The whole
        file is validated first. Each error of a `ValidationFailed` has a `code`, a `row`, a `column` and a message. A valid
        file starts an operation: poll `Location`, or send `Prefer: wait=30`.

        Each record is **added**, **matched** or **refused**. It matches a study that has one of its identifiers and a
        similar title; a record without identifiers matches only an exact repeat. A match fills in the study's empty fields
        and overwrites nothing. Every added or matched record is kept as a citation. All or nothing, unless `skipRefused`.
        If the caller loses the role meanwhile, the import is rolled back.

        The same file with the same key is the same operation, and resumes an interrupted one. With a new key it is a new
        import whose records all match.

        Needs the role `admin`. The body has at most 512 MiB.
      parameters:
        - $ref: "#/components/parameters/Project"
        - $ref: "#/components/parameters/DryRun"
        - $ref: "#/components/parameters/SkipRefused"
        - $ref: "#/components/parameters/Delimiter"
        - $ref: "#/components/parameters/Label"
        - $ref: "#/components/parameters/Source"
        - name: map
          in: query
          description: "`COLUMN=FIELD`: read this column or tag as that study field, or skip it with the field `ignore`. May be
            repeated."
          schema:
            type: array
            maxItems: 50
            items:
              type: string
              maxLength: 400
              x-max-bytes: 400
              minLength: 1
        - name: encoding
          in: query
          description: The file's character encoding, such as `ISO-8859-2`. Detected unless given.
          schema:
            type: string
        - name: sheet
          in: query
          description: The name of the workbook's sheet to read. Detected unless given.
          schema:
            type: string
        - $ref: "#/components/parameters/IdempotencyKey"
        - $ref: "#/components/parameters/Prefer"
      requestBody:
        required: true
        content:
          text/csv:
            schema:
              type: string
            example: |-
              title,authors,year,doi
              Aspirin in acute stroke,"Doe, J; Roe, R",2019,10.1000/182
          text/tab-separated-values:
            schema:
              type: string
          application/x-research-info-systems:
            schema:
              type: string
          application/octet-stream:
            schema:
              type: string
      responses:
        "200":
          description: "It is settled: the client preferred to wait, and this is what came of it."
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Cache-Control:
              $ref: "#/components/headers/CacheControl"
            Idempotency-Replayed:
              $ref: "#/components/headers/IdempotencyReplayed"
            Location:
              $ref: "#/components/headers/Location"
            Preference-Applied:
              $ref: "#/components/headers/PreferenceApplied"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/OperationView"
              example:
                id: 5b6c7d8e-9f00-8112-a3b4-c5d6e7f80910
                kind: import
                status: running
                phase: applying
                progress:
                  done: 1000
                  total: 1200
                requestedBy: 9b2f4c1e-7a3d-4a64-8f0c-2d1c4e5f6a7b
                requestedAt: 2026-03-01T09:40:00.000Z
                finishedAt: null
                dryRun: false
                skipRefused: true
                source: Embase, 2026-03-01
                counts:
                  rows: 1200
                  added: 990
                  matched: 8
                  refused: 2
                  removed: 0
                  stayed: 0
                undoes: null
                undoneBy: null
                refusal: null
        "202":
          description: It is accepted and under way. The receipt; or, when the client preferred to wait, the operation as it stands.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Cache-Control:
              $ref: "#/components/headers/CacheControl"
            Idempotency-Replayed:
              $ref: "#/components/headers/IdempotencyReplayed"
            Location:
              $ref: "#/components/headers/Location"
            Preference-Applied:
              $ref: "#/components/headers/PreferenceApplied"
            Retry-After:
              $ref: "#/components/headers/AskAgain"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/OperationView"
              example:
                id: 5b6c7d8e-9f00-8112-a3b4-c5d6e7f80910
                kind: import
                status: running
                phase: applying
                progress:
                  done: 0
                  total: 1200
                requestedBy: 9b2f4c1e-7a3d-4a64-8f0c-2d1c4e5f6a7b
                requestedAt: 2026-03-01T09:40:00.000Z
                finishedAt: null
                dryRun: false
                skipRefused: true
                source: Embase, 2026-03-01
                counts:
                  rows: 1200
                  added: 0
                  matched: 0
                  refused: 0
                  removed: 0
                  stayed: 0
                undoes: null
                undoneBy: null
                refusal: null
        "400":
          $ref: "#/components/responses/Malformed"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          description: |-
            - `RetryableConflict`: Busy.
            - `OutcomeUnknown`: Checking whether it landed.
            - `Refused`: Not allowed.
            - `SizeLimitExceeded`: Too large.
            - `CommandDigestMismatch`: The Idempotency-Key was used before.
            - `ValidationFailed`: Some answers need attention.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Retry-After:
              $ref: "#/components/headers/RetryAfter"
          content:
            application/problem+json:
              schema:
                oneOf:
                  - $ref: "#/components/schemas/RetryableConflict"
                  - $ref: "#/components/schemas/OutcomeUnknown"
                  - $ref: "#/components/schemas/Refused"
                  - $ref: "#/components/schemas/SizeLimitExceeded"
                  - $ref: "#/components/schemas/CommandDigestMismatch"
                  - $ref: "#/components/schemas/ValidationFailed"
                discriminator:
                  propertyName: outcome
                  mapping:
                    RetryableConflict: "#/components/schemas/RetryableConflict"
                    OutcomeUnknown: "#/components/schemas/OutcomeUnknown"
                    Refused: "#/components/schemas/Refused"
                    SizeLimitExceeded: "#/components/schemas/SizeLimitExceeded"
                    CommandDigestMismatch: "#/components/schemas/CommandDigestMismatch"
                    ValidationFailed: "#/components/schemas/ValidationFailed"
        "413":
          $ref: "#/components/responses/BodyTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "429":
          $ref: "#/components/responses/Busy"
        "503":
          $ref: "#/components/responses/UnavailableToWrite"
        default:
          $ref: "#/components/responses/Transport"
      x-command: CreateImport
      x-capability: administer
      x-max-bytes: 536870912
      x-outcomes:
        - RetryableConflict
        - OutcomeUnknown
        - Refused
        - SizeLimitExceeded
        - CommandDigestMismatch
        - ValidationFailed
        - Malformed
        - NotFound
        - StoreUnavailable
        - StoreFull
        - StoreCorrupt
        - ClockDrift
        - OutOfMemory
  /v1/projects/{project}/imports/{operation}/undo:
    post:
      operationId: undoImport
      tags:
        - Imports
      summary: Undo an import
      description: |-
        An operation of its own: each study the import added is taken away when it is as it was added. One that somebody has
        worked on or corrected since, or that another import or batch was matched to, stays, and is listed with the result
        `stayed`; it goes once that import is undone too. What is taken away is found by nobody any more, and its identifiers
        are free: the file can be imported again. An import can be undone again while anything of it stayed; dry runs and refused
        imports have nothing to undo. Fields that the import filled in are emptied, unless they were corrected since or
        another import gave them too.

        Needs the role `admin`.
      parameters:
        - $ref: "#/components/parameters/Project"
        - $ref: "#/components/parameters/Operation"
        - $ref: "#/components/parameters/IdempotencyKey"
        - $ref: "#/components/parameters/Prefer"
      responses:
        "200":
          description: "It is settled: the client preferred to wait, and this is what came of it."
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Cache-Control:
              $ref: "#/components/headers/CacheControl"
            Idempotency-Replayed:
              $ref: "#/components/headers/IdempotencyReplayed"
            Location:
              $ref: "#/components/headers/Location"
            Preference-Applied:
              $ref: "#/components/headers/PreferenceApplied"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/OperationView"
              example:
                id: 5b6c7d8e-9f00-8112-a3b4-c5d6e7f80910
                kind: import
                status: running
                phase: applying
                progress:
                  done: 1000
                  total: 1200
                requestedBy: 9b2f4c1e-7a3d-4a64-8f0c-2d1c4e5f6a7b
                requestedAt: 2026-03-01T09:40:00.000Z
                finishedAt: null
                dryRun: false
                skipRefused: true
                source: Embase, 2026-03-01
                counts:
                  rows: 1200
                  added: 990
                  matched: 8
                  refused: 2
                  removed: 0
                  stayed: 0
                undoes: null
                undoneBy: null
                refusal: null
        "202":
          description: It is accepted and under way. The receipt; or, when the client preferred to wait, the operation as it stands.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Cache-Control:
              $ref: "#/components/headers/CacheControl"
            Idempotency-Replayed:
              $ref: "#/components/headers/IdempotencyReplayed"
            Location:
              $ref: "#/components/headers/Location"
            Preference-Applied:
              $ref: "#/components/headers/PreferenceApplied"
            Retry-After:
              $ref: "#/components/headers/AskAgain"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/OperationView"
              example:
                id: 6c7d8e9f-0011-8223-b4c5-d6e7f8091021
                kind: importUndo
                status: running
                phase: undoing
                progress:
                  done: 0
                  total: 1187
                requestedBy: 9b2f4c1e-7a3d-4a64-8f0c-2d1c4e5f6a7b
                requestedAt: 2026-03-01T10:00:00.000Z
                finishedAt: null
                dryRun: false
                skipRefused: false
                source: null
                counts:
                  rows: 1187
                  added: 0
                  matched: 0
                  refused: 0
                  removed: 0
                  stayed: 0
                undoes: 5b6c7d8e-9f00-8112-a3b4-c5d6e7f80910
                undoneBy: null
                refusal: null
        "400":
          $ref: "#/components/responses/Malformed"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          description: |-
            - `RetryableConflict`: Busy.
            - `OutcomeUnknown`: Checking whether it landed.
            - `Refused`: Not allowed.
            - `SizeLimitExceeded`: Too large.
            - `CommandDigestMismatch`: The Idempotency-Key was used before.
            - `ValidationFailed`: Some answers need attention.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Retry-After:
              $ref: "#/components/headers/RetryAfter"
          content:
            application/problem+json:
              schema:
                oneOf:
                  - $ref: "#/components/schemas/RetryableConflict"
                  - $ref: "#/components/schemas/OutcomeUnknown"
                  - $ref: "#/components/schemas/Refused"
                  - $ref: "#/components/schemas/SizeLimitExceeded"
                  - $ref: "#/components/schemas/CommandDigestMismatch"
                  - $ref: "#/components/schemas/ValidationFailed"
                discriminator:
                  propertyName: outcome
                  mapping:
                    RetryableConflict: "#/components/schemas/RetryableConflict"
                    OutcomeUnknown: "#/components/schemas/OutcomeUnknown"
                    Refused: "#/components/schemas/Refused"
                    SizeLimitExceeded: "#/components/schemas/SizeLimitExceeded"
                    CommandDigestMismatch: "#/components/schemas/CommandDigestMismatch"
                    ValidationFailed: "#/components/schemas/ValidationFailed"
        "413":
          $ref: "#/components/responses/BodyTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "429":
          $ref: "#/components/responses/Busy"
        "503":
          $ref: "#/components/responses/UnavailableToWrite"
        default:
          $ref: "#/components/responses/Transport"
      x-command: UndoImport
      x-capability: administer
      x-outcomes:
        - RetryableConflict
        - OutcomeUnknown
        - Refused
        - SizeLimitExceeded
        - CommandDigestMismatch
        - ValidationFailed
        - Malformed
        - NotFound
        - StoreUnavailable
        - StoreFull
        - StoreCorrupt
        - ClockDrift
        - OutOfMemory
  /v1/projects/{project}/operations/{operation}/rows:
    get:
      operationId: listOperationRows
      tags:
        - Imports
      summary: What became of the rows
      description: |-
        In the file's order. Without `result` those somebody may want to look at: refused, matched, stayed, rows with warnings,
        and empty rows in
        the middle of the file. An undo lists studies, by the rows that brought them. A page may have fewer rows than
        `limit`, even none, and still a `next`.

        Needs the role `admin`.
      parameters:
        - $ref: "#/components/parameters/Project"
        - $ref: "#/components/parameters/Operation"
        - $ref: "#/components/parameters/Limit"
        - $ref: "#/components/parameters/Cursor"
        - $ref: "#/components/parameters/Result"
        - name: warned
          in: query
          description: Only rows with warnings.
          schema:
            type: boolean
            default: false
        - $ref: "#/components/parameters/IfNoneMatch"
      responses:
        "200":
          description: What is there.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Cache-Control:
              $ref: "#/components/headers/CacheControl"
            ETag:
              $ref: "#/components/headers/ETag"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/OperationRowPage"
              example:
                items:
                  - place: 17
                    result: refused
                    code: malformedIdentifier
                    column: doi
                    sentence: "Row 17, column 4 (doi): This is not an identifier of that kind."
                  - place: 30
                    result: matched
                    studyId: d1c2b3a4-9586-8776-a594-b3c2d1e0f011
                next: null
        "304":
          $ref: "#/components/responses/NotModified"
        "400":
          $ref: "#/components/responses/Malformed"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          description: |-
            - `RetryableConflict`: Busy.
            - `Refused`: Not allowed.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Retry-After:
              $ref: "#/components/headers/RetryAfter"
          content:
            application/problem+json:
              schema:
                oneOf:
                  - $ref: "#/components/schemas/RetryableConflict"
                  - $ref: "#/components/schemas/Refused"
                discriminator:
                  propertyName: outcome
                  mapping:
                    RetryableConflict: "#/components/schemas/RetryableConflict"
                    Refused: "#/components/schemas/Refused"
        "413":
          $ref: "#/components/responses/BodyTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "429":
          $ref: "#/components/responses/Busy"
        "503":
          $ref: "#/components/responses/UnavailableToRead"
        default:
          $ref: "#/components/responses/Transport"
      x-command: ListOperationRows
      x-capability: administer
      x-outcomes:
        - RetryableConflict
        - Refused
        - Malformed
        - NotFound
        - StoreUnavailable
        - StoreCorrupt
        - OutOfMemory
  /v1/projects/{project}/studies/{study}/citations:
    get:
      operationId: listCitations
      tags:
        - Studies
      summary: List a study's citations
      description: |-
        Every imported record that added or matched the study, with its source, oldest first.

        Any role in the project may do this.
      parameters:
        - $ref: "#/components/parameters/Project"
        - $ref: "#/components/parameters/Study"
        - $ref: "#/components/parameters/Limit"
        - $ref: "#/components/parameters/Cursor"
        - $ref: "#/components/parameters/IfNoneMatch"
      responses:
        "200":
          description: What is there.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Cache-Control:
              $ref: "#/components/headers/CacheControl"
            ETag:
              $ref: "#/components/headers/ETag"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/CitationPage"
              example:
                items:
                  - id: d1c2b3a4-9586-8776-a594-b3c2d1e0f011
                    result: added
                    importId: 5b6c7d8e-9f00-8112-a3b4-c5d6e7f80910
                    source: Embase, 2026-03-01
                    place: 2
                    record:
                      title: Aspirin in acute stroke
                      doi: 10.1000/182
                    filled: []
                next: null
        "304":
          $ref: "#/components/responses/NotModified"
        "400":
          $ref: "#/components/responses/Malformed"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          description: |-
            - `RetryableConflict`: Busy.
            - `Refused`: Not allowed.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Retry-After:
              $ref: "#/components/headers/RetryAfter"
          content:
            application/problem+json:
              schema:
                oneOf:
                  - $ref: "#/components/schemas/RetryableConflict"
                  - $ref: "#/components/schemas/Refused"
                discriminator:
                  propertyName: outcome
                  mapping:
                    RetryableConflict: "#/components/schemas/RetryableConflict"
                    Refused: "#/components/schemas/Refused"
        "413":
          $ref: "#/components/responses/BodyTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "429":
          $ref: "#/components/responses/Busy"
        "503":
          $ref: "#/components/responses/UnavailableToRead"
        default:
          $ref: "#/components/responses/Transport"
      x-command: ListCitations
      x-capability: read
      x-outcomes:
        - RetryableConflict
        - Refused
        - Malformed
        - NotFound
        - StoreUnavailable
        - StoreCorrupt
        - OutOfMemory
  /v1/projects/{project}/operations:
    get:
      operationId: listOperations
      tags:
        - Imports
      summary: List the operations
      description: |-
        Of this project, the newest first.

        Needs the role `admin`.
      parameters:
        - $ref: "#/components/parameters/Project"
        - $ref: "#/components/parameters/Limit"
        - $ref: "#/components/parameters/Cursor"
        - $ref: "#/components/parameters/IfNoneMatch"
      responses:
        "200":
          description: What is there.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Cache-Control:
              $ref: "#/components/headers/CacheControl"
            ETag:
              $ref: "#/components/headers/ETag"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/OperationPage"
              example:
                items:
                  - id: 5b6c7d8e-9f00-8112-a3b4-c5d6e7f80910
                    kind: import
                    status: succeeded
                    phase: settled
                    progress:
                      done: 1200
                      total: 1200
                    requestedBy: 9b2f4c1e-7a3d-4a64-8f0c-2d1c4e5f6a7b
                    requestedAt: 2026-03-01T09:40:00.000Z
                    finishedAt: 2026-03-01T09:40:02.000Z
                    dryRun: false
                    skipRefused: true
                    source: Embase, 2026-03-01
                    counts:
                      rows: 1200
                      added: 1187
                      matched: 11
                      refused: 2
                      removed: 0
                      stayed: 0
                    undoes: null
                    undoneBy: null
                    refusal: null
                next: null
        "304":
          $ref: "#/components/responses/NotModified"
        "400":
          $ref: "#/components/responses/Malformed"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          description: |-
            - `RetryableConflict`: Busy.
            - `Refused`: Not allowed.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Retry-After:
              $ref: "#/components/headers/RetryAfter"
          content:
            application/problem+json:
              schema:
                oneOf:
                  - $ref: "#/components/schemas/RetryableConflict"
                  - $ref: "#/components/schemas/Refused"
                discriminator:
                  propertyName: outcome
                  mapping:
                    RetryableConflict: "#/components/schemas/RetryableConflict"
                    Refused: "#/components/schemas/Refused"
        "413":
          $ref: "#/components/responses/BodyTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "429":
          $ref: "#/components/responses/Busy"
        "503":
          $ref: "#/components/responses/UnavailableToRead"
        default:
          $ref: "#/components/responses/Transport"
      x-command: ListOperations
      x-capability: administer
      x-outcomes:
        - RetryableConflict
        - Refused
        - Malformed
        - NotFound
        - StoreUnavailable
        - StoreCorrupt
        - OutOfMemory
  /v1/projects/{project}/operations/{operation}:
    get:
      operationId: getOperation
      tags:
        - Imports
      summary: Read an operation
      description: |-
        How far it is, and what came of it. While it runs the answer carries `Retry-After`. Of a dry run the counts say what
        would become of the rows.

        Needs the role `admin`.
      parameters:
        - $ref: "#/components/parameters/Project"
        - $ref: "#/components/parameters/Operation"
        - $ref: "#/components/parameters/IfNoneMatch"
      responses:
        "200":
          description: What is there.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Cache-Control:
              $ref: "#/components/headers/CacheControl"
            ETag:
              $ref: "#/components/headers/ETag"
            Retry-After:
              $ref: "#/components/headers/AskAgain"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/OperationView"
              example:
                id: 5b6c7d8e-9f00-8112-a3b4-c5d6e7f80910
                kind: import
                status: running
                phase: applying
                progress:
                  done: 1000
                  total: 1200
                requestedBy: 9b2f4c1e-7a3d-4a64-8f0c-2d1c4e5f6a7b
                requestedAt: 2026-03-01T09:40:00.000Z
                finishedAt: null
                dryRun: false
                skipRefused: true
                source: Embase, 2026-03-01
                counts:
                  rows: 1200
                  added: 990
                  matched: 8
                  refused: 2
                  removed: 0
                  stayed: 0
                undoes: null
                undoneBy: null
                refusal: null
        "304":
          $ref: "#/components/responses/NotModified"
        "400":
          $ref: "#/components/responses/Malformed"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          description: |-
            - `RetryableConflict`: Busy.
            - `Refused`: Not allowed.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Retry-After:
              $ref: "#/components/headers/RetryAfter"
          content:
            application/problem+json:
              schema:
                oneOf:
                  - $ref: "#/components/schemas/RetryableConflict"
                  - $ref: "#/components/schemas/Refused"
                discriminator:
                  propertyName: outcome
                  mapping:
                    RetryableConflict: "#/components/schemas/RetryableConflict"
                    Refused: "#/components/schemas/Refused"
        "413":
          $ref: "#/components/responses/BodyTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "429":
          $ref: "#/components/responses/Busy"
        "503":
          $ref: "#/components/responses/UnavailableToRead"
        default:
          $ref: "#/components/responses/Transport"
      x-command: GetOperation
      x-capability: administer
      x-outcomes:
        - RetryableConflict
        - Refused
        - Malformed
        - NotFound
        - StoreUnavailable
        - StoreCorrupt
        - OutOfMemory
  /v1/projects/{project}/operations/{operation}/cancel:
    post:
      operationId: cancelOperation
      tags:
        - Imports
      summary: Cancel an operation
      description: |-
        The operation rolls back and ends as `refused` with the refusal `Cancelled`. A cancelled import removes the studies it
        added; a cancelled undo stops where it is. After a change has taken effect the response is `AlreadyDecided`.

        Needs the role `admin`.
      parameters:
        - $ref: "#/components/parameters/Project"
        - $ref: "#/components/parameters/Operation"
        - $ref: "#/components/parameters/IdempotencyKey"
      responses:
        "200":
          description: It took effect; the receipt.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Cache-Control:
              $ref: "#/components/headers/CacheControl"
            Idempotency-Replayed:
              $ref: "#/components/headers/IdempotencyReplayed"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/RecordReceipt"
              example:
                commandId: 0a1b2c3d-4e5f-4a6b-8c7d-9e0f1a2b3c4d
                stamp: "117203451199488002"
                id: 5b6c7d8e-9f00-8112-a3b4-c5d6e7f80910
                version: 4
        "400":
          $ref: "#/components/responses/Malformed"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          description: |-
            - `RetryableConflict`: Busy.
            - `OutcomeUnknown`: Checking whether it landed.
            - `Refused`: Not allowed.
            - `SizeLimitExceeded`: Too large.
            - `CommandDigestMismatch`: The Idempotency-Key was used before.
            - `AlreadyDecided`: Already decided.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Retry-After:
              $ref: "#/components/headers/RetryAfter"
          content:
            application/problem+json:
              schema:
                oneOf:
                  - $ref: "#/components/schemas/RetryableConflict"
                  - $ref: "#/components/schemas/OutcomeUnknown"
                  - $ref: "#/components/schemas/Refused"
                  - $ref: "#/components/schemas/SizeLimitExceeded"
                  - $ref: "#/components/schemas/CommandDigestMismatch"
                  - $ref: "#/components/schemas/AlreadyDecided"
                discriminator:
                  propertyName: outcome
                  mapping:
                    RetryableConflict: "#/components/schemas/RetryableConflict"
                    OutcomeUnknown: "#/components/schemas/OutcomeUnknown"
                    Refused: "#/components/schemas/Refused"
                    SizeLimitExceeded: "#/components/schemas/SizeLimitExceeded"
                    CommandDigestMismatch: "#/components/schemas/CommandDigestMismatch"
                    AlreadyDecided: "#/components/schemas/AlreadyDecided"
        "413":
          $ref: "#/components/responses/BodyTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "429":
          $ref: "#/components/responses/Busy"
        "503":
          $ref: "#/components/responses/UnavailableToWrite"
        default:
          $ref: "#/components/responses/Transport"
      x-command: CancelOperation
      x-capability: administer
      x-outcomes:
        - RetryableConflict
        - OutcomeUnknown
        - Refused
        - SizeLimitExceeded
        - CommandDigestMismatch
        - AlreadyDecided
        - Malformed
        - NotFound
        - StoreUnavailable
        - StoreFull
        - StoreCorrupt
        - ClockDrift
        - OutOfMemory
  /v1/projects/{project}/studies/{study}/forms/{form}/session/save:
    post:
      operationId: save
      tags:
        - Sessions
      summary: Save one's answers
      description: |-
        Makes one new version of the caller's session: the answers of `baseVersion` with the changes laid over. Send only
        what changed. The first Save has `baseVersion: null`; every later one the `versionId` of the receipt before.

        Save is tolerant: missing and out-of-range answers are kept, only what cannot be an answer at all is refused. It
        makes a completed session incomplete again; the completed version stays in the history.

        Withdrawing the place of an instance, or of an option of a split question, withdraws all answers below it.

        | refusal | what happened | do |
        |---|---|---|
        | `StaleBase`, base `session` | another tab saved | read the session, show both, save from the new base |
        | `StaleBase`, base `answers` | another form of the same author changed a shared answer | show both values, save again with the current `baseRevision`; an equal value is never a conflict |
        | `StaleBase`, base `draft` | the stored draft is not the one declared | read the session, compare |
        | `EnoughReviewers`, `AtCapacity` | first Save only: others were faster | keep the draft, offer another study |
        | `Locked`, `Fenced`, `RetryableConflict` | something is under way | wait, same key again |
        | `StageCompleted` | the stage is closed | keep the draft; it needs a change request |
        | `ValidationFailed` | see `errors`, one for each place | mark the places |

        Needs the role `reviewer`. The body has at most 1 MiB.
      parameters:
        - $ref: "#/components/parameters/Project"
        - $ref: "#/components/parameters/Study"
        - $ref: "#/components/parameters/Form"
        - $ref: "#/components/parameters/IdempotencyKey"
        - $ref: "#/components/parameters/LockToken"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/SaveRequest"
            example:
              stage: 4b7d1c80-5e2f-8c3a-b6d9-0f1e2d3c4b5a
              formVersion: 1
              baseVersion: null
              draft: null
              answers:
                - question: randomised
                  value: true
                  baseRevision: null
      responses:
        "200":
          description: It took effect; the receipt.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Cache-Control:
              $ref: "#/components/headers/CacheControl"
            Idempotency-Replayed:
              $ref: "#/components/headers/IdempotencyReplayed"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/SessionReceipt"
              example:
                commandId: 4e5f6071-8293-44a5-b6c7-d8e9f0011223
                stamp: "117203451199488006"
                sessionId: a1b2c3d4-e5f6-8708-9192-a3b4c5d6e7f8
                versionId: b2c3d4e5-f607-8819-a2b3-c4d5e6f70819
                versionSeq: 1
                state: savedIncomplete
                formVersion: 1
                studyVersion: 2
                draftEtag: 1
                answerCount: 1
                answers:
                  - question: randomised
                    revision: c3d4e5f6-0718-892a-b3c4-d5e6f708192a
        "400":
          $ref: "#/components/responses/Malformed"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          description: |-
            - `StaleBase`: Something you built on has changed.
            - `RetryableConflict`: Busy.
            - `Locked`: The study is being updated in bulk.
            - `Fenced`: A definition is changing.
            - `OutcomeUnknown`: Checking whether it landed.
            - `Refused`: Not allowed.
            - `PublicationInProgress`: A publication is running.
            - `SizeLimitExceeded`: Too large.
            - `CommandDigestMismatch`: The Idempotency-Key was used before.
            - `FormVersionNotRenderable`: This form version cannot be shown.
            - `DraftLeaseHeld`: Being edited in another tab.
            - `AtCapacity`: No place left.
            - `EnoughReviewers`: Enough reviewers.
            - `StepLocked`: Not open yet.
            - `StageCompleted`: The stage is completed.
            - `ValidationFailed`: Some answers need attention.
            - `LockNotHeld`: The lock is not held.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Retry-After:
              $ref: "#/components/headers/RetryAfter"
          content:
            application/problem+json:
              schema:
                oneOf:
                  - $ref: "#/components/schemas/StaleBase"
                  - $ref: "#/components/schemas/RetryableConflict"
                  - $ref: "#/components/schemas/Locked"
                  - $ref: "#/components/schemas/Fenced"
                  - $ref: "#/components/schemas/OutcomeUnknown"
                  - $ref: "#/components/schemas/Refused"
                  - $ref: "#/components/schemas/PublicationInProgress"
                  - $ref: "#/components/schemas/SizeLimitExceeded"
                  - $ref: "#/components/schemas/CommandDigestMismatch"
                  - $ref: "#/components/schemas/FormVersionNotRenderable"
                  - $ref: "#/components/schemas/DraftLeaseHeld"
                  - $ref: "#/components/schemas/AtCapacity"
                  - $ref: "#/components/schemas/EnoughReviewers"
                  - $ref: "#/components/schemas/StepLocked"
                  - $ref: "#/components/schemas/StageCompleted"
                  - $ref: "#/components/schemas/ValidationFailed"
                  - $ref: "#/components/schemas/LockNotHeld"
                discriminator:
                  propertyName: outcome
                  mapping:
                    StaleBase: "#/components/schemas/StaleBase"
                    RetryableConflict: "#/components/schemas/RetryableConflict"
                    Locked: "#/components/schemas/Locked"
                    Fenced: "#/components/schemas/Fenced"
                    OutcomeUnknown: "#/components/schemas/OutcomeUnknown"
                    Refused: "#/components/schemas/Refused"
                    PublicationInProgress: "#/components/schemas/PublicationInProgress"
                    SizeLimitExceeded: "#/components/schemas/SizeLimitExceeded"
                    CommandDigestMismatch: "#/components/schemas/CommandDigestMismatch"
                    FormVersionNotRenderable: "#/components/schemas/FormVersionNotRenderable"
                    DraftLeaseHeld: "#/components/schemas/DraftLeaseHeld"
                    AtCapacity: "#/components/schemas/AtCapacity"
                    EnoughReviewers: "#/components/schemas/EnoughReviewers"
                    StepLocked: "#/components/schemas/StepLocked"
                    StageCompleted: "#/components/schemas/StageCompleted"
                    ValidationFailed: "#/components/schemas/ValidationFailed"
                    LockNotHeld: "#/components/schemas/LockNotHeld"
        "413":
          $ref: "#/components/responses/BodyTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "429":
          $ref: "#/components/responses/Busy"
        "503":
          description: |-
            - `StoreUnavailable`: The store is unavailable.
            - `StoreFull`: The store is full.
            - `StoreCorrupt`: A stored record cannot be read.
            - `ClockDrift`: The clock is wrong.
            - `LockUnavailable`: Locking is unavailable.
            - `Draining`: Shutting down.
            - `OutOfMemory`: Out of memory.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Retry-After:
              $ref: "#/components/headers/RetryAfter"
          content:
            application/problem+json:
              schema:
                oneOf:
                  - $ref: "#/components/schemas/StoreUnavailable"
                  - $ref: "#/components/schemas/StoreFull"
                  - $ref: "#/components/schemas/StoreCorrupt"
                  - $ref: "#/components/schemas/ClockDrift"
                  - $ref: "#/components/schemas/LockUnavailable"
                  - $ref: "#/components/schemas/Draining"
                  - $ref: "#/components/schemas/OutOfMemory"
                discriminator:
                  propertyName: outcome
                  mapping:
                    StoreUnavailable: "#/components/schemas/StoreUnavailable"
                    StoreFull: "#/components/schemas/StoreFull"
                    StoreCorrupt: "#/components/schemas/StoreCorrupt"
                    ClockDrift: "#/components/schemas/ClockDrift"
                    LockUnavailable: "#/components/schemas/LockUnavailable"
                    Draining: "#/components/schemas/Draining"
                    OutOfMemory: "#/components/schemas/OutOfMemory"
        default:
          $ref: "#/components/responses/Transport"
      x-command: Save
      x-capability: extract
      x-max-bytes: 1048576
      x-outcomes:
        - StaleBase
        - RetryableConflict
        - Locked
        - Fenced
        - OutcomeUnknown
        - Refused
        - PublicationInProgress
        - SizeLimitExceeded
        - CommandDigestMismatch
        - FormVersionNotRenderable
        - DraftLeaseHeld
        - AtCapacity
        - EnoughReviewers
        - StepLocked
        - StageCompleted
        - ValidationFailed
        - Malformed
        - NotFound
        - Busy
        - StoreUnavailable
        - StoreFull
        - StoreCorrupt
        - ClockDrift
        - LockNotHeld
        - LockUnavailable
        - OutOfMemory
  /v1/projects/{project}/studies/{study}/forms/{form}/session/complete:
    post:
      operationId: complete
      tags:
        - Sessions
      summary: Complete one's session
      description: |-
        A Save that is also checked as a whole: required answers, ranges, options, questions that hang under others, each
        instance and each chosen option for itself. **All** errors come at once, each with the question, its place, the
        rule, what was expected and what was found. The refusals are those of Save.

        Needs the role `reviewer`. The body has at most 1 MiB.
      parameters:
        - $ref: "#/components/parameters/Project"
        - $ref: "#/components/parameters/Study"
        - $ref: "#/components/parameters/Form"
        - $ref: "#/components/parameters/IdempotencyKey"
        - $ref: "#/components/parameters/LockToken"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/SaveRequest"
            example:
              stage: 4b7d1c80-5e2f-8c3a-b6d9-0f1e2d3c4b5a
              formVersion: 1
              baseVersion: b2c3d4e5-f607-8819-a2b3-c4d5e6f70819
              draft: null
              answers:
                - question: blinding
                  value: double
                  notes: Methods, p. 3
                  baseRevision: null
      responses:
        "200":
          description: It took effect; the receipt.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Cache-Control:
              $ref: "#/components/headers/CacheControl"
            Idempotency-Replayed:
              $ref: "#/components/headers/IdempotencyReplayed"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/SessionReceipt"
              example:
                commandId: 5f607182-93a4-45b6-87d8-e9f001122334
                stamp: "117203451199488007"
                sessionId: a1b2c3d4-e5f6-8708-9192-a3b4c5d6e7f8
                versionId: d4e5f607-1829-8a3b-84d5-e6f708192a3b
                versionSeq: 2
                state: completed
                formVersion: 1
                studyVersion: 3
                draftEtag: 2
                answerCount: 2
                answers:
                  - question: blinding
                    revision: e5f60718-293a-8b4c-95e6-f708192a3b4c
        "400":
          $ref: "#/components/responses/Malformed"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          description: |-
            - `StaleBase`: Something you built on has changed.
            - `RetryableConflict`: Busy.
            - `Locked`: The study is being updated in bulk.
            - `Fenced`: A definition is changing.
            - `OutcomeUnknown`: Checking whether it landed.
            - `Refused`: Not allowed.
            - `PublicationInProgress`: A publication is running.
            - `SizeLimitExceeded`: Too large.
            - `CommandDigestMismatch`: The Idempotency-Key was used before.
            - `FormVersionNotRenderable`: This form version cannot be shown.
            - `DraftLeaseHeld`: Being edited in another tab.
            - `AtCapacity`: No place left.
            - `EnoughReviewers`: Enough reviewers.
            - `StepLocked`: Not open yet.
            - `StageCompleted`: The stage is completed.
            - `ValidationFailed`: Some answers need attention.
            - `LockNotHeld`: The lock is not held.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Retry-After:
              $ref: "#/components/headers/RetryAfter"
          content:
            application/problem+json:
              schema:
                oneOf:
                  - $ref: "#/components/schemas/StaleBase"
                  - $ref: "#/components/schemas/RetryableConflict"
                  - $ref: "#/components/schemas/Locked"
                  - $ref: "#/components/schemas/Fenced"
                  - $ref: "#/components/schemas/OutcomeUnknown"
                  - $ref: "#/components/schemas/Refused"
                  - $ref: "#/components/schemas/PublicationInProgress"
                  - $ref: "#/components/schemas/SizeLimitExceeded"
                  - $ref: "#/components/schemas/CommandDigestMismatch"
                  - $ref: "#/components/schemas/FormVersionNotRenderable"
                  - $ref: "#/components/schemas/DraftLeaseHeld"
                  - $ref: "#/components/schemas/AtCapacity"
                  - $ref: "#/components/schemas/EnoughReviewers"
                  - $ref: "#/components/schemas/StepLocked"
                  - $ref: "#/components/schemas/StageCompleted"
                  - $ref: "#/components/schemas/ValidationFailed"
                  - $ref: "#/components/schemas/LockNotHeld"
                discriminator:
                  propertyName: outcome
                  mapping:
                    StaleBase: "#/components/schemas/StaleBase"
                    RetryableConflict: "#/components/schemas/RetryableConflict"
                    Locked: "#/components/schemas/Locked"
                    Fenced: "#/components/schemas/Fenced"
                    OutcomeUnknown: "#/components/schemas/OutcomeUnknown"
                    Refused: "#/components/schemas/Refused"
                    PublicationInProgress: "#/components/schemas/PublicationInProgress"
                    SizeLimitExceeded: "#/components/schemas/SizeLimitExceeded"
                    CommandDigestMismatch: "#/components/schemas/CommandDigestMismatch"
                    FormVersionNotRenderable: "#/components/schemas/FormVersionNotRenderable"
                    DraftLeaseHeld: "#/components/schemas/DraftLeaseHeld"
                    AtCapacity: "#/components/schemas/AtCapacity"
                    EnoughReviewers: "#/components/schemas/EnoughReviewers"
                    StepLocked: "#/components/schemas/StepLocked"
                    StageCompleted: "#/components/schemas/StageCompleted"
                    ValidationFailed: "#/components/schemas/ValidationFailed"
                    LockNotHeld: "#/components/schemas/LockNotHeld"
        "413":
          $ref: "#/components/responses/BodyTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "429":
          $ref: "#/components/responses/Busy"
        "503":
          description: |-
            - `StoreUnavailable`: The store is unavailable.
            - `StoreFull`: The store is full.
            - `StoreCorrupt`: A stored record cannot be read.
            - `ClockDrift`: The clock is wrong.
            - `LockUnavailable`: Locking is unavailable.
            - `Draining`: Shutting down.
            - `OutOfMemory`: Out of memory.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Retry-After:
              $ref: "#/components/headers/RetryAfter"
          content:
            application/problem+json:
              schema:
                oneOf:
                  - $ref: "#/components/schemas/StoreUnavailable"
                  - $ref: "#/components/schemas/StoreFull"
                  - $ref: "#/components/schemas/StoreCorrupt"
                  - $ref: "#/components/schemas/ClockDrift"
                  - $ref: "#/components/schemas/LockUnavailable"
                  - $ref: "#/components/schemas/Draining"
                  - $ref: "#/components/schemas/OutOfMemory"
                discriminator:
                  propertyName: outcome
                  mapping:
                    StoreUnavailable: "#/components/schemas/StoreUnavailable"
                    StoreFull: "#/components/schemas/StoreFull"
                    StoreCorrupt: "#/components/schemas/StoreCorrupt"
                    ClockDrift: "#/components/schemas/ClockDrift"
                    LockUnavailable: "#/components/schemas/LockUnavailable"
                    Draining: "#/components/schemas/Draining"
                    OutOfMemory: "#/components/schemas/OutOfMemory"
        default:
          $ref: "#/components/responses/Transport"
      x-command: Complete
      x-capability: extract
      x-max-bytes: 1048576
      x-outcomes:
        - StaleBase
        - RetryableConflict
        - Locked
        - Fenced
        - OutcomeUnknown
        - Refused
        - PublicationInProgress
        - SizeLimitExceeded
        - CommandDigestMismatch
        - FormVersionNotRenderable
        - DraftLeaseHeld
        - AtCapacity
        - EnoughReviewers
        - StepLocked
        - StageCompleted
        - ValidationFailed
        - Malformed
        - NotFound
        - Busy
        - StoreUnavailable
        - StoreFull
        - StoreCorrupt
        - ClockDrift
        - LockNotHeld
        - LockUnavailable
        - OutOfMemory
  /v1/projects/{project}/studies/{study}/forms/{form}/session/fix:
    post:
      operationId: fix
      tags:
        - Sessions
      summary: Take over answers another form changed
      description: |-
        A question that stands in two forms is one question: whichever form its author changes it in, the answer is theirs.
        The other form's session keeps what it was saved with, and shows it as `outdated` with its `current` value.

        Fix makes one new version in which the answers named here, and no others, are the current ones. `revision` is the
        `current.revision` the person saw: when the answer has moved on since, the refusal is `StaleBase` with base
        `answers` and both values. The session is incomplete afterwards; a completed version stays in the history.

        | `errors[].code` | what it means |
        |---|---|
        | `notOutdated` | the session holds the current answer already |
        | `notAnswered` | the session holds no answer at this place |
        | `takenBack` | the other form took the answer back: withdraw it here too, or save it again |
        | others | the current answer is not one this session's form takes: change it instead |

        The other refusals are those of Save.

        Needs the role `reviewer`. The body has at most 1 MiB.
      parameters:
        - $ref: "#/components/parameters/Project"
        - $ref: "#/components/parameters/Study"
        - $ref: "#/components/parameters/Form"
        - $ref: "#/components/parameters/IdempotencyKey"
        - $ref: "#/components/parameters/LockToken"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/FixRequest"
            example:
              stage: 4b7d1c80-5e2f-8c3a-b6d9-0f1e2d3c4b5a
              baseVersion: b2c3d4e5-f607-8819-a2b3-c4d5e6f70819
              draft: null
              answers:
                - question: randomised
                  revision: 0718293a-4b5c-8d6e-97f8-091a2b3c4d5e
      responses:
        "200":
          description: It took effect; the receipt.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Cache-Control:
              $ref: "#/components/headers/CacheControl"
            Idempotency-Replayed:
              $ref: "#/components/headers/IdempotencyReplayed"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/SessionReceipt"
              example:
                commandId: 8293a4b5-c6d7-48e9-8f00-112233445566
                stamp: "117203451199488011"
                sessionId: a1b2c3d4-e5f6-8708-9192-a3b4c5d6e7f8
                versionId: 18293a4b-5c6d-8e7f-88f9-0a1b2c3d4e5f
                versionSeq: 2
                state: savedIncomplete
                formVersion: 1
                studyVersion: 5
                draftEtag: 2
                answerCount: 1
                answers:
                  - question: randomised
                    revision: 0718293a-4b5c-8d6e-97f8-091a2b3c4d5e
        "400":
          $ref: "#/components/responses/Malformed"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          description: |-
            - `StaleBase`: Something you built on has changed.
            - `RetryableConflict`: Busy.
            - `Locked`: The study is being updated in bulk.
            - `Fenced`: A definition is changing.
            - `OutcomeUnknown`: Checking whether it landed.
            - `Refused`: Not allowed.
            - `PublicationInProgress`: A publication is running.
            - `SizeLimitExceeded`: Too large.
            - `CommandDigestMismatch`: The Idempotency-Key was used before.
            - `FormVersionNotRenderable`: This form version cannot be shown.
            - `DraftLeaseHeld`: Being edited in another tab.
            - `AtCapacity`: No place left.
            - `EnoughReviewers`: Enough reviewers.
            - `StepLocked`: Not open yet.
            - `StageCompleted`: The stage is completed.
            - `ValidationFailed`: Some answers need attention.
            - `LockNotHeld`: The lock is not held.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Retry-After:
              $ref: "#/components/headers/RetryAfter"
          content:
            application/problem+json:
              schema:
                oneOf:
                  - $ref: "#/components/schemas/StaleBase"
                  - $ref: "#/components/schemas/RetryableConflict"
                  - $ref: "#/components/schemas/Locked"
                  - $ref: "#/components/schemas/Fenced"
                  - $ref: "#/components/schemas/OutcomeUnknown"
                  - $ref: "#/components/schemas/Refused"
                  - $ref: "#/components/schemas/PublicationInProgress"
                  - $ref: "#/components/schemas/SizeLimitExceeded"
                  - $ref: "#/components/schemas/CommandDigestMismatch"
                  - $ref: "#/components/schemas/FormVersionNotRenderable"
                  - $ref: "#/components/schemas/DraftLeaseHeld"
                  - $ref: "#/components/schemas/AtCapacity"
                  - $ref: "#/components/schemas/EnoughReviewers"
                  - $ref: "#/components/schemas/StepLocked"
                  - $ref: "#/components/schemas/StageCompleted"
                  - $ref: "#/components/schemas/ValidationFailed"
                  - $ref: "#/components/schemas/LockNotHeld"
                discriminator:
                  propertyName: outcome
                  mapping:
                    StaleBase: "#/components/schemas/StaleBase"
                    RetryableConflict: "#/components/schemas/RetryableConflict"
                    Locked: "#/components/schemas/Locked"
                    Fenced: "#/components/schemas/Fenced"
                    OutcomeUnknown: "#/components/schemas/OutcomeUnknown"
                    Refused: "#/components/schemas/Refused"
                    PublicationInProgress: "#/components/schemas/PublicationInProgress"
                    SizeLimitExceeded: "#/components/schemas/SizeLimitExceeded"
                    CommandDigestMismatch: "#/components/schemas/CommandDigestMismatch"
                    FormVersionNotRenderable: "#/components/schemas/FormVersionNotRenderable"
                    DraftLeaseHeld: "#/components/schemas/DraftLeaseHeld"
                    AtCapacity: "#/components/schemas/AtCapacity"
                    EnoughReviewers: "#/components/schemas/EnoughReviewers"
                    StepLocked: "#/components/schemas/StepLocked"
                    StageCompleted: "#/components/schemas/StageCompleted"
                    ValidationFailed: "#/components/schemas/ValidationFailed"
                    LockNotHeld: "#/components/schemas/LockNotHeld"
        "413":
          $ref: "#/components/responses/BodyTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "429":
          $ref: "#/components/responses/Busy"
        "503":
          description: |-
            - `StoreUnavailable`: The store is unavailable.
            - `StoreFull`: The store is full.
            - `StoreCorrupt`: A stored record cannot be read.
            - `ClockDrift`: The clock is wrong.
            - `LockUnavailable`: Locking is unavailable.
            - `Draining`: Shutting down.
            - `OutOfMemory`: Out of memory.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Retry-After:
              $ref: "#/components/headers/RetryAfter"
          content:
            application/problem+json:
              schema:
                oneOf:
                  - $ref: "#/components/schemas/StoreUnavailable"
                  - $ref: "#/components/schemas/StoreFull"
                  - $ref: "#/components/schemas/StoreCorrupt"
                  - $ref: "#/components/schemas/ClockDrift"
                  - $ref: "#/components/schemas/LockUnavailable"
                  - $ref: "#/components/schemas/Draining"
                  - $ref: "#/components/schemas/OutOfMemory"
                discriminator:
                  propertyName: outcome
                  mapping:
                    StoreUnavailable: "#/components/schemas/StoreUnavailable"
                    StoreFull: "#/components/schemas/StoreFull"
                    StoreCorrupt: "#/components/schemas/StoreCorrupt"
                    ClockDrift: "#/components/schemas/ClockDrift"
                    LockUnavailable: "#/components/schemas/LockUnavailable"
                    Draining: "#/components/schemas/Draining"
                    OutOfMemory: "#/components/schemas/OutOfMemory"
        default:
          $ref: "#/components/responses/Transport"
      x-command: Fix
      x-capability: extract
      x-max-bytes: 1048576
      x-outcomes:
        - StaleBase
        - RetryableConflict
        - Locked
        - Fenced
        - OutcomeUnknown
        - Refused
        - PublicationInProgress
        - SizeLimitExceeded
        - CommandDigestMismatch
        - FormVersionNotRenderable
        - DraftLeaseHeld
        - AtCapacity
        - EnoughReviewers
        - StepLocked
        - StageCompleted
        - ValidationFailed
        - Malformed
        - NotFound
        - Busy
        - StoreUnavailable
        - StoreFull
        - StoreCorrupt
        - ClockDrift
        - LockNotHeld
        - LockUnavailable
        - OutOfMemory
  /v1/projects/{project}/studies/{study}/forms/{form}/session/duplicate-unit:
    post:
      operationId: duplicateUnit
      tags:
        - Sessions
      summary: Duplicate a unit instance
      description: |-
        Saves a new version with a copy of the instance and every saved answer below it. Nested instances get new ids, and
        references between them follow. Each new answer shows its source as `copiedFrom`. Save the draft first: unsaved
        answers become a conflict copy.

        Needs the role `reviewer`. The body has at most 1 MiB.
      parameters:
        - $ref: "#/components/parameters/Project"
        - $ref: "#/components/parameters/Study"
        - $ref: "#/components/parameters/Form"
        - $ref: "#/components/parameters/IdempotencyKey"
        - $ref: "#/components/parameters/LockToken"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/DuplicateUnitRequest"
            example:
              stage: 4b7d1c80-5e2f-8c3a-b6d9-0f1e2d3c4b5a
              baseVersion: 6b8d0fa2-4c6e-8a13-b579-bdf13579bdf1
              draft: null
              source:
                question: arm
                path:
                  - question: arm
                    element: 1b4e28ba-2fa1-41d2-883f-0016d3cca427
              instanceId: 9f8e7d6c-5b4a-4392-8170-6f5e4d3c2b1a
              name: Aspirin 300 mg
      responses:
        "200":
          description: It took effect; the receipt.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Cache-Control:
              $ref: "#/components/headers/CacheControl"
            Idempotency-Replayed:
              $ref: "#/components/headers/IdempotencyReplayed"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/SessionReceipt"
              example:
                commandId: 2c3d4e5f-6071-4283-94a5-b6c7d8e9f001
                stamp: "117203451199488004"
                sessionId: 7e1a9c30-4b2d-8f6e-a1c3-5d7f9b0e2a4c
                versionId: 3a5c7e90-1b2d-8f46-a8ca-ec0e20426486
                versionSeq: 2
                state: savedIncomplete
                formVersion: 1
                studyVersion: 3
                draftEtag: 2
                answerCount: 2
                answers:
                  - question: arm
                    path:
                      - question: arm
                        element: 9f8e7d6c-5b4a-4392-8170-6f5e4d3c2b1a
                    revision: 5d2e8f10-7a3b-8c4d-9e5f-6a7b8c9d0e1f
        "400":
          $ref: "#/components/responses/Malformed"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          description: |-
            - `StaleBase`: Something you built on has changed.
            - `RetryableConflict`: Busy.
            - `Locked`: The study is being updated in bulk.
            - `Fenced`: A definition is changing.
            - `OutcomeUnknown`: Checking whether it landed.
            - `Refused`: Not allowed.
            - `PublicationInProgress`: A publication is running.
            - `SizeLimitExceeded`: Too large.
            - `CommandDigestMismatch`: The Idempotency-Key was used before.
            - `FormVersionNotRenderable`: This form version cannot be shown.
            - `DraftLeaseHeld`: Being edited in another tab.
            - `AtCapacity`: No place left.
            - `EnoughReviewers`: Enough reviewers.
            - `StepLocked`: Not open yet.
            - `StageCompleted`: The stage is completed.
            - `ValidationFailed`: Some answers need attention.
            - `LockNotHeld`: The lock is not held.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Retry-After:
              $ref: "#/components/headers/RetryAfter"
          content:
            application/problem+json:
              schema:
                oneOf:
                  - $ref: "#/components/schemas/StaleBase"
                  - $ref: "#/components/schemas/RetryableConflict"
                  - $ref: "#/components/schemas/Locked"
                  - $ref: "#/components/schemas/Fenced"
                  - $ref: "#/components/schemas/OutcomeUnknown"
                  - $ref: "#/components/schemas/Refused"
                  - $ref: "#/components/schemas/PublicationInProgress"
                  - $ref: "#/components/schemas/SizeLimitExceeded"
                  - $ref: "#/components/schemas/CommandDigestMismatch"
                  - $ref: "#/components/schemas/FormVersionNotRenderable"
                  - $ref: "#/components/schemas/DraftLeaseHeld"
                  - $ref: "#/components/schemas/AtCapacity"
                  - $ref: "#/components/schemas/EnoughReviewers"
                  - $ref: "#/components/schemas/StepLocked"
                  - $ref: "#/components/schemas/StageCompleted"
                  - $ref: "#/components/schemas/ValidationFailed"
                  - $ref: "#/components/schemas/LockNotHeld"
                discriminator:
                  propertyName: outcome
                  mapping:
                    StaleBase: "#/components/schemas/StaleBase"
                    RetryableConflict: "#/components/schemas/RetryableConflict"
                    Locked: "#/components/schemas/Locked"
                    Fenced: "#/components/schemas/Fenced"
                    OutcomeUnknown: "#/components/schemas/OutcomeUnknown"
                    Refused: "#/components/schemas/Refused"
                    PublicationInProgress: "#/components/schemas/PublicationInProgress"
                    SizeLimitExceeded: "#/components/schemas/SizeLimitExceeded"
                    CommandDigestMismatch: "#/components/schemas/CommandDigestMismatch"
                    FormVersionNotRenderable: "#/components/schemas/FormVersionNotRenderable"
                    DraftLeaseHeld: "#/components/schemas/DraftLeaseHeld"
                    AtCapacity: "#/components/schemas/AtCapacity"
                    EnoughReviewers: "#/components/schemas/EnoughReviewers"
                    StepLocked: "#/components/schemas/StepLocked"
                    StageCompleted: "#/components/schemas/StageCompleted"
                    ValidationFailed: "#/components/schemas/ValidationFailed"
                    LockNotHeld: "#/components/schemas/LockNotHeld"
        "413":
          $ref: "#/components/responses/BodyTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "429":
          $ref: "#/components/responses/Busy"
        "503":
          description: |-
            - `StoreUnavailable`: The store is unavailable.
            - `StoreFull`: The store is full.
            - `StoreCorrupt`: A stored record cannot be read.
            - `ClockDrift`: The clock is wrong.
            - `LockUnavailable`: Locking is unavailable.
            - `Draining`: Shutting down.
            - `OutOfMemory`: Out of memory.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Retry-After:
              $ref: "#/components/headers/RetryAfter"
          content:
            application/problem+json:
              schema:
                oneOf:
                  - $ref: "#/components/schemas/StoreUnavailable"
                  - $ref: "#/components/schemas/StoreFull"
                  - $ref: "#/components/schemas/StoreCorrupt"
                  - $ref: "#/components/schemas/ClockDrift"
                  - $ref: "#/components/schemas/LockUnavailable"
                  - $ref: "#/components/schemas/Draining"
                  - $ref: "#/components/schemas/OutOfMemory"
                discriminator:
                  propertyName: outcome
                  mapping:
                    StoreUnavailable: "#/components/schemas/StoreUnavailable"
                    StoreFull: "#/components/schemas/StoreFull"
                    StoreCorrupt: "#/components/schemas/StoreCorrupt"
                    ClockDrift: "#/components/schemas/ClockDrift"
                    LockUnavailable: "#/components/schemas/LockUnavailable"
                    Draining: "#/components/schemas/Draining"
                    OutOfMemory: "#/components/schemas/OutOfMemory"
        default:
          $ref: "#/components/responses/Transport"
      x-command: DuplicateUnit
      x-capability: extract
      x-max-bytes: 1048576
      x-outcomes:
        - StaleBase
        - RetryableConflict
        - Locked
        - Fenced
        - OutcomeUnknown
        - Refused
        - PublicationInProgress
        - SizeLimitExceeded
        - CommandDigestMismatch
        - FormVersionNotRenderable
        - DraftLeaseHeld
        - AtCapacity
        - EnoughReviewers
        - StepLocked
        - StageCompleted
        - ValidationFailed
        - Malformed
        - NotFound
        - Busy
        - StoreUnavailable
        - StoreFull
        - StoreCorrupt
        - ClockDrift
        - LockNotHeld
        - LockUnavailable
        - OutOfMemory
  /v1/projects/{project}/studies/{study}/forms/{form}/session/upgrade:
    post:
      operationId: upgrade
      tags:
        - Sessions
      summary: Go to the form's published version
      description: |-
        Makes one new version with the same answers on the published version of the form. `formVersion` is the version the
        person was shown as the newest: when it is neither that of the session nor the published one the refusal is
        `StaleBase` with base `formVersion`; when the session is on it already, `alreadyUpgraded`. The session is incomplete
        afterwards: what the new version asks besides is seen when it is completed. The other refusals are those of Save.

        Needs the role `reviewer`. The body has at most 1 MiB.
      parameters:
        - $ref: "#/components/parameters/Project"
        - $ref: "#/components/parameters/Study"
        - $ref: "#/components/parameters/Form"
        - $ref: "#/components/parameters/IdempotencyKey"
        - $ref: "#/components/parameters/LockToken"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/UpgradeRequest"
            example:
              stage: 4b7d1c80-5e2f-8c3a-b6d9-0f1e2d3c4b5a
              baseVersion: b2c3d4e5-f607-8819-a2b3-c4d5e6f70819
              draft: null
              formVersion: 2
      responses:
        "200":
          description: It took effect; the receipt.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Cache-Control:
              $ref: "#/components/headers/CacheControl"
            Idempotency-Replayed:
              $ref: "#/components/headers/IdempotencyReplayed"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/SessionReceipt"
              example:
                commandId: 93a4b5c6-d7e8-49fa-9011-223344556677
                stamp: "117203451199488012"
                sessionId: a1b2c3d4-e5f6-8708-9192-a3b4c5d6e7f8
                versionId: 293a4b5c-6d7e-8f80-990a-1b2c3d4e5f60
                versionSeq: 2
                state: savedIncomplete
                formVersion: 2
                studyVersion: 5
                draftEtag: 2
                answerCount: 1
                answers: []
        "400":
          $ref: "#/components/responses/Malformed"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          description: |-
            - `StaleBase`: Something you built on has changed.
            - `RetryableConflict`: Busy.
            - `Locked`: The study is being updated in bulk.
            - `Fenced`: A definition is changing.
            - `OutcomeUnknown`: Checking whether it landed.
            - `Refused`: Not allowed.
            - `PublicationInProgress`: A publication is running.
            - `SizeLimitExceeded`: Too large.
            - `CommandDigestMismatch`: The Idempotency-Key was used before.
            - `FormVersionNotRenderable`: This form version cannot be shown.
            - `DraftLeaseHeld`: Being edited in another tab.
            - `AtCapacity`: No place left.
            - `EnoughReviewers`: Enough reviewers.
            - `StepLocked`: Not open yet.
            - `StageCompleted`: The stage is completed.
            - `ValidationFailed`: Some answers need attention.
            - `LockNotHeld`: The lock is not held.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Retry-After:
              $ref: "#/components/headers/RetryAfter"
          content:
            application/problem+json:
              schema:
                oneOf:
                  - $ref: "#/components/schemas/StaleBase"
                  - $ref: "#/components/schemas/RetryableConflict"
                  - $ref: "#/components/schemas/Locked"
                  - $ref: "#/components/schemas/Fenced"
                  - $ref: "#/components/schemas/OutcomeUnknown"
                  - $ref: "#/components/schemas/Refused"
                  - $ref: "#/components/schemas/PublicationInProgress"
                  - $ref: "#/components/schemas/SizeLimitExceeded"
                  - $ref: "#/components/schemas/CommandDigestMismatch"
                  - $ref: "#/components/schemas/FormVersionNotRenderable"
                  - $ref: "#/components/schemas/DraftLeaseHeld"
                  - $ref: "#/components/schemas/AtCapacity"
                  - $ref: "#/components/schemas/EnoughReviewers"
                  - $ref: "#/components/schemas/StepLocked"
                  - $ref: "#/components/schemas/StageCompleted"
                  - $ref: "#/components/schemas/ValidationFailed"
                  - $ref: "#/components/schemas/LockNotHeld"
                discriminator:
                  propertyName: outcome
                  mapping:
                    StaleBase: "#/components/schemas/StaleBase"
                    RetryableConflict: "#/components/schemas/RetryableConflict"
                    Locked: "#/components/schemas/Locked"
                    Fenced: "#/components/schemas/Fenced"
                    OutcomeUnknown: "#/components/schemas/OutcomeUnknown"
                    Refused: "#/components/schemas/Refused"
                    PublicationInProgress: "#/components/schemas/PublicationInProgress"
                    SizeLimitExceeded: "#/components/schemas/SizeLimitExceeded"
                    CommandDigestMismatch: "#/components/schemas/CommandDigestMismatch"
                    FormVersionNotRenderable: "#/components/schemas/FormVersionNotRenderable"
                    DraftLeaseHeld: "#/components/schemas/DraftLeaseHeld"
                    AtCapacity: "#/components/schemas/AtCapacity"
                    EnoughReviewers: "#/components/schemas/EnoughReviewers"
                    StepLocked: "#/components/schemas/StepLocked"
                    StageCompleted: "#/components/schemas/StageCompleted"
                    ValidationFailed: "#/components/schemas/ValidationFailed"
                    LockNotHeld: "#/components/schemas/LockNotHeld"
        "413":
          $ref: "#/components/responses/BodyTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "429":
          $ref: "#/components/responses/Busy"
        "503":
          description: |-
            - `StoreUnavailable`: The store is unavailable.
            - `StoreFull`: The store is full.
            - `StoreCorrupt`: A stored record cannot be read.
            - `ClockDrift`: The clock is wrong.
            - `LockUnavailable`: Locking is unavailable.
            - `Draining`: Shutting down.
            - `OutOfMemory`: Out of memory.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Retry-After:
              $ref: "#/components/headers/RetryAfter"
          content:
            application/problem+json:
              schema:
                oneOf:
                  - $ref: "#/components/schemas/StoreUnavailable"
                  - $ref: "#/components/schemas/StoreFull"
                  - $ref: "#/components/schemas/StoreCorrupt"
                  - $ref: "#/components/schemas/ClockDrift"
                  - $ref: "#/components/schemas/LockUnavailable"
                  - $ref: "#/components/schemas/Draining"
                  - $ref: "#/components/schemas/OutOfMemory"
                discriminator:
                  propertyName: outcome
                  mapping:
                    StoreUnavailable: "#/components/schemas/StoreUnavailable"
                    StoreFull: "#/components/schemas/StoreFull"
                    StoreCorrupt: "#/components/schemas/StoreCorrupt"
                    ClockDrift: "#/components/schemas/ClockDrift"
                    LockUnavailable: "#/components/schemas/LockUnavailable"
                    Draining: "#/components/schemas/Draining"
                    OutOfMemory: "#/components/schemas/OutOfMemory"
        default:
          $ref: "#/components/responses/Transport"
      x-command: Upgrade
      x-capability: extract
      x-max-bytes: 1048576
      x-outcomes:
        - StaleBase
        - RetryableConflict
        - Locked
        - Fenced
        - OutcomeUnknown
        - Refused
        - PublicationInProgress
        - SizeLimitExceeded
        - CommandDigestMismatch
        - FormVersionNotRenderable
        - DraftLeaseHeld
        - AtCapacity
        - EnoughReviewers
        - StepLocked
        - StageCompleted
        - ValidationFailed
        - Malformed
        - NotFound
        - Busy
        - StoreUnavailable
        - StoreFull
        - StoreCorrupt
        - ClockDrift
        - LockNotHeld
        - LockUnavailable
        - OutOfMemory
  /v1/projects/{project}/studies/{study}/forms/{form}/session/withdraw:
    post:
      operationId: withdraw
      tags:
        - Sessions
      summary: Withdraw from a study's form
      description: |-
        Frees the caller's place for somebody else. Nothing is deleted: the answers stay in the history, and a later Save
        goes on from them if a place is free.

        Needs the role `reviewer`. The body has at most 1 MiB.
      parameters:
        - $ref: "#/components/parameters/Project"
        - $ref: "#/components/parameters/Study"
        - $ref: "#/components/parameters/Form"
        - $ref: "#/components/parameters/IdempotencyKey"
        - $ref: "#/components/parameters/LockToken"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/WithdrawRequest"
            example:
              stage: 4b7d1c80-5e2f-8c3a-b6d9-0f1e2d3c4b5a
              baseVersion: d4e5f607-1829-8a3b-84d5-e6f708192a3b
              draft: null
      responses:
        "200":
          description: It took effect; the receipt.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Cache-Control:
              $ref: "#/components/headers/CacheControl"
            Idempotency-Replayed:
              $ref: "#/components/headers/IdempotencyReplayed"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/SessionReceipt"
              example:
                commandId: 60718293-a4b5-46c7-98e9-f00112233445
                stamp: "117203451199488008"
                sessionId: a1b2c3d4-e5f6-8708-9192-a3b4c5d6e7f8
                versionId: f6071829-3a4b-8c5d-a6f7-08192a3b4c5d
                versionSeq: 3
                state: withdrawn
                formVersion: 1
                studyVersion: 4
                draftEtag: 3
                answerCount: 2
                answers: []
        "400":
          $ref: "#/components/responses/Malformed"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          description: |-
            - `StaleBase`: Something you built on has changed.
            - `RetryableConflict`: Busy.
            - `Locked`: The study is being updated in bulk.
            - `Fenced`: A definition is changing.
            - `OutcomeUnknown`: Checking whether it landed.
            - `Refused`: Not allowed.
            - `SizeLimitExceeded`: Too large.
            - `CommandDigestMismatch`: The Idempotency-Key was used before.
            - `DraftLeaseHeld`: Being edited in another tab.
            - `StageCompleted`: The stage is completed.
            - `ValidationFailed`: Some answers need attention.
            - `LockNotHeld`: The lock is not held.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Retry-After:
              $ref: "#/components/headers/RetryAfter"
          content:
            application/problem+json:
              schema:
                oneOf:
                  - $ref: "#/components/schemas/StaleBase"
                  - $ref: "#/components/schemas/RetryableConflict"
                  - $ref: "#/components/schemas/Locked"
                  - $ref: "#/components/schemas/Fenced"
                  - $ref: "#/components/schemas/OutcomeUnknown"
                  - $ref: "#/components/schemas/Refused"
                  - $ref: "#/components/schemas/SizeLimitExceeded"
                  - $ref: "#/components/schemas/CommandDigestMismatch"
                  - $ref: "#/components/schemas/DraftLeaseHeld"
                  - $ref: "#/components/schemas/StageCompleted"
                  - $ref: "#/components/schemas/ValidationFailed"
                  - $ref: "#/components/schemas/LockNotHeld"
                discriminator:
                  propertyName: outcome
                  mapping:
                    StaleBase: "#/components/schemas/StaleBase"
                    RetryableConflict: "#/components/schemas/RetryableConflict"
                    Locked: "#/components/schemas/Locked"
                    Fenced: "#/components/schemas/Fenced"
                    OutcomeUnknown: "#/components/schemas/OutcomeUnknown"
                    Refused: "#/components/schemas/Refused"
                    SizeLimitExceeded: "#/components/schemas/SizeLimitExceeded"
                    CommandDigestMismatch: "#/components/schemas/CommandDigestMismatch"
                    DraftLeaseHeld: "#/components/schemas/DraftLeaseHeld"
                    StageCompleted: "#/components/schemas/StageCompleted"
                    ValidationFailed: "#/components/schemas/ValidationFailed"
                    LockNotHeld: "#/components/schemas/LockNotHeld"
        "413":
          $ref: "#/components/responses/BodyTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "429":
          $ref: "#/components/responses/Busy"
        "503":
          description: |-
            - `StoreUnavailable`: The store is unavailable.
            - `StoreFull`: The store is full.
            - `StoreCorrupt`: A stored record cannot be read.
            - `ClockDrift`: The clock is wrong.
            - `LockUnavailable`: Locking is unavailable.
            - `Draining`: Shutting down.
            - `OutOfMemory`: Out of memory.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Retry-After:
              $ref: "#/components/headers/RetryAfter"
          content:
            application/problem+json:
              schema:
                oneOf:
                  - $ref: "#/components/schemas/StoreUnavailable"
                  - $ref: "#/components/schemas/StoreFull"
                  - $ref: "#/components/schemas/StoreCorrupt"
                  - $ref: "#/components/schemas/ClockDrift"
                  - $ref: "#/components/schemas/LockUnavailable"
                  - $ref: "#/components/schemas/Draining"
                  - $ref: "#/components/schemas/OutOfMemory"
                discriminator:
                  propertyName: outcome
                  mapping:
                    StoreUnavailable: "#/components/schemas/StoreUnavailable"
                    StoreFull: "#/components/schemas/StoreFull"
                    StoreCorrupt: "#/components/schemas/StoreCorrupt"
                    ClockDrift: "#/components/schemas/ClockDrift"
                    LockUnavailable: "#/components/schemas/LockUnavailable"
                    Draining: "#/components/schemas/Draining"
                    OutOfMemory: "#/components/schemas/OutOfMemory"
        default:
          $ref: "#/components/responses/Transport"
      x-command: Withdraw
      x-capability: extract
      x-max-bytes: 1048576
      x-outcomes:
        - StaleBase
        - RetryableConflict
        - Locked
        - Fenced
        - OutcomeUnknown
        - Refused
        - SizeLimitExceeded
        - CommandDigestMismatch
        - DraftLeaseHeld
        - StageCompleted
        - ValidationFailed
        - Malformed
        - NotFound
        - Busy
        - StoreUnavailable
        - StoreFull
        - StoreCorrupt
        - ClockDrift
        - LockNotHeld
        - LockUnavailable
        - OutOfMemory
  /v1/projects/{project}/studies/{study}/forms/{form}/reviewers/{investigator}/release:
    post:
      operationId: releasePlace
      tags:
        - Sessions
      summary: Free a reviewer's place
      description: |-
        For an administrator, when a reviewer has left a study unfinished and others are told `AtCapacity`: the reviewer's
        session is withdrawn, as if they had done it. Nothing is deleted, what they were typing is kept, and the history says who
        did it. A completed review leaves the exports with its place, and only its author can bring it back.

        Needs the role `admin`. The body has at most 1 MiB.
      parameters:
        - $ref: "#/components/parameters/Project"
        - $ref: "#/components/parameters/Study"
        - $ref: "#/components/parameters/Form"
        - $ref: "#/components/parameters/Investigator"
        - $ref: "#/components/parameters/IdempotencyKey"
        - $ref: "#/components/parameters/LockToken"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/ReleasePlaceRequest"
            example:
              baseVersion: d4e5f607-1829-8a3b-84d5-e6f708192a3b
      responses:
        "200":
          description: It took effect; the receipt.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Cache-Control:
              $ref: "#/components/headers/CacheControl"
            Idempotency-Replayed:
              $ref: "#/components/headers/IdempotencyReplayed"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/SessionReceipt"
              example:
                commandId: 60718293-a4b5-46c7-98e9-f00112233447
                stamp: "117203451199488009"
                sessionId: a1b2c3d4-e5f6-8708-9192-a3b4c5d6e7f8
                versionId: f6071829-3a4b-8c5d-a6f7-08192a3b4c5d
                versionSeq: 3
                state: withdrawn
                formVersion: 1
                studyVersion: 4
                draftEtag: 3
                answerCount: 2
                answers: []
        "400":
          $ref: "#/components/responses/Malformed"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          description: |-
            - `StaleBase`: Something you built on has changed.
            - `RetryableConflict`: Busy.
            - `Locked`: The study is being updated in bulk.
            - `Fenced`: A definition is changing.
            - `OutcomeUnknown`: Checking whether it landed.
            - `Refused`: Not allowed.
            - `SizeLimitExceeded`: Too large.
            - `CommandDigestMismatch`: The Idempotency-Key was used before.
            - `DraftLeaseHeld`: Being edited in another tab.
            - `StageCompleted`: The stage is completed.
            - `ValidationFailed`: Some answers need attention.
            - `LockNotHeld`: The lock is not held.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Retry-After:
              $ref: "#/components/headers/RetryAfter"
          content:
            application/problem+json:
              schema:
                oneOf:
                  - $ref: "#/components/schemas/StaleBase"
                  - $ref: "#/components/schemas/RetryableConflict"
                  - $ref: "#/components/schemas/Locked"
                  - $ref: "#/components/schemas/Fenced"
                  - $ref: "#/components/schemas/OutcomeUnknown"
                  - $ref: "#/components/schemas/Refused"
                  - $ref: "#/components/schemas/SizeLimitExceeded"
                  - $ref: "#/components/schemas/CommandDigestMismatch"
                  - $ref: "#/components/schemas/DraftLeaseHeld"
                  - $ref: "#/components/schemas/StageCompleted"
                  - $ref: "#/components/schemas/ValidationFailed"
                  - $ref: "#/components/schemas/LockNotHeld"
                discriminator:
                  propertyName: outcome
                  mapping:
                    StaleBase: "#/components/schemas/StaleBase"
                    RetryableConflict: "#/components/schemas/RetryableConflict"
                    Locked: "#/components/schemas/Locked"
                    Fenced: "#/components/schemas/Fenced"
                    OutcomeUnknown: "#/components/schemas/OutcomeUnknown"
                    Refused: "#/components/schemas/Refused"
                    SizeLimitExceeded: "#/components/schemas/SizeLimitExceeded"
                    CommandDigestMismatch: "#/components/schemas/CommandDigestMismatch"
                    DraftLeaseHeld: "#/components/schemas/DraftLeaseHeld"
                    StageCompleted: "#/components/schemas/StageCompleted"
                    ValidationFailed: "#/components/schemas/ValidationFailed"
                    LockNotHeld: "#/components/schemas/LockNotHeld"
        "413":
          $ref: "#/components/responses/BodyTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "429":
          $ref: "#/components/responses/Busy"
        "503":
          description: |-
            - `StoreUnavailable`: The store is unavailable.
            - `StoreFull`: The store is full.
            - `StoreCorrupt`: A stored record cannot be read.
            - `ClockDrift`: The clock is wrong.
            - `LockUnavailable`: Locking is unavailable.
            - `Draining`: Shutting down.
            - `OutOfMemory`: Out of memory.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Retry-After:
              $ref: "#/components/headers/RetryAfter"
          content:
            application/problem+json:
              schema:
                oneOf:
                  - $ref: "#/components/schemas/StoreUnavailable"
                  - $ref: "#/components/schemas/StoreFull"
                  - $ref: "#/components/schemas/StoreCorrupt"
                  - $ref: "#/components/schemas/ClockDrift"
                  - $ref: "#/components/schemas/LockUnavailable"
                  - $ref: "#/components/schemas/Draining"
                  - $ref: "#/components/schemas/OutOfMemory"
                discriminator:
                  propertyName: outcome
                  mapping:
                    StoreUnavailable: "#/components/schemas/StoreUnavailable"
                    StoreFull: "#/components/schemas/StoreFull"
                    StoreCorrupt: "#/components/schemas/StoreCorrupt"
                    ClockDrift: "#/components/schemas/ClockDrift"
                    LockUnavailable: "#/components/schemas/LockUnavailable"
                    Draining: "#/components/schemas/Draining"
                    OutOfMemory: "#/components/schemas/OutOfMemory"
        default:
          $ref: "#/components/responses/Transport"
      x-command: ReleasePlace
      x-capability: administer
      x-max-bytes: 1048576
      x-outcomes:
        - StaleBase
        - RetryableConflict
        - Locked
        - Fenced
        - OutcomeUnknown
        - Refused
        - SizeLimitExceeded
        - CommandDigestMismatch
        - DraftLeaseHeld
        - StageCompleted
        - ValidationFailed
        - Malformed
        - NotFound
        - Busy
        - StoreUnavailable
        - StoreFull
        - StoreCorrupt
        - ClockDrift
        - LockNotHeld
        - LockUnavailable
        - OutOfMemory
  /v1/projects/{project}/studies/{study}/forms/{form}/session/exposures:
    post:
      operationId: recordExposures
      tags:
        - Sessions
      summary: Tell late what the reviewer was shown
      description: |-
        Revisions of others that the reviewer was shown before `version` of their session was saved, and that its request did
        not name: another tab showed them, or their event came late. Each is recorded once for the version, however often it
        is told. Only for versions of one's own session, and revisions of this study. It changes no answer and no version, so
        it is taken whatever the state of the study and its stages; from then on the version is `informed`.

        Needs the role `reviewer`. The body has at most 1 MiB.
      parameters:
        - $ref: "#/components/parameters/Project"
        - $ref: "#/components/parameters/Study"
        - $ref: "#/components/parameters/Form"
        - $ref: "#/components/parameters/IdempotencyKey"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/RecordExposuresRequest"
            example:
              version: b2c3d4e5-f607-8819-a2b3-c4d5e6f70819
              revisions:
                - 3a4b5c6d-7e8f-8091-8a1b-2c3d4e5f6071
      responses:
        "200":
          description: It took effect; the receipt.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Cache-Control:
              $ref: "#/components/headers/CacheControl"
            Idempotency-Replayed:
              $ref: "#/components/headers/IdempotencyReplayed"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ExposuresReceipt"
              example:
                commandId: a4b5c6d7-e8f9-4a0b-8122-334455667788
                stamp: "117203451199488013"
                versionId: b2c3d4e5-f607-8819-a2b3-c4d5e6f70819
                recorded: 1
        "400":
          $ref: "#/components/responses/Malformed"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          description: |-
            - `RetryableConflict`: Busy.
            - `OutcomeUnknown`: Checking whether it landed.
            - `Refused`: Not allowed.
            - `SizeLimitExceeded`: Too large.
            - `CommandDigestMismatch`: The Idempotency-Key was used before.
            - `ValidationFailed`: Some answers need attention.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Retry-After:
              $ref: "#/components/headers/RetryAfter"
          content:
            application/problem+json:
              schema:
                oneOf:
                  - $ref: "#/components/schemas/RetryableConflict"
                  - $ref: "#/components/schemas/OutcomeUnknown"
                  - $ref: "#/components/schemas/Refused"
                  - $ref: "#/components/schemas/SizeLimitExceeded"
                  - $ref: "#/components/schemas/CommandDigestMismatch"
                  - $ref: "#/components/schemas/ValidationFailed"
                discriminator:
                  propertyName: outcome
                  mapping:
                    RetryableConflict: "#/components/schemas/RetryableConflict"
                    OutcomeUnknown: "#/components/schemas/OutcomeUnknown"
                    Refused: "#/components/schemas/Refused"
                    SizeLimitExceeded: "#/components/schemas/SizeLimitExceeded"
                    CommandDigestMismatch: "#/components/schemas/CommandDigestMismatch"
                    ValidationFailed: "#/components/schemas/ValidationFailed"
        "413":
          $ref: "#/components/responses/BodyTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "429":
          $ref: "#/components/responses/Busy"
        "503":
          $ref: "#/components/responses/UnavailableToWrite"
        default:
          $ref: "#/components/responses/Transport"
      x-command: RecordExposures
      x-capability: extract
      x-max-bytes: 1048576
      x-outcomes:
        - RetryableConflict
        - OutcomeUnknown
        - Refused
        - SizeLimitExceeded
        - CommandDigestMismatch
        - ValidationFailed
        - Malformed
        - NotFound
        - StoreUnavailable
        - StoreFull
        - StoreCorrupt
        - ClockDrift
        - OutOfMemory
  /v1/projects/{project}/studies/{study}/forms/{form}/session:
    get:
      operationId: getSession
      tags:
        - Sessions
      summary: Read one's own session
      description: |-
        As it stands, with all answers. An answer that another form of the same author changed since is `outdated` and has
        what it is now beside it, in `current`; Fix takes that over. Without `current` it was taken back there: withdraw it here
        too, or save it again. 404 when the caller has not worked on this study's form.

        Any role in the project may do this.
      parameters:
        - $ref: "#/components/parameters/Project"
        - $ref: "#/components/parameters/Study"
        - $ref: "#/components/parameters/Form"
        - $ref: "#/components/parameters/IfNoneMatch"
      responses:
        "200":
          description: What is there.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Cache-Control:
              $ref: "#/components/headers/CacheControl"
            ETag:
              $ref: "#/components/headers/ETag"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/SessionView"
              example:
                sessionId: a1b2c3d4-e5f6-8708-9192-a3b4c5d6e7f8
                studyId: d1c2b3a4-9586-8776-a594-b3c2d1e0f011
                formId: 8c1f7b60-2c55-8a7f-a1d2-6a4a0e0c5b13
                reviewerId: 9b2f4c1e-7a3d-4a64-8f0c-2d1c4e5f6a7b
                versionId: b2c3d4e5-f607-8819-a2b3-c4d5e6f70819
                versionSeq: 1
                state: savedIncomplete
                formVersion: 1
                stamp: "117203451199488006"
                exposureClass: independent
                draftEtag: 1
                answers:
                  - question: randomised
                    value: true
                    revision: c3d4e5f6-0718-892a-b3c4-d5e6f708192a
                    outdated: true
                    current:
                      revision: 0718293a-4b5c-8d6e-97f8-091a2b3c4d5e
                      value: false
                      notes: Methods, p. 4
        "304":
          $ref: "#/components/responses/NotModified"
        "400":
          $ref: "#/components/responses/Malformed"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          description: |-
            - `RetryableConflict`: Busy.
            - `Refused`: Not allowed.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Retry-After:
              $ref: "#/components/headers/RetryAfter"
          content:
            application/problem+json:
              schema:
                oneOf:
                  - $ref: "#/components/schemas/RetryableConflict"
                  - $ref: "#/components/schemas/Refused"
                discriminator:
                  propertyName: outcome
                  mapping:
                    RetryableConflict: "#/components/schemas/RetryableConflict"
                    Refused: "#/components/schemas/Refused"
        "413":
          $ref: "#/components/responses/BodyTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "429":
          $ref: "#/components/responses/Busy"
        "503":
          $ref: "#/components/responses/UnavailableToRead"
        default:
          $ref: "#/components/responses/Transport"
      x-command: GetSession
      x-capability: read
      x-outcomes:
        - RetryableConflict
        - Refused
        - Malformed
        - NotFound
        - StoreUnavailable
        - StoreCorrupt
        - OutOfMemory
  /v1/projects/{project}/studies/{study}/forms/{form}/session/versions:
    get:
      operationId: listSessionVersions
      tags:
        - Sessions
      summary: List the versions of one's session
      description: |-
        Oldest first. 404 when the caller has not worked on this study's form.

        Any role in the project may do this.
      parameters:
        - $ref: "#/components/parameters/Project"
        - $ref: "#/components/parameters/Study"
        - $ref: "#/components/parameters/Form"
        - $ref: "#/components/parameters/Limit"
        - $ref: "#/components/parameters/Cursor"
        - $ref: "#/components/parameters/IfNoneMatch"
      responses:
        "200":
          description: What is there.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Cache-Control:
              $ref: "#/components/headers/CacheControl"
            ETag:
              $ref: "#/components/headers/ETag"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/SessionVersionPage"
              example:
                items:
                  - versionId: b2c3d4e5-f607-8819-a2b3-c4d5e6f70819
                    versionSeq: 1
                    kind: Save
                    state: savedIncomplete
                    formVersion: 1
                    commandId: 4e5f6071-8293-44a5-b6c7-d8e9f0011223
                    stamp: "117203451199488006"
                    savedAt: 2026-03-01T11:00:00.000Z
                    answerCount: 1
                    changedCount: 1
                    exposureClass: independent
                next: null
        "304":
          $ref: "#/components/responses/NotModified"
        "400":
          $ref: "#/components/responses/Malformed"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          description: |-
            - `RetryableConflict`: Busy.
            - `Refused`: Not allowed.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Retry-After:
              $ref: "#/components/headers/RetryAfter"
          content:
            application/problem+json:
              schema:
                oneOf:
                  - $ref: "#/components/schemas/RetryableConflict"
                  - $ref: "#/components/schemas/Refused"
                discriminator:
                  propertyName: outcome
                  mapping:
                    RetryableConflict: "#/components/schemas/RetryableConflict"
                    Refused: "#/components/schemas/Refused"
        "413":
          $ref: "#/components/responses/BodyTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "429":
          $ref: "#/components/responses/Busy"
        "503":
          $ref: "#/components/responses/UnavailableToRead"
        default:
          $ref: "#/components/responses/Transport"
      x-command: ListSessionVersions
      x-capability: read
      x-outcomes:
        - RetryableConflict
        - Refused
        - Malformed
        - NotFound
        - StoreUnavailable
        - StoreCorrupt
        - OutOfMemory
  /v1/projects/{project}/studies/{study}/forms/{form}/session/versions/{version}:
    get:
      operationId: getSessionVersion
      tags:
        - Sessions
      summary: Read one version of one's session
      description: |-
        Whole, with all its answers. It never changes; its exposure class may, and is in the list of versions.

        Any role in the project may do this.
      parameters:
        - $ref: "#/components/parameters/Project"
        - $ref: "#/components/parameters/Study"
        - $ref: "#/components/parameters/Form"
        - $ref: "#/components/parameters/Version"
        - $ref: "#/components/parameters/IfNoneMatch"
      responses:
        "200":
          description: What is there.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Cache-Control:
              $ref: "#/components/headers/CacheControl"
            ETag:
              $ref: "#/components/headers/ETag"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/SessionVersionView"
              example:
                versionId: b2c3d4e5-f607-8819-a2b3-c4d5e6f70819
                baseVersionId: null
                versionSeq: 1
                kind: Save
                formVersion: 1
                commandId: 4e5f6071-8293-44a5-b6c7-d8e9f0011223
                stamp: "117203451199488006"
                savedAt: 2026-03-01T11:00:00.000Z
                answers:
                  - question: randomised
                    value: true
                    revision: c3d4e5f6-0718-892a-b3c4-d5e6f708192a
        "304":
          $ref: "#/components/responses/NotModified"
        "400":
          $ref: "#/components/responses/Malformed"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          description: |-
            - `RetryableConflict`: Busy.
            - `Refused`: Not allowed.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Retry-After:
              $ref: "#/components/headers/RetryAfter"
          content:
            application/problem+json:
              schema:
                oneOf:
                  - $ref: "#/components/schemas/RetryableConflict"
                  - $ref: "#/components/schemas/Refused"
                discriminator:
                  propertyName: outcome
                  mapping:
                    RetryableConflict: "#/components/schemas/RetryableConflict"
                    Refused: "#/components/schemas/Refused"
        "413":
          $ref: "#/components/responses/BodyTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "429":
          $ref: "#/components/responses/Busy"
        "503":
          $ref: "#/components/responses/UnavailableToRead"
        default:
          $ref: "#/components/responses/Transport"
      x-command: GetSessionVersion
      x-capability: read
      x-outcomes:
        - RetryableConflict
        - Refused
        - Malformed
        - NotFound
        - StoreUnavailable
        - StoreCorrupt
        - OutOfMemory
  /v1/projects/{project}/studies/{study}/forms/{form}/session/versions/{version}/changes:
    get:
      operationId: getSessionChanges
      tags:
        - Sessions
      summary: Read what one version of one's session changed
      description: |-
        Against the version it was made from, place by place: what was there before, what is there after. An answer that was
        taken back has no `after`, a first one no `before`. It never changes.

        Any role in the project may do this.
      parameters:
        - $ref: "#/components/parameters/Project"
        - $ref: "#/components/parameters/Study"
        - $ref: "#/components/parameters/Form"
        - $ref: "#/components/parameters/Version"
        - $ref: "#/components/parameters/IfNoneMatch"
      responses:
        "200":
          description: What is there.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Cache-Control:
              $ref: "#/components/headers/CacheControl"
            ETag:
              $ref: "#/components/headers/ETag"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/SessionChangesView"
              example:
                versionId: d4e5f607-1829-8a3b-84d5-e6f708192a3b
                baseVersionId: b2c3d4e5-f607-8819-a2b3-c4d5e6f70819
                kind: Complete
                stamp: "117203451199488007"
                changes:
                  - question: blinding
                    before: null
                    after:
                      revision: e5f60718-293a-8b4c-95e6-f708192a3b4c
                      value: double
                      notes: Methods, p. 3
        "304":
          $ref: "#/components/responses/NotModified"
        "400":
          $ref: "#/components/responses/Malformed"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          description: |-
            - `RetryableConflict`: Busy.
            - `Refused`: Not allowed.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Retry-After:
              $ref: "#/components/headers/RetryAfter"
          content:
            application/problem+json:
              schema:
                oneOf:
                  - $ref: "#/components/schemas/RetryableConflict"
                  - $ref: "#/components/schemas/Refused"
                discriminator:
                  propertyName: outcome
                  mapping:
                    RetryableConflict: "#/components/schemas/RetryableConflict"
                    Refused: "#/components/schemas/Refused"
        "413":
          $ref: "#/components/responses/BodyTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "429":
          $ref: "#/components/responses/Busy"
        "503":
          $ref: "#/components/responses/UnavailableToRead"
        default:
          $ref: "#/components/responses/Transport"
      x-command: GetSessionChanges
      x-capability: read
      x-outcomes:
        - RetryableConflict
        - Refused
        - Malformed
        - NotFound
        - StoreUnavailable
        - StoreCorrupt
        - OutOfMemory
  /v1/projects/{project}/sessions/{session}:
    get:
      operationId: getSessionById
      tags:
        - Sessions
      summary: Read any session
      description: |-
        One's own, or another reviewer's for who may see others (`admin`, `reconciler`); the ids are in the study's history.
        404 for everybody else, as for a session that is not there.

        Any role in the project may do this.
      parameters:
        - $ref: "#/components/parameters/Project"
        - $ref: "#/components/parameters/Session"
        - $ref: "#/components/parameters/IfNoneMatch"
      responses:
        "200":
          description: What is there.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Cache-Control:
              $ref: "#/components/headers/CacheControl"
            ETag:
              $ref: "#/components/headers/ETag"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/SessionView"
              example:
                sessionId: a1b2c3d4-e5f6-8708-9192-a3b4c5d6e7f8
                studyId: d1c2b3a4-9586-8776-a594-b3c2d1e0f011
                formId: 8c1f7b60-2c55-8a7f-a1d2-6a4a0e0c5b13
                reviewerId: 9b2f4c1e-7a3d-4a64-8f0c-2d1c4e5f6a7b
                versionId: b2c3d4e5-f607-8819-a2b3-c4d5e6f70819
                versionSeq: 1
                state: savedIncomplete
                formVersion: 1
                stamp: "117203451199488006"
                exposureClass: independent
                draftEtag: 1
                answers:
                  - question: randomised
                    value: true
                    revision: c3d4e5f6-0718-892a-b3c4-d5e6f708192a
                    outdated: true
                    current:
                      revision: 0718293a-4b5c-8d6e-97f8-091a2b3c4d5e
                      value: false
                      notes: Methods, p. 4
        "304":
          $ref: "#/components/responses/NotModified"
        "400":
          $ref: "#/components/responses/Malformed"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          description: |-
            - `RetryableConflict`: Busy.
            - `Refused`: Not allowed.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Retry-After:
              $ref: "#/components/headers/RetryAfter"
          content:
            application/problem+json:
              schema:
                oneOf:
                  - $ref: "#/components/schemas/RetryableConflict"
                  - $ref: "#/components/schemas/Refused"
                discriminator:
                  propertyName: outcome
                  mapping:
                    RetryableConflict: "#/components/schemas/RetryableConflict"
                    Refused: "#/components/schemas/Refused"
        "413":
          $ref: "#/components/responses/BodyTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "429":
          $ref: "#/components/responses/Busy"
        "503":
          $ref: "#/components/responses/UnavailableToRead"
        default:
          $ref: "#/components/responses/Transport"
      x-command: GetSessionById
      x-capability: read
      x-outcomes:
        - RetryableConflict
        - Refused
        - Malformed
        - NotFound
        - StoreUnavailable
        - StoreCorrupt
        - OutOfMemory
  /v1/projects/{project}/sessions/{session}/versions:
    get:
      operationId: listSessionVersionsById
      tags:
        - Sessions
      summary: List the versions of any session
      description: |-
        Oldest first; for whom as in reading the session.

        Any role in the project may do this.
      parameters:
        - $ref: "#/components/parameters/Project"
        - $ref: "#/components/parameters/Session"
        - $ref: "#/components/parameters/Limit"
        - $ref: "#/components/parameters/Cursor"
        - $ref: "#/components/parameters/IfNoneMatch"
      responses:
        "200":
          description: What is there.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Cache-Control:
              $ref: "#/components/headers/CacheControl"
            ETag:
              $ref: "#/components/headers/ETag"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/SessionVersionPage"
              example:
                items:
                  - versionId: b2c3d4e5-f607-8819-a2b3-c4d5e6f70819
                    versionSeq: 1
                    kind: Save
                    state: savedIncomplete
                    formVersion: 1
                    commandId: 4e5f6071-8293-44a5-b6c7-d8e9f0011223
                    stamp: "117203451199488006"
                    savedAt: 2026-03-01T11:00:00.000Z
                    answerCount: 1
                    changedCount: 1
                    exposureClass: independent
                next: null
        "304":
          $ref: "#/components/responses/NotModified"
        "400":
          $ref: "#/components/responses/Malformed"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          description: |-
            - `RetryableConflict`: Busy.
            - `Refused`: Not allowed.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Retry-After:
              $ref: "#/components/headers/RetryAfter"
          content:
            application/problem+json:
              schema:
                oneOf:
                  - $ref: "#/components/schemas/RetryableConflict"
                  - $ref: "#/components/schemas/Refused"
                discriminator:
                  propertyName: outcome
                  mapping:
                    RetryableConflict: "#/components/schemas/RetryableConflict"
                    Refused: "#/components/schemas/Refused"
        "413":
          $ref: "#/components/responses/BodyTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "429":
          $ref: "#/components/responses/Busy"
        "503":
          $ref: "#/components/responses/UnavailableToRead"
        default:
          $ref: "#/components/responses/Transport"
      x-command: ListSessionVersionsById
      x-capability: read
      x-outcomes:
        - RetryableConflict
        - Refused
        - Malformed
        - NotFound
        - StoreUnavailable
        - StoreCorrupt
        - OutOfMemory
  /v1/projects/{project}/sessions/{session}/versions/{version}:
    get:
      operationId: getSessionVersionById
      tags:
        - Sessions
      summary: Read one version of any session
      description: |-
        Whole, with all its answers; for whom as in reading the session. It never changes.

        Any role in the project may do this.
      parameters:
        - $ref: "#/components/parameters/Project"
        - $ref: "#/components/parameters/Session"
        - $ref: "#/components/parameters/Version"
        - $ref: "#/components/parameters/IfNoneMatch"
      responses:
        "200":
          description: What is there.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Cache-Control:
              $ref: "#/components/headers/CacheControl"
            ETag:
              $ref: "#/components/headers/ETag"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/SessionVersionView"
              example:
                versionId: b2c3d4e5-f607-8819-a2b3-c4d5e6f70819
                baseVersionId: null
                versionSeq: 1
                kind: Save
                formVersion: 1
                commandId: 4e5f6071-8293-44a5-b6c7-d8e9f0011223
                stamp: "117203451199488006"
                savedAt: 2026-03-01T11:00:00.000Z
                answers:
                  - question: randomised
                    value: true
                    revision: c3d4e5f6-0718-892a-b3c4-d5e6f708192a
        "304":
          $ref: "#/components/responses/NotModified"
        "400":
          $ref: "#/components/responses/Malformed"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          description: |-
            - `RetryableConflict`: Busy.
            - `Refused`: Not allowed.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Retry-After:
              $ref: "#/components/headers/RetryAfter"
          content:
            application/problem+json:
              schema:
                oneOf:
                  - $ref: "#/components/schemas/RetryableConflict"
                  - $ref: "#/components/schemas/Refused"
                discriminator:
                  propertyName: outcome
                  mapping:
                    RetryableConflict: "#/components/schemas/RetryableConflict"
                    Refused: "#/components/schemas/Refused"
        "413":
          $ref: "#/components/responses/BodyTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "429":
          $ref: "#/components/responses/Busy"
        "503":
          $ref: "#/components/responses/UnavailableToRead"
        default:
          $ref: "#/components/responses/Transport"
      x-command: GetSessionVersionById
      x-capability: read
      x-outcomes:
        - RetryableConflict
        - Refused
        - Malformed
        - NotFound
        - StoreUnavailable
        - StoreCorrupt
        - OutOfMemory
  /v1/projects/{project}/sessions/{session}/versions/{version}/changes:
    get:
      operationId: getSessionChangesById
      tags:
        - Sessions
      summary: Read what one version of any session changed
      description: |-
        Place by place; for whom as in reading the session. It never changes.

        Any role in the project may do this.
      parameters:
        - $ref: "#/components/parameters/Project"
        - $ref: "#/components/parameters/Session"
        - $ref: "#/components/parameters/Version"
        - $ref: "#/components/parameters/IfNoneMatch"
      responses:
        "200":
          description: What is there.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Cache-Control:
              $ref: "#/components/headers/CacheControl"
            ETag:
              $ref: "#/components/headers/ETag"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/SessionChangesView"
              example:
                versionId: d4e5f607-1829-8a3b-84d5-e6f708192a3b
                baseVersionId: b2c3d4e5-f607-8819-a2b3-c4d5e6f70819
                kind: Complete
                stamp: "117203451199488007"
                changes:
                  - question: blinding
                    before: null
                    after:
                      revision: e5f60718-293a-8b4c-95e6-f708192a3b4c
                      value: double
                      notes: Methods, p. 3
        "304":
          $ref: "#/components/responses/NotModified"
        "400":
          $ref: "#/components/responses/Malformed"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          description: |-
            - `RetryableConflict`: Busy.
            - `Refused`: Not allowed.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Retry-After:
              $ref: "#/components/headers/RetryAfter"
          content:
            application/problem+json:
              schema:
                oneOf:
                  - $ref: "#/components/schemas/RetryableConflict"
                  - $ref: "#/components/schemas/Refused"
                discriminator:
                  propertyName: outcome
                  mapping:
                    RetryableConflict: "#/components/schemas/RetryableConflict"
                    Refused: "#/components/schemas/Refused"
        "413":
          $ref: "#/components/responses/BodyTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "429":
          $ref: "#/components/responses/Busy"
        "503":
          $ref: "#/components/responses/UnavailableToRead"
        default:
          $ref: "#/components/responses/Transport"
      x-command: GetSessionChangesById
      x-capability: read
      x-outcomes:
        - RetryableConflict
        - Refused
        - Malformed
        - NotFound
        - StoreUnavailable
        - StoreCorrupt
        - OutOfMemory
  /v1/projects/{project}/studies/{study}/history:
    get:
      operationId: getStudyHistory
      tags:
        - Studies
      summary: Read who did what on a study
      description: |-
        Newest first: every version of a session, and what was done to drafts besides typing. A reviewer sees what was done to
        their own sessions, an administrator or reconciler to all. What a version changed is in its `changes`.

        Any role in the project may do this.
      parameters:
        - $ref: "#/components/parameters/Project"
        - $ref: "#/components/parameters/Study"
        - $ref: "#/components/parameters/Limit"
        - $ref: "#/components/parameters/Cursor"
        - $ref: "#/components/parameters/IfNoneMatch"
      responses:
        "200":
          description: What is there.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Cache-Control:
              $ref: "#/components/headers/CacheControl"
            ETag:
              $ref: "#/components/headers/ETag"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/HistoryPage"
              example:
                items:
                  - stamp: "117203451199488007"
                    at: 2026-03-01T11:20:00.000Z
                    actorId: 9b2f4c1e-7a3d-4a64-8f0c-2d1c4e5f6a7b
                    reviewerId: 9b2f4c1e-7a3d-4a64-8f0c-2d1c4e5f6a7b
                    formId: 8c1f7b60-2c55-8a7f-a1d2-6a4a0e0c5b13
                    sessionId: a1b2c3d4-e5f6-8708-9192-a3b4c5d6e7f8
                    commandId: 5f607182-93a4-45b6-87d8-e9f001122334
                    answerCount: 2
                    kind: Complete
                    versionId: d4e5f607-1829-8a3b-84d5-e6f708192a3b
                    versionSeq: 2
                    formVersion: 1
                    state: completed
                    changedCount: 1
                next: null
        "304":
          $ref: "#/components/responses/NotModified"
        "400":
          $ref: "#/components/responses/Malformed"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          description: |-
            - `RetryableConflict`: Busy.
            - `Refused`: Not allowed.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Retry-After:
              $ref: "#/components/headers/RetryAfter"
          content:
            application/problem+json:
              schema:
                oneOf:
                  - $ref: "#/components/schemas/RetryableConflict"
                  - $ref: "#/components/schemas/Refused"
                discriminator:
                  propertyName: outcome
                  mapping:
                    RetryableConflict: "#/components/schemas/RetryableConflict"
                    Refused: "#/components/schemas/Refused"
        "413":
          $ref: "#/components/responses/BodyTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "429":
          $ref: "#/components/responses/Busy"
        "503":
          $ref: "#/components/responses/UnavailableToRead"
        default:
          $ref: "#/components/responses/Transport"
      x-command: GetStudyHistory
      x-capability: read
      x-outcomes:
        - RetryableConflict
        - Refused
        - Malformed
        - NotFound
        - StoreUnavailable
        - StoreCorrupt
        - OutOfMemory
  /v1/projects/{project}/studies/{study}/forms/{form}/session/draft:
    get:
      operationId: getDraft
      tags:
        - Drafts
      summary: Read one's own draft
      description: |-
        What is typed and not saved yet, and which tab writes it. Its `ETag` is the content's, and what `If-Match` of an
        autosave names: a lease or a copy never moves it, so a 304 says nothing of who holds the draft by now. 404 before
        the first autosave; `content` is null while nothing is typed.

        Needs the role `reviewer`.
      parameters:
        - $ref: "#/components/parameters/Project"
        - $ref: "#/components/parameters/Study"
        - $ref: "#/components/parameters/Form"
        - $ref: "#/components/parameters/IfNoneMatch"
      responses:
        "200":
          description: What is there.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Cache-Control:
              $ref: "#/components/headers/CacheControl"
            ETag:
              $ref: "#/components/headers/ETag"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/DraftView"
              example:
                sessionId: a1b2c3d4-e5f6-8708-9192-a3b4c5d6e7f8
                etag: 7
                baseVersion: b2c3d4e5-f607-8819-a2b3-c4d5e6f70819
                formVersion: 1
                holder: 5b8e6c1a-9d3f-4c27-8e41-0a6d2f7b9c13
                writeSeq: 6
                leaseGeneration: 1
                leaseExpiresAt: 2026-03-01T10:01:30.000Z
                lastActivityAt: 2026-03-01T10:00:00.000Z
                content:
                  answers:
                    - question: blinding
                      value: double
                      baseRevision: null
                  withdrawn: []
        "304":
          $ref: "#/components/responses/NotModified"
        "400":
          $ref: "#/components/responses/Malformed"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          description: |-
            - `RetryableConflict`: Busy.
            - `Refused`: Not allowed.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Retry-After:
              $ref: "#/components/headers/RetryAfter"
          content:
            application/problem+json:
              schema:
                oneOf:
                  - $ref: "#/components/schemas/RetryableConflict"
                  - $ref: "#/components/schemas/Refused"
                discriminator:
                  propertyName: outcome
                  mapping:
                    RetryableConflict: "#/components/schemas/RetryableConflict"
                    Refused: "#/components/schemas/Refused"
        "413":
          $ref: "#/components/responses/BodyTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "429":
          $ref: "#/components/responses/Busy"
        "503":
          $ref: "#/components/responses/UnavailableToRead"
        default:
          $ref: "#/components/responses/Transport"
      x-command: GetDraft
      x-capability: extract
      x-outcomes:
        - RetryableConflict
        - Refused
        - Malformed
        - NotFound
        - StoreUnavailable
        - StoreCorrupt
        - OutOfMemory
    put:
      operationId: putDraft
      tags:
        - Drafts
      summary: Autosave, whole
      description: |-
        The content as it is now: all that changed since `baseVersion`, one entry a place. The first one carries
        `If-None-Match: *` and makes the session; later ones `If-Match` with the etag of the answer before. No
        `Idempotency-Key`: `holder` (an id the tab makes up and keeps) and `writeSeq` (1, 2, 3, …) say which write it is.

        An answer did not arrive? Send **the same write again**: it succeeds without a second effect and tells the current
        etag. What comes too late is refused and kept beside the draft as a copy, checked in this order: another tab holds
        the draft (`DraftLeaseHeld`); the session has a newer version (`StaleAutosave`); the sequence was used for
        something else (`StaleBase`, `draftSequence`); the content has changed since (`PreconditionFailed`).

        The content is not judged: half a number is worth keeping. It may be as large as one Save can carry.

        Needs the role `reviewer`. The body has at most 1 MiB.
      parameters:
        - $ref: "#/components/parameters/Project"
        - $ref: "#/components/parameters/Study"
        - $ref: "#/components/parameters/Form"
        - $ref: "#/components/parameters/IfMatch"
        - $ref: "#/components/parameters/IfNoneThere"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/PutDraftRequest"
            example:
              stage: 4b7d1c80-5e2f-8c3a-b6d9-0f1e2d3c4b5a
              formVersion: 1
              baseVersion: b2c3d4e5-f607-8819-a2b3-c4d5e6f70819
              holder: 5b8e6c1a-9d3f-4c27-8e41-0a6d2f7b9c13
              writeSeq: 6
              content:
                answers:
                  - question: blinding
                    value: double
                    baseRevision: null
                withdrawn: []
      responses:
        "200":
          description: It took effect; the receipt.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Cache-Control:
              $ref: "#/components/headers/CacheControl"
            ETag:
              $ref: "#/components/headers/ETag"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/AutosaveReceipt"
              example:
                sessionId: a1b2c3d4-e5f6-8708-9192-a3b4c5d6e7f8
                stamp: "117203451199488009"
                etag: 7
                baseVersion: b2c3d4e5-f607-8819-a2b3-c4d5e6f70819
                holder: 5b8e6c1a-9d3f-4c27-8e41-0a6d2f7b9c13
                writeSeq: 6
                leaseGeneration: 1
                leaseExpiresAt: 2026-03-01T10:01:30.000Z
        "400":
          $ref: "#/components/responses/Malformed"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          description: |-
            - `StaleBase`: Something you built on has changed.
            - `RetryableConflict`: Busy.
            - `OutcomeUnknown`: Checking whether it landed.
            - `Refused`: Not allowed.
            - `SizeLimitExceeded`: Too large.
            - `DraftLeaseHeld`: Being edited in another tab.
            - `StaleAutosave`: The session has moved on.
            - `ValidationFailed`: Some answers need attention.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Retry-After:
              $ref: "#/components/headers/RetryAfter"
          content:
            application/problem+json:
              schema:
                oneOf:
                  - $ref: "#/components/schemas/StaleBase"
                  - $ref: "#/components/schemas/RetryableConflict"
                  - $ref: "#/components/schemas/OutcomeUnknown"
                  - $ref: "#/components/schemas/Refused"
                  - $ref: "#/components/schemas/SizeLimitExceeded"
                  - $ref: "#/components/schemas/DraftLeaseHeld"
                  - $ref: "#/components/schemas/StaleAutosave"
                  - $ref: "#/components/schemas/ValidationFailed"
                discriminator:
                  propertyName: outcome
                  mapping:
                    StaleBase: "#/components/schemas/StaleBase"
                    RetryableConflict: "#/components/schemas/RetryableConflict"
                    OutcomeUnknown: "#/components/schemas/OutcomeUnknown"
                    Refused: "#/components/schemas/Refused"
                    SizeLimitExceeded: "#/components/schemas/SizeLimitExceeded"
                    DraftLeaseHeld: "#/components/schemas/DraftLeaseHeld"
                    StaleAutosave: "#/components/schemas/StaleAutosave"
                    ValidationFailed: "#/components/schemas/ValidationFailed"
        "412":
          $ref: "#/components/responses/PreconditionFailed"
        "413":
          $ref: "#/components/responses/BodyTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "428":
          $ref: "#/components/responses/PreconditionRequired"
        "429":
          $ref: "#/components/responses/Busy"
        "503":
          $ref: "#/components/responses/UnavailableToWrite"
        default:
          $ref: "#/components/responses/Transport"
      x-command: PutDraft
      x-capability: extract
      x-max-bytes: 1048576
      x-outcomes:
        - StaleBase
        - RetryableConflict
        - OutcomeUnknown
        - Refused
        - SizeLimitExceeded
        - DraftLeaseHeld
        - StaleAutosave
        - ValidationFailed
        - Malformed
        - NotFound
        - PreconditionFailed
        - PreconditionRequired
        - StoreUnavailable
        - StoreFull
        - StoreCorrupt
        - ClockDrift
        - OutOfMemory
    patch:
      operationId: patchDraft
      tags:
        - Drafts
      summary: Autosave, what changed
      description: |-
        Laid over the stored content: `answers` and `withdrawn` replace what is there of their places, `reverted` takes
        places out, so that the saved answer stands again. `writeSeq` must be the stored one plus one; otherwise the answer
        is `StaleBase`, `draftSequence`: send the whole content with PUT.

        Needs the role `reviewer`. The body has at most 1 MiB.
      parameters:
        - $ref: "#/components/parameters/Project"
        - $ref: "#/components/parameters/Study"
        - $ref: "#/components/parameters/Form"
        - $ref: "#/components/parameters/IfMatch"
        - $ref: "#/components/parameters/IfNoneThere"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/PatchDraftRequest"
            example:
              baseVersion: b2c3d4e5-f607-8819-a2b3-c4d5e6f70819
              holder: 5b8e6c1a-9d3f-4c27-8e41-0a6d2f7b9c13
              writeSeq: 6
              content:
                answers:
                  - question: blinding
                    value: double
                    baseRevision: null
                withdrawn: []
              reverted: []
      responses:
        "200":
          description: It took effect; the receipt.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Cache-Control:
              $ref: "#/components/headers/CacheControl"
            ETag:
              $ref: "#/components/headers/ETag"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/AutosaveReceipt"
              example:
                sessionId: a1b2c3d4-e5f6-8708-9192-a3b4c5d6e7f8
                stamp: "117203451199488009"
                etag: 7
                baseVersion: b2c3d4e5-f607-8819-a2b3-c4d5e6f70819
                holder: 5b8e6c1a-9d3f-4c27-8e41-0a6d2f7b9c13
                writeSeq: 6
                leaseGeneration: 1
                leaseExpiresAt: 2026-03-01T10:01:30.000Z
        "400":
          $ref: "#/components/responses/Malformed"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          description: |-
            - `StaleBase`: Something you built on has changed.
            - `RetryableConflict`: Busy.
            - `OutcomeUnknown`: Checking whether it landed.
            - `Refused`: Not allowed.
            - `SizeLimitExceeded`: Too large.
            - `DraftLeaseHeld`: Being edited in another tab.
            - `StaleAutosave`: The session has moved on.
            - `ValidationFailed`: Some answers need attention.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Retry-After:
              $ref: "#/components/headers/RetryAfter"
          content:
            application/problem+json:
              schema:
                oneOf:
                  - $ref: "#/components/schemas/StaleBase"
                  - $ref: "#/components/schemas/RetryableConflict"
                  - $ref: "#/components/schemas/OutcomeUnknown"
                  - $ref: "#/components/schemas/Refused"
                  - $ref: "#/components/schemas/SizeLimitExceeded"
                  - $ref: "#/components/schemas/DraftLeaseHeld"
                  - $ref: "#/components/schemas/StaleAutosave"
                  - $ref: "#/components/schemas/ValidationFailed"
                discriminator:
                  propertyName: outcome
                  mapping:
                    StaleBase: "#/components/schemas/StaleBase"
                    RetryableConflict: "#/components/schemas/RetryableConflict"
                    OutcomeUnknown: "#/components/schemas/OutcomeUnknown"
                    Refused: "#/components/schemas/Refused"
                    SizeLimitExceeded: "#/components/schemas/SizeLimitExceeded"
                    DraftLeaseHeld: "#/components/schemas/DraftLeaseHeld"
                    StaleAutosave: "#/components/schemas/StaleAutosave"
                    ValidationFailed: "#/components/schemas/ValidationFailed"
        "412":
          $ref: "#/components/responses/PreconditionFailed"
        "413":
          $ref: "#/components/responses/BodyTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "428":
          $ref: "#/components/responses/PreconditionRequired"
        "429":
          $ref: "#/components/responses/Busy"
        "503":
          $ref: "#/components/responses/UnavailableToWrite"
        default:
          $ref: "#/components/responses/Transport"
      x-command: PatchDraft
      x-capability: extract
      x-max-bytes: 1048576
      x-outcomes:
        - StaleBase
        - RetryableConflict
        - OutcomeUnknown
        - Refused
        - SizeLimitExceeded
        - DraftLeaseHeld
        - StaleAutosave
        - ValidationFailed
        - Malformed
        - NotFound
        - PreconditionFailed
        - PreconditionRequired
        - StoreUnavailable
        - StoreFull
        - StoreCorrupt
        - ClockDrift
        - OutOfMemory
    delete:
      operationId: discardDraft
      tags:
        - Drafts
      summary: Discard the draft
      description: |-
        Empties it, because the person said so. It is noted in the study's history who did it and how much there was.

        Needs the role `reviewer`. The body has at most 1 MiB.
      parameters:
        - $ref: "#/components/parameters/Project"
        - $ref: "#/components/parameters/Study"
        - $ref: "#/components/parameters/Form"
        - $ref: "#/components/parameters/IdempotencyKey"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/HeldDraftRequest"
            example:
              holder: 5b8e6c1a-9d3f-4c27-8e41-0a6d2f7b9c13
              etag: 7
      responses:
        "200":
          description: It took effect; the receipt.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Cache-Control:
              $ref: "#/components/headers/CacheControl"
            Idempotency-Replayed:
              $ref: "#/components/headers/IdempotencyReplayed"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/DraftReceipt"
              example:
                commandId: 60718293-a4b5-46c7-98e9-f00112233446
                sessionId: a1b2c3d4-e5f6-8708-9192-a3b4c5d6e7f8
                stamp: "117203451199488010"
                etag: 8
                baseVersion: b2c3d4e5-f607-8819-a2b3-c4d5e6f70819
                holder: 5b8e6c1a-9d3f-4c27-8e41-0a6d2f7b9c13
                writeSeq: 6
                leaseGeneration: 2
                leaseExpiresAt: 2026-03-01T10:01:30.000Z
        "400":
          $ref: "#/components/responses/Malformed"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          description: |-
            - `StaleBase`: Something you built on has changed.
            - `RetryableConflict`: Busy.
            - `OutcomeUnknown`: Checking whether it landed.
            - `Refused`: Not allowed.
            - `SizeLimitExceeded`: Too large.
            - `CommandDigestMismatch`: The Idempotency-Key was used before.
            - `DraftLeaseHeld`: Being edited in another tab.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Retry-After:
              $ref: "#/components/headers/RetryAfter"
          content:
            application/problem+json:
              schema:
                oneOf:
                  - $ref: "#/components/schemas/StaleBase"
                  - $ref: "#/components/schemas/RetryableConflict"
                  - $ref: "#/components/schemas/OutcomeUnknown"
                  - $ref: "#/components/schemas/Refused"
                  - $ref: "#/components/schemas/SizeLimitExceeded"
                  - $ref: "#/components/schemas/CommandDigestMismatch"
                  - $ref: "#/components/schemas/DraftLeaseHeld"
                discriminator:
                  propertyName: outcome
                  mapping:
                    StaleBase: "#/components/schemas/StaleBase"
                    RetryableConflict: "#/components/schemas/RetryableConflict"
                    OutcomeUnknown: "#/components/schemas/OutcomeUnknown"
                    Refused: "#/components/schemas/Refused"
                    SizeLimitExceeded: "#/components/schemas/SizeLimitExceeded"
                    CommandDigestMismatch: "#/components/schemas/CommandDigestMismatch"
                    DraftLeaseHeld: "#/components/schemas/DraftLeaseHeld"
        "413":
          $ref: "#/components/responses/BodyTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "429":
          $ref: "#/components/responses/Busy"
        "503":
          $ref: "#/components/responses/UnavailableToWrite"
        default:
          $ref: "#/components/responses/Transport"
      x-command: DiscardDraft
      x-capability: extract
      x-max-bytes: 1048576
      x-outcomes:
        - StaleBase
        - RetryableConflict
        - OutcomeUnknown
        - Refused
        - SizeLimitExceeded
        - CommandDigestMismatch
        - DraftLeaseHeld
        - Malformed
        - NotFound
        - StoreUnavailable
        - StoreFull
        - StoreCorrupt
        - ClockDrift
        - OutOfMemory
  /v1/projects/{project}/studies/{study}/forms/{form}/session/draft/lease:
    post:
      operationId: renewDraftLease
      tags:
        - Drafts
      summary: Go on holding the draft
      description: |-
        A heartbeat, about every 30 s while the form is open: the lease lasts 90 s. Another tab's lapsed lease is taken with
        the current `etag`; without it, take over. Never moves the etag.

        Needs the role `reviewer`. The body has at most 1 MiB.
      parameters:
        - $ref: "#/components/parameters/Project"
        - $ref: "#/components/parameters/Study"
        - $ref: "#/components/parameters/Form"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/DraftLeaseRequest"
            example:
              holder: 5b8e6c1a-9d3f-4c27-8e41-0a6d2f7b9c13
              etag: 7
      responses:
        "200":
          description: It took effect; the receipt.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Cache-Control:
              $ref: "#/components/headers/CacheControl"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/AutosaveReceipt"
              example:
                sessionId: a1b2c3d4-e5f6-8708-9192-a3b4c5d6e7f8
                stamp: "117203451199488009"
                etag: 7
                baseVersion: b2c3d4e5-f607-8819-a2b3-c4d5e6f70819
                holder: 5b8e6c1a-9d3f-4c27-8e41-0a6d2f7b9c13
                writeSeq: 6
                leaseGeneration: 1
                leaseExpiresAt: 2026-03-01T10:01:30.000Z
        "400":
          $ref: "#/components/responses/Malformed"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          description: |-
            - `StaleBase`: Something you built on has changed.
            - `RetryableConflict`: Busy.
            - `OutcomeUnknown`: Checking whether it landed.
            - `Refused`: Not allowed.
            - `SizeLimitExceeded`: Too large.
            - `DraftLeaseHeld`: Being edited in another tab.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Retry-After:
              $ref: "#/components/headers/RetryAfter"
          content:
            application/problem+json:
              schema:
                oneOf:
                  - $ref: "#/components/schemas/StaleBase"
                  - $ref: "#/components/schemas/RetryableConflict"
                  - $ref: "#/components/schemas/OutcomeUnknown"
                  - $ref: "#/components/schemas/Refused"
                  - $ref: "#/components/schemas/SizeLimitExceeded"
                  - $ref: "#/components/schemas/DraftLeaseHeld"
                discriminator:
                  propertyName: outcome
                  mapping:
                    StaleBase: "#/components/schemas/StaleBase"
                    RetryableConflict: "#/components/schemas/RetryableConflict"
                    OutcomeUnknown: "#/components/schemas/OutcomeUnknown"
                    Refused: "#/components/schemas/Refused"
                    SizeLimitExceeded: "#/components/schemas/SizeLimitExceeded"
                    DraftLeaseHeld: "#/components/schemas/DraftLeaseHeld"
        "413":
          $ref: "#/components/responses/BodyTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "429":
          $ref: "#/components/responses/Busy"
        "503":
          $ref: "#/components/responses/UnavailableToWrite"
        default:
          $ref: "#/components/responses/Transport"
      x-command: RenewDraftLease
      x-capability: extract
      x-max-bytes: 1048576
      x-outcomes:
        - StaleBase
        - RetryableConflict
        - OutcomeUnknown
        - Refused
        - SizeLimitExceeded
        - DraftLeaseHeld
        - Malformed
        - NotFound
        - StoreUnavailable
        - StoreFull
        - StoreCorrupt
        - ClockDrift
        - OutOfMemory
  /v1/projects/{project}/studies/{study}/forms/{form}/session/draft/takeover:
    post:
      operationId: takeOverDraft
      tags:
        - Drafts
      summary: Take the draft over
      description: |-
        Because the person said so in this tab. `leaseGeneration` is the one they saw: if somebody else took it over
        meanwhile the answer is `StaleBase`, `draftLease`. The other tab's next autosave is `DraftLeaseHeld`, its text is
        kept as a copy, and it turns read-only. A new holder counts its writes from 1.

        Needs the role `reviewer`. The body has at most 1 MiB.
      parameters:
        - $ref: "#/components/parameters/Project"
        - $ref: "#/components/parameters/Study"
        - $ref: "#/components/parameters/Form"
        - $ref: "#/components/parameters/IdempotencyKey"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/TakeOverDraftRequest"
            example:
              holder: 5b8e6c1a-9d3f-4c27-8e41-0a6d2f7b9c13
              leaseGeneration: 1
      responses:
        "200":
          description: It took effect; the receipt.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Cache-Control:
              $ref: "#/components/headers/CacheControl"
            Idempotency-Replayed:
              $ref: "#/components/headers/IdempotencyReplayed"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/DraftReceipt"
              example:
                commandId: 60718293-a4b5-46c7-98e9-f00112233446
                sessionId: a1b2c3d4-e5f6-8708-9192-a3b4c5d6e7f8
                stamp: "117203451199488010"
                etag: 8
                baseVersion: b2c3d4e5-f607-8819-a2b3-c4d5e6f70819
                holder: 5b8e6c1a-9d3f-4c27-8e41-0a6d2f7b9c13
                writeSeq: 6
                leaseGeneration: 2
                leaseExpiresAt: 2026-03-01T10:01:30.000Z
        "400":
          $ref: "#/components/responses/Malformed"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          description: |-
            - `StaleBase`: Something you built on has changed.
            - `RetryableConflict`: Busy.
            - `OutcomeUnknown`: Checking whether it landed.
            - `Refused`: Not allowed.
            - `SizeLimitExceeded`: Too large.
            - `CommandDigestMismatch`: The Idempotency-Key was used before.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Retry-After:
              $ref: "#/components/headers/RetryAfter"
          content:
            application/problem+json:
              schema:
                oneOf:
                  - $ref: "#/components/schemas/StaleBase"
                  - $ref: "#/components/schemas/RetryableConflict"
                  - $ref: "#/components/schemas/OutcomeUnknown"
                  - $ref: "#/components/schemas/Refused"
                  - $ref: "#/components/schemas/SizeLimitExceeded"
                  - $ref: "#/components/schemas/CommandDigestMismatch"
                discriminator:
                  propertyName: outcome
                  mapping:
                    StaleBase: "#/components/schemas/StaleBase"
                    RetryableConflict: "#/components/schemas/RetryableConflict"
                    OutcomeUnknown: "#/components/schemas/OutcomeUnknown"
                    Refused: "#/components/schemas/Refused"
                    SizeLimitExceeded: "#/components/schemas/SizeLimitExceeded"
                    CommandDigestMismatch: "#/components/schemas/CommandDigestMismatch"
        "413":
          $ref: "#/components/responses/BodyTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "429":
          $ref: "#/components/responses/Busy"
        "503":
          $ref: "#/components/responses/UnavailableToWrite"
        default:
          $ref: "#/components/responses/Transport"
      x-command: TakeOverDraft
      x-capability: extract
      x-max-bytes: 1048576
      x-outcomes:
        - StaleBase
        - RetryableConflict
        - OutcomeUnknown
        - Refused
        - SizeLimitExceeded
        - CommandDigestMismatch
        - Malformed
        - NotFound
        - StoreUnavailable
        - StoreFull
        - StoreCorrupt
        - ClockDrift
        - OutOfMemory
  /v1/projects/{project}/studies/{study}/forms/{form}/session/draft/conflicts:
    get:
      operationId: listDraftCopies
      tags:
        - Drafts
      summary: List the copies that are kept
      description: |-
        What could not become the draft: at most eight, and what a Save left out. They are kept until the person adopts or
        discards them. In the order of their ids.

        Needs the role `reviewer`.
      parameters:
        - $ref: "#/components/parameters/Project"
        - $ref: "#/components/parameters/Study"
        - $ref: "#/components/parameters/Form"
        - $ref: "#/components/parameters/Limit"
        - $ref: "#/components/parameters/Cursor"
        - $ref: "#/components/parameters/IfNoneMatch"
      responses:
        "200":
          description: What is there.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Cache-Control:
              $ref: "#/components/headers/CacheControl"
            ETag:
              $ref: "#/components/headers/ETag"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/DraftCopyPage"
              example:
                items:
                  - id: 0f1e2d3c-4b5a-8697-8879-6a5b4c3d2e1f
                    state: kept
                    reason: leaseHeld
                    baseVersion: b2c3d4e5-f607-8819-a2b3-c4d5e6f70819
                    formVersion: 1
                    holder: 7c9f7d2b-0e40-4d38-9f52-1b7e308cad24
                    places: 1
                    keptAt: 2026-03-01T10:00:12.000Z
                next: null
        "304":
          $ref: "#/components/responses/NotModified"
        "400":
          $ref: "#/components/responses/Malformed"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          description: |-
            - `RetryableConflict`: Busy.
            - `Refused`: Not allowed.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Retry-After:
              $ref: "#/components/headers/RetryAfter"
          content:
            application/problem+json:
              schema:
                oneOf:
                  - $ref: "#/components/schemas/RetryableConflict"
                  - $ref: "#/components/schemas/Refused"
                discriminator:
                  propertyName: outcome
                  mapping:
                    RetryableConflict: "#/components/schemas/RetryableConflict"
                    Refused: "#/components/schemas/Refused"
        "413":
          $ref: "#/components/responses/BodyTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "429":
          $ref: "#/components/responses/Busy"
        "503":
          $ref: "#/components/responses/UnavailableToRead"
        default:
          $ref: "#/components/responses/Transport"
      x-command: ListDraftCopies
      x-capability: extract
      x-outcomes:
        - RetryableConflict
        - Refused
        - Malformed
        - NotFound
        - StoreUnavailable
        - StoreCorrupt
        - OutOfMemory
  /v1/projects/{project}/studies/{study}/forms/{form}/session/draft/conflicts/{copy}:
    get:
      operationId: getDraftCopy
      tags:
        - Drafts
      summary: Read a copy
      description: |-
        With what is in it. A copy that was adopted or discarded has no content any more.

        Needs the role `reviewer`.
      parameters:
        - $ref: "#/components/parameters/Project"
        - $ref: "#/components/parameters/Study"
        - $ref: "#/components/parameters/Form"
        - $ref: "#/components/parameters/Copy"
        - $ref: "#/components/parameters/IfNoneMatch"
      responses:
        "200":
          description: What is there.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Cache-Control:
              $ref: "#/components/headers/CacheControl"
            ETag:
              $ref: "#/components/headers/ETag"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/DraftCopyView"
              example:
                id: 0f1e2d3c-4b5a-8697-8879-6a5b4c3d2e1f
                state: kept
                reason: leaseHeld
                baseVersion: b2c3d4e5-f607-8819-a2b3-c4d5e6f70819
                formVersion: 1
                holder: 7c9f7d2b-0e40-4d38-9f52-1b7e308cad24
                places: 1
                keptAt: 2026-03-01T10:00:12.000Z
                content:
                  answers:
                    - question: blinding
                      value: double
                      baseRevision: null
                  withdrawn: []
        "304":
          $ref: "#/components/responses/NotModified"
        "400":
          $ref: "#/components/responses/Malformed"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          description: |-
            - `RetryableConflict`: Busy.
            - `Refused`: Not allowed.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Retry-After:
              $ref: "#/components/headers/RetryAfter"
          content:
            application/problem+json:
              schema:
                oneOf:
                  - $ref: "#/components/schemas/RetryableConflict"
                  - $ref: "#/components/schemas/Refused"
                discriminator:
                  propertyName: outcome
                  mapping:
                    RetryableConflict: "#/components/schemas/RetryableConflict"
                    Refused: "#/components/schemas/Refused"
        "413":
          $ref: "#/components/responses/BodyTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "429":
          $ref: "#/components/responses/Busy"
        "503":
          $ref: "#/components/responses/UnavailableToRead"
        default:
          $ref: "#/components/responses/Transport"
      x-command: GetDraftCopy
      x-capability: extract
      x-outcomes:
        - RetryableConflict
        - Refused
        - Malformed
        - NotFound
        - StoreUnavailable
        - StoreCorrupt
        - OutOfMemory
  /v1/projects/{project}/studies/{study}/forms/{form}/session/draft/conflicts/{copy}/adopt:
    post:
      operationId: adoptDraftCopy
      tags:
        - Drafts
      summary: Adopt a copy into the draft
      description: |-
        What the copy says is laid over the draft, which goes on under this tab. Where the draft says something else, the
        draft as it was is kept as a copy in its turn: `copyId`.

        Needs the role `reviewer`. The body has at most 1 MiB.
      parameters:
        - $ref: "#/components/parameters/Project"
        - $ref: "#/components/parameters/Study"
        - $ref: "#/components/parameters/Form"
        - $ref: "#/components/parameters/Copy"
        - $ref: "#/components/parameters/IdempotencyKey"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/HeldDraftRequest"
            example:
              holder: 5b8e6c1a-9d3f-4c27-8e41-0a6d2f7b9c13
              etag: 7
      responses:
        "200":
          description: It took effect; the receipt.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Cache-Control:
              $ref: "#/components/headers/CacheControl"
            Idempotency-Replayed:
              $ref: "#/components/headers/IdempotencyReplayed"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/DraftReceipt"
              example:
                commandId: 60718293-a4b5-46c7-98e9-f00112233446
                sessionId: a1b2c3d4-e5f6-8708-9192-a3b4c5d6e7f8
                stamp: "117203451199488010"
                etag: 8
                baseVersion: b2c3d4e5-f607-8819-a2b3-c4d5e6f70819
                holder: 5b8e6c1a-9d3f-4c27-8e41-0a6d2f7b9c13
                writeSeq: 6
                leaseGeneration: 2
                leaseExpiresAt: 2026-03-01T10:01:30.000Z
        "400":
          $ref: "#/components/responses/Malformed"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          description: |-
            - `StaleBase`: Something you built on has changed.
            - `RetryableConflict`: Busy.
            - `OutcomeUnknown`: Checking whether it landed.
            - `Refused`: Not allowed.
            - `SizeLimitExceeded`: Too large.
            - `CommandDigestMismatch`: The Idempotency-Key was used before.
            - `DraftLeaseHeld`: Being edited in another tab.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Retry-After:
              $ref: "#/components/headers/RetryAfter"
          content:
            application/problem+json:
              schema:
                oneOf:
                  - $ref: "#/components/schemas/StaleBase"
                  - $ref: "#/components/schemas/RetryableConflict"
                  - $ref: "#/components/schemas/OutcomeUnknown"
                  - $ref: "#/components/schemas/Refused"
                  - $ref: "#/components/schemas/SizeLimitExceeded"
                  - $ref: "#/components/schemas/CommandDigestMismatch"
                  - $ref: "#/components/schemas/DraftLeaseHeld"
                discriminator:
                  propertyName: outcome
                  mapping:
                    StaleBase: "#/components/schemas/StaleBase"
                    RetryableConflict: "#/components/schemas/RetryableConflict"
                    OutcomeUnknown: "#/components/schemas/OutcomeUnknown"
                    Refused: "#/components/schemas/Refused"
                    SizeLimitExceeded: "#/components/schemas/SizeLimitExceeded"
                    CommandDigestMismatch: "#/components/schemas/CommandDigestMismatch"
                    DraftLeaseHeld: "#/components/schemas/DraftLeaseHeld"
        "413":
          $ref: "#/components/responses/BodyTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "429":
          $ref: "#/components/responses/Busy"
        "503":
          $ref: "#/components/responses/UnavailableToWrite"
        default:
          $ref: "#/components/responses/Transport"
      x-command: AdoptDraftCopy
      x-capability: extract
      x-max-bytes: 1048576
      x-outcomes:
        - StaleBase
        - RetryableConflict
        - OutcomeUnknown
        - Refused
        - SizeLimitExceeded
        - CommandDigestMismatch
        - DraftLeaseHeld
        - Malformed
        - NotFound
        - StoreUnavailable
        - StoreFull
        - StoreCorrupt
        - ClockDrift
        - OutOfMemory
  /v1/projects/{project}/studies/{study}/forms/{form}/session/draft/conflicts/{copy}/discard:
    post:
      operationId: discardDraftCopy
      tags:
        - Drafts
      summary: Discard a copy
      description: |-
        Because the person said so. It is noted in the study's history.

        Needs the role `reviewer`.
      parameters:
        - $ref: "#/components/parameters/Project"
        - $ref: "#/components/parameters/Study"
        - $ref: "#/components/parameters/Form"
        - $ref: "#/components/parameters/Copy"
        - $ref: "#/components/parameters/IdempotencyKey"
      responses:
        "200":
          description: It took effect; the receipt.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Cache-Control:
              $ref: "#/components/headers/CacheControl"
            Idempotency-Replayed:
              $ref: "#/components/headers/IdempotencyReplayed"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/DraftReceipt"
              example:
                commandId: 60718293-a4b5-46c7-98e9-f00112233446
                sessionId: a1b2c3d4-e5f6-8708-9192-a3b4c5d6e7f8
                stamp: "117203451199488010"
                etag: 8
                baseVersion: b2c3d4e5-f607-8819-a2b3-c4d5e6f70819
                holder: 5b8e6c1a-9d3f-4c27-8e41-0a6d2f7b9c13
                writeSeq: 6
                leaseGeneration: 2
                leaseExpiresAt: 2026-03-01T10:01:30.000Z
        "400":
          $ref: "#/components/responses/Malformed"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          description: |-
            - `RetryableConflict`: Busy.
            - `OutcomeUnknown`: Checking whether it landed.
            - `Refused`: Not allowed.
            - `SizeLimitExceeded`: Too large.
            - `CommandDigestMismatch`: The Idempotency-Key was used before.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Retry-After:
              $ref: "#/components/headers/RetryAfter"
          content:
            application/problem+json:
              schema:
                oneOf:
                  - $ref: "#/components/schemas/RetryableConflict"
                  - $ref: "#/components/schemas/OutcomeUnknown"
                  - $ref: "#/components/schemas/Refused"
                  - $ref: "#/components/schemas/SizeLimitExceeded"
                  - $ref: "#/components/schemas/CommandDigestMismatch"
                discriminator:
                  propertyName: outcome
                  mapping:
                    RetryableConflict: "#/components/schemas/RetryableConflict"
                    OutcomeUnknown: "#/components/schemas/OutcomeUnknown"
                    Refused: "#/components/schemas/Refused"
                    SizeLimitExceeded: "#/components/schemas/SizeLimitExceeded"
                    CommandDigestMismatch: "#/components/schemas/CommandDigestMismatch"
        "413":
          $ref: "#/components/responses/BodyTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "429":
          $ref: "#/components/responses/Busy"
        "503":
          $ref: "#/components/responses/UnavailableToWrite"
        default:
          $ref: "#/components/responses/Transport"
      x-command: DiscardDraftCopy
      x-capability: extract
      x-outcomes:
        - RetryableConflict
        - OutcomeUnknown
        - Refused
        - SizeLimitExceeded
        - CommandDigestMismatch
        - Malformed
        - NotFound
        - StoreUnavailable
        - StoreFull
        - StoreCorrupt
        - ClockDrift
        - OutOfMemory
  /v1/projects/{project}/sessions/{session}/draft:
    get:
      operationId: getDraftLease
      tags:
        - Drafts
      summary: See who holds a draft
      description: |-
        Of anybody's session, for an administrator. Never what is in it.

        Needs the role `admin`.
      parameters:
        - $ref: "#/components/parameters/Project"
        - $ref: "#/components/parameters/Session"
        - $ref: "#/components/parameters/IfNoneMatch"
      responses:
        "200":
          description: What is there.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Cache-Control:
              $ref: "#/components/headers/CacheControl"
            ETag:
              $ref: "#/components/headers/ETag"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/DraftLeaseView"
              example:
                sessionId: a1b2c3d4-e5f6-8708-9192-a3b4c5d6e7f8
                authorId: 9b2f4c1e-7a3d-4a64-8f0c-2d1c4e5f6a7b
                studyId: 1f0e3dad-9990-8345-b743-9f6a0c1e2d3b
                formId: 8c1f7b60-2c55-8a7f-a1d2-6a4a0e0c5b13
                places: 12
                holder: 5b8e6c1a-9d3f-4c27-8e41-0a6d2f7b9c13
                leaseGeneration: 1
                leaseExpiresAt: 2026-03-01T10:01:30.000Z
                lastActivityAt: 2026-03-01T10:00:00.000Z
        "304":
          $ref: "#/components/responses/NotModified"
        "400":
          $ref: "#/components/responses/Malformed"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          description: |-
            - `RetryableConflict`: Busy.
            - `Refused`: Not allowed.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Retry-After:
              $ref: "#/components/headers/RetryAfter"
          content:
            application/problem+json:
              schema:
                oneOf:
                  - $ref: "#/components/schemas/RetryableConflict"
                  - $ref: "#/components/schemas/Refused"
                discriminator:
                  propertyName: outcome
                  mapping:
                    RetryableConflict: "#/components/schemas/RetryableConflict"
                    Refused: "#/components/schemas/Refused"
        "413":
          $ref: "#/components/responses/BodyTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "429":
          $ref: "#/components/responses/Busy"
        "503":
          $ref: "#/components/responses/UnavailableToRead"
        default:
          $ref: "#/components/responses/Transport"
      x-command: GetDraftLease
      x-capability: administer
      x-outcomes:
        - RetryableConflict
        - Refused
        - Malformed
        - NotFound
        - StoreUnavailable
        - StoreCorrupt
        - OutOfMemory
  /v1/projects/{project}/sessions/{session}/draft/release:
    post:
      operationId: releaseDraft
      tags:
        - Drafts
      summary: Release a draft
      description: |-
        For an administrator: nobody holds it any more, so that its author can go on in another tab. What is typed stays.
        Noted in the study's history.

        Needs the role `admin`.
      parameters:
        - $ref: "#/components/parameters/Project"
        - $ref: "#/components/parameters/Session"
        - $ref: "#/components/parameters/IdempotencyKey"
      responses:
        "200":
          description: It took effect; the receipt.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Cache-Control:
              $ref: "#/components/headers/CacheControl"
            Idempotency-Replayed:
              $ref: "#/components/headers/IdempotencyReplayed"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/DraftReceipt"
              example:
                commandId: 60718293-a4b5-46c7-98e9-f00112233446
                sessionId: a1b2c3d4-e5f6-8708-9192-a3b4c5d6e7f8
                stamp: "117203451199488010"
                etag: 8
                baseVersion: b2c3d4e5-f607-8819-a2b3-c4d5e6f70819
                holder: 5b8e6c1a-9d3f-4c27-8e41-0a6d2f7b9c13
                writeSeq: 6
                leaseGeneration: 2
                leaseExpiresAt: 2026-03-01T10:01:30.000Z
        "400":
          $ref: "#/components/responses/Malformed"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          description: |-
            - `RetryableConflict`: Busy.
            - `OutcomeUnknown`: Checking whether it landed.
            - `Refused`: Not allowed.
            - `SizeLimitExceeded`: Too large.
            - `CommandDigestMismatch`: The Idempotency-Key was used before.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Retry-After:
              $ref: "#/components/headers/RetryAfter"
          content:
            application/problem+json:
              schema:
                oneOf:
                  - $ref: "#/components/schemas/RetryableConflict"
                  - $ref: "#/components/schemas/OutcomeUnknown"
                  - $ref: "#/components/schemas/Refused"
                  - $ref: "#/components/schemas/SizeLimitExceeded"
                  - $ref: "#/components/schemas/CommandDigestMismatch"
                discriminator:
                  propertyName: outcome
                  mapping:
                    RetryableConflict: "#/components/schemas/RetryableConflict"
                    OutcomeUnknown: "#/components/schemas/OutcomeUnknown"
                    Refused: "#/components/schemas/Refused"
                    SizeLimitExceeded: "#/components/schemas/SizeLimitExceeded"
                    CommandDigestMismatch: "#/components/schemas/CommandDigestMismatch"
        "413":
          $ref: "#/components/responses/BodyTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "429":
          $ref: "#/components/responses/Busy"
        "503":
          $ref: "#/components/responses/UnavailableToWrite"
        default:
          $ref: "#/components/responses/Transport"
      x-command: ReleaseDraft
      x-capability: administer
      x-outcomes:
        - RetryableConflict
        - OutcomeUnknown
        - Refused
        - SizeLimitExceeded
        - CommandDigestMismatch
        - Malformed
        - NotFound
        - StoreUnavailable
        - StoreFull
        - StoreCorrupt
        - ClockDrift
        - OutOfMemory
  /v1/projects/{project}/stages/{stage}/next:
    post:
      operationId: nextStudy
      tags:
        - Claims
      summary: Claim the next study
      description: |-
        Claims a study that needs the caller, in random order. A claim the caller already holds is returned first.
        When there is none, `study` is null and `reason` says why.

        Needs the role `reviewer`. The body has at most 1 MiB.
      parameters:
        - $ref: "#/components/parameters/Project"
        - $ref: "#/components/parameters/Stage"
        - $ref: "#/components/parameters/IdempotencyKey"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/NextRequest"
            example:
              pageId: 9f8e7d6c-5b4a-4392-8170-6f5e4d3c2b1a
      responses:
        "200":
          description: It took effect; the receipt.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Cache-Control:
              $ref: "#/components/headers/CacheControl"
            Idempotency-Replayed:
              $ref: "#/components/headers/IdempotencyReplayed"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/NextReceipt"
              example:
                commandId: 2c3d4e5f-6071-4283-94a5-b6c7d8e9f001
                stamp: "117203451199488004"
                study: 5d2e8f10-7a3b-8c4d-9e5f-6a7b8c9d0e1f
                claim:
                  studyId: 5d2e8f10-7a3b-8c4d-9e5f-6a7b8c9d0e1f
                  stageId: 4b7d1c80-5e2f-8c3a-b6d9-0f1e2d3c4b5a
                  kind: profileSlot
                  scopeId: 7e1a9c30-4b2d-8f6e-a1c3-5d7f9b0e2a4c
                  reviewerId: 1b4e28ba-2fa1-41d2-883f-0016d3cca427
                  pages: 1
                  claimedAt: 2026-03-01T09:00:00.000Z
                  leaseMs: 7200000
                  leaseExpiresAt: 2026-03-01T11:00:00.000Z
        "400":
          $ref: "#/components/responses/Malformed"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          description: |-
            - `RetryableConflict`: Busy.
            - `OutcomeUnknown`: Checking whether it landed.
            - `Refused`: Not allowed.
            - `SizeLimitExceeded`: Too large.
            - `CommandDigestMismatch`: The Idempotency-Key was used before.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Retry-After:
              $ref: "#/components/headers/RetryAfter"
          content:
            application/problem+json:
              schema:
                oneOf:
                  - $ref: "#/components/schemas/RetryableConflict"
                  - $ref: "#/components/schemas/OutcomeUnknown"
                  - $ref: "#/components/schemas/Refused"
                  - $ref: "#/components/schemas/SizeLimitExceeded"
                  - $ref: "#/components/schemas/CommandDigestMismatch"
                discriminator:
                  propertyName: outcome
                  mapping:
                    RetryableConflict: "#/components/schemas/RetryableConflict"
                    OutcomeUnknown: "#/components/schemas/OutcomeUnknown"
                    Refused: "#/components/schemas/Refused"
                    SizeLimitExceeded: "#/components/schemas/SizeLimitExceeded"
                    CommandDigestMismatch: "#/components/schemas/CommandDigestMismatch"
        "413":
          $ref: "#/components/responses/BodyTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "429":
          $ref: "#/components/responses/Busy"
        "503":
          $ref: "#/components/responses/UnavailableToWrite"
        default:
          $ref: "#/components/responses/Transport"
      x-command: NextStudy
      x-capability: extract
      x-max-bytes: 1048576
      x-outcomes:
        - RetryableConflict
        - OutcomeUnknown
        - Refused
        - SizeLimitExceeded
        - CommandDigestMismatch
        - Malformed
        - NotFound
        - StoreUnavailable
        - StoreFull
        - StoreCorrupt
        - ClockDrift
        - OutOfMemory
  /v1/projects/{project}/stages/{stage}/studies/{study}/claim:
    post:
      operationId: claimStudy
      tags:
        - Claims
      summary: Claim a particular study
      description: |-
        Takes a slot, or adds a page to the caller's claim. The first Save or decision replaces the claim.

        Needs the role `reviewer`. The body has at most 1 MiB.
      parameters:
        - $ref: "#/components/parameters/Project"
        - $ref: "#/components/parameters/Stage"
        - $ref: "#/components/parameters/Study"
        - $ref: "#/components/parameters/IdempotencyKey"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/ClaimRequest"
            example:
              pageId: 9f8e7d6c-5b4a-4392-8170-6f5e4d3c2b1a
      responses:
        "200":
          description: It took effect; the receipt.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Cache-Control:
              $ref: "#/components/headers/CacheControl"
            Idempotency-Replayed:
              $ref: "#/components/headers/IdempotencyReplayed"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ClaimReceipt"
              example:
                commandId: 2c3d4e5f-6071-4283-94a5-b6c7d8e9f001
                stamp: "117203451199488004"
                claim:
                  studyId: 5d2e8f10-7a3b-8c4d-9e5f-6a7b8c9d0e1f
                  stageId: 4b7d1c80-5e2f-8c3a-b6d9-0f1e2d3c4b5a
                  kind: profileSlot
                  scopeId: 7e1a9c30-4b2d-8f6e-a1c3-5d7f9b0e2a4c
                  reviewerId: 1b4e28ba-2fa1-41d2-883f-0016d3cca427
                  pages: 1
                  claimedAt: 2026-03-01T09:00:00.000Z
                  leaseMs: 7200000
                  leaseExpiresAt: 2026-03-01T11:00:00.000Z
        "400":
          $ref: "#/components/responses/Malformed"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          description: |-
            - `RetryableConflict`: Busy.
            - `Locked`: The study is being updated in bulk.
            - `Fenced`: A definition is changing.
            - `OutcomeUnknown`: Checking whether it landed.
            - `Refused`: Not allowed.
            - `PublicationInProgress`: A publication is running.
            - `SizeLimitExceeded`: Too large.
            - `CommandDigestMismatch`: The Idempotency-Key was used before.
            - `AtCapacity`: No place left.
            - `EnoughReviewers`: Enough reviewers.
            - `StepLocked`: Not open yet.
            - `StageCompleted`: The stage is completed.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Retry-After:
              $ref: "#/components/headers/RetryAfter"
          content:
            application/problem+json:
              schema:
                oneOf:
                  - $ref: "#/components/schemas/RetryableConflict"
                  - $ref: "#/components/schemas/Locked"
                  - $ref: "#/components/schemas/Fenced"
                  - $ref: "#/components/schemas/OutcomeUnknown"
                  - $ref: "#/components/schemas/Refused"
                  - $ref: "#/components/schemas/PublicationInProgress"
                  - $ref: "#/components/schemas/SizeLimitExceeded"
                  - $ref: "#/components/schemas/CommandDigestMismatch"
                  - $ref: "#/components/schemas/AtCapacity"
                  - $ref: "#/components/schemas/EnoughReviewers"
                  - $ref: "#/components/schemas/StepLocked"
                  - $ref: "#/components/schemas/StageCompleted"
                discriminator:
                  propertyName: outcome
                  mapping:
                    RetryableConflict: "#/components/schemas/RetryableConflict"
                    Locked: "#/components/schemas/Locked"
                    Fenced: "#/components/schemas/Fenced"
                    OutcomeUnknown: "#/components/schemas/OutcomeUnknown"
                    Refused: "#/components/schemas/Refused"
                    PublicationInProgress: "#/components/schemas/PublicationInProgress"
                    SizeLimitExceeded: "#/components/schemas/SizeLimitExceeded"
                    CommandDigestMismatch: "#/components/schemas/CommandDigestMismatch"
                    AtCapacity: "#/components/schemas/AtCapacity"
                    EnoughReviewers: "#/components/schemas/EnoughReviewers"
                    StepLocked: "#/components/schemas/StepLocked"
                    StageCompleted: "#/components/schemas/StageCompleted"
        "413":
          $ref: "#/components/responses/BodyTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "429":
          $ref: "#/components/responses/Busy"
        "503":
          $ref: "#/components/responses/UnavailableToWrite"
        default:
          $ref: "#/components/responses/Transport"
      x-command: ClaimStudy
      x-capability: extract
      x-max-bytes: 1048576
      x-outcomes:
        - RetryableConflict
        - Locked
        - Fenced
        - OutcomeUnknown
        - Refused
        - PublicationInProgress
        - SizeLimitExceeded
        - CommandDigestMismatch
        - AtCapacity
        - EnoughReviewers
        - StepLocked
        - StageCompleted
        - Malformed
        - NotFound
        - Busy
        - StoreUnavailable
        - StoreFull
        - StoreCorrupt
        - ClockDrift
        - OutOfMemory
  /v1/projects/{project}/stages/{stage}/studies/{study}/claim/heartbeat:
    post:
      operationId: renewClaim
      tags:
        - Claims
      summary: Send a claim's heartbeat
      description: |-
        Extends the lease once a quarter of it has passed. `claim` is null when the claim has ended.

        Needs the role `reviewer`. The body has at most 1 MiB.
      parameters:
        - $ref: "#/components/parameters/Project"
        - $ref: "#/components/parameters/Stage"
        - $ref: "#/components/parameters/Study"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/ClaimRequest"
            example:
              pageId: 9f8e7d6c-5b4a-4392-8170-6f5e4d3c2b1a
      responses:
        "200":
          description: It took effect; the receipt.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Cache-Control:
              $ref: "#/components/headers/CacheControl"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ClaimReceipt"
              example:
                stamp: "117203451199488004"
                claim:
                  studyId: 5d2e8f10-7a3b-8c4d-9e5f-6a7b8c9d0e1f
                  stageId: 4b7d1c80-5e2f-8c3a-b6d9-0f1e2d3c4b5a
                  kind: profileSlot
                  scopeId: 7e1a9c30-4b2d-8f6e-a1c3-5d7f9b0e2a4c
                  reviewerId: 1b4e28ba-2fa1-41d2-883f-0016d3cca427
                  pages: 1
                  claimedAt: 2026-03-01T09:00:00.000Z
                  leaseMs: 7200000
                  leaseExpiresAt: 2026-03-01T11:00:00.000Z
        "400":
          $ref: "#/components/responses/Malformed"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          description: |-
            - `RetryableConflict`: Busy.
            - `Locked`: The study is being updated in bulk.
            - `OutcomeUnknown`: Checking whether it landed.
            - `Refused`: Not allowed.
            - `SizeLimitExceeded`: Too large.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Retry-After:
              $ref: "#/components/headers/RetryAfter"
          content:
            application/problem+json:
              schema:
                oneOf:
                  - $ref: "#/components/schemas/RetryableConflict"
                  - $ref: "#/components/schemas/Locked"
                  - $ref: "#/components/schemas/OutcomeUnknown"
                  - $ref: "#/components/schemas/Refused"
                  - $ref: "#/components/schemas/SizeLimitExceeded"
                discriminator:
                  propertyName: outcome
                  mapping:
                    RetryableConflict: "#/components/schemas/RetryableConflict"
                    Locked: "#/components/schemas/Locked"
                    OutcomeUnknown: "#/components/schemas/OutcomeUnknown"
                    Refused: "#/components/schemas/Refused"
                    SizeLimitExceeded: "#/components/schemas/SizeLimitExceeded"
        "413":
          $ref: "#/components/responses/BodyTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "429":
          $ref: "#/components/responses/Busy"
        "503":
          $ref: "#/components/responses/UnavailableToWrite"
        default:
          $ref: "#/components/responses/Transport"
      x-command: RenewClaim
      x-capability: extract
      x-max-bytes: 1048576
      x-outcomes:
        - RetryableConflict
        - Locked
        - OutcomeUnknown
        - Refused
        - SizeLimitExceeded
        - Malformed
        - NotFound
        - Busy
        - StoreUnavailable
        - StoreFull
        - StoreCorrupt
        - ClockDrift
        - OutOfMemory
  /v1/projects/{project}/stages/{stage}/studies/{study}/claim/leave:
    post:
      operationId: leaveClaim
      tags:
        - Claims
      summary: Leave a study
      description: |-
        Removes a page from the claim. The last page releases it, unless a recently written draft keeps it.

        Needs the role `reviewer`. The body has at most 1 MiB.
      parameters:
        - $ref: "#/components/parameters/Project"
        - $ref: "#/components/parameters/Stage"
        - $ref: "#/components/parameters/Study"
        - $ref: "#/components/parameters/IdempotencyKey"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/LeaveClaimRequest"
            example:
              pageId: 9f8e7d6c-5b4a-4392-8170-6f5e4d3c2b1a
      responses:
        "200":
          description: It took effect; the receipt.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Cache-Control:
              $ref: "#/components/headers/CacheControl"
            Idempotency-Replayed:
              $ref: "#/components/headers/IdempotencyReplayed"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ClaimReceipt"
              example:
                commandId: 2c3d4e5f-6071-4283-94a5-b6c7d8e9f001
                stamp: "117203451199488004"
                claim: null
        "400":
          $ref: "#/components/responses/Malformed"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          description: |-
            - `RetryableConflict`: Busy.
            - `Locked`: The study is being updated in bulk.
            - `OutcomeUnknown`: Checking whether it landed.
            - `Refused`: Not allowed.
            - `SizeLimitExceeded`: Too large.
            - `CommandDigestMismatch`: The Idempotency-Key was used before.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Retry-After:
              $ref: "#/components/headers/RetryAfter"
          content:
            application/problem+json:
              schema:
                oneOf:
                  - $ref: "#/components/schemas/RetryableConflict"
                  - $ref: "#/components/schemas/Locked"
                  - $ref: "#/components/schemas/OutcomeUnknown"
                  - $ref: "#/components/schemas/Refused"
                  - $ref: "#/components/schemas/SizeLimitExceeded"
                  - $ref: "#/components/schemas/CommandDigestMismatch"
                discriminator:
                  propertyName: outcome
                  mapping:
                    RetryableConflict: "#/components/schemas/RetryableConflict"
                    Locked: "#/components/schemas/Locked"
                    OutcomeUnknown: "#/components/schemas/OutcomeUnknown"
                    Refused: "#/components/schemas/Refused"
                    SizeLimitExceeded: "#/components/schemas/SizeLimitExceeded"
                    CommandDigestMismatch: "#/components/schemas/CommandDigestMismatch"
        "413":
          $ref: "#/components/responses/BodyTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "429":
          $ref: "#/components/responses/Busy"
        "503":
          $ref: "#/components/responses/UnavailableToWrite"
        default:
          $ref: "#/components/responses/Transport"
      x-command: LeaveClaim
      x-capability: extract
      x-max-bytes: 1048576
      x-outcomes:
        - RetryableConflict
        - Locked
        - OutcomeUnknown
        - Refused
        - SizeLimitExceeded
        - CommandDigestMismatch
        - Malformed
        - NotFound
        - Busy
        - StoreUnavailable
        - StoreFull
        - StoreCorrupt
        - ClockDrift
        - OutOfMemory
  /v1/projects/{project}/stages/{stage}/studies/{study}/skip:
    post:
      operationId: skipStudy
      tags:
        - Claims
      summary: Skip a study
      description: |-
        Releases the caller's claim. NextStudy then offers them the study only with `includeSkipped`. A draft is kept.

        Needs the role `reviewer`.
      parameters:
        - $ref: "#/components/parameters/Project"
        - $ref: "#/components/parameters/Stage"
        - $ref: "#/components/parameters/Study"
        - $ref: "#/components/parameters/IdempotencyKey"
      responses:
        "200":
          description: It took effect; the receipt.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Cache-Control:
              $ref: "#/components/headers/CacheControl"
            Idempotency-Replayed:
              $ref: "#/components/headers/IdempotencyReplayed"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ClaimReceipt"
              example:
                commandId: 2c3d4e5f-6071-4283-94a5-b6c7d8e9f001
                stamp: "117203451199488004"
                claim: null
        "400":
          $ref: "#/components/responses/Malformed"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          description: |-
            - `RetryableConflict`: Busy.
            - `Locked`: The study is being updated in bulk.
            - `OutcomeUnknown`: Checking whether it landed.
            - `Refused`: Not allowed.
            - `SizeLimitExceeded`: Too large.
            - `CommandDigestMismatch`: The Idempotency-Key was used before.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Retry-After:
              $ref: "#/components/headers/RetryAfter"
          content:
            application/problem+json:
              schema:
                oneOf:
                  - $ref: "#/components/schemas/RetryableConflict"
                  - $ref: "#/components/schemas/Locked"
                  - $ref: "#/components/schemas/OutcomeUnknown"
                  - $ref: "#/components/schemas/Refused"
                  - $ref: "#/components/schemas/SizeLimitExceeded"
                  - $ref: "#/components/schemas/CommandDigestMismatch"
                discriminator:
                  propertyName: outcome
                  mapping:
                    RetryableConflict: "#/components/schemas/RetryableConflict"
                    Locked: "#/components/schemas/Locked"
                    OutcomeUnknown: "#/components/schemas/OutcomeUnknown"
                    Refused: "#/components/schemas/Refused"
                    SizeLimitExceeded: "#/components/schemas/SizeLimitExceeded"
                    CommandDigestMismatch: "#/components/schemas/CommandDigestMismatch"
        "413":
          $ref: "#/components/responses/BodyTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "429":
          $ref: "#/components/responses/Busy"
        "503":
          $ref: "#/components/responses/UnavailableToWrite"
        default:
          $ref: "#/components/responses/Transport"
      x-command: SkipStudy
      x-capability: extract
      x-outcomes:
        - RetryableConflict
        - Locked
        - OutcomeUnknown
        - Refused
        - SizeLimitExceeded
        - CommandDigestMismatch
        - Malformed
        - NotFound
        - Busy
        - StoreUnavailable
        - StoreFull
        - StoreCorrupt
        - ClockDrift
        - OutOfMemory
  /v1/projects/{project}/stages/{stage}/studies/{study}/claim/release:
    post:
      operationId: releaseClaim
      tags:
        - Claims
      summary: Release another reviewer's claim
      description: |-
        Frees the slot and records that in the pool ledger. The reviewer's draft is kept.

        Needs the role `admin`. The body has at most 1 MiB.
      parameters:
        - $ref: "#/components/parameters/Project"
        - $ref: "#/components/parameters/Stage"
        - $ref: "#/components/parameters/Study"
        - $ref: "#/components/parameters/IdempotencyKey"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/ReleaseClaimRequest"
            example:
              reviewerId: 1b4e28ba-2fa1-41d2-883f-0016d3cca427
      responses:
        "200":
          description: It took effect; the receipt.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Cache-Control:
              $ref: "#/components/headers/CacheControl"
            Idempotency-Replayed:
              $ref: "#/components/headers/IdempotencyReplayed"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ClaimReceipt"
              example:
                commandId: 2c3d4e5f-6071-4283-94a5-b6c7d8e9f001
                stamp: "117203451199488004"
                claim: null
        "400":
          $ref: "#/components/responses/Malformed"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          description: |-
            - `RetryableConflict`: Busy.
            - `Locked`: The study is being updated in bulk.
            - `OutcomeUnknown`: Checking whether it landed.
            - `Refused`: Not allowed.
            - `SizeLimitExceeded`: Too large.
            - `CommandDigestMismatch`: The Idempotency-Key was used before.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Retry-After:
              $ref: "#/components/headers/RetryAfter"
          content:
            application/problem+json:
              schema:
                oneOf:
                  - $ref: "#/components/schemas/RetryableConflict"
                  - $ref: "#/components/schemas/Locked"
                  - $ref: "#/components/schemas/OutcomeUnknown"
                  - $ref: "#/components/schemas/Refused"
                  - $ref: "#/components/schemas/SizeLimitExceeded"
                  - $ref: "#/components/schemas/CommandDigestMismatch"
                discriminator:
                  propertyName: outcome
                  mapping:
                    RetryableConflict: "#/components/schemas/RetryableConflict"
                    Locked: "#/components/schemas/Locked"
                    OutcomeUnknown: "#/components/schemas/OutcomeUnknown"
                    Refused: "#/components/schemas/Refused"
                    SizeLimitExceeded: "#/components/schemas/SizeLimitExceeded"
                    CommandDigestMismatch: "#/components/schemas/CommandDigestMismatch"
        "413":
          $ref: "#/components/responses/BodyTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "429":
          $ref: "#/components/responses/Busy"
        "503":
          $ref: "#/components/responses/UnavailableToWrite"
        default:
          $ref: "#/components/responses/Transport"
      x-command: ReleaseClaim
      x-capability: administer
      x-max-bytes: 1048576
      x-outcomes:
        - RetryableConflict
        - Locked
        - OutcomeUnknown
        - Refused
        - SizeLimitExceeded
        - CommandDigestMismatch
        - Malformed
        - NotFound
        - Busy
        - StoreUnavailable
        - StoreFull
        - StoreCorrupt
        - ClockDrift
        - OutOfMemory
  /v1/projects/{project}/stages/{stage}/claims:
    get:
      operationId: listClaims
      tags:
        - Claims
      summary: List a stage's claims
      description: |-
        Who holds which study, and until when.

        Needs the role `admin` or `reconciler`.
      parameters:
        - $ref: "#/components/parameters/Project"
        - $ref: "#/components/parameters/Stage"
        - $ref: "#/components/parameters/Limit"
        - $ref: "#/components/parameters/Cursor"
        - $ref: "#/components/parameters/IfNoneMatch"
      responses:
        "200":
          description: What is there.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Cache-Control:
              $ref: "#/components/headers/CacheControl"
            ETag:
              $ref: "#/components/headers/ETag"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ClaimedStudyPage"
              example:
                items:
                  - studyId: 5d2e8f10-7a3b-8c4d-9e5f-6a7b8c9d0e1f
                    title: Aspirin after stroke
                    claims:
                      - studyId: 5d2e8f10-7a3b-8c4d-9e5f-6a7b8c9d0e1f
                        stageId: 4b7d1c80-5e2f-8c3a-b6d9-0f1e2d3c4b5a
                        kind: profileSlot
                        scopeId: 7e1a9c30-4b2d-8f6e-a1c3-5d7f9b0e2a4c
                        reviewerId: 1b4e28ba-2fa1-41d2-883f-0016d3cca427
                        pages: 1
                        claimedAt: 2026-03-01T09:00:00.000Z
                        leaseMs: 7200000
                        leaseExpiresAt: 2026-03-01T11:00:00.000Z
                next: null
        "304":
          $ref: "#/components/responses/NotModified"
        "400":
          $ref: "#/components/responses/Malformed"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          description: |-
            - `RetryableConflict`: Busy.
            - `Refused`: Not allowed.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Retry-After:
              $ref: "#/components/headers/RetryAfter"
          content:
            application/problem+json:
              schema:
                oneOf:
                  - $ref: "#/components/schemas/RetryableConflict"
                  - $ref: "#/components/schemas/Refused"
                discriminator:
                  propertyName: outcome
                  mapping:
                    RetryableConflict: "#/components/schemas/RetryableConflict"
                    Refused: "#/components/schemas/Refused"
        "413":
          $ref: "#/components/responses/BodyTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "429":
          $ref: "#/components/responses/Busy"
        "503":
          $ref: "#/components/responses/UnavailableToRead"
        default:
          $ref: "#/components/responses/Transport"
      x-command: ListClaims
      x-capability: seeOthers
      x-outcomes:
        - RetryableConflict
        - Refused
        - Malformed
        - NotFound
        - StoreUnavailable
        - StoreCorrupt
        - OutOfMemory
  /v1/projects/{project}/work:
    get:
      operationId: listWork
      tags:
        - Claims
      summary: List my work
      description: |-
        The caller's claims, and their sessions that are unfinished, have a draft or need updating.
        A page examines at most 500 sessions, so it can be short and still have a `next`.

        Any role in the project may do this.
      parameters:
        - $ref: "#/components/parameters/Project"
        - $ref: "#/components/parameters/Limit"
        - $ref: "#/components/parameters/Cursor"
        - $ref: "#/components/parameters/IfNoneMatch"
      responses:
        "200":
          description: What is there.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Cache-Control:
              $ref: "#/components/headers/CacheControl"
            ETag:
              $ref: "#/components/headers/ETag"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/WorkPage"
              example:
                items:
                  - studyId: 5d2e8f10-7a3b-8c4d-9e5f-6a7b8c9d0e1f
                    title: Aspirin after stroke
                    formId: 6b8d0fa2-4c6e-8a13-b579-bdf13579bdf1
                    stageId: 4b7d1c80-5e2f-8c3a-b6d9-0f1e2d3c4b5a
                    state: draft
                    hasDraft: true
                    needsUpdating: false
                next: null
                claims: []
        "304":
          $ref: "#/components/responses/NotModified"
        "400":
          $ref: "#/components/responses/Malformed"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          description: |-
            - `RetryableConflict`: Busy.
            - `Refused`: Not allowed.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Retry-After:
              $ref: "#/components/headers/RetryAfter"
          content:
            application/problem+json:
              schema:
                oneOf:
                  - $ref: "#/components/schemas/RetryableConflict"
                  - $ref: "#/components/schemas/Refused"
                discriminator:
                  propertyName: outcome
                  mapping:
                    RetryableConflict: "#/components/schemas/RetryableConflict"
                    Refused: "#/components/schemas/Refused"
        "413":
          $ref: "#/components/responses/BodyTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "429":
          $ref: "#/components/responses/Busy"
        "503":
          $ref: "#/components/responses/UnavailableToRead"
        default:
          $ref: "#/components/responses/Transport"
      x-command: ListWork
      x-capability: read
      x-outcomes:
        - RetryableConflict
        - Refused
        - Malformed
        - NotFound
        - StoreUnavailable
        - StoreCorrupt
        - OutOfMemory
  /v1/projects/{project}/stages/{stage}/batches:
    post:
      operationId: openBatch
      tags:
        - Claims
      summary: Open a batch, or grant studies to a reviewer
      description: |-
        From its first batch or grant on, a stage admits new reviewers only to studies that were opened or granted to them.

        Needs the role `admin`. The body has at most 1 MiB.
      parameters:
        - $ref: "#/components/parameters/Project"
        - $ref: "#/components/parameters/Stage"
        - $ref: "#/components/parameters/IdempotencyKey"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/OpenBatchRequest"
            example:
              planVersion: 0
              count: 1
      responses:
        "200":
          description: It took effect; the receipt.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Cache-Control:
              $ref: "#/components/headers/CacheControl"
            Idempotency-Replayed:
              $ref: "#/components/headers/IdempotencyReplayed"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/OpenBatchReceipt"
              example:
                commandId: 2c3d4e5f-6071-4283-94a5-b6c7d8e9f001
                stamp: "117203451199488004"
                planVersion: 1
                studies:
                  - 5d2e8f10-7a3b-8c4d-9e5f-6a7b8c9d0e1f
                more: false
        "400":
          $ref: "#/components/responses/Malformed"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          description: |-
            - `StaleBase`: Something you built on has changed.
            - `RetryableConflict`: Busy.
            - `Locked`: The study is being updated in bulk.
            - `Fenced`: A definition is changing.
            - `OutcomeUnknown`: Checking whether it landed.
            - `Refused`: Not allowed.
            - `SizeLimitExceeded`: Too large.
            - `CommandDigestMismatch`: The Idempotency-Key was used before.
            - `StageCompleted`: The stage is completed.
            - `ValidationFailed`: Some answers need attention.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Retry-After:
              $ref: "#/components/headers/RetryAfter"
          content:
            application/problem+json:
              schema:
                oneOf:
                  - $ref: "#/components/schemas/StaleBase"
                  - $ref: "#/components/schemas/RetryableConflict"
                  - $ref: "#/components/schemas/Locked"
                  - $ref: "#/components/schemas/Fenced"
                  - $ref: "#/components/schemas/OutcomeUnknown"
                  - $ref: "#/components/schemas/Refused"
                  - $ref: "#/components/schemas/SizeLimitExceeded"
                  - $ref: "#/components/schemas/CommandDigestMismatch"
                  - $ref: "#/components/schemas/StageCompleted"
                  - $ref: "#/components/schemas/ValidationFailed"
                discriminator:
                  propertyName: outcome
                  mapping:
                    StaleBase: "#/components/schemas/StaleBase"
                    RetryableConflict: "#/components/schemas/RetryableConflict"
                    Locked: "#/components/schemas/Locked"
                    Fenced: "#/components/schemas/Fenced"
                    OutcomeUnknown: "#/components/schemas/OutcomeUnknown"
                    Refused: "#/components/schemas/Refused"
                    SizeLimitExceeded: "#/components/schemas/SizeLimitExceeded"
                    CommandDigestMismatch: "#/components/schemas/CommandDigestMismatch"
                    StageCompleted: "#/components/schemas/StageCompleted"
                    ValidationFailed: "#/components/schemas/ValidationFailed"
        "413":
          $ref: "#/components/responses/BodyTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "429":
          $ref: "#/components/responses/Busy"
        "503":
          $ref: "#/components/responses/UnavailableToWrite"
        default:
          $ref: "#/components/responses/Transport"
      x-command: OpenBatch
      x-capability: administer
      x-max-bytes: 1048576
      x-outcomes:
        - StaleBase
        - RetryableConflict
        - Locked
        - Fenced
        - OutcomeUnknown
        - Refused
        - SizeLimitExceeded
        - CommandDigestMismatch
        - StageCompleted
        - ValidationFailed
        - Malformed
        - NotFound
        - StoreUnavailable
        - StoreFull
        - StoreCorrupt
        - ClockDrift
        - OutOfMemory
  /v1/projects/{project}/stages/{stage}/pool-ledger:
    get:
      operationId: listPoolEvents
      tags:
        - Claims
      summary: Read the pool ledger
      description: |-
        Batches, grants and released claims, newest first.

        Needs the role `admin`.
      parameters:
        - $ref: "#/components/parameters/Project"
        - $ref: "#/components/parameters/Stage"
        - $ref: "#/components/parameters/Limit"
        - $ref: "#/components/parameters/Cursor"
        - $ref: "#/components/parameters/IfNoneMatch"
      responses:
        "200":
          description: What is there.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Cache-Control:
              $ref: "#/components/headers/CacheControl"
            ETag:
              $ref: "#/components/headers/ETag"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/PoolEventPage"
              example:
                items:
                  - kind: batchOpened
                    studies:
                      - 5d2e8f10-7a3b-8c4d-9e5f-6a7b8c9d0e1f
                    actorId: 1b4e28ba-2fa1-41d2-883f-0016d3cca427
                    at: 2026-03-01T09:00:00.000Z
                next: null
                planVersion: 1
        "304":
          $ref: "#/components/responses/NotModified"
        "400":
          $ref: "#/components/responses/Malformed"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          description: |-
            - `RetryableConflict`: Busy.
            - `Refused`: Not allowed.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Retry-After:
              $ref: "#/components/headers/RetryAfter"
          content:
            application/problem+json:
              schema:
                oneOf:
                  - $ref: "#/components/schemas/RetryableConflict"
                  - $ref: "#/components/schemas/Refused"
                discriminator:
                  propertyName: outcome
                  mapping:
                    RetryableConflict: "#/components/schemas/RetryableConflict"
                    Refused: "#/components/schemas/Refused"
        "413":
          $ref: "#/components/responses/BodyTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "429":
          $ref: "#/components/responses/Busy"
        "503":
          $ref: "#/components/responses/UnavailableToRead"
        default:
          $ref: "#/components/responses/Transport"
      x-command: ListPoolEvents
      x-capability: administer
      x-outcomes:
        - RetryableConflict
        - Refused
        - Malformed
        - NotFound
        - StoreUnavailable
        - StoreCorrupt
        - OutOfMemory
  /v1/projects/{project}/profiles:
    post:
      operationId: createProfile
      tags:
        - Screening
      summary: Create a screening profile
      description: |-
        Stores the definition as a draft. Publish it, and name the profile in a stage's `profileId`.

        Needs the role `admin`. The body has at most 1 MiB.
      parameters:
        - $ref: "#/components/parameters/Project"
        - $ref: "#/components/parameters/IdempotencyKey"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/CreateProfileRequest"
            example:
              name: Abstracts
              definition:
                criteria: Randomised trials in adults.
                agreement:
                  mode: dual
                exclusionReasons:
                  - id: design
                    label: Wrong design
      responses:
        "200":
          description: It took effect; the receipt.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Cache-Control:
              $ref: "#/components/headers/CacheControl"
            Idempotency-Replayed:
              $ref: "#/components/headers/IdempotencyReplayed"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/RecordReceipt"
              example:
                commandId: 2c3d4e5f-6071-4283-94a5-b6c7d8e9f001
                stamp: "117203451199488004"
                id: 7e1a9c30-4b2d-8f6e-a1c3-5d7f9b0e2a4c
                version: 1
        "400":
          $ref: "#/components/responses/Malformed"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          description: |-
            - `RetryableConflict`: Busy.
            - `OutcomeUnknown`: Checking whether it landed.
            - `Refused`: Not allowed.
            - `SizeLimitExceeded`: Too large.
            - `CommandDigestMismatch`: The Idempotency-Key was used before.
            - `ValidationFailed`: Some answers need attention.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Retry-After:
              $ref: "#/components/headers/RetryAfter"
          content:
            application/problem+json:
              schema:
                oneOf:
                  - $ref: "#/components/schemas/RetryableConflict"
                  - $ref: "#/components/schemas/OutcomeUnknown"
                  - $ref: "#/components/schemas/Refused"
                  - $ref: "#/components/schemas/SizeLimitExceeded"
                  - $ref: "#/components/schemas/CommandDigestMismatch"
                  - $ref: "#/components/schemas/ValidationFailed"
                discriminator:
                  propertyName: outcome
                  mapping:
                    RetryableConflict: "#/components/schemas/RetryableConflict"
                    OutcomeUnknown: "#/components/schemas/OutcomeUnknown"
                    Refused: "#/components/schemas/Refused"
                    SizeLimitExceeded: "#/components/schemas/SizeLimitExceeded"
                    CommandDigestMismatch: "#/components/schemas/CommandDigestMismatch"
                    ValidationFailed: "#/components/schemas/ValidationFailed"
        "413":
          $ref: "#/components/responses/BodyTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "429":
          $ref: "#/components/responses/Busy"
        "503":
          $ref: "#/components/responses/UnavailableToWrite"
        default:
          $ref: "#/components/responses/Transport"
      x-command: CreateProfile
      x-capability: administer
      x-max-bytes: 1048576
      x-outcomes:
        - RetryableConflict
        - OutcomeUnknown
        - Refused
        - SizeLimitExceeded
        - CommandDigestMismatch
        - ValidationFailed
        - Malformed
        - NotFound
        - StoreUnavailable
        - StoreFull
        - StoreCorrupt
        - ClockDrift
        - OutOfMemory
    get:
      operationId: listProfiles
      tags:
        - Screening
      summary: List the profiles
      description: |-
        By name.

        Any role in the project may do this.
      parameters:
        - $ref: "#/components/parameters/Project"
        - $ref: "#/components/parameters/Limit"
        - $ref: "#/components/parameters/Cursor"
        - $ref: "#/components/parameters/IfNoneMatch"
      responses:
        "200":
          description: What is there.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Cache-Control:
              $ref: "#/components/headers/CacheControl"
            ETag:
              $ref: "#/components/headers/ETag"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ProfilePage"
              example:
                items:
                  - id: 7e1a9c30-4b2d-8f6e-a1c3-5d7f9b0e2a4c
                    name: Abstracts
                    version: 2
                    publishedVersion: 1
                    definition:
                      criteria: Randomised trials in adults.
                      agreement:
                        mode: dual
                      exclusionReasons:
                        - id: design
                          label: Wrong design
                next: null
        "304":
          $ref: "#/components/responses/NotModified"
        "400":
          $ref: "#/components/responses/Malformed"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          description: |-
            - `RetryableConflict`: Busy.
            - `Refused`: Not allowed.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Retry-After:
              $ref: "#/components/headers/RetryAfter"
          content:
            application/problem+json:
              schema:
                oneOf:
                  - $ref: "#/components/schemas/RetryableConflict"
                  - $ref: "#/components/schemas/Refused"
                discriminator:
                  propertyName: outcome
                  mapping:
                    RetryableConflict: "#/components/schemas/RetryableConflict"
                    Refused: "#/components/schemas/Refused"
        "413":
          $ref: "#/components/responses/BodyTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "429":
          $ref: "#/components/responses/Busy"
        "503":
          $ref: "#/components/responses/UnavailableToRead"
        default:
          $ref: "#/components/responses/Transport"
      x-command: ListProfiles
      x-capability: read
      x-outcomes:
        - RetryableConflict
        - Refused
        - Malformed
        - NotFound
        - StoreUnavailable
        - StoreCorrupt
        - OutOfMemory
  /v1/projects/{project}/profiles/{profile}:
    get:
      operationId: getProfile
      tags:
        - Screening
      summary: Read a profile
      description: |-
        With its published definition.

        Any role in the project may do this.
      parameters:
        - $ref: "#/components/parameters/Project"
        - $ref: "#/components/parameters/Profile"
        - $ref: "#/components/parameters/IfNoneMatch"
      responses:
        "200":
          description: What is there.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Cache-Control:
              $ref: "#/components/headers/CacheControl"
            ETag:
              $ref: "#/components/headers/ETag"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ProfileView"
              example:
                id: 7e1a9c30-4b2d-8f6e-a1c3-5d7f9b0e2a4c
                name: Abstracts
                version: 2
                publishedVersion: 1
                definition:
                  criteria: Randomised trials in adults.
                  agreement:
                    mode: dual
                  exclusionReasons:
                    - id: design
                      label: Wrong design
        "304":
          $ref: "#/components/responses/NotModified"
        "400":
          $ref: "#/components/responses/Malformed"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          description: |-
            - `RetryableConflict`: Busy.
            - `Refused`: Not allowed.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Retry-After:
              $ref: "#/components/headers/RetryAfter"
          content:
            application/problem+json:
              schema:
                oneOf:
                  - $ref: "#/components/schemas/RetryableConflict"
                  - $ref: "#/components/schemas/Refused"
                discriminator:
                  propertyName: outcome
                  mapping:
                    RetryableConflict: "#/components/schemas/RetryableConflict"
                    Refused: "#/components/schemas/Refused"
        "413":
          $ref: "#/components/responses/BodyTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "429":
          $ref: "#/components/responses/Busy"
        "503":
          $ref: "#/components/responses/UnavailableToRead"
        default:
          $ref: "#/components/responses/Transport"
      x-command: GetProfile
      x-capability: read
      x-outcomes:
        - RetryableConflict
        - Refused
        - Malformed
        - NotFound
        - StoreUnavailable
        - StoreCorrupt
        - OutOfMemory
  /v1/projects/{project}/profiles/{profile}/draft:
    post:
      operationId: editProfile
      tags:
        - Screening
      summary: Replace a profile's draft
      description: |-
        Reviewers see no change until the draft is published.

        Needs the role `admin`. The body has at most 1 MiB.
      parameters:
        - $ref: "#/components/parameters/Project"
        - $ref: "#/components/parameters/Profile"
        - $ref: "#/components/parameters/IdempotencyKey"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/EditProfileRequest"
            example:
              baseVersion: 1
              definition:
                criteria: Randomised trials in adults.
                agreement:
                  mode: dual
                exclusionReasons:
                  - id: design
                    label: Wrong design
      responses:
        "200":
          description: It took effect; the receipt.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Cache-Control:
              $ref: "#/components/headers/CacheControl"
            Idempotency-Replayed:
              $ref: "#/components/headers/IdempotencyReplayed"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/RecordReceipt"
              example:
                commandId: 2c3d4e5f-6071-4283-94a5-b6c7d8e9f001
                stamp: "117203451199488004"
                id: 7e1a9c30-4b2d-8f6e-a1c3-5d7f9b0e2a4c
                version: 2
        "400":
          $ref: "#/components/responses/Malformed"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          description: |-
            - `StaleBase`: Something you built on has changed.
            - `RetryableConflict`: Busy.
            - `Fenced`: A definition is changing.
            - `OutcomeUnknown`: Checking whether it landed.
            - `Refused`: Not allowed.
            - `SizeLimitExceeded`: Too large.
            - `CommandDigestMismatch`: The Idempotency-Key was used before.
            - `ValidationFailed`: Some answers need attention.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Retry-After:
              $ref: "#/components/headers/RetryAfter"
          content:
            application/problem+json:
              schema:
                oneOf:
                  - $ref: "#/components/schemas/StaleBase"
                  - $ref: "#/components/schemas/RetryableConflict"
                  - $ref: "#/components/schemas/Fenced"
                  - $ref: "#/components/schemas/OutcomeUnknown"
                  - $ref: "#/components/schemas/Refused"
                  - $ref: "#/components/schemas/SizeLimitExceeded"
                  - $ref: "#/components/schemas/CommandDigestMismatch"
                  - $ref: "#/components/schemas/ValidationFailed"
                discriminator:
                  propertyName: outcome
                  mapping:
                    StaleBase: "#/components/schemas/StaleBase"
                    RetryableConflict: "#/components/schemas/RetryableConflict"
                    Fenced: "#/components/schemas/Fenced"
                    OutcomeUnknown: "#/components/schemas/OutcomeUnknown"
                    Refused: "#/components/schemas/Refused"
                    SizeLimitExceeded: "#/components/schemas/SizeLimitExceeded"
                    CommandDigestMismatch: "#/components/schemas/CommandDigestMismatch"
                    ValidationFailed: "#/components/schemas/ValidationFailed"
        "413":
          $ref: "#/components/responses/BodyTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "429":
          $ref: "#/components/responses/Busy"
        "503":
          $ref: "#/components/responses/UnavailableToWrite"
        default:
          $ref: "#/components/responses/Transport"
      x-command: EditProfile
      x-capability: administer
      x-max-bytes: 1048576
      x-outcomes:
        - StaleBase
        - RetryableConflict
        - Fenced
        - OutcomeUnknown
        - Refused
        - SizeLimitExceeded
        - CommandDigestMismatch
        - ValidationFailed
        - Malformed
        - NotFound
        - StoreUnavailable
        - StoreFull
        - StoreCorrupt
        - ClockDrift
        - OutOfMemory
  /v1/projects/{project}/profiles/{profile}/publications:
    post:
      operationId: publishProfile
      tags:
        - Screening
      summary: Publish a profile
      description: |-
        Makes the draft the profile's first version.

        Needs the role `admin`. The body has at most 1 MiB.
      parameters:
        - $ref: "#/components/parameters/Project"
        - $ref: "#/components/parameters/Profile"
        - $ref: "#/components/parameters/IdempotencyKey"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/PublishProfileRequest"
            example:
              baseVersion: 1
      responses:
        "200":
          description: It took effect; the receipt.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Cache-Control:
              $ref: "#/components/headers/CacheControl"
            Idempotency-Replayed:
              $ref: "#/components/headers/IdempotencyReplayed"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/RecordReceipt"
              example:
                commandId: 2c3d4e5f-6071-4283-94a5-b6c7d8e9f001
                stamp: "117203451199488004"
                id: 7e1a9c30-4b2d-8f6e-a1c3-5d7f9b0e2a4c
                version: 2
        "400":
          $ref: "#/components/responses/Malformed"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          description: |-
            - `StaleBase`: Something you built on has changed.
            - `RetryableConflict`: Busy.
            - `Fenced`: A definition is changing.
            - `OutcomeUnknown`: Checking whether it landed.
            - `Refused`: Not allowed.
            - `SizeLimitExceeded`: Too large.
            - `CommandDigestMismatch`: The Idempotency-Key was used before.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Retry-After:
              $ref: "#/components/headers/RetryAfter"
          content:
            application/problem+json:
              schema:
                oneOf:
                  - $ref: "#/components/schemas/StaleBase"
                  - $ref: "#/components/schemas/RetryableConflict"
                  - $ref: "#/components/schemas/Fenced"
                  - $ref: "#/components/schemas/OutcomeUnknown"
                  - $ref: "#/components/schemas/Refused"
                  - $ref: "#/components/schemas/SizeLimitExceeded"
                  - $ref: "#/components/schemas/CommandDigestMismatch"
                discriminator:
                  propertyName: outcome
                  mapping:
                    StaleBase: "#/components/schemas/StaleBase"
                    RetryableConflict: "#/components/schemas/RetryableConflict"
                    Fenced: "#/components/schemas/Fenced"
                    OutcomeUnknown: "#/components/schemas/OutcomeUnknown"
                    Refused: "#/components/schemas/Refused"
                    SizeLimitExceeded: "#/components/schemas/SizeLimitExceeded"
                    CommandDigestMismatch: "#/components/schemas/CommandDigestMismatch"
        "413":
          $ref: "#/components/responses/BodyTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "429":
          $ref: "#/components/responses/Busy"
        "503":
          $ref: "#/components/responses/UnavailableToWrite"
        default:
          $ref: "#/components/responses/Transport"
      x-command: PublishProfile
      x-capability: administer
      x-max-bytes: 1048576
      x-outcomes:
        - StaleBase
        - RetryableConflict
        - Fenced
        - OutcomeUnknown
        - Refused
        - SizeLimitExceeded
        - CommandDigestMismatch
        - Malformed
        - NotFound
        - StoreUnavailable
        - StoreFull
        - StoreCorrupt
        - ClockDrift
        - OutOfMemory
  /v1/projects/{project}/profiles/{profile}/versions/{version}:
    get:
      operationId: getProfileVersion
      tags:
        - Screening
      summary: Read a published version of a profile
      description: |-
        It never changes.

        Any role in the project may do this.
      parameters:
        - $ref: "#/components/parameters/Project"
        - $ref: "#/components/parameters/Profile"
        - $ref: "#/components/parameters/Version"
        - $ref: "#/components/parameters/IfNoneMatch"
      responses:
        "200":
          description: What is there.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Cache-Control:
              $ref: "#/components/headers/CacheControl"
            ETag:
              $ref: "#/components/headers/ETag"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ProfileVersionView"
              example:
                id: 6b8d0fa2-4c6e-8a13-b579-bdf13579bdf1
                profileVersion: 1
                publishedAt: 2026-03-01T09:00:00.000Z
                definition:
                  criteria: Randomised trials in adults.
                  agreement:
                    mode: dual
                  exclusionReasons:
                    - id: design
                      label: Wrong design
        "304":
          $ref: "#/components/responses/NotModified"
        "400":
          $ref: "#/components/responses/Malformed"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          description: |-
            - `RetryableConflict`: Busy.
            - `Refused`: Not allowed.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Retry-After:
              $ref: "#/components/headers/RetryAfter"
          content:
            application/problem+json:
              schema:
                oneOf:
                  - $ref: "#/components/schemas/RetryableConflict"
                  - $ref: "#/components/schemas/Refused"
                discriminator:
                  propertyName: outcome
                  mapping:
                    RetryableConflict: "#/components/schemas/RetryableConflict"
                    Refused: "#/components/schemas/Refused"
        "413":
          $ref: "#/components/responses/BodyTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "429":
          $ref: "#/components/responses/Busy"
        "503":
          $ref: "#/components/responses/UnavailableToRead"
        default:
          $ref: "#/components/responses/Transport"
      x-command: GetProfileVersion
      x-capability: read
      x-outcomes:
        - RetryableConflict
        - Refused
        - Malformed
        - NotFound
        - StoreUnavailable
        - StoreCorrupt
        - OutOfMemory
  /v1/projects/{project}/stages/{stage}/studies/{study}/decision:
    post:
      operationId: decide
      tags:
        - Screening
      summary: Vote on a study, or correct my vote
      description: |-
        Stores the vote, recomputes the outcome and ends the caller's claim. A first vote needs a claim or a free slot.

        Needs the role `reviewer`. The body has at most 1 MiB.
      parameters:
        - $ref: "#/components/parameters/Project"
        - $ref: "#/components/parameters/Stage"
        - $ref: "#/components/parameters/Study"
        - $ref: "#/components/parameters/IdempotencyKey"
        - $ref: "#/components/parameters/LockToken"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/DecideRequest"
            example:
              profileVersion: 1
              decision: exclude
              reason: design
      responses:
        "200":
          description: It took effect; the receipt.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Cache-Control:
              $ref: "#/components/headers/CacheControl"
            Idempotency-Replayed:
              $ref: "#/components/headers/IdempotencyReplayed"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/DecisionReceipt"
              example:
                commandId: 2c3d4e5f-6071-4283-94a5-b6c7d8e9f001
                stamp: "117203451199488004"
                decisionId: 3a5c7e90-1b2d-8f46-a8ca-ec0e20426486
                studyVersion: 3
        "400":
          $ref: "#/components/responses/Malformed"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          description: |-
            - `StaleBase`: Something you built on has changed.
            - `RetryableConflict`: Busy.
            - `Locked`: The study is being updated in bulk.
            - `Fenced`: A definition is changing.
            - `OutcomeUnknown`: Checking whether it landed.
            - `Refused`: Not allowed.
            - `PublicationInProgress`: A publication is running.
            - `SizeLimitExceeded`: Too large.
            - `CommandDigestMismatch`: The Idempotency-Key was used before.
            - `AtCapacity`: No place left.
            - `EnoughReviewers`: Enough reviewers.
            - `StepLocked`: Not open yet.
            - `StageCompleted`: The stage is completed.
            - `ValidationFailed`: Some answers need attention.
            - `LockNotHeld`: The lock is not held.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Retry-After:
              $ref: "#/components/headers/RetryAfter"
          content:
            application/problem+json:
              schema:
                oneOf:
                  - $ref: "#/components/schemas/StaleBase"
                  - $ref: "#/components/schemas/RetryableConflict"
                  - $ref: "#/components/schemas/Locked"
                  - $ref: "#/components/schemas/Fenced"
                  - $ref: "#/components/schemas/OutcomeUnknown"
                  - $ref: "#/components/schemas/Refused"
                  - $ref: "#/components/schemas/PublicationInProgress"
                  - $ref: "#/components/schemas/SizeLimitExceeded"
                  - $ref: "#/components/schemas/CommandDigestMismatch"
                  - $ref: "#/components/schemas/AtCapacity"
                  - $ref: "#/components/schemas/EnoughReviewers"
                  - $ref: "#/components/schemas/StepLocked"
                  - $ref: "#/components/schemas/StageCompleted"
                  - $ref: "#/components/schemas/ValidationFailed"
                  - $ref: "#/components/schemas/LockNotHeld"
                discriminator:
                  propertyName: outcome
                  mapping:
                    StaleBase: "#/components/schemas/StaleBase"
                    RetryableConflict: "#/components/schemas/RetryableConflict"
                    Locked: "#/components/schemas/Locked"
                    Fenced: "#/components/schemas/Fenced"
                    OutcomeUnknown: "#/components/schemas/OutcomeUnknown"
                    Refused: "#/components/schemas/Refused"
                    PublicationInProgress: "#/components/schemas/PublicationInProgress"
                    SizeLimitExceeded: "#/components/schemas/SizeLimitExceeded"
                    CommandDigestMismatch: "#/components/schemas/CommandDigestMismatch"
                    AtCapacity: "#/components/schemas/AtCapacity"
                    EnoughReviewers: "#/components/schemas/EnoughReviewers"
                    StepLocked: "#/components/schemas/StepLocked"
                    StageCompleted: "#/components/schemas/StageCompleted"
                    ValidationFailed: "#/components/schemas/ValidationFailed"
                    LockNotHeld: "#/components/schemas/LockNotHeld"
        "413":
          $ref: "#/components/responses/BodyTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "429":
          $ref: "#/components/responses/Busy"
        "503":
          description: |-
            - `StoreUnavailable`: The store is unavailable.
            - `StoreFull`: The store is full.
            - `StoreCorrupt`: A stored record cannot be read.
            - `ClockDrift`: The clock is wrong.
            - `LockUnavailable`: Locking is unavailable.
            - `Draining`: Shutting down.
            - `OutOfMemory`: Out of memory.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Retry-After:
              $ref: "#/components/headers/RetryAfter"
          content:
            application/problem+json:
              schema:
                oneOf:
                  - $ref: "#/components/schemas/StoreUnavailable"
                  - $ref: "#/components/schemas/StoreFull"
                  - $ref: "#/components/schemas/StoreCorrupt"
                  - $ref: "#/components/schemas/ClockDrift"
                  - $ref: "#/components/schemas/LockUnavailable"
                  - $ref: "#/components/schemas/Draining"
                  - $ref: "#/components/schemas/OutOfMemory"
                discriminator:
                  propertyName: outcome
                  mapping:
                    StoreUnavailable: "#/components/schemas/StoreUnavailable"
                    StoreFull: "#/components/schemas/StoreFull"
                    StoreCorrupt: "#/components/schemas/StoreCorrupt"
                    ClockDrift: "#/components/schemas/ClockDrift"
                    LockUnavailable: "#/components/schemas/LockUnavailable"
                    Draining: "#/components/schemas/Draining"
                    OutOfMemory: "#/components/schemas/OutOfMemory"
        default:
          $ref: "#/components/responses/Transport"
      x-command: Decide
      x-capability: extract
      x-max-bytes: 1048576
      x-outcomes:
        - StaleBase
        - RetryableConflict
        - Locked
        - Fenced
        - OutcomeUnknown
        - Refused
        - PublicationInProgress
        - SizeLimitExceeded
        - CommandDigestMismatch
        - AtCapacity
        - EnoughReviewers
        - StepLocked
        - StageCompleted
        - ValidationFailed
        - Malformed
        - NotFound
        - Busy
        - StoreUnavailable
        - StoreFull
        - StoreCorrupt
        - ClockDrift
        - LockNotHeld
        - LockUnavailable
        - OutOfMemory
  /v1/projects/{project}/studies/{study}/forms/{form}/session/complete-and-decide:
    post:
      operationId: completeAndDecide
      tags:
        - Screening
      summary: Complete a form and vote
      description: |-
        Commits both together, in a stage that has a form and a profile. If only the form has no slot left, the vote is
        stored, `dependentClaim` says why, and the answers stay in the draft or in a conflict copy.

        Needs the role `reviewer`. The body has at most 1 MiB.
      parameters:
        - $ref: "#/components/parameters/Project"
        - $ref: "#/components/parameters/Study"
        - $ref: "#/components/parameters/Form"
        - $ref: "#/components/parameters/IdempotencyKey"
        - $ref: "#/components/parameters/LockToken"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/CompleteAndDecideRequest"
            example:
              complete:
                stage: 4b7d1c80-5e2f-8c3a-b6d9-0f1e2d3c4b5a
                formVersion: 1
                baseVersion: null
                draft: null
                answers: []
              decide:
                profileVersion: 1
                decision: include
      responses:
        "200":
          description: It took effect; the receipt.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Cache-Control:
              $ref: "#/components/headers/CacheControl"
            Idempotency-Replayed:
              $ref: "#/components/headers/IdempotencyReplayed"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/DecisionReceipt"
              example:
                commandId: 2c3d4e5f-6071-4283-94a5-b6c7d8e9f001
                stamp: "117203451199488004"
                decisionId: 3a5c7e90-1b2d-8f46-a8ca-ec0e20426486
                studyVersion: 3
                dependentClaim: EnoughReviewers
        "400":
          $ref: "#/components/responses/Malformed"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          description: |-
            - `StaleBase`: Something you built on has changed.
            - `RetryableConflict`: Busy.
            - `Locked`: The study is being updated in bulk.
            - `Fenced`: A definition is changing.
            - `OutcomeUnknown`: Checking whether it landed.
            - `Refused`: Not allowed.
            - `PublicationInProgress`: A publication is running.
            - `SizeLimitExceeded`: Too large.
            - `CommandDigestMismatch`: The Idempotency-Key was used before.
            - `FormVersionNotRenderable`: This form version cannot be shown.
            - `DraftLeaseHeld`: Being edited in another tab.
            - `AtCapacity`: No place left.
            - `EnoughReviewers`: Enough reviewers.
            - `StepLocked`: Not open yet.
            - `StageCompleted`: The stage is completed.
            - `ValidationFailed`: Some answers need attention.
            - `LockNotHeld`: The lock is not held.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Retry-After:
              $ref: "#/components/headers/RetryAfter"
          content:
            application/problem+json:
              schema:
                oneOf:
                  - $ref: "#/components/schemas/StaleBase"
                  - $ref: "#/components/schemas/RetryableConflict"
                  - $ref: "#/components/schemas/Locked"
                  - $ref: "#/components/schemas/Fenced"
                  - $ref: "#/components/schemas/OutcomeUnknown"
                  - $ref: "#/components/schemas/Refused"
                  - $ref: "#/components/schemas/PublicationInProgress"
                  - $ref: "#/components/schemas/SizeLimitExceeded"
                  - $ref: "#/components/schemas/CommandDigestMismatch"
                  - $ref: "#/components/schemas/FormVersionNotRenderable"
                  - $ref: "#/components/schemas/DraftLeaseHeld"
                  - $ref: "#/components/schemas/AtCapacity"
                  - $ref: "#/components/schemas/EnoughReviewers"
                  - $ref: "#/components/schemas/StepLocked"
                  - $ref: "#/components/schemas/StageCompleted"
                  - $ref: "#/components/schemas/ValidationFailed"
                  - $ref: "#/components/schemas/LockNotHeld"
                discriminator:
                  propertyName: outcome
                  mapping:
                    StaleBase: "#/components/schemas/StaleBase"
                    RetryableConflict: "#/components/schemas/RetryableConflict"
                    Locked: "#/components/schemas/Locked"
                    Fenced: "#/components/schemas/Fenced"
                    OutcomeUnknown: "#/components/schemas/OutcomeUnknown"
                    Refused: "#/components/schemas/Refused"
                    PublicationInProgress: "#/components/schemas/PublicationInProgress"
                    SizeLimitExceeded: "#/components/schemas/SizeLimitExceeded"
                    CommandDigestMismatch: "#/components/schemas/CommandDigestMismatch"
                    FormVersionNotRenderable: "#/components/schemas/FormVersionNotRenderable"
                    DraftLeaseHeld: "#/components/schemas/DraftLeaseHeld"
                    AtCapacity: "#/components/schemas/AtCapacity"
                    EnoughReviewers: "#/components/schemas/EnoughReviewers"
                    StepLocked: "#/components/schemas/StepLocked"
                    StageCompleted: "#/components/schemas/StageCompleted"
                    ValidationFailed: "#/components/schemas/ValidationFailed"
                    LockNotHeld: "#/components/schemas/LockNotHeld"
        "413":
          $ref: "#/components/responses/BodyTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "429":
          $ref: "#/components/responses/Busy"
        "503":
          description: |-
            - `StoreUnavailable`: The store is unavailable.
            - `StoreFull`: The store is full.
            - `StoreCorrupt`: A stored record cannot be read.
            - `ClockDrift`: The clock is wrong.
            - `LockUnavailable`: Locking is unavailable.
            - `Draining`: Shutting down.
            - `OutOfMemory`: Out of memory.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Retry-After:
              $ref: "#/components/headers/RetryAfter"
          content:
            application/problem+json:
              schema:
                oneOf:
                  - $ref: "#/components/schemas/StoreUnavailable"
                  - $ref: "#/components/schemas/StoreFull"
                  - $ref: "#/components/schemas/StoreCorrupt"
                  - $ref: "#/components/schemas/ClockDrift"
                  - $ref: "#/components/schemas/LockUnavailable"
                  - $ref: "#/components/schemas/Draining"
                  - $ref: "#/components/schemas/OutOfMemory"
                discriminator:
                  propertyName: outcome
                  mapping:
                    StoreUnavailable: "#/components/schemas/StoreUnavailable"
                    StoreFull: "#/components/schemas/StoreFull"
                    StoreCorrupt: "#/components/schemas/StoreCorrupt"
                    ClockDrift: "#/components/schemas/ClockDrift"
                    LockUnavailable: "#/components/schemas/LockUnavailable"
                    Draining: "#/components/schemas/Draining"
                    OutOfMemory: "#/components/schemas/OutOfMemory"
        default:
          $ref: "#/components/responses/Transport"
      x-command: CompleteAndDecide
      x-capability: extract
      x-max-bytes: 1048576
      x-outcomes:
        - StaleBase
        - RetryableConflict
        - Locked
        - Fenced
        - OutcomeUnknown
        - Refused
        - PublicationInProgress
        - SizeLimitExceeded
        - CommandDigestMismatch
        - FormVersionNotRenderable
        - DraftLeaseHeld
        - AtCapacity
        - EnoughReviewers
        - StepLocked
        - StageCompleted
        - ValidationFailed
        - Malformed
        - NotFound
        - Busy
        - StoreUnavailable
        - StoreFull
        - StoreCorrupt
        - ClockDrift
        - LockNotHeld
        - LockUnavailable
        - OutOfMemory
  /v1/projects/{project}/stages/{stage}/studies/{study}/adjudication:
    post:
      operationId: adjudicate
      tags:
        - Screening
      summary: Settle a conflict
      description: |-
        For somebody who did not vote on the study. The adjudication applies until one of the votes is corrected.

        Needs the role `admin` or `reconciler`. The body has at most 1 MiB.
      parameters:
        - $ref: "#/components/parameters/Project"
        - $ref: "#/components/parameters/Stage"
        - $ref: "#/components/parameters/Study"
        - $ref: "#/components/parameters/IdempotencyKey"
        - $ref: "#/components/parameters/LockToken"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              $ref: "#/components/schemas/AdjudicateRequest"
            example:
              profileVersion: 1
              decision: include
              inputs:
                - 3a5c7e90-1b2d-8f46-a8ca-ec0e20426486
                - 6b8d0fa2-4c6e-8a13-b579-bdf13579bdf1
      responses:
        "200":
          description: It took effect; the receipt.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Cache-Control:
              $ref: "#/components/headers/CacheControl"
            Idempotency-Replayed:
              $ref: "#/components/headers/IdempotencyReplayed"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/DecisionReceipt"
              example:
                commandId: 2c3d4e5f-6071-4283-94a5-b6c7d8e9f001
                stamp: "117203451199488004"
                decisionId: 9f8e7d6c-5b4a-4392-8170-6f5e4d3c2b1a
                studyVersion: 6
        "400":
          $ref: "#/components/responses/Malformed"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          description: |-
            - `StaleBase`: Something you built on has changed.
            - `RetryableConflict`: Busy.
            - `Locked`: The study is being updated in bulk.
            - `Fenced`: A definition is changing.
            - `OutcomeUnknown`: Checking whether it landed.
            - `Refused`: Not allowed.
            - `SizeLimitExceeded`: Too large.
            - `CommandDigestMismatch`: The Idempotency-Key was used before.
            - `StageCompleted`: The stage is completed.
            - `ValidationFailed`: Some answers need attention.
            - `LockNotHeld`: The lock is not held.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Retry-After:
              $ref: "#/components/headers/RetryAfter"
          content:
            application/problem+json:
              schema:
                oneOf:
                  - $ref: "#/components/schemas/StaleBase"
                  - $ref: "#/components/schemas/RetryableConflict"
                  - $ref: "#/components/schemas/Locked"
                  - $ref: "#/components/schemas/Fenced"
                  - $ref: "#/components/schemas/OutcomeUnknown"
                  - $ref: "#/components/schemas/Refused"
                  - $ref: "#/components/schemas/SizeLimitExceeded"
                  - $ref: "#/components/schemas/CommandDigestMismatch"
                  - $ref: "#/components/schemas/StageCompleted"
                  - $ref: "#/components/schemas/ValidationFailed"
                  - $ref: "#/components/schemas/LockNotHeld"
                discriminator:
                  propertyName: outcome
                  mapping:
                    StaleBase: "#/components/schemas/StaleBase"
                    RetryableConflict: "#/components/schemas/RetryableConflict"
                    Locked: "#/components/schemas/Locked"
                    Fenced: "#/components/schemas/Fenced"
                    OutcomeUnknown: "#/components/schemas/OutcomeUnknown"
                    Refused: "#/components/schemas/Refused"
                    SizeLimitExceeded: "#/components/schemas/SizeLimitExceeded"
                    CommandDigestMismatch: "#/components/schemas/CommandDigestMismatch"
                    StageCompleted: "#/components/schemas/StageCompleted"
                    ValidationFailed: "#/components/schemas/ValidationFailed"
                    LockNotHeld: "#/components/schemas/LockNotHeld"
        "413":
          $ref: "#/components/responses/BodyTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "429":
          $ref: "#/components/responses/Busy"
        "503":
          description: |-
            - `StoreUnavailable`: The store is unavailable.
            - `StoreFull`: The store is full.
            - `StoreCorrupt`: A stored record cannot be read.
            - `ClockDrift`: The clock is wrong.
            - `LockUnavailable`: Locking is unavailable.
            - `Draining`: Shutting down.
            - `OutOfMemory`: Out of memory.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Retry-After:
              $ref: "#/components/headers/RetryAfter"
          content:
            application/problem+json:
              schema:
                oneOf:
                  - $ref: "#/components/schemas/StoreUnavailable"
                  - $ref: "#/components/schemas/StoreFull"
                  - $ref: "#/components/schemas/StoreCorrupt"
                  - $ref: "#/components/schemas/ClockDrift"
                  - $ref: "#/components/schemas/LockUnavailable"
                  - $ref: "#/components/schemas/Draining"
                  - $ref: "#/components/schemas/OutOfMemory"
                discriminator:
                  propertyName: outcome
                  mapping:
                    StoreUnavailable: "#/components/schemas/StoreUnavailable"
                    StoreFull: "#/components/schemas/StoreFull"
                    StoreCorrupt: "#/components/schemas/StoreCorrupt"
                    ClockDrift: "#/components/schemas/ClockDrift"
                    LockUnavailable: "#/components/schemas/LockUnavailable"
                    Draining: "#/components/schemas/Draining"
                    OutOfMemory: "#/components/schemas/OutOfMemory"
        default:
          $ref: "#/components/responses/Transport"
      x-command: Adjudicate
      x-capability: seeOthers
      x-max-bytes: 1048576
      x-outcomes:
        - StaleBase
        - RetryableConflict
        - Locked
        - Fenced
        - OutcomeUnknown
        - Refused
        - SizeLimitExceeded
        - CommandDigestMismatch
        - StageCompleted
        - ValidationFailed
        - Malformed
        - NotFound
        - Busy
        - StoreUnavailable
        - StoreFull
        - StoreCorrupt
        - ClockDrift
        - LockNotHeld
        - LockUnavailable
        - OutOfMemory
  /v1/projects/{project}/studies/{study}/profiles/{profile}:
    get:
      operationId: getScreening
      tags:
        - Screening
      summary: Read a study's screening
      description: |-
        A reviewer sees their own vote and the number of votes. Administrators and reconcilers also see all votes and the
        outcome; those who are reviewers too, only once the study needs no more votes.

        Any role in the project may do this.
      parameters:
        - $ref: "#/components/parameters/Project"
        - $ref: "#/components/parameters/Study"
        - $ref: "#/components/parameters/Profile"
        - $ref: "#/components/parameters/IfNoneMatch"
      responses:
        "200":
          description: What is there.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Cache-Control:
              $ref: "#/components/headers/CacheControl"
            ETag:
              $ref: "#/components/headers/ETag"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ScreeningView"
              example:
                studyId: 5d2e8f10-7a3b-8c4d-9e5f-6a7b8c9d0e1f
                title: Aspirin after stroke
                voteCount: 1
                updating: false
                own:
                  id: 3a5c7e90-1b2d-8f46-a8ca-ec0e20426486
                  authorId: 1b4e28ba-2fa1-41d2-883f-0016d3cca427
                  decision: include
                  profileVersion: 1
                  at: 2026-03-01T09:00:00.000Z
        "304":
          $ref: "#/components/responses/NotModified"
        "400":
          $ref: "#/components/responses/Malformed"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          description: |-
            - `RetryableConflict`: Busy.
            - `Refused`: Not allowed.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Retry-After:
              $ref: "#/components/headers/RetryAfter"
          content:
            application/problem+json:
              schema:
                oneOf:
                  - $ref: "#/components/schemas/RetryableConflict"
                  - $ref: "#/components/schemas/Refused"
                discriminator:
                  propertyName: outcome
                  mapping:
                    RetryableConflict: "#/components/schemas/RetryableConflict"
                    Refused: "#/components/schemas/Refused"
        "413":
          $ref: "#/components/responses/BodyTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "429":
          $ref: "#/components/responses/Busy"
        "503":
          $ref: "#/components/responses/UnavailableToRead"
        default:
          $ref: "#/components/responses/Transport"
      x-command: GetScreening
      x-capability: read
      x-outcomes:
        - RetryableConflict
        - Refused
        - Malformed
        - NotFound
        - StoreUnavailable
        - StoreCorrupt
        - OutOfMemory
  /v1/projects/{project}/studies/{study}/profiles/{profile}/history:
    get:
      operationId: listOutcomes
      tags:
        - Screening
      summary: Read the history of a screening outcome
      description: |-
        Every vote, correction, adjudication and re-evaluation with the outcome after it, oldest first.

        Needs the role `admin` or `reconciler`.
      parameters:
        - $ref: "#/components/parameters/Project"
        - $ref: "#/components/parameters/Study"
        - $ref: "#/components/parameters/Profile"
        - $ref: "#/components/parameters/Limit"
        - $ref: "#/components/parameters/Cursor"
        - $ref: "#/components/parameters/IfNoneMatch"
      responses:
        "200":
          description: What is there.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Cache-Control:
              $ref: "#/components/headers/CacheControl"
            ETag:
              $ref: "#/components/headers/ETag"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/OutcomePage"
              example:
                items:
                  - seq: 2
                    at: 2026-03-01T09:00:00.000Z
                    outcome:
                      profileVersion: 1
                      candidateResult: Conflict
                      finalResult: Conflict
                      includes: 1
                      excludes: 1
                      needed: 2
                      inputs:
                        - 3a5c7e90-1b2d-8f46-a8ca-ec0e20426486
                        - 6b8d0fa2-4c6e-8a13-b579-bdf13579bdf1
                    cause:
                      id: 3a5c7e90-1b2d-8f46-a8ca-ec0e20426486
                      authorId: 1b4e28ba-2fa1-41d2-883f-0016d3cca427
                      decision: include
                      profileVersion: 1
                      at: 2026-03-01T09:00:00.000Z
                next: null
        "304":
          $ref: "#/components/responses/NotModified"
        "400":
          $ref: "#/components/responses/Malformed"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          description: |-
            - `RetryableConflict`: Busy.
            - `Refused`: Not allowed.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Retry-After:
              $ref: "#/components/headers/RetryAfter"
          content:
            application/problem+json:
              schema:
                oneOf:
                  - $ref: "#/components/schemas/RetryableConflict"
                  - $ref: "#/components/schemas/Refused"
                discriminator:
                  propertyName: outcome
                  mapping:
                    RetryableConflict: "#/components/schemas/RetryableConflict"
                    Refused: "#/components/schemas/Refused"
        "413":
          $ref: "#/components/responses/BodyTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "429":
          $ref: "#/components/responses/Busy"
        "503":
          $ref: "#/components/responses/UnavailableToRead"
        default:
          $ref: "#/components/responses/Transport"
      x-command: ListOutcomes
      x-capability: seeOthers
      x-outcomes:
        - RetryableConflict
        - Refused
        - Malformed
        - NotFound
        - StoreUnavailable
        - StoreCorrupt
        - OutOfMemory
  /v1/projects/{project}/profiles/{profile}/conflicts:
    get:
      operationId: listConflicts
      tags:
        - Screening
      summary: List conflicts that await adjudication
      description: |-
        At most 100 per page.

        Needs the role `admin` or `reconciler`.
      parameters:
        - $ref: "#/components/parameters/Project"
        - $ref: "#/components/parameters/Profile"
        - $ref: "#/components/parameters/Limit"
        - $ref: "#/components/parameters/Cursor"
        - $ref: "#/components/parameters/IfNoneMatch"
      responses:
        "200":
          description: What is there.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Cache-Control:
              $ref: "#/components/headers/CacheControl"
            ETag:
              $ref: "#/components/headers/ETag"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ScreeningPage"
              example:
                items:
                  - studyId: 5d2e8f10-7a3b-8c4d-9e5f-6a7b8c9d0e1f
                    title: Aspirin after stroke
                    voteCount: 2
                    updating: false
                    own: null
                    outcome:
                      profileVersion: 1
                      candidateResult: Conflict
                      finalResult: Conflict
                      includes: 1
                      excludes: 1
                      needed: 2
                      inputs:
                        - 3a5c7e90-1b2d-8f46-a8ca-ec0e20426486
                        - 6b8d0fa2-4c6e-8a13-b579-bdf13579bdf1
                next: null
        "304":
          $ref: "#/components/responses/NotModified"
        "400":
          $ref: "#/components/responses/Malformed"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          description: |-
            - `RetryableConflict`: Busy.
            - `Refused`: Not allowed.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Retry-After:
              $ref: "#/components/headers/RetryAfter"
          content:
            application/problem+json:
              schema:
                oneOf:
                  - $ref: "#/components/schemas/RetryableConflict"
                  - $ref: "#/components/schemas/Refused"
                discriminator:
                  propertyName: outcome
                  mapping:
                    RetryableConflict: "#/components/schemas/RetryableConflict"
                    Refused: "#/components/schemas/Refused"
        "413":
          $ref: "#/components/responses/BodyTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "429":
          $ref: "#/components/responses/Busy"
        "503":
          $ref: "#/components/responses/UnavailableToRead"
        default:
          $ref: "#/components/responses/Transport"
      x-command: ListConflicts
      x-capability: seeOthers
      x-outcomes:
        - RetryableConflict
        - Refused
        - Malformed
        - NotFound
        - StoreUnavailable
        - StoreCorrupt
        - OutOfMemory
  /v1/projects/{project}/forms/{form}/exports/answers.csv:
    get:
      operationId: exportAnswersCsv
      tags:
        - Exports
      summary: Export answers as a table
      description: |-
        The current version of every completed session on this form, as CSV (RFC 4180, UTF-8): a row for each study and
        reviewer, one for each unit instance behind it, one for each chosen option of a split question under which
        something is answered; a column for each question, and one for each option of a multichoice. Columns that are no
        questions have a `/` in their names. `docs/exports.md` has an example.

        Nothing that is exported is left out silently: an answer that ends before it is complete was cut off, by a fault or
        because the caller may not export any more, and the connection shows it. The same evidence gives the same bytes.

        Needs the role `admin` or `reconciler`.
      parameters:
        - $ref: "#/components/parameters/Project"
        - $ref: "#/components/parameters/Form"
        - $ref: "#/components/parameters/Spreadsheet"
        - name: bom
          in: query
          description: Start the file with a byte order mark, which Excel needs to recognise UTF-8.
          schema:
            type: boolean
            default: false
        - $ref: "#/components/parameters/IfNoneMatch"
      responses:
        "200":
          description: "What is there. In pieces: one whose end is missing is not whole."
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Cache-Control:
              $ref: "#/components/headers/CacheControl"
            ETag:
              $ref: "#/components/headers/ETagOfOnePiece"
          content:
            text/csv:
              schema:
                type: string
              example: "study/id,reviewer/id,element/path,design,outcomes,outcomes[death],outcomes[pain]\r

                8c1d2e3f-4a5b-8c6d-9e7f-8091a2b3c4d5,9b2f4c1e-7a3d-4a64-8f0c-2d1c4e5f6a7b,,rct,death,1,0"
        "304":
          $ref: "#/components/responses/NotModified"
        "400":
          $ref: "#/components/responses/Malformed"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          description: |-
            - `RetryableConflict`: Busy.
            - `Refused`: Not allowed.
            - `SizeLimitExceeded`: Too large.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Retry-After:
              $ref: "#/components/headers/RetryAfter"
          content:
            application/problem+json:
              schema:
                oneOf:
                  - $ref: "#/components/schemas/RetryableConflict"
                  - $ref: "#/components/schemas/Refused"
                  - $ref: "#/components/schemas/SizeLimitExceeded"
                discriminator:
                  propertyName: outcome
                  mapping:
                    RetryableConflict: "#/components/schemas/RetryableConflict"
                    Refused: "#/components/schemas/Refused"
                    SizeLimitExceeded: "#/components/schemas/SizeLimitExceeded"
        "413":
          $ref: "#/components/responses/BodyTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "429":
          $ref: "#/components/responses/Busy"
        "503":
          $ref: "#/components/responses/UnavailableToRead"
        default:
          $ref: "#/components/responses/Transport"
      x-command: ExportAnswersCsv
      x-capability: export
      x-outcomes:
        - RetryableConflict
        - Refused
        - SizeLimitExceeded
        - Malformed
        - NotFound
        - StoreUnavailable
        - StoreCorrupt
        - OutOfMemory
  /v1/projects/{project}/forms/{form}/exports/answers.ndjson:
    get:
      operationId: exportAnswersNdjson
      tags:
        - Exports
      summary: Export answers as lines of JSON
      description: |-
        The same sessions in the same order, an object a line (`application/x-ndjson`; the schema is a line's): the study,
        the reviewer, the version, and every answer with its place, its typed value, its notes, its revision and stamp.

        Needs the role `admin` or `reconciler`.
      parameters:
        - $ref: "#/components/parameters/Project"
        - $ref: "#/components/parameters/Form"
        - $ref: "#/components/parameters/IfNoneMatch"
      responses:
        "200":
          description: "What is there. In pieces: one whose end is missing is not whole."
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Cache-Control:
              $ref: "#/components/headers/CacheControl"
            ETag:
              $ref: "#/components/headers/ETagOfOnePiece"
          content:
            application/x-ndjson:
              schema:
                $ref: "#/components/schemas/ExportRecord"
              example:
                studyId: 8c1d2e3f-4a5b-8c6d-9e7f-8091a2b3c4d5
                customId: "0012"
                title: Aspirin and early recurrence
                reviewerId: 9b2f4c1e-7a3d-4a64-8f0c-2d1c4e5f6a7b
                sessionId: a1b2c3d4-e5f6-8708-9192-a3b4c5d6e7f8
                versionId: b2c3d4e5-f607-8819-a2b3-c4d5e6f70819
                versionSeq: 2
                formId: 6f5e4d3c-2b1a-8f0e-9d8c-7b6a59483726
                formVersion: 1
                stamp: "117203451199488007"
                savedAt: 2026-03-01T10:05:00.000Z
                answers:
                  - question: blinding
                    path: []
                    value: double
                    notes: p. 3
                    revision: c3d4e5f6-0718-892a-b3c4-d5e6f708192a
                    stamp: "117203451199488006"
        "304":
          $ref: "#/components/responses/NotModified"
        "400":
          $ref: "#/components/responses/Malformed"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          description: |-
            - `RetryableConflict`: Busy.
            - `Refused`: Not allowed.
            - `SizeLimitExceeded`: Too large.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Retry-After:
              $ref: "#/components/headers/RetryAfter"
          content:
            application/problem+json:
              schema:
                oneOf:
                  - $ref: "#/components/schemas/RetryableConflict"
                  - $ref: "#/components/schemas/Refused"
                  - $ref: "#/components/schemas/SizeLimitExceeded"
                discriminator:
                  propertyName: outcome
                  mapping:
                    RetryableConflict: "#/components/schemas/RetryableConflict"
                    Refused: "#/components/schemas/Refused"
                    SizeLimitExceeded: "#/components/schemas/SizeLimitExceeded"
        "413":
          $ref: "#/components/responses/BodyTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "429":
          $ref: "#/components/responses/Busy"
        "503":
          $ref: "#/components/responses/UnavailableToRead"
        default:
          $ref: "#/components/responses/Transport"
      x-command: ExportAnswersNdjson
      x-capability: export
      x-outcomes:
        - RetryableConflict
        - Refused
        - SizeLimitExceeded
        - Malformed
        - NotFound
        - StoreUnavailable
        - StoreCorrupt
        - OutOfMemory
  /v1/projects/{project}/forms/{form}/exports/series.csv:
    get:
      operationId: exportSeriesCsv
      tags:
        - Exports
      summary: Export series, a row a point
      description: |-
        The series among the same answers, long: where it stands, the question, and a point's time, average and error. In
        `answers.csv` a series is one cell.

        Needs the role `admin` or `reconciler`.
      parameters:
        - $ref: "#/components/parameters/Project"
        - $ref: "#/components/parameters/Form"
        - $ref: "#/components/parameters/Spreadsheet"
        - name: bom
          in: query
          description: Start the file with a byte order mark, which Excel needs to recognise UTF-8.
          schema:
            type: boolean
            default: false
        - $ref: "#/components/parameters/IfNoneMatch"
      responses:
        "200":
          description: "What is there. In pieces: one whose end is missing is not whole."
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Cache-Control:
              $ref: "#/components/headers/CacheControl"
            ETag:
              $ref: "#/components/headers/ETagOfOnePiece"
          content:
            text/csv:
              schema:
                type: string
              example: "study/id,reviewer/id,element/path,series/question,series/time,series/average,series/error\r

                8c1d2e3f-4a5b-8c6d-9e7f-8091a2b3c4d5,9b2f4c1e-7a3d-4a64-8f0c-2d1c4e5f6a7b,cohort=1f6e2d4c-3b5a-4798-8a6\
                b-5c4d3e2f1a0b,weight,24,71.5,0.8"
        "304":
          $ref: "#/components/responses/NotModified"
        "400":
          $ref: "#/components/responses/Malformed"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          description: |-
            - `RetryableConflict`: Busy.
            - `Refused`: Not allowed.
            - `SizeLimitExceeded`: Too large.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Retry-After:
              $ref: "#/components/headers/RetryAfter"
          content:
            application/problem+json:
              schema:
                oneOf:
                  - $ref: "#/components/schemas/RetryableConflict"
                  - $ref: "#/components/schemas/Refused"
                  - $ref: "#/components/schemas/SizeLimitExceeded"
                discriminator:
                  propertyName: outcome
                  mapping:
                    RetryableConflict: "#/components/schemas/RetryableConflict"
                    Refused: "#/components/schemas/Refused"
                    SizeLimitExceeded: "#/components/schemas/SizeLimitExceeded"
        "413":
          $ref: "#/components/responses/BodyTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "429":
          $ref: "#/components/responses/Busy"
        "503":
          $ref: "#/components/responses/UnavailableToRead"
        default:
          $ref: "#/components/responses/Transport"
      x-command: ExportSeriesCsv
      x-capability: export
      x-outcomes:
        - RetryableConflict
        - Refused
        - SizeLimitExceeded
        - Malformed
        - NotFound
        - StoreUnavailable
        - StoreCorrupt
        - OutOfMemory
  /v1/projects/{project}/forms/{form}/exports/manifest.json:
    get:
      operationId: exportManifest
      tags:
        - Exports
      summary: What an export holds
      description: |-
        Counts, the digests of the three files' bytes, and what each column means. It walks the same sessions as the files
        do, so on a large project it takes as long. Its digests are those of the files when nothing was completed or
        reopened between; of CSV files, with the same `spreadsheet` and `bom`.

        Needs the role `admin` or `reconciler`.
      parameters:
        - $ref: "#/components/parameters/Project"
        - $ref: "#/components/parameters/Form"
        - $ref: "#/components/parameters/Spreadsheet"
        - name: bom
          in: query
          description: Start the file with a byte order mark, which Excel needs to recognise UTF-8.
          schema:
            type: boolean
            default: false
        - $ref: "#/components/parameters/IfNoneMatch"
      responses:
        "200":
          description: "What is there. In pieces: one whose end is missing is not whole."
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Cache-Control:
              $ref: "#/components/headers/CacheControl"
            ETag:
              $ref: "#/components/headers/ETagOfOnePiece"
          content:
            application/json:
              schema:
                $ref: "#/components/schemas/ExportManifest"
              example:
                projectId: 3f0c31f1-94c5-8d5e-9b8f-5a0b9a6e7c11
                formId: 6f5e4d3c-2b1a-8f0e-9d8c-7b6a59483726
                formName: Extraction
                note: The completed sessions as they stood while this manifest was made.
                largestStamp: "117203451199488007"
                studies: 1
                reviewers: 1
                sessions: 1
                answers: 1
                formVersions:
                  - formVersion: 1
                    sessions: 1
                    answers: 1
                files:
                  - name: answers.csv
                    contentType: text/csv; charset=utf-8; header=present
                    records: 1
                    bytes: 512
                    sha256: 9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08
                columns:
                  - name: blinding
                    question: blinding
                    kind: choice
                    label: Who was blinded?
                    options:
                      - id: double
                        label: Double
        "304":
          $ref: "#/components/responses/NotModified"
        "400":
          $ref: "#/components/responses/Malformed"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          description: |-
            - `RetryableConflict`: Busy.
            - `Refused`: Not allowed.
            - `SizeLimitExceeded`: Too large.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Retry-After:
              $ref: "#/components/headers/RetryAfter"
          content:
            application/problem+json:
              schema:
                oneOf:
                  - $ref: "#/components/schemas/RetryableConflict"
                  - $ref: "#/components/schemas/Refused"
                  - $ref: "#/components/schemas/SizeLimitExceeded"
                discriminator:
                  propertyName: outcome
                  mapping:
                    RetryableConflict: "#/components/schemas/RetryableConflict"
                    Refused: "#/components/schemas/Refused"
                    SizeLimitExceeded: "#/components/schemas/SizeLimitExceeded"
        "413":
          $ref: "#/components/responses/BodyTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "429":
          $ref: "#/components/responses/Busy"
        "503":
          $ref: "#/components/responses/UnavailableToRead"
        default:
          $ref: "#/components/responses/Transport"
      x-command: ExportManifest
      x-capability: export
      x-outcomes:
        - RetryableConflict
        - Refused
        - SizeLimitExceeded
        - Malformed
        - NotFound
        - StoreUnavailable
        - StoreCorrupt
        - OutOfMemory
  /v1/projects/{project}/forms/{form}/exports/answers.xlsx:
    get:
      operationId: exportAnswersXlsx
      tags:
        - Exports
      summary: Export answers as a workbook
      description: |-
        The table of `answers.csv` as XLSX. Text is stored as text and never runs as a formula. The response starts when the
        workbook is complete. Limits: 128 MiB of text, and 32,767 characters in a cell.

        Needs the role `admin` or `reconciler`.
      parameters:
        - $ref: "#/components/parameters/Project"
        - $ref: "#/components/parameters/Form"
        - $ref: "#/components/parameters/IfNoneMatch"
      responses:
        "200":
          description: "What is there. In pieces: one whose end is missing is not whole."
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Cache-Control:
              $ref: "#/components/headers/CacheControl"
            ETag:
              $ref: "#/components/headers/ETagOfOnePiece"
          content:
            application/vnd.openxmlformats-officedocument.spreadsheetml.sheet:
              schema:
                type: string
                format: binary
              example: (binary)
        "304":
          $ref: "#/components/responses/NotModified"
        "400":
          $ref: "#/components/responses/Malformed"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          description: |-
            - `RetryableConflict`: Busy.
            - `Refused`: Not allowed.
            - `SizeLimitExceeded`: Too large.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Retry-After:
              $ref: "#/components/headers/RetryAfter"
          content:
            application/problem+json:
              schema:
                oneOf:
                  - $ref: "#/components/schemas/RetryableConflict"
                  - $ref: "#/components/schemas/Refused"
                  - $ref: "#/components/schemas/SizeLimitExceeded"
                discriminator:
                  propertyName: outcome
                  mapping:
                    RetryableConflict: "#/components/schemas/RetryableConflict"
                    Refused: "#/components/schemas/Refused"
                    SizeLimitExceeded: "#/components/schemas/SizeLimitExceeded"
        "413":
          $ref: "#/components/responses/BodyTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "429":
          $ref: "#/components/responses/Busy"
        "503":
          $ref: "#/components/responses/UnavailableToRead"
        default:
          $ref: "#/components/responses/Transport"
      x-command: ExportAnswersXlsx
      x-capability: export
      x-outcomes:
        - RetryableConflict
        - Refused
        - SizeLimitExceeded
        - Malformed
        - NotFound
        - StoreUnavailable
        - StoreCorrupt
        - OutOfMemory
  /v1/projects/{project}/forms/{form}/exports/series.xlsx:
    get:
      operationId: exportSeriesXlsx
      tags:
        - Exports
      summary: Export series as a workbook
      description: |-
        The table of `series.csv` as XLSX. Text is stored as text and never runs as a formula. The response starts when the
        workbook is complete. Limits: 128 MiB of text, and 32,767 characters in a cell.

        Needs the role `admin` or `reconciler`.
      parameters:
        - $ref: "#/components/parameters/Project"
        - $ref: "#/components/parameters/Form"
        - $ref: "#/components/parameters/IfNoneMatch"
      responses:
        "200":
          description: "What is there. In pieces: one whose end is missing is not whole."
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Cache-Control:
              $ref: "#/components/headers/CacheControl"
            ETag:
              $ref: "#/components/headers/ETagOfOnePiece"
          content:
            application/vnd.openxmlformats-officedocument.spreadsheetml.sheet:
              schema:
                type: string
                format: binary
              example: (binary)
        "304":
          $ref: "#/components/responses/NotModified"
        "400":
          $ref: "#/components/responses/Malformed"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          description: |-
            - `RetryableConflict`: Busy.
            - `Refused`: Not allowed.
            - `SizeLimitExceeded`: Too large.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Retry-After:
              $ref: "#/components/headers/RetryAfter"
          content:
            application/problem+json:
              schema:
                oneOf:
                  - $ref: "#/components/schemas/RetryableConflict"
                  - $ref: "#/components/schemas/Refused"
                  - $ref: "#/components/schemas/SizeLimitExceeded"
                discriminator:
                  propertyName: outcome
                  mapping:
                    RetryableConflict: "#/components/schemas/RetryableConflict"
                    Refused: "#/components/schemas/Refused"
                    SizeLimitExceeded: "#/components/schemas/SizeLimitExceeded"
        "413":
          $ref: "#/components/responses/BodyTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "429":
          $ref: "#/components/responses/Busy"
        "503":
          $ref: "#/components/responses/UnavailableToRead"
        default:
          $ref: "#/components/responses/Transport"
      x-command: ExportSeriesXlsx
      x-capability: export
      x-outcomes:
        - RetryableConflict
        - Refused
        - SizeLimitExceeded
        - Malformed
        - NotFound
        - StoreUnavailable
        - StoreCorrupt
        - OutOfMemory
  /v1/projects/{project}/exports/references.csv:
    get:
      operationId: exportReferencesCsv
      tags:
        - Exports
      summary: Export references as a table
      description: |-
        One row for each study: `studyId` and all bibliographic fields. Importing the file restores those fields.

        Needs the role `admin` or `reconciler`.
      parameters:
        - $ref: "#/components/parameters/Project"
        - $ref: "#/components/parameters/Spreadsheet"
        - name: bom
          in: query
          description: Start the file with a byte order mark, which Excel needs to recognise UTF-8.
          schema:
            type: boolean
            default: false
        - $ref: "#/components/parameters/IfNoneMatch"
      responses:
        "200":
          description: "What is there. In pieces: one whose end is missing is not whole."
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Cache-Control:
              $ref: "#/components/headers/CacheControl"
            ETag:
              $ref: "#/components/headers/ETagOfOnePiece"
          content:
            text/csv:
              schema:
                type: string
              example: "studyId,title,abstract\r

                8c1d2e3f-4a5b-8c6d-9e7f-8091a2b3c4d5,Aspirin and early recurrence,"
        "304":
          $ref: "#/components/responses/NotModified"
        "400":
          $ref: "#/components/responses/Malformed"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          description: |-
            - `RetryableConflict`: Busy.
            - `Refused`: Not allowed.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Retry-After:
              $ref: "#/components/headers/RetryAfter"
          content:
            application/problem+json:
              schema:
                oneOf:
                  - $ref: "#/components/schemas/RetryableConflict"
                  - $ref: "#/components/schemas/Refused"
                discriminator:
                  propertyName: outcome
                  mapping:
                    RetryableConflict: "#/components/schemas/RetryableConflict"
                    Refused: "#/components/schemas/Refused"
        "413":
          $ref: "#/components/responses/BodyTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "429":
          $ref: "#/components/responses/Busy"
        "503":
          $ref: "#/components/responses/UnavailableToRead"
        default:
          $ref: "#/components/responses/Transport"
      x-command: ExportReferencesCsv
      x-capability: export
      x-outcomes:
        - RetryableConflict
        - Refused
        - Malformed
        - NotFound
        - StoreUnavailable
        - StoreCorrupt
        - OutOfMemory
  /v1/projects/{project}/exports/references.xlsx:
    get:
      operationId: exportReferencesXlsx
      tags:
        - Exports
      summary: Export references as a workbook
      description: |-
        The table of `references.csv` as XLSX. Text is stored as text and never runs as a formula. The response starts when the
        workbook is complete. Limits: 128 MiB of text, and 32,767 characters in a cell.

        Needs the role `admin` or `reconciler`.
      parameters:
        - $ref: "#/components/parameters/Project"
        - $ref: "#/components/parameters/IfNoneMatch"
      responses:
        "200":
          description: "What is there. In pieces: one whose end is missing is not whole."
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Cache-Control:
              $ref: "#/components/headers/CacheControl"
            ETag:
              $ref: "#/components/headers/ETagOfOnePiece"
          content:
            application/vnd.openxmlformats-officedocument.spreadsheetml.sheet:
              schema:
                type: string
                format: binary
              example: (binary)
        "304":
          $ref: "#/components/responses/NotModified"
        "400":
          $ref: "#/components/responses/Malformed"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          description: |-
            - `RetryableConflict`: Busy.
            - `Refused`: Not allowed.
            - `SizeLimitExceeded`: Too large.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Retry-After:
              $ref: "#/components/headers/RetryAfter"
          content:
            application/problem+json:
              schema:
                oneOf:
                  - $ref: "#/components/schemas/RetryableConflict"
                  - $ref: "#/components/schemas/Refused"
                  - $ref: "#/components/schemas/SizeLimitExceeded"
                discriminator:
                  propertyName: outcome
                  mapping:
                    RetryableConflict: "#/components/schemas/RetryableConflict"
                    Refused: "#/components/schemas/Refused"
                    SizeLimitExceeded: "#/components/schemas/SizeLimitExceeded"
        "413":
          $ref: "#/components/responses/BodyTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "429":
          $ref: "#/components/responses/Busy"
        "503":
          $ref: "#/components/responses/UnavailableToRead"
        default:
          $ref: "#/components/responses/Transport"
      x-command: ExportReferencesXlsx
      x-capability: export
      x-outcomes:
        - RetryableConflict
        - Refused
        - SizeLimitExceeded
        - Malformed
        - NotFound
        - StoreUnavailable
        - StoreCorrupt
        - OutOfMemory
  /v1/projects/{project}/exports/references.ris:
    get:
      operationId: exportReferencesRis
      tags:
        - Exports
      summary: Export references as RIS
      description: |-
        One record for each study, with its id in `ID`. Importing the file restores all bibliographic fields.

        Needs the role `admin` or `reconciler`.
      parameters:
        - $ref: "#/components/parameters/Project"
        - name: bom
          in: query
          description: Start the file with a byte order mark, which Excel needs to recognise UTF-8.
          schema:
            type: boolean
            default: false
        - $ref: "#/components/parameters/IfNoneMatch"
      responses:
        "200":
          description: "What is there. In pieces: one whose end is missing is not whole."
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Cache-Control:
              $ref: "#/components/headers/CacheControl"
            ETag:
              $ref: "#/components/headers/ETagOfOnePiece"
          content:
            application/x-research-info-systems:
              schema:
                type: string
              example: "TY  - JOUR\r

                ID  - 8c1d2e3f-4a5b-8c6d-9e7f-8091a2b3c4d5\r

                TI  - Aspirin and early recurrence\r

                ER  -"
        "304":
          $ref: "#/components/responses/NotModified"
        "400":
          $ref: "#/components/responses/Malformed"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          description: |-
            - `RetryableConflict`: Busy.
            - `Refused`: Not allowed.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Retry-After:
              $ref: "#/components/headers/RetryAfter"
          content:
            application/problem+json:
              schema:
                oneOf:
                  - $ref: "#/components/schemas/RetryableConflict"
                  - $ref: "#/components/schemas/Refused"
                discriminator:
                  propertyName: outcome
                  mapping:
                    RetryableConflict: "#/components/schemas/RetryableConflict"
                    Refused: "#/components/schemas/Refused"
        "413":
          $ref: "#/components/responses/BodyTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "429":
          $ref: "#/components/responses/Busy"
        "503":
          $ref: "#/components/responses/UnavailableToRead"
        default:
          $ref: "#/components/responses/Transport"
      x-command: ExportReferencesRis
      x-capability: export
      x-outcomes:
        - RetryableConflict
        - Refused
        - Malformed
        - NotFound
        - StoreUnavailable
        - StoreCorrupt
        - OutOfMemory
  /v1/projects/{project}/verification:
    get:
      operationId: verifyProject
      tags:
        - Exports
      summary: Verify what is stored
      description: |-
        Holds the project's stored records against each other, without changing anything: that what points at something
        points at what is there, that summaries are what the sessions say, that answers are what was written, that stamps
        rise. An object a line (`application/x-ndjson`; the schema is a line's): each finding, then the summary. At most
        1,000 findings are shown; `findings` counts them all. An answer without the summary was cut off. Findings hold ids
        and numbers, and nothing a person typed.

        Needs the role `admin`.
      parameters:
        - $ref: "#/components/parameters/Project"
        - $ref: "#/components/parameters/IfNoneMatch"
      responses:
        "200":
          description: "What is there. In pieces: one whose end is missing is not whole."
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Cache-Control:
              $ref: "#/components/headers/CacheControl"
            ETag:
              $ref: "#/components/headers/ETagOfOnePiece"
          content:
            application/x-ndjson:
              schema:
                $ref: "#/components/schemas/VerificationLine"
              example:
                summary:
                  forms: 1
                  stages: 1
                  studies: 120
                  identities: 118
                  sessions: 40
                  versions: 95
                  revisions: 3020
                  exposures: 0
                  operations: 1
                  findings: 0
                  shown: 0
        "304":
          $ref: "#/components/responses/NotModified"
        "400":
          $ref: "#/components/responses/Malformed"
        "401":
          $ref: "#/components/responses/Unauthenticated"
        "404":
          $ref: "#/components/responses/NotFound"
        "409":
          description: |-
            - `RetryableConflict`: Busy.
            - `Refused`: Not allowed.
          headers:
            X-Request-Id:
              $ref: "#/components/headers/RequestId"
            Retry-After:
              $ref: "#/components/headers/RetryAfter"
          content:
            application/problem+json:
              schema:
                oneOf:
                  - $ref: "#/components/schemas/RetryableConflict"
                  - $ref: "#/components/schemas/Refused"
                discriminator:
                  propertyName: outcome
                  mapping:
                    RetryableConflict: "#/components/schemas/RetryableConflict"
                    Refused: "#/components/schemas/Refused"
        "413":
          $ref: "#/components/responses/BodyTooLarge"
        "415":
          $ref: "#/components/responses/UnsupportedMediaType"
        "429":
          $ref: "#/components/responses/Busy"
        "503":
          $ref: "#/components/responses/UnavailableToRead"
        default:
          $ref: "#/components/responses/Transport"
      x-command: VerifyProject
      x-capability: administer
      x-outcomes:
        - RetryableConflict
        - Refused
        - Malformed
        - NotFound
        - StoreUnavailable
        - StoreCorrupt
        - OutOfMemory
  /livez:
    get:
      operationId: isAlive
      tags:
        - Service
      security: []
      summary: Is the process alive?
      description: For a liveness probe. Says nothing about the store.
      responses:
        "200":
          description: It is.
          content:
            text/plain:
              schema:
                type: string
  /readyz:
    get:
      operationId: isReady
      tags:
        - Service
      security: []
      summary: May it be sent requests?
      description: For a readiness probe. 503 while the store starts or recovers, and while the process shuts down.
      responses:
        "200":
          description: It may.
          content:
            text/plain:
              schema:
                type: string
        "503":
          $ref: "#/components/responses/Unready"
  /startupz:
    get:
      operationId: isStarted
      tags:
        - Service
      security: []
      summary: Has it started?
      description: For a startup probe. 503 until the store was opened.
      responses:
        "200":
          description: It has.
          content:
            text/plain:
              schema:
                type: string
        "503":
          $ref: "#/components/responses/Unready"
  /problems/{name}:
    get:
      operationId: explainProblem
      tags:
        - Service
      security: []
      summary: What does an outcome mean?
      description: The page of the `type` urn:evidenced:problem:`name`, in Markdown.
      parameters:
        - name: name
          in: path
          required: true
          description: The outcome's name in kebab-case, as in the `type`.
          schema:
            type: string
          example: stale-base
      responses:
        "200":
          description: The page.
          content:
            text/markdown:
              schema:
                type: string
        "404":
          $ref: "#/components/responses/NotFound"
components:
  schemas:
    AcquireLockRequest:
      type: object
      description: The lock to acquire.
      required:
        - lockId
      properties:
        lockId:
          type: string
          format: uuid
          description: A UUID that is new for each acquisition and the same for its retries.
        leaseMs:
          type:
            - integer
            - "null"
          format: int64
          minimum: 100
          maximum: 600000
          description: "How long the lock lasts without renewal. Default: 15000. A cluster may grant less."
        waitMs:
          type:
            - integer
            - "null"
          format: int64
          minimum: 0
          maximum: 30000
          description: "How long to wait for another holder. Default: 0."
        releaseOnCommit:
          type:
            - boolean
            - "null"
          description: Release the lock when the first command commits under it. Acquiring again without this keeps it.
        nodeOnly:
          type:
            - boolean
            - "null"
          description: Exclude only lockers on this node. In a cluster, other nodes can then have holders of their own.
      additionalProperties: false
    ActivateLockHomesRequest:
      type: object
      description: The map to activate.
      required:
        - generation
      properties:
        generation:
          type: integer
          format: int64
          minimum: 1
          maximum: 2147483647
          description: The staged generation.
      additionalProperties: false
    AddStudiesRequest:
      type: object
      description: Rows to add.
      required:
        - studies
      properties:
        studies:
          type: array
          maxItems: 1000
          items:
            $ref: "#/components/schemas/StudyRowInput"
          description: The rows.
        skipRefused:
          type:
            - boolean
            - "null"
          description: Add what can be added and report the rest, instead of all or nothing.
      additionalProperties: false
    AdjudicateRequest:
      type: object
      description: Settles conflicting votes.
      required:
        - decision
        - profileVersion
        - inputs
      properties:
        decision:
          $ref: "#/components/schemas/Verdict"
          description: Include or exclude.
        reason:
          type:
            - string
            - "null"
          maxLength: 100
          x-max-bytes: 100
          description: The id of the primary exclusion reason.
        subReasons:
          type:
            - array
            - "null"
          maxItems: 50
          items:
            type: string
            maxLength: 100
            x-max-bytes: 100
          description: Ids of sub-reasons of that reason.
        notes:
          type:
            - string
            - "null"
          maxLength: 20000
          x-max-bytes: 20000
          description: Free text.
        profileVersion:
          type: integer
          format: int64
          minimum: 1
          description: The version whose criteria the person saw.
        baseDecision:
          type:
            - string
            - "null"
          format: uuid
          description: The adjudication in force, to replace it.
        inputs:
          type: array
          maxItems: 200
          items:
            type: string
            format: uuid
          description: The outcome's `inputs` as the adjudicator saw them.
      additionalProperties: false
    Agreement:
      type: object
      description: How votes become an outcome.
      required:
        - mode
      properties:
        mode:
          $ref: "#/components/schemas/AgreementMode"
          description: The rule.
        reviewers:
          type: integer
          format: int64
          minimum: 2
          maximum: 100
          description: The number of votes in majority mode.
    AgreementInput:
      type: object
      description: How votes become an outcome.
      required:
        - mode
      properties:
        mode:
          $ref: "#/components/schemas/AgreementMode"
          description: The rule.
        reviewers:
          type:
            - integer
            - "null"
          format: int64
          minimum: 2
          maximum: 100
          description: The number of votes in majority mode.
      additionalProperties: false
    AgreementMode:
      type: string
      description: |-
        `single`: one vote decides. `dual`: two votes; a disagreement is adjudicated. `tieBreak`: two votes, and a third
        if they disagree. `majority`: `reviewers` votes; a tie is adjudicated.
      enum:
        - single
        - dual
        - tieBreak
        - majority
    AlreadyDecided:
      type: object
      description: Already decided. Nothing was changed.
      required:
        - type
        - title
        - status
        - detail
        - outcome
        - retryable
      properties:
        type:
          type: string
          const: urn:evidenced:problem:already-decided
          description: "`urn:evidenced:problem:<name>`; the page is `/problems/<name>`."
        title:
          type: string
          description: The outcome in a few words, the same every time.
        status:
          type: integer
          const: 409
          description: The HTTP status again.
        detail:
          type: string
          description: A sentence to show to the person.
        instance:
          type: string
          description: The request, for the operator's log.
        outcome:
          type: string
          const: AlreadyDecided
          description: What happened. Decide by this.
        retryable:
          type: boolean
          const: false
          description: May the same request succeed later?
        commandId:
          type: string
          format: uuid
          description: The `Idempotency-Key`, where one was sent.
      examples:
        - type: urn:evidenced:problem:already-decided
          title: Already decided
          status: 409
          detail: This has already been decided.
          instance: urn:evidenced:request:0f8fad5b-d9cb-469f-a165-70867728950e
          outcome: AlreadyDecided
          retryable: false
          commandId: 4e5f6071-8293-44a5-b6c7-d8e9f0011223
    AnswerChange:
      type: object
      description: One changed answer.
      required:
        - question
        - value
        - baseRevision
      properties:
        question:
          type: string
          maxLength: 100
          x-max-bytes: 100
          description: The question's id.
        path:
          type: array
          maxItems: 10
          items:
            $ref: "#/components/schemas/PathStep"
          description: Under which instances and options the answer stands, from the top; an instance's or option's own step is
            its last. Left out at the top itself.
        value:
          $ref: "#/components/schemas/AnswerValue"
          description: The answer, of the type its question asks for.
        notes:
          type: string
          maxLength: 80000
          x-max-bytes: 80000
          description: A remark beside the answer.
        baseRevision:
          type:
            - string
            - "null"
          format: uuid
          description: The `revision` the answer was changed from; null when there was none.
    AnswerChangeInput:
      type: object
      description: One changed answer.
      required:
        - question
        - value
        - baseRevision
      properties:
        question:
          type: string
          maxLength: 100
          x-max-bytes: 100
          description: The question's id.
        path:
          type:
            - array
            - "null"
          maxItems: 10
          items:
            $ref: "#/components/schemas/PathStepInput"
          description: Under which instances and options the answer stands, from the top; an instance's or option's own step is
            its last. Left out at the top itself.
        value:
          $ref: "#/components/schemas/AnswerValue"
          description: The answer, of the type its question asks for.
        notes:
          type:
            - string
            - "null"
          maxLength: 80000
          x-max-bytes: 80000
          description: A remark beside the answer.
        baseRevision:
          type:
            - string
            - "null"
          format: uuid
          description: The `revision` the answer was changed from; null when there was none.
      additionalProperties: false
    AnswerChangeView:
      type: object
      description: What a version did to one place.
      required:
        - question
        - before
        - after
      properties:
        question:
          type: string
          maxLength: 100
          x-max-bytes: 100
          description: The question's id.
        path:
          type: array
          maxItems: 10
          items:
            $ref: "#/components/schemas/PathStep"
          description: Under which instances and options the answer stands, from the top; an instance's or option's own step is
            its last. Left out at the top itself.
        before:
          $ref: "#/components/schemas/AnswerRevisionViewOrNull"
          description: What was there before it; null when nothing was.
        after:
          $ref: "#/components/schemas/AnswerRevisionViewOrNull"
          description: What is there after it; null when the answer was taken back.
    AnswerPlace:
      type: object
      description: Where an answer stands.
      required:
        - question
      properties:
        question:
          type: string
          maxLength: 100
          x-max-bytes: 100
          description: The question's id.
        path:
          type: array
          maxItems: 10
          items:
            $ref: "#/components/schemas/PathStep"
          description: Under which instances and options the answer stands, from the top; an instance's or option's own step is
            its last. Left out at the top itself.
    AnswerPlaceInput:
      type: object
      description: Where an answer stands.
      required:
        - question
      properties:
        question:
          type: string
          maxLength: 100
          x-max-bytes: 100
          description: The question's id.
        path:
          type:
            - array
            - "null"
          maxItems: 10
          items:
            $ref: "#/components/schemas/PathStepInput"
          description: Under which instances and options the answer stands, from the top; an instance's or option's own step is
            its last. Left out at the top itself.
      additionalProperties: false
    AnswerPoint:
      type: object
      description: One point of a series. Decimals in strings; a series has one point for each time.
      required:
        - time
        - average
      properties:
        time:
          type: string
          maxLength: 40
          x-max-bytes: 40
          description: When, in the question's own unit of time.
        average:
          type: string
          maxLength: 40
          x-max-bytes: 40
          description: What was measured.
        error:
          type: string
          maxLength: 40
          x-max-bytes: 40
          description: Of the average, not negative. Left out when it is not known.
    AnswerReceipt:
      type: object
      description: The revision one changed answer is at now.
      required:
        - question
        - revision
      properties:
        question:
          type: string
          maxLength: 100
          x-max-bytes: 100
          description: The question's id.
        path:
          type: array
          maxItems: 10
          items:
            $ref: "#/components/schemas/PathStep"
          description: Under which instances and options the answer stands, from the top; an instance's or option's own step is
            its last. Left out at the top itself.
        revision:
          type: string
          format: uuid
          description: The `baseRevision` of its next change.
    AnswerRevisionView:
      type: object
      description: What an answer is, or was.
      required:
        - revision
        - value
      properties:
        revision:
          type: string
          format: uuid
          description: Which revision of the answer this is.
        value:
          $ref: "#/components/schemas/AnswerValue"
          description: The answer, of the type its question asks for.
        notes:
          type: string
          maxLength: 80000
          x-max-bytes: 80000
          description: A remark beside the answer.
    AnswerRevisionViewOrNull:
      type:
        - object
        - "null"
      description: What an answer is, or was.
      required:
        - revision
        - value
      properties:
        revision:
          type: string
          format: uuid
          description: Which revision of the answer this is.
        value:
          $ref: "#/components/schemas/AnswerValue"
          description: The answer, of the type its question asks for.
        notes:
          type: string
          maxLength: 80000
          x-max-bytes: 80000
          description: A remark beside the answer.
    AnswerValue:
      description: "An answer: a string (text, decimal, date, an option, an instance's name), a whole number, true or false, a
        list of options or of unit instances, or a series."
      oneOf:
        - type: string
          maxLength: 80000
          x-max-bytes: 80000
        - type: integer
          format: int64
          minimum: -9007199254740991
          maximum: 9007199254740991
        - type: boolean
        - type: array
          maxItems: 500
          items:
            type: string
            maxLength: 80000
            x-max-bytes: 80000
        - type: array
          minItems: 1
          maxItems: 2000
          items:
            $ref: "#/components/schemas/AnswerPoint"
    AnswerView:
      type: object
      description: One answer.
      required:
        - question
        - value
        - revision
      properties:
        question:
          type: string
          maxLength: 100
          x-max-bytes: 100
          description: The question's id.
        path:
          type: array
          maxItems: 10
          items:
            $ref: "#/components/schemas/PathStep"
          description: Under which instances and options the answer stands, from the top; an instance's or option's own step is
            its last. Left out at the top itself.
        value:
          $ref: "#/components/schemas/AnswerValue"
          description: The answer, of the type its question asks for.
        notes:
          type: string
          maxLength: 80000
          x-max-bytes: 80000
          description: A remark beside the answer.
        revision:
          type: string
          format: uuid
          description: The answer's revision now; the `baseRevision` of its next change.
        outdated:
          type: boolean
          description: Was the answer changed in another form of the same author since? Left out when not.
        current:
          $ref: "#/components/schemas/AnswerRevisionView"
          description: What the answer is now.
        copiedFrom:
          type: string
          format: uuid
          description: The revision that DuplicateUnit copied this one from.
    AtCapacity:
      type: object
      description: No place left. All places on this study are taken right now. One may become free.
      required:
        - type
        - title
        - status
        - detail
        - outcome
        - retryable
      properties:
        type:
          type: string
          const: urn:evidenced:problem:at-capacity
          description: "`urn:evidenced:problem:<name>`; the page is `/problems/<name>`."
        title:
          type: string
          description: The outcome in a few words, the same every time.
        status:
          type: integer
          const: 409
          description: The HTTP status again.
        detail:
          type: string
          description: A sentence to show to the person.
        instance:
          type: string
          description: The request, for the operator's log.
        outcome:
          type: string
          const: AtCapacity
          description: What happened. Decide by this.
        retryable:
          type: boolean
          const: false
          description: May the same request succeed later?
        commandId:
          type: string
          format: uuid
          description: The `Idempotency-Key`, where one was sent.
        copyId:
          type: string
          format: uuid
          description: The conflict copy that holds the answers of a Save, unless the draft does.
      examples:
        - type: urn:evidenced:problem:at-capacity
          title: No place left
          status: 409
          detail: All places on this study are taken. Your draft is kept.
          instance: urn:evidenced:request:0f8fad5b-d9cb-469f-a165-70867728950e
          outcome: AtCapacity
          retryable: false
          commandId: 4e5f6071-8293-44a5-b6c7-d8e9f0011223
    AutosaveReceipt:
      type: object
      description: The draft as it is stored now, and what the next write has to say.
      required:
        - sessionId
        - stamp
        - etag
        - baseVersion
        - holder
        - writeSeq
        - leaseGeneration
        - leaseExpiresAt
      properties:
        sessionId:
          type: string
          format: uuid
          description: The session's id.
        stamp:
          type: string
          pattern: ^[0-9]{1,20}$
          description: When, in the order of everything written. A decimal number in a string.
        etag:
          type: integer
          format: int64
          minimum: 1
          description: The draft's etag.
        baseVersion:
          type:
            - string
            - "null"
          format: uuid
          description: The `versionId` the changes were made from.
        holder:
          type:
            - string
            - "null"
          format: uuid
          description: Which tab holds the draft.
        writeSeq:
          type: integer
          format: int64
          minimum: 0
          description: The draft's last autosave, as its holder counts.
        leaseGeneration:
          type: integer
          format: int64
          minimum: 0
          description: Moves whenever another tab becomes the holder.
        leaseExpiresAt:
          type:
            - string
            - "null"
          format: date-time
          description: Until when the holder has it, unless it goes on. Null when nobody has.
    BatchReceipt:
      type: object
      description: What became of the rows.
      required:
        - commandId
        - stamp
        - added
        - matched
        - refused
        - rows
      properties:
        commandId:
          type: string
          format: uuid
          description: The `Idempotency-Key` the command took effect under.
        stamp:
          type: string
          pattern: ^[0-9]{1,20}$
          description: When, in the order of everything written. A decimal number in a string.
        added:
          type: integer
          format: int64
          minimum: 0
          description: Rows that became new studies.
        matched:
          type: integer
          format: int64
          minimum: 0
          description: Rows whose study is there already.
        refused:
          type: integer
          format: int64
          minimum: 0
          description: Rows that were left out; see their `code`.
        rows:
          type: array
          maxItems: 1000
          items:
            $ref: "#/components/schemas/RowReceipt"
          description: One entry for each row, in the request's order.
    BodyTooLarge:
      type: object
      description: The body is too large. There is more here than the service takes at once.
      required:
        - type
        - title
        - status
        - detail
        - outcome
        - retryable
      properties:
        type:
          type: string
          const: urn:evidenced:problem:body-too-large
          description: "`urn:evidenced:problem:<name>`; the page is `/problems/<name>`."
        title:
          type: string
          description: The outcome in a few words, the same every time.
        status:
          type: integer
          const: 413
          description: The HTTP status again.
        detail:
          type: string
          description: A sentence to show to the person.
        instance:
          type: string
          description: The request, for the operator's log.
        outcome:
          type: string
          const: BodyTooLarge
          description: What happened. Decide by this.
        retryable:
          type: boolean
          const: false
          description: May the same request succeed later?
        commandId:
          type: string
          format: uuid
          description: The `Idempotency-Key`, where one was sent.
      examples:
        - type: urn:evidenced:problem:body-too-large
          title: The body is too large
          status: 413
          detail: The body is larger than this resource takes.
          instance: urn:evidenced:request:0f8fad5b-d9cb-469f-a165-70867728950e
          outcome: BodyTooLarge
          retryable: false
    Busy:
      type: object
      description: Too many requests. The service is busy, or this person has asked for too much at once.
      required:
        - type
        - title
        - status
        - detail
        - outcome
        - retryable
      properties:
        type:
          type: string
          const: urn:evidenced:problem:busy
          description: "`urn:evidenced:problem:<name>`; the page is `/problems/<name>`."
        title:
          type: string
          description: The outcome in a few words, the same every time.
        status:
          type: integer
          const: 429
          description: The HTTP status again.
        detail:
          type: string
          description: A sentence to show to the person.
        instance:
          type: string
          description: The request, for the operator's log.
        outcome:
          type: string
          const: Busy
          description: What happened. Decide by this.
        retryable:
          type: boolean
          const: true
          description: May the same request succeed later?
        commandId:
          type: string
          format: uuid
          description: The `Idempotency-Key`, where one was sent.
      examples:
        - type: urn:evidenced:problem:busy
          title: Too many requests
          status: 429
          detail: The service or your share of it is busy; please try again shortly.
          instance: urn:evidenced:request:0f8fad5b-d9cb-469f-a165-70867728950e
          outcome: Busy
          retryable: true
    Capacity:
      type: object
      description: How many may work on one study with a form.
      required:
        - target
      properties:
        target:
          type: integer
          format: int64
          minimum: 1
          maximum: 100
          description: How many completed reviewers are wanted.
        cap:
          type: integer
          format: int64
          minimum: 1
          maximum: 100
          description: Most places at once, claims and unfinished work included. Left out, the target.
    CapacityInput:
      type: object
      description: How many may work on one study with a form.
      required:
        - target
      properties:
        target:
          type: integer
          format: int64
          minimum: 1
          maximum: 100
          description: How many completed reviewers are wanted.
        cap:
          type:
            - integer
            - "null"
          format: int64
          minimum: 1
          maximum: 100
          description: Most places at once, claims and unfinished work included. Left out, the target.
      additionalProperties: false
    CitationPage:
      type: object
      description: One page of citations.
      required:
        - items
        - next
      properties:
        items:
          type: array
          maxItems: 500
          items:
            $ref: "#/components/schemas/CitationView"
          description: This page.
        next:
          type:
            - string
            - "null"
          maxLength: 200
          x-max-bytes: 200
          description: The `cursor` of the next page; null on the last.
    CitationView:
      type: object
      description: One imported record.
      required:
        - id
        - result
        - importId
        - source
        - record
        - filled
      properties:
        id:
          type: string
          format: uuid
          description: Its id.
        result:
          $ref: "#/components/schemas/RowResult"
          description: What became of the row.
        importId:
          type:
            - string
            - "null"
          format: uuid
          description: The import; null for a batch of studies.
        source:
          type:
            - string
            - "null"
          maxLength: 400
          x-max-bytes: 400
          description: Where the file came from, as who imported it called it.
        place:
          type: integer
          format: int64
          minimum: 0
          description: "The row, as a person finds it: a table's rows count from 1 with the header, in RIS it is the line the
            record begins on."
        record:
          $ref: "#/components/schemas/StudyRow"
          description: The record as it was read, with normalised identifiers.
        labels:
          type: array
          maxItems: 50
          items:
            $ref: "#/components/schemas/StudyLabel"
          description: Columns of the file it came from, carried along unread.
        filled:
          type: array
          maxItems: 32
          items:
            type: string
            maxLength: 40
            x-max-bytes: 40
          description: The study's empty fields that this record filled in.
    ClaimReceipt:
      type: object
      description: The claim after the command.
      required:
        - stamp
        - claim
      properties:
        commandId:
          type: string
          format: uuid
          description: The `Idempotency-Key` the command took effect under.
        stamp:
          type: string
          pattern: ^[0-9]{1,20}$
          description: When, in the order of everything written. A decimal number in a string.
        claim:
          $ref: "#/components/schemas/ClaimViewOrNull"
          description: "Null: the reviewer holds none."
    ClaimRequest:
      type: object
      description: The page that holds a claim.
      properties:
        pageId:
          type:
            - string
            - "null"
          format: uuid
          description: A random id of the browser tab, so that several tabs can share the claim.
      additionalProperties: false
    ClaimView:
      type: object
      description: A reviewer's temporary hold on a slot of a study.
      required:
        - studyId
        - stageId
        - kind
        - scopeId
        - reviewerId
        - pages
        - claimedAt
        - leaseMs
        - leaseExpiresAt
      properties:
        studyId:
          type: string
          format: uuid
          description: The study.
        stageId:
          type: string
          format: uuid
          description: The stage it was taken through.
        kind:
          $ref: "#/components/schemas/SlotKind"
          description: Whether the reviewer is to screen the study or fill in its form.
        scopeId:
          type: string
          format: uuid
          description: The form or profile.
        reviewerId:
          type: string
          format: uuid
          description: Who.
        pages:
          type: integer
          format: int64
          minimum: 0
          description: How many pages hold it.
        claimedAt:
          type: string
          format: date-time
          description: When it was taken.
        leaseMs:
          type: integer
          format: int64
          minimum: 0
          description: The length of the lease. Send a heartbeat within a third of it.
        leaseExpiresAt:
          type: string
          format: date-time
          description: When it ends, unless a heartbeat or a recent draft extends it.
    ClaimViewOrNull:
      type:
        - object
        - "null"
      description: A reviewer's temporary hold on a slot of a study.
      required:
        - studyId
        - stageId
        - kind
        - scopeId
        - reviewerId
        - pages
        - claimedAt
        - leaseMs
        - leaseExpiresAt
      properties:
        studyId:
          type: string
          format: uuid
          description: The study.
        stageId:
          type: string
          format: uuid
          description: The stage it was taken through.
        kind:
          $ref: "#/components/schemas/SlotKind"
          description: Whether the reviewer is to screen the study or fill in its form.
        scopeId:
          type: string
          format: uuid
          description: The form or profile.
        reviewerId:
          type: string
          format: uuid
          description: Who.
        pages:
          type: integer
          format: int64
          minimum: 0
          description: How many pages hold it.
        claimedAt:
          type: string
          format: date-time
          description: When it was taken.
        leaseMs:
          type: integer
          format: int64
          minimum: 0
          description: The length of the lease. Send a heartbeat within a third of it.
        leaseExpiresAt:
          type: string
          format: date-time
          description: When it ends, unless a heartbeat or a recent draft extends it.
    ClaimedStudyPage:
      type: object
      description: One page of claimed studies.
      required:
        - items
        - next
      properties:
        items:
          type: array
          maxItems: 500
          items:
            $ref: "#/components/schemas/ClaimedStudyView"
          description: This page.
        next:
          type:
            - string
            - "null"
          maxLength: 2400
          x-max-bytes: 2400
          description: The `cursor` of the next page; null on the last.
    ClaimedStudyView:
      type: object
      description: A study and its claims.
      required:
        - studyId
        - title
        - claims
      properties:
        studyId:
          type: string
          format: uuid
          description: The study.
        title:
          type:
            - string
            - "null"
          maxLength: 20000
          x-max-bytes: 20000
          description: The title.
        claims:
          type: array
          maxItems: 400
          items:
            $ref: "#/components/schemas/ClaimView"
          description: One past its expiry is listed until it is removed or a draft extends it.
    ClockDrift:
      type: object
      description: The clock is wrong. The service is not well. Nothing was changed.
      required:
        - type
        - title
        - status
        - detail
        - outcome
        - retryable
      properties:
        type:
          type: string
          const: urn:evidenced:problem:clock-drift
          description: "`urn:evidenced:problem:<name>`; the page is `/problems/<name>`."
        title:
          type: string
          description: The outcome in a few words, the same every time.
        status:
          type: integer
          const: 503
          description: The HTTP status again.
        detail:
          type: string
          description: A sentence to show to the person.
        instance:
          type: string
          description: The request, for the operator's log.
        outcome:
          type: string
          const: ClockDrift
          description: What happened. Decide by this.
        retryable:
          type: boolean
          const: true
          description: May the same request succeed later?
        commandId:
          type: string
          format: uuid
          description: The `Idempotency-Key`, where one was sent.
      examples:
        - type: urn:evidenced:problem:clock-drift
          title: The clock is wrong
          status: 503
          detail: This host's clock is too far behind. Nothing was changed; please try again.
          instance: urn:evidenced:request:0f8fad5b-d9cb-469f-a165-70867728950e
          outcome: ClockDrift
          retryable: true
    CommandDigestMismatch:
      type: object
      description: The Idempotency-Key was used before. A fault of the client, not of the person.
      required:
        - type
        - title
        - status
        - detail
        - outcome
        - retryable
      properties:
        type:
          type: string
          const: urn:evidenced:problem:command-digest-mismatch
          description: "`urn:evidenced:problem:<name>`; the page is `/problems/<name>`."
        title:
          type: string
          description: The outcome in a few words, the same every time.
        status:
          type: integer
          const: 409
          description: The HTTP status again.
        detail:
          type: string
          description: A sentence to show to the person.
        instance:
          type: string
          description: The request, for the operator's log.
        outcome:
          type: string
          const: CommandDigestMismatch
          description: What happened. Decide by this.
        retryable:
          type: boolean
          const: false
          description: May the same request succeed later?
        commandId:
          type: string
          format: uuid
          description: The `Idempotency-Key`, where one was sent.
      examples:
        - type: urn:evidenced:problem:command-digest-mismatch
          title: The Idempotency-Key was used before
          status: 409
          detail: This Idempotency-Key was already used for another request. Send this one with a new key.
          instance: urn:evidenced:request:0f8fad5b-d9cb-469f-a165-70867728950e
          outcome: CommandDigestMismatch
          retryable: false
          commandId: 4e5f6071-8293-44a5-b6c7-d8e9f0011223
    CompleteAndDecideRequest:
      type: object
      description: A Complete and a vote in one stage.
      required:
        - complete
        - decide
      properties:
        complete:
          $ref: "#/components/schemas/SaveRequest"
          description: As for Complete.
        decide:
          $ref: "#/components/schemas/DecideRequest"
          description: As for Decide.
      additionalProperties: false
    CopyReason:
      type: string
      description: "Why a copy was kept: a Save got no slot or its stage was completed (`notAdmitted`), another tab held the
        draft (`leaseHeld`), the session had a newer version (`staleAutosave`), the sequence was used for something else
        (`sequence`), the content had changed (`precondition`), a Save or an adopted copy said nothing of it or
        something else (`leftOut`)."
      enum:
        - leaseHeld
        - staleAutosave
        - sequence
        - precondition
        - leftOut
        - notAdmitted
    CopyState:
      type: string
      description: What became of a copy.
      enum:
        - kept
        - adopted
        - discarded
    CorrectStudyRequest:
      type: object
      description: What is corrected.
      required:
        - metadataVersion
        - set
      properties:
        metadataVersion:
          type: integer
          format: int64
          minimum: 0
          description: The study's `metadataVersion` as the person looked at it.
        set:
          $ref: "#/components/schemas/StudyRowInput"
          description: Members to set.
        clear:
          type:
            - array
            - "null"
          maxItems: 15
          items:
            type: string
            maxLength: 40
            x-max-bytes: 40
          description: Names of members to take away.
      additionalProperties: false
    CreateFormRequest:
      type: object
      description: A form and its draft definition.
      required:
        - name
        - capacity
        - questions
      properties:
        name:
          type: string
          maxLength: 400
          x-max-bytes: 400
          description: What people call it.
        capacity:
          $ref: "#/components/schemas/CapacityInput"
          description: How many may work on one study with this form.
        questions:
          type: array
          maxItems: 5000
          items:
            $ref: "#/components/schemas/QuestionInput"
          description: The questions, in the order they are asked.
      additionalProperties: false
    CreateProfileRequest:
      type: object
      description: A new profile.
      required:
        - name
        - definition
      properties:
        name:
          type: string
          maxLength: 400
          x-max-bytes: 400
          description: What people call it.
        definition:
          $ref: "#/components/schemas/ProfileDefinitionInput"
          description: Its first draft.
      additionalProperties: false
    CreateProjectRequest:
      type: object
      description: A project.
      required:
        - name
      properties:
        name:
          type: string
          maxLength: 400
          x-max-bytes: 400
          description: What people call it.
      additionalProperties: false
    CreateStageRequest:
      type: object
      description: A stage and its first settings.
      required:
        - name
      properties:
        name:
          type: string
          maxLength: 400
          x-max-bytes: 400
          description: What people call it.
        formId:
          type:
            - string
            - "null"
          format: uuid
          description: "The form reviewers fill in here, not published yet. Left out: none."
        sessionTimeoutMinutes:
          type:
            - integer
            - "null"
          format: int64
          minimum: 1
          maximum: 10080
          description: "Kept for a later version, without effect yet: a place is held until its reviewer withdraws or an
            administrator frees it. 120 unless given."
        suspendedGraceMinutes:
          type:
            - integer
            - "null"
          format: int64
          minimum: 1
          maximum: 10080
          description: Kept for a later version, without effect yet. 120 unless given.
        profileId:
          type:
            - string
            - "null"
          format: uuid
          description: The screening profile that reviewers decide by here.
        requiresInclude:
          type:
            - string
            - "null"
          format: uuid
          description: A screening profile. The stage holds only the studies whose final outcome under it is Included.
        maxUnfinishedStudies:
          type:
            - integer
            - "null"
          format: int64
          minimum: 0
          maximum: 1000
          description: "How many unfinished studies one reviewer may hold in the stage. 0 or left out: no limit."
      additionalProperties: false
    DecideRequest:
      type: object
      description: A vote, or a correction of the caller's vote.
      required:
        - decision
        - profileVersion
      properties:
        decision:
          $ref: "#/components/schemas/Verdict"
          description: Include or exclude.
        reason:
          type:
            - string
            - "null"
          maxLength: 100
          x-max-bytes: 100
          description: The id of the primary exclusion reason.
        subReasons:
          type:
            - array
            - "null"
          maxItems: 50
          items:
            type: string
            maxLength: 100
            x-max-bytes: 100
          description: Ids of sub-reasons of that reason.
        notes:
          type:
            - string
            - "null"
          maxLength: 20000
          x-max-bytes: 20000
          description: Free text.
        profileVersion:
          type: integer
          format: int64
          minimum: 1
          description: The version whose criteria the person saw.
        baseDecision:
          type:
            - string
            - "null"
          format: uuid
          description: The vote it corrects. Left out for the first.
        dependentStage:
          type:
            - string
            - "null"
          format: uuid
          description: "At Include, claim this stage's form. Default: the form of the same stage, if any."
      additionalProperties: false
    DecisionReceipt:
      type: object
      description: A stored decision. It says nothing of other votes.
      required:
        - commandId
        - stamp
        - decisionId
        - studyVersion
      properties:
        commandId:
          type: string
          format: uuid
          description: The `Idempotency-Key` the command took effect under.
        stamp:
          type: string
          pattern: ^[0-9]{1,20}$
          description: When, in the order of everything written. A decimal number in a string.
        decisionId:
          type: string
          format: uuid
          description: The `baseDecision` of a correction.
        studyVersion:
          type: integer
          format: int64
          minimum: 1
          description: The study's version after this.
        dependentClaim:
          type: string
          maxLength: 60
          x-max-bytes: 60
          description: "`OK`, or the outcome that refused the form's slot. The decision stands either way."
        claim:
          $ref: "#/components/schemas/ClaimView"
          description: The claim on the dependent form.
        session:
          $ref: "#/components/schemas/SessionReceipt"
          description: The completed form.
        copyId:
          type: string
          format: uuid
          description: Where the answers are stored when the form's slot was refused.
    DecisionView:
      type: object
      description: A vote or an adjudication.
      required:
        - id
        - authorId
        - decision
        - profileVersion
        - at
      properties:
        id:
          type: string
          format: uuid
          description: Its id.
        authorId:
          type: string
          format: uuid
          description: Who decided.
        decision:
          $ref: "#/components/schemas/Verdict"
          description: Include or exclude.
        reason:
          type: string
          maxLength: 100
          x-max-bytes: 100
          description: The id of the primary exclusion reason.
        subReasons:
          type: array
          maxItems: 50
          items:
            type: string
            maxLength: 100
            x-max-bytes: 100
          description: Ids of sub-reasons of that reason.
        notes:
          type: string
          maxLength: 20000
          x-max-bytes: 20000
          description: Free text.
        profileVersion:
          type: integer
          format: int64
          minimum: 1
          description: The version whose criteria the person saw.
        previousId:
          type: string
          format: uuid
          description: The decision it replaces.
        inputs:
          type: array
          maxItems: 200
          items:
            type: string
            format: uuid
          description: "Of an adjudication: the votes it settles."
        at:
          type: string
          format: date-time
          description: When it was done.
    DecisionViewOrNull:
      type:
        - object
        - "null"
      description: A vote or an adjudication.
      required:
        - id
        - authorId
        - decision
        - profileVersion
        - at
      properties:
        id:
          type: string
          format: uuid
          description: Its id.
        authorId:
          type: string
          format: uuid
          description: Who decided.
        decision:
          $ref: "#/components/schemas/Verdict"
          description: Include or exclude.
        reason:
          type: string
          maxLength: 100
          x-max-bytes: 100
          description: The id of the primary exclusion reason.
        subReasons:
          type: array
          maxItems: 50
          items:
            type: string
            maxLength: 100
            x-max-bytes: 100
          description: Ids of sub-reasons of that reason.
        notes:
          type: string
          maxLength: 20000
          x-max-bytes: 20000
          description: Free text.
        profileVersion:
          type: integer
          format: int64
          minimum: 1
          description: The version whose criteria the person saw.
        previousId:
          type: string
          format: uuid
          description: The decision it replaces.
        inputs:
          type: array
          maxItems: 200
          items:
            type: string
            format: uuid
          description: "Of an adjudication: the votes it settles."
        at:
          type: string
          format: date-time
          description: When it was done.
    DefinitionVector:
      type: object
      description: Versions of the definitions something was evaluated under.
      required:
        - formSeq
        - policyGeneration
        - bindingSeq
      properties:
        formSeq:
          type: integer
          format: int64
          minimum: 0
          description: Which published version of the form.
        policyGeneration:
          type: integer
          format: int64
          minimum: 0
          description: Which generation of the publication policy.
        bindingSeq:
          type: integer
          format: int64
          minimum: 0
          description: Which binding of stages to the form.
    DraftBaseOrNull:
      type:
        - object
        - "null"
      description: The draft a change was typed in, as the client last saw it.
      required:
        - etag
        - holder
        - writeSeq
      properties:
        etag:
          type: integer
          format: int64
          minimum: 1
          description: The draft's etag.
        holder:
          type: string
          format: uuid
          description: Which tab holds the draft.
        writeSeq:
          type: integer
          format: int64
          minimum: 0
          description: The draft's last autosave, as its holder counts.
      additionalProperties: false
    DraftContent:
      type: object
      description: What changed against a version, one entry a place.
      required:
        - answers
      properties:
        answers:
          type: array
          maxItems: 10000
          items:
            $ref: "#/components/schemas/AnswerChange"
          description: Changed answers.
        withdrawn:
          type: array
          maxItems: 10000
          items:
            $ref: "#/components/schemas/AnswerPlace"
          description: Answers taken back.
    DraftContentInput:
      type: object
      description: What changed against a version, one entry a place.
      required:
        - answers
      properties:
        answers:
          type: array
          maxItems: 10000
          items:
            $ref: "#/components/schemas/AnswerChangeInput"
          description: Changed answers.
        withdrawn:
          type:
            - array
            - "null"
          maxItems: 10000
          items:
            $ref: "#/components/schemas/AnswerPlaceInput"
          description: Answers taken back.
      additionalProperties: false
    DraftContentOrNull:
      type:
        - object
        - "null"
      description: What changed against a version, one entry a place.
      required:
        - answers
      properties:
        answers:
          type: array
          maxItems: 10000
          items:
            $ref: "#/components/schemas/AnswerChange"
          description: Changed answers.
        withdrawn:
          type: array
          maxItems: 10000
          items:
            $ref: "#/components/schemas/AnswerPlace"
          description: Answers taken back.
    DraftCopyPage:
      type: object
      description: A page of copies.
      required:
        - items
        - next
      properties:
        items:
          type: array
          maxItems: 500
          items:
            $ref: "#/components/schemas/DraftCopyView"
          description: This page.
        next:
          type:
            - string
            - "null"
          maxLength: 200
          x-max-bytes: 200
          description: The `cursor` of the next page; null on the last.
    DraftCopyView:
      type: object
      description: Something typed that could not become the draft.
      required:
        - id
        - state
        - reason
        - baseVersion
        - formVersion
        - holder
        - places
        - keptAt
      properties:
        id:
          type: string
          format: uuid
          description: Its id.
        state:
          $ref: "#/components/schemas/CopyState"
          description: Whether it still waits.
        reason:
          $ref: "#/components/schemas/CopyReason"
          description: Why.
        baseVersion:
          type:
            - string
            - "null"
          format: uuid
          description: The `versionId` the changes were made from.
        formVersion:
          type:
            - integer
            - "null"
          format: int64
          minimum: 1
          description: Which published version of the form, counted from 1.
        holder:
          type:
            - string
            - "null"
          format: uuid
          description: The tab that sent it.
        places:
          type: integer
          format: int64
          minimum: 0
          description: Places it says something of.
        keptAt:
          type: string
          format: date-time
          description: When it was kept.
        content:
          $ref: "#/components/schemas/DraftContent"
          description: What was typed since the base version.
    DraftEventKind:
      type: string
      description: "What was done to a draft besides typing: taken over by another tab, emptied, released by an administrator;
        a kept copy adopted or thrown away."
      enum:
        - takenOver
        - discarded
        - released
        - copyAdopted
        - copyDiscarded
    DraftLeaseHeld:
      type: object
      description: Being edited in another tab. The same person has this open in another tab. What was typed here is kept beside it.
      required:
        - type
        - title
        - status
        - detail
        - outcome
        - retryable
        - copyId
        - etag
        - writeSeq
        - leaseGeneration
        - holder
        - leaseExpiresAt
      properties:
        type:
          type: string
          const: urn:evidenced:problem:draft-lease-held
          description: "`urn:evidenced:problem:<name>`; the page is `/problems/<name>`."
        title:
          type: string
          description: The outcome in a few words, the same every time.
        status:
          type: integer
          const: 409
          description: The HTTP status again.
        detail:
          type: string
          description: A sentence to show to the person.
        instance:
          type: string
          description: The request, for the operator's log.
        outcome:
          type: string
          const: DraftLeaseHeld
          description: What happened. Decide by this.
        retryable:
          type: boolean
          const: false
          description: May the same request succeed later?
        commandId:
          type: string
          format: uuid
          description: The `Idempotency-Key`, where one was sent.
        copyId:
          type:
            - string
            - "null"
          format: uuid
          description: "Where what was sent is kept. Null: nothing was kept; the client has it."
        etag:
          type: integer
          format: int64
          description: Of the draft's content as it is.
        writeSeq:
          type: integer
          format: int64
          description: The holder's last write.
        holder:
          type:
            - string
            - "null"
          format: uuid
          description: The tab that holds the draft.
        leaseGeneration:
          type: integer
          format: int64
          description: As it is; what TakeOverDraft names.
        leaseExpiresAt:
          type:
            - string
            - "null"
          format: date-time
          description: Until when it is held.
      examples:
        - type: urn:evidenced:problem:draft-lease-held
          title: Being edited in another tab
          status: 409
          detail: This draft is being edited in another tab. What you typed is kept.
          instance: urn:evidenced:request:0f8fad5b-d9cb-469f-a165-70867728950e
          outcome: DraftLeaseHeld
          retryable: false
          commandId: 4e5f6071-8293-44a5-b6c7-d8e9f0011223
          copyId: 0f1e2d3c-4b5a-8697-8879-6a5b4c3d2e1f
          etag: 7
          writeSeq: 6
          leaseGeneration: 1
          holder: 5b8e6c1a-9d3f-4c27-8e41-0a6d2f7b9c13
          leaseExpiresAt: 2026-03-01T10:01:30.000Z
    DraftLeaseRequest:
      type: object
      description: Which tab goes on.
      required:
        - holder
        - etag
      properties:
        holder:
          type: string
          format: uuid
          description: Which tab holds the draft.
        etag:
          type:
            - integer
            - "null"
          format: int64
          minimum: 1
          description: Of the content this tab knows. Null when it holds the draft anyway.
      additionalProperties: false
    DraftLeaseView:
      type: object
      description: That a draft is there, and who holds it.
      required:
        - sessionId
        - authorId
        - studyId
        - formId
        - places
        - holder
        - leaseGeneration
        - leaseExpiresAt
        - lastActivityAt
      properties:
        sessionId:
          type: string
          format: uuid
          description: The session's id.
        authorId:
          type: string
          format: uuid
          description: Whose it is.
        studyId:
          type: string
          format: uuid
          description: The study.
        formId:
          type: string
          format: uuid
          description: The form's id.
        places:
          type: integer
          format: int64
          minimum: 0
          description: Places it says something of.
        holder:
          type:
            - string
            - "null"
          format: uuid
          description: Which tab holds the draft.
        leaseGeneration:
          type: integer
          format: int64
          minimum: 0
          description: Moves whenever another tab becomes the holder.
        leaseExpiresAt:
          type:
            - string
            - "null"
          format: date-time
          description: Until when the holder has it, unless it goes on. Null when nobody has.
        lastActivityAt:
          type:
            - string
            - "null"
          format: date-time
          description: When somebody last typed.
    DraftReceipt:
      type: object
      description: The draft after the command.
      required:
        - commandId
        - sessionId
        - stamp
        - etag
        - baseVersion
        - holder
        - writeSeq
        - leaseGeneration
        - leaseExpiresAt
      properties:
        commandId:
          type: string
          format: uuid
          description: The `Idempotency-Key` the command took effect under.
        sessionId:
          type: string
          format: uuid
          description: The session's id.
        stamp:
          type: string
          pattern: ^[0-9]{1,20}$
          description: When, in the order of everything written. A decimal number in a string.
        etag:
          type: integer
          format: int64
          minimum: 1
          description: The draft's etag.
        baseVersion:
          type:
            - string
            - "null"
          format: uuid
          description: The `versionId` the changes were made from.
        holder:
          type:
            - string
            - "null"
          format: uuid
          description: Which tab holds the draft.
        writeSeq:
          type: integer
          format: int64
          minimum: 0
          description: The draft's last autosave, as its holder counts.
        leaseGeneration:
          type: integer
          format: int64
          minimum: 0
          description: Moves whenever another tab becomes the holder.
        leaseExpiresAt:
          type:
            - string
            - "null"
          format: date-time
          description: Until when the holder has it, unless it goes on. Null when nobody has.
        copyId:
          type: string
          format: uuid
          description: A copy that was kept because of this, or that it settled.
    DraftView:
      type: object
      description: What is typed and not saved yet.
      required:
        - sessionId
        - etag
        - baseVersion
        - formVersion
        - holder
        - writeSeq
        - leaseGeneration
        - leaseExpiresAt
        - lastActivityAt
        - content
      properties:
        sessionId:
          type: string
          format: uuid
          description: The session's id.
        etag:
          type: integer
          format: int64
          minimum: 1
          description: The draft's etag.
        baseVersion:
          type:
            - string
            - "null"
          format: uuid
          description: The `versionId` the changes were made from.
        formVersion:
          type:
            - integer
            - "null"
          format: int64
          minimum: 1
          description: Which published version of the form, counted from 1.
        holder:
          type:
            - string
            - "null"
          format: uuid
          description: Which tab holds the draft.
        writeSeq:
          type: integer
          format: int64
          minimum: 0
          description: The draft's last autosave, as its holder counts.
        leaseGeneration:
          type: integer
          format: int64
          minimum: 0
          description: Moves whenever another tab becomes the holder.
        leaseExpiresAt:
          type:
            - string
            - "null"
          format: date-time
          description: Until when the holder has it, unless it goes on. Null when nobody has.
        lastActivityAt:
          type:
            - string
            - "null"
          format: date-time
          description: When somebody last typed.
        content:
          $ref: "#/components/schemas/DraftContentOrNull"
          description: What was typed since the base version.
    Draining:
      type: object
      description: Shutting down. This instance is being restarted.
      required:
        - type
        - title
        - status
        - detail
        - outcome
        - retryable
      properties:
        type:
          type: string
          const: urn:evidenced:problem:draining
          description: "`urn:evidenced:problem:<name>`; the page is `/problems/<name>`."
        title:
          type: string
          description: The outcome in a few words, the same every time.
        status:
          type: integer
          const: 503
          description: The HTTP status again.
        detail:
          type: string
          description: A sentence to show to the person.
        instance:
          type: string
          description: The request, for the operator's log.
        outcome:
          type: string
          const: Draining
          description: What happened. Decide by this.
        retryable:
          type: boolean
          const: true
          description: May the same request succeed later?
        commandId:
          type: string
          format: uuid
          description: The `Idempotency-Key`, where one was sent.
      examples:
        - type: urn:evidenced:problem:draining
          title: Shutting down
          status: 503
          detail: This instance is shutting down; please try again.
          instance: urn:evidenced:request:0f8fad5b-d9cb-469f-a165-70867728950e
          outcome: Draining
          retryable: true
    DuplicateUnitRequest:
      type: object
      description: A saved unit instance to copy.
      required:
        - stage
        - baseVersion
        - draft
        - source
        - instanceId
        - name
      properties:
        stage:
          type: string
          format: uuid
          description: The stage the reviewer came by.
        baseVersion:
          type: string
          format: uuid
          description: The `versionId` the changes were made from.
        draft:
          $ref: "#/components/schemas/DraftBaseOrNull"
          description: The draft this was typed in. Null when nothing was autosaved.
        source:
          $ref: "#/components/schemas/AnswerPlaceInput"
          description: The question and path of the instance.
        instanceId:
          type: string
          format: uuid
          description: A new random id for the copy.
        name:
          type: string
          maxLength: 20000
          x-max-bytes: 20000
          description: The copy's name.
        exposures:
          type:
            - array
            - "null"
          maxItems: 2000
          items:
            type: string
            format: uuid
          description: Revisions of others the reviewer was shown since `baseVersion`. Recorded; what is no revision of this study
            is passed over. An empty list says that there were none.
      additionalProperties: false
    EditProfileRequest:
      type: object
      description: A new draft of a profile.
      required:
        - baseVersion
        - definition
      properties:
        baseVersion:
          type: integer
          format: int64
          minimum: 1
          description: The profile's `version`.
        definition:
          $ref: "#/components/schemas/ProfileDefinitionInput"
          description: Replaces the draft.
      additionalProperties: false
    EmptyReason:
      type: string
      description: |-
        `poolEmpty`: no study in the pool needs a reviewer. `needsOthers`: the rest need somebody other than the caller.
        `allTaken`: other reviewers hold the rest. `onlySkipped`: the caller skipped the rest. `updating`: a definition or
        study is changing; retry shortly. `searching`: the search reached its limit for one request; request again with a new
        key. `limitReached`: the caller has too many unfinished studies. `notPublished`: the stage has no published form or
        profile. `stageCompleted`: the stage is closed.
      enum:
        - poolEmpty
        - needsOthers
        - allTaken
        - onlySkipped
        - updating
        - searching
        - limitReached
        - notPublished
        - stageCompleted
    EnoughReviewers:
      type: object
      description: Enough reviewers. This study has all the reviewers it needs.
      required:
        - type
        - title
        - status
        - detail
        - outcome
        - retryable
      properties:
        type:
          type: string
          const: urn:evidenced:problem:enough-reviewers
          description: "`urn:evidenced:problem:<name>`; the page is `/problems/<name>`."
        title:
          type: string
          description: The outcome in a few words, the same every time.
        status:
          type: integer
          const: 409
          description: The HTTP status again.
        detail:
          type: string
          description: A sentence to show to the person.
        instance:
          type: string
          description: The request, for the operator's log.
        outcome:
          type: string
          const: EnoughReviewers
          description: What happened. Decide by this.
        retryable:
          type: boolean
          const: false
          description: May the same request succeed later?
        commandId:
          type: string
          format: uuid
          description: The `Idempotency-Key`, where one was sent.
        copyId:
          type: string
          format: uuid
          description: The conflict copy that holds the answers of a Save, unless the draft does.
      examples:
        - type: urn:evidenced:problem:enough-reviewers
          title: Enough reviewers
          status: 409
          detail: This study now has enough reviewers. Your draft is kept.
          instance: urn:evidenced:request:0f8fad5b-d9cb-469f-a165-70867728950e
          outcome: EnoughReviewers
          retryable: false
          commandId: 4e5f6071-8293-44a5-b6c7-d8e9f0011223
    ErrorCode:
      type: string
      description: |-
        What is wrong.

        - `malformedId`: An id is 1 to 100 letters, digits and any of _ - . : without spaces.
        - `duplicateId`: This id is already used before.
        - `blankLabel`: A label is needed that people can read.
        - `unknownKind`: This service does not know this kind of question.
        - `optionsMissing`: A question that is answered by choosing needs at least one option.
        - `optionsNotAllowed`: Only choice and multichoice questions have options.
        - `splitNotAllowed`: Only a multichoice question can be split into one answer an option.
        - `boundNotAllowed`: Only integer, decimal and date questions have a smallest and a largest answer.
        - `malformedBound`: The smallest and the largest answer are written as an answer to this question is.
        - `boundsReversed`: The smallest answer is larger than the largest one.
        - `maxLengthNotAllowed`: Only a text question has a greatest length.
        - `unknownParent`: The question this one hangs under is not in the form.
        - `parentNotAllowed`: No question can hang under a series.
        - `anyOfNotAllowed`: Only answers of choice, multichoice and boolean questions can decide what is asked.
        - `unknownAnyOf`: This is not an answer of the question this one hangs under.
        - `parentOutOfReach`: This question repeats under one unit, but the question it hangs under repeats under another.
        - `unknownUnit`: The unit this question repeats under is not in the form.
        - `unknownTarget`: The unit this question points into is not in the form.
        - `notAUnit`: This is not a unit question.
        - `targetMissing`: A reference question needs the unit question it points into.
        - `targetNotAllowed`: Only a reference question points into a unit.
        - `cycle`: Going up from this question leads back to it.
        - `tooDeep`: The limit is 10 levels of nested questions.
        - `unknownQuestion`: This question is not in the form.
        - `wrongPath`: The answer's place is not one where this question is asked.
        - `malformedElement`: The id of an instance is a UUID in lower case.
        - `unknownElement`: The answer stands under an instance or an option that is not there.
        - `repeatedElement`: Another instance has this id already.
        - `emptyAnswer`: An empty answer is no answer; withdraw it instead.
        - `wrongType`: The answer is not of the type the question asks for.
        - `tooLong`: The text is longer than the question allows.
        - `integerTooLarge`: A whole number lies between -9007199254740991 and 9007199254740991.
        - `notADecimal`: A number has at most 34 digits, one decimal point and no exponent, as in -12.50.
        - `notADate`: A date is one of the calendar, written as in 2026-03-01.
        - `unknownOption`: This is not one of the question's options.
        - `repeatedOption`: An option is chosen once only.
        - `repeatedReference`: An instance is pointed at once only.
        - `brokenReference`: The answer points at an instance that is not there.
        - `repeatedTime`: A series has one point for each time.
        - `negativeError`: The error of an average is not negative.
        - `required`: This question must be answered.
        - `notApplicable`: This question is not asked here, because of the answer it hangs under; withdraw this answer.
        - `belowMin`: The answer is smaller than the question allows.
        - `aboveMax`: The answer is larger than the question allows.
        - `reviewerCount`: The majority mode needs a number of reviewers, and no other mode takes one.
        - `reasonRequired`: This profile requires a reason for an exclusion.
        - `reasonNotAllowed`: Only an exclusion has a reason.
        - `unknownReason`: The profile does not offer this reason here.
        - `unknownProfileVersion`: The profile has no such published version.
        - `noConflict`: The votes on this study do not conflict.
        - `noDependentForm`: This is not a stage with a form.
        - `noSuchStudy`: This project has no such study.
        - `notAReviewer`: This person is not a reviewer in this project.
        - `countOrStudies`: Give either a count or a list of studies.
        - `blank`: A name is needed.
        - `empty`: There is nothing in it.
        - `outOfRange`: The number is not one that can stand here; a cap is at least the target.
        - `unknownRole`: This is not the name of a role.
        - `lastAdmin`: A project keeps at least one administrator.
        - `unknownForm`: This project has no such form.
        - `malformedIdentifier`: This is not an identifier of that kind.
        - `matchesTwoStudies`: Its identifiers belong to two different studies.
        - `neitherTitleNorIdentifier`: A study needs a title or an identifier.
        - `unknownFormVersion`: The form has no such published version.
        - `formVersionTooOld`: The session is already on a newer version of the form.
        - `repeatedPlace`: One place is changed twice in this request.
        - `noStage`: No stage shows this form: make one first, since publishing settles which do.
        - `notAnswered`: The session holds no answer at this place.
        - `takenBack`: The answer was taken back in another form: withdraw it here too, or save it again.
        - `notOutdated`: The session already holds the current answer.
        - `alreadyUpgraded`: The session is already on this version of the form.
        - `alreadyWithdrawn`: This session is withdrawn already.
        - `blankValue`: A value is needed here; one is taken away by naming it in `clear`.
        - `unknownMember`: A study has no such member.
        - `setAndCleared`: This member is set and cleared in one request.
        - `heldByAnotherStudy`: Another study of the project holds this identifier.
        - `ambiguousMatch`: Several studies share this identifier, and a title is needed to choose between them.
        - `sharedIdentifier`: A study with a different title has the same identifier, so this record is a separate study.
        - `tooManyHolders`: The limit of 2,000 studies that share one identifier is reached.
        - `studyLocked`: A bulk update has locked this study, so it was not changed. Repeat this when the update has finished.
        - `customIdOfAnother`: Another study has this customId, and another DOI or PMID.
        - `notSettled`: This import is still running.
        - `nothingToUndo`: This import added nothing.
        - `alreadyUndone`: This import was undone already, or is being undone.
        - `touched`: Somebody has worked on this study, or corrected it, since it was added.
        - `matchedSince`: Another import, or a batch, was matched to this study since it was added. It goes once that import is undone too; a batch is not undone.
        - `tooManyBytes`: The file is larger than one import may be.
        - `utf16`: The file is in UTF-16 ("Unicode text"). Save it as CSV in UTF-8.
        - `nulByte`: The file holds a NUL byte, which no text does.
        - `invalidUtf8`: The file is not in UTF-8. Save it in UTF-8.
        - `noHeader`: The file is empty: a row of column names is needed first.
        - `ambiguousDelimiter`: More than one character may separate the columns; say which one does.
        - `noKnownColumn`: No column has a name this service knows, such as title, authors, year or doi.
        - `sameFieldTwice`: Two columns mean the same; rename or remove one of them.
        - `unknownColumn`: A column that was asked for by name is not in the file.
        - `tooManyColumns`: The file has more columns than one import may have.
        - `tooManyRows`: The file has more rows than one import may have.
        - `cellTooLarge`: A cell is larger than any may be; a quotation mark may be missing.
        - `strayQuote`: A quotation mark stands inside a cell without being doubled.
        - `unterminatedQuote`: A cell begins with a quotation mark and nothing ends it.
        - `unreadableFile`: The file is damaged or in an unsupported format.
        - `ambiguousSheet`: Choose one of the workbook's sheets.
        - `noTitleColumn`: No column is known to hold the title, and this column of text would not be read. Rename it, or map it to title or to ignore.
        - `secondHeader`: A second header with different columns starts here. Import each table as a file of its own.
        - `recordTooLarge`: A row, line or entry has too many bytes.
        - `noRecord`: No line begins with "TY  - ": this is no RIS file.
        - `malformedYear`: This is not a year.
        - `fieldTooLong`: The text is longer than a study can hold.
        - `tooManyCells`: The row has more cells than there are column names; a cell may lack its quotation marks.
        - `lostDigits`: The spreadsheet stored this identifier as a number and may have lost digits. Format the column as text.
        - `malformedEntry`: This BibTeX entry has an unbalanced brace or quote, or is cut off.
        - `outsideRecord`: These lines belong to no record: a start tag such as "TY  - " is missing before them.
        - `unterminatedRecord`: The file ends inside this record: "ER  - " is missing. It may be cut off.
      enum:
        - malformedId
        - duplicateId
        - blankLabel
        - unknownKind
        - optionsMissing
        - optionsNotAllowed
        - splitNotAllowed
        - boundNotAllowed
        - malformedBound
        - boundsReversed
        - maxLengthNotAllowed
        - unknownParent
        - parentNotAllowed
        - anyOfNotAllowed
        - unknownAnyOf
        - parentOutOfReach
        - unknownUnit
        - unknownTarget
        - notAUnit
        - targetMissing
        - targetNotAllowed
        - cycle
        - tooDeep
        - unknownQuestion
        - wrongPath
        - malformedElement
        - unknownElement
        - repeatedElement
        - emptyAnswer
        - wrongType
        - tooLong
        - integerTooLarge
        - notADecimal
        - notADate
        - unknownOption
        - repeatedOption
        - repeatedReference
        - brokenReference
        - repeatedTime
        - negativeError
        - required
        - notApplicable
        - belowMin
        - aboveMax
        - reviewerCount
        - reasonRequired
        - reasonNotAllowed
        - unknownReason
        - unknownProfileVersion
        - noConflict
        - noDependentForm
        - noSuchStudy
        - notAReviewer
        - countOrStudies
        - blank
        - empty
        - outOfRange
        - unknownRole
        - lastAdmin
        - unknownForm
        - malformedIdentifier
        - matchesTwoStudies
        - neitherTitleNorIdentifier
        - unknownFormVersion
        - formVersionTooOld
        - repeatedPlace
        - noStage
        - notAnswered
        - takenBack
        - notOutdated
        - alreadyUpgraded
        - alreadyWithdrawn
        - blankValue
        - unknownMember
        - setAndCleared
        - heldByAnotherStudy
        - ambiguousMatch
        - sharedIdentifier
        - tooManyHolders
        - studyLocked
        - customIdOfAnother
        - notSettled
        - nothingToUndo
        - alreadyUndone
        - touched
        - matchedSince
        - tooManyBytes
        - utf16
        - nulByte
        - invalidUtf8
        - noHeader
        - ambiguousDelimiter
        - noKnownColumn
        - sameFieldTwice
        - unknownColumn
        - tooManyColumns
        - tooManyRows
        - cellTooLarge
        - strayQuote
        - unterminatedQuote
        - unreadableFile
        - ambiguousSheet
        - noTitleColumn
        - secondHeader
        - recordTooLarge
        - noRecord
        - malformedYear
        - fieldTooLong
        - tooManyCells
        - lostDigits
        - malformedEntry
        - outsideRecord
        - unterminatedRecord
    ExclusionReason:
      type: object
      description: A primary reason to exclude a study.
      required:
        - id
        - label
      properties:
        id:
          type: string
          maxLength: 100
          x-max-bytes: 100
          description: Unique in the profile.
        label:
          type: string
          maxLength: 400
          x-max-bytes: 400
          description: What people read.
        subReasons:
          type: array
          maxItems: 50
          items:
            $ref: "#/components/schemas/QuestionOption"
          description: Offered once this reason is chosen.
    ExclusionReasonInput:
      type: object
      description: A primary reason to exclude a study.
      required:
        - id
        - label
      properties:
        id:
          type: string
          maxLength: 100
          x-max-bytes: 100
          description: Unique in the profile.
        label:
          type: string
          maxLength: 400
          x-max-bytes: 400
          description: What people read.
        subReasons:
          type:
            - array
            - "null"
          maxItems: 50
          items:
            $ref: "#/components/schemas/QuestionOptionInput"
          description: Offered once this reason is chosen.
      additionalProperties: false
    ExportAnswer:
      type: object
      description: One answer of an exported session.
      required:
        - question
        - path
        - value
        - revision
        - stamp
      properties:
        question:
          type: string
          maxLength: 100
          x-max-bytes: 100
          description: The question's id.
        path:
          type: array
          maxItems: 10
          items:
            $ref: "#/components/schemas/PathStep"
          description: The elements it stands under, outermost first; of an element's own answer, the element too.
        value:
          $ref: "#/components/schemas/AnswerValue"
          description: The answer, of the type its question asks for.
        notes:
          type: string
          maxLength: 80000
          x-max-bytes: 80000
          description: A remark beside the answer.
        revision:
          type: string
          format: uuid
          description: The answer's revision now; the `baseRevision` of its next change.
        stamp:
          type: string
          pattern: ^[0-9]{1,20}$
          description: When, in the order of everything written. A decimal number in a string.
    ExportColumn:
      type: object
      description: What one column of the table means.
      required:
        - name
        - question
        - kind
        - label
      properties:
        name:
          type: string
          maxLength: 202
          x-max-bytes: 202
          description: "As in the header: the question's id, or `question[option]`."
        question:
          type: string
          maxLength: 100
          x-max-bytes: 100
          description: The question.
        kind:
          $ref: "#/components/schemas/QuestionKind"
          description: How it is answered.
        label:
          type: string
          maxLength: 20000
          x-max-bytes: 20000
          description: What people read.
        option:
          type: string
          maxLength: 100
          x-max-bytes: 100
          description: Which option, of the column of one.
        options:
          type: array
          maxItems: 100000
          items:
            $ref: "#/components/schemas/QuestionOption"
          description: Of a choice, whose cells hold their ids.
    ExportFile:
      type: object
      description: One file of the export, as it was while the manifest was made.
      required:
        - name
        - contentType
        - records
        - bytes
        - sha256
      properties:
        name:
          type: string
          maxLength: 40
          x-max-bytes: 40
          description: Its name.
        contentType:
          type: string
          maxLength: 80
          x-max-bytes: 80
          description: Its media type.
        records:
          type: integer
          format: int64
          minimum: 0
          description: Rows, lines or points in it; a header is none.
        bytes:
          type: integer
          format: int64
          minimum: 0
          description: How many bytes it has.
        sha256:
          type: string
          maxLength: 64
          x-max-bytes: 64
          description: SHA-256 of its bytes, hexadecimal.
    ExportFormVersion:
      type: object
      description: Sessions of one form version.
      required:
        - formVersion
        - sessions
        - answers
      properties:
        formVersion:
          type: integer
          format: int64
          minimum: 1
          description: Which published version of the form, counted from 1.
        sessions:
          type: integer
          format: int64
          minimum: 1
          description: Sessions.
        answers:
          type: integer
          format: int64
          minimum: 0
          description: Their answers.
    ExportManifest:
      type: object
      description: What an export holds.
      required:
        - projectId
        - formId
        - formName
        - note
        - largestStamp
        - studies
        - reviewers
        - sessions
        - answers
        - formVersions
        - files
        - columns
      properties:
        projectId:
          type: string
          format: uuid
          description: The project.
        formId:
          type: string
          format: uuid
          description: The form's id.
        formName:
          type: string
          maxLength: 400
          x-max-bytes: 400
          description: The form's name.
        note:
          type: string
          maxLength: 1000
          x-max-bytes: 1000
          description: What this is, and what it is not, in a sentence.
        largestStamp:
          type:
            - string
            - "null"
          pattern: ^[0-9]{1,20}$
          description: The largest stamp among the exported versions and their answers; null when there are none. No as-of
            watermark.
        studies:
          type: integer
          format: int64
          minimum: 0
          description: Studies with a session in it.
        reviewers:
          type: integer
          format: int64
          minimum: 0
          description: Reviewers with a session in it.
        sessions:
          type: integer
          format: int64
          minimum: 0
          description: Sessions.
        answers:
          type: integer
          format: int64
          minimum: 0
          description: Answers in it.
        formVersions:
          type: array
          maxItems: 100000
          items:
            $ref: "#/components/schemas/ExportFormVersion"
          description: By the form version their sessions are pinned to.
        files:
          type: array
          maxItems: 8
          items:
            $ref: "#/components/schemas/ExportFile"
          description: The files of this export.
        columns:
          type: array
          maxItems: 100000
          items:
            $ref: "#/components/schemas/ExportColumn"
          description: The columns of `answers.csv` that are questions and options, in order.
    ExportRecord:
      type: object
      description: All one reviewer answered on one study, in the version that is completed.
      required:
        - studyId
        - reviewerId
        - sessionId
        - versionId
        - versionSeq
        - formId
        - formVersion
        - stamp
        - savedAt
        - answers
      properties:
        studyId:
          type: string
          format: uuid
          description: The study.
        customId:
          type: string
          maxLength: 400
          x-max-bytes: 400
          description: The project's own identifier, unique in it.
        doi:
          type: string
          maxLength: 400
          x-max-bytes: 400
          description: The DOI, normalised in what is read, in any of its spellings in what is sent.
        pmid:
          type: string
          maxLength: 40
          x-max-bytes: 40
          description: The PubMed id.
        openAlexId:
          type: string
          maxLength: 80
          x-max-bytes: 80
          description: The OpenAlex id.
        title:
          type: string
          maxLength: 20000
          x-max-bytes: 20000
          description: The title.
        authors:
          type: string
          maxLength: 20000
          x-max-bytes: 20000
          description: Free text, as the source gives it.
        year:
          type: integer
          format: int64
          minimum: 0
          maximum: 9999
          description: Of publication.
        journal:
          type: string
          maxLength: 400
          x-max-bytes: 400
          description: Where it appeared.
        reviewerId:
          type: string
          format: uuid
          description: Who.
        sessionId:
          type: string
          format: uuid
          description: The session's id.
        versionId:
          type: string
          format: uuid
          description: The version's id.
        versionSeq:
          type: integer
          format: int64
          minimum: 1
          description: Counted from 1.
        formId:
          type: string
          format: uuid
          description: The form's id.
        formVersion:
          type: integer
          format: int64
          minimum: 1
          description: Which published version of the form, counted from 1.
        stamp:
          type: string
          pattern: ^[0-9]{1,20}$
          description: When, in the order of everything written. A decimal number in a string.
        savedAt:
          type: string
          format: date-time
          description: When it was saved.
        answers:
          type: array
          maxItems: 10000
          items:
            $ref: "#/components/schemas/ExportAnswer"
          description: In the order of the table's rows and columns.
    ExposureClass:
      type: string
      description: "What a reviewer knew of others' answers at a version: nothing, and said so each time (`independent`);
        something (`informed`); it was not always said, or their role let them read a colleague's answers (`unknown`)."
      enum:
        - independent
        - informed
        - unknown
    ExposureClassOrNull:
      type:
        - string
        - "null"
      description: "What a reviewer knew of others' answers at a version: nothing, and said so each time (`independent`);
        something (`informed`); it was not always said, or their role let them read a colleague's answers (`unknown`)."
      enum:
        - independent
        - informed
        - unknown
        - null
    ExposuresReceipt:
      type: object
      description: What was recorded.
      required:
        - commandId
        - stamp
        - versionId
        - recorded
      properties:
        commandId:
          type: string
          format: uuid
          description: The `Idempotency-Key` the command took effect under.
        stamp:
          type: string
          pattern: ^[0-9]{1,20}$
          description: When, in the order of everything written. A decimal number in a string.
        versionId:
          type: string
          format: uuid
          description: The version it was recorded for.
        recorded:
          type: integer
          format: int64
          minimum: 0
          description: How many revisions of others are recorded of those that were named. One's own do not count, nor what is no
            revision of this study.
    FenceLockNodeRequest:
      type: object
      description: The node that is stopped.
      required:
        - generation
        - name
      properties:
        generation:
          type: integer
          format: int64
          minimum: 1
          maximum: 2147483647
          description: The staged generation.
        name:
          type: string
          maxLength: 63
          x-max-bytes: 63
          description: The node's name.
      additionalProperties: false
    Fenced:
      type: object
      description: A definition is changing. The form or the stage is being changed at this very moment.
      required:
        - type
        - title
        - status
        - detail
        - outcome
        - retryable
      properties:
        type:
          type: string
          const: urn:evidenced:problem:fenced
          description: "`urn:evidenced:problem:<name>`; the page is `/problems/<name>`."
        title:
          type: string
          description: The outcome in a few words, the same every time.
        status:
          type: integer
          const: 409
          description: The HTTP status again.
        detail:
          type: string
          description: A sentence to show to the person.
        instance:
          type: string
          description: The request, for the operator's log.
        outcome:
          type: string
          const: Fenced
          description: What happened. Decide by this.
        retryable:
          type: boolean
          const: true
          description: May the same request succeed later?
        commandId:
          type: string
          format: uuid
          description: The `Idempotency-Key`, where one was sent.
      examples:
        - type: urn:evidenced:problem:fenced
          title: A definition is changing
          status: 409
          detail: A definition this depends on is being changed right now. Your draft is kept; please try again shortly.
          instance: urn:evidenced:request:0f8fad5b-d9cb-469f-a165-70867728950e
          outcome: Fenced
          retryable: true
          commandId: 4e5f6071-8293-44a5-b6c7-d8e9f0011223
    FixRequest:
      type: object
      description: Which outdated answers become the current ones.
      required:
        - stage
        - baseVersion
        - draft
        - answers
      properties:
        stage:
          type: string
          format: uuid
          description: The stage the reviewer came by.
        baseVersion:
          type: string
          format: uuid
          description: The `versionId` the changes were made from.
        draft:
          $ref: "#/components/schemas/DraftBaseOrNull"
          description: The draft that was typed beside it. Null as long as nothing was autosaved.
        answers:
          type: array
          maxItems: 10000
          items:
            $ref: "#/components/schemas/FixedAnswer"
          description: The outdated answers to take over. One place at most once.
        exposures:
          type:
            - array
            - "null"
          maxItems: 2000
          items:
            type: string
            format: uuid
          description: Revisions of others the reviewer was shown since `baseVersion`. Recorded; what is no revision of this study
            is passed over. An empty list says that there were none.
      additionalProperties: false
    FixedAnswer:
      type: object
      description: One outdated answer.
      required:
        - question
        - revision
      properties:
        question:
          type: string
          maxLength: 100
          x-max-bytes: 100
          description: The question's id.
        path:
          type:
            - array
            - "null"
          maxItems: 10
          items:
            $ref: "#/components/schemas/PathStepInput"
          description: Under which instances and options the answer stands, from the top; an instance's or option's own step is
            its last. Left out at the top itself.
        revision:
          type: string
          format: uuid
          description: The `current.revision` the person saw, which the answer is to move to.
      additionalProperties: false
    FormEntryView:
      type: object
      description: How a study stands with one form.
      required:
        - formId
        - evaluatedUnder
        - places
        - savedIncomplete
        - completed
        - qualifying
        - ready
        - own
      properties:
        formId:
          type: string
          format: uuid
          description: The form's id.
        evaluatedUnder:
          $ref: "#/components/schemas/DefinitionVector"
          description: The definitions these counts were made under.
        places:
          type: integer
          format: int64
          minimum: 0
          description: Places taken, unfinished work included.
        savedIncomplete:
          type: integer
          format: int64
          minimum: 0
          description: Reviewers who saved and have not completed.
        completed:
          type: integer
          format: int64
          minimum: 0
          description: Reviewers who completed.
        qualifying:
          type: integer
          format: int64
          minimum: 0
          description: Completed ones that fill the target.
        ready:
          type: boolean
          description: Is the target met?
        own:
          $ref: "#/components/schemas/MemberEntryViewOrNull"
          description: The caller's own entry; null when they have none.
        members:
          type: array
          maxItems: 200
          items:
            $ref: "#/components/schemas/MemberEntryView"
          description: Everybody's entry. Left out unless the caller may see others.
    FormPage:
      type: object
      description: One page of forms.
      required:
        - items
        - next
      properties:
        items:
          type: array
          maxItems: 500
          items:
            $ref: "#/components/schemas/FormView"
          description: This page.
        next:
          type:
            - string
            - "null"
          maxLength: 1200
          x-max-bytes: 1200
          description: The `cursor` of the next page; null on the last.
    FormVersionNotRenderable:
      type: object
      description: This form version cannot be shown. This version of the form holds questions the service does not know yet.
      required:
        - type
        - title
        - status
        - detail
        - outcome
        - retryable
      properties:
        type:
          type: string
          const: urn:evidenced:problem:form-version-not-renderable
          description: "`urn:evidenced:problem:<name>`; the page is `/problems/<name>`."
        title:
          type: string
          description: The outcome in a few words, the same every time.
        status:
          type: integer
          const: 409
          description: The HTTP status again.
        detail:
          type: string
          description: A sentence to show to the person.
        instance:
          type: string
          description: The request, for the operator's log.
        outcome:
          type: string
          const: FormVersionNotRenderable
          description: What happened. Decide by this.
        retryable:
          type: boolean
          const: false
          description: May the same request succeed later?
        commandId:
          type: string
          format: uuid
          description: The `Idempotency-Key`, where one was sent.
      examples:
        - type: urn:evidenced:problem:form-version-not-renderable
          title: This form version cannot be shown
          status: 409
          detail: This form version holds questions this version of the service does not know.
          instance: urn:evidenced:request:0f8fad5b-d9cb-469f-a165-70867728950e
          outcome: FormVersionNotRenderable
          retryable: false
          commandId: 4e5f6071-8293-44a5-b6c7-d8e9f0011223
    FormVersionView:
      type: object
      description: A published version of a form.
      required:
        - id
        - formId
        - formVersion
        - stamp
        - publishedAt
        - questions
      properties:
        id:
          type: string
          format: uuid
          description: Its id.
        formId:
          type: string
          format: uuid
          description: The form's id.
        formVersion:
          type: integer
          format: int64
          minimum: 1
          description: Which published version of the form, counted from 1.
        stamp:
          type: string
          pattern: ^[0-9]{1,20}$
          description: When, in the order of everything written. A decimal number in a string.
        publishedAt:
          type: string
          format: date-time
          description: When it was published.
        questions:
          type: array
          maxItems: 5000
          items:
            $ref: "#/components/schemas/Question"
          description: The questions, in the order they are asked.
    FormView:
      type: object
      description: A form.
      required:
        - id
        - name
        - version
        - publishedVersion
        - publishedVersionId
        - capacity
        - stages
      properties:
        id:
          type: string
          format: uuid
          description: Its id.
        name:
          type: string
          maxLength: 400
          x-max-bytes: 400
          description: What people call it.
        version:
          type: integer
          format: int64
          minimum: 1
          description: Counted up with each change of the record.
        publishedVersion:
          type:
            - integer
            - "null"
          format: int64
          minimum: 1
          description: The newest published version, counted from 1; null before the first.
        publishedVersionId:
          type:
            - string
            - "null"
          format: uuid
          description: That version's id; null before the first.
        capacity:
          $ref: "#/components/schemas/Capacity"
          description: How many may work on one study with this form.
        stages:
          type: array
          maxItems: 32
          items:
            type: string
            format: uuid
          description: The stages that show the form.
        draft:
          type: array
          maxItems: 5000
          items:
            $ref: "#/components/schemas/Question"
          description: The draft definition. Left out in lists, and when there is none.
    HeadersTooLarge:
      type: object
      description: The headers are too large. A fault of the client, not of the person.
      required:
        - type
        - title
        - status
        - detail
        - outcome
        - retryable
      properties:
        type:
          type: string
          const: urn:evidenced:problem:headers-too-large
          description: "`urn:evidenced:problem:<name>`; the page is `/problems/<name>`."
        title:
          type: string
          description: The outcome in a few words, the same every time.
        status:
          type: integer
          const: 431
          description: The HTTP status again.
        detail:
          type: string
          description: A sentence to show to the person.
        instance:
          type: string
          description: The request, for the operator's log.
        outcome:
          type: string
          const: HeadersTooLarge
          description: What happened. Decide by this.
        retryable:
          type: boolean
          const: false
          description: May the same request succeed later?
        commandId:
          type: string
          format: uuid
          description: The `Idempotency-Key`, where one was sent.
      examples:
        - type: urn:evidenced:problem:headers-too-large
          title: The headers are too large
          status: 431
          detail: The request's headers are larger than this service takes.
          instance: urn:evidenced:request:0f8fad5b-d9cb-469f-a165-70867728950e
          outcome: HeadersTooLarge
          retryable: false
    HeldDraftRequest:
      type: object
      description: Which tab asks, and the content it looked at.
      required:
        - holder
        - etag
      properties:
        holder:
          type: string
          format: uuid
          description: Which tab holds the draft.
        etag:
          type: integer
          format: int64
          minimum: 1
          description: Of the content the person looked at.
      additionalProperties: false
    HistoryPage:
      type: object
      description: One page of a study's history.
      required:
        - items
        - next
      properties:
        items:
          type: array
          maxItems: 500
          items:
            $ref: "#/components/schemas/HistoryRow"
          description: This page.
        next:
          type:
            - string
            - "null"
          maxLength: 200
          x-max-bytes: 200
          description: The `cursor` of the next page; null on the last.
    HistoryRow:
      type: object
      description: One thing somebody did on the study.
      required:
        - stamp
        - at
        - actorId
        - reviewerId
        - formId
        - sessionId
        - commandId
        - answerCount
      properties:
        stamp:
          type: string
          pattern: ^[0-9]{1,20}$
          description: When, in the order of everything written. A decimal number in a string.
        at:
          type: string
          format: date-time
          description: When it was done.
        actorId:
          type: string
          format: uuid
          description: Who did it.
        reviewerId:
          type: string
          format: uuid
          description: Whose session it is.
        formId:
          type: string
          format: uuid
          description: The form's id.
        sessionId:
          type: string
          format: uuid
          description: The session's id.
        commandId:
          type: string
          format: uuid
          description: The `Idempotency-Key` the command took effect under.
        answerCount:
          type: integer
          format: int64
          minimum: 0
          description: Answers of the version, or places in the draft.
        draftEvent:
          $ref: "#/components/schemas/DraftEventKind"
          description: What was done to the draft. Left out when a version was made.
        kind:
          $ref: "#/components/schemas/VersionKind"
          description: Which command made the version. Left out when something was done to a draft.
        versionId:
          type: string
          format: uuid
          description: Which version, to read it or its changes. Left out when it was done to a draft.
        versionSeq:
          type: integer
          format: int64
          minimum: 1
          description: Which version of the session, counted from 1. Left out when it was done to a draft.
        formVersion:
          type: integer
          format: int64
          minimum: 1
          description: The version of the form the session is on then. Left out when it was done to a draft.
        state:
          $ref: "#/components/schemas/SessionState"
          description: Where the session stands then. Left out when it was done to a draft.
        changedCount:
          type: integer
          format: int64
          minimum: 0
          description: Places the version changed. Left out when there are none, or when it was done to a draft.
    ImportColumn:
      type: object
      description: A column or tag of the file.
      required:
        - column
        - field
      properties:
        column:
          type: string
          maxLength: 400
          x-max-bytes: 400
          description: Its name in the file.
        field:
          type:
            - string
            - "null"
          maxLength: 40
          x-max-bytes: 40
          description: The study field it became, or `label`; null when it was not read.
    ImportReport:
      type: object
      description: How a file was read.
      required:
        - format
        - encoding
        - columns
        - warned
        - filled
      properties:
        format:
          type: string
          maxLength: 40
          x-max-bytes: 40
          description: The detected format.
        encoding:
          type: string
          maxLength: 400
          x-max-bytes: 400
          description: The encoding that was given or assumed.
        columns:
          type: array
          maxItems: 500
          items:
            $ref: "#/components/schemas/ImportColumn"
          description: The file's columns or tags.
        warned:
          type: integer
          format: int64
          minimum: 0
          description: Rows with warnings.
        filled:
          type: integer
          format: int64
          minimum: 0
          description: Rows that filled in empty fields of their study; 0 in a dry run.
    ImportWarning:
      type: object
      description: A problem that did not prevent importing a row.
      required:
        - code
        - sentence
      properties:
        code:
          $ref: "#/components/schemas/ErrorCode"
          description: The kind of problem.
        column:
          type: string
          maxLength: 400
          x-max-bytes: 400
          description: The column or tag.
        sentence:
          type: string
          maxLength: 500
          x-max-bytes: 500
          description: An explanation for the user.
    IntegrityCheck:
      type: string
      description: "What was looked at: index entries against records (`index`; such a finding skips the other checks),
        published definitions (`formVersion`), stages and the forms they bind (`binding`), studies and their identifiers
        (`identity`), what a study says of its sessions (`summary`), a session and its newest version (`session`), its
        draft (`draft`), a version and the one before (`version`), the command that made it (`ledger`), its answers
        (`pins`, `revision`, `head`), the order of it all (`stamp`), what reviewers were shown (`exposure`), imports
        (`operation`)."
      enum:
        - formVersion
        - index
        - binding
        - identity
        - summary
        - session
        - draft
        - version
        - ledger
        - pins
        - revision
        - head
        - stamp
        - exposure
        - operation
        - screening
        - pool
    LeaveClaimRequest:
      type: object
      description: The page that leaves.
      properties:
        pageId:
          type:
            - string
            - "null"
          format: uuid
          description: "Left out: all of the caller's pages."
        suspend:
          type:
            - boolean
            - "null"
          description: After the last page, keep the claim for the stage's `suspendedGraceMinutes`.
      additionalProperties: false
    LengthRequired:
      type: object
      description: Length required. A fault of the client, not of the person.
      required:
        - type
        - title
        - status
        - detail
        - outcome
        - retryable
      properties:
        type:
          type: string
          const: urn:evidenced:problem:length-required
          description: "`urn:evidenced:problem:<name>`; the page is `/problems/<name>`."
        title:
          type: string
          description: The outcome in a few words, the same every time.
        status:
          type: integer
          const: 411
          description: The HTTP status again.
        detail:
          type: string
          description: A sentence to show to the person.
        instance:
          type: string
          description: The request, for the operator's log.
        outcome:
          type: string
          const: LengthRequired
          description: What happened. Decide by this.
        retryable:
          type: boolean
          const: false
          description: May the same request succeed later?
        commandId:
          type: string
          format: uuid
          description: The `Idempotency-Key`, where one was sent.
      examples:
        - type: urn:evidenced:problem:length-required
          title: Length required
          status: 411
          detail: A body needs a Content-Length or chunked encoding.
          instance: urn:evidenced:request:0f8fad5b-d9cb-469f-a165-70867728950e
          outcome: LengthRequired
          retryable: false
    LockHeld:
      type: object
      description: The study is locked. Another holder has the study's lock.
      required:
        - type
        - title
        - status
        - detail
        - outcome
        - retryable
      properties:
        type:
          type: string
          const: urn:evidenced:problem:lock-held
          description: "`urn:evidenced:problem:<name>`; the page is `/problems/<name>`."
        title:
          type: string
          description: The outcome in a few words, the same every time.
        status:
          type: integer
          const: 423
          description: The HTTP status again.
        detail:
          type: string
          description: A sentence to show to the person.
        instance:
          type: string
          description: The request, for the operator's log.
        outcome:
          type: string
          const: LockHeld
          description: What happened. Decide by this.
        retryable:
          type: boolean
          const: true
          description: May the same request succeed later?
        commandId:
          type: string
          format: uuid
          description: The `Idempotency-Key`, where one was sent.
      examples:
        - type: urn:evidenced:problem:lock-held
          title: The study is locked
          status: 423
          detail: Another holder has this study's lock.
          instance: urn:evidenced:request:0f8fad5b-d9cb-469f-a165-70867728950e
          outcome: LockHeld
          retryable: true
    LockHomesView:
      type: object
      description: The home map and any change in progress.
      required:
        - nodes
      properties:
        active:
          $ref: "#/components/schemas/LockMap"
          description: The map in force.
        digest:
          type: string
          format: uuid
          description: The digest of the active map, which nodes compare.
        staged:
          $ref: "#/components/schemas/LockMap"
          description: The next map. Cluster locks are unavailable while there is one.
        nodes:
          type: array
          maxItems: 32
          items:
            $ref: "#/components/schemas/LockNode"
          description: The nodes of both maps.
    LockMap:
      type: object
      description: One generation of the home map.
      required:
        - generation
        - homes
        - delegationSeconds
      properties:
        generation:
          type: integer
          format: int64
          minimum: 1
          maximum: 2147483647
          description: One more than the generation before.
        homes:
          type: string
          maxLength: 6000
          x-max-bytes: 6000
          description: Up to 16 nodes as `NAME=HOST:PORT`, separated by commas.
        delegationSeconds:
          type: integer
          format: int64
          minimum: 2
          maximum: 600
          description: The length of a delegation. It bounds leases, and the wait after a node fails.
    LockMapInput:
      type: object
      description: One generation of the home map.
      required:
        - generation
        - homes
        - delegationSeconds
      properties:
        generation:
          type: integer
          format: int64
          minimum: 1
          maximum: 2147483647
          description: One more than the generation before.
        homes:
          type: string
          maxLength: 6000
          x-max-bytes: 6000
          description: Up to 16 nodes as `NAME=HOST:PORT`, separated by commas.
        delegationSeconds:
          type: integer
          format: int64
          minimum: 2
          maximum: 600
          description: The length of a delegation. It bounds leases, and the wait after a node fails.
      additionalProperties: false
    LockNode:
      type: object
      description: A node of the active or the staged map.
      required:
        - name
        - incarnation
        - acknowledged
        - fenced
      properties:
        name:
          type: string
          maxLength: 63
          x-max-bytes: 63
          description: The node's `lock-node` option.
        incarnation:
          type: integer
          format: int64
          minimum: 0
          description: Identifies its latest process; 0 if none has started.
        acknowledged:
          type: boolean
          description: That process has seen the staged map and stopped using the active one.
        fenced:
          type: boolean
          description: The operator has attested that the process is stopped.
    LockNotHeld:
      type: object
      description: The lock is not held. The token does not hold the study's lock. The request had no effect on the study.
      required:
        - type
        - title
        - status
        - detail
        - outcome
        - retryable
        - cause
      properties:
        type:
          type: string
          const: urn:evidenced:problem:lock-not-held
          description: "`urn:evidenced:problem:<name>`; the page is `/problems/<name>`."
        title:
          type: string
          description: The outcome in a few words, the same every time.
        status:
          type: integer
          const: 409
          description: The HTTP status again.
        detail:
          type: string
          description: A sentence to show to the person.
        instance:
          type: string
          description: The request, for the operator's log.
        outcome:
          type: string
          const: LockNotHeld
          description: What happened. Decide by this.
        retryable:
          type: boolean
          const: false
          description: May the same request succeed later?
        commandId:
          type: string
          format: uuid
          description: The `Idempotency-Key`, where one was sent.
        cause:
          type: string
          enum:
            - expired
            - released
            - revoked
            - superseded
            - unknown
          description: Why the lock is not held.
      examples:
        - type: urn:evidenced:problem:lock-not-held
          title: The lock is not held
          status: 409
          detail: This token does not hold the study's lock.
          instance: urn:evidenced:request:0f8fad5b-d9cb-469f-a165-70867728950e
          outcome: LockNotHeld
          retryable: false
          commandId: 4e5f6071-8293-44a5-b6c7-d8e9f0011223
          cause: expired
    LockReceipt:
      type: object
      description: A lock and its remaining lease.
      required:
        - token
        - leaseMs
      properties:
        token:
          type: string
          maxLength: 51
          x-max-bytes: 51
          description: The fencing token. A later holder's token is greater in string order.
        leaseMs:
          type: integer
          format: int64
          minimum: 0
          maximum: 600000
          description: The lease that remained when the response was made; 0 after a release.
    LockUnavailable:
      type: object
      description: Locking is unavailable. The cluster cannot decide who holds the lock, and does not fall back to a weaker one.
      required:
        - type
        - title
        - status
        - detail
        - outcome
        - retryable
        - cause
      properties:
        type:
          type: string
          const: urn:evidenced:problem:lock-unavailable
          description: "`urn:evidenced:problem:<name>`; the page is `/problems/<name>`."
        title:
          type: string
          description: The outcome in a few words, the same every time.
        status:
          type: integer
          const: 503
          description: The HTTP status again.
        detail:
          type: string
          description: A sentence to show to the person.
        instance:
          type: string
          description: The request, for the operator's log.
        outcome:
          type: string
          const: LockUnavailable
          description: What happened. Decide by this.
        retryable:
          type: boolean
          const: true
          description: May the same request succeed later?
        commandId:
          type: string
          format: uuid
          description: The `Idempotency-Key`, where one was sent.
        cause:
          type: string
          enum:
            - noHomeMap
            - unreachable
            - quarantine
            - stopping
            - notAcknowledged
          description: What prevents a decision.
      examples:
        - type: urn:evidenced:problem:lock-unavailable
          title: Locking is unavailable
          status: 503
          detail: The cluster cannot decide who holds this lock right now.
          instance: urn:evidenced:request:0f8fad5b-d9cb-469f-a165-70867728950e
          outcome: LockUnavailable
          retryable: true
          cause: unreachable
    LockView:
      type: object
      description: The state of a study's lock.
      required:
        - held
      properties:
        held:
          type: boolean
          description: Whether anyone holds the lock.
        holderId:
          type: string
          format: uuid
          description: The investigator who holds it.
        token:
          type: string
          maxLength: 51
          x-max-bytes: 51
          description: The holder's token.
        leaseMs:
          type: integer
          format: int64
          minimum: 0
          maximum: 600000
          description: The remaining lease.
        home:
          type: string
          maxLength: 63
          x-max-bytes: 63
          description: In a cluster, the node that arbitrates this lock.
    Locked:
      type: object
      description: The study is being updated in bulk. An administrator is updating many studies at once, this one among them.
        It takes minutes.
      required:
        - type
        - title
        - status
        - detail
        - outcome
        - retryable
        - since
      properties:
        type:
          type: string
          const: urn:evidenced:problem:locked
          description: "`urn:evidenced:problem:<name>`; the page is `/problems/<name>`."
        title:
          type: string
          description: The outcome in a few words, the same every time.
        status:
          type: integer
          const: 409
          description: The HTTP status again.
        detail:
          type: string
          description: A sentence to show to the person.
        instance:
          type: string
          description: The request, for the operator's log.
        outcome:
          type: string
          const: Locked
          description: What happened. Decide by this.
        retryable:
          type: boolean
          const: true
          description: May the same request succeed later?
        commandId:
          type: string
          format: uuid
          description: The `Idempotency-Key`, where one was sent.
        since:
          type: string
          format: date-time
          description: Since when the study is held.
      examples:
        - type: urn:evidenced:problem:locked
          title: The study is being updated in bulk
          status: 409
          detail: This study is held by a bulk update. Your draft is kept; please try again in a few minutes.
          instance: urn:evidenced:request:0f8fad5b-d9cb-469f-a165-70867728950e
          outcome: Locked
          retryable: true
          commandId: 4e5f6071-8293-44a5-b6c7-d8e9f0011223
          since: 2026-03-01T11:58:00.000Z
    Malformed:
      type: object
      description: The request is malformed. A fault of the client, not of the person.
      required:
        - type
        - title
        - status
        - detail
        - outcome
        - retryable
      properties:
        type:
          type: string
          const: urn:evidenced:problem:malformed
          description: "`urn:evidenced:problem:<name>`; the page is `/problems/<name>`."
        title:
          type: string
          description: The outcome in a few words, the same every time.
        status:
          type: integer
          const: 400
          description: The HTTP status again.
        detail:
          type: string
          description: A sentence to show to the person.
        instance:
          type: string
          description: The request, for the operator's log.
        outcome:
          type: string
          const: Malformed
          description: What happened. Decide by this.
        retryable:
          type: boolean
          const: false
          description: May the same request succeed later?
        commandId:
          type: string
          format: uuid
          description: The `Idempotency-Key`, where one was sent.
        pointer:
          type: string
          description: A JSON pointer to the place in the body; empty when the whole is meant.
        header:
          type: string
          description: The header that is wrong.
        parameter:
          type: string
          description: The query parameter that is wrong.
      examples:
        - type: urn:evidenced:problem:malformed
          title: The request is malformed
          status: 400
          detail: This request has no member of that name.
          instance: urn:evidenced:request:0f8fad5b-d9cb-469f-a165-70867728950e
          outcome: Malformed
          retryable: false
          pointer: /baseVerison
    MemberEntryView:
      type: object
      description: One reviewer's work on one study's form.
      required:
        - reviewerId
        - state
        - standing
        - versionSeq
      properties:
        reviewerId:
          type: string
          format: uuid
          description: Who.
        state:
          $ref: "#/components/schemas/SessionState"
          description: Where the work stands.
        standing:
          $ref: "#/components/schemas/Standing"
          description: What the entry counts for.
        versionSeq:
          type: integer
          format: int64
          minimum: 1
          description: Which version of the session, counted from 1.
    MemberEntryViewOrNull:
      type:
        - object
        - "null"
      description: One reviewer's work on one study's form.
      required:
        - reviewerId
        - state
        - standing
        - versionSeq
      properties:
        reviewerId:
          type: string
          format: uuid
          description: Who.
        state:
          $ref: "#/components/schemas/SessionState"
          description: Where the work stands.
        standing:
          $ref: "#/components/schemas/Standing"
          description: What the entry counts for.
        versionSeq:
          type: integer
          format: int64
          minimum: 1
          description: Which version of the session, counted from 1.
    MemberPage:
      type: object
      description: One page of members.
      required:
        - items
        - next
      properties:
        items:
          type: array
          maxItems: 500
          items:
            $ref: "#/components/schemas/MemberView"
          description: This page.
        next:
          type:
            - string
            - "null"
          maxLength: 200
          x-max-bytes: 200
          description: The `cursor` of the next page; null on the last.
    MemberView:
      type: object
      description: Who works in the project.
      required:
        - investigatorId
        - roles
        - changedAt
      properties:
        investigatorId:
          type: string
          format: uuid
          description: Who. Their id is in every place that names a person.
        roles:
          type: array
          maxItems: 5
          items:
            $ref: "#/components/schemas/Role"
          description: What the person may do here.
        changedAt:
          type: string
          format: date-time
          description: When the roles were last set.
    MethodNotAllowed:
      type: object
      description: Method not allowed. A fault of the client, not of the person.
      required:
        - type
        - title
        - status
        - detail
        - outcome
        - retryable
      properties:
        type:
          type: string
          const: urn:evidenced:problem:method-not-allowed
          description: "`urn:evidenced:problem:<name>`; the page is `/problems/<name>`."
        title:
          type: string
          description: The outcome in a few words, the same every time.
        status:
          type: integer
          const: 405
          description: The HTTP status again.
        detail:
          type: string
          description: A sentence to show to the person.
        instance:
          type: string
          description: The request, for the operator's log.
        outcome:
          type: string
          const: MethodNotAllowed
          description: What happened. Decide by this.
        retryable:
          type: boolean
          const: false
          description: May the same request succeed later?
        commandId:
          type: string
          format: uuid
          description: The `Idempotency-Key`, where one was sent.
      examples:
        - type: urn:evidenced:problem:method-not-allowed
          title: Method not allowed
          status: 405
          detail: This resource does not take that method; see `Allow`.
          instance: urn:evidenced:request:0f8fad5b-d9cb-469f-a165-70867728950e
          outcome: MethodNotAllowed
          retryable: false
    NextReceipt:
      type: object
      description: The claimed study, or why there is none.
      required:
        - commandId
        - stamp
        - study
      properties:
        commandId:
          type: string
          format: uuid
          description: The `Idempotency-Key` the command took effect under.
        stamp:
          type: string
          pattern: ^[0-9]{1,20}$
          description: When, in the order of everything written. A decimal number in a string.
        study:
          type:
            - string
            - "null"
          format: uuid
          description: The study's id.
        claim:
          $ref: "#/components/schemas/ClaimView"
          description: The caller's claim on it.
        reason:
          $ref: "#/components/schemas/EmptyReason"
          description: Present when `study` is null.
    NextRequest:
      type: object
      description: Options for choosing a study.
      properties:
        pageId:
          type:
            - string
            - "null"
          format: uuid
          description: A random id of the browser tab, so that several tabs can share the claim.
        includeSkipped:
          type:
            - boolean
            - "null"
          description: Also offer studies the caller skipped.
      additionalProperties: false
    NotFound:
      type: object
      description: Not found. It is not there, or not for this person.
      required:
        - type
        - title
        - status
        - detail
        - outcome
        - retryable
      properties:
        type:
          type: string
          const: urn:evidenced:problem:not-found
          description: "`urn:evidenced:problem:<name>`; the page is `/problems/<name>`."
        title:
          type: string
          description: The outcome in a few words, the same every time.
        status:
          type: integer
          const: 404
          description: The HTTP status again.
        detail:
          type: string
          description: A sentence to show to the person.
        instance:
          type: string
          description: The request, for the operator's log.
        outcome:
          type: string
          const: NotFound
          description: What happened. Decide by this.
        retryable:
          type: boolean
          const: false
          description: May the same request succeed later?
        commandId:
          type: string
          format: uuid
          description: The `Idempotency-Key`, where one was sent.
      examples:
        - type: urn:evidenced:problem:not-found
          title: Not found
          status: 404
          detail: There is nothing here, or it is not yours to see.
          instance: urn:evidenced:request:0f8fad5b-d9cb-469f-a165-70867728950e
          outcome: NotFound
          retryable: false
    NotImplemented:
      type: object
      description: Not implemented. A fault of the client, not of the person.
      required:
        - type
        - title
        - status
        - detail
        - outcome
        - retryable
      properties:
        type:
          type: string
          const: urn:evidenced:problem:not-implemented
          description: "`urn:evidenced:problem:<name>`; the page is `/problems/<name>`."
        title:
          type: string
          description: The outcome in a few words, the same every time.
        status:
          type: integer
          enum:
            - 501
            - 505
          description: The HTTP status again.
        detail:
          type: string
          description: A sentence to show to the person.
        instance:
          type: string
          description: The request, for the operator's log.
        outcome:
          type: string
          const: NotImplemented
          description: What happened. Decide by this.
        retryable:
          type: boolean
          const: false
          description: May the same request succeed later?
        commandId:
          type: string
          format: uuid
          description: The `Idempotency-Key`, where one was sent.
      examples:
        - type: urn:evidenced:problem:not-implemented
          title: Not implemented
          status: 501
          detail: This transfer coding or method is not spoken here.
          instance: urn:evidenced:request:0f8fad5b-d9cb-469f-a165-70867728950e
          outcome: NotImplemented
          retryable: false
    OpenBatchReceipt:
      type: object
      description: What was opened.
      required:
        - commandId
        - stamp
        - planVersion
        - studies
        - more
      properties:
        commandId:
          type: string
          format: uuid
          description: The `Idempotency-Key` the command took effect under.
        stamp:
          type: string
          pattern: ^[0-9]{1,20}$
          description: When, in the order of everything written. A decimal number in a string.
        planVersion:
          type: integer
          format: int64
          minimum: 0
          description: For the next batch.
        studies:
          type: array
          maxItems: 1000
          items:
            type: string
            format: uuid
          description: The studies that were not open before.
        more:
          type: boolean
          description: "The sample stopped at the scan limit: request the remainder."
    OpenBatchRequest:
      type: object
      description: "The studies to open: a count or a list."
      required:
        - planVersion
      properties:
        planVersion:
          type: integer
          format: int64
          minimum: 0
          description: As the pool ledger or the previous batch returned it; 0 at first.
        count:
          type:
            - integer
            - "null"
          format: int64
          minimum: 1
          maximum: 1000
          description: Open a random sample of this size.
        studies:
          type:
            - array
            - "null"
          maxItems: 1000
          items:
            type: string
            format: uuid
          description: Open these studies.
        reviewerId:
          type:
            - string
            - "null"
          format: uuid
          description: Grant them to this reviewer only.
      additionalProperties: false
    OperationCounts:
      type: object
      description: What became of the rows so far; of a dry run, what would.
      required:
        - rows
        - added
        - matched
        - refused
        - removed
        - stayed
      properties:
        rows:
          type: integer
          format: int64
          minimum: 0
          description: Rows of the file.
        added:
          type: integer
          format: int64
          minimum: 0
          description: Rows that became new studies.
        matched:
          type: integer
          format: int64
          minimum: 0
          description: Rows whose study is there already.
        refused:
          type: integer
          format: int64
          minimum: 0
          description: Rows that were left out; see their `code`.
        removed:
          type: integer
          format: int64
          minimum: 0
          description: Studies that were taken away again.
        stayed:
          type: integer
          format: int64
          minimum: 0
          description: Studies that stayed, because somebody has touched them.
    OperationKind:
      type: string
      description: "`import` brings studies in, `importUndo` takes those of an import away again."
      enum:
        - import
        - importUndo
        - poolFill
    OperationPage:
      type: object
      description: One page of operations.
      required:
        - items
        - next
      properties:
        items:
          type: array
          maxItems: 500
          items:
            $ref: "#/components/schemas/OperationView"
          description: This page.
        next:
          type:
            - string
            - "null"
          maxLength: 200
          x-max-bytes: 200
          description: The `cursor` of the next page; null on the last.
    OperationPhase:
      type: string
      description: "`judging`: looking at every row, nothing written; `reporting`: writing down what was found; `applying`:
        adding studies; `undoing`: taking them away; `draining`: waiting for commands in flight; `verifying`: checking
        that the change is allowed; `sweeping`: updating studies; `rollingBack`; `stalled`: past its time limit and
        still trying; `settled`: over."
      enum:
        - judging
        - applying
        - reporting
        - undoing
        - settled
        - draining
        - verifying
        - sweeping
        - rollingBack
        - stalled
    OperationProgress:
      type: object
      description: Rows of the file, or studies that are taken away.
      required:
        - done
        - total
      properties:
        done:
          type: integer
          format: int64
          minimum: 0
          description: So far.
        total:
          type: integer
          format: int64
          minimum: 0
          description: In all.
    OperationResult:
      type: object
      description: What an operation other than an import has done so far.
      required:
        - changed
        - deferred
      properties:
        changed:
          type: integer
          format: int64
          minimum: 0
          description: Records that its sweeps rewrote.
        deferred:
          type: integer
          format: int64
          minimum: 0
          description: Records that the latest pass had to skip, such as locked studies. They are tried again.
    OperationRowPage:
      type: object
      description: One page of rows.
      required:
        - items
        - next
      properties:
        items:
          type: array
          maxItems: 500
          items:
            $ref: "#/components/schemas/OperationRowView"
          description: This page.
        next:
          type:
            - string
            - "null"
          maxLength: 200
          x-max-bytes: 200
          description: The `cursor` of the next page; null on the last.
    OperationRowView:
      type: object
      description: What became of one row.
      required:
        - place
        - result
      properties:
        place:
          type: integer
          format: int64
          minimum: 1
          description: "The row, as a person finds it: a table's rows count from 1 with the header, in RIS it is the line the
            record begins on."
        lastPlace:
          type: integer
          format: int64
          minimum: 0
          description: The last of several empty rows.
        result:
          $ref: "#/components/schemas/RowResult"
          description: What became of the row.
        studyId:
          type: string
          format: uuid
          description: The study, where there is one.
        code:
          $ref: "#/components/schemas/ErrorCode"
          description: Why it is refused, or stayed.
        column:
          type: string
          maxLength: 400
          x-max-bytes: 400
          description: "The column (RIS: the tag) that is wrong."
        sentence:
          type: string
          maxLength: 500
          x-max-bytes: 500
          description: Why, to show to the person.
        title:
          type: string
          maxLength: 400
          x-max-bytes: 400
          description: The title.
        warnings:
          type: array
          maxItems: 16
          items:
            $ref: "#/components/schemas/ImportWarning"
          description: Problems that did not prevent importing the row.
        filled:
          type: array
          maxItems: 32
          items:
            type: string
            maxLength: 40
            x-max-bytes: 40
          description: The study's empty fields that this record filled in.
    OperationStatus:
      type: string
      description: "`running`, `succeeded`, or `refused`: nothing of it holds but what `stayed`."
      enum:
        - running
        - succeeded
        - refused
    OperationView:
      type: object
      description: Long work, how far it is, and what came of it.
      required:
        - id
        - kind
        - status
        - phase
        - progress
        - requestedBy
        - requestedAt
        - finishedAt
        - dryRun
        - skipRefused
        - source
        - counts
        - undoes
        - undoneBy
        - refusal
      properties:
        id:
          type: string
          format: uuid
          description: Its id.
        kind:
          $ref: "#/components/schemas/OperationKind"
          description: What it does.
        status:
          $ref: "#/components/schemas/OperationStatus"
          description: Is it under way, or how did it end?
        phase:
          $ref: "#/components/schemas/OperationPhase"
          description: Where a running operation is.
        progress:
          $ref: "#/components/schemas/OperationProgress"
          description: How far it is.
        scopeId:
          type: string
          format: uuid
          description: The form, profile or stage that it changes.
        result:
          $ref: "#/components/schemas/OperationResult"
          description: Left out for imports.
        cancelledBy:
          type: string
          format: uuid
          description: Who asked to cancel it.
        requestedBy:
          type: string
          format: uuid
          description: Who asked for it.
        requestedAt:
          type: string
          format: date-time
          description: When it was asked for.
        finishedAt:
          type:
            - string
            - "null"
          format: date-time
          description: When it was settled; null while it runs.
        dryRun:
          type: boolean
          description: Is nothing added, whatever comes of it?
        skipRefused:
          type: boolean
          description: Add what can be added and report the rest, instead of all or nothing.
        source:
          type:
            - string
            - "null"
          maxLength: 400
          x-max-bytes: 400
          description: Where the file came from, as who imported it called it.
        report:
          $ref: "#/components/schemas/ImportReport"
          description: How the file of an import was read.
        counts:
          $ref: "#/components/schemas/OperationCounts"
          description: What became of the rows so far.
        undoes:
          type:
            - string
            - "null"
          format: uuid
          description: The import it undoes; null for an import.
        undoneBy:
          type:
            - string
            - "null"
          format: uuid
          description: The operation that undid it, or is about to.
        refusal:
          type:
            - string
            - "null"
          maxLength: 60
          x-max-bytes: 60
          description: "The outcome it was refused with: `ValidationFailed`, or `Refused` when whoever asked may not any more."
    OutOfMemory:
      type: object
      description: Out of memory. The request is more than one call may use.
      required:
        - type
        - title
        - status
        - detail
        - outcome
        - retryable
      properties:
        type:
          type: string
          const: urn:evidenced:problem:out-of-memory
          description: "`urn:evidenced:problem:<name>`; the page is `/problems/<name>`."
        title:
          type: string
          description: The outcome in a few words, the same every time.
        status:
          type: integer
          const: 503
          description: The HTTP status again.
        detail:
          type: string
          description: A sentence to show to the person.
        instance:
          type: string
          description: The request, for the operator's log.
        outcome:
          type: string
          const: OutOfMemory
          description: What happened. Decide by this.
        retryable:
          type: boolean
          const: true
          description: May the same request succeed later?
        commandId:
          type: string
          format: uuid
          description: The `Idempotency-Key`, where one was sent.
      examples:
        - type: urn:evidenced:problem:out-of-memory
          title: Out of memory
          status: 503
          detail: This request needs more memory than one call may use. Nothing was changed.
          instance: urn:evidenced:request:0f8fad5b-d9cb-469f-a165-70867728950e
          outcome: OutOfMemory
          retryable: true
    OutcomePage:
      type: object
      description: One page of an outcome's history.
      required:
        - items
        - next
      properties:
        items:
          type: array
          maxItems: 500
          items:
            $ref: "#/components/schemas/OutcomeView"
          description: This page.
        next:
          type:
            - string
            - "null"
          maxLength: 2400
          x-max-bytes: 2400
          description: The `cursor` of the next page; null on the last.
    OutcomeUnknown:
      type: object
      description: Checking whether it landed. The service cannot say yet whether it was saved. It will not be saved twice.
      required:
        - type
        - title
        - status
        - detail
        - outcome
        - retryable
      properties:
        type:
          type: string
          const: urn:evidenced:problem:outcome-unknown
          description: "`urn:evidenced:problem:<name>`; the page is `/problems/<name>`."
        title:
          type: string
          description: The outcome in a few words, the same every time.
        status:
          type: integer
          const: 409
          description: The HTTP status again.
        detail:
          type: string
          description: A sentence to show to the person.
        instance:
          type: string
          description: The request, for the operator's log.
        outcome:
          type: string
          const: OutcomeUnknown
          description: What happened. Decide by this.
        retryable:
          type: boolean
          const: true
          description: May the same request succeed later?
        commandId:
          type: string
          format: uuid
          description: The `Idempotency-Key`, where one was sent.
      examples:
        - type: urn:evidenced:problem:outcome-unknown
          title: Checking whether it landed
          status: 409
          detail: It is not known yet whether this took effect. Ask again with the same Idempotency-Key to find out.
          instance: urn:evidenced:request:0f8fad5b-d9cb-469f-a165-70867728950e
          outcome: OutcomeUnknown
          retryable: true
          commandId: 4e5f6071-8293-44a5-b6c7-d8e9f0011223
    OutcomeView:
      type: object
      description: One state of a screening outcome.
      required:
        - seq
        - at
        - outcome
        - cause
      properties:
        seq:
          type: integer
          format: int64
          minimum: 1
          description: Its position in the history.
        at:
          type: string
          format: date-time
          description: When it was done.
        outcome:
          $ref: "#/components/schemas/ScreeningOutcome"
          description: The outcome from then on.
        cause:
          $ref: "#/components/schemas/DecisionViewOrNull"
          description: "Null: a re-evaluation after the profile changed."
    PatchDraftRequest:
      type: object
      description: One autosave of what changed.
      required:
        - baseVersion
        - holder
        - writeSeq
        - content
      properties:
        baseVersion:
          type:
            - string
            - "null"
          format: uuid
          description: The `versionId` the changes were made from.
        holder:
          type: string
          format: uuid
          description: Which tab holds the draft.
        writeSeq:
          type: integer
          format: int64
          minimum: 1
          description: The stored one plus one.
        content:
          $ref: "#/components/schemas/DraftContentInput"
          description: What was typed since the base version.
        reverted:
          type:
            - array
            - "null"
          maxItems: 10000
          items:
            $ref: "#/components/schemas/AnswerPlaceInput"
          description: Places whose change is taken back.
      additionalProperties: false
    PathStep:
      type: object
      description: One step of an answer's place.
      required:
        - question
        - element
      properties:
        question:
          type: string
          maxLength: 100
          x-max-bytes: 100
          description: The unit or split question.
        element:
          type: string
          maxLength: 100
          x-max-bytes: 100
          description: "Which one: an instance's id or an option's."
    PathStepInput:
      type: object
      description: One step of an answer's place.
      required:
        - question
        - element
      properties:
        question:
          type: string
          maxLength: 100
          x-max-bytes: 100
          description: The unit or split question.
        element:
          type: string
          maxLength: 100
          x-max-bytes: 100
          description: "Which one: an instance's id or an option's."
      additionalProperties: false
    PathTooLong:
      type: object
      description: The path is too long. A fault of the client, not of the person.
      required:
        - type
        - title
        - status
        - detail
        - outcome
        - retryable
      properties:
        type:
          type: string
          const: urn:evidenced:problem:path-too-long
          description: "`urn:evidenced:problem:<name>`; the page is `/problems/<name>`."
        title:
          type: string
          description: The outcome in a few words, the same every time.
        status:
          type: integer
          const: 414
          description: The HTTP status again.
        detail:
          type: string
          description: A sentence to show to the person.
        instance:
          type: string
          description: The request, for the operator's log.
        outcome:
          type: string
          const: PathTooLong
          description: What happened. Decide by this.
        retryable:
          type: boolean
          const: false
          description: May the same request succeed later?
        commandId:
          type: string
          format: uuid
          description: The `Idempotency-Key`, where one was sent.
      examples:
        - type: urn:evidenced:problem:path-too-long
          title: The path is too long
          status: 414
          detail: The path is longer than any resource's.
          instance: urn:evidenced:request:0f8fad5b-d9cb-469f-a165-70867728950e
          outcome: PathTooLong
          retryable: false
    PoolEventKind:
      type: string
      description: What an administrator did to a pool.
      enum:
        - batchOpened
        - granted
        - claimReleased
    PoolEventPage:
      type: object
      description: One page of the pool ledger.
      required:
        - items
        - next
        - planVersion
      properties:
        items:
          type: array
          maxItems: 500
          items:
            $ref: "#/components/schemas/PoolEventView"
          description: This page.
        next:
          type:
            - string
            - "null"
          maxLength: 2400
          x-max-bytes: 2400
          description: The `cursor` of the next page; null on the last.
        planVersion:
          type: integer
          format: int64
          minimum: 0
          description: The number of batches and grants so far. At 0 every study is open.
    PoolEventView:
      type: object
      description: One entry of the pool ledger.
      required:
        - kind
        - studies
        - actorId
        - at
      properties:
        kind:
          $ref: "#/components/schemas/PoolEventKind"
          description: What was done.
        studies:
          type: array
          maxItems: 1000
          items:
            type: string
            format: uuid
          description: The studies it applied to.
        reviewerId:
          type: string
          format: uuid
          description: Who.
        actorId:
          type: string
          format: uuid
          description: The administrator.
        at:
          type: string
          format: date-time
          description: When it was done.
    PoolState:
      type: string
      description: "Where a study stands in a stage's pool: no saved work, vote, claim or draft of the caller (`untouched`),
        some (`inProgress`), the target is met (`ready`)."
      enum:
        - untouched
        - inProgress
        - ready
    PreconditionFailed:
      type: object
      description: It has changed. It was changed meanwhile.
      required:
        - type
        - title
        - status
        - detail
        - outcome
        - retryable
      properties:
        type:
          type: string
          const: urn:evidenced:problem:precondition-failed
          description: "`urn:evidenced:problem:<name>`; the page is `/problems/<name>`."
        title:
          type: string
          description: The outcome in a few words, the same every time.
        status:
          type: integer
          const: 412
          description: The HTTP status again.
        detail:
          type: string
          description: A sentence to show to the person.
        instance:
          type: string
          description: The request, for the operator's log.
        outcome:
          type: string
          const: PreconditionFailed
          description: What happened. Decide by this.
        retryable:
          type: boolean
          const: false
          description: May the same request succeed later?
        commandId:
          type: string
          format: uuid
          description: The `Idempotency-Key`, where one was sent.
        copyId:
          type:
            - string
            - "null"
          format: uuid
          description: "Where what was sent is kept. Null: nothing was kept; the client has it."
        current:
          type:
            - string
            - "null"
          format: uuid
          description: The session's version as it is now.
        etag:
          type: integer
          format: int64
          description: Of the draft's content as it is.
        writeSeq:
          type: integer
          format: int64
          description: The holder's last write.
        holder:
          type:
            - string
            - "null"
          format: uuid
          description: The tab that holds the draft.
        leaseGeneration:
          type: integer
          format: int64
          description: As it is; what TakeOverDraft names.
        leaseExpiresAt:
          type:
            - string
            - "null"
          format: date-time
          description: Until when it is held.
      examples:
        - type: urn:evidenced:problem:precondition-failed
          title: It has changed
          status: 412
          detail: The resource is not the one your If-Match names.
          instance: urn:evidenced:request:0f8fad5b-d9cb-469f-a165-70867728950e
          outcome: PreconditionFailed
          retryable: false
          copyId: 0f1e2d3c-4b5a-8697-8879-6a5b4c3d2e1f
          current: d4e5f607-1829-8a3b-84d5-e6f708192a3b
          etag: 9
          writeSeq: 6
          leaseGeneration: 1
          holder: 5b8e6c1a-9d3f-4c27-8e41-0a6d2f7b9c13
          leaseExpiresAt: 2026-03-01T10:01:30.000Z
    PreconditionRequired:
      type: object
      description: A precondition is needed. A fault of the client, not of the person.
      required:
        - type
        - title
        - status
        - detail
        - outcome
        - retryable
      properties:
        type:
          type: string
          const: urn:evidenced:problem:precondition-required
          description: "`urn:evidenced:problem:<name>`; the page is `/problems/<name>`."
        title:
          type: string
          description: The outcome in a few words, the same every time.
        status:
          type: integer
          const: 428
          description: The HTTP status again.
        detail:
          type: string
          description: A sentence to show to the person.
        instance:
          type: string
          description: The request, for the operator's log.
        outcome:
          type: string
          const: PreconditionRequired
          description: What happened. Decide by this.
        retryable:
          type: boolean
          const: false
          description: May the same request succeed later?
        commandId:
          type: string
          format: uuid
          description: The `Idempotency-Key`, where one was sent.
      examples:
        - type: urn:evidenced:problem:precondition-required
          title: A precondition is needed
          status: 428
          detail: This request needs If-Match or If-None-Match.
          instance: urn:evidenced:request:0f8fad5b-d9cb-469f-a165-70867728950e
          outcome: PreconditionRequired
          retryable: false
    PresenceView:
      type: object
      description: Who is on a study now.
      required:
        - others
        - own
      properties:
        others:
          type: integer
          format: int64
          minimum: 0
          description: Other reviewers with an unexpired claim.
        own:
          type: array
          maxItems: 400
          items:
            $ref: "#/components/schemas/ClaimView"
          description: The caller's unexpired claims.
    ProfileDefinition:
      type: object
      description: The criteria and rules of a screening profile.
      required:
        - agreement
      properties:
        criteria:
          type: string
          maxLength: 20000
          x-max-bytes: 20000
          description: The eligibility criteria, as plain text.
        agreement:
          $ref: "#/components/schemas/Agreement"
          description: How votes become an outcome.
        exclusionReasons:
          type: array
          maxItems: 100
          items:
            $ref: "#/components/schemas/ExclusionReason"
          description: The reasons a reviewer can choose from.
        reasonRequired:
          type: boolean
          description: Every exclusion must give a reason.
    ProfileDefinitionInput:
      type: object
      description: The criteria and rules of a screening profile.
      required:
        - agreement
      properties:
        criteria:
          type:
            - string
            - "null"
          maxLength: 20000
          x-max-bytes: 20000
          description: The eligibility criteria, as plain text.
        agreement:
          $ref: "#/components/schemas/AgreementInput"
          description: How votes become an outcome.
        exclusionReasons:
          type:
            - array
            - "null"
          maxItems: 100
          items:
            $ref: "#/components/schemas/ExclusionReasonInput"
          description: The reasons a reviewer can choose from.
        reasonRequired:
          type:
            - boolean
            - "null"
          description: Every exclusion must give a reason.
      additionalProperties: false
    ProfileDefinitionOrNull:
      type:
        - object
        - "null"
      description: The criteria and rules of a screening profile.
      required:
        - agreement
      properties:
        criteria:
          type: string
          maxLength: 20000
          x-max-bytes: 20000
          description: The eligibility criteria, as plain text.
        agreement:
          $ref: "#/components/schemas/Agreement"
          description: How votes become an outcome.
        exclusionReasons:
          type: array
          maxItems: 100
          items:
            $ref: "#/components/schemas/ExclusionReason"
          description: The reasons a reviewer can choose from.
        reasonRequired:
          type: boolean
          description: Every exclusion must give a reason.
    ProfilePage:
      type: object
      description: One page of profiles.
      required:
        - items
        - next
      properties:
        items:
          type: array
          maxItems: 500
          items:
            $ref: "#/components/schemas/ProfileView"
          description: This page.
        next:
          type:
            - string
            - "null"
          maxLength: 2400
          x-max-bytes: 2400
          description: The `cursor` of the next page; null on the last.
    ProfileVersionView:
      type: object
      description: One published definition of a profile.
      required:
        - id
        - profileVersion
        - publishedAt
        - definition
      properties:
        id:
          type: string
          format: uuid
          description: Its id.
        profileVersion:
          type: integer
          format: int64
          minimum: 1
          description: Its number.
        publishedAt:
          type: string
          format: date-time
          description: When it was published.
        definition:
          $ref: "#/components/schemas/ProfileDefinition"
          description: The criteria and rules.
    ProfileView:
      type: object
      description: A screening profile.
      required:
        - id
        - name
        - version
        - publishedVersion
        - definition
      properties:
        id:
          type: string
          format: uuid
          description: Its id.
        name:
          type: string
          maxLength: 400
          x-max-bytes: 400
          description: What people call it.
        version:
          type: integer
          format: int64
          minimum: 1
          description: Counted up with each change of the record.
        publishedVersion:
          type: integer
          format: int64
          minimum: 0
          description: "0: not published yet."
        publishedVersionId:
          type: string
          format: uuid
          description: For GetProfileVersion.
        definition:
          $ref: "#/components/schemas/ProfileDefinitionOrNull"
          description: The published definition.
        draft:
          $ref: "#/components/schemas/ProfileDefinition"
          description: Unpublished changes; for administrators.
    ProjectPage:
      type: object
      description: One page of projects.
      required:
        - items
        - next
      properties:
        items:
          type: array
          maxItems: 500
          items:
            $ref: "#/components/schemas/ProjectRow"
          description: This page.
        next:
          type:
            - string
            - "null"
          maxLength: 1200
          x-max-bytes: 1200
          description: The `cursor` of the next page; null on the last.
    ProjectRow:
      type: object
      description: A project the caller works in.
      required:
        - id
        - name
        - roles
      properties:
        id:
          type: string
          format: uuid
          description: Its id.
        name:
          type: string
          maxLength: 400
          x-max-bytes: 400
          description: What people call it.
        roles:
          type: array
          maxItems: 5
          items:
            $ref: "#/components/schemas/Role"
          description: The caller's own; none for the operator.
    ProjectView:
      type: object
      description: A project.
      required:
        - id
        - name
        - version
        - createdAt
        - roles
      properties:
        id:
          type: string
          format: uuid
          description: Its id.
        name:
          type: string
          maxLength: 400
          x-max-bytes: 400
          description: What people call it.
        version:
          type: integer
          format: int64
          minimum: 1
          description: Counted up with each change of the record.
        createdAt:
          type: string
          format: date-time
          description: When it was created.
        roles:
          type: array
          maxItems: 5
          items:
            $ref: "#/components/schemas/Role"
          description: The caller's own.
    PublicationInProgress:
      type: object
      description: A publication is running. A new version of this form is on its way.
      required:
        - type
        - title
        - status
        - detail
        - outcome
        - retryable
      properties:
        type:
          type: string
          const: urn:evidenced:problem:publication-in-progress
          description: "`urn:evidenced:problem:<name>`; the page is `/problems/<name>`."
        title:
          type: string
          description: The outcome in a few words, the same every time.
        status:
          type: integer
          const: 409
          description: The HTTP status again.
        detail:
          type: string
          description: A sentence to show to the person.
        instance:
          type: string
          description: The request, for the operator's log.
        outcome:
          type: string
          const: PublicationInProgress
          description: What happened. Decide by this.
        retryable:
          type: boolean
          const: true
          description: May the same request succeed later?
        commandId:
          type: string
          format: uuid
          description: The `Idempotency-Key`, where one was sent.
      examples:
        - type: urn:evidenced:problem:publication-in-progress
          title: A publication is running
          status: 409
          detail: A new version of this form is being published. Your draft is kept; please try again shortly.
          instance: urn:evidenced:request:0f8fad5b-d9cb-469f-a165-70867728950e
          outcome: PublicationInProgress
          retryable: true
          commandId: 4e5f6071-8293-44a5-b6c7-d8e9f0011223
    PublicationReceipt:
      type: object
      description: The published version.
      required:
        - commandId
        - stamp
        - formId
        - formVersionId
        - formVersion
        - version
      properties:
        commandId:
          type: string
          format: uuid
          description: The `Idempotency-Key` the command took effect under.
        stamp:
          type: string
          pattern: ^[0-9]{1,20}$
          description: When, in the order of everything written. A decimal number in a string.
        formId:
          type: string
          format: uuid
          description: The form's id.
        formVersionId:
          type: string
          format: uuid
          description: The published version's id.
        formVersion:
          type: integer
          format: int64
          minimum: 1
          description: The number of the version, counted from 1.
        version:
          type: integer
          format: int64
          minimum: 1
          description: The form's version after this.
    PublishFormRequest:
      type: object
      description: What the publisher looked at.
      required:
        - baseVersion
      properties:
        baseVersion:
          type: integer
          format: int64
          minimum: 1
          description: The form's `version` the publisher looked at.
      additionalProperties: false
    PublishProfileRequest:
      type: object
      description: Publishes a profile's draft.
      required:
        - baseVersion
      properties:
        baseVersion:
          type: integer
          format: int64
          minimum: 1
          description: The profile's `version`.
      additionalProperties: false
    PutDraftRequest:
      type: object
      description: One autosave, whole.
      required:
        - stage
        - formVersion
        - baseVersion
        - holder
        - writeSeq
        - content
      properties:
        stage:
          type: string
          format: uuid
          description: The stage the reviewer came by.
        formVersion:
          type: integer
          format: int64
          minimum: 1
          description: The published version it was typed under.
        baseVersion:
          type:
            - string
            - "null"
          format: uuid
          description: The `versionId` the changes were made from.
        holder:
          type: string
          format: uuid
          description: Which tab holds the draft.
        writeSeq:
          type: integer
          format: int64
          minimum: 1
          description: This tab's count of its writes, from 1.
        content:
          $ref: "#/components/schemas/DraftContentInput"
          description: What was typed since the base version.
      additionalProperties: false
    Question:
      type: object
      description: |-
        One question. Its kind decides what an answer is: text, choice and date are strings, integer a number, decimal a
        string of digits, boolean true or false, multichoice a list of option ids, or true for each chosen option when it is
        split; unit an instance's name, reference a list of instances' ids, series a list of points.
      required:
        - id
        - label
        - kind
      properties:
        id:
          type: string
          maxLength: 100
          x-max-bytes: 100
          description: Its id.
        label:
          type: string
          maxLength: 20000
          x-max-bytes: 20000
          description: What people read.
        help:
          type: string
          maxLength: 20000
          x-max-bytes: 20000
          description: Shown beside the question.
        kind:
          $ref: "#/components/schemas/QuestionKind"
          description: How it is answered.
        required:
          type: boolean
          description: Must it be answered before the session is completed?
        split:
          type: boolean
          description: "Of a multichoice question: one answer for each chosen option, so that questions can hang under it."
        options:
          type: array
          maxItems: 500
          items:
            $ref: "#/components/schemas/QuestionOption"
          description: What can be chosen.
        min:
          type: string
          maxLength: 40
          x-max-bytes: 40
          description: The smallest answer, written as an answer is.
        max:
          type: string
          maxLength: 40
          x-max-bytes: 40
          description: The largest answer, written as an answer is.
        maxLength:
          type: integer
          format: int64
          minimum: 1
          maximum: 20000
          description: Of a text answer, in characters.
        parent:
          $ref: "#/components/schemas/QuestionParent"
          description: Asked only when that question is answered so.
        unit:
          type: string
          maxLength: 100
          x-max-bytes: 100
          description: The unit question under whose instances this one repeats.
        target:
          type: string
          maxLength: 100
          x-max-bytes: 100
          description: "Of a reference: the unit question it points into."
    QuestionInput:
      type: object
      description: |-
        One question. Its kind decides what an answer is: text, choice and date are strings, integer a number, decimal a
        string of digits, boolean true or false, multichoice a list of option ids, or true for each chosen option when it is
        split; unit an instance's name, reference a list of instances' ids, series a list of points.
      required:
        - id
        - label
        - kind
      properties:
        id:
          type: string
          maxLength: 100
          x-max-bytes: 100
          description: Its id.
        label:
          type: string
          maxLength: 20000
          x-max-bytes: 20000
          description: What people read.
        help:
          type:
            - string
            - "null"
          maxLength: 20000
          x-max-bytes: 20000
          description: Shown beside the question.
        kind:
          $ref: "#/components/schemas/QuestionKind"
          description: How it is answered.
        required:
          type:
            - boolean
            - "null"
          description: Must it be answered before the session is completed?
        split:
          type:
            - boolean
            - "null"
          description: "Of a multichoice question: one answer for each chosen option, so that questions can hang under it."
        options:
          type:
            - array
            - "null"
          maxItems: 500
          items:
            $ref: "#/components/schemas/QuestionOptionInput"
          description: What can be chosen.
        min:
          type:
            - string
            - "null"
          maxLength: 40
          x-max-bytes: 40
          description: The smallest answer, written as an answer is.
        max:
          type:
            - string
            - "null"
          maxLength: 40
          x-max-bytes: 40
          description: The largest answer, written as an answer is.
        maxLength:
          type:
            - integer
            - "null"
          format: int64
          minimum: 1
          maximum: 20000
          description: Of a text answer, in characters.
        parent:
          $ref: "#/components/schemas/QuestionParentInputOrNull"
          description: Asked only when that question is answered so.
        unit:
          type:
            - string
            - "null"
          maxLength: 100
          x-max-bytes: 100
          description: The unit question under whose instances this one repeats.
        target:
          type:
            - string
            - "null"
          maxLength: 100
          x-max-bytes: 100
          description: "Of a reference: the unit question it points into."
      additionalProperties: false
    QuestionKind:
      type: string
      description: How a question is answered.
      enum:
        - text
        - integer
        - decimal
        - boolean
        - choice
        - multichoice
        - date
        - unit
        - reference
        - series
    QuestionOption:
      type: object
      description: What can be chosen.
      required:
        - id
        - label
      properties:
        id:
          type: string
          maxLength: 100
          x-max-bytes: 100
          description: Its id.
        label:
          type: string
          maxLength: 400
          x-max-bytes: 400
          description: What people read.
    QuestionOptionInput:
      type: object
      description: What can be chosen.
      required:
        - id
        - label
      properties:
        id:
          type: string
          maxLength: 100
          x-max-bytes: 100
          description: Its id.
        label:
          type: string
          maxLength: 400
          x-max-bytes: 400
          description: What people read.
      additionalProperties: false
    QuestionParent:
      type: object
      description: When a question is asked.
      required:
        - questionId
      properties:
        questionId:
          type: string
          maxLength: 100
          x-max-bytes: 100
          description: The question this one hangs under.
        anyOf:
          type: array
          maxItems: 500
          items:
            type: string
            maxLength: 100
            x-max-bytes: 100
          description: "Option ids, `true` or `false`. None: whenever the question above is answered."
    QuestionParentInputOrNull:
      type:
        - object
        - "null"
      description: When a question is asked.
      required:
        - questionId
      properties:
        questionId:
          type: string
          maxLength: 100
          x-max-bytes: 100
          description: The question this one hangs under.
        anyOf:
          type:
            - array
            - "null"
          maxItems: 500
          items:
            type: string
            maxLength: 100
            x-max-bytes: 100
          description: "Option ids, `true` or `false`. None: whenever the question above is answered."
      additionalProperties: false
    RecordExposuresRequest:
      type: object
      description: What the reviewer was shown before a version was saved.
      required:
        - version
        - revisions
      properties:
        version:
          type: string
          format: uuid
          description: The `versionId` of the version.
        revisions:
          type: array
          maxItems: 2000
          items:
            type: string
            format: uuid
          description: Revisions of others the reviewer was shown.
      additionalProperties: false
    RecordReceipt:
      type: object
      description: What was made or changed.
      required:
        - commandId
        - stamp
        - id
        - version
      properties:
        commandId:
          type: string
          format: uuid
          description: The `Idempotency-Key` the command took effect under.
        stamp:
          type: string
          pattern: ^[0-9]{1,20}$
          description: When, in the order of everything written. A decimal number in a string.
        id:
          type: string
          format: uuid
          description: Its id.
        version:
          type: integer
          format: int64
          minimum: 1
          description: The record's version after this.
    RefusalReason:
      type: string
      description: Which rule does not allow it.
      enum:
        - ownership
        - enrolment
        - permission
        - admission
        - statisticsMode
        - notAssigned
        - reviewedTheStudy
        - writerFloor
        - notYetAvailable
    Refused:
      type: object
      description: Not allowed. This is not allowed for this person or here; `detail` says why.
      required:
        - type
        - title
        - status
        - detail
        - outcome
        - retryable
        - reason
      properties:
        type:
          type: string
          const: urn:evidenced:problem:refused
          description: "`urn:evidenced:problem:<name>`; the page is `/problems/<name>`."
        title:
          type: string
          description: The outcome in a few words, the same every time.
        status:
          type: integer
          const: 409
          description: The HTTP status again.
        detail:
          type: string
          description: A sentence to show to the person.
        instance:
          type: string
          description: The request, for the operator's log.
        outcome:
          type: string
          const: Refused
          description: What happened. Decide by this.
        retryable:
          type: boolean
          const: false
          description: May the same request succeed later?
        commandId:
          type: string
          format: uuid
          description: The `Idempotency-Key`, where one was sent.
        reason:
          $ref: "#/components/schemas/RefusalReason"
        copyId:
          type: string
          format: uuid
          description: The conflict copy that holds the answers of a Save, unless the draft does.
      examples:
        - type: urn:evidenced:problem:refused
          title: Not allowed
          status: 409
          detail: Your roles in this project do not allow this.
          instance: urn:evidenced:request:0f8fad5b-d9cb-469f-a165-70867728950e
          outcome: Refused
          reason: permission
          retryable: false
          commandId: 4e5f6071-8293-44a5-b6c7-d8e9f0011223
    ReleaseClaimRequest:
      type: object
      description: Whose claim to release.
      required:
        - reviewerId
      properties:
        reviewerId:
          type: string
          format: uuid
          description: Who.
      additionalProperties: false
    ReleaseLockRequest:
      type: object
      description: The lock to release.
      required:
        - token
      properties:
        token:
          type: string
          maxLength: 51
          x-max-bytes: 51
          description: The lock's token.
      additionalProperties: false
    ReleasePlaceRequest:
      type: object
      description: Whose place is to be free again.
      required:
        - baseVersion
      properties:
        baseVersion:
          type: string
          format: uuid
          description: The `versionId` the changes were made from.
      additionalProperties: false
    RenewLockRequest:
      type: object
      description: The lock to renew.
      required:
        - token
      properties:
        token:
          type: string
          maxLength: 51
          x-max-bytes: 51
          description: The lock's token.
        leaseMs:
          type:
            - integer
            - "null"
          format: int64
          minimum: 100
          maximum: 600000
          description: "The new lease, from now. Default: as first requested."
      additionalProperties: false
    RetryableConflict:
      type: object
      description: Busy. Many people work on this at once; this one has not had its turn. The draft is safe.
      required:
        - type
        - title
        - status
        - detail
        - outcome
        - retryable
      properties:
        type:
          type: string
          const: urn:evidenced:problem:retryable-conflict
          description: "`urn:evidenced:problem:<name>`; the page is `/problems/<name>`."
        title:
          type: string
          description: The outcome in a few words, the same every time.
        status:
          type: integer
          const: 409
          description: The HTTP status again.
        detail:
          type: string
          description: A sentence to show to the person.
        instance:
          type: string
          description: The request, for the operator's log.
        outcome:
          type: string
          const: RetryableConflict
          description: What happened. Decide by this.
        retryable:
          type: boolean
          const: true
          description: May the same request succeed later?
        commandId:
          type: string
          format: uuid
          description: The `Idempotency-Key`, where one was sent.
      examples:
        - type: urn:evidenced:problem:retryable-conflict
          title: Busy
          status: 409
          detail: Busy, your draft is safe. Please try again.
          instance: urn:evidenced:request:0f8fad5b-d9cb-469f-a165-70867728950e
          outcome: RetryableConflict
          retryable: true
          commandId: 4e5f6071-8293-44a5-b6c7-d8e9f0011223
    Role:
      type: string
      description: "What a person may do: `admin` sets up, `reviewer` extracts, `reconciler` sees all reviewers' work,
        `queryReviewer` and `observer` read. A person may have several."
      enum:
        - admin
        - reviewer
        - reconciler
        - queryReviewer
        - observer
    RowReceipt:
      type: object
      description: What became of one row.
      required:
        - index
        - result
      properties:
        index:
          type: integer
          format: int64
          minimum: 0
          description: The row's place in the request, from 0.
        result:
          $ref: "#/components/schemas/RowResult"
          description: What became of the row.
        studyId:
          type: string
          format: uuid
          description: The study, when it was added or matched.
        code:
          $ref: "#/components/schemas/ErrorCode"
          description: Why the row was refused.
    RowResult:
      type: string
      description: What became of a row.
      enum:
        - added
        - matched
        - refused
        - removed
        - stayed
        - empty
    SaveRequest:
      type: object
      description: What changed since `baseVersion`.
      required:
        - stage
        - formVersion
        - baseVersion
        - draft
        - answers
      properties:
        stage:
          type: string
          format: uuid
          description: The stage the reviewer came by.
        formVersion:
          type: integer
          format: int64
          minimum: 1
          description: The published version the reviewer filled in.
        baseVersion:
          type:
            - string
            - "null"
          format: uuid
          description: The `versionId` the changes were made from; null for the first version.
        draft:
          $ref: "#/components/schemas/DraftBaseOrNull"
          description: The draft this was typed in. Null as long as nothing was autosaved.
        answers:
          type: array
          maxItems: 10000
          items:
            $ref: "#/components/schemas/AnswerChangeInput"
          description: Only what changed. One place at most once.
        withdrawn:
          type:
            - array
            - "null"
          maxItems: 10000
          items:
            $ref: "#/components/schemas/AnswerPlaceInput"
          description: Places whose answers are taken back; of an instance or an option of a split question, with all below it.
        exposures:
          type:
            - array
            - "null"
          maxItems: 2000
          items:
            type: string
            format: uuid
          description: Revisions of others the reviewer was shown since `baseVersion`. Recorded; what is no revision of this study
            is passed over. An empty list says that there were none.
      additionalProperties: false
    ScreeningEntryView:
      type: object
      description: The screening of a study under one profile, as last stored.
      required:
        - profileId
        - voteCount
        - own
      properties:
        profileId:
          type: string
          format: uuid
          description: The profile.
        voteCount:
          type: integer
          format: int64
          minimum: 0
          description: The votes that count.
        own:
          $ref: "#/components/schemas/VoteOrNull"
          description: The caller's vote.
        outcome:
          $ref: "#/components/schemas/ScreeningOutcome"
          description: For administrators and reconcilers.
    ScreeningOutcome:
      type: object
      description: The collective result of the votes that count.
      required:
        - profileVersion
        - candidateResult
        - finalResult
        - includes
        - excludes
        - needed
        - inputs
      properties:
        profileVersion:
          type: integer
          format: int64
          minimum: 1
          description: The version it was evaluated under.
        candidateResult:
          $ref: "#/components/schemas/ScreeningResult"
          description: What the votes alone give.
        finalResult:
          $ref: "#/components/schemas/ScreeningResult"
          description: The result after adjudication. Dependent stages use this.
        includes:
          type: integer
          format: int64
          minimum: 0
          description: Votes to include.
        excludes:
          type: integer
          format: int64
          minimum: 0
          description: Votes to exclude.
        needed:
          type: integer
          format: int64
          minimum: 0
          description: Votes the agreement mode needs in all.
        inputs:
          type: array
          maxItems: 200
          items:
            type: string
            format: uuid
          description: The ids of the votes, sorted.
        adjudicationId:
          type: string
          format: uuid
          description: The adjudication that applies to these votes.
    ScreeningPage:
      type: object
      description: One page of conflicts.
      required:
        - items
        - next
      properties:
        items:
          type: array
          maxItems: 500
          items:
            $ref: "#/components/schemas/ScreeningView"
          description: This page.
        next:
          type:
            - string
            - "null"
          maxLength: 2400
          x-max-bytes: 2400
          description: The `cursor` of the next page; null on the last.
    ScreeningResult:
      type: string
      description: "`Pending`: more votes are needed. `Conflict`: an adjudicator must decide."
      enum:
        - Pending
        - Included
        - Excluded
        - Conflict
    ScreeningView:
      type: object
      description: The screening of a study under one profile.
      required:
        - studyId
        - title
        - voteCount
        - updating
        - own
      properties:
        studyId:
          type: string
          format: uuid
          description: The study.
        title:
          type:
            - string
            - "null"
          maxLength: 20000
          x-max-bytes: 20000
          description: The title.
        voteCount:
          type: integer
          format: int64
          minimum: 0
          description: The votes that count.
        updating:
          type: boolean
          description: The stored outcome is being re-evaluated; the one shown is already current.
        own:
          $ref: "#/components/schemas/DecisionViewOrNull"
          description: The caller's vote.
        outcome:
          $ref: "#/components/schemas/ScreeningOutcome"
          description: For administrators and reconcilers.
        votes:
          type: array
          maxItems: 200
          items:
            $ref: "#/components/schemas/DecisionView"
          description: Shown with `outcome`.
        adjudication:
          $ref: "#/components/schemas/DecisionView"
          description: The latest one. It applies only if `outcome.adjudicationId` names it.
    SessionChangesView:
      type: object
      description: What one version changed.
      required:
        - versionId
        - baseVersionId
        - kind
        - stamp
        - changes
      properties:
        versionId:
          type: string
          format: uuid
          description: The version's id.
        baseVersionId:
          type:
            - string
            - "null"
          format: uuid
          description: The version it was made from; null for the first.
        kind:
          $ref: "#/components/schemas/VersionKind"
          description: Which command made it.
        stamp:
          type: string
          pattern: ^[0-9]{1,20}$
          description: When, in the order of everything written. A decimal number in a string.
        changes:
          type: array
          maxItems: 20000
          items:
            $ref: "#/components/schemas/AnswerChangeView"
          description: One entry for each place that differs.
    SessionReceipt:
      type: object
      description: The new version of the session.
      required:
        - commandId
        - stamp
        - sessionId
        - versionId
        - versionSeq
        - state
        - formVersion
        - studyVersion
        - draftEtag
        - answerCount
        - answers
      properties:
        commandId:
          type: string
          format: uuid
          description: The `Idempotency-Key` the command took effect under.
        stamp:
          type: string
          pattern: ^[0-9]{1,20}$
          description: When, in the order of everything written. A decimal number in a string.
        sessionId:
          type: string
          format: uuid
          description: The session's id.
        versionId:
          type: string
          format: uuid
          description: "The new version: the next `baseVersion`."
        versionSeq:
          type: integer
          format: int64
          minimum: 1
          description: Versions of this session so far.
        state:
          $ref: "#/components/schemas/SessionState"
          description: Where the work stands.
        formVersion:
          type: integer
          format: int64
          minimum: 1
          description: Which published version of the form, counted from 1.
        studyVersion:
          type: integer
          format: int64
          minimum: 1
          description: The study's version after this.
        draftEtag:
          type: integer
          format: int64
          minimum: 1
          description: The draft's etag now.
        answerCount:
          type: integer
          format: int64
          minimum: 0
          description: Answers of the version, kept ones included.
        answers:
          type: array
          maxItems: 10000
          items:
            $ref: "#/components/schemas/AnswerReceipt"
          description: The revision of each changed answer, in the request's order.
    SessionState:
      type: string
      description: Where a reviewer's work stands.
      enum:
        - savedIncomplete
        - completed
        - withdrawn
        - draft
    SessionStateOrNull:
      type:
        - string
        - "null"
      description: Where a reviewer's work stands.
      enum:
        - savedIncomplete
        - completed
        - withdrawn
        - draft
        - null
    SessionVersionPage:
      type: object
      description: One page of versions.
      required:
        - items
        - next
      properties:
        items:
          type: array
          maxItems: 500
          items:
            $ref: "#/components/schemas/SessionVersionRow"
          description: This page.
        next:
          type:
            - string
            - "null"
          maxLength: 200
          x-max-bytes: 200
          description: The `cursor` of the next page; null on the last.
    SessionVersionRow:
      type: object
      description: One version, without its answers.
      required:
        - versionId
        - versionSeq
        - kind
        - state
        - formVersion
        - commandId
        - stamp
        - savedAt
        - answerCount
        - changedCount
        - exposureClass
      properties:
        versionId:
          type: string
          format: uuid
          description: The version's id.
        versionSeq:
          type: integer
          format: int64
          minimum: 1
          description: Counted from 1.
        kind:
          $ref: "#/components/schemas/VersionKind"
          description: Which command made it.
        state:
          $ref: "#/components/schemas/SessionState"
          description: Where the session stands after it.
        formVersion:
          type: integer
          format: int64
          minimum: 1
          description: Which published version of the form, counted from 1.
        commandId:
          type: string
          format: uuid
          description: The `Idempotency-Key` the command took effect under.
        stamp:
          type: string
          pattern: ^[0-9]{1,20}$
          description: When, in the order of everything written. A decimal number in a string.
        savedAt:
          type: string
          format: date-time
          description: When it was saved.
        answerCount:
          type: integer
          format: int64
          minimum: 0
          description: Answers of the version, kept ones included.
        changedCount:
          type: integer
          format: int64
          minimum: 0
          description: Places that differ from the version it was made from.
        exposureClass:
          $ref: "#/components/schemas/ExposureClass"
          description: What the reviewer knew of others' answers when they saved.
    SessionVersionView:
      type: object
      description: One version, whole.
      required:
        - versionId
        - baseVersionId
        - versionSeq
        - kind
        - formVersion
        - commandId
        - stamp
        - savedAt
        - answers
      properties:
        versionId:
          type: string
          format: uuid
          description: The version's id.
        baseVersionId:
          type:
            - string
            - "null"
          format: uuid
          description: The version it was made from; null for the first.
        versionSeq:
          type: integer
          format: int64
          minimum: 1
          description: Counted from 1.
        kind:
          $ref: "#/components/schemas/VersionKind"
          description: Which command made it.
        formVersion:
          type: integer
          format: int64
          minimum: 1
          description: Which published version of the form, counted from 1.
        commandId:
          type: string
          format: uuid
          description: The `Idempotency-Key` the command took effect under.
        stamp:
          type: string
          pattern: ^[0-9]{1,20}$
          description: When, in the order of everything written. A decimal number in a string.
        savedAt:
          type: string
          format: date-time
          description: When it was saved.
        answers:
          type: array
          maxItems: 10000
          items:
            $ref: "#/components/schemas/AnswerView"
          description: All answers of the version.
    SessionView:
      type: object
      description: A session as it stands.
      required:
        - sessionId
        - studyId
        - formId
        - reviewerId
        - versionId
        - versionSeq
        - state
        - formVersion
        - stamp
        - exposureClass
        - draftEtag
        - answers
      properties:
        sessionId:
          type: string
          format: uuid
          description: The session's id.
        studyId:
          type: string
          format: uuid
          description: The study.
        formId:
          type: string
          format: uuid
          description: The form's id.
        reviewerId:
          type: string
          format: uuid
          description: Who.
        versionId:
          type:
            - string
            - "null"
          format: uuid
          description: "The newest version: the `baseVersion` of the next Save. Null before the first."
        versionSeq:
          type: integer
          format: int64
          minimum: 0
          description: Versions so far.
        state:
          $ref: "#/components/schemas/SessionStateOrNull"
          description: Null before the first version.
        formVersion:
          type:
            - integer
            - "null"
          format: int64
          minimum: 1
          description: The version of the form the newest version was made with; null before the first.
        stamp:
          type: string
          pattern: ^[0-9]{1,20}$
          description: When, in the order of everything written. A decimal number in a string.
        exposureClass:
          $ref: "#/components/schemas/ExposureClassOrNull"
          description: What the reviewer knew of others' answers at the newest version; null before the first.
        draftEtag:
          type:
            - integer
            - "null"
          format: int64
          minimum: 1
          description: The draft's etag; null when there is no draft.
        answers:
          type: array
          maxItems: 10000
          items:
            $ref: "#/components/schemas/AnswerView"
          description: All answers of the version.
    SetMemberRequest:
      type: object
      description: A person and all their roles.
      required:
        - investigatorId
        - roles
      properties:
        investigatorId:
          type: string
          format: uuid
          description: Who. Their id is in every place that names a person.
        roles:
          type: array
          maxItems: 5
          items:
            $ref: "#/components/schemas/Role"
          description: "All of them: what is not here is taken away. None: no member any more."
      additionalProperties: false
    SizeLimitExceeded:
      type: object
      description: Too large. There is more here than the service keeps in one place.
      required:
        - type
        - title
        - status
        - detail
        - outcome
        - retryable
      properties:
        type:
          type: string
          const: urn:evidenced:problem:size-limit-exceeded
          description: "`urn:evidenced:problem:<name>`; the page is `/problems/<name>`."
        title:
          type: string
          description: The outcome in a few words, the same every time.
        status:
          type: integer
          const: 409
          description: The HTTP status again.
        detail:
          type: string
          description: A sentence to show to the person.
        instance:
          type: string
          description: The request, for the operator's log.
        outcome:
          type: string
          const: SizeLimitExceeded
          description: What happened. Decide by this.
        retryable:
          type: boolean
          const: false
          description: May the same request succeed later?
        commandId:
          type: string
          format: uuid
          description: The `Idempotency-Key`, where one was sent.
        limit:
          type: string
          enum:
            - draftContent
            - draftCopies
            - sessions
          description: Which limit.
        etag:
          type: integer
          format: int64
          description: Of the draft's content as it is.
        writeSeq:
          type: integer
          format: int64
          description: The holder's last write.
        holder:
          type:
            - string
            - "null"
          format: uuid
          description: The tab that holds the draft.
        leaseGeneration:
          type: integer
          format: int64
          description: As it is; what TakeOverDraft names.
        leaseExpiresAt:
          type:
            - string
            - "null"
          format: date-time
          description: Until when it is held.
      examples:
        - type: urn:evidenced:problem:size-limit-exceeded
          title: Too large
          status: 409
          detail: This would be larger than a session may be.
          instance: urn:evidenced:request:0f8fad5b-d9cb-469f-a165-70867728950e
          outcome: SizeLimitExceeded
          retryable: false
          commandId: 4e5f6071-8293-44a5-b6c7-d8e9f0011223
    SlotKind:
      type: string
      description: What a claim holds a slot of.
      enum:
        - formSlot
        - profileSlot
    StageCompleted:
      type: object
      description: The stage is completed. This stage is closed. What was typed is kept.
      required:
        - type
        - title
        - status
        - detail
        - outcome
        - retryable
      properties:
        type:
          type: string
          const: urn:evidenced:problem:stage-completed
          description: "`urn:evidenced:problem:<name>`; the page is `/problems/<name>`."
        title:
          type: string
          description: The outcome in a few words, the same every time.
        status:
          type: integer
          const: 409
          description: The HTTP status again.
        detail:
          type: string
          description: A sentence to show to the person.
        instance:
          type: string
          description: The request, for the operator's log.
        outcome:
          type: string
          const: StageCompleted
          description: What happened. Decide by this.
        retryable:
          type: boolean
          const: false
          description: May the same request succeed later?
        commandId:
          type: string
          format: uuid
          description: The `Idempotency-Key`, where one was sent.
        copyId:
          type: string
          format: uuid
          description: The conflict copy that holds the answers of a Save, unless the draft does.
      examples:
        - type: urn:evidenced:problem:stage-completed
          title: The stage is completed
          status: 409
          detail: This stage is completed. Send the change as a change request. Your draft is kept.
          instance: urn:evidenced:request:0f8fad5b-d9cb-469f-a165-70867728950e
          outcome: StageCompleted
          retryable: false
          commandId: 4e5f6071-8293-44a5-b6c7-d8e9f0011223
    StagePage:
      type: object
      description: One page of stages.
      required:
        - items
        - next
      properties:
        items:
          type: array
          maxItems: 500
          items:
            $ref: "#/components/schemas/StageView"
          description: This page.
        next:
          type:
            - string
            - "null"
          maxLength: 1200
          x-max-bytes: 1200
          description: The `cursor` of the next page; null on the last.
    StageStatus:
      type: string
      description: Where a stage stands.
      enum:
        - Active
        - Completing
        - Completed
    StageView:
      type: object
      description: A stage with the settings in force.
      required:
        - id
        - name
        - version
        - status
        - settingsVersion
        - formId
        - sessionTimeoutMinutes
        - suspendedGraceMinutes
      properties:
        id:
          type: string
          format: uuid
          description: Its id.
        name:
          type: string
          maxLength: 400
          x-max-bytes: 400
          description: What people call it.
        version:
          type: integer
          format: int64
          minimum: 1
          description: Counted up with each change of the record.
        status:
          $ref: "#/components/schemas/StageStatus"
          description: Where the stage stands.
        settingsVersion:
          type: integer
          format: int64
          minimum: 1
          description: Which version of the settings is in force, counted from 1.
        formId:
          type:
            - string
            - "null"
          format: uuid
          description: "The form reviewers fill in here; null: none."
        sessionTimeoutMinutes:
          type: integer
          format: int64
          minimum: 0
          description: "Kept for a later version, without effect yet: a place is held until its reviewer withdraws or an
            administrator frees it. 120 unless given."
        suspendedGraceMinutes:
          type: integer
          format: int64
          minimum: 0
          description: Kept for a later version, without effect yet. 120 unless given.
        profileId:
          type: string
          format: uuid
          description: The screening profile that reviewers decide by here.
        requiresInclude:
          type: string
          format: uuid
          description: A screening profile. The stage holds only the studies whose final outcome under it is Included.
        maxUnfinishedStudies:
          type: integer
          format: int64
          minimum: 0
          maximum: 1000
          description: "How many unfinished studies one reviewer may hold in the stage. 0 or left out: no limit."
    StaleAnswer:
      type: object
      description: One answer that was changed elsewhere.
      required:
        - question
        - declared
        - current
      properties:
        question:
          type: string
          description: The question's id.
        path:
          type: array
          description: Where the answer stands, from the top. Left out at the top itself.
          items:
            $ref: "#/components/schemas/PathStep"
        declared:
          type: object
          description: What the request declared.
          required:
            - baseRevision
          properties:
            baseRevision:
              type:
                - string
                - "null"
              format: uuid
              description: The revision it was changed from; of a Fix, the one it was to move to.
            value:
              $ref: "#/components/schemas/AnswerValue"
            notes:
              type: string
              description: The remark beside it.
        current:
          type:
            - object
            - "null"
          description: What is there now; null when nothing is.
          required:
            - revision
            - value
          properties:
            revision:
              type: string
              format: uuid
              description: "Its revision: the `baseRevision` of the next try, or the `revision` of the next Fix."
            value:
              $ref: "#/components/schemas/AnswerValue"
            notes:
              type: string
              description: The remark beside it.
    StaleAutosave:
      type: object
      description: The session has moved on. The session was saved in another tab meanwhile. What was typed here is kept beside it.
      required:
        - type
        - title
        - status
        - detail
        - outcome
        - retryable
        - copyId
        - current
        - etag
      properties:
        type:
          type: string
          const: urn:evidenced:problem:stale-autosave
          description: "`urn:evidenced:problem:<name>`; the page is `/problems/<name>`."
        title:
          type: string
          description: The outcome in a few words, the same every time.
        status:
          type: integer
          const: 409
          description: The HTTP status again.
        detail:
          type: string
          description: A sentence to show to the person.
        instance:
          type: string
          description: The request, for the operator's log.
        outcome:
          type: string
          const: StaleAutosave
          description: What happened. Decide by this.
        retryable:
          type: boolean
          const: false
          description: May the same request succeed later?
        commandId:
          type: string
          format: uuid
          description: The `Idempotency-Key`, where one was sent.
        copyId:
          type:
            - string
            - "null"
          format: uuid
          description: "Where what was sent is kept. Null: nothing was kept; the client has it."
        etag:
          type: integer
          format: int64
          description: Of the draft's content as it is.
        writeSeq:
          type: integer
          format: int64
          description: The holder's last write.
        holder:
          type:
            - string
            - "null"
          format: uuid
          description: The tab that holds the draft.
        leaseGeneration:
          type: integer
          format: int64
          description: As it is; what TakeOverDraft names.
        leaseExpiresAt:
          type:
            - string
            - "null"
          format: date-time
          description: Until when it is held.
        current:
          type:
            - string
            - "null"
          format: uuid
          description: The session's version as it is now.
      examples:
        - type: urn:evidenced:problem:stale-autosave
          title: The session has moved on
          status: 409
          detail: A newer version of this session was saved. What you typed is kept beside it.
          instance: urn:evidenced:request:0f8fad5b-d9cb-469f-a165-70867728950e
          outcome: StaleAutosave
          retryable: false
          commandId: 4e5f6071-8293-44a5-b6c7-d8e9f0011223
          copyId: 0f1e2d3c-4b5a-8697-8879-6a5b4c3d2e1f
          current: d4e5f607-1829-8a3b-84d5-e6f708192a3b
          etag: 9
          writeSeq: 6
          leaseGeneration: 1
          holder: 5b8e6c1a-9d3f-4c27-8e41-0a6d2f7b9c13
          leaseExpiresAt: 2026-03-01T10:01:30.000Z
    StaleBase:
      type: object
      description: Something you built on has changed. Somebody, perhaps the same person in another tab, changed what this
        change was made from. Nothing was lost and nothing was written.
      required:
        - type
        - title
        - status
        - detail
        - outcome
        - retryable
        - base
      properties:
        type:
          type: string
          const: urn:evidenced:problem:stale-base
          description: "`urn:evidenced:problem:<name>`; the page is `/problems/<name>`."
        title:
          type: string
          description: The outcome in a few words, the same every time.
        status:
          type: integer
          const: 409
          description: The HTTP status again.
        detail:
          type: string
          description: A sentence to show to the person.
        instance:
          type: string
          description: The request, for the operator's log.
        outcome:
          type: string
          const: StaleBase
          description: What happened. Decide by this.
        retryable:
          type: boolean
          const: false
          description: May the same request succeed later?
        commandId:
          type: string
          format: uuid
          description: The `Idempotency-Key`, where one was sent.
        base:
          type: string
          enum:
            - session
            - decision
            - votes
            - profile
            - profileVersion
            - batchPlan
            - answers
            - formVersion
            - draft
            - draftSequence
            - draftLease
            - form
            - metadata
          description: Which base moved.
        declared:
          type:
            - string
            - integer
            - "null"
          description: "The base the request declared: an id, for `form`, `formVersion` and `metadata` a number. Null: none."
        current:
          type:
            - string
            - integer
            - "null"
          description: "The base as it is now. Null: there is none."
        answers:
          type: array
          description: With base `answers`, both values of each answer in the way.
          items:
            $ref: "#/components/schemas/StaleAnswer"
        copyId:
          type:
            - string
            - "null"
          format: uuid
          description: "Where what was sent is kept. Null: nothing was kept; the client has it."
        etag:
          type: integer
          format: int64
          description: Of the draft's content as it is.
        writeSeq:
          type: integer
          format: int64
          description: The holder's last write.
        holder:
          type:
            - string
            - "null"
          format: uuid
          description: The tab that holds the draft.
        leaseGeneration:
          type: integer
          format: int64
          description: As it is; what TakeOverDraft names.
        leaseExpiresAt:
          type:
            - string
            - "null"
          format: date-time
          description: Until when it is held.
      examples:
        - type: urn:evidenced:problem:stale-base
          title: Something you built on has changed
          status: 409
          detail: What your change was based on has changed since you loaded it. Your draft is kept; compare the two and save
            again.
          instance: urn:evidenced:request:0f8fad5b-d9cb-469f-a165-70867728950e
          outcome: StaleBase
          retryable: false
          commandId: 4e5f6071-8293-44a5-b6c7-d8e9f0011223
          base: session
          declared: b2c3d4e5-f607-8819-a2b3-c4d5e6f70819
          current: d4e5f607-1829-8a3b-84d5-e6f708192a3b
    Standing:
      type: string
      description: "What a reviewer's entry counts for: `qualifying` fills the target."
      enum:
        - qualifying
        - needsUpdating
        - pinnedOlderCounted
        - pinnedOlderNotCounted
        - notApplicable
    StepLocked:
      type: object
      description: Not open yet. This study is not so far yet.
      required:
        - type
        - title
        - status
        - detail
        - outcome
        - retryable
      properties:
        type:
          type: string
          const: urn:evidenced:problem:step-locked
          description: "`urn:evidenced:problem:<name>`; the page is `/problems/<name>`."
        title:
          type: string
          description: The outcome in a few words, the same every time.
        status:
          type: integer
          const: 409
          description: The HTTP status again.
        detail:
          type: string
          description: A sentence to show to the person.
        instance:
          type: string
          description: The request, for the operator's log.
        outcome:
          type: string
          const: StepLocked
          description: What happened. Decide by this.
        retryable:
          type: boolean
          const: false
          description: May the same request succeed later?
        commandId:
          type: string
          format: uuid
          description: The `Idempotency-Key`, where one was sent.
        copyId:
          type: string
          format: uuid
          description: The conflict copy that holds the answers of a Save, unless the draft does.
      examples:
        - type: urn:evidenced:problem:step-locked
          title: Not open yet
          status: 409
          detail: This study has not passed the step this one depends on.
          instance: urn:evidenced:request:0f8fad5b-d9cb-469f-a165-70867728950e
          outcome: StepLocked
          retryable: false
          commandId: 4e5f6071-8293-44a5-b6c7-d8e9f0011223
    StoreCorrupt:
      type: object
      description: A stored record cannot be read. A record is damaged. Nothing was changed.
      required:
        - type
        - title
        - status
        - detail
        - outcome
        - retryable
      properties:
        type:
          type: string
          const: urn:evidenced:problem:store-corrupt
          description: "`urn:evidenced:problem:<name>`; the page is `/problems/<name>`."
        title:
          type: string
          description: The outcome in a few words, the same every time.
        status:
          type: integer
          const: 503
          description: The HTTP status again.
        detail:
          type: string
          description: A sentence to show to the person.
        instance:
          type: string
          description: The request, for the operator's log.
        outcome:
          type: string
          const: StoreCorrupt
          description: What happened. Decide by this.
        retryable:
          type: boolean
          const: false
          description: May the same request succeed later?
        commandId:
          type: string
          format: uuid
          description: The `Idempotency-Key`, where one was sent.
      examples:
        - type: urn:evidenced:problem:store-corrupt
          title: A stored record cannot be read
          status: 503
          detail: A stored record is not what was written. Nothing was changed; an operator has to look at it.
          instance: urn:evidenced:request:0f8fad5b-d9cb-469f-a165-70867728950e
          outcome: StoreCorrupt
          retryable: false
    StoreFull:
      type: object
      description: The store is full. The service has no room left to save. The draft is safe.
      required:
        - type
        - title
        - status
        - detail
        - outcome
        - retryable
      properties:
        type:
          type: string
          const: urn:evidenced:problem:store-full
          description: "`urn:evidenced:problem:<name>`; the page is `/problems/<name>`."
        title:
          type: string
          description: The outcome in a few words, the same every time.
        status:
          type: integer
          const: 503
          description: The HTTP status again.
        detail:
          type: string
          description: A sentence to show to the person.
        instance:
          type: string
          description: The request, for the operator's log.
        outcome:
          type: string
          const: StoreFull
          description: What happened. Decide by this.
        retryable:
          type: boolean
          const: true
          description: May the same request succeed later?
        commandId:
          type: string
          format: uuid
          description: The `Idempotency-Key`, where one was sent.
      examples:
        - type: urn:evidenced:problem:store-full
          title: The store is full
          status: 503
          detail: The store has no space left. Nothing was changed; your draft is safe.
          instance: urn:evidenced:request:0f8fad5b-d9cb-469f-a165-70867728950e
          outcome: StoreFull
          retryable: true
    StoreUnavailable:
      type: object
      description: The store is unavailable. The service cannot reach its records right now. The draft is safe.
      required:
        - type
        - title
        - status
        - detail
        - outcome
        - retryable
      properties:
        type:
          type: string
          const: urn:evidenced:problem:store-unavailable
          description: "`urn:evidenced:problem:<name>`; the page is `/problems/<name>`."
        title:
          type: string
          description: The outcome in a few words, the same every time.
        status:
          type: integer
          const: 503
          description: The HTTP status again.
        detail:
          type: string
          description: A sentence to show to the person.
        instance:
          type: string
          description: The request, for the operator's log.
        outcome:
          type: string
          const: StoreUnavailable
          description: What happened. Decide by this.
        retryable:
          type: boolean
          const: true
          description: May the same request succeed later?
        commandId:
          type: string
          format: uuid
          description: The `Idempotency-Key`, where one was sent.
      examples:
        - type: urn:evidenced:problem:store-unavailable
          title: The store is unavailable
          status: 503
          detail: The store cannot be reached right now. Nothing was changed; your draft is safe.
          instance: urn:evidenced:request:0f8fad5b-d9cb-469f-a165-70867728950e
          outcome: StoreUnavailable
          retryable: true
    StudyLabel:
      type: object
      description: What a column of the imported file said of the study.
      required:
        - name
        - value
      properties:
        name:
          type: string
          maxLength: 400
          x-max-bytes: 400
          description: The column.
        value:
          type: string
          maxLength: 400
          x-max-bytes: 400
          description: What it said.
    StudyPage:
      type: object
      description: One page of studies.
      required:
        - items
        - next
      properties:
        items:
          type: array
          maxItems: 500
          items:
            $ref: "#/components/schemas/StudyView"
          description: This page.
        next:
          type:
            - string
            - "null"
          maxLength: 200
          x-max-bytes: 200
          description: The `cursor` of the next page; null on the last.
    StudyReceipt:
      type: object
      description: The study after this.
      required:
        - commandId
        - stamp
        - id
        - version
        - metadataVersion
      properties:
        commandId:
          type: string
          format: uuid
          description: The `Idempotency-Key` the command took effect under.
        stamp:
          type: string
          pattern: ^[0-9]{1,20}$
          description: When, in the order of everything written. A decimal number in a string.
        id:
          type: string
          format: uuid
          description: Its id.
        version:
          type: integer
          format: int64
          minimum: 1
          description: The study's version after this.
        metadataVersion:
          type: integer
          format: int64
          minimum: 0
          description: How often its fields were corrected.
    StudyRow:
      type: object
      description: One study as a source lists it. A title or an identifier is needed.
      properties:
        title:
          type: string
          maxLength: 20000
          x-max-bytes: 20000
          description: The title.
        abstract:
          type: string
          maxLength: 60000
          x-max-bytes: 60000
          description: The abstract.
        authors:
          type: string
          maxLength: 20000
          x-max-bytes: 20000
          description: Free text, as the source gives it.
        year:
          type: integer
          format: int64
          minimum: 1
          maximum: 9999
          description: Of publication.
        journal:
          type: string
          maxLength: 400
          x-max-bytes: 400
          description: Where it appeared.
        customId:
          type: string
          maxLength: 400
          x-max-bytes: 400
          description: The project's own identifier, unique in it.
        doi:
          type: string
          maxLength: 400
          x-max-bytes: 400
          description: The DOI, normalised in what is read, in any of its spellings in what is sent.
        pmid:
          type: string
          maxLength: 200
          x-max-bytes: 200
          description: The PubMed id.
        openAlexId:
          type: string
          maxLength: 200
          x-max-bytes: 200
          description: The OpenAlex id.
        url:
          type: string
          maxLength: 4000
          x-max-bytes: 4000
          description: Where it can be found.
        pdfRelativePath:
          type: string
          maxLength: 1000
          x-max-bytes: 1000
          description: Where the full text lies, relative to the project's library.
        volume:
          type: string
          maxLength: 400
          x-max-bytes: 400
          description: The journal's volume.
        issue:
          type: string
          maxLength: 400
          x-max-bytes: 400
          description: The journal's issue.
        pages:
          type: string
          maxLength: 400
          x-max-bytes: 400
          description: The page range or article number.
        keywords:
          type: string
          maxLength: 20000
          x-max-bytes: 20000
          description: Keywords, separated by semicolons.
    StudyRowInput:
      type: object
      description: One study as a source lists it. A title or an identifier is needed.
      properties:
        title:
          type:
            - string
            - "null"
          maxLength: 20000
          x-max-bytes: 20000
          description: The title.
        abstract:
          type:
            - string
            - "null"
          maxLength: 60000
          x-max-bytes: 60000
          description: The abstract.
        authors:
          type:
            - string
            - "null"
          maxLength: 20000
          x-max-bytes: 20000
          description: Free text, as the source gives it.
        year:
          type:
            - integer
            - "null"
          format: int64
          minimum: 1
          maximum: 9999
          description: Of publication.
        journal:
          type:
            - string
            - "null"
          maxLength: 400
          x-max-bytes: 400
          description: Where it appeared.
        customId:
          type:
            - string
            - "null"
          maxLength: 400
          x-max-bytes: 400
          description: The project's own identifier, unique in it.
        doi:
          type:
            - string
            - "null"
          maxLength: 400
          x-max-bytes: 400
          description: The DOI, normalised in what is read, in any of its spellings in what is sent.
        pmid:
          type:
            - string
            - "null"
          maxLength: 200
          x-max-bytes: 200
          description: The PubMed id.
        openAlexId:
          type:
            - string
            - "null"
          maxLength: 200
          x-max-bytes: 200
          description: The OpenAlex id.
        url:
          type:
            - string
            - "null"
          maxLength: 4000
          x-max-bytes: 4000
          description: Where it can be found.
        pdfRelativePath:
          type:
            - string
            - "null"
          maxLength: 1000
          x-max-bytes: 1000
          description: Where the full text lies, relative to the project's library.
        volume:
          type:
            - string
            - "null"
          maxLength: 400
          x-max-bytes: 400
          description: The journal's volume.
        issue:
          type:
            - string
            - "null"
          maxLength: 400
          x-max-bytes: 400
          description: The journal's issue.
        pages:
          type:
            - string
            - "null"
          maxLength: 400
          x-max-bytes: 400
          description: The page range or article number.
        keywords:
          type:
            - string
            - "null"
          maxLength: 20000
          x-max-bytes: 20000
          description: Keywords, separated by semicolons.
      additionalProperties: false
    StudyView:
      type: object
      description: A study.
      required:
        - id
        - version
        - stamp
        - title
        - metadataVersion
        - forms
      properties:
        id:
          type: string
          format: uuid
          description: Its id.
        version:
          type: integer
          format: int64
          minimum: 1
          description: Counted up with each change of the record.
        stamp:
          type: string
          pattern: ^[0-9]{1,20}$
          description: When, in the order of everything written. A decimal number in a string.
        title:
          type:
            - string
            - "null"
          maxLength: 20000
          x-max-bytes: 20000
          description: The title; null when only an identifier is known.
        abstract:
          type: string
          maxLength: 60000
          x-max-bytes: 60000
          description: The abstract.
        authors:
          type: string
          maxLength: 20000
          x-max-bytes: 20000
          description: Free text, as the source gives it.
        year:
          type: integer
          format: int64
          minimum: 0
          maximum: 9999
          description: Of publication.
        journal:
          type: string
          maxLength: 400
          x-max-bytes: 400
          description: Where it appeared.
        customId:
          type: string
          maxLength: 400
          x-max-bytes: 400
          description: The project's own identifier, unique in it.
        doi:
          type: string
          maxLength: 400
          x-max-bytes: 400
          description: The DOI, normalised in what is read, in any of its spellings in what is sent.
        pmid:
          type: string
          maxLength: 40
          x-max-bytes: 40
          description: The PubMed id.
        openAlexId:
          type: string
          maxLength: 80
          x-max-bytes: 80
          description: The OpenAlex id.
        url:
          type: string
          maxLength: 4000
          x-max-bytes: 4000
          description: Where it can be found.
        pdfRelativePath:
          type: string
          maxLength: 1000
          x-max-bytes: 1000
          description: Where the full text lies, relative to the project's library.
        volume:
          type: string
          maxLength: 400
          x-max-bytes: 400
          description: The journal's volume.
        issue:
          type: string
          maxLength: 400
          x-max-bytes: 400
          description: The journal's issue.
        pages:
          type: string
          maxLength: 400
          x-max-bytes: 400
          description: The page range or article number.
        keywords:
          type: string
          maxLength: 20000
          x-max-bytes: 20000
          description: Keywords, separated by semicolons.
        labels:
          type: array
          maxItems: 50
          items:
            $ref: "#/components/schemas/StudyLabel"
          description: Columns of the file it came from, carried along unread.
        metadataVersion:
          type: integer
          format: int64
          minimum: 0
          description: How often its fields were corrected.
        forms:
          type: array
          maxItems: 64
          items:
            $ref: "#/components/schemas/FormEntryView"
          description: One entry for each form somebody worked on.
        screening:
          type: array
          maxItems: 64
          items:
            $ref: "#/components/schemas/ScreeningEntryView"
          description: One entry for each profile under which somebody has voted.
        presence:
          $ref: "#/components/schemas/PresenceView"
          description: Who is on the study now. Left out when nobody is.
    TakeOverDraftRequest:
      type: object
      description: Which tab takes over, and what it saw.
      required:
        - holder
        - leaseGeneration
      properties:
        holder:
          type: string
          format: uuid
          description: Which tab holds the draft.
        leaseGeneration:
          type: integer
          format: int64
          minimum: 0
          description: As the person saw it.
      additionalProperties: false
    Unauthenticated:
      type: object
      description: Sign in first. The person has to sign in again.
      required:
        - type
        - title
        - status
        - detail
        - outcome
        - retryable
      properties:
        type:
          type: string
          const: urn:evidenced:problem:unauthenticated
          description: "`urn:evidenced:problem:<name>`; the page is `/problems/<name>`."
        title:
          type: string
          description: The outcome in a few words, the same every time.
        status:
          type: integer
          const: 401
          description: The HTTP status again.
        detail:
          type: string
          description: A sentence to show to the person.
        instance:
          type: string
          description: The request, for the operator's log.
        outcome:
          type: string
          const: Unauthenticated
          description: What happened. Decide by this.
        retryable:
          type: boolean
          const: false
          description: May the same request succeed later?
        commandId:
          type: string
          format: uuid
          description: The `Idempotency-Key`, where one was sent.
      examples:
        - type: urn:evidenced:problem:unauthenticated
          title: Sign in first
          status: 401
          detail: A valid bearer token is needed.
          instance: urn:evidenced:request:0f8fad5b-d9cb-469f-a165-70867728950e
          outcome: Unauthenticated
          retryable: false
    UnsupportedMediaType:
      type: object
      description: Unsupported media type. A fault of the client, not of the person.
      required:
        - type
        - title
        - status
        - detail
        - outcome
        - retryable
      properties:
        type:
          type: string
          const: urn:evidenced:problem:unsupported-media-type
          description: "`urn:evidenced:problem:<name>`; the page is `/problems/<name>`."
        title:
          type: string
          description: The outcome in a few words, the same every time.
        status:
          type: integer
          const: 415
          description: The HTTP status again.
        detail:
          type: string
          description: A sentence to show to the person.
        instance:
          type: string
          description: The request, for the operator's log.
        outcome:
          type: string
          const: UnsupportedMediaType
          description: What happened. Decide by this.
        retryable:
          type: boolean
          const: false
          description: May the same request succeed later?
        commandId:
          type: string
          format: uuid
          description: The `Idempotency-Key`, where one was sent.
      examples:
        - type: urn:evidenced:problem:unsupported-media-type
          title: Unsupported media type
          status: 415
          detail: This resource takes application/json, without a Content-Encoding.
          instance: urn:evidenced:request:0f8fad5b-d9cb-469f-a165-70867728950e
          outcome: UnsupportedMediaType
          retryable: false
    UpgradeRequest:
      type: object
      description: Which published version the session goes to.
      required:
        - stage
        - baseVersion
        - draft
        - formVersion
      properties:
        stage:
          type: string
          format: uuid
          description: The stage the reviewer came by.
        baseVersion:
          type: string
          format: uuid
          description: The `versionId` the changes were made from.
        draft:
          $ref: "#/components/schemas/DraftBaseOrNull"
          description: The draft that was typed beside it. Null as long as nothing was autosaved.
        formVersion:
          type: integer
          format: int64
          minimum: 1
          description: The published version, as the person was shown it.
        exposures:
          type:
            - array
            - "null"
          maxItems: 2000
          items:
            type: string
            format: uuid
          description: Revisions of others the reviewer was shown since `baseVersion`. Recorded; what is no revision of this study
            is passed over. An empty list says that there were none.
      additionalProperties: false
    ValidationError:
      type: object
      description: One thing that is wrong.
      required:
        - pointer
        - code
        - message
      properties:
        pointer:
          type: string
          description: A JSON pointer into the request's body; empty when the whole is meant.
        code:
          $ref: "#/components/schemas/ErrorCode"
        message:
          type: string
          description: A sentence to show to the person.
        question:
          type:
            - string
            - "null"
          description: The question's id.
        path:
          type: array
          description: Where the answer stands, from the top.
          items:
            $ref: "#/components/schemas/PathStep"
        rule:
          type: string
          description: Which property of the question it breaks.
        expected:
          type:
            - string
            - "null"
          description: What the rule asks for.
        found:
          type:
            - string
            - "null"
          description: What is there, at most 200 bytes of it.
        row:
          type: integer
          description: "In a file: the row, as a person finds it; in RIS the line the record begins on."
        column:
          type: string
          description: "In a file: the column, or the tag, as it is spelt there."
        candidates:
          type: string
          description: "With `ambiguousDelimiter`: the characters that would do."
        studyId:
          type: string
          format: uuid
          description: "With `heldByAnotherStudy`: which study."
    ValidationFailed:
      type: object
      description: Some answers need attention. Some places need attention; nothing was saved.
      required:
        - type
        - title
        - status
        - detail
        - outcome
        - retryable
        - errorCount
        - errors
      properties:
        type:
          type: string
          const: urn:evidenced:problem:validation-failed
          description: "`urn:evidenced:problem:<name>`; the page is `/problems/<name>`."
        title:
          type: string
          description: The outcome in a few words, the same every time.
        status:
          type: integer
          const: 409
          description: The HTTP status again.
        detail:
          type: string
          description: A sentence to show to the person.
        instance:
          type: string
          description: The request, for the operator's log.
        outcome:
          type: string
          const: ValidationFailed
          description: What happened. Decide by this.
        retryable:
          type: boolean
          const: false
          description: May the same request succeed later?
        commandId:
          type: string
          format: uuid
          description: The `Idempotency-Key`, where one was sent.
        skippable:
          type: boolean
          description: "Of a file: only some records are refused, and `skipRefused` would import the others."
        errorCount:
          type: integer
          minimum: 1
          description: How many there are; `errors` has at most 1,000.
        errors:
          type: array
          description: One for each place.
          minItems: 1
          maxItems: 1000
          items:
            $ref: "#/components/schemas/ValidationError"
      examples:
        - type: urn:evidenced:problem:validation-failed
          title: Some answers need attention
          status: 409
          detail: "Nothing was saved: see `errors` for each place and what was expected."
          instance: urn:evidenced:request:0f8fad5b-d9cb-469f-a165-70867728950e
          outcome: ValidationFailed
          retryable: false
          commandId: 4e5f6071-8293-44a5-b6c7-d8e9f0011223
          errorCount: 1
          errors:
            - pointer: ""
              code: required
              message: This question must be answered.
              question: blinding
              path: []
              rule: required
              expected: null
              found: null
    Verdict:
      type: string
      description: A screening decision.
      enum:
        - include
        - exclude
    VerificationLine:
      type: object
      description: A finding, or, the last line, the summary.
      properties:
        check:
          $ref: "#/components/schemas/IntegrityCheck"
          description: What was looked at.
        record:
          type: string
          maxLength: 60
          x-max-bytes: 60
          description: What kind of record.
        id:
          type: string
          format: uuid
          description: The record's id.
        expected:
          type: string
          maxLength: 200
          x-max-bytes: 200
          description: What should be there.
        found:
          type: string
          maxLength: 200
          x-max-bytes: 200
          description: What is there.
        summary:
          $ref: "#/components/schemas/VerificationSummary"
          description: What was looked at; the last line has it.
    VerificationSummary:
      type: object
      description: What was looked at, and how much did not fit.
      required:
        - forms
        - stages
        - studies
        - identities
        - sessions
        - versions
        - revisions
        - exposures
        - operations
        - findings
        - shown
      properties:
        forms:
          type: integer
          format: int64
          minimum: 0
          description: Forms.
        stages:
          type: integer
          format: int64
          minimum: 0
          description: Stages.
        studies:
          type: integer
          format: int64
          minimum: 0
          description: Studies that are listed.
        identities:
          type: integer
          format: int64
          minimum: 0
          description: Identifiers of studies.
        sessions:
          type: integer
          format: int64
          minimum: 0
          description: Sessions.
        versions:
          type: integer
          format: int64
          minimum: 0
          description: Versions of sessions.
        revisions:
          type: integer
          format: int64
          minimum: 0
          description: Answers, each time one was changed.
        exposures:
          type: integer
          format: int64
          minimum: 0
          description: Revisions of others the reviewer was shown since `baseVersion`. Recorded; what is no revision of this study
            is passed over. An empty list says that there were none.
        operations:
          type: integer
          format: int64
          minimum: 0
          description: Imports and their undoing.
        findings:
          type: integer
          format: int64
          minimum: 0
          description: Things that do not fit, shown or not.
        shown:
          type: integer
          format: int64
          minimum: 0
          maximum: 1000
          description: How many of them were shown.
    VersionKind:
      type: string
      description: Which command made a version.
      enum:
        - Save
        - Complete
        - Fix
        - Withdraw
        - Upgrade
    VoteOrNull:
      type:
        - object
        - "null"
      description: A reviewer's current decision.
      required:
        - reviewerId
        - decisionId
        - decision
        - profileVersion
      properties:
        reviewerId:
          type: string
          format: uuid
          description: Who.
        decisionId:
          type: string
          format: uuid
          description: The `baseDecision` of a correction.
        decision:
          $ref: "#/components/schemas/Verdict"
          description: Include or exclude.
        reason:
          type: string
          maxLength: 100
          x-max-bytes: 100
          description: The id of the primary exclusion reason.
        profileVersion:
          type: integer
          format: int64
          minimum: 1
          description: The version it was made under.
    WithdrawRequest:
      type: object
      description: Which version is withdrawn.
      required:
        - stage
        - baseVersion
        - draft
      properties:
        stage:
          type: string
          format: uuid
          description: The stage the reviewer came by.
        baseVersion:
          type: string
          format: uuid
          description: The `versionId` the changes were made from.
        draft:
          $ref: "#/components/schemas/DraftBaseOrNull"
          description: The draft this was typed in. Null when nothing was autosaved.
        exposures:
          type:
            - array
            - "null"
          maxItems: 2000
          items:
            type: string
            format: uuid
          description: Revisions of others the reviewer was shown since `baseVersion`. Recorded; what is no revision of this study
            is passed over. An empty list says that there were none.
      additionalProperties: false
    WorkPage:
      type: object
      description: One page of the caller's work.
      required:
        - items
        - next
        - claims
      properties:
        items:
          type: array
          maxItems: 500
          items:
            $ref: "#/components/schemas/WorkView"
          description: This page.
        next:
          type:
            - string
            - "null"
          maxLength: 2400
          x-max-bytes: 2400
          description: The `cursor` of the next page; null on the last.
        claims:
          type: array
          maxItems: 100
          items:
            $ref: "#/components/schemas/ClaimedStudyView"
          description: The studies the caller has claimed; on the first page only.
    WorkView:
      type: object
      description: One of the caller's sessions that needs attention.
      required:
        - studyId
        - title
        - formId
        - stageId
        - state
        - hasDraft
        - needsUpdating
      properties:
        studyId:
          type: string
          format: uuid
          description: The study.
        title:
          type:
            - string
            - "null"
          maxLength: 20000
          x-max-bytes: 20000
          description: The title.
        formId:
          type: string
          format: uuid
          description: The form's id.
        stageId:
          type: string
          format: uuid
          description: The stage it was last worked on through.
        state:
          $ref: "#/components/schemas/SessionState"
          description: Where the work stands.
        hasDraft:
          type: boolean
          description: It has unsaved answers.
        needsUpdating:
          type: boolean
          description: A publication requires it to be updated.
  parameters:
    Copy:
      name: copy
      in: path
      required: true
      description: The copy's id.
      schema:
        type: string
        format: uuid
    Cursor:
      name: cursor
      in: query
      description: The `next` of the page before. Opaque.
      schema:
        type: string
    Delimiter:
      name: delimiter
      in: query
      description: What separates the cells of a `text/csv` file. Needed only when its first row leaves several possible.
      schema:
        type: string
        enum:
          - comma
          - semicolon
          - tab
    DryRun:
      name: dryRun
      in: query
      description: "`true`: all is read and judged, and nothing is added."
      schema:
        type: boolean
        default: false
    Form:
      name: form
      in: path
      required: true
      description: The form's id.
      schema:
        type: string
        format: uuid
    IdempotencyKey:
      name: Idempotency-Key
      in: header
      required: true
      schema:
        type: string
        format: uuid
      description: "A UUID the client makes up, of any version but 8: new for each command, the same when a command is sent again."
      example: 4e5f6071-8293-44a5-b6c7-d8e9f0011223
    IfMatch:
      name: If-Match
      in: header
      schema:
        type: string
      description: "The `ETag` of what is to be changed, as the client last saw it: 412 when it is another one by now. At most
        1 KiB, once."
      example: '"7"'
    IfNoneMatch:
      name: If-None-Match
      in: header
      schema:
        type: string
      description: "The `ETag` of what the client has: a 304 says that it is still so."
    IfNoneThere:
      name: If-None-Match
      in: header
      schema:
        type: string
      description: "`*`: only when there is none yet; 412 when there is. One of this and `If-Match` is needed, else 428."
      example: "*"
    Investigator:
      name: investigator
      in: path
      required: true
      description: The reviewer's id, as `reviewerId` has it.
      schema:
        type: string
        format: uuid
    Label:
      name: label
      in: query
      description: The name of a column to keep beside each study, as it stands there. May be given several times.
      schema:
        type: array
        maxItems: 50
        items:
          type: string
          maxLength: 400
          x-max-bytes: 400
          minLength: 1
    Limit:
      name: limit
      in: query
      description: The most items on the page.
      schema:
        type: integer
        minimum: 1
        maximum: 500
        default: 100
    LockToken:
      name: Lock-Token
      in: header
      schema:
        type: string
      description: Commit only while this token holds the study's lock; otherwise `LockNotHeld`.
    Operation:
      name: operation
      in: path
      required: true
      description: The operation's id.
      schema:
        type: string
        format: uuid
    PoolStage:
      name: stage
      in: query
      description: Only studies of this stage's pool. Goes with `state`.
      schema:
        type: string
        format: uuid
    PoolState:
      name: state
      in: query
      description: Only studies in this state there. Goes with `stage`.
      schema:
        $ref: "#/components/schemas/PoolState"
    Prefer:
      name: Prefer
      in: header
      schema:
        type: string
      description: "`wait=N`: the answer may take up to N seconds (at most 30), and is that of the finished work when it is
        done by then. Anything else is ignored."
      example: wait=10
    Profile:
      name: profile
      in: path
      required: true
      description: The screening profile's id.
      schema:
        type: string
        format: uuid
    Project:
      name: project
      in: path
      required: true
      description: The project's id.
      schema:
        type: string
        format: uuid
    Result:
      name: result
      in: query
      description: "Only rows of this result. Left out: those that did not go as the file said: refused, matched, stayed, empty."
      schema:
        $ref: "#/components/schemas/RowResult"
    Session:
      name: session
      in: path
      required: true
      description: The session's id.
      schema:
        type: string
        format: uuid
    SkipRefused:
      name: skipRefused
      in: query
      description: "`true`: what is refused is left out and listed; else one refused row refuses all."
      schema:
        type: boolean
        default: false
    Source:
      name: source
      in: query
      description: "Where the file comes from, as `Embase, 2026-03-01`. The operation keeps it beside its counts: how many
        records each database gave, and how many of them were there already."
      schema:
        type: string
    Spreadsheet:
      name: spreadsheet
      in: query
      description: "`safe`, the default, puts an apostrophe before text that a spreadsheet would run as a formula. `raw`
        writes all text unchanged."
      schema:
        type: string
        enum:
          - safe
          - raw
    Stage:
      name: stage
      in: path
      required: true
      description: The stage's id.
      schema:
        type: string
        format: uuid
    Study:
      name: study
      in: path
      required: true
      description: The study's id.
      schema:
        type: string
        format: uuid
    Version:
      name: version
      in: path
      required: true
      description: The version's id.
      schema:
        type: string
        format: uuid
  responses:
    BodyTooLarge:
      description: The body is too large.
      headers:
        X-Request-Id:
          $ref: "#/components/headers/RequestId"
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/BodyTooLarge"
    Busy:
      description: Too many requests.
      headers:
        X-Request-Id:
          $ref: "#/components/headers/RequestId"
        Retry-After:
          $ref: "#/components/headers/RetryAfter"
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Busy"
    LockHeld:
      description: The study is locked.
      headers:
        X-Request-Id:
          $ref: "#/components/headers/RequestId"
        Retry-After:
          $ref: "#/components/headers/RetryAfter"
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/LockHeld"
    Malformed:
      description: The request is malformed.
      headers:
        X-Request-Id:
          $ref: "#/components/headers/RequestId"
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Malformed"
    NotFound:
      description: Not found.
      headers:
        X-Request-Id:
          $ref: "#/components/headers/RequestId"
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/NotFound"
    NotModified:
      description: It is what the client has.
      headers:
        ETag:
          $ref: "#/components/headers/ETag"
        X-Request-Id:
          $ref: "#/components/headers/RequestId"
    PreconditionFailed:
      description: It has changed.
      headers:
        X-Request-Id:
          $ref: "#/components/headers/RequestId"
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/PreconditionFailed"
    PreconditionRequired:
      description: A precondition is needed.
      headers:
        X-Request-Id:
          $ref: "#/components/headers/RequestId"
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/PreconditionRequired"
    Transport:
      description: |-
        - `MethodNotAllowed`: Method not allowed.
        - `LengthRequired`: Length required.
        - `PathTooLong`: The path is too long.
        - `HeadersTooLarge`: The headers are too large.
        - `NotImplemented`: Not implemented.
      headers:
        X-Request-Id:
          $ref: "#/components/headers/RequestId"
        Allow:
          $ref: "#/components/headers/Allow"
      content:
        application/problem+json:
          schema:
            oneOf:
              - $ref: "#/components/schemas/MethodNotAllowed"
              - $ref: "#/components/schemas/LengthRequired"
              - $ref: "#/components/schemas/PathTooLong"
              - $ref: "#/components/schemas/HeadersTooLarge"
              - $ref: "#/components/schemas/NotImplemented"
            discriminator:
              propertyName: outcome
              mapping:
                MethodNotAllowed: "#/components/schemas/MethodNotAllowed"
                LengthRequired: "#/components/schemas/LengthRequired"
                PathTooLong: "#/components/schemas/PathTooLong"
                HeadersTooLarge: "#/components/schemas/HeadersTooLarge"
                NotImplemented: "#/components/schemas/NotImplemented"
    Unauthenticated:
      description: Sign in first.
      headers:
        X-Request-Id:
          $ref: "#/components/headers/RequestId"
        WWW-Authenticate:
          $ref: "#/components/headers/WwwAuthenticate"
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/Unauthenticated"
    UnavailableToRead:
      description: |-
        - `StoreUnavailable`: The store is unavailable.
        - `StoreCorrupt`: A stored record cannot be read.
        - `Draining`: Shutting down.
        - `OutOfMemory`: Out of memory.
      headers:
        X-Request-Id:
          $ref: "#/components/headers/RequestId"
        Retry-After:
          $ref: "#/components/headers/RetryAfter"
      content:
        application/problem+json:
          schema:
            oneOf:
              - $ref: "#/components/schemas/StoreUnavailable"
              - $ref: "#/components/schemas/StoreCorrupt"
              - $ref: "#/components/schemas/Draining"
              - $ref: "#/components/schemas/OutOfMemory"
            discriminator:
              propertyName: outcome
              mapping:
                StoreUnavailable: "#/components/schemas/StoreUnavailable"
                StoreCorrupt: "#/components/schemas/StoreCorrupt"
                Draining: "#/components/schemas/Draining"
                OutOfMemory: "#/components/schemas/OutOfMemory"
    UnavailableToWrite:
      description: |-
        - `StoreUnavailable`: The store is unavailable.
        - `StoreFull`: The store is full.
        - `StoreCorrupt`: A stored record cannot be read.
        - `ClockDrift`: The clock is wrong.
        - `Draining`: Shutting down.
        - `OutOfMemory`: Out of memory.
      headers:
        X-Request-Id:
          $ref: "#/components/headers/RequestId"
        Retry-After:
          $ref: "#/components/headers/RetryAfter"
      content:
        application/problem+json:
          schema:
            oneOf:
              - $ref: "#/components/schemas/StoreUnavailable"
              - $ref: "#/components/schemas/StoreFull"
              - $ref: "#/components/schemas/StoreCorrupt"
              - $ref: "#/components/schemas/ClockDrift"
              - $ref: "#/components/schemas/Draining"
              - $ref: "#/components/schemas/OutOfMemory"
            discriminator:
              propertyName: outcome
              mapping:
                StoreUnavailable: "#/components/schemas/StoreUnavailable"
                StoreFull: "#/components/schemas/StoreFull"
                StoreCorrupt: "#/components/schemas/StoreCorrupt"
                ClockDrift: "#/components/schemas/ClockDrift"
                Draining: "#/components/schemas/Draining"
                OutOfMemory: "#/components/schemas/OutOfMemory"
    Unready:
      description: |-
        - `StoreUnavailable`: The store is unavailable.
        - `Draining`: Shutting down.
      headers:
        X-Request-Id:
          $ref: "#/components/headers/RequestId"
        Retry-After:
          $ref: "#/components/headers/RetryAfter"
      content:
        application/problem+json:
          schema:
            oneOf:
              - $ref: "#/components/schemas/StoreUnavailable"
              - $ref: "#/components/schemas/Draining"
            discriminator:
              propertyName: outcome
              mapping:
                StoreUnavailable: "#/components/schemas/StoreUnavailable"
                Draining: "#/components/schemas/Draining"
    UnsupportedMediaType:
      description: Unsupported media type.
      headers:
        X-Request-Id:
          $ref: "#/components/headers/RequestId"
      content:
        application/problem+json:
          schema:
            $ref: "#/components/schemas/UnsupportedMediaType"
  headers:
    Allow:
      description: The methods the path takes.
      schema:
        type: string
    AskAgain:
      description: Seconds after which it is worth asking again; there while it is under way.
      schema:
        type: integer
        minimum: 1
    CacheControl:
      description: "`no-store`, or `private, immutable` for what never changes."
      schema:
        type: string
    ETag:
      description: Of this answer; for `If-None-Match` and, where it is taken, `If-Match`.
      schema:
        type: string
    ETagOfOnePiece:
      description: Of this answer; for `If-None-Match`. Only of one small enough to come in one piece.
      schema:
        type: string
    IdempotencyReplayed:
      description: "`true` when the command took effect before and this is the answer it had then."
      schema:
        type: string
        const: "true"
    Location:
      description: Where the operation is to be read.
      schema:
        type: string
    PreferenceApplied:
      description: "How long the answer could have taken: `wait=N`. There when the client preferred to wait."
      schema:
        type: string
    RequestId:
      description: The request's id, for the operator's log.
      schema:
        type: string
    RetryAfter:
      description: Seconds to wait; there when `retryable` is true.
      schema:
        type: integer
        minimum: 1
    WwwAuthenticate:
      description: What is wrong with the token.
      schema:
        type: string
  securitySchemes:
    token:
      type: http
      scheme: bearer
      bearerFormat: JWT
      description: A signed token of the configured issuer and audience. The scope `evidenced:create-project` lets its holder
        create projects.
