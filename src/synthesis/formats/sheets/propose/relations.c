/* Roles that no heading names: a mean before its SD, the limits around an estimate, and Fisher's z. */
#include "synthesis/formats/sheets/propose/propose.h"

#include <math.h>

enum { SAMPLED_ROWS = 200, FEWEST_ROWS = 2, FARTHEST_LIMIT = 6 };

/* The file's decimal mark is not known yet. */
double evd_sheet_number_at(const struct evd_sheet_reader *reader, const struct evd_sheet_row *row,
                           const struct evd_sheet_column *column) {
    const struct evd_arena_mark mark = evd_arena_mark(reader->arena);
    struct evd_text text = evd_sheet_text(row, column);
    if (evd_decimal_mark_in_doubt(text) == EVD_MARK_COMMA) text = evd_decimal_mark_resolve(text, true, reader->arena);
    const double number = evd_sheet_double(evd_sheet_plain_number(reader, text));
    evd_arena_rewind(reader->arena, mark);
    return number;
}

typedef bool relation(double first, double second, double third);

/* In nine of ten rows that have all the numbers, which allows for a slip. */
static bool holds(const struct evd_sheet_reader *reader, const struct evd_result_sheet *sheet, relation *test,
                  const struct evd_sheet_column *const columns[3]) {
    size_t count = 0, passed = 0;
    for (size_t at = sheet->first_data_row; at < sheet->row_count && at < sheet->first_data_row + SAMPLED_ROWS; at++) {
        double numbers[3];
        for (size_t i = 0; i < 3; i++)
            numbers[i] = evd_sheet_number_at(reader, &sheet->rows[at], columns[i]);
        if (isnan(numbers[0] + numbers[1] + numbers[2])) continue;
        count++;
        passed += test(numbers[0], numbers[1], numbers[2]);
    }
    return count >= FEWEST_ROWS && 10 * passed >= 9 * count;
}

static bool is_centred(double value, double lower, double upper) {
    return fabs((lower + upper) / 2 - value) <= 0.06 * (upper - lower);
}

static bool is_interval(double value, double lower, double upper) {
    return lower < value && value < upper &&
           (is_centred(value, lower, upper) || (lower > 0 && is_centred(log(value), log(lower), log(upper))));
}

static bool has_role(const struct evd_result_sheet *sheet, enum evd_column_role role) {
    EACH_COLUMN(column, sheet)
    if (column->role == role) return true;
    return false;
}

static bool is_unnamed_number(const struct evd_sheet_column *column) {
    const bool is_spare = column->role == EVD_HOLDS_CHARACTERISTIC || column->role == EVD_HOLDS_ARM;
    return is_spare && column->shape == EVD_SHAPE_NUMBER && column->heading->role == 0 &&
           !column->heading->describes_sample && !column->heading->is_percent && column->name.size_bytes > 0;
}

static void take_as(struct evd_sheet_column *column, enum evd_column_role role, struct evd_text rest) {
    column->role = role;
    column->heading->numbers |= EVD_COLUMN_BIT(role);
    column->heading->rest = rest;
}

/* `SMD_lc` and `SMD_uc` would be two further effects. Columns that name nothing serve where nothing else does. */
static void find_limits(const struct evd_sheet_reader *reader, struct evd_result_sheet *sheet,
                        const struct evd_sheet_column *estimate) {
    const bool lacks_spread = !has_role(sheet, EVD_HOLDS_SE) && !has_role(sheet, EVD_HOLDS_VARIANCE) &&
                              !has_role(sheet, EVD_HOLDS_LOWER) && !has_role(sheet, EVD_HOLDS_INTERVAL);
    for (size_t at = estimate->index + 1; at + 1 < sheet->column_count && at <= estimate->index + FARTHEST_LIMIT;
         at++) {
        struct evd_sheet_column *pair = &sheet->columns[at];
        const bool are_estimates = pair[0].role == EVD_HOLDS_ESTIMATE && pair[1].role == EVD_HOLDS_ESTIMATE;
        if (!are_estimates && !(lacks_spread && is_unnamed_number(pair) && is_unnamed_number(pair + 1))) continue;
        for (size_t lower = 0; lower < 2; lower++) {
            if (!holds(reader, sheet, is_interval,
                       (const struct evd_sheet_column *[]){estimate, pair + lower, pair + 1 - lower}))
                continue;
            take_as(pair + lower, EVD_HOLDS_LOWER, estimate->heading->rest);
            take_as(pair + 1 - lower, EVD_HOLDS_UPPER, estimate->heading->rest);
            return;
        }
    }
}

static bool brackets(double value, double lower, double upper) {
    return lower <= value && value <= upper;
}

/* Does the column have the role, or could it be that limit under a heading such as `uppHR`? */
static bool may_be_limit(const struct evd_sheet_column *column, enum evd_column_role role,
                         const struct evd_sheet_column *estimate) {
    return column->role == role || (column->role == EVD_HOLDS_ESTIMATE && column->shape == EVD_SHAPE_NUMBER &&
                                    column->heading->measure == estimate->heading->measure);
}

/* In `HR, lowHR, uppHR`, only one heading is known as a limit. The other limit would be pooled as a second effect. */
static void complete_limits(struct evd_sheet_reader *reader, struct evd_result_sheet *sheet,
                            const struct evd_sheet_column *estimate) {
    if (estimate->index + 2 >= sheet->column_count) return;
    struct evd_sheet_column *lower = &sheet->columns[estimate->index + 1], *upper = lower + 1;
    const bool names_one = (lower->role == EVD_HOLDS_LOWER) != (upper->role == EVD_HOLDS_UPPER);
    if (!names_one || !may_be_limit(lower, EVD_HOLDS_LOWER, estimate) ||
        !may_be_limit(upper, EVD_HOLDS_UPPER, estimate))
        return;
    /* In `crude HR, lower, adjusted HR, upper`, both limits are named, and are the second estimate's. */
    const enum evd_column_role unnamed = lower->role == EVD_HOLDS_LOWER ? EVD_HOLDS_UPPER : EVD_HOLDS_LOWER;
    if (upper->index + 1 < sheet->column_count && upper[1].role == unnamed) return;
    if (!holds(reader, sheet, brackets, (const struct evd_sheet_column *[]){estimate, lower, upper})) return;
    take_as(lower, EVD_HOLDS_LOWER, estimate->heading->rest);
    take_as(upper, EVD_HOLDS_UPPER, estimate->heading->rest);
}

static bool is_for_estimate(const struct evd_result_sheet *sheet, const struct evd_sheet_column *spread) {
    EACH_COLUMN(column, sheet)
    if (evd_holds_value(column->role) && evd_text_equal_ignoring_case(column->heading->rest, spread->heading->rest))
        return true;
    return spread->heading->rest.size_bytes == 0;
}

/* Other words in the limits' headings, as in "Lower bound on HR", name no outcome if the limits hold the estimate. */
static void adopt_limits(struct evd_sheet_reader *reader, struct evd_result_sheet *sheet,
                         const struct evd_sheet_column *estimate) {
    if (estimate->index + 2 >= sheet->column_count || has_role(sheet, EVD_HOLDS_SE) ||
        has_role(sheet, EVD_HOLDS_VARIANCE))
        return;
    struct evd_sheet_column *lower = &sheet->columns[estimate->index + 1], *upper = lower + 1;
    if (lower->role != EVD_HOLDS_LOWER || upper->role != EVD_HOLDS_UPPER || is_for_estimate(sheet, lower) ||
        !holds(reader, sheet, brackets, (const struct evd_sheet_column *[]){estimate, lower, upper}))
        return;
    lower->heading->rest = upper->heading->rest = estimate->heading->rest;
}

static bool is_count_of(double events, double size, double unused) {
    (void)unused;
    return events >= 0 && events == floor(events) && events <= size;
}

struct evd_text evd_sheet_propose_events(const struct evd_sheet_reader *reader, const struct evd_result_sheet *sheet,
                                         const struct evd_sheet_column *column) {
    const struct evd_sheet_column *size = column + 1;
    if (!evd_sheet_is_proposing(reader) || column->index + 1 == sheet->column_count || !size->is_beside_estimate ||
        column->is_chosen || !is_unnamed_number(column) || column->heading->numbers != 0 ||
        column->heading->rest.size_bytes > 0 || column->heading->digit.size_bytes == 0 ||
        !evd_text_equal(column->heading->digit, size->heading->digit) ||
        !holds(reader, sheet, is_count_of, (const struct evd_sheet_column *[]){column, size, size}))
        return EVD_TEXT("");
    return evd_text_print(reader->arena, "events@" EVD_TEXT_FMT, EVD_TEXT_ARG(sheet->groups[size->group].key));
}

static bool is_variance_of_z(double z, double variance, double size) {
    return fabs(z) < 4 && fabs(variance * (size - 3) - 1) < 0.1;
}

static bool is_se_of_z(double z, double se, double size) {
    return is_variance_of_z(z, se * se, size);
}

static bool is_fisher_z(const struct evd_sheet_reader *reader, const struct evd_result_sheet *sheet,
                        const struct evd_sheet_column *column, const struct evd_sheet_column *spread) {
    EACH_COLUMN(size, sheet)
    if (size->role == EVD_HOLDS_PARTICIPANTS && spread != NULL &&
        holds(reader, sheet, spread->role == EVD_HOLDS_SE ? is_se_of_z : is_variance_of_z,
              (const struct evd_sheet_column *[]){column, spread, size}))
        return true;
    return false;
}

static bool has_arm(const struct evd_sheet_column *column) {
    return column->heading->side != EVD_SIDE_NONE || column->heading->digit.size_bytes > 0;
}

/* The column before a variance or an SE. Unless it is Fisher's z, its measure is asked for. */
static void find_estimate(const struct evd_sheet_reader *reader, struct evd_result_sheet *sheet) {
    EACH_COLUMN(column, sheet) {
        struct evd_sheet_column *spread = column->index + 1 < sheet->column_count ? column + 1 : NULL;
        if (spread != NULL && spread->role != EVD_HOLDS_VARIANCE && spread->role != EVD_HOLDS_SE) spread = NULL;
        if (!is_unnamed_number(column) || has_arm(column)) continue;
        const bool is_z = is_fisher_z(reader, sheet, column, spread);
        if (!is_z && (spread == NULL || reader->sheet_count > 1)) continue;
        take_as(column, EVD_HOLDS_ESTIMATE, EVD_TEXT(""));
        if (is_z) column->heading->measure = EVD_EFFECT_CORRELATION;
        if (spread != NULL) spread->heading->rest = EVD_TEXT("");
        return;
    }
}

static bool have_same_subject(const struct evd_heading *a, const struct evd_heading *b) {
    return a->side == b->side && evd_text_equal(a->digit, b->digit) && evd_text_equal_ignoring_case(a->rest, b->rest);
}

/* `exp_yield` before `exp_yield_SD`, or `Yoga` before a bare `SD`. NULL if there is none. */
static struct evd_sheet_column *unnamed_mean_of(const struct evd_result_sheet *sheet, struct evd_sheet_column *spread) {
    if (spread->role != EVD_HOLDS_SD && spread->role != EVD_HOLDS_SE && spread->role != EVD_HOLDS_SPREAD) return NULL;
    struct evd_sheet_column *found = NULL;
    EACH_COLUMN(column, sheet) {
        if (!have_same_subject(column->heading, spread->heading)) continue;
        if (evd_holds_value(column->role)) return NULL;
        if (found == NULL && is_unnamed_number(column)) found = column;
    }
    if (found != NULL || spread->index == 0 || spread->heading->rest.size_bytes > 0) return found;
    return is_unnamed_number(spread - 1) ? spread - 1 : NULL;
}

static bool ask_about_means(struct evd_sheet_reader *reader, const struct evd_result_sheet *sheet,
                            const struct evd_sheet_column *first) {
    static struct evd_imported_option options[] = {OPTION("results", "The means of an outcome"),
                                                   OPTION("descriptions", "Descriptions of the participants")};
    const struct evd_imported_question question = {.id = evd_sheet_question_id(reader, "means", sheet->name),
                                                   DOUBT(options, 1)};
    const struct evd_text answer = evd_sheet_ask_at(reader, sheet, NULL, first, question,
                                                    " has an SD or an SE beside it. What do such columns hold?");
    return equals(answer, "results");
}

/*
 * Finds the arms' means in columns whose headings do not say "mean". They are taken as results if the file has no
 * others. Otherwise they may describe the participants, so a person is asked.
 */
static bool find_means(struct evd_sheet_reader *reader, struct evd_result_sheet *sheet, bool has_values) {
    struct evd_sheet_column **means = EVD_NEW_ARRAY(reader->arena, struct evd_sheet_column *, sheet->column_count);
    size_t count = 0;
    EACH_COLUMN(column, sheet) {
        means[count] = unnamed_mean_of(sheet, column);
        count += means[count] != NULL && (count == 0 || means[count] != means[count - 1]);
    }
    const bool has_arms = count > 1 || (count == 1 && !has_values && has_role(sheet, EVD_HOLDS_ARM));
    if (!has_arms || !has_role(sheet, EVD_HOLDS_PARTICIPANTS)) return false;
    if ((has_values || reader->sheet_count > 1) && !ask_about_means(reader, sheet, means[0])) return true;
    for (size_t i = 0; i < count; i++)
        take_as(means[i], EVD_HOLDS_MEAN, means[i]->heading->rest);
    return true;
}

static bool is_se_or_variance(const struct evd_sheet_column *column) {
    return column->role == EVD_HOLDS_SE || column->role == EVD_HOLDS_VARIANCE;
}

/* A bare SE or variance, or the first of both, if no other column can complete an estimate. Otherwise NULL. */
static const struct evd_sheet_column *sole_spread(const struct evd_result_sheet *sheet) {
    const struct evd_sheet_column *found = NULL;
    if (has_role(sheet, EVD_HOLDS_LOWER) || has_role(sheet, EVD_HOLDS_INTERVAL)) return NULL;
    EACH_COLUMN(column, sheet) {
        if (!is_se_or_variance(column)) continue;
        if (column->heading->rest.size_bytes > 0 || (found != NULL && !is_se_or_variance(column - 1))) return NULL;
        if (found == NULL) found = column;
    }
    return found;
}

static bool has_digit(const struct evd_sheet_reader *reader, struct evd_text text) {
    (void)reader;
    return find_any(text, "0123456789") < text.size_bytes;
}

/* Might the column hold estimates? That includes cells such as "0.5 points", which are not read as numbers. */
static bool may_be_estimate(const struct evd_sheet_reader *reader, const struct evd_result_sheet *sheet,
                            const struct evd_sheet_column *column) {
    return column->role == EVD_HOLDS_ESTIMATE ||
           (column->shape == EVD_SHAPE_TEXT && (column->heading->numbers & EVD_COLUMN_BIT(EVD_HOLDS_ESTIMATE)) != 0 &&
            2 * evd_sheet_count_cells(reader, sheet, column, has_digit) > column->filled);
}

/* The last estimate before the spread, or else the first after it. NULL if the spread may be that of a mean. */
static const struct evd_sheet_column *likely_owner(const struct evd_sheet_reader *reader,
                                                   const struct evd_result_sheet *sheet,
                                                   const struct evd_sheet_column *spread) {
    const struct evd_sheet_column *found = NULL;
    EACH_COLUMN(column, sheet)
    if ((found == NULL || column < spread) && may_be_estimate(reader, sheet, column)) found = column;
    return found != NULL && (found + 1 == spread || !has_role(sheet, EVD_HOLDS_MEAN)) ? found : NULL;
}

static bool ask_about_spread(struct evd_sheet_reader *reader, const struct evd_result_sheet *sheet,
                             const struct evd_sheet_column *spread, const struct evd_sheet_column *owner,
                             const struct evd_sheet_column *other) {
    static struct evd_imported_option options[] = {OPTION("adjacent", "Yes: read no other column as an estimate"),
                                                   OPTION("any", "No: keep the columns as they are read")};
    const struct evd_text id = evd_sheet_question_id(reader, "spreadOwner", sheet->name),
                          *asked = evd_sheet_asked(reader, id);
    if (asked != NULL) return equals(*asked, "adjacent");
    const struct evd_text name = evd_sheet_name(reader, owner->name), other_name = evd_sheet_name(reader, other->name);
    const bool is_likely = owner + 1 == spread && owner->role == EVD_HOLDS_ESTIMATE && owner->filled >= spread->filled;
    const struct evd_imported_question question = {
        .id = id, DOUBT(options, 1), .proposal = is_likely ? options[0].value : EVD_TEXT("")};
    const struct evd_text answer =
        evd_sheet_ask_at(reader, sheet, NULL, spread, question,
                         ": does it belong only to “" EVD_TEXT_FMT "”, and not to “" EVD_TEXT_FMT "”?",
                         EVD_TEXT_ARG(name), EVD_TEXT_ARG(other_name));
    return equals(answer, "adjacent");
}

/* In `Control mean difference, Effect direction, Hedges' g, SE`, the first two would be pooled with the SE of g. */
static void settle_spread_owner(struct evd_sheet_reader *reader, struct evd_result_sheet *sheet) {
    const struct evd_sheet_column *spread = sole_spread(sheet),
                                  *owner = spread == NULL ? NULL : likely_owner(reader, sheet, spread);
    if (owner == NULL) return;
    const struct evd_text chosen = evd_sheet_chosen_meaning(reader, sheet, owner);
    if (chosen.size_bytes > 0 && !equals(chosen, "estimate")) return;
    EACH_COLUMN(column, sheet) {
        if (column == owner || column->role != EVD_HOLDS_ESTIMATE || column->filled == 0 ||
            column->shape > EVD_SHAPE_NUMBER)
            continue;
        /* As in "OR, log OR, SE", where the block takes the right one anyway. */
        const bool yields = owner < spread && owner->role == EVD_HOLDS_ESTIMATE && column + 1 >= owner &&
                            have_same_subject(column->heading, owner->heading);
        if (yields || evd_sheet_chosen_meaning(reader, sheet, column).size_bytes > 0) continue;
        sheet->columns[owner->index].is_estimate_in_doubt = true;
        if (ask_about_spread(reader, sheet, spread, owner, column)) column->role = EVD_HOLDS_CHARACTERISTIC;
    }
}

/* Counts such as the cell d of a table are no standardised differences. */
static bool has_only_large_counts(const struct evd_sheet_reader *reader, const struct evd_result_sheet *sheet,
                                  const struct evd_sheet_column *column) {
    enum { LARGEST_SMD = 10 };
    bool has_large = false;
    for (size_t at = sheet->first_data_row; at < sheet->row_count && at < sheet->first_data_row + SAMPLED_ROWS; at++) {
        const double number = evd_sheet_number_at(reader, &sheet->rows[at], column);
        if (number < 0 || number > floor(number)) return false;
        has_large |= number > LARGEST_SMD;
    }
    return has_large;
}

void evd_sheet_relate_columns(struct evd_sheet_reader *reader, struct evd_result_sheet *sheet) {
    bool has_values = false;
    EACH_COLUMN(column, sheet) {
        if (column->role == EVD_HOLDS_ESTIMATE && column->heading->measure == EVD_EFFECT_SMD &&
            has_only_large_counts(reader, sheet, column))
            column->role = EVD_HOLDS_CHARACTERISTIC;
        has_values |= evd_holds_value(column->role) && column->filled > 0;
        if (column->role == EVD_HOLDS_ESTIMATE && column->shape == EVD_SHAPE_NUMBER) {
            complete_limits(reader, sheet, column);
            find_limits(reader, sheet, column);
            adopt_limits(reader, sheet, column);
        }
    }
    if (!find_means(reader, sheet, has_values) && !has_values) find_estimate(reader, sheet);
    settle_spread_owner(reader, sheet);
}
