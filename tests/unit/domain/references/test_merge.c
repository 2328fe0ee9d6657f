#include "../../../support/test.h"

#include "evidenced/base/arena.h"
#include "evidenced/base/array.h"
#include "evidenced/domain/references/merge.h"
#include "evidenced/domain/screening/screening.h"

static struct evd_arena arena;
static struct evd_agreement agreement;
static const struct evd_profile profile = {.base.id = {{9}}, .published_seq = 1, .agreement = &agreement};
static const struct evd_profile *profiles[] = {&profile};

/* A letter for each reviewer: i includes, e excludes, - has not voted. I and E adjudicate the votes so far. */
static void vote(struct evd_study *study, const char *votes) {
    static uint8_t serial;
    for (size_t i = 0; votes[i] != '\0'; i++) {
        struct evd_decision decision = {
            .base.id = {{++serial, 1}},
            .author = {{(uint8_t)(i + 1)}},
            .profile_seq = 1,
            .verdict = evd_name_of(strchr("iI", votes[i]) != NULL ? EVD_VERDICT_INCLUDE : EVD_VERDICT_EXCLUDE)};
        if (strchr("IE", votes[i]) != NULL)
            decision.inputs = evd_screening_find(study, profile.base.id)->outcome->inputs;
        if (votes[i] != '-') evd_screening_apply(study, &profile, &decision, &arena);
    }
}

static const char *result_of(const struct evd_study *study) {
    return evd_name_text(&evd_names_screening_result, evd_screening_find(study, profile.base.id)->outcome->final).bytes;
}

/* `studies` has the primary and then every study that is ever merged into it. */
static void change(struct evd_study *studies, size_t which, bool splits, bool is_assessed) {
    const struct evd_study *aliases[EVD_LIMIT_STUDY_ALIASES];
    struct evd_merge merge = {.arena = &arena,
                              .primary = studies,
                              .duplicate = &studies[which],
                              .profiles = profiles,
                              .aliases = aliases,
                              .alias_count = studies->aliases.count,
                              .is_primary_assessed = is_assessed,
                              .carries_withdrawals = true};
    for (size_t i = 0; i < merge.alias_count; i++)
        aliases[i] = &studies[studies->aliases.items[i].bytes[0] - 1];
    if (splits)
        evd_merge_reverse(&merge);
    else
        ck_assert_int_eq(evd_merge_apply(&merge).code, EVD_OK);
    (void)evd_merge_fill(&merge);
}

#define MERGE(which) change(studies, (which), false, false)
#define SPLIT(which) change(studies, (which), true, false)
#define THREE_STUDIES                                                                                                  \
    {                                                                                                                  \
        {.base.id = {{1}}}, {.base.id = {{2}}}, {                                                                      \
            .base.id = { {3} }                                                                                         \
        }                                                                                                              \
    }

START_TEST(opposite_outcomes_become_a_conflict_until_the_split) {
    static const struct {
        int mode;
        const char *primary, *duplicate, *merged;
    } cases[] = {
        {EVD_AGREEMENT_SINGLE, "e", "i", "Conflict"},          {EVD_AGREEMENT_SINGLE, "i", "e", "Conflict"},
        {EVD_AGREEMENT_SINGLE, "e", "-i", "Conflict"},         {EVD_AGREEMENT_SINGLE, "e", "e", "Excluded"},
        {EVD_AGREEMENT_DUAL, "ee", "ii", "Conflict"},          {EVD_AGREEMENT_DUAL, "ii", "--ii", "Included"},
        {EVD_AGREEMENT_DUAL, "ieE", "ii", "Conflict"},         {EVD_AGREEMENT_DUAL, "ieE", "ee", "Excluded"},
        {EVD_AGREEMENT_DUAL, "ee", "ieI", "Conflict"},         {EVD_AGREEMENT_DUAL, "i", "-i", "Included"},
        {EVD_AGREEMENT_TIE_BREAK, "iei", "---ee", "Conflict"}, {EVD_AGREEMENT_TIE_BREAK, "ee", "-ii", "Conflict"},
    };
    evd_arena_init(&arena, 16 * EVD_MIB);
    for (size_t i = 0; i < EVD_COUNT_OF(cases); i++) {
        struct evd_study studies[] = THREE_STUDIES;
        agreement.mode = evd_name_of(cases[i].mode);
        vote(&studies[0], cases[i].primary);
        vote(&studies[1], cases[i].duplicate);
        const char *before = result_of(studies);
        MERGE(1);
        ck_assert_msg(strcmp(result_of(studies), cases[i].merged) == 0, "case %zu is %s", i, result_of(studies));
        SPLIT(1);
        ck_assert_msg(strcmp(result_of(studies), before) == 0, "case %zu returns to %s", i, result_of(studies));
    }
    evd_arena_done(&arena);
}
END_TEST

START_TEST(a_merge_conflict_outlasts_other_merges_and_ends_with_a_decision) {
    struct evd_study studies[] = THREE_STUDIES;
    evd_arena_init(&arena, EVD_MIB);
    agreement.mode = evd_name_of(EVD_AGREEMENT_SINGLE);
    vote(&studies[0], "e");
    vote(&studies[1], "i");
    vote(&studies[2], "-e");
    MERGE(1);
    MERGE(2);
    ck_assert_str_eq(result_of(studies), "Conflict");
    SPLIT(2);
    ck_assert_str_eq(result_of(studies), "Conflict");
    vote(studies, "--I");
    ck_assert_str_eq(result_of(studies), "Included");
    SPLIT(1);
    ck_assert_str_eq(result_of(studies), "Excluded");
    MERGE(1);
    vote(studies, "e"); /* the same verdict again */
    ck_assert_str_eq(result_of(studies), "Conflict");
    vote(studies, "i");
    ck_assert_str_eq(result_of(studies), "Included");
    evd_arena_done(&arena);
}
END_TEST

/* The first reviewer votes, and takes it back. */
static void undo(struct evd_study *study, bool cancels) {
    const struct evd_decision withdrawal = {.base.id = {{study->base.id.bytes[0], 2}},
                                            .author = {{1}},
                                            .profile_seq = 1,
                                            .withdrawn = true,
                                            .cancels = cancels,
                                            .stays_rated = !cancels};
    vote(study, "e");
    evd_screening_apply(study, &profile, &withdrawal, &arena);
}

START_TEST(an_undone_vote_counts_as_taking_part_in_the_primary_until_the_split) {
    enum { NONE, CANCELLED, RATED };
    evd_arena_init(&arena, EVD_MIB);
    agreement.mode = evd_name_of(EVD_AGREEMENT_DUAL);
    for (int own = NONE; own <= RATED; own++)
        for (int other = NONE; other <= RATED; other++) {
            struct evd_study studies[] = THREE_STUDIES;
            if (own != NONE) undo(&studies[0], own == CANCELLED);
            if (other != NONE) undo(&studies[1], other == CANCELLED);
            MERGE(1);
            const struct evd_profile_summary *entry = evd_screening_find(studies, profile.base.id);
            ck_assert(evd_screening_took_part(entry, (evd_uuid){{1}}) == (own == RATED || other == RATED));
            ck_assert_uint_eq(entry->withdrawals.count, own != NONE || other != NONE);
            SPLIT(1);
            entry = evd_screening_find(studies, profile.base.id);
            ck_assert(evd_screening_took_part(entry, (evd_uuid){{1}}) == (own == RATED));
            ck_assert_uint_eq(entry->withdrawals.count, own != NONE);
            ck_assert_uint_eq(studies->superseded_votes.count, 0);
        }
    evd_arena_done(&arena);
}
END_TEST

START_TEST(her_vote_on_a_duplicate_leaves_an_undone_one_whole_but_unrated_until_the_split) {
    struct evd_study studies[] = THREE_STUDIES;
    const evd_uuid reviewer = {{1}};
    evd_arena_init(&arena, EVD_MIB);
    agreement.mode = evd_name_of(EVD_AGREEMENT_DUAL);
    undo(&studies[0], false);
    evd_screening_find(studies, profile.base.id)->withdrawals.items[0].recheck_seq = 2;
    vote(&studies[1], "i");
    MERGE(1);
    const struct evd_profile_summary *entry = evd_screening_find(studies, profile.base.id);
    ck_assert_int_eq(evd_screening_rated(entry, reviewer)->verdict.value, EVD_VERDICT_INCLUDE);
    ck_assert_uint_eq(evd_screening_rated_decisions(entry, &arena).count, 1);
    ck_assert_ptr_nonnull(evd_screening_withdrawal(entry, reviewer)); /* for a split by an older daemon */
    SPLIT(1);
    entry = evd_screening_find(studies, profile.base.id);
    ck_assert_int_eq(evd_screening_rated(entry, reviewer)->recheck_seq, 2);
    evd_arena_done(&arena);
}
END_TEST

START_TEST(a_split_returns_a_displaced_cancelled_vote_with_its_recheck) {
    struct evd_study studies[] = THREE_STUDIES;
    evd_arena_init(&arena, EVD_MIB);
    agreement.mode = evd_name_of(EVD_AGREEMENT_DUAL);
    undo(&studies[0], true);
    evd_screening_find(studies, profile.base.id)->withdrawals.items[0].recheck_seq = 2;
    undo(&studies[1], false);
    vote(&studies[2], "i");
    MERGE(1);
    MERGE(2);
    SPLIT(2);
    ck_assert_uint_eq(evd_screening_find(studies, profile.base.id)->votes.count, 0);
    SPLIT(1);
    const struct evd_profile_summary *entry = evd_screening_find(studies, profile.base.id);
    ck_assert_uint_eq(entry->withdrawals.count, 1);
    ck_assert(entry->withdrawals.items[0].cancels);
    ck_assert_int_eq(entry->withdrawals.items[0].recheck_seq, 2);
    evd_arena_done(&arena);
}
END_TEST

START_TEST(a_displaced_cancelled_vote_leaves_with_its_duplicate) {
    struct evd_study studies[] = THREE_STUDIES;
    evd_arena_init(&arena, EVD_MIB);
    agreement.mode = evd_name_of(EVD_AGREEMENT_DUAL);
    undo(&studies[1], true);
    undo(&studies[2], false);
    MERGE(1);
    MERGE(2);
    SPLIT(1);
    SPLIT(2);
    ck_assert_uint_eq(evd_screening_find(studies, profile.base.id)->withdrawals.count, 0);
    ck_assert_uint_eq(studies->superseded_votes.count, 0);
    evd_arena_done(&arena);
}
END_TEST

START_TEST(a_split_leaves_the_undone_vote_of_another_duplicate) {
    struct evd_study studies[] = THREE_STUDIES;
    evd_arena_init(&arena, EVD_MIB);
    agreement.mode = evd_name_of(EVD_AGREEMENT_DUAL);
    undo(&studies[1], false);
    undo(&studies[2], false);
    MERGE(1);
    MERGE(2);
    SPLIT(1);
    ck_assert(evd_screening_took_part(evd_screening_find(studies, profile.base.id), (evd_uuid){{1}}));
    SPLIT(2);
    ck_assert_uint_eq(evd_screening_find(studies, profile.base.id)->withdrawals.count, 0);
    evd_arena_done(&arena);
}
END_TEST

START_TEST(a_primary_takes_the_further_retrieval_status_until_the_split) {
    enum { NONE, SOUGHT = EVD_RETRIEVAL_SOUGHT, GOT = EVD_RETRIEVAL_RETRIEVED, LOST = EVD_RETRIEVAL_NOT_RETRIEVED };
    static const struct {
        int primary, duplicate, merged;
        bool is_assessed;
    } cases[] = {{NONE, LOST, LOST, false}, {SOUGHT, LOST, LOST, false}, {LOST, GOT, GOT, false},
                 {GOT, LOST, GOT, false},   {LOST, NONE, LOST, false},   {NONE, SOUGHT, SOUGHT, false},
                 {NONE, LOST, GOT, true},   {LOST, NONE, LOST, true}};
    evd_arena_init(&arena, EVD_MIB);
    for (size_t i = 0; i < EVD_COUNT_OF(cases); i++) {
        struct evd_study studies[] = THREE_STUDIES;
        studies[0].retrieval = evd_name_of(cases[i].primary);
        studies[1].retrieval = evd_name_of(cases[i].duplicate);
        change(studies, 1, false, cases[i].is_assessed);
        ck_assert_msg(studies->retrieval.value == cases[i].merged, "case %zu", i);
        change(studies, 1, true, cases[i].is_assessed);
        ck_assert_msg(studies->retrieval.value == cases[i].primary && studies->merge_fill == NULL, "case %zu", i);
    }
    evd_arena_done(&arena);
}
END_TEST

START_TEST(a_split_takes_back_only_what_nobody_changed_and_no_other_alias_has) {
    struct evd_study studies[] = {{.base.id = {{1}}, .title = EVD_TEXT_INIT("Own")},
                                  {.base.id = {{2}},
                                   .title = EVD_TEXT_INIT("Other"),
                                   .abstract = EVD_TEXT_INIT("Second"),
                                   .year = 2001,
                                   .doi = EVD_TEXT_INIT("10.1/a"),
                                   .journal = EVD_TEXT_INIT("Lancet"),
                                   .retrieval.value = EVD_RETRIEVAL_SOUGHT},
                                  {.base.id = {{3}}, .abstract = EVD_TEXT_INIT("Third"), .year = 2001}};
    evd_arena_init(&arena, EVD_MIB);
    MERGE(1);
    MERGE(2);
    ck_assert(evd_text_equal(studies->title, EVD_TEXT("Own")) && evd_text_equal(studies->abstract, EVD_TEXT("Second")));
    studies->journal = EVD_TEXT("The Lancet");
    studies->retrieval = evd_name_of(EVD_RETRIEVAL_RETRIEVED);
    SPLIT(1);
    ck_assert(evd_text_equal(studies->abstract, EVD_TEXT("Third")) && studies->doi.size_bytes == 0);
    ck_assert_int_eq(studies->year, 2001);
    SPLIT(2);
    ck_assert(studies->abstract.size_bytes == 0 && studies->year == 0 && studies->merge_fill == NULL);
    ck_assert(evd_text_equal(studies->journal, EVD_TEXT("The Lancet")));
    ck_assert_int_eq(studies->retrieval.value, EVD_RETRIEVAL_RETRIEVED);
    evd_arena_done(&arena);
}
END_TEST

EVD_TEST_MAIN("domain: merge", opposite_outcomes_become_a_conflict_until_the_split,
              a_merge_conflict_outlasts_other_merges_and_ends_with_a_decision,
              an_undone_vote_counts_as_taking_part_in_the_primary_until_the_split,
              her_vote_on_a_duplicate_leaves_an_undone_one_whole_but_unrated_until_the_split,
              a_split_leaves_the_undone_vote_of_another_duplicate,
              a_split_returns_a_displaced_cancelled_vote_with_its_recheck,
              a_displaced_cancelled_vote_leaves_with_its_duplicate,
              a_primary_takes_the_further_retrieval_status_until_the_split,
              a_split_takes_back_only_what_nobody_changed_and_no_other_alias_has)
