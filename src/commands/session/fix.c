/*
 * Fix: accept newer values for outdated answers. An answer is outdated when its head has a later revision than the
 * session pins, because the author changed it in another form or a publication mapped its option. The new version pins
 * the current revision of the answers that the request names, and changes no others.
 */
#include "commands/session/session.h"
#include "evidenced/domain/forms/sharing.h"
#include "evidenced/domain/sessions/session_size.h"
#include "evidenced/records/keys.h"
#include "evidenced/workflow/revisions.h"

struct fix {
    struct evd_session_reads read;
    struct evd_revision_reads revisions;
    struct evd_answer_heads heads;
    struct evd_author_heads *own_heads;
    struct evd_changed_answer *named;
    struct evd_answer_change *asked; /* for each of `named`, what the request says */
    /* The revision that the reviewer saw, if it is no longer current. */
    const struct evd_annotation_revision **declared;
    struct evd_pin *changes;
    size_t count;
    const struct evd_annotation_revision **kept; /* the revision of each base pin; NULL if not needed */
    struct evd_exposed exposed;
    struct evd_pins pins; /* of the new version */
    struct evd_errors errors;
};

static struct evd_session_bases bases_of(const struct evd_call *call) {
    const struct evd_fix_request *request = call->request;
    return (struct evd_session_bases){
        .stage = request->stage, .base_version = request->base_version, .draft = request->draft};
}

/* Read. */

static void want_first(struct evd_call *call) {
    const struct evd_fix_request *request = call->request;
    struct fix *state = call->state;
    state->own_heads =
        evd_author_heads_want(call, &state->heads, evd_path_session_study(call, call->caller), call->caller);
    evd_exposed_want(call, &state->exposed, request->exposures.items, request->exposures.count);
}

/* The request names no form version, so the definition can only be named once the base version is read. */
static void want_definition(struct evd_call *call) {
    struct fix *state = call->state;
    evd_exposed_find(call, &state->exposed);
    if (state->read.base_version != NULL)
        evd_reader_want_definition(call, state->read.base_version->form_version, &state->read.definition);
}

static void read_heads(struct evd_call *call, struct fix *state) {
    const struct evd_fix_request *request = call->request;
    state->count = request->answers.count;
    state->named = EVD_NEW_ARRAY(evd_call_arena(call), struct evd_changed_answer, state->count);
    state->asked = EVD_NEW_ARRAY(evd_call_arena(call), struct evd_answer_change, state->count);
    state->declared = EVD_NEW_ARRAY(evd_call_arena(call), const struct evd_annotation_revision *, state->count);
    for (size_t i = 0; i < state->count; i++) {
        const struct evd_fixed_answer *given = &request->answers.items[i];
        struct evd_changed_answer *answer = &state->named[i];
        state->asked[i] = (struct evd_answer_change){.question = given->question, .base_revision = given->revision};
        state->asked[i].path.items = given->path.items;
        state->asked[i].path.count = given->path.count;
        answer->asked = &state->asked[i];
        answer->context = evd_answer_context(given->question, given->path.items, given->path.count);
        evd_uuid answer_namespace = evd_question_namespace(state->read.definition, given->question);
        answer->head_id = evd_author_head_id(call->ids.project, evd_path_session_study(call, call->caller),
                                             call->caller, evd_head_context(answer_namespace, answer->context));
        evd_answer_head_want(call, state->own_heads, answer->head_id, &answer->head);
    }
    evd_answer_heads_fetch(call, &state->heads);
}

/* Names each head's current revision, and also the one that the reviewer saw if that differs. */
static void want_values(struct evd_call *call, struct fix *state) {
    const struct evd_fix_request *request = call->request;
    for (size_t i = 0; i < state->count; i++) {
        struct evd_changed_answer *answer = &state->named[i];
        if (answer->head == NULL) continue;
        bool moved = !evd_uuid_equal(answer->head->current_revision, request->answers.items[i].revision);
        answer->effect = moved ? EVD_ANSWER_STALE : EVD_ANSWER_SAME;
        answer->pinned = answer->head->current_revision;
        answer->pack = answer->head->pack;
        evd_revision_want(call, &state->revisions, answer->pinned, answer->pack, &answer->current);
        if (moved) evd_revision_want_unpacked(call, request->answers.items[i].revision, &state->declared[i]);
    }
}

/*
 * Does the request name a reference? It may point to instances that only the other form's session has, so all answers
 * must be checked together.
 */
static bool moves_references(const struct fix *state) {
    for (size_t i = 0; state->read.definition != NULL && i < state->count; i++) {
        const struct evd_question *question = evd_definition_question(state->read.definition, state->asked[i].question);
        if (question != NULL && question->kind.value == EVD_QUESTION_REFERENCE) return true;
    }
    return false;
}

static bool moves_long_answer(const struct fix *state) {
    for (size_t i = 0; i < state->count; i++) {
        if (state->named[i].current == NULL) continue;
        struct evd_answer answer = evd_session_answer_of(state->named[i].current);
        if (evd_answer_size_bytes(&answer) > EVD_LONG_ANSWER_BYTES) return true;
    }
    return false;
}

static void want_kept(struct evd_call *call, struct fix *state) {
    struct evd_pins base = state->read.base_pins;
    if (!state->read.is_pinned) return;
    state->kept = EVD_NEW_ARRAY(evd_call_arena(call), const struct evd_annotation_revision *, base.count);
    for (size_t i = 0; i < base.count; i++)
        evd_revision_want_pinned(call, &state->revisions, state->read.base_map, &base.items[i], &state->kept[i]);
}

/* Searches the study's packs for the revisions that the reviewer saw, if they are not records of their own. */
static void search_declared(struct evd_call *call, struct fix *state) {
    evd_uuid *ids = EVD_NEW_ARRAY(evd_call_arena(call), evd_uuid, state->count);
    for (size_t i = 0; i < state->count; i++)
        if (state->named[i].head != NULL && state->named[i].effect == EVD_ANSWER_STALE)
            ids[i] = state->asked[i].base_revision;
    (void)evd_revisions_search(call, (struct evd_revision_search){.study = state->read.study,
                                                                  .is_own = true,
                                                                  .ids = ids,
                                                                  .count = state->count,
                                                                  .revisions = state->declared});
}

static void fix_read(struct evd_call *call) {
    struct fix *state = EVD_CALL_STATE(call, fix);
    evd_session_read(call, &state->read, bases_of(call), want_first, want_definition);
    read_heads(call, state);
    want_values(call, state);
    if (moves_references(state)) want_kept(call, state);
    evd_revisions_fetch(call, &state->revisions);
    if (state->kept == NULL && moves_long_answer(state)) {
        want_kept(call, state);
        evd_revisions_fetch(call, &state->revisions);
    }
    search_declared(call, state);
}

/* Refuse. */

/*
 * Copies the value that the reviewer saw for the StaleBase response, but only if it is a revision of this same answer.
 * Otherwise a request could read any revision by its id.
 */
static void copy_declared(struct fix *state, size_t at) {
    const struct evd_annotation_revision *declared = state->declared[at];
    if (declared == NULL || !evd_uuid_equal(declared->head, state->named[at].head_id)) return;
    state->asked[at].value = declared->value;
    state->asked[at].notes = declared->notes;
    state->asked[at].marks = declared->marks;
    state->asked[at].quotes.items = declared->quotes.items;
    state->asked[at].quotes.count = declared->quotes.count;
}

static struct evd_outcome refuse_stale_answers(struct evd_call *call, struct fix *state) {
    for (size_t i = 0; i < state->count; i++)
        copy_declared(state, i);
    return evd_session_refuse_stale_answers(call, state->named, state->count);
}

static struct evd_answer answer_of(struct evd_call *call, const struct fix *state, size_t at) {
    struct evd_answer answer = evd_session_answer_of(state->named[at].current);
    answer.pointer = evd_text_print(evd_call_arena(call), "/answers/%zu", at);
    return answer;
}

/* Checks that the answer is outdated, and that its new value is valid here: it may have been given in another form. */
static void check_named(struct evd_call *call, struct fix *state, size_t at) {
    const struct evd_changed_answer *answer = &state->named[at];
    const struct evd_pin *pin = evd_pins_find(state->read.base_pins, answer->context);
    struct evd_text pointer = evd_text_print(evd_call_arena(call), "/answers/%zu", at);
    if (pin == NULL || answer->head == NULL) {
        (void)evd_errors_note(&state->errors, pointer, EVD_ERROR_NOT_ANSWERED);
    } else if (answer->head->taken_back) {
        (void)evd_errors_note(&state->errors, pointer, EVD_ERROR_TAKEN_BACK);
    } else if (evd_uuid_equal(pin->revision, answer->pinned)) {
        (void)evd_errors_note(&state->errors, pointer, EVD_ERROR_NOT_OUTDATED);
    } else {
        struct evd_answer current = answer_of(call, state, at);
        evd_answer_check(state->read.definition, &current, state->pins, &state->errors);
    }
}

/* The checks that need all answers of the new version: their size, and the targets of references. */
static struct evd_outcome check_whole(struct evd_call *call, struct fix *state) {
    struct evd_pins base = state->read.base_pins, changes = {state->changes, state->count};
    struct evd_answer *answers = EVD_NEW_ARRAY(evd_call_arena(call), struct evd_answer, base.count + state->count);
    size_t count = 0;
    for (size_t i = 0; i < base.count; i++)
        if (evd_pins_find(changes, base.items[i].context) == NULL)
            answers[count++] = evd_session_answer_of(state->kept[i]);
    for (size_t i = 0; i < state->count; i++)
        answers[count++] = answer_of(call, state, i);
    struct evd_outcome size =
        moves_long_answer(state) ? evd_session_size_refuse(answers, count, evd_call_arena(call)) : evd_ok();
    if (size.code != EVD_OK) return size;
    if (moves_references(state)) evd_answers_check_instances(state->read.definition, answers, count, &state->errors);
    return evd_errors_outcome(&state->errors);
}

static bool all_is_there(const struct fix *state) {
    for (size_t i = 0; i < state->count; i++)
        if (state->named[i].head != NULL && state->named[i].current == NULL) return false;
    for (size_t i = 0; state->kept != NULL && i < state->read.base_pins.count; i++)
        if (state->kept[i] == NULL) return false;
    return state->read.definition != NULL;
}

/* Lists the changed pins. Returns false, with a validation error, if the request names an answer twice. */
static bool collect_changes(struct evd_call *call, struct fix *state) {
    state->changes = EVD_NEW_ARRAY(evd_call_arena(call), struct evd_pin, state->count);
    for (size_t i = 0; i < state->count; i++)
        state->changes[i] = (struct evd_pin){.context = state->named[i].context, .revision = state->named[i].pinned};
    if (evd_pins_sort_changes(state->changes, state->count)) return true;
    (void)evd_errors_note(&state->errors, EVD_TEXT("/answers"), EVD_ERROR_REPEATED_PLACE);
    return false;
}

static struct evd_outcome validate(struct evd_call *call, struct fix *state) {
    if (!all_is_there(state)) return evd_outcome_of(EVD_STORE_IS_CORRUPT);
    if (state->count == 0) return evd_invalid(call, "/answers", EVD_ERROR_EMPTY);
    evd_errors_init(&state->errors, evd_call_arena(call));
    if (!collect_changes(call, state)) return evd_errors_outcome(&state->errors);
    state->pins = evd_pins_overlay(state->read.base_pins, state->changes, state->count, evd_call_arena(call));
    for (size_t i = 0; i < state->count; i++)
        check_named(call, state, i);
    if (state->kept != NULL && state->errors.total == 0) return check_whole(call, state);
    return evd_errors_outcome(&state->errors);
}

static struct evd_outcome fix_refuse(struct evd_call *call) {
    struct fix *state = call->state;
    struct evd_outcome outcome = evd_session_refuse(call, &state->read, bases_of(call));
    if (outcome.code == EVD_OK) outcome = refuse_stale_answers(call, state);
    if (outcome.code == EVD_OK) outcome = evd_session_refuse_unrenderable(&state->read);
    if (outcome.code == EVD_OK) outcome = evd_session_refuse_held(call, &state->read, bases_of(call));
    if (outcome.code == EVD_OK) outcome = validate(call, state);
    if (outcome.code == EVD_OK) outcome = evd_session_admit(call, &state->read);
    return outcome;
}

/* Derive. */

static void fix_derive(struct evd_call *call) {
    const struct evd_fix_request *request = call->request;
    struct fix *state = call->state;
    for (size_t i = 0; i < state->count; i++) {
        state->asked[i].value = state->named[i].current->value;
        state->asked[i].notes = state->named[i].current->notes;
    }
    struct evd_session_outcome outcome = {.kind = EVD_VERSION_FIX,
                                          .stage = request->stage,
                                          .form_version = state->read.session->pinned_form_version,
                                          .pins = state->pins,
                                          .exposed = &state->exposed};
    evd_session_write(call, &state->read, &outcome, state->named, state->count);
}

const struct evd_command evd_command_fix = {
    EVD_SESSION_COMMAND("Fix", "fix", fix_request),
    .outcomes = EVD_SESSION_OUTCOMES,
    .read = fix_read,
    .refuse = fix_refuse,
    .derive = fix_derive,
};
