/* A member's to-do list. Pure. */
#ifndef EVIDENCED_DOMAIN_TODO_H
#define EVIDENCED_DOMAIN_TODO_H

#include "evidenced/domain/overview/overview.h"

/** How many of a step's studies wait for a completed stage to be reopened. */
int64_t evd_frozen_count(const struct evd_step_totals *totals, const struct evd_stage_rules *rules);

/**
 * Fill in `view->todo`: what the viewer can do now, in the order of the view's steps, and nothing twice.
 *
 * A finding is left out while a step lists the work that settles it. `view->findings_of_work` names those kinds, so
 * that other pages can count alike.
 */
void evd_todo_list(struct evd_overview *view, const struct evd_overview_facts *facts, struct evd_arena *arena);

/** Do findings of this kind stand for studies that await work? The steps count those in studies. */
bool evd_finding_is_of_work(struct evd_text kind);

/*
 * Totals name no studies, so they cannot show which work two overlapping stages share. A recount takes every study of
 * the project, and lists its work under the first step that has it.
 */
struct evd_todo_recount;

/** NULL if the view's list needs no recount. Borrows the view and the facts. */
struct evd_todo_recount *evd_todo_recount_begin(struct evd_overview *view, const struct evd_overview_facts *facts,
                                                struct evd_arena *arena);

/** Count one study. Keeps nothing of it, and nothing in `scratch`. */
void evd_todo_recount_add(struct evd_todo_recount *recount, const struct evd_study *study, struct evd_arena *scratch);

/** Correct the view's list. Call it once, and only after all studies were added. */
void evd_todo_recount_end(const struct evd_todo_recount *recount);

#endif
