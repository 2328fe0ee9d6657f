#include "evidenced/domain/forms/form_level.h"

#include "evidenced/records/level.h"

static int option_level(const struct evd_question *question, const struct evd_question_option *option) {
    if (question->measures.value == EVD_MEASURE_ESTIMATE_TYPE && evd_text_equal(option->id, EVD_TEXT("ratioOfMeans")))
        return EVD_LEVEL_MEANINGS;
    const bool is_observational = evd_text_equal(option->id, EVD_TEXT("cohort")) ||
                                  evd_text_equal(option->id, EVD_TEXT("caseControl")) ||
                                  evd_text_equal(option->id, EVD_TEXT("crossSectional"));
    return question->measures.value == EVD_MEASURE_DESIGN && is_observational ? EVD_LEVEL_MEANINGS : EVD_RECORDS_FLOOR;
}

static bool describes_tool(const struct evd_question *question) {
    for (size_t i = 0; i < question->options.count; i++)
        if (question->options.items[i].rating != NULL) return true;
    return question->tool != NULL || question->tool_id.bytes != NULL;
}

static void forget_tool(struct evd_question *question) {
    question->tool = NULL;
    question->tool_id = (struct evd_text){0};
    size_t kept = 0;
    for (size_t i = 0; i < question->options.count; i++) {
        struct evd_question_option option = question->options.items[i];
        /* Only its rating says what such an option means. */
        if (option.rating != NULL && option.rating->judgement.value == EVD_JUDGEMENT_NOT_APPLICABLE) continue;
        option.rating = NULL;
        question->options.items[kept++] = option;
    }
    question->options.count = kept;
}

static bool states_edition(const struct evd_question *question) {
    return question->item_code.bytes != NULL || (question->tool != NULL && question->tool->edition.bytes != NULL);
}

static void forget_edition(struct evd_question *question) {
    question->item_code = (struct evd_text){0};
    if (question->tool != NULL) question->tool->edition = (struct evd_text){0};
}

static bool states_event_or_rank(const struct evd_question *question) {
    for (size_t i = 0; i < question->options.count; i++) {
        const struct evd_listed_outcome *outcome = question->options.items[i].outcome;
        if (outcome != NULL && (outcome->event != NULL || outcome->rank.value != 0)) return true;
    }
    return false;
}

bool evd_question_takes_fractional_size(const struct evd_question *question) {
    return question->measures.value == EVD_MEASURE_PARTICIPANTS && question->kind.value == EVD_QUESTION_DECIMAL;
}

static int question_level(const struct evd_question *question) {
    if (question->measures.value == EVD_MEASURE_EFFECT || question->measures.value == EVD_MEASURE_EXPERIMENT)
        return EVD_LEVEL_NUMBERED_EFFECTS;
    if (question->guide != NULL) return EVD_LEVEL_READING_GUIDES;
    if (evd_question_takes_fractional_size(question)) return EVD_LEVEL_FRACTIONAL_SIZES;
    if (states_edition(question)) return EVD_LEVEL_EDITIONS;
    if (describes_tool(question)) return EVD_LEVEL_APPRAISAL;
    int level = question->measures.value == EVD_MEASURE_ADJUSTED_FOR ? EVD_LEVEL_MEANINGS : EVD_RECORDS_FLOOR;
    if (question->measures.value == EVD_MEASURE_P_VALUE || question->measures.value == EVD_MEASURE_T_VALUE)
        level = EVD_LEVEL_CONVERSIONS;
    for (size_t i = 0; i < question->options.count; i++) {
        const int each = option_level(question, &question->options.items[i]);
        if (each > level) level = each;
    }
    return level;
}

int evd_questions_level(const struct evd_question *questions, size_t count) {
    int level = EVD_RECORDS_FLOOR;
    for (size_t i = 0; i < count; i++) {
        const int each = question_level(&questions[i]);
        if (each > level) level = each;
        if (states_event_or_rank(&questions[i]) && level < EVD_LEVEL_MEANINGS) level = EVD_LEVEL_MEANINGS;
    }
    return level;
}

static void keep_options(struct evd_question *question, int level) {
    size_t kept = 0;
    for (size_t i = 0; i < question->options.count; i++)
        if (option_level(question, &question->options.items[i]) <= level)
            question->options.items[kept++] = question->options.items[i];
    question->options.count = kept;
}

size_t evd_questions_keep_usable(struct evd_question *questions, size_t count, int level) {
    size_t kept = 0;
    for (size_t i = 0; i < count; i++) {
        if (level < EVD_LEVEL_EDITIONS) forget_edition(&questions[i]);
        if (level < EVD_LEVEL_APPRAISAL) forget_tool(&questions[i]);
        if (question_level(&questions[i]) > level) {
            keep_options(&questions[i], level);
            if (questions[i].options.count < 2) continue;
        }
        questions[kept++] = questions[i];
    }
    return kept;
}
