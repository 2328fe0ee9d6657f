/* A form's results as an input: the rows of results.csv, under names that are the same for every form. */
#include "evidenced/base/array.h"
#include "evidenced/records/list.h"
#include "evidenced/synthesis/domain/results/result_table.h"
#include "synthesis/formats/script/input_writer.h"

#define RESULTS (EVD_ARM_RESULTS | EVD_STUDY_RESULTS)

/* A measured question without a name here is named by its label, as a description is. */
static const char *const names[EVD_END_OF_measure] = {
    [EVD_MEASURE_ARM] = "arm",
    [EVD_MEASURE_CONTROL] = "control",
    [EVD_MEASURE_TREATMENT] = "treatment",
    [EVD_MEASURE_COMPARATOR] = "comparator",
    [EVD_MEASURE_TIME] = "time",
    [EVD_MEASURE_SUBGROUP] = "subgroup",
    [EVD_MEASURE_SCALE] = "unit",
    [EVD_MEASURE_PARTICIPANTS] = "n",
    [EVD_MEASURE_ARM_SIZE] = "arm_size",
    [EVD_MEASURE_EVENTS] = "events",
    [EVD_MEASURE_MEAN] = "mean",
    [EVD_MEASURE_SD] = "sd",
    [EVD_MEASURE_SE] = "se",
    [EVD_MEASURE_MEDIAN] = "median",
    [EVD_MEASURE_Q1] = "q1",
    [EVD_MEASURE_Q3] = "q3",
    [EVD_MEASURE_MINIMUM] = "min",
    [EVD_MEASURE_MAXIMUM] = "max",
    [EVD_MEASURE_CASES] = "cases",
    [EVD_MEASURE_EVENT_COUNT] = "event_count",
    [EVD_MEASURE_PERSON_TIME] = "person_time",
    [EVD_MEASURE_CORRELATION] = "r",
    [EVD_MEASURE_ESTIMATE_TYPE] = "measure",
    [EVD_MEASURE_ESTIMATE] = "estimate",
    [EVD_MEASURE_CI_LOWER] = "ci_lb",
    [EVD_MEASURE_CI_UPPER] = "ci_ub",
    [EVD_MEASURE_CI_LEVEL] = "ci_level",
    [EVD_MEASURE_P_VALUE] = "p_value",
    [EVD_MEASURE_T_VALUE] = "t_value",
    [EVD_MEASURE_TRUE_POSITIVES] = "tp",
    [EVD_MEASURE_FALSE_POSITIVES] = "fp",
    [EVD_MEASURE_FALSE_NEGATIVES] = "fn",
    [EVD_MEASURE_TRUE_NEGATIVES] = "tn",
};

/* The questions that measure one thing share a column, since a row answers only one of them. */
struct column {
    const struct evd_result_column **sources;
    size_t count;
};

struct evd_results_input {
    const struct evd_result_form *form;
    struct evd_text outcome;
    struct column outcomes, measured[EVD_END_OF_measure], *others;
    size_t other_count;
    struct evd_input_writer *writer;
};

static void add_source(struct column *column, const struct evd_result_column *source, struct evd_arena *arena) {
    *EVD_ARRAY_APPEND(arena, column->sources, column->count) = source;
}

static struct evd_text label_of(const struct evd_result_column *column, struct evd_arena *arena) {
    const struct evd_text label = column->question->label;
    if (column->option == NULL) return label;
    return evd_text_print(arena, EVD_TEXT_FMT " " EVD_TEXT_FMT, EVD_TEXT_ARG(label),
                          EVD_TEXT_ARG(column->option->label));
}

static void add_columns(struct evd_results_input *input, struct evd_result_columns all, struct evd_arena *arena) {
    static const char *const fixed[] = {"outcome",     "reported_as",    "yi",          "vi",
                                        "series_time", "series_average", "series_error"};
    for (size_t i = 0; i < EVD_COUNT_OF(fixed); i++)
        evd_input_add_column(input->writer, evd_text_from(fixed[i]));
    for (size_t measure = 0; measure < EVD_END_OF_measure; measure++)
        if (names[measure] != NULL) evd_input_add_column(input->writer, evd_text_from(names[measure]));
    for (const struct evd_result_column *source = all.items; source < all.items + all.count; source++) {
        const enum evd_measure measure = source->option == NULL ? source->question->measure : EVD_NONE_OF_measure;
        if (measure == EVD_MEASURE_OUTCOME || measure == EVD_MEASURE_LISTED_OUTCOME) {
            add_source(&input->outcomes, source, arena);
        } else if (names[measure] != NULL) {
            add_source(&input->measured[measure], source, arena);
        } else {
            add_source(EVD_ARRAY_APPEND(arena, input->others, input->other_count), source, arena);
            evd_input_add_column(input->writer, label_of(source, arena));
        }
    }
}

struct evd_results_input *evd_results_input_new(const struct evd_result_form *form, struct evd_text outcome,
                                                struct evd_arena *arena) {
    struct evd_results_input *input = EVD_NEW(arena, struct evd_results_input);
    struct evd_dataset dataset = form->dataset;
    struct evd_result_columns all = {0};
    *input = (struct evd_results_input){
        .form = form, .outcome = evd_text_trim(outcome), .writer = evd_input_writer_new(arena)};
    dataset.arena = arena;
    input->writer->is_too_large = !evd_result_columns(&dataset, form->definition, &all);
    add_columns(input, all, arena);
    return input;
}

/* Rows. */

struct line {
    const struct evd_result_study *study;
    const struct evd_element *element;
    const struct evd_dataset_answer *result; /* its series, or its first answer that makes a result; may be NULL */
    const struct evd_answer_point *point;    /* of that series, or NULL */
};

/* The row's own answer goes before that of an instance which it refers to. */
static struct evd_result_cell cell_of(const struct column *column, struct line line, struct evd_arena *scratch) {
    struct evd_result_cell found = {.text = EVD_TEXT("")};
    for (size_t i = 0; i < column->count; i++) {
        const struct evd_result_cell cell =
            evd_result_cell(&line.study->elements, line.element, column->sources[i], scratch);
        if (cell.text.size_bytes == 0) continue;
        if (column->sources[i]->reference == NULL) return cell;
        if (found.text.size_bytes == 0) found = cell;
    }
    return found;
}

static void add_column_cell(const struct evd_results_input *input, const struct column *column, struct line line,
                            struct evd_arena *scratch) {
    const struct evd_result_cell cell = cell_of(column, line, scratch);
    evd_input_add_cell(input->writer, cell.text, cell.is_number, scratch);
}

/* The row's estimate, if its numbers are complete. Otherwise an empty result. */
static const struct evd_result *estimate_of(struct line line) {
    static const struct evd_result none;
    const struct evd_effect_table *effects = &line.study->effects;
    for (size_t i = 0; i < effects->usable_count; i++) {
        const struct evd_result *result = effects->usable[i].result;
        for (size_t at = 0; result->type == EVD_RESULT_ESTIMATE && at < line.element->answer_count; at++)
            if (result->answer == &line.element->answers[at]) return result;
    }
    return &none;
}

/* As in analyses, a picked outcome goes before the study's own name for it, and a question such as "Deaths" names its
 * results. "True positives" names none. */
static struct evd_text outcome_label(struct line line, struct evd_text reported) {
    const struct evd_dataset_option *picked = evd_result_picked_outcome(&line.study->elements, line.element);
    if (picked != NULL) return picked->label;
    if (reported.size_bytes > 0 || line.result == NULL ||
        evd_measure_is_in(line.result->question->measure, EVD_DIAGNOSTIC_COUNTS))
        return reported;
    return line.result->question->label;
}

static void add_line(const struct evd_results_input *input, struct line line, struct evd_arena *scratch) {
    static const struct evd_answer_point no_point;
    const struct evd_answer_point *point = line.point == NULL ? &no_point : line.point;
    const struct evd_text reported = cell_of(&input->outcomes, line, scratch).text,
                          outcome = outcome_label(line, reported);
    if (input->outcome.size_bytes > 0 && !evd_text_equal_ignoring_case(evd_text_trim(outcome), input->outcome)) return;
    const struct evd_result *estimate = estimate_of(line);
    const struct evd_text numbers[] = {estimate->effect, estimate->variance, point->time, point->average, point->error};
    evd_input_begin_row(input->writer, line.study->labelled->id, line.study->labelled->label, line.study->study->year,
                        scratch);
    evd_input_add_cell(input->writer, outcome, false, scratch);
    evd_input_add_cell(input->writer, evd_text_equal(reported, outcome) ? EVD_TEXT("") : reported, false, scratch);
    for (size_t i = 0; i < EVD_COUNT_OF(numbers); i++)
        evd_input_add_cell(input->writer, numbers[i], true, scratch);
    for (size_t measure = 0; measure < EVD_END_OF_measure; measure++)
        if (names[measure] != NULL) add_column_cell(input, &input->measured[measure], line, scratch);
    for (size_t i = 0; i < input->other_count; i++)
        add_column_cell(input, &input->others[i], line, scratch);
    evd_input_end_row(input->writer);
}

/* In a form with results, a line without one is left out, unless it is of a list that the form gives no meaning. */
static bool is_own_line(const struct evd_results_input *input, const struct evd_element *element) {
    if (element->has_children) return false;
    if (!input->form->effects.has_results) return true;
    if (element->question == NULL) return false;
    for (; element->question != NULL; element = element->parent)
        if (element->question->measure != EVD_NONE_OF_measure) return false;
    return true;
}

static void add_element(const struct evd_results_input *input, struct line line, struct evd_arena *scratch) {
    bool has_points = false;
    for (size_t i = 0; i < line.element->answer_count; i++) {
        const struct evd_dataset_answer *answer = &line.element->answers[i];
        const struct evd_answer_value *value = &answer->revision->value;
        if (line.result == NULL && evd_measure_is_in(answer->question->measure, RESULTS)) line.result = answer;
        for (size_t at = 0; value->kind == EVD_ANSWER_POINTS && at < value->points.count; at++) {
            has_points = true;
            add_line(input, (struct line){line.study, line.element, answer, &value->points.items[at]}, scratch);
        }
    }
    if (!has_points && (line.result != NULL || is_own_line(input, line.element))) add_line(input, line, scratch);
}

const struct evd_input_rows *evd_results_input_rows(const struct evd_results_input *input,
                                                    const struct evd_result_study *study, struct evd_arena *arena,
                                                    struct evd_arena *scratch) {
    const struct evd_arena_mark before = evd_arena_mark(input->writer->arena);
    struct evd_results_input alone = *input;
    alone.writer = evd_input_writer_like(input->writer);
    for (size_t at = 0; !alone.writer->is_too_large && at < study->elements.count; at++) {
        const struct evd_arena_mark mark = evd_arena_mark(scratch);
        add_element(&alone, (struct line){.study = study, .element = &study->elements.items[at]}, scratch);
        evd_arena_rewind(scratch, mark);
    }
    const struct evd_input_rows *rows = evd_input_rows_of(alone.writer, arena);
    evd_arena_rewind(input->writer->arena, before);
    return rows;
}

void evd_results_input_add(struct evd_results_input *input, const struct evd_input_rows *rows) {
    evd_input_add_rows(input->writer, rows);
}

struct evd_input_table evd_results_input_table(const struct evd_results_input *input, struct evd_arena *arena) {
    if (input->outcome.size_bytes > 0 && input->writer->row_count == 0 && !input->writer->is_too_large)
        return (struct evd_input_table){.problem = "Its form has no results of that outcome."};
    return evd_input_writer_table(input->writer, arena);
}
