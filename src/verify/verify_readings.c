/* A reading belongs to a stored run and study, is under their key, and has an answer or a failure. */
#include "evidenced/domain/screening/reading.h"
#include "verify/verify.h"

struct owners {
    const struct evd_model_run *run;
    const struct evd_study *study;
};

static void readings_read(struct evd_call *call, struct evd_verification *verification) {
    struct evd_verify_page *page = evd_verify_scan(call, verification, EVD_INDEX_readings, call->page.limit);
    struct owners *owners = page->extra = EVD_NEW_ARRAY(evd_call_arena(call), struct owners, page->count);
    for (size_t i = 0; i < page->count; i++) {
        const struct evd_reading *reading = page->records[i];
        EVD_WANT(call, MODEL_RUN, reading->run, &owners[i].run);
        EVD_WANT(call, STUDY, reading->study, &owners[i].study);
    }
}

static void readings_check(struct evd_call *call, struct evd_verification *verification) {
    const struct evd_verify_page *page = call->state;
    const struct owners *owners = page->extra;
    for (size_t i = 0; i < page->count; i++) {
        const struct evd_reading *reading = page->records[i];
        const evd_uuid id = reading->base.id;
        (void)evd_verify_there(call, EVD_CHECK_IDENTITY, EVD_IN_MODEL_RUN, reading->run, owners[i].run);
        (void)evd_verify_there(call, EVD_CHECK_IDENTITY, EVD_IN_STUDY, reading->study, owners[i].study);
        (void)evd_verify_same(call, EVD_CHECK_IDENTITY, EVD_IN_READING, id,
                              evd_reading_id(reading->run, reading->study), id);
        (void)evd_verify_number(call, EVD_CHECK_IDENTITY, EVD_IN_READING, id, 1,
                                (reading->answer.value != 0) + (reading->failure.value != 0));
    }
    evd_verify_page_done(verification, page);
}

const struct evd_verify_part evd_verify_readings = {readings_read, readings_check};

static void runs_read(struct evd_call *call, struct evd_verification *verification) {
    struct evd_verify_page *page = evd_verify_scan(call, verification, EVD_INDEX_model_runs, call->page.limit);
    const struct evd_stage **stages = page->extra =
        EVD_NEW_ARRAY(evd_call_arena(call), const struct evd_stage *, page->count);
    for (size_t i = 0; i < page->count; i++)
        EVD_WANT(call, STAGE, ((const struct evd_model_run *)page->records[i])->stage, &stages[i]);
}

static void runs_check(struct evd_call *call, struct evd_verification *verification) {
    const struct evd_verify_page *page = call->state;
    const struct evd_stage *const *stages = page->extra;
    for (size_t i = 0; i < page->count; i++)
        (void)evd_verify_there(call, EVD_CHECK_IDENTITY, EVD_IN_STAGE,
                               ((const struct evd_model_run *)page->records[i])->stage, stages[i]);
    evd_verify_page_done(verification, page);
}

const struct evd_verify_part evd_verify_model_runs = {runs_read, runs_check};
