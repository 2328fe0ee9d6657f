/*
 * The size of a session's answers. A session is always read whole, so it must not outgrow one call's memory. Pure.
 */
#ifndef EVIDENCED_DOMAIN_SESSION_SIZE_H
#define EVIDENCED_DOMAIN_SESSION_SIZE_H

#include "evidenced/domain/forms/answer.h"

/* Only a change to a long answer is checked, because the check reads the session. Short ones add at most 10 MiB. */
enum { EVD_LONG_ANSWER_BYTES = 1024, EVD_SESSION_MIB = 8 };

/** The bytes of its value, notes and quotes. */
size_t evd_answer_size_bytes(const struct evd_answer *answer);

/** SizeLimitExceeded when the answers together have more than EVD_SESSION_MIB. */
struct evd_outcome evd_session_size_refuse(const struct evd_answer *answers, size_t count, struct evd_arena *arena);

#endif
