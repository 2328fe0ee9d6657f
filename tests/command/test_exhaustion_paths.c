/*
 * Memory that runs out on every way through the service: whatever is asked in this day's work is first asked again and
 * again with one allocation failing, the first, the second, … of each of its arenas and of the JSON parser. It is
 * OutOfMemory each time, and nothing is written; then the same call succeeds, and the day goes on.
 */
#include "../support/behind.h"
#include "../support/bulk_commands.h"
#include "../support/dumping.h"
#include "../support/imports.h"
#include "../support/merging.h"
#include "../support/publishing.h"
#include "../support/reconciling.h"
#include "../support/review.h"
#include "../support/screening.h"
#include "../support/scripted_store.h"
#include "../support/shared.h"
#include "../support/store_fixture.h"
#include "../support/typist.h"
#include "evidenced/records/keys.h"
#include "runtime/private.h"

enum { EACH_TIMES = 3, COMMANDS_MOST = 512 };

static struct house house;
static struct shared shared;
static struct imports imports;

/* How often each command of the table was put through it, and what came of it. */
static unsigned times[COMMANDS_MOST];
static unsigned long runs, failures;

/* The JSON parser allocates from the attempt's arena. */
enum source { ATTEMPT_ARENA, CALL_ARENA, SOURCES };

static int64_t *counter_of(struct evd_call *call, enum source source) {
    return source == ATTEMPT_ARENA ? &call->attempt_arena.fail_at : &call->arena->fail_at;
}

/* Asks the same with that allocation failing, of a view in pieces all of them; false when there was none that far. */
static bool fails_at(struct asked *asked, enum source source, int64_t at) {
    struct asked *twin = asked_twin(asked);
    struct streamed streamed = {0};
    const char *name = asked_call(twin)->command->name;
    unsigned landed = scripted_counts(house.script).landed;
    int64_t *counter = counter_of(asked_call(twin), source);
    *counter = at;
    evd_result_cache_expire(house.runtime->results, INT64_MAX); /* a hit would skip allocations */
    while (asked_piece(twin, &streamed)) {
    }
    bool failed = *counter == 0, wrote = scripted_counts(house.script).landed > landed;
    ck_assert_msg((streamed.code == EVD_OUT_OF_MEMORY) == failed, "%s: %s with allocation %lld of %d", name,
                  evd_outcome_entry_of(streamed.code)->name, (long long)at, (int)source);
    ck_assert_msg(!(failed && wrote), "%s wrote without memory", name);
    streamed_done(&streamed);
    asked_drop(twin);
    runs++;
    failures += failed;
    return failed;
}

static size_t number_of_command(const struct evd_command *command) {
    size_t count;
    const struct evd_command *const *table = evd_command_table(&count);
    ck_assert_uint_le(count, COMMANDS_MOST);
    for (size_t i = 0; i < count; i++)
        if (table[i] == command) return i;
    ck_abort_msg("%s is not in the table", command->name);
}

static void exhaust(struct asked *asked) {
    const struct evd_command *command = asked_call(asked)->command;
    if (times[number_of_command(command)]++ >= EACH_TIMES) return;
    /* Commands allocate alike on both stores, and each try on MongoDB is a transaction. test_exhaustion.c and
     * test_exhaustion_steps.c fail every allocation there. */
    int64_t stride = evd_store_fixture_is_mongo() ? 7 : EVD_TEST_STRIDE;
    for (enum source source = ATTEMPT_ARENA; source < SOURCES; source++) {
        for (int64_t at = 1; fails_at(asked, source, at);)
            at += stride;
    }
}

static void ask_for(const struct evd_command *command, struct evd_ids ids, evd_uuid who, unsigned id,
                    const char *body) {
    struct reply reply = ask_ok(&house, command, ids, who, command_id(id), body);
    reply_done(&reply);
}

static void view_with(const struct evd_command *command, struct evd_ids ids, evd_uuid who,
                      const struct evd_argument *arguments) {
    struct asked *asked = asked_new(&house, command, ids, who, evd_uuid_nil(), NULL);
    if (arguments != NULL) asked_call(asked)->arguments = arguments;
    struct streamed streamed = {0};
    while (asked_piece(asked, &streamed)) {
    }
    ck_assert_msg(streamed.code == EVD_OK, "%s: %s", command->name, evd_outcome_entry_of(streamed.code)->name);
    streamed_done(&streamed);
    asked_drop(asked);
}

static void view(const struct evd_command *command, struct evd_ids ids, evd_uuid who) {
    view_with(command, ids, who, NULL);
}

static void set_up(void) {
    house_open_scripted(&house, 0);
    house.before = exhaust;
    house_furnish(&house, 3, 9);
    shared = shared_open(&house);
    struct evd_ids ids = {.project = house.project, .study = house.study, .form = house.form, .stage = house.stage};
    ids.version = house.form_version;
    static const struct evd_command *const views[] = {
        &evd_command_list_projects, &evd_command_get_project,      &evd_command_list_members, &evd_command_list_forms,
        &evd_command_get_form,      &evd_command_get_form_version, &evd_command_list_stages,  &evd_command_get_stage,
        &evd_command_list_studies,  &evd_command_get_study};
    for (size_t i = 0; i < sizeof views / sizeof *views; i++)
        view(views[i], ids, house.admin);
    ids.study = house.other_study;
    ask_for(&evd_command_correct_study, ids, house.admin, 100,
            "{\"metadataVersion\":0,\"set\":{\"title\":\"Better\"}}");
    ask_for(&evd_command_add_tag, ids, house.admin, 977001, "{\"name\":\"T\"}");
    view(&evd_command_get_study_tags, ids, house.admin);
    view(&evd_command_get_project_tags, ids, house.admin);
    char study[EVD_UUID_TEXT_BYTES + 1], request[128];
    evd_uuid_format(ids.study, study);
    (void)snprintf(request, sizeof request, "{\"name\":\"T\",\"studyIds\":[\"%s\"]}", study);
    ask_for(&evd_command_tag_studies, (struct evd_ids){.project = ids.project}, house.admin, 977003, request);
    ask_for(&evd_command_remove_tag, ids, house.admin, 977002, "{\"name\":\"T\"}");
    char id[EVD_UUID_TEXT_BYTES + 1];
    evd_uuid_format(house.stage, id);
    (void)snprintf(request, sizeof request, "{\"stageId\":\"%s\",\"text\":\"T\"}", id);
    ask_for(&evd_command_write_message, ids, house.admin, 977004, request);
    view(&evd_command_get_discussion, ids, house.admin);
    evd_uuid_format(evd_made_id("studyMessage", ids.project, command_id(977004), 0), id);
    (void)snprintf(request, sizeof request, "{\"messageId\":\"%s\"}", id);
    ask_for(&evd_command_remove_message, ids, house.admin, 977005, request);
}

/* One more version of reviewer 1's session in the house's form: its id, in place of the one before. */
static void next_version(const struct evd_command *command, unsigned id, char *version, const char *members) {
    struct reply reply = extraction_ask(&house, command, shared.f, 1, id, version, members);
    ck_assert_msg(reply.code == EVD_OK, "%s: %s", command->name, evd_outcome_entry_of(reply.code)->name);
    (void)snprintf(version, EVD_UUID_TEXT_BYTES + 1, "%s", text_of(&reply, "versionId"));
    reply_done(&reply);
}

static void tell_exposures(const char *version) {
    struct reply theirs = extraction_save(&house, shared.f, 2, 110, NULL, "q1", "theirs", NULL);
    char *body = json_of("{'version':'%s','revisions':['%s']}", version,
                         member_of(extraction_answer(&theirs, "q1"), "revision"));
    ask_for(&evd_command_record_exposures, extraction_ids(&house, shared.f), person(1), 111, body);
    free(body);
    struct evd_ids place = extraction_ids(&house, shared.f);
    place.investigator = person(2);
    body = json_of("{'baseVersion':'%s'}", text_of(&theirs, "versionId"));
    ask_for(&evd_command_release_place, place, house.admin, 112, body);
    free(body);
    reply_done(&theirs);
}

/* Marks the first reviewer's session as a successor's for as long as it takes. */
static void look_at_prerequisites(void) {
    const struct evd_ids ids = extraction_ids(&house, shared.f);
    const evd_uuid id = evd_form_session_id(ids.project, ids.study, ids.form, person(1));
    struct evd_arena arena;
    evd_arena_init(&arena, EVD_LIMIT_CALL_ARENA_BYTES);
    for (int64_t after_seq = 1; after_seq >= 0; after_seq--) {
        struct evd_form_session *session = BEHIND_READ(&house, form_session, id, &arena);
        session->after_seq = after_seq;
        BEHIND_REPLACE(&house, form_session, session);
        if (after_seq > 0) view(&evd_command_get_prerequisites, ids, person(1));
    }
    evd_arena_done(&arena);
}

static void look_at_sessions(const char *version) {
    static const struct evd_command *const views[] = {&evd_command_get_session,
                                                      &evd_command_list_session_versions,
                                                      &evd_command_get_session_version,
                                                      &evd_command_get_session_changes,
                                                      &evd_command_get_session_by_id,
                                                      &evd_command_list_session_versions_by_id,
                                                      &evd_command_get_study_history,
                                                      &evd_command_get_session_version_by_id,
                                                      &evd_command_get_session_changes_by_id};
    static const struct evd_command *const wholes[] = {&evd_command_export_answers_csv,
                                                       &evd_command_export_answers_ndjson,
                                                       &evd_command_export_series_csv,
                                                       &evd_command_export_answers_xlsx,
                                                       &evd_command_export_series_xlsx,
                                                       &evd_command_export_references_csv,
                                                       &evd_command_export_references_xlsx,
                                                       &evd_command_export_references_ris,
                                                       &evd_command_export_study_list_csv,
                                                       &evd_command_export_study_list_xlsx,
                                                       &evd_command_export_study_list_ris,
                                                       &evd_command_export_manifest,
                                                       &evd_command_export_answers_long,
                                                       &evd_command_export_studies,
                                                       &evd_command_export_study_sources,
                                                       &evd_command_export_readings,
                                                       &evd_command_export_decisions,
                                                       &evd_command_export_outcomes,
                                                       &evd_command_export_screening,
                                                       &evd_command_export_review,
                                                       &evd_command_export_results_csv,
                                                       &evd_command_export_results_xlsx,
                                                       &evd_command_export_codebook,
                                                       &evd_command_export_left_out,
                                                       &evd_command_export_quotes,
                                                       &evd_command_export_exclusion_quotes,
                                                       &evd_command_export_included_csv,
                                                       &evd_command_export_included_xlsx,
                                                       &evd_command_export_excluded_csv,
                                                       &evd_command_export_excluded_xlsx,
                                                       &evd_command_export_methods,
                                                       &evd_command_export_included_ris,
                                                       &evd_command_export_characteristics_csv,
                                                       &evd_command_export_characteristics_xlsx,
                                                       &evd_command_export_not_pooled,
                                                       &evd_command_export_not_pooled_csv,
                                                       &evd_command_export_not_pooled_xlsx,
                                                       &evd_command_export_codebook_xlsx,
                                                       &evd_command_export_left_out_xlsx,
                                                       &evd_command_verify_project};
    struct evd_ids ids = extraction_ids(&house, shared.f);
    struct reply session = extraction_read(&house, shared.f, 1);
    ids.session = imports_id(&session, "sessionId");
    reply_done(&session);
    ck_assert(evd_uuid_parse(evd_text_from(version), &ids.version));
    for (size_t i = 0; i < sizeof views / sizeof *views; i++)
        view(views[i], ids, person(1));
    evd_test_clock_advance(&house.clock, 600000); /* an old cut needs no watermark */
    for (size_t i = 0; i < sizeof wholes / sizeof *wholes; i++)
        view(wholes[i], ids, house.admin);
}

static void extract(void) {
    char version[EVD_UUID_TEXT_BYTES + 1];
    shared_change(&house, &shared); /* Saves */
    char *answers = json_of("'answers':[{'question':'q1','revision':'%s'}]", shared.new[0]);
    struct reply fixed = extraction_ask(&house, &evd_command_fix, shared.g, 1, 101, shared.g_version, answers);
    ck_assert_int_eq(fixed.code, EVD_OK);
    reply_done(&fixed);
    free(answers);
    extraction_publish_again(&house, house.form);
    (void)snprintf(version, sizeof version, "%s", shared.f_version);
    next_version(&evd_command_upgrade, 102, version, "'formVersion':2");
    next_version(&evd_command_complete, 103, version, "'formVersion':2,'answers':[]");
    char *whole = json_of("{'formVersion':2,'answers':[{'question':'q1','value':'a','baseRevision':null}]}");
    ask_for(&evd_command_validate_answers, (struct evd_ids){.project = house.project, .form = house.form}, house.admin,
            910103, whole);
    free(whole);
    tell_exposures(version);
    look_at_sessions(version);
    look_at_prerequisites();
    next_version(&evd_command_withdraw, 104, version, "");
}

static void put(struct typist *typist, const char *question, const char *value, evd_uuid *ret_copy) {
    char *content = typed(question, value);
    struct reply reply = typist_put(typist, content);
    ck_assert(reply.code == (ret_copy == NULL ? EVD_OK : EVD_DRAFT_LEASE_HELD));
    if (ret_copy != NULL) *ret_copy = imports_id(&reply, "copyId");
    reply_done(&reply);
    free(content);
}

static void on_draft(struct typist *typist, const struct evd_command *command, unsigned id) {
    struct reply reply = typist_ask(typist, command, id);
    ck_assert_msg(reply.code == EVD_OK, "%s: %s", command->name, evd_outcome_entry_of(reply.code)->name);
    reply_done(&reply);
}

static void take_over(struct typist *typist, long long generation) {
    char holder[EVD_UUID_TEXT_BYTES + 1];
    evd_uuid_format(typist->holder, holder);
    char *body = json_of("{'holder':'%s','leaseGeneration':%lld}", holder, generation);
    struct reply reply = ask_ok(&house, &evd_command_take_over_draft, typist->ids, person(3), command_id(122), body);
    typist->etag = number_of(&reply, "etag");
    free(body);
    reply_done(&reply);
}

static void type(void) {
    extraction_publish_again(&house, shared.g.form);
    struct typist left = typist_new(&house, 3, 1), right = typist_new(&house, 3, 2);
    left.ids.form = right.ids.form = shared.g.form;
    left.stage = right.stage = shared.g.stage;
    put(&left, "q1", "mine", NULL);
    char *content = typed("q2", "also mine");
    struct reply patched = typist_patch(&left, content);
    ck_assert_int_eq(patched.code, EVD_OK);
    reply_done(&patched);
    free(content);
    on_draft(&left, &evd_command_renew_draft_lease, 0);
    put(&right, "q1", "theirs", &left.ids.copy);
    ck_assert_uint_eq(typist_copies(&left), 1);
    view(&evd_command_get_draft_copy, left.ids, person(3));
    on_draft(&left, &evd_command_adopt_draft_copy, 120);
    put(&right, "q1", "again", &right.ids.copy);
    ask_for(&evd_command_discard_draft_copy, right.ids, person(3), 121, NULL);
    take_over(&right, left.lease_generation);
    struct reply draft = typist_read(&left);
    struct evd_ids ids = {.project = house.project, .session = imports_id(&draft, "sessionId")};
    reply_done(&draft);
    view(&evd_command_get_draft_lease, ids, house.admin);
    on_draft(&right, &evd_command_discard_draft, 124);
    put(&right, "q1", "once more", NULL);
    ask_for(&evd_command_release_draft, ids, house.admin, 123, NULL);
    left.ids.investigator = person(3);
    review_roles(&house, 3, "[]");
    ask_for(&evd_command_discard_abandoned_draft, left.ids, house.admin, 125, NULL);
}

static void import(void) {
    imports_open(&imports, &house);
    char *csv = imports_csv(1, 5);
    struct import_file file = {.content = csv};
    struct evd_ids ids = {.project = house.project};
    ids.operation = imports_begin(&imports, 130, &file);
    imports_run(&imports);
    view(&evd_command_list_operations, ids, house.admin);
    view(&evd_command_get_operation, ids, house.admin);
    view(&evd_command_list_operation_rows, ids, house.admin);
    view(&evd_command_list_citations, session_ids(&house), house.admin);
    view(&evd_command_preview_import_undo, ids, house.admin);
    struct reply undone = imports_undo(&imports, house.admin, 131, ids.operation);
    ck_assert_int_eq(undone.code, EVD_OK);
    reply_done(&undone);
    imports_run(&imports);
    imports_close(&imports);
    free(csv);
}

static evd_uuid create(const struct evd_command *command, evd_uuid project, unsigned key, const char *body) {
    struct reply reply =
        ask_ok(&house, command, (struct evd_ids){.project = project}, house.admin, command_id(key), body);
    evd_uuid id = imports_id(&reply, "id");
    reply_done(&reply);
    return id;
}

/* The bytes are stored beforehand, because a failed upload keeps its chunks. */
static void attach(void) {
    struct evd_ids ids = {.project = house.project, .study = house.other_study};
    house.before = NULL;
    ask_for(&evd_command_upload_file, ids, house.admin, 910001, "%PDF-");
    house.before = exhaust;
    ids.study = house.study;
    struct reply reply = ask_ok(&house, &evd_command_upload_file, ids, house.admin, command_id(910002), "%PDF-");
    ids.file = imports_id(&reply, "id");
    reply_done(&reply);
    view(&evd_command_list_files, ids, house.admin);
    view(&evd_command_get_file, ids, house.admin);
    view(&evd_command_get_file_storage, ids, house.admin);
    view(&evd_command_list_missing_full_texts, ids, house.admin);
    view(&evd_command_export_missing_full_texts, ids, house.admin);
    ask_for(&evd_command_match_files, ids, house.admin, 910003, "{\"files\":[{\"path\":\"a.pdf\"}]}");
    view(&evd_command_count_file_quotes, ids, house.admin);
    ask_for(&evd_command_check_file, ids, person(1), 910005, "{\"check\":\"flagged\"}");
    ask_for(&evd_command_delete_file, ids, house.admin, 910004, NULL);
}

static void write_protocol(struct evd_ids ids) {
    char version[EVD_UUID_TEXT_BYTES + 1];
    ask_for(&evd_command_set_protocol, ids, house.admin, 932001,
            "{\"baseVersion\":0,\"statements\":{\"question\":\"A\"}}");
    ask_for(&evd_command_set_protocol, ids, house.admin, 932002,
            "{\"baseVersion\":1,\"statements\":{\"question\":\"B\"}}");
    ask_for(&evd_command_describe_search, ids, house.admin, 932003, "{\"baseVersion\":0,\"source\":\"Embase\"}");
    evd_uuid_format(evd_form_version_id(ids.project, ids.form, 1), version);
    char *body = json_of("{'amendmentId':'%s','baseVersion':0,'reason':'Why'}", version);
    ask_for(&evd_command_explain_amendment, ids, house.admin, 932004, body);
    free(body);
    ask_for(&evd_command_mark_protocol, ids, house.admin, 932005, "{\"baseVersion\":0}");
    ask_for(&evd_command_confirm_amendments, ids, house.admin, 932006, "{\"baseVersion\":1,\"historyStamp\":\"1\"}");
    view(&evd_command_get_protocol, ids, house.admin);
    view(&evd_command_get_protocol_history, ids, house.admin);
    ask_for(&evd_command_withdraw_protocol_mark, ids, house.admin, 932007, "{\"baseVersion\":2}");
}

/* A version seals the present, which is a write. While the clock stands still, the next one needs none. */
static void update(struct evd_ids ids) {
    char version[EVD_UUID_TEXT_BYTES + 1];
    unsigned *saves = &times[number_of_command(&evd_command_save_version)];
    *saves = EACH_TIMES;
    ids.version = create(&evd_command_save_version, ids.project, 934001, "{\"name\":\"First\"}");
    evd_uuid_format(ids.version, version);
    char *body = json_of("{'versionId':'%s'}", version);
    ask_for(&evd_command_start_update, ids, house.admin, 934002, body);
    free(body);
    evd_test_clock_advance(&house.clock, 1000);
    (void)create(&evd_command_save_version, ids.project, 934003, "{\"name\":\"Second\"}");
    *saves = 0;
    (void)create(&evd_command_save_version, ids.project, 934004, "{\"name\":\"Third\"}");
    ask_for(&evd_command_rename_version, ids, house.admin, 934099, "{\"name\":\"Earliest\"}");
    evd_test_clock_advance(&house.clock, 600000);
    view(&evd_command_list_versions, ids, house.admin);
    view(&evd_command_get_version, ids, house.admin);
    view(&evd_command_get_update, ids, house.admin);
    view(&evd_command_list_searched_sources, ids, house.admin);
    view(&evd_command_export_version_content, ids, house.admin);
    view(&evd_command_export_version_markdown, ids, house.admin);
    view(&evd_command_export_version_parts, ids, house.admin);
    view(&evd_command_export_version_reader_page, ids, house.admin);
    view(&evd_command_export_changes, ids, house.admin);
    view(&evd_command_export_change_steps, ids, house.admin);
    view(&evd_command_export_dropped_csv, ids, house.admin);
    view(&evd_command_export_dropped_xlsx, ids, house.admin);
    ask_for(&evd_command_stop_update, ids, house.admin, 934005, NULL);
    ask_for(&evd_command_report_missing_files, ids, house.admin, 934006, "{\"names\":[\"a.ris\"]}");
    ask_for(&evd_command_dismiss_missing_files, ids, house.admin, 934007, "{\"names\":[\"a.ris\"]}");
}

static void export_network(struct evd_ids ids, const char *form) {
    char *body = json_of("{'definition':{'name':'N','formId':'%s','outcomes':['E'],'times':[''],'measure':'IRR',"
                         "'interventionId':'a','comparatorId':'b'},'sorting':{'version':0,'arms':[],"
                         "'interventions':[{'id':'a','name':'A'},{'id':'b','name':'B'}]}}",
                         form);
    ids.analysis = create(&evd_command_create_analysis, ids.project, 930070, body);
    free(body);
    view(&evd_command_export_analysis_network, ids, house.admin);
}

static void export_script(struct evd_ids ids, const char *form) {
    const struct evd_text path = EVD_TEXT("read/d.csv");
    struct asked *asked =
        asked_new(&house, &evd_command_upload_script_file, ids, house.admin, command_id(930080), "study_id,study");
    asked_call(asked)->arguments = &(struct evd_argument){.texts = &path, .count = 1};
    asked_go(asked);
    struct reply upload = asked_end(asked);
    char *body = json_of("{'definition':{'name':'S','script':{'inputs':[{'name':'d','export':'results','formId':'%s'}],"
                         "'run':{'files':[{'path':'read/d.csv','id':'%s'}]}}}}",
                         form, text_of(&upload, "id"));
    ids.synthesis = create(&evd_command_create_synthesis, ids.project, 930081, body);
    free(body);
    reply_done(&upload);
    view(&evd_command_export_script_folder, ids, house.admin);
    view_with(&evd_command_export_run_file, ids, house.admin,
              (struct evd_argument[]){{0}, {.texts = &path, .count = 1}});
}

static void analyse(void) {
    char form[EVD_UUID_TEXT_BYTES + 1];
    struct evd_ids ids = {.project = create(&evd_command_create_project, evd_uuid_nil(), 930001, "{\"name\":\"A\"}")};
    char *body = json_of("{'name':'F','capacity':{'target':1},'questions':["
                         "{'id':'a','label':'A','kind':'unit','measures':'arm'},"
                         "{'id':'e','label':'E','kind':'integer','unit':'a','measures':'events'},"
                         "{'id':'b','label':'B','kind':'choice','options':[{'id':'x','label':'Low'}],"
                         "'measures':'biasDomain'}]}");
    ids.form = create(&evd_command_create_form, ids.project, 930002, body);
    free(body);
    evd_uuid_format(ids.form, form);
    body = json_of("{'name':'S','formId':'%s'}", form);
    (void)create(&evd_command_create_stage, ids.project, 930003, body);
    free(body);
    ask_for(&evd_command_publish_form, ids, house.admin, 930004, "{\"baseVersion\":2}");
    body = json_of("{'definition':{'name':'A','formId':'%s','outcomes':['E'],'times':[''],'measure':'rate'}}", form);
    ids.analysis = create(&evd_command_create_analysis, ids.project, 930006, body);
    free(body);
    body = json_of("{'definition':{'name':'C','counts':{'formId':'%s','rows':{'questionId':'b'},'display':'bars'}}}",
                   form);
    ids.synthesis = create(&evd_command_create_synthesis, ids.project, 930007, body);
    free(body);
    write_protocol(ids);
    ask_for(&evd_command_add_studies, ids, house.admin, 930005, "{\"studies\":[{\"title\":\"First\"}]}");
    evd_test_clock_advance(&house.clock, 600000); /* an old cut needs no watermark */
    view(&evd_command_export_effects, ids, house.admin);
    view(&evd_command_export_effects_xlsx, ids, house.admin);
    view(&evd_command_export_bias_table_xlsx, ids, house.admin);
    view(&evd_command_get_overview, ids, house.admin);
    house_ask_to_see_all(&house, ids.project, house.admin);
    view(&evd_command_get_change_feed, ids, house.admin);
    view(&evd_command_export_checks, ids, house.admin);
    view(&evd_command_export_retractions, ids, house.admin);
    view(&evd_command_export_paper, ids, house.admin);
    view(&evd_command_export_manuscript, ids, house.admin);
    view(&evd_command_export_manuscript_markdown, ids, house.admin);
    view(&evd_command_export_manuscript_parts, ids, house.admin);
    view(&evd_command_export_values, ids, house.admin);
    view(&evd_command_export_manuscript_references, ids, house.admin);
    view(&evd_command_export_reader_page, ids, house.admin);
    view(&evd_command_export_bias_table, ids, house.admin);
    view(&evd_command_export_traffic_light, ids, house.admin);
    view(&evd_command_export_bias_summary, ids, house.admin);
    view(&evd_command_export_bias_robvis, ids, house.admin);
    view(&evd_command_export_analysis_proposals, ids, house.admin);
    view(&evd_command_export_analysis_result, ids, house.admin);
    view(&evd_command_export_analysis_forest, ids, house.admin);
    view(&evd_command_export_analysis_funnel, ids, house.admin);
    view(&evd_command_export_analysis_bubble, ids, house.admin);
    view(&evd_command_export_analysis_leave_one_out, ids, house.admin);
    view(&evd_command_export_analysis_rows, ids, house.admin);
    view(&evd_command_export_analysis_methods, ids, house.admin);
    view(&evd_command_export_analysis_metafor, ids, house.admin);
    view(&evd_command_export_grade_summary, ids, house.admin);
    view(&evd_command_export_synthesis_result, ids, house.admin);
    view(&evd_command_export_synthesis_table, ids, house.admin);
    view(&evd_command_export_synthesis_figure, ids, house.admin);
    export_network(ids, form);
    export_script(ids, form);
    update(ids);
}

static void expect_running_deletion(const struct evd_command *purge) {
    struct asked *asked = asked_new(&house, purge, (struct evd_ids){0}, house.admin, evd_uuid_nil(), NULL);
    asked_call(asked)->is_operator = true;
    asked_go(asked);
    struct reply reply = asked_end(asked);
    ck_assert_int_eq(reply.code, EVD_OK);
    ck_assert_int_eq(json_integer_value(json_object_get(reply.body, "pending")), 1);
    reply_done(&reply);
}

static void decide_link(const struct evd_command *command) {
    struct evd_ids invitation = dumping_request_link(&house, person(1), person(78)), none = {0};
    view(&evd_command_list_own_link_requests, none, person(78));
    ck_assert_int_eq(dumping_as_operator(&house, &evd_command_list_link_requests, none, NULL), EVD_OK);
    ck_assert_int_eq(dumping_as_operator(&house, command, invitation, NULL), EVD_OK);
}

static void delete (void) {
    evd_uuid project = create(&evd_command_create_project, evd_uuid_nil(), 900001, "{\"name\":\"P\"}");
    struct evd_ids ids = {.project = project}, stage = ids, profile = ids, form = ids;
    stage.stage = create(&evd_command_create_stage, project, 900002, "{\"name\":\"S\"}");
    profile.profile = create(&evd_command_create_profile, project, 900003,
                             "{\"name\":\"P\",\"definition\":{\"agreement\":{\"mode\":\"single\"}}}");
    form.form = create(&evd_command_create_form, project, 900004,
                       "{\"name\":\"F\",\"capacity\":{\"target\":1},"
                       "\"questions\":[{\"id\":\"q\",\"label\":\"Q\",\"kind\":\"text\"}]}");
    ask_for(&evd_command_delete_stage, stage, house.admin, 900005, NULL);
    ask_for(&evd_command_delete_profile, profile, house.admin, 900006, NULL);
    ask_for(&evd_command_delete_form, form, house.admin, 900007, NULL);
    operations_finish(&house);
    (void)create(&evd_command_set_up_project, project, 900010,
                 "{\"stages\":[{\"name\":\"S\",\"profile\":{\"agreement\":{\"mode\":\"single\"}}}]}");
    (void)create(&evd_command_set_enrolment, project, 900008, "{\"enrolled\":false}");
    struct streamed dump = dumping_dump(&house, project);
    ask_for(&evd_command_delete_project, ids, house.admin, 900009, NULL);
    view(&evd_command_get_project_deletion, ids, house.admin);
    expect_running_deletion(&evd_command_start_purge);
    expect_running_deletion(&evd_command_get_purge);
    operations_finish(&house);
    dumping_load(&house, project, &dump);
    streamed_done(&dump);
}

START_TEST(whatever_is_asked_is_OutOfMemory_at_every_allocation_writes_nothing_and_succeeds_next) {
    size_t count;
    const struct evd_command *const *table = evd_command_table(&count);
    times[number_of_command(&evd_command_preview_project_import)]++; /* these two: test_project_import.c */
    times[number_of_command(&evd_command_import_project)]++;
    for (size_t i = 0; i < count; i++)
        times[i] += strstr(table[i]->path, "/lock") != NULL || table[i]->uses_sign_in ||
                    strstr(table[i]->path, "/v1/server/") != NULL; /* test_locks.c, test_sign_in.c */
    set_up();
    ck_assert_int_eq(dumping_as_operator(&house, &evd_command_hold_upgrade, (struct evd_ids){0}, NULL), EVD_OK);
    extract();
    type();
    import();
    attach();
    bulk_run_all(&house, NULL);
    publishing_run_all(&house, screening_run_all(&house, NULL), NULL);
    merging_run_all(&house, NULL);
    reconciling_run_all(&house, NULL);
    analyse();
    view(&evd_command_list_form_templates, (struct evd_ids){0}, house.admin);
    dumping_link(&house, person(1), person(77));
    view(&evd_command_get_project, (struct evd_ids){.project = house.project}, person(77));
    dumping_link(&house, person(1), evd_uuid_nil());
    decide_link(&evd_command_decline_link);
    decide_link(&evd_command_confirm_link);
    ck_assert_int_eq(dumping_as_operator(&house, &evd_command_confirm_access, (struct evd_ids){0}, NULL), EVD_OK);
    ck_assert_int_eq(dumping_as_operator(&house, &evd_command_activate_upgrade, (struct evd_ids){0}, NULL), EVD_OK);
    delete ();
    for (size_t i = 0; i < count; i++)
        ck_assert_msg(times[i] > 0, "%s was not asked", table[i]->name);
    (void)printf("memory: %zu commands, %lu calls, %lu without memory\n", count, runs, failures);
    shared_done(&shared);
    house_close(&house);
}
END_TEST

EVD_TEST_MAIN("commands: memory that runs out on every path",
              whatever_is_asked_is_OutOfMemory_at_every_allocation_writes_nothing_and_succeeds_next)
