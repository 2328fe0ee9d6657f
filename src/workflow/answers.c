#include "evidenced/workflow/answers.h"

#include "evidenced/domain/forms/answer.h"
#include "evidenced/migrations/readers/old_notes.h"
#include "evidenced/workflow/revisions.h"

static bool want_revisions(struct evd_call *call, struct evd_revision_reads *reads, struct evd_answers *answers) {
    if (answers->map == NULL) return false;
    answers->corrupt = !evd_pins_unpack(answers->map->pins, &answers->pins);
    if (answers->corrupt) return false;
    answers->revisions =
        EVD_NEW_ARRAY(evd_call_arena(call), const struct evd_annotation_revision *, answers->pins.count);
    for (size_t i = 0; i < answers->pins.count; i++)
        evd_revision_want_pinned(call, reads, answers->map, &answers->pins.items[i], &answers->revisions[i]);
    return true;
}

void evd_answers_read(struct evd_call *call, struct evd_answers *answers) {
    struct evd_revision_reads reads = {0};
    if (want_revisions(call, &reads, answers)) evd_revisions_fetch(call, &reads);
}

/* Has the author changed or withdrawn this answer since it was pinned, through another form that shares it? */
static bool has_moved(const struct evd_answers *answers, size_t at) {
    const struct evd_answer_head *head = answers->heads[at];
    if (head == NULL) return false;
    return head->taken_back || !evd_uuid_equal(head->current_revision, answers->pins.items[at].revision);
}

static bool has_current(const struct evd_answers *answers, size_t at) {
    return has_moved(answers, at) && !answers->heads[at]->taken_back;
}

void evd_answers_read_current(struct evd_call *call, struct evd_answers *answers, evd_uuid study, evd_uuid author) {
    struct evd_arena *arena = evd_call_arena(call);
    struct evd_revision_reads reads = {0};
    if (!want_revisions(call, &reads, answers)) return;
    size_t count = answers->pins.count;
    answers->heads = EVD_NEW_ARRAY(arena, const struct evd_answer_head *, count);
    answers->current = EVD_NEW_ARRAY(arena, const struct evd_annotation_revision *, count);
    struct evd_answer_heads heads = {0};
    struct evd_author_heads *own = evd_author_heads_want(call, &heads, study, author);
    evd_revisions_fetch(call, &reads);
    for (size_t i = 0; i < count; i++)
        if (answers->revisions[i] != NULL)
            evd_answer_head_want(call, own, answers->revisions[i]->head, &answers->heads[i]);
    evd_answer_heads_fetch(call, &heads);
    for (size_t i = 0; i < count; i++)
        if (has_current(answers, i))
            evd_revision_want(call, &reads, answers->heads[i]->current_revision, answers->heads[i]->pack,
                              &answers->current[i]);
    evd_revisions_fetch(call, &reads);
}

bool evd_revision_is_whole(const struct evd_annotation_revision *revision) {
    if (revision == NULL) return false;
    struct evd_sha256 digest =
        evd_revision_digest(&revision->value, revision->notes, EVD_QUOTES(revision->quotes), revision->marks);
    struct evd_text computed = {(const char *)digest.bytes, sizeof digest.bytes};
    return evd_text_equal(revision->digest, computed);
}

bool evd_answers_are_whole(const struct evd_answers *answers) {
    for (size_t i = 0; i < answers->pins.count; i++) {
        if (!evd_revision_is_whole(answers->revisions[i])) return false;
        if (answers->heads == NULL) continue;
        if (answers->heads[i] == NULL) return false;
        if (has_current(answers, i) && !evd_revision_is_whole(answers->current[i])) return false;
    }
    return !answers->corrupt;
}

struct evd_answer_revision_view *evd_revision_show(struct evd_call *call,
                                                   const struct evd_annotation_revision *revision) {
    struct evd_answer_revision_view *view = EVD_NEW(evd_call_arena(call), struct evd_answer_revision_view);
    *view = (struct evd_answer_revision_view){
        .revision = revision->base.id, .value = revision->value, .quotes = EVD_QUOTES_INIT(revision->quotes)};
    EVD_REMARKS_SHOW(view, revision, evd_call_arena(call));
    return view;
}

struct evd_answer_view evd_answer_show(struct evd_call *call, const struct evd_annotation_revision *revision) {
    struct evd_answer_view view = {.question = revision->question,
                                   .path = {revision->path.items, revision->path.count},
                                   .value = revision->value,
                                   .quotes = EVD_QUOTES_INIT(revision->quotes),
                                   .revision = revision->base.id,
                                   .copied_from = revision->copied_from};
    EVD_REMARKS_SHOW(&view, revision, evd_call_arena(call));
    return view;
}

struct evd_answer_view *evd_answers_show(struct evd_call *call, const struct evd_answers *answers) {
    struct evd_answer_view *views = EVD_NEW_ARRAY(evd_call_arena(call), struct evd_answer_view, answers->pins.count);
    for (size_t i = 0; i < answers->pins.count; i++) {
        views[i] = evd_answer_show(call, answers->revisions[i]);
        if (answers->heads == NULL || !has_moved(answers, i)) continue;
        views[i].outdated = true;
        if (has_current(answers, i)) views[i].current = evd_revision_show(call, answers->current[i]);
    }
    return views;
}
