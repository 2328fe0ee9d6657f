/*
 * Presents an outside result as a script's run. Pure.
 *
 * Such a result has one typed estimate and one figure, and only a digest of its data, so it cannot name the studies
 * that have changed. Its digests are stored, in it and in its ratings. They stay valid until a run replaces it.
 */
#ifndef EVIDENCED_SYNTHESIS_MIGRATIONS_READERS_OUTSIDE_RESULTS_H
#define EVIDENCED_SYNTHESIS_MIGRATIONS_READERS_OUTSIDE_RESULTS_H

#include "evidenced/synthesis/domain/counts_themes_outside/network.h"
#include "evidenced/synthesis/domain/counts_themes_outside/set.h"
#include "evidenced/synthesis/domain/scripts/values.h"

/** Pointers begin with `/definition/outside`. */
void evd_outside_check(const struct evd_outside_definition *definition, struct evd_errors *errors);

/** Is it an outside result that states more studies than it did in `stored`, which may be NULL? */
bool evd_outside_claims_more(const struct evd_synthesis_definition *definition, const struct evd_synthesis *stored);

/** Notes a stated number of studies above `included_count`. */
void evd_outside_claim_check(const struct evd_outside_definition *definition, int64_t included_count,
                             struct evd_errors *errors);

/* An export's data. Their digest is stored, so what goes into it must not change. Labels and order do not count. */

struct evd_outside_data evd_outside_data_of_network(const struct evd_network *network, struct evd_arena *scratch);

/* The labels of an earlier time. A zeroed one gives the present ones. */
struct evd_labels_then {
    const struct evd_glossary *glossary;
    int64_t at_ms;
};

struct evd_outside_data evd_outside_data_of_rows(const struct evd_pooling *pooling, struct evd_labels_then then,
                                                 struct evd_arena *scratch);

/** Without studies. Its id is not nil, and differs by `kind`. */
struct evd_outside_data evd_outside_data_empty(const char *kind);

/** The ids of the final answers of a study that has gold, in `arena`. */
struct evd_uuids evd_outside_facts_of(const struct evd_result_study *study, struct evd_arena *arena,
                                      struct evd_arena *scratch);
void evd_outside_data_add_study(struct evd_outside_data *data, struct evd_uuids facts);

/**
 * Sets result->outside, result->script without its inputs, and the summary, in the arena. Give `data`, or else the
 * problem.
 *
 * id_then    that the data have with the labels of the source's time; nil: their own
 */
void evd_outside_finish(struct evd_synthesis_result *result, const struct evd_outside_data *data, evd_uuid id_then,
                        const char *problem, struct evd_arena *arena);

/** With one input, and no run. In the arena; borrows the texts. */
struct evd_script_definition *evd_outside_as_script(const struct evd_outside_definition *definition,
                                                    struct evd_arena *arena);

/** The outside result's estimate, if it has one, as a value without a term. In the arena; borrows the texts. */
struct evd_run_values evd_outside_values(const struct evd_outside_definition *definition, struct evd_arena *arena);

/** What a row of the summary of findings shows of a finished result, and what its rating rests on. */
struct evd_rated_value evd_outside_rated_value(const struct evd_synthesis_result *result,
                                               const struct evd_grade_row *row, struct evd_arena *arena);

#endif
