tags:
  Tags: Members' private or shared labels on studies. See docs/guide/searches.md#finding-studies.

operations:
  AddTag:
    tag: Tags
    summary: Tag a study
    description: |
      Adds the caller's tag, or changes whether it is shared. Names are trimmed, and the case of A to Z is ignored.
      An observer cannot share a tag. The study's version does not change.
    request: {name: Check the dose, shared: false}
    response: &tagged {commandId: 0a1b2c3d-4e5f-4a6b-8c7d-9e0f1a2b3c4d, stamp: "117203451199488002"}
  RemoveTag:
    tag: Tags
    summary: Remove one's tag from a study
    description: Also removes it from the studies that were merged into this one. Succeeds if the caller has no such tag.
    request: {name: Check the dose}
    response: *tagged
  TagStudies:
    tag: Tags
    summary: Add or remove a tag on several studies
    description: AddTag or RemoveTag for up to 200 studies, in one transaction.
    request: {studyIds: [d1c2b3a4-9586-8776-a594-b3c2d1e0f011], name: Animal study}
    response: {commandId: 0a1b2c3d-4e5f-4a6b-8c7d-9e0f1a2b3c4d, stamp: "117203451199488002", skipped: 0}
  GetStudyTags:
    tag: Tags
    summary: Read a study's tags
    description: |
      The caller's tags, and the shared tags of others unless blinding hides them. Includes the tags of studies merged into this one.
      Shared tags are shown if, in each of the study's screening stages, the caller may see its votes, has voted and it has all its
      votes, or it was decided without the caller. No author is named.
    response: &tags {tags: [{name: Check the dose, shared: true, own: true}]}
  GetProjectTags:
    tag: Tags
    summary: List the tag names in use
    description: |
      The names of the caller's tags. Administrators and reconcilers also get the names that others share. If blinding can hide
      votes from them, those are only the names that they can see on the 200 studies whose tags changed last.
    response: *tags

types:
  add_tag_request:
    description: The tag to add.
    members: {name: The tag's name., shared: Show it to the other members. By default only its author sees it.}
  remove_tag_request:
    description: The tag to remove.
    members: {name: The tag's name.}
  tag_receipt:
    description: The tags were stored.
  tag_studies_request:
    description: A tag and the studies to change.
    members: {studyIds: The studies., name: The tag's name., shared: Show it to the other members., remove: Remove the caller's tag instead of adding it.}
  tag_studies_receipt:
    description: The tags were stored.
    members: {skipped: "How many of the studies are unknown, removed or merged, and were left alone."}
  tag_view:
    description: A tag. Tags of several members with one name are shown once.
    members: {name: The tag's name., shared: "For the caller's tag, whether the caller shares it; otherwise true.", own: The caller has this tag.}
  tag_list:
    description: Tags, sorted by name.
    members: {tags: The tags.}
