/*
 * Several processes of the service on one store: houses side by side, each with a runtime, a clock, a driver of
 * operations and a place in the fleet of its own, all on the asking thread. The store is the simulated one. Waiting for
 * an answer in one house lets the same time pass in all.
 */
#ifndef EVIDENCED_TESTS_SUPPORT_STREET_H
#define EVIDENCED_TESTS_SUPPORT_STREET_H

#include "house.h"

#include "evidenced/fleet/fleet.h"
#include "evidenced/operation/driver.h"

enum { STREET_HOUSES = 3, STREET_LANDS_WITHIN_MS = 20000 };

struct street {
    struct evd_store *store;
    int level; /* at which houses start; 0: the newest */
    int64_t passed_ms;
    unsigned starts;
    struct street_house {
        struct street *street;
        struct house house;
        struct evd_fleet *fleet; /* NULL: nobody is there */
        struct evd_driver *driver;
        bool stands_still; /* the process, not its clock */
        unsigned inherited;
    } houses[STREET_HOUSES];
};

void street_open(struct street *street);
void street_close(struct street *street);

/** Start a process, of a version of these records, that has not joined yet. */
void street_move_in(struct street *street, unsigned number, int64_t level, int64_t floor);

/** End it: a clean stop, or as kill -9 does. */
void street_move_out(struct street *street, unsigned number);
void street_kill(struct street *street, unsigned number);

/** Let time pass everywhere, and everybody who does not stand still do what they do. */
void street_pass(struct street *street, int64_t by_ms);

/** This version's, all of them, and each serving. */
void street_fill(struct street *street, unsigned count);

enum evd_fleet_state street_state(struct street *street, unsigned number);
struct evd_fleet_figures street_figures(struct street *street, unsigned number);

#endif
