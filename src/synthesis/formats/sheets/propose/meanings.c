/* Shows how each column was read, and takes a person's corrections. A meaning is `mean`, or with its arm
 * `mean@control`. */
#include "synthesis/formats/sheets/propose/propose.h"

static struct evd_text column_id(const struct evd_sheet_reader *reader, const struct evd_result_sheet *sheet,
                                 const struct evd_sheet_column *column) {
    return evd_text_print(reader->arena, "column:" EVD_TEXT_FMT "%s%zu", EVD_TEXT_ARG(sheet->name),
                          sheet->name.size_bytes > 0 ? ":" : "", column->index + 1);
}

/* On a command line, a column is easier to give by its heading. */
struct evd_text evd_sheet_chosen_meaning(const struct evd_sheet_reader *reader, const struct evd_result_sheet *sheet,
                                         const struct evd_sheet_column *column) {
    const struct evd_text given = evd_sheet_choice(reader, column_id(reader, sheet, column));
    return given.size_bytes > 0 ? given
                                : evd_sheet_choice(reader, evd_sheet_question_id(reader, "column", column->name));
}

void evd_sheet_apply_choices(struct evd_sheet_reader *reader, struct evd_result_sheet *sheet) {
    EACH_COLUMN(column, sheet) {
        const struct evd_text given = evd_sheet_chosen_meaning(reader, sheet, column), id = until(given, "@");
        const struct evd_text key =
            evd_imported_name_fit(tail(given, id.size_bytes + 1), EVD_SHEET_NAME_BYTES, reader->arena);
        const int role = evd_role_named(id);
        if (role == EVD_COLUMN_ROLES || (role == EVD_HOLDS_PROPORTION && key.size_bytes > 0) ||
            (key.size_bytes > 0 && !evd_role_may_have_arm((enum evd_column_role)role)))
            continue;
        size_t group = key.size_bytes > 0 ? evd_sheet_group(sheet, key, reader->arena) : 0;
        /* Words that were not understood name an outcome only beside the arm's own word, as in `remission1`. */
        bool is_understood = column->role == (enum evd_column_role)role || column->heading->digit.size_bytes > 0 ||
                             column->heading->side != EVD_SIDE_NONE;
        if (!is_understood) column->heading->rest = column->heading->event = EVD_TEXT("");
        if (role == EVD_HOLDS_SPREAD && column->role != EVD_HOLDS_SPREAD) column->heading->numbers = 0;
        column->role = (enum evd_column_role)role;
        column->group = group;
        column->is_chosen = true;
    }
}

static struct evd_imported_option option_of(const struct evd_sheet_reader *reader, enum evd_column_role role,
                                            const struct evd_sheet_group *group) {
    if (group == NULL)
        return (struct evd_imported_option){evd_text_from(evd_role_id(role)),
                                            evd_text_from(role == EVD_HOLDS_ARM ? "Arm" : evd_role_label(role))};
    struct evd_text arm = group->name;
    if (group->side != EVD_SIDE_NONE)
        arm = evd_text_from(group->side == EVD_SIDE_CONTROL ? "the control arm" : "the intervention arm");
    return (struct evd_imported_option){
        evd_text_print(reader->arena, "%s@" EVD_TEXT_FMT, evd_role_id(role), EVD_TEXT_ARG(group->key)),
        evd_text_print(reader->arena, "%s of " EVD_TEXT_FMT, evd_role_label(role), EVD_TEXT_ARG(arm))};
}

/* The same for all columns of a sheet. */
static struct evd_imported_question list_meanings(const struct evd_sheet_reader *reader,
                                                  const struct evd_result_sheet *sheet) {
    struct evd_imported_question question = {.topic = EVD_IMPORTED_ASKS_COLUMN};
    struct evd_result_sheet offered = *sheet;
    (void)evd_sheet_group(&offered, EVD_TEXT("treatment"), reader->arena);
    (void)evd_sheet_group(&offered, EVD_TEXT("control"), reader->arena);
    for (size_t group = 0; group <= offered.group_count; group++)
        for (int role = 0; role < EVD_COLUMN_ROLES; role++)
            if (!evd_sheet_is_proposing(reader)
                    ? group == 0 && !evd_role_is_slot((enum evd_column_role)role)
                    : role != EVD_HOLDS_PROPORTION && (group == 0 || evd_role_may_have_arm((enum evd_column_role)role)))
                *EVD_SHEET_APPEND(reader, question.options, question.option_count) =
                    option_of(reader, (enum evd_column_role)role, group == 0 ? NULL : &offered.groups[group]);
    if (evd_sheet_is_proposing(reader))
        *EVD_SHEET_APPEND(reader, question.options, question.option_count) =
            option_of(reader, EVD_HOLDS_PROPORTION, NULL);
    return question;
}

static const char *layout_of(const struct evd_sheet_reader *reader, const struct evd_result_sheet *sheet) {
    if (!evd_sheet_is_proposing(reader) && sheet->recipe != NULL) return "As its recipes say";
    if (sheet->draft_count == 0) return sheet->has_bias ? "Risk of bias" : "Questions about the studies";
    for (size_t i = 0; i < sheet->column_count; i++)
        if (evd_holds_value(sheet->columns[i].role) && sheet->columns[i].group != 0) return "The arms side by side";
    if (sheet->by_role[EVD_HOLDS_ESTIMATE] != NULL) return "Effect estimates";
    bool has_arms = sheet->by_role[EVD_HOLDS_ARM] != NULL || sheet->by_role[EVD_HOLDS_IS_CONTROL] != NULL;
    return has_arms ? "A row for each arm" : "One group in each study";
}

/* The meaning in force also names the further numbers in a cell such as `12/80`. */
static void name_further_numbers(const struct evd_sheet_reader *reader, const struct evd_sheet_column *column,
                                 struct evd_imported_option *meaning, struct evd_imported_question *question) {
    const char *further = column->shape == EVD_SHAPE_FRACTION        ? "the participants"
                          : column->shape == EVD_SHAPE_WITH_INTERVAL ? "its limits"
                          : column->shape == EVD_SHAPE_WITH_SPREAD && column->role != EVD_HOLDS_EVENTS ? "its SD or SE"
                                                                                                       : NULL;
    if (further == NULL || !evd_holds_value(column->role)) return;
    meaning->label = evd_text_print(reader->arena, EVD_TEXT_FMT ", with %s", EVD_TEXT_ARG(meaning->label), further);
    question->options = evd_arena_copy(reader->arena, question->options, question->option_count * sizeof *meaning);
    for (size_t i = 0; i < question->option_count; i++)
        if (evd_text_equal(question->options[i].value, meaning->value)) question->options[i] = *meaning;
}

/* What a yes or a no would mean, going by the heading. */
static void propose_flags(struct evd_sheet_column *column) {
    const struct evd_text name = column->name;
    if (column->role == EVD_HOLDS_EXCLUSION && contains(name, "exclu") && !contains(name, "inclu")) {
        column->likely.yes = "leaveOut";
        column->likely.no = column->likely.empty = "keep";
    } else if (column->role == EVD_HOLDS_EXCLUSION && begins(name, "inclu") && !contains(name, "exclu")) {
        column->likely.yes = "keep";
        column->likely.no = "leaveOut";
    } else if (column->role == EVD_HOLDS_DIRECTION && contains(name, "high") != contains(name, "low") &&
               contains(name, "better") != contains(name, "worse")) {
        const bool is_higher = contains(name, "high") == contains(name, "better");
        column->likely.yes = is_higher ? "higher" : "lower";
        column->likely.no = is_higher ? "lower" : "higher";
    }
}

void evd_sheet_describe(struct evd_sheet_reader *reader, struct evd_result_sheet *sheet,
                        struct evd_imported_table *view) {
    const struct evd_imported_question common = list_meanings(reader, sheet);
    view->layout = evd_text_from(layout_of(reader, sheet));
    view->is_read = true;
    EACH_COLUMN(column, sheet) {
        column->question = column_id(reader, sheet, column);

        propose_flags(column);
        if (column->name.size_bytes == 0 && column->filled == 0) continue;
        struct evd_imported_question question = common;
        struct evd_imported_option meaning =
            option_of(reader, column->role, column->group == 0 ? NULL : &sheet->groups[column->group]);
        name_further_numbers(reader, column, &meaning, &question);
        struct evd_imported_column *shown = evd_sheet_view_column(reader, sheet, column, view);
        shown->meaning = meaning.label;
        if (!evd_sheet_is_proposing(reader) && evd_role_is_slot(column->role)) continue;
        shown->question = question.id = column->question;
        question.text = evd_text_print(reader->arena, EVD_TEXT_FMT ": what does it hold?",
                                       EVD_TEXT_ARG(evd_sheet_where(reader, sheet, NULL, column)));
        question.answer = column->is_unclear && !column->is_chosen ? EVD_TEXT("") : meaning.value;
        question.is_open = !column->is_chosen && evd_sheet_chosen_meaning(reader, sheet, column).size_bytes > 0;
        (void)evd_sheet_ask(reader, question);
    }
}
