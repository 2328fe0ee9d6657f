/* Overlapping bulk updates of the studies that reviewers work on, and their oracles. */
#ifndef EVIDENCED_TESTS_SIM_BULK_H
#define EVIDENCED_TESTS_SIM_BULK_H

#include "sim.h"

/** An update, undo or cancel for the administrator to send; usually NULL. */
struct sim_intent *sim_bulk_intent(struct sim *sim);

/** A locked study is written only together with the operation that locked it. */
void sim_bulk_check_commit(struct sim *sim, const struct simulated_commit *commit);

/** Unlocked studies show only whole, committed updates. */
void sim_bulk_check_store(struct sim *sim);

#endif
