#include "synthesis/domain/conversion/donors.h"

#include <math.h>

/* One study's arms on one scale. */
struct donor {
    struct donor *next; /* on the same scale */
    evd_uuid study;
    double squares, degrees;
};

struct evd_sd_donors {
    struct evd_uuid_map by_scale; /* to the last donor. A study's rows follow each other */
    struct evd_uuid_map counted;  /* results, since a control can be in several rows */
};

static evd_uuid scale_of(const struct evd_analysis_rules *rules, evd_uuid study,
                         const struct evd_study_result *result) {
    const struct evd_term outcome = evd_sorted_name_find(&rules->names.outcomes, study, result->outcome).term;
    const struct evd_text parts[] = {evd_uuid_part(&outcome.key), evd_uuid_part(&result->unit.key)};
    return evd_uuid_derive(result->score == EVD_SCORE_CHANGE ? "change" : "final", parts, 2);
}

static void add_result(struct evd_sd_donors *donors, const struct evd_analysis_rules *rules, evd_uuid study,
                       const struct evd_study_result *result) {
    if (result->type != EVD_RESULT_CONTINUOUS || result->reason != EVD_NOT_OMITTED) return;
    if (result->participants < 2) return; /* its SD would have no weight */
    const uintptr_t address = (uintptr_t)result;
    const evd_uuid own = evd_uuid_derive("result", &(struct evd_text){(const char *)&address, sizeof address}, 1);
    if (!evd_uuid_map_add(&donors->counted, own)) return;
    const evd_uuid scale = scale_of(rules, study, result);
    struct donor *donor = evd_uuid_map_get(&donors->by_scale, scale);
    if (donor == NULL || !evd_uuid_equal(donor->study, study)) {
        const struct donor added = {.next = donor, .study = study};
        donor = evd_arena_copy(rules->arena, &added, sizeof added);
        evd_uuid_map_put(&donors->by_scale, scale, donor);
    }
    donor->squares += (result->participants - 1) * result->spread * result->spread;
    donor->degrees += result->participants - 1;
}

const struct evd_sd_donors *evd_sd_donors_of(const struct evd_analysis_rows *rows) {
    const struct evd_analysis_rules *rules = rows->rules;
    const size_t count = rows->count < EVD_LIMIT_ANALYSIS_ROWS ? rows->count : EVD_LIMIT_ANALYSIS_ROWS;
    struct evd_sd_donors *donors = EVD_NEW(rules->arena, struct evd_sd_donors);
    evd_uuid_map_init(&donors->by_scale, rules->arena, EVD_LIMIT_ANALYSIS_NAMES);
    evd_uuid_map_init(&donors->counted, rules->arena, 2 * count + 1);
    for (const struct evd_candidates *row = rows->candidates; row < rows->candidates + count; row++)
        for (size_t i = 0; i < row->count; i++)
            for (const struct evd_candidate_member *each = row->items[i]->members; each != NULL; each = each->next)
                add_result(donors, rules, row->items[i]->study, each->result);
    return donors;
}

struct evd_pooled_sd evd_sd_donors_pool(const struct evd_sd_donors *donors, const struct evd_analysis_rules *rules,
                                        evd_uuid study, const struct evd_study_result *result) {
    struct evd_pooled_sd pooled = {0};
    double squares = 0, degrees = 0;
    for (const struct donor *each = evd_uuid_map_get(&donors->by_scale, scale_of(rules, study, result)); each != NULL;
         each = each->next) {
        if (evd_uuid_equal(each->study, study)) continue;
        squares += each->squares;
        degrees += each->degrees;
        pooled.study_count++;
    }
    if (pooled.study_count > 0) pooled.sd = sqrt(squares / degrees);
    return pooled;
}
