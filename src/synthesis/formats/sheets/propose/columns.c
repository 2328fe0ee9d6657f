/* Gives each column a role, from its heading and from what its cells look like. */
#include "synthesis/formats/sheets/propose/propose.h"

enum { LONGEST_ARM_BYTES = 80 };

size_t evd_sheet_count_cells(const struct evd_sheet_reader *reader, const struct evd_result_sheet *sheet,
                             const struct evd_sheet_column *column, evd_cell_test *test) {
    size_t count = 0;
    for (size_t at = sheet->first_data_row; at < sheet->row_count; at++) {
        const struct evd_text text = evd_sheet_text(&sheet->rows[at], column);
        const bool is_name = column->heading->role == EVD_HOLDS_STUDY && evd_sheet_cell_may_be_name(text);
        count += sheet->rows[at].filled > 1 && (is_name || !evd_sheet_cell_is_missing(text)) && test(reader, text);
    }
    return count;
}

#define CELL_TEST(name, condition)                                                                                     \
    static bool name(const struct evd_sheet_reader *reader, struct evd_text text) {                                    \
        (void)reader;                                                                                                  \
        return (condition);                                                                                            \
    }

CELL_TEST(is_design, evd_sheet_is_trial_design(text))
CELL_TEST(is_boolean, is_listed(text, "yes|no|y|n|true|false|1|0"))
CELL_TEST(is_direction, is_listed(text, "lower|higher|lower is better|higher is better"))
CELL_TEST(is_score, is_listed(text, "final|change|final score|change from baseline"))
CELL_TEST(is_measure, evd_sheet_is_measure(text, reader->arena))
CELL_TEST(is_format,
          is_listed(text, "events|meanSd|meanSe|meanCi|median|rate|estimate|proportion|incidence|correlation|"
                          "diagnostic"))
CELL_TEST(is_short, text.size_bytes <= LONGEST_ARM_BYTES)
CELL_TEST(is_fractional, evd_decimal_mark_shown(text) != EVD_MARK_UNKNOWN || begins(text, "-"))
CELL_TEST(has_year, span_digits(tail(text, find_any(text, "12"))) == 4)
CELL_TEST(is_any, text.size_bytes > 0)

static bool has(const struct evd_sheet_column *column, enum evd_column_role role) {
    return (column->heading->numbers & EVD_COLUMN_BIT(role)) != 0;
}

static enum evd_column_role first_named(const struct evd_sheet_column *column, const enum evd_column_role *roles) {
    while (*roles != 0 && !has(column, *roles))
        roles++;
    return *roles;
}

#define FIRST_NAMED(column, ...) first_named((column), (const enum evd_column_role[]){__VA_ARGS__, 0})

static enum evd_column_role role_of_single_numbers(const struct evd_sheet_column *column) {
    enum evd_column_role limit = FIRST_NAMED(column, EVD_HOLDS_LOWER, EVD_HOLDS_UPPER);
    bool is_lower = limit == EVD_HOLDS_LOWER;
    if (limit != 0 && has(column, EVD_HOLDS_QUARTILES)) return is_lower ? EVD_HOLDS_Q1 : EVD_HOLDS_Q3;
    if (limit != 0 && has(column, EVD_HOLDS_RANGE)) return is_lower ? EVD_HOLDS_MINIMUM : EVD_HOLDS_MAXIMUM;
    if (has(column, EVD_HOLDS_SD) && has(column, EVD_HOLDS_SE)) return EVD_HOLDS_SPREAD;
    enum evd_column_role role = FIRST_NAMED(column, EVD_HOLDS_SD, EVD_HOLDS_SE, EVD_HOLDS_VARIANCE, EVD_HOLDS_SPREAD);
    if (role != 0) return role;
    /* "Low dose mean" is a mean, and "Mean lower CI" a limit. */
    bool names_arm_number = FIRST_NAMED(column, EVD_HOLDS_MEAN, EVD_HOLDS_EVENTS, EVD_HOLDS_PARTICIPANTS) != 0;
    if (limit != 0 && (!names_arm_number || column->heading->rest.size_bytes == 0)) return limit;
    if (column->heading->is_percent && !has(column, EVD_HOLDS_INTERVAL) && !has(column, EVD_HOLDS_MEAN)) return 0;
    return FIRST_NAMED(column, EVD_HOLDS_Q1, EVD_HOLDS_Q3, EVD_HOLDS_MINIMUM, EVD_HOLDS_MAXIMUM,
                       EVD_HOLDS_TRUE_POSITIVES, EVD_HOLDS_FALSE_POSITIVES, EVD_HOLDS_FALSE_NEGATIVES,
                       EVD_HOLDS_TRUE_NEGATIVES, EVD_HOLDS_MEDIAN, EVD_HOLDS_MEAN, EVD_HOLDS_ESTIMATE,
                       EVD_HOLDS_PERSON_TIME, EVD_HOLDS_NON_EVENTS, EVD_HOLDS_EVENTS, EVD_HOLDS_CORRELATION,
                       EVD_HOLDS_PARTICIPANTS);
}

static enum evd_column_role number_role(const struct evd_sheet_column *column) {
    enum evd_column_role value = FIRST_NAMED(column, EVD_HOLDS_MEDIAN, EVD_HOLDS_MEAN, EVD_HOLDS_ESTIMATE);
    bool is_count = FIRST_NAMED(column, EVD_HOLDS_EVENTS, EVD_HOLDS_PARTICIPANTS) != 0;
    switch (column->shape) {
    case EVD_SHAPE_MISSING:
    case EVD_SHAPE_NUMBER: return role_of_single_numbers(column);
    case EVD_SHAPE_TEXT: /* a few rows may all be mistyped */
        return column->heading->rest.size_bytes == 0 && column->filled > column->shapes[EVD_SHAPE_TEXT]
                   ? role_of_single_numbers(column)
                   : 0;
    case EVD_SHAPE_FRACTION:
    case EVD_SHAPE_WITH_PERCENT: return EVD_HOLDS_EVENTS;
    case EVD_SHAPE_WITH_SPREAD:
        if (value != 0) return value;
        return is_count && (column->heading->is_percent || has(column, EVD_HOLDS_EVENTS)) ? EVD_HOLDS_EVENTS
                                                                                          : EVD_HOLDS_MEAN;
    case EVD_SHAPE_WITH_INTERVAL:
        if (value != 0) return value;
        return column->heading->side == EVD_SIDE_NONE ? EVD_HOLDS_ESTIMATE : EVD_HOLDS_MEAN;
    case EVD_SHAPE_INTERVAL: return FIRST_NAMED(column, EVD_HOLDS_QUARTILES, EVD_HOLDS_RANGE, EVD_HOLDS_INTERVAL);
    }
    return 0;
}

/* A heading such as "Design" or "Score" has its role only if the cells hold that role's words. */
static enum evd_column_role named_role(const struct evd_sheet_reader *reader, const struct evd_result_sheet *sheet,
                                       const struct evd_sheet_column *column) {
    static evd_cell_test *const tests[EVD_COLUMN_ROLES] = {[EVD_HOLDS_DESIGN] = is_design,
                                                           [EVD_HOLDS_DIRECTION] = is_direction,
                                                           [EVD_HOLDS_SCORE] = is_score,
                                                           [EVD_HOLDS_IS_CONTROL] = is_boolean};
    enum evd_column_role role = column->heading->role;
    if (role == EVD_HOLDS_MEASURE)
        return 2 * evd_sheet_count_cells(reader, sheet, column, is_measure) > column->filled ? role : 0;
    if (role == EVD_HOLDS_YEAR)
        return 2 * evd_sheet_count_cells(reader, sheet, column, has_year) > column->filled ? role : 0;
    if (role == EVD_HOLDS_ADJUSTED_FOR)
        return reader->file->takes_covariates && column->shape == EVD_SHAPE_TEXT &&
                       evd_sheet_count_cells(reader, sheet, column, is_boolean) < column->filled
                   ? role
                   : 0;
    if (role == EVD_HOLDS_IGNORE && equals(column->name, "resultArm")) return EVD_HOLDS_ARM;
    evd_cell_test *test = role == EVD_HOLDS_IGNORE ? is_format : tests[role];
    return test == NULL || evd_sheet_count_cells(reader, sheet, column, test) >= column->filled ? role : 0;
}

enum evd_column_role evd_sheet_role_of(const struct evd_sheet_reader *reader, const struct evd_result_sheet *sheet,
                                       const struct evd_sheet_column *column) {
    const struct evd_heading *heading = column->heading;
    if (column->filled == 0 && heading->numbers == 0) return EVD_HOLDS_IGNORE;
    if (heading->role == EVD_HOLDS_OUTCOME && column->shape == EVD_SHAPE_NUMBER) return EVD_HOLDS_CHARACTERISTIC;
    if (heading->role != 0 && (heading->role != EVD_HOLDS_OUTCOME || column->shape == EVD_SHAPE_TEXT))
        return named_role(reader, sheet, column);
    if (heading->describes_sample) return EVD_HOLDS_CHARACTERISTIC;
    if (heading->names_arm && heading->numbers == 0 && heading->rest.size_bytes == 0 && !heading->is_percent &&
        column->shape <= EVD_SHAPE_NUMBER) {
        if (heading->side == EVD_SIDE_CONTROL &&
            evd_sheet_count_cells(reader, sheet, column, is_boolean) >= column->filled)
            return EVD_HOLDS_IS_CONTROL;
        return evd_sheet_count_cells(reader, sheet, column, is_short) >= column->filled ? EVD_HOLDS_ARM
                                                                                        : EVD_HOLDS_CHARACTERISTIC;
    }
    enum evd_column_role role = number_role(column);
    /* In tables for network meta-analysis, r is the number of responders. `n_corr` is a corrected size. */
    if (role == EVD_HOLDS_CORRELATION && evd_sheet_count_cells(reader, sheet, column, is_fractional) == 0)
        return has(column, EVD_HOLDS_PARTICIPANTS) ? EVD_HOLDS_PARTICIPANTS : EVD_HOLDS_EVENTS;
    return role;
}

/* Counts the column's cells that are not empty, including NR and the like. */
static size_t count_written(const struct evd_result_sheet *sheet, const struct evd_sheet_column *column) {
    size_t count = 0;
    for (size_t at = sheet->first_data_row; at < sheet->row_count; at++)
        count += sheet->rows[at].filled > 1 && evd_sheet_text(&sheet->rows[at], column).size_bytes > 0;
    return count;
}

static bool is_vague(const struct evd_sheet_column *column) {
    return is_listed(column->name, "source|name|label|reference|ref|citation|id|article|paper");
}

static bool is_dated(const struct evd_sheet_reader *reader, const struct evd_result_sheet *sheet,
                     const struct evd_sheet_column *column) {
    return 2 * evd_sheet_count_cells(reader, sheet, column, has_year) > column->filled;
}

/* Higher for a column that is likelier to hold "Lund 2020". 0 for running numbers. */
static int naming_rank(const struct evd_sheet_reader *reader, const struct evd_result_sheet *sheet,
                       const struct evd_sheet_column *column) {
    if (column->shape != EVD_SHAPE_TEXT) return 0;
    bool is_brief = evd_sheet_count_cells(reader, sheet, column, is_short) >= column->filled;
    bool has_gaps = evd_sheet_count_cells(reader, sheet, column, is_any) < count_written(sheet, column);
    return 1 + !is_vague(column) + 2 * is_dated(reader, sheet, column) + 4 * (is_brief && !has_gaps);
}

/* Of several columns such as "ID", "Study" and "Source", one names the study. Authors and a year may do that better. */
static void choose_study(const struct evd_sheet_reader *reader, struct evd_result_sheet *sheet) {
    struct evd_sheet_column *best = NULL, *end = sheet->columns + sheet->column_count;
    int best_rank = -1;
    bool has_author = false, has_title = false;
    for (struct evd_sheet_column *column = sheet->columns; column < end; column++) {
        has_author |= column->role == EVD_HOLDS_AUTHOR;
        has_title |= column->role == EVD_HOLDS_TITLE;
        if (column->role != EVD_HOLDS_STUDY) continue;
        int rank = naming_rank(reader, sheet, column);
        column->role = EVD_HOLDS_CHARACTERISTIC;
        if (rank <= best_rank) continue;
        best = column;
        best_rank = rank;
    }
    enum { PLAIN_NAME = 6 };
    if (has_author && best_rank < PLAIN_NAME) return;
    /* A first column with years names the studies better than a later "Source" without them, such as "Fig. 3". */
    struct evd_sheet_column *first = sheet->columns;
    if (best_rank > 0 && is_vague(best) && !is_dated(reader, sheet, best) && first->role == EVD_HOLDS_CHARACTERISTIC &&
        first->shape == EVD_SHAPE_TEXT && is_dated(reader, sheet, first))
        best = first;
    for (struct evd_sheet_column *column = sheet->columns; column < end && best_rank <= 0 && !has_title; column++) {
        bool is_unnamed = column->index == 0 && column->name.size_bytes == 0; /* R's row names */
        if (column->role != EVD_HOLDS_CHARACTERISTIC || column->shape != EVD_SHAPE_TEXT) continue;
        if (!is_unnamed && !is_dated(reader, sheet, column) && (best != NULL || column->index > 0)) continue;
        best = column;
        break;
    }
    if (best != NULL) best->role = EVD_HOLDS_STUDY;
}

void evd_sheet_ignore_spare_columns(const struct evd_sheet_reader *reader, struct evd_result_sheet *sheet) {
    bool is_template = false; /* with the columns that the outcomes template has */
    EACH_COLUMN(column, sheet)
    is_template |= column->role == EVD_HOLDS_IGNORE && column->heading->role == EVD_HOLDS_IGNORE;
    EACH_COLUMN(column, sheet) {
        bool is_spare = column->name.size_bytes == 0 || (is_template && equals(column->name, "result"));
        if (column->role == EVD_HOLDS_CHARACTERISTIC &&
            (is_spare || evd_sheet_count_cells(reader, sheet, column, is_any) == 0))
            column->role = EVD_HOLDS_IGNORE;
    }
}

/* People hide what they have withdrawn, but also what is only in the way. */
static void ask_about_hidden(struct evd_sheet_reader *reader, struct evd_result_sheet *sheet) {
    static struct evd_imported_option options[] = {OPTION("keep", "Read them like the others"),
                                                   OPTION("skip", "Leave them out")};
    const struct evd_sheet_column *first = NULL;
    EACH_COLUMN(column, sheet)
    if (first == NULL && column->is_hidden && evd_holds_value(column->role) && column->filled > 0 &&
        evd_sheet_chosen_meaning(reader, sheet, column).size_bytes == 0)
        first = column;
    if (first == NULL) return;
    const struct evd_imported_question question = {.id = evd_sheet_question_id(reader, "hiddenColumns", sheet->name),
                                                   DOUBT(options, 0)};
    const struct evd_text answer =
        evd_sheet_ask_at(reader, sheet, NULL, first, question, " is hidden. Do hidden columns of numbers count?");
    if (!equals(answer, "skip")) return;
    EACH_COLUMN(column, sheet) {
        if (!column->is_hidden || !evd_holds_number(column->role)) continue;
        column->role = EVD_HOLDS_IGNORE;
        evd_sheet_omit_column(reader, sheet, column, EVD_TEXT("The column is hidden."));
    }
}

void evd_sheet_assign_roles(struct evd_sheet_reader *reader, struct evd_result_sheet *sheet) {
    EACH_COLUMN(column, sheet)
    column->role = evd_sheet_role_of(reader, sheet, column);
    evd_sheet_find_bias(reader, sheet);
    evd_sheet_leave_out_keys(reader, sheet);
    choose_study(reader, sheet);
    evd_sheet_relate_columns(reader, sheet);
    ask_about_hidden(reader, sheet);
    evd_sheet_ignore_spare_columns(reader, sheet);
}
