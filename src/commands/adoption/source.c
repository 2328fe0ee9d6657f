#include "commands/adoption/source.h"

#include "evidenced/base/buffer.h"
#include "evidenced/domain/forms/cell.h"

bool evd_load_is_known(const void *context, struct evd_text name) {
    const struct evd_call *call = context;
    const struct evd_load *load = call->parts.state;
    const struct evd_reference_options *options = &load->references.options;
    for (size_t i = 0; i < options->mapping_count; i++)
        if (evd_text_equal_ignoring_case(evd_text_trim(options->mappings[i].column), name)) return true;
    return evd_cell_is(name, "title;doi;pmid;customId;SystematicSearchId;ScreeningStatus;CohortId") ||
           evd_load_column_of(call, load->form, name).target != EVD_LOAD_IGNORE;
}

static bool identifies_study(const struct evd_load *load, struct evd_text name) {
    if (load->references.reader == NULL) return false;
    struct evd_reference_summary summary = evd_references_summary(load->references.reader);
    for (size_t i = 0; i < summary.column_count; i++)
        if (summary.columns[i].field.size_bytes > 0 && evd_text_equal(summary.columns[i].column, name) &&
            !evd_cell_is(summary.columns[i].field, "publicationTypes;language;headings;concern"))
            return true;
    return false;
}

/* Lists what the file has, so that the user can map one of its columns. */
static struct evd_table_refusal nothing_found(const struct evd_load *load, enum evd_error_code code,
                                              const char *cause) {
    enum { LIST_BYTES = 1200, NAME_BYTES = 60 };
    bool is_table = load->file.table != NULL;
    struct evd_reference_summary tags = {.column_count = 0};
    struct evd_buffer out;
    if (!is_table) tags = evd_references_summary(load->references.reader);
    size_t count = is_table ? load->columns.count : tags.column_count, at = 0;
    evd_buffer_init(&out, load->call->arena, 0);
    evd_buffer_print(&out,
                     "%s Map one, as in column=Verdict=decision, or give decision=include or decision=exclude for the "
                     "whole file. The file has the %s",
                     cause, is_table ? "columns" : "tags");
    for (; at < count && out.size_bytes < LIST_BYTES; at++) {
        struct evd_text name = is_table ? load->columns.items[at].name : tags.columns[at].column;
        evd_buffer_print(&out, "%s " EVD_TEXT_FMT, at == 0 ? ":" : ",", EVD_TEXT_ARG(evd_text_cut(name, NAME_BYTES)));
    }
    evd_buffer_print(&out, at < count ? " and more." : ".");
    return (struct evd_table_refusal){.code = code, .message = evd_buffer_text(&out)};
}

void evd_load_assign_columns(struct evd_load *load) {
    struct evd_call *call = load->call;
    const struct evd_table_header *header = evd_table_header(load->file.table);
    load->columns = (struct evd_load_columns){
        .items = EVD_NEW_ARRAY(call->arena, struct evd_load_column, header->count), .count = header->count};
    for (size_t i = 0; i < header->count; i++)
        load->columns.items[i] = evd_load_column_of(call, load->form, header->names[i]);
    evd_load_columns_prefer_asreview(call, load->columns);
    evd_load_columns_read_syrf(call, &load->columns);
}

struct evd_table *evd_load_open_table_again(const struct evd_load *load) {
    struct evd_call *call = load->call;
    struct evd_table_options options = evd_file_options(call);
    struct evd_table_refusal refusal; /* the first reader reports it */
    struct evd_table *table = NULL;
    options.is_known = evd_load_is_known;
    options.context = call;
    return evd_table_open(evd_call_file(call), &options, &call->parts.arenas[EVD_LOAD_FINDER_ARENA], &table, &refusal)
               ? table
               : NULL;
}

enum evd_decimal_mark evd_load_decimal_mark(struct evd_load *load) {
    struct evd_table *table = load->has_mark || load->file.table == NULL ? NULL : evd_load_open_table_again(load);
    struct evd_table_row row;
    struct evd_table_refusal refusal;
    load->has_mark = true;
    while (table != NULL && evd_table_next(table, &row, &refusal) == EVD_TABLE_ROW)
        for (size_t i = 0; i < load->columns.count; i++) {
            const struct evd_load_column *column = &load->columns.items[i];
            if (column->target == EVD_LOAD_QUESTION && !row.cells[i].is_number &&
                evd_definition_question(load->form, column->question)->kind.value == EVD_QUESTION_DECIMAL)
                load->mark |= evd_decimal_mark_shown(evd_text_trim(row.cells[i].text));
        }
    return load->mark;
}

static bool is_table(const struct evd_references *reader) {
    return reader == NULL || evd_cell_is(evd_text_from(evd_references_summary(reader).format), "csv;tsv;xlsx");
}

/* The last column holds the record's notes, and is no tag. */
static void want_tags(struct evd_reference_options *options, struct evd_load_columns columns, struct evd_arena *arena) {
    struct evd_text *tags = EVD_NEW_ARRAY(arena, struct evd_text, columns.count - 1);
    for (size_t i = 0; i + 1 < columns.count; i++)
        tags[i] = columns.items[i].name;
    options->labels = tags;
    options->label_count = columns.count - 1;
}

struct evd_references *evd_load_open_tags_again(const struct evd_load *load, struct evd_load_columns columns) {
    struct evd_arena *arenas = load->call->parts.arenas;
    struct evd_reference_options options = load->references.options;
    struct evd_table_refusal refusal; /* the first reader reports it */
    struct evd_references *reader = NULL;
    want_tags(&options, columns, load->call->arena);
    const bool is_open = evd_references_open(evd_call_file(load->call), &options, &arenas[EVD_LOAD_FINDER_ARENA],
                                             &arenas[EVD_BULK_ROW_ARENA], &reader, &refusal);
    return is_open && !is_table(reader) ? reader : NULL;
}

struct evd_text evd_load_tag_of(const struct evd_reference_row *record, struct evd_text tag) {
    for (size_t i = record->label_count; i-- > 0;)
        if (evd_text_equal(record->labels[i].name, tag)) return record->labels[i].value;
    return EVD_TEXT("");
}

static bool open_references(struct evd_load *load, struct evd_table_refusal *refusal) {
    struct evd_arena *arenas = load->call->parts.arenas;
    return evd_references_open(evd_call_file(load->call), &load->references.options, &arenas[EVD_BULK_READER_ARENA],
                               &arenas[EVD_BULK_ROW_ARENA], &load->references.reader, refusal);
}

bool evd_load_open_references(struct evd_load *load, bool ignores_all, struct evd_table_refusal *refusal) {
    struct evd_reference_options *options = &load->references.options;
    if (!open_references(load, refusal)) return false;
    if (!is_table(load->references.reader)) {
        load->file.table = NULL;
        return true;
    }
    struct evd_reference_summary summary = evd_references_summary(load->references.reader);
    struct evd_column_mapping *mappings =
        EVD_NEW_ARRAY(load->call->arena, struct evd_column_mapping, options->mapping_count + summary.column_count);
    size_t count = 0;
    for (; count < options->mapping_count; count++)
        mappings[count] = options->mappings[count];
    for (size_t i = 0; i < summary.column_count; i++) {
        struct evd_text name = summary.columns[i].column;
        struct evd_load_column column = evd_load_column_of(load->call, load->form, name);
        bool is_read = column.target != EVD_LOAD_IGNORE || evd_load_column_label(load->call, &column) != NULL;
        if (evd_cell_is(summary.columns[i].field, "title")) return true;
        if (summary.columns[i].field.size_bytes == 0 && name.size_bytes > 0 && (ignores_all || is_read))
            mappings[count++] = (struct evd_column_mapping){.column = evd_text_copy(load->call->arena, name),
                                                            .field = EVD_TEXT("ignore")};
    }
    options->mappings = mappings;
    options->mapping_count = count;
    return open_references(load, refusal);
}

/* Can rows name their studies although the reference reader refuses the table for this reason? */
static bool has_other_key(const struct evd_load *load, enum evd_error_code reason) {
    for (size_t i = 0; i < load->columns.count; i++)
        if (load->columns.items[i].target == EVD_LOAD_STUDY_ID ||
            (reason == EVD_ERROR_NO_KNOWN_COLUMN && evd_load_column_label(load->call, &load->columns.items[i]) != NULL))
            return true;
    return false;
}

void evd_load_read_header(struct evd_call *call, struct evd_bulk_file *file) {
    struct evd_load *load = call->parts.state;
    const struct evd_table_header *header = evd_table_header(file->table);
    struct evd_table_refusal refusal;
    evd_load_assign_columns(load);
    evd_load_columns_use_notes(call, load->columns);
    file->refusal = evd_load_columns_check(call, load->form, load->columns);
    if (file->refusal.code == EVD_OK && !evd_load_columns_have_data(call, load->columns)) {
        refusal = nothing_found(load, EVD_ERROR_NO_KNOWN_COLUMN, "No column holds decisions, answers or ids.");
        file->refusal = evd_file_refusal(call, &refusal);
    }
    if (file->refusal.code != EVD_OK) return;
    load->references.options.delimiter = header->delimiter;
    load->references.options.sheet = header->sheet;
    if (!evd_load_open_references(load, true, &refusal) && !has_other_key(load, refusal.code))
        file->refusal = evd_file_refusal(call, &refusal);
    struct evd_texts *ignored = &file->report.ignored_columns;
    ignored->items = EVD_NEW_ARRAY(call->arena, struct evd_text, header->count);
    for (size_t i = 0; i < header->count; i++)
        if (load->columns.items[i].target == EVD_LOAD_IGNORE && header->names[i].size_bytes > 0 &&
            !identifies_study(load, header->names[i]) && evd_load_column_label(call, &load->columns.items[i]) == NULL)
            ignored->items[ignored->count++] = header->names[i];
}

static bool file_contains(const struct evd_call *call, const char *word) {
    const struct evd_text file = evd_call_file(call);
    return file.size_bytes > 0 && memmem(file.bytes, file.size_bytes, word, strlen(word)) != NULL;
}

/* A line of an abstract can pass for a header, so the import's reader decides the format. */
void evd_load_reopen(struct evd_call *call, struct evd_bulk_file *file) {
    struct evd_load *load = call->parts.state;
    struct evd_import_file *references = &load->references;
    struct evd_arena *arenas = call->parts.arenas;
    struct evd_table_refusal refusal;
    const bool may_be_table = file->table == NULL || is_table(references->reader);
    if ((may_be_table || load->results.given.recipes != NULL) && evd_load_results_open(load)) return;
    load->has_other_notes = file_contains(call, "RAYYAN-INCLUSION") || file_contains(call, "ASReview_");
    if (file->refusal.code == EVD_OK && is_table(references->reader)) {
        file->refusal = evd_load_codes_read(load);
        return;
    }
    load->columns = evd_load_columns_of_tags(call);
    want_tags(&references->options, load->columns, call->arena);
    file->table = NULL;
    file->report.ignored_columns.count = 0;
    evd_arena_reset(&arenas[EVD_BULK_READER_ARENA]);
    if (!open_references(load, &refusal)) {
        if (file->refusal.code == EVD_OK) file->refusal = evd_file_refusal(call, &refusal);
    } else if (!is_table(references->reader)) {
        evd_load_columns_use_notes(call, load->columns);
        file->refusal = evd_load_columns_check(call, load->form, load->columns);
        if (file->refusal.code == EVD_OK) file->refusal = evd_load_codes_read(load);
    }
}

static enum evd_table_next next_record(struct evd_load *load, struct evd_table_row *row,
                                       struct evd_table_refusal *refusal) {
    struct evd_reference_row *record = &load->references.row;
    size_t tags = load->columns.count - 1;
    enum evd_references_next next = evd_references_next(load->references.reader, record, refusal);
    if (next != EVD_REFERENCES_ROW) return next == EVD_REFERENCES_END ? EVD_TABLE_END : EVD_TABLE_REFUSED;
    for (size_t at = 0; at < tags; at++) {
        load->cells[at].text = evd_load_tag_of(record, load->columns.items[at].name);
        load->has_tag[at] |= load->cells[at].text.size_bytes > 0;
    }
    load->cells[tags].text = record->notes;
    *row = (struct evd_table_row){.number = record->number, .cells = load->cells, .count = tags + 1};
    return EVD_TABLE_ROW;
}

/* A table of nothing but studies and their External ID is meant to load only those. */
static bool is_id_table(const struct evd_load *load) {
    bool has_ids = false;
    for (size_t i = 0; i < load->columns.count; i++) {
        const struct evd_load_column *column = &load->columns.items[i];
        has_ids |= evd_cell_is(column->name, "externalId;external id;external_id");
        if (column->target == EVD_LOAD_DECISION || column->target == EVD_LOAD_NOTES) return false;
    }
    return has_ids && load->file.report.ignored_columns.count == 0;
}

/* What the rows hold is known only at the end of the file. The message is empty if the file can be loaded. */
static struct evd_table_refusal check_content(const struct evd_load *load) {
    struct evd_table_refusal refusal = {.code = EVD_ERROR_UNUSABLE_COLUMN};
    for (size_t at = 0; at + 1 < load->columns.count && load->file.table == NULL; at++) {
        if (load->has_tag[at]) continue;
        refusal.name = load->columns.items[at].name;
        refusal.message = EVD_TEXT("No record has this mapped tag or note.");
        return refusal;
    }
    if (load->covidence_rows > 0 && load->first_row_without > 0) {
        refusal.row = load->first_row_without;
        refusal.message =
            evd_text_print(load->call->arena,
                           "Records with the note \"Exclusion reason:\": %lld. The one at row or line %lld "
                           "has none. If all are excluded, give decision=exclude; otherwise split the file.",
                           (long long)load->covidence_rows, (long long)refusal.row);
        return refusal;
    }
    bool uses_notes = evd_load_column_find(load->columns, EVD_LOAD_NOTES, evd_uuid_nil()) < load->columns.count;
    bool needs_work = !evd_uuid_is_nil(load->rules->settings->profile) && !is_id_table(load);
    if (load->has_work || !(needs_work || (uses_notes && load->file.row_count == 0))) return refusal;
    return nothing_found(load, refusal.code,
                         uses_notes
                             ? "The notes hold no decisions from Rayyan, ASReview or Covidence, and no column does."
                             : "No column holds a decision.");
}

enum evd_table_next evd_load_next(struct evd_bulk_file *file, struct evd_table_row *row,
                                  struct evd_table_refusal *refusal) {
    struct evd_load *load = (struct evd_load *)file;
    struct evd_load_results *results = &load->results;
    if (results->count > 0) {
        if (results->next == results->count) return EVD_TABLE_END;
        *row = (struct evd_table_row){.number = results->items[results->next++].row};
        return EVD_TABLE_ROW;
    }
    enum evd_table_next next =
        file->table != NULL ? evd_table_next(file->table, row, refusal) : next_record(load, row, refusal);
    if (next != EVD_TABLE_END) return next;
    *refusal = check_content(load);
    if (refusal->message.size_bytes > 0) return EVD_TABLE_REFUSED;
    size_t notes = evd_load_column_find(load->columns, EVD_LOAD_NOTES, evd_uuid_nil());
    struct evd_texts *ignored = &file->report.ignored_columns;
    if (file->table != NULL && notes < load->columns.count && !load->has_noted_votes)
        ignored->items[ignored->count++] = load->columns.items[notes].name;
    return next;
}
