#include "commands/adoption/source.h"

#include "evidenced/domain/cell.h"

bool evd_load_is_known(const void *context, struct evd_text name) {
    const struct evd_call *call = context;
    const struct evd_load *load = call->parts.state;
    return evd_cell_is(name, "title;doi;pmid;customId") ||
           evd_load_column_of(call, load->form, name).target != EVD_LOAD_IGNORE;
}

static bool identifies_study(const struct evd_load *load, struct evd_text name) {
    if (load->references.reader == NULL) return false;
    struct evd_reference_summary summary = evd_references_summary(load->references.reader);
    for (size_t i = 0; i < summary.column_count; i++)
        if (summary.columns[i].field.size_bytes > 0 && evd_text_equal(summary.columns[i].column, name)) return true;
    return false;
}

void evd_load_read_header(struct evd_call *call, struct evd_bulk_file *file) {
    struct evd_load *load = call->parts.state;
    const struct evd_table_header *header = evd_table_header(file->table);
    struct evd_table_refusal refusal;
    load->columns =
        (struct evd_load_columns){EVD_NEW_ARRAY(call->arena, struct evd_load_column, header->count), header->count};
    for (size_t i = 0; i < header->count; i++)
        load->columns.items[i] = evd_load_column_of(call, load->form, header->names[i]);
    evd_load_columns_use_notes(call, load->columns);
    file->refusal = evd_load_columns_check(call, load->form, load->columns);
    if (file->refusal.code != EVD_OK) return;
    load->references.options.delimiter = header->delimiter;
    load->references.options.sheet = header->sheet;
    if (evd_load_column_find(load->columns, EVD_LOAD_STUDY_ID, evd_uuid_nil()) == header->count &&
        !evd_references_open(call->body, &load->references.options, &call->parts.arenas[EVD_BULK_READER_ARENA],
                             &call->parts.arenas[EVD_BULK_ROW_ARENA], &load->references.reader, &refusal))
        file->refusal = evd_file_refusal(call, &refusal);
    struct evd_texts *ignored = &file->report.ignored_columns;
    ignored->items = EVD_NEW_ARRAY(call->arena, struct evd_text, header->count);
    for (size_t i = 0; i < header->count; i++)
        if (load->columns.items[i].target == EVD_LOAD_IGNORE && header->names[i].size_bytes > 0 &&
            !identifies_study(load, header->names[i]))
            ignored->items[ignored->count++] = header->names[i];
}

static bool is_table(const struct evd_references *reader) {
    return reader == NULL || evd_cell_is(evd_text_from(evd_references_summary(reader).format), "csv;tsv;xlsx");
}

/* A line of an abstract can pass for a header, so the import's reader decides the format. */
void evd_load_reopen(struct evd_call *call, struct evd_bulk_file *file) {
    struct evd_load *load = call->parts.state;
    struct evd_import_file *references = &load->references;
    struct evd_arena *arenas = call->parts.arenas;
    struct evd_table_refusal refusal;
    if (file->refusal.code == EVD_OK && is_table(references->reader)) return;
    load->columns = evd_load_columns_of_tags(call);
    size_t count = load->columns.count - 1;
    struct evd_text *tags = EVD_NEW_ARRAY(call->arena, struct evd_text, count);
    for (size_t i = 0; i < count; i++)
        tags[i] = load->columns.items[i].name;
    references->options.labels = tags;
    references->options.label_count = count;
    file->table = NULL;
    file->report.ignored_columns.count = 0;
    evd_arena_reset(&arenas[EVD_BULK_READER_ARENA]);
    if (!evd_references_open(call->body, &references->options, &arenas[EVD_BULK_READER_ARENA],
                             &arenas[EVD_BULK_ROW_ARENA], &references->reader, &refusal)) {
        if (file->refusal.code == EVD_OK) file->refusal = evd_file_refusal(call, &refusal);
    } else if (!is_table(references->reader)) {
        evd_load_columns_use_notes(call, load->columns);
        file->refusal = evd_load_columns_check(call, load->form, load->columns);
    }
}

static enum evd_table_next next_record(struct evd_load *load, struct evd_table_row *row,
                                       struct evd_table_refusal *refusal) {
    struct evd_reference_row *record = &load->references.row;
    size_t tags = load->columns.count - 1;
    enum evd_references_next next = evd_references_next(load->references.reader, record, refusal);
    if (next != EVD_REFERENCES_ROW) return next == EVD_REFERENCES_END ? EVD_TABLE_END : EVD_TABLE_REFUSED;
    for (size_t at = 0; at < tags; at++) {
        load->cells[at].text = EVD_TEXT("");
        for (size_t i = 0; i < record->label_count; i++)
            if (evd_text_equal(record->labels[i].name, load->columns.items[at].name))
                load->cells[at].text = record->labels[i].value;
        load->has_tag[at] |= load->cells[at].text.size_bytes > 0;
    }
    load->cells[tags].text = record->notes;
    *row = (struct evd_table_row){.number = record->number, .cells = load->cells, .count = tags + 1};
    return EVD_TABLE_ROW;
}

/* What the tags and notes hold is known only at the end of the file. */
enum evd_table_next evd_load_next(struct evd_bulk_file *file, struct evd_table_row *row,
                                  struct evd_table_refusal *refusal) {
    struct evd_load *load = (struct evd_load *)file;
    enum evd_table_next next =
        file->table != NULL ? evd_table_next(file->table, row, refusal) : next_record(load, row, refusal);
    for (size_t at = 0; at < load->columns.count && next == EVD_TABLE_END; at++) {
        const struct evd_load_column *column = &load->columns.items[at];
        *refusal = (struct evd_table_refusal){.code = EVD_ERROR_UNUSABLE_COLUMN, .name = column->name};
        if (file->table == NULL && at + 1 < load->columns.count && !load->has_tag[at])
            refusal->message = EVD_TEXT("No record has this mapped tag or note.");
        else if (column->target == EVD_LOAD_NOTES && file->row_count == 0)
            refusal->message = EVD_TEXT("The notes hold no decisions from Rayyan or ASReview. Map the column or tag "
                                        "that has the decisions, as in column=Verdict=decision.");
        if (refusal->message.size_bytes > 0) return EVD_TABLE_REFUSED;
        struct evd_texts *ignored = &file->report.ignored_columns;
        if (file->table != NULL && column->target == EVD_LOAD_NOTES && !load->has_noted_votes)
            ignored->items[ignored->count++] = column->name;
    }
    return next;
}
