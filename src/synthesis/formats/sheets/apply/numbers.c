/* Turns a group's cells into the numbers of the model. */
#include "synthesis/formats/sheets/apply/apply.h"

#include "evidenced/base/array.h"
#include "formats/input/superscript.h"

#include <math.h>

/* The state of reading one cell's numbers. */
struct reading {
    struct evd_sheet_reader *reader;
    const struct evd_sheet_place *place;
    const struct evd_sheet_column *column;
    enum evd_column_role role; /* of its slot */
    unsigned marks;
    struct evd_compound compound;
    struct evd_recipe_source spread_kind;
    bool may_be_fraction; /* if it is a size */
    struct evd_text outcome;
    struct evd_sheet_cell cell;
    bool is_number;           /* in a workbook, so its point is a decimal point */
    bool has_several_spreads; /* in its arm, so that only their slots can tell them apart */
    struct evd_sheet_numbers *numbers;
};

void evd_sheet_find_mark(struct evd_sheet_reader *reader, const struct evd_result_sheet *sheet) {
    for (size_t at = sheet->first_data_row; at < sheet->row_count; at++) {
        const struct evd_sheet_row *row = &sheet->rows[at];
        for (size_t i = 0; i < row->count && !row->is_filtered; i++) {
            if (!evd_holds_number(sheet->columns[i].role) || row->cells[i].is_number) continue;
            const struct evd_sheet_cell cell = evd_sheet_cell_parse(row->cells[i].text);
            for (size_t n = 0; n < EVD_CELL_NUMBERS && cell.numbers[n].size_bytes > 0; n++)
                reader->mark |= evd_decimal_mark_shown(cell.numbers[n]);
        }
    }
}

static bool has_power_of_ten(struct evd_text text) {
    while ((text = tail(text, find(text, "10") + strlen("10"))).size_bytes > 0)
        if (begins(text, "^") || evd_superscript_span_exponent(text) > 0) return true;
    return false;
}

const char *evd_sheet_number_problem(const struct evd_sheet_reader *reader, struct evd_text text) {
    if (has_power_of_ten(text))
        return "has a power of ten or a footnote mark that is unclear. Write each number like 2.5×10⁵, or remove the "
               "mark";
    const struct evd_text mantissa = until(text, "eE");
    const bool is_number = evd_sheet_cell_parse(text).shape == EVD_SHAPE_NUMBER &&
                           (evd_sheet_normal_number(reader, mantissa).size_bytes > 0 ||
                            (span(mantissa, "-.0123456789") == mantissa.size_bytes && count_char(mantissa, '.') <= 1));
    return is_number ? "is out of range: it is too large, too small, or has too many digits" : "is not a number";
}

struct evd_text evd_sheet_print(const struct evd_sheet_reader *reader, double number) {
    return isfinite(number) ? evd_sheet_normal_number(reader, evd_text_print(reader->arena, "%.12g", number))
                            : EVD_TEXT("");
}

static bool is_count(enum evd_column_role role) {
    return role == EVD_HOLDS_EVENTS || role == EVD_HOLDS_TRUE_POSITIVES || role == EVD_HOLDS_PARTICIPANTS ||
           role == EVD_HOLDS_NON_EVENTS || role >= EVD_HOLDS_FALSE_POSITIVES;
}

/* "decimal" or "thousands"; empty until a person answers. */
static struct evd_text meaning_of_separator(const struct reading *reading, enum evd_column_role role,
                                            struct evd_text number) {
    static struct evd_imported_option options[] = {OPTION("decimal", "It marks decimals"),
                                                   OPTION("thousands", "It separates thousands")};
    struct evd_sheet_reader *reader = reading->reader;
    enum evd_decimal_mark separator = evd_decimal_mark_in_doubt(number), mark = reader->mark;
    bool is_large = is_count(role) || role == EVD_HOLDS_PERSON_TIME, is_comma = separator == EVD_MARK_COMMA;
    if (mark == separator || (mark == EVD_MARK_UNKNOWN && !is_comma && !is_large)) return options[0].value;
    if (mark == EVD_MARK_UNKNOWN ? is_comma && is_count(role) : mark != EVD_MARK_BOTH && is_large)
        return options[1].value;
    const struct evd_imported_question question = {
        .id = evd_text_from(is_comma ? "separator:comma" : "separator:point"), OPTIONS(options)};
    return evd_sheet_ask_at(reader, reading->place->sheet, reading->place->row, reading->column, question,
                            ": what does the %s in " EVD_TEXT_FMT " mean?", is_comma ? "comma" : "point",
                            EVD_TEXT_ARG(number));
}

static bool reject(const struct reading *reading, const char *problem) {
    evd_sheet_reject(reading->reader, reading->place, reading->column, problem);
    return false;
}

/* "square" or "mark"; empty until a person answers. */
static struct evd_text meaning_of_raised_two(const struct reading *reading) {
    static struct evd_imported_option options[] = {OPTION("square", "A square: take the root of each number"),
                                                   OPTION("mark", "A footnote mark: take the numbers as they are")};
    struct evd_sheet_reader *reader = reading->reader;
    const struct evd_result_sheet *sheet = reading->place->sheet;
    const struct evd_imported_question question = {.id = evd_sheet_question_id(reader, "squared", sheet->name),
                                                   OPTIONS(options)};
    return evd_sheet_ask_at(reader, sheet, NULL, reading->column, question,
                            ": what is the raised 2 after an SD or SE in these headings?");
}

/* Gives the cell's number at `at` a role. */
static bool take(const struct reading *reading, size_t at, enum evd_column_role role) {
    struct evd_text number = reading->cell.numbers[at];
    if (!reading->is_number && evd_decimal_mark_in_doubt(number) != EVD_MARK_UNKNOWN) {
        const struct evd_text meaning = meaning_of_separator(reading, role, number);
        if (meaning.size_bytes == 0) return false;
        number = evd_decimal_mark_resolve(number, equals(meaning, "decimal"), reading->reader->arena);
    }
    const struct evd_text written = number;
    number = evd_sheet_normal_number(reading->reader, written);
    if (number.size_bytes == 0) return reject(reading, evd_sheet_number_problem(reading->reader, written));
    if ((reading->marks & EVD_PART_MAYBE_SQUARED) != 0 && (role == EVD_HOLDS_SD || role == EVD_HOLDS_SE)) {
        const struct evd_text meaning = meaning_of_raised_two(reading);
        if (meaning.size_bytes == 0) return false;
        if (equals(meaning, "square")) number = evd_sheet_print(reading->reader, sqrt(evd_sheet_double(number)));
        if (number.size_bytes == 0) return reject(reading, "cannot be the square of an SD or SE");
    }
    if (is_count(role)) {
        enum { COUNT_DIGITS = 15 };
        const struct evd_text decimals = tail(number, span_digits(number) + 1);
        const bool is_whole = span(decimals, "0") == decimals.size_bytes;
        if (span_digits(number) == 0 || span_digits(number) > COUNT_DIGITS ||
            (!is_whole &&
             !(role == EVD_HOLDS_PARTICIPANTS && reading->may_be_fraction && evd_sheet_double(number) > 1)))
            return reject(reading, "is not a count, which is a whole number from 0 up");
        if (is_whole) number = head(number, span_digits(number));
    }
    if (reading->numbers->from[role] != NULL) return true;
    reading->numbers->of[role] = number;
    reading->numbers->from[role] = reading->column;
    if ((reading->marks & EVD_PART_FALLBACK) != 0) reading->numbers->fallbacks |= EVD_COLUMN_BIT(role);
    return true;
}

/* The role that the cell, or else its recipe, gives the numbers in brackets. 0 unless exactly one is named. */
static enum evd_column_role named_among(const struct reading *reading, enum evd_column_role first,
                                        enum evd_column_role second) {
    if (reading->cell.says == first || reading->cell.says == second) return reading->cell.says;
    bool has_first = reading->compound.named & EVD_COLUMN_BIT(first);
    bool has_second = reading->compound.named & EVD_COLUMN_BIT(second);
    return has_first == has_second ? 0 : has_first ? first : second;
}

static struct evd_text ask_about_outcome(const struct reading *reading, const char *topic, const char *wording,
                                         struct evd_imported_option *options, size_t option_count) {
    struct evd_sheet_reader *reader = reading->reader;
    const struct evd_text id = evd_sheet_question_id(reader, topic, reading->outcome),
                          *asked = evd_sheet_asked(reader, id);
    if (asked != NULL) return *asked;
    const struct evd_text example = evd_sheet_text(reading->place->row, reading->column);
    return evd_sheet_ask(reader,
                         (struct evd_imported_question){
                             .id = id,
                             .topic = EVD_IMPORTED_ASKS_SPREAD,
                             .text = evd_text_print(reader->arena, EVD_TEXT_FMT ": %s, as in " EVD_TEXT_FMT "?",
                                                    EVD_TEXT_ARG(reading->outcome), wording, EVD_TEXT_ARG(example)),
                             .options = options,
                             .option_count = option_count});
}

static bool is_spread(enum evd_column_role role) {
    return role >= EVD_HOLDS_SD && role <= EVD_HOLDS_VARIANCE;
}

/* `slot` is what the number is unless its cell or its row says otherwise; 0 if the recipe leaves that open. */
static bool take_spread(const struct reading *reading, size_t at, enum evd_column_role slot) {
    static struct evd_imported_option options[] = {OPTION("sd", "Standard deviation (SD)"),
                                                   OPTION("se", "Standard error (SE)")};
    if (is_spread(reading->cell.says)) return take(reading, at, reading->cell.says);
    if (at == 0 && reading->cell.says != 0) {
        struct evd_sheet_place place = *reading->place;
        place.is_lenient = true;
        evd_sheet_reject(reading->reader, &place, reading->column, "is another kind of spread than its column");
        evd_sheet_use(&place, reading->column);
        return true;
    }
    const struct evd_text kind = reading->has_several_spreads
                                     ? EVD_TEXT("heading")
                                     : evd_sheet_spread_kind(reading->reader, reading->place, reading->spread_kind);
    if (!equals(kind, "heading")) {
        const enum evd_column_role role = equals(kind, "sd")         ? EVD_HOLDS_SD
                                          : equals(kind, "se")       ? EVD_HOLDS_SE
                                          : equals(kind, "variance") ? EVD_HOLDS_VARIANCE
                                                                     : EVD_HOLDS_INTERVAL;
        if (kind.size_bytes == 0 || equals(kind, "other")) return kind.size_bytes > 0;
        struct evd_text *width = &reading->numbers->of[EVD_HOLDS_INTERVAL];
        const bool is_halved = equals(kind, "fullCi") && width->size_bytes == 0;
        if (!take(reading, at, role)) return false;
        if (is_halved) *width = evd_sheet_print(reading->reader, evd_sheet_double(*width) / 2);
        return true;
    }
    if (slot != 0) return take(reading, at, slot);
    const struct evd_text answer = ask_about_outcome(reading, "spread", "is the spread an SD or an SE", options, 2);
    return answer.size_bytes > 0 && take(reading, at, equals(answer, "sd") ? EVD_HOLDS_SD : EVD_HOLDS_SE);
}

static bool take_pair(const struct reading *reading, size_t at, enum evd_column_role pair) {
    enum evd_column_role lower = pair == EVD_HOLDS_INTERVAL ? EVD_HOLDS_LOWER
                                 : pair == EVD_HOLDS_RANGE  ? EVD_HOLDS_MINIMUM
                                                            : EVD_HOLDS_Q1;
    return take(reading, at, lower) && take(reading, at + 1, (enum evd_column_role)(lower + 1));
}

static bool take_median(const struct reading *reading) {
    static struct evd_imported_option options[] = {OPTION("quartiles", "Quartiles"),
                                                   OPTION("range", "Minimum and maximum")};
    enum evd_column_role pair = named_among(reading, EVD_HOLDS_QUARTILES, EVD_HOLDS_RANGE);
    if (pair == 0) {
        const struct evd_text answer =
            ask_about_outcome(reading, "limits", "are the limits quartiles or the range", options, 2);
        if (answer.size_bytes == 0) return false;
        pair = equals(answer, "range") ? EVD_HOLDS_RANGE : EVD_HOLDS_QUARTILES;
    }
    return take(reading, 0, EVD_HOLDS_MEDIAN) && take_pair(reading, 1, pair);
}

/* Beside an arm, `21 (18 to 25)` may also be a median. */
static bool take_mean_with_limits(const struct reading *reading) {
    static struct evd_imported_option options[] = {OPTION("mean", "A mean with its confidence interval"),
                                                   OPTION("median", "A median with quartiles or its range")};
    if (named_among(reading, EVD_HOLDS_QUARTILES, EVD_HOLDS_RANGE) != 0)
        return (reading->compound.named & EVD_COLUMN_BIT(EVD_HOLDS_MEAN)) != 0
                   ? reject(reading, "has quartiles or a range, which do not go with a mean")
                   : take_median(reading);
    if (named_among(reading, EVD_HOLDS_INTERVAL, EVD_HOLDS_IGNORE) == 0) {
        const struct evd_text answer = ask_about_outcome(reading, "average", "what are the three numbers", options, 2);
        if (!equals(answer, "mean")) return answer.size_bytes > 0 && take_median(reading);
    }
    return take(reading, 0, EVD_HOLDS_MEAN) && take_pair(reading, 1, EVD_HOLDS_INTERVAL);
}

static bool take_fraction(const struct reading *reading) {
    static struct evd_imported_option options[] = {OPTION("total", "Events / all participants"),
                                                   OPTION("others", "Events / participants without the event"),
                                                   OPTION("reversed", "All participants / events")};
    const struct evd_compound compound = reading->compound;
    const size_t stated = compound.is_reversed ? 2 : (compound.named & EVD_COLUMN_BIT(EVD_HOLDS_NON_EVENTS)) != 0;
    const struct evd_text answer =
        !compound.is_unclear
            ? options[stated].value
            : ask_about_outcome(reading, "fraction", "what are the two numbers", options, EVD_COUNT_OF(options));
    const bool is_reversed = equals(answer, "reversed");
    return answer.size_bytes > 0 && take(reading, is_reversed, EVD_HOLDS_EVENTS) &&
           take(reading, !is_reversed, equals(answer, "others") ? EVD_HOLDS_NON_EVENTS : EVD_HOLDS_PARTICIPANTS);
}

static bool take_cell(const struct reading *reading) {
    const enum evd_column_role role = reading->role, plain_spread = named_among(reading, EVD_HOLDS_SD, EVD_HOLDS_SE),
                               named_spread = plain_spread != 0
                                                  ? plain_spread
                                                  : named_among(reading, EVD_HOLDS_VARIANCE, EVD_HOLDS_IGNORE);
    bool is_pair = role == EVD_HOLDS_INTERVAL || role == EVD_HOLDS_QUARTILES || role == EVD_HOLDS_RANGE;
    switch (reading->cell.shape) {
    case EVD_SHAPE_MISSING: return true;
    case EVD_SHAPE_TEXT:
        return reject(reading,
                      evd_sheet_number_problem(reading->reader, evd_sheet_text(reading->place->row, reading->column)));
    case EVD_SHAPE_NUMBER:
        if (is_pair) break;
        if (!is_spread(role)) return take(reading, 0, role);
        return take_spread(reading, 0, role == EVD_HOLDS_SPREAD ? named_spread : role);
    case EVD_SHAPE_FRACTION:
        if (role != EVD_HOLDS_EVENTS) break;
        return take_fraction(reading);
    case EVD_SHAPE_WITH_PERCENT:
        if (!is_count(role)) break;
        return take(reading, 0, role);
    case EVD_SHAPE_WITH_SPREAD:
        if (role == EVD_HOLDS_MEAN) return take(reading, 0, role) && take_spread(reading, 1, named_spread);
        if (role == EVD_HOLDS_ESTIMATE && (named_spread == EVD_HOLDS_SE || named_spread == EVD_HOLDS_VARIANCE))
            return take(reading, 0, role) && take(reading, 1, named_spread);
        if (role == EVD_HOLDS_EVENTS && !reading->compound.has_percent && !reading->compound.is_unclear &&
            reading->compound.named != 0)
            return take_fraction(reading);
        if (role != EVD_HOLDS_EVENTS || !reading->compound.has_percent) break;
        return take(reading, reading->compound.has_percent_first, role);
    case EVD_SHAPE_WITH_INTERVAL:
        if (role == EVD_HOLDS_MEDIAN) return take_median(reading);
        if (role == EVD_HOLDS_MEAN) return take_mean_with_limits(reading);
        if (role != EVD_HOLDS_ESTIMATE) break;
        return take(reading, 0, role) && take_pair(reading, 1, EVD_HOLDS_INTERVAL);
    case EVD_SHAPE_INTERVAL:
        if (is_pair) return take_pair(reading, 0, role);
        break;
    }
    return reject(reading, "does not have the numbers that this column is read for");
}

/* Within what rounding to a whole percentage explains. */
static bool is_percent_of(double percent, double events, double participants) {
    return fabs(percent - 100 * events / participants) < 1;
}

/* Do the two numbers of `5 (10)` fit the participants only in the order that the recipe does not give? */
static bool is_percent_swapped(const struct evd_sheet_reader *reader, const struct evd_sheet_place *place,
                               const struct evd_sheet_column *column, struct evd_compound compound,
                               struct evd_text participants) {
    const struct evd_sheet_cell cell = evd_sheet_cell_parse(evd_sheet_text(place->row, column));
    if (cell.shape != EVD_SHAPE_WITH_SPREAD || !compound.has_percent) return false;
    const bool is_first = compound.has_percent_first;
    const double count = evd_sheet_double(evd_sheet_plain_number(reader, cell.numbers[is_first])),
                 other = evd_sheet_double(evd_sheet_plain_number(reader, cell.numbers[!is_first])),
                 size = evd_sheet_double(participants);
    return other == floor(other) && !is_percent_of(other, count, size) && is_percent_of(count, other, size);
}

/* NULL if the events fit the participants, or make no result of their own. */
static const char *problem_of_events(const struct evd_sheet_reader *reader, const struct evd_sheet_place *place,
                                     const struct evd_sheet_column *column, struct evd_compound compound,
                                     const struct evd_sheet_numbers *numbers) {
    static const enum evd_column_role others[] = {EVD_HOLDS_PERSON_TIME, EVD_HOLDS_NON_EVENTS, EVD_HOLDS_MEAN,
                                                  EVD_HOLDS_MEDIAN, EVD_HOLDS_ESTIMATE};
    const struct evd_text participants = numbers->of[EVD_HOLDS_PARTICIPANTS];
    if (is_percent_swapped(reader, place, column, compound, participants))
        return "fits the participants only if the count and the percentage change places";
    for (size_t i = 0; i < EVD_COUNT_OF(others); i++)
        if (numbers->of[others[i]].size_bytes > 0) return NULL;
    return evd_sheet_double(numbers->of[EVD_HOLDS_EVENTS]) > evd_sheet_double(participants)
               ? "has more events than there are participants"
               : NULL;
}

/* The asterisk of `2.5*10⁵` is none. */
static bool has_mark(const struct evd_sheet_cell *cell, struct evd_text text) {
    size_t asterisks = count_char(text, '*');
    for (size_t i = 0; i < EVD_CELL_NUMBERS; i++)
        asterisks -= count_char(cell->numbers[i], '*');
    return asterisks > 0 || contains(text, "†") || contains(text, "‡");
}

/* A mark refers to a footnote, which may say that the number is something else. */
static bool accepts_marks(const struct reading *reading) {
    static struct evd_imported_option options[] = {OPTION("ignore", "They do not change what the numbers are"),
                                                   OPTION("skip", "Leave out the results that have one")};
    struct evd_sheet_reader *reader = reading->reader;
    const struct evd_sheet_place *place = reading->place;
    const struct evd_text text = evd_sheet_text(place->row, reading->column);
    if (reading->cell.shape <= EVD_SHAPE_TEXT || !has_mark(&reading->cell, text)) return true;
    const struct evd_imported_question question = {.id = evd_sheet_question_id(reader, "marks", place->sheet->name),
                                                   DOUBT(options, 0),
                                                   .proposal = options[0].value};
    const struct evd_text answer =
        evd_sheet_ask_at(reader, place->sheet, place->row, reading->column, question,
                         ": “" EVD_TEXT_FMT "” has a footnote mark. What about such marks?", EVD_TEXT_ARG(text));
    if (!equals(answer, "skip")) return true;
    evd_sheet_omit(reader, place->sheet, place->row, "A result with a footnote mark is left out.");
    return false;
}

static bool has_several_spreads(const struct evd_sheet_place *place, const struct evd_sheet_column *const *columns) {
    size_t count = 0;
    for (int role = EVD_HOLDS_SD; role <= EVD_HOLDS_VARIANCE; role++)
        count += !evd_sheet_cell_is_missing(evd_sheet_text(place->row, columns[role]));
    return count > 1;
}

/* A single number in an interval's column is half of the interval's width. Derives the limits from it. */
static void take_half_width(const struct evd_sheet_reader *reader, struct evd_sheet_numbers *numbers) {
    const double half = evd_sheet_double(numbers->of[EVD_HOLDS_INTERVAL]),
                 mean = evd_sheet_double(
                     numbers->of[numbers->from[EVD_HOLDS_MEAN] != NULL ? EVD_HOLDS_MEAN : EVD_HOLDS_ESTIMATE]);
    if (isnan(half + mean) || numbers->from[EVD_HOLDS_LOWER] != NULL) return;
    numbers->of[EVD_HOLDS_LOWER] = evd_sheet_print(reader, mean - half);
    numbers->of[EVD_HOLDS_UPPER] = evd_sheet_print(reader, mean + half);
    numbers->from[EVD_HOLDS_LOWER] = numbers->from[EVD_HOLDS_UPPER] = numbers->from[EVD_HOLDS_INTERVAL];
    if ((numbers->fallbacks & EVD_COLUMN_BIT(EVD_HOLDS_INTERVAL)) != 0)
        numbers->fallbacks |= EVD_COLUMN_BIT(EVD_HOLDS_LOWER);
}

/* Beside an estimate, a further spread may be that one's. */
static void drop_fallback_spreads(struct evd_sheet_numbers *numbers) {
    if (numbers->from[EVD_HOLDS_MEAN] == NULL || numbers->from[EVD_HOLDS_ESTIMATE] != NULL) return;
    bool has_other = false;
    for (int role = EVD_HOLDS_SD; role <= EVD_HOLDS_LOWER; role++)
        has_other |= numbers->of[role].size_bytes > 0 && (numbers->fallbacks & EVD_COLUMN_BIT(role)) == 0;
    for (int role = EVD_HOLDS_SD; role <= EVD_HOLDS_VARIANCE && has_other; role++) {
        if ((numbers->fallbacks & EVD_COLUMN_BIT(role)) == 0) continue;
        numbers->of[role] = EVD_TEXT("");
        numbers->from[role] = NULL;
    }
}

/* False if the cell was rejected. */
static bool read_cell(struct reading reading) {
    const struct evd_table_cell *cell = &reading.place->row->cells[reading.column->index];
    struct evd_text text = cell->text;
    if (reading.role == EVD_HOLDS_PROPORTION && ends(text, "%")) text = strip(head(text, text.size_bytes - 1));
    reading.cell = evd_sheet_cell_parse(text);
    reading.is_number = cell->is_number;
    if (cell->display == EVD_DISPLAY_DIFFERENT ||
        (cell->is_number && count_char(head(cell->text, span(cell->text, "0123456789-")), '-') > 1))
        return reject(&reading, "is stored as a date or a fraction. Format the cell as Text and type it again");
    return accepts_marks(&reading) && take_cell(&reading);
}

bool evd_sheet_read_numbers(struct evd_sheet_reader *reader, const struct evd_sheet_place *place,
                            const struct evd_sheet_block *block, size_t group, struct evd_text outcome,
                            struct evd_sheet_numbers *ret_numbers) {
    const struct evd_sheet_column *const *columns = block->columns[group];
    const struct evd_recipe_source own_kind = block->slots[group]->of[EVD_HOLDS_SPREAD_KIND];
    struct evd_sheet_numbers numbers = {0};
    struct reading reading = {.reader = reader,
                              .place = place,
                              .spread_kind = own_kind.count > 0 ? own_kind : block->slots[0]->of[EVD_HOLDS_SPREAD_KIND],
                              .may_be_fraction =
                                  reader->file->takes_fractional_sizes &&
                                  !evd_sheet_cell_is_missing(evd_sheet_text(place->row, columns[EVD_HOLDS_MEAN])),
                              .outcome = outcome,
                              .has_several_spreads = has_several_spreads(place, columns),
                              .numbers = &numbers};
    bool is_read = true;
    for (int role = EVD_HOLDS_EVENTS; role < EVD_COLUMN_ROLES; role++) {
        if (columns[role] == NULL || columns[role]->index >= place->row->count) continue;
        reading.column = columns[role];
        reading.role = (enum evd_column_role)role;
        reading.compound = block->cells[group][role];
        reading.marks = evd_sheet_marks(block, group, reading.role);
        is_read &= read_cell(reading);
    }
    is_read = is_read && evd_sheet_count_proportion(reader, place, outcome, &numbers);
    const char *problem = is_read ? problem_of_events(reader, place, columns[EVD_HOLDS_EVENTS],
                                                      block->cells[group][EVD_HOLDS_EVENTS], &numbers)
                                  : NULL;
    if (problem != NULL) evd_sheet_reject(reader, place, columns[EVD_HOLDS_EVENTS], problem);
    if (is_read && problem == NULL) {
        take_half_width(reader, &numbers);
        drop_fallback_spreads(&numbers);
        *ret_numbers = numbers;
        return true;
    }
    for (int role = EVD_HOLDS_EVENTS; role < EVD_COLUMN_ROLES; role++) /* the row is listed, or a question is open */
        evd_sheet_use(place, columns[role]);
    return false;
}
