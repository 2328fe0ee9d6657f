#include "evidenced/synthesis/domain/versions/conclusions.h"

#include "evidenced/base/array.h"
#include "evidenced/base/buffer.h"
#include "evidenced/records/list.h"
#include "evidenced/synthesis/domain/analysis/time_words.h"
#include "evidenced/synthesis/domain/grade/certainty.h"
#include "evidenced/synthesis/domain/grade/conclusion.h"
#include "evidenced/synthesis/domain/identity/printed.h"
#include "evidenced/synthesis/migrations/readers/composed.h"
#include "synthesis/domain/selection/restrictions.h"

#include <assert.h>
#include <math.h>
#include <stdlib.h>

enum { MOST_RESULT_KEYS = 16 };

static struct evd_text joined(struct evd_text first, struct evd_text second, struct evd_arena *arena) {
    if (first.size_bytes == 0 || second.size_bytes == 0) return first.size_bytes == 0 ? second : first;
    const char last = first.bytes[first.size_bytes - 1];
    const bool has_stop = last == '.' || last == '?' || last == '!';
    return evd_text_print(arena, EVD_TEXT_FMT "%s " EVD_TEXT_FMT, EVD_TEXT_ARG(first), has_stop ? "" : ".",
                          EVD_TEXT_ARG(second));
}

/* One row. */

static int direction_of(const struct evd_conclusion *found) {
    const int value = evd_conclusion_value(found);
    if (value != 0) return value > 0 ? EVD_CONCLUDES_BENEFIT : EVD_CONCLUDES_HARM;
    if (found->kind != EVD_CONCLUSION_IMPORTANT) return 0;
    return found->direction < 0 ? EVD_CONCLUDES_LOWER : EVD_CONCLUDES_HIGHER;
}

static void add_effect(struct evd_grade_conclusion *conclusion, struct evd_conclusion found) {
    static const int sizes[EVD_END_OF_effect_size] = {[0] = EVD_CONCLUDES_IMPORTANT,
                                                      [EVD_SIZE_SMALL] = EVD_CONCLUDES_SMALL,
                                                      [EVD_SIZE_MODERATE] = EVD_CONCLUDES_MODERATE,
                                                      [EVD_SIZE_LARGE] = EVD_CONCLUDES_LARGE};
    if (found.kind == EVD_CONCLUSION_TRIVIAL) conclusion->size = evd_name_of(EVD_CONCLUDES_TRIVIAL);
    if (found.kind == EVD_CONCLUSION_IMPORTANT) conclusion->size = evd_name_of(sizes[found.size]);
    if (found.kind == EVD_CONCLUSION_IMPORTANT || found.kind == EVD_CONCLUSION_UNSIZED)
        conclusion->direction = evd_name_of(direction_of(&found));
}

static struct evd_text if_any(struct evd_text text) {
    return text.size_bytes == 0 ? ((struct evd_text){0}) : evd_text_cut(text, EVD_LIMIT_TEXT_BYTES);
}

static void add_subject(struct evd_grade_conclusion *conclusion, const struct evd_conclusion_subject *subject) {
    conclusion->intervention = if_any(subject->intervention);
    conclusion->comparator = if_any(subject->comparator);
    conclusion->outcome = if_any(subject->outcome);
    conclusion->event = if_any(subject->event);
    conclusion->time = if_any(subject->time);
    conclusion->last_time = if_any(subject->last_time);
    conclusion->subgroup = if_any(subject->subgroup);
}

/* The lowest digests, so that an update which adds studies keeps some of them. No label of the review is in them. */
static struct evd_texts result_keys_of(const struct evd_evidence *evidence, struct evd_arena *arena) {
    struct evd_texts keys = {EVD_NEW_ARRAY(arena, struct evd_text, evidence->row_count), 0};
    for (const struct evd_evidence_row *each = evidence->rows; each < evidence->rows + evidence->row_count; each++) {
        if (each->shown == NULL || each->result->effect.estimability != EVD_META_ESTIMABLE) continue;
        const struct evd_text parts[] = {
            evd_uuid_part(&each->shown->reported_as),
            evd_text_print(arena, "%.6g %.6g", each->result->shown.estimate, each->result->shown.lower)};
        const evd_uuid key = evd_uuid_derive("concludedResult", parts, EVD_COUNT_OF(parts));
        keys.items[keys.count++] =
            evd_text_print(arena, "%02x%02x%02x%02x", key.bytes[0], key.bytes[1], key.bytes[2], key.bytes[3]);
    }
    if (keys.count == 0) return (struct evd_texts){0};
    evd_texts_sort(keys);
    if (keys.count > MOST_RESULT_KEYS) keys.count = MOST_RESULT_KEYS;
    return keys;
}

struct evd_grade_conclusion *evd_row_conclusion(const struct evd_grade_row_view *row,
                                                const struct evd_grade_row *stored, const struct evd_evidence *evidence,
                                                struct evd_arena *arena) {
    if (row->rating == NULL || row->result == NULL) return NULL;
    const struct evd_grade_judgement *judgement = row->rating->judgement;
    const bool is_current = row->state.value == EVD_GRADE_STATE_CURRENT;
    struct evd_grade_conclusion conclusion = {0};
    if (is_current) {
        conclusion.certainty = row->certainty;
        conclusion.statement = row->statement;
        conclusion.is_by_authors = evd_text_trim(judgement->statement).size_bytes > 0;
    }
    if (evidence == NULL) {
        conclusion.statement =
            joined(evd_text_trim(stored->narrative), conclusion.is_by_authors ? row->statement : EVD_TEXT(""), arena);
        conclusion.is_by_authors = true;
    } else {
        const struct evd_conclusion found = evd_evidence_conclusion(evidence, conclusion.certainty.value,
                                                                    is_current ? judgement->size.value : 0, arena);
        add_subject(&conclusion, &found.subject);
        if (found.subject.time.size_bytes + found.subject.subgroup.size_bytes > 0)
            conclusion.result_keys = result_keys_of(evidence, arena);
        if (found.certainty != EVD_CERTAINTY_VERY_LOW) add_effect(&conclusion, found);
        conclusion.restriction = evd_restrictions_digest(evidence->pooling->view.analysis->definition, arena);
    }
    conclusion.statement = evd_text_cut(conclusion.statement, EVD_LIMIT_TEXT_BYTES);
    return evd_arena_copy(arena, &conclusion, sizeof conclusion);
}

const struct evd_version_rating *evd_summary_find_rating(const struct evd_version_summary *summary,
                                                         const struct evd_version_rating *like) {
    for (size_t i = 0; i < summary->ratings.count; i++) {
        const struct evd_version_rating *rating = &summary->ratings.items[i];
        if (evd_uuid_equal(rating->table, like->table) && evd_text_equal(rating->row, like->row)) return rating;
    }
    return NULL;
}

/* Two conclusions. */

static bool has_value(int direction) {
    return direction == EVD_CONCLUDES_BENEFIT || direction == EVD_CONCLUDES_HARM;
}

/* Saying for the first time which side is better reverses nothing. */
static bool directions_differ(int before, int after) {
    return before != 0 && after != 0 && before != after && has_value(before) == has_value(after);
}

/* An important effect may be of any size but trivial. */
static bool sizes_differ(int before, int after) {
    if (before == 0 || after == 0 || before == after) return false;
    if (before == EVD_CONCLUDES_TRIVIAL || after == EVD_CONCLUDES_TRIVIAL) return true;
    return before != EVD_CONCLUDES_IMPORTANT && after != EVD_CONCLUDES_IMPORTANT;
}

static struct evd_text digits_of(struct evd_text text, struct evd_arena *arena) {
    struct evd_buffer digits;
    evd_buffer_init(&digits, arena, text.size_bytes);
    for (size_t i = 0; i < text.size_bytes; i++)
        if (text.bytes[i] >= '0' && text.bytes[i] <= '9') evd_buffer_add_byte(&digits, text.bytes[i]);
    return evd_buffer_text(&digits);
}

/* A rename changes no conclusion, and keeps its results. False if those of either are unknown. */
static bool have_other_results(const struct evd_grade_conclusion *before, const struct evd_grade_conclusion *after) {
    for (size_t i = 0; i < before->result_keys.count; i++)
        if (evd_texts_contain(after->result_keys, before->result_keys.items[i])) return false;
    return before->result_keys.count > 0 && after->result_keys.count > 0;
}

/*
 * Do two conclusions' times differ in length or in their numbers? Different names alone count only if the results
 * differ too.
 */
static bool times_differ(const struct evd_grade_conclusion *earlier, const struct evd_grade_conclusion *later,
                         struct evd_arena *arena) {
    const struct evd_text before = earlier->time, after = later->time;
    /* Equal words need no last time, which is only guessed for a version that stores none. */
    if (before.size_bytes == 0 || after.size_bytes == 0 || evd_text_equal(before, after)) return false;
    const struct evd_meta_time was = evd_meta_time_of(evd_conclusion_last_time(earlier, arena)),
                               is = evd_meta_time_of(evd_conclusion_last_time(later, arena));
    if (was.has_days && is.has_days) {
        if (fabs(was.days - is.days) > fmax(was.days, is.days) / 10) return true;
        if (was.name.size_bytes == before.size_bytes && is.name.size_bytes == after.size_bytes) return false;
    }
    return !evd_text_equal(digits_of(before, arena), digits_of(after, arena)) ||
           (have_other_results(earlier, later) && !evd_text_equal_ignoring_case(before, after));
}

/* A subgroup that is a time differs as that. */
static bool subgroups_differ(const struct evd_grade_conclusion *before, const struct evd_grade_conclusion *after) {
    if (before->outcome.size_bytes == 0 || after->outcome.size_bytes == 0) return false;
    if ((before->subgroup.size_bytes == 0) != (after->subgroup.size_bytes == 0)) return true;
    const bool are_times =
        evd_text_equal(before->subgroup, before->time) && evd_text_equal(after->subgroup, after->time);
    return !are_times && have_other_results(before, after) &&
           !evd_text_equal_ignoring_case(before->subgroup, after->subgroup);
}

static bool statements_differ(const struct evd_grade_conclusion *before, const struct evd_grade_conclusion *after) {
    return (before->is_by_authors || after->is_by_authors) && before->statement.size_bytes > 0 &&
           after->statement.size_bytes > 0 && !evd_text_equal(before->statement, after->statement);
}

static void find_parts(struct evd_conclusion_change *change, struct evd_arena *arena) {
    const struct evd_grade_conclusion *was = change->before, *is = change->after;
    const struct {
        struct evd_text name;
        bool differs;
    } parts[] = {{EVD_TEXT("direction"), directions_differ(was->direction.value, is->direction.value)},
                 {EVD_TEXT("size"), sizes_differ(was->size.value, is->size.value)},
                 {EVD_TEXT("certainty"),
                  was->certainty.value != 0 && is->certainty.value != 0 && was->certainty.value != is->certainty.value},
                 {EVD_TEXT("time"), times_differ(was, is, arena)},
                 {EVD_TEXT("subgroup"), subgroups_differ(was, is)},
                 {EVD_TEXT("restriction"), !evd_uuid_equal(was->restriction, is->restriction)},
                 {EVD_TEXT("wording"), statements_differ(was, is)}};
    change->parts.items = EVD_NEW_ARRAY(arena, struct evd_text, EVD_COUNT_OF(parts));
    for (size_t i = 0; i < EVD_COUNT_OF(parts); i++)
        if (parts[i].differs) change->parts.items[change->parts.count++] = parts[i].name;
}

/* "A small benefit". Empty if neither is known. */
static struct evd_text effect_text(const struct evd_grade_conclusion *conclusion, struct evd_arena *arena) {
    static const char *const sizes[EVD_END_OF_conclusion_size] = {[0] = "A",
                                                                  [EVD_CONCLUDES_SMALL] = "A small",
                                                                  [EVD_CONCLUDES_MODERATE] = "A moderate",
                                                                  [EVD_CONCLUDES_LARGE] = "A large",
                                                                  [EVD_CONCLUDES_IMPORTANT] = "An important"};
    static const char *const directions[EVD_END_OF_conclusion_direction] = {
        [EVD_CONCLUDES_BENEFIT] = "favourable difference",
        [EVD_CONCLUDES_HARM] = "unfavourable difference",
        [EVD_CONCLUDES_LOWER] = "difference, with lower values",
        [EVD_CONCLUDES_HIGHER] = "difference, with higher values"};
    const int size = conclusion->size.value, direction = conclusion->direction.value;
    if (size == EVD_CONCLUDES_TRIVIAL) return EVD_TEXT("Little or no difference");
    if (direction == 0) return EVD_TEXT("");
    return evd_text_print(arena, "%s %s", size == 0 && direction == EVD_CONCLUDES_HARM ? "An" : sizes[size],
                          directions[direction]);
}

/* The conclusion's sentence or, without one, a text made from its effect. May be empty. */
static struct evd_text claim_of(const struct evd_grade_conclusion *conclusion, struct evd_arena *arena) {
    return conclusion->statement.size_bytes > 0 ? conclusion->statement : effect_text(conclusion, arena);
}

static struct evd_text text_of(const struct evd_grade_conclusion *conclusion, struct evd_arena *arena) {
    if (conclusion == NULL) return (struct evd_text){0};
    struct evd_text certainty = EVD_TEXT("The rating of its certainty is outdated.");
    if (conclusion->certainty.value != 0)
        certainty = evd_text_print(arena, "%s certainty.", evd_certainty_name(conclusion->certainty.value));
    else if (conclusion->size.value != 0) /* the size that its rater chose lapsed with the rating */
        certainty =
            EVD_TEXT("That size follows from the smallest important effect alone, because the rating is outdated.");
    return joined(claim_of(conclusion, arena), certainty, arena);
}

/* For two conclusions whose parts do not differ: do they really agree, or is a part merely unknown? */
static bool parts_agree(const struct evd_grade_conclusion *was, const struct evd_grade_conclusion *is) {
    return is->certainty.value == EVD_CERTAINTY_VERY_LOW ||
           (was->size.value == EVD_CONCLUDES_TRIVIAL && is->size.value == EVD_CONCLUDES_TRIVIAL) ||
           (was->direction.value != 0 && was->direction.value == is->direction.value);
}

/*
 * Compares the claims of two current ratings whose parts do not differ. Returns whether they are known to conclude the
 * same.
 */
static bool compare_claims(struct evd_conclusion_change *change, struct evd_arena *arena) {
    assert(change->parts.count == 0);
    if (parts_agree(change->before, change->after)) return true;
    const struct evd_text was = claim_of(change->before, arena), is = claim_of(change->after, arena);
    if (was.size_bytes == 0 || is.size_bytes == 0) return false;
    /* Names and phrases may have changed, but they conclude nothing. */
    const struct evd_text estimate = change->before->estimate;
    if (evd_text_equal(was, is) || (estimate.size_bytes > 0 && evd_text_equal(estimate, change->after->estimate)))
        return true;
    change->parts.items[change->parts.count++] = EVD_TEXT("statement");
    return false;
}

static void compare_rows(struct evd_review_changes *changes, const struct evd_version_rating *earlier,
                         const struct evd_version_rating *later, struct evd_arena *arena) {
    static const struct evd_text none;
    const struct evd_version_rating *row = later != NULL ? later : earlier;
    assert(row != NULL);
    const struct evd_rating_change rating = {.table = row->table,
                                             .row = row->row,
                                             .comparison = row->comparison,
                                             .outcome = row->outcome,
                                             .before = earlier == NULL ? none : earlier->certainty,
                                             .after = later == NULL ? none : later->certainty,
                                             .is_outdated = later != NULL && later->is_outdated};
    if (!evd_text_equal(rating.before, rating.after)) changes->ratings.items[changes->ratings.count++] = rating;
    struct evd_conclusion_change change = {.table = row->table,
                                           .row = row->row,
                                           .comparison = row->comparison,
                                           .outcome = row->outcome,
                                           .before = earlier == NULL ? NULL : earlier->conclusion,
                                           .after = later == NULL ? NULL : later->conclusion};
    if (change.before == NULL && change.after == NULL) return;
    if (change.before != NULL && change.after != NULL) {
        find_parts(&change, arena);
        const bool are_rated = change.before->certainty.value != 0 && change.after->certainty.value != 0;
        if (change.parts.count == 0 && are_rated) changes->unchanged_conclusions += compare_claims(&change, arena);
        if (change.parts.count == 0) return;
    }
    change.before_text = text_of(change.before, arena);
    change.after_text = text_of(change.after, arena);
    changes->conclusions.items[changes->conclusions.count++] = change;
}

/* The whole. */

static struct evd_text note_of(const struct evd_version_summary *before, const struct evd_version_summary *after,
                               struct evd_text name, struct evd_arena *arena) {
    if (before->ratings.count == 0 && after->ratings.count > 0)
        return evd_text_print(arena,
                              "No summary of findings is recorded for “" EVD_TEXT_FMT
                              "”, so its conclusions and their certainty could not be compared.",
                              EVD_TEXT_ARG(name));
    bool is_recomputed = false;
    for (size_t i = 0; i < before->ratings.count; i++)
        is_recomputed |= before->ratings.items[i].is_recomputed;
    if (!is_recomputed) return (struct evd_text){0};
    return evd_text_print(arena,
                          "The direction and size of the conclusions of “" EVD_TEXT_FMT
                          "” were derived from its data with the current software.",
                          EVD_TEXT_ARG(name));
}

void evd_conclusions_compare(const struct evd_version_summary *before, const struct evd_version_summary *after,
                             struct evd_review_changes *changes, struct evd_arena *arena) {
    assert(changes->from != NULL);
    const size_t most = before->ratings.count + after->ratings.count;
    changes->ratings.items = EVD_NEW_ARRAY(arena, struct evd_rating_change, most);
    changes->conclusions.items = EVD_NEW_ARRAY(arena, struct evd_conclusion_change, most);
    changes->conclusions_note = note_of(before, after, changes->from->name, arena);
    if (before->ratings.count == 0) return;
    for (size_t i = 0; i < after->ratings.count; i++)
        compare_rows(changes, evd_summary_find_rating(before, &after->ratings.items[i]), &after->ratings.items[i],
                     arena);
    for (size_t i = 0; i < before->ratings.count; i++)
        if (evd_summary_find_rating(after, &before->ratings.items[i]) == NULL)
            compare_rows(changes, &before->ratings.items[i], NULL, arena);
}
