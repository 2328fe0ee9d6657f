#include "../../../../support/test.h"

#include "evidenced/base/array.h"
#include "evidenced/synthesis/domain/versions/blinding.h"

static const evd_uuid ada = {{1}}, ben = {{2}}, profile = {{3}}, other_profile = {{4}}, form = {{5}};

START_TEST(only_strict_blinding_hides_a_version_and_never_from_its_author) {
    struct evd_text role = EVD_TEXT("admin");
    struct evd_membership viewer = {.investigator = ada, .roles = {.items = &role, .count = 1}};
    ck_assert(!evd_version_may_be_hidden(NULL, ben));
    ck_assert(!evd_version_may_be_hidden(&viewer, ben));
    viewer.is_strict = true;
    ck_assert(evd_version_may_be_hidden(&viewer, ben));
    ck_assert(!evd_version_may_be_hidden(&viewer, ada));
    role = EVD_TEXT("reconciler");
    ck_assert(!evd_version_may_be_hidden(&viewer, ben));
}
END_TEST

START_TEST(a_manuscript_reveals_pending_votes_by_agreement_amendments_or_priority) {
    struct evd_screening_closure closure = {0};
    const struct {
        struct evd_settings_version stage;
        size_t votes;
        bool reveals;
    } rows[] = {
        {.stage = {.profile = profile}, .votes = 1, .reveals = false},
        {.stage = {.profile = profile}, .votes = 2, .reveals = true},
        {.stage = {.profile = profile, .form = form}, .votes = 1, .reveals = true},
        {.stage = {.profile = profile, .form = form}, .votes = 0, .reveals = true}, /* withdrawn */
        {.stage = {.profile = other_profile, .form = form}, .votes = 1, .reveals = false},
        {.stage = {.profile = profile, .order.value = EVD_ORDER_PRIORITY}, .votes = 1, .reveals = true},
        {.stage = {.profile = profile, .closure = &closure}, .votes = 1, .reveals = true},
    };
    for (size_t i = 0; i < EVD_COUNT_OF(rows); i++) {
        const struct evd_settings_version later = {.profile = profile}, *settings[] = {&later, &rows[i].stage};
        struct evd_screening_outcome outcome = {.final.value = EVD_SCREENING_PENDING};
        ck_assert_msg(evd_manuscript_reveals_votes(settings, 2, profile, &outcome, rows[i].votes) == rows[i].reveals,
                      "row %zu", i);
        outcome.final.value = EVD_SCREENING_CONFLICT;
        ck_assert(!evd_manuscript_reveals_votes(settings, 2, profile, &outcome, rows[i].votes));
        ck_assert(!evd_manuscript_reveals_votes(settings, 2, profile, NULL, 0));
    }
}
END_TEST

EVD_TEST_MAIN("domain: blinding of versions", only_strict_blinding_hides_a_version_and_never_from_its_author,
              a_manuscript_reveals_pending_votes_by_agreement_amendments_or_priority)
