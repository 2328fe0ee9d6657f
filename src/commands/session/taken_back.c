#include "commands/session/taken_back.h"

#include "evidenced/domain/forms/answer.h"
#include "evidenced/domain/forms/sharing.h"
#include "evidenced/records/keys.h"
#include "evidenced/workflow/merge.h"

static void want_head(struct evd_call *call, evd_uuid context, const struct evd_annotation_head **slot) {
    EVD_WANT(call, ANNOTATION_HEAD,
             evd_author_head_id(call->ids.project, evd_path_session_study(call, call->caller), call->caller, context),
             slot);
}

void evd_taken_back_want(struct evd_call *call, struct evd_taken_back *taken, const struct evd_definition *definition,
                         const struct evd_answer_place *places, size_t count) {
    const struct evd_annotation_head **heads =
        EVD_NEW_ARRAY(evd_call_arena(call), const struct evd_annotation_head *, count);
    evd_uuid *contexts = EVD_NEW_ARRAY(evd_call_arena(call), evd_uuid, count);
    for (size_t i = 0; i < count; i++) {
        contexts[i] = evd_answer_context(places[i].question, places[i].path.items, places[i].path.count);
        want_head(call, evd_head_context(evd_question_namespace(definition, places[i].question), contexts[i]),
                  &heads[i]);
    }
    *taken = (struct evd_taken_back){.places = contexts, .named = heads, .place_count = count};
}

void evd_taken_back_read(struct evd_call *call, struct evd_taken_back *taken, struct evd_pins base, const bool *below,
                         const struct evd_annotation_revision *const *pinned) {
    taken->base = base;
    if (taken->place_count == 0 || base.count == 0) return;
    taken->heads = EVD_NEW_ARRAY(evd_call_arena(call), const struct evd_annotation_head *, base.count);
    for (size_t i = 0; i < taken->place_count; i++) {
        const struct evd_pin *pin = evd_pins_find(base, taken->places[i]);
        if (pin != NULL) taken->heads[pin - base.items] = taken->named[i];
    }
    for (size_t i = 0; below != NULL && i < base.count; i++)
        if (below[i]) EVD_WANT(call, ANNOTATION_HEAD, pinned[i]->head, &taken->heads[i]);
    evd_reader_fetch(call);
}

static void mark(struct evd_call *call, const struct evd_annotation_head *head, bool taken_back) {
    struct evd_annotation_head *changed = EVD_CHANGE(call, annotation_head, head);
    changed->taken_back = taken_back;
    EVD_REPLACE_RECORD(call, annotation_head, changed);
}

void evd_taken_back_return(struct evd_call *call, const struct evd_annotation_head *head) {
    if (head->taken_back) mark(call, head, false);
}

void evd_taken_back_write(struct evd_call *call, const struct evd_taken_back *taken, struct evd_pins pins) {
    for (size_t i = 0; taken->heads != NULL && i < taken->base.count; i++) {
        const struct evd_annotation_head *head = taken->heads[i];
        const struct evd_pin *pin = &taken->base.items[i];
        if (head == NULL || head->taken_back || evd_pins_find(pins, pin->context) != NULL) continue;
        if (!evd_uuid_equal(head->current_revision, pin->revision)) continue;
        mark(call, head, true);
    }
}
