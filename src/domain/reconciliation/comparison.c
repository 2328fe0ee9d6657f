#include "evidenced/domain/reconciliation/comparison.h"

#include "domain/reconciliation/alignment.h"
#include "domain/reconciliation/arm_copies.h"
#include "domain/reconciliation/comparison_private.h"
#include "domain/reconciliation/picked_outcomes.h"
#include "evidenced/base/uuid_map.h"
#include "evidenced/domain/forms/form_change.h"
#include "evidenced/domain/forms/measure.h"
#include "evidenced/domain/reconciliation/equality.h"
#include "evidenced/records/keys.h"

#include <assert.h>

enum { LETTERS = 26 };

static const struct evd_text no_text;
static const struct evd_resolution no_resolution;

bool evd_row_has_value(const struct evd_comparison *comparison, const struct evd_compared *row,
                       const struct evd_answer *answer, struct evd_arena *arena) {
    const struct evd_question *question = evd_rules_compare_by_value(comparison->rules) ? row->question : NULL;
    return answer != NULL && evd_values_agree(question, row->first->value, answer->value, arena);
}

struct evd_candidate evd_gold_candidate(const struct evd_gold_snapshot *gold,
                                        const struct evd_annotation_revision *const *revisions,
                                        struct evd_arena *arena) {
    const size_t count = (size_t)gold->pin_count;
    return (struct evd_candidate){.form_version_seq = evd_gold_mapped_seq(gold),
                                  .revisions = evd_arena_copy(arena, revisions, count * sizeof(void *)),
                                  .count = count};
}

/* Options that a later version of the form mapped or removed. */

struct evd_answer evd_candidate_answer(const struct evd_comparison *comparison, const struct evd_candidate *candidate,
                                       size_t at, struct evd_arena *arena) {
    const struct evd_annotation_revision *from = candidate->revisions[at];
    struct evd_answer answer = {.question = from->question,
                                .path = from->path.items,
                                .path_count = from->path.count,
                                .value = &from->value,
                                .notes = from->notes,
                                .marks = from->marks,
                                .quotes = EVD_QUOTES_INIT(from->quotes)};
    struct evd_answer_value value = from->value;
    if (evd_form_history_map(comparison->history, candidate->form_version_seq, comparison->mapped_seq, from->question,
                             &value, arena))
        answer.value = evd_arena_copy(arena, &value, sizeof value);
    return answer;
}

struct evd_text evd_removed_option(const struct evd_comparison *comparison, const struct evd_answer *answer) {
    if (comparison->published == NULL) return no_text;
    const struct evd_question *asked = evd_definition_question(comparison->pinned, answer->question);
    const struct evd_question *now = evd_definition_question(comparison->published, answer->question);
    if (asked == NULL || now == NULL || asked->options.count == 0 || now->options.count == 0) return no_text;
    if (comparison->by_duty && evd_question_measure(now) == EVD_MEASURE_LISTED_OUTCOME) return no_text;
    const struct evd_text *chosen = &answer->value->text;
    size_t count = answer->value->kind == EVD_ANSWER_TEXT;
    if (evd_answer_is_element(answer->question, answer->path, answer->path_count)) {
        chosen = &answer->path[answer->path_count - 1].element;
        count = 1;
    } else if (answer->value->kind == EVD_ANSWER_TEXTS) {
        chosen = answer->value->texts.items;
        count = answer->value->texts.count;
    }
    for (size_t i = 0; i < count; i++)
        if (!evd_question_offers(now, chosen[i])) return chosen[i];
    return no_text;
}

static bool are_all_excused(const struct evd_comparison *comparison, struct evd_arena *arena) {
    for (size_t i = 0; i < comparison->candidate_count; i++) {
        const struct evd_candidate *each = &comparison->candidates[i];
        if (!evd_form_history_lacked(comparison->history, UINT64_MAX, each->form_version_seq, each->author, arena)
                 .is_excused)
            return false;
    }
    return true;
}

const struct evd_definition *evd_comparison_definition(const struct evd_comparison *comparison,
                                                       struct evd_arena *arena) {
    if (comparison->published != NULL && !comparison->awaits_successor && are_all_excused(comparison, arena))
        return comparison->published;
    for (size_t i = 0; comparison->published != NULL && i < comparison->candidate_count; i++) {
        const struct evd_candidate *candidate = &comparison->candidates[i];
        for (size_t at = 0; at < candidate->count; at++) {
            struct evd_answer answer = evd_candidate_answer(comparison, candidate, at, arena);
            if (answer.value != &candidate->revisions[at]->value ||
                evd_removed_option(comparison, &answer).size_bytes > 0)
                return comparison->published;
        }
    }
    return comparison->pinned;
}

/* Comparing. */

static evd_uuid content_hash(evd_uuid salt, const struct evd_answer *answers, size_t count) {
    evd_uuid sum = evd_uuid_nil();
    for (size_t i = 0; i < count; i++) {
        evd_uuid context = evd_context_of(&answers[i]);
        struct evd_sha256 digest =
            evd_revision_digest(answers[i].value, answers[i].notes, answers[i].quotes, answers[i].marks);
        const struct evd_text parts[] = {
            evd_uuid_part(&salt), evd_uuid_part(&context), {(const char *)digest.bytes, sizeof digest.bytes}};
        evd_uuid hash = evd_uuid_derive("candidate", parts, 3);
        for (size_t at = 0; at < sizeof sum.bytes; at++)
            sum.bytes[at] ^= hash.bytes[at];
    }
    return sum;
}

static int by_order(const void *a, const void *b) {
    return evd_uuid_compare(((const struct evd_candidate *)a)->order, ((const struct evd_candidate *)b)->order);
}

void evd_candidates_label_in_order(struct evd_comparison *comparison, struct evd_arena *arena) {
    struct evd_candidate *candidates = comparison->candidates;
    for (int i = 0; i < (int)comparison->candidate_count; i++)
        candidates[i].label = i < LETTERS ? evd_text_print(arena, "%c", 'A' + i)
                                          : evd_text_print(arena, "%c%c", 'A' + i / LETTERS - 1, 'A' + i % LETTERS);
}

void evd_candidates_label(struct evd_comparison *comparison, struct evd_arena *arena) {
    if (comparison->candidate_count == 0 || comparison->candidates[0].label.size_bytes > 0) return;
    struct evd_arena_mark mark = evd_arena_mark(arena);
    struct evd_answer **aligned = evd_align(comparison, &no_resolution, arena)->answers;
    struct evd_candidate *candidates = comparison->candidates;
    for (size_t i = 0; i < comparison->candidate_count; i++)
        candidates[i].order = content_hash(comparison->task, aligned[i], candidates[i].count);
    evd_arena_rewind(arena, mark);
    qsort(candidates, comparison->candidate_count, sizeof *candidates, by_order);
    evd_candidates_label_in_order(comparison, arena);
}

static int by_position(const void *a, const void *b) {
    const struct evd_compared *left = a, *right = b;
    int order = evd_answer_outermost_first(left->first, right->first);
    return order != 0 ? order : (left->question > right->question) - (left->question < right->question);
}

static void add_to_row(struct evd_comparison *comparison, size_t candidate, const struct evd_answer *answer,
                       const struct evd_item *item) {
    struct evd_uuid_map *rows = &comparison->by_context;
    const struct evd_question *question = evd_definition_question(comparison->definition, answer->question);
    if (question == NULL || (item != NULL && evd_item_is_removed(comparison->definition, item))) return;
    evd_uuid context = evd_context_of(answer);
    struct evd_compared *row = evd_uuid_map_get(rows, context);
    if (row == NULL) {
        row = &comparison->rows[comparison->row_count++];
        *row = (struct evd_compared){
            .context = context,
            .question = question,
            .first = answer,
            .answers = EVD_NEW_ARRAY(rows->arena, const struct evd_answer *, comparison->candidate_count)};
        evd_uuid_map_put(rows, context, row);
    }
    row->answers[candidate] = answer;
    /* Where they picked different outcomes for one instance, the older decides, so that nobody's blank is missed. */
    const int64_t item_seq = item == NULL ? 1 : evd_item_seq(comparison->definition, item, comparison->versions);
    if (row->item_seq == 0 || item_seq < row->item_seq) row->item_seq = item_seq;
}

static void add_candidate(struct evd_comparison *comparison, size_t candidate, struct evd_arena *arena) {
    const struct evd_answer *answers = comparison->alignment->answers[candidate];
    const size_t count = comparison->candidates[candidate].count;
    const bool has_dates = comparison->by_duty && evd_definition_version(comparison->definition)->seq > 1;
    const struct evd_item_index index =
        evd_item_index_of(comparison->definition, answers, has_dates ? count : 0, arena);
    for (size_t i = 0; i < count; i++) {
        const struct evd_item item = has_dates ? evd_item_of(&index, &answers[i]) : ((struct evd_item){0});
        add_to_row(comparison, candidate, &answers[i], has_dates ? &item : NULL);
    }
}

bool evd_row_is_answered_by(const struct evd_comparison *comparison, const struct evd_compared *row, size_t candidate) {
    return !comparison->by_duty || evd_duty_is_answered(comparison->candidates[candidate].coverage, row->item_seq,
                                                        row->answers[candidate] != NULL);
}

struct evd_item_index evd_comparison_items(const struct evd_comparison *comparison, struct evd_arena *arena) {
    struct evd_item_index index = evd_item_index_of(comparison->definition, NULL, 0, arena);
    for (size_t i = 0; i < comparison->candidate_count; i++)
        evd_item_index_add(&index, comparison->alignment->answers[i], comparison->candidates[i].count);
    return index;
}

static void check_pairing(const struct evd_alignment *alignment, const struct evd_resolution *resolution,
                          struct evd_errors *errors) {
    for (size_t i = 0; i < resolution->unpaired.count; i++)
        if (!alignment->valid_unpairings[i])
            (void)evd_errors_note(errors, evd_text_print(errors->arena, "/resolution/unpaired/%zu", i),
                                  EVD_ERROR_UNKNOWN_ELEMENT);
    for (size_t i = 0; i < resolution->pairs.count; i++)
        if (!alignment->valid_pairs[i])
            (void)evd_errors_note(errors, evd_text_print(errors->arena, "/resolution/pairs/%zu", i),
                                  EVD_ERROR_INVALID_PAIR);
}

static size_t count_values(const struct evd_comparison *comparison, const struct evd_compared *row) {
    size_t count = 0;
    for (size_t i = 0; i < comparison->candidate_count; i++)
        count += row->answers[i] != NULL;
    return count;
}

static bool has_blank(const struct evd_comparison *comparison, const struct evd_compared *row) {
    return count_values(comparison, row) < row->answerer_count;
}

static void find_agreement(const struct evd_comparison *comparison, struct evd_compared *row, struct evd_arena *arena) {
    row->value = row->first->value;
    for (size_t i = 0; i < comparison->candidate_count; i++)
        row->answerer_count += evd_row_is_answered_by(comparison, row, i);
    for (size_t i = 0; i < comparison->candidate_count; i++) {
        if (!evd_row_is_answered_by(comparison, row, i)) continue;
        if (!evd_row_has_value(comparison, row, row->answers[i], arena)) return;
        row->value = evd_value_more_precise(row->value, row->answers[i]->value);
    }
    row->agreed = evd_removed_option(comparison, row->first).size_bytes == 0;
}

/* Where all picked one outcome, its name is only a label. Gold takes the form's, or else the longest. */
static void agree_on_label(const struct evd_comparison *comparison, const struct evd_compared *pick) {
    const struct evd_answer *first = pick->first;
    if (!pick->agreed || first->path_count == 0 || !evd_answer_picks_outcome(pick->question, pick->value)) return;
    const struct evd_question_option *option = evd_question_find_option(pick->question, pick->value->text);
    struct evd_compared *name =
        evd_uuid_map_get(&comparison->by_context, evd_answer_context(first->path[first->path_count - 1].question,
                                                                     first->path, first->path_count));
    if (name == NULL || name->question->kind.value != EVD_QUESTION_UNIT) return;
    name->is_label = true;
    if (name->agreed || has_blank(comparison, name)) return;
    name->agreed = true;
    for (size_t i = 0; i < comparison->candidate_count; i++) {
        if (name->answers[i] == NULL) continue;
        const struct evd_answer_value *own = name->answers[i]->value;
        const bool is_label = option != NULL && evd_text_equal(own->text, option->label);
        if (is_label || own->text.size_bytes > name->value->text.size_bytes) name->value = own;
        if (is_label) return;
    }
}

/* Instances line up whatever their capitals, so those are no difference either. Gold takes the first in byte order. */
static void agree_on_spelling(const struct evd_comparison *comparison, struct evd_compared *name,
                              struct evd_arena *arena) {
    if (name->agreed || name->question == NULL || name->question->kind.value != EVD_QUESTION_UNIT ||
        has_blank(comparison, name))
        return;
    const struct evd_answer_value *chosen = name->first->value;
    const struct evd_text folded = evd_name_folded(evd_text_trim(chosen->text), arena);
    for (size_t i = 0; i < comparison->candidate_count; i++) {
        if (name->answers[i] == NULL) continue;
        const struct evd_answer_value *own = name->answers[i]->value;
        if (!evd_text_equal(evd_name_folded(evd_text_trim(own->text), arena), folded)) return;
        if (evd_text_compare(evd_text_trim(own->text), evd_text_trim(chosen->text)) < 0) chosen = own;
    }
    name->value = chosen;
    name->agreed = name->is_label = true;
}

void evd_compare(struct evd_comparison *comparison, const struct evd_resolution *resolution,
                 struct evd_errors *errors) {
    struct evd_arena *arena = errors->arena;
    size_t total = 1, earlier_errors = errors->total;
    comparison->row_count = 0;
    if (comparison->candidate_count == 0) return;
    if (resolution == NULL) resolution = &no_resolution;
    evd_candidates_label(comparison, arena);
    comparison->alignment = evd_align(comparison, resolution, arena);
    check_pairing(comparison->alignment, resolution, errors);
    if (errors->total > earlier_errors) comparison->alignment = evd_align(comparison, &no_resolution, arena);
    for (size_t i = 0; i < comparison->candidate_count; i++)
        total += comparison->candidates[i].count;
    comparison->rows = EVD_NEW_ARRAY(arena, struct evd_compared, total);
    evd_uuid_map_init(&comparison->by_context, arena, total);
    for (size_t i = 0; i < comparison->candidate_count; i++)
        add_candidate(comparison, i, arena);
    qsort(comparison->rows, comparison->row_count, sizeof *comparison->rows, by_position);
    for (struct evd_compared *row = comparison->rows; row < comparison->rows + comparison->row_count; row++) {
        evd_uuid_map_put(&comparison->by_context, row->context, row); /* sorting moved it */
        find_agreement(comparison, row, arena);
    }
    evd_arm_copies_find(comparison, arena);
    for (size_t i = 0; comparison->rules == EVD_RULES_CURRENT && i < comparison->row_count; i++)
        agree_on_label(comparison, &comparison->rows[i]);
    for (size_t i = 0; comparison->rules == EVD_RULES_CURRENT && i < comparison->row_count; i++)
        agree_on_spelling(comparison, &comparison->rows[i], arena);
}

const struct evd_compared *evd_comparison_find(const struct evd_comparison *comparison, evd_uuid context) {
    return comparison->row_count == 0 ? NULL : evd_uuid_map_get(&comparison->by_context, context);
}

const struct evd_candidate *evd_comparison_candidate(const struct evd_comparison *comparison, evd_uuid author) {
    for (size_t i = 0; i < comparison->candidate_count; i++)
        if (evd_uuid_equal(comparison->candidates[i].author, author)) return &comparison->candidates[i];
    return NULL;
}

const struct evd_compared *evd_comparison_find_own(const struct evd_comparison *comparison, evd_uuid author,
                                                   const struct evd_annotation_revision *revision) {
    struct evd_path_step path[EVD_LIMIT_QUESTION_DEPTH] = {0};
    char ids[EVD_LIMIT_QUESTION_DEPTH][EVD_UUID_TEXT_BYTES + 1];
    assert(comparison->alignment != NULL && revision->path.count <= EVD_LIMIT_QUESTION_DEPTH);
    for (size_t i = 0; i < revision->path.count; i++) {
        path[i] = revision->path.items[i];
        const struct evd_placement *placement =
            evd_uuid_map_get(&comparison->alignment->by_origin, evd_instance_origin(author, path[i].element));
        if (placement == NULL) continue;
        evd_uuid_format(placement->ids[EVD_STEP_PAIRED], ids[i]);
        path[i].element = evd_text_from(ids[i]);
    }
    return evd_comparison_find(comparison, evd_answer_context(revision->question, path, revision->path.count));
}
