/*
 * The measure and the model that a definition asks for. Pure.
 *
 * A released enum cannot gain values, so a definition selects newer measures and models by flags: `peto`,
 * `ratioOfMeans`, `singleMean`, `mantelHaenszelRandom`, `threeLevel` and `glmm`. They are translated here.
 */
#ifndef EVIDENCED_SYNTHESIS_DOMAIN_ANALYSIS_METHOD_H
#define EVIDENCED_SYNTHESIS_DOMAIN_ANALYSIS_METHOD_H

#include "evidenced/synthesis/domain/analysis/meta.h"

/** Never NULL. A measure that this version does not know gives the table's first row. */
const struct evd_meta_measure_info *evd_analysis_measure(const struct evd_analysis_definition *definition);

/** The same without the flags, for a definition in which they may contradict `measure`. */
const struct evd_meta_measure_info *evd_analysis_base_measure(const struct evd_analysis_definition *definition);

/** The model to fit. */
enum evd_meta_model evd_analysis_model(const struct evd_analysis_definition *definition);

/** Does each outcome, time, scale, treated arm and described result have a row of its own? */
static inline bool evd_analysis_has_row_per_result(const struct evd_analysis_definition *definition) {
    return definition->three_level && (definition->results_apart || definition->row_correlation.size_bytes > 0);
}

/** The definition's pooling_model, or the default that its flags imply. */
int evd_analysis_base_model(const struct evd_analysis_definition *definition);

#endif
