/* Deleting unused definitions, an archived project, and the unfinished work of a former member. */
#include "definition.h"
#include "interrupt.h"

#include "evidenced/base/limits.h"

enum { POLL_MS = 200, SILENT_POLLS = 10 };

static enum evd_ctl_exit stage_delete(struct evd_ctl *ctl) {
    return evd_ctl_follow(ctl, EVD_CTL_PATH_DELETE_STAGE, evd_ctl_operand_id(ctl), NULL);
}

const struct evd_ctl_verb evd_ctl_verb_stage_delete = {
    EVD_CTL_PROJECT_VERB("stage delete", "STAGE", ID, 1, EVD_CTL_CHANGING, 0),
    .summary = "Delete a stage in which nobody has worked.",
    .run = stage_delete,
};

static enum evd_ctl_exit profile_delete(struct evd_ctl *ctl) {
    return evd_ctl_follow(ctl, EVD_CTL_PATH_DELETE_PROFILE, evd_ctl_operand_id(ctl), NULL);
}

const struct evd_ctl_verb evd_ctl_verb_profile_delete = {
    EVD_CTL_PROJECT_VERB("profile delete", "PROFILE", ID, 1, EVD_CTL_CHANGING, 0),
    .summary = "Delete a screening profile that has no stage and no votes.",
    .run = profile_delete,
};

static enum evd_ctl_exit form_delete(struct evd_ctl *ctl) {
    return evd_ctl_follow(ctl, EVD_CTL_PATH_DELETE_FORM, evd_ctl_operand_id(ctl), NULL);
}

const struct evd_ctl_verb evd_ctl_verb_form_delete = {
    EVD_CTL_PROJECT_VERB("form delete", "FORM", ID, 1, EVD_CTL_CHANGING, 0),
    .summary = "Delete a form that has no stage and no sessions.",
    .run = form_delete,
};

static enum evd_ctl_exit project_delete(struct evd_ctl *ctl) {
    struct evd_ctl_call call = evd_ctl_call_of(ctl, EVD_CTL_PATH_DELETE_PROJECT, evd_ctl_operand_id(ctl), NULL);
    struct evd_ctl_answer response;
    for (;;) {
        enum evd_ctl_exit status = evd_ctl_ask(ctl, &call, &response);
        if (status != EVD_CTL_DONE) return status;
        if (strcmp(evd_ctl_member(response.json, "status"), "running") != 0) break;
        evd_ctl_answer_done(&response);
        if (!evd_ctl_pause_ms(POLL_MS))
            return EVD_CTL_FAIL(ctl, "Interrupted. The deletion continues; repeat this command to wait for it.");
        call = evd_ctl_call_of(ctl, EVD_CTL_PATH_GET_PROJECT_DELETION, evd_ctl_operand_id(ctl), NULL);
    }
    if (!evd_ctl_print_json(ctl, &response)) evd_ctl_show_object(ctl, response.json, (const char *const[]){NULL});
    evd_ctl_answer_done(&response);
    return EVD_CTL_DONE;
}

/* The project is an operand, so that EVIDENCED_PROJECT never chooses it. */
const struct evd_ctl_verb evd_ctl_verb_project_delete = {
    .name = "project delete",
    .operands = "PROJECT",
    .operand = EVD_CTL_OPERAND_ID,
    .least = 1,
    .most = 1,
    .takes = EVD_CTL_READING,
    .summary = "Delete an archived project with all its data. This cannot be undone.",
    .details = "Waits until every record is erased. Backups keep the project. To be able to undo this, run `project "
               "dump` first.",
    .run = project_delete,
};

/* Purging. */

static enum evd_ctl_exit report_purge(struct evd_ctl *ctl, const struct evd_ctl_answer *response) {
    const char *status = evd_ctl_member(response->json, "status");
    uintmax_t needed_bytes = (uintmax_t)json_integer_value(json_object_get(response->json, "neededBytes"));
    bool is_printed = evd_ctl_print_json(ctl, response);
    if (strcmp(status, "unsupported") == 0)
        return EVD_CTL_FAIL(ctl, "Not purged: MongoDB keeps erased data in its files, journal and oplog until it "
                                 "overwrites them. Only this daemon's study index was cleaned.");
    if (strcmp(status, "awaitsSpace") == 0)
        return EVD_CTL_FAIL(ctl, "Not purged: it needs %ju MiB of free disk space, and then continues by itself.",
                            needed_bytes / EVD_MIB + 1);
    if (strcmp(status, "done") != 0)
        return EVD_CTL_FAIL(
            ctl,
            "Not purged: a file of the store cannot be read or written. Check the disk, and run `evidencectl verify`.");
    if (!is_printed)
        evd_ctl_print_line("Erased people and deleted projects are purged. Earlier backups and dumps still hold them.");
    return EVD_CTL_DONE;
}

static enum evd_ctl_exit store_purge(struct evd_ctl *ctl) {
    struct evd_ctl_call call = evd_ctl_call_of(ctl, EVD_CTL_PATH_START_PURGE, NULL, NULL);
    for (unsigned waits = 0;; call = evd_ctl_call_of(ctl, EVD_CTL_PATH_GET_PURGE, NULL, NULL)) {
        struct evd_ctl_answer response;
        enum evd_ctl_exit status = evd_ctl_ask(ctl, &call, &response);
        if (status != EVD_CTL_DONE) return status;
        bool awaits_readers = strcmp(evd_ctl_member(response.json, "status"), "awaitsReaders") == 0;
        bool has_ended = !awaits_readers && strcmp(evd_ctl_member(response.json, "status"), "running") != 0;
        if (has_ended) status = report_purge(ctl, &response);
        evd_ctl_answer_done(&response);
        if (has_ended) return status;
        if (awaits_readers && ++waits == SILENT_POLLS)
            evd_ctl_complain(ctl, "Waiting for a backup or a long read to end.");
        if (!evd_ctl_pause_ms(POLL_MS))
            return EVD_CTL_FAIL(ctl, "Interrupted. The purge continues; repeat this command to wait for it.");
    }
}

const struct evd_ctl_verb evd_ctl_verb_store_purge = {
    .name = "store purge",
    .operands = "",
    .takes = EVD_CTL_READING,
    .summary = "Remove erased people and deleted projects from the disk now.",
    .details = "For the operator. The daemon otherwise begins this within minutes. Waits until the embedded store and "
               "the study index hold none of their bytes. It also deletes an upgrade's checkpoint. Fails on MongoDB, "
               "which owns its files.",
    .run = store_purge,
};

/* A former member's work. */

#define WORK_OPTIONS (EVD_CTL_TAKES(STUDY) | EVD_CTL_TAKES(FORM) | EVD_CTL_TAKES(REVIEWER))

static enum evd_ctl_exit send_for_session(struct evd_ctl *ctl, enum evd_ctl_path path, json_t *body) {
    struct evd_ctl_call call = evd_ctl_call_of(ctl, path, NULL, NULL);
    struct evd_ctl_answer response;
    enum evd_ctl_exit status = body == NULL ? EVD_CTL_DONE : evd_ctl_set_body(ctl, &call, body);
    if (status == EVD_CTL_DONE) status = evd_ctl_ask(ctl, &call, &response);
    if (status != EVD_CTL_DONE) return status;
    if (!evd_ctl_print_json(ctl, &response)) evd_ctl_print_line(evd_ctl_member(response.json, "sessionId"));
    evd_ctl_answer_done(&response);
    return EVD_CTL_DONE;
}

static enum evd_ctl_exit draft_discard(struct evd_ctl *ctl) {
    return send_for_session(ctl, EVD_CTL_PATH_DISCARD_ABANDONED_DRAFT, NULL);
}

const struct evd_ctl_verb evd_ctl_verb_draft_discard = {
    EVD_CTL_PROJECT_VERB("draft discard", "", TEXT, 0, EVD_CTL_CHANGING, WORK_OPTIONS),
    .summary = "Discard the unsaved draft of somebody who is no longer a reviewer.",
    .details = "Their saved versions stay. Prints the session's id.",
    .run = draft_discard,
};

static enum evd_ctl_exit session_withdraw(struct evd_ctl *ctl) {
    return send_for_session(ctl, EVD_CTL_PATH_RELEASE_PLACE,
                            json_pack("{s:s}", "baseVersion", evd_ctl_operand_id(ctl)));
}

const struct evd_ctl_verb evd_ctl_verb_session_withdraw = {
    EVD_CTL_PROJECT_VERB("session withdraw", "VERSION", ID, 1, EVD_CTL_CHANGING, WORK_OPTIONS),
    .summary = "Withdraw a reviewer's saved session, which frees its slot.",
    .details = "VERSION is the session's latest version, from `history`. Nothing is deleted. Prints the session's id.",
    .run = session_withdraw,
};
