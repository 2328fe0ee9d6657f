#include "evidenced/domain/studies/chart.h"

#include "domain/forms/answer_bound.h"
#include "evidenced/base/arena.h"

#include <assert.h>
#include <math.h>
#include <stdlib.h>

/* In page units. The tolerance covers the console's rounding of a value, and then of two reviewers' mean. */
enum { LEAST_DISTANCE = 100, TOLERANCE = 16 };

static double number_of(struct evd_text text) {
    char digits[40] = "";
    if (!evd_decimal_is_valid(text)) return NAN;
    assert(text.size_bytes < sizeof digits);
    memcpy(digits, text.bytes, text.size_bytes);
    return strtod(digits, NULL);
}

struct vector {
    double x, y;
};

#define BETWEEN(from, to) ((struct vector){(double)((to).x - (from).x), (double)((to).y - (from).y)})

static bool is_vertical(struct vector vector) {
    return fabs(vector.y) >= fabs(vector.x);
}

static double cross(struct vector a, struct vector b) {
    return a.x * b.y - a.y * b.x;
}

static struct vector axis_of(const struct evd_chart *chart) {
    assert(chart->ticks.count == 2);
    return BETWEEN(chart->ticks.items[0], chart->ticks.items[1]);
}

/* The direction in which values stay the same. The ticks do not give it: a click may be anywhere along a tick. */
static struct vector level_of(const struct evd_chart *chart) {
    if (chart->baseline.count == 2) return BETWEEN(chart->baseline.items[0], chart->baseline.items[1]);
    if (is_vertical(axis_of(chart))) return (struct vector){.x = 1};
    return (struct vector){.y = 1};
}

/* The distance between the ticks, across the level. */
static double length_of(const struct evd_chart *chart) {
    struct vector level = level_of(chart);
    return fabs(cross(level, axis_of(chart))) / hypot(level.x, level.y);
}

bool evd_chart_has_usable_ticks(const struct evd_chart *chart) {
    if (chart->ticks.count != 2) return false;
    double first = number_of(chart->ticks.items[0].value), second = number_of(chart->ticks.items[1].value);
    struct vector axis = axis_of(chart);
    return fmax(fabs(axis.x), fabs(axis.y)) >= LEAST_DISTANCE && islessgreater(first, second) &&
           (!chart->is_logarithmic || (first > 0 && second > 0));
}

bool evd_chart_has_usable_baseline(const struct evd_chart *chart) {
    if (chart->baseline.count != 2) return chart->baseline.count == 0;
    struct vector level = level_of(chart);
    return hypot(level.x, level.y) >= LEAST_DISTANCE && is_vertical(level) != is_vertical(axis_of(chart)) &&
           length_of(chart) >= LEAST_DISTANCE;
}

struct measurement {
    double value, per_unit; /* how much a page unit changes the value there */
};

static struct measurement measure_at(const struct evd_chart *chart, struct vector from_first_tick) {
    double first = number_of(chart->ticks.items[0].value), second = number_of(chart->ticks.items[1].value);
    double fraction = cross(level_of(chart), from_first_tick) / cross(level_of(chart), axis_of(chart));
    double value = chart->is_logarithmic ? first * pow(second / first, fraction) : first + (second - first) * fraction;
    double slope = chart->is_logarithmic ? value * log(second / first) : second - first;
    return (struct measurement){.value = value, .per_unit = fabs(slope) / length_of(chart)};
}

static struct measurement measure(const struct evd_chart *chart, const struct evd_chart_mark *mark) {
    if (!evd_chart_has_usable_ticks(chart) || !evd_chart_has_usable_baseline(chart))
        return (struct measurement){.value = NAN};
    struct measurement end = measure_at(chart, BETWEEN(chart->ticks.items[0], *mark));
    if (mark->from != NULL)
        end.value = fabs(end.value - measure_at(chart, BETWEEN(chart->ticks.items[0], *mark->from)).value);
    return end;
}

static bool gives(struct measurement measured, struct evd_answer_number number) {
    double tolerance = TOLERANCE * measured.per_unit + (number.is_integer ? 0.5 : 0);
    return isfinite(measured.value) && fabs(number_of(number.text) - measured.value) <= tolerance;
}

static struct evd_chart_mark *find_mark(const struct evd_chart *chart, struct evd_answer_number number) {
    struct evd_chart_mark *found = NULL;
    if (chart == NULL || chart->marks.count == 0 || !evd_decimal_is_valid(number.text)) return NULL;
    bool is_of_series = evd_decimal_is_valid(number.time);
    for (struct evd_chart_mark *mark = chart->marks.items; mark < chart->marks.items + chart->marks.count; mark++) {
        if (is_of_series && (mark->from != NULL) != number.is_error) continue;
        if (is_of_series && evd_decimal_is_valid(mark->time) && evd_decimal_compare(mark->time, number.time) == 0)
            return mark;
        if (found == NULL && gives(measure(chart, mark), number)) found = mark;
    }
    return found != NULL || is_of_series ? found : chart->marks.items;
}

struct evd_chart_reading evd_quotes_read_figures(struct evd_quotes quotes, struct evd_answer_number number) {
    struct measurement mean = {0};
    size_t count = 0;
    bool matches = false;
    for (size_t i = 0; i < quotes.count; i++) {
        const struct evd_chart_mark *mark = find_mark(quotes.items[i].figure, number);
        if (mark == NULL) continue;
        struct measurement measured = measure(quotes.items[i].figure, mark);
        matches |= gives(measured, number);
        mean.value += (measured.value - mean.value) / (double)++count;
        mean.per_unit = fmax(mean.per_unit, measured.per_unit);
    }
    if (count == 0) return (struct evd_chart_reading){0};
    return (struct evd_chart_reading){
        .is_marked = true, .matches = matches || gives(mean, number), .value = mean.value};
}

struct evd_quotes evd_quotes_of_number(struct evd_quotes quotes, struct evd_answer_number number,
                                       struct evd_arena *arena) {
    if (!evd_quotes_have_figure(quotes)) return quotes;
    struct evd_quotes own = {.items = EVD_NEW_ARRAY(arena, struct evd_quote, quotes.count)};
    for (size_t i = 0; i < quotes.count; i++) {
        struct evd_quote quote = quotes.items[i];
        if (quote.figure != NULL) {
            struct evd_chart_mark *mark = find_mark(quote.figure, number);
            if (mark == NULL) continue;
            quote.figure = evd_arena_copy(arena, quote.figure, sizeof *quote.figure);
            quote.figure->marks.items = mark;
            quote.figure->marks.count = 1;
        }
        own.items[own.count++] = quote;
    }
    return own;
}
