/*
 * A judged result's typed name means the outcome that had it then. Gold lines its instances up by name, so two
 * exchanged names look like two changed judgements there. Only the reviewers' own answers tell when a name was typed.
 */
#include "evidenced/domain/analysis/study_summary.h"
#include "evidenced/domain/appraisal/names.h"
#include "evidenced/domain/reconciliation/name_sources.h"
#include "evidenced/records/keys.h"
#include "evidenced/workflow/analysis_plan.h"
#include "evidenced/workflow/revisions.h"
#include "export/report/parts.h"

enum { MOST_REVISIONS = 20 }; /* of one answer that are searched */

struct trail {
    struct evd_bias_row *row;
    const struct evd_annotation_revision *revision, *previous;
};

/* An input stays empty if its answers are gone. */
static const struct evd_name_sources *read_sources(struct evd_call *call, const struct evd_result_study *study) {
    struct evd_elements *inputs = EVD_NEW_ARRAY(evd_call_arena(call), struct evd_elements, study->gold->inputs.count);
    for (size_t i = 0; i < study->gold->inputs.count; i++)
        (void)evd_pinned_elements_read(call, study->elements.dataset, study->gold->inputs.items[i], &inputs[i]);
    return evd_name_sources_find(&study->elements, inputs, study->gold->inputs.count, evd_call_arena(call));
}

static struct evd_buffer read_trails(struct evd_call *call, const struct evd_result_study *study) {
    const struct evd_name_sources *sources = NULL;
    struct evd_buffer trails;
    evd_buffer_init(&trails, evd_call_arena(call), 0);
    for (size_t at = 0; at < study->bias_count; at++) {
        struct evd_bias_row *row = &study->bias_rows[at];
        if (row->typed_unit == 0 || row->typed_ms != 0) continue;
        if (sources == NULL) sources = read_sources(call, study);
        for (size_t i = 0; i < sources[row->typed_unit].count; i++) {
            const struct trail trail = {.row = row, .revision = sources[row->typed_unit].items[i]};
            evd_buffer_add(&trails, &trail, sizeof trail);
        }
    }
    return trails;
}

/* A new note, quote, origin or capital letter makes a revision too. */
static bool repeats_previous(const struct trail *trail, struct evd_arena *arena) {
    return trail->previous != NULL && trail->previous->value.kind == EVD_ANSWER_TEXT &&
           evd_instance_names_agree(trail->previous->value.text, trail->revision->value.text, arena);
}

static void add_times(struct evd_call *call, const struct evd_result_study *study) {
    const struct evd_buffer found = read_trails(call, study);
    struct trail *trails = (void *)found.bytes;
    for (size_t round = 1, count = found.size_bytes / sizeof *trails; count > 0; round++) {
        struct evd_revision_reads reads = {0};
        for (struct trail *each = trails; each < trails + count; each++)
            evd_revision_want(call, &reads, each->revision->previous, each->revision->previous_pack, &each->previous);
        evd_revisions_fetch(call, &reads);
        size_t open = 0;
        for (size_t i = 0; i < count; i++) {
            const struct trail trail = trails[i];
            const int64_t written_ms = evd_stamp_ms(trail.revision->base.stamp);
            if (round < MOST_REVISIONS && repeats_previous(&trail, evd_call_arena(call)))
                trails[open++] = (struct trail){.row = trail.row, .revision = trail.previous};
            else if (written_ms > trail.row->typed_ms)
                trail.row->typed_ms = written_ms;
        }
        count = open;
    }
}

void evd_gold_batch_rename_judged(struct evd_call *call, const struct evd_report_form *form,
                                  const struct evd_gold_batch *batch) {
    if (form->renames == NULL) return;
    const bool needs_times = evd_outcome_history_reuses_names(form->renames);
    for (size_t i = 0; i < batch->count; i++) {
        const struct evd_result_study *study = &batch->studies[i];
        if (study->bias_count == 0) continue;
        if (needs_times) {
            const struct evd_reader_scope scope = evd_reader_scope_inherit(call);
            add_times(call, study);
            evd_reader_scope_end(call, &scope);
        }
        evd_bias_rows_rename(study->bias_rows, study->bias_count, form->renames, study->gold->published_at,
                             evd_call_arena(call));
    }
}

/* NULL if the store has lost a record. */
static const struct evd_outcome_history *read_history(struct evd_call *call, const struct evd_report *report) {
    const evd_stamp cut = report->request.stamp;
    const struct evd_analysis_plan *plan = evd_analysis_plan_read(call, cut);
    const struct evd_uuids forms = evd_forms_in_stages(report->workflow, evd_call_arena(call));
    struct evd_outcome_history *history = EVD_NEW(report->request.arena, struct evd_outcome_history);
    evd_outcome_history_init(history, report->request.arena);
    return plan != NULL && evd_outcome_history_read_all(call, plan, cut, forms, history) ? history : NULL;
}

struct evd_outcome evd_report_renames_read(struct evd_call *call, struct evd_report *report) {
    const struct evd_outcome_history *history = NULL;
    for (size_t i = 0; i < report->form_count; i++) {
        struct evd_report_form *form = &report->forms[i];
        if (!evd_bias_form_has_typed_names(&form->results.bias)) continue;
        if (history == NULL) history = read_history(call, report);
        if (history == NULL) return evd_outcome_of(EVD_STORE_IS_CORRUPT);
        if (!history->has_renames) break;
        form->renames = history;
        form->digest = evd_made_id("renames", form->digest, evd_outcome_history_digest(history), 0);
    }
    return evd_ok();
}
