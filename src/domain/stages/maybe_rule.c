#include "evidenced/domain/stages/maybe_rule.h"

#include "evidenced/domain/screening/screening.h"

/* With `settings`, if any, in place of those of `old`, if any. */
static bool is_later_screening(const struct evd_workflow *workflow, const struct evd_stage_rules *old,
                               const struct evd_settings_version *settings, evd_uuid profile) {
    bool is_used = settings != NULL && evd_uuid_equal(settings->profile, profile);
    if (is_used && evd_uuid_is_nil(settings->requires_include)) return false;
    for (const struct evd_stage_rules *other = workflow->stages; other < workflow->stages + workflow->count; other++) {
        if (other == old || !evd_uuid_equal(other->settings->profile, profile)) continue;
        if (evd_uuid_is_nil(other->settings->requires_include)) return false;
        is_used = true;
    }
    return is_used;
}

static bool breaks_rule(const struct evd_workflow *workflow, const struct evd_stage_rules *old,
                        const struct evd_settings_version *settings, const struct evd_profile *profile) {
    return profile != NULL && evd_profile_assumes_maybes(profile) &&
           !is_later_screening(workflow, NULL, NULL, profile->base.id) &&
           is_later_screening(workflow, old, settings, profile->base.id);
}

/* A new version would make the `profileVersion` that the caller holds stale, so the caller publishes it. */
static struct evd_outcome refusal_with(struct evd_text detail) {
    struct evd_outcome refusal = evd_refused(EVD_REASON_ADMISSION, detail);
    refusal.advice = "Edit the profile to give `unsureIsConflict`, which is usually true at full text, and publish it.";
    return refusal;
}

struct evd_outcome evd_maybe_rule_refuse(const struct evd_workflow *workflow, const struct evd_stage_rules *old,
                                         const struct evd_settings_version *settings,
                                         const struct evd_profile *profile) {
    if (breaks_rule(workflow, old, settings, profile))
        return refusal_with(
            EVD_TEXT("Under these criteria, Maybes alone include a study, as at title and abstract. "
                     "This stage would follow another screening, so first edit the criteria to say what Maybes do."));
    if (old != NULL && breaks_rule(workflow, old, settings, old->profile))
        return refusal_with(EVD_TEXT(
            "Under this stage's present criteria, Maybes alone include a study, as at title and abstract. "
            "Their other stages all follow another screening, so first edit the criteria to say what Maybes do."));
    return evd_ok();
}
