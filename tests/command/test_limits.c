/* Two commands race for the last place below each limit, and readers serve a store that is past one. */
#include "../support/behind.h"
#include "../support/extraction.h"
#include "../support/imports.h"
#include "../support/publishing.h"
#include "../support/review.h"
#include "../support/scripted_store.h"
#include "../support/typist.h"

#include "evidenced/base/array.h"
#include "evidenced/commands/ranking.h"
#include "evidenced/domain/screening/reading.h"
#include "evidenced/domain/studies/discussion.h"
#include "evidenced/records/bson.h"
#include "evidenced/records/keys.h"
#include "evidenced/records/list.h"

/* The second house is another daemon on the same store, so no lane puts the two commands in order. */
static struct house house, beside;
static struct evd_arena arena;
static evd_uuid profile, screening, stages[2], *studies;
static unsigned key = 1000;

static void begin(void) {
    evd_arena_init(&arena, 16 * EVD_MIB);
    house_open_scripted(&house, 0);
    house_furnish(&house, 1, 2);
}

static void end(void) {
    house_close(&house);
    evd_arena_done(&arena);
    free(studies);
    studies = NULL;
}

static const char *id_text(evd_uuid id) {
    char text[EVD_UUID_TEXT_BYTES + 1];
    evd_uuid_format(id, text);
    return evd_text_print(&arena, "%s", text).bytes;
}

static enum evd_outcome_code code_of(struct reply reply) {
    const enum evd_outcome_code code = reply.code;
    reply_done(&reply);
    return code;
}

/* Takes `body`. */
static struct reply post(struct house *at, const struct evd_command *command, struct evd_ids ids, unsigned who,
                         char *body) {
    ids.project = house.project;
    const struct reply reply = ask(at, command, ids, person(who), command_id(key++), body);
    free(body);
    return reply;
}

static evd_uuid create(const struct evd_command *command, char *body) {
    struct reply reply = post(&house, command, (struct evd_ids){0}, 0, body);
    ck_assert_int_eq(reply.code, EVD_OK);
    const evd_uuid id = imports_id(&reply, "id");
    reply_done(&reply);
    return id;
}

/* Records that are stored behind the runtime's back, thousands in one commit. */
static struct {
    struct evd_write *items;
    size_t count;
} planted;

static void plant(const struct evd_type *type, struct evd_record *record) {
    record->project_id = house.project;
    record->version = 1;
    *EVD_LIST_APPEND(&arena, planted) =
        (struct evd_write){.kind = EVD_INSERT,
                           .key = {.project = house.project, .id = record->id, .in = type->in},
                           .after = evd_bson_encode(type, record, &arena)};
}

static void commit_planted(void) {
    const int64_t deadline_ms = evd_clock_monotonic_ms(house.time) + EVD_LIMIT_DEADLINE_MS;
    struct evd_txn *txn;
    ck_assert_int_eq(evd_txn_open(house.store, EVD_READ_SNAPSHOT, deadline_ms, &arena, &txn).status, EVD_STORE_OK);
    ck_assert_int_eq(evd_txn_commit(txn, planted.items, planted.count).status, EVD_STORE_OK);
    evd_txn_close(txn);
    planted.count = 0;
}

/* A rival asks for one more of what is limited. Each `number` asks for another one. */
typedef struct reply rival(struct house *at, unsigned number);

enum { FIRST_RIVAL = 0, SECOND_RIVAL = 1, LATECOMER = 2, FIRST_FILLER = 3 };

static void fill(rival *add, unsigned count) {
    for (unsigned i = 0; i < count; i++)
        ck_assert_int_eq(code_of(add(&house, FIRST_FILLER + i)), EVD_OK);
}

/* Stages and model runs. */

static void add_screening(void) {
    profile = create(&evd_command_create_profile, json_of("{'name':'P','definition':{'agreement':{'mode':'single'}}}"));
    const struct evd_ids ids = {.profile = profile};
    ck_assert_int_eq(code_of(post(&house, &evd_command_publish_profile, ids, 0, json_of("{'baseVersion':1}"))), EVD_OK);
    screening = create(&evd_command_create_stage, json_of("{'name':'S','profileId':'%s'}", id_text(profile)));
}

static struct reply start_run(struct house *at, unsigned number) {
    return post(
        at, &evd_command_start_model_run, (struct evd_ids){.stage = screening}, 0,
        json_of("{'profileVersion':1,'model':'m%u','origin':'https://models.test','prompt':'Screen.'}", number));
}

static void fill_runs(void) {
    add_screening();
    fill(start_run, EVD_MOST_MODEL_RUNS - 1);
}

static struct reply add_stage(struct house *at, unsigned number) {
    return post(at, &evd_command_create_stage, (struct evd_ids){0}, 0, json_of("{'name':'S%u'}", number));
}

static void fill_stages(void) {
    fill(add_stage, 200 - 2 - 1);
}

static struct reply add_ranked_stage(struct house *at, unsigned number) {
    return post(at, &evd_command_create_stage, (struct evd_ids){0}, 0,
                json_of("{'name':'S%u','profileId':'%s','order':'priority'}", number, id_text(profile)));
}

static struct reply rank_stage(struct house *at, unsigned number) {
    if (number == LATECOMER) return add_ranked_stage(at, number);
    return post(at, &evd_command_publish_stage_settings, (struct evd_ids){.stage = stages[number]}, 0,
                json_of("{'baseVersion':1,'order':'priority'}"));
}

static void fill_ranked_stages(void) {
    add_screening();
    stages[0] = screening;
    stages[1] = create(&evd_command_create_stage, json_of("{'name':'T','profileId':'%s'}", id_text(profile)));
    fill(add_ranked_stage, EVD_RANKED_STAGES - 1);
}

static struct reply bind_stage(struct house *at, unsigned number) {
    return post(at, &evd_command_create_stage, (struct evd_ids){0}, 0,
                json_of("{'name':'S%u','formId':'%s'}", number, id_text(house.form)));
}

static void fill_bound_stages(void) {
    fill(bind_stage, EVD_LIMIT_BOUND_STAGES - 2 - 1);
}

/* Members. */

static struct reply add_member(struct house *at, unsigned number) {
    return post(at, &evd_command_set_member, (struct evd_ids){0}, 0,
                json_of("{'investigatorId':'%s','roles':['reviewer']}", id_text(person(50 + number))));
}

static void plant_members(size_t total) {
    for (size_t i = behind_count(&house, EVD_INDEX_memberships, NULL, 0); i < total; i++) {
        const evd_uuid who = person(10000 + (unsigned)i);
        struct evd_membership member = {.base.id = evd_membership_id(house.project, who), .investigator = who};
        plant(&evd_type_membership, &member.base);
    }
    commit_planted();
}

static void fill_members(void) {
    plant_members(EVD_LIMIT_PROJECT_MEMBERS - 1);
}

/* What a reviewer adds to a study. */

static struct reply upload(struct house *at, unsigned number) {
    return post(at, &evd_command_upload_file, (struct evd_ids){.study = house.study}, 1, json_of("File %u", number));
}

static void fill_files(void) {
    fill(upload, EVD_LIMIT_STUDY_FILES - 1);
}

static struct reply write_message(struct house *at, unsigned number) {
    return post(at, &evd_command_write_message, (struct evd_ids){.study = house.study}, 1,
                json_of("{'stageId':'%s','text':'Message %u'}", id_text(house.stage), number));
}

static void fill_own_messages(void) {
    fill(write_message, EVD_MOST_MEMBER_MESSAGES - 1);
}

static void fill_all_messages(void) {
    for (unsigned i = 1; i < EVD_MOST_STUDY_MESSAGES; i++) {
        struct evd_study_message message = {.base.id = command_id(100000 + i),
                                            .study = house.study,
                                            .stage = house.stage,
                                            .steps = &(struct evd_stage_steps){.form = house.form},
                                            .kind = evd_name_of(EVD_DISCUSSION_MESSAGE),
                                            .author = person(2),
                                            .written_at = house.clock.wall_ms};
        plant(&evd_type_study_message, &message.base);
    }
    commit_planted();
}

static struct reply autosave(struct house *at, unsigned who, unsigned tab) {
    struct typist typist = typist_new(at, who, tab);
    char *content = typed("q1", evd_text_print(&arena, "Tab %u", tab).bytes);
    const struct reply reply = typist_put(&typist, content);
    free(content);
    return reply;
}

static struct reply begin_draft(struct house *at, unsigned number) {
    return autosave(at, 1 + number, number);
}

/* Autosaves stop 64 short of the limit, which leaves room for Saves. */
static void fill_sessions(void) {
    for (unsigned i = 1; i < EVD_LIMIT_SESSION_HEADS - 64; i++) {
        struct evd_form_session session = {
            .base.id = command_id(100000 + i), .study = house.study, .form = house.form, .author = person(10000 + i)};
        plant(&evd_type_form_session, &session.base);
    }
    commit_planted();
}

/* Another tab holds the draft, so the autosave is refused. What counts here is whether its text was kept. */
static struct reply keep_copy(struct house *at, unsigned number) {
    struct reply reply = autosave(at, 1, 1 + number);
    if (json_is_string(json_object_get(reply.body, "copyId"))) reply.code = EVD_OK;
    return reply;
}

static void fill_copies(void) {
    ck_assert_int_eq(code_of(autosave(&house, 1, 0)), EVD_OK);
    fill(keep_copy, EVD_LIMIT_DRAFT_COPIES - 1);
}

/* A reviewer's workload. */

static struct reply claim(struct house *at, unsigned number) {
    return post(at, &evd_command_claim_study, (struct evd_ids){.stage = house.stage, .study = studies[number]}, 1,
                json_of("{}"));
}

static void fill_claims(void) {
    studies = review_studies(&house, FIRST_FILLER + EVD_LIMIT_REVIEWER_CLAIMS / 4);
    fill(claim, EVD_LIMIT_REVIEWER_CLAIMS / 4 - 1);
}

static struct reply save_unclaimed(struct house *at, unsigned number) {
    return post(at, &evd_command_save, review_ids(&house, studies[number]), 1, save_body(&house, NULL, 1, 1, "a"));
}

static void allow_one_unfinished(void) {
    studies = review_studies(&house, FIRST_FILLER);
    const struct reply reply = post(&house, &evd_command_publish_stage_settings, (struct evd_ids){.stage = house.stage},
                                    0, json_of("{'baseVersion':1,'maxUnfinishedStudies':1}"));
    ck_assert_int_eq(code_of(reply), EVD_OK);
    operations_finish(&house);
}

/* The race. */

enum precision { EXACT, APPROXIMATE }; /* docs/api/limits.md names the approximate ones */

static const struct limit {
    const char *name;
    void (*leave_one_place)(void);
    rival *add;
    enum precision precision;
    enum evd_outcome_code refusal;
} limits[] = {
    {"model runs", fill_runs, start_run, EXACT, EVD_SIZE_LIMIT_EXCEEDED},
    {"stages", fill_stages, add_stage, EXACT, EVD_SIZE_LIMIT_EXCEEDED},
    {"new stages with priority order", fill_ranked_stages, add_ranked_stage, EXACT, EVD_SIZE_LIMIT_EXCEEDED},
    {"stages changed to priority order", fill_ranked_stages, rank_stage, EXACT, EVD_SIZE_LIMIT_EXCEEDED},
    {"stages of a form", fill_bound_stages, bind_stage, EXACT, EVD_SIZE_LIMIT_EXCEEDED},
    {"members", fill_members, add_member, EXACT, EVD_SIZE_LIMIT_EXCEEDED},
    {"files of a study", fill_files, upload, EXACT, EVD_SIZE_LIMIT_EXCEEDED},
    {"claims in a stage", fill_claims, claim, EXACT, EVD_REFUSED},
    {"unfinished studies", allow_one_unfinished, save_unclaimed, EXACT, EVD_REFUSED},
    {"messages of a member", fill_own_messages, write_message, APPROXIMATE, EVD_SIZE_LIMIT_EXCEEDED},
    {"messages on a study", fill_all_messages, write_message, APPROXIMATE, EVD_SIZE_LIMIT_EXCEEDED},
    {"sessions on a form", fill_sessions, begin_draft, APPROXIMATE, EVD_SIZE_LIMIT_EXCEEDED},
    {"copies of a draft", fill_copies, keep_copy, APPROXIMATE, EVD_SIZE_LIMIT_EXCEEDED},
};

struct interruption {
    const struct limit *limit;
    bool has_succeeded;
};

/* Runs between the first rival's read and its commit. An upload first commits its bytes, which decides nothing. */
static void interrupt(void *self, const struct evd_write *writes, size_t count) {
    struct interruption *interruption = self;
    bool decides = false;
    for (size_t i = 0; i < count; i++)
        decides |= writes[i].key.in != EVD_IN_FILE_CONTENT && writes[i].key.in != EVD_IN_FILE_CHUNK;
    if (!decides) return;
    scripted_before_commit(house.script, NULL, NULL);
    interruption->has_succeeded = code_of(interruption->limit->add(&beside, SECOND_RIVAL)) == EVD_OK;
}

static void race(const struct limit *limit) {
    struct interruption interruption = {.limit = limit};
    begin();
    limit->leave_one_place();
    house_open_beside(&beside, 0, scripted_inner(house.script), NULL);
    house_know(&beside, &house);
    beside.clock.wall_ms = house.clock.wall_ms;
    scripted_before_commit(house.script, interrupt, &interruption);
    const enum evd_outcome_code overtaken = code_of(limit->add(&house, FIRST_RIVAL));
    const enum evd_outcome_code late = code_of(limit->add(&house, LATECOMER));
    ck_assert_msg(interruption.has_succeeded, "%s: the last place was not free", limit->name);
    ck_assert_msg(overtaken == (limit->precision == EXACT ? limit->refusal : EVD_OK),
                  "%s: the overtaken command got %s", limit->name, evd_outcome_entry_of(overtaken)->name);
    ck_assert_msg(late == limit->refusal, "%s: a later command got %s", limit->name, evd_outcome_entry_of(late)->name);
    house_close(&beside);
    end();
}

START_TEST(a_race_passes_only_the_approximate_limits) {
    for (size_t i = 0; i < EVD_COUNT_OF(limits); i++)
        race(&limits[i]);
}
END_TEST

/* Stores that are past a limit. */

static size_t occurrences(const char *text, const char *part) {
    size_t count = 0;
    for (const char *at = strstr(text, part); at != NULL; at = strstr(at + 1, part))
        count++;
    return count;
}

START_TEST(the_manuscript_reports_all_of_107_model_runs) {
    begin();
    add_screening();
    struct reply started = start_run(&house, 0);
    struct evd_model_run *run = BEHIND_READ(&house, model_run, imports_id(&started, "id"), &arena);
    reply_done(&started);
    for (unsigned i = 1; i < 107; i++) {
        run->base.id = command_id(100000 + i);
        plant(&evd_type_model_run, &run->base);
    }
    commit_planted();
    struct streamed manuscript = ask_streamed(&house, &evd_command_export_manuscript_markdown,
                                              (struct evd_ids){.project = house.project}, house.admin, 100);
    ck_assert_int_eq(manuscript.code, EVD_OK);
    ck_assert_uint_eq(occurrences(manuscript.bytes, "was tried for a second reading"), 107);
    ck_assert_uint_eq(occurrences(manuscript.bytes, "was given this prompt"), 107);
    streamed_done(&manuscript);
    ck_assert_int_eq(code_of(start_run(&house, 1)), EVD_SIZE_LIMIT_EXCEEDED);
    end();
}
END_TEST

START_TEST(the_trainer_finds_every_stage_with_priority_order) {
    enum { STAGES = 3 * EVD_RANKED_STAGES };
    begin();
    add_screening();
    for (unsigned i = 0; i < STAGES; i++) {
        const evd_uuid stage =
            create(&evd_command_create_stage, json_of("{'name':'S','profileId':'%s'}", id_text(profile)));
        struct evd_settings_version *settings =
            BEHIND_READ(&house, settings_version, evd_settings_version_id(house.project, stage, 1), &arena);
        settings->order = evd_name_of(EVD_ORDER_PRIORITY);
        BEHIND_REPLACE(&house, settings_version, settings);
    }
    struct asked *listing = asked_new(&house, &evd_list_ranked_stages, (struct evd_ids){.project = house.project},
                                      evd_uuid_nil(), evd_uuid_nil(), NULL);
    asked_go(listing);
    asked_await(listing);
    ck_assert_uint_eq(((const struct evd_ranked_stages *)asked_call(listing)->state)->count, STAGES);
    asked_drop(listing);
    end();
}
END_TEST

START_TEST(a_study_lists_more_files_than_its_limit) {
    begin();
    fill(upload, 1);
    const struct evd_ids ids = {.project = house.project, .study = house.study};
    struct reply list = ask_ok(&house, &evd_command_list_files, ids, house.admin, evd_uuid_nil(), NULL);
    const struct reply first = {.body = json_array_get(json_object_get(list.body, "items"), 0)};
    struct evd_study_file *file = BEHIND_READ(&house, study_file, imports_id(&first, "id"), &arena);
    reply_done(&list);
    for (unsigned i = 0; i < EVD_LIMIT_STUDY_FILES; i++) {
        file->base.id = command_id(100000 + i);
        plant(&evd_type_study_file, &file->base);
    }
    commit_planted();
    list = ask_ok(&house, &evd_command_list_files, ids, house.admin, evd_uuid_nil(), NULL);
    ck_assert_uint_eq(json_array_size(json_object_get(list.body, "items")), EVD_LIMIT_STUDY_FILES + 1);
    reply_done(&list);
    end();
}
END_TEST

START_TEST(archiving_reaches_more_members_than_the_limit) {
    enum { MEMBERS = EVD_LIMIT_PROJECT_MEMBERS + 5 };
    begin();
    plant_members(MEMBERS);
    const struct reply reply =
        post(&house, &evd_command_set_enrolment, (struct evd_ids){0}, 0, json_of("{'enrolled':false}"));
    ck_assert_int_eq(code_of(reply), EVD_OK);
    for (unsigned i = 10; i < MEMBERS; i++)
        ck_assert(
            BEHIND_READ(&house, membership, evd_membership_id(house.project, person(10000 + i)), &arena)->archived);
    end();
}
END_TEST

/* A publication that asks for additions lists the members who cannot extract, in a list of bounded length. */
START_TEST(a_command_is_refused_if_it_would_store_a_list_that_cannot_be_read) {
    begin();
    plant_members(EVD_LIMIT_PROJECT_MEMBERS + 20);
    const struct evd_ids ids = {.form = house.form};
    const int version = (int)BEHIND_READ(&house, form, house.form, &arena)->base.version;
    struct reply edit = post(&house, &evd_command_edit_form, ids, 0,
                             json_of("{'baseVersion':%d,'questions':[{'id':'q1','kind':'text','label':'One'},"
                                     "{'id':'q2','kind':'text','label':'Two'}]}",
                                     version));
    ck_assert_int_eq(code_of(edit), EVD_OK);
    struct reply publication =
        post(&house, &evd_command_publish_form, ids, 0,
             json_of("{'baseVersion':%d,'policy':{'completed':'keepCounted','askAdditions':true}}", version + 1));
    ck_assert_int_eq(code_of(publication), EVD_SIZE_LIMIT_EXCEEDED);
    ck_assert_int_eq(BEHIND_READ(&house, form, house.form, &arena)->published_seq, 1);
    end();
}
END_TEST

EVD_TEST_MAIN("commands: limits", a_race_passes_only_the_approximate_limits,
              the_manuscript_reports_all_of_107_model_runs, the_trainer_finds_every_stage_with_priority_order,
              a_study_lists_more_files_than_its_limit, archiving_reaches_more_members_than_the_limit,
              a_command_is_refused_if_it_would_store_a_list_that_cannot_be_read)
