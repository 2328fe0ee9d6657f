#include "form_file.h"

#include "evidenced/base/limits.h"

#include <jansson.h>

enum { MAX_PLACES = 30 };

/* The API takes bounds as strings, like decimal answers. */
static void quote_bound(json_t *question, const char *key) {
    const json_t *bound = json_object_get(question, key);
    if (json_is_integer(bound)) {
        json_object_set_new(question, key, json_sprintf("%" JSON_INTEGER_FORMAT, json_integer_value(bound)));
        return;
    }
    for (int places = 0; json_is_real(bound) && places <= MAX_PLACES; places++) {
        char text[2 * MAX_PLACES];
        if (snprintf(text, sizeof text, "%.*f", places, json_real_value(bound)) < 0 ||
            strtod(text, NULL) != json_real_value(bound))
            continue;
        json_object_set_new(question, key, json_string(text));
        return;
    }
}

/* A shown form has its questions under `draft`, beside members that the service assigns. Takes `form`. */
static json_t *request_of(json_t *form) {
    if (json_object_get(form, "draft") == NULL || json_object_get(form, "questions") != NULL) return form;
    json_t *request = json_pack("{s:O*, s:O*, s:O}", "name", json_object_get(form, "name"), "capacity",
                                json_object_get(form, "capacity"), "questions", json_object_get(form, "draft"));
    json_decref(form);
    return request;
}

enum evd_ctl_exit evd_ctl_form_file_read(struct evd_ctl *ctl, const char *path, struct evd_text *ret_body) {
    struct evd_text text;
    enum evd_ctl_exit status = evd_ctl_file_read_json(ctl, path, EVD_LIMIT_STUDY_BATCH_BODY_BYTES, &text);
    if (status != EVD_CTL_DONE) return status;
    json_t *form = request_of(json_loadb(text.bytes, text.size_bytes, 0, NULL));
    const json_t *questions = json_object_get(form, "questions");
    for (size_t i = 0; i < json_array_size(questions); i++) {
        quote_bound(json_array_get(questions, i), "min");
        quote_bound(json_array_get(questions, i), "max");
    }
    size_t size_bytes = json_dumpb(form, NULL, 0, JSON_COMPACT);
    char *bytes = evd_arena_alloc(&ctl->arena, size_bytes);
    *ret_body = (struct evd_text){bytes, json_dumpb(form, bytes, size_bytes, JSON_COMPACT)};
    json_decref(form);
    return EVD_CTL_DONE;
}
