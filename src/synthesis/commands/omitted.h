/*
 * Requests that send a whole struct of settings. A setting is *stated* if it has a value, or if the request's `clear`
 * names it. A new struct gets defaults for the others, and an update must state every stored one.
 */
#ifndef SYNTHESIS_COMMANDS_OMITTED_H
#define SYNTHESIS_COMMANDS_OMITTED_H

#include "evidenced/domain/outcome.h"
#include "evidenced/runtime/call.h"

struct evd_sent_settings {
    const char *key; /* of the request's member that holds them */
    const struct evd_type *type;
    struct evd_texts clear;
    struct evd_text own_member; /* of the request itself, which `clear` may also name; or empty */
    bool sets_own_member;
};

/** The keys of the stated settings, in the call's arena. */
struct evd_texts evd_settings_stated(struct evd_call *call, struct evd_sent_settings sent);

/**
 * Notes an error for each name in `clear` that is no optional setting, or that also has a value. Notes one for each
 * setting that `stored` has and the request does not state, apart from `ids`, which only say what the names mean.
 *
 * stored   of `sent.type`; NULL if the request replaces nothing
 */
void evd_sent_settings_check(struct evd_call *call, struct evd_sent_settings sent, const void *stored,
                             struct evd_errors *errors);

#endif
