#include "../support/behind.h"
#include "../support/extraction.h"
#include "../support/imports.h"
#include "evidenced/workflow/indexing.h"

#include "evidenced/base/buffer.h"
#include "evidenced/domain/studies/search.h"
#include "evidenced/runtime/job.h"

extern const struct evd_command evd_command_apply_import_batch;
extern const struct evd_job evd_job_index_studies, evd_job_update_listings;

static struct house house;
static struct evd_arena arena;
static struct evd_ids ids;
static unsigned key = 100;
static size_t entries_read, pages;
static bool indexing;

static void count_entries(void *self, const char *call, evd_collection in, size_t records) {
    (void)self, (void)call;
    if (in == EVD_IN_SEARCH_ENTRY) entries_read += records;
}

/* Returns the number of runs in the round. */
static unsigned run_job(const struct evd_job *periodic, int64_t after_ms) {
    unsigned runs = 0;
    house.clock.wall_ms += after_ms;
    for (struct evd_job_run run = {.again = true}; run.again; runs++) {
        struct asked *job = asked_new(&house, periodic->command, ids, house.admin, command_id(0), NULL);
        asked_call(job)->request = &run;
        asked_go(job);
        struct reply reply = asked_end(job);
        ck_assert_int_eq(reply.code, EVD_OK);
        reply_done(&reply);
    }
    return runs;
}

static void run_indexer(void) {
    run_job(&evd_job_index_studies, 2000);
}

/* Takes `body`. */
static void post(const struct evd_command *command, char *body) {
    struct reply reply = ask_ok(&house, command, ids, house.admin, command_id(key++), body);
    if (command == &evd_command_create_project) house.project = ids.project = imports_id(&reply, "id");
    reply_done(&reply);
    free(body);
}

static void begin(void) {
    house_open(&house, 0);
    evd_arena_init(&arena, 16 * EVD_MIB);
    house.admin = person(0);
    post(&evd_command_create_project, json_of("{'name':'P'}"));
    evd_store_observe(house.store, count_entries, NULL);
    run_indexer();
}

static void end(void) {
    evd_arena_done(&arena);
    house_close(&house);
}

/* The number of matches on all pages, none of which may repeat. ids.study becomes the first. */
static size_t search(const char *words, size_t limit) {
    struct evd_text query = evd_text_from(words), cursor = {0};
    const struct evd_argument arguments[3] = {{.texts = &query, .count = 1}};
    json_t *seen = json_object();
    size_t count = entries_read = pages = 0;
    do {
        struct asked *asked = asked_new(&house, &evd_command_search_studies, ids, house.admin, command_id(0), NULL);
        asked_call(asked)->arguments = arguments;
        asked_call(asked)->page = (struct evd_page){.limit = limit, .cursor = cursor};
        asked_go(asked);
        struct reply reply = asked_end(asked);
        ck_assert_int_eq(reply.code, EVD_OK);
        const json_t *items = json_object_get(reply.body, "items");
        ck_assert_uint_le(json_array_size(items), limit);
        for (size_t i = 0; i < json_array_size(items); i++) {
            const struct reply item = {.body = json_array_get(items, i)};
            json_object_set_new(seen, text_of(&item, "id"), json_true());
            if (count++ == 0) ids.study = imports_id(&item, "id");
        }
        indexing = json_is_true(json_object_get(reply.body, "indexing"));
        cursor = evd_text_copy(&arena, evd_text_from(json_string_value(json_object_get(reply.body, "next"))));
        reply_done(&reply);
        pages++;
    } while (cursor.size_bytes > 0);
    ck_assert_uint_eq(json_object_size(seen), count);
    json_decref(seen);
    return count;
}

static void add_numbered(unsigned from, unsigned to) {
    struct evd_buffer body;
    evd_buffer_init(&body, &arena, 1024);
    for (unsigned i = from; i < to; i++)
        evd_buffer_print(&body, "%s{\"title\":\"All b%u c%u n%u\"}", i == from ? "{\"studies\":[" : ",", i % 2, i % 3,
                         i);
    evd_buffer_print(&body, "]}");
    post(&evd_command_add_studies, strndup(evd_buffer_text(&body).bytes, evd_buffer_text(&body).size_bytes));
}

START_TEST(words_match_whatever_their_case_accents_and_markup) {
    static const struct {
        const char *text, *query;
        bool matches;
    } cases[] = {{"Müller, J.;O’Brien", "o'brien MULLER j", true},
                 {"<i>TNF</i>-α in CD4+ cells", "the cd4 tnf alpha", true},
                 {"Vitamin D", "vitamin c", false},
                 {"Diabetes", "diabet", false},
                 {"针灸治疗COVID患者", "治疗 covid", true},
                 {"针灸治疗", "患者", false},
                 {"Лечение ИНСУЛЬТА", "инсульта", true},
                 {"a\xff b", "b", true}};
    evd_arena_init(&arena, EVD_MIB);
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        struct evd_texts query = evd_search_terms(evd_text_from(cases[i].query), &arena);
        ck_assert_uint_gt(query.count, 0);
        ck_assert_msg(evd_search_matches(evd_search_terms(evd_text_from(cases[i].text), &arena), query) ==
                          cases[i].matches,
                      "%s", cases[i].query);
    }
    struct evd_buffer many;
    evd_buffer_init(&many, &arena, 1024);
    for (unsigned i = 0; i < 2 * EVD_SEARCH_TERMS; i++)
        evd_buffer_print(&many, "w%u ", i);
    ck_assert_uint_eq(evd_search_terms(evd_buffer_text(&many), &arena).count, EVD_SEARCH_TERMS);
    evd_arena_done(&arena);
}
END_TEST

START_TEST(identifiers_come_first_and_corrections_show_at_once) {
    begin();
    post(&evd_command_add_studies, json_of("{'studies':[{'title':'COVID-19'},{'title':'19 "
                                           "cases','authors':'Li'},{'title':'Old 19','pmid':'19','doi':'10.1/A'}]}"));
    run_indexer();
    ck_assert_uint_eq(search("li cases", 1), 1);
    ck_assert_uint_eq(search("the", 1), 0);
    ck_assert_uint_eq(search("https://doi.org/10.1/a", 1), 1);
    evd_uuid holder = ids.study;
    ck_assert_uint_eq(search("19", 1), 3);
    ck_assert(evd_uuid_equal(ids.study, holder));
    post(&evd_command_correct_study, json_of("{'metadataVersion':0,'set':{'title':'New'}}"));
    for (int round = 0; round < 2; round++, run_indexer()) {
        ck_assert_uint_eq(search("old", 9), 0);
        ck_assert_uint_eq(search("new", 9), 1);
        ck_assert(!indexing);
    }
    for (int is_lost = 0; is_lost < 2; is_lost++) {
        if (is_lost) behind_lose(&house, EVD_IN_SEARCH_ENTRY, holder);
        struct streamed report = ask_streamed(&house, &evd_command_verify_project, ids, house.admin, 2);
        ck_assert_int_eq(strstr(report.bytes, "the words of the study") != NULL, is_lost);
        streamed_done(&report);
    }
    end();
}
END_TEST

START_TEST(only_an_identifier_finds_a_merged_study) {
    begin();
    post(&evd_command_add_studies, json_of("{'studies':[{'title':'Copy','pmid':'7'}]}"));
    run_indexer();
    ck_assert_uint_eq(search("copy", 9), 1);
    struct evd_study *study = BEHIND_READ(&house, study, ids.study, &arena);
    struct evd_study_removal removal = {.at = 1, .event = command_id(1), .merged_into = command_id(2)};
    study->removed = &removal;
    BEHIND_REPLACE(&house, study, study);
    ck_assert_uint_eq(search("copy", 9), 0);
    ck_assert_uint_eq(search("7", 9), 1);
    end();
}
END_TEST

START_TEST(pages_merge_index_and_backlog_and_a_rare_word_bounds_the_reads) {
    begin();
    add_numbered(0, 300);
    add_numbered(300, 540);
    ck_assert_uint_lt(search("all", 500), 540);
    ck_assert(indexing);
    run_indexer();
    add_numbered(540, 600);
    for (size_t limit = 30; limit < 500; limit += 80) {
        ck_assert_uint_eq(search("all", limit), 600);
        ck_assert_uint_eq(search("c1 all b0", limit), 100);
    }
    ck_assert_uint_eq(search("b0 b1", 9), 0);
    ck_assert_uint_eq(search("all n77", 9), 1);
    ck_assert(pages == 1 && entries_read <= 101 && !indexing);
    end();
}
END_TEST

START_TEST(a_paced_indexer_takes_its_backlog_in_parts_and_misses_no_study) {
    begin();
    house.paces_background = true;
    house_restart(&house);
    add_numbered(0, 40);
    run_indexer();
    ck_assert_uint_eq(behind_count(&house, EVD_INDEX_search_backlog, NULL, 0), 0);
    ck_assert_uint_eq(search("all", 50), 40);
    end();
}
END_TEST

START_TEST(indexing_takes_one_batch_a_round_until_an_operation_has_stood_still_for_a_minute) {
    begin();
    add_numbered(0, 301);
    post(&evd_command_find_duplicates, json_of("{}"));
    run_indexer();
    ck_assert_uint_eq(behind_count(&house, EVD_INDEX_search_backlog, NULL, 0), 3);
    ck_assert_uint_eq(run_job(&evd_job_update_listings, 1000), 1);
    run_job(&evd_job_index_studies, EVD_INDEXING_DELAY_MS);
    ck_assert_uint_eq(behind_count(&house, EVD_INDEX_search_backlog, NULL, 0), 0);
    ck_assert_uint_gt(run_job(&evd_job_update_listings, 0), 1);
    end();
}
END_TEST

START_TEST(a_long_operation_keeps_its_priority_over_indexing_while_it_takes_steps) {
    struct imports imports;
    char *csv = imports_csv(1000, 1500);
    begin();
    add_numbered(0, 301);
    imports_open(&imports, &house);
    imports_begin(&imports, key++, &(struct import_file){.content = csv});
    house.clock.wall_ms += 2 * EVD_INDEXING_DELAY_MS;
    ck_assert(imports_step_until(&imports, &evd_command_apply_import_batch));
    ck_assert_uint_eq(run_job(&evd_job_index_studies, 2000), 1);
    imports_run(&imports);
    ck_assert_uint_gt(run_job(&evd_job_index_studies, 2000), 1);
    imports_close(&imports);
    free(csv);
    end();
}
END_TEST

START_TEST(the_final_pass_writes_a_listing_that_the_first_missed_and_verify_finds_a_later_loss) {
    begin();
    add_numbered(0, 1);
    ck_assert_uint_eq(search("n0", 1), 1);
    house.clock.wall_ms++; /* verify leaves out the studies with the newest stamp */
    add_numbered(1, 2);
    run_job(&evd_job_update_listings, 3000);
    for (int is_final = 0; is_final < 2; is_final++) {
        behind_lose(&house, EVD_IN_STUDY_LISTING, ids.study);
        run_job(&evd_job_update_listings, (int64_t)11 * 60 * 1000);
        struct streamed report = ask_streamed(&house, &evd_command_verify_project, ids, house.admin, 2);
        ck_assert_int_eq(strstr(report.bytes, "the filters and sort keys") != NULL, is_final);
        streamed_done(&report);
    }
    end();
}
END_TEST

EVD_TEST_MAIN("commands: search", the_final_pass_writes_a_listing_that_the_first_missed_and_verify_finds_a_later_loss,
              only_an_identifier_finds_a_merged_study, words_match_whatever_their_case_accents_and_markup,
              identifiers_come_first_and_corrections_show_at_once,
              indexing_takes_one_batch_a_round_until_an_operation_has_stood_still_for_a_minute,
              a_long_operation_keeps_its_priority_over_indexing_while_it_takes_steps,
              a_paced_indexer_takes_its_backlog_in_parts_and_misses_no_study,
              pages_merge_index_and_backlog_and_a_rare_word_bounds_the_reads)
