/* Forms that take their studies from before the end of screening. Pure. */
#ifndef EVIDENCED_DOMAIN_BYPASS_H
#define EVIDENCED_DOMAIN_BYPASS_H

#include "evidenced/domain/stages/admission.h"

/**
 * The last profile of the screening that follows the stage's requirement, in the order of the PRISMA flow. Nil if none
 * follows, if that screening branches, or unless the stage has a form and no profile.
 */
evd_uuid evd_stage_bypassed_profile(const struct evd_stage_rules *rules);

#endif
