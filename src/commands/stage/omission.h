/* The record of when a project's results began to omit the studies that the flow excludes. */
#ifndef COMMANDS_STAGE_OMISSION_H
#define COMMANDS_STAGE_OMISSION_H

#include "evidenced/records/dictionary.h"

struct evd_call;

/**
 * Put the present time on a mutable stage, unless it has one. Before the upgrade is activated it records nothing,
 * because the last release may still serve those studies.
 */
void evd_stage_omit_excluded(const struct evd_call *call, struct evd_stage *stage);

#endif
