#include "evidenced/domain/results/measure.h"

#include "domain/forms/definition_private.h"
#include "domain/forms/finding.h"
#include "evidenced/base/arena.h"
#include "evidenced/base/ascii.h"

#include <assert.h>

const char *evd_judgement_name(enum evd_judgement judgement) {
    static const char *const names[EVD_JUDGEMENTS] = {"",     "Low",     "Some concerns", "Unclear",       "Moderate",
                                                      "High", "Serious", "Critical",      "No information"};
    assert((size_t)judgement < EVD_JUDGEMENTS);
    return names[judgement];
}

enum { LETTERS_BYTES = 32 };

/* Lower case, without separators. Cut off where it is longer than any judgement. */
static struct evd_text letters_of(struct evd_text text, char letters[LETTERS_BYTES]) {
    size_t count = 0;
    for (size_t i = 0; i < text.size_bytes && count < LETTERS_BYTES; i++) {
        char c = text.bytes[i];
        if (c != ' ' && c != '-' && c != '_') letters[count++] = evd_ascii_lower(c);
    }
    return (struct evd_text){letters, count};
}

static enum evd_judgement judgement_named(struct evd_text text) {
    char given_bytes[LETTERS_BYTES], name_bytes[LETTERS_BYTES];
    struct evd_text given = letters_of(text, given_bytes);
    for (enum evd_judgement judgement = EVD_JUDGEMENT_LOW; (size_t)judgement < EVD_JUDGEMENTS; judgement++) {
        struct evd_text name = letters_of(evd_text_from(evd_judgement_name(judgement)), name_bytes);
        if (given.size_bytes < name.size_bytes || memcmp(given.bytes, name.bytes, name.size_bytes) != 0) continue;
        struct evd_text rest = {given.bytes + name.size_bytes, given.size_bytes - name.size_bytes};
        if (rest.size_bytes == 0 || evd_text_equal(rest, EVD_TEXT("risk")) ||
            evd_text_equal(rest, EVD_TEXT("riskofbias")))
            return judgement;
    }
    return EVD_JUDGEMENT_NONE;
}

enum evd_judgement evd_judgement_of(const struct evd_question_option *option) {
    enum evd_judgement by_label = judgement_named(option->label);
    return by_label != EVD_JUDGEMENT_NONE ? by_label : judgement_named(option->id);
}

static bool kind_fits(const struct evd_question *question) {
    enum evd_question_kind kind = (enum evd_question_kind)question->kind.value;
    bool is_number = kind == EVD_QUESTION_INTEGER || kind == EVD_QUESTION_DECIMAL;
    bool is_element = evd_question_makes_elements(question) || kind == EVD_QUESTION_REFERENCE;
    bool is_name = is_element || kind == EVD_QUESTION_CHOICE || kind == EVD_QUESTION_TEXT;
    switch (evd_question_measure(question)) {
    case EVD_NONE_OF_measure:
    case EVD_END_OF_measure: return true;
    case EVD_MEASURE_ARM: return is_element;
    case EVD_MEASURE_CONTROL: return kind == EVD_QUESTION_BOOLEAN || kind == EVD_QUESTION_REFERENCE;
    case EVD_MEASURE_OUTCOME: return is_name;
    case EVD_MEASURE_TIME: return is_name || is_number;
    case EVD_MEASURE_PARTICIPANTS:
    case EVD_MEASURE_EVENTS: return kind == EVD_QUESTION_INTEGER;
    case EVD_MEASURE_MEAN: return is_number;
    case EVD_MEASURE_SD:
    case EVD_MEASURE_SE: return is_number || kind == EVD_QUESTION_SERIES;
    case EVD_MEASURE_BIAS_DOMAIN:
    case EVD_MEASURE_BIAS_OVERALL: return kind == EVD_QUESTION_CHOICE;
    }
    return false;
}

/* The measures of the questions that are asked together, a bit each. */
struct frame_measures {
    uint32_t all;
    uint32_t unconditional; /* of the questions checked so far */
    bool refers_to_arm;
};

struct check {
    const struct evd_question_index *index;
    const struct evd_question_frames *frames;
    struct frame_measures *by_frame; /* by its innermost question; the last is the study's own */
    uint32_t first_judgement;
};

static struct frame_measures *frame_of(const struct check *check, uint32_t at) {
    uint32_t within = check->frames->within[at];
    return &check->by_frame[within == EVD_NOT_THERE ? check->index->count : within];
}

static bool lists_arms(const struct check *check, uint32_t at) {
    return at != EVD_NOT_THERE && check->index->questions[at].measures.value == EVD_MEASURE_ARM &&
           evd_question_makes_elements(&check->index->questions[at]);
}

static bool is_in_arm(const struct check *check, uint32_t at) {
    for (; check->frames->within[at] != EVD_NOT_THERE; at = check->frames->within[at])
        if (frame_of(check, at)->refers_to_arm || lists_arms(check, check->frames->within[at])) return true;
    return false;
}

/* Would an answer be ambiguous if it were asked twice in a frame? */
static bool is_single(const struct evd_question *question) {
    enum evd_measure measure = evd_question_measure(question);
    if (question->kind.value == EVD_QUESTION_SERIES || evd_question_makes_elements(question)) return false;
    return measure != EVD_MEASURE_OUTCOME && measure != EVD_MEASURE_TIME && measure != EVD_MEASURE_EVENTS &&
           measure != EVD_MEASURE_BIAS_DOMAIN;
}

/* EVD_ERROR_CODE_COUNT when nothing is wrong. */
static enum evd_error_code error_of(const struct check *check, uint32_t at) {
    const struct evd_question *question = &check->index->questions[at];
    enum evd_measure measure = evd_question_measure(question);
    struct frame_measures *frame = frame_of(check, at);
    bool is_spread = measure == EVD_MEASURE_SD || measure == EVD_MEASURE_SE;
    bool is_number = is_spread || measure == EVD_MEASURE_PARTICIPANTS || measure == EVD_MEASURE_EVENTS ||
                     measure == EVD_MEASURE_MEAN;
    bool refers_to_arm = question->kind.value == EVD_QUESTION_REFERENCE &&
                         (measure == EVD_MEASURE_ARM || measure == EVD_MEASURE_CONTROL);
    if (!kind_fits(question)) return EVD_ERROR_MEASURE_NOT_ALLOWED;
    if (refers_to_arm && !lists_arms(check, evd_question_index_find(check->index, question->target)))
        return EVD_ERROR_MEASURE_TARGET_NOT_ARM;
    if (is_number && !is_in_arm(check, at)) return EVD_ERROR_MEASURE_OUTSIDE_ARM;
    if (measure == EVD_MEASURE_CONTROL && !lists_arms(check, check->frames->within[at]))
        return EVD_ERROR_MEASURE_OUTSIDE_ARM;
    if (is_spread && question->kind.value != EVD_QUESTION_SERIES && (frame->all & 1U << EVD_MEASURE_MEAN) == 0)
        return EVD_ERROR_MEASURE_WITHOUT_MEAN;
    if (evd_question_judges_bias(question) && frame != frame_of(check, check->first_judgement))
        return EVD_ERROR_BIAS_APART;
    /* Questions with conditions may exclude one another. The export checks that only one is answered. */
    bool is_conditional = question->parent != NULL && question->parent->any_of.count > 0;
    if (!is_single(question) || (is_conditional && measure != EVD_MEASURE_BIAS_OVERALL)) return EVD_ERROR_CODE_COUNT;
    /* An arm may both say whether it is a control and name its own. */
    uint32_t bit = 1U << (measure == EVD_MEASURE_CONTROL && refers_to_arm ? EVD_END_OF_measure : measure);
    if ((frame->unconditional & bit) != 0) return EVD_ERROR_MEASURE_REPEATED;
    frame->unconditional |= bit;
    return EVD_ERROR_CODE_COUNT;
}

static void check_question(const struct check *check, uint32_t at, struct evd_errors *errors) {
    const struct evd_question *question = &check->index->questions[at];
    struct evd_finding finding = {.code = error_of(check, at),
                                  .question = question->id,
                                  .rule = "measures",
                                  .found = evd_name_text(&evd_names_measure, question->measures)};
    if (finding.code != EVD_ERROR_CODE_COUNT) {
        evd_finding_note(&finding, evd_text_print(errors->arena, "/questions/%u/measures", (unsigned)at), errors);
        return;
    }
    finding.code = EVD_ERROR_UNKNOWN_JUDGEMENT;
    for (size_t i = 0; evd_question_judges_bias(question) && i < question->options.count; i++) {
        if (evd_judgement_of(&question->options.items[i]) != EVD_JUDGEMENT_NONE) continue;
        finding.found = question->options.items[i].label;
        evd_finding_note(&finding, evd_text_print(errors->arena, "/questions/%u/options/%zu/label", (unsigned)at, i),
                         errors);
    }
}

void evd_measures_check(const struct evd_question_index *index, const struct evd_question_frames *frames,
                        struct evd_errors *errors) {
    struct check check = {.index = index, .frames = frames, .first_judgement = EVD_NOT_THERE};
    check.by_frame = EVD_NEW_ARRAY(errors->arena, struct frame_measures, (size_t)index->count + 1);
    for (uint32_t at = 0; at < index->count; at++) {
        const struct evd_question *question = &index->questions[at];
        if (frames->reach[at] != EVD_REACHED) continue;
        frame_of(&check, at)->all |= 1U << evd_question_measure(question);
        frame_of(&check, at)->refers_to_arm |=
            question->measures.value == EVD_MEASURE_ARM && question->kind.value == EVD_QUESTION_REFERENCE;
        if (evd_question_judges_bias(question) && check.first_judgement == EVD_NOT_THERE) check.first_judgement = at;
    }
    for (uint32_t at = 0; at < index->count; at++)
        if (index->questions[at].measures.value != EVD_NONE_OF_measure && frames->reach[at] == EVD_REACHED)
            check_question(&check, at, errors);
}
