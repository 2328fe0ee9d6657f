#include "evidenced/synthesis/domain/conversion/unconverted.h"

#include "evidenced/base/arena.h"
#include "evidenced/synthesis/domain/conversion/choices.h"

#include <assert.h>

size_t evd_meta_converted_count(const struct evd_meta_result *result, size_t subgroup) {
    assert(subgroup <= result->subgroup_count);
    size_t count = 0;
    for (size_t i = 0; i < result->row_count; i++)
        count += evd_conversions_are_chosen(result->rows[i].conversions) &&
                 result->row_results[i].effect.estimability == EVD_META_ESTIMABLE &&
                 (subgroup == result->subgroup_count || result->row_results[i].subgroup == subgroup);
    return count;
}

static const struct evd_meta_row *unconverted_among(const struct evd_meta_row *rows, size_t *count,
                                                    struct evd_arena *arena) {
    struct evd_meta_row *kept = EVD_NEW_ARRAY(arena, struct evd_meta_row, *count);
    size_t kept_count = 0;
    for (size_t i = 0; i < *count; i++)
        if (!evd_conversions_are_chosen(rows[i].conversions)) kept[kept_count++] = rows[i];
    *count = kept_count;
    return kept;
}

static const struct evd_meta_fit *if_fitted(const struct evd_meta_fit *fit, struct evd_arena *arena) {
    return fit->status == EVD_META_FITTED ? evd_arena_copy(arena, fit, sizeof *fit) : NULL;
}

void evd_meta_add_unconverted(struct evd_meta_result *result, struct evd_meta_settings asked, struct evd_arena *arena) {
    if (asked.totals == EVD_META_NO_TOTALS || evd_meta_converted_count(result, result->subgroup_count) == 0) return;
    struct evd_meta_settings settings = evd_meta_settings_for_total(&asked);
    settings.has_subgroups = asked.has_subgroups;
    settings.totals = asked.totals;
    settings.omits_subgroup_test = settings.omits_leave_one_out = settings.omits_checks = true;
    settings.total_row_count = asked.total_row_count;
    size_t count = result->row_count;
    const struct evd_meta_row *rows = unconverted_among(result->rows, &count, arena);
    settings.total_rows = unconverted_among(asked.total_rows, &settings.total_row_count, arena);
    const struct evd_meta_result rest = evd_meta_analyse(settings, rows, count, arena);
    /* Without rows of its own, the total would fall back on rows that share a control. */
    if (asked.total_row_count == 0 || settings.total_row_count > 0)
        result->unconverted = if_fitted(&rest.overall, arena);
    result->unconverted_model = rest.settings.model;
    for (size_t i = 0; i < result->subgroup_count; i++) {
        if (evd_meta_converted_count(result, i) == 0) continue;
        for (size_t at = 0; at < rest.subgroup_count; at++)
            if (evd_text_equal(rest.subgroups[at].name, result->subgroups[i].name))
                result->subgroups[i].unconverted = if_fitted(&rest.subgroups[at].fit, arena);
    }
}
