#include "screening.h"

#include "behind.h"
#include "calls.h"
#include "extraction.h"
#include "imports.h"
#include "publishing.h"

#include "evidenced/domain/screening/ranking.h"
#include "evidenced/synthesis/domain/grade/evidence.h"

#define SOME_ID    "'11111111-1111-4111-8111-111111111111'"
#define VOTE       "'profileVersion':1,'decision':'include'"
#define DEFINITION "'definition':{'agreement':{'mode':'dual'}}"
#define ARM        "'question':'arm','path':[{'question':'arm','element':" SOME_ID "}]"
#define COMPLETE_AND_DECIDE                                                                                            \
    "{'decide':{" VOTE "},'complete':{'stage':%s,'formVersion':1,'baseVersion':null,'draft':null,"                     \
    "'answers':[{" ARM ",'value':'A','baseRevision':null}]}}"
#define DUPLICATE                                                                                                      \
    "{'stage':%s,'baseVersion':%s,'draft':null,'source':{" ARM "},'name':'B',"                                         \
    "'instanceId':'22222222-2222-4222-8222-222222222222'}"

char *screening_body(const struct evd_command *command) {
    if (command == &evd_command_decide) return json_of("{" VOTE "}");
    if (command == &evd_command_adjudicate) return json_of("{" VOTE ",'inputs':[]}");
    if (command == &evd_command_withdraw_vote || command == &evd_command_withdraw_adjudication)
        return json_of("{'baseDecision':" SOME_ID "}");
    if (command->request == evd_command_link_report.request) return json_of("{'mainReportId':" SOME_ID "}");
    if (command == &evd_command_set_retrieval) return json_of("{'status':'sought'}");
    if (command == &evd_command_complete_and_decide) return json_of(COMPLETE_AND_DECIDE, SOME_ID);
    if (command == &evd_command_duplicate_unit) return json_of(DUPLICATE, SOME_ID, SOME_ID);
    if (command == &evd_command_release_claim) return json_of("{'reviewerId':" SOME_ID "}");
    if (command == &evd_command_set_highlights) return json_of("{'baseVersion':0}");
    if (command == &evd_command_start_model_run)
        return json_of("{'profileVersion':1,'model':'m','origin':'https://models.test','prompt':'Screen.'}");
    if (command == &evd_command_add_readings) return json_of("{'readings':[]}");
    if (command == &evd_command_review_reading) return json_of("{'reviewed':true}");
    if (command == &evd_command_accept_finding) return json_of("{'findingId':" SOME_ID ",'reason':'Intended'}");
    if (command == &evd_command_reopen_finding) return json_of("{'findingId':" SOME_ID "}");
    return command->scope == EVD_WRITES_CLAIMS ? strdup("{}") : NULL;
}

struct run {
    struct house *house;
    void (*budgeted)(const struct evd_command *);
    struct evd_ids ids;
    struct reply last;
    unsigned key;
    const struct evd_argument *arguments; /* of the next steps; may be NULL */
};

struct quoted {
    char text[EVD_UUID_TEXT_BYTES + 3];
};

static struct quoted quote(evd_uuid id) {
    struct quoted quoted = {"'"};
    evd_uuid_format(id, quoted.text + 1);
    quoted.text[EVD_UUID_TEXT_BYTES + 1] = '\'';
    return quoted;
}

/* Takes `body`. budget: the exact number of store calls; 0 for a command of another feature. */
static const struct reply *step(struct run *run, const struct evd_command *command, unsigned who, unsigned budget,
                                char *body) {
    bool counts = budget > 0 && run->budgeted != NULL;
    reply_done(&run->last);
    if (counts) calls_watch(run->house);
    struct asked *asked = asked_new(run->house, command, run->ids, person(who), command_id(run->key++), body);
    if (run->arguments != NULL) asked_call(asked)->arguments = run->arguments;
    asked_go(asked);
    run->last = asked_end(asked);
    ck_assert_msg(run->last.code == EVD_OK, "%s: %s %s", command->name, evd_outcome_entry_of(run->last.code)->name,
                  json_dumps(run->last.body, 0));
    free(body);
    if (!counts) return &run->last;
    const char *calls = calls_watched(run->house);
    unsigned count = 0;
    for (const char *at = calls; *at != '\0'; at++)
        count += *at == '\n';
    ck_assert_msg(count == budget, "%s made %u store calls, not %u:\n%s", command->name, count, budget, calls);
    run->budgeted(command);
    return &run->last;
}

static void set_up(struct run *run) {
    struct evd_ids *ids = &run->ids;
    ids->project = imports_id(step(run, &evd_command_create_project, 0, 0, json_of("{'name':'P'}")), "id");
    for (unsigned who = 1; who <= 2; who++)
        step(run, &evd_command_set_member, 0, 0,
             json_of("{'investigatorId':%s,'roles':['reviewer']}", quote(person(who)).text));
    step(run, &evd_command_add_studies, 0, 0, json_of("{'studies':[{'title':'T'}]}"));
    step(run, &evd_command_create_profile, 0, 5, json_of("{'name':'P'," DEFINITION "}"));
    ids->profile = imports_id(&run->last, "id");
    step(run, &evd_command_edit_profile, 0, 5, json_of("{'baseVersion':1," DEFINITION "}"));
    step(run, &evd_command_publish_profile, 0, 8, json_of("{'baseVersion':2}"));
    step(run, &evd_command_list_profiles, 1, 3, NULL);
    ids->version = imports_id(step(run, &evd_command_get_profile, 1, 3, NULL), "publishedVersionId");
    step(run, &evd_command_get_profile_version, 1, 2, NULL);
    step(run, &evd_command_create_form, 0, 0,
         json_of("{'name':'F','capacity':{'target':1},'questions':[{'id':'arm','label':'Arm','kind':'unit'}]}"));
    ids->form = imports_id(&run->last, "id");
    step(run, &evd_command_create_stage, 0, 0,
         json_of("{'name':'S','formId':%s,'profileId':%s}", quote(ids->form).text, quote(ids->profile).text));
    ids->stage = imports_id(&run->last, "id");
    step(run, &evd_command_publish_form, 0, 0, json_of("{'baseVersion':2}"));
}

#define ANALYSIS                                                                                                       \
    "'definition':{'name':'A','formId':%s,'outcomes':['O'],'times':[''],'measure':'proportion','model':'reml'},"       \
    "'clear':['biasFormId','predictionInterval','asymmetryTest','criticalRisk']"

#define GRADE_TABLE                                                                                                    \
    "'definition':{'rows':[{'id':'n','outcome':'O','narrative':'N','studyCount':%d},{'id':'a','outcome':'A','"         \
    "analysisId':%s}]}"
#define NO_STEPS                                                                                                       \
    "'judgement':{'design':'randomised','steps':[{'domain':'riskOfBias','levels':0},{'domain':'inconsistency','"       \
    "levels':0},"                                                                                                      \
    "{'domain':'indirectness','levels':0},{'domain':'imprecision','levels':0},{'domain':'publicationBias','levels':0}" \
    "]}"

static evd_uuid narrative_result(int study_count) {
    struct evd_arena arena;
    evd_arena_init(&arena, EVD_MIB);
    const struct evd_grade_row row = {.narrative = EVD_TEXT("N"), .study_count = study_count};
    evd_uuid id = evd_narrative_digest(&row, &arena);
    evd_arena_done(&arena);
    return id;
}

/* A narrative's result needs no studies. Changing it outdates the rating, so that its author can confirm it. */
static void run_grade(struct run *run) {
    /* A row may claim only included studies, so raising its count also counts the flow. */
    step(run, &evd_command_record_external_step, 0, 5, json_of("{'kind':'previousStudies','count':2}"));
    step(run, &evd_command_create_grade_table, 0, 46, json_of("{" GRADE_TABLE "}", 1, quote(run->ids.analysis).text));
    run->ids.table = imports_id(&run->last, "id");
    step(run, &evd_command_rate_certainty, 0, 11,
         json_of("{'rowId':'n','baseVersion':0,'resultId':%s," NO_STEPS "}", quote(narrative_result(1)).text));
    step(run, &evd_command_update_grade_table, 0, 49,
         json_of("{'baseVersion':1," GRADE_TABLE "}", 2, quote(run->ids.analysis).text));
    step(run, &evd_command_confirm_rating, 0, 11,
         json_of("{'rowId':'n','baseVersion':2,'resultId':%s}", quote(narrative_result(2)).text));
    step(run, &evd_command_list_grade_tables, 0, 11, NULL);
    step(run, &evd_command_withdraw_rating, 0, 7, json_of("{'rowId':'n','baseVersion':4}"));
    step(run, &evd_command_delete_grade_table, 0, 7, json_of("{'baseVersion':2}"));
    run->ids.table = evd_uuid_nil();
}

#define COUNT "'definition':{'name':'C','counts':{'formId':%s,'rows':{'publicationYear':true},'display':'bars'}}"

/* A PNG of one pixel. */
static char *figure(void) {
    return strdup("hex:89504e470d0a1a0a0000000d49484452000000010000000108000000003a7e9b55"
                  "0000000a49444154789c63880200005c005bd8b4565a0000000049454e44ae426082");
}

static void run_syntheses(struct run *run) {
    step(run, &evd_command_create_synthesis, 0, 8, json_of("{" COUNT "}", quote(run->ids.form).text));
    run->ids.synthesis = imports_id(&run->last, "id");
    step(run, &evd_command_update_synthesis, 0, 9, json_of("{'baseVersion':1," COUNT "}", quote(run->ids.form).text));
    step(run, &evd_command_upload_outside_figure, 0, 7, figure());
    step(run, &evd_command_list_syntheses, 0, 3, NULL);
    step(run, &evd_command_delete_synthesis, 0, 7, json_of("{'baseVersion':2}"));
    run->ids.synthesis = evd_uuid_nil();
}

#define SCRIPT "'name':'S','script':{'inputs':[{'name':'d','export':'results','formId':%s}]"
#define FILES  "'files':[{'path':'read/d.csv','id':%s}]"

static void run_script(struct run *run) {
    const struct evd_text path = EVD_TEXT("read/d.csv");
    const struct evd_argument argument = {.texts = &path, .count = 1};
    const struct quoted form = quote(run->ids.form);
    step(run, &evd_command_create_synthesis, 0, 9, json_of("{'definition':{" SCRIPT "}}}", form.text));
    run->ids.synthesis = imports_id(&run->last, "id");
    run->arguments = &argument;
    const struct quoted file =
        quote(imports_id(step(run, &evd_command_upload_script_file, 0, 7, strdup("study_id,study")), "id"));
    run->arguments = NULL;
    step(run, &evd_command_preview_run, 0, 5, json_of("{" FILES "}", file.text));
    step(run, &evd_command_update_synthesis, 0, 8,
         json_of("{'baseVersion':1,'definition':{" SCRIPT ",'run':{" FILES "}}}}", form.text, file.text));
    step(run, &evd_command_delete_synthesis, 0, 7, json_of("{'baseVersion':2}"));
    run->ids.synthesis = evd_uuid_nil();
}

static void run_analyses(struct run *run) {
    step(run, &evd_command_sort_arms, 0, 6, json_of("{'sorting':{'version':0,'interventions':[],'arms':[]}}"));
    step(run, &evd_command_sort_outcomes, 0, 13, json_of("{'outcomeSorting':{'version':0,'outcomes':[],'times':[]}}"));
    step(run, &evd_command_choose_methods, 0, 7, json_of("{'methods':{'version':0,'model':'reml'}}"));
    step(run, &evd_command_confirm_import_doubts, 0, 7, json_of("{'ids':[]}"));
    step(run, &evd_command_get_import_report, 0, 12, NULL);
    step(run, &evd_command_create_analysis, 0, 13, json_of("{" ANALYSIS "}", quote(run->ids.form).text));
    run->ids.analysis = imports_id(&run->last, "id");
    step(run, &evd_command_update_analysis, 0, 13,
         json_of("{'baseVersion':1," ANALYSIS "}", quote(run->ids.form).text));
    step(run, &evd_command_list_analyses, 0, 9, NULL);
    run_grade(run);
    run_syntheses(run);
    run_script(run);
    step(run, &evd_command_delete_analysis, 0, 7, json_of("{'baseVersion':2}"));
    run->ids.analysis = evd_uuid_nil();
}

static void run_reports(struct run *run) {
    struct evd_operation import = {.base = {.id = person(9), .project_id = run->ids.project},
                                   .kind = evd_name_of(EVD_OPERATION_IMPORT),
                                   .status = evd_name_of(EVD_OPERATION_SUCCEEDED),
                                   .phase = evd_name_of(EVD_PHASE_SETTLED),
                                   .generation = 1};
    struct house project = *run->house;
    project.project = run->ids.project;
    BEHIND_INSERT(&project, operation, &import);
    run->ids.operation = import.base.id;
    step(run, &evd_command_set_import_source, 0, 6, json_of("{'sourceType':'register','baseVersion':0}"));
    step(run, &evd_command_get_import_source, 0, 3, NULL);
    step(run, &evd_command_list_impact, 0, 3, NULL);
    run->ids.operation = evd_uuid_nil();
    step(run, &evd_command_set_retrieval, 1, 14, screening_body(&evd_command_set_retrieval));
    step(run, &evd_command_record_external_step, 0, 5, json_of("{'kind':'duplicates','count':1}"));
    step(run, &evd_command_list_external_steps, 0, 3, NULL);
    step(run, &evd_command_get_flow, 0, 24, NULL);
    step(run, &evd_command_get_flow_svg, 0, 8, NULL); /* these three reuse the count */
    step(run, &evd_command_get_flow_csv, 0, 8, NULL);
    step(run, &evd_command_list_flow_studies, 0, 8, NULL);
    step(run, &evd_command_freeze_flow, 0, 32, json_of("{'name':'R'}"));
    step(run, &evd_command_list_flow_reports, 0, 2, NULL);
    step(run, &evd_command_get_profile_agreement, 0, 12, NULL);
    step(run, &evd_command_get_form_agreement, 0, 12, NULL);
}

/* The fixture has no trainer, so this stores what it would for a new stage with one label. */
static void store_ranking(const struct run *run, evd_uuid best) {
    struct evd_arena arena = {.cap_bytes = SIZE_MAX};
    const struct evd_stage_rules rules = {.workflow = &(struct evd_workflow){0},
                                          .settings = &(struct evd_settings_version){.stage = run->ids.stage, .seq = 1},
                                          .profile = BEHIND_READ(run->house, profile, run->ids.profile, &arena)};
    const struct evd_ranking_candidate candidate = {.study = best};
    struct evd_ranking ranking = {.base.id = run->ids.stage,
                                  .trainer = best,
                                  .fingerprint = evd_ranking_fingerprint(&rules),
                                  .state = evd_name_of(EVD_RANKING_SIMILARITY),
                                  .tally = &(struct evd_ranking_tally){.records = 2, .labels = 1}};
    struct evd_ranking_head head = {.base.id = run->ids.stage,
                                    .candidates = {(const char *)&candidate, sizeof candidate}};
    BEHIND_INSERT(run->house, ranking, &ranking);
    BEHIND_INSERT(run->house, ranking_head, &head);
    evd_arena_done(&arena);
}

static void run_model(struct house *house, void (*budgeted)(const struct evd_command *)) {
    struct run *run = &(struct run){.house = house, .budgeted = budgeted, .key = 62000};
    run->ids.project = imports_id(step(run, &evd_command_create_project, 0, 0, json_of("{'name':'M'}")), "id");
    house_ask_to_see_all(run->house, run->ids.project, person(0));
    step(run, &evd_command_set_member, 0, 0,
         json_of("{'investigatorId':%s,'roles':['reviewer']}", quote(person(1)).text));
    step(run, &evd_command_add_studies, 0, 0, json_of("{'studies':[{'title':'A','abstract':'One. Two.'}]}"));
    const evd_uuid study = run->ids.study =
        imports_id(&(struct reply){.body = json_array_get(json_object_get(run->last.body, "rows"), 0)}, "studyId");
    step(run, &evd_command_create_profile, 0, 0, json_of("{'name':'P','definition':{'agreement':{'mode':'single'}}}"));
    run->ids.profile = imports_id(&run->last, "id");
    step(run, &evd_command_publish_profile, 0, 0, json_of("{'baseVersion':1}"));
    step(run, &evd_command_create_stage, 0, 0, json_of("{'name':'S','profileId':%s}", quote(run->ids.profile).text));
    run->ids.stage = imports_id(&run->last, "id");
    step(run, &evd_command_decide, 1, 0, json_of("{'profileVersion':1,'decision':'exclude'}"));
    run->ids.study = evd_uuid_nil();
    step(run, &evd_command_start_model_run, 0, 11, screening_body(&evd_command_start_model_run));
    run->ids.run = imports_id(&run->last, "id");
    step(run, &evd_command_list_model_runs, 0, 3, NULL);
    step(run, &evd_command_list_model_questions, 0, 9, NULL);
    step(run, &evd_command_add_readings, 0, 11,
         json_of("{'readings':[{'studyId':%s,'answer':'unsure'}]}", quote(study).text));
    run->ids.study = study;
    step(run, &evd_command_review_reading, 0, 11, screening_body(&evd_command_review_reading));
    step(run, &evd_command_get_model_run, 0, 17, NULL);
    reply_done(&run->last);
}

static void run_ranking(struct house *house, void (*budgeted)(const struct evd_command *)) {
    struct run run = {.house = house, .budgeted = budgeted, .key = 61000};
    evd_uuid outer = house->project;
    house->project = run.ids.project =
        imports_id(step(&run, &evd_command_create_project, 0, 0, json_of("{'name':'R'}")), "id");
    house_ask_to_see_all(house, run.ids.project, person(0));
    step(&run, &evd_command_set_member, 0, 0,
         json_of("{'investigatorId':%s,'roles':['reviewer']}", quote(person(1)).text));
    step(&run, &evd_command_add_studies, 0, 0, json_of("{'studies':[{'title':'A'},{'title':'B'}]}"));
    evd_uuid best =
        imports_id(&(struct reply){.body = json_array_get(json_object_get(run.last.body, "rows"), 1)}, "studyId");
    evd_uuid first =
        imports_id(&(struct reply){.body = json_array_get(json_object_get(run.last.body, "rows"), 0)}, "studyId");
    run.ids.profile =
        imports_id(step(&run, &evd_command_create_profile, 0, 0, json_of("{'name':'P'," DEFINITION "}")), "id");
    step(&run, &evd_command_publish_profile, 0, 0, json_of("{'baseVersion':1}"));
    step(&run, &evd_command_create_stage, 0, 0,
         json_of("{'name':'S','order':'priority','profileId':%s}", quote(run.ids.profile).text));
    run.ids.stage = imports_id(&run.last, "id");
    store_ranking(&run, best);
    run.ids.study = first;
    step(&run, &evd_command_link_report, 0, 10, json_of("{'mainReportId':%s}", quote(best).text));
    step(&run, &evd_command_list_study_reports, 0, 7, NULL);
    step(&run, &evd_command_list_link_suggestions, 0, 12, NULL);
    step(&run, &evd_command_list_link_offers, 0, 5, NULL);
    step(&run, &evd_command_unlink_report, 0, 10, json_of("{'mainReportId':%s}", quote(best).text));
    run.ids.study = evd_uuid_nil();
    step(&run, &evd_command_dismiss_link_suggestion, 0, 5,
         json_of("{'suggestionId':%s,'dismissed':true}", quote(best).text));
    step(&run, &evd_command_get_ranking, 0, 7, NULL);
    step(&run, &evd_command_close_screening, 0, 17, json_of("{'baseVersion':1,'force':true}"));
    operations_finish(house);
    step(&run, &evd_command_reopen_screening, 0, 15, json_of("{'baseVersion':2}"));
    operations_finish(house);
    ck_assert(evd_uuid_equal(imports_id(step(&run, &evd_command_next_study, 1, 0, json_of("{}")), "study"), best));
    operations_finish(house);
    reply_done(&run.last);
    house->project = outer;
}

struct evd_ids screening_run_all(struct house *house, void (*budgeted)(const struct evd_command *)) {
    struct run run = {.house = house, .budgeted = budgeted, .key = 70000};
    run_ranking(house, budgeted);
    run_model(house, budgeted);
    set_up(&run);
    step(&run, &evd_command_open_batch, 0, 14, json_of("{'planVersion':0,'count':1}"));
    run.ids.study = imports_id(step(&run, &evd_command_next_study, 1, 17, json_of("{}")), "study");
    step(&run, &evd_command_claim_study, 2, 14, json_of("{}"));
    step(&run, &evd_command_renew_claim, 2, 8, json_of("{}"));
    step(&run, &evd_command_advance_queue, 2, 16, json_of("{}"));
    step(&run, &evd_command_list_claims, 0, 4, NULL);
    step(&run, &evd_command_leave_claim, 1, 12, json_of("{}"));
    step(&run, &evd_command_skip_study, 1, 12, json_of("{}"));
    step(&run, &evd_command_release_claim, 0, 15, json_of("{'reviewerId':%s}", quote(person(2)).text));
    step(&run, &evd_command_list_pool_events, 0, 4, NULL);
    step(&run, &evd_command_get_pool_history, 0, 9, NULL);
    step(&run, &evd_command_decide, 2, 16, json_of("{'profileVersion':1,'decision':'exclude'}"));
    struct quoted first = quote(imports_id(&run.last, "decisionId")), stage = quote(run.ids.stage);
    step(&run, &evd_command_complete_and_decide, 1, 32, json_of(COMPLETE_AND_DECIDE, stage.text));
    struct quoted second = quote(imports_id(&run.last, "decisionId"));
    struct quoted base =
        quote(imports_id(&(struct reply){.body = json_object_get(run.last.body, "session")}, "versionId"));
    step(&run, &evd_command_duplicate_unit, 1, 30, json_of(DUPLICATE, stage.text, base.text));
    step(&run, &evd_command_list_work, 1, 10, NULL);
    step(&run, &evd_command_list_conflicts, 0, 9, NULL);
    step(&run, &evd_command_adjudicate, 0, 17, json_of("{" VOTE ",'inputs':[%s,%s]}", first.text, second.text));
    step(&run, &evd_command_withdraw_adjudication, 0, 17,
         json_of("{'baseDecision':%s}", quote(imports_id(&run.last, "decisionId")).text));
    step(&run, &evd_command_adjudicate, 0, 17, json_of("{" VOTE ",'inputs':[%s,%s]}", first.text, second.text));
    step(&run, &evd_command_get_screening, 0, 4, NULL);
    step(&run, &evd_command_list_outcomes, 0, 5, NULL);
    step(&run, &evd_command_list_own_votes, 2, 8, NULL);
    step(&run, &evd_command_set_highlights, 0, 5, json_of("{'baseVersion':0,'include':['trial']}"));
    step(&run, &evd_command_get_highlights, 1, 2, NULL);
    step(&run, &evd_command_accept_finding, 0, 6, screening_body(&evd_command_accept_finding));
    step(&run, &evd_command_reopen_finding, 0, 8, screening_body(&evd_command_reopen_finding));
    step(&run, &evd_command_withdraw_vote, 2, 17, json_of("{'baseDecision':%s}", first.text));
    run_reports(&run);
    run_analyses(&run);
    step(&run, &evd_command_get_progress, 0, 9, NULL);
    step(&run, &evd_command_rebuild_progress, 0, 5, NULL);
    json_t *notice = json_array_get(json_object_get(step(&run, &evd_command_list_inbox, 2, 4, NULL)->body, "items"), 0);
    step(&run, &evd_command_mark_read, 2, 3, json_of("{'ids':['%s']}", text_of(&(struct reply){.body = notice}, "id")));
    step(&run, &evd_command_remind_member, 0, 6, json_of("{'investigatorId':%s}", quote(person(1)).text));
    step(&run, &evd_command_set_mail_preference, 2, 1, json_of("{'enabled':false}"));
    step(&run, &evd_command_get_mail_preference, 2, 1, NULL);
    step(&run, &evd_command_find_receipt, 2, 1, NULL);
    step(&run, &evd_command_set_name, 2, 2, json_of("{'name':'Ada'}"));
    run.ids.investigator = imports_id(step(&run, &evd_command_get_me, 2, 1, NULL), "id");
    step(&run, &evd_command_erase_person, 2, 3, NULL);
    step(&run, &evd_command_create_invitation, 0, 5, json_of("{'secret':" SOME_ID ",'roles':['reviewer']}"));
    run.ids.invitation = imports_id(&run.last, "id");
    step(&run, &evd_command_preview_join, 2, 5, json_of("{'secret':" SOME_ID "}"));
    step(&run, &evd_command_accept_invitation, 2, 10, json_of("{'secret':" SOME_ID "}"));
    step(&run, &evd_command_list_invitations, 0, 3, NULL);
    step(&run, &evd_command_revoke_invitation, 0, 5, NULL);
    step(&run, &evd_command_search_studies, 2, 1, NULL); /* with a query: test_search.c */
    step(&run, &evd_command_stream_events, 2, 2, NULL);
    step(&run, &evd_command_create_stream_ticket, 2, 3, NULL);
    step(&run, &evd_command_get_readiness, 0, 43, NULL);
    step(&run, &evd_command_set_statistics_mode, 0, 14, json_of("{'fold':true}"));
    reply_done(&run.last);
    return run.ids;
}
