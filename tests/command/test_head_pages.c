/*
 * An author's heads in the first and second page, in overflow pages and in separate records.
 */
#include "../support/behind.h"
#include "../support/extraction.h"

#include "evidenced/base/limits.h"
#include "evidenced/domain/forms/answer.h"
#include "evidenced/domain/sessions/head_page.h"
#include "evidenced/records/keys.h"

enum { QUESTIONS = 600, ID_BYTES = EVD_UUID_TEXT_BYTES + 1 };

static struct house house;
static struct evd_arena arena;

/* What the first reviewer's client knows. */
static struct client {
    unsigned commands;
    char version[ID_BYTES];
    char revisions[QUESTIONS + 1][ID_BYTES];
} client;

static void begin(unsigned questions) {
    client = (struct client){0};
    evd_arena_init(&arena, 256 * EVD_MIB);
    house_open(&house, 0);
    house_furnish(&house, questions, 2);
}

static void end(void) {
    house_close(&house);
    evd_arena_done(&arena);
}

static json_t *id_or_null(const char *id) {
    return id[0] == '\0' ? json_null() : json_string(id);
}

/* Saves a new value for q<first> to q<last>. */
static enum evd_outcome_code save(unsigned first, unsigned last) {
    char *empty = save_body(&house, client.version[0] == '\0' ? NULL : client.version, 1, 0, "");
    json_t *body = json_loads(empty, 0, NULL);
    client.commands++;
    for (unsigned i = first; i <= last; i++)
        json_array_append_new(json_object_get(body, "answers"),
                              json_pack("{s:o, s:o, s:o}", "question", json_sprintf("q%u", i), "value",
                                        json_sprintf("v%u", client.commands), "baseRevision",
                                        id_or_null(client.revisions[i])));
    char *text = json_dumps(body, 0);
    struct reply reply =
        ask(&house, &evd_command_save, session_ids(&house), person(1), command_id(client.commands), text);
    enum evd_outcome_code code = reply.code;
    if (code == EVD_OK) (void)snprintf(client.version, ID_BYTES, "%s", text_of(&reply, "versionId"));
    for (unsigned i = first; code == EVD_OK && i <= last; i++)
        (void)snprintf(client.revisions[i], ID_BYTES, "%s",
                       member_of(json_array_get(json_object_get(reply.body, "answers"), i - first), "revision"));
    reply_done(&reply);
    free(text);
    json_decref(body);
    free(empty);
    return code;
}

static evd_uuid first_page_id(void) {
    return evd_first_head_page_id(house.project, house.study, person(1));
}

static struct evd_head_page *first_page(void) {
    return BEHIND_READ(&house, head_page, first_page_id(), &arena);
}

static evd_uuid head_id(const char *question) {
    return evd_author_head_id(house.project, house.study, person(1),
                              evd_answer_context(evd_text_from(question), NULL, 0));
}

static evd_uuid overflow_page_id(const char *question) {
    return evd_overflow_head_page_id(first_page_id(), evd_head_overflow_page(head_id(question)));
}

static int64_t overflow_writes(void) {
    int64_t writes = 0;
    for (unsigned number = 0; number < EVD_HEAD_OVERFLOW_PAGES; number++) {
        const struct evd_head_page *page =
            BEHIND_READ(&house, head_page, evd_overflow_head_page_id(first_page_id(), number), &arena);
        writes += page == NULL ? 0 : page->base.version;
    }
    return writes;
}

static void assert_nothing_outdated(void) {
    struct reply read = extraction_read(&house, extraction_of_house(&house), 1);
    const json_t *answers = json_object_get(read.body, "answers");
    for (size_t i = 0; i < json_array_size(answers); i++)
        ck_assert(!json_is_true(json_object_get(json_array_get(answers, i), "outdated")));
    reply_done(&read);
}

static void assert_older_base_is_stale(unsigned question, const char older[static ID_BYTES]) {
    char current[ID_BYTES];
    memcpy(current, client.revisions[question], ID_BYTES);
    memcpy(client.revisions[question], older, ID_BYTES);
    ck_assert_int_eq(save(question, question), EVD_STALE_BASE);
    memcpy(client.revisions[question], current, ID_BYTES);
}

START_TEST(random_saves_of_a_large_form_always_meet_the_newest_head) {
    struct evd_test_random random;
    evd_test_random_init(&random, 82);
    begin(QUESTIONS);
    for (unsigned round = 1; round <= 60; round++) {
        unsigned count = 1 + (unsigned)evd_random_below(&random.random, round % 4 == 0 ? 300 : 20);
        unsigned first = 1 + (unsigned)evd_random_below(&random.random, QUESTIONS - count + 1);
        char older[ID_BYTES];
        memcpy(older, client.revisions[first], ID_BYTES);
        ck_assert_int_eq(save(first, first + count - 1), EVD_OK);
        ck_assert_uint_le(evd_head_entries_count(first_page()->heads), EVD_LIMIT_FIRST_PAGE_HEADS);
        assert_older_base_is_stale(first, older);
        assert_nothing_outdated();
        if (round == 30) behind_move_heads(&house, house.study, person(1), HEAD_LAYOUT_SEPARATE);
    }
    ck_assert_int_gt(overflow_writes(), EVD_HEAD_OVERFLOW_PAGES);
    end();
}
END_TEST

START_TEST(a_save_of_one_answer_writes_one_overflow_page_at_most) {
    begin(QUESTIONS);
    ck_assert_int_eq(save(1, QUESTIONS), EVD_OK);
    int64_t before = overflow_writes();
    ck_assert_int_eq(save(1, EVD_LIMIT_FIRST_PAGE_HEADS), EVD_OK);
    ck_assert_int_eq(save(1, 1), EVD_OK);
    ck_assert_int_eq(overflow_writes(), before);
    ck_assert_int_eq(save(QUESTIONS, QUESTIONS), EVD_OK);
    ck_assert_int_eq(overflow_writes(), before + 1);
    assert_nothing_outdated();
    end();
}
END_TEST

static struct evd_head_page *second_page(void) {
    return BEHIND_READ(&house, head_page, evd_overflow_head_page_id(first_page_id(), EVD_HEAD_SECOND_PAGE), &arena);
}

START_TEST(the_second_page_takes_the_first_pages_heads_until_overflow_pages_replace_it) {
    char older[ID_BYTES];
    begin(QUESTIONS);
    ck_assert_int_eq(save(1, EVD_LIMIT_SECOND_PAGE_HEADS), EVD_OK);
    memcpy(older, client.revisions[1], ID_BYTES);
    ck_assert_int_eq(save(1, EVD_LIMIT_FIRST_PAGE_HEADS), EVD_OK);
    ck_assert_int_eq(second_page()->base.version, 1);
    assert_older_base_is_stale(1, older);
    ck_assert_int_eq(save(EVD_LIMIT_SECOND_PAGE_HEADS, EVD_LIMIT_SECOND_PAGE_HEADS), EVD_OK);
    ck_assert_int_eq(second_page()->base.version, 2);
    ck_assert_int_eq(overflow_writes(), 0);
    assert_nothing_outdated();
    ck_assert_int_eq(save(QUESTIONS - EVD_LIMIT_FIRST_PAGE_HEADS, QUESTIONS), EVD_OK);
    ck_assert_ptr_null(second_page());
    assert_older_base_is_stale(1, older);
    assert_nothing_outdated();
    end();
}
END_TEST

START_TEST(a_separate_head_moves_into_the_page_when_it_is_written) {
    begin(3);
    ck_assert_int_eq(save(1, 2), EVD_OK);
    ck_assert(!first_page()->may_have_separate);
    behind_move_heads(&house, house.study, person(1), HEAD_LAYOUT_SEPARATE);
    assert_nothing_outdated();
    ck_assert_int_eq(save(1, 1), EVD_OK);
    struct evd_answer_head head;
    ck_assert(evd_head_entries_find(first_page()->heads, head_id("q1"), &head));
    ck_assert_int_eq(head.revision_seq, 2);
    ck_assert_ptr_null(BEHIND_READ(&house, annotation_head, head_id("q1"), &arena));
    assert_older_base_is_stale(2, (char[ID_BYTES]){0});
    assert_nothing_outdated();
    end();
}
END_TEST

START_TEST(a_first_save_in_another_form_meets_the_separate_head_of_a_shared_answer) {
    static const char question[] = "[{'id':'shared','label':'Shared','kind':'text'}]";
    begin(1);
    struct extraction one = extraction_add(&house, 1, question), other = extraction_add(&house, 2, question);
    struct reply saved = extraction_save(&house, one, 1, 1, NULL, "shared", "first", NULL);
    behind_move_heads(&house, house.study, person(1), HEAD_LAYOUT_SEPARATE);
    struct reply refused =
        extraction_ask(&house, &evd_command_save, other, 1, 2, NULL,
                       "'formVersion':1,'answers':[{'question':'shared','value':'second','baseRevision':null}]");
    ck_assert_int_eq(refused.code, EVD_STALE_BASE);
    reply_done(&refused);
    reply_done(&saved);
    end();
}
END_TEST

START_TEST(a_lost_overflow_page_is_corruption_and_not_a_first_answer) {
    begin(3);
    ck_assert_int_eq(save(1, 1), EVD_OK);
    behind_move_heads(&house, house.study, person(1), HEAD_LAYOUT_OVERFLOW);
    behind_lose(&house, EVD_IN_HEAD_PAGE, overflow_page_id("q1"));
    client.revisions[1][0] = '\0';
    ck_assert_int_eq(save(1, 1), EVD_STORE_IS_CORRUPT);
    end();
}
END_TEST

/* Fills a page with heads that belong to the same overflow page as `like`. */
static void fill_page(evd_uuid page_id, evd_uuid like, size_t count) {
    struct evd_head_page *page = BEHIND_READ(&house, head_page, page_id, &arena);
    struct evd_answer_head *heads = EVD_NEW_ARRAY(&arena, struct evd_answer_head, count);
    for (size_t i = 0; i < count; i++) {
        heads[i].id = evd_revision_pack_id(page_id, (int64_t)i);
        heads[i].id.bytes[0] = like.bytes[0];
    }
    page->heads = evd_head_entries_of(heads, count, &arena);
    BEHIND_REPLACE(&house, head_page, page);
}

START_TEST(a_save_that_no_page_can_hold_is_refused) {
    begin(3);
    ck_assert_int_eq(save(1, 1), EVD_OK);
    behind_move_heads(&house, house.study, person(1), HEAD_LAYOUT_OVERFLOW);
    fill_page(overflow_page_id("q1"), head_id("q1"), EVD_LIMIT_PAGE_HEADS);
    fill_page(first_page_id(), head_id("q1"), EVD_LIMIT_FIRST_PAGE_HEADS);
    client.revisions[1][0] = '\0';
    ck_assert_int_eq(save(1, 1), EVD_SIZE_LIMIT_EXCEEDED);
    end();
}
END_TEST

/* How many exposures the second reviewer's first Save on that study records. */
static size_t exposures_after_naming(evd_uuid study, const char *revision) {
    struct evd_ids ids = session_ids(&house);
    ids.study = study;
    char *members = json_of("'formVersion':1,'answers':[],'exposures':['%s']", revision);
    char *body = extraction_body(extraction_of_house(&house), NULL, members);
    struct reply reply = ask_ok(&house, &evd_command_save, ids, person(2), command_id(100 + ++client.commands), body);
    reply_done(&reply);
    free(body);
    free(members);
    return behind_count(&house, EVD_INDEX_exposures_of_session, NULL, 0);
}

START_TEST(a_revision_in_no_pack_is_an_exposure_only_on_its_own_study) {
    char too_long_for_a_pack[4000] = {0};
    memset(too_long_for_a_pack, 'x', sizeof too_long_for_a_pack - 1);
    begin(1);
    struct reply saved =
        extraction_save(&house, extraction_of_house(&house), 1, 1, NULL, "q1", too_long_for_a_pack, NULL);
    const char *revision = member_of(extraction_answer(&saved, "q1"), "revision");
    ck_assert(evd_uuid_is_nil(evd_head_entries_at(first_page()->heads, 0).pack));
    ck_assert_uint_eq(exposures_after_naming(house.other_study, revision), 0);
    ck_assert_uint_eq(exposures_after_naming(house.study, revision), 1);
    reply_done(&saved);
    end();
}
END_TEST

EVD_TEST_MAIN("commands: pages of heads", random_saves_of_a_large_form_always_meet_the_newest_head,
              a_save_of_one_answer_writes_one_overflow_page_at_most,
              the_second_page_takes_the_first_pages_heads_until_overflow_pages_replace_it,
              a_separate_head_moves_into_the_page_when_it_is_written,
              a_first_save_in_another_form_meets_the_separate_head_of_a_shared_answer,
              a_lost_overflow_page_is_corruption_and_not_a_first_answer, a_save_that_no_page_can_hold_is_refused,
              a_revision_in_no_pack_is_an_exposure_only_on_its_own_study)
