#include "evidenced/domain/forms/suggested_policy.h"

#include "evidenced/domain/forms/arm_size.h"
#include "evidenced/records/list.h"

static bool are_among(struct evd_texts some, struct evd_texts all) {
    for (size_t i = 0; i < some.count; i++)
        if (!evd_texts_contain(all, some.items[i])) return false;
    return true;
}

static bool takes_same_answers(const struct evd_question *old, const struct evd_question *question) {
    return old->kind.value == question->kind.value && old->split == question->split &&
           evd_text_equal(old->target, question->target) && evd_text_equal(old->unit, question->unit);
}

/* Can a condition on this question only hide another? One that is split, repeated or conditional also moves it. */
static bool only_hides(const struct evd_question *parent) {
    return parent != NULL && !parent->split && parent->unit.size_bytes == 0 && parent->parent == NULL;
}

static bool is_asked_nowhere_new(const struct evd_question_parent *old, const struct evd_question_parent *condition,
                                 const struct evd_definition *after) {
    if (condition == NULL) return old == NULL;
    if (old == NULL) return only_hides(evd_definition_question(after, condition->question));
    if (!evd_text_equal(old->question, condition->question)) return false;
    return old->any_of.count == 0 || (condition->any_of.count > 0 && are_among(condition->any_of, old->any_of));
}

static bool lists_more(const struct evd_question *old, const struct evd_question *question) {
    if (question->measures.value != EVD_MEASURE_LISTED_OUTCOME) return false;
    for (size_t i = 0; i < question->options.count; i++) {
        const struct evd_question_option *option = &question->options.items[i];
        const struct evd_question_option *earlier = evd_question_find_option(old, option->id);
        if (option->outcome == NULL) continue;
        if (earlier == NULL || earlier->outcome == NULL ||
            !are_among(option->outcome->subgroups, earlier->outcome->subgroups))
            return true;
    }
    return false;
}

bool evd_form_has_additions(const struct evd_definition *before, const struct evd_definition *after) {
    const struct evd_form_version *version = evd_definition_version(after);
    for (size_t i = 0; i < version->questions.count; i++) {
        const struct evd_question *question = &version->questions.items[i];
        const struct evd_question *old = evd_definition_question(before, question->id);
        if (old == NULL && evd_question_is_optional_arm_size(question)) continue;
        if (old == NULL || !takes_same_answers(old, question) || (question->required && !old->required) ||
            !is_asked_nowhere_new(old->parent, question->parent, after) || lists_more(old, question))
            return true;
    }
    return false;
}

static bool is_required(const struct evd_question *question) {
    return question->required;
}

static bool is_more_than_remark(const struct evd_question *question) {
    return question->kind.value != EVD_QUESTION_TEXT || question->required || question->measures.value != 0 ||
           question->unit.size_bytes > 0;
}

/* Has `one` a question of this kind that `other` lacks? */
static bool has_own(const struct evd_definition *one, const struct evd_definition *other,
                    bool (*is_of_kind)(const struct evd_question *question)) {
    const struct evd_form_version *version = evd_definition_version(one);
    for (size_t i = 0; i < version->questions.count; i++) {
        const struct evd_question *question = &version->questions.items[i];
        if (evd_definition_question(other, question->id) == NULL && is_of_kind(question)) return true;
    }
    return false;
}

enum evd_completed_policy evd_form_suggested_policy(const struct evd_definition *before,
                                                    const struct evd_definition *after) {
    const bool replaces = has_own(before, after, is_more_than_remark) && has_own(after, before, is_required);
    return replaces ? EVD_NEEDS_UPDATING : EVD_KEEP_COUNTED;
}
