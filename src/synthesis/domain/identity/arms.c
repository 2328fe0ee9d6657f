#include "evidenced/synthesis/domain/identity/arms.h"

#include "evidenced/base/array.h"
#include "evidenced/records/list.h"
#include "evidenced/synthesis/domain/identity/gold.h"

/* One of an arm's labels, which are listed from the present one back. */
struct held_name {
    const struct evd_element *arm;
    size_t at;
};

/* The other arm that gave up this name in the same publication, and took the one before it. Its `arm` may be NULL. */
static struct held_name exchanged_from(const struct evd_elements *elements, struct held_name name) {
    const struct evd_element *arm = name.arm;
    const struct evd_arm_label *own = &arm->identity->arm_labels.items[name.at];
    if (arm->question->kind != EVD_QUESTION_UNIT || name.at + 1 == arm->identity->arm_labels.count)
        return (struct held_name){0};
    for (const struct evd_element *other = elements->items; other < elements->items + elements->count; other++) {
        if (other == arm || other->parent != arm->parent || other->identity == NULL) continue;
        const struct evd_arm_label *labels = other->identity->arm_labels.items;
        for (size_t i = 1; i < other->identity->arm_labels.count; i++)
            if (labels[i - 1].since == own->since && evd_text_equal_ignoring_case(labels[i].name, own[0].name) &&
                evd_text_equal_ignoring_case(labels[i - 1].name, own[1].name))
                return (struct held_name){other, i};
    }
    return (struct held_name){0};
}

/* A name that nobody has sorted means what the names before it meant, so follow it back through renames and exchanges.
 */
static struct evd_uuids exchanged_keys(const struct evd_elements *elements, struct held_name name,
                                       struct evd_arena *arena, struct evd_arena *scratch) {
    enum { MOST_STEPS = 32 }; /* stored labels with equal times could lead in a circle */
    struct evd_uuids keys = {0};
    name = exchanged_from(elements, name);
    for (size_t step = 0; step < MOST_STEPS && name.arm != NULL && name.at < name.arm->identity->arm_labels.count;
         step++) {
        const evd_uuid key = evd_term_of(name.arm->identity->arm_labels.items[name.at].name, scratch).key;
        if (!evd_uuids_contain(keys, key)) EVD_LIST_PUT(arena, keys, NULL, &key);
        const struct held_name earlier = exchanged_from(elements, name);
        name = earlier.arm != NULL ? earlier : (struct held_name){name.arm, name.at + 1};
    }
    return keys;
}

struct evd_arm_identity evd_arm_identity_of(const struct evd_elements *elements, const struct evd_element *arm,
                                            struct evd_arena *arena, struct evd_arena *scratch) {
    if (arm->identity == NULL) return (struct evd_arm_identity){0};
    struct evd_arm_identity own = {.key = arm->identity->key, .count = arm->identity->arm_labels.count};
    if (own.count > 0) own.names = EVD_NEW_ARRAY(arena, struct evd_arm_name, own.count);
    for (size_t i = 0; i < own.count; i++) {
        const struct evd_arm_label *label = &arm->identity->arm_labels.items[i];
        own.names[i] = (struct evd_arm_name){.term = evd_term_of(label->name, scratch), .since_ms = label->since};
        own.names[i].exchanged = exchanged_keys(elements, (struct held_name){arm, i}, arena, scratch);
        own.names[i].term.name = evd_text_copy(arena, own.names[i].term.name);
    }
    return own;
}

struct evd_sorted_arms evd_sorted_arms_of(const struct evd_analysis_plan *plan, const struct evd_arm_sorting *sorting,
                                          struct evd_arena *arena) {
    return (struct evd_sorted_arms){.by_key = evd_arm_sorting_index(sorting, arena), .plan = plan};
}

static evd_uuid dated_id(evd_uuid key, const struct evd_arm_assignment *assignment) {
    const struct evd_text parts[] = {
        evd_uuid_part(&key), assignment->intervention.size_bytes == 0 ? EVD_TEXT("") : assignment->intervention};
    return evd_uuid_derive("assignment", parts, EVD_COUNT_OF(parts));
}

/* 0 for an old entry, which has no time. */
static int64_t sorted_ms(const struct evd_analysis_plan *plan, evd_uuid key,
                         const struct evd_arm_assignment *assignment) {
    const struct evd_dated_assignment *date = EVD_LIST_FIND(plan->arm_dates, assignment, dated_id(key, assignment));
    return date == NULL ? 0 : date->at;
}

/* The entry for one of the arm's names that was made for this arm, and not for an earlier or later holder. */
static const struct evd_arm_assignment *made_for(const struct evd_sorted_arms *sorted, evd_uuid study,
                                                 const struct evd_arm_identity *arm, size_t at) {
    const struct evd_arm_name *name = &arm->names[at];
    const int64_t until_ms = at == 0 || name[-1].since_ms == 0 ? INT64_MAX : name[-1].since_ms;
    const evd_uuid keys[] = {evd_assignment_key(study, name->term), name->term.key};
    for (size_t i = 0; i < EVD_COUNT_OF(keys); i++) {
        const struct evd_arm_assignment *found = evd_uuid_map_get(&sorted->by_key, keys[i]);
        if (found == NULL) continue;
        const int64_t made_ms = sorted_ms(sorted->plan, keys[i], found);
        if (made_ms >= name->since_ms && (i > 0 || made_ms <= until_ms)) return found;
    }
    return NULL;
}

const struct evd_arm_assignment *evd_arm_assignment_of(const struct evd_sorted_arms *sorted, evd_uuid study,
                                                       struct evd_term name, const struct evd_arm_identity *arm) {
    const struct evd_arm_assignment *found =
        evd_uuid_is_nil(arm->key)
            ? NULL
            : evd_uuid_map_get(&sorted->by_key, evd_assignment_key(study, (struct evd_term){.key = arm->key}));
    const struct evd_arm_assignment *corrected = NULL;
    for (size_t i = 0; found == NULL && i < arm->count; i++) {
        found = made_for(sorted, study, arm, i);
        for (size_t at = 0; found == NULL && corrected == NULL && at < arm->names[i].exchanged.count; at++)
            corrected = evd_uuid_map_get(&sorted->by_key, arm->names[i].exchanged.items[at]);
    }
    if (corrected != NULL && (found == NULL || evd_uuid_is_nil(found->study))) return corrected;
    for (size_t i = arm->count; found == NULL && i-- > 1;)
        found = evd_uuid_map_get(&sorted->by_key, arm->names[i].term.key);
    return found != NULL ? found : evd_arm_assignment_find(&sorted->by_key, study, name);
}

void evd_plan_date_arms(struct evd_analysis_plan *next, const struct evd_analysis_plan *stored, int64_t now_ms,
                        struct evd_arena *arena) {
    const struct evd_uuid_map before = evd_arm_sorting_index(stored->sorting, arena);
    struct evd_uuid_map dates;
    evd_uuid_map_init(&dates, arena, stored->arm_dates.count + 1);
    for (size_t i = 0; i < stored->arm_dates.count; i++)
        evd_uuid_map_put(&dates, stored->arm_dates.items[i].assignment, &stored->arm_dates.items[i]);
    next->arm_dates.items = EVD_NEW_ARRAY(arena, struct evd_dated_assignment, next->sorting->arms.count);
    next->arm_dates.count = 0;
    for (size_t i = 0; i < next->sorting->arms.count; i++) {
        const struct evd_arm_assignment *each = &next->sorting->arms.items[i];
        const evd_uuid key = evd_arm_assignment_key(each, arena);
        const struct evd_arm_assignment *was = evd_uuid_map_get(&before, key);
        const struct evd_dated_assignment fresh = {.assignment = dated_id(key, each), .at = now_ms}, *date = &fresh;
        if (was != NULL && evd_text_equal(was->intervention, each->intervention))
            date = evd_uuid_map_get(&dates, fresh.assignment);
        if (date != NULL) next->arm_dates.items[next->arm_dates.count++] = *date;
    }
}
