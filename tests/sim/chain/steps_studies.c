/* Steps that add, merge, link, remove and mark studies, and attach their files. */
#include "steps.h"

/* Is it a main report, or linked to one? */
static bool has_links(const struct chain *chain, unsigned study) {
    for (unsigned i = 0; i < chain->study_count; i++)
        if ((chain->linked >> i & 1) != 0 && (i == study || chain->main_report[i] == study)) return true;
    return false;
}

static unsigned another_study(struct chain *chain, unsigned study) {
    return (study + 1 + below(chain, chain->study_count - 1)) % chain->study_count;
}

bool step_merge(struct chain *chain, struct target at) {
    unsigned into = another_study(chain, at.study);
    study_set pair = 1U << into | 1U << at.study;
    const struct expected before = chain_expected(chain);
    if ((before.present & pair) != pair ||
        !chain_try(chain, &evd_command_merge_study, ADMIN, json_of("{'into':%s}", ID(chain->studies[into]))))
        return false;
    CHAIN_EXPECT(chain, !has_links(chain, at.study), "study %u has links", at.study);
    for (struct chain_stage *stage = chain->stages; stage < chain->stages + PROFILES; stage++)
        if ((stage->had_vote & pair) != 0) stage->had_vote |= 1U << into;
    const struct expected after = chain_expected(chain);
    for (unsigned stage = 0; stage < PROFILES && chain->release == NULL; stage++) /* 0.2.0 kept one outcome */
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
    if (!chain_try(chain, &evd_command_remove_study, ADMIN, json_of("{'reason':'Retracted'}"))) return false;
    CHAIN_EXPECT(chain, !has_links(chain, at.study), "study %u has links", at.study);
    return true;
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
    if (succeeded) chain->fetched &= ~chain_family(chain, at.study);
    return succeeded;
}

/* The reports of a main report follow it. Linking it to one of them swaps the two. */
bool step_link_report(struct chain *chain, struct target at) {
    unsigned main = another_study(chain, at.study), above = chain_main_report(chain, main);
    study_set pair = 1U << main | 1U << at.study;
    bool is_allowed = (chain_expected(chain).present & pair) == pair && (chain->linked >> at.study & 1) == 0 &&
                      (above == main || above == at.study);
    const struct expected before = chain_expected(chain);
    study_set finished = before.stages[EXTRACTION].counted & (by_anybody(before.completed) | before.gold);
    if (chain->stages[EXTRACTION].is_completed && chain->release == NULL && (finished >> at.study & 1) != 0)
        is_allowed = false;
    bool succeeded = chain_try(chain, &evd_command_link_report, ADMIN,
                               json_of("{'mainReportId':%s%s}", ID(chain->studies[main]),
                                       chain->release == NULL ? ",'keepFinalAnswers':false" : ""));
    CHAIN_EXPECT(chain, succeeded == is_allowed, "linking study %u to %u gives %d", at.study, main, succeeded);
    if (!succeeded) return false;
    for (unsigned i = 0; i < chain->study_count; i++)
        if (chain_main_report(chain, i) == at.study) chain->main_report[i] = main;
    chain->linked = (chain->linked | pair) & ~(1U << main);
    chain->was_linked |= 1U << at.study;
    return true;
}

bool step_unlink_report(struct chain *chain, struct target at) {
    if ((chain->linked >> at.study & 1) == 0) return false;
    chain_must(chain, &evd_command_unlink_report, ADMIN,
               json_of("{'mainReportId':%s}", ID(chain->studies[chain->main_report[at.study]])));
    chain->linked &= ~(1U << at.study);
    return true;
}

/* Every other study has the same bytes, which are stored once. */
bool step_attach_file(struct chain *chain, struct target at) {
    unsigned kind = below(chain, 4) == 0 ? SUPPLEMENT : REPORT;
    if (!chain_reviews(chain, at.who)) return false;
    struct asked *upload =
        chain_request(chain, &evd_command_upload_file, at.who, json_of("%%PDF-1.4 %u %u", kind, at.study % 2));
    if (!chain_send(chain, chain_with(chain, upload, "kind", kind == REPORT ? "report" : "supplement"))) return false;
    chain->file_ids[kind][at.study] = imports_id(&chain->last, "id");
    chain->files[kind] |= 1U << at.study;
    if (kind == REPORT) chain->fetched |= 1U << at.study;
    return true;
}

/* The study stays retrieved. */
bool step_delete_file(struct chain *chain, struct target at) {
    unsigned kind = below(chain, FILE_KINDS);
    if ((chain->files[kind] >> at.study & 1) == 0) return false;
    chain->ids.file = chain->file_ids[kind][at.study];
    chain_must(chain, &evd_command_delete_file, ADMIN, NULL);
    chain->files[kind] &= ~(1U << at.study);
    return true;
}

/* Every other one by an import, which can be undone. */
bool step_add_study(struct chain *chain, struct target at) {
    unsigned study = chain->study_count;
    (void)at;
    if (study == MAX_STUDIES) return false;
    evd_test_clock_advance(&chain->house.clock, 1); /* a closure tells imports apart by their time */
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

/* A study that has a vote, a session, a draft, a file or a link stays. */
bool step_undo_import(struct chain *chain, struct target at) {
    study_set bit = 1U << at.study;
    chain->ids.operation = chain->imports[at.study];
    if (evd_uuid_is_nil(chain->ids.operation)) return false;
    const struct expected before = chain_expected(chain);
    if (!chain_try(chain, &evd_command_undo_import, ADMIN, NULL)) return false;
    chain->uncited |= bit;
    if ((before.present & bit) == 0 || chain_study(chain, at.study)->removed == NULL) return true;
    study_set kept = before.voted | before.started | by_anybody(before.drafted) | chain->files[REPORT] |
                     chain->files[SUPPLEMENT] | chain->was_linked;
    CHAIN_EXPECT(chain, (kept & bit) == 0 && !has_links(chain, at.study), "the work on study %u is undone", at.study);
    chain->undone |= bit;
    return true;
}
