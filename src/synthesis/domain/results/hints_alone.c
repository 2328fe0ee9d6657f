/* The hints that need no other study. */
#include "evidenced/base/arena.h"
#include "evidenced/base/ascii.h"
#include "evidenced/domain/results/dataset.h"
#include "evidenced/domain/studies/quoted_number.h"
#include "evidenced/migrations/readers/old_notes.h"
#include "evidenced/synthesis/domain/results/hints.h"
#include "synthesis/domain/results/printed_share.h"

#include <assert.h>
#include <math.h>
#include <stdlib.h>
#include <string.h>

/* Exact and profile intervals are a little asymmetric. */
static const double OFF_CENTRE_WIDTHS = 0.1;
static const double LARGE_RISK_DIFFERENCE = 0.5;
/* The most that rounding to two digits changes a number. */
static const double ROUNDING_SHARE = 0.05;
enum { MOST_PRINTED_DECIMALS = 4 };

static bool is_letter_at(struct evd_text text, size_t at) {
    return at < text.size_bytes && evd_ascii_lower(text.bytes[at]) >= 'a' && evd_ascii_lower(text.bytes[at]) <= 'z';
}

/* Capitals must match, because "se" and "sem" are common words in Spanish and Portuguese. A plural counts. */
static bool has_term(struct evd_text text, struct evd_text term) {
    bool is_capitals = evd_ascii_lower(term.bytes[0]) != term.bytes[0];
    for (size_t at = 0; at + term.size_bytes <= text.size_bytes; at++) {
        const struct evd_text here = {text.bytes + at, term.size_bytes};
        size_t end = at + term.size_bytes;
        end += end < text.size_bytes && text.bytes[end] == 's';
        if (is_letter_at(text, end) || (at > 0 && is_letter_at(term, 0) && is_letter_at(text, at - 1))) continue;
        if (is_capitals ? evd_text_equal(here, term) : evd_text_equal_ignoring_case(here, term)) return true;
    }
    return false;
}

static bool quotes_any(const struct evd_dataset_answer *answer, const char *const *terms) {
    for (; answer != NULL && *terms != NULL; terms++)
        for (size_t i = 0; i < answer->revision->quotes.count; i++)
            if (has_term(answer->revision->quotes.items[i].text, evd_text_from(*terms))) return true;
    return false;
}

static bool quotes_number(const struct evd_dataset_answer *answer, struct evd_text number, struct evd_arena *scratch) {
    for (size_t i = 0; i < answer->revision->quotes.count; i++)
        if (evd_text_has_number(answer->revision->quotes.items[i].text, number, scratch)) return true;
    return false;
}

/* Is the entered SD the quoted SE times the root of n, or the reverse? */
static bool is_converted(const struct evd_result *result, enum evd_measure measure,
                         const struct evd_dataset_answer *quoted, struct evd_arena *scratch) {
    const struct evd_text entered = evd_result_reported(result, measure),
                          size = evd_result_reported(result, EVD_MEASURE_PARTICIPANTS);
    if (entered.size_bytes == 0 || size.size_bytes == 0 || quotes_number(quoted, entered, scratch)) return false;
    double root = sqrt(evd_result_number(size, scratch)), spread = evd_result_number(entered, scratch);
    if (!(root > 0)) return false;
    double other = measure == EVD_MEASURE_SD ? spread / root : spread * root;
    for (int decimals = 0; decimals <= MOST_PRINTED_DECIMALS; decimals++) {
        const struct evd_text printed = evd_text_print(scratch, "%.*f", decimals, other);
        if (fabs(evd_result_number(printed, scratch) - other) <= ROUNDING_SHARE * other &&
            quotes_number(quoted, printed, scratch))
            return true;
    }
    return false;
}

static enum evd_hint hint_of_quotes(const struct evd_result *result, struct evd_arena *scratch) {
    static const char *const se[] = {"SE",   "SEM",  "s.e",   "± se",           "± sem", "±se",
                                     "±sem", "(se)", "(sem)", "standard error", NULL};
    static const char *const sd[] = {"sd", "s.d", "standard deviation", NULL};
    bool is_sd = result->method == EVD_SPREAD_REPORTED;
    if (result->type != EVD_RESULT_CONTINUOUS || (!is_sd && result->method != EVD_SPREAD_FROM_SE)) return EVD_NO_HINT;
    enum evd_measure measure = is_sd ? EVD_MEASURE_SD : EVD_MEASURE_SE;
    const struct evd_dataset_answer *answers[] = {
        result->point_measure == measure ? NULL : result->reported->answers[measure], result->answer};
    for (size_t i = 0; i < 2; i++) {
        if (quotes_any(answers[i], is_sd ? sd : se)) break;
        if (quotes_any(answers[i], is_sd ? se : sd) && !is_converted(result, measure, answers[i], scratch))
            return is_sd ? EVD_HINT_QUOTE_SAYS_SE : EVD_HINT_QUOTE_SAYS_SD;
    }
    return EVD_NO_HINT;
}

/* What a printed number may have been before rounding. */
struct range {
    double least, most;
};

static struct range unrounded(struct evd_text text, bool is_ratio, struct evd_arena *scratch) {
    const char *digits = evd_text_copy(scratch, text).bytes, *point = strchr(digits, '.');
    double value = strtod(digits, NULL), half = 0.5;
    for (size_t places = point == NULL ? 0 : strlen(point + 1); places > 0; places--)
        half /= 10;
    return is_ratio ? ((struct range){log(value - half), log(value + half)})
                    : (struct range){value - half, value + half};
}

bool evd_interval_is_off_centre(struct evd_text estimate, struct evd_text from, struct evd_text to, bool is_ratio,
                                struct evd_arena *scratch) {
    const struct range lower = unrounded(from, is_ratio, scratch), upper = unrounded(to, is_ratio, scratch),
                       value = unrounded(estimate, is_ratio, scratch);
    double allowed = OFF_CENTRE_WIDTHS * (upper.most - lower.least);
    return value.least - (lower.most + upper.most) / 2 > allowed ||
           (lower.least + upper.least) / 2 - value.most > allowed;
}

static bool is_off_centre(const struct evd_result *result, struct evd_arena *scratch) {
    const struct evd_text from = evd_result_reported(result, EVD_MEASURE_CI_LOWER),
                          to = evd_result_reported(result, EVD_MEASURE_CI_UPPER);
    return from.size_bytes > 0 && to.size_bytes > 0 &&
           evd_interval_is_off_centre(result->value, from, to, evd_result_is_ratio(result), scratch);
}

static bool may_be_percent(const struct evd_result *result, struct evd_arena *scratch) {
    const struct evd_meta_measure_info *measure = evd_result_estimated_measure(result);
    if (measure == NULL || !measure->may_be_percent) return false;
    if (result->is_percent ||
        evd_text_equal_ignoring_case(evd_result_reported(result, EVD_MEASURE_SCALE), EVD_TEXT("proportion")))
        return false;
    return fabs(evd_result_number(result->effect, scratch)) + 2 * evd_result_number(result->spread, scratch) >
           LARGE_RISK_DIFFERENCE;
}

/* The count and its n may have been entered at different times, or by different people. */
static bool has_other_share(const struct evd_result *result, struct evd_arena *scratch) {
    if (result->type != EVD_RESULT_DICHOTOMOUS && result->type != EVD_RESULT_PROPORTION) return false;
    const double count = evd_result_number(result->value, scratch),
                 size = evd_result_number(evd_result_reported(result, EVD_MEASURE_PARTICIPANTS), scratch);
    if (result->answer == NULL || !(size > 0)) return false;
    const struct evd_annotation_revision *revision = result->answer->revision;
    const struct evd_answer_marks *marks =
        evd_remarks_show((struct evd_remarks){revision->notes, revision->marks}, &revision->value, scratch).marks;
    enum evd_share_fit best = marks == NULL ? EVD_SHARE_NOT_PRINTED : evd_percent_fit(marks->percent, count, size);
    for (size_t i = 0; i < revision->quotes.count; i++) {
        const enum evd_share_fit fit = evd_printed_share_fit(revision->quotes.items[i].text, count, size);
        if (fit > best) best = fit;
    }
    return best == EVD_SHARE_DIFFERS;
}

static bool has_spread_of_one(const struct evd_result *result, struct evd_arena *scratch) {
    return result->type == EVD_RESULT_CONTINUOUS &&
           evd_result_number(evd_result_reported(result, EVD_MEASURE_PARTICIPANTS), scratch) < 2;
}

enum evd_hint evd_hint_of_result(const struct evd_result *result, struct evd_arena *scratch) {
    assert(result->reported != NULL);
    if (is_off_centre(result, scratch)) return EVD_HINT_OFF_CENTRE;
    if (has_other_share(result, scratch)) return EVD_HINT_OTHER_SHARE;
    if (has_spread_of_one(result, scratch)) return EVD_HINT_SPREAD_OF_ONE;
    return may_be_percent(result, scratch) ? EVD_HINT_PERCENT : hint_of_quotes(result, scratch);
}
