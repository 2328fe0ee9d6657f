#include "../../../domain/forms.h"
#include "evidenced/base/array.h"
#include "evidenced/synthesis/domain/checks/corrections.h"
#include "evidenced/synthesis/domain/checks/project.h"
#include "evidenced/synthesis/domain/checks/studies.h"

static const evd_uuid ada = {{1}}, primary = {{2}}, alias = {{3}}, stranger = {{4}};

static struct evd_checks checks_for(const char *role) {
    struct evd_membership *viewer = EVD_NEW(&arena, struct evd_membership);
    const struct evd_text name = evd_text_from(role);
    struct evd_checks checks;
    viewer->roles = (struct evd_texts){.items = evd_arena_copy(&arena, &name, sizeof name), .count = 1};
    evd_checks_init(&checks, viewer, &arena, &arena);
    evd_checks_add_person(&checks, ada, &(struct evd_person){.name = EVD_TEXT(" Ada ")});
    return checks;
}

/* The only one of its kind, or NULL. */
static const struct evd_checklist_finding *finding(const struct evd_checks *checks, enum evd_checklist_kind kind) {
    ck_assert_uint_le(checks->checklist->counts[kind], 1);
    return checks->checklist->findings[kind][0];
}

/* Ada last typed at time 10, and requested a change at the given time. */
static const struct evd_checklist_finding *check_draft(const char *role, int64_t requested_at) {
    struct evd_checks checks = checks_for(role);
    struct evd_answer_change change = {.question = EVD_TEXT("n")};
    struct evd_draft_content content = {.answers = {.items = &change, .count = 1}};
    const struct evd_session_draft draft = {.content = &content, .last_activity = 10};
    const struct evd_change_request request = {.study = primary, .requested_by = ada, .requested_at = requested_at},
                                    *requests[] = {&request};
    const struct evd_completed_form form = {.reviewer = ada, .draft = &draft, .requests = requests, .request_count = 1};
    evd_check_completed_form(&checks, &(struct evd_gold_snapshot){.study = primary}, &form);
    return finding(&checks, EVD_CHECKLIST_UNFINISHED_CORRECTION);
}

START_TEST(a_draft_is_one_finding_for_all_callers_but_only_administrators_see_whose) {
    begin();
    const struct evd_checklist_finding *named = check_draft("admin", 9), *blind = check_draft("reconciler", 9);
    ck_assert(evd_text_starts_with(named->detail, EVD_TEXT("Ada changed")));
    ck_assert(evd_text_starts_with(blind->detail, EVD_TEXT("A reviewer changed")));
    ck_assert(evd_uuid_equal(named->ids.key, blind->ids.key));
    ck_assert_ptr_null(check_draft("admin", 10));
    end();
}
END_TEST

START_TEST(a_retracted_citation_counts_for_the_included_study_that_holds_it) {
    const struct {
        evd_uuid cited;
        enum evd_label_rank rank;
        bool is_found;
    } cases[] = {{primary, EVD_LABEL_IN_FORM, true},
                 {alias, EVD_LABEL_IN_FORM, true},
                 {stranger, EVD_LABEL_IN_FORM, false},
                 {primary, EVD_LABEL_OTHER, false}};
    evd_uuid aliases[] = {alias};
    const struct evd_study study = {
        .base.id = primary, .title = EVD_TEXT("Aspirin"), .aliases = {.items = aliases, .count = 1}};
    struct evd_study_row record = {.title = EVD_TEXT("Retracted: Aspirin")};
    begin();
    for (size_t i = 0; i < EVD_COUNT_OF(cases); i++) {
        struct evd_checks checks = checks_for("admin");
        struct evd_study_checks studies = {.checks = &checks, .workflow = &(struct evd_workflow){0}};
        evd_study_checks_init(&studies);
        evd_study_checks_add(&studies, &(struct evd_cut_study){.stored = &study,
                                                               .screened = &study,
                                                               .flow.key = EVD_FLOW_NONE,
                                                               .labelled.rank = cases[i].rank});
        evd_study_checks_add_citation(&studies, &(struct evd_citation){.study = cases[i].cited, .record = &record});
        evd_study_checks_finish(&studies);
        const struct evd_checklist_finding *found = finding(&checks, EVD_CHECKLIST_RETRACTED);
        ck_assert_int_eq(found != NULL && evd_uuid_equal(found->studies.items[0], primary), cases[i].is_found);
    }
    end();
}
END_TEST

START_TEST(an_unfinished_flow_is_a_finding_unless_another_explains_it) {
    begin();
    for (int is_explained = 0; is_explained < 2; is_explained++) {
        struct evd_checks checks = checks_for("admin");
        if (is_explained)
            evd_checklist_add(checks.checklist, (struct evd_checklist_case){.kind = EVD_CHECKLIST_CONFLICT});
        evd_check_flow(&checks, &(struct evd_flow){.complete = false});
        ck_assert_int_eq(finding(&checks, EVD_CHECKLIST_FLOW_WARNING) == NULL, is_explained);
    }
    end();
}
END_TEST

EVD_TEST_MAIN("domain: the rules of the checks",
              a_draft_is_one_finding_for_all_callers_but_only_administrators_see_whose,
              a_retracted_citation_counts_for_the_included_study_that_holds_it,
              an_unfinished_flow_is_a_finding_unless_another_explains_it)
