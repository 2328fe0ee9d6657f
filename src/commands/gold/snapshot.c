/* Publishing gold: revisions, pin map, snapshot and head. An unchanged answer keeps its revision. */
#include "commands/gold/gold.h"
#include "evidenced/domain/reconciliation/correction.h"
#include "evidenced/domain/reconciliation/equality.h"
#include "evidenced/records/list.h"
#include "evidenced/records/placed_id.h"
#include "evidenced/runtime/level.h"
#include "evidenced/workflow/glossary.h"
#include "evidenced/workflow/gold_state.h"
#include "evidenced/workflow/lineage.h"
#include "evidenced/workflow/revisions.h"

struct gold_slot {
    evd_uuid context, head_id;
    const struct evd_annotation_head *head;
    const struct evd_annotation_revision *current;
};

struct evd_gold_publication {
    struct evd_gold_answers gold;
    struct gold_slot *slots; /* by answer */
    struct evd_gold_snapshot snapshot;
    struct evd_lineage lineage;
    struct evd_checkables items;
    const struct evd_gold_snapshot *previous;
    const struct evd_gold_head *head;
    /* The fingerprint to store in the task's `settled_for`. The task is reconciled while its candidates match it. */
    evd_uuid settles;
    const struct evd_gold_query *queries[EVD_LIMIT_OPEN_QUERIES];
    const struct evd_annotation_revision *targets[EVD_LIMIT_OPEN_QUERIES];
};

enum { RECENT_VERSIONS = 16 };

static const struct evd_glossary *read_glossary(struct evd_call *call, evd_uuid form, int64_t most_versions) {
    struct evd_arena *arena = evd_call_arena(call);
    const struct evd_uuids forms = evd_glossary_forms(evd_workflow_read(call), (struct evd_uuids){&form, 1}, arena);
    struct evd_glossary *glossary = evd_glossary_read_recent(call, forms, most_versions);
    if (glossary != NULL) evd_glossary_finish(glossary, arena);
    return glossary;
}

/*
 * Reads the lineage, which identifies results across versions of the gold. If a form version is missing from the store,
 * the gold is written without one, as older releases wrote it, and loses no answer.
 */
static void read_lineage(struct evd_call *call, struct evd_gold_publication *publication, evd_uuid form,
                         struct evd_comparison *comparison) {
    const struct evd_lineage previous = evd_lineage_read(call, publication->previous);
    const struct evd_published_gold gold = {.definition = comparison->definition,
                                            .answers = publication->gold.answers,
                                            .count = publication->gold.count,
                                            .comparison = comparison,
                                            .published_ms = call->now_ms,
                                            .needs_results = previous.count > 0};
    struct evd_lineage lineage = evd_lineage_next(&gold, &previous, evd_call_arena(call));
    for (int64_t most = RECENT_VERSIONS; !evd_lineage_can_identify(&lineage, form, comparison->glossary); most *= 4) {
        comparison->glossary = read_glossary(call, form, most);
        if (comparison->glossary == NULL) return;
    }
    evd_lineage_identify(&lineage, form, comparison->glossary, evd_call_arena(call));
    publication->lineage = lineage;
    publication->snapshot.has_instances = true;
}

/*
 * The task's next `settled_for`. While reviewers still owe additions, corrected gold must not settle the task for good.
 * It is never nil, which would mean that the task was reopened.
 */
static evd_uuid read_settled(struct evd_call *call, const struct evd_task_reads *read, struct evd_uuids inputs) {
    const evd_uuid form = read->task->form;
    if (evd_additions_under_way_read(call, read->study, form) == 0) return evd_task_fingerprint(read->study, form);
    return evd_task_has_inputs(call, read->study, read->form, inputs) ? evd_task_interim_fingerprint(read->study, form)
                                                                      : evd_task_unsettled(form);
}

static void add_checks(struct evd_call *call, struct evd_gold_publication *publication,
                       const struct evd_comparison *comparison, struct evd_uuids checked) {
    struct evd_arena *arena = evd_call_arena(call);
    publication->items = evd_checkables_of(comparison, publication->gold.answers, publication->gold.count, arena);
    evd_checkables_match(publication->items, comparison, publication->previous,
                         (struct evd_confirmation){.checker = call->caller, .digests = checked}, arena);
    evd_checkables_record(publication->items, &publication->snapshot, arena);
}

struct evd_checkables evd_gold_checkables(const struct evd_gold_publication *publication) {
    return publication->items;
}

bool evd_gold_lacks_checks(const struct evd_gold_publication *publication, const struct evd_form *form) {
    return form->checking && !publication->snapshot.is_checked;
}

struct evd_gold_publication *evd_gold_read(struct evd_call *call, const struct evd_task_reads *read,
                                           struct evd_comparison *comparison, struct evd_gold_answers gold,
                                           struct evd_gold_snapshot snapshot, struct evd_uuids checked) {
    struct evd_gold_publication *publication = EVD_NEW(evd_call_arena(call), struct evd_gold_publication);
    struct gold_slot *slots = EVD_NEW_ARRAY(evd_call_arena(call), struct gold_slot, gold.count);
    evd_uuid task = evd_task_id(read->study->base.id, read->task->form);
    evd_uuid latest = evd_task_latest_snapshot(read->task);
    *publication = (struct evd_gold_publication){.gold = gold, .slots = slots, .snapshot = snapshot};
    EVD_WANT(call, GOLD_HEAD, task, &publication->head);
    publication->snapshot.mapped_seq = read->form->published_seq;
    EVD_WANT(call, GOLD_SNAPSHOT, latest, &publication->previous);
    for (size_t i = 0; i < read->task->queries.count; i++)
        EVD_WANT(call, GOLD_QUERY, read->task->queries.items[i], &publication->queries[i]);
    for (size_t i = 0; i < gold.count; i++) {
        slots[i].context =
            evd_answer_context(gold.answers[i].question, gold.answers[i].path, gold.answers[i].path_count);
        slots[i].head_id = evd_made_id("goldAnswer", task, slots[i].context, 0);
        if (!evd_uuid_is_nil(latest)) EVD_WANT(call, ANNOTATION_HEAD, slots[i].head_id, &slots[i].head);
    }
    evd_reader_fetch(call);
    for (size_t i = 0; i < gold.count; i++)
        if (slots[i].head != NULL) evd_revision_want_unpacked(call, slots[i].head->current_revision, &slots[i].current);
    for (size_t i = 0; i < read->task->queries.count; i++)
        if (publication->queries[i] != NULL)
            evd_revision_want_unpacked(call, publication->queries[i]->revision, &publication->targets[i]);
    evd_reader_fetch(call);
    publication->settles = read_settled(call, read, snapshot.inputs);
    if (comparison != NULL) read_lineage(call, publication, read->task->form, comparison);
    if (comparison != NULL && evd_form_has_asked_checks(read->form, UINT64_MAX))
        add_checks(call, publication, comparison, checked);
    return publication;
}

/* Writes a revision of one final answer unless it is unchanged. Returns the revision to pin. */
static evd_uuid write_answer(struct evd_call *call, const struct evd_gold_publication *publication, size_t at) {
    const struct gold_slot *slot = &publication->slots[at];
    const struct evd_answer *answer = &publication->gold.answers[at];
    struct evd_sha256 digest = evd_revision_digest(answer->value, answer->notes, answer->quotes, answer->marks);
    struct evd_annotation_revision revision = {.head = slot->head_id,
                                               .question = answer->question,
                                               .path.count = answer->path_count,
                                               .value = *answer->value,
                                               .notes = answer->notes,
                                               .marks = answer->marks,
                                               .quotes = EVD_QUOTES_INIT(answer->quotes),
                                               .author = publication->snapshot.published_by,
                                               .digest = {(const char *)digest.bytes, sizeof digest.bytes},
                                               .origin = evd_name_of(publication->gold.origins[at])};
    if (slot->current != NULL && evd_text_equal(slot->current->digest, revision.digest) &&
        slot->current->origin.value == revision.origin.value)
        return slot->current->base.id;
    if (answer->path_count > 0)
        revision.path.items =
            evd_arena_copy(evd_call_arena(call), answer->path, answer->path_count * sizeof *answer->path);
    struct evd_annotation_head head = {.base.id = slot->head_id,
                                       .study = publication->snapshot.study,
                                       .scope = evd_name_of(EVD_SCOPE_GOLD),
                                       .question = answer->question,
                                       .path = {revision.path.items, revision.path.count}};
    if (slot->head != NULL) head = *slot->head;
    revision.previous = head.current_revision;
    revision.seq = ++head.revision_seq;
    revision.base.id = head.current_revision = evd_id_placed_by_pin(
        evd_revision_id(slot->head_id, revision.seq, call->command_id), publication->snapshot.base.id, slot->context);
    head.digest = revision.digest;
    evd_revision_write_unpacked(call, &revision);
    EVD_PUT_RECORD(call, annotation_head, &head);
    return revision.base.id;
}

/* Does the new gold keep the value that a query is about? A new note, quote or origin does not address the query. */
static bool keeps_value(const struct evd_gold_publication *publication, const struct evd_annotation_revision *target) {
    for (size_t i = 0; i < publication->gold.count; i++)
        if (evd_uuid_equal(publication->slots[i].head_id, target->head)) {
            struct evd_sha256 digest = evd_revision_digest(publication->gold.answers[i].value, target->notes,
                                                           EVD_QUOTES(target->quotes), target->marks);
            return evd_text_equal(target->digest, (struct evd_text){(const char *)digest.bytes, sizeof digest.bytes});
        }
    return false;
}

static void explain(struct evd_gold_publication *publication, struct evd_arena *arena) {
    const struct evd_gold_answers *gold = &publication->gold;
    const struct evd_gold_snapshot *previous = publication->previous;
    if (publication->snapshot.reason.size_bytes == 0 && (previous == NULL || previous->corrections.count == 0)) return;
    struct evd_published_answer *answers = EVD_NEW_ARRAY(arena, struct evd_published_answer, gold->count);
    for (size_t i = 0; i < gold->count; i++) {
        const struct evd_annotation_revision *current = publication->slots[i].current;
        bool is_kept = current != NULL && evd_values_agree(NULL, &current->value, gold->answers[i].value, arena);
        answers[i] = (struct evd_published_answer){.context = publication->slots[i].context,
                                                   .is_changed = previous != NULL && !is_kept,
                                                   .overrules = gold->overrules[i]};
    }
    evd_gold_explain(&publication->snapshot, previous, answers, gold->count, arena);
}

void evd_gold_write(struct evd_call *call, const struct evd_task_reads *read,
                    struct evd_gold_publication *publication) {
    struct evd_gold_task *task = read->task;
    struct evd_gold_snapshot *snapshot = &publication->snapshot;
    struct evd_gold_head head = {
        .base.id = evd_task_id(read->study->base.id, task->form), .study = read->study->base.id, .form = task->form};
    size_t count = publication->gold.count;
    if (publication->head != NULL) head = *publication->head;
    snapshot->study = head.study;
    snapshot->form = head.form;
    snapshot->seq = publication->previous == NULL ? 1 : publication->previous->seq + 1;
    snapshot->previous = evd_task_latest_snapshot(task);
    snapshot->pin_count = (int64_t)count;
    for (size_t i = 0; i < count; i++)
        snapshot->has_figures |= evd_quotes_have_figure(publication->gold.answers[i].quotes);
    snapshot->has_whole_names = evd_call_level(call) >= EVD_LEVEL_SAFE_DEFAULTS;
    snapshot->published_at = call->now_ms;
    snapshot->base.id = head.snapshot = task->gold =
        evd_made_id("goldSnapshot", head.base.id, call->command_id, (uint64_t)snapshot->seq);
    explain(publication, evd_call_arena(call));
    struct evd_pin *pins = EVD_NEW_ARRAY(evd_call_arena(call), struct evd_pin, count);
    for (size_t i = 0; i < count; i++)
        pins[i] = (struct evd_pin){publication->slots[i].context, write_answer(call, publication, i)};
    (void)evd_pins_sort_changes(pins, count);
    struct evd_pin_map map = {.base.id = task->gold, .pins = evd_pins_pack((struct evd_pins){pins, count})};
    if (publication->lineage.count > 0) {
        map.instances.items = publication->lineage.instances;
        map.instances.count = publication->lineage.count;
    }
    EVD_INSERT_RECORD(call, pin_map, &map);
    EVD_INSERT_RECORD(call, gold_snapshot, snapshot);
    EVD_PUT_RECORD(call, gold_head, &head);
    for (size_t i = 0; i < EVD_LIMIT_OPEN_QUERIES; i++)
        if (publication->targets[i] != NULL && !keeps_value(publication, publication->targets[i]))
            evd_query_close(call, task, EVD_CHANGE(call, gold_query, publication->queries[i]), EVD_QUERY_ADDRESSED);
    task->settled_for = publication->settles;
    evd_task_note_checks(task, snapshot, read->form, evd_call_arena(call));
    task->retraction = evd_uuid_nil();
    if (evd_uuid_is_nil(snapshot->saved)) task->saved = evd_uuid_nil();
    if (snapshot->retraction.size_bytes > 0) {
        task->retraction = task->gold;
        task->gold = task->settled_for = task->saved = evd_uuid_nil();
    }
    task->claim = NULL;
    task->assignment = NULL;
    /*
     * Publishing gold ends a requested review, with two exceptions. A correction is no decision to do without the
     * review, and a successor's additions are needed whatever was compared.
     */
    const bool is_correction = publication->previous != NULL && snapshot->reason.size_bytes > 0;
    if (task->review != NULL && task->review->after_seq == 0 && !is_correction) task->review = NULL;
    task->generation++;
}
