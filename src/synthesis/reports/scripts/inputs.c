#include "synthesis/reports/scripts/inputs.h"

#include "evidenced/records/keys.h"
#include "synthesis/reports/analyses/analyses.h"
#include "synthesis/reports/analyses/analysis_report.h"
#include "synthesis/reports/analyses/data_key.h"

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

static struct evd_input_table pool_input(const struct evd_report_analyses *all, const struct evd_script_input *input,
                                         struct evd_arena *scratch, struct evd_arena *spare) {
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

static struct evd_text *texts_copy(const struct evd_text *texts, size_t count, struct evd_arena *arena) {
    struct evd_text *copies = EVD_NEW_ARRAY(arena, struct evd_text, count);
    for (size_t i = 0; i < count; i++)
        copies[i] = evd_text_copy(arena, texts[i]);
    return copies;
}

static void share_input(struct evd_call *call, evd_uuid key, struct evd_input_table input, struct evd_arena *holder) {
    struct evd_cached_part *part = evd_cached_part_new(call, holder);
    struct evd_arena *arena = evd_cached_part_arena(part);
    struct evd_cell_table *table = &input.table;
    assert(table->lines == NULL); /* it comes from no file */
    table->columns.items = texts_copy(table->columns.items, table->columns.count, arena);
    table->cells = texts_copy(table->cells, table->row_count * table->columns.count, arena);
    evd_cached_part_share(call, key, part, evd_arena_copy(arena, &input, sizeof input));
}

struct evd_input_table evd_script_input_read(struct evd_call *call, const struct evd_report *report,
                                             const struct evd_script_input *input,
                                             const struct evd_results_input *results, struct evd_arena *spare) {
    struct evd_arena *scratch = evd_call_arena(call);
    const char *problem = evd_script_source_problem(report, input->analysis, input->form, scratch);
    if (problem != NULL) return (struct evd_input_table){.problem = problem};
    if (input->export.value == EVD_OUTSIDE_RESULTS)
        return evd_results_input_table(
            results != NULL ? results : evd_results_input_new(form_of(report, input->form), input->outcome, scratch),
            scratch);
    const evd_uuid data_key = evd_report_data_key(call, report);
    if (evd_uuid_is_nil(data_key)) return pool_input(report->analyses, input, scratch, spare);
    const evd_uuid key = evd_made_id("scriptInput", data_key, input->analysis, (uint64_t)input->export.value);
    const struct evd_input_table *cached = evd_cached_part_borrow(call, key, report->totals);
    if (cached != NULL) return *cached;
    const struct evd_input_table pooled = pool_input(report->analyses, input, scratch, spare);
    share_input(call, key, pooled, report->totals);
    return pooled;
}
