operations:
  CreateForm:
    tag: Forms
    summary: Create a form
    description: |
      Creates a form with its questions. All definition errors are returned together as `ValidationFailed`.
    request:
      name: Outcome data
      capacity: {target: 2}
      questions:
        - {id: randomised, label: Was the study randomised?, kind: boolean, required: true}
        - {id: blinding, label: How was it blinded?, kind: choice, options: [{id: single, label: Single}, {id: double, label: Double}], parent: {questionId: randomised, anyOf: ["true"]}}
    response: {commandId: 0a1b2c3d-4e5f-4a6b-8c7d-9e0f1a2b3c4d, stamp: "117203451199488002", id: 8c1f7b60-2c55-8a7f-a1d2-6a4a0e0c5b13, version: 1}
  ListForms:
    tag: Forms
    summary: List the forms
    description: Ordered by name, without draft definitions.
    response: {items: [{id: 8c1f7b60-2c55-8a7f-a1d2-6a4a0e0c5b13, name: Outcome data, version: 3, publishedVersion: 1, publishedVersionId: 6f1e0d2c-3b4a-8958-9766-554433221100, capacity: {target: 2}, stages: [4b7d1c80-5e2f-8c3a-b6d9-0f1e2d3c4b5a]}], next: null}
  GetForm:
    tag: Forms
    summary: Read a form
    description: Includes the draft definition. Use `version` as the `baseVersion` of a publication.
    response:
      id: 8c1f7b60-2c55-8a7f-a1d2-6a4a0e0c5b13
      name: Outcome data
      version: 2
      publishedVersion: null
      publishedVersionId: null
      capacity: {target: 2}
      stages: [4b7d1c80-5e2f-8c3a-b6d9-0f1e2d3c4b5a]
      draft: [{id: randomised, label: Was the study randomised?, kind: boolean, required: true}]
  EditForm:
    tag: Forms
    summary: Replace the form's draft
    description: |
      Validates the questions and stores them as the draft. Published versions do not change. The response is `StaleBase` if
      the draft was edited after `baseVersion`.
    request: {baseVersion: 3, questions: [{id: randomised, label: Was allocation random?, kind: boolean}]}
    response: {commandId: 0a1b2c3d-4e5f-4a6b-8c7d-9e0f1a2b3c4d, stamp: "117203451199488002", id: 8c1f7b60-2c55-8a7f-a1d2-6a4a0e0c5b13, version: 4}
  GetFormChanges:
    tag: Forms
    summary: Compare two versions
    description: |
      Lists the added, changed and removed questions. Without parameters it compares the draft with the published version.
    query: {from: "The earlier version. Default: the one before `to`.", to: "The later version. Default: the draft."}
    response: {from: 1, to: null, reordered: false, items: [{questionId: funding, kind: added, after: {id: funding, label: Who funded it?, kind: text}}]}
  PublishForm:
    tag: Forms
    summary: Publish the form's draft
    description: |
      The draft becomes the form's next version, which never changes. `baseVersion` is the `version` of the form that the
      publisher looked at. A stage must bind the form. `sharedQuestions` lists the answers it shares with other forms.

      A later publication also returns `operationId`. Saves are `Fenced` until the commands in flight have ended; the operation
      then applies `policy` to each study. Meanwhile reviewers keep saving, and new reviewers get `PublicationInProgress`.
    request: {baseVersion: 2}
    response: {commandId: 5e4d3c2b-1a09-4f8e-9d7c-6b5a49382716, stamp: "117203451199488003", formId: 8c1f7b60-2c55-8a7f-a1d2-6a4a0e0c5b13, formVersionId: 6f1e0d2c-3b4a-8958-9766-554433221100, formVersion: 1, version: 3}
  GetFormVersion:
    tag: Forms
    summary: Read a published version
    description: The version is immutable and can be cached indefinitely.
    response: {id: 6f1e0d2c-3b4a-8958-9766-554433221100, formId: 8c1f7b60-2c55-8a7f-a1d2-6a4a0e0c5b13, formVersion: 1, stamp: "117203451199488003", publishedAt: "2026-03-01T10:00:00.000Z", questions: [{id: randomised, label: Was the study randomised?, kind: boolean, required: true}]}

types:
  capacity:
    description: Reviewers per study for a form.
  create_form_request:
    description: A form and its draft definition.
  form_page:
    description: One page of forms.
  form_version_view:
    description: A published version of a form.
  form_view:
    description: A form.
    members: {draft: "The draft definition. Left out in lists, and when there is none."}
  publication_receipt:
    description: The published version.
    members: {formVersion: "The number of the version, counted from 1.", version: The form's version after this., operationId: The operation that updates the studies. Left out for the first version.}
  publish_form_request:
    description: A publication request.
    members: {baseVersion: "The form's `version` the publisher looked at."}
  question:
    description: |
      One question. Its kind decides what an answer is: text, choice and date are strings, integer a number, decimal a
      string of digits, boolean true or false, multichoice a list of option ids, or true for each chosen option when it is
      split; unit an instance's name, reference a list of instances' ids, series a list of points.
    members: {target: "For a reference, the target unit question.", shared: "Share the answer with another form's question of the same id, kind and option ids even if the labels differ. Read at the question's first publication only."}
  question_option:
    description: The selectable options.
  question_parent:
    description: When a question is asked.
  edit_form_request:
    description: "A new draft."
    members:
      baseVersion: "The form's `version` that the editor loaded."
      dryRun: "Validate only."
  form_changes:
    description: "The differences between two definitions."
    members:
      from: "The earlier version; null when there is none."
      to: "The later version; null for the draft."
      reordered: "Whether questions that both have are in another order."
  question_change:
    description: "One question that differs."
    members:
      kind: "How it differs."
      members: "The members that changed."
      before: "The earlier question."
      after: "The later question."
