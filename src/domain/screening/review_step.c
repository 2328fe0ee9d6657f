#include "evidenced/domain/screening/review_step.h"

#include "evidenced/domain/reconciliation/task.h"
#include "evidenced/domain/screening/independence.h"
#include "evidenced/domain/screening/screening.h"
#include "evidenced/domain/sessions/additions.h"
#include "evidenced/domain/sessions/standing.h"
#include "evidenced/domain/stages/summary.h"
#include "evidenced/records/list.h"

struct evd_review_step evd_screening_step(const struct evd_membership *viewer, const struct evd_study *study,
                                          evd_uuid profile, const struct evd_screening_outcome *outcome) {
    const struct evd_vote *own = evd_screening_vote(evd_screening_find(study, profile), viewer->investigator);
    return (struct evd_review_step){.kind = EVD_SLOT_PROFILE,
                                    .scope = profile,
                                    .study = study,
                                    .is_open = outcome == NULL || outcome->final.value == EVD_SCREENING_PENDING,
                                    .is_handed_in = own != NULL && outcome != NULL &&
                                                    evd_uuids_contain(outcome->inputs, own->decision)};
}

struct evd_review_step evd_form_step(const struct evd_membership *viewer, const struct evd_study *study, evd_uuid form,
                                     enum evd_held_answers held) {
    const struct evd_form_summary *entry = evd_summary_find(evd_summary_of(study), form);
    const struct evd_summary_member *own = evd_task_reviewer(study, form, viewer->investigator);
    bool owes = held == EVD_ANY_ANSWERS && evd_member_owes_additions(own);
    bool awaits_viewer =
        owes || own->state.value == EVD_SESSION_SAVED_INCOMPLETE || evd_task_admits(study, form, viewer->investigator);
    bool counts =
        own->state.value == EVD_SESSION_COMPLETED && evd_standing_qualifies((enum evd_standing)own->standing.value);
    return (struct evd_review_step){.kind = EVD_SLOT_FORM,
                                    .scope = form,
                                    .study = study,
                                    .is_open = entry == NULL || !entry->ready || awaits_viewer,
                                    .is_handed_in = counts && !owes};
}

static bool is_ready(const struct evd_study *study, evd_uuid form) {
    const struct evd_form_summary *entry = evd_summary_find(evd_summary_of(study), form);
    return entry != NULL && entry->ready;
}

static void note_readiness(struct evd_study *study, evd_uuid form, evd_stamp now, struct evd_arena *arena) {
    struct evd_step_history step = evd_step_history_of(study, form, arena);
    const struct evd_ready_period *last = step.ready.count == 0 ? NULL : &step.ready.items[step.ready.count - 1];
    struct evd_ready_period period = {.from = now};
    if (last != NULL && last->until != 0) last = NULL;
    if (!is_ready(study, form))
        period = (struct evd_ready_period){.from = last == NULL ? EVD_NOT_RECORDED : last->from, .until = now};
    EVD_LIST_PUT(arena, step.ready, last, &period);
    if (step.ready.count > EVD_LIMIT_READY_PERIODS) EVD_LIST_PUT(arena, step.ready, step.ready.items, NULL);
    evd_step_history_store(study, &step, arena);
}

void evd_steps_note_readiness(struct evd_study *study, const struct evd_study *before, evd_stamp now,
                              struct evd_arena *arena) {
    for (size_t i = 0; i < study->steps.count; i++) {
        struct evd_step_history step = study->steps.items[i];
        if (!step.is_joined || step.joined_at != 0) continue;
        step.joined_at = now;
        evd_step_history_store(study, &step, arena);
    }
    const struct evd_canonical_summary *earlier = evd_summary_of(before), *later = evd_summary_of(study);
    for (size_t i = 0; i < earlier->forms.count; i++)
        if (earlier->forms.items[i].ready && !is_ready(study, earlier->forms.items[i].form))
            note_readiness(study, earlier->forms.items[i].form, now, arena);
    for (size_t i = 0; i < later->forms.count; i++)
        if (later->forms.items[i].ready && !is_ready(before, later->forms.items[i].form))
            note_readiness(study, later->forms.items[i].form, now, arena);
}

bool evd_step_was_ready_at(const struct evd_study *study, evd_uuid form, evd_stamp stamp) {
    const struct evd_step_history *step = evd_step_history_find(study, form);
    if (step == NULL || step->ready.count == 0) return is_ready(study, form);
    for (const struct evd_ready_period *at = step->ready.items; at < step->ready.items + step->ready.count; at++)
        if (at->from <= stamp && (at->until == 0 || stamp < at->until)) return true;
    return false;
}

bool evd_step_was_ever_ready(const struct evd_study *study, evd_uuid form) {
    const struct evd_step_history *step = evd_step_history_find(study, form);
    return is_ready(study, form) || (step != NULL && step->ready.count > 0);
}
