/* Which version of the form a study's reviewers answered. */
#include "evidenced/records/keys.h"
#include "synthesis/reports/reader/parts.h"

static int64_t seq_of(const struct evd_call *call, const struct evd_gold_snapshot *gold, evd_uuid version) {
    int64_t seq = gold->form_version;
    while (seq > 0 && !evd_uuid_equal(evd_form_version_id(call->ids.project, gold->form, seq), version))
        seq--;
    return seq;
}

/* Gold is published under the newest form, also if its reviewers never saw that. */
void evd_gold_batch_add_answered_versions(struct evd_call *call, const struct evd_gold_batch *batch) {
    struct evd_result_study *const end = batch->studies + batch->count;
    const struct evd_form_session_version **inputs = EVD_NEW_ARRAY(
        evd_call_arena(call), const struct evd_form_session_version *, batch->count *EVD_PREFETCHED_PEOPLE);
    size_t count = 0;
    for (const struct evd_result_study *each = batch->studies; each < end; each++, count += EVD_PREFETCHED_PEOPLE) {
        if (each->gold == NULL || each->gold->form_version == 1) continue;
        for (size_t i = 0; i < each->gold->inputs.count && i < EVD_PREFETCHED_PEOPLE; i++)
            EVD_WANT(call, FORM_SESSION_VERSION, each->gold->inputs.items[i], &inputs[count + i]);
    }
    evd_reader_fetch(call);
    for (size_t i = 0; i < count; i++) {
        struct evd_result_study *study = &batch->studies[i / EVD_PREFETCHED_PEOPLE];
        if (inputs[i] == NULL) continue;
        const int64_t seq =
            inputs[i]->sought_seq > 0 ? inputs[i]->sought_seq : seq_of(call, study->gold, inputs[i]->form_version);
        if (seq > study->answered_seq) study->answered_seq = seq;
    }
}
