/* The review's steps, and what waits in each. */
#include "definition.h"
#include "evidenced/base/array.h"
#include "evidenced/base/buffer.h"

#include <string.h>

enum { CHECKS_SECONDS = 600 };

/* Adds a member such as "votes 3, conflicts 1" to the step. */
static void summarise(struct evd_ctl *ctl, json_t *step, const char *whom) {
    const json_t *waiting = json_object_get(step, "waiting");
    struct evd_buffer out;
    evd_buffer_init(&out, &ctl->arena, 64);
    for (size_t i = 0; i < json_array_size(waiting); i++) {
        const json_t *work = json_array_get(waiting, i);
        long long count = json_integer_value(json_object_get(work, whom));
        if (count > 0)
            evd_buffer_print(&out, "%s%s %lld", out.size_bytes > 0 ? ", " : "", evd_ctl_member(work, "kind"), count);
    }
    const struct evd_text text = evd_buffer_text(&out);
    if (text.size_bytes > 0) (void)json_object_set_new(step, whom, json_stringn(text.bytes, text.size_bytes));
}

static json_int_t count_skipped(const json_t *operations) {
    json_int_t skipped = 0;
    for (size_t i = 0; i < json_array_size(operations); i++) {
        const json_t *operation = json_array_get(operations, i);
        if (strcmp(evd_ctl_member(operation, "kind"), "import") == 0 &&
            strcmp(evd_ctl_member(operation, "status"), "succeeded") == 0 &&
            !json_is_true(json_object_get(operation, "dryRun")) &&
            !json_is_string(json_object_get(operation, "undoneBy")))
            skipped += json_integer_value(json_object_get(json_object_get(operation, "counts"), "refused"));
    }
    return skipped;
}

/* Names the missing files, and counts the records that the imports skipped. */
static enum evd_ctl_exit check_import(struct evd_ctl *ctl, json_t *step) {
    const json_t *files = json_object_get(step, "missingFiles");
    for (size_t i = 0; i < json_array_size(files); i++)
        if (json_is_string(json_array_get(files, i)))
            evd_ctl_complain(ctl, "Not imported: %s.", json_string_value(json_array_get(files, i)));
    json_t *operations;
    enum evd_ctl_exit status =
        evd_ctl_read_pages(ctl, evd_ctl_call_of(ctl, EVD_CTL_PATH_LIST_OPERATIONS, NULL, NULL), &operations);
    if (status != EVD_CTL_DONE) return status;
    const json_int_t skipped = count_skipped(operations);
    json_decref(operations);
    if (skipped == 0) return EVD_CTL_DONE;
    evd_ctl_complain(ctl, "Unusable records that the imports skipped: %lld.", (long long)skipped);
    if (strcmp(evd_ctl_member(step, "state"), "done") == 0)
        (void)json_object_set_new(step, "state", json_string("incomplete"));
    return EVD_CTL_DONE;
}

static enum evd_ctl_exit show_overview(struct evd_ctl *ctl) {
    static const struct evd_ctl_column columns[] = {
        {"STEP", "kind"}, {"STAGE", "stageName"}, {"STATE", "state"},         {"DONE", "done"},
        {"OF", "total"},  {"FOR YOU", "forYou"},  {"FOR OTHERS", "forOthers"}};
    struct evd_ctl_call call = evd_ctl_call_of(ctl, EVD_CTL_PATH_GET_OVERVIEW, NULL, NULL);
    call.path = evd_text_print(&ctl->arena, "%s?complete=true", call.path).bytes;
    call.silence_s = CHECKS_SECONDS;
    struct evd_ctl_answer response;
    enum evd_ctl_exit status = evd_ctl_ask(ctl, &call, &response);
    if (status != EVD_CTL_DONE) return status;
    if (!evd_ctl_print_json(ctl, &response)) {
        const json_t *steps = json_object_get(response.json, "steps");
        for (size_t i = 0; i < json_array_size(steps); i++) {
            json_t *step = json_array_get(steps, i);
            summarise(ctl, step, "forYou");
            summarise(ctl, step, "forOthers");
            summarise(ctl, step, "forNobody");
            if (json_is_string(json_object_get(step, "forNobody")))
                evd_ctl_complain(ctl, "No member can do this in %s: %s. Invite somebody, or change the team size.",
                                 evd_ctl_member(step, "stageName"), evd_ctl_member(step, "forNobody"));
            if (strcmp(evd_ctl_member(step, "kind"), "import") == 0) status = check_import(ctl, step);
        }
        evd_ctl_show_table(ctl, steps, columns, EVD_COUNT_OF(columns));
    }
    evd_ctl_answer_done(&response);
    return status;
}

const struct evd_ctl_verb evd_ctl_verb_overview = {
    EVD_CTL_PROJECT_VERB("overview", "", TEXT, 0, EVD_CTL_READING, 0),
    .summary = "Show the review's steps, and what waits for whom.",
    .run = show_overview,
};

static enum evd_ctl_exit dismiss(struct evd_ctl *ctl) {
    const struct evd_ctl_call call = evd_ctl_call_of(ctl, EVD_CTL_PATH_DISMISS_MISSING_FILES, NULL, NULL);
    struct evd_ctl_answer response;
    enum evd_ctl_exit status = evd_ctl_send(ctl, &call, json_pack("{s:[s]}", "names", ctl->operands[0]), &response);
    if (status != EVD_CTL_DONE) return status;
    (void)evd_ctl_print_json(ctl, &response);
    evd_ctl_answer_done(&response);
    return EVD_CTL_DONE;
}

const struct evd_ctl_verb evd_ctl_verb_overview_dismiss = {
    EVD_CTL_PROJECT_VERB("overview dismiss", "NAME", TEXT, 1, EVD_CTL_CHANGING, 0),
    .summary = "Stop listing a search file as not imported.",
    .details = "NAME is the name that `overview` prints after \"Not imported\".",
    .run = dismiss,
};
