#include "evidenced/synthesis/domain/manuscript/grade/statement.h"

#include "synthesis/domain/manuscript/grade/text.h"

#include <assert.h>
#include <math.h>

static const char *extent_of(const struct evd_grade_format *format) {
    const struct evd_evidence *evidence = format->evidence;
    const char *studies = evd_count_studies(evidence->study_count, format->arena);
    if (evidence->has_clusters || evidence->unsized_count > 0 || evidence->participants > 1e15) return studies;
    const char *digits = evd_count_digits((size_t)llround(evidence->participants), format->arena);
    return EVD_META_PRINT(format->arena, "%s%s", studies,
                          evd_review_size_text(evidence->pooling->scope, digits, format->arena));
}

static const char *effect_with_unit(const struct evd_grade_format *format) {
    const struct evd_evidence *evidence = format->evidence;
    const char *value = evd_meta_value_text(&format->meta, evidence->fit->shown.estimate);
    if (!evd_meta_measure_info(evidence->measure)->has_unit || evidence->pooling->unit.size_bytes == 0) return value;
    return EVD_META_PRINT(format->arena, "%s %s", value, evd_meta_name(evidence->pooling->unit, "", format->arena));
}

/* "About 48.0%" would claim more than "about" means. Nearer to 0% or 100%, the decimal matters. */
static const char *approximate_value(const struct evd_grade_format *format) {
    const double estimate = format->evidence->fit->shown.estimate;
    if (!evd_meta_measure_is_proportion(evd_meta_measure_info(format->evidence->measure)) || estimate < 0.1 ||
        estimate > 0.9)
        return evd_grade_value(format, estimate);
    const double share = format->evidence->is_event_free ? 1 - estimate : estimate;
    return EVD_META_PRINT(format->arena, "%s%%", evd_meta_fixed(100 * share, 0, format->arena));
}

static bool is_printed_as_no_effect(const struct evd_grade_format *format) {
    const double none = evd_meta_to_natural(format->evidence->measure, 0);
    return strcmp(evd_meta_value_text(&format->meta, format->evidence->fit->shown.estimate),
                  evd_meta_value_text(&format->meta, none)) == 0;
}

struct evd_text evd_evidence_statement(const struct evd_evidence *evidence, int certainty, int size,
                                       struct evd_conclusion_heading heading, struct evd_arena *arena) {
    assert(evidence->problem == NULL && certainty >= EVD_CERTAINTY_VERY_LOW && certainty <= EVD_CERTAINTY_HIGH);
    const struct evd_grade_format format = evd_grade_format_of(evidence, arena);
    struct evd_conclusion conclusion = evd_evidence_conclusion(evidence, certainty, size, arena);
    struct evd_conclusion_numbers numbers = {.measure = evd_meta_measure_info(evidence->measure)->name,
                                             .extent = extent_of(&format)};
    if (conclusion.kind == EVD_CONCLUSION_ONE_GROUP) {
        numbers.estimate = approximate_value(&format);
        numbers.range = evd_grade_study_range(&format);
    } else if (conclusion.kind == EVD_CONCLUSION_UNSIZED) {
        numbers.estimate = effect_with_unit(&format);
        if (is_printed_as_no_effect(&format)) conclusion.direction = 0;
    }
    return evd_conclusion_sentence(&conclusion, &numbers, heading, arena);
}

struct evd_text evd_evidence_template(struct evd_evidence evidence, int certainty, int size, bool is_of_absence,
                                      struct evd_arena *arena) {
    const struct evd_grade_definition table = {.intervention_phrase = EVD_TEXT("{intervention}"),
                                               .comparator_phrase = is_of_absence ? EVD_TEXT("no {intervention}")
                                                                                  : EVD_TEXT("{comparator}")};
    struct evd_grade_row row = *evidence.row;
    row.phrase = EVD_TEXT("{outcome}");
    evidence.row = &row;
    evidence.table = &table;
    return evd_evidence_statement(&evidence, certainty, size, (struct evd_conclusion_heading){0}, arena);
}

struct evd_text evd_evidence_stated_estimate(const struct evd_evidence *evidence, struct evd_arena *arena) {
    const struct evd_grade_format format = evd_grade_format_of(evidence, arena);
    if (evidence->fit->status != EVD_META_FITTED) return evd_text_print(arena, "none, from %zu", evidence->study_count);
    if (evd_meta_measure_info(evidence->measure)->has_comparator)
        return evd_text_from(evd_meta_value_text(&format.meta, evidence->fit->shown.estimate));
    const double estimate = evidence->fit->shown.estimate;
    return evd_text_from(evd_meta_measure_is_proportion(evd_meta_measure_info(evidence->measure))
                             ? approximate_value(&format)
                             : evd_meta_value_text(&format.meta, estimate));
}
