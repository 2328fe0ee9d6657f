/* The wording of notices, and which addresses they may be mailed to. Pure. */
#ifndef EVIDENCED_DOMAIN_NOTICE_H
#define EVIDENCED_DOMAIN_NOTICE_H

#include "evidenced/records/dictionary.h"

enum { EVD_MAIL_ADDRESS_BYTES = 254 };

/** One static ASCII sentence without a full stop; a generic one for an unknown kind. */
const char *evd_notice_message(const struct evd_notice_content *content);

/** A plain ASCII local@domain, safe in an SMTP command and in a header. */
bool evd_mail_address_is_valid(struct evd_text address);

#endif
