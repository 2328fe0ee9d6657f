/* Walks a sheet's rows: skips those that are no data, and carries names down to the rows that leave them out. */
#include "synthesis/formats/sheets/apply/apply.h"

#include "evidenced/base/array.h"
#include "evidenced/domain/studies/study_label.h"

enum { YEAR_DIGITS = 4, FIRST_YEAR = 1800, LAST_YEAR = 2100 };

static const char IS_TOTAL[] = "The row is a total, which is computed here from the studies.";

static struct evd_text cell_of(const struct evd_sheet_place *place, enum evd_column_role role) {
    return evd_sheet_text(place->row, place->sheet->by_role[role]);
}

/* The last year in a text, or 0. */
static int64_t year_in(struct evd_text text) {
    int64_t year = 0, number;
    while ((text = tail(text, find_any(text, "0123456789"))).size_bytes > 0) {
        const struct evd_text digits = head(text, span_digits(text));
        if (digits.size_bytes == YEAR_DIGITS && evd_text_to_i64(digits, &number) && number >= FIRST_YEAR &&
            number <= LAST_YEAR)
            year = number;
        text = tail(text, digits.size_bytes);
    }
    return year;
}

static struct evd_text name_in(const struct evd_sheet_reader *reader, struct evd_text text) {
    return evd_sheet_cell_may_be_name(text) ? text : evd_sheet_name(reader, text);
}

/* The parts of the study's slot, joined by spaces. Empty if the row has none of them. */
static struct evd_text study_text(const struct evd_sheet_reader *reader, const struct evd_sheet_place *place) {
    const struct evd_recipe_source source = place->sheet->naming->of[EVD_HOLDS_STUDY];
    if (source.count < 2) return evd_sheet_first_text(place, source);
    struct evd_sheet_place own = *place;
    if (!evd_sheet_outline(place, source, true, own.study_rows)) return EVD_TEXT("");
    struct evd_buffer joined = {.arena = reader->arena};
    bool is_named = false;
    for (size_t i = 0; i < source.count; i++) {
        own.row = own.study_rows[i];
        const struct evd_text text = name_in(reader, evd_sheet_part_text(&own, &source.parts[i]));
        if (text.size_bytes == 0 || (is_named && (source.parts[i].marks & EVD_PART_FALLBACK) != 0)) continue;
        is_named |= source.parts[i].kind != EVD_PART_TEXT;
        evd_buffer_add_item(&joined, " ", text);
    }
    return is_named ? evd_buffer_text(&joined) : EVD_TEXT("");
}

static bool has_study_slot(const struct evd_result_sheet *sheet) {
    return sheet->naming->of[EVD_HOLDS_STUDY].count > 0;
}

struct evd_text evd_sheet_row_label(const struct evd_sheet_reader *reader, const struct evd_sheet_place *place) {
    const struct evd_text year = evd_sheet_name(reader, cell_of(place, EVD_HOLDS_YEAR));
    struct evd_text name = name_in(reader, study_text(reader, place));
    if (name.size_bytes > 0 && span_digits(name) == name.size_bytes)
        return evd_text_print(reader->arena, "Study " EVD_TEXT_FMT, EVD_TEXT_ARG(name));
    if (name.size_bytes == 0 && !has_study_slot(place->sheet)) {
        const struct evd_study cited = {.authors = cell_of(place, EVD_HOLDS_AUTHOR),
                                        .title = cell_of(place, EVD_HOLDS_TITLE)};
        name = name_in(reader, cited.authors);
        bool is_list = year_in(name) == 0 && find_any(name, ",;") < name.size_bytes;
        if (is_list || (name.size_bytes == 0 && cited.title.size_bytes > 0)) name = evd_study_short_name(&cited);
    }
    if (name.size_bytes == 0 || year_in(name) != 0 || year_in(year) == 0) return name;
    bool has_letter = year.size_bytes == YEAR_DIGITS + 1 && is_letter(year.bytes[YEAR_DIGITS]);
    return evd_text_print(reader->arena, EVD_TEXT_FMT " %lld%.*s", EVD_TEXT_ARG(name), (long long)year_in(year),
                          has_letter, year.bytes + YEAR_DIGITS);
}

bool evd_sheet_is_written_label(struct evd_sheet_reader *reader, struct evd_text label) {
    for (size_t i = 0; i < reader->sheet_count && !reader->has_reserved_labels; i++) {
        struct evd_result_sheet *sheet = &reader->sheets[i];
        for (size_t at = sheet->first_data_row; at < sheet->row_count; at++) {
            const struct evd_text own =
                evd_sheet_row_label(reader, &(struct evd_sheet_place){.sheet = sheet, .row = &sheet->rows[at]});
            *evd_sheet_position(reader, &reader->positions.written_label, &own, 1) = at;
        }
    }
    reader->has_reserved_labels = true;
    return *evd_sheet_position(reader, &reader->positions.written_label, &label, 1) != EVD_IMPORTED_NONE;
}

bool evd_sheet_names_known_study(struct evd_sheet_reader *reader, struct evd_result_sheet *sheet) {
    for (size_t at = sheet->first_data_row; at < sheet->row_count; at++) {
        struct evd_sheet_place place = {.sheet = sheet, .row = &sheet->rows[at]};
        place.label = evd_sheet_row_label(reader, &place);
        evd_sheet_take_suffix(reader, &place);
        if (evd_sheet_study(reader, &place, place.label, false) != EVD_IMPORTED_NONE) return true;
    }
    return false;
}

static bool is_total(struct evd_text name) {
    const struct evd_text rest = tail(name, find_any(name, "(") + 1);
    if (rest.size_bytes == YEAR_DIGITS + 1 && year_in(rest) != 0) return false; /* a study such as "Sum (2019)" */
    return is_listed(strip(until(name, "(:")),
                     "total|totals|subtotal|grand total|sum|overall|pooled|summary|combined|all studies|total events|"
                     "heterogeneity|test for overall effect|test for subgroup differences|pooled estimate|"
                     "random effects model|fixed effect model|common effect model|RE model|FE model");
}

static bool repeats_header(const struct evd_result_sheet *sheet, const struct evd_sheet_row *row) {
    for (const struct evd_sheet_row *header = sheet->rows; header < sheet->rows + sheet->first_data_row; header++)
        if (evd_sheet_rows_are_same(header, row)) return true;
    return false;
}

static struct evd_text first_text(const struct evd_sheet_row *row) {
    size_t at = 0;
    while (at + 1 < row->count && row->cells[at].text.size_bytes == 0)
        at++;
    return row->cells[at].text;
}

/* Why the row is no data, or NULL. */
static const char *skip_reason(const struct evd_result_sheet *sheet, const struct evd_sheet_row *row) {
    const struct evd_text first = first_text(row);
    const struct evd_sheet_column *study = sheet->by_role[EVD_HOLDS_STUDY];
    if (repeats_header(sheet, row)) return "The row repeats the headings.";
    if (is_total(study != NULL && evd_sheet_text(row, study).size_bytes > 0 ? evd_sheet_text(row, study) : first))
        return IS_TOTAL;
    if (row->filled == 1 && (span(first, "-=_*`") == first.size_bytes || begins(first, "#")))
        return "The row is a note.";
    return NULL;
}

/* A lone text above some rows may be their outcome or their subgroup. */
static void take_section(struct evd_sheet_reader *reader, struct evd_sheet_place *place, struct evd_text *subgroup) {
    static struct evd_imported_option options[] = {OPTION("outcome", "The outcome of the rows below"),
                                                   OPTION("subgroup", "A subgroup of studies"),
                                                   OPTION("note", "A note, or a study without results")};
    const struct evd_text text = evd_sheet_name(reader, first_text(place->row));
    const struct evd_imported_question question = {.id = evd_sheet_question_id(reader, "sections", place->sheet->name),
                                                   OPTIONS(options)};
    const struct evd_text answer =
        evd_sheet_ask_at(reader, place->sheet, place->row, NULL, question,
                         " has only “" EVD_TEXT_FMT "”. What are such rows?", EVD_TEXT_ARG(text));
    if (equals(answer, "outcome")) place->outcome = text;
    if (equals(answer, "subgroup")) *subgroup = text;
    if (equals(answer, "note")) evd_sheet_omit(reader, place->sheet, place->row, "The row is a note.");
}

/* A row without a study continues the one above. So does a row without an outcome. */
static void advance(const struct evd_sheet_reader *reader, struct evd_sheet_place *place) {
    const struct evd_recipe_source *slots = place->sheet->naming->of;
    const struct evd_text label = evd_sheet_row_label(reader, place),
                          outcome = evd_sheet_row_name(reader, place, slots[EVD_HOLDS_OUTCOME], false),
                          time = evd_sheet_row_name(reader, place, slots[EVD_HOLDS_TIME], false),
                          arm = evd_sheet_row_name(reader, place, slots[EVD_HOLDS_ARM], false);
    bool is_blank = cell_of(place, has_study_slot(place->sheet) ? EVD_HOLDS_STUDY : EVD_HOLDS_AUTHOR).size_bytes == 0;
    bool continues = label.size_bytes == 0
                         ? is_blank
                         : (cell_of(place, EVD_HOLDS_YEAR).size_bytes == 0 && place->year != 0 && year_in(label) == 0 &&
                            place->label.size_bytes >= label.size_bytes + 1 + YEAR_DIGITS &&
                            evd_text_equal(head(place->label, place->label.size_bytes - 1 - YEAR_DIGITS), label));
    place->continues = continues;
    if (!continues) {
        place->label = label;
        place->year = year_in(cell_of(place, EVD_HOLDS_YEAR));
        if (place->year == 0) place->year = year_in(label);
    }
    if (!continues || outcome.size_bytes + time.size_bytes + cell_of(place, EVD_HOLDS_TIME).size_bytes > 0) {
        place->time = time;
        place->lead = place->row;
    }
    (void)evd_sheet_outline(place, slots[EVD_HOLDS_STUDY], true, place->study_rows);
    if (evd_sheet_outline(place, slots[EVD_HOLDS_OUTCOME], continues, place->outcome_rows) &&
        outcome.size_bytes + cell_of(place, EVD_HOLDS_OUTCOME).size_bytes > 0)
        place->outcome = evd_sheet_outlined_name(reader, place, slots[EVD_HOLDS_OUTCOME], place->outcome_rows);
    if (arm.size_bytes + cell_of(place, EVD_HOLDS_ARM).size_bytes > 0 || !continues) place->arm = arm;
}

static bool has_numbers(const struct evd_sheet_place *place) {
    for (size_t i = 0; i < place->row->count; i++)
        if (evd_holds_value(place->sheet->columns[i].role) && !evd_sheet_cell_is_missing(place->row->cells[i].text))
            return true;
    return false;
}

/* An unquoted comma shifts the cells after it, and leaves one beyond the headings. */
static bool is_shifted(struct evd_sheet_reader *reader, const struct evd_sheet_place *place) {
    const struct evd_sheet_column *last = &place->sheet->columns[place->row->count - 1];
    if (place->sheet->name.size_bytes > 0 || last->name.size_bytes > 0 || last->is_chosen ||
        place->row->count <= place->sheet->rows[place->sheet->first_data_row - 1].count)
        return false;
    evd_sheet_reject(reader, place, last,
                     "is beyond the last heading. A cell of this row may lack its quotation marks");
    return true;
}

/* Returns the study that took them. */
static size_t read_results(struct evd_sheet_reader *reader, const struct evd_sheet_place *place, size_t study) {
    size_t taker = study;
    struct evd_text paired = {0}; /* the latest outcome with two arms' results */
    for (size_t at = 0; at < place->sheet->block_count && !reader->source->failed; at++) {
        const struct evd_sheet_block *block = &place->sheet->blocks[at];
        const unsigned marks = paired.size_bytes > 0 ? evd_sheet_marks(block, 0, EVD_HOLDS_ESTIMATE) : 0;
        struct evd_sheet_result results[EVD_SHEET_GROUPS];
        if ((marks & EVD_PART_FALLBACK) != 0 &&
            evd_text_equal_ignoring_case(paired, evd_sheet_outcome_name(reader, place, block)))
            continue;
        struct evd_sheet_place here = *place;
        here.is_lenient = (marks & EVD_PART_LENIENT) != 0;
        const size_t count = evd_sheet_read_block(reader, &here, block, results);
        bool is_stored = false;
        if (count > 1) paired = results->outcome.name;
        if (count == 1 && evd_sheet_is_reference_category(results))
            evd_sheet_omit(reader, place->sheet, place->row,
                           "The row is a reference category: a ratio of 1 without limits.");
        else if (count > 0 && !evd_sheet_was_read_before(reader, place, block, results))
            taker = evd_sheet_store(reader, place, study, results, count, &is_stored);
        evd_sheet_count_row(reader, place, block, results, count, count > 0 && !is_stored);
    }
    return taker;
}

static void count_incomplete(struct evd_sheet_reader *reader, const struct evd_sheet_place *place) {
    for (size_t at = 0; at < place->sheet->block_count; at++)
        evd_sheet_count_row(reader, place, &place->sheet->blocks[at], NULL, 0, false);
}

static void read_row(struct evd_sheet_reader *reader, struct evd_sheet_place own, struct evd_text subgroup,
                     bool adds_studies) {
    const struct evd_sheet_place *place = &own;
    const struct evd_result_sheet *sheet = place->sheet;
    if (place->label.size_bytes == 0) {
        const struct evd_sheet_column *column = sheet->by_role[EVD_HOLDS_STUDY];
        evd_sheet_reject(reader, place, column != NULL ? column : sheet->by_role[EVD_HOLDS_AUTHOR], "names no study");
        count_incomplete(reader, place);
        return;
    }
    if (evd_sheet_leaves_out(reader, place)) {
        evd_sheet_count_filtered(reader, place);
        return;
    }
    evd_sheet_take_suffix(reader, &own);
    own.label = evd_sheet_paper_label(reader, place);
    const size_t study = evd_sheet_study(reader, place, place->label, adds_studies);
    if (study == EVD_IMPORTED_NONE) {
        evd_sheet_omit(reader, sheet, place->row, "Its study is in no sheet of results.");
        return;
    }
    size_t described = study;
    bool has_arms = sheet->by_role[EVD_HOLDS_ARM] != NULL && sheet->by_role[EVD_HOLDS_IS_CONTROL] == NULL;
    const bool lacks_result = sheet->block_count > 0 && !has_numbers(place),
               lacks_arm = has_arms && place->arm.size_bytes == 0;
    for (size_t i = 0; i < place->row->count && (lacks_result || lacks_arm); i++)
        if (evd_holds_number(sheet->columns[i].role)) evd_sheet_use(place, &sheet->columns[i]);
    if (sheet->block_count > 0 && !lacks_result) {
        const struct evd_text where = evd_sheet_where(reader, sheet, place->row, NULL);
        *evd_sheet_position(reader, &reader->positions.row_with_result, &where, 1) = 0;
    }
    if (sheet->block_count > 0) own.experiment = evd_sheet_experiment(reader, place, study);
    if (lacks_result || lacks_arm) count_incomplete(reader, place);
    if (lacks_result)
        evd_sheet_omit(reader, sheet, place->row, EVD_SHEET_NO_RESULT);
    else if (lacks_arm)
        evd_sheet_reject(reader, place, sheet->by_role[EVD_HOLDS_ARM], "names no arm");
    else
        described = read_results(reader, place, study);
    evd_sheet_describe_study(reader, place, described);
    evd_sheet_note_descriptions(reader, place, described, subgroup);
    if (!reader->source->failed) evd_sheet_count_unused(reader, place, described);
}

static void read_lone_label(struct evd_sheet_reader *reader, struct evd_sheet_place place, bool adds_studies) {
    evd_sheet_take_suffix(reader, &place);
    (void)evd_sheet_study(reader, &place, place.label, adds_studies);
}

/* True also while the question is open. */
static bool is_taken_as_total(struct evd_sheet_reader *reader, const struct evd_sheet_place *place,
                              const struct evd_sheet_sums *sums) {
    static struct evd_imported_option options[] = {OPTION("total", "A total: leave it out"),
                                                   OPTION("data", "A study or an arm of its own")};
    if (!evd_sheet_sums_match(sums, place) || year_in(evd_sheet_row_label(reader, place)) != 0) return false;
    const struct evd_text row =
        evd_text_print(reader->arena, EVD_TEXT_FMT "%s%lld", EVD_TEXT_ARG(place->sheet->name),
                       place->sheet->name.size_bytes > 0 ? ":" : "", (long long)place->row->number);
    const struct evd_text id = evd_sheet_question_id(reader, "sum", row);
    if (!evd_sheet_sums_allow_means(sums, place) && evd_sheet_choice(reader, id).size_bytes == 0) return false;
    const struct evd_imported_question question = {.id = id, OPTIONS(options)};
    const struct evd_text answer = evd_sheet_ask_at(reader, place->sheet, place->row, NULL, question,
                                                    ": its counts are the sums of the rows above. What is it?");
    if (equals(answer, "total")) evd_sheet_omit(reader, place->sheet, place->row, IS_TOTAL);
    return !equals(answer, "data");
}

/* The rows that continue it still need its names. Returns whether it counts as a row of data. */
static bool pass_over(struct evd_sheet_reader *reader, struct evd_sheet_place *place) {
    if (place->row->filled == 1 || skip_reason(place->sheet, place->row) != NULL) return false;
    advance(reader, place);
    evd_sheet_count_filtered(reader, place);
    return true;
}

static size_t *taker_of(struct evd_sheet_reader *reader, const struct evd_result_sheet *sheet, int64_t number) {
    const size_t numbers[] = {(size_t)number};
    return evd_sheet_numbered_position(reader, &reader->positions.taker, numbers, EVD_COUNT_OF(numbers), &sheet->name,
                                       1);
}

void evd_sheet_note_taken_rows(struct evd_sheet_reader *reader, const struct evd_result_sheet *sheet) {
    for (size_t at = sheet->first_data_row; at < sheet->row_count; at++)
        if (!sheet->rows[at].is_filtered) *taker_of(reader, sheet, sheet->rows[at].number) = 0;
}

static bool is_read_several_times(const struct evd_sheet_reader *reader) {
    return reader->sheet_count > reader->table_count;
}

static void list_filtered(struct evd_sheet_reader *reader, const struct evd_result_sheet *sheet, size_t count,
                          int64_t first) {
    if (count == 0) return;
    const struct evd_text who =
        is_read_several_times(reader)
            ? EVD_TEXT("no recipe takes")
            : evd_text_print(reader->arena, "recipe %zu does not take", sheet->recipe->number + 1);
    const struct evd_text reason = evd_text_print(reader->arena, "Rows that " EVD_TEXT_FMT ": %zu, from row %lld on.",
                                                  EVD_TEXT_ARG(who), count, (long long)first);
    evd_sheet_omit(reader, sheet, NULL, reason.bytes);
}

/* Do the rows of some study name different arms in this slot? */
static bool has_several_names(struct evd_sheet_reader *reader, struct evd_sheet_place place,
                              struct evd_recipe_source source) {
    struct evd_sheet_names studies = {0}, names = {0};
    for (size_t at = place.sheet->first_data_row; at < place.sheet->row_count; at++) {
        place.row = &place.sheet->rows[at];
        if (place.row->filled == 1 || skip_reason(place.sheet, place.row) != NULL) continue;
        advance(reader, &place);
        const struct evd_text pair[] = {place.label, evd_sheet_row_name(reader, &place, source, false)};
        if (place.row->is_filtered || pair[1].size_bytes == 0 || !has_numbers(&place)) continue;
        size_t *of_study = evd_sheet_position(reader, &studies, pair, 1),
               *of_name = evd_sheet_position(reader, &names, pair, 2);
        if (*of_study != EVD_IMPORTED_NONE && *of_name == EVD_IMPORTED_NONE) return true;
        *of_study = *of_name = at;
    }
    return false;
}

/*
 * Does a column name the exposure of each estimate? A column with only one name is ignored if a person has named the
 * intervention.
 */
static bool names_exposures(struct evd_sheet_reader *reader, const struct evd_sheet_place *place) {
    const struct evd_recipe_source *source =
        place->sheet->block_count == 0 ? NULL : evd_sheet_exposure_source(place->sheet->blocks);
    if (source == NULL) return false;
    const bool is_given = evd_sheet_choice(reader, EVD_TEXT("intervention")).size_bytes > 0,
               has_several = has_several_names(reader, *place, *source),
               names = has_several || (!is_given && reader->sheet_count == 1 && reader->file->form == NULL);
    reader->names_each_exposure |= has_several;
    reader->names_exposures |= names;
    return names;
}

static size_t number_of(struct evd_sheet_reader *reader, struct evd_sheet_names *index, const struct evd_text *names,
                        size_t count, size_t next) {
    size_t *number = evd_sheet_position(reader, index, names, count);
    return *number == EVD_IMPORTED_NONE ? (*number = next) : *number;
}

/* NULL unless each arm has a row, and a person has said that a study's repeated rows are compared in pairs. */
static const size_t *pairs_of(struct evd_sheet_reader *reader, struct evd_sheet_place place) {
    const struct evd_result_sheet *sheet = place.sheet;
    if (sheet->block_count == 0 ||
        (sheet->by_role[EVD_HOLDS_ARM] == NULL && sheet->by_role[EVD_HOLDS_IS_CONTROL] == NULL) ||
        !is_listed(evd_sheet_stated_repeats(reader, sheet), "effects|first|studies"))
        return NULL;
    struct evd_sheet_arm_row *rows = EVD_NEW_ARRAY(reader->arena, struct evd_sheet_arm_row, sheet->row_count);
    struct evd_sheet_names groups = {0}, arms = {0};
    struct evd_text experiment = EVD_TEXT("");
    size_t count = 0;
    for (size_t at = sheet->first_data_row; at < sheet->row_count; at++) {
        place.row = &sheet->rows[at];
        if (place.row->filled == 1 || skip_reason(sheet, place.row) != NULL) continue;
        advance(reader, &place);
        if (place.row->is_filtered || !has_numbers(&place) || evd_sheet_excluding_column(reader, &place) != 0) continue;
        const struct evd_text named = evd_sheet_joined(reader, &place, EVD_HOLDS_EXPERIMENT);
        if (named.size_bytes > 0) experiment = named;
        const struct evd_text names[] = {place.label,
                                         place.outcome,
                                         place.time,
                                         experiment,
                                         evd_sheet_joined(reader, &place, EVD_HOLDS_UNIT),
                                         evd_sheet_joined(reader, &place, EVD_HOLDS_SUBGROUP),
                                         evd_sheet_inherited_text(&place, sheet->by_role[EVD_HOLDS_SCORE]),
                                         place.arm,
                                         cell_of(&place, EVD_HOLDS_IS_CONTROL)};
        rows[count] =
            (struct evd_sheet_arm_row){.row = place.row,
                                       .group = number_of(reader, &groups, names, EVD_COUNT_OF(names) - 2, count),
                                       .arm = number_of(reader, &arms, names, EVD_COUNT_OF(names), count)};
        count++;
    }
    return evd_sheet_find_pairs(reader, sheet, rows, count);
}

void evd_sheet_read_rows(struct evd_sheet_reader *reader, struct evd_result_sheet *sheet, bool adds_studies) {
    struct evd_sheet_place place = {.sheet = sheet,
                                    .rows_are_experiments = evd_sheet_rows_are_experiments(reader, sheet)};
    struct evd_text subgroup = {0};
    struct evd_sheet_sums all = evd_sheet_sums_new(reader, sheet), section = evd_sheet_sums_new(reader, sheet);
    const bool uses_title = evd_recipe_uses_title(sheet->recipe);
    /* A sheet that only describes the studies of a person's recipes holds nothing up. */
    place.is_lenient = !adds_studies;
    size_t end = sheet->row_count, filtered = 0;
    int64_t first_filtered = 0;
    for (size_t at = 0; at < sheet->first_data_row; at++)
        if (sheet->rows[at].filled == 1) place.title = evd_sheet_name(reader, first_text(&sheet->rows[at]));
    evd_sheet_remove_codes(reader, sheet);
    place.names_exposures = names_exposures(reader, &place);
    const size_t *pairs = pairs_of(reader, place);
    while (end > sheet->first_data_row &&
           (sheet->rows[end - 1].filled == 1 || skip_reason(sheet, &sheet->rows[end - 1]) != NULL))
        end--;
    for (size_t at = sheet->first_data_row; at < sheet->row_count && !reader->source->failed; at++) {
        place.row = &sheet->rows[at];
        if (place.row->is_filtered) {
            const bool is_lost =
                pass_over(reader, &place) &&
                (!is_read_several_times(reader) || *taker_of(reader, sheet, place.row->number) == EVD_IMPORTED_NONE);
            if (is_lost && filtered++ == 0) first_filtered = place.row->number;
            continue;
        }
        const char *skipped = at < end || place.row->filled > 1 ? skip_reason(sheet, place.row) : "The row is a note.";
        bool is_lone = place.row->filled == 1 && !has_numbers(&place);
        if (skipped != NULL || is_lone) evd_sheet_sums_clear(&section, sheet);
        if (skipped != NULL) {
            evd_sheet_omit(reader, sheet, place.row, skipped);
            if (skipped == IS_TOTAL) evd_sheet_count_filtered(reader, &place);
        } else if (is_lone && uses_title) {
            place.title = evd_sheet_name(reader, first_text(place.row));
        } else if (is_lone && cell_of(&place, EVD_HOLDS_OUTCOME).size_bytes == 0 &&
                   year_in(evd_sheet_row_label(reader, &place)) == 0) {
            if (place.is_lenient)
                evd_sheet_omit(reader, sheet, place.row, "The row is a note.");
            else
                take_section(reader, &place, &subgroup);
        } else if (is_taken_as_total(reader, &place, &all) || is_taken_as_total(reader, &place, &section)) {
            evd_sheet_sums_clear(&section, sheet);
            evd_sheet_count_filtered(reader, &place);
        } else if (is_shifted(reader, &place)) {
            count_incomplete(reader, &place);
        } else {
            evd_sheet_sums_add(&all, &place);
            if (!is_lone) evd_sheet_sums_add(&section, &place);
            advance(reader, &place);
            place.pair = pairs == NULL ? 0 : pairs[at];
            if (!is_lone) read_row(reader, place, subgroup, adds_studies);
            if (is_lone && evd_sheet_row_label(reader, &place).size_bytes > 0)
                read_lone_label(reader, place, adds_studies);
        }
    }
    list_filtered(reader, sheet, filtered, first_filtered);
    evd_sheet_list_unused(reader, sheet);
}
