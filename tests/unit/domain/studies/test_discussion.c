#include "../../../support/test.h"

#include "evidenced/base/arena.h"
#include "evidenced/base/array.h"
#include "evidenced/domain/studies/discussion.h"

static const evd_uuid ada = {{1}}, ben = {{2}}, profile = {{3}}, form = {{4}}, decision = {{5}};
static struct evd_arena arena;

/* Roles by letter: a admin, r reviewer, c reconciler, o observer. */
static struct evd_membership ada_as(const char *letters, bool is_strict) {
    static const char *const names[] = {"admin", "reviewer", "reconciler", "observer"};
    struct evd_membership member = {.investigator = ada,
                                    .is_strict = is_strict,
                                    .past_access = EVD_NEW(&arena, struct evd_past_access),
                                    .roles.items = EVD_NEW_ARRAY(&arena, struct evd_text, EVD_COUNT_OF(names))};
    for (size_t i = 0; i < EVD_COUNT_OF(names); i++)
        if (strchr(letters, "arco"[i]) != NULL) member.roles.items[member.roles.count++] = evd_text_from(names[i]);
    return member;
}

/* With Ada's vote, unless that is none. */
static struct evd_study screened(enum evd_verdict own, enum evd_screening_result result) {
    struct evd_profile_summary *entry = EVD_NEW(&arena, struct evd_profile_summary);
    const struct evd_vote vote = {.reviewer = ada, .decision = decision, .verdict = evd_name_of(own)};
    entry->profile = profile;
    entry->outcome = EVD_NEW(&arena, struct evd_screening_outcome);
    entry->outcome->final = evd_name_of(result);
    entry->votes.items = evd_arena_copy(&arena, &vote, sizeof vote);
    entry->votes.count = own != EVD_NONE_OF_verdict;
    entry->outcome->inputs = (struct evd_uuids){&entry->votes.items[0].decision, entry->votes.count};
    const struct evd_canonical_summary summary = {.profiles = {entry, 1}};
    return (struct evd_study){.summary = evd_arena_copy(&arena, &summary, sizeof summary)};
}

static struct evd_study_message by_ben(evd_uuid in_profile, evd_uuid in_form) {
    const struct evd_stage_steps steps = {.profile = in_profile, .form = in_form};
    return (struct evd_study_message){
        .base.stamp = 100, .author = ben, .written = 100, .steps = evd_arena_copy(&arena, &steps, sizeof steps)};
}

START_TEST(a_message_is_hidden_from_whoever_could_still_do_its_step) {
    static const struct {
        const char *roles;
        bool is_strict, before_voting, after_voting, once_others_settled;
    } rows[] = {
        {"r", true, false, true, false}, {"r", false, false, true, false}, {"a", true, false, true, true},
        {"a", false, true, true, true},  {"rc", true, false, true, true},  {"rc", false, false, true, true},
        {"c", true, true, true, true},   {"o", true, false, true, false},  {"", true, false, false, false},
    };
    evd_arena_init(&arena, EVD_MIB);
    const struct evd_study_message message = by_ben(profile, evd_uuid_nil());
    const struct evd_study open = screened(EVD_NONE_OF_verdict, EVD_SCREENING_PENDING),
                           voted = screened(EVD_VERDICT_INCLUDE, EVD_SCREENING_PENDING),
                           settled = screened(EVD_NONE_OF_verdict, EVD_SCREENING_INCLUDED);
    for (size_t i = 0; i < EVD_COUNT_OF(rows); i++) {
        const struct evd_membership viewer = ada_as(rows[i].roles, rows[i].is_strict);
        ck_assert_msg(evd_message_is_visible(&viewer, &open, &message) == rows[i].before_voting, "row %zu", i);
        ck_assert_msg(evd_message_is_visible(&viewer, &voted, &message) == rows[i].after_voting, "row %zu", i);
        ck_assert_msg(evd_message_is_visible(&viewer, &settled, &message) == rows[i].once_others_settled, "row %zu", i);
    }
    evd_arena_done(&arena);
}
END_TEST

START_TEST(a_reviewer_needs_her_form_too_unless_she_excluded) {
    evd_arena_init(&arena, EVD_MIB);
    const struct evd_membership reviewer = ada_as("r", true), lead = ada_as("ar", false);
    const struct evd_study_message of_both = by_ben(profile, form), of_form = by_ben(evd_uuid_nil(), form);
    const struct evd_study included = screened(EVD_VERDICT_INCLUDE, EVD_SCREENING_PENDING),
                           excluded = screened(EVD_VERDICT_EXCLUDE, EVD_SCREENING_PENDING),
                           outvoted = screened(EVD_VERDICT_INCLUDE, EVD_SCREENING_EXCLUDED);
    ck_assert(!evd_message_is_visible(&reviewer, &included, &of_both));
    ck_assert(evd_message_is_visible(&reviewer, &excluded, &of_both));
    ck_assert(!evd_message_is_visible(&reviewer, &excluded, &of_form));
    ck_assert(!evd_message_is_visible(&reviewer, &outvoted, &of_both));
    ck_assert(evd_message_is_visible(&lead, &outvoted, &of_both));
    ck_assert(!evd_message_is_visible(&lead, &included, &of_form));
    evd_arena_done(&arena);
}
END_TEST

static enum evd_exposure_class class_after(const struct evd_membership *author, struct evd_study study, evd_uuid scope,
                                           struct evd_study_message message) {
    const struct evd_study_message *messages[] = {&message};
    const enum evd_exposure_class class =
        evd_messages_class(author, &study, scope, NULL, (struct evd_study_messages){messages, 1});
    ck_assert(class == EVD_EXPOSURE_INDEPENDENT || evd_messages_may_inform(author, &study, scope, NULL));
    return class;
}

START_TEST(work_is_informed_only_after_a_colleagues_message_could_be_read) {
    evd_arena_init(&arena, EVD_MIB);
    struct evd_membership reviewer = ada_as("r", true);
    const struct evd_study open = screened(EVD_NONE_OF_verdict, EVD_SCREENING_PENDING),
                           voted = screened(EVD_VERDICT_EXCLUDE, EVD_SCREENING_PENDING);
    struct evd_study_message own = by_ben(profile, form);
    own.author = ada;
    ck_assert(!evd_messages_may_inform(&reviewer, &open, profile, NULL));
    ck_assert(class_after(&reviewer, open, profile, by_ben(profile, form)) == EVD_EXPOSURE_INDEPENDENT);
    ck_assert(class_after(&reviewer, voted, profile, by_ben(profile, form)) == EVD_EXPOSURE_INFORMED);
    ck_assert(class_after(&reviewer, voted, form, by_ben(profile, form)) == EVD_EXPOSURE_INFORMED);
    ck_assert(class_after(&reviewer, voted, profile, by_ben(evd_uuid_nil(), form)) == EVD_EXPOSURE_INDEPENDENT);
    ck_assert(class_after(&reviewer, voted, profile, own) == EVD_EXPOSURE_INDEPENDENT);
    reviewer.past_access->open_votes = 99;
    ck_assert(class_after(&reviewer, open, profile, by_ben(profile, form)) == EVD_EXPOSURE_INDEPENDENT);
    reviewer.past_access->open_votes = 100;
    ck_assert(class_after(&reviewer, open, profile, by_ben(profile, form)) == EVD_EXPOSURE_UNKNOWN);
    evd_arena_done(&arena);
}
END_TEST

START_TEST(a_report_counts_what_stood_at_its_cut_on_a_settled_step) {
    evd_arena_init(&arena, EVD_MIB);
    struct evd_study open = screened(EVD_VERDICT_INCLUDE, EVD_SCREENING_PENDING);
    const struct evd_study settled = screened(EVD_VERDICT_INCLUDE, EVD_SCREENING_INCLUDED);
    struct evd_study_message message = by_ben(profile, evd_uuid_nil());
    const struct evd_study_message of_both = by_ben(profile, form);
    ck_assert(evd_message_counts_at(&message, &settled, 100));
    ck_assert(!evd_message_counts_at(&message, &settled, 99));
    ck_assert(!evd_message_counts_at(&message, &open, 100));
    ck_assert(!evd_message_counts_at(&of_both, &settled, 100));
    open.retrieval = evd_name_of(EVD_RETRIEVAL_NOT_RETRIEVED);
    ck_assert(evd_message_counts_at(&message, &open, 100));
    message.removed_by = ben;
    message.base.stamp = 200;
    ck_assert(evd_message_counts_at(&message, &settled, 199));
    ck_assert(!evd_message_counts_at(&message, &settled, 200));
    evd_arena_done(&arena);
}
END_TEST

EVD_TEST_MAIN("domain: discussion", a_message_is_hidden_from_whoever_could_still_do_its_step,
              a_reviewer_needs_her_form_too_unless_she_excluded,
              work_is_informed_only_after_a_colleagues_message_could_be_read,
              a_report_counts_what_stood_at_its_cut_on_a_settled_step)
