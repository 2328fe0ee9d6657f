/* An import that ends by starting a duplicate search. */
#include "../support/behind.h"
#include "../support/imports.h"

#include "evidenced/commands/bodies.h"
#include "evidenced/records/bson.h"

extern const struct evd_command evd_command_apply_import_batch;

#define PAPER(journal)                                                                                                 \
    "title,authors,year,volume,pages,journal\nEarly walking after hip surgery,Okafor N,2015,4,10-19," journal "\n"

enum { FURNISHED = 2 }; /* studies, which a batch added */

static struct house house;
static struct imports imports;
static unsigned next_id = 100;

static void begin(void) {
    house_open(&house, 0);
    house_furnish(&house, 1, FURNISHED);
    imports_open(&imports, &house);
    (void)imports_begin(&imports, next_id++, &(struct import_file){.content = PAPER("Gait Research")});
    imports_run(&imports);
}

static void end(size_t imported_studies) {
    imports_run(&imports);
    ck_assert_uint_eq(imports.stuck, 0);
    ck_assert_uint_eq(behind_count(&house, EVD_INDEX_studies, NULL, 0), FURNISHED + imported_studies);
    imports_expect_sound(&imports);
    imports_close(&imports);
    house_close(&house);
}

static evd_uuid import_and_search(const char *csv) {
    return imports_begin(&imports, next_id++, &(struct import_file){.content = csv, .finds_duplicates = true});
}

static evd_uuid search_of(evd_uuid import) {
    struct reply reply = imports_look(&imports, import);
    ck_assert_str_eq(text_of(&reply, "status"), "succeeded");
    evd_uuid search = imports_id(&reply, "duplicateSearchId");
    reply_done(&reply);
    return search;
}

static void expect_count(long long unsearched, bool is_running) {
    struct reply reply = ask_ok(&house, &evd_command_count_duplicates, (struct evd_ids){.project = house.project},
                                house.admin, command_id(0), NULL);
    ck_assert_int_eq(json_integer_value(json_object_get(reply.body, "unsearched")), unsearched);
    ck_assert((json_object_get(reply.body, "runningSearchId") != NULL) == is_running);
    reply_done(&reply);
}

START_TEST(the_search_follows_wherever_the_driver_is_replaced) {
    bool was_running = true;
    for (unsigned steps = 0; was_running; steps++) {
        begin();
        (void)import_and_search(PAPER("Gait Res"));
        for (unsigned i = 0; i < steps; i++)
            was_running = imports_step(&imports);
        imports_close(&imports);
        imports_open(&imports, &house);
        end(1);
    }
}
END_TEST

START_TEST(an_import_waits_for_a_running_search_and_starts_its_own) {
    begin();
    evd_uuid first = import_and_search(PAPER("Gait Res")), second = import_and_search(PAPER("GAIT RES."));
    bool has_waited = false;
    while (imports_step_until(&imports, &evd_command_apply_import_batch))
        has_waited |= imports.last_code == EVD_FENCED;
    ck_assert(has_waited);
    ck_assert(!evd_uuid_equal(search_of(first), search_of(second)));
    expect_count(0, false);
    end(1);
}
END_TEST

START_TEST(an_older_daemon_that_takes_over_is_asked_to_merge_nothing) {
    struct evd_arena arena;
    struct evd_find_duplicates_request as_it_reads = {0};
    evd_arena_init(&arena, EVD_MIB);
    begin();
    const evd_uuid import = import_and_search(PAPER("Gait Res"));
    ck_assert(!BEHIND_READ(&house, operation, import, &arena)->finds_all_duplicates);
    ck_assert(imports_step_until(&imports, &evd_command_apply_import_batch));
    const struct evd_text state = BEHIND_READ(&house, operation, search_of(import), &arena)->state;
    ck_assert(evd_bson_decode(&evd_type_find_duplicates_request, (const uint8_t *)state.bytes, state.size_bytes, &arena,
                              &as_it_reads) != EVD_DECODED_CORRUPT);
    ck_assert(as_it_reads.queue_only);
    end(1);
    evd_arena_done(&arena);
}
END_TEST

START_TEST(an_import_that_an_older_daemon_began_starts_its_search) {
    struct evd_arena arena;
    evd_arena_init(&arena, EVD_MIB);
    begin();
    const evd_uuid id = imports_begin(&imports, next_id++, &(struct import_file){.content = PAPER("Gait Res")});
    struct evd_operation *import = BEHIND_READ(&house, operation, id, &arena);
    import->finds_all_duplicates = true;
    BEHIND_REPLACE(&house, operation, import);
    end(1);
    evd_arena_done(&arena);
}
END_TEST

/* The driver is not told, so the test decides when the search takes its steps. */
static evd_uuid request_search(void) {
    struct reply reply = ask_ok(&house, &evd_command_find_duplicates, (struct evd_ids){.project = house.project},
                                house.admin, command_id(next_id++), "{}");
    evd_uuid search = imports_id(&reply, "id");
    reply_done(&reply);
    return search;
}

static void expect_status(evd_uuid operation, const char *status) {
    struct reply reply = imports_look(&imports, operation);
    ck_assert_str_eq(text_of(&reply, "status"), status);
    reply_done(&reply);
}

START_TEST(searches_that_follow_an_import_wait_for_its_search) {
    begin();
    evd_uuid import = import_and_search(PAPER("Gait Res"));
    ck_assert(imports_step_until(&imports, &evd_command_apply_import_batch));
    evd_uuid first = request_search(), second = request_search();
    evd_driver_poke(imports.driver, house.project, first);
    evd_driver_poke(imports.driver, house.project, second);
    while (imports_step(&imports))
        imports_expect_sound(&imports);
    expect_status(search_of(import), "succeeded");
    expect_status(first, "succeeded");
    expect_status(second, "succeeded");
    expect_count(0, false);
    end(1);
}
END_TEST

START_TEST(cancelling_a_waiting_search_leaves_the_running_one) {
    begin();
    evd_uuid running = request_search(), waiting = request_search();
    evd_driver_poke(imports.driver, house.project, waiting);
    while (imports.last_code != EVD_FENCED)
        ck_assert(imports_step(&imports));
    struct evd_ids ids = {.project = house.project, .operation = waiting};
    struct reply reply = ask_ok(&house, &evd_command_cancel_operation, ids, house.admin, command_id(next_id++), NULL);
    reply_done(&reply);
    imports_run(&imports);
    expect_status(waiting, "refused");
    expect_count(1 + FURNISHED, true);
    evd_driver_poke(imports.driver, house.project, running);
    imports_run(&imports);
    expect_status(running, "succeeded");
    end(1);
}
END_TEST

START_TEST(cancelling_the_search_keeps_the_import_unsearched) {
    begin();
    evd_uuid import = import_and_search(PAPER("Gait Res"));
    ck_assert(imports_step_until(&imports, &evd_command_apply_import_batch));
    expect_count(2 + FURNISHED, true);
    struct evd_ids ids = {.project = house.project, .operation = search_of(import)};
    struct reply reply = ask_ok(&house, &evd_command_cancel_operation, ids, house.admin, command_id(next_id++), NULL);
    reply_done(&reply);
    imports_run(&imports);
    expect_count(2 + FURNISHED, false);
    end(2);
}
END_TEST

START_TEST(unsearched_imports_are_counted_beyond_one_page) {
    begin();
    for (unsigned i = 0; i < EVD_LIMIT_PAGE_DEFAULT; i++) {
        char *csv = imports_csv(i, 1);
        (void)imports_begin(&imports, next_id++, &(struct import_file){.content = csv});
        imports_run(&imports);
        free(csv);
    }
    expect_count(EVD_LIMIT_PAGE_DEFAULT + 1 + FURNISHED, false);
    end(EVD_LIMIT_PAGE_DEFAULT + 1);
}
END_TEST

EVD_TEST_MAIN("commands: import with a duplicate search", the_search_follows_wherever_the_driver_is_replaced,
              an_import_waits_for_a_running_search_and_starts_its_own,
              an_older_daemon_that_takes_over_is_asked_to_merge_nothing,
              an_import_that_an_older_daemon_began_starts_its_search,
              searches_that_follow_an_import_wait_for_its_search, cancelling_a_waiting_search_leaves_the_running_one,
              cancelling_the_search_keeps_the_import_unsearched, unsearched_imports_are_counted_beyond_one_page)
