/* The protocol: its statements, the searches, and the reasons for amendments. */
#include "definition.h"
#include "evidenced/base/array.h"
#include "evidenced/formats/table.h"
#include "file.h"
#include "problem.h"

#include "evidenced/base/limits.h"

/* The file may also hold the searches and amendments. */
enum { SHOWN_PROTOCOL_BYTES = 8 * EVD_MIB };

static void show_protocol(struct evd_ctl *ctl, json_t *protocol) {
    static const char *const none[] = {NULL};
    static const struct evd_ctl_column search_columns[] = {
        {"SEARCH", "id"}, {"SEARCHED", "searchedOn"}, {"PLATFORM", "platform"}, {"SOURCE", "source"}};
    static const struct evd_ctl_column amendment_columns[] = {
        {"AMENDMENT", "id"}, {"AT", "at"}, {"CHANGE", "summary"}, {"REASON", "reason"}};
    json_t *statements = json_object_get(protocol, "statements");
    const json_t *searches = json_object_get(protocol, "searches"),
                 *amendments = json_object_get(protocol, "amendments");
    (void)json_object_set(statements, "version", json_object_get(protocol, "version"));
    (void)json_object_set(statements, "registeredAt", json_object_get(protocol, "registeredAt"));
    evd_ctl_show_object(ctl, statements, none);
    for (size_t i = 0; i < json_array_size(searches); i++)
        (void)json_object_update(json_array_get(searches, i), json_object_get(json_array_get(searches, i), "details"));
    if (json_array_size(searches) > 0) {
        evd_ctl_print_line("");
        evd_ctl_show_table(ctl, searches, search_columns, EVD_COUNT_OF(search_columns));
    }
    if (json_array_size(amendments) > 0) {
        evd_ctl_print_line("");
        evd_ctl_show_table(ctl, amendments, amendment_columns, EVD_COUNT_OF(amendment_columns));
    }
}

static enum evd_ctl_exit get_protocol(struct evd_ctl *ctl, struct evd_ctl_answer *ret_response) {
    const struct evd_ctl_call call = evd_ctl_call_of(ctl, EVD_CTL_PATH_GET_PROTOCOL, NULL, NULL);
    return evd_ctl_ask(ctl, &call, ret_response);
}

static enum evd_ctl_exit show(struct evd_ctl *ctl) {
    struct evd_ctl_answer response;
    enum evd_ctl_exit status = get_protocol(ctl, &response);
    if (status != EVD_CTL_DONE) return status;
    if (!evd_ctl_print_json(ctl, &response)) show_protocol(ctl, response.json);
    evd_ctl_answer_done(&response);
    return EVD_CTL_DONE;
}

const struct evd_ctl_verb evd_ctl_verb_protocol_show = {
    EVD_CTL_PROJECT_VERB("protocol show", "", TEXT, 0, EVD_CTL_READING, 0),
    .summary = "Show the protocol's statements, the searches and the amendments.",
    .details = "With --json, it also has the search strategies, and the lines that each amendment changed.",
    .run = show,
};

static enum evd_ctl_exit set(struct evd_ctl *ctl) {
    struct evd_text text;
    enum evd_ctl_exit status = evd_ctl_file_read_json(ctl, ctl->operands[0], SHOWN_PROTOCOL_BYTES, &text);
    if (status != EVD_CTL_DONE) return status;
    json_t *file = json_loadb(text.bytes, text.size_bytes, JSON_DECODE_ANY, NULL);
    json_t *body = json_pack("{sO sO sO*}", "baseVersion", json_object_get(file, "version"), "statements",
                             json_object_get(file, "statements"), "clear", json_object_get(file, "clear"));
    json_decref(file);
    if (body == NULL) return evd_ctl_misuse(ctl, "FILE must have version and statements, as protocol show --json has.");
    return evd_ctl_post(ctl, EVD_CTL_PATH_SET_PROTOCOL, NULL, body);
}

const struct evd_ctl_verb evd_ctl_verb_protocol_set = {
    EVD_CTL_PROJECT_VERB("protocol set", "FILE", FILE, 1, EVD_CTL_CHANGING, 0),
    .summary = "Replace the protocol's statements.",
    .details = "FILE is the output of protocol show --json, with its statements edited. It is refused if somebody has "
               "changed them since. It is also refused if FILE omits a stored one. To remove one, name it in "
               "FILE's list clear.",
    .run = set,
};

/* The item of one of the protocol's lists that the operand names, or an empty object. */
static enum evd_ctl_exit get_item(struct evd_ctl *ctl, const char *list, json_t **ret_item) {
    struct evd_ctl_answer response;
    enum evd_ctl_exit status = get_protocol(ctl, &response);
    if (status != EVD_CTL_DONE) return status;
    const json_t *items = json_object_get(response.json, list);
    json_t *found = NULL;
    for (size_t i = 0; i < json_array_size(items); i++)
        if (strcmp(evd_ctl_member(json_array_get(items, i), "id"), evd_ctl_operand_id(ctl)) == 0)
            found = json_array_get(items, i);
    *ret_item = found == NULL ? json_object() : json_incref(found);
    evd_ctl_answer_done(&response);
    return EVD_CTL_DONE;
}

/* Does the request give a member that the search already has? */
static bool replaces_any(json_t *body, const json_t *search) {
    const char *key;
    json_t *value;
    json_object_foreach(json_object_get(body, "details"), key, value) {
        if (json_object_get(json_object_get(search, "details"), key) != NULL) return true;
    }
    return json_object_get(body, "source") != NULL || json_object_get(body, "sourceType") != NULL;
}

/* Takes `search`, whose members stay where no option replaces them. `id` is NULL for a new search. */
static enum evd_ctl_exit send_search(struct evd_ctl *ctl, const char *id, json_t *search, const char *strategy) {
    bool is_stated = id != NULL && strcmp(evd_ctl_member(search, "origin"), "stated") == 0;
    const char *source = id == NULL ? ctl->operands[0] : evd_ctl_value(ctl, EVD_CTL_OPTION_SOURCE);
    json_t *body = json_pack("{ss* ss* ss* s{ss* ss* ss*}}", "searchId", id, "source", source, "sourceType",
                             evd_ctl_value(ctl, EVD_CTL_OPTION_SOURCE_TYPE), "details", "platform",
                             evd_ctl_value(ctl, EVD_CTL_OPTION_PLATFORM), "searchedOn",
                             evd_ctl_value(ctl, EVD_CTL_OPTION_SEARCHED_ON), "strategy", strategy);
    const json_int_t unasked = replaces_any(body, search) ? 0 : json_integer_value(json_object_get(search, "version"));
    json_object_set_new(body, "baseVersion",
                        json_integer(evd_ctl_base_or(ctl, unasked, "the search's version in `protocol show --json`")));
    (void)json_object_update_missing(json_object_get(body, "details"), json_object_get(search, "details"));
    static const char *const kept[] = {"source", "sourceType"};
    for (size_t i = 0; is_stated && i < EVD_COUNT_OF(kept); i++)
        if (json_object_get(body, kept[i]) == NULL)
            (void)json_object_set(body, kept[i], json_object_get(search, kept[i]));
    json_decref(search);
    return evd_ctl_post(ctl, EVD_CTL_PATH_DESCRIBE_SEARCH, NULL, body);
}

static enum evd_ctl_exit read_strategy(struct evd_ctl *ctl, const char *file, struct evd_text *ret_strategy) {
    const char *encoding = evd_ctl_value(ctl, EVD_CTL_OPTION_ENCODING);
    struct evd_text bytes, text;
    struct evd_table_refusal refusal;
    enum evd_ctl_exit status = evd_ctl_file_read(ctl, file, EVD_LIMIT_STRATEGY_BYTES, &bytes);
    if (status != EVD_CTL_DONE) return status;
    if (!evd_text_decode(bytes, evd_text_from(encoding == NULL ? "" : encoding), &ctl->arena, &text, &refusal)) {
        status = EVD_CTL_FAIL(ctl, "%s: " EVD_TEXT_FMT, file, EVD_TEXT_ARG(refusal.message));
        for (size_t i = 0; i < refusal.encoding_count; i++)
            evd_ctl_tell_encoding(ctl, &refusal.encodings[i]);
        return status;
    }
    if (strlen(text.bytes) != text.size_bytes) return EVD_CTL_FAIL(ctl, "%s is not text.", file);
    *ret_strategy = text;
    return EVD_CTL_DONE;
}

static enum evd_ctl_exit describe_search(struct evd_ctl *ctl, const char *id) {
    const char *file = evd_ctl_value(ctl, EVD_CTL_OPTION_STRATEGY);
    struct evd_text strategy = {0};
    json_t *search = NULL;
    enum evd_ctl_exit status = EVD_CTL_DONE;
    if (file != NULL) status = read_strategy(ctl, file, &strategy);
    if (status != EVD_CTL_DONE) return status;
    if (id != NULL) status = get_item(ctl, "searches", &search);
    return status == EVD_CTL_DONE ? send_search(ctl, id, search, strategy.bytes) : status;
}

#define SEARCH_OPTIONS                                                                                                 \
    (EVD_CTL_CHANGING | EVD_CTL_TAKES(PLATFORM) | EVD_CTL_TAKES(SEARCHED_ON) | EVD_CTL_TAKES(STRATEGY) |               \
     EVD_CTL_TAKES(SOURCE_TYPE) | EVD_CTL_TAKES(ENCODING))

static enum evd_ctl_exit describe(struct evd_ctl *ctl) {
    return describe_search(ctl, evd_ctl_operand_id(ctl));
}

const struct evd_ctl_verb evd_ctl_verb_protocol_search = {
    EVD_CTL_PROJECT_VERB("protocol search", "SEARCH", ID, 1,
                         SEARCH_OPTIONS | EVD_CTL_TAKES(SOURCE) | EVD_CTL_TAKES(BASE_VERSION), 0),
    .summary = "Say when and how a search was run.",
    .details = "SEARCH is an id from protocol show. Details that are not given stay. Replacing one needs --base.",
    .example = "evidencectl protocol search $SEARCH --platform Ovid --searched-on 2026-03-01 --strategy medline.txt",
    .run = describe,
};

static enum evd_ctl_exit add_search(struct evd_ctl *ctl) {
    return describe_search(ctl, NULL);
}

const struct evd_ctl_verb evd_ctl_verb_protocol_add_search = {
    EVD_CTL_PROJECT_VERB("protocol add-search", "SOURCE", TEXT, 1, SEARCH_OPTIONS, 0),
    .summary = "List a search that has no import, and print its id.",
    .run = add_search,
};

static enum evd_ctl_exit explain(struct evd_ctl *ctl) {
    const json_int_t base = evd_ctl_base_or(ctl, 0, "the amendment's reasonVersion in `protocol show --json`");
    return evd_ctl_post(ctl, EVD_CTL_PATH_EXPLAIN_AMENDMENT, NULL,
                        json_pack("{ss sI ss}", "amendmentId", evd_ctl_operand_id(ctl), "baseVersion", base, "reason",
                                  evd_ctl_value(ctl, EVD_CTL_OPTION_REASON)));
}

const struct evd_ctl_verb evd_ctl_verb_protocol_explain = {
    EVD_CTL_PROJECT_VERB("protocol explain", "AMENDMENT", ID, 1, EVD_CTL_CHANGING | EVD_CTL_TAKES(BASE_VERSION),
                         EVD_CTL_TAKES(REASON)),
    .summary = "Give the reason for an amendment.",
    .run = explain,
};
