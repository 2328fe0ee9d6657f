/* The overview of each role, compared with the lists behind its buttons and with the oracle. */
#include "chain.h"

#include "evidenced/commands/plans.h"

struct viewer {
    unsigned who;
    bool reviews, reconciles, administers;
    const json_t *steps, *todo, *findings_of_work;
};

static const json_t *find(const json_t *items, const char *kind, evd_uuid stage) {
    for (size_t i = 0; i < json_array_size(items); i++) {
        const struct reply item = {.body = json_array_get(items, i)};
        if (strcmp(string_in(item.body, "kind"), kind) == 0 &&
            (evd_uuid_is_nil(stage) || evd_uuid_equal(imports_id(&item, "stageId"), stage)))
            return item.body;
    }
    return NULL;
}

static json_int_t waiting(const json_t *step, const char *kind, const char *whom) {
    return json_integer_value(json_object_get(find(json_object_get(step, "waiting"), kind, evd_uuid_nil()), whom));
}

static bool is_in_state(const json_t *step, const char *state) {
    return strcmp(string_in(step, "state"), state) == 0;
}

static void expect_numbers(struct chain *chain, const struct viewer *viewer, const json_t *step, const char *kind,
                           json_int_t all, json_int_t own) {
    if (chain->is_archived) own = 0;
    if (step == NULL || waiting(step, kind, "forYou") != own || waiting(step, kind, "forOthers") != all - own ||
        (own > 0 && !is_in_state(step, "yours")) || (all > 0 && is_in_state(step, "done")))
        CHAIN_EXPECT(chain, false, "the overview should give person %u %lld of %lld %s in %s", viewer->who, own, all,
                     kind, json_dumps(step == NULL ? viewer->steps : step, 0));
}

static void expect_work(struct chain *chain, const struct viewer *viewer, const json_t *step, const char *kind,
                        study_set all, study_set own) {
    expect_numbers(chain, viewer, step, kind, __builtin_popcount(all), __builtin_popcount(all & own));
}

/* Totals name no studies, so the number for nobody is exact only if no colleague has any of this work. */
static void expect_nobody(struct chain *chain, const json_t *step, const char *kind, study_set others,
                          study_set theirs) {
    const json_int_t found = waiting(step, kind, "forNobody"),
                     stuck = chain->is_archived ? 0 : __builtin_popcount(others & ~theirs);
    const bool is_team_read = chain->step < 190; /* each step leaves a former member, and the overview reads 200 */
    CHAIN_EXPECT(chain, found <= stuck && (theirs != 0 || !is_team_read || found == stuck),
                 "%lld %s should wait for nobody in %s", stuck, kind, json_dumps(step, 0));
}

static json_int_t todo_count(const struct viewer *viewer, const char *kind) {
    json_int_t count = 0;
    for (size_t i = 0; i < json_array_size(viewer->todo); i++) {
        const json_t *item = json_array_get(viewer->todo, i);
        if (strcmp(string_in(item, "kind"), kind) == 0) count += json_integer_value(json_object_get(item, "count"));
    }
    return count;
}

static study_set all_if(bool condition) {
    return condition ? ~0U : 0;
}

static const json_t *list(struct chain *chain, const struct evd_command *command, const struct viewer *viewer) {
    return json_object_get(chain_must(chain, command, viewer->who, NULL), "items");
}

/* Those that `next` passes over for this person, whoever has a claim. */
static study_set closed_to(const struct chain *chain, const struct expected *expected, unsigned at, unsigned who) {
    study_set closed = expected->stages[at].worked_on[who];
    for (unsigned i = 0; at == EXTRACTION && i < chain->study_count; i++) {
        unsigned sessions = 0;
        for (unsigned other = 0; other < MEMBERS; other++)
            sessions +=
                (expected->incomplete[other] | expected->completed[other] | expected->discounted[other]) >> i & 1;
        if (sessions >= (chain->cap == 0 ? chain->target : chain->cap)) closed |= 1U << i;
    }
    return closed;
}

static void check_screening(struct chain *chain, const struct expected *expected, const struct viewer *viewer,
                            unsigned at) {
    const struct expected_stage *stage = &expected->stages[at];
    const json_t *step = find(viewer->steps, "screening", chain->stages[at].id);
    const study_set active = all_if(!chain->stages[at].is_completed), votes = stage->open & stage->below_target;
    const study_set own = viewer->reviews && !chain->is_archived ? ~closed_to(chain, expected, at, viewer->who) : 0;
    chain_select(chain, at, 0);
    study_set conflicts =
        viewer->reconciles ? studies_in(chain, list(chain, &evd_command_list_conflicts, viewer), "studyId", NULL) : 0;
    /* The adopted stage opens every study. */
    if (at == ABSTRACTS && !evd_uuid_is_nil(chain->external_stage)) conflicts &= stage->open;
    const study_set visible = all_if(viewer->reconciles) | (own & active);
    expect_work(chain, viewer, step, "votes", votes & active & visible, own);
    study_set theirs = 0;
    for (unsigned who = 0; who < MEMBERS; who++)
        if (who != viewer->who && chain_reviews(chain, who)) theirs |= ~closed_to(chain, expected, at, who) & votes;
    expect_nobody(chain, step, "votes", votes & active & visible & ~own, theirs);
    const json_t *definition =
        json_object_get(chain_must(chain, &evd_command_get_profile, OBSERVER, NULL), "definition");
    study_set may_settle = all_if(json_is_true(json_object_get(json_object_get(definition, "agreement"), "consensus")));
    for (unsigned i = 0; i < chain->study_count; i++)
        if ((conflicts >> i & 1) != 0 &&
            !evd_screening_took_part(evd_screening_find(chain_study(chain, i), chain->stages[at].profile),
                                     person(viewer->who)))
            may_settle |= 1U << i;
    expect_work(chain, viewer, step, "conflicts", conflicts & active, may_settle);
    expect_work(chain, viewer, step, "frozen", (votes | conflicts) & ~active & visible, all_if(viewer->administers));
    if (viewer->reconciles) expect_count(chain, step, "total", stage->open | conflicts);
    CHAIN_EXPECT(chain,
                 !is_in_state(step, "done") || (viewer->reconciles && ((stage->open & ~stage->done) | conflicts) == 0),
                 "screening %u looks done to person %u", at, viewer->who);
}

static void check_full_texts(struct chain *chain, const struct expected *expected, const struct viewer *viewer) {
    const struct expected_stage *stage = &expected->stages[FULL_TEXT];
    const json_t *items = list(chain, &evd_command_list_missing_full_texts, viewer);
    study_set missing = studies_in(chain, items, "id", NULL);
    /* The list goes by files. A status that somebody has set overrides that. */
    for (unsigned i = 0; i < chain->study_count; i++) {
        if ((stage->counted >> i & 1) == 0) continue;
        if (chain_study(chain, i)->retrieval.value == EVD_RETRIEVAL_RETRIEVED) missing &= ~(1U << i);
        if (chain_study(chain, i)->retrieval.value == EVD_RETRIEVAL_SOUGHT) missing |= 1U << i;
    }
    if (viewer->reconciles)
        missing &= (stage->open & ~stage->done) | stage->results[CONFLICT];
    else if (waiting(find(viewer->steps, "screening", chain->stages[FULL_TEXT].id), "votes", "forYou") == 0)
        missing = 0;
    const json_t *step = find(viewer->steps, "fullTexts", chain->stages[FULL_TEXT].id);
    expect_work(chain, viewer, step, "fullTexts", missing & stage->counted,
                all_if(viewer->reviews || viewer->administers));
    const json_int_t not_retrieved = json_integer_value(json_object_get(step, "notRetrieved"));
    const study_set lost = expected->present & expected->stages[ABSTRACTS].results[INCLUDED] & expected->not_retrieved;
    CHAIN_EXPECT(chain, not_retrieved == __builtin_popcount(lost), "the overview has %lld not retrieved, not %#x",
                 not_retrieved, lost);
}

static void check_form(struct chain *chain, const struct expected *expected, const struct viewer *viewer) {
    const struct expected_stage *stage = &expected->stages[EXTRACTION];
    const evd_uuid id = chain->stages[EXTRACTION].id;
    /* The spare stage opens every study. */
    const study_set own_studies = evd_uuid_is_nil(chain->spare_stage) ? stage->counted : stage->open;
    const study_set active = own_studies & all_if(!chain->stages[EXTRACTION].is_completed);
    const study_set below = stage->open & ~expected->ready, incomplete = by_anybody(expected->incomplete);
    study_set unfinished = 0, may_begin = 0;
    chain_select(chain, EXTRACTION, 0);
    if (viewer->reviews && !chain->is_archived) {
        unfinished = studies_in(chain, list(chain, &evd_command_list_work, viewer), "studyId", NULL) &
                     (expected->incomplete[viewer->who] | (expected->discounted[viewer->who] & below));
        may_begin = below & ~closed_to(chain, expected, EXTRACTION, viewer->who);
    }
    const json_t *step = find(viewer->steps, "extraction", id);
    expect_work(chain, viewer, step, "unfinished", active & unfinished, unfinished);
    expect_work(chain, viewer, step, "additions", active & by_anybody(expected->owed),
                viewer->reviews ? expected->owed[viewer->who] : 0);
    expect_work(chain, viewer, step, "forms", active & (below | incomplete) & ~unfinished, may_begin);
    study_set could_extract = 0, owed = 0;
    for (unsigned who = 0; who < MEMBERS; who++) {
        if (who == viewer->who || !chain_reviews(chain, who)) continue;
        const study_set begun = expected->incomplete[who] | (expected->discounted[who] & below);
        could_extract |= active & (begun | (below & ~closed_to(chain, expected, EXTRACTION, who)));
        owed |= active & (begun | expected->owed[who]);
    }
    expect_nobody(chain, step, "forms", active & (below | incomplete) & ~unfinished & ~may_begin, could_extract);
    expect_nobody(chain, step, "additions",
                  active & by_anybody(expected->owed) & ~(viewer->reviews ? expected->owed[viewer->who] : 0), owed);
    expect_count(chain, step, "done",
                 own_studies & expected->ready & ~incomplete & (stage->open | by_anybody(expected->owed)));
    step = find(viewer->steps, "comparison", id);
    CHAIN_EXPECT(chain, (step != NULL) == viewer->reconciles, "person %u and the comparison", viewer->who);
    if (step == NULL) return;
    const study_set tasks = studies_in(chain, list(chain, &evd_command_list_tasks, viewer), "studyId", NULL);
    const study_set queries = studies_in(chain, list(chain, &evd_command_list_queries, viewer), "studyId", NULL);
    bool has_consensus =
        json_is_true(json_object_get(chain_must(chain, &evd_command_get_form, OBSERVER, NULL), "consensus"));
    const study_set extracted = viewer->reviews ? stage->worked_on[viewer->who] : 0;
    const study_set may_compare = ~extracted | (all_if(has_consensus) & ~incomplete);
    expect_work(chain, viewer, step, "comparisons", active & tasks, may_compare);
    expect_work(chain, viewer, step, "queries", active & queries & ~tasks, queries);
    if (is_in_state(step, "done"))
        expect_set(chain, "a finished comparison's doubts",
                   stage->open & (~expected->gold | expected->outdated | expected->queried), 0);
}

static void check_project(struct chain *chain, const struct viewer *viewer) {
    const json_t *duplicates = find(viewer->steps, "duplicates", evd_uuid_nil()),
                 *checks = find(viewer->steps, "checks", evd_uuid_nil());
    CHAIN_EXPECT(chain, (duplicates != NULL) == viewer->administers && (checks != NULL) == viewer->reconciles,
                 "person %u has other steps than their roles", viewer->who);
    if (duplicates != NULL) {
        json_int_t pairs = (json_int_t)json_array_size(list(chain, &evd_command_list_duplicates, viewer));
        expect_numbers(chain, viewer, duplicates, "pairs", pairs, pairs);
    }
    if (checks == NULL || is_in_state(checks, "later")) return;
    struct streamed file =
        chain_download(chain, chain_request(chain, &evd_command_export_checks, viewer->who, NULL), NULL);
    json_t *findings = json_loadb(file.bytes, file.size_bytes, 0, NULL);
    json_int_t open = json_integer_value(json_object_get(findings, "open"));
    expect_numbers(chain, viewer, checks, "findings", open, open);
    json_int_t problems = 0;
    for (size_t i = 0; i < json_array_size(json_object_get(findings, "findings")); i++) {
        const json_t *finding = json_array_get(json_object_get(findings, "findings"), i);
        bool is_problem = json_object_get(finding, "accepted") == NULL;
        for (size_t at = 0; at < json_array_size(viewer->findings_of_work); at++)
            is_problem &= !json_equal(json_array_get(viewer->findings_of_work, at), json_object_get(finding, "kind"));
        problems += is_problem;
    }
    CHAIN_EXPECT(chain, chain->is_archived || todo_count(viewer, "findings") == problems,
                 "the checks have %lld problems, and the to-do list has not", problems);
    json_decref(findings);
    streamed_done(&file);
}

/* The steps agree with the oracle. Without a stage that shares their work, the list and its badges have the same. */
static void check_todo(struct chain *chain, const struct viewer *viewer) {
    static const char *const kinds[] = {"votes", "conflicts", "fullTexts", "additions", "comparisons", "queries", NULL};
    if (!evd_uuid_is_nil(chain->spare_stage) || !evd_uuid_is_nil(chain->external_stage)) return;
    for (const char *const *kind = kinds; *kind != NULL; kind++) {
        json_int_t own = 0;
        for (size_t i = 0; i < json_array_size(viewer->steps); i++)
            own += waiting(json_array_get(viewer->steps, i), *kind, "forYou");
        CHAIN_EXPECT(chain, todo_count(viewer, *kind) == own, "the to-do list of person %u lacks her %lld %s",
                     viewer->who, own, *kind);
    }
}

void chain_check_overview(struct chain *chain, const struct expected *expected) {
    /* Otherwise the studies are mostly counted afresh, which would hide a change that writes no pending entry. */
    if (chain->seed % 2 == 1 && !chain->is_archived) chain_run_job(chain, &evd_job_fold_statistics);
    unsigned who = chain->step % (MEMBERS + 1);
    if (who != ADMIN && who != OBSERVER && !chain_reviews(chain, who)) return;
    ck_assert(chain_send(
        chain, chain_with(chain, chain_request(chain, &evd_command_get_overview, who, NULL), "complete", "true")));
    json_t *overview = json_incref(chain->last.body);
    const struct viewer viewer = {.who = who,
                                  .reviews = who != OBSERVER && chain_reviews(chain, who),
                                  .reconciles = who <= RECONCILER || who == OBSERVER,
                                  .administers = who == ADMIN || who == OBSERVER,
                                  .steps = json_object_get(overview, "steps"),
                                  .todo = json_object_get(overview, "todo"),
                                  .findings_of_work = json_object_get(overview, "findingsOfWork")};
    ck_assert(json_is_true(json_object_get(overview, "complete")));
    for (unsigned at = 0; at < PROFILES; at++)
        check_screening(chain, expected, &viewer, at);
    check_full_texts(chain, expected, &viewer);
    check_form(chain, expected, &viewer);
    check_project(chain, &viewer);
    check_todo(chain, &viewer);
    json_decref(overview);
}
