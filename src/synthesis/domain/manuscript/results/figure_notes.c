#include "evidenced/synthesis/domain/manuscript/results/figure_notes.h"

#include "evidenced/synthesis/domain/manuscript/meta_text.h"

const char *evd_bubble_key(struct evd_review_scope scope, size_t moderator_count, struct evd_arena *arena) {
    return EVD_META_PRINT(
        arena,
        "Larger circles are more precise results. The solid line is the fitted %s%s, and the band is its "
        "95%% confidence interval.",
        evd_review_words_of(scope).effect, moderator_count > 1 ? " with the other moderators at their means" : "");
}

const char *evd_leave_one_out_note(const struct evd_meta_result *result, bool has_lines, struct evd_arena *arena) {
    if (result->is_too_large_to_leave_out)
        return "No study was left out in turn, because the studies have too many results for that.";
    if (!has_lines) return "A leave-one-out plot needs a pooled estimate from at least two studies.";
    bool has_inconclusive = false;
    for (size_t i = 0; i < result->row_count; i++)
        has_inconclusive |= result->row_results[i].without.is_inconclusive;
    for (size_t i = 0; i <= result->subgroup_count; i++)
        has_inconclusive |=
            result->is_within_subgroups == (i < result->subgroup_count) && evd_meta_fit_at(result, i)->is_inconclusive;
    return EVD_META_PRINT(arena,
                          "Each line is the %s fitted again without one %s. Cook's distance is the square of how far "
                          "that moves the estimate, in standard errors.%s",
                          result->is_within_subgroups ? "subtotal" : "total", evd_meta_left_out_unit(result),
                          has_inconclusive ? " * Too few studies for a reliable interval." : "");
}

struct evd_text evd_bias_lights_note(const char *topic, size_t count, bool is_by_result, struct evd_arena *arena) {
    const char *one = is_by_result ? "result" : "study", *several = is_by_result ? "results" : "studies";
    return evd_text_print(arena, "The %s in each domain, for %zu %s.", topic, count, count == 1 ? one : several);
}

struct evd_text evd_bias_summary_note(size_t count, bool is_by_result, struct evd_arena *arena) {
    return evd_text_print(arena, "In brackets: the number of %s, unweighted (n = %zu).",
                          is_by_result ? "results" : "studies", count);
}
