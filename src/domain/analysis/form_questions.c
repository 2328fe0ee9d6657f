#include "domain/analysis/form_questions.h"

/* Is it the list of arms, or a list of experiments that holds it? */
static bool holds_arms(const struct evd_definition *definition, const struct evd_question *unit) {
    const struct evd_form_version *version = evd_definition_version(definition);
    for (size_t i = 0; i < version->questions.count; i++) {
        const struct evd_question *each = &version->questions.items[i];
        if (each->kind.value != EVD_QUESTION_UNIT || evd_question_measure(each) != EVD_MEASURE_ARM) continue;
        for (; each != NULL; each = evd_question_within(definition, each))
            if (each == unit) return true;
    }
    return false;
}

static struct evd_texts choices_of(const struct evd_question *question, struct evd_arena *arena) {
    static const struct evd_text no_and_yes[] = {EVD_TEXT_INIT("No"), EVD_TEXT_INIT("Yes")};
    if (question->kind.value == EVD_QUESTION_BOOLEAN)
        return (struct evd_texts){evd_arena_copy(arena, no_and_yes, sizeof no_and_yes), 2};
    const struct evd_texts choices = {EVD_NEW_ARRAY(arena, struct evd_text, question->options.count),
                                      question->options.count};
    for (size_t i = 0; i < choices.count; i++)
        choices.items[i] = evd_text_copy(arena, evd_text_trim(question->options.items[i].label));
    return choices;
}

static void add_moderator(struct evd_form_data *form, const struct evd_definition *definition,
                          const struct evd_question *question, struct evd_arena *arena) {
    const struct evd_question *within = evd_question_within(definition, question);
    int kind = question->kind.value;
    bool is_numeric = kind == EVD_QUESTION_INTEGER || kind == EVD_QUESTION_DECIMAL;
    bool is_of_result = evd_question_measure(question) != EVD_NONE_OF_measure && (is_numeric || within != NULL);
    if (!is_numeric && kind != EVD_QUESTION_CHOICE && kind != EVD_QUESTION_BOOLEAN) return;
    if (is_of_result || (within != NULL && !holds_arms(definition, within))) return;
    form->has_arm_moderators |= within != NULL;
    form->moderators[form->moderator_count++] =
        (struct evd_moderator_question){.id = evd_text_copy(arena, question->id),
                                        .label = evd_text_copy(arena, question->label),
                                        .is_numeric = is_numeric,
                                        .is_of_study = within == NULL,
                                        .choices = choices_of(question, arena)};
}

/* A result that names no outcome takes the label of its question. */
static void add_offered_outcomes(struct evd_form_data *form, const struct evd_question *question,
                                 struct evd_arena *arena) {
    enum evd_measure measure = evd_question_measure(question);
    bool lists_outcomes = measure == EVD_MEASURE_OUTCOME || measure == EVD_MEASURE_LISTED_OUTCOME;
    if (evd_measure_is_in(measure, EVD_ARM_RESULTS | EVD_STUDY_RESULTS) || question->kind.value == EVD_QUESTION_SERIES)
        evd_uuid_map_put(&form->offered_outcomes, evd_term_of(question->label, arena).key, form);
    for (size_t i = 0; lists_outcomes && i < question->options.count; i++)
        evd_uuid_map_put(&form->offered_outcomes, evd_term_of(question->options.items[i].label, arena).key, form);
}

static void add_events(struct evd_form_data *form, const struct evd_question *question, struct evd_arena *arena) {
    if (evd_question_measure(question) != EVD_MEASURE_LISTED_OUTCOME) return;
    struct evd_listed_event *events =
        EVD_NEW_ARRAY(arena, struct evd_listed_event, form->event_count + question->options.count);
    for (size_t i = 0; i < form->event_count; i++)
        events[i] = form->events[i];
    form->events = events;
    for (size_t i = 0; i < question->options.count; i++) {
        const struct evd_question_option *option = &question->options.items[i];
        if (option->outcome == NULL || option->outcome->event == NULL) continue;
        events[form->event_count++] = (struct evd_listed_event){
            .outcome = evd_term_of(option->label, arena).key,
            .meaning = {.name = evd_text_copy(arena, evd_text_trim(option->outcome->event->name)),
                        .value = option->outcome->event->is.value}};
    }
}

void evd_form_data_add_questions(struct evd_form_data *form, const struct evd_definition *definition,
                                 struct evd_arena *arena) {
    const struct evd_form_version *version = evd_definition_version(definition);
    form->moderators = EVD_NEW_ARRAY(arena, struct evd_moderator_question, version->questions.count);
    evd_uuid_map_init(&form->offered_outcomes, arena, version->questions.count + 1);
    for (size_t i = 0; i < version->questions.count; i++) {
        add_moderator(form, definition, &version->questions.items[i], arena);
        add_offered_outcomes(form, &version->questions.items[i], arena);
        add_events(form, &version->questions.items[i], arena);
    }
}
