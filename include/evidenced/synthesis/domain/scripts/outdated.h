/*
 * Whether a script's run is outdated. Pure.
 *
 * The daemon runs no script, and cannot know when one ran. So a run brings back a *copy* of the cells that it read, and
 * is outdated while today's input differs from that copy. Only the copy's columns count, so a correction of a column
 * that the script did not read outdates nothing, and correcting a number back makes the run current again.
 *
 * An input leaves out its empty columns, so a copy of all of it would miss the first answer in one of them. Each
 * input's file therefore ends with the empty column `all_columns`. A copy that has it is compared in today's columns
 * too.
 *
 * Rows belong to the study in their `study_id`. Cells compare as text, a column that today's input lacks is empty, and
 * the order of rows and columns means nothing. A new label counts as a change, because figures print labels.
 *
 *     copy                        today                       result
 *     Adams 2019   10   100       Adams 2019   20   100       changed: events from 10 to 20
 *     Brown 2021   20   100                                   deleted
 *                                 Chen 2022     5    50       added
 */
#ifndef EVIDENCED_SYNTHESIS_DOMAIN_SCRIPTS_OUTDATED_H
#define EVIDENCED_SYNTHESIS_DOMAIN_SCRIPTS_OUTDATED_H

#include "evidenced/base/uuid_map.h"
#include "evidenced/synthesis/domain/counts_themes_outside/views.h"
#include "evidenced/synthesis/domain/scripts/cell_table.h"

#define EVD_ALL_COLUMNS "all_columns"

enum { EVD_MOST_CHANGED_CELLS = 30 }; /* that one study's change lists */

struct evd_input_changes {
    struct evd_input_change *items; /* today's studies in their order, then the deleted ones */
    size_t count;
    evd_uuid digest; /* of those studies as they are today; nil without changes */
};

/** The columns that count, without `all_columns`. `today` may be NULL. In the arena; borrows the names. */
struct evd_texts evd_copy_columns(const struct evd_cell_table *copy, const struct evd_cell_table *today,
                                  struct evd_arena *arena);

/** Both tables must have `study_id` and `study`. In the arena; borrows the cells. */
struct evd_input_changes evd_copy_compare(const struct evd_cell_table *copy, const struct evd_cell_table *today,
                                          struct evd_arena *arena);

struct evd_run_studies {
    struct evd_run_study *items;
    size_t count;
};

/** The studies of an input or a copy, each with a digest of its rows. In the arena; borrows the labels. */
struct evd_run_studies evd_input_studies(const struct evd_cell_table *table, struct evd_arena *arena);

#endif
