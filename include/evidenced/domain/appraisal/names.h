/* The outcomes that a study's judgements name. Pure. */
#ifndef EVIDENCED_DOMAIN_APPRAISAL_NAMES_H
#define EVIDENCED_DOMAIN_APPRAISAL_NAMES_H

#include "evidenced/domain/analysis/outcome_history.h"
#include "evidenced/domain/results/bias_table.h"

/** Gives each typed name the present name of the outcome that had it then, and sorts the rows again. Call it once. */
void evd_bias_rows_rename(struct evd_bias_row *rows, size_t count, const struct evd_outcome_history *history,
                          int64_t gold_ms, struct evd_arena *arena);

#endif
