/*
 * Budgets: the exact store calls of every command. That they do not grow is in test_growth.c.
 *
 * A list here changes only on purpose: each line is a round trip on a store that is not in this process.
 */
#include "../support/bulk_commands.h"
#include "../support/calls.h"
#include "../support/dumping.h"
#include "../support/extraction.h"
#include "../support/merging.h"
#include "../support/publishing.h"
#include "../support/reconciling.h"
#include "../support/review.h"
#include "../support/screening.h"
#include "../support/typist.h"

#include "evidenced/records/keys.h"

static struct house house;
static struct reply save_answers(unsigned who, unsigned id, const char *base, unsigned last, const char *value) {
    char *body = save_body(&house, base, 1, last, value);
    struct reply reply = ask_ok(&house, &evd_command_save, session_ids(&house), person(who), command_id(id), body);
    free(body);
    return reply;
}

/* Every command. */

static const struct evd_command *pinned[512];
static size_t pinned_count;

static void mark_pinned(const struct evd_command *command) {
    ck_assert_uint_lt(pinned_count, sizeof pinned / sizeof *pinned);
    pinned[pinned_count++] = command;
}

#define ONE_STAGE  "scan stage 1\nget settingsVersion 1\nget stagePool 1\n"
#define TWO_STAGES "scan stage 2\nget settingsVersion 2\nget stagePool 2\n"

/* Compares the store calls since calls_watch. */
static void compare(const struct evd_command *command, const char *expected) {
    const char *calls = calls_watched(&house);
    ck_assert_msg(strcmp(calls, expected) == 0, "%s:\n%s\ninstead of\n%s", command->name, calls, expected);
    mark_pinned(command);
}

/* Asks, and compares the store calls; the reply is the caller's. */
static struct reply pin(const struct evd_command *command, struct evd_ids ids, evd_uuid caller, const char *body,
                        const char *expected) {
    static unsigned id = 50000; /* above the keys that the tests choose */
    calls_watch(&house);
    struct reply reply = ask_ok(&house, command, ids, caller, command_id(id++), body);
    compare(command, expected);
    return reply;
}

static evd_uuid id_in(struct reply reply, const char *member) {
    evd_uuid id;
    ck_assert(evd_uuid_parse(evd_text_from(text_of(&reply, member)), &id));
    reply_done(&reply);
    return id;
}

static void pin_view(const struct evd_command *command, struct evd_ids ids, evd_uuid caller, const char *expected) {
    struct reply reply = pin(command, ids, caller, NULL, expected);
    reply_done(&reply);
}

static void pin_purge(const struct evd_command *command) {
    struct asked *asked = asked_new(&house, command, (struct evd_ids){0}, house.admin, evd_uuid_nil(), NULL);
    asked_call(asked)->is_operator = true;
    calls_watch(&house);
    asked_go(asked);
    struct reply reply = asked_end(asked);
    reply_done(&reply);
    compare(command, "scan projectDeletion 1\n");
}

static void pin_projects(void) {
    static const struct evd_ids none;
    char body[200], member[EVD_UUID_TEXT_BYTES + 1];
    house.project = id_in(pin(&evd_command_create_project, none, house.admin, "{\"name\":\"P\"}",
                              "get commandLedger 1\n"
                              "get projectDeletion 1\n"
                              "insert project 1\n"
                              "insert membership 1\n"
                              "insert commandLedger 1\n"
                              "insert knownProject 1\n"
                              "insert ownProject 1\n"),
                          "id");
    struct evd_ids ids = {.project = house.project};
    evd_uuid_format(person(1), member);
    (void)snprintf(body, sizeof body, "{\"investigatorId\":\"%s\",\"roles\":[\"reviewer\"]}", member);
    static const char *const again[] = {"get project 1\n"
                                        "get membership 2\n"
                                        "get commandLedger 1\n"
                                        "get ownProject 1\n"
                                        "scan membership 1\n"
                                        "insert membership 1\n"
                                        "insert commandLedger 1\n"
                                        "insert ownProject 1\n"
                                        "replace project 1\n",
                                        "get project 1\n"
                                        "get membership 2\n"
                                        "get commandLedger 1\n"
                                        "get ownProject 1\n"
                                        "scan membership 2\n"
                                        "insert commandLedger 1\n"
                                        "replace project 1\n"
                                        "replace membership 1\n"
                                        "replace ownProject 1\n"};
    for (size_t i = 0; i < 2; i++) {
        struct reply reply = pin(&evd_command_set_member, ids, house.admin, body, again[i]);
        reply_done(&reply);
    }
    pin_view(&evd_command_list_projects, none, person(1), "scan ownProject 1\nget project 1\n");
    pin_view(&evd_command_list_form_templates, none, person(1), "");
    mark_pinned(&evd_command_preview_project_import); /* these two: test_project_import.c */
    mark_pinned(&evd_command_import_project);
    pin_view(&evd_command_get_project, ids, person(1), "get project 1\nget membership 1\n");
    pin_view(&evd_command_list_members, ids, house.admin,
             "get membership 1\nscan membership 2\nget person 2\nget account 1\n");
}

static void pin_decision(const struct evd_command *command, const char *expected) {
    struct evd_ids invitation = dumping_request_link(&house, person(1), person(78));
    calls_watch(&house);
    ck_assert_int_eq(dumping_as_operator(&house, command, invitation, NULL), EVD_OK);
    compare(command, expected);
}

static void pin_links(void) {
    house_close(&house);
    house_open(&house, 0);
    house_furnish(&house, 1, 1);
    calls_watch(&house);
    dumping_link(&house, person(1), evd_uuid_nil());
    compare(
        &evd_command_unlink_member,
        "get project 1\nget membership 1\nget commandLedger 1\nget ownProject 1\nscan membership 10\nget person 1\nget "
        "pendingLink 1\ninsert commandLedger 1\nreplace project 1\nreplace membership 1\ndelete ownProject 1\n");
    calls_watch(&house);
    dumping_link(&house, person(1), person(1));
    compare(&evd_command_link_member,
            "get project 1\nget membership 1\nget commandLedger 1\nget ownProject 1\nget ownProject 1\nscan membership "
            "10\nget person 1\nget pendingLink 1\ninsert commandLedger 1\ninsert ownProject 1\ninsert person "
            "1\nreplace project 1\nreplace membership 1\n");
    dumping_link(&house, person(1), evd_uuid_nil());
    calls_watch(&house);
    ck_assert_int_eq(dumping_as_operator(&house, &evd_command_confirm_access, (struct evd_ids){0}, NULL), EVD_OK);
    compare(&evd_command_confirm_access, "get accessCheck 1\n");
    calls_watch(&house);
    ck_assert_int_eq(dumping_as_operator(&house, &evd_command_hold_upgrade, (struct evd_ids){0}, NULL), EVD_OK);
    compare(&evd_command_hold_upgrade, "get service 1\nscan instance 0\ninsert service 1\n");
    calls_watch(&house);
    ck_assert_int_eq(dumping_as_operator(&house, &evd_command_activate_upgrade, (struct evd_ids){0}, NULL), EVD_OK);
    compare(&evd_command_activate_upgrade, "get service 1\nscan instance 0\nreplace service 1\n");
    pin_decision(
        &evd_command_decline_link,
        "get commandLedger 1\nget invitation 1\nget person 1\nget signInKey 1\nscan discontinuity 0\nget "
        "membership 2\nget pendingLink 1\nget person 1\nget account 2\ninsert commandLedger 1\nreplace invitation 1\n");
    pin_view(&evd_command_list_own_link_requests, (struct evd_ids){0}, person(78),
             "scan pendingLink 1\nget project 1\nget invitation 1\nget ownProject 1\nget membership "
             "2\nget person 1\nscan discontinuity 0\nget person 1\nget person 1\n");
    pin_decision(
        &evd_command_confirm_link,
        "get commandLedger 1\nget invitation 1\nget person 1\nget signInKey 1\nscan discontinuity 0\nget "
        "membership 2\nget pendingLink 1\nget person 1\nget account 2\nget project 1\nget ownProject 1\nget ownProject "
        "1\nscan membership 10\ninsert commandLedger 1\ninsert ownProject 1\ninsert person "
        "1\nreplace project 1\nreplace membership 1\nreplace invitation 1\ndelete pendingLink 1\n");
}

static void pin_forms_and_stages(void) {
    char body[200], form[EVD_UUID_TEXT_BYTES + 1];
    struct evd_ids ids = {.project = house.project};
    house.form = ids.form = id_in(pin(&evd_command_create_form, ids, house.admin,
                                      "{\"name\":\"F\",\"capacity\":{\"target\":2},\"questions\":[{\"id\":\"q1\","
                                      "\"label\":\"Q\",\"kind\":\"text\"}]}",
                                      "get membership 1\n"
                                      "get commandLedger 1\n"
                                      "insert commandLedger 1\n"
                                      "insert form 1\n"
                                      "insert formDraft 1\n"),
                                  "id");
    evd_uuid_format(house.form, form);
    (void)snprintf(body, sizeof body, "{\"name\":\"S\",\"formId\":\"%s\"}", form);
    house.stage = ids.stage = id_in(pin(&evd_command_create_stage, ids, house.admin, body,
                                        "get membership 1\n"
                                        "get commandLedger 1\n"
                                        "scan stage 0\n"
                                        "get form 1\n"
                                        "get definitionGuard 1\n"
                                        "scan stage 0\n"
                                        "insert commandLedger 1\n"
                                        "insert stage 1\n"
                                        "insert settingsVersion 1\n"
                                        "insert definitionGuard 1\n"
                                        "replace form 1\n"),
                                    "id");
    house.form_version = ids.version = id_in(pin(&evd_command_publish_form, ids, house.admin, "{\"baseVersion\":2}",
                                                 "get membership 1\n"
                                                 "get commandLedger 1\n"
                                                 "get form 1\n"
                                                 "get stage 1\n"
                                                 "get profile 1\n"
                                                 "get definitionGuard 1\n"
                                                 "get formDraft 1\n"
                                                 "scan form 1\n"
                                                 "insert commandLedger 1\n"
                                                 "insert formVersion 1\n"
                                                 "replace form 1\n"
                                                 "replace definitionGuard 1\n"),
                                             "formVersionId");
    pin_view(&evd_command_get_form, ids, person(1), "get membership 1\nget form 1\nget formDraft 1\n");
    pin_view(&evd_command_list_forms, ids, person(1), "get membership 1\nscan form 1\n");
    pin_view(&evd_command_get_overview, ids, house.admin,
             "get project 1\nget membership 1\nget analysisHead 1\nscan stage 1\nget settingsVersion 1\nget stagePool "
             "1\nget form 1\n"
             "get stageTotals 1\nscan pendingProgress 0\nscan membership 2\nscan changeRequest 0\nscan study 0\n"
             "scan operation 0\nscan operation 0\nget missingFiles 1\nscan operation 0\nscan operation 0\nscan "
             "duplicatePair 0\n");
    pin_view(&evd_command_get_form_version, ids, person(1), "get membership 1\nget formVersion 1\n");
    pin_view(&evd_command_get_form_version, ids, person(1), "get membership 1\n"); /* from the cache */
    pin_view(&evd_command_get_stage, ids, person(1),
             "get membership 1\nget stage 1\nscan stage 1\nget settingsVersion 1\nget stagePool 1\nget form 1\n");
    pin_view(&evd_command_list_stages, ids, person(1),
             "get membership 1\nscan stage 1\nscan stage 1\nget settingsVersion 1\nget stagePool 1\nget form 1\n");
    ids = (struct evd_ids){0};
    ids.project = id_in(
        ask_ok(&house, &evd_command_create_project, ids, person(50), command_id(30000), "{\"name\":\"E\"}"), "id");
    (void)id_in(
        pin(&evd_command_set_up_project, ids, person(50), "{\"stages\":[{\"name\":\"S\"}]}",
            "get project 1\nget membership 1\nget commandLedger 1\nget definitionGuard 1\nscan form 0\nscan stage 0\n"
            "insert commandLedger 1\ninsert stage 1\ninsert settingsVersion 1\ninsert definitionGuard 1\n"),
        "id");
}

static void pin_studies(void) {
    struct evd_ids ids = {.project = house.project};
    struct reply added = pin(&evd_command_add_studies, ids, house.admin,
                             "{\"studies\":[{\"title\":\"A\",\"doi\":\"10.1/a\",\"pmid\":\"1\"},{\"title\":\"B\"}]}",
                             "get membership 1\n"
                             "get commandLedger 1\n"
                             "get studyIdentity 2\n"
                             "get studyFingerprint 1\n"
                             "get secondaryIdentity 2\n" ONE_STAGE "get form 1\n"
                             "insert commandLedger 1\n"
                             "insert study 2\n"
                             "insert studyIdentity 2\n"
                             "insert citation 2\n"
                             "insert studyFingerprint 1\n"
                             "insert pendingProgress 1\n");
    for (size_t i = 0; i < 2; i++) {
        json_t *row = json_array_get(json_object_get(added.body, "rows"), i);
        ck_assert(evd_uuid_parse(evd_text_from(json_string_value(json_object_get(row, "studyId"))),
                                 i == 0 ? &house.study : &house.other_study));
    }
    ids.study = house.study;
    pin_view(&evd_command_get_study, ids, person(1), "get membership 1\nget study 1\nget updateHistory 1\n");
    pin_view(&evd_command_list_studies, ids, person(1), "get membership 1\nget updateHistory 1\nscan study 2\n");
    reply_done(&added);
}

static void pin_discussion(void) {
    const struct evd_ids ids = {.project = house.project, .study = house.study};
    char id[EVD_UUID_TEXT_BYTES + 1], request[128];
    evd_uuid_format(house.stage, id);
    (void)snprintf(request, sizeof request, "{\"stageId\":\"%s\",\"text\":\"T\"}", id);
    const struct reply written =
        pin(&evd_command_write_message, ids, person(1), request,
            "get membership 1\nget commandLedger 1\nget study 1\nscan studyMessage 0\n" ONE_STAGE "get form 1\n"
            "insert commandLedger 1\ninsert studyMessage 1\ninsert intent 1\n");
    evd_uuid_format(id_in(written, "messageId"), id);
    pin_view(
        &evd_command_get_discussion, ids, person(1),
        "get membership 1\nget study 1\nscan studyMessage 1\nscan goldQuery 0\nscan changeRequest 0\nget person 1\n");
    (void)snprintf(request, sizeof request, "{\"messageId\":\"%s\"}", id);
    struct reply removed = pin(&evd_command_remove_message, ids, person(1), request,
                               "get membership 1\nget commandLedger 1\nget study 1\nscan studyMessage 1\n"
                               "insert commandLedger 1\ninsert noticeResolution 1\nreplace studyMessage 1\n");
    reply_done(&removed);
}

static void pin_tags(void) {
    struct evd_ids ids = {.project = house.project, .study = house.study};
    struct reply reply = pin(&evd_command_add_tag, ids, person(1), "{\"name\":\"T\"}",
                             "get membership 1\nget commandLedger 1\nget study 1\nget studyTags 1\nget tagNames 1\n"
                             "insert commandLedger 1\ninsert studyTags 1\ninsert tagNames 1\n");
    reply_done(&reply);
    pin_view(&evd_command_get_study_tags, ids, person(1),
             "get membership 1\nget study 1\nget studyTags 1\n" ONE_STAGE "get form 1\n");
    pin_view(&evd_command_get_project_tags, ids, person(1), "get membership 1\nscan tagNames 1\n");
    reply = pin(&evd_command_remove_tag, ids, person(1), "{\"name\":\"T\"}",
                "get membership 1\nget commandLedger 1\nget study 1\nget studyTags 1\nget tagNames 1\n"
                "insert commandLedger 1\nreplace studyTags 1\nreplace tagNames 1\n");
    reply_done(&reply);
    char study[EVD_UUID_TEXT_BYTES + 1], request[128];
    evd_uuid_format(house.study, study);
    (void)snprintf(request, sizeof request, "{\"name\":\"T\",\"studyIds\":[\"%s\",\"%s\"]}", study, study);
    reply = pin(&evd_command_tag_studies, (struct evd_ids){.project = house.project}, person(1), request,
                "get membership 1\nget commandLedger 1\nget study 1\nget studyTags 1\nget tagNames 1\n"
                "insert commandLedger 1\nreplace studyTags 1\nreplace tagNames 1\n");
    reply_done(&reply);
}

static struct reply pin_on_session(const struct evd_command *command, char *body, const char *expected) {
    struct reply reply = pin(command, session_ids(&house), person(1), body, expected);
    free(body);
    return reply;
}

/* One's own by the study and the form, and the same by the session's id. */
static void pin_views_of_session(struct evd_ids ids, const char *version) {
    static const char *const whole = "get membership 1\n"
                                     "get formSession 1\n"
                                     "get sessionDraft 1\n"
                                     "get form 1\n"
                                     "get formSessionVersion 1\n"
                                     "get pinMap 1\n"
                                     "get revisionPack 1\n"
                                     "get headPage 2\n"
                                     "scan exposure 0\n";
    static const char *const versions = "get membership 1\n"
                                        "get formSession 1\n"
                                        "scan formSessionVersion 3\n"
                                        "scan exposure 0\n";
    static const char *const one = "get membership 1\n"
                                   "get formSessionVersion 1\n"
                                   "get pinMap 1\n"
                                   "get revisionPack 1\n";
    ck_assert(evd_uuid_parse(evd_text_from(version), &ids.version));
    struct evd_ids by_id = {.project = ids.project, .version = ids.version};
    by_id.session = evd_form_session_id(ids.project, ids.study, ids.form, person(1));
    pin_view(&evd_command_get_session, ids, person(1), whole);
    pin_view(&evd_command_get_session_by_id, by_id, person(1), whole);
    pin_view(&evd_command_list_session_versions, ids, person(1), versions);
    pin_view(&evd_command_list_session_versions_by_id, by_id, person(1), versions);
    pin_view(&evd_command_get_session_version, ids, person(1), one);
    pin_view(&evd_command_get_session_version_by_id, by_id, person(1), one);
    pin_view(&evd_command_get_session_changes, ids, person(1), one);
    pin_view(&evd_command_get_session_changes_by_id, by_id, person(1), one);
    calls_watch(&house); /* for a successor, it also reads the form's history and one set of answers */
    struct reply no_successor = ask(&house, &evd_command_get_prerequisites, ids, person(1), command_id(0), NULL);
    compare(&evd_command_get_prerequisites, "get membership 1\nget form 1\nget study 1\nget formSession 1\n");
    reply_done(&no_successor);
    pin_view(&evd_command_get_study_history, ids, person(1),
             "get membership 1\nget study 1\nscan formSessionVersion 3\nscan draftEvent 0\n");
}

static void pin_sessions(void) {
    struct reply saved = pin_on_session(&evd_command_save, save_body(&house, NULL, 1, 1, "a"),
                                        "get membership 1\n"
                                        "get commandLedger 1\n"
                                        "get form 1\n"
                                        "get stage 1\n"
                                        "get study 1\n"
                                        "get formSession 1\n"
                                        "get sessionDraft 1\n"
                                        "get headPage 2\n"
                                        "scan formSessionVersion 0\n"
                                        "scan formSession 0\n" ONE_STAGE "insert commandLedger 1\n"
                                        "insert formSession 1\n"
                                        "insert formSessionVersion 1\n"
                                        "insert pinMap 1\n"
                                        "insert sessionDraft 1\n"
                                        "insert revisionPack 1\n"
                                        "insert headPage 1\n"
                                        "insert pendingProgress 1\n"
                                        "replace study 1\n");
    struct reply validated =
        pin(&evd_command_validate_answers, (struct evd_ids){.project = house.project, .form = house.form}, person(1),
            "{\"formVersion\":1,\"answers\":[{\"question\":\"q1\",\"value\":\"a\",\"baseRevision\":null}]}",
            "get membership 1\n");
    reply_done(&validated);
    struct reply completed =
        pin_on_session(&evd_command_complete, save_body(&house, text_of(&saved, "versionId"), 1, 0, ""),
                       "get membership 1\n"
                       "get commandLedger 1\n"
                       "get form 1\n"
                       "get stage 1\n"
                       "get study 1\n"
                       "get formSession 1\n"
                       "get formSessionVersion 1\n"
                       "get pinMap 1\n"
                       "get sessionDraft 1\n"
                       "get revisionPack 1\n" /* the answers it judges */
                       "scan formSession 1\n" ONE_STAGE "get taskEntry 1\n"
                       "insert commandLedger 1\n"
                       "insert formSessionVersion 1\n"
                       "insert pinMap 1\n"
                       "insert pendingProgress 1\n"
                       "replace study 1\n"
                       "replace formSession 1\n"
                       "replace sessionDraft 1\n");
    char *withdraw = extraction_body(extraction_of_house(&house), text_of(&completed, "versionId"), "");
    struct reply withdrawn = pin_on_session(&evd_command_withdraw, withdraw,
                                            "get membership 1\n"
                                            "get commandLedger 1\n"
                                            "get form 1\n"
                                            "get stage 1\n"
                                            "get study 1\n"
                                            "get formSession 1\n"
                                            "get formSessionVersion 1\n"
                                            "get pinMap 1\n"
                                            "get sessionDraft 1\n"
                                            "scan formSession 1\n" ONE_STAGE "get taskEntry 1\n"
                                            "scan studyMessage 1\n"
                                            "insert commandLedger 1\n"
                                            "insert formSessionVersion 1\n"
                                            "insert pinMap 1\n"
                                            "insert pendingProgress 1\n"
                                            "replace study 1\n"
                                            "replace formSession 1\n"
                                            "replace sessionDraft 1\n");
    pin_views_of_session(session_ids(&house), text_of(&saved, "versionId"));
    reply_done(&withdrawn);
    reply_done(&completed);
    reply_done(&saved);
}

/* A second form that shares q1; the first changes it. */
static struct extraction share_answer(char **ret_base, char **ret_revision) {
    struct extraction f = extraction_of_house(&house),
                      g = extraction_add(&house, 1, "[{'id':'q1','label':'Q','kind':'text'}]");
    struct reply in_f = extraction_read(&house, f, 1);
    struct reply in_g = extraction_save(&house, g, 1, 700, NULL, "q1", "a", NULL);
    struct reply changed = extraction_save(&house, f, 1, 701, text_of(&in_f, "versionId"), "q1", "b",
                                           member_of(extraction_answer(&in_f, "q1"), "revision"));
    *ret_base = strdup(text_of(&in_g, "versionId"));
    *ret_revision = strdup(member_of(extraction_answer(&changed, "q1"), "revision"));
    reply_done(&changed);
    reply_done(&in_g);
    reply_done(&in_f);
    return g;
}

static struct reply pin_in(struct extraction where, const struct evd_command *command, const char *base, char *members,
                           const char *expected) {
    char *body = extraction_body(where, base, members);
    struct reply reply = pin(command, extraction_ids(&house, where), person(1), body, expected);
    free(body);
    free(members);
    return reply;
}

#define ADMISSION    "get membership 1\nget commandLedger 1\nget form 1\n"
#define SESSION_READ "get stage 1\nget study 1\nget formSession 1\nget formSessionVersion 1\nget pinMap 1\n"
#define VERSION_WRITTEN(effects)                                                                                       \
    "insert commandLedger 1\ninsert formSessionVersion 1\ninsert pinMap 1\n" effects                                   \
    "replace study 1\nreplace formSession 1\nreplace sessionDraft 1\n"

static void pin_fix_and_upgrade(void) {
    char *base, *revision;
    struct extraction g = share_answer(&base, &revision);
    pin_view(&evd_command_get_session, extraction_ids(&house, g), person(1),
             "get membership 1\nget formSession 1\nget sessionDraft 1\nget form 1\n"
             "get formSessionVersion 1\nget pinMap 1\n"
             "get revisionPack 1\nget headPage 2\n"
             "get revisionPack 1\n" /* what it is now */
             "scan exposure 0\n");
    struct reply fixed =
        pin_in(g, &evd_command_fix, base, json_of("'answers':[{'question':'q1','revision':'%s'}]", revision),
               ADMISSION SESSION_READ
               "get sessionDraft 1\n"
               "get headPage 2\n"
               "scan formSession 1\n" TWO_STAGES
               "get form 1\nget taskEntry 2\nget revisionPack 1\n" VERSION_WRITTEN("insert pendingProgress 1\n"));
    extraction_publish_again(&house, g.form);
    struct reply upgraded =
        pin_in(g, &evd_command_upgrade, text_of(&fixed, "versionId"), json_of("'formVersion':2"),
               ADMISSION "get formVersion 1\n" SESSION_READ "get sessionDraft 1\n"
                         "scan formSession 1\n" TWO_STAGES "get form 1\nget taskEntry 2\n" VERSION_WRITTEN(""));
    reply_done(&upgraded);
    reply_done(&fixed);
    free(base);
    free(revision);
}

/* Another reviewer's answer, shown to the first; then that reviewer leaves. */
static void pin_exposures(void) {
    char member[EVD_UUID_TEXT_BYTES + 1];
    struct extraction f = extraction_of_house(&house);
    evd_uuid_format(person(2), member);
    char *join = json_of("{'investigatorId':'%s','roles':['reviewer']}", member);
    struct reply joined = ask_ok(&house, &evd_command_set_member, (struct evd_ids){.project = house.project},
                                 house.admin, command_id(710), join);
    struct reply theirs = extraction_save(&house, f, 2, 711, NULL, "q1", "theirs", NULL);
    struct reply own = extraction_read(&house, f, 1);
    char *late = json_of("{'version':'%s','revisions':['%s']}", text_of(&own, "versionId"),
                         member_of(extraction_answer(&theirs, "q1"), "revision"));
    struct reply told = pin(&evd_command_record_exposures, session_ids(&house), person(1), late,
                            "get membership 1\n"
                            "get commandLedger 1\n"
                            "get study 1\n"
                            "get formSessionVersion 1\n"
                            "get annotationRevision 1\n"
                            "scan formSessionVersion 8\nget revisionPack 1\n" /* the search */
                            "get formSession 1\nget revisionPack 1\n"
                            "insert commandLedger 1\n"
                            "insert exposure 1\n");
    reply_done(&told);
    free(late);
    struct evd_ids place = session_ids(&house);
    place.investigator = person(2);
    char *base = json_of("{'baseVersion':'%s'}", text_of(&theirs, "versionId"));
    struct reply freed = pin(&evd_command_release_place, place, house.admin, base,
                             "get membership 1\nget commandLedger 1\nget form 1\nget study 1\nget formSession 1\n"
                             "get formSessionVersion 1\nget pinMap 1\nget sessionDraft 1\n"
                             "get stage 1\n" /* named by the session only */
                             "scan formSession 2\n" TWO_STAGES "get form 1\nget taskEntry 2\n" VERSION_WRITTEN(
                                 "insert inboxItem 1\ninsert pendingProgress 1\ninsert intent 1\n"));
    reply_done(&freed);
    free(base);
    reply_done(&own);
    reply_done(&theirs);
    reply_done(&joined);
    free(join);
}

static struct reply autosave(struct typist *typist, bool whole, const char *value) {
    char *content = typed("q1", value);
    struct reply reply = whole ? typist_put(typist, content) : typist_patch(typist, content);
    free(content);
    return reply;
}

static void pin_autosave(struct typist *typist, bool whole, const char *value, enum evd_outcome_code code,
                         const char *expected) {
    calls_watch(&house);
    struct reply reply = autosave(typist, whole, value);
    ck_assert_int_eq(reply.code, code);
    reply_done(&reply);
    compare(whole ? &evd_command_put_draft : &evd_command_patch_draft, expected);
}

/* A copy of what another tab typed. */
static evd_uuid pin_copy(struct typist *other, const char *value, const char *expected) {
    calls_watch(&house);
    struct reply reply = autosave(other, true, value);
    ck_assert_int_eq(reply.code, EVD_DRAFT_LEASE_HELD);
    compare(&evd_command_put_draft, expected);
    return id_in(reply, "copyId");
}

#define READS_OF_A_NOTED_ONE                                                                                           \
    "get membership 1\nget commandLedger 1\nget study 1\nget form 1\nget formSession 1\nget sessionDraft 1\n"

static void pin_draft_copies(struct typist *typist, struct typist *other) {
    static const char keeping[] = "get membership 1\nget sessionDraft 1\nget formSession 1\nget draftCopy 1\n"
                                  "scan draftCopy 0\ninsert draftCopy 1\n";
    typist->ids.copy = pin_copy(other, "x", keeping);
    pin_view(&evd_command_list_draft_copies, typist->ids, person(1),
             "get membership 1\nget study 1\nscan draftCopy 1\n");
    pin_view(&evd_command_get_draft_copy, typist->ids, person(1), "get membership 1\nget study 1\nget draftCopy 1\n");
    calls_watch(&house);
    struct reply adopted = typist_ask(typist, &evd_command_adopt_draft_copy, 600);
    ck_assert_int_eq(adopted.code, EVD_OK);
    reply_done(&adopted);
    compare(&evd_command_adopt_draft_copy, READS_OF_A_NOTED_ONE "get draftCopy 1\nget draftCopy 1\n"
                                                                "insert commandLedger 1\n"
                                                                "insert draftCopy 1\n"
                                                                "insert draftEvent 1\n"
                                                                "replace sessionDraft 1\n"
                                                                "replace draftCopy 1\n");
    typist->ids.copy = pin_copy(other, "y",
                                "get membership 1\nget sessionDraft 1\nget formSession 1\nget draftCopy 1\n"
                                "scan draftCopy 1\ninsert draftCopy 1\n");
    struct reply discarded = pin(&evd_command_discard_draft_copy, typist->ids, person(1), NULL,
                                 READS_OF_A_NOTED_ONE "get draftCopy 1\n"
                                                      "insert commandLedger 1\n"
                                                      "insert draftEvent 1\n"
                                                      "replace draftCopy 1\n");
    reply_done(&discarded);
}

static void pin_leases(struct typist *typist) {
    typist->ids.copy = evd_uuid_nil();
    struct evd_ids ids = {.project = house.project};
    struct reply draft =
        pin(&evd_command_get_draft, typist->ids, person(1), NULL, "get membership 1\nget sessionDraft 1\n");
    ids.session = id_in(draft, "sessionId");
    calls_watch(&house);
    struct reply renewed = typist_ask(typist, &evd_command_renew_draft_lease, 601);
    compare(&evd_command_renew_draft_lease,
            "get membership 1\nget sessionDraft 1\n"); /* it has most of its time left */
    reply_done(&renewed);
    char body[200], holder[EVD_UUID_TEXT_BYTES + 1];
    evd_uuid_format(typist->holder, holder);
    (void)snprintf(body, sizeof body, "{\"holder\":\"%s\",\"leaseGeneration\":%lld}", holder, typist->lease_generation);
    static const char noted[] = "get membership 1\nget commandLedger 1\nget formSession 1\nget sessionDraft 1\n"
                                "get form 1\nget study 1\n"
                                "insert commandLedger 1\ninsert draftEvent 1\nreplace sessionDraft 1\n";
    struct reply taken = pin(&evd_command_take_over_draft, typist->ids, person(1), body, noted);
    reply_done(&taken);
    pin_view(&evd_command_get_draft_lease, ids, house.admin,
             "get membership 1\nget formSession 1\nget sessionDraft 1\nget study 1\n");
    pin_view(
        &evd_command_release_draft, ids, house.admin,
        "get membership 1\nget commandLedger 1\nget formSession 1\nget sessionDraft 1\nget form 1\nget study 1\n"
        "insert commandLedger 1\ninsert draftEvent 1\ninsert inboxItem 1\ninsert intent 1\nreplace sessionDraft 1\n");
    calls_watch(&house);
    struct reply discarded = typist_ask(typist, &evd_command_discard_draft, 602);
    ck_assert_int_eq(discarded.code, EVD_OK);
    compare(&evd_command_discard_draft,
            READS_OF_A_NOTED_ONE "insert commandLedger 1\ninsert draftEvent 1\nreplace sessionDraft 1\n");
    reply_done(&discarded);
}

static void pin_drafts(void) {
    struct typist typist = typist_new(&house, 1, 1), other = typist_new(&house, 1, 2);
    typist.ids.study = other.ids.study = house.other_study;
    pin_autosave(&typist, true, "a", EVD_OK,
                 "get membership 1\nget sessionDraft 1\n"
                 "get study 1\nget form 1\nget stage 1\nget formSession 1\nscan formSession 0\n"
                 "insert formSession 1\ninsert sessionDraft 1\n");
    static const char one_swap[] = "get membership 1\nget sessionDraft 1\nreplace sessionDraft 1\n";
    pin_autosave(&typist, true, "b", EVD_OK, one_swap);
    pin_autosave(&typist, false, "c", EVD_OK, one_swap);
    pin_draft_copies(&typist, &other);
    pin_leases(&typist);
}

static void pin_protocol(void) {
    const struct evd_ids ids = {.project = house.project};
    char version[EVD_UUID_TEXT_BYTES + 1];
    (void)id_in(pin(&evd_command_set_protocol, ids, house.admin, "{\"baseVersion\":0,\"statements\":{}}",
                    "get membership 1\nget commandLedger 1\nget protocolHead 1\n"
                    "insert commandLedger 1\ninsert protocolEntry 1\ninsert protocolHead 1\n"),
                "id");
    (void)id_in(pin(&evd_command_describe_search, ids, house.admin, "{\"baseVersion\":0,\"source\":\"Embase\"}",
                    "get membership 1\nget commandLedger 1\nget protocolEntry 1\nget protocolHead 1\n"
                    "insert commandLedger 1\ninsert protocolEntry 1\nreplace protocolHead 1\n"),
                "id");
    evd_uuid_format(evd_form_version_id(house.project, house.form, 1), version);
    char *body = json_of("{'amendmentId':'%s','baseVersion':0,'reason':'Why'}", version);
    (void)id_in(pin(&evd_command_explain_amendment, ids, house.admin, body,
                    "get membership 1\nget commandLedger 1\nget formVersion 1\nget profileVersion 1\n"
                    "get analysisPlan 1\nget protocolEntry 1\nget protocolHead 1\n"
                    "insert commandLedger 1\ninsert protocolEntry 1\nreplace protocolHead 1\n"),
                "id");
    free(body);
    (void)id_in(pin(&evd_command_mark_protocol, ids, house.admin, "{\"baseVersion\":0}",
                    "get project 1\nget membership 1\nget commandLedger 1\nget protocolHead 1\n"
                    "insert commandLedger 1\ninsert protocolEntry 1\nreplace protocolHead 1\n"),
                "id");
    const char *const of_mark = "get membership 1\nget commandLedger 1\nget protocolEntry 1\nget protocolHead 1\n"
                                "insert commandLedger 1\ninsert protocolEntry 1\nreplace protocolHead 1\n";
    (void)id_in(
        pin(&evd_command_confirm_amendments, ids, house.admin, "{\"baseVersion\":1,\"historyStamp\":\"1\"}", of_mark),
        "id");
    (void)id_in(pin(&evd_command_withdraw_protocol_mark, ids, house.admin, "{\"baseVersion\":2}", of_mark), "id");
    pin_view(&evd_command_get_protocol_history, ids, house.admin,
             "get membership 1\nget protocolHead 1\nget protocolEntry 4\nget project 1\n"
             "get analysisHead 1\nget updateHistory 1\nscan flowReport 0\nscan profile 0\n"
             "scan form 2\nget protocolEntry 1\nget formVersion 1\nget formVersion 2\n"
             "get protocolEntry 2\n");
    pin_view(&evd_command_get_protocol, ids, person(1), "get membership 1\nget protocolHead 1\nget protocolEntry 1\n");
}

static void pin_missing_files(void) {
    const struct evd_ids ids = {.project = house.project};
    (void)id_in(pin(&evd_command_report_missing_files, ids, house.admin, "{\"names\":[\"a.ris\"]}",
                    "get membership 1\nget commandLedger 1\nget missingFiles 1\n"
                    "insert commandLedger 1\ninsert missingFiles 1\n"),
                "id");
    (void)id_in(pin(&evd_command_dismiss_missing_files, ids, house.admin, "{\"names\":[\"a.ris\"]}",
                    "get membership 1\nget commandLedger 1\nget missingFiles 1\n"
                    "insert commandLedger 1\nreplace missingFiles 1\n"),
                "id");
}

/* Saving reads the whole project, as the manuscript does. */
static void pin_versions(void) {
    struct evd_ids ids = {.project = house.project};
    char version[EVD_UUID_TEXT_BYTES + 1];
    ids.version =
        id_in(ask_ok(&house, &evd_command_save_version, ids, house.admin, command_id(22000), "{\"name\":\"V\"}"), "id");
    mark_pinned(&evd_command_save_version);
    evd_uuid_format(ids.version, version);
    char *body = json_of("{'versionId':'%s'}", version);
    (void)id_in(pin(&evd_command_start_update, ids, house.admin, body,
                    "get membership 1\nget commandLedger 1\nget updateHistory 1\nget flowReport 1\nscan stage 2\n"
                    "insert commandLedger 1\ninsert updateHistory 1\n"),
                "versionId");
    free(body);
    (void)id_in(pin(&evd_command_rename_version, ids, house.admin, "{\"name\":\"W\"}",
                    "get membership 1\nget commandLedger 1\nget flowReport 1\nscan flowReport 1\n"
                    "insert commandLedger 1\nreplace flowReport 1\n"),
                "id");
    pin_view(&evd_command_list_versions, ids, house.admin, "get membership 1\nscan flowReport 1\n");
    pin_view(&evd_command_get_version, ids, house.admin, "get membership 1\nget flowReport 1\n");
    pin_view(&evd_command_get_update, ids, house.admin, "get membership 1\nget updateHistory 1\nget flowReport 1\n");
    mark_pinned(&evd_command_list_searched_sources); /* the searches of GetProtocol */
    pin_view(&evd_command_stop_update, ids, house.admin,
             "get membership 1\nget commandLedger 1\nget updateHistory 1\ninsert commandLedger 1\nreplace "
             "updateHistory 1\n");
}

#define FEED_HEADS                                                                                                     \
    "get membership 1\nget knownProject 1\nget storeOrigin 1\nget jobCheckpoint 1\nscan discontinuity 0\nget project " \
    "1\n"                                                                                                              \
    "get analysisHead 1\nget protocolHead 1\nget gradeHead 1\nget synthesisHead 1\nget highlights 1\n"
#define FEED_SCANS                                                                                                     \
    "scan membership 3\nscan form 2\nscan profile 0\nscan stage 2\nscan deletedDefinition 0\nscan importSource "       \
    "0\nscan externalStep 0\nscan study 2\n"

/* The first piece of each: what is behind it is in test_export.c and test_verify.c. */
static void pin_exports(void) {
    size_t count;
    const struct evd_command *const *table = evd_command_table(&count);
    house_ask_to_see_all(&house, house.project, house.admin); /* for the change feed */
    evd_test_clock_advance(&house.clock, 600000);             /* an old cut needs no watermark */
    for (size_t i = 0; i < count; i++)
        if (strstr(table[i]->path, "/exports/study-list.") != NULL)
            pin_view(table[i], session_ids(&house), house.admin,
                     "get membership 1\nscan study 2\n" TWO_STAGES "get form 2\nget studyTags 2\n");
        else if (strstr(table[i]->path, "/exports/") != NULL || table[i]->refuse == evd_command_export_checks.refuse)
            pin_view(table[i], session_ids(&house), house.admin,
                     "get membership 1\nget analysisHead 1\nget protocolHead 1\nget gradeHead 1\nget synthesisHead "
                     "1\nget retractionCursor "
                     "1\nscan study 1\nscan "
                     "deletedDefinition 0\nscan modelRun 0\nscan form 2\n"
                     "scan profile 0\nscan stage 2\nscan studyMessage 1\n");
    pin_view(&evd_command_get_change_feed, session_ids(&house), house.admin,
             FEED_HEADS "get service 1\n" FEED_SCANS "get service 1\nswap service 1\n" FEED_HEADS
                        "get service 1\n" FEED_SCANS); /* before and after its seal */
    pin_view(
        &evd_command_verify_project, session_ids(&house), house.admin,
        "get membership 1\nget knownProject 1\nscan form 1\nget formVersion 1\nget stage 1\nget settingsVersion 1\n");
}

/* The bytes are stored first, so the pin is that of attaching them. Chunks are in test_files.c. */
static void pin_files(void) {
    house_close(&house);
    house_open(&house, 0);
    house_furnish(&house, 1, 2);
    struct evd_ids ids = {.project = house.project, .study = house.other_study};
    (void)id_in(ask_ok(&house, &evd_command_upload_file, ids, person(1), command_id(21000), "%PDF-"), "id");
    ids.study = house.study;
    ids.file = id_in(pin(&evd_command_upload_file, ids, person(1), "%PDF-",
                         "get membership 1\nget commandLedger 1\nget study 1\nget studyFile 1\nget fileContent 1\nget "
                         "fileChunk 1\nget fileUsage 1\nscan fileContent 1\n" TWO_STAGES
                         "get form 1\ninsert commandLedger 1\ninsert studyEvent 1\ninsert pendingProgress 1\ninsert "
                         "studyFile 1\nreplace study 1\nreplace fileContent 1\n"),
                     "id");
    pin_view(&evd_command_list_files, ids, person(1), "get membership 1\nget study 1\nscan studyFile 1\n");
    pin_view(&evd_command_get_file, ids, person(1),
             "get membership 1\nget studyFile 1\nget fileContent 1\nget fileChunk 1\n");
    pin_view(&evd_command_get_file_storage, ids, person(1), "get membership 1\nget fileUsage 1\nscan fileContent 1\n");
    static const char missing[] = "get membership 1\n" TWO_STAGES "get form 1\nscan study 2\n";
    pin_view(&evd_command_list_missing_full_texts, ids, person(1), missing);
    pin_view(&evd_command_export_missing_full_texts, ids, person(1), missing);
    struct reply matched =
        pin(&evd_command_match_files, ids, person(1), "{\"files\":[]}", "get membership 1\nscan study 2\n");
    reply_done(&matched);
    pin_view(&evd_command_count_file_quotes, ids, person(1),
             "get membership 1\nget studyFile 1\n" TWO_STAGES "get form 1\nget study 1\n");
    struct reply checked = pin(&evd_command_check_file, ids, person(2), "{\"check\":\"flagged\"}",
                               "get membership 1\nget commandLedger 1\nget studyFile 1\n"
                               "insert commandLedger 1\ninsert inboxItem 1\ninsert intent 1\nreplace studyFile 1\n");
    reply_done(&checked);
    pin_view(&evd_command_delete_file, ids, person(1),
             "get membership 1\nget commandLedger 1\nget studyFile 1\nget study 1\nget fileContent 1\n"
             "insert commandLedger 1\nreplace study 1\nreplace fileContent 1\n"
             "delete studyFile 1\n");
}

/* Pinned in test_import_budget.c. */
static const struct evd_command *const elsewhere[] = {
    &evd_command_create_import, &evd_command_undo_import,         &evd_command_list_operations,
    &evd_command_get_operation, &evd_command_list_operation_rows, &evd_command_list_citations,
    &evd_command_correct_study, &evd_command_preview_import_undo};

static bool is_pinned(const struct evd_command *command) {
    for (size_t i = 0; i < pinned_count; i++)
        if (pinned[i] == command) return true;
    if (strstr(command->path, "/lock") != NULL) return true;                                /* test_locks.c */
    if (command->uses_sign_in || strstr(command->path, "/v1/server/") != NULL) return true; /* test_sign_in.c */
    for (size_t i = 0; i < sizeof elsewhere / sizeof elsewhere[0]; i++)
        if (elsewhere[i] == command) return true;
    return false;
}

#define DELETION_READS                                                                                                 \
    "get membership 1\nget commandLedger 1\nget form 1\nget stage 1\nget formDraft 1\nget profile 1\nget stageTotals " \
    "1\nget ranking 1\nget rankingHead 1\nscan stage 3\nget settingsVersion 3\nget stagePool 3\nget form 1\n"
#define DELETION_BEGINS                                                                                                \
    "get project 1\nscan study 0\ninsert commandLedger 1\ninsert operation 1\ninsert openOperation 1\ninsert intent "  \
    "1\n"

static void pin_deletions(void) {
    char body[300], id[EVD_UUID_TEXT_BYTES + 1];
    house_furnish(&house, 1, 2);
    struct evd_ids ids = {.project = house.project}, session = session_ids(&house);
    struct evd_ids stage = ids, profile = ids, form = ids;
    stage.stage =
        id_in(ask_ok(&house, &evd_command_create_stage, ids, house.admin, command_id(20001), "{\"name\":\"S\"}"), "id");
    profile.profile = id_in(ask_ok(&house, &evd_command_create_profile, ids, house.admin, command_id(20002),
                                   "{\"name\":\"P\",\"definition\":{\"agreement\":{\"mode\":\"single\"}}}"),
                            "id");
    form.form = id_in(ask_ok(&house, &evd_command_create_form, ids, house.admin, command_id(20003),
                             "{\"name\":\"F\",\"capacity\":{\"target\":1},\"questions\":[{\"id\":\"q\",\"label\":\"Q\","
                             "\"kind\":\"text\"}]}"),
                      "id");
    pin_view(&evd_command_delete_stage, stage, house.admin,
             DELETION_READS
             "get ownership 1\nscan study 0\nscan poolEvent 0\nscan changeRequest 0\nscan modelRun 0\n" DELETION_BEGINS
             "replace stage 1\n");
    pin_view(&evd_command_delete_profile, profile, house.admin, DELETION_READS DELETION_BEGINS "replace profile 1\n");
    pin_view(&evd_command_delete_form, form, house.admin, DELETION_READS DELETION_BEGINS "replace form 1\n");
    operations_finish(&house);

    evd_uuid_format(house.stage, id);
    (void)snprintf(body, sizeof body,
                   "{\"stage\":\"%s\",\"formVersion\":1,\"baseVersion\":null,\"holder\":\"%s\",\"writeSeq\":1,"
                   "\"content\":{\"answers\":[{\"question\":\"q1\",\"value\":\"a\",\"baseRevision\":null}]}}",
                   id, id);
    struct asked *typed = asked_new(&house, &evd_command_put_draft, session, person(1), evd_uuid_nil(), body);
    asked_call(typed)->conditions.if_none_match = EVD_TEXT("*");
    asked_go(typed);
    (void)id_in(asked_end(typed), "sessionId");
    review_roles(&house, 1, "[]");
    session.investigator = person(1);
    pin_view(&evd_command_discard_abandoned_draft, session, house.admin,
             "get membership 2\nget commandLedger 1\nget form 1\nget study 1\nget formSession 1\nget sessionDraft 1\n"
             "insert commandLedger 1\ninsert draftEvent 1\nreplace sessionDraft 1\n");

    (void)id_in(ask_ok(&house, &evd_command_set_enrolment, ids, house.admin, command_id(20004), "{\"enrolled\":false}"),
                "id");
    pin_view(&evd_command_request_project_dump, ids, house.admin,
             "get project 1\nget membership 1\nget commandLedger 1\ninsert commandLedger 1\n");
    mark_pinned(&evd_command_get_project_dump); /* it reads the whole project */
    mark_pinned(&evd_command_load_project);     /* test_dump.c */
    pin_view(
        &evd_command_delete_project, ids, house.admin,
        "get project 1\nget membership 1\nget knownProject 1\nget projectDeletion 1\nscan openOperation 0\n"
        "scan membership 10\nget ownProject 10\nget pendingLink 10\ninsert commandLedger 1\ninsert operation 1\ninsert "
        "openOperation 1\n"
        "insert projectDeletion 1\ndelete project 1\ndelete membership 10\ndelete knownProject 1\ndelete ownProject "
        "9\n");
    pin_view(&evd_command_get_project_deletion, ids, house.admin, "get projectDeletion 1\n");
    pin_purge(&evd_command_start_purge);
    pin_purge(&evd_command_get_purge);
}

START_TEST(the_store_calls_of_every_command_are_these) {
    size_t count;
    const struct evd_command *const *table = evd_command_table(&count);
    house_open(&house, 0);
    house.admin = person(0);
    pin_projects();
    pin_forms_and_stages();
    pin_studies();
    pin_tags();
    pin_discussion();
    pin_sessions();
    pin_fix_and_upgrade();
    pin_exposures();
    pin_exports();
    pin_protocol();
    pin_missing_files();
    pin_versions();
    pin_drafts();
    bulk_run_all(&house, mark_pinned);
    publishing_run_all(&house, screening_run_all(&house, mark_pinned), mark_pinned);
    merging_run_all(&house, mark_pinned);
    reconciling_run_all(&house, mark_pinned);
    pin_deletions();
    pin_files();
    pin_links();
    for (size_t i = 0; i < count; i++)
        ck_assert_msg(is_pinned(table[i]), "the budget of %s is nowhere", table[i]->name);
    house_close(&house);
}
END_TEST

START_TEST(the_store_calls_of_a_first_save_with_other_stages_and_reviewers_are_these) {
    house_open(&house, 0);
    house_furnish(&house, 10, 2);
    struct reply warm = save_answers(2, 1, NULL, 1, "the definition is cached now");
    calls_watch(&house);
    struct reply reply = save_answers(1, 2, NULL, 3, "a");
    ck_assert_str_eq(calls_watched(&house),
                     "get membership 1\n"
                     "get commandLedger 1\n"
                     "get form 1\n"
                     "get stage 1\n"
                     "get study 1\n"
                     "get formSession 1\n"
                     "get sessionDraft 1\n"
                     "get headPage 2\n"
                     "scan formSessionVersion 0\n"
                     "get stage 1\n"
                     "scan formSession 1\n" TWO_STAGES "get taskEntry 1\ninsert commandLedger 1\n"
                     "insert formSession 1\n"
                     "insert formSessionVersion 1\n"
                     "insert pinMap 1\n"
                     "insert sessionDraft 1\n"
                     "insert revisionPack 1\n"
                     "insert headPage 1\n"
                     "insert pendingProgress 1\n"
                     "replace study 1\n");
    reply_done(&reply);
    reply_done(&warm);
    house_close(&house);
}
END_TEST

START_TEST(revisions_share_packs_unless_one_is_larger_than_a_pack) {
    static const int lengths[] = {1500, 5000, 1500, 1500};
    house_open(&house, 0);
    house_furnish(&house, 4, 9);
    char *members = json_of("'formVersion':1,'answers':[{'question':'q1','value':'%0*d','baseRevision':null},"
                            "{'question':'q2','value':'%0*d','baseRevision':null},"
                            "{'question':'q3','value':'%0*d','baseRevision':null},"
                            "{'question':'q4','value':'%0*d','baseRevision':null}]",
                            lengths[0], 1, lengths[1], 2, lengths[2], 3, lengths[3], 4);
    calls_watch(&house);
    struct reply saved = extraction_ask(&house, &evd_command_save, extraction_of_house(&house), 1, 1, NULL, members);
    ck_assert_int_eq(saved.code, EVD_OK);
    ck_assert_ptr_nonnull(
        strstr(calls_watched(&house), "insert annotationRevision 1\ninsert sessionDraft 1\ninsert revisionPack 2\n"));
    struct reply session = extraction_read(&house, extraction_of_house(&house), 1);
    for (int i = 0; i < 4; i++) {
        char question[] = {'q', (char)('1' + i), '\0'}, *text = json_of("%0*d", lengths[i], i + 1);
        ck_assert_str_eq(member_of(extraction_answer(&session, question), "value"), text);
        free(text);
    }
    reply_done(&session);
    reply_done(&saved);
    free(members);
    house_close(&house);
}
END_TEST

START_TEST(complete_reads_only_the_answers_that_it_keeps) {
    house_open(&house, 0);
    house_furnish(&house, 3, 9);
    struct reply first = save_answers(1, 1, NULL, 3, "a");
    struct reply saved =
        extraction_save(&house, extraction_of_house(&house), 1, 3, text_of(&first, "versionId"), "q2",
                        "in a pack of its own", member_of(extraction_answer(&first, "q2"), "revision"));
    reply_done(&first);
    char *members = json_of("'formVersion':1,'answers':[{'question':'q2','value':'b','baseRevision':'%s'}]",
                            member_of(extraction_answer(&saved, "q2"), "revision"));
    calls_watch(&house);
    struct reply completed = extraction_ask(&house, &evd_command_complete, extraction_of_house(&house), 1, 2,
                                            text_of(&saved, "versionId"), members);
    ck_assert_int_eq(completed.code, EVD_OK);
    ck_assert_ptr_nonnull(strstr(calls_watched(&house), "get revisionPack 1\n"));
    struct reply session = extraction_read(&house, extraction_of_house(&house), 1);
    ck_assert_str_eq(member_of(extraction_answer(&session, "q1"), "value"), "a");
    ck_assert_str_eq(member_of(extraction_answer(&session, "q2"), "value"), "b");
    reply_done(&session);
    reply_done(&completed);
    reply_done(&saved);
    free(members);
    house_close(&house);
}
END_TEST

EVD_TEST_MAIN("commands: budgets", complete_reads_only_the_answers_that_it_keeps,
              revisions_share_packs_unless_one_is_larger_than_a_pack, the_store_calls_of_every_command_are_these,
              the_store_calls_of_a_first_save_with_other_stages_and_reviewers_are_these)
