#include "../../../support/test.h"

#include "evidenced/base/array.h"
#include "evidenced/domain/screening/blinding.h"
#include "evidenced/domain/screening/independence.h"
#include "evidenced/domain/screening/review_step.h"

static const evd_uuid ada = {{1}}, ben = {{2}}, form = {{3}}, other_form = {{4}};
static struct evd_arena arena;

/* Roles by letter: a admin, r reviewer, c reconciler. */
static void set_roles(struct evd_membership *member, const char *letters) {
    member->roles = (struct evd_texts){EVD_NEW_ARRAY(&arena, struct evd_text, 3), 0};
    if (strchr(letters, 'a') != NULL) member->roles.items[member->roles.count++] = EVD_TEXT("admin");
    if (strchr(letters, 'r') != NULL) member->roles.items[member->roles.count++] = EVD_TEXT("reviewer");
    if (strchr(letters, 'c') != NULL) member->roles.items[member->roles.count++] = EVD_TEXT("reconciler");
}

static struct evd_membership ada_as(const char *letters, bool is_strict) {
    struct evd_membership member = {
        .investigator = ada, .is_strict = is_strict, .past_access = EVD_NEW(&arena, struct evd_past_access)};
    set_roles(&member, letters);
    return member;
}

START_TEST(an_open_step_is_hidden_from_whoever_could_still_do_it) {
    static const struct {
        const char *roles;
        bool is_strict, sees_votes, sees_answers, sees_after_handing_in, sees_settled;
    } rows[] = {
        {"r", true, false, false, false, false}, {"a", true, false, false, true, true},
        {"ar", true, false, false, true, true},  {"rc", true, false, false, true, true},
        {"c", true, true, true, true, true},     {"r", false, false, false, false, false},
        {"a", false, true, true, true, true},    {"rc", false, false, true, false, true},
    };
    evd_arena_init(&arena, EVD_MIB);
    for (size_t i = 0; i < EVD_COUNT_OF(rows); i++) {
        const struct evd_membership viewer = ada_as(rows[i].roles, rows[i].is_strict);
        const struct evd_review_step handed_in = {.kind = EVD_SLOT_PROFILE, .is_open = true, .is_handed_in = true};
        ck_assert(evd_open_work_is_visible(&viewer, EVD_SLOT_PROFILE, form) == rows[i].sees_votes);
        ck_assert(evd_open_work_is_visible(&viewer, EVD_SLOT_FORM, form) == rows[i].sees_answers);
        ck_assert(evd_step_is_visible(&viewer, handed_in) == rows[i].sees_after_handing_in);
        ck_assert(evd_outcomes_are_visible(&viewer) == rows[i].sees_settled);
    }
    evd_arena_done(&arena);
}
END_TEST

START_TEST(a_disclosure_covers_its_step_and_follows_a_merge) {
    evd_uuid duplicate = {{6}};
    struct evd_disclosed_work work = {.form = form, .study = duplicate};
    const struct evd_membership viewer = {.disclosed = {&work, 1}};
    const struct evd_study primary = {.base.id = {{5}}, .aliases = {&duplicate, 1}}, other = {.base.id = {{7}}};
    ck_assert(evd_step_is_disclosed(&viewer, form, &primary));
    ck_assert(!evd_step_is_disclosed(&viewer, form, &other));
    ck_assert(!evd_step_is_disclosed(&viewer, form, NULL));
    ck_assert(!evd_step_is_disclosed(&viewer, other_form, &primary));
    ck_assert(evd_disclosure_is_redundant(&viewer, &work));
    ck_assert(!evd_disclosure_is_redundant(&viewer, &(struct evd_disclosed_work){.form = form}));
    ck_assert(!evd_disclosure_is_redundant(&viewer, &(struct evd_disclosed_work){0}));
}
END_TEST

/*
 * Ada begins as a reviewing reconciler in a project that is not strict. Each letter is the next event:
 *   a, b  Ada or Ben saves        s  the project becomes strict     ?  Ada asks to see everything
 *   r     she is made a plain reviewer                              c  or a plain reconciler
 *   m     a duplicate on which Ben saved first of all is merged in  /  this study is split off another
 *   !     the store is activated
 */
static enum evd_exposure_class class_after(const char *events) {
    static struct evd_disclosed_work everything;
    struct evd_membership member = ada_as("rc", false);
    struct evd_form_summary entry = {.form = form};
    struct evd_canonical_summary summary = {.forms = {&entry, 1}};
    struct evd_study study = {0}, duplicate = {.summary = &summary};
    evd_stamp now = 10;
    bool is_activated = false;
    evd_step_note_work(&duplicate, form, (struct evd_work_start){.author = ben, .at = now++}, &arena);
    for (const char *event = events; *event != '\0'; event++, now++) {
        if (strchr("src", *event) != NULL) evd_access_record(&member, now, &arena);
        const struct evd_work_start start = {.author = *event == 'a' ? ada : ben, .at = now, .is_strict = is_activated};
        if (*event == 'a' || *event == 'b') evd_step_note_work(&study, form, start, &arena);
        is_activated |= *event == '!';
        if (is_activated) evd_member_activate_strict(&member, &arena);
        if (*event == 'r' || *event == 'c') set_roles(&member, *event == 'r' ? "r" : "c");
        if (*event == 's') member.is_strict = true;
        if (*event == 'm') evd_steps_merge(&study, &duplicate, &arena);
        if (*event == '/') evd_steps_split(&study, &arena);
        if (*event != '?') continue;
        member.disclosed.items = &everything;
        member.disclosed.count = 1;
    }
    return evd_version_access_class(&member, &study, form, NULL);
}

START_TEST(a_class_follows_from_what_was_readable_while_there_was_work_to_read) {
    static const char *const independent[] = {"",    "a",    "?",    "sb", "rb",  "arb", "asb",
                                              "?rb", "scrb", "srb/", "!b", "a!b", "!br", "r!b"};
    static const char *const unknown[] = {"b",    "ab", "br",  "bs",  "bsb", "sbcr", "sbm", "sb/",
                                          "asbm", "b!", "b!b", "b!r", "br!", "bs!",  "!bcr"};
    static const char *const informed[] = {"b?", "s?b", "sb?r", "!b?"};
    evd_arena_init(&arena, EVD_MIB);
    for (size_t i = 0; i < EVD_COUNT_OF(independent); i++)
        ck_assert_msg(class_after(independent[i]) == EVD_EXPOSURE_INDEPENDENT, "%s", independent[i]);
    for (size_t i = 0; i < EVD_COUNT_OF(unknown); i++)
        ck_assert_msg(class_after(unknown[i]) == EVD_EXPOSURE_UNKNOWN, "%s", unknown[i]);
    for (size_t i = 0; i < EVD_COUNT_OF(informed); i++)
        ck_assert_msg(class_after(informed[i]) == EVD_EXPOSURE_INFORMED, "%s", informed[i]);
    evd_arena_done(&arena);
}
END_TEST

START_TEST(a_form_was_ready_only_during_its_recorded_periods) {
    struct evd_form_summary entries[] = {{.form = form}, {.form = form, .ready = true}};
    struct evd_canonical_summary summaries[] = {{.forms = {&entries[0], 1}}, {.forms = {&entries[1], 1}}};
    struct evd_study study = {.summary = &summaries[0]};
    evd_arena_init(&arena, EVD_MIB);
    for (evd_stamp change = 1; change <= 2 * EVD_LIMIT_READY_PERIODS + 1; change++) {
        const struct evd_study before = study;
        study.summary = &summaries[change % 2];
        evd_steps_note_changes(&study, &before, 10 * change, &arena);
    }
    ck_assert(!evd_step_was_ready_at(&study, form, 10)); /* the oldest period is forgotten, and so hidden */
    ck_assert(!evd_step_was_ready_at(&study, form, 29));
    ck_assert(evd_step_was_ready_at(&study, form, 30));
    ck_assert(!evd_step_was_ready_at(&study, form, 40));
    ck_assert(evd_step_was_ready_at(&study, form, UINT64_MAX));
    evd_arena_done(&arena);
}
END_TEST

START_TEST(a_step_was_begun_from_its_first_work_on) {
    struct evd_study study = {0};
    evd_arena_init(&arena, EVD_MIB);
    ck_assert(!evd_step_was_begun_at(&study, form, UINT64_MAX));
    evd_step_note_work(&study, form, (struct evd_work_start){.author = ben, .at = 10}, &arena);
    ck_assert(!evd_step_was_begun_at(&study, form, 9));
    ck_assert(evd_step_was_begun_at(&study, form, 10));
    evd_arena_done(&arena);
}
END_TEST

EVD_TEST_MAIN("domain: blinding", a_step_was_begun_from_its_first_work_on,
              an_open_step_is_hidden_from_whoever_could_still_do_it, a_disclosure_covers_its_step_and_follows_a_merge,
              a_class_follows_from_what_was_readable_while_there_was_work_to_read,
              a_form_was_ready_only_during_its_recorded_periods)
