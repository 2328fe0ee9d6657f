/* The queue of sign-in links and invitations that wait for the mailer, and their wording. */
#include "daemon_call.h"
#include "daemon_private.h"

#include "evidenced/commands/sign_in.h"
#include "evidenced/domain/people/account.h"
#include "evidenced/domain/people/mail_budget.h"
#include "evidenced/effects/link_mail.h"
#include "evidenced/effects/mailer.h"

#include <assert.h>
#include <inttypes.h>
#include <pthread.h>
#include <time.h>

enum { QUEUE_MAILS = 256 };

struct evd_link_queue {
    struct evd_daemon *daemon;
    pthread_mutex_t mutex;
    struct evd_link_mail mails[QUEUE_MAILS];
    size_t first, count;
    struct evd_mail_budget budget;
};

struct evd_link_queue *evd_link_queue_new(struct evd_daemon *daemon) {
    struct evd_link_queue *queue = calloc(1, sizeof *queue);
    if (queue == NULL) return NULL;
    queue->daemon = daemon;
    (void)pthread_mutex_init(&queue->mutex, NULL);
    return queue;
}

void evd_link_queue_free(struct evd_link_queue *queue) {
    if (queue == NULL) return;
    (void)pthread_mutex_destroy(&queue->mutex);
    free(queue);
}

static void report_dropped(struct evd_daemon *daemon, const char *error) {
    evd_daemon_link_attempted(daemon, EVD_MAIL_ABANDONED, &(struct evd_smtp_reply){.error = error});
}

/* Why the mail cannot be queued, or NULL. Half of the queue is kept for mail that lets people back in. */
static const char *admit(struct evd_link_queue *queue, enum evd_link_mail_kind kind) {
    const bool is_unconfirmed = kind == EVD_LINK_MAIL_INVITATION || kind == EVD_LINK_MAIL_CONFIRMATION;
    if (queue->count >= (is_unconfirmed ? QUEUE_MAILS / 2 : QUEUE_MAILS)) return "The queue is full";
    if (is_unconfirmed && !evd_mail_budget_spend(&queue->budget, evd_clock_monotonic_ms(queue->daemon->clock)))
        return "Too many invitations and confirmations were sent today";
    return NULL;
}

void evd_link_queue_add(void *self, const struct evd_link_mail *mail) {
    struct evd_link_queue *queue = self;
    (void)pthread_mutex_lock(&queue->mutex);
    const char *refusal = admit(queue, mail->kind);
    if (refusal == NULL) queue->mails[(queue->first + queue->count++) % QUEUE_MAILS] = *mail;
    (void)pthread_mutex_unlock(&queue->mutex);
    if (refusal != NULL) report_dropped(queue->daemon, refusal);
}

static bool dequeue(struct evd_link_queue *queue, struct evd_link_mail *ret_mail) {
    (void)pthread_mutex_lock(&queue->mutex);
    bool found = queue->count > 0;
    if (found) {
        *ret_mail = queue->mails[queue->first];
        explicit_bzero(&queue->mails[queue->first], sizeof *ret_mail);
        queue->first = (queue->first + 1) % QUEUE_MAILS;
        queue->count--;
    }
    (void)pthread_mutex_unlock(&queue->mutex);
    return found;
}

static bool create_link(struct evd_daemon *daemon, struct evd_link_mail *mail) {
    struct evd_daemon_call own;
    evd_daemon_call_init(&own, &evd_create_mail_link, evd_uuid_nil(), mail);
    own.call.sign_in.service = evd_daemon_sign_in_service(daemon);
    enum evd_outcome_code code = evd_daemon_call_run(&own, daemon->runtime);
    const struct evd_log_field person = EVD_LOG_FIELD_UUID("person", own.call.sign_in.link_for);
    if (code == EVD_OK) evd_log_event(daemon->log, EVD_LOG_INFO, "mail-link-created", &person, 1);
    evd_daemon_call_done(&own);
    if (code != EVD_OK && code != EVD_NOT_FOUND && code != EVD_REFUSED)
        report_dropped(daemon, evd_outcome_entry_of(code)->detail);
    return code == EVD_OK;
}

static void compose_link(const struct evd_link_mail *mail, struct evd_message *ret_message) {
    const bool signs_in = mail->kind == EVD_LINK_MAIL_SIGN_IN;
    const int64_t lifetime_ms =
        evd_credential_lifetime_ms(signs_in ? EVD_CREDENTIAL_MAIL_LINK : EVD_CREDENTIAL_ADDRESS_LINK);
    ret_message->subject = signs_in ? "Your sign-in link for evidenced" : "Confirm your address for evidenced";
    (void)snprintf(ret_message->body, sizeof ret_message->body,
                   "%s\r\n\r\n%s\r\n\r\nIt works once, for %" PRId64 " minutes. Do not pass it on. If you did not "
                   "ask for it, ignore this message.\r\n",
                   signs_in ? "To sign in, open this link:"
                            : "To confirm this address, so that you can get back in without a password, open this link "
                              "in a browser where you are signed in:",
                   mail->url, lifetime_ms / 60000);
}

static void compose_address_change(const struct evd_daemon *daemon, struct evd_message *ret_message) {
    ret_message->subject = "Your sign-in address for evidenced has changed";
    (void)snprintf(ret_message->body, sizeof ret_message->body,
                   "This address was replaced or removed in your account at " EVD_TEXT_FMT ", and gets no more sign-in "
                   "links.\r\n\r\nIf you did not do this, somebody else is using your account. Ask the person who runs "
                   "the server to sign them out and to give you a recovery link.\r\n",
                   EVD_TEXT_ARG(evd_daemon_sign_in_service(daemon)->origin));
}

static void compose_invitation(const struct evd_daemon *daemon, const struct evd_link_mail *mail,
                               struct evd_message *ret_message) {
    const struct evd_text given = evd_config_text(daemon->config, EVD_CONFIG_CONSOLE_URL);
    const struct evd_sign_in_service *sign_in = evd_daemon_sign_in_service(daemon);
    assert(given.size_bytes > 0 || sign_in != NULL); /* or else the command refuses an address */
    const struct evd_text console = given.size_bytes > 0 ? given : sign_in->origin;
    const time_t expires = (time_t)(mail->expires_at_ms / 1000);
    char until[sizeof "2000-01-01 00:00 UTC"] = "";
    (void)strftime(until, sizeof until, "%Y-%m-%d %H:%M UTC", gmtime_r(&expires, &(struct tm){0}));
    ret_message->subject = "You are invited to a systematic review";
    (void)snprintf(ret_message->body, sizeof ret_message->body,
                   "%s invites you to the review \"%s\". To join, open this link:\r\n\r\n" EVD_TEXT_FMT
                   "%s%s\r\n\r\nIt works once, until %s. Do not pass it on. If you do not expect it, ignore this "
                   "message.\r\n",
                   mail->inviter[0] == '\0' ? "A colleague" : mail->inviter, mail->project, EVD_TEXT_ARG(console),
                   given.size_bytes > 0 ? "" : "/app/", mail->url, until);
}

bool evd_daemon_next_link(void *self, struct evd_message *ret_message) {
    struct evd_daemon *daemon = self;
    struct evd_link_mail mail;
    while (dequeue(daemon->link_queue, &mail)) {
        if (mail.kind == EVD_LINK_MAIL_SIGN_IN && !create_link(daemon, &mail)) continue;
        (void)snprintf(ret_message->address, sizeof ret_message->address, "%s", mail.address);
        switch (mail.kind) {
        case EVD_LINK_MAIL_SIGN_IN:
        case EVD_LINK_MAIL_CONFIRMATION: compose_link(&mail, ret_message); break;
        case EVD_LINK_MAIL_FORMER_ADDRESS: compose_address_change(daemon, ret_message); break;
        case EVD_LINK_MAIL_INVITATION: compose_invitation(daemon, &mail, ret_message); break;
        }
        return true;
    }
    return false;
}
