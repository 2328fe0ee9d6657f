/* The columns that say what a row's numbers mean: its scale, direction, spread, time, baseline or exclusion. */
#include "evidenced/synthesis/domain/analysis/follow_up.h"
#include "evidenced/synthesis/domain/results/control_name.h"
#include "synthesis/formats/sheets/apply/apply.h"
#include "synthesis/formats/sheets/apply/spellings.h"

enum { MOST_VALUES = 20, VALUE_BYTES = 80 };

/* `answer` is what holds until a person says. Without one, the import waits. */
static struct evd_imported_question question_of(enum evd_column_role role) {
    static struct evd_imported_option directions[] = {OPTION("lower", "Lower is better"),
                                                      OPTION("higher", "Higher is better"),
                                                      OPTION("none", "Neither, or not known")};
    static struct evd_imported_option scores[] = {
        OPTION("final", "A final score"), OPTION("change", "A change from baseline"),
        OPTION("baseline", "The baseline, which is not pooled"), OPTION("none", "Not known")};
    static struct evd_imported_option spreads[] = {OPTION("sd", "Standard deviation (SD)"),
                                                   OPTION("se", "Standard error (SE)"),
                                                   OPTION("variance", "Variance"),
                                                   OPTION("halfCi", "Half the width of the confidence interval"),
                                                   OPTION("heading", "What the heading says"),
                                                   OPTION("other", "Something else: leave the spread out"),
                                                   OPTION("fullCi", "The whole width of the confidence interval")};
    static struct evd_imported_option exclusions[] = {OPTION("keep", "Import the row"),
                                                      OPTION("leaveOut", "Leave the row out")};
    static struct evd_imported_option sides[] = {OPTION("control", "The arm is the control"),
                                                 OPTION("treatment", "It is not the control")};
    if (role == EVD_HOLDS_DIRECTION)
        return (struct evd_imported_question){OPTIONS(directions), .answer = EVD_TEXT("none")};
    if (role == EVD_HOLDS_SCORE) return (struct evd_imported_question){OPTIONS(scores), .answer = EVD_TEXT("none")};
    if (role == EVD_HOLDS_IS_CONTROL)
        return (struct evd_imported_question){OPTIONS(sides), .answer = EVD_TEXT("treatment")};
    if (role == EVD_HOLDS_SPREAD_KIND) return (struct evd_imported_question){OPTIONS(spreads)};
    return (struct evd_imported_question){OPTIONS(exclusions)};
}

static const char *likely_meaning(const struct evd_sheet_column *column, enum evd_column_role role,
                                  struct evd_text text) {
    if (role == EVD_HOLDS_IS_CONTROL) return evd_name_is_control(text, EVD_CONTEXT_HEADING) ? "control" : "";
    if (role == EVD_HOLDS_SCORE && contains(text, "change")) return "change";
    const char *likely = is_listed(text, "yes|y|true|1|x") ? column->likely.yes
                         : is_listed(text, "no|n|false|0") ? column->likely.no
                         : text.size_bytes == 0            ? column->likely.empty
                                                           : NULL;
    return likely != NULL && role == column->role ? likely : "";
}

/* `text` is NULL for all values after the first twenty. */
static struct evd_text ask_about_value(struct evd_sheet_reader *reader, const struct evd_result_sheet *sheet,
                                       const struct evd_sheet_column *column, enum evd_column_role role,
                                       const struct evd_text *text) {
    struct evd_imported_question question = question_of(role);
    const struct evd_text name = text == NULL            ? EVD_TEXT("(other)")
                                 : text->size_bytes == 0 ? EVD_TEXT("(empty)")
                                                         : evd_imported_name_fit(*text, VALUE_BYTES, reader->arena);
    struct evd_buffer id;
    evd_buffer_init(&id, reader->arena, VALUE_BYTES);
    evd_buffer_print(&id, "value:" EVD_TEXT_FMT ":", EVD_TEXT_ARG(tail(column->question, strlen("column:"))));
    for (size_t i = 0; i < name.size_bytes; i++) /* a command line ends an id at = */
        evd_buffer_add_byte(&id, name.bytes[i] == '=' ? ':' : is_among(name.bytes[i], "\t\r\n") ? ' ' : name.bytes[i]);
    question.id = evd_buffer_text(&id);
    question.topic = EVD_IMPORTED_ASKS_VALUE;
    const struct evd_text where = evd_sheet_where(reader, sheet, NULL, column);
    question.text = text == NULL || text->size_bytes == 0
                        ? evd_text_print(reader->arena, EVD_TEXT_FMT ": what does %s mean?", EVD_TEXT_ARG(where),
                                         text == NULL ? "any other value" : "an empty cell")
                        : evd_text_print(reader->arena, EVD_TEXT_FMT ": what does “" EVD_TEXT_FMT "” mean?",
                                         EVD_TEXT_ARG(where), EVD_TEXT_ARG(name));
    const struct evd_text plain = evd_text_from(text == NULL ? "" : evd_sheet_plain_meaning(role, *text));
    if (plain.size_bytes > 0) {
        question.answer = plain;
    } else {
        if (text != NULL) question.proposal = evd_text_from(likely_meaning(column, role, *text));
        if (question.answer.size_bytes == 0) question.answer = question.proposal;
        for (size_t i = 0; text != NULL && equals(question.answer, "none") && i < question.option_count; i++)
            if (evd_text_equal_ignoring_case(head(*text, question.options[i].value.size_bytes),
                                             question.options[i].value))
                question.answer = question.options[i].value;
        question.is_doubt = question.answer.size_bytes > 0;
    }
    return evd_sheet_ask(reader, question);
}

/* What a recipe's part means in this row, as one of the role's answers. Empty while the question about it is open. */
static struct evd_text meaning_in(struct evd_sheet_reader *reader, const struct evd_sheet_place *place,
                                  enum evd_column_role role, const struct evd_recipe_part *part) {
    if (part->kind == EVD_PART_TEXT) return part->text;
    struct evd_sheet_column *column = &place->sheet->columns[part->column];
    struct evd_text text = evd_sheet_inherited_text(place, column);
    const struct evd_text *mapped = evd_recipe_mapped(part, text);
    if (mapped == NULL && evd_sheet_cell_is_missing(text) && !is_listed(text, "-|−|–"))
        mapped = evd_recipe_mapped(part, text = EVD_TEXT(""));
    if (mapped != NULL) return *mapped;
    for (size_t i = 0; i < column->value_count; i++)
        if (evd_text_equal_ignoring_case(column->values[i].value, text)) return column->values[i].meaning;
    if (column->value_count < MOST_VALUES) {
        const struct evd_recipe_pair value = {text, ask_about_value(reader, place->sheet, column, role, &text)};
        *EVD_SHEET_APPEND(reader, column->values, column->value_count) = value;
        return value.meaning;
    }
    const struct evd_text plain = evd_text_from(evd_sheet_plain_meaning(role, text));
    if (plain.size_bytes > 0) return plain;
    if (column->other_values.bytes == NULL) {
        const struct evd_text answer = ask_about_value(reader, place->sheet, column, role, NULL);
        column->other_values = answer.size_bytes > 0 ? answer : EVD_TEXT("");
    }
    return column->other_values;
}

static struct evd_text time_of(const struct evd_sheet_reader *reader, const struct evd_sheet_place *place) {
    const struct evd_text unit = evd_sheet_joined(reader, place, EVD_HOLDS_TIME_UNIT),
                          time = evd_sheet_whole_name(reader, place->sheet->naming->of[EVD_HOLDS_TIME], place->time);
    const bool is_fixed = place->sheet->by_role[EVD_HOLDS_TIME_UNIT] == NULL;
    if (unit.size_bytes == 0 || (is_fixed && time.size_bytes == 0) || evd_follow_up_of(time).unit_days > 0 ||
        span_letters(time) > 0)
        return time;
    return evd_sheet_name(
        reader, evd_text_print(reader->arena, EVD_TEXT_FMT " " EVD_TEXT_FMT, EVD_TEXT_ARG(time), EVD_TEXT_ARG(unit)));
}

static struct evd_text subgroup_of(const struct evd_sheet_reader *reader, const struct evd_sheet_place *place) {
    const struct evd_text named = evd_sheet_joined(reader, place, EVD_HOLDS_SUBGROUP);
    if (place->suffix.size_bytes == 0) return named;
    if (named.size_bytes == 0) return place->suffix;
    return evd_sheet_name(reader, evd_text_print(reader->arena, EVD_TEXT_FMT ", " EVD_TEXT_FMT,
                                                 EVD_TEXT_ARG(place->suffix), EVD_TEXT_ARG(named)));
}

void evd_sheet_qualify(struct evd_sheet_reader *reader, const struct evd_sheet_place *place,
                       const struct evd_sheet_block *block, struct evd_sheet_result *result) {
    const struct evd_recipe_source directions = block->slots[0]->of[EVD_HOLDS_DIRECTION],
                                   scores = block->slots[0]->of[EVD_HOLDS_SCORE];
    result->outcome.unit = evd_sheet_first_spelling(reader, "unit", evd_sheet_joined(reader, place, EVD_HOLDS_UNIT));
    result->result.subgroup = evd_sheet_first_spelling(reader, "subgroup", subgroup_of(reader, place));
    result->result.time = evd_sheet_first_spelling(reader, "time", time_of(reader, place));
    const struct evd_text direction =
        directions.count > 0 ? meaning_in(reader, place, EVD_HOLDS_DIRECTION, directions.parts) : EVD_TEXT("");
    if (equals(direction, "lower")) result->outcome.better = EVD_BENEFIT_LOWER;
    if (equals(direction, "higher")) result->outcome.better = EVD_BENEFIT_HIGHER;
    bool is_change = false; /* in any column */
    for (size_t i = 0; i < scores.count; i++) {
        const struct evd_text score = meaning_in(reader, place, EVD_HOLDS_SCORE, &scores.parts[i]);
        is_change |= equals(score, "change") && scores.parts[i].kind == EVD_PART_COLUMN;
        if (is_change || is_listed(score, "final|change"))
            result->outcome.score = is_change || equals(score, "change") ? EVD_SCORE_CHANGE : EVD_SCORE_FINAL;
        if (equals(score, "baseline")) result->result.time = EVD_TEXT("Baseline");
    }
}

enum evd_side evd_sheet_side(struct evd_sheet_reader *reader, const struct evd_sheet_place *place) {
    const struct evd_recipe_part *part =
        evd_recipe_part_of(place->sheet->naming->of[EVD_HOLDS_IS_CONTROL], EVD_PART_COLUMN);
    if (part == NULL) return EVD_SIDE_NONE;
    const struct evd_text text = evd_sheet_text(place->row, &place->sheet->columns[part->column]),
                          *mapped = evd_recipe_mapped(part, text);
    if (mapped == NULL && evd_sheet_cell_is_missing(text)) return EVD_SIDE_NONE;
    return is_listed(mapped != NULL ? *mapped : meaning_in(reader, place, EVD_HOLDS_IS_CONTROL, part), "control|yes")
               ? EVD_SIDE_CONTROL
               : EVD_SIDE_TREATMENT;
}

size_t evd_sheet_excluding_column(struct evd_sheet_reader *reader, const struct evd_sheet_place *place) {
    const struct evd_recipe_source source = place->sheet->naming->of[EVD_HOLDS_EXCLUSION];
    for (size_t i = 0; i < source.count; i++)
        if (source.parts[i].kind == EVD_PART_COLUMN &&
            equals(meaning_in(reader, place, EVD_HOLDS_EXCLUSION, &source.parts[i]), "leaveOut"))
            return source.parts[i].column + 1;
    return 0;
}

bool evd_sheet_leaves_out(struct evd_sheet_reader *reader, const struct evd_sheet_place *place) {
    const size_t column = evd_sheet_excluding_column(reader, place);
    if (column == 0) return false;
    const struct evd_text reason =
        evd_text_print(reader->arena, "Column %zu marks this row of " EVD_TEXT_FMT " as left out.", column,
                       EVD_TEXT_ARG(place->label));
    evd_sheet_omit(reader, place->sheet, place->row, reason.bytes);
    return true;
}

struct evd_text evd_sheet_spread_kind(struct evd_sheet_reader *reader, const struct evd_sheet_place *place,
                                      struct evd_recipe_source source) {
    return source.count > 0 ? meaning_in(reader, place, EVD_HOLDS_SPREAD_KIND, source.parts) : EVD_TEXT("heading");
}
