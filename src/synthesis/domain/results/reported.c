#include "synthesis/domain/results/reported.h"

#include "domain/forms/answer_bound.h"
#include "domain/reconciliation/alignment.h"
#include "evidenced/base/arena.h"
#include "evidenced/records/list.h"

#include <assert.h>

#define INHERITED (EVD_RESULT_DESCRIPTIONS | EVD_MEASURES(ESTIMATE_TYPE) | EVD_MEASURES(CI_LEVEL))
#define NAMED                                                                                                          \
    (EVD_MEASURES(SCALE) | EVD_MEASURES(TREATMENT) | EVD_MEASURES(COMPARATOR) | EVD_MEASURES(ADJUSTED_FOR) |           \
     EVD_MEASURES(EXPERIMENT))

struct evd_text evd_reported_value(const struct evd_elements *elements, const struct evd_dataset_answer *answer,
                                   struct evd_arena *arena) {
    const struct evd_answer_value *value = &answer->revision->value;
    enum evd_measure measure = answer->question->measure;
    if (evd_measure_is_in(measure, NAMED)) return evd_text_trim(evd_elements_answer_text(elements, answer, arena));
    if (value->kind == EVD_ANSWER_INTEGER && evd_measure_allows(measure, EVD_QUESTION_INTEGER))
        return evd_dataset_value_text(value, arena);
    if (value->kind != EVD_ANSWER_TEXT) return EVD_TEXT("");
    bool is_decimal = evd_measure_allows(measure, EVD_QUESTION_DECIMAL) && evd_decimal_is_valid(value->text);
    return is_decimal || evd_measure_knows_option(measure, value->text) ? value->text : EVD_TEXT("");
}

const struct evd_dataset_option *evd_element_listed_outcome(const struct evd_element *element) {
    for (size_t i = 0; i < element->answer_count; i++) {
        const struct evd_dataset_question *question = element->answers[i].question;
        const struct evd_answer_value *value = &element->answers[i].revision->value;
        if (question->measure != EVD_MEASURE_LISTED_OUTCOME || value->kind != EVD_ANSWER_TEXT) continue;
        for (size_t at = 0; at < question->option_count; at++)
            if (question->options[at].is_outcome && evd_text_equal(question->options[at].id, value->text))
                return &question->options[at];
    }
    return NULL;
}

static uint64_t not_reported_in(const struct evd_element *element) {
    uint64_t measures = 0;
    for (size_t i = 0; i < element->answer_count; i++) {
        const struct evd_answer_value *value = &element->answers[i].revision->value;
        if (element->answers[i].question->measure != EVD_MEASURE_NOT_REPORTED || value->kind != EVD_ANSWER_TEXTS)
            continue;
        for (enum evd_measure measure = EVD_MEASURE_ARM; measure < EVD_END_OF_measure; measure++)
            if (evd_texts_contain(value->texts, evd_name_text(&evd_names_measure, evd_name_of(measure))))
                measures |= EVD_MEASURE_BIT(measure);
    }
    return measures;
}

struct gathering {
    const struct evd_elements *elements;
    struct evd_arena *arena;
    struct evd_reported *reported;
    uint64_t settled; /* by a nearer element, even if its answer is unusable */
};

static void gather(struct gathering *gathering, const struct evd_element *element, uint64_t wanted) {
    struct evd_text *values = gathering->reported->values;
    wanted &= ~gathering->settled;
    for (size_t i = 0; i < element->answer_count; i++) {
        enum evd_measure measure = element->answers[i].question->measure;
        if (!evd_measure_is_in(measure, wanted)) continue;
        gathering->settled |= EVD_MEASURE_BIT(measure);
        struct evd_text value = evd_reported_value(gathering->elements, &element->answers[i], gathering->arena);
        if (value.size_bytes == 0) continue;
        if (values[measure].size_bytes > 0) gathering->reported->repeated |= EVD_MEASURE_BIT(measure);
        values[measure] = value;
        gathering->reported->answers[measure] = &element->answers[i];
    }
    const struct evd_dataset_option *listed = evd_element_listed_outcome(element);
    if (listed == NULL || gathering->reported->listed != NULL) return;
    if (values[EVD_MEASURE_SCALE].size_bytes == 0) values[EVD_MEASURE_SCALE] = listed->unit;
    gathering->reported->has_own_scale = !evd_text_equal(evd_name_folded(values[EVD_MEASURE_SCALE], gathering->arena),
                                                         evd_name_folded(listed->unit, gathering->arena));
    gathering->reported->listed = listed;
    gathering->settled |= EVD_MEASURES(SCALE) | EVD_MEASURES(DIRECTION);
}

struct evd_reported *evd_reported_of(const struct evd_elements *elements, const struct evd_element *element,
                                     const struct evd_element *holder, const struct evd_element *arm,
                                     struct evd_arena *arena) {
    assert(arm == NULL || holder != NULL);
    struct gathering gathering = {
        .elements = elements, .arena = arena, .reported = EVD_NEW(arena, struct evd_reported)};
    gather(&gathering, element, UINT64_MAX);
    gathering.reported->not_reported = not_reported_in(element);
    gathering.settled |= gathering.reported->not_reported;
    uint64_t wanted = INHERITED | EVD_MEASURES(PARTICIPANTS);
    for (; element->parent != NULL; element = element->parent) {
        if (arm != NULL && element == holder) wanted = INHERITED;
        gather(&gathering, element->parent, wanted);
    }
    for (const struct evd_element *above = arm; above != NULL; above = above->parent)
        gather(&gathering, above, above == arm ? INHERITED | EVD_MEASURES(PARTICIPANTS) : INHERITED);
    return gathering.reported;
}

void evd_reported_take_arm_size(struct evd_reported *reported, const struct evd_elements *elements,
                                const struct evd_element *arm, struct evd_arena *arena) {
    if (reported->answers[EVD_MEASURE_PARTICIPANTS] != NULL || reported->answers[EVD_MEASURE_EVENT_COUNT] != NULL ||
        reported->answers[EVD_MEASURE_ESTIMATE] != NULL ||
        evd_measure_is_in(EVD_MEASURE_PARTICIPANTS, reported->not_reported))
        return;
    for (const struct evd_dataset_answer *answer = arm->answers; answer < arm->answers + arm->answer_count; answer++) {
        if (answer->question->measure != EVD_MEASURE_ARM_SIZE) continue;
        reported->values[EVD_MEASURE_PARTICIPANTS] = evd_reported_value(elements, answer, arena);
        reported->answers[EVD_MEASURE_PARTICIPANTS] = answer;
    }
}

/* What the version that removed the question put in its frame instead, of a kind that it could have been. */
static uint64_t replacements_of(const struct evd_definition *newest, const struct evd_elements *elements,
                                const struct evd_element *element, const struct evd_dataset_question *removed) {
    uint64_t measures = 0;
    for (size_t i = 0; i < elements->dataset->question_count; i++) {
        const struct evd_dataset_question *added = &elements->dataset->questions[i];
        if (added->first_seq != removed->last_seq + 1 || !evd_measure_allows(added->measure, removed->kind)) continue;
        const struct evd_question *asked = evd_definition_question(newest, added->id);
        const struct evd_question *within = asked == NULL ? NULL : evd_question_within(newest, asked);
        if (within != NULL && evd_text_equal(within->id, element->question->id))
            measures |= EVD_MEASURE_BIT(added->measure);
    }
    return measures & (EVD_MEASURES(PARTICIPANTS) | EVD_MEASURES(TIME));
}

bool evd_reported_is_superseded(const struct evd_definition *newest, const struct evd_elements *elements) {
    /* Without one of these a result would still be exported, but as something else. */
    const uint64_t decisive = EVD_MEASURES(PARTICIPANTS) | EVD_MEASURES(TIME) | EVD_MEASURES(OUTCOME) |
                              EVD_MEASURES(SUBGROUP) | EVD_MEASURES(CONTROL) | EVD_MEASURES(DESIGN) |
                              EVD_MEASURES(SCORE) | EVD_MEASURES(SCALE) | EVD_MEASURES(CI_LEVEL);
    for (const struct evd_element *element = elements->items; element < elements->items + elements->count; element++) {
        uint64_t answered = 0, lost = 0;
        for (size_t i = 0; i < element->answer_count; i++) {
            const struct evd_dataset_question *question = element->answers[i].question;
            const struct evd_answer_value *value = &element->answers[i].revision->value;
            /* An option from before the question measured the design may mean a cluster trial. */
            if (question->measure == EVD_MEASURE_DESIGN &&
                (value->kind != EVD_ANSWER_TEXT || !evd_measure_knows_option(question->measure, value->text)))
                return true;
            answered |= EVD_MEASURE_BIT(question->measure);
            if (elements->form_seq <= question->last_measured_seq) lost |= EVD_MEASURE_BIT(question->last_measure);
            if (question->last_measure == EVD_NONE_OF_measure && element->parent != NULL &&
                question->last_seq < evd_definition_version(newest)->seq)
                lost |= replacements_of(newest, elements, element, question);
        }
        if ((lost & decisive & ~answered) != 0) return true;
    }
    return false;
}
