/* A Complete that takes back every change since gold was published is the candidate that the gold rests on. */
#ifndef EVIDENCED_SRC_COMMANDS_RESTORED_H
#define EVIDENCED_SRC_COMMANDS_RESTORED_H

#include "commands/session/session.h"
#include "evidenced/workflow/answers.h"

/* The version of a session that its study's gold rests on. */
struct evd_accepted_version {
    const struct evd_form_session_version *version; /* NULL: there is none, or it is damaged */
    struct evd_answers answers;
};

/** Fetches, but only if the session exists and the study has gold. */
struct evd_accepted_version evd_accepted_version_read(struct evd_call *call, const struct evd_session_reads *read);

/** Does it have exactly these answers, with the same notes and quotes? No place may occur twice among them. */
bool evd_accepted_version_has(const struct evd_accepted_version *accepted, const struct evd_answer *answers,
                              size_t count);

#endif
