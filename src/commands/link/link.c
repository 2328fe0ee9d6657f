/* Linking a report to the main report of its study, and undoing that. */
#include "evidenced/domain/studies/link.h"

#include "commands/support.h"
#include "evidenced/domain/studies/study.h"
#include "evidenced/records/list.h"
#include "evidenced/workflow/definition.h"
#include "evidenced/workflow/gold_standing.h"
#include "evidenced/workflow/review.h"
#include "evidenced/workflow/study_update.h"

enum { REPORT, MAIN, FOLLOWERS };

struct linking {
    const struct evd_study *studies[FOLLOWERS + EVD_LIMIT_LINKED_REPORTS]; /* followers are linked to the report */
    size_t count;
    struct evd_study_update *updates; /* NULL: one of the studies is missing */
};

static void link_read(struct evd_call *call) {
    const struct evd_report_link_request *request = call->request;
    struct linking *state = EVD_CALL_STATE(call, linking);
    EVD_WANT(call, STUDY, call->ids.study, &state->studies[REPORT]);
    EVD_WANT(call, STUDY, request->main, &state->studies[MAIN]);
    const struct evd_workflow *workflow = evd_workflow_read(call);
    const struct evd_study *report = state->studies[REPORT];
    state->count = FOLLOWERS;
    for (size_t i = 0; report != NULL && i < report->linked_reports.count; i++)
        if (!evd_uuid_equal(report->linked_reports.items[i], request->main))
            EVD_WANT(call, STUDY, report->linked_reports.items[i], &state->studies[state->count++]);
    evd_reader_fetch(call);
    for (size_t i = 0; i < state->count; i++)
        if (!evd_study_is_there(state->studies[i])) return;
    state->updates = evd_study_updates_read(call, workflow, state->studies, state->count);
}

static struct evd_outcome refuse_unavailable(struct evd_call *call, const struct linking *state) {
    for (size_t i = 0; i < state->count; i++) {
        if (!evd_study_is_there(state->studies[i])) return evd_study_not_found(state->studies[i], evd_call_arena(call));
        struct evd_outcome locked = evd_study_refuse_locked(call, state->studies[i]);
        if (locked.code != EVD_OK) return locked;
    }
    return evd_ok();
}

static struct evd_outcome refuse_lost_gold(struct evd_call *call, const struct linking *state) {
    struct evd_arena *arena = evd_call_arena(call);
    const struct evd_workflow *workflow = state->updates[REPORT].workflow;
    const struct evd_link_end report = {state->studies[REPORT], evd_finalised_forms_read(call, state->studies[REPORT])},
                              main = {state->studies[MAIN], evd_finalised_forms_read(call, state->studies[MAIN])};
    const evd_uuid lost = evd_link_lost_form(call->membership, workflow, report, main, arena);
    if (evd_uuid_is_nil(lost)) return evd_ok();
    const struct evd_form *form;
    EVD_WANT(call, FORM, lost, &form);
    evd_reader_fetch(call);
    if (form == NULL) return evd_outcome_of(EVD_STORE_IS_CORRUPT);
    const bool is_swap = evd_link_exists(main.study);
    const bool is_reversible =
        !is_swap && evd_uuid_is_nil(evd_link_lost_form(call->membership, workflow, main, report, arena));
    const char *advice = "Finalise that form on the new main report first.";
    if (is_swap) advice = "Unlink the other report, finalise that form on it, and then link this one to it.";
    if (is_reversible) advice = "Link in the other direction to keep them.";
    struct evd_outcome refusal = evd_refused(
        EVD_REASON_ADMISSION,
        evd_text_print(arena, "The study would lose its only final answers for the form “" EVD_TEXT_FMT "”. %s",
                       EVD_TEXT_ARG(form->name), advice));
    refusal.advice = "To link without them, send `keepFinalAnswers: false`, or give evidencectl `--force`.";
    if (is_reversible) refusal.members = EVD_TEXT("\"reversible\":true");
    return refusal;
}

static struct evd_outcome link_refuse(struct evd_call *call) {
    const struct evd_report_link_request *request = call->request;
    const struct linking *state = call->state;
    struct evd_outcome outcome = refuse_unavailable(call, state);
    if (outcome.code != EVD_OK) return outcome;
    /* A link leaves room to undo it. */
    for (size_t i = 0; i < state->count; i++)
        if (i != MAIN && state->studies[i]->link_changes.count + 2 > EVD_LIMIT_LINK_CHANGES)
            return evd_size_exceeded(evd_call_arena(call), EVD_LIMIT_LINK_CHANGES, "changes to one report's link");
    outcome = evd_link_admit(state->studies[REPORT], state->studies[MAIN], evd_call_arena(call));
    const bool may_lose_gold = request->keeps_gold_presence == EVD_GIVEN && !request->keeps_gold;
    return outcome.code == EVD_OK && !may_lose_gold ? refuse_lost_gold(call, state) : outcome;
}

static void set_main(struct evd_call *call, struct evd_study *study, evd_uuid main) {
    const struct evd_link_change change = {.main = main, .stamp = call->stamp, .actor = call->caller};
    EVD_LIST_PUT(evd_call_arena(call), study->link_changes, NULL, &change);
}

static void write_all(struct evd_call *call, const struct linking *state) {
    for (size_t i = 0; i < state->count; i++)
        evd_study_update_write(call, &state->updates[i]);
    evd_receipt_of_record(call, evd_study_record_for(call, state->updates[REPORT].study));
}

static void link_derive(struct evd_call *call) {
    const struct linking *state = call->state;
    struct evd_study *main = state->updates[MAIN].study;
    if (evd_link_exists(main)) set_main(call, main, evd_uuid_nil());
    state->updates[REPORT].study->linked_reports = (struct evd_uuids){0};
    for (size_t i = 0; i < state->count; i++) {
        if (i == MAIN) continue;
        set_main(call, state->updates[i].study, main->base.id);
        EVD_LIST_PUT(evd_call_arena(call), main->linked_reports, NULL, &state->studies[i]->base.id);
    }
    write_all(call, state);
}

#define LINK_COMMAND(command_name, action)                                                                             \
    .name = (command_name), .method = EVD_COMMAND_POST, .path = "/v1/projects/{project}/studies/{study}/" action,      \
    .needs = EVD_CAN_ADMINISTER, .scope = EVD_WRITES_STUDY, .commit = EVD_COMMIT_TXN, .lanes = evd_lane_of_study,      \
    .body_limit_bytes = EVD_LIMIT_COMMAND_BODY_BYTES, .request = &evd_type_report_link_request,                        \
    .answer = &evd_type_record_receipt, .read = link_read

const struct evd_command evd_command_link_report = {
    LINK_COMMAND("LinkReport", "link"),
    .outcomes = EVD_OUTCOMES(EVD_FENCED, EVD_STAGE_COMPLETED, EVD_SIZE_LIMIT_EXCEEDED),
    .refuse = link_refuse,
    .derive = link_derive,
};

static struct evd_outcome unlink_refuse(struct evd_call *call) {
    const struct evd_report_link_request *request = call->request;
    const struct linking *state = call->state;
    struct evd_outcome outcome = refuse_unavailable(call, state);
    if (outcome.code != EVD_OK || evd_uuid_equal(evd_link_main(state->studies[REPORT]), request->main)) return outcome;
    return evd_refused(EVD_REASON_ADMISSION, EVD_TEXT("This report is not linked to that main report."));
}

static void unlink_derive(struct evd_call *call) {
    const struct linking *state = call->state;
    struct evd_study *main = state->updates[MAIN].study;
    set_main(call, state->updates[REPORT].study, evd_uuid_nil());
    for (size_t i = main->linked_reports.count; i-- > 0;)
        if (evd_uuid_equal(main->linked_reports.items[i], call->ids.study))
            EVD_LIST_PUT(evd_call_arena(call), main->linked_reports, &main->linked_reports.items[i], NULL);
    write_all(call, state);
}

const struct evd_command evd_command_unlink_report = {
    LINK_COMMAND("UnlinkReport", "unlink"),
    .outcomes = EVD_OUTCOMES(EVD_FENCED),
    .refuse = unlink_refuse,
    .derive = unlink_derive,
};
