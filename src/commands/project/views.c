/*
 * The projects a person works in; one of them as its members see it, and who they are.
 */
#include "commands/project/members.h"
#include "commands/support.h"
#include "evidenced/domain/people/access.h"
#include "evidenced/domain/people/member.h"
#include "evidenced/domain/people/password.h"

struct get_project {
    const struct evd_project *project;
};

static void get_read(struct evd_call *call) {
    struct get_project *state = EVD_CALL_STATE(call, get_project);
    EVD_WANT(call, PROJECT, call->ids.project, &state->project);
    evd_reader_fetch(call);
}

static void get_derive(struct evd_call *call) {
    const struct evd_project *project = ((struct get_project *)call->state)->project;
    struct evd_project_view view = {.id = project->base.id,
                                    .name = project->name,
                                    .version = project->base.version,
                                    .archived = !project->enrolled,
                                    .origin = project->origin,
                                    .created_at = project->created_at};
    if (project->is_strict) view.blinding = evd_name_of(EVD_BLINDING_STRICT);
    if (call->membership != NULL) view.roles = call->membership->roles;
    if (call->membership != NULL && !evd_uuid_is_nil(call->membership->account)) view.member = call->caller;
    evd_call_receipt(call, &evd_type_project_view, &view);
}

const struct evd_command evd_command_get_project = {
    EVD_VIEW("GetProject", "/v1/projects/{project}", EVD_CAN_READ),
    .answer = &evd_type_project_view,
    .read = get_read,
    .refuse = evd_view_refuse_missing,
    .derive = get_derive,
};

/* One's own projects, by name; for the operator all there are. From records outside them, written with memberships. */

struct list_projects {
    struct evd_page_scan page;
    const struct evd_project *heads[EVD_LIMIT_PAGE];
};

static bool is_archived(const struct evd_call *call, size_t at) {
    const struct evd_project *head = ((const struct list_projects *)call->state)->heads[at];
    return head != NULL && !head->enrolled;
}

static void show_own(struct evd_call *call, const struct evd_record *record, size_t at, void *ret_item) {
    const struct evd_own_project *own = (const struct evd_own_project *)record;
    *(struct evd_project_row *)ret_item = (struct evd_project_row){.id = own->project,
                                                                   .name = own->name,
                                                                   .roles = own->roles,
                                                                   .member = own->member,
                                                                   .archived = is_archived(call, at)};
}

static void show_known(struct evd_call *call, const struct evd_record *record, size_t at, void *ret_item) {
    const struct evd_known_project *known = (const struct evd_known_project *)record;
    *(struct evd_project_row *)ret_item =
        (struct evd_project_row){.id = known->project, .name = known->name, .archived = is_archived(call, at)};
}

static const struct evd_list_view own_projects = {
    .index = EVD_INDEX_own_projects, .fixed = 1, .answer = &evd_type_project_page, .show = show_own};
static const struct evd_list_view known_projects = {
    .index = EVD_INDEX_known_projects, .answer = &evd_type_project_page, .show = show_known};

static const struct evd_list_view *projects_of(const struct evd_call *call) {
    return call->is_operator ? &known_projects : &own_projects;
}

static struct evd_outcome projects_parse(struct evd_call *call) {
    return evd_list_check(call, projects_of(call));
}

static void projects_read(struct evd_call *call) {
    struct evd_value caller = {.kind = EVD_VALUE_UUID, .uuid = call->caller};
    evd_reader_fetch(call);
    struct list_projects *state = EVD_CALL_STATE(call, list_projects);
    evd_list_read(call, projects_of(call), &caller, 0, &state->page);
    for (size_t i = 0; i < state->page.count; i++) {
        const struct evd_record *row = state->page.records[i];
        evd_uuid project = call->is_operator ? row->id : ((const struct evd_own_project *)row)->project;
        evd_reader_want_in(call, project, EVD_IN_PROJECT, project, &state->heads[i]);
    }
}

static void projects_derive(struct evd_call *call) {
    evd_list_answer(call, projects_of(call), &((const struct list_projects *)call->state)->page);
}

const struct evd_command evd_command_list_projects = {
    EVD_VIEW("ListProjects", "/v1/projects", EVD_CAN_NOTHING),
    .outside = true,
    .answer = &evd_type_project_page,
    .query = EVD_QUERY_PAGE,
    .parse = projects_parse,
    .read = projects_read,
    .derive = projects_derive,
};

struct list_members {
    struct evd_page_scan page;
    const struct evd_person *people[EVD_LIMIT_PAGE];
    const struct evd_person *originals[EVD_LIMIT_PAGE]; /* for the operator only: a former name can be private */
    const struct evd_account *accounts[EVD_LIMIT_PAGE];
};

static void show_member(struct evd_call *call, const struct evd_record *record, size_t at, void *ret_item) {
    const struct evd_membership *membership = (const struct evd_membership *)record;
    const struct list_members *state = call->state;
    const struct evd_person *person = state->people[at], *original = state->originals[at];
    struct evd_member_view *view = ret_item;
    *view = (struct evd_member_view){.investigator = membership->investigator,
                                     .roles = membership->roles,
                                     .changed_at = membership->changed_at,
                                     .version = record->version,
                                     .account = membership->account,
                                     .person = membership->person,
                                     .linked_at = membership->linked_at,
                                     .linked_by = membership->linked_by};
    view->is_unlinked =
        membership != call->membership && evd_member_awaits_account(membership, state->accounts[at], person);
    view->is_disabled = evd_account_is_disabled(state->accounts[at]);
    if (person == NULL) return;
    view->name = person->name;
    if (original != NULL && person->name.size_bytes > 0 && !evd_text_equal(original->name, person->name))
        view->loaded_name = original->name;
    view->name_key = evd_person_name_key(person->name, evd_call_arena(call));
}

static const struct evd_list_view members = {
    .index = EVD_INDEX_memberships, .answer = &evd_type_member_page, .show = show_member};

static struct evd_outcome members_parse(struct evd_call *call) {
    return evd_list_check(call, &members);
}

static void members_read(struct evd_call *call) {
    evd_reader_fetch(call);
    struct list_members *state = EVD_CALL_STATE(call, list_members);
    evd_list_read(call, &members, NULL, 0, &state->page);
    for (size_t i = 0; i < state->page.count; i++) {
        const struct evd_membership *member = (const struct evd_membership *)state->page.records[i];
        evd_reader_want_person(call, member->investigator, &state->people[i]);
        EVD_WANT(call, ACCOUNT, evd_member_account(member), &state->accounts[i]);
        if (call->is_operator) EVD_WANT(call, PERSON, evd_member_original_person(member), &state->originals[i]);
    }
}

static void members_derive(struct evd_call *call) {
    evd_list_answer(call, &members, call->state);
}

const struct evd_command evd_command_list_members = {
    EVD_VIEW("ListMembers", "/v1/projects/{project}/members", EVD_CAN_SEE_OTHERS),
    .operator_may = true, /* to find the id of somebody who is locked out */
    .answer = &evd_type_member_page,
    .query = EVD_QUERY_PAGE,
    .parse = members_parse,
    .read = members_read,
    .derive = members_derive,
};
