/* Reads a file's sheets in turn, and asks what is still missing at the end. */
#include "synthesis/formats/sheets/apply/apply.h"
#include "synthesis/formats/sheets/propose/propose.h"

#include "evidenced/base/array.h"
#include "evidenced/domain/studies/origin.h"
#include "formats/input/normal_text.h"

static const char ADVICE[] =
    " If it has only t, F, or values before and after, add columns for the estimate and its standard error.";

static bool names_studies(const struct evd_result_sheet *sheet) {
    return sheet->naming->of[EVD_HOLDS_STUDY].count > 0 || sheet->by_role[EVD_HOLDS_AUTHOR] != NULL ||
           sheet->by_role[EVD_HOLDS_TITLE] != NULL;
}

static bool is_wanted(struct evd_sheet_reader *reader, const struct evd_result_sheet *sheet) {
    static struct evd_imported_option options[] = {OPTION("read", "Read it"), OPTION("ignore", "Leave it out")};
    if (reader->sheet_count == 1) return true;
    const struct evd_imported_question question = {
        .id = evd_sheet_question_id(reader, "sheet", sheet->name), OPTIONS(options), .answer = options[0].value};
    const struct evd_text answer =
        evd_sheet_askf(reader, question, "Should the sheet " EVD_TEXT_FMT " be read?", EVD_TEXT_ARG(sheet->name));
    return equals(answer, "read");
}

/* A row without a value belongs to the one above. */
static void select_rows(const struct evd_sheet_reader *reader, struct evd_result_sheet *sheet) {
    const struct evd_review_file *file = reader->file;
    struct evd_buffer names[] = {{.arena = reader->arena}, {.arena = reader->arena}};
    const struct evd_text heading = evd_text_normalise(file->only_column, &names[0]),
                          wanted = evd_text_normalise(file->only_value, &names[1]);
    for (size_t i = 0; i < sheet->column_count && heading.size_bytes > 0; i++) {
        if (!evd_text_equal_ignoring_case(sheet->columns[i].name, heading)) continue;
        struct evd_text value = wanted;
        size_t kept = sheet->first_data_row;
        for (size_t at = kept; at < sheet->row_count; at++) {
            const struct evd_text own = evd_sheet_text(&sheet->rows[at], &sheet->columns[i]);
            if (own.size_bytes > 0) value = own;
            if (evd_text_equal_ignoring_case(value, wanted)) sheet->rows[kept++] = sheet->rows[at];
        }
        sheet->row_count = kept;
    }
}

/* A person may still write a recipe for it. `header` is NULL if none was found. */
static void show_unread(struct evd_sheet_reader *reader, const struct evd_result_sheet *sheet,
                        const struct evd_header_rows *header, struct evd_imported_table view) {
    if (!reader->file->shows_cells || sheet->row_count < 2) return;
    struct evd_result_sheet copy = *sheet;
    size_t first = 0;
    while (first + 2 < sheet->row_count && sheet->rows[first].filled < 2)
        first++;
    if (sheet->columns == NULL) {
        reader->is_silent = true;
        evd_sheet_take_header(reader, &copy, header != NULL ? *header : (struct evd_header_rows){first, first}, NULL);
        reader->is_silent = false;
    }
    EACH_COLUMN(column, &copy)
    if (column->name.size_bytes > 0 || column->filled > 0) (void)evd_sheet_view_column(reader, &copy, column, &view);
    evd_sheet_view_finish(reader, &copy, view);
}

/* Lays the table out as its headings suggest. False if it is not read. */
static bool take_proposal(struct evd_sheet_reader *reader, struct evd_result_sheet *sheet,
                          struct evd_imported_table view) {
    struct evd_header_rows header;
    if (!evd_sheet_find_header(reader, sheet, &header)) {
        evd_sheet_omit(reader, sheet, NULL, "No row has headings such as Study, Events or Mean.");
        show_unread(reader, sheet, NULL, view);
        return false;
    }
    if (!evd_sheet_is_proposing(reader) && evd_sheet_seems_to_have_results(reader, sheet, header)) {
        evd_sheet_omit(reader, sheet, NULL, "No recipe reads its results.");
        show_unread(reader, sheet, &header, view);
        return false;
    }
    evd_sheet_take_header(reader, sheet, header, NULL);
    if (!is_wanted(reader, sheet)) {
        evd_sheet_omit(reader, sheet, NULL, "The sheet is left out on request.");
        show_unread(reader, sheet, &header, view);
        return false;
    }
    evd_sheet_assign_roles(reader, sheet);
    evd_sheet_settle_marks(reader, sheet);
    evd_sheet_group_columns(reader, sheet);
    if (!evd_sheet_is_proposing(reader)) sheet->draft_count = 0;
    return true;
}

/* Replaces the tables with the passes over them. */
static void read_layouts(struct evd_sheet_reader *reader) {
    struct evd_sheet_passes passes = {0};
    for (size_t at = 0; at < reader->sheet_count && !reader->source->failed; at++) {
        struct evd_result_sheet *sheet = &reader->sheets[at];
        struct evd_imported_table view = evd_sheet_view_rows(reader, sheet);
        struct evd_recipes recipes = {0};
        if (!evd_sheet_is_proposing(reader)) recipes = evd_sheet_sent_recipes(reader, sheet);
        if (recipes.count > 0)
            evd_sheet_lay_out_for(reader, sheet, recipes);
        else if (take_proposal(reader, sheet, view))
            recipes = evd_sheet_propose_recipes(reader, sheet);
        else
            continue;
        for (size_t i = 0; i < recipes.count; i++) {
            if (recipes.items[i]->has_table) continue;
            evd_sheet_check_made_for(reader, sheet, recipes.items[i]);
            recipes.items[i]->yield.table = reader->review.table_count;
            recipes.items[i]->has_table = true;
        }
        evd_sheet_describe(reader, sheet, &view);
        evd_sheet_view_finish(reader, sheet, view);
        sheet->table = at;
        evd_sheet_add_passes(reader, sheet, recipes, &passes);
        reader->table_count++;
    }
    reader->sheets = passes.items;
    reader->sheet_count = passes.count;
    if (evd_sheet_is_proposing(reader)) evd_sheet_finish_proposals(reader);
}

/* Any answer leaves it open: only the columns' meanings can close it. */
static void ask_for_columns(struct evd_sheet_reader *reader, const struct evd_result_sheet *sheet, const char *what,
                            const char *advice) {
    static struct evd_imported_option options[] = {OPTION("corrected", "Correct the meanings of the columns")};
    const struct evd_imported_question question = {
        .id = evd_sheet_question_id(reader, "columns", sheet->name), OPTIONS(options), .is_open = true};
    (void)evd_sheet_ask_at(reader, sheet, NULL, NULL, question,
                           " has no column that is known to hold %s. Say what its columns hold.%s", what, advice);
}

/* Sheets of results say which studies there are. Other sheets may list excluded ones too. */
static void read_sheets(struct evd_sheet_reader *reader) {
    bool has_data = false;
    for (size_t at = 0; at < reader->sheet_count; at++) {
        struct evd_result_sheet *sheet = &reader->sheets[at];
        if (sheet->block_count == 0 && !sheet->has_bias) continue;
        has_data = true;
        if (evd_sheet_is_proposing(reader)) evd_sheet_ask_about_lone_arm(reader, sheet);
        if (names_studies(sheet)) {
            evd_sheet_read_rows(reader, sheet, true);
            evd_sheet_find_differences(reader, sheet);
        } else if (!evd_sheet_is_proposing(reader)) {
            evd_sheet_omit(reader, sheet, NULL, "No column names the studies.");
        } else {
            ask_for_columns(reader, sheet, "the studies’ names", "");
        }
    }
    if (!has_data) ask_for_columns(reader, &reader->sheets[0], "results or risk of bias", ADVICE);
    for (size_t at = 0; at < reader->sheet_count && has_data; at++) {
        struct evd_result_sheet *sheet = &reader->sheets[at];
        if (sheet->block_count > 0 || sheet->has_bias) continue;
        if (!names_studies(sheet))
            evd_sheet_omit(reader, sheet, NULL, "No column names the studies.");
        else if (!evd_sheet_names_known_study(reader, sheet)) /* such as a codebook */
            evd_sheet_omit(reader, sheet, NULL, "No row names a study of the results.");
        else
            evd_sheet_read_rows(reader, sheet, false);
    }
}

/* "Higher is better" beside a hazard ratio may speak of survival or of the ratio, so only this answer decides. */
static void ask_for_event(struct evd_sheet_reader *reader, struct evd_imported_outcome *outcome) {
    static struct evd_imported_option options[] = {
        OPTION("unwanted", "Unwanted, such as death: a ratio below 1 favours the intervention"),
        OPTION("wanted", "Wanted, such as recovery: a ratio above 1 favours the intervention"),
        OPTION("none", "Not known: the plot favours neither side")};
    const struct evd_imported_question question = {
        .id = evd_sheet_question_id(reader, "event", outcome->name), OPTIONS(options), .answer = EVD_TEXT("none")};
    const struct evd_text answer = evd_sheet_askf(
        reader, question, EVD_TEXT_FMT ": is the event of its hazard ratio wanted?", EVD_TEXT_ARG(outcome->name));
    if (equals(answer, "unwanted")) outcome->event = EVD_EVENT_UNWANTED;
    if (equals(answer, "wanted")) outcome->event = EVD_EVENT_WANTED;
}

static void ask_for_directions(struct evd_sheet_reader *reader) {
    static struct evd_imported_option options[] = {
        OPTION("lower", "Lower is better"), OPTION("higher", "Higher is better"),
        OPTION("none", "Neither, or not known"), OPTION("neither", "Neither is better")};
    for (size_t at = 0; at < reader->review.outcome_count; at++) {
        struct evd_imported_outcome *outcome = &reader->review.outcomes[at];
        const struct evd_text id = evd_sheet_question_id(reader, "direction", outcome->name);
        const bool has_event = reader->file->states_events && outcome->estimate_type == EVD_EFFECT_HR;
        if (has_event) ask_for_event(reader, outcome);
        if (outcome->better != 0 || outcome->format > EVD_REPORTED_AS_ESTIMATE) continue;
        if (has_event && evd_sheet_choice(reader, id).size_bytes == 0) continue;
        const struct evd_text answer =
            evd_sheet_ask(reader, (struct evd_imported_question){
                                      .id = id,
                                      .topic = EVD_IMPORTED_ASKS_DIRECTION,
                                      .text = evd_text_print(reader->arena, EVD_TEXT_FMT ": is lower or higher better?",
                                                             EVD_TEXT_ARG(outcome->name)),
                                      OPTIONS(options),
                                      .outcome = outcome->name});
        if (equals(answer, "lower")) outcome->better = EVD_BENEFIT_LOWER;
        if (equals(answer, "higher")) outcome->better = EVD_BENEFIT_HIGHER;
        outcome->is_neither_better = equals(answer, "neither");
    }
}

/* A bad cell is a question and no refusal, because its cause may be a misread column, which a person can correct. */
static void report_losses(struct evd_sheet_reader *reader) {
    static struct evd_imported_option options[] = {OPTION("skip", "Leave out what cannot be read")};
    if (reader->unlisted_omissions > 0)
        *EVD_SHEET_APPEND(reader, reader->review.omissions, reader->review.omission_count) =
            (struct evd_imported_omission){
                .where = EVD_TEXT("The file"),
                .reason = evd_text_print(reader->arena, "Further entries that do not fit in this list: %zu.",
                                         reader->unlisted_omissions)};
    if (reader->bad_cells == 0) return;
    const struct evd_text more =
        reader->bad_cells == 1
            ? EVD_TEXT("")
            : evd_text_print(reader->arena, " Further cells that cannot be read: %zu.", reader->bad_cells - 1);
    const struct evd_imported_question question = {.id = EVD_TEXT("unreadable"), OPTIONS(options)};
    (void)evd_sheet_askf(reader, question,
                         EVD_TEXT_FMT EVD_TEXT_FMT " Correct the file or the column’s meaning, or leave that out.",
                         EVD_TEXT_ARG(reader->first_bad_cell), EVD_TEXT_ARG(more));
}

/* Several passes over one table meet the same notes and totals, and the rows that only another takes. */
static void drop_repeated_omissions(struct evd_sheet_reader *reader) {
    struct evd_imported_review *review = &reader->review;
    size_t kept = 0;
    for (size_t i = 0; i < review->omission_count; i++) {
        const struct evd_text names[] = {review->omissions[i].where, review->omissions[i].reason};
        if (equals(names[1], EVD_SHEET_NO_RESULT) &&
            *evd_sheet_position(reader, &reader->positions.row_with_result, names, 1) != EVD_IMPORTED_NONE)
            continue;
        size_t *first = evd_sheet_position(reader, &reader->positions.omission, names, EVD_COUNT_OF(names));
        if (*first == EVD_IMPORTED_NONE) review->omissions[ *first = kept++] = review->omissions[i];
    }
    review->omission_count = kept;
}

/* The recipes get the outcomes' names, so that they need no heading for them when they are sent back. */
static void report_recipes(struct evd_sheet_reader *reader) {
    struct evd_imported_review *review = &reader->review;
    const struct evd_review_file *file = reader->file;
    if (reader->recipes.count == 0) return;
    review->recipe_count = reader->recipes.count;
    review->yields = EVD_NEW_ARRAY(reader->arena, struct evd_imported_yield, review->recipe_count);
    for (size_t i = 0; i < reader->recipes.count; i++) {
        struct evd_recipe *recipe = reader->recipes.items[i];
        struct evd_recipe_source *outcome = &recipe->slots.of[EVD_HOLDS_OUTCOME];
        const struct evd_recipe_part name = {.kind = EVD_PART_TEXT,
                                             .text = recipe->given_outcome,
                                             .marks =
                                                 outcome->count > 0 || recipe->has_named_rows ? EVD_PART_FALLBACK : 0};
        if (name.text.size_bytes > 0 && !equals(name.text, EVD_UNNAMED_OUTCOME))
            (void)evd_recipe_add_part(outcome, name, reader->arena);
        review->yields[i] = recipe->yield;
    }
    review->recipes = evd_recipes_write(reader->recipes, reader->arena);
    if (review->recipes.size_bytes > EVD_LIMIT_IMPORT_LINE_BYTES)
        evd_sheet_omit_summary(reader, EVD_TEXT("The recipes"),
                               EVD_TEXT("The recipes take more than 1 MiB, so the project does not keep them for a "
                                        "corrected file. To keep them, split the file."));
    const size_t renamed = review->recipe_choice_count;
    for (size_t i = 0; i < file->choice_count; i++) {
        /* The recipes now remember this file, and the next change must be asked about again. */
        bool holds =
            !evd_choice_is_about_columns(&file->choices[i]) && !equals(until(file->choices[i].id, ":"), "changed");
        for (size_t at = 0; at < renamed && holds; at++)
            holds = !evd_text_equal_ignoring_case(review->recipe_choices[at].id, file->choices[i].id);
        if (holds) *EVD_SHEET_APPEND(reader, review->recipe_choices, review->recipe_choice_count) = file->choices[i];
    }
}

static bool read_sent_recipes(struct evd_sheet_reader *reader) {
    enum { SHOWN_BYTES = 100 };
    const struct evd_review_file *file = reader->file;
    if (!evd_recipes_read(file, reader->arena, &reader->recipes, reader->source)) return false;
    for (size_t i = 0; i < file->choice_count; i++)
        if (evd_choice_is_about_columns(&file->choices[i]))
            return evd_source_failf(reader->source, EVD_ERROR_UNUSABLE_COLUMN,
                                    "The answer to “" EVD_TEXT_FMT
                                    "” chooses the columns of a result. With recipes, only "
                                    "they do that. Leave the answer out.",
                                    EVD_TEXT_ARG(evd_text_cut(file->choices[i].id, SHOWN_BYTES)));
    return true;
}

/* Keeps what a person needs to write another recipe. */
static void stop_at_obstacle(struct evd_sheet_reader *reader) {
    const struct evd_imported_review read = reader->review;
    reader->review = (struct evd_imported_review){.kind = read.kind,
                                                  .format = read.format,
                                                  .encoding = read.encoding,
                                                  .tables = read.tables,
                                                  .table_count = read.table_count,
                                                  .recipe_choices = read.recipe_choices,
                                                  .recipe_choice_count = read.recipe_choice_count,
                                                  .questions = read.questions,
                                                  .question_count = read.question_count,
                                                  .obstacle = reader->source->error.message};
    reader->source->failed = false;
}

static void read_tables(struct evd_sheet_reader *reader) {
    read_layouts(reader);
    if (reader->source->failed) return;
    if (reader->sheet_count == 0) {
        evd_source_failf(reader->source, EVD_ERROR_NO_KNOWN_COLUMN,
                         "The file has no table of results. That needs a row of headings such as Study, Events and "
                         "Total, and rows of numbers below it.");
        return;
    }
    evd_sheet_find_suffixes(reader); /* in all reviewers' rows, so that each gets the same studies */
    for (size_t at = 0; at < reader->sheet_count; at++)
        select_rows(reader, &reader->sheets[at]);
    for (size_t at = 0; at < reader->sheet_count && reader->sheet_count > reader->table_count; at++)
        evd_sheet_note_taken_rows(reader, &reader->sheets[at]);
    read_sheets(reader);
    evd_sheet_check_turns(reader);
    if (reader->source->failed) return;
    evd_sheet_finish_studies(reader);
    evd_sheet_finish_papers(reader);
    evd_sheet_finish_arms(reader);
    evd_sheet_place_descriptions(reader);
    evd_sheet_find_question_kinds(reader);
    ask_for_directions(reader);
    evd_sheet_ask_about_scales(reader);
    evd_sheet_doubt_intervals(reader);
    evd_sheet_drop_stray_baselines(reader);
    if (!reader->file->needs_outcome_names) { /* an existing project has its own analyses */
        evd_sheet_group_arms(reader);
        evd_sheet_separate_controls(reader);
        evd_sheet_ask_about_strata(reader);
    }
    evd_sheet_finish_effects(reader);
    evd_sheet_tie_baselines(reader);
    if (reader->file->needs_design) evd_sheet_ask_for_design(reader);
    if (reader->sheet_count > reader->table_count) drop_repeated_omissions(reader);
    if (reader->file->form == NULL) evd_sheet_list_lone_arms(reader);
    evd_sheet_list_bad_variances(reader);
    report_losses(reader);
}

static void read_file(struct evd_sheet_reader *reader) {
    if (!evd_sheet_is_proposing(reader) && !read_sent_recipes(reader)) return;
    evd_sheet_load(reader);
    if (!evd_sheet_is_proposing(reader) && !reader->source->failed) evd_sheet_split_for_recipes(reader);
    if (reader->source->failed) return;
    read_tables(reader);
    if (reader->source->failed && reader->file->shows_cells && reader->review.table_count > 0) stop_at_obstacle(reader);
    if (!reader->source->failed) report_recipes(reader);
}

bool evd_result_sheets_read(const struct evd_review_file *file, struct evd_arena *arena,
                            struct evd_imported_review *ret_review, struct evd_table_refusal *ret_refusal) {
    struct evd_sheet_reader reader = {.file = file, .arena = arena, .review = {.kind = EVD_IMPORTED_SHEET}};
    if (file->content.size_bytes > EVD_IMPORTED_FILE_BYTES) {
        *ret_refusal =
            evd_table_refuse(EVD_ERROR_TOO_MANY_BYTES, (struct evd_table_place){0}, EVD_IMPORTED_FILE_BYTES, arena);
        return false;
    }
    reader.is_choice_used = EVD_NEW_ARRAY(arena, bool, file->choice_count);
    const struct evd_text answered = evd_sheet_choice(&reader, EVD_TEXT("encoding"));
    reader.source = evd_source_open(file->content, file->encoding.size_bytes > 0 ? file->encoding : answered,
                                    (struct evd_page_eviction){0}, arena);
    if (!reader.source->failed) read_file(&reader);
    reader.review.is_choice_used = reader.is_choice_used;
    if (reader.source->failed)
        *ret_refusal = reader.source->error;
    else
        *ret_review = reader.review;
    return !reader.source->failed;
}
