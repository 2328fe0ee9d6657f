/* Answers to shared questions that a reviewer has corrected in another form. Read from history alone; fetches. */
#ifndef EVIDENCED_WORKFLOW_SHARED_ANSWERS_H
#define EVIDENCED_WORKFLOW_SHARED_ANSWERS_H

#include "evidenced/base/uuid_map.h"
#include "evidenced/runtime/call.h"

struct evd_shared_correction {
    const struct evd_question *question;
    const struct evd_annotation_revision *pinned, *latest; /* their values do not agree */
};

struct evd_shared_corrections {
    struct evd_shared_correction *items;
    size_t count;
};

/* For any number of studies of one form. The caller sets the first two members. */
struct evd_shared_reader {
    evd_uuid form;
    evd_stamp stamp;             /* UINT64_MAX: now */
    struct evd_uuid_map sharing; /* what two form versions share, by a hash of both */
};

/** Name the study's sessions of all forms, so that one fetch serves many studies. Returns how many. */
size_t evd_shared_sessions_want(struct evd_call *call, const struct evd_study *study);

/** The corrections to a session of the reader's form. Reads answers only if its author's forms share a question. */
struct evd_shared_corrections evd_shared_corrections_read(struct evd_call *call, struct evd_shared_reader *reader,
                                                          const struct evd_study *study,
                                                          const struct evd_form_session *session);

#endif
