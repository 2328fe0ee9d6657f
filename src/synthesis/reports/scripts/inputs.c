#include "synthesis/reports/scripts/inputs.h"

#include "synthesis/reports/analyses/analyses.h"
#include "synthesis/reports/analyses/analysis_report.h"

#include <assert.h>

static const struct evd_result_form *form_of(const struct evd_report *report, evd_uuid id) {
    for (size_t i = 0; i < report->form_count; i++)
        if (evd_uuid_equal(report->forms[i].results.id, id)) return &report->forms[i].results;
    return NULL;
}

const char *evd_script_source_problem(const struct evd_report *report, evd_uuid analysis, evd_uuid form,
                                      struct evd_arena *scratch) {
    if (evd_uuid_is_nil(analysis)) return form_of(report, form) == NULL ? "Its form is in no stage." : NULL;
    if (evd_analysis_find(report->analyses->plan, analysis) == NULL) return "Its analysis was deleted.";
    if (evd_review_data_refuse(&report->analyses->data, scratch).code != EVD_OK)
        return "The review has more data than its analyses can read.";
    return NULL;
}

static struct evd_input_table read_rows(const struct evd_report_analyses *all, const struct evd_analysis *analysis,
                                        const struct evd_form_data *form, struct evd_arena *scratch) {
    struct evd_review_data data = all->data;
    data.describes_rows = true;
    const struct evd_pooling *pooling = evd_analysis_pool_totals(analysis, all->plan, &data, scratch);
    if (pooling->excess_row_count > 0) return (struct evd_input_table){.problem = "Its analysis has too many rows."};
    const struct evd_meta_report report = evd_analysis_report(pooling, scratch);
    return evd_rows_input(&report, form, scratch);
}

struct evd_input_table evd_script_input_read(const struct evd_report *report, const struct evd_script_input *input,
                                             const struct evd_results_input *results, struct evd_arena *scratch,
                                             struct evd_arena *spare) {
    const char *problem = evd_script_source_problem(report, input->analysis, input->form, scratch);
    if (problem != NULL) return (struct evd_input_table){.problem = problem};
    if (input->export.value == EVD_OUTSIDE_RESULTS)
        return evd_results_input_table(
            results != NULL ? results : evd_results_input_new(form_of(report, input->form), input->outcome, scratch),
            scratch);
    const struct evd_report_analyses *all = report->analyses;
    const struct evd_analysis *analysis = evd_analysis_find(all->plan, input->analysis);
    assert(analysis != NULL);
    const struct evd_form_data *form = evd_review_data_form(&all->data, analysis->definition->form);
    if (input->export.value == EVD_OUTSIDE_ROWS) return read_rows(all, analysis, form, scratch);
    const struct evd_arena_mark mark = evd_arena_mark(spare);
    const struct evd_network network = evd_network_of(analysis, all->plan, &all->data, spare, scratch);
    const struct evd_input_table table = evd_network_input(&network, form, scratch);
    evd_arena_rewind(spare, mark);
    return table;
}
