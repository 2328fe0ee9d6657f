#include "evidenced/synthesis/domain/manuscript/results/subgroup_table.h"

#include "evidenced/synthesis/domain/manuscript/analysis_subset.h"

#define FURTHER_TABLE "subgroup-analyses-table"
#define REST_TABLE    "subgroups-table"

/* About two pages. */
enum { MOST_ROWS_IN_PAPER = 60 };

enum place { NOWHERE, OWN, FURTHER, REST };

static enum place place_of(const struct evd_written_analysis *analysis) {
    if (analysis->subgroups.rows.count == 0) return NOWHERE;
    if (analysis->role == EVD_ANALYSIS_SUBGROUP) return FURTHER;
    return analysis->role == EVD_ANALYSIS_MAIN && !analysis->has_total ? OWN : REST;
}

const char *evd_subgroup_table_id(const struct evd_written_analysis *analysis, struct evd_builder *builder) {
    if (place_of(analysis) == OWN) return evd_builder_id(builder, "subgroups", analysis->id);
    return place_of(analysis) == FURTHER ? FURTHER_TABLE : REST_TABLE;
}

static struct evd_analysis_subset analyses_at(struct evd_written_analyses analyses, enum place place,
                                              struct evd_builder *builder) {
    struct evd_analysis_subset set = evd_analysis_subset_new(analyses, builder);
    for (size_t i = 0; i < analyses.count; i++)
        evd_analysis_subset_put(&set, i, place_of(&analyses.items[i]) == place);
    return set;
}

struct layout {
    bool has_sizes, has_tests;
    size_t row_count;
};

static struct layout layout_of(struct evd_analysis_subset set) {
    struct layout layout = {0};
    for (size_t i = 0; i < set.total; i++) {
        const struct evd_subgroup_results *subgroups = &set.items[i].subgroups;
        if (!set.has[i]) continue;
        layout.has_tests |= subgroups->p.size_bytes > 0;
        layout.row_count += 1 + subgroups->rows.count;
        for (size_t at = 0; at < subgroups->rows.count; at++)
            layout.has_sizes |= subgroups->rows.items[at].size.size_bytes > 0;
    }
    return layout;
}

static void add_head(struct layout layout, struct evd_builder *builder) {
    const bool has_noun = evd_review_words_of(*evd_builder_scope(builder)).counts_by_noun;
    evd_builder_headings(builder, (const char *const[]){"Analysis and subgroup", "Studies", NULL});
    if (layout.has_sizes)
        evd_builder_text_cell(builder, evd_text_from(has_noun ? evd_builder_worded(builder, "{Subjects}") : "n"));
    evd_builder_text_cell(builder, EVD_TEXT("Estimate (95% CI)"));
    evd_builder_text_cell(builder, EVD_TEXT("I²"));
    if (layout.has_tests) evd_builder_text_cell(builder, EVD_TEXT("Test for differences"));
}

static void add_analysis_row(const struct evd_written_analysis *analysis, struct layout layout,
                             struct evd_builder *builder) {
    const struct evd_subgroup_results *subgroups = &analysis->subgroups;
    evd_builder_row(builder)->analysis = analysis->id;
    evd_builder_cell(builder);
    evd_builder_strong(builder, "Analysis %s. %s", analysis->number.bytes,
                       evd_analysis_label(analysis, analysis->has_rivals, builder));
    if (analysis->forest.count > 0) {
        evd_builder_print(builder, " (");
        evd_builder_refer(builder, evd_builder_id(builder, "forest", analysis->id));
        evd_builder_print(builder, ")");
    }
    if (subgroups->heading.size_bytes > 0)
        evd_builder_print(builder, "\n" EVD_TEXT_FMT, EVD_TEXT_ARG(subgroups->heading));
    evd_builder_cell(builder);
    if (layout.has_sizes) evd_builder_cell(builder);
    evd_builder_text_cell_or(builder, subgroups->measure, "–");
    evd_builder_cell(builder);
    if (layout.has_tests) evd_builder_text_cell_or(builder, subgroups->p, "–");
    if (subgroups->caution != NULL) evd_builder_footnote(builder, evd_text_from(subgroups->caution));
}

static void add_subgroup_row(const struct evd_subgroup_row *row, struct layout layout, struct evd_builder *builder) {
    (void)evd_builder_row(builder);
    evd_builder_text_cell_or(builder, row->name, "–");
    if (row->is_joined) {
        evd_builder_print(builder, "\n");
        evd_builder_gap(builder, EVD_PLACE_ANALYSES,
                        "The imported file has several answers for one study. Say which holds for this result. Until "
                        "then it is in none of the other subgroups, and they are not tested.");
    }
    evd_builder_text_cell_or(builder, row->studies, "–");
    if (layout.has_sizes) evd_builder_text_cell_or(builder, row->size, "–");
    evd_builder_text_cell_or(builder, row->estimate, "–");
    for (const struct evd_subgroup_check *check = row->checks; check < row->checks + row->check_count; check++) {
        if (check->line.size_bytes > 0) evd_builder_print(builder, "\n" EVD_TEXT_FMT, EVD_TEXT_ARG(check->line));
        if (check->caution != NULL) evd_builder_footnote(builder, evd_text_from(check->caution));
    }
    evd_builder_text_cell_or(builder, row->i2, "–");
}

static void add_table(struct evd_analysis_subset set, const char *id, const char *caption,
                      struct evd_builder *builder) {
    const struct layout layout = layout_of(set);
    if (layout.row_count > MOST_ROWS_IN_PAPER) evd_builder_begin_supplement(builder);
    evd_builder_table(builder, id);
    evd_builder_print(builder, "%s", caption);
    add_head(layout, builder);
    for (size_t i = 0; i < set.total; i++) {
        if (!set.has[i]) continue;
        add_analysis_row(&set.items[i], layout, builder);
        for (size_t at = 0; at < set.items[i].subgroups.rows.count; at++)
            add_subgroup_row(&set.items[i].subgroups.rows.items[at], layout, builder);
    }
    evd_builder_end_supplement(builder);
}

void evd_subgroup_table_write_own(struct evd_written_analyses analyses, size_t at, struct evd_builder *builder) {
    const struct evd_written_analysis *analysis = &analyses.items[at];
    if (place_of(analysis) != OWN) return;
    struct evd_analysis_subset set = evd_analysis_subset_new(analyses, builder);
    evd_analysis_subset_put(&set, at, true);
    add_table(
        set, evd_subgroup_table_id(analysis, builder),
        evd_text_print(evd_builder_arena(builder), "Results of analysis %s by subgroup", analysis->number.bytes).bytes,
        builder);
}

void evd_subgroup_table_write_further(struct evd_written_analyses analyses, struct evd_builder *builder) {
    const struct evd_analysis_subset set = analyses_at(analyses, FURTHER, builder);
    if (set.count == 0) return;
    const char *subject = set.count == 1 ? "Results of the subgroup analysis" : "Results of the subgroup analyses";
    evd_builder_refer(builder, FURTHER_TABLE);
    evd_builder_print(builder, " gives the results of the subgroup %s. ", set.count == 1 ? "analysis" : "analyses");
    add_table(set, FURTHER_TABLE, subject, builder);
}

void evd_subgroup_table_write_rest(struct evd_written_analyses analyses, struct evd_builder *builder) {
    const struct evd_analysis_subset set = analyses_at(analyses, REST, builder);
    if (set.count == 0) return;
    evd_builder_begin_supplement(builder);
    add_table(set, REST_TABLE, "Results by subgroup", builder);
}
