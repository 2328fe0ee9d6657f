/* Errors of earlier releases that a saved version keeps, because its bytes never change. Pure. */
#ifndef EVIDENCED_SYNTHESIS_MIGRATIONS_READERS_RELEASE_ERRORS_H
#define EVIDENCED_SYNTHESIS_MIGRATIONS_READERS_RELEASE_ERRORS_H

#include "evidenced/synthesis/domain/versions/views.h"

/** Did release 0.6 save a hazard ratio in it? That release took "higher is better" for survival to mean the ratio. */
bool evd_version_may_reverse_hazards(const struct evd_version_content *content);

#endif
