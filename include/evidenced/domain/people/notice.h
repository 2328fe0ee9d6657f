/* The wording of notices, and which addresses they may be mailed to. Pure. */
#ifndef EVIDENCED_DOMAIN_NOTICE_H
#define EVIDENCED_DOMAIN_NOTICE_H

#include "evidenced/records/dictionary.h"

enum { EVD_MAIL_ADDRESS_BYTES = 254 };

/** One static ASCII sentence without a full stop; a generic one for an unknown kind. */
const char *evd_notice_message(const struct evd_notice_content *content);

/** The sentence of a departure with both names, within EVD_LIMIT_NAME_BYTES. `study` is NULL for a sweep's notice. */
struct evd_text evd_notice_departure_message(const struct evd_stage *stage, const struct evd_study *study,
                                             struct evd_arena *arena);

/** Has the consensus ceased to apply; or, if it was reopened, is the difference settled again? True for a NULL study.
 */
bool evd_consensus_notice_is_over(const struct evd_recorded_consensus *consensus, const struct evd_study *study);

/** A plain ASCII local@domain, safe in an SMTP command and in a header. */
bool evd_mail_address_is_valid(struct evd_text address);

/**
 * A mail server's reply as one line of printable ASCII for the log. A word becomes "[hidden]" if it has an address, a
 * link with a fragment, which is where our secrets are, or the part of `recipient` before its @. Words that do not
 * fit into `capacity_bytes`, with the NUL, are left off.
 */
void evd_mail_reply_redact(struct evd_text reply, struct evd_text recipient, size_t capacity_bytes, char *ret_line);

#endif
