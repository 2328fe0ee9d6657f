#include "evidenced/synthesis/domain/small_studies/view.h"

#include "evidenced/records/list.h"
#include "evidenced/synthesis/domain/wording/numbers.h"

static struct evd_analysis_rank_test *begg_of(const struct evd_begg_test *test, struct evd_arena *arena) {
    if (!test->is_defined) return NULL;
    const struct evd_analysis_rank_test view = {.tau = evd_meta_decimal(test->tau, arena),
                                                .p = evd_meta_decimal(test->p, arena)};
    return evd_arena_copy(arena, &view, sizeof view);
}

static struct evd_analysis_trim_fill *trim_fill_of(const struct evd_trim_fill *fit, struct evd_arena *arena) {
    if (fit->status != EVD_TRIM_FILL_DONE) return NULL;
    const struct evd_analysis_interval interval = {.lower = evd_meta_decimal(fit->shown.lower, arena),
                                                   .upper = evd_meta_decimal(fit->shown.upper, arena)};
    const struct evd_analysis_trim_fill view = {.side = evd_text_from(fit->is_right ? "right" : "left"),
                                                .filled_count = (int64_t)fit->filled_count,
                                                .estimate = evd_meta_decimal(fit->shown.estimate, arena),
                                                .interval = evd_arena_copy(arena, &interval, sizeof interval)};
    return evd_arena_copy(arena, &view, sizeof view);
}

struct evd_analysis_small_studies *evd_small_studies_view(const struct evd_small_studies *tests,
                                                          struct evd_asymmetry_methods chosen,
                                                          struct evd_arena *arena) {
    struct evd_analysis_small_studies view = {.begg = begg_of(&tests->begg, arena),
                                              .trim_fill = trim_fill_of(&tests->trim_fill, arena)};
    if (!chosen.omits_regression) EVD_LIST_PUT(arena, view.chosen, NULL, &EVD_TEXT("regression"));
    if (chosen.has_begg) EVD_LIST_PUT(arena, view.chosen, NULL, &EVD_TEXT("begg"));
    if (chosen.has_trim_fill) EVD_LIST_PUT(arena, view.chosen, NULL, &EVD_TEXT("trimAndFill"));
    return evd_arena_copy(arena, &view, sizeof view);
}
