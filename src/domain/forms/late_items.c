#include "evidenced/domain/forms/late_items.h"

#include "evidenced/domain/forms/arm_size.h"
#include "evidenced/domain/forms/measure.h"
#include "evidenced/records/list.h"

#include <assert.h>

int64_t evd_sought_seq(const struct evd_form_session_version *version) {
    return version->sought_seq > 0 ? version->sought_seq : version->form_version_seq;
}

static bool was_loaded_in_part(const struct evd_answered_versions *study, int64_t seq) {
    for (size_t i = 0; i < study->partial_loads.count; i++)
        if (study->partial_loads.items[i].after_seq < seq && seq <= study->partial_loads.items[i].last_seq) return true;
    return false;
}

void evd_late_items_count(struct evd_late_items *by_seq, int64_t newest_seq,
                          const struct evd_answered_versions *study) {
    assert(study->of_reviewers.count > 0 || study->imported > 0);
    for (int64_t seq = 2; seq <= newest_seq; seq++) {
        size_t answered = 0;
        for (size_t i = 0; i < study->of_reviewers.count; i++)
            answered +=
                evd_duty_is_answered((struct evd_coverage){.sought_seq = study->of_reviewers.items[i]}, seq, false);
        for (size_t i = 0; i < study->of_successors.count; i++)
            answered += evd_duty_is_answered(study->of_successors.items[i], seq, false);
        if (study->imported >= seq || (study->imported == 0 && answered >= study->of_reviewers.count)) continue;
        const bool is_left_open = was_loaded_in_part(study, seq);
        if (answered > 1)
            by_seq[seq].by_several++;
        else if (is_left_open && answered == 1)
            by_seq[seq].by_one_and_file++;
        else if (is_left_open && study->reconciled < seq)
            by_seq[seq].by_file_in_part++;
        else if (!is_left_open && study->loaded_after < seq && seq <= study->loaded)
            by_seq[seq].by_file++;
        else if (answered == 1)
            by_seq[seq].by_one++;
        else if (study->reconciled >= seq)
            by_seq[seq].by_reconciler++;
        else
            by_seq[seq].by_nobody++;
    }
}

int64_t evd_late_items_study_count(const struct evd_late_items *items) {
    return items->by_several + items->by_one + items->by_one_and_file + items->by_file + items->by_file_in_part +
           items->by_reconciler + items->by_nobody;
}

bool evd_questions_share_shape(const struct evd_question *a, const struct evd_question *b) {
    return a->kind.value == b->kind.value && a->split == b->split && evd_text_equal(a->target, b->target) &&
           evd_text_equal(a->unit, b->unit);
}

bool evd_question_is_added(const struct evd_form_version *before, const struct evd_question *question) {
    const struct evd_question *old = evd_form_version_question(before, question->id);
    return old == NULL ? !evd_question_is_optional_arm_size(question) : !evd_questions_share_shape(old, question);
}

static void add_label(struct evd_texts *labels, struct evd_text label, struct evd_arena *arena) {
    label = evd_text_copy(arena, label);
    EVD_LIST_PUT(arena, *labels, NULL, &label);
}

static void add_outcomes(struct evd_texts *labels, const struct evd_question *before, const struct evd_question *after,
                         const struct evd_question *newest, struct evd_arena *arena) {
    for (size_t i = 0; i < after->options.count; i++) {
        const struct evd_question_option *option = &after->options.items[i],
                                         *old = evd_question_find_option(before, option->id),
                                         *now = evd_question_find_option(newest, option->id);
        if (option->outcome == NULL || now == NULL || now->outcome == NULL) continue;
        if (old == NULL) add_label(labels, now->label, arena);
        for (size_t at = 0; old != NULL && old->outcome != NULL && at < option->outcome->subgroups.count; at++) {
            const struct evd_text name = option->outcome->subgroups.items[at];
            if (evd_option_lists_subgroup(old, name) || !evd_option_lists_subgroup(now, name)) continue;
            add_label(
                labels,
                evd_text_print(arena, EVD_TEXT_FMT ": " EVD_TEXT_FMT, EVD_TEXT_ARG(now->label), EVD_TEXT_ARG(name)),
                arena);
        }
    }
}

struct evd_texts evd_late_items_between(const struct evd_form_version *before, const struct evd_form_version *after,
                                        const struct evd_form_version *newest, struct evd_arena *arena) {
    struct evd_texts labels = {0};
    for (size_t i = 0; i < after->questions.count; i++) {
        const struct evd_question *question = &after->questions.items[i],
                                  *now = evd_form_version_question(newest, question->id),
                                  *group = evd_form_version_question(after, question->unit);
        if (now == NULL || (group != NULL && evd_question_is_added(before, group))) continue;
        if (evd_question_is_added(before, question))
            add_label(&labels, now->label, arena);
        else if (evd_question_measure(question) == EVD_MEASURE_LISTED_OUTCOME)
            add_outcomes(&labels, evd_form_version_question(before, question->id), question, now, arena);
    }
    return labels;
}

struct evd_texts evd_late_items_required(const struct evd_form_version *before, const struct evd_form_version *after,
                                         const struct evd_form_version *newest, struct evd_arena *arena) {
    struct evd_texts labels = {0};
    for (size_t i = 0; i < after->questions.count; i++) {
        const struct evd_question *question = &after->questions.items[i];
        if (!question->required || evd_question_is_added(before, question) ||
            evd_form_version_question(before, question->id)->required)
            continue;
        const struct evd_question *now = evd_form_version_question(newest, question->id);
        if (now != NULL && now->required) add_label(&labels, now->label, arena);
    }
    return labels;
}

static bool lists_outcome(const struct evd_form_version *version, struct evd_text list, struct evd_text id) {
    const struct evd_question *question = evd_form_version_question(version, list);
    return question != NULL && evd_question_find_option(question, id) != NULL;
}

struct evd_texts evd_late_outcomes_removed(const struct evd_form_version *before, const struct evd_form_version *after,
                                           const struct evd_form_version *newest, struct evd_arena *arena) {
    struct evd_texts labels = {0};
    for (size_t i = 0; i < before->questions.count; i++) {
        const struct evd_question *list = &before->questions.items[i];
        if (evd_question_measure(list) != EVD_MEASURE_LISTED_OUTCOME) continue;
        for (const struct evd_question_option *each = list->options.items;
             each < list->options.items + list->options.count; each++)
            if (each->outcome != NULL && !lists_outcome(after, list->id, each->id) &&
                !lists_outcome(newest, list->id, each->id))
                add_label(&labels, each->label, arena);
    }
    return labels;
}

struct evd_texts evd_late_outcomes_between(const struct evd_form_version *before, const struct evd_form_version *after,
                                           struct evd_arena *arena) {
    static const struct evd_question no_list;
    struct evd_texts labels = {0};
    for (size_t i = 0; i < after->questions.count; i++) {
        const struct evd_question *list = &after->questions.items[i];
        if (evd_question_measure(list) != EVD_MEASURE_LISTED_OUTCOME) continue;
        const struct evd_question *old = evd_form_version_question(before, list->id);
        add_outcomes(&labels, old == NULL ? &no_list : old, list, list, arena);
    }
    return labels;
}
