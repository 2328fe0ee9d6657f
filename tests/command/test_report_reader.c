/* What reports cost in store calls and records, and the seal of a flow as of a time. */
#include "../support/behind.h"
#include "../support/imports.h"
#include "../support/reconciling.h"
#include "../support/review.h"
#include "../support/scripted_store.h"
#include "../support/street.h"
#include "evidenced/base/array.h"

#include "commands/import/import.h"
#include "evidenced/domain/as_of.h"
#include "evidenced/domain/flow/flow.h"
#include "evidenced/operation/phase.h"
#include "evidenced/records/keys.h"
#include "evidenced/workflow/batch.h"
#include "runtime/private.h"

enum { SKEW_MS = 20000 };

extern const struct evd_operation_plan evd_plan_publication, evd_plan_reevaluation;

static struct house house;
static struct reconciling run;

static void must(const struct evd_command *command, unsigned who, const char *body) {
    enum evd_outcome_code code = reconciling_ask(&run, command, who, body);
    ck_assert_msg(code == EVD_OK, "%s: %s", command->name, evd_outcome_entry_of(code)->name);
}

static evd_uuid seen_id(const char *name) {
    return imports_id(&(struct reply){.body = run.seen}, name);
}

static void begin_empty(void) {
    house_open(&house, 0);
    run = (struct reconciling){.house = &house, .key = 90000, .seen = json_object()};
    must(&evd_command_create_project, 0, "{'name':'P'}");
    house.project = run.ids.project = seen_id("id");
    house.admin = person(0);
}

/* The profile lets a study into a form that two reviewers complete. */
static void add_stages_after(const char *profile) {
    review_roles(&house, 1, "['reviewer']");
    review_roles(&house, 2, "['reviewer']");
    must(&evd_command_create_profile, 0, profile);
    run.ids.profile = seen_id("id");
    json_object_set(run.seen, "profile", json_object_get(run.seen, "id"));
    must(&evd_command_publish_profile, 0, "{'baseVersion':1}");
    must(&evd_command_create_stage, 0, "{'name':'Screening','profileId':$profile}");
    run.ids.stage = seen_id("id");
    must(&evd_command_create_form, 0,
         "{'name':'F','capacity':{'target':2},'questions':[{'id':'q2','label':'2','kind':'text'}]}");
    run.ids.form = seen_id("id");
    json_object_set(run.seen, "theForm", json_object_get(run.seen, "id"));
    must(&evd_command_create_stage, 0, "{'name':'Extraction','formId':$id,'requiresInclude':$profile}");
    json_object_set(run.seen, "extraction", json_object_get(run.seen, "id"));
    must(&evd_command_publish_form, 0, "{'baseVersion':2}");
}

static void add_stages(void) {
    add_stages_after("{'name':'P','definition':{'agreement':{'mode':'single'}}}");
}

static void begin(void) {
    begin_empty();
    add_stages();
}

static void end(void) {
    reconciling_close(&run);
    house_close(&house);
}

static void add_included(void) {
    must(&evd_command_add_studies, 0, "{'studies':[{'title':'T','authors':'Lee A','year':2020}]}");
    run.ids.study = seen_id("studyId");
    must(&evd_command_decide, 1, "{'profileVersion':1,'decision':'include'}");
}

static void add_reconciled(size_t count) {
    for (size_t i = 0; i < count; i++) {
        add_included();
        for (unsigned who = 1; who <= 2; who++)
            must(&evd_command_complete, who,
                 "{'stage':$extraction,'formVersion':1,'baseVersion':null,'draft':null,"
                 "'answers':[{'question':'q2','value':'agreed','baseRevision':null}]}");
        must(&evd_command_start_task, 0, NULL);
        must(&evd_command_get_comparison, 0, NULL);
        must(&evd_command_complete_reconciliation, 0, NULL);
    }
}

struct cost {
    size_t calls, scanned_studies, gold_answers;
};

static void count_call(void *self, const char *call, evd_collection in, size_t records) {
    struct cost *cost = self;
    cost->calls += in < EVD_COLLECTION_OUTSIDE;
    if (in == EVD_IN_STUDY && strcmp(call, "scan") == 0) cost->scanned_studies += records;
    if (in == EVD_IN_ANNOTATION_REVISION) cost->gold_answers += records;
}

static struct cost cost_of(const struct evd_command *command) {
    struct cost cost = {0};
    struct evd_ids ids = {.project = run.ids.project};
    if (strstr(command->path, "{form}") != NULL) ids.form = run.ids.form;
    evd_store_observe(house.store, count_call, &cost);
    struct streamed file = ask_streamed(&house, command, ids, house.admin, EVD_LIMIT_PAGE_DEFAULT);
    evd_store_observe(house.store, NULL, NULL);
    ck_assert_int_eq(file.code, EVD_OK);
    streamed_done(&file);
    return cost;
}

static struct cost first_cost_of(const struct evd_command *command) {
    evd_result_cache_expire(house.runtime->results, INT64_MAX);
    return cost_of(command);
}

static const struct evd_command *const reports[] = {&evd_command_export_paper,       &evd_command_export_checks,
                                                    &evd_command_export_methods,     &evd_command_export_included_csv,
                                                    &evd_command_export_results_csv, &evd_command_export_left_out,
                                                    &evd_command_export_manuscript};
enum { REPORTS = EVD_COUNT_OF(reports) };

START_TEST(store_calls_grow_with_neither_votes_nor_studies_and_an_unchanged_project_takes_one) {
    size_t calls[REPORTS];
    begin();
    add_reconciled(2);
    for (size_t i = 0; i < REPORTS; i++)
        calls[i] = first_cost_of(reports[i]).calls;
    add_reconciled(20);
    for (size_t i = 0; i < REPORTS; i++) {
        size_t now = first_cost_of(reports[i]).calls;
        ck_assert_msg(now == calls[i], "%s: %zu calls, and then %zu", reports[i]->name, calls[i], now);
        ck_assert_uint_eq(cost_of(reports[i]).calls, 2); /* one get, counted for the membership and the analyses */
    }
    end();
}
END_TEST

START_TEST(the_paper_reads_each_record_once_and_results_read_no_unscreened_one) {
    enum { EXTRACTED = 3, FOR_THE_CUT = 1 };
    begin();
    add_reconciled(EXTRACTED);
    free(review_studies(&house, EVD_BATCH_RECORDS));
    const struct cost paper = cost_of(&evd_command_export_paper);
    ck_assert_uint_eq(paper.scanned_studies, FOR_THE_CUT + EXTRACTED + EVD_BATCH_RECORDS);
    ck_assert_uint_eq(paper.gold_answers, EXTRACTED);
    ck_assert_uint_eq(cost_of(&evd_command_export_results_csv).scanned_studies, FOR_THE_CUT + EXTRACTED);
    end();
}
END_TEST

START_TEST(after_a_change_the_manuscript_reads_only_the_changed_study_and_its_answers) {
    enum { EXTRACTED = 3, FOR_THE_CUT = 1 };
    begin();
    add_reconciled(EXTRACTED);
    free(review_studies(&house, EVD_BATCH_RECORDS));
    ck_assert_uint_ge(cost_of(&evd_command_export_manuscript).gold_answers, EXTRACTED);
    add_included();
    const struct cost after_vote = cost_of(&evd_command_export_manuscript);
    ck_assert_uint_eq(after_vote.scanned_studies, FOR_THE_CUT + 1);
    ck_assert_uint_eq(after_vote.gold_answers, 0);
    add_reconciled(1);
    ck_assert_uint_eq(cost_of(&evd_command_export_manuscript).gold_answers, 1);
    end();
}
END_TEST

static bool checks_have(const char *text) {
    const struct evd_ids ids = {.project = run.ids.project};
    struct streamed file = ask_streamed(&house, &evd_command_export_checks, ids, house.admin, EVD_LIMIT_PAGE_DEFAULT);
    ck_assert_int_eq(file.code, EVD_OK);
    const bool has_text = strstr(file.bytes, text) != NULL;
    streamed_done(&file);
    return has_text;
}

START_TEST(the_checks_forget_a_record_of_an_import_that_rolled_back) {
    struct imports imports;
    char *others = imports_csv(0, EVD_LIMIT_IMPORT_BATCH), *csv = NULL; /* so that a second batch follows */
    ck_assert_int_gt(asprintf(&csv, "title,doi\nRETRACTED: Gait,10.1/x%s", strchr(others, '\n')), 0);
    begin();
    must(&evd_command_add_studies, 0, "{'studies':[{'title':'Gait','doi':'10.1/x'}]}");
    run.ids.study = seen_id("studyId");
    must(&evd_command_decide, 1, "{'profileVersion':1,'decision':'include'}");
    review_roles(&house, 3, "['admin']");
    imports_open(&imports, &house);
    struct reply asked = imports_ask(&imports, person(3), 1, &(struct import_file){.content = csv});
    ck_assert(imports_step_until(&imports, &evd_command_apply_import_batch));
    ck_assert(checks_have("says so."));
    review_roles(&house, 3, "['reviewer']");
    imports_run(&imports);
    ck_assert(!checks_have("says so."));
    reply_done(&asked);
    imports_close(&imports);
    free(others);
    free(csv);
    end();
}
END_TEST

START_TEST(checks_that_were_read_under_a_wrong_date_hide_no_later_study) {
    enum { DAY_MS = 86400000 };
    begin_empty();
    house.clock.wall_ms += DAY_MS;
    ck_assert(!checks_have("says so."));
    house.clock.wall_ms -= DAY_MS;
    add_stages();
    must(&evd_command_add_studies, 0, "{'studies':[{'title':'RETRACTED: Gait'}]}");
    run.ids.study = seen_id("studyId");
    must(&evd_command_decide, 1, "{'profileVersion':1,'decision':'include'}");
    ck_assert(checks_have("says so."));
    end();
}
END_TEST

static json_int_t flow_count(enum evd_flow_key key) {
    must(&evd_command_get_flow, 0, NULL);
    const json_t *counts = json_object_get(json_object_get(run.seen, "flow"), "counts");
    return json_integer_value(json_object_get(json_array_get(counts, key), "n"));
}

START_TEST(a_view_without_a_cut_reads_only_the_studies_that_changed_since_a_seal) {
    const struct evd_command *const views[] = {&evd_command_get_flow, &evd_command_get_profile_agreement,
                                               &evd_command_get_form_agreement};
    begin();
    add_reconciled(1);
    free(review_studies(&house, EVD_BATCH_RECORDS));
    (void)cost_of(&evd_command_export_checks); /* it seals, as the index's job does in a daemon */
    evd_result_cache_expire(house.runtime->results, INT64_MAX);
    ck_assert_int_eq(flow_count(EVD_FLOW_TOTAL_STUDIES), 1);
    add_included();
    for (size_t i = 0; i < EVD_COUNT_OF(views); i++) {
        struct cost cost = {0};
        evd_store_observe(house.store, count_call, &cost);
        must(views[i], 0, NULL);
        evd_store_observe(house.store, NULL, NULL);
        ck_assert_msg(cost.scanned_studies == 1, "%s scanned %zu", views[i]->name, cost.scanned_studies);
    }
    ck_assert_int_eq(flow_count(EVD_FLOW_TOTAL_STUDIES), 2);
    end();
}
END_TEST

START_TEST(a_copy_from_a_wrong_date_is_not_used_when_that_date_has_come) {
    enum { HOUR_MS = 3600000 };
    begin_empty();
    house.clock.wall_ms += HOUR_MS;
    ck_assert(!checks_have("says so."));
    house.clock.wall_ms -= HOUR_MS;
    add_stages();
    must(&evd_command_add_studies, 0, "{'studies':[{'title':'RETRACTED: Gait'}]}");
    run.ids.study = seen_id("studyId");
    must(&evd_command_decide, 1, "{'profileVersion':1,'decision':'include'}");
    house.clock.wall_ms += HOUR_MS + SKEW_MS;
    add_included();
    ck_assert(checks_have("says so."));
    end();
}
END_TEST

START_TEST(a_namesake_that_is_excluded_after_the_cut_keeps_its_letter) {
    begin();
    add_reconciled(1);
    add_included();
    struct asked *asked =
        asked_new(&house, &evd_command_export_results_csv, run.ids, house.admin, evd_uuid_nil(), NULL);
    struct streamed file = {0};
    ck_assert(asked_piece(asked, &file));
    must(&evd_command_decide, 1, "{'profileVersion':1,'decision':'exclude','baseDecision':$decisionId}");
    while (asked_piece(asked, &file)) {
    }
    ck_assert(strstr(file.bytes, "Lee 2020a,") != NULL || strstr(file.bytes, "Lee 2020b,") != NULL);
    streamed_done(&file);
    asked_drop(asked);
    file = ask_streamed(&house, &evd_command_export_results_csv, run.ids, house.admin, EVD_LIMIT_PAGE_DEFAULT);
    ck_assert_ptr_nonnull(strstr(file.bytes, "Lee 2020,"));
    streamed_done(&file);
    end();
}
END_TEST

/* The flow as of a time. */

static struct asked *asked_as_of(struct house *at, const struct evd_command *command, int64_t as_of_ms) {
    struct asked *asked = asked_new(at, command, session_ids(at), at->admin, evd_uuid_nil(), NULL);
    struct evd_call *call = asked_call(asked);
    struct evd_argument *arguments = EVD_NEW_ARRAY(call->arena, struct evd_argument, EVD_LIMIT_QUERY_PARAMETERS);
    struct evd_text *text = EVD_NEW(call->arena, struct evd_text);
    *text = evd_text_print(call->arena, "%llu", (unsigned long long)evd_as_of_time(as_of_ms));
    for (size_t i = 0; command->query[i] != NULL; i++)
        if (strcmp(command->query[i]->name, "asOf") == 0)
            arguments[i] = (struct evd_argument){.texts = text, .count = 1};
    call->arguments = arguments;
    return asked;
}

static struct asked *flow_new(struct house *at, int64_t as_of_ms) {
    return asked_as_of(at, &evd_command_get_flow, as_of_ms);
}

static void expect_records(struct asked *asked, enum evd_outcome_code code, json_int_t records) {
    struct reply reply = asked_end(asked);
    const json_t *counts = json_object_get(json_object_get(reply.body, "flow"), "counts");
    ck_assert_int_eq(reply.code, code);
    ck_assert_int_eq(json_integer_value(json_object_get(json_array_get(counts, EVD_FLOW_DATABASES), "n")), records);
    reply_done(&reply);
}

static void expect_flow(struct house *at, int64_t as_of_ms, enum evd_outcome_code code, json_int_t records) {
    struct asked *asked = flow_new(at, as_of_ms);
    asked_go(asked);
    expect_records(asked, code, records);
}

static void start_flow(void *self, const struct evd_write *writes, size_t count) {
    (void)writes;
    (void)count;
    scripted_before_commit(house.script, NULL, NULL);
    asked_go(self);
    ck_assert_uint_eq(asked_order(self), 0);
}

START_TEST(a_flow_waits_for_a_commit_that_was_stamped_before_its_time) {
    house_open_scripted(&house, 0);
    house_furnish(&house, 1, 2);
    struct asked *asked = flow_new(&house, house.clock.wall_ms);
    scripted_before_commit(house.script, start_flow, asked);
    free(review_studies(&house, 1));
    expect_records(asked, EVD_OK, 3);
    house_close(&house);
}
END_TEST

START_TEST(a_slow_clock_cannot_change_a_flow_and_an_unsealed_time_is_refused) {
    static struct street street;
    street_open(&street);
    street_fill(&street, STREET_HOUSES);
    struct house *exact = &street.houses[0].house, *slow = &street.houses[1].house;
    house_furnish(exact, 1, 2);
    house_know(slow, exact);
    exact->clock.wall_ms += SKEW_MS;
    int64_t as_of_ms = exact->clock.wall_ms;
    expect_flow(exact, as_of_ms, EVD_OK, 2);
    free(review_studies(slow, 1));
    expect_flow(slow, as_of_ms, EVD_OK, 2);
    street_kill(&street, 2);
    expect_flow(exact, as_of_ms, EVD_OK, 2);
    expect_flow(exact, ++exact->clock.wall_ms, EVD_STORE_IS_UNAVAILABLE, 0);
    street_close(&street);
}
END_TEST

/* A time between two commands. */
static int64_t note_time(void) {
    evd_test_clock_advance(&house.clock, SKEW_MS);
    const int64_t now_ms = house.clock.wall_ms;
    evd_test_clock_advance(&house.clock, SKEW_MS);
    return now_ms;
}

static void set_lock(evd_uuid id, struct evd_bulk_lock *lock) {
    struct evd_arena arena;
    evd_arena_init(&arena, EVD_MIB);
    struct evd_study *study = BEHIND_READ(&house, study, id, &arena);
    study->bulk_lock = lock;
    BEHIND_REPLACE(&house, study, study);
    evd_arena_done(&arena);
}

START_TEST(flows_of_times_before_and_after_a_stopped_undo_stay) {
    enum { ROWS = 1100, LAST_BATCH = 100, FURNISHED = 2 };
    struct imports imports;
    house_open(&house, 0);
    house_furnish(&house, 1, 2);
    imports_open(&imports, &house);
    char *csv = imports_csv(0, ROWS);
    struct reply first = imports_do(&imports, 100, csv, (struct evd_options){0}),
                 matches = imports_do(&imports, 101, csv, (struct evd_options){.source = EVD_TEXT("Embase")});
    const evd_uuid last = evd_made_id("study", house.project, imports_id(&first, "id"), ROWS + 1); /* by its line */
    const int64_t before_ms = note_time();

    review_roles(&house, 1, "['admin']");
    struct reply stopped = imports_undo(&imports, person(1), 102, imports_id(&matches, "id"));
    set_lock(last, &(struct evd_bulk_lock){.operation = person(9), .since = 1}); /* so its match stays */
    ck_assert(imports_step_until(&imports, &evd_command_undo_import_batch));
    review_roles(&house, 1, "[]");
    imports_run(&imports);
    set_lock(last, NULL);
    const int64_t between_ms = note_time();
    expect_flow(&house, before_ms, EVD_OK, FURNISHED + 2 * ROWS);
    expect_flow(&house, between_ms, EVD_OK, FURNISHED + 2 * ROWS - LAST_BATCH + 1);

    struct reply rest = imports_undo(&imports, house.admin, 103, imports_id(&matches, "id"));
    imports_run(&imports);
    const int64_t after_ms = note_time();
    expect_flow(&house, before_ms + 1, EVD_OK, FURNISHED + 2 * ROWS); /* other times, so that no cache answers */
    expect_flow(&house, between_ms + 1, EVD_OK, FURNISHED + 2 * ROWS - LAST_BATCH + 1);
    expect_flow(&house, after_ms, EVD_OK, FURNISHED + ROWS);
    reply_done(&rest);
    reply_done(&stopped);
    reply_done(&matches);
    reply_done(&first);
    free(csv);
    imports_close(&imports);
    house_close(&house);
}
END_TEST

static struct streamed methods_as_of(int64_t as_of_ms) {
    struct streamed file = {0};
    struct asked *asked = asked_as_of(&house, &evd_command_export_methods, as_of_ms);
    while (asked_piece(asked, &file)) {
    }
    asked_drop(asked);
    ck_assert_int_eq(file.code, EVD_OK);
    return file;
}

static void expect_methods(int64_t as_of_ms, const struct streamed *cited) {
    struct streamed file = methods_as_of(as_of_ms);
    ck_assert_str_eq(file.bytes, cited->bytes);
    streamed_done(&file);
}

START_TEST(the_flow_and_the_methods_of_a_time_during_an_undo_stay) {
    enum { ROWS = 1100, FURNISHED = 2 };
    struct imports imports;
    house_open(&house, 0);
    house_furnish(&house, 1, 2);
    imports_open(&imports, &house);
    char *csv = imports_csv(0, ROWS);
    struct reply first = imports_do(&imports, 100, csv, (struct evd_options){0}),
                 matches = imports_do(&imports, 101, csv, (struct evd_options){.source = EVD_TEXT("Scopus")});
    review_roles(&house, 1, "['admin']");
    struct reply stopped = imports_undo(&imports, person(1), 102, imports_id(&matches, "id"));
    ck_assert(imports_step_until(&imports, &evd_command_undo_import_batch));
    const int64_t during_ms = note_time();
    expect_flow(&house, during_ms, EVD_OK, FURNISHED + ROWS);
    struct streamed cited = methods_as_of(during_ms);

    review_roles(&house, 1, "[]");
    imports_run(&imports);
    expect_flow(&house, during_ms, EVD_OK, FURNISHED + ROWS);
    expect_methods(during_ms, &cited);

    struct reply rest = imports_undo(&imports, house.admin, 103, imports_id(&matches, "id"));
    imports_run(&imports);
    expect_flow(&house, during_ms, EVD_OK, FURNISHED + ROWS);
    expect_methods(during_ms, &cited);
    streamed_done(&cited);
    reply_done(&rest);
    reply_done(&stopped);
    reply_done(&matches);
    reply_done(&first);
    free(csv);
    imports_close(&imports);
    house_close(&house);
}
END_TEST

START_TEST(a_study_that_new_criteria_include_is_listed_before_the_sweep_reaches_it) {
    begin_empty();
    add_stages_after("{'name':'P','definition':{'agreement':{'mode':'dual'}}}");
    add_included();
    must(&evd_command_list_missing_full_texts, 0, NULL);
    ck_assert_uint_eq(json_array_size(json_object_get(run.last.body, "items")), 0);

    run.ids = (struct evd_ids){.project = run.ids.project, .profile = run.ids.profile};
    must(&evd_command_edit_profile, 0, "{'baseVersion':2,'definition':{'agreement':{'mode':'single'}}}");
    must(&evd_command_publish_profile, 0, "{'baseVersion':3,'policy':{'completed':'keepCounted'}}");
    must(&evd_command_list_missing_full_texts, 0, NULL);
    ck_assert_uint_eq(json_array_size(json_object_get(run.last.body, "items")), 1);
    end();
}
END_TEST

static bool overview_knows_findings(void) {
    must(&evd_command_get_overview, 0, NULL);
    return json_array_size(json_object_get(run.last.body, "todo")) > 0; /* without totals, it has only findings */
}

START_TEST(checks_give_the_overview_their_findings_unless_an_analysis_came_after_their_cut) {
    begin();
    add_reconciled(1);
    run.ids = (struct evd_ids){.project = run.ids.project};
    struct asked *asked = asked_new(&house, &evd_command_export_checks, run.ids, house.admin, evd_uuid_nil(), NULL);
    struct streamed file = {0};
    ck_assert(asked_piece(asked, &file));
    must(&evd_command_create_analysis, 0,
         "{'definition':{'name':'A','formId':$theForm,'outcomes':['O'],'times':[''],'measure':'proportion'}}");
    while (asked_piece(asked, &file)) {
    }
    streamed_done(&file);
    asked_drop(asked);
    ck_assert(!overview_knows_findings());
    (void)cost_of(&evd_command_export_checks);
    ck_assert(overview_knows_findings());
    end();
}
END_TEST

/* evd_inclusion_scan trusts the index once no such operation is open. */
START_TEST(no_phase_of_an_operation_that_sweeps_outcomes_can_be_cancelled_or_refused) {
    const struct evd_operation_plan *const plans[] = {&evd_plan_publication, &evd_plan_reevaluation};
    for (size_t i = 0; i < EVD_COUNT_OF(plans); i++)
        for (const struct evd_phase *phase = plans[i]->phases; phase->name != EVD_PHASE_SETTLED; phase++)
            ck_assert(!phase->cancellable && phase->refuse == NULL);
}
END_TEST

EVD_TEST_MAIN("commands: the report reader", no_phase_of_an_operation_that_sweeps_outcomes_can_be_cancelled_or_refused,
              store_calls_grow_with_neither_votes_nor_studies_and_an_unchanged_project_takes_one,
              the_paper_reads_each_record_once_and_results_read_no_unscreened_one,
              after_a_change_the_manuscript_reads_only_the_changed_study_and_its_answers,
              the_checks_forget_a_record_of_an_import_that_rolled_back,
              checks_that_were_read_under_a_wrong_date_hide_no_later_study,
              a_view_without_a_cut_reads_only_the_studies_that_changed_since_a_seal,
              a_copy_from_a_wrong_date_is_not_used_when_that_date_has_come,
              checks_give_the_overview_their_findings_unless_an_analysis_came_after_their_cut,
              a_study_that_new_criteria_include_is_listed_before_the_sweep_reaches_it,
              a_namesake_that_is_excluded_after_the_cut_keeps_its_letter,
              a_flow_waits_for_a_commit_that_was_stamped_before_its_time,
              a_slow_clock_cannot_change_a_flow_and_an_unsealed_time_is_refused,
              flows_of_times_before_and_after_a_stopped_undo_stay,
              the_flow_and_the_methods_of_a_time_during_an_undo_stay)
