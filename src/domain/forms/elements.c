#include "evidenced/domain/forms/elements.h"

#include "evidenced/base/arena.h"
#include "evidenced/base/buffer.h"

#include <assert.h>

static struct evd_text option_label(const struct evd_dataset_question *question, struct evd_text id) {
    const struct evd_dataset_option *option = evd_dataset_option(question, id);
    return option == NULL ? id : option->label;
}

static int compare_ids(const void *left, const void *right) {
    const struct evd_element *const *a = left, *const *b = right;
    return evd_text_compare((*a)->id, (*b)->id);
}

static bool is_step(const struct evd_element *element, const struct evd_path_step *step) {
    return evd_text_equal(element->question->id, step->question) && evd_text_equal(element->id, step->element);
}

struct evd_elements evd_elements_of(const struct evd_dataset *dataset, const struct evd_dataset_session *session,
                                    struct evd_arena *arena) {
    size_t most = 1, depth = 0;
    for (size_t i = 0; i < session->row_count; i++)
        most += session->rows[i].depth;
    struct evd_elements elements = {
        .dataset = dataset, .items = EVD_NEW_ARRAY(arena, struct evd_element, most), .count = 1};
    struct evd_element *open[EVD_LIMIT_QUESTION_DEPTH + 1] = {elements.items};
    for (const struct evd_dataset_row *row = session->rows; row < session->rows + session->row_count; row++) {
        assert(row->depth <= EVD_LIMIT_QUESTION_DEPTH);
        size_t shared = 0;
        while (shared < depth && shared < row->depth && is_step(open[shared + 1], &row->path[shared]))
            shared++;
        /* An option that holds only instances has no row, so a row can open several elements. */
        for (depth = shared; depth < row->depth; depth++) {
            const struct evd_dataset_question *question = evd_dataset_question(dataset, row->path[depth].question);
            assert(question != NULL); /* evd_dataset_arrange placed the row under it */
            open[depth]->has_children = true;
            open[depth + 1] = &elements.items[elements.count++];
            *open[depth + 1] = (struct evd_element){.parent = open[depth],
                                                    .question = question,
                                                    .id = row->path[depth].element,
                                                    .name = option_label(question, row->path[depth].element),
                                                    .depth = depth + 1};
        }
        open[depth]->name = row->name;
        open[depth]->answers = row->answers;
        open[depth]->answer_count = row->answer_count;
    }
    elements.by_id = EVD_NEW_ARRAY(arena, const struct evd_element *, elements.count);
    for (size_t i = 1; i < elements.count; i++)
        elements.by_id[i - 1] = &elements.items[i];
    qsort(elements.by_id, elements.count - 1, sizeof(void *), compare_ids);
    return elements;
}

const struct evd_element *evd_elements_find(const struct evd_elements *elements, struct evd_text id) {
    const struct evd_element wanted = {.id = id}, *key = &wanted;
    const struct evd_element *const *found =
        bsearch(&key, elements->by_id, elements->count - 1, sizeof(void *), compare_ids);
    return found == NULL ? NULL : *found;
}

static struct evd_text name_of(const struct evd_elements *elements, const struct evd_dataset_question *question,
                               struct evd_text id) {
    const struct evd_element *target =
        question->kind == EVD_QUESTION_REFERENCE ? evd_elements_find(elements, id) : NULL;
    return target != NULL ? target->name : option_label(question, id);
}

struct evd_text evd_elements_answer_text(const struct evd_elements *elements, const struct evd_dataset_answer *answer,
                                         struct evd_arena *arena) {
    const struct evd_answer_value *value = &answer->revision->value;
    if (answer->depth < answer->revision->path.count)
        return option_label(answer->question, answer->revision->path.items[answer->depth].element);
    if (answer->label.size_bytes > 0) return answer->label;
    if (value->kind == EVD_ANSWER_TEXT) return option_label(answer->question, value->text);
    if (value->kind != EVD_ANSWER_TEXTS) return evd_dataset_value_text(value, arena);
    struct evd_buffer out;
    evd_buffer_init(&out, arena, 32);
    for (size_t i = 0; i < value->texts.count; i++) {
        if (i > 0) evd_buffer_add_text(&out, EVD_TEXT("; "));
        evd_buffer_add_text(&out, name_of(elements, answer->question, value->texts.items[i]));
    }
    return evd_buffer_text(&out);
}

bool evd_question_is_of_item(const struct evd_question *question, const struct evd_question *item) {
    return evd_text_starts_with(question->id, item->id) &&
           (question->id.size_bytes == item->id.size_bytes || question->id.bytes[item->id.size_bytes] == '.');
}

const struct evd_question *evd_question_within(const struct evd_definition *definition,
                                               const struct evd_question *question) {
    const struct evd_question *frame[EVD_LIMIT_QUESTION_DEPTH];
    size_t length = evd_definition_frame(definition, question, frame);
    return length == 0 ? NULL : frame[length - 1];
}
