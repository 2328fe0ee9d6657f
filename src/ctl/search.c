#include "body.h"

#include "evidenced/base/buffer.h"

static enum evd_ctl_exit search(struct evd_ctl *ctl) {
    static const struct evd_ctl_column columns[] = {{"STUDY", "id"},        {"IDENTIFIER", "customId|doi|pmid"},
                                                    {"REMOVED", "removed"}, {"MERGED INTO", "mergedInto"},
                                                    {"YEAR", "year"},       {"TITLE", "title"}};
    struct evd_ctl_call call = evd_ctl_call_of(ctl, EVD_CTL_PATH_SEARCH, NULL, NULL);
    struct evd_ctl_answer response;
    struct evd_buffer path;
    evd_buffer_init(&path, &ctl->arena, 256);
    evd_buffer_add_text(&path, evd_text_from(call.path));
    evd_ctl_query(&path, "q", evd_text_from(ctl->operands[0]));
    call.path = evd_text_copy(&ctl->arena, evd_buffer_text(&path)).bytes;
    enum evd_ctl_exit status = evd_ctl_ask(ctl, &call, &response);
    if (status != EVD_CTL_DONE) return status;
    if (!evd_ctl_print_json(ctl, &response))
        evd_ctl_show_table(ctl, json_object_get(response.json, "items"), columns, sizeof columns / sizeof *columns);
    if (json_is_string(json_object_get(response.json, "next")))
        evd_ctl_complain(ctl, "There may be more matches. Add a rarer word.");
    if (json_is_true(json_object_get(response.json, "indexing")))
        evd_ctl_complain(ctl, "Some studies are still being indexed.");
    evd_ctl_answer_done(&response);
    return EVD_CTL_DONE;
}

const struct evd_ctl_verb evd_ctl_verb_search = {
    .name = "search",
    .operands = "QUERY",
    .least = 1,
    .most = 1,
    .takes = EVD_CTL_READING | EVD_CTL_TAKES(PROJECT),
    .needs = EVD_CTL_TAKES(PROJECT),
    .summary = "Find up to 100 studies by identifier, or by words of the title, authors, keywords and abstract.",
    .example = "evidencectl search 'aspirin stroke'",
    .run = search,
};
