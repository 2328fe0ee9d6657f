#include "commands/bulk/file.h"

#include "commands/import/import_file.h"
#include "evidenced/base/buffer.h"
#include "evidenced/formats/spreadsheet.h"
#include "evidenced/runtime/body.h"

#include <ctype.h>

/* The study's fields come first. */
enum { YEAR = EVD_STUDY_YEAR, STUDY_ID = EVD_STUDY_FIELDS, STAGE_ID, REVIEWER_ID, DECISION, REASON, COLUMNS };

static const char *column_name(size_t column) {
    static const char *const others[] = {"studyId", "stageId", "reviewerId", "decision", "reason"};
    return column < STUDY_ID ? evd_study_field_name(column) : others[column - STUDY_ID];
}

/* "Custom ID" and "custom_id" both name customId. */
static bool spells(struct evd_text text, const char *name) {
    for (size_t i = 0; i < text.size_bytes; i++) {
        if (strchr(" _-", text.bytes[i]) != NULL) continue;
        if (tolower((unsigned char)text.bytes[i]) != tolower((unsigned char)*name)) return false;
        name++;
    }
    return *name == '\0';
}

static size_t column_named(struct evd_text name) {
    size_t column = 0;
    while (column < COLUMNS && !spells(name, column_name(column)))
        column++;
    /* Released versions ignore columns such as "Language" and "Concern", so sheets may use them for remarks. */
    return column < STUDY_ID && (EVD_FIELDS_DESCRIPTIVE & 1U << column) != 0 ? COLUMNS : column;
}

static bool is_known(const void *context, struct evd_text name) {
    (void)context;
    return column_named(name) < COLUMNS;
}

static void refuse_file(struct evd_call *call, struct evd_bulk_file *file, struct evd_table_refusal refusal) {
    if (refusal.code == EVD_ERROR_NO_KNOWN_COLUMN) refusal.message = evd_text_from(file->layout->needs);
    file->refusal = evd_file_refusal(call, &refusal);
}

static void read_header(struct evd_call *call, struct evd_bulk_file *file) {
    const struct evd_table_header *header = evd_table_header(file->table);
    struct evd_text *ignored = file->report.ignored_columns.items =
        EVD_NEW_ARRAY(call->arena, struct evd_text, header->count);
    size_t known = 0;
    file->columns = EVD_NEW_ARRAY(call->arena, size_t, COLUMNS);
    for (size_t i = 0; i < header->count; i++) {
        size_t column = column_named(header->names[i]);
        if (column == COLUMNS) {
            if (header->names[i].size_bytes > 0) ignored[file->report.ignored_columns.count++] = header->names[i];
            continue;
        }
        if (file->columns[column] != 0)
            refuse_file(call, file,
                        (struct evd_table_refusal){.code = EVD_ERROR_SAME_FIELD_TWICE,
                                                   .row = header->row,
                                                   .column = i + 1,
                                                   .name = header->names[i],
                                                   .message = evd_text_print(call->arena,
                                                                             "Two columns are named %s. Remove one.",
                                                                             column_name(column))});
        file->columns[column] = i + 1;
        known++;
    }
    if (file->columns[STUDY_ID] == 0 || known < 2)
        refuse_file(call, file, (struct evd_table_refusal){.code = EVD_ERROR_NO_KNOWN_COLUMN, .row = header->row});
}

static void open_file(struct evd_call *call, struct evd_bulk_file *file) {
    struct evd_table_refusal refusal;
    struct evd_table_options options = evd_file_options(call);
    options.is_known = file->layout->is_known;
    options.context = call;
    options.may_be_export = file->layout == &evd_bulk_layout_fields;
    call->parts.arenas[EVD_BULK_READER_ARENA].cap_bytes = EVD_TABLE_READER_BYTES;
    file->report.file_sha256 = evd_sha256_text(evd_call_body_sha256(call), call->arena);
    file->report.file_bytes = (int64_t)evd_call_file(call).size_bytes;
    if (evd_table_open(evd_call_file(call), &options, &call->parts.arenas[EVD_BULK_READER_ARENA], &file->table,
                       &refusal))
        file->layout->read_header(call, file);
    else
        refuse_file(call, file, refusal);
    if (file->layout->reopen != NULL) file->layout->reopen(call, file);
}

/* One row while it is parsed. */
struct parser {
    struct evd_arena *arena;
    struct evd_table_cell cells[COLUMNS];
    struct evd_bulk_row *row;
};

static void reject(struct parser *parser, size_t column, enum evd_error_code code) {
    if (parser->row->problem == NULL)
        parser->row->problem = evd_bulk_problem_new(parser->arena, code, column_name(column));
}

static struct evd_text trimmed(const struct parser *parser, size_t column) {
    return evd_text_trim(parser->cells[column].text);
}

static bool clears(const struct parser *parser, size_t column) {
    return evd_text_equal_ignoring_case(trimmed(parser, column), EVD_TEXT("<clear>"));
}

static struct evd_text parse_text(struct parser *parser, size_t column, size_t max_bytes) {
    if (parser->cells[column].text.size_bytes <= max_bytes)
        return evd_text_copy(parser->arena, parser->cells[column].text);
    if (parser->row->problem != NULL) return (struct evd_text){0};
    reject(parser, column, EVD_ERROR_FIELD_TOO_LONG);
    parser->row->problem->message = evd_text_print(parser->arena, "The limit for this field is %zu bytes.", max_bytes);
    return (struct evd_text){0};
}

static evd_uuid parse_id(struct parser *parser, size_t column) {
    evd_uuid id = evd_uuid_nil();
    if (!evd_uuid_parse(trimmed(parser, column), &id)) reject(parser, column, EVD_ERROR_NOT_A_UUID);
    return id;
}

/* Excel saves a long number to CSV as 1.23457E+15. The text is terminated. */
static bool is_scientific(struct evd_text text) {
    if (text.size_bytes == 0) return false;
    size_t mantissa = strspn(text.bytes, "0123456789.,");
    return mantissa > 0 && mantissa + strlen("E+15") == text.size_bytes && strncmp(text.bytes + mantissa, "E+", 2) == 0;
}

static void parse_field(struct parser *parser, size_t column) {
    struct evd_study_row *values = parser->row->patch->values;
    const struct evd_field *field = evd_type_study_row.fields;
    while (strcmp(field->key, column_name(column)) != 0)
        field++;
    if (column == YEAR) {
        if (!evd_text_to_i64(evd_given_whole(trimmed(parser, YEAR)), &values->year) || values->year < field->least ||
            values->year > field->most)
            reject(parser, YEAR, EVD_ERROR_MALFORMED_YEAR);
        return;
    }
    if (strcmp(field->key, "pmid") == 0) parser->cells[column].text = evd_given_whole(trimmed(parser, column));
    struct evd_text text = parse_text(parser, column, field->max);
    if (column < EVD_STUDY_IDENTIFIERS && (parser->cells[column].lost_digits || is_scientific(text)))
        reject(parser, column, EVD_ERROR_LOST_DIGITS);
    memcpy((uint8_t *)values + field->offset, &text, sizeof text);
}

static void parse_decision(struct parser *parser) {
    struct evd_external_decision *decision = EVD_NEW(parser->arena, struct evd_external_decision);
    struct evd_text word = trimmed(parser, DECISION);
    decision->stage = parse_id(parser, STAGE_ID);
    decision->reviewer = parse_id(parser, REVIEWER_ID);
    if (spells(word, "include") || spells(word, "included"))
        decision->verdict = evd_name_of(EVD_VERDICT_INCLUDE);
    else if (spells(word, "exclude") || spells(word, "excluded"))
        decision->verdict = evd_name_of(EVD_VERDICT_EXCLUDE);
    else if (!clears(parser, DECISION))
        reject(parser, DECISION, EVD_ERROR_NOT_A_DECISION);
    if (trimmed(parser, REASON).size_bytes > 0 && !clears(parser, REASON))
        decision->reason = parse_text(parser, REASON, EVD_LIMIT_NAME_BYTES);
    parser->row->patch->decisions.items = decision;
    parser->row->patch->decisions.count = 1;
}

static void parse_row(struct parser *parser) {
    struct evd_study_patch *patch = parser->row->patch;
    /* Planning checks free text, where a study may hold such a value already. */
    for (size_t column = 0; column < COLUMNS; column++)
        if ((column < EVD_STUDY_IDENTIFIERS || column == YEAR || column >= STUDY_ID) &&
            strcmp(column_name(column), "customId") != 0 && evd_spreadsheet_is_error(parser->cells[column].text))
            reject(parser, column, EVD_ERROR_SPREADSHEET_ERROR);
    parser->row->study = parse_id(parser, STUDY_ID);
    for (size_t column = 0; column < EVD_STUDY_FIELDS; column++) {
        if (trimmed(parser, column).size_bytes == 0) continue;
        patch->fields |= 1U << column;
        if (!clears(parser, column)) parse_field(parser, column);
    }
    unsigned malformed = evd_study_row_normalise(patch->values, parser->arena);
    for (size_t column = 0; column < EVD_STUDY_IDENTIFIERS; column++)
        if (malformed & 1U << column) reject(parser, column, EVD_ERROR_MALFORMED_IDENTIFIER);
    if (trimmed(parser, DECISION).size_bytes > 0) parse_decision(parser);
}

void evd_bulk_file_report_struck(struct evd_call *call, struct evd_bulk_file *file, const struct evd_table_row *row,
                                 size_t column) {
    const struct evd_cell_formatting formatting = row->cells[column].formatting;
    if (formatting.had_struck_part)
        evd_bulk_report_omission(&file->report, "Struck-out parts of cells left out", row->number, call->arena);
    if (formatting.is_struck)
        evd_bulk_report_omission(&file->report, "Cells that are struck out, but were read like the others", row->number,
                                 call->arena);
}

static bool read_row(struct evd_call *call, const struct evd_table_row *source, struct evd_bulk_row *row) {
    struct evd_bulk_file *file = call->parts.state;
    struct parser parser = {.arena = &call->parts.arenas[EVD_BULK_CHUNK_ARENA], .row = row};
    for (size_t column = 0; column < COLUMNS; column++) {
        parser.cells[column] = file->columns[column] == 0 ? ((struct evd_table_cell){.text = EVD_TEXT("")})
                                                          : source->cells[file->columns[column] - 1];
        file->staged_bytes += parser.cells[column].text.size_bytes;
        if (file->columns[column] > 0) evd_bulk_file_report_struck(call, file, source, file->columns[column] - 1);
    }
    parse_row(&parser);
    return true;
}

const struct evd_bulk_layout evd_bulk_layout_fields = {
    .writer = EVD_WRITER_BULK_UPDATE,
    .needs = "A bulk update needs a column “studyId” and a column to change, such as title or decision.",
    .is_known = is_known,
    .read_header = read_header,
    .read_row = read_row,
};

static void add_row(struct evd_call *call, struct evd_bulk_file *file, const struct evd_table_row *source) {
    struct evd_arena *arena = &call->parts.arenas[EVD_BULK_CHUNK_ARENA];
    struct evd_bulk_row row = {.row = source->number, .patch = EVD_NEW(arena, struct evd_study_patch)};
    row.patch->values = EVD_NEW(arena, struct evd_study_row);
    if (source->too_many_cells) row.problem = evd_bulk_problem_new(arena, EVD_ERROR_TOO_MANY_CELLS, NULL);
    if (!file->layout->read_row(call, source, &row)) return;
    file->chunk.rows.items[file->chunk.rows.count++] = row;
    file->row_count++;
}

void evd_bulk_file_advance(struct evd_call *call, struct evd_bulk_file *file) {
    struct evd_arena *arena = &call->parts.arenas[EVD_BULK_CHUNK_ARENA];
    size_t end_bytes = file->staged_bytes + EVD_LIMIT_IMPORT_BATCH_BYTES;
    if (file->chunk_count++ == 0) open_file(call, file);
    evd_arena_reset(arena);
    file->chunk =
        (struct evd_bulk_chunk){.rows.items = EVD_NEW_ARRAY(arena, struct evd_bulk_row, EVD_LIMIT_IMPORT_BATCH)};
    for (size_t i = 0; i < EVD_LIMIT_IMPORT_BATCH && file->refusal.code == EVD_OK && !file->is_at_end &&
                       file->staged_bytes < end_bytes;
         i++) {
        struct evd_table_row row;
        struct evd_table_refusal refusal;
        enum evd_table_next next = file->layout->next != NULL ? file->layout->next(file, &row, &refusal)
                                                              : evd_table_next(file->table, &row, &refusal);
        file->is_at_end = next == EVD_TABLE_END;
        if (next == EVD_TABLE_REFUSED) refuse_file(call, file, refusal);
        if (next == EVD_TABLE_ROW && row.skipped == NULL) add_row(call, file, &row);
    }
    if (file->row_count > EVD_LIMIT_IMPORT_ROWS)
        file->refusal = evd_size_exceeded(call->arena, EVD_LIMIT_IMPORT_ROWS, "rows; split the file");
    if (file->staged_bytes > EVD_LIMIT_IMPORT_KEPT_BYTES)
        file->refusal =
            evd_size_exceeded(call->arena, EVD_LIMIT_IMPORT_KEPT_BYTES, "bytes of cell text; split the file");
    evd_call_evict_body(call);
}
