/*
 * Counts a project's PRISMA flow. All pages come from one snapshot, so the flow includes every acknowledged command
 * and never half of a merge. Each page is freed before the next is read.
 */
#include "commands/report/report.h"

enum { PAGE_RECORDS = 250 };

struct walk {
    struct evd_call *call;
    struct evd_flow_rules rules;
    struct evd_flow_tally *tally;
    struct evd_value after[EVD_STORE_INDEX_PATHS]; /* a visitor sets its record's index values */
};

static struct evd_value time_value(int64_t time_ms) {
    return (struct evd_value){.kind = EVD_VALUE_TIME, .i64 = time_ms};
}

static void visit_source(struct walk *walk, const void *record) {
    const struct evd_import_source *source = record;
    evd_flow_add_source(walk->tally, source);
    walk->after[0] = time_value(source->at);
}

static void visit_operation(struct walk *walk, const void *record) {
    const struct evd_operation *operation = record;
    evd_flow_add_operation(walk->tally, operation);
    walk->after[0] = time_value(operation->requested_at);
}

static void visit_study(struct walk *walk, const void *record) {
    const struct evd_study *study = record;
    evd_flow_add_study(walk->tally, study, evd_flow_classify(&walk->rules, study, evd_call_arena(walk->call)));
    walk->after[0] = (struct evd_value){.kind = EVD_VALUE_I64, .i64 = study->random_key};
    if (study->removed != NULL)
        walk->after[0] = (struct evd_value){.kind = EVD_VALUE_UUID, .uuid = study->removed->event};
}

static void visit_citation(struct walk *walk, const void *record) {
    const struct evd_citation *citation = record;
    evd_flow_add_citation(walk->tally, citation);
    walk->after[0] = (struct evd_value){.kind = EVD_VALUE_UUID, .uuid = citation->study};
    walk->after[1] = time_value(citation->added_at);
    walk->after[2] = (struct evd_value){.kind = EVD_VALUE_I64, .i64 = citation->place};
}

static void visit_step(struct walk *walk, const void *record) {
    const struct evd_external_step *step = record, *correction;
    EVD_WANT(walk->call, EXTERNAL_STEP, evd_step_correction_id(walk->call, step->base.id), &correction);
    evd_reader_fetch(walk->call);
    if (correction == NULL) evd_flow_add_step(walk->tally, step);
    walk->after[0] = time_value(step->at);
}

static void visit_all(struct walk *walk, enum evd_index_number index, void (*visit)(struct walk *, const void *)) {
    struct evd_scan scan = {.index = index, .limit = PAGE_RECORDS};
    for (size_t count = PAGE_RECORDS; count == PAGE_RECORDS; scan.after = walk->after) {
        struct evd_reader_scope scope = evd_reader_scope_begin(walk->call);
        const struct evd_record *const *records;
        evd_reader_scan(walk->call, &scan, &records, &count);
        for (size_t i = 0; i < count; i++) {
            visit(walk, records[i]);
            scan.after_id = records[i]->id;
        }
        evd_reader_scope_end(walk->call, &scope);
    }
}

void evd_flow_read(struct evd_call *call) {
    struct evd_flow_reads *state = EVD_CALL_STATE(call, evd_flow_reads);
    struct walk walk = {.call = call};
    state->outcome = evd_flow_rules_read(call, UINT64_MAX, &walk.rules);
    /* The runtime checks the role only after this hook. */
    if (!evd_authority_has(call->membership, call->command->needs)) state->outcome = evd_outcome_of(EVD_REFUSED);
    if (state->outcome.code != EVD_OK) return;
    struct evd_arena *arena = &call->parts.arenas[0];
    evd_arena_reset(arena);
    arena->cap_bytes = EVD_LIMIT_IMPORT_ARENA_BYTES;
    walk.tally = evd_flow_tally_new(arena);
    visit_all(&walk, EVD_INDEX_import_sources, visit_source);
    visit_all(&walk, EVD_INDEX_operations, visit_operation);
    visit_all(&walk, EVD_INDEX_studies, visit_study);
    visit_all(&walk, EVD_INDEX_removed_studies, visit_study);
    visit_all(&walk, EVD_INDEX_citations_of_study, visit_citation);
    visit_all(&walk, EVD_INDEX_external_steps, visit_step);
    state->flow = evd_flow_finish(walk.tally, &walk.rules, &state->entries);
}

struct evd_outcome evd_flow_refuse(struct evd_call *call) {
    return ((const struct evd_flow_reads *)call->state)->outcome;
}
