/* The kind of treatment that an arm's name gives. Pure. tests/fixtures/arm-names.tsv has examples.
 */
#ifndef EVIDENCED_SYNTHESIS_DOMAIN_RESULTS_ARM_NAME_H
#define EVIDENCED_SYNTHESIS_DOMAIN_RESULTS_ARM_NAME_H

#include "evidenced/base/text.h"

/** "Drug (4 mg)" and "Drug, high dose" give "Drug", in the arena. The name itself if nothing would be left. */
struct evd_text evd_arm_without_dose(struct evd_text name, struct evd_arena *arena);

#endif
