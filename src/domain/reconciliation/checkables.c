/*
 * The items of final answers, and their digests.
 *
 * The answers form a tree, whose inner nodes are the elements: arms, outcomes, their rows. Instance ids change from one
 * comparison to the next, so a digest is made of two hashes that do not depend on them. A node's *content* is its value
 * and the contents of its children, in any order. An element's *place* is its name and those of the elements above it.
 * Namesakes are told apart by their contents.
 */
#include "evidenced/domain/reconciliation/checking.h"

#include "evidenced/base/array.h"
#include "evidenced/domain/forms/measure.h"
#include "evidenced/records/list.h"

struct check_node {
    const struct evd_answer *answer;
    const struct evd_question *question; /* NULL: the form has lost it */
    struct check_node *parent;
    struct check_node *next;       /* element of the same question, outside outcomes */
    const struct evd_answer *pick; /* of an outcome: its answer to the list */
    bool is_element, is_in_outcome;
    struct evd_uuids child_contents;
    evd_uuid content, place;
};

struct growing_item {
    struct evd_checkable item;
    struct evd_uuids parts;
};

struct item_search {
    const struct evd_comparison *comparison;
    struct evd_arena *arena;
    struct check_node root, *nodes; /* those that are asked; an element precedes what is in it */
    size_t node_count;
    struct evd_uuid_map answers;  /* by context */
    struct evd_uuid_map by_place; /* the nodes, by context */
    struct evd_uuid_map names;    /* the elements, by their id */
    struct evd_uuid_map elements; /* the first of each question's list of nodes */
    struct evd_uuid_map by_key;   /* the items */
    struct {
        struct growing_item **items;
        size_t count;
    } found;
};

static evd_uuid text_key(struct evd_text text) {
    return evd_uuid_derive("checkKey", &text, 1);
}

static evd_uuid hash_of_set(evd_uuid salt, struct evd_uuids parts) {
    evd_uuids_sort(parts);
    for (size_t i = 0; i < parts.count; i++)
        salt = evd_made_id("checkSet", salt, parts.items[i], 0);
    return salt;
}

/* The tree. */

static bool meets_condition(const struct evd_question_parent *condition, const struct evd_answer *answer) {
    if (condition->any_of.count == 0) return true;
    const struct evd_answer_value *value = answer->value;
    if (evd_answer_is_element(answer->question, answer->path, answer->path_count))
        return evd_texts_contain(condition->any_of, answer->path[answer->path_count - 1].element);
    if (value->kind == EVD_ANSWER_BOOLEAN)
        return evd_texts_contain(condition->any_of, value->boolean ? EVD_TEXT("true") : EVD_TEXT("false"));
    for (size_t i = 0; value->kind == EVD_ANSWER_TEXTS && i < value->texts.count; i++)
        if (evd_texts_contain(condition->any_of, value->texts.items[i])) return true;
    return value->kind == EVD_ANSWER_TEXT && evd_texts_contain(condition->any_of, value->text);
}

/* Do the answers on this path meet the question's condition, and those of its parents? */
static bool is_asked_at(const struct item_search *search, const struct evd_question *question,
                        const struct evd_path_step *path, size_t path_count) {
    const struct evd_definition *definition = search->comparison->definition;
    for (size_t steps = 0; question != NULL && question->parent != NULL && steps < EVD_LIMIT_QUESTION_DEPTH; steps++) {
        const struct evd_question *parent = evd_definition_question(definition, question->parent->question);
        const struct evd_question *frame[EVD_LIMIT_QUESTION_DEPTH];
        if (parent == NULL) return false;
        const size_t depth = evd_definition_frame(definition, parent, frame) + evd_question_makes_elements(parent);
        if (depth > path_count) return false;
        const struct evd_answer *answer =
            evd_uuid_map_get(&search->answers, evd_answer_context(parent->id, path, depth));
        if (answer == NULL || !meets_condition(question->parent, answer)) return false;
        question = parent;
    }
    return true;
}

static bool holds_outcomes(const struct evd_question *question) {
    return question != NULL && evd_question_measure(question) == EVD_MEASURE_OUTCOME &&
           evd_question_makes_elements(question);
}

static struct evd_text element_name(const struct evd_answer *element) {
    return element->value->kind == EVD_ANSWER_TEXT ? element->value->text
                                                   : element->path[element->path_count - 1].element;
}

static void add_node(struct item_search *search, const struct evd_answer *answer) {
    const bool is_element = evd_answer_is_element(answer->question, answer->path, answer->path_count);
    const size_t depth = answer->path_count - is_element;
    const struct evd_question *question = evd_definition_question(search->comparison->definition, answer->question);
    struct check_node *parent =
        depth == 0 ? &search->root
                   : evd_uuid_map_get(&search->by_place,
                                      evd_answer_context(answer->path[depth - 1].question, answer->path, depth));
    if (parent == NULL || !is_asked_at(search, question, answer->path, depth)) return;
    struct check_node *node = &search->nodes[search->node_count++];
    *node = (struct check_node){.answer = answer,
                                .question = question,
                                .parent = parent,
                                .is_element = is_element,
                                .is_in_outcome = parent->is_in_outcome || (is_element && holds_outcomes(question))};
    evd_uuid_map_put(&search->by_place, evd_context_of(answer), node);
    if (question != NULL && evd_question_measure(question) == EVD_MEASURE_LISTED_OUTCOME &&
        answer->value->kind == EVD_ANSWER_TEXT)
        parent->pick = answer;
    if (!is_element) return;
    if (answer->value->kind == EVD_ANSWER_TEXT)
        evd_uuid_map_put(&search->names, text_key(answer->path[depth].element), node);
    if (node->is_in_outcome) return;
    node->next = evd_uuid_map_get(&search->elements, text_key(answer->question));
    evd_uuid_map_put(&search->elements, text_key(answer->question), node);
}

static void grow_tree(struct item_search *search, const struct evd_answer *answers, size_t count) {
    struct evd_answer *own = EVD_ARRAY_COPY(search->arena, answers, count, 0);
    for (size_t i = 0; i < count; i++)
        evd_uuid_map_put(&search->answers, evd_context_of(&own[i]), &own[i]);
    for (size_t level = 0; level <= 2 * (size_t)EVD_LIMIT_QUESTION_DEPTH; level++)
        for (size_t i = 0; i < count; i++)
            if (2 * own[i].path_count - evd_answer_is_element(own[i].question, own[i].path, own[i].path_count) == level)
                add_node(search, &own[i]);
}

/* Hashes. */

/* A reference counts by the names of its targets. It needs no question, so a removed one keeps its digest. */
static evd_uuid value_hash(const struct item_search *search, const struct check_node *node) {
    struct evd_answer_value value = *node->answer->value;
    if (value.kind == EVD_ANSWER_TEXTS) {
        value.texts.items = EVD_ARRAY_COPY(search->arena, value.texts.items, value.texts.count, 0);
        for (size_t i = 0; i < value.texts.count; i++) {
            const struct check_node *target = evd_uuid_map_get(&search->names, text_key(value.texts.items[i]));
            if (target != NULL) value.texts.items[i] = element_name(target->answer);
        }
    }
    const struct evd_sha256 digest = evd_answer_digest(&value, EVD_TEXT(""));
    const struct evd_text parts[] = {node->answer->question,
                                     node->is_element ? element_name(node->answer) : EVD_TEXT(""),
                                     {(const char *)digest.bytes, sizeof digest.bytes}};
    return evd_uuid_derive("checkValue", parts, EVD_COUNT_OF(parts));
}

static evd_uuid name_key(const struct item_search *search, const struct check_node *element) {
    const struct evd_answer *above = element->parent->answer;
    return evd_made_id("checkName", above == NULL ? evd_uuid_nil() : evd_context_of(above), value_hash(search, element),
                       0);
}

static void hash_nodes(struct item_search *search) {
    struct evd_uuid_map namesakes = evd_uuid_map_of(search->arena, search->node_count + 1);
    for (struct check_node *node = search->nodes + search->node_count; node-- > search->nodes;) {
        node->content = hash_of_set(value_hash(search, node), node->child_contents);
        *EVD_LIST_APPEND(search->arena, node->parent->child_contents) = node->content;
    }
    for (size_t i = 0; i < search->node_count; i++)
        if (search->nodes[i].is_element)
            ++*EVD_UUID_MAP_ENSURE(&namesakes, name_key(search, &search->nodes[i]), size_t);
    for (struct check_node *node = search->nodes; node < search->nodes + search->node_count; node++) {
        if (!node->is_element) continue;
        const bool has_namesake = *EVD_UUID_MAP_ENSURE(&namesakes, name_key(search, node), size_t) > 1;
        node->place =
            evd_made_id("checkPlace", node->parent->place, has_namesake ? node->content : value_hash(search, node), 0);
    }
}

/* Items. */

static evd_uuid item_key(const struct item_search *search, const struct evd_checkable *item) {
    const struct evd_text parts[] = {evd_uuid_part(&search->comparison->task), item->question, item->outcome,
                                     item->is_listed ? EVD_TEXT("listed") : EVD_TEXT("")};
    return evd_uuid_derive("checkItem", parts, EVD_COUNT_OF(parts));
}

/* `list` is the question that lists the item's outcome, or empty. */
static struct growing_item *item_named(struct item_search *search, struct evd_checkable name, struct evd_text list) {
    const struct evd_comparison *comparison = search->comparison;
    const evd_uuid key = item_key(search, &name);
    struct growing_item *found = evd_uuid_map_get(&search->by_key, key);
    if (found != NULL) return found;
    const struct evd_item item = {
        .question = name.question, .list = list, .outcome = name.is_listed ? name.outcome : EVD_TEXT("")};
    found = *EVD_LIST_APPEND(search->arena, search->found) = EVD_NEW(search->arena, struct growing_item);
    found->item = name;
    found->item.form_key = evd_form_item_key(name.is_listed ? list : name.question, item.outcome);
    found->item.is_removed = evd_item_is_removed(comparison->definition, &item) ||
                             (comparison->published != NULL && evd_item_is_removed(comparison->published, &item));
    evd_uuid_map_put(&search->by_key, key, found);
    return found;
}

static struct growing_item *question_item(struct item_search *search, struct evd_text question) {
    return item_named(search, (struct evd_checkable){.question = question}, EVD_TEXT(""));
}

static void add_part(struct item_search *search, struct growing_item *item, evd_uuid place, evd_uuid value) {
    *EVD_LIST_APPEND(search->arena, item->parts) = evd_made_id("checkPart", place, value, 0);
}

/*
 * Does the answer pick a listed outcome? An option such as "Other" does not. An option that was removed from the list
 * does.
 */
static bool picks_outcome(const struct item_search *search, const struct evd_answer *pick) {
    if (pick == NULL) return false;
    const struct evd_question *list = evd_definition_question(search->comparison->definition, pick->question);
    const struct evd_question_option *option = evd_question_find_option(list, pick->value->text);
    return option == NULL || option->outcome != NULL;
}

static void add_outcome_instance(struct item_search *search, const struct check_node *node) {
    const struct evd_answer *answer = node->answer;
    const bool is_listed = picks_outcome(search, node->pick);
    const struct evd_checkable name = {.question = answer->question,
                                       .outcome = is_listed ? node->pick->value->text : element_name(answer),
                                       .is_listed = is_listed};
    struct growing_item *outcome = item_named(search, name, is_listed ? node->pick->question : EVD_TEXT(""));
    add_part(search, outcome, node->parent->place, node->content);
    outcome->item.has_answers = true;
    *EVD_LIST_APPEND(search->arena, outcome->item.instances) = answer->path[answer->path_count - 1].element;
    if (!is_listed)
        add_part(search, question_item(search, answer->question), node->parent->place, value_hash(search, node));
}

static void add_listed_outcomes(struct item_search *search, const struct evd_question *list,
                                const struct evd_question *unit) {
    const struct evd_checkable others = {.question = unit->id};
    if (evd_uuid_map_get(&search->by_key, item_key(search, &others)) == NULL) return; /* the unit is not asked */
    for (size_t i = 0; i < list->options.count; i++) {
        const struct evd_checkable name = {
            .question = unit->id, .outcome = list->options.items[i].id, .is_listed = true};
        if (list->options.items[i].outcome != NULL) (void)item_named(search, name, list->id);
    }
}

/* The question whose elements hold the answers to this one. NULL at the top of the form. */
static const struct evd_question *holder_of(const struct item_search *search, const struct evd_question *question) {
    const struct evd_question *frame[EVD_LIMIT_QUESTION_DEPTH];
    const size_t depth = evd_definition_frame(search->comparison->definition, question, frame);
    return depth == 0 ? NULL : frame[depth - 1];
}

/*
 * Adds the places where the question was asked but not answered. A question that has only blanks becomes an item too.
 */
static void add_blanks(struct item_search *search, const struct evd_question *question) {
    const struct evd_question *holder = holder_of(search, question);
    const struct check_node *node =
        holder == NULL ? &search->root : evd_uuid_map_get(&search->elements, text_key(holder->id));
    for (; node != NULL; node = node->next) {
        const struct evd_path_step *path = holder == NULL ? NULL : node->answer->path;
        const size_t depth = holder == NULL ? 0 : node->answer->path_count;
        if (!is_asked_at(search, question, path, depth)) continue;
        struct growing_item *item = question_item(search, question->id);
        if (!evd_question_makes_elements(question) &&
            evd_uuid_map_get(&search->by_place, evd_answer_context(question->id, path, depth)) == NULL)
            add_part(search, item, node->place, evd_uuid_nil());
    }
}

static void find_items(struct item_search *search) {
    const struct evd_form_version *version = evd_definition_version(search->comparison->definition);
    const struct evd_question *end = version->questions.items + version->questions.count;
    for (const struct evd_question *question = version->questions.items; question < end; question++)
        add_blanks(search, question);
    for (const struct evd_question *question = version->questions.items; question < end; question++)
        if (evd_question_measure(question) == EVD_MEASURE_LISTED_OUTCOME && holds_outcomes(holder_of(search, question)))
            add_listed_outcomes(search, question, holder_of(search, question));
    for (const struct check_node *node = search->nodes; node < search->nodes + search->node_count; node++) {
        if (node->parent->is_in_outcome) continue;
        if (node->is_in_outcome) {
            add_outcome_instance(search, node);
            continue;
        }
        struct growing_item *item = question_item(search, node->answer->question);
        add_part(search, item, node->parent->place, value_hash(search, node));
        item->item.has_answers = true;
    }
}

struct evd_checkables evd_checkables_of(const struct evd_comparison *comparison, const struct evd_answer *answers,
                                        size_t count, struct evd_arena *arena) {
    struct item_search search = {.comparison = comparison,
                                 .arena = arena,
                                 .nodes = EVD_NEW_ARRAY(arena, struct check_node, count + 1),
                                 .answers = evd_uuid_map_of(arena, count + 1),
                                 .by_place = evd_uuid_map_of(arena, count + 1),
                                 .names = evd_uuid_map_of(arena, count + 1),
                                 .elements = evd_uuid_map_of(arena, count + 1),
                                 .by_key = evd_uuid_map_of(arena, count + 1)};
    grow_tree(&search, answers, count);
    hash_nodes(&search);
    find_items(&search);
    const struct evd_checkables all = {EVD_NEW_ARRAY(arena, struct evd_checkable, search.found.count + 1),
                                       search.found.count};
    for (size_t i = 0; i < all.count; i++) {
        all.items[i] = search.found.items[i]->item;
        all.items[i].digest = hash_of_set(item_key(&search, &all.items[i]), search.found.items[i]->parts);
    }
    return all;
}
