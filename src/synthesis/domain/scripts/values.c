#include "evidenced/synthesis/domain/scripts/values.h"

#include "evidenced/base/array.h"
#include "evidenced/base/printable.h"
#include "evidenced/base/uuid_map.h"
#include "evidenced/domain/outcome.h"
#include "evidenced/records/list.h"
#include "evidenced/synthesis/domain/scripts/definition.h"
#include "evidenced/synthesis/domain/wording/counts.h"
#include "evidenced/synthesis/domain/wording/lists.h"
#include "evidenced/synthesis/domain/wording/numbers.h"

#include <assert.h>
#include <math.h>

enum { DEFAULT_DIGITS = 2, MOST_DIGITS = 8, MOST_WORDS_BYTES = 100, MOST_NAMED = 10 };

/* One value. */

static bool is_bad_count(double number, double most) {
    return !isnan(number) && (number < 0 || number > most || fabs(number - round(number)) > 1e-6);
}

const char *evd_value_line_fault(const struct evd_value_line *line) {
    static_assert(EVD_LIMIT_RUN_TERM_BYTES == 300, "a message names this limit");
    const struct evd_input_rule rules[] = {
        {.is_broken = line->term.size_bytes == 0, .message = "The term is empty."},
        {.is_broken = line->term.size_bytes > EVD_LIMIT_RUN_TERM_BYTES, .message = "A term has at most 300 bytes."},
        {.is_broken = line->measure.size_bytes > MOST_WORDS_BYTES || line->interval.size_bytes > MOST_WORDS_BYTES,
         .message = "The name of a measure or an interval has at most 100 bytes."},
        {.is_broken = isnan(line->estimate), .message = "The estimate is missing."},
        {.is_broken = isnan(line->lower) != isnan(line->upper), .message = "Give both limits, or neither."},
        {.is_broken = line->estimate < line->lower || line->estimate > line->upper,
         .message = "The estimate lies outside its limits. Are they on the same scale?"},
        {.is_broken = line->p < 0 || line->p > 1, .message = "A p value lies between 0 and 1."},
        {.is_broken = is_bad_count(line->studies, 1e6), .message = "The studies are a whole number, up to a million."},
        {.is_broken = is_bad_count(line->participants, 1e10),
         .message = "The participants are a whole number, up to 10 billion."},
        {.is_broken = is_bad_count(line->digits, MOST_DIGITS), .message = "The digits are a whole number from 0 to 8."},
    };
    for (size_t i = 0; i < EVD_COUNT_OF(rules); i++)
        if (rules[i].is_broken) return rules[i].message;
    return NULL;
}

static struct evd_text decimal_of(double number, struct evd_arena *arena) {
    return isnan(number) ? ((struct evd_text){0}) : evd_meta_decimal(number, arena);
}

/* "OR 2.47 (95% CI 1.10 to 5.52; p = 0.028)" */
static struct evd_text text_of(const struct evd_run_value *value, double p, struct evd_arena *arena) {
    struct evd_buffer text = evd_buffer_of(arena, 64), details = evd_buffer_of(arena, 64);
    if (value->limits_text.size_bytes > 0)
        evd_buffer_print(&details, "%s %s", value->interval.bytes, value->limits_text.bytes);
    if (!isnan(p)) evd_buffer_add_item(&details, "; ", evd_text_from(evd_meta_p(p, arena)));
    const bool is_percentage = evd_text_equal(value->measure, EVD_TEXT("%"));
    if (!is_percentage) evd_buffer_add_text(&text, value->measure);
    evd_buffer_add_item(&text, " ", value->estimate_text);
    if (is_percentage) evd_buffer_add_text(&text, value->measure);
    if (details.size_bytes > 0) evd_buffer_print(&text, " (" EVD_TEXT_FMT ")", EVD_TEXT_ARG(evd_buffer_text(&details)));
    return evd_text_copy(arena, evd_buffer_text(&text));
}

/* Enough for two significant digits of the largest number, and so that an interval which excludes 0 is printed so. A
 * whole number without limits, such as a count, needs none. */
static int default_digits(const struct evd_value_line *line) {
    if (isnan(line->lower) && line->estimate == round(line->estimate)) return 0;
    const double largest = fmax(fabs(line->estimate), fmax(fabs(line->lower), fabs(line->upper))),
                 nearest = line->lower > 0   ? line->lower
                           : line->upper < 0 ? -line->upper
                                             : 1;
    int digits = DEFAULT_DIGITS;
    while (digits < MOST_DIGITS && largest > 0 &&
           (round(largest * pow(10, digits)) < 10 || nearest * pow(10, digits) <= 0.5))
        digits++;
    return digits;
}

struct evd_run_value evd_run_value_of(const struct evd_value_line *line, struct evd_arena *arena) {
    assert(evd_value_line_fault(line) == NULL);
    const int digits = isnan(line->digits) ? default_digits(line) : (int)lround(line->digits);
    struct evd_run_value value = {.term = evd_text_copy(arena, line->term),
                                  .measure = evd_text_copy_if_any(arena, line->measure),
                                  .estimate = decimal_of(line->estimate, arena),
                                  .lower = decimal_of(line->lower, arena),
                                  .upper = decimal_of(line->upper, arena),
                                  .p = decimal_of(line->p, arena),
                                  .studies = isnan(line->studies) ? 0 : llround(line->studies),
                                  .participants = isnan(line->participants) ? 0 : llround(line->participants),
                                  .interval = line->interval.size_bytes > 0 ? evd_text_copy(arena, line->interval)
                                                                            : EVD_TEXT("95% CI"),
                                  .estimate_text = evd_text_from(evd_meta_fixed(line->estimate, digits, arena))};
    if (!isnan(line->lower))
        value.limits_text = evd_text_print(arena, "%s to %s", evd_meta_fixed(line->lower, digits, arena),
                                           evd_meta_fixed(line->upper, digits, arena));
    value.text = text_of(&value, line->p, arena);
    return value;
}

const char *evd_run_value_counts(const struct evd_run_value *value, struct evd_review_scope scope,
                                 struct evd_arena *arena) {
    const char *studies = value->studies == 0 ? "" : evd_count_studies((size_t)value->studies, arena);
    if (value->participants == 0) return studies;
    return evd_text_print(arena, "%s%s%s %s", studies, value->studies == 0 ? "" : " and ",
                          evd_count_digits((size_t)value->participants, arena),
                          evd_review_message(scope, value->participants == 1 ? "{subject}" : "{subjects}", arena))
        .bytes;
}

/* Two runs. */

/* Accepts NULL. */
static struct evd_text printed(const struct evd_run_value *value, struct evd_review_scope scope,
                               struct evd_arena *arena) {
    if (value == NULL) return (struct evd_text){0};
    const char *counts = evd_run_value_counts(value, scope, arena);
    return evd_text_print(arena, EVD_TEXT_FMT "%s%s", EVD_TEXT_ARG(value->text), counts[0] == '\0' ? "" : ", from ",
                          counts);
}

static struct evd_name status_of(const void *before, const void *after, bool is_same) {
    if (before == NULL || after == NULL) return evd_name_of(before == NULL ? EVD_ANALYSIS_ADDED : EVD_ANALYSIS_DELETED);
    return evd_name_of(is_same ? EVD_ANALYSIS_UNCHANGED : EVD_ANALYSIS_CHANGED);
}

static void add_value(struct evd_run_comparison *comparison, struct evd_text term, const struct evd_run_value *before,
                      const struct evd_run_value *after, struct evd_review_scope scope, struct evd_arena *arena) {
    struct evd_value_change change = {
        .term = term, .before = printed(before, scope, arena), .after = printed(after, scope, arena)};
    change.status = status_of(before, after, evd_text_equal(change.before, change.after));
    *EVD_LIST_APPEND(arena, comparison->values) = change;
}

struct evd_run_comparison evd_runs_compare(const struct evd_run_summary *before, const struct evd_run_summary *after,
                                           struct evd_review_scope scope, struct evd_arena *arena) {
    struct evd_run_comparison comparison = {0};
    for (size_t i = 0; i < after->values.count; i++) {
        const struct evd_run_value *value = &after->values.items[i];
        add_value(&comparison, value->term, EVD_LIST_FIND(before->values, term, value->term), value, scope, arena);
    }
    for (size_t i = 0; i < before->values.count; i++) {
        const struct evd_run_value *value = &before->values.items[i];
        if (EVD_LIST_FIND(after->values, term, value->term) == NULL)
            add_value(&comparison, value->term, value, NULL, scope, arena);
    }
    // cppcheck-suppress internalAstError ; its parser fails on this valid loop
    for (size_t i = 0; i < after->files.count; i++) {
        const struct evd_run_file *file = &after->files.items[i], *old = EVD_LIST_FIND(before->files, path, file->path);
        *EVD_LIST_APPEND(arena, comparison.files) = (struct evd_run_file_change){
            .path = file->path, .status = status_of(old, file, old != NULL && evd_uuid_equal(old->id, file->id))};
    }
    for (size_t i = 0; i < before->files.count; i++)
        if (EVD_LIST_FIND(after->files, path, before->files.items[i].path) == NULL)
            *EVD_LIST_APPEND(arena, comparison.files) = (struct evd_run_file_change){
                .path = before->files.items[i].path, .status = evd_name_of(EVD_ANALYSIS_DELETED)};
    return comparison;
}

static bool is_replaced(struct evd_name status) {
    return status.value == EVD_ANALYSIS_CHANGED || status.value == EVD_ANALYSIS_DELETED;
}

bool evd_run_comparison_changes_results(const struct evd_run_comparison *comparison) {
    for (size_t i = 0; i < comparison->values.count; i++)
        if (is_replaced(comparison->values.items[i].status)) return true;
    for (size_t i = 0; i < comparison->files.count; i++) {
        const enum evd_run_part part = evd_run_path_of(comparison->files.items[i].path).part;
        if ((part == EVD_RUN_TABLE || part == EVD_RUN_FIGURE) && is_replaced(comparison->files.items[i].status))
            return true;
    }
    return false;
}

/* The same in sentences. */

const char *evd_run_names_listed(struct evd_texts names, size_t total, struct evd_arena *arena) {
    assert(names.count > 0 && names.count <= total);
    const size_t count = names.count < MOST_NAMED ? names.count : MOST_NAMED;
    struct evd_buffer out = evd_buffer_of(arena, 128);
    for (size_t i = 0; i < count; i++)
        evd_buffer_print(&out, "%s" EVD_TEXT_FMT, evd_list_separator(i, total),
                         EVD_TEXT_ARG(evd_text_cut(names.items[i], EVD_LIMIT_NAME_BYTES)));
    if (total > count) evd_buffer_print(&out, " and %zu more", total - count);
    return evd_text_copy(arena, evd_printable_line(evd_buffer_text(&out), arena)).bytes;
}

static void add_sentence(struct evd_texts *details, struct evd_text sentence, struct evd_arena *arena) {
    EVD_LIST_PUT(arena, *details, NULL, &sentence);
}

/* Both arrays are by status. */
static void add_lists(struct evd_texts *details, const char *const *headings, const struct evd_texts *names,
                      struct evd_arena *arena) {
    for (int status = EVD_ANALYSIS_CHANGED; status < EVD_END_OF_analysis_change_status; status++) {
        if (names[status].count == 0) continue;
        const struct evd_text list = evd_text_from(evd_run_names_listed(names[status], names[status].count, arena));
        const bool has_stop = list.size_bytes > 0 && list.bytes[list.size_bytes - 1] == '.';
        add_sentence(details, evd_text_print(arena, "%s: %s%s", headings[status], list.bytes, has_stop ? "" : "."),
                     arena);
    }
}

static void describe_value(const struct evd_value_change *change, struct evd_texts *details, struct evd_arena *arena) {
    const int status = change->status.value;
    if (status == EVD_ANALYSIS_UNCHANGED) return;
    const char *what =
        status == EVD_ANALYSIS_CHANGED
            ? evd_text_print(arena, "was %s. It is now %s", change->before.bytes, change->after.bytes).bytes
        : status == EVD_ANALYSIS_ADDED
            ? evd_text_print(arena, "is new: %s", change->after.bytes).bytes
            : evd_text_print(arena, "no longer occurs. It was %s", change->before.bytes).bytes;
    add_sentence(details, evd_text_print(arena, "“" EVD_TEXT_FMT "” %s.", EVD_TEXT_ARG(change->term), what), arena);
}

static void describe_studies(const struct evd_run_summary *before, const struct evd_run_summary *after,
                             struct evd_texts *details, struct evd_arena *arena) {
    static const char *const headings[EVD_END_OF_analysis_change_status] = {[EVD_ANALYSIS_CHANGED] =
                                                                                "Studies with other data",
                                                                            [EVD_ANALYSIS_ADDED] = "Added studies",
                                                                            [EVD_ANALYSIS_DELETED] = "Removed studies"};
    struct evd_texts names[EVD_END_OF_analysis_change_status] = {0};
    struct evd_uuid_map unmatched = evd_uuid_map_of(arena, before->studies.count + 1);
    for (size_t i = 0; i < before->studies.count; i++)
        evd_uuid_map_put(&unmatched, before->studies.items[i].id, &before->studies.items[i]);
    for (size_t i = 0; i < after->studies.count; i++) {
        const struct evd_run_study *study = &after->studies.items[i], *old = evd_uuid_map_get(&unmatched, study->id);
        const int status = status_of(old, study, old != NULL && evd_uuid_equal(old->data, study->data)).value;
        *EVD_LIST_APPEND(arena, names[status]) = study->label;
        evd_uuid_map_put(&unmatched, study->id, NULL);
    }
    for (size_t i = 0; i < before->studies.count; i++)
        if (evd_uuid_map_get(&unmatched, before->studies.items[i].id) != NULL)
            *EVD_LIST_APPEND(arena, names[EVD_ANALYSIS_DELETED]) = before->studies.items[i].label;
    add_lists(details, headings, names, arena);
}

void evd_runs_describe_changes(const struct evd_run_summary *before, const struct evd_run_summary *after,
                               struct evd_review_scope scope, struct evd_texts *details, struct evd_arena *arena) {
    static const char *const headings[EVD_END_OF_analysis_change_status] = {[EVD_ANALYSIS_CHANGED] = "Replaced files",
                                                                            [EVD_ANALYSIS_ADDED] = "New files",
                                                                            [EVD_ANALYSIS_DELETED] = "Removed files"};
    const struct evd_run_comparison comparison = evd_runs_compare(before, after, scope, arena);
    struct evd_texts paths[EVD_END_OF_analysis_change_status] = {0};
    if (before->is_outdated != after->is_outdated && after->files.count > 0)
        add_sentence(details,
                     after->is_outdated
                         ? EVD_TEXT("Its run is outdated: the data have changed since the script read them.")
                         : EVD_TEXT("Its run is no longer outdated."),
                     arena);
    for (size_t i = 0; i < comparison.values.count; i++)
        describe_value(&comparison.values.items[i], details, arena);
    if (before->files.count > 0 && after->files.count > 0) describe_studies(before, after, details, arena);
    for (size_t i = 0; i < comparison.files.count; i++)
        *EVD_LIST_APPEND(arena, paths[comparison.files.items[i].status.value]) = comparison.files.items[i].path;
    add_lists(details, headings, paths, arena);
}
