/* The report reader, for features that derive something from the final answers of a form's studies. */
#ifndef EVIDENCED_EXPORT_REPORT_H
#define EVIDENCED_EXPORT_REPORT_H

#include "evidenced/domain/results/form_study.h"
#include "evidenced/runtime/reader.h"

/* The study, and what `visit` allocates in the attempt's arena, are freed when it returns. The form outlasts it. */
struct evd_study_visitor {
    void (*visit)(void *self, const struct evd_result_form *form, const struct evd_result_study *study);
    void *self;
};

/**
 * Visit the studies of each form in turn, in the order of their labels, as they were at `stamp` (UINT64_MAX: now).
 *
 * For a read hook that has checked the caller's role and holds no definition. It is a long read, and resets the first
 * two of call->parts.arenas. NotFound if a form had not been published; SizeLimitExceeded; StoreCorrupt.
 */
struct evd_outcome evd_form_studies_read(struct evd_call *call, struct evd_uuids forms, evd_stamp stamp,
                                         struct evd_study_visitor visitor);

#endif
