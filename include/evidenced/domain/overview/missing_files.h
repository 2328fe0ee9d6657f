/* The search files that were meant for a project, and are not in it. Pure. */
#ifndef EVIDENCED_DOMAIN_MISSING_FILES_H
#define EVIDENCED_DOMAIN_MISSING_FILES_H

#include "evidenced/records/dictionary.h"

/* The newest imports that are looked at, and the most names in each list of the record. */
enum { EVD_REMEMBERED_FILES = 100 };

/**
 * The names of the files that were checked, refused or reported, and neither imported nor dismissed since. Each name
 * is listed once, oldest first. An import that was undone did arrive.
 *
 * A file with usable records is recognised by its digest. Any other is replaced by an import whose source is its name.
 *
 * imports  the newest, at most EVD_REMEMBERED_FILES, newest first
 * stored   may be NULL
 */
struct evd_texts evd_missing_files_list(const struct evd_operation *const *imports, size_t count,
                                        const struct evd_missing_files *stored, struct evd_arena *arena);

/** Record that a file started no operation. A full list forgets its oldest name. Borrows the name. */
void evd_missing_files_report(struct evd_missing_files *files, struct evd_named_file file, struct evd_arena *arena);

/** Stop listing the files that have had this name so far. Borrows the name. */
void evd_missing_files_dismiss(struct evd_missing_files *files, struct evd_named_file file, struct evd_arena *arena);

#endif
