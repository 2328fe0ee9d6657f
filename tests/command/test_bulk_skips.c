/* Queues and periodic jobs pass over locked studies. */
#include "../support/behind.h"
#include "../support/imports.h"
#include "../support/publishing.h"
#include "../support/reconciling.h"

#include "evidenced/commands/plans.h"
#include "evidenced/domain/reconciliation/task.h"
#include "evidenced/domain/stages/summary.h"
#include "evidenced/runtime/job.h"

#define MUST(command, who, body) ck_assert_int_eq(reconciling_ask(&run, command, who, body), EVD_OK)

enum { LOCKED = 33, DAY_MS = 86400000 }; /* more than a job's batch */

static struct house house;
static struct reconciling run;
static struct evd_arena arena;

static void begin(void) {
    evd_arena_init(&arena, EVD_LIMIT_CALL_ARENA_BYTES);
    house_open(&house, 0);
    reconciling_open(&run, &house);
    house.project = run.ids.project;
    run.ids.stage = imports_id(&(struct reply){.body = run.seen}, "stage");
}

static void end(void) {
    reconciling_close(&run);
    house_close(&house);
    evd_arena_done(&arena);
}

static struct evd_study *study(void) {
    return BEHIND_READ(&house, study, run.ids.study, &arena);
}

static void set_locked(bool is_locked) {
    struct evd_bulk_lock lock = {.operation = person(0), .since = 1};
    struct evd_study *changed = study();
    changed->bulk_lock = is_locked ? &lock : NULL;
    BEHIND_REPLACE(&house, study, changed);
}

static void add_study(unsigned completions) {
    evd_test_clock_advance(&house.clock, 1);
    MUST(&evd_command_add_studies, 0, "{'studies':[{'title':'T'}]}");
    run.ids.study = imports_id(&(struct reply){.body = run.seen}, "studyId");
    for (unsigned who = 1; who <= completions; who++)
        MUST(&evd_command_complete, who,
             "{'stage':$stage,'formVersion':1,'baseVersion':null,'draft':null,'answers':[{'question':'q1','value':'x','"
             "baseRevision':null}]}");
}

START_TEST(a_claim_expires_behind_many_locked_studies) {
    begin();
    for (unsigned i = 0; i <= LOCKED; i++) {
        add_study(0);
        MUST(&evd_command_claim_study, 1 + i % 2, "{}");
        set_locked(i < LOCKED);
    }
    evd_test_clock_advance(&house.clock, DAY_MS);
    MUST(evd_job_expire_claims.command, 0, NULL);
    ck_assert_uint_eq(evd_summary_of(study())->claims.count, 0);
    ck_assert_uint_eq(behind_count(&house, EVD_INDEX_claim_expiries, NULL, 0), LOCKED);
    end();
}
END_TEST

START_TEST(an_assignment_ends_behind_many_locked_studies) {
    evd_uuid largest = evd_uuid_nil();
    begin();
    for (unsigned i = 0; i <= LOCKED; i++) {
        add_study(2);
        MUST(&evd_command_assign_task, 0, NULL);
        set_locked(i < LOCKED);
        if (i < LOCKED && evd_uuid_compare(run.ids.study, largest) > 0) largest = run.ids.study;
    }
    evd_test_clock_advance(&house.clock, DAY_MS);
    MUST(evd_job_expire_assignments.command, 0, NULL);
    ck_assert_ptr_null(evd_task_find(study(), run.ids.form)->assignment);

    run.ids.study = largest; /* the last of its owner's tasks, who now loses the role */
    set_locked(false);
    MUST(&evd_command_assign_task, 0, NULL);
    MUST(&evd_command_set_member, 0, "{'investigatorId':$person,'roles':['observer']}");
    MUST(evd_job_expire_assignments.command, 0, NULL);
    ck_assert_ptr_null(evd_task_find(study(), run.ids.form)->assignment);
    end();
}
END_TEST

START_TEST(reconciliation_skips_a_locked_study) {
    begin();
    for (int is_locked = 1; is_locked >= 0; is_locked--) {
        set_locked(is_locked);
        MUST(&evd_command_next_task, 3, NULL);
        ck_assert((evd_task_find(study(), run.ids.form)->claim == NULL) == is_locked);
    }
    add_study(2);
    for (int is_locked = 1; is_locked >= 0; is_locked--) {
        set_locked(is_locked);
        MUST(&evd_command_approve_unanimous, 0, NULL);
        operations_finish(&house);
        ck_assert(evd_uuid_is_nil(evd_task_find(study(), run.ids.form)->gold) == is_locked);
    }
    end();
}
END_TEST

EVD_TEST_MAIN("bulk skips", a_claim_expires_behind_many_locked_studies, an_assignment_ends_behind_many_locked_studies,
              reconciliation_skips_a_locked_study)
