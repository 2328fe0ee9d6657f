/* The team's questions and SyRF's labels. An export repeats each answer in every row, and does not say what it is
 * about.
 */
#include "synthesis/formats/syrf/syrf.h"

#include "evidenced/synthesis/domain/imported/answers.h"
#include "evidenced/synthesis/domain/imported/names.h"

#include <assert.h>

enum { OFFERED_COLUMNS = 40, SHOWN_BYTES = 80 };

static struct evd_text answer_of(const struct evd_syrf *syrf, const struct evd_syrf_row *row, size_t column) {
    return evd_syrf_is_coded_missing(syrf, row, column) ? EVD_TEXT("") : row->cells[column];
}

static bool is_same_in_each(const struct evd_syrf *syrf, struct evd_syrf_groups groups, size_t column) {
    for (const struct evd_syrf_rows *rows = groups.items; rows != NULL && rows < groups.items + groups.count; rows++)
        for (size_t i = 1; i < rows->count; i++)
            if (!evd_text_equal_ignoring_case(answer_of(syrf, rows->items[i], column),
                                              answer_of(syrf, rows->items[0], column)))
                return false;
    return true;
}

/* The rows of each cohort, or of each outcome in an experiment, of all studies. */
static struct evd_syrf_groups groups_by(struct evd_syrf *syrf, enum evd_syrf_field field) {
    struct evd_syrf_groups all = {0};
    for (size_t at = 0; at < syrf->studies.count; at++) {
        const struct evd_syrf_groups own = EVD_SYRF_GROUP(syrf, syrf->studies.items[at], field,
                                                          field == EVD_SYRF_OUTCOME ? EVD_SYRF_EXPERIMENT : field);
        for (size_t i = 0; i < own.count; i++)
            *EVD_SHEET_APPEND(&syrf->reader, all.items, all.count) = own.items[i];
    }
    return all;
}

/* Grouping. */

/* Has it one answer for each outcome, and for most of them a name rather than a number or a yes? */
static bool may_name_outcomes(const struct evd_syrf *syrf, struct evd_syrf_groups outcomes, size_t column) {
    size_t named = 0;
    for (size_t i = 0; i < outcomes.count; i++) {
        const struct evd_text text = outcomes.items[i].items[0]->cells[column];
        named += !evd_sheet_cell_is_missing(text) && evd_sheet_cell_parse(text).shape == EVD_SHAPE_TEXT &&
                 !evd_syrf_is_true(text) && !evd_syrf_is_false(text) && !equals(text, "unclear");
    }
    return 2 * named > outcomes.count && is_same_in_each(syrf, outcomes, column);
}

static bool suggests_kind_of_outcome(struct evd_text heading) {
    return contains(heading, "outcome") && !contains(heading, "data") &&
           (contains(heading, "type") || contains(heading, "categor") || contains(heading, "domain") ||
            contains(heading, "class") || contains(heading, "kind") || contains(heading, "which"));
}

void evd_syrf_ask_for_grouping(struct evd_syrf *syrf) {
    struct evd_sheet_reader *reader = &syrf->reader;
    const struct evd_syrf_groups outcomes = groups_by(syrf, EVD_SYRF_OUTCOME),
                                 cohorts = groups_by(syrf, EVD_SYRF_COHORT);
    struct evd_imported_option *options = EVD_NEW_ARRAY(reader->arena, struct evd_imported_option, OFFERED_COLUMNS);
    struct evd_imported_question question = {.id = EVD_TEXT("outcomes"), .options = options, .option_count = 1};
    size_t columns[OFFERED_COLUMNS] = {syrf->columns[EVD_SYRF_OUTCOME_LABEL]};
    options[0] =
        (struct evd_imported_option){EVD_TEXT("OutcomeLabel"), EVD_TEXT("Their labels, as the reviewers typed them")};
    for (size_t at = 0; at < syrf->question_count && question.option_count < OFFERED_COLUMNS; at++) {
        const size_t column = syrf->questions[at];
        const struct evd_text heading = evd_sheet_name(reader, syrf->header->names[column]);
        /* A question that has one answer for each cohort may as well be about the animals. */
        if (heading.size_bytes == 0 || EVD_ARRAY_FIND(options, question.option_count, value, heading) != NULL ||
            !may_name_outcomes(syrf, outcomes, column) ||
            (!contains(heading, "outcome") && is_same_in_each(syrf, cohorts, column)))
            continue;
        if (question.proposal.size_bytes == 0 && suggests_kind_of_outcome(heading)) question.proposal = heading;
        columns[question.option_count] = column;
        options[question.option_count++] =
            (struct evd_imported_option){heading, evd_text_print(reader->arena, "“" EVD_TEXT_FMT "”",
                                                                 EVD_TEXT_ARG(evd_text_cut(heading, SHOWN_BYTES)))};
    }
    syrf->grouping = columns[0];
    if (question.option_count == 1) return;
    question.is_doubt = question.proposal.size_bytes > 0;
    question.answer = question.is_doubt ? question.proposal : options[0].value;
    const struct evd_text answer = evd_sheet_askf(reader, question, "What says which outcomes are pooled together?");
    for (size_t i = 0; i < question.option_count; i++)
        if (evd_text_equal(options[i].value, answer)) syrf->grouping = columns[i];
}

/* Descriptions. */

/* The broadest that it can describe. */
static enum evd_described level_of(const struct evd_syrf *syrf, struct evd_syrf_groups cohorts, size_t column) {
    if (is_same_in_each(syrf, syrf->studies, column)) return EVD_DESCRIBES_STUDY;
    return is_same_in_each(syrf, cohorts, column) ? EVD_DESCRIBES_ARM : EVD_DESCRIBES_RESULT;
}

/* `broadest` is what it describes if all its rows agree. A load follows its form, where that can hold the answers. */
static void add_description(struct evd_syrf *syrf, struct evd_syrf_groups cohorts, size_t column, struct evd_text label,
                            enum evd_described broadest) {
    struct evd_sheet_reader *reader = &syrf->reader;
    struct evd_imported_review *review = &reader->review;
    if (column == EVD_IMPORTED_NONE) return;
    if (review->characteristic_count == EVD_IMPORTED_QUESTIONS) {
        evd_sheet_omit_summary(reader, label, EVD_TEXT("Only the first 200 questions are imported."));
        return;
    }
    label = evd_imported_name_fit(label, EVD_SHEET_NAME_BYTES, reader->arena);
    const enum evd_described least = level_of(syrf, cohorts, column);
    enum evd_described asked = EVD_DESCRIBES_STUDY;
    for (size_t i = 0; i < review->characteristic_count; i++)
        if (evd_text_equal_ignoring_case(review->characteristics[i].label, label))
            label = evd_text_print(reader->arena, EVD_TEXT_FMT " (column %zu)", EVD_TEXT_ARG(label), column + 1);
    const struct evd_definition *form = reader->file->form;
    const bool is_asked = form != NULL && evd_imported_form_describes(form, label, reader->arena, &asked);
    if (form != NULL && !is_asked) /* the load lists it among the file's unread columns */
        label = evd_imported_name_fit(syrf->header->names[column], EVD_SHEET_NAME_BYTES, reader->arena);
    if (is_asked && asked < least)
        evd_sheet_omit_summary(reader, label,
                               evd_text_print(reader->arena,
                                              "The form asks “" EVD_TEXT_FMT "” once, but its answers differ.",
                                              EVD_TEXT_ARG(evd_text_cut(label, SHOWN_BYTES))));
    const bool has_names = column == syrf->columns[EVD_SYRF_OUTCOME_LABEL] ||
                           column == syrf->columns[EVD_SYRF_MODEL_LABELS] ||
                           column == syrf->columns[EVD_SYRF_TREATMENT_LABELS];
    enum evd_described describes = is_asked ? asked : broadest;
    if (describes < least) describes = least;
    syrf->descriptions[review->characteristic_count] =
        (struct evd_syrf_description){.column = column, .is_taken = form == NULL || (is_asked && asked >= least)};
    *EVD_SHEET_APPEND(reader, review->characteristics, review->characteristic_count) =
        (struct evd_imported_characteristic){.label = label, .describes = describes, .has_names = has_names};
}

void evd_syrf_find_descriptions(struct evd_syrf *syrf) {
    static const struct {
        enum evd_syrf_field field;
        const char *label;
        enum evd_described broadest;
    } own[] = {{EVD_SYRF_OUTCOME_LABEL, "Outcome in SyRF", EVD_DESCRIBES_RESULT},
               {EVD_SYRF_TIME, "Time in SyRF", EVD_DESCRIBES_RESULT},
               {EVD_SYRF_EXPERIMENT_LABEL, "Experiment in SyRF", EVD_DESCRIBES_ARM},
               {EVD_SYRF_MODEL_LABELS, "Disease model", EVD_DESCRIBES_ARM},
               {EVD_SYRF_TREATMENT_LABELS, "Treatment", EVD_DESCRIBES_ARM}};
    const struct evd_syrf_groups cohorts = groups_by(syrf, EVD_SYRF_COHORT);
    syrf->descriptions = EVD_NEW_ARRAY(syrf->reader.arena, struct evd_syrf_description, EVD_IMPORTED_QUESTIONS);
    for (size_t i = 0; i < EVD_COUNT_OF(own); i++)
        add_description(syrf, cohorts, syrf->columns[own[i].field], evd_text_from(own[i].label), own[i].broadest);
    for (size_t i = 0; i < syrf->question_count; i++) {
        const size_t column = syrf->questions[i];
        if (syrf->cohort_question_count < EVD_IMPORTED_QUESTIONS &&
            level_of(syrf, cohorts, column) == EVD_DESCRIBES_ARM)
            *EVD_SHEET_APPEND(&syrf->reader, syrf->cohort_questions, syrf->cohort_question_count) = column;
        if (column != syrf->grouping)
            add_description(syrf, cohorts, column, syrf->header->names[column], EVD_DESCRIBES_STUDY);
    }
}

struct evd_imported_values evd_syrf_describe(struct evd_syrf *syrf, const struct evd_syrf_row *row,
                                             enum evd_described described) {
    const struct evd_imported_review *review = &syrf->reader.review;
    struct evd_imported_values values = {0};
    assert(syrf->descriptions != NULL);
    for (size_t i = 0; i < review->characteristic_count; i++) {
        if (!syrf->descriptions[i].is_taken || review->characteristics[i].describes != described) continue;
        const struct evd_text text = answer_of(syrf, row, syrf->descriptions[i].column);
        if (text.size_bytes > 0)
            *EVD_SHEET_APPEND(&syrf->reader, values.items, values.count) =
                (struct evd_imported_value){.characteristic = i, .text = text};
    }
    return values;
}
