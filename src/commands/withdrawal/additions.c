/* A member who leaves is excused from the additions to forms. Otherwise their finished studies would wait for ever. */
#include "commands/withdrawal/withdrawal.h"
#include "evidenced/records/list.h"

static bool asks(const struct evd_version_policy *policy, evd_uuid member) {
    return policy->asks_additions && !evd_uuids_contain(policy->excused, member);
}

static bool asks_any(const struct evd_form *form, evd_uuid member) {
    for (size_t i = 0; form != NULL && i < form->policies.count; i++)
        if (asks(&form->policies.items[i], member)) return true;
    return false;
}

static void excuse(struct evd_call *call, const struct evd_form *stored, evd_uuid member) {
    struct evd_form *form = EVD_CHANGE(call, form, stored);
    struct evd_definition_event event = {.operation = call->ids.operation};
    for (size_t i = 0; i < form->policies.count; i++) {
        struct evd_version_policy policy = form->policies.items[i];
        if (!asks(&policy, member)) continue;
        EVD_LIST_PUT(evd_call_arena(call), policy.excused, NULL, &member);
        EVD_LIST_PUT(evd_call_arena(call), form->policies, &form->policies.items[i], &policy);
        if (policy.seq < event.seq) continue;
        event.seq = policy.seq;
        event.policy = EVD_CHANGE(call, version_policy, &policy);
    }
    form->policy_generation++;
    EVD_REPLACE_RECORD(call, form, form);
    /* Gold and comparisons go by the history, in which the newest request says who is excused. */
    evd_definition_event_write(call, &form->base, EVD_EVENT_POLICY_REVISED, event);
}

void evd_withdrawal_excuse(struct evd_call *call, const struct evd_workflow *workflow, evd_uuid member) {
    struct evd_uuids written = {0};
    for (size_t i = 0; i < workflow->count; i++) {
        const struct evd_form *form = workflow->stages[i].form;
        if (!asks_any(form, member) || evd_uuids_contain(written, form->base.id)) continue;
        excuse(call, form, member);
        EVD_LIST_PUT(evd_call_arena(call), written, NULL, &form->base.id);
    }
}
