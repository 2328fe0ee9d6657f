#include "evidenced/effects/ticket.h"

#include "commands/support.h"
#include "evidenced/base/random.h"
#include "evidenced/records/keys.h"

#include <inttypes.h>

enum { KEPT_TICKETS = 16 };

static evd_uuid digest_of(struct evd_text ticket) {
    return evd_uuid_derive("streamTicket", &ticket, 1);
}

static int64_t within_token(const struct evd_call *call, int64_t duration_ms) {
    int64_t end_ms = call->now_ms + duration_ms;
    return call->token_expires_ms != 0 && call->token_expires_ms < end_ms ? call->token_expires_ms : end_ms;
}

static struct evd_text generate(struct evd_call *call) {
    const struct evd_random *generator = evd_random_system();
    char member[EVD_UUID_TEXT_BYTES + 1];
    uint64_t secret[2] = {0};
    generator->fill(generator->self, secret, sizeof secret);
    evd_uuid_format(call->caller, member);
    return evd_text_print(evd_call_arena(call), "%s.%016" PRIx64 "%016" PRIx64, member, secret[0], secret[1]);
}

static void create_read(struct evd_call *call) {
    EVD_WANT(call, STREAM_TICKETS, evd_membership_id(call->ids.project, call->caller), &call->state);
}

static void create_derive(struct evd_call *call) {
    const struct evd_stream_tickets *stored = call->state;
    const struct evd_ticket_receipt receipt = {.ticket = generate(call),
                                               .expires_at = within_token(call, EVD_TICKET_LIFETIME_MS)};
    struct evd_stream_ticket kept[KEPT_TICKETS] = {{.digest = digest_of(receipt.ticket),
                                                    .account = call->account,
                                                    .expires_at = receipt.expires_at,
                                                    .stream_ends_at = within_token(call, EVD_TICKET_STREAM_MS)}};
    struct evd_stream_tickets record = {.base.id = call->membership->base.id, .tickets = {kept, 1}};
    if (stored != NULL) {
        record.base = stored->base;
        for (size_t i = 0; i < stored->tickets.count && record.tickets.count < KEPT_TICKETS; i++)
            record.tickets.items[record.tickets.count++] = stored->tickets.items[i];
    }
    EVD_PUT_RECORD(call, stream_tickets, &record);
    evd_call_receipt(call, &evd_type_ticket_receipt, &receipt);
}

const struct evd_command evd_command_create_stream_ticket = {
    .name = "CreateStreamTicket",
    .method = EVD_COMMAND_POST,
    .path = "/v1/projects/{project}/events/tickets",
    .when_archived = true,
    .needs = EVD_CAN_READ,
    .commit = EVD_COMMIT_SWAP, /* the ledger would store the receipt, and so the ticket */
    .scope = EVD_WRITES_DEFINITIONS,
    .answer = &evd_type_ticket_receipt,
    .read = create_read,
    .derive = create_derive,
};

static void check_read(struct evd_call *call) {
    struct evd_ticket_check *check = call->request;
    const struct evd_stream_tickets *stored;
    call->state = NULL;
    if (check->ticket.size_bytes < EVD_UUID_TEXT_BYTES ||
        !evd_uuid_parse((struct evd_text){check->ticket.bytes, EVD_UUID_TEXT_BYTES}, &check->member))
        return;
    EVD_WANT(call, STREAM_TICKETS, evd_membership_id(call->ids.project, check->member), &stored);
    evd_reader_fetch(call);
    evd_uuid digest = digest_of(check->ticket);
    for (size_t i = 0; stored != NULL && i < stored->tickets.count; i++)
        if (evd_uuid_equal(stored->tickets.items[i].digest, digest)) call->state = &stored->tickets.items[i];
}

static struct evd_outcome check_refuse(struct evd_call *call) {
    const struct evd_stream_ticket *ticket = call->state;
    return evd_outcome_of(ticket != NULL && call->now_ms < ticket->expires_at ? EVD_OK : EVD_NOT_FOUND);
}

static void check_derive(struct evd_call *call) {
    struct evd_ticket_check *check = call->request;
    const struct evd_stream_ticket *ticket = call->state;
    if (!evd_uuid_is_nil(ticket->account)) check->member = ticket->account; /* the stream ends with its link */
    check->stream_ends_ms = ticket->stream_ends_at;
    call->receipt = EVD_TEXT("{}");
}

const struct evd_command evd_check_ticket = {
    .name = "CheckTicket",
    .commit = EVD_COMMIT_READ,
    .of_service = true,
    .read = check_read,
    .refuse = check_refuse,
    .derive = check_derive,
};
