/* Reading the bytes of a stored file, one piece for each run of a streamed view, and the space that files use. */
#ifndef EVIDENCED_WORKFLOW_FILE_H
#define EVIDENCED_WORKFLOW_FILE_H

#include "evidenced/base/sha256.h"
#include "evidenced/runtime/reader.h"

/**
 * The bytes from `first` up to `end`, or as many of them as a few chunks hold, in the attempt's arena.
 * Empty when a chunk is missing or has the wrong size, or `content` is NULL. Fetches.
 */
struct evd_text evd_file_piece_read(struct evd_call *call, const struct evd_file_content *content, int64_t first,
                                    int64_t end);

/**
 * The same for a reader of the whole file, from its start. `digest` is that of the bytes before `first`, and is
 * advanced. The last piece of a file that does not match its digest is empty too.
 */
struct evd_text evd_file_checked_piece_read(struct evd_call *call, const struct evd_file_content *content,
                                            int64_t first, struct evd_sha256_running *digest);

/** The bytes that count towards the project's limit, and the record of their total (NULL: none). Fetches. */
int64_t evd_file_usage_read(struct evd_call *call, const struct evd_file_usage **ret_usage);

#endif
