#include "evidenced/effects/link_mail.h"

#include "evidenced/runtime/call.h"

#include <assert.h>

void evd_link_mail_copy(struct evd_text text, char *to, size_t capacity_bytes) {
    const struct evd_text start = evd_text_cut(text, capacity_bytes - 1);
    if (start.size_bytes > 0) memcpy(to, start.bytes, start.size_bytes);
    to[start.size_bytes] = '\0';
}

struct evd_link_mail *evd_link_mail_send(struct evd_call *call, enum evd_link_mail_kind kind, struct evd_text address,
                                         struct evd_text url) {
    assert(evd_mail_address_is_valid(address) && url.size_bytes <= EVD_LINK_URL_BYTES);
    struct evd_link_mail *mail = call->effects.mail = EVD_NEW(evd_call_arena(call), struct evd_link_mail);
    mail->kind = kind;
    evd_link_mail_copy(address, mail->address, sizeof mail->address);
    evd_link_mail_copy(url, mail->url, sizeof mail->url);
    return mail;
}
