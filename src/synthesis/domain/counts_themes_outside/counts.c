#include "evidenced/synthesis/domain/counts_themes_outside/counts.h"

#include "evidenced/base/buffer.h"
#include "evidenced/base/printable.h"
#include "evidenced/base/table_key.h"
#include "evidenced/records/list.h"
#include "evidenced/synthesis/domain/counts_themes_outside/count_values.h"
#include "evidenced/synthesis/domain/wording/counts.h"

#include <assert.h>
#include <math.h>

enum { EXPECTED_CATEGORIES = 128, EXPECTED_CELLS = 1024, MOST_FILLED_RANGES = 50, MOST_NAMED_BYTES = 80 };

struct category {
    struct category *next;
    evd_uuid id;
    struct evd_text label;
    enum evd_count_gap gap;
    double order;
    size_t study_count, last_study; /* studies are numbered from 1 */
    size_t place;                   /* in the result */
};

struct dimension {
    struct evd_counted_axis bound;
    struct evd_text label;
    struct evd_uuid_map by_key;
    struct category *categories;
    size_t count, most;
    size_t entries;         /* the sum of the categories' studies */
    double lowest, highest; /* NAN without a number */
};

struct cell {
    struct cell *next;
    evd_uuid id;
    const struct category *row, *column;
    struct evd_synthesis_study *studies;
    size_t study_count, last_study;
};

struct evd_study_tally {
    struct evd_arena *arena;
    struct dimension dimensions[2];
    size_t dimension_count;
    struct evd_uuid_map cells_by_key;
    struct cell *cells;
    size_t cell_count, entries, study_count, inapplicable;
    bool is_of_pairs;
    struct evd_buffer uncounted;
    struct evd_text problem; /* once it is set, nothing more is counted */
};

/* Categories. */

/* NULL if the dimension is full. */
static struct category *category_of(struct evd_study_tally *tally, struct dimension *dimension,
                                    const struct evd_count_value *value) {
    const evd_uuid key = evd_table_key(&value->key, 1);
    struct category *category = evd_uuid_map_get(&dimension->by_key, key);
    if (category != NULL) return category;
    if (value->gap == EVD_COUNT_ANSWERED && dimension->count >= dimension->most) {
        tally->problem = evd_text_print(
            tally->arena,
            "“" EVD_TEXT_FMT "” has more than %zu categories, the limit for %s. Put numbers in ranges, or count a "
            "question with fewer options.",
            EVD_TEXT_ARG(dimension->label), dimension->most, dimension == tally->dimensions ? "rows" : "columns");
        return NULL;
    }
    category = EVD_NEW(tally->arena, struct category);
    *category = (struct category){.next = dimension->categories,
                                  .id = evd_uuid_derive("countCategory", &value->key, 1),
                                  .label = evd_text_copy(tally->arena, value->label),
                                  .gap = value->gap,
                                  .order = value->order};
    dimension->categories = category;
    dimension->count += value->gap == EVD_COUNT_ANSWERED;
    evd_uuid_map_put(&dimension->by_key, key, category);
    return category;
}

static void add_dimension(struct evd_study_tally *tally, const struct evd_count_axis *axis,
                          const struct evd_result_form *form, size_t most) {
    const struct evd_dataset_question *question =
        axis->is_year ? NULL : evd_dataset_question(&form->dataset, axis->question);
    if (!axis->is_year && (question == NULL || !evd_question_is_countable((int)question->kind))) {
        tally->problem = EVD_TEXT("The form has no such question to count. Choose another.");
        return;
    }
    struct evd_text label = evd_text_trim(axis->label);
    if (label.size_bytes == 0) label = question == NULL ? EVD_TEXT("Year of publication") : question->label;
    struct dimension *dimension = &tally->dimensions[tally->dimension_count++];
    *dimension =
        (struct dimension){.bound = {.axis = axis, .form = form, .question = question},
                           .label = evd_text_cut(evd_printable_line(label, tally->arena), EVD_LIMIT_NAME_BYTES),
                           .most = most,
                           .lowest = NAN,
                           .highest = NAN};
    evd_uuid_map_init(&dimension->by_key, tally->arena, EXPECTED_CATEGORIES);
    const struct evd_count_values offered = evd_count_values_offered(&dimension->bound, tally->arena);
    /* A long list, such as that of all countries, shows only the options that were chosen. */
    for (size_t i = 0; i < offered.count && offered.count <= EVD_MOST_COUNT_COLUMNS; i++)
        (void)category_of(tally, dimension, &offered.items[i]);
}

struct evd_study_tally *evd_study_tally_new(const struct evd_count_definition *counts,
                                            const struct evd_result_form *form, struct evd_arena *arena) {
    assert(counts->rows != NULL);
    struct evd_study_tally *tally = EVD_NEW(arena, struct evd_study_tally);
    tally->arena = arena;
    evd_uuid_map_init(&tally->cells_by_key, arena, EXPECTED_CELLS);
    evd_buffer_init(&tally->uncounted, arena, sizeof(struct evd_synthesis_study));
    if (form == NULL) {
        tally->problem = EVD_TEXT("No stage has the form of this count. Choose another form.");
        return tally;
    }
    add_dimension(tally, counts->rows, form, EVD_MOST_COUNT_ROWS);
    tally->is_of_pairs = evd_count_is_of_pairs(counts);
    if (counts->columns != NULL)
        add_dimension(tally, tally->is_of_pairs ? counts->rows : counts->columns, form, EVD_MOST_COUNT_COLUMNS);
    return tally;
}

static const char *quoted_heading(const struct dimension *dimension, struct evd_arena *arena) {
    const struct evd_text start = evd_text_cut(dimension->label, MOST_NAMED_BYTES);
    return evd_text_print(arena, "“" EVD_TEXT_FMT "%s”", EVD_TEXT_ARG(start),
                          start.size_bytes < dimension->label.size_bytes ? "…" : "")
        .bytes;
}

struct evd_text evd_study_tally_name(const struct evd_study_tally *tally) {
    struct evd_arena *arena = tally->arena;
    if (tally->dimension_count == 0) return EVD_TEXT("Count of studies");
    const char *rows = quoted_heading(&tally->dimensions[0], arena);
    if (tally->is_of_pairs) return evd_text_print(arena, "Studies by pairs of %s", rows);
    if (tally->dimension_count == 1) return evd_text_print(arena, "Studies by %s", rows);
    return evd_text_print(arena, "Studies by %s and %s", rows, quoted_heading(&tally->dimensions[1], arena));
}

/* One study. */

struct evd_counted_study {
    struct evd_count_values values[2]; /* by axis, without their answers */
    evd_uuid *instances[2];            /* of each value, in a count by two questions */
    bool is_inapplicable;
};

static void find_instances(const struct evd_study_tally *tally, struct evd_counted_study *counted,
                           struct evd_arena *arena) {
    const struct evd_count_values *values = counted->values;
    size_t depth = evd_count_shared_depth(values[0].items, values[1].items);
    /* The last step of a split question's path is the option, which would pair only with itself. */
    if (tally->is_of_pairs && depth > 0 && tally->dimensions[0].bound.question->split) depth--;
    for (size_t axis = 0; axis < 2; axis++) {
        counted->instances[axis] = EVD_NEW_ARRAY(arena, evd_uuid, values[axis].count);
        for (size_t i = 0; i < values[axis].count; i++)
            counted->instances[axis][i] = evd_count_value_instance(&values[axis].items[i], depth);
    }
}

static struct evd_count_values copy_values(struct evd_count_values values, struct evd_arena *arena) {
    values.items = evd_arena_copy(arena, values.items, values.count * sizeof *values.items);
    for (struct evd_count_value *each = values.items; each < values.items + values.count; each++) {
        each->key = evd_text_copy(arena, each->key);
        each->label = evd_text_copy(arena, each->label);
        each->answer = NULL;
    }
    return values;
}

const struct evd_counted_study *evd_counted_study_of(const struct evd_study_tally *tally,
                                                     const struct evd_result_study *study, struct evd_arena *arena,
                                                     struct evd_arena *scratch) {
    struct evd_counted_study *counted = EVD_NEW(arena, struct evd_counted_study);
    for (size_t i = 0; i < tally->dimension_count; i++) {
        counted->values[i] = evd_count_values_of(&tally->dimensions[i].bound, study, scratch);
        if (counted->values[i].items[0].gap != EVD_COUNT_NOT_APPLICABLE) continue;
        *counted = (struct evd_counted_study){.is_inapplicable = true};
        return counted;
    }
    if (tally->dimension_count == 2) find_instances(tally, counted, arena);
    for (size_t i = 0; i < tally->dimension_count; i++)
        counted->values[i] = copy_values(counted->values[i], arena);
    return counted;
}

/* Counting. */

static const struct category *count_in(struct evd_study_tally *tally, struct dimension *dimension,
                                       const struct evd_count_value *value) {
    struct category *category = category_of(tally, dimension, value);
    dimension->lowest = fmin(dimension->lowest, value->number);
    dimension->highest = fmax(dimension->highest, value->number);
    if (category == NULL || category->last_study == tally->study_count) return category;
    category->last_study = tally->study_count;
    category->study_count++;
    dimension->entries++;
    return category;
}

static struct cell *cell_of(struct evd_study_tally *tally, const struct category *row, const struct category *column) {
    const struct evd_text parts[] = {evd_uuid_part(&row->id), evd_uuid_part(column == NULL ? &row->id : &column->id)};
    const size_t count = column == NULL ? 1 : 2;
    const evd_uuid key = evd_table_key(parts, count);
    struct cell *cell = evd_uuid_map_get(&tally->cells_by_key, key);
    if (cell != NULL) return cell;
    cell = EVD_NEW(tally->arena, struct cell);
    *cell = (struct cell){
        .next = tally->cells, .id = evd_uuid_derive("countCell", parts, count), .row = row, .column = column};
    evd_uuid_map_put(&tally->cells_by_key, key, cell);
    tally->cell_count++;
    return tally->cells = cell;
}

/* `column` is NULL in a count by one question. */
static void count_cell(struct evd_study_tally *tally, const struct evd_synthesis_study *study,
                       const struct category *row, const struct category *column) {
    if (tally->problem.size_bytes > 0) return;
    struct cell *cell = cell_of(tally, row, column);
    if (cell->last_study == tally->study_count) return;
    cell->last_study = tally->study_count;
    *EVD_ARRAY_APPEND(tally->arena, cell->studies, cell->study_count) = *study;
    if (++tally->entries > EVD_MOST_COUNT_ENTRIES)
        tally->problem =
            evd_text_print(tally->arena, "The cells of this count add up to more than %s, which is the limit.",
                           evd_count_digits(EVD_MOST_COUNT_ENTRIES, tally->arena));
}

/* A category that one instance of a study, such as an arm, has on one axis. */
struct mark {
    evd_uuid instance;
    size_t axis;
    const struct category *category;
};

static int by_instance(const void *left, const void *right) {
    const struct mark *a = left, *b = right;
    const int order = evd_uuid_compare(a->instance, b->instance);
    if (order != 0) return order;
    return a->axis != b->axis ? (int)a->axis - (int)b->axis : evd_uuid_compare(a->category->id, b->category->id);
}

/* Sorted and without repeats, so that the limits on categories bound an instance's pairs. 0 after a problem. */
static size_t marks_of(struct evd_study_tally *tally, const struct evd_counted_study *counted, struct mark *ret_marks) {
    const struct evd_count_values *values = counted->values;
    size_t count = 0, distinct = 0;
    for (size_t axis = 0; axis < 2; axis++)
        for (size_t i = 0; i < values[axis].count && tally->problem.size_bytes == 0; i++)
            ret_marks[count++] =
                (struct mark){.instance = counted->instances[axis][i],
                              .axis = axis,
                              .category = count_in(tally, &tally->dimensions[axis], &values[axis].items[i])};
    if (tally->problem.size_bytes > 0) return 0;
    qsort(ret_marks, count, sizeof *ret_marks, by_instance);
    for (size_t i = 0; i < count; i++)
        if (distinct == 0 || by_instance(&ret_marks[distinct - 1], &ret_marks[i]) != 0)
            ret_marks[distinct++] = ret_marks[i];
    return distinct;
}

/* An instance that lacks one of the answers has "Not reported" for it. */
static void count_instance(struct evd_study_tally *tally, const struct evd_synthesis_study *study,
                           const struct mark *marks, size_t count) {
    size_t row_count = 0;
    while (row_count < count && marks[row_count].axis == 0)
        row_count++;
    for (size_t i = 0; i < row_count; i++)
        for (size_t at = row_count; at < count; at++)
            count_cell(tally, study, marks[i].category, marks[at].category);
    if (row_count > 0 && row_count < count) return;
    const struct evd_count_value gap = evd_count_value_of_gap(EVD_COUNT_NOT_REPORTED);
    const struct category *unreported = count_in(tally, &tally->dimensions[row_count > 0], &gap);
    for (size_t i = 0; i < count; i++)
        count_cell(tally, study, row_count > 0 ? marks[i].category : unreported,
                   row_count > 0 ? unreported : marks[i].category);
}

static void count_pairs(struct evd_study_tally *tally, const struct evd_synthesis_study *study,
                        const struct evd_counted_study *counted, struct evd_arena *scratch) {
    struct mark *marks = EVD_NEW_ARRAY(scratch, struct mark, counted->values[0].count + counted->values[1].count);
    const size_t count = marks_of(tally, counted, marks);
    for (size_t first = 0, end = 0; first < count; first = end) {
        while (end < count && evd_uuid_equal(marks[end].instance, marks[first].instance))
            end++;
        count_instance(tally, study, marks + first, end - first);
    }
}

void evd_study_tally_add(struct evd_study_tally *tally, const struct evd_labelled_study *study,
                         const struct evd_counted_study *counted, struct evd_arena *scratch) {
    const struct evd_synthesis_study named = {.id = study->id,
                                              .label = evd_text_cut(study->label, EVD_LIMIT_RESULT_NAME_BYTES)};
    if (tally->problem.size_bytes > 0) return;
    if (counted == NULL) {
        evd_buffer_add(&tally->uncounted, &named, sizeof named);
        return;
    }
    if (counted->is_inapplicable) {
        tally->inapplicable++;
        return;
    }
    const struct evd_count_values rows = counted->values[0];
    tally->study_count++;
    if (tally->dimension_count == 2)
        count_pairs(tally, &named, counted, scratch);
    else
        for (size_t i = 0; i < rows.count && tally->problem.size_bytes == 0; i++)
            count_cell(tally, &named, count_in(tally, &tally->dimensions[0], &rows.items[i]), NULL);
}

/* The result. */

/* A year without a study must keep its place, or a chart would hide the gap. */
static void fill_ranges(struct evd_study_tally *tally, struct dimension *dimension) {
    const double step = evd_count_step(&dimension->bound);
    if (step == 0 || isnan(dimension->lowest) || dimension->bound.axis->is_most_first) return;
    const double first = floor(dimension->lowest / step), span = floor(dimension->highest / step) - first;
    for (int i = 1; span < MOST_FILLED_RANGES && i < span && dimension->count < dimension->most; i++) {
        const struct evd_count_value value =
            evd_count_value_of_number(&dimension->bound, (first + i) * step, tally->arena);
        (void)category_of(tally, dimension, &value);
    }
}

static int by_order(const struct category *a, const struct category *b) {
    return (a->order > b->order) - (a->order < b->order);
}

static int by_frequency(const void *left, const void *right) {
    const struct category *a = *(struct category *const *)left, *b = *(struct category *const *)right;
    if (a->gap != b->gap) return (int)a->gap - (int)b->gap;
    if (a->study_count != b->study_count) return a->study_count > b->study_count ? -1 : 1;
    int order = by_order(a, b);
    if (order == 0) order = evd_text_compare(a->label, b->label);
    return order != 0 ? order : evd_uuid_compare(a->id, b->id);
}

/* Texts have no order of their own, so the most frequent comes first. */
static int by_place(const void *left, const void *right) {
    const struct category *a = *(struct category *const *)left, *b = *(struct category *const *)right;
    return a->gap == b->gap && by_order(a, b) != 0 ? by_order(a, b) : by_frequency(left, right);
}

/* A reviewer may type "Not reported", or the form may offer it, while another study has no answer. */
static void tell_answers_from_gaps(struct dimension *dimension, struct evd_arena *arena) {
    for (const struct category *gap = dimension->categories; gap != NULL; gap = gap->next) {
        if (gap->gap == EVD_COUNT_ANSWERED) continue;
        for (struct category *each = dimension->categories; each != NULL; each = each->next)
            if (each->gap == EVD_COUNT_ANSWERED && evd_text_equal_ignoring_case(each->label, gap->label))
                each->label = evd_text_print(arena, EVD_TEXT_FMT " (as answered)", EVD_TEXT_ARG(each->label));
    }
}

static struct evd_count_dimension *finish_dimension(struct evd_study_tally *tally, struct dimension *dimension) {
    struct evd_arena *arena = tally->arena;
    fill_ranges(tally, dimension);
    tell_answers_from_gaps(dimension, arena);
    struct category **sorted = EVD_NEW_ARRAY(arena, struct category *, dimension->count + EVD_COUNT_NOT_SOUGHT);
    size_t count = 0;
    for (struct category *each = dimension->categories; each != NULL; each = each->next)
        sorted[count++] = each;
    qsort(sorted, count, sizeof(void *), dimension->bound.axis->is_most_first ? by_frequency : by_place);
    struct evd_count_dimension *view = EVD_NEW(arena, struct evd_count_dimension);
    *view = (struct evd_count_dimension){.label = dimension->label,
                                         .categories = {EVD_NEW_ARRAY(arena, struct evd_count_category, count), count},
                                         .overlaps = dimension->entries > tally->study_count};
    for (size_t i = 0; i < count; i++) {
        sorted[i]->place = i;
        view->categories.items[i] = (struct evd_count_category){.label = sorted[i]->label,
                                                                .study_count = (int64_t)sorted[i]->study_count,
                                                                .is_missing = sorted[i]->gap != EVD_COUNT_ANSWERED};
    }
    if (isnan(dimension->lowest)) return view;
    view->lowest = evd_count_number_text(dimension->lowest, arena);
    view->highest = evd_count_number_text(dimension->highest, arena);
    return view;
}

static int by_position(const void *left, const void *right) {
    const struct cell *a = left, *b = right;
    if (a->row != b->row) return a->row->place < b->row->place ? -1 : 1;
    return a->column == b->column ? 0 : a->column->place < b->column->place ? -1 : 1;
}

static struct evd_synthesis_group group_of(const struct cell *cell, struct evd_arena *arena) {
    return (struct evd_synthesis_group){
        .key = evd_uuid_text(cell->id, arena),
        .name = cell->column == NULL
                    ? cell->row->label
                    : evd_text_print(arena, "%s × %s", cell->row->label.bytes, cell->column->label.bytes),
        .studies = {cell->studies, cell->study_count}};
}

static void finish_cells(const struct evd_study_tally *tally, struct evd_count_result *result,
                         struct evd_synthesis_summary *summary) {
    struct cell *sorted = EVD_NEW_ARRAY(tally->arena, struct cell, tally->cell_count);
    size_t count = 0;
    for (const struct cell *each = tally->cells; each != NULL; each = each->next)
        sorted[count++] = *each;
    qsort(sorted, count, sizeof *sorted, by_position);
    result->cells.items = EVD_NEW_ARRAY(tally->arena, struct evd_count_cell, count);
    summary->groups.items = EVD_NEW_ARRAY(tally->arena, struct evd_synthesis_group, count);
    result->cells.count = summary->groups.count = count;
    for (size_t i = 0; i < count; i++) {
        summary->groups.items[i] = group_of(&sorted[i], tally->arena);
        result->cells.items[i] =
            (struct evd_count_cell){.row = (int64_t)sorted[i].row->place,
                                    .column = sorted[i].column == NULL ? 0 : (int64_t)sorted[i].column->place,
                                    .study_count = (int64_t)summary->groups.items[i].studies.count};
    }
}

struct evd_count_result *evd_study_tally_finish(struct evd_study_tally *tally, struct evd_synthesis_summary *summary) {
    struct evd_count_result *result = EVD_NEW(tally->arena, struct evd_count_result);
    result->problem = tally->problem;
    result->inapplicable = (int64_t)tally->inapplicable;
    if (tally->study_count == 0 && tally->inapplicable > 0)
        result->problem =
            EVD_TEXT("This count applies to no study with final answers: their other answers hide its question.");
    if (result->problem.size_bytes > 0) return result;
    result->study_count = (int64_t)tally->study_count;
    result->uncounted.items = (struct evd_synthesis_study *)tally->uncounted.bytes;
    result->uncounted.count = tally->uncounted.size_bytes / sizeof(struct evd_synthesis_study);
    result->rows = finish_dimension(tally, &tally->dimensions[0]);
    if (tally->dimension_count == 2) result->columns = finish_dimension(tally, &tally->dimensions[1]);
    finish_cells(tally, result, summary);
    return result;
}

int64_t *evd_count_grid(const struct evd_count_result *result, struct evd_arena *arena) {
    assert(result->rows != NULL);
    const size_t width = evd_count_column_count(result);
    int64_t *grid = EVD_NEW_ARRAY(arena, int64_t, result->rows->categories.count * width);
    for (size_t i = 0; i < result->cells.count; i++) {
        const struct evd_count_cell *cell = &result->cells.items[i];
        grid[(size_t)cell->row * width + (size_t)cell->column] = cell->study_count;
    }
    return grid;
}
