#include "evidenced/synthesis/domain/manuscript/methods/measures.h"

#include "evidenced/synthesis/domain/manuscript/analysis_subset.h"
#include "evidenced/synthesis/domain/manuscript/prose.h"
#include "evidenced/synthesis/domain/wording/lists.h"

#include <string.h>

static void ask_for_outcome_names(struct evd_written_analyses analyses, struct evd_builder *builder) {
    struct evd_analysis_subset set = evd_analysis_subset_new(analyses, builder);
    for (size_t i = 0; i < analyses.count; i++)
        evd_analysis_subset_put(&set, i, analyses.items[i].lacks_outcome_name);
    if (set.count > 0)
        evd_builder_gap(builder, EVD_PLACE_ANALYSES, "Name the outcome of %s.", evd_analysis_subset_text(set, builder));
}

/* A main analysis asks beside its result. */
static void ask_for_further_units(struct evd_written_analyses analyses, struct evd_builder *builder) {
    struct evd_analysis_subset set = evd_analysis_subset_new(analyses, builder);
    for (size_t i = 0; i < analyses.count; i++)
        evd_analysis_subset_put(&set, i,
                                analyses.items[i].lacks_unit &&
                                    evd_analysis_is_among(&analyses.items[i], EVD_FURTHER_ANALYSES) &&
                                    analyses.items[i].main == NULL);
    if (set.count > 0)
        evd_builder_gap(builder, EVD_PLACE_AUTHORS, "Give the unit or scale of %s. ",
                        evd_analysis_subset_text(set, builder));
}

static void add_analyses_table(struct evd_written_analyses analyses, struct evd_builder *builder) {
    bool has_comparisons = false, has_variables = false;
    for (size_t i = 0; i < analyses.count; i++) {
        has_comparisons |= analyses.items[i].comparison.size_bytes > 0;
        has_variables |= analyses.items[i].variables.size_bytes > 0;
    }
    evd_builder_table(builder, "analyses-table");
    evd_builder_print(builder, "Overview of the analyses");
    evd_builder_headings(builder, (const char *const[]){"Analysis", has_comparisons ? "Comparison" : NULL, NULL});
    evd_builder_text_cell(builder, EVD_TEXT("Outcome"));
    evd_builder_text_cell(builder, EVD_TEXT("Measure"));
    if (has_variables) evd_builder_text_cell(builder, EVD_TEXT("Subgroups or moderators"));
    for (const struct evd_written_analysis *each = analyses.items; each < analyses.items + analyses.count; each++) {
        evd_analysis_begin_row(each, false, builder);
        if (has_comparisons) evd_builder_text_cell_or(builder, each->comparison, "–");
        evd_builder_text_cell_or(builder, each->outcome, "–");
        evd_builder_cell(builder);
        evd_builder_print(builder, "%s" EVD_TEXT_FMT, each->measure->name, EVD_TEXT_ARG(each->estimator));
        if (has_variables) evd_builder_text_cell_or(builder, each->variables, "–");
    }
}

/* Is that the first main analysis with its comparison? Fills the set with those that make it. */
static bool set_comparison(struct evd_analysis_subset *set, size_t first) {
    set->count = 0;
    for (size_t at = 0; at < set->total; at++)
        evd_analysis_subset_put(set, at,
                                evd_analysis_is_among(&set->items[at], EVD_MAIN_ANALYSES) &&
                                    evd_text_equal(set->items[at].sides, set->items[first].sides));
    return set->items[first].sides.size_bytes > 0 && !set->items[first].has_default_sides && set->has[first] &&
           evd_analysis_subset_starts_at(*set, first);
}

static void add_comparisons(struct evd_written_analyses analyses, struct evd_builder *builder) {
    struct evd_analysis_subset set = evd_analysis_subset_new(analyses, builder);
    const size_t main_count = evd_analyses_count(analyses, EVD_MAIN_ANALYSES);
    const char *which = main_count < analyses.count ? "main " : "";
    size_t count = 0;
    for (size_t i = 0; i < analyses.count; i++)
        count += set_comparison(&set, i);
    if (count == 0) return;
    evd_builder_print(builder, count == 1 ? "We made one %scomparison: " : "We made these %scomparisons:", which);
    for (size_t i = 0; i < analyses.count; i++) {
        if (!set_comparison(&set, i)) continue;
        if (count > 1) evd_builder_list_item(builder);
        evd_builder_text(builder, analyses.items[i].sides);
        if (count == 1 && set.count < main_count) evd_analysis_subset_write_unless_all(set, builder);
    }
    if (count == 1)
        evd_builder_print(builder, ". ");
    else
        evd_builder_paragraph(builder);
}

/*
 * "standardised mean differences (Hedges' g)". It names the estimator only if all with the measure use that. NULL if an
 * earlier analysis has the measure.
 */
static const char *new_measure(struct evd_written_analyses analyses, size_t at, struct evd_arena *arena) {
    const struct evd_written_analysis *analysis = &analyses.items[at];
    const struct evd_meta_measure_info *measure = analysis->measure;
    bool is_uniform = true;
    for (size_t i = 0; i < analyses.count; i++) {
        if (strcmp(analyses.items[i].measure->name, measure->name) != 0) continue;
        if (i < at) return NULL;
        is_uniform &= evd_text_equal(analyses.items[i].estimator, analysis->estimator);
    }
    if (measure->is_ratio && measure->kind == EVD_META_MEANS) return "ratios of means";
    return evd_text_print(arena, "%ss%s", measure->name, is_uniform ? analysis->estimator.bytes : "").bytes;
}

static void add_measures(struct evd_written_analyses analyses, struct evd_builder *builder) {
    size_t count = 0;
    for (size_t i = 0; i < analyses.count; i++)
        count += new_measure(analyses, i, evd_builder_arena(builder)) != NULL;
    evd_builder_print(builder, "Results were expressed as ");
    for (size_t i = 0, named = 0; i < analyses.count; i++) {
        const char *measure = new_measure(analyses, i, evd_builder_arena(builder));
        if (measure == NULL) continue;
        evd_builder_print(builder, "%s%s", evd_list_separator_or(named++, count), measure);
    }
    evd_builder_print(builder, ", with 95%% confidence intervals (CI). ");
    evd_builder_refer(builder, "analyses-table");
    evd_builder_print(builder, " gives an overview of the %s. ", analyses.count == 1 ? "analysis" : "analyses");
}

void evd_measures_write(struct evd_written_analyses analyses, struct evd_builder *builder) {
    evd_prose_section(builder, 2, "measures", evd_builder_worded(builder, "{Measure}s"));
    add_comparisons(analyses, builder);
    add_measures(analyses, builder);
    ask_for_further_units(analyses, builder);
    ask_for_outcome_names(analyses, builder);
    evd_builder_begin_supplement(builder);
    add_analyses_table(analyses, builder);
}
