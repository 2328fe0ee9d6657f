#include "evidenced/workflow/readings.h"

#include "evidenced/workflow/record_copy.h"

enum { EXPECTED_STUDIES = 16384 };

size_t evd_model_runs_read(struct evd_call *call, const struct evd_model_run *const **ret_runs) {
    const struct evd_scan scan = {.index = EVD_INDEX_changed_model_runs, .limit = EVD_BATCH_RECORDS};
    return evd_reader_scan_all(call, scan, ret_runs);
}

/* The first run of the same profile. */
static size_t first_like(const struct evd_run_results *results, size_t run) {
    size_t first = 0;
    while (!evd_uuid_equal(results->runs[first]->profile, results->runs[run]->profile))
        first++;
    return first;
}

struct evd_run_results evd_run_results_of(const struct evd_model_run *const *runs, size_t count,
                                          const struct evd_workflow *workflow, struct evd_arena *arena) {
    const struct evd_run_results results = {.runs = runs,
                                            .of_run = EVD_NEW_ARRAY(arena, struct evd_profile_results *, count),
                                            .count = count,
                                            .workflow = workflow,
                                            .arena = arena};
    for (size_t i = 0; i < count; i++) {
        results.of_run[i] = results.of_run[first_like(&results, i)];
        if (results.of_run[i] != NULL) continue;
        results.of_run[i] = EVD_NEW(arena, struct evd_profile_results);
        results.of_run[i]->first_run = i;
        results.of_run[i]->by_study = evd_uuid_map_of(arena, EXPECTED_STUDIES);
    }
    return results;
}

void evd_run_results_add(const struct evd_run_results *results, const struct evd_study *study,
                         struct evd_arena *scratch) {
    for (size_t i = 0; i < results->count; i++) {
        struct evd_profile_results *own = results->of_run[i];
        if (own->first_run != i) continue;
        const enum evd_screening_result result =
            evd_model_run_result(results->runs[i], results->workflow, study, scratch);
        if (result == EVD_SCREENING_PENDING) continue;
        own->decided += evd_result_is_decided(result);
        own->excluded += result == EVD_SCREENING_EXCLUDED;
        evd_uuid_map_put(&own->by_study, study->base.id, evd_arena_copy(results->arena, &result, sizeof result));
    }
}

static void drop_looks_after(struct evd_reading *reading, evd_stamp stamp) {
    while (reading->looks.count > 0 && reading->looks.items[reading->looks.count - 1].stamp > stamp)
        reading->looks.count--;
    const size_t count = reading->looks.count;
    reading->reviewed_by = count == 0 ? evd_uuid_nil() : reading->looks.items[count - 1].reviewed_by;
}

static void visit_reading(const struct evd_reading_walk *walk, struct evd_reading reading,
                          struct evd_reading_tally *tally) {
    if (walk->stamp != 0 && reading.base.stamp > walk->stamp) {
        /* Only its review can have changed since it was stored. */
        if (reading.base.version == 1 || reading.read_at > evd_stamp_ms(walk->stamp)) return;
        drop_looks_after(&reading, walk->stamp);
    }
    const enum evd_screening_result *known =
        evd_uuid_map_get(&walk->results->of_run[walk->run]->by_study, reading.study);
    const enum evd_screening_result result = known == NULL ? EVD_SCREENING_PENDING : *known,
                                    reported = evd_reading_result(&reading, result);
    evd_reading_tally_add(tally, &reading, reported);
    if (result == EVD_SCREENING_PENDING) return;
    walk->visit(walk->self, (struct evd_shown_reading){
                                .reading = &reading, .result = result, .look = evd_second_look_of(&reading, reported)});
}

struct evd_reading_tally evd_readings_walk(struct evd_call *call, struct evd_reading_walk walk) {
    struct evd_copy_walk *readings =
        evd_copy_walk_of_readings(call, walk.results->runs[walk.run]->base.id, walk.results->arena);
    struct evd_reading_tally tally = {0};
    for (struct evd_records batch; evd_copy_walk_next(readings, &batch);)
        for (size_t i = 0; i < batch.count; i++)
            visit_reading(&walk, *(const struct evd_reading *)batch.items[i], &tally);
    return tally;
}
