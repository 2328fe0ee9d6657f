#include "evidenced/domain/forms/outcome_list.h"

#include "evidenced/base/arena.h"
#include "evidenced/domain/results/measure.h"
#include "evidenced/records/bson.h"

#include <assert.h>

static bool is_in(struct evd_outcome_list_change change, struct evd_text id) {
    for (size_t i = 0; i < change.count; i++)
        if (evd_text_equal(change.outcomes[i].id, id)) return true;
    return false;
}

static void change_list(struct evd_outcome_list_change change, struct evd_question *list, struct evd_arena *arena) {
    struct evd_question_option *options =
        EVD_NEW_ARRAY(arena, struct evd_question_option, change.count + list->options.count);
    size_t count = 0;
    for (size_t i = 0; i < change.count; i++) {
        const struct evd_question_option *option = &change.outcomes[i],
                                         *before = evd_question_find_option(change.published, option->id);
        if (before != NULL && evd_bson_equal(&evd_type_question_option, before, option, arena))
            option = evd_question_find_option(list, option->id);
        if (option != NULL) options[count++] = *option;
    }
    for (size_t i = 0; i < list->options.count; i++) {
        const struct evd_question_option *own = &list->options.items[i];
        const bool is_published = evd_question_find_option(change.published, own->id) != NULL;
        if (!is_in(change, own->id) && (own->outcome == NULL || !is_published)) options[count++] = *own;
    }
    list->options.items = options;
    list->options.count = count;
}

struct evd_question *evd_outcome_list_apply(struct evd_outcome_list_change change, const struct evd_question *questions,
                                            size_t count, struct evd_arena *arena) {
    assert(evd_question_measure(change.published) == EVD_MEASURE_LISTED_OUTCOME);
    struct evd_question *changed = evd_arena_copy(arena, questions, count * sizeof *questions);
    for (size_t i = 0; i < count; i++)
        if (evd_text_equal(changed[i].id, change.published->id) &&
            evd_question_measure(&changed[i]) == EVD_MEASURE_LISTED_OUTCOME)
            change_list(change, &changed[i], arena);
    return changed;
}
