#include "evidenced/synthesis/domain/manuscript/grade/section.h"

#include "evidenced/base/uuid_map.h"
#include "evidenced/synthesis/domain/manuscript/prose.h"
#include "evidenced/synthesis/domain/wording/names.h"
#include "synthesis/domain/manuscript/grade/text.h"

/*
 * Writes a row's certainty and conclusion below `heading`. The conclusion is copied from the row's cell, which omits
 * the row's name and the sides.
 */
static void write_certainty(const struct evd_grade_row_view *row, struct evd_text subgroup, struct evd_text heading,
                            struct evd_builder *builder) {
    struct evd_arena *arena = evd_builder_arena(builder);
    if (row->state.value != EVD_GRADE_STATE_CURRENT) {
        evd_builder_gap(builder, EVD_PLACE_FINDINGS, "The rating of its certainty is outdated. ");
        return;
    }
    const struct evd_text level = evd_grade_level_name(row->certainty.value, arena),
                          statement = row->cells.items[EVD_GRADE_COLUMN_STATEMENT].lines.items[0],
                          name = evd_name_without_stop(row->outcome);
    if (subgroup.size_bytes > 0) evd_builder_list_item(builder);
    /* A subgroup's row is proposed as "Pain: Women". */
    if (subgroup.size_bytes > 0 && evd_text_equal(row->outcome, evd_names_join(heading, ": ", subgroup, arena)))
        evd_builder_emphasis(builder, EVD_TEXT_FMT ". ", EVD_TEXT_ARG(evd_name_without_stop(subgroup)));
    else if (!evd_text_equal(name, evd_name_without_stop(heading)))
        evd_builder_emphasis(builder, EVD_TEXT_FMT ". ", EVD_TEXT_ARG(name));
    if (row->statement.size_bytes == 0 || row->conclusion == NULL || row->conclusion->is_by_authors) {
        evd_builder_print(builder, "The certainty of the evidence was " EVD_TEXT_FMT ". ", EVD_TEXT_ARG(level));
        evd_prose_sentence(builder, row->statement);
    } else if (row->certainty.value == EVD_CERTAINTY_VERY_LOW) {
        evd_prose_sentence(builder, statement); /* "very uncertain" states the level */
    } else {
        evd_builder_print(builder, "%.*s (" EVD_TEXT_FMT "-certainty evidence). ", (int)statement.size_bytes - 1,
                          statement.bytes, EVD_TEXT_ARG(level));
    }
}

void evd_grade_write_certainty(const struct evd_grade_summary *summary, evd_uuid analysis, struct evd_text heading,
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
            if (evd_uuid_map_add(&written, key)) write_certainty(row, subgroup, heading, builder);
            if (subgroup.size_bytes > 0) evd_builder_paragraph(builder);
        }
    }
}

bool evd_grade_concludes(const struct evd_grade_summary *summary, evd_uuid analysis) {
    for (size_t i = 0; i < summary->tables.count; i++) {
        const struct evd_grade_table_view *table = &summary->tables.items[i];
        for (size_t at = 0; at < table->rows.count; at++) {
            const struct evd_grade_row_view *row = &table->rows.items[at];
            if (!evd_uuid_equal(row->analysis, analysis) || table->definition->rows.items[at].subgroup.size_bytes > 0)
                continue;
            if (row->state.value == EVD_GRADE_STATE_OUTDATED ||
                (row->state.value == EVD_GRADE_STATE_CURRENT && row->statement.size_bytes > 0))
                return true;
        }
    }
    return false;
}
