/* Which member of the project an account acts as. */
#ifndef EVIDENCED_SRC_RUNTIME_MEMBER_H
#define EVIDENCED_SRC_RUNTIME_MEMBER_H

#include "evidenced/runtime/call.h"

#include <pthread.h>

enum { EVD_MEMBER_HINT_SETS = 1024, EVD_MEMBER_HINT_WAYS = 8 };

struct evd_member_hints {
    pthread_mutex_t mutex;
    struct evd_member_hint {
        evd_uuid project, account, member;
    } sets[EVD_MEMBER_HINT_SETS][EVD_MEMBER_HINT_WAYS]; /* each newest first */
};

/** Before the call is parsed: sets its account, and its member to the likely one. */
void evd_member_guess(struct evd_call *call);

/** After the first fetch: false unless the caller is a member with a role. May end the attempt with `must_restart`. */
bool evd_member_admit(struct evd_call *call);

/** Before a commit: records that a loaded member's account is in use here, so that nobody is invited in its place. */
void evd_member_confirm(struct evd_call *call);

/** After a fetch: completes what evd_reader_want_person named. */
void evd_member_fetch_people(struct evd_call *call);

#endif
