/* Built-in sign-in: the signing key, its keyring, and the queue of links that wait for the mailer. */
#include "daemon_call.h"
#include "daemon_private.h"

#include "evidenced/auth/token_mint.h"
#include "evidenced/commands/sign_in.h"
#include "evidenced/domain/people/account.h"
#include "evidenced/effects/mailer.h"
#include "evidenced/effects/password_hasher.h"

#include <inttypes.h>
#include <pthread.h>

#define ISSUER   "urn:evidenced:sign-in"
#define AUDIENCE "evidenced"

enum { QUEUE_MAILS = 256, LEEWAY_MS = 10000 };

struct evd_daemon_sign_in {
    struct evd_daemon *daemon;
    struct evd_edge_sign_in edge;
    char loopback[sizeof "http://127.0.0.1:65535"];
    pthread_mutex_t mutex; /* of the queue */
    struct evd_link_mail queue[QUEUE_MAILS];
    size_t first, count;
};

static struct evd_text mint(void *self, const struct evd_token_grant *grant, struct evd_arena *arena) {
    const struct evd_daemon_sign_in *sign_in = self;
    char subject[EVD_UUID_TEXT_BYTES + 1], session[EVD_UUID_TEXT_BYTES + 1], token[EVD_LIMIT_TOKEN_BYTES + 1],
        error[256];
    evd_uuid_format(grant->investigator, subject);
    evd_uuid_format(grant->session, session);
    const struct evd_mint_claims claims = {
        .issuer = EVD_TEXT(ISSUER),
        .audience = EVD_TEXT(AUDIENCE),
        .subject = evd_text_from(subject),
        .scope = evd_text_from(grant->may_create_projects ? "evidenced:create-project" : ""),
        .email = grant->email,
        .session = evd_text_from(session),
        .issued_ms = grant->now_ms,
        .life_seconds = EVD_SIGN_IN_TOKEN_SECONDS};
    if (!evd_mint_token(sign_in->edge.key, &claims, token, error)) return EVD_TEXT("");
    return evd_text_copy(arena, evd_text_from(token));
}

static void enqueue(void *self, const struct evd_link_mail *mail) {
    struct evd_daemon_sign_in *sign_in = self;
    (void)pthread_mutex_lock(&sign_in->mutex);
    bool fits = sign_in->count < QUEUE_MAILS;
    if (fits) sign_in->queue[(sign_in->first + sign_in->count++) % QUEUE_MAILS] = *mail;
    (void)pthread_mutex_unlock(&sign_in->mutex);
    if (!fits) evd_daemon_link_mailed(sign_in->daemon, "The queue is full", 0);
}

static bool dequeue(struct evd_daemon_sign_in *sign_in, struct evd_link_mail *ret_mail) {
    (void)pthread_mutex_lock(&sign_in->mutex);
    bool found = sign_in->count > 0;
    if (found) {
        *ret_mail = sign_in->queue[sign_in->first];
        explicit_bzero(&sign_in->queue[sign_in->first], sizeof *ret_mail);
        sign_in->first = (sign_in->first + 1) % QUEUE_MAILS;
        sign_in->count--;
    }
    (void)pthread_mutex_unlock(&sign_in->mutex);
    return found;
}

static bool create_link(struct evd_daemon_sign_in *sign_in, struct evd_link_mail *mail) {
    struct evd_daemon_call own;
    evd_daemon_call_init(&own, &evd_create_mail_link, evd_uuid_nil(), mail);
    own.call.sign_in.service = &sign_in->edge.service;
    enum evd_outcome_code code = evd_daemon_call_run(&own, sign_in->daemon->runtime);
    const struct evd_log_field person = EVD_LOG_FIELD_UUID("person", own.call.sign_in.link_for);
    if (code == EVD_OK) evd_log_event(sign_in->daemon->log, EVD_LOG_INFO, "mail-link-created", &person, 1);
    evd_daemon_call_done(&own);
    if (code != EVD_OK && code != EVD_NOT_FOUND && code != EVD_REFUSED)
        evd_daemon_link_mailed(sign_in->daemon, evd_outcome_entry_of(code)->detail, 0);
    return code == EVD_OK;
}

static void compose(const struct evd_link_mail *mail, enum evd_credential_kind kind, struct evd_message *ret_message) {
    bool signs_in = kind == EVD_CREDENTIAL_MAIL_LINK;
    ret_message->subject = signs_in ? "Your sign-in link for evidenced" : "Confirm your address for evidenced";
    (void)snprintf(ret_message->address, sizeof ret_message->address, "%s", mail->address);
    (void)snprintf(ret_message->body, sizeof ret_message->body,
                   "%s\r\n\r\n%s\r\n\r\nIt works once, for %" PRId64 " minutes. Do not pass it on. If you did not "
                   "ask for it, ignore this message.\r\n",
                   signs_in ? "To sign in, open this link:"
                            : "To confirm this address, open this link in a browser where you are signed in:",
                   mail->url, evd_credential_lifetime_ms(kind) / 60000);
}

static void compose_address_change(const struct evd_link_mail *mail, struct evd_text origin,
                                   struct evd_message *ret_message) {
    ret_message->subject = "Your sign-in address for evidenced has changed";
    (void)snprintf(ret_message->address, sizeof ret_message->address, "%s", mail->address);
    (void)snprintf(ret_message->body, sizeof ret_message->body,
                   "This address was replaced or removed in your account at " EVD_TEXT_FMT ", and gets no more sign-in "
                   "links.\r\n\r\nIf you did not do this, somebody else is using your account. Ask the person who runs "
                   "the server to sign them out and to give you a recovery link.\r\n",
                   EVD_TEXT_ARG(origin));
}

bool evd_daemon_next_link(void *self, struct evd_message *ret_message) {
    struct evd_daemon_sign_in *sign_in = ((struct evd_daemon *)self)->sign_in;
    struct evd_link_mail mail;
    while (sign_in != NULL && dequeue(sign_in, &mail)) {
        if (mail.is_former_address) {
            compose_address_change(&mail, sign_in->edge.service.origin, ret_message);
            return true;
        }
        bool signs_in = mail.url[0] == '\0';
        if (signs_in && !create_link(sign_in, &mail)) continue;
        compose(&mail, signs_in ? EVD_CREDENTIAL_MAIL_LINK : EVD_CREDENTIAL_ADDRESS_LINK, ret_message);
        return true;
    }
    return false;
}

void evd_daemon_link_mailed(void *self, const char *error, long status) {
    const struct evd_daemon *daemon = self;
    const struct evd_log_field fields[] = {EVD_LOG_FIELD_I64("smtp_status", status),
                                           EVD_LOG_FIELD_TEXT("error", evd_text_from(error == NULL ? "" : error))};
    evd_figures_mail(daemon->figures, error == NULL ? EVD_MAIL_SENT : EVD_MAIL_ABANDONED);
    if (error == NULL)
        evd_log_event(daemon->log, EVD_LOG_INFO, "link-mail-sent", fields, 1);
    else
        evd_log_event(daemon->log, EVD_LOG_WARN, "link-mail-failed", fields, 2);
}

static bool open_key(struct evd_daemon_sign_in *sign_in, char *ret_error) {
    const struct evd_token_rules rules = {
        .issuer = EVD_TEXT(ISSUER), .audience = EVD_TEXT(AUDIENCE), .leeway_ms = LEEWAY_MS, .is_own_issuer = true};
    struct evd_edge_sign_in *edge = &sign_in->edge;
    struct evd_sign_in_seed seed;
    struct evd_runtime *runtime = evd_daemon_open_lone_runtime(sign_in->daemon->store);
    enum evd_outcome_code code = evd_daemon_call(runtime, &evd_open_sign_in_key, evd_uuid_nil(), &seed);
    evd_runtime_close(runtime);
    if (code != EVD_OK)
        return evd_daemon_fail(ret_error, "The key for built-in sign-in cannot be read or created: %s",
                               evd_outcome_entry_of(code)->detail);
    edge->key = evd_mint_key_from_seed((struct evd_text){seed.bytes, sizeof seed.bytes});
    explicit_bzero(&seed, sizeof seed);
    edge->keyring = evd_keyring_new(&rules);
    struct evd_jwks *jwks = edge->key == NULL || edge->keyring == NULL ? NULL : evd_mint_key_jwks(edge->key);
    if (jwks == NULL) return evd_daemon_fail(ret_error, "Out of memory at start-up.");
    evd_keyring_replace(edge->keyring, jwks);
    return true;
}

bool evd_daemon_open_sign_in(struct evd_daemon *daemon, char ret_error[EVD_DAEMON_ERROR_BYTES]) {
    struct evd_text origin = evd_config_text(daemon->config, EVD_CONFIG_SIGN_IN_URL);
    if (origin.size_bytes == 0) return true;
    struct evd_daemon_sign_in *sign_in = daemon->sign_in = calloc(1, sizeof *sign_in);
    if (sign_in == NULL) return evd_daemon_fail(ret_error, "Out of memory at start-up.");
    sign_in->daemon = daemon;
    (void)pthread_mutex_init(&sign_in->mutex, NULL);
    if (evd_text_equal(origin, EVD_TEXT("loopback"))) {
        uint16_t port = (uint16_t)evd_http_server_port(daemon->servers[EVD_DOOR_API]);
        if (port == 0) return evd_daemon_fail(ret_error, "sign-in-url is loopback, but the API has no TCP port.");
        (void)snprintf(sign_in->loopback, sizeof sign_in->loopback,
                       port == 80 ? "http://127.0.0.1" : "http://127.0.0.1:%u", (unsigned)port);
        origin = evd_text_from(sign_in->loopback);
    }
    sign_in->edge.service =
        (struct evd_sign_in_service){.origin = origin, .mint = mint, .send = enqueue, .self = sign_in};
    if (!open_key(sign_in, ret_error)) return false;
    if (evd_text_equal(evd_config_text(daemon->config, EVD_CONFIG_PASSWORDS), EVD_TEXT("on"))) {
        sign_in->edge.service.hasher = evd_password_hasher_open();
        if (sign_in->edge.service.hasher == NULL)
            return evd_daemon_fail(ret_error, "The thread that hashes passwords cannot start.");
    }
    evd_edge_offer_sign_in(daemon->edge, &sign_in->edge);
    return true;
}

void evd_daemon_close_sign_in(struct evd_daemon *daemon) {
    struct evd_daemon_sign_in *sign_in = daemon->sign_in;
    if (sign_in == NULL) return;
    evd_password_hasher_close(sign_in->edge.service.hasher);
    evd_keyring_free(sign_in->edge.keyring);
    evd_mint_key_close(sign_in->edge.key);
    (void)pthread_mutex_destroy(&sign_in->mutex);
    free(sign_in);
}
