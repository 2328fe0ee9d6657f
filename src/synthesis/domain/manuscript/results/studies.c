/* The table of characteristics, and the excluded reports. */
#include "evidenced/synthesis/domain/manuscript/results/studies.h"

#include "evidenced/records/list.h"
#include "evidenced/synthesis/domain/manuscript/prose.h"
#include "evidenced/synthesis/domain/results/characteristics.h"
#include "evidenced/synthesis/domain/wording/counts.h"
#include "evidenced/synthesis/domain/wording/lists.h"
#include "evidenced/synthesis/domain/wording/name_list.h"
#include "evidenced/synthesis/domain/wording/names.h"
#include "evidenced/synthesis/domain/wording/numbers.h"
#include "synthesis/domain/manuscript/results/arm_summary.h"
#include "synthesis/domain/results/arm_results.h"
#include "synthesis/domain/results/reported.h"

#include <assert.h>
#include <math.h>
#include <stdlib.h>
#include <string.h>

/* With more, the answers of a study share one cell. A table with more than a few needs a landscape page. */
enum { MOST_COLUMNS = 7, MOST_PORTRAIT_COLUMNS = 3 };

/* A longer answer in such a cell is a paragraph of its own. */
enum { MOST_RUN_ON_BYTES = 200 };

/* A sentence counts the studies of at most so many designs. */
enum { MOST_DESIGNS = 6 };

/* More studies without a table are only cited. */
enum { MOST_NAMED_STUDIES = 12 };

/* About two pages. A larger table is in the supplement. */
enum { MOST_ROWS_IN_PAPER = 30, MOST_BYTES_IN_PAPER = 4000 };

struct evd_cited_studies evd_cited_studies_of(const struct evd_labelled_study *items, size_t count,
                                              struct evd_arena *arena) {
    struct evd_cited_studies studies = {.items = items, .count = count};
    size_t *indexes = EVD_NEW_ARRAY(arena, size_t, count);
    evd_uuid_map_init(&studies.by_id, arena, count + 1);
    for (size_t i = 0; i < count; i++) {
        indexes[i] = i;
        evd_uuid_map_put(&studies.by_id, items[i].id, &indexes[i]);
    }
    return studies;
}

static bool is_report_of(const struct evd_cited_studies *studies, size_t at, evd_uuid study) {
    return at < studies->count && evd_uuid_equal(studies->items[at].main_report, study);
}

void evd_cited_studies_name(const struct evd_cited_studies *studies, evd_uuid study, struct evd_text label,
                            struct evd_builder *builder) {
    const size_t *index = evd_uuid_map_get(&studies->by_id, study);
    evd_builder_text(builder, label);
    evd_builder_cite_study(builder, study);
    for (size_t at = index == NULL ? studies->count : *index + 1; is_report_of(studies, at, study); at++)
        evd_builder_cite_study(builder, studies->items[at].id);
}

/* Gathering. */

bool evd_described_form_init(struct evd_described_form *described, const struct evd_result_form *form,
                             struct evd_arena *arena) {
    *described = (struct evd_described_form){.form = form, .arena = arena};
    if (!evd_result_columns(&form->dataset, form->definition, &described->columns)) return false;
    described->is_answered = EVD_NEW_ARRAY(arena, bool, described->columns.count);
    return true;
}

struct sized_results {
    const struct evd_result **items;
    size_t count;
};

/* The usable results, and the current ones that lack only a spread, which a conversion may supply. */
static struct sized_results sized_results_of(const struct evd_result_form *form, const struct evd_result_study *study,
                                             struct evd_arena *scratch) {
    struct evd_found_result *found = NULL;
    const bool is_current =
        study->reason == EVD_NOT_OMITTED && !evd_reported_is_superseded(form->definition, &study->elements);
    const size_t count = is_current ? evd_arm_results_find(&form->effects, &study->elements, scratch, &found) : 0;
    struct sized_results results = {
        EVD_NEW_ARRAY(scratch, const struct evd_result *, study->effects.usable_count + count), 0};
    for (size_t i = 0; i < study->effects.usable_count; i++)
        results.items[results.count++] = study->effects.usable[i].result;
    for (size_t i = 0; i < count; i++)
        if (found[i].reason == EVD_OMITTED_NO_SPREAD || found[i].reason == EVD_OMITTED_NOT_REPORTED)
            results.items[results.count++] = &found[i].result;
    return results;
}

/* An arm's least and greatest size, from those of its results that cover all its participants. */
static struct evd_arm_size arm_size(struct sized_results results, struct evd_text arm, struct evd_arena *scratch) {
    double least = INFINITY, most = 0;
    for (size_t i = 0; i < results.count; i++) {
        const struct evd_result *result = results.items[i];
        const struct evd_text n = evd_result_reported(result, EVD_MEASURE_PARTICIPANTS);
        if (!evd_result_needs_control(result) || !evd_text_equal(result->subject.arm, arm) ||
            result->subject.subgroup.size_bytes > 0 || n.size_bytes == 0)
            continue;
        least = fmin(least, evd_result_number(n, scratch));
        most = fmax(most, evd_result_number(n, scratch));
    }
    if (least > most || least < 1 || most > 1e15) return (struct evd_arm_size){.arm = arm};
    return (struct evd_arm_size){.arm = arm, .least = (size_t)least, .most = (size_t)most};
}

static bool has_namesake(const struct evd_text *sorted, size_t count, size_t at) {
    return (at > 0 && evd_text_equal(sorted[at - 1], sorted[at])) ||
           (at + 1 < count && evd_text_equal(sorted[at + 1], sorted[at]));
}

static struct evd_text arms_of(struct evd_described_form *described, const struct evd_result_study *study,
                               struct evd_texts sorted_names, struct evd_arena *scratch) {
    struct evd_arm_size *sizes = EVD_NEW_ARRAY(scratch, struct evd_arm_size, sorted_names.count);
    const struct sized_results results = sized_results_of(described->form, study, scratch);
    for (size_t i = 0; i < sorted_names.count; i++) {
        sizes[i] = !has_namesake(sorted_names.items, sorted_names.count, i)
                       ? arm_size(results, sorted_names.items[i], scratch)
                       : (struct evd_arm_size){.arm = sorted_names.items[i]};
        described->has_arm_sizes |= sizes[i].least > 0;
    }
    return evd_arm_sizes_summary(sizes, sorted_names.count, scratch);
}

/* The names of a study's arms or outcomes, as one text. */
static struct evd_text names_of(struct evd_described_form *described, const struct evd_result_study *study,
                                const struct evd_dataset_question *unit, struct evd_arena *scratch) {
    const struct evd_texts names = evd_characteristic_names(&study->elements, unit, scratch);
    evd_texts_sort(names);
    if (unit->measure == EVD_MEASURE_ARM && names.count > 0) return arms_of(described, study, names, scratch);
    return evd_texts_join(names, "; ", scratch);
}

static bool is_numeric(const struct evd_result_column *column) {
    return column->question->kind == EVD_QUESTION_INTEGER || column->question->kind == EVD_QUESTION_DECIMAL;
}

static struct evd_text own_answer(const struct evd_result_study *study, const struct evd_result_column *column,
                                  struct evd_arena *scratch) {
    const struct evd_result_cell cell = evd_characteristic_cell(study, column, scratch);
    return cell.is_number ? evd_numbers_without_excess_digits(cell.text, scratch) : cell.text;
}

static struct evd_text answer_of(struct evd_described_form *described, const struct evd_result_study *study,
                                 const struct evd_result_column *column, struct evd_arena *scratch) {
    const struct evd_result_form *form = described->form;
    const struct evd_question *question = evd_definition_question(form->definition, column->question->id),
                              *arms = evd_characteristic_arms(form, column);
    if (question == NULL || evd_characteristic_is_about_bias(form, question)) return EVD_TEXT("");
    if (evd_characteristic_is_made_up(study, question)) return EVD_TEXT("");
    if (evd_characteristic_is_of_study(form, column))
        return column->question->kind == EVD_QUESTION_UNIT ? names_of(described, study, column->question, scratch)
                                                           : own_answer(study, column, scratch);
    /* Each result's numbers and notes would fill pages. */
    if (evd_characteristic_is_of_results(form, column) && column->question->kind == EVD_QUESTION_CHOICE)
        return evd_characteristic_result_answers(study, column, scratch);
    if (arms == NULL || column->question->measure == EVD_MEASURE_CONTROL) return EVD_TEXT("");
    const struct evd_arm_answers answers = evd_characteristic_arm_answers(study, arms, column, scratch);
    for (size_t i = 0; is_numeric(column) && i < answers.count; i++)
        answers.items[i].text = evd_numbers_without_excess_digits(answers.items[i].text, scratch);
    return evd_arm_answers_summary(answers, is_numeric(column), scratch);
}

static struct evd_text keep(struct evd_described_form *described, struct evd_text text, size_t *size_bytes) {
    *size_bytes += text.size_bytes + sizeof(struct evd_manuscript_run);
    return evd_text_copy(described->arena, text);
}

static void add_answers(struct evd_described_form *described, const struct evd_result_study *study,
                        struct evd_arena *scratch) {
    struct evd_described_study *kept = described->last;
    struct evd_characteristic *answers = EVD_NEW_ARRAY(scratch, struct evd_characteristic, described->columns.count);
    for (size_t i = 0; i < described->columns.count; i++) {
        const struct evd_text text = answer_of(described, study, &described->columns.items[i], scratch);
        if (evd_prose_is_blank(text)) continue;
        described->is_answered[i] = true;
        answers[kept->answer_count++] =
            (struct evd_characteristic){.column = i, .text = keep(described, text, &described->answer_bytes)};
    }
    kept->answers = evd_arena_copy(described->arena, answers, kept->answer_count * sizeof *answers);
}

/* Two results of one listed outcome are told apart by what the study calls them, rather than by "#2". */
static struct evd_text judged_name(const struct evd_result_study *study, size_t at) {
    const struct evd_bias_row *row = &study->bias_rows[at];
    bool is_followed = at + 1 < study->bias_count && row[1].number_bytes > 0;
    if (row->number_bytes == 0 && !is_followed) return row->name;
    if (row->own_name.size_bytes > 0) return row->own_name;
    size_t first = at, namesakes = 0;
    while (study->bias_rows[first].number_bytes > 0)
        first--;
    for (size_t i = first; i < at; i++)
        namesakes += study->bias_rows[i].own_name.size_bytes == 0;
    return namesakes == 0 ? study->bias_rows[first].name : row->name;
}

static bool is_partly_judged(const struct evd_result_study *study, size_t at, const struct evd_bias_form *form) {
    const struct evd_bias_row *row = &study->bias_rows[at];
    if (row->is_complete) return false;
    for (size_t i = 0; i < form->tools[row->tool].count; i++)
        if (row->options[i] != NULL) return true;
    return false;
}

static struct evd_bias_row keep_judged(struct evd_described_form *described, const struct evd_result_study *study,
                                       size_t at) {
    const struct evd_bias_tool *tool = &described->form->bias.tools[study->bias_rows[at].tool];
    described->judgement_bytes += tool->count * sizeof(struct evd_manuscript_run);
    return evd_bias_row_copy(tool, &study->bias_rows[at],
                             keep(described, judged_name(study, at), &described->judgement_bytes), described->arena);
}

static void add_judgements(struct evd_described_form *described, const struct evd_result_study *study) {
    struct evd_described_study *kept = described->last;
    kept->judged = EVD_NEW_ARRAY(described->arena, struct evd_bias_row, study->bias_count);
    for (size_t i = 0; i < study->bias_count; i++)
        if (study->bias_rows[i].is_complete) kept->judged[kept->judged_count++] = keep_judged(described, study, i);
    for (size_t i = 0; i < study->bias_count; i++)
        if (is_partly_judged(study, i, &described->form->bias))
            kept->judged[kept->judged_count + kept->partial_count++] = keep_judged(described, study, i);
    static_assert(EVD_MOST_TOOLS <= 32, "used_tools has a bit for each");
    for (size_t i = 0; i < kept->judged_count; i++)
        described->used_tools |= UINT32_C(1) << kept->judged[i].tool;
    described->judged_count += kept->judged_count;
    described->partial_count += kept->partial_count;
}

void evd_described_form_add(struct evd_described_form *described, const struct evd_result_study *study,
                            struct evd_arena *scratch) {
    if (!study->is_included) return;
    struct evd_described_study *kept = EVD_NEW(described->arena, struct evd_described_study);
    *kept = (struct evd_described_study){.labelled = study->labelled, .reason = study->reason};
    *(described->last == NULL ? &described->studies : &described->last->next) = kept;
    described->last = kept;
    if (study->gold == NULL) return;
    if (!described->has_too_many_answers) add_answers(described, study, scratch);
    if (described->form->bias.count > 0) add_judgements(described, study);
}

/* Characteristics. */

static size_t count_answered(const struct evd_described_form *described) {
    size_t count = 0;
    for (size_t i = 0; i < described->columns.count; i++)
        count += described->is_answered[i];
    return count;
}

/* Is a table of the studies worth printing? Not if its only column has the same answer for all of several studies. */
static bool has_table(const struct evd_described_form *described) {
    const struct evd_described_study *first = described->studies;
    const size_t answered = count_answered(described);
    if (answered != 1 || first->next == NULL || described->has_too_many_answers) return answered > 0;
    for (const struct evd_described_study *study = first; study != NULL; study = study->next)
        if (study->reason != EVD_NOT_OMITTED || study->answer_count == 0 ||
            !evd_text_equal(study->answers[0].text, first->answers[0].text))
            return true;
    return false;
}

static void add_cells(const struct evd_described_form *described, const struct evd_described_study *study,
                      struct evd_builder *builder) {
    for (size_t i = 0, at = 0; i < described->columns.count; i++) {
        if (!described->is_answered[i]) continue;
        evd_builder_cell(builder);
        bool has_answer = at < study->answer_count && study->answers[at].column == i;
        evd_builder_text(builder, has_answer ? study->answers[at++].text : EVD_TEXT("–"));
    }
}

/* Short answers run on, because a line for each would leave most of the page empty. */
static const char *separator_before(const struct evd_characteristic *answer) {
    const struct evd_text before = answer[-1].text;
    if (before.size_bytes > MOST_RUN_ON_BYTES || answer->text.size_bytes > MOST_RUN_ON_BYTES) return "\n";
    return evd_has_final_mark(before, ".") ? " " : ". ";
}

static void add_lines(const struct evd_described_form *described, const struct evd_described_study *study,
                      struct evd_builder *builder) {
    evd_builder_cell(builder);
    for (size_t i = 0; i < study->answer_count; i++) {
        const struct evd_text label = evd_label_in_paper(
            described->columns.items[study->answers[i].column].question->label, evd_builder_arena(builder));
        const bool has_mark = label.size_bytes > 0 && strchr("?:", label.bytes[label.size_bytes - 1]) != NULL;
        evd_builder_print(builder, "%s", i > 0 ? separator_before(&study->answers[i]) : "");
        evd_builder_strong(builder, EVD_TEXT_FMT "%s ", EVD_TEXT_ARG(label), has_mark ? "" : ":");
        evd_builder_text(builder, study->answers[i].text);
    }
}

static void add_head(const struct evd_described_form *described, bool has_columns, struct evd_builder *builder) {
    evd_builder_headings(builder, (const char *const[]){"Study", has_columns ? NULL : "Characteristics", NULL});
    for (size_t i = 0; has_columns && i < described->columns.count; i++) {
        if (!described->is_answered[i]) continue;
        evd_builder_text_cell(
            builder, evd_label_in_paper(described->columns.items[i].question->label, evd_builder_arena(builder)));
    }
}

static void add_table(const struct evd_cited_studies *included, const struct evd_described_form *described,
                      bool is_named, struct evd_builder *builder) {
    const struct evd_result_form *form = described->form;
    size_t answered = count_answered(described);
    bool has_columns = answered <= MOST_COLUMNS, has_blank = false;
    struct evd_manuscript_table *table = evd_builder_table(builder, evd_builder_id(builder, "studies", form->id));
    table->form = form->id;
    table->is_wide = has_columns && answered > MOST_PORTRAIT_COLUMNS;
    evd_builder_print(builder, "Characteristics of the included studies");
    if (is_named) evd_builder_print(builder, ": " EVD_TEXT_FMT, EVD_TEXT_ARG(form->name));
    if (described->has_too_many_answers) {
        evd_builder_overflow(builder);
        return;
    }
    add_head(described, has_columns, builder);
    for (const struct evd_described_study *study = described->studies; study != NULL; study = study->next) {
        evd_builder_row(builder)->study = study->labelled->id;
        evd_builder_cell(builder);
        evd_cited_studies_name(included, study->labelled->id, study->labelled->label, builder);
        if (study->reason != EVD_NOT_OMITTED) {
            evd_builder_print(builder, "\n");
            evd_builder_gap_at(
                builder, EVD_PLACE_STUDIES, study->labelled->id, "%s",
                evd_omission_sentence(study->reason, *evd_builder_scope(builder), evd_builder_arena(builder)));
        }
        (has_columns ? add_cells : add_lines)(described, study, builder);
        has_blank |= has_columns && study->answer_count < answered;
    }
    if (has_blank || described->has_arm_sizes) evd_builder_table_note(builder);
    if (described->has_arm_sizes)
        evd_builder_print(
            builder, "%s ",
            evd_builder_worded(
                builder,
                "For each {arm}, n is the number analysed, given as a range where it differed between results."));
    if (has_blank) evd_builder_print(builder, "A dash means that the item was not recorded.");
}

/* Ends the table. If it is left out, so are its citations. */
static void end_table(struct evd_builder *builder) {
    evd_builder_paragraph(builder);
    const struct evd_manuscript *manuscript = evd_builder_so_far(builder);
    const struct evd_manuscript_section *section = &manuscript->sections.items[manuscript->sections.count - 1];
    if (section->blocks.items[section->blocks.count - 1].table != NULL) return;
    evd_builder_left_out(builder, evd_uuid_nil(), EVD_TEXT("the references that only this table cites"),
                         EVD_TEXT("The export of the included studies (included.ris) has them all."));
}

static bool fits_paper(const struct evd_described_form *described) {
    size_t row_count = 0, size_bytes = 0;
    for (const struct evd_described_study *study = described->studies; study != NULL; study = study->next) {
        row_count++;
        for (size_t i = 0; i < study->answer_count; i++)
            size_bytes += study->answers[i].text.size_bytes;
    }
    return !described->has_too_many_answers && row_count <= MOST_ROWS_IN_PAPER && size_bytes <= MOST_BYTES_IN_PAPER &&
           count_answered(described) <= MOST_COLUMNS;
}

/* The included studies that no table has. Returns their number, and names them if `total` gives it. */
static size_t name_others(const struct evd_cited_studies *included, const struct evd_uuid_map *tabled, size_t total,
                          struct evd_builder *builder) {
    size_t count = 0;
    for (size_t i = 0; i < included->count; i++) {
        const struct evd_labelled_study *study = &included->items[i];
        bool follows_main = evd_uuid_map_get(&included->by_id, study->main_report) != NULL;
        if (follows_main || evd_uuid_map_get(tabled, study->id) != NULL) continue;
        if (total > MOST_NAMED_STUDIES) {
            evd_cited_studies_name(included, study->id, EVD_TEXT(""), builder);
        } else if (total > 0) {
            evd_builder_print(builder, "%s", evd_list_separator(count, total));
            evd_cited_studies_name(included, study->id, study->label, builder);
        }
        count++;
    }
    return count;
}

/* The study's answer to the question on its design, or NULL. */
static const struct evd_text *design_of(const struct evd_described_form *described,
                                        const struct evd_described_study *study) {
    for (size_t i = 0; study->reason == EVD_NOT_OMITTED && i < study->answer_count; i++) {
        const struct evd_result_column *column = &described->columns.items[study->answers[i].column];
        if (column->question->measure == EVD_MEASURE_DESIGN) return &study->answers[i].text;
    }
    return NULL;
}

static int compare_shares(const void *left, const void *right) {
    const struct evd_share *a = left, *b = right;
    return a->n != b->n ? (a->n < b->n) - (a->n > b->n) : strcmp(a->words, b->words);
}

/* The commonest first. Nothing if there are many, and a gap if only some studies have one. */
static void add_designs(const struct evd_described_form *described, size_t untabled_count,
                        struct evd_builder *builder) {
    struct evd_text names[MOST_DESIGNS];
    struct evd_share shares[MOST_DESIGNS] = {0};
    size_t count = 0, with_design = 0, study_count = untabled_count;
    for (const struct evd_described_study *study = described->studies; study != NULL; study = study->next) {
        const struct evd_text *design = design_of(described, study);
        size_t at = 0;
        study_count++;
        if (design == NULL) continue;
        while (at < count && !evd_text_equal(names[at], *design))
            at++;
        if (at == MOST_DESIGNS) return;
        if (at == count) {
            names[count] = *design;
            shares[count++] = (struct evd_share){.words = evd_text_copy(evd_builder_arena(builder), *design).bytes};
        }
        shares[at].n++;
        with_design++;
    }
    if (with_design > 0 && with_design < study_count) {
        evd_builder_gap(
            builder, EVD_PLACE_AUTHORS,
            "Describe the designs: the question on the design has a final answer for only %zu of the %zu studies. ",
            with_design, study_count);
        return;
    }
    qsort(shares, count, sizeof *shares, compare_shares);
    *evd_builder_unit(builder) = (struct evd_counted_unit){.one = "study", .many = "studies"};
    if (count == 1) {
        evd_builder_print(builder,
                          "%s: ", study_count == 1 ? "The study had this design" : "All studies had the same design");
        evd_prose_sentence(builder, names[0]);
    } else if (count > 1) {
        evd_builder_print(builder, "The studies had these designs:");
        evd_prose_listed_shares(builder, shares, count);
    }
}

void evd_studies_write_characteristics(const struct evd_cited_studies *included, const struct evd_described_form *forms,
                                       size_t form_count, struct evd_builder *builder) {
    struct evd_uuid_map tabled;
    size_t table_count = 0;
    evd_uuid_map_init(&tabled, evd_builder_arena(builder), included->count + 1);
    evd_prose_section(builder, 2, "characteristics", "Characteristics of the studies");
    for (size_t i = 0; i < form_count; i++)
        table_count += has_table(&forms[i]);
    if (table_count > 0) evd_builder_print(builder, "The included studies are listed in ");
    for (size_t i = 0, at = 0; i < form_count; i++) {
        if (!has_table(&forms[i])) continue;
        for (struct evd_described_study *study = forms[i].studies; study != NULL; study = study->next)
            evd_uuid_map_put(&tabled, study->labelled->id, study);
        evd_builder_print(builder, "%s", evd_list_separator(at++, table_count));
        evd_builder_refer(builder, evd_builder_id(builder, "studies", forms[i].form->id));
    }
    size_t others = name_others(included, &tabled, 0, builder);
    if (others > 0) {
        if (others <= MOST_NAMED_STUDIES)
            evd_builder_print(builder, "%s", table_count > 0 ? ", except for " : "The review included ");
        else if (table_count > 0)
            evd_builder_print(builder, ", except for %s", evd_count_studies(others, evd_builder_arena(builder)));
        else
            evd_builder_print(builder, "The included studies are listed in the references");
        name_others(included, &tabled, others, builder);
    }
    if (table_count + others > 0) evd_builder_print(builder, ". ");
    for (size_t i = 0; table_count == 1 && i < form_count; i++)
        if (has_table(&forms[i]) && !forms[i].has_too_many_answers) add_designs(&forms[i], others, builder);
    if (table_count == 0 || others > 0)
        evd_builder_gap(builder, EVD_PLACE_OVERVIEW, "%s ",
                        others > 0 ? "Describe the characteristics of these studies." : "No study is included yet.");
    evd_prose_counted_gap(builder, EVD_PLACE_STUDIES, "Some references have no title", included->untitled,
                          "Complete them.");
    for (size_t i = 0; i < form_count; i++) {
        if (!has_table(&forms[i])) continue;
        (fits_paper(&forms[i]) ? evd_builder_end_supplement : evd_builder_begin_supplement)(builder);
        add_table(included, &forms[i], table_count > 1, builder);
        end_table(builder);
    }
}

/* Exclusions. */

void evd_studies_write_unretrieved(const struct evd_cited_studies *reports, struct evd_builder *builder) {
    if (reports->count == 0) return;
    evd_builder_print(builder, "We could not retrieve ");
    for (size_t i = 0; i < reports->count; i++) {
        evd_builder_print(builder, "%s", evd_list_separator(i, reports->count));
        evd_cited_studies_name(reports, reports->items[i].id, reports->items[i].label, builder);
    }
    evd_builder_print(builder, ". ");
}

static void add_exclusion(const struct evd_exclusions *exclusions, const struct evd_labelled_study *study,
                          struct evd_builder *builder) {
    const struct evd_text *reason = evd_uuid_map_get(exclusions->reasons, study->id);
    evd_builder_row(builder)->study = study->id;
    evd_builder_cell(builder);
    evd_cited_studies_name(&exclusions->studies, study->id, study->label, builder);
    evd_builder_cell(builder);
    if (reason == NULL || reason->size_bytes == 0)
        evd_builder_gap_at(builder, EVD_PLACE_STUDIES, study->id, "No reason was recorded.");
    else
        evd_builder_text(builder, *reason);
}

static void add_update_scope(const struct evd_exclusions *exclusions, bool is_empty, struct evd_builder *builder) {
    if (is_empty) evd_builder_print(builder, "No new report was excluded at the full-text step of this update. ");
    evd_builder_print(builder,
                      "For the reports that were excluded before this update, see the previous version (“" EVD_TEXT_FMT
                      "”). ",
                      EVD_TEXT_ARG(*exclusions->previous));
    if (!exclusions->has_dropped) return;
    evd_builder_print(builder, "Its studies that are no longer included are named in the section ");
    evd_builder_refer(builder, "changes");
    evd_builder_print(builder, ". ");
}

void evd_studies_write_excluded(const struct evd_exclusions *exclusions, struct evd_builder *builder) {
    const struct evd_cited_studies *studies = &exclusions->studies;
    bool is_empty = studies->count == 0 && exclusions->elsewhere == 0;
    if (is_empty && exclusions->previous == NULL) return;
    evd_prose_section(builder, 1, "excluded", "Excluded reports");
    if (exclusions->previous != NULL) add_update_scope(exclusions, is_empty, builder);
    evd_prose_counted_gap(builder, EVD_PLACE_AUTHORS, "Reports were excluded in another tool", exclusions->elsewhere,
                          "Add their references and reasons.");
    evd_prose_counted_gap(builder, EVD_PLACE_AUTHORS, "The table lacks further reports", exclusions->unlisted,
                          "Attach the export of the excluded studies, which has all.");
    evd_prose_counted_gap(builder, EVD_PLACE_STUDIES, "Some references have no title", studies->untitled,
                          "Complete them.");
    if (studies->count == 0) return;
    evd_builder_table(builder, "excluded-table");
    evd_builder_print(builder, "Reports that were excluded at the full-text step, with the reasons");
    evd_builder_headings(builder, (const char *const[]){"Report", "Reason for exclusion", NULL});
    for (size_t i = 0; i < studies->count; i++)
        add_exclusion(exclusions, &studies->items[i], builder);
}
