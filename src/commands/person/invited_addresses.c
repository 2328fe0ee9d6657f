/* An invitation loses its address when its owner is erased. She may have no account, so a job clears expired ones. */
#include "commands/person/invited_addresses.h"

#include "commands/support.h"
#include "evidenced/commands/plans.h"
#include "evidenced/domain/people/invitation.h"
#include "evidenced/records/list.h"
#include "evidenced/runtime/across_projects.h"
#include "evidenced/runtime/job.h"

enum { PERIOD_MS = 60 * 60 * 1000, BATCH = 50 };

static bool is_mailed_to(const struct evd_invitation *invitation, struct evd_texts addresses) {
    for (size_t i = 0; i < addresses.count; i++)
        if (evd_text_equal_ignoring_case(invitation->address, addresses.items[i])) return true;
    return false;
}

struct evd_invitations evd_invitations_read_mailed_to(struct evd_call *call, struct evd_texts addresses) {
    struct evd_invitations found = {0};
    if (addresses.count == 0) return found;
    evd_reader_fetch(call);
    const struct evd_uuids projects = evd_reader_find_projects(call, EVD_INDEX_addressed_invitations);
    for (size_t i = 0; i < projects.count; i++) {
        const struct evd_scan scan = {
            .index = EVD_INDEX_addressed_invitations, .project = projects.items[i], .limit = BATCH};
        const struct evd_invitation *const *addressed;
        const size_t count = evd_reader_scan_all(call, scan, &addressed);
        for (size_t at = 0; at < count; at++)
            if (is_mailed_to(addressed[at], addresses)) *EVD_LIST_APPEND(evd_call_arena(call), found) = addressed[at];
    }
    return found;
}

void evd_invitations_forget_addresses(struct evd_call *call, struct evd_invitations invitations) {
    for (size_t i = 0; i < invitations.count; i++) {
        struct evd_invitation *invitation = EVD_CHANGE(call, invitation, invitations.items[i]);
        evd_invitation_forget_address(invitation);
        evd_writes_replace_across(call, &evd_type_invitation, &invitation->base);
    }
}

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
