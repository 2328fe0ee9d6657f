#include "evidenced/synthesis/domain/manuscript/results/further.h"

#include "evidenced/base/array.h"
#include "evidenced/synthesis/domain/manuscript/analysis_subset.h"
#include "evidenced/synthesis/domain/manuscript/prose.h"
#include "evidenced/synthesis/domain/manuscript/results/analysis_section.h"
#include "evidenced/synthesis/domain/manuscript/results/subgroup_table.h"
#include "evidenced/synthesis/domain/wording/lists.h"
#include "evidenced/synthesis/domain/wording/names.h"

#include <string.h>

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

/* More analyses of one role than this are a table in the supplement. */
enum { MOST_LISTED = 10 };

enum { MOST_NAMED_SUBTOTALS = 4 };

static int64_t count_of(struct evd_written_analyses analyses, enum evd_analysis_role role) {
    int64_t count = 0;
    for (size_t i = 0; i < analyses.count; i++)
        count += analyses.items[i].role == role;
    return count;
}

/* They share the role of subgroup analyses. */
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

void evd_further_write_factors(struct evd_written_analyses analyses, struct evd_builder *builder) {
    struct evd_text factors[MOST_LISTED];
    size_t count = 0;
    for (const struct evd_written_analysis *each = analyses.items; each < analyses.items + analyses.count; each++) {
        if (each->role != EVD_ANALYSIS_SUBGROUP || each->is_regression) continue;
        size_t at = 0;
        while (at < count && !evd_text_equal(factors[at], each->factor))
            at++;
        /* A part of the list would read as all of it. */
        if (each->factor.size_bytes == 0 || at == MOST_LISTED) return;
        if (at == count) factors[count++] = each->factor;
    }
    if (count == 0) return;
    evd_builder_print(builder, "The subgroup %s used %s: ",
                      count_of(analyses, EVD_ANALYSIS_SUBGROUP) - count_regressions(analyses, EVD_ANALYSIS_SUBGROUP) ==
                              1
                          ? "analysis"
                          : "analyses",
                      count == 1 ? "one factor" : "these factors");
    for (size_t i = 0; i < count; i++)
        evd_builder_print(builder, EVD_TEXT_FMT "%s ", EVD_TEXT_ARG(evd_name_without_stop(factors[i])),
                          i + 1 < count ? ";" : ".");
}

static void add_main_result(const struct evd_written_analysis *analysis, struct evd_builder *builder) {
    const struct evd_written_analysis *original = analysis->main;
    if (original == NULL || !original->has_total) return;
    if (analysis->repeats_total)
        evd_builder_print(builder, "This is the same as in the main analysis (analysis %s). ", original->number.bytes);
    else
        evd_builder_print(builder, "The main analysis (analysis %s) gave %s %s of " EVD_TEXT_FMT ". ",
                          original->number.bytes, strchr("aeiou", original->measure_name.bytes[0]) != NULL ? "an" : "a",
                          original->measure_name.bytes, EVD_TEXT_ARG(original->effect));
}

/* Without a total, they are the result. Only the table has room for a caution. */
static void add_subtotals(const struct evd_written_analysis *analysis, struct evd_builder *builder) {
    const struct evd_subgroup_row *rows = analysis->subgroups.rows.items;
    const size_t count = analysis->subgroups.rows.count;
    if (analysis->has_total || count == 0) return;
    bool are_named = count <= MOST_NAMED_SUBTOTALS;
    for (size_t i = 0; i < count; i++)
        are_named &= rows[i].is_conclusive;
    if (are_named)
        evd_builder_print(builder, "The %s ", count == 1 ? "estimate (95% CI) was" : "estimates (95% CIs) were");
    for (size_t i = 0; are_named && i < count; i++)
        evd_builder_print(builder, "%s" EVD_TEXT_FMT " for “" EVD_TEXT_FMT "”%s", evd_list_separator(i, count),
                          EVD_TEXT_ARG(rows[i].estimate), EVD_TEXT_ARG(rows[i].name), i + 1 == count ? " (" : "");
    evd_builder_refer(builder, evd_subgroup_table_id(analysis, builder));
    evd_builder_print(builder, are_named ? "). " : " gives the results by subgroup. ");
}

static void add_result(struct evd_written_analyses analyses, const struct evd_written_analysis *analysis,
                       struct evd_builder *builder) {
    evd_analysis_write_estimate(analysis, builder);
    if (analysis->role == EVD_ANALYSIS_OTHER) evd_prose_sentence(builder, analysis->fragility);
    evd_prose_sentence(builder, analysis->limitation);
    add_subtotals(analysis, builder);
    if (analysis->is_inconclusive) evd_builder_print(builder, "The studies are too few for a reliable interval. ");
    add_main_result(analysis, builder);
    if (analysis->repeats_total) return;
    evd_analysis_write_exclusions(analysis, builder);
    if (analyses.retractions != NULL)
        evd_retractions_write_analysed(analyses.retractions, analysis->row_studies, analysis->without_retracted,
                                       builder);
}

/* Is all that the paper needs in the table of subgroup analyses? */
static bool is_tabled(const struct evd_written_analysis *analysis) {
    const bool has_remarks =
        analysis->excluded_count + analysis->unexplained_count > 0 || analysis->without_retracted.size_bytes > 0;
    return analysis->role == EVD_ANALYSIS_SUBGROUP && analysis->subgroups.rows.count > 0 &&
           analysis->regression.size_bytes == 0 && (analysis->repeats_total || !has_remarks);
}

static void add_paragraph(struct evd_written_analyses analyses, const struct evd_written_analysis *analysis,
                          struct evd_builder *builder) {
    const struct evd_text regression = analysis->regression;
    evd_builder_paragraph(builder);
    evd_builder_emphasis(builder, "Analysis %s. %s. ", analysis->number.bytes,
                         evd_analysis_label(analysis, analysis->has_rivals, builder));
    if (!analysis->repeats_total || regression.size_bytes == 0) add_result(analyses, analysis, builder);
    const char *end = regression.size_bytes == 0 ? NULL : memchr(regression.bytes, '\n', regression.size_bytes);
    const size_t lead_bytes = end == NULL ? regression.size_bytes : (size_t)(end - regression.bytes);
    evd_prose_sentence(builder, (struct evd_text){regression.bytes, lead_bytes});
    if (end != NULL) evd_prose_lines(builder, (struct evd_text){end, regression.size_bytes - lead_bytes});
}

static void add_table(struct evd_written_analyses analyses, const struct kind *kind, struct evd_builder *builder) {
    const char *id = evd_text_print(evd_builder_arena(builder), "%s-table", kind->id).bytes;
    evd_builder_refer(builder, id);
    evd_builder_print(builder, " gives the results of the %lld %s. ", (long long)count_of(analyses, kind->role),
                      kind->many);
    evd_builder_begin_supplement(builder);
    evd_builder_table(builder, id);
    evd_builder_print(builder, "Results of the %s", kind->many);
    evd_builder_headings(builder, (const char *const[]){"Analysis", "Result", NULL});
    for (const struct evd_written_analysis *each = analyses.items; each < analyses.items + analyses.count; each++) {
        if (each->role != kind->role) continue;
        evd_analysis_begin_row(each, true, builder);
        evd_builder_cell(builder);
        add_result(analyses, each, builder);
    }
}

static const char *title_of(struct evd_written_analyses analyses, const struct kind *kind) {
    const int64_t regressions = count_regressions(analyses, kind->role);
    if (regressions == 0) return kind->title;
    return regressions == count_of(analyses, kind->role) ? "Meta-regression" : "Subgroup analyses and meta-regression";
}

void evd_further_write_results(struct evd_written_analyses analyses, struct evd_builder *builder) {
    for (const struct kind *kind = kinds; kind < kinds + KINDS; kind++) {
        const int64_t count = count_of(analyses, kind->role);
        if (count == 0) continue;
        evd_prose_section(builder, 2, kind->id, title_of(analyses, kind));
        if (kind->role == EVD_ANALYSIS_SUBGROUP) {
            evd_subgroup_table_write_further(analyses, builder);
        } else if (count > MOST_LISTED) {
            add_table(analyses, kind, builder);
            continue;
        }
        for (const struct evd_written_analysis *each = analyses.items; each < analyses.items + analyses.count; each++)
            if (each->role == kind->role && !is_tabled(each)) add_paragraph(analyses, each, builder);
    }
}
