#include "evidenced/workflow/present_names.h"

#include "evidenced/records/keys.h"
#include "evidenced/records/list.h"
#include "evidenced/runtime/reader.h"
#include "evidenced/workflow/glossary.h"

#include <stdlib.h>

/* So that a view's cost is bounded. A name that was given up before these versions is shown as the study's own. */
enum { MOST_VERSIONS = 32 };

struct evd_renames {
    const struct evd_form_version *published;
    const struct evd_glossary *glossary;
};

const struct evd_renames *evd_renames_read(struct evd_call *call, const struct evd_form *form) {
    if (form == NULL || form->published_seq < 2) return NULL;
    evd_uuid id = form->base.id;
    struct evd_renames *renames = EVD_NEW(evd_call_arena(call), struct evd_renames);
    EVD_WANT(call, FORM_VERSION, evd_form_version_id(call->ids.project, id, form->published_seq), &renames->published);
    evd_reader_fetch(call);
    if (renames->published == NULL || !evd_form_version_asks_outcomes(renames->published)) return NULL;
    struct evd_glossary *glossary = evd_glossary_read_recent(call, (struct evd_uuids){&id, 1}, MOST_VERSIONS);
    if (glossary == NULL) return NULL;
    evd_glossary_finish(glossary, evd_call_arena(call));
    renames->glossary = glossary;
    return glossary->has_renamed_outcomes ? renames : NULL;
}

static struct evd_present_name shown(const struct evd_annotation_revision *answer, struct evd_text name) {
    return (struct evd_present_name){.question = answer->question,
                                     .path = {answer->path.items, answer->path.count},
                                     .value = answer->value,
                                     .name = name};
}

struct evd_present_names evd_present_names_show(const struct evd_renames *renames, struct evd_named_answers answers,
                                                struct evd_arena *arena) {
    struct evd_present_names view = {0};
    if (renames == NULL) return view;
    const struct evd_text *names = evd_present_names_of(answers, renames->published, renames->glossary, arena);
    for (size_t i = 0; i < answers.count; i++)
        if (names[i].size_bytes > 0) *EVD_LIST_APPEND(arena, view) = shown(answers.revisions[i], names[i]);
    return view;
}

/* Adds those whose row and value are not in `listed` yet. */
static void add_candidate(struct evd_present_names *view, struct evd_uuid_map *listed,
                          const struct evd_renames *renames, const struct evd_comparison *comparison,
                          const struct evd_candidate *candidate) {
    struct evd_arena *arena = listed->arena;
    const struct evd_named_answers answers = {
        .revisions = candidate->revisions, .count = candidate->count, .seen_seq = candidate->form_version_seq};
    const struct evd_text *names = evd_present_names_of(answers, renames->published, renames->glossary, arena);
    for (size_t i = 0; i < answers.count && view->count < EVD_LIMIT_COMPARED_ANSWERS; i++) {
        const struct evd_annotation_revision *own = answers.revisions[i];
        const struct evd_compared *row =
            names[i].size_bytes == 0 ? NULL : evd_comparison_find_own(comparison, candidate->author, own);
        if (row == NULL) continue;
        const struct evd_text parts[] = {evd_uuid_part(&row->context), own->value.text};
        if (!evd_uuid_map_add(listed, evd_uuid_derive("presentName", parts, 2))) continue;
        struct evd_present_name *name = EVD_LIST_APPEND(arena, *view);
        *name = shown(own, names[i]);
        name->path.count = row->first->path_count;
        if (name->path.count > 0)
            name->path.items = evd_arena_copy(arena, row->first->path, name->path.count * sizeof *name->path.items);
    }
}

/* Only the rows and the values decide the order, because that of a reviewer's answers would tell who she is. */
static int compare_names(const void *left, const void *right) {
    const struct evd_present_name *a = left, *b = right;
    const int order = evd_uuid_compare(evd_answer_context(a->question, a->path.items, a->path.count),
                                       evd_answer_context(b->question, b->path.items, b->path.count));
    return order != 0 ? order : evd_text_compare(a->value.text, b->value.text);
}

struct evd_present_names evd_present_names_show_compared(const struct evd_renames *renames,
                                                         const struct evd_comparison *comparison,
                                                         struct evd_arena *arena) {
    struct evd_present_names view = {0};
    if (renames == NULL) return view;
    struct evd_uuid_map listed;
    evd_uuid_map_init(&listed, arena, comparison->row_count + 1);
    for (size_t i = 0; i < comparison->candidate_count; i++)
        add_candidate(&view, &listed, renames, comparison, &comparison->candidates[i]);
    if (view.count > 1) qsort(view.items, view.count, sizeof *view.items, compare_names);
    return view;
}
