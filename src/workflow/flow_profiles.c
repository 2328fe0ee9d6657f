#include "evidenced/workflow/flow_profiles.h"

#include "evidenced/domain/screening/screening.h"
#include "evidenced/workflow/review.h"
#include "evidenced/workflow/screening_history.h"
#include "evidenced/workflow/study_update.h"

const struct evd_parameter evd_parameter_screening = {.name = "screening", .kind = EVD_PARAMETER_UUID};
const struct evd_parameter evd_parameter_eligibility = {.name = "eligibility", .kind = EVD_PARAMETER_UUID};

struct evd_outcome evd_flow_malformed(struct evd_call *call, const struct evd_parameter *parameter,
                                      const char *detail) {
    return (struct evd_outcome){.code = EVD_MALFORMED,
                                .detail = evd_text_from(detail),
                                .members =
                                    evd_text_print(evd_call_arena(call), "\"parameter\":\"%s\"", parameter->name)};
}

struct evd_outcome evd_flow_rules_read(struct evd_call *call, evd_stamp stamp, struct evd_flow_rules *rules) {
    const struct evd_parameter *const parameters[] = {EVD_FLOW_PARAMETERS};
    const struct evd_profile *given[2];
    bool is_now = stamp == UINT64_MAX;
    for (size_t i = 0; i < 2; i++) {
        evd_uuid id = evd_call_argument(call, parameters[i]).id;
        if (is_now)
            EVD_WANT(call, PROFILE, id, &given[i]);
        else
            given[i] = evd_profile_at(call, id, stamp);
    }
    const struct evd_workflow *workflow = is_now ? evd_workflow_read(call) : evd_screening_workflow_at(call, stamp);
    for (size_t i = 0; i < 2; i++)
        if (given[i] == NULL && evd_call_argument(call, parameters[i]).count > 0)
            return evd_flow_malformed(call, parameters[i], "This project has no such screening profile.");
    if (!evd_flow_rules_init(rules, workflow, given[0], given[1])) {
        struct evd_outcome refusal = evd_flow_malformed(call, parameters[rules->screens],
                                                        "The stages do not put the screening profiles in one order.");
        refusal.advice =
            "Name the profile for titles and abstracts as `screening`, and the one for full texts as `eligibility`.";
        return refusal;
    }
    for (struct evd_flow_profile *profile = rules->profiles; profile < rules->profiles + rules->count; profile++) {
        profile->versions = evd_profile_versions_want(call, profile->head);
        evd_reader_fetch(call);
    }
    return evd_ok();
}
