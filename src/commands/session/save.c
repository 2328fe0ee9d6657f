/*
 * Save and Complete: write a new version of a reviewer's session on one study's form.
 *
 * Each value that an answer ever had is an immutable *revision*, and the answer's *head* names the latest one. A
 * session version *pins* one revision for each answer. The request names the version that the reviewer edited, its
 * *base*, and holds only the changes. Save accepts unfinished work, while Complete also requires the whole set to be
 * valid.
 *
 * The runtime calls read, refuse and derive on one snapshot. It then commits what derive wrote, and starts again if
 * that conflicts with another commit. docs/dev/one-save.md follows a request from the socket to the disk.
 */
#include "commands/session/answer_set.h"
#include "commands/session/elements.h"
#include "commands/session/late_answers.h"
#include "commands/session/restored.h"
#include "commands/session/session.h"
#include "evidenced/commands/table.h"
#include "evidenced/domain/forms/arm_size.h"
#include "evidenced/domain/forms/late_items.h"
#include "evidenced/domain/sessions/additions.h"
#include "evidenced/migrations/readers/workflow/old_arm_sizes.h"
#include "evidenced/records/keys.h"
#include "evidenced/runtime/level.h"

struct save {
    struct evd_save_options options;
    struct evd_session_reads read; /* what every command on a session reads */
    struct evd_revision_reads revisions;
    struct evd_answer_heads heads;
    struct evd_author_heads *own_heads; /* NULL if the request changes no answer */
    struct evd_changed_answer *changed; /* one for each answer of the request */
    size_t changed_count;
    size_t sent_count; /* the changes after these store an arm's n that an old note held */
    struct evd_withdrawn_answers withdrawn;
    struct evd_answer_set answers; /* of the new version */
    struct evd_exposed exposed;
    struct evd_accepted_version accepted; /* read only for a Complete */
};

void *evd_save_extra(const struct evd_call *call) {
    const struct save *state = call->state;
    return state->options.extra;
}

static struct evd_session_bases bases_of(struct evd_call *call, const struct evd_save_options *options) {
    const struct evd_save_request *request = options->request;
    struct evd_draft_content *content = EVD_NEW(evd_call_arena(call), struct evd_draft_content);
    content->answers.items = request->answers.items;
    content->answers.count = request->answers.count;
    content->withdrawn.items = request->withdrawn.items;
    content->withdrawn.count = request->withdrawn.count;
    return (struct evd_session_bases){.stage = request->stage,
                                      .base_version = request->base_version,
                                      .draft = request->draft,
                                      .form_version = request->form_version,
                                      .content = content,
                                      .state =
                                          options->completes ? EVD_SESSION_COMPLETED : EVD_SESSION_SAVED_INCOMPLETE,
                                      .decides = options->decides};
}

/* Read. Records are named ("wanted") first and then fetched together, to keep the store's round trips few. */

/* The first batch, fetched with the session: the records whose keys follow from the request. */
static void want_first(struct evd_call *call) {
    struct save *state = call->state;
    const struct evd_save_request *request = state->options.request;
    if (request->answers.count + request->withdrawn.count > 0)
        state->own_heads =
            evd_author_heads_want(call, &state->heads, evd_path_session_study(call, call->caller), call->caller);
    evd_exposed_want(call, &state->exposed, request->exposures.items, request->exposures.count);
}

static void want_changed_heads(struct evd_call *call, struct save *state) {
    evd_uuid study = evd_path_session_study(call, call->caller);
    if (state->changed_count > 0) evd_author_heads_rule_out_separate(call, state->own_heads);
    for (size_t i = 0; i < state->changed_count; i++) {
        struct evd_changed_answer *answer = &state->changed[i];
        const struct evd_answer_change *asked = &state->options.request->answers.items[i];
        evd_uuid answer_namespace = evd_question_namespace(state->read.definition, asked->question);
        answer->asked = asked;
        answer->context = evd_answer_context(asked->question, asked->path.items, asked->path.count);
        answer->head_id = evd_author_head_id(call->ids.project, study, call->caller,
                                             evd_head_context(answer_namespace, answer->context));
        answer->digest = evd_revision_digest(&asked->value, asked->notes, EVD_QUOTES(asked->quotes), asked->marks);
        evd_answer_head_want(call, state->own_heads, answer->head_id, &answer->head);
    }
}

/* Decides which revision the new version pins for an answer. An unchanged value keeps its revision. */
static void compare_with_head(struct evd_call *call, struct save *state, struct evd_changed_answer *answer) {
    const struct evd_answer_head *head = answer->head;
    answer->effect = evd_answer_effect_of(head, answer->asked->base_revision, &answer->digest);
    /* The reviewer has since given this arm's n in another form that shares it. */
    if (answer->effect == EVD_ANSWER_STALE && (size_t)(answer - state->changed) >= state->sent_count)
        answer->effect = EVD_ANSWER_SAME;
    answer->next = head != NULL && answer->effect == EVD_ANSWER_SAME
                       ? *head
                       : evd_answer_head_next(answer->head_id, head, call->command_id, &answer->digest);
    answer->pinned = answer->next.current_revision;
    if (answer->effect == EVD_ANSWER_STALE && head != NULL && !head->taken_back) /* StaleBase shows the stored value */
        evd_revision_want(call, &state->revisions, head->current_revision, head->pack, &answer->current);
}

static void take_changes(struct evd_call *call, struct save *state, const struct evd_save_request *request) {
    state->options.request = state->answers.request = request;
    state->changed_count = request->answers.count;
    state->changed = EVD_NEW_ARRAY(evd_call_arena(call), struct evd_changed_answer, state->changed_count);
    state->answers.changed = state->changed;
}

/* The first Save under a form that asks for an arm's n also stores each n that the reviewer gave before. */
static void add_old_arm_sizes(struct evd_call *call, struct save *state) {
    const struct evd_session_reads *read = &state->read;
    if (read->base_version == NULL || read->base_version->has_arm_sizes ||
        !evd_uuid_equal(read->base_version->session, read->session_id) ||
        !evd_definition_asks_arm_size(read->definition))
        return;
    if (state->own_heads == NULL)
        state->own_heads =
            evd_author_heads_want(call, &state->heads, evd_path_session_study(call, call->caller), call->caller);
    evd_reader_fetch(call);
    const struct evd_draft_content all =
        evd_old_sizes_add(call, read->base_map, read->definition, *bases_of(call, &state->options).content);
    struct evd_save_request *request = EVD_CHANGE(call, save_request, state->options.request);
    request->answers.items = all.answers.items;
    request->answers.count = all.answers.count;
    take_changes(call, state, request);
}

/* The second batch: the records whose keys depend on the form's definition or the base version. */
static void want_second(struct evd_call *call) {
    struct save *state = call->state;
    add_old_arm_sizes(call, state);
    want_changed_heads(call, state);
    state->withdrawn = (struct evd_withdrawn_answers){
        .request = state->options.request, .read = &state->read, .author = state->own_heads};
    evd_withdrawn_answers_want(call, &state->withdrawn);
    evd_answer_set_want_base(call, &state->answers, &state->revisions);
    evd_exposed_find(call, &state->exposed);
    evd_answer_heads_fetch(call, &state->heads);
    for (size_t i = 0; i < state->changed_count; i++)
        compare_with_head(call, state, &state->changed[i]);
}

struct evd_session_reads *evd_save_read(struct evd_call *call, struct evd_save_options options) {
    struct save *state = EVD_CALL_STATE(call, save);
    struct evd_answer_set *answers = &state->answers;
    state->options = options;
    state->sent_count = options.request->answers.count;
    *answers = (struct evd_answer_set){.read = &state->read, .completes = options.completes};
    evd_changes_prepare(options.request->answers.items, state->sent_count, evd_call_level(call), call->arena);
    take_changes(call, state, options.request);

    evd_session_read(call, &state->read, bases_of(call, &options), want_first, want_second);
    evd_revisions_fetch(call, &state->revisions);
    evd_answer_set_take_base(call, answers);
    evd_withdrawn_answers_want_below(call, &state->withdrawn, answers->base_answers, answers->base_revisions);
    evd_answer_heads_fetch(call, &state->heads);
    if (options.completes) {
        state->accepted = evd_accepted_version_read(call, &state->read);
        evd_answer_set_read_earlier_forms(call, answers);
    }
    state->read.of_late_answers = evd_late_answers_class_read(call, &state->read, options.request);
    return &state->read;
}

static void save_read(struct evd_call *call) {
    const bool completes = call->command == &evd_command_complete;
    (void)evd_save_read(call, (struct evd_save_options){.request = call->request, .completes = completes});
}

/* Refuse. The first check that fails is the response. */

struct evd_outcome evd_save_refuse(struct evd_call *call) {
    struct save *state = call->state;
    const struct evd_session_bases bases = bases_of(call, &state->options);
    struct evd_outcome outcome = evd_session_refuse(call, &state->read, bases);
    if (outcome.code == EVD_OK) outcome = evd_session_refuse_stale_answers(call, state->changed, state->changed_count);
    if (outcome.code == EVD_OK) outcome = evd_session_refuse_unrenderable(&state->read);
    if (outcome.code == EVD_OK) outcome = evd_session_refuse_held(call, &state->read, bases);
    if (outcome.code == EVD_OK) outcome = evd_answer_set_build(call, &state->answers, state->withdrawn.below);
    if (outcome.code == EVD_OK) outcome = evd_answer_set_refuse_conflicts(call, &state->answers);
    if (outcome.code == EVD_OK) outcome = evd_answer_set_refuse_size(call, &state->answers);
    if (outcome.code == EVD_OK) outcome = evd_answer_set_refuse_invalid(call, &state->answers);
    if (outcome.code == EVD_OK) outcome = evd_session_admit(call, &state->read);
    return outcome;
}

void evd_save_keep(struct evd_call *call) {
    const struct save *state = call->state;
    evd_session_keep(call, &state->read);
}

/* Derive what the new version means for the study's final answers (its gold). */

/* The version that the gold rests on, if this Complete has exactly its answers again. Otherwise NULL. */
static const struct evd_form_session_version *restored_version(struct evd_call *call, const struct save *state) {
    const struct evd_form_session_version *version = state->accepted.version;
    if (version == NULL || evd_sought_seq(version) != state->options.request->form_version) return NULL;
    size_t count;
    const struct evd_answer *answers = evd_answer_set_list(call, &state->answers, &count);
    return evd_accepted_version_has(&state->accepted, answers, count) ? version : NULL;
}

/* Does this Complete, on a later form version, only add answers to the version that the gold rests on? */
static bool only_adds(const struct save *state) {
    const struct evd_accepted_version *accepted = &state->accepted;
    return accepted->version != NULL && evd_sought_seq(accepted->version) < state->options.request->form_version &&
           evd_additions_only_add(accepted->answers.pins, state->answers.pins);
}

/* Write. The records are only collected here; the runtime commits them together. */

/* Returns the id of the pack that holds the new revision, or nil if it is a record of its own. */
static evd_uuid write_revision(struct evd_call *call, struct evd_revision_writer *writer,
                               const struct evd_changed_answer *answer) {
    const struct save *state = call->state;
    struct evd_annotation_revision revision = {
        .base.id = answer->pinned,
        .head = answer->head_id,
        .seq = answer->next.revision_seq,
        .question = answer->asked->question,
        .path = {.items = answer->asked->path.items, .count = answer->asked->path.count},
        .value = answer->asked->value,
        .notes = answer->asked->notes,
        .marks = answer->asked->marks,
        .quotes = EVD_QUOTES_INIT(answer->asked->quotes),
        .previous = answer->head == NULL ? evd_uuid_nil() : answer->head->current_revision,
        .previous_pack = answer->head == NULL ? evd_uuid_nil() : answer->head->pack,
        .author = call->caller,
        .digest = {(const char *)answer->digest.bytes, sizeof answer->digest.bytes}};
    const size_t at = (size_t)(answer - state->changed);
    if (state->options.copied_from != NULL && at < state->sent_count)
        revision.copied_from = state->options.copied_from[at];
    return evd_revision_write(call, writer, &revision);
}

static void write_answer(struct evd_call *call, struct evd_revision_writer *writer, struct evd_changed_answer *answer) {
    const struct save *state = call->state;
    if (answer->effect == EVD_ANSWER_SAME) {
        evd_withdrawn_answers_unmark(call, &state->withdrawn, answer->head);
    } else {
        answer->next.pack = write_revision(call, writer, answer);
        evd_answer_head_put(call, state->own_heads, &answer->next);
    }
    answer->pack = answer->next.pack;
}

/* Writes the revisions and heads, then the version with its pins, the session, the emptied draft and the study. */
struct evd_session_receipt *evd_save_write(struct evd_call *call) {
    const struct save *state = call->state;
    struct evd_revision_writer writer = {.version = evd_session_next_version_id(call, &state->read)};
    for (size_t i = 0; i < state->changed_count; i++)
        write_answer(call, &writer, &state->changed[i]);
    evd_revision_writer_flush(call, &writer);
    evd_withdrawn_answers_mark(call, &state->withdrawn, state->answers.pins);
    evd_answer_heads_write(call, &state->heads);
    struct evd_session_outcome outcome = {.kind = state->options.completes ? EVD_VERSION_COMPLETE : EVD_VERSION_SAVE,
                                          .stage = state->options.request->stage,
                                          .form_version = state->options.request->form_version,
                                          .pins = state->answers.pins,
                                          .changes = state->answers.changes,
                                          .pack_count = writer.pack_count,
                                          .restores = restored_version(call, state),
                                          .only_adds = only_adds(state),
                                          .exposed = &state->exposed};
    return evd_session_write(call, &state->read, &outcome, state->changed, state->changed_count);
}

void evd_save_derive(struct evd_call *call) {
    (void)evd_save_write(call);
}

const struct evd_command evd_command_save = {
    EVD_SESSION_COMMAND("Save", "save", save_request),
    .outcomes = EVD_SESSION_OUTCOMES,
    .read = save_read,
    .refuse = evd_save_refuse,
    .derive = evd_save_derive,
    .keep = evd_save_keep,
};

const struct evd_command evd_command_complete = {
    EVD_SESSION_COMMAND("Complete", "complete", save_request),
    .outcomes = EVD_COMPLETE_OUTCOMES,
    .read = save_read,
    .refuse = evd_save_refuse,
    .derive = evd_save_derive,
    .keep = evd_save_keep,
};
