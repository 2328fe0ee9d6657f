/*
 * Finds the columns in which the rows of one outcome differ. Any of them may change what the numbers mean, whatever its
 * heading, so they are ranked by their values and a person is asked.
 */
#include "synthesis/formats/sheets/propose/propose.h"

#include <stdlib.h>

enum { MOST_LISTED = 5000, MOST_CLASSES = 4, SHOWN_BYTES = 60, SHOWN_VALUES = 4 };

/* The reasons to look at a column, the weakest first. */
enum {
    DIFFERS = 1 << 0,
    HAS_CLASSES = 1 << 1,
    SEPARATES_EFFECTS = 1 << 2, /* the rows of one value favour one side, and the rest the other */
    TELLS_ROWS_APART = 1 << 3,  /* of one study and arm */
    HAS_PROPOSAL = 1 << 4
};

static int compare_entries(const void *left, const void *right) {
    const struct evd_sheet_entry *a = left, *b = right;
    if (a->outcome_number != b->outcome_number) return a->outcome_number < b->outcome_number ? -1 : 1;
    return (a->row > b->row) - (a->row < b->row);
}

/* The entries of the first one's outcome. */
static size_t run_length(const struct evd_result_sheet *sheet, size_t from) {
    size_t end = from;
    while (end < sheet->entry_count && sheet->entries[end].outcome_number == sheet->entries[from].outcome_number)
        end++;
    return end - from;
}

/* Is it filed as a description, or not read for lack of a heading? */
static bool only_describes(const struct evd_sheet_column *column) {
    return column->filled > 0 && (column->role == EVD_HOLDS_CHARACTERISTIC ||
                                  (column->role == EVD_HOLDS_IGNORE && column->name.size_bytes == 0));
}

static bool is_compared(const struct evd_sheet_column *column) {
    return only_describes(column) || column->role == EVD_HOLDS_DESIGN ||
           (column->role > EVD_HOLDS_OUTCOME && column->role <= EVD_HOLDS_ADJUSTED_FOR) ||
           (column->role == EVD_HOLDS_ARM && column->group != 0);
}

static struct evd_text text_of(const struct evd_sheet_entry *entry, const struct evd_sheet_column *column) {
    const struct evd_text text = evd_sheet_text(entry->row, column);
    return text.size_bytes > 0 ? text : evd_sheet_text(entry->lead, column);
}

/* Returns the reasons to look at the column; none if its values are the same, or are measurements such as ages. */
static unsigned tally(const struct evd_sheet_entry *entries, size_t count, const struct evd_sheet_column *column,
                      struct evd_imported_difference *ret_difference) {
    struct evd_imported_difference found = {
        .outcome = entries->outcome, .heading = column->name, .question = column->question};
    unsigned reasons = DIFFERS, effects[EVD_IMPORTED_DIFFERING_VALUES + 1] = {0}, all_effects = 0;
    for (size_t at = 0; at < count; at++) {
        const struct evd_sheet_entry *entry = &entries[at];
        if (at > 0 && entry[-1].row == entry->row) continue;
        const struct evd_text text = text_of(entry, column);
        size_t i = 0;
        while (i < found.value_count && !evd_text_equal_ignoring_case(found.values[i].text, text))
            i++;
        if (i == found.value_count && i < EVD_IMPORTED_DIFFERING_VALUES) found.values[found.value_count++].text = text;
        ++*(i < found.value_count ? &found.values[i].row_count : &found.other_row_count);
        effects[i] |= (unsigned)(entry->effect < 0) | (unsigned)(entry->effect > 0) << 1;
        /* With a row for each arm, the same arm's row is two above. */
        for (size_t back = 1; back <= 2 && back <= at; back++)
            if (evd_text_equal((entry - back)->label, entry->label) &&
                evd_text_equal((entry - back)->arm, entry->arm) &&
                !evd_text_equal_ignoring_case(text_of(entry - back, column), text))
                reasons |= TELLS_ROWS_APART;
    }
    bool is_mixed = false;
    for (size_t i = 0; i < found.value_count; i++) {
        found.values[i].text = evd_text_cut(found.values[i].text, SHOWN_BYTES);
        all_effects |= effects[i];
        is_mixed |= effects[i] == 3;
    }
    if (found.value_count <= MOST_CLASSES && found.value_count < count) reasons |= HAS_CLASSES;
    if ((reasons & HAS_CLASSES) != 0 && all_effects == 3 && !is_mixed) reasons |= SEPARATES_EFFECTS;
    *ret_difference = found;
    /* Numbers that recur, such as doses or the units that an estimate is for, are settings. */
    const bool recurs = found.other_row_count == 0 && 3 * found.value_count <= 2 * count;
    const bool is_measurement = !recurs && only_describes(column) && column->shape != EVD_SHAPE_TEXT &&
                                (reasons & (HAS_CLASSES | TELLS_ROWS_APART)) == 0;
    return found.value_count < 2 || is_measurement ? 0 : reasons;
}

/* A column over all outcomes of its sheet. */
struct suspect {
    unsigned reasons;
    size_t outcome_count;
    struct evd_imported_difference first;
    struct evd_text proposal;
};

static struct suspect *find_suspects(struct evd_sheet_reader *reader, const struct evd_result_sheet *sheet) {
    const struct evd_text *repeats = evd_sheet_asked(reader, evd_sheet_question_id(reader, "repeats", sheet->name));
    const bool has_unexplained_rows = repeats != NULL && repeats->size_bytes == 0;
    struct suspect *suspects = EVD_NEW_ARRAY(reader->arena, struct suspect, sheet->column_count);
    for (size_t i = 0; i < sheet->column_count; i++) {
        struct suspect *suspect = &suspects[i];
        const struct evd_sheet_column *column = &sheet->columns[i];
        for (size_t from = 0, count; from < sheet->entry_count && is_compared(column); from += count) {
            struct evd_imported_difference difference;
            count = run_length(sheet, from);
            const unsigned reasons = tally(sheet->entries + from, count, column, &difference);
            if (reasons != 0 && suspect->outcome_count++ == 0) suspect->first = difference;
            suspect->reasons |= reasons;
        }
        if (!only_describes(column) && column->role != EVD_HOLDS_UNIT) continue;
        suspect->proposal = evd_text_from(
            evd_sheet_propose_role(sheet, column, suspect->reasons != 0, (suspect->reasons & TELLS_ROWS_APART) != 0));
        const struct evd_text events = evd_sheet_propose_events(reader, sheet, column);
        if (events.size_bytes > 0) suspect->proposal = events;
        if (!is_listed(suspect->proposal, "characteristic|ignore")) suspect->reasons |= HAS_PROPOSAL;
        /* The column may explain the repeated rows, as a subgroup or an experiment would, so propose no answer. */
        else if (has_unexplained_rows && (suspect->reasons & TELLS_ROWS_APART) != 0)
            suspect->proposal = EVD_TEXT("");
    }
    return suspects;
}

static void list_differences(struct evd_sheet_reader *reader, const struct evd_result_sheet *sheet,
                             const struct suspect *suspects, const struct evd_sheet_entry *entries, size_t count) {
    /* List more differences on a screen, because a person who confirms a result there should have seen all of them. */
    const size_t most = reader->file->shows_cells && reader->review.difference_count < MOST_LISTED
                            ? EVD_IMPORTED_QUESTIONS
                            : EVD_IMPORTED_DIFFERENCES;
    struct evd_imported_difference best[EVD_IMPORTED_QUESTIONS + 1];
    unsigned ranks[EVD_IMPORTED_QUESTIONS + 1];
    size_t found = 0;
    for (size_t i = 0; i < sheet->column_count; i++) {
        struct evd_imported_difference difference;
        unsigned rank = suspects[i].outcome_count == 0 ? 0 : tally(entries, count, &sheet->columns[i], &difference);
        if (rank == 0) continue;
        /* What a column was said to be stays in view. */
        if ((suspects[i].reasons & HAS_PROPOSAL) != 0 || (sheet->columns[i].is_chosen && sheet->columns[i].role != 0))
            rank |= HAS_PROPOSAL;
        if (sheet->columns[i].describes_design) rank |= HAS_PROPOSAL; /* case reports among trials */
        size_t at = found;
        for (; at > 0 && ranks[at - 1] < rank; at--) {
            best[at] = best[at - 1];
            ranks[at] = ranks[at - 1];
        }
        if (evd_sheet_asked(reader, difference.question) == NULL) difference.question = EVD_TEXT("");
        best[at] = difference;
        ranks[at] = rank;
        found += found < most;
    }
    for (size_t i = 0; i < found; i++)
        *EVD_SHEET_APPEND(reader, reader->review.differences, reader->review.difference_count) = best[i];
}

static void doubt_column(struct evd_sheet_reader *reader, const struct evd_result_sheet *sheet,
                         const struct evd_sheet_column *column, const struct suspect *suspect) {
    const size_t at = *evd_sheet_position(reader, &reader->positions.question, &column->question, 1);
    if (column->is_chosen || at == EVD_IMPORTED_NONE || reader->review.questions[at].is_open) return;
    struct evd_imported_question *question = &reader->review.questions[at];
    question->is_doubt = true;
    question->proposal = suspect->proposal;
    const int likely = evd_role_named(suspect->proposal);
    const bool needs_slot =
        !evd_sheet_is_proposing(reader) && likely < EVD_COLUMN_ROLES && evd_role_is_slot((enum evd_column_role)likely);
    if (needs_slot) question->proposal = EVD_TEXT("");
    if (suspect->outcome_count == 0) return;
    if (suspect->outcome_count == 1 && !equals(suspect->proposal, "spreadKind"))
        question->outcome = suspect->first.outcome;
    struct evd_buffer text;
    evd_buffer_init(&text, reader->arena, EVD_KIB / 4);
    evd_buffer_print(&text, EVD_TEXT_FMT " differs between rows that would be pooled:",
                     EVD_TEXT_ARG(evd_sheet_where(reader, sheet, NULL, column)));
    for (size_t i = 0; i < suspect->first.value_count && i < SHOWN_VALUES; i++) {
        const struct evd_text value = suspect->first.values[i].text;
        evd_buffer_print(&text, i == 0 ? " " : ", ");
        if (value.size_bytes == 0) evd_buffer_print(&text, "an empty cell");
        if (value.size_bytes > 0) evd_buffer_print(&text, "“" EVD_TEXT_FMT "”", EVD_TEXT_ARG(value));
    }
    evd_buffer_print(&text, "%s. ", suspect->first.value_count > SHOWN_VALUES ? " and others" : "");
    if (needs_slot)
        evd_buffer_print(&text, "If it holds “%s”, give it that slot. Otherwise, what does it hold?",
                         evd_role_label((enum evd_column_role)likely));
    else
        evd_buffer_print(&text, "What does it hold?");
    question->text = evd_buffer_text(&text);
}

static void ask_about_rest(struct evd_sheet_reader *reader, const struct evd_result_sheet *sheet, struct evd_text id,
                           const struct evd_sheet_column *example, size_t count, bool is_suspected) {
    static struct evd_imported_option options[] = {OPTION("describe", "They only describe the studies")};
    const struct evd_text where = evd_sheet_where(reader, sheet, NULL, example);
    const struct evd_imported_question question = {
        .id = id, DOUBT(options, 0), .changes_no_number = !is_suspected, .proposal = options[0].value};
    (void)evd_sheet_askf(
        reader, question,
        "Rows that would be pooled differ in %zu other column%s, such as " EVD_TEXT_FMT
        ". If one holds the outcome, scale, spread, direction, time or an exclusion, correct its meaning.",
        count, count == 1 ? "" : "s", EVD_TEXT_ARG(where));
}

/*
 * A column whose values suggest a meaning gets its own doubt, and one answer settles all the others. Those stop an
 * import only if the data point at one of them: nearly every sheet has a column that merely differs, such as Country.
 */
static void ask_about_suspects(struct evd_sheet_reader *reader, const struct evd_result_sheet *sheet,
                               const struct suspect *suspects) {
    const struct evd_text id = evd_sheet_question_id(reader, "differences", sheet->name);
    const struct evd_sheet_column *example = NULL;
    size_t rest = 0;
    bool is_suspected = false;
    for (unsigned reasons = 2 * HAS_PROPOSAL - 1; reasons > 0; reasons--)
        for (size_t i = 0; i < sheet->column_count; i++) {
            const struct evd_sheet_column *column = &sheet->columns[i];
            if (suspects[i].reasons != reasons || (!only_describes(column) && reasons < HAS_PROPOSAL) ||
                column->is_rating_in_doubt || column->is_estimate_in_doubt || column->describes_design)
                continue;
            if (reasons >= HAS_PROPOSAL) doubt_column(reader, sheet, column, &suspects[i]);
            if (reasons >= HAS_PROPOSAL || column->is_chosen) continue;
            if (rest++ == 0) example = column;
            is_suspected |= (reasons & (SEPARATES_EFFECTS | TELLS_ROWS_APART)) != 0;
        }
    /* Any answer about a column of designs would stop them from being read, so it is named here instead. */
    for (size_t i = 0; i < sheet->column_count; i++) {
        if (suspects[i].reasons == 0 || !sheet->columns[i].describes_design) continue;
        example = &sheet->columns[i];
        is_suspected = true;
        rest++;
    }
    if (rest > 0) ask_about_rest(reader, sheet, id, example, rest, is_suspected);
}

void evd_sheet_find_differences(struct evd_sheet_reader *reader, struct evd_result_sheet *sheet) {
    if (sheet->entry_count == 0) return;
    qsort(sheet->entries, sheet->entry_count, sizeof *sheet->entries, compare_entries);
    const struct suspect *suspects = find_suspects(reader, sheet);
    for (size_t from = 0, count; from < sheet->entry_count; from += count) {
        count = run_length(sheet, from);
        list_differences(reader, sheet, suspects, sheet->entries + from, count);
    }
    ask_about_suspects(reader, sheet, suspects);
}
