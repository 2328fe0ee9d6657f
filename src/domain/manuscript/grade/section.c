#include "evidenced/domain/manuscript/grade/section.h"

#include "evidenced/base/uuid_map.h"
#include "evidenced/domain/grade/certainty.h"
#include "evidenced/domain/wording/names.h"

#include <assert.h>
#include <string.h>

void evd_grade_write_methods(const struct evd_grade_summary *summary, struct evd_builder *builder) {
    if (summary->current_count == 0 || summary->outdated_count > 0)
        evd_builder_gap(builder, EVD_PLACE_FINDINGS, "%s ",
                        summary->outdated_count > 0
                            ? "Confirm the outdated ratings of certainty."
                            : "Rate the certainty of the evidence, or say that it was not assessed.");
    for (size_t i = 0; i < summary->methods.count; i++)
        evd_builder_print(builder, EVD_TEXT_FMT " ", EVD_TEXT_ARG(summary->methods.items[i]));
}

static struct evd_text level_of(const struct evd_grade_row_view *row, struct evd_builder *builder) {
    return evd_name_in_sentence(evd_text_from(evd_certainty_name(row->certainty.value)), evd_builder_arena(builder));
}

/* A reported estimate without arms gets these names. */
static bool has_unnamed_arm(const struct evd_grade_table_view *table) {
    return strstr(table->columns.items[EVD_GRADE_COLUMN_COMPARATOR].bytes, " unnamed control") != NULL ||
           strstr(table->columns.items[EVD_GRADE_COLUMN_INTERVENTION].bytes, " unnamed treatment") != NULL;
}

static void write_row_summary(const struct evd_grade_row_view *row, struct evd_builder *builder) {
    const struct evd_text outcome = evd_name_in_sentence(row->outcome, evd_builder_arena(builder));
    if (row->problem.size_bytes > 0) {
        evd_builder_gap(builder, EVD_PLACE_FINDINGS, "The row for " EVD_TEXT_FMT " has no result. " EVD_TEXT_FMT " ",
                        EVD_TEXT_ARG(outcome), EVD_TEXT_ARG(row->problem));
    } else if (row->state.value == EVD_GRADE_STATE_OUTDATED) {
        evd_builder_gap(builder, EVD_PLACE_FINDINGS,
                        "The rating for " EVD_TEXT_FMT " is outdated: confirm or change it. ", EVD_TEXT_ARG(outcome));
    } else if (row->state.value == EVD_GRADE_STATE_CURRENT) {
        const struct evd_text level = level_of(row, builder);
        evd_builder_print(builder, "For " EVD_TEXT_FMT ", the certainty was " EVD_TEXT_FMT ". ", EVD_TEXT_ARG(outcome),
                          EVD_TEXT_ARG(level));
        if (!evd_uuid_is_nil(row->analysis) && row->statement.size_bytes > 0)
            evd_builder_print(builder, EVD_TEXT_FMT " ", EVD_TEXT_ARG(row->statement));
    } else if (row->result != NULL) {
        evd_builder_gap(builder, EVD_PLACE_FINDINGS, "Rate the certainty for " EVD_TEXT_FMT ". ",
                        EVD_TEXT_ARG(outcome));
    }
    if (row->request.size_bytes > 0)
        evd_builder_gap(builder, EVD_PLACE_FINDINGS, EVD_TEXT_FMT ": " EVD_TEXT_FMT " ", EVD_TEXT_ARG(row->outcome),
                        EVD_TEXT_ARG(row->request));
}

static void write_cell(const struct evd_grade_table_view *table, const struct evd_grade_cell *cell,
                       struct evd_builder *builder) {
    evd_builder_cell(builder);
    for (size_t i = 0; i < cell->lines.count; i++)
        evd_builder_print(builder, "%s" EVD_TEXT_FMT, i == 0 ? "" : "\n", EVD_TEXT_ARG(cell->lines.items[i]));
    for (size_t i = 0; i < cell->marks.count; i++) {
        size_t at = 0;
        while (at < table->footnotes.count && !evd_text_equal(table->footnotes.items[at].mark, cell->marks.items[i]))
            at++;
        assert(at < table->footnotes.count);
        evd_builder_footnote(builder, table->footnotes.items[at].text);
    }
}

/* A table of results in words has no absolute effects. */
static bool shows_column(const struct evd_grade_table_view *table, size_t column) {
    for (size_t i = 0; i < table->rows.count; i++)
        if (!evd_uuid_is_nil(table->rows.items[i].analysis)) return true;
    return column < EVD_GRADE_COLUMN_COMPARATOR || column > EVD_GRADE_COLUMN_DIFFERENCE;
}

static void write_table(const struct evd_grade_table_view *table, struct evd_builder *builder) {
    const char *id = evd_builder_id(builder, "findings", table->id);
    const struct evd_text title = evd_grade_sentence(table->title, evd_builder_arena(builder));
    evd_builder_paragraph(builder);
    evd_builder_refer(builder, id);
    evd_builder_print(builder, " summarises the findings. ");
    if (has_unnamed_arm(table)) evd_builder_gap(builder, EVD_PLACE_ANALYSES, "Name the treatment and the control. ");
    for (size_t i = 0; i < table->rows.count; i++)
        write_row_summary(&table->rows.items[i], builder);
    evd_builder_table(builder, id)->is_wide = true;
    evd_builder_print(builder, "Summary of findings: " EVD_TEXT_FMT, EVD_TEXT_ARG(title));
    evd_builder_head(builder);
    for (size_t i = 0; i < table->columns.count; i++) {
        if (!shows_column(table, i)) continue;
        evd_builder_cell(builder);
        evd_builder_text(builder, table->columns.items[i]);
    }
    for (const struct evd_grade_row_view *row = table->rows.items; row < table->rows.items + table->rows.count; row++) {
        struct evd_manuscript_row *written = evd_builder_row(builder);
        if (row->result != NULL) written->analysis = row->analysis;
        for (size_t i = 0; i < row->cells.count; i++)
            if (shows_column(table, i)) write_cell(table, &row->cells.items[i], builder);
    }
    evd_builder_table_note(builder);
    evd_builder_text(builder, table->legend);
}

void evd_grade_write_tables(const struct evd_grade_summary *summary, struct evd_builder *builder) {
    if (summary->tables.count == 0) evd_builder_gap(builder, EVD_PLACE_FINDINGS, "Make a summary of findings.");
    for (size_t i = 0; i < summary->tables.count; i++)
        write_table(&summary->tables.items[i], builder);
    evd_builder_paragraph(builder);
}

static void write_certainty(const struct evd_grade_row_view *row, struct evd_text subgroup,
                            struct evd_builder *builder) {
    const struct evd_text level = level_of(row, builder);
    if (row->state.value != EVD_GRADE_STATE_CURRENT)
        evd_builder_gap(builder, EVD_PLACE_FINDINGS, "The rating of its certainty is outdated. ");
    else if (subgroup.size_bytes == 0)
        evd_builder_print(builder, "The certainty of the evidence was " EVD_TEXT_FMT ". ", EVD_TEXT_ARG(level));
    else
        evd_builder_print(builder, "For “" EVD_TEXT_FMT "”, the certainty of the evidence was " EVD_TEXT_FMT ". ",
                          EVD_TEXT_ARG(subgroup), EVD_TEXT_ARG(level));
}

void evd_grade_write_certainty(const struct evd_grade_summary *summary, evd_uuid analysis,
                               struct evd_builder *builder) {
    struct evd_uuid_map written; /* several rows may show one result */
    evd_uuid_map_init(&written, evd_builder_arena(builder), 1);
    for (size_t i = 0; i < summary->tables.count; i++) {
        const struct evd_grade_table_view *table = &summary->tables.items[i];
        for (size_t at = 0; at < table->rows.count; at++) {
            const struct evd_grade_row_view *row = &table->rows.items[at];
            const struct evd_text subgroup = table->definition->rows.items[at].subgroup;
            if (!evd_uuid_equal(row->analysis, analysis) || row->rating == NULL) continue;
            const evd_uuid key = evd_uuid_derive("subgroup", &subgroup, 1);
            if (evd_uuid_map_get(&written, key) == NULL) write_certainty(row, subgroup, builder);
            evd_uuid_map_put(&written, key, builder);
        }
    }
}
