# Redocly does not follow the references in `x-line-schema`: see byte-bodies.ts.
openapi.json:
  no-unused-components:
    - '#/components/schemas/ExportRecord'
    - '#/components/schemas/VerificationLine'
