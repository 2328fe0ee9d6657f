/* Stored syntheses that pool nothing: counts, themes and outside results. export.c downloads their files. */
#include "definition.h"
#include "evidenced/base/array.h"
#include "json_file.h"

/* A definition has one member for its kind, beside its name. */
static void name_kind(json_t *synthesis) {
    json_t *definition = json_object_get(synthesis, "definition");
    for (void *at = json_object_iter(definition); at != NULL; at = json_object_iter_next(definition, at))
        if (json_is_object(json_object_iter_value(at)))
            (void)json_object_set_new(synthesis, "kind", json_string(json_object_iter_key(at)));
}

static enum evd_ctl_exit show_list(struct evd_ctl *ctl, json_t *view) {
    static const struct evd_ctl_column columns[] = {
        {"ID", "id"}, {"VERSION", "version"}, {"KIND", "kind"}, {"NAME", "definition.name"}};
    const json_t *items = json_object_get(view, "items");
    for (size_t i = 0; i < json_array_size(items); i++) {
        json_t *item = json_array_get(items, i), *definition = json_object_get(item, "definition");
        name_kind(item);
        if (json_string_length(json_object_get(definition, "name")) == 0)
            (void)json_object_set_new(definition, "name", json_string("(named after its questions)"));
    }
    evd_ctl_show_table(ctl, items, columns, EVD_COUNT_OF(columns));
    return EVD_CTL_DONE;
}

static enum evd_ctl_exit list(struct evd_ctl *ctl) {
    return evd_ctl_get(ctl, EVD_CTL_PATH_LIST_SYNTHESES, NULL, show_list);
}

const struct evd_ctl_verb evd_ctl_verb_synthesis_list = {
    EVD_CTL_PROJECT_VERB("synthesis list", "", TEXT, 0, EVD_CTL_READING, 0),
    .summary = "List the stored counts, themes and outside results.",
    .run = list,
};

static void show_warnings(struct evd_ctl *ctl, const json_t *view) {
    const json_t *outside = json_object_get(view, "outside"), *kinds[] = {json_object_get(view, "counts"), outside};
    for (size_t i = 0; i < EVD_COUNT_OF(kinds); i++)
        if (json_object_get(kinds[i], "problem") != NULL)
            evd_ctl_complain(ctl, "Warning: %s", evd_ctl_member(kinds[i], "problem"));
    if (json_is_true(json_object_get(json_object_get(view, "script"), "outdated")))
        evd_ctl_complain(ctl, "Warning: Its data have changed since it was entered.");
}

static enum evd_ctl_exit show_result(struct evd_ctl *ctl, json_t *view) {
    static const struct evd_ctl_column columns[] = {{"STUDIES", "studies"}, {"GROUP", "name"}, {"TEXT", "text"}};
    json_t *summary = json_object_get(view, "summary");
    const json_t *groups = json_object_get(summary, "groups");
    evd_ctl_show_object(ctl, summary, (const char *const[]){"id", "groups", NULL});
    if (json_array_size(groups) > 0) evd_ctl_print_line("");
    evd_ctl_show_table(ctl, groups, columns, EVD_COUNT_OF(columns));
    show_warnings(ctl, view);
    return EVD_CTL_DONE;
}

static enum evd_ctl_exit show(struct evd_ctl *ctl) {
    return evd_ctl_get(ctl, EVD_CTL_PATH_GET_SYNTHESIS_RESULT, evd_ctl_operand_id(ctl), show_result);
}

const struct evd_ctl_verb evd_ctl_verb_synthesis_show = {
    EVD_CTL_PROJECT_VERB("synthesis show", "SYNTHESIS", ID, 1, EVD_CTL_READING, 0),
    .summary = "Compute a synthesis, and list its groups of studies.",
    .run = show,
};

static enum evd_ctl_exit create(struct evd_ctl *ctl) {
    return evd_ctl_post_file(ctl, EVD_CTL_PATH_CREATE_SYNTHESIS, NULL, ctl->operands[0]);
}

const struct evd_ctl_verb evd_ctl_verb_synthesis_create = {
    EVD_CTL_PROJECT_VERB("synthesis create", "FILE", FILE, 1, EVD_CTL_CHANGING, 0),
    .summary = "Store a synthesis, and print its id.",
    .details = "FILE is JSON with a definition, which has a name and one of counts, themes and script.",
    .run = create,
};

static enum evd_ctl_exit update(struct evd_ctl *ctl) {
    evd_uuid id;
    if (!evd_uuid_parse(evd_text_from(ctl->operands[0]), &id)) return evd_ctl_misuse(ctl, "SYNTHESIS must be an id.");
    return evd_ctl_post_file(ctl, EVD_CTL_PATH_UPDATE_SYNTHESIS, evd_ctl_operand_id(ctl), ctl->operands[1]);
}

const struct evd_ctl_verb evd_ctl_verb_synthesis_update = {
    EVD_CTL_PROJECT_VERB("synthesis update", "SYNTHESIS FILE", FILE, 2, EVD_CTL_CHANGING, 0),
    .summary = "Replace a synthesis's definition.",
    .details = "FILE is JSON with baseVersion and a definition. synthesis list --json has the current ones.",
    .run = update,
};

static enum evd_ctl_exit delete_synthesis(struct evd_ctl *ctl) {
    const json_int_t base = (json_int_t)evd_ctl_number(ctl, EVD_CTL_OPTION_BASE_VERSION, 0);
    return evd_ctl_post(ctl, EVD_CTL_PATH_DELETE_SYNTHESIS, evd_ctl_operand_id(ctl),
                        json_pack("{sI}", "baseVersion", base));
}

const struct evd_ctl_verb evd_ctl_verb_synthesis_delete = {
    EVD_CTL_PROJECT_VERB("synthesis delete", "SYNTHESIS", ID, 1, EVD_CTL_CHANGING, EVD_CTL_TAKES(BASE_VERSION)),
    .summary = "Delete a synthesis.",
    .run = delete_synthesis,
};
