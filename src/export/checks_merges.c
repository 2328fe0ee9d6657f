/* The check of automatic merges against today's rules. */
#include "export/checks.h"

static void merges_read(struct evd_call *call, const struct evd_export_stream *stream) {
    struct evd_doubtful_merges *page = EVD_CALL_STATE(call, evd_doubtful_merges);
    *page = evd_doubtful_merges_read(call, stream->checks->merge_walk);
    for (size_t i = 0; i < page->count; i++) {
        const struct evd_doubtful_merge *doubt = &page->items[i];
        const struct evd_text detail = evd_text_print(evd_call_arena(call), "It was merged with “" EVD_TEXT_FMT "”.",
                                                      EVD_TEXT_ARG(doubt->hidden.title));
        evd_checks_note(stream->checks, (struct evd_checklist_case){.kind = EVD_CHECKLIST_DOUBTFUL_MERGE,
                                                                    .study = doubt->study,
                                                                    .detail = detail,
                                                                    .facts = doubt->id});
    }
}

static bool merges_write(struct evd_call *call, struct evd_export_stream *stream, struct evd_buffer *out) {
    const struct evd_doubtful_merges *page = call->state;
    (void)out;
    stream->checks->merge_walk = page->next;
    return !page->next.is_done;
}

const struct evd_export_source evd_source_check_merges = {.read = merges_read, .write = merges_write};
