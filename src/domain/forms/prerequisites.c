#include "evidenced/domain/forms/prerequisites.h"

#include "evidenced/base/arena.h"
#include "evidenced/domain/forms/arm_size.h"
#include "evidenced/domain/forms/elements.h"
#include "evidenced/domain/forms/item.h"
#include "evidenced/domain/forms/measure.h"

struct needs {
    const struct evd_definition *definition;
    const struct evd_question *questions;
    size_t count;
    bool *is_needed;                    /* by question */
    const struct evd_question **listed; /* the needed ones, in the order in which they were found */
    size_t listed_count;
};

static bool lies_in(const struct needs *needs, const struct evd_question *question, const struct evd_question *group) {
    const struct evd_question *frame[EVD_LIMIT_QUESTION_DEPTH];
    for (size_t depth = evd_definition_frame(needs->definition, question, frame); depth-- > 0;)
        if (frame[depth] == group) return true;
    return question == group;
}

/* Unless it lies in `except`, which may be NULL. */
static void need(struct needs *needs, struct evd_text id, const struct evd_question *except) {
    const struct evd_question *question = evd_definition_question(needs->definition, id);
    if (question == NULL || needs->is_needed[question - needs->questions] || lies_in(needs, question, except)) return;
    needs->is_needed[question - needs->questions] = true;
    needs->listed[needs->listed_count++] = question;
}

static void need_context(struct needs *needs, const struct evd_question *question, const struct evd_question *except) {
    need(needs, question->unit, except);
    need(needs, question->target, except);
    if (question->parent != NULL) need(needs, question->parent->question, except);
}

static bool lists_addition(const struct needs *needs, const struct evd_question *list,
                           const struct evd_definition *earlier) {
    for (size_t i = 0; evd_question_measure(list) == EVD_MEASURE_LISTED_OUTCOME && i < list->options.count; i++) {
        const struct evd_question_option *option = &list->options.items[i];
        struct evd_item item = {.question = list->id, .list = list->id, .outcome = option->id};
        if (evd_item_is_newer(needs->definition, &item, earlier)) return true;
        for (size_t at = 0; option->outcome != NULL && at < option->outcome->subgroups.count; at++) {
            item.subgroup = evd_text_trim(option->outcome->subgroups.items[at]);
            if (evd_item_is_newer(needs->definition, &item, earlier)) return true;
        }
    }
    return false;
}

/* A new outcome gets a table of its own, so it needs only what lies outside the tables. */
static void need_for_outcome(struct needs *needs, const struct evd_question *table) {
    for (size_t i = 0; table != NULL && i < needs->count; i++)
        if (lies_in(needs, &needs->questions[i], table)) need_context(needs, &needs->questions[i], table);
}

/* An instance lines up with the colleagues' by these as well as by its name. An arm also brings its n. */
static void need_identity(struct needs *needs, const struct evd_question *unit) {
    for (size_t i = 0; unit->kind.value == EVD_QUESTION_UNIT && i < needs->count; i++) {
        const enum evd_measure measure = evd_question_measure(&needs->questions[i]);
        if ((measure == EVD_MEASURE_LISTED_OUTCOME || measure == EVD_MEASURE_TIME || measure == EVD_MEASURE_ARM ||
             measure == EVD_MEASURE_SUBGROUP || measure == EVD_MEASURE_ARM_SIZE) &&
            evd_question_within(needs->definition, &needs->questions[i]) == unit)
            need(needs, needs->questions[i].id, NULL);
    }
}

/* The item's question must be one of the definition's. */
static bool is_addition(const struct evd_definition *definition, const struct evd_item *item,
                        const struct evd_definition *earlier) {
    const struct evd_question *question = evd_definition_question(definition, item->question);
    struct evd_item dated = *item;
    if (evd_question_is_optional_arm_size(question)) dated.question = evd_question_within(definition, question)->id;
    return evd_item_is_newer(definition, &dated, earlier);
}

static struct needs find_needs(const struct evd_definition *definition, const struct evd_definition *earlier,
                               struct evd_arena *arena) {
    const struct evd_form_version *version = evd_definition_version(definition);
    struct needs needs = {.definition = definition,
                          .questions = version->questions.items,
                          .count = version->questions.count,
                          .is_needed = EVD_NEW_ARRAY(arena, bool, version->questions.count),
                          .listed = EVD_NEW_ARRAY(arena, const struct evd_question *, version->questions.count)};
    for (const struct evd_question *each = needs.questions; each < needs.questions + needs.count; each++) {
        if (is_addition(definition, &(struct evd_item){.question = each->id}, earlier))
            need_context(&needs, each, NULL);
        if (lists_addition(&needs, each, earlier)) need_for_outcome(&needs, evd_question_within(definition, each));
    }
    for (size_t i = 0; i < needs.listed_count; i++) {
        need_context(&needs, needs.listed[i], NULL);
        need_identity(&needs, needs.listed[i]);
    }
    return needs;
}

static int by_path(const void *a, const void *b) {
    const struct evd_answer *left = a, *right = b;
    const int order = evd_answer_outermost_first(left, right);
    return order != 0 ? order : evd_text_compare(left->question, right->question);
}

size_t evd_prerequisites_select(const struct evd_definition *definition, const struct evd_definition *earlier,
                                struct evd_answer *answers, size_t count, struct evd_arena *arena) {
    const struct needs needs = find_needs(definition, earlier, arena);
    const struct evd_item_index items = evd_item_index_of(definition, answers, count, arena);
    size_t kept = 0;
    for (size_t i = 0; i < count; i++) {
        const struct evd_item item = evd_item_of(&items, &answers[i]);
        if (!evd_item_is_removed(definition, &item) && !is_addition(definition, &item, earlier) &&
            needs.is_needed[evd_definition_question(definition, item.question) - needs.questions])
            answers[kept++] = answers[i];
    }
    if (kept > 1) qsort(answers, kept, sizeof *answers, by_path);
    return kept;
}
