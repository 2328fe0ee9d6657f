/*
 * The dispatcher of intents. Every daemon runs it.
 *
 * A fan-out batch commits together with its intent's cursor, so it happens exactly once. Mail leaves the store, so it
 * is leased, sent, and then settled: at least once.
 */
#ifndef EVIDENCED_EFFECTS_DISPATCH_H
#define EVIDENCED_EFFECTS_DISPATCH_H

#include "evidenced/runtime/call.h"

enum {
    EVD_MAIL_LEASE_MS = 120000,
    EVD_MAIL_FIRST_RETRY_MS = 60000, /* doubles with each attempt */
    EVD_MAIL_ATTEMPTS = 10,
};

enum evd_mail_result { EVD_MAIL_SENT, EVD_MAIL_FAILED, EVD_MAIL_ABANDONED, EVD_MAIL_RESULT_COUNT };

/* The state of a successful LeaseMail, in its attempt's arena; and, with `result` set, the request of SettleMail. */
struct evd_mail {
    struct evd_intent *intent; /* NULL: nothing is due */
    struct evd_text address;   /* empty: the intent was dropped, and there is nothing to send or settle */
    struct evd_text project_name;
    enum evd_mail_result result;
};

extern const struct evd_command evd_lease_mail, evd_settle_mail;

#endif
