#include "evidenced/domain/sessions/late_answers.h"

#include "evidenced/domain/forms/late_items.h"
#include "evidenced/domain/forms/measure.h"
#include "evidenced/domain/screening/blinding.h"
#include "evidenced/domain/screening/independence.h"
#include "evidenced/records/list.h"

bool evd_form_gains_items(const struct evd_form_version *earlier, const struct evd_form_version *later,
                          struct evd_arena *arena) {
    return evd_late_items_between(earlier, later, later, arena).count > 0 ||
           evd_late_items_required(earlier, later, later, arena).count > 0;
}

bool evd_form_regains_items(const struct evd_form_version *oldest, const struct evd_form_version *earlier,
                            const struct evd_form_version *later, struct evd_arena *arena) {
    return evd_late_items_between(earlier, later, oldest, arena).count > 0;
}

bool evd_form_gains_answerable_items(const struct evd_form_version *earlier, const struct evd_form_version *later,
                                     struct evd_arena *arena) {
    return evd_late_outcomes_between(earlier, later, arena).count > 0 ||
           evd_late_items_required(earlier, later, later, arena).count > 0;
}

static bool is_shared(const struct evd_question *question, const struct evd_definition *definition,
                      struct evd_published_forms others) {
    for (size_t i = 0; i < others.count; i++)
        if (others.items[i] != NULL && evd_question_shared_in(definition, question->id, others.items[i]) != NULL)
            return true;
    return false;
}

bool evd_form_gains_shared_question(const struct evd_form_version *earlier, const struct evd_definition *later,
                                    struct evd_published_forms others) {
    const struct evd_form_version *version = evd_definition_version(later);
    for (size_t i = 0; i < version->questions.count; i++) {
        const struct evd_question *question = &version->questions.items[i],
                                  *before = EVD_LIST_FIND(earlier->questions, id, question->id);
        const bool is_made_required = before != NULL && question->required && !before->required;
        if (!is_made_required && !evd_question_is_added(earlier, question)) continue;
        if (is_shared(question, later, others)) return true;
    }
    return false;
}

/* The question of a text in an instance; else NULL. */
static const struct evd_question *question_of(const struct evd_form_version *form,
                                              const struct evd_annotation_revision *revision) {
    if (revision == NULL || revision->path.count == 0 || revision->value.kind != EVD_ANSWER_TEXT) return NULL;
    return evd_form_version_question(form, revision->question);
}

static struct evd_text instance_of(const struct evd_annotation_revision *revision) {
    return revision->path.items[revision->path.count - 1].element;
}

static struct evd_texts listed_instances(const struct evd_form_version *form,
                                         const struct evd_annotation_revision *const *revisions, size_t count,
                                         struct evd_arena *arena) {
    struct evd_texts instances = {0};
    for (size_t i = 0; i < count; i++) {
        const struct evd_question *question = question_of(form, revisions[i]);
        if (question == NULL || evd_question_measure(question) != EVD_MEASURE_LISTED_OUTCOME) continue;
        const struct evd_question_option *option = evd_question_find_option(question, revisions[i]->value.text);
        if (option != NULL && option->outcome != NULL) *EVD_LIST_APPEND(arena, instances) = instance_of(revisions[i]);
    }
    return instances;
}

struct evd_answered_questions evd_answered_questions_of(const struct evd_form_version *form,
                                                        const struct evd_annotation_revision *const *revisions,
                                                        size_t count, struct evd_arena *arena) {
    const struct evd_texts listed = listed_instances(form, revisions, count, arena);
    struct evd_answered_questions answered = {.ids.items = EVD_NEW_ARRAY(arena, struct evd_text, count)};
    for (size_t i = 0; i < count; i++) {
        if (revisions[i] != NULL) answered.ids.items[answered.ids.count++] = revisions[i]->question;
        const struct evd_question *question = question_of(form, revisions[i]);
        const enum evd_measure measure = question == NULL ? EVD_NONE_OF_measure : evd_question_measure(question);
        if (measure == EVD_MEASURE_SUBGROUP ||
            (measure == EVD_MEASURE_OUTCOME && !evd_texts_contain(listed, instance_of(revisions[i]))))
            *EVD_LIST_APPEND(arena, answered.typed_names) = evd_text_trim(revisions[i]->value.text);
    }
    return answered;
}

static size_t count_answers(struct evd_answered_questions answers, struct evd_text question) {
    size_t count = 0;
    for (size_t i = 0; i < answers.ids.count; i++)
        count += evd_text_equal(answers.ids.items[i], question);
    return count;
}

bool evd_answers_go_further(struct evd_answered_questions theirs, struct evd_answered_questions own,
                            struct evd_texts questions) {
    for (size_t i = 0; i < questions.count; i++)
        if (count_answers(theirs, questions.items[i]) > count_answers(own, questions.items[i])) return true;
    return false;
}

static bool has_typed_name(struct evd_answered_questions answers, struct evd_text name) {
    for (size_t i = 0; i < answers.typed_names.count; i++)
        if (evd_text_equal_ignoring_case(answers.typed_names.items[i], name)) return true;
    return false;
}

bool evd_answers_name_others(struct evd_answered_questions theirs, struct evd_answered_questions own) {
    for (size_t i = 0; i < theirs.typed_names.count; i++)
        if (!has_typed_name(own, theirs.typed_names.items[i])) return true;
    return false;
}

static void add_later(struct evd_stamps *stamps, evd_stamp stamp, struct evd_arena *arena) {
    if (stamp > stamps->items[0]) EVD_LIST_PUT(arena, *stamps, NULL, &stamp);
}

struct evd_stamps evd_visibility_changes(const struct evd_study *study, evd_uuid form, struct evd_form_history history,
                                         struct evd_session_versions own, evd_stamp since, struct evd_arena *arena) {
    struct evd_stamps stamps = {0};
    EVD_LIST_PUT(arena, stamps, NULL, &since);
    for (size_t i = 0; i < history.count; i++)
        add_later(&stamps, history.events[i]->base.stamp, arena);
    for (size_t i = 0; i < own.count; i++)
        if (own.items[i]->kind.value == EVD_VERSION_COMPLETE || own.items[i]->kind.value == EVD_VERSION_WITHDRAW)
            add_later(&stamps, own.items[i]->base.stamp, arena);
    for (size_t i = 0; i < study->steps.count; i++) {
        const struct evd_step_history *step = &study->steps.items[i];
        for (size_t at = 0; evd_uuid_equal(step->scope, form) && at < step->ready.count; at++)
            add_later(&stamps, step->ready.items[at].from, arena);
    }
    return stamps;
}

enum evd_exposure_class evd_late_source_class(const struct evd_membership *author, const struct evd_study *study,
                                              evd_uuid form, struct evd_late_source source) {
    const struct evd_past_access access = evd_access_of(author);
    const bool had_role = source.written <= access.others;
    if (had_role && evd_step_is_disclosed(author, form, study)) return EVD_EXPOSURE_INFORMED;
    /* A reviewer who has handed in can read the study's messages, even without a further role. */
    if (source.kind == EVD_SOURCE_IS_MESSAGE && source.was_handed_in) return EVD_EXPOSURE_UNKNOWN;
    const bool was_visible = source.was_handed_in || source.was_settled || source.written <= access.open_answers ||
                             (access.read_answers_by_role && !source.is_strict);
    return had_role && was_visible ? EVD_EXPOSURE_UNKNOWN : EVD_EXPOSURE_INDEPENDENT;
}
