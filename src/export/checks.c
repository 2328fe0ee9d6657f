/* Runs the passes of the checks, and writes the report. */
#include "export/checks.h"

#include "evidenced/records/json.h"
#include "evidenced/workflow/flow_cache.h"

#include <assert.h>

enum { EXPECTED_STUDIES = 4096 };

void evd_checks_note(struct evd_checks *checks, struct evd_checklist_case observed) {
    if (observed.detail.size_bytes > 0)
        observed.detail = evd_text_copy(&checks->run_arena, evd_text_cut(observed.detail, EVD_FINDING_DETAIL_BYTES));
    evd_buffer_add(&checks->cases, &observed, sizeof observed);
}

void evd_checks_flush(struct evd_checks *checks) {
    struct evd_checklist_case observed;
    for (size_t at = 0; at < checks->cases.size_bytes; at += sizeof observed) {
        memcpy(&observed, checks->cases.bytes + at, sizeof observed);
        evd_checklist_add(checks->checklist, observed);
    }
    checks->cases.size_bytes = 0;
}

/* The report. */

struct acceptances {
    const struct evd_finding_acceptance *of[EVD_CHECKLIST_KINDS][EVD_MOST_FINDINGS_OF_KIND + 1];
    size_t finding_count;
};

static void report_read(struct evd_call *call, const struct evd_export_stream *stream) {
    const struct evd_checklist *checklist = stream->checks->checklist;
    struct acceptances *acceptances = EVD_CALL_STATE(call, acceptances);
    for (size_t kind = 0; kind < EVD_CHECKLIST_KINDS; kind++) {
        for (size_t i = 0; i < checklist->counts[kind]; i++)
            EVD_WANT(call, FINDING_ACCEPTANCE, evd_acceptance_id(call->ids.project, checklist->findings[kind][i]->id),
                     &acceptances->of[kind][i]);
        acceptances->finding_count += checklist->counts[kind];
        evd_reader_fetch(call);
    }
}

static struct evd_review_finding show_finding(const struct evd_checks *checks, const struct evd_checklist_entry *kind,
                                              const struct evd_checklist_finding *finding, struct evd_arena *arena) {
    struct evd_review_finding view = {.id = finding->id,
                                      .kind = evd_text_from(kind->name),
                                      .title = evd_text_from(kind->title),
                                      .effect = evd_text_from(kind->effect),
                                      .detail = finding->detail,
                                      .stage = finding->stage,
                                      .form = finding->form,
                                      .study_count = finding->study_count,
                                      .studies.items =
                                          EVD_NEW_ARRAY(arena, struct evd_finding_study, finding->studies.count)};
    for (size_t i = 0; i < finding->studies.count; i++) {
        const struct evd_finding_study *study = evd_uuid_map_get(&checks->shown, finding->studies.items[i]);
        if (study != NULL) view.studies.items[view.studies.count++] = *study; /* NULL: added after the cut */
    }
    return view;
}

static struct evd_acceptance_view *show_acceptance(const struct evd_finding_acceptance *stored,
                                                   struct evd_arena *arena) {
    if (stored == NULL) return NULL;
    const struct evd_acceptance_view view = {.reason = stored->reason, .actor = stored->actor, .at = stored->at};
    return evd_arena_copy(arena, &view, sizeof view);
}

static bool report_write(struct evd_call *call, struct evd_export_stream *stream, struct evd_buffer *out) {
    const struct acceptances *acceptances = call->state;
    const struct evd_checks *checks = stream->checks;
    struct evd_arena *arena = evd_call_arena(call);
    struct evd_review_checks report = {.as_of = checks->as_of_ms,
                                       .findings.items =
                                           EVD_NEW_ARRAY(arena, struct evd_review_finding, acceptances->finding_count)};
    assert(checks->labels.is_complete);
    for (size_t kind = 0; kind < EVD_CHECKLIST_KINDS; kind++)
        for (size_t i = 0; i < checks->checklist->counts[kind]; i++) {
            struct evd_review_finding *view = &report.findings.items[report.findings.count++];
            *view = show_finding(checks, &evd_checklist_kinds[kind], checks->checklist->findings[kind][i], arena);
            view->accepted = show_acceptance(acceptances->of[kind][i], arena);
            report.open_count += view->accepted == NULL;
        }
    evd_json_write(&evd_type_review_checks, &report, out);
    return false;
}

/* The passes. */

static const struct evd_export_source report_source = {.read = report_read, .write = report_write};
static const struct evd_export_source *const passes[] = {&evd_source_check_project,
                                                         &evd_source_check_pairs,
                                                         &evd_source_check_merges,
                                                         &evd_source_check_gold,
                                                         &evd_source_check_results,
                                                         &evd_source_check_studies,
                                                         &report_source};

static void release_arena(void *arena) {
    evd_arena_done(arena);
}

static struct evd_checks *checks_new(struct evd_call *call) {
    struct evd_checks *checks = EVD_NEW(call->arena, struct evd_checks);
    int64_t cut_ms = evd_stamp_ms(call->cut.stamp);
    checks->as_of_ms =
        cut_ms > call->now_ms ? cut_ms : call->now_ms; /* imports and external steps do not move the cut */
    checks->checklist = evd_checklist_new(call->arena);
    checks->labels.keeps_gone = true;
    evd_uuid_map_init(&checks->paired, call->arena, EXPECTED_STUDIES);
    evd_uuid_map_init(&checks->shown, call->arena, EXPECTED_STUDIES);
    evd_arena_init(&checks->run_arena, EVD_LIMIT_CALL_ARENA_BYTES);
    evd_arena_defer(call->arena, release_arena, &checks->run_arena);
    return checks;
}

static void begin_next_pass(struct evd_export_stream *stream) {
    struct evd_checks *checks = stream->checks;
    evd_arena_reset(&stream->part_arena);
    stream->part = (struct evd_export_part){.source = &evd_source_checks, .is_gold = true};
    if (passes[checks->pass] != &evd_source_check_results) checks->pass++;
    if (passes[checks->pass] != &evd_source_check_results) return;
    if (checks->next_form < checks->forms.count)
        stream->part.form = checks->forms.items[checks->next_form++];
    else
        checks->pass++;
}

static void checks_read(struct evd_call *call, const struct evd_export_stream *stream) {
    struct evd_checks *checks = stream->checks;
    if (checks == NULL) return;
    evd_arena_reset(&checks->run_arena);
    checks->run_arena.escape = call->arena->escape;
    evd_buffer_init(&checks->cases, &checks->run_arena, EVD_KIB);
    passes[checks->pass]->read(call, stream);
}

static struct evd_outcome checks_refuse(struct evd_call *call, struct evd_export_stream *stream) {
    if (stream->checks == NULL || passes[stream->checks->pass]->refuse == NULL) return evd_ok();
    return passes[stream->checks->pass]->refuse(call, stream);
}

static bool checks_write(struct evd_call *call, struct evd_export_stream *stream, struct evd_buffer *out) {
    if (stream->checks == NULL) {
        stream->checks = checks_new(call);
        return true;
    }
    const struct evd_export_source *pass = passes[stream->checks->pass];
    bool has_more = pass->write(call, stream, out);
    if (pass == &report_source) return false;
    evd_checks_flush(stream->checks);
    if (!has_more) begin_next_pass(stream);
    return true;
}

/* Blinding makes the findings depend on the caller. */
static evd_uuid checks_cache_id(const struct evd_call *call) {
    return evd_flow_cache_id(call, "checks", evd_uuid_part(&call->caller));
}

const struct evd_export_source evd_source_checks = {.read = checks_read,
                                                    .refuse = checks_refuse,
                                                    .write = checks_write,
                                                    .cache_id = checks_cache_id,
                                                    .results = &evd_checks_result_format,
                                                    .follows_flow = true};
