/* Shared by the citation list and an import's row report. */
#ifndef EVIDENCED_SRC_COMMANDS_IMPORT_CITATIONS_H
#define EVIDENCED_SRC_COMMANDS_IMPORT_CITATIONS_H

#include "commands/support.h"

/** The names of a set of study fields (domain/references/study_fields.h), in the attempt's arena. */
struct evd_texts evd_view_field_names(struct evd_call *call, int64_t fields);

#endif
