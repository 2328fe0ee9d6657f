/* Which version of the form a study's reviewers answered. No record says that a reconciler looked. */
#include "evidenced/domain/forms/late_items.h"
#include "evidenced/workflow/tasks.h"
#include "synthesis/reports/reader/parts.h"

static bool follows_first_version(const struct evd_result_study *study) {
    return study->gold != NULL && study->gold->form_version > 1;
}

static void prefetch_inputs(struct evd_call *call, const struct evd_gold_batch *batch) {
    const struct evd_form_session_version *input;
    for (const struct evd_result_study *each = batch->studies; each < batch->studies + batch->count; each++)
        for (size_t i = 0; follows_first_version(each) && i < each->gold->inputs.count && i < EVD_PREFETCHED_PEOPLE;
             i++)
            EVD_WANT(call, FORM_SESSION_VERSION, each->gold->inputs.items[i], &input);
    evd_reader_fetch(call);
}

/* Gold is published under the newest form, also if its reviewers never saw that. */
void evd_gold_batch_add_answered_versions(struct evd_call *call, const struct evd_gold_batch *batch) {
    prefetch_inputs(call, batch);
    for (struct evd_result_study *study = batch->studies; study < batch->studies + batch->count; study++) {
        if (!follows_first_version(study)) continue;
        const struct evd_gold_inputs inputs = evd_gold_inputs_read(call, study->gold);
        for (size_t i = 0; i < inputs.count; i++)
            if (evd_sought_seq(inputs.items[i]) > study->answered_seq)
                study->answered_seq = evd_sought_seq(inputs.items[i]);
    }
}
