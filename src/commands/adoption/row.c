/*
 * One row of a load: its decisions, its answers and its study.
 *
 * A row without a studyId gets its study from the finder. If that is not certain, planning looks for the study that
 * this very record was imported as.
 */
#include "commands/adoption/source.h"
#include "evidenced/domain/forms/cell.h"
#include "evidenced/domain/studies/tag.h"
#include "evidenced/formats/screening_notes.h"
#include "evidenced/formats/spreadsheet.h"
#include "evidenced/records/bson.h"
#include "evidenced/synthesis/domain/imported/answers.h"
#include "evidenced/synthesis/domain/imported/project.h"

#include <assert.h>

/* One row while it is parsed. */
struct parser {
    struct evd_call *call;
    struct evd_load *load;
    struct evd_arena *arena;
    const struct evd_table_row *source;
    struct evd_bulk_row *row;
};

/* Empty for the position of a missing column. */
static struct evd_text cell_at(const struct parser *parser, size_t at) {
    return at < parser->load->columns.count ? evd_text_trim(parser->source->cells[at].text) : EVD_TEXT("");
}

/* As a count or a code, a workbook's 1.00 is 1. */
static struct evd_text code_at(const struct parser *parser, size_t at) {
    return parser->source->cells[at].is_number ? evd_given_whole(cell_at(parser, at)) : cell_at(parser, at);
}

/* The row keeps its first problem. */
static struct evd_bulk_problem *reject(const struct parser *parser, size_t at, enum evd_error_code code) {
    struct evd_bulk_problem *problem = evd_bulk_problem_new(parser->arena, code, NULL);
    if (at < parser->load->columns.count)
        problem->column = evd_text_cut(parser->load->columns.items[at].name, EVD_LIMIT_NAME_BYTES);
    if (parser->row->problem == NULL) parser->row->problem = problem;
    return problem;
}

static struct evd_text copy_text(const struct parser *parser, size_t at, struct evd_text text, size_t max_bytes) {
    if (text.size_bytes > max_bytes)
        reject(parser, at, EVD_ERROR_FIELD_TOO_LONG)->message =
            evd_text_print(parser->arena, "The limit for this cell is %zu bytes.", max_bytes);
    return evd_text_copy(parser->arena, evd_text_cut(text, max_bytes));
}

static void report_omission(const struct parser *parser, const char *what) {
    evd_bulk_report_omission(&parser->load->file.report, what, parser->source->number, parser->call->arena);
}

static struct evd_text copy_reason(const struct parser *parser, struct evd_text reason) {
    if (reason.size_bytes > EVD_LIMIT_LOAD_NOTE_BYTES) report_omission(parser, "Reasons shortened to 8,000 bytes");
    return evd_text_copy(parser->arena, evd_text_cut(reason, EVD_LIMIT_LOAD_NOTE_BYTES));
}

/* For a reason in the row, after its decisions have been read. */
static void report_if_unused(const struct parser *parser, struct evd_text reason) {
    const struct evd_study_patch *patch = parser->row->patch;
    if (reason.size_bytes == 0 || evd_cell_is(reason, "NA;N/A;NaN;NULL")) return;
    for (size_t i = 0; i < patch->decisions.count; i++)
        if (evd_text_equal(patch->decisions.items[i].reason, evd_text_cut(reason, EVD_LIMIT_LOAD_NOTE_BYTES))) return;
    report_omission(parser, "Reasons left out, because they belong to no exclusion");
}

static evd_uuid reviewer_named(const struct parser *parser, size_t at, struct evd_text name) {
    evd_uuid reviewer = evd_load_reviewer(parser->call, name);
    if (evd_uuid_is_nil(reviewer)) (void)reject(parser, at, EVD_ERROR_UNMAPPED_REVIEWER);
    return reviewer;
}

static evd_uuid reviewer_of(const struct parser *parser, size_t column) {
    evd_uuid reviewer =
        column < parser->load->columns.count ? parser->load->columns.items[column].reviewer : evd_uuid_nil();
    if (!evd_uuid_is_nil(reviewer)) return reviewer;
    size_t at = evd_load_column_find(parser->load->columns, EVD_LOAD_REVIEWER, reviewer);
    return reviewer_named(parser, at, cell_at(parser, at));
}

/* Without a reviewer or reason of its own, the vote takes the row's. */
static void parse_decision(const struct parser *parser, size_t at, struct evd_noted_vote vote,
                           struct evd_text noted_reason) {
    struct evd_load_columns columns = parser->load->columns;
    struct evd_study_patch *patch = parser->row->patch;
    struct evd_load_column column = at < columns.count ? columns.items[at] : (struct evd_load_column){.name = {0}};
    bool is_given = evd_load_whole_decision(parser->call).size_bytes > 0;
    struct evd_text word = is_given ? vote.decision : evd_load_decision(parser->call, &column, vote.decision);
    if (evd_load_ignores_reviewer(parser->call, vote.reviewer)) return;
    if (evd_cell_is(word, "undecided;NA;N/A;NaN;NULL")) {
        parser->load->file.report.notes_without_decision += vote.note.size_bytes > 0;
        return;
    }
    struct evd_external_decision decision = {.stage = parser->call->ids.stage,
                                             .unsure = evd_cell_is(word, "maybe;unsure")};
    if (vote.note.size_bytes > 0) decision.notes = copy_text(parser, at, vote.note, EVD_LIMIT_LOAD_NOTE_BYTES);
    decision.reviewer =
        vote.reviewer.size_bytes > 0 ? reviewer_named(parser, at, vote.reviewer) : reviewer_of(parser, at);
    if (decision.unsure || evd_cell_is(word, "include;included;relevant;yes;y;true"))
        decision.verdict = evd_name_of(EVD_VERDICT_INCLUDE);
    else if (evd_cell_is(word, "exclude;excluded;irrelevant;no;n;false"))
        decision.verdict = evd_name_of(EVD_VERDICT_EXCLUDE);
    else if (!evd_cell_is(word, "<clear>"))
        reject(parser, at, EVD_ERROR_NOT_A_DECISION)->message =
            EVD_TEXT("This decision is unknown or ambiguous. Map each value, as in coding=-1=exclude.");
    size_t reason = evd_load_column_find(columns, EVD_LOAD_REASON, column.reviewer);
    if (reason == columns.count && decision.verdict.value == EVD_VERDICT_EXCLUDE)
        reason = evd_load_column_find(columns, EVD_LOAD_REASON, evd_uuid_nil());
    if (noted_reason.size_bytes > 0 && decision.verdict.value == EVD_VERDICT_EXCLUDE)
        decision.reason = copy_reason(parser, noted_reason);
    else if (cell_at(parser, reason).size_bytes > 0)
        decision.reason = copy_reason(parser, cell_at(parser, reason));
    for (size_t i = 0; i < patch->decisions.count; i++)
        if (evd_uuid_equal(patch->decisions.items[i].reviewer, decision.reviewer))
            (void)reject(parser, at, EVD_ERROR_EXISTING_DECISION);
    EVD_LIST_PUT(parser->arena, patch->decisions, NULL, &decision);
}

/* SyRF's wide format has a study's votes in one cell, and their reviewers in another. */
static void parse_listed_decisions(const struct parser *parser, size_t at) {
    const size_t named = evd_load_column_find(parser->load->columns, EVD_LOAD_REVIEWER, evd_uuid_nil());
    struct evd_screening_notes notes;
    if (!evd_screening_notes_split(cell_at(parser, named), code_at(parser, at), &notes))
        reject(parser, at, EVD_ERROR_NOT_A_DECISION)->message =
            evd_text_print(parser->arena, "The row needs one reviewer for each of these decisions, and at most %d.",
                           EVD_LIMIT_SUMMARY_MEMBERS);
    for (size_t i = 0; i < notes.count && parser->row->problem == NULL; i++)
        parse_decision(parser, at, notes.votes[i], EVD_TEXT(""));
}

/* Covidence exports each list as a file, and marks only the studies excluded at full text, by their reason. */
static void parse_list_entry(const struct parser *parser) {
    struct evd_load *load = parser->load;
    size_t at = evd_load_column_find(load->columns, EVD_LOAD_NOTES, evd_uuid_nil());
    struct evd_text reason = evd_screening_notes_covidence_reason(cell_at(parser, at));
    struct evd_noted_vote vote = {.decision = evd_load_whole_decision(parser->call)};
    if (vote.decision.size_bytes == 0) {
        if (load->has_other_notes || parser->row->patch->decisions.count > 0) return;
        if (reason.bytes == NULL) {
            if (load->first_row_without == 0) load->first_row_without = parser->source->number;
            return;
        }
        load->covidence_rows++;
        vote.decision = EVD_TEXT("exclude");
    }
    if (reason.bytes != NULL && evd_cell_is(vote.decision, "include"))
        reject(parser, at, EVD_ERROR_NOT_A_DECISION)->message =
            EVD_TEXT("The whole file is to be included, but this record has an exclusion reason. If that is right, map "
                     "the notes to ignore.");
    vote.note = evd_screening_notes_covidence_note(cell_at(parser, at));
    load->has_noted_votes |= reason.bytes != NULL || vote.note.size_bytes > 0;
    parse_decision(parser, at, vote, reason);
}

static void parse_notes(const struct parser *parser, size_t at) {
    struct evd_screening_notes notes;
    if (evd_load_whole_decision(parser->call).size_bytes > 0) return; /* they are from an earlier review */
    if (!evd_screening_notes_parse(cell_at(parser, at), evd_call_arena(parser->call), &notes))
        reject(parser, at, EVD_ERROR_NOT_A_DECISION)->message = evd_text_print(
            parser->arena, "The list after RAYYAN-INCLUSION or USER-NOTES is damaged, or has more than %d names.",
            EVD_LIMIT_SUMMARY_MEMBERS);
    parser->load->has_noted_votes |= notes.count > 0;
    parser->load->file.report.notes_without_decision += (int64_t)notes.notes_without_vote;
    for (size_t i = 0; i < notes.count && parser->row->problem == NULL; i++)
        parse_decision(parser, at, notes.votes[i], notes.reason);
    report_if_unused(parser, notes.reason);
    if (notes.has_earlier_review)
        report_omission(parser, "Votes and labels left out, because they are from an earlier Rayyan review");
    if (notes.has_unknown_entry)
        report_omission(parser, "Rayyan entries left out, because they are not votes, reasons, labels or notes");
}

/* Adds a comment to the decision of its column's member, or else to all of the row's decisions. */
static void parse_comment(const struct parser *parser, size_t at) {
    struct evd_study_patch *patch = parser->row->patch;
    evd_uuid author = parser->load->columns.items[at].reviewer;
    bool is_kept = false;
    for (size_t i = 0; i < patch->decisions.count; i++) {
        struct evd_external_decision *decision = &patch->decisions.items[i];
        if (!evd_uuid_is_nil(author) && !evd_uuid_equal(author, decision->reviewer)) continue;
        decision->notes = copy_text(parser, at, evd_notes_join(decision->notes, cell_at(parser, at), parser->arena),
                                    EVD_LIMIT_LOAD_NOTE_BYTES);
        is_kept = true;
    }
    parser->load->file.report.notes_without_decision += !is_kept;
}

/* Refuses a cell whose text is not what its author saw. */
static void check_cell(const struct parser *parser, size_t at) {
    const struct evd_load_column *column = &parser->load->columns.items[at];
    enum evd_cell_display display = parser->source->cells[at].display;
    if (evd_spreadsheet_is_error(cell_at(parser, at))) (void)reject(parser, at, EVD_ERROR_SPREADSHEET_ERROR);
    evd_bulk_file_report_struck(parser->call, &parser->load->file, parser->source, at);
    if (display == EVD_DISPLAY_SAME) return;
    if (display == EVD_DISPLAY_SAME_NUMBER && column->target == EVD_LOAD_QUESTION) {
        int kind = evd_definition_question(parser->load->form, column->question)->kind.value;
        if (kind == EVD_QUESTION_INTEGER || kind == EVD_QUESTION_DECIMAL) return;
    }
    reject(parser, at, EVD_ERROR_UNUSABLE_COLUMN)->message =
        display == EVD_DISPLAY_MERGED
            ? EVD_TEXT(
                  "This cell is merged with the one to its left. Unmerge them, and give each column its own value.")
            : evd_text_print(parser->arena,
                             "This cell holds " EVD_TEXT_FMT
                             ", but its format shows something else. Format it as Text and type it again.",
                             EVD_TEXT_ARG(cell_at(parser, at)));
}

static void add_value(const struct parser *parser, size_t at, evd_uuid reviewer, const struct evd_answer *answer) {
    size_t *count = &parser->row->patch->external.count;
    parser->load->has_work |= !evd_uuid_is_nil(reviewer);
    if (*count == EVD_EXTERNAL_VALUES) (void)reject(parser, at, EVD_ERROR_TOO_MANY_VALUES);
    if (parser->row->problem == NULL)
        parser->load->values[(*count)++] =
            evd_external_value_of(parser->call->ids.stage, reviewer, answer, parser->arena);
}

static void parse_external_id(const struct parser *parser, size_t at) {
    struct evd_answer_value value = {.kind = EVD_ANSWER_TEXT,
                                     .text = copy_text(parser, at, cell_at(parser, at), EVD_LIMIT_NAME_BYTES)};
    if (parser->source->cells[at].lost_digits) (void)reject(parser, at, EVD_ERROR_LOST_DIGITS);
    if (evd_cell_is(value.text, "<clear>")) value.kind = EVD_ANSWER_NONE;
    add_value(parser, at, evd_uuid_nil(), &(struct evd_answer){.question = EVD_TEXT("externalId"), .value = &value});
}

static void parse_labels(const struct parser *parser, size_t at) {
    struct evd_text list = evd_screening_notes_labels(cell_at(parser, at));
    while (list.size_bytes > 0 && parser->row->problem == NULL) {
        struct evd_text label = evd_screening_notes_take_label(&list);
        struct evd_text name = evd_text_trim(evd_text_cut(label, EVD_TAG_NAME_BYTES));
        if (evd_text_is_blank(name)) continue;
        if (label.size_bytes > EVD_TAG_NAME_BYTES) report_omission(parser, "Labels shortened to 100 bytes");
        const struct evd_answer_value value = {.kind = EVD_ANSWER_TEXT, .text = evd_text_copy(parser->arena, name)};
        add_value(parser, at, evd_uuid_nil(),
                  &(struct evd_answer){.question = EVD_TEXT(EVD_EXTERNAL_LABEL), .value = &value});
        parser->load->file.report.labels++;
        parser->load->has_noted_votes = true;
    }
}

/* Reports what a cell holds that the row has not taken. */
static void report_unread(const struct parser *parser, size_t at) {
    enum evd_load_target target = parser->load->columns.items[at].target;
    struct evd_text cell = cell_at(parser, at);
    bool is_overruled = target == EVD_LOAD_NOTES && evd_load_whole_decision(parser->call).size_bytes > 0;
    if (target == EVD_LOAD_REASON) report_if_unused(parser, cell);
    if (!parser->load->has_other_notes) return;
    if ((target == EVD_LOAD_IGNORE || is_overruled) && evd_screening_notes_have_votes(cell))
        report_omission(parser, "Votes in the notes left out, because the decisions come from elsewhere");
    if (target == EVD_LOAD_IGNORE && evd_screening_notes_labels(cell).size_bytes > 0)
        report_omission(parser, "Lists of labels left out, because the notes are not read");
}

/* `7,163` and `1.500` are clear in a file whose other numbers all have decimal commas. */
static struct evd_text number_at(const struct parser *parser, size_t at, struct evd_text text, int kind) {
    const enum evd_decimal_mark separator = evd_decimal_mark_in_doubt(text);
    bool is_in_doubt = kind == EVD_QUESTION_DECIMAL ? separator == EVD_MARK_COMMA
                                                    : kind == EVD_QUESTION_INTEGER && separator == EVD_MARK_POINT;
    if (!is_in_doubt || parser->source->cells[at].is_number || evd_load_decimal_mark(parser->load) != EVD_MARK_COMMA)
        return text;
    return evd_decimal_mark_resolve(text, kind == EVD_QUESTION_DECIMAL, parser->arena);
}

/* Parses the answers of the columns that have the same reviewer as the one at `first`. */
static void parse_answers(const struct parser *parser, size_t first) {
    struct evd_load_columns columns = parser->load->columns;
    struct evd_cell items[EVD_LIMIT_IMPORT_COLUMNS + 1];
    size_t positions[EVD_LIMIT_IMPORT_COLUMNS + 1];
    struct evd_cells cells = {parser->load->form, items, 0};
    struct evd_errors errors;
    for (size_t at = first; at < columns.count; at++) {
        if (columns.items[at].target != EVD_LOAD_QUESTION || cell_at(parser, at).size_bytes == 0 ||
            !evd_uuid_equal(columns.items[at].reviewer, columns.items[first].reviewer))
            continue;
        const struct evd_text cell = evd_load_cell_without_codes(parser->load, at, cell_at(parser, at), parser->arena);
        if (cell.size_bytes < cell_at(parser, at).size_bytes)
            report_omission(parser, "Numbers left out, because they stand for a missing value");
        if (cell.size_bytes == 0) continue;
        positions[cells.count] = at;
        const struct evd_question *question = evd_definition_question(cells.definition, columns.items[at].question);
        bool is_code = question->kind.value == EVD_QUESTION_INTEGER || question->kind.value == EVD_QUESTION_BOOLEAN ||
                       question->options.count > 0;
        struct evd_text text = number_at(parser, at, is_code ? code_at(parser, at) : cell, question->kind.value);
        items[cells.count++] = (struct evd_cell){question, copy_text(parser, at, text, EVD_ANSWER_TEXT_BYTES)};
    }
    const struct evd_cell listed = evd_cells_listed_outcome(&cells);
    if (listed.question != NULL && !evd_load_columns_answer(columns, listed.question)) {
        positions[cells.count] = first;
        items[cells.count++] = listed;
    }
    evd_errors_init(&errors, parser->arena);
    for (size_t i = 0; i < cells.count && parser->row->problem == NULL; i++) {
        struct evd_cell_answers answers = evd_cell_parse(&cells, items[i], &errors);
        if (errors.count > 0) {
            struct evd_bulk_problem *problem = reject(parser, positions[i], EVD_ERROR_UNUSABLE_COLUMN);
            problem->code = evd_text_from(errors.items->code);
            struct evd_text message = evd_text_print(parser->arena, EVD_TEXT_FMT " The cell has \"" EVD_TEXT_FMT "\".",
                                                     EVD_TEXT_ARG(errors.items->message), EVD_TEXT_ARG(items[i].text));
            problem->message = evd_text_cut(message, EVD_PROBLEM_BYTES);
        }
        for (size_t at = 0; at < answers.count; at++)
            add_value(parser, positions[i], reviewer_of(parser, first), &answers.items[at]);
    }
}

/* The same row as the import reads it; NULL if it reads none. */
static const struct evd_reference_row *read_reference(const struct parser *parser) {
    struct evd_import_file *references = &parser->load->references;
    struct evd_reference_row *row = &references->row;
    struct evd_table_refusal refusal;
    enum evd_references_next next = references->reader == NULL ? EVD_REFERENCES_END : EVD_REFERENCES_ROW;
    while (next == EVD_REFERENCES_ROW && row->last_number < parser->source->number)
        next = evd_references_next(references->reader, row, &refusal);
    if (next == EVD_REFERENCES_REFUSED) parser->load->file.refusal = evd_file_refusal(parser->call, &refusal);
    return next == EVD_REFERENCES_ROW && row->number == parser->source->number && row->result != EVD_REFERENCE_EMPTY
               ? row
               : NULL;
}

/* A pick that does not fit may be for another file, or for this one before its rows moved. */
static void check_pick(const struct parser *parser, const struct evd_pick *pick, const struct evd_found *found) {
    bool is_new = evd_uuid_is_nil(pick->study);
    if (found->is_certain && is_new && !found->has_copy)
        report_omission(parser,
                        "Picks of a new study left out, because the row clearly matches a study or an earlier row");
    if (found->is_certain && (is_new || evd_uuid_equal(pick->study, found->studies[0]))) return;
    struct evd_bulk_problem *problem = reject(parser, SIZE_MAX, EVD_ERROR_AMBIGUOUS_MATCH);
    problem->candidates.items = evd_arena_copy(parser->arena, found->studies, sizeof found->studies);
    problem->candidates.count = found->count;
    if (!is_new)
        problem->message = EVD_TEXT("The study picked for this row is not among its candidates.");
    else if (found->count == 0 || found->is_only_similar)
        problem->message = EVD_TEXT(
            "This row is picked as a new study, which must be imported first. That needs a title or an identifier.");
    else
        problem->message = EVD_TEXT("Nothing in this row tells it from these studies, so it cannot be a new one.");
}

static void report_weak_match(const struct parser *parser, const struct evd_study *cited) {
    enum { CITED_BYTES = 100 };
    struct evd_bulk_report *report = &parser->load->file.report;
    struct evd_arena *arena = parser->call->arena;
    if (report->weakly_matched++ == 0)
        report->weak_matches.items = EVD_NEW_ARRAY(arena, struct evd_weak_match, EVD_LIMIT_PAGE);
    if (report->weak_matches.count == EVD_LIMIT_PAGE) return;
    report->weak_matches.items[report->weak_matches.count++] = (struct evd_weak_match){
        .row = parser->row->row,
        .cited_as = evd_text_copy(arena, evd_text_cut(evd_finder_describe_row(cited, parser->arena), CITED_BYTES)),
        .study = parser->row->study};
}

/* A name alone is enough where the stage holds just one such study and does not screen search results. */
static bool is_doubtful(const struct parser *parser, const struct evd_found *found) {
    return found->is_weak && (!found->is_only_name_in_stage || parser->load->rules->profile != NULL);
}

static void reject_candidates(const struct parser *parser, const struct evd_study *cited, const struct evd_found *found,
                              const char *message) {
    struct evd_bulk_problem *problem = reject(parser, SIZE_MAX, EVD_ERROR_AMBIGUOUS_MATCH);
    problem->candidates.items = evd_arena_copy(parser->arena, found->studies, sizeof found->studies);
    problem->candidates.count = found->count;
    problem->title =
        evd_text_copy(parser->arena, evd_text_cut(evd_finder_describe_row(cited, parser->arena), EVD_LIMIT_NAME_BYTES));
    problem->message = evd_text_from(message);
}

/* For a row that has its study. `name` is what it calls that. */
static void check_shared_pick(const struct parser *parser, struct evd_text name) {
    const int64_t picked = evd_picks_note_row(&parser->load->picks, parser->row->study, name);
    if (picked == 0) return;
    const int64_t own = parser->source->number;
    evd_bulk_report_omission(&parser->load->file.report,
                             "Picks of a study that another row names differently, so that both count as one study",
                             evd_picks_find(parser->load->picks, own) != NULL ? own : picked, parser->call->arena);
}

/* False if the text is no id. */
static bool take_id(const struct parser *parser, struct evd_text id) {
    if (!evd_uuid_parse(id, &parser->row->study)) return false;
    check_shared_pick(parser, id);
    return true;
}

/* Gives the row its study, or its problem. False if it has neither yet. */
static bool take_found(const struct parser *parser, const struct evd_study *cited, struct evd_found *ret_found) {
    const struct evd_pick *pick = evd_picks_find(parser->load->picks, parser->source->number);
    const struct evd_found found = *ret_found = evd_load_find_study(parser->load, cited, pick, parser->arena);
    if (pick != NULL) check_pick(parser, pick, &found);
    if (!found.is_certain && found.is_excluded && !found.is_only_similar && found.count == 1) {
        reject_candidates(parser, cited, &found,
                          "Screening has excluded the only study of this name. Pick it if it is the one, or add the "
                          "row as a new study.");
        return true;
    }
    if (!found.is_certain) return false;
    parser->row->study = found.studies[0];
    if (is_doubtful(parser, &found)) report_weak_match(parser, cited);
    check_shared_pick(parser, evd_finder_describe_row(cited, parser->arena));
    if (found.is_excluded)
        report_omission(parser,
                        "Rows that are loaded but will not count, because screening has excluded their studies");
    return true;
}

static void reject_unmatched(const struct parser *parser, const struct evd_study *cited, struct evd_text name) {
    enum { NAME_BYTES = 200 };
    struct evd_bulk_problem *problem = reject(parser, SIZE_MAX, EVD_ERROR_UNMATCHED_ROW);
    if (parser->load->columns.lack_citations) problem->message = EVD_TEXT(EVD_LOAD_SYRF_WITHOUT_CITATIONS);
    if (name.size_bytes == 0) return;
    problem->title = evd_text_copy(parser->arena, evd_text_cut(name, NAME_BYTES));
    problem->message =
        evd_text_print(parser->arena, "No study matches “" EVD_TEXT_FMT "”. Import it first, or give its title or DOI.",
                       EVD_TEXT_ARG(problem->title));
    /* A paper often appears online in the year before its issue. */
    const struct evd_found near = evd_finder_find_near_year(&parser->load->studies.finder, cited, parser->arena);
    if (near.count == 0) return;
    problem->candidates.items = evd_arena_copy(parser->arena, near.studies, sizeof near.studies);
    problem->candidates.count = near.count;
    problem->message = evd_text_print(parser->arena,
                                      "No study matches “" EVD_TEXT_FMT
                                      "”, but its author has one a year apart. Pick that if it is the same.",
                                      EVD_TEXT_ARG(problem->title));
}

static void find_study(const struct parser *parser) {
    static const struct evd_reference_row no_fields = {.result = EVD_REFERENCE_EMPTY};
    const struct evd_reference_row *record = read_reference(parser);
    struct evd_bulk_row *row = parser->row;
    if (record == NULL) record = &no_fields;
    if (record->result == EVD_REFERENCE_REFUSED && record->refusal.code != EVD_ERROR_NEITHER_TITLE_NOR_IDENTIFIER) {
        (void)reject(parser, record->refusal.column - 1, record->refusal.code);
        return;
    }
    struct evd_study study = evd_load_row_study(parser->load, record->study, parser->source->cells, parser->arena);
    struct evd_found found;
    struct evd_image image = evd_bson_encode(&evd_type_study_row, &record->study, parser->arena);
    /* Counted whatever is found, so that a resumed upload cuts the same chunks. */
    parser->load->file.staged_bytes += image.size_bytes;
    if (take_found(parser, &study, &found)) return;
    if (record->result != EVD_REFERENCE_READ && study.labels.count == 0 && study.authors.size_bytes == 0)
        (void)reject(parser, SIZE_MAX, EVD_ERROR_NEITHER_TITLE_NOR_IDENTIFIER);
    else if (record->result != EVD_REFERENCE_READ && found.count == 0 && row->problem == NULL)
        reject_unmatched(parser, &study,
                         evd_finder_describe_row(&study, parser->arena)); /* it cannot have been imported */
    row->candidates.items = evd_arena_copy(parser->arena, found.studies, sizeof found.studies);
    row->candidates.count = found.count;
    /* Deep copies, because the reader reuses the row's memory. */
    row->source = evd_source_record_copy(&record->source, parser->arena);
    row->reference = EVD_NEW(parser->arena, struct evd_study_row);
    if (evd_bson_decode(&evd_type_study_row, image.bson, image.size_bytes, parser->arena, row->reference) !=
        EVD_DECODED)
        (void)reject(parser, SIZE_MAX, EVD_ERROR_FIELD_TOO_LONG);
}

static void find_named_study(const struct parser *parser, const struct evd_loaded_study *loaded) {
    const struct evd_study cited = evd_loaded_study_cited(loaded, parser->arena);
    struct evd_found found;
    if (take_id(parser, loaded->study->label) || take_found(parser, &cited, &found)) return;
    if (found.count == 0)
        reject_unmatched(parser, &cited, loaded->study->label);
    else
        reject_candidates(
            parser, &cited, &found,
            found.count > 1
                ? "Several studies may be meant. Pick one, or merge them if they are duplicates."
                : "A study fits this row only in part. Pick it if it is the same, or add the row as a new study.");
}

/* Row numbers start again on each sheet. */
static void name_sheet(const struct parser *parser, const struct evd_imported_study *study) {
    struct evd_bulk_problem *problem = parser->row->problem;
    if (problem == NULL || evd_text_equal(study->sheet, parser->load->results.items->study->sheet)) return;
    problem->sheet = evd_text_cut(study->sheet, EVD_LIMIT_NAME_BYTES);
    problem->message =
        evd_text_cut(evd_text_print(parser->arena, "Sheet “" EVD_TEXT_FMT "”, row %lld: " EVD_TEXT_FMT,
                                    EVD_TEXT_ARG(study->sheet), (long long)study->row, EVD_TEXT_ARG(problem->message)),
                     EVD_PROBLEM_BYTES);
}

/* One study of a table of results. */
static bool read_results(const struct parser *parser, const struct evd_loaded_study *loaded) {
    struct evd_load *load = parser->load;
    struct evd_study_patch *patch = parser->row->patch;
    const evd_uuid reviewer = reviewer_named(parser, SIZE_MAX, loaded->reviewer);
    const struct evd_imported_answers answers = evd_loaded_study_answers(load, loaded);
    if (answers.omission_count > 0 && evd_load_skips_unreadable(parser->call))
        report_omission(parser, "Studies with numbers or answers left out, because the form does not take them");
    else if (answers.omission_count > 0) {
        struct evd_bulk_problem *problem = reject(parser, SIZE_MAX, EVD_ERROR_UNUSABLE_COLUMN);
        problem->advice = EVD_TEXT("To leave out what the form does not take, answer unreadable=skip.");
        problem->message = evd_text_cut(evd_text_print(parser->arena, EVD_TEXT_FMT ": " EVD_TEXT_FMT,
                                                       EVD_TEXT_ARG(answers.omissions->where),
                                                       EVD_TEXT_ARG(answers.omissions->reason)),
                                        EVD_PROBLEM_BYTES);
    }
    if (answers.count > EVD_LIMIT_PINS) (void)reject(parser, SIZE_MAX, EVD_ERROR_TOO_MANY_VALUES);
    for (size_t i = 0; i < answers.count && parser->row->problem == NULL; i++)
        add_value(parser, SIZE_MAX, reviewer, &answers.items[i]);
    if (parser->row->problem == NULL && patch->external.count == 0) return false;
    if (parser->row->problem != NULL) patch->external.count = 0;
    if (patch->external.count > 0)
        evd_external_value_add_untaken(load->values, answers.untaken, answers.untaken_count, parser->arena);
    /* A deep copy, because the values borrow from the attempt, and a retried part keeps its chunk. */
    patch->external.items = load->values;
    const struct evd_image image = evd_bson_encode(&evd_type_study_patch, patch, parser->arena);
    bool is_copied =
        evd_bson_decode(&evd_type_study_patch, image.bson, image.size_bytes, parser->arena, patch) == EVD_DECODED;
    assert(is_copied); /* the answers passed the checks of a Save */
    load->file.staged_bytes += image.size_bytes;
    find_named_study(parser, loaded);
    name_sheet(parser, loaded->study);
    return true;
}

/* A resumed upload must cut the same chunks, so joined rows have a budget apart from `staged_bytes`. */
static void join_options(const struct parser *parser) {
    enum { MOST_JOINED_BYTES = 8 * EVD_LIMIT_IMPORT_BATCH_BYTES };
    struct evd_load *load = parser->load;
    struct evd_bulk_row *row = parser->row;
    if (load->file.chunk.rows.count == 0) load->joined_bytes = 0;
    if (load->form == NULL || row->problem != NULL || evd_uuid_is_nil(row->study) ||
        load->joined_bytes > MOST_JOINED_BYTES)
        return;
    if (evd_external_options_join(&load->options, load->form, row->study, row->patch, parser->arena))
        report_omission(parser, "Rows whose option was joined with the others that this file gives for the question");
    if (load->options.count > 0)
        load->joined_bytes += evd_bson_encode(&evd_type_study_patch, row->patch, parser->arena).size_bytes;
}

bool evd_load_read_row(struct evd_call *call, const struct evd_table_row *source, struct evd_bulk_row *row) {
    struct evd_load *load = call->parts.state;
    const struct parser parser = {call, load, &call->parts.arenas[EVD_BULK_CHUNK_ARENA], source, row};
    struct evd_study_patch *patch = row->patch;
    const struct evd_reference_row *record = &load->references.row;
    size_t named = evd_load_column_find(load->columns, EVD_LOAD_REVIEWER, evd_uuid_nil());
    if (load->results.count == 0 && evd_load_ignores_reviewer(call, cell_at(&parser, named))) return false;
    if (evd_picks_skip(load->picks, source->number)) {
        report_omission(&parser, "Rows left out on request");
        load->has_work = true;
        return false;
    }
    if (load->results.count > 0) return read_results(&parser, &load->results.items[load->results.next - 1]);
    if (load->file.table == NULL && record->has_cut_notes)
        reject(&parser, SIZE_MAX, EVD_ERROR_FIELD_TOO_LONG)->message =
            evd_text_print(parser.arena, "The limits are %d bytes for a record's notes and %d for a mapped tag.",
                           EVD_REFERENCE_NOTES_BYTES, EVD_LIMIT_NAME_BYTES);
    /* A damaged record may have lost its decisions. */
    if (load->file.table == NULL && record->result == EVD_REFERENCE_REFUSED &&
        record->refusal.code != EVD_ERROR_NEITHER_TITLE_NOR_IDENTIFIER)
        (void)reject(&parser, SIZE_MAX, record->refusal.code);
    for (size_t at = 0; at < load->columns.count; at++)
        if (load->columns.items[at].target != EVD_LOAD_IGNORE) check_cell(&parser, at);
    for (size_t at = 0; at < load->columns.count; at++) {
        const struct evd_load_column *column = &load->columns.items[at];
        if (column->target == EVD_LOAD_QUESTION &&
            evd_load_column_find(load->columns, column->target, column->reviewer) == at)
            parse_answers(&parser, at);
        if (cell_at(&parser, at).size_bytes == 0) continue;
        if (column->target == EVD_LOAD_DECISION && column->is_list) parse_listed_decisions(&parser, at);
        if (column->target == EVD_LOAD_DECISION && !column->is_list)
            parse_decision(&parser, at, (struct evd_noted_vote){.decision = code_at(&parser, at)}, EVD_TEXT(""));
        if (column->target == EVD_LOAD_NOTES) parse_notes(&parser, at);
        if (column->target == EVD_LOAD_NOTES) parse_labels(&parser, at);
        if (column->target == EVD_LOAD_EXTERNAL_ID) parse_external_id(&parser, at);
    }
    parse_list_entry(&parser);
    for (size_t at = 0; at < load->columns.count; at++) {
        if (cell_at(&parser, at).size_bytes == 0) continue;
        if (load->columns.items[at].target == EVD_LOAD_COMMENT) parse_comment(&parser, at);
        report_unread(&parser, at);
    }
    load->has_work |= row->problem != NULL || patch->decisions.count > 0;
    if (row->problem == NULL && patch->decisions.count + patch->external.count == 0) return false;
    if (row->problem != NULL) patch->decisions.count = patch->external.count = 0;
    patch->external.items = evd_arena_copy(parser.arena, load->values, patch->external.count * sizeof *load->values);
    load->file.staged_bytes += evd_bson_encode(&evd_type_bulk_row, row, parser.arena).size_bytes;
    size_t key = evd_load_column_find(load->columns, EVD_LOAD_STUDY_ID, evd_uuid_nil());
    if (cell_at(&parser, key).size_bytes == 0)
        find_study(&parser);
    else if (!take_id(&parser, cell_at(&parser, key)))
        (void)reject(&parser, key, EVD_ERROR_NOT_A_UUID);
    join_options(&parser);
    return true;
}
