#include "evidenced/domain/reconciliation/dispute.h"

#include "domain/reconciliation/alignment.h"
#include "evidenced/base/buffer.h"
#include "evidenced/domain/forms/elements.h"
#include "evidenced/domain/reconciliation/equality.h"

#include <assert.h>

/* One candidate's answers, with options mapped and under the gold's instance ids. */
struct answer_set {
    struct evd_answer *items;
    size_t count;
    struct evd_uuid_map by_context;
    struct evd_item_index index;
    struct evd_coverage coverage;
};

struct search {
    const struct evd_comparison *compared, *later;
    const struct evd_candidate *gold;
    struct answer_set final;
    struct evd_uuid_map found; /* the contexts of the disputes */
    struct evd_buffer disputes;
    struct evd_arena *arena;
};

/* Instance ids. */

/* The id of the instance that this answer names, or NULL. */
static struct evd_text *instance_of(const struct evd_annotation_revision *revision) {
    if (revision->value.kind != EVD_ANSWER_TEXT ||
        !evd_answer_is_element(revision->question, revision->path.items, revision->path.count))
        return NULL;
    return &revision->path.items[revision->path.count - 1].element;
}

/* The gold's instance ids, by the ids that `alignment` gave them. Without one, by their own value. */
static struct evd_uuid_map index_gold(const struct search *search, const struct evd_alignment *alignment) {
    struct evd_uuid_map ids;
    evd_uuid_map_init(&ids, search->arena, search->gold->count + 1);
    for (size_t i = 0; i < search->gold->count; i++) {
        struct evd_text *element = instance_of(search->gold->revisions[i]);
        evd_uuid id;
        if (element == NULL || !evd_uuid_parse(*element, &id)) continue;
        const struct evd_placement *placement =
            alignment == NULL
                ? NULL
                : evd_uuid_map_get(&alignment->by_origin, evd_instance_origin(search->gold->author, *element));
        evd_uuid_map_put(&ids, placement == NULL ? id : placement->ids[EVD_STEP_PAIRED], element);
    }
    return ids;
}

struct translation {
    struct evd_uuid_map by_origin; /* the gold's id of each of the reviewer's instances that it has */
    struct evd_uuid_map taken;     /* the gold's instances that have a counterpart */
};

/* Adds the candidate's instances that `alignment` lines up with one of `gold_ids`. */
static void translate_by(struct translation *translation, const struct evd_candidate *candidate,
                         const struct evd_alignment *alignment, const struct evd_uuid_map *gold_ids) {
    for (size_t i = 0; alignment != NULL && i < candidate->count; i++) {
        const struct evd_text *element = instance_of(candidate->revisions[i]);
        if (element == NULL) continue;
        const evd_uuid origin = evd_instance_origin(candidate->author, *element);
        const struct evd_placement *placement = evd_uuid_map_get(&alignment->by_origin, origin);
        struct evd_text *id = placement == NULL ? NULL : evd_uuid_map_get(gold_ids, placement->ids[EVD_STEP_PAIRED]);
        if (id == NULL || evd_uuid_map_get(&translation->by_origin, origin) != NULL) continue;
        const evd_uuid key = evd_instance_origin(evd_uuid_nil(), *id);
        if (evd_uuid_map_get(&translation->taken, key) != NULL) continue;
        evd_uuid_map_put(&translation->by_origin, origin, id);
        evd_uuid_map_put(&translation->taken, key, id);
    }
}

/* The candidate with the gold's names for its translated instances, so that what refers to them lines up too. */
static struct evd_candidate with_gold_names(const struct search *search, struct evd_candidate candidate,
                                            const struct translation *translation) {
    struct evd_uuid_map names;
    evd_uuid_map_init(&names, search->arena, search->gold->count + 1);
    for (size_t i = 0; i < search->gold->count; i++) {
        const struct evd_text *element = instance_of(search->gold->revisions[i]);
        if (element != NULL)
            evd_uuid_map_put(&names, evd_instance_origin(evd_uuid_nil(), *element), &search->gold->revisions[i]);
    }
    candidate.revisions = evd_arena_copy(search->arena, candidate.revisions, candidate.count * sizeof(void *));
    for (size_t i = 0; i < candidate.count; i++) {
        const struct evd_text *element = instance_of(candidate.revisions[i]);
        const struct evd_text *id = element == NULL ? NULL
                                                    : evd_uuid_map_get(&translation->by_origin,
                                                                       evd_instance_origin(candidate.author, *element));
        if (id == NULL) continue;
        const struct evd_annotation_revision **name =
            evd_uuid_map_get(&names, evd_instance_origin(evd_uuid_nil(), *id));
        struct evd_annotation_revision *renamed =
            evd_arena_copy(search->arena, candidate.revisions[i], sizeof *renamed);
        renamed->value = (*name)->value;
        candidate.revisions[i] = renamed;
    }
    return candidate;
}

/*
 * An instance that was compared keeps the counterpart that it had then, also if it is renamed. Any other is lined up
 * with the gold as a comparison would do it, by name and content.
 */
static struct evd_uuid_map translation_of(const struct search *search, const struct evd_candidate *candidate,
                                          bool lines_up_new) {
    static const struct evd_resolution none;
    struct translation translation;
    evd_uuid_map_init(&translation.by_origin, search->arena, candidate->count + 1);
    evd_uuid_map_init(&translation.taken, search->arena, candidate->count + 1);
    struct evd_uuid_map gold_ids = index_gold(search, NULL);
    /* An approval's gold has the ids of the later comparison, which lacks the instances that she has deleted. */
    translate_by(&translation, candidate, search->later->alignment, &gold_ids);
    translate_by(&translation, candidate, search->compared->alignment, &gold_ids);
    if (!lines_up_new) return translation.by_origin;
    struct evd_comparison pair = *search->later;
    pair.candidates = (struct evd_candidate[]){*search->gold, with_gold_names(search, *candidate, &translation)};
    pair.candidate_count = 2;
    pair.arms = &(struct evd_arm_lineup){.by_control = evd_lineup_is_by_control(search->compared->arms)};
    const struct evd_alignment *alignment = evd_align(&pair, &none, search->arena);
    gold_ids = index_gold(search, alignment);
    translate_by(&translation, candidate, alignment, &gold_ids);
    return translation.by_origin;
}

static void translate(const struct evd_uuid_map *ids, evd_uuid author, struct evd_text *element) {
    const struct evd_text *id = evd_uuid_map_get(ids, evd_instance_origin(author, *element));
    if (id != NULL) *element = *id;
}

static struct evd_answer translated(struct evd_answer answer, const struct evd_uuid_map *ids, evd_uuid author,
                                    struct evd_arena *arena) {
    if (answer.path_count > 0) {
        struct evd_path_step *path = evd_arena_copy(arena, answer.path, answer.path_count * sizeof *path);
        for (size_t i = 0; i < answer.path_count; i++)
            translate(ids, author, &path[i].element);
        answer.path = path;
    }
    if (answer.value->kind != EVD_ANSWER_TEXTS || answer.value->texts.count == 0) return answer;
    struct evd_answer_value *value = evd_arena_copy(arena, answer.value, sizeof *value);
    value->texts.items = evd_arena_copy(arena, value->texts.items, value->texts.count * sizeof *value->texts.items);
    for (size_t i = 0; i < value->texts.count; i++)
        translate(ids, author, &value->texts.items[i]);
    answer.value = value;
    return answer;
}

/* `ids` is NULL for the gold itself. */
static struct answer_set answer_set_of(const struct search *search, const struct evd_candidate *candidate,
                                       const struct evd_uuid_map *ids) {
    struct evd_arena *arena = search->arena;
    struct answer_set set = {.items = EVD_NEW_ARRAY(arena, struct evd_answer, candidate->count + 1),
                             .count = candidate->count,
                             .coverage = candidate->coverage};
    evd_uuid_map_init(&set.by_context, arena, set.count + 1);
    for (size_t i = 0; i < set.count; i++) {
        set.items[i] = evd_candidate_answer(search->later, candidate, i, arena);
        if (ids != NULL) set.items[i] = translated(set.items[i], ids, candidate->author, arena);
        evd_uuid_map_put(&set.by_context, evd_context_of(&set.items[i]), &set.items[i]);
    }
    set.index = evd_item_index_of(search->later->definition, set.items, set.count, arena);
    return set;
}

/* The rule. */

/* NULL is a blank. As in a comparison, a name is only a label if it differs in case, or beside a picked outcome. */
static bool answers_agree(const struct search *search, const struct evd_item *item, const struct evd_answer *a,
                          const struct evd_answer *b) {
    if (a == NULL || b == NULL) return a == b;
    const struct evd_definition *definition = search->later->definition;
    const struct evd_question *question = evd_definition_question(definition, item->question);
    if (question->kind.value != EVD_QUESTION_UNIT) return evd_values_agree(question, a->value, b->value, search->arena);
    const struct evd_question *list = evd_definition_question(definition, item->list);
    return (list != NULL && evd_question_within(definition, list) == question &&
            evd_question_find_option(list, item->outcome)->outcome != NULL) ||
           evd_text_equal(evd_name_folded(evd_text_trim(a->value->text), search->arena),
                          evd_name_folded(evd_text_trim(b->value->text), search->arena));
}

static bool is_disputed(const struct search *search, const struct evd_item *item, evd_uuid context,
                        const struct answer_set *then, const struct answer_set *now) {
    const struct evd_definition *definition = search->later->definition;
    if (evd_item_is_removed(definition, item)) return false;
    const struct evd_answer *final = evd_uuid_map_get(&search->final.by_context, context),
                            *earlier = evd_uuid_map_get(&then->by_context, context),
                            *own = evd_uuid_map_get(&now->by_context, context);
    if (answers_agree(search, item, own, final)) return false;
    const int64_t item_seq = evd_item_seq(definition, item, search->later->versions);
    return evd_duty_is_answered(search->final.coverage, item_seq, final != NULL) &&
           evd_duty_is_answered(now->coverage, item_seq, own != NULL) &&
           !(evd_duty_is_answered(then->coverage, item_seq, earlier != NULL) &&
             answers_agree(search, item, own, earlier));
}

/* Looks at the places where `answered` has an answer. Where the gold has one, its own outcome decides the item. */
static void add_disputes(struct search *search, const struct answer_set *answered, const struct answer_set *then,
                         const struct answer_set *now) {
    for (struct evd_answer *answer = answered->items; answer < answered->items + answered->count; answer++) {
        const evd_uuid context = evd_context_of(answer);
        if (evd_uuid_map_get(&search->found, context) != NULL ||
            (answered == now && evd_uuid_map_get(&search->final.by_context, context) != NULL))
            continue;
        const struct evd_item item = evd_item_of(&answered->index, answer);
        if (!is_disputed(search, &item, context, then, now)) continue;
        evd_uuid_map_put(&search->found, context, answer);
        evd_buffer_add(&search->disputes, &item, sizeof item);
    }
}

static void add_reviewer(struct search *search, const struct evd_candidate *candidate) {
    const struct evd_candidate newcomer = {.author = candidate->author},
                               *compared = evd_comparison_candidate(search->compared, candidate->author);
    if (compared == NULL) compared = &newcomer;
    const struct evd_uuid_map earlier_ids = translation_of(search, compared, false),
                              ids = translation_of(search, candidate, true);
    const struct answer_set then = answer_set_of(search, compared, &earlier_ids),
                            now = answer_set_of(search, candidate, &ids);
    add_disputes(search, &search->final, &then, &now);
    add_disputes(search, &now, &then, &now);
}

struct evd_items evd_disputes_find(const struct evd_candidate *gold, const struct evd_comparison *compared,
                                   const struct evd_comparison *later, struct evd_arena *arena) {
    assert(evd_uuid_is_nil(gold->author)); /* so that its instances have origins of their own */
    struct search search = {.compared = compared, .later = later, .gold = gold, .arena = arena};
    search.final = answer_set_of(&search, gold, NULL);
    evd_uuid_map_init(&search.found, arena, gold->count);
    evd_buffer_init(&search.disputes, arena, sizeof(struct evd_item));
    for (size_t i = 0; i < later->candidate_count; i++)
        add_reviewer(&search, &later->candidates[i]);
    return (struct evd_items){.items = evd_arena_copy(arena, search.disputes.bytes, search.disputes.size_bytes),
                              .count = search.disputes.size_bytes / sizeof(struct evd_item)};
}
