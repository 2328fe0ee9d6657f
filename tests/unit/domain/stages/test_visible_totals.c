#include "../../../support/test.h"

#include "evidenced/domain/stages/visible_totals.h"

/* In a stage that screens and extracts, Ben has voted on one Pending study. If he included it, he has begun its form.
 */
static const struct evd_visible_totals *seen_by(const char *role, bool includes, struct evd_arena *arena) {
    static struct evd_capacity capacity = {.target = 1};
    static struct evd_agreement agreement;
    const struct evd_form form = {.base.id = {{1}}, .published_seq = 1, .capacity = &capacity};
    const struct evd_profile profile = {.base.id = {{2}}, .agreement = &agreement};
    const struct evd_stage stage = {.base.id = {{3}}, .status = evd_name_of(EVD_STAGE_STATUS_ACTIVE)};
    const struct evd_settings_version settings = {
        .stage = stage.base.id, .form = form.base.id, .profile = profile.base.id};
    struct evd_stage_rules rules = {.stage = &stage, .settings = &settings, .form = &form, .profile = &profile};
    const struct evd_workflow workflow = {.stages = &rules, .count = 1};
    rules.workflow = &workflow;
    const evd_uuid ben = {{4}};
    struct evd_progress_fact facts[] = {
        {.scope = profile.base.id, .state = evd_name_of(EVD_COUNTED_STARTED), .needs_vote = true},
        {.scope = profile.base.id,
         .reviewer = ben,
         .state = evd_name_of(includes ? EVD_COUNTED_INCLUDED : EVD_COUNTED_EXCLUDED),
         .needs_vote = true},
        {.scope = form.base.id, .state = evd_name_of(EVD_COUNTED_STARTED)},
        {.scope = form.base.id, .reviewer = ben, .state = evd_name_of(EVD_COUNTED_STARTED)}};
    const struct evd_progress_entry study = {.key = 1, .facts = {facts, includes ? 4 : 2}};
    struct evd_stage_totals *totals = evd_totals_resume(NULL, &rules, arena);
    totals->counted_to = INT64_MAX;
    evd_totals_apply(totals, &rules, &study, arena);
    struct evd_text roles[] = {evd_text_from(role)};
    const struct evd_membership member = {.investigator = {{5}}, .roles = {roles, 1}, .is_strict = true};
    return evd_totals_visible_to(&(struct evd_totals_viewer){.member = &member}, totals, &rules, arena);
}

START_TEST(a_blinded_lead_is_given_the_vote_without_its_verdict_or_its_form) {
    struct evd_arena arena;
    evd_arena_init(&arena, 1 << 20);
    for (int includes = 0; includes <= 1; includes++) {
        const struct evd_visible_totals *totals = seen_by("admin", includes, &arena);
        ck_assert_uint_eq(totals->reviewers.count, 1);
        const struct evd_visible_reviewer ben = totals->reviewers.items[0];
        ck_assert_int_eq(ben.hidden_votes, 1);
        ck_assert_int_eq(ben.included + ben.excluded + ben.incomplete + ben.held_forms, 0);
    }
    evd_arena_done(&arena);
}
END_TEST

START_TEST(a_reviewer_is_given_no_total_that_depends_on_a_verdict) {
    struct evd_arena arena;
    evd_arena_init(&arena, 1 << 20);
    const struct evd_visible_totals *totals = seen_by("reviewer", true, &arena);
    ck_assert(totals->screening == NULL && totals->votes == NULL && totals->need_text == NULL);
    ck_assert(totals->extraction == NULL && totals->forms == NULL && totals->tasks == NULL);
    ck_assert_uint_eq(totals->reviewers.count, 0);
    ck_assert_int_eq(totals->own.votes, 1);
    evd_arena_done(&arena);
}
END_TEST

START_TEST(successors_are_counted_afresh_once_no_older_daemon_shares_the_totals) {
    struct evd_arena arena;
    evd_arena_init(&arena, 1 << 20);
    const struct evd_form form = {
        .base.id = {{1}}, .published_seq = 1, .capacity = &(struct evd_capacity){.target = 1}};
    const struct evd_stage stage = {.base.id = {{3}}, .status = evd_name_of(EVD_STAGE_STATUS_ACTIVE)};
    const struct evd_settings_version settings = {.stage = stage.base.id, .form = form.base.id};
    struct evd_stage_rules rules = {.stage = &stage, .settings = &settings, .form = &form};
    struct evd_workflow workflow = {.stages = &rules, .count = 1};
    rules.workflow = &workflow;
    struct evd_progress_fact facts[] = {
        {.scope = form.base.id, .state = evd_name_of(EVD_COUNTED_STARTED)},
        {.scope = form.base.id, .reviewer = {{4}}, .is_successor = true, .owes_additions = true}};
    struct evd_stage_totals *totals = NULL;
    for (int is_activated = 0; is_activated <= 1; is_activated++) {
        workflow.omits_successors = !is_activated;
        totals = evd_totals_resume(totals, &rules, &arena);
        ck_assert(!evd_totals_are_complete(totals));
        totals->counted_to = INT64_MAX;
        evd_totals_apply(totals, &rules, &(struct evd_progress_entry){.key = 1, .facts = {facts, 2}}, &arena);
        ck_assert_int_eq(totals->reviewers.items[0].to_take_over, is_activated);
    }
    evd_arena_done(&arena);
}
END_TEST

EVD_TEST_MAIN("domain: visible totals", successors_are_counted_afresh_once_no_older_daemon_shares_the_totals,
              a_blinded_lead_is_given_the_vote_without_its_verdict_or_its_form,
              a_reviewer_is_given_no_total_that_depends_on_a_verdict)
