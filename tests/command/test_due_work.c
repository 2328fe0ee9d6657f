/* Jobs find their work without polling projects. `writer` makes the work, and only `worker` runs jobs. */
#include "../support/behind.h"
#include "../support/dumping.h"
#include "../support/extraction.h"
#include "../support/imports.h"
#include "../support/reconciling.h"
#include "../support/review.h"
#include "../support/scripted_store.h"
#include "evidenced/base/array.h"

#include "evidenced/commands/plans.h"
#include "evidenced/commands/ranking.h"
#include "evidenced/runtime/level.h"

enum { MINUTE_MS = 60000, HOUR_MS = 60 * MINUTE_MS, DAY_MS = 24 * HOUR_MS };

static struct house writer, worker;
static struct evd_driver *driver;
static struct reconciling task;
static struct evd_arena arena;
static unsigned key, checkpoints_stored, failures;
static bool has_found_ranking;
static struct evd_uuids indexed; /* the project of each run of the index job */

static void on_job_succeeded(void *self, const struct evd_call *call) {
    (void)self;
    if (call->command == &evd_list_ranked_stages)
        has_found_ranking |= ((const struct evd_ranked_stages *)call->state)->count > 0;
    if (call->command == evd_job_index_studies.command) indexed.items[indexed.count++] = call->ids.project;
}

static void on_job_failed(void *self, const struct evd_call *call) {
    (void)self, (void)call;
    failures++;
}

static void count_checkpoints(void *self, const char *call, evd_collection in, size_t records) {
    (void)self, (void)records;
    checkpoints_stored += in == EVD_IN_JOB_CHECKPOINT && strcmp(call, "get") != 0;
}

/* Without plans, so operations stay open. */
static void open_driver(void) {
    driver = evd_driver_open(
        &(struct evd_driver_options){.runtime = worker.runtime,
                                     .clock = worker.time,
                                     .jobs = evd_jobs(),
                                     .observer = {.job_succeeded = on_job_succeeded, .job_failed = on_job_failed}});
}

static void advance(int64_t ms) {
    evd_test_clock_advance(&writer.clock, ms);
    evd_test_clock_advance(&worker.clock, ms);
}

static void run_for(unsigned seconds) {
    while (seconds-- > 0) {
        advance(1000);
        do
            house_run(&worker);
        while (evd_driver_step(driver));
    }
}

static void restart_worker(void) {
    evd_driver_close(driver);
    house_restart(&worker);
    open_driver();
}

static void begin(int level) {
    static evd_uuid runs[10000];
    indexed = (struct evd_uuids){.items = runs};
    key = 7000;
    checkpoints_stored = failures = 0;
    has_found_ranking = false;
    evd_arena_init(&arena, 64 * EVD_MIB);
    house_open_scripted(&writer, 0);
    house_open_beside(&worker, 0, writer.store, NULL);
    writer.admin = person(0);
    worker.level = level;
    worker.data_directory = evd_test_directory();
    house_restart(&worker);
    evd_store_observe(writer.store, count_checkpoints, NULL);
    open_driver();
}

/* Afterwards every checkpoint is later than all changes. */
static void pass_idle_hours(void) {
    for (int hour = 0; hour < 3; hour++) {
        run_for(5);
        advance(HOUR_MS);
    }
    run_for(5);
}

static void end(void) {
    evd_driver_close(driver);
    if (task.house != NULL) reconciling_close(&task);
    task = (struct reconciling){0};
    house_close(&worker);
    house_close(&writer);
    evd_arena_done(&arena);
}

static evd_uuid post(struct house *house, const struct evd_command *command, evd_uuid project, const char *body) {
    const struct evd_ids ids = {.project = project, .study = writer.study, .stage = writer.stage};
    char *json = body == NULL ? NULL : json_of("%s", body);
    struct reply reply = ask_ok(house, command, ids, person(0), command_id(key++), json);
    evd_uuid id = json_is_string(json_object_get(reply.body, "id")) ? imports_id(&reply, "id") : evd_uuid_nil();
    reply_done(&reply);
    free(json);
    return id;
}

static evd_uuid add_project(struct house *house) {
    evd_uuid project = post(house, &evd_command_create_project, evd_uuid_nil(), "{'name':'P'}");
    (void)post(house, &evd_command_add_studies, project, "{'studies':[{'title':'T','doi':'10.1/t'}]}");
    return project;
}

/* Kinds of work. */

static void furnish(void) {
    house_furnish(&writer, 1, 2);
}

static void claim(void) {
    const struct evd_ids ids = {.project = writer.project, .study = writer.study, .stage = writer.stage};
    struct reply reply = ask_ok(&writer, &evd_command_claim_study, ids, person(1), command_id(key++), "{}");
    reply_done(&reply);
}

static void fence_stage(void) {
    (void)post(&writer, &evd_command_complete_stage, writer.project, "{}");
}

static void fence_project(void) {
    fence_stage();
    struct evd_stage *stage = BEHIND_READ(&writer, stage, writer.stage, &arena);
    struct evd_project *project = BEHIND_READ(&writer, project, writer.project, &arena);
    project->fence = stage->fence;
    stage->fence = NULL;
    BEHIND_REPLACE(&writer, stage, stage);
    BEHIND_REPLACE(&writer, project, project);
}

static bool is_project_open(void) {
    return BEHIND_READ(&writer, project, writer.project, &arena)->fence == NULL;
}

static void complete(void) {
    (void)review_complete(&writer, 1, writer.study, "[{'question':'q1','value':'a'}]");
}

static void ask_for_recount(void) {
    (void)post(&writer, &evd_command_rebuild_progress, writer.project, NULL);
}

static bool is_recounted(void) {
    return !evd_uuid_equal(BEHIND_READ(&writer, stage_totals, writer.stage, &arena)->fingerprint, writer.stage);
}

static void open_task(void) {
    reconciling_open(&task, &writer);
    writer.project = task.ids.project;
}

static void assign(void) {
    ck_assert_int_eq(reconciling_ask(&task, &evd_command_assign_task, 0, NULL), EVD_OK);
}

static bool is_assignee_told(void) {
    ck_assert_int_eq(reconciling_ask(&task, &evd_command_list_inbox, 3, NULL), EVD_OK);
    return strstr(task.last.text, "assignmentExpired") != NULL;
}

static void own_task(void) {
    open_task();
    ck_assert_int_eq(reconciling_ask(&task, &evd_command_start_task, 3, NULL), EVD_OK);
}

static void take_role(void) {
    review_roles(&writer, 3, "['reviewer']");
}

static struct evd_record new_record(void) {
    return (struct evd_record){.id = command_id(key++), .project_id = writer.project};
}

static void abandon_upload(void) {
    struct evd_staged_upload upload = {.base = new_record(),
                                       .digest = EVD_TEXT("digest"),
                                       .collection = EVD_IN_IMPORT_BATCH,
                                       .chunk_count = 1,
                                       .updated_at = writer.clock.wall_ms};
    BEHIND_INSERT(&writer, staged_upload, &upload);
}

static void leave_content(void) {
    struct evd_file_content content = {.base = new_record(),
                                       .sha256 = EVD_TEXT("ab"),
                                       .size_bytes = 1,
                                       .chunk_bytes = 1,
                                       .begun_at = 1,
                                       .sweep_at = writer.clock.wall_ms + MINUTE_MS};
    BEHIND_INSERT(&writer, file_content, &content);
}

static void leave_usage_change(void) {
    struct evd_file_content content = {.base = new_record(),
                                       .sha256 = EVD_TEXT("ab"),
                                       .size_bytes = 1,
                                       .chunk_bytes = 1,
                                       .begun_at = 1,
                                       .file_count = 1,
                                       .usage_change = 1};
    BEHIND_INSERT(&writer, file_content, &content);
}

static void leave_capture_log(void) {
    struct evd_study *study = BEHIND_READ(&writer, study, writer.study, &arena);
    study->capture_log = &(struct evd_capture_log){.due_at = writer.clock.wall_ms};
    BEHIND_REPLACE(&writer, study, study);
}

static void retain_bulk_update(void) {
    struct evd_bulk_report report = {.retained_until = writer.clock.wall_ms + DAY_MS};
    evd_uuid id = post(&writer, &evd_command_complete_stage, writer.project, "{}");
    struct evd_operation *operation = BEHIND_READ(&writer, operation, id, &arena);
    operation->result = &(struct evd_operation_result){.bulk = &report};
    BEHIND_REPLACE(&writer, operation, operation);
}

static evd_uuid mailed;

static void mail_invitation(void) {
    struct asked *asked = asked_new(&writer, &evd_command_create_invitation,
                                    (struct evd_ids){.project = writer.project}, writer.admin, command_id(key++),
                                    "{\"roles\":[\"reviewer\"],\"address\":\"bob@example.org\",\"expiresInHours\":24,"
                                    "\"secret\":\"0c9e7b52-31d4-4f6a-8b27-d1e0f3a4c5b0\"}");
    asked_call(asked)->mails_invitations = true;
    asked_go(asked);
    asked_await(asked);
    struct reply reply = asked_end(asked);
    ck_assert_int_eq(reply.code, EVD_OK);
    mailed = imports_id(&reply, "id");
    reply_done(&reply);
}

static bool is_address_forgotten(void) {
    return BEHIND_READ(&writer, invitation, mailed, &arena)->address.size_bytes == 0;
}

static void queue_ranking_change(void) {
    struct evd_ranking_change change = {.base = new_record(), .stage = writer.stage, .study = writer.study};
    change.base.stamp = 1;
    BEHIND_INSERT(&writer, ranking_change, &change);
}

static bool is_ranker_told(void) {
    return has_found_ranking;
}

static void load_list_on(struct house *house) {
    static const char list[] =
        "Record ID,Title,RetractionDate,RetractionDOI,OriginalPaperDOI,OriginalPaperPubMedID,RetractionNature\n"
        "1,T,7/12/2023 0:00,,10.1000/retracted,0,Retraction\n";
    ck_assert_int_eq(dumping_as_operator(house, &evd_command_load_retraction_list, (struct evd_ids){0}, list), EVD_OK);
}

static void load_list(void) {
    load_list_on(&writer);
}

static void add_listed_study(void) {
    char *body = json_of("{'studies':[{'title':'T','doi':'10.1000/retracted'}]}");
    struct reply reply = ask_ok(&writer, &evd_command_add_studies, (struct evd_ids){.project = writer.project},
                                writer.admin, command_id(key++), body);
    writer.study =
        imports_id(&(struct reply){.body = json_array_get(json_object_get(reply.body, "rows"), 0)}, "studyId");
    reply_done(&reply);
    free(body);
}

static void furnish_with_list(void) {
    furnish();
    load_list();
}

static void furnish_with_listed_study(void) {
    furnish();
    add_listed_study();
}

static bool is_marked(void) {
    return BEHIND_READ(&writer, study, writer.study, &arena)->retraction.size_bytes > 0;
}

static void add_other_project(void) {
    (void)add_project(&writer);
}

/* Its records keep their old stamps. */
static void load_dump(void) {
    struct house source = {0};
    house_open(&source, 0);
    house_furnish(&source, 1, 2);
    struct streamed dump = dumping_dump(&source, source.project);
    writer.project = source.project;
    house_close(&source);
    dumping_load(&writer, writer.project, &dump);
    streamed_done(&dump);
}

static bool is_backfilled(void) {
    return BEHIND_READ(&writer, task_backfill, writer.project, &arena) != NULL &&
           BEHIND_READ(&writer, citation_backfill, writer.project, &arena) != NULL;
}

static evd_uuid screening_stage;

/* The form's stage then takes studies that the screening may exclude, and no stage has recorded since when they go. */
static void bypass_screening(void) {
    screening_stage = post(&writer, &evd_command_create_stage, writer.project,
                           "{'name':'Screening','profile':{'agreement':{'mode':'single'}}}");
    const evd_uuid stages[] = {writer.stage, writer.other_stage, screening_stage};
    for (size_t i = 0; i < EVD_COUNT_OF(stages); i++) {
        struct evd_stage *stage = BEHIND_READ(&writer, stage, stages[i], &arena);
        stage->omits_excluded_since = 0;
        BEHIND_REPLACE(&writer, stage, stage);
    }
}

static bool omits_excluded(void) {
    return BEHIND_READ(&writer, stage, writer.stage, &arena)->omits_excluded_since != 0 ||
           BEHIND_READ(&writer, stage, writer.other_stage, &arena)->omits_excluded_since != 0 ||
           BEHIND_READ(&writer, stage, screening_stage, &arena)->omits_excluded_since != 0;
}

static const struct kind {
    const char *name;
    void (*prepare)(void), (*make)(void);
    bool (*is_done)(void); /* NULL: `queue` is empty */
    enum evd_index_number queue;
    int64_t due_in_ms;
    bool needs_catch_up, needs_activation;
} kinds[] = {
    {"claim", furnish, claim, .queue = EVD_INDEX_claim_expiries, .due_in_ms = 3 * HOUR_MS},
    {"stage fence", furnish, fence_stage, .queue = EVD_INDEX_fenced_stages, .due_in_ms = 5 * MINUTE_MS},
    {"project fence", furnish, fence_project, is_project_open, .due_in_ms = 5 * MINUTE_MS},
    {"fold", furnish, complete, .queue = EVD_INDEX_pending_progress},
    {"assignment", open_task, assign, is_assignee_told, .due_in_ms = 2 * HOUR_MS},
    {"upload", furnish, abandon_upload, .queue = EVD_INDEX_staged_uploads, .due_in_ms = HOUR_MS},
    {"file", furnish, leave_content, .queue = EVD_INDEX_unused_file_contents, .due_in_ms = MINUTE_MS},
    {"file usage", furnish, leave_usage_change, .queue = EVD_INDEX_file_usage_changes},
    {"capture log", furnish, leave_capture_log, .queue = EVD_INDEX_capture_logs},
    {"bulk update", furnish, retain_bulk_update, .queue = EVD_INDEX_bulk_retention, .due_in_ms = DAY_MS},
    {"invited address", furnish, mail_invitation, is_address_forgotten, .due_in_ms = DAY_MS},
    {"ranking", furnish, queue_ranking_change, .is_done = is_ranker_told},
    {"recount", furnish, ask_for_recount, is_recounted, .needs_catch_up = true},
    {"former owner", own_task, take_role, .queue = EVD_INDEX_tasks_of_owner, .needs_catch_up = true},
    {"new study", furnish_with_list, add_listed_study, is_marked, .needs_catch_up = true},
    {"new list", furnish_with_listed_study, load_list, is_marked, .needs_catch_up = true},
    {"dump", add_other_project, load_dump, is_backfilled, .needs_catch_up = true},
    {"excluded studies", furnish, bypass_screening, omits_excluded, .needs_catch_up = true, .needs_activation = true},
};

static bool is_done(const struct kind *kind) {
    return kind->is_done != NULL ? kind->is_done() : behind_count(&writer, kind->queue, NULL, 0) == 0;
}

static void expect_all_work_done(int level, void (*meanwhile)(const struct kind *)) {
    for (const struct kind *kind = kinds; kind < kinds + EVD_COUNT_OF(kinds); kind++) {
        begin(level);
        kind->prepare();
        pass_idle_hours();
        kind->make();
        ck_assert_msg(!is_done(kind), "%s is done too early", kind->name);
        advance(kind->due_in_ms);
        meanwhile(kind);
        run_for(12);
        const bool is_due = !kind->needs_activation || worker.level == EVD_RECORDS_LEVEL;
        ck_assert_msg(is_done(kind) == is_due, "%s was missed, or did not wait for the activation", kind->name);
        ck_assert_msg(failures == 0, "a job failed on %s", kind->name);
        ck_assert(checkpoints_stored > 0);
        end();
    }
}

static void restart_a_week_later(const struct kind *kind) {
    (void)kind;
    advance(7 * (int64_t)DAY_MS);
    restart_worker();
}

START_TEST(work_is_done_after_a_crash) {
    expect_all_work_done(EVD_RECORDS_LEVEL, restart_a_week_later);
}
END_TEST

static void inherit(const struct kind *kind) {
    if (kind->needs_catch_up) evd_driver_inherit(driver);
}

START_TEST(another_daemons_work_is_done_when_it_is_due_or_that_daemon_ends) {
    expect_all_work_done(EVD_RECORDS_LEVEL, inherit);
}
END_TEST

static void wait_an_hour(const struct kind *kind) {
    if (kind->needs_catch_up) advance(HOUR_MS);
}

START_TEST(work_is_done_without_news_of_it) {
    expect_all_work_done(EVD_RECORDS_FLOOR, wait_an_hour);
}
END_TEST

static void activate_and_restart(const struct kind *kind) {
    worker.level = EVD_RECORDS_LEVEL;
    evd_runtime_raise_level(worker.runtime, worker.level);
    if (kind->needs_catch_up) run_for(1); /* stores checkpoints that have not seen the work */
    restart_a_week_later(kind);
}

START_TEST(work_from_before_the_activation_is_done_after_it) {
    expect_all_work_done(EVD_RECORDS_FLOOR, activate_and_restart);
}
END_TEST

START_TEST(a_new_list_of_retractions_reaches_dormant_projects_at_once) {
    begin(EVD_RECORDS_LEVEL);
    furnish_with_listed_study();
    pass_idle_hours();
    load_list_on(&worker);
    run_for(3);
    ck_assert(is_marked());
    ck_assert_uint_eq(indexed.count, 0);
    end();
}
END_TEST

static void set_lock(struct evd_bulk_lock *lock) {
    struct evd_study *study = BEHIND_READ(&writer, study, writer.study, &arena);
    study->bulk_lock = lock;
    BEHIND_REPLACE(&writer, study, study);
}

START_TEST(a_checkpoint_waits_for_a_visit_that_is_blocked) {
    begin(EVD_RECORDS_LEVEL);
    furnish_with_list();
    add_listed_study();
    set_lock(&(struct evd_bulk_lock){.operation = command_id(1), .since = 1});
    pass_idle_hours();
    ck_assert(!is_marked());
    set_lock(NULL); /* keeps the study's stamp */
    restart_worker();
    run_for(3);
    ck_assert(is_marked());
    end();
}
END_TEST

static struct evd_job_checkpoint *fold_checkpoint(void) {
    const evd_uuid project = writer.project;
    const struct evd_text job = evd_text_from(evd_job_fold_statistics.command->name);
    writer.project = evd_uuid_nil();
    struct evd_job_checkpoint *checkpoint =
        BEHIND_READ(&writer, job_checkpoint, evd_uuid_derive("jobCheckpoint", &job, 1), &arena);
    writer.project = project;
    return checkpoint;
}

START_TEST(a_checkpoint_that_was_stored_under_a_future_date_is_ignored_and_replaced) {
    const int64_t year_ms = 365 * (int64_t)DAY_MS;
    begin(EVD_RECORDS_LEVEL);
    furnish();
    run_for(5);
    worker.clock.wall_ms += year_ms;
    restart_worker();
    run_for(5);
    worker.clock.wall_ms -= year_ms;
    ck_assert_int_gt(fold_checkpoint()->since, worker.clock.wall_ms);

    ask_for_recount();
    restart_worker();
    run_for(5);
    ck_assert(is_recounted());
    restart_worker();
    run_for(5);
    ck_assert_int_lt(fold_checkpoint()->since, worker.clock.wall_ms);
    end();
}
END_TEST

START_TEST(a_damaged_index_hides_no_project) {
    begin(EVD_RECORDS_LEVEL);
    furnish();
    evd_driver_close(driver);
    const struct evd_job *const jobs[] = {&evd_job_expire_claims, NULL};
    driver =
        evd_driver_open(&(struct evd_driver_options){.runtime = worker.runtime, .clock = worker.time, .jobs = jobs});
    claim();
    advance(3 * HOUR_MS);
    (void)evd_driver_step(driver); /* lists the open operations */
    scripted_answer(writer.script, SCRIPTED_SCAN, EVD_STORE_CORRUPT, 1);
    run_for(2);
    ck_assert_uint_eq(behind_count(&writer, EVD_INDEX_claim_expiries, NULL, 0), 0);
    end();
}
END_TEST

START_TEST(work_is_found_in_more_projects_than_a_page_holds) {
    enum { PROJECTS = EVD_PROJECT_PAGE + 30 };
    evd_uuid projects[PROJECTS];
    begin(EVD_RECORDS_LEVEL);
    for (size_t i = 0; i < PROJECTS; i++) {
        writer.project = projects[i] = post(&writer, &evd_command_create_project, evd_uuid_nil(), "{'name':'P'}");
        if (i % 10 != 0) leave_content();
        if (i % 10 != 1) leave_usage_change();
    }
    advance(MINUTE_MS);
    run_for(1);
    for (size_t i = 0; i < PROJECTS; i++) {
        writer.project = projects[i];
        ck_assert_uint_eq(behind_count(&writer, EVD_INDEX_unused_file_contents, NULL, 0), 0);
        ck_assert_uint_eq(behind_count(&writer, EVD_INDEX_file_usage_changes, NULL, 0), 0);
        ck_assert(is_backfilled());
    }
    end();
}
END_TEST

/* Costs. */

struct cost {
    uint64_t reads, records, commits;
};

static struct cost cost_of(void (*work)(void)) {
    struct evd_store_figures before, after;
    evd_store_figures(writer.store, &before);
    work();
    evd_store_figures(writer.store, &after);
    return (struct cost){after.reads - before.reads, after.records_read - before.records_read,
                         after.commits - before.commits};
}

static void idle(void) {
    advance(HOUR_MS);
    run_for(310);
}

static void start_up(void) {
    restart_worker();
    run_for(5);
}

static void save(void) {
    evd_uuid version =
        review_save(&worker, &evd_command_save, 1, worker.study, NULL, "[{'question':'q1','value':'a'}]");
    run_for(3);
    (void)review_save(&worker, &evd_command_complete, 1, worker.study, &version, "[]");
    run_for(3);
}

static void measure(unsigned projects, struct cost ret_costs[3]) {
    begin(EVD_RECORDS_LEVEL);
    furnish_with_list();
    house_know(&worker, &writer);
    for (unsigned i = 1; i < projects; i++)
        (void)add_project(&writer);
    pass_idle_hours();
    ret_costs[0] = cost_of(idle);
    ret_costs[1] = cost_of(start_up);
    ret_costs[2] = cost_of(save);
    end();
}

START_TEST(idling_starting_and_saving_cost_the_same_beside_any_number_of_projects) {
    struct cost few[3], many[3];
    measure(2, few);
    measure(EVD_PROJECT_PAGE + 20, many);
    for (size_t i = 0; i < 3; i++) {
        ck_assert_uint_gt(few[i].reads, 0);
        ck_assert_uint_eq(many[i].reads, few[i].reads);
        ck_assert_uint_eq(many[i].records, few[i].records);
    }
    ck_assert_uint_eq(many[0].commits + many[1].commits, 0);
}
END_TEST

/* The study index. */

static void search(evd_uuid project) {
    struct evd_text query = EVD_TEXT("t");
    const struct evd_argument arguments[3] = {{.texts = &query, .count = 1}};
    struct asked *asked = asked_new(&worker, &evd_command_search_studies, (struct evd_ids){.project = project},
                                    person(0), command_id(0), NULL);
    asked_call(asked)->arguments = arguments;
    asked_call(asked)->page = (struct evd_page){.limit = 1};
    asked_go(asked);
    struct reply reply = asked_end(asked);
    ck_assert_int_eq(reply.code, EVD_OK);
    reply_done(&reply);
}

static uint64_t indexed_records(void) {
    struct evd_runtime_figures figures;
    evd_runtime_figures(worker.runtime, &figures);
    return figures.indexed_records;
}

START_TEST(a_searched_project_is_indexed_first_and_a_dormant_one_never) {
    begin(EVD_RECORDS_LEVEL);
    const evd_uuid searched = add_project(&writer), dormant = add_project(&writer);
    pass_idle_hours();
    ck_assert_uint_eq(indexed.count, 0);
    for (int i = 0; i < 3; i++)
        (void)add_project(&worker);
    search(searched);
    run_for(3);
    ck_assert(evd_uuid_equal(indexed.items[0], searched));
    ck_assert_uint_eq(indexed_records(), 4 * 2); /* a study and its citation */
    for (size_t i = 0; i < indexed.count; i++)
        ck_assert(!evd_uuid_equal(indexed.items[i], dormant));
    end();
}
END_TEST

EVD_TEST_MAIN("operation: due work", work_is_done_after_a_crash,
              another_daemons_work_is_done_when_it_is_due_or_that_daemon_ends, work_is_done_without_news_of_it,
              work_from_before_the_activation_is_done_after_it,
              a_new_list_of_retractions_reaches_dormant_projects_at_once,
              a_checkpoint_waits_for_a_visit_that_is_blocked,
              a_checkpoint_that_was_stored_under_a_future_date_is_ignored_and_replaced,
              a_damaged_index_hides_no_project, work_is_found_in_more_projects_than_a_page_holds,
              idling_starting_and_saving_cost_the_same_beside_any_number_of_projects,
              a_searched_project_is_indexed_first_and_a_dormant_one_never)
