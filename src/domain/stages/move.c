#include "evidenced/domain/stages/move.h"

#include "evidenced/domain/reconciliation/task.h"
#include "evidenced/domain/stages/position.h"
#include "evidenced/domain/stages/summary.h"
#include "evidenced/records/list.h"

#include <assert.h>

struct stage_work {
    enum evd_position screening, form;
    bool is_screened, is_extracted;
};

static struct stage_work work_of(const struct evd_stage_rules *rules, const struct evd_study *study,
                                 struct evd_arena *arena) {
    const struct evd_position_facts facts = evd_position_facts_of(rules->workflow, study, arena);
    evd_uuid profile = rules->settings->profile, form = rules->settings->form;
    const struct evd_form_summary *sessions = evd_summary_find(study->summary, form);
    enum evd_position position = evd_position_in_stage(rules->workflow, rules, &facts, arena);
    return (struct stage_work){
        .screening = position,
        .form = evd_uuid_is_nil(form) ? position : evd_position_in_stage_form(rules->workflow, rules, &facts, arena),
        .is_screened = evd_uuids_contain(facts.included_by, profile) || evd_uuids_contain(facts.excluded_by, profile),
        .is_extracted =
            (sessions != NULL && sessions->completed > 0) || !evd_uuid_is_nil(evd_task_find(study, form)->gold)};
}

static bool leaves(enum evd_position from, enum evd_position to) {
    return evd_position_counts(from) && !evd_position_counts(to);
}

static bool crosses(enum evd_position from, enum evd_position to) {
    return evd_position_counts(from) != evd_position_counts(to);
}

enum evd_move evd_move_classify(const struct evd_stage_rules *rules, const struct evd_study *before,
                                const struct evd_study *after, struct evd_arena *arena) {
    assert(evd_uuid_equal(before->base.id, after->base.id));
    int status = rules->stage->status.value;
    if (status != EVD_STAGE_STATUS_COMPLETING && status != EVD_STAGE_STATUS_COMPLETED) return EVD_MOVE_FREE;
    const struct stage_work from = work_of(rules, before, arena), to = work_of(rules, after, arena);
    if (status == EVD_STAGE_STATUS_COMPLETING)
        return crosses(from.screening, to.screening) || crosses(from.form, to.form) ? EVD_MOVE_FENCED : EVD_MOVE_FREE;
    bool loses_screening = from.is_screened && leaves(from.screening, to.screening);
    if (!loses_screening && !(from.is_extracted && leaves(from.form, to.form))) return EVD_MOVE_FREE;
    if (before->aliases.count != after->aliases.count)
        return EVD_MOVE_REPORTED; /* an alias can bring its retrieval status */
    enum evd_position cause = loses_screening ? to.screening : to.form;
    return cause == EVD_POSITION_NOT_RETRIEVED || cause == EVD_POSITION_LINKED ? EVD_MOVE_REFUSED : EVD_MOVE_REPORTED;
}
