#include "evidenced/workflow/forms.h"

#include "evidenced/domain/forms/arm_size.h"
#include "evidenced/domain/forms/measure.h"
#include "evidenced/records/keys.h"
#include "evidenced/runtime/level.h"
#include "evidenced/runtime/reader.h"
#include "evidenced/runtime/writes.h"
#include "evidenced/workflow/outcomes.h"

enum { USUAL_FORMS = 64 };

struct evd_published_forms evd_published_forms_read(struct evd_call *call) {
    struct evd_arena *arena = evd_call_arena(call);
    const struct evd_form *const *heads;
    evd_reader_fetch(call);
    size_t count = evd_reader_scan_all(call, (struct evd_scan){.index = EVD_INDEX_forms, .limit = USUAL_FORMS}, &heads);
    const struct evd_form_version **versions = EVD_NEW_ARRAY(arena, const struct evd_form_version *, count);
    for (size_t i = 0; i < count; i++) {
        evd_uuid id = evd_form_version_id(call->ids.project, heads[i]->base.id, heads[i]->published_seq);
        if (heads[i]->published_seq > 0) EVD_WANT(call, FORM_VERSION, id, &versions[i]);
        if (i + 1 == count || (i + 1) % EVD_LIMIT_PAGE == 0) evd_reader_fetch(call);
    }
    struct evd_published_forms forms = {.items = EVD_NEW_ARRAY(arena, const struct evd_definition *, count)};
    for (size_t i = 0; i < count; i++)
        if (versions[i] != NULL) forms.items[forms.count++] = evd_definition_compile(versions[i], arena);
    return forms;
}

struct evd_outcome evd_form_refuse(struct evd_call *call, const struct evd_capacity *capacity,
                                   const struct evd_question *questions, size_t count) {
    if (capacity != NULL && capacity->cap != 0 && capacity->cap < capacity->target)
        return evd_invalid(call, "/capacity/cap", EVD_ERROR_OUT_OF_RANGE);
    if (count == 0) return evd_invalid(call, "/questions", EVD_ERROR_EMPTY);
    struct evd_errors *errors = EVD_NEW(evd_call_arena(call), struct evd_errors);
    evd_errors_init(errors, evd_call_arena(call));
    evd_definition_check(questions, count, errors);
    if (errors->total == 0 && evd_questions_measure(questions, count, EVD_MEASURES(ARM_SIZE) | EVD_MEASURES(SHAM)))
        return evd_call_require_level(call, EVD_LEVEL_SAFE_DEFAULTS);
    return evd_errors_outcome(errors);
}

struct evd_form_draft *evd_form_draft_complete(struct evd_call *call, const struct evd_form_draft *draft) {
    struct evd_form_draft *whole = evd_arena_copy(evd_call_arena(call), draft, sizeof *draft);
    if (evd_call_level(call) >= EVD_LEVEL_SAFE_DEFAULTS)
        whole->questions.items =
            evd_questions_add_arm_sizes(whole->questions.items, &whole->questions.count, evd_call_arena(call));
    return whole;
}

struct evd_form_version evd_form_version_of(struct evd_call *call, const struct evd_form_draft *draft, int64_t seq) {
    draft = evd_form_draft_complete(call, draft);
    struct evd_sha256 *digest = EVD_NEW(evd_call_arena(call), struct evd_sha256);
    *digest = evd_definition_digest(draft->questions.items, draft->questions.count, evd_call_arena(call));
    return (struct evd_form_version){.base.id = evd_form_version_id(call->ids.project, draft->form, seq),
                                     .form = draft->form,
                                     .seq = seq,
                                     .digest = {(const char *)digest->bytes, sizeof digest->bytes},
                                     .published_by = call->caller,
                                     .published_at = call->now_ms,
                                     .keeps_ids = true,
                                     .questions = {draft->questions.items, draft->questions.count}};
}

void evd_definition_guard_write(struct evd_call *call, const struct evd_definition_guard *before) {
    struct evd_definition_guard guard = {.base.id = call->ids.project};
    if (before != NULL) guard = *before;
    guard.command_id = call->command_id;
    EVD_PUT_RECORD(call, definition_guard, &guard);
}
