/* Strict blinding, and requests to see colleagues' work. */
#include "ask.h"
#include "body.h"
#include "definition.h"
#include "evidenced/base/array.h"
#include "say.h"

static enum evd_ctl_exit send(struct evd_ctl *ctl, enum evd_ctl_path path, json_t *body) {
    struct evd_ctl_call call = evd_ctl_call_of(ctl, path, NULL, NULL);
    struct evd_ctl_answer response;
    enum evd_ctl_exit status = evd_ctl_send(ctl, &call, body, &response);
    if (status != EVD_CTL_DONE) return status;
    (void)evd_ctl_print_json(ctl, &response);
    evd_ctl_answer_done(&response);
    return status;
}

static enum evd_ctl_exit turn_on(struct evd_ctl *ctl) {
    return send(ctl, EVD_CTL_PATH_SET_BLINDING, json_pack("{s:s}", "blinding", "strict"));
}

const struct evd_ctl_verb evd_ctl_verb_blinding_strict = {
    EVD_CTL_PROJECT_VERB("blinding strict", "", TEXT, 0, EVD_CTL_CHANGING, 0),
    .summary = "Make an old project strict before the server's upgrade is activated.",
    .details = "New projects are strict, and the activation makes all others so.",
    .run = turn_on,
};

static enum evd_ctl_exit ask(struct evd_ctl *ctl) {
    const char *study = evd_ctl_value(ctl, EVD_CTL_OPTION_STUDY);
    evd_uuid stage;
    if (strcmp(ctl->operands[0], "project") == 0 && study == NULL)
        return send(ctl, EVD_CTL_PATH_REQUEST_DISCLOSURE, json_pack("{s:b}", "wholeProject", true));
    if (!evd_uuid_parse(evd_text_from(ctl->operands[0]), &stage))
        return evd_ctl_misuse(ctl, "STAGE is a stage's id or, without --study, the word project.");
    return send(ctl, EVD_CTL_PATH_REQUEST_DISCLOSURE,
                json_pack("{s:s, s:s*}", "stage", evd_ctl_canonical_id(ctl, ctl->operands[0]), "study", study));
}

const struct evd_ctl_verb evd_ctl_verb_blinding_ask = {
    EVD_CTL_PROJECT_VERB("blinding ask", "STAGE", TEXT, 1, EVD_CTL_CHANGING | EVD_CTL_TAKES(STUDY), 0),
    .summary = "Ask to see colleagues' work in a stage, or on one study there.",
    .details =
        "STAGE is a stage's id, or the word project for all work. The request is recorded and cannot be withdrawn. "
        "What you then do there after a colleague does not count as independent.",
    .example = "evidencectl blinding ask $STAGE --study $STUDY",
    .run = ask,
};

static enum evd_ctl_exit list(struct evd_ctl *ctl) {
    static const struct evd_ctl_column columns[] = {
        {"MEMBER", "memberId"}, {"AT", "at"}, {"STAGE", "stageId"}, {"STUDY", "studyId"}};
    return evd_ctl_list(ctl, EVD_CTL_PATH_LIST_DISCLOSURES, NULL, columns, EVD_COUNT_OF(columns));
}

const struct evd_ctl_verb evd_ctl_verb_blinding_list = {
    EVD_CTL_PROJECT_VERB("blinding list", "", TEXT, 0, EVD_CTL_READING, 0),
    .summary = "List who asked to see colleagues' work.",
    .details = "A row without a stage covers the whole project.",
    .run = list,
};
