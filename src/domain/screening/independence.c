#include "evidenced/domain/screening/independence.h"

#include "evidenced/base/array.h"
#include "evidenced/domain/people/authority.h"
#include "evidenced/domain/reconciliation/task.h"
#include "evidenced/domain/screening/blinding.h"
#include "evidenced/domain/screening/review_step.h"
#include "evidenced/domain/screening/screening.h"
#include "evidenced/domain/stages/summary.h"
#include "evidenced/records/list.h"

#include <assert.h>

enum { STARTS = 2, MOST_STEPS = 4 * EVD_LIMIT_SUMMARY_FORMS };

/* What a member could read. */

/* Without strict blinding, an administrator can infer votes from totals and dumps. */
static bool reads_open_work(const struct evd_membership *member, enum evd_slot_kind kind) {
    const struct evd_membership roles = {.roles = member->roles, .is_strict = member->is_strict};
    return evd_open_work_is_visible(&roles, kind, evd_uuid_nil()) ||
           (!member->is_strict && evd_authority_has(member, EVD_CAN_ADMINISTER));
}

/* Earlier versions kept no history of roles, so the member may have had any until their last change. */
static struct evd_past_access untracked_access(const struct evd_membership *member) {
    evd_stamp changed = member->base.version > 1 ? (evd_stamp)(member->changed_at + 1) << EVD_STAMP_COUNTER_BITS : 0;
    return (struct evd_past_access){.others = changed,
                                    .gold = changed,
                                    .open_votes = changed,
                                    .open_answers = changed,
                                    .untracked_roles = changed,
                                    .untracked_votes =
                                        reads_open_work(member, EVD_SLOT_PROFILE) ? UINT64_MAX : changed};
}

struct evd_past_access evd_access_of(const struct evd_membership *member) {
    struct evd_past_access access = member->past_access != NULL ? *member->past_access : untracked_access(member);
    if (evd_authority_has(member, EVD_CAN_SEE_OTHERS)) access.others = UINT64_MAX;
    if (evd_authority_has(member, EVD_CAN_RESOLVE_QUERIES)) access.gold = UINT64_MAX;
    if (reads_open_work(member, EVD_SLOT_PROFILE)) access.open_votes = UINT64_MAX;
    if (reads_open_work(member, EVD_SLOT_FORM)) access.open_answers = UINT64_MAX;
    return access;
}

void evd_access_record(struct evd_membership *member, evd_stamp now, struct evd_arena *arena) {
    struct evd_past_access access = evd_access_of(member);
    evd_stamp *ends[] = {&access.others, &access.gold, &access.open_votes, &access.open_answers,
                         &access.untracked_votes};
    for (size_t i = 0; i < EVD_COUNT_OF(ends); i++)
        if (*ends[i] == UINT64_MAX) *ends[i] = now;
    member->past_access = evd_arena_copy(arena, &access, sizeof access);
}

void evd_member_make_strict(struct evd_membership *member, evd_stamp now, struct evd_arena *arena) {
    if (member->is_strict) return;
    evd_access_record(member, now, arena);
    member->is_strict = true;
}

void evd_member_activate_strict(struct evd_membership *member, struct evd_arena *arena) {
    if (member->is_strict) return;
    struct evd_past_access access = member->past_access != NULL ? *member->past_access : untracked_access(member);
    access.read_votes_by_role = reads_open_work(member, EVD_SLOT_PROFILE);
    access.read_answers_by_role = reads_open_work(member, EVD_SLOT_FORM);
    if (access.untracked_votes == UINT64_MAX) access.untracked_votes = INT64_MAX; /* the last that can be stored */
    member->past_access = evd_arena_copy(arena, &access, sizeof access);
    member->is_strict = true;
}

/* What there was to read. */

const struct evd_step_history *evd_step_history_find(const struct evd_study *study, evd_uuid scope) {
    for (size_t i = 0; i < study->steps.count; i++)
        if (evd_uuid_equal(study->steps.items[i].scope, scope)) return &study->steps.items[i];
    return NULL;
}

void evd_step_history_store(struct evd_study *study, const struct evd_step_history *step, struct evd_arena *arena) {
    const struct evd_step_history *old = evd_step_history_find(study, step->scope);
    if (old != NULL || study->steps.count < MOST_STEPS) EVD_LIST_PUT(arena, study->steps, old, step);
}

/* The two people who began first. For anybody, one of them is the colleague who began first. */
struct starts {
    struct evd_work_start items[STARTS];
    size_t count;
};

static void add_start(struct starts *starts, struct evd_work_start start) {
    size_t at = 0;
    while (at < starts->count && !evd_uuid_equal(starts->items[at].author, start.author))
        at++;
    if (at == STARTS) at--;
    if (at == starts->count)
        starts->count++;
    else if (starts->items[at].at <= start.at)
        return;
    starts->items[at] = start;
    if (at == 0 || starts->items[0].at <= start.at) return;
    starts->items[1] = starts->items[0];
    starts->items[0] = start;
}

static void add_unrecorded(struct starts *starts, evd_uuid author) {
    if (starts->count == 0 || (starts->count == 1 && !evd_uuid_equal(starts->items[0].author, author)))
        add_start(starts, (struct evd_work_start){.author = author, .at = EVD_NOT_RECORDED});
}

/* Adopted work, and that of earlier versions, is only in the summary. */
static struct starts starts_of(const struct evd_study *study, evd_uuid scope) {
    const struct evd_step_history *step = evd_step_history_find(study, scope);
    const struct evd_profile_summary *screening = evd_screening_find(study, scope);
    const struct evd_form_summary *form = evd_summary_find(evd_summary_of(study), scope);
    struct starts starts = {0};
    for (size_t i = 0; step != NULL && i < step->starts.count; i++)
        add_start(&starts, step->starts.items[i]);
    for (size_t i = 0; i < screening->votes.count; i++)
        add_unrecorded(&starts, screening->votes.items[i].reviewer);
    for (size_t i = 0; i < screening->withdrawals.count; i++)
        add_unrecorded(&starts, screening->withdrawals.items[i].reviewer);
    for (size_t i = 0; form != NULL && i < form->members.count; i++)
        add_unrecorded(&starts, form->members.items[i].reviewer);
    return starts;
}

/* A mutable copy, with these starts. */
static struct evd_step_history step_with(const struct evd_study *study, evd_uuid scope, struct starts starts,
                                         struct evd_arena *arena) {
    const struct evd_step_history *stored = evd_step_history_find(study, scope);
    struct evd_step_history step = stored != NULL ? *stored : (struct evd_step_history){.scope = scope};
    step.starts.items = evd_arena_copy(arena, starts.items, sizeof starts.items);
    step.starts.count = starts.count;
    return step;
}

struct evd_step_history evd_step_history_of(const struct evd_study *study, evd_uuid scope, struct evd_arena *arena) {
    return step_with(study, scope, starts_of(study, scope), arena);
}

void evd_step_note_work(struct evd_study *study, evd_uuid scope, struct evd_work_start start, struct evd_arena *arena) {
    assert(start.at > EVD_NOT_RECORDED);
    struct starts starts = starts_of(study, scope);
    add_start(&starts, start);
    const struct evd_step_history step = step_with(study, scope, starts, arena);
    evd_step_history_store(study, &step, arena);
}

bool evd_step_was_begun_at(const struct evd_study *study, evd_uuid scope, evd_stamp stamp) {
    const struct starts starts = starts_of(study, scope);
    return starts.count > 0 && starts.items[0].at <= stamp;
}

static bool was_merged(const struct evd_study *study, evd_uuid scope) {
    const struct evd_step_history *step = evd_step_history_find(study, scope);
    return step != NULL && step->was_merged;
}

/* With a reviewer of both records, or one that was settled, somebody may have seen work before doing their own. */
static bool may_join_informed_work(const struct evd_study *primary, const struct evd_study *duplicate, evd_uuid form) {
    const struct evd_form_summary *entry = evd_summary_find(evd_summary_of(duplicate), form);
    if (entry == NULL || evd_summary_find(evd_summary_of(primary), form) == NULL) return false;
    for (size_t i = 0; i < entry->members.count; i++)
        if (evd_task_reviewer(primary, form, entry->members.items[i].reviewer)->version_seq > 0) return true;
    return evd_step_was_ever_ready(primary, form) || evd_step_was_ever_ready(duplicate, form);
}

bool evd_step_was_joined_at(const struct evd_study *study, evd_uuid form, evd_stamp stamp) {
    const struct evd_step_history *step = evd_step_history_find(study, form);
    return step != NULL && step->is_joined && step->joined_at <= stamp;
}

static void merge_step(struct evd_study *primary, const struct evd_study *duplicate, evd_uuid scope,
                       struct evd_arena *arena) {
    struct starts starts = starts_of(primary, scope);
    const struct starts added = starts_of(duplicate, scope);
    for (size_t i = 0; i < added.count; i++)
        add_start(&starts, added.items[i]);
    struct evd_step_history step = step_with(primary, scope, starts, arena);
    step.was_merged |= was_merged(duplicate, scope) || evd_step_was_ever_ready(duplicate, scope);
    step.is_joined |=
        evd_step_was_joined_at(duplicate, scope, UINT64_MAX) || may_join_informed_work(primary, duplicate, scope);
    evd_step_history_store(primary, &step, arena);
}

void evd_steps_merge(struct evd_study *primary, const struct evd_study *duplicate, struct evd_arena *arena) {
    const struct evd_canonical_summary *summary = evd_summary_of(duplicate);
    for (size_t i = 0; i < summary->profiles.count; i++)
        merge_step(primary, duplicate, summary->profiles.items[i].profile, arena);
    for (size_t i = 0; i < summary->forms.count; i++)
        merge_step(primary, duplicate, summary->forms.items[i].form, arena);
}

void evd_steps_split(struct evd_study *duplicate, struct evd_arena *arena) {
    for (size_t i = 0; i < duplicate->steps.count; i++) {
        struct evd_step_history step = duplicate->steps.items[i];
        step.was_merged = true;
        evd_step_history_store(duplicate, &step, arena);
    }
}

/* The classes. */

/* When the first colleague began on the step. Its stamp is 0 if none has. */
static struct evd_work_start colleague_start(const struct evd_membership *author, const struct evd_study *study,
                                             evd_uuid scope) {
    const struct starts starts = starts_of(study, scope);
    for (size_t i = 0; i < starts.count; i++)
        if (!evd_uuid_equal(starts.items[i].author, author->investigator)) return starts.items[i];
    return (struct evd_work_start){0};
}

/*
 * Could the author have seen colleagues' work elsewhere: on a study that was merged with this one, or in the file from
 * which the work was adopted?
 */
static bool was_shown_elsewhere(const struct evd_membership *author, const struct evd_study *study, evd_uuid scope,
                                evd_stamp since) {
    return was_merged(study, scope) || (author->is_strict && since == EVD_NOT_RECORDED);
}

enum evd_exposure_class evd_vote_class(const struct evd_membership *author, const struct evd_study *study,
                                       evd_uuid profile) {
    const struct evd_past_access access = evd_access_of(author);
    const struct evd_profile_summary *entry = evd_screening_find(study, profile);
    const struct evd_work_start start = colleague_start(author, study, profile);
    const evd_stamp since = start.at;
    if (since == 0 || since > access.others) return EVD_EXPOSURE_INDEPENDENT;
    if (evd_step_is_disclosed(author, profile, study)) return EVD_EXPOSURE_INFORMED;
    bool has_voted = author->is_strict && evd_screening_took_part(entry, author->investigator);
    if (entry->revealed || has_voted) {
        /* A newcomer to a reopened study is not shown its votes, but could export a time when it was settled. */
        bool is_reopened = author->is_strict && !has_voted && entry->outcome->final.value == EVD_SCREENING_PENDING;
        return evd_outcomes_are_visible(author) && !is_reopened ? EVD_EXPOSURE_INFORMED : EVD_EXPOSURE_UNKNOWN;
    }
    bool could_read = since <= access.open_votes || (access.read_votes_by_role && !start.is_strict) ||
                      was_shown_elsewhere(author, study, profile, since);
    return could_read ? EVD_EXPOSURE_UNKNOWN : EVD_EXPOSURE_INDEPENDENT;
}

bool evd_version_may_have_been_handed_in(const struct evd_form_session_version *base) {
    return base != NULL && (base->kind.value == EVD_VERSION_COMPLETE || !evd_uuid_is_nil(base->actor));
}

/* Nobody begins on a form that has its reviews. If it got them during a first attempt, it has stayed hidden since. */
static bool was_ready_for(const struct evd_study *study, evd_uuid form, const struct evd_form_session_version *base) {
    const struct evd_step_history *step = evd_step_history_find(study, form);
    bool is_first_attempt = base != NULL && base->kind.value == EVD_VERSION_SAVE && base->counted_seq == 0 &&
                            base->access.value == EVD_EXPOSURE_INDEPENDENT;
    bool is_first_period = step != NULL && step->ready.count == 1 && step->ready.items[0].until == 0;
    return evd_step_was_ever_ready(study, form) && !(is_first_attempt && is_first_period);
}

/* `was_closed`: the step was settled, or the author had handed in. */
static enum evd_exposure_class access_class(const struct evd_membership *author, const struct evd_study *study,
                                            evd_uuid form, bool was_closed) {
    const struct evd_past_access access = evd_access_of(author);
    const struct evd_work_start start = colleague_start(author, study, form);
    const evd_stamp since = start.at;
    bool had_role = since != 0 && since <= access.others;
    if (had_role && evd_step_is_disclosed(author, form, study)) return EVD_EXPOSURE_INFORMED;
    bool has_gold = !evd_uuid_is_nil(evd_task_latest_snapshot(evd_task_find(study, form)));
    if (has_gold && (evd_gold_is_visible(study, form, author) || (since != 0 && since <= access.gold)))
        return EVD_EXPOSURE_UNKNOWN;
    bool could_read = since <= access.open_answers || (access.read_answers_by_role && !start.is_strict) || was_closed ||
                      was_shown_elsewhere(author, study, form, since);
    return had_role && could_read ? EVD_EXPOSURE_UNKNOWN : EVD_EXPOSURE_INDEPENDENT;
}

enum evd_exposure_class evd_version_access_class(const struct evd_membership *author, const struct evd_study *study,
                                                 evd_uuid form, const struct evd_form_session_version *base) {
    return access_class(author, study, form,
                        evd_version_may_have_been_handed_in(base) || was_ready_for(study, form, base));
}

enum evd_exposure_class evd_imposed_version_class(const struct evd_study *study, evd_uuid form,
                                                  enum evd_version_kind kind,
                                                  const struct evd_form_session_version *base) {
    const bool ends_access = kind == EVD_VERSION_WITHDRAW && base != NULL && base->kind.value == EVD_VERSION_COMPLETE;
    const bool has_gold = !evd_uuid_is_nil(evd_task_latest_snapshot(evd_task_find(study, form)));
    return ends_access && has_gold ? EVD_EXPOSURE_UNKNOWN : EVD_EXPOSURE_INDEPENDENT;
}

bool evd_form_was_readable(const struct evd_membership *author, const struct evd_study *study, evd_uuid form) {
    if (colleague_start(author, study, form).at == 0) return false;
    const struct evd_summary_member *own = evd_task_reviewer(study, form, author->investigator);
    bool may_have_completed = own->version_seq > 0 && own->state.value != EVD_SESSION_SAVED_INCOMPLETE;
    return access_class(author, study, form, may_have_completed || evd_step_was_ever_ready(study, form)) !=
           EVD_EXPOSURE_INDEPENDENT;
}
