#include "street.h"

#include "simulated_store.h"

#include "evidenced/commands/plans.h"
#include "evidenced/records/dictionary.h"
#include "evidenced/records/level.h"

static void run(struct street_house *at) {
    if (at->fleet == NULL || at->stands_still) return;
    evd_runtime_tick(at->house.runtime);
    while (evd_runtime_work(at->house.runtime) || evd_fleet_step(at->fleet) || evd_driver_step(at->driver)) {
    }
}

/* So much time has passed in one house: in the others too. */
static void pass(struct street *street, const struct street_house *where, int64_t by_ms) {
    street->passed_ms += by_ms;
    simulated_store_pass(street->store, by_ms);
    for (unsigned i = 0; i < STREET_HOUSES; i++)
        if (&street->houses[i] != where) evd_test_clock_advance(&street->houses[i].house.clock, by_ms);
    for (unsigned i = 0; i < STREET_HOUSES; i++)
        run(&street->houses[i]);
}

static void meanwhile(void *self) {
    struct street_house *here = self;
    pass(here->street, here, 1);
}

void street_pass(struct street *street, int64_t by_ms) {
    enum { STEP_MS = 50 };
    for (; by_ms > 0; by_ms -= STEP_MS)
        pass(street, NULL, by_ms < STEP_MS ? by_ms : STEP_MS);
}

static void on_inherited(void *self) {
    struct street_house *heir = self;
    heir->inherited++;
    evd_driver_inherit(heir->driver);
}

static void start_fleet(struct street_house *at, int64_t level, int64_t floor) {
    struct evd_fleet_options options = {.clock = &at->house.clock.clock,
                                        .random = &at->house.random.random,
                                        .version = "0.1.0",
                                        .address = "street",
                                        .level = level,
                                        .floor = floor,
                                        .observer = {.self = at, .inherited = on_inherited}};
    at->fleet = evd_fleet_new(&options);
}

void street_move_in(struct street *street, unsigned number, int64_t level, int64_t floor) {
    struct street_house *at = &street->houses[number];
    struct house before = at->house; /* who moves in knows what there is */
    at->stands_still = false;
    at->inherited = 0;
    start_fleet(at, level, floor);
    house_open_beside(&at->house, 0, street->store, evd_fleet_hooks(at->fleet));
    if (street->level != 0) house_restart_at_level(&at->house, street->level);
    house_know(&at->house, &before);
    evd_test_random_init(&at->house.random, ++street->starts); /* no two processes have the same id */
    evd_test_clock_advance(&at->house.clock, street->passed_ms);
    at->house.meanwhile = meanwhile;
    at->house.meanwhile_self = at;
    struct evd_driver_options drives = {.runtime = at->house.runtime, .clock = &at->house.clock.clock};
    drives.plans = evd_operation_plans(&drives.plan_count);
    at->driver = evd_driver_open(&drives);
    evd_fleet_start(at->fleet, at->house.runtime, street->store);
}

void street_kill(struct street *street, unsigned number) {
    struct street_house *at = &street->houses[number];
    evd_driver_close(at->driver);
    while (!evd_fleet_is_idle(at->fleet))
        street_pass(street, 1);
    evd_fleet_free(at->fleet);
    evd_runtime_close(at->house.runtime);
    at->fleet = NULL;
}

void street_move_out(struct street *street, unsigned number) {
    struct street_house *at = &street->houses[number];
    evd_driver_stop(at->driver);
    evd_fleet_leave(at->fleet);
    while (street_state(street, number) != EVD_FLEET_LEFT)
        street_pass(street, 1);
    street_kill(street, number);
}

void street_open(struct street *street) {
    *street = (struct street){.store = simulated_store_new(evd_catalogue_stored())};
    simulated_store_limit(street->store, STREET_LANDS_WITHIN_MS);
    for (unsigned i = 0; i < STREET_HOUSES; i++)
        street->houses[i].street = street;
}

void street_fill(struct street *street, unsigned count) {
    for (unsigned i = 0; i < count; i++) {
        street_move_in(street, i, EVD_RECORDS_LEVEL, EVD_RECORDS_FLOOR);
        while (street_state(street, i) != EVD_FLEET_SERVING)
            street_pass(street, 1);
    }
}

void street_close(struct street *street) {
    for (unsigned i = 0; i < STREET_HOUSES; i++)
        if (street->houses[i].fleet != NULL) street_kill(street, i);
    evd_store_close(street->store);
}

enum evd_fleet_state street_state(struct street *street, unsigned number) {
    return evd_fleet_state(street->houses[number].fleet);
}

struct evd_fleet_figures street_figures(struct street *street, unsigned number) {
    struct evd_fleet_figures figures;
    evd_fleet_figures(street->houses[number].fleet, &figures);
    return figures;
}
