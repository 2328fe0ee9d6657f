#include "../../../support/test.h"

#include "evidenced/base/arena.h"
#include "evidenced/base/array.h"
#include "evidenced/domain/forms/suggested_policy.h"
#include "evidenced/records/json.h"

/* `questions`: JSON objects with single quotes. */
static const struct evd_definition *definition_of(const char *questions, struct evd_arena *arena) {
    const struct evd_text text = evd_text_print(arena, "{'questions':[%s]}", questions);
    char *json = evd_arena_copy(arena, text.bytes, text.size_bytes);
    for (size_t i = 0; i < text.size_bytes; i++)
        if (json[i] == '\'') json[i] = '"';
    struct evd_type only_questions = evd_type_form_version;
    while (strcmp(only_questions.fields->key, "questions") != 0)
        only_questions.fields++;
    only_questions.field_count = 1;
    struct evd_json_fault fault;
    struct evd_form_version *version = EVD_NEW(arena, struct evd_form_version);
    const struct json_t *parsed = evd_json_parse((struct evd_text){json, text.size_bytes}, arena, &fault);
    ck_assert_msg(parsed != NULL && evd_json_read(&only_questions, parsed, arena, version, &fault), "%s", questions);
    return evd_definition_compile(version, arena);
}

#define ASK(id, kind, more)    "{'id':'" id "','label':'Q','kind':'" kind "'" more "}"
#define REQUIRED               ",'required':true"
#define COUNTRY(more)          ASK("country", "text", more)
#define FUNDER(more)           ASK("funder", "text", more)
#define DESIGN(more)           ASK("design", "multichoice", ",'options':[{'id':'a','label':'A'},{'id':'b','label':'B'}]" more) ","
#define ARMS                   ASK("arm", "unit", ",'measures':'arm'")
#define ARM_SIZE(more)         ASK("arm.n", "integer", ",'unit':'arm','measures':'armSize'" more)
#define WHEN(any_of)           ",'parent':{'questionId':'design','anyOf':[" any_of "]}"
#define LIST(outcomes)         ASK("listed", "choice", ",'measures':'listedOutcome','options':[" outcomes "]")
#define OUTCOME(id, subgroups) "{'id':'" id "','label':'O','outcome':{'type':'events','subgroups':[" subgroups "]}}"

static const struct {
    const char *before, *after;
    bool adds, replaces;
} rows[] = {
    {COUNTRY(""), COUNTRY(",'help':'Where?'"), .adds = false},
    {COUNTRY(""), COUNTRY("") "," FUNDER(""), .adds = true},
    {COUNTRY(""), COUNTRY(REQUIRED), .adds = true},
    {ARMS, ARMS "," ARM_SIZE(""), .adds = false},
    {ARMS, ARMS "," ARM_SIZE(REQUIRED), .adds = true},
    {COUNTRY(REQUIRED), COUNTRY(""), .adds = false},
    {COUNTRY(""), ASK("country", "integer", ""), .adds = true},
    {COUNTRY("") "," FUNDER(""), FUNDER(""), .adds = false},
    {COUNTRY(""), FUNDER(REQUIRED), .adds = true},
    {COUNTRY(REQUIRED), FUNDER(""), .adds = true},
    {COUNTRY(REQUIRED), FUNDER(REQUIRED), .adds = true, .replaces = true},
    {ASK("size", "integer", ""), FUNDER(REQUIRED), .adds = true, .replaces = true},
    {DESIGN("") COUNTRY(""), DESIGN("") COUNTRY(WHEN("'a'")), .adds = false},
    {DESIGN("") COUNTRY(WHEN("'a','b'")), DESIGN("") COUNTRY(WHEN("'a'")), .adds = false},
    {DESIGN("") COUNTRY(WHEN("'a'")), DESIGN("") COUNTRY(WHEN("'a','b'")), .adds = true},
    {DESIGN("") COUNTRY(WHEN("'a'")), DESIGN("") COUNTRY(""), .adds = true},
    {DESIGN("") COUNTRY(""), DESIGN("") COUNTRY(WHEN("'a'") REQUIRED), .adds = true},
    {DESIGN(",'split':true") COUNTRY(""), DESIGN(",'split':true") COUNTRY(WHEN("'a'")), .adds = true},
    {LIST(OUTCOME("death", "")), LIST(OUTCOME("death", "") "," OUTCOME("stroke", "")), .adds = true},
    {LIST(OUTCOME("death", "") "," OUTCOME("stroke", "")), LIST(OUTCOME("death", "")), .adds = false},
    {LIST(OUTCOME("death", "'Men'")), LIST(OUTCOME("death", "'Men','Women'")), .adds = true},
};

START_TEST(additions_are_asked_for_unless_required_questions_replace_others) {
    struct evd_arena arena;
    evd_arena_init(&arena, 4 * EVD_MIB);
    for (size_t i = 0; i < EVD_COUNT_OF(rows); i++) {
        const struct evd_definition *before = definition_of(rows[i].before, &arena);
        const struct evd_definition *after = definition_of(rows[i].after, &arena);
        const bool needs_updating = evd_form_suggested_policy(before, after) == EVD_NEEDS_UPDATING;
        ck_assert_msg(evd_form_has_additions(before, after) == rows[i].adds, "row %zu", i);
        ck_assert_msg(needs_updating == rows[i].replaces, "row %zu", i);
    }
    evd_arena_done(&arena);
}
END_TEST

EVD_TEST_MAIN("domain: the suggested policy", additions_are_asked_for_unless_required_questions_replace_others)
