/* A study that closed screening set aside is screened after all when other methods find it again. Pure. */
#ifndef EVIDENCED_DOMAIN_SET_ASIDE_H
#define EVIDENCED_DOMAIN_SET_ASIDE_H

#include "evidenced/domain/stages/position.h"

/** In any stage. */
bool evd_study_is_set_aside(const struct evd_workflow *workflow, const struct evd_study *study,
                            struct evd_arena *arena);

/** Gives the study a Pending outcome wherever it is set aside, so that its screening counts as begun. */
void evd_study_return_to_screening(const struct evd_workflow *workflow, struct evd_study *study,
                                   struct evd_arena *arena);

#endif
