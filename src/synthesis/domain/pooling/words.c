/* A pooled analysis's warning, and the names of its subgroups. */
#include "evidenced/base/buffer.h"
#include "evidenced/domain/studies/origin.h"
#include "evidenced/synthesis/domain/analysis/method.h"
#include "evidenced/synthesis/domain/imported/doubts.h"
#include "evidenced/synthesis/domain/manuscript/meta_text.h"
#include "evidenced/synthesis/domain/wording/lists.h"
#include "synthesis/domain/pooling/run.h"

static bool has_effect(const struct evd_meta_result *meta) {
    for (size_t i = 0; i < meta->row_count; i++)
        if (meta->row_results[i].effect.estimability == EVD_META_ESTIMABLE) return true;
    return false;
}

/* Has no row any events? That is a finding of the review, not a problem that its authors could fix. */
static bool has_no_events(const struct evd_meta_result *meta) {
    for (size_t i = 0; i < meta->row_count; i++)
        if (meta->row_results[i].effect.estimability != EVD_META_NO_EVENTS) return false;
    return meta->row_count > 0;
}

struct warning {
    const char *cause;
    struct evd_text text; /* empty: there is none */
};

static const char *regression_cause(enum evd_meta_regression_status status) {
    switch (status) {
    case EVD_META_REGRESSION_FITTED: break;
    case EVD_META_REGRESSION_NO_TOTAL: return "regressionWithoutTotal";
    case EVD_META_REGRESSION_TOO_FEW_ROWS: return "regressionTooFewRows";
    case EVD_META_REGRESSION_CONSTANT: return "constantModerator";
    case EVD_META_REGRESSION_COLLINEAR: return "collinearModerator";
    case EVD_META_REGRESSION_TOO_MANY_COEFFICIENTS: return "tooManyCoefficients";
    case EVD_META_REGRESSION_NOT_CONVERGED: return "regressionNotConverged";
    }
    return NULL;
}

static struct warning warning_of(const struct evd_pooling_run *run) {
    const struct evd_analysis_definition *definition = run->rules.definition;
    const struct evd_pooling *pooling = run->pooling;
    const struct evd_meta_result *meta = &pooling->meta;
    if (pooling->excess_row_count > 0)
        return (struct warning){
            "tooManyRows",
            evd_text_print(run->rules.arena,
                           "Nothing is pooled, because the studies give %zu rows and an analysis is limited to 5,000.",
                           pooling->excess_row_count)};
    if (run->rules.restrictions.are_stale && run->form->study_count > 0)
        return (struct warning){
            "staleRestriction",
            EVD_TEXT("Nothing is pooled, because the analysis is restricted by a question or a choice that the form "
                     "does not have for these results.")};
    if (has_no_events(meta)) return (struct warning){0};
    if (meta->overall.status == EVD_META_NOT_CONVERGED)
        return (struct warning){"notConverged",
                                run->rules.is_correlated
                                    ? EVD_TEXT("The model did not converge. Try a lower correlation.")
                                    : EVD_TEXT("The model did not converge. Choose DerSimonian-Laird instead.")};
    if (meta->overall.status == EVD_META_NOT_ESTIMABLE || !has_effect(meta))
        return (struct warning){"notEstimable", EVD_TEXT("No study gives an effect that can be pooled.")};
    if (evd_meta_total_is_outside_rows(meta))
        return (struct warning){
            "totalOutsideRows",
            EVD_TEXT("The total lies outside the range of its rows, because the correlation gives some of them "
                     "negative weights. Do not rely on it. Try a lower correlation, or fewer rows of each study.")};
    if (meta->is_model_replaced)
        return (struct warning){
            "modelReplaced",
            EVD_TEXT("Mantel-Haenszel needs each arm's counts, and a study gives only an estimate. Inverse variance "
                     "was used instead.")};
    const bool lacks_question = definition->subgroup_question.size_bytes > 0 && run->rules.question == EVD_NO_QUESTION;
    const bool lacks_moderator = definition->moderators.count > run->rows.question_count;
    if (lacks_question && lacks_moderator)
        return (struct warning){
            "noQuestions",
            EVD_TEXT("There are no subgroups and no meta-regression, because the form does not ask their questions "
                     "as a choice or a number.")};
    if (lacks_question)
        return (struct warning){
            "noSubgroupQuestion",
            EVD_TEXT("There are no subgroups, because the form does not ask their question as a choice or a number.")};
    if (evd_analysis_has_ranges(definition) && !run->rules.is_question_numeric)
        return (struct warning){
            "rangesUnused",
            EVD_TEXT("The subgroups' ranges are not used, because their question does not ask for a number.")};
    if (definition->totals.value == EVD_TOTALS_ALL && pooling->overlap == EVD_OVERLAP_CONTROL)
        return (struct warning){
            "sharedControl",
            EVD_TEXT("There is no total, because subgroups share a control. Choose to divide or to combine it.")};
    if (definition->totals.value == EVD_TOTALS_ALL && pooling->overlap != EVD_OVERLAP_NONE)
        return (struct warning){
            "subgroupsOverlap",
            evd_analysis_words(&run->rules, "There is no total, because some {subjects} are in several subgroups.")};
    if (definition->totals.value == EVD_TOTALS_ALL && evd_pooling_mixes_directions(run))
        return (struct warning){
            "mixedDirections",
            EVD_TEXT("There is no total, because lower is better for some outcomes and higher for others.")};
    if (lacks_moderator)
        return (struct warning){
            "noModerator",
            EVD_TEXT("There is no meta-regression, because the form does not ask one of its questions as a number "
                     "or a choice about the study, the experiment or the arm.")};
    const struct evd_text refusal = evd_pooling_regression_refusal(meta, run->rules.arena);
    if (refusal.size_bytes > 0) return (struct warning){regression_cause(meta->regression->status), refusal};
    if (meta->is_too_large_to_refit)
        return (struct warning){
            "notRefitted",
            EVD_TEXT("The total is not repeated with other correlations, because its studies have so many rows. "
                     "To try one, change the analysis's correlation.")};
    return (struct warning){"similarTimes",
                            evd_analysis_rows_similar_times(&run->rows, &run->pooling->view.warning_subjects)};
}

static struct evd_text subgroup_heading(const struct evd_pooling_run *run) {
    static const char *const within[EVD_END_OF_subgroup_kind] = {
        [EVD_NONE_OF_subgroup_kind] = "",         [EVD_WITHIN_TIME] = "Time",
        [EVD_WITHIN_ARM] = "Dose or arm",         [EVD_WITHIN_SCALE] = "Scale",
        [EVD_WITHIN_PARTICIPANTS] = "{Subjects}", [EVD_WITHIN_OUTCOME] = "Outcome"};
    if (run->rules.definition->subgroups_by_bias) return EVD_TEXT("Overall risk of bias");
    const struct evd_text stated = run->rules.definition->subgroup_heading;
    /* An import's placeholder may outlast its subgroups. */
    const bool is_named = stated.size_bytes > 0 && !evd_text_equal(stated, EVD_TEXT(EVD_UNNAMED_GROUPING));
    if (run->rules.question != EVD_NO_QUESTION)
        return is_named ? stated : run->rules.moderators.items[run->rules.question].label;
    if (run->rules.definition->subgroups_within.value == EVD_WITHIN_PARTICIPANTS && stated.size_bytes > 0)
        return stated;
    return evd_analysis_words(&run->rules, within[run->rules.definition->subgroups_within.value]);
}

static const char *grouping_noun_of(const struct evd_analysis_definition *definition) {
    static const char *const within[EVD_END_OF_subgroup_kind] = {[EVD_WITHIN_TIME] = "time point",
                                                                 [EVD_WITHIN_ARM] = "dose or arm",
                                                                 [EVD_WITHIN_SCALE] = "scale",
                                                                 [EVD_WITHIN_PARTICIPANTS] = "",
                                                                 [EVD_WITHIN_OUTCOME] = "outcome"};
    if (definition->subgroups_by_bias) return "overall risk of bias";
    if (definition->subgroups_within.value == EVD_WITHIN_PARTICIPANTS && definition->subgroup_heading.size_bytes > 0)
        return NULL;
    return within[definition->subgroups_within.value];
}

/* The part of the participants to which every row is limited. */
static struct evd_text shared_participants(const struct evd_pooling *pooling) {
    for (size_t i = 0; i < pooling->view.rows.count; i++)
        if (!evd_text_equal(pooling->details[i].participants, pooling->details[0].participants)) return EVD_TEXT("");
    return pooling->view.rows.count == 0 ? EVD_TEXT("") : pooling->details[0].participants;
}

/* The title and the outcome's name already state the listed times and outcomes. */
static bool is_limited_to_listed(const struct evd_pooling *pooling) {
    const struct evd_analysis_definition *definition = pooling->view.analysis->definition;
    const int within = definition->subgroups_within.value;
    return definition->only_listed_subgroups && pooling->subgroup_order.count > 0 && within != EVD_WITHIN_TIME &&
           within != EVD_WITHIN_OUTCOME && pooling->meta.settings.totals == EVD_META_ALL_TOTALS;
}

/* "Rats or Mice". An answer such as "Yes" says nothing without its question. */
static struct evd_text listed_subgroups_of(const struct evd_pooling *pooling, struct evd_arena *arena) {
    const struct evd_texts names = pooling->subgroup_order;
    struct evd_buffer out;
    evd_buffer_init(&out, arena, 64);
    if (pooling->view.analysis->definition->subgroups_within.value == 0)
        evd_buffer_print(&out, EVD_TEXT_FMT ": ", EVD_TEXT_ARG(pooling->subgroup_by));
    for (size_t i = 0; i < names.count; i++)
        evd_buffer_print(&out, "%s" EVD_TEXT_FMT, evd_list_separator_or(i, names.count), EVD_TEXT_ARG(names.items[i]));
    return evd_buffer_text(&out);
}

static struct evd_text only_subgroup_of(const struct evd_pooling *pooling, struct evd_arena *arena) {
    const struct evd_analysis_definition *definition = pooling->view.analysis->definition;
    const struct evd_meta_result *result = &pooling->meta;
    const struct evd_text listed = is_limited_to_listed(pooling) ? listed_subgroups_of(pooling, arena) : EVD_TEXT("");
    if (definition->subgroups_within.value != EVD_WITHIN_PARTICIPANTS)
        return evd_names_join(shared_participants(pooling), "; ", listed, arena);
    if (result->subgroup_count != 1) return listed;
    return result->subgroups[0].is_unstated ? EVD_TEXT("") : result->subgroups[0].name;
}

void evd_pooling_name_grouping(const struct evd_pooling_run *run) {
    run->pooling->subgroup_by = subgroup_heading(run);
    run->pooling->grouping_noun = grouping_noun_of(run->rules.definition);
}

void evd_pooling_describe_result(const struct evd_pooling_run *run) {
    struct evd_pooling *pooling = run->pooling;
    pooling->only_subgroup = only_subgroup_of(pooling, run->rules.arena);
    const struct warning warning = warning_of(run);
    pooling->view.warning = warning.text;
    pooling->view.warning_cause = warning.cause;
}
