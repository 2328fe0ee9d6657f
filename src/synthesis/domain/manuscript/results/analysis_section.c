#include "evidenced/synthesis/domain/manuscript/results/analysis_section.h"

#include "evidenced/synthesis/domain/manuscript/analysis_subset.h"
#include "evidenced/synthesis/domain/manuscript/grade/section.h"
#include "evidenced/synthesis/domain/manuscript/prose.h"
#include "evidenced/synthesis/domain/manuscript/results/not_pooled.h"
#include "evidenced/synthesis/domain/manuscript/results/subgroup_table.h"

#include <assert.h>

static bool repeats_rows(const struct evd_written_analysis *analysis) {
    return analysis->repeats_total && analysis->main->row_studies.count == analysis->row_studies.count;
}

static bool has_row_numbers(const struct evd_written_analysis *analysis) {
    return analysis->row_numbers.count > 0 && !(repeats_rows(analysis) && analysis->main->row_numbers.count > 0);
}

/* A meta-regression adds nothing to its main analysis's forest plot, so pages of that are not printed again. */
static const struct evd_written_analysis *plotted_for(const struct evd_written_analysis *analysis) {
    const bool is_repeat = analysis->is_regression && analysis->subgroups.rows.count == 0 && repeats_rows(analysis) &&
                           analysis->main->forest.count > 1 && analysis->main->role == EVD_ANALYSIS_MAIN;
    return is_repeat ? analysis->main : analysis;
}

void evd_analysis_write_plot(const struct evd_written_analysis *analysis, enum evd_figure_kind kind,
                             struct evd_builder *builder) {
    const struct {
        const char *prefix, *name;
        struct evd_figure_pages pages;
    } plots[EVD_END_OF_figure_kind] = {[EVD_FIGURE_FOREST] = {"forest", "Forest plot", analysis->forest},
                                       [EVD_FIGURE_FUNNEL] = {"funnel", "Funnel plot", analysis->funnel},
                                       [EVD_FIGURE_BUBBLE] = {"bubble", "Meta-regression plot", analysis->bubble}};
    if (plots[kind].pages.count == 0) return;
    struct evd_manuscript_figure *figure = evd_builder_paged_figure(
        builder, evd_builder_id(builder, plots[kind].prefix, analysis->id), kind, plots[kind].pages);
    figure->analysis = analysis->id;
    figure->row_studies = kind == EVD_FIGURE_FOREST ? analysis->row_studies : analysis->total_row_studies;
    evd_builder_print(builder, "%s. %s of analysis %s", evd_analysis_label(analysis, true, builder), plots[kind].name,
                      analysis->number.bytes);
    if (kind == EVD_FIGURE_FOREST && has_row_numbers(analysis)) {
        evd_builder_print(builder, " (data in ");
        evd_builder_refer(builder, evd_builder_id(builder, "row-numbers", analysis->id));
        evd_builder_print(builder, ")");
    }
    evd_builder_print(builder, ".");
}

static void add_row_numbers(const struct evd_written_analysis *analysis, struct evd_builder *builder) {
    if (!has_row_numbers(analysis)) return;
    struct evd_manuscript_figure *figure = evd_builder_paged_figure(
        builder, evd_builder_id(builder, "row-numbers", analysis->id), EVD_FIGURE_FOREST, analysis->row_numbers);
    figure->row_studies = analysis->row_studies;
    evd_builder_print(builder, "%s. Data of analysis %s.", evd_analysis_label(analysis, true, builder),
                      analysis->number.bytes);
}

/* The figure gets no `analysis`, because code that reads the manuscript finds an analysis's own forest plot by that. */
static void add_leave_one_out(const struct evd_written_analysis *analysis, struct evd_builder *builder) {
    const char *id = evd_builder_id(builder, "leave-one-out", analysis->id);
    if (analysis->leave_one_out.count == 0) return;
    evd_builder_paragraph(builder); /* the figure before it ends in its caption */
    evd_builder_refer(builder, id);
    evd_builder_print(builder, " shows the leave-one-out analysis. ");
    (void)evd_builder_paged_figure(builder, id, EVD_FIGURE_FOREST, analysis->leave_one_out);
    evd_builder_print(builder, "%s. Leave-one-out plot of analysis %s.", evd_analysis_label(analysis, true, builder),
                      analysis->number.bytes);
}

void evd_analysis_write_estimate(const struct evd_written_analysis *analysis, struct evd_builder *builder) {
    struct evd_text text = analysis->estimate;
    assert(text.size_bytes > 2 && text.bytes[text.size_bytes - 1] == '.');
    if (analysis->forest.count == 0) {
        evd_prose_sentence(builder, text);
        return;
    }
    const bool has_brackets = analysis->ends_with_interval;
    text.size_bytes -= has_brackets ? 2 : 1;
    evd_builder_print(builder, EVD_TEXT_FMT "%s", EVD_TEXT_ARG(text), has_brackets ? "; " : " (");
    evd_builder_refer(builder, evd_builder_id(builder, "forest", plotted_for(analysis)->id));
    evd_builder_print(builder, "). ");
}

static void add_exclusions(const struct evd_written_analysis *analysis, struct evd_builder *builder) {
    if (analysis->excluded_count == 0) return;
    const bool has_plot = analysis->forest.count > 0;
    evd_builder_print(builder, EVD_TEXT_FMT "%s. ", EVD_TEXT_ARG(analysis->excluded),
                      analysis->omits_reasons && has_plot ? "; the forest plot lists them with the reasons" : "");
    if (analysis->omits_reasons && !has_plot)
        evd_builder_gap_at(builder, EVD_PLACE_ANALYSES, analysis->id, "Give the reasons. ");
}

/* An import inferred these, so they may not have been the authors' decision. */
static void add_unexplained_exclusions(const struct evd_written_analysis *analysis, struct evd_builder *builder) {
    if (analysis->unexplained_count == 0) return;
    evd_builder_print(builder, "This analysis %sleaves out " EVD_TEXT_FMT ". ",
                      analysis->excluded_count > 0 ? "also " : "", EVD_TEXT_ARG(analysis->unexplained));
    evd_builder_gap_at(builder, EVD_PLACE_ANALYSES, analysis->id, "Give the %s. ",
                       analysis->unexplained_count == 1 ? "reason" : "reasons");
}

static void add_own_total(const struct evd_written_analyses *analyses, const struct evd_written_analysis *analysis,
                          struct evd_builder *builder) {
    const bool is_main = analysis->role == EVD_ANALYSIS_MAIN;
    evd_analysis_write_estimate(analysis, builder);
    if (analysis->lacks_unit && is_main)
        evd_builder_gap(builder, EVD_PLACE_AUTHORS, "Give the unit, or the scale and its range. ");
    if (is_main && !evd_grade_concludes(&analyses->certainty, analysis->id))
        evd_prose_sentence(builder, analysis->direction);
    evd_prose_sentence(builder, analysis->spread);
    add_exclusions(analysis, builder);
    add_unexplained_exclusions(analysis, builder);
    evd_prose_sentence(builder, analysis->results);
    if (analyses->retractions != NULL)
        evd_retractions_write_analysed(analyses->retractions, analysis->row_studies, analysis->without_retracted,
                                       builder);
}

static void add_repeated_total(const struct evd_written_analysis *analysis, struct evd_builder *builder) {
    evd_builder_refer(builder, evd_builder_id(builder, "forest", plotted_for(analysis)->id));
    if (analysis->is_regression && analysis->bubble.count > 0) {
        evd_builder_print(builder, " shows the results of the studies, and ");
        evd_builder_refer(builder, evd_builder_id(builder, "bubble", analysis->id));
        evd_builder_print(builder, " the meta-regression. ");
        return;
    }
    evd_builder_print(builder, " shows this analysis, whose overall estimate is that of analysis %s. ",
                      analysis->main->number.bytes);
}

static void add_subgroups(const struct evd_written_analysis *analysis, struct evd_builder *builder) {
    evd_prose_sentence(builder, analysis->limitation);
    if (analysis->subgroups.rows.count == 0) return;
    evd_builder_refer(builder, evd_subgroup_table_id(analysis, builder));
    evd_builder_print(builder, " gives the results by subgroup. ");
}

/* Writes the table of a main analysis's meta-regression. That of any other analysis is in the table for its role. */
static void add_regression(const struct evd_written_analysis *analysis, struct evd_builder *builder) {
    if (analysis->role != EVD_ANALYSIS_MAIN || analysis->regression.size_bytes == 0) return;
    const char *id = evd_builder_id(builder, "regression", analysis->id);
    evd_builder_refer(builder, id);
    evd_builder_print(builder, " gives the meta-regression. ");
    evd_builder_table(builder, id);
    evd_builder_print(builder, "Meta-regression of analysis %s", analysis->number.bytes);
    evd_builder_headings(builder, (const char *const[]){"Analysis", "Result", NULL});
    evd_analysis_begin_row(analysis, true, builder);
    evd_builder_text_cell(builder, analysis->regression);
    evd_builder_paragraph(builder);
}

void evd_analysis_write_section(const struct evd_written_analyses *analyses, size_t at, struct evd_builder *builder) {
    const struct evd_written_analysis *analysis = &analyses->items[at];
    const struct evd_text title = evd_text_print(evd_builder_arena(builder), "Analysis %s. %s", analysis->number.bytes,
                                                 evd_analysis_label(analysis, true, builder));
    evd_builder_section(builder, 3, evd_builder_id(builder, "analysis", analysis->id), title)->analysis = analysis->id;
    if (analysis->role != EVD_ANALYSIS_MAIN) evd_builder_begin_supplement(builder);
    if (analysis->repeats_total)
        add_repeated_total(analysis, builder);
    else
        add_own_total(analyses, analysis, builder);
    add_subgroups(analysis, builder);
    evd_grade_write_certainty(&analyses->certainty, analysis->id, analysis->title, builder);
    evd_not_pooled_write_reference(analysis->not_pooled, builder);
    if (analysis->open_findings > 0)
        evd_builder_gap_at(builder, EVD_PLACE_ANALYSES, analysis->id,
                           "The checks have %s on this analysis, so its result may change.",
                           evd_prose_count(builder, analysis->open_findings, "open problem", "open problems"));
    add_regression(analysis, builder);
    evd_subgroup_table_write_own(*analyses, at, builder);
    /* Figures are numbered as they are written, so write them in the order of their citations. */
    if (plotted_for(analysis) == analysis) evd_analysis_write_plot(analysis, EVD_FIGURE_FOREST, builder);
    evd_analysis_write_plot(analysis, EVD_FIGURE_BUBBLE, builder);
    evd_builder_begin_supplement(builder);
    add_row_numbers(analysis, builder);
    add_leave_one_out(analysis, builder);
    if (analysis->role == EVD_ANALYSIS_MAIN) evd_builder_end_supplement(builder);
}
