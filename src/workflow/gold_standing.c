#include "evidenced/workflow/gold_standing.h"

#include "evidenced/domain/stages/summary.h"
#include "evidenced/migrations/readers/old_notes.h"
#include "evidenced/records/keys.h"
#include "evidenced/records/list.h"
#include "evidenced/runtime/result_cache.h"
#include "evidenced/workflow/history.h"
#include "evidenced/workflow/independence.h"
#include "evidenced/workflow/lineage.h"
#include "evidenced/workflow/merge.h"
#include "evidenced/workflow/review.h"
#include "evidenced/workflow/revisions.h"
#include "evidenced/workflow/tasks.h"
#include "workflow/gold_reading.h"

/* Extractions. */

struct extractions {
    struct evd_extraction *items;
    size_t count;
};

static struct extractions read_extractions(struct evd_call *call, const struct evd_gold_snapshot *gold,
                                           evd_stamp stamp) {
    struct evd_arena *arena = evd_call_arena(call);
    const struct evd_gold_inputs inputs = evd_gold_inputs_read(call, gold);
    const struct evd_form_session **heads = EVD_NEW_ARRAY(arena, const struct evd_form_session *, inputs.count);
    struct extractions found = {EVD_NEW_ARRAY(arena, struct evd_extraction, inputs.count), inputs.count};
    for (size_t i = 0; i < inputs.count; i++)
        EVD_WANT(call, FORM_SESSION, inputs.items[i]->session, &heads[i]);
    evd_reader_fetch(call);
    for (size_t i = 0; i < inputs.count; i++) {
        const struct evd_form_session_version *input = found.items[i].input = inputs.items[i];
        if (heads[i] == NULL || evd_uuid_equal(evd_session_at(call, heads[i], stamp).candidate, input->base.id))
            continue;
        found.items[i].later = evd_session_versions_read(call, input->session, input->base.stamp, stamp);
    }
    return found;
}

bool evd_gold_withdrawal_read(struct evd_call *call, const struct evd_gold_snapshot *gold,
                              struct evd_form_history history, evd_stamp stamp) {
    const struct extractions extractions = read_extractions(call, gold, stamp);
    return evd_gold_is_withdrawn(gold, extractions.items, extractions.count, history, stamp, evd_call_arena(call));
}

struct evd_uuids evd_finalised_forms_read(struct evd_call *call, const struct evd_study *study) {
    const struct evd_canonical_summary *summary = evd_summary_of(study);
    struct evd_uuids forms = {0};
    for (size_t i = 0; i < summary->tasks.count; i++) {
        const struct evd_gold_task *task = &summary->tasks.items[i];
        const struct evd_gold_snapshot *gold;
        const struct evd_form *form;
        if (evd_uuid_is_nil(task->gold)) continue;
        EVD_WANT(call, GOLD_SNAPSHOT, task->gold, &gold);
        EVD_WANT(call, FORM, task->form, &form);
        evd_reader_fetch(call);
        if (gold != NULL && form != NULL && !evd_gold_is_split_at(call, study, task->gold, UINT64_MAX) &&
            !evd_gold_withdrawal_read(call, gold, evd_form_history_read(call, form), UINT64_MAX))
            EVD_LIST_PUT(evd_call_arena(call), forms, NULL, &task->form);
    }
    return forms;
}

/* The versions that may dispute the gold. */

struct later_work {
    struct evd_uuids versions;   /* each reviewer's last Complete, if it is newer than the gold or was not compared */
    evd_uuid own;                /* the caller's among them, or nil */
    int64_t colleagues_form_seq; /* the latest form version of the others among them */
    bool has_unfinished;
    bool has_all_inputs; /* no session that the gold was made from has changed since */
};

/* Did a version that counted exist when the gold was published, without being compared? A correction leaves out the
 * versions with additions that are under way, and a reconciler can finalise although the candidates have changed. */
static bool was_passed_over(struct evd_call *call, struct evd_gold_cut cut, const struct evd_gold_snapshot *gold,
                            const struct evd_form_session *head) {
    const struct evd_session_at then = evd_session_at(call, head, gold->base.stamp);
    return then.is_completed && !evd_uuids_contain(gold->inputs, then.candidate) &&
           evd_form_history_counts(cut.history, gold->base.stamp, then.form_version_seq, evd_call_arena(call));
}

static struct later_work read_later_work(struct evd_call *call, struct evd_gold_cut cut,
                                         const struct evd_gold_snapshot *gold, struct evd_session_heads heads) {
    const evd_stamp stamp = cut.stamp;
    struct later_work work = {0};
    size_t unchanged = 0;
    for (size_t i = 0; i < heads.count; i++) {
        const struct evd_form_session *head = heads.items[i];
        if (head == NULL) continue;
        const struct evd_session_at session = evd_session_at(call, head, stamp);
        const bool is_input = evd_uuids_contain(gold->inputs, session.candidate);
        unchanged += is_input;
        work.has_unfinished |= session.is_unfinished;
        if (is_input) continue;
        const evd_stamp since = was_passed_over(call, cut, gold, head) ? 0 : gold->base.stamp;
        if (head->base.stamp <= since) continue;
        const struct evd_form_session_version *last =
            evd_last_completed(evd_session_versions_read(call, head->base.id, since, stamp));
        if (last == NULL || evd_uuids_contain(gold->inputs, last->repeats)) continue;
        if (evd_extraction_fate_at(&(struct evd_extraction){.input = last}, cut.history, stamp, evd_call_arena(call)) ==
            EVD_EXTRACTION_WITHDRAWN)
            continue;
        EVD_LIST_PUT(evd_call_arena(call), work.versions, NULL, &last->base.id);
        if (evd_uuid_equal(last->author, call->caller))
            work.own = last->base.id;
        else if (last->form_version_seq > work.colleagues_form_seq)
            work.colleagues_form_seq = last->form_version_seq;
    }
    work.has_all_inputs = unchanged == gold->inputs.count;
    return work;
}

/*
 * May the caller see disputes that come from colleagues' later work on this form version? An addition that she still
 * owes can dispute the gold too, if the reconciler has answered that question. 0 stands for work without additions.
 */
static bool sees_colleagues(struct evd_call *call, struct evd_gold_cut cut, const struct evd_study *study,
                            const struct later_work *work, int64_t form_version_seq) {
    const evd_uuid form = evd_definition_version(cut.definition)->form;
    if (!evd_view_sees_form_work(call, evd_blinding_read(call, study), study, form)) return false;
    const struct evd_review_step step = evd_form_step_with(
        study, form, call->caller, evd_own_session_read(call, study, form, cut.history, cut.stamp, form_version_seq));
    if (!evd_step_is_visible(call->membership, step)) return false;
    return !cut.is_published || !evd_blinding_is_strict(call->membership) ||
           !(step.is_open || work->has_unfinished || evd_step_was_requested_at(study, form, evd_uuid_nil(), cut.stamp));
}

/* Disputes. */

/*
 * Finds the gold answers that reviewers' later session `versions` contradict. Returns false if a record is damaged. No
 * answer is then shown as contradicted, and reporting the damage is left to `verify`.
 */
static bool compare_later(struct evd_call *call, struct evd_gold_cut cut, const struct evd_gold_subject *subject,
                          struct evd_uuids versions, struct evd_items *ret_disputes) {
    const struct evd_gold_snapshot *gold = subject->snapshot;
    const struct evd_annotation_revision *const *revisions = evd_gold_revisions_read(call, subject);
    struct evd_comparison compared = {0},
                          later = {.history = cut.history, .mapped_seq = evd_definition_version(cut.definition)->seq};
    if (revisions == NULL || evd_candidates_load(call, versions, &later).code != EVD_OK) return false;
    (void)evd_gold_comparison_read(call, gold, &compared); /* if this fails, every reviewer is treated as new */
    struct evd_candidate final = evd_gold_candidate(gold, revisions, evd_call_arena(call));
    final.coverage.sought_seq =
        evd_gold_sought_seq(gold, evd_gold_inputs_read(call, gold), cut.history, evd_call_arena(call));
    later.definition = cut.definition;
    evd_old_candidates_read(&later, cut.definition, evd_call_arena(call));
    evd_comparison_versions_read(call, &later, &final, 1);
    evd_comparison_versions_read(call, &later, compared.candidates, compared.candidate_count);
    evd_comparison_versions_read(call, &later, later.candidates, later.candidate_count);
    *ret_disputes = evd_disputes_find(&final, &compared, &later, evd_call_arena(call));
    return true;
}

/*
 * The gold answers that the later `versions` contradict.
 *
 * While reviewers enter additions, every study has later versions and hardly any has a dispute. So the first comparison
 * runs in a scope that frees its memory, and is repeated only if it finds one. "No dispute" is cached.
 */
static struct evd_items read_differing(struct evd_call *call, struct evd_gold_cut cut,
                                       const struct evd_gold_subject *subject, struct evd_uuids versions) {
    const struct evd_text parts[] = {evd_uuid_part(&subject->snapshot->base.id),
                                     evd_uuid_part(&evd_definition_version(cut.definition)->base.id),
                                     {(const char *)versions.items, versions.count * sizeof *versions.items}};
    const evd_uuid id = evd_uuid_derive("undisputed", parts, 3);
    struct evd_items found = {0};
    if (evd_result_cache_serves(call) && evd_result_cache_get(call, id, 0, 1).size_bytes > 0) return found;
    const struct evd_reader_scope scope = evd_reader_scope_inherit(call);
    const bool is_sound = compare_later(call, cut, subject, versions, &found);
    evd_reader_scope_end(call, &scope);
    if (found.count > 0)
        (void)compare_later(call, cut, subject, versions, &found);
    else if (is_sound && evd_result_cache_serves(call))
        evd_result_cache_put(call, id, EVD_TEXT("1"));
    return found;
}

/* The form version whose items the caller had looked for at the cut. May be NULL. */
static const struct evd_definition *read_own_definition(struct evd_call *call, struct evd_gold_cut cut,
                                                        const struct evd_gold_subject *subject) {
    const evd_uuid form = subject->snapshot->form;
    const struct evd_form_session *head;
    const struct evd_form_version *version;
    EVD_WANT(call, FORM_SESSION, evd_study_session_id(subject->study, form, call->caller), &head);
    evd_reader_fetch(call);
    if (head == NULL) return NULL;
    const int64_t sought_seq = evd_session_at(call, head, cut.stamp).sought_seq;
    EVD_WANT(call, FORM_VERSION, evd_form_version_id(call->ids.project, form, sought_seq), &version);
    evd_reader_fetch(call);
    return version == NULL ? NULL : evd_definition_compile(version, evd_call_arena(call));
}

/* A caller who owes additions sees everybody's disputes of the earlier items, but only her own of the later ones. */
static struct evd_items read_visible_differing(struct evd_call *call, struct evd_gold_cut cut,
                                               const struct evd_gold_subject *subject, struct later_work work) {
    if (sees_colleagues(call, cut, subject->study, &work, work.colleagues_form_seq))
        return read_differing(call, cut, subject, work.versions);
    struct evd_items own = {0}, visible = {0};
    if (!evd_uuid_is_nil(work.own) && !cut.is_published)
        own = read_differing(call, cut, subject, (struct evd_uuids){&work.own, 1});
    if (!sees_colleagues(call, cut, subject->study, &work, 0)) return own;
    const struct evd_items all = read_differing(call, cut, subject, work.versions);
    const struct evd_definition *answered = all.count > 0 ? read_own_definition(call, cut, subject) : NULL;
    if (answered == NULL) return own;
    for (size_t i = 0; i < all.count; i++)
        if (!evd_item_is_newer(cut.definition, &all.items[i], answered))
            *EVD_LIST_APPEND(evd_call_arena(call), visible) = all.items[i];
    for (size_t i = 0; i < own.count; i++)
        if (evd_item_is_newer(cut.definition, &own.items[i], answered))
            *EVD_LIST_APPEND(evd_call_arena(call), visible) = own.items[i];
    return visible;
}

static struct evd_items read_queried(struct evd_call *call, struct evd_gold_reading *reading,
                                     const struct evd_gold_subject *subject) {
    const struct evd_uuids ids = evd_gold_queried_read(call, reading, subject);
    struct evd_items found = {0};
    if (ids.count == 0) return found;
    const struct evd_annotation_revision **targets =
        EVD_NEW_ARRAY(evd_call_arena(call), const struct evd_annotation_revision *, ids.count);
    for (size_t i = 0; i < ids.count; i++)
        evd_revision_want_unpacked(call, ids.items[i], &targets[i]);
    evd_reader_fetch(call);
    found.items = EVD_NEW_ARRAY(evd_call_arena(call), struct evd_item, ids.count);
    for (size_t i = 0; i < ids.count; i++)
        if (targets[i] != NULL)
            found.items[found.count++] = (struct evd_item){
                .question = targets[i]->question, .path = targets[i]->path.items, .path_count = targets[i]->path.count};
    return found;
}

/* A study's standing. */

static void add_withdrawals(struct evd_call *call, struct evd_gold_cut cut, const struct evd_gold_snapshot *gold,
                            struct evd_gold_standing *standing) {
    struct evd_arena *arena = evd_call_arena(call);
    const struct extractions extractions = read_extractions(call, gold, cut.stamp);
    standing->is_withdrawn =
        evd_gold_is_withdrawn(gold, extractions.items, extractions.count, cut.history, cut.stamp, arena);
    for (size_t i = 0; i < extractions.count && !standing->is_withdrawn; i++)
        standing->has_lost_reviewer |=
            evd_extraction_fate_at(&extractions.items[i], cut.history, cut.stamp, arena) != EVD_EXTRACTION_KEPT;
}

static struct evd_gold_standing standing_of(struct evd_call *call, struct evd_gold_cut cut,
                                            struct evd_gold_reading *reading, const struct evd_gold_subject *subject,
                                            struct evd_session_heads now) {
    const struct evd_gold_snapshot *gold = subject->snapshot;
    struct evd_gold_standing standing = {.state = evd_gold_state_read(call, reading, subject, now)};
    const struct evd_session_heads heads = evd_study_sessions_at(call, gold->form, subject->study, now, cut.stamp);
    const struct later_work work = read_later_work(call, cut, gold, heads);
    if (!work.has_all_inputs || standing.state == EVD_GOLD_OUTDATED) add_withdrawals(call, cut, gold, &standing);
    if (standing.is_withdrawn) return standing;
    if (standing.state != EVD_GOLD_CURRENT) standing.queried = read_queried(call, reading, subject);
    if (work.versions.count > 0) standing.differing = read_visible_differing(call, cut, subject, work);
    return standing;
}

struct evd_gold_standing *evd_gold_standings_read(struct evd_call *call, struct evd_gold_cut cut,
                                                  const struct evd_gold_subject *subjects, size_t count) {
    struct evd_arena *arena = evd_call_arena(call);
    struct evd_gold_standing *standings = EVD_NEW_ARRAY(arena, struct evd_gold_standing, count);
    struct evd_gold_reading reading = {
        .form = evd_definition_version(cut.definition)->form, .stamp = cut.stamp, .history = cut.history};
    const struct evd_session_heads *heads = evd_gold_reading_begin(call, &reading, subjects, count);
    for (size_t i = 0; i < count; i++)
        standings[i] = standing_of(call, cut, &reading, &subjects[i], heads[i]);
    return standings;
}
