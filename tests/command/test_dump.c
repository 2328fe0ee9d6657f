/* What a dump and a load do to the store. People and the command line are tested in tests/http/dump.test.ts. */
#include "../support/calls.h"
#include "../support/dumping.h"
#include "../support/imports.h"
#include "../support/publishing.h"
#include "../support/review.h"
#include "../support/screening.h"

#include "evidenced/commands/plans.h"
#include "evidenced/formats/dump/dump.h"

static struct house house;

static enum evd_outcome_code run(const struct evd_command *command, const char *body) {
    static unsigned serial = 900000;
    struct reply reply =
        ask(&house, command, (struct evd_ids){.project = house.project}, house.admin, command_id(serial++), body);
    enum evd_outcome_code code = reply.code;
    reply_done(&reply);
    return code;
}

static void delete_project(void) {
    ck_assert_int_eq(run(&evd_command_set_enrolment, "{\"enrolled\":false}"), EVD_OK);
    ck_assert_int_eq(run(&evd_command_delete_project, NULL), EVD_OK);
}

struct contents {
    size_t count;
    struct evd_sha256 digest; /* without the ledger, to which a load adds an entry */
};

static struct contents stored(void) {
    enum { MOST = 2000 };
    static struct evd_key keys[MOST];
    static struct evd_image images[MOST];
    struct evd_sha256_running digest;
    struct evd_arena arena;
    struct evd_txn *txn;
    size_t count, total = 0;
    evd_arena_init(&arena, 64 * EVD_MIB);
    evd_sha256_begin(&digest);
    ck_assert_int_eq(evd_txn_open(house.store, EVD_READ_SNAPSHOT, INT64_MAX, &arena, &txn).status, EVD_STORE_OK);
    for (evd_collection in = 1; in < (evd_collection)EVD_COLLECTION_OUTSIDE; in++) {
        if (evd_type_of_collection(in) == NULL) continue;
        const struct evd_range range = {
            .index = &(struct evd_index){.on = in}, .project = house.project, .limit = MOST};
        ck_assert_int_eq(evd_txn_scan(txn, &range, keys, images, &count).status, EVD_STORE_OK);
        total += count;
        for (size_t i = 0; i < count && in != EVD_IN_COMMAND_LEDGER; i++)
            evd_sha256_add(&digest, images[i].bson, images[i].size_bytes);
    }
    evd_txn_close(txn);
    evd_arena_done(&arena);
    return (struct contents){.count = total, .digest = evd_sha256_so_far(&digest)};
}

static void open_review(void) {
    house_open(&house, 0);
    house_furnish(&house, 1, 2);
    for (unsigned who = 0; who < 10; who++) { /* a load marks the members that the server does not know */
        struct reply named =
            ask_ok(&house, &evd_command_set_name, (struct evd_ids){0}, person(who), evd_uuid_nil(), "{\"name\":\"N\"}");
        reply_done(&named);
    }
    free(review_studies(&house, 300));
    operations_finish(&house);
}

START_TEST(a_load_restores_the_snapshot_byte_for_byte_through_restarts_and_retries) {
    struct streamed dump = {0};
    open_review();
    struct asked *download = dumping_begin(&house, house.project);
    const struct contents before = stored();
    ck_assert(asked_piece(download, &dump));
    review_roles(&house, 1, "[]");
    ck_assert_int_eq(run(&evd_command_add_studies, "{\"studies\":[{\"title\":\"Too late\"}]}"), EVD_OK);
    while (asked_piece(download, &dump)) {
    }
    asked_drop(download);
    operations_finish(&house);
    delete_project();
    operations_finish(&house);
    for (struct evd_text rest = {dump.bytes, dump.size_bytes}; rest.size_bytes > 0;) {
        struct evd_text block = dumping_next_block(&rest);
        ck_assert_int_eq(run(&evd_command_list_studies, NULL), EVD_NOT_FOUND);
        ck_assert_int_eq(dumping_load_block(&house, house.project, block), EVD_OK);
        house_restart(&house);
        ck_assert_int_eq(dumping_load_block(&house, house.project, block), EVD_OK);
    }
    const struct contents after = stored();
    ck_assert_uint_eq(after.count, before.count + 1);
    ck_assert(evd_sha256_equal(&after.digest, &before.digest));
    streamed_done(&dump);
    house_close(&house);
}
END_TEST

static void expire_loads_after(int64_t minutes) {
    evd_test_clock_advance(&house.clock, minutes * 60000);
    struct asked *job =
        asked_new(&house, evd_job_expire_loads.command, (struct evd_ids){0}, evd_uuid_nil(), evd_uuid_nil(), NULL);
    asked_go(job);
    asked_await(job);
    ck_assert_int_eq(asked_call(job)->outcome.code, EVD_OK);
    asked_drop(job);
    operations_finish(&house);
}

START_TEST(a_load_takes_one_dump_in_order_and_is_erased_when_abandoned) {
    open_review();
    struct streamed dump = dumping_dump(&house, house.project);
    expire_loads_after(1);
    struct streamed other = dumping_dump(&house, house.project);
    struct evd_text rest = {dump.bytes, dump.size_bytes}, other_rest = {other.bytes, other.size_bytes};
    struct evd_text first = dumping_next_block(&rest), second = dumping_next_block(&rest),
                    third = dumping_next_block(&rest);
    ck_assert_int_eq(dumping_load_block(&house, house.project, first), EVD_IN_USE);
    delete_project();
    ck_assert_int_eq(dumping_load_block(&house, house.project, first), EVD_FENCED);
    operations_finish(&house);
    ck_assert_int_eq(dumping_load_block(&house, house.study, first), EVD_MALFORMED);
    calls_watch(&house);
    ck_assert_int_eq(dumping_load_block(&house, house.project, first), EVD_OK);
    ck_assert_str_eq(calls_watched(&house),
                     "get project 1\nget projectDeletion 1\nget projectLoad 1\ninsert projectLoad 1\n");
    ck_assert_int_eq(dumping_load_block(&house, house.project, third), EVD_MALFORMED);
    ck_assert_int_eq(dumping_load_block(&house, house.project, dumping_next_block(&other_rest)), EVD_IN_USE);
    ck_assert_int_eq(dumping_load_block(&house, house.project, dumping_next_block(&other_rest)), EVD_MALFORMED);
    ck_assert_int_eq(dumping_load_block(&house, house.project, second), EVD_OK);
    expire_loads_after(59);
    ck_assert_uint_gt(stored().count, 0);
    expire_loads_after(1);
    ck_assert_uint_eq(stored().count, 0);
    ck_assert_int_eq(dumping_load_block(&house, house.project, third), EVD_MALFORMED);
    dumping_load(&house, house.project, &other);
    size_t loaded = stored().count;
    expire_loads_after(61);
    ck_assert_uint_eq(stored().count, loaded);
    streamed_done(&dump);
    streamed_done(&other);
    house_close(&house);
}
END_TEST

START_TEST(a_dump_fails_without_disk_space_and_after_its_request_expired) {
    house_open(&house, 0);
    house_furnish(&house, 1, 2);
    struct asked *full = dumping_begin(&house, house.project), *late = dumping_begin(&house, house.project);
    struct streamed dump = {0};
    asked_call(full)->temporary.free_bytes_floor = INT64_MAX;
    ck_assert(!asked_piece(full, &dump) && dump.code == EVD_STORE_IS_UNAVAILABLE);
    streamed_done(&dump);
    expire_loads_after(11);
    struct asked *again = asked_twin(late); /* with a new deadline */
    dump = (struct streamed){0};
    ck_assert(!asked_piece(again, &dump) && dump.code == EVD_NOT_FOUND);
    streamed_done(&dump);
    asked_drop(again);
    asked_drop(late);
    asked_drop(full);
    house_close(&house);
}
END_TEST

EVD_TEST_MAIN("commands: dump", a_load_restores_the_snapshot_byte_for_byte_through_restarts_and_retries,
              a_load_takes_one_dump_in_order_and_is_erased_when_abandoned,
              a_dump_fails_without_disk_space_and_after_its_request_expired)
