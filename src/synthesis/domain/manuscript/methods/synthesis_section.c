/* The sections on the methods of synthesis and of assessing reporting bias. */
#include "evidenced/synthesis/domain/manuscript/analyses.h"
#include "evidenced/synthesis/domain/manuscript/meta_text.h"
#include "evidenced/synthesis/domain/manuscript/methods/measures.h"
#include "evidenced/synthesis/domain/manuscript/methods/topics.h"
#include "evidenced/synthesis/domain/manuscript/prose.h"
#include "evidenced/synthesis/domain/manuscript/results/further.h"

static void add_further_methods(struct evd_written_analyses analyses, struct evd_builder *builder) {
    const size_t main_count = evd_analyses_count(analyses, EVD_MAIN_ANALYSES);
    if (main_count == analyses.count) return;
    const enum evd_analysis_group group =
        evd_topics_have_method_of_main_only(analyses, builder) ? EVD_FURTHER_ANALYSES : EVD_DIFFERING_ANALYSES;
    evd_builder_paragraph(builder);
    evd_builder_print(builder, "We also performed ");
    evd_further_write_counts(analyses, builder);
    if (!evd_topics_have_synthesis(analyses, group, builder)) {
        evd_builder_print(builder, "%s. ", group == EVD_DIFFERING_ANALYSES ? ", with the same methods" : "");
        return;
    }
    evd_builder_print(builder, " (see ");
    evd_builder_refer(builder, "synthesis-further");
    evd_builder_print(builder, "). ");
    evd_prose_section(builder, 3, "synthesis-further", "Methods of the further analyses");
    evd_builder_begin_supplement(builder);
    if (group == EVD_DIFFERING_ANALYSES)
        evd_builder_print(builder, "Unless stated here, the methods were those of the main %s. ",
                          main_count == 1 ? "analysis" : "analyses");
    evd_topics_write_synthesis(analyses, group, builder);
}

/* An analysis that belongs to another has no funnel plot whatever its size, so "the other analyses" must not cover it.
 */
static const char *those_without_funnel(struct evd_written_analyses analyses) {
    size_t count = 0, main_count = 0;
    bool has_dependent = false;
    for (const struct evd_written_analysis *each = analyses.items; each < analyses.items + analyses.count; each++) {
        has_dependent |= each->main != NULL;
        if (each->main != NULL || each->funnel.count > 0) continue;
        count++;
        main_count += each->role == EVD_ANALYSIS_MAIN;
    }
    if (!has_dependent) return count == 1 ? " for the other analysis" : " for the other analyses";
    if (main_count == 0) return count == 1 ? " for one further analysis" : " for some further analyses";
    return main_count == 1 ? " for the other main analysis" : " for the other main analyses";
}

static void add_reporting_bias_methods(struct evd_written_analyses analyses, struct evd_builder *builder) {
    const size_t count = evd_analyses_count(analyses, EVD_INDEPENDENT_ANALYSES);
    size_t funnels = 0;
    bool has_missing = false, forgoes_test = false, are_small = true;
    for (const struct evd_written_analysis *each = analyses.items; each < analyses.items + analyses.count; each++) {
        if (each->main != NULL) continue;
        funnels += each->funnel.count > 0;
        are_small &= each->funnel.count > 0 || (each->has_total && each->with_rows < EVD_META_FUNNEL_MIN_STUDIES);
        forgoes_test |= each->forgoes_regression;
        has_missing |= each->without_outcome > 0;
    }
    evd_prose_section(builder, 2, "reporting-bias-methods", "Assessment of reporting bias");
    if (has_missing)
        evd_builder_print(builder,
                          "To look for missing results, we checked which included studies did not report %s outcome. ",
                          count == 1 ? "the" : "each");
    evd_topic_write_alternatives(analyses, EVD_META_FUNNEL, EVD_INDEPENDENT_ANALYSES,
                                 evd_builder_worded(builder, "We examined {asymmetry} with"), builder);
    evd_topic_write_alternatives(analyses, EVD_META_ASYMMETRY_TEST, EVD_INDEPENDENT_ANALYSES,
                                 "We tested for funnel plot asymmetry with", builder);
    evd_topic_write(analyses, EVD_META_SMALL_STUDIES, EVD_INDEPENDENT_ANALYSES, builder);
    /* Proportions are proposed without a test, which is not yet the authors' decision. */
    if (forgoes_test)
        evd_builder_gap(builder, EVD_PLACE_ANALYSES,
                        "The review's methods include a test of asymmetry, but an analysis has none. Choose its test, "
                        "or say why. ");
    if (funnels == count) return;
    evd_builder_print(builder, "We drew no funnel plot%s, because ",
                      funnels == 0 ? "" : those_without_funnel(analyses));
    if (are_small)
        evd_builder_print(builder, "fewer than %d studies contributed to %s overall estimate. ",
                          EVD_META_FUNNEL_MIN_STUDIES, count - funnels == 1 ? "the" : "each");
    else
        evd_builder_print(builder, "that needs an overall estimate from at least %d studies. ",
                          EVD_META_FUNNEL_MIN_STUDIES);
}

static void ask_for_groupings(struct evd_written_analyses analyses, struct evd_builder *builder) {
    bool has_unnamed = false;
    for (size_t i = 0; i < analyses.count; i++)
        has_unnamed |=
            evd_analysis_is_among(&analyses.items[i], EVD_MAIN_ANALYSES) && analyses.items[i].has_unnamed_grouping;
    if (!has_unnamed) return;
    evd_builder_paragraph(builder);
    evd_builder_gap(builder, EVD_PLACE_AUTHORS, "Say what defines the subgroups.");
}

static void add_retraction_methods(struct evd_written_analyses analyses, struct evd_builder *builder) {
    bool has_retracted = false;
    for (size_t i = 0; i < analyses.count; i++)
        has_retracted |= analyses.items[i].without_retracted.size_bytes > 0;
    if (!has_retracted) return;
    evd_builder_paragraph(builder);
    evd_builder_print(builder, "Where an analysis had studies with a retracted report, we repeated it without them. ");
}

/* What the studies of a main analysis have in common. */
static const char *entry_criteria(struct evd_written_analyses analyses, struct evd_builder *builder) {
    const bool has_comparison = !evd_analyses_compare_nothing(analyses, builder);
    size_t with_time = 0;
    for (size_t i = 0; i < analyses.count; i++)
        with_time += evd_analysis_is_among(&analyses.items[i], EVD_MAIN_ANALYSES) && analyses.items[i].has_time_point;
    if (with_time == 0) return has_comparison ? "comparison and outcome" : "outcome";
    return EVD_META_PRINT(evd_builder_arena(builder), "%soutcome and time point%s",
                          has_comparison ? "comparison, " : "",
                          with_time < evd_analyses_count(analyses, EVD_MAIN_ANALYSES) ? " (if it had one)" : "");
}

/*
 * Says how studies entered the main analyses. An import gets a gap: a RevMan file has each analysis's studies, but not
 * the rule that chose them.
 */
static void add_entry_rule(struct evd_written_analyses analyses, struct evd_builder *builder) {
    const size_t main_count = evd_analyses_count(analyses, EVD_MAIN_ANALYSES);
    bool has_exceptions = false, takes_longest = false, lists_unplaced = false;
    if (analyses.are_imported) {
        evd_builder_gap(builder, EVD_PLACE_AUTHORS,
                        "Say how the studies of each analysis were chosen, and whether a main analysis has only some "
                        "of those with its outcome. ");
        return;
    }
    for (size_t i = 0; i < analyses.count; i++) {
        if (!evd_analysis_is_among(&analyses.items[i], EVD_MAIN_ANALYSES)) continue;
        has_exceptions |= analyses.items[i].omits_usable;
        takes_longest |= analyses.items[i].takes_longest;
        lists_unplaced |= analyses.items[i].lists_unplaced;
    }
    evd_builder_print(builder, "%s %sanalysis included the studies with usable data for its %s%s. ",
                      main_count == 1 ? "The" : "Each", main_count < analyses.count ? "main " : "",
                      entry_criteria(analyses, builder), has_exceptions ? ", with the exceptions stated below" : "");
    if (takes_longest)
        evd_builder_print(builder, "Where no time point was set, we took each study's longest follow-up%s. ",
                          lists_unplaced ? ", unless it reported a selected time of unstated length" : "");
}

void evd_analyses_write_methods(struct evd_written_analyses analyses, struct evd_builder *builder) {
    analyses = evd_analyses_without_duplicates(analyses, evd_builder_arena(builder));
    if (analyses.count > 0) evd_measures_write(analyses, builder);
    evd_prose_section(builder, 2, "synthesis", "Synthesis methods");
    if (analyses.count == 0) {
        evd_builder_gap(builder, EVD_PLACE_AUTHORS, "No analysis is stored. Say how the findings were summarised.");
        return;
    }
    add_entry_rule(analyses, builder);
    evd_topics_write_synthesis(analyses, EVD_MAIN_ANALYSES, builder);
    ask_for_groupings(analyses, builder);
    add_retraction_methods(analyses, builder);
    add_further_methods(analyses, builder);
    add_reporting_bias_methods(analyses, builder);
}
