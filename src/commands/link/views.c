/* The reports of one study. */
#include "commands/support.h"
#include "evidenced/domain/references/retraction.h"
#include "evidenced/domain/stages/position.h"
#include "evidenced/domain/studies/study.h"
#include "evidenced/records/list.h"
#include "evidenced/workflow/link.h"
#include "evidenced/workflow/study_update.h"

static struct evd_study_report view_of(const struct evd_study *study) {
    return (struct evd_study_report){.id = study->base.id,
                                     .title = study->title,
                                     .is_retracted = evd_study_is_retracted(study),
                                     .year = study->year,
                                     .main = evd_link_main(study)};
}

static void reports_read(struct evd_call *call) {
    const struct evd_study *study;
    EVD_WANT(call, STUDY, call->ids.study, &study);
    evd_reader_fetch(call);
    struct evd_study_report_list *list = EVD_NEW(evd_call_arena(call), struct evd_study_report_list);
    call->state = list;
    if (!evd_study_exists(study)) return;
    struct evd_arena *arena = evd_call_arena(call);
    const struct evd_study_reports reports = evd_study_reports_read(call, study);
    /* It reveals screening results, so only those who can read the PRISMA flow get it. */
    const struct evd_workflow *workflow =
        reports.count > 1 && evd_authority_has(call->membership, EVD_CAN_EXPORT) ? evd_workflow_read(call) : NULL;
    bool lacks_main = workflow != NULL && !evd_link_reaches_form(workflow, reports.items[0], arena);
    for (size_t i = 0; i < reports.count; i++) {
        struct evd_study_report view = view_of(reports.items[i]);
        view.should_be_main = lacks_main && evd_link_reaches_form(workflow, reports.items[i], arena);
        EVD_LIST_PUT(arena, list->items, NULL, &view);
    }
}

static struct evd_outcome reports_refuse(struct evd_call *call) {
    return evd_outcome_of(((const struct evd_study_report_list *)call->state)->items.count > 0 ? EVD_OK
                                                                                               : EVD_NOT_FOUND);
}

static void reports_derive(struct evd_call *call) {
    evd_call_receipt(call, &evd_type_study_report_list, call->state);
}

const struct evd_command evd_command_list_study_reports = {
    EVD_VIEW("ListStudyReports", "/v1/projects/{project}/studies/{study}/reports", EVD_CAN_READ),
    .answer = &evd_type_study_report_list,
    .read = reports_read,
    .refuse = reports_refuse,
    .derive = reports_derive,
};
