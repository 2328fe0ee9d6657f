/* One RevMan analysis becomes an outcome, its studies' results, and the definition that pools them as RevMan did. */
#include "evidenced/base/array.h"
#include "evidenced/domain/studies/origin.h"
#include "evidenced/synthesis/domain/analysis/meta.h"
#include "evidenced/synthesis/domain/analysis/plan.h"
#include "evidenced/synthesis/domain/imported/names.h"
#include "evidenced/synthesis/domain/results/effect_measure.h"
#include "synthesis/formats/revman/revman.h"

#include <assert.h>
#include <math.h>

enum { DIGITS = 15, MOST_DECIMALS = 30 };

static const double SMALLEST = 1e-12, LARGEST_LOG = 25;

struct conversion {
    struct evd_revman_builder *builder;
    const struct evd_revman_analysis *given;
    struct evd_revman_arms arms;
    const struct evd_revman_row *rows;
    size_t row_count;
    struct evd_text where;
    enum evd_revman_use skipped; /* the rows that belong to the other of two analyses */
    bool has_total, has_subgroups;
    enum evd_effect_measure measure;
    bool is_ratio; /* our measure is one */
    bool is_ratio_of_means;
    bool is_logged; /* a ratio that we have no name for, which is pooled and shown as its logarithm */
    struct evd_text unit;
    struct evd_imported_analysis analysis;
    size_t *subgroups; /* by the file's subgroup, then for the rows without one: its index in `analysis` */
};

static enum evd_effect_measure measure_named(struct evd_text name) {
    static const struct {
        enum evd_effect_measure measure;
        const char *names;
    } measures[] = {
        {EVD_EFFECT_RR, "RR|Risk Ratio|Risk Ratios|Relative Risk"},
        {EVD_EFFECT_OR, "OR|Odds Ratio|Odds Ratios|PETO_OR|Peto Odds Ratio|Peto OR"},
        {EVD_EFFECT_RD, "RD|Risk Difference"},
        {EVD_EFFECT_MD, "MD|WMD|Mean Difference|Weighted Mean Difference"},
        {EVD_EFFECT_SMD, "SMD|Std. Mean Difference|Standardized Mean Difference|Standardised Mean Difference"},
        {EVD_EFFECT_HR, "HR|Hazard Ratio|Hazard Ratios"},
        {EVD_EFFECT_IRR, "IRR|Rate Ratio|Rate Ratios|Incidence Rate Ratio"},
    };
    if (ends(name, "(Non-event)")) name.size_bytes -= strlen("(Non-event)");
    for (size_t i = 0; i < EVD_COUNT_OF(measures); i++)
        if (is_listed(strip(name), measures[i].names)) return measures[i].measure;
    return 0;
}

/* What RevMan calculated from a row shows the scale. The setting applies only to a measure that its authors named. */
static bool has_logarithms(const struct conversion *conversion) {
    if (conversion->given->type == EVD_REVMAN_O_E) return true;
    for (size_t i = 0; i < conversion->row_count; i++) {
        const struct evd_revman_row *row = &conversion->rows[i];
        if (row->se > 0 && fabs(row->estimate) < LARGEST_LOG && !isnan(row->shown) && row->shown != 0)
            return fabs(row->shown - exp(row->estimate)) < fabs(row->shown - row->estimate);
    }
    return conversion->given->is_log || evd_effect_measure_is_ratio(conversion->measure);
}

/* The authors named the ratio themselves. All ratios are pooled alike, so a wrong reading changes only its name. */
static bool choose_ratio(struct conversion *conversion) {
    static const struct {
        const char *word;
        enum evd_effect_measure measure;
    } words[] = {{"hazard", EVD_EFFECT_HR}, {"odds", EVD_EFFECT_OR}, {"rate", EVD_EFFECT_IRR}, {"risk", EVD_EFFECT_RR}};
    const struct evd_text name = conversion->given->measure;
    const struct evd_meta_measure_info *measure = evd_meta_measure_info(EVD_META_ROM);
    for (size_t i = EVD_COUNT_OF(words); i-- > 0 && !contains(name, "mean");)
        if (contains(name, words[i].word)) measure = evd_effect_measure_info((int)words[i].measure);
    if (measure->flag != NULL && !conversion->builder->takes_ratios_of_means) return false;
    conversion->measure = measure->stored;
    conversion->is_ratio = true;
    conversion->is_ratio_of_means = measure->flag != NULL;
    conversion->unit = EVD_TEXT("");
    if (!equals(name, measure->name))
        evd_revman_omit(conversion->builder, conversion->where,
                        "The measure “" EVD_TEXT_FMT "” is pooled as in RevMan, but is called “%s” here.",
                        EVD_TEXT_ARG(name), measure->name);
    return true;
}

/* False if the arms' numbers cannot give the measure. */
static bool choose_measure(struct conversion *conversion) {
    const struct evd_revman_analysis *given = conversion->given;
    const enum evd_effect_measure named = conversion->measure = measure_named(given->measure);
    conversion->is_ratio = evd_effect_measure_is_ratio(named);
    const bool is_of_events = evd_effect_measure_is_from(named, EVD_RESULT_DICHOTOMOUS);
    conversion->unit = conversion->is_ratio || is_of_events ? EVD_TEXT("") : given->unit;
    if (given->type == EVD_REVMAN_DICHOTOMOUS) return is_of_events;
    if (given->type == EVD_REVMAN_CONTINUOUS) return evd_effect_measure_is_from(named, EVD_RESULT_CONTINUOUS);
    const bool is_log = has_logarithms(conversion);
    if (named != 0 && is_log == conversion->is_ratio) return true;
    if (named == 0 && is_log && choose_ratio(conversion)) return true;
    const struct evd_text name = given->measure.size_bytes > 0 ? given->measure : EVD_TEXT("effect");
    conversion->measure = EVD_EFFECT_MD;
    conversion->is_ratio = false;
    conversion->is_logged = is_log;
    conversion->unit =
        evd_text_print(conversion->builder->arena, "%s" EVD_TEXT_FMT, is_log ? "log " : "", EVD_TEXT_ARG(name));
    evd_revman_omit(conversion->builder, conversion->where,
                    "The measure “" EVD_TEXT_FMT
                    "” is not offered. It is pooled as a mean difference with the unit “" EVD_TEXT_FMT "”.",
                    EVD_TEXT_ARG(name), EVD_TEXT_ARG(conversion->unit));
    return true;
}

/* The file's total as our plot shows it: on our scale, and with a 95 % interval. */
static struct evd_imported_total total_of(const struct conversion *conversion, struct evd_imported_total total) {
    const double level = conversion->given->level_percent;
    const double z = level == 90 ? 1.6448536269514722 : level == 99 ? 2.5758293035489004 : NAN;
    const bool is_log = conversion->is_ratio || conversion->is_logged, is_usual = level == 95 || isnan(level);
    if (!total.is_given || (is_usual && !conversion->is_logged)) return total;
    if ((is_log && total.lower <= 0) || (!is_usual && (isnan(z) || conversion->given->is_hartung_knapp)))
        return (struct evd_imported_total){0};
    const double estimate = is_log ? log(total.estimate) : total.estimate;
    const double width = is_log ? log(total.upper) - log(total.lower) : total.upper - total.lower;
    const double margin = width / 2 * (is_usual ? 1 : EVD_META_Z_95 / z);
    if (conversion->is_ratio) return evd_revman_total(total.estimate, exp(estimate - margin), exp(estimate + margin));
    return evd_revman_total(estimate, estimate - margin, estimate + margin);
}

static bool is_count(double number) {
    return number >= 0 && number == floor(number);
}

static double effect_of(const struct conversion *conversion, const struct evd_revman_row *row) {
    return conversion->given->type == EVD_REVMAN_O_E ? row->o_e / row->variance : row->estimate;
}

static double se_of(const struct conversion *conversion, const struct evd_revman_row *row) {
    return conversion->given->type == EVD_REVMAN_O_E ? 1 / sqrt(row->variance) : row->se;
}

static const char *fault_of_arm(enum evd_revman_type type, const struct evd_revman_arm *arm) {
    if (!is_count(arm->n) || arm->n == 0) return "An arm has no number of participants";
    if (type == EVD_REVMAN_DICHOTOMOUS)
        return is_count(arm->events) && arm->events <= arm->n ? NULL : "An arm has no possible number of events";
    return !isnan(arm->mean) && arm->sd > SMALLEST ? NULL : "An arm has no mean or no SD";
}

/* Why the row cannot be pooled, or NULL. RevMan shows such rows as not estimable. */
static const char *fault_of(const struct conversion *conversion, const struct evd_revman_row *row) {
    const enum evd_revman_type type = conversion->given->type;
    if (row->study->study.status != EVD_IMPORTED_INCLUDED) return "The study is not among the included ones";
    if (type == EVD_REVMAN_GENERIC || type == EVD_REVMAN_O_E) {
        const double se = se_of(conversion, row);
        bool is_usable = se > SMALLEST && se < EVD_REVMAN_LARGEST &&
                         fabs(effect_of(conversion, row)) < (conversion->is_ratio ? LARGEST_LOG : EVD_REVMAN_LARGEST);
        return is_usable ? NULL : "It has no estimate with a standard error";
    }
    bool has_only_events = type == EVD_REVMAN_DICHOTOMOUS;
    for (const struct evd_revman_arm *arm = row->arms; arm < row->arms + 2; arm++) {
        if (fault_of_arm(type, arm) != NULL) return fault_of_arm(type, arm);
        has_only_events &= arm->events == (conversion->given->swaps_events ? 0 : arm->n);
    }
    /* Early releases of RevMan 5 left these out, and later ones pool them. */
    return has_only_events && row->is_not_estimable && conversion->measure == EVD_EFFECT_RR
               ? "Everybody had the event, and RevMan gave it no weight"
               : NULL;
}

/* Without an exponent or trailing zeros. Fifteen digits restore every number that a person typed. */
static struct evd_text decimal_of(double number, struct evd_arena *arena) {
    if (fabs(number) < SMALLEST) return EVD_TEXT("0");
    const int decimals = DIGITS - 1 - (int)floor(log10(fabs(number)));
    assert(decimals > 0 && decimals <= MOST_DECIMALS);
    struct evd_text text = evd_text_print(arena, "%.*f", decimals, number);
    while (ends(text, "0"))
        text.size_bytes--;
    if (ends(text, ".")) text.size_bytes--;
    return text;
}

static size_t add_arm(struct evd_revman_builder *builder, struct evd_revman_study *study, struct evd_imported_arm arm) {
    const evd_uuid key = evd_revman_key(builder, "arm", study->index, arm.name);
    const size_t *known = evd_uuid_map_get(&builder->named, key);
    const size_t index = known != NULL ? *known : EVD_REVMAN_COUNT(study->arms, struct evd_imported_arm);
    if (known == NULL) {
        evd_uuid_map_put(&builder->named, key, evd_arena_copy(builder->arena, &index, sizeof index));
        evd_buffer_add(&study->arms, &arm, sizeof arm);
    }
    EVD_REVMAN_ITEMS(study->arms, struct evd_imported_arm)[index].is_control &= arm.is_control;
    return index;
}

/* How many rows the study has had in the total or subtotal that this one joins. Counts this one. */
static size_t count_earlier_rows(const struct conversion *conversion, const struct evd_revman_study *study,
                                 size_t subgroup) {
    struct evd_revman_builder *builder = conversion->builder;
    const size_t place[] = {study->index, conversion->analysis.outcome,
                            conversion->has_total ? EVD_IMPORTED_NONE : subgroup};
    const evd_uuid key = evd_uuid_derive("rows", &(struct evd_text){(const char *)place, sizeof place}, 1);
    return (*EVD_UUID_MAP_ENSURE(&builder->named, key, size_t))++;
}

/* RevMan pools a study's rows as independent. Here only rows with arms of their own are, so later rows get those. */
static struct evd_revman_pair arms_of(struct conversion *conversion, struct evd_revman_study *study, size_t subgroup) {
    struct evd_revman_builder *builder = conversion->builder;
    struct evd_imported_arm treated = {.name = conversion->analysis.intervention, .control = EVD_IMPORTED_NONE};
    struct evd_imported_arm control = {
        .name = conversion->analysis.comparator, .is_control = true, .control = EVD_IMPORTED_NONE};
    const size_t earlier = count_earlier_rows(conversion, study, subgroup);
    if (earlier == 0) {
        const size_t first = add_arm(builder, study, treated);
        return (struct evd_revman_pair){.intervention = first, .comparator = add_arm(builder, study, control)};
    }
    conversion->analysis.definition.experiments_apart = true;
    const size_t place[] = {study->index, earlier};
    const evd_uuid names[] = {evd_revman_key(builder, "arm", 0, treated.name),
                              evd_revman_key(builder, "arm", 0, control.name)};
    const struct evd_text parts[] = {{(const char *)place, sizeof place}, {(const char *)names, sizeof names}};
    const evd_uuid key = evd_uuid_derive("pair", parts, 2);
    struct evd_revman_pair *pair = evd_uuid_map_get(&builder->named, key);
    if (pair != NULL) return *pair;
    const size_t number = ++study->pair_count + 1;
    treated.intervention = treated.name;
    control.intervention = control.name;
    treated.name = evd_imported_copy_name(treated.name, number, builder->arena);
    control.name = evd_imported_copy_name(control.name, number, builder->arena);
    pair = EVD_NEW(builder->arena, struct evd_revman_pair);
    pair->comparator = treated.control = add_arm(builder, study, control);
    pair->intervention = add_arm(builder, study, treated);
    evd_uuid_map_put(&builder->named, key, pair);
    return *pair;
}

static void add_arm_result(const struct conversion *conversion, struct evd_revman_study *study,
                           const struct evd_revman_arm *arm, struct evd_imported_result result) {
    struct evd_arena *arena = conversion->builder->arena;
    result.numbers[EVD_MEASURE_PARTICIPANTS] = decimal_of(arm->n, arena);
    if (conversion->given->type == EVD_REVMAN_DICHOTOMOUS) {
        result.numbers[EVD_MEASURE_EVENTS] =
            decimal_of(conversion->given->swaps_events ? arm->n - arm->events : arm->events, arena);
    } else {
        result.numbers[EVD_MEASURE_MEAN] = decimal_of(arm->mean, arena);
        result.numbers[EVD_MEASURE_SD] = decimal_of(arm->sd, arena);
    }
    evd_buffer_add(&study->results, &result, sizeof result);
}

static void add_estimate(const struct conversion *conversion, const struct evd_revman_row *row,
                         struct evd_imported_result result) {
    struct evd_arena *arena = conversion->builder->arena;
    const double effect = effect_of(conversion, row), participants = row->arms[0].n + row->arms[1].n;
    result.numbers[EVD_MEASURE_ESTIMATE] = decimal_of(conversion->is_ratio ? exp(effect) : effect, arena);
    result.numbers[EVD_MEASURE_SE] = decimal_of(se_of(conversion, row), arena);
    /* RevMan fills in 0 or 1 where nobody entered a size. */
    if (is_count(participants) && participants > 2)
        result.numbers[EVD_MEASURE_PARTICIPANTS] = decimal_of(participants, arena);
    evd_buffer_add(&row->study->results, &result, sizeof result);
}

static size_t slot_of(const struct conversion *conversion, const struct evd_revman_row *row) {
    const size_t count = EVD_REVMAN_COUNT(conversion->given->subgroups, struct evd_imported_subgroup);
    return row->subgroup < count ? row->subgroup : count;
}

static void add_row(struct conversion *conversion, const struct evd_revman_row *row) {
    const size_t subgroup = conversion->subgroups[slot_of(conversion, row)];
    const struct evd_revman_pair arms = arms_of(conversion, row->study, subgroup);
    struct evd_imported_result result = {.outcome = conversion->analysis.outcome,
                                         .arm = arms.intervention,
                                         .comparator = EVD_IMPORTED_NONE,
                                         .note = row->note,
                                         .sheet = conversion->where};
    if (conversion->has_subgroups) result.subgroup = conversion->analysis.subgroups[subgroup].name;
    if (conversion->given->type == EVD_REVMAN_GENERIC || conversion->given->type == EVD_REVMAN_O_E) {
        result.comparator = arms.comparator;
        add_estimate(conversion, row, result);
    } else {
        add_arm_result(conversion, row->study, &row->arms[0], result);
        result.arm = arms.comparator;
        result.note = EVD_TEXT("");
        add_arm_result(conversion, row->study, &row->arms[1], result);
    }
    for (size_t i = 0; i < row->judgement_count; i++)
        evd_revman_add_judgement(conversion->builder, row->study, result.outcome, row->judgements[i]);
}

static bool is_taken(const struct conversion *conversion, const struct evd_revman_row *row) {
    return row->use != conversion->skipped && fault_of(conversion, row) == NULL;
}

/* Lists the rows that are not, and returns the number of those that are. */
static size_t count_taken(const struct conversion *conversion) {
    size_t count = 0;
    for (size_t at = 0; at < conversion->row_count; at++) {
        const struct evd_revman_row *row = &conversion->rows[at];
        count += is_taken(conversion, row);
        if (fault_of(conversion, row) != NULL)
            evd_revman_omit(conversion->builder, conversion->where, "The row of " EVD_TEXT_FMT " is left out. %s.",
                            EVD_TEXT_ARG(row->study->study.label), fault_of(conversion, row));
    }
    return count;
}

/* Lists the subgroups that have a row, in the file's order. */
static void list_subgroups(struct conversion *conversion) {
    struct evd_revman_builder *builder = conversion->builder;
    struct evd_imported_analysis *analysis = &conversion->analysis;
    const struct evd_imported_subgroup *given =
        EVD_REVMAN_ITEMS(conversion->given->subgroups, struct evd_imported_subgroup);
    const size_t count = EVD_REVMAN_COUNT(conversion->given->subgroups, struct evd_imported_subgroup);
    conversion->subgroups = EVD_NEW_ARRAY(builder->arena, size_t, count + 1);
    if (!conversion->has_subgroups) return;
    bool *is_used = EVD_NEW_ARRAY(builder->arena, bool, count + 1);
    for (size_t i = 0; i < conversion->row_count; i++)
        is_used[slot_of(conversion, &conversion->rows[i])] |= is_taken(conversion, &conversion->rows[i]);
    analysis->subgroups = EVD_NEW_ARRAY(builder->arena, struct evd_imported_subgroup, count + 1);
    for (size_t i = 0; i <= count; i++) {
        struct evd_imported_subgroup subgroup = i < count ? given[i] : ((struct evd_imported_subgroup){0});
        if (subgroup.name.size_bytes == 0) subgroup.name = EVD_TEXT("Unnamed subgroup");
        if (!is_used[i] && i < count)
            evd_revman_omit(builder, conversion->where, "The subgroup “" EVD_TEXT_FMT "” has no data.",
                            EVD_TEXT_ARG(subgroup.name));
        if (!is_used[i]) continue;
        /* Under such a name, a row would give way to the study's other subgroups. */
        if (evd_subgroup_means_everybody(subgroup.name))
            subgroup.name = evd_text_print(builder->arena, EVD_TEXT_FMT " (subgroup)", EVD_TEXT_ARG(subgroup.name));
        subgroup.name = evd_revman_distinct(builder, "subgroup", analysis->outcome, subgroup.name, EVD_TEXT(""));
        subgroup.published.is_given &= conversion->given->has_subtotals;
        subgroup.published = total_of(conversion, subgroup.published);
        conversion->subgroups[i] = analysis->subgroup_count;
        analysis->subgroups[analysis->subgroup_count++] = subgroup;
    }
}

static int order_of(struct evd_text name) {
    if (equals(name, "YEAR")) return EVD_ROW_ORDER_YEAR;
    if (equals(name, "WEIGHT")) return EVD_ROW_ORDER_WEIGHT;
    return begins(name, "EFFECT") ? EVD_ROW_ORDER_EFFECT : 0;
}

static struct evd_analysis_definition definition_of(const struct conversion *conversion,
                                                    const struct evd_imported_outcome *outcome) {
    const struct evd_revman_analysis *given = conversion->given;
    const bool has_counts = given->type == EVD_REVMAN_DICHOTOMOUS;
    const bool is_peto = has_counts && conversion->measure == EVD_EFFECT_OR &&
                         (begins(given->method, "PETO") || begins(given->measure, "PETO"));
    const bool is_mantel_haenszel = has_counts && !is_peto && is_listed(given->method, "|MH|M-H|Mantel-Haenszel");
    const bool is_random = given->is_random && !is_peto && given->type != EVD_REVMAN_O_E;
    const int common = is_mantel_haenszel ? EVD_POOLING_MANTEL_HAENSZEL : EVD_POOLING_INVERSE_VARIANCE;
    const int random = given->is_reml ? EVD_POOLING_REML : EVD_POOLING_DERSIMONIAN_LAIRD;
    const int lesser = conversion->has_subgroups && given->has_subtotals ? EVD_TOTALS_SUBTOTALS : EVD_TOTALS_NONE;
    return (struct evd_analysis_definition){.measure = evd_name_of((int)conversion->measure),
                                            .unit = outcome->unit,
                                            .better = evd_name_of((int)outcome->better),
                                            .model = evd_name_of(is_random ? random : common),
                                            .hartung_knapp = is_random && given->is_hartung_knapp,
                                            .peto = is_peto,
                                            .ratio_of_means = conversion->is_ratio_of_means,
                                            .mantel_haenszel_random =
                                                is_random && is_mantel_haenszel && !given->is_reml,
                                            .conventions = evd_name_of(EVD_CONVENTIONS_REVMAN5),
                                            .totals = evd_name_of(conversion->has_total ? EVD_TOTALS_ALL : lesser),
                                            .order = evd_name_of(order_of(given->order))};
}

static void name_arms(struct conversion *conversion) {
    struct evd_revman_builder *builder = conversion->builder;
    struct evd_imported_analysis *analysis = &conversion->analysis;
    analysis->intervention = conversion->arms.intervention;
    analysis->comparator = conversion->arms.comparator;
    if (evd_uuid_equal(evd_revman_key(builder, "arm", 0, analysis->intervention),
                       evd_revman_key(builder, "arm", 0, analysis->comparator)))
        analysis->comparator =
            evd_text_print(builder->arena, EVD_TEXT_FMT " (control)", EVD_TEXT_ARG(analysis->comparator));
    if (conversion->arms.is_corrected)
        evd_revman_omit(builder, conversion->where,
                        "An arm has a plot's label instead of a name. Check that “" EVD_TEXT_FMT
                        "” is compared with “" EVD_TEXT_FMT "”.",
                        EVD_TEXT_ARG(analysis->intervention), EVD_TEXT_ARG(analysis->comparator));
}

static struct evd_imported_outcome outcome_of(const struct conversion *conversion, struct evd_text name) {
    static const enum evd_outcome_format formats[] = {[EVD_REVMAN_DICHOTOMOUS] = EVD_REPORTED_AS_EVENTS,
                                                      [EVD_REVMAN_CONTINUOUS] = EVD_REPORTED_AS_MEAN_SD,
                                                      [EVD_REVMAN_GENERIC] = EVD_REPORTED_AS_ESTIMATE,
                                                      [EVD_REVMAN_O_E] = EVD_REPORTED_AS_ESTIMATE};
    const struct evd_revman_analysis *given = conversion->given;
    const struct evd_text groups[] = {conversion->analysis.intervention, conversion->analysis.comparator};
    const enum evd_outcome_format format = formats[given->type];
    enum evd_benefit_direction better =
        evd_revman_are_default_arms(given->groups) ? evd_revman_direction(given->groups, given->graph_labels) : 0;
    if (better == 0) better = evd_revman_direction(groups, given->graph_labels);
    return (struct evd_imported_outcome){
        .name = evd_revman_distinct(conversion->builder, "outcome", 0, name, conversion->where),
        .unit = conversion->unit,
        .format = format,
        .better = better,
        .is_ratio_of_means = conversion->is_ratio_of_means,
        .estimate_type = format == EVD_REPORTED_AS_ESTIMATE ? conversion->measure : 0};
}

static void note_unclear_labels(const struct conversion *conversion) {
    struct evd_revman_builder *builder = conversion->builder;
    const struct evd_text *labels = conversion->given->graph_labels;
    const struct evd_revman_direction_note note = {
        .outcome = conversion->analysis.outcome,
        .omission = EVD_REVMAN_COUNT(builder->omissions, struct evd_imported_omission)};
    evd_revman_omit(builder, conversion->where,
                    "The labels “" EVD_TEXT_FMT "” and “" EVD_TEXT_FMT
                    "” do not say which arm is favoured. Set the direction in the analysis.",
                    EVD_TEXT_ARG(labels[0]), EVD_TEXT_ARG(labels[1]));
    if (EVD_REVMAN_COUNT(builder->omissions, struct evd_imported_omission) > note.omission)
        evd_buffer_add(&builder->direction_notes, &note, sizeof note);
}

static void note_differences(const struct conversion *conversion, const struct evd_imported_outcome *outcome) {
    const struct evd_revman_analysis *given = conversion->given;
    if (outcome->better == 0 && given->graph_labels[0].size_bytes + given->graph_labels[1].size_bytes > 0)
        note_unclear_labels(conversion);
    if (given->has_plot_settings || begins(given->order, "USER") || contains(given->order, "bias"))
        evd_revman_omit(
            conversion->builder, EVD_TEXT("Settings of plots"),
            "The scale of the axis, the columns shown, and an order by hand or by risk of bias are not imported.");
    if (given->has_prediction_interval)
        evd_revman_omit(conversion->builder, EVD_TEXT("Prediction intervals"),
                        "The file's are neither imported nor compared.");
    if (given->level_percent != 95 && !isnan(given->level_percent))
        evd_revman_omit(conversion->builder, conversion->where,
                        "The file has %g %% intervals. The plot shows 95 %% intervals, and so does the comparison.",
                        given->level_percent);
}

/* Analyses are not grouped here, so the group's title joins the name, unless the arms say the same. */
static struct evd_text title_of(const struct conversion *conversion, struct evd_text name) {
    struct evd_revman_builder *builder = conversion->builder;
    const struct evd_text number = conversion->given->number, group = conversion->given->comparison;
    const bool names_arms = (contains(group, " versus ") || contains(group, " vs")) &&
                            !evd_name_is_default_intervention(conversion->analysis.intervention) &&
                            !contains(group, "sensitivity") && !contains(group, "subgroup");
    const bool fits = number.size_bytes + name.size_bytes + group.size_bytes <= EVD_REVMAN_NAME_BYTES;
    if (group.size_bytes > 0 && !names_arms && fits)
        return evd_text_print(builder->arena, EVD_TEXT_FMT " " EVD_TEXT_FMT " (" EVD_TEXT_FMT ")", EVD_TEXT_ARG(number),
                              EVD_TEXT_ARG(name), EVD_TEXT_ARG(group));
    if (group.size_bytes > 0)
        evd_revman_omit(builder, EVD_TEXT("Titles of comparisons"),
                        "Each analysis keeps its number and names its two interventions instead.");
    return evd_text_print(builder->arena, EVD_TEXT_FMT " " EVD_TEXT_FMT, EVD_TEXT_ARG(number), EVD_TEXT_ARG(name));
}

static void convert(struct conversion conversion, const char *suffix) {
    struct evd_revman_builder *builder = conversion.builder;
    const struct evd_revman_analysis *given = conversion.given;
    struct evd_imported_analysis *analysis = &conversion.analysis;
    if (count_taken(&conversion) == 0) {
        evd_revman_omit(builder, conversion.where, "“" EVD_TEXT_FMT "” has no data.", EVD_TEXT_ARG(given->name));
        return;
    }
    const struct evd_text title = given->name.size_bytes > 0 ? given->name : EVD_TEXT(EVD_UNNAMED_OUTCOME);
    const bool is_swapped = given->swaps_events && given->type == EVD_REVMAN_DICHOTOMOUS;
    const struct evd_text fitted = evd_imported_name_fit(title, EVD_REVMAN_NAME_BYTES - 24, builder->arena);
    const struct evd_text name = evd_text_print(builder->arena, EVD_TEXT_FMT "%s%s", EVD_TEXT_ARG(fitted),
                                                is_swapped ? " (non-event)" : "", suffix);
    *analysis =
        (struct evd_imported_analysis){.number = given->number,
                                       .comparison = given->comparison,
                                       .outcome_title = name,
                                       .outcome = EVD_REVMAN_COUNT(builder->outcomes, struct evd_imported_outcome)};
    name_arms(&conversion);
    struct evd_imported_outcome outcome = outcome_of(&conversion, name);
    outcome.title = fitted;
    evd_buffer_add(&builder->outcomes, &outcome, sizeof outcome);
    note_differences(&conversion, &outcome);
    analysis->definition = definition_of(&conversion, &outcome);
    analysis->definition.name = title_of(&conversion, name);
    if (conversion.has_total) analysis->published = total_of(&conversion, given->published);
    list_subgroups(&conversion);
    for (size_t i = 0; i < conversion.row_count; i++)
        if (is_taken(&conversion, &conversion.rows[i])) add_row(&conversion, &conversion.rows[i]);
    if (EVD_REVMAN_COUNT(builder->analyses, struct evd_imported_analysis) == EVD_LIMIT_ANALYSES)
        evd_revman_omit(builder, conversion.where, "Only its data are taken, as a project has at most %d analyses.",
                        EVD_LIMIT_ANALYSES);
    else if (analysis->subgroup_count > EVD_LIMIT_ANALYSIS_NAMES)
        evd_revman_omit(builder, conversion.where, "Only its data are taken, as an analysis has at most %d subgroups.",
                        EVD_LIMIT_ANALYSIS_NAMES);
    else
        evd_buffer_add(&builder->analyses, analysis, sizeof *analysis);
}

static void add_analysis(struct evd_revman_builder *builder, const struct evd_revman_analysis *analysis,
                         struct evd_revman_arms arms) {
    struct conversion conversion = {
        .builder = builder,
        .given = analysis,
        .arms = arms,
        .rows = EVD_REVMAN_ITEMS(analysis->rows, struct evd_revman_row),
        .row_count = EVD_REVMAN_COUNT(analysis->rows, struct evd_revman_row),
        .where = evd_text_print(builder->arena, "Analysis " EVD_TEXT_FMT, EVD_TEXT_ARG(analysis->number)),
        .skipped = EVD_REVMAN_IN_TOTAL_ONLY,
        .has_total = analysis->has_total};
    if (builder->source->failed) return;
    if (conversion.row_count == 0) {
        evd_revman_omit(builder, conversion.where, "“" EVD_TEXT_FMT "” has no data.", EVD_TEXT_ARG(analysis->name));
        return;
    }
    if (!choose_measure(&conversion)) {
        evd_revman_omit(builder, conversion.where, "The measure “" EVD_TEXT_FMT "” does not fit its data.",
                        EVD_TEXT_ARG(analysis->measure));
        return;
    }
    bool has_own_total = false;
    for (size_t i = 0; i < conversion.row_count; i++) {
        conversion.has_subgroups |= conversion.rows[i].subgroup != EVD_IMPORTED_NONE;
        has_own_total |= conversion.rows[i].use != EVD_REVMAN_EVERYWHERE;
    }
    if (!conversion.has_subgroups) conversion.skipped = EVD_REVMAN_IN_SUBGROUP_ONLY;
    if (!has_own_total || !conversion.has_subgroups || !analysis->has_total) {
        convert(conversion, "");
        return;
    }
    /* The total has other rows than the subgroups, as when doses share a control. So import them as two analyses. */
    conversion.has_total = false;
    convert(conversion, "");
    conversion.has_total = true;
    conversion.has_subgroups = false;
    conversion.skipped = EVD_REVMAN_IN_SUBGROUP_ONLY;
    convert(conversion, " (total)");
}

static bool share_comparison(const struct evd_revman_analysis *a, const struct evd_revman_analysis *b) {
    return evd_text_equal(until(a->number, "."), until(b->number, "."));
}

void evd_revman_add_analyses(struct evd_revman_builder *builder, struct evd_buffer *list) {
    const struct evd_revman_analysis *const *analyses = EVD_REVMAN_ITEMS(*list, const struct evd_revman_analysis *);
    const size_t count = EVD_REVMAN_COUNT(*list, void *);
    for (size_t first = 0, end = 0; first < count; first = end) {
        while (end < count && share_comparison(analyses[first], analyses[end]))
            end++;
        const struct evd_revman_arms *arms = evd_revman_arms_of(builder, analyses + first, end - first);
        for (size_t i = first; i < end; i++)
            add_analysis(builder, analyses[i], arms[i - first]);
    }
    list->size_bytes = 0;
}
