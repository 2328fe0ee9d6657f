#include "synthesis/formats/sheets/propose/heading_units.h"

#include "evidenced/base/array.h"
#include "evidenced/synthesis/domain/imported/spelling.h"
#include "evidenced/synthesis/domain/results/physical_unit.h"
#include "formats/input/superscript.h"

/* The brackets that end the heading, or an empty text at its end. Those of `m^(2.7)` do not count. */
static struct evd_text last_brackets(struct evd_text name) {
    size_t start = name.size_bytes;
    for (size_t at = 0; ends(name, ")") && at < name.size_bytes; at++) {
        const size_t raised = evd_superscript_span_caret(tail(name, at));
        if (name.bytes[at] == '(') start = at;
        if (at + raised == name.size_bytes) start = name.size_bytes;
        if (raised > 0) at += raised - 1;
    }
    return tail(name, start);
}

static struct evd_text before_brackets(struct evd_text name) {
    return head(name, name.size_bytes - last_brackets(name).size_bytes);
}

static struct evd_text rest_of(struct evd_text text, struct evd_arena *arena) {
    return evd_heading_read(text, (struct evd_heading_context){0}, arena).rest;
}

static bool has_exponent(struct evd_text text) {
    for (; text.size_bytes > 0; text = tail(text, 1))
        if (begins(text, "^") || evd_superscript_span_exponent(text) > 0) return true;
    return false;
}

/* A heading's `rest` has only the exponents that are no footnote marks. */
static bool ends_with_power(const struct evd_sheet_column *column) {
    return has_exponent(column->heading->rest) && has_exponent(last_brackets(column->name));
}

/* Where the sheet first has this column's brackets with a power. */
static size_t *position_of(struct evd_sheet_reader *reader, const struct evd_result_sheet *sheet,
                           const struct evd_sheet_column *column) {
    const struct evd_text names[] = {sheet->name,
                                     evd_imported_spelling_plain(last_brackets(column->name), reader->arena)};
    return evd_sheet_position(reader, &reader->positions.heading_unit, names, EVD_COUNT_OF(names));
}

void evd_sheet_match_heading_units(struct evd_sheet_reader *reader, struct evd_result_sheet *sheet,
                                   struct evd_heading_context context) {
    bool has_powers = false;
    EACH_COLUMN(column, sheet) {
        if (column->heading->numbers == 0 || !ends_with_power(column)) continue;
        size_t *first = position_of(reader, sheet, column);
        if (*first == EVD_IMPORTED_NONE) *first = column->index;
        has_powers = true;
    }
    if (!has_powers) return;
    EACH_COLUMN(column, sheet) {
        const size_t first = *position_of(reader, sheet, column);
        if (column->heading->numbers == 0 || first >= sheet->column_count) continue;
        const struct evd_text before = before_brackets(column->name), unit = last_brackets(sheet->columns[first].name);
        if (evd_text_equal(unit, last_brackets(column->name))) continue;
        *column->heading = evd_heading_read(
            evd_text_print(reader->arena, EVD_TEXT_FMT EVD_TEXT_FMT, EVD_TEXT_ARG(before), EVD_TEXT_ARG(unit)), context,
            reader->arena);
    }
}

static bool ask_if_arms(struct evd_sheet_reader *reader, const struct evd_result_sheet *sheet,
                        const struct evd_sheet_column *a, const struct evd_sheet_column *b) {
    static struct evd_imported_option options[] = {OPTION("units", "Different units: do not compare the arms"),
                                                   OPTION("arms", "The names of the arms: compare them")};
    const struct evd_text first = evd_sheet_where(reader, sheet, NULL, a),
                          second = evd_sheet_where(reader, sheet, NULL, b);
    const struct evd_imported_question question = {.id = evd_sheet_question_id(reader, "powers", sheet->name),
                                                   OPTIONS(options)};
    const struct evd_text answer = evd_sheet_askf(
        reader, question, EVD_TEXT_FMT " and " EVD_TEXT_FMT " differ in a unit or a power. What are these?",
        EVD_TEXT_ARG(first), EVD_TEXT_ARG(second));
    return equals(answer, "arms");
}

static bool is_arm_value(const struct evd_sheet_column *column) {
    return column->group != 0 && evd_holds_arm_value(column->role);
}

/* As in "Mean (×10⁹/L)" beside "Mean (G/L)". */
static bool differs_only_in_brackets(const struct evd_sheet_column *value, const struct evd_sheet_column *other,
                                     struct evd_arena *scratch) {
    const struct evd_arena_mark mark = evd_arena_mark(scratch);
    const struct evd_text outcome = rest_of(before_brackets(value->name), scratch);
    const bool differs = !evd_text_equal_ignoring_case(other->heading->rest, outcome) &&
                         evd_text_equal_ignoring_case(rest_of(before_brackets(other->name), scratch), outcome);
    evd_arena_rewind(scratch, mark);
    return differs;
}

/* The physical unit in the brackets that end the heading, in the singular. Empty if there is none. */
static struct evd_text unit_of(const struct evd_sheet_column *column) {
    enum { LONGEST_SYMBOL = 2 };
    const struct evd_text brackets = last_brackets(column->name);
    if (brackets.size_bytes <= 2) return EVD_TEXT("");
    const struct evd_text unit = strip(head(tail(brackets, 1), brackets.size_bytes - 2));
    struct evd_text base = unit;
    (void)consume(&base, "\u00b5");
    if (!evd_unit_is_physical(base)) return EVD_TEXT("");
    return head(unit, unit.size_bytes - (base.size_bytes > LONGEST_SYMBOL && ends(unit, "s")));
}

static bool has_other_unit(struct evd_text unit, const struct evd_sheet_column *column) {
    const struct evd_text other = unit.size_bytes == 0 ? unit : unit_of(column);
    return other.size_bytes > 0 && !evd_text_equal_ignoring_case(other, unit);
}

bool evd_sheet_arms_differ_in_unit(struct evd_sheet_reader *reader, const struct evd_result_sheet *sheet) {
    EACH_COLUMN(value, sheet) {
        if (!is_arm_value(value)) continue;
        const bool has_power = has_exponent(value->heading->rest);
        const struct evd_text unit = unit_of(value);
        if (!has_power && unit.size_bytes == 0) continue;
        EACH_COLUMN(other, sheet) {
            if (!is_arm_value(other) || other->group == value->group ||
                evd_text_equal_ignoring_case(other->heading->rest, value->heading->rest))
                continue;
            if ((has_power && has_exponent(other->heading->rest)) || has_other_unit(unit, other) ||
                (ends_with_power(value) && differs_only_in_brackets(value, other, reader->arena)))
                return !ask_if_arms(reader, sheet, value, other);
        }
    }
    return false;
}
