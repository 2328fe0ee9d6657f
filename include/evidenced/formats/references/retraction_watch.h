/* Reads the Retraction Watch database as Crossref publishes it: one CSV file. */
#ifndef EVIDENCED_FORMATS_REFERENCES_RETRACTION_WATCH_H
#define EVIDENCED_FORMATS_REFERENCES_RETRACTION_WATCH_H

#include "evidenced/domain/references/retraction_list.h"
#include "evidenced/formats/table.h"

struct evd_retraction_reader;

/** Reads up to the header. Borrows `content`; `encoding` may be empty; `today` is YYYY-MM-DD. The arena holds the
 * reader and the result. */
bool evd_retraction_reader_open(struct evd_text content, struct evd_text encoding, struct evd_page_eviction eviction,
                                struct evd_text today, struct evd_arena *arena,
                                struct evd_retraction_reader **ret_reader, struct evd_table_refusal *ret_refusal)
    __attribute__((warn_unused_result));

/** Reads up to `rows` more rows. ROW: there may be more. A refusal applies to the whole file. */
enum evd_table_next evd_retraction_reader_advance(struct evd_retraction_reader *reader, size_t rows,
                                                  struct evd_arena *scratch, struct evd_table_refusal *ret_refusal)
    __attribute__((warn_unused_result));

/** What has been read so far. */
const struct evd_retraction_file *evd_retraction_reader_file(const struct evd_retraction_reader *reader);

#endif
