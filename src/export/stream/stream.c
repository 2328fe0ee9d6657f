#include "export/stream/stream.h"

#include "evidenced/base/array.h"
#include "evidenced/records/json.h"
#include "evidenced/runtime/result_cache.h"
#include "export/stream/withheld.h"

#include <assert.h>

enum { MOST_GATHERED_BYTES = EVD_LIMIT_RESULT_CACHE_BYTES / 8 };

const struct evd_parameter evd_parameter_names = {.name = "names", .kind = EVD_PARAMETER_FLAG};
const struct evd_parameter evd_parameter_ids_only = {.name = "idsOnly", .kind = EVD_PARAMETER_FLAG};

static struct evd_sheet_writer start_page(struct evd_export_stream *stream, struct evd_buffer *out, bool has_study,
                                          const char *header) {
    struct evd_sheet_writer writer = evd_sheet_writer(&stream->sheet, out);
    if (stream->part.has_header) return writer;
    stream->part.has_header = true;
    evd_sheet_start(&stream->sheet, out);
    if (has_study) evd_export_study_header(&writer, &stream->part);
    evd_sheet_header(&writer, header);
    evd_sheet_end_row(&writer);
    return writer;
}

struct evd_sheet_writer evd_export_page_start(struct evd_export_stream *stream, struct evd_buffer *out,
                                              const char *header) {
    return start_page(stream, out, false, header);
}

struct evd_sheet_writer evd_export_study_page_start(struct evd_export_stream *stream, struct evd_buffer *out,
                                                    const char *header) {
    return start_page(stream, out, true, header);
}

struct evd_outcome evd_whole_file_refuse(struct evd_call *call, struct evd_export_stream *stream) {
    (void)stream;
    return ((const struct evd_whole_file *)call->state)->outcome;
}

bool evd_whole_file_write(struct evd_call *call, struct evd_export_stream *stream, struct evd_buffer *out) {
    const struct evd_whole_file *file = call->state;
    evd_sheet_start(&stream->sheet, out);
    if (file->type != NULL)
        evd_json_write(file->type, file->view, out);
    else
        evd_buffer_add_text(out, file->content);
    return false;
}

static void add_to_key(struct evd_buffer *key, struct evd_text text) {
    evd_buffer_add(key, &text.size_bytes, sizeof text.size_bytes);
    evd_buffer_add_text(key, text);
}

/* Of the whole request, so that a new parameter cannot be forgotten. */
static evd_uuid cache_id(struct evd_call *call, const struct evd_analysis_head *analyses) {
    struct evd_buffer key;
    evd_buffer_init(&key, evd_call_arena(call), EVD_KIB);
    evd_buffer_add(&key, &call->ids, sizeof call->ids);
    const evd_stamp edited = analyses == NULL ? 0 : analyses->base.stamp;
    evd_buffer_add(&key, &edited, sizeof edited);
    evd_buffer_add_byte(&key, call->options.spreadsheet_raw);
    evd_buffer_add(&key, &call->caller, sizeof call->caller); /* blinding and the marks of disputes depend on it */
    for (const struct evd_parameter *const *parameter = call->command->query; parameter != NULL && *parameter != NULL;
         parameter++) {
        const struct evd_argument given = evd_call_argument(call, *parameter);
        evd_buffer_add(&key, &given.count, sizeof given.count);
        evd_buffer_add(&key, &given.number, sizeof given.number);
        evd_buffer_add_byte(&key, given.is_false);
        evd_buffer_add(&key, &given.id, sizeof given.id);
        for (size_t i = 0; (*parameter)->kind == EVD_PARAMETER_TEXT && i < given.count; i++)
            add_to_key(&key, given.texts[i]);
    }
    const struct evd_text whole = evd_buffer_text(&key);
    return evd_uuid_derive(call->command->name, &whole, 1);
}

static struct evd_export_stream *stream_new(struct evd_call *call, const struct evd_export_source *source) {
    const struct evd_analysis_head *analyses;
    EVD_WANT(call, ANALYSIS_HEAD, call->ids.project, &analyses);
    evd_reader_fetch(call);
    struct evd_export_stream *stream = EVD_NEW(call->arena, struct evd_export_stream);
    stream->part =
        (struct evd_export_part){.source = source,
                                 .form = call->ids.form,
                                 .is_gold = evd_call_argument(call, &evd_parameter_gold).number != 0,
                                 .has_names = evd_call_argument(call, &evd_parameter_names).number != 0,
                                 .has_metadata = evd_call_argument(call, &evd_parameter_ids_only).number == 0};
    stream->search.covers_stages = !evd_uuid_is_nil(call->ids.form) || source == &evd_source_outcomes ||
                                   source == &evd_source_screening || source == &evd_source_archive ||
                                   source->is_report;
    evd_sheet_init(&stream->sheet, call);
    evd_arena_init_child(&stream->part_arena, call->arena, EVD_LIMIT_CALL_ARENA_BYTES);
    if (!source->is_report) return stream;
    /* A batch of gold is sized by the one before, and may hold far longer answers. */
    call->attempt_arena.cap_bytes = EVD_LIMIT_IMPORT_ARENA_BYTES;
    stream->revision = evd_call_revision(call);
    stream->cache_id = cache_id(call, analyses);
    stream->cached = evd_result_cache_get_current(call, stream->cache_id, call->arena);
    evd_buffer_init(&stream->sent, call->arena, EVD_KIB);
    return stream;
}

bool evd_export_is_current(struct evd_call *call, const struct evd_export_stream *stream) {
    return stream->revision != 0 && stream->revision == evd_call_revision(call);
}

bool evd_export_shows_revision(struct evd_call *call) {
    return evd_call_argument(call, &evd_parameter_as_of).count == 0 && call->cut.is_sealed &&
           evd_export_is_current(call, call->stream.carried);
}

void evd_export_stream_read(struct evd_call *call, const struct evd_export_source *source) {
    if (call->stream.carried == NULL) call->stream.carried = stream_new(call, source);
    evd_reader_fetch(call);
    struct evd_export_stream *stream = call->stream.carried;
    if (stream->cached.size_bytes > 0) return;
    if (call->cut.stamp != 0 && !stream->is_rehearsed) evd_rehearsal_begin(call, stream);
    if (call->cut.stamp == 0)
        evd_cut_read(call, &stream->search);
    else if (!stream->sheet.is_staged)
        stream->part.source->read(call, stream);
    if (!evd_export_is_current(call, stream)) stream->revision = 0;
}

struct evd_outcome evd_export_stream_refuse(struct evd_call *call) {
    struct evd_export_stream *stream = call->stream.carried;
    struct evd_outcome outcome = evd_cut_refuse(call);
    if (outcome.code == EVD_OK) outcome = evd_withheld_refuse(call, stream);
    if (outcome.code != EVD_OK || call->cut.stamp == 0) return outcome;
    if (stream->sheet.is_staged) return evd_sheet_refuse(&stream->sheet, call);
    return stream->part.source->refuse == NULL ? evd_ok() : stream->part.source->refuse(call, stream);
}

/* With its cut, which the response's headers name. The pieces before the last are gathered in the call's memory. */
static void cache_piece(struct evd_call *call, struct evd_export_stream *stream) {
    if (!call->cut.is_sealed ||
        (call->stream.more && stream->sent.size_bytes + call->receipt.size_bytes > MOST_GATHERED_BYTES))
        stream->revision = 0;
    if (stream->revision == 0) return;
    if (call->stream.more) {
        evd_buffer_add_text(&stream->sent, call->receipt);
        return;
    }
    const struct evd_text pieces[] = {
        {(const char *)&call->cut, sizeof call->cut}, evd_buffer_text(&stream->sent), call->receipt};
    evd_result_cache_put_pieces(call, stream->cache_id, pieces, EVD_COUNT_OF(pieces));
}

static void send_cached(struct evd_call *call, struct evd_text packed) {
    assert(packed.size_bytes >= sizeof call->cut);
    memcpy(&call->cut, packed.bytes, sizeof call->cut);
    call->receipt = (struct evd_text){packed.bytes + sizeof call->cut, packed.size_bytes - sizeof call->cut};
}

void evd_export_stream_derive(struct evd_call *call) {
    struct evd_export_stream *stream = call->stream.carried;
    struct evd_buffer out;
    if (stream->cached.size_bytes > 0) {
        send_cached(call, stream->cached);
        return;
    }
    if (call->cut.stamp == 0) {
        evd_cut_derive(call);
        call->receipt = EVD_TEXT("");
        call->stream.more = true;
        return;
    }
    evd_buffer_init(&out, evd_call_arena(call), 64 * EVD_KIB);
    bool has_more = !stream->sheet.is_staged && stream->part.source->write(call, stream, &out);
    if (stream->rehearsal != NULL) {
        evd_rehearsal_advance(call, stream, has_more);
        call->receipt = EVD_TEXT("");
        call->stream.more = true;
        return;
    }
    if (stream->archive != NULL)
        evd_archive_send(call, stream, evd_buffer_text(&out), has_more);
    else
        evd_sheet_send(&stream->sheet, call, evd_buffer_text(&out), has_more);
    cache_piece(call, stream);
    if (!call->stream.more) evd_arena_done(&stream->part_arena); /* the client may take long to read the rest */
}

void evd_export_study_header(struct evd_sheet_writer *writer, const struct evd_export_part *part) {
    evd_sheet_header(writer, "study/id");
    if (part->has_metadata)
        evd_sheet_header(writer,
                         "study/customId,study/doi,study/pmid,study/openAlexId,study/title,study/authors,study/year");
}

void evd_export_study_cells(struct evd_sheet_writer *writer, const struct evd_export_part *part,
                            const struct evd_study *study) {
    evd_sheet_id(writer, study->base.id);
    if (!part->has_metadata) return;
    evd_sheet_text(writer, study->custom_id);
    evd_sheet_text(writer, study->doi);
    evd_sheet_text(writer, study->pmid);
    evd_sheet_text(writer, study->open_alex_id);
    evd_sheet_text(writer, study->title);
    evd_sheet_text(writer, study->authors);
    if (study->year == 0)
        evd_sheet_text(writer, EVD_TEXT(""));
    else
        evd_sheet_integer(writer, study->year);
}

void evd_export_reviewer_header(struct evd_sheet_writer *writer, const struct evd_export_part *part) {
    evd_sheet_header(writer, part->has_names ? "reviewer/id,reviewer/name" : "reviewer/id");
}

void evd_export_reviewer_cells(struct evd_sheet_writer *writer, const struct evd_export_part *part, evd_uuid id,
                               const struct evd_person *person) {
    evd_sheet_id(writer, id);
    if (part->has_names) evd_sheet_text(writer, person == NULL ? EVD_TEXT("") : person->name);
}

void evd_export_quote_cells(struct evd_sheet_writer *writer, const struct evd_quote *quote) {
    evd_sheet_integer(writer, quote->page);
    evd_sheet_text(writer, quote->text);
    evd_sheet_text(writer, quote->sha256);
}
