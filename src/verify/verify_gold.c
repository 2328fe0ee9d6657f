/* Tasks and current gold: everything they name exists, and answers said to be agreed equal their inputs. */
#include "evidenced/domain/reconciliation/checking.h"
#include "evidenced/domain/stages/summary.h"
#include "evidenced/records/keys.h"
#include "evidenced/workflow/answers.h"
#include "evidenced/workflow/history.h"
#include "evidenced/workflow/tasks.h"
#include "verify/verify.h"

struct gold_records {
    const struct evd_study *study;
    const struct evd_gold_snapshot *snapshot, *previous;
    const struct evd_reconciliation_version *saved;
    struct evd_answers answers;
    struct evd_comparison comparison;
    bool has_inputs;
    const struct evd_form_version *published; /* at the time; read only for a snapshot with checks */
};

static void gold_read(struct evd_call *call, struct evd_verification *verification) {
    struct evd_verify_page *page = evd_verify_scan(call, verification, EVD_INDEX_gold_heads, 1);
    struct gold_records *found = page->extra = EVD_NEW(evd_call_arena(call), struct gold_records);
    if (page->count == 0) return;
    const struct evd_gold_head *head = page->records[0];
    const struct evd_form *form;
    EVD_WANT(call, FORM, head->form, &form);
    EVD_WANT(call, STUDY, head->study, &found->study);
    EVD_WANT(call, GOLD_SNAPSHOT, head->snapshot, &found->snapshot);
    EVD_WANT(call, PIN_MAP, head->snapshot, &found->answers.map);
    evd_reader_fetch(call);
    if (found->snapshot == NULL) return;
    EVD_WANT(call, GOLD_SNAPSHOT, found->snapshot->previous, &found->previous);
    EVD_WANT(call, RECONCILIATION_VERSION, found->snapshot->saved, &found->saved);
    evd_answers_read(call, &found->answers);
    if (found->snapshot->inputs.count == 0) return;
    found->comparison = (struct evd_comparison){.history = evd_form_history_read(call, form),
                                                .mapped_seq = found->snapshot->mapped_seq,
                                                .rules = evd_gold_rules(found->snapshot),
                                                .arms = found->snapshot->arms,
                                                .by_duty = found->snapshot->by_duty};
    if (evd_candidates_read(call, found->snapshot->inputs, &found->comparison).code != EVD_OK) return;
    evd_reader_want_definition(call, evd_form_version_id(call->ids.project, head->form, found->snapshot->form_version),
                               &found->comparison.definition);
    if (found->snapshot->checks.count > 0)
        EVD_WANT(call, FORM_VERSION, evd_form_version_id(call->ids.project, head->form, found->snapshot->mapped_seq),
                 &found->published);
    evd_reader_fetch(call);
    found->has_inputs = found->comparison.definition != NULL;
    if (found->has_inputs) evd_comparison_define(call, &found->comparison, found->comparison.definition);
}

/* One for each pin. The snapshot must have as many as it says. */
static const struct evd_answer *stored_answers(const struct gold_records *found, struct evd_arena *arena) {
    const struct evd_candidate gold = evd_gold_candidate(found->snapshot, found->answers.revisions, arena);
    struct evd_answer *answers = EVD_NEW_ARRAY(arena, struct evd_answer, gold.count);
    for (size_t i = 0; i < gold.count; i++)
        answers[i] = evd_candidate_answer(&found->comparison, &gold, i, arena);
    return answers;
}

/* The answers under removed items, which come from earlier gold. Notes whether one is from a figure. */
static size_t count_retained(const struct gold_records *found, bool *has_figures, struct evd_arena *arena) {
    const struct evd_definition *definition = found->comparison.definition;
    const struct evd_answer *answers = stored_answers(found, arena);
    const struct evd_item_index items = evd_item_index_of(definition, answers, found->answers.pins.count, arena);
    size_t count = 0;
    for (size_t i = 0; i < found->answers.pins.count; i++) {
        const struct evd_item item = evd_item_of(&items, &answers[i]);
        if (!evd_item_is_removed(definition, &item) ||
            evd_comparison_find(&found->comparison, evd_context_of(&answers[i])) != NULL)
            continue;
        *has_figures |= evd_quotes_have_figure(answers[i].quotes);
        count++;
    }
    return count;
}

static bool follows_from_inputs(struct gold_records *found, struct evd_arena *arena) {
    const struct evd_resolution *resolution = found->saved == NULL ? NULL : found->saved->resolution;
    struct evd_pins pins = found->answers.pins;
    struct evd_errors errors;
    if (found->snapshot->retraction.size_bytes > 0)
        return found->answers.map != NULL && pins.count == 0 && found->snapshot->pin_count == 0;
    if (!found->has_inputs || found->answers.map == NULL || !evd_answers_are_whole(&found->answers)) return false;
    evd_errors_init(&errors, arena);
    evd_compare(&found->comparison, resolution, &errors);
    struct evd_gold_answers gold = evd_resolve(&found->comparison, resolution, true, &errors);
    bool has_figures = false;
    for (size_t i = 0; i < gold.count; i++) {
        const struct evd_answer *answer = &gold.answers[i];
        const struct evd_pin *pin =
            evd_pins_find(pins, evd_answer_context(answer->question, answer->path, answer->path_count));
        if (pin == NULL) return false;
        has_figures |= evd_quotes_have_figure(answer->quotes);
        const struct evd_annotation_revision *revision = found->answers.revisions[pin - pins.items];
        struct evd_sha256 digest = evd_revision_digest(answer->value, answer->notes, answer->quotes, answer->marks);
        if (revision->origin.value != (int)gold.origins[i] ||
            memcmp(revision->digest.bytes, digest.bytes, sizeof digest.bytes) != 0)
            return false;
    }
    if ((int64_t)pins.count != found->snapshot->pin_count) return false;
    if (found->snapshot->by_duty && found->previous != NULL && gold.count < pins.count)
        gold.count += count_retained(found, &has_figures, arena);
    return gold.count == pins.count && has_figures == found->snapshot->has_figures;
}

/* Is each check of the stored values, and by somebody whose extraction was not compared? */
static bool checks_hold(const struct gold_records *found, struct evd_arena *arena) {
    const struct evd_gold_snapshot *stored = found->snapshot;
    if (stored->checks.count == 0) return true;
    if (!found->has_inputs || found->published == NULL) return false;
    struct evd_comparison comparison = found->comparison;
    struct evd_gold_snapshot derived = {0};
    comparison.published = evd_definition_compile(found->published, arena);
    const struct evd_checkables items =
        evd_checkables_of(&comparison, stored_answers(found, arena), found->answers.pins.count, arena);
    evd_checkables_match(items, &comparison, stored, (struct evd_confirmation){0}, arena);
    evd_checkables_record(items, &derived, arena);
    return derived.checks.count == stored->checks.count && derived.is_checked == stored->is_checked;
}

static void check_head(struct evd_call *call, const struct evd_gold_head *head, struct gold_records *found) {
    if (evd_verify_there(call, EVD_CHECK_GOLD, EVD_IN_STUDY, head->study, found->study))
        (void)evd_verify_same(call, EVD_CHECK_GOLD, EVD_IN_STUDY, head->study, head->snapshot,
                              evd_task_latest_snapshot(evd_task_find(found->study, head->form)));
    if (!evd_verify_there(call, EVD_CHECK_GOLD, EVD_IN_GOLD_SNAPSHOT, head->snapshot, found->snapshot)) return;
    (void)evd_verify_number(call, EVD_CHECK_GOLD, EVD_IN_GOLD_SNAPSHOT, head->snapshot,
                            found->previous == NULL ? 1 : found->previous->seq + 1, found->snapshot->seq);
    if (!follows_from_inputs(found, evd_call_arena(call)))
        evd_verify_note(call, EVD_CHECK_GOLD, EVD_IN_GOLD_SNAPSHOT, head->snapshot,
                        EVD_TEXT("the answers that follow from its inputs and resolution"), EVD_TEXT("a mismatch"));
    else if (!checks_hold(found, evd_call_arena(call)))
        evd_verify_note(call, EVD_CHECK_GOLD, EVD_IN_GOLD_SNAPSHOT, head->snapshot,
                        EVD_TEXT("checks of its answers, by people who did not extract them"), EVD_TEXT("a mismatch"));
    if (found->study != NULL)
        (void)evd_verify_number(call, EVD_CHECK_GOLD, EVD_IN_STUDY, head->study, found->snapshot->is_checked,
                                evd_task_find(found->study, head->form)->is_checked);
}

static void gold_check(struct evd_call *call, struct evd_verification *verification) {
    const struct evd_verify_page *page = call->state;
    if (page->count > 0) check_head(call, page->records[0], page->extra);
    evd_verify_page_done(verification, page);
}

const struct evd_verify_part evd_verify_gold = {gold_read, gold_check};

/* Tasks. */

enum { PAGE_KEYS = 2000 }; /* a page ends at the first study beyond this */

struct reference {
    evd_collection in;
    evd_uuid id;
    const void *record;
    const struct evd_task_entry *derived; /* for a task entry */
    struct reference *next;
};

static struct reference *want(struct evd_call *call, evd_collection in, evd_uuid id) {
    struct evd_verify_page *page = call->state;
    struct reference *reference = EVD_NEW(evd_call_arena(call), struct reference);
    *reference = (struct reference){.in = in, .id = id, .next = page->extra};
    evd_reader_want(call, in, id, &reference->record);
    return page->extra = reference;
}

static size_t want_task(struct evd_call *call, const struct evd_study *study, evd_uuid form, bool backfilled) {
    const struct evd_gold_task *task = evd_task_find(study, form);
    const struct evd_task_entry *entry = evd_task_entry_of(study, form, evd_call_arena(call));
    evd_uuid id = evd_task_id(study->base.id, form);
    if (entry != NULL && (backfilled || task->generation > 0)) want(call, EVD_IN_TASK_ENTRY, id)->derived = entry;
    if (!evd_uuid_is_nil(evd_task_latest_snapshot(task))) (void)want(call, EVD_IN_GOLD_HEAD, id);
    for (size_t i = 0; i < task->inputs.count; i++)
        (void)want(call, EVD_IN_FORM_SESSION_VERSION, task->inputs.items[i]);
    for (size_t i = 0; i < task->queries.count; i++)
        (void)want(call, EVD_IN_GOLD_QUERY, task->queries.items[i]);
    return 2 + task->inputs.count + task->queries.count;
}

static void tasks_read(struct evd_call *call, struct evd_verify_page *page) {
    const struct evd_task_backfill *backfill;
    EVD_WANT(call, TASK_BACKFILL, call->ids.project, &backfill);
    evd_reader_fetch(call);
    size_t count = 0;
    for (size_t keys = 0; count < page->count && keys < PAGE_KEYS; count++) {
        const struct evd_canonical_summary *summary = evd_summary_of(page->records[count]);
        for (size_t i = 0; i < summary->forms.count; i++)
            keys += want_task(call, page->records[count], summary->forms.items[i].form,
                              backfill != NULL && backfill->is_done);
    }
    page->ends &= count == page->count;
    page->count = count;
}

static void tasks_check(struct evd_call *call, const struct evd_verify_page *page) {
    for (const struct reference *at = page->extra; at != NULL; at = at->next)
        if (evd_verify_there(call, EVD_CHECK_GOLD, at->in, at->id, at->record) && at->derived != NULL &&
            !evd_task_entry_matches(at->record, at->derived))
            evd_verify_note(call, EVD_CHECK_GOLD, at->in, at->id, EVD_TEXT("the entry that follows from its study"),
                            EVD_TEXT("a mismatch"));
}

const struct evd_verify_study_check evd_verify_tasks = {.read = tasks_read, .judge = tasks_check};
