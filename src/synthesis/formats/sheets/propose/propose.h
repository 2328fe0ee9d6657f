/*
 * From a table's headings and a person's answers to its recipes, and to the roles of its other columns.
 *
 * header.c finds the headings, columns.c gives each column a role, groups.c and blocks.c sort the columns by arm and by
 * outcome into drafts, and recipes.c writes those as recipes. A sheet that this misreads needs a recipe, not a further
 * rule for its headings.
 */
#ifndef SYNTHESIS_FORMATS_SHEETS_PROPOSE_PROPOSE_H
#define SYNTHESIS_FORMATS_SHEETS_PROPOSE_PROPOSE_H

#include "synthesis/formats/sheets/propose/heading.h"
#include "synthesis/formats/sheets/sheets.h"

/* The columns of one outcome, by group and role. */
struct evd_sheet_draft {
    struct evd_text outcome; /* empty: the row or the sheet names it */
    enum evd_score_type score;
    bool stands_apart; /* it has only an estimate, which the arms' numbers beside it cannot give */
    bool is_further;   /* see further_results.c */
    const struct evd_sheet_column *columns[EVD_SHEET_GROUPS + 1][EVD_COLUMN_ROLES];
};

/* stacked.c: adds the sheet, or each of its tables as a sheet. Returns how many of the spare columns that took. */
size_t evd_sheet_add_tables(struct evd_sheet_reader *reader, const struct evd_result_sheet *sheet,
                            size_t spare_columns);

/** Where tables repeat one header, make the first one's title a row of the data, as the later ones are. */
void evd_sheet_lower_title(struct evd_result_sheet *sheet, size_t first_header_row);

/* marks.c: needs the roles. Puts back the raised text that is no footnote mark, and lists the rest. */
void evd_sheet_settle_marks(struct evd_sheet_reader *reader, struct evd_result_sheet *sheet);

/* header.c */

/* Indexes of rows. */
struct evd_header_rows {
    size_t first, last;
};

/** False if no row looks like a header. */
bool evd_sheet_find_header(const struct evd_sheet_reader *reader, const struct evd_result_sheet *sheet,
                           struct evd_header_rows *ret_rows);

/** Set the columns, with their headings and shapes. A row must follow the header. `slots` is NULL, or by column. */
void evd_sheet_take_header(struct evd_sheet_reader *reader, struct evd_result_sheet *sheet, struct evd_header_rows rows,
                           const enum evd_column_role *slots);

/** The number of a row's cells that are known headings. */
size_t evd_sheet_count_headings(const struct evd_table_cell *cells, size_t count, struct evd_arena *arena);

/** Does the row have no data, and name a column of studies among its headings? */
bool evd_sheet_is_header(const struct evd_sheet_row *row, struct evd_arena *arena);

/** Does the row have a number or a judgement? */
bool evd_sheet_has_data(const struct evd_sheet_row *row);

/* columns.c */

/** The role that a column has by itself. */
enum evd_column_role evd_sheet_role_of(const struct evd_sheet_reader *reader, const struct evd_result_sheet *sheet,
                                       const struct evd_sheet_column *column);

/** A description without a heading or without cells is not read. */
void evd_sheet_ignore_spare_columns(const struct evd_sheet_reader *reader, struct evd_result_sheet *sheet);

void evd_sheet_assign_roles(struct evd_sheet_reader *reader, struct evd_result_sheet *sheet);

typedef bool evd_cell_test(const struct evd_sheet_reader *reader, struct evd_text text);

/** The number of the column's data cells that are not missing, and pass. */
size_t evd_sheet_count_cells(const struct evd_sheet_reader *reader, const struct evd_result_sheet *sheet,
                             const struct evd_sheet_column *column, evd_cell_test *test);

/* bias.c: gives the columns of judgements their roles. */
void evd_sheet_find_bias(struct evd_sheet_reader *reader, struct evd_result_sheet *sheet);

/* relations.c: gives a role to columns whose headings do not, from their neighbours and their numbers. */
void evd_sheet_relate_columns(struct evd_sheet_reader *reader, struct evd_result_sheet *sheet);

/** NAN unless the cell is one number. The column may be NULL. */
double evd_sheet_number_at(const struct evd_sheet_reader *reader, const struct evd_sheet_row *row,
                           const struct evd_sheet_column *column);

/** The meaning to propose for unnamed counts that never exceed the arm's size beside them. Otherwise empty. */
struct evd_text evd_sheet_propose_events(const struct evd_sheet_reader *reader, const struct evd_result_sheet *sheet,
                                         const struct evd_sheet_column *column);

/* rivals.c */

/** Asks which of two columns with one meaning is used, unless that makes no difference. */
bool evd_sheet_prefers_rival(struct evd_sheet_reader *reader, const struct evd_result_sheet *sheet,
                             const struct evd_sheet_column *used, const struct evd_sheet_column *rival);

/** Where a role such as the year takes one column and a person has chosen one, the others become characteristics. */
void evd_sheet_settle_chosen_columns(struct evd_sheet_reader *reader, struct evd_result_sheet *sheet);

/* blocks.c: sets the groups and drafts, and turns numbers that make no result into characteristics. */
void evd_sheet_group_columns(struct evd_sheet_reader *reader, struct evd_result_sheet *sheet);

/** Is it one column of numbers, with an interval or a standard error that raises no question? */
bool evd_sheet_estimate_is_whole(const struct evd_sheet_column *const columns[EVD_COLUMN_ROLES]);

/** The numbers of one arm alone suggest that the other arm's headings were not understood. */
void evd_sheet_ask_about_lone_arm(struct evd_sheet_reader *reader, const struct evd_result_sheet *sheet);

/* further_results.c: results that only the numbers show. Each adds a draft if it finds one. */

/** The whole sample's cases beside those of its parts. `draft` is as it was before it lost them. */
void evd_sheet_find_whole_sample(struct evd_sheet_reader *reader, struct evd_result_sheet *sheet,
                                 const struct evd_sheet_draft *draft);

/** Estimates that do not follow from the arms' numbers beside them. */
void evd_sheet_find_own_estimates(struct evd_sheet_reader *reader, struct evd_result_sheet *sheet, size_t draft);

/** In a sheet without other results: a proportion of a sample, or an SMD with both arms' sizes. */
void evd_sheet_find_sized_results(struct evd_sheet_reader *reader, struct evd_result_sheet *sheet);

/* groups.c */

/** Give the columns of numbers their arms, by their headings and then by a person's choices. */
void evd_sheet_find_groups(struct evd_sheet_reader *reader, struct evd_result_sheet *sheet);

/** The group with this key, which is added if it is new. 0 if there is no room. */
size_t evd_sheet_group(struct evd_result_sheet *sheet, struct evd_text key, struct evd_arena *arena);

/** The arms that have a value. With `like`, only values of that column's outcome count. */
size_t evd_sheet_count_groups_with_values(const struct evd_result_sheet *sheet, const struct evd_sheet_column *like);

/** Is it a count of events, a mean or a median? */
bool evd_holds_arm_value(enum evd_column_role role);

/** Can a number with this role complete that value, as an SD does a mean? */
bool evd_role_goes_with(enum evd_column_role role, enum evd_column_role value);

/* keys.c: asks about each list that stands beside the table, and ignores the columns of a key. */
void evd_sheet_leave_out_keys(struct evd_sheet_reader *reader, struct evd_result_sheet *sheet);

/* meanings.c */

/** What a person said that the column holds. No bytes if nothing. */
struct evd_text evd_sheet_chosen_meaning(const struct evd_sheet_reader *reader, const struct evd_result_sheet *sheet,
                                         const struct evd_sheet_column *column);

/** Give the columns the roles that a person chose. */
void evd_sheet_apply_choices(struct evd_sheet_reader *reader, struct evd_result_sheet *sheet);

/** Add the columns to the view, with a question for each that an answer can change. Sets what apply/ may propose. */
void evd_sheet_describe(struct evd_sheet_reader *reader, struct evd_result_sheet *sheet,
                        struct evd_imported_table *view);

/* recipes.c */

/** Proposes a recipe for each draft. A table without results gets a recipe without numbers. */
struct evd_recipes evd_sheet_propose_recipes(struct evd_sheet_reader *reader, const struct evd_result_sheet *sheet);

/** After all tables: keeps apart the outcomes that only their sheets tell apart, and asks if there are several. */
void evd_sheet_finish_proposals(struct evd_sheet_reader *reader);

/** Does the text name a type of estimate? */
bool evd_sheet_is_measure(struct evd_text text, struct evd_arena *arena);

/** Add to the map of a column of measures the values that name one in other words, such as "Odds ratio". */
void evd_sheet_map_measures(struct evd_sheet_reader *reader, const struct evd_result_sheet *sheet,
                            struct evd_recipe_part *part);

/* sent.c: the tables and the other columns of recipes that were sent. */

/** Start a table wherever a recipe starts below a further row of headings. Refuses a recipe that has no rows. */
void evd_sheet_split_for_recipes(struct evd_sheet_reader *reader);

/** The recipes of the request that read some of this table's rows. */
struct evd_recipes evd_sheet_sent_recipes(struct evd_sheet_reader *reader, const struct evd_result_sheet *sheet);

/** Take the header above the recipes' rows, and give the columns their roles. */
void evd_sheet_lay_out_for(struct evd_sheet_reader *reader, struct evd_result_sheet *sheet, struct evd_recipes recipes);

/** Would the headings propose a result? Changes and lists nothing. */
bool evd_sheet_seems_to_have_results(struct evd_sheet_reader *reader, const struct evd_result_sheet *sheet,
                                     struct evd_header_rows header);

/* made_for.c: asks if the recipe was made for other headings or rows. Otherwise it remembers these. */
void evd_sheet_check_made_for(struct evd_sheet_reader *reader, const struct evd_result_sheet *sheet,
                              struct evd_recipe *recipe);

/* differences.c: after a sheet's rows. Adds its differences to the review, and raises the doubts about them. */
void evd_sheet_find_differences(struct evd_sheet_reader *reader, struct evd_result_sheet *sheet);

/* likely_role.c: the answer to propose for a column that is filed as a description. "": a person must choose. */
const char *evd_sheet_propose_role(const struct evd_result_sheet *sheet, const struct evd_sheet_column *column,
                                   bool differs, bool tells_rows_apart);

#endif
