#include "evidenced/domain/studies/origin.h"

#include "evidenced/domain/screening/screening.h"
#include "evidenced/domain/stages/summary.h"

/* An overrule counts only if it reverses the file, so that a past state, which has no history, gives the same. */
bool evd_study_is_as_imported(const struct evd_study *study) {
    if (study->origin == NULL) return false;
    const struct evd_canonical_summary *summary = evd_summary_of(study);
    bool is_excluded = false;
    for (size_t i = 0; i < summary->profiles.count; i++) {
        const struct evd_profile_summary *entry = &summary->profiles.items[i];
        if (entry->votes.count > 0) return false;
        is_excluded |= entry->adjudication != NULL && entry->adjudication->verdict.value == EVD_VERDICT_EXCLUDE;
    }
    return is_excluded == (study->origin->status.value == EVD_ORIGIN_EXCLUDED);
}

bool evd_study_has_only_name(const struct evd_study *study) {
    return study->origin != NULL && evd_text_equal(study->title, study->origin->label);
}

struct evd_text evd_study_exclusion_reason(const struct evd_study *study, const struct evd_profile *profile,
                                           const struct evd_profile_version *const *versions) {
    if (evd_study_is_as_imported(study)) return study->origin->reason;
    return evd_screening_reason_label(evd_screening_find(study, profile->base.id), profile, versions);
}
