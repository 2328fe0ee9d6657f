#include "synthesis/domain/selection/restrictions.h"

#include "domain/forms/answer_bound.h"
#include "evidenced/base/array.h"
#include "evidenced/records/list.h"
#include "evidenced/synthesis/domain/analysis/method.h"
#include "evidenced/synthesis/domain/analysis/plan.h"
#include "evidenced/synthesis/domain/wording/names.h"

#include <assert.h>
#include <stdlib.h>

enum { MOST_NAMED_CHOICES = 3 }; /* above this, naming the others may be shorter */

static bool has_range(const struct evd_analysis_restriction *restriction) {
    return restriction->from.size_bytes > 0 || restriction->to.size_bytes > 0;
}

static bool fits(const struct evd_analysis_restriction *restriction, const struct evd_moderator_question *question) {
    if (!evd_text_equal(question->id, restriction->question)) return false;
    for (size_t i = 0; i < restriction->choices.count; i++)
        if (!evd_texts_contain(question->choice_ids, restriction->choices.items[i])) return false;
    return question->is_numeric || !has_range(restriction);
}

struct evd_restrictions evd_restrictions_of(const struct evd_analysis_definition *definition,
                                            struct evd_moderators moderators) {
    const bool has_arms = evd_meta_measure_has_arms(evd_analysis_measure(definition));
    struct evd_restrictions found = {.items = definition->restrictions.items, .moderators = moderators};
    assert(definition->restrictions.count <= EVD_LIMIT_RESTRICTIONS);
    for (; found.count < definition->restrictions.count; found.count++) {
        size_t at = 0;
        while (at < moderators.count && !fits(&found.items[found.count], &moderators.items[at]))
            at++;
        if (at == moderators.count || (!has_arms && evd_moderator_is_of_arm(&moderators.items[at])))
            return (struct evd_restrictions){.are_stale = true};
        found.questions[found.count] = at;
        found.are_of_arms |= evd_moderator_is_of_arm(&moderators.items[at]);
        found.are_of_results |= moderators.items[at].is_of_result;
    }
    return found;
}

static bool is_in_range(const struct evd_analysis_restriction *restriction, struct evd_text number) {
    return has_range(restriction) && evd_range_holds(restriction->from, restriction->to, number);
}

static enum evd_eligibility eligibility_of_value(const struct evd_restrictions *restrictions, size_t item,
                                                 struct evd_text value) {
    const struct evd_analysis_restriction *restriction = &restrictions->items[item];
    const struct evd_moderator_question *question = &restrictions->moderators.items[restrictions->questions[item]];
    if (value.size_bytes == 0 && restriction->unanswered.value != 0)
        return restriction->unanswered.value == EVD_UNANSWERED_KEPT ? EVD_ELIGIBLE : EVD_INELIGIBLE;
    if (question->is_numeric ? !evd_decimal_is_valid(value) : !evd_texts_contain(question->choice_ids, value))
        return EVD_ELIGIBILITY_UNANSWERED;
    const bool is_kept =
        question->is_numeric ? is_in_range(restriction, value) : evd_texts_contain(restriction->choices, value);
    return is_kept ? EVD_ELIGIBLE : EVD_INELIGIBLE;
}

/* By the answers of an arm or a result, which may be NULL. */
static enum evd_eligibility eligibility_by(const struct evd_restrictions *restrictions, size_t item,
                                           const struct evd_trait *traits) {
    return eligibility_of_value(restrictions, item, evd_trait_at(traits, restrictions->questions[item]).value);
}

/* An estimate that names no arms may be of any treated arm, so these must agree. */
static enum evd_eligibility eligibility_of_unnamed(const struct evd_restrictions *restrictions, size_t item,
                                                   const struct evd_study_data *study) {
    enum evd_eligibility shared = eligibility_by(restrictions, item, NULL);
    for (size_t i = 0, count = 0; i < study->arm_count; i++) {
        if (study->arms[i].is_control || study->arms[i].list == EVD_UNNAMED_ARMS) continue;
        const enum evd_eligibility own = eligibility_by(restrictions, item, study->arms[i].traits);
        if (count++ > 0 && own != shared) return EVD_ELIGIBILITY_UNANSWERED;
        shared = own;
    }
    return shared;
}

enum evd_eligibility evd_eligibility_of(const struct evd_restrictions *restrictions, const struct evd_study_data *study,
                                        const struct evd_study_arm *arm) {
    enum evd_eligibility worst = restrictions->are_stale ? EVD_INELIGIBLE : EVD_ELIGIBLE;
    for (size_t i = 0; i < restrictions->count; i++) {
        const size_t at = restrictions->questions[i];
        const struct evd_moderator_question *question = &restrictions->moderators.items[at];
        if (question->is_of_result || (!question->is_of_study && arm == NULL)) continue;
        enum evd_eligibility own;
        if (question->is_of_study)
            own = eligibility_of_value(restrictions, i, evd_study_trait(&restrictions->moderators, study, at).value);
        else if (arm->list == EVD_UNNAMED_ARMS)
            own = eligibility_of_unnamed(restrictions, i, study);
        else
            own = eligibility_by(restrictions, i, arm->traits);
        if (own > worst) worst = own;
    }
    return worst;
}

enum evd_eligibility evd_eligibility_of_result(const struct evd_restrictions *restrictions,
                                               const struct evd_study_result *result) {
    enum evd_eligibility worst = EVD_ELIGIBLE;
    for (size_t i = 0; i < restrictions->count; i++) {
        if (!restrictions->moderators.items[restrictions->questions[i]].is_of_result) continue;
        const enum evd_eligibility own = eligibility_by(restrictions, i, result->traits);
        if (own > worst) worst = own;
    }
    return worst;
}

bool evd_restrictions_prefer(const struct evd_restrictions *restrictions, const struct evd_study_arm *first,
                             const struct evd_study_arm *second) {
    for (size_t i = 0; i < restrictions->count; i++) {
        const size_t at = restrictions->questions[i];
        if (!evd_moderator_is_of_arm(&restrictions->moderators.items[at]) ||
            evd_trait_at(first->traits, at).value.size_bytes == 0 ||
            evd_trait_at(second->traits, at).value.size_bytes == 0)
            continue;
        if (eligibility_by(restrictions, i, first->traits) == EVD_ELIGIBLE &&
            eligibility_by(restrictions, i, second->traits) == EVD_INELIGIBLE)
            return true;
    }
    return false;
}

/* Words. */

static struct evd_text choice_words(struct evd_texts kept, const struct evd_moderator_question *question,
                                    struct evd_arena *arena) {
    const bool names_others = kept.count > MOST_NAMED_CHOICES && 2 * kept.count > question->choices.count;
    struct evd_text words = {0};
    for (size_t i = 0; i < question->choices.count; i++)
        if (evd_texts_contain(kept, question->choice_ids.items[i]) != names_others)
            words = evd_names_join(words, names_others ? " and " : " or ", question->choices.items[i], arena);
    return names_others ? evd_names_join(EVD_TEXT("any"), " except ", words, arena) : words;
}

struct evd_text evd_restrictions_words(const struct evd_restrictions *restrictions, struct evd_arena *arena) {
    struct evd_text words = {0};
    for (size_t i = 0; i < restrictions->count; i++) {
        const struct evd_analysis_restriction *each = &restrictions->items[i];
        const struct evd_moderator_question *question = &restrictions->moderators.items[restrictions->questions[i]];
        const struct evd_text label = evd_text_from(evd_meta_name(question->label, "Answer", arena));
        const char last = label.bytes[label.size_bytes - 1];
        struct evd_text kept = has_range(each) ? evd_range_words(each->from, each->to, arena)
                                               : choice_words(each->choices, question, arena);
        kept = evd_text_from(evd_meta_name(kept, "", arena));
        if (each->unanswered.value == EVD_UNANSWERED_KEPT)
            kept = evd_names_join(kept, ", or ", EVD_TEXT("not stated"), arena);
        words = evd_names_join(words, "; ", evd_names_join(label, last == '?' || last == ':' ? " " : ": ", kept, arena),
                               arena);
    }
    return words;
}

static evd_uuid digest_of_set(struct evd_texts set, struct evd_arena *scratch) {
    if (set.count == 0) return evd_uuid_nil();
    struct evd_text *sorted = evd_arena_copy(scratch, set.items, set.count * sizeof *set.items);
    evd_texts_sort((struct evd_texts){sorted, set.count});
    evd_uuid digest = evd_uuid_nil();
    for (size_t i = 0; i < set.count; i++)
        digest = evd_uuid_derive("restrictionSet", (const struct evd_text[]){evd_uuid_part(&digest), sorted[i]}, 2);
    return digest;
}

evd_uuid evd_restrictions_digest(const struct evd_analysis_definition *definition, struct evd_arena *scratch) {
    evd_uuid digests[EVD_LIMIT_RESTRICTIONS];
    struct evd_text items[EVD_LIMIT_RESTRICTIONS];
    assert(definition->restrictions.count <= EVD_LIMIT_RESTRICTIONS);
    for (size_t i = 0; i < definition->restrictions.count; i++) {
        const struct evd_analysis_restriction *each = &definition->restrictions.items[i];
        const evd_uuid choices = digest_of_set(each->choices, scratch);
        const struct evd_text parts[] = {each->question, evd_uuid_part(&choices),
                                         evd_decimal_shortest(each->from, scratch),
                                         evd_decimal_shortest(each->to, scratch),
                                         evd_text_from(each->unanswered.value == EVD_UNANSWERED_KEPT ? "kept" : "")};
        digests[i] = evd_uuid_derive("restriction", parts, EVD_COUNT_OF(parts));
        items[i] = evd_uuid_part(&digests[i]);
    }
    return digest_of_set((struct evd_texts){items, definition->restrictions.count}, scratch);
}
