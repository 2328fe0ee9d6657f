#include "evidenced/auth/provider.h"

#include "evidenced/base/condition.h"
#include "evidenced/base/sha256.h"
#include "strict_json.h"

#include <arpa/inet.h>
#include <curl/curl.h>
#include <errno.h>
#include <signal.h>
#include <stdatomic.h>
#include <unistd.h>

enum {
    TIMEOUT_MS = 5000,
    ON_DEMAND_INTERVAL_MS = 5000,
    WAIT_MS = 2000,
    RETRY_MS = 15000,
    URL_BYTES = 2048,
    SHOWN_URL_BYTES = 200,
    PATH_BYTES = 4096,
    HTTP_OK = 200,
    LOOPBACK_NETWORK = 127,
    JSON_DEPTH = 16,
    JSON_VALUES = 8192
};

struct evd_provider {
    struct evd_provider_options options;
    pthread_t thread;
    atomic_bool stopping;

    pthread_mutex_t mutex;
    pthread_cond_t changed;
    int64_t due_ms, on_demand_from_ms; /* monotonic */
    bool is_demanded;                  /* until a refresh that began after the demand has ended */

    /* Used only by the refreshing thread. */
    char cache_path[PATH_BYTES], url[URL_BYTES], error[EVD_KEYRING_ERROR_BYTES];
    struct evd_sha256 cached;
    size_t body_bytes;
    char body[EVD_JWKS_BYTES];
};

bool evd_provider_is_source(const char *source) {
    return strcmp(source, "discover") == 0 || strstr(source, "://") != NULL;
}

/* The query is left out, because it may hold a credential. */
static bool fail(struct evd_provider *provider, const char *cause) {
    size_t length = strcspn(provider->url, "?");
    (void)snprintf(provider->error, sizeof provider->error, "Cannot get token keys from %.*s: %.256s",
                   length < SHOWN_URL_BYTES ? (int)length : SHOWN_URL_BYTES, provider->url, cause);
    return false;
}

static bool is_https(const char *url) {
    return evd_text_starts_with(evd_text_from(url), EVD_TEXT("https://"));
}

static bool is_loopback(const char *url) {
    CURLU *parsed = curl_url();
    char *host = NULL;
    uint8_t address[4];
    bool loopback = parsed != NULL && curl_url_set(parsed, CURLUPART_URL, url, 0) == CURLUE_OK &&
                    curl_url_get(parsed, CURLUPART_HOST, &host, 0) == CURLUE_OK &&
                    (strcmp(host, "localhost") == 0 || strcmp(host, "[::1]") == 0 ||
                     (inet_pton(AF_INET, host, address) == 1 && address[0] == LOOPBACK_NETWORK));
    curl_free(host);
    curl_url_cleanup(parsed);
    return loopback;
}

bool evd_provider_url_is_allowed(const char *url) {
    return is_https(url) || (evd_text_starts_with(evd_text_from(url), EVD_TEXT("http://")) && is_loopback(url));
}

static size_t on_data(const char *bytes, size_t size, size_t count, void *self) {
    struct evd_provider *provider = self;
    if (size * count > sizeof provider->body - provider->body_bytes) return 0;
    memcpy(provider->body + provider->body_bytes, bytes, size * count);
    provider->body_bytes += size * count;
    return size * count;
}

static int on_progress(void *self, curl_off_t to_receive, curl_off_t received, curl_off_t to_send, curl_off_t sent) {
    (void)to_receive, (void)received, (void)to_send, (void)sent;
    return atomic_load(&((struct evd_provider *)self)->stopping);
}

/* Reads `url` into `body`. Redirects are not followed. */
static bool download(struct evd_provider *provider) {
    char cause[CURL_ERROR_SIZE];
    long status = 0;
    if (!evd_provider_url_is_allowed(provider->url))
        return fail(provider, "The URL must use https, or http on a loopback address.");
    CURL *curl = curl_easy_init();
    if (curl == NULL) return fail(provider, "Out of memory.");
    provider->body_bytes = 0;
    (void)curl_easy_setopt(curl, CURLOPT_URL, provider->url);
    (void)curl_easy_setopt(curl, CURLOPT_USERAGENT, "evidenced");
    (void)curl_easy_setopt(curl, CURLOPT_NOSIGNAL, 1L);
    (void)curl_easy_setopt(curl, CURLOPT_TIMEOUT_MS, (long)TIMEOUT_MS);
    (void)curl_easy_setopt(curl, CURLOPT_WRITEFUNCTION, on_data);
    (void)curl_easy_setopt(curl, CURLOPT_WRITEDATA, provider);
    (void)curl_easy_setopt(curl, CURLOPT_NOPROGRESS, 0L);
    (void)curl_easy_setopt(curl, CURLOPT_XFERINFOFUNCTION, on_progress);
    (void)curl_easy_setopt(curl, CURLOPT_XFERINFODATA, provider);
    if (is_loopback(provider->url)) (void)curl_easy_setopt(curl, CURLOPT_NOPROXY, "*");
    if (provider->options.ca_file[0] != '\0') {
        (void)curl_easy_setopt(curl, CURLOPT_CAINFO, provider->options.ca_file);
        (void)curl_easy_setopt(curl, CURLOPT_CAPATH, NULL); /* or the system's directory is trusted too */
    }
    CURLcode code = curl_easy_perform(curl);
    (void)curl_easy_getinfo(curl, CURLINFO_RESPONSE_CODE, &status);
    curl_easy_cleanup(curl);
    if (code == CURLE_WRITE_ERROR) return fail(provider, "The response is larger than 256 KiB.");
    if (code != CURLE_OK) return fail(provider, curl_easy_strerror(code));
    (void)snprintf(cause, sizeof cause, "The response has HTTP status %ld.", status);
    return status == HTTP_OK || fail(provider, cause);
}

static bool take_jwks_url(struct evd_provider *provider, const json_t *document) {
    const char *issuer = json_string_value(json_object_get(document, "issuer"));
    const char *url = json_string_value(json_object_get(document, "jwks_uri"));
    char cause[CURL_ERROR_SIZE];
    if (issuer == NULL || url == NULL || strlen(url) >= sizeof provider->url)
        return fail(provider, "The discovery document needs an issuer and a jwks_uri shorter than 2048 bytes.");
    (void)snprintf(cause, sizeof cause, "token-issuer must equal the provider's issuer, \"%.200s\".", issuer);
    if (strcmp(issuer, provider->options.issuer) != 0) return fail(provider, cause);
    if (is_https(issuer) && !is_https(url)) return fail(provider, "The jwks_uri of an https issuer must use https.");
    (void)snprintf(provider->url, sizeof provider->url, "%s", url);
    return true;
}

/* Sets `url` to that of the key set. */
static bool locate_keys(struct evd_provider *provider) {
    const char *issuer = provider->options.issuer;
    int length = (int)strlen(issuer);
    struct evd_strict_object document = {0};
    (void)snprintf(provider->url, sizeof provider->url, "%s", provider->options.source);
    if (strcmp(provider->url, "discover") != 0) return true;
    if (length > 0 && issuer[length - 1] == '/') length--;
    (void)snprintf(provider->url, sizeof provider->url, "%.*s/.well-known/openid-configuration", length, issuer);
    if (!download(provider)) return false;
    struct evd_text body = {provider->body, provider->body_bytes};
    if (evd_strict_json_object(body, JSON_DEPTH, JSON_VALUES, &document) != EVD_STRICT_JSON_OK)
        return fail(provider, "The response is not a JSON object.");
    bool found = take_jwks_url(provider, document.root);
    evd_strict_object_done(&document);
    return found;
}

static bool write_cache(struct evd_provider *provider) {
    char temporary[PATH_BYTES + sizeof ".new"];
    (void)snprintf(temporary, sizeof temporary, "%s.new", provider->cache_path);
    FILE *file = fopen(temporary, "we");
    bool written = file != NULL && fwrite(provider->body, provider->body_bytes, 1, file) == 1 && fflush(file) == 0 &&
                   fsync(fileno(file)) == 0 && rename(temporary, provider->cache_path) == 0;
    if (!written) {
        (void)snprintf(provider->error, sizeof provider->error, "Cannot cache the token keys in %.300s: %s.",
                       provider->cache_path, strerrordesc_np(errno));
        (void)unlink(provider->cache_path); /* it may hold a revoked key */
    }
    if (file != NULL) (void)fclose(file);
    return written;
}

static bool fetch_keys(struct evd_provider *provider) {
    char cause[EVD_KEYRING_ERROR_BYTES];
    if (!locate_keys(provider) || !download(provider)) return false;
    struct evd_sha256 digest = evd_sha256_of(provider->body, provider->body_bytes);
    if (evd_sha256_equal(&digest, &provider->cached)) return true;
    struct evd_jwks *jwks = evd_jwks_new((struct evd_text){provider->body, provider->body_bytes}, cause);
    if (jwks == NULL) return fail(provider, cause);
    evd_keyring_replace(provider->options.keyring, jwks);
    memset(&provider->cached, 0, sizeof provider->cached);
    if (!write_cache(provider)) return false;
    provider->cached = digest;
    return true;
}

/* Returns when the next refresh is due. */
static int64_t refresh(struct evd_provider *provider) {
    const struct evd_provider_options *options = &provider->options;
    struct evd_sha256 before = provider->cached;
    bool fetched = fetch_keys(provider);
    if (!atomic_load(&provider->stopping))
        options->refreshed(options->self, !evd_sha256_equal(&before, &provider->cached),
                           fetched ? NULL : provider->error);
    return evd_clock_monotonic_ms(options->clock) +
           (fetched || options->refresh_ms < RETRY_MS ? options->refresh_ms : RETRY_MS);
}

static void *run_thread(void *self) {
    struct evd_provider *provider = self;
    sigset_t all;
    (void)sigfillset(&all);
    (void)pthread_sigmask(SIG_BLOCK, &all, NULL);
    (void)pthread_mutex_lock(&provider->mutex);
    while (!atomic_load(&provider->stopping)) {
        int64_t wait_ms = provider->due_ms - evd_clock_monotonic_ms(provider->options.clock);
        bool was_demanded = provider->is_demanded;
        if (wait_ms > 0 && !was_demanded) {
            evd_condition_wait(&provider->changed, &provider->mutex, wait_ms);
            continue;
        }
        (void)pthread_mutex_unlock(&provider->mutex);
        int64_t due_ms = refresh(provider);
        (void)pthread_mutex_lock(&provider->mutex);
        provider->due_ms = due_ms;
        if (!was_demanded) continue;
        provider->is_demanded = false;
        provider->on_demand_from_ms = evd_clock_monotonic_ms(provider->options.clock) + ON_DEMAND_INTERVAL_MS;
        (void)pthread_cond_broadcast(&provider->changed);
    }
    (void)pthread_mutex_unlock(&provider->mutex);
    return NULL;
}

bool evd_provider_refresh(struct evd_provider *provider, bool may_wait) {
    int64_t now_ms = evd_clock_monotonic_ms(provider->options.clock), until_ms = now_ms + WAIT_MS;
    (void)pthread_mutex_lock(&provider->mutex);
    if (!provider->is_demanded && now_ms >= provider->on_demand_from_ms) {
        provider->is_demanded = true;
        (void)pthread_cond_broadcast(&provider->changed);
        for (; may_wait && provider->is_demanded && now_ms < until_ms;
             now_ms = evd_clock_monotonic_ms(provider->options.clock))
            evd_condition_wait(&provider->changed, &provider->mutex, until_ms - now_ms);
    }
    bool is_done = !provider->is_demanded;
    (void)pthread_mutex_unlock(&provider->mutex);
    return is_done;
}

static void release(struct evd_provider *provider) {
    (void)pthread_cond_destroy(&provider->changed);
    (void)pthread_mutex_destroy(&provider->mutex);
    free(provider);
}

struct evd_provider *evd_provider_open(const struct evd_provider_options *options,
                                       char ret_error[EVD_KEYRING_ERROR_BYTES]) {
    /* The cache is named after its source, so that another provider never inherits these keys. */
    const struct evd_text source[] = {evd_text_from(options->source), evd_text_from(options->issuer)};
    char name[EVD_UUID_TEXT_BYTES + 1], cache_error[EVD_KEYRING_ERROR_BYTES];
    struct evd_provider *provider =
        curl_global_init(CURL_GLOBAL_DEFAULT) == CURLE_OK ? calloc(1, sizeof *provider) : NULL;
    if (provider == NULL) {
        (void)snprintf(ret_error, EVD_KEYRING_ERROR_BYTES, "Out of memory at start-up.");
        return NULL;
    }
    provider->options = *options;
    (void)pthread_mutex_init(&provider->mutex, NULL);
    evd_condition_init(&provider->changed);
    evd_uuid_format(evd_uuid_derive("jwks", source, 2), name);
    (void)snprintf(provider->cache_path, sizeof provider->cache_path, "%s/jwks-%s.json", options->cache_directory,
                   name);
    provider->due_ms = refresh(provider);
    if (evd_keyring_count(options->keyring) > 0 ||
        evd_keyring_load(options->keyring, provider->cache_path, cache_error)) {
        if (pthread_create(&provider->thread, NULL, run_thread, provider) == 0) return provider;
        (void)fail(provider, "No thread can be started.");
    }
    memcpy(ret_error, provider->error, sizeof provider->error);
    release(provider);
    return NULL;
}

void evd_provider_close(struct evd_provider *provider) {
    if (provider == NULL) return;
    (void)pthread_mutex_lock(&provider->mutex);
    atomic_store(&provider->stopping, true);
    (void)pthread_cond_broadcast(&provider->changed);
    (void)pthread_mutex_unlock(&provider->mutex);
    (void)pthread_join(provider->thread, NULL);
    release(provider);
}
