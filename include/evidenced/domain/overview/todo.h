/* A member's to-do list. Pure. */
#ifndef EVIDENCED_DOMAIN_TODO_H
#define EVIDENCED_DOMAIN_TODO_H

#include "evidenced/domain/overview/overview.h"

/** How many of the reviewer's forms in the stage hold a slot without counting, or owe additions. */
int64_t evd_held_form_count(const struct evd_reviewer_totals *reviewer, const struct evd_stage_rules *rules);

/**
 * Fill in `view->todo`: what the viewer can do now, in the order of the view's steps, and nothing twice.
 *
 * Beyond her own forms it shows only what the steps show, so it is blinded as they are. A finding is left out while a
 * step lists the work that settles it.
 */
void evd_todo_list(struct evd_overview *view, const struct evd_overview_facts *facts, struct evd_arena *arena);

#endif
