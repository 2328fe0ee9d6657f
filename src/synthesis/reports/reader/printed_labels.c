#include "synthesis/reports/reader/printed_labels.h"

#include "evidenced/base/array.h"
#include "evidenced/records/bson.h"
#include "evidenced/workflow/printed_labels.h"

struct evd_outcome evd_printed_labels_file(struct evd_call *call, const struct evd_report *report,
                                           struct evd_text *ret_file) {
    struct evd_arena *arena = evd_call_arena(call);
    struct evd_printed_labels printed = {0};
    const struct evd_outcome outcome = evd_printed_labels_read(call, report->request.stamp, &printed);
    if (outcome.code != EVD_OK) return outcome;
    /* A linked report is listed under the label of its main report, and behind it, so it adds none. */
    const struct evd_study_labels lists[] = {report->included.studies, report->excluded.studies,
                                             report->dropped.studies};
    for (size_t i = 0; i < EVD_COUNT_OF(lists); i++)
        evd_printed_labels_add(&printed, lists[i].items, lists[i].count, arena);
    for (size_t i = 0; i < report->form_count; i++)
        evd_printed_labels_add(&printed, report->forms[i].studies.items, report->forms[i].studies.count, arena);
    const struct evd_image image = evd_bson_encode(&evd_type_printed_labels, &printed, arena);
    *ret_file = (struct evd_text){(const char *)image.bson, image.size_bytes};
    return evd_ok();
}
