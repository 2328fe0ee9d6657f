/* What a project's deletion leaves in the store. The rules are tested in tests/http/deletion.test.ts. */
#include "../support/publishing.h"
#include "../support/review.h"
#include "../support/screening.h"
#include "../support/scripted_store.h"

#include "evidenced/commands/plans.h"

static struct house house;

static size_t count_range(const struct evd_index *index, evd_uuid project) {
    enum { MOST = 5000 };
    struct evd_arena arena;
    struct evd_txn *txn;
    size_t count;
    evd_arena_init(&arena, 64 * EVD_MIB);
    ck_assert_int_eq(evd_txn_open(house.store, EVD_READ_SNAPSHOT, INT64_MAX, &arena, &txn).status, EVD_STORE_OK);
    const struct evd_range range = {.index = index, .project = project, .limit = MOST};
    struct evd_store_result result = evd_txn_scan(txn, &range, EVD_NEW_ARRAY(&arena, struct evd_key, MOST),
                                                  EVD_NEW_ARRAY(&arena, struct evd_image, MOST), &count);
    ck_assert_int_eq(result.status, EVD_STORE_OK); /* an index entry without its record is corrupt */
    evd_txn_close(txn);
    evd_arena_done(&arena);
    return count;
}

static size_t count_in(evd_collection in, evd_uuid project) {
    return count_range(&(struct evd_index){.on = in}, project);
}

/* Records and index entries. */
static size_t count_all(evd_uuid project) {
    const struct evd_catalogue *catalogue = evd_catalogue_stored();
    size_t count = 0;
    for (evd_collection in = 1; in < (evd_collection)EVD_COLLECTION_OUTSIDE; in++)
        if (evd_type_of_collection(in) != NULL) count += count_in(in, project);
    for (size_t i = 0; i < catalogue->index_count; i++)
        count += count_range(&catalogue->indexes[i], project);
    return count;
}

static void run(const struct evd_command *command, evd_uuid project, const char *body) {
    static unsigned serial = 900000;
    struct reply reply =
        ask_ok(&house, command, (struct evd_ids){.project = project}, house.admin, command_id(serial++), body);
    reply_done(&reply);
}

static void note_size(void *largest, const struct evd_write *writes, size_t count) {
    (void)writes;
    if (count > *(size_t *)largest) *(size_t *)largest = count;
}

START_TEST(a_deletion_erases_one_project_in_bounded_steps_after_a_restart) {
    size_t largest = 0;
    house_open_scripted(&house, 0);
    evd_uuid kept = screening_run_all(&house, NULL).project;
    house_furnish(&house, 1, 2);
    review_form(&house, "[{'id':'n','kind':'integer'}]");
    evd_uuid *studies = review_studies(&house, 300);
    (void)review_complete(&house, 1, studies[0], "[{'question':'n','value':1}]");
    free(studies);
    operations_finish(&house);
    size_t kept_count = count_all(kept), listed = count_in(EVD_IN_OWN_PROJECT, evd_uuid_nil());
    size_t members = count_in(EVD_IN_MEMBERSHIP, house.project), known = count_in(EVD_IN_KNOWN_PROJECT, evd_uuid_nil());
    ck_assert_uint_eq(count_in(EVD_IN_STUDY, house.project), 302);

    run(&evd_command_set_enrolment, house.project, "{\"enrolled\":false}");
    run(&evd_command_delete_project, house.project, NULL);
    house_restart(&house);
    scripted_before_commit(house.script, note_size, &largest);
    operations_finish(&house);
    ck_assert(largest > 100 && largest < 300);
    ck_assert_uint_eq(count_all(house.project), 0);
    ck_assert_uint_eq(count_all(kept), kept_count);
    ck_assert_uint_eq(count_in(EVD_IN_OWN_PROJECT, evd_uuid_nil()), listed - members);
    ck_assert_uint_eq(count_in(EVD_IN_KNOWN_PROJECT, evd_uuid_nil()), known - 1);
    ck_assert_uint_eq(count_in(EVD_IN_OPEN_OPERATION, evd_uuid_nil()), 0);

    /* A job that listed the project earlier would store that it has nothing to do there. */
    struct reply late = ask(&house, evd_job_backfill_citations.command, (struct evd_ids){.project = house.project},
                            evd_uuid_nil(), evd_uuid_nil(), NULL);
    ck_assert_int_eq(late.code, EVD_NOT_FOUND);
    reply_done(&late);
    ck_assert_uint_eq(count_all(house.project), 0);
    house_close(&house);
}
END_TEST

EVD_TEST_MAIN("commands: deletion", a_deletion_erases_one_project_in_bounded_steps_after_a_restart)
