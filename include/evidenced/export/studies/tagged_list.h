/*
 * Streams chosen studies with their tags, as CSV, XLSX or RIS according to the command's content type.
 *
 * Each run offers the project's next studies, in the order they were added, and the command chooses among them.
 */
#ifndef EVIDENCED_EXPORT_STUDIES_TAGGED_LIST_H
#define EVIDENCED_EXPORT_STUDIES_TAGGED_LIST_H

#include "evidenced/export/stream/file_types.h"
#include "evidenced/runtime/call.h"

struct evd_tagged_row {
    const struct evd_study *study;
    const struct evd_citation *citation; /* for RIS: the one with its other fields, if any */
    struct evd_texts tags, sources;
    bool shows_notes;
    bool is_chosen;
};

struct evd_tagged_rows {
    struct evd_tagged_row *items;
    size_t count;
    bool has_more;
    bool has_sources; /* a table gets a column for them; the same in every run */
};

/** For read: the next studies, none of them chosen. Empty while a finished workbook is being sent. Fetches. */
struct evd_tagged_rows evd_tagged_list_read(struct evd_call *call);

/** For refuse: SizeLimitExceeded or StoreUnavailable when a workbook cannot be built. */
struct evd_outcome evd_tagged_list_refuse(struct evd_call *call);

/** For derive: send the chosen rows. Those that do not fit in one piece are offered again. */
void evd_tagged_list_send(struct evd_call *call, struct evd_tagged_rows rows);

#endif
