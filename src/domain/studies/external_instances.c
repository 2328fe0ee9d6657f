#include "evidenced/domain/studies/external_instances.h"

#include "evidenced/base/uuid_map.h"
#include "evidenced/domain/forms/measure.h"
#include "evidenced/domain/forms/result_name.h"
#include "evidenced/domain/studies/external.h"

#include <assert.h>

/* An answer directly in an instance. */
struct trait {
    struct evd_text question;
    evd_uuid digest; /* of a reference: of the names that it refers to */
    bool is_number;
    const struct trait *next;
};

struct instance {
    const struct evd_answer *answer;
    evd_uuid name;
    const struct trait *traits;
    struct instance *namesake; /* the next own one */
    struct instance *match;    /* on the other side */
};

struct side {
    struct evd_uuid_map by_context, by_element;
};

static bool is_instance(const struct evd_answer *answer) {
    return evd_answer_is_element(answer->question, answer->path, answer->path_count);
}

/* The instance at the first `depth` steps of the path, or NULL. */
static struct instance *instance_at(const struct side *side, const struct evd_path_step *path, size_t depth) {
    if (depth == 0) return NULL;
    return evd_uuid_map_get(&side->by_context, evd_answer_context(path[depth - 1].question, path, depth));
}

static evd_uuid element_key(struct evd_text unit, struct evd_text element) {
    return evd_uuid_derive("element", (struct evd_text[]){unit, element}, 2);
}

static struct evd_text element_of(const struct instance *instance) {
    return instance->answer->path[instance->answer->path_count - 1].element;
}

/* NULL unless the answer is a reference. */
static const struct evd_question *reference_of(const struct evd_definition *form, const struct evd_answer *answer) {
    const struct evd_question *question = evd_definition_question(form, answer->question);
    const bool refers = question != NULL && question->kind.value == EVD_QUESTION_REFERENCE;
    return refers && answer->value->kind == EVD_ANSWER_TEXTS ? question : NULL;
}

static evd_uuid digest_of(const struct evd_definition *form, const struct side *side, const struct evd_answer *answer) {
    const struct evd_question *reference = reference_of(form, answer);
    evd_uuid digest = evd_uuid_nil();
    if (reference == NULL) return evd_external_digest(answer->value);
    for (size_t i = 0; i < answer->value->texts.count; i++) {
        const struct instance *named =
            evd_uuid_map_get(&side->by_element, element_key(reference->target, answer->value->texts.items[i]));
        if (named != NULL)
            digest =
                evd_uuid_derive("names", (struct evd_text[]){evd_uuid_part(&digest), evd_uuid_part(&named->name)}, 2);
    }
    return digest;
}

static struct side side_of(const struct evd_definition *form, struct evd_answer_set answers, struct evd_arena *arena) {
    struct side side;
    evd_uuid_map_init(&side.by_context, arena, answers.count + 1);
    evd_uuid_map_init(&side.by_element, arena, answers.count + 1);
    for (const struct evd_answer *each = answers.items; each < answers.items + answers.count; each++) {
        const struct evd_question *unit = evd_definition_question(form, each->question);
        if (unit == NULL || !is_instance(each)) continue;
        struct instance *instance = EVD_NEW(arena, struct instance);
        instance->answer = evd_arena_copy(arena, each, sizeof *each);
        instance->name = evd_result_name_id(evd_question_measure(unit), each->value->text, arena);
        evd_uuid_map_put(&side.by_context, evd_answer_context(each->question, each->path, each->path_count), instance);
        evd_uuid_map_put(&side.by_element, element_key(each->question, element_of(instance)), instance);
    }
    for (const struct evd_answer *each = answers.items; each < answers.items + answers.count; each++) {
        const struct evd_question *question = evd_definition_question(form, each->question);
        struct instance *owner = is_instance(each) ? NULL : instance_at(&side, each->path, each->path_count);
        if (question == NULL || owner == NULL) continue;
        const struct trait trait = {.question = each->question,
                                    .digest = digest_of(form, &side, each),
                                    .is_number = question->kind.value == EVD_QUESTION_INTEGER ||
                                                 question->kind.value == EVD_QUESTION_DECIMAL,
                                    .next = owner->traits};
        owner->traits = evd_arena_copy(arena, &trait, sizeof trait);
    }
    return side;
}

/* Weighs the traits of `a` that `b` lacks or has otherwise. */
static size_t distance_from(const struct instance *a, const struct instance *b) {
    size_t sum = 0;
    for (const struct trait *each = a->traits; each != NULL; each = each->next) {
        const struct trait *other = b->traits;
        while (other != NULL && !evd_text_equal(other->question, each->question))
            other = other->next;
        if (other == NULL || !evd_uuid_equal(other->digest, each->digest))
            sum += each->is_number ? 1 : 2 * EVD_LIMIT_PINS;
    }
    return sum;
}

static struct instance *nearest(const struct instance *loaded, struct instance *namesakes) {
    struct instance *found = NULL;
    size_t least = SIZE_MAX;
    for (struct instance *each = namesakes; each != NULL; each = each->namesake) {
        const size_t distance = distance_from(loaded, each) + distance_from(each, loaded);
        if (distance <= least) found = distance < least ? each : NULL;
        if (distance < least) least = distance;
    }
    return found;
}

/* `parent` is an own instance, or NULL at the top. */
static evd_uuid namesakes_key(const struct instance *parent, const struct instance *instance) {
    const struct evd_answer *unit = instance->answer;
    const evd_uuid siblings =
        evd_answer_context(unit->question, parent == NULL ? NULL : parent->answer->path, unit->path_count - 1);
    return evd_uuid_derive("namesakes", (struct evd_text[]){evd_uuid_part(&siblings), evd_uuid_part(&instance->name)},
                           2);
}

struct matching {
    struct side own, loaded;
    struct evd_uuid_map namesakes;
    bool has_new_id;
};

static struct instance *instance_of(const struct side *side, const struct evd_answer *answer) {
    return is_instance(answer) ? instance_at(side, answer->path, answer->path_count) : NULL;
}

static void list_namesakes(struct matching *matching, const struct evd_answer *answer) {
    struct instance *instance = instance_of(&matching->own, answer);
    const struct instance *parent =
        instance == NULL ? NULL : instance_at(&matching->own, answer->path, answer->path_count - 1);
    if (instance == NULL || (parent == NULL && answer->path_count > 1)) return;
    const evd_uuid key = namesakes_key(parent, instance);
    instance->namesake = evd_uuid_map_get(&matching->namesakes, key);
    assert(instance->namesake != instance); /* a session has one answer in each place */
    evd_uuid_map_put(&matching->namesakes, key, instance);
}

/* Matches a loaded instance with the reviewer's own by id, which also finds one that she has renamed. */
static void match_by_id(const struct matching *matching, const struct evd_answer *answer) {
    struct instance *loaded = instance_of(&matching->loaded, answer), *own = instance_of(&matching->own, answer);
    if (loaded == NULL || own == NULL) return;
    loaded->match = own;
    own->match = loaded;
}

static void match_by_name(struct matching *matching, const struct evd_answer *answer) {
    struct instance *loaded = instance_of(&matching->loaded, answer);
    if (loaded == NULL || loaded->match != NULL || evd_text_is_blank(answer->value->text)) return;
    const struct instance *parent = instance_at(&matching->loaded, answer->path, answer->path_count - 1);
    if (answer->path_count > 1 && (parent == NULL || parent->match == NULL)) return;
    const evd_uuid key = namesakes_key(parent == NULL ? NULL : parent->match, loaded);
    struct instance *own = nearest(loaded, evd_uuid_map_get(&matching->namesakes, key));
    if (own == NULL || own->match != NULL) return;
    loaded->match = own;
    own->match = loaded;
    matching->has_new_id = true;
}

static void rename_elements(const struct evd_definition *form, const struct side *loaded, struct evd_answer *answer,
                            struct evd_arena *arena) {
    const struct evd_question *reference = reference_of(form, answer);
    struct evd_path_step *path = EVD_NEW_ARRAY(arena, struct evd_path_step, answer->path_count);
    for (size_t i = 0; i < answer->path_count; i++) {
        const struct instance *step = instance_at(loaded, answer->path, i + 1);
        path[i] = answer->path[i];
        if (step != NULL && step->match != NULL) path[i].element = element_of(step->match);
    }
    answer->path = path;
    if (reference == NULL) return;
    struct evd_answer_value *value = evd_arena_copy(arena, answer->value, sizeof *value);
    value->texts.items = EVD_NEW_ARRAY(arena, struct evd_text, value->texts.count);
    for (size_t i = 0; i < value->texts.count; i++) {
        const struct evd_text element = answer->value->texts.items[i];
        const struct instance *named = evd_uuid_map_get(&loaded->by_element, element_key(reference->target, element));
        value->texts.items[i] = named != NULL && named->match != NULL ? element_of(named->match) : element;
    }
    answer->value = value;
}

bool evd_loaded_instances_match(const struct evd_definition *form, struct evd_answer_set own,
                                struct evd_answer_set loaded, struct evd_arena *arena) {
    if (own.count == 0 || loaded.count == 0) return false;
    struct matching matching = {.own = side_of(form, own, arena), .loaded = side_of(form, loaded, arena)};
    evd_uuid_map_init(&matching.namesakes, arena, own.count);
    for (size_t i = 0; i < own.count; i++)
        list_namesakes(&matching, &own.items[i]);
    for (size_t i = 0; i < loaded.count; i++)
        match_by_id(&matching, &loaded.items[i]);
    for (size_t depth = 1; depth <= EVD_LIMIT_QUESTION_DEPTH; depth++)
        for (size_t i = 0; i < loaded.count; i++)
            if (loaded.items[i].path_count == depth) match_by_name(&matching, &loaded.items[i]);
    for (size_t i = 0; matching.has_new_id && i < loaded.count; i++)
        rename_elements(form, &matching.loaded, &loaded.items[i], arena);
    return matching.has_new_id;
}
