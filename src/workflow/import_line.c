#include "evidenced/workflow/import_line.h"

#include "evidenced/base/buffer.h"
#include "evidenced/records/json.h"

#include <jansson.h>

static struct evd_outcome malformed(struct evd_text detail) {
    return evd_misuse(detail, (struct evd_text){0});
}

/* NULL if it is absent or null. */
static const json_t *member(const json_t *object, const char *key) {
    const json_t *found = json_object_get(object, key);
    return json_is_null(found) ? NULL : found;
}

static struct evd_outcome refuse_unknown_member(const json_t *object, struct evd_arena *arena) {
    enum { SHOWN_BYTES = 60 };
    const char *key;
    json_t *value;
    json_object_foreach((json_t *)(uintptr_t)object, key, value) { /* the macro only reads */
        if (strcmp(key, "recipes") != 0 && strcmp(key, "answers") != 0)
            return malformed(evd_text_print(
                arena, "The line before the file has the member `" EVD_TEXT_FMT "`. It takes `recipes` and `answers`.",
                EVD_TEXT_ARG(evd_text_cut(evd_text_from(key), SHOWN_BYTES))));
    }
    return evd_ok();
}

static struct evd_outcome read_answers(const json_t *list, struct evd_arena *arena, struct evd_import_line *line) {
    struct evd_json_fault fault;
    if (!json_is_array(list))
        return malformed(EVD_TEXT("`answers` is a list such as [{\"id\": \"control\", \"value\": \"Placebo\"}]."));
    line->answer_count = json_array_size(list);
    if (line->answer_count > EVD_LIMIT_IMPORT_ANSWERS)
        return malformed(evd_text_print(arena, "`answers` has %zu answers; the limit is %d.", line->answer_count,
                                        EVD_LIMIT_IMPORT_ANSWERS));
    line->answers = EVD_NEW_ARRAY(arena, struct evd_file_answer, line->answer_count);
    for (size_t i = 0; i < line->answer_count; i++)
        if (!evd_json_read(&evd_type_file_answer, json_array_get(list, i), arena, &line->answers[i], &fault))
            return malformed(evd_text_print(arena, "answers[%zu]" EVD_TEXT_FMT ": " EVD_TEXT_FMT, i,
                                            EVD_TEXT_ARG(fault.pointer), EVD_TEXT_ARG(fault.message)));
    return evd_ok();
}

struct evd_outcome evd_import_line_parse(struct evd_call *call, bool has_other_answers,
                                         struct evd_import_line *ret_line) {
    struct evd_json_fault fault = {.message = EVD_TEXT("")};
    struct evd_import_line line = {0};
    if (call->media != EVD_MEDIA_IMPORT) {
        *ret_line = line;
        return evd_ok();
    }
    const json_t *json =
        evd_json_parse((struct evd_text){call->body.bytes, call->file_offset - 1}, call->arena, &fault);
    if (!json_is_object(json))
        return malformed(evd_text_trim(
            evd_text_print(call->arena, "The body must begin with a JSON object on one line, such as {}. " EVD_TEXT_FMT,
                           EVD_TEXT_ARG(fault.message))));
    struct evd_outcome outcome = refuse_unknown_member(json, call->arena);
    if (outcome.code == EVD_OK && member(json, "answers") != NULL)
        outcome = read_answers(member(json, "answers"), call->arena, &line);
    if (outcome.code != EVD_OK) return outcome;
    if (has_other_answers && line.answer_count > 0)
        return malformed(EVD_TEXT("Both the line before the file and the address have answers. Put all in the line."));
    line.recipes = member(json, "recipes");
    *ret_line = line;
    return evd_ok();
}
