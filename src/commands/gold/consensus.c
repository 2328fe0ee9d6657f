/* Whether a form's reviewers may reconcile their own studies. It is not part of any published version. */
#include "commands/support.h"
#include "evidenced/workflow/definition.h"

static void consensus_read(struct evd_call *call) {
    EVD_WANT(call, FORM, call->ids.form, &call->state);
}

static struct evd_outcome consensus_refuse(struct evd_call *call) {
    return evd_outcome_of(call->state == NULL ? EVD_NOT_FOUND : EVD_OK);
}

static void consensus_derive(struct evd_call *call) {
    struct evd_form *form = EVD_CHANGE(call, form, call->state);
    form->consensus = ((const struct evd_form_consensus_request *)call->request)->consensus;
    EVD_REPLACE_RECORD(call, form, form);
    evd_receipt_of_record(call, &form->base);
}

const struct evd_command evd_command_set_form_consensus = {
    EVD_DEFINITION_COMMAND("SetFormConsensus", "/forms/{form}/consensus", form_consensus_request, record_receipt),
    .read = consensus_read,
    .refuse = consensus_refuse,
    .derive = consensus_derive,
};
