#include "formats/meta_text.h"

#include "evidenced/base/arena.h"
#include "evidenced/base/rounding.h"

#include <assert.h>
#include <math.h>

enum { NAME_BYTES = 300, MAX_DECIMALS = 8 };

const char *evd_meta_name(struct evd_text text, const char *fallback, struct evd_arena *arena) {
    if (text.size_bytes == 0) return fallback;
    struct evd_text start = evd_text_cut(text, NAME_BYTES);
    char *name = evd_arena_alloc(arena, start.size_bytes + sizeof "…");
    for (size_t i = 0; i < start.size_bytes; i++)
        name[i] = (char)((uint8_t)start.bytes[i] < ' ' ? ' ' : start.bytes[i]);
    if (start.size_bytes < text.size_bytes) memcpy(name + start.size_bytes, "…", sizeof "…");
    return name;
}

const char *evd_meta_axis_title(const struct evd_meta_report *report, struct evd_arena *arena) {
    enum evd_meta_measure measure = report->result->settings.measure;
    const char *heading = evd_meta_measure_info(measure)->heading;
    if (report->unit.size_bytes == 0 || (measure != EVD_META_MD && measure != EVD_META_RATE)) return heading;
    return EVD_META_PRINT(arena, "%s (%s)", heading, evd_meta_name(report->unit, "", arena));
}

const char *evd_meta_fixed(double number, int decimals, struct evd_arena *arena) {
    assert(decimals >= 0);
    const char *sign = number < 0 ? "−" : "";
    if (fabs(number) >= 1e9 || decimals > MAX_DECIMALS)
        return EVD_META_PRINT(arena, "%s%.3g", sign, evd_round_significant(fabs(number), 3));
    const char *digits = EVD_META_PRINT(arena, "%.*f", decimals, evd_round(fabs(number), decimals));
    return digits[strcspn(digits, "123456789")] == '\0' ? digits : EVD_META_PRINT(arena, "%s%s", sign, digits);
}

const char *evd_meta_number(double number, struct evd_arena *arena) {
    if (!isfinite(number)) return "";
    if (number == 0) return "0";
    int magnitude = (int)floor(log10(fabs(number)));
    for (int decimals = 0; decimals <= 6 - magnitude && (decimals <= 3 || decimals <= 3 - magnitude); decimals++) {
        double scaled = fabs(number) * pow(10, decimals);
        if (fabs(scaled - round(scaled)) < scaled * 1e-13) return evd_meta_fixed(number, decimals, arena);
    }
    if (round(fabs(number) * pow(10, 3 - magnitude)) >= 1e4) magnitude++; /* 99.99996 is 100.0 */
    return evd_meta_fixed(number, magnitude < 3 ? 3 - magnitude : 0, arena);
}

const char *evd_meta_p(double p, struct evd_arena *arena) {
    return p < 0.001 ? "p < 0.001" : EVD_META_PRINT(arena, "p = %s", evd_meta_fixed(p, p < 0.1 ? 3 : 2, arena));
}

const char *evd_meta_count(const struct evd_meta_fit *fit, struct evd_arena *arena) {
    const char *studies =
        EVD_META_PRINT(arena, "%zu %s", fit->study_count, fit->study_count == 1 ? "study" : "studies");
    if (fit->row_count == fit->study_count) return studies;
    return EVD_META_PRINT(arena, "%zu comparisons from %s", fit->row_count, studies);
}

const char *evd_meta_model_name(enum evd_meta_model model) {
    static const char *const names[] = {
        [EVD_META_REML] = "random-effects model (REML)",
        [EVD_META_DERSIMONIAN_LAIRD] = "random-effects model (DerSimonian-Laird)",
        [EVD_META_INVERSE_VARIANCE] = "common-effect model (inverse variance)",
        [EVD_META_MANTEL_HAENSZEL] = "common-effect model (Mantel-Haenszel)",
        [EVD_META_MANTEL_HAENSZEL_RANDOM] = "random-effects model (Mantel-Haenszel)",
        [EVD_META_THREE_LEVEL] = "three-level random-effects model (REML)",
    };
    assert((size_t)model < sizeof names / sizeof *names);
    return names[model];
}

bool evd_meta_row_has_mark(const struct evd_meta_result *result, size_t row, enum evd_meta_mark mark) {
    assert(row < result->row_count);
    const struct evd_meta_data *data = &result->rows[row].data;
    switch (mark) {
    case EVD_META_MARK_ARMS: return data->has_combined_arms;
    case EVD_META_MARK_EXPERIMENTS: return result->rows[row].experiment_count > 1;
    case EVD_META_MARK_REVERSED: return data->is_reversed;
    case EVD_META_MARK_CLUSTER: return data->design_effect > 1;
    case EVD_META_MARK_CORRECTED: return result->row_results[row].effect.is_corrected;
    case EVD_META_MARK_REPORTED: return data->kind == EVD_META_ESTIMATE && result->settings.measure != EVD_META_HR;
    case EVD_META_MARK_FIGURE: return result->rows[row].is_from_figure;
    case EVD_META_MARKS: break;
    }
    return false;
}

bool evd_meta_has_mark(const struct evd_meta_result *result, enum evd_meta_mark mark) {
    for (size_t i = 0; i < result->row_count; i++)
        if (evd_meta_row_has_mark(result, i, mark)) return true;
    return false;
}

size_t evd_meta_inputs(enum evd_meta_measure measure, const struct evd_meta_data *data,
                       struct evd_meta_input ret_inputs[EVD_META_MAX_INPUTS]) {
    const struct evd_meta_measure_info *info = evd_meta_measure_info(measure);
    const struct evd_meta_arm *a = &data->intervention, *b = &data->comparator;
    const struct evd_meta_input two_arms[EVD_META_ESTIMATE + 1][EVD_META_MAX_INPUTS] = {
        [EVD_META_EVENTS] = {{"ai", a->events}, {"n1i", a->n}, {"ci", b->events}, {"n2i", b->n}},
        [EVD_META_MEANS] =
            {{"m1i", a->mean}, {"sd1i", a->sd}, {"n1i", a->n}, {"m2i", b->mean}, {"sd2i", b->sd}, {"n2i", b->n}},
        [EVD_META_PERSON_TIME] = {{"x1i", a->events}, {"t1i", a->time}, {"x2i", b->events}, {"t2i", b->time}},
    };
    const struct evd_meta_input one_arm[EVD_META_ESTIMATE + 1][EVD_META_MAX_INPUTS] = {
        [EVD_META_EVENTS] = {{"xi", a->events}, {"ni", a->n}},
        [EVD_META_PERSON_TIME] = {{"xi", a->events}, {"ti", a->time}},
        [EVD_META_R] = {{"ri", data->r}, {"ni", a->n}},
    };
    const struct evd_meta_input *inputs = info->has_comparator ? two_arms[info->kind] : one_arm[info->kind];
    size_t count = 0;
    for (; count < EVD_META_MAX_INPUTS && inputs[count].name != NULL; count++) {
        ret_inputs[count] = inputs[count];
        if (data->kind != info->kind) ret_inputs[count].value = NAN;
    }
    return count;
}
