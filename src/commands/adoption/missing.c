/*
 * LoadExternalData with importMissing: an import of only those rows whose study is new.
 *
 * The other rows are about studies that a search or an earlier row has brought, so PRISMA must not count them again.
 */
#include "commands/adoption/source.h"
#include "commands/import/staging.h"
#include "evidenced/domain/references/study_fields.h"
#include "evidenced/records/keys.h"
#include "evidenced/workflow/operation_view.h"

const struct evd_parameter evd_parameter_add_similar = {.name = "addSimilar", .kind = EVD_PARAMETER_FLAG};

/* The import's reader does not return the other tool's ids, so a table is read a second time beside it. */
static void open_table(struct evd_call *call, struct evd_load *load) {
    struct evd_table_options options = evd_file_options(call);
    struct evd_table_refusal refusal; /* the import's reader reports what matters */
    options.is_known = evd_load_is_known;
    options.context = call;
    if (!evd_table_open(call->body, &options, &call->parts.arenas[EVD_LOAD_FINDER_ARENA], &load->file.table, &refusal))
        return;
    evd_load_assign_columns(load);
    load->references.options.sheet = evd_table_header(load->file.table)->sheet;
    (void)evd_load_open_references(load, false, &refusal);
    load->references.reader = NULL; /* validation opens its own, with the same options */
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

static void filter_row(struct evd_call *call, struct evd_load *load, struct evd_import_row *row) {
    if (evd_picks_skip(load->picks, row->place)) {
        skip_row(load, row, EVD_TEXT("It is left out on request."));
        return;
    }
    const struct evd_table_cell *cells = cells_of(load, row->place);
    struct evd_study study = evd_load_row_study(load, *row->given, cells, &call->parts.arenas[EVD_LOAD_FINDER_ARENA]);
    struct evd_found found = {.is_certain = true, .count = 1};
    const struct evd_pick *pick = evd_picks_find(load->picks, row->place);
    if (!has_study_id(load, cells)) found = evd_load_find_study(load, &study, pick, evd_call_arena(call));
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
    for (size_t i = 0; i < batch->rows.count; i++) {
        struct evd_import_row *row = &batch->rows.items[i];
        if (row->given != NULL) filter_row(call, load, row);
        if (row->result.value == EVD_ROW_REFUSED && call->options.skip_refused && !call->options.dry_run)
            skip_row(load, row, row->message);
    }
}

struct evd_outcome evd_load_missing_refuse(struct evd_call *call) {
    struct evd_load *load = call->parts.state;
    struct evd_import_file *file = &load->references;
    struct evd_staging *staging = call->state;
    if (file->refusal.code != EVD_OK) return file->refusal;
    file->reads_unnamed = true; /* its author and year, or another tool's id, may find its study */
    if (file->reader == NULL) open_table(call, load);
    if (!file->is_valid || load->file.next_read == call->parts.committed) { /* a retried part keeps its batch */
        if (file->is_valid)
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

/* The file's digest is not recorded: this is no search that a later import of the whole file would repeat. */
static void begin_import(struct evd_call *call, const struct evd_import_file *file) {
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
        .report = evd_import_file_report(call, file)};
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
    if (!file->has_row) begin_import(call, file);
}
