/*
 * Lining up the candidates' unit instances. Pure.
 *
 * An instance's id is replaced by one derived from its parent, its name (NFC, case-folded, trimmed) and, for a row of
 * results, its arm. Where a candidate has several such namesakes, they are matched by their time point and what they
 * refer to, and then by their other answers. The reviewers' own ids decide nothing. Instances that pick one
 * outcome take one name first, so a rename between two reviewers does not part them. So do the arms that the
 * comparison's lineup joins (arm_lineup.h).
 */
#ifndef EVIDENCED_SRC_DOMAIN_ALIGNMENT_H
#define EVIDENCED_SRC_DOMAIN_ALIGNMENT_H

#include "evidenced/domain/reconciliation/comparison.h"

/** The name in NFC and case-folded, in the arena. */
struct evd_text evd_name_folded(struct evd_text name, struct evd_arena *arena);

/* The resolution's unpairings apply to the matched ids, and its pairs after them. */
enum evd_placement_step { EVD_STEP_MATCHED, EVD_STEP_SEPARATED, EVD_STEP_PAIRED, EVD_PLACEMENT_STEPS };

/* What a reviewer entered for an arm. */
struct evd_entered_arm {
    evd_uuid author;
    evd_uuid list;               /* the context of the list that it is in, under the shared ids */
    struct evd_text folded_name; /* her own, whatever it lines up with */
    bool is_control;
};

/* One candidate's instance. */
struct evd_placement {
    evd_uuid origin;
    struct evd_text label;
    evd_uuid ids[EVD_PLACEMENT_STEPS]; /* after each step */
    const struct evd_entered_arm *arm; /* NULL for any other instance */
};

/** Identifies a reviewer's instance in all versions of their session. */
evd_uuid evd_instance_origin(evd_uuid author, struct evd_text element);

struct evd_alignment {
    struct evd_answer **answers; /* by candidate, with options mapped and under the shared ids */
    struct evd_placement *placements;
    size_t placement_count;
    struct evd_uuid_map by_origin;
    bool *valid_pairs, *valid_unpairings; /* by entry of the resolution */
};

const struct evd_alignment *evd_align(const struct evd_comparison *comparison, const struct evd_resolution *resolution,
                                      struct evd_arena *arena);

#endif
