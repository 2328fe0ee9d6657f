/* Reads the messages of a study's discussion. The functions read from the store. */
#ifndef EVIDENCED_WORKFLOW_DISCUSSION_H
#define EVIDENCED_WORKFLOW_DISCUSSION_H

#include "evidenced/domain/studies/discussion.h"
#include "evidenced/runtime/reader.h"

/** All messages of the study and of those merged into it, whoever may read them. None for NULL. */
struct evd_study_messages evd_study_messages_read(struct evd_call *call, const struct evd_study *study);

/** evd_messages_class for the caller's next work. A first vote or first answers usually cost no store call. */
enum evd_exposure_class evd_messages_class_read(struct evd_call *call, const struct evd_study *study, evd_uuid scope,
                                                const struct evd_form_session_version *base);

#endif
