/*
 * Studies of three or more interventions. A network needs A - C to equal (A - B) + (B - C), so what a single
 * comparison takes from its own two arms, the correction for a zero cell and an SMD's SD, comes from all arms here.
 */
#include "evidenced/synthesis/domain/counts_themes_outside/network.h"

#include "evidenced/synthesis/domain/conversion/choices.h"

#include <math.h>

struct arm {
    const struct evd_intervention *intervention;
    struct evd_meta_arm numbers;
};

/* The arms of a study's comparisons, counting only comparisons that have rows. */
struct arms {
    struct arm *items;
    size_t count, row_count;
    bool are_raw, are_reported; /* all rows have arms; none has */
    bool are_converted;         /* some row is */
    bool differ;                /* between two rows */
};

static bool is_same(double a, double b) {
    return fabs(a - b) <= 1e-9 * fmax(fabs(a), fabs(b));
}

static void add_arm(struct arms *arms, const struct evd_intervention *intervention, struct evd_meta_arm numbers) {
    size_t at = 0;
    while (at < arms->count && arms->items[at].intervention != intervention)
        at++;
    if (at == arms->count) arms->items[arms->count++] = (struct arm){intervention, numbers};
    const struct evd_meta_arm *known = &arms->items[at].numbers;
    arms->differ |= !is_same(known->events, numbers.events) || !is_same(known->n, numbers.n) ||
                    !is_same(known->mean, numbers.mean) || !is_same(known->sd, numbers.sd) ||
                    !is_same(known->time, numbers.time);
}

static struct arms arms_of(const struct evd_network_study *study, struct evd_arena *arena) {
    struct arms arms = {
        .items = EVD_NEW_ARRAY(arena, struct arm, study->count + 1), .are_raw = true, .are_reported = true};
    for (const struct evd_network_comparison *each = study->comparisons; each < study->comparisons + study->count;
         each++) {
        if (!evd_network_has_effect(each)) continue;
        arms.row_count++;
        arms.are_raw &= each->has_arms;
        arms.are_reported &= each->data.kind == EVD_META_ESTIMATE;
        arms.are_converted |= evd_conversions_are_chosen(each->conversions);
        add_arm(&arms, each->sides[0], each->data.intervention);
        add_arm(&arms, each->sides[1], each->data.comparator);
    }
    return arms;
}

/* With the SD of all arms, and one small-sample factor. */
static struct evd_meta_effect standardised(const struct arms *arms, const struct evd_meta_data *data) {
    double size = 0, squares = 0;
    for (const struct arm *arm = arms->items; arm < arms->items + arms->count; arm++) {
        size += arm->numbers.n;
        squares += (arm->numbers.n - 1) * arm->numbers.sd * arm->numbers.sd;
    }
    const double df = size - (double)arms->count, difference = data->intervention.mean - data->comparator.mean;
    const double g = (1 - 3 / (4 * df - 1)) * (data->is_reversed ? -difference : difference) / sqrt(squares / df);
    return (struct evd_meta_effect){.estimate = g,
                                    .variance = 1 / data->intervention.n + 1 / data->comparator.n + g * g / (2 * size)};
}

static struct evd_meta_arm corrected(struct evd_meta_arm arm) {
    arm.events += 0.5;
    arm.n += 1;
    return arm;
}

static struct evd_meta_effect of_counts(const struct arms *arms, const struct evd_network_comparison *comparison,
                                        enum evd_meta_measure measure) {
    const struct evd_meta_measure_info *info = evd_meta_measure_info(measure);
    size_t empty = 0, full = 0;
    for (const struct arm *arm = arms->items; arm < arms->items + arms->count; arm++) {
        empty += arm->numbers.events <= 0;
        full += comparison->data.kind == EVD_META_EVENTS && arm->numbers.events >= arm->numbers.n;
    }
    if (empty + full == 0 || (info->is_ratio && empty == arms->count) || (info->is_of_odds && full == arms->count))
        return comparison->effect;
    const struct evd_meta_row row = {.data = {.kind = comparison->data.kind,
                                              .intervention = corrected(comparison->data.intervention),
                                              .comparator = corrected(comparison->data.comparator)}};
    struct evd_meta_effect effect = evd_meta_row_effect(&row, measure);
    if (info->correction == EVD_CORRECTS_VARIANCE) effect.estimate = comparison->effect.estimate;
    effect.is_corrected = true;
    return effect;
}

static struct evd_meta_effect effect_among(const struct arms *arms, const struct evd_network_comparison *comparison,
                                           enum evd_meta_measure measure) {
    if (comparison->effect.estimability == EVD_META_UNUSABLE) return comparison->effect;
    if (evd_meta_kind_has_counts(comparison->data.kind)) return of_counts(arms, comparison, measure);
    return evd_meta_measure_info(measure)->is_standardised ? standardised(arms, &comparison->data) : comparison->effect;
}

static void note_all(const struct evd_network_study *study, struct evd_text note) {
    for (size_t i = 0; i < study->count; i++)
        if (evd_network_has_effect(&study->comparisons[i])) study->comparisons[i].note = note;
}

static bool is_complete(struct arms arms) {
    return arms.count < 2 || arms.row_count == arms.count * (arms.count - 1) / 2;
}

/* The sum of an intervention's effects against all others. */
static double sum_of_effects(const struct evd_network_study *study, const struct evd_intervention *intervention) {
    double sum = 0;
    for (const struct evd_network_comparison *each = study->comparisons; each < study->comparisons + study->count;
         each++)
        if (evd_network_has_effect(each))
            sum += ((each->sides[0] == intervention) - (each->sides[1] == intervention)) * each->effect.estimate;
    return sum;
}

/*
 * Are the study's effects consistent with each other? This uses netmeta's own test and default tolerance, because
 * netmeta refuses the whole sheet otherwise. Needs every pair of arms.
 */
static bool adds_up(const struct evd_network_study *study, size_t arm_count) {
    const double tolerance = 0.001;
    for (const struct evd_network_comparison *each = study->comparisons; each < study->comparisons + study->count;
         each++) {
        if (!evd_network_has_effect(each)) continue;
        const double fitted =
            (sum_of_effects(study, each->sides[0]) - sum_of_effects(study, each->sides[1])) / (double)arm_count;
        if (fabs(each->effect.estimate - fitted) > tolerance) return false;
    }
    return true;
}

void evd_network_study_settle(struct evd_network_study *study, enum evd_meta_measure measure,
                              struct evd_arena *scratch) {
    const struct arms arms = arms_of(study, scratch);
    if (arms.row_count > 1 && !arms.are_reported && (!arms.are_raw || arms.differ))
        note_all(study, EVD_TEXT("Its comparisons are not of the same arms, experiment and time."));
    for (struct evd_network_comparison *each = study->comparisons; each < study->comparisons + study->count; each++) {
        if (!evd_network_has_effect(each)) continue;
        if (arms.row_count > 1 && arms.are_raw) each->effect = effect_among(&arms, each, measure);
        each->note = evd_text_from(evd_meta_estimability_reason(each->effect.estimability));
    }
    const struct arms left = arms_of(study, scratch);
    if (!is_complete(left))
        note_all(study, EVD_TEXT("A study of three or more interventions needs an effect for each pair of them."));
    else if (left.are_converted && !adds_up(study, left.count))
        note_all(study, EVD_TEXT("Its effects were converted one pair at a time, and do not add up."));
}
