/* Reads whose cost grows with the project: what they leave to others, and what they show while others write. */
#include "../support/behind.h"
#include "../support/imports.h"
#include "../support/review.h"
#include "../support/scripted_store.h"
#include "evidenced/base/array.h"

#include "evidenced/domain/flow/flow.h"
#include "evidenced/runtime/watermark.h"

#include <sched.h>
#include <semaphore.h>

enum { WORKERS = 8, FIXTURE_STUDIES = 2 };

static struct house house;

/* Scans of studies wait while the gate is closed, and the first may run `meanwhile`. */
static struct {
    atomic_bool is_closed;
    atomic_uint held, scans;
    sem_t opened;
    void (*meanwhile)(void);
} gate;

static void on_store_call(void *self, const char *call, evd_collection in, size_t records) {
    (void)self;
    (void)records;
    if (in != EVD_IN_STUDY || strcmp(call, "scan") != 0) return;
    gate.scans++;
    void (*meanwhile)(void) = gate.meanwhile;
    if (meanwhile != NULL) {
        gate.meanwhile = NULL;
        meanwhile();
    }
    if (!gate.is_closed) return;
    gate.held++;
    ck_assert_int_eq(sem_wait(&gate.opened), 0);
}

static void furnish(void) {
    memset(&gate, 0, sizeof gate);
    ck_assert_int_eq(sem_init(&gate.opened, 0, 0), 0);
    evd_store_observe(house.store, on_store_call, NULL);
    house_furnish(&house, 1, 2);
}

/* Returns when each of WORKERS reads is held or parked. Later ones pass the gate. */
static void await_one_held(void) {
    struct evd_runtime_figures figures;
    do {
        (void)sched_yield();
        evd_runtime_figures(house.runtime, &figures);
    } while (gate.held + figures.reads_waiting < WORKERS);
    ck_assert_uint_eq(gate.held, 1);
    gate.is_closed = false;
}

static void save(void) {
    char *body = save_body(&house, NULL, 1, 1, "an answer");
    struct reply saved = ask_ok(&house, &evd_command_save, session_ids(&house), person(1), command_id(1), body);
    reply_done(&saved);
    free(body);
}

static struct reply ask_flow(struct evd_ids ids) {
    return ask(&house, &evd_command_get_flow, ids, house.admin, evd_uuid_nil(), NULL);
}

static json_int_t records_of(struct reply *flow) {
    ck_assert_int_eq(flow->code, EVD_OK);
    const json_t *counts = json_object_get(json_object_get(flow->body, "flow"), "counts");
    json_int_t records = json_integer_value(json_object_get(json_array_get(counts, EVD_FLOW_DATABASES), "n"));
    reply_done(flow);
    return records;
}

static const struct evd_command *const long_reads[] = {&evd_command_get_flow, &evd_command_freeze_flow,
                                                       &evd_command_list_link_suggestions, &evd_command_get_readiness};

START_TEST(held_long_reads_delay_no_save_no_role_change_and_no_other_project) {
    char bodies[WORKERS][32];
    for (unsigned i = 0; i < WORKERS; i++)
        (void)snprintf(bodies[i], sizeof bodies[i], "{\"name\":\"Report %u\"}", i);
    for (size_t kind = 0; kind < EVD_COUNT_OF(long_reads); kind++) {
        struct asked *reads[WORKERS];
        house_open(&house, WORKERS);
        furnish();
        struct evd_ids ids = {.project = house.project, .stage = house.stage};
        struct reply other = ask_ok(&house, &evd_command_create_project, (struct evd_ids){0}, house.admin,
                                    command_id(2), "{\"name\":\"Other\"}");
        gate.is_closed = true;
        for (unsigned i = 0; i < WORKERS; i++) {
            reads[i] = asked_new(&house, long_reads[kind], ids, house.admin, command_id(100 + i),
                                 long_reads[kind]->request == NULL ? NULL : bodies[i]);
            asked_go(reads[i]);
        }
        await_one_held();
        save();
        review_roles(&house, 2, "[]");
        struct reply flow = ask_flow((struct evd_ids){.project = imports_id(&other, "id")});
        ck_assert_int_eq(records_of(&flow), 0);
        for (unsigned i = 0; i < WORKERS; i++)
            ck_assert_uint_eq(asked_order(reads[i]), 0);
        ck_assert_int_eq(sem_post(&gate.opened), 0);
        for (unsigned i = 0; i < WORKERS; i++) {
            struct reply reply = asked_end(reads[i]);
            ck_assert_int_eq(reply.code, EVD_OK);
            reply_done(&reply);
        }
        reply_done(&other);
        house_close(&house);
    }
}
END_TEST

struct download {
    struct evd_task task;
    struct asked *asked;
};

static sem_t pieces;

static void count_piece(struct evd_call *call) {
    (void)call;
    (void)sem_post(&pieces);
}

static void run_next_piece(struct evd_task *task) {
    evd_runtime_run_again(house.runtime, asked_call(((struct download *)task)->asked));
}

START_TEST(held_exports_delay_no_save) {
    struct download downloads[WORKERS];
    house_open(&house, WORKERS);
    furnish();
    ck_assert_int_eq(sem_init(&pieces, 0, 0), 0);
    for (unsigned i = 0; i < WORKERS; i++) {
        struct streamed first = {0};
        downloads[i] = (struct download){.task.run = run_next_piece,
                                         .asked = asked_new(&house, &evd_command_export_studies,
                                                            (struct evd_ids){.project = house.project}, house.admin,
                                                            evd_uuid_nil(), NULL)};
        ck_assert(asked_piece(downloads[i].asked, &first));
        streamed_done(&first);
        asked_call(downloads[i].asked)->done = count_piece;
    }
    gate.is_closed = true;
    for (unsigned i = 0; i < WORKERS; i++)
        evd_runtime_go_on(house.runtime, &downloads[i].task);
    await_one_held();
    save();
    ck_assert_int_eq(sem_post(&gate.opened), 0);
    for (unsigned i = 0; i < WORKERS; i++)
        ck_assert_int_eq(sem_wait(&pieces), 0);
    for (unsigned i = 0; i < WORKERS; i++) {
        ck_assert_int_eq(asked_call(downloads[i].asked)->outcome.code, EVD_OK);
        asked_drop(downloads[i].asked);
    }
    house_close(&house);
}
END_TEST

static void add_studies_slowly(void) {
    evd_test_clock_advance(&house.clock, 3 * EVD_LIMIT_DEADLINE_MS + EVD_LIMIT_CLOCK_AHEAD_MS);
    free(review_studies(&house, 50));
    streamed_done((struct streamed[]){review_export(&house, &evd_command_export_studies, EVD_LIMIT_PAGE)});
}

START_TEST(a_flow_counts_one_instant_however_long_it_takes) {
    enum { STUDIES = 300 }; /* more than a page */
    house_open(&house, 0);
    furnish();
    free(review_studies(&house, STUDIES));
    gate.meanwhile = add_studies_slowly;
    struct reply flow = ask_flow(session_ids(&house));
    ck_assert_int_eq(records_of(&flow), STUDIES + FIXTURE_STUDIES);
    flow = ask_flow(session_ids(&house));
    ck_assert_int_eq(records_of(&flow), STUDIES + FIXTURE_STUDIES + 50);
    house_close(&house);
}
END_TEST

/* An update of the review would otherwise take the new studies for ones that the report had counted. */
START_TEST(a_frozen_report_ends_when_its_count_began_although_an_export_raised_the_watermark) {
    struct evd_arena arena;
    evd_arena_init(&arena, EVD_MIB);
    house_open(&house, 0);
    furnish();
    evd_test_clock_advance(&house.clock, 1);
    int64_t begun_ms = evd_clock_wall_ms(house.time);
    gate.meanwhile = add_studies_slowly;
    struct reply frozen = ask_ok(&house, &evd_command_freeze_flow, (struct evd_ids){.project = house.project},
                                 house.admin, command_id(3), "{\"name\":\"Report\"}");
    const struct evd_flow_report *report = BEHIND_READ(&house, flow_report, imports_id(&frozen, "id"), &arena);
    ck_assert_int_gt(evd_stamp_ms(evd_watermark_get(house.runtime, evd_clock_wall_ms(house.time))), begun_ms);
    ck_assert_int_eq(report->flow->counts.items[EVD_FLOW_DATABASES].n, FIXTURE_STUDIES);
    ck_assert_int_eq(evd_flow_report_end_ms(report), begun_ms);
    reply_done(&frozen);
    house_close(&house);
    evd_arena_done(&arena);
}
END_TEST

static void demote(void) {
    review_roles(&house, 3, "['reviewer']");
}

START_TEST(a_caller_who_loses_the_role_during_the_count_is_refused) {
    house_open(&house, 0);
    furnish();
    review_roles(&house, 3, "['admin']");
    gate.meanwhile = demote;
    struct reply reply = ask(&house, &evd_command_get_flow, session_ids(&house), person(3), evd_uuid_nil(), NULL);
    ck_assert(gate.meanwhile == NULL);
    ck_assert_int_eq(reply.code, EVD_REFUSED);
    reply_done(&reply);
    house_close(&house);
}
END_TEST

static void stop(void) {
    evd_runtime_stop_long_reads(house.runtime);
}

START_TEST(shutdown_ends_a_long_read) {
    house_open(&house, 0);
    furnish();
    gate.meanwhile = stop;
    struct asked *asked =
        asked_new(&house, &evd_command_get_flow, session_ids(&house), house.admin, evd_uuid_nil(), NULL);
    asked_go(asked);
    ck_assert_int_eq(asked_call(asked)->outcome.code, EVD_DRAINING);
    asked_drop(asked);
    house_close(&house);
}
END_TEST

static struct reply list_page(enum evd_flow_key key, const char *cursor, size_t limit) {
    const struct evd_command *command = &evd_command_list_flow_studies;
    struct evd_argument arguments[EVD_LIMIT_QUERY_PARAMETERS] = {{0}};
    for (size_t i = 0; command->query[i] != NULL; i++)
        if (strcmp(command->query[i]->name, "count") == 0)
            arguments[i] = (struct evd_argument){.count = 1, .number = key};
    struct asked *asked = asked_new(&house, command, session_ids(&house), house.admin, evd_uuid_nil(), NULL);
    asked_call(asked)->arguments = arguments;
    asked_call(asked)->page.limit = limit;
    if (cursor != NULL) asked_call(asked)->page.cursor = evd_text_from(cursor);
    gate.scans = 0;
    asked_go(asked);
    struct reply reply = asked_end(asked);
    ck_assert_int_eq(reply.code, EVD_OK);
    return reply;
}

/* The page after the cursor is `count` studies of the whole list, from `first` on. Returns its cursor, to be freed. */
static char *expect_page(const struct reply *whole, const char *cursor, size_t first, size_t count, bool is_counted) {
    struct reply page = list_page(EVD_FLOW_DATABASES, cursor, 3);
    const json_t *items = json_object_get(page.body, "items");
    ck_assert_int_eq(gate.scans > 0, is_counted);
    ck_assert_uint_eq(json_array_size(items), count);
    for (size_t i = 0; i < count; i++)
        ck_assert(
            json_equal(json_array_get(items, i), json_array_get(json_object_get(whole->body, "items"), first + i)));
    const char *next = json_string_value(json_object_get(page.body, "next"));
    char *copy = next == NULL ? NULL : strdup(next);
    reply_done(&page);
    return copy;
}

START_TEST(later_pages_of_a_count_do_not_count_again) {
    house_open(&house, 0);
    furnish();
    free(review_studies(&house, 8 - FIXTURE_STUDIES));
    struct reply whole = list_page(EVD_FLOW_DATABASES, NULL, EVD_LIMIT_PAGE);
    char *second = expect_page(&whole, NULL, 0, 3, false), *third = expect_page(&whole, second, 3, 3, false);
    ck_assert_ptr_null(expect_page(&whole, third, 6, 2, false));
    struct reply included = list_page(EVD_FLOW_NEW_REPORTS, second, 3); /* another list has another cache entry */
    ck_assert_uint_eq(json_array_size(json_object_get(included.body, "items")), 0);
    evd_test_clock_advance(&house.clock, EVD_LIMIT_RESULT_CACHE_MS);
    house_run(&house);
    free(expect_page(&whole, second, 3, 3, true));
    ck_assert_ptr_null(expect_page(&whole, third, 6, 2, false));
    free(review_studies(&house, 40));
    ck_assert_ptr_null(expect_page(&whole, third, 6, 2, false));
    reply_done(&included);
    reply_done(&whole);
    free(second);
    free(third);
    house_close(&house);
}
END_TEST

static void expect_flow(json_int_t records, bool is_counted) {
    gate.scans = 0;
    struct reply flow = ask_flow(session_ids(&house));
    ck_assert_int_eq(records_of(&flow), records);
    ck_assert_int_eq(gate.scans > 0, is_counted);
}

static void expect_checks(bool are_computed) {
    gate.scans = 0;
    streamed_done((struct streamed[]){review_export(&house, &evd_command_export_checks, EVD_LIMIT_PAGE)});
    ck_assert_int_eq(gate.scans > 0, are_computed);
}

static void add_study(void) {
    free(review_studies(&house, 1));
}

START_TEST(the_flow_and_the_checks_are_reused_until_their_project_changes) {
    house_open(&house, 0);
    furnish();
    expect_flow(FIXTURE_STUDIES, true);
    expect_checks(true);
    struct reply other = ask_ok(&house, &evd_command_create_project, (struct evd_ids){0}, house.admin, command_id(2),
                                "{\"name\":\"Other\"}");
    expect_flow(FIXTURE_STUDIES, false);
    expect_checks(false);
    add_study();
    expect_checks(true);
    expect_flow(FIXTURE_STUDIES + 1, false); /* the checks counted it */
    reply_done(&other);
    house_close(&house);
}
END_TEST

START_TEST(checks_that_a_write_overtook_are_not_reused) {
    house_open(&house, 0);
    furnish();
    gate.meanwhile = add_study;
    expect_checks(true);
    expect_checks(true);
    expect_checks(false);
    house_close(&house);
}
END_TEST

static void read_during_commit(void *self, const char *call, evd_collection in, size_t records) {
    (void)records;
    if (in != EVD_IN_STUDY || strcmp(call, "insert") != 0) return;
    struct reply flow = ask_flow(session_ids(&house));
    *(json_int_t *)self = records_of(&flow);
}

START_TEST(a_flow_includes_a_commit_that_is_visible_but_not_yet_acknowledged) {
    json_int_t records = 0;
    house_open(&house, 0);
    furnish();
    expect_flow(FIXTURE_STUDIES, true);
    evd_store_observe(house.store, read_during_commit, &records);
    add_study();
    ck_assert_int_eq(records, FIXTURE_STUDIES + 1);
    house_close(&house);
}
END_TEST

START_TEST(no_flow_is_reused_while_a_commit_may_still_take_effect) {
    enum { LANDS_WITHIN_MS = 5000 };
    house_open_scripted(&house, 0);
    furnish();
    scripted_lands_within(house.script, LANDS_WITHIN_MS);
    scripted_unknown(house.script, SCRIPTED_LOST_IN_THE_DARK, 1);
    char *body = save_body(&house, NULL, 1, 1, "an answer");
    struct reply saved = ask(&house, &evd_command_save, session_ids(&house), person(1), command_id(1), body);
    ck_assert_int_eq(saved.code, EVD_OUTCOME_UNKNOWN);
    expect_flow(FIXTURE_STUDIES, true);
    expect_flow(FIXTURE_STUDIES, true);
    evd_test_clock_advance(&house.clock, 2 * LANDS_WITHIN_MS);
    house_run(&house);
    expect_flow(FIXTURE_STUDIES, true);
    expect_flow(FIXTURE_STUDIES, false);
    reply_done(&saved);
    free(body);
    house_close(&house);
}
END_TEST

EVD_TEST_MAIN("commands: long reads", no_flow_is_reused_while_a_commit_may_still_take_effect,
              the_flow_and_the_checks_are_reused_until_their_project_changes,
              checks_that_a_write_overtook_are_not_reused,
              a_flow_includes_a_commit_that_is_visible_but_not_yet_acknowledged,
              held_long_reads_delay_no_save_no_role_change_and_no_other_project, held_exports_delay_no_save,
              a_flow_counts_one_instant_however_long_it_takes,
              a_frozen_report_ends_when_its_count_began_although_an_export_raised_the_watermark,
              a_caller_who_loses_the_role_during_the_count_is_refused, shutdown_ends_a_long_read,
              later_pages_of_a_count_do_not_count_again)
