/*
 * Option mapping writes a derived revision for each answer that chose a removed option. The session keeps the revision
 * its reviewer saved, which now reads as outdated; the reviewer accepts the mapped one with Upgrade and Fix.
 * Gold keeps the removed option too, and its task is reopened.
 */
#include "commands/publication/publication.h"
#include "evidenced/domain/forms/answer.h"
#include "evidenced/domain/forms/form_change.h"
#include "evidenced/domain/reconciliation/task.h"
#include "evidenced/records/keys.h"
#include "evidenced/workflow/answer_heads.h"
#include "evidenced/workflow/revisions.h"

enum { SESSIONS = 50, USUAL_ANSWERS = 2000 }; /* per step; a single session may have more answers */

struct pinned_answer {
    const struct evd_annotation_revision *revision;
    const struct evd_answer_head *head; /* read only when its question has a mapping */
    struct evd_author_heads *author;
    const struct evd_study *study; /* a new page of heads refers to it */
    size_t owner;                  /* the index of its session or gold head in the step */
};

struct batch {
    struct pinned_answer *answers;
    size_t count;
    struct evd_answer_heads heads;
    const struct evd_study_update *updates; /* of the studies whose gold has a mapped option */
    size_t update_count;
};

/* The id of the pin map of a session or a gold head, or nil if it is another form's. */
static evd_uuid pin_map_of(const struct evd_phase_step *step, size_t at, evd_uuid form) {
    const struct evd_gold_head *gold = step->records[at];
    const struct evd_form_session *session = step->records[at];
    if (step->scan.index == EVD_INDEX_gold_heads)
        return evd_uuid_equal(gold->form, form) ? gold->snapshot : evd_uuid_nil();
    return evd_uuid_equal(session->form, form) ? session->current_version : evd_uuid_nil();
}

static void read_revisions(struct evd_call *call, struct evd_phase_step *step, evd_uuid form, struct batch *batch) {
    const struct evd_pin_map *maps[SESSIONS] = {0};
    struct evd_revision_reads reads = {0};
    for (size_t i = 0; i < step->count; i++)
        EVD_WANT(call, PIN_MAP, pin_map_of(step, i, form), &maps[i]);
    evd_reader_fetch(call);
    batch->answers = EVD_NEW_ARRAY(evd_call_arena(call), struct pinned_answer, EVD_LIMIT_PINS + USUAL_ANSWERS);
    for (size_t i = 0; i < step->count; i++) {
        struct evd_pins pins;
        if (maps[i] == NULL || !evd_pins_unpack(maps[i]->pins, &pins)) continue;
        for (size_t at = 0; at < pins.count; at++) {
            batch->answers[batch->count].owner = i;
            evd_revision_want_pinned(call, &reads, maps[i], &pins.items[at], &batch->answers[batch->count++].revision);
        }
        if (batch->count >= USUAL_ANSWERS) step->count = i + 1;
    }
    evd_revisions_fetch(call, &reads);
}

void evd_mapping_read(struct evd_call *call, struct evd_phase_step *step) {
    const struct evd_definition_change *change = step->state;
    struct evd_option_mappings mappings = {change->mappings.items, change->mappings.count};
    if (mappings.count == 0) return;
    struct batch *batch = EVD_PHASE_READS(call, step, batch);
    evd_sweep_read(call, step, (struct evd_scan){.index = EVD_INDEX_sessions_of_study, .limit = SESSIONS});
    read_revisions(call, step, change->head, batch);
    struct pinned_answer *end = batch->answers + batch->count;
    for (struct pinned_answer *answer = batch->answers; answer < end; answer++) {
        if (answer->revision == NULL || !evd_option_mappings_cover(mappings, answer->revision->question)) continue;
        const struct evd_form_session *session = step->records[answer->owner];
        EVD_WANT(call, STUDY, session->study, &answer->study);
        answer->author = evd_author_heads_want(call, &batch->heads, session->study, session->author);
        evd_answer_head_want(call, answer->author, answer->revision->head, &answer->head);
    }
    evd_answer_heads_fetch(call, &batch->heads);
    struct evd_revision_reads reads = {0};
    /* The current revision, not the pinned one: an earlier publication or pass may have mapped it already. */
    for (struct pinned_answer *answer = batch->answers; answer < end; answer++)
        if (answer->head != NULL)
            evd_revision_want(call, &reads, answer->head->current_revision, answer->head->pack, &answer->revision);
    evd_revisions_fetch(call, &reads);
}

static void write_mapped(struct evd_call *call, const struct pinned_answer *answer, struct evd_answer_value value) {
    struct evd_annotation_revision revision = *answer->revision;
    struct evd_sha256 digest = evd_revision_digest(&value, revision.notes, EVD_QUOTES(revision.quotes), revision.marks);
    struct evd_answer_head head = evd_answer_head_next(answer->head->id, answer->head, call->ids.operation, &digest);
    revision.base.id = head.current_revision;
    revision.seq = head.revision_seq;
    revision.previous = answer->head->current_revision;
    revision.previous_pack = answer->head->pack;
    revision.digest = (struct evd_text){(const char *)digest.bytes, sizeof digest.bytes};
    revision.value = value;
    revision.derived_by = call->ids.operation;
    evd_revision_write_unpacked(call, &revision);
    evd_answer_head_put(call, answer->author, &head);
}

bool evd_mapping_apply(struct evd_call *call, struct evd_phase_step *step) {
    const struct evd_definition_change *change = step->state;
    struct evd_option_mappings mappings = {change->mappings.items, change->mappings.count};
    const struct batch *batch = step->reads;
    size_t changed = 0, deferred = 0;
    if (batch == NULL) return true;
    for (size_t i = 0; i < batch->count; i++) {
        const struct pinned_answer *answer = &batch->answers[i];
        if (answer->head == NULL || answer->revision == NULL || answer->head->taken_back) continue;
        struct evd_answer_value value = answer->revision->value;
        if (!evd_option_mappings_apply(mappings, answer->revision->question, &value, evd_call_arena(call))) continue;
        if (evd_sweep_note_future(call, step, answer->study)) {
            deferred++;
            continue;
        }
        write_mapped(call, answer, value);
        changed++;
    }
    evd_answer_heads_write(call, &batch->heads);
    return evd_sweep_advance(call, step, changed, deferred);
}

static bool is_settled(const struct evd_gold_task *task) {
    return !evd_uuid_is_nil(task->settled_for) && !evd_uuid_equal(task->settled_for, evd_task_unsettled(task->form));
}

void evd_mapped_gold_read(struct evd_call *call, struct evd_phase_step *step) {
    const struct evd_definition_change *change = step->state;
    struct evd_option_mappings mappings = {change->mappings.items, change->mappings.count};
    if (mappings.count == 0) return;
    struct batch *batch = EVD_PHASE_READS(call, step, batch);
    const struct evd_study **studies = EVD_NEW_ARRAY(evd_call_arena(call), const struct evd_study *, SESSIONS);
    evd_sweep_read(call, step, (struct evd_scan){.index = EVD_INDEX_gold_heads, .limit = SESSIONS});
    read_revisions(call, step, change->head, batch);
    for (const struct pinned_answer *answer = batch->answers; answer < batch->answers + batch->count; answer++) {
        if (answer->revision == NULL) continue;
        const struct evd_gold_head *gold = step->records[answer->owner];
        struct evd_answer_value value = answer->revision->value;
        if (evd_option_mappings_apply(mappings, answer->revision->question, &value, evd_call_arena(call)))
            EVD_WANT(call, STUDY, gold->study, &studies[answer->owner]);
    }
    const struct evd_workflow *workflow = evd_workflow_read(call);
    for (size_t i = 0; i < step->count; i++)
        if (studies[i] != NULL && is_settled(evd_task_find(studies[i], change->head)))
            studies[batch->update_count++] = studies[i];
    batch->updates = evd_study_updates_read(call, workflow, studies, batch->update_count);
}

bool evd_mapped_gold_reopen(struct evd_call *call, struct evd_phase_step *step) {
    const struct evd_definition_change *change = step->state;
    const struct batch *batch = step->reads;
    size_t deferred = 0;
    if (batch == NULL) return true;
    for (size_t i = 0; i < batch->update_count; i++) {
        const struct evd_study_update *update = &batch->updates[i];
        if (update->before->bulk_lock != NULL || evd_sweep_note_future(call, step, update->before)) {
            deferred++;
            continue;
        }
        evd_task_change(update->study, change->head, evd_call_arena(call))->settled_for =
            evd_task_unsettled(change->head);
        update->study->maintenance_sequence++;
        evd_study_update_write(call, update);
    }
    return evd_sweep_advance(call, step, 0, deferred);
}
