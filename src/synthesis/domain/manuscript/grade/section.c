#include "evidenced/synthesis/domain/manuscript/grade/section.h"

#include "evidenced/base/uuid_map.h"
#include "evidenced/synthesis/domain/manuscript/conclusion_text.h"
#include "evidenced/synthesis/domain/manuscript/prose.h"
#include "evidenced/synthesis/domain/wording/names.h"
#include "synthesis/domain/manuscript/grade/text.h"

#include <string.h>

/* A subgroup's row is proposed as "Pain: Women". */
static struct evd_text without_heading(struct evd_text heading, struct evd_text subgroup, struct evd_text statement,
                                       struct evd_arena *arena) {
    const struct evd_text lead = evd_text_print(arena, EVD_TEXT_FMT ": " EVD_TEXT_FMT, EVD_TEXT_ARG(heading),
                                                EVD_TEXT_ARG(evd_name_without_stop(subgroup)));
    const size_t skipped = evd_text_starts_with(statement, lead) ? heading.size_bytes + strlen(": ") : 0;
    return (struct evd_text){statement.bytes + skipped, statement.size_bytes - skipped};
}

/* "Nausea: the drug increases the risk of nausea" needs no lead. */
static struct evd_text without_repeated_lead(const struct evd_grade_row *row, struct evd_text statement,
                                             struct evd_arena *arena) {
    const struct evd_text phrase = evd_text_copy(arena, evd_text_trim(row->phrase));
    if (!evd_text_equal_ignoring_case(phrase, evd_name_without_stop(row->subgroup))) return statement;
    const struct evd_text claim = evd_text_copy(arena, evd_conclusion_under(row->subgroup, statement, arena));
    return evd_title_has_name(claim.bytes, phrase.bytes) ? claim : statement;
}

/* `heading` and `sides` stand above the sentences. */
static void write_certainty(const struct evd_grade_row_view *row, const struct evd_grade_row *stored,
                            struct evd_text heading, struct evd_text sides, struct evd_builder *builder) {
    struct evd_arena *arena = evd_builder_arena(builder);
    const struct evd_text subgroup = stored->subgroup;
    if (row->state.value != EVD_GRADE_STATE_CURRENT) {
        evd_builder_gap(builder, EVD_PLACE_FINDINGS, "The rating of its certainty is outdated. ");
        return;
    }
    const struct evd_text level = evd_grade_level_name(row->certainty.value, arena);
    struct evd_text statement =
        evd_conclusion_under(heading, evd_conclusion_without_sides(sides, row->statement, arena), arena);
    if (subgroup.size_bytes > 0) {
        statement = without_repeated_lead(stored, without_heading(heading, subgroup, statement, arena), arena);
        evd_builder_list_item(builder);
    }
    if (row->conclusion != NULL) statement = evd_conclusion_in_paragraph(row->conclusion->time, statement, arena);
    const bool is_ours = statement.size_bytes > 0 && row->conclusion != NULL && !row->conclusion->is_by_authors;
    if (is_ours && row->certainty.value == EVD_CERTAINTY_VERY_LOW) {
        evd_prose_sentence(builder, statement); /* "very uncertain" states the level */
    } else if (is_ours) {
        evd_builder_print(builder, "%.*s (" EVD_TEXT_FMT "-certainty evidence). ", (int)statement.size_bytes - 1,
                          statement.bytes, EVD_TEXT_ARG(level));
    } else {
        if (subgroup.size_bytes > 0)
            evd_builder_emphasis(builder, EVD_TEXT_FMT ". ", EVD_TEXT_ARG(evd_name_without_stop(subgroup)));
        evd_builder_print(builder, "The certainty of the evidence was " EVD_TEXT_FMT ". ", EVD_TEXT_ARG(level));
        if (statement.size_bytes > 0) evd_builder_print(builder, EVD_TEXT_FMT " ", EVD_TEXT_ARG(statement));
    }
}

void evd_grade_write_certainty(const struct evd_grade_summary *summary, evd_uuid analysis, struct evd_text heading,
                               struct evd_text sides, struct evd_builder *builder) {
    struct evd_uuid_map written; /* several rows may show one result */
    evd_uuid_map_init(&written, evd_builder_arena(builder), 1);
    for (size_t i = 0; i < summary->tables.count; i++) {
        const struct evd_grade_table_view *table = &summary->tables.items[i];
        for (size_t at = 0; at < table->rows.count; at++) {
            const struct evd_grade_row_view *row = &table->rows.items[at];
            const struct evd_text subgroup = table->definition->rows.items[at].subgroup;
            if (!evd_uuid_equal(row->analysis, analysis) || row->rating == NULL) continue;
            const evd_uuid key = evd_uuid_derive("subgroup", &subgroup, 1);
            if (evd_uuid_map_get(&written, key) == NULL)
                write_certainty(row, &table->definition->rows.items[at], heading, sides, builder);
            if (subgroup.size_bytes > 0) evd_builder_paragraph(builder);
            evd_uuid_map_put(&written, key, builder);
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
