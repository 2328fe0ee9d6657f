/* Priority screening: the stopping test, and closing and reopening screening. */
#include "definition.h"

#include "evidenced/base/array.h"
#include "evidenced/base/buffer.h"

static enum evd_ctl_exit show_ranking(struct evd_ctl *ctl) {
    static const struct evd_ctl_column columns[] = {{"SCREENED", "screened"}, {"INCLUDED", "included"}};
    struct evd_ctl_call call = evd_ctl_call_of(ctl, EVD_CTL_PATH_GET_RANKING, evd_ctl_operand_id(ctl), NULL);
    const char *target = evd_ctl_value(ctl, EVD_CTL_OPTION_RECALL_TARGET);
    struct evd_ctl_answer response;
    struct evd_buffer path;
    evd_buffer_init(&path, &ctl->arena, 256);
    evd_buffer_add_text(&path, evd_text_from(call.path));
    if (target != NULL) evd_ctl_query(&path, "recallTarget", evd_text_from(target));
    call.path = evd_text_copy(&ctl->arena, evd_buffer_text(&path)).bytes;
    enum evd_ctl_exit status = evd_ctl_ask(ctl, &call, &response);
    if (status != EVD_CTL_DONE) return status;
    if (!evd_ctl_print_json(ctl, &response)) {
        if (evd_ctl_has(ctl, EVD_CTL_OPTION_CURVE))
            evd_ctl_show_table(ctl, json_object_get(response.json, "curve"), columns, EVD_COUNT_OF(columns));
        else
            evd_ctl_show_object(ctl, response.json, (const char *const[]){"curve", NULL});
    }
    evd_ctl_answer_done(&response);
    return EVD_CTL_DONE;
}

const struct evd_ctl_verb evd_ctl_verb_stage_ranking = {
    EVD_CTL_PROJECT_VERB("stage ranking", "STAGE", ID, 1,
                         EVD_CTL_READING | EVD_CTL_TAKES(RECALL_TARGET) | EVD_CTL_TAKES(CURVE), 0),
    .summary = "Show whether priority screening may stop, and the sentences for the methods paragraph.",
    .example = "evidencectl stage ranking $STAGE --recall-target 0.98",
    .run = show_ranking,
};

/* Takes `body`. */
static enum evd_ctl_exit publish(struct evd_ctl *ctl, enum evd_ctl_path path, json_t *body) {
    json_object_set_new(body, "baseVersion", json_integer(evd_ctl_base_or(ctl, 1, EVD_CTL_STAGE_BASE)));
    return evd_ctl_follow(ctl, path, evd_ctl_operand_id(ctl), body);
}

static enum evd_ctl_exit close_screening(struct evd_ctl *ctl) {
    enum evd_ctl_exit status =
        publish(ctl, EVD_CTL_PATH_CLOSE_SCREENING,
                json_pack("{s:s*, s:b}", "recallTarget", evd_ctl_value(ctl, EVD_CTL_OPTION_RECALL_TARGET), "force",
                          evd_ctl_has(ctl, EVD_CTL_OPTION_FORCE)));
    if (status == EVD_CTL_DONE && !evd_ctl_has(ctl, EVD_CTL_OPTION_JSON))
        evd_ctl_print_line("Screening is closed. `stage ranking` shows how many studies were set aside.");
    return status;
}

const struct evd_ctl_verb evd_ctl_verb_stage_close_screening = {
    EVD_CTL_PROJECT_VERB(
        "stage close-screening", "STAGE", ID, 1,
        EVD_CTL_CHANGING | EVD_CTL_TAKES(BASE_VERSION) | EVD_CTL_TAKES(RECALL_TARGET) | EVD_CTL_TAKES(FORCE), 0),
    .summary = "End priority screening, and set aside the studies that nobody has voted on.",
    .details =
        "It is refused until the stopping test allows it. With --force, the methods sentence says that it did not.",
    .run = close_screening,
};

static enum evd_ctl_exit reopen_screening(struct evd_ctl *ctl) {
    return publish(ctl, EVD_CTL_PATH_REOPEN_SCREENING, json_object());
}

const struct evd_ctl_verb evd_ctl_verb_stage_reopen_screening = {
    EVD_CTL_PROJECT_VERB("stage reopen-screening", "STAGE", ID, 1, EVD_CTL_CHANGING | EVD_CTL_TAKES(BASE_VERSION), 0),
    .summary = "Return the studies that were set aside to the stage.",
    .run = reopen_screening,
};
