/* When the protocol was fixed: by its mark, and by the review's versions. */
#include "evidenced/domain/protocol/protocol.h"
#include "evidenced/records/list.h"
#include "evidenced/workflow/batch.h"
#include "evidenced/workflow/version.h"
#include "synthesis/reports/stored/protocol_parts.h"

/* When a person first began to update the version, or 0. */
static evd_stamp first_update(const struct evd_update_history *updates, evd_uuid version, evd_stamp cut) {
    for (size_t i = 0; updates != NULL && i < updates->changes.count; i++)
        if (updates->changes.items[i].stamp <= cut && evd_uuid_equal(updates->changes.items[i].report, version))
            return updates->changes.items[i].stamp;
    return 0;
}

/*
 * 0 if it fixes nothing. A flow that was only frozen counts once it has been updated. The review as it was imported
 * holds a file and no protocol, and its team corrects it freely until they begin to update it.
 */
static evd_stamp fixed_at(const struct evd_flow_report *version, evd_stamp updated, const struct evd_project *project) {
    if (project != NULL && project->origin != NULL && version->flow->as_of == project->origin->imported_at)
        return updated;
    return version->files.count > 0 || updated != 0 ? evd_version_cut(version) : 0;
}

struct evd_fixing_versions evd_protocol_read_versions(struct evd_protocol_reading *reading) {
    struct evd_call *call = reading->call;
    struct evd_fixing_versions found = {0};
    const struct evd_update_history *updates;
    const struct evd_project *project;
    EVD_WANT(call, UPDATE_HISTORY, call->ids.project, &updates);
    EVD_WANT(call, PROJECT, call->ids.project, &project);
    evd_reader_fetch(call);
    size_t read_count = 0;
    for (struct evd_batch batch = evd_batch_of(EVD_INDEX_flow_reports); evd_batch_next(call, &batch);)
        for (size_t i = 0; i < batch.count; i++, read_count++) {
            const struct evd_flow_report *version = batch.records[i];
            if (version->flow == NULL || evd_version_saved_stamp(version) > reading->cut) continue;
            const evd_stamp stamp = fixed_at(version, first_update(updates, version->base.id, reading->cut), project);
            if (stamp == 0) continue;
            *EVD_ARRAY_APPEND(reading->kept, found.items, found.count) =
                (struct evd_fixing_version){.id = version->base.id,
                                            .name = evd_text_copy(reading->kept, version->name),
                                            .at = evd_stamp_ms(stamp),
                                            .stamp = stamp};
        }
    evd_protocol_count(reading, read_count);
    return found;
}

struct evd_protocol_mark evd_protocol_read_mark(struct evd_protocol_reading *reading) {
    const struct evd_protocol_entry *entry = evd_uuid_map_get(&reading->entries, evd_protocol_mark_subject());
    if (entry == NULL) return (struct evd_protocol_mark){0};
    reading->is_corrupt |= entry->mark == NULL;
    reading->protocol.mark_version = entry->seq;
    return entry->mark == NULL ? ((struct evd_protocol_mark){0}) : *entry->mark;
}

void evd_protocol_read_mark_events(struct evd_protocol_reading *reading, struct evd_protocol_history *history) {
    struct evd_call *call = reading->call;
    const int64_t last_seq = reading->protocol.mark_version;
    const size_t count = last_seq < EVD_LIMIT_PAGE_DEFAULT ? (size_t)last_seq : EVD_LIMIT_PAGE_DEFAULT;
    const struct evd_protocol_entry *entries[EVD_LIMIT_PAGE_DEFAULT];
    history->unlisted += last_seq - (int64_t)count;
    for (size_t i = 0; i < count; i++)
        EVD_WANT(
            call, PROTOCOL_ENTRY,
            evd_protocol_entry_id(call->ids.project, evd_protocol_mark_subject(), last_seq - (int64_t)(count - 1 - i)),
            &entries[i]);
    evd_reader_fetch(call);
    for (size_t i = 0; i < count; i++) {
        const struct evd_protocol_entry *entry = entries[i];
        reading->is_corrupt |= entry == NULL || entry->mark == NULL;
        if (reading->is_corrupt) return;
        *EVD_ARRAY_APPEND(reading->kept, history->marks.items, history->marks.count) =
            (struct evd_mark_event){.action = entry->mark->action,
                                    .registered_at = entry->mark->registered_at,
                                    .actor = entry->actor,
                                    .at = entry->at};
    }
}
