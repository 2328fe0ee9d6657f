/* The tables of the summary of findings, each with the paragraph before it. */
#include "evidenced/records/list.h"
#include "evidenced/synthesis/domain/grade/certainty.h"
#include "evidenced/synthesis/domain/manuscript/grade/section.h"
#include "evidenced/synthesis/domain/wording/counts.h"
#include "evidenced/synthesis/domain/wording/lists.h"
#include "evidenced/synthesis/domain/wording/names.h"
#include "synthesis/domain/manuscript/grade/text.h"

#include <assert.h>

enum { MOST_NAMED_OUTCOMES = 3 };

static bool is_outdated(const struct evd_grade_row_view *row) {
    return row->state.value == EVD_GRADE_STATE_OUTDATED && row->problem.size_bytes == 0;
}

static bool is_unrated(const struct evd_grade_row_view *row) {
    return row->state.value == EVD_GRADE_STATE_UNRATED && row->result != NULL;
}

static bool lacks_phrases(const struct evd_grade_row_view *row) {
    return row->lacks_phrases;
}

/* "“Pain” and “Death”", or "5 outcomes". Empty if the test holds for no row. */
static const char *outcomes_where(const struct evd_grade_table_view *table,
                                  bool (*holds)(const struct evd_grade_row_view *row), struct evd_builder *builder) {
    struct evd_arena *arena = evd_builder_arena(builder);
    const char *names[MOST_NAMED_OUTCOMES];
    size_t count = 0;
    for (const struct evd_grade_row_view *row = table->rows.items; row < table->rows.items + table->rows.count; row++)
        if (holds(row) && count++ < MOST_NAMED_OUTCOMES)
            names[count - 1] = evd_text_print(arena, "“" EVD_TEXT_FMT "”", EVD_TEXT_ARG(row->outcome)).bytes;
    if (count > MOST_NAMED_OUTCOMES) return evd_count_text((int64_t)count, "outcome", "outcomes", arena);
    struct evd_buffer out;
    evd_buffer_init(&out, arena, 64);
    evd_list_write(&out, names, count);
    return evd_text_copy(arena, evd_buffer_text(&out)).bytes;
}

static void write_gaps(const struct evd_grade_table_view *table, struct evd_builder *builder) {
    const char *outdated = outcomes_where(table, is_outdated, builder),
               *unrated = outcomes_where(table, is_unrated, builder),
               *unworded = outcomes_where(table, lacks_phrases, builder);
    if (outdated[0] != '\0')
        evd_builder_gap(builder, EVD_PLACE_FINDINGS, "Confirm or change the outdated rating for %s. ", outdated);
    if (unrated[0] != '\0') evd_builder_gap(builder, EVD_PLACE_FINDINGS, "Rate the certainty for %s. ", unrated);
    if (unworded[0] != '\0')
        evd_builder_gap(builder, EVD_PLACE_FINDINGS, "Give the words of the conclusion in the rating for %s. ",
                        unworded);
    for (const struct evd_grade_row_view *row = table->rows.items; row < table->rows.items + table->rows.count; row++) {
        if (row->problem.size_bytes > 0)
            evd_builder_gap(builder, EVD_PLACE_FINDINGS, "The row “" EVD_TEXT_FMT "” has no result. " EVD_TEXT_FMT " ",
                            EVD_TEXT_ARG(row->outcome), EVD_TEXT_ARG(row->problem));
        if (row->request.size_bytes > 0)
            evd_builder_gap(builder, EVD_PLACE_FINDINGS, EVD_TEXT_FMT ": " EVD_TEXT_FMT " ", EVD_TEXT_ARG(row->outcome),
                            EVD_TEXT_ARG(row->request));
    }
}

/* The conclusions leave the sides to the caption, and the authors' own title may not have them. */
static void write_comparison(const struct evd_grade_table_view *table, struct evd_builder *builder) {
    struct evd_arena *arena = evd_builder_arena(builder);
    for (const struct evd_grade_row_view *row = table->rows.items; row < table->rows.items + table->rows.count; row++) {
        if (row->conclusion == NULL || row->conclusion->intervention.size_bytes == 0) continue;
        const struct evd_text sides =
            evd_comparison_name(row->conclusion->intervention, row->conclusion->comparator, arena);
        if (!evd_title_states_comparison(table->title, row->conclusion->intervention, row->conclusion->comparator,
                                         arena))
            evd_builder_print(builder, "%s: %s ", row->conclusion->comparator.size_bytes > 0 ? "Comparison" : "Group",
                              evd_grade_sentence(sides, arena).bytes);
        return;
    }
}

static void write_context(const struct evd_grade_table_view *table, struct evd_builder *builder) {
    struct evd_arena *arena = evd_builder_arena(builder);
    const struct evd_text setting = evd_text_trim(table->definition->setting);
    const bool has_population = table->population.size_bytes > 0;
    if (has_population)
        evd_builder_print(builder, "Population: %s ", evd_grade_sentence(table->population, arena).bytes);
    if (setting.size_bytes > 0) evd_builder_print(builder, "Setting: %s ", evd_grade_sentence(setting, arena).bytes);
    if (!has_population && setting.size_bytes == 0)
        evd_builder_gap(builder, EVD_PLACE_FINDINGS, "Name the population and the setting.");
    else if (!has_population || setting.size_bytes == 0)
        evd_builder_gap(builder, EVD_PLACE_FINDINGS, "Name the %s.", has_population ? "setting" : "population");
}

static bool has_own_title(const struct evd_grade_table_view *table) {
    return evd_text_trim(table->definition->title).size_bytes > 0;
}

static void write_caption(const struct evd_grade_table_view *table, struct evd_builder *builder) {
    if (!has_own_title(table) && (table->definition->intervention.size_bytes == 0 || table->has_unnamed_arm))
        evd_builder_print(builder, "Summary of findings. ");
    else
        evd_builder_print(builder, "Summary of findings: %s ",
                          evd_grade_sentence(table->title, evd_builder_arena(builder)).bytes);
    if (has_own_title(table)) write_comparison(table, builder);
    write_context(table, builder);
}

static void write_cell(const struct evd_grade_table_view *table, const struct evd_grade_cell *cell,
                       struct evd_builder *builder) {
    evd_builder_cell(builder);
    for (size_t i = 0; i < cell->lines.count; i++)
        evd_builder_print(builder, "%s" EVD_TEXT_FMT, i == 0 ? "" : "\n", EVD_TEXT_ARG(cell->lines.items[i]));
    for (size_t i = 0; i < cell->marks.count; i++) {
        const struct evd_grade_footnote *note = EVD_LIST_FIND(table->footnotes, mark, cell->marks.items[i]);
        assert(note != NULL);
        evd_builder_footnote(builder, note->text);
    }
}

/* Results in words have no absolute effects, and a proportion is its own frequency. */
static bool shows_column(const struct evd_grade_table_view *table, size_t column) {
    for (size_t i = 0; i < table->rows.count; i++) {
        const struct evd_grade_cell *cell = &table->rows.items[i].cells.items[column];
        if (cell->marks.count > 0 || !evd_text_equal(cell->lines.items[0], EVD_TEXT("–"))) return true;
    }
    return column < EVD_GRADE_COLUMN_COMPARATOR || column > EVD_GRADE_COLUMN_DIFFERENCE;
}

/* The columns are those that `shown` needs. */
static void write_headings(const struct evd_grade_table_view *shown, struct evd_builder *builder) {
    for (size_t i = 0; i < shown->columns.count; i++)
        if (shows_column(shown, i)) evd_builder_text_cell(builder, shown->columns.items[i]);
}

static void begin_row(const struct evd_grade_row_view *row, struct evd_builder *builder) {
    struct evd_manuscript_row *written = evd_builder_row(builder);
    if (row->result != NULL) written->analysis = row->analysis;
}

/* `table` has the row and its footnotes. */
static void write_cells(const struct evd_grade_table_view *shown, const struct evd_grade_table_view *table,
                        const struct evd_grade_row_view *row, struct evd_builder *builder) {
    for (size_t i = 0; i < row->cells.count; i++)
        if (shows_column(shown, i)) write_cell(table, &row->cells.items[i], builder);
}

static void write_table(const struct evd_grade_table_view *table, bool is_only, struct evd_builder *builder) {
    const char *id = evd_builder_id(builder, "findings", table->id);
    evd_builder_paragraph(builder);
    if (!is_only) {
        evd_builder_emphasis(builder, EVD_TEXT_FMT, EVD_TEXT_ARG(evd_name_without_stop(table->title)));
        evd_builder_print(builder, " (");
    }
    evd_builder_refer(builder, id);
    evd_builder_print(builder, is_only ? " summarises the findings. " : "). ");
    if (table->has_unnamed_arm)
        evd_builder_gap(builder, EVD_PLACE_ANALYSES, "%s ",
                        evd_builder_worded(builder, "Name the {treated} and the {untreated}."));
    write_gaps(table, builder);
    evd_builder_table(builder, id)->is_wide = true;
    write_caption(table, builder);
    evd_builder_head(builder);
    write_headings(table, builder);
    for (const struct evd_grade_row_view *row = table->rows.items; row < table->rows.items + table->rows.count; row++) {
        begin_row(row, builder);
        write_cells(table, table, row, builder);
    }
    evd_builder_table_note(builder);
    evd_builder_text(builder, table->legend);
}

/* Comparisons of one row each, as of several risk factors, share a table if they share all of its caption. */
static bool share_table(const struct evd_grade_summary *summary) {
    const struct evd_grade_table_view *first = summary->tables.items;
    for (const struct evd_grade_table_view *each = first; each < first + summary->tables.count; each++)
        if (each->rows.count != 1 || each->definition->comparator.size_bytes == 0 || has_own_title(each) ||
            each->has_unnamed_arm || !evd_text_equal(each->population, first->population) ||
            !evd_text_equal(evd_text_trim(each->definition->setting), evd_text_trim(first->definition->setting)))
            return false;
    for (size_t i = 0; i < summary->tables.count; i++)
        for (size_t earlier = 0; earlier < i; earlier++)
            if (evd_text_equal(first[i].title, first[earlier].title)) return false;
    return summary->tables.count > 1;
}

/* All rows, under headings that name no side. */
static struct evd_grade_table_view shared_view(const struct evd_grade_summary *summary, struct evd_builder *builder) {
    struct evd_arena *arena = evd_builder_arena(builder);
    const struct evd_grade_words words = evd_grade_words_of(*evd_builder_scope(builder));
    struct evd_grade_table_view shared = summary->tables.items[0];
    shared.columns.items =
        evd_arena_copy(arena, shared.columns.items, shared.columns.count * sizeof *shared.columns.items);
    shared.columns.items[EVD_GRADE_COLUMN_COMPARATOR] =
        evd_text_from(words.review.is_association ? "In the reference group" : "With the comparator");
    shared.columns.items[EVD_GRADE_COLUMN_INTERVENTION] =
        evd_text_print(arena, "%s (95%% CI)", evd_review_capitalised(words.with_treated, arena));
    shared.rows.count = summary->tables.count;
    shared.rows.items = EVD_NEW_ARRAY(arena, struct evd_grade_row_view, shared.rows.count);
    for (size_t i = 0; i < shared.rows.count; i++) {
        const struct evd_grade_table_view *table = &summary->tables.items[i];
        shared.rows.items[i] = table->rows.items[0];
        /* For the gaps, which would otherwise all name the same outcome. */
        shared.rows.items[i].outcome = evd_names_join(table->rows.items[0].outcome, ": ", table->title, arena);
    }
    shared.legend = evd_grade_legend(&shared, arena);
    return shared;
}

static void write_shared_table(const struct evd_grade_summary *summary, struct evd_builder *builder) {
    const struct evd_grade_table_view shared = shared_view(summary, builder);
    const char *id = evd_builder_id(builder, "findings", shared.id);
    evd_builder_paragraph(builder);
    evd_builder_refer(builder, id);
    evd_builder_print(builder, " summarises the findings. ");
    write_gaps(&shared, builder);
    evd_builder_table(builder, id)->is_wide = true;
    evd_builder_print(builder, "Summary of findings. ");
    write_context(&shared, builder);
    evd_builder_headings(builder, (const char *const[]){"Comparison", NULL});
    write_headings(&shared, builder);
    for (const struct evd_grade_table_view *table = summary->tables.items;
         table < summary->tables.items + summary->tables.count; table++) {
        begin_row(table->rows.items, builder);
        evd_builder_text_cell(builder, table->title);
        write_cells(&shared, table, table->rows.items, builder);
    }
    evd_builder_table_note(builder);
    evd_builder_text(builder, shared.legend);
}

void evd_grade_write_tables(const struct evd_grade_summary *summary, struct evd_builder *builder) {
    if (summary->tables.count == 0)
        evd_builder_gap(builder, EVD_PLACE_FINDINGS, "Make a summary of findings.");
    else if (share_table(summary))
        write_shared_table(summary, builder);
    else
        for (size_t i = 0; i < summary->tables.count; i++)
            write_table(&summary->tables.items[i], summary->tables.count == 1, builder);
    evd_builder_paragraph(builder);
}
