#include "evidenced/synthesis/domain/grade/tables.h"

#include "domain/forms/answer_bound.h"
#include "evidenced/base/array.h"
#include "evidenced/domain/error_codes.h"
#include "evidenced/records/keys.h"
#include "evidenced/records/list.h"
#include "evidenced/synthesis/domain/analysis/method.h"

evd_uuid evd_grade_set_id(evd_uuid project, int64_t seq) {
    return evd_made_id("gradeSet", project, project, (uint64_t)seq);
}

static bool is_whole_rating(const struct evd_grade_rating *rating) {
    if (rating->judgement == NULL || rating->result == NULL || rating->judgement->design.value == 0) return false;
    for (size_t i = 0; i < rating->judgement->steps.count; i++) {
        const struct evd_grade_step *step = &rating->judgement->steps.items[i];
        if (step->domain.value == 0 || step->levels < 0 || step->levels > 3) return false;
    }
    return true;
}

bool evd_grade_set_is_whole(const struct evd_grade_set *set) {
    for (size_t i = 0; i < set->tables.count; i++) {
        const struct evd_grade_table *table = &set->tables.items[i];
        if (table->definition == NULL) return false;
        for (size_t at = 0; at < table->definition->rows.count; at++)
            if (table->definition->rows.items[at].study_count < 0 || table->definition->rows.items[at].participants < 0)
                return false;
        for (size_t at = 0; at < table->ratings.count; at++)
            if (!is_whole_rating(&table->ratings.items[at])) return false;
    }
    return true;
}

const struct evd_grade_table *evd_grade_table_find(const struct evd_grade_set *set, evd_uuid id) {
    return EVD_LIST_FIND(set->tables, id, id);
}

const struct evd_grade_row *evd_grade_row_find(const struct evd_grade_definition *definition, struct evd_text id) {
    return EVD_LIST_FIND(definition->rows, id, id);
}

const struct evd_grade_rating *evd_grade_rating_find(const struct evd_grade_table *table, struct evd_text row) {
    return EVD_LIST_FIND(table->ratings, row, row);
}

bool evd_grade_compares(const struct evd_grade_definition *table, const struct evd_analysis_definition *analysis) {
    return evd_text_equal(table->intervention, analysis->intervention) &&
           evd_text_equal(table->comparator, analysis->comparator);
}

bool evd_grade_has_outside_result(const struct evd_grade_definition *definition) {
    for (size_t i = 0; i < definition->rows.count; i++)
        if (!evd_uuid_is_nil(definition->rows.items[i].outside)) return true;
    return false;
}

void evd_grade_table_prune(struct evd_grade_table *table, struct evd_arena *arena) {
    struct evd_grade_rating *kept = EVD_NEW_ARRAY(arena, struct evd_grade_rating, table->ratings.count);
    size_t count = 0;
    for (size_t i = 0; i < table->ratings.count; i++)
        if (evd_grade_row_find(table->definition, table->ratings.items[i].row) != NULL)
            kept[count++] = table->ratings.items[i];
    table->ratings.items = kept;
    table->ratings.count = count;
}

/* What the commands refuse. */

static void check_rules(const struct evd_input_rule *rules, size_t count, struct evd_text at,
                        struct evd_errors *errors) {
    evd_errors_add_broken(errors, at, evd_error_code_name(EVD_ERROR_INVALID_GRADE_TABLE), rules, count);
}

/* Given, but not a decimal from 0.000001 to 1,000,000,000. */
static bool is_bad_amount(struct evd_text text) {
    return text.size_bytes > 0 && (!evd_decimal_is_valid(text) || evd_decimal_compare(text, EVD_TEXT("0.000001")) < 0 ||
                                   evd_decimal_compare(text, EVD_TEXT("1000000000")) > 0);
}

static const char not_positive[] = "Enter a number from 0.000001 to 1000000000, with a point before any decimals.";

static void check_risks(const struct evd_grade_row *row, struct evd_text at, struct evd_errors *errors) {
    for (size_t i = 0; i < row->risks.count; i++) {
        const struct evd_assumed_risk *risk = &row->risks.items[i];
        bool is_repeated = false;
        for (size_t earlier = 0; earlier < i; earlier++)
            is_repeated |= evd_text_equal(evd_text_trim(row->risks.items[earlier].label), evd_text_trim(risk->label));
        const struct evd_input_rule rules[] = {
            {row->risks.count > 1 && (evd_text_is_blank(risk->label) || is_repeated), "label",
             "Each of several assumed risks needs a name of its own."},
            {is_bad_amount(risk->per_1000), "per1000", not_positive},
            {risk->per_1000.size_bytes > 0 && evd_text_is_blank(risk->source), "source",
             "Say where this risk comes from."},
        };
        check_rules(rules, EVD_COUNT_OF(rules),
                    evd_text_print(errors->arena, EVD_TEXT_FMT "/risks/%zu", EVD_TEXT_ARG(at), i), errors);
    }
}

static void check_scale(const struct evd_familiar_scale *scale, struct evd_text at, struct evd_errors *errors) {
    const struct evd_input_rule rules[] = {
        {evd_text_is_blank(scale->unit), "scale/unit", "Name the scale or its unit."},
        {evd_text_is_blank(scale->source), "scale/source", "Say where the scale's SD or mean comes from."},
        {scale->sd.size_bytes == 0 && scale->mean.size_bytes == 0, "scale", "Give the scale's SD or its mean."},
        {is_bad_amount(scale->sd), "scale/sd", not_positive},
        {is_bad_amount(scale->mean), "scale/mean", not_positive},
    };
    check_rules(rules, EVD_COUNT_OF(rules), at, errors);
}

static struct evd_text row_pointer(size_t at, struct evd_arena *arena) {
    return evd_text_print(arena, "/definition/rows/%zu", at);
}

void evd_grade_definition_check(const struct evd_grade_definition *definition, struct evd_errors *errors) {
    const struct evd_input_rule empty = {definition->rows.count == 0, "rows", "A table needs at least one outcome."};
    check_rules(&empty, 1, EVD_TEXT("/definition"), errors);
    for (size_t i = 0; i < definition->rows.count; i++) {
        const struct evd_grade_row *row = &definition->rows.items[i];
        const struct evd_text at = row_pointer(i, errors->arena);
        bool is_pooled = !evd_uuid_is_nil(row->analysis);
        bool has_settings = row->subgroup.size_bytes > 0 || row->risks.count > 0 || row->is_event_free ||
                            row->scale != NULL || row->important_per_1000.size_bytes > 0 ||
                            row->important_difference.size_bytes > 0;
        const struct evd_input_rule rules[] = {
            {evd_text_is_blank(row->id) || evd_grade_row_find(definition, row->id) != row, "id",
             "Each row needs an id of its own."},
            {evd_text_is_blank(row->outcome), "outcome", "Name the outcome."},
            {!is_pooled && evd_text_is_blank(row->narrative), "narrative",
             "Choose an analysis, or describe the result."},
            {is_pooled && (row->narrative.size_bytes > 0 || row->study_count > 0 || row->participants > 0), "narrative",
             "A row with an analysis takes its result, studies and size from it."},
            {!evd_uuid_is_nil(row->outside) && (is_pooled || row->study_count > 0 || row->participants > 0),
             "outsideResultId",
             "A row with an outside result has no analysis, and takes its studies and size from it."},
            {row->term.size_bytes > 0 && evd_uuid_is_nil(row->outside), "term", "A term names a value of a script."},
            {!is_pooled && has_settings, "analysisId", "Subgroups and absolute effects need an analysis."},
            {!is_pooled && row->participants > 0 && row->study_count == 0, "studyCount",
             "Say how many studies this size comes from."},
            {is_bad_amount(row->important_per_1000), "importantPer1000", not_positive},
            {is_bad_amount(row->important_difference), "importantDifference", not_positive},
        };
        check_rules(rules, EVD_COUNT_OF(rules), at, errors);
        check_risks(row, at, errors);
        if (row->scale != NULL) check_scale(row->scale, at, errors);
    }
}

static bool is_unknown(const struct evd_analysis_plan *plan, struct evd_text intervention) {
    return intervention.size_bytes > 0 && evd_intervention_find(plan->sorting, intervention) == NULL;
}

static bool has_impossible_risk(const struct evd_grade_row *row, const struct evd_analysis *analysis) {
    if (evd_analysis_measure(analysis->definition)->assumption == EVD_ASSUMES_RATE) return false;
    for (size_t i = 0; i < row->risks.count; i++) {
        const struct evd_text risk = row->risks.items[i].per_1000;
        if (evd_decimal_is_valid(risk) && evd_decimal_compare(risk, EVD_TEXT("1000")) >= 0) return true;
    }
    return false;
}

void evd_grade_references_check(const struct evd_grade_definition *definition,
                                const struct evd_grade_definition *stored, const struct evd_analysis_plan *plan,
                                struct evd_errors *errors) {
    static const char unknown[] = "The review has no such intervention.";
    bool is_same = stored != NULL && evd_text_equal(stored->intervention, definition->intervention) &&
                   evd_text_equal(stored->comparator, definition->comparator);
    const struct evd_input_rule sides[] = {
        {!is_same && is_unknown(plan, definition->intervention), "interventionId", unknown},
        {!is_same && is_unknown(plan, definition->comparator), "comparatorId", unknown},
    };
    check_rules(sides, EVD_COUNT_OF(sides), EVD_TEXT("/definition"), errors);
    for (size_t i = 0; i < definition->rows.count; i++) {
        const struct evd_grade_row *row = &definition->rows.items[i];
        const struct evd_grade_row *before = is_same ? evd_grade_row_find(stored, row->id) : NULL;
        const struct evd_analysis *analysis = evd_analysis_find(plan, row->analysis);
        bool is_new =
            !evd_uuid_is_nil(row->analysis) && (before == NULL || !evd_uuid_equal(before->analysis, row->analysis));
        const struct evd_input_rule rules[] = {
            {is_new && analysis == NULL, "analysisId", "The review has no such analysis."},
            {is_new && analysis != NULL && !evd_grade_compares(definition, analysis->definition), "analysisId",
             "This analysis makes another comparison than the table."},
            {analysis != NULL && has_impossible_risk(row, analysis), "risks",
             "An assumed risk is below 1000 per 1000."},
        };
        check_rules(rules, EVD_COUNT_OF(rules), row_pointer(i, errors->arena), errors);
    }
}

void evd_grade_outside_results_check(const struct evd_grade_definition *definition,
                                     const struct evd_grade_definition *stored, const struct evd_synthesis_set *set,
                                     struct evd_errors *errors) {
    for (size_t i = 0; i < definition->rows.count; i++) {
        const struct evd_grade_row *row = &definition->rows.items[i],
                                   *before = stored == NULL ? NULL : evd_grade_row_find(stored, row->id);
        const bool is_new =
            !evd_uuid_is_nil(row->outside) && (before == NULL || !evd_uuid_equal(before->outside, row->outside));
        const bool has_new_term =
            row->term.size_bytes > 0 && (is_new || (before != NULL && !evd_text_equal(before->term, row->term)));
        const struct evd_synthesis *found = EVD_LIST_FIND(set->syntheses, id, row->outside);
        const bool is_script = found != NULL && found->definition->script != NULL,
                   is_typed = found != NULL && found->definition->outside != NULL;
        const struct evd_input_rule rules[] = {
            {is_new && !is_script && !is_typed, "outsideResultId", "The review has no such outside result."},
            {has_new_term && is_typed, "term", "This outside result has only one estimate, which needs no term."}};
        check_rules(rules, EVD_COUNT_OF(rules), row_pointer(i, errors->arena), errors);
    }
}

static bool claims_more(const struct evd_grade_row *row, const struct evd_grade_definition *stored) {
    const struct evd_grade_row *before = stored == NULL ? NULL : evd_grade_row_find(stored, row->id);
    return row->study_count > (before == NULL ? 0 : before->study_count);
}

bool evd_grade_claims_more(const struct evd_grade_definition *definition, const struct evd_grade_definition *stored) {
    for (size_t i = 0; i < definition->rows.count; i++)
        if (claims_more(&definition->rows.items[i], stored)) return true;
    return false;
}

void evd_grade_claims_check(const struct evd_grade_definition *definition, const struct evd_grade_definition *stored,
                            int64_t included_count, struct evd_errors *errors) {
    const char *message = evd_text_print(errors->arena, "This is more studies than the review includes (%lld).",
                                         (long long)included_count)
                              .bytes;
    for (size_t i = 0; i < definition->rows.count; i++) {
        const struct evd_grade_row *row = &definition->rows.items[i];
        const struct evd_input_rule rule = {claims_more(row, stored) && row->study_count > included_count, "studyCount",
                                            message};
        check_rules(&rule, 1, row_pointer(i, errors->arena), errors);
    }
}
