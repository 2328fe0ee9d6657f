#include "evidenced/synthesis/domain/checks/analyses.h"

#include "evidenced/synthesis/domain/analysis/method.h"
#include "evidenced/synthesis/domain/analysis/pooling.h"
#include "evidenced/synthesis/domain/analysis/time_words.h"
#include "evidenced/synthesis/domain/checks/other_forms.h"
#include "evidenced/synthesis/domain/imported/doubts.h"
#include "synthesis/domain/checks/other_comparisons.h"

static void note(struct evd_checks *checks, const struct evd_analysis *analysis, struct evd_text name,
                 struct evd_checklist_case observed) {
    observed.form = analysis->definition->form;
    observed.analysis = analysis->id;
    observed.heading = name;
    evd_checklist_add(checks->checklist, observed);
}

static void ask_direction(struct evd_checks *checks, const struct evd_analysis *analysis, struct evd_text name) {
    const struct evd_text question = evd_analysis_measure(analysis->definition)->kind == EVD_META_MEANS
                                         ? EVD_TEXT("State whether lower or higher values are better.")
                                         : EVD_TEXT("State which event it counts, and whether that event is wanted.");
    note(checks, analysis, name,
         (struct evd_checklist_case){.kind = EVD_CHECKLIST_UNCLEAR_DIRECTION, .detail = question});
}

static void check_result(struct evd_checks *checks, size_t at, const struct evd_pooling *pooling) {
    const struct evd_analysis_result *result = &pooling->view;
    const struct evd_text name =
        evd_title_restricted(result->analysis->definition->name, pooling->restricted_to, checks->scratch);
    if (result->lacks_direction) ask_direction(checks, result->analysis, name);
    if (result->warning.size_bytes > 0)
        note(checks, result->analysis, name,
             (struct evd_checklist_case){.kind = EVD_CHECKLIST_ANALYSIS,
                                         .cause = result->warning_cause,
                                         .subjects = result->warning_subjects,
                                         .detail = result->warning});
    for (size_t i = 0; i < result->studies.count; i++) {
        const struct evd_analysis_study *study = &result->studies.items[i];
        /* Missing gold has a finding of its own, which every analysis would repeat. */
        if (study->is_finding && !evd_text_equal(study->reason, EVD_TEXT("noGold")))
            note(checks, result->analysis, name,
                 (struct evd_checklist_case){.kind = EVD_CHECKLIST_ANALYSIS,
                                             .study = study->id,
                                             .cause = study->cause,
                                             .subjects = study->subjects,
                                             .problems = study->problems,
                                             .likeness = study->likeness,
                                             .detail = study->explanation});
        if (study->has_critical_risk && result->analysis->definition->critical_risk.value == 0)
            note(checks, result->analysis, name,
                 (struct evd_checklist_case){
                     .kind = EVD_CHECKLIST_ANALYSIS,
                     .study = study->id,
                     .cause = "criticalRisk",
                     .detail = EVD_TEXT("Is pooled at critical risk of bias, which ROBINS-I advises against. Set the "
                                        "analysis to leave such results out, or to include them on purpose.")});
    }
    evd_other_forms_check(checks, at, name, result);
}

/* Several analyses may rest on one word, which is one finding. */
static void check_names(struct evd_checks *checks, const struct evd_analysis_result *result,
                        struct evd_uuid_map *seen) {
    const struct evd_analysis *analysis = result->analysis;
    for (size_t i = 0; i < result->unclear_names.count; i++) {
        const struct evd_unclear_name *each = &result->unclear_names.items[i];
        const bool is_of_study = !evd_uuid_is_nil(each->study);
        evd_uuid key = evd_checklist_fact(evd_text_from(each->cause));
        evd_checklist_add_id(&key, each->subjects);
        evd_checklist_add_id(&key, is_of_study ? each->study : analysis->id);
        if (!evd_uuid_map_add(seen, key)) continue;
        note(checks, analysis, is_of_study ? EVD_TEXT("") : analysis->definition->name,
             (struct evd_checklist_case){.kind = EVD_CHECKLIST_UNCLEAR_NAME,
                                         .study = each->study,
                                         .cause = each->cause,
                                         .subjects = each->subjects,
                                         .likeness = each->likeness,
                                         .detail = each->text});
    }
}

static void check_doubts(struct evd_checks *checks, const struct evd_analysis_plan *plan) {
    for (size_t i = 0; i < plan->doubts.count; i++) {
        const struct evd_import_doubt *doubt = &plan->doubts.items[i];
        if (evd_import_doubt_is_open(doubt))
            evd_checklist_add(checks->checklist,
                              (struct evd_checklist_case){.kind = EVD_CHECKLIST_IMPORT_DOUBT,
                                                          .form = doubt->form,
                                                          .subjects = evd_checklist_fact(doubt->id),
                                                          .detail = evd_import_doubt_text(doubt, checks->scratch)});
    }
}

struct evd_review_size evd_check_analyses(struct evd_checks *checks, const struct evd_analysis_plan *plan,
                                          const struct evd_review_data *data, struct evd_pooling_observer observer) {
    const struct evd_outcome refusal = evd_review_data_refuse(data, checks->scratch);
    struct evd_review_size size = {0};
    struct evd_uuid_map unclear;
    evd_uuid_map_init(&unclear, checks->arena, plan->analyses.count + 1);
    struct evd_other_comparisons others = evd_other_comparisons_of(plan, data, checks->arena);
    check_doubts(checks, plan);
    for (size_t i = 0; i < plan->analyses.count; i++) {
        const struct evd_analysis *analysis = &plan->analyses.items[i];
        struct evd_arena_mark mark = evd_arena_mark(checks->scratch);
        if (refusal.code == EVD_OK) {
            const struct evd_pooling *pooling = evd_analysis_pool_totals(analysis, plan, data, checks->scratch);
            check_result(checks, i, pooling);
            check_names(checks, &pooling->view, &unclear);
            evd_other_comparisons_add(&others, analysis, &pooling->view, checks->scratch);
            size.rows += pooling->view.rows.count;
            size.listings += pooling->view.studies.count;
            if (observer.see != NULL) observer.see(observer.self, i, pooling, checks->scratch);
        } else {
            note(checks, analysis, analysis->definition->name,
                 (struct evd_checklist_case){
                     .kind = EVD_CHECKLIST_ANALYSIS, .cause = "tooMuchData", .detail = refusal.detail});
        }
        evd_arena_rewind(checks->scratch, mark);
    }
    evd_other_comparisons_check(&others, checks);
    return size;
}

void evd_check_review_size(struct evd_checks *checks, struct evd_review_size size) {
    const char *warning = evd_review_fit_warning(evd_review_fit_estimate(size));
    evd_uuid subjects = evd_uuid_nil();
    if (warning == NULL) return;
    evd_checklist_add_number(&subjects, "fit", evd_review_fit_estimate(size));
    evd_checklist_add(checks->checklist, (struct evd_checklist_case){.kind = EVD_CHECKLIST_REVIEW_TOO_LARGE,
                                                                     .subjects = subjects,
                                                                     .detail = evd_text_from(warning)});
}
