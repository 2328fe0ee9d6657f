#include "evidenced/synthesis/domain/versions/totals.h"

#include "evidenced/base/buffer.h"
#include "evidenced/records/bson.h"
#include "evidenced/synthesis/domain/wording/numbers.h"

#include <math.h>

/* Results have ten digits, of which the last may differ between platforms. */
#define TOLERANCE  1e-8
#define NEGLIGIBLE 1e-12

bool evd_shown_numbers_agree(struct evd_text a, struct evd_text b) {
    double x = evd_shown_number(a), y = evd_shown_number(b);
    return evd_text_equal(a, b) || fabs(x - y) <= TOLERANCE * fmax(fabs(x), fabs(y)) + NEGLIGIBLE;
}

/* Texts. */

static struct evd_text text_of(const struct evd_analysis_result *result, const struct evd_meta_format *format) {
    struct evd_buffer out;
    if (result->pooled != NULL) return evd_total_text(format, result->pooled, result->unconverted);
    evd_buffer_init(&out, format->arena, 256);
    for (size_t i = 0; i < result->subgroups.count; i++) {
        const struct evd_analysis_subgroup *subgroup = &result->subgroups.items[i];
        if (subgroup->pooled != NULL)
            evd_buffer_print(&out, "%s" EVD_TEXT_FMT ": %s", out.size_bytes > 0 ? "; " : "",
                             EVD_TEXT_ARG(subgroup->name),
                             evd_total_text(format, subgroup->pooled, subgroup->unconverted).bytes);
    }
    return out.size_bytes > 0 ? evd_text_cut(evd_buffer_text(&out), EVD_LIMIT_TEXT_BYTES)
                              : EVD_TEXT("no pooled result");
}

/* A study's rows follow each other. */
static int64_t study_count_of(const struct evd_analysis_result *result) {
    int64_t count = 0;
    for (size_t i = 0; i < result->rows.count; i++)
        count += i == 0 || !evd_uuid_equal(result->rows.items[i].study, result->rows.items[i - 1].study);
    return count;
}

struct evd_pooled_totals *evd_pooled_totals_of(const struct evd_analysis_result *result,
                                               const struct evd_meta_format *format, struct evd_arena *arena) {
    const struct evd_meta_measure_info *info = evd_meta_measure_info(format->measure);
    struct evd_pooled_totals totals = {.measure_name = result->measure_name,
                                       .study_count = study_count_of(result),
                                       .pooled = result->pooled,
                                       .subgroups = {result->subgroups.items, result->subgroups.count}};
    if (info->no_effect != NULL) totals.no_effect = evd_text_from(info->no_effect);
    totals.text = text_of(result, format);
    return evd_bson_copy(&evd_type_pooled_totals, &totals, arena);
}

const struct evd_analysis_fit *evd_pooled_totals_fit(const struct evd_pooled_totals *totals,
                                                     const struct evd_text *subgroup) {
    if (subgroup == NULL) return totals->pooled;
    for (size_t i = 0; i < totals->subgroups.count; i++)
        if (evd_text_equal(totals->subgroups.items[i].name, *subgroup)) return totals->subgroups.items[i].pooled;
    return NULL;
}

/* Differences. */

static bool intervals_agree(const struct evd_analysis_interval *a, const struct evd_analysis_interval *b) {
    if (a == NULL || b == NULL) return a == b;
    return evd_shown_numbers_agree(a->lower, b->lower) && evd_shown_numbers_agree(a->upper, b->upper);
}

static bool fits_agree(const struct evd_analysis_fit *a, const struct evd_analysis_fit *b) {
    if (a == NULL || b == NULL) return a == b;
    return a->study_count == b->study_count && evd_shown_numbers_agree(a->estimate, b->estimate) &&
           intervals_agree(a->interval, b->interval);
}

bool evd_pooled_totals_agree(const struct evd_pooled_totals *a, const struct evd_pooled_totals *b) {
    if (!evd_text_equal(a->measure_name, b->measure_name) || a->subgroups.count != b->subgroups.count) return false;
    for (size_t i = 0; i < a->subgroups.count; i++)
        if (!fits_agree(a->subgroups.items[i].pooled, evd_pooled_totals_fit(b, &a->subgroups.items[i].name)))
            return false;
    return fits_agree(a->pooled, b->pooled);
}

static bool arms_agree(const struct evd_analysis_arm *a, const struct evd_analysis_arm *b) {
    if (a == NULL || b == NULL) return a == b;
    return evd_shown_numbers_agree(a->events, b->events) && evd_shown_numbers_agree(a->mean, b->mean) &&
           evd_shown_numbers_agree(a->sd, b->sd) && evd_shown_numbers_agree(a->n, b->n) &&
           evd_shown_numbers_agree(a->time, b->time);
}

bool evd_analysis_rows_agree(const struct evd_analysis_row *a, const struct evd_analysis_row *b) {
    return evd_text_equal(a->subgroup, b->subgroup) && evd_text_equal(a->time, b->time) &&
           arms_agree(a->intervention, b->intervention) && arms_agree(a->comparator, b->comparator) &&
           evd_shown_numbers_agree(a->estimate, b->estimate) && intervals_agree(a->interval, b->interval);
}

/* -1 or 1 if the whole interval lies on that side of no effect, and 0 if it includes it. */
static int side_of(const struct evd_analysis_fit *fit, struct evd_text no_effect) {
    double none = evd_shown_number(no_effect);
    return (evd_shown_number(fit->interval->lower) > none) - (evd_shown_number(fit->interval->upper) < none);
}

static int shift_kind(const struct evd_pooled_totals *before, const struct evd_pooled_totals *after,
                      const struct evd_text *subgroup) {
    const struct evd_analysis_fit *earlier = evd_pooled_totals_fit(before, subgroup),
                                  *later = evd_pooled_totals_fit(after, subgroup);
    if (earlier == NULL || later == NULL || earlier->is_inconclusive || later->is_inconclusive) return 0;
    int from = side_of(earlier, before->no_effect), to = side_of(later, after->no_effect);
    if (from == to) return 0;
    if (to == 0) return EVD_NOW_HOLDS_NO_EFFECT;
    return from == 0 ? EVD_NO_LONGER_HOLDS_NO_EFFECT : EVD_EFFECT_REVERSED;
}

struct evd_shift evd_shift_of(const struct evd_pooled_totals *before, const struct evd_pooled_totals *after,
                              struct evd_arena *arena) {
    static const char *const verbs[] = {[EVD_NOW_HOLDS_NO_EFFECT] = "now includes",
                                        [EVD_NO_LONGER_HOLDS_NO_EFFECT] = "no longer includes",
                                        [EVD_EFFECT_REVERSED] = "now lies on the other side of"};
    if (before->no_effect.size_bytes == 0 || after->no_effect.size_bytes == 0) return (struct evd_shift){0};
    bool has_totals = before->pooled != NULL && after->pooled != NULL;
    const struct evd_text *subgroup = NULL;
    int kind = shift_kind(before, after, NULL);
    for (size_t i = 0; !has_totals && kind == 0 && i < after->subgroups.count; i++) {
        subgroup = &after->subgroups.items[i].name;
        kind = shift_kind(before, after, subgroup);
    }
    if (kind == 0) return (struct evd_shift){0};
    const char *of =
        subgroup == NULL ? "" : evd_text_print(arena, " for “" EVD_TEXT_FMT "”", EVD_TEXT_ARG(*subgroup)).bytes;
    return (struct evd_shift){
        .kind = kind,
        .warning = evd_text_print(arena, "The confidence interval%s %s " EVD_TEXT_FMT ", the value of no effect.", of,
                                  verbs[kind], EVD_TEXT_ARG(after->no_effect))};
}
