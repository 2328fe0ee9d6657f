#include "commands/session/restored.h"

#include "evidenced/domain/reconciliation/task.h"
#include "evidenced/workflow/gold_standing.h"
#include "evidenced/workflow/history.h"

#include <assert.h>

static struct evd_uuids read_accepted_inputs(struct evd_call *call, const struct evd_session_reads *read) {
    const evd_uuid id = evd_task_find(read->study, read->form->base.id)->gold;
    const struct evd_gold_snapshot *gold;
    if (evd_uuid_is_nil(id)) return (struct evd_uuids){0};
    EVD_WANT(call, GOLD_SNAPSHOT, id, &gold);
    evd_reader_fetch(call);
    if (gold == NULL) return (struct evd_uuids){0};
    /* Completing again does not bring withdrawn final answers back, so the task must open. */
    if (!evd_uuids_contain(gold->inputs,
                           evd_candidate_version(read->session->current_version, read->session->repeats)) &&
        evd_gold_withdrawal_read(call, gold, evd_form_history_read(call, read->form), UINT64_MAX))
        return (struct evd_uuids){0};
    return gold->completed_anyway ? evd_task_inputs_at(call, read->study, read->form, gold->base.stamp) : gold->inputs;
}

struct evd_accepted_version evd_accepted_version_read(struct evd_call *call, const struct evd_session_reads *read) {
    struct evd_accepted_version accepted = {0};
    if (read->session == NULL || read->study == NULL || read->form == NULL) return accepted;
    const struct evd_uuids inputs = read_accepted_inputs(call, read);
    if (inputs.count == 0) return accepted;
    const struct evd_form_session_version **versions =
        EVD_NEW_ARRAY(evd_call_arena(call), const struct evd_form_session_version *, inputs.count);
    for (size_t i = 0; i < inputs.count; i++)
        EVD_WANT(call, FORM_SESSION_VERSION, inputs.items[i], &versions[i]);
    evd_reader_fetch(call);
    for (size_t i = 0; i < inputs.count; i++)
        if (versions[i] != NULL && evd_uuid_equal(versions[i]->session, read->session_id))
            accepted.version = versions[i];
    if (accepted.version == NULL) return accepted;
    EVD_WANT(call, PIN_MAP, accepted.version->base.id, &accepted.answers.map);
    evd_reader_fetch(call);
    evd_answers_read(call, &accepted.answers);
    if (accepted.answers.map == NULL || !evd_answers_are_whole(&accepted.answers)) accepted.version = NULL;
    return accepted;
}

bool evd_accepted_version_has(const struct evd_accepted_version *accepted, const struct evd_answer *answers,
                              size_t count) {
    assert(accepted->version != NULL);
    const struct evd_pins pins = accepted->answers.pins;
    if (count != pins.count) return false;
    for (size_t i = 0; i < count; i++) {
        const struct evd_answer *answer = &answers[i];
        const struct evd_pin *pin =
            evd_pins_find(pins, evd_answer_context(answer->question, answer->path, answer->path_count));
        if (pin == NULL) return false;
        const struct evd_sha256 digest =
            evd_revision_digest(answer->value, answer->notes, answer->quotes, answer->marks);
        const struct evd_text bytes = {(const char *)digest.bytes, sizeof digest.bytes};
        if (!evd_text_equal(bytes, accepted->answers.revisions[pin - pins.items]->digest)) return false;
    }
    return true;
}
