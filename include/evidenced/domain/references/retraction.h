/* Whether a reference says that its article was retracted. Pure. */
#ifndef EVIDENCED_DOMAIN_RETRACTION_H
#define EVIDENCED_DOMAIN_RETRACTION_H

#include "evidenced/records/dictionary.h"

/**
 * Does the title or a keyword of a study or citation have the mark of a publisher or database, such as "RETRACTED:"?
 * A notice of retraction counts too. The bare word does not: tendons retract.
 */
bool evd_reference_is_retracted(const struct evd_study_row *reference);

#endif
