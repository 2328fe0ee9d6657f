/* Every update gives all permanent studies the same new journal, so a partial update shows as a difference. */
#include "bulk.h"
#include "oracle.h"

#include "evidenced/records/keys.h"

_Static_assert(SIM_STUDIES == 2, "the file has a row for each permanent study");

struct sim_intent *sim_bulk_intent(struct sim *sim) {
    struct evd_ids ids = {.project = sim->project};
    char first[SIM_TEXT_BYTES], second[SIM_TEXT_BYTES];
    if (sim->seed % 4 != 3 || sim_chance(sim, 1, 3)) return NULL;
    for (size_t i = sim_chance(sim, 1, 3) ? sim->intent_count : 0; i-- > 0;) {
        if (sim->intents[i]->command != &evd_command_create_bulk_update) continue;
        ids.operation = evd_operation_id(sim->project, sim->admin_id, sim->intents[i]->key);
        return sim_intent_new(sim,
                              sim_chance(sim, 1, 2) ? &evd_command_cancel_operation : &evd_command_undo_bulk_update,
                              ids, sim->admin_id, NULL);
    }
    evd_uuid_format(sim->studies[0], first);
    evd_uuid_format(sim->studies[1], second);
    return sim_intent_new(sim, &evd_command_create_bulk_update, ids, sim->admin_id,
                          json_sprintf("studyId,journal\n%s,J%u\n%s,J%u\n", first, sim->step, second, sim->step));
}

void sim_bulk_check_commit(struct sim *sim, const struct simulated_commit *commit) {
    const struct evd_write *operation = sim_written(commit, EVD_IN_OPERATION);
    for (size_t i = 0; i < commit->count; i++) {
        if (commit->writes[i].key.in != EVD_IN_STUDY || commit->writes[i].kind != EVD_REPLACE) continue;
        const struct evd_study *before = sim_before(sim, &commit->writes[i]);
        if (before == NULL || before->bulk_lock == NULL) continue;
        if (operation == NULL || !evd_uuid_equal(operation->key.id, before->bulk_lock->operation))
            sim_fail(sim, "a study was written through its bulk lock");
    }
}

/* The journal given by the update that committed last. Locking orders the updates by study version. */
static struct evd_text committed_journal(struct sim *sim) {
    struct evd_text journal = {0};
    int64_t latest = 0;
    SIM_EACH(sim, BULK_CHANGE, bulk_change, change) {
        const struct evd_operation *operation = sim_find(sim, EVD_IN_OPERATION, change->operation);
        if (change->result.value == EVD_BULK_QUARANTINED) sim_fail(sim, "a bulk update was quarantined");
        if (operation->result->changed == 0 || !evd_uuid_equal(change->study, sim->studies[0]) ||
            change->study_version < latest)
            continue;
        latest = change->study_version;
        journal = change->after->values->journal;
    }
    return journal;
}

void sim_bulk_check_store(struct sim *sim) {
    struct evd_text journal = committed_journal(sim);
    for (size_t i = 0; i < SIM_STUDIES; i++) {
        const struct evd_study *study = sim_find(sim, EVD_IN_STUDY, sim->studies[i]);
        if (study != NULL && study->bulk_lock == NULL && !evd_text_equal(study->journal, journal))
            sim_fail(sim, "an unlocked study differs from the last committed bulk update");
    }
}
