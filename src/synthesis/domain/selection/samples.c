#include "synthesis/domain/selection/samples.h"

#include <assert.h>

/* One study's rows. */
struct linking {
    const struct evd_candidates *candidates;
    struct evd_meta_row *rows;
    size_t count;
    struct evd_uuid_map declared; /* the pairs of subgroups that share nobody */
    const struct evd_analysis_rules *rules;
};

static const struct evd_candidate *candidate_at(const struct linking *linking, size_t at) {
    assert(linking->candidates[at].count == 1);
    return linking->candidates[at].items[0];
}

/* The same in either order. */
static evd_uuid pair_of(const struct evd_candidate *a, const struct evd_candidate *b) {
    return evd_assignment_key(a->first->subgroup.term.key, b->first->subgroup.term);
}

/* Two rows for one effect are pooled only if their subgroups share nobody. That holds for their other rows too. */
static void find_declared(struct linking *linking) {
    evd_uuid_map_init(&linking->declared, linking->rules->arena, linking->count);
    for (size_t i = 0; i < linking->count; i++)
        for (size_t j = 0; j < i; j++) {
            const struct evd_candidate *a = candidate_at(linking, i), *b = candidate_at(linking, j);
            if (evd_names_are_disjoint(a->first->subgroup, b->first->subgroup) && evd_candidates_compete(a, b))
                evd_uuid_map_put(&linking->declared, pair_of(a, b), linking);
        }
}

static bool share_participants(const struct linking *linking, size_t first, size_t second) {
    const struct evd_candidate *a = candidate_at(linking, first), *b = candidate_at(linking, second);
    return evd_candidates_overlap(a, b) && !evd_candidates_differ_in_sex(a, b) &&
           evd_uuid_map_get(&linking->declared, pair_of(a, b)) == NULL;
}

/* Numbers them from 1. Each spreads from its first row to all that it can reach. */
static void find_samples(const struct linking *linking) {
    size_t *reached = EVD_NEW_ARRAY(linking->rules->arena, size_t, linking->count), count = 0, sample = 0;
    for (size_t first = 0; first < linking->count; first++) {
        if (linking->rows[first].sample != 0) continue;
        linking->rows[first].sample = ++sample;
        reached[count++] = first;
        for (size_t at = count - 1; at < count; at++)
            for (size_t i = first + 1; i < linking->count; i++) {
                if (linking->rows[i].sample != 0 || !share_participants(linking, reached[at], i)) continue;
                linking->rows[i].sample = sample;
                reached[count++] = i;
            }
    }
}

static struct evd_meta_group group_of(const struct linking *linking, const struct evd_candidate *own,
                                      const struct evd_candidate_member *member) {
    const struct evd_study_result *result = member->result;
    const bool is_whole =
        result->type == EVD_RESULT_ESTIMATE || (result->arm == NULL && linking->rules->measure->has_comparator);
    struct evd_meta_group group = {.side =
                                       member->side == EVD_SIDE_INTERVENTION ? EVD_META_TREATED : EVD_META_CONTROLS};
    if (is_whole) group.side = EVD_META_BOTH_SIDES;
    if (!is_whole && result->arm != NULL) {
        group.list = result->arm->list;
        group.arm = (size_t)(result->arm - own->of_study->arms);
    }
    /* Each dose's rows hold the control again, perhaps in other subgroups, so those of two doses must not be added. */
    while (!evd_candidates_share_occasion(own, candidate_at(linking, group.occasion)) ||
           own->dose != candidate_at(linking, group.occasion)->dose)
        group.occasion++;
    while (!evd_terms_equal(own->first->subgroup.term, candidate_at(linking, group.subgroup)->first->subgroup.term))
        group.subgroup++;
    if (result->participants > 0 && !result->is_asked_in_arm)
        group.size = result->participants / (!is_whole && result->design_effect > 1 ? result->design_effect : 1);
    return group;
}

static void add_groups(const struct linking *linking, size_t at) {
    const struct evd_candidate *own = candidate_at(linking, at);
    struct evd_meta_row *row = &linking->rows[at];
    size_t count = 0;
    for (const struct evd_candidate_member *each = own->members; each != NULL; each = each->next)
        count++;
    struct evd_meta_group *groups = EVD_NEW_ARRAY(linking->rules->arena, struct evd_meta_group, count);
    for (const struct evd_candidate_member *each = own->members; each != NULL; each = each->next)
        groups[row->group_count++] = group_of(linking, own, each);
    row->groups = groups;
}

void evd_correlated_rows_link(struct evd_analysis_rows *rows, size_t first) {
    struct linking linking = {.candidates = rows->candidates + first,
                              .rows = rows->items + first,
                              .count = rows->count - first,
                              .rules = rows->rules};
    assert(linking.count > 0 && linking.count <= EVD_META_MOST_CORRELATED_ROWS);
    find_declared(&linking);
    find_samples(&linking);
    for (size_t i = 0; i < linking.count; i++) {
        add_groups(&linking, i);
        rows->views[first + i].sample = (int64_t)linking.rows[i].sample;
    }
}

/* Names. */

enum aspect { SUBGROUP, DOSE, CONTROL, OUTCOME, TIME, UNIT, ASPECTS };

static struct evd_term term_of(const struct evd_candidate *candidate, enum aspect aspect) {
    const struct evd_term none = {0};
    const struct evd_term terms[ASPECTS] = {[SUBGROUP] = candidate->first->subgroup.term,
                                            [DOSE] = candidate->dose == NULL ? none : candidate->dose->name,
                                            [CONTROL] = candidate->stratum == NULL ? none : candidate->stratum->name,
                                            [OUTCOME] = candidate->first->outcome,
                                            [TIME] = candidate->time.term,
                                            [UNIT] = candidate->first->unit};
    return terms[aspect];
}

/* A control is compared only among the rows of one dose, and a unit among those of one outcome, which may imply it. */
static evd_uuid peer_key_of(const struct evd_candidate *candidate, enum aspect aspect) {
    if (aspect == CONTROL) return term_of(candidate, DOSE).key;
    return aspect == UNIT ? term_of(candidate, OUTCOME).key : evd_uuid_nil();
}

struct peer_terms {
    struct evd_term first;
    bool has_others;
};

struct evd_row_terms {
    struct evd_uuid_map peers[ASPECTS]; /* struct peer_terms by peer_key_of */
};

static struct evd_row_terms *row_terms_new(size_t row_count, struct evd_arena *arena) {
    struct evd_row_terms *terms = EVD_NEW(arena, struct evd_row_terms);
    for (enum aspect aspect = 0; aspect < ASPECTS; aspect++)
        evd_uuid_map_init(&terms->peers[aspect], arena, aspect == CONTROL || aspect == UNIT ? row_count + 1 : 1);
    return terms;
}

static void add_terms(struct evd_row_terms *terms, struct evd_candidates rows, struct evd_arena *arena) {
    for (size_t i = 0; i < rows.count; i++)
        for (enum aspect aspect = 0; aspect < ASPECTS; aspect++) {
            const struct peer_terms own = {.first = term_of(rows.items[i], aspect)};
            const evd_uuid key = peer_key_of(rows.items[i], aspect);
            struct peer_terms *peers = evd_uuid_map_get(&terms->peers[aspect], key);
            if (peers == NULL)
                evd_uuid_map_put(&terms->peers[aspect], key, evd_arena_copy(arena, &own, sizeof own));
            else
                peers->has_others |= !evd_terms_equal(peers->first, own.first);
        }
}

const struct evd_row_terms *evd_row_terms_of_subgroup(struct evd_candidates rows, struct evd_arena *arena) {
    struct evd_row_terms *terms = row_terms_new(rows.count, arena);
    add_terms(terms, rows, arena);
    return terms;
}

const struct evd_row_terms *evd_row_terms_of_study(const struct evd_study_parts *parts, struct evd_arena *arena) {
    size_t row_count = 0;
    for (size_t i = 0; i < parts->count; i++)
        row_count += parts->items[i].selected.count;
    struct evd_row_terms *terms = row_terms_new(row_count, arena);
    for (size_t i = 0; i < parts->count; i++)
        add_terms(terms, parts->items[i].selected, arena);
    return terms;
}

static bool differs_among(const struct evd_candidate *own, const struct evd_row_terms *others, enum aspect aspect) {
    const struct peer_terms *peers = evd_uuid_map_get(&others->peers[aspect], peer_key_of(own, aspect));
    return peers != NULL && (peers->has_others || !evd_terms_equal(peers->first, term_of(own, aspect)));
}

static bool is_in_heading(enum aspect aspect, const struct evd_analysis_definition *definition) {
    const int within = definition->subgroups_within.value;
    return (aspect == SUBGROUP && within == EVD_WITHIN_PARTICIPANTS) || (aspect == TIME && within == EVD_WITHIN_TIME) ||
           (aspect == OUTCOME && within == EVD_WITHIN_OUTCOME) || (aspect == UNIT && within == EVD_WITHIN_SCALE);
}

struct evd_text evd_correlated_row_name(const struct evd_candidate *candidate, const struct evd_row_terms *of_subgroup,
                                        const struct evd_row_terms *of_study, struct evd_text participants,
                                        const struct evd_analysis_rules *rules, bool *ret_has_time) {
    struct evd_text name = participants;
    *ret_has_time = false;
    for (enum aspect aspect = 0; aspect < ASPECTS; aspect++) {
        const bool differs = differs_among(candidate, of_subgroup, aspect) ||
                             (!is_in_heading(aspect, rules->definition) && differs_among(candidate, of_study, aspect));
        if (!differs) continue;
        *ret_has_time |= aspect == TIME;
        if (aspect == SUBGROUP) name = EVD_TEXT(""); /* it holds the participants */
        name = evd_names_join(name, aspect == CONTROL ? " v " : ", ", term_of(candidate, aspect).name, rules->arena);
    }
    return name;
}
