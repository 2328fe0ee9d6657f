#include "evidenced/domain/forms/measure.h"

#include "domain/forms/definition_private.h"
#include "domain/forms/finding.h"
#include "evidenced/base/arena.h"
#include "evidenced/base/ascii.h"

#include <assert.h>

const char *evd_judgement_name(enum evd_judgement judgement) {
    static const char *const names[EVD_JUDGEMENTS] = {
        "",     "Low",     "Some concerns", "Unclear",        "Moderate",
        "High", "Serious", "Critical",      "No information", "Not applicable"};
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
    const bool is_very_high = evd_text_starts_with(given, EVD_TEXT("veryhigh")); /* ROBINS-E's worst */
    for (enum evd_judgement judgement = EVD_JUDGEMENT_LOW; judgement <= EVD_JUDGEMENT_NO_INFORMATION; judgement++) {
        const char *spelled =
            is_very_high && judgement == EVD_JUDGEMENT_CRITICAL ? "Very high" : evd_judgement_name(judgement);
        struct evd_text name = letters_of(evd_text_from(spelled), name_bytes);
        if (given.size_bytes < name.size_bytes || memcmp(given.bytes, name.bytes, name.size_bytes) != 0) continue;
        struct evd_text rest = {given.bytes + name.size_bytes, given.size_bytes - name.size_bytes};
        if (rest.size_bytes == 0 || evd_text_equal(rest, EVD_TEXT("risk")) ||
            evd_text_equal(rest, EVD_TEXT("riskofbias")))
            return judgement;
    }
    return EVD_JUDGEMENT_NONE;
}

enum evd_judgement evd_judgement_of(const struct evd_question_option *option) {
    if (option->rating != NULL) return (enum evd_judgement)option->rating->judgement.value;
    enum evd_judgement by_label = judgement_named(option->label);
    return by_label != EVD_JUDGEMENT_NONE ? by_label : judgement_named(option->id);
}

int64_t evd_question_most_points(const struct evd_question *question) {
    int64_t most = 0;
    for (size_t i = 0; i < question->options.count; i++) {
        const struct evd_option_rating *rating = question->options.items[i].rating;
        if (rating != NULL && rating->judgement.value != EVD_JUDGEMENT_NOT_APPLICABLE && rating->points > most)
            most = rating->points;
    }
    return most;
}

#define KIND(name) (1U << EVD_QUESTION_##name)
#define NUMBERS    (KIND(INTEGER) | KIND(DECIMAL))
#define NAMES      (KIND(UNIT) | KIND(REFERENCE) | KIND(CHOICE) | KIND(TEXT))

static const struct {
    unsigned kinds;
    uint64_t beside;     /* one of these must be asked in the same frame */
    const char *options; /* the option ids that the effect table understands; NULL: any */
} rules[EVD_END_OF_measure] = {
    [EVD_MEASURE_ARM] = {.kinds = KIND(UNIT) | KIND(REFERENCE)},
    [EVD_MEASURE_CONTROL] = {.kinds = KIND(BOOLEAN) | KIND(REFERENCE)},
    [EVD_MEASURE_SHAM] = {.kinds = KIND(REFERENCE)},
    [EVD_MEASURE_OUTCOME] = {.kinds = NAMES},
    [EVD_MEASURE_SUBGROUP] = {.kinds = NAMES},
    [EVD_MEASURE_TIME] = {.kinds = NAMES | NUMBERS},
    [EVD_MEASURE_PARTICIPANTS] = {.kinds = NUMBERS}, /* a team may have divided a shared control */
    [EVD_MEASURE_ARM_SIZE] = {.kinds = KIND(INTEGER)},
    [EVD_MEASURE_EVENTS] = {.kinds = KIND(INTEGER)},
    [EVD_MEASURE_EVENT_COUNT] = {.kinds = KIND(INTEGER)},
    [EVD_MEASURE_CASES] = {.kinds = KIND(INTEGER)},
    [EVD_MEASURE_TRUE_POSITIVES] = {.kinds = KIND(INTEGER)},
    [EVD_MEASURE_FALSE_POSITIVES] = {.kinds = KIND(INTEGER)},
    [EVD_MEASURE_FALSE_NEGATIVES] = {.kinds = KIND(INTEGER)},
    [EVD_MEASURE_TRUE_NEGATIVES] = {.kinds = KIND(INTEGER)},
    [EVD_MEASURE_MEAN] = {.kinds = NUMBERS},
    [EVD_MEASURE_MEDIAN] = {.kinds = NUMBERS},
    [EVD_MEASURE_ESTIMATE] = {.kinds = NUMBERS},
    [EVD_MEASURE_CORRELATION] = {.kinds = NUMBERS},
    [EVD_MEASURE_CLUSTER_SIZE] = {.kinds = NUMBERS},
    [EVD_MEASURE_ICC] = {.kinds = NUMBERS},
    [EVD_MEASURE_CI_LEVEL] = {.kinds = NUMBERS},
    [EVD_MEASURE_SD] = {.kinds = NUMBERS | KIND(SERIES), .beside = EVD_MEASURES(MEAN)},
    [EVD_MEASURE_SE] = {.kinds = NUMBERS | KIND(SERIES), .beside = EVD_MEASURES(MEAN) | EVD_MEASURES(ESTIMATE)},
    [EVD_MEASURE_CI_LOWER] = {.kinds = NUMBERS, .beside = EVD_MEASURES(MEAN) | EVD_MEASURES(ESTIMATE)},
    [EVD_MEASURE_CI_UPPER] = {.kinds = NUMBERS, .beside = EVD_MEASURES(MEAN) | EVD_MEASURES(ESTIMATE)},
    [EVD_MEASURE_P_VALUE] = {.kinds = NUMBERS, .beside = EVD_MEASURES(MEAN) | EVD_MEASURES(ESTIMATE)},
    [EVD_MEASURE_T_VALUE] = {.kinds = NUMBERS, .beside = EVD_MEASURES(MEAN) | EVD_MEASURES(ESTIMATE)},
    [EVD_MEASURE_Q1] = {.kinds = NUMBERS, .beside = EVD_MEASURES(MEDIAN)},
    [EVD_MEASURE_Q3] = {.kinds = NUMBERS, .beside = EVD_MEASURES(MEDIAN)},
    [EVD_MEASURE_MINIMUM] = {.kinds = NUMBERS, .beside = EVD_MEASURES(MEDIAN)},
    [EVD_MEASURE_MAXIMUM] = {.kinds = NUMBERS, .beside = EVD_MEASURES(MEDIAN)},
    [EVD_MEASURE_PERSON_TIME] = {.kinds = NUMBERS, .beside = EVD_MEASURES(EVENT_COUNT) | EVD_MEASURES(CASES)},
    [EVD_MEASURE_TREATMENT] = {.kinds = KIND(REFERENCE), .beside = EVD_MEASURES(ESTIMATE)},
    [EVD_MEASURE_COMPARATOR] = {.kinds = KIND(REFERENCE), .beside = EVD_MEASURES(ESTIMATE)},
    [EVD_MEASURE_NOT_REPORTED] = {.kinds = KIND(MULTICHOICE)},
    [EVD_MEASURE_SCALE] = {.kinds = KIND(TEXT) | KIND(CHOICE)},
    [EVD_MEASURE_DESIGN] = {.kinds = KIND(CHOICE),
                            .options = "parallel cluster crossover cohort caseControl crossSectional other"},
    [EVD_MEASURE_ADJUSTED_FOR] = {.kinds = KIND(TEXT), .beside = EVD_MEASURES(ESTIMATE)},
    [EVD_MEASURE_EFFECT] = {.kinds = KIND(INTEGER), .beside = EVD_ARM_RESULTS | EVD_STUDY_RESULTS},
    [EVD_MEASURE_EXPERIMENT] = {.kinds = KIND(TEXT), .beside = EVD_ARM_RESULTS | EVD_STUDY_RESULTS},
    [EVD_MEASURE_DIRECTION] = {.kinds = KIND(CHOICE), .options = "lower higher"},
    [EVD_MEASURE_SCORE] = {.kinds = KIND(CHOICE), .options = "final change"},
    [EVD_MEASURE_ESTIMATE_TYPE] = {.kinds = KIND(CHOICE), .options = "OR RR HR IRR RD MD SMD ratioOfMeans"},
    [EVD_MEASURE_LISTED_OUTCOME] = {.kinds = KIND(CHOICE)},
    [EVD_MEASURE_FORMAT] = {.kinds = KIND(CHOICE)},
    [EVD_MEASURE_BIAS_DOMAIN] = {.kinds = KIND(CHOICE)},
    [EVD_MEASURE_BIAS_OVERALL] = {.kinds = KIND(CHOICE)},
};

bool evd_measure_allows(enum evd_measure measure, enum evd_question_kind kind) {
    assert(measure < EVD_END_OF_measure);
    return (rules[measure].kinds & 1U << kind) != 0;
}

bool evd_questions_measure(const struct evd_question *questions, size_t count, uint64_t measures) {
    for (size_t i = 0; i < count; i++)
        if (evd_measure_is_in(evd_question_measure(&questions[i]), measures)) return true;
    return false;
}

bool evd_measure_knows_option(enum evd_measure measure, struct evd_text id) {
    const char *words = rules[measure].options;
    while (words != NULL && *words != '\0') {
        size_t length = strcspn(words, " ");
        if (evd_text_equal(id, (struct evd_text){words, length})) return true;
        words += length + (words[length] == ' ');
    }
    return false;
}

/* The measures of the questions that are asked together, a bit each. */
struct frame_measures {
    uint64_t all;
    uint64_t unconditional; /* of the questions checked so far */
    bool refers_to_arm;
};

struct check {
    const struct evd_question_index *index;
    const struct evd_question_frames *frames;
    struct frame_measures *by_frame; /* by its innermost question; the last is the study's own */
    uint64_t all;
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
           measure != EVD_MEASURE_SUBGROUP && !evd_question_judges_bias(question);
}

static bool needs_arm(const struct check *check, uint32_t at) {
    const struct evd_question *question = &check->index->questions[at];
    enum evd_measure measure = evd_question_measure(question);
    if (measure == EVD_MEASURE_PARTICIPANTS) return (check->all & EVD_STUDY_RESULTS) == 0;
    if (measure == EVD_MEASURE_SE)
        return question->kind.value == EVD_QUESTION_SERIES ||
               !evd_measure_is_in(EVD_MEASURE_ESTIMATE, frame_of(check, at)->all);
    return evd_measure_is_in(measure, EVD_ARM_RESULTS | EVD_MEASURES(SD));
}

/* EVD_ERROR_CODE_COUNT when nothing is wrong. */
static enum evd_error_code error_of(const struct check *check, uint32_t at) {
    const struct evd_question *question = &check->index->questions[at];
    enum evd_measure measure = evd_question_measure(question);
    enum evd_question_kind kind =
        evd_question_makes_elements(question) ? EVD_QUESTION_UNIT : (enum evd_question_kind)question->kind.value;
    struct frame_measures *frame = frame_of(check, at);
    uint32_t within = check->frames->within[at];
    bool is_spread = measure == EVD_MEASURE_SD || measure == EVD_MEASURE_SE;
    bool refers_to_arm = kind == EVD_QUESTION_REFERENCE &&
                         evd_measure_is_in(measure, EVD_MEASURES(ARM) | EVD_MEASURES(CONTROL) | EVD_MEASURES(SHAM) |
                                                        EVD_MEASURES(TREATMENT) | EVD_MEASURES(COMPARATOR));
    if (!evd_measure_allows(measure, kind)) return EVD_ERROR_MEASURE_NOT_ALLOWED;
    if (refers_to_arm && !lists_arms(check, evd_question_index_find(check->index, question->target)))
        return EVD_ERROR_MEASURE_TARGET_NOT_ARM;
    if (needs_arm(check, at) && !is_in_arm(check, at)) return EVD_ERROR_MEASURE_OUTSIDE_ARM;
    if (evd_measure_is_in(measure, EVD_MEASURES(CONTROL) | EVD_MEASURES(SHAM) | EVD_MEASURES(ARM_SIZE)) &&
        !lists_arms(check, within))
        return EVD_ERROR_MEASURE_OUTSIDE_ARM;
    if (measure == EVD_MEASURE_LISTED_OUTCOME &&
        (within == EVD_NOT_THERE || check->index->questions[within].measures.value != EVD_MEASURE_OUTCOME))
        return EVD_ERROR_MEASURE_OUTSIDE_OUTCOME;
    if (rules[measure].beside != 0 && kind != EVD_QUESTION_SERIES && (frame->all & rules[measure].beside) == 0)
        return is_spread ? EVD_ERROR_MEASURE_WITHOUT_MEAN : EVD_ERROR_MEASURE_ALONE;
    /* Questions with conditions may exclude one another. The export checks that only one is answered. */
    bool is_conditional = question->parent != NULL && question->parent->any_of.count > 0;
    if (!is_single(question) || is_conditional) return EVD_ERROR_CODE_COUNT;
    /* An arm may both say whether it is a control and name its own. */
    uint64_t bit = EVD_MEASURE_BIT(measure == EVD_MEASURE_CONTROL && refers_to_arm ? EVD_END_OF_measure : measure);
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
    const char *known = rules[evd_question_measure(question)].options;
    if (known == NULL && !evd_question_judges_bias(question)) return;
    finding.code = known == NULL ? EVD_ERROR_UNKNOWN_JUDGEMENT : EVD_ERROR_MEASURE_OPTION_UNKNOWN;
    if (known != NULL) finding.expected = evd_text_from(known);
    for (size_t i = 0; i < question->options.count; i++) {
        const struct evd_question_option *option = &question->options.items[i];
        if (known == NULL ? evd_judgement_of(option) != EVD_JUDGEMENT_NONE
                          : evd_measure_knows_option(evd_question_measure(question), option->id))
            continue;
        finding.found = question->options.items[i].label;
        evd_finding_note(&finding, evd_text_print(errors->arena, "/questions/%u/options/%zu/label", (unsigned)at, i),
                         errors);
    }
}

void evd_measures_check(const struct evd_question_index *index, const struct evd_question_frames *frames,
                        struct evd_errors *errors) {
    struct check check = {.index = index, .frames = frames};
    check.by_frame = EVD_NEW_ARRAY(errors->arena, struct frame_measures, (size_t)index->count + 1);
    for (uint32_t at = 0; at < index->count; at++) {
        const struct evd_question *question = &index->questions[at];
        if (frames->reach[at] != EVD_REACHED) continue;
        frame_of(&check, at)->all |= EVD_MEASURE_BIT(evd_question_measure(question));
        check.all |= frame_of(&check, at)->all;
        frame_of(&check, at)->refers_to_arm |=
            question->measures.value == EVD_MEASURE_ARM && question->kind.value == EVD_QUESTION_REFERENCE;
    }
    for (uint32_t at = 0; at < index->count; at++)
        if (index->questions[at].measures.value != EVD_NONE_OF_measure && frames->reach[at] == EVD_REACHED)
            check_question(&check, at, errors);
}
