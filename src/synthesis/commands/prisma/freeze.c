/* Freezing the flow as a report that never changes. */
#include "evidenced/synthesis/commands/bodies.h"
#include "evidenced/workflow/definition.h"
#include "synthesis/commands/prisma/prisma.h"

static struct evd_outcome freeze_refuse(struct evd_call *call) {
    const struct evd_freeze_request *request = call->request;
    return evd_text_is_blank(request->name) ? evd_invalid(call, "/name", EVD_ERROR_EMPTY) : evd_flow_refuse(call);
}

static void freeze_derive(struct evd_call *call) {
    const struct evd_freeze_request *request = call->request;
    struct evd_flow_report report = {.base.id = evd_made_id("flowReport", call->ids.project, call->command_id, 0),
                                     .name = request->name};
    evd_flow_report_write(call, &report, call->state);
    evd_receipt_of_record(call, &report.base);
}

const struct evd_command evd_command_freeze_flow = {
    EVD_DEFINITION_COMMAND("FreezeFlow", "/prisma/reports", freeze_request, record_receipt),
    .query = EVD_QUERY(EVD_FLOW_PARAMETERS, EVD_FLOW_SCOPE_PARAMETERS),
    .outcomes = EVD_OUTCOMES(EVD_VALIDATION_FAILED),
    .read = evd_flow_read,
    .refuse = freeze_refuse,
    .derive = freeze_derive,
};
