/* Files in the store: interrupted uploads, the sweep, and damage. */
#include "../support/behind.h"
#include "../support/scripted_store.h"

#include "evidenced/commands/plans.h"
#include "evidenced/domain/studies/file.h"
#include "evidenced/records/level.h"

enum { CHUNKS = 20, SIZE_BYTES = CHUNKS * EVD_LIMIT_FILE_CHUNK_BYTES - 7, HOUR_MS = 3600 * 1000, REFUSED_MS = 5000 };

static struct house house;
static struct evd_arena arena;
static char *bytes;
static evd_uuid content;
static unsigned commits, last_commit, keys;

static void on_commit(void *self, const struct evd_write *writes, size_t count) {
    size_t size_bytes = 0;
    (void)self;
    for (size_t i = 0; i < count; i++)
        size_bytes += writes[i].after.size_bytes;
    ck_assert_uint_lt(size_bytes, EVD_LIMIT_FILE_CHUNK_BYTES + EVD_KIB);
    if (++commits == last_commit) scripted_answer(house.script, SCRIPTED_COMMIT, EVD_STORE_UNAVAILABLE, 1);
}

static void begin(void) {
    house_open_scripted(&house, 0);
    house_furnish(&house, 1, 2);
    evd_arena_init(&arena, 64 * EVD_MIB);
    bytes = evd_arena_alloc(&arena, SIZE_BYTES + 1);
    for (size_t i = 0; i < SIZE_BYTES; i++)
        bytes[i] = (char)('a' + i % 23);
    content = evd_file_content_id(house.project, evd_sha256_text(evd_sha256_of(bytes, SIZE_BYTES), &arena));
    scripted_before_commit(house.script, on_commit, NULL);
}

static void end(void) {
    house_close(&house);
    evd_arena_done(&arena);
}

/* The store fails after so many commits; 0: never. Returns the number of commits. */
static unsigned upload(evd_uuid study, unsigned fails_after) {
    commits = 0;
    last_commit = fails_after;
    struct reply reply =
        ask(&house, &evd_command_upload_file, (struct evd_ids){.project = house.project, .study = study}, person(1),
            command_id(7000 + keys++), bytes);
    ck_assert_int_eq(reply.code, fails_after == 0 ? EVD_OK : EVD_STORE_IS_UNAVAILABLE);
    reply_done(&reply);
    last_commit = 0;
    return commits;
}

static struct evd_ids file_of(evd_uuid study) {
    return (struct evd_ids){.project = house.project, .file = evd_study_file_id(study, content)};
}

static void delete_file(evd_uuid study) {
    struct reply reply =
        ask_ok(&house, &evd_command_delete_file, file_of(study), person(1), command_id(7000 + keys++), NULL);
    reply_done(&reply);
}

static void sweep(int runs) {
    while (runs-- > 0) {
        struct asked *job = asked_new(&house, evd_job_sweep_files.command, (struct evd_ids){.project = house.project},
                                      house.admin, command_id(0), NULL);
        asked_go(job);
        asked_await(job);
        ck_assert_int_eq(asked_call(job)->outcome.code, EVD_OK);
        asked_drop(job);
    }
}

static unsigned stored_chunks(void) {
    const struct evd_index all = {.on = EVD_IN_FILE_CHUNK};
    const struct evd_range range = {.index = &all, .project = house.project, .limit = 2 * CHUNKS};
    struct evd_key found[2 * CHUNKS];
    struct evd_image images[2 * CHUNKS];
    struct evd_txn *txn;
    size_t count = 0;
    ck_assert_int_eq(evd_txn_open(house.store, EVD_READ_SNAPSHOT, INT64_MAX, &arena, &txn).status, EVD_STORE_OK);
    ck_assert_int_eq(evd_txn_scan(txn, &range, found, images, &count).status, EVD_STORE_OK);
    evd_txn_close(txn);
    return (unsigned)count;
}

static void expect_download(evd_uuid study, enum evd_outcome_code code) {
    struct streamed file = ask_streamed(&house, &evd_command_get_file, file_of(study), person(2), 1);
    ck_assert_int_eq(file.code, code);
    ck_assert(code != EVD_OK || (file.size_bytes == SIZE_BYTES && memcmp(file.bytes, bytes, SIZE_BYTES) == 0));
    ck_assert_uint_le(file.largest_bytes, EVD_LIMIT_EXPORT_PIECE);
    streamed_done(&file);
}

/* NULL: none. */
static void expect_finding(const char *record) {
    struct streamed lines = ask_streamed(&house, &evd_command_verify_project, file_of(house.study), house.admin, 100);
    const char *expected = record == NULL
                               ? "\"findings\":0"
                               : evd_text_print(&arena, "\"check\":\"file\",\"record\":\"%s\"", record).bytes;
    ck_assert_msg(lines.code == EVD_OK && strstr(lines.bytes, expected) != NULL, "%s", lines.bytes);
    streamed_done(&lines);
}

START_TEST(an_interrupted_upload_is_invisible_and_any_upload_of_its_bytes_continues_it) {
    begin();
    unsigned before = upload(house.study, 5), stored = stored_chunks();
    ck_assert(stored > 0 && stored <= before);
    expect_download(house.study, EVD_NOT_FOUND);
    expect_finding(NULL);
    ck_assert_uint_eq(upload(house.other_study, 0), CHUNKS - stored + 1);
    expect_download(house.other_study, EVD_OK);
    evd_test_clock_advance(&house.clock, HOUR_MS);
    sweep(3);
    expect_download(house.other_study, EVD_OK);
    end();
}
END_TEST

START_TEST(an_abandoned_upload_is_swept_after_an_hour) {
    begin();
    (void)upload(house.study, 5);
    sweep(3);
    ck_assert_uint_gt(stored_chunks(), 0);
    evd_test_clock_advance(&house.clock, HOUR_MS);
    sweep(3);
    ck_assert_uint_eq(stored_chunks(), 0);
    ck_assert_ptr_null(BEHIND_READ(&house, file_content, content, &arena));
    end();
}
END_TEST

START_TEST(bytes_are_freed_with_their_last_file_and_a_half_swept_content_can_be_uploaded_again) {
    begin();
    (void)upload(house.study, 0);
    ck_assert_uint_eq(upload(house.other_study, 0), 1);
    delete_file(house.study);
    sweep(3);
    expect_download(house.other_study, EVD_OK);
    delete_file(house.other_study);
    sweep(2);
    ck_assert(stored_chunks() > 0 && stored_chunks() < CHUNKS);
    (void)upload(house.study, 0);
    sweep(3);
    expect_download(house.study, EVD_OK);
    expect_finding(NULL);
    delete_file(house.study);
    sweep(3);
    ck_assert_uint_eq(stored_chunks(), 0);
    expect_finding(NULL);
    end();
}
END_TEST

/* Into a project with room for ten bytes. */
static enum evd_outcome_code upload_small(evd_uuid study, const char *body) {
    const struct evd_ids ids = {.project = house.project, .study = study};
    struct asked *asked = asked_new(&house, &evd_command_upload_file, ids, person(1), command_id(7000 + keys++), body);
    asked_call(asked)->file_limits.project_bytes = 10;
    asked_go(asked);
    struct reply reply = asked_end(asked);
    enum evd_outcome_code code = reply.code;
    reply_done(&reply);
    return code;
}

static void rival_uploads(void *body, const struct evd_write *writes, size_t count) {
    bool attaches = false;
    for (size_t i = 0; i < count; i++)
        attaches |= writes[i].key.in == EVD_IN_STUDY_FILE;
    if (!attaches) return;
    scripted_before_commit(house.script, NULL, NULL);
    ck_assert_int_eq(upload_small(house.other_study, body), EVD_OK);
}

START_TEST(simultaneous_uploads_stay_within_the_limit) {
    begin();
    scripted_before_commit(house.script, rival_uploads, (char[]){"ab"});
    ck_assert_int_eq(upload_small(house.study, "cd"), EVD_OK);
    scripted_before_commit(house.script, rival_uploads, (char[]){"efgh"});
    ck_assert_int_eq(upload_small(house.study, "ijkl"), EVD_SIZE_LIMIT_EXCEEDED);
    ck_assert_int_eq(upload_small(house.study, "mn"), EVD_OK);
    expect_finding(NULL);
    end();
}
END_TEST

static int64_t stored_total(void) {
    const struct evd_file_usage *usage = BEHIND_READ(&house, file_usage, house.project, &arena);
    return usage->size_bytes;
}

static unsigned attaching_commits;

static void count_attaching(void *self, const struct evd_write *writes, size_t count) {
    (void)self;
    for (size_t i = 0; i < count; i++) {
        attaching_commits += writes[i].key.in == EVD_IN_STUDY_FILE;
        ck_assert_int_ne(writes[i].key.in, EVD_IN_FILE_USAGE);
    }
}

static void rival_uploads_once(void *body, const struct evd_write *writes, size_t count) {
    count_attaching(NULL, writes, count);
    if (attaching_commits == 0) return;
    scripted_before_commit(house.script, count_attaching, NULL);
    ck_assert_int_eq(upload_small(house.other_study, body), EVD_OK);
}

START_TEST(simultaneous_uploads_that_all_fit_do_not_conflict) {
    begin();
    attaching_commits = 0;
    scripted_before_commit(house.script, rival_uploads_once, (char[]){"abcde"});
    ck_assert_int_eq(upload_small(house.study, "fghij"), EVD_OK);
    ck_assert_uint_eq(attaching_commits, 1); /* no retry; the rival commits inside the hook, unseen by it */
    ck_assert_int_eq(upload_small(house.study, "k"), EVD_SIZE_LIMIT_EXCEEDED);
    expect_finding(NULL);

    scripted_before_commit(house.script, NULL, NULL);
    sweep(3);
    ck_assert_int_eq(stored_total(), 10);
    expect_finding(NULL);
    end();
}
END_TEST

static void upload_and_delete(const char *body) {
    const evd_uuid id = evd_file_content_id(house.project, evd_sha256_text(evd_sha256_of(body, strlen(body)), &arena));
    const struct evd_ids ids = {.project = house.project, .file = evd_study_file_id(house.study, id)};
    ck_assert_int_eq(upload_small(house.study, body), EVD_OK);
    struct reply reply = ask_ok(&house, &evd_command_delete_file, ids, person(1), command_id(7000 + keys++), NULL);
    reply_done(&reply);
}

/* Bytes that wait for the sweep are attached in one commit, so no rival has seen them announced. */
START_TEST(an_upload_of_deleted_bytes_and_a_rival_stay_within_the_limit) {
    static char bodies[][7] = {"abcdef", "ghijkl"};
    begin();
    upload_and_delete(bodies[0]);
    scripted_before_commit(house.script, rival_uploads, bodies[0]);
    ck_assert_int_eq(upload_small(house.study, bodies[1]), EVD_SIZE_LIMIT_EXCEEDED);
    expect_finding(NULL);
    end();

    begin();
    upload_and_delete(bodies[0]);
    scripted_before_commit(house.script, rival_uploads, bodies[1]);
    ck_assert_int_eq(upload_small(house.study, bodies[0]), EVD_SIZE_LIMIT_EXCEEDED);
    expect_finding(NULL);
    end();
}
END_TEST

/* Leaves the one chunk of "ijkl", beside the attached one of "abcdefgh". */
static void refuse_stored_upload(void) {
    scripted_before_commit(house.script, rival_uploads, (char[]){"abcdefgh"});
    ck_assert_int_eq(upload_small(house.study, "ijkl"), EVD_SIZE_LIMIT_EXCEEDED);
    ck_assert_uint_eq(stored_chunks(), 2);
}

START_TEST(a_refused_upload_is_swept_within_seconds) {
    begin();
    refuse_stored_upload();
    evd_test_clock_advance(&house.clock, REFUSED_MS);
    sweep(3);
    ck_assert_uint_eq(stored_chunks(), 1);
    expect_finding(NULL);
    end();
}
END_TEST

static void sweep_before_attaching(void *self, const struct evd_write *writes, size_t count) {
    (void)self, (void)writes, (void)count;
    scripted_before_commit(house.script, NULL, NULL);
    sweep(3);
    ck_assert_uint_eq(stored_chunks(), 2);
}

static void stall_before_attaching(void *self, const struct evd_write *writes, size_t count) {
    (void)self, (void)writes, (void)count;
    scripted_before_commit(house.script, NULL, NULL);
    evd_test_clock_advance(&house.clock, 1);
    sweep(3);
    ck_assert_uint_eq(stored_chunks(), 1);
}

static void attach_refused_bytes(void (*before_commit)(void *, const struct evd_write *, size_t)) {
    begin();
    const struct evd_ids ids = {.project = house.project, .study = house.study};
    refuse_stored_upload();
    evd_test_clock_advance(&house.clock, REFUSED_MS - 1);
    scripted_before_commit(house.script, before_commit, NULL);
    struct reply reply = ask_ok(&house, &evd_command_upload_file, ids, person(1), command_id(7000 + keys++), "ijkl");
    reply_done(&reply);
    evd_test_clock_advance(&house.clock, HOUR_MS);
    sweep(3);
    ck_assert_uint_eq(stored_chunks(), 2);
    expect_finding(NULL);
    end();
}

START_TEST(the_sweep_spares_refused_bytes_that_another_upload_attaches) {
    attach_refused_bytes(sweep_before_attaching);
}
END_TEST

START_TEST(an_upload_that_the_sweep_overtakes_stores_its_bytes_again) {
    attach_refused_bytes(stall_before_attaching);
}
END_TEST

START_TEST(a_refusal_leaves_the_chunks_of_another_upload_alone) {
    begin();
    (void)upload(house.study, 5);
    unsigned stored = stored_chunks();
    ck_assert_int_eq(upload_small(house.other_study, bytes), EVD_SIZE_LIMIT_EXCEEDED);
    evd_test_clock_advance(&house.clock, REFUSED_MS);
    sweep(3);
    ck_assert_uint_eq(stored_chunks(), stored);
    end();
}
END_TEST

START_TEST(verify_finds_changed_bytes_wrong_counts_and_lost_records) {
    begin();
    (void)upload(house.study, 0);
    scripted_before_commit(house.script, NULL, NULL);
    sweep(1);
    struct evd_file_usage *usage = BEHIND_READ(&house, file_usage, house.project, &arena);
    usage->size_bytes++;
    BEHIND_REPLACE(&house, file_usage, usage);
    expect_finding("fileUsage");
    struct evd_study *study = BEHIND_READ(&house, study, house.study, &arena);
    study->report_count++;
    BEHIND_REPLACE(&house, study, study);
    expect_finding("study");
    evd_uuid tenth = evd_file_chunk_id(BEHIND_READ(&house, file_content, content, &arena), 9);
    struct evd_file_chunk *chunk = BEHIND_READ(&house, file_chunk, tenth, &arena);
    chunk->bytes.bytes = bytes;
    BEHIND_REPLACE(&house, file_chunk, chunk);
    expect_finding("fileContent");
    expect_download(house.study, EVD_STORE_IS_CORRUPT);
    (void)upload(house.study, 0);
    expect_download(house.study, EVD_OK);
    behind_lose(&house, EVD_IN_FILE_CHUNK, chunk->base.id);
    expect_finding("fileContent");
    expect_download(house.study, EVD_STORE_IS_CORRUPT);
    (void)upload(house.study, 0);
    expect_download(house.study, EVD_OK);
    end();
}
END_TEST

EVD_TEST_MAIN("commands: files", an_interrupted_upload_is_invisible_and_any_upload_of_its_bytes_continues_it,
              an_abandoned_upload_is_swept_after_an_hour,
              bytes_are_freed_with_their_last_file_and_a_half_swept_content_can_be_uploaded_again,
              simultaneous_uploads_stay_within_the_limit, simultaneous_uploads_that_all_fit_do_not_conflict,
              an_upload_of_deleted_bytes_and_a_rival_stay_within_the_limit, a_refused_upload_is_swept_within_seconds,
              the_sweep_spares_refused_bytes_that_another_upload_attaches,
              an_upload_that_the_sweep_overtakes_stores_its_bytes_again,
              a_refusal_leaves_the_chunks_of_another_upload_alone,
              verify_finds_changed_bytes_wrong_counts_and_lost_records)
