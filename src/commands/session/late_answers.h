/* Finds what could have told a reviewer her late answers. domain/sessions/late_answers.h has the rule. */
#ifndef EVIDENCED_SRC_COMMANDS_LATE_ANSWERS_H
#define EVIDENCED_SRC_COMMANDS_LATE_ANSWERS_H

#include "commands/session/session.h"

/**
 * The class of the late answers in the caller's Save or Complete; independent if it can have none. Call it after
 * evd_session_read. It fetches only if the request is on a later form version than her last Complete.
 */
enum evd_exposure_class evd_late_answers_class_read(struct evd_call *call, const struct evd_session_reads *read,
                                                    const struct evd_save_request *request);

#endif
