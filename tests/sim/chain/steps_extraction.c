/* Steps on the form: sessions, drafts, gold and queries. */
#include "steps.h"

#define ANSWER "{'question':'q','value':'o%u','baseRevision':null}"

static const struct evd_form_session *session_of(struct chain *chain, struct target at) {
    chain->ids.investigator = person(at.who);
    return chain_session(chain, chain_study(chain, at.study), at.who);
}

static evd_uuid version_of(const struct evd_form_session *session) {
    return session == NULL ? evd_uuid_nil() : session->current_version;
}

static const char *draft_base(struct chain *chain, const struct evd_form_session *session) {
    const struct evd_session_draft *draft = chain_draft(chain, session);
    if (draft == NULL) return "null";
    return evd_text_print(&chain->arena, "{\"etag\":%lld,\"holder\":%s,\"writeSeq\":%lld}", (long long)draft->etag,
                          ID(draft->holder), (long long)draft->write_seq)
        .bytes;
}

bool step_extract(struct chain *chain, struct target at) {
    const struct evd_form_session *session = session_of(chain, at);
    const struct evd_command *command = below(chain, 4) == 0 ? &evd_command_save : &evd_command_complete;
    if (evd_uuid_is_nil(version_of(session)))
        return chain_try(chain, command, at.who,
                         json_of("{'stage':%s,'formVersion':%u,'baseVersion':null,'draft':%s,'answers':[" ANSWER "]}",
                                 ID(chain->ids.stage), chain->stages[EXTRACTION].published, draft_base(chain, session),
                                 chain->option));
    return chain_try(chain, command, at.who,
                     json_of("{'stage':%s,'formVersion':%lld,'baseVersion':%s,'draft':%s,'answers':[]}",
                             ID(chain->ids.stage), (long long)session->pinned_form_version, ID(version_of(session)),
                             draft_base(chain, session)));
}

bool step_answer_additions(struct chain *chain, struct target at) {
    const struct evd_form_session *session = session_of(chain, at);
    return (chain_expected(chain).owed[at.who] >> at.study & 1) != 0 &&
           chain_try(chain, &evd_command_complete, at.who,
                     json_of("{'stage':%s,'formVersion':%u,'baseVersion':%s,'draft':%s,'answers':[]}",
                             ID(chain->ids.stage), chain->stages[EXTRACTION].published, ID(version_of(session)),
                             draft_base(chain, session)));
}

bool step_upgrade_session(struct chain *chain, struct target at) {
    const struct evd_form_session *session = session_of(chain, at);
    return !evd_uuid_is_nil(version_of(session)) &&
           chain_try(chain, &evd_command_upgrade, at.who,
                     json_of("{'stage':%s,'formVersion':%u,'baseVersion':%s,'draft':%s}", ID(chain->ids.stage),
                             chain->stages[EXTRACTION].published, ID(version_of(session)), draft_base(chain, session)));
}

bool step_withdraw_session(struct chain *chain, struct target at) {
    const struct evd_form_session *session = session_of(chain, at);
    if (evd_uuid_is_nil(version_of(session))) return false;
    return chain_try(chain, &evd_command_release_place, ADMIN, json_of("{'baseVersion':%s}", ID(version_of(session))));
}

/* Of a first version. Each reviewer has one tab. */
bool step_type_draft(struct chain *chain, struct target at) {
    if (session_of(chain, at) != NULL) return false;
    struct asked *put = chain_request(
        chain, &evd_command_put_draft, at.who,
        json_of("{'stage':%s,'formVersion':%u,'baseVersion':null,'holder':%s,'writeSeq':1,"
                "'content':{'answers':[" ANSWER "]}}",
                ID(chain->ids.stage), chain->stages[EXTRACTION].published, ID(command_id(at.who)), chain->option));
    asked_call(put)->command_id = evd_uuid_nil();
    asked_call(put)->conditions.if_none_match = EVD_TEXT("*");
    return chain_send(chain, put);
}

bool step_discard_draft(struct chain *chain, struct target at) {
    const struct evd_session_draft *draft = chain_draft(chain, session_of(chain, at));
    if (draft == NULL) return false;
    if (chain->has_left[at.who]) return chain_try(chain, &evd_command_discard_abandoned_draft, ADMIN, NULL);
    return chain_try(chain, &evd_command_discard_draft, at.who,
                     json_of("{'holder':%s,'etag':%lld}", ID(command_id(at.who)), (long long)draft->etag));
}

/* A query ends when the value that it questions leaves the gold. */
static void note_publication(struct chain *chain, unsigned study, bool is_retraction) {
    study_set bit = 1U << study;
    if (is_retraction || (chain->has_old_option & bit) != 0) chain->queries[study] = evd_uuid_nil();
    chain->has_old_option &= ~bit;
    chain->has_accepted_query &= ~bit;
    chain->has_newer_resolution &= ~bit;
    chain->reconciled_additions[study] = chain_expected(chain).left_to_reconciler[study];
}

static bool write_resolution(struct chain *chain, const struct evd_command *command) {
    if (!chain_try(chain, &evd_command_start_task, ADMIN, NULL)) return false;
    const json_t *comparison = chain_must(chain, &evd_command_get_comparison, ADMIN, NULL);
    const json_t *task = json_object_get(comparison, "task");
    json_t *body =
        json_pack("{s:O, s:O, s:O?, s:O?, s:b, s:{s:[]}}", "generation", json_object_get(task, "generation"),
                  "inputEtag", json_object_get(comparison, "inputEtag"), "baseGold", json_object_get(task, "goldId"),
                  "baseVersion", json_object_get(task, "versionId"), "completeAnyway", 1, "resolution", "answers");
    chain_must(chain, command, ADMIN, json_dumps(body, 0));
    json_decref(body);
    return true;
}

bool step_reconcile(struct chain *chain, struct target at) {
    if (!write_resolution(chain, &evd_command_complete_reconciliation)) return false;
    note_publication(chain, at.study, false);
    /* A correction beside additions that are under way may lack a newcomer's version, and then settles nothing. */
    chain->has_newer_resolution |= 1U << at.study & chain_expected(chain).outdated;
    return true;
}

bool step_save_resolution(struct chain *chain, struct target at) {
    if (!write_resolution(chain, &evd_command_save_reconciliation)) return false;
    long long generation = evd_summary_of(chain_study(chain, at.study))->tasks.items[0].generation;
    chain_must(chain, &evd_command_release_task, ADMIN, json_of("{'generation':%lld}", generation));
    chain->has_newer_resolution |= 1U << at.study;
    return true;
}

bool step_retract_gold(struct chain *chain, struct target at) {
    const struct evd_canonical_summary *summary = evd_summary_of(chain_study(chain, at.study));
    if (summary->tasks.count == 0 || evd_uuid_is_nil(summary->tasks.items[0].gold) ||
        !chain_try(chain, &evd_command_retract_gold, ADMIN,
                   json_of("{'baseGold':%s,'reason':'Wrong paper'}", ID(summary->tasks.items[0].gold))))
        return false;
    note_publication(chain, at.study, true);
    return true;
}

/* Only of a member who has left, and who so cannot be the administrator who reconciles. */
bool step_withdraw_work(struct chain *chain, struct target at) {
    chain->ids.investigator = person(at.who);
    return chain->has_left[at.who] &&
           chain_try(chain, &evd_command_withdraw_member_work, ADMIN, json_of("{'reason':'Second account'}"));
}

bool step_raise_query(struct chain *chain, struct target at) {
    if (!evd_uuid_is_nil(chain->queries[at.study]) || !chain_try(chain, &evd_command_get_gold, at.who, NULL))
        return false;
    const struct reply answer = {.body = json_array_get(json_object_get(chain->last.body, "answers"), 0)};
    if (!chain_try(chain, &evd_command_raise_query, at.who,
                   json_of("{'revision':%s,'message':'Sure?'}", ID(imports_id(&answer, "revision")))))
        return false;
    chain->queries[at.study] = imports_id(&(struct reply){.body = json_object_get(chain->last.body, "query")}, "id");
    return true;
}

bool step_resolve_query(struct chain *chain, struct target at) {
    chain->ids.concern = chain->queries[at.study];
    if (evd_uuid_is_nil(chain->ids.concern) || !chain_try(chain, &evd_command_claim_query, ADMIN, json_of("{}")))
        return false;
    long long generation = number_of(&(struct reply){.body = json_object_get(chain->last.body, "query")}, "generation");
    bool accepts = below(chain, 2) == 0;
    chain_must(chain, &evd_command_resolve_query, ADMIN,
               json_of("{'generation':%lld,'accept':%s,'reply':'Checked'}", generation, accepts ? "true" : "false"));
    chain->queries[at.study] = evd_uuid_nil();
    if (accepts) chain->has_accepted_query |= 1U << at.study;
    return true;
}
