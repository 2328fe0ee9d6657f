#include "commands/publication/plan_update.h"

#include "evidenced/domain/forms/measure.h"
#include "evidenced/records/bson.h"
#include "evidenced/records/keys.h"
#include "evidenced/synthesis/reports/stored/analysis_plan.h"

struct evd_plan_update {
    struct evd_analysis_head head;
    struct evd_analysis_plan plan;
};

static bool has_tool(const struct evd_definition *form, struct evd_text tool_id) {
    const struct evd_form_version *version = form == NULL ? NULL : evd_definition_version(form);
    for (size_t i = 0; version != NULL && i < version->questions.count; i++)
        if (evd_question_judges_bias(&version->questions.items[i]) &&
            evd_text_equal(version->questions.items[i].tool_id, tool_id))
            return true;
    return false;
}

static bool adds_tool(const struct evd_next_version *next) {
    for (size_t i = 0; i < next->version.questions.count; i++) {
        const struct evd_question *question = &next->version.questions.items[i];
        if (evd_question_judges_bias(question) && !has_tool(next->previous, question->tool_id)) return true;
    }
    return false;
}

/*
 * Sets the risk-of-bias form of each analysis that has none. Returns false if all have one. An analysis keeps its time
 * of writing, because its outcome names and unit are interpreted as of that time.
 */
static bool name_form(struct evd_call *call, struct evd_analysis_plan *plan, evd_uuid form) {
    bool is_changed = false;
    plan->analyses.items =
        evd_arena_copy(evd_call_arena(call), plan->analyses.items, plan->analyses.count * sizeof *plan->analyses.items);
    for (size_t i = 0; i < plan->analyses.count; i++) {
        struct evd_analysis *analysis = &plan->analyses.items[i];
        if (!evd_uuid_is_nil(analysis->definition->bias_form)) continue;
        analysis->definition = EVD_CHANGE(call, analysis_definition, analysis->definition);
        analysis->definition->bias_form = form;
        analysis->version++;
        is_changed = true;
    }
    return is_changed;
}

const struct evd_plan_update *evd_plan_update_read(struct evd_call *call, const struct evd_next_version *next) {
    struct evd_arena *arena = evd_call_arena(call);
    const struct evd_analysis_head *head;
    if (next == NULL || !adds_tool(next)) return NULL;
    EVD_WANT(call, ANALYSIS_HEAD, call->ids.project, &head);
    evd_reader_fetch(call);
    const struct evd_analysis_plan *stored = evd_analysis_plan_at(call, head, INT64_MAX);
    if (head == NULL || stored == NULL || stored->analyses.count == 0) return NULL;
    struct evd_plan_update change = {.head = *head, .plan = *stored};
    if (stored->outcome_sorting != NULL) change.plan.outcomes_sorted_at = evd_outcomes_sorted_ms(stored);
    if (!name_form(call, &change.plan, next->version.form)) return NULL;
    if (evd_bson_encode(&evd_type_analysis_plan, &change.plan, arena).size_bytes > EVD_LIMIT_ANALYSIS_PLAN_BYTES)
        return NULL;
    change.head.seq = change.plan.numbered_seq = ++change.plan.seq;
    change.plan.base = (struct evd_record){.id = evd_analysis_plan_id(call->ids.project, change.plan.seq)};
    return evd_arena_copy(arena, &change, sizeof change);
}

void evd_plan_update_write(struct evd_call *call, const struct evd_plan_update *change) {
    if (change == NULL) return;
    struct evd_plan_update written = *change;
    EVD_INSERT_RECORD(call, analysis_plan, &written.plan);
    EVD_PUT_RECORD(call, analysis_head, &written.head);
}
