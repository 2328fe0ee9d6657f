/*
 * A file that is imported again under the same source is one search. Pure.
 *
 * Of the imports with the same bytes, source name and source type, the first that is not undone counts. The others are
 * read like updates. This is decided when the imports are read, so it also holds when two of them raced, and a repeat
 * takes over when the first is undone or gets another source.
 *
 * An import that predates this rule follows it only from its source's `countsOnceSince`, so earlier counts stay.
 */
#ifndef EVIDENCED_DOMAIN_FLOW_REPEATED_FILES_H
#define EVIDENCED_DOMAIN_FLOW_REPEATED_FILES_H

#include "evidenced/base/uuid_map.h"
#include "evidenced/records/dictionary.h"

/* An import that would count as a search if it were the only one. */
struct evd_searched_file {
    evd_uuid import;
    evd_uuid digest; /* of the file; nil: unknown, so it repeats nothing */
    struct evd_text source;
    struct evd_name type; /* a source_type; none: a database */
    bool counts_once;     /* the rule applies to it */
};

/** Does the rule apply to the import at that time? source: may be NULL. */
bool evd_import_counts_once(const struct evd_operation *import, const struct evd_import_source *source, int64_t end_ms);

/** Equal for two imports of one file under one source. Names are compared as the list of searches compares them. */
evd_uuid evd_searched_file_key(struct evd_searched_file file, struct evd_arena *scratch);

/**
 * Adds the import to `seen`, a map that starts empty and gets them oldest first. Returns the import that it repeats, or
 * nil if it counts.
 */
evd_uuid evd_searched_file_add(struct evd_uuid_map *seen, struct evd_searched_file file);

#endif
