/* What each reader says about the studies, compared with the oracle. */
#include "chain.h"

#include "evidenced/base/array.h"

enum { FIRST_PROBE = 100 };

void expect_set(struct chain *chain, const char *reader, study_set found, study_set expected) {
    CHAIN_EXPECT(chain, found == expected, "%s has the studies %#x, not %#x", reader, found, expected);
}

void expect_count(struct chain *chain, const json_t *object, const char *member, study_set expected) {
    const json_t *found = json_object_get(object, member);
    if (!json_is_integer(found) || json_integer_value(found) != __builtin_popcount(expected))
        CHAIN_EXPECT(chain, false, "%s should count the studies %#x in %s", member, expected, json_dumps(object, 0));
}

/* The member may be left out when it is zero. */
void expect_optional_count(struct chain *chain, const json_t *object, const char *member, study_set expected) {
    if (expected != 0 || json_object_get(object, member) != NULL) expect_count(chain, object, member, expected);
}

study_set studies_in(struct chain *chain, const json_t *items, const char *id_member, const char *kind) {
    study_set found = 0;
    ck_assert(json_is_array(items));
    for (size_t i = 0; i < json_array_size(items); i++) {
        const json_t *item = json_array_get(items, i);
        if (kind == NULL || strcmp(string_in(item, "kind"), kind) == 0)
            found |= 1U << chain_study_index(chain, string_in(item, id_member));
    }
    return found;
}

static study_set listed(struct chain *chain, const struct evd_command *command, unsigned who, const char *id_member) {
    return studies_in(chain, json_object_get(chain_must(chain, command, who, NULL), "items"), id_member, NULL);
}

/* A reviewer who has done nothing yet skips every study that is offered. */
static study_set offered(struct chain *chain, unsigned stage, unsigned probe) {
    study_set found = 0;
    for (;;) {
        const char *id = string_in(chain_must(chain, &evd_command_next_study, probe, json_of("{}")), "study");
        if (id == NULL) return found;
        unsigned study = chain_study_index(chain, id);
        CHAIN_EXPECT(chain, (found >> study & 1) == 0, "next offers study %u again", study);
        found |= 1U << study;
        chain_select(chain, stage, study);
        chain_must(chain, &evd_command_skip_study, probe, json_of("{}"));
    }
}

static void check_progress(struct chain *chain, const struct expected *expected, unsigned at) {
    static const char *const names[RESULTS] = {"untouched", "pending", "conflict", "included", "excluded"};
    const struct expected_stage *stage = &expected->stages[at];
    const json_t *progress = chain_must(chain, &evd_command_get_progress, OBSERVER, NULL);
    expect_count(chain, progress, "studies", stage->counted);
    expect_optional_count(chain, progress, "setAside", stage->set_aside);
    if (at == EXTRACTION) {
        const json_t *states = json_object_get(progress, "extraction");
        expect_count(chain, states, "untouched", stage->counted & ~expected->started);
        expect_count(chain, states, "inProgress", stage->counted & expected->started & ~expected->ready);
        expect_count(chain, states, "ready", stage->counted & expected->ready);
        return;
    }
    for (unsigned result = 0; result < RESULTS; result++)
        expect_count(chain, json_object_get(progress, "screening"), names[result],
                     stage->counted & stage->results[result]);
}

static void check_next(struct chain *chain, const struct expected *expected, unsigned at, unsigned probe) {
    static const char *const readers[STAGES] = {"next for abstracts", "next for full text", "next for extraction"};
    const struct expected_stage *stage = &expected->stages[at];
    bool is_completed = chain->stages[at].is_completed;
    expect_set(chain, readers[at], offered(chain, at, probe), is_completed ? 0 : stage->open & stage->has_slot);
    const char *reason = "poolEmpty", *given = string_in(chain->last.body, "reason");
    if ((stage->open & stage->below_target) != 0) reason = "allTaken";
    if ((stage->open & stage->has_slot) != 0) reason = "onlySkipped";
    if (is_completed) reason = "stageCompleted";
    CHAIN_EXPECT(chain, strcmp(given, reason) == 0, "%s says %s, not %s", readers[at], given, reason);
}

static void check_states(struct chain *chain, const struct expected *expected, unsigned at) {
    static const char *const names[] = {"untouched", "inProgress", "ready"};
    const struct expected_stage *stage = &expected->stages[at];
    const study_set states[] = {stage->open & ~stage->begun, stage->counted & stage->begun & ~stage->done,
                                stage->counted & stage->done};
    for (size_t i = 0; i < EVD_COUNT_OF(states); i++) {
        struct asked *asked = chain_request(chain, &evd_command_list_studies, OBSERVER, NULL);
        asked_call(asked)->page.stage = chain->stages[at].id;
        asked_call(asked)->page.state = evd_text_from(names[i]);
        ck_assert(chain_send(chain, asked));
        expect_set(chain, names[i], studies_in(chain, json_object_get(chain->last.body, "items"), "id", NULL),
                   states[i]);
    }
}

/* One notice is due for each completion: the clock does not reach another day. */
static void expect_notice(struct chain *chain, struct chain_stage *stage) {
    notices_deliver(&chain->house);
    struct asked *inbox = chain_request(chain, &evd_command_list_inbox, OBSERVER, NULL);
    asked_call(inbox)->page.limit = EVD_LIMIT_PAGE;
    ck_assert(chain_send(chain, inbox));
    const json_t *notices = json_object_get(chain->last.body, "items");
    unsigned count = 0;
    for (size_t i = 0; i < json_array_size(notices); i++) {
        const struct reply notice = {.body = json_array_get(notices, i)};
        count += json_is_true(json_object_get(notice.body, "arrivals")) &&
                 evd_uuid_equal(imports_id(&notice, "subjectId"), stage->id);
    }
    CHAIN_EXPECT(chain, count == stage->notices + 1, "%u notices of arrivals, after %u", count, stage->notices);
    stage->notices = count;
    stage->was_notified = true;
}

study_set chain_note_arrivals(struct chain_stage *stage, study_set counted) {
    study_set entered = counted & ~stage->counted;
    stage->counted = counted;
    stage->stayed = stage->is_completed ? stage->stayed & counted : counted;
    return entered;
}

static void check_arrivals(struct chain *chain, const json_t *readiness, unsigned at, study_set counted,
                           study_set with_work) {
    struct chain_stage *stage = &chain->stages[at];
    study_set entered = chain_note_arrivals(stage, counted);
    stage->was_notified &= stage->is_completed;
    expect_count(chain, readiness, "arrivals", counted & ~stage->stayed & with_work);
    if (stage->is_completed && !stage->was_notified && (entered & with_work) != 0) expect_notice(chain, stage);
}

static void check_readiness(struct chain *chain, const struct expected *expected, unsigned at) {
    const struct expected_stage *stage = &expected->stages[at];
    const json_t *readiness = chain_must(chain, &evd_command_get_readiness, OBSERVER, NULL);
    const json_t *blockers = json_object_get(readiness, "blockers");
    study_set in_form = at == EXTRACTION ? stage->counted : 0;
    expect_count(chain, readiness, "belowTarget", stage->open & stage->below_target);
    expect_count(chain, readiness, "unopened", stage->counted & ~stage->open & stage->below_target);
    expect_set(chain, "blocking conflicts", studies_in(chain, blockers, "studyId", "conflict"),
               stage->counted & stage->results[CONFLICT]);
    expect_set(chain, "blocking sessions",
               studies_in(chain, blockers, "studyId", "incomplete") |
                   studies_in(chain, blockers, "studyId", "needsUpdating"),
               in_form & by_anybody(expected->unfinished));
    expect_set(chain, "blocking drafts", studies_in(chain, blockers, "studyId", "draft"),
               in_form & by_anybody(expected->drafted));
    /* Additions that were upgraded to, and not completed at once, reopen the task. Those that are owed block anyway. */
    expect_set(chain, "blocking tasks",
               studies_in(chain, blockers, "studyId", "reconciliation") & (~expected->ahead | expected->blocking_task),
               in_form & expected->blocking_task);
    expect_set(chain, "blocking claims", studies_in(chain, blockers, "studyId", "claim"), by_anybody(stage->claimed));
    expect_set(chain, "dormant blockers", studies_in(chain, blockers, "studyId", NULL) & ~stage->counted, 0);
    check_arrivals(chain, readiness, at, stage->counted,
                   stage->below_target | stage->results[CONFLICT] | (in_form & expected->blocking_task));
}

static void check_stages(struct chain *chain, const struct expected *expected) {
    unsigned probe = FIRST_PROBE + chain->step;
    chain_set_roles(chain, OBSERVER, probe, "'reviewer'");
    for (unsigned at = 0; at < STAGES; at++) {
        const struct expected_stage *stage = &expected->stages[at];
        chain_select(chain, at, 0);
        if (!chain->is_archived) check_next(chain, expected, at, probe);
        check_progress(chain, expected, at);
        check_readiness(chain, expected, at);
        if (at == chain->step % STAGES) check_states(chain, expected, at);
        if (at < PROFILES)
            expect_set(chain, "the conflict list", listed(chain, &evd_command_list_conflicts, OBSERVER, "studyId"),
                       stage->counted & stage->results[CONFLICT]);
    }
    /* Otherwise there would always be somebody who can do the work. */
    chain_must(chain, &evd_command_set_member, OBSERVER,
               json_of("{'investigatorId':%s,'roles':[]}", chain_json_id(chain, person(probe))));
}

/* A reviewer sees no outcome. One who also reconciles or administers sees those that are not pending, or have her vote.
 */
static void check_study_list(struct chain *chain, const struct expected *expected, unsigned who) {
    expect_set(chain, "the study list", listed(chain, &evd_command_list_studies, who, "id"), expected->present);
    const json_t *studies = json_object_get(chain->last.body, "items");
    study_set shown[PROFILES] = {0};
    for (size_t i = 0; i < json_array_size(studies); i++) {
        const json_t *study = json_array_get(studies, i), *entries = json_object_get(study, "screening");
        for (size_t entry = 0; entry < json_array_size(entries); entry++) {
            const struct reply screening = {.body = json_array_get(entries, entry)};
            unsigned at = evd_uuid_equal(imports_id(&screening, "profileId"), chain->stages[ABSTRACTS].profile)
                              ? ABSTRACTS
                              : FULL_TEXT;
            if (json_is_object(json_object_get(screening.body, "outcome")))
                shown[at] |= 1U << chain_study_index(chain, string_in(study, "id"));
        }
    }
    for (unsigned at = 0; at < PROFILES; at++) {
        study_set decided = expected->present & (expected->stages[at].done | expected->stages[at].results[CONFLICT]);
        study_set voted = expected->present & expected->stages[at].handed_in[who];
        expect_set(chain, "the visible outcomes", shown[at], who <= RECONCILER ? decided | voted : 0);
    }
}

/* The items that claim a conflict copy, each of which must be stored. A refused autosave leaves one. */
static study_set with_conflict_copy(struct chain *chain, const json_t *work, unsigned who) {
    study_set found = 0;
    for (size_t i = 0; i < json_array_size(work); i++) {
        const json_t *item = json_array_get(work, i);
        if (!json_is_true(json_object_get(item, "hasConflictCopy"))) continue;
        const unsigned study = chain_study_index(chain, string_in(item, "studyId"));
        const struct evd_value key[] = {
            {.kind = EVD_VALUE_UUID, .uuid = chain_session(chain, chain_study(chain, study), who)->base.id},
            {.kind = EVD_VALUE_TEXT, .text = EVD_TEXT("kept")}};
        if (behind_count(&chain->house, EVD_INDEX_draft_copies, key, EVD_COUNT_OF(key)) > 0) found |= 1U << study;
    }
    return found;
}

static void check_lists(struct chain *chain, const struct expected *expected) {
    expect_set(chain, "the task list", listed(chain, &evd_command_list_tasks, OBSERVER, "studyId"),
               expected->in_form & expected->open_task);
    expect_set(chain, "the query list", listed(chain, &evd_command_list_queries, OBSERVER, "studyId"),
               expected->in_form & expected->open_query);
    for (unsigned who = 0; who < MEMBERS; who++) {
        if (!chain_reviews(chain, who)) continue;
        study_set claimed = 0;
        for (unsigned at = 0; at < STAGES; at++)
            claimed |= expected->stages[at].claimed[who];
        const json_t *work = json_object_get(chain_must(chain, &evd_command_list_work, who, NULL), "items");
        expect_set(chain, "the work list", studies_in(chain, work, "studyId", NULL),
                   expected->in_form &
                       (expected->incomplete[who] | expected->discounted[who] | expected->drafted[who] |
                        (expected->owed[who] & expected->in_results) | with_conflict_copy(chain, work, who)));
        expect_set(chain, "the claims in the work list",
                   studies_in(chain, json_object_get(chain->last.body, "claims"), "studyId", NULL), claimed);
        if (who == chain->first_reviewer + chain->step % chain->team) check_study_list(chain, expected, who);
    }
}

/* The files of one study, with those of its duplicates and linked reports; and which studies lack a report. */
void chain_check_files(struct chain *chain, const struct expected *expected) {
    static const char *const kinds[FILE_KINDS] = {"report", "supplement"};
    unsigned shown = chain->step / TURNS % chain->study_count;
    study_set has_report = 0, of_study = 0;
    for (unsigned i = 0; i < chain->study_count; i++) {
        if ((expected->present >> i & 1) == 0) continue;
        study_set family = chain_family(chain, i);
        if ((family & chain->files[REPORT]) != 0) has_report |= 1U << i;
        if (chain_main_report(chain, i) == chain_main_report(chain, shown)) of_study |= family;
        CHAIN_EXPECT(
            chain, (family & chain->fetched) == 0 || chain_study(chain, i)->retrieval.value == EVD_RETRIEVAL_RETRIEVED,
            "study %u got a report, but is not retrieved", i);
    }
    study_set sought = expected->present & expected->stages[ABSTRACTS].results[INCLUDED] &
                       ~expected->stages[FULL_TEXT].results[EXCLUDED];
    expect_set(chain, "the missing full texts", listed(chain, &evd_command_list_missing_full_texts, OBSERVER, "id"),
               ((sought & ~expected->stages[FULL_TEXT].set_aside) | expected->in_form) & ~has_report);
    if (of_study == 0) return;
    chain_select(chain, EXTRACTION, shown);
    ck_assert(chain_send(
        chain, chain_with(chain, chain_request(chain, &evd_command_list_files, OBSERVER, NULL), "linked", "true")));
    for (unsigned kind = 0; kind < FILE_KINDS; kind++)
        expect_set(chain, kinds[kind],
                   studies_in(chain, json_object_get(chain->last.body, "items"), "studyId", kinds[kind]),
                   of_study & chain->files[kind]);
}

void chain_check_readers(struct chain *chain) {
    const struct expected expected = chain_expected(chain);
    check_stages(chain, &expected);
    check_lists(chain, &expected);
    chain_check_overview(chain, &expected);
    chain_check_reports(chain, &expected);
}
