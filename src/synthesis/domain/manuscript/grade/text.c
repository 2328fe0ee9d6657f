#include "synthesis/domain/manuscript/grade/text.h"

#include "evidenced/base/ascii.h"
#include "evidenced/base/rounding.h"
#include "evidenced/synthesis/domain/grade/certainty.h"
#include "evidenced/synthesis/domain/grade/conclusion.h"
#include "evidenced/synthesis/domain/wording/counts.h"

#include <assert.h>
#include <math.h>
#include <string.h>

struct evd_grade_words evd_grade_words_of(struct evd_review_scope scope) {
    static const struct evd_grade_words of_arms = {.control = "control arm",
                                                   .with_treated = "with the intervention",
                                                   .with_untreated = "with the comparator",
                                                   .treated_arms = "Intervention arms",
                                                   .untreated_arms = "Comparator arms"};
    static const struct evd_grade_words of_exposure = {.control = "unexposed group",
                                                       .with_treated = "with the exposure",
                                                       .with_untreated = "without the exposure",
                                                       .treated_arms = "Exposed groups",
                                                       .untreated_arms = "Unexposed groups"};
    const struct evd_review_words review = evd_review_words_of(scope);
    const bool is_experiment = scope.subjects == EVD_SUBJECTS_ANIMALS || scope.subjects == EVD_SUBJECTS_OTHER;
    struct evd_grade_words words = review.is_association ? of_exposure : of_arms;
    words.review = review;
    words.are_experiments = is_experiment;
    words.years = scope.subjects == EVD_SUBJECTS_ANIMALS ? "animal-years" : "person-years";
    return words;
}

struct evd_text evd_grade_level_name(int certainty, struct evd_arena *arena) {
    const char *name = evd_certainty_name(certainty);
    return evd_text_print(arena, "%c%s", evd_ascii_lower(name[0]), name + 1);
}

struct evd_grade_format evd_grade_format_of(const struct evd_evidence *evidence, struct evd_arena *arena) {
    return (struct evd_grade_format){.evidence = evidence,
                                     .meta = evd_meta_format_of(&evidence->pooling->meta, arena),
                                     .words = evd_grade_words_of(evidence->pooling->scope),
                                     .arena = arena};
}

static const char *range(const char *lower, const char *upper, struct evd_arena *arena) {
    return EVD_META_PRINT(arena, "%s to %s", lower, upper);
}

struct evd_grade_phrase evd_grade_pooled(const struct evd_grade_format *format, struct evd_meta_shown shown) {
    const struct evd_meta_measure_info *measure = evd_meta_measure_info(format->meta.measure);
    const char *name = measure->abbreviation != NULL ? measure->abbreviation : measure->heading;
    const struct evd_meta_format *meta = &format->meta;
    return (struct evd_grade_phrase){
        EVD_META_PRINT(format->arena, "%s %s", name, evd_meta_value_text(meta, shown.estimate)),
        range(evd_meta_value_text(meta, shown.lower), evd_meta_value_text(meta, shown.upper), format->arena)};
}

/*
 * The decimals for printed means: normally the analysis's own. An effect that is re-expressed on a stated scale gets
 * two, or more if its interval is narrow.
 */
static int decimals_of_means(const struct evd_grade_format *format) {
    const struct evd_meta_shown *difference = &format->evidence->effects[0].absolute.difference;
    double width = difference->upper - difference->lower;
    if (evd_meta_measure_is_unit_difference(evd_meta_measure_info(format->meta.measure)) || !(width > 0))
        return format->meta.decimals;
    return (int)fmax(2, 1 - floor(log10(width)));
}

static const char *amount(const struct evd_grade_format *format, int per, double number) {
    if (per == 0) return evd_meta_fixed(number, decimals_of_means(format), format->arena);
    double scaled = number * per;
    if (number <= 1e-12 || evd_round(scaled, 0) > 0) return evd_count_rounded(scaled, format->arena);
    return evd_meta_fixed(scaled, (int)-floor(log10(scaled)), format->arena); /* one significant digit */
}

static const char *unit_of(const struct evd_grade_format *format, int per) {
    const struct evd_evidence *evidence = format->evidence;
    if (per > 0 && evd_meta_measure_info(evidence->measure)->assumption == EVD_ASSUMES_RATE)
        return EVD_META_PRINT(format->arena, " per %s %s", evd_count_rounded(per, format->arena), format->words.years);
    if (per > 0) return EVD_META_PRINT(format->arena, " per %s", evd_count_rounded(per, format->arena));
    if (evidence->unit.size_bytes == 0)
        return evd_meta_measure_info(evidence->measure)->is_standardised ? " standard deviations" : "";
    return EVD_META_PRINT(format->arena, " %s", evd_meta_name(evidence->unit, "", format->arena));
}

static const char *change(const struct evd_grade_format *format, int per, double difference, const char *unit) {
    const char *size = amount(format, per, fabs(difference));
    const double rounding_error = per > 0 ? 1e-12 : fmin(1e-12, pow(10, -2 - decimals_of_means(format)));
    if (fabs(difference) <= rounding_error) return EVD_META_PRINT(format->arena, "0%s", unit);
    if (per > 0) return EVD_META_PRINT(format->arena, "%s %s%s", size, difference < 0 ? "fewer" : "more", unit);
    const struct evd_pooling *pooling = format->evidence->pooling;
    const bool is_on_one_scale = format->evidence->row->scale != NULL && format->evidence->unit.size_bytes > 0 &&
                                 !evd_meta_measure_info(format->evidence->measure)->has_unit;
    if (is_on_one_scale || !evd_result_has_reversed_scale(&pooling->meta))
        return EVD_META_PRINT(format->arena, "%s%s %s", size, unit, difference < 0 ? "lower" : "higher");
    if (pooling->better == 0) return EVD_META_PRINT(format->arena, "%s%s%s", difference < 0 ? "−" : "", size, unit);
    return EVD_META_PRINT(format->arena, "%s%s %s", size, unit,
                          (difference < 0) == (pooling->better == EVD_BENEFIT_LOWER) ? "better" : "worse");
}

struct evd_grade_phrase evd_grade_difference(const struct evd_grade_format *format, int per,
                                             struct evd_meta_shown difference) {
    return (struct evd_grade_phrase){
        change(format, per, difference.estimate, unit_of(format, per)),
        range(change(format, per, difference.lower, ""), change(format, per, difference.upper, ""), format->arena)};
}

struct evd_grade_phrase evd_grade_level(const struct evd_grade_format *format, int per, struct evd_meta_shown level) {
    return (struct evd_grade_phrase){
        EVD_META_PRINT(format->arena, "%s%s", amount(format, per, level.estimate), unit_of(format, per)),
        range(amount(format, per, level.lower), amount(format, per, level.upper), format->arena)};
}

static bool is_in_percent(const struct evd_grade_format *format) {
    return evd_meta_measure_is_proportion(evd_meta_measure_info(format->meta.measure));
}

static const char *bare_value(const struct evd_grade_format *format, double value) {
    const int per = format->evidence->effects[0].absolute.per;
    if (format->evidence->is_event_free) value = 1 - value;
    return per == 0 || is_in_percent(format) ? evd_meta_value_text(&format->meta, value) : amount(format, per, value);
}

const char *evd_grade_value(const struct evd_grade_format *format, double value) {
    const struct evd_evidence *evidence = format->evidence;
    const char *unit = is_in_percent(format) ? "" : unit_of(format, evidence->effects[0].absolute.per);
    if (evd_meta_measure_info(evidence->measure)->has_unit && evidence->pooling->unit.size_bytes > 0)
        unit = EVD_META_PRINT(format->arena, " %s", evd_meta_name(evidence->pooling->unit, "", format->arena));
    return EVD_META_PRINT(format->arena, "%s%s", bare_value(format, value), unit);
}

const char *evd_grade_range(const struct evd_grade_format *format, double one, double other) {
    const bool is_in_order = (one <= other) != format->evidence->is_event_free;
    return range(bare_value(format, is_in_order ? one : other), evd_grade_value(format, is_in_order ? other : one),
                 format->arena);
}

const char *evd_grade_study_range(const struct evd_grade_format *format) {
    const struct evd_evidence *evidence = format->evidence;
    double lowest = INFINITY, highest = -INFINITY;
    if (evidence->fit->study_count < 2) return NULL;
    for (size_t i = 0; i < evidence->row_count; i++) {
        const struct evd_meta_row_result *result = evidence->rows[i].result;
        if (result->effect.estimability != EVD_META_ESTIMABLE) continue;
        lowest = fmin(lowest, result->shown.estimate);
        highest = fmax(highest, result->shown.estimate);
    }
    return evd_grade_range(format, lowest, highest);
}

const char *evd_grade_important(const struct evd_grade_format *format) {
    const struct evd_evidence *evidence = format->evidence;
    bool is_of_means = evd_meta_measure_info(evidence->measure)->kind == EVD_META_MEANS;
    const struct evd_text stated =
        is_of_means ? evidence->row->important_difference : evidence->row->important_per_1000;
    assert(evidence->important > 0);
    const int per = evidence->effects[0].absolute.per;
    if (!is_of_means && per > 1000)
        return EVD_META_PRINT(format->arena, "%s%s", evd_meta_number(evidence->important * per, format->arena),
                              unit_of(format, per));
    return EVD_META_PRINT(format->arena, EVD_TEXT_FMT "%s", EVD_TEXT_ARG(stated),
                          unit_of(format, is_of_means ? 0 : 1000));
}

const char *evd_grade_without_retracted(const struct evd_grade_format *format) {
    const struct evd_evidence *evidence = format->evidence;
    struct evd_arena *arena = format->arena;
    assert(evidence->retracted_count > 0);
    const struct evd_evidence rest = evd_evidence_of(evidence->row, evidence->pooling->without_retracted, arena);
    const char *opening = EVD_META_PRINT(arena, "This includes %s with a retracted report. Without %s",
                                         evd_count_studies(evidence->retracted_count, arena),
                                         evidence->retracted_count == 1 ? "it" : "them");
    if (rest.problem != NULL || rest.fit->status != EVD_META_FITTED)
        return EVD_META_PRINT(arena, "%s there is no estimate.", opening);
    const struct evd_grade_phrase pooled = evd_grade_pooled(format, rest.fit->shown);
    return EVD_META_PRINT(arena, "%s: %s (%s), from %s.", opening, pooled.estimate, pooled.interval,
                          evd_count_studies(rest.fit->study_count, arena));
}

const char *evd_grade_label(const struct evd_assumed_effect *effect, struct evd_arena *arena) {
    return effect->label.size_bytes == 0 ? "" : EVD_META_PRINT(arena, "%s: ", evd_meta_name(effect->label, "", arena));
}

const char *evd_grade_obstacle(const struct evd_grade_format *format, enum evd_absolute_obstacle obstacle) {
    const struct evd_grade_words *words = &format->words;
    struct evd_arena *arena = format->arena;
    switch (obstacle) {
    case EVD_ABSOLUTE_GIVEN:
    case EVD_ABSOLUTE_ONE_GROUP: break;
    case EVD_ABSOLUTE_NO_RISK: return "The absolute effect was not calculated, because no baseline risk was available.";
    case EVD_ABSOLUTE_CASE_CONTROL:
        return "The absolute effect was not calculated, because the counts of a case-control study give no risk, and "
               "none is "
               "stated.";
    case EVD_ABSOLUTE_FEW_COUNTS:
        return EVD_META_PRINT(arena,
                              "The absolute effect was not calculated, because too few of the studies give a risk %s, "
                              "and none is stated.",
                              words->with_untreated);
    case EVD_ABSOLUTE_SEVERAL_RISKS:
        return EVD_META_PRINT(arena,
                              "The absolute effect was not calculated, because a study gives several risks %s, "
                              "such as one for each time, and none is stated.",
                              words->with_untreated);
    case EVD_ABSOLUTE_EXTREME_RISK:
        return "The absolute effect was not calculated, because the assumed risk is 0 or 100%.";
    case EVD_ABSOLUTE_UNSUITABLE_RISK:
        return EVD_META_PRINT(
            arena,
            "The risk %s is not given, because the pooled effect would take the assumed risk below 0 or above 100%%.",
            words->with_treated);
    case EVD_ABSOLUTE_NO_TIME:
        return "The absolute effect was not calculated, because a hazard ratio needs a stated risk and its follow-up "
               "time.";
    case EVD_ABSOLUTE_NO_RATE:
        return EVD_META_PRINT(arena, "The absolute effect was not calculated, because no rate %s is stated.",
                              words->with_untreated);
    case EVD_ABSOLUTE_NO_SD:
        return "The difference is in standard deviations, and was not converted to the units of a scale.";
    case EVD_ABSOLUTE_NO_MEAN:
        return EVD_META_PRINT(arena, "The absolute effect was not calculated, because no mean %s is stated.",
                              words->with_untreated);
    case EVD_ABSOLUTE_NO_DIRECTION:
        return "The absolute effect was not calculated, because the stated scale's direction cannot be matched with "
               "that of the "
               "analysis.";
    }
    return "";
}

void evd_grade_line(struct evd_grade_cells *cells, enum evd_grade_column column, const char *line) {
    struct evd_grade_cell *cell = &cells->row->cells.items[column];
    if (cell->lines.items == NULL)
        cell->lines.items = EVD_NEW_ARRAY(cells->arena, struct evd_text, EVD_GRADE_CELL_LINES);
    assert(cell->lines.count < EVD_GRADE_CELL_LINES);
    cell->lines.items[cell->lines.count++] = evd_text_from(line);
}

/* a to z, then aa, ab and so on. */
static struct evd_text mark_of(size_t index, struct evd_arena *arena) {
    struct evd_text mark = EVD_TEXT("");
    for (size_t rest = index + 1; rest > 0; rest = (rest - 1) / 26)
        mark = evd_text_print(arena, "%c" EVD_TEXT_FMT, 'a' + (int)((rest - 1) % 26), EVD_TEXT_ARG(mark));
    return mark;
}

void evd_grade_footnote(struct evd_grade_cells *cells, enum evd_grade_column column, const char *text) {
    struct evd_grade_table_view *table = cells->table;
    struct evd_grade_cell *cell = &cells->row->cells.items[column];
    size_t at = 0;
    while (at < table->footnotes.count && !evd_text_equal(table->footnotes.items[at].text, evd_text_from(text)))
        at++;
    assert(at < table->rows.count * EVD_GRADE_ROW_FOOTNOTES);
    if (at == table->footnotes.count)
        table->footnotes.items[table->footnotes.count++] =
            (struct evd_grade_footnote){.mark = mark_of(at, cells->arena), .text = evd_text_from(text)};
    for (size_t i = 0; i < cell->marks.count; i++)
        if (evd_text_equal(cell->marks.items[i], table->footnotes.items[at].mark)) return;
    if (cell->marks.items == NULL)
        cell->marks.items = EVD_NEW_ARRAY(cells->arena, struct evd_text, EVD_GRADE_ROW_FOOTNOTES);
    assert(cell->marks.count < EVD_GRADE_ROW_FOOTNOTES);
    cell->marks.items[cell->marks.count++] = table->footnotes.items[at].mark;
}

/* Of the table's pooled measures, the one whose abbreviation follows `previous` in the alphabet, or NULL. */
static const struct evd_meta_measure_info *next_abbreviated(const struct evd_grade_table_view *table,
                                                            const char *previous) {
    const struct evd_meta_measure_info *next = NULL;
    for (size_t i = 0; i < table->rows.count; i++) {
        const struct evd_meta_measure_info *each = evd_meta_measure_named(table->rows.items[i].measure);
        if (table->rows.items[i].pooled == NULL || each == NULL || each->abbreviation == NULL) continue;
        if (strcmp(each->abbreviation, previous) <= 0) continue;
        if (next == NULL || strcmp(each->abbreviation, next->abbreviation) < 0) next = each;
    }
    return next;
}

struct evd_text evd_grade_legend(const struct evd_grade_table_view *table, struct evd_arena *arena) {
    const char *legend = "CI: confidence interval";
    for (const struct evd_meta_measure_info *each = next_abbreviated(table, ""); each != NULL;
         each = next_abbreviated(table, each->abbreviation))
        legend = evd_text_print(arena, "%s; %s: %s", legend, each->abbreviation, each->name).bytes;
    return evd_text_print(arena, "%s.", legend);
}
