/*
 * Exports as tables: answers.csv, a row for the study and each element; series.csv, a row for each point.
 */
#include "evidenced/domain/forms/marks.h"
#include "evidenced/domain/reconciliation/checking.h"
#include "evidenced/domain/references/retraction.h"
#include "export/answers/export.h"

/* Starts the file. These names have a slash, which no question's has. */
static struct evd_sheet_writer write_fixed_names(const struct evd_export *export, struct evd_buffer *out) {
    struct evd_sheet_writer writer = evd_sheet_writer(export->sheet, out);
    evd_sheet_start(export->sheet, out);
    evd_export_study_header(&writer, export->part);
    evd_export_reviewer_header(&writer, export->part);
    evd_sheet_header(&writer, "session/versionId,session/formVersion");
    evd_sheet_header(&writer, "element/path,element/parent,element/question,element/id,element/name");
    return writer;
}

static void write_place(struct evd_sheet_writer *writer, const struct evd_export *export,
                        const struct evd_export_entry *entry, const struct evd_dataset_row *row) {
    static const struct evd_path_step none;
    struct evd_arena *arena = writer->csv.buffer->arena;
    const struct evd_path_step *last = row->depth == 0 ? &none : &row->path[row->depth - 1];
    evd_export_study_cells(writer, export->part, entry->study);
    evd_export_reviewer_cells(writer, export->part, entry->version->author, entry->author);
    evd_sheet_id(writer, entry->version->base.id);
    evd_sheet_integer(writer, entry->version->form_version_seq);
    evd_sheet_text(writer, evd_dataset_path_text(row->path, row->depth, arena));
    evd_sheet_text(writer, evd_dataset_path_text(row->path, row->depth == 0 ? 0 : row->depth - 1, arena));
    evd_sheet_text(writer, last->question);
    evd_sheet_text(writer, last->element);
    evd_sheet_text(writer, row->name);
}

static void end_header(struct evd_sheet_writer *writer, const struct evd_export *export) {
    if (export->part->is_gold) evd_sheet_header(writer, "gold/state");
    if (export->has_checks) evd_sheet_header(writer, "gold/checkedBy");
    if (export->part->has_metadata) evd_sheet_header(writer, "study/retracted");
    evd_sheet_end_row(writer);
}

static void write_checkers(struct evd_sheet_writer *writer, const struct evd_export *export,
                           const struct evd_gold_snapshot *gold) {
    struct evd_arena *arena = writer->csv.buffer->arena;
    const struct evd_uuids checkers = evd_gold_checkers(gold, export->form_items, arena);
    const struct evd_texts ids = {EVD_NEW_ARRAY(arena, struct evd_text, checkers.count), checkers.count};
    for (size_t i = 0; i < checkers.count; i++) {
        char *id = evd_arena_alloc(arena, EVD_UUID_TEXT_BYTES + 1);
        evd_uuid_format(checkers.items[i], id);
        ids.items[i] = evd_text_from(id);
    }
    evd_sheet_list(writer, ids);
}

static void end_row(struct evd_sheet_writer *writer, const struct evd_export *export,
                    const struct evd_export_entry *entry) {
    if (export->part->is_gold) evd_sheet_text(writer, evd_name_text(&evd_names_gold_state, entry->gold_state));
    if (export->has_checks) write_checkers(writer, export, entry->gold);
    if (export->part->has_metadata)
        evd_sheet_text(writer, evd_study_is_retracted(entry->study) ? EVD_TEXT("true") : EVD_TEXT("false"));
    evd_sheet_end_row(writer);
}

/* answers.csv */

/* Questions that share a label are told apart by their ids. */
static struct evd_text heading_of(const struct evd_dataset *dataset, const struct evd_dataset_question *question,
                                  struct evd_arena *arena) {
    for (size_t i = 0; i < dataset->question_count; i++)
        if (&dataset->questions[i] != question && evd_text_equal(dataset->questions[i].label, question->label))
            return evd_text_print(arena, EVD_TEXT_FMT " (" EVD_TEXT_FMT ")", EVD_TEXT_ARG(question->label),
                                  EVD_TEXT_ARG(question->id));
    return question->label;
}

static void csv_head(const struct evd_export *export, struct evd_buffer *out) {
    struct evd_sheet_writer writer = write_fixed_names(export, out);
    for (size_t i = 0; i < export->dataset.question_count; i++) {
        const struct evd_dataset_question *question = &export->dataset.questions[i];
        struct evd_text name = writer.is_readable ? heading_of(&export->dataset, question, out->arena)
                                                  : evd_dataset_column_name(question, NULL, out->arena);
        evd_sheet_text(&writer, name);
        for (size_t o = 0; evd_dataset_has_option_columns(question) && o < question->option_count; o++) {
            const struct evd_dataset_option *option = &question->options[o];
            evd_sheet_text(&writer, writer.is_readable ? evd_text_print(out->arena, EVD_TEXT_FMT ": " EVD_TEXT_FMT,
                                                                        EVD_TEXT_ARG(name), EVD_TEXT_ARG(option->label))
                                                       : evd_dataset_column_name(question, option, out->arena));
        }
    }
    evd_sheet_header(&writer, "answers/notes");
    if (export->part->is_gold) evd_sheet_header(&writer, "answers/origins");
    end_header(&writer, export);
}

static size_t csv_items(const struct evd_export_entry *entry) {
    return entry->answers.row_count;
}

static void csv_item(const struct evd_export *export, const struct evd_export_entry *entry, size_t at,
                     struct evd_buffer *out) {
    const struct evd_dataset_row *row = &entry->answers.rows[at];
    struct evd_sheet_writer writer = evd_sheet_writer(export->sheet, out);
    write_place(&writer, export, entry, row);
    evd_dataset_cells(&export->dataset, row, export->cells, out->arena);
    for (size_t i = 0, column = 0; i < export->dataset.question_count; i++) {
        const struct evd_dataset_question *question = &export->dataset.questions[i];
        bool is_number = question->kind == EVD_QUESTION_INTEGER || question->kind == EVD_QUESTION_DECIMAL;
        (is_number ? evd_sheet_number : evd_sheet_text)(&writer, export->cells[column++]);
        for (size_t o = 0; evd_dataset_has_option_columns(question) && o < question->option_count; o++)
            evd_sheet_number(&writer, export->cells[column++]);
    }
    evd_sheet_text(&writer, evd_dataset_notes(row, out->arena));
    if (export->part->is_gold) evd_sheet_text(&writer, evd_export_origins(row, out->arena));
    end_row(&writer, export, entry);
}

const struct evd_export_format evd_export_csv = {
    .file = "answers.csv",
    .content_type = EVD_EXPORT_CSV_TYPE,
    .items_are_records = true,
    .head = csv_head,
    .items = csv_items,
    .item = csv_item,
};

/* series.csv */

static void series_head(const struct evd_export *export, struct evd_buffer *out) {
    struct evd_sheet_writer writer = write_fixed_names(export, out);
    evd_sheet_header(&writer, "series/question,series/time,series/average,series/error");
    end_header(&writer, export);
}

static const struct evd_answer_points *points_of(const struct evd_dataset_answer *answer) {
    static const struct evd_answer_points none;
    const struct evd_answer_value *value = &answer->revision->value;
    return value->kind == EVD_ANSWER_POINTS ? &value->points : &none;
}

static size_t series_items(const struct evd_export_entry *entry) {
    size_t count = 0;
    for (size_t i = 0; i < entry->answers.answer_count; i++)
        count += points_of(&entry->answers.answers[i])->count;
    return count;
}

static const struct evd_dataset_row *row_of(const struct evd_export_entry *entry,
                                            const struct evd_dataset_answer *answer) {
    const struct evd_dataset_row *row = entry->answers.rows;
    while (answer < row->answers || answer >= row->answers + row->answer_count)
        row++;
    return row;
}

static void series_item(const struct evd_export *export, const struct evd_export_entry *entry, size_t at,
                        struct evd_buffer *out) {
    const struct evd_dataset_answer *answer = entry->answers.answers;
    for (; at >= points_of(answer)->count; answer++)
        at -= points_of(answer)->count;
    const struct evd_answer_point *point = &points_of(answer)->items[at];
    struct evd_sheet_writer writer = evd_sheet_writer(export->sheet, out);
    write_place(&writer, export, entry, row_of(entry, answer));
    evd_sheet_text(&writer, answer->question->id);
    evd_sheet_number(&writer, point->time);
    evd_sheet_number(&writer, point->average);
    evd_sheet_number(&writer, point->error);
    end_row(&writer, export, entry);
}

const struct evd_export_format evd_export_series = {
    .file = "series.csv",
    .content_type = EVD_EXPORT_CSV_TYPE,
    .items_are_records = true,
    .head = series_head,
    .items = series_items,
    .item = series_item,
};

/* answers-long.csv: a row for each answer. */

static void long_head(const struct evd_export *export, struct evd_buffer *out) {
    struct evd_sheet_writer writer = write_fixed_names(export, out);
    evd_sheet_header(&writer, "answer/question,answer/option,answer/value,answer/notes,answer/revisionId");
    if (export->part->is_gold) evd_sheet_header(&writer, "answer/origin");
    end_header(&writer, export);
}

static size_t long_items(const struct evd_export_entry *entry) {
    return entry->answers.answer_count;
}

/* Starts a row with the answer's place, question, option and value. */
static struct evd_sheet_writer write_answer(const struct evd_export *export, const struct evd_export_entry *entry,
                                            const struct evd_dataset_answer *answer, struct evd_buffer *out) {
    const struct evd_annotation_revision *revision = answer->revision;
    struct evd_sheet_writer writer = evd_sheet_writer(export->sheet, out);
    bool is_split_option = answer->depth < revision->path.count;
    write_place(&writer, export, entry, row_of(entry, answer));
    evd_sheet_text(&writer, answer->question->id);
    evd_sheet_text(&writer, is_split_option ? revision->path.items[answer->depth].element : EVD_TEXT(""));
    evd_sheet_text(&writer, evd_dataset_value_text(&revision->value, out->arena));
    return writer;
}

static void long_item(const struct evd_export *export, const struct evd_export_entry *entry, size_t at,
                      struct evd_buffer *out) {
    const struct evd_annotation_revision *revision = entry->answers.answers[at].revision;
    struct evd_sheet_writer writer = write_answer(export, entry, &entry->answers.answers[at], out);
    evd_sheet_text(&writer, evd_marks_print(revision->notes, revision->marks, &revision->value, out->arena));
    evd_sheet_id(&writer, revision->base.id);
    if (export->part->is_gold) evd_sheet_text(&writer, evd_name_text(&evd_names_gold_origin, revision->origin));
    end_row(&writer, export, entry);
}

const struct evd_export_format evd_export_long = {
    .items_are_records = true, .head = long_head, .items = long_items, .item = long_item};

/* quotes.csv: a row for each quote of an answer. */

static void quotes_head(const struct evd_export *export, struct evd_buffer *out) {
    struct evd_sheet_writer writer = write_fixed_names(export, out);
    evd_sheet_header(&writer, "answer/question,answer/option,answer/value,answer/revisionId," EVD_EXPORT_QUOTE_HEADER);
    end_header(&writer, export);
}

static size_t quotes_items(const struct evd_export_entry *entry) {
    size_t count = 0;
    for (size_t i = 0; i < entry->answers.answer_count; i++)
        count += entry->answers.answers[i].revision->quotes.count;
    return count;
}

static void quotes_item(const struct evd_export *export, const struct evd_export_entry *entry, size_t at,
                        struct evd_buffer *out) {
    const struct evd_dataset_answer *answer = entry->answers.answers;
    for (; at >= answer->revision->quotes.count; answer++)
        at -= answer->revision->quotes.count;
    struct evd_sheet_writer writer = write_answer(export, entry, answer, out);
    evd_sheet_id(&writer, answer->revision->base.id);
    evd_export_quote_cells(&writer, &answer->revision->quotes.items[at]);
    end_row(&writer, export, entry);
}

const struct evd_export_format evd_export_quotes = {
    .items_are_records = true, .head = quotes_head, .items = quotes_items, .item = quotes_item};

/* columns.csv: a row for each question and option. */

static bool write_columns(struct evd_call *call, struct evd_export_stream *stream, struct evd_buffer *out) {
    static const struct evd_dataset_option none;
    struct evd_export *export = stream->part.sessions;
    struct evd_sheet_writer writer = evd_sheet_writer(export->sheet, out);
    bool complete;
    if (evd_export_take_columns(call, export, &complete) && !complete) return true;
    evd_sheet_start(export->sheet, out);
    evd_sheet_header(&writer, "question,kind,option,label");
    evd_sheet_end_row(&writer);
    for (size_t i = 0; i < export->dataset.question_count; i++) {
        const struct evd_dataset_question *question = &export->dataset.questions[i];
        for (size_t at = 0; at <= question->option_count; at++, stream->part.records++) {
            const struct evd_dataset_option *option = at == 0 ? &none : &question->options[at - 1];
            evd_sheet_text(&writer, question->id);
            evd_sheet_text(&writer, evd_name_text(&evd_names_question_kind, evd_name_of(question->kind)));
            evd_sheet_text(&writer, option->id);
            evd_sheet_text(&writer, at == 0 ? question->label : option->label);
            evd_sheet_end_row(&writer);
        }
    }
    return false;
}

const struct evd_export_source evd_source_columns = {
    .read = evd_export_read, .refuse = evd_export_refuse, .write = write_columns};
