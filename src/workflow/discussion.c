#include "evidenced/workflow/discussion.h"

#include "evidenced/base/buffer.h"

struct evd_study_messages evd_study_messages_read(struct evd_call *call, const struct evd_study *study) {
    struct evd_arena *arena = evd_call_arena(call);
    struct evd_buffer found;
    evd_buffer_init(&found, arena, EVD_KIB);
    evd_reader_fetch(call); /* a vote that comes with its answers has records pending, which a scan does not allow */
    for (size_t i = 0; study != NULL && i <= study->aliases.count; i++) {
        const struct evd_value id = {.kind = EVD_VALUE_UUID,
                                     .uuid = i == 0 ? study->base.id : study->aliases.items[i - 1]};
        const struct evd_scan scan = {
            .index = EVD_INDEX_messages_of_study, .equal = &id, .equal_count = 1, .limit = EVD_LIMIT_PAGE_DEFAULT};
        const struct evd_study_message *const *messages;
        const size_t count = evd_reader_scan_all(call, scan, &messages);
        if (count > 0) evd_buffer_add(&found, messages, count * sizeof(void *));
    }
    const struct evd_text pointers = evd_buffer_text(&found);
    return (struct evd_study_messages){.items = evd_arena_copy(arena, pointers.bytes, pointers.size_bytes),
                                       .count = pointers.size_bytes / sizeof(void *)};
}

enum evd_exposure_class evd_messages_class_read(struct evd_call *call, const struct evd_study *study, evd_uuid scope,
                                                const struct evd_form_session_version *base) {
    if (study == NULL || call->membership == NULL || evd_uuid_is_nil(scope) ||
        !evd_messages_may_inform(call->membership, study, scope, base))
        return EVD_EXPOSURE_INDEPENDENT;
    return evd_messages_class(call->membership, study, scope, base, evd_study_messages_read(call, study));
}
