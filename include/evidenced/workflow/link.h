/* Reading all reports of one study. */
#ifndef EVIDENCED_WORKFLOW_LINK_H
#define EVIDENCED_WORKFLOW_LINK_H

#include "evidenced/domain/studies/link.h"
#include "evidenced/runtime/reader.h"

struct evd_study_reports {
    const struct evd_study *items[1 + EVD_LIMIT_LINKED_REPORTS]; /* the main report first */
    size_t count;
};

/** The reports of the record's study, without any that are missing. Fetches only for a record with links. */
struct evd_study_reports evd_study_reports_read(struct evd_call *call, const struct evd_study *study);

#endif
