#include "evidenced/workflow/link.h"

struct evd_study_reports evd_study_reports_read(struct evd_call *call, const struct evd_study *study) {
    struct evd_study_reports reports = {.items = {study}, .count = 1};
    const struct evd_study *main = study, *linked[EVD_LIMIT_LINKED_REPORTS];
    if (evd_link_exists(study)) {
        EVD_WANT(call, STUDY, evd_link_main(study), &main);
        evd_reader_fetch(call);
    }
    if (main == NULL || main->linked_reports.count == 0) return reports;
    reports.items[0] = main;
    for (size_t i = 0; i < main->linked_reports.count; i++)
        EVD_WANT(call, STUDY, main->linked_reports.items[i], &linked[i]);
    evd_reader_fetch(call);
    for (size_t i = 0; i < main->linked_reports.count; i++)
        if (linked[i] != NULL) reports.items[reports.count++] = linked[i];
    return reports;
}
