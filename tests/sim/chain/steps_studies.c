/* Steps that add, merge, remove and mark studies. */
#include "steps.h"

bool step_merge(struct chain *chain, struct target at) {
    unsigned into = (at.study + 1 + below(chain, chain->study_count - 1)) % chain->study_count;
    study_set pair = 1U << into | 1U << at.study;
    const struct expected before = chain_expected(chain);
    if ((before.present & pair) != pair ||
        !chain_try(chain, &evd_command_merge_study, ADMIN, json_of("{'into':%s}", ID(chain->studies[into]))))
        return false;
    const struct expected after = chain_expected(chain);
    for (unsigned stage = 0; stage < PROFILES; stage++)
        if ((before.stages[stage].results[INCLUDED] & pair) != 0 &&
            (before.stages[stage].results[EXCLUDED] & pair) != 0)
            CHAIN_EXPECT(chain, after.stages[stage].results[CONFLICT] >> into & 1, "study %u is no conflict", into);
    return true;
}

bool step_split(struct chain *chain, struct target at) {
    study_set primaries = 0;
    for (unsigned i = 0; i < chain->study_count; i++)
        if (evd_uuids_contain(chain_study(chain, i)->aliases, chain->studies[at.study])) primaries |= 1U << i;
    if (!chain_try(chain, &evd_command_split_study, ADMIN, json_of("{}"))) return false;
    chain->was_split |= primaries;
    return true;
}

bool step_remove_study(struct chain *chain, struct target at) {
    (void)at;
    return chain_try(chain, &evd_command_remove_study, ADMIN, json_of("{'reason':'Retracted'}"));
}

bool step_restore_study(struct chain *chain, struct target at) {
    (void)at;
    return chain_try(chain, &evd_command_restore_study, ADMIN, json_of("{}"));
}

bool step_set_retrieval(struct chain *chain, struct target at) {
    static const char *const statuses[] = {"sought", "retrieved", "notRetrieved"};
    if (chain_study(chain, at.study)->removed != NULL) return false;
    const char *base =
        json_string_value(json_object_get(chain_must(chain, &evd_command_get_study, ADMIN, NULL), "retrieval"));
    json_t *body = json_pack("{s:s, s:s?}", "status", statuses[below(chain, 3)], "baseStatus", base);
    bool succeeded = chain_try(chain, &evd_command_set_retrieval, ADMIN, json_dumps(body, 0));
    json_decref(body);
    return succeeded;
}

/* Every other one by an import, which can be undone. */
bool step_add_study(struct chain *chain, struct target at) {
    unsigned study = chain->study_count;
    (void)at;
    if (study == MAX_STUDIES) return false;
    if (study % 2 == 0) {
        chain_must(chain, &evd_command_add_studies, ADMIN, json_of("{'studies':[{'title':'T%u'}]}", study));
    } else {
        struct asked *import = chain_request(chain, &evd_command_create_import, ADMIN, json_of("title\nT%u\n", study));
        asked_call(import)->media = EVD_MEDIA_CSV;
        ck_assert(chain_send(chain, import));
        chain->imports[study] = imports_id(&chain->last, "id");
    }
    const json_t *listed = json_object_get(chain_must(chain, &evd_command_list_studies, OBSERVER, NULL), "items");
    for (size_t i = 0; i < json_array_size(listed); i++) {
        evd_uuid id = imports_id(&(struct reply){.body = json_array_get(listed, i)}, "id");
        if (!evd_uuids_contain((struct evd_uuids){chain->studies, study}, id))
            chain->studies[chain->study_count++] = id;
    }
    ck_assert_uint_eq(chain->study_count, study + 1);
    return true;
}

/* A study that has a vote, a session or a draft stays. */
bool step_undo_import(struct chain *chain, struct target at) {
    study_set bit = 1U << at.study;
    chain->ids.operation = chain->imports[at.study];
    if (evd_uuid_is_nil(chain->ids.operation)) return false;
    const struct expected before = chain_expected(chain);
    if (!chain_try(chain, &evd_command_undo_import, ADMIN, NULL)) return false;
    chain->uncited |= bit;
    if ((before.present & bit) == 0 || chain_study(chain, at.study)->removed == NULL) return true;
    expect_set(chain, "the undone work", bit & (before.voted | before.started | by_anybody(before.drafted)), 0);
    chain->undone |= bit;
    return true;
}
