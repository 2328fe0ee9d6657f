#include "body.h"
#include "evidenced/base/array.h"
#include "study_filters.h"

#include "evidenced/base/buffer.h"

void evd_ctl_study_filters_add(const struct evd_ctl *ctl, struct evd_buffer *path) {
    static const enum evd_ctl_option filters[] = {EVD_CTL_OPTION_SEARCH_QUERY, EVD_CTL_OPTION_STAGE_ID,
                                                  EVD_CTL_OPTION_OUTCOME, EVD_CTL_OPTION_TAG, EVD_CTL_OPTION_SOURCE};
    for (size_t i = 0; i < EVD_COUNT_OF(filters); i++)
        if (evd_ctl_has(ctl, filters[i]))
            evd_ctl_query(path, evd_ctl_options[filters[i]].name, evd_text_from(evd_ctl_value(ctl, filters[i])));
}

static enum evd_ctl_exit show_first_page(struct evd_ctl *ctl, enum evd_ctl_path route) {
    static const struct evd_ctl_column columns[] = {{"STUDY", "id"},        {"IDENTIFIER", "customId|doi|pmid"},
                                                    {"REMOVED", "removed"}, {"MERGED INTO", "mergedInto"},
                                                    {"YEAR", "year"},       {"TITLE", "title"}};
    struct evd_ctl_call call = evd_ctl_call_of(ctl, route, NULL, NULL);
    struct evd_ctl_answer response;
    struct evd_buffer path;
    evd_buffer_init(&path, &ctl->arena, 256);
    evd_buffer_add_text(&path, evd_text_from(call.path));
    evd_ctl_study_filters_add(ctl, &path);
    if (route == EVD_CTL_PATH_SEARCH_STUDIES) evd_ctl_query(&path, "q", evd_text_from(ctl->operands[0]));
    call.path = evd_text_copy(&ctl->arena, evd_buffer_text(&path)).bytes;
    enum evd_ctl_exit status = evd_ctl_ask(ctl, &call, &response);
    if (status != EVD_CTL_DONE) return status;
    if (!evd_ctl_print_json(ctl, &response))
        evd_ctl_show_table(ctl, json_object_get(response.json, "items"), columns, EVD_COUNT_OF(columns));
    const json_t *total = json_object_get(response.json, "total");
    bool has_more = json_is_string(json_object_get(response.json, "next"));
    if (json_is_integer(total))
        evd_ctl_complain(ctl, "Matches: %lld.%s", (long long)json_integer_value(total),
                         has_more ? " `export matches` writes all of them." : "");
    else if (has_more)
        evd_ctl_complain(ctl, "There may be more matches. Add a rarer word.");
    const json_t *warnings = json_object_get(response.json, "warnings");
    for (size_t i = 0; i < json_array_size(warnings); i++)
        if (json_is_string(json_array_get(warnings, i)))
            evd_ctl_complain(ctl, "%s", json_string_value(json_array_get(warnings, i)));
    if (json_is_true(json_object_get(response.json, "indexing")))
        evd_ctl_complain(ctl, "Some studies are still being indexed.");
    evd_ctl_answer_done(&response);
    return EVD_CTL_DONE;
}

static enum evd_ctl_exit search(struct evd_ctl *ctl) {
    const char *words = ctl->operands[0];
    if (strstr(words, "NOT ") != NULL || strstr(words, " OR ") != NULL || strpbrk(words, "\"*") != NULL)
        evd_ctl_complain(ctl,
                         "`search` requires every word and has no operators. For those, use `study find --query`.");
    return show_first_page(ctl, EVD_CTL_PATH_SEARCH_STUDIES);
}

static enum evd_ctl_exit find(struct evd_ctl *ctl) {
    return show_first_page(ctl, EVD_CTL_PATH_LIST_STUDIES);
}

const struct evd_ctl_verb evd_ctl_verb_study_find = {
    .name = "study find",
    .operands = "",
    .takes = EVD_CTL_READING | EVD_CTL_TAKES(PROJECT) | EVD_CTL_STUDY_FILTERS,
    .needs = EVD_CTL_TAKES(PROJECT) | EVD_CTL_TAKES(SEARCH_QUERY),
    .summary = "Count the studies that match a Boolean query and filters, and list the first 100.",
    .example = "evidencectl study find --query '(aspirin OR heparin) AND random* NOT rats'",
    .run = find,
};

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
