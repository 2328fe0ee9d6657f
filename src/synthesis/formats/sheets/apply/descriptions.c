/*
 * Finds what each column of descriptions is about: the study, an arm or one result.
 *
 * It is about the study if each study's rows agree in it, about the arm if each arm's rows do, and otherwise about the
 * result. "Not reported" is a value like any other, so Male and NR do not agree. In a load, the form decides instead.
 *
 *   Lund 2020   Norway   Drug 5 mg   5    memory       Country describes the study,
 *   Lund 2020   Norway   Drug 5 mg   5    attention    Dose the arm,
 *   Lund 2020   Norway   Drug 10 mg  10   memory       and Task the result.
 *
 * A row with several arms describes its treated ones: its dose is not the control's.
 *
 * An empty cell is a gap too, unless the column is only ever filled in the first row of a study or an arm. Where the
 * cells leave that open, a person is asked.
 */
#include "evidenced/base/array.h"
#include "evidenced/synthesis/domain/imported/answers.h"
#include "evidenced/synthesis/domain/imported/spelling.h"
#include "synthesis/formats/sheets/apply/apply.h"

#include <stdlib.h>

enum { VALUE_BYTES = 4000, MOST_DOUBTS = 20 };

struct evd_sheet_described_row {
    const struct evd_result_sheet *sheet;
    const struct evd_sheet_row *row;
    struct evd_text section;
    bool continues;
    size_t first_given, given_count;   /* in its study's `given`: the results that it describes */
    bool is_of_control;                /* all of those are */
    struct evd_imported_values values; /* of its results */
    /* For the description that is being placed. */
    const struct evd_sheet_column *column; /* NULL: its sheet has none */
    struct evd_text text;                  /* empty: not reported */
    struct evd_text written;               /* the same, or the words that say so, such as "not stated" */
    bool has_cell, is_blank;
};

#define EACH_ROW(row, own)                                                                                             \
    for (struct evd_sheet_described_row *row = (own)->rows; (row) != NULL && (row) < (own)->rows + (own)->row_count;   \
         (row)++)

/* While the rows are read. */

static struct evd_sheet_described_row *row_of(struct evd_sheet_reader *reader, const struct evd_sheet_place *place,
                                              struct evd_sheet_study *own) {
    if (own->row_count > 0 && own->rows[own->row_count - 1].row == place->row) return &own->rows[own->row_count - 1];
    struct evd_sheet_described_row *added = EVD_SHEET_APPEND(reader, own->rows, own->row_count);
    *added = (struct evd_sheet_described_row){
        .sheet = place->sheet, .row = place->row, .continues = place->continues, .first_given = own->given_count};
    return added;
}

void evd_sheet_note_result(struct evd_sheet_reader *reader, const struct evd_sheet_place *place, size_t study,
                           size_t result) {
    struct evd_sheet_study *own = &reader->studies[study];
    row_of(reader, place, own)->given_count++;
    *EVD_SHEET_APPEND(reader, own->given, own->given_count) = result;
}

/* EVD_IMPORTED_NONE if a form has no room for it. */
static size_t characteristic_of(struct evd_sheet_reader *reader, struct evd_text label) {
    struct evd_imported_review *review = &reader->review;
    size_t *at = evd_sheet_position(reader, &reader->positions.characteristic, &label, 1);
    if (*at == EVD_IMPORTED_NONE && review->characteristic_count < EVD_IMPORTED_QUESTIONS) {
        *at = review->characteristic_count;
        EVD_SHEET_APPEND(reader, review->characteristics, review->characteristic_count)->label = label;
    }
    return *at;
}

static bool describes(const struct evd_sheet_column *column) {
    return column->role == EVD_HOLDS_CHARACTERISTIC || column->role == EVD_HOLDS_EXPERIMENT;
}

static bool is_kept(struct evd_text text) {
    return !evd_sheet_cell_is_missing(text) || evd_imported_spelling_is_unstated(text);
}

static void take_column(struct evd_sheet_reader *reader, const struct evd_sheet_place *place,
                        struct evd_sheet_column *column) {
    column->item = characteristic_of(reader, evd_sheet_column_label(reader, place, column));
    if (column->item != EVD_IMPORTED_NONE) return;
    evd_sheet_omit_column(
        reader, place->sheet, column,
        EVD_TEXT("It is not read, because a file can have only 200 columns that describe its studies."));
    column->role = EVD_HOLDS_IGNORE;
    column->is_chosen = true;
}

void evd_sheet_note_descriptions(struct evd_sheet_reader *reader, const struct evd_sheet_place *place, size_t study,
                                 struct evd_text section) {
    row_of(reader, place, &reader->studies[study])->section = section;
    for (size_t i = 0; i < place->row->count; i++) {
        struct evd_sheet_column *column = &place->sheet->columns[i];
        const struct evd_text text = place->row->cells[i].text;
        if (!describes(column) || !is_kept(text)) continue;
        if (column->item == EVD_IMPORTED_NONE) take_column(reader, place, column);
        if (text.size_bytes <= VALUE_BYTES) evd_sheet_use(place, column);
    }
    if (section.size_bytes > 0) (void)characteristic_of(reader, EVD_TEXT("Subgroup"));
}

/* After all rows. */

struct placing {
    struct evd_sheet_reader *reader;
    size_t characteristic;
    const struct evd_sheet_column **columns; /* by pass; NULL: it has none for this description */
    size_t *answers; /* by study: how many it has at most, with the descriptions of results so far */
    bool is_section;
    bool is_asked;                                  /* by the form of a load, or by a new one */
    const struct evd_sheet_described_row **of_arms; /* scratch, by arm */
};

static size_t arm_of(const struct evd_sheet_reader *reader, size_t study, const struct evd_sheet_described_row *row,
                     size_t at) {
    return reader->review.studies[study].results[reader->studies[study].given[row->first_given + at]].arm;
}

static bool is_of_control(const struct evd_imported_study *study, size_t result) {
    return study->results[result].arm != EVD_IMPORTED_NONE && study->arms[study->results[result].arm].is_control;
}

static void keep_treated_results(struct evd_sheet_reader *reader, size_t study, struct evd_sheet_described_row *row) {
    size_t kept = 0;
    if (row->given_count == 0) return;
    size_t *given = reader->studies[study].given + row->first_given;
    for (size_t i = 0; i < row->given_count; i++)
        if (!is_of_control(&reader->review.studies[study], given[i])) given[kept++] = given[i];
    row->is_of_control = kept == 0;
    if (kept > 0) row->given_count = kept;
}

/* Orders rows as in the file, although several passes may have read one table. */
static int compare_rows(const void *left, const void *right) {
    const struct evd_sheet_described_row *a = left, *b = right;
    const size_t first = a->sheet->table, second = b->sheet->table;
    if (first != second) return first < second ? -1 : 1;
    if (a->row->number != b->row->number) return a->row->number < b->row->number ? -1 : 1;
    return (a->sheet > b->sheet) - (a->sheet < b->sheet);
}

/* A column that is empty in all rows of a pass has no characteristic there, but its gaps count. */
static void number_empty_columns(struct evd_sheet_reader *reader, struct evd_result_sheet *sheet) {
    EACH_COLUMN(column, sheet) {
        if (!describes(column) || column->item != EVD_IMPORTED_NONE) continue;
        const struct evd_text label = evd_sheet_column_label(reader, &(struct evd_sheet_place){.sheet = sheet}, column);
        column->item = *evd_sheet_position(reader, &reader->positions.characteristic, &label, 1);
    }
}

static void read_cells(const struct placing *placing) {
    const struct evd_sheet_reader *reader = placing->reader;
    for (size_t at = 0; at < reader->sheet_count; at++) {
        placing->columns[at] = NULL;
        EACH_COLUMN(column, &reader->sheets[at])
        if (describes(column) && column->item == placing->characteristic) placing->columns[at] = column;
    }
    for (size_t at = 0; at < reader->review.study_count; at++)
        EACH_ROW(row, &reader->studies[at]) {
            row->column = placing->columns[row->sheet - reader->sheets];
            row->text = evd_text_cut(evd_sheet_text(row->row, row->column), VALUE_BYTES);
            if (placing->is_section && row->text.size_bytes == 0) row->text = row->section;
            row->has_cell = row->column != NULL || row->text.size_bytes > 0;
            row->is_blank = row->has_cell && row->text.size_bytes == 0;
            row->written = is_kept(row->text) ? row->text : EVD_TEXT("");
            if (evd_sheet_cell_is_missing(row->text)) row->text = EVD_TEXT("");
        }
}

/* Empty cells. */

/* What the empty cells below filled ones show, over all studies or over all arms. */
struct blanks {
    bool has_later_value;                             /* some row but the first is filled */
    const struct evd_sheet_described_row *own;        /* the first such empty cell whose row names its study, */
    const struct evd_sheet_described_row *continuing; /* and the first whose row does not */
};

/* The row before this one in its table, among those of its study or else of its first arm. NULL for the first. */
static const struct evd_sheet_described_row *step(const struct placing *placing, size_t study,
                                                  const struct evd_sheet_described_row *row, bool by_arm) {
    const size_t arm = by_arm && row->given_count > 0 ? arm_of(placing->reader, study, row, 0) : EVD_IMPORTED_NONE;
    const struct evd_sheet_described_row **latest = &placing->of_arms[arm == EVD_IMPORTED_NONE ? 0 : arm + 1],
                                         *before = *latest;
    if (!row->has_cell || (by_arm && row->given_count == 0)) return NULL;
    *latest = row;
    return before != NULL && before->sheet->table == row->sheet->table ? before : NULL;
}

static void forget_arms(const struct placing *placing, size_t study) {
    for (size_t i = 0; i <= placing->reader->review.studies[study].arm_count; i++)
        placing->of_arms[i] = NULL;
}

static struct blanks survey_blanks(const struct placing *placing, bool by_arm) {
    struct blanks found = {0};
    for (size_t at = 0; at < placing->reader->review.study_count; at++) {
        forget_arms(placing, at);
        EACH_ROW(row, &placing->reader->studies[at]) {
            const struct evd_sheet_described_row *before = step(placing, at, row, by_arm);
            if (before == NULL || before->row->number == row->row->number) continue;
            found.has_later_value |= !row->is_blank;
            const struct evd_sheet_described_row **example = row->continues ? &found.continuing : &found.own;
            if (row->is_blank && before->text.size_bytes > 0 && *example == NULL && row->given_count > 0 &&
                !row->is_of_control)
                *example = row;
        }
    }
    return found;
}

static void fill_blanks(const struct placing *placing, bool by_arm) {
    for (size_t at = 0; at < placing->reader->review.study_count; at++) {
        forget_arms(placing, at);
        EACH_ROW(row, &placing->reader->studies[at]) {
            const struct evd_sheet_described_row *before = step(placing, at, row, by_arm);
            if (before == NULL || !row->is_blank) continue;
            row->text = before->text;
            row->written = before->written;
        }
    }
}

bool evd_sheet_ask_if_repeated(struct evd_sheet_reader *reader, struct evd_text heading, struct evd_text where,
                               bool is_likely) {
    static struct evd_imported_option options[] = {
        {EVD_TEXT_INIT("missing"), EVD_TEXT_INIT("It is not reported for that row")},
        {EVD_TEXT_INIT("above"), EVD_TEXT_INIT("The value above it, in the same study")}};
    const struct evd_text id = evd_sheet_question_id(reader, "empty", heading);
    if (evd_sheet_choice(reader, id).size_bytes == 0 && reader->blank_doubts++ >= MOST_DOUBTS) return is_likely;
    const struct evd_imported_question question = {
        .id = id,
        .topic = EVD_IMPORTED_ASKS_OTHER,
        .text = evd_text_print(reader->arena, EVD_TEXT_FMT " is empty, below a value. What does such a cell mean?",
                               EVD_TEXT_ARG(where)),
        .options = options,
        .option_count = EVD_COUNT_OF(options),
        .answer = options[is_likely].value,
        .is_doubt = true,
        .proposal = options[is_likely].value};
    return equals(evd_sheet_ask(reader, question), "above");
}

static bool ask_if_repeated(const struct placing *placing, const struct evd_sheet_described_row *example,
                            bool is_likely) {
    struct evd_sheet_reader *reader = placing->reader;
    return evd_sheet_ask_if_repeated(reader, reader->review.characteristics[placing->characteristic].label,
                                     evd_sheet_where(reader, example->sheet, example->row, example->column), is_likely);
}

static bool has_arm_rows(const struct evd_result_sheet *sheet) {
    return sheet->by_role[EVD_HOLDS_ARM] != NULL || sheet->by_role[EVD_HOLDS_IS_CONTROL] != NULL;
}

static void settle_blanks(const struct placing *placing) {
    const struct blanks of_studies = survey_blanks(placing, false);
    const struct evd_sheet_described_row *any = of_studies.own != NULL ? of_studies.own : of_studies.continuing;
    if (any == NULL) {
        if (!of_studies.has_later_value) fill_blanks(placing, false);
        return;
    }
    const struct blanks of_arms = survey_blanks(placing, true);
    const bool by_arm =
        of_studies.has_later_value && !of_arms.has_later_value && (of_arms.own != NULL || of_arms.continuing != NULL);
    const struct evd_sheet_described_row *own = by_arm ? of_arms.own : of_studies.own;
    bool fills = false;
    if (any->column != NULL && any->column->role == EVD_HOLDS_EXPERIMENT)
        fills = true; /* a row that names none continues the latest */
    else if (by_arm || !of_studies.has_later_value)
        fills = own == NULL || (!by_arm && has_arm_rows(own->sheet)) || ask_if_repeated(placing, own, true);
    else if (of_studies.continuing != NULL)
        fills = ask_if_repeated(placing, of_studies.continuing, false);
    if (fills) fill_blanks(placing, by_arm);
}

/* What a description is about. */

/* A control's row need not repeat what the treated arm's says. */
static bool counts(const struct evd_sheet_described_row *row) {
    return row->has_cell && row->given_count > 0 && !(row->is_of_control && row->text.size_bytes == 0);
}

/* NULL if it has no row that counts. */
static const struct evd_sheet_described_row *first_counting(const struct evd_sheet_study *own) {
    EACH_ROW(row, own) if (counts(row)) return row;
    return NULL;
}

static bool agrees_in_study(const struct evd_sheet_study *own) {
    const struct evd_sheet_described_row *first = first_counting(own);
    EACH_ROW(row, own) if (counts(row) && !evd_text_equal_ignoring_case(row->text, first->text)) return false;
    return true;
}

/* Leaves each arm's first row in `of_arms`. */
static bool agrees_in_arms(const struct placing *placing, size_t study) {
    bool agrees = true;
    forget_arms(placing, study);
    EACH_ROW(row, &placing->reader->studies[study])
    for (size_t i = 0; counts(row) && i < row->given_count; i++) {
        const size_t arm = arm_of(placing->reader, study, row, i);
        if (arm != EVD_IMPORTED_NONE && placing->of_arms[arm] == NULL) placing->of_arms[arm] = row;
        agrees &= arm != EVD_IMPORTED_NONE && evd_text_equal_ignoring_case(row->text, placing->of_arms[arm]->text);
    }
    return agrees;
}

static enum evd_described described_by(const struct placing *placing) {
    const struct evd_sheet_reader *reader = placing->reader;
    bool is_of_study = true, is_of_arm = true, has_control = false;
    for (size_t at = 0; at < reader->review.study_count; at++) {
        is_of_study &= agrees_in_study(&reader->studies[at]);
        is_of_arm &= agrees_in_arms(placing, at);
        for (size_t i = 0; i < reader->review.studies[at].arm_count; i++)
            has_control |= reader->review.studies[at].arms[i].is_control;
    }
    return is_of_study ? EVD_DESCRIBES_STUDY : is_of_arm && has_control ? EVD_DESCRIBES_ARM : EVD_DESCRIBES_RESULT;
}

/* Values. */

static void add_value(const struct placing *placing, struct evd_imported_value **values, size_t *count,
                      struct evd_text text) {
    if (text.size_bytes > 0)
        *EVD_SHEET_APPEND(placing->reader, *values, *count) =
            (struct evd_imported_value){placing->characteristic, text};
}

/* `reason` follows the description's name and the study's. */
static void omit(const struct placing *placing, size_t study, const char *reason) {
    const struct evd_imported_review *review = &placing->reader->review;
    struct evd_imported_omission *omission = evd_sheet_add_omission(placing->reader);
    if (omission == NULL) return;
    omission->where = review->studies[study].label;
    omission->reason = evd_text_print(placing->reader->arena, "“" EVD_TEXT_FMT "” %s.",
                                      EVD_TEXT_ARG(review->characteristics[placing->characteristic].label), reason);
}

/* The first filled row, for a study whose rows with results leave the cell empty. NULL if none is filled. */
static const struct evd_sheet_described_row *first_filled(const struct evd_sheet_study *own, bool *ret_agrees) {
    const struct evd_sheet_described_row *first = NULL;
    *ret_agrees = true;
    EACH_ROW(row, own) {
        if (!row->has_cell || row->is_blank || (row->is_of_control && row->text.size_bytes == 0)) continue;
        if (first == NULL) first = row;
        *ret_agrees &= evd_text_equal_ignoring_case(row->text, first->text);
    }
    return first;
}

static void give_to_study(const struct placing *placing, size_t at) {
    const struct evd_sheet_study *own = &placing->reader->studies[at];
    struct evd_imported_study *study = &placing->reader->review.studies[at];
    const struct evd_sheet_described_row *first = first_counting(own);
    bool others_agree = true;
    if (first == NULL || first->is_blank) first = first_filled(own, &others_agree);
    if (placing->is_asked && !agrees_in_study(own))
        omit(placing, at, "is not taken: it differs between the study’s rows, and the form asks it once");
    else if (placing->is_asked && !others_agree)
        omit(placing, at, "is not taken: it differs between rows that have no result to describe");
    else if (first != NULL)
        add_value(placing, &study->values, &study->value_count, first->written);
}

static void give_to_arms(const struct placing *placing, size_t at) {
    struct evd_imported_study *study = &placing->reader->review.studies[at];
    if (!agrees_in_arms(placing, at)) {
        omit(placing, at, "is not taken: the form asks it for each arm, and the rows do not give each arm one value");
        return;
    }
    for (size_t i = 0; i < study->arm_count; i++)
        if (placing->of_arms[i] != NULL)
            add_value(placing, &study->arms[i].values, &study->arms[i].value_count, placing->of_arms[i]->written);
}

static bool has_text(const struct evd_sheet_study *own) {
    EACH_ROW(row, own) if (row->text.size_bytes > 0) return true;
    return false;
}

static void give_values(const struct placing *placing, size_t at) {
    const struct evd_sheet_study *own = &placing->reader->studies[at];
    const enum evd_described described = placing->reader->review.characteristics[placing->characteristic].describes;
    if (described == EVD_DESCRIBES_STUDY)
        give_to_study(placing, at);
    else if (first_counting(own) == NULL && has_text(own))
        omit(placing, at, "describes each arm or result, so it is not taken from rows without a result");
    else if (described == EVD_DESCRIBES_ARM)
        give_to_arms(placing, at);
    else
        EACH_ROW(row, own)
    if (row->given_count > 0) add_value(placing, &row->values.items, &row->values.count, row->written);
}

/* Room for answers. */

/* At most, without the descriptions of its results. */
static size_t count_answers(const struct evd_imported_review *review, const struct evd_imported_study *study) {
    /* A result's own are its row, its time, two arms, its effect and its subgroup or experiment. */
    enum { OF_RESULT = 6, OF_OUTCOME = 8, OF_ARM = 3, OF_JUDGEMENT = 2 };
    bool has_outcome[EVD_IMPORTED_OUTCOMES] = {false};
    size_t count = review->characteristic_count + OF_ARM * study->arm_count + OF_JUDGEMENT * study->judgement_count;
    for (size_t at = 0; at < study->result_count; at++) {
        count += OF_RESULT + (has_outcome[study->results[at].outcome] ? 0 : OF_OUTCOME);
        has_outcome[study->results[at].outcome] = true;
        for (size_t i = 0; i < EVD_IMPORTED_NUMBERS; i++)
            count += study->results[at].numbers[i].size_bytes > 0;
    }
    return count;
}

static size_t count_values(const struct evd_sheet_study *own) {
    size_t count = 0;
    EACH_ROW(row, own) count += row->written.size_bytes > 0 ? row->given_count : 0;
    return count;
}

/* A column that does not fit is left out of every study, so that its gaps are not taken for "not reported". */
static bool reserve_answers(const struct placing *placing) {
    struct evd_sheet_reader *reader = placing->reader;
    size_t total = 0;
    for (size_t at = 0; at < reader->review.study_count; at++) {
        const size_t added = count_values(&reader->studies[at]);
        total += placing->answers[at] + added;
        if (added == 0 || (placing->answers[at] + added <= EVD_LIMIT_PINS && total <= EVD_IMPORTED_ANSWERS)) continue;
        evd_sheet_omit_summary(reader, reader->review.characteristics[placing->characteristic].label,
                               EVD_TEXT("It describes each result, and is not taken: a study can have only 10,000 "
                                        "answers, and a file 500,000. To make room, ignore other such columns."));
        return false;
    }
    for (size_t at = 0; at < reader->review.study_count; at++)
        placing->answers[at] += count_values(&reader->studies[at]);
    return true;
}

/* A result that several rows repeat, such as a shared treatment's, keeps the first one's values. */
static void give_to_results(const struct evd_sheet_study *own, struct evd_imported_study *study) {
    for (size_t at = own->row_count; at-- > 0;)
        for (size_t i = 0; i < own->rows[at].given_count; i++) {
            struct evd_imported_result *result = &study->results[own->given[own->rows[at].first_given + i]];
            result->values = own->rows[at].values.items;
            result->value_count = own->rows[at].values.count;
        }
}

void evd_sheet_place_descriptions(struct evd_sheet_reader *reader) {
    struct evd_imported_review *review = &reader->review;
    size_t most_arms = 0;
    for (size_t at = 0; at < review->study_count; at++) {
        struct evd_sheet_study *own = &reader->studies[at];
        EACH_ROW(row, own) keep_treated_results(reader, at, row);
        if (own->row_count > 1) qsort(own->rows, own->row_count, sizeof *own->rows, compare_rows);
        if (review->studies[at].arm_count > most_arms) most_arms = review->studies[at].arm_count;
    }
    for (size_t at = 0; at < reader->sheet_count; at++)
        number_empty_columns(reader, &reader->sheets[at]);
    struct placing placing = {
        .reader = reader,
        .columns = EVD_NEW_ARRAY(reader->arena, const struct evd_sheet_column *, reader->sheet_count),
        .of_arms = EVD_NEW_ARRAY(reader->arena, const struct evd_sheet_described_row *, most_arms + 1)};
    placing.answers = EVD_NEW_ARRAY(reader->arena, size_t, review->study_count);
    for (size_t at = 0; at < review->study_count; at++)
        placing.answers[at] = count_answers(review, &review->studies[at]);
    for (; placing.characteristic < review->characteristic_count; placing.characteristic++) {
        struct evd_imported_characteristic *characteristic = &review->characteristics[placing.characteristic];
        placing.is_asked =
            reader->file->form == NULL || evd_imported_form_describes(reader->file->form, characteristic->label,
                                                                      reader->arena, &characteristic->describes);
        placing.is_section = is_listed(characteristic->label, "Subgroup");
        read_cells(&placing);
        if (placing.is_asked) settle_blanks(&placing);
        if (reader->file->form == NULL) characteristic->describes = described_by(&placing);
        if (characteristic->describes == EVD_DESCRIBES_RESULT && !reserve_answers(&placing)) continue;
        for (size_t at = 0; at < review->study_count; at++)
            give_values(&placing, at);
    }
    for (size_t at = 0; at < review->study_count; at++)
        give_to_results(&reader->studies[at], &review->studies[at]);
}
