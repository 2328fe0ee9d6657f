#include "evidenced/synthesis/domain/manuscript/results/small_studies_table.h"

#include "evidenced/base/array.h"
#include "evidenced/synthesis/domain/manuscript/analysis_subset.h"

/* Which methods any analysis reports. */
struct columns {
    bool has_begg, has_trim_fill;
};

static void add_row(const struct evd_written_analysis *analysis, struct columns columns, struct evd_builder *builder) {
    const struct evd_small_studies_cells *tests = &analysis->further_tests;
    const struct evd_text cells[] = {tests->begg, tests->observed, tests->filled, tests->adjusted};
    if (tests->begg.size_bytes == 0 && (tests->filled.size_bytes == 0 || !columns.has_trim_fill)) return;
    evd_analysis_begin_row(analysis, true, builder);
    for (size_t i = columns.has_begg ? 0 : 1; i < (columns.has_trim_fill ? EVD_COUNT_OF(cells) : 1); i++)
        evd_builder_text_cell_or(builder, cells[i], "Not done");
}

static struct columns columns_of(struct evd_written_analyses analyses) {
    struct columns columns = {0};
    for (size_t i = 0; i < analyses.count; i++) {
        columns.has_begg |= analyses.items[i].further_tests.begg.size_bytes > 0;
        columns.has_trim_fill |= analyses.items[i].further_tests.suits_trim_fill;
    }
    return columns;
}

void evd_small_studies_write_table(struct evd_written_analyses analyses, struct evd_builder *builder) {
    const char *headings[] = {"Analysis", "Begg's test", "Main estimate", "Imputed results", "With the imputed results",
                              NULL};
    const struct columns columns = columns_of(analyses);
    if (!columns.has_begg && !columns.has_trim_fill) return;
    evd_builder_paragraph(builder);
    if (columns.has_trim_fill)
        evd_builder_print(
            builder,
            "The estimate with imputed results is a sensitivity analysis, and does not replace the main estimate. ");
    evd_builder_table(builder, "trim-and-fill-table");
    evd_builder_print(builder, "%s",
                      !columns.has_begg       ? "Trim and fill"
                      : columns.has_trim_fill ? "Begg's test, and trim and fill"
                                              : "Begg's test");
    if (!columns.has_trim_fill) headings[2] = NULL;
    if (!columns.has_begg) headings[1] = headings[0];
    evd_builder_headings(builder, columns.has_begg ? headings : headings + 1);
    for (size_t i = 0; i < analyses.count; i++)
        add_row(&analyses.items[i], columns, builder);
}
