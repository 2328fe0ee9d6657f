/*
 * SetTeamSize: who reviews each study, for several stages in one commit.
 *
 * A profile holds this in its agreement, so it gets a new version. A form holds it in its capacity, which changes with
 * the settings of a stage. One re-evaluation fences all those profiles and stages.
 */
#include "commands/publication/publication.h"
#include "evidenced/domain/reconciliation/checking.h"
#include "evidenced/domain/screening/screening.h"
#include "evidenced/effects/notice.h"
#include "evidenced/records/keys.h"
#include "evidenced/records/list.h"
#include "evidenced/runtime/bulk_lock.h"
#include "evidenced/runtime/level.h"
#include "evidenced/workflow/settings.h"

/* What changes with one stage. A profile or form that is shared is named only by the first of its stages. */
struct resized_stage {
    const struct evd_stage_rules *rules; /* NULL: not found */
    const struct evd_profile *profile;
    const struct evd_profile_version *criteria; /* its published version, if any */
    const struct evd_operation_scope *running;  /* its publication */
    const struct evd_form *form;
};

struct resizing {
    const struct evd_workflow *workflow;
    struct resized_stage *stages; /* as in the request */
    struct evd_uuids fenced;      /* the profiles and stages */
};

static enum evd_agreement_mode mode_of(const struct evd_team_size_request *request) {
    return request->reviewers == 1 ? EVD_AGREEMENT_SINGLE : EVD_AGREEMENT_DUAL;
}

static bool has_size(const struct evd_agreement *agreement, const struct evd_team_size_request *request) {
    return agreement->mode.value == (int)mode_of(request) && agreement->consensus == request->consensus;
}

static bool changes_target(const struct evd_form *form, const struct evd_team_size_request *request) {
    return form != NULL && form->capacity->target != request->reviewers;
}

static bool changes_checking(const struct evd_form *form, const struct evd_team_size_request *request) {
    return form != NULL && request->checking_presence == EVD_GIVEN && form->checking != request->checking;
}

/* Either change counts the form's studies again. */
static bool changes_form_work(const struct evd_form *form, const struct evd_team_size_request *request) {
    return changes_target(form, request) || changes_checking(form, request);
}

/* Adds the id, unless it is nil or already there. */
static bool is_new(struct evd_uuids *seen, evd_uuid id, struct evd_arena *arena) {
    if (evd_uuid_is_nil(id) || evd_uuids_contain(*seen, id)) return false;
    EVD_LIST_PUT(arena, *seen, NULL, &id);
    return true;
}

static void want_definitions(struct evd_call *call, struct resizing *state) {
    const struct evd_team_size_request *request = call->request;
    struct evd_uuids seen = {0};
    for (size_t i = 0; i < request->stages.count; i++) {
        struct resized_stage *stage = &state->stages[i];
        stage->rules = evd_workflow_stage(state->workflow, request->stages.items[i]);
        if (stage->rules == NULL) continue;
        const struct evd_settings_version *settings = stage->rules->settings;
        if (is_new(&seen, settings->form, evd_call_arena(call))) EVD_WANT(call, FORM, settings->form, &stage->form);
        if (!is_new(&seen, settings->profile, evd_call_arena(call))) continue;
        EVD_WANT(call, PROFILE, settings->profile, &stage->profile);
        EVD_WANT(call, OPERATION_SCOPE, settings->profile, &stage->running);
    }
}

static void resize_read(struct evd_call *call) {
    const struct evd_team_size_request *request = call->request;
    struct evd_arena *arena = evd_call_arena(call);
    struct resizing *state = EVD_CALL_STATE(call, resizing);
    state->workflow = evd_workflow_read(call);
    state->stages = EVD_NEW_ARRAY(arena, struct resized_stage, request->stages.count);
    want_definitions(call, state);
    evd_reader_fetch(call);
    for (struct resized_stage *stage = state->stages; stage < state->stages + request->stages.count; stage++) {
        if (stage->profile != NULL && has_size(stage->profile->agreement, request)) stage->profile = NULL;
        if (changes_form_work(stage->form, request))
            EVD_LIST_PUT(arena, state->fenced, NULL, &stage->rules->stage->base.id);
        if (stage->profile == NULL || stage->profile->published_seq == 0) continue;
        EVD_LIST_PUT(arena, state->fenced, NULL, &stage->profile->base.id);
        EVD_WANT(call, PROFILE_VERSION, evd_profile_version_id(stage->profile, stage->profile->published_seq),
                 &stage->criteria);
    }
}

static struct evd_outcome refuse_profile(struct evd_call *call, const struct resized_stage *stage) {
    const struct resizing *state = call->state;
    if (stage->running != NULL) return evd_outcome_of(EVD_PUBLICATION_IN_PROGRESS);
    if (stage->profile->fence != NULL) return evd_outcome_of(EVD_FENCED);
    if (stage->profile->published_seq > 0 && stage->criteria == NULL) return evd_outcome_of(EVD_NOT_FOUND);
    if (stage->profile->published_seq >= EVD_LIMIT_POLICIES)
        return evd_size_exceeded(evd_call_arena(call), EVD_LIMIT_POLICIES, "versions of a profile");
    return evd_bound_stages_refuse(call, state->workflow, stage->profile->base.id);
}

static struct evd_outcome refuse_stage(struct evd_call *call, const struct resized_stage *stage) {
    const struct resizing *state = call->state;
    if (stage->rules == NULL) return evd_outcome_of(EVD_NOT_FOUND);
    struct evd_outcome outcome = evd_settings_refuse(call, stage->rules, stage->rules->stage->settings_seq);
    if (outcome.code == EVD_OK && stage->profile != NULL) outcome = refuse_profile(call, stage);
    if (outcome.code == EVD_OK && changes_checking(stage->form, call->request))
        outcome = evd_call_require_level(call, EVD_LEVEL_SAFE_DEFAULTS);
    if (outcome.code != EVD_OK || !changes_form_work(stage->form, call->request)) return outcome;
    if (stage->form->fence != NULL) return evd_outcome_of(EVD_FENCED);
    return evd_bound_stages_refuse(call, state->workflow, stage->form->base.id);
}

static struct evd_outcome resize_refuse(struct evd_call *call) {
    const struct evd_team_size_request *request = call->request;
    const struct resizing *state = call->state;
    if (request->stages.count == 0) return evd_invalid(call, "/stages", EVD_ERROR_EMPTY);
    struct evd_outcome outcome = evd_ok();
    for (size_t i = 0; i < request->stages.count && outcome.code == EVD_OK; i++)
        outcome = refuse_stage(call, &state->stages[i]);
    if (outcome.code == EVD_OK && state->fenced.count > 1)
        outcome = evd_call_require_level(call, EVD_LEVEL_SAFE_DEFAULTS);
    return outcome.code == EVD_OK ? evd_bulk_lock_refuse_project(call) : outcome;
}

static struct evd_profile_definition *resized(struct evd_call *call, const struct evd_profile_definition *before) {
    const struct evd_team_size_request *request = call->request;
    struct evd_profile_definition *definition = evd_arena_copy(evd_call_arena(call), before, sizeof *before);
    definition->agreement = evd_arena_copy(evd_call_arena(call), before->agreement, sizeof *before->agreement);
    definition->agreement->mode = evd_name_of(mode_of(request));
    definition->agreement->reviewers = 0;
    definition->agreement->consensus = request->consensus;
    return definition;
}

/* The draft changes too, or publishing it would bring the old size back. Its other changes stay unpublished. */
static void write_profile(struct evd_call *call, const struct resized_stage *stage,
                          const struct evd_operation *operation) {
    struct evd_profile *profile = EVD_CHANGE(call, profile, stage->profile);
    if (profile->draft != NULL) profile->draft = resized(call, profile->draft);
    if (stage->criteria == NULL) {
        if (profile->draft != NULL) profile->agreement = profile->draft->agreement;
        EVD_REPLACE_RECORD(call, profile, profile);
        return;
    }
    struct evd_head head = {.profile = profile, .record = &profile->base, .fence = &profile->fence};
    evd_profile_version_write(call, profile, resized(call, stage->criteria->definition));
    const struct evd_publication publication = {.head = &head, .seq = profile->published_seq};
    const struct evd_definition_event event = {.operation = operation->base.id,
                                               .seq = publication.seq,
                                               .policy = evd_policy_set(call, &publication, publication.seq, NULL)};
    profile->fence = evd_fence_new(call, operation);
    evd_head_write(call, &head);
    evd_definition_event_write(call, head.record, EVD_EVENT_PUBLISHED, event);
}

static void write_form(struct evd_call *call, const struct resized_stage *stage,
                       const struct evd_operation *operation) {
    const struct evd_team_size_request *request = call->request;
    struct evd_form *form = EVD_CHANGE(call, form, stage->form);
    form->consensus = request->consensus;
    if (changes_checking(stage->form, request))
        evd_form_set_checking(form, request->checking, call->stamp, evd_call_arena(call));
    if (changes_form_work(stage->form, request)) {
        struct evd_capacity capacity = *form->capacity;
        if (changes_target(stage->form, request))
            capacity =
                (struct evd_capacity){.target = request->reviewers, .imported_suffices = capacity.imported_suffices};
        struct evd_settings_version settings = *stage->rules->settings;
        settings.base.id = evd_settings_version_id(call->ids.project, settings.stage, ++settings.seq);
        settings.capacity = form->capacity = evd_arena_copy(evd_call_arena(call), &capacity, sizeof capacity);
        form->binding_seq++;
        EVD_INSERT_RECORD(call, settings_version, &settings);
        evd_settings_switch(call, stage->rules->stage, operation, (struct evd_text){0});
    }
    EVD_REPLACE_RECORD(call, form, form);
}

static void resize_derive(struct evd_call *call) {
    const struct evd_team_size_request *request = call->request;
    const struct resizing *state = call->state;
    const evd_uuid first = request->stages.items[0];
    const struct evd_operation *operation =
        state->fenced.count > 0 ? evd_reevaluation_begin_for(call, state->fenced) : evd_reevaluation_begin(call, first);
    for (const struct resized_stage *stage = state->stages; stage < state->stages + request->stages.count; stage++) {
        if (stage->profile != NULL) write_profile(call, stage, operation);
        if (stage->form != NULL) write_form(call, stage, operation);
    }
    if (state->fenced.count > 0)
        evd_notify_members(call, (struct evd_notice){.kind = EVD_NOTICE_WORKLOAD_CHANGED, .subject = first},
                           EVD_CAN_EXTRACT);
    evd_receipt_of_operation(call, operation);
}

const struct evd_command evd_command_set_team_size = {
    EVD_DEFINITION_COMMAND("SetTeamSize", "/team-size", team_size_request, operation_view),
    .commit = EVD_COMMIT_OPERATION,
    .outcomes = EVD_OUTCOMES(EVD_FENCED, EVD_VALIDATION_FAILED, EVD_PUBLICATION_IN_PROGRESS, EVD_STAGE_COMPLETED,
                             EVD_SIZE_LIMIT_EXCEEDED),
    .read = resize_read,
    .refuse = resize_refuse,
    .derive = resize_derive,
};
