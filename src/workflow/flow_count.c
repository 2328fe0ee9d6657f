/*
 * Counts a project's PRISMA flow. All pages come from one snapshot, so the flow includes every acknowledged command
 * and never half of a merge. Each page is freed before the next is read.
 */
#include "evidenced/workflow/flow_count.h"
#include "evidenced/workflow/printed_labels.h"

#include "evidenced/domain/flow/sources.h"
#include "evidenced/domain/studies/study.h"
#include "evidenced/records/list.h"
#include "evidenced/workflow/flow_cache.h"
#include "evidenced/workflow/flow_profiles.h"
#include "evidenced/workflow/import_rows.h"
#include "evidenced/workflow/record_copy.h"
#include "evidenced/workflow/screening_history.h"

#define NOW UINT64_MAX

static bool had_happened(const struct evd_flow_walk *walk, int64_t time_ms) {
    return time_ms <= evd_stamp_ms(walk->time.searches);
}

static void visit_source(struct evd_flow_walk *walk, const void *record) {
    struct evd_import_source source = *(const struct evd_import_source *)record;
    if (!had_happened(walk, source.at)) source.skipped = 0;
    if (!had_happened(walk, source.counts_once_since)) source.counts_once_since = 0;
    evd_flow_add_source(walk->tally, &source);
}

static void rewind_operation(struct evd_flow_walk *walk, struct evd_operation *operation) {
    const struct evd_operation *undo;
    if (operation->kind.value != EVD_OPERATION_IMPORT) return;
    EVD_WANT(walk->call, OPERATION, operation->undone_by, &undo);
    evd_reader_fetch(walk->call);
    const struct evd_undo_state state =
        evd_undo_state_read(walk->call, operation, undo, evd_stamp_ms(walk->time.searches));
    if (!had_happened(walk, operation->finished_at)) operation->status = evd_name_of(EVD_OPERATION_RUNNING);
    operation->undone_by = state.undo == NULL ? evd_uuid_nil() : state.undo->base.id;
    operation->is_partly_undone = state.was_stopped;
    if (state.is_undone_since) EVD_LIST_PUT(walk->arena, walk->undone_since, NULL, &operation->base.id);
}

static void visit_operation(struct evd_flow_walk *walk, const void *record) {
    struct evd_operation operation = *(const struct evd_operation *)record;
    if (!had_happened(walk, operation.requested_at)) return;
    if (walk->time.searches != NOW) rewind_operation(walk, &operation);
    evd_flow_add_operation(walk->tally, &operation);
}

void evd_flow_walk_add_study(struct evd_flow_walk *walk, const struct evd_study *study,
                             const struct evd_study *screened, const struct evd_flow_result *known) {
    struct evd_arena *arena = evd_call_arena(walk->call);
    if (evd_study_was_undone(study, evd_stamp_ms(walk->time.searches))) return;
    if (!evd_study_exists(screened)) { /* its import was undone later */
        struct evd_study *past = evd_arena_copy(arena, screened, sizeof *screened);
        past->removed = NULL;
        screened = past;
        known = NULL;
    }
    evd_flow_add_study(walk->tally, screened, known != NULL ? *known : evd_flow_classify(walk->rules, screened, arena));
}

static void visit_study(struct evd_flow_walk *walk, const void *record) {
    const struct evd_study *study = record;
    if (study->added_at > evd_stamp_ms(walk->time.studies)) return;
    evd_flow_walk_add_study(walk, study,
                            evd_screened_study_at(walk->call, walk->rules->workflow, study, walk->time.studies), NULL);
}

void evd_flow_walk_add_citation(struct evd_flow_walk *walk, const struct evd_citation *citation) {
    const struct evd_citation past = evd_citation_at(citation, evd_stamp_ms(walk->time.studies));
    if (had_happened(walk, past.added_at)) evd_flow_add_citation(walk->tally, &past);
}

static void visit_deleted_citation(void *tally, const struct evd_citation *citation) {
    evd_flow_add_citation(tally, citation);
}

static void visit_citation(struct evd_flow_walk *walk, const void *record) {
    evd_flow_walk_add_citation(walk, record);
}

bool evd_flow_step_is_current(struct evd_call *call, const struct evd_external_step *step, evd_stamp stamp,
                              int64_t *ret_begun_ms) {
    const struct evd_external_step *correction;
    EVD_WANT(call, EXTERNAL_STEP, evd_step_correction_id(call, step->base.id), &correction);
    evd_reader_fetch(call);
    if (step->base.stamp > stamp || (correction != NULL && correction->base.stamp <= stamp)) return false;
    *ret_begun_ms = step->at;
    for (evd_uuid id = step->supersedes; !evd_uuid_is_nil(id);) {
        const struct evd_external_step *earlier;
        EVD_WANT(call, EXTERNAL_STEP, id, &earlier);
        evd_reader_fetch(call);
        if (earlier == NULL) break;
        *ret_begun_ms = earlier->at;
        id = earlier->supersedes;
    }
    return true;
}

static void visit_step(struct evd_flow_walk *walk, const void *record) {
    const struct evd_external_step *step = record;
    int64_t begun_ms;
    if (evd_flow_step_is_current(walk->call, step, walk->time.searches, &begun_ms))
        evd_flow_add_step(walk->tally, step, begun_ms);
}

static void visit_all(struct evd_flow_walk *walk, enum evd_index_number index,
                      void (*visit)(struct evd_flow_walk *, const void *)) {
    for (struct evd_batch batch = evd_batch_of(index); evd_batch_next(walk->call, &batch);)
        for (size_t i = 0; i < batch.count; i++)
            visit(walk, batch.records[i]);
}

static void visit_copied(struct evd_flow_walk *walk, enum evd_copy_kind kind,
                         void (*visit)(struct evd_flow_walk *, const void *)) {
    struct evd_copy_walk *records = evd_copy_walk_new(walk->call, kind, walk->arena);
    for (struct evd_records batch; evd_copy_walk_next(records, &batch);)
        for (size_t i = 0; i < batch.count; i++)
            visit(walk, batch.items[i]);
}

/*
 * Adds the entries of all earlier versions, starting with `id`, so that an update does not list again the records that
 * they set aside or could not retrieve.
 */
static struct evd_outcome read_earlier(struct evd_flow_walk *walk, evd_uuid id) {
    while (!evd_uuid_is_nil(id)) {
        const struct evd_flow_report *report;
        struct evd_reader_scope scope = evd_reader_scope_begin(walk->call);
        EVD_WANT(walk->call, FLOW_REPORT, id, &report);
        evd_reader_fetch(walk->call);
        struct evd_flow_reads earlier = {.outcome = evd_outcome_of(EVD_STORE_IS_CORRUPT)};
        if (report != NULL) earlier = evd_flow_report_read(walk->call, report);
        if (report != NULL && earlier.outcome.code == EVD_OK) {
            evd_flow_add_earlier(walk->tally, earlier.entries);
            id = report->flow->previous;
        }
        evd_reader_scope_end(walk->call, &scope);
        if (earlier.outcome.code != EVD_OK) return earlier.outcome;
    }
    return evd_ok();
}

static struct evd_outcome read_previous(struct evd_flow_walk *walk) {
    enum { EXPECTED_LABELS = 256 };
    struct evd_call *call = walk->call;
    const evd_uuid id = evd_previous_version_id(call, walk->time.searches);
    const struct evd_flow_report *report;
    if (evd_uuid_is_nil(id)) return evd_ok();
    EVD_WANT(call, FLOW_REPORT, id, &report);
    evd_reader_fetch(call);
    if (report == NULL)
        return evd_flow_malformed(call, &evd_parameter_previous, "This project has no such frozen report.");
    const struct evd_flow_reads previous = evd_flow_report_read(call, report);
    if (previous.outcome.code != EVD_OK) return previous.outcome;
    if (!had_happened(walk, evd_flow_report_end_ms(report)))
        return evd_flow_malformed(call, &evd_parameter_previous,
                                  "The previous version is later than the time asked for.");
    struct evd_label_register *labels = EVD_NEW(walk->arena, struct evd_label_register);
    const struct evd_outcome outcome =
        evd_label_register_read(call, evd_version_cut(report), EXPECTED_LABELS, walk->arena, labels);
    if (outcome.code != EVD_OK) return outcome;
    evd_flow_set_previous(walk->tally, report, previous.entries, labels);
    walk->previous_end_ms = evd_flow_report_end_ms(report);
    return read_earlier(walk, report->flow->previous);
}

struct evd_outcome evd_flow_walk_begin(struct evd_flow_walk *walk) {
    walk->tally = evd_flow_tally_new(walk->arena);
    struct evd_outcome outcome = read_previous(walk);
    if (outcome.code != EVD_OK) return outcome;
    visit_all(walk, EVD_INDEX_import_sources, visit_source);
    visit_all(walk, EVD_INDEX_operations, visit_operation);
    return evd_ok();
}

struct evd_flow_reads evd_flow_walk_finish(struct evd_flow_walk *walk) {
    struct evd_flow_reads reads = {.previous_end_ms = walk->previous_end_ms};
    for (size_t i = 0; i < walk->undone_since.count; i++)
        evd_deleted_citations_visit(walk->call, walk->undone_since.items[i], evd_stamp_ms(walk->time.searches),
                                    visit_deleted_citation, walk->tally);
    visit_all(walk, EVD_INDEX_external_steps, visit_step);
    reads.flow = evd_flow_finish(walk->tally, walk->rules, &reads.entries);
    evd_flow_cache_put(walk->call, walk->time, &reads, walk->arena);
    return reads;
}

struct evd_flow_reads evd_flow_read_at(struct evd_call *call, const struct evd_flow_rules *rules,
                                       struct evd_flow_time time) {
    struct evd_flow_reads reads = {0};
    struct evd_flow_walk walk = {.call = call, .rules = rules, .arena = &call->parts.arenas[0], .time = time};
    evd_arena_reset(walk.arena);
    walk.arena->cap_bytes = EVD_LIMIT_IMPORT_ARENA_BYTES;
    if (evd_flow_cache_get(call, time, walk.arena, &reads)) return reads;
    evd_reader_begin_long(call);
    reads.outcome = evd_flow_walk_begin(&walk);
    if (reads.outcome.code != EVD_OK) return reads;
    visit_copied(&walk, EVD_COPY_OF_STUDIES, visit_study);
    visit_copied(&walk, EVD_COPY_OF_CITATIONS, visit_citation);
    return evd_flow_walk_finish(&walk);
}
