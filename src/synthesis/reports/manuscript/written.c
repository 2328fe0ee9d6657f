#include "synthesis/reports/manuscript/written.h"

#include "evidenced/runtime/result_cache.h"
#include "evidenced/synthesis/domain/manuscript/retractions.h"
#include "evidenced/synthesis/formats/figures/figure_pages.h"
#include "synthesis/reports/analyses/accounts.h"
#include "synthesis/reports/analyses/analyses.h"
#include "synthesis/reports/analyses/analysis_report.h"
#include "synthesis/reports/analyses/data_key.h"

/* The text still depends on which plots there are. */
static struct evd_analysis_plots plots_left_out(const struct evd_meta_report *report, struct evd_arena *arena) {
    struct evd_analysis_plots plots = evd_journal_renderer.analysis(report, arena);
    plots.row_numbers.is_left_out = true;
    plots.forest.is_left_out = plots.funnel.is_left_out = plots.bubble.is_left_out = plots.leave_one_out.is_left_out =
        true;
    return plots;
}

static const struct evd_written_analysis *written_of(const struct evd_pooling *pooling, bool keeps_plots,
                                                     struct evd_arena *arena, struct evd_arena *scratch) {
    static const struct evd_figure_renderer without_plots = {.analysis = plots_left_out};
    struct evd_meta_report meta = evd_analysis_report(pooling, scratch);
    meta.omits_cautions = true;
    struct evd_written_analysis written = evd_written_analysis_of(
        &meta, &pooling->view, keeps_plots ? &evd_journal_renderer : &without_plots, arena, scratch);
    if (pooling->without_retracted != NULL)
        written.without_retracted = evd_text_copy(arena, evd_analysis_retractions_of(pooling, scratch)->text);
    return evd_arena_copy(arena, &written, sizeof written);
}

struct evd_written_analysis evd_analysis_write(struct evd_call *call, const struct evd_report *report, size_t at,
                                               bool keeps_plots) {
    struct evd_report_analyses *all = report->analyses;
    struct evd_arena *totals = report->totals, *scratch = evd_call_arena(call);
    const struct evd_arena_mark mark = evd_arena_mark(scratch);
    const struct evd_analysis *analysis = &all->items[at];
    const evd_uuid key =
        keeps_plots && !all->data.keeps_sources ? evd_report_analysis_key(call, report, analysis) : evd_uuid_nil();
    const evd_uuid id = evd_data_key_with(key, "writtenAnalysis", EVD_TEXT(""));
    const bool is_cached = !evd_uuid_is_nil(id);
    const struct evd_written_analysis *written = is_cached ? evd_cached_part_borrow(call, id, totals) : NULL;
    if (written == NULL) {
        const struct evd_pooling *pooling = evd_analysis_pool(analysis, all->plan, &all->data, scratch);
        struct evd_cached_part *part = is_cached ? evd_cached_part_new(call, totals) : NULL;
        written = written_of(pooling, keeps_plots, part == NULL ? totals : evd_cached_part_arena(part), scratch);
        if (part != NULL) evd_cached_part_share(call, id, part, written);
        evd_report_account(report, at, pooling, scratch);
    }
    evd_arena_rewind(scratch, mark);
    return *written;
}
