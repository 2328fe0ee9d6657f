/* Built-in sign-in: the signing key, its keyring and the password hasher. */
#include "daemon_call.h"
#include "daemon_private.h"

#include "evidenced/auth/token_mint.h"
#include "evidenced/commands/sign_in.h"
#include "evidenced/effects/password_hasher.h"

#define ISSUER   "urn:evidenced:sign-in"
#define AUDIENCE "evidenced"

enum { LEEWAY_MS = 10000 };

struct evd_daemon_sign_in {
    struct evd_daemon *daemon;
    struct evd_edge_sign_in edge;
    char loopback[sizeof "http://127.0.0.1:65535"];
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

const struct evd_sign_in_service *evd_daemon_sign_in_service(const struct evd_daemon *daemon) {
    return daemon->sign_in == NULL ? NULL : &daemon->sign_in->edge.service;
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
    if (evd_text_equal(origin, EVD_TEXT("loopback"))) {
        uint16_t port = (uint16_t)evd_http_server_port(daemon->servers[EVD_DOOR_API]);
        if (port == 0) return evd_daemon_fail(ret_error, "sign-in-url is loopback, but the API has no TCP port.");
        (void)snprintf(sign_in->loopback, sizeof sign_in->loopback,
                       port == 80 ? "http://127.0.0.1" : "http://127.0.0.1:%u", (unsigned)port);
        origin = evd_text_from(sign_in->loopback);
    }
    sign_in->edge.service = (struct evd_sign_in_service){.origin = origin, .mint = mint, .self = sign_in};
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
    free(sign_in);
}
