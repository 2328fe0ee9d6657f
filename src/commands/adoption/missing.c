/*
 * LoadExternalData with importMissing: an import of only those rows whose study is new.
 *
 * The other rows are about studies that a search or an earlier row has brought, so PRISMA must not count them again.
 */
#include "commands/adoption/source.h"
#include "commands/import/staging.h"
#include "evidenced/domain/forms/cell.h"
#include "evidenced/domain/references/study_fields.h"
#include "evidenced/records/keys.h"
#include "evidenced/synthesis/domain/imported/review.h"
#include "evidenced/workflow/operation_view.h"

enum { COLUMN_BYTES = 80 };

const struct evd_parameter evd_parameter_add_similar = {.name = "addSimilar", .kind = EVD_PARAMETER_FLAG};

/* The import's reader does not return the other tool's ids, so a table is read a second time beside it. */
static void open_table(struct evd_load *load) {
    struct evd_table_refusal refusal; /* the import's reader reports what matters */
    load->file.table = evd_load_open_table_again(load);
    if (load->file.table == NULL) return;
    evd_load_assign_columns(load);
    load->references.options.sheet = evd_table_header(load->file.table)->sheet;
    (void)evd_load_open_references(load, false, &refusal);
}

static bool has_titles_or_identifiers(const struct evd_load *load) {
    if (load->references.reader == NULL) return false;
    const struct evd_reference_summary summary = evd_references_summary(load->references.reader);
    for (size_t i = 0; i < summary.column_count; i++)
        if (evd_cell_is(summary.columns[i].field, "title;doi;pmid;customId;openAlexId")) return true;
    return !evd_cell_is(evd_text_from(summary.format), "csv;tsv;xlsx");
}

/* A table of results may name its studies only as "Lund 2020", which the reader of references does not take. */
static void open_file(struct evd_load *load) {
    open_table(load);
    bool has_ids = evd_load_column_find(load->columns, EVD_LOAD_STUDY_ID, evd_uuid_nil()) < load->columns.count;
    const bool is_results = evd_load_results_open(load);
    load->references.refusal = is_results ? load->file.refusal : evd_load_codes_read(load);
    if (load->columns.lack_citations)
        load->references.refusal = evd_file_refusal(
            load->call, &(struct evd_table_refusal){.code = EVD_ERROR_NO_KNOWN_COLUMN,
                                                    .message = EVD_TEXT(EVD_LOAD_SYRF_WITHOUT_CITATIONS)});
    if (!is_results && load->file.table != NULL && load->form != NULL && !has_ids && !has_titles_or_identifiers(load))
        (void)evd_load_results_open_names(load);
    load->references.reader = NULL; /* validation opens its own, with the same options */
    load->references.row_count = (int64_t)load->results.count;
}

static const struct evd_table_cell *cells_of(struct evd_load *load, int64_t number) {
    struct evd_table_refusal refusal;
    while (load->file.table != NULL && load->row.number < number)
        if (evd_table_next(load->file.table, &load->row, &refusal) != EVD_TABLE_ROW) load->file.table = NULL;
    return load->row.number == number ? load->row.cells : NULL;
}

static bool has_study_id(const struct evd_load *load, const struct evd_table_cell *cells) {
    size_t at = evd_load_column_find(load->columns, EVD_LOAD_STUDY_ID, evd_uuid_nil());
    return cells != NULL && at < load->columns.count && !evd_text_is_blank(cells[at].text);
}

static void skip_row(struct evd_load *load, struct evd_import_row *row, struct evd_text message) {
    *row = (struct evd_import_row){
        .place = row->place, .title = row->title, .result = evd_name_of(EVD_ROW_EMPTY), .message = message};
    load->references.row_count--;
}

static void refuse_row(struct evd_import_row *row, enum evd_error_code code, struct evd_text message) {
    *row = (struct evd_import_row){.place = row->place,
                                   .title = row->title,
                                   .result = evd_name_of(EVD_ROW_REFUSED),
                                   .code = evd_text_from(evd_error_code_name(code)),
                                   .message = message};
}

static void add_row(struct evd_call *call, struct evd_load *load, struct evd_import_row *row, struct evd_study *study) {
    study->base.id = evd_made_id("missingRow", call->ids.project, call->made, (uint64_t)row->place);
    evd_finder_add_row(&load->studies.finder, study, evd_call_arena(call));
    if (row->labels.count > 0) return; /* from our own export */
    (void)evd_finder_read_name(study, evd_call_arena(call));
    row->given->authors = study->authors;
    row->given->year = study->year;
    row->labels.items = study->labels.items;
    row->labels.count = study->labels.count;
}

/* `loaded` is NULL unless the row is from a table of results. */
static void filter_row(struct evd_call *call, struct evd_load *load, struct evd_import_row *row,
                       const struct evd_loaded_study *loaded) {
    if (evd_picks_skip(load->picks, row->place)) {
        skip_row(load, row, EVD_TEXT("It is left out on request."));
        return;
    }
    struct evd_arena *arena = &call->parts.arenas[EVD_LOAD_FINDER_ARENA];
    const struct evd_table_cell *cells = loaded == NULL ? cells_of(load, row->place) : NULL;
    struct evd_study study =
        loaded == NULL ? evd_load_row_study(load, *row->given, cells, arena) : evd_loaded_study_cited(loaded, arena);
    evd_uuid id;
    bool has_id = loaded == NULL ? has_study_id(load, cells) : evd_uuid_parse(loaded->study->label, &id);
    struct evd_found found = {.is_certain = true, .count = 1};
    const struct evd_pick *pick = evd_picks_find(load->picks, row->place);
    if (!has_id) found = evd_load_find_study(load, &study, pick, evd_call_arena(call));
    bool adds_similar =
        pick != NULL ? evd_uuid_is_nil(pick->study) : evd_call_argument(call, &evd_parameter_add_similar).number != 0;
    bool is_new = found.count == 0 ? pick == NULL || adds_similar : found.is_only_similar && adds_similar;
    if (found.is_certain)
        skip_row(load, row, EVD_TEXT("Its study is in the project or in an earlier row."));
    else if (!is_new)
        refuse_row(row, EVD_ERROR_AMBIGUOUS_MATCH,
                   EVD_TEXT("Its study may be in the project or in an earlier row, so it is not added. A dry run of "
                            "the load lists the candidates to pick from."));
    else if (!(evd_study_row_fields(row->given) & (EVD_FIELDS_TITLE | EVD_FIELDS_IDENTIFIERS)))
        refuse_row(row, EVD_ERROR_NEITHER_TITLE_NOR_IDENTIFIER,
                   EVD_TEXT("It has no title or identifier, so it is not added."));
    else
        add_row(call, load, row, &study);
}

/* PRISMA counts the rows that skipRefused leaves out. These are no search results: they return with the corrected file.
 */
static void filter_batch(struct evd_call *call, struct evd_load *load) {
    const struct evd_import_batch *batch = &load->references.batch;
    const size_t first = load->results.count > 0 ? load->results.next - batch->rows.count : 0;
    for (size_t i = 0; i < batch->rows.count; i++) {
        struct evd_import_row *row = &batch->rows.items[i];
        if (row->given != NULL)
            filter_row(call, load, row, load->results.count > 0 ? &load->results.items[first + i] : NULL);
        if (row->result.value == EVD_ROW_REFUSED && call->options.skip_refused && !call->options.dry_run)
            skip_row(load, row, row->message);
    }
}

/* A study without a title gets its name as one. */
static void read_named_batch(struct evd_call *call, struct evd_load *load) {
    enum { ROW_BYTES = 1024, TITLE_BYTES = 200 };
    struct evd_import_file *file = &load->references;
    struct evd_load_results *results = &load->results;
    struct evd_arena *arena = &call->parts.arenas[EVD_BULK_CHUNK_ARENA];
    evd_arena_reset(arena);
    file->batch =
        (struct evd_import_batch){.operation = call->made, .number = file->is_valid ? file->batch.number + 1 : 0};
    file->batch.rows.items = EVD_NEW_ARRAY(arena, struct evd_import_row, EVD_LIMIT_IMPORT_BATCH_BYTES / ROW_BYTES);
    for (size_t bytes = 0; results->next < results->count && bytes + ROW_BYTES <= EVD_LIMIT_IMPORT_BATCH_BYTES;) {
        const struct evd_loaded_study *loaded = &results->items[results->next++];
        struct evd_study_row *given = EVD_NEW(arena, struct evd_study_row);
        if (loaded->study->reference_count > 0) *given = loaded->study->references[0];
        if (given->title.size_bytes == 0) given->title = loaded->study->label;
        bytes += ROW_BYTES + given->title.size_bytes + given->authors.size_bytes + given->abstract.size_bytes;
        file->batch.rows.items[file->batch.rows.count++] = (struct evd_import_row){
            .place = loaded->row, .title = evd_text_cut(given->title, TITLE_BYTES), .given = given};
    }
    file->is_valid = true;
    file->has_row = results->next < results->count;
}

struct evd_outcome evd_load_missing_refuse(struct evd_call *call) {
    struct evd_load *load = call->parts.state;
    struct evd_import_file *file = &load->references;
    struct evd_staging *staging = call->state;
    if (file->refusal.code != EVD_OK) return file->refusal;
    file->reads_unnamed = true; /* its author and year, or another tool's id, may find its study */
    if (file->reader == NULL && load->results.count == 0) open_file(load);
    if (file->refusal.code != EVD_OK) return file->refusal;
    if (!file->is_valid || load->file.next_read == call->parts.committed) { /* a retried part keeps its batch */
        if (load->results.count > 0)
            read_named_batch(call, load);
        else if (file->is_valid)
            evd_import_file_advance(call, file);
        else
            evd_import_file_validate(call, file);
        filter_batch(call, load);
    }
    load->file.next_read = UINT64_MAX;
    evd_call_evict_body(call);
    if (!file->is_valid || file->refusal.code != EVD_OK) return file->refusal;
    /* The batches depend on the project's studies, so an upload cannot be resumed after more have arrived. */
    staging->size_bytes = (int64_t)file->staged_bytes + load->studies.count;
    return evd_staging_refuse(call, staging, file->batch.number);
}

static struct evd_import_report *report_of(struct evd_call *call, const struct evd_load *load) {
    if (load->results.count == 0) return evd_import_file_report(call, &load->references);
    const struct evd_imported_review *review = load->results.items->review;
    struct evd_import_report *report = EVD_NEW(evd_call_arena(call), struct evd_import_report);
    const struct evd_imported_table *table = review->tables;
    report->format = review->format;
    report->encoding = review->encoding;
    if (review->table_count == 0) return report;
    report->columns.items = EVD_NEW_ARRAY(evd_call_arena(call), struct evd_import_column, table->column_count);
    for (; report->columns.count < table->column_count; report->columns.count++)
        report->columns.items[report->columns.count].column =
            evd_text_cut(table->columns[report->columns.count].heading, COLUMN_BYTES);
    return report;
}

/* The file's digest is not recorded: this is no search that a later import of the whole file would repeat. */
static void begin_import(struct evd_call *call, const struct evd_load *load) {
    const struct evd_import_file *file = &load->references;
    struct evd_operation import = {
        .base.id = call->made,
        .kind = evd_name_of(EVD_OPERATION_IMPORT),
        .status = evd_name_of(EVD_OPERATION_RUNNING),
        .phase =
            evd_name_of(call->options.skip_refused && !call->options.dry_run ? EVD_PHASE_APPLYING : EVD_PHASE_JUDGING),
        .requested_by = call->caller,
        .command_id = call->command_id,
        .requested_at = call->now_ms,
        .generation = 1,
        .batch_count = file->batch.number + 1,
        .row_count = file->row_count,
        .dry_run = call->options.dry_run,
        .skip_refused = call->options.skip_refused,
        .source = call->options.source,
        .report = report_of(call, load)};
    struct evd_open_operation open = {.base.id = call->made, .operation = call->made, .project = call->ids.project};
    EVD_INSERT_RECORD(call, operation, &import);
    EVD_INSERT_RECORD(call, open_operation, &open);
    evd_receipt_of_operation(call, &import);
}

void evd_load_missing_derive(struct evd_call *call) {
    struct evd_load *load = call->parts.state;
    struct evd_import_file *file = &load->references;
    if (!file->is_valid) {
        evd_call_continue(call);
        return;
    }
    evd_staging_write(call, call->state, &evd_type_import_batch, &file->batch.base, file->batch.number, !file->has_row);
    load->file.next_read = call->parts.committed + 1;
    if (!file->has_row) begin_import(call, load);
}
