/* For an `outside` command that must reach records of any project, such as a person's erasure. */
#ifndef EVIDENCED_RUNTIME_ACROSS_PROJECTS_H
#define EVIDENCED_RUNTIME_ACROSS_PROJECTS_H

#include "evidenced/runtime/call.h"

/** Every project that has an entry in `index`, which must be sparse. In the attempt's arena. Reads from the store. */
struct evd_uuids evd_reader_find_projects(struct evd_call *call, enum evd_index_number index);

/** As evd_writes_replace, in the project from which the record was read. That project's members are not checked. */
void evd_writes_replace_across(struct evd_call *call, const struct evd_type *type, struct evd_record *record);

#endif
