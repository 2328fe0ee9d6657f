/* Freezing the flow as a report that never changes. */
#include "evidenced/synthesis/commands/bodies.h"
#include "evidenced/workflow/definition.h"
#include "evidenced/workflow/version.h"
#include "synthesis/commands/prisma/prisma.h"

static void freeze_read(struct evd_call *call) {
    const struct evd_freeze_request *request = call->request;
    const struct evd_outcome name = evd_version_name_read(call, request->name, evd_uuid_nil());
    if (name.code == EVD_OK)
        evd_flow_read(call);
    else
        EVD_CALL_STATE(call, evd_flow_reads)->outcome = name;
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
    .read = freeze_read,
    .refuse = evd_flow_refuse,
    .derive = freeze_derive,
};
