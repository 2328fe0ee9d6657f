tags:
  Change feed: Which studies and definitions changed, for other services. See docs/api/events.md#the-change-feed.

outcomes:
  StaleCursor:
    means: The cursor belongs to another history of the project.
    when: The project was restored from a backup, loaded from a dump or moved to another store. Or the server's clock was set back by a minute or more.
    do: Discard the cursor, even if a later request would accept it, and read the feed again without one. Then drop from your copy whatever it no longer lists.

operations:
  GetChangeFeed:
    tag: Change feed
    summary: List what changed after a cursor
    description: |
      Lists the studies and definitions that changed, in the order of their stamps. Without a cursor it lists them all. It misses
      none of the changes that it covers, and lists a record again when it changes again. It holds no answers or votes: read the
      records that it names.

      It does not cover drafts, tags, a citation that leaves its study's fields unchanged, the imports among the protocol's
      searches, saved versions of the review, or people's names. Nor does it list a record whose derived values follow another
      record's change, such as a study's position in an edited stage.

      Pass the response's `cursor` to the next request, on any daemon and at any later time. An empty `cursor` is the same as none.

      Needs the role `admin`, or `observer` as the caller's only role. An administrator must have asked to see
      the whole project.

      A study is listed when its `version` changes, as by a claim, vote, Save, link or file. While a daemon is unreachable or
      finds its clock wrong, new changes get a retryable 503. So does a change that is dated more than 30 seconds ahead of this
      daemon's clock, once all earlier ones are listed.
    response:
      items:
        - {kind: stage, id: 4b7d1c80-5e2f-8c3a-b6d9-0f1e2d3c4b5a, stamp: "117203451199488001"}
        - {kind: study, id: 52a1a2a8-0d7c-8b1c-8c5e-1f0a9d3b6e70, stamp: "117203451199488004"}
      cursor: 52a1a2a80d7c8b1c8c5e1f0a9d3b6e709c41e07b5a2d8f36b1c4d8e2a7f053190400f8b1e663a0010c00000000000000
      hasMore: false

types:
  change_feed_item:
    description: A study or definition that changed.
    members:
      kind: What changed.
      id: Its id. For a kind that a project has only once, the project's id.
      stamp: The stamp of the change. It stands for the record's earlier changes too.
      removed: The study was removed or merged, or its import was undone.
      mergedInto: The study that it was merged into.
  change_feed_page:
    description: One page of the change feed.
    members:
      cursor: Where the next request continues. Store it once you have handled the items. An empty page has one too.
      hasMore: >-
        More changes are waiting. If false, the feed has listed every change that it covers and that was acknowledged before this
        request.

enums:
  feed_kind: What changed. A `deletedDefinition` is a form, profile or stage that no longer exists. Ignore kinds that you do not know.
