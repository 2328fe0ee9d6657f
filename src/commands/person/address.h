/* What the commands that take a mail address share. */
#ifndef EVIDENCED_SRC_COMMANDS_PERSON_ADDRESS_H
#define EVIDENCED_SRC_COMMANDS_PERSON_ADDRESS_H

#include "commands/person/account.h"

/** Malformed unless the request's `address` is one plain address. */
struct evd_outcome evd_address_refuse_invalid(struct evd_text address);

/** The same, and Refused without a mail server. */
struct evd_outcome evd_address_refuse(const struct evd_call *call, struct evd_text address);

/** For a derive step: makes the address pending and mails its link. The caller writes the account and the person. */
void evd_address_ask_to_confirm(struct evd_account_state *state, struct evd_call *call, struct evd_text address);

#endif
