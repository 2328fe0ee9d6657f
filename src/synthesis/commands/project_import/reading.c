#include "evidenced/synthesis/commands/reading.h"

#include "evidenced/base/array.h"
#include "evidenced/synthesis/domain/analysis/form_data.h"
#include "evidenced/synthesis/domain/imported/questions.h"

static struct evd_text as_name(struct evd_text text) {
    return evd_text_cut(text, EVD_LIMIT_NAME_BYTES);
}

/* An outcome's name in the form that an analysis uses for it. */
static struct evd_text outcome_name(struct evd_text text, struct evd_arena *arena) {
    return text.size_bytes == 0 ? text : evd_term_of(text, arena).name;
}

static struct evd_file_question question_view(const struct evd_imported_question *question, struct evd_arena *arena) {
    static const char *const topics[] = {
        [EVD_IMPORTED_ASKS_CONTROL] = "control", [EVD_IMPORTED_ASKS_DIRECTION] = "direction",
        [EVD_IMPORTED_ASKS_SPREAD] = "spread",   [EVD_IMPORTED_ASKS_VALUE] = "value",
        [EVD_IMPORTED_ASKS_ARM] = "arm",         [EVD_IMPORTED_ASKS_COLUMN] = "column",
        [EVD_IMPORTED_ASKS_OTHER] = "other"};
    struct evd_file_question view = {
        .id = question->id,
        .topic = evd_text_from(topics[question->topic]),
        .text = question->text,
        .options = {EVD_NEW_ARRAY(arena, struct evd_file_option, question->option_count), question->option_count},
        .answer = question->answer,
        .is_open = question->is_open || question->is_doubt,
        .is_doubt = evd_imported_question_is_doubt(question),
        .proposal = question->is_doubt ? question->proposal : (struct evd_text){0},
        .outcome = outcome_name(question->outcome, arena)};
    for (size_t i = 0; i < question->option_count; i++)
        view.options.items[i] =
            (struct evd_file_option){.value = question->options[i].value, .label = question->options[i].label};
    return view;
}

static struct evd_file_value *values_view(const struct evd_imported_differing_value *values, size_t count,
                                          struct evd_arena *arena) {
    struct evd_file_value *views = EVD_NEW_ARRAY(arena, struct evd_file_value, count);
    for (size_t i = 0; i < count; i++) {
        if (values[i].text.size_bytes > 0) views[i].text = as_name(values[i].text);
        views[i].row_count = (int64_t)values[i].row_count;
    }
    return views;
}

static struct evd_file_column column_view(const struct evd_imported_column *column, struct evd_arena *arena) {
    const size_t most = EVD_COUNT_OF(column->examples);
    struct evd_file_column view = {
        .letter = column->letter,
        .heading = as_name(column->heading),
        .meaning = as_name(column->meaning),
        .examples.items = EVD_NEW_ARRAY(arena, struct evd_text, most),
        .is_hidden = column->is_hidden,
        .values = {values_view(column->values, column->value_count, arena), column->value_count},
        .other_row_count = (int64_t)column->other_row_count};
    if (column->question.size_bytes > 0) view.question = column->question;
    for (size_t i = 0; i < most; i++)
        if (column->examples[i].size_bytes > 0)
            view.examples.items[view.examples.count++] = as_name(column->examples[i]);
    return view;
}

static struct evd_file_table table_view(const struct evd_imported_table *table, struct evd_arena *arena) {
    struct evd_file_table view = {
        .name = as_name(table->name),
        .layout = as_name(table->layout),
        .row_count = (int64_t)table->row_count,
        .columns = {EVD_NEW_ARRAY(arena, struct evd_file_column, table->column_count), table->column_count},
        .first_row = table->first_row,
        .last_row = table->last_row,
        .is_read = table->is_read,
        .rows = {EVD_NEW_ARRAY(arena, struct evd_file_row, table->shown_row_count), table->shown_row_count}};
    if (table->sheet.size_bytes > 0) view.sheet = table->sheet;
    for (size_t i = 0; i < table->column_count; i++)
        view.columns.items[i] = column_view(&table->columns[i], arena);
    for (size_t i = 0; i < table->shown_row_count; i++)
        view.rows.items[i] =
            (struct evd_file_row){.number = table->shown_rows[i].number, .cells = table->shown_rows[i].cells};
    return view;
}

static struct evd_file_difference difference_view(const struct evd_imported_difference *difference,
                                                  struct evd_arena *arena) {
    return (struct evd_file_difference){
        .outcome = outcome_name(difference->outcome, arena),
        .heading = as_name(difference->heading),
        .values = {values_view(difference->values, difference->value_count, arena), difference->value_count},
        .other_row_count = (int64_t)difference->other_row_count,
        .question = difference->question};
}

static struct evd_recipe_row slotted_row_view(const struct evd_imported_slotted_row *row, struct evd_arena *arena) {
    struct evd_recipe_slot_text *slots = EVD_NEW_ARRAY(arena, struct evd_recipe_slot_text, row->slot_count);
    for (size_t i = 0; i < row->slot_count; i++)
        slots[i] = (struct evd_recipe_slot_text){
            .slot = row->slots[i].name, .arm = (int64_t)row->slots[i].arm, .text = as_name(row->slots[i].text)};
    return (struct evd_recipe_row){.row = row->number, .slots = {slots, row->slot_count}};
}

static struct evd_recipe_result yield_view(const struct evd_imported_yield *yield, struct evd_arena *arena) {
    struct evd_recipe_result view = {
        .table = (int64_t)yield->table,
        .outcomes = {EVD_NEW_ARRAY(arena, struct evd_text, yield->outcomes.count), yield->outcomes.count},
        .taken = (int64_t)yield->taken,
        .filtered = (int64_t)yield->filtered,
        .incomplete = (int64_t)yield->incomplete,
        .continued = (int64_t)yield->continued,
        .left_out = {EVD_NEW_ARRAY(arena, struct evd_left_out_row, yield->untaken_count), yield->untaken_count},
        .first_rows = {EVD_NEW_ARRAY(arena, struct evd_recipe_row, yield->first_row_count), yield->first_row_count}};
    for (size_t i = 0; i < yield->outcomes.count; i++)
        view.outcomes.items[i] = outcome_name(yield->outcomes.items[i], arena);
    for (size_t i = 0; i < yield->untaken_count; i++)
        view.left_out.items[i] = (struct evd_left_out_row){
            .row = yield->untaken[i].number,
            .reason = yield->untaken[i].is_filtered ? EVD_TEXT("filtered") : EVD_TEXT("incomplete")};
    for (size_t i = 0; i < yield->first_row_count; i++)
        view.first_rows.items[i] = slotted_row_view(&yield->first_rows[i], arena);
    return view;
}

static struct evd_file_answer *recipe_answers(const struct evd_imported_review *review, struct evd_arena *arena) {
    struct evd_file_answer *answers = EVD_NEW_ARRAY(arena, struct evd_file_answer, review->recipe_choice_count);
    for (size_t i = 0; i < review->recipe_choice_count; i++)
        answers[i] =
            (struct evd_file_answer){.id = review->recipe_choices[i].id, .value = review->recipe_choices[i].value};
    return answers;
}

struct evd_results_preview evd_results_preview_of(const struct evd_imported_review *review, struct evd_arena *arena) {
    struct evd_results_preview view = {
        .questions = {EVD_NEW_ARRAY(arena, struct evd_file_question, review->question_count), review->question_count},
        .tables = {EVD_NEW_ARRAY(arena, struct evd_file_table, review->table_count), review->table_count},
        .differences = {EVD_NEW_ARRAY(arena, struct evd_file_difference, review->difference_count),
                        review->difference_count},
        .recipes = evd_recipes_member(review->recipes, arena),
        .recipe_answers = {recipe_answers(review, arena), review->recipe_choice_count},
        .recipe_results = {EVD_NEW_ARRAY(arena, struct evd_recipe_result, review->recipe_count), review->recipe_count}};
    for (size_t i = 0; i < review->question_count; i++)
        view.questions.items[i] = question_view(&review->questions[i], arena);
    for (size_t i = 0; i < review->table_count; i++)
        view.tables.items[i] = table_view(&review->tables[i], arena);
    for (size_t i = 0; i < review->difference_count; i++)
        view.differences.items[i] = difference_view(&review->differences[i], arena);
    for (size_t i = 0; i < review->recipe_count; i++)
        view.recipe_results.items[i] = yield_view(&review->yields[i], arena);
    return view;
}

struct evd_kept_recipes *evd_kept_recipes_of(const struct evd_imported_review *review, struct evd_arena *arena) {
    if (review->recipes.size_bytes == 0 || review->recipes.size_bytes > EVD_LIMIT_IMPORT_LINE_BYTES) return NULL;
    const struct evd_kept_recipes kept = {.recipes = review->recipes,
                                          .answers = {recipe_answers(review, arena), review->recipe_choice_count}};
    return evd_arena_copy(arena, &kept, sizeof kept);
}

struct evd_text evd_recipes_member(struct evd_text list, struct evd_arena *arena) {
    return list.size_bytes == 0 ? list : evd_text_print(arena, "\"recipes\":" EVD_TEXT_FMT, EVD_TEXT_ARG(list));
}
