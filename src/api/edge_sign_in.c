/* Built-in sign-in at the edge: the cookie, the check of the origin, and the limits on callers without a token. */
#include "edge_private.h"

#include "evidenced/auth/token_mint.h"
#include "evidenced/base/clock.h"

#include <assert.h>

enum { COOKIE_SECONDS = 365 * 86400 };

/* Per client address. Every tab fetches tokens, and a whole institution may share one address. */
static const struct evd_limits token_limits = {.rate = 20, .burst = 200}, link_limits = {.rate = 1, .burst = 60};

void evd_edge_offer_sign_in(struct evd_edge *edge, const struct evd_edge_sign_in *sign_in) {
    atomic_store(&edge->sign_in, sign_in);
}

static bool has_own_token(const struct evd_edge_request *request) {
    const struct evd_edge_sign_in *sign_in = atomic_load(&request->edge->sign_in);
    return sign_in != NULL && evd_mint_key_is_named_by(sign_in->key, request->token);
}

struct evd_keyring *evd_edge_keyring(const struct evd_edge_request *request) {
    return has_own_token(request) ? atomic_load(&request->edge->sign_in)->keyring : request->edge->options.keyring;
}

static bool is_https(struct evd_text origin) {
    return evd_text_starts_with(origin, EVD_TEXT("https://"));
}

/* The session cookie's name, followed by `=`. The prefix `__Host-` keeps sibling domains from setting it. The name
 * includes our port, because browsers share cookies among ports. */
static struct evd_text cookie_name(struct evd_edge_request *request) {
    struct evd_text origin = request->call.sign_in.service->origin;
    const char *end = origin.bytes + origin.size_bytes, *port = memrchr(origin.bytes, ':', origin.size_bytes);
    assert(port != NULL);
    if (port[1] == '/' || end[-1] == ']') port = end - 1; /* the origin has no explicit port */
    return evd_text_print(&request->exchange->arena, "%sevidenced-session%.*s=", is_https(origin) ? "__Host-" : "",
                          (int)(end - port - 1), port + 1);
}

static struct evd_text cookie_of(struct evd_edge_request *request) {
    struct evd_text name = cookie_name(request), rest = evd_http_exchange_header(request->exchange, "Cookie");
    while (rest.size_bytes > 0) {
        const char *end = memchr(rest.bytes, ';', rest.size_bytes);
        size_t size_bytes = end == NULL ? rest.size_bytes : (size_t)(end - rest.bytes) + 1;
        struct evd_text pair = evd_text_trim((struct evd_text){rest.bytes, size_bytes - (end != NULL)});
        if (evd_text_starts_with(pair, name))
            return (struct evd_text){pair.bytes + name.size_bytes, pair.size_bytes - name.size_bytes};
        rest = (struct evd_text){rest.bytes + size_bytes, rest.size_bytes - size_bytes};
    }
    return EVD_TEXT("");
}

/* A proxy appends the address that it saw; the entries before it are the client's own claims. */
static evd_uuid client_of(const struct evd_edge_request *request) {
    struct evd_text list = evd_http_exchange_header(request->exchange, "X-Forwarded-For");
    if (list.size_bytes == 0 || !evd_edge_peer_is_proxy(request)) return evd_network_client(request->exchange->peer);
    const char *comma = memrchr(list.bytes, ',', list.size_bytes), *last = comma == NULL ? list.bytes : comma + 1;
    return evd_network_client(evd_text_trim((struct evd_text){last, list.size_bytes - (size_t)(last - list.bytes)}));
}

static struct evd_edge_reply *admit_anonymous(struct evd_edge_request *request) {
    struct evd_edge *edge = request->edge;
    struct evd_call *call = &request->call;
    struct evd_text origin = call->sign_in.service->origin;
    if (!evd_text_equal(evd_http_exchange_header(request->exchange, "Origin"), origin)) {
        struct evd_outcome outcome =
            evd_refused(EVD_REASON_PERMISSION,
                        evd_text_print(&request->exchange->arena, "Signing in works only at " EVD_TEXT_FMT "/app/.",
                                       EVD_TEXT_ARG(origin)));
        return evd_edge_problem(request, &outcome, 0);
    }
    bool uses_cookie = call->command->request == NULL; /* other anonymous commands send a link, password or address */
    evd_uuid client = client_of(request);
    const struct evd_text part = evd_uuid_part(&client);
    if (!evd_limiter_spend(edge->addresses, uses_cookie ? &token_limits : &link_limits,
                           evd_uuid_derive(uses_cookie ? "tokens" : "links", &part, 1),
                           evd_clock_monotonic_us(edge->options.clock)))
        return evd_edge_refuse(request, EVD_BUSY,
                               EVD_TEXT("Too many sign-in requests came from this address; please try again shortly."));
    call->sign_in.cookie = cookie_of(request);
    call->sign_in.client = client;
    return NULL;
}

struct evd_edge_reply *evd_edge_take_sign_in(struct evd_edge_request *request) {
    const struct evd_edge_sign_in *sign_in = atomic_load(&request->edge->sign_in);
    struct evd_call *call = &request->call;
    if (!call->command->uses_sign_in) return NULL;
    if (sign_in == NULL)
        return evd_edge_refuse(request, EVD_NOT_FOUND,
                               EVD_TEXT("Built-in sign-in is off. The option sign-in-url turns it on."));
    call->sign_in.service = &sign_in->service;
    call->sends_mail = request->edge->options.sends_mail;
    return call->command->anonymous ? admit_anonymous(request) : NULL;
}

struct evd_edge_reply *evd_edge_sign_in_reply(struct evd_edge_request *request) {
    const struct evd_call_sign_in *sign_in = &request->call.sign_in;
    struct evd_edge_reply *reply = evd_edge_call_reply(request);
    if (request->call.outcome.code != EVD_OK) return reply;
    if (sign_in->new_cookie.size_bytes == 0) return reply;
    struct evd_text name = cookie_name(request);
    /* Not Secure over http, which is loopback only: Safari would drop the cookie there. */
    evd_edge_reply_header(reply, "Set-Cookie",
                          evd_text_print(&request->exchange->arena,
                                         EVD_TEXT_FMT EVD_TEXT_FMT "; Path=/; Max-Age=%d; HttpOnly; SameSite=Strict%s",
                                         EVD_TEXT_ARG(name), EVD_TEXT_ARG(sign_in->new_cookie), COOKIE_SECONDS,
                                         is_https(sign_in->service->origin) ? "; Secure" : ""));
    return reply;
}
