/* Checks the headers that describe a request's body: its length and content type. */
#include "edge_private.h"

#include "evidenced/base/array.h"

static const struct {
    struct evd_text type;
    enum evd_media media;
} files[] = {
    {EVD_TEXT_INIT("text/csv"), EVD_MEDIA_CSV},
    {EVD_TEXT_INIT("text/tab-separated-values"), EVD_MEDIA_TSV},
    {EVD_TEXT_INIT("application/x-research-info-systems"), EVD_MEDIA_RIS},
    {EVD_TEXT_INIT("application/octet-stream"), EVD_MEDIA_FILE},
    {EVD_TEXT_INIT("text/plain"), EVD_MEDIA_FILE},
    {EVD_TEXT_INIT("application/xml"), EVD_MEDIA_FILE},
    {EVD_TEXT_INIT("text/xml"), EVD_MEDIA_FILE},
    {EVD_TEXT_INIT("application/vnd.citationstyles.csl+json"), EVD_MEDIA_FILE},
    {EVD_TEXT_INIT("application/nbib"), EVD_MEDIA_FILE},
    {EVD_TEXT_INIT("application/x-bibtex"), EVD_MEDIA_FILE},
    {EVD_TEXT_INIT("text/x-bibtex"), EVD_MEDIA_FILE},
    {EVD_TEXT_INIT("application/x-endnote-refer"), EVD_MEDIA_FILE},
    {EVD_TEXT_INIT("application/x-inst-for-scientific-info"), EVD_MEDIA_FILE},
    {EVD_TEXT_INIT("application/vnd.ms-excel"), EVD_MEDIA_FILE},
    {EVD_TEXT_INIT("application/vnd.openxmlformats-officedocument.spreadsheetml.sheet"), EVD_MEDIA_FILE},
};

/* Removes the text up to and including the first `at` from *rest. Returns the part before `at`, trimmed. */
static struct evd_text cut(struct evd_text *rest, char at) {
    const char *found = rest->size_bytes == 0 ? NULL : memchr(rest->bytes, at, rest->size_bytes);
    size_t size_bytes = found == NULL ? rest->size_bytes : (size_t)(found - rest->bytes);
    struct evd_text before = {rest->bytes, size_bytes};
    *rest = found == NULL ? EVD_TEXT("") : (struct evd_text){found + 1, rest->size_bytes - size_bytes - 1};
    return evd_text_trim(before);
}

static bool is_ignorable_charset(struct evd_text name) {
    static const char *const ignorable[] = {"utf-8",    "us-ascii",     "utf-16",    "utf-16le",
                                            "utf-16be", "windows-1252", "iso-8859-1"};
    if (name.size_bytes > 2 && name.bytes[0] == '"' && name.bytes[name.size_bytes - 1] == '"')
        name = (struct evd_text){name.bytes + 1, name.size_bytes - 2};
    for (size_t i = 0; i < EVD_COUNT_OF(ignorable); i++)
        if (evd_text_equal_ignoring_case(name, evd_text_from(ignorable[i]))) return true;
    return false;
}

/*
 * HTTP libraries add a charset without looking at the file, so only the parameter `encoding` names one. A file in these
 * is read correctly or asked about. One in another charset could pass for UTF-8, and is refused.
 */
static bool has_readable_charset(struct evd_text parameters) {
    while (parameters.size_bytes > 0) {
        struct evd_text value = cut(&parameters, ';'), name = cut(&value, '=');
        if (evd_text_equal_ignoring_case(name, EVD_TEXT("charset")) && !is_ignorable_charset(evd_text_trim(value)))
            return false;
    }
    return true;
}

static bool is_file(struct evd_text type, struct evd_text parameters, enum evd_media *ret_media) {
    if (!has_readable_charset(parameters)) return false;
    for (size_t i = 0; i < EVD_COUNT_OF(files); i++) {
        if (!evd_text_equal_ignoring_case(type, files[i].type)) continue;
        *ret_media = files[i].media;
        return true;
    }
    return false;
}

static bool is_taken(struct evd_edge_request *request, bool is_reference_file) {
    struct evd_text parameters = evd_http_exchange_header(request->exchange, "Content-Type");
    struct evd_text type = cut(&parameters, ';');
    if (is_reference_file && request->call.command->stores_file) {
        bool is_pdf = evd_text_equal_ignoring_case(type, EVD_TEXT("application/pdf"));
        request->call.media = is_pdf ? EVD_MEDIA_PDF : EVD_MEDIA_FILE;
        return !evd_text_equal_ignoring_case(type, EVD_TEXT("multipart/form-data"));
    }
    if (is_reference_file && request->call.command->takes_import_line &&
        evd_text_equal_ignoring_case(type, EVD_TEXT("application/vnd.evidenced.import"))) {
        request->call.media = EVD_MEDIA_IMPORT;
        return has_readable_charset(parameters);
    }
    if (is_reference_file) return is_file(type, parameters, &request->call.media);
    return evd_text_equal_ignoring_case(type, EVD_TEXT("application/json"));
}

static struct evd_edge_reply *refuse(struct evd_edge_request *request, bool is_reference_file) {
    if (!request->exchange->is_chunked && evd_http_exchange_header(request->exchange, "Content-Length").bytes == NULL)
        return evd_edge_problem_of(request, EVD_LENGTH_REQUIRED);
    if (is_taken(request, is_reference_file)) return NULL;
    if (!is_reference_file || !request->call.command->stores_file)
        return evd_edge_problem_of(request, EVD_UNSUPPORTED_MEDIA_TYPE);
    return evd_edge_refuse(request, EVD_UNSUPPORTED_MEDIA_TYPE,
                           EVD_TEXT("Send the file itself as the body, not as a form (multipart/form-data)."));
}

struct evd_edge_reply *evd_edge_refuse_body(struct evd_edge_request *request) {
    const struct evd_command *command = request->call.command;
    struct evd_text length = evd_http_exchange_header(request->exchange, "Content-Length");
    bool is_empty = !request->exchange->is_chunked && (length.bytes == NULL || evd_text_equal(length, EVD_TEXT("0")));
    if (is_empty && evd_command_body_is_optional(command)) return NULL;
    return command->request == NULL && !command->references ? NULL : refuse(request, command->references);
}

struct evd_edge_reply *evd_edge_refuse_json(struct evd_edge_request *request) {
    return refuse(request, false);
}
