#include "evidenced/domain/reconciliation/retention.h"

#include "domain/reconciliation/moves.h"
#include "evidenced/domain/forms/measure.h"
#include "evidenced/domain/reconciliation/equality.h"
#include "evidenced/records/list.h"

static struct evd_gold_answers answers_new(size_t capacity, struct evd_arena *arena) {
    return (struct evd_gold_answers){.answers = EVD_NEW_ARRAY(arena, struct evd_answer, capacity),
                                     .origins = EVD_NEW_ARRAY(arena, enum evd_gold_origin, capacity),
                                     .overrules = EVD_NEW_ARRAY(arena, bool, capacity)};
}

static void add_answer(struct evd_gold_answers *to, const struct evd_gold_answers *from, size_t at) {
    to->answers[to->count] = from->answers[at];
    to->origins[to->count] = from->origins[at];
    to->overrules[to->count++] = from->overrules[at];
}

struct evd_gold_answers evd_gold_carried(const struct evd_candidate *gold, const struct evd_comparison *before,
                                         const struct evd_comparison *after, struct evd_arena *arena) {
    const struct evd_moves moves = evd_moves_find(before->alignment, after->alignment, arena);
    struct evd_gold_answers carried = answers_new(gold->count, arena);
    for (; carried.count < gold->count; carried.count++) {
        bool is_gone;
        carried.answers[carried.count] =
            evd_answer_moved(&moves, evd_candidate_answer(after, gold, carried.count, arena), &is_gone);
        carried.origins[carried.count] = (enum evd_gold_origin)gold->revisions[carried.count]->origin.value;
    }
    return carried;
}

struct retention {
    struct evd_uuid_map given;   /* the new gold's answers, by context */
    struct evd_uuid_map holders; /* the elements that a retained answer may lie under, by context */
    struct evd_uuid_map targets; /* the instances that it may refer to, by id */
    struct evd_uuid_map unasked; /* the earlier answers that may be retained, by context */
    struct evd_uuid_map earlier_instances;
};

static bool parse_instance(const struct evd_answer *answer, evd_uuid *ret_id) {
    return evd_answer_is_element(answer->question, answer->path, answer->path_count) &&
           evd_uuid_parse(answer->path[answer->path_count - 1].element, ret_id);
}

static void add_element(struct retention *retention, struct evd_answer *answer) {
    evd_uuid id;
    evd_uuid_map_put(&retention->holders, evd_context_of(answer), answer);
    if (parse_instance(answer, &id)) evd_uuid_map_put(&retention->targets, id, answer);
}

static evd_uuid holder_context(const struct evd_answer *answer, size_t depth) {
    return evd_answer_context(answer->path[depth - 1].question, answer->path, depth);
}

/* Are the elements of the first `depth` steps of its path there? */
static bool has_holders(const struct retention *retention, const struct evd_answer *answer, size_t depth) {
    for (size_t i = 1; i <= depth; i++)
        if (evd_uuid_map_get(&retention->holders, holder_context(answer, i)) == NULL) return false;
    return true;
}

static bool has_targets(const struct retention *retention, const struct evd_answer_value *value) {
    for (size_t i = 0; value->kind == EVD_ANSWER_TEXTS && i < value->texts.count; i++) {
        evd_uuid id;
        if (evd_uuid_parse(value->texts.items[i], &id) && evd_uuid_map_get(&retention->earlier_instances, id) != NULL &&
            evd_uuid_map_get(&retention->targets, id) == NULL)
            return false;
    }
    return true;
}

/* Leaves in `is_unasked` the answers whose places are free. An instance that is in use again holds none of them. */
static void find_free(struct retention *retention, struct evd_gold_answers earlier, bool *is_unasked) {
    for (size_t i = 0; i < earlier.count; i++) {
        const evd_uuid context = evd_context_of(&earlier.answers[i]);
        evd_uuid id;
        if (parse_instance(&earlier.answers[i], &id))
            evd_uuid_map_put(&retention->earlier_instances, id, &earlier.answers[i]);
        if (!is_unasked[i]) continue;
        is_unasked[i] = evd_uuid_map_get(&retention->given, context) == NULL;
        evd_uuid_map_put(&retention->given, context, &earlier.answers[i]);
        if (is_unasked[i])
            evd_uuid_map_put(&retention->unasked, context, &earlier.answers[i]);
        else
            evd_uuid_map_put(&retention->holders, context, NULL);
    }
}

/* A retained row means nothing without the arm that it refers to. */
static void drop_orphaned_rows(struct retention *retention, struct evd_gold_answers earlier, const bool *is_unasked) {
    for (size_t i = 0; i < earlier.count; i++) {
        const struct evd_answer *answer = &earlier.answers[i];
        if (!is_unasked[i] || answer->path_count == 0 || has_targets(retention, answer->value)) continue;
        const evd_uuid row = holder_context(answer, answer->path_count);
        if (evd_uuid_map_get(&retention->unasked, row) != NULL) evd_uuid_map_put(&retention->holders, row, NULL);
    }
}

/* `gold`, followed by the unasked answers of `earlier` that still have what they depend on. */
static struct evd_gold_answers with_unasked(struct evd_gold_answers gold, struct evd_gold_answers earlier,
                                            bool *is_unasked, struct evd_arena *arena) {
    struct evd_gold_answers all = answers_new(gold.count + earlier.count, arena);
    struct retention retention;
    evd_uuid_map_init(&retention.given, arena, gold.count + earlier.count);
    evd_uuid_map_init(&retention.holders, arena, gold.count + earlier.count);
    evd_uuid_map_init(&retention.targets, arena, gold.count + earlier.count);
    evd_uuid_map_init(&retention.unasked, arena, earlier.count);
    evd_uuid_map_init(&retention.earlier_instances, arena, earlier.count);
    for (size_t i = 0; i < gold.count; i++) {
        struct evd_answer *answer = &gold.answers[i];
        add_answer(&all, &gold, i);
        evd_uuid_map_put(&retention.given, evd_context_of(answer), answer);
        if (evd_answer_is_element(answer->question, answer->path, answer->path_count)) add_element(&retention, answer);
    }
    find_free(&retention, earlier, is_unasked);
    for (size_t depth = 1; depth <= EVD_LIMIT_QUESTION_DEPTH; depth++)
        for (size_t i = 0; i < earlier.count; i++) {
            struct evd_answer *answer = &earlier.answers[i];
            if (is_unasked[i] && answer->path_count == depth &&
                evd_answer_is_element(answer->question, answer->path, depth) &&
                has_holders(&retention, answer, depth - 1))
                add_element(&retention, answer);
        }
    drop_orphaned_rows(&retention, earlier, is_unasked);
    for (size_t i = 0; i < earlier.count; i++)
        if (is_unasked[i] && has_holders(&retention, &earlier.answers[i], earlier.answers[i].path_count) &&
            has_targets(&retention, earlier.answers[i].value))
            add_answer(&all, &earlier, i);
    return all;
}

struct evd_gold_answers evd_gold_retain(struct evd_gold_answers gold, struct evd_gold_answers earlier,
                                        const struct evd_definition *definition, struct evd_arena *arena) {
    if (earlier.count == 0) return gold;
    const struct evd_item_index items = evd_item_index_of(definition, earlier.answers, earlier.count, arena);
    bool *is_removed = EVD_NEW_ARRAY(arena, bool, earlier.count);
    for (size_t i = 0; i < earlier.count; i++) {
        const struct evd_item item = evd_item_of(&items, &earlier.answers[i]);
        is_removed[i] = evd_item_is_removed(definition, &item);
    }
    return with_unasked(gold, earlier, is_removed, arena);
}

static bool is_covered(const struct evd_comparison *comparison, const struct evd_item *item) {
    const int64_t item_seq = evd_item_seq(comparison->definition, item, comparison->versions);
    for (size_t i = 0; i < comparison->candidate_count; i++)
        if (evd_duty_is_answered(comparison->candidates[i].coverage, item_seq, false)) return true;
    return false;
}

/* An answer for each row and each chosen value. */
static struct evd_gold_answers shown_answers(const struct evd_comparison *comparison,
                                             const struct evd_resolution *resolution, struct evd_arena *arena) {
    struct evd_gold_answers shown = answers_new(comparison->row_count + resolution->answers.count, arena);
    for (size_t i = 0; i < comparison->row_count; i++)
        shown.answers[shown.count++] = *comparison->rows[i].first;
    for (size_t i = 0; i < resolution->answers.count; i++) {
        const struct evd_answer_change *given = &resolution->answers.items[i];
        shown.answers[shown.count++] = (struct evd_answer){.question = given->question,
                                                           .path = given->path.items,
                                                           .path_count = given->path.count,
                                                           .value = &given->value};
    }
    return shown;
}

static struct evd_answer_change choice_of(const struct evd_answer *answer, struct evd_arena *arena) {
    struct evd_answer_change choice = {.question = answer->question,
                                       .path.count = answer->path_count,
                                       .value = *answer->value,
                                       .notes = answer->notes,
                                       .marks = answer->marks,
                                       .quotes.count = answer->quotes.count};
    if (choice.path.count > 0)
        choice.path.items = evd_arena_copy(arena, answer->path, choice.path.count * sizeof *answer->path);
    if (choice.quotes.count > 0)
        choice.quotes.items =
            evd_arena_copy(arena, answer->quotes.items, choice.quotes.count * sizeof *choice.quotes.items);
    return choice;
}

static bool is_decided(const struct evd_resolution *resolution, evd_uuid context) {
    for (size_t i = 0; i < resolution->answers.count; i++) {
        const struct evd_answer_change *given = &resolution->answers.items[i];
        if (evd_uuid_equal(evd_answer_context(given->question, given->path.items, given->path.count), context))
            return true;
    }
    for (size_t i = 0; i < resolution->withdrawn.count; i++) {
        const struct evd_answer_place *place = &resolution->withdrawn.items[i];
        if (evd_uuid_equal(evd_answer_context(place->question, place->path.items, place->path.count), context))
            return true;
    }
    return false;
}

/* Does the reviewer still give each arm's n that she gave in `then`? */
static bool keeps_arm_sizes(const struct evd_comparison *comparison, const struct evd_candidate *then,
                            struct evd_arena *arena) {
    const struct evd_candidate *now = evd_comparison_candidate(comparison, then->author);
    for (size_t i = 0; now != NULL && i < then->count; i++) {
        const struct evd_annotation_revision *size = then->revisions[i];
        const struct evd_question *question = evd_definition_question(comparison->definition, size->question);
        if (question == NULL || evd_question_measure(question) != EVD_MEASURE_ARM_SIZE) continue;
        const struct evd_compared *row = evd_comparison_find_own(comparison, then->author, size);
        const struct evd_answer *own = row == NULL ? NULL : row->answers[now - comparison->candidates];
        if (own == NULL || !evd_values_agree(question, own->value, &size->value, arena)) return false;
    }
    return true;
}

void evd_resolution_add_arm_sizes(struct evd_resolution *resolution, const struct evd_comparison *compared,
                                  const struct evd_comparison *comparison, struct evd_gold_answers earlier,
                                  struct evd_arena *arena) {
    for (size_t i = 0; i < compared->candidate_count; i++)
        if (!keeps_arm_sizes(comparison, &compared->candidates[i], arena)) return;
    for (size_t i = 0; i < earlier.count && resolution->answers.count < EVD_LIMIT_PINS; i++) {
        const struct evd_compared *row = evd_comparison_find(comparison, evd_context_of(&earlier.answers[i]));
        if (row == NULL || evd_question_measure(row->question) != EVD_MEASURE_ARM_SIZE ||
            earlier.origins[i] != EVD_ORIGIN_RECONCILED || is_decided(resolution, row->context) ||
            (row->agreed && evd_values_agree(row->question, row->value, earlier.answers[i].value, arena)))
            continue;
        const struct evd_answer_change choice = choice_of(&earlier.answers[i], arena);
        EVD_LIST_PUT(arena, resolution->answers, NULL, &choice);
    }
}

void evd_resolution_add_uncovered(struct evd_resolution *resolution, const struct evd_comparison *comparison,
                                  struct evd_gold_answers earlier, struct evd_arena *arena) {
    const struct evd_item_index items =
        evd_item_index_of(comparison->definition, earlier.answers, earlier.count, arena);
    bool *is_uncovered = EVD_NEW_ARRAY(arena, bool, earlier.count);
    for (size_t i = 0; i < earlier.count; i++) {
        const struct evd_item item = evd_item_of(&items, &earlier.answers[i]);
        is_uncovered[i] = !evd_item_is_removed(comparison->definition, &item) && !is_covered(comparison, &item);
    }
    const struct evd_gold_answers shown = shown_answers(comparison, resolution, arena),
                                  all = with_unasked(shown, earlier, is_uncovered, arena);
    const size_t chosen = resolution->answers.count, count = chosen + all.count - shown.count;
    if (count == chosen || count > EVD_LIMIT_PINS) return;
    struct evd_answer_change *choices = EVD_NEW_ARRAY(arena, struct evd_answer_change, count);
    for (size_t i = 0; i < count; i++)
        choices[i] =
            i < chosen ? resolution->answers.items[i] : choice_of(&all.answers[shown.count + i - chosen], arena);
    resolution->answers.items = choices;
    resolution->answers.count = count;
}
