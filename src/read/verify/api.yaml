operations:
  VerifyProject:
    tag: Exports
    summary: Verify what is stored
    description: |
      Holds the project's stored records against each other, without changing anything: that what points at something
      points at what is there, that summaries are what the sessions say, that answers are what was written, that stamps
      rise. An object a line (`application/x-ndjson`; the schema is a line's): each finding, then the summary. At most
      1,000 findings are shown; `findings` counts them all. An answer without the summary was cut off. Findings hold ids
      and numbers, and nothing a person typed.
    response: {summary: {forms: 1, stages: 1, studies: 120, identities: 118, sessions: 40, versions: 95, revisions: 3020, exposures: 0, operations: 1, findings: 0, shown: 0}}

types:
  verification_summary:
    description: What was looked at, and how much did not fit.
    members: {warnings: "Consistent but suspect: different questions that share one answer.", revisions: "Answers, each time one was changed.", forms: Forms., stages: Stages., studies: "Studies that are listed.", operations: Imports and their undoing.}
  verification_line:
    description: A finding, or, the last line, the summary.
    members: {id: The record's id.}
