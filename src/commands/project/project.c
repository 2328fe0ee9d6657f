/*
 * Projects and who works in them.
 */
#include "commands/project/create.h"
#include "commands/project/members.h"
#include "commands/project/setup.h"
#include "evidenced/domain/screening/independence.h"
#include "evidenced/effects/notice.h"
#include "evidenced/records/keys.h"
#include "evidenced/records/list.h"
#include "evidenced/runtime/level.h"
#include "evidenced/workflow/memberships.h"
#include "evidenced/workflow/protocol_write.h"
#include "evidenced/workflow/workload.h"

static bool grants_admin(struct evd_texts roles) {
    for (size_t i = 0; i < roles.count; i++)
        if (evd_names_find(&evd_names_role, roles.items[i]) == EVD_ROLE_ADMIN) return true;
    return false;
}

/* Create a project: whoever may, becomes its administrator. */

static struct evd_outcome create_parse(struct evd_call *call) {
    call->ids.project = evd_project_id(call->caller, call->command_id);
    return evd_ok();
}

static void create_read(struct evd_call *call) {
    EVD_WANT(call, PROJECT_DELETION, call->ids.project, &call->state);
}

struct evd_outcome evd_project_refuse_creation(const struct evd_call *call, bool is_deleted) {
    if (!call->may_create_projects)
        return evd_refused(
            EVD_REASON_PERMISSION,
            EVD_TEXT("Creating projects needs the scope evidenced:create-project, or a role that grants it."));
    if (is_deleted)
        return (struct evd_outcome){.code = EVD_REFUSED,
                                    .reason = EVD_REASON_ENROLMENT,
                                    .detail = EVD_TEXT("The project that this key created was deleted."),
                                    .advice = "Use a new Idempotency-Key."};
    return evd_ok();
}

static struct evd_outcome create_refuse(struct evd_call *call) {
    const struct evd_create_project_request *request = call->request;
    struct evd_outcome outcome = evd_project_refuse_creation(call, call->state != NULL);
    if (outcome.code != EVD_OK) return outcome;
    if (evd_text_is_blank(request->name)) return evd_invalid(call, "/name", EVD_ERROR_BLANK);
    outcome = evd_roles_refuse(call, request->roles);
    if (outcome.code != EVD_OK) return outcome;
    if (request->roles.count > 0 && !grants_admin(request->roles))
        return evd_invalid(call, "/roles", EVD_ERROR_LAST_ADMIN);
    return request->setup == NULL ? evd_ok() : evd_setup_refuse(call, request->setup, "/setup");
}

static struct evd_membership *membership_new(struct evd_call *call, const struct evd_project *project,
                                             evd_uuid investigator, struct evd_texts roles) {
    struct evd_membership *membership = EVD_NEW(evd_call_arena(call), struct evd_membership);
    membership->base.id = evd_membership_id(call->ids.project, investigator);
    membership->investigator = investigator;
    membership->roles = roles;
    membership->changed_by = call->caller;
    membership->changed_at = call->now_ms;
    membership->archived = !project->enrolled;
    membership->is_strict = project->is_strict;
    membership->past_access = EVD_NEW(evd_call_arena(call), struct evd_past_access);
    return membership;
}

struct evd_own_project evd_own_project_of(const struct evd_membership *membership, const struct evd_project *project) {
    evd_uuid account = evd_member_account(membership);
    return (struct evd_own_project){.base.id = evd_own_project_id(account, project->base.id),
                                    .investigator = account,
                                    .member = evd_uuid_is_nil(membership->account) ? evd_uuid_nil()
                                                                                   : membership->investigator,
                                    .project = project->base.id,
                                    .name = project->name,
                                    .roles = membership->roles};
}

void evd_project_insert(struct evd_call *call, struct evd_project *project, struct evd_texts roles) {
    project->base.id = call->ids.project;
    project->created_by = call->caller;
    project->created_at = call->now_ms;
    project->enrolled = true;
    project->is_strict = true;
    project->has_keys_as_ids = true;
    EVD_INSERT_RECORD(call, project, project);
    struct evd_membership *membership = membership_new(call, project, call->caller, roles);
    EVD_INSERT_RECORD(call, membership, membership);
    struct evd_known_project known = {.base.id = project->base.id, .project = project->base.id, .name = project->name};
    struct evd_own_project own = evd_own_project_of(membership, project);
    EVD_INSERT_RECORD(call, known_project, &known);
    EVD_INSERT_RECORD(call, own_project, &own);
}

static void create_derive(struct evd_call *call) {
    static struct evd_text admin[] = {EVD_TEXT_INIT("admin")};
    const struct evd_create_project_request *request = call->request;
    struct evd_project project = {.name = request->name};
    evd_project_insert(call, &project, request->roles.count > 0 ? request->roles : ((struct evd_texts){admin, 1}));
    evd_protocol_scope_write(call, request->kind, request->subjects);
    if (request->setup != NULL) evd_setup_write(call, request->setup, (struct evd_published_forms){0});
    evd_receipt_of_record(call, &project.base);
}

const struct evd_command evd_command_create_project = {
    .name = "CreateProject",
    .method = EVD_COMMAND_POST,
    .path = "/v1/projects",
    .needs = EVD_CAN_NOTHING,
    .commit = EVD_COMMIT_TXN,
    .scope = EVD_WRITES_DEFINITIONS,
    .makes_project = true,
    .body_limit_bytes = EVD_LIMIT_COMMAND_BODY_BYTES,
    .request = &evd_type_create_project_request,
    .answer = &evd_type_record_receipt,
    .outcomes = EVD_OUTCOMES(EVD_VALIDATION_FAILED),
    .parse = create_parse,
    .read = create_read,
    .refuse = create_refuse,
    .derive = create_derive,
};

/*
 * Set a person's roles. It writes the project too: two administrators who revoke each other at once must not both
 * succeed, and only the project tells them apart.
 */
void evd_member_change_read(struct evd_member_change *state, struct evd_call *call, evd_uuid investigator) {
    state->investigator = investigator;
    EVD_WANT(call, PROJECT, call->ids.project, &state->project);
    EVD_WANT(call, MEMBERSHIP, evd_membership_id(call->ids.project, investigator), &state->before);
    EVD_WANT(call, OWN_PROJECT, evd_own_project_id(investigator, call->ids.project), &state->own);
    evd_reader_fetch(call);
    if (state->before != NULL) /* a store call only for a linked member */
        EVD_WANT(call, OWN_PROJECT, evd_own_project_id(evd_member_account(state->before), call->ids.project),
                 &state->own);
    evd_reader_fetch(call);
    state->member_count = evd_memberships_read(call, call->ids.project, &state->members);
}

struct role_change {
    struct evd_member_change member;
    struct evd_link_requests waiting;
    bool locks_out; /* it removes the only administrator who can sign in */
};

static bool only_active_admin_read(const struct evd_member_change *change, struct evd_call *call) {
    struct holder {
        const struct evd_account *account;
        const struct evd_person *person;
    } *holders = EVD_NEW_ARRAY(evd_call_arena(call), struct holder, change->member_count);
    for (size_t i = 0; i < change->member_count; i++) {
        if (!evd_authority_has(change->members[i], EVD_CAN_ADMINISTER)) continue;
        EVD_WANT(call, ACCOUNT, evd_member_account(change->members[i]), &holders[i].account);
        EVD_WANT(call, PERSON, evd_member_account(change->members[i]), &holders[i].person);
    }
    evd_reader_fetch(call);
    bool is_active = false;
    for (size_t i = 0; i < change->member_count; i++) {
        const struct evd_membership *member = change->members[i];
        if (!evd_authority_has(member, EVD_CAN_ADMINISTER)) continue;
        if (member != call->membership && !evd_member_can_sign_in(member, holders[i].account, holders[i].person))
            continue;
        if (member != change->before) return false;
        is_active = true;
    }
    return is_active;
}

static void set_read(struct evd_call *call) {
    const struct evd_set_member_request *request = call->request;
    struct role_change *state = EVD_CALL_STATE(call, role_change);
    struct evd_member_change *member = &state->member;
    evd_member_change_read(member, call, request->investigator);
    if (request->roles.count > 0 && !evd_authority_is_member(member->before))
        state->waiting = evd_link_requests_read(member, call);
    state->locks_out = evd_authority_has(member->before, EVD_CAN_ADMINISTER) && !grants_admin(request->roles) &&
                       only_active_admin_read(member, call);
    member->revocation = evd_revocation_read(call, member->before, request->roles);
}

static bool other_admin_remains(const struct evd_member_change *state, evd_uuid changed) {
    for (size_t i = 0; i < state->member_count; i++)
        if (!evd_uuid_equal(state->members[i]->investigator, changed) &&
            evd_authority_has(state->members[i], EVD_CAN_ADMINISTER))
            return true;
    return false;
}

struct evd_outcome evd_roles_refuse(struct evd_call *call, struct evd_texts roles) {
    for (size_t i = 0; i < roles.count; i++)
        if (evd_names_find(&evd_names_role, roles.items[i]) == 0)
            return evd_invalid(call, evd_text_print(evd_call_arena(call), "/roles/%zu", i).bytes,
                               EVD_ERROR_UNKNOWN_ROLE);
    return evd_ok();
}

struct evd_outcome evd_member_change_refuse(const struct evd_member_change *state, struct evd_call *call) {
    if (state->project == NULL) return evd_outcome_of(EVD_NOT_FOUND);
    if (state->before == NULL && state->member_count >= EVD_LIMIT_PROJECT_MEMBERS)
        return evd_size_exceeded(evd_call_arena(call), EVD_LIMIT_PROJECT_MEMBERS, "members in a project");
    return evd_ok();
}

struct evd_outcome evd_member_refuse_stale(struct evd_call *call, const struct evd_membership *membership,
                                           const struct evd_member_base *base) {
    int64_t version = membership == NULL ? 0 : membership->base.version;
    if (base == NULL || base->version == version) return evd_ok();
    struct evd_outcome stale = evd_stale_number(call, "membership", base->version, version);
    stale.detail = EVD_TEXT("This person's roles have changed since you loaded them.");
    return stale;
}

/* The id of a linked account must not become a second member, nor seem to be removed. */
static struct evd_outcome refuse_linked_account(const struct evd_member_change *state, struct evd_call *call) {
    const struct evd_membership *linked =
        evd_member_of_account(state->members, state->member_count, state->investigator);
    if (linked == NULL || linked == state->before || !evd_uuid_is_nil(evd_member_account(state->before)))
        return evd_ok();
    char id[EVD_UUID_TEXT_BYTES + 1];
    evd_uuid_format(linked->investigator, id);
    return evd_refused(
        EVD_REASON_ADMISSION,
        evd_text_print(evd_call_arena(call), "This account signs in as member %s. Change that member's roles.", id));
}

/* A script that was written before somebody was removed must not bring them back. */
static struct evd_outcome refuse_unseen_removal(struct evd_call *call, const struct evd_member_change *state) {
    const struct evd_set_member_request *request = call->request;
    const struct evd_membership *before = state->before;
    /* Only the load of a dump leaves no administrator. It took the roles, and nobody was removed. */
    if (!other_admin_remains(state, request->investigator)) return evd_ok();
    const bool was_removed = before != NULL && before->roles.count == 0 && before->base.version > 1;
    if (!was_removed || request->roles.count == 0 || request->base != NULL) return evd_ok();
    struct evd_outcome stale = evd_stale_number(call, "membership", 0, before->base.version);
    stale.detail = EVD_TEXT("This person is a former member of the project.");
    stale.advice = evd_text_print(evd_call_arena(call), "To bring them back, give the base version %lld.",
                                  (long long)before->base.version)
                       .bytes;
    return stale;
}

static struct evd_outcome set_refuse(struct evd_call *call) {
    const struct evd_set_member_request *request = call->request;
    const struct role_change *change = call->state;
    const struct evd_member_change *state = &change->member;
    struct evd_outcome outcome = evd_roles_refuse(call, request->roles);
    if (outcome.code == EVD_OK) outcome = refuse_linked_account(state, call);
    if (outcome.code == EVD_OK)
        outcome = evd_link_requests_refuse_conflict(change->waiting, request->investigator, evd_uuid_nil());
    if (outcome.code == EVD_OK) outcome = evd_member_refuse_stale(call, state->before, request->base);
    if (outcome.code == EVD_OK) outcome = refuse_unseen_removal(call, state);
    if (outcome.code == EVD_OK) outcome = evd_member_change_refuse(state, call);
    if (outcome.code != EVD_OK) return outcome;
    if (change->locks_out || (!grants_admin(request->roles) && !other_admin_remains(state, request->investigator)))
        return evd_invalid(call, "/roles", EVD_ERROR_LAST_ADMIN);
    return evd_ok();
}

/* The person finds the project as long as they have a role in it. */
static void write_own_project(struct evd_call *call, const struct evd_member_change *state,
                              const struct evd_membership *membership) {
    struct evd_own_project own = evd_own_project_of(membership, state->project);
    bool belongs = membership->roles.count > 0 && !membership->is_unlinked;
    if (belongs && state->own != NULL && evd_uuid_equal(state->own->base.id, own.base.id)) {
        struct evd_own_project *changed = EVD_CHANGE(call, own_project, state->own);
        changed->roles = membership->roles;
        EVD_REPLACE_RECORD(call, own_project, changed);
        return;
    }
    if (state->own != NULL) EVD_DELETE_RECORD(call, own_project, state->own);
    if (belongs) EVD_INSERT_RECORD(call, own_project, &own);
}

struct evd_membership *evd_member_change_apply(const struct evd_member_change *state, struct evd_call *call,
                                               struct evd_texts roles) {
    struct evd_membership *membership;
    if (state->before == NULL) {
        membership = membership_new(call, state->project, state->investigator, roles);
    } else {
        membership = EVD_CHANGE(call, membership, state->before);
        evd_access_record(membership, call->stamp, evd_call_arena(call));
        membership->roles = roles;
        membership->changed_by = call->caller;
        membership->changed_at = call->now_ms;
        membership->is_withdrawn &= roles.count == 0;
    }
    return membership;
}

void evd_member_change_store(const struct evd_member_change *state, struct evd_call *call,
                             struct evd_membership *membership) {
    EVD_PUT_RECORD(call, membership, membership);
    write_own_project(call, state, membership);
    EVD_REPLACE_RECORD(call, project, EVD_CHANGE(call, project, state->project));
}

const struct evd_membership *evd_member_change_write(const struct evd_member_change *state, struct evd_call *call,
                                                     struct evd_texts roles) {
    struct evd_membership *membership = evd_member_change_apply(state, call, roles);
    evd_member_change_store(state, call, membership);
    return membership;
}

static void set_derive(struct evd_call *call) {
    const struct evd_set_member_request *request = call->request;
    const struct evd_member_change *state = &((const struct role_change *)call->state)->member;
    const struct evd_membership *membership = evd_member_change_write(state, call, request->roles);
    call->takes_nothing_away = state->before == NULL; /* else an earlier change may still be awaited */
    evd_revocation_write(call, state->revocation);
    if (evd_member_changes_roles(state->before, request->roles) && evd_call_level(call) >= EVD_LEVEL_SAFE_DEFAULTS)
        evd_notify_roles(call, state->investigator, request->roles);
    evd_receipt_of_record(call, &membership->base);
}

const struct evd_command evd_command_set_member = {
    .name = "SetMember",
    .uses_reserve = true,
    .method = EVD_COMMAND_POST,
    .path = "/v1/projects/{project}/members",
    .needs = EVD_CAN_ADMINISTER,
    .commit = EVD_COMMIT_TXN,
    .scope = EVD_WRITES_DEFINITIONS,
    .operator_may = true,
    .awaits_earlier_attempts = true, /* a revocation holds for every later answer */
    .body_limit_bytes = EVD_LIMIT_COMMAND_BODY_BYTES,
    .request = &evd_type_set_member_request,
    .answer = &evd_type_record_receipt,
    .outcomes = EVD_OUTCOMES(EVD_STALE_BASE, EVD_VALIDATION_FAILED, EVD_SIZE_LIMIT_EXCEEDED),
    .read = set_read,
    .refuse = set_refuse,
    .derive = set_derive,
};
