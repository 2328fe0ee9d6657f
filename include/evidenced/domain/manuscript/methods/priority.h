/* The methods of priority screening. Pure. */
#ifndef EVIDENCED_DOMAIN_MANUSCRIPT_METHODS_PRIORITY_H
#define EVIDENCED_DOMAIN_MANUSCRIPT_METHODS_PRIORITY_H

#include "evidenced/domain/manuscript/builder.h"
#include "evidenced/domain/screening/stopping.h"

/**
 * Adds to a paragraph: the order, how screening ended, and gaps for what has changed since.
 * Nothing if no study was drawn by priority and none was set aside.
 */
void evd_methods_add_priority(const struct evd_stopping_report *report, struct evd_builder *builder);

/** The same as plain text in the arena, with the gaps in square brackets. No bytes if there is nothing to say. */
struct evd_text evd_stopping_methods(const struct evd_stopping_report *report, struct evd_arena *arena);

/** The same from a stored ranking, which may not have seen the latest closing or reopening yet. */
struct evd_text evd_ranking_methods(const struct evd_stage_rules *rules, const struct evd_ranking *ranking,
                                    struct evd_arena *arena);

#endif
