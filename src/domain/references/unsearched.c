#include "evidenced/domain/references/unsearched.h"

#include "evidenced/records/keys.h"

#include <assert.h>

void evd_unsearched_add(struct evd_unsearched *unsearched, const struct evd_operation *operation) {
    if (operation->status.value != EVD_OPERATION_SUCCEEDED) return;
    if (operation->kind.value == EVD_OPERATION_DUPLICATE_SEARCH) {
        assert(unsearched->all_count == 0);
        if (operation->requested_at > unsearched->searched_at) unsearched->searched_at = operation->requested_at;
        return;
    }
    assert(operation->kind.value == EVD_OPERATION_IMPORT);
    if (operation->dry_run || operation->added == 0 || !evd_uuid_is_nil(operation->undone_by)) return;
    unsearched->all_count += operation->added;
    /* An import's own search begins at the instant that it ends. */
    if (operation->finished_at <= unsearched->searched_at) return;
    unsearched->study_count += operation->added;
    unsearched->digest = evd_made_id("unsearched", unsearched->digest, operation->base.id, 0);
}

void evd_unsearched_add_citation(struct evd_unsearched *unsearched, const struct evd_citation *citation) {
    if (!evd_uuid_is_nil(citation->import) || !evd_uuid_equal(citation->base.id, citation->study)) return;
    unsearched->all_count++;
    /* A project's own file lists each study once, but later records may repeat them. */
    if (citation->came_with_project || citation->added_at <= unsearched->searched_at) return;
    unsearched->study_count++;
    unsearched->digest = evd_made_id("unsearched", unsearched->digest, citation->study, 0);
}

bool evd_unsearched_is_finding(const struct evd_unsearched *unsearched) {
    return unsearched->study_count > 0 && unsearched->all_count >= 2;
}
