#include "../../../support/test.h"

#include "evidenced/base/arena.h"
#include "evidenced/base/array.h"
#include "evidenced/domain/stages/screening_sequence.h"

#include <string.h>

enum { MOST = 8 };

/* Profiles and forms are letters, and stages digits. A dash is none. */
static evd_uuid id_of(char name) {
    return (evd_uuid){{name == '-' ? 0 : (unsigned char)name}};
}

static struct evd_uuids ids_of(const char *names, struct evd_arena *arena) {
    struct evd_uuids ids = {EVD_NEW_ARRAY(arena, evd_uuid, MOST), 0};
    for (; names != NULL && *names != '\0'; names++)
        ids.items[ids.count++] = id_of(*names);
    return ids;
}

/* Each stage is five characters: the required profile, its profile, its form, `b` if batched, and a space. */
static struct evd_workflow workflow_of(const char *stages, struct evd_arena *arena) {
    static const struct evd_stage_pool batched = {.batch_seq = 1};
    struct evd_workflow workflow = {.stages = EVD_NEW_ARRAY(arena, struct evd_stage_rules, MOST)};
    for (size_t at = 0; at < strlen(stages); at += 5, workflow.count++) {
        struct evd_settings_version *settings = EVD_NEW(arena, struct evd_settings_version);
        *settings = (struct evd_settings_version){.stage = id_of((char)('0' + workflow.count)),
                                                  .requires_include = id_of(stages[at]),
                                                  .profile = id_of(stages[at + 1]),
                                                  .form = id_of(stages[at + 2])};
        workflow.stages[workflow.count] =
            (struct evd_stage_rules){.settings = settings, .pool = stages[at + 3] == 'b' ? &batched : NULL};
    }
    return workflow;
}

#define CHAIN    "-A-- AB-- B-f-"
#define BATCHED  "-A-- AB-b B-fb"
#define TWO_WAYS "-A-- -C-- AB-- CB-- B-f-"
#define CYCLE    "BA-- AB-- B-f-"

/* The expected positions have one character for each stage, then for profile B and form f. */
static const struct {
    const char *stages, *included, *excluded, *opened;
    bool is_gone, is_not_retrieved, is_linked;
    const char *expected;
} rows[] = {
    {CHAIN, .expected = "owwww"},
    {CHAIN, .included = "A", .expected = "oowow"},
    {CHAIN, .included = "AB", .expected = "ooooo"},
    {CHAIN, .included = "AB", .is_gone = true, .expected = "ggggg"},
    {CHAIN, .included = "A", .excluded = "B", .expected = "ooeoe"},
    {CHAIN, .included = "B", .excluded = "A", .expected = "oeeee"},
    {CHAIN, .included = "B", .expected = "owwww"},
    {CHAIN, .excluded = "A", .expected = "oeeee"},
    {CHAIN, .excluded = "B", .expected = "owewe"},
    {CHAIN, .is_not_retrieved = true, .expected = "owwww"},
    {CHAIN, .included = "A", .is_not_retrieved = true, .expected = "orwrw"},
    {CHAIN, .included = "AB", .is_not_retrieved = true, .expected = "orrrr"},
    {BATCHED, .included = "AB", .opened = "2", .expected = "onono"},
    {BATCHED, .included = "AB", .is_not_retrieved = true, .expected = "orrrr"},
    {BATCHED, .included = "B", .excluded = "A", .opened = "12", .expected = "oeeee"},
    {TWO_WAYS, .included = "CB", .excluded = "A", .expected = "ooeoooo"},
    {TWO_WAYS, .included = "B", .excluded = "A", .expected = "ooewwww"},
    {TWO_WAYS, .included = "B", .excluded = "AC", .expected = "ooeeeee"},
    {"-Bf-", .expected = "oow"},
    {"-Bf-", .excluded = "B", .expected = "ooe"},
    {"-Bf-", .included = "B", .expected = "ooo"},
    {"-Bf-", .included = "B", .is_not_retrieved = true, .expected = "oor"},
    {"--f- A-f-", .excluded = "A", .is_not_retrieved = true, .expected = "oeoo"},
    {"B-f-", .included = "B", .expected = "ooo"},
    {"-A--", .excluded = "A", .expected = "ooo"},
    {CHAIN, .included = "AB", .is_linked = true, .expected = "oolol"},
    {CHAIN, .included = "A", .is_linked = true, .expected = "oowow"},
    {"-Bf-", .included = "B", .is_linked = true, .expected = "ool"},
    {CYCLE, .expected = "wwwww"},
    {CYCLE, .included = "AB", .expected = "ooooo"},
    {CYCLE, .included = "B", .excluded = "A", .expected = "eeeee"},
};

START_TEST(the_first_row_that_applies_is_the_position) {
    static const char letters[] = "gewralno";
    struct evd_arena arena;
    evd_arena_init(&arena, 1 << 20);
    for (size_t row = 0; row < EVD_COUNT_OF(rows); row++) {
        struct evd_workflow workflow = workflow_of(rows[row].stages, &arena);
        const struct evd_position_facts facts = {.is_gone = rows[row].is_gone,
                                                 .is_not_retrieved = rows[row].is_not_retrieved,
                                                 .is_linked = rows[row].is_linked,
                                                 .included_by = ids_of(rows[row].included, &arena),
                                                 .excluded_by = ids_of(rows[row].excluded, &arena),
                                                 .opened_in = ids_of(rows[row].opened, &arena)};
        char found[MOST + 3] = "";
        for (size_t i = 0; i < workflow.count; i++)
            found[i] = letters[evd_position_in_stage(&workflow, &workflow.stages[i], &facts, &arena)];
        found[workflow.count] = letters[evd_position_for_profile(&workflow, id_of('B'), &facts, &arena)];
        found[workflow.count + 1] = letters[evd_position_for_form(&workflow, id_of('f'), &facts, &arena)];
        ck_assert_msg(strcmp(found, rows[row].expected) == 0, "row %zu: %s", row, found);
    }
    evd_arena_done(&arena);
}
END_TEST

static const struct {
    const char *stages;
    char stage, required, profile;
    bool is_cycle;
} changes[] = {
    {CHAIN, '0', 'B', 'A', true},    {CHAIN, '0', 'A', 'A', true},  {CHAIN, '9', 'B', 'A', true},
    {CHAIN, '9', 'B', 'C', false},   {CHAIN, '1', 'B', 'A', false}, {CHAIN, '2', 'B', '-', false},
    {TWO_WAYS, '1', 'B', 'C', true}, {CYCLE, '0', '-', 'A', false}, {CYCLE, '9', 'B', 'C', false},
};

START_TEST(a_stage_whose_profile_is_on_its_own_chain_makes_a_cycle) {
    struct evd_arena arena;
    evd_arena_init(&arena, 1 << 20);
    for (size_t row = 0; row < EVD_COUNT_OF(changes); row++) {
        struct evd_workflow workflow = workflow_of(changes[row].stages, &arena);
        const struct evd_settings_version settings = {.stage = id_of(changes[row].stage),
                                                      .requires_include = id_of(changes[row].required),
                                                      .profile = id_of(changes[row].profile)};
        ck_assert_msg(evd_chain_contains(&workflow, &settings, settings.profile, &arena) == changes[row].is_cycle,
                      "row %zu", row);
    }
    evd_arena_done(&arena);
}
END_TEST

#define OPEN_FORM "-A-- AB-- --f-"

START_TEST(results_omit_what_the_flow_drops_whichever_stage_holds_it) {
    static const struct {
        const char *stages, *included, *excluded;
        bool is_not_retrieved, keeps_excluded, bypasses;
        const char *expected;
    } cases[] = {
        {OPEN_FORM, .bypasses = true, .expected = "open"},
        {OPEN_FORM, "AB", .bypasses = true, .expected = "open"},
        {OPEN_FORM, "", "A", .bypasses = true, .expected = "excluded"},
        {OPEN_FORM, "A", "B", .bypasses = true, .expected = "excluded"},
        {OPEN_FORM, "A", "B", .keeps_excluded = true, .bypasses = true, .expected = "open"},
        {OPEN_FORM, "", "B", .bypasses = true, .expected = "open"}, /* that vote is dormant */
        {OPEN_FORM, "A", .is_not_retrieved = true, .bypasses = true, .expected = "notRetrieved"},
        {"-A-- AB-- A-f-", "A", "B", .bypasses = true, .expected = "excluded"},
        {CHAIN, "A", .expected = "waiting"},
        {"--f-", .is_not_retrieved = true, .expected = "open"},
        {"-A-- -B-- --f-", "A", "B", .bypasses = true, .expected = "excluded"},
        {"-A-- -B-- A-f-", "A", "B", .expected = "open"}, /* two questions, each with its own screening */
    };
    struct evd_arena arena;
    evd_arena_init(&arena, EVD_MIB);
    for (size_t i = 0; i < EVD_COUNT_OF(cases); i++) {
        struct evd_workflow workflow = workflow_of(cases[i].stages, &arena);
        const struct evd_position_facts facts = {.included_by = ids_of(cases[i].included, &arena),
                                                 .excluded_by = ids_of(cases[i].excluded, &arena),
                                                 .is_not_retrieved = cases[i].is_not_retrieved};
        workflow.keeps_excluded = cases[i].keeps_excluded;
        const char *found = evd_position_name(evd_position_in_results(&workflow, id_of('f'), &facts, &arena));
        ck_assert_msg(strcmp(found, cases[i].expected) == 0, "case %zu: %s", i, found);
        ck_assert_msg(evd_workflow_bypasses_screening(&workflow) == cases[i].bypasses, "case %zu", i);
    }
    evd_arena_done(&arena);
}
END_TEST

START_TEST(a_new_step_follows_the_last_screening) {
    /* `required` is a dash for none, and a question mark if the request must say. */
    static const struct {
        const char *stages;
        char profile, required;
    } cases[] = {{"", 'A', '-'},       {"--f-", 'A', '-'},   {"-A--", 'B', 'A'},      {CHAIN, '-', 'B'},
                 {CHAIN, 'C', 'B'},    {CHAIN, 'A', '-'},    {"-A-- B-f-", 'B', 'A'}, {"AB--", 'A', '-'},
                 {TWO_WAYS, '-', '?'}, {TWO_WAYS, 'D', '?'}, {TWO_WAYS, 'C', '-'},    {CHAIN, 'B', 'A'},
                 {TWO_WAYS, 'B', '?'}};
    struct evd_arena arena;
    evd_arena_init(&arena, EVD_MIB);
    for (size_t i = 0; i < EVD_COUNT_OF(cases); i++) {
        const struct evd_workflow workflow = workflow_of(cases[i].stages, &arena);
        evd_uuid required = id_of('?');
        ck_assert(evd_new_stage_requirement(&workflow, id_of(cases[i].profile), &required) ==
                  (cases[i].required != '?'));
        ck_assert_msg(evd_uuid_equal(required, id_of(cases[i].required)), "case %zu", i);
    }
    evd_arena_done(&arena);
}
END_TEST

EVD_TEST_MAIN("domain: position", a_new_step_follows_the_last_screening, the_first_row_that_applies_is_the_position,
              a_stage_whose_profile_is_on_its_own_chain_makes_a_cycle,
              results_omit_what_the_flow_drops_whichever_stage_holds_it)
