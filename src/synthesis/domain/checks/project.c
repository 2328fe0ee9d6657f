#include "evidenced/synthesis/domain/checks/project.h"

#include "evidenced/domain/screening/stopping.h"

#include <assert.h>

static void warn(struct evd_checks *checks, const char *cause, struct evd_text detail) {
    evd_checklist_add(checks->checklist, (struct evd_checklist_case){
                                             .kind = EVD_CHECKLIST_FLOW_WARNING, .cause = cause, .detail = detail});
}

void evd_check_flow(struct evd_checks *checks, const struct evd_flow *flow) {
    const size_t *counts = checks->checklist->counts;
    if (flow == NULL) {
        warn(checks, "noOrder",
             EVD_TEXT("The stages do not put screening in one order, so PRISMA was not compared with the results."));
        return;
    }
    for (size_t i = 0; i < flow->warnings.count; i++) {
        const struct evd_flow_warning_key *key = &flow->warning_keys[i];
        struct evd_checklist_case observed = {.kind = EVD_CHECKLIST_FLOW_WARNING,
                                              .cause = key->cause,
                                              .subjects = key->subjects,
                                              .old_detail = evd_text_from(key->old_sentence),
                                              .detail = flow->warnings.items[i]};
        if (key->kind == EVD_WARNS_OF_UPDATE) observed.kind = EVD_CHECKLIST_PREVIOUS_CHANGED;
        evd_checklist_add(checks->checklist, observed);
    }
    if (!flow->complete &&
        counts[EVD_CHECKLIST_UNDECIDED] + counts[EVD_CHECKLIST_CONFLICT] + counts[EVD_CHECKLIST_FLOW_WARNING] == 0)
        warn(checks, "notFinal", EVD_TEXT("The diagram is not final. An import may still be running."));
}

void evd_check_closure(struct evd_checks *checks, const struct evd_stage_rules *rules,
                       const struct evd_ranking *ranking) {
    assert(rules->settings->closure != NULL);
    struct evd_checklist_case observed = {
        .kind = EVD_CHECKLIST_STOP_UNSUPPORTED, .stage = rules->settings->stage, .facts = rules->settings->base.id};
    if (!evd_closure_is_unsupported(rules, ranking)) return;
    if (ranking != NULL && ranking->tally != NULL)
        evd_checklist_add_fact(&observed.facts,
                               evd_text_print(checks->scratch, "%lld", (long long)ranking->tally->checksum));
    evd_checklist_add(checks->checklist, observed);
}

/* The finding names no study or member, which could give a vote away. */
void evd_check_requests(struct evd_checks *checks, evd_uuid stage, const struct evd_change_request *const *requests,
                        size_t count) {
    assert(count <= EVD_LIMIT_PAGE);
    if (count == 0) return;
    struct evd_checklist_case observed = {.kind = EVD_CHECKLIST_CHANGE_REQUESTS, .stage = stage};
    observed.detail = evd_text_print(checks->scratch, "%s%zu %s open.", count == EVD_LIMIT_PAGE ? "At least " : "",
                                     count, count == 1 ? "request is" : "requests are");
    for (size_t i = 0; i < count; i++)
        evd_checklist_add_fact(&observed.facts, evd_uuid_part(&requests[i]->base.id));
    evd_checklist_add(checks->checklist, observed);
}

void evd_check_merge(struct evd_checks *checks, evd_uuid study, evd_uuid merge, const struct evd_study_row *hidden) {
    struct evd_checklist_case observed = {.kind = EVD_CHECKLIST_DOUBTFUL_MERGE, .study = study, .facts = merge};
    observed.detail =
        evd_text_print(checks->scratch, "It was merged with “" EVD_TEXT_FMT "”.", EVD_TEXT_ARG(hidden->title));
    evd_checklist_add(checks->checklist, observed);
}

void evd_check_unsearched(struct evd_checks *checks, struct evd_unsearched unsearched) {
    if (!evd_unsearched_is_finding(&unsearched)) return;
    struct evd_checklist_case observed = {.kind = EVD_CHECKLIST_DUPLICATES_NOT_SEARCHED, .facts = unsearched.digest};
    observed.detail =
        evd_text_print(checks->scratch, "%lld imported %s not compared with the others.",
                       (long long)unsearched.study_count, unsearched.study_count == 1 ? "study was" : "studies were");
    evd_checklist_add(checks->checklist, observed);
}
