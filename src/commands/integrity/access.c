/* Internal commands that compare a store with the access log, after a restore. */
#include "evidenced/domain/people/access.h"
#include "commands/support.h"
#include "evidenced/commands/integrity.h"
#include "evidenced/domain/people/access_loss.h"
#include "evidenced/records/keys.h"
#include "evidenced/workflow/discontinuity.h"

static void person_read(struct evd_call *call) {
    const struct evd_access_loss *loss = call->request;
    struct evd_loss_records *records = EVD_CALL_STATE(call, evd_loss_records);
    EVD_WANT(call, ACCOUNT, loss->account, &records->account);
    EVD_WANT(call, PERSON, loss->account, &records->person);
}

static void find_read(struct evd_call *call) {
    const struct evd_access_loss *loss = call->request;
    person_read(call);
    struct evd_loss_records *records = call->state;
    if (evd_uuid_is_nil(loss->project)) return;
    EVD_WANT(call, MEMBERSHIP, evd_membership_id(loss->project, loss->member), &records->membership);
    evd_reader_fetch(call);
    if (records->membership != NULL && records->membership->base.stamp < loss->stamp)
        records->project_restored_ms = evd_discontinuity_latest_ms(call);
}

static struct evd_outcome find_refuse(struct evd_call *call) {
    const struct evd_loss_records *records = call->state;
    return evd_outcome_of(evd_access_loss_is_undone(call->request, *records) ? EVD_OK : EVD_NOT_FOUND);
}

static void find_derive(struct evd_call *call) {
    (void)call; /* the outcome is the result */
}

const struct evd_command evd_find_undone_loss = {.name = "FindUndoneLoss",
                                                 .commit = EVD_COMMIT_READ,
                                                 .of_service = true,
                                                 .read = find_read,
                                                 .refuse = find_refuse,
                                                 .derive = find_derive};

static void hold_derive(struct evd_call *call) {
    const struct evd_access_loss *loss = call->request;
    const struct evd_loss_records *records = call->state;
    struct evd_account account = {.base.id = loss->account};
    struct evd_person person = {.base.id = loss->account};
    if (records->account != NULL) account = *records->account;
    if (records->person != NULL) person = *records->person;
    evd_account_disable(&account, call->now_ms);
    person.address = (struct evd_text){0}; /* no more notices by mail */
    EVD_PUT_RECORD(call, account, &account);
    EVD_PUT_RECORD(call, person, &person); /* even a nameless one, so that the server page lists it */
}

const struct evd_command evd_hold_account = {EVD_JOB_COMMAND("HoldAccount"), .read = person_read,
                                             .derive = hold_derive};
