/* Clears the address of each expired invitation. An invitee may have no account, so no erasure would reach it. */
#include "commands/support.h"
#include "evidenced/commands/plans.h"
#include "evidenced/domain/people/invitation.h"
#include "evidenced/runtime/job.h"

enum { PERIOD_MS = 60 * 60 * 1000, BATCH = 50 };

struct oldest {
    const struct evd_invitation *const *items;
    size_t count;
};

static void forget_read(struct evd_call *call) {
    struct oldest *oldest = EVD_CALL_STATE(call, oldest);
    evd_reader_fetch(call);
    evd_reader_scan(call, &(struct evd_scan){.index = EVD_INDEX_addressed_invitations, .limit = BATCH}, &oldest->items,
                    &oldest->count);
}

static void forget_derive(struct evd_call *call) {
    const struct oldest *oldest = call->state;
    size_t done = 0;
    for (; done < oldest->count && oldest->items[done]->address_until <= call->now_ms; done++) {
        struct evd_invitation *invitation = EVD_CHANGE(call, invitation, oldest->items[done]);
        evd_invitation_forget_address(invitation);
        EVD_REPLACE_RECORD(call, invitation, invitation);
    }
    evd_job_run_of(call)->again = done == BATCH;
    call->receipt = EVD_TEXT("{}");
}

static const struct evd_command forget_command = {EVD_JOB_COMMAND("ForgetInvitedAddresses"), .read = forget_read,
                                                  .derive = forget_derive};

const struct evd_job evd_job_forget_invited_addresses = {
    .command = &forget_command,
    .period_ms = PERIOD_MS,
    .due = {{.when = EVD_DUE_AT_TIME, .index = EVD_INDEX_addressed_invitations}}};
