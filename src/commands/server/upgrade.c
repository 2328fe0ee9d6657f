/*
 * Holding and activating an upgrade. Both are stored in the service's record, which a daemon also writes when it joins.
 * So either the activation sees an older daemon, or that daemon sees the new level (fleet/fleet.c, 2).
 */
#include "evidenced/commands/upgrade.h"

#include "commands/person/account.h"
#include "evidenced/records/keys.h"
#include "evidenced/runtime/format.h"
#include "evidenced/runtime/level.h"

#include <assert.h>

#define EVD_SCHEMA_FILE "commands/server/upgrade.def"
#include "evidenced/records/schema_declare.h"
#include "evidenced/records/schema_define.h"
#undef EVD_SCHEMA_FILE

/* In the fleet's scope, so that neither an older daemon nor a full disk keeps the operator from holding. */
#define UPGRADE_COMMAND(command_name)                                                                                  \
    .name = (command_name), .commit = EVD_COMMIT_SWAP, .scope = EVD_WRITES_INSTANCES, .uses_reserve = true,            \
    .read = upgrade_read
#define OPERATOR_ROUTE(route)                                                                                          \
    .method = EVD_COMMAND_POST, .path = (route), .outside = true, .operator_may = true, .parse = operator_parse,       \
    .answer = &evd_type_upgrade_view

struct upgrading {
    struct evd_service *service;
    struct evd_upgrade_view view;
    struct evd_account_state caller;
    bool is_new_store;
};

static void list_older_daemons(struct evd_call *call, struct evd_upgrade_view *view) {
    const struct evd_scan scan = {.index = EVD_INDEX_instances, .limit = EVD_LIMIT_PAGE};
    const struct evd_instance *const *instances;
    const size_t count = evd_reader_scan_all(call, scan, &instances);
    view->older_daemons.items = EVD_NEW_ARRAY(evd_call_arena(call), struct evd_daemon_view, count);
    for (size_t i = 0; i < count; i++)
        if (instances[i]->level < EVD_RECORDS_LEVEL)
            view->older_daemons.items[view->older_daemons.count++] =
                (struct evd_daemon_view){.version = instances[i]->service_version,
                                         .address = instances[i]->address,
                                         .level = instances[i]->level};
}

/* The embedded store's format is raised first, so it may be ahead of the record. */
static void upgrade_read(struct evd_call *call) {
    const struct evd_service fresh = {.base.id = evd_service_id(), .floor = EVD_RECORDS_LEVEL_FIRST, .epoch = 1};
    const struct evd_service *stored;
    struct upgrading *state = EVD_CALL_STATE(call, upgrading);
    struct evd_upgrade_view *view = &state->view;
    EVD_WANT(call, SERVICE, fresh.base.id, &stored);
    evd_reader_fetch(call);
    list_older_daemons(call, view);
    state->service = EVD_CHANGE(call, service, stored == NULL ? &fresh : stored);
    int format_level = evd_call_format_level(call);
    view->store_level = state->service->floor > format_level ? state->service->floor : format_level;
    view->supported_level = EVD_RECORDS_LEVEL;
    view->is_active = view->store_level >= EVD_RECORDS_LEVEL;
    view->held_at = view->is_active ? 0 : state->service->held_at;
}

/* The embedded store's format is raised before the commit, so a conflict with a hold would come too late. That store
 * has one daemon, where this lane serialises the two. */
static size_t upgrade_lane(const struct evd_call *call, evd_uuid ret_lanes[EVD_COMMAND_LANES]) {
    (void)call;
    ret_lanes[0] = evd_service_id();
    return 1;
}

static void hold(struct evd_call *call) {
    struct upgrading *state = call->state;
    if (state->view.is_active || state->view.held_at != 0) return;
    state->view.held_at = state->service->held_at = call->now_ms;
    EVD_PUT_RECORD(call, service, state->service);
}

static void activate(struct evd_call *call) {
    struct upgrading *state = call->state;
    assert(state->view.older_daemons.count == 0);
    evd_call_raise_format(call, EVD_RECORDS_LEVEL);
    if (state->service->floor >= EVD_RECORDS_LEVEL) return;
    state->view.is_active = true;
    state->view.store_level = state->service->floor = EVD_RECORDS_LEVEL;
    state->view.held_at = state->service->held_at = 0;
    EVD_PUT_RECORD(call, service, state->service);
}

/* The daemon's own calls. */

static void inspect_derive(struct evd_call *call) {
    const struct upgrading *state = call->state;
    const struct evd_upgrade_view *view = &state->view;
    *(struct evd_upgrade_status *)call->request =
        (struct evd_upgrade_status){.facts = {.is_active = view->is_active,
                                              .is_held = view->held_at != 0,
                                              .has_older_daemon = view->older_daemons.count > 0},
                                    .level = view->is_active ? EVD_RECORDS_LEVEL : (int)view->store_level,
                                    .held_at_ms = view->held_at,
                                    .is_new_store = state->is_new_store};
}

const struct evd_command evd_inspect_upgrade = {.name = "InspectUpgrade",
                                                .commit = EVD_COMMIT_READ,
                                                .of_service = true,
                                                .read = upgrade_read,
                                                .derive = inspect_derive};

/* Every start leaves an access check. An old store may have none, so a project also shows that it was used. */
static void new_store_read(struct evd_call *call) {
    const struct evd_scan scan = {.index = EVD_INDEX_known_projects, .limit = 1};
    const struct evd_access_check *check;
    const struct evd_store_origin *origin;
    const struct evd_known_project *const *projects;
    size_t count;
    EVD_WANT(call, ACCESS_CHECK, evd_service_id(), &check);
    EVD_WANT(call, STORE_ORIGIN, evd_service_id(), &origin);
    upgrade_read(call);
    evd_reader_scan(call, &scan, &projects, &count);
    struct upgrading *state = call->state;
    state->is_new_store = state->service->base.version == 0 && check == NULL && origin == NULL && count == 0;
}

const struct evd_command evd_inspect_new_store = {.name = "InspectNewStore",
                                                  .commit = EVD_COMMIT_READ,
                                                  .of_service = true,
                                                  .read = new_store_read,
                                                  .derive = inspect_derive};

const struct evd_command evd_hold_upgrade = {UPGRADE_COMMAND("HoldUpgradeByOption"), .of_service = true,
                                             .lanes = upgrade_lane, .derive = hold};

static void automatic_derive(struct evd_call *call) {
    const struct upgrading *state = call->state;
    if (state->view.held_at == 0 && state->view.older_daemons.count == 0) activate(call);
}

const struct evd_command evd_activate_upgrade = {UPGRADE_COMMAND("ActivateUpgradeAutomatically"), .of_service = true,
                                                 .lanes = upgrade_lane, .derive = automatic_derive};

/* The routes. */

static void get_read(struct evd_call *call) {
    upgrade_read(call);
    struct upgrading *state = call->state;
    evd_account_read(&state->caller, call, call->caller);
}

static struct evd_outcome get_refuse(struct evd_call *call) {
    const struct upgrading *state = call->state;
    return evd_account_refuse_unless_server_admin(&state->caller, call);
}

static void show(struct evd_call *call) {
    const struct upgrading *state = call->state;
    evd_call_receipt(call, &evd_type_upgrade_view, &state->view);
}

const struct evd_command evd_command_get_upgrade = {
    .name = "GetServerUpgrade",
    .method = EVD_COMMAND_GET,
    .path = "/v1/server/upgrade",
    .commit = EVD_COMMIT_READ,
    .outside = true,
    .operator_may = true,
    .answer = &evd_type_upgrade_view,
    .read = get_read,
    .refuse = get_refuse,
    .derive = show,
};

static struct evd_outcome operator_parse(struct evd_call *call) {
    return evd_outcome_of(call->is_operator ? EVD_OK : EVD_NOT_FOUND);
}

static struct evd_outcome hold_refuse(struct evd_call *call) {
    const struct upgrading *state = call->state;
    if (!state->view.is_active) return evd_ok();
    return (struct evd_outcome){.code = EVD_ALREADY_DECIDED,
                                .detail = EVD_TEXT("This release is already activated."),
                                .advice = "To hold the next upgrade, set `activation` to hold."};
}

static void hold_derive(struct evd_call *call) {
    hold(call);
    show(call);
}

const struct evd_command evd_command_hold_upgrade = {
    UPGRADE_COMMAND("HoldServerUpgrade"),
    OPERATOR_ROUTE("/v1/operator/upgrade/hold"),
    .outcomes = EVD_OUTCOMES(EVD_ALREADY_DECIDED),
    .lanes = upgrade_lane,
    .refuse = hold_refuse,
    .derive = hold_derive,
};

static struct evd_outcome activate_refuse(struct evd_call *call) {
    const struct upgrading *state = call->state;
    if (state->view.older_daemons.count == 0) return evd_ok();
    const struct evd_daemon_view *older = &state->view.older_daemons.items[0];
    return evd_refused(EVD_REASON_WRITER_FLOOR,
                       evd_text_print(evd_call_arena(call),
                                      "Version " EVD_TEXT_FMT " still runs at " EVD_TEXT_FMT ". Stop it first. If it "
                                      "was killed, wait until its registration has expired.",
                                      EVD_TEXT_ARG(older->version), EVD_TEXT_ARG(older->address)));
}

static void activate_derive(struct evd_call *call) {
    activate(call);
    show(call);
}

const struct evd_command evd_command_activate_upgrade = {
    UPGRADE_COMMAND("ActivateServerUpgrade"),
    OPERATOR_ROUTE("/v1/operator/upgrade/activation"),
    .refuse = activate_refuse,
    .derive = activate_derive,
};
