#ifndef EVIDENCED_SRC_COMMANDS_PERSON_VIEWS_H
#define EVIDENCED_SRC_COMMANDS_PERSON_VIEWS_H

#include "commands/support.h"
#include "evidenced/domain/people/invitation.h"

/** Borrows the invitation's roles. */
struct evd_invitation_view evd_invitation_view_of(const struct evd_invitation *invitation,
                                                  const struct evd_invitation_parties *parties, int64_t restored_ms,
                                                  int64_t now_ms);

/** Fetches the parties of each invitation into the parallel array. */
void evd_invitation_parties_read(struct evd_invitation_parties *parties, struct evd_call *call,
                                 const struct evd_invitation *const *items, size_t count);

#endif
