/* The checks before publishing. They are an export, so that they see the project exactly as its files do. */
#include "synthesis/reports/reader/checks.h"
#include "synthesis/reports/manuscript/manuscript.h"
#include "synthesis/reports/reader/export_read.h"

/* Any parameter may change the findings, except the one that only chooses what is sent. */
static bool has_arguments(const struct evd_call *call) {
    for (const struct evd_parameter *const *each = call->command->query; each != NULL && *each != NULL; each++)
        if (*each != &evd_parameter_with_figures && evd_call_argument(call, *each).count > 0) return true;
    return false;
}

static bool has_overview_rules(struct evd_call *call, const struct evd_report *report) {
    return evd_export_shows_revision(call) && report->former_workflow == NULL && !has_arguments(call);
}

struct evd_review_checks evd_export_findings(struct evd_call *call, const struct evd_report *report) {
    const struct evd_review_checks checks = evd_report_findings(call, report);
    if (has_overview_rules(call, report)) (void)evd_open_findings_keep(call, report, checks);
    return checks;
}

static void checks_read(struct evd_call *call, const struct evd_export_stream *stream) {
    struct evd_whole_file *file = EVD_CALL_STATE(call, evd_whole_file);
    struct evd_report *report = NULL;
    (void)stream;
    file->outcome = evd_export_report_read(call, EVD_REPORT_RESULTS | EVD_REPORT_ANALYSES | EVD_REPORT_CHECKS, &report);
    for (size_t i = 0; file->outcome.code == EVD_OK && i < report->form_count; i++)
        file->outcome = evd_report_visit(call, report, &report->forms[i], (struct evd_study_visitor){0});
    if (file->outcome.code != EVD_OK) return;
    const struct evd_review_checks view = evd_export_findings(call, report);
    file->type = &evd_type_review_checks;
    file->view = evd_arena_copy(evd_call_arena(call), &view, sizeof view);
}

const struct evd_export_source evd_source_checks = EVD_WHOLE_FILE_SOURCE(checks_read);
