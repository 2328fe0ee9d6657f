/* The file of a load, as rows and columns. In a reference file that is not a table, tags stand in for columns. */
#ifndef EVIDENCED_SRC_COMMANDS_ADOPTION_SOURCE_H
#define EVIDENCED_SRC_COMMANDS_ADOPTION_SOURCE_H

#include "commands/adoption/adoption.h"
#include "commands/adoption/codes.h"
#include "commands/adoption/columns.h"
#include "commands/adoption/picks.h"
#include "commands/adoption/results.h"
#include "commands/bulk/file.h"
#include "commands/import/import_file.h"
#include "evidenced/domain/studies/external_options.h"
#include "evidenced/domain/studies/finder.h"
#include "evidenced/formats/tables/decimal_mark.h"

enum { EVD_LOAD_FINDER_ARENA = EVD_BULK_ROW_ARENA + 1 }; /* of call->parts */

/* The project's studies, which the first parts of the call read. */
struct evd_load_studies {
    struct evd_finder finder;
    evd_collection reading; /* 0: finished */
    evd_uuid after;
    int64_t count;
};

struct evd_load {
    struct evd_bulk_file file; /* first: the upload's hooks see only this */
    struct evd_load_columns columns;
    struct evd_load_studies studies;
    struct evd_picks picks;
    struct evd_load_results results;
    enum evd_decimal_mark mark; /* of the table, once `has_mark` */
    bool has_mark;
    struct evd_column_codes *codes; /* by column; may be NULL */
    struct evd_table_row row;       /* when importing: the latest row of the table */
    struct evd_import_file references;
    struct evd_external_value *values; /* of the current row */
    struct evd_external_options options;
    size_t joined_bytes; /* of the current chunk's rows with joined options */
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

/** Set `columns` from the table's header. */
void evd_load_assign_columns(struct evd_load *load);

/** Another reader of the file as a table, at its first row. NULL if the file is no such table. */
struct evd_table *evd_load_open_table_again(const struct evd_load *load);

/** Another reader of a reference file that is no table, or NULL. `columns` come from evd_load_columns_of_tags. */
struct evd_references *evd_load_open_tags_again(const struct evd_load *load, struct evd_load_columns columns);

/** The value of a mapped tag. Empty if the record lacks it. */
struct evd_text evd_load_tag_of(const struct evd_reference_row *record, struct evd_text tag);

/** The decimal mark that the table's answers to decimal questions show. The first call reads the whole table. */
enum evd_decimal_mark evd_load_decimal_mark(struct evd_load *load);

/**
 * Open the reference reader on a table. Without a title column it refuses unknown columns that hold phrases, so it is
 * told to ignore those that the load reads, or with `ignores_all` every one.
 */
bool evd_load_open_references(struct evd_load *load, bool ignores_all, struct evd_table_refusal *refusal);

/* load.c: what the load and its preview share. */

extern const struct evd_parameter evd_parameter_import_missing;

#define EVD_LOAD_COMMAND                                                                                               \
    .query = EVD_QUERY(&evd_parameter_dry_run, &evd_parameter_delimiter, &evd_parameter_encoding,                      \
                       &evd_parameter_sheet, &evd_parameter_header_row, &evd_parameter_map,                            \
                       &evd_parameter_load_column, &evd_parameter_load_member, &evd_parameter_load_reviewer,           \
                       &evd_parameter_load_coding, &evd_parameter_load_decision, &evd_parameter_import_missing,        \
                       &evd_parameter_source, &evd_parameter_skip_refused, &evd_parameter_add_similar,                 \
                       &evd_parameter_load_pick, &evd_parameter_load_answer, &evd_parameter_ask_doubts),               \
    .references = true, .takes_import_line = true, .body_limit_bytes = EVD_BULK_FILE_BYTES, .parse = evd_load_parse

/** Sets call->parts.state to the load. */
struct evd_outcome evd_load_parse(struct evd_call *call);

/** For a read step that has set `rules`: sets `form_version`, and clears `form` for the caller to read. */
void evd_load_form_choose(struct evd_load *load);

/** Refuses a stage or a form that cannot take the load. */
struct evd_outcome evd_load_refuse_stage(const struct evd_load *load);

/* studies.c */

/** Read some more of the project's studies. Fetches, and must precede the reading of definitions. `rules` may be NULL.
 */
void evd_load_studies_read(struct evd_call *call, const struct evd_stage_rules *rules,
                           struct evd_load_studies *studies);

/** What a row says about its study, for the finder. `cells` is NULL outside a table. Copies only the labels. */
struct evd_study evd_load_row_study(const struct evd_load *load, struct evd_study_row fields,
                                    const struct evd_table_cell *cells, struct evd_arena *arena);

/**
 * Find a row's study. A pick, which may be NULL, counts if it is a candidate. In a table with a reviewer column, later
 * rows with its Covidence number find the same study.
 */
struct evd_found evd_load_find_study(struct evd_load *load, const struct evd_study *row, const struct evd_pick *pick,
                                     struct evd_arena *scratch);

/* missing.c: the hooks for importing the studies that the project lacks. */
extern const struct evd_parameter evd_parameter_add_similar;
struct evd_outcome evd_load_missing_refuse(struct evd_call *call);
void evd_load_missing_derive(struct evd_call *call);

/* Hooks of the layout. */
bool evd_load_is_known(const void *context, struct evd_text name);
void evd_load_read_header(struct evd_call *call, struct evd_bulk_file *file);
void evd_load_reopen(struct evd_call *call, struct evd_bulk_file *file);
bool evd_load_read_row(struct evd_call *call, const struct evd_table_row *source, struct evd_bulk_row *row);
enum evd_table_next evd_load_next(struct evd_bulk_file *file, struct evd_table_row *row,
                                  struct evd_table_refusal *refusal);

#endif
