/*
 * Sentences that report a count of studies. The questions begin the sentence and the answers go in brackets, so that it
 * reads well with any labels.
 */
#include "evidenced/base/ascii.h"
#include "evidenced/synthesis/domain/counts_themes_outside/counts.h"
#include "evidenced/synthesis/domain/manuscript/results/counts.h"
#include "evidenced/synthesis/domain/wording/counts.h"
#include "evidenced/synthesis/domain/wording/lists.h"
#include "evidenced/synthesis/domain/wording/names.h"
#include "evidenced/synthesis/domain/wording/review_words.h"

#include <assert.h>

/* If more categories than this tie, a sentence gives only their number. */
enum { MOST_NAMED = 4 };

const char *evd_count_percent(int64_t count, int64_t total, struct evd_arena *arena) {
    assert(count >= 0 && count <= total && total > 0);
    const int percent = (int)((200 * count + total) / (2 * total));
    if (percent == 0 && count > 0) return "<1%";
    return percent == 100 && count < total ? ">99%" : evd_text_print(arena, "%d%%", percent).bytes;
}

/* "3 studies (25%)" the first time in a sentence, and then "3 (25%)". */
static void add_share(struct evd_buffer *out, int64_t count, int64_t total, bool is_first) {
    evd_buffer_print(out, "%s (%s)",
                     is_first ? evd_count_studies((size_t)count, out->arena)
                              : evd_count_digits((size_t)count, out->arena),
                     evd_count_percent(count, total, out->arena));
}

static int most_first(const void *left, const void *right) {
    const struct evd_count_category *a = *(const struct evd_count_category *const *)left,
                                    *b = *(const struct evd_count_category *const *)right;
    if (a->study_count != b->study_count) return a->study_count > b->study_count ? -1 : 1;
    return (a > b) - (a < b);
}

struct ranking {
    const struct evd_count_category **items; /* the answers that some study has, the most frequent first */
    size_t count;
};

static struct ranking ranking_of(const struct evd_count_dimension *dimension, struct evd_arena *arena) {
    struct ranking ranking = {EVD_NEW_ARRAY(arena, const struct evd_count_category *, dimension->categories.count), 0};
    for (size_t i = 0; i < dimension->categories.count; i++) {
        const struct evd_count_category *category = &dimension->categories.items[i];
        if (category->study_count > 0 && !category->is_missing) ranking.items[ranking.count++] = category;
    }
    qsort(ranking.items, ranking.count, sizeof(void *), most_first);
    return ranking;
}

/* The end of the categories that are as frequent as that one. */
static size_t end_of_tie(struct ranking ranking, size_t first) {
    size_t end = first + 1;
    while (end < ranking.count && ranking.items[end]->study_count == ranking.items[first]->study_count)
        end++;
    return end;
}

/* " (UK; USA) had 2 studies (33%) each" */
static void add_tie(const struct evd_count_result *result, struct ranking ranking, size_t first,
                    struct evd_buffer *out) {
    const size_t end = end_of_tie(ranking, first);
    for (size_t i = first; end - first <= MOST_NAMED && i < end; i++)
        evd_buffer_print(out, "%s" EVD_TEXT_FMT "%s", i == first ? " (" : "; ", EVD_TEXT_ARG(ranking.items[i]->label),
                         i + 1 == end ? ")" : "");
    evd_buffer_print(out, " had ");
    add_share(out, ranking.items[first]->study_count, result->study_count, first == 0);
    if (end - first > 1) evd_buffer_print(out, " each");
}

static void add_answers(const struct evd_count_result *result, struct ranking ranking, struct evd_buffer *out) {
    const size_t leading = end_of_tie(ranking, 0);
    if (ranking.count == 1)
        evd_buffer_print(out, "the only category");
    else if (leading == ranking.count)
        evd_buffer_print(out, "the %zu categories", leading);
    else if (leading == 1)
        evd_buffer_print(out, "the largest of %zu categories", ranking.count);
    else
        evd_buffer_print(out, "the %zu largest of %zu categories", leading, ranking.count);
    add_tie(result, ranking, 0, out);
    if (leading == ranking.count) return;
    const size_t end = end_of_tie(ranking, leading);
    evd_buffer_print(out, ", and the %s", end == ranking.count ? "other" : "next");
    if (end - leading > 1) evd_buffer_print(out, " %zu", end - leading);
    add_tie(result, ranking, leading, out);
}

static void add_range(const struct evd_count_axis *axis, const struct evd_count_result *result, struct ranking ranking,
                      struct evd_buffer *out) {
    const struct evd_count_dimension *rows = result->rows;
    const bool is_constant = evd_text_equal(rows->lowest, rows->highest);
    if (axis->is_year)
        evd_buffer_print(out, "the studies were published %s", is_constant ? "in" : "from");
    else
        evd_buffer_print(out, "%s", is_constant ? "the value was" : "the values ranged from");
    evd_buffer_print(out, " " EVD_TEXT_FMT, EVD_TEXT_ARG(rows->lowest));
    if (!is_constant) evd_buffer_print(out, " to " EVD_TEXT_FMT, EVD_TEXT_ARG(rows->highest));
    if (ranking.count < 2 || ranking.items[0]->study_count == ranking.items[1]->study_count) return;
    evd_buffer_print(out, ", most often %s" EVD_TEXT_FMT ", with ", axis->is_year ? "in " : "",
                     EVD_TEXT_ARG(ranking.items[0]->label));
    add_share(out, ranking.items[0]->study_count, result->study_count, true);
}

static void add_gaps(const struct evd_count_result *result, const char *start, struct evd_buffer *out) {
    const struct evd_count_dimension *rows = result->rows;
    size_t first = 0;
    while (first < rows->categories.count && !rows->categories.items[first].is_missing)
        first++;
    for (size_t i = first; i < rows->categories.count; i++) {
        const struct evd_text label = rows->categories.items[i].label;
        evd_buffer_print(out, "%s%c%.*s in ",
                         i == first ? start : evd_list_separator(i - first, rows->categories.count - first),
                         evd_ascii_lower(label.bytes[0]), (int)label.size_bytes - 1, label.bytes + 1);
        add_share(out, rows->categories.items[i].study_count, result->study_count, i == first);
    }
}

static void add_one_question(const struct evd_count_axis *axis, const struct evd_count_result *result,
                             struct evd_buffer *out) {
    const struct ranking ranking = ranking_of(result->rows, out->arena);
    if (ranking.count == 0)
        evd_buffer_print(out, "this");
    else if (result->rows->lowest.size_bytes > 0)
        add_range(axis, result, ranking, out);
    else
        add_answers(result, ranking, out);
    add_gaps(result, ranking.count == 0 ? " was " : axis->is_year ? "; the year was " : "; this was ", out);
    if (result->rows->overlaps) evd_buffer_print(out, "; some studies were in several categories");
}

static size_t count_answers(const struct evd_count_dimension *dimension) {
    size_t count = 0;
    for (size_t i = 0; i < dimension->categories.count; i++)
        count += !dimension->categories.items[i].is_missing;
    return count;
}

struct coverage {
    size_t filled;                        /* cells of two answers that have a study */
    int64_t with_one_study;               /* of those */
    const struct evd_count_cell *largest; /* NULL if there is none, or a tie */
};

/* A table of pairs has each twice, so only the cells above its diagonal count. */
static struct coverage coverage_of(const struct evd_count_result *result, bool is_of_pairs) {
    const struct evd_count_category *rows = result->rows->categories.items,
                                    *columns = result->columns->categories.items;
    struct coverage coverage = {0};
    int64_t most = 0;
    for (size_t i = 0; i < result->cells.count; i++) {
        const struct evd_count_cell *cell = &result->cells.items[i];
        if (rows[cell->row].is_missing || columns[cell->column].is_missing) continue;
        if (is_of_pairs && cell->column <= cell->row) continue;
        coverage.filled++;
        coverage.with_one_study += cell->study_count == 1;
        if (cell->study_count < most) continue;
        coverage.largest = cell->study_count > most ? cell : NULL;
        most = cell->study_count;
    }
    return coverage;
}

static void add_largest(const struct evd_count_result *result, const struct evd_count_cell *largest,
                        struct evd_buffer *out) {
    if (largest == NULL) return;
    evd_buffer_print(out, "; the most studied (" EVD_TEXT_FMT " with " EVD_TEXT_FMT ") had ",
                     EVD_TEXT_ARG(result->rows->categories.items[largest->row].label),
                     EVD_TEXT_ARG(result->columns->categories.items[largest->column].label));
    add_share(out, largest->study_count, result->study_count, true);
}

static void add_pairs(const struct evd_count_result *result, struct evd_buffer *out) {
    const struct coverage coverage = coverage_of(result, true);
    const size_t answers = count_answers(result->rows);
    if (coverage.filled == 0) {
        evd_buffer_print(out, "no study was in two categories");
        return;
    }
    evd_buffer_print(out, "the data covered %s of the %s of categories", evd_count_digits(coverage.filled, out->arena),
                     evd_count_text((int64_t)(answers * (answers - 1) / 2), "pair", "pairs", out->arena));
    add_largest(result, coverage.largest, out);
    if (coverage.filled > 1 && coverage.with_one_study > 0)
        evd_buffer_print(out, "; %s occurred in only one study",
                         evd_count_text(coverage.with_one_study, "pair", "pairs each", out->arena));
}

static void add_two_questions(const struct evd_count_result *result, struct evd_buffer *out) {
    const struct coverage coverage = coverage_of(result, false);
    const size_t combinations = count_answers(result->rows) * count_answers(result->columns);
    if (coverage.filled == 0) {
        evd_buffer_print(out, "no study reported both");
        return;
    }
    evd_buffer_print(
        out, "the data covered %s of the %s", evd_count_digits(coverage.filled, out->arena),
        evd_count_text((int64_t)combinations, "possible combination", "possible combinations", out->arena));
    add_largest(result, coverage.largest, out);
}

static void add_overlap(const struct evd_count_dimension *dimension, const char *places, struct evd_buffer *out) {
    if (dimension != NULL && dimension->overlaps) evd_buffer_print(out, " A study can count in several %s.", places);
}

static void add_note(const struct evd_count_definition *counts, const struct evd_count_result *result,
                     struct evd_buffer *out) {
    evd_buffer_print(out, "Numbers are studies, out of %s.", evd_count_digits((size_t)result->study_count, out->arena));
    if (result->inapplicable > 0)
        evd_buffer_print(out, " The characteristic does not apply to %s.",
                         evd_count_text(result->inapplicable, "other study", "other studies", out->arena));
    if (counts->display.value == EVD_COUNT_MAP)
        evd_buffer_print(out, " The area of a bubble is proportional to its number.");
    if (evd_count_is_of_pairs(counts)) {
        evd_buffer_print(out, " A cell has the studies with both answers, so each pair is shown twice.");
        return;
    }
    add_overlap(result->rows, counts->display.value == EVD_COUNT_BARS ? "bars" : "rows", out);
    add_overlap(result->columns, "columns", out);
}

/* "Country: the largest …", or "Who took part? The largest …". The claim begins in lower case. */
static struct evd_text with_lead(const struct evd_count_definition *counts, const struct evd_count_result *result,
                                 const char *claim, struct evd_arena *arena) {
    if (result->inapplicable > 0)
        claim = evd_text_print(arena, "among the %s to which this applied, %s",
                               evd_count_studies((size_t)result->study_count, arena), claim)
                    .bytes;
    const bool is_crossed = result->columns != NULL && !evd_count_is_of_pairs(counts);
    if (counts->rows->is_year && !is_crossed && result->rows->lowest.size_bytes > 0)
        return evd_text_from(evd_review_capitalised(claim, arena));
    struct evd_text lead = evd_name_without_stop(result->rows->label);
    if (is_crossed)
        lead = evd_text_print(arena, EVD_TEXT_FMT " × " EVD_TEXT_FMT, EVD_TEXT_ARG(lead),
                              EVD_TEXT_ARG(evd_name_without_stop(result->columns->label)));
    if (evd_has_final_mark(lead, "?:"))
        return evd_text_print(arena, EVD_TEXT_FMT " %s", EVD_TEXT_ARG(lead), evd_review_capitalised(claim, arena));
    return evd_text_print(arena, EVD_TEXT_FMT ": %s", EVD_TEXT_ARG(lead), claim);
}

void evd_count_describe(const struct evd_count_definition *counts, struct evd_count_result *result,
                        struct evd_arena *arena) {
    struct evd_buffer sentence, note;
    if (result->study_count == 0) return;
    evd_buffer_init(&sentence, arena, 256);
    evd_buffer_init(&note, arena, 256);
    if (result->columns == NULL)
        add_one_question(counts->rows, result, &sentence);
    else if (evd_count_is_of_pairs(counts))
        add_pairs(result, &sentence);
    else
        add_two_questions(result, &sentence);
    evd_buffer_add_byte(&sentence, '.');
    add_note(counts, result, &note);
    result->sentence = with_lead(counts, result, evd_text_copy(arena, evd_buffer_text(&sentence)).bytes, arena);
    result->note = evd_buffer_text(&note);
}
