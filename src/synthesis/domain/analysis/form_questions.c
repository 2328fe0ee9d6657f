#include "synthesis/domain/analysis/form_questions.h"

#include "evidenced/records/list.h"
#include "evidenced/synthesis/domain/results/unstated_option.h"
#include "synthesis/domain/results/descriptions.h"

static void add_choices(struct evd_moderator_question *moderator, const struct evd_question *question,
                        struct evd_arena *arena) {
    /* The ids are those that evd_dataset_value_text gives. */
    static const struct evd_question_option no_and_yes[] = {
        {.id = EVD_TEXT_INIT("false"), .label = EVD_TEXT_INIT("No")},
        {.id = EVD_TEXT_INIT("true"), .label = EVD_TEXT_INIT("Yes")}};
    const bool is_boolean = question->kind.value == EVD_QUESTION_BOOLEAN;
    const struct evd_question_option *options = is_boolean ? no_and_yes : question->options.items;
    const size_t count = is_boolean ? 2 : question->options.count;
    moderator->choices = (struct evd_texts){EVD_NEW_ARRAY(arena, struct evd_text, count), 0};
    moderator->choice_ids = (struct evd_texts){EVD_NEW_ARRAY(arena, struct evd_text, count), 0};
    for (size_t i = 0; i < count; i++) {
        if (evd_option_id_is_unstated(options[i].id)) continue;
        moderator->choices.items[moderator->choices.count++] = evd_text_copy(arena, evd_text_trim(options[i].label));
        moderator->choice_ids.items[moderator->choice_ids.count++] = evd_text_copy(arena, options[i].id);
    }
}

bool evd_question_may_moderate(const struct evd_question *question) {
    const int kind = question->kind.value;
    return kind == EVD_QUESTION_INTEGER || kind == EVD_QUESTION_DECIMAL || kind == EVD_QUESTION_CHOICE ||
           kind == EVD_QUESTION_BOOLEAN;
}

static void add_moderator(struct evd_form_data *form, const struct evd_result_form *from,
                          const struct evd_question *question, struct evd_arena *arena) {
    const struct evd_question *within = evd_question_within(from->definition, question);
    int kind = question->kind.value;
    bool is_numeric = kind == EVD_QUESTION_INTEGER || kind == EVD_QUESTION_DECIMAL;
    bool is_measured = evd_question_measure(question) != EVD_NONE_OF_measure && (is_numeric || within != NULL);
    if (!evd_question_may_moderate(question) || is_measured) return;
    const bool is_of_result = evd_question_describes_results(&from->effects, question);
    if (within != NULL && !is_of_result && !evd_unit_holds_arms(from->definition, within)) return;
    form->has_arm_moderators |= within != NULL && !is_of_result;
    form->has_result_moderators |= is_of_result;
    struct evd_moderator_question *added = &form->moderators[form->moderator_count++];
    *added = (struct evd_moderator_question){.id = evd_text_copy(arena, question->id),
                                             .label = evd_text_copy(arena, question->label),
                                             .is_numeric = is_numeric,
                                             .is_of_study = within == NULL,
                                             .is_of_result = is_of_result};
    add_choices(added, question, arena);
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

/* Adds the events of the listed outcomes, including outcomes that have been removed from the list. */
static void add_events(struct evd_form_data *form, const struct evd_dataset_question *question,
                       struct evd_arena *arena) {
    if (question->measure != EVD_MEASURE_LISTED_OUTCOME) return;
    struct evd_listed_event *events = EVD_ARRAY_COPY(arena, form->events, form->event_count, question->option_count);
    form->events = events;
    for (size_t i = 0; i < question->option_count; i++) {
        const struct evd_dataset_option *option = &question->options[i];
        if (option->event == NULL) continue;
        events[form->event_count++] =
            (struct evd_listed_event){.outcome = evd_outcome_term(option->outcome, option->label, arena).key,
                                      .meaning = {.name = evd_text_copy(arena, evd_text_trim(option->event->name)),
                                                  .value = option->event->is.value}};
    }
}

void evd_form_data_add_questions(struct evd_form_data *form, const struct evd_result_form *from,
                                 struct evd_arena *arena) {
    const struct evd_form_version *version = evd_definition_version(from->definition);
    form->moderators = EVD_NEW_ARRAY(arena, struct evd_moderator_question, version->questions.count);
    evd_uuid_map_init(&form->offered_outcomes, arena, version->questions.count + 1);
    for (size_t i = 0; i < version->questions.count; i++) {
        add_moderator(form, from, &version->questions.items[i], arena);
        add_offered_outcomes(form, &version->questions.items[i], arena);
    }
    for (size_t i = 0; i < from->dataset.question_count; i++)
        add_events(form, &from->dataset.questions[i], arena);
}
