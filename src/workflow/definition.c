#include "evidenced/workflow/definition.h"

#include "evidenced/domain/stages/position.h"
#include "evidenced/records/keys.h"
#include "evidenced/records/list.h"
#include "evidenced/workflow/operation_view.h"

struct evd_head *evd_head_read(struct evd_call *call, evd_uuid id) {
    struct evd_head *head = EVD_NEW(evd_call_arena(call), struct evd_head);
    if (evd_uuid_equal(id, call->ids.project)) {
        EVD_WANT(call, PROJECT, id, &head->project);
    } else {
        EVD_WANT(call, FORM, id, &head->form);
        EVD_WANT(call, PROFILE, id, &head->profile);
        EVD_WANT(call, STAGE, id, &head->stage);
    }
    evd_reader_fetch(call);
    if (head->form != NULL) {
        struct evd_form *form = EVD_CHANGE(call, form, head->form);
        *head = (struct evd_head){.form = form, .record = &form->base, .fence = &form->fence};
    } else if (head->profile != NULL) {
        struct evd_profile *profile = EVD_CHANGE(call, profile, head->profile);
        *head = (struct evd_head){.profile = profile, .record = &profile->base, .fence = &profile->fence};
    } else if (head->stage != NULL) {
        struct evd_stage *stage = EVD_CHANGE(call, stage, head->stage);
        *head = (struct evd_head){.stage = stage, .record = &stage->base, .fence = &stage->fence};
    } else if (head->project != NULL) {
        struct evd_project *project = EVD_CHANGE(call, project, head->project);
        *head = (struct evd_head){.project = project, .record = &project->base, .fence = &project->fence};
    }
    return head->record == NULL ? NULL : head;
}

struct evd_head *evd_head_of_path(struct evd_call *call) {
    bool names_form = !evd_uuid_is_nil(call->ids.form);
    struct evd_head *head = evd_head_read(call, names_form ? call->ids.form : call->ids.profile);
    return head != NULL && (names_form ? head->form != NULL : head->profile != NULL) ? head : NULL;
}

void evd_head_write(struct evd_call *call, const struct evd_head *head) {
    if (head->project != NULL) EVD_REPLACE_RECORD(call, project, head->project);
    if (head->form != NULL) EVD_REPLACE_RECORD(call, form, head->form);
    if (head->profile != NULL) EVD_REPLACE_RECORD(call, profile, head->profile);
    if (head->stage != NULL) EVD_REPLACE_RECORD(call, stage, head->stage);
}

evd_uuid evd_definition_event_id(evd_uuid project, evd_uuid head, int64_t version) {
    return evd_made_id("definitionEvent", project, head, (uint64_t)version);
}

const struct evd_stage *evd_stage_reopen_write(struct evd_call *call, const struct evd_stage *completed,
                                               struct evd_text reason) {
    struct evd_stage *stage = EVD_CHANGE(call, stage, completed);
    stage->status = evd_name_of(EVD_STAGE_STATUS_ACTIVE);
    EVD_REPLACE_RECORD(call, stage, stage);
    evd_definition_event_write(call, &stage->base, EVD_EVENT_REOPENED, (struct evd_definition_event){.reason = reason});
    return stage;
}

void evd_form_unbind(struct evd_call *call, const struct evd_form *before, evd_uuid stage) {
    struct evd_form *form = EVD_CHANGE(call, form, before);
    for (size_t i = 0; i < form->bound_stages.count; i++)
        if (evd_uuid_equal(form->bound_stages.items[i], stage))
            EVD_LIST_PUT(evd_call_arena(call), form->bound_stages, &form->bound_stages.items[i], NULL);
    form->binding_seq++;
    EVD_REPLACE_RECORD(call, form, form);
}

void evd_definition_event_write(struct evd_call *call, const struct evd_record *head,
                                enum evd_definition_event_kind kind, struct evd_definition_event event) {
    event.base.id = evd_definition_event_id(call->ids.project, head->id, head->version);
    event.kind = evd_name_of(kind);
    event.scope = head->id;
    event.actor = call->caller;
    event.at = call->now_ms;
    event.order = call->stamp;
    EVD_INSERT_RECORD(call, definition_event, &event);
}

void evd_receipt_of_operation(struct evd_call *call, const struct evd_operation *operation) {
    struct evd_operation_view view = evd_operation_view_of(call, operation);
    evd_call_receipt(call, &evd_type_operation_view, &view);
}

struct evd_outcome evd_bound_stages_refuse(const struct evd_call *call, const struct evd_workflow *workflow,
                                           evd_uuid scope) {
    bool completed = false;
    for (size_t i = 0; i < workflow->count && !evd_uuid_is_nil(scope); i++) {
        const struct evd_stage_rules *rules = &workflow->stages[i];
        bool binds = evd_uuid_equal(rules->settings->form, scope) || evd_uuid_equal(rules->settings->profile, scope);
        if (rules->stage->status.value == EVD_STAGE_STATUS_COMPLETING &&
            (binds || evd_chain_contains(workflow, rules->settings, scope, call->arena)))
            return evd_outcome_of(EVD_FENCED);
        completed |= binds && rules->stage->status.value == EVD_STAGE_STATUS_COMPLETED;
    }
    if (!completed || call->approved) return evd_ok();
    return (struct evd_outcome){.code = EVD_STAGE_COMPLETED,
                                .detail = EVD_TEXT("This would change a completed stage. Reopen the stage first.")};
}

struct evd_outcome evd_chain_refuse_gap(struct evd_call *call, const struct evd_workflow *workflow, evd_uuid stage,
                                        const struct evd_settings_version *after) {
    const struct evd_stage_rules *dependent = evd_chain_dependent(workflow, stage, after);
    if (dependent == NULL) return evd_ok();
    return (struct evd_outcome){.code = EVD_IN_USE,
                                .detail = evd_text_print(evd_call_arena(call),
                                                         "The stage \"" EVD_TEXT_FMT
                                                         "\" requires an inclusion under this stage's profile, "
                                                         "which no other stage uses. Change that requirement first.",
                                                         EVD_TEXT_ARG(dependent->stage->name))};
}

struct evd_outcome evd_arrivals_refuse(const struct evd_workflow *workflow) {
    for (size_t i = 0; workflow != NULL && i < workflow->count; i++)
        if (workflow->stages[i].stage->status.value == EVD_STAGE_STATUS_COMPLETING) return evd_outcome_of(EVD_FENCED);
    return evd_ok();
}
