/* The addresses that open invitations hold. */
#ifndef EVIDENCED_SRC_COMMANDS_PERSON_INVITED_ADDRESSES_H
#define EVIDENCED_SRC_COMMANDS_PERSON_INVITED_ADDRESSES_H

#include "evidenced/runtime/call.h"

struct evd_invitations {
    const struct evd_invitation **items;
    size_t count;
};

/** The invitations of all projects that hold one of these addresses, in any letter case. Reads from the store. */
struct evd_invitations evd_invitations_read_mailed_to(struct evd_call *call, struct evd_texts addresses);

/** Clears their addresses. Their links still work. */
void evd_invitations_forget_addresses(struct evd_call *call, struct evd_invitations invitations);

#endif
