#include "domain/reconciliation/place.h"

#include "evidenced/base/buffer.h"

enum { USUAL_PLACE_BYTES = 100 };

/* The instance or option at the end of the path. */
/* Empty if the comparison lacks the element. */
static struct evd_text name_at(const struct evd_comparison *comparison, const struct evd_path_step *path,
                               size_t depth) {
    const struct evd_path_step *step = &path[depth - 1];
    const struct evd_compared *row = evd_comparison_find(comparison, evd_answer_context(step->question, path, depth));
    if (row == NULL) return (struct evd_text){0};
    const struct evd_question_option *option = evd_question_find_option(row->question, step->element);
    return option != NULL ? option->label : row->first->value->text;
}

static void add_element(struct evd_buffer *place, const struct evd_comparison *comparison,
                        const struct evd_path_step *path, size_t depth) {
    const struct evd_text name = name_at(comparison, path, depth);
    if (name.bytes != NULL) evd_buffer_print(place, ", " EVD_TEXT_FMT, EVD_TEXT_ARG(name));
}

struct evd_text evd_compared_table(const struct evd_comparison *comparison, const struct evd_compared *row) {
    return row->first->path_count == 0 ? ((struct evd_text){0}) : name_at(comparison, row->first->path, 1);
}

/* A result's row is known by its arm. Targets that are nested themselves are not found. */
static void add_targets(struct evd_buffer *place, const struct evd_comparison *comparison,
                        const struct evd_answer *answer) {
    const struct evd_form_version *version = evd_definition_version(comparison->definition);
    for (size_t i = 0; i < version->questions.count; i++) {
        const struct evd_question *question = &version->questions.items[i];
        if (question->kind.value != EVD_QUESTION_REFERENCE || evd_text_equal(question->id, answer->question)) continue;
        const struct evd_compared *row =
            evd_comparison_find(comparison, evd_answer_context(question->id, answer->path, answer->path_count));
        for (size_t k = 0; row != NULL && k < row->first->value->texts.count; k++) {
            const struct evd_path_step target = {.question = question->target,
                                                 .element = row->first->value->texts.items[k]};
            add_element(place, comparison, &target, 1);
        }
    }
}

struct evd_text evd_compared_place(const struct evd_comparison *comparison, const struct evd_compared *row,
                                   struct evd_arena *arena) {
    struct evd_buffer place;
    evd_buffer_init(&place, arena, USUAL_PLACE_BYTES);
    if (row->first->path_count > 0) add_targets(&place, comparison, row->first);
    for (size_t depth = row->first->path_count; depth > 0; depth--)
        add_element(&place, comparison, row->first->path, depth);
    return evd_buffer_text(&place);
}
