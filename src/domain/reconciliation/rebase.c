#include "evidenced/domain/reconciliation/rebase.h"

#include "domain/reconciliation/moves.h"
#include "domain/reconciliation/pairing.h"
#include "domain/reconciliation/place.h"
#include "evidenced/domain/reconciliation/equality.h"
#include "evidenced/domain/sessions/session_size.h"

#include <assert.h>

/* Earlier values are stored with the draft, up to this size in all. Further stale choices have none. */
enum { PREVIOUS_BYTES = 1 << 20, VALUE_OVERHEAD_BYTES = 64 };

struct rebase {
    const struct evd_comparison *before, *after;
    struct evd_arena *arena;
    struct evd_moves moves;
    struct evd_uuid_map chosen; /* the carried choices, by their new context */
    struct evd_based_resolution result;
    size_t previous_bytes;
};

static struct rebase begin(struct evd_resolution resolution, struct evd_comparison *before,
                           struct evd_comparison *after, struct evd_arena *arena) {
    assert(before->candidate_count > 0 && after->candidate_count > 0);
    struct rebase rebase = {.before = before,
                            .after = after,
                            .arena = arena,
                            .result.resolution = evd_pairing_carry(resolution, before, after, arena)};
    rebase.moves = evd_moves_find(before->alignment, after->alignment, arena);
    return rebase;
}

/* An answer under the new ids. */
struct moved {
    struct evd_answer_place place;
    struct evd_answer_value value;
    evd_uuid context, id;
    const struct evd_compared *row;
    bool is_gone;
    bool is_removed; /* nothing compares it, because the form lacks its question or outcome */
};

/* A value of `before`, with the options that have been merged since. */
static struct evd_answer_value mapped(const struct rebase *rebase, struct evd_text question,
                                      struct evd_answer_value value) {
    (void)evd_form_history_map(rebase->after->history, rebase->before->mapped_seq, rebase->after->mapped_seq, question,
                               &value, rebase->arena);
    return value;
}

static struct moved move_answer(const struct rebase *rebase, struct evd_answer answer) {
    struct moved moved = {0};
    answer = evd_answer_moved(&rebase->moves, answer, &moved.is_gone);
    moved.place = (struct evd_answer_place){.question = answer.question, .path.count = answer.path_count};
    if (answer.path_count > 0)
        moved.place.path.items = evd_arena_copy(rebase->arena, answer.path, answer.path_count * sizeof *answer.path);
    moved.value = *answer.value;
    moved.context = evd_context_of(&answer);
    moved.id = evd_choice_id(&answer);
    moved.row = evd_comparison_find(rebase->after, moved.context);
    return moved;
}

/* The values that the choice was made on: those in its row, unless it was stale already. */
static struct evd_stale_choice previous_values(const struct rebase *rebase, const struct evd_choice *choice) {
    const struct evd_compared *row = evd_comparison_find(rebase->before, choice->context);
    size_t count = choice->stale != NULL ? choice->stale->previous.count : rebase->before->candidate_count;
    struct evd_stale_choice stale = {.previous.items = EVD_NEW_ARRAY(rebase->arena, struct evd_authored_value, count)};
    for (size_t i = 0; i < count; i++) {
        struct evd_authored_value given;
        if (choice->stale != NULL)
            given = choice->stale->previous.items[i];
        else if (row != NULL && row->answers[i] != NULL)
            given = (struct evd_authored_value){.author = rebase->before->candidates[i].author,
                                                .value = *row->answers[i]->value};
        else
            continue;
        given.value = mapped(rebase, choice->answer.question, evd_value_moved(&rebase->moves, given.value));
        stale.previous.items[stale.previous.count++] = given;
    }
    return stale;
}

/* Is the candidate new, and only repeats the chosen value (may be NULL)? */
static bool repeats_choice(const struct rebase *rebase, const struct evd_compared *row, size_t candidate,
                           const struct evd_answer_value *chosen) {
    return chosen != NULL &&
           evd_comparison_candidate(rebase->before, rebase->after->candidates[candidate].author) == NULL &&
           evd_values_agree(row->question, row->answers[candidate]->value, chosen, rebase->arena);
}

static bool row_holds(const struct rebase *rebase, const struct evd_compared *row, const struct evd_stale_choice *old,
                      const struct evd_answer_value *chosen) {
    size_t answered = 0;
    if (row == NULL) return old->previous.count == 0;
    for (size_t i = 0; i < rebase->after->candidate_count; i++)
        answered += row->answers[i] != NULL && !repeats_choice(rebase, row, i, chosen);
    for (size_t i = 0; i < old->previous.count; i++) {
        const struct evd_authored_value *given = &old->previous.items[i];
        const struct evd_candidate *candidate = evd_comparison_candidate(rebase->after, given->author);
        const struct evd_answer *now = candidate == NULL ? NULL : row->answers[candidate - rebase->after->candidates];
        if (now == NULL || !evd_values_agree(row->question, now->value, &given->value, rebase->arena)) return false;
    }
    return answered == old->previous.count;
}

static bool follows_candidate(const struct evd_comparison *comparison, const struct evd_compared *row,
                              const struct evd_answer_value *value, struct evd_arena *arena) {
    for (size_t i = 0; i < comparison->candidate_count; i++)
        if (row == NULL || row->answers[i] == NULL
                ? value->kind == EVD_ANSWER_NONE
                : evd_values_agree(row->question, row->answers[i]->value, value, arena))
            return true;
    return false;
}

static void add_stale(struct rebase *rebase, evd_uuid id, struct evd_stale_choice stale) {
    for (size_t i = 0; i < stale.previous.count; i++)
        rebase->previous_bytes +=
            VALUE_OVERHEAD_BYTES + evd_answer_size_bytes(&(struct evd_answer){.value = &stale.previous.items[i].value});
    if (rebase->previous_bytes > PREVIOUS_BYTES || stale.previous.count == 0) stale = (struct evd_stale_choice){0};
    stale.choice = id;
    rebase->result.basis.stale.items[rebase->result.basis.stale.count++] = stale;
}

static void check_carried(struct rebase *rebase, const struct evd_choice *choice, const struct moved *moved,
                          bool is_unverified) {
    struct evd_stale_choice old = previous_values(rebase, choice);
    if (choice->stale != NULL || !row_holds(rebase, moved->row, &old, &moved->value)) {
        add_stale(rebase, moved->id, old);
        return;
    }
    /* A row shows no change when the candidate who left it unanswered has gone. */
    const struct evd_compared *row = evd_comparison_find(rebase->before, choice->context);
    bool was_deliberate =
        !is_unverified && !follows_candidate(rebase->before, row, choice->answer.value, rebase->arena);
    if (!was_deliberate && !follows_candidate(rebase->after, moved->row, &moved->value, rebase->arena))
        add_stale(rebase, moved->id, (struct evd_stale_choice){0});
}

/*
 * `given` is NULL for a withdrawal. False if the choice is dropped; of two that meet in one row, the first stays.
 *
 * Under a removed item, the final answers retain a chosen value. They have no trace of a withdrawal, so that stays a
 * choice: otherwise the answers would return with the item.
 */
static bool carry(struct rebase *rebase, const struct evd_answer_change *given, struct moved *moved) {
    struct evd_resolution *resolution = &rebase->result.resolution;
    const bool has_place = given == NULL ? moved->row != NULL || moved->is_removed : !moved->is_removed;
    if (moved->is_gone || !has_place) return false;
    if (evd_uuid_map_get(&rebase->chosen, moved->context) != NULL) return false;
    evd_uuid_map_put(&rebase->chosen, moved->context, moved);
    if (given == NULL) {
        resolution->withdrawn.items[resolution->withdrawn.count++] = moved->place;
        return true;
    }
    struct evd_answer_change *answer = &resolution->answers.items[resolution->answers.count++];
    *answer = *given;
    if (answer->path.count > 0) answer->path.items = moved->place.path.items;
    answer->value = moved->value;
    return true;
}

/* A newcomer may take a name from the final answers that no other candidate typed, or that was paired with another. */
static void pair_newcomers(struct rebase *rebase, struct evd_choices choices, struct evd_comparison *after) {
    struct evd_resolution *resolution = &rebase->result.resolution;
    const size_t pair_count = resolution->pairs.count;
    for (size_t i = 0; i < choices.count; i++) {
        const struct evd_answer *name = &choices.items[i].answer;
        if (name->value->kind != EVD_ANSWER_TEXT ||
            !evd_answer_is_element(name->question, name->path, name->path_count))
            continue;
        const struct evd_compared *row = move_answer(rebase, *name).row;
        for (size_t at = 0; row != NULL && at < after->candidate_count; at++)
            if (evd_comparison_candidate(rebase->before, after->candidates[at].author) == NULL)
                evd_pair_by_name(after, row, at, name->value->text, resolution, rebase->arena);
    }
    if (resolution->pairs.count == pair_count) return;
    evd_compare_pruned(after, resolution, rebase->arena);
    rebase->moves = evd_moves_find(rebase->before->alignment, after->alignment, rebase->arena);
}

struct evd_based_resolution evd_resolution_rebase(const struct evd_based_resolution *stored, bool is_unverified,
                                                  struct evd_comparison *before, struct evd_comparison *after,
                                                  struct evd_arena *arena) {
    const struct evd_resolution *old = &stored->resolution;
    struct rebase rebase = begin(*old, before, after, arena);
    struct evd_choices choices = evd_choices_of(stored, arena);
    struct moved *moved = EVD_NEW_ARRAY(arena, struct moved, choices.count);
    pair_newcomers(&rebase, choices, after);
    struct evd_item_index items = evd_comparison_items(after, arena);
    struct evd_answer *answers = EVD_NEW_ARRAY(arena, struct evd_answer, choices.count);
    for (size_t i = 0; i < choices.count; i++) {
        struct evd_answer choice = choices.items[i].answer;
        const struct evd_answer_value value = mapped(&rebase, choice.question, *choice.value);
        choice.value = &value;
        moved[i] = move_answer(&rebase, choice);
        answers[i] = (struct evd_answer){.question = choice.question,
                                         .path = moved[i].place.path.items,
                                         .path_count = choice.path_count,
                                         .value = &moved[i].value};
    }
    evd_item_index_add(&items, answers, choices.count);
    evd_uuid_map_init(&rebase.chosen, arena, choices.count);
    rebase.result.resolution.answers.items = EVD_NEW_ARRAY(arena, struct evd_answer_change, old->answers.count);
    if (old->withdrawn.items != NULL)
        rebase.result.resolution.withdrawn.items = EVD_NEW_ARRAY(arena, struct evd_answer_place, old->withdrawn.count);
    rebase.result.basis.stale.items = EVD_NEW_ARRAY(arena, struct evd_stale_choice, 2 * choices.count);
    for (size_t i = 0; i < choices.count; i++) {
        const struct evd_item item = evd_item_of(&items, &answers[i]);
        moved[i].is_removed = after->by_duty && moved[i].row == NULL && evd_item_is_removed(after->definition, &item);
        if (carry(&rebase, i < old->answers.count ? &old->answers.items[i] : NULL, &moved[i]) && !moved[i].is_removed)
            check_carried(&rebase, &choices.items[i], &moved[i], is_unverified);
    }
    /* A client may resend its own copy, with the choices that were dropped or moved here. */
    for (size_t i = 0; i < choices.count; i++) {
        const struct moved *there = evd_uuid_map_get(&rebase.chosen, choices.items[i].context);
        if (there == NULL || !evd_uuid_equal(there->id, choices.items[i].id))
            add_stale(&rebase, choices.items[i].id, (struct evd_stale_choice){0});
    }
    return rebase.result;
}

void evd_resolution_realign(const struct evd_based_resolution *stored, struct evd_based_resolution *next,
                            struct evd_comparison *before, struct evd_comparison *after, struct evd_arena *arena) {
    struct rebase rebase = {.before = before, .after = after, .arena = arena};
    struct evd_resolution old = stored->resolution, now = next->resolution;
    struct evd_choices choices = evd_choices_of(next, arena);
    struct evd_uuid_map kept = evd_choices_by_id(evd_choices_of(stored, arena), arena);
    evd_compare_pruned(before, &old, arena);
    evd_compare_pruned(after, &now, arena);
    rebase.moves = evd_moves_find(NULL, NULL, arena);
    rebase.result.basis.stale.items = EVD_NEW_ARRAY(arena, struct evd_stale_choice, choices.count);
    for (const struct evd_choice *choice = choices.items; choice < choices.items + choices.count; choice++) {
        const struct evd_compared *row = evd_comparison_find(after, choice->context);
        struct evd_stale_choice previous = previous_values(&rebase, choice);
        /* The reconciler had both names in view when pairing or separating them. */
        bool is_name = row != NULL && row->question->kind.value == EVD_QUESTION_UNIT;
        bool holds = row_holds(&rebase, row, &previous, NULL);
        /* A renamed arm leaves its row. Pairing it again brings back the values that the choice was made on. */
        bool is_restored = holds && previous.previous.count == after->candidate_count;
        bool is_changed = evd_uuid_map_get(&kept, choice->id) != NULL && !is_name && !holds;
        if (choice->stale != NULL ? !is_restored : is_changed) add_stale(&rebase, choice->id, previous);
    }
    next->basis.stale = rebase.result.basis.stale;
}

static bool was_agreed(const struct rebase *rebase, const struct evd_annotation_revision *gold,
                       const struct evd_compared *now) {
    const struct evd_compared *then =
        evd_comparison_find(rebase->before, evd_answer_context(gold->question, gold->path.items, gold->path.count));
    if (then == NULL || !then->agreed) return false;
    const struct evd_answer_value value = evd_value_moved(&rebase->moves, *then->value);
    return evd_values_agree(now->question, now->value, &value, rebase->arena);
}

struct evd_contradictions evd_gold_contradictions(const struct evd_candidate *gold,
                                                  const struct evd_resolution *resolution,
                                                  struct evd_comparison *before, struct evd_comparison *after,
                                                  struct evd_arena *arena) {
    static const struct evd_resolution none;
    struct rebase rebase = begin(resolution == NULL ? none : *resolution, before, after, arena);
    struct evd_contradictions found = {EVD_NEW_ARRAY(arena, struct evd_contradiction, gold->count), 0};
    for (size_t i = 0; i < gold->count; i++) {
        struct moved moved = move_answer(&rebase, evd_candidate_answer(after, gold, i, arena));
        const struct evd_compared *row = moved.row;
        if (row != NULL && row->agreed && !row->is_label &&
            !evd_values_agree(row->question, row->value, &moved.value, arena))
            found.items[found.count++] =
                (struct evd_contradiction){.question = row->question,
                                           .gold = gold->revisions[i],
                                           .agreed = row->value,
                                           .place = evd_compared_place(after, row, arena),
                                           .table = evd_compared_table(after, row),
                                           .was_overruled = was_agreed(&rebase, gold->revisions[i], row)};
    }
    return found;
}
