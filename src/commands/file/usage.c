/*
 * Reads never conflict, so two uploads could each miss the other's commit and pass the limit together. But an upload
 * stores its chunks before it attaches them. So of any uploads that attach, the one with the latest snapshot sees all
 * the others, as attached or as unattached contents. It does one of two things:
 *
 * - The limit has room for all that it sees. It then writes only its own content, and a job adds that to the total.
 * - Otherwise it makes each unfinished rival conflict with it, so that one of the two checks the limit again. It writes
 *   the total, which rivals of its own kind write too, and each content that a rival of the first kind may attach.
 */
#include "commands/file/usage.h"

#include "commands/support.h"
#include "evidenced/domain/studies/file.h"
#include "evidenced/workflow/file.h"

enum { USUAL_UNATTACHED = 64 };

struct evd_upload_usage evd_upload_usage_read(struct evd_call *call, bool with_unattached) {
    const struct evd_scan scan = {.index = EVD_INDEX_unused_file_contents, .limit = USUAL_UNATTACHED};
    struct evd_upload_usage usage = {0};
    usage.used_bytes = evd_file_usage_read(call, &usage.total);
    if (with_unattached) usage.unattached_count = evd_reader_scan_all(call, scan, &usage.unattached);
    return usage;
}

static void add_to_total(struct evd_call *call, const struct evd_upload_usage *usage,
                         const struct evd_file_content *content) {
    struct evd_file_usage total = {.base.id = call->ids.project};
    if (usage->total != NULL) total = *usage->total;
    total.size_bytes += content->size_bytes;
    EVD_PUT_RECORD(call, file_usage, &total);
    for (size_t i = 0; i < usage->unattached_count; i++) {
        struct evd_file_content rival = *usage->unattached[i];
        if (evd_file_content_is_announced(&rival) && !evd_uuid_equal(rival.base.id, content->base.id))
            EVD_REPLACE_RECORD(call, file_content, &rival);
    }
}

void evd_upload_usage_add(struct evd_call *call, const struct evd_upload_usage *usage,
                          struct evd_file_content *content) {
    bool is_private = evd_file_content_is_announced(content) &&
                      evd_file_limit_has_room_for(call->file_limits.project_bytes, usage->used_bytes, usage->unattached,
                                                  usage->unattached_count);
    if (is_private)
        content->usage_change += content->size_bytes;
    else
        add_to_total(call, usage, content);
}
