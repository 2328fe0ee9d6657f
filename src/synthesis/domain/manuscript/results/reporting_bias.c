#include "evidenced/synthesis/domain/manuscript/results/reporting_bias.h"

#include "evidenced/synthesis/domain/manuscript/methods/topics.h"
#include "evidenced/synthesis/domain/manuscript/prose.h"
#include "evidenced/synthesis/domain/manuscript/results/analysis_section.h"
#include "evidenced/synthesis/domain/manuscript/results/small_studies_table.h"
#include "evidenced/synthesis/domain/wording/lists.h"

static size_t count_funnels(struct evd_written_analyses analyses) {
    size_t count = 0;
    for (size_t i = 0; i < analyses.count; i++)
        count += analyses.items[i].funnel.count > 0;
    return count;
}

/* Without a test, only the authors can read a funnel plot. */
static void add_asymmetry(struct evd_written_analyses analyses, struct evd_builder *builder) {
    const size_t count = count_funnels(analyses);
    bool has_test = false;
    for (size_t i = 0; i < analyses.count; i++)
        has_test |= analyses.items[i].is_tested;
    if (count == 0) return;
    evd_builder_refer(builder, "reporting-bias-table");
    evd_builder_print(builder, " lists the funnel plot%s%s. ", count == 1 ? "" : "s",
                      !has_test    ? ""
                      : count == 1 ? " and its test"
                                   : " and their tests");
    if (!has_test)
        evd_builder_gap(builder, EVD_PLACE_AUTHORS, "Say whether %s asymmetric. ",
                        count == 1 ? "it looks" : "they look");
}

struct omissions {
    int64_t most; /* studies without one outcome */
    bool has_unsought, has_imported;
};

static struct omissions omissions_of(struct evd_written_analyses analyses) {
    struct omissions found = {0};
    for (const struct evd_written_analysis *each = analyses.items; each < analyses.items + analyses.count; each++) {
        if (each->main != NULL) continue;
        if (each->without_outcome > found.most) found.most = each->without_outcome;
        found.has_unsought |= each->has_unsought;
        found.has_imported |= each->has_imported_study;
    }
    return found;
}

/* A file holds the results that were found. It does not show whether anybody looked for others. */
static bool are_unknown(struct omissions omissions) {
    return omissions.most == 0 && omissions.has_imported;
}

static void add_missing_outcomes(struct evd_written_analyses analyses, struct omissions omissions,
                                 struct evd_builder *builder) {
    const int64_t most = omissions.most;
    const size_t count = evd_analyses_count(analyses, EVD_INDEPENDENT_ANALYSES);
    if (are_unknown(omissions)) {
        evd_builder_gap(builder, EVD_PLACE_AUTHORS, "Say whether any study measured an outcome without reporting it. ");
        return;
    }
    if (most > 0)
        evd_builder_print(builder,
                          count <= 1  ? "We found no result for the analysed outcome in %s"
                          : most == 1 ? "For at least one outcome, we found no result in %s"
                                      : "For any one outcome, we found no result in up to %s",
                          evd_prose_count(builder, most, "included study", "included studies"));
    else if (omissions.has_unsought)
        evd_builder_print(
            builder,
            "For some studies, we could not establish whether an outcome had been reported, so results may be missing");
    else
        evd_builder_print(builder, "We found no included study that omitted %s analysed outcome",
                          count > 1 ? "an" : "the");
    evd_builder_print(builder, " (");
    evd_builder_refer(builder, "reporting-bias-table");
    evd_builder_print(builder, "). ");
}

static void add_uncounted(struct evd_written_analyses analyses, struct evd_builder *builder) {
    const char *kinds[3];
    bool has_other_comparison = false, has_unsought = false, has_restriction = false;
    size_t count = 0;
    for (const struct evd_written_analysis *each = analyses.items; each < analyses.items + analyses.count; each++) {
        if (each->main != NULL) continue;
        has_other_comparison |= each->has_other_comparison;
        has_unsought |= each->has_unsought && each->without_outcome > 0; /* otherwise its cell says so */
        has_restriction |= each->is_restricted;
    }
    if (has_other_comparison) kinds[count++] = "they made only other comparisons";
    if (has_restriction) kinds[count++] = "they were outside the restriction of the analysis";
    if (has_unsought) kinds[count++] = "the outcome was not sought in their reports";
    if (count == 0) return;
    evd_builder_table_note(builder);
    evd_builder_print(builder, "Studies are not counted ");
    for (size_t i = 0; i < count; i++)
        evd_builder_print(builder, "%sif %s", evd_list_separator_or(i, count), kinds[i]);
    evd_builder_print(builder, ".");
}

static void add_study_counts(const struct evd_written_analysis *analysis, struct evd_builder *builder) {
    evd_builder_cell(builder);
    evd_builder_print(builder, "%lld", (long long)analysis->with_rows);
    evd_builder_cell(builder);
    if ((analysis->has_unsought || analysis->has_imported_study) && analysis->without_outcome == 0)
        evd_builder_print(builder, "Not known");
    else
        evd_builder_print(builder, "%lld", (long long)analysis->without_outcome);
    evd_builder_cell(builder);
    evd_builder_print(builder, "%lld", (long long)analysis->left_out);
}

static void add_test(const struct evd_written_analysis *analysis, bool names_test, struct evd_builder *builder) {
    const bool has_test = analysis->small_studies.size_bytes > 0;
    evd_builder_cell(builder);
    if (analysis->funnel.count == 0) {
        evd_builder_print(builder, "Not done");
        return;
    }
    if (has_test && names_test)
        evd_builder_print(builder, "%s: ", analysis->other_test != NULL ? analysis->other_test : "Egger's test");
    if (has_test) evd_builder_print(builder, EVD_TEXT_FMT " (", EVD_TEXT_ARG(analysis->small_studies));
    evd_builder_refer(builder, evd_builder_id(builder, "funnel", analysis->id));
    if (has_test) evd_builder_print(builder, ")");
}

static void add_table(struct evd_written_analyses analyses, struct evd_builder *builder) {
    bool names_tests = false, has_tests = false;
    const bool has_funnels = count_funnels(analyses) > 0;
    for (size_t i = 0; i < analyses.count; i++) {
        names_tests |= analyses.items[i].other_test != NULL;
        has_tests |= analyses.items[i].is_tested;
    }
    evd_builder_table(builder, "reporting-bias-table");
    evd_builder_print(builder, "%s",
                      has_funnels ? evd_builder_worded(builder, "Missing results and {asymmetry}") : "Missing results");
    evd_builder_headings(builder,
                         (const char *const[]){"Analysis", "Studies with a result", "Studies without this outcome",
                                               "Studies left out for other reasons",
                                               !has_funnels                ? NULL
                                               : names_tests || !has_tests ? "Asymmetry"
                                                                           : "Egger's test",
                                               NULL});
    for (size_t i = 0; i < analyses.count; i++) {
        const struct evd_written_analysis *analysis = &analyses.items[i];
        if (analysis->main != NULL) continue;
        evd_analysis_begin_row(analysis, true, builder);
        add_study_counts(analysis, builder);
        if (has_funnels) add_test(analysis, names_tests, builder);
    }
    add_uncounted(analyses, builder);
}

void evd_reporting_bias_write(struct evd_written_analyses analyses, struct evd_builder *builder) {
    const struct omissions omissions = omissions_of(analyses);
    evd_prose_section(builder, 2, "reporting-bias", "Reporting bias");
    add_missing_outcomes(analyses, omissions, builder);
    add_asymmetry(analyses, builder);
    evd_topic_write(analyses, EVD_META_ASYMMETRY_CAUTIONS, EVD_INDEPENDENT_ANALYSES, builder);
    evd_builder_begin_supplement(builder);
    /* Otherwise it has nothing that the text does not say. */
    if (!are_unknown(omissions) || count_funnels(analyses) > 0) add_table(analyses, builder);
    evd_small_studies_write_table(analyses, builder);
    for (size_t i = 0; i < analyses.count; i++)
        evd_analysis_write_plot(&analyses.items[i], EVD_FIGURE_FUNNEL, builder);
}
