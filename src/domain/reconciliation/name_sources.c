#include "evidenced/domain/reconciliation/name_sources.h"

#include "domain/reconciliation/alignment.h"
#include "evidenced/domain/reconciliation/equality.h"

#include <assert.h>

struct instance {
    const struct evd_element *element;
    const struct evd_annotation_revision *name;
    struct evd_text folded_name;
    evd_uuid *answers; /* a key for each answer in or below it, but for its name */
    size_t answer_count;
    bool is_taken;
};

struct instances {
    struct instance *items;
    size_t count;
};

static struct evd_text folded(struct evd_text name, struct evd_arena *arena) {
    return evd_name_folded(evd_text_trim(name), arena);
}

bool evd_instance_names_agree(struct evd_text a, struct evd_text b, struct evd_arena *scratch) {
    return evd_text_equal(folded(a, scratch), folded(b, scratch));
}

static void add_answers(struct instance *instance, const struct evd_element *element, struct evd_arena *arena) {
    const struct evd_text place = element == instance->element ? EVD_TEXT("") : folded(element->name, arena);
    for (size_t i = 0; i < element->answer_count; i++) {
        const struct evd_dataset_answer *answer = &element->answers[i];
        if (answer->question == instance->element->question && answer->revision->value.kind == EVD_ANSWER_TEXT) {
            instance->name = answer->revision;
            continue;
        }
        const struct evd_sha256 value = evd_value_digest(NULL, &answer->revision->value, arena);
        const struct evd_text parts[] = {place, answer->question->id, {(const char *)value.bytes, sizeof value.bytes}};
        instance->answers[instance->answer_count++] = evd_uuid_derive("answer", parts, sizeof parts / sizeof *parts);
    }
}

static struct instances outermost_instances(const struct evd_elements *elements, struct evd_arena *arena) {
    struct instances found = {.items = EVD_NEW_ARRAY(arena, struct instance, elements->count)};
    for (size_t first = 1, end; first < elements->count; first = end) {
        const struct evd_element *element = &elements->items[first];
        assert(element->depth == 1);
        size_t answer_count = element->answer_count;
        for (end = first + 1; end < elements->count && elements->items[end].depth > 1; end++)
            answer_count += elements->items[end].answer_count;
        struct instance instance = {.element = element,
                                    .folded_name = folded(element->name, arena),
                                    .answers = EVD_NEW_ARRAY(arena, evd_uuid, answer_count)};
        for (size_t i = first; i < end; i++)
            add_answers(&instance, &elements->items[i], arena);
        if (instance.name != NULL) found.items[found.count++] = instance; /* a ticked option has none */
    }
    return found;
}

struct match {
    struct instance *instance;
    size_t shared;
    bool is_namesake;
};

static bool is_closer(struct match a, struct match b) {
    return a.shared != b.shared ? a.shared > b.shared : a.is_namesake && !b.is_namesake;
}

static struct match closest_of(struct instances input, const struct instance *final,
                               const struct evd_uuid_map *answers) {
    struct match closest = {0};
    for (size_t at = 0; at < input.count; at++) {
        struct instance *each = &input.items[at];
        if (each->is_taken || each->element->question != final->element->question) continue;
        struct match match = {.instance = each, .is_namesake = evd_text_equal(each->folded_name, final->folded_name)};
        if (!match.is_namesake && final->name->origin.value != EVD_ORIGIN_RECONCILED) continue;
        for (size_t i = 0; i < each->answer_count; i++)
            match.shared += evd_uuid_map_get(answers, each->answers[i]) != NULL;
        if (is_closer(match, closest)) closest = match;
    }
    return closest;
}

static struct evd_name_sources take_sources(const struct instance *final, const struct instances *inputs, size_t count,
                                            struct evd_arena *arena) {
    struct evd_name_sources sources = {.items =
                                           EVD_NEW_ARRAY(arena, const struct evd_annotation_revision *, count + 1)};
    struct match *matches = EVD_NEW_ARRAY(arena, struct match, count), closest = {0};
    struct evd_uuid_map answers;
    evd_uuid_map_init(&answers, arena, final->answer_count + 1);
    for (size_t i = 0; i < final->answer_count; i++)
        evd_uuid_map_put(&answers, final->answers[i], &final->answers[i]);
    for (size_t i = 0; i < count; i++) {
        matches[i] = closest_of(inputs[i], final, &answers);
        if (is_closer(matches[i], closest)) closest = matches[i];
    }
    for (size_t i = 0; i < count; i++) {
        if (!matches[i].is_namesake || is_closer(closest, matches[i])) continue;
        matches[i].instance->is_taken = true;
        sources.items[sources.count++] = matches[i].instance->name;
    }
    if (sources.count == 0) sources.items[sources.count++] = final->name;
    return sources;
}

struct evd_name_sources *evd_name_sources_find(const struct evd_elements *gold, const struct evd_elements *inputs,
                                               size_t input_count, struct evd_arena *arena) {
    struct evd_name_sources *sources = EVD_NEW_ARRAY(arena, struct evd_name_sources, gold->count);
    struct instances *given = EVD_NEW_ARRAY(arena, struct instances, input_count);
    for (size_t i = 0; i < input_count; i++)
        given[i] = outermost_instances(&inputs[i], arena);
    const struct instances final = outermost_instances(gold, arena);
    for (size_t i = 0; i < final.count; i++)
        sources[final.items[i].element - gold->items] = take_sources(&final.items[i], given, input_count, arena);
    return sources;
}
