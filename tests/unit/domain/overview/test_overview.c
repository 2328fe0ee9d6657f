#include "../../../support/test.h"

#include "evidenced/base/array.h"
#include "evidenced/domain/overview/overview.h"
#include "evidenced/domain/stages/progress.h"

/* An administrator's view of one form with one study, which is finished unless the row says otherwise. */
static const struct row {
    /* Initials of the states of import, duplicates, full texts, extraction, comparison, checks and analyses. */
    const char *states;
    bool is_unchecked, is_uncounted, is_open, is_completed, is_archived, is_importing, has_more_pairs, has_finding;
    bool is_as_imported, is_colleague_unlinked, has_no_analysis;
    size_t team_size; /* 0: not known */
    enum evd_checklist_kind finding;
} rows[] = {
    {.states = "ddddddd"},
    {.states = "ooodddd", .is_as_imported = true},
    {.states = "dddduuu", .is_unchecked = true},
    {.states = "dduuull", .is_uncounted = true},
    {.states = "dduuuul", .is_uncounted = true, .is_unchecked = true, .has_no_analysis = true},
    {.states = "dudddll", .has_more_pairs = true},
    {.states = "ollllll", .is_importing = true},
    {.states = "dddolll", .is_open = true},
    {.states = "dddylll", .is_open = true, .is_completed = true},
    {.states = "dddolll", .is_open = true, .is_completed = true, .is_archived = true},
    {.states = "ddddyyl", .has_finding = true, .finding = EVD_CHECKLIST_GOLD_OUTDATED},
    {.states = "ddddyyl", .has_finding = true, .finding = EVD_CHECKLIST_UNFINISHED_CORRECTION},
    {.states = "dddddyl", .has_finding = true, .finding = EVD_CHECKLIST_LIKELY_SLIP},
    {.states = "dddddyy", .has_finding = true, .finding = EVD_CHECKLIST_ANALYSIS},
};

static struct evd_overview overview_of(const struct row *row, struct evd_arena *arena) {
    struct evd_capacity capacity = {.target = 1};
    const struct evd_form form = {.base.id = {{1}}, .published_seq = 1, .capacity = &capacity};
    const struct evd_stage stage = {
        .base.id = {{2}},
        .status = evd_name_of(row->is_completed ? EVD_STAGE_STATUS_COMPLETED : EVD_STAGE_STATUS_ACTIVE)};
    const struct evd_settings_version settings = {.stage = stage.base.id, .form = form.base.id};
    struct evd_stage_rules rules = {.stage = &stage, .settings = &settings, .form = &form};
    const struct evd_workflow workflow = {.stages = &rules, .count = 1};
    rules.workflow = &workflow;

    struct evd_progress_fact finished = {
        .scope = form.base.id, .state = evd_name_of(EVD_COUNTED_DONE), .is_reconciled = true};
    const struct evd_progress_entry study = {.key = 1, .is_retrieved = true, .facts = {&finished, !row->is_open}};
    struct evd_stage_totals *totals = evd_totals_resume(NULL, &rules, arena);
    totals->counted_to = INT64_MAX;
    evd_totals_apply(totals, &rules, &study, arena);

    struct evd_text role = EVD_TEXT("admin"), reviewer = EVD_TEXT("reviewer");
    const struct evd_membership viewer = {.roles = {&role, 1}, .archived = row->is_archived};
    const struct evd_membership colleague = {
        .investigator = {{9}}, .roles = {&reviewer, 1}, .is_unlinked = row->is_colleague_unlinked};
    const struct evd_membership *members[] = {&viewer, &colleague};
    const struct evd_totals_viewer reader = {.member = &viewer, .team = {members, row->team_size, row->team_size > 0}};
    const struct evd_overview_stage counted = {
        .rules = &rules, .totals = row->is_uncounted ? NULL : evd_totals_visible_to(&reader, totals, &rules, arena)};
    const struct evd_open_finding finding = {.kind = row->finding, .form = form.base.id};
    const struct evd_overview_facts facts = {
        .viewer = &viewer,
        .stages = &counted,
        .stage_count = 1,
        .has_studies = true,
        .is_as_imported = row->is_as_imported,
        .running_imports = row->is_importing,
        .has_more_pairs = row->has_more_pairs,
        .analyses = !row->has_no_analysis,
        .findings = {.is_known = !row->is_unchecked, .items = &finding, .count = row->has_finding}};
    return evd_overview_of(&facts, arena);
}

START_TEST(a_step_is_done_only_if_nothing_in_or_before_it_is_open_or_unknown) {
    struct evd_arena arena;
    evd_arena_init(&arena, 1 << 20);
    for (const struct row *row = rows; row < rows + EVD_COUNT_OF(rows); row++) {
        const struct evd_overview view = overview_of(row, &arena);
        char states[8] = "";
        ck_assert_uint_eq(view.steps.count, sizeof states - 1);
        for (size_t i = 0; i < view.steps.count; i++)
            states[i] = evd_name_text(&evd_names_overview_state, view.steps.items[i].state).bytes[0];
        ck_assert_str_eq(states, row->states);
        ck_assert(view.is_complete == (strchr(states, 'u') == NULL));
    }
    evd_arena_done(&arena);
}
END_TEST

static const struct {
    struct row review;
    enum evd_waiting_kind only; /* 0: the list is empty */
} lists[] = {
    {.review = {.is_importing = true}},
    {.review = {.is_open = true}},
    {.review = {.is_open = true, .has_finding = true, .finding = EVD_CHECKLIST_NO_GOLD}},
    {.review = {.has_finding = true, .finding = EVD_CHECKLIST_LIKELY_SLIP, .is_archived = true}},
    {{.is_open = true, .is_completed = true}, EVD_WAITING_FROZEN},
    {{.has_finding = true, .finding = EVD_CHECKLIST_NO_GOLD}, EVD_WAITING_FINDINGS},
    {{.has_finding = true, .finding = EVD_CHECKLIST_ANALYSIS}, EVD_WAITING_FINDINGS},
    {{.has_finding = true, .finding = EVD_CHECKLIST_GOLD_OUTDATED}, EVD_WAITING_OUTDATED},
    {{.has_finding = true, .finding = EVD_CHECKLIST_UNFINISHED_CORRECTION}, EVD_WAITING_CORRECTIONS},
    {{.has_finding = true, .finding = EVD_CHECKLIST_OUTDATED_RATING}, EVD_WAITING_RATINGS},
};

START_TEST(the_todo_list_has_the_viewers_own_work_and_nothing_twice) {
    struct evd_arena arena;
    evd_arena_init(&arena, 1 << 20);
    for (size_t i = 0; i < EVD_COUNT_OF(lists); i++) {
        const struct evd_overview view = overview_of(&lists[i].review, &arena);
        ck_assert_msg(view.todo.count == (lists[i].only != 0), "row %zu has %zu items", i, view.todo.count);
        if (view.todo.count > 0) ck_assert_int_eq(view.todo.items[0].kind.value, lists[i].only);
    }
    evd_arena_done(&arena);
}
END_TEST

START_TEST(work_waits_for_nobody_only_if_the_team_is_known_and_no_member_can_do_it) {
    static const struct {
        struct row review;
        int64_t for_nobody;
    } teams[] = {{{.is_open = true}, 0},
                 {{.is_open = true, .team_size = 1}, 1},
                 {{.is_open = true, .team_size = 2}, 0},
                 {{.is_open = true, .team_size = 2, .is_colleague_unlinked = true}, 1},
                 {{.is_open = true, .team_size = 1, .is_archived = true}, 0}};
    struct evd_arena arena;
    evd_arena_init(&arena, 1 << 20);
    for (size_t i = 0; i < EVD_COUNT_OF(teams); i++) {
        const struct evd_overview_step extraction = overview_of(&teams[i].review, &arena).steps.items[3];
        ck_assert_int_eq(extraction.waiting.items[0].for_others, 1);
        ck_assert_msg(extraction.waiting.items[0].for_nobody == teams[i].for_nobody, "row %zu", i);
    }
    evd_arena_done(&arena);
}
END_TEST

EVD_TEST_MAIN("domain: overview", work_waits_for_nobody_only_if_the_team_is_known_and_no_member_can_do_it,
              a_step_is_done_only_if_nothing_in_or_before_it_is_open_or_unknown,
              the_todo_list_has_the_viewers_own_work_and_nothing_twice)
