#include "evidenced/domain/forms/item.h"

#include "evidenced/base/arena.h"
#include "evidenced/domain/forms/late_items.h"
#include "evidenced/domain/forms/measure.h"

static evd_uuid instance_key(const struct evd_path_step *path, size_t depth) {
    return evd_answer_context(path[depth - 1].question, path, depth);
}

struct evd_item_index evd_item_index_of(const struct evd_definition *definition, const struct evd_answer *answers,
                                        size_t count, struct evd_arena *arena) {
    struct evd_item_index index = {.definition = definition};
    evd_uuid_map_init(&index.by_instance, arena, count / 2);
    evd_item_index_add(&index, answers, count);
    return index;
}

/* Fills the names that `item` lacks. */
static void take_names(struct evd_item *item, const struct evd_item *from) {
    if (item->subgroup.size_bytes == 0) item->subgroup = from->subgroup;
    if (item->outcome.size_bytes > 0) return;
    item->list = from->list;
    item->outcome = from->outcome;
}

void evd_item_index_add(struct evd_item_index *index, const struct evd_answer *answers, size_t count) {
    for (const struct evd_answer *answer = answers; answer < answers + count; answer++) {
        if (answer->path_count == 0 || answer->value->kind != EVD_ANSWER_TEXT) continue;
        const struct evd_question *question = evd_definition_question(index->definition, answer->question);
        const enum evd_measure measure = question == NULL ? EVD_NONE_OF_measure : evd_question_measure(question);
        if (measure != EVD_MEASURE_LISTED_OUTCOME && measure != EVD_MEASURE_SUBGROUP) continue;
        const evd_uuid key = instance_key(answer->path, answer->path_count);
        struct evd_item *names = evd_uuid_map_get(&index->by_instance, key);
        if (names == NULL) {
            names = EVD_NEW(index->by_instance.arena, struct evd_item);
            evd_uuid_map_put(&index->by_instance, key, names);
        }
        if (measure == EVD_MEASURE_SUBGROUP)
            take_names(names, &(struct evd_item){.subgroup = evd_text_trim(answer->value->text)});
        else
            take_names(names, &(struct evd_item){.list = answer->question, .outcome = answer->value->text});
    }
}

struct evd_item evd_item_of(const struct evd_item_index *index, const struct evd_answer *answer) {
    struct evd_item item = {.question = answer->question, .path = answer->path, .path_count = answer->path_count};
    for (size_t depth = answer->path_count; depth > 0; depth--) {
        const struct evd_item *names = evd_uuid_map_get(&index->by_instance, instance_key(answer->path, depth));
        if (names != NULL) take_names(&item, names);
    }
    return item;
}

/* The ids of the groups on its path, and then its own. `at` runs up to path_count. */
static struct evd_text question_at(const struct evd_item *item, size_t at) {
    return at < item->path_count ? item->path[at].question : item->question;
}

static const struct evd_question_option *find_outcome(const struct evd_definition *definition,
                                                      const struct evd_item *item) {
    const struct evd_question *list = evd_definition_question(definition, item->list);
    return list == NULL ? NULL : evd_question_find_option(list, item->outcome);
}

bool evd_item_is_deleted(const struct evd_definition *definition, const struct evd_item *item) {
    for (size_t at = 0; at <= item->path_count; at++)
        if (evd_definition_question(definition, question_at(item, at)) == NULL) return true;
    return false;
}

bool evd_item_is_removed(const struct evd_definition *definition, const struct evd_item *item) {
    return evd_item_is_deleted(definition, item) ||
           (item->outcome.size_bytes > 0 && find_outcome(definition, item) == NULL);
}

bool evd_item_is_newer(const struct evd_definition *definition, const struct evd_item *item,
                       const struct evd_definition *earlier) {
    for (size_t at = 0; at <= item->path_count; at++) {
        const struct evd_question *now = evd_definition_question(definition, question_at(item, at)),
                                  *then = evd_definition_question(earlier, question_at(item, at));
        if (now != NULL &&
            (then == NULL || !evd_questions_share_shape(then, now) || (now->required && !then->required)))
            return true;
    }
    const struct evd_question_option *now = item->outcome.size_bytes == 0 ? NULL : find_outcome(definition, item);
    if (now == NULL || now->outcome == NULL) return false;
    const struct evd_question_option *then = find_outcome(earlier, item);
    return then == NULL ||
           (evd_option_lists_subgroup(now, item->subgroup) && !evd_option_lists_subgroup(then, item->subgroup));
}

int64_t evd_item_seq(const struct evd_definition *definition, const struct evd_item *item,
                     struct evd_form_versions known) {
    int64_t seq = 1;
    for (size_t i = 0; i < known.count; i++) {
        const int64_t own_seq = evd_definition_version(known.items[i])->seq;
        if (own_seq >= seq && own_seq < evd_definition_version(definition)->seq &&
            evd_item_is_newer(definition, item, known.items[i]))
            seq = own_seq + 1;
    }
    return seq;
}
