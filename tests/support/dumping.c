#include "dumping.h"

#include "evidenced/formats/dump.h"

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
    static const struct evd_argument keep_members[] = {{.texts = &yes, .count = 1, .number = 1}, {0}};
    struct asked *asked = operator_asks(house, &evd_command_load_project, project, evd_uuid_nil());
    asked_call(asked)->arguments = keep_members;
    asked_call(asked)->body = block;
    return outcome_of(asked);
}

void dumping_load(struct house *house, evd_uuid project, const struct streamed *dump) {
    for (struct evd_text rest = {dump->bytes, dump->size_bytes}; rest.size_bytes > 0;)
        ck_assert_int_eq(dumping_load_block(house, project, dumping_next_block(&rest)), EVD_OK);
}

void dumping_link(struct house *house, evd_uuid member, evd_uuid account) {
    static unsigned serial = 48000000;
    char body[64], id[EVD_UUID_TEXT_BYTES + 1];
    bool unlinks = evd_uuid_is_nil(account);
    evd_uuid_format(account, id);
    (void)snprintf(body, sizeof body, "{\"accountId\":\"%s\"}", id);
    struct asked *asked = asked_new(house, unlinks ? &evd_command_unlink_member : &evd_command_link_member,
                                    (struct evd_ids){.project = house->project, .investigator = member}, person(9000),
                                    command_id(serial++), unlinks ? NULL : body);
    asked_call(asked)->is_operator = true;
    ck_assert_int_eq(outcome_of(asked), EVD_OK);
}
