#include "edge_private.h"

#include "evidenced/base/array.h"

#include "console_files.h"
#include "directories.inc"
#include "evidenced/api/console.h"
#include "evidenced/base/config.h"

#include <errno.h>
#include <jansson.h>
#include <limits.h>
#include <pthread.h>
#include <unistd.h>

#define HOST_CHARACTERS "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789.-:[]"
#define SCRIPT_ASSET(name)                                                                                             \
    { "/app/" name, name, "text/javascript; charset=utf-8" }

/*
 * The API reference's renderer needs inline styles and builds HTML from strings. The sandbox gives the page an origin
 * of its own, so it cannot reach the console's storage or windows. It may open no connection.
 */
#define REFERENCE_POLICY                                                                                               \
    "sandbox allow-scripts; default-src 'none'; script-src 'self'; style-src 'unsafe-inline'; img-src 'self' data:; "  \
    "base-uri 'none'; form-action 'none'; frame-ancestors 'none'"

#define GUIDE_PATH  "/app/guide/"
#define CHUNKS_PATH "/app/chunks/"

enum {
    INDEX,
    SCRIPT,
    STYLE,
    ICON,
    PDF,
    PDF_WORKER,
    PDF_DATA,
    JPEG_2000_DECODER,
    FAX_DECODER,
    WORD_WRITER,
    TIFF_WRITER,
    REFERENCE,
    REFERENCE_SCRIPT,
    SETTINGS,
    ASSET_COUNT,
    FIRST_OPTIONAL = WORD_WRITER /* an operator's own console may lack these */
};

static const struct {
    const char *path, *file, *content_type;
} assets[ASSET_COUNT] = {
    [INDEX] = {"/app/", "index.html", "text/html; charset=utf-8"},
    [SCRIPT] = SCRIPT_ASSET("console.js"),
    [STYLE] = {"/app/console.css", "console.css", "text/css; charset=utf-8"},
    [ICON] = {"/app/icon.svg", "icon.svg", "image/svg+xml"},
    [PDF] = SCRIPT_ASSET("pdf.js"),
    [PDF_WORKER] = SCRIPT_ASSET("pdf-worker.js"),
    [PDF_DATA] = SCRIPT_ASSET("pdf-data.js"),
    [JPEG_2000_DECODER] = SCRIPT_ASSET("openjpeg_nowasm_fallback.js"),
    [FAX_DECODER] = SCRIPT_ASSET("jbig2_nowasm_fallback.js"),
    [WORD_WRITER] = SCRIPT_ASSET("word.js"),
    [TIFF_WRITER] = SCRIPT_ASSET("tiff.js"),
    [REFERENCE] = {"/app/reference.html", "reference.html", "text/html; charset=utf-8"},
    [REFERENCE_SCRIPT] = SCRIPT_ASSET("reference.js"),
    [SETTINGS] = {"/app/settings.json", NULL, "application/json"},
};

struct contents {
    pthread_mutex_t lock; /* held while a request loads or compresses a file */
    struct evd_console_file items[ASSET_COUNT];
    struct evd_console_folder chunks; /* scripts and the stylesheet; each name holds a hash of its content */
    struct evd_console_folder guide;  /* opened on demand: they are many, and do not depend on each other */
};

struct evd_console {
    struct contents *contents; /* points to `storage`, so that requests can change it through a const console */
    struct contents storage;
    char *policy; /* NULL: off or not installed */
};

static int open_chunks(const char *directory, struct evd_console_folder *ret_chunks) {
    int error = evd_console_folder_list(directory, ret_chunks);
    for (size_t i = 0; error == 0 && i < ret_chunks->count; i++)
        error = evd_console_file_open(ret_chunks->entries[i].path, &ret_chunks->entries[i].file);
    return error;
}

/* Opens the console's files. The default directory is usually relative to the program, so it fits any install
 * prefix. */
static int open_files(struct evd_console *console, const char *directory, char *ret_error, size_t error_bytes) {
    char program[PATH_MAX] = "", path[2 * PATH_MAX];
    const bool is_default = directory[0] == '\0';
    if (is_default) directory = EVD_CONSOLE_DIRECTORY;
    if (is_default && directory[0] != '/') {
        char *slash = readlink("/proc/self/exe", program, sizeof program - 1) > 0 ? strrchr(program, '/') : NULL;
        if (slash != NULL) slash[1] = '\0';
    }
    for (int i = 0; i < SETTINGS; i++) {
        (void)snprintf(path, sizeof path, "%s%s/%s", program, directory, assets[i].file);
        int error = evd_console_file_open(path, &console->storage.items[i]);
        bool is_optional = i >= FIRST_OPTIONAL;
        if (error == 0 || (error == ENOENT && is_optional)) continue;
        (void)snprintf(ret_error, error_bytes, "The console's file %s cannot be read: %s.", path, strerror(error));
        return error;
    }
    (void)snprintf(path, sizeof path, "%s%s/chunks", program, directory);
    int error = open_chunks(path, &console->storage.chunks);
    if (error == 0) {
        (void)snprintf(path, sizeof path, "%s%s/guide", program, directory);
        error = evd_console_folder_list(path, &console->storage.guide);
    }
    if (error != 0)
        (void)snprintf(ret_error, error_bytes, "The console's folder %s cannot be read: %s.", path, strerror(error));
    return error;
}

/* The length of an http(s) URL's origin; 0 for anything else. */
static int origin_length(const char *url) {
    size_t scheme = strncmp(url, "https://", 8) == 0 ? 8 : strncmp(url, "http://", 7) == 0 ? 7 : 0;
    size_t end = scheme + strspn(url + scheme, HOST_CHARACTERS);
    return scheme > 0 && end > scheme && (url[end] == '/' || url[end] == '\0') ? (int)end : 0;
}

static char *make_policy(const struct evd_config *config, const char *issuer) {
    const struct evd_text models = evd_config_text(config, EVD_CONFIG_MODEL_ORIGINS);
    char *policy = NULL;
    if (asprintf(&policy,
                 "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self' data:; base-uri 'none'; "
                 "form-action 'none'; frame-ancestors 'none'; require-trusted-types-for 'script'; "
                 "connect-src 'self' %.*s %s%s%s",
                 origin_length(issuer), issuer, evd_config_text(config, EVD_CONFIG_CONSOLE_ORIGINS).bytes,
                 models.size_bytes > 0 ? " " : "", models.bytes) < 0)
        return NULL;
    for (char *comma = strchr(policy, ','); comma != NULL; comma = strchr(comma, ','))
        *comma = ' ';
    return policy;
}

static struct evd_console_file make_settings(const struct evd_config *config, const char *issuer) {
    const struct evd_text models = evd_config_text(config, EVD_CONFIG_MODEL_ORIGINS);
    json_t *settings = json_pack("{sssssssssbsbsbss*}", "issuer", issuer, "clientId",
                                 evd_config_text(config, EVD_CONFIG_CONSOLE_CLIENT_ID).bytes, "scope",
                                 evd_config_text(config, EVD_CONFIG_CONSOLE_SCOPE).bytes, "parameters",
                                 evd_config_text(config, EVD_CONFIG_CONSOLE_AUTH_PARAMETERS).bytes, "links",
                                 evd_config_text(config, EVD_CONFIG_SIGN_IN_URL).size_bytes > 0, "mail",
                                 evd_config_text(config, EVD_CONFIG_SMTP_SERVER).size_bytes > 0, "passwords",
                                 evd_text_equal(evd_config_text(config, EVD_CONFIG_PASSWORDS), EVD_TEXT("on")),
                                 "modelOrigins", models.size_bytes > 0 ? models.bytes : NULL);
    struct evd_console_file content = {.size_bytes = json_dumpb(settings, NULL, 0, JSON_COMPACT)};
    if (content.size_bytes > 0) content.bytes = malloc(content.size_bytes);
    if (content.bytes != NULL) (void)json_dumpb(settings, content.bytes, content.size_bytes, JSON_COMPACT);
    json_decref(settings);
    return content;
}

static bool load(struct evd_console *console, const struct evd_config *config, char *ret_error, size_t error_bytes) {
    enum { ON, OFF }; /* the choices of the `console` option, in order */
    const char *directory = evd_config_text(config, EVD_CONFIG_CONSOLE_DIRECTORY).bytes;
    bool signs_in = evd_config_text(config, EVD_CONFIG_CONSOLE_CLIENT_ID).size_bytes > 0;
    const char *issuer = signs_in ? evd_config_text(config, EVD_CONFIG_TOKEN_ISSUER).bytes : "";
    if (evd_config_choice(config, EVD_CONFIG_CONSOLE) == OFF) return true;
    if (signs_in && origin_length(issuer) == 0) {
        (void)snprintf(ret_error, error_bytes, "console-client-id needs token-issuer to be the provider's URL.");
        return false;
    }
    if (open_files(console, directory, ret_error, error_bytes) != 0) return directory[0] == '\0' && !signs_in;
    console->storage.items[SETTINGS] = make_settings(config, issuer);
    console->policy = make_policy(config, issuer);
    return console->policy != NULL && console->storage.items[SETTINGS].bytes != NULL;
}

struct evd_console *evd_console_open(const struct evd_config *config, char *ret_error, size_t error_bytes) {
    char error[3 * PATH_MAX] = "Out of memory at start-up.";
    struct evd_console *console = calloc(1, sizeof *console);
    if (console != NULL) {
        console->contents = &console->storage;
        (void)pthread_mutex_init(&console->storage.lock, NULL);
    }
    if (console != NULL && load(console, config, error, sizeof error)) return console;
    (void)snprintf(ret_error, error_bytes, "%s", error);
    evd_console_close(console);
    return NULL;
}

void evd_console_close(struct evd_console *console) {
    if (console == NULL) return;
    for (int i = 0; i < ASSET_COUNT; i++)
        evd_console_file_done(&console->storage.items[i]);
    evd_console_folder_done(&console->storage.chunks);
    evd_console_folder_done(&console->storage.guide);
    (void)pthread_mutex_destroy(&console->storage.lock);
    free(console->policy);
    free(console);
}

bool evd_edge_is_chunk(const struct evd_edge_request *request) {
    return evd_text_starts_with(request->exchange->path, EVD_TEXT(CHUNKS_PATH));
}

static bool mentions(struct evd_text header, const char *word) {
    return header.bytes != NULL && memmem(header.bytes, header.size_bytes, word, strlen(word)) != NULL;
}

/* A client that gives gzip a weight, which may be 0, gets the plain file. */
static bool accepts_gzip(struct evd_edge_request *request) {
    const struct evd_text accepted = evd_http_exchange_header(request->exchange, "Accept-Encoding");
    return mentions(accepted, "gzip") && !mentions(accepted, "gzip;") && !mentions(accepted, "gzip ;");
}

static struct evd_edge_reply *file_reply(struct evd_edge_request *request, struct evd_console_file *file,
                                         const char *content_type) {
    const struct evd_console *console = request->edge->options.console;
    const bool is_reference = file == &console->contents->items[REFERENCE];
    const bool wants_gzip = strncmp(content_type, "text/", 5) == 0 && accepts_gzip(request);
    (void)pthread_mutex_lock(&console->contents->lock);
    const bool is_read = evd_console_file_read(file);
    const bool is_gzipped = is_read && wants_gzip && evd_console_file_compress(file);
    (void)pthread_mutex_unlock(&console->contents->lock);
    if (!is_read) return evd_edge_refuse(request, EVD_NOT_FOUND, EVD_TEXT("This file of the console cannot be read."));
    const struct evd_text body = is_gzipped ? (struct evd_text){file->gzipped, file->gzipped_bytes}
                                            : (struct evd_text){file->bytes, file->size_bytes};
    const struct evd_text etag =
        evd_text_print(&request->exchange->arena, "\"%s%s\"", file->digest, is_gzipped ? "-gz" : "");
    struct evd_edge_reply *reply = evd_edge_reply_unless_cached(request, 200, etag, body.size_bytes);
    evd_edge_reply_header(reply, "Vary", EVD_TEXT("Accept-Encoding"));
    evd_edge_reply_header(reply, "Cache-Control",
                          evd_edge_is_chunk(request) ? EVD_TEXT("max-age=31536000, immutable") : EVD_TEXT("no-cache"));
    evd_edge_reply_header(reply, "Content-Security-Policy",
                          is_reference ? EVD_TEXT(REFERENCE_POLICY) : evd_text_trim(evd_text_from(console->policy)));
    evd_edge_reply_header(reply, "X-Content-Type-Options", EVD_TEXT("nosniff"));
    evd_edge_reply_header(reply, "Referrer-Policy", EVD_TEXT("no-referrer"));
    if (reply->response.status == 304) return reply;
    if (is_gzipped) evd_edge_reply_header(reply, "Content-Encoding", EVD_TEXT("gzip"));
    reply->response.content_type = content_type;
    reply->response.body = body;
    return reply;
}

static struct evd_text path_after(const struct evd_edge_request *request, const char *prefix) {
    const struct evd_text path = request->exchange->path;
    return (struct evd_text){path.bytes + strlen(prefix), path.size_bytes - strlen(prefix)};
}

static struct evd_edge_reply *guide_reply(struct evd_edge_request *request) {
    struct contents *contents = request->edge->options.console->contents;
    const struct evd_text name = path_after(request, GUIDE_PATH);
    struct evd_console_entry *entry =
        evd_console_folder_find(&contents->guide, name.size_bytes == 0 ? EVD_TEXT("index.html") : name);
    if (entry == NULL) return evd_edge_problem_of(request, EVD_NOT_FOUND);
    (void)pthread_mutex_lock(&contents->lock);
    const bool is_read = entry->file.digest[0] != '\0';
    if (!is_read && (evd_console_file_open(entry->path, &entry->file) != 0 || !evd_console_file_read(&entry->file)))
        evd_console_file_done(&entry->file);
    (void)pthread_mutex_unlock(&contents->lock);
    return file_reply(request, &entry->file, entry->content_type);
}

static struct evd_edge_reply *chunk_reply(struct evd_edge_request *request) {
    struct evd_console_entry *entry =
        evd_console_folder_find(&request->edge->options.console->contents->chunks, path_after(request, CHUNKS_PATH));
    return entry == NULL ? evd_edge_problem_of(request, EVD_NOT_FOUND)
                         : file_reply(request, &entry->file, entry->content_type);
}

static bool is_served(const struct evd_console *console) {
    return console != NULL && console->policy != NULL;
}

bool evd_edge_is_console(const struct evd_edge_request *request) {
    struct evd_text path = request->exchange->path;
    if (request->door != EVD_DOOR_API) return false;
    if (evd_text_equal(path, EVD_TEXT("/"))) return is_served(request->edge->options.console);
    return evd_text_equal(path, EVD_TEXT("/app")) || evd_text_starts_with(path, EVD_TEXT("/app/"));
}

struct evd_edge_reply *evd_edge_console_page(struct evd_edge_request *request) {
    struct evd_text path = request->exchange->path;
    if (!is_served(request->edge->options.console))
        return evd_edge_refuse(request, EVD_NOT_FOUND, EVD_TEXT("The web console is turned off or not installed."));
    for (int i = 0; i < ASSET_COUNT; i++)
        if (evd_text_equal(path, evd_text_from(assets[i].path)))
            return file_reply(request, &request->edge->options.console->contents->items[i], assets[i].content_type);
    if (evd_text_starts_with(path, EVD_TEXT(GUIDE_PATH))) return guide_reply(request);
    if (evd_edge_is_chunk(request)) return chunk_reply(request);
    if (evd_text_starts_with(path, EVD_TEXT("/app/"))) return evd_edge_problem_of(request, EVD_NOT_FOUND);
    /* Browsers keep a 308 for ever, and the host's root may later serve something else. */
    struct evd_edge_reply *reply = evd_edge_reply_new(request, evd_text_equal(path, EVD_TEXT("/")) ? 307 : 308);
    evd_edge_reply_header(reply, "Location", EVD_TEXT("app/"));
    return reply;
}
