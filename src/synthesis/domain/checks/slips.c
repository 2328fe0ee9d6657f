#include "evidenced/synthesis/domain/checks/slips.h"

#include "evidenced/base/array.h"
#include "evidenced/base/buffer.h"
#include "evidenced/domain/forms/result_name.h"
#include "evidenced/records/keys.h"
#include "evidenced/synthesis/domain/imported/answers.h"
#include "evidenced/synthesis/domain/results/arm_name.h"
#include "evidenced/synthesis/domain/results/hints.h"
#include "evidenced/synthesis/domain/wording/numbers.h"
#include "synthesis/domain/checks/detail.h"

#include <assert.h>
#include <math.h>

enum { SHOWN_NAME_BYTES = 100, MOST_ROWS = 20000, MOST_PRINTED_DIGITS = 8 };

struct evd_slip_row {
    struct evd_hint_row numbers;
    evd_uuid study, key;
    struct evd_text label, outcome, subject, results;
    struct evd_text rounded; /* the results as they are shown; empty if that is as they were entered */
    bool may_repeat;         /* an imported review has a copy of a result for each of its analyses */
    bool is_repeat;
    struct evd_slip_row *previous;
};

static bool says(const struct evd_result *result, enum evd_measure measure, const char *option) {
    return evd_text_equal(evd_result_reported(result, measure), evd_text_from(option));
}

static struct evd_hint_arm arm_of(const struct evd_result *result, struct evd_arena *scratch) {
    enum evd_measure size = result->type == EVD_RESULT_RATE ? EVD_MEASURE_PERSON_TIME : EVD_MEASURE_PARTICIPANTS;
    return (struct evd_hint_arm){
        .value = evd_result_number(result->value, scratch),
        .sd = result->type == EVD_RESULT_CONTINUOUS ? evd_result_number(result->spread, scratch) : 0,
        .size = evd_result_number(evd_result_reported(result, size), scratch)};
}

/* NULL for the types that have no hints. */
static const struct evd_meta_measure_info *scale_of(const struct evd_result *result) {
    if (result->type == EVD_RESULT_ESTIMATE) return evd_result_estimated_measure(result);
    for (enum evd_meta_measure each = 0; each < EVD_META_MEASURE_COUNT; each++) {
        const struct evd_meta_measure_info *measure = evd_meta_measure_info(each);
        if (measure->is_hint_scale && measure->source == result->type) return measure;
    }
    return NULL;
}

static struct evd_hint_row numbers_of(const struct evd_effect *effect, enum evd_meta_measure scale,
                                      struct evd_arena *scratch) {
    const struct evd_result *result = effect->treatment;
    const evd_uuid unit =
        evd_result_name_id(EVD_MEASURE_SCALE, evd_result_reported(result, EVD_MEASURE_SCALE), scratch);
    struct evd_hint_row row = {
        .outcome = evd_result_name_id(EVD_MEASURE_OUTCOME, result->subject.outcome, scratch),
        .time = evd_result_name_id(EVD_MEASURE_TIME, result->subject.time, scratch),
        .unit = evd_made_id("score", unit, evd_uuid_nil(), says(result, EVD_MEASURE_SCORE, "change")),
        .type = effect->control == NULL ? EVD_RESULT_ESTIMATE : result->type,
        .scale = scale,
        .direction = says(result, EVD_MEASURE_DIRECTION, "higher") - says(result, EVD_MEASURE_DIRECTION, "lower"),
        .hint = evd_hint_of_result(result, scratch)};
    if (effect->control != NULL) {
        row.arms[0] = arm_of(result, scratch);
        row.arms[1] = arm_of(effect->control, scratch);
        if (row.hint == EVD_NO_HINT) row.hint = evd_hint_of_result(effect->control, scratch);
    } else if (result->type == EVD_RESULT_CORRELATION) {
        const struct evd_hint_arm sample = arm_of(result, scratch);
        row.estimate = log((1 + sample.value) / (1 - sample.value)) / 2;
        row.variance = 1 / sample.size;
    } else {
        row.estimate = evd_result_number(result->effect, scratch);
        row.variance = evd_result_number(result->variance, scratch);
    }
    return row;
}

static void add_part(struct evd_buffer *out, const char *before, struct evd_text text) {
    if (text.size_bytes == 0) return;
    evd_buffer_print(out, "%s", before);
    evd_buffer_add_text(out, evd_text_cut(text, SHOWN_NAME_BYTES));
}

/* Papers print few digits. A spreadsheet's formula gives sixteen. */
static bool is_long_decimal(struct evd_text number) {
    size_t digits = 0;
    bool has_point = false;
    for (size_t i = 0; i < number.size_bytes; i++) {
        const char each = number.bytes[i];
        has_point |= each == '.';
        digits += each >= (digits == 0 ? '1' : '0') && each <= '9';
    }
    return has_point && digits > MOST_PRINTED_DIGITS;
}

static void add_number(struct evd_buffer *out, const char *before, struct evd_text number, bool rounds) {
    if (rounds && is_long_decimal(number))
        number = evd_text_from(evd_meta_number(evd_result_number(number, out->arena), out->arena));
    add_part(out, before, number);
}

/* " Drug 4.1, SD 0.3, n 20". */
static void add_result(struct evd_buffer *out, const struct evd_result *result, bool rounds) {
    add_part(out, " ", result->subject.arm);
    add_part(out, " against ", evd_result_reported(result, EVD_MEASURE_COMPARATOR));
    add_part(out, " ", evd_result_reported(result, EVD_MEASURE_ESTIMATE_TYPE));
    add_number(out, " ", result->value, rounds);
    add_number(out, ", SD ", evd_result_reported(result, EVD_MEASURE_SD), rounds);
    add_number(out, ", SE ", evd_result_reported(result, EVD_MEASURE_SE), rounds);
    add_number(out, ", CI ", evd_result_reported(result, EVD_MEASURE_CI_LOWER), rounds);
    add_number(out, " to ", evd_result_reported(result, EVD_MEASURE_CI_UPPER), rounds);
    add_number(out, " in ", evd_result_reported(result, EVD_MEASURE_PERSON_TIME), rounds);
    add_part(out, result->type == EVD_RESULT_DICHOTOMOUS ? " of " : ", n ",
             evd_result_reported(result, EVD_MEASURE_PARTICIPANTS));
}

static struct evd_text subject_of(const struct evd_result_subject *subject, bool is_imported,
                                  struct evd_arena *scratch) {
    struct evd_buffer out;
    evd_buffer_init(&out, scratch, SHOWN_NAME_BYTES);
    add_part(&out, "", subject->outcome);
    if (!is_imported || !evd_text_equal(subject->time, EVD_TEXT(EVD_IMPORTED_NO_TIME)))
        add_part(&out, ", ", subject->time);
    add_part(&out, ", ", subject->subgroup);
    return evd_buffer_text(&out);
}

static struct evd_text results_of(const struct evd_effect *effect, bool rounds, struct evd_arena *scratch) {
    struct evd_buffer out;
    evd_buffer_init(&out, scratch, SHOWN_NAME_BYTES);
    add_result(&out, effect->treatment, rounds);
    if (effect->control != NULL) {
        evd_buffer_print(&out, ";");
        add_result(&out, effect->control, rounds);
    }
    return evd_buffer_text(&out);
}

/* The key of a hint's finding: a digest of what the row is about, and of its own numbers. */
static evd_uuid key_of(const struct evd_result_study *study, const struct evd_effect *effect,
                       struct evd_arena *scratch) {
    static const enum evd_measure printed[] = {EVD_MEASURE_SD,       EVD_MEASURE_SE,          EVD_MEASURE_CI_LOWER,
                                               EVD_MEASURE_CI_UPPER, EVD_MEASURE_PERSON_TIME, EVD_MEASURE_PARTICIPANTS};
    const struct evd_result *const results[] = {effect->treatment, effect->control};
    evd_uuid key = evd_uuid_nil();
    for (size_t at = 0; at < 2 && results[at] != NULL; at++) {
        const evd_uuid subject = evd_subject_key(&study->elements, &results[at]->subject, scratch);
        struct evd_text parts[2 + EVD_COUNT_OF(printed)] = {evd_uuid_part(&subject), results[at]->value};
        for (size_t i = 0; i < EVD_COUNT_OF(printed); i++)
            parts[2 + i] = evd_result_reported(results[at], printed[i]);
        evd_checklist_add_id(&key, evd_uuid_derive("result", parts, EVD_COUNT_OF(parts)));
    }
    return key;
}

struct addition {
    struct evd_slip_checks *slips;
    struct evd_checks *checks;
    const struct evd_analysed *analysed;
    evd_uuid form;
    const struct evd_result_study *study;
    const struct evd_study_origin *origin; /* NULL unless the study was imported */
};

static evd_uuid kind_of(const struct addition *to, struct evd_text arm) {
    struct evd_arena *scratch = to->checks->scratch;
    if (arm.size_bytes == 0) return evd_uuid_nil();
    const struct evd_text sorted = evd_analysed_intervention(to->analysed, to->study, arm, scratch);
    return sorted.size_bytes > 0 ? evd_uuid_derive("intervention", &sorted, 1)
                                 : evd_result_name_id(EVD_MEASURE_ARM, evd_arm_without_dose(arm, scratch), scratch);
}

/* A proportion is compared with no other study, because groups differ widely. */
static void add_proportion(const struct addition *to, const struct evd_effect *effect) {
    struct evd_arena *scratch = to->checks->scratch;
    const enum evd_hint hint = evd_hint_of_result(effect->treatment, scratch);
    if (hint == EVD_NO_HINT) return;
    const struct evd_text subject = subject_of(&effect->treatment->subject, to->origin != NULL, scratch),
                          results = results_of(effect, false, scratch);
    const struct evd_text fact = evd_text_print(scratch, EVD_TEXT_FMT ":" EVD_TEXT_FMT ".", EVD_TEXT_ARG(subject),
                                                EVD_TEXT_ARG(results)),
                          detail = evd_text_print(scratch, "%s %s", fact.bytes,
                                                  evd_hint_sentence(hint, to->checks->scope, scratch));
    evd_checklist_add(to->checks->checklist, (struct evd_checklist_case){.kind = EVD_CHECKLIST_LIKELY_SLIP,
                                                                         .form = to->form,
                                                                         .study = to->study->labelled->id,
                                                                         .cause = evd_hint_code(hint),
                                                                         .subjects = key_of(to->study, effect, scratch),
                                                                         .outcome = effect->treatment->subject.outcome,
                                                                         .fact = fact,
                                                                         .detail = detail});
}

/* `is_reversed`: an estimate of the control against the treatment. */
static void add_row(const struct addition *to, const struct evd_effect *effect, bool is_reversed) {
    struct evd_slip_checks *slips = to->slips;
    struct evd_checks *checks = to->checks;
    const struct evd_labelled_study *study = to->study->labelled;
    const struct evd_meta_measure_info *scale = scale_of(effect->treatment);
    if (effect->treatment->type == EVD_RESULT_PROPORTION) add_proportion(to, effect);
    if (scale == NULL) return;
    if (slips->count == MOST_ROWS) {
        slips->unchecked_count++;
        return;
    }
    struct evd_slip_row *row = EVD_NEW(checks->arena, struct evd_slip_row), *last = slips->last;
    bool is_same_study = last != NULL && evd_uuid_equal(last->study, study->id);
    *row = (struct evd_slip_row){
        .numbers = numbers_of(effect, scale->id, checks->scratch),
        .study = study->id,
        .key = key_of(to->study, effect, checks->scratch),
        .outcome = evd_text_copy(checks->arena, effect->treatment->subject.outcome),
        .label = is_same_study ? last->label : evd_text_copy(checks->arena, study->label),
        .subject =
            evd_text_copy(checks->arena, subject_of(&effect->treatment->subject, to->origin != NULL, checks->scratch)),
        .results = evd_text_copy(checks->arena, results_of(effect, false, checks->scratch)),
        .may_repeat = to->origin != NULL && to->origin->has_analyses,
        .previous = last};
    const struct evd_text rounded = results_of(effect, true, checks->scratch);
    if (!evd_text_equal(rounded, row->results)) row->rounded = evd_text_copy(checks->arena, rounded);
    row->numbers.study = is_same_study ? last->numbers.study : slips->count; /* the number of its first row */
    const struct evd_text arms[] = {effect->treatment->subject.arm,
                                    effect->control != NULL
                                        ? effect->control->subject.arm
                                        : evd_result_reported(effect->treatment, EVD_MEASURE_COMPARATOR)};
    row->numbers.comparison =
        evd_made_id("comparison", kind_of(to, arms[is_reversed]), kind_of(to, arms[!is_reversed]), 0);
    if (is_reversed) row->numbers.estimate = -row->numbers.estimate;
    slips->last = row;
    slips->count++;
}

/* Gives each result without a row one, against the first arm on the other side of an analysis. */
static void add_unpaired(const struct addition *to, struct evd_usable_result *group, size_t count) {
    struct evd_arena *scratch = to->checks->scratch;
    const struct evd_outcome_analysis *analysis =
        evd_analysed_find(to->analysed, group->result->subject.outcome, scratch);
    if (analysis == NULL) return;
    if (!evd_result_needs_control(group->result)) {
        assert(count == 1 && !group->has_row);
        add_row(to, &(struct evd_effect){.treatment = group->result}, true);
        return;
    }
    struct evd_text *sorted = EVD_NEW_ARRAY(scratch, struct evd_text, count);
    for (size_t i = 0; i < count; i++)
        sorted[i] = evd_analysed_intervention(to->analysed, to->study, group[i].result->subject.arm, scratch);
    for (; analysis != NULL; analysis = analysis->next)
        for (size_t i = 0; i < count; i++) {
            if (sorted[i].size_bytes == 0 || !evd_text_equal(sorted[i], analysis->definition->intervention)) continue;
            for (size_t j = 0; j < count; j++) {
                if ((group[i].has_row && group[j].has_row) || sorted[j].size_bytes == 0 ||
                    !evd_text_equal(sorted[j], analysis->definition->comparator))
                    continue;
                add_row(to, &(struct evd_effect){.treatment = group[i].result, .control = group[j].result}, false);
                group[i].has_row = group[j].has_row = true;
            }
        }
}

void evd_slip_checks_add(struct evd_slip_checks *slips, struct evd_checks *checks, const struct evd_analysed *analysed,
                         evd_uuid form, const struct evd_result_study *study) {
    const struct addition to = {.slips = slips,
                                .checks = checks,
                                .analysed = analysed,
                                .form = form,
                                .study = study,
                                .origin = study->study == NULL ? NULL : study->study->origin};
    const struct evd_effect_table *table = &study->effects;
    for (size_t i = 0; i < table->effect_count; i++)
        add_row(&to, &table->effects[i], false);
    for (size_t first = 0, end = 0; first < table->usable_count; first = end) {
        const struct evd_usable_result *group = &table->usable[first];
        bool lacks_row = false;
        for (; end < table->usable_count && table->usable[end].group == group->group; end++)
            lacks_row |= !table->usable[end].has_row;
        if (lacks_row)
            add_unpaired(&to, evd_arena_copy(checks->scratch, group, (end - first) * sizeof *group), end - first);
    }
}

void evd_slip_checks_append(struct evd_slip_checks *slips, struct evd_checks *checks,
                            const struct evd_slip_checks *of_study) {
    const size_t count = of_study->count < MOST_ROWS - slips->count ? of_study->count : MOST_ROWS - slips->count;
    slips->unchecked_count += of_study->unchecked_count + of_study->count - count;
    if (count == 0) return;
    struct evd_slip_row *rows = EVD_NEW_ARRAY(checks->arena, struct evd_slip_row, count);
    const struct evd_text label = evd_text_copy(checks->arena, of_study->last->label);
    size_t at = of_study->count;
    for (const struct evd_slip_row *row = of_study->last; row != NULL; row = row->previous) {
        if (--at >= count) continue;
        rows[at] = *row;
        rows[at].label = label;
        rows[at].outcome = evd_text_copy(checks->arena, row->outcome);
        rows[at].subject = evd_text_copy(checks->arena, row->subject);
        rows[at].results = evd_text_copy(checks->arena, row->results);
        if (row->rounded.size_bytes > 0) rows[at].rounded = evd_text_copy(checks->arena, row->rounded);
        rows[at].numbers.study = slips->count;
        rows[at].previous = at == 0 ? slips->last : &rows[at - 1];
    }
    slips->last = &rows[count - 1];
    slips->count += count;
}

/* Marks the later rows of the first one's study that have its numbers and its hint. Returns how many there are.
 * Their order follows their names, so the first one's key becomes that of them all. */
static size_t mark_repeats(struct evd_slip_row **rows, size_t count) {
    size_t repeats = 0;
    evd_uuid key = evd_uuid_nil();
    evd_checklist_add_id(&key, rows[0]->key);
    for (size_t i = 1; rows[0]->may_repeat && i < count && evd_uuid_equal(rows[i]->study, rows[0]->study); i++) {
        if (rows[i]->numbers.hint != rows[0]->numbers.hint || !evd_text_equal(rows[i]->results, rows[0]->results))
            continue;
        rows[i]->is_repeat = true;
        evd_checklist_add_id(&key, rows[i]->key);
        repeats++;
    }
    rows[0]->key = key;
    return repeats;
}

static struct evd_text fact_of(const struct evd_slip_row *row, struct evd_text results, struct evd_text ending,
                               struct evd_arena *arena) {
    return evd_text_print(arena, EVD_TEXT_FMT ":" EVD_TEXT_FMT EVD_TEXT_FMT, EVD_TEXT_ARG(row->subject),
                          EVD_TEXT_ARG(results), EVD_TEXT_ARG(ending));
}

void evd_slip_checks_finish(const struct evd_slip_checks *slips, struct evd_checks *checks, evd_uuid form) {
    struct evd_slip_row **rows = EVD_NEW_ARRAY(checks->scratch, struct evd_slip_row *, slips->count);
    struct evd_hint_row **numbers = EVD_NEW_ARRAY(checks->scratch, struct evd_hint_row *, slips->count);
    size_t at = slips->count;
    for (struct evd_slip_row *row = slips->last; row != NULL; row = row->previous) {
        rows[--at] = row;
        numbers[at] = &row->numbers;
    }
    assert(at == 0);
    if (slips->unchecked_count > 0) {
        evd_uuid unchecked = evd_uuid_nil();
        evd_checklist_add_number(&unchecked, "rows", (int64_t)slips->unchecked_count);
        const struct evd_text detail =
            evd_text_print(checks->scratch, "Only the first %d results were checked, and %zu were not.", MOST_ROWS,
                           slips->unchecked_count);
        evd_checklist_add(checks->checklist, (struct evd_checklist_case){.kind = EVD_CHECKLIST_LIKELY_SLIP,
                                                                         .form = form,
                                                                         .cause = "unchecked",
                                                                         .subjects = unchecked,
                                                                         .detail = detail});
    }
    evd_hints_find(numbers, slips->count, checks->memo, checks->scratch);
    for (size_t i = 0; i < slips->count; i++) {
        const struct evd_hint_row *twin = numbers[i]->twin;
        if (numbers[i]->hint == EVD_NO_HINT || rows[i]->is_repeat) continue;
        const size_t repeats = mark_repeats(rows + i, slips->count - i);
        const char *copies =
            repeats == 0 ? ""
                         : evd_text_print(checks->scratch, " (entered %zu times in this study)", repeats + 1).bytes;
        const struct evd_text ending =
            evd_text_print(checks->scratch, "%s%s%s.", copies, twin == NULL ? "" : ". The same numbers are in ",
                           twin == NULL ? "" : rows[twin->study]->label.bytes);
        const struct evd_text entered = fact_of(rows[i], rows[i]->results, ending, checks->scratch),
                              advice =
                                  evd_text_from(evd_hint_sentence(numbers[i]->hint, checks->scope, checks->scratch));
        struct evd_checklist_case observed = {.kind = EVD_CHECKLIST_LIKELY_SLIP,
                                              .form = form,
                                              .study = rows[i]->study,
                                              .cause = evd_hint_code(numbers[i]->hint),
                                              .subjects = rows[i]->key,
                                              .outcome = rows[i]->outcome,
                                              .fact = entered,
                                              .old_detail = evd_names_join(entered, " ", advice, checks->scratch)};
        if (rows[i]->rounded.size_bytes > 0)
            observed.fact = fact_of(rows[i], rows[i]->rounded, ending, checks->scratch);
        observed.detail = evd_names_join(observed.fact, " ", advice, checks->scratch);
        if (twin != NULL) evd_checklist_add_id(&observed.subjects, rows[twin->study]->study);
        evd_checklist_add(checks->checklist, observed);
    }
}
