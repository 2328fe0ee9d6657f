#include "synthesis/domain/analysis/sortable_names.h"

#include "synthesis/domain/analysis/rules.h"
#include "synthesis/domain/analysis/tally.h"

struct tallies {
    struct evd_name_tally outcomes, times; /* by label, for all forms. A use is marked if it waits to be sorted */
};

static void add_study(struct tallies *tallies, const struct evd_sorted_names *names, const struct evd_study_data *study,
                      struct evd_arena *arena) {
    for (size_t i = 0; i < study->result_count; i++) {
        const struct evd_study_result *result = &study->results[i];
        if (result->is_blank || evd_term_is_empty(result->outcome)) continue;
        evd_name_tally_add(&tallies->outcomes, evd_term_of(result->outcome.name, arena), study, arena);
        if (evd_time_is_unstated(result->time.name)) continue;
        evd_name_tally_add(&tallies->times, result->time, study, arena)->uses->is_marked =
            evd_follow_up_of(result->time.name).kind == EVD_FOLLOW_UP_UNKNOWN &&
            !evd_sorted_name_find(&names->times, study->id, result->time).is_sorted;
    }
    for (size_t i = 0; i < study->typed_outcome_count; i++)
        evd_name_tally_add(&tallies->outcomes, evd_term_of(study->typed_outcomes[i].name, arena), study, arena)
            ->uses->is_marked = !evd_sorted_name_find(&names->outcomes, study->id, study->typed_outcomes[i]).is_sorted;
}

static struct evd_sortable_name *shown(struct evd_name_tally *tally, struct evd_arena *arena) {
    struct evd_sortable_name *names = EVD_NEW_ARRAY(arena, struct evd_sortable_name, tally->count);
    evd_name_tally_sort(tally);
    for (size_t i = 0; i < tally->count; i++) {
        const struct evd_name_count *each = tally->items[i];
        names[i] = (struct evd_sortable_name){.name = each->term.name,
                                              .studies = {evd_name_count_studies(each, arena), each->study_count}};
        for (const struct evd_name_use *use = each->uses; use != NULL; use = use->earlier)
            names[i].is_new |= use->is_marked;
    }
    return names;
}

static void suggest_times(const struct evd_name_tally *times, const struct evd_name_index *sorting,
                          struct evd_sortable_name *views, struct evd_arena *arena) {
    struct evd_uuid_map first_names;
    evd_uuid_map_init(&first_names, arena, times->count + 1);
    for (size_t i = 0; i < times->count; i++) {
        const struct evd_sorted_name sorted = evd_sorted_name_find(sorting, evd_uuid_nil(), times->items[i]->term);
        const evd_uuid length = evd_time_keyed_by_length(sorted.term).key;
        const struct evd_text *first = evd_uuid_map_get(&first_names, length);
        if (first != NULL && !sorted.is_sorted) views[i].suggestion = *first;
        if (first == NULL && !sorted.is_ignored)
            evd_uuid_map_put(&first_names, length, evd_arena_copy(arena, &sorted.term.name, sizeof sorted.term.name));
    }
}

void evd_sortable_names_show(const struct evd_analysis_plan *plan, const struct evd_review_data *data,
                             struct evd_analysis_proposals *view, struct evd_arena *arena) {
    struct tallies tallies = {0};
    struct evd_sorted_names names = {0};
    for (const struct evd_form_data *form = data->forms; form != NULL; form = form->next) {
        evd_sorted_names_for(&names, plan, form->id, arena);
        for (const struct evd_study_data *study = form->studies; study != NULL; study = study->next)
            add_study(&tallies, &names, study, arena);
    }
    view->outcomes.items = shown(&tallies.outcomes, arena);
    view->outcomes.count = tallies.outcomes.count;
    view->times.items = shown(&tallies.times, arena);
    view->times.count = tallies.times.count;
    suggest_times(&tallies.times, &names.times, view->times.items, arena);
}
