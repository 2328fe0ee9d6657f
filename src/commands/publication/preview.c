/*
 * Previews count the work that a publication would affect.
 *
 * A preview increments the head's preview number and drains before it counts. Every later vote, and every later change
 * of a session's state or form version, stores that number in an index. One look-up therefore shows whether the counts
 * still hold, without comparing clocks.
 */
#include "commands/publication/publication.h"
#include "evidenced/domain/screening/recheck.h"
#include "evidenced/domain/screening/screening.h"
#include "evidenced/domain/sessions/draft.h"
#include "evidenced/records/keys.h"

/* A preview's digest stands for the head's version, which changes when the draft is edited or previewed again. */
static evd_uuid digest_of(const struct evd_record *head) {
    return evd_made_id("preview", head->project_id, head->id, (uint64_t)head->version);
}

static int64_t *preview_seq(const struct evd_head *head) {
    return head->form != NULL ? &head->form->preview_seq : &head->profile->preview_seq;
}

bool evd_preview_is_stale(struct evd_call *call, const struct evd_head *head, evd_uuid digest) {
    const struct evd_value equal[] = {{.kind = EVD_VALUE_UUID, .uuid = head->record->id},
                                      {.kind = EVD_VALUE_I64, .i64 = *preview_seq(head)}};
    struct evd_scan scan = {.index = head->form != NULL ? EVD_INDEX_sessions_since_preview
                                                        : EVD_INDEX_decisions_since_preview,
                            .equal = equal,
                            .equal_count = 2,
                            .limit = 1};
    const void *const *changed;
    size_t count;
    evd_reader_scan(call, &scan, &changed, &count);
    return count > 0 || !evd_uuid_equal(digest, digest_of(head->record));
}

void evd_impact_read(struct evd_call *call, struct evd_phase_step *step) {
    const struct evd_definition_change *change = step->state;
    if (change->is_profile)
        evd_sweep_read(call, step, (struct evd_scan){.index = EVD_INDEX_studies, .limit = EVD_SWEEP_BATCH});
    else
        step->reads = evd_sessions_sweep_read(call, step, change->head);
}

static void add_if_older(struct evd_impact_entry *entry, const struct evd_definition_change *change,
                         enum evd_affected_kind kind, evd_uuid reviewer, int64_t seq) {
    if (seq >= change->seq) return;
    entry->work.items[entry->work.count++] =
        (struct evd_affected_work){.kind = evd_name_of(kind), .reviewer = reviewer, .seq = seq};
}

static void add_votes(struct evd_impact_entry *entry, const struct evd_definition_change *change,
                      const struct evd_study *study) {
    const struct evd_profile_summary *summary = evd_screening_find(study, change->head);
    entry->study = study->base.id;
    for (size_t i = 0; i < summary->votes.count; i++)
        add_if_older(entry, change, EVD_AFFECTED_COMPLETED, summary->votes.items[i].reviewer,
                     summary->votes.items[i].profile_seq);
}

static void add_session(struct evd_impact_entry *entry, const struct evd_definition_change *change,
                        const struct evd_form_session *session, const struct evd_session_draft *draft) {
    if (!evd_uuid_equal(session->form, change->head)) return;
    entry->study = session->study;
    if (session->state.value == EVD_SESSION_COMPLETED)
        add_if_older(entry, change, EVD_AFFECTED_COMPLETED, session->author, session->pinned_form_version);
    if (session->state.value == EVD_SESSION_SAVED_INCOMPLETE)
        add_if_older(entry, change, EVD_AFFECTED_INCOMPLETE, session->author, session->pinned_form_version);
    if (draft != NULL && evd_draft_places(draft->content) > 0)
        add_if_older(entry, change, EVD_AFFECTED_DRAFT, session->author, draft->form_version);
}

bool evd_impact_count(struct evd_call *call, struct evd_phase_step *step) {
    static const struct evd_impact none;
    const struct evd_definition_change *change = step->state;
    const struct evd_session_draft *const *drafts = step->reads;
    struct evd_operation_result *result = step->operation->result;
    struct evd_affected_work *work =
        EVD_NEW_ARRAY(evd_call_arena(call), struct evd_affected_work, EVD_LIMIT_SUMMARY_MEMBERS);
    result->impact = EVD_CHANGE(call, impact, result->impact == NULL ? &none : result->impact);
    for (size_t i = 0; i < step->count; i++) {
        struct evd_impact_entry entry = {.operation = step->operation->base.id, .work = {work, 0}};
        if (change->is_profile)
            add_votes(&entry, change, step->records[i]);
        else
            add_session(&entry, change, step->records[i], drafts[i]);
        for (size_t at = 0; at < entry.work.count; at++) {
            result->impact->completed += work[at].kind.value == EVD_AFFECTED_COMPLETED;
            result->impact->incomplete += work[at].kind.value == EVD_AFFECTED_INCOMPLETE;
            result->impact->drafts += work[at].kind.value == EVD_AFFECTED_DRAFT;
        }
        if (entry.work.count == 0 || step->operation->kind.value != EVD_OPERATION_PUBLICATION) continue;
        entry.base.id =
            evd_made_id("impactEntry", entry.operation, ((const struct evd_record *)step->records[i])->id, 0);
        EVD_INSERT_RECORD(call, impact_entry, &entry);
    }
    return evd_sweep_advance(call, step, 0, 0);
}

static bool count_usage(struct evd_call *call, struct evd_phase_step *step) {
    evd_rechecks_count(call, step);
    if (!evd_impact_count(call, step)) return false;
    const struct evd_operation_result *result = step->operation->result;
    struct evd_preview_usage usage = {.base.id = result->preview_digest, .impact = result->impact};
    EVD_INSERT_RECORD(call, preview_usage, &usage);
    return true;
}

const struct evd_operation_plan evd_plan_publication_preview = {
    .kind = EVD_OPERATION_PUBLICATION_PREVIEW,
    .state = &evd_type_definition_change,
    .phases = EVD_PHASES(EVD_DRAIN(true),
                         {EVD_PHASE_REPORTING, .cancellable = true, .read = evd_impact_read, .derive = count_usage}),
};

struct preview {
    const struct evd_publication *publication;
    const struct evd_next_version *next; /* NULL for a profile */
    const struct evd_profile_version *criteria;
};

static void preview_read(struct evd_call *call) {
    struct preview *state = EVD_CALL_STATE(call, preview);
    state->publication = evd_publication_read(call, evd_uuid_nil());
    const struct evd_head *head = state->publication->head;
    if (head != NULL && head->form != NULL) state->next = evd_next_version_read(call, head->form);
    state->criteria = evd_published_criteria_read(call, head);
}

static struct evd_outcome preview_refuse(struct evd_call *call) {
    const struct evd_publication *publication = ((const struct preview *)call->state)->publication;
    return evd_publication_refuse(call, publication,
                                  publication->head == NULL ? 0 : publication->head->record->version);
}

static void preview_derive(struct evd_call *call) {
    const struct preview *state = call->state;
    const struct evd_head *head = state->publication->head;
    ++*preview_seq(head);
    evd_head_write(call, head);
    struct evd_definition_change change = {
        .head = head->record->id, .seq = state->publication->seq, .is_profile = head->profile != NULL};
    struct evd_operation_result result = {.base_version = head->record->version,
                                          .preview_digest = digest_of(head->record)};
    if (state->next != NULL) {
        result.shared.items = state->next->shared;
        result.shared.count = state->next->shared_count;
    }
    if (state->criteria != NULL)
        result.rechecks.items =
            evd_rechecks_offered(state->criteria->definition, evd_call_arena(call), &result.rechecks.count);
    struct evd_operation_start start = {.state = &change, .result = &result};
    evd_receipt_of_operation(call, evd_operation_begin(call, &evd_plan_publication_preview, start));
}

#define PREVIEW(name, path)                                                                                            \
    EVD_ADMIN_POST(name, path "/previews", operation_view),                                                            \
        .commit = EVD_COMMIT_OPERATION,                                                                                \
        .outcomes =                                                                                                    \
            EVD_OUTCOMES(EVD_FENCED, EVD_PUBLICATION_IN_PROGRESS, EVD_STAGE_COMPLETED, EVD_SIZE_LIMIT_EXCEEDED),       \
        .read = preview_read, .refuse = preview_refuse, .derive = preview_derive

const struct evd_command evd_command_preview_form = {PREVIEW("PreviewForm", "/forms/{form}")};
const struct evd_command evd_command_preview_profile = {PREVIEW("PreviewProfile", "/profiles/{profile}")};
