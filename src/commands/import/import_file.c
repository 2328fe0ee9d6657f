#include "commands/import/import_file.h"
#include "evidenced/runtime/pacing.h"

#include "evidenced/base/buffer.h"
#include "evidenced/domain/references/study_fields.h"
#include "evidenced/records/bson.h"
#include "evidenced/records/json.h"
#include "evidenced/records/list.h"

#include <assert.h>

enum { READER_ARENA, ROW_ARENA, BATCH_ARENA };               /* of call->parts */
enum { ROW_BYTES = 200, TEXT_BYTES = 28, LABEL_BYTES = 48 }; /* estimated overhead in a stored batch */
enum {
    VALIDATED_BYTES = 4 * EVD_MIB,
    SENTENCE_BYTES = 500,
    REPORTED_TITLE_BYTES = 200,
    REPORTED_COLUMN_BYTES = 100,
    MAPPINGS = 50
};

const struct evd_parameter evd_parameter_map = {.name = "map", .max = EVD_LIMIT_NAME_BYTES, .max_count = MAPPINGS};
const struct evd_parameter evd_parameter_encoding = {.name = "encoding", .max = 40};
const struct evd_parameter evd_parameter_sheet = {.name = "sheet", .max = EVD_LIMIT_NAME_BYTES};
const struct evd_parameter evd_parameter_header_row = {.name = "headerRow", .kind = EVD_PARAMETER_NUMBER, .max = 1000};

static int64_t header_row(const struct evd_call *call) {
    return (int64_t)evd_call_argument(call, &evd_parameter_header_row).number;
}

static struct evd_text text_argument(const struct evd_call *call, const struct evd_parameter *parameter) {
    struct evd_argument argument = evd_call_argument(call, parameter);
    return argument.count == 0 ? ((struct evd_text){0}) : argument.texts[0];
}

struct evd_text evd_file_encoding(const struct evd_call *call) {
    return text_argument(call, &evd_parameter_encoding);
}

static void evict_body(void *call) {
    evd_call_evict_body(call);
}

struct evd_table_options evd_file_options(struct evd_call *call) {
    return (struct evd_table_options){.delimiter = call->options.delimiter,
                                      .prefers_tabs = call->media == EVD_MEDIA_TSV,
                                      .encoding = evd_file_encoding(call),
                                      .sheet = text_argument(call, &evd_parameter_sheet),
                                      .header_row = header_row(call),
                                      .eviction = {evict_body, call}};
}

struct evd_outcome evd_import_file_init(struct evd_call *call, struct evd_import_file *file) {
    struct evd_argument map = evd_call_argument(call, &evd_parameter_map);
    struct evd_column_mapping *mappings = EVD_NEW_ARRAY(call->arena, struct evd_column_mapping, map.count);
    for (size_t i = 0; i < map.count; i++) {
        struct evd_text text = map.texts[i];
        const char *equals = memrchr(text.bytes, '=', text.size_bytes); /* a column's name may contain one too */
        size_t at = equals == NULL ? 0 : (size_t)(equals - text.bytes);
        if (at == 0 || at + 1 == text.size_bytes)
            return evd_misuse(EVD_TEXT("`map` must be COLUMN=FIELD, as in `Heading=title`."),
                              EVD_TEXT("\"parameter\":\"map\""));
        mappings[i] = (struct evd_column_mapping){{text.bytes, at}, {equals + 1, text.size_bytes - at - 1}};
    }
    file->options = (struct evd_reference_options){.encoding = evd_file_encoding(call),
                                                   .sheet = text_argument(call, &evd_parameter_sheet),
                                                   .eviction = {evict_body, call},
                                                   .header_row = header_row(call),
                                                   .mappings = mappings,
                                                   .mapping_count = map.count,
                                                   .delimiter = call->options.delimiter,
                                                   .labels = call->options.labels,
                                                   .label_count = call->options.label_count};
    if (call->media == EVD_MEDIA_TSV) file->options.format = EVD_REFERENCE_TSV;
    if (call->media == EVD_MEDIA_RIS) file->options.format = EVD_REFERENCE_RIS;
    call->parts.arenas[READER_ARENA].cap_bytes = EVD_TABLE_READER_BYTES;
    return evd_ok();
}

static void add_member(struct evd_buffer *out, const char *name, struct evd_text value) {
    if (value.bytes == NULL) return;
    evd_buffer_print(out, "%s\"%s\":", out->size_bytes > 0 ? "," : "", name);
    evd_json_write_string(value, out);
}

static void add_encodings(struct evd_buffer *out, const struct evd_table_refusal *refusal) {
    if (refusal->encoding_count == 0) return;
    evd_buffer_print(out, "%s\"encodings\":[", out->size_bytes > 0 ? "," : "");
    for (size_t i = 0; i < refusal->encoding_count; i++) {
        const struct evd_encoding_sample *sample = &refusal->encodings[i];
        evd_buffer_print(out, "%s{\"name\":\"%s\",\"label\":\"%s\",\"lines\":[", i > 0 ? "," : "", sample->name,
                         sample->label);
        for (size_t at = 0; at < sample->line_count; at++) {
            if (at > 0) evd_buffer_add_byte(out, ',');
            evd_json_write_string(sample->lines[at], out);
        }
        evd_buffer_print(out, "]}");
    }
    evd_buffer_add_byte(out, ']');
}

/* Copies the texts, which last only until the next row. */
static void note(struct evd_errors *errors, const struct evd_table_refusal *refusal) {
    struct evd_arena *arena = errors->arena;
    struct evd_error *error =
        evd_errors_add(errors, EVD_TEXT(""), evd_error_code_name(refusal->code), (struct evd_text){0});
    struct evd_buffer members;
    if (error == NULL) return;
    error->message = evd_text_copy(arena, refusal->message);
    evd_buffer_init(&members, arena, 64);
    if (refusal->row > 0) evd_buffer_print(&members, "\"row\":%lld", (long long)refusal->row);
    add_member(&members, "column", evd_text_cut(refusal->name, EVD_LIMIT_NAME_BYTES));
    add_member(&members, "candidates", refusal->candidates);
    add_encodings(&members, refusal);
    error->members = evd_buffer_text(&members);
}

struct evd_outcome evd_file_refusal(struct evd_call *call, const struct evd_table_refusal *refusal) {
    struct evd_errors *errors = EVD_NEW(call->arena, struct evd_errors);
    evd_errors_init(errors, call->arena);
    note(errors, refusal);
    return evd_errors_outcome(errors);
}

static void refuse_file(struct evd_call *call, struct evd_import_file *file, const struct evd_table_refusal *refusal) {
    file->refusal = evd_file_refusal(call, refusal);
    file->has_row = false;
}

static void read_row(struct evd_call *call, struct evd_import_file *file) {
    struct evd_table_refusal refusal;
    enum evd_references_next next = evd_references_next(file->reader, &file->row, &refusal);
    file->has_row = next == EVD_REFERENCES_ROW;
    if (next == EVD_REFERENCES_REFUSED) refuse_file(call, file, &refusal);
    if (file->has_row && file->reads_unnamed && file->row.result == EVD_REFERENCE_REFUSED &&
        file->row.refusal.code == EVD_ERROR_NEITHER_TITLE_NOR_IDENTIFIER)
        file->row.result = EVD_REFERENCE_READ;
}

static void open_file(struct evd_call *call, struct evd_import_file *file) {
    struct evd_arena *arenas = call->parts.arenas;
    struct evd_table_refusal refusal;
    evd_arena_reset(&arenas[READER_ARENA]);
    evd_errors_init(&file->row_errors, call->arena);
    if (evd_references_open(evd_call_file(call), &file->options, &arenas[READER_ARENA], &arenas[ROW_ARENA],
                            &file->reader, &refusal))
        read_row(call, file);
    else
        refuse_file(call, file, &refusal);
}

static size_t text_bytes(struct evd_text text) {
    return text.bytes == NULL ? 0 : TEXT_BYTES + text.size_bytes;
}

static size_t row_bytes(const struct evd_reference_row *row) {
    size_t bytes = ROW_BYTES + text_bytes(row->refusal.message) + text_bytes(row->refusal.name);
    bytes += text_bytes(row->source.unrevised_title) + text_bytes(row->source.unrevised_path);
    bytes += row->source.named_papers.count * (LABEL_BYTES + EVD_LIMIT_NAME_BYTES); /* also bounds a batch's reads */
    for (size_t i = 0; i < EVD_STUDY_FIELDS && row->source.former != NULL; i++)
        bytes += text_bytes(evd_study_row_text(row->source.former, i));
    for (size_t i = 0; i < EVD_STUDY_FIELDS; i++)
        bytes += text_bytes(evd_study_row_text(&row->study, i));
    for (size_t i = 0; i < row->label_count; i++)
        bytes += LABEL_BYTES + row->labels[i].name.size_bytes + row->labels[i].value.size_bytes;
    for (size_t i = 0; i < row->warning_count; i++)
        bytes += LABEL_BYTES + text_bytes(row->warnings[i].message) + text_bytes(row->warnings[i].name);
    return bytes;
}

static size_t other_bytes(const struct evd_reference_row *row) {
    size_t bytes = 0;
    for (size_t i = 0; i < row->source.other_fields.count; i++) {
        const struct evd_other_field *field = &row->source.other_fields.items[i];
        bytes += text_bytes(field->name) + text_bytes(field->value);
    }
    return bytes;
}

/* A file that fits only without its other fields is still imported. */
static void drop_other_fields(struct evd_reference_row *row, struct evd_arena *arena) {
    const struct evd_table_refusal warning = {
        .code = EVD_ERROR_TOO_MANY_BYTES,
        .message = EVD_TEXT("The file is too large to keep its other fields. Split it to keep them.")};
    if (row->source.other_fields.count == 0) return;
    row->source.other_fields.count = 0;
    row->warnings = evd_list_put(arena, row->warnings, &row->warning_count, sizeof warning, NULL, &warning);
}

/* Borrows from the reader's row. */
static struct evd_import_row import_row_of(struct evd_reference_row *row) {
    struct evd_import_row stored = {.place = row->number,
                                    .title = evd_text_cut(row->study.title, REPORTED_TITLE_BYTES),
                                    .message = evd_text_cut(row->refusal.message, SENTENCE_BYTES)};
    switch (row->result) {
    case EVD_REFERENCE_READ:
        stored.given = &row->study;
        stored.source = &row->source;
        stored.labels.items = row->labels;
        stored.labels.count = row->label_count;
        break;
    case EVD_REFERENCE_REFUSED:
        stored.result = evd_name_of(EVD_ROW_REFUSED);
        stored.code = evd_text_from(evd_error_code_name(row->refusal.code));
        stored.column = evd_text_cut(row->refusal.name, EVD_LIMIT_NAME_BYTES);
        break;
    case EVD_REFERENCE_EMPTY:
        stored.result = evd_name_of(EVD_ROW_EMPTY);
        stored.last_place = row->last_number > row->number ? row->last_number : 0;
        break;
    }
    return stored;
}

/* Encoding and decoding makes a deep copy. */
static void add_row(struct evd_arena *arena, struct evd_import_file *file) {
    struct evd_import_row row = import_row_of(&file->row);
    row.warnings.count = file->row.warning_count;
    row.warnings.items = EVD_NEW_ARRAY(arena, struct evd_import_warning, row.warnings.count);
    for (size_t i = 0; i < row.warnings.count; i++) {
        const struct evd_table_refusal *warning = &file->row.warnings[i];
        row.warnings.items[i] = (struct evd_import_warning){.code = evd_text_from(evd_error_code_name(warning->code)),
                                                            .column = evd_text_cut(warning->name, EVD_LIMIT_NAME_BYTES),
                                                            .sentence = evd_text_cut(warning->message, SENTENCE_BYTES)};
    }
    struct evd_image image = evd_bson_encode(&evd_type_import_row, &row, arena);
    struct evd_import_row *copy = &file->batch.rows.items[file->batch.rows.count++];
    bool is_copied = evd_bson_decode(&evd_type_import_row, image.bson, image.size_bytes, arena, copy) == EVD_DECODED;
    assert(is_copied);
}

static void read_batch(struct evd_call *call, struct evd_import_file *file, int64_t number) {
    struct evd_arena *arena = &call->parts.arenas[BATCH_ARENA];
    evd_arena_reset(arena);
    file->batch = (struct evd_import_batch){.operation = call->made, .number = number};
    file->batch.rows.items = EVD_NEW_ARRAY(arena, struct evd_import_row, EVD_LIMIT_IMPORT_BATCH);
    size_t divisor = file->has_small_batches ? EVD_PACED_BATCH_DIVISOR : 1;
    for (size_t bytes = 0; file->has_row && bytes < EVD_LIMIT_IMPORT_BATCH_BYTES / divisor &&
                           file->batch.rows.count < EVD_LIMIT_IMPORT_BATCH / divisor;
         read_row(call, file)) {
        if (file->staged_bytes > EVD_LIMIT_IMPORT_KEPT_BYTES) drop_other_fields(&file->row, arena);
        bytes += row_bytes(&file->row) + other_bytes(&file->row);
        add_row(arena, file);
    }
}

void evd_import_file_advance(struct evd_call *call, struct evd_import_file *file) {
    read_batch(call, file, file->batch.number + 1);
}

static void finish_validation(struct evd_call *call, struct evd_import_file *file) {
    if (file->row_count == 0) {
        refuse_file(
            call, file,
            &(struct evd_table_refusal){.code = EVD_ERROR_EMPTY, .message = EVD_TEXT("The file has no records.")});
    } else if (file->row_errors.total > 0 && !call->options.skip_refused) {
        file->refusal = evd_errors_outcome(&file->row_errors);
        if (file->row_errors.total < (size_t)file->row_count) file->refusal.members = EVD_TEXT("\"skippable\":true");
    } else {
        file->is_valid = true;
        open_file(call, file);
        read_batch(call, file, 0);
    }
}

void evd_import_file_validate(struct evd_call *call, struct evd_import_file *file) {
    if (file->reader == NULL) open_file(call, file);
    for (size_t end = file->staged_bytes + VALIDATED_BYTES; file->has_row && file->staged_bytes < end;
         read_row(call, file)) {
        file->staged_bytes += row_bytes(&file->row) + other_bytes(&file->row);
        file->other_bytes += other_bytes(&file->row);
        file->row_count += file->row.result != EVD_REFERENCE_EMPTY;
        if (file->row.result == EVD_REFERENCE_REFUSED) note(&file->row_errors, &file->row.refusal);
    }
    if (file->staged_bytes - file->other_bytes > EVD_LIMIT_IMPORT_KEPT_BYTES) {
        struct evd_text message = evd_text_print(
            call->arena,
            "The records and their labels exceed the limit of %zu MiB. Use fewer labels or split the file.",
            EVD_LIMIT_IMPORT_KEPT_BYTES / EVD_MIB);
        refuse_file(call, file, &(struct evd_table_refusal){.code = EVD_ERROR_TOO_MANY_BYTES, .message = message});
    }
    if (!file->has_row && file->refusal.code == EVD_OK) finish_validation(call, file);
}

struct evd_import_report *evd_import_file_report(struct evd_call *call, const struct evd_import_file *file) {
    struct evd_reference_summary summary = evd_references_summary(file->reader);
    struct evd_import_report *report = EVD_NEW(evd_call_arena(call), struct evd_import_report);
    report->format = evd_text_from(summary.format);
    report->encoding = evd_text_from(summary.encoding);
    report->columns.items = EVD_NEW_ARRAY(evd_call_arena(call), struct evd_import_column, summary.column_count);
    report->columns.count = summary.column_count;
    for (size_t i = 0; i < summary.column_count; i++) {
        report->columns.items[i].column = evd_text_cut(summary.columns[i].column, REPORTED_COLUMN_BYTES);
        if (summary.columns[i].field.size_bytes > 0) report->columns.items[i].field = summary.columns[i].field;
    }
    return report;
}
