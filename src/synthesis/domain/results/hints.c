/* The hints that compare a row with other studies. What cannot be computed is NaN, for which every test is false. */
#include "evidenced/synthesis/domain/results/hints.h"

#include "evidenced/base/array.h"
#include "evidenced/base/table_key.h"
#include "evidenced/base/uuid_map.h"

#include <assert.h>
#include <math.h>
#include <stdlib.h>

enum { FEWEST_PEERS = 3, MOST_PEERS = 60, FURTHEST_PEER_ROWS = 500, FEWEST_TWIN_EVENTS = 5 };

static const double SMALL_SD_FACTOR = 3, UNEQUAL_FACTOR = 5, LARGE_SMD = 3;
static const double OUTLYING_Z = 4, FITTING_Z = 2;
static const double MAD_TO_SD = 1.4826;

static const struct {
    const char *code, *sentence;
} wordings[] = {
    {"", ""},
#define EVD_HINT(enumerator, code, sentence) {(code), (sentence)},
#include "evidenced/synthesis/domain/results/hints.def"
#undef EVD_HINT
};

const char *evd_hint_code(enum evd_hint hint) {
    return wordings[hint].code;
}

const char *evd_hint_sentence(enum evd_hint hint, struct evd_review_scope scope, struct evd_arena *arena) {
    assert((size_t)hint < EVD_COUNT_OF(wordings));
    return evd_review_message(scope, wordings[hint].sentence, arena);
}

/* Rough effect sizes. They are only compared with each other, and never reported. */

struct effect {
    double value, variance;
};

static const struct effect no_effect = {NAN, NAN};

static double pooled_sd(const struct evd_hint_row *row) {
    const struct evd_hint_arm *a = &row->arms[0], *b = &row->arms[1];
    return sqrt((a->size * a->sd * a->sd + b->size * b->sd * b->sd) / (a->size + b->size));
}

/* One arm's contribution to the effect, which is the difference of two such terms. */
static struct effect term_of(const struct evd_hint_row *row, struct evd_hint_arm arm, enum evd_meta_measure scale) {
    double events = arm.value + 0.5, all = arm.size + 1, risk = events / all;
    if (row->type == EVD_RESULT_RATE)
        return scale == EVD_META_IRR ? ((struct effect){log(events / arm.size), 1 / events}) : no_effect;
    if (row->type == EVD_RESULT_CONTINUOUS) {
        if (scale == EVD_META_MD) return (struct effect){arm.value, arm.sd * arm.sd / arm.size};
        return scale == EVD_META_SMD && pooled_sd(row) > 0 ? (struct effect){arm.value / pooled_sd(row), 1 / arm.size}
                                                           : no_effect;
    }
    assert(row->type == EVD_RESULT_DICHOTOMOUS);
    if (arm.value > arm.size) return no_effect;
    if (scale == EVD_META_OR) return (struct effect){log(risk / (1 - risk)), 1 / events + 1 / (all - events)};
    if (scale == EVD_META_RR) return (struct effect){log(risk), 1 / events - 1 / all};
    return scale == EVD_META_RD ? ((struct effect){risk, risk * (1 - risk) / all}) : no_effect;
}

static struct effect effect_of(const struct evd_hint_row *row, enum evd_meta_measure scale) {
    if (row->type == EVD_RESULT_ESTIMATE)
        return row->scale == scale ? ((struct effect){row->estimate, row->variance}) : no_effect;
    if (row->type != EVD_RESULT_CONTINUOUS && row->arms[0].value + row->arms[1].value == 0) return no_effect;
    const struct effect a = term_of(row, row->arms[0], scale), b = term_of(row, row->arms[1], scale);
    return (struct effect){a.value - b.value, a.variance + b.variance};
}

/* The other studies. */

struct position {
    struct evd_hint_row *const *rows; /* sorted by outcome and time */
    size_t count, at;
};

/* Statistics of a row's peers, with one value from each other study. */
struct peers {
    size_t count;
    double median, spread, least, most; /* the spread is a robust SD */
    double lower_quartile, upper_quartile;
};

/* NaN if the other row is not comparable with this one. */
typedef double peer_value(const struct evd_hint_row *other, const struct evd_hint_row *row);

static int compare_doubles(const void *left, const void *right) {
    const double *a = left, *b = right;
    return (*a > *b) - (*a < *b);
}

/* Sorts by insertion, which for so few values is several times as fast as qsort. */
static double sorted_median(double *values, size_t count) {
    assert(count > 0 && count <= MOST_PEERS);
    for (size_t i = 1; i < count; i++) {
        const double value = values[i];
        size_t at = i;
        for (; at > 0 && values[at - 1] > value; at--)
            values[at] = values[at - 1];
        values[at] = value;
    }
    return (values[(count - 1) / 2] + values[count / 2]) / 2;
}

/* The deviations of sorted values fall and then rise, so the largest that remains is always at one of the ends. */
static double median_deviation(const double *sorted, size_t count, double median) {
    double deviations[MOST_PEERS] = {0};
    for (size_t low = 0, end = count; low < end;) {
        const double below = fabs(sorted[low] - median), above = fabs(sorted[end - 1] - median);
        deviations[end - low - 1] = below > above ? below : above;
        if (below > above)
            low++;
        else
            end--;
    }
    return (deviations[(count - 1) / 2] + deviations[count / 2]) / 2;
}

static struct peers summary_of(double *values, size_t count) {
    struct peers peers = {.count = count, .median = sorted_median(values, count)};
    peers.least = values[0];
    peers.most = values[count - 1];
    peers.lower_quartile = values[count / 4];
    peers.upper_quartile = values[count - 1 - count / 4];
    peers.spread = MAD_TO_SD * median_deviation(values, count, peers.median);
    return peers;
}

enum scope { SAME_COMPARISON, LIKE_COMPARISON, ANY_COMPARISON };

/* Papers name one comparison in many ways. But of a study's several comparisons, any may be the sham's. */
static bool is_in_scope(const struct evd_hint_row *other, const struct evd_hint_row *row, enum scope scope) {
    if (scope == ANY_COMPARISON || evd_uuid_equal(other->comparison, row->comparison)) return true;
    return scope == LIKE_COMPARISON && !other->is_one_of_several && !row->is_one_of_several;
}

/* Takes the nearest rows, so that the cost of a row is bounded. All NaN with fewer than `fewest` studies. */
static struct peers peers_in(enum scope scope, struct position position, peer_value *value_of, size_t fewest) {
    const struct evd_hint_row *row = position.rows[position.at];
    double values[MOST_PEERS];
    size_t studies[MOST_PEERS + 1] = {row->study}, count = 0, misses = 0, lowest = row->study, highest = lowest;
    for (size_t step = 2; step / 2 <= FURTHEST_PEER_ROWS && count < MOST_PEERS && misses < 2; step++) {
        size_t at = step % 2 == 0 ? position.at + step / 2 : position.at - step / 2, seen = 0; /* may wrap */
        misses = at < position.count && evd_uuid_equal(position.rows[at]->outcome, row->outcome) ? 0 : misses + 1;
        if (misses > 0 || !is_in_scope(position.rows[at], row, scope)) continue;
        values[count] = value_of(position.rows[at], row);
        if (!isfinite(values[count])) continue;
        const size_t study = position.rows[at]->study;
        if (study < lowest || study > highest) seen = count + 1; /* the usual case: one time's rows are by study */
        while (seen <= count && studies[seen] != study)
            seen++;
        if (seen > count) studies[++count] = study;
        if (study < lowest) lowest = study;
        if (study > highest) highest = study;
    }
    return count < fewest ? (struct peers){.median = NAN, .spread = NAN, .least = NAN, .most = NAN}
                          : summary_of(values, count);
}

static struct peers peers_of(struct position position, peer_value *value_of, size_t fewest) {
    const struct peers same = peers_in(SAME_COMPARISON, position, value_of, fewest);
    return same.count > 0 ? same : peers_in(LIKE_COMPARISON, position, value_of, fewest);
}

static bool has_like_means(const struct evd_hint_row *other, const struct evd_hint_row *row) {
    return other->type == EVD_RESULT_CONTINUOUS && evd_uuid_equal(other->unit, row->unit);
}

static double log_sd_at_any_time(const struct evd_hint_row *other, const struct evd_hint_row *row) {
    return has_like_means(other, row) ? other->log_sd : NAN;
}

static double log_sd(const struct evd_hint_row *other, const struct evd_hint_row *row) {
    return evd_uuid_equal(other->time, row->time) ? log_sd_at_any_time(other, row) : NAN;
}

static double lower_mean(const struct evd_hint_row *other, const struct evd_hint_row *row) {
    return has_like_means(other, row) ? other->arms[other->arms[1].value < other->arms[0].value].value : NAN;
}

static double aligned_effect(const struct evd_hint_row *other, const struct evd_hint_row *row) {
    if (!evd_uuid_equal(other->time, row->time)) return NAN;
    if (evd_meta_measure_info(row->scale)->has_unit && !evd_uuid_equal(other->unit, row->unit)) return NAN;
    const double effect = other->scale == row->scale ? other->effect : effect_of(other, row->scale).value;
    return effect * (other->direction * row->direction < 0 ? -1 : 1);
}

static double effect_size(const struct evd_hint_row *other, const struct evd_hint_row *row) {
    return fabs(aligned_effect(other, row));
}

static double factor_between(double a, double b) {
    if (a <= 0 || b <= 0) return NAN;
    return a > b ? a / b : b / a;
}

static double imbalance(const struct evd_hint_row *other, const struct evd_hint_row *row) {
    return other->type == row->type ? factor_between(other->arms[0].size, other->arms[1].size) : NAN;
}

static size_t steadier_arm(const struct evd_hint_row *row) {
    return row->arms[1].sd < row->arms[0].sd;
}

static double sd_ratio(const struct evd_hint_row *other, const struct evd_hint_row *row) {
    size_t arm = steadier_arm(row);
    return other->arms[1 - arm].sd > 0 ? other->arms[arm].sd / other->arms[1 - arm].sd : NAN;
}

/* The rules. */

/* A sham varies little in every study. */
static bool are_unequal_sds_usual(struct position position) {
    return peers_in(SAME_COMPARISON, position, sd_ratio, 1).median < 2 / UNEQUAL_FACTOR;
}

static enum evd_hint hint_of_arms(struct position position) {
    const struct evd_hint_row *row = position.rows[position.at];
    if (factor_between(row->arms[0].sd, row->arms[1].sd) > UNEQUAL_FACTOR && !are_unequal_sds_usual(position))
        return EVD_HINT_UNEQUAL_SDS;
    if (!(imbalance(row, row) > UNEQUAL_FACTOR)) return EVD_NO_HINT;
    /* Unequal groups are usual among observational studies. */
    return peers_of(position, imbalance, FEWEST_PEERS).median > UNEQUAL_FACTOR / 2 ? EVD_NO_HINT
                                                                                   : EVD_HINT_UNEQUAL_SIZES;
}

static enum evd_hint hint_of_sds(struct position position) {
    const struct evd_hint_row *row = position.rows[position.at];
    if (row->type != EVD_RESULT_CONTINUOUS) return EVD_NO_HINT;
    struct peers peers = peers_of(position, log_sd, FEWEST_PEERS);
    if (peers.count == 0) peers = peers_of(position, log_sd_at_any_time, FEWEST_PEERS);
    const bool has_like_peers = peers.count > 0;
    if (peers.count == 0) peers = peers_in(ANY_COMPARISON, position, log_sd_at_any_time, FEWEST_PEERS);
    for (size_t i = 0; i < 2; i++) {
        /* Where the others' SDs differ widely, one within their usual range says nothing. */
        double own = log(row->arms[i].sd), shortfall = peers.median - own;
        bool is_small = shortfall > log(SMALL_SD_FACTOR) && (own < peers.least || shortfall > FITTING_Z * peers.spread);
        if (is_small && (i != steadier_arm(row) || (has_like_peers && !are_unequal_sds_usual(position))))
            return EVD_HINT_SMALL_SD;
    }
    return row->log_sd - peers.most > log(UNEQUAL_FACTOR) ? EVD_HINT_LARGE_SD : EVD_NO_HINT;
}

/* Allows for the row's own error, the spread of the others, and the error of their median. */
static double robust_z(struct effect effect, const struct peers *peers) {
    return fabs(effect.value - peers->median) /
           sqrt((effect.variance + peers->spread * peers->spread) * (1 + 1 / (double)peers->count));
}

static bool fits_if_multiplied(struct evd_hint_row row, double first, double second, const struct peers *peers) {
    row.arms[0].value *= first;
    row.arms[1].value *= second;
    return robust_z(effect_of(&row, row.scale), peers) < FITTING_Z;
}

static bool has_lost_sign(struct position position, const struct peers *peers) {
    const struct evd_hint_row *row = position.rows[position.at];
    if (row->type != EVD_RESULT_CONTINUOUS || !(peers_of(position, lower_mean, FEWEST_PEERS).median < 0)) return false;
    double first = row->arms[0].value > 0 ? -1 : 1, second = row->arms[1].value > 0 ? -1 : 1;
    return fits_if_multiplied(*row, first, 1, peers) || fits_if_multiplied(*row, 1, second, peers) ||
           fits_if_multiplied(*row, first, second, peers);
}

static bool has_tenfold_number(const struct evd_hint_row *row, const struct peers *peers) {
    if (!(factor_between(fabs(row->arms[0].value), fabs(row->arms[1].value)) > UNEQUAL_FACTOR / 2)) return false;
    return fits_if_multiplied(*row, 10, 1, peers) || fits_if_multiplied(*row, 0.1, 1, peers) ||
           fits_if_multiplied(*row, 1, 10, peers) || fits_if_multiplied(*row, 1, 0.1, peers);
}

/* Names the slip whose correction would bring an outlier back among the others. */
static enum evd_hint hint_of_effect(struct position position) {
    const struct evd_hint_row *row = position.rows[position.at];
    const struct effect effect = effect_of(row, row->scale), opposite = {-effect.value, effect.variance};
    const struct peers peers = peers_of(position, aligned_effect, FEWEST_PEERS);
    /* Studies may fall into two groups, as with two comparators. A row that many others agree with is no outlier. */
    double error = sqrt(effect.variance);
    bool is_usual = effect.value + error > peers.lower_quartile && effect.value - error < peers.upper_quartile;
    double z = peers.count == 0 || is_usual ? NAN : robust_z(effect, &peers);
    /* A rise where the others fall is evidence in itself, so less is needed. */
    if (z > FITTING_Z && has_lost_sign(position, &peers)) return EVD_HINT_SIGN;
    if (z > OUTLYING_Z && robust_z(opposite, &peers) < FITTING_Z) return EVD_HINT_SWAPPED;
    if (z > OUTLYING_Z && has_tenfold_number(row, &peers)) return EVD_HINT_DECIMAL_POINT;
    if (evd_meta_measure_info(row->scale)->is_standardised && fabs(effect.value) > LARGE_SMD &&
        peers_of(position, effect_size, 1).median < LARGE_SMD / 2)
        return EVD_HINT_LARGE_SMD;
    return z > OUTLYING_Z ? EVD_HINT_OUTLIER : EVD_NO_HINT;
}

/* Small counts coincide by chance, and so do correlations, which have only two numbers. */
static void find_twin(struct evd_uuid_map *seen, struct evd_hint_row *row) {
    bool counts_events = row->type == EVD_RESULT_DICHOTOMOUS || row->type == EVD_RESULT_RATE;
    if (evd_meta_measure_info(row->scale)->kind == EVD_META_R ||
        (counts_events && row->arms[0].value + row->arms[1].value < FEWEST_TWIN_EVENTS))
        return;
    const double others[] = {row->estimate, row->variance, row->scale};
    const struct evd_text parts[] = {evd_uuid_part(&row->outcome),
                                     {(const char *)row->arms, sizeof row->arms},
                                     {(const char *)others, sizeof others}};
    const evd_uuid key = evd_table_key(parts, EVD_COUNT_OF(parts));
    const struct evd_hint_row *first = evd_uuid_map_get(seen, key);
    if (first == NULL) evd_uuid_map_put(seen, key, row);
    if (first == NULL || first->study == row->study || row->hint != EVD_NO_HINT) return;
    row->hint = EVD_HINT_SAME_NUMBERS;
    row->twin = first;
}

/* Ties are broken by the numbers, so that the hints do not depend on qsort. */
static int compare_rows(const void *left, const void *right) {
    const struct evd_hint_row *a = *(struct evd_hint_row *const *)left, *b = *(struct evd_hint_row *const *)right;
    int order = evd_uuid_compare(a->outcome, b->outcome);
    if (order == 0) order = evd_uuid_compare(a->time, b->time);
    if (order == 0) order = (a->study > b->study) - (a->study < b->study);
    for (size_t i = 0; i < 2 && order == 0; i++)
        order = compare_doubles(&a->arms[i].value, &b->arms[i].value);
    return order != 0 ? order : compare_doubles(&a->estimate, &b->estimate);
}

static void mark_several_comparisons(struct evd_hint_row *const *sorted, size_t count) {
    for (size_t first = 0, end = 0; first < count; first = end) {
        const struct evd_hint_row *row = sorted[first];
        bool has_several = false;
        for (; end < count && sorted[end]->study == row->study && evd_uuid_equal(sorted[end]->outcome, row->outcome) &&
               evd_uuid_equal(sorted[end]->time, row->time);
             end++)
            has_several |= !evd_uuid_equal(sorted[end]->comparison, row->comparison);
        for (size_t i = first; i < end; i++)
            sorted[i]->is_one_of_several = has_several;
    }
}

static void compare_with_peers(struct evd_hint_row *const *sorted, size_t count) {
    for (struct position position = {.rows = sorted, .count = count}; position.at < count; position.at++) {
        struct evd_hint_row *row = sorted[position.at];
        if (row->hint == EVD_NO_HINT) row->hint = hint_of_arms(position);
        if (row->hint == EVD_NO_HINT) row->hint = hint_of_sds(position);
        if (row->hint == EVD_NO_HINT) row->hint = hint_of_effect(position);
    }
}

/*
 * The memo's key: a digest of every member that compare_with_peers reads, except those that evd_hints_find derives from
 * the others.
 */
static evd_uuid memo_key_of(struct evd_hint_row *const *sorted, size_t count) {
    evd_uuid key = evd_table_key(&EVD_TEXT("hints"), 1);
    for (size_t i = 0; i < count; i++) {
        const struct evd_hint_row *row = sorted[i];
        const evd_uuid names[] = {row->outcome, row->time, row->unit, row->comparison};
        const double numbers[] = {(double)row->study, row->type,     row->scale, row->direction,
                                  row->estimate,      row->variance, row->hint};
        const struct evd_text parts[] = {evd_uuid_part(&key),
                                         {(const char *)names, sizeof names},
                                         {(const char *)numbers, sizeof numbers},
                                         {(const char *)row->arms, sizeof row->arms}};
        key = evd_table_key(parts, EVD_COUNT_OF(parts));
    }
    return key;
}

static void compare_or_recall(struct evd_hint_row *const *sorted, size_t count, const struct evd_memo *memo,
                              struct evd_arena *scratch) {
    const evd_uuid key = memo_key_of(sorted, count);
    enum evd_hint *hints = EVD_NEW_ARRAY(scratch, enum evd_hint, count);
    if (memo->get(memo->self, key, count * sizeof *hints, hints)) {
        for (size_t i = 0; i < count; i++)
            sorted[i]->hint = hints[i];
        return;
    }
    compare_with_peers(sorted, count);
    for (size_t i = 0; i < count; i++)
        hints[i] = sorted[i]->hint;
    memo->put(memo->self, key, hints, count * sizeof *hints);
}

void evd_hints_find(struct evd_hint_row *const *rows, size_t count, const struct evd_memo *memo,
                    struct evd_arena *scratch) {
    if (count == 0) return;
    struct evd_hint_row **sorted = EVD_NEW_ARRAY(scratch, struct evd_hint_row *, count);
    struct evd_uuid_map seen;
    evd_uuid_map_init(&seen, scratch, count);
    for (size_t i = 0; i < count; i++) {
        sorted[i] = rows[i];
        rows[i]->effect = effect_of(rows[i], rows[i]->scale).value;
        rows[i]->log_sd = log(pooled_sd(rows[i]));
        find_twin(&seen, rows[i]);
    }
    qsort(sorted, count, sizeof(struct evd_hint_row *), compare_rows);
    mark_several_comparisons(sorted, count);
    if (memo == NULL)
        compare_with_peers(sorted, count);
    else
        compare_or_recall(sorted, count, memo, scratch);
}
