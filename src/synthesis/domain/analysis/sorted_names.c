#include "evidenced/synthesis/domain/analysis/sorted_names.h"

#include "evidenced/records/list.h"

/* `ids` has those of the sorting's outcomes, by their labels. It is NULL for times. */
static struct evd_term term_of(const struct evd_uuid_map *ids, struct evd_text name, struct evd_arena *arena) {
    if (ids == NULL) return evd_term_of_time(name, arena);
    const evd_uuid *id = evd_uuid_map_get(ids, evd_term_of(name, arena).key);
    return evd_outcome_term(id == NULL ? evd_uuid_nil() : *id, name, arena);
}

static void add_own_name(struct evd_name_index *index, struct evd_term name, struct evd_arena *arena) {
    const struct evd_sorted_name own = {.term = name, .is_sorted = true};
    if (evd_uuid_map_get(&index->by_key, name.key) == NULL)
        evd_uuid_map_put(&index->by_key, name.key, evd_arena_copy(arena, &own, sizeof own));
}

static struct evd_name_index index_of(const struct evd_name_assignment *items, size_t count,
                                      const struct evd_uuid_map *ids, struct evd_arena *arena) {
    struct evd_sorted_name *sorted = EVD_NEW_ARRAY(arena, struct evd_sorted_name, count);
    struct evd_term *reported = EVD_NEW_ARRAY(arena, struct evd_term, count);
    struct evd_name_index index = {.reported = reported, .sorted = sorted, .count = count};
    evd_uuid_map_init(&index.by_key, arena, 2 * count + EVD_LIMIT_ANALYSES);
    for (size_t i = 0; i < count; i++) {
        const struct evd_term name = reported[i] = term_of(ids, items[i].name, arena),
                              own = term_of(ids, items[i].sorted_as, arena);
        sorted[i] = (struct evd_sorted_name){.term = evd_term_is_empty(own) ? name : own,
                                             .is_sorted = true,
                                             .is_ignored = evd_term_is_empty(own),
                                             .is_exception = !evd_uuid_is_nil(items[i].study)};
        index.has_exceptions |= sorted[i].is_exception;
        evd_uuid_map_put(&index.by_key, evd_assignment_key(items[i].study, name), &sorted[i]);
    }
    for (size_t i = 0; i < count; i++)
        if (!sorted[i].is_ignored) add_own_name(&index, sorted[i].term, arena);
    return index;
}

struct evd_sorted_names evd_sorted_names_of(const struct evd_analysis_plan *plan, evd_uuid form,
                                            struct evd_arena *arena) {
    const struct evd_outcome_sorting *sorting = evd_outcome_sorting_of(plan);
    struct evd_uuid_map ids;
    evd_uuid_map_init(&ids, arena, sorting->ids.count + 1);
    for (size_t i = 0; i < sorting->ids.count; i++)
        if (evd_uuid_equal(sorting->ids.items[i].form, form))
            evd_uuid_map_put(&ids, evd_term_of(sorting->ids.items[i].name, arena).key, &sorting->ids.items[i].id);
    struct evd_sorted_names names = {.form = form,
                                     .outcomes =
                                         index_of(sorting->outcomes.items, sorting->outcomes.count, &ids, arena),
                                     .times = index_of(sorting->times.items, sorting->times.count, NULL, arena)};
    for (size_t i = 0; i < plan->analyses.count; i++) {
        const struct evd_analysis_definition *each = plan->analyses.items[i].definition;
        for (size_t at = 0; at < each->outcomes.count; at++)
            add_own_name(&names.outcomes, evd_named_outcome(EVD_NAMED_IDS(each), form, each->outcomes.items[at], arena),
                         arena);
    }
    return names;
}

void evd_sorted_names_for(struct evd_sorted_names *names, const struct evd_analysis_plan *plan, evd_uuid form,
                          struct evd_arena *arena) {
    if (names->outcomes.by_key.arena == NULL || !evd_uuid_equal(names->form, form))
        *names = evd_sorted_names_of(plan, form, arena);
}

struct evd_sorted_name evd_sorted_name_find(const struct evd_name_index *index, evd_uuid study, struct evd_term name) {
    const struct evd_sorted_name *found =
        index->has_exceptions ? evd_uuid_map_get(&index->by_key, evd_assignment_key(study, name)) : NULL;
    if (found == NULL) found = evd_uuid_map_get(&index->by_key, name.key);
    return found == NULL ? ((struct evd_sorted_name){.term = name}) : *found;
}

struct evd_terms evd_analysis_outcomes(const struct evd_sorted_names *names,
                                       const struct evd_analysis_definition *definition, struct evd_arena *arena) {
    struct evd_terms found = {0};
    struct evd_uuid_map own;
    evd_uuid_map_init(&own, arena, definition->outcomes.count + 1);
    for (size_t i = 0; i < definition->outcomes.count; i++) {
        const struct evd_term name = evd_named_outcome(EVD_NAMED_IDS(definition), definition->form,
                                                       definition->outcomes.items[i], arena),
                              sorted = evd_sorted_name_find(&names->outcomes, evd_uuid_nil(), name).term;
        *EVD_LIST_APPEND(arena, found) = name;
        if (!evd_terms_equal(name, sorted)) *EVD_LIST_APPEND(arena, found) = sorted;
        evd_uuid_map_put(&own, sorted.key, &own);
    }
    for (size_t i = 0; i < names->outcomes.count; i++)
        if (evd_uuid_map_get(&own, names->outcomes.sorted[i].term.key) != NULL)
            *EVD_LIST_APPEND(arena, found) = names->outcomes.reported[i];
    return found;
}

struct evd_texts evd_analysis_outcome_names(const struct evd_sorted_names *names,
                                            const struct evd_analysis_definition *definition, struct evd_arena *arena) {
    const struct evd_terms outcomes = evd_analysis_outcomes(names, definition, arena);
    const struct evd_texts labels = {EVD_NEW_ARRAY(arena, struct evd_text, outcomes.count), outcomes.count};
    for (size_t i = 0; i < outcomes.count; i++)
        labels.items[i] = outcomes.items[i].name;
    return labels;
}
