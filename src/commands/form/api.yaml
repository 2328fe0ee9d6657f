operations:
  CreateForm:
    tag: Forms
    summary: Create a form
    description: |
      With its questions; all faults of the definition come at once, as `ValidationFailed`. Make the stages that use the form
      before you publish it: its bindings and its capacity are fixed from then on.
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
    description: By name, without their draft definitions.
    response: {items: [{id: 8c1f7b60-2c55-8a7f-a1d2-6a4a0e0c5b13, name: Outcome data, version: 3, publishedVersion: 1, publishedVersionId: 6f1e0d2c-3b4a-8958-9766-554433221100, capacity: {target: 2}, stages: [4b7d1c80-5e2f-8c3a-b6d9-0f1e2d3c4b5a]}], next: null}
  GetForm:
    tag: Forms
    summary: Read a form
    description: With its draft definition. Its `version` is the `baseVersion` of a publication.
    response:
      id: 8c1f7b60-2c55-8a7f-a1d2-6a4a0e0c5b13
      name: Outcome data
      version: 2
      publishedVersion: null
      publishedVersionId: null
      capacity: {target: 2}
      stages: [4b7d1c80-5e2f-8c3a-b6d9-0f1e2d3c4b5a]
      draft: [{id: randomised, label: Was the study randomised?, kind: boolean, required: true}]
  PublishForm:
    tag: Forms
    summary: Publish the form's draft
    description: |
      The draft becomes the form's first version, which never changes again. `baseVersion` is the `version` of the form
      the person looked at; when the form moved since, the answer is `StaleBase` and the person looks again. A form that no
      stage shows is not published. A second publication is `Refused` (`notYetAvailable`).
    request: {baseVersion: 2}
    response: {commandId: 5e4d3c2b-1a09-4f8e-9d7c-6b5a49382716, stamp: "117203451199488003", formId: 8c1f7b60-2c55-8a7f-a1d2-6a4a0e0c5b13, formVersionId: 6f1e0d2c-3b4a-8958-9766-554433221100, formVersion: 1, version: 3}
  GetFormVersion:
    tag: Forms
    summary: Read a published version
    description: It never changes, so a client may keep it for ever.
    response: {id: 6f1e0d2c-3b4a-8958-9766-554433221100, formId: 8c1f7b60-2c55-8a7f-a1d2-6a4a0e0c5b13, formVersion: 1, stamp: "117203451199488003", publishedAt: "2026-03-01T10:00:00.000Z", questions: [{id: randomised, label: Was the study randomised?, kind: boolean, required: true}]}

types:
  capacity:
    description: How many may work on one study with a form.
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
    members: {formVersion: "The number of the version, counted from 1.", version: The form's version after this.}
  publish_form_request:
    description: What the publisher looked at.
    members: {baseVersion: "The form's `version` the publisher looked at."}
  question:
    description: |
      One question. Its kind decides what an answer is: text, choice and date are strings, integer a number, decimal a
      string of digits, boolean true or false, multichoice a list of option ids, or true for each chosen option when it is
      split; unit an instance's name, reference a list of instances' ids, series a list of points.
    members: {target: "Of a reference: the unit question it points into."}
  question_option:
    description: What can be chosen.
  question_parent:
    description: When a question is asked.
