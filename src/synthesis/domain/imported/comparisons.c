/* A file whose design says which interventions are compared gets no proposal for any other pair. */
#include "synthesis/domain/imported/parts.h"

#include "evidenced/synthesis/domain/analysis/proposals.h"

#include <assert.h>

/*
 * Where results run both ways, a proposal's sign follows its most frequent scale, and breaks ties by ids. So a preview
 * could have the other sign. Results without a unit may inherit their direction, so theirs is kept.
 */
static void settle_direction(const struct evd_imported_review *review, struct evd_analysis_definition *definition) {
    bool has_direction[EVD_END_OF_benefit_direction] = {false};
    enum evd_benefit_direction better = EVD_BENEFIT_HIGHER;
    for (size_t i = 0; i < review->outcome_count; i++) {
        const struct evd_imported_outcome *each = &review->outcomes[i];
        if (!evd_text_equal_ignoring_case(each->name, definition->outcomes.items[0])) continue;
        has_direction[each->better] = true;
        if (each->unit.size_bytes == 0) better = each->better;
    }
    if (has_direction[EVD_BENEFIT_LOWER] && has_direction[EVD_BENEFIT_HIGHER] && !has_direction[0])
        definition->better = evd_name_of((int)better);
}

struct evd_analysis_proposals evd_imported_propose(struct evd_imported_project *project,
                                                   const struct evd_review_data *data, struct evd_arena *arena) {
    const struct evd_imported_review *review = project->review;
    const size_t count = review->comparison_count;
    if (count == 0) return evd_analyses_propose(&project->plan, data, arena);
    struct evd_compared_names *wanted = EVD_NEW_ARRAY(arena, struct evd_compared_names, count);
    bool has_more = false;
    for (size_t i = 0; i < count; i++)
        wanted[i] = (struct evd_compared_names){review->comparisons[i].intervention, review->comparisons[i].comparator};
    const struct evd_analysis_proposals proposals =
        evd_analyses_propose_among(&project->plan, data, wanted, count, arena, &has_more);
    const struct evd_imported_omission limit = {
        .where = EVD_TEXT("The analyses"),
        .reason = EVD_TEXT("A project holds 200, so some are left out. Main analyses are kept first, and of those the "
                           "ones with most studies. All results are imported. Group the outcomes to pool them.")};
    if (has_more) evd_imported_project_omit(project, limit, arena);
    return proposals;
}

void evd_imported_order_comparisons(const struct evd_imported_review *review, struct evd_analysis_proposals *proposals,
                                    struct evd_arena *arena) {
    const size_t count = proposals->proposals.count;
    struct evd_analysis_proposal *kept = EVD_NEW_ARRAY(arena, struct evd_analysis_proposal, count);
    size_t kept_count = 0;
    for (size_t at = 0; at < review->comparison_count; at++) {
        const struct evd_imported_comparison *comparison = &review->comparisons[at];
        const bool is_first = kept_count == 0;
        for (size_t i = 0; i < count; i++) {
            struct evd_analysis_definition *definition = proposals->proposals.items[i].definition;
            if (!evd_intervention_has_name(proposals->sorting, definition->intervention, comparison->intervention) ||
                !evd_intervention_has_name(proposals->sorting, definition->comparator, comparison->comparator))
                continue;
            assert(kept_count < count);
            definition->name = evd_text_cut(
                evd_names_join(definition->outcomes.items[0], ": ", comparison->title, arena), EVD_LIMIT_NAME_BYTES);
            definition->role = evd_name_of(is_first ? EVD_ANALYSIS_MAIN : EVD_ANALYSIS_OTHER);
            settle_direction(review, definition);
            kept[kept_count++] = proposals->proposals.items[i];
        }
    }
    proposals->proposals.items = kept;
    proposals->proposals.count = kept_count;
}
