/* Sends the same requests to both worlds. They come from the command table, so a new route is compared unlisted. */
#include "pairs.h"

#include "../../support/publishing.h"
#include "evidenced/base/array.h"
#include "evidenced/base/buffer.h"
#include "evidenced/records/keys.h"
#include "evidenced/runtime/parameter.h"

#include <inttypes.h>
#include <stdlib.h>

enum { MOST_PARAMETERS = 32, MOST_IDS = 32, SHOWN_BYTES = 160 };

struct request {
    const struct evd_command *command;
    unsigned who;
    struct evd_ids ids;
    const char *values[MOST_PARAMETERS]; /* by the command's `query`; NULL: not given */
    const char *body;
};

struct ids {
    evd_uuid items[MOST_IDS];
    size_t count;
};

/* One comparison of the worlds. */
struct walk {
    struct pair *pair;
    struct evd_arena arena;
    uint64_t random;
    const char *as_of; /* NULL: now */
    struct evd_ids ids;
    struct ids versions, operations;
    evd_uuid external_stage;
    struct evd_buffer leaks; /* the first in full, and then the names of the routes */
    const struct evd_command *last_leak, *last_served;
};

void pair_align(struct pair *pair) {
    struct chain *a = &pair->worlds[ORIGINAL].chain, *b = &pair->worlds[CHANGED].chain;
    const int64_t ahead_ms = evd_clock_wall_ms(a->house.time) - evd_clock_wall_ms(b->house.time);
    evd_test_clock_advance(ahead_ms > 0 ? &b->house.clock : &a->house.clock, ahead_ms > 0 ? ahead_ms : -ahead_ms);
    a->key = b->key = a->key > b->key ? a->key : b->key;
    evd_test_random_init(&a->house.random, a->key);
    evd_test_random_init(&b->house.random, a->key);
}

static struct chain *original(struct walk *walk) {
    return &walk->pair->worlds[ORIGINAL].chain;
}

static void add_id(struct ids *ids, evd_uuid id) {
    if (!evd_uuid_is_nil(id) && ids->count < MOST_IDS) ids->items[ids->count++] = id;
}

static const char *id_text(struct walk *walk, evd_uuid id) {
    char *text = evd_arena_alloc(&walk->arena, EVD_UUID_TEXT_BYTES + 1);
    evd_uuid_format(id, text);
    return text;
}

/* One request. */

static const char **value_of(struct request *request, const char *name) {
    const struct evd_parameter *const *query = request->command->query;
    for (size_t i = 0; query != NULL && query[i] != NULL; i++)
        if (strcmp(query[i]->name, name) == 0) return &request->values[i];
    return NULL;
}

/* False if the command has no such parameter. */
static bool give(struct request *request, const char *name, const char *value) {
    const char **slot = value_of(request, name);
    if (slot != NULL) *slot = value;
    return slot != NULL;
}

/* As the API layer does it. */
static void take_query(struct evd_call *call, const struct request *request) {
    struct evd_argument *arguments = EVD_NEW_ARRAY(call->arena, struct evd_argument, MOST_PARAMETERS);
    for (size_t i = 0; i < MOST_PARAMETERS; i++) {
        if (request->values[i] == NULL) continue;
        const struct evd_parameter *parameter = request->command->query[i];
        const char *const *choices = evd_parameter_values(parameter);
        const struct evd_text text = evd_text_from(request->values[i]);
        arguments[i] = (struct evd_argument){.texts = evd_arena_copy(call->arena, &text, sizeof text), .count = 1};
        while (choices != NULL && strcmp(choices[arguments[i].number], text.bytes) != 0)
            arguments[i].number++;
        (void)evd_uuid_parse(text, &arguments[i].id);
        if (parameter->store != NULL) parameter->store(call, &arguments[i]);
    }
    if (request->command->query != NULL) call->arguments = arguments;
}

struct response {
    enum evd_outcome_code code;
    evd_uuid operation;
    struct evd_text text; /* all that a client is told */
};

static void print_refusal(struct evd_buffer *text, const struct evd_outcome *outcome) {
    evd_buffer_print(text, "%s %d " EVD_TEXT_FMT EVD_TEXT_FMT, evd_outcome_entry_of(outcome->code)->name,
                     (int)outcome->reason, EVD_TEXT_ARG(outcome->detail), EVD_TEXT_ARG(outcome->members));
    for (size_t i = 0; outcome->errors != NULL && i < outcome->errors->count; i++) {
        const struct evd_error *error = &outcome->errors->items[i];
        evd_buffer_print(text, " %s " EVD_TEXT_FMT EVD_TEXT_FMT, error->code, EVD_TEXT_ARG(error->pointer),
                         EVD_TEXT_ARG(error->members));
    }
}

static struct response send(struct walk *walk, struct chain *chain, const struct request *request) {
    const struct evd_ids selected = chain->ids;
    chain->ids = request->ids;
    struct asked *asked =
        chain_request(chain, request->command, request->who, request->body == NULL ? NULL : strdup(request->body));
    chain->ids = selected;
    struct evd_call *call = asked_call(asked);
    if (request->command->references) call->media = EVD_MEDIA_CSV;
    if (request->command->sends_file) call->download = EVD_NEW(call->arena, struct evd_download);
    take_query(call, request);
    struct streamed body = {0};
    while (asked_piece(asked, &body)) {
    }
    struct evd_buffer text;
    evd_buffer_init(&text, &walk->arena, body.size_bytes + EVD_KIB);
    evd_buffer_add_text(&text, (struct evd_text){body.bytes, body.size_bytes});
    print_refusal(&text, &call->outcome);
    evd_buffer_print(&text, " etag %" PRId64 " cut %" PRIu64 " withheld %d %d", call->etag, call->cut.stamp,
                     call->cut.withholds_votes, call->cut.withholds_answers);
    const struct response response = {.code = body.code, .operation = call->made, .text = evd_buffer_text(&text)};
    streamed_done(&body);
    asked_drop(asked);
    if (request->command->commit != EVD_COMMIT_READ) operations_finish(&chain->house);
    return response;
}

static void print_excerpt(struct evd_buffer *message, struct evd_text text, size_t at) {
    evd_buffer_add_text(message, EVD_TEXT("\n    "));
    for (size_t i = at < SHOWN_BYTES ? 0 : at - SHOWN_BYTES; i < text.size_bytes && i < at + SHOWN_BYTES; i++)
        evd_buffer_add_byte(message, text.bytes[i] >= ' ' && text.bytes[i] <= '~' ? text.bytes[i] : '.');
}

static void note_leak(struct walk *walk, const struct request *request, struct evd_text a, struct evd_text b) {
    const bool is_first = walk->last_leak == NULL;
    if (walk->last_leak == request->command) return;
    walk->last_leak = request->command;
    evd_buffer_print(&walk->leaks, " %s", request->command->name);
    if (!is_first) return;
    for (size_t i = 0; i < MOST_PARAMETERS; i++)
        if (request->values[i] != NULL)
            evd_buffer_print(&walk->leaks, " %s=%s", request->command->query[i]->name, request->values[i]);
    size_t at = 0;
    while (at < a.size_bytes && at < b.size_bytes && a.bytes[at] == b.bytes[at])
        at++;
    print_excerpt(&walk->leaks, a, at);
    print_excerpt(&walk->leaks, b, at);
    evd_buffer_add_byte(&walk->leaks, '\n');
}

/* Returns the original's response. What the administrator gets may differ. */
static struct response send_to_both(struct walk *walk, const struct request *request) {
    struct pair *pair = walk->pair;
    pair_align(pair);
    const struct response a = send(walk, &pair->worlds[ORIGINAL].chain, request),
                          b = send(walk, &pair->worlds[CHANGED].chain, request);
    if (request->who != pair->viewer) return a;
    if (!evd_text_equal(a.text, b.text)) note_leak(walk, request, a.text, b.text);
    if (a.code == EVD_OK && walk->last_served != request->command) {
        walk->last_served = request->command;
        pair->served++;
    }
    return a;
}

/* GET routes. */

static bool draws(struct walk *walk, unsigned one_in) {
    walk->random = walk->random * UINT64_C(6364136223846793005) + UINT64_C(1442695040888963407);
    return (walk->random >> 33) % one_in == 0;
}

/* The values to try, NULL-terminated. NULL for a parameter that takes a text or a number of unknown meaning. */
static const char *const *samples_of(const struct evd_parameter *parameter) {
    static const char *const flag[] = {"true", NULL}, *const states[] = {"untouched", "inProgress", "ready", NULL};
    if (parameter == &evd_parameter_state) return states;
    return parameter->kind == EVD_PARAMETER_FLAG ? flag : evd_parameter_values(parameter);
}

/* A view is read with each value of each parameter. An export costs more, and gets one random choice of them. */
static void vary_query(struct walk *walk, struct request request) {
    const struct evd_parameter *const *query = request.command->query;
    struct request mixed = request;
    for (size_t i = 0; query != NULL && query[i] != NULL; i++)
        for (const char *const *value = samples_of(query[i]); value != NULL && *value != NULL; value++) {
            struct request single = request;
            single.values[i] = *value;
            if (!request.command->streamed) (void)send_to_both(walk, &single);
            if (draws(walk, 3)) mixed.values[i] = *value;
        }
    if (memcmp(mixed.values, request.values, sizeof mixed.values) != 0) (void)send_to_both(walk, &mixed);
}

static void read_route(struct walk *walk, struct request request) {
    if (walk->as_of != NULL && !give(&request, "asOf", walk->as_of)) return;
    if (send_to_both(walk, &request).code != EVD_OK && give(&request, "omitHidden", "true"))
        walk->pair->partial_exports += send_to_both(walk, &request).code == EVD_OK;
    if (give(&request, "stage", id_text(walk, request.ids.stage))) (void)send_to_both(walk, &request);
    vary_query(walk, request);
}

/* Each id in the path is that of the change, or one of several that could be meant. */
static void read_with_ids(struct walk *walk, const struct evd_command *command) {
    struct request request = {.command = command, .who = walk->pair->viewer, .ids = walk->ids};
    const bool names_version = strstr(command->path, "{version}") != NULL,
               names_operation = strstr(command->path, "{operation}") != NULL;
    const struct ids *ids = names_version ? &walk->versions : &walk->operations;
    if (!names_version && !names_operation) read_route(walk, request);
    for (size_t i = 0; (names_version || names_operation) && i < ids->count; i++) {
        request.ids.version = request.ids.operation = ids->items[i];
        read_route(walk, request);
    }
}

/* The accounts' routes know no project, and need a running sign-in service. */
static void read_all_routes(struct walk *walk) {
    size_t count;
    const struct evd_command *const *table = evd_command_table(&count);
    for (size_t i = 0; i < count; i++)
        if (table[i]->path != NULL && table[i]->method == EVD_COMMAND_GET && !table[i]->uses_sign_in)
            read_with_ids(walk, table[i]);
}

/* Dry runs. */

static bool has_member(const struct evd_type *type, const char *key) {
    for (size_t i = 0; type != NULL && i < type->field_count; i++)
        if (strcmp(type->fields[i].key, key) == 0) return true;
    return false;
}

static const char *keep(struct walk *walk, char *text) {
    const char *kept = evd_text_print(&walk->arena, "%s", text).bytes;
    free(text);
    return kept;
}

/* It removes every question that has answers. */
static const char *form_edit(struct walk *walk) {
    const json_t *form = chain_must(original(walk), &evd_command_get_form, ADMIN, NULL);
    return keep(walk, json_of("{'dryRun':true,'baseVersion':%lld,'questions':[{'id':'z','label':'Z','kind':'text'}]}",
                              json_integer_value(json_object_get(form, "version"))));
}

/* False if the command has no dry run. */
static bool make_dry_run(struct walk *walk, struct request *request) {
    const struct evd_command *command = request->command;
    const bool has_flag = give(request, "dryRun", "true"), has_body_flag = has_member(command->request, "dryRun");
    if (!has_flag && !has_body_flag && strstr(command->path, "/preview") == NULL) return false;
    if (command->request != NULL) request->body = has_body_flag ? "{\"dryRun\":true}" : "{}";
    if (command == &evd_command_edit_form) request->body = form_edit(walk);
    if (command->references)
        request->body = keep(walk, json_of("studyId,title\n%s,T0\n", id_text(walk, walk->ids.study)));
    if (command == &evd_command_adopt_stage) request->ids.stage = walk->external_stage;
    if (give(request, "reviewer", id_text(walk, walk->ids.investigator))) {
        request->ids.stage = walk->external_stage;
        request->body = keep(walk, walk->pair->scenario->guess(walk->pair));
        (void)give(request, "answer", walk->pair->scenario->layout);
    }
    return true;
}

/* Only a member's dry runs can concern the review. Their operations are then read like the others. */
static void send_dry_runs(struct walk *walk, unsigned who) {
    size_t count;
    const struct evd_command *const *table = evd_command_table(&count);
    for (size_t i = 0; i < count; i++) {
        struct request request = {.command = table[i], .who = who, .ids = walk->ids};
        if (table[i]->path == NULL || table[i]->method == EVD_COMMAND_GET || table[i]->outside || table[i]->anonymous ||
            strstr(table[i]->path, "{project}") == NULL || !make_dry_run(walk, &request))
            continue;
        const struct response response = send_to_both(walk, &request);
        CHAIN_EXPECT(original(walk), response.code != EVD_MALFORMED, "make_dry_run has no valid request for %s: %s",
                     table[i]->name, evd_text_copy(&walk->arena, response.text).bytes);
        if (response.code == EVD_OK) add_id(&walk->operations, response.operation);
    }
}

/* The stage for loads exists only meanwhile, because it would stop the reviewers' own work. */
static void compare_dry_runs(struct walk *walk) {
    const bool is_vote = walk->pair->change.stage != EXTRACTION;
    struct request request = {.command = &evd_command_create_stage, .who = ADMIN, .ids = walk->ids};
    request.body =
        keep(walk, json_of("{'name':'Guess','source':'external','%s':'%s'}", is_vote ? "profileId" : "formId",
                           id_text(walk, is_vote ? walk->ids.profile : walk->ids.form)));
    const struct response created = send_to_both(walk, &request);
    walk->external_stage = command_id(0);
    if (created.code == EVD_OK) {
        json_t *receipt = json_loadb(created.text.bytes, created.text.size_bytes, JSON_DISABLE_EOF_CHECK, NULL);
        walk->external_stage = imports_id(&(struct reply){.body = receipt}, "id");
        json_decref(receipt);
    }
    send_dry_runs(walk, walk->pair->viewer);
    send_dry_runs(walk, ADMIN);
    request = (struct request){.command = &evd_command_delete_stage, .who = ADMIN, .ids = walk->ids};
    request.ids.stage = walk->external_stage;
    ck_assert_int_eq(send_to_both(walk, &request).code, created.code == EVD_OK ? EVD_OK : EVD_NOT_FOUND);
}

/* Whole comparisons. */

static void find_ids(struct walk *walk) {
    struct chain *chain = original(walk);
    const struct target at = walk->pair->change;
    const struct evd_form_session *session = chain_session(chain, chain_study(chain, at.study), at.who);
    chain_select(chain, at.stage, at.study);
    chain_select(&walk->pair->worlds[CHANGED].chain, at.stage, at.study);
    walk->ids = chain->ids;
    walk->ids.investigator = person(at.who);
    if (session != NULL) walk->ids.session = session->base.id;
#define MAKE_UP_IF_NIL(name)                                                                                           \
    if (evd_uuid_is_nil(walk->ids.name)) walk->ids.name = command_id(0);
    EVD_PATH_IDS(MAKE_UP_IF_NIL)
#undef MAKE_UP_IF_NIL
    if (session != NULL) add_id(&walk->versions, session->current_version);
    add_id(&walk->versions, evd_form_version_id(walk->ids.project, walk->ids.form, 1));
    add_id(&walk->versions, walk->pair->saved_version);
    add_id(&walk->operations, chain->imports[at.study]);
}

/* Those of the real steps, such as an approval that passed over the study. */
static void find_operations(struct walk *walk) {
    const json_t *listed =
        json_object_get(chain_must(original(walk), &evd_command_list_operations, ADMIN, NULL), "items");
    for (size_t i = 0; i < json_array_size(listed) && walk->operations.count < MOST_IDS / 4; i++)
        if (!json_is_true(json_object_get(json_array_get(listed, i), "dryRun")))
            add_id(&walk->operations, imports_id(&(struct reply){.body = json_array_get(listed, i)}, "id"));
}

static void walk_init(struct walk *walk, struct pair *pair) {
    *walk = (struct walk){.pair = pair, .random = pair->worlds[ORIGINAL].chain.random};
    evd_arena_init(&walk->arena, EVD_LIMIT_CALL_ARENA_BYTES);
    evd_buffer_init(&walk->leaks, &walk->arena, EVD_KIB);
    pair->served = 0;
    find_ids(walk);
}

static void walk_done(struct walk *walk) {
    CHAIN_EXPECT(original(walk), walk->last_leak == NULL, "person %u can tell what %u entered on study %u from%.3000s",
                 walk->pair->viewer, walk->pair->change.who, walk->pair->change.study,
                 evd_text_copy(&walk->arena, evd_buffer_text(&walk->leaks)).bytes);
    evd_arena_done(&walk->arena);
}

void pair_compare(struct pair *pair) {
    struct walk walk;
    pair_align(pair);
    for (struct world *world = pair->worlds; world < pair->worlds + WORLDS; world++)
        pair->scenario->look_on(world);
    walk_init(&walk, pair);
    find_operations(&walk);
    compare_dry_runs(&walk);
    read_all_routes(&walk);
    walk_done(&walk);
}

void pair_compare_as_of(struct pair *pair, evd_stamp stamp) {
    struct walk walk;
    walk_init(&walk, pair);
    walk.as_of = evd_text_print(&walk.arena, "%" PRIu64, stamp).bytes;
    read_all_routes(&walk);
    walk_done(&walk);
}

void pair_expect_difference(struct pair *pair) {
    struct walk walk;
    walk_init(&walk, pair);
    const struct request request = {.command = pair->change.stage == EXTRACTION ? &evd_command_get_session_by_id
                                                                                : &evd_command_get_screening,
                                    .who = ADMIN,
                                    .ids = walk.ids};
    const struct response a = send(&walk, &pair->worlds[ORIGINAL].chain, &request),
                          b = send(&walk, &pair->worlds[CHANGED].chain, &request);
    CHAIN_EXPECT(original(&walk), !evd_text_equal(a.text, b.text), "%s", "the worlds do not differ");
    walk_done(&walk);
}
