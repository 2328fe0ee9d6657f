/* The roles that an import proposes for a file's analyses. A person can change each of them. */
#include "evidenced/base/array.h"
#include "evidenced/synthesis/domain/wording/names.h"
#include "synthesis/domain/imported/parts.h"

#include <assert.h>
#include <math.h>

static bool mentions(struct evd_text text, struct evd_text words) {
    for (size_t at = 0; at + words.size_bytes <= text.size_bytes; at++)
        if (evd_text_equal_ignoring_case((struct evd_text){text.bytes + at, words.size_bytes}, words)) return true;
    return false;
}

static bool has_zero_cell(const struct evd_meta_data *data) {
    return evd_meta_kind_has_counts(data->kind) && (data->intervention.events == 0 || data->comparator.events == 0);
}

/*
 * If most of its results, and at least two, have been in earlier analyses: the one that first had one of them. Else
 * nil. That result must lack a zero cell: rare outcomes of a trial often have the same counts, such as 1 and 0. Adds
 * its results to `seen`.
 */
static evd_uuid repeated_analysis(struct evd_uuid_map *seen, const struct evd_pooling *pooling,
                                  struct evd_arena *scratch) {
    evd_uuid *own = evd_arena_copy(seen->arena, &pooling->view.analysis->id, sizeof *own), earlier = evd_uuid_nil();
    size_t count = 0, repeated = 0;
    for (size_t i = 0; i < pooling->meta.row_count; i++) {
        const struct evd_meta_row_result *row = &pooling->meta.row_results[i];
        /* Trials without events look alike for every outcome. */
        if (row->effect.estimability != EVD_META_ESTIMABLE) continue;
        const struct evd_text parts[] = {evd_uuid_part(&pooling->meta.rows[i].study_id),
                                         evd_text_print(scratch, "%.6g %.6g", row->shown.estimate, row->shown.lower)};
        const evd_uuid key = evd_uuid_derive("result", parts, EVD_COUNT_OF(parts));
        const evd_uuid *first = evd_uuid_map_get(seen, key);
        count++;
        const bool is_repeated = first != NULL && first != own;
        repeated += is_repeated;
        if (is_repeated && evd_uuid_is_nil(earlier) && !has_zero_cell(&pooling->meta.rows[i].data)) earlier = *first;
        if (first == NULL) evd_uuid_map_put(seen, key, own);
    }
    return repeated > 1 && 2 * repeated > count ? earlier : evd_uuid_nil();
}

/* As "Pain: adults and children" follows "Pain". */
static bool extends_title(const struct evd_imported_review *review, const struct evd_imported_analysis *given) {
    for (const struct evd_imported_analysis *each = review->analyses; each < given; each++)
        if (evd_text_equal(each->comparison, given->comparison) &&
            evd_title_extends(given->outcome_title, each->outcome_title))
            return true;
    return false;
}

/* By RevMan's conventions, the sums include the trials without an estimate. So does a summary of findings. */
static bool is_in_findings(const struct evd_imported_review *review, const struct evd_pooling *pooling) {
    const struct evd_meta_fit *total = &pooling->meta.overall;
    const double participants = total->sums.intervention.n + total->sums.comparator.n;
    int64_t studies = 0;
    for (size_t i = 0; i < pooling->view.studies.count; i++)
        studies += pooling->view.studies.items[i].reason.size_bytes == 0;
    for (size_t i = 0; i < review->finding_count; i++)
        if (review->findings[i].studies == studies && fabs(review->findings[i].participants - participants) < 0.5)
            return true;
    return false;
}

void evd_imported_role_propose(struct evd_imported_roles *roles, const struct evd_imported_review *review,
                               const struct evd_imported_analysis *given, const struct evd_pooling *pooling,
                               struct evd_arena *scratch) {
    static const struct evd_text sensitivity = EVD_TEXT_INIT("sensitivity analys"),
                                 subgroup = EVD_TEXT_INIT("subgroup");
    const evd_uuid repeated = repeated_analysis(&roles->results, pooling, scratch);
    const bool repeats = !evd_uuid_is_nil(repeated), has_subgroups = given->subgroup_count > 1;
    int role = 0; /* left to evd_imported_roles_finish */
    assert(given >= review->analyses && given < review->analyses + review->analysis_count);
    const bool says_sensitivity =
        mentions(given->comparison, sensitivity) || mentions(given->definition.name, sensitivity);
    const bool is_by_subgroups =
        mentions(given->comparison, subgroup) || (has_subgroups && (repeats || extends_title(review, given)));
    if (is_by_subgroups && !says_sensitivity)
        role = EVD_ANALYSIS_SUBGROUP;
    else if (says_sensitivity)
        role = EVD_ANALYSIS_SENSITIVITY;
    else if (repeats) /* it may as well be a total over earlier analyses, or one of their times */
        role = EVD_ANALYSIS_OTHER;
    else if (is_in_findings(review, pooling))
        role = EVD_ANALYSIS_MAIN;
    roles->has_main |= role == EVD_ANALYSIS_MAIN;
    pooling->view.analysis->definition->role = evd_name_of(role);
    if (role == EVD_ANALYSIS_SUBGROUP || role == EVD_ANALYSIS_SENSITIVITY)
        pooling->view.analysis->definition->main_analysis = repeated;
}

void evd_imported_roles_finish(const struct evd_imported_roles *roles, struct evd_analysis_plan *plan) {
    for (size_t i = 0; i < plan->analyses.count; i++) {
        struct evd_analysis_definition *definition = plan->analyses.items[i].definition;
        if (definition->role.value == 0)
            definition->role = evd_name_of(roles->has_main ? EVD_ANALYSIS_OTHER : EVD_ANALYSIS_MAIN);
    }
}
