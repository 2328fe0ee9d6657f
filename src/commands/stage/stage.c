/*
 * A stage's settings: the first version, written with the stage, and later ones.
 */
#include "commands/project/setup.h"
#include "commands/stage/omission.h"
#include "commands/support.h"
#include "evidenced/domain/reconciliation/checking.h"
#include "evidenced/domain/screening/ranking.h"
#include "evidenced/domain/stages/maybe_rule.h"
#include "evidenced/domain/stages/screening_sequence.h"
#include "evidenced/records/keys.h"
#include "evidenced/records/list.h"
#include "evidenced/runtime/bulk_lock.h"
#include "evidenced/runtime/level.h"
#include "evidenced/workflow/definition.h"
#include "evidenced/workflow/forms.h"
#include "evidenced/workflow/settings.h"

enum { MOST_STAGES = 200 }; /* commands on studies read them all */

struct settings_change {
    const struct evd_workflow *workflow;
    const struct evd_stage_rules *old; /* NULL for a new stage */
    struct evd_settings_version settings;
    const struct evd_form *form; /* this and the next two are those that the new settings name */
    const struct evd_profile *profile, *required;
    const struct evd_stage *const *siblings; /* the project's other stages; read only for a new stage */
    size_t sibling_count;
    const struct evd_definition_guard *guard;
    bool creates_profile;
    bool lacks_last_screening; /* see evd_new_stage_requirement */
    bool clears_unknown_member;
};

static void want_bindings(struct evd_call *call, struct settings_change *change) {
    EVD_WANT(call, DEFINITION_GUARD, call->ids.project, &change->guard);
    EVD_WANT(call, FORM, change->settings.form, &change->form);
    EVD_WANT(call, PROFILE, change->settings.profile, &change->profile);
    EVD_WANT(call, PROFILE, change->settings.requires_include, &change->required);
    evd_reader_fetch(call);
}

static bool binds_anew(const struct settings_change *change) {
    return change->form != NULL && !evd_uuids_contain(change->form->bound_stages, change->settings.stage);
}

static bool is_completing(const struct evd_call *call, const struct settings_change *change, evd_uuid scope) {
    return change->workflow != NULL && evd_bound_stages_refuse(call, change->workflow, scope).code == EVD_FENCED;
}

/*
 * Would the stage's profile come to require itself? A cycle that an earlier release stored is not reported while both
 * profiles stay the same, so that other settings can still be changed.
 */
static bool makes_cycle(struct evd_call *call, const struct settings_change *change) {
    if (change->profile == NULL) return false;
    if (change->old != NULL && change->old->profile == change->profile && change->old->required == change->required)
        return false;
    return evd_chain_contains(change->workflow, &change->settings, change->settings.profile, evd_call_arena(call));
}

static bool is_being_deleted(const struct evd_profile *profile) {
    return profile != NULL && profile->fence != NULL && profile->fence->kind.value == EVD_OPERATION_DEFINITION_DELETION;
}

static struct evd_outcome refuse_order(struct evd_call *call, const struct settings_change *change) {
    const struct evd_settings_version *settings = &change->settings;
    if (settings->closure != NULL) {
        if (change->old->profile != change->profile) return evd_invalid(call, "/profileId", EVD_ERROR_SCREENING_CLOSED);
        if (change->old->required != change->required)
            return evd_invalid(call, "/requiresInclude", EVD_ERROR_SCREENING_CLOSED);
        if (!evd_ranking_is_on(settings)) return evd_invalid(call, "/order", EVD_ERROR_SCREENING_CLOSED);
    }
    if (!evd_ranking_is_on(settings)) return evd_ok();
    if (change->profile == NULL && !change->creates_profile)
        return evd_invalid(call, "/order", EVD_ERROR_STAGE_WITHOUT_PROFILE);
    size_t others = 0;
    for (size_t i = 0; i < change->workflow->count; i++)
        others +=
            &change->workflow->stages[i] != change->old && evd_ranking_is_on(change->workflow->stages[i].settings);
    if (others < EVD_RANKED_STAGES) return evd_ok();
    return evd_size_exceeded(evd_call_arena(call), EVD_RANKED_STAGES, "stages with priority order in a project");
}

static struct evd_outcome refuse_assumed_maybe_rule(const struct settings_change *change) {
    return evd_maybe_rule_refuse(change->workflow, change->old, &change->settings, change->profile);
}

static struct evd_outcome refuse_bindings(struct evd_call *call, const struct settings_change *change) {
    const struct evd_settings_version *settings = &change->settings;
    if (!evd_uuid_is_nil(settings->form) && change->form == NULL)
        return evd_invalid(call, "/formId", EVD_ERROR_UNKNOWN_FORM);
    if (!evd_uuid_is_nil(settings->profile) && change->profile == NULL)
        return evd_invalid(call, "/profileId", EVD_ERROR_UNKNOWN_PROFILE);
    if (!evd_uuid_is_nil(settings->requires_include) && change->required == NULL)
        return evd_invalid(call, "/requiresInclude", EVD_ERROR_UNKNOWN_PROFILE);
    if (makes_cycle(call, change)) return evd_invalid(call, "/requiresInclude", EVD_ERROR_REQUIRES_ITSELF);
    struct evd_outcome order = refuse_order(call, change);
    if (order.code != EVD_OK) return order;
    if (is_completing(call, change, settings->form) || is_completing(call, change, settings->profile))
        return evd_outcome_of(EVD_FENCED);
    if (is_being_deleted(change->profile) || is_being_deleted(change->required)) return evd_outcome_of(EVD_FENCED);
    if (change->form == NULL) return evd_ok();
    if (change->form->fence != NULL) return evd_outcome_of(EVD_FENCED);
    if (binds_anew(change) && change->form->bound_stages.count >= EVD_LIMIT_BOUND_STAGES)
        return (struct evd_outcome){
            .code = EVD_SIZE_LIMIT_EXCEEDED,
            .detail =
                evd_text_print(evd_call_arena(call), "At most %d stages can bind one form.", EVD_LIMIT_BOUND_STAGES)};
    return evd_ok();
}

/*
 * Writes the settings version, and updates the forms' lists of stages. `capacity` is the form's new one, or NULL.
 * `toggles_checking` turns the form's checking on if it is off, and off if it is on.
 */
static void write_settings(struct evd_call *call, struct settings_change *change, struct evd_capacity *capacity,
                           bool toggles_checking) {
    struct evd_settings_version *settings = &change->settings;
    settings->base.id = evd_settings_version_id(call->ids.project, settings->stage, settings->seq);
    settings->capacity = capacity;
    EVD_INSERT_RECORD(call, settings_version, settings);
    /* The limits and the check for cycles read the other stages, so a concurrent change of one must conflict. */
    evd_definition_guard_write(call, change->guard);
    if (change->old != NULL && change->old->form != NULL && change->old->form != change->form)
        evd_form_unbind(call, change->old->form, settings->stage);
    if (!binds_anew(change) && capacity == NULL && !toggles_checking) return;
    struct evd_form *form = EVD_CHANGE(call, form, change->form);
    if (binds_anew(change)) EVD_LIST_PUT(evd_call_arena(call), form->bound_stages, NULL, &settings->stage);
    if (capacity != NULL) form->capacity = capacity;
    if (toggles_checking) evd_form_set_checking(form, !form->checking, call->stamp, evd_call_arena(call));
    form->binding_seq++;
    EVD_REPLACE_RECORD(call, form, form);
}

static int64_t given_or(int64_t given, int64_t fallback) {
    return given != 0 ? given : fallback;
}

/* CreateStage. */

static bool has_published_form(const struct settings_change *change) {
    return change->form != NULL && change->form->published_seq > 0;
}

static void require_last_screening(struct evd_call *call, struct settings_change *change) {
    change->workflow = evd_workflow_read(call);
    change->lacks_last_screening =
        !evd_new_stage_requirement(change->workflow, change->settings.profile, &change->settings.requires_include);
}

static struct evd_outcome branching_refusal(const struct settings_change *change) {
    struct evd_outcome refusal =
        evd_refused(EVD_REASON_ADMISSION,
                    evd_workflow_uses_profile(change->workflow, change->settings.profile)
                        ? EVD_TEXT("The other stages of these criteria do not all take the same studies.")
                        : EVD_TEXT("The screening stages are not in one order, so none of them is the last."));
    refusal.advice = "Name a profile in `requiresInclude`, or name that member in `clear` to take every study.";
    return refusal;
}

static void create_read(struct evd_call *call) {
    const struct evd_create_stage_request *request = call->request;
    struct settings_change *change = EVD_CALL_STATE(call, settings_change);
    change->settings = (struct evd_settings_version){
        .stage = evd_made_id("stage", call->ids.project, call->command_id, 0),
        .seq = 1,
        .form = request->form,
        .profile = request->profile,
        .requires_include = request->requires_include,
        .max_unfinished = request->max_unfinished,
        .order = request->order,
        .session_timeout_minutes = given_or(request->session_timeout_minutes, EVD_DEFAULT_TIMEOUT_MINUTES),
        .suspended_grace_minutes = given_or(request->suspended_grace_minutes, EVD_DEFAULT_GRACE_MINUTES)};
    const bool takes_every_study = evd_texts_contain(request->clear, EVD_TEXT("requiresInclude"));
    change->clears_unknown_member = request->clear.count > 0 && !takes_every_study;
    if (evd_uuid_is_nil(request->requires_include) && !takes_every_study) require_last_screening(call, change);
    want_bindings(call, change);
    evd_reader_scan(call, &(struct evd_scan){.index = EVD_INDEX_stages, .limit = MOST_STAGES}, &change->siblings,
                    &change->sibling_count);
    change->creates_profile = request->new_profile != NULL;
    if (change->workflow == NULL && (has_published_form(change) || change->profile != NULL || change->creates_profile))
        change->workflow = evd_workflow_read(call);
}

static struct evd_outcome create_refuse(struct evd_call *call) {
    const struct evd_create_stage_request *request = call->request;
    const struct settings_change *change = call->state;
    if (change->sibling_count == MOST_STAGES)
        return evd_size_exceeded(evd_call_arena(call), MOST_STAGES, "stages in a project");
    if (evd_text_is_blank(request->name)) return evd_invalid(call, "/name", EVD_ERROR_BLANK);
    if (request->new_profile != NULL && !evd_uuid_is_nil(request->profile))
        return evd_refused(EVD_REASON_ADMISSION, EVD_TEXT("Give either new criteria or existing ones, not both."));
    if (change->clears_unknown_member) return evd_invalid(call, "/clear/0", EVD_ERROR_NOT_CLEARABLE);
    if (request->clear.count > 0 && !evd_uuid_is_nil(request->requires_include))
        return evd_invalid(call, "/clear/0", EVD_ERROR_SET_AND_CLEARED);
    if (change->lacks_last_screening) return branching_refusal(change);
    struct evd_outcome outcome = evd_setup_refuse_profile(call, request->new_profile);
    if (outcome.code == EVD_OK) outcome = refuse_bindings(call, change);
    return outcome.code == EVD_OK ? refuse_assumed_maybe_rule(change) : outcome;
}

/*
 * A new stage needs no fence. It can only change a chain of required profiles, and pools and totals detect that,
 * because they store a fingerprint of the rules that they were built under.
 */
static void create_derive(struct evd_call *call) {
    const struct evd_create_stage_request *request = call->request;
    struct settings_change *change = call->state;
    struct evd_stage stage = {.base.id = change->settings.stage,
                              .name = request->name,
                              .source = request->source,
                              .status = evd_name_of(EVD_STAGE_STATUS_ACTIVE),
                              .settings_seq = 1};
    if (change->sibling_count > 0) {
        stage.fold_off = change->siblings[0]->fold_off;
        stage.pending_off = change->siblings[0]->pending_off;
    }
    evd_stage_omit_excluded(call, &stage);
    if (change->creates_profile)
        change->settings.profile =
            evd_setup_write_profile(call, &stage, request->new_profile, change->required != NULL);
    EVD_INSERT_RECORD(call, stage, &stage);
    write_settings(call, change, NULL, false);
    if (has_published_form(change)) (void)evd_reevaluation_begin(call, stage.base.id);
    evd_receipt_of_record(call, &stage.base);
}

const struct evd_command evd_command_create_stage = {
    EVD_DEFINITION_COMMAND("CreateStage", "/stages", create_stage_request, record_receipt),
    .outcomes = EVD_OUTCOMES(EVD_FENCED, EVD_VALIDATION_FAILED, EVD_SIZE_LIMIT_EXCEEDED),
    .read = create_read,
    .refuse = create_refuse,
    .derive = create_derive,
};

/* PublishStageSettings. */

/* Clears the setting that `member` names. Returns false if it cannot be cleared, or if the request also sets it. */
static bool clear(struct evd_settings_version *settings, const struct evd_stage_settings_request *request,
                  struct evd_text member) {
    if (evd_text_equal(member, EVD_TEXT("formId")) && evd_uuid_is_nil(request->form))
        settings->form = evd_uuid_nil();
    else if (evd_text_equal(member, EVD_TEXT("profileId")) && evd_uuid_is_nil(request->profile))
        settings->profile = evd_uuid_nil();
    else if (evd_text_equal(member, EVD_TEXT("requiresInclude")) && evd_uuid_is_nil(request->requires_include))
        settings->requires_include = evd_uuid_nil();
    else if (evd_text_equal(member, EVD_TEXT("maxUnfinishedStudies")) && request->max_unfinished == 0)
        settings->max_unfinished = 0;
    else if (evd_text_equal(member, EVD_TEXT("secondVotesFirst")) && !request->second_votes_first)
        settings->second_votes_first = false;
    else
        return false;
    return true;
}

static void publish_read(struct evd_call *call) {
    const struct evd_stage_settings_request *request = call->request;
    struct settings_change *change = EVD_CALL_STATE(call, settings_change);
    struct evd_settings_version *settings = &change->settings;
    change->workflow = evd_workflow_read(call);
    change->old = evd_workflow_stage(change->workflow, call->ids.stage);
    if (change->old == NULL) return;
    *settings = *change->old->settings;
    settings->seq++;
    if (!evd_uuid_is_nil(request->form)) settings->form = request->form;
    if (!evd_uuid_is_nil(request->profile)) settings->profile = request->profile;
    if (!evd_uuid_is_nil(request->requires_include)) settings->requires_include = request->requires_include;
    if (request->order.value != EVD_NONE_OF_screening_order) settings->order = request->order;
    settings->second_votes_first |= request->second_votes_first;
    settings->max_unfinished = given_or(request->max_unfinished, settings->max_unfinished);
    settings->session_timeout_minutes = given_or(request->session_timeout_minutes, settings->session_timeout_minutes);
    settings->suspended_grace_minutes = given_or(request->suspended_grace_minutes, settings->suspended_grace_minutes);
    for (size_t i = 0; i < request->clear.count; i++)
        change->clears_unknown_member |= !clear(settings, request, request->clear.items[i]);
    want_bindings(call, change);
}

static struct evd_outcome refuse_capacity(struct evd_call *call, const struct settings_change *change) {
    const struct evd_stage_settings_request *request = call->request;
    if (change->form == NULL) return evd_invalid(call, "/capacity", EVD_ERROR_STAGE_WITHOUT_FORM);
    const struct evd_capacity *old = change->form->capacity, *capacity = request->capacity;
    int64_t cap = given_or(capacity->cap, capacity->target);
    if (cap < capacity->target) return evd_invalid(call, "/capacity/cap", EVD_ERROR_OUT_OF_RANGE);
    bool is_lower = capacity->target < old->target || cap < given_or(old->cap, old->target);
    if (is_lower && has_published_form(change) && !request->force)
        return evd_invalid(call, "/capacity", EVD_ERROR_CAPACITY_LOWERED);
    return evd_bound_stages_refuse(call, change->workflow, change->settings.form);
}

static bool changes_checking(const struct evd_stage_settings_request *request, const struct evd_form *form) {
    return request->checking_presence == EVD_GIVEN && request->checking != (form != NULL && form->checking);
}

static struct evd_outcome refuse_checking(struct evd_call *call, const struct settings_change *change) {
    if (change->form == NULL) return evd_invalid(call, "/checking", EVD_ERROR_STAGE_WITHOUT_FORM);
    const struct evd_outcome level = evd_call_require_level(call, EVD_LEVEL_SAFE_DEFAULTS);
    return level.code == EVD_OK ? evd_bound_stages_refuse(call, change->workflow, change->settings.form) : level;
}

static struct evd_outcome publish_refuse(struct evd_call *call) {
    const struct evd_stage_settings_request *request = call->request;
    const struct settings_change *change = call->state;
    struct evd_outcome outcome = evd_settings_refuse(call, change->old, request->base_version);
    if (outcome.code != EVD_OK) return outcome;
    if (change->clears_unknown_member) return evd_invalid(call, "/clear", EVD_ERROR_NOT_CLEARABLE);
    if (request->second_votes_first && change->profile == NULL)
        return evd_invalid(call, "/secondVotesFirst", EVD_ERROR_STAGE_WITHOUT_PROFILE);
    outcome = evd_bulk_lock_refuse_project(call);
    if (outcome.code == EVD_OK) outcome = refuse_bindings(call, change);
    if (outcome.code == EVD_OK)
        outcome = evd_chain_refuse_gap(call, change->workflow, change->settings.stage, &change->settings);
    if (outcome.code == EVD_OK) outcome = refuse_assumed_maybe_rule(change);
    if (outcome.code == EVD_OK && changes_checking(request, change->form)) outcome = refuse_checking(call, change);
    return outcome.code == EVD_OK && request->capacity != NULL ? refuse_capacity(call, change) : outcome;
}

/* The same studies in another order are the same work. */
static bool changes_work(const struct evd_settings_version *old, const struct evd_settings_version *now) {
    return !evd_uuid_equal(old->form, now->form) || !evd_uuid_equal(old->profile, now->profile) ||
           !evd_uuid_equal(old->requires_include, now->requires_include) ||
           old->max_unfinished != now->max_unfinished || old->session_timeout_minutes != now->session_timeout_minutes ||
           old->suspended_grace_minutes != now->suspended_grace_minutes;
}

static void publish_derive(struct evd_call *call) {
    const struct evd_stage_settings_request *request = call->request;
    struct settings_change *change = call->state;
    write_settings(call, change, request->capacity, changes_checking(request, change->form));
    bool notifies = request->capacity != NULL || changes_checking(request, change->form) ||
                    changes_work(change->old->settings, &change->settings);
    struct evd_stage *stage = EVD_CHANGE(call, stage, change->old->stage);
    evd_stage_omit_excluded(call, stage);
    evd_settings_activate(call, stage, (struct evd_text){0}, notifies);
}

const struct evd_command evd_command_publish_stage_settings = {
    EVD_DEFINITION_COMMAND("PublishStageSettings", "/stages/{stage}/settings", stage_settings_request, operation_view),
    .commit = EVD_COMMIT_OPERATION,
    .outcomes = EVD_OUTCOMES(EVD_STALE_BASE, EVD_FENCED, EVD_STAGE_COMPLETED, EVD_VALIDATION_FAILED,
                             EVD_SIZE_LIMIT_EXCEEDED, EVD_IN_USE),
    .read = publish_read,
    .refuse = publish_refuse,
    .derive = publish_derive,
};
