#include "commands/session/taken_back.h"

#include "evidenced/domain/forms/answer.h"
#include "evidenced/domain/forms/sharing.h"
#include "evidenced/records/keys.h"
#include "evidenced/workflow/merge.h"

void evd_taken_back_want(struct evd_call *call, struct evd_taken_back *taken, const struct evd_definition *definition,
                         const struct evd_answer_place *places, size_t count) {
    if (count == 0) return;
    evd_uuid study = evd_path_session_study(call, call->caller);
    taken->heads = EVD_NEW_ARRAY(evd_call_arena(call), const struct evd_answer_head *, taken->base.count);
    for (size_t i = 0; i < count; i++) {
        evd_uuid context = evd_answer_context(places[i].question, places[i].path.items, places[i].path.count);
        const struct evd_pin *pin = evd_pins_find(taken->base, context);
        if (pin == NULL) continue;
        evd_uuid id =
            evd_author_head_id(call->ids.project, study, call->caller,
                               evd_head_context(evd_question_namespace(definition, places[i].question), context));
        evd_answer_head_want(call, taken->author, id, &taken->heads[pin - taken->base.items]);
    }
}

void evd_taken_back_want_below(struct evd_call *call, struct evd_taken_back *taken, const bool *below,
                               const struct evd_annotation_revision *const *pinned) {
    for (size_t i = 0; below != NULL && taken->heads != NULL && i < taken->base.count; i++)
        if (below[i]) evd_answer_head_want(call, taken->author, pinned[i]->head, &taken->heads[i]);
}

static void mark(struct evd_call *call, const struct evd_taken_back *taken, struct evd_answer_head head,
                 bool taken_back) {
    head.taken_back = taken_back;
    evd_answer_head_put(call, taken->author, &head);
}

void evd_taken_back_return(struct evd_call *call, const struct evd_taken_back *taken,
                           const struct evd_answer_head *head) {
    if (head->taken_back) mark(call, taken, *head, false);
}

void evd_taken_back_write(struct evd_call *call, const struct evd_taken_back *taken, struct evd_pins pins) {
    for (size_t i = 0; taken->heads != NULL && i < taken->base.count; i++) {
        const struct evd_answer_head *head = taken->heads[i];
        const struct evd_pin *pin = &taken->base.items[i];
        if (head == NULL || head->taken_back || evd_pins_find(pins, pin->context) != NULL) continue;
        if (!evd_uuid_equal(head->current_revision, pin->revision)) continue;
        mark(call, taken, *head, true);
    }
}
