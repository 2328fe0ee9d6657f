#include "evidenced/synthesis/domain/versions/values.h"

#include "evidenced/base/uuid_map.h"
#include "evidenced/domain/flow/flow.h"
#include "evidenced/records/list.h"
#include "evidenced/synthesis/domain/analysis/method.h"
#include "evidenced/synthesis/domain/analysis/plan.h"
#include "evidenced/synthesis/domain/identity/plan.h"
#include "evidenced/synthesis/domain/wording/numbers.h"

#include <math.h>
#include <string.h>

#define EVD_SCHEMA_FILE "synthesis/domain/versions/values.def"
#include "evidenced/records/schema_define.h"
#undef EVD_SCHEMA_FILE

static void add(struct evd_value_lists *lists, struct evd_result_value value) {
    struct evd_text *const texts[] = {&value.name, &value.estimate, &value.lower, &value.upper,
                                      &value.p,    &value.i2,       &value.tau2,  NULL};
    for (size_t i = 0; texts[i] != NULL; i++)
        *texts[i] = evd_text_copy_if_any(lists->arena, *texts[i]);
    *EVD_LIST_APPEND(lists->arena, lists->view.results) = value;
}

/* A value without numbers, whose id and name continue those of `whole`. */
static struct evd_result_value part_of(const struct evd_result_value *whole, const char *kind, struct evd_text id,
                                       struct evd_text name, struct evd_arena *arena) {
    return (struct evd_result_value){
        .id = evd_text_print(arena, EVD_TEXT_FMT "/" EVD_TEXT_FMT, EVD_TEXT_ARG(whole->id), EVD_TEXT_ARG(id)),
        .name = evd_names_join(whole->name, ", ", name, arena),
        .kind = evd_text_from(kind),
        .measure = whole->measure};
}

static void add_estimate(struct evd_value_lists *lists, struct evd_result_value value, struct evd_text estimate,
                         const struct evd_analysis_interval *interval) {
    if (interval == NULL) return;
    value.estimate = estimate;
    value.lower = interval->lower;
    value.upper = interval->upper;
    add(lists, value);
}

/* Analyses. */

/* NaN once a row lacks the number. */
struct size {
    double participants, events;
};

/* The rows of a total or a subtotal. */
struct group {
    struct evd_result_value value;
    struct size weighted, all;
    int64_t all_studies;
};

struct analysis {
    struct evd_value_lists *lists;
    const struct evd_analysis_result *result;
    struct evd_uuid_map subgroups; /* struct group by name */
    struct evd_uuid_map repeats;   /* size_t by whatever count_repeat was given */
    struct evd_arena *scratch;
};

/* How often this pair has now been seen, from 1. */
static size_t count_repeat(struct analysis *analysis, struct evd_text id, evd_uuid study) {
    const evd_uuid key = evd_uuid_derive("repeat", (struct evd_text[]){id, evd_uuid_part(&study)}, 2);
    return ++*EVD_UUID_MAP_ENSURE(&analysis->repeats, key, size_t);
}

static struct size size_of(const struct analysis *analysis, const struct evd_analysis_row *row) {
    const struct evd_analysis_arm *arms[] = {row->intervention, row->comparator};
    const size_t arm_count = evd_analysis_measure(analysis->result->analysis->definition)->has_comparator ? 2 : 1;
    struct size size = {0};
    for (size_t i = 0; i < arm_count; i++) {
        size.participants += arms[i] == NULL ? NAN : evd_shown_number(arms[i]->n);
        size.events += arms[i] == NULL ? NAN : evd_shown_number(arms[i]->events);
    }
    return size;
}

/* A design effect leaves a fraction, which counts nobody. */
static struct evd_text whole_number(double number, struct evd_arena *arena) {
    return fabs(number - round(number)) < 1e-4 ? evd_meta_decimal(round(number), arena) : (struct evd_text){0};
}

static void count_row(struct analysis *analysis, struct group *group, const struct evd_analysis_row *row) {
    /* Correlated rows share participants, so only their fit knows how many there are. */
    const struct size size = row->sample > 0 ? (struct size){NAN, NAN} : size_of(analysis, row);
    group->all_studies += count_repeat(analysis, group->value.id, row->study) == 1;
    group->all.participants += size.participants;
    group->all.events += size.events;
    if (row->interval == NULL) return;
    group->weighted.participants += size.participants;
    group->weighted.events += size.events;
}

static evd_uuid name_key(struct evd_text name) {
    return evd_uuid_derive("subgroup", &name, 1);
}

static struct evd_text subgroup_id(const struct analysis *analysis, struct evd_text name) {
    const struct evd_glossary *glossary = analysis->lists->glossary;
    const evd_uuid scope =
        glossary == NULL ? evd_uuid_nil() : evd_subgroups_scope(analysis->result->analysis->definition, glossary);
    const struct evd_glossary_entry *entry =
        evd_uuid_is_nil(scope) ? NULL : evd_glossary_holder(glossary, scope, name, analysis->scratch);
    return evd_uuid_text(entry != NULL ? entry->id : name_key(name), analysis->scratch);
}

static struct group *subgroup_named(const struct analysis *analysis, struct evd_text name) {
    return evd_uuid_map_get(&analysis->subgroups, name_key(name));
}

static void add_row(struct analysis *analysis, const struct group *total, const struct group *subgroup,
                    const struct evd_analysis_row *row) {
    struct evd_arena *arena = analysis->lists->arena;
    /* Elsewhere a study is in one subgroup, and keeps its id when that is corrected. */
    const bool is_within = subgroup != NULL && analysis->result->analysis->definition->subgroups_within.value != 0;
    struct evd_result_value value = part_of(is_within ? &subgroup->value : &total->value, "study",
                                            evd_uuid_text(row->study, analysis->scratch), row->label, arena);
    const size_t repeat = count_repeat(analysis, value.id, row->study);
    const struct size size = size_of(analysis, row);
    if (repeat > 1) value.id = evd_text_print(arena, "%s/%zu", value.id.bytes, repeat);
    value.participants = whole_number(size.participants, arena);
    value.events = whole_number(size.events, arena);
    add_estimate(analysis->lists, value, row->estimate, row->interval);
}

static void add_fit(const struct analysis *analysis, struct evd_result_value value,
                    const struct evd_analysis_fit *fit) {
    if (fit == NULL) return;
    if (analysis->result->tests_effect) value.p = fit->p;
    if (fit->participants.size_bytes > 0) value.participants = evd_text_copy(analysis->lists->arena, fit->participants);
    value.i2 = fit->i2;
    value.tau2 = fit->tau2;
    value.studies = fit->study_count;
    add_estimate(analysis->lists, value, fit->estimate, fit->interval);
}

static void add_group(const struct analysis *analysis, const struct group *group, const struct evd_analysis_fit *fit,
                      const struct evd_analysis_fit *unconverted) {
    struct evd_arena *arena = analysis->lists->arena;
    struct evd_result_value value = group->value;
    if (fit == NULL) return;
    value.participants = whole_number(group->weighted.participants, arena);
    value.events = whole_number(group->weighted.events, arena);
    value.all_studies = group->all_studies;
    value.all_participants = whole_number(group->all.participants, arena);
    value.all_events = whole_number(group->all.events, arena);
    add_fit(analysis, value, fit);
    add_estimate(analysis->lists,
                 part_of(&value, "prediction", EVD_TEXT("prediction"), EVD_TEXT("prediction interval"), arena),
                 fit->estimate, fit->prediction);
    add_fit(analysis, part_of(&value, "model", EVD_TEXT("unconverted"), EVD_TEXT("without converted results"), arena),
            unconverted);
}

static void add_other_models(const struct analysis *analysis, const struct group *total) {
    const struct evd_analysis_result *result = analysis->result;
    struct evd_arena *arena = analysis->lists->arena;
    for (size_t i = 0; i < result->other_models.count; i++) {
        const struct evd_analysis_other_model *other = &result->other_models.items[i];
        const struct group *group = other->is_subtotal ? subgroup_named(analysis, other->subgroup) : total;
        if (group != NULL)
            add_estimate(analysis->lists, part_of(&group->value, "model", other->key, other->name, arena),
                         other->estimate, other->interval);
    }
    for (size_t i = 0; i < result->other_correlations.count; i++) {
        const struct evd_analysis_other_correlation *other = &result->other_correlations.items[i];
        const struct evd_text name = evd_names_join(EVD_TEXT("correlation"), " ", other->correlation, arena);
        add_fit(analysis, part_of(&total->value, "model", other->correlation, name, arena), other->pooled);
    }
    if (result->retractions != NULL)
        add_fit(analysis,
                part_of(&total->value, "model", EVD_TEXT("unretracted"), EVD_TEXT("without retracted studies"), arena),
                result->retractions->pooled);
}

static void add_test(const struct analysis *analysis, const struct group *total, struct evd_text id, const char *name,
                     struct evd_text statistic, struct evd_text p) {
    struct evd_result_value value = part_of(&total->value, "test", id, evd_text_from(name), analysis->lists->arena);
    value.measure = evd_text_copy(analysis->lists->arena, id);
    value.estimate = statistic;
    value.p = p;
    add(analysis->lists, value);
}

static void add_small_studies(const struct analysis *analysis, const struct group *total) {
    const struct evd_analysis_result *result = analysis->result;
    const struct evd_analysis_small_studies *small = result->small_studies;
    if (result->egger != NULL)
        add_test(analysis, total, result->asymmetry_test.size_bytes > 0 ? result->asymmetry_test : EVD_TEXT("egger"),
                 "test of funnel plot asymmetry", result->egger->statistic, result->egger->p);
    if (small != NULL && small->begg != NULL)
        add_test(analysis, total, EVD_TEXT("begg"), "rank correlation test", small->begg->tau, small->begg->p);
    if (small != NULL && small->trim_fill != NULL)
        add_estimate(
            analysis->lists,
            part_of(&total->value, "model", EVD_TEXT("filled"), EVD_TEXT("trim and fill"), analysis->lists->arena),
            small->trim_fill->estimate, small->trim_fill->interval);
}

static void add_moderators(const struct analysis *analysis, const struct group *total) {
    const struct evd_analysis_test *between = analysis->result->subgroup_test;
    const struct evd_analysis_regression *regression = analysis->result->regression;
    if (between != NULL)
        add_test(analysis, total, EVD_TEXT("subgroups"), "test for subgroup differences", between->statistic,
                 between->p);
    if (regression == NULL) return;
    if (regression->test != NULL)
        add_test(analysis, total, EVD_TEXT("moderators"), "test of the moderators", regression->test->statistic,
                 regression->test->p);
    for (size_t i = 0; i < regression->coefficients.count; i++) {
        const struct evd_analysis_coefficient *coefficient = &regression->coefficients.items[i];
        struct evd_result_value value =
            part_of(&total->value, "coefficient", evd_text_print(analysis->scratch, "coefficient/%zu", i + 1),
                    coefficient->name, analysis->lists->arena);
        value.measure = EVD_TEXT("coefficient");
        value.p = coefficient->p;
        value.tau2 = regression->tau2;
        add_estimate(analysis->lists, value, coefficient->estimate, coefficient->interval);
    }
}

void evd_value_lists_add_analysis(struct evd_value_lists *lists, const struct evd_analysis_result *result,
                                  struct evd_arena *scratch) {
    const struct evd_analysis_definition *definition = result->analysis->definition;
    const struct evd_meta_measure_info *measure = evd_analysis_measure(definition);
    struct analysis analysis = {.lists = lists, .result = result, .scratch = scratch};
    struct group *subgroups = EVD_NEW_ARRAY(scratch, struct group, result->subgroups.count);
    struct group total = {
        .value = {.id = evd_uuid_text(result->analysis->id, lists->arena),
                  .name = definition->name,
                  .kind = EVD_TEXT("total"),
                  .is_main = evd_analysis_role_of(definition) == EVD_ANALYSIS_MAIN,
                  .measure = evd_text_from(measure->abbreviation != NULL ? measure->abbreviation : measure->name)}};
    evd_uuid_map_init(&analysis.subgroups, scratch, result->subgroups.count + 1);
    evd_uuid_map_init(&analysis.repeats, scratch, 3 * result->rows.count + 1);
    for (size_t i = 0; i < result->subgroups.count; i++) {
        const struct evd_text name = result->subgroups.items[i].name;
        subgroups[i].value = part_of(&total.value, "subgroup", subgroup_id(&analysis, name), name, lists->arena);
        subgroups[i].value.is_main = total.value.is_main && result->pooled == NULL;
        evd_uuid_map_put(&analysis.subgroups, name_key(name), &subgroups[i]);
    }
    for (size_t i = 0; i < result->rows.count; i++) {
        const struct evd_analysis_row *row = &result->rows.items[i];
        struct group *subgroup = subgroup_named(&analysis, row->subgroup);
        count_row(&analysis, &total, row);
        if (subgroup != NULL) count_row(&analysis, subgroup, row);
        add_row(&analysis, &total, subgroup, row);
    }
    for (size_t i = 0; i < result->subgroups.count; i++)
        add_group(&analysis, &subgroups[i], result->subgroups.items[i].pooled, result->subgroups.items[i].unconverted);
    add_group(&analysis, &total, result->pooled, result->unconverted);
    add_other_models(&analysis, &total);
    add_moderators(&analysis, &total);
    add_small_studies(&analysis, &total);
}

/* The summary of findings. */

static void add_absolute(struct evd_value_lists *lists, const struct evd_result_value *effect, const char *id,
                         const char *name, const struct evd_grade_estimate *numbers) {
    if (numbers == NULL) return;
    struct evd_result_value value = part_of(effect, "absolute", evd_text_from(id), evd_text_from(name), lists->arena);
    value.measure = evd_text_from(id);
    value.per = effect->per;
    add_estimate(lists, value, numbers->estimate,
                 &(struct evd_analysis_interval){.lower = numbers->lower, .upper = numbers->upper});
}

static void add_effect(struct evd_value_lists *lists, const struct evd_result_value *row, size_t at,
                       const struct evd_grade_effect *effect) {
    struct evd_result_value whole =
        part_of(row, "absolute", evd_text_print(lists->arena, "%zu", at + 1), effect->label, lists->arena);
    const struct evd_grade_number_needed *needed = effect->number_needed;
    whole.per = effect->per;
    if (effect->comparator.size_bytes > 0)
        add_absolute(lists, &whole, "comparator", "with the comparator",
                     &(struct evd_grade_estimate){.estimate = effect->comparator});
    add_absolute(lists, &whole, "level", "absolute level", effect->intervention);
    add_absolute(lists, &whole, "difference", "absolute difference", effect->difference);
    if (needed == NULL) return;
    whole.measure = EVD_TEXT("NNT");
    add_estimate(lists,
                 part_of(&whole, "numberNeeded", EVD_TEXT("nnt"), EVD_TEXT("number needed to treat"), lists->arena),
                 needed->estimate, &(struct evd_analysis_interval){.lower = needed->best, .upper = needed->worst});
}

void evd_value_lists_add_findings(struct evd_value_lists *lists, const struct evd_grade_table_view *table) {
    const struct evd_result_value whole = {.id = evd_uuid_text(table->id, lists->arena)};
    for (size_t i = 0; i < table->rows.count; i++) {
        const struct evd_grade_row_view *row = &table->rows.items[i];
        const struct evd_result_value value = part_of(&whole, "absolute", row->id, row->outcome, lists->arena);
        const struct evd_conclusion_value drawn = {.id = value.id, .name = row->outcome, .conclusion = row->conclusion};
        for (size_t at = 0; at < row->effects.count; at++)
            add_effect(lists, &value, at, &row->effects.items[at]);
        if (row->conclusion != NULL) EVD_LIST_PUT(lists->arena, lists->view.conclusions, NULL, &drawn);
    }
}

/* Outside results and the flow. */

void evd_value_lists_add_run(struct evd_value_lists *lists, evd_uuid synthesis, struct evd_text name,
                             const struct evd_run_value *values, size_t count, bool is_outdated) {
    const struct evd_result_value whole = {
        .id = evd_uuid_text(synthesis, lists->arena), .name = name, .kind = EVD_TEXT("outside")};
    for (size_t i = 0; i < count; i++) {
        const struct evd_run_value *from = &values[i];
        struct evd_result_value value =
            from->term.size_bytes == 0 ? whole : part_of(&whole, "outside", from->term, from->term, lists->arena);
        value.is_main = from->place.value == EVD_SHOWN_IN_PAPER;
        value.is_outdated = is_outdated;
        value.measure = from->measure.size_bytes > 0 ? from->measure : EVD_TEXT("");
        value.p = from->p;
        value.studies = from->studies;
        value.participants = whole_number(from->participants > 0 ? (double)from->participants : NAN, lists->arena);
        add_estimate(lists, value, from->estimate,
                     &(struct evd_analysis_interval){.lower = from->lower, .upper = from->upper});
    }
}

static const char *unit_of(size_t key) {
    static const char *const units[EVD_FLOW_NONE] = {[EVD_FLOW_DATABASES] = "records",
                                                     [EVD_FLOW_REGISTERS] = "records",
                                                     [EVD_FLOW_WEBSITES] = "records",
                                                     [EVD_FLOW_ORGANISATIONS] = "records",
                                                     [EVD_FLOW_CITATIONS] = "records",
                                                     [EVD_FLOW_AUTOMATION] = "records",
                                                     [EVD_FLOW_REMOVED] = "records",
                                                     [EVD_FLOW_OTHER_REMOVED] = "records",
                                                     [EVD_FLOW_UNSCREENED] = "records",
                                                     [EVD_FLOW_OTHER_UNSCREENED] = "records",
                                                     [EVD_FLOW_SCREENED] = "records",
                                                     [EVD_FLOW_SCREENED_OUT] = "records",
                                                     [EVD_FLOW_OTHER_SCREENED_OUT] = "records",
                                                     [EVD_FLOW_DUPLICATES] = "duplicates",
                                                     [EVD_FLOW_OTHER_DUPLICATES] = "duplicates",
                                                     [EVD_FLOW_PREVIOUS_STUDIES] = "studies",
                                                     [EVD_FLOW_NEW_STUDIES] = "studies",
                                                     [EVD_FLOW_TOTAL_STUDIES] = "studies",
                                                     [EVD_FLOW_POOLED_STUDIES] = "studies",
                                                     [EVD_FLOW_DROPPED_STUDIES] = "studies",
                                                     [EVD_FLOW_AWAITING_STUDIES] = "studies",
                                                     [EVD_FLOW_ONGOING_STUDIES] = "studies"};
    return key < EVD_FLOW_NONE && units[key] != NULL ? units[key] : "reports";
}

void evd_value_lists_set_flow(struct evd_value_lists *lists, const struct evd_flow *flow) {
    lists->view.counts.items = EVD_NEW_ARRAY(lists->arena, struct evd_flow_value, flow->counts.count);
    lists->view.counts.count = 0;
    for (size_t i = 0; i < flow->counts.count; i++) {
        const struct evd_flow_count *count = &flow->counts.items[i];
        if (!count->is_unknown)
            lists->view.counts.items[lists->view.counts.count++] = (struct evd_flow_value){
                .id = count->key, .name = count->label, .unit = evd_text_from(unit_of(i)), .n = count->n};
    }
}
