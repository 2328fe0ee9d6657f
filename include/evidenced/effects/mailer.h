/* Sends due mail by SMTP on its own thread, so that a slow server holds no worker. */
#ifndef EVIDENCED_EFFECTS_MAILER_H
#define EVIDENCED_EFFECTS_MAILER_H

#include "evidenced/domain/people/notice.h"
#include "evidenced/effects/dispatch.h"

struct evd_clock;
struct evd_mailer;

enum { EVD_CONSOLE_URL_BYTES = 400, EVD_SMTP_EXPLANATION_BYTES = 400 };

/* How an attempt ended. It holds no address and no link, so it may be logged. */
struct evd_smtp_reply {
    long status;                                      /* the last SMTP status, or 0 */
    const char *error;                                /* static */
    char explanation[EVD_SMTP_EXPLANATION_BYTES + 1]; /* the server's words for a refusal; empty: none */
};

/* Plain text for one recipient. */
struct evd_message {
    char address[EVD_MAIL_ADDRESS_BYTES + 1];
    const char *subject; /* static, ASCII */
    char body[EVD_LIMIT_NAME_BYTES + EVD_CONSOLE_URL_BYTES + 1024];
};

/* `from` is borrowed until the mailer is closed; the other strings are copied. An unused string is empty. */
struct evd_mailer_options {
    struct evd_runtime *runtime;
    const struct evd_clock *clock;
    const char *url, *from, *user, *password, *ca_file;
    bool requires_tls;
    char console_url[EVD_CONSOLE_URL_BYTES + 1]; /* empty: notices have no link */
    /* After each attempt. */
    void (*attempted)(void *self, const struct evd_mail *mail, const struct evd_smtp_reply *reply);
    /* Messages that are not stored, sent before notices and retried from memory. Both may be NULL. */
    bool (*next_message)(void *self, struct evd_message *ret_message);
    void (*message_attempted)(void *self, enum evd_mail_result result, const struct evd_smtp_reply *reply);
    void *self;
};

/** NULL when there is no memory or thread for it. */
struct evd_mailer *evd_mailer_open(const struct evd_mailer_options *options);

/** Aborts a transfer within about a second; it is retried later. Close it before the runtime. */
void evd_mailer_close(struct evd_mailer *mailer);

#endif
