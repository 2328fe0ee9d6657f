/* Units of measurement, as opposed to the names of rating scales or arms. Pure. */
#ifndef EVIDENCED_SYNTHESIS_DOMAIN_RESULTS_PHYSICAL_UNIT_H
#define EVIDENCED_SYNTHESIS_DOMAIN_RESULTS_PHYSICAL_UNIT_H

#include "evidenced/base/text.h"

/** Is it a unit such as "weeks", "kg" or "mmol/l"? Ignores ASCII case. */
bool evd_unit_is_physical(struct evd_text unit);

#endif
