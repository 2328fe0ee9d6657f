/*
 * Mail about sign-in links and invitations. Their secrets are stored only as hashes, so this mail cannot wait in the
 * store like a notice. A command leaves it in the call, and the edge queues it in memory after the commit.
 */
#ifndef EVIDENCED_EFFECTS_LINK_MAIL_H
#define EVIDENCED_EFFECTS_LINK_MAIL_H

#include "evidenced/domain/people/notice.h"

struct evd_call;

enum { EVD_LINK_URL_BYTES = 500, EVD_LINK_NAME_BYTES = 200 };

enum evd_link_mail_kind {
    EVD_LINK_MAIL_SIGN_IN,        /* queued without a link, which is made only if the address belongs to an account */
    EVD_LINK_MAIL_CONFIRMATION,   /* a link that confirms the address */
    EVD_LINK_MAIL_FORMER_ADDRESS, /* no link: the address was replaced or removed */
    EVD_LINK_MAIL_INVITATION,     /* `url` is only the fragment, which the daemon appends to the console's URL */
};

struct evd_link_mail {
    enum evd_link_mail_kind kind;
    char address[EVD_MAIL_ADDRESS_BYTES + 1];
    char url[EVD_LINK_URL_BYTES + 1];
    /* Of an invitation. */
    char inviter[EVD_LINK_NAME_BYTES + 1], project[EVD_LINK_NAME_BYTES + 1];
    int64_t expires_at_ms;
};

/** For a derive step: the mail that is sent if this attempt commits. A call sends at most one. */
struct evd_link_mail *evd_link_mail_send(struct evd_call *call, enum evd_link_mail_kind kind, struct evd_text address,
                                         struct evd_text url);

/** Copies the text into a member of a mail. It is cut at a character if it does not fit. */
void evd_link_mail_copy(struct evd_text text, char *to, size_t capacity_bytes);

#endif
