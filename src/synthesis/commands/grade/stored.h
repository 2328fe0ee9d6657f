/* What the commands on tables and ratings share. Each writes the next version of the project's set of tables. */
#ifndef SYNTHESIS_COMMANDS_GRADE_STORED_H
#define SYNTHESIS_COMMANDS_GRADE_STORED_H

#include "commands/support.h"
#include "evidenced/synthesis/domain/grade/tables.h"
#include "evidenced/workflow/definition.h"

#define EVD_GRADE_COMMAND(id, command_name, subpath) EVD_ANALYST_COMMAND(id, command_name, "/grade-tables" subpath)

struct evd_grade_stored {
    const struct evd_grade_head *head;
    const struct evd_grade_set *set;     /* NULL: it is damaged */
    const struct evd_grade_table *table; /* the one in the path, or NULL */
};

/** Fetches. */
void evd_grade_stored_read(struct evd_call *call, struct evd_grade_stored *stored);

/** StoreCorrupt; NotFound for the table in the path. */
struct evd_outcome evd_grade_stored_refuse(const struct evd_grade_stored *stored, bool needs_table);

/** SizeLimitExceeded if the set cannot take `next` in place of the table in the path, or else as a new one. */
struct evd_outcome evd_grade_size_refuse(struct evd_call *call, const struct evd_grade_stored *stored,
                                         const struct evd_grade_table *next);

/** Write that set, and a receipt with the table's id and `version`. A NULL `next` deletes the table. */
void evd_grade_stored_write(struct evd_call *call, const struct evd_grade_stored *stored,
                            const struct evd_grade_table *next, int64_t version);

#endif
