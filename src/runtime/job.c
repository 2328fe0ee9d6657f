#include "evidenced/runtime/job.h"

#include "evidenced/runtime/reader.h"

#include <assert.h>

enum { MOST_SKIPPED = 100 };

void evd_job_run_settle(struct evd_job_run *run, const struct evd_call_cut *cut) {
    if (cut->is_sealed)
        run->sealed = cut->stamp;
    else if (cut->stamp != 0)
        run->again = false;
}

bool evd_job_run_skip(struct evd_job_run *run, enum evd_outcome_code failure) {
    bool is_of_item = failure == EVD_STORE_IS_CORRUPT || failure == EVD_REFUSED || failure == EVD_OUT_OF_MEMORY ||
                      failure == EVD_SIZE_LIMIT_EXCEEDED;
    if (!run->is_queue || !is_of_item || run->skipped == MOST_SKIPPED) return false;
    run->skipped++;
    return true;
}

void evd_projects_read(struct evd_call *call, const struct evd_project_cursor *after,
                       struct evd_listed_projects *ret_page) {
    const struct evd_value name = {.kind = EVD_VALUE_TEXT, .text = {after->name, after->name_bytes}};
    const struct evd_scan scan = {
        .index = EVD_INDEX_known_projects, .after = &name, .after_id = after->id, .limit = EVD_PROJECT_PAGE};
    evd_reader_fetch(call);
    evd_reader_scan(call, &scan, &ret_page->items, &ret_page->count);
    ret_page->next = *after;
    if (ret_page->count == 0) return;
    const struct evd_known_project *last = ret_page->items[ret_page->count - 1];
    assert(last->name.size_bytes <= sizeof ret_page->next.name);
    ret_page->next = (struct evd_project_cursor){.id = last->project, .name_bytes = last->name.size_bytes};
    if (last->name.size_bytes > 0) memcpy(ret_page->next.name, last->name.bytes, last->name.size_bytes);
}
