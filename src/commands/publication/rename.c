/*
 * Renaming a project, a form or a stage. A name is not part of any published version.
 */
#include "commands/support.h"
#include "evidenced/domain/people/member.h"
#include "evidenced/records/keys.h"
#include "evidenced/workflow/definition.h"
#include "evidenced/workflow/memberships.h"

struct rename {
    const struct evd_record *head;
    const struct evd_known_project *known;
    const struct evd_own_project **own; /* each member's copy of the project's name */
    size_t member_count;
};

static struct evd_text name_of(const struct evd_call *call) {
    return ((const struct evd_rename_request *)call->request)->name;
}

static struct evd_outcome refuse_name(struct evd_call *call, struct evd_text current) {
    const struct evd_rename_request *request = call->request;
    if (request->base_name.size_bytes > 0 && !evd_text_equal(request->base_name, current))
        return (struct evd_outcome){.code = EVD_STALE_BASE, .members = EVD_TEXT("\"base\":\"name\"")};
    return evd_text_is_blank(name_of(call)) ? evd_invalid(call, "/name", EVD_ERROR_BLANK) : evd_ok();
}

static void project_read(struct evd_call *call) {
    struct rename *state = EVD_CALL_STATE(call, rename);
    const struct evd_membership *const *members;
    EVD_WANT(call, PROJECT, call->ids.project, &state->head);
    EVD_WANT(call, KNOWN_PROJECT, call->ids.project, &state->known);
    evd_reader_fetch(call);
    state->member_count = evd_memberships_read(call, call->ids.project, &members);
    state->own = EVD_NEW_ARRAY(evd_call_arena(call), const struct evd_own_project *, state->member_count);
    for (size_t i = 0; i < state->member_count; i++)
        EVD_WANT(call, OWN_PROJECT, evd_own_project_id(evd_member_account(members[i]), call->ids.project),
                 &state->own[i]);
}

static struct evd_outcome project_refuse(struct evd_call *call) {
    const struct evd_project *project = (const struct evd_project *)((const struct rename *)call->state)->head;
    return project == NULL ? evd_outcome_of(EVD_NOT_FOUND) : refuse_name(call, project->name);
}

static void project_derive(struct evd_call *call) {
    const struct rename *state = call->state;
    struct evd_project *project = EVD_CHANGE(call, project, state->head);
    project->name = name_of(call);
    EVD_REPLACE_RECORD(call, project, project);
    if (state->known != NULL) {
        struct evd_known_project *known = EVD_CHANGE(call, known_project, state->known);
        known->name = project->name;
        EVD_REPLACE_RECORD(call, known_project, known);
    }
    for (size_t i = 0; i < state->member_count; i++) {
        if (state->own[i] == NULL) continue;
        struct evd_own_project *own = EVD_CHANGE(call, own_project, state->own[i]);
        own->name = project->name;
        EVD_REPLACE_RECORD(call, own_project, own);
    }
    evd_receipt_of_record(call, &project->base);
}

static void form_read(struct evd_call *call) {
    EVD_WANT(call, FORM, call->ids.form, &EVD_CALL_STATE(call, rename)->head);
}

static struct evd_outcome form_refuse(struct evd_call *call) {
    const struct evd_form *form = (const struct evd_form *)((const struct rename *)call->state)->head;
    return form == NULL ? evd_outcome_of(EVD_NOT_FOUND) : refuse_name(call, form->name);
}

static void form_derive(struct evd_call *call) {
    struct evd_form *form = EVD_CHANGE(call, form, ((const struct rename *)call->state)->head);
    form->name = name_of(call);
    EVD_REPLACE_RECORD(call, form, form);
    evd_receipt_of_record(call, &form->base);
}

static void stage_read(struct evd_call *call) {
    EVD_WANT(call, STAGE, call->ids.stage, &EVD_CALL_STATE(call, rename)->head);
}

static struct evd_outcome stage_refuse(struct evd_call *call) {
    const struct evd_stage *stage = (const struct evd_stage *)((const struct rename *)call->state)->head;
    return stage == NULL ? evd_outcome_of(EVD_NOT_FOUND) : refuse_name(call, stage->name);
}

static void stage_derive(struct evd_call *call) {
    struct evd_stage *stage = EVD_CHANGE(call, stage, ((const struct rename *)call->state)->head);
    stage->name = name_of(call);
    EVD_REPLACE_RECORD(call, stage, stage);
    evd_receipt_of_record(call, &stage->base);
}

#define RENAME(name, path)                                                                                             \
    EVD_DEFINITION_COMMAND(name, path "/name", rename_request, record_receipt),                                        \
        .outcomes = EVD_OUTCOMES(EVD_STALE_BASE, EVD_VALIDATION_FAILED)

const struct evd_command evd_command_rename_project = {RENAME("RenameProject", ""), .read = project_read,
                                                       .refuse = project_refuse, .derive = project_derive};
const struct evd_command evd_command_rename_form = {RENAME("RenameForm", "/forms/{form}"), .read = form_read,
                                                    .refuse = form_refuse, .derive = form_derive};
const struct evd_command evd_command_rename_stage = {RENAME("RenameStage", "/stages/{stage}"), .read = stage_read,
                                                     .refuse = stage_refuse, .derive = stage_derive};
