/* For the methods: the studies whose authors were asked, and those whose authors replied. */
#include "evidenced/domain/studies/study.h"
#include "evidenced/workflow/discussion.h"
#include "evidenced/workflow/screening_history.h"
#include "synthesis/reports/reader/parts.h"

void evd_contacted_studies_read(struct evd_call *call, struct evd_uuid_map *studies) {
    const struct evd_value kind = {
        .kind = EVD_VALUE_TEXT, .text = evd_name_text(&evd_names_discussion_kind, evd_name_of(EVD_DISCUSSION_CONTACT))};
    const struct evd_scan scan = {
        .index = EVD_INDEX_messages_of_kind, .equal = &kind, .equal_count = 1, .limit = EVD_LIMIT_PAGE_DEFAULT};
    const struct evd_study_message *const *contacts;
    const size_t count = evd_reader_scan_all(call, scan, &contacts);
    for (size_t i = 0; i < count; i++)
        evd_uuid_map_put(studies, contacts[i]->study, studies);
}

static bool was_contacted(const struct evd_uuid_map *studies, const struct evd_study *study) {
    for (size_t i = 0; i < study->aliases.count; i++)
        if (evd_uuid_map_get(studies, study->aliases.items[i]) != NULL) return true;
    return evd_uuid_map_get(studies, study->base.id) != NULL;
}

/* A study lists its aliases of today. One that was merged after the cut counts as a study of its own. */
static bool was_merged_by_cut(struct evd_call *call, const struct evd_report *report, evd_uuid alias) {
    const struct evd_study *stored;
    EVD_WANT(call, STUDY, alias, &stored);
    evd_reader_fetch(call);
    return stored != NULL &&
           evd_study_is_merged(evd_screened_study_at(call, report->workflow, stored, report->request.stamp));
}

void evd_report_contacts_add(struct evd_call *call, struct evd_report *report, const struct evd_uuid_map *contacted,
                             const struct evd_study *study) {
    if (evd_study_is_merged(study) || !was_contacted(contacted, study)) return;
    const struct evd_study_messages messages = evd_study_messages_read(call, study);
    bool was_asked = false, has_replied = false;
    for (size_t i = 0; i < messages.count; i++) {
        if (!evd_message_counts_at(messages.items[i], study, report->request.stamp)) continue;
        const evd_uuid holder = messages.items[i]->study;
        if (!evd_uuid_equal(holder, study->base.id) && !was_merged_by_cut(call, report, holder)) continue;
        was_asked |= messages.items[i]->kind.value == EVD_DISCUSSION_CONTACT;
        has_replied |= messages.items[i]->kind.value == EVD_DISCUSSION_REPLY;
    }
    report->methods.authors_asked += was_asked;
    report->methods.authors_replied += was_asked && has_replied;
}
