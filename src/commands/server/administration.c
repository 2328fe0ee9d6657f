/* The server page: for the operator, and for the server administrators whom the operator names. */
#include "commands/person/account.h"
#include "evidenced/domain/people/access.h"
#include "evidenced/effects/host.h"

#include <assert.h>

#define SERVER_VIEW(view_name, route)                                                                                  \
    .name = (view_name), .method = EVD_COMMAND_GET, .path = (route), .outside = true, .operator_may = true,            \
    .commit = EVD_COMMIT_READ, .refuse = caller_refuse
#define PERSON_COMMAND(command_name, verb, route)                                                                      \
    EVD_ACCOUNT_COMMAND(command_name, verb, route), .operator_may = true, .read = person_read

enum { RECOVERY_LINK_HOURS = 24 };

struct administration {
    struct evd_account_state caller, subject;
    struct evd_host_status status;
    bool is_subject_known;
    struct evd_page_scan page;
    const struct evd_account *accounts[EVD_LIMIT_PAGE]; /* both parallel to `page` */
    const struct evd_person *people[EVD_LIMIT_PAGE];
};

static struct administration *caller_read(struct evd_call *call) {
    struct administration *state = EVD_CALL_STATE(call, administration);
    evd_account_read(&state->caller, call, call->caller);
    return state;
}

static struct evd_outcome caller_refuse(struct evd_call *call) {
    const struct administration *state = call->state;
    return evd_account_refuse_unless_server_admin(&state->caller, call);
}

static void status_read(struct evd_call *call) {
    const struct evd_host *host = call->sign_in.host;
    struct administration *state = caller_read(call);
    if (caller_refuse(call).code == EVD_OK) state->status = host->status(host->self);
}

static void status_derive(struct evd_call *call) {
    const struct evd_host_status *status = &((const struct administration *)call->state)->status;
    struct evd_server_view view = {.is_embedded = status->is_embedded,
                                   .disk_bytes = status->disk_bytes,
                                   .free_bytes = status->free_bytes,
                                   .last_backup_at = status->last_backup_ms,
                                   .backup_failed_at = status->backup_failed_ms,
                                   .damaged_files = status->damaged_files};
    if (status->backup_failed_ms != 0) view.backup_failure = evd_text_from(status->backup_failure);
    if (status->damaged_files > 0) view.damage = evd_text_from(status->damage);
    evd_call_receipt(call, &evd_type_server_view, &view);
}

const struct evd_command evd_command_get_server = {
    SERVER_VIEW("GetServer", "/v1/server"),
    .uses_sign_in = true,
    .answer = &evd_type_server_view,
    .read = status_read,
    .derive = status_derive,
};

static struct evd_person_view view_of(struct evd_call *call, struct evd_account account,
                                      const struct evd_person *person) {
    evd_account_prune_tokens(&account, evd_uuid_nil(), call->now_ms, evd_call_arena(call));
    struct evd_person_view view = {.id = account.base.id,
                                   .may_create_projects = account.may_create_projects,
                                   .is_server_admin = account.is_server_admin,
                                   .disabled_at = account.disabled_at,
                                   .sign_in_name = account.sign_in_name,
                                   .tokens = (int64_t)account.tokens.count};
    if (person != NULL) view.name = person->name;
    for (size_t i = 0; i < account.credentials.count; i++) {
        const struct evd_credential *session = &account.credentials.items[i];
        if (session->kind.value != EVD_CREDENTIAL_SESSION) continue;
        view.sessions++;
        if (session->used_at > view.used_at) view.used_at = session->used_at;
    }
    return view;
}

static const struct evd_page_order by_id = {.count = 0};

static struct evd_outcome list_parse(struct evd_call *call) {
    return evd_page_check(call, &by_id);
}

static void page_read(struct evd_call *call, evd_collection in) {
    struct administration *state = caller_read(call);
    struct evd_page_scan *page = &state->page;
    struct evd_scan scan = {.all_of = in, .limit = call->page.limit + 1};
    struct evd_page_position position;
    if (caller_refuse(call).code != EVD_OK) return;
    if (evd_page_position(call, &by_id, &position)) {
        scan.after = position.values;
        scan.after_id = position.id;
    }
    evd_reader_scan(call, &scan, &page->records, &page->count);
    page->order = &by_id;
    page->more = page->count == scan.limit;
    if (page->more) page->count--;
    assert(page->count <= EVD_LIMIT_PAGE);
    for (size_t i = 0; i < page->count; i++) {
        EVD_WANT(call, ACCOUNT, page->records[i]->id, &state->accounts[i]);
        EVD_WANT(call, PERSON, page->records[i]->id, &state->people[i]);
    }
}

static void page_derive(struct evd_call *call, bool is_built_in) {
    const struct administration *state = call->state;
    struct evd_person_page page = {.next = evd_page_next(call, &state->page, NULL)};
    page.items.items = EVD_NEW_ARRAY(evd_call_arena(call), struct evd_person_view, state->page.count);
    for (size_t i = 0; i < state->page.count; i++) {
        if (evd_account_is_built_in(state->accounts[i]) != is_built_in) continue;
        if (state->accounts[i] == NULL && state->people[i]->is_from_dump) continue;
        struct evd_account current =
            evd_account_current(state->accounts[i], state->page.records[i]->id, state->caller.account.generation,
                                call->now_ms, evd_call_arena(call));
        page.items.items[page.items.count++] = view_of(call, current, state->people[i]);
    }
    evd_call_receipt(call, &evd_type_person_page, &page);
}

static void list_read(struct evd_call *call) {
    page_read(call, EVD_IN_ACCOUNT);
}

static void list_derive(struct evd_call *call) {
    page_derive(call, true);
}

const struct evd_command evd_command_list_people = {
    SERVER_VIEW("ListPeople", "/v1/server/people"),
    .uses_sign_in = true,
    .answer = &evd_type_person_page,
    .query = EVD_QUERY_PAGE,
    .parse = list_parse,
    .read = list_read,
    .derive = list_derive,
};

static void external_read(struct evd_call *call) {
    page_read(call, EVD_IN_PERSON);
}

static void external_derive(struct evd_call *call) {
    page_derive(call, false);
}

const struct evd_command evd_command_list_external_people = {
    SERVER_VIEW("ListExternalPeople", "/v1/server/external-people"),
    .answer = &evd_type_person_page,
    .query = EVD_QUERY_PAGE,
    .parse = list_parse,
    .read = external_read,
    .derive = external_derive,
};

static void person_read(struct evd_call *call) {
    evd_account_read(&caller_read(call)->subject, call, call->ids.investigator);
}

/* No account is created here, so that a server administrator cannot bypass a person's identity provider. */
static struct evd_outcome person_refuse(struct evd_call *call) {
    const struct administration *state = call->state;
    struct evd_outcome outcome = caller_refuse(call);
    if (outcome.code != EVD_OK || evd_account_is_built_in(&state->subject.account)) return outcome;
    return (struct evd_outcome){.code = EVD_NOT_FOUND, .detail = EVD_TEXT("No built-in account has this id.")};
}

static struct evd_account_state *subject_of(struct evd_call *call) {
    struct administration *state = call->state;
    assert(state->subject.account.base.version > 0); /* person_refuse checked it */
    return &state->subject;
}

static void put_and_respond(struct evd_call *call) {
    struct evd_account_state *subject = subject_of(call);
    EVD_PUT_RECORD(call, account, &subject->account);
    const struct evd_person_view view = view_of(call, subject->account, &subject->person);
    evd_call_receipt(call, &evd_type_person_view, &view);
}

/* A link for oneself would let an unattended browser replace its own password. */
static struct evd_outcome recovery_refuse(struct evd_call *call) {
    const struct administration *state = call->state;
    struct evd_outcome outcome = person_refuse(call);
    if (outcome.code == EVD_OK) outcome = evd_account_refuse_link(&state->subject);
    if (outcome.code != EVD_OK || !evd_uuid_equal(call->caller, call->ids.investigator)) return outcome;
    return evd_refused(EVD_REASON_PERMISSION,
                       EVD_TEXT("Ask the operator or another server administrator for your own recovery link."));
}

static void recovery_derive(struct evd_call *call) {
    struct evd_account_state *subject = subject_of(call);
    struct evd_account *account = &subject->account;
    account->tokens.count = 0; /* they may be on the device that was lost */
    evd_account_note_recovery(account, call->is_operator ? evd_uuid_nil() : call->caller, call->now_ms);
    evd_account_create_link(subject, call, EVD_CREDENTIAL_OPERATOR_LINK, RECOVERY_LINK_HOURS);
}

const struct evd_command evd_command_create_recovery_link = {
    PERSON_COMMAND("CreateRecoveryLink", POST, "/v1/server/people/{investigator}/recovery-links"),
    .answer = &evd_type_link_receipt,
    .refuse = recovery_refuse,
    .derive = recovery_derive,
};

static void sign_out_derive(struct evd_call *call) {
    struct evd_account *account = &subject_of(call)->account;
    account->credentials.count = account->tokens.count = 0;
    put_and_respond(call);
}

const struct evd_command evd_command_sign_out_person = {
    PERSON_COMMAND("SignOutPerson", DELETE, "/v1/server/people/{investigator}/sessions"),
    .answer = &evd_type_person_view,
    .refuse = person_refuse,
    .derive = sign_out_derive,
};

static void creator_derive(struct evd_call *call) {
    const struct evd_right_request *request = call->request;
    subject_of(call)->account.may_create_projects = request->granted;
    put_and_respond(call);
}

const struct evd_command evd_command_set_creator = {
    PERSON_COMMAND("SetCreator", POST, "/v1/server/people/{investigator}/creator"),
    EVD_ACCOUNT_BODY(right_request),
    .answer = &evd_type_person_view,
    .refuse = person_refuse,
    .derive = creator_derive,
};

static struct evd_outcome admin_refuse(struct evd_call *call) {
    return call->is_operator ? person_refuse(call) : evd_outcome_of(EVD_NOT_FOUND);
}

static void admin_derive(struct evd_call *call) {
    const struct evd_right_request *request = call->request;
    subject_of(call)->account.is_server_admin = request->granted;
    put_and_respond(call);
}

const struct evd_command evd_command_set_server_admin = {
    PERSON_COMMAND("SetServerAdministrator", POST, "/v1/operator/people/{investigator}/administrator"),
    EVD_ACCOUNT_BODY(right_request),
    .answer = &evd_type_person_view,
    .refuse = admin_refuse,
    .derive = admin_derive,
};

static void disabled_read(struct evd_call *call) {
    person_read(call);
    struct administration *state = call->state;
    state->is_subject_known = evd_account_read_is_known(&state->subject, call);
}

static struct evd_outcome disabled_refuse(struct evd_call *call) {
    const struct evd_disabled_request *request = call->request;
    const struct administration *state = call->state;
    struct evd_outcome outcome = caller_refuse(call);
    if (outcome.code != EVD_OK) return outcome;
    if (!state->is_subject_known && (!request->force || evd_uuid_is_nil(call->ids.investigator)))
        return (struct evd_outcome){
            .code = EVD_NOT_FOUND,
            .detail = EVD_TEXT("Nobody signs in with this id. For a member of a loaded project, give the id of the "
                               "linked account. For a provider's user who has no name or project here, use force.")};
    if (!evd_uuid_equal(call->caller, call->ids.investigator)) return evd_ok();
    return evd_refused(EVD_REASON_PERMISSION, EVD_TEXT("You cannot disable or enable your own account."));
}

static void disabled_derive(struct evd_call *call) {
    const struct evd_disabled_request *request = call->request;
    struct evd_account_state *subject = &((struct administration *)call->state)->subject;
    if (request->is_disabled) {
        evd_account_disable(&subject->account, call->now_ms);
        subject->person.address = (struct evd_text){0}; /* no more notices by mail */
        EVD_PUT_RECORD(call, account, &subject->account);
        EVD_PUT_RECORD(call, person, &subject->person); /* even a nameless one, for ListExternalPeople */
    } else if (evd_account_is_disabled(&subject->account)) {
        subject->account.disabled_at = 0;
        EVD_PUT_RECORD(call, account, &subject->account);
    }
    call->takes_nothing_away = !request->is_disabled;
    const struct evd_person_view view = view_of(call, subject->account, &subject->person);
    evd_call_receipt(call, &evd_type_person_view, &view);
}

/* Also where built-in sign-in is off. */
const struct evd_command evd_command_set_disabled = {
    .name = "SetDisabled",
    .method = EVD_COMMAND_POST,
    .path = "/v1/server/people/{investigator}/disabled",
    .outside = true,
    .operator_may = true,
    .uses_reserve = true,
    .awaits_earlier_attempts = true, /* none of the person's requests commits after the response */
    .commit = EVD_COMMIT_SWAP,
    .scope = EVD_WRITES_DEFINITIONS,
    EVD_ACCOUNT_BODY(disabled_request),
    .answer = &evd_type_person_view,
    .read = disabled_read,
    .refuse = disabled_refuse,
    .derive = disabled_derive,
};
