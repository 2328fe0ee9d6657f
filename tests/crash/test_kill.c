/*
 * The daemon is killed at every named point of the commit path, started again, and asked the same once more.
 */
#include "../support/desk.h"
#include "../support/head_layout.h"
#include "../support/test.h"

#include "evidenced/base/clock.h"
#include "evidenced/base/crash.h"
#include "evidenced/records/dictionary.h"
#include "evidenced/store/embedded.h"
#include "evidenced/store/mongo.h"

#include <signal.h>

static struct evd_daemon_process process;
static struct desk desk;

static void open_desk(void) {
    evd_daemon_process_init(&process);
    evd_daemon_process_start(&process);
    desk_open(&desk, &process, 5, 3);
}

static void close_desk(void) {
    desk_close(&desk);
    evd_daemon_process_done(&process);
}

/* Starts it again, so that it dies when the point is passed for the n-th time from now on. */
static void restart_to_die_at(enum evd_crash_point point, char wish[80]) {
    (void)snprintf(wish, 80, "EVIDENCED_CRASH_AT=%s", evd_crash_point_name(point));
    process.variables[0] = wish;
    desk_close(&desk); /* what was open leads to the one before */
    evd_daemon_process_start(&process);
}

static void restart_whole(void) {
    process.variables[0] = NULL;
    desk_close(&desk);
    evd_daemon_process_start(&process);
}

/* Had the commit reached the disk when it died there? */
static bool landed(enum evd_crash_point point) {
    switch (point) {
    case EVD_CRASH_ATTEMPT_REGISTERED:
    case EVD_CRASH_SNAPSHOT_READ:
    case EVD_CRASH_DERIVED:
    case EVD_CRASH_COMMIT_BEFORE: return false;
    case EVD_CRASH_COMMIT_AFTER:
    case EVD_CRASH_COMMIT_KNOWN:
    case EVD_CRASH_ANSWER_BEFORE: return true;
    case EVD_CRASH_TAKEN_OVER: /* no Save comes by here */
    case EVD_CRASH_STEP_CHOSEN:
    case EVD_CRASH_STEP_ANSWERED:
    case EVD_CRASH_CHECKPOINT_COPIED:
    case EVD_CRASH_CHECKPOINT_MADE:
    case EVD_CRASH_FORMAT_RAISED:
    case EVD_CRASH_INDEX_WRITTEN:
    case EVD_CRASH_CHECKPOINT_RETIRED:
    case EVD_CRASH_COUNT: break;
    }
    return false;
}

/* Of the daemon, which is stopped. */
static struct evd_store *open_store(void) {
    char directory[sizeof process.directory + 16], error[EVD_EMBEDDED_ERROR_BYTES + EVD_MONGO_ERROR_BYTES] = "";
    (void)snprintf(directory, sizeof directory, "%s/data/store", process.directory);
    const struct evd_embedded_options embedded = {.directory = directory,
                                                  .catalogue = evd_catalogue_stored(),
                                                  .clock = evd_clock_system(),
                                                  .free_bytes_floor = 1};
    const struct evd_mongo_options mongo = {.uri = process.store,
                                            .catalogue = evd_catalogue_stored(),
                                            .clock = evd_clock_system(),
                                            .connections = 1,
                                            .deadline_ms = 60000,
                                            .start_ms = 10000,
                                            .is_set_up = true};
    struct evd_store *store =
        strcmp(process.store, "embedded") == 0 ? evd_embedded_open(&embedded, error) : evd_mongo_open(&mongo, error);
    ck_assert_msg(store != NULL, "%s", error);
    return store;
}

static void separate_heads(unsigned study) {
    evd_uuid project, study_id, author = evd_daemon_process_investigator("reviewer 0");
    ck_assert(evd_uuid_parse(evd_text_from(desk.project), &project));
    ck_assert(evd_uuid_parse(evd_text_from(desk.studies[study]), &study_id));
    struct evd_store *store = open_store();
    int64_t deadline_ms = evd_clock_monotonic_ms(evd_clock_system()) + 60000;
    ck_assert(head_layout_change(store, project, study_id, author, HEAD_LAYOUT_SEPARATE, deadline_ms));
    evd_store_close(store);
}

START_TEST(kill_9_at_every_crash_point_then_the_retry_runs_or_replays_never_both) {
    char wish[80], key[EVD_UUID_TEXT_BYTES + 1], replayed[16];
    open_desk();
    for (int point = 0; point <= EVD_CRASH_ANSWER_BEFORE; point++) {
        struct evd_reply reply, again;
        evd_daemon_process_stop(&process);
        restart_to_die_at((enum evd_crash_point)point, wish);
        int status = desk_save(&desk, 0, (unsigned)point, evd_test_uuid(key), "", 3, "kept", &reply);
        ck_assert_int_eq(status, 0);
        ck_assert_int_eq(evd_daemon_process_wait(&process), -SIGKILL);
        evd_reply_done(&reply);
        restart_whole();
        status = desk_save(&desk, 0, (unsigned)point, key, "", 3, "kept", &again);
        ck_assert_msg(status == 200, "%s: %d %s", evd_crash_point_name((enum evd_crash_point)point), status,
                      again.body);
        const char *mark = evd_reply_header(&again, "Idempotency-Replayed", replayed, sizeof replayed);
        ck_assert_msg((mark != NULL) == landed((enum evd_crash_point)point), "%s",
                      evd_crash_point_name((enum evd_crash_point)point));
        ck_assert_uint_eq(desk_versions(&desk, 0, (unsigned)point), 1);
        evd_reply_done(&again);
    }
    close_desk();
}
END_TEST

/* A Save on top of `first` that withdraws q1, which moves its head. */
static int withdraw_q1(unsigned study, const char *key, const struct evd_reply *first) {
    char body[512], *path = desk_session_path(&desk, study, "save");
    struct evd_reply reply;
    (void)snprintf(body, sizeof body,
                   "{\"stage\":\"%s\",\"formVersion\":1,\"baseVersion\":\"%s\",\"draft\":null,\"answers\":[],"
                   "\"withdrawn\":[{\"question\":\"q1\"}]}",
                   desk.stage, evd_reply_text(first, "versionId"));
    int status = evd_client_post(&desk.reviewers[0], path, key, body, &reply);
    evd_reply_done(&reply);
    free(path);
    return status;
}

START_TEST(a_separate_head_moves_into_a_page_with_its_save_or_not_at_all) {
    static const enum evd_crash_point points[] = {EVD_CRASH_COMMIT_BEFORE, EVD_CRASH_COMMIT_AFTER};
    char wish[80], key[EVD_UUID_TEXT_BYTES + 1];
    open_desk();
    for (unsigned study = 0; study < sizeof points / sizeof *points; study++) {
        struct evd_reply first, read;
        ck_assert_int_eq(desk_save(&desk, 0, study, evd_test_uuid(key), "", 2, "old", &first), 200);
        evd_daemon_process_stop(&process);
        separate_heads(study);
        restart_to_die_at(points[study], wish);
        ck_assert_int_eq(withdraw_q1(study, evd_test_uuid(key), &first), 0);
        ck_assert_int_eq(evd_daemon_process_wait(&process), -SIGKILL);
        restart_whole();
        ck_assert_uint_eq(desk_versions(&desk, 0, study), landed(points[study]) ? 2 : 1);
        ck_assert_int_eq(withdraw_q1(study, key, &first), 200);
        /* Only a head that says it was withdrawn takes another value without a base revision. */
        char *path = desk_session_path(&desk, study, "");
        path[strlen(path) - 1] = '\0';
        ck_assert_int_eq(evd_client_get(&desk.reviewers[0], path, &read), 200);
        struct evd_reply again;
        ck_assert_int_eq(
            desk_save(&desk, 0, study, evd_test_uuid(key), evd_reply_text(&read, "versionId"), 1, "new", &again), 200);
        evd_reply_done(&again);
        evd_reply_done(&read);
        free(path);
        evd_reply_done(&first);
    }
    close_desk();
}
END_TEST

START_TEST(what_was_acknowledged_before_a_kill_reads_back_after_it) {
    char key[EVD_UUID_TEXT_BYTES + 1];
    open_desk();
    for (unsigned round = 0; round < 3; round++) {
        struct evd_reply saved;
        ck_assert_int_eq(desk_save(&desk, 1, round, evd_test_uuid(key), "", 2, "mine", &saved), 200);
        evd_daemon_process_kill(&process);
        restart_whole();
        struct evd_reply read;
        char *path = desk_session_path(&desk, round, "");
        path[strlen(path) - 1] = '\0';
        ck_assert_int_eq(evd_client_get(&desk.reviewers[1], path, &read), 200);
        ck_assert_str_eq(evd_reply_text(&read, "versionId"), evd_reply_text(&saved, "versionId"));
        ck_assert_uint_eq(json_array_size(json_object_get(read.json, "answers")), 2);
        free(path);
        evd_reply_done(&read);
        evd_reply_done(&saved);
    }
    close_desk();
}
END_TEST

EVD_TEST_MAIN("crash: kill -9", kill_9_at_every_crash_point_then_the_retry_runs_or_replays_never_both,
              a_separate_head_moves_into_a_page_with_its_save_or_not_at_all,
              what_was_acknowledged_before_a_kill_reads_back_after_it)
