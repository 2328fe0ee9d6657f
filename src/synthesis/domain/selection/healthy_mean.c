#include "synthesis/domain/selection/healthy_mean.h"

#include "evidenced/domain/overview/checklist.h"
#include "evidenced/synthesis/domain/analysis/meta.h"
#include "synthesis/domain/selection/placement.h"

#include <math.h>
#include <string.h>

static struct evd_obstacle unusable(const char *code, const char *sentence) {
    return (struct evd_obstacle){.reason = EVD_UNPOOLED_UNUSABLE,
                                 .detail = evd_text_from(sentence),
                                 .subjects = evd_checklist_fact(evd_text_from(code)),
                                 .problem = evd_problem_of(code, NULL)};
}

/* The one that its arms name, or NULL. Any of them may leave it to the others. False if they name several. */
static bool find_sham(const struct evd_candidate *candidate, const struct evd_study_arm **ret_sham) {
    const struct evd_study_arm *sham = NULL;
    for (const struct evd_candidate_member *each = candidate->members; each != NULL; each = each->next) {
        const struct evd_study_arm *named = each->result->arm->sham;
        if (each->result->arm->has_several_shams || (named != NULL && sham != NULL && named != sham)) return false;
        if (named != NULL) sham = named;
    }
    *ret_sham = sham;
    return true;
}

/* The sham's means of this kind. Returns how many there are. */
static size_t find_means(const struct evd_study_data *study, const struct evd_study_arm *sham,
                         struct evd_result_kind kind, const struct evd_study_result **ret_last) {
    size_t count = 0;
    for (const struct evd_study_result *each = study->results; each < study->results + study->result_count; each++) {
        if (each->arm != sham || each->is_blank || !isfinite(each->value)) continue;
        const struct evd_result_kind own = evd_result_kind_of(each);
        if (memcmp(&own, &kind, sizeof kind) != 0) continue;
        *ret_last = each;
        count++;
    }
    return count;
}

/* A mean without a number or descriptions of its own serves each of the outcome's effects, as a control's does. */
static size_t find_sham_means(const struct evd_candidate *candidate, const struct evd_study_arm *sham,
                              const struct evd_study_result **ret_last) {
    struct evd_result_kind kind = evd_result_kind_of(candidate->first);
    kind.type = EVD_RESULT_CONTINUOUS; /* the arms may have medians that were converted */
    const size_t count = find_means(candidate->of_study, sham, kind, ret_last);
    kind.variant = evd_uuid_nil();
    return count > 0 ? count : find_means(candidate->of_study, sham, kind, ret_last);
}

/* The study's own, or else that for all studies. NULL if there is neither. */
static const struct evd_healthy_value *stated_value(const struct evd_candidate *candidate,
                                                    const struct evd_analysis_rules *rules) {
    const struct evd_term unit = candidate->first->unit;
    const struct evd_healthy_value *own =
        evd_uuid_map_get(&rules->healthy_values, evd_assignment_key(candidate->study, unit));
    return own != NULL ? own : evd_uuid_map_get(&rules->healthy_values, evd_assignment_key(evd_uuid_nil(), unit));
}

struct evd_obstacle evd_candidate_take_healthy_mean(struct evd_candidate *candidate,
                                                    const struct evd_analysis_rules *rules) {
    const struct evd_study_arm *sham = NULL;
    if (!rules->measure->is_normalised) return (struct evd_obstacle){0};
    if (!find_sham(candidate, &sham)) return unusable("severalShams", "Its arms name different shams.");
    const size_t count = sham == NULL ? 0 : find_sham_means(candidate, sham, &candidate->sham);
    if (count > 1) return unusable("repeatedSham", "Its sham has several means for this result.");
    const struct evd_healthy_value *stated = stated_value(candidate, rules);
    if (count == 0 && (candidate->first->score == EVD_SCORE_CHANGE || candidate->is_calculated_change))
        return unusable("changeWithoutSham", "Its changes from baseline need the change of a sham.");
    if (count == 0 && stated == NULL) {
        struct evd_obstacle lack = {.reason = EVD_UNPOOLED_NO_HEALTHY_VALUE};
        evd_obstacle_add_name(&lack, candidate->first->unit, rules->arena);
        return lack;
    }
    if (candidate->is_calculated_change)
        return unusable("calculatedChange", "A normalised mean difference cannot use calculated changes.");
    candidate->data.healthy_mean = count > 0 ? candidate->sham->value : evd_result_number(stated->value, rules->arena);
    if (candidate->data.healthy_mean != candidate->data.comparator.mean) return (struct evd_obstacle){0};
    return unusable("noDeficit", "Its control has the healthy mean, so there is no deficit to normalise by.");
}

/* 0 for a stated value, and for a sham without its spread. */
static double variance_of_sham(const struct evd_study_result *sham) {
    if (sham == NULL || sham->reason != EVD_NOT_OMITTED) return 0;
    return sham->spread * sham->spread / sham->participants;
}

void evd_candidate_note_deficit(const struct evd_candidate *candidate, const struct evd_analysis_rules *rules,
                                struct evd_analysis_study *study) {
    if (!rules->measure->is_normalised) return;
    struct evd_arena *arena = rules->arena;
    const struct evd_meta_arm *control = &candidate->data.comparator;
    const double healthy = candidate->data.healthy_mean,
                 se = sqrt(control->sd * control->sd / control->n + variance_of_sham(candidate->sham));
    if (candidate->sham == NULL)
        evd_analysis_study_note(
            study, evd_text_print(arena, "Without a sham, the healthy value is taken to be %.15g.", healthy), arena);
    if (fabs(control->mean - healthy) >= EVD_META_Z_95 * se) return;
    evd_analysis_study_warn(
        study, "smallDeficit", candidate->first->key,
        "Its deficit cannot be told from 0, so its normalised mean difference is unstable:",
        evd_text_print(arena, "the control has %.6g, against a healthy %.6g", control->mean, healthy), arena);
}
