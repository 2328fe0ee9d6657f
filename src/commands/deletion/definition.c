/*
 * Deleting an unused stage, profile or form: fence, drain, look for work that names it, then delete its head.
 * Its immutable versions stay, because the audit trail and exports of earlier times refer to them.
 */
#include "evidenced/workflow/definition.h"

#include "commands/support.h"
#include "evidenced/domain/stages/maybe_rule.h"
#include "evidenced/runtime/bulk_lock.h"

struct target {
    struct evd_head *head;
    const struct evd_workflow *workflow;
    struct evd_outcome use; /* what shows without a sweep */
    const struct evd_form_draft *draft;
    const struct evd_stage_totals *totals;
    const struct evd_ranking *ranking;
    const struct evd_ranking_head *ranking_head;
};

static struct evd_outcome in_use(const char *detail) {
    return (struct evd_outcome){.code = EVD_IN_USE, .detail = evd_text_from(detail)};
}

static bool has_entry(struct evd_call *call, enum evd_index_number index, evd_uuid first) {
    const struct evd_value equal = {.kind = EVD_VALUE_UUID, .uuid = first};
    const struct evd_record *const *records;
    size_t count;
    evd_reader_scan(call, &(struct evd_scan){.index = index, .equal = &equal, .equal_count = 1, .limit = 1}, &records,
                    &count);
    return count > 0;
}

static struct evd_outcome use_of_stage(struct evd_call *call, const struct evd_workflow *workflow,
                                       const struct evd_stage *stage) {
    const struct evd_ownership *ownership;
    EVD_WANT(call, OWNERSHIP, stage->base.id, &ownership);
    evd_reader_fetch(call);
    if (ownership != NULL || stage->has_external_data) return in_use("This stage has data from another tool.");
    if (has_entry(call, EVD_INDEX_claims_of_stage, stage->base.id))
        return in_use("A reviewer has claimed a study in this stage. Release the claim first.");
    if (has_entry(call, EVD_INDEX_pool_events, stage->base.id))
        return in_use("Studies were opened, granted or released in this stage, and its pool ledger is permanent.");
    if (has_entry(call, EVD_INDEX_change_requests, stage->base.id)) return in_use("This stage has change requests.");
    if (has_entry(call, EVD_INDEX_model_runs, stage->base.id))
        return in_use("A language model was run in this stage, and the manuscript must report that.");
    const struct evd_outcome gap = evd_chain_refuse_gap(call, workflow, stage->base.id, NULL);
    if (gap.code != EVD_OK) return gap;
    return evd_maybe_rule_refuse(workflow, evd_workflow_stage(workflow, stage->base.id), NULL, NULL);
}

static struct evd_outcome use_by_stages(struct evd_call *call, const struct evd_workflow *workflow, evd_uuid id) {
    for (size_t i = 0; i < workflow->count; i++) {
        const struct evd_settings_version *settings = workflow->stages[i].settings;
        if (evd_uuid_equal(settings->form, id) || evd_uuid_equal(settings->profile, id) ||
            evd_uuid_equal(settings->requires_include, id))
            return in_use(evd_text_print(evd_call_arena(call),
                                         "The stage \"" EVD_TEXT_FMT "\" uses it. Change or delete that stage first.",
                                         EVD_TEXT_ARG(workflow->stages[i].stage->name))
                              .bytes);
    }
    return evd_ok();
}

static struct target *target_read(struct evd_call *call, evd_uuid id) {
    struct target *target = EVD_NEW(evd_call_arena(call), struct target);
    EVD_WANT(call, FORM_DRAFT, id, &target->draft);
    EVD_WANT(call, STAGE_TOTALS, id, &target->totals);
    EVD_WANT(call, RANKING, id, &target->ranking);
    EVD_WANT(call, RANKING_HEAD, id, &target->ranking_head);
    target->head = evd_head_read(call, id);
    if (target->head == NULL) return target;
    target->workflow = evd_workflow_read(call);
    target->use = target->head->stage != NULL ? use_of_stage(call, target->workflow, target->head->stage)
                                              : use_by_stages(call, target->workflow, id);
    return target;
}

/* Looking for work. No index leads from a definition to its work, so these phases read whole collections. */

static evd_uuid target_id(const struct evd_phase_step *step) {
    return ((const struct evd_definition_change *)step->state)->head;
}

static void sweep(struct evd_call *call, struct evd_phase_step *step, evd_collection in) {
    evd_change_head_read(call, step);
    evd_sweep_read(call, step, (struct evd_scan){.all_of = in, .limit = EVD_SWEEP_BATCH});
}

static void decisions_read(struct evd_call *call, struct evd_phase_step *step) {
    sweep(call, step, EVD_IN_DECISION);
}

static void sessions_read(struct evd_call *call, struct evd_phase_step *step) {
    sweep(call, step, EVD_IN_FORM_SESSION);
}

static void versions_read(struct evd_call *call, struct evd_phase_step *step) {
    sweep(call, step, EVD_IN_FORM_SESSION_VERSION);
}

static bool names(evd_collection in, const void *record, evd_uuid id) {
    const struct evd_decision *decision = record;
    const struct evd_form_session *session = record;
    if (in == EVD_IN_DECISION)
        return evd_uuid_equal(decision->route_stage, id) || evd_uuid_equal(decision->profile, id);
    if (in == EVD_IN_FORM_SESSION) return evd_uuid_equal(session->route_stage, id) || evd_uuid_equal(session->form, id);
    return evd_uuid_equal(((const struct evd_form_session_version *)record)->route_stage, id);
}

static struct evd_outcome work_refuse(struct evd_call *call, struct evd_phase_step *step) {
    (void)call;
    if (!evd_fence_is_held(step->reads, step->operation)) return evd_outcome_of(EVD_CANCELLED);
    for (size_t i = 0; i < step->count; i++)
        if (names(step->scan.all_of, step->records[i], target_id(step))) return evd_outcome_of(EVD_IN_USE);
    return evd_ok();
}

static bool work_advance(struct evd_call *call, struct evd_phase_step *step) {
    evd_fence_renew(call, step->reads, step->operation);
    return evd_sweep_advance(call, step, 0, 0);
}

/* Deleting. */

static void delete_read(struct evd_call *call, struct evd_phase_step *step) {
    step->reads = target_read(call, target_id(step));
}

static const struct evd_form *bound_form(const struct target *target) {
    const struct evd_stage_rules *rules = evd_workflow_stage(target->workflow, target->head->record->id);
    return rules == NULL ? NULL : rules->form;
}

static struct evd_outcome delete_refuse(struct evd_call *call, struct evd_phase_step *step) {
    const struct target *target = step->reads;
    (void)call;
    if (!evd_fence_is_held(target->head, step->operation)) return evd_outcome_of(EVD_CANCELLED);
    if (target->use.code != EVD_OK) return target->use;
    return evd_outcome_of(bound_form(target) != NULL && bound_form(target)->fence != NULL ? EVD_FENCED : EVD_OK);
}

static struct evd_deleted_definition remains_of(const struct evd_head *head) {
    const struct evd_record base = {.id = head->record->id};
    if (head->stage != NULL)
        return (struct evd_deleted_definition){
            .base = base, .name = head->stage->name, .settings_seq = head->stage->settings_seq};
    if (head->form != NULL)
        return (struct evd_deleted_definition){
            .base = base, .name = head->form->name, .form_seq = head->form->published_seq};
    return (struct evd_deleted_definition){
        .base = base, .name = head->profile->name, .profile_seq = head->profile->published_seq};
}

/* The earliest `omitsExcludedSince` of the stages decides the totals of earlier times, so another stage inherits it. */
static void pass_on_omission(struct evd_call *call, const struct evd_workflow *workflow,
                             const struct evd_stage *deleted) {
    const struct evd_stage *heir = NULL;
    if (deleted->omits_excluded_since == 0) return;
    for (size_t i = 0; i < workflow->count; i++) {
        const struct evd_stage *other = workflow->stages[i].stage;
        if (evd_uuid_equal(other->base.id, deleted->base.id)) continue;
        if (other->omits_excluded_since != 0 && other->omits_excluded_since <= deleted->omits_excluded_since) return;
        heir = other;
    }
    if (heir == NULL) return; /* so no stage has had work */
    struct evd_stage *stage = EVD_CHANGE(call, stage, heir);
    stage->omits_excluded_since = deleted->omits_excluded_since;
    EVD_REPLACE_RECORD(call, stage, stage);
}

static bool delete_head(struct evd_call *call, struct evd_phase_step *step) {
    const struct target *target = step->reads;
    const struct evd_head *head = target->head;
    struct evd_deleted_definition remains = remains_of(head);
    EVD_INSERT_RECORD(call, deleted_definition, &remains);
    if (bound_form(target) != NULL) evd_form_unbind(call, bound_form(target), head->record->id);
    if (head->stage != NULL) pass_on_omission(call, target->workflow, head->stage);
    if (head->stage != NULL) EVD_DELETE_RECORD(call, stage, head->stage);
    if (head->profile != NULL) EVD_DELETE_RECORD(call, profile, head->profile);
    if (head->form != NULL) EVD_DELETE_RECORD(call, form, head->form);
    if (target->draft != NULL) EVD_DELETE_RECORD(call, form_draft, target->draft);
    if (target->totals != NULL) EVD_DELETE_RECORD(call, stage_totals, target->totals);
    if (target->ranking != NULL) EVD_DELETE_RECORD(call, ranking, target->ranking);
    if (target->ranking_head != NULL) EVD_DELETE_RECORD(call, ranking_head, target->ranking_head);
    return true;
}

static void pool_read(struct evd_call *call, struct evd_phase_step *step) {
    const struct evd_value stage = {.kind = EVD_VALUE_UUID, .uuid = target_id(step)};
    const struct evd_scan scan = {
        .index = EVD_INDEX_pool_entries, .equal = &stage, .equal_count = 1, .limit = EVD_SWEEP_BATCH};
    evd_reader_scan(call, &scan, &step->records, &step->count);
    EVD_WANT(call, STAGE_POOL, stage.uuid, &step->reads);
}

static bool pool_delete(struct evd_call *call, struct evd_phase_step *step) {
    for (size_t i = 0; i < step->count; i++)
        evd_writes_delete(call, &evd_type_pool_entry, step->records[i]);
    if (step->reads != NULL) evd_writes_delete(call, &evd_type_stage_pool, step->reads);
    return step->count < EVD_SWEEP_BATCH;
}

#define LOOK_FOR_WORK(read_hook)                                                                                       \
    {                                                                                                                  \
        .name = EVD_PHASE_VERIFYING, .cancellable = true, .read = (read_hook), .refuse = work_refuse,                  \
        .derive = work_advance                                                                                         \
    }

const struct evd_operation_plan evd_plan_definition_deletion = {
    .kind = EVD_OPERATION_DEFINITION_DELETION,
    .state = &evd_type_definition_change,
    .needs = EVD_CAN_ADMINISTER,
    .phases = EVD_PHASES(
        EVD_DRAIN(true), LOOK_FOR_WORK(decisions_read), LOOK_FOR_WORK(sessions_read), LOOK_FOR_WORK(versions_read),
        {.name = EVD_PHASE_APPLYING,
         .cancellable = true,
         .read = delete_read,
         .refuse = delete_refuse,
         .derive = delete_head},
        EVD_DRAIN(false), {.name = EVD_PHASE_RELEASING, .read = pool_read, .derive = pool_delete},
        {.name = EVD_PHASE_SWEEPING, .read = evd_studies_sweep_read, .derive = evd_studies_reevaluate}),
    .rollback =
        EVD_PHASES({.name = EVD_PHASE_ROLLING_BACK, .read = evd_change_head_read, .derive = evd_change_release}),
};

/* The commands. */

static void begin_read(struct evd_call *call) {
    const struct evd_ids *ids = &call->ids;
    bool is_stage = !evd_uuid_is_nil(ids->stage), is_form = !evd_uuid_is_nil(ids->form);
    struct target *target = call->state = target_read(call, is_stage ? ids->stage : is_form ? ids->form : ids->profile);
    const struct evd_head *head = target->head;
    if (head != NULL && (is_stage ? head->stage == NULL : is_form ? head->form == NULL : head->profile == NULL))
        target->head = NULL;
}

static struct evd_outcome begin_refuse(struct evd_call *call) {
    const struct target *target = call->state;
    if (target->head == NULL) return evd_outcome_of(EVD_NOT_FOUND);
    if (*target->head->fence != NULL) return evd_outcome_of(EVD_FENCED);
    return target->use.code != EVD_OK ? target->use : evd_bulk_lock_refuse_project(call);
}

static void begin_derive(struct evd_call *call) {
    const struct evd_head *head = ((const struct target *)call->state)->head;
    const struct evd_definition_change change = {.head = head->record->id};
    const struct evd_operation *operation =
        evd_operation_begin(call, &evd_plan_definition_deletion, (struct evd_operation_start){.state = &change});
    *head->fence = evd_fence_new(call, operation);
    evd_head_write(call, head);
    evd_receipt_of_operation(call, operation);
}

#define DELETE_DEFINITION(command_name, subpath)                                                                       \
    {                                                                                                                  \
        .name = (command_name), .method = EVD_COMMAND_DELETE, .path = "/v1/projects/{project}" subpath,                \
        .needs = EVD_CAN_ADMINISTER, .commit = EVD_COMMIT_OPERATION, .scope = EVD_WRITES_DEFINITIONS,                  \
        .answer = &evd_type_operation_view, .outcomes = EVD_OUTCOMES(EVD_IN_USE, EVD_FENCED), .read = begin_read,      \
        .refuse = begin_refuse, .derive = begin_derive                                                                 \
    }

const struct evd_command evd_command_delete_stage = DELETE_DEFINITION("DeleteStage", "/stages/{stage}");
const struct evd_command evd_command_delete_profile = DELETE_DEFINITION("DeleteProfile", "/profiles/{profile}");
const struct evd_command evd_command_delete_form = DELETE_DEFINITION("DeleteForm", "/forms/{form}");
