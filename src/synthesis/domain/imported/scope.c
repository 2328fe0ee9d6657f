#include "evidenced/synthesis/domain/imported/scope.h"

#include "evidenced/records/list.h"

#define OPTION(value, label)                                                                                           \
    { EVD_TEXT_INIT(value), EVD_TEXT_INIT(label) }

/* Both in the order of their enum. */
static struct evd_imported_option kinds[EVD_END_OF_question_type] = {
    [EVD_NONE_OF_question_type] = OPTION("none", "Not stated yet"),
    [EVD_REVIEW_OF_INTERVENTION] = OPTION("intervention", "The effect of an intervention"),
    [EVD_REVIEW_OF_ASSOCIATION] = OPTION("association", "An association"),
    [EVD_REVIEW_OF_SINGLE_GROUPS] = OPTION("singleGroup", "Prevalence, or other single groups"),
    [EVD_REVIEW_SCOPING] = OPTION("scoping", "Scoping or mapping")};

static struct evd_imported_option subjects[EVD_END_OF_review_subjects] = {
    [EVD_NONE_OF_review_subjects] = OPTION("none", "Not stated yet"),
    [EVD_SUBJECTS_PEOPLE] = OPTION("people", "People"),
    [EVD_SUBJECTS_ANIMALS] = OPTION("animals", "Animals"),
    [EVD_SUBJECTS_OTHER] = OPTION("other", "Other units, such as eyes, lesions or cells")};

/* Returns the index of the option in force. */
static size_t answer(struct evd_imported_question *question, size_t stated, const struct evd_imported_choice *choices,
                     size_t choice_count) {
    size_t at = 0;
    while (at < choice_count && !evd_text_equal_ignoring_case(choices[at].id, question->id))
        at++;
    const struct evd_text given =
        at < choice_count ? evd_text_trim(choices[at].value) : question->options[stated].value;
    for (size_t i = 0; i < question->option_count; i++) {
        if (!evd_text_equal_ignoring_case(question->options[i].value, given)) continue;
        question->answer = question->options[i].value;
        return i;
    }
    question->is_open = true;
    return 0;
}

void evd_imported_scope_ask(struct evd_imported_review *review, const struct evd_imported_choice *choices,
                            size_t choice_count, struct evd_arena *arena) {
    struct evd_imported_question *all = EVD_ARRAY_COPY(arena, review->questions, review->question_count, 2);
    struct evd_imported_question *added = all + review->question_count;
    added[0] = (struct evd_imported_question){.id = EVD_TEXT("kind"),
                                              .topic = EVD_IMPORTED_ASKS_OTHER,
                                              .text = EVD_TEXT("What kind of question does the review ask?"),
                                              .options = kinds,
                                              .option_count = EVD_END_OF_question_type};
    added[1] = (struct evd_imported_question){.id = EVD_TEXT("subjects"),
                                              .topic = EVD_IMPORTED_ASKS_OTHER,
                                              .text = EVD_TEXT("Who was studied?"),
                                              .options = subjects,
                                              .option_count = EVD_END_OF_review_subjects};
    review->question_type = (enum evd_question_type)answer(&added[0], review->question_type, choices, choice_count);
    review->subjects = (enum evd_review_subjects)answer(&added[1], review->subjects, choices, choice_count);
    review->questions = all;
    review->question_count += 2;
}
