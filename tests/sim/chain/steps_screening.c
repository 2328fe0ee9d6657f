/* Steps of reviewers and adjudicators in the screening stages, and claims in any stage. */
#include "steps.h"

/* Mostly Include, so that studies reach the last stage. */
static const char *verdict(struct chain *chain) {
    return below(chain, 5) == 0 ? "exclude" : "include";
}

static const struct evd_profile_summary *screening_of(struct chain *chain, struct target at) {
    return evd_screening_find(chain_study(chain, at.study), chain->stages[at.stage].profile);
}

static evd_uuid own_vote(struct chain *chain, struct target at) {
    const struct evd_vote *vote = evd_screening_vote(screening_of(chain, at), person(at.who));
    return vote == NULL ? evd_uuid_nil() : vote->decision;
}

bool chain_decide(struct chain *chain, struct target at, const char *decision) {
    return chain_try(chain, &evd_command_decide, at.who,
                     json_of("{'profileVersion':%u,'decision':'%s','baseDecision':%s}",
                             chain->stages[at.stage].published, decision, ID(own_vote(chain, at))));
}

bool step_vote(struct chain *chain, struct target at) {
    return evd_uuid_is_nil(own_vote(chain, at)) && chain_decide(chain, at, verdict(chain));
}

bool step_correct_vote(struct chain *chain, struct target at) {
    return !evd_uuid_is_nil(own_vote(chain, at)) && chain_decide(chain, at, verdict(chain));
}

bool step_withdraw_vote(struct chain *chain, struct target at) {
    evd_uuid base = own_vote(chain, at);
    return !evd_uuid_is_nil(base) &&
           chain_try(chain, &evd_command_withdraw_vote, at.who, json_of("{'baseDecision':%s}", ID(base)));
}

static bool rule(struct chain *chain, struct target at, unsigned who, const char *more) {
    const struct evd_screening_outcome *outcome = screening_of(chain, at)->outcome;
    const char *inputs = "";
    if (outcome == NULL || outcome->inputs.count == 0) return false;
    for (size_t i = 0; i < outcome->inputs.count; i++)
        inputs = evd_text_print(&chain->arena, "%s%s%s", inputs, i == 0 ? "" : ",", ID(outcome->inputs.items[i])).bytes;
    return chain_try(chain, &evd_command_adjudicate, who,
                     json_of("{'profileVersion':%u,'decision':'%s','inputs':[%s],'baseDecision':%s%s}",
                             chain->stages[at.stage].published, verdict(chain), inputs, ID(outcome->adjudication),
                             more));
}

bool step_adjudicate(struct chain *chain, struct target at) {
    return rule(chain, at, ADMIN, "");
}

bool step_settle_by_consensus(struct chain *chain, struct target at) {
    return !evd_uuid_is_nil(own_vote(chain, at)) && rule(chain, at, at.who, "");
}

bool step_reopen_conflict(struct chain *chain, struct target at) {
    const struct evd_screening_outcome *outcome = screening_of(chain, at)->outcome;
    return outcome != NULL && !evd_uuid_is_nil(outcome->adjudication) &&
           chain_try(chain, &evd_command_withdraw_adjudication, ADMIN,
                     json_of("{'baseDecision':%s}", ID(outcome->adjudication)));
}

bool step_overrule(struct chain *chain, struct target at) {
    return rule(chain, at, ADMIN, ",'overruleReason':'Misread'");
}

/* A vote on an abstract, from another tool. */
bool step_adopt(struct chain *chain, struct target at) {
    at.stage = ABSTRACTS;
    if (!evd_uuid_is_nil(chain->external_stage) || chain->stages[ABSTRACTS].is_completed ||
        !chain_reviews(chain, at.who) || chain_study(chain, at.study)->removed != NULL ||
        evd_screening_took_part(screening_of(chain, at), person(at.who)))
        return false;
    bool is_busy = evd_summary_of(chain_study(chain, at.study))->claims.count > 0 ||
                   (by_anybody(chain_expected(chain).drafted) >> at.study & 1) != 0;
    if (is_busy) return false;
    chain_must(chain, &evd_command_create_stage, ADMIN,
               json_of("{'name':'E','source':'external','profileId':%s}", ID(chain->stages[ABSTRACTS].profile)));
    chain->ids.stage = chain->external_stage = imports_id(&chain->last, "id");
    struct asked *load =
        chain_request(chain, &evd_command_create_bulk_update, ADMIN,
                      json_of("studyId,stageId,reviewerId,decision\n%s,%s,%s,%s\n", ID(chain->ids.study),
                              ID(chain->ids.stage), ID(person(at.who)), verdict(chain)));
    asked_call(load)->media = EVD_MEDIA_CSV;
    if (!chain_send(chain, load)) CHAIN_EXPECT(chain, false, "the load: %s", json_dumps(chain->last.body, 0));
    chain_must(chain, &evd_command_adopt_stage, ADMIN, NULL);
    CHAIN_EXPECT(chain, !evd_uuid_is_nil(own_vote(chain, at)), "study %u lacks the adopted vote", at.study);
    return true;
}

bool step_claim(struct chain *chain, struct target at) {
    return chain_try(chain, &evd_command_claim_study, at.who, json_of("{}"));
}

bool step_release_claim(struct chain *chain, struct target at) {
    return (chain_expected(chain).stages[at.stage].claimed[at.who] >> at.study & 1) != 0 &&
           chain_try(chain, &evd_command_release_claim, ADMIN, json_of("{'reviewerId':%s}", ID(person(at.who))));
}

static void expect_reason(struct chain *chain, const struct expected *expected, struct target at) {
    const struct expected_stage *stage = &expected->stages[at.stage];
    study_set wanted = stage->open & stage->below_target, own = wanted & stage->worked_on[at.who], awaited = 0;
    /* While a slot is free, somebody else can replace a completed session that no longer counts. */
    if (at.stage == EXTRACTION) awaited = own & expected->awaited[at.who];
    study_set either = awaited & ~expected->incomplete[at.who];
    const char *reason = "poolEmpty", *given = string_in(chain->last.body, "reason");
    if ((own & ~awaited) != 0 || (either != 0 && strcmp(given, "needsOthers") == 0)) reason = "needsOthers";
    if ((wanted & ~own) != 0) reason = "allTaken";
    CHAIN_EXPECT(chain, strcmp(given, reason) == 0, "next says %s, not %s, in stage %u", given, reason, at.stage);
    bool has_own_work = json_is_true(json_object_get(chain->last.body, "ownWorkLeft"));
    CHAIN_EXPECT(chain, has_own_work ? awaited != 0 : awaited == either, "ownWorkLeft is %d", has_own_work);
}

/* It resumes a claim first. */
bool step_take_next(struct chain *chain, struct target at) {
    if (!chain_reviews(chain, at.who) || chain->stages[at.stage].is_completed) return false;
    const struct expected expected = chain_expected(chain);
    const struct expected_stage *stage = &expected.stages[at.stage];
    study_set vacant = stage->open & stage->has_slot & ~stage->worked_on[at.who];
    study_set usable = stage->claimed[at.who] & stage->below_target;
    const char *id = string_in(chain_must(chain, &evd_command_next_study, at.who, json_of("{}")), "study");
    study_set given = id == NULL ? 0 : 1U << chain_study_index(chain, id), allowed = usable != 0 ? usable : vacant;
    CHAIN_EXPECT(chain, (given & ~allowed) == 0 && (given != 0 || allowed == 0), "next gives %#x of %#x in stage %u",
                 given, allowed, at.stage);
    if (given == 0) expect_reason(chain, &expected, at);
    return true;
}
