/* The results on the risk of bias, and the appendix with each judgement. */
#include "evidenced/domain/manuscript/prose.h"
#include "evidenced/domain/manuscript/results/studies.h"

enum { MOST_PORTRAIT_DOMAINS = 4 };

static struct evd_bias_figure figure_of(const struct evd_described_form *described, struct evd_arena *arena) {
    struct evd_bias_row *rows = EVD_NEW_ARRAY(arena, struct evd_bias_row, described->judged_count);
    size_t count = 0, row_bytes = described->form->bias.count * sizeof *rows->judgements;
    for (const struct evd_described_study *study = described->studies; study != NULL; study = study->next)
        for (size_t i = 0; i < study->judged_count; i++) {
            const struct evd_text label = study->labelled->label, name = study->judged[i].name;
            rows[count++] = (struct evd_bias_row){
                .name = name.size_bytes == 0 ? label
                                             : evd_text_print(arena, EVD_TEXT_FMT " (" EVD_TEXT_FMT ")",
                                                              EVD_TEXT_ARG(label), EVD_TEXT_ARG(name)),
                .judgements = evd_arena_copy(arena, study->judged[i].judgements, row_bytes),
                .is_complete = true};
        }
    return (struct evd_bias_figure){.form = &described->form->bias, .rows = rows, .count = count};
}

static struct evd_counted_unit unit_of(const struct evd_bias_form *form, struct evd_builder *builder) {
    const char *subject = evd_bias_subject(form);
    return (struct evd_counted_unit){
        .one = subject,
        .many = form->within == NULL ? "studies" : evd_text_print(evd_builder_arena(builder), "%ss", subject).bytes};
}

static void add_overall(const struct evd_bias_figure *figure, struct evd_builder *builder) {
    struct evd_share shares[EVD_JUDGEMENTS] = {{0}};
    for (enum evd_judgement judgement = EVD_JUDGEMENT_LOW; (int)judgement < EVD_JUDGEMENTS; judgement++)
        shares[judgement].words =
            evd_text_print(evd_builder_arena(builder), "“%s”", evd_judgement_name(judgement)).bytes;
    for (size_t i = 0; i < figure->count; i++)
        shares[figure->rows[i].judgements[figure->form->count - 1]].n++;
    *evd_builder_unit(builder) = unit_of(figure->form, builder);
    evd_prose_shares(builder, "The overall judgements were", shares + 1, EVD_JUDGEMENTS - 1);
}

static void add_summary(const struct evd_described_form *described, const struct evd_bias_figure *figure,
                        struct evd_builder *builder) {
    evd_uuid form = described->form->id;
    int64_t judged = 0, unjudged = 0;
    for (const struct evd_described_study *study = described->studies; study != NULL; study = study->next)
        *(study->judged_count > 0 ? &judged : &unjudged) += 1;
    const struct evd_counted_unit unit = unit_of(figure->form, builder);
    evd_builder_print(builder, "The risk of bias was judged for ");
    if (figure->form->within != NULL)
        evd_builder_print(builder, "%s of ", evd_prose_count(builder, (int64_t)figure->count, unit.one, unit.many));
    evd_builder_print(builder, "%s. ", evd_prose_count(builder, judged, "study", "studies"));
    if (figure->form->has_overall) add_overall(figure, builder);
    evd_builder_refer(builder, evd_builder_id(builder, "bias-summary", form));
    evd_builder_print(builder, " summarises the domains, and ");
    evd_builder_refer(builder, evd_builder_id(builder, "bias-lights", form));
    evd_builder_print(builder, " shows each judgement (see also “");
    evd_builder_refer(builder, "judgements");
    evd_builder_print(builder, "”). ");
    if (described->partial_count > 0)
        evd_builder_print(builder, "That table also has %s with only some of the judgements, which the figures lack. ",
                          evd_prose_count(builder, (int64_t)described->partial_count, unit.one, unit.many));
    evd_prose_counted_gap(builder, EVD_PLACE_CHECKS, "Some included studies have no complete, final judgement",
                          unjudged, "Judge them.");
}

static void add_form(const struct evd_described_form *described, const struct evd_figure_renderer *renderer,
                     struct evd_builder *builder, struct evd_arena *scratch) {
    evd_uuid form = described->form->id;
    const struct evd_bias_figure figure = figure_of(described, scratch);
    const char *subject = evd_bias_subject(figure.form);
    add_summary(described, &figure, builder);
    evd_builder_paged_figure(builder, evd_builder_id(builder, "bias-summary", form), EVD_FIGURE_BIAS_SUMMARY,
                             renderer->bias_summary(&figure, scratch))
        ->form = form;
    evd_builder_print(builder, "Risk of bias by domain. Each %s has the same weight", subject);
    evd_builder_paged_figure(builder, evd_builder_id(builder, "bias-lights", form), EVD_FIGURE_TRAFFIC_LIGHT,
                             renderer->bias_traffic_light(&figure, scratch))
        ->form = form;
    evd_builder_print(builder, "Risk of bias of each %s", subject);
}

static size_t count_judging(const struct evd_described_form *forms, size_t form_count) {
    size_t count = 0;
    for (size_t i = 0; i < form_count; i++)
        count += forms[i].form->bias.count > 0;
    return count;
}

void evd_bias_write_section(const struct evd_described_form *forms, size_t form_count,
                            const struct evd_figure_renderer *renderer, struct evd_builder *builder,
                            struct evd_arena *scratch) {
    size_t judging = count_judging(forms, form_count);
    if (judging > 0) evd_prose_section(builder, 2, "bias", "Risk of bias in the studies");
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

static void add_table(const struct evd_described_form *described, bool is_named, struct evd_builder *builder) {
    const struct evd_result_form *form = described->form;
    bool has_results = form->bias.within != NULL;
    struct evd_manuscript_table *table = evd_builder_table(builder, evd_builder_id(builder, "bias-table", form->id));
    table->form = form->id;
    table->is_wide = form->bias.count > MOST_PORTRAIT_DOMAINS;
    evd_builder_print(builder, "Judgements of the risk of bias");
    if (is_named) evd_builder_print(builder, ": " EVD_TEXT_FMT, EVD_TEXT_ARG(form->name));
    evd_builder_headings(builder, (const char *const[]){"Study", has_results ? "Result" : NULL, NULL});
    for (size_t i = 0; i < form->bias.count; i++) {
        evd_builder_cell(builder);
        evd_builder_text(builder, form->bias.columns[i]->label);
    }
    for (const struct evd_described_study *study = described->studies; study != NULL; study = study->next)
        for (size_t i = 0; i < study->judged_count + study->partial_count; i++) {
            evd_builder_row(builder)->study = study->labelled->id;
            evd_builder_cell(builder);
            evd_builder_text(builder, study->labelled->label);
            evd_builder_cite_study(builder, study->labelled->id);
            if (has_results) evd_builder_cell(builder);
            if (has_results) evd_builder_text(builder, study->judged[i].name);
            for (size_t at = 0; at < form->bias.count; at++) {
                evd_builder_cell(builder);
                const enum evd_judgement judgement = study->judged[i].judgements[at];
                evd_builder_print(builder, "%s",
                                  judgement == EVD_JUDGEMENT_NONE ? "Not judged" : evd_judgement_name(judgement));
            }
        }
}

void evd_bias_write_tables(const struct evd_described_form *forms, size_t form_count, struct evd_builder *builder) {
    bool has_section = false;
    for (size_t i = 0; i < form_count; i++) {
        if (forms[i].judged_count + forms[i].partial_count == 0) continue;
        if (!has_section) evd_prose_section(builder, 1, "judgements", "Judgements of the risk of bias");
        has_section = true;
        add_table(&forms[i], count_judging(forms, form_count) > 1, builder);
    }
}
