/* The results of the appraisal, and the appendix with each judgement. */
#include "evidenced/synthesis/domain/manuscript/prose.h"
#include "evidenced/synthesis/domain/manuscript/results/studies.h"

/* With more than MOST_NAMED_COLUMNS, a table has codes for its items, and goes on in another after TABLE_ITEMS. */
enum { MOST_PORTRAIT_COLUMNS = 4, MOST_NAMED_COLUMNS = 11, TABLE_ITEMS = 11 };

/* One tool of a form, and how many rows and studies it has. */
struct appraisal {
    const struct evd_described_form *described;
    const struct evd_bias_tool *tool;
    size_t index, judged_count, partial_count;
};

static struct appraisal appraisal_of(const struct evd_described_form *described, size_t index) {
    struct appraisal appraisal = {.described = described, .tool = &described->form->bias.tools[index], .index = index};
    for (const struct evd_described_study *study = described->studies; study != NULL; study = study->next) {
        for (size_t i = 0; i < study->judged_count + study->partial_count; i++)
            if (study->judged[i].tool == index)
                *(i < study->judged_count ? &appraisal.judged_count : &appraisal.partial_count) += 1;
    }
    return appraisal;
}

/* "bias-lights-FORM" for the first tool, and "bias-lights-2-FORM" for the second. */
static const char *id_of(const struct appraisal *appraisal, const char *prefix, struct evd_builder *builder) {
    if (appraisal->index > 0)
        prefix = evd_text_print(evd_builder_arena(builder), "%s-%zu", prefix, appraisal->index + 1).bytes;
    return evd_builder_id(builder, prefix, appraisal->described->form->id);
}

/* Captions name the tool where it is not the form's only one, or is a checklist. */
static void add_tool_name(const struct appraisal *appraisal, struct evd_builder *builder) {
    if (appraisal->described->form->bias.count > 1 || evd_bias_aspect(appraisal->tool) != EVD_RATES_BIAS)
        evd_builder_print(builder, ": " EVD_TEXT_FMT, EVD_TEXT_ARG(evd_bias_tool_name(appraisal->tool)));
}

static struct evd_bias_figure figure_of(const struct appraisal *appraisal, struct evd_arena *arena) {
    struct evd_bias_row *rows = EVD_NEW_ARRAY(arena, struct evd_bias_row, appraisal->judged_count);
    size_t count = 0;
    for (const struct evd_described_study *study = appraisal->described->studies; study != NULL; study = study->next)
        for (size_t i = 0; i < study->judged_count; i++) {
            if (study->judged[i].tool != appraisal->index) continue;
            const struct evd_text label = study->labelled->label, name = study->judged[i].name;
            rows[count] = study->judged[i];
            rows[count++].name = name.size_bytes == 0 ? label
                                                      : evd_text_print(arena, EVD_TEXT_FMT " (" EVD_TEXT_FMT ")",
                                                                       EVD_TEXT_ARG(label), EVD_TEXT_ARG(name));
        }
    return (struct evd_bias_figure){.tool = appraisal->tool, .rows = rows, .count = count};
}

static struct evd_counted_unit unit_of(const struct evd_bias_tool *tool, struct evd_builder *builder) {
    const char *subject = evd_bias_subject(tool);
    return (struct evd_counted_unit){
        .one = subject,
        .many = tool->within == NULL ? "studies" : evd_text_print(evd_builder_arena(builder), "%ss", subject).bytes};
}

static void add_summary(const struct appraisal *appraisal, struct evd_builder *builder) {
    const struct evd_counted_unit unit = unit_of(appraisal->tool, builder);
    evd_builder_refer(builder, id_of(appraisal, "bias-summary", builder));
    evd_builder_print(builder, " summarises the judgements, and ");
    evd_builder_refer(builder, id_of(appraisal, "bias-lights", builder));
    evd_builder_print(builder, " shows each (see also ");
    evd_builder_refer(builder, "judgements");
    evd_builder_print(builder, "). ");
    if (appraisal->partial_count > 0)
        evd_builder_print(builder, "The figures omit %s that we judged only in part. ",
                          evd_prose_count(builder, (int64_t)appraisal->partial_count, unit.one, unit.many));
}

static void add_figures(const struct appraisal *appraisal, const struct evd_bias_figure *figure,
                        const struct evd_figure_renderer *renderer, struct evd_builder *builder,
                        struct evd_arena *scratch) {
    const evd_uuid form = appraisal->described->form->id;
    const char *subject = evd_bias_subject(figure->tool), *topic = evd_bias_heading(figure->tool);
    evd_builder_paged_figure(builder, id_of(appraisal, "bias-summary", builder), EVD_FIGURE_BIAS_SUMMARY,
                             renderer->bias_summary(figure, scratch))
        ->form = form;
    evd_builder_print(builder, "%s", topic);
    if (evd_bias_item_count(figure->tool) > 0)
        evd_builder_print(builder, evd_bias_aspect(figure->tool) == EVD_RATES_QUALITY ? " by item" : " by domain");
    add_tool_name(appraisal, builder);
    evd_builder_print(builder, ", with equal weight for each %s", subject);
    evd_builder_begin_supplement(builder);
    evd_builder_paged_figure(builder, id_of(appraisal, "bias-lights", builder), EVD_FIGURE_TRAFFIC_LIGHT,
                             renderer->bias_traffic_light(figure, scratch))
        ->form = form;
    evd_builder_print(builder, "%s of each %s", topic, subject);
    add_tool_name(appraisal, builder);
    evd_builder_end_supplement(builder);
}

static void add_form(const struct evd_described_form *described, const struct evd_figure_renderer *renderer,
                     struct evd_builder *builder, struct evd_arena *scratch) {
    const struct evd_bias_form *bias = &described->form->bias;
    int64_t unjudged = 0;
    for (const struct evd_described_study *study = described->studies; study != NULL; study = study->next)
        unjudged += study->judged_count == 0;
    for (size_t i = 0; i < bias->count; i++) {
        const struct appraisal appraisal = appraisal_of(described, i);
        if (appraisal.judged_count == 0) continue;
        const struct evd_bias_figure figure = figure_of(&appraisal, scratch);
        if (bias->count > 1)
            evd_builder_strong(builder, EVD_TEXT_FMT ". ", EVD_TEXT_ARG(evd_bias_tool_name(appraisal.tool)));
        add_summary(&appraisal, builder);
        evd_prose_counted_gap(builder, EVD_PLACE_CHECKS, "Some included studies have no complete, final judgement",
                              unjudged, "Judge them.");
        unjudged = 0; /* said once for the form */
        add_figures(&appraisal, &figure, renderer, builder, scratch);
    }
}

static size_t count_judging(const struct evd_described_form *forms, size_t form_count) {
    size_t count = 0;
    for (size_t i = 0; i < form_count; i++)
        count += forms[i].form->bias.count > 0;
    return count;
}

static bool rates_bias(const struct evd_described_form *forms, size_t form_count) {
    for (size_t i = 0; i < form_count; i++)
        if (evd_bias_form_rates_bias(&forms[i].form->bias)) return true;
    return false;
}

void evd_bias_write_section(const struct evd_described_form *forms, size_t form_count,
                            const struct evd_figure_renderer *renderer, struct evd_builder *builder,
                            struct evd_arena *scratch) {
    size_t judging = count_judging(forms, form_count);
    if (judging > 0)
        evd_prose_section(builder, 2, "bias",
                          rates_bias(forms, form_count) ? "Risk of bias in the studies" : "Appraisal of the studies");
    for (size_t i = 0; i < form_count; i++) {
        if (forms[i].form->bias.count == 0) continue;
        evd_builder_paragraph(builder);
        if (judging > 1) evd_builder_strong(builder, EVD_TEXT_FMT ". ", EVD_TEXT_ARG(forms[i].form->name));
        if (forms[i].judged_count > 0)
            add_form(&forms[i], renderer, builder, scratch);
        else
            evd_builder_gap(builder, EVD_PLACE_OVERVIEW, "No judgement of the risk of bias is complete and final yet.");
    }
}

/* Tables. */

/* The items of one table. The last of a tool also has the points and the overall judgement. */
struct table_part {
    size_t first, end;
    bool is_coded, is_last;
};

static void add_head(const struct evd_bias_tool *tool, struct table_part part, struct evd_builder *builder) {
    evd_builder_headings(builder, (const char *const[]){"Study", tool->within != NULL ? "Result" : NULL, NULL});
    for (size_t i = part.first; i < part.end; i++)
        evd_builder_text_cell_or(
            builder, part.is_coded ? evd_bias_item_code(tool, i, evd_builder_arena(builder)) : tool->columns[i]->label,
            "Not judged");
    if (part.is_last && tool->has_points) evd_builder_text_cell(builder, EVD_TEXT("Points"));
    if (part.is_last && tool->has_overall)
        evd_builder_text_cell_or(builder, tool->columns[part.end]->label, "Not judged");
}

static void add_row(const struct evd_bias_tool *tool, const struct evd_described_study *study,
                    const struct evd_bias_row *row, struct table_part part, struct evd_builder *builder) {
    evd_builder_row(builder)->study = study->labelled->id;
    evd_builder_text_cell(builder, study->labelled->label);
    evd_builder_cite_study(builder, study->labelled->id);
    if (tool->within != NULL) {
        evd_builder_text_cell(builder, row->name);
    }
    for (size_t i = part.first; i < part.end; i++)
        evd_builder_text_cell_or(builder, evd_bias_cell(row, i), "Not judged");
    if (part.is_last && tool->has_points)
        evd_builder_text_cell_or(builder,
                                 row->is_complete ? evd_text_print(evd_builder_arena(builder), "%lld of %lld",
                                                                   (long long)row->points, (long long)row->most_points)
                                                  : EVD_TEXT(""),
                                 "Not judged");
    if (part.is_last && tool->has_overall)
        evd_builder_text_cell_or(builder, evd_bias_cell(row, part.end), "Not judged");
}

static void add_table(const struct appraisal *appraisal, struct table_part part, bool is_named,
                      struct evd_builder *builder) {
    const struct evd_result_form *form = appraisal->described->form;
    const struct evd_bias_tool *tool = appraisal->tool;
    struct evd_arena *arena = evd_builder_arena(builder);
    const char *prefix = part.first == 0 ? "bias-table" : evd_text_print(arena, "bias-table-from%zu", part.first).bytes;
    struct evd_manuscript_table *table = evd_builder_table(builder, id_of(appraisal, prefix, builder));
    table->form = form->id;
    table->is_wide = tool->count > MOST_PORTRAIT_COLUMNS;
    evd_builder_print(builder, "Judgements of the %s", evd_bias_topic(tool));
    if (is_named) evd_builder_print(builder, ": " EVD_TEXT_FMT, EVD_TEXT_ARG(form->name));
    add_tool_name(appraisal, builder);
    if (part.first > 0) evd_builder_print(builder, ", continued");
    add_head(tool, part, builder);
    for (const struct evd_described_study *study = appraisal->described->studies; study != NULL; study = study->next)
        for (size_t i = 0; i < study->judged_count + study->partial_count; i++)
            if (study->judged[i].tool == appraisal->index) add_row(tool, study, &study->judged[i], part, builder);
    if (part.is_coded) evd_builder_table_note(builder);
    for (size_t i = part.first; part.is_coded && i < part.end; i++) {
        evd_builder_print(builder, "%s: ", evd_bias_item_code(tool, i, arena).bytes);
        evd_prose_sentence(builder, tool->columns[i]->label);
    }
}

static void add_tables(const struct appraisal *appraisal, bool is_named, struct evd_builder *builder) {
    const struct evd_bias_tool *tool = appraisal->tool;
    const size_t count = evd_bias_item_count(tool), tables = (count + TABLE_ITEMS - 1) / TABLE_ITEMS;
    const size_t items = tables > 1 ? (count + tables - 1) / tables : count;
    struct table_part part = {.is_coded =
                                  tool->count > MOST_NAMED_COLUMNS || evd_bias_aspect(tool) == EVD_RATES_QUALITY};
    for (; !part.is_last; part.first = part.end) {
        part.is_last = part.first + items >= count;
        part.end = part.is_last ? count : part.first + items;
        add_table(appraisal, part, is_named, builder);
    }
}

void evd_bias_write_tables(const struct evd_described_form *forms, size_t form_count, struct evd_builder *builder) {
    const char *title = rates_bias(forms, form_count) ? "Judgements of the risk of bias" : "Appraisal of each study";
    bool has_section = false;
    for (size_t i = 0; i < form_count; i++)
        for (size_t at = 0; at < forms[i].form->bias.count; at++) {
            const struct appraisal appraisal = appraisal_of(&forms[i], at);
            if (appraisal.judged_count + appraisal.partial_count == 0) continue;
            if (!has_section) evd_prose_section(builder, 1, "judgements", title);
            has_section = true;
            add_tables(&appraisal, count_judging(forms, form_count) > 1, builder);
        }
}
