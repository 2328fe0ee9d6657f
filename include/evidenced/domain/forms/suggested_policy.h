/* What a new version of a form should ask of those who completed the last one. Pure. */
#ifndef EVIDENCED_DOMAIN_SUGGESTED_POLICY_H
#define EVIDENCED_DOMAIN_SUGGESTED_POLICY_H

#include "evidenced/domain/forms/definition.h"

/**
 * Does `after` ask for anything that a form completed on `before` may lack? That is a question which is new, takes
 * another kind of answer, has become required or is shown to further studies; or a new listed outcome or subgroup.
 */
bool evd_form_has_additions(const struct evd_definition *before, const struct evd_definition *after);

/**
 * How completed forms should count. They need updating if required questions replace others that were more than
 * remarks, because the earlier answers are then of little use. Otherwise they keep counting.
 */
enum evd_completed_policy evd_form_suggested_policy(const struct evd_definition *before,
                                                    const struct evd_definition *after);

#endif
