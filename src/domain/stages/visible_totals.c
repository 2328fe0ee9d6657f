#include "evidenced/domain/stages/visible_totals.h"

#include "evidenced/domain/people/authority.h"
#include "evidenced/domain/screening/blinding.h"
#include "evidenced/domain/stages/waiting.h"

bool evd_stage_takes_forms(const struct evd_stage_rules *rules) {
    return rules->form != NULL && rules->stage->status.value != EVD_STAGE_STATUS_COMPLETED &&
           evd_stage_refuse_external(rules->stage).code == EVD_OK;
}

bool evd_totals_hide_votes(const struct evd_membership *member, const struct evd_stage_totals *totals,
                           const struct evd_stage_rules *rules) {
    if (rules->profile == NULL || evd_totals_are_visible(member, EVD_SLOT_PROFILE, rules->settings->profile))
        return false;
    return totals == NULL || evd_totals_have_pending_votes(totals, member->investigator);
}

/*
 * Hides the votes on unsettled studies. Work on the stage's form is hidden with them, because it shows that its author
 * included the study.
 */
static void hide_pending(struct evd_visible_reviewer *row, const struct evd_pending_totals *pending) {
    row->hidden_votes = pending->included + pending->excluded;
    row->included -= pending->included;
    row->excluded -= pending->excluded;
    row->incomplete -= pending->incomplete;
    row->completed -= pending->completed;
    row->needs_updating -= pending->needs_updating;
    row->taken_over -= pending->taken_over;
    row->to_take_over -= pending->to_take_over;
}

static struct evd_visible_reviewer row_for(const struct evd_totals_viewer *viewer,
                                           const struct evd_reviewer_totals *totals,
                                           const struct evd_stage_rules *rules) {
    struct evd_visible_reviewer row = {.reviewer = totals->reviewer,
                                       .included = totals->included,
                                       .excluded = totals->excluded,
                                       .incomplete = totals->incomplete,
                                       .completed = totals->completed,
                                       .needs_updating = totals->needs_updating,
                                       .taken_over = totals->taken_over,
                                       .to_take_over = totals->to_take_over};
    int64_t additions = totals->difference->additions;
    if (!evd_uuid_equal(row.reviewer, viewer->member->investigator)) {
        if (!evd_totals_are_visible(viewer->member, EVD_SLOT_PROFILE, rules->settings->profile))
            hide_pending(&row, totals->pending);
        if (viewer->hides_sessions)
            row.incomplete = row.completed = row.needs_updating = row.taken_over = row.to_take_over = additions = 0;
    }
    /* In a stage with both, outdated votes are counted with the outdated forms. */
    if (evd_stage_takes_forms(rules))
        row.held_forms = row.incomplete + additions + (rules->profile == NULL ? row.needs_updating : 0);
    return row;
}

static void add_reviewers(struct evd_visible_totals *visible, const struct evd_totals_viewer *viewer,
                          const struct evd_stage_totals *totals, const struct evd_stage_rules *rules,
                          struct evd_arena *arena) {
    /* Reconcilers do not see others' rows, which could reveal who wrote a candidate. */
    const bool sees_others = evd_authority_has(viewer->member, EVD_CAN_ADMINISTER);
    visible->reviewers.items = EVD_NEW_ARRAY(arena, struct evd_visible_reviewer, totals->reviewers.count);
    for (size_t i = 0; i < totals->reviewers.count; i++) {
        const struct evd_reviewer_totals *stored = &totals->reviewers.items[i];
        if (!sees_others && !evd_uuid_equal(stored->reviewer, viewer->member->investigator)) continue;
        const struct evd_visible_reviewer row = row_for(viewer, stored, rules);
        if (row.hidden_votes + row.included + row.excluded + row.incomplete + row.completed + row.needs_updating +
                row.taken_over + row.to_take_over >
            0)
            visible->reviewers.items[visible->reviewers.count++] = row;
    }
}

static const struct evd_own_totals *colleagues_of(const struct evd_totals_viewer *viewer,
                                                  const struct evd_stage_totals *totals,
                                                  const struct evd_stage_rules *rules, struct evd_arena *arena) {
    struct evd_own_totals *sum = EVD_NEW(arena, struct evd_own_totals);
    for (size_t i = 0; i < viewer->team.count; i++) {
        const struct evd_membership *member = viewer->team.members[i];
        if (member->is_unlinked || evd_uuid_equal(member->investigator, viewer->member->investigator)) continue;
        const struct evd_own_totals own = evd_totals_for(totals, rules, member);
        evd_own_totals_add(sum, &own, 1);
    }
    if (viewer->hides_sessions) *sum = (struct evd_own_totals){.votes = sum->votes, .conflicts = sum->conflicts};
    return sum;
}

/*
 * A total that depends on verdicts reveals a colleague's vote when compared before and after one's own. That includes
 * `pending`, where a tie waits for a third vote, and the totals of the form, which count only included studies.
 */
struct evd_visible_totals *evd_totals_visible_to(const struct evd_totals_viewer *viewer,
                                                 const struct evd_stage_totals *totals,
                                                 const struct evd_stage_rules *rules, struct evd_arena *arena) {
    const struct evd_own_totals own = evd_totals_for(totals, rules, viewer->member);
    struct evd_visible_totals *visible = EVD_NEW(arena, struct evd_visible_totals);
    *visible = (struct evd_visible_totals){.studies = totals->studies,
                                           .set_aside = totals->set_aside,
                                           .unvoted = totals->screening->untouched,
                                           .retrieved = totals->retrieved,
                                           .not_retrieved = totals->not_retrieved,
                                           .own = {.votes = own.votes, .screened = own.screened}};
    add_reviewers(visible, viewer, totals, rules, arena);
    if (!evd_uuid_is_nil(rules->settings->profile) && !evd_outcomes_are_visible(viewer->member)) return visible;
    visible->screening = totals->screening;
    visible->votes = totals->votes;
    visible->own.conflicts = own.conflicts;
    if (viewer->team.is_known) visible->colleagues = colleagues_of(viewer, totals, rules, arena);
    if (viewer->hides_sessions) return visible;
    visible->own = own;
    visible->extraction = totals->extraction;
    visible->forms = totals->forms;
    visible->tasks = totals->tasks;
    visible->need_text = &totals->need_text;
    return visible;
}
