/* The statistics and the inbox of the workflow scenario, recomputed from the records that they describe. */
#include "oracle.h"

#include "evidenced/domain/stages/progress.h"
#include "evidenced/records/keys.h"
#include "evidenced/records/list.h"

/* The summaries are checked against sessions and decisions in oracle_workflow.c. */
static void subtract_study(struct sim *sim, struct evd_stage_totals *totals,
                           const struct evd_settings_version *settings, const struct evd_study *study) {
    const struct evd_profile_summary *screening = sim_screening_of(study);
    int result = screening == NULL ? EVD_SCREENING_PENDING : screening->outcome->final.value;
    bool screens = !evd_uuid_is_nil(settings->profile), started = false;
    if (!evd_uuid_is_nil(settings->requires_include) && result != EVD_SCREENING_INCLUDED) return;
    totals->studies--;
    totals->screening->included -= screens && result == EVD_SCREENING_INCLUDED;
    totals->screening->excluded -= screens && result == EVD_SCREENING_EXCLUDED;
    totals->screening->conflict -= screens && result == EVD_SCREENING_CONFLICT;
    if (evd_uuid_is_nil(settings->form) || (screens && result != EVD_SCREENING_INCLUDED)) return;
    SIM_EACH(sim, FORM_SESSION, form_session, session) {
        started |=
            evd_uuid_equal(session->study, study->base.id) &&
            (session->state.value == EVD_SESSION_COMPLETED || session->state.value == EVD_SESSION_SAVED_INCOMPLETE);
    }
    bool ready = started && study->summary->forms.items->ready;
    totals->extraction->ready -= ready;
    totals->extraction->in_progress -= started && !ready;
}

static void check_reviewer(struct sim *sim, const struct evd_stage_totals *totals, evd_uuid reviewer) {
    struct evd_reviewer_totals row = {0};
    for (size_t i = 0; i < totals->reviewers.count; i++)
        if (evd_uuid_equal(totals->reviewers.items[i].reviewer, reviewer)) row = totals->reviewers.items[i];
    SIM_EACH(sim, FORM_SESSION, form_session, session) {
        if (!evd_uuid_equal(session->author, reviewer)) continue;
        row.incomplete -= session->state.value == EVD_SESSION_SAVED_INCOMPLETE;
        row.completed -= session->state.value == EVD_SESSION_COMPLETED;
    }
    if (row.incomplete != 0 || row.completed + row.needs_updating != 0)
        sim_fail(sim, "a reviewer's statistics differ from their sessions");
}

static void check_statistics(struct sim *sim, const struct evd_stage_rules *rules) {
    struct evd_arena *arena = &sim->oracle->arena;
    const struct evd_settings_version *settings = rules->settings;
    struct evd_stage_totals *totals =
        evd_totals_resume(sim_find(sim, EVD_IN_STAGE_TOTALS, settings->stage), rules, arena);
    if (!evd_totals_are_complete(totals)) return;
    SIM_EACH(sim, PENDING_PROGRESS, pending_progress, pending) {
        for (size_t i = 0; i < pending->entries.count; i++)
            evd_totals_apply(totals, rules, &pending->entries.items[i], arena);
    }
    SIM_EACH(sim, STUDY, study, study) {
        subtract_study(sim, totals, settings, study);
    }
    if (totals->studies != 0 || totals->screening->included != 0 || totals->screening->excluded != 0 ||
        totals->screening->conflict != 0 || totals->extraction->ready != 0 || totals->extraction->in_progress != 0)
        sim_fail(sim, "a stage's statistics differ from a recount");
    for (unsigned i = 0; evd_uuid_equal(settings->stage, sim->stages[SIM_EXTRACTION]) && i < SIM_REVIEWERS; i++)
        check_reviewer(sim, totals, sim_person(i));
}

/* A notice may be missing only while its intent is stored. */
static void check_notices(struct sim *sim, evd_uuid person, int kind, unsigned causes) {
    unsigned delivered = 0, queued = 0;
    SIM_EACH(sim, INBOX_ITEM, inbox_item, item) {
        delivered += item->content->kind.value == kind && evd_uuid_equal(item->recipient, person);
    }
    SIM_EACH(sim, INTENT, intent, intent) {
        queued += intent->content->kind.value == kind && intent->recipients.count == 0;
    }
    if (delivered > causes || delivered + queued < causes)
        sim_fail(sim, "%u %s notices and %u intents for %u causes", delivered, evd_names_notice_kind.names[kind],
                 queued, causes);
}

static void check_inboxes(struct sim *sim) {
    unsigned published = 0, completed = 0, finished = 0, requested = 0;
    SIM_EACH(sim, DEFINITION_EVENT, definition_event, event) {
        published += event->kind.value == EVD_EVENT_PUBLISHED;
        completed += event->kind.value == EVD_EVENT_COMPLETED || event->kind.value == EVD_EVENT_FORCE_COMPLETED;
    }
    SIM_EACH(sim, OPERATION, operation, operation) {
        finished += operation->finished_at != 0 && evd_uuid_equal(operation->requested_by, sim->admin_id);
    }
    for (unsigned i = 0; i < SIM_REVIEWERS; i++) {
        unsigned decided = 0;
        SIM_EACH(sim, CHANGE_REQUEST, change_request, change) {
            if (!evd_uuid_equal(change->requested_by, sim_person(i))) continue;
            requested++;
            decided += change->state.value != EVD_CHANGE_OPEN;
        }
        check_notices(sim, sim_person(i), EVD_NOTICE_CHANGE_DECIDED, decided);
        check_notices(sim, sim_person(i), EVD_NOTICE_PUBLISHED, published);
        check_notices(sim, sim_person(i), EVD_NOTICE_STAGE_COMPLETED, completed);
    }
    check_notices(sim, sim->admin_id, EVD_NOTICE_CHANGE_REQUESTED, requested);
    check_notices(sim, sim->admin_id, EVD_NOTICE_OPERATION_FINISHED, finished);
}

void sim_oracle_effects(struct sim *sim) {
    struct evd_workflow workflow = {0};
    SIM_EACH(sim, STAGE, stage, stage) {
        evd_uuid id = evd_settings_version_id(stage->base.project_id, stage->base.id, stage->settings_seq);
        const struct evd_settings_version *settings = sim_find(sim, EVD_IN_SETTINGS_VERSION, id);
        if (settings == NULL) continue;
        const struct evd_stage_rules rules = {.workflow = &workflow,
                                              .stage = stage,
                                              .settings = settings,
                                              .form = sim_find(sim, EVD_IN_FORM, settings->form),
                                              .profile = sim_find(sim, EVD_IN_PROFILE, settings->profile),
                                              .required = sim_find(sim, EVD_IN_PROFILE, settings->requires_include),
                                              .pool = sim_find(sim, EVD_IN_STAGE_POOL, stage->base.id)};
        workflow.stages =
            evd_list_put(&sim->oracle->arena, workflow.stages, &workflow.count, sizeof rules, NULL, &rules);
    }
    for (size_t i = 0; i < workflow.count; i++)
        check_statistics(sim, &workflow.stages[i]);
    check_inboxes(sim);
}
