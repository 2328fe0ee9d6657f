#include "evidenced/workflow/readings.h"

#include "evidenced/workflow/batch.h"
#include "evidenced/workflow/screening_history.h"

size_t evd_model_runs_read(struct evd_call *call, const struct evd_model_run *const **ret_runs) {
    const struct evd_scan scan = {.index = EVD_INDEX_changed_model_runs, .limit = EVD_BATCH_RECORDS};
    return evd_reader_scan_all(call, scan, ret_runs);
}

static void drop_looks_after(struct evd_reading *reading, evd_stamp stamp) {
    while (reading->looks.count > 0 && reading->looks.items[reading->looks.count - 1].stamp > stamp)
        reading->looks.count--;
    const size_t count = reading->looks.count;
    reading->reviewed_by = count == 0 ? evd_uuid_nil() : reading->looks.items[count - 1].reviewed_by;
}

static void walk_batch(struct evd_call *call, const struct evd_reading_walk *walk, const struct evd_batch *batch,
                       struct evd_reading_tally *tally) {
    const struct evd_study *studies[EVD_BATCH_RECORDS];
    for (size_t i = 0; i < batch->count; i++)
        EVD_WANT(call, STUDY, ((const struct evd_reading *)batch->records[i])->study, &studies[i]);
    evd_reader_fetch(call);
    for (size_t i = 0; i < batch->count; i++) {
        struct evd_reading reading = *(const struct evd_reading *)batch->records[i];
        const struct evd_study *study = studies[i];
        if (walk->stamp != 0 && reading.base.stamp > walk->stamp) {
            /* Only its review can have changed since it was stored. */
            if (reading.base.version == 1 || reading.read_at > evd_stamp_ms(walk->stamp)) continue;
            drop_looks_after(&reading, walk->stamp);
        }
        if (walk->stamp != 0 && study != NULL) study = evd_screened_study_at(call, walk->workflow, study, walk->stamp);
        const enum evd_screening_result result =
            evd_model_run_result(walk->run, walk->workflow, study, evd_call_arena(call));
        const enum evd_screening_result reported = evd_reading_result(&reading, result);
        evd_reading_tally_add(tally, &reading, reported);
        if (result == EVD_SCREENING_PENDING) continue;
        walk->visit(walk->self, (struct evd_shown_reading){.reading = &reading,
                                                           .study = studies[i],
                                                           .result = result,
                                                           .look = evd_second_look_of(&reading, reported)});
    }
}

struct evd_reading_tally evd_readings_walk(struct evd_call *call, struct evd_reading_walk walk) {
    const struct evd_value run = {.kind = EVD_VALUE_UUID, .uuid = walk.run->base.id};
    const struct evd_scan scan = {
        .index = EVD_INDEX_readings, .equal = &run, .equal_count = 1, .limit = EVD_BATCH_RECORDS};
    struct evd_reading_tally tally = {0};
    for (struct evd_batch batch = {.scan = scan}; evd_batch_next(call, &batch);)
        walk_batch(call, &walk, &batch, &tally);
    return tally;
}
