#include "evidenced/synthesis/domain/manuscript/results/further.h"

#include "evidenced/base/array.h"
#include "evidenced/synthesis/domain/manuscript/analysis_subset.h"
#include "evidenced/synthesis/domain/manuscript/prose.h"
#include "evidenced/synthesis/domain/manuscript/results/analysis_section.h"
#include "evidenced/synthesis/domain/manuscript/results/subgroup_table.h"
#include "evidenced/synthesis/domain/wording/lists.h"

static const struct kind {
    enum evd_analysis_role role;
    const char *id, *title, *one, *many;
} kinds[] = {
    {.role = EVD_ANALYSIS_OTHER,
     .id = "further-other",
     .title = "Other analyses",
     .one = "other analysis",
     .many = "other analyses"},
    {.role = EVD_ANALYSIS_SUBGROUP,
     .id = "further-subgroup",
     .title = "Subgroup analyses",
     .one = "subgroup analysis",
     .many = "subgroup analyses"},
    {.role = EVD_ANALYSIS_SENSITIVITY,
     .id = "further-sensitivity",
     .title = "Sensitivity analyses",
     .one = "sensitivity analysis",
     .many = "sensitivity analyses"},
};

enum { KINDS = EVD_COUNT_OF(kinds) };

/* A table of more analyses is in the supplement. */
enum { MOST_LISTED = 10 };

static int64_t count_of(struct evd_written_analyses analyses, enum evd_analysis_role role) {
    int64_t count = 0;
    for (size_t i = 0; i < analyses.count; i++)
        count += analyses.items[i].role == role;
    return count;
}

/*
 * Counts the meta-regressions among the analyses of a role. They have no role of their own, and are filed as subgroup
 * analyses.
 */
static int64_t count_regressions(struct evd_written_analyses analyses, enum evd_analysis_role role) {
    int64_t count = 0;
    for (size_t i = 0; role == EVD_ANALYSIS_SUBGROUP && i < analyses.count; i++)
        count += analyses.items[i].role == role && analyses.items[i].is_regression;
    return count;
}

static const char *in_words(int64_t count, const char *one, const char *many, struct evd_builder *builder) {
    static const char *const words[] = {"no", "one", "two", "three", "four", "five", "six", "seven", "eight", "nine"};
    if ((size_t)count >= EVD_COUNT_OF(words)) return evd_prose_count(builder, count, one, many);
    return evd_text_print(evd_builder_arena(builder), "%s %s", words[count], count == 1 ? one : many).bytes;
}

void evd_further_write_counts(struct evd_written_analyses analyses, struct evd_builder *builder) {
    const char *counts[2 * KINDS];
    size_t total = 0;
    for (size_t i = 0; i < KINDS; i++) {
        const struct kind *kind = &kinds[(i + 1) % KINDS]; /* "other" ends a list */
        const int64_t regressions = count_regressions(analyses, kind->role),
                      count = count_of(analyses, kind->role) - regressions;
        if (count > 0) counts[total++] = in_words(count, kind->one, kind->many, builder);
        if (regressions > 0) counts[total++] = in_words(regressions, "meta-regression", "meta-regressions", builder);
    }
    for (size_t i = 0; i < total; i++)
        evd_builder_print(builder, "%s%s", evd_list_separator(i, total), counts[i]);
}

/* The table of subgroup analyses has all that the paper needs of the others. */
static bool has_row(const struct evd_written_analysis *analysis, const struct kind *kind) {
    return analysis->role == kind->role && (kind->role != EVD_ANALYSIS_SUBGROUP ||
                                            analysis->subgroups.rows.count == 0 || analysis->regression.size_bytes > 0);
}

/* Adds a further analysis to its table. Exclusions and cautions are left to its section in the supplement. */
static void add_row(const struct evd_written_analysis *analysis, bool has_main, struct evd_builder *builder) {
    evd_analysis_begin_row(analysis, true, builder);
    evd_builder_cell(builder);
    evd_analysis_write_estimate(analysis, builder);
    evd_prose_sentence(builder, analysis->limitation);
    if (!analysis->has_total && analysis->subgroups.rows.count > 0) {
        evd_builder_refer(builder, evd_subgroup_table_id(analysis, builder));
        evd_builder_print(builder, " gives the results by subgroup. ");
    }
    if (analysis->is_inconclusive) evd_builder_print(builder, "The studies are too few for a reliable interval. ");
    if (analysis->regression.size_bytes > 0)
        evd_builder_print(builder, "\n" EVD_TEXT_FMT, EVD_TEXT_ARG(analysis->regression));
    if (!has_main) return;
    evd_builder_cell(builder);
    if (analysis->main != NULL && analysis->main->has_total)
        evd_builder_print(builder, "Analysis %s: %s " EVD_TEXT_FMT, analysis->main->number.bytes,
                          analysis->main->measure->name, EVD_TEXT_ARG(analysis->main->effect));
}

static void add_table(struct evd_written_analyses analyses, const struct kind *kind, const char *title,
                      struct evd_builder *builder) {
    const char *id = evd_text_print(evd_builder_arena(builder), "%s-table", kind->id).bytes;
    size_t count = 0;
    bool has_main = false;
    for (const struct evd_written_analysis *each = analyses.items; each < analyses.items + analyses.count; each++) {
        count += has_row(each, kind);
        has_main |= has_row(each, kind) && each->main != NULL && each->main->has_total;
    }
    if (count == 0) return;
    evd_builder_refer(builder, id);
    evd_builder_print(builder, " gives the results. ");
    if (count > MOST_LISTED) evd_builder_begin_supplement(builder);
    evd_builder_table(builder, id);
    evd_builder_print(builder, "%s", title);
    evd_builder_headings(builder, (const char *const[]){"Analysis", "Result", has_main ? "Main analysis" : NULL, NULL});
    for (const struct evd_written_analysis *each = analyses.items; each < analyses.items + analyses.count; each++)
        if (has_row(each, kind)) add_row(each, has_main, builder);
}

static const char *title_of(struct evd_written_analyses analyses, const struct kind *kind) {
    const int64_t regressions = count_regressions(analyses, kind->role);
    if (regressions == 0) return kind->title;
    return regressions == count_of(analyses, kind->role) ? "Meta-regression" : "Subgroup analyses and meta-regression";
}

void evd_further_write_results(struct evd_written_analyses analyses, struct evd_builder *builder) {
    for (const struct kind *kind = kinds; kind < kinds + KINDS; kind++) {
        if (count_of(analyses, kind->role) == 0) continue;
        evd_prose_section(builder, 2, kind->id, title_of(analyses, kind));
        if (kind->role == EVD_ANALYSIS_SUBGROUP) evd_subgroup_table_write_further(analyses, builder);
        add_table(analyses, kind, title_of(analyses, kind), builder);
    }
}
