# What `make lint-api` holds the description to: everything redocly recommends as an error, and more. A rule that is off says
# why.
extends:
  - recommended-strict
rules:
  no-unused-components: error
  no-invalid-media-type-examples: error
  no-invalid-schema-examples: error
  no-invalid-parameter-examples: error
  tag-description: error
  # It warns of addresses on the loopback; the only one that is true for everybody is where the service listens by itself.
  no-server-example.com: off
  # A probe cannot be asked wrongly; what it answers when it is not well, 503, is described.
  operation-4xx-response: off
apis:
  # The served descriptions give each union a `oneOf` with one alternative, for C#: see stand-ins.ts.
  served:
    root: openapi.json
    rules:
      no-illogical-composition-keywords: off
  core:
    root: openapi-core.json
    rules:
      no-illogical-composition-keywords: off
