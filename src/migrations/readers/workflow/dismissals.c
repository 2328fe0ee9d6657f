/* Needed for dismissals of releases up to 0.9.0. */
#include "evidenced/migrations/readers/workflow/dismissals.h"

#include "evidenced/runtime/call.h"
#include "evidenced/runtime/level.h"
#include "evidenced/runtime/reader.h"

enum { BATCH_FINDINGS = EVD_LIMIT_READ_KEYS / 2 };

static void want(struct evd_call *call, evd_uuid finding, const struct evd_finding_acceptance **ret_record) {
    EVD_WANT(call, FINDING_ACCEPTANCE, evd_acceptance_id(call->ids.project, finding), ret_record);
}

static bool leads_on(const struct evd_finding_acceptance *record) {
    return record != NULL && !evd_uuid_is_nil(record->old_id);
}

static void read_batch(struct evd_call *call, const struct evd_finding_ids *findings, size_t count,
                       struct evd_dismissal *found) {
    bool has_lead = false;
    for (size_t i = 0; i < count; i++) {
        found[i].id = findings[i].old_id;
        want(call, findings[i].key, &found[i].at_key);
        if (!evd_uuid_equal(findings[i].key, findings[i].old_id)) want(call, findings[i].old_id, &found[i].acceptance);
    }
    evd_reader_fetch(call);
    for (size_t i = 0; i < count; i++) {
        if (found[i].acceptance != NULL || found[i].at_key == NULL) continue;
        if (leads_on(found[i].at_key)) {
            found[i].id = found[i].at_key->old_id;
            want(call, found[i].id, &found[i].acceptance);
            has_lead = true;
        } else {
            found[i].id = findings[i].key;
            found[i].acceptance = found[i].at_key;
        }
    }
    if (has_lead) evd_reader_fetch(call);
}

struct evd_finding_ids evd_finding_ids_at_level(struct evd_call *call, struct evd_finding_ids ids) {
    if (evd_call_level(call) < EVD_LEVEL_SAFE_DEFAULTS) ids.key = ids.old_key;
    return ids;
}

static bool needs_old_key(const struct evd_finding_ids *finding, const struct evd_dismissal *found) {
    return found->acceptance == NULL && !evd_uuid_is_nil(finding->old_key) &&
           !evd_uuid_equal(finding->old_key, finding->key);
}

static void read_old_keys(struct evd_call *call, const struct evd_finding_ids *findings, size_t count,
                          struct evd_dismissal *found) {
    struct evd_finding_ids *old = EVD_NEW_ARRAY(evd_call_arena(call), struct evd_finding_ids, count);
    size_t old_count = 0;
    for (size_t i = 0; i < count; i++)
        if (needs_old_key(&findings[i], &found[i]))
            old[old_count++] = (struct evd_finding_ids){.key = findings[i].old_key, .old_id = findings[i].old_key};
    if (old_count == 0) return;
    struct evd_dismissal *by_old_key = EVD_NEW_ARRAY(evd_call_arena(call), struct evd_dismissal, old_count);
    read_batch(call, old, old_count, by_old_key);
    for (size_t i = 0, at = 0; i < count; i++) {
        if (!needs_old_key(&findings[i], &found[i])) continue;
        const struct evd_dismissal *dismissal = &by_old_key[at++];
        if (dismissal->acceptance == NULL) continue;
        found[i].id = dismissal->id;
        found[i].acceptance = dismissal->acceptance;
    }
}

/* For the findings that are still open. */
static void read_joint(struct evd_call *call, const struct evd_finding_ids *findings, size_t count,
                       struct evd_dismissal *found) {
    const struct evd_finding_acceptance **joint =
        EVD_NEW_ARRAY(evd_call_arena(call), const struct evd_finding_acceptance *, count);
    bool is_wanted = false;
    for (size_t i = 0; i < count; i++) {
        if (found[i].acceptance != NULL || evd_uuid_is_nil(findings[i].joint_id)) continue;
        want(call, findings[i].joint_id, &joint[i]);
        is_wanted = true;
    }
    if (is_wanted) evd_reader_fetch(call);
    for (size_t i = 0; i < count; i++) {
        if (joint[i] == NULL) continue;
        found[i].id = findings[i].joint_id;
        found[i].acceptance = joint[i];
    }
}

const struct evd_dismissal *evd_dismissals_read(struct evd_call *call, const struct evd_finding_ids *findings,
                                                size_t count) {
    struct evd_dismissal *found = EVD_NEW_ARRAY(evd_call_arena(call), struct evd_dismissal, count);
    for (size_t at = 0; at < count; at += BATCH_FINDINGS) {
        const size_t batch_count = count - at < BATCH_FINDINGS ? count - at : BATCH_FINDINGS;
        read_batch(call, findings + at, batch_count, found + at);
        read_old_keys(call, findings + at, batch_count, found + at);
        read_joint(call, findings + at, batch_count, found + at);
    }
    return found;
}
