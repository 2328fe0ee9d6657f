#include "evidenced/synthesis/domain/versions/impact.h"

#include "evidenced/records/list.h"
#include "evidenced/synthesis/domain/analysis/time_words.h"
#include "evidenced/synthesis/domain/definition/numbering.h"
#include "evidenced/synthesis/domain/versions/retracted_pooling.h"
#include "evidenced/synthesis/domain/versions/totals.h"

#include <assert.h>

static struct evd_pooled_totals *totals_of(struct evd_pooling *pooling, struct evd_arena *arena,
                                           struct evd_arena *scratch) {
    const struct evd_meta_format format = evd_meta_format_of(&pooling->meta, scratch);
    evd_pooling_show_numbers(pooling, scratch);
    return evd_pooled_totals_of(&pooling->view, &format, arena);
}

struct evd_impact_basis evd_impact_basis_of(const struct evd_analysis *analysis, const struct evd_analysis_plan *plan,
                                            const struct evd_review_data *data, struct evd_arena *arena,
                                            struct evd_arena *scratch) {
    struct evd_pooling *pooling = evd_analysis_pool_totals(analysis, plan, data, scratch);
    struct evd_pooled_totals *totals = totals_of(pooling, arena, scratch);
    const struct evd_text name = evd_analysis_numbered_title(
        analysis, evd_finding_name(analysis->definition->name, pooling, EVD_TEXT(""), scratch), scratch);
    return (struct evd_impact_basis){.plan = plan,
                                     .data = data,
                                     .pooling = pooling,
                                     .name = evd_text_copy(arena, evd_text_cut(name, EVD_LIMIT_NAME_BYTES)),
                                     .totals = totals};
}

/* Showing the numbers changes the view, and several impacts may share a pooling. */
static struct evd_pooling with_own_view(const struct evd_pooling *pooling, struct evd_arena *scratch) {
    struct evd_pooling copy = *pooling;
    copy.view.rows.items = EVD_ARRAY_COPY(scratch, copy.view.rows.items, copy.view.rows.count, 0);
    return copy;
}

struct evd_analysis_impact *evd_analysis_impact_of(const struct evd_impact_basis *basis, struct evd_uuids studies,
                                                   struct evd_arena *arena, struct evd_arena *scratch) {
    assert(arena != scratch);
    const struct evd_arena_mark mark = evd_arena_mark(scratch);
    const struct evd_pooling *rest = evd_pooling_without(basis->pooling, basis->plan, basis->data, studies, scratch);
    struct evd_analysis_impact impact = {
        .analysis = basis->pooling->view.analysis->id, .name = basis->name, .with = basis->totals};
    if (rest != NULL) {
        struct evd_pooling shown = with_own_view(rest, scratch);
        impact.without = totals_of(&shown, arena, scratch);
    }
    evd_arena_rewind(scratch, mark);
    if (impact.without == NULL) return NULL;
    const struct evd_shift shift = evd_shift_of(impact.with, impact.without, arena);
    impact.shift = evd_name_of(shift.kind);
    impact.warning = shift.warning;
    return evd_arena_copy(arena, &impact, sizeof impact);
}
