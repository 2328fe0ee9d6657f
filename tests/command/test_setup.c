/* A project's first stages are one transaction. */
#include "../support/behind.h"
#include "../support/imports.h"
#include "../support/scripted_store.h"

#define SETUP                                                                                                          \
    "{\"stages\":[{\"name\":\"S\",\"profile\":{\"agreement\":{\"mode\":\"dual\"}}},{\"name\":\"E\",\"form\":"          \
    "{\"capacity\":{\"target\":2},\"questions\":[{\"id\":\"q\",\"label\":\"Q\",\"kind\":\"text\"}]}}]}"

static struct house house;

static void create(const char *body) {
    house.admin = person(0);
    struct reply reply =
        ask_ok(&house, &evd_command_create_project, (struct evd_ids){0}, house.admin, command_id(1), body);
    house.project = imports_id(&reply, "id");
    reply_done(&reply);
}

static void expect_one_setup(void) {
    ck_assert_uint_eq(behind_count(&house, EVD_INDEX_stages, NULL, 0), 2);
    ck_assert_uint_eq(behind_count(&house, EVD_INDEX_forms, NULL, 0), 1);
    imports_expect_sound(&(struct imports){.house = &house});
}

START_TEST(a_creation_commits_once_whatever_becomes_of_its_first_commit) {
    for (enum scripted_fate fate = SCRIPTED_LANDED; fate <= SCRIPTED_LANDS_WHEN_ASKED; fate++) {
        house_open_scripted(&house, 0);
        scripted_unknown(house.script, fate, 1);
        for (int sent = 0; sent < 2; sent++)
            create("{\"name\":\"P\",\"setup\":" SETUP "}");
        ck_assert_uint_eq(scripted_counts(house.script).landed, 1);
        expect_one_setup();
        house_close(&house);
    }
}
END_TEST

static enum evd_outcome_code set_up(unsigned id) {
    struct reply reply = ask(&house, &evd_command_set_up_project, (struct evd_ids){.project = house.project},
                             house.admin, command_id(id), SETUP);
    enum evd_outcome_code code = reply.code;
    reply_done(&reply);
    return code;
}

static void overtake(void *self, const struct evd_write *writes, size_t count) {
    (void)self;
    (void)writes;
    (void)count;
    ck_assert_int_eq(set_up(3), EVD_OK);
}

START_TEST(of_two_concurrent_setups_one_is_refused) {
    house_open_scripted(&house, 0);
    create("{\"name\":\"P\"}");
    scripted_before_commit(house.script, overtake, NULL);
    ck_assert_int_eq(set_up(2), EVD_REFUSED);
    scripted_before_commit(house.script, NULL, NULL);
    expect_one_setup();
    house_close(&house);
}
END_TEST

EVD_TEST_MAIN("commands: setup", a_creation_commits_once_whatever_becomes_of_its_first_commit,
              of_two_concurrent_setups_one_is_refused)
