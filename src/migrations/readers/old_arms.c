/* Last needed by 0.7.0. */
#include "migrations/readers/old_arms.h"

#include "evidenced/domain/forms/measure.h"
#include "evidenced/domain/reconciliation/equality.h"
#include "evidenced/records/list.h"

enum { MOST_COMPARED_RESULTS = 64 }; /* of one arm */

/* The context of the element at this depth of the answer's path. */
static evd_uuid element_context(const struct evd_answer *answer, size_t depth) {
    return evd_answer_context(answer->path[depth - 1].question, answer->path, depth);
}

static evd_uuid element_id_key(struct evd_text element) {
    return evd_uuid_derive("element", &element, 1);
}

/* By an instance's context: the facts of the arm that it refers to, or else its own. */
static struct evd_uuid_map index_owners(const struct evd_lineage *lineage, const struct evd_published_gold *gold,
                                        struct evd_arena *arena) {
    struct evd_uuid_map owners = evd_uuid_map_of(arena, lineage->count + 1),
                        by_id = evd_uuid_map_of(arena, lineage->count + 1);
    const struct evd_answer *const end = gold->answers + gold->count;
    for (size_t i = 0; i < lineage->count; i++)
        evd_uuid_map_put(&owners, lineage->instances[i].context, &lineage->facts[i]);
    for (const struct evd_answer *each = gold->answers; each < end; each++)
        if (evd_answer_is_element(each->question, each->path, each->path_count))
            evd_uuid_map_put(&by_id, element_id_key(each->path[each->path_count - 1].element),
                             evd_uuid_map_get(&owners, evd_context_of(each)));
    for (const struct evd_answer *each = gold->answers; each < end; each++) {
        const struct evd_question *question = evd_definition_question(gold->definition, each->question);
        if (question == NULL || each->path_count == 0 || each->value->kind != EVD_ANSWER_TEXTS ||
            each->value->texts.count != 1 ||
            !evd_measure_is_in(evd_question_measure(question), EVD_MEASURES(ARM) | EVD_MEASURES(TREATMENT)))
            continue;
        struct evd_instance_facts *arm = evd_uuid_map_get(&by_id, element_id_key(each->value->texts.items[0]));
        if (arm != NULL) evd_uuid_map_put(&owners, element_context(each, each->path_count), arm);
    }
    return owners;
}

static void add_arm_result(const struct evd_uuid_map *owners, const struct evd_question *question,
                           const struct evd_answer *answer) {
    if (!evd_measure_is_in(evd_question_measure(question), EVD_ARM_RESULTS | EVD_STUDY_RESULTS) &&
        answer->value->kind != EVD_ANSWER_POINTS)
        return;
    for (size_t depth = answer->path_count; depth > 0; depth--) {
        struct evd_instance_facts *arm = evd_uuid_map_get(owners, element_context(answer, depth));
        if (arm == NULL || !arm->is_arm) continue;
        const struct evd_sha256 value = evd_value_digest(question, answer->value, owners->arena);
        const evd_uuid digest =
            evd_uuid_derive("result", &(struct evd_text){(const char *)value.bytes, sizeof value.bytes}, 1);
        if (arm->results.count < MOST_COMPARED_RESULTS) EVD_LIST_PUT(owners->arena, arm->results, NULL, &digest);
        return;
    }
}

void evd_old_arms_add_results(struct evd_lineage *lineage, const struct evd_published_gold *gold,
                              struct evd_arena *arena) {
    const struct evd_uuid_map owners = index_owners(lineage, gold, arena);
    for (size_t i = 0; i < gold->count; i++) {
        const struct evd_question *question = evd_definition_question(gold->definition, gold->answers[i].question);
        if (question != NULL) add_arm_result(&owners, question, &gold->answers[i]);
    }
    for (size_t i = 0; i < lineage->count; i++)
        if (lineage->facts[i].results.count > 1) evd_uuids_sort(lineage->facts[i].results);
}

static size_t count_shared(struct evd_uuids a, struct evd_uuids b) {
    size_t shared = 0;
    for (size_t i = 0, k = 0; i < a.count && k < b.count;) {
        const int order = evd_uuid_compare(a.items[i], b.items[k]);
        shared += order == 0;
        i += order <= 0;
        k += order >= 0;
    }
    return shared;
}

bool evd_old_arms_are_alike(const struct evd_instance_facts *a, const struct evd_instance_facts *b) {
    const size_t fewer = a->results.count < b->results.count ? a->results.count : b->results.count;
    return a->is_arm && b->is_arm && a->is_control == b->is_control &&
           (fewer == 0 || 2 * count_shared(a->results, b->results) > fewer);
}

const struct evd_gold_instance *evd_old_arm_only_like(const struct evd_instance_facts *arm,
                                                      const struct evd_lineage *previous, const bool *is_taken) {
    const struct evd_gold_instance *found = NULL;
    for (size_t i = 0; arm->is_arm && i < previous->count; i++) {
        const struct evd_instance_facts *other = &previous->facts[i];
        if (is_taken[i] || (arm->results.count == 0) != (other->results.count == 0) ||
            !evd_old_arms_are_alike(arm, other))
            continue;
        if (found != NULL) return NULL;
        found = &previous->instances[i];
    }
    return found;
}
