/* A result that another program computed from one of the exports. Pure. */
#ifndef EVIDENCED_SYNTHESIS_DOMAIN_COUNTS_THEMES_OUTSIDE_OUTSIDE_H
#define EVIDENCED_SYNTHESIS_DOMAIN_COUNTS_THEMES_OUTSIDE_OUTSIDE_H

#include "evidenced/synthesis/domain/checks/checks.h"
#include "evidenced/synthesis/domain/counts_themes_outside/network.h"
#include "evidenced/synthesis/domain/counts_themes_outside/set.h"

/** Pointers begin with `/definition/outside`. */
void evd_outside_check(const struct evd_outside_definition *definition, struct evd_errors *errors);

/** Has anybody entered a text, an estimate or a figure? */
bool evd_outside_is_entered(const struct evd_outside_definition *definition);

/** Is it an outside result that states more studies than it did in `stored`, which may be NULL? */
bool evd_outside_claims_more(const struct evd_synthesis_definition *definition, const struct evd_synthesis *stored);

/** Notes a stated number of studies above `included_count`. */
void evd_outside_claim_check(const struct evd_outside_definition *definition, int64_t included_count,
                             struct evd_errors *errors);

evd_uuid evd_outside_figure_id(evd_uuid project, struct evd_text bytes);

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

/** Adds a study's final answers, if it has any. */
void evd_outside_data_add_study(struct evd_outside_data *data, const struct evd_result_study *study,
                                struct evd_arena *scratch);

/**
 * Sets result->outside and the summary, in the arena. Give `data`, or else the problem.
 *
 * id_then    that the data have with the labels of the source's time; nil: their own
 */
void evd_outside_finish(struct evd_synthesis_result *result, const struct evd_outside_data *data, evd_uuid id_then,
                        const char *problem, struct evd_arena *arena);

/** The stated number of studies, or else that of the export. 0 if it is unknown, because the export has changed. */
int64_t evd_outside_study_count(const struct evd_synthesis_result *result);

/** A finding if it is outdated. */
void evd_outside_add_findings(const struct evd_synthesis_result *result, struct evd_checks *checks);

/* Why a sound figure is left out. */
#define EVD_FIGURES_ARE_FULL "A manuscript shows at most 24 MiB of uploaded figures."

#endif
