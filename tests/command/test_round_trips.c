/* Round trips of a reviewer's frequent commands. On MongoDB 8 each read is one, and a commit is two. */
#include "../support/behind.h"
#include "../support/dumping.h"
#include "../support/extraction.h"
#include "../support/imports.h"
#include "../support/publishing.h"

#include "evidenced/records/keys.h"
#include "evidenced/store/adapter.h"

enum { COMMIT_TRIPS = 2, STUDIES = 12 };

static struct house house;
static struct evd_ids ids;
static const struct evd_store_adapter *real;
static unsigned reads;

static struct evd_store_result count_get(struct evd_txn *txn, const struct evd_key *keys, size_t count,
                                         struct evd_image *ret_images) {
    reads++;
    return real->txn_get(txn, keys, count, ret_images);
}

static struct evd_store_result count_scan(struct evd_txn *txn, const struct evd_range *range, struct evd_key *ret_keys,
                                          struct evd_image *ret_images, size_t *ret_count) {
    reads++;
    return real->txn_scan(txn, range, ret_keys, ret_images, ret_count);
}

struct id_text {
    char text[EVD_UUID_TEXT_BYTES + 1];
};

static struct id_text format(evd_uuid id) {
    struct id_text formatted = {0};
    evd_uuid_format(id, formatted.text);
    return formatted;
}

/* Counts the command's reads, and returns this member of its receipt. Takes `body`. */
static evd_uuid run(const struct evd_command *command, unsigned who, char *body, const char *member) {
    static unsigned key = 500;
    reads = 0;
    struct reply reply = ask_ok(&house, command, ids, person(who), command_id(key++), body);
    evd_uuid id = member == NULL ? evd_uuid_nil() : imports_id(&reply, member);
    reply_done(&reply);
    free(body);
    return id;
}

static void open_project(void) {
    static struct evd_store_adapter counting;
    house_open(&house, 0);
    house_furnish(&house, 2, 2);
    ids = (struct evd_ids){.project = house.project};
    real = house.store->adapter;
    counting = *real;
    counting.txn_get = count_get;
    counting.txn_scan = count_scan;
    house.store->adapter = &counting;
}

static void close_project(void) {
    house.store->adapter = real;
    house_close(&house);
}

/* The fixture's own form is in two stages, which takes one more read. */
static void add_extraction(void) {
    ids.form = house.form =
        run(&evd_command_create_form, 0,
            json_of("{'name':'G','capacity':{'target':2},'questions':[{'id':'q1','label':'A','kind':'text'},"
                    "{'id':'q2','label':'B','kind':'text'}]}"),
            "id");
    house.stage = run(&evd_command_create_stage, 0, json_of("{'name':'G','formId':'%s'}", format(ids.form).text), "id");
    run(&evd_command_publish_form, 0, json_of("{'baseVersion':2}"), NULL);
    ids.study = house.study;
}

static void expect_no_findings(void) {
    struct streamed lines =
        ask_streamed(&house, &evd_command_verify_project, (struct evd_ids){.project = house.project}, house.admin, 100);
    ck_assert_msg(strstr(lines.bytes, "\"findings\":0") != NULL, "%s", lines.bytes);
    streamed_done(&lines);
}

START_TEST(a_later_Save_takes_three_and_keeps_what_a_colleague_did_meanwhile) {
    open_project();
    add_extraction();
    evd_uuid base = run(&evd_command_save, 1, save_body(&house, NULL, 1, 1, "a"), "versionId");
    run(&evd_command_complete, 2, save_body(&house, NULL, 1, 2, "b"), NULL);
    run(&evd_command_save, 1, save_body(&house, format(base).text, 2, 2, "a"), NULL);
    ck_assert_uint_eq(reads + COMMIT_TRIPS, 3);
    expect_no_findings();
    close_project();
}
END_TEST

START_TEST(a_linked_accounts_Save_takes_three_and_verify_checks_the_link) {
    open_project();
    add_extraction();
    evd_uuid base = run(&evd_command_save, 1, save_body(&house, NULL, 1, 1, "a"), "versionId");
    dumping_link(&house, person(1), person(77));
    run(&evd_command_get_session, 77, NULL, NULL); /* finds the member */
    run(&evd_command_save, 77, save_body(&house, format(base).text, 2, 2, "a"), NULL);
    ck_assert_uint_eq(reads + COMMIT_TRIPS, 3);
    expect_no_findings();
    behind_lose(&house, EVD_IN_OWN_PROJECT, evd_own_project_id(person(77), house.project));
    struct streamed lines =
        ask_streamed(&house, &evd_command_verify_project, (struct evd_ids){.project = house.project}, house.admin, 100);
    ck_assert_ptr_nonnull(strstr(lines.bytes, "a linked account"));
    streamed_done(&lines);
    close_project();
}
END_TEST

START_TEST(a_Save_recomputes_a_summary_that_disagrees_with_its_session) {
    struct evd_arena arena = {.cap_bytes = SIZE_MAX};
    open_project();
    add_extraction();
    evd_uuid base = run(&evd_command_save, 1, save_body(&house, NULL, 1, 1, "a"), "versionId");
    run(&evd_command_complete, 2, save_body(&house, NULL, 1, 2, "b"), NULL);
    struct evd_study *study = BEHIND_READ(&house, study, house.study, &arena);
    study->summary->forms.items[0].members.count = 0;
    BEHIND_REPLACE(&house, study, study);
    run(&evd_command_save, 1, save_body(&house, format(base).text, 2, 2, "a"), NULL);
    study = BEHIND_READ(&house, study, house.study, &arena);
    ck_assert_uint_eq(study->summary->forms.items[0].members.count, 2);
    evd_arena_done(&arena);
    close_project();
}
END_TEST

static void add_studies(unsigned first) {
    for (unsigned i = first; i < first + STUDIES; i++)
        run(&evd_command_add_studies, 0, json_of("{'studies':[{'title':'Study %u'}]}", i), NULL);
}

static void add_screening(void) {
    add_studies(0);
    ids.profile =
        run(&evd_command_create_profile, 0, json_of("{'name':'P','definition':{'agreement':{'mode':'dual'}}}"), "id");
    run(&evd_command_publish_profile, 0, json_of("{'baseVersion':1}"), NULL);
    ids.stage =
        run(&evd_command_create_stage, 0, json_of("{'name':'P','profileId':'%s'}", format(ids.profile).text), "id");
    run(&evd_command_next_study, 1, json_of("{}"), NULL); /* starts filling the pool's index */
    operations_finish(&house);
}

START_TEST(a_vote_takes_five_and_next_seven) {
    open_project();
    add_screening();
    for (unsigned who = 1; who <= 2; who++) {
        unsigned excess = 0;
        for (unsigned i = 0; i < STUDIES; i++) {
            ids.study = evd_uuid_nil();
            ids.study = run(&evd_command_next_study, who, json_of("{}"), "study");
            if (reads + COMMIT_TRIPS > 7) excess += reads + COMMIT_TRIPS - 7;
            run(&evd_command_decide, who, json_of("{'profileVersion':1,'decision':'include'}"), NULL);
            ck_assert_uint_eq(reads + COMMIT_TRIPS, 5);
        }
        ck_assert_uint_le(excess, 1); /* once in a lap, the walk continues at the pool's start */
    }
    expect_no_findings();
    close_project();
}
END_TEST

START_TEST(a_stranger_is_refused_after_one_page_of_stages_and_a_member_gets_all) {
    open_project();
    add_screening();
    for (unsigned i = 0; i < 40; i++)
        ids.stage = run(&evd_command_create_stage, 0,
                        json_of("{'name':'Z%02u','profileId':'%s'}", i, format(ids.profile).text), "id");
    reads = 0;
    struct reply reply = ask(&house, &evd_command_next_study, ids, person(99), command_id(1), "{}");
    ck_assert_int_eq(reply.code, EVD_NOT_FOUND);
    ck_assert_uint_eq(reads, 3); /* the third looks for a link */
    reply_done(&reply);
    run(&evd_command_next_study, 2, json_of("{}"), "study");
    close_project();
}
END_TEST

EVD_TEST_MAIN("commands: round trips", a_linked_accounts_Save_takes_three_and_verify_checks_the_link,
              a_later_Save_takes_three_and_keeps_what_a_colleague_did_meanwhile,
              a_Save_recomputes_a_summary_that_disagrees_with_its_session, a_vote_takes_five_and_next_seven,
              a_stranger_is_refused_after_one_page_of_stages_and_a_member_gets_all)
