/* Reads the imports that found a study. Every function fetches, and its result is in the attempt's arena. */
#ifndef EVIDENCED_WORKFLOW_STUDY_SOURCES_H
#define EVIDENCED_WORKFLOW_STUDY_SOURCES_H

#include "evidenced/base/uuid_map.h"
#include "evidenced/domain/flow/sources.h"
#include "evidenced/runtime/reader.h"

/* A project's imports as they were at a time. */
struct evd_source_imports {
    struct evd_source_import *items; /* oldest first, after one for the studies added without an import */
    size_t count;
    struct evd_uuid_map by_id;
    evd_stamp cut;                 /* UINT64_MAX: now */
    struct evd_uuid_map *searched; /* after a survey: the studies that have a record of a search */
};

/** As they are now, without dry runs. One scan and one get for each batch. Not inside a reader scope. */
struct evd_source_imports *evd_source_imports_read(struct evd_call *call);

/** The same at a cut, also inside a reader scope. The result is in `kept`, which must not be the attempt's arena. */
struct evd_source_imports *evd_source_imports_read_at(struct evd_call *call, evd_stamp cut, struct evd_arena *kept);

/** The import of a record. One that came with the project has an unnamed one, which is no search. */
const struct evd_source_import *evd_source_imports_of(const struct evd_source_imports *imports,
                                                      const struct evd_citation *citation);

/** The first item for a nil or unknown id. */
struct evd_source_import *evd_source_imports_get(const struct evd_source_imports *imports, evd_uuid id);

/**
 * Reads all the project's records in batches, in a long read, so that evd_study_rests_on_import needs no more scans.
 * Returns the studies that a record from outside `import` matched. Both sets are in `kept`, which must not be the
 * attempt's arena.
 */
struct evd_uuid_map *evd_source_imports_survey(struct evd_call *call, struct evd_source_imports *imports,
                                               evd_uuid import, struct evd_arena *kept);

/** The present records of a study that is not merged into another, then those of its aliases. One scan for each. */
struct evd_found_records evd_found_records_read(struct evd_call *call, const struct evd_source_imports *imports,
                                                const struct evd_study *study);

/**
 * Does the flow count the study (NULL is fine) under this import, only because no search found it? An earlier time
 * needs a survey, because citations and aliases move.
 */
bool evd_study_rests_on_import(struct evd_call *call, const struct evd_source_imports *imports,
                               const struct evd_study *study, evd_uuid import);

/** Does that hold for any study that the import's undo kept? If it has to examine many, it makes a survey in `kept`. */
bool evd_undone_import_counts(struct evd_call *call, struct evd_source_imports *imports,
                              const struct evd_source_import *import, struct evd_arena *kept);

#endif
