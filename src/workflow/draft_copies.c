#include "evidenced/workflow/draft_copies.h"

size_t evd_draft_copies_read(struct evd_call *call, evd_uuid session, const struct evd_draft_copy *const **ret_copies) {
    const struct evd_value equal[] = {
        {.kind = EVD_VALUE_UUID, .uuid = session},
        {.kind = EVD_VALUE_TEXT, .text = evd_name_text(&evd_names_copy_state, evd_name_of(EVD_COPY_KEPT))}};
    const struct evd_scan scan = {
        .index = EVD_INDEX_draft_copies, .equal = equal, .equal_count = 2, .limit = EVD_LIMIT_DRAFT_COPIES + 1};
    size_t count;
    evd_reader_scan(call, &scan, ret_copies, &count);
    return count;
}
