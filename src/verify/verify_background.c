/* What background work must keep true: summaries are swept, notices have a subject, and nothing is long overdue. */
#include "evidenced/base/array.h"
#include "evidenced/domain/integrity.h"
#include "evidenced/domain/screening/screening.h"
#include "evidenced/domain/stages/summary.h"
#include "evidenced/records/keys.h"
#include "verify/verify.h"

#include <inttypes.h>

enum { MINUTE_MS = 60000, IMPORT_LIMIT_MS = 24 * 60 * MINUTE_MS };

static void check_age(struct evd_call *call, evd_collection in, evd_uuid id, const char *expected, int64_t due_at) {
    struct evd_verification *verification = call->stream.carried;
    if (due_at == 0 || due_at >= call->now_ms - EVD_OVERDUE_GRACE_MS) return;
    /* Nothing could run while the project was a dump. */
    if (verification->loaded_at >= call->now_ms - EVD_OVERDUE_GRACE_MS) return;
    verification->sum.overdue++;
    evd_verify_note(call, EVD_CHECK_OVERDUE, in, id, evd_text_from(expected),
                    evd_text_print(evd_call_arena(call), "%" PRId64 " minutes late",
                                   call->now_ms / MINUTE_MS - due_at / MINUTE_MS));
}

static size_t scan_open_operations(struct evd_call *call, size_t limit, void *ret_records) {
    const struct evd_value project = {.kind = EVD_VALUE_UUID, .uuid = call->ids.project};
    const struct evd_scan scan = {
        .index = EVD_INDEX_open_operations_of_project, .equal = &project, .equal_count = 1, .limit = limit};
    size_t count;
    evd_reader_scan(call, &scan, ret_records, &count);
    return count;
}

/* Studies. A change of definitions commits together with its sweep's operation, so without one all must be current. */

struct definitions {
    const struct evd_form *forms[EVD_LIMIT_SUMMARY_FORMS];
    const struct evd_profile *profiles[EVD_LIMIT_SUMMARY_FORMS];
};

static void sweeps_read(struct evd_call *call, struct evd_verify_page *page) {
    struct definitions *found = page->extra = EVD_NEW_ARRAY(evd_call_arena(call), struct definitions, page->count);
    const struct evd_open_operation *const *open;
    if (scan_open_operations(call, 1, &open) > 0) return;
    for (size_t i = 0; i < page->count; i++) {
        const struct evd_canonical_summary *summary = evd_summary_of(page->records[i]);
        for (size_t at = 0; at < summary->forms.count; at++)
            EVD_WANT(call, FORM, summary->forms.items[at].form, &found[i].forms[at]);
        for (size_t at = 0; at < summary->profiles.count; at++)
            EVD_WANT(call, PROFILE, summary->profiles.items[at].profile, &found[i].profiles[at]);
    }
}

static bool is_current(const struct evd_canonical_summary *summary, const struct definitions *found) {
    bool current = true;
    for (size_t i = 0; i < summary->forms.count; i++)
        current &= found->forms[i] == NULL || evd_summary_is_current(&summary->forms.items[i], found->forms[i]);
    for (size_t i = 0; i < summary->profiles.count; i++)
        current &=
            found->profiles[i] == NULL || evd_screening_is_current(&summary->profiles.items[i], found->profiles[i]) ||
            evd_screening_has_old_rules(&summary->profiles.items[i], found->profiles[i]); /* a job corrects these */
    return current;
}

static void sweeps_check(struct evd_call *call, const struct evd_verify_page *page) {
    const struct definitions *found = page->extra;
    for (size_t i = 0; i < page->count; i++) {
        const struct evd_study *study = page->records[i];
        if (!is_current(evd_summary_of(study), &found[i]))
            evd_verify_note(call, EVD_CHECK_SWEEP, EVD_IN_STUDY, study->base.id,
                            EVD_TEXT("a summary under the current definitions, or a running sweep"),
                            EVD_TEXT("neither"));
        if (study->bulk_lock == NULL)
            check_age(call, EVD_IN_STUDY, study->base.id, "no expired claim", evd_summary_of(study)->first_expiry);
    }
}

const struct evd_verify_study_check evd_verify_sweeps = {.read = sweeps_read, .judge = sweeps_check};

/* Notices. Ids are unique across collections, so any record with the subject's id is the subject, or what is left of
 * it. */

static const evd_collection subject_collections[] = {EVD_IN_FORM,
                                                     EVD_IN_PROFILE,
                                                     EVD_IN_STAGE,
                                                     EVD_IN_OPERATION,
                                                     EVD_IN_GOLD_QUERY,
                                                     EVD_IN_CHANGE_REQUEST,
                                                     EVD_IN_DELETED_DEFINITION,
                                                     EVD_IN_STUDY_MESSAGE};
enum { SUBJECT_KINDS = EVD_COUNT_OF(subject_collections) };

struct sources {
    const void *study, *member, *subjects[SUBJECT_KINDS];
};

static void inbox_read(struct evd_call *call, struct evd_verification *verification) {
    struct evd_verify_page *page = evd_verify_scan(call, verification, EVD_INDEX_inbox, call->page.limit);
    struct sources *found = page->extra = EVD_NEW_ARRAY(evd_call_arena(call), struct sources, page->count);
    for (size_t i = 0; i < page->count; i++) {
        const struct evd_notice_content *content = ((const struct evd_inbox_item *)page->records[i])->content;
        if (content == NULL) continue;
        EVD_WANT(call, STUDY, content->study, &found[i].study);
        if (content->is_namesake)
            EVD_WANT(call, MEMBERSHIP, evd_membership_id(call->ids.project, content->subject), &found[i].member);
        for (size_t at = 0; at < SUBJECT_KINDS; at++)
            evd_reader_want(call, subject_collections[at], content->subject, &found[i].subjects[at]);
    }
}

static bool resolves(const struct evd_notice_content *content, const struct sources *found) {
    if (content == NULL || (found->study == NULL && !evd_uuid_is_nil(content->study))) return false;
    if (content->is_namesake) return found->member != NULL;
    if (content->is_flagged_file) return true; /* a deleted file leaves no record */
    for (size_t at = 0; at < SUBJECT_KINDS; at++)
        if (found->subjects[at] != NULL) return true;
    return evd_uuid_is_nil(content->subject) || content->kind.value == 0; /* a newer version's kind */
}

static void inbox_check(struct evd_call *call, struct evd_verification *verification) {
    const struct evd_verify_page *page = call->state;
    const struct sources *found = page->extra;
    for (size_t i = 0; i < page->count; i++) {
        const struct evd_inbox_item *item = page->records[i];
        if (!resolves(item->content, &found[i]))
            evd_verify_note(call, EVD_CHECK_NOTICE, EVD_IN_INBOX_ITEM, item->base.id,
                            EVD_TEXT("an existing subject and study"), EVD_TEXT("a missing one"));
    }
    evd_verify_page_done(verification, page);
}

const struct evd_verify_part evd_verify_inbox = {inbox_read, inbox_check};

/* Intents. All projects share their queues. */

static void intents_read(struct evd_call *call, struct evd_verification *verification) {
    (void)evd_verify_scan(call, verification, EVD_INDEX_intents, call->page.limit);
}

static void intents_check(struct evd_call *call, struct evd_verification *verification) {
    const struct evd_verify_page *page = call->state;
    for (size_t i = 0; i < page->count; i++) {
        const struct evd_intent *intent = page->records[i];
        if (evd_uuid_equal(intent->project, call->ids.project) && intent->queue.value != EVD_INTENT_ABANDONED)
            check_age(call, EVD_IN_INTENT, intent->base.id, "a delivered notice", intent->due_at);
    }
    evd_verify_page_done(verification, page);
}

const struct evd_verify_part evd_verify_intents = {intents_read, intents_check};

/* Fences, assignments and operations. One page of each is enough: the first two come oldest first, and a project has
 * few open operations. */

static const struct {
    enum evd_index_number index;
    size_t offset;
} fenced[] = {{EVD_INDEX_fenced_forms, offsetof(struct evd_form, fence)},
              {EVD_INDEX_fenced_profiles, offsetof(struct evd_profile, fence)},
              {EVD_INDEX_fenced_stages, offsetof(struct evd_stage, fence)}};
enum { FENCED_KINDS = EVD_COUNT_OF(fenced) };

struct timers {
    const struct evd_project *project;
    struct evd_verify_page heads[FENCED_KINDS], tasks;
    const struct evd_operation *operations[EVD_LIMIT_PAGE];
};

static void timers_read(struct evd_call *call, struct evd_verification *verification) {
    struct timers *timers = EVD_NEW(evd_call_arena(call), struct timers);
    const struct evd_open_operation *const *open;
    for (size_t kind = 0; kind < FENCED_KINDS; kind++)
        timers->heads[kind] = *evd_verify_scan(call, verification, fenced[kind].index, EVD_LIMIT_PAGE);
    timers->tasks = *evd_verify_scan(call, verification, EVD_INDEX_due_assignments, EVD_LIMIT_PAGE);
    for (size_t i = 0, count = scan_open_operations(call, EVD_LIMIT_PAGE, &open); i < count; i++)
        EVD_WANT(call, OPERATION, open[i]->operation, &timers->operations[i]);
    EVD_WANT(call, PROJECT, call->ids.project, &timers->project);
    call->state = timers;
}

static void timers_check(struct evd_call *call, struct evd_verification *verification) {
    const struct timers *timers = call->state;
    evd_verify_not_future(call, EVD_IN_PROJECT, timers->project);
    if (timers->project != NULL && timers->project->fence != NULL)
        check_age(call, EVD_IN_PROJECT, call->ids.project, "no expired fence", timers->project->fence->expires_at);
    for (size_t kind = 0; kind < FENCED_KINDS; kind++)
        for (size_t i = 0; i < timers->heads[kind].count; i++) {
            const struct evd_record *head = timers->heads[kind].records[i];
            const struct evd_fence *const *fence = (const void *)((const uint8_t *)head + fenced[kind].offset);
            check_age(call, evd_index_of(fenced[kind].index)->on, head->id, "no expired fence", (*fence)->expires_at);
        }
    for (size_t i = 0; i < timers->tasks.count; i++) {
        const struct evd_task_entry *task = timers->tasks.records[i];
        check_age(call, EVD_IN_TASK_ENTRY, task->base.id, "no expired assignment", task->due_at);
    }
    for (size_t i = 0; i < EVD_LIMIT_PAGE; i++) {
        const struct evd_operation *operation = timers->operations[i];
        if (operation == NULL) continue;
        check_age(call, EVD_IN_OPERATION, operation->base.id, "a finished operation",
                  operation->stalls_at != 0 ? operation->stalls_at : operation->requested_at + IMPORT_LIMIT_MS);
    }
    verification->part++;
}

const struct evd_verify_part evd_verify_timers = {timers_read, timers_check};
