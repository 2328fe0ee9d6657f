/* What each reader says about the studies, compared with the oracle. */
#include "chain.h"

#include "../../support/csv_rows.h"

#include "evidenced/runtime/parameter.h"

enum { MAX_PARAMETERS = 16, FIRST_PROBE = 100 };

static void expect_set(struct chain *chain, const char *reader, study_set found, study_set expected) {
    CHAIN_EXPECT(chain, found == expected, "%s has the studies %#x, not %#x", reader, found, expected);
}

static void expect_count(struct chain *chain, const json_t *object, const char *member, study_set expected) {
    const json_t *found = json_object_get(object, member);
    if (!json_is_integer(found) || json_integer_value(found) != __builtin_popcount(expected))
        CHAIN_EXPECT(chain, false, "%s should count the studies %#x in %s", member, expected, json_dumps(object, 0));
}

static const char *string_in(const json_t *object, const char *member) {
    return json_string_value(json_object_get(object, member));
}

/* kind: only the items of that kind; NULL for all. */
static study_set studies_in(struct chain *chain, const json_t *items, const char *id_member, const char *kind) {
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

/* A request of the administrator's with one flag or choice in its query. */
static struct asked *request_with(struct chain *chain, const struct evd_command *command, const char *name,
                                  const char *choice) {
    struct asked *asked = chain_request(chain, command, ADMIN, NULL);
    struct evd_argument *arguments = EVD_NEW_ARRAY(&chain->arena, struct evd_argument, MAX_PARAMETERS);
    struct evd_text *text = EVD_NEW(&chain->arena, struct evd_text);
    size_t at = 0, number = choice == NULL;
    while (strcmp(command->query[at]->name, name) != 0)
        at++;
    while (choice != NULL && strcmp(command->query[at]->values[number], choice) != 0)
        number++;
    *text = evd_text_from(choice == NULL ? "true" : choice);
    arguments[at] = (struct evd_argument){.texts = text, .count = 1, .number = number};
    asked_call(asked)->arguments = arguments;
    return asked;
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
    const json_t *progress = chain_must(chain, &evd_command_get_progress, ADMIN, NULL);
    expect_count(chain, progress, "studies", stage->counted);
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

static void check_readiness(struct chain *chain, const struct expected *expected, unsigned at) {
    const struct expected_stage *stage = &expected->stages[at];
    const json_t *readiness = chain_must(chain, &evd_command_get_readiness, ADMIN, NULL);
    const json_t *blockers = json_object_get(readiness, "blockers");
    study_set unfinished = 0;
    for (unsigned who = 1; at == EXTRACTION && who <= REVIEWERS; who++)
        unfinished |= expected->unfinished[who];
    expect_count(chain, readiness, "belowTarget", stage->open & stage->below_target);
    expect_count(chain, readiness, "unopened", stage->counted & ~stage->open & stage->below_target);
    expect_set(chain, "blocking conflicts", studies_in(chain, blockers, "studyId", "conflict"),
               stage->counted & stage->results[CONFLICT]);
    expect_set(chain, "blocking sessions",
               studies_in(chain, blockers, "studyId", "incomplete") |
                   studies_in(chain, blockers, "studyId", "needsUpdating"),
               stage->counted & unfinished);
    expect_set(chain, "dormant blockers", studies_in(chain, blockers, "studyId", NULL) & ~stage->counted, 0);
}

static void check_stages(struct chain *chain, const struct expected *expected) {
    static const char *const readers[STAGES] = {"next for abstracts", "next for full text", "next for extraction"};
    unsigned probe = FIRST_PROBE + chain->step;
    chain_must(chain, &evd_command_set_member, ADMIN,
               json_of("{'investigatorId':%s,'roles':['reviewer']}", chain_json_id(chain, person(probe))));
    for (unsigned at = 0; at < STAGES; at++) {
        const struct expected_stage *stage = &expected->stages[at];
        chain_select(chain, at, 0);
        expect_set(chain, readers[at], offered(chain, at, probe),
                   chain->stages[at].is_completed ? 0 : stage->open & stage->has_slot);
        check_progress(chain, expected, at);
        check_readiness(chain, expected, at);
        if (at < PROFILES)
            expect_set(chain, "the conflict list", listed(chain, &evd_command_list_conflicts, ADMIN, "studyId"),
                       stage->counted & stage->results[CONFLICT]);
    }
}

static void check_lists(struct chain *chain, const struct expected *expected) {
    study_set counted = expected->stages[EXTRACTION].counted;
    expect_set(chain, "the study list", listed(chain, &evd_command_list_studies, ADMIN, "id"), expected->present);
    study_set tasks = listed(chain, &evd_command_list_tasks, ADMIN, "studyId");
    expect_set(chain, "dormant tasks", tasks & ~counted, 0);
    study_set unreconciled = counted & expected->ready & ~expected->gold;
    expect_set(chain, "the task list", tasks & unreconciled, unreconciled);
    for (unsigned who = 1; who <= REVIEWERS; who++)
        if (!chain->has_left[who])
            expect_set(chain, "the work list", listed(chain, &evd_command_list_work, who, "studyId"),
                       counted & expected->unfinished[who]);
}

static void check_flow(struct chain *chain, const struct expected *expected) {
    const study_set *abstracts = expected->stages[ABSTRACTS].results, *full_text = expected->stages[FULL_TEXT].results;
    study_set present = expected->present, retracted = expected->removed & expected->voted;
    study_set screened = present | retracted, retrieved = abstracts[INCLUDED] & ~expected->not_retrieved;
    const struct {
        const char *key;
        study_set studies;
    } boxes[] = {
        {"duplicates", expected->merged},
        {"excluded_other", expected->removed & ~retracted},
        {"dbr_awaiting_screening", present & ~abstracts[INCLUDED] & ~abstracts[EXCLUDED]},
        {"records_excluded", (present & abstracts[EXCLUDED]) | (retracted & ~abstracts[INCLUDED])},
        {"dbr_notretrieved_reports", screened & abstracts[INCLUDED] & expected->not_retrieved},
        {"dbr_awaiting_assessment", present & retrieved & ~full_text[INCLUDED] & ~full_text[EXCLUDED]},
        {"dbr_excluded", retrieved & (retracted | (present & full_text[EXCLUDED]))},
        {"dbr_included", expected->stages[EXTRACTION].counted},
    };
    json_t *flow = json_incref(json_object_get(chain_must(chain, &evd_command_get_flow, ADMIN, NULL), "flow"));
    const json_t *counts = json_object_get(flow, "counts");
    for (size_t i = 0; i < sizeof boxes / sizeof *boxes; i++) {
        size_t at = 0;
        while (strcmp(string_in(json_array_get(counts, at), "key"), boxes[i].key) != 0)
            at++;
        expect_count(chain, json_array_get(counts, at), "n", boxes[i].studies);
        if (boxes[i].studies == 0) continue;
        ck_assert(chain_send(chain, request_with(chain, &evd_command_list_flow_studies, "count", boxes[i].key)));
        expect_set(chain, boxes[i].key, studies_in(chain, json_object_get(chain->last.body, "items"), "studyId", NULL),
                   boxes[i].studies);
    }
    json_decref(flow);
}

static struct csv_rows exported(struct asked *asked) {
    struct streamed file = {0};
    while (asked_piece(asked, &file)) {
    }
    asked_drop(asked);
    ck_assert_int_eq(file.code, EVD_OK);
    struct csv_rows rows = csv_rows_of(file.bytes, file.size_bytes);
    streamed_done(&file);
    return rows;
}

/* column: only the rows that have `value` there; NULL for all. */
static study_set rows_with(struct chain *chain, const struct csv_rows *rows, const char *column, const char *value) {
    study_set found = 0;
    for (size_t row = 1; row < rows->count; row++)
        if (column == NULL || strcmp(csv_cell(rows, row, column), value) == 0)
            found |= 1U << chain_study_index(chain, csv_cell(rows, row, "study/id"));
    return found;
}

static void check_exports(struct chain *chain, const struct expected *expected) {
    static const char *const columns[PROFILES] = {"P0/result", "P1/result"};
    static const char *const names[RESULTS] = {[CONFLICT] = "Conflict", "Included", "Excluded"};
    struct csv_rows rows = exported(chain_request(chain, &evd_command_export_screening, ADMIN, NULL));
    expect_set(chain, "screening.csv", rows_with(chain, &rows, NULL, NULL), expected->present);
    for (unsigned at = 0; at < PROFILES; at++)
        for (unsigned result = CONFLICT; result < RESULTS; result++)
            expect_set(chain, columns[at],
                       rows_with(chain, &rows, columns[at], names[result]) & expected->stages[at].counted,
                       expected->stages[at].results[result] & expected->stages[at].counted);
    csv_rows_done(&rows);

    rows = exported(request_with(chain, &evd_command_export_answers_csv, "gold", NULL));
    study_set gold = expected->gold & expected->stages[EXTRACTION].counted;
    expect_set(chain, "the gold export", rows_with(chain, &rows, NULL, NULL) | (gold & chain->was_split), gold);
    expect_set(chain, "current gold without a candidate",
               rows_with(chain, &rows, "gold/state", "current") & ~expected->ready, 0);
    csv_rows_done(&rows);
}

void chain_check_readers(struct chain *chain) {
    const struct expected expected = chain_expected(chain);
    check_stages(chain, &expected);
    check_lists(chain, &expected);
    check_flow(chain, &expected);
    check_exports(chain, &expected);
}
