/* Link requests across projects: the caller's own, and those that wait for a server administrator. */
#include "commands/person/account.h"
#include "commands/project/members.h"
#include "evidenced/records/keys.h"
#include "evidenced/workflow/discontinuity.h"
#include "evidenced/workflow/memberships.h"

enum { PAGE_ROWS = 10 }; /* each row reads its own project */
#define SHOWN_AFTER_EXPIRY_MS (INT64_C(14) * 24 * 3600 * 1000)

struct row {
    const struct evd_invitation *invitation;
    const struct evd_project *project;
    const struct evd_own_project *joined; /* by the requester */
    struct evd_invitation_parties parties;
    enum evd_link_request_state state;
};

struct request_list {
    struct evd_account_state caller;
    struct evd_page_scan page;
    struct evd_link_request_view items[PAGE_ROWS];
    size_t count;
};

static const struct evd_list_view own_requests = {.index = EVD_INDEX_pending_links, .fixed = 1};
static const struct evd_list_view all_requests = {.index = EVD_INDEX_pending_links};

/* False: a record is missing. */
static bool row_read(struct row *row, struct evd_call *call, const struct evd_pending_link *link) {
    evd_reader_want_in(call, link->project, EVD_IN_INVITATION, link->invitation, &row->invitation);
    evd_reader_want_in(call, link->project, EVD_IN_PROJECT, link->project, &row->project);
    EVD_WANT(call, OWN_PROJECT, evd_own_project_id(link->account, link->project), &row->joined);
    evd_reader_fetch(call);
    if (row->invitation == NULL || row->project == NULL) return false;
    evd_invitation_parties_read(&row->parties, call, &row->invitation, 1);
    row->state = evd_link_request_state_of(row->invitation, &row->parties,
                                           evd_discontinuity_latest_in_ms(call, link->project), call->now_ms);
    return row->parties.member != NULL && row->parties.inviter != NULL;
}

static struct evd_text name_read(struct evd_call *call, const struct evd_membership *member) {
    const struct evd_person *of_account, *original;
    EVD_WANT(call, PERSON, evd_member_account(member), &of_account);
    EVD_WANT(call, PERSON, evd_member_original_person(member), &original);
    evd_reader_fetch(call);
    const struct evd_person *person = evd_member_person(of_account, original, evd_call_arena(call));
    if (person == NULL) return (struct evd_text){0};
    return person->name;
}

static bool may_confirm_read(struct evd_call *call, const struct row *row) {
    const struct evd_membership *const *members;
    if (call->is_operator) return true;
    struct evd_reader_scope scope = evd_reader_scope_begin(call);
    const size_t count = evd_memberships_read(call, row->project->base.id, &members);
    bool may_confirm = evd_link_request_may_confirm(row->invitation, members, count, call->caller);
    evd_reader_scope_end(call, &scope);
    return may_confirm;
}

static struct evd_link_request_view view_read(struct evd_call *call, const struct row *row, bool can_confirm) {
    const struct evd_account *account = row->parties.requester_account;
    const struct evd_person *person = row->parties.requester_person;
    struct evd_link_request_view view = {.invitation = row->invitation->base.id,
                                         .state = evd_name_of(row->state),
                                         .requested_at = row->invitation->requested_at,
                                         .project = row->project->base.id,
                                         .project_name = row->project->name,
                                         .member = row->invitation->member,
                                         .account = row->invitation->requested_by,
                                         .can_confirm = can_confirm};
    view.member_name = name_read(call, row->parties.member);
    view.inviter_name = name_read(call, row->parties.inviter);
    if (evd_account_is_built_in(account)) {
        view.sign_in_name = account->sign_in_name;
        view.account_created_at = account->created_at;
    }
    if (person != NULL) {
        view.account_name = person->name;
        view.address = person->sign_in_address.size_bytes > 0 ? person->sign_in_address : person->address;
    }
    return view;
}

static void page_read(struct request_list *state, struct evd_call *call, const struct evd_list_view *list) {
    const struct evd_value caller = {.kind = EVD_VALUE_UUID, .uuid = call->caller};
    bool is_own = list == &own_requests;
    evd_list_read(call, list, &caller, call->page.limit < PAGE_ROWS ? call->page.limit : PAGE_ROWS, &state->page);
    for (size_t i = 0; i < state->page.count; i++) {
        struct row row = {0};
        if (!row_read(&row, call, (const struct evd_pending_link *)state->page.records[i])) continue;
        bool is_shown = is_own ? row.joined == NULL && call->now_ms < row.invitation->expires_at + SHOWN_AFTER_EXPIRY_MS
                               : row.state == EVD_LINK_REQUEST_WAITING;
        if (is_shown) state->items[state->count++] = view_read(call, &row, !is_own && may_confirm_read(call, &row));
    }
}

static void page_derive(struct evd_call *call, const struct evd_list_view *list) {
    struct request_list *state = call->state;
    evd_view_page(call, &evd_type_link_request_page, state->items, state->count,
                  evd_list_next(call, list, &state->page));
}

static struct evd_outcome own_parse(struct evd_call *call) {
    return evd_list_check(call, &own_requests);
}

static void own_read(struct evd_call *call) {
    evd_reader_fetch(call);
    page_read(EVD_CALL_STATE(call, request_list), call, &own_requests);
}

static void own_derive(struct evd_call *call) {
    page_derive(call, &own_requests);
}

const struct evd_command evd_command_list_own_link_requests = {
    EVD_VIEW("ListOwnLinkRequests", "/v1/me/link-requests", EVD_CAN_NOTHING),
    .outside = true,
    .answer = &evd_type_link_request_page,
    .query = EVD_QUERY_PAGE,
    .parse = own_parse,
    .read = own_read,
    .derive = own_derive,
};

static struct evd_outcome all_parse(struct evd_call *call) {
    return evd_list_check(call, &all_requests);
}

static struct evd_outcome all_refuse(struct evd_call *call) {
    const struct request_list *state = call->state;
    return evd_account_refuse_unless_server_admin(&state->caller, call);
}

static void all_read(struct evd_call *call) {
    struct request_list *state = EVD_CALL_STATE(call, request_list);
    evd_account_read(&state->caller, call, call->caller);
    if (all_refuse(call).code == EVD_OK) page_read(state, call, &all_requests);
}

static void all_derive(struct evd_call *call) {
    page_derive(call, &all_requests);
}

const struct evd_command evd_command_list_link_requests = {
    EVD_VIEW("ListLinkRequests", "/v1/server/link-requests", EVD_CAN_NOTHING),
    .outside = true,
    .operator_may = true,
    .answer = &evd_type_link_request_page,
    .query = EVD_QUERY_PAGE,
    .parse = all_parse,
    .read = all_read,
    .refuse = all_refuse,
    .derive = all_derive,
};
