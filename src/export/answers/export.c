/*
 * How a file of sessions is cut into pieces.
 */
#include "export/answers/export.h"

static void write_entries(struct evd_export *export, struct evd_export_page *page,
                          const struct evd_export_format *format, struct evd_buffer *out) {
    while (page->written < page->count && out->size_bytes < EVD_LIMIT_EXPORT_PIECE) {
        const struct evd_export_entry *entry = &page->entries[page->written];
        size_t at = export->open.item, items = entry->left_out ? 0 : format->items(entry);
        while (at < items && out->size_bytes < EVD_LIMIT_EXPORT_PIECE)
            format->item(export, entry, at++, out);
        if (at < items) {
            export->open.study = entry->study_id;
            export->open.session = entry->session_id;
            export->open.version = entry->version_id;
            export->open.item = at;
            return;
        }
        export->part->records += format->items_are_records ? (int64_t)items : items > 0;
        export->has_points |= !entry->left_out && evd_export_series.items(entry) > 0;
        export->has_quotes |= !entry->left_out && evd_export_quotes.items(entry) > 0;
        evd_export_pass(export, page);
    }
}

/* Nothing is sent before the first page was read: what is wrong with it is still told as a refusal. */
static bool write_page(struct evd_call *call, struct evd_export_stream *stream, struct evd_buffer *out) {
    const struct evd_export_format *format = stream->part.source->format;
    struct evd_export *export = stream->part.sessions;
    bool complete;
    if (evd_export_take_columns(call, export, &complete)) return true;
    if (!stream->part.has_header && format->head != NULL) format->head(export, out);
    stream->part.has_header = true;
    write_entries(export, call->state, format, out);
    return evd_export_goes_on(export, call->state);
}

static bool write_header(struct evd_call *call, struct evd_export_stream *stream, struct evd_buffer *out) {
    bool complete;
    if (evd_export_take_columns(call, stream->part.sessions, &complete) && !complete) return true;
    stream->part.source->format->head(stream->part.sessions, out);
    return false;
}

#define SESSIONS .read = evd_export_read, .refuse = evd_export_refuse, .write = write_page
#define HEADER   .read = evd_export_read, .refuse = evd_export_refuse, .write = write_header

const struct evd_export_source evd_source_answers = {SESSIONS, .format = &evd_export_csv};
const struct evd_export_source evd_source_answers_long = {SESSIONS, .format = &evd_export_long};
const struct evd_export_source evd_source_answers_ndjson = {SESSIONS, .format = &evd_export_ndjson};
const struct evd_export_source evd_source_series = {SESSIONS, .format = &evd_export_series};
const struct evd_export_source evd_source_quotes = {SESSIONS, .format = &evd_export_quotes};
const struct evd_export_source evd_source_empty_series = {HEADER, .format = &evd_export_series};
const struct evd_export_source evd_source_empty_quotes = {HEADER, .format = &evd_export_quotes};
