/* The measure that a definition asks for. Pure. */
#ifndef EVIDENCED_DOMAIN_ANALYSIS_METHOD_H
#define EVIDENCED_DOMAIN_ANALYSIS_METHOD_H

#include "evidenced/domain/analysis/meta.h"

struct evd_analysis_definition;

/** Its `measure`, or the variant that a flag such as `peto` selects. */
enum evd_meta_measure evd_analysis_measure(const struct evd_analysis_definition *definition);

#endif
