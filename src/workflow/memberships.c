#include "evidenced/workflow/memberships.h"

size_t evd_memberships_read(struct evd_call *call, evd_uuid project, const struct evd_membership *const **ret_members) {
    const struct evd_scan scan = {.index = EVD_INDEX_memberships, .project = project, .limit = EVD_LIMIT_PAGE};
    return evd_reader_scan_all(call, scan, ret_members);
}
