/* The effects at critical risk of bias. Any form may hold the judgement, so all are read before the first row. */
#include "evidenced/synthesis/domain/selection/critical_effects.h"
#include "synthesis/reports/reader/parts.h"

struct critical_search {
    struct evd_review_data data;          /* of the studies that have a critical judgement */
    const struct evd_analysis_plan *plan; /* NULL while those are collected */
};

static struct evd_outcome search_form(struct evd_call *call, const struct evd_report *report,
                                      struct evd_report_form *form, struct critical_search *search) {
    struct evd_result_form *results = &form->results;
    struct evd_gold_batch batch = {0};
    while (batch.outcome.code == EVD_OK && batch.after.next < form->studies.count) {
        const struct evd_reader_scope scope = evd_reader_scope_inherit(call);
        batch = evd_gold_batch_read(call, report, form, batch.after);
        for (const struct evd_result_study *study = batch.studies; study < batch.studies + batch.count; study++)
            if (search->plan == NULL)
                evd_critical_study_add(&search->data, results, study, evd_call_arena(call));
            else
                evd_critical_effects_find(&search->data, search->plan, results, study, &results->critical_effects,
                                          report->request.arena, evd_call_arena(call));
        evd_reader_scope_end(call, &scope);
    }
    return batch.outcome;
}

struct evd_outcome evd_report_find_critical_effects(struct evd_call *call, struct evd_report *report) {
    struct critical_search search = {.data = {.arena = report->totals, .glossary = report->glossary}};
    struct evd_report_form *const end = report->forms + report->form_count;
    struct evd_outcome outcome = evd_ok();
    for (struct evd_report_form *form = report->forms; form < end && outcome.code == EVD_OK; form++)
        if (evd_bias_form_has_critical_rule(&form->results.bias)) outcome = search_form(call, report, form, &search);
    if (search.data.forms == NULL) return outcome;
    search.plan =
        evd_plan_labelled(report->stored_plan, report->glossary, INT64_MAX, &search.data.doubts, evd_call_arena(call));
    for (struct evd_report_form *form = report->forms; form < end && outcome.code == EVD_OK; form++)
        if (form->results.effects.has_results) outcome = search_form(call, report, form, &search);
    return outcome.code == EVD_OK ? evd_review_data_refuse(&search.data, evd_call_arena(call)) : outcome;
}
