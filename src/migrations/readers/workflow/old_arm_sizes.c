/* Needed for answers that releases up to 0.9.0 stored. */
#include "evidenced/migrations/readers/workflow/old_arm_sizes.h"

#include "evidenced/domain/forms/arm_size.h"
#include "evidenced/records/keys.h"
#include "evidenced/records/list.h"

static struct evd_revision_list list_of_answers(const struct evd_answers *answers) {
    return evd_answers_are_whole(answers) ? (struct evd_revision_list){answers->revisions, answers->pins.count}
                                          : (struct evd_revision_list){0};
}

/* `answered_seq` is a form version that must not ask for an arm's n, or 0. */
static struct evd_revision_list read_with_sizes(struct evd_call *call, evd_uuid form_id, int64_t answered_seq,
                                                struct evd_revision_list answers) {
    const struct evd_form *form;
    const struct evd_form_version *published, *answered = NULL;
    if (!evd_old_notes_may_give_size(answers)) return answers;
    EVD_WANT(call, FORM, form_id, &form);
    evd_reader_fetch(call);
    if (form == NULL || form->published_seq == answered_seq) return answers;
    EVD_WANT(call, FORM_VERSION, evd_form_version_id(call->ids.project, form_id, form->published_seq), &published);
    if (answered_seq > 0)
        EVD_WANT(call, FORM_VERSION, evd_form_version_id(call->ids.project, form_id, answered_seq), &answered);
    evd_reader_fetch(call);
    if (published == NULL ||
        (answered != NULL && evd_questions_ask_arm_size(answered->questions.items, answered->questions.count)))
        return answers;
    return evd_old_notes_read(answers, evd_definition_compile(published, evd_call_arena(call)), true,
                              evd_call_arena(call));
}

struct evd_revision_list evd_old_session_sizes_read(struct evd_call *call,
                                                    const struct evd_form_session_version *version,
                                                    const struct evd_answers *answers) {
    const struct evd_revision_list stored = list_of_answers(answers);
    return version->has_arm_sizes ? stored : read_with_sizes(call, version->form, 0, stored);
}

struct evd_revision_list evd_old_gold_sizes_read(struct evd_call *call, const struct evd_gold_snapshot *gold,
                                                 const struct evd_answers *answers) {
    return read_with_sizes(call, gold->form, gold->form_version, list_of_answers(answers));
}

static struct evd_revision_list list_of_changes(const struct evd_draft_content *content, struct evd_arena *arena) {
    const size_t count = content->answers.count;
    struct evd_annotation_revision *revisions = EVD_NEW_ARRAY(arena, struct evd_annotation_revision, count);
    struct evd_revision_list list = {EVD_NEW_ARRAY(arena, const struct evd_annotation_revision *, count), count};
    for (size_t i = 0; i < count; i++) {
        const struct evd_answer_change *change = &content->answers.items[i];
        revisions[i] = (struct evd_annotation_revision){.question = change->question,
                                                        .path = {change->path.items, change->path.count},
                                                        .value = change->value,
                                                        .notes = change->notes,
                                                        .quotes = EVD_QUOTES_INIT(change->quotes),
                                                        .marks = change->marks};
        list.items[i] = &revisions[i];
    }
    return list;
}

static struct evd_answer_change change_of_size(const struct evd_annotation_revision *size) {
    return (struct evd_answer_change){.question = size->question,
                                      .path = {size->path.items, size->path.count},
                                      .value = size->value,
                                      .quotes = EVD_QUOTES_INIT(size->quotes)};
}

/* Is it withdrawn itself, or with an element above it? */
static bool is_size_withdrawn(const struct evd_answer *size, const struct evd_draft_content *given,
                              struct evd_arena *arena) {
    const evd_uuid context = evd_context_of(size);
    for (size_t i = 0; i < given->withdrawn.count; i++) {
        const struct evd_answer_place *place = &given->withdrawn.items[i];
        if (evd_uuid_equal(evd_answer_context(place->question, place->path.items, place->path.count), context))
            return true;
    }
    return evd_answers_below(size, 1, given->withdrawn.items, given->withdrawn.count, arena)[0];
}

static struct evd_answer place_of(const struct evd_annotation_revision *size) {
    return (struct evd_answer){.question = size->question, .path = size->path.items, .path_count = size->path.count};
}

struct evd_draft_content evd_old_draft_sizes_read(struct evd_call *call, struct evd_draft_content stored,
                                                  int64_t form_version) {
    struct evd_arena *arena = evd_call_arena(call);
    const struct evd_revision_list changes = list_of_changes(&stored, arena),
                                   read = read_with_sizes(call, call->ids.form, form_version, changes);
    if (read.items == changes.items) return stored;
    struct evd_draft_content all = stored;
    all.answers.items = EVD_ARRAY_COPY(arena, stored.answers.items, changes.count, read.count - changes.count);
    for (size_t i = 0; i < changes.count; i++) {
        all.answers.items[i].notes = read.items[i]->notes;
        all.answers.items[i].marks = read.items[i]->marks;
    }
    for (size_t i = changes.count; i < read.count; i++) {
        const struct evd_answer size = place_of(read.items[i]);
        if (!is_size_withdrawn(&size, &stored, arena))
            all.answers.items[all.answers.count++] = change_of_size(read.items[i]);
    }
    return all;
}

struct evd_draft_content evd_old_adopted_sizes_read(struct evd_call *call, const struct evd_draft_copy *copy,
                                                    int64_t form_version) {
    const struct evd_draft_content stored = *copy->content;
    /* A draft on a form version without the question cannot store an n, and gets it from the notes when it is read. */
    const bool is_read_later =
        evd_old_draft_sizes_read(call, stored, form_version).answers.items != stored.answers.items;
    return is_read_later ? stored : evd_old_draft_sizes_read(call, stored, copy->form_version);
}

static struct evd_answer_change *find_size_change(const struct evd_answer *size, const struct evd_draft_content *all) {
    for (size_t i = 0; i < all->answers.count; i++) {
        struct evd_answer_change *change = &all->answers.items[i];
        if (evd_text_equal(change->question, size->question) &&
            evd_uuid_equal(evd_answer_context(change->question, change->path.items, change->path.count),
                           evd_context_of(size)))
            return change;
    }
    return NULL;
}

struct evd_draft_content evd_old_sizes_add(struct evd_call *call, const struct evd_pin_map *base,
                                           const struct evd_definition *definition, struct evd_draft_content given) {
    struct evd_arena *arena = evd_call_arena(call);
    struct evd_answers answers = {.map = base};
    evd_answers_read(call, &answers);
    const struct evd_revision_list stored = list_of_answers(&answers),
                                   read = evd_old_notes_read(stored, definition, true, arena);
    if (read.count == stored.count) return given;
    struct evd_draft_content all = given;
    all.answers.items = EVD_ARRAY_COPY(arena, given.answers.items, given.answers.count, read.count - stored.count);
    for (size_t i = stored.count; i < read.count; i++) {
        const struct evd_annotation_revision *shown = read.items[i];
        const struct evd_answer size = place_of(shown);
        struct evd_answer_change *change = find_size_change(&size, &all);
        /* The client names the revision that it was shown, which is the arm's. */
        if (change != NULL && evd_uuid_equal(change->base_revision, shown->base.id))
            change->base_revision = evd_uuid_nil();
        if (change != NULL || is_size_withdrawn(&size, &given, arena)) continue;
        all.answers.items[all.answers.count++] = change_of_size(shown);
    }
    return all;
}
