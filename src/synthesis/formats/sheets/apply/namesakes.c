/* Tells apart the papers that have one label, such as two of one first author in one year. */
#include "synthesis/formats/sheets/apply/apply.h"

#include "evidenced/domain/fold.h"

enum { LETTERS = 26, COMPARED_BYTES = 1000, FIRST_NON_ASCII = 0x80 };

struct evd_sheet_paper {
    const struct evd_result_sheet *sheet; /* of its first row */
    size_t letter;                        /* 0: it stays with the label's first paper */
    struct evd_text arm;                  /* the first that it names, where each arm has a row */
    bool has_namesake, has_all_arms;
};

/* NULL if the sheet has no column that tells papers apart. */
static const struct evd_sheet_column *telling_column(const struct evd_result_sheet *sheet) {
    const struct evd_sheet_column *const *by_role = sheet->by_role;
    if (by_role[EVD_HOLDS_TITLE] != NULL) return by_role[EVD_HOLDS_TITLE];
    if (by_role[EVD_HOLDS_DOI] != NULL) return by_role[EVD_HOLDS_DOI];
    if (by_role[EVD_HOLDS_PMID] != NULL) return by_role[EVD_HOLDS_PMID];
    return by_role[EVD_HOLDS_STUDY] == NULL ? by_role[EVD_HOLDS_AUTHOR] : NULL;
}

/* Without spaces and punctuation, which vary from row to row. So do a DOI's address and a year among authors. */
static struct evd_text essence_of(struct evd_sheet_reader *reader, struct evd_text text, enum evd_column_role role) {
    if (evd_sheet_cell_is_missing(text)) return EVD_TEXT("");
    if (role == EVD_HOLDS_DOI) text = tail(text, find(text, "10."));
    text = evd_fold(evd_text_cut(text, COMPARED_BYTES), EVD_FOLD_HEADING, reader->arena);
    char *bytes = EVD_NEW_ARRAY(reader->arena, char, text.size_bytes + 1);
    size_t size = 0;
    for (size_t i = 0; i < text.size_bytes; i++)
        if (is_letter(text.bytes[i]) || (unsigned char)text.bytes[i] >= FIRST_NON_ASCII ||
            (is_digit(text.bytes[i]) && role != EVD_HOLDS_AUTHOR))
            bytes[size++] = text.bytes[i];
    return size == 0 ? text : (struct evd_text){bytes, size};
}

/*
 * Asks whether rows with one label are different studies. Only a person's answer separates them. None is proposed for a
 * column of study names, because a team's own name may cover several reports.
 */
static bool are_apart(struct evd_sheet_reader *reader, const struct evd_sheet_place *place,
                      const struct evd_sheet_column *column) {
    static struct evd_imported_option options[] = {OPTION("apart", "Different studies"),
                                                   OPTION("same", "Reports or spellings of one study")};
    const bool is_named = place->sheet->by_role[EVD_HOLDS_STUDY] != NULL;
    const struct evd_imported_question question = {.id = evd_sheet_question_id(reader, "namesakes", place->sheet->name),
                                                   DOUBT(options, 1),
                                                   .proposal = is_named ? EVD_TEXT("") : options[0].value};
    const struct evd_text answer = evd_sheet_ask_at(
        reader, place->sheet, place->row, column, question,
        " differs from an earlier row of " EVD_TEXT_FMT ". What are such rows?", EVD_TEXT_ARG(place->label));
    return equals(answer, "apart");
}

static struct evd_text lettered(const struct evd_sheet_reader *reader, struct evd_text label, size_t number) {
    const bool has_year = is_digit(char_at(label, label.size_bytes - 1));
    char letters[16] = "";
    size_t start = sizeof letters - 1;
    for (number++; number > 0; number = (number - 1) / LETTERS)
        letters[--start] = (char)('a' + (number - 1) % LETTERS);
    return evd_text_print(reader->arena, EVD_TEXT_FMT "%s%s", EVD_TEXT_ARG(label), has_year ? "" : " ",
                          letters + start);
}

static bool is_free(struct evd_sheet_reader *reader, struct evd_text label) {
    return *evd_sheet_position(reader, &reader->positions.study, &label, 1) == EVD_IMPORTED_NONE &&
           !evd_sheet_is_written_label(reader, label);
}

/* The number of the label's next paper: 0 for the first, and then that of a letter which no study has. */
static size_t next_letter(struct evd_sheet_reader *reader, const struct evd_sheet_place *place,
                          const struct evd_sheet_column *column) {
    size_t *last = evd_sheet_position(reader, &reader->positions.last_paper, &place->label, 1);
    if (*last == EVD_IMPORTED_NONE) return *last = 0;
    if (!are_apart(reader, place, column)) return 0;
    do
        ++*last;
    while (!is_free(reader, lettered(reader, place->label, *last)));
    return *last;
}

static size_t add_paper(struct evd_sheet_reader *reader, const struct evd_sheet_place *place,
                        const struct evd_sheet_column *column) {
    size_t *first = evd_sheet_position(reader, &reader->positions.first_paper, &place->label, 1);
    const size_t at = reader->paper_count, letter = next_letter(reader, place, column);
    *EVD_SHEET_APPEND(reader, reader->papers, reader->paper_count) =
        (struct evd_sheet_paper){.sheet = place->sheet, .letter = letter};
    if (*first == EVD_IMPORTED_NONE)
        *first = at;
    else
        reader->papers[*first].has_namesake = reader->papers[at].has_namesake = true;
    return at;
}

static void note_arm(const struct evd_sheet_place *place, struct evd_sheet_paper *paper) {
    const struct evd_sheet_column *const *by_role = place->sheet->by_role;
    if (place->sheet->block_count == 0) return;
    const struct evd_text arm =
        by_role[EVD_HOLDS_ARM] != NULL ? place->arm : evd_sheet_text(place->row, by_role[EVD_HOLDS_IS_CONTROL]);
    paper->has_all_arms |= (by_role[EVD_HOLDS_ARM] == NULL && by_role[EVD_HOLDS_IS_CONTROL] == NULL) ||
                           (paper->arm.size_bytes > 0 && !evd_text_equal_ignoring_case(paper->arm, arm));
    if (paper->arm.size_bytes == 0) paper->arm = arm;
}

struct evd_text evd_sheet_paper_label(struct evd_sheet_reader *reader, const struct evd_sheet_place *place) {
    const struct evd_sheet_column *column = telling_column(place->sheet);
    if (column == NULL) return place->label;
    const struct evd_text names[] = {place->label,
                                     essence_of(reader, evd_sheet_text(place->row, column), column->role)},
                          in_sheet[] = {place->label, place->sheet->name};
    /* Another sheet may tell papers by another column, which says nothing against this one. */
    size_t *role = evd_sheet_position(reader, &reader->positions.paper_column, &place->label, 1),
           *latest = evd_sheet_position(reader, &reader->positions.latest_paper, in_sheet, 2);
    if (*role == EVD_IMPORTED_NONE) *role = column->role;
    if (names[1].size_bytes > 0 && *role == column->role) {
        size_t *at = evd_sheet_position(reader, &reader->positions.paper, names, 2);
        if (*at == EVD_IMPORTED_NONE) *at = add_paper(reader, place, column);
        *latest = *at;
    }
    if (*latest == EVD_IMPORTED_NONE) return place->label;
    struct evd_sheet_paper *paper = &reader->papers[*latest];
    note_arm(place, paper);
    return paper->letter == 0 ? place->label : lettered(reader, place->label, paper->letter);
}

void evd_sheet_finish_papers(struct evd_sheet_reader *reader) {
    for (size_t at = 0; at < reader->paper_count; at++) {
        const struct evd_sheet_paper *paper = &reader->papers[at];
        if (!paper->has_namesake || paper->has_all_arms) continue;
        const struct evd_text id = evd_sheet_question_id(reader, "namesakes", paper->sheet->name);
        const size_t asked = *evd_sheet_position(reader, &reader->positions.question, &id, 1);
        if (asked != EVD_IMPORTED_NONE) reader->review.questions[asked].proposal = EVD_TEXT("");
    }
    for (size_t at = 0; at < reader->review.study_count; at++) {
        struct evd_text *label = &reader->review.studies[at].label;
        const size_t last = *evd_sheet_position(reader, &reader->positions.last_paper, label, 1);
        if (last != EVD_IMPORTED_NONE && last > 0 && is_free(reader, lettered(reader, *label, 0)))
            *label = lettered(reader, *label, 0);
    }
}
