#include "../../../../support/test.h"

#include "evidenced/synthesis/domain/counts_themes_outside/changes.h"

static struct evd_arena arena = {.cap_bytes = 16 << 20};

/* Each letter is a study. */
static struct evd_synthesis_group group_of(const char *key, const char *name, const char *studies) {
    struct evd_synthesis_group group = {.key = evd_text_from(key), .name = evd_text_from(name)};
    group.studies.items = EVD_NEW_ARRAY(&arena, struct evd_synthesis_study, strlen(studies));
    for (const char *letter = studies; *letter != '\0'; letter++) {
        const struct evd_text label = {letter, 1};
        group.studies.items[group.studies.count++] =
            (struct evd_synthesis_study){.id = evd_uuid_derive("study", &label, 1), .label = label};
    }
    return group;
}

static struct evd_synthesis_change change_of(struct evd_synthesis_group before, struct evd_synthesis_group after) {
    const struct evd_synthesis_summary earlier = {.groups = {&before, 1}}, later = {.groups = {&after, 1}};
    size_t count = 0;
    const struct evd_synthesis_change *changes = evd_synthesis_changes_of((struct evd_synthesis_summaries){&earlier, 1},
                                                                          (struct evd_synthesis_summaries){&later, 1},
                                                                          (struct evd_review_scope){0}, &arena, &count);
    ck_assert_uint_eq(count, 1);
    return changes[0];
}

START_TEST(the_order_of_studies_is_no_change) {
    const struct evd_synthesis_change change = change_of(group_of("k", "Pain", "AB"), group_of("k", "Pain", "BA"));
    ck_assert_int_eq(change.status.value, EVD_ANALYSIS_UNCHANGED);
    ck_assert_uint_eq(change.details.count, 0);
}
END_TEST

START_TEST(an_exchange_of_studies_is_a_change_although_their_number_stays) {
    const struct evd_synthesis_change change = change_of(group_of("k", "Ache", "AB"), group_of("k", "Pain", "AC"));
    ck_assert_int_eq(change.status.value, EVD_ANALYSIS_CHANGED);
    ck_assert_str_eq(change.details.items[0].bytes, "“Pain” has changed. Added: C. Removed: B. It was called “Ache”.");
}
END_TEST

START_TEST(a_new_name_alone_is_not_called_a_change_of_the_group) {
    const struct evd_synthesis_change change = change_of(group_of("k", "Ache", "AB"), group_of("k", "Pain", "AB"));
    ck_assert_uint_eq(change.details.count, 1);
    ck_assert_str_eq(change.details.items[0].bytes, "“Pain” was called “Ache”.");
}
END_TEST

START_TEST(groups_are_matched_by_key_and_long_lists_are_cut) {
    const struct evd_synthesis_change change =
        change_of(group_of("k", "Pain", "A"), group_of("l", "Pain", "ABCDEFGHIJKL"));
    ck_assert_uint_eq(change.details.count, 2);
    ck_assert_str_eq(change.details.items[0].bytes,
                     "“Pain” is new, with 12 studies. Added: A, B, C, D, E, F, G, H, I, J and 2 more.");
    ck_assert_str_eq(change.details.items[1].bytes, "“Pain” no longer occurs. Removed: A.");
}
END_TEST

START_TEST(deleted_syntheses_follow_the_new_ones) {
    const struct evd_synthesis_summary earlier = {.id = {{1}}}, later = {.id = {{2}}};
    size_t count = 0;
    const struct evd_synthesis_change *changes = evd_synthesis_changes_of((struct evd_synthesis_summaries){&earlier, 1},
                                                                          (struct evd_synthesis_summaries){&later, 1},
                                                                          (struct evd_review_scope){0}, &arena, &count);
    ck_assert_uint_eq(count, 2);
    ck_assert_int_eq(changes[0].status.value, EVD_ANALYSIS_ADDED);
    ck_assert_int_eq(changes[1].status.value, EVD_ANALYSIS_DELETED);
}
END_TEST

EVD_TEST_MAIN("domain: changes of syntheses", the_order_of_studies_is_no_change,
              an_exchange_of_studies_is_a_change_although_their_number_stays,
              a_new_name_alone_is_not_called_a_change_of_the_group, groups_are_matched_by_key_and_long_lists_are_cut,
              deleted_syntheses_follow_the_new_ones)
