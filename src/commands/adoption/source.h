/* The file of a load, as rows and columns. In a reference file that is not a table, tags stand in for columns. */
#ifndef EVIDENCED_SRC_COMMANDS_ADOPTION_SOURCE_H
#define EVIDENCED_SRC_COMMANDS_ADOPTION_SOURCE_H

#include "commands/adoption/adoption.h"
#include "commands/adoption/columns.h"
#include "commands/bulk/file.h"
#include "commands/import/import_file.h"

struct evd_load {
    struct evd_bulk_file file; /* first: the upload's hooks see only this */
    struct evd_load_columns columns;
    struct evd_import_file references;
    struct evd_external_value *values; /* of the current row */
    struct evd_call *call;
    evd_uuid form_version;                     /* the same for all parts */
    bool has_noted_votes, has_work;            /* has_work: a row has a decision, an answer or a problem */
    bool has_other_notes;                      /* from Rayyan or ASReview, so Covidence's are from an earlier review */
    int64_t covidence_rows, first_row_without; /* of the rows with and without Covidence's exclusion reason */
    /* Without a table: the current record's cells, and the mapped tags that have had a value. */
    struct evd_table_cell cells[EVD_LIMIT_STUDY_LABELS + 1];
    bool has_tag[EVD_LIMIT_STUDY_LABELS];
    /* Of the current attempt. */
    const struct evd_stage_rules *rules;
    const struct evd_definition *form;
};

/* Hooks of the layout. */
bool evd_load_is_known(const void *context, struct evd_text name);
void evd_load_read_header(struct evd_call *call, struct evd_bulk_file *file);
void evd_load_reopen(struct evd_call *call, struct evd_bulk_file *file);
enum evd_table_next evd_load_next(struct evd_bulk_file *file, struct evd_table_row *row,
                                  struct evd_table_refusal *refusal);

#endif
