#include "evidenced/synthesis/domain/grade/certainty.h"

#include "evidenced/domain/error_codes.h"

#include <assert.h>
#include <string.h>

static const struct {
    const char *name;
    int64_t most_levels;
} domains[EVD_END_OF_grade_domain] = {
    [EVD_GRADE_RISK_OF_BIAS] = {"risk of bias", 2},
    [EVD_GRADE_INCONSISTENCY] = {"inconsistency", 2},
    [EVD_GRADE_INDIRECTNESS] = {"indirectness", 2},
    [EVD_GRADE_IMPRECISION] = {"imprecision", 3},
    [EVD_GRADE_PUBLICATION_BIAS] = {"publication bias", 2},
    [EVD_GRADE_LARGE_EFFECT] = {"a large effect", 2},
    [EVD_GRADE_DOSE_RESPONSE] = {"a dose response", 1},
    [EVD_GRADE_OPPOSING_CONFOUNDING] = {"opposing confounding", 1},
};

static const char *const level_names[] = {"", "one level", "two levels", "three levels"};

int evd_certainty_of(const struct evd_grade_judgement *judgement) {
    int64_t level = judgement->design.value == EVD_GRADE_DESIGN_NON_RANDOMISED ? EVD_CERTAINTY_LOW : EVD_CERTAINTY_HIGH;
    for (size_t i = 0; i < judgement->steps.count; i++) {
        const struct evd_grade_step *step = &judgement->steps.items[i];
        level += evd_grade_domain_raises(step->domain.value) ? step->levels : -step->levels;
    }
    if (level < EVD_CERTAINTY_VERY_LOW) return EVD_CERTAINTY_VERY_LOW;
    return level > EVD_CERTAINTY_HIGH ? EVD_CERTAINTY_HIGH : (int)level;
}

const char *evd_certainty_name(int certainty) {
    static const char *const names[] = {[EVD_CERTAINTY_VERY_LOW] = "Very low",
                                        [EVD_CERTAINTY_LOW] = "Low",
                                        [EVD_CERTAINTY_MODERATE] = "Moderate",
                                        [EVD_CERTAINTY_HIGH] = "High"};
    assert(certainty >= EVD_CERTAINTY_VERY_LOW && certainty <= EVD_CERTAINTY_HIGH);
    return names[certainty];
}

struct evd_text evd_grade_sentence(struct evd_text text, struct evd_arena *arena) {
    text = evd_text_trim(text);
    if (text.size_bytes == 0) return text;
    char last = text.bytes[text.size_bytes - 1];
    bool has_wide_stop = text.size_bytes >= 3 && memcmp(text.bytes + text.size_bytes - 3, "。", 3) == 0;
    bool is_closed = last == '.' || last == '!' || last == '?' || has_wide_stop;
    return evd_text_print(arena, EVD_TEXT_FMT "%s", EVD_TEXT_ARG(text), is_closed ? "" : ".");
}

struct evd_text evd_grade_step_note(const struct evd_grade_step *step, struct evd_arena *arena) {
    int domain = step->domain.value;
    assert(domain != 0 && step->levels >= 0 && step->levels <= 3);
    const struct evd_text reason = evd_grade_sentence(step->reason, arena);
    const char *way = evd_grade_domain_raises(domain) ? "up" : "down";
    if (step->levels == 0)
        return evd_text_print(arena, "Not rated %s for %s: " EVD_TEXT_FMT, way, domains[domain].name,
                              EVD_TEXT_ARG(reason));
    return evd_text_print(arena, "Rated %s %s for %s: " EVD_TEXT_FMT, way, level_names[step->levels],
                          domains[domain].name, EVD_TEXT_ARG(reason));
}

static void note(struct evd_errors *errors, struct evd_text pointer, struct evd_text message) {
    evd_errors_add(errors, pointer, evd_error_code_name(EVD_ERROR_INVALID_RATING), message);
}

/* ROBINS-I starts high, so its critical risk of bias must be able to reach very low. */
static int64_t most_levels_of(int design, int domain) {
    return design == EVD_GRADE_DESIGN_ROBINS_I && domain == EVD_GRADE_RISK_OF_BIAS ? 3 : domains[domain].most_levels;
}

static void check_step(const struct evd_grade_judgement *judgement, size_t at, struct evd_errors *errors) {
    struct evd_arena *arena = errors->arena;
    const struct evd_grade_step *step = &judgement->steps.items[at];
    const char *name = domains[step->domain.value].name;
    int64_t most_levels = most_levels_of(judgement->design.value, step->domain.value);
    const struct evd_text levels = evd_text_print(arena, "/judgement/steps/%zu/levels", at);
    if (step->levels == 0) return;
    if (step->levels > most_levels)
        note(errors, levels, evd_text_print(arena, "A step for %s is at most %s.", name, level_names[most_levels]));
    if (evd_grade_domain_raises(step->domain.value) && judgement->design.value == EVD_GRADE_DESIGN_RANDOMISED)
        note(errors, levels, EVD_TEXT("Evidence from randomised trials is not rated up."));
    if (evd_text_trim(step->reason).size_bytes == 0)
        note(errors, evd_text_print(arena, "/judgement/steps/%zu/reason", at),
             evd_text_print(arena, "Give your reason for the step for %s.", name));
}

void evd_grade_judgement_check(const struct evd_grade_judgement *judgement, struct evd_errors *errors) {
    size_t counts[EVD_END_OF_grade_domain] = {0};
    for (size_t i = 0; i < judgement->steps.count; i++) {
        assert(judgement->steps.items[i].domain.value != 0);
        counts[judgement->steps.items[i].domain.value]++;
        check_step(judgement, i, errors);
    }
    for (int domain = EVD_GRADE_RISK_OF_BIAS; domain < EVD_END_OF_grade_domain; domain++)
        if (counts[domain] > 1 || (counts[domain] == 0 && !evd_grade_domain_raises(domain)))
            note(errors, EVD_TEXT("/judgement/steps"),
                 evd_text_print(errors->arena, "Judge %s exactly once.", domains[domain].name));
}

int evd_grade_state_of(const struct evd_grade_rating *rating, const struct evd_grade_result *result) {
    if (rating == NULL) return EVD_GRADE_STATE_UNRATED;
    return result != NULL && evd_uuid_equal(rating->result->id, result->id) ? EVD_GRADE_STATE_CURRENT
                                                                            : EVD_GRADE_STATE_OUTDATED;
}
