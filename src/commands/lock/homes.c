/*
 * Changing the home map: the operator stages a generation, every node acknowledges it or is fenced, and the operator
 * activates it. All steps write one record, which orders them. Each node times the drain on its own clock from when it
 * sees the activation, which is after the last acknowledgement.
 */
#include "homes.h"

#include "evidenced/commands/lock_node.h"
#include "evidenced/records/keys.h"

#include <inttypes.h>

struct evd_lock_homes *evd_lock_homes_read(struct evd_call *call) {
    const struct evd_lock_homes *stored, empty = {.base.id = evd_service_id()};
    EVD_WANT(call, LOCK_HOMES, empty.base.id, &stored);
    evd_reader_fetch(call);
    struct evd_lock_homes *homes = EVD_CHANGE(call, lock_homes, stored == NULL ? &empty : stored);
    if (homes->nodes.count > 0)
        homes->nodes.items =
            evd_arena_copy(evd_call_arena(call), homes->nodes.items, homes->nodes.count * sizeof *homes->nodes.items);
    return homes;
}

void evd_lock_homes_write(struct evd_call *call, struct evd_lock_homes *homes) {
    if (homes->base.version == 0)
        EVD_INSERT_RECORD(call, lock_homes, homes);
    else
        EVD_REPLACE_RECORD(call, lock_homes, homes);
}

int64_t evd_lock_homes_next_incarnation(const struct evd_call *call, struct evd_lock_homes *homes) {
    if (homes->incarnation < call->now_ms / 1000) homes->incarnation = call->now_ms / 1000;
    return ++homes->incarnation;
}

static struct evd_outcome malformed(struct evd_call *call, const char *name, const char *message) {
    return (struct evd_outcome){.code = EVD_MALFORMED,
                                .detail = evd_text_from(message),
                                .members = evd_text_print(call->arena, "\"pointer\":\"/%s\"", name)};
}

/* Empty for NULL. */
static const struct evd_home_map *parse_map(struct evd_call *call, const struct evd_lock_map *stored) {
    struct evd_home_map *map = EVD_NEW(evd_call_arena(call), struct evd_home_map);
    if (stored == NULL) return map;
    map->generation = stored->generation;
    map->delegation_ms = stored->delegation_seconds * 1000;
    if (evd_home_map_parse(map, stored->homes) != NULL) map->count = 0;
    return map;
}

static int64_t generation_of(const struct evd_lock_map *map) {
    return map == NULL ? 0 : map->generation;
}

static struct evd_lock_node *find_node(const struct evd_lock_homes *homes, struct evd_text name) {
    for (size_t i = 0; i < homes->nodes.count; i++)
        if (evd_text_equal(homes->nodes.items[i].name, name)) return &homes->nodes.items[i];
    return NULL;
}

/* Makes `nodes` the union of the active and the staged map. */
static void update_nodes(struct evd_call *call, struct evd_lock_homes *homes) {
    const struct evd_lock_homes before = *homes;
    homes->nodes.items = EVD_NEW_ARRAY(evd_call_arena(call), struct evd_lock_node, 2 * EVD_HOME_MAX_NODES);
    homes->nodes.count = 0;
    for (int pass = 0; pass < 2; pass++) {
        const struct evd_home_map *map = parse_map(call, pass == 0 ? homes->active : homes->staged);
        for (int i = 0; i < map->count; i++) {
            struct evd_text name = evd_text_from(map->nodes[i].name);
            const struct evd_lock_node *known = find_node(&before, name), added = {.name = name};
            if (find_node(homes, name) == NULL)
                homes->nodes.items[homes->nodes.count++] = known == NULL ? added : *known;
        }
    }
}

static void activate(struct evd_call *call, struct evd_lock_homes *homes, struct evd_lock_map *map) {
    homes->active = map;
    homes->staged = NULL;
    if (map->delegation_seconds > homes->drain_seconds) homes->drain_seconds = map->delegation_seconds;
    update_nodes(call, homes);
    for (size_t i = 0; i < homes->nodes.count; i++)
        homes->nodes.items[i].acknowledged = homes->nodes.items[i].fenced = false;
}

/* The operator's commands. Each names its generation, which makes it safe to repeat. */

static struct evd_outcome require_operator(struct evd_call *call) {
    return evd_outcome_of(call->is_operator ? EVD_OK : EVD_NOT_FOUND);
}

static void read_homes(struct evd_call *call) {
    call->state = evd_lock_homes_read(call);
}

static void show(struct evd_call *call) {
    const struct evd_lock_homes *homes = call->state;
    struct evd_lock_homes_view view = {
        .active = homes->active, .staged = homes->staged, .nodes = {homes->nodes.items, homes->nodes.count}};
    if (homes->active != NULL) view.digest = evd_home_map_digest(parse_map(call, homes->active));
    evd_call_receipt(call, &evd_type_lock_homes_view, &view);
}

#define HOMES_PATH "/v1/operator/lock-homes"
#define HOMES_COMMAND                                                                                                  \
    .outside = true, .operator_may = true, .answer = &evd_type_lock_homes_view, .parse = require_operator,             \
    .read = read_homes
#define HOMES_CHANGE                                                                                                   \
    HOMES_COMMAND, .method = EVD_COMMAND_POST, .commit = EVD_COMMIT_SWAP, .scope = EVD_WRITES_LOCKS,                   \
                   .body_limit_bytes = EVD_LIMIT_COMMAND_BODY_BYTES

const struct evd_command evd_command_get_lock_homes = {
    HOMES_COMMAND, .name = "GetLockHomes", .path = HOMES_PATH, .commit = EVD_COMMIT_READ, .derive = show,
};

static struct evd_outcome stage_refuse(struct evd_call *call) {
    const struct evd_lock_map *request = call->request;
    int64_t next = generation_of(((const struct evd_lock_homes *)call->state)->active) + 1;
    struct evd_home_map map;
    const char *error = evd_home_map_parse(&map, request->homes);
    if (error != NULL) return malformed(call, "homes", error);
    if (request->generation == next) return evd_ok();
    return evd_refused(EVD_REASON_ADMISSION, evd_text_print(call->arena, "The next generation is %" PRId64 ".", next));
}

static void stage_derive(struct evd_call *call) {
    struct evd_lock_homes *homes = call->state;
    homes->staged = call->request;
    update_nodes(call, homes);
    evd_lock_homes_write(call, homes);
    show(call);
}

const struct evd_command evd_command_stage_lock_homes = {
    HOMES_CHANGE,           .name = "StageLockHomes", .path = HOMES_PATH "/stage", .request = &evd_type_lock_map,
    .refuse = stage_refuse, .derive = stage_derive,
};

static struct evd_outcome not_staged(void) {
    return evd_refused(EVD_REASON_ADMISSION, EVD_TEXT("This generation is not staged."));
}

static struct evd_outcome fence_refuse(struct evd_call *call) {
    const struct evd_fence_lock_node_request *request = call->request;
    const struct evd_lock_homes *homes = call->state;
    if (generation_of(homes->staged) != request->generation) return not_staged();
    return find_node(homes, request->name) != NULL
               ? evd_ok()
               : malformed(call, "name", "Neither the active nor the staged map has this node.");
}

static void fence_derive(struct evd_call *call) {
    const struct evd_fence_lock_node_request *request = call->request;
    struct evd_lock_node *node = find_node(call->state, request->name);
    if (node != NULL) node->fenced = true;
    evd_lock_homes_write(call, call->state);
    show(call);
}

const struct evd_command evd_command_fence_lock_node = {
    HOMES_CHANGE,
    .name = "FenceLockNode",
    .path = HOMES_PATH "/fence",
    .request = &evd_type_fence_lock_node_request,
    .refuse = fence_refuse,
    .derive = fence_derive,
};

static bool is_active_already(const struct evd_call *call) {
    const struct evd_activate_lock_homes_request *request = call->request;
    return generation_of(((const struct evd_lock_homes *)call->state)->active) == request->generation;
}

static struct evd_outcome activate_refuse(struct evd_call *call) {
    const struct evd_activate_lock_homes_request *request = call->request;
    const struct evd_lock_homes *homes = call->state;
    if (is_active_already(call)) return evd_ok();
    if (generation_of(homes->staged) != request->generation) return not_staged();
    for (size_t i = 0; i < homes->nodes.count; i++) {
        const struct evd_lock_node *node = &homes->nodes.items[i];
        if (node->acknowledged || node->fenced) continue;
        return (struct evd_outcome){
            .code = EVD_LOCK_UNAVAILABLE,
            .members = EVD_TEXT("\"cause\":\"notAcknowledged\""),
            .detail = evd_text_print(call->arena,
                                     "Node " EVD_TEXT_FMT
                                     " has not acknowledged the staged map. Start it, or stop it and fence it.",
                                     EVD_TEXT_ARG(node->name))};
    }
    return evd_ok();
}

static void activate_derive(struct evd_call *call) {
    struct evd_lock_homes *homes = call->state;
    if (!is_active_already(call)) {
        activate(call, homes, homes->staged);
        evd_lock_homes_write(call, homes);
    }
    show(call);
}

const struct evd_command evd_command_activate_lock_homes = {
    HOMES_CHANGE,
    .name = "ActivateLockHomes",
    .path = HOMES_PATH "/activate",
    .request = &evd_type_activate_lock_homes_request,
    .outcomes = EVD_OUTCOMES(EVD_LOCK_UNAVAILABLE),
    .refuse = activate_refuse,
    .derive = activate_derive,
};

/* A node's own command. */

struct sync {
    struct evd_lock_homes *homes;
    struct evd_lock_node_state self; /* replaces the request once the attempt has committed */
};

static void sync_read(struct evd_call *call) {
    struct sync *state = EVD_CALL_STATE(call, sync);
    state->homes = evd_lock_homes_read(call);
    state->self = *(const struct evd_lock_node_state *)call->request;
}

/* Returns whether the node's entry changed. A new process voids its predecessor's acknowledgement or fence. */
static bool update_own_node(const struct evd_lock_homes *homes, struct evd_lock_node_state *self) {
    struct evd_lock_node *node = find_node(homes, self->name);
    if (node == NULL || node->incarnation > self->incarnation) return false;
    if (node->incarnation < self->incarnation) {
        self->first_start = node->incarnation == 0 || homes->active == NULL;
        node->incarnation = self->incarnation;
        node->acknowledged = node->fenced = false;
        return true;
    }
    if (node->acknowledged || homes->staged == NULL || homes->staged->generation != self->suspended_for) return false;
    node->acknowledged = true;
    return true;
}

static void sync_derive(struct evd_call *call) {
    struct sync *state = call->state;
    struct evd_lock_homes *homes = state->homes;
    bool starting = state->self.incarnation == 0;
    if (starting) state->self.incarnation = evd_lock_homes_next_incarnation(call, homes);
    if (starting && homes->active == NULL && homes->staged == NULL && state->self.initial.homes.size_bytes > 0)
        activate(call, homes, &state->self.initial);
    if (update_own_node(homes, &state->self) || starting) evd_lock_homes_write(call, homes);
}

static enum evd_next_step sync_then(struct evd_call *call) {
    const struct sync *state = call->state;
    const struct evd_lock_homes *homes = state->homes;
    const struct evd_home_map *map = parse_map(call, homes->active);
    struct evd_lock_node_state *self = call->request;
    *self = state->self;
    self->suspended_for = generation_of(homes->staged);
    const struct evd_lock_node *node = find_node(homes, self->name);
    int index = evd_home_map_find(map, self->name);
    struct evd_coordinator *coordinator = evd_locks_enter(evd_runtime_locks(call->runtime));
    evd_coordinator_set_incarnation(coordinator, self->incarnation);
    if (homes->staged != NULL || index < 0 || node == NULL || node->incarnation != self->incarnation)
        evd_coordinator_suspend(coordinator);
    else
        evd_coordinator_set_map(coordinator, map, index,
                                self->first_start && map->generation == 1 ? 0 : homes->drain_seconds * 1000);
    evd_locks_leave(evd_runtime_locks(call->runtime));
    return EVD_NEXT_RESPOND;
}

const struct evd_command evd_command_sync_lock_node = {
    .name = "SyncLockNode",
    .commit = EVD_COMMIT_SWAP,
    .scope = EVD_WRITES_LOCKS,
    .of_service = true,
    .read = sync_read,
    .derive = sync_derive,
    .then = sync_then,
};
