/* A stage with a form and a screening profile, while its definitions change and after its completion. */
#include "../support/extraction.h"
#include "../support/imports.h"
#include "../support/publishing.h"
#include "../support/scripted_store.h"
#include "evidenced/base/array.h"

#define VOTE "{'profileVersion':1,'decision':'include'}"
#define ARM  "'question':'arm','path':[{'question':'arm','element':'11111111-1111-4111-8111-111111111111'}]"
#define SAVE                                                                                                           \
    "{'stage':'%s','formVersion':1,'baseVersion':null,'draft':null,'answers':[{" ARM                                   \
    ",'value':'A','baseRevision':null}]}"
#define CHANGE(body) "{'studyId':'%s','reason':'R','change':{" body "}}"

static struct house house;
static struct evd_ids ids;
static struct reply last;
static char profile[EVD_UUID_TEXT_BYTES + 1], stage[EVD_UUID_TEXT_BYTES + 1], study[EVD_UUID_TEXT_BYTES + 1];

/* Takes `body`. */
static void expect(enum evd_outcome_code code, const struct evd_command *command, unsigned who, char *body) {
    static unsigned key = 5000;
    struct evd_ids path = ids;
    if (strstr(command->path, "{form}") == NULL) path.form = evd_uuid_nil();
    if (strstr(command->path, "{study}") == NULL) path.study = evd_uuid_nil();
    struct reply reply = ask(&house, command, path, person(who), command_id(key++), body);
    ck_assert_msg(reply.code == code, "%s: %s", command->name, evd_outcome_entry_of(reply.code)->name);
    reply_done(&last);
    last = reply;
    free(body);
}

#define ADMIN(command, ...) expect(EVD_OK, &evd_command_##command, 0, json_of(__VA_ARGS__))

static void begin(void) {
    house_open_scripted(&house, 0);
    house_furnish(&house, 1, 1);
    ids = (struct evd_ids){.project = house.project, .study = house.study};
    ADMIN(create_profile, "{'name':'P','definition':{'agreement':{'mode':'dual'}}}");
    ids.profile = imports_id(&last, "id");
    evd_uuid_format(ids.profile, profile);
    ADMIN(publish_profile, "{'baseVersion':1}");
    ADMIN(create_form, "{'name':'F','capacity':{'target':1},'questions':[{'id':'arm','label':'Arm','kind':'unit'}]}");
    ids.form = imports_id(&last, "id");
    ADMIN(create_stage, "{'name':'S','formId':'%s','profileId':'%s'}", text_of(&last, "id"), profile);
    ids.stage = imports_id(&last, "id");
    evd_uuid_format(ids.stage, stage);
    evd_uuid_format(ids.study, study);
    ADMIN(publish_form, "{'baseVersion':2}");
    operations_finish(&house);
}

static void end(void) {
    struct imports driver;
    operations_finish(&house);
    imports_open(&driver, &house);
    imports_expect_sound(&driver);
    imports_close(&driver);
    reply_done(&last);
    house_close(&house);
}

/* A member of the first entry in one of the study's lists; valid until the next command. */
static json_t *shown(const char *list, const char *member) {
    expect(EVD_OK, &evd_command_get_study, 0, NULL);
    return json_object_get(json_array_get(json_object_get(last.body, list), 0), member);
}

START_TEST(binding_the_profile_of_a_completing_stage_is_fenced) {
    begin();
    ADMIN(complete_stage, "{}");
    ids.stage = house.stage;
    for (int finished = 0; finished < 2; finished++) {
        enum evd_outcome_code code = finished ? EVD_OK : EVD_FENCED;
        expect(code, &evd_command_create_stage, 0, json_of("{'name':'T','profileId':'%s'}", profile));
        expect(code, &evd_command_publish_stage_settings, 0, json_of("{'baseVersion':1,'profileId':'%s'}", profile));
        operations_finish(&house);
    }
    end();
}
END_TEST

struct race {
    const char *agreement, *policy, *result;
    int votes;
    struct imports driver;
};

static void publish_meanwhile(void *self, const struct evd_write *writes, size_t count) {
    struct race *race = self;
    (void)writes, (void)count;
    scripted_before_commit(house.script, NULL, NULL);
    ADMIN(edit_profile, "{'baseVersion':2,'definition':{'agreement':%s}}", race->agreement);
    ADMIN(publish_profile, "{'baseVersion':3,'policy':{'completed':'%s'}}", race->policy);
    evd_driver_poke(race->driver.driver, house.project, imports_id(&last, "operationId"));
    while (evd_driver_step(race->driver.driver)) {
    }
}

START_TEST(a_vote_in_flight_is_reevaluated_under_the_new_threshold_and_policy) {
    struct race races[] = {
        {.agreement = "{'mode':'single'}", .policy = "keepCounted", .result = "Included", .votes = 1},
        {.agreement = "{'mode':'single'}", .policy = "notCounted", .result = "Pending", .votes = 0},
        {.agreement = "{'mode':'majority','reviewers':3}", .policy = "keepCounted", .result = "Pending", .votes = 1}};
    for (size_t i = 0; i < EVD_COUNT_OF(races); i++) {
        begin();
        imports_open(&races[i].driver, &house);
        scripted_before_commit(house.script, publish_meanwhile, &races[i]);
        expect(EVD_OK, &evd_command_decide, 1, json_of(VOTE));
        expect(EVD_FENCED, &evd_command_decide, 2, json_of(VOTE));
        ck_assert(json_equal(shown("screening", "updating"), json_true()));
        imports_run(&races[i].driver);
        imports_close(&races[i].driver);
        ck_assert(json_equal(shown("screening", "updating"), json_false()));
        ck_assert_int_eq(json_integer_value(shown("screening", "voteCount")), races[i].votes);
        ck_assert_str_eq(json_string_value(json_object_get(shown("screening", "outcome"), "finalResult")),
                         races[i].result);
        end();
    }
}
END_TEST

START_TEST(a_form_entry_is_updating_until_it_is_reevaluated) {
    begin();
    expect(EVD_OK, &evd_command_complete_and_decide, 1, json_of("{'decide':" VOTE ",'complete':" SAVE "}", stage));
    ADMIN(publish_stage_settings, "{'baseVersion':1,'capacity':{'target':2}}");
    ck_assert(json_equal(shown("forms", "updating"), json_true()));
    json_t *single = json_incref(last.body);
    expect(EVD_OK, &evd_command_list_studies, 0, NULL);
    const json_t *items = json_object_get(last.body, "items");
    ck_assert(json_equal(single, json_array_get(items, 0)) || json_equal(single, json_array_get(items, 1)));
    json_decref(single);
    operations_finish(&house);
    ck_assert_ptr_null(shown("forms", "updating"));
    ck_assert(json_equal(shown("forms", "ready"), json_false()));
    end();
}
END_TEST

static evd_uuid request_combined(unsigned who) {
    expect(EVD_OK, &evd_command_request_change, who,
           json_of(CHANGE("'completeAndDecide':{'decide':" VOTE ",'complete':" SAVE "}"), study, stage));
    return imports_id(&last, "id");
}

START_TEST(change_requests_complete_and_decide_whole_and_duplicate_a_unit) {
    begin();
    ADMIN(complete_stage, "{}");
    operations_finish(&house);
    evd_uuid late = request_combined(2);
    ids.change = request_combined(1);
    ADMIN(approve_change, "{}");
    ids.change = late;
    expect(EVD_ENOUGH_REVIEWERS, &evd_command_approve_change, 0, json_of("{}"));
    ck_assert_int_eq(json_integer_value(shown("screening", "voteCount")), 1);
    ck_assert_int_eq(json_integer_value(shown("forms", "completed")), 1);
    expect(EVD_OK, &evd_command_get_session, 1, NULL);
    expect(EVD_OK, &evd_command_request_change, 1,
           json_of(CHANGE("'duplicateUnit':{'stage':'%s','baseVersion':'%s','draft':null,'source':{" ARM "},'name':'B',"
                          "'instanceId':'22222222-2222-4222-8222-222222222222'}"),
                   study, stage, text_of(&last, "versionId")));
    ids.change = imports_id(&last, "id");
    ADMIN(approve_change, "{}");
    expect(EVD_OK, &evd_command_get_session, 1, NULL);
    ck_assert_uint_eq(json_array_size(json_object_get(last.body, "answers")), 2);
    end();
}
END_TEST

START_TEST(a_slot_can_be_released_after_its_form_moved_to_another_stage) {
    char form[EVD_UUID_TEXT_BYTES + 1];
    begin();
    evd_uuid_format(ids.form, form);
    expect(EVD_OK, &evd_command_save, 1, json_of(SAVE, stage));
    char *release = json_of("{'baseVersion':'%s'}", text_of(&last, "versionId"));
    ADMIN(publish_stage_settings, "{'baseVersion':1,'clear':['formId']}");
    ADMIN(create_stage, "{'name':'T','formId':'%s','clear':['requiresInclude']}", form);
    evd_uuid_format(imports_id(&last, "id"), stage);
    operations_finish(&house);
    ids.investigator = person(1);
    expect(EVD_OK, &evd_command_release_place, 0, release);
    ids.investigator = evd_uuid_nil();
    expect(EVD_OK, &evd_command_save, 2, json_of(SAVE, stage));
    end();
}
END_TEST

START_TEST(a_save_through_an_external_stage_is_refused) {
    char form[EVD_UUID_TEXT_BYTES + 1], external[EVD_UUID_TEXT_BYTES + 1];
    begin();
    evd_uuid_format(ids.form, form);
    ADMIN(create_stage, "{'name':'T','formId':'%s','source':'external'}", form);
    evd_uuid_format(imports_id(&last, "id"), external);
    operations_finish(&house);
    expect(EVD_REFUSED, &evd_command_save, 1, json_of(SAVE, external));
    ck_assert_int_eq(last.reason, EVD_REASON_OWNERSHIP);
    expect(EVD_OK, &evd_command_save, 1, json_of(SAVE, stage));
    end();
}
END_TEST

EVD_TEST_MAIN("commands: combined stage", a_slot_can_be_released_after_its_form_moved_to_another_stage,
              binding_the_profile_of_a_completing_stage_is_fenced,
              a_vote_in_flight_is_reevaluated_under_the_new_threshold_and_policy,
              a_form_entry_is_updating_until_it_is_reevaluated,
              change_requests_complete_and_decide_whole_and_duplicate_a_unit,
              a_save_through_an_external_stage_is_refused)
