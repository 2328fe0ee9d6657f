/*
 * The reports and supplements in review.zip, a piece in each run. Their table, files.csv, is collected meanwhile and
 * follows them, so that it lists exactly what was sent.
 */
#include "evidenced/base/printable.h"
#include "evidenced/domain/studies/file.h"
#include "evidenced/workflow/file.h"
#include "export/stream/stream.h"

#include <assert.h>
#include <ctype.h>

enum { NAME_BYTES = 100, EXTENSION_BYTES = 10 };

const struct evd_parameter evd_parameter_files = {.name = "files", .kind = EVD_PARAMETER_FLAG};

struct evd_export_files {
    struct evd_value after[2]; /* with `id`, the last file that was begun or passed over */
    evd_uuid id;
    int64_t sent_bytes;               /* of that file; 0: it is finished */
    struct evd_sha256_running digest; /* of those bytes */
    struct evd_buffer table;
};

struct piece {
    const struct evd_study_file *file; /* NULL: there are no more, or the current one was deleted */
    struct evd_text bytes;
    struct evd_sha256_running digest; /* including `bytes` */
    bool is_in_cut;
};

static void files_read(struct evd_call *call, const struct evd_export_stream *stream) {
    const struct evd_export_files *state = stream->part.files;
    struct piece *piece = EVD_CALL_STATE(call, piece);
    const struct evd_file_content *content;
    int64_t sent_bytes = state == NULL ? 0 : state->sent_bytes;
    if (sent_bytes > 0) {
        piece->digest = state->digest;
        EVD_WANT(call, STUDY_FILE, state->id, &piece->file);
        evd_reader_fetch(call);
    } else {
        struct evd_scan scan = {.index = EVD_INDEX_files_of_study, .limit = 1};
        const struct evd_study_file *const *next;
        size_t count;
        if (state != NULL) {
            scan.after = state->after;
            scan.after_id = state->id;
        }
        evd_reader_scan(call, &scan, &next, &count);
        if (count > 0) piece->file = next[0];
    }
    piece->is_in_cut =
        piece->file != NULL && (sent_bytes > 0 || piece->file->uploaded_at <= evd_stamp_ms(call->cut.stamp));
    if (!piece->is_in_cut) return;
    EVD_WANT(call, FILE_CONTENT, piece->file->content, &content);
    evd_reader_fetch(call);
    piece->bytes = evd_file_checked_piece_read(call, content, sent_bytes, &piece->digest);
}

static struct evd_outcome files_refuse(struct evd_call *call, struct evd_export_stream *stream) {
    const struct piece *piece = call->state;
    if (piece->file == NULL && stream->part.files != NULL && stream->part.files->sent_bytes > 0)
        return (struct evd_outcome){
            .code = EVD_NOT_FOUND, .detail = EVD_TEXT("A file was deleted while it was being exported. Export again.")};
    if (!piece->is_in_cut || piece->bytes.size_bytes > 0) return evd_ok();
    return (struct evd_outcome){
        .code = EVD_STORE_IS_CORRUPT,
        .detail =
            EVD_TEXT("A file is damaged on the server. `evidencectl verify` names it; attach it again to repair it.")};
}

/* The start of a long name, in whole characters, and its extension. */
static struct evd_text shortened(struct evd_text name, struct evd_arena *arena) {
    if (name.size_bytes <= NAME_BYTES) return name;
    const char *end = name.bytes + name.size_bytes, *dot = memrchr(end - EXTENSION_BYTES, '.', EXTENSION_BYTES);
    int extension_bytes = dot == NULL ? 0 : (int)(end - dot), start_bytes = NAME_BYTES - extension_bytes;
    while (((uint8_t)name.bytes[start_bytes] & 0xC0U) == 0x80U)
        start_bytes--;
    return evd_text_print(arena, "%.*s%.*s", start_bytes, name.bytes, extension_bytes, end - extension_bytes);
}

/* Unique, and valid on every file system. */
static struct evd_text path_of(const struct evd_study_file *file, struct evd_arena *arena) {
    char study[EVD_UUID_TEXT_BYTES + 1], id[EVD_UUID_TEXT_BYTES + 1], name[NAME_BYTES + 1] = "";
    struct evd_text given = shortened(evd_printable_line(file->name, arena), arena);
    assert(given.size_bytes <= NAME_BYTES);
    evd_uuid_format(file->study, study);
    evd_uuid_format(file->base.id, id);
    for (size_t i = 0; i < given.size_bytes; i++) {
        uint8_t byte = (uint8_t)given.bytes[i];
        bool is_kept = isalnum(byte) || byte == '-' || (byte == '.' && i + 1 < given.size_bytes) || byte >= 0x80;
        name[i] = (char)(is_kept ? byte : '_');
    }
    return evd_text_print(arena, "files/%s/%.13s-%s", study, id, name);
}

static void begin_file(struct evd_call *call, struct evd_export_stream *stream, const struct evd_study_file *file) {
    struct evd_sheet_writer writer = evd_sheet_writer(&stream->sheet, &stream->part.files->table);
    struct evd_text path = path_of(file, evd_call_arena(call));
    evd_zip_begin_sized(evd_archive_zip(stream), path.bytes, file->size_bytes);
    evd_sheet_id(&writer, file->study);
    evd_sheet_id(&writer, file->base.id);
    evd_sheet_text(&writer, evd_name_text(&evd_names_file_kind, file->kind));
    evd_sheet_text(&writer, file->name);
    evd_sheet_integer(&writer, file->size_bytes);
    evd_sheet_text(&writer, file->sha256);
    evd_sheet_text(&writer, path);
    evd_sheet_end_row(&writer);
    stream->part.records++;
}

static struct evd_export_files *state_new(struct evd_export_stream *stream) {
    struct evd_export_files *state = EVD_NEW(&stream->part_arena, struct evd_export_files);
    evd_buffer_init(&state->table, &stream->part_arena, 64 * EVD_KIB);
    struct evd_sheet_writer writer = evd_sheet_writer(&stream->sheet, &state->table);
    evd_sheet_start(&stream->sheet, &state->table);
    evd_sheet_header(&writer, "study/id,fileId,kind,name,bytes,sha256,path");
    evd_sheet_end_row(&writer);
    return state;
}

static bool files_write(struct evd_call *call, struct evd_export_stream *stream, struct evd_buffer *out) {
    const struct piece *piece = call->state;
    const struct evd_study_file *file = piece->file;
    if (stream->part.files == NULL) stream->part.files = state_new(stream);
    struct evd_export_files *state = stream->part.files;
    if (file == NULL) {
        evd_zip_begin(evd_archive_zip(stream), EVD_EXPORT_FILES_TABLE);
        evd_buffer_add_text(out, evd_buffer_text(&state->table));
        return false;
    }
    if (state->sent_bytes == 0) {
        state->after[0] = (struct evd_value){.kind = EVD_VALUE_UUID, .uuid = file->study};
        state->after[1] = (struct evd_value){.kind = EVD_VALUE_TIME, .i64 = file->uploaded_at};
        state->id = file->base.id;
        if (piece->is_in_cut) begin_file(call, stream, file);
    }
    evd_zip_add(evd_archive_zip(stream), piece->bytes);
    state->digest = piece->digest;
    state->sent_bytes += (int64_t)piece->bytes.size_bytes;
    if (state->sent_bytes == file->size_bytes) state->sent_bytes = 0;
    return true;
}

const struct evd_export_source evd_source_files = {.read = files_read, .refuse = files_refuse, .write = files_write};
