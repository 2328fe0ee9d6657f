/*
 * Option mapping writes a derived revision for each answer that chose a removed option. The session keeps the revision
 * its reviewer saved, which now reads as outdated; the reviewer accepts the mapped one with Upgrade and Fix.
 */
#include "commands/publication/publication.h"
#include "evidenced/domain/answer.h"
#include "evidenced/domain/form_change.h"
#include "evidenced/records/keys.h"

enum { SESSIONS = 50, USUAL_ANSWERS = 2000 }; /* of one step; a single session may have more answers */

struct pinned_answer {
    const struct evd_annotation_revision *revision;
    const struct evd_annotation_head *head; /* read only when its question has a mapping */
};

struct batch {
    struct pinned_answer *answers;
    size_t count;
};

static void read_revisions(struct evd_call *call, struct evd_phase_step *step, evd_uuid form, struct batch *batch) {
    const struct evd_pin_map *maps[SESSIONS] = {0};
    for (size_t i = 0; i < step->count; i++) {
        const struct evd_form_session *session = step->records[i];
        if (evd_uuid_equal(session->form, form)) EVD_WANT(call, PIN_MAP, session->current_version, &maps[i]);
    }
    evd_reader_fetch(call);
    batch->answers = EVD_NEW_ARRAY(evd_call_arena(call), struct pinned_answer, EVD_LIMIT_PINS + USUAL_ANSWERS);
    for (size_t i = 0; i < step->count; i++) {
        struct evd_pins pins;
        if (maps[i] == NULL || !evd_pins_unpack(maps[i]->pins, &pins)) continue;
        for (size_t at = 0; at < pins.count; at++)
            EVD_WANT(call, ANNOTATION_REVISION, pins.items[at].revision, &batch->answers[batch->count++].revision);
        if (batch->count >= USUAL_ANSWERS) step->count = i + 1;
    }
    evd_reader_fetch(call);
}

void evd_mapping_read(struct evd_call *call, struct evd_phase_step *step) {
    const struct evd_definition_change *change = step->state;
    struct evd_option_mappings mappings = {change->mappings.items, change->mappings.count};
    if (mappings.count == 0) return;
    struct batch *batch = EVD_PHASE_READS(call, step, batch);
    evd_sweep_read(call, step, (struct evd_scan){.index = EVD_INDEX_sessions_of_study, .limit = SESSIONS});
    read_revisions(call, step, change->head, batch);
    struct pinned_answer *end = batch->answers + batch->count;
    for (struct pinned_answer *answer = batch->answers; answer < end; answer++)
        if (answer->revision != NULL && evd_option_mappings_cover(mappings, answer->revision->question))
            EVD_WANT(call, ANNOTATION_HEAD, answer->revision->head, &answer->head);
    evd_reader_fetch(call);
    /* The current revision, not the pinned one: an earlier publication or pass may have mapped it already. */
    for (struct pinned_answer *answer = batch->answers; answer < end; answer++)
        if (answer->head != NULL)
            EVD_WANT(call, ANNOTATION_REVISION, answer->head->current_revision, &answer->revision);
}

static void write_mapped(struct evd_call *call, const struct pinned_answer *answer, struct evd_answer_value value) {
    struct evd_annotation_head head = *answer->head;
    struct evd_annotation_revision revision = *answer->revision;
    struct evd_sha256 digest = evd_answer_digest(&value, revision.notes);
    revision.previous = head.current_revision;
    revision.seq = ++head.revision_seq;
    revision.base.id = head.current_revision = evd_revision_id(head.base.id, revision.seq, call->ids.operation);
    revision.digest = head.digest = (struct evd_text){(const char *)digest.bytes, sizeof digest.bytes};
    revision.value = value;
    revision.derived_by = call->ids.operation;
    EVD_INSERT_RECORD(call, annotation_revision, &revision);
    EVD_REPLACE_RECORD(call, annotation_head, &head);
}

bool evd_mapping_apply(struct evd_call *call, struct evd_phase_step *step) {
    const struct evd_definition_change *change = step->state;
    struct evd_option_mappings mappings = {change->mappings.items, change->mappings.count};
    const struct batch *batch = step->reads;
    size_t changed = 0;
    if (batch == NULL) return true;
    for (size_t i = 0; i < batch->count; i++) {
        const struct pinned_answer *answer = &batch->answers[i];
        if (answer->head == NULL || answer->revision == NULL || answer->head->taken_back) continue;
        struct evd_answer_value value = answer->revision->value;
        if (!evd_option_mappings_apply(mappings, answer->revision->question, &value, evd_call_arena(call))) continue;
        write_mapped(call, answer, value);
        changed++;
    }
    return evd_sweep_advance(call, step, changed, 0);
}
