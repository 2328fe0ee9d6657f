#include "../../../support/test.h"

#include "evidenced/base/arena.h"
#include "evidenced/base/array.h"
#include "evidenced/domain/flow/flow.h"
#include "evidenced/domain/screening/screening.h"

enum { PROFILES = 3 };

static struct evd_arena arena;
static struct evd_agreement dual = {.mode = {.value = EVD_AGREEMENT_DUAL}};
static struct evd_profile_definition definition;
static struct evd_profile_version version = {.definition = &definition};
static const struct evd_profile_version *versions[] = {&version};
static struct evd_profile profiles[PROFILES];
static struct evd_stage stages[PROFILES + 1];
static struct evd_settings_version settings[PROFILES + 1];
static struct evd_stage_rules stage_rules[PROFILES + 1];

/* Three stages in a chain, and with `has_shortcut` a fourth for the last profile that requires nothing. */
static struct evd_workflow chain(bool has_shortcut) {
    for (size_t i = 0; i <= PROFILES; i++) {
        struct evd_profile *profile = &profiles[i < PROFILES ? i : PROFILES - 1];
        const struct evd_profile *required = i == 0 || i == PROFILES ? NULL : &profiles[i - 1];
        *profile = (struct evd_profile){
            .base.id = {{(uint8_t)(profile - profiles + 1)}}, .published_seq = 1, .agreement = &dual};
        stages[i].base.id = (evd_uuid){{9, (uint8_t)i}};
        settings[i] = (struct evd_settings_version){.stage = stages[i].base.id,
                                                    .profile = profile->base.id,
                                                    .requires_include = required ? required->base.id : evd_uuid_nil()};
        stage_rules[i] = (struct evd_stage_rules){
            .stage = &stages[i], .settings = &settings[i], .profile = profile, .required = required};
    }
    return (struct evd_workflow){.stages = stage_rules, .count = PROFILES + has_shortcut};
}

/* One letter for each profile: Included, Excluded, Pending with one vote, or no votes. */
static struct evd_study screened(const char *results) {
    struct evd_study study = {.base.id = {{7}}};
    for (size_t i = 0; i < PROFILES; i++)
        for (int who = 1; who <= (results[i] == '-' ? 0 : results[i] == 'P' ? 1 : 2); who++) {
            const struct evd_decision vote = {
                .base.id = {{(uint8_t)who, (uint8_t)i}},
                .author = {{(uint8_t)who}},
                .profile_seq = 1,
                .verdict = evd_name_of(results[i] == 'E' ? EVD_VERDICT_EXCLUDE : EVD_VERDICT_INCLUDE)};
            evd_screening_apply(&study, &profiles[i], &vote, &arena);
        }
    return study;
}

START_TEST(a_study_ends_where_the_position_rule_puts_it) {
    enum { REMOVED = 1, NOT_RETRIEVED = 2, NAMED = 4 /* the first and last profile only */, SHORTCUT = 8 };
    static const struct {
        const char *results;
        unsigned flags;
        enum evd_flow_key key;
        const char *reason;
    } cases[] = {
        {"III", 0, EVD_FLOW_INCLUDED, ""},
        {"EII", 0, EVD_FLOW_SCREENED_OUT, ""},
        {"PII", 0, EVD_FLOW_UNSCREENED, ""},
        {"IEI", 0, EVD_FLOW_EXCLUDED, ""},
        {"IEI", NAMED, EVD_FLOW_EXCLUDED, ""},
        {"IPI", NAMED, EVD_FLOW_UNASSESSED, ""},
        {"III", NAMED, EVD_FLOW_INCLUDED, ""},
        {"III", NOT_RETRIEVED, EVD_FLOW_NOT_RETRIEVED, ""},
        {"E--", NOT_RETRIEVED, EVD_FLOW_SCREENED_OUT, ""},
        {"--I", NAMED | SHORTCUT, EVD_FLOW_INCLUDED, ""},
        {"--E", NAMED | SHORTCUT, EVD_FLOW_EXCLUDED, ""},
        {"E--", NAMED | SHORTCUT, EVD_FLOW_SCREENED_OUT, ""},
        {"---", REMOVED, EVD_FLOW_REMOVED, "Retracted"},
        {"P--", REMOVED, EVD_FLOW_SCREENED_OUT, "Retracted"},
        {"E--", REMOVED, EVD_FLOW_SCREENED_OUT, ""},
        {"I--", REMOVED, EVD_FLOW_EXCLUDED, "Retracted"},
        {"I--", REMOVED | NOT_RETRIEVED, EVD_FLOW_NOT_RETRIEVED, ""},
        {"IE-", REMOVED, EVD_FLOW_EXCLUDED, ""},
        {"III", REMOVED, EVD_FLOW_EXCLUDED, "Retracted"},
    };
    evd_arena_init(&arena, 16 * EVD_MIB);
    for (size_t i = 0; i < EVD_COUNT_OF(cases); i++) {
        unsigned flags = cases[i].flags;
        const struct evd_workflow workflow = chain(flags & SHORTCUT);
        struct evd_flow_rules rules;
        ck_assert(evd_flow_rules_init(&rules, &workflow, flags & NAMED ? &profiles[0] : NULL,
                                      flags & NAMED ? &profiles[PROFILES - 1] : NULL));
        for (size_t at = 0; at < rules.count; at++)
            rules.profiles[at].versions = versions;
        struct evd_study study = screened(cases[i].results);
        struct evd_study_removal removal = {.reason = EVD_TEXT_INIT("Retracted")};
        if (flags & REMOVED) study.removed = &removal;
        if (flags & NOT_RETRIEVED) study.retrieval = evd_name_of(EVD_RETRIEVAL_NOT_RETRIEVED);
        struct evd_flow_result result = evd_flow_classify(&rules, &study, &arena);
        ck_assert_msg(result.key == cases[i].key && evd_text_equal(result.reason, evd_text_from(cases[i].reason)),
                      "case %zu ends in %s", i, evd_flow_keys[result.key]);
    }
    evd_arena_done(&arena);
}
END_TEST

START_TEST(a_flow_is_complete_only_if_the_entered_numbers_fit_the_two_included_reports) {
    static const enum evd_external_step_kind kinds[] = {EVD_EXTERNAL_POOLED_STUDIES, EVD_EXTERNAL_POOLED_REPORTS,
                                                        EVD_EXTERNAL_ADDITIONAL_REPORTS, EVD_EXTERNAL_PREVIOUS_STUDIES,
                                                        EVD_EXTERNAL_PREVIOUS_REPORTS};
    static const struct {
        int64_t counts[5];
        size_t warnings;
    } cases[] = {{{0, 0, 0, 0}, 0},        {{2, 2, 0, 0}, 0}, {{50, 0, 0, 0}, 1},   {{50, 50, 0, 0}, 2},
                 {{2, 1, 0, 0}, 1},        {{1, 2, 1, 0}, 0}, {{2, 2, 1, 0}, 1},    {{0, 0, 2, 0}, 1},
                 {{50, 50, 0, 48, 48}, 0}, {{0, 0, 0, 5}, 1}, {{0, 0, 0, 5, 4}, 1}, {{0, 0, 0, 0, 4}, 1},
                 {{1, 3, 0, 0}, 1}};
    for (size_t i = 0; i < EVD_COUNT_OF(cases); i++) {
        struct evd_text entries;
        evd_arena_init(&arena, 16 * EVD_MIB);
        struct evd_flow_tally *tally = evd_flow_tally_new(&arena);
        for (uint8_t id = 1; id <= 2; id++)
            evd_flow_add_study(tally, &(struct evd_study){.base.id = {{id}}},
                               (struct evd_flow_result){.key = EVD_FLOW_INCLUDED});
        for (size_t at = 0; at < EVD_COUNT_OF(kinds); at++)
            evd_flow_add_step(
                tally, &(struct evd_external_step){.kind = evd_name_of(kinds[at]), .count = cases[i].counts[at]}, 0);
        const struct evd_flow *flow = evd_flow_finish(tally, &(struct evd_flow_rules){0}, &entries);
        ck_assert_msg(flow->warnings.count == cases[i].warnings && flow->complete == (cases[i].warnings == 0),
                      "case %zu has %zu warnings", i, flow->warnings.count);
        evd_arena_done(&arena);
    }
}
END_TEST

/* Import 1, from Embase, added studies 1 to 3. Import 2 is a search of Scopus. */
static struct evd_flow_tally *tally_after(struct evd_operation embase, uint8_t studies_left) {
    struct evd_flow_tally *tally = evd_flow_tally_new(&arena);
    embase.base.id = (evd_uuid){{1}};
    embase.kind = evd_name_of(EVD_OPERATION_IMPORT);
    embase.source = EVD_TEXT("Embase");
    embase.added = 3;
    evd_flow_add_operation(tally, &embase);
    evd_flow_add_operation(
        tally, &(struct evd_operation){.base.id = {{2}}, .kind = embase.kind, .source = EVD_TEXT("Scopus")});
    for (uint8_t id = 1; id <= studies_left; id++)
        evd_flow_add_study(tally, &(struct evd_study){.base.id = {{id}}, .imported_by = embase.base.id},
                           (struct evd_flow_result){.key = EVD_FLOW_INCLUDED});
    return tally;
}

START_TEST(a_flow_warns_while_it_counts_what_an_undo_left) {
    static const struct evd_operation whole = {0}, undone = {.undone_by = {{9}}}, stopped = {.is_partly_undone = true},
                                      finished = {.undone_by = {{9}}, .is_partly_undone = true},
                                      rolled_back = {.status.value = EVD_OPERATION_REFUSED};
    static const struct {
        const struct evd_operation *import;
        uint8_t left, in_scopus;
        const char *warning;
    } cases[] = {
        {&whole, 3, 0, NULL},
        {&undone, 0, 0, NULL},
        {&undone, 2, 0, "was undone still count under “Embase”: 2."},
        {&undone, 2, 1, "was undone still count under “Embase”: 1."},
        {&undone, 2, 2, NULL},
        {&rolled_back, 1, 0, "was undone still count under “Embase”: 1."},
        {&stopped, 3, 0, NULL},
        {&stopped, 2, 1, "was stopped, so “Embase” counts only 2 of that import's 3 records."},
        {&finished, 1, 0, "was undone still count under “Embase”: 1."},
    };
    for (size_t i = 0; i < EVD_COUNT_OF(cases); i++) {
        struct evd_text entries;
        evd_arena_init(&arena, 16 * EVD_MIB);
        struct evd_flow_tally *tally = tally_after(*cases[i].import, cases[i].left);
        for (uint8_t id = 1; id <= cases[i].in_scopus; id++)
            evd_flow_add_citation(tally,
                                  &(struct evd_citation){.base.id = {{id, 1}}, .study = {{id}}, .import = {{2}}});
        const struct evd_flow *flow = evd_flow_finish(tally, &(struct evd_flow_rules){0}, &entries);
        ck_assert_msg(flow->warnings.count == (cases[i].warning != NULL), "case %zu", i);
        if (cases[i].warning != NULL)
            ck_assert_msg(strstr(flow->warnings.items[0].bytes, cases[i].warning) != NULL, "case %zu", i);
        evd_arena_done(&arena);
    }
}
END_TEST

START_TEST(warnings_about_many_undone_imports_fit_a_stored_flow) {
    struct evd_text entries;
    evd_arena_init(&arena, 16 * EVD_MIB);
    struct evd_flow_tally *tally = evd_flow_tally_new(&arena);
    for (uint8_t id = 1; id <= 30; id++) {
        evd_flow_add_operation(tally, &(struct evd_operation){.base.id = {{id}},
                                                              .kind = evd_name_of(EVD_OPERATION_IMPORT),
                                                              .source = evd_text_print(&arena, "Source %d", id),
                                                              .undone_by = {{99}}});
        evd_flow_add_study(tally, &(struct evd_study){.base.id = {{id}}, .imported_by = {{id}}},
                           (struct evd_flow_result){.key = EVD_FLOW_INCLUDED});
    }
    const struct evd_flow *flow = evd_flow_finish(tally, &(struct evd_flow_rules){0}, &entries);
    ck_assert_uint_eq(flow->warnings.count, 18);
    ck_assert(!evd_uuid_equal(flow->warning_keys[16].subjects, flow->warning_keys[17].subjects));
    evd_arena_done(&arena);
}
END_TEST

START_TEST(only_an_update_file_is_no_source_of_records) {
    ck_assert(evd_flow_counts_source(NULL));
    ck_assert(evd_flow_counts_source(&(struct evd_import_source){.type = evd_name_of(EVD_FROM_REGISTER)}));
    ck_assert(!evd_flow_counts_source(&(struct evd_import_source){.type = evd_name_of(EVD_FROM_UPDATE)}));
}
END_TEST

EVD_TEST_MAIN("domain: flow", only_an_update_file_is_no_source_of_records, a_study_ends_where_the_position_rule_puts_it,
              a_flow_is_complete_only_if_the_entered_numbers_fit_the_two_included_reports,
              a_flow_warns_while_it_counts_what_an_undo_left, warnings_about_many_undone_imports_fit_a_stored_flow)
