#include "dumping.h"

#include "evidenced/formats/dump/dump.h"

static struct asked *operator_asks(struct house *house, const struct evd_command *command, evd_uuid project,
                                   evd_uuid key) {
    struct asked *asked = asked_new(house, command, (struct evd_ids){.project = project}, person(9000), key, NULL);
    asked_call(asked)->is_operator = true;
    return asked;
}

static enum evd_outcome_code outcome_of(struct asked *asked) {
    asked_go(asked);
    struct reply reply = asked_end(asked);
    enum evd_outcome_code code = reply.code;
    reply_done(&reply);
    return code;
}

struct asked *dumping_begin(struct house *house, evd_uuid project) {
    static unsigned serial = 49000000;
    const struct evd_argument request = {.id = command_id(serial++)};
    ck_assert_int_eq(outcome_of(operator_asks(house, &evd_command_request_project_dump, project, request.id)), EVD_OK);
    struct asked *asked = operator_asks(house, &evd_command_get_project_dump, project, evd_uuid_nil());
    asked_call(asked)->arguments = evd_arena_copy(asked_call(asked)->arena, &request, sizeof request);
    return asked;
}

struct streamed dumping_dump(struct house *house, evd_uuid project) {
    struct asked *asked = dumping_begin(house, project);
    struct streamed dump = {0};
    while (asked_piece(asked, &dump)) {
    }
    asked_drop(asked);
    ck_assert_int_eq(dump.code, EVD_OK);
    return dump;
}

struct evd_text dumping_next_block(struct evd_text *rest) {
    struct evd_text block = {rest->bytes, 0};
    ck_assert_int_eq(evd_dump_block_size(*rest, &block.size_bytes), EVD_DUMP_SOUND);
    ck_assert_uint_le(block.size_bytes, rest->size_bytes);
    *rest = (struct evd_text){rest->bytes + block.size_bytes, rest->size_bytes - block.size_bytes};
    return block;
}

enum evd_outcome_code dumping_load_block(struct house *house, evd_uuid project, struct evd_text block) {
    static const struct evd_text yes = EVD_TEXT_INIT("true");
    static const struct evd_argument keep_members[] = {{0}, {.texts = &yes, .count = 1, .number = 1}, {0}};
    struct asked *asked = operator_asks(house, &evd_command_load_project, project, evd_uuid_nil());
    asked_call(asked)->arguments = keep_members;
    asked_call(asked)->body = block;
    return outcome_of(asked);
}

void dumping_load(struct house *house, evd_uuid project, const struct streamed *dump) {
    for (struct evd_text rest = {dump->bytes, dump->size_bytes}; rest.size_bytes > 0;)
        ck_assert_int_eq(dumping_load_block(house, project, dumping_next_block(&rest)), EVD_OK);
}

enum evd_outcome_code dumping_as_operator(struct house *house, const struct evd_command *command, struct evd_ids ids,
                                          const char *body) {
    static unsigned serial = 48000000;
    struct asked *asked = asked_new(house, command, ids, person(9000), command_id(serial++), body);
    asked_call(asked)->is_operator = true;
    return outcome_of(asked);
}

void dumping_link(struct house *house, evd_uuid member, evd_uuid account) {
    const struct evd_ids ids = {.project = house->project, .investigator = member};
    char body[64], id[EVD_UUID_TEXT_BYTES + 1];
    bool unlinks = evd_uuid_is_nil(account);
    evd_uuid_format(account, id);
    (void)snprintf(body, sizeof body, "{\"accountId\":\"%s\"}", id);
    ck_assert_int_eq(dumping_as_operator(house, unlinks ? &evd_command_unlink_member : &evd_command_link_member, ids,
                                         unlinks ? NULL : body),
                     EVD_OK);
}

struct evd_ids dumping_request_link(struct house *house, evd_uuid member, evd_uuid account) {
    static unsigned serial = 47000000;
    struct evd_ids ids = {.project = house->project};
    char secret[64], body[200], id[EVD_UUID_TEXT_BYTES + 1];
    evd_uuid_format(member, id);
    (void)snprintf(secret, sizeof secret, "\"secret\":\"6f1d2c3b-5a49-4e87-9c06-%012u\"", serial);
    (void)snprintf(body, sizeof body, "{%s,\"roles\":[\"reviewer\"],\"memberId\":\"%s\"}", secret, id);
    struct reply created = ask_ok(house, &evd_command_create_invitation, ids, house->admin, command_id(serial++), body);
    (void)snprintf(body, sizeof body, "{%s}", secret);
    ck_assert_int_eq(
        outcome_of(asked_new(house, &evd_command_accept_invitation, ids, account, command_id(serial++), body)), EVD_OK);
    ck_assert(evd_uuid_parse(evd_text_from(text_of(&created, "id")), &ids.invitation));
    reply_done(&created);
    return ids;
}
