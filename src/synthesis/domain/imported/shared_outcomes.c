#include "evidenced/synthesis/domain/imported/shared_outcomes.h"

#include "evidenced/base/array.h"
#include "evidenced/records/list.h"
#include "evidenced/synthesis/domain/analysis/plan.h"

#include <assert.h>

/* One study's results in one analysis. */
struct span {
    size_t study;
    struct evd_imported_result *results;
    size_t count;
    evd_uuid judgements; /* a digest of those of this outcome */
    struct span *next;   /* of a later study */
};

struct member {
    struct evd_imported_analysis *analysis;
    struct evd_imported_outcome *outcome;
    evd_uuid title, arms[2];
    struct span *spans;
    struct member *first; /* of those that share its outcome; NULL: its outcome stays apart */
};

struct sharing {
    struct evd_imported_review *review;
    struct member *members;
    evd_uuid **interventions; /* by study and arm */
    struct evd_arena *arena;
};

static evd_uuid judgements_of(const struct evd_imported_study *study, size_t outcome) {
    evd_uuid digest = evd_uuid_nil();
    for (size_t i = 0; i < study->judgement_count; i++) {
        const struct evd_imported_judgement *each = &study->judgements[i];
        if (each->outcome != outcome) continue;
        const struct evd_text parts[] = {
            evd_uuid_part(&digest), {(const char *)&each->domain, sizeof each->domain}, each->judgement, each->support};
        digest = evd_uuid_derive("judgements", parts, EVD_COUNT_OF(parts));
    }
    return digest;
}

static void index_study(const struct sharing *sharing, size_t at, struct member *const *by_outcome) {
    const struct evd_imported_study *study = &sharing->review->studies[at];
    sharing->interventions[at] = EVD_NEW_ARRAY(sharing->arena, evd_uuid, study->arm_count);
    for (size_t i = 0; i < study->arm_count; i++) {
        const struct evd_imported_arm *arm = &study->arms[i];
        sharing->interventions[at][i] =
            evd_term_of(arm->intervention.size_bytes > 0 ? arm->intervention : arm->name, sharing->arena).key;
    }
    for (size_t i = 0; i < study->result_count; i++) {
        struct member *member = by_outcome[study->results[i].outcome];
        if (member == NULL) continue;
        if (member->spans == NULL || member->spans->study != at) {
            const struct span span = {.study = at,
                                      .results = &study->results[i],
                                      .judgements = judgements_of(study, study->results[i].outcome),
                                      .next = member->spans};
            member->spans = evd_arena_copy(sharing->arena, &span, sizeof span);
        }
        assert(member->spans->results + member->spans->count == &study->results[i]);
        member->spans->count++;
    }
}

static struct sharing sharing_of(struct evd_imported_review *review, struct evd_arena *arena) {
    const struct sharing sharing = {.review = review,
                                    .members = EVD_NEW_ARRAY(arena, struct member, review->analysis_count),
                                    .interventions = EVD_NEW_ARRAY(arena, evd_uuid *, review->study_count),
                                    .arena = arena};
    struct member **by_outcome = EVD_NEW_ARRAY(arena, struct member *, review->outcome_count);
    for (size_t i = 0; i < review->analysis_count; i++) {
        struct evd_imported_analysis *analysis = &review->analyses[i];
        sharing.members[i] = (struct member){
            .analysis = analysis,
            .outcome = &review->outcomes[analysis->outcome],
            .title = evd_term_of(analysis->outcome_title, arena).key,
            .arms = {evd_term_of(analysis->intervention, arena).key, evd_term_of(analysis->comparator, arena).key}};
        by_outcome[analysis->outcome] = &sharing.members[i];
    }
    for (size_t at = review->study_count; at-- > 0;)
        index_study(&sharing, at, by_outcome);
    return sharing;
}

/* Comparing two analyses. */

static bool compares(const struct member *member, evd_uuid intervention) {
    return evd_uuid_equal(member->arms[0], intervention) || evd_uuid_equal(member->arms[1], intervention);
}

/* Would the other analysis read this result of the study, if they had one outcome? */
static bool is_read_by(const struct sharing *sharing, const struct member *other, size_t study,
                       const struct evd_imported_result *result) {
    const evd_uuid *arms = sharing->interventions[study];
    assert(result->arm != EVD_IMPORTED_NONE);
    return compares(other, arms[result->arm]) &&
           (result->comparator == EVD_IMPORTED_NONE || compares(other, arms[result->comparator]));
}

static bool are_same_results(const struct evd_imported_result *a, const struct evd_imported_result *b) {
    for (size_t i = 0; i < EVD_IMPORTED_NUMBERS; i++)
        if (!evd_text_equal(a->numbers[i], b->numbers[i])) return false;
    return a->arm == b->arm && a->comparator == b->comparator && evd_text_equal(a->subgroup, b->subgroup) &&
           evd_text_equal(a->note, b->note);
}

static bool are_opposed(const struct member *a, const struct member *b) {
    return a->outcome->better != 0 && b->outcome->better != 0 && a->outcome->better != b->outcome->better;
}

static bool agree_on_study(const struct sharing *sharing, const struct member *a, const struct span *of_a,
                           const struct member *b, const struct span *of_b) {
    if (are_opposed(a, b) || !evd_uuid_equal(of_a->judgements, of_b->judgements)) return false;
    for (size_t i = 0, j = 0;; i++, j++) {
        while (i < of_a->count && !is_read_by(sharing, b, of_a->study, &of_a->results[i]))
            i++;
        while (j < of_b->count && !is_read_by(sharing, a, of_b->study, &of_b->results[j]))
            j++;
        if (i == of_a->count || j == of_b->count) return i == of_a->count && j == of_b->count;
        if (!are_same_results(&of_a->results[i], &of_b->results[j])) return false;
    }
}

static bool agree(const struct sharing *sharing, const struct member *a, const struct member *b) {
    const bool has_same_arms = compares(a, b->arms[0]) && compares(a, b->arms[1]);
    const struct span *of_a = a->spans, *of_b = b->spans;
    if (a->outcome->format != b->outcome->format || a->outcome->estimate_type != b->outcome->estimate_type ||
        a->outcome->is_ratio_of_means != b->outcome->is_ratio_of_means ||
        !evd_text_equal(a->outcome->unit, b->outcome->unit))
        return false;
    while (of_a != NULL && of_b != NULL) {
        const size_t study = of_a->study < of_b->study ? of_a->study : of_b->study;
        if (of_a->study == of_b->study ? !agree_on_study(sharing, a, of_a, b, of_b) : has_same_arms) return false;
        if (of_a->study == study) of_a = of_a->next;
        if (of_b->study == study) of_b = of_b->next;
    }
    return !has_same_arms || of_a == of_b;
}

/* An analysis without a direction takes that of the others, so they must have only one. */
static bool may_join(const struct sharing *sharing, const struct member *first, const struct member *added) {
    bool has[EVD_END_OF_benefit_direction] = {false};
    has[added->outcome->better] = true;
    for (const struct member *each = first; each < added; each++) {
        if (each->first != first) continue;
        if (!agree(sharing, each, added)) return false;
        has[each->outcome->better] = true;
    }
    return !(has[0] && has[EVD_BENEFIT_LOWER] && has[EVD_BENEFIT_HIGHER]);
}

static void place(const struct sharing *sharing, struct member *member) {
    struct member *first = sharing->members;
    while (!evd_uuid_equal(first->title, member->title))
        first++;
    if (first == member || may_join(sharing, first, member)) member->first = first;
}

/* Joining. */

static bool has_both_arms(const struct sharing *sharing, const struct member *member, size_t study) {
    bool has[2] = {false, false};
    for (size_t i = 0; i < sharing->review->studies[study].arm_count; i++)
        for (size_t side = 0; side < 2; side++)
            has[side] |= evd_uuid_equal(sharing->interventions[study][i], member->arms[side]);
    return has[0] && has[1];
}

/* Removes the rows that the earlier analysis has already. */
static void remove_repeats(const struct sharing *sharing, const struct member *earlier, const struct member *member) {
    const struct span *other = earlier->spans;
    for (const struct span *span = member->spans; span != NULL; span = span->next) {
        while (other != NULL && other->study < span->study)
            other = other->next;
        for (size_t i = 0; other != NULL && other->study == span->study && i < span->count; i++)
            if (is_read_by(sharing, earlier, span->study, &span->results[i]))
                span->results[i].outcome = EVD_IMPORTED_NONE;
    }
}

static void join(const struct sharing *sharing, const struct member *member, bool *is_seen) {
    const struct member *end = sharing->members + sharing->review->analysis_count;
    struct evd_imported_analysis *analysis = member->analysis;
    memset(is_seen, 0, sharing->review->study_count * sizeof *is_seen);
    for (const struct span *span = member->spans; span != NULL; span = span->next)
        is_seen[span->study] = true;
    member->outcome->name = member->first->outcome->name;
    for (const struct member *other = member->first; other < end; other++) {
        if (other == member || other->first != member->first) continue;
        if (other < member) remove_repeats(sharing, other, member);
        if (member->outcome->better == 0) member->outcome->better = other->outcome->better;
        for (const struct span *span = other->spans; span != NULL; span = span->next) {
            if (!is_seen[span->study] && has_both_arms(sharing, member, span->study))
                *EVD_ARRAY_APPEND(sharing->arena, analysis->left_out, analysis->left_out_count) = span->study;
            is_seen[span->study] = true;
        }
    }
}

static void compact(struct evd_imported_study *study) {
    size_t kept = 0;
    for (size_t i = 0; i < study->result_count; i++)
        if (study->results[i].outcome != EVD_IMPORTED_NONE) study->results[kept++] = study->results[i];
    study->result_count = kept;
}

void evd_imported_outcomes_share(struct evd_imported_review *review, struct evd_arena *arena) {
    const struct sharing sharing = sharing_of(review, arena);
    bool *is_seen = EVD_NEW_ARRAY(arena, bool, review->study_count + 1);
    for (size_t i = 0; i < review->analysis_count; i++)
        place(&sharing, &sharing.members[i]);
    for (size_t i = 0; i < review->analysis_count; i++)
        if (sharing.members[i].first != NULL) join(&sharing, &sharing.members[i], is_seen);
    for (size_t i = 0; i < review->study_count; i++)
        compact(&review->studies[i]);
}
