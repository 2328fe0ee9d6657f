#include "evidenced/synthesis/domain/manuscript/results/outside.h"

#include "evidenced/base/array.h"
#include "evidenced/base/printable.h"
#include "evidenced/synthesis/domain/counts_themes_outside/retractions.h"
#include "evidenced/synthesis/domain/manuscript/prose.h"
#include "evidenced/synthesis/domain/scripts/definition.h"
#include "evidenced/synthesis/domain/scripts/values.h"
#include "evidenced/synthesis/domain/wording/counts.h"
#include "evidenced/synthesis/domain/wording/lists.h"
#include "evidenced/synthesis/domain/wording/names.h"

enum { MOST_PORTRAIT_COLUMNS = 6 };

static struct evd_text name_of(const struct evd_synthesis_result *result, struct evd_builder *builder) {
    return evd_text_trim(evd_printable_line(result->summary->name, evd_builder_arena(builder)));
}

/* Methods. */

/* Names the inputs that the run read, or the export of an old result, which has no run. */
static void write_origin(const struct evd_script_result *script, struct evd_builder *builder) {
    static const char *const exports[EVD_END_OF_outside_export] = {
        [EVD_OUTSIDE_NETWORK] = "each study's comparisons of any two interventions",
        [EVD_OUTSIDE_ROWS] = "the studies' results for one outcome",
        [EVD_OUTSIDE_RESULTS] = "the extracted data"};
    const struct evd_script_definition *definition = script->definition;
    size_t counts[EVD_END_OF_outside_export] = {0}, count = 0;
    const char *sources[EVD_END_OF_outside_export];
    for (size_t i = 0; i < definition->inputs.count; i++)
        counts[definition->inputs.items[i].export.value] +=
            definition->run == NULL ||
            evd_run_file_find(definition->run, EVD_RUN_COPY, definition->inputs.items[i].name) != NULL;
    for (size_t kind = EVD_OUTSIDE_NETWORK; kind < EVD_END_OF_outside_export; kind++)
        if (counts[kind] > 0)
            sources[count++] = kind == EVD_OUTSIDE_ROWS && counts[kind] > 1 ? "the studies' results" : exports[kind];
    struct evd_buffer list = evd_buffer_of(evd_builder_arena(builder), 128);
    evd_list_write(&list, sources, count);
    evd_builder_print(builder, "This analysis was computed with another program%s" EVD_TEXT_FMT ". ",
                      count == 0 ? "" : ", from ", EVD_TEXT_ARG(evd_buffer_text(&list)));
}

void evd_outside_write_methods(struct evd_synthesis_results results, struct evd_builder *builder) {
    for (const struct evd_synthesis_result *result = results.items; result < results.items + results.count; result++) {
        const struct evd_script_definition *definition = result->script->definition;
        const struct evd_text name = name_of(result, builder);
        evd_builder_paragraph(builder);
        if (result->script->has_run) {
            evd_builder_emphasis(builder, EVD_TEXT_FMT ". ", EVD_TEXT_ARG(evd_name_without_stop(name)));
            write_origin(result->script, builder);
        } else {
            evd_builder_gap(builder, EVD_PLACE_ANALYSES, "“" EVD_TEXT_FMT "” has no result yet. ", EVD_TEXT_ARG(name));
        }
        if (evd_prose_is_blank(definition->method))
            evd_builder_gap(builder, EVD_PLACE_ANALYSES, "Name the program, and say how it computed this result.");
        evd_prose_sentence(builder, definition->method);
    }
}

/* Results. */

struct section {
    const struct evd_synthesis_result *result;
    const struct evd_script_result *script;
    struct evd_text name;
    struct evd_builder *builder;
};

/* A block keeps its id from one run to the next. */
static const char *id_of(const struct section *section, const char *prefix, struct evd_text name) {
    const struct evd_text parts[] = {evd_uuid_part(&section->result->synthesis->id), name};
    return evd_builder_id(section->builder, prefix, evd_uuid_derive("runItem", parts, EVD_COUNT_OF(parts)));
}

static const char *figure_id(const struct section *section, const struct evd_run_figure *figure) {
    return id_of(section, "outside-figure", figure->name);
}

static const char *table_id(const struct section *section, const struct evd_run_table *table) {
    return id_of(section, "outside-table", table->name);
}

static const char *values_id(const struct section *section) {
    return id_of(section, "outside-values", EVD_TEXT(""));
}

static bool has_values_in(const struct evd_script_result *script, int place) {
    for (size_t i = 0; i < script->values.count; i++)
        if (script->values.items[i].place.value == place) return true;
    return false;
}

/* An old result has one value, without a term. */
static void write_sentence(const struct evd_run_value *value, struct evd_builder *builder) {
    const char *counts = evd_run_value_counts(value, *evd_builder_scope(builder), evd_builder_arena(builder));
    if (value->term.size_bytes == 0)
        evd_builder_print(builder, "%s. ", value->text.bytes);
    else
        evd_builder_print(builder, "%s: %s%s%s. ", value->term.bytes, value->text.bytes,
                          counts[0] == '\0' ? "" : ", from ", counts);
}

static void write_references(const struct section *section) {
    const struct evd_script_result *script = section->script;
    const char **ids = EVD_NEW_ARRAY(evd_builder_arena(section->builder), const char *,
                                     script->figures.count + script->tables.count + 1);
    size_t count = 0;
    for (int place = EVD_SHOWN_IN_PAPER; place <= EVD_SHOWN_IN_SUPPLEMENT; place++) {
        for (size_t i = 0; i < script->figures.count; i++)
            if (script->figures.items[i].place.value == place && script->figures.items[i].svg.size_bytes > 0)
                ids[count++] = figure_id(section, &script->figures.items[i]);
        if (place == EVD_SHOWN_IN_SUPPLEMENT && has_values_in(script, place)) ids[count++] = values_id(section);
        for (size_t i = 0; i < script->tables.count; i++)
            if (script->tables.items[i].place.value == place && script->tables.items[i].headings.count > 0)
                ids[count++] = table_id(section, &script->tables.items[i]);
    }
    for (size_t i = 0; i < count; i++) {
        if (i > 0) evd_builder_print(section->builder, "%s", evd_list_separator(i, count));
        evd_builder_refer(section->builder, ids[i]);
    }
    if (count > 0) evd_builder_print(section->builder, " show%s this analysis. ", count == 1 ? "s" : "");
}

static void warn_of_outdated(struct evd_builder *builder) {
    evd_builder_warning(builder, EVD_PLACE_ANALYSES,
                        "This result is outdated: the data have changed since it was computed. ");
}

/* A table or figure may be read far from the section's own gap. */
static void write_outdated_mark(const struct section *section, int place) {
    if (section->script->is_outdated && place == EVD_SHOWN_IN_SUPPLEMENT) warn_of_outdated(section->builder);
}

static void write_caption(const struct section *section, struct evd_text name, struct evd_text caption, int place) {
    write_outdated_mark(section, place);
    if (evd_prose_is_blank(caption))
        evd_builder_gap(section->builder, EVD_PLACE_ANALYSES, "Write a caption for “" EVD_TEXT_FMT "”.",
                        EVD_TEXT_ARG(name));
    evd_builder_text(section->builder, evd_text_trim(caption));
}

static void write_left_out(const struct section *section, const char *what, struct evd_text why) {
    if (why.size_bytes == 0) return;
    evd_builder_left_out(section->builder, section->result->synthesis->id,
                         evd_text_print(evd_builder_arena(section->builder), "the %s of “" EVD_TEXT_FMT "”", what,
                                        EVD_TEXT_ARG(section->name)),
                         why);
}

/* "figure", or "figure “network”" where there are several. */
static const char *called(const struct section *section, const char *kind, struct evd_text name, size_t count) {
    if (count == 1) return kind;
    return evd_text_print(evd_builder_arena(section->builder), "%s “" EVD_TEXT_FMT "”", kind, EVD_TEXT_ARG(name)).bytes;
}

static void write_figure(const struct section *section, const struct evd_run_figure *figure) {
    const struct evd_text caption = evd_text_trim(figure->caption);
    write_left_out(section, called(section, "figure", figure->name, section->script->figures.count), figure->left_out);
    if (figure->svg.size_bytes == 0) return;
    evd_builder_figure(section->builder, figure_id(section, figure), EVD_FIGURE_OUTSIDE,
                       caption.size_bytes > 0 ? caption : figure->name);
    evd_builder_picture(section->builder, figure->svg);
    write_caption(section, figure->name, caption, figure->place.value);
}

static void write_cells(struct evd_texts cells, struct evd_builder *builder) {
    for (size_t i = 0; i < cells.count; i++)
        evd_builder_text_cell(builder, cells.items[i]);
}

static void write_table(const struct section *section, const struct evd_run_table *table) {
    struct evd_builder *builder = section->builder;
    write_left_out(section, called(section, "table", table->name, section->script->tables.count), table->left_out);
    if (table->headings.count == 0) return;
    evd_builder_table(builder, table_id(section, table))->is_wide = table->headings.count > MOST_PORTRAIT_COLUMNS;
    write_caption(section, table->name, table->caption, table->place.value);
    evd_builder_head(builder);
    write_cells(table->headings, builder);
    for (size_t i = 0; i < table->rows.count; i++) {
        evd_builder_row(builder);
        write_cells(table->rows.items[i].cells, builder);
    }
}

static void write_count(int64_t count, struct evd_builder *builder) {
    evd_builder_text_cell(
        builder, evd_text_from(count == 0 ? "–" : evd_count_digits((size_t)count, evd_builder_arena(builder))));
}

static void write_supplement_values(const struct section *section) {
    const struct evd_run_value *const first = section->script->values.items, *const end =
                                                                                 first + section->script->values.count;
    struct evd_builder *builder = section->builder;
    bool has_studies = false, has_participants = false;
    for (const struct evd_run_value *value = first; value < end; value++) {
        has_studies |= value->place.value == EVD_SHOWN_IN_SUPPLEMENT && value->studies > 0;
        has_participants |= value->place.value == EVD_SHOWN_IN_SUPPLEMENT && value->participants > 0;
    }
    evd_builder_table(builder, values_id(section));
    write_outdated_mark(section, EVD_SHOWN_IN_SUPPLEMENT);
    evd_builder_print(builder, "Estimates of “" EVD_TEXT_FMT "”", EVD_TEXT_ARG(section->name));
    evd_builder_headings(builder, (const char *const[]){"Result", "Estimate", NULL});
    if (has_studies) evd_builder_text_cell(builder, EVD_TEXT("Studies"));
    if (has_participants)
        evd_builder_text_cell(builder, evd_text_from(evd_review_message(*evd_builder_scope(builder), "{Subjects}",
                                                                        evd_builder_arena(builder))));
    for (const struct evd_run_value *value = first; value < end; value++) {
        if (value->place.value != EVD_SHOWN_IN_SUPPLEMENT) continue;
        evd_builder_row(builder);
        evd_builder_text_cell(builder, value->term);
        evd_builder_text_cell(builder, value->text);
        if (has_studies) write_count(value->studies, builder);
        if (has_participants) write_count(value->participants, builder);
    }
}

static void write_blocks(const struct section *section, int place) {
    const struct evd_script_result *script = section->script;
    for (size_t i = 0; i < script->figures.count; i++)
        if (script->figures.items[i].place.value == place) write_figure(section, &script->figures.items[i]);
    if (place == EVD_SHOWN_IN_SUPPLEMENT && has_values_in(script, place)) write_supplement_values(section);
    for (size_t i = 0; i < script->tables.count; i++)
        if (script->tables.items[i].place.value == place) write_table(section, &script->tables.items[i]);
}

static void write_result(const struct evd_synthesis_result *result, struct evd_builder *builder) {
    const struct evd_script_result *script = result->script;
    const struct section section = {
        .result = result, .script = script, .name = name_of(result, builder), .builder = builder};
    evd_builder_section(builder, 3, evd_builder_id(builder, "outside", result->synthesis->id), section.name);
    if (script->is_outdated) warn_of_outdated(builder);
    if (evd_prose_is_blank(script->definition->text))
        evd_builder_gap(builder, EVD_PLACE_ANALYSES, "Describe this result. ");
    for (size_t i = 0; i < script->values.count; i++)
        if (script->values.items[i].place.value == EVD_SHOWN_IN_PAPER)
            write_sentence(&script->values.items[i], builder);
    evd_syntheses_write_retracted((struct evd_synthesis_results){result, 1}, "The data include", builder);
    write_references(&section);
    evd_prose_lines(builder, script->definition->text);
    write_blocks(&section, EVD_SHOWN_IN_PAPER);
    evd_builder_begin_supplement(builder);
    write_blocks(&section, EVD_SHOWN_IN_SUPPLEMENT);
    evd_builder_end_supplement(builder);
}

void evd_outside_write_results(struct evd_synthesis_results results, struct evd_builder *builder) {
    evd_prose_section(builder, 2, "outside-results", "Further analyses");
    for (size_t i = 0; i < results.count; i++)
        write_result(&results.items[i], builder);
}
