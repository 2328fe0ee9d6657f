/*
 * The intervention of an arm. Pure.
 *
 * An arm gets it once, by the name that it has when it is sorted. A later name only labels it, until a person sorts
 * that name. Two arms that exchange their names were mixed up, so the rules for those names apply. An exception stays
 * with its arm.
 */
#ifndef EVIDENCED_SYNTHESIS_DOMAIN_IDENTITY_ARMS_H
#define EVIDENCED_SYNTHESIS_DOMAIN_IDENTITY_ARMS_H

#include "evidenced/domain/forms/elements.h"
#include "evidenced/synthesis/domain/analysis/plan.h"

struct evd_arm_name {
    struct evd_term term;
    int64_t since_ms;
    /* Only if it came by an exchange: its key, and then those of the names that it had replaced in its last holder. */
    struct evd_uuids exchanged;
};

struct evd_arm_identity {
    evd_uuid key;
    struct evd_arm_name *names; /* of a renamed arm, the present one first */
    size_t count;
};

/** Wholly in the arena. */
struct evd_arm_identity evd_arm_identity_of(const struct evd_elements *elements, const struct evd_element *arm,
                                            struct evd_arena *arena, struct evd_arena *scratch);

struct evd_sorted_arms {
    struct evd_uuid_map by_key;
    const struct evd_analysis_plan *plan;
};

/** `sorting` is the plan's, or one that adds to it. Borrows both. */
struct evd_sorted_arms evd_sorted_arms_of(const struct evd_analysis_plan *plan, const struct evd_arm_sorting *sorting,
                                          struct evd_arena *arena);

/** NULL: nobody has sorted it. */
const struct evd_arm_assignment *evd_arm_assignment_of(const struct evd_sorted_arms *sorted, evd_uuid study,
                                                       struct evd_term name, const struct evd_arm_identity *arm);

/** Sets the dates of `next`: those of `stored`, and the present for each entry that is new or changed. */
void evd_plan_date_arms(struct evd_analysis_plan *next, const struct evd_analysis_plan *stored, int64_t now_ms,
                        struct evd_arena *arena);

#endif
