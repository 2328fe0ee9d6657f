#include "recipes.h"

#include "body.h"
#include "evidenced/base/array.h"
#include "evidenced/base/buffer.h"
#include "evidenced/base/limits.h"
#include "file.h"

enum { ADDRESS_BYTES = 8192, RECIPES_FILE_BYTES = 8 << 20 }; /* an indented file is larger than its line */

json_t *evd_ctl_answers_new(const struct evd_ctl *ctl) {
    json_t *answers = json_array();
    const char *given;
    for (size_t i = 0; (given = evd_ctl_value_at(ctl, EVD_CTL_OPTION_ANSWER, i)) != NULL; i++) {
        const char *equals = strchr(given, '=');
        json_t *answer = equals == NULL
                             ? NULL
                             : json_pack("{s:s%, s:s}", "id", given, (size_t)(equals - given), "value", equals + 1);
        if (json_array_append_new(answers, answer) == 0) continue;
        json_decref(answers);
        return NULL;
    }
    return answers;
}

bool evd_ctl_needs_import_line(const struct evd_ctl *ctl, struct evd_text address) {
    size_t parameters = 1;
    for (size_t i = 0; i < address.size_bytes; i++)
        parameters += address.bytes[i] == '&';
    const bool is_too_long = address.size_bytes > ADDRESS_BYTES || parameters > EVD_LIMIT_QUERY_PARAMETERS;
    return evd_ctl_has(ctl, EVD_CTL_OPTION_RECIPES) || (is_too_long && evd_ctl_has(ctl, EVD_CTL_OPTION_ANSWER));
}

/* A new object. The daemon checks its members. */
static enum evd_ctl_exit read_recipes(struct evd_ctl *ctl, json_t **ret_line) {
    const char *path = evd_ctl_value(ctl, EVD_CTL_OPTION_RECIPES);
    struct evd_text text = EVD_TEXT("{}");
    if (path != NULL && strcmp(path, "-") == 0)
        return evd_ctl_misuse(ctl, "--recipes takes a file, not standard input.");
    const enum evd_ctl_exit status =
        path == NULL ? EVD_CTL_DONE : evd_ctl_file_read_json(ctl, path, RECIPES_FILE_BYTES, &text);
    if (status != EVD_CTL_DONE) return status;
    json_t *json = json_loadb(text.bytes, text.size_bytes, 0, NULL);
    const json_t *answers = json_object_get(json, "answers");
    if (answers != NULL && !json_is_array(answers)) {
        json_decref(json);
        return EVD_CTL_FAIL(ctl, "%s: `answers` must be a list.", path);
    }
    *ret_line = json_is_array(json) ? json_pack("{s:o}", "recipes", json) : json;
    return EVD_CTL_DONE;
}

static bool is_answered(const json_t *answers, size_t count, const char *id) {
    for (size_t i = 0; i < count; i++)
        if (strcmp(evd_ctl_member(json_array_get(answers, i), "id"), id) == 0) return true;
    return false;
}

/* Takes `options`. */
static void add_answers(json_t *line, json_t *options) {
    const json_t *saved = json_object_get(line, "answers");
    const size_t option_count = json_array_size(options);
    for (size_t i = 0; i < json_array_size(saved); i++)
        if (!is_answered(options, option_count, evd_ctl_member(json_array_get(saved, i), "id")))
            (void)json_array_append(options, json_array_get(saved, i));
    (void)json_object_set_new(line, "answers", options);
}

/* With a line feed. Takes `json`. Empty without memory. */
static struct evd_text rendered(struct evd_ctl *ctl, json_t *json, size_t flags) {
    char *bytes = json_dumps(json, flags);
    const struct evd_text text = bytes == NULL ? EVD_TEXT("") : evd_text_print(&ctl->arena, "%s\n", bytes);
    free(bytes);
    json_decref(json);
    return text;
}

enum evd_ctl_exit evd_ctl_import_line_add(struct evd_ctl *ctl, struct evd_ctl_call *call) {
    json_t *line = NULL, *answers = evd_ctl_answers_new(ctl);
    if (answers == NULL) return evd_ctl_misuse(ctl, "--answer takes ID=VALUE, as in --answer control=Placebo.");
    const enum evd_ctl_exit status = read_recipes(ctl, &line);
    if (status != EVD_CTL_DONE) {
        json_decref(answers);
        return status;
    }
    add_answers(line, answers);
    call->before_file = rendered(ctl, line, JSON_COMPACT);
    call->content_type = "application/vnd.evidenced.import";
    return call->before_file.size_bytes > 0 ? EVD_CTL_DONE : EVD_CTL_FAIL(ctl, "There is no memory for the recipes.");
}

enum evd_ctl_exit evd_ctl_recipes_save(struct evd_ctl *ctl, const json_t *report) {
    const char *path = evd_ctl_value(ctl, EVD_CTL_OPTION_SAVE_RECIPES);
    json_t *recipes = json_object_get(report, "recipes");
    struct evd_ctl_output output;
    if (path == NULL) return EVD_CTL_DONE;
    if (json_array_size(recipes) == 0) return EVD_CTL_FAIL(ctl, "There are no recipes, so %s was not written.", path);
    const struct evd_text text =
        rendered(ctl, json_pack("{s:O, s:O*}", "recipes", recipes, "answers", json_object_get(report, "recipeAnswers")),
                 JSON_INDENT(2));
    const enum evd_ctl_exit status = evd_ctl_output_open(ctl, path, &output);
    if (status != EVD_CTL_DONE) return status;
    const bool is_written = text.size_bytes > 0 && output.sink.take(output.sink.self, text.bytes, text.size_bytes);
    return evd_ctl_output_close(&output, is_written ? EVD_CTL_DONE : EVD_CTL_FAILED);
}

void evd_ctl_recipes_show(struct evd_ctl *ctl, const json_t *preview) {
    static const struct evd_ctl_column columns[] = {
        {"RECIPE", "number"},         {"SHEET", "sheet"},         {"ROWS TAKEN", "taken"}, {"FILTERED", "filtered"},
        {"INCOMPLETE", "incomplete"}, {"CONTINUED", "continued"}, {"OUTCOMES", "outcomes"}};
    const json_t *results = json_object_get(preview, "recipeResults"), *tables = json_object_get(preview, "tables");
    for (size_t i = 0; i < json_array_size(results); i++) {
        json_t *result = json_array_get(results, i);
        const json_t *table = json_array_get(tables, (size_t)json_integer_value(json_object_get(result, "table")));
        (void)json_object_set_new(result, "number", json_integer((json_int_t)i + 1));
        (void)json_object_set(result, "sheet", json_object_get(table, "sheet"));
    }
    if (json_array_size(results) > 0) evd_ctl_print_line("");
    evd_ctl_show_table(ctl, results, columns, EVD_COUNT_OF(columns));
}
