/*
 * The standing scenario for arms. Two reviewers rename, correct, exchange, remove and add the arms of finalised trials,
 * alone or both alike, and a reconciler pairs what is left apart. After each step the plot must have the final events
 * of each trial whose arms all descend from sorted ones, and a comparison must keep the arms together that were one.
 */
#include "standing.h"

#include "evidenced/base/array.h"

#include <stdlib.h>

/* An arm's role is what the paper says it is. Each name begins with its role's digit, which only the model reads. */
enum { CONTROL, ROLES = 4, NO_ROLE = ROLES };
enum { EXTRACTORS = 2, ARM_STEPS = 60, NAME_BYTES = 24, MOST_EVENTS = 30 };
enum { FIRST_NAME }; /* the one that is sorted */

struct entered_arm {
    bool exists;
    unsigned instance, name, events;
    unsigned final_role; /* that it had in the final answers; NO_ROLE if they are not made from it */
};

struct final_arm {
    bool exists, is_sorted;
    unsigned name, events;
};

struct arm_trial {
    struct entered_arm entered[EXTRACTORS][ROLES];
    struct final_arm final[ROLES];
    evd_uuid gold;
    bool has_changed; /* since it was finalised */
};

struct arms_model {
    struct chain *chain;
    struct arm_trial trials[TRIALS];
    unsigned serial; /* of instances and names */
};

static unsigned role_in(const json_t *name) {
    return (unsigned)(json_string_value(name)[0] - '0');
}

static bool asks(const json_t *answer, const char *question) {
    return strcmp(string_in(answer, "question"), question) == 0;
}

static json_t *arm_step(const json_t *answer) {
    return json_array_get(json_object_get(answer, "path"), 0);
}

/* Takes `request`. */
static json_t *must_send(struct chain *chain, const struct evd_command *command, unsigned who, json_t *request) {
    char *body = json_dumps(request, 0);
    json_decref(request);
    return chain_must(chain, command, who, body);
}

/* Extractions. */

static json_t *step_of(const char *unit, unsigned instance) {
    char id[EVD_UUID_TEXT_BYTES + 1];
    evd_uuid_format(command_id(2 * instance + (strcmp(unit, "arm") == 0)), id);
    return json_pack("{s:s, s:s}", "question", unit, "element", id);
}

/* Takes `value`. */
static void put_answer(json_t *changes, const json_t *saved, const char *question, json_t *path, json_t *value) {
    json_t *revision = NULL;
    for (size_t i = 0; i < json_array_size(saved); i++) {
        const json_t *each = json_array_get(saved, i);
        if (asks(each, question) && json_equal(json_object_get(each, "path"), path))
            revision = json_object_get(each, "revision");
    }
    json_array_append_new(changes, json_pack("{s:s, s:O, s:o, s:O?}", "question", question, "path", path, "value",
                                             value, "baseRevision", revision));
}

static void put_arm(json_t *changes, const json_t *saved, const struct entered_arm *arm, unsigned role) {
    char name[NAME_BYTES];
    (void)snprintf(name, sizeof name, "%u arm %u", role, arm->name);
    json_t *path = json_pack("[o]", step_of("arm", arm->instance));
    json_t *inner = json_pack("[o, o]", step_of("arm", arm->instance), step_of("outcome", arm->instance));
    put_answer(changes, saved, "arm", path, json_string(name));
    put_answer(changes, saved, "control", path, json_boolean(role == CONTROL));
    put_answer(changes, saved, "outcome", inner, json_string("Death"));
    put_answer(changes, saved, "events", inner, json_integer(arm->events));
    put_answer(changes, saved, "n", inner, json_integer(100));
    json_decref(path);
    json_decref(inner);
}

/* The saved arms that `changes` lacks. */
static json_t *removed_arms(const json_t *saved, const json_t *changes) {
    json_t *withdrawn = json_array();
    for (size_t i = 0; i < json_array_size(saved); i++) {
        const json_t *each = json_array_get(saved, i);
        bool stays = !asks(each, "arm");
        for (size_t at = 0; at < json_array_size(changes); at++)
            stays |= json_equal(arm_step(json_array_get(changes, at)), arm_step(each));
        if (!stays)
            json_array_append_new(withdrawn, json_pack("{s:s, s:[O]}", "question", "arm", "path", arm_step(each)));
    }
    return withdrawn;
}

static void complete_form(struct arms_model *model, unsigned study, unsigned extractor) {
    struct chain *chain = model->chain;
    struct arm_trial *trial = &model->trials[study];
    const unsigned who = chain->first_reviewer + extractor;
    json_t *session =
        chain_try(chain, &evd_command_get_session, who, NULL) ? json_incref(chain->last.body) : json_object();
    json_t *changes = json_array();
    const json_t *saved = json_object_get(session, "answers");
    for (unsigned role = 0; role < ROLES; role++)
        if (trial->entered[extractor][role].exists) put_arm(changes, saved, &trial->entered[extractor][role], role);
    must_send(chain, &evd_command_complete, who,
              json_pack("{s:o, s:O?, s:n, s:i, s:o, s:o}", "stage",
                        json_loads(ID(chain->ids.stage), JSON_DECODE_ANY, NULL), "baseVersion",
                        json_object_get(session, "versionId"), "draft", "formVersion", 1, "withdrawn",
                        removed_arms(saved, changes), "answers", changes));
    json_decref(session);
    trial->has_changed = true;
}

static struct entered_arm new_arm(struct arms_model *model, unsigned events) {
    return (struct entered_arm){
        .exists = true, .instance = ++model->serial, .name = FIRST_NAME, .events = events, .final_role = NO_ROLE};
}

enum { RENAMES = 1, CORRECTS = 2, REMOVES_OR_ADDS = 4 };

/* One reviewer, or both alike. */
static bool edit_arm(struct arms_model *model, struct target at, unsigned edits) {
    struct chain *chain = model->chain;
    const unsigned role = below(chain, ROLES), events = 1 + below(chain, MOST_EVENTS),
                   name = below(chain, 6) == 0 ? FIRST_NAME : ++model->serial;
    const bool is_both = below(chain, 2) == 0;
    if (edits == REMOVES_OR_ADDS && role == CONTROL) return false;
    for (unsigned extractor = 0; extractor < EXTRACTORS; extractor++) {
        struct entered_arm *arm = &model->trials[at.study].entered[extractor][role];
        if (!is_both && chain->first_reviewer + extractor != at.who) continue;
        if (edits & RENAMES) arm->name = name;
        if (edits & CORRECTS) arm->events = events;
        if (edits & REMOVES_OR_ADDS) *arm = arm->exists ? ((struct entered_arm){0}) : new_arm(model, events);
        complete_form(model, at.study, extractor);
    }
    return true;
}

static bool rename_arm(struct arms_model *model, struct target at) {
    return edit_arm(model, at, RENAMES);
}

static bool correct_arm(struct arms_model *model, struct target at) {
    return edit_arm(model, at, CORRECTS);
}

static bool rename_and_correct_arm(struct arms_model *model, struct target at) {
    return edit_arm(model, at, RENAMES | CORRECTS);
}

static bool remove_or_add_arm(struct arms_model *model, struct target at) {
    return edit_arm(model, at, REMOVES_OR_ADDS);
}

/* Both had mixed up a treatment and the control. They exchange the names and the mark, and leave the numbers. */
static bool exchange_arms(struct arms_model *model, struct target at) {
    struct arm_trial *trial = &model->trials[at.study];
    const unsigned role = 1 + below(model->chain, ROLES - 1);
    if (trial->has_changed || !trial->entered[0][role].exists || !trial->entered[1][role].exists) return false;
    for (unsigned extractor = 0; extractor < EXTRACTORS; extractor++) {
        struct entered_arm *arms = trial->entered[extractor];
        const struct entered_arm control = arms[CONTROL], treated = arms[role];
        arms[CONTROL] = treated;
        arms[CONTROL].name = control.name;
        arms[role] = control;
        arms[role].name = treated.name;
        complete_form(model, at.study, extractor);
    }
    return true;
}

/* Final answers. */

static struct final_arm final_arm_in(const json_t *answers, unsigned role) {
    struct final_arm arm = {0};
    const json_t *step = NULL;
    for (size_t i = 0; i < json_array_size(answers); i++) {
        const json_t *each = json_array_get(answers, i), *value = json_object_get(each, "value");
        if (!asks(each, "arm") || role_in(value) != role) continue;
        ck_assert_msg(!arm.exists, "the arm %s is final twice", json_string_value(value));
        arm.exists = true;
        arm.name = (unsigned)strtoul(strrchr(json_string_value(value), ' '), NULL, 10);
        step = arm_step(each);
    }
    for (size_t i = 0; arm.exists && i < json_array_size(answers); i++) {
        const json_t *each = json_array_get(answers, i);
        if (asks(each, "events") && json_equal(arm_step(each), step))
            arm.events = (unsigned)json_integer_value(json_object_get(each, "value"));
    }
    return arm;
}

/* An arm keeps its intervention if it keeps a reviewer's instance, or the name. Its numbers play no part. */
static void note_gold(struct arms_model *model, unsigned study) {
    struct arm_trial *trial = &model->trials[study];
    chain_select(model->chain, EXTRACTION, study);
    const json_t *answers = json_object_get(chain_must(model->chain, &evd_command_get_gold, ADMIN, NULL), "answers");
    const evd_uuid gold = imports_id(&model->chain->last, "goldId");
    if (evd_uuid_equal(gold, trial->gold)) return;
    for (unsigned role = 0; role < ROLES; role++) {
        struct final_arm next = final_arm_in(answers, role);
        bool continues = next.name == trial->final[role].name;
        for (unsigned extractor = 0; extractor < EXTRACTORS; extractor++) {
            struct entered_arm *arm = &trial->entered[extractor][role];
            continues |= arm->exists && arm->final_role == role;
            arm->final_role = next.exists ? role : NO_ROLE;
        }
        next.is_sorted = next.exists && (next.name == FIRST_NAME || (continues && trial->final[role].is_sorted));
        trial->final[role] = next;
    }
    trial->gold = gold;
    trial->has_changed = false;
}

static bool approve_arms(struct arms_model *model, struct target at) {
    (void)at;
    chain_must(model->chain, &evd_command_approve_unanimous, ADMIN, json_of("{}"));
    for (unsigned study = 0; study < TRIALS; study++)
        note_gold(model, study);
    return true;
}

/* Finds the comparison's rows for the names of this role's arms, and returns their number. */
static unsigned find_arm_rows(struct chain *chain, const json_t *comparison, unsigned role,
                              const json_t *ret_rows[static EXTRACTORS]) {
    const json_t *rows = json_object_get(comparison, "rows");
    unsigned count = 0;
    for (size_t i = 0; i < json_array_size(rows); i++) {
        const json_t *row = json_array_get(rows, i), *values = json_object_get(row, "values");
        if (!asks(row, "arm") || !standing_has_values(row) ||
            role_in(json_object_get(json_array_get(values, 0), "value")) != role)
            continue;
        const json_t *last = json_object_get(json_array_get(values, json_array_size(values) - 1), "value");
        CHAIN_EXPECT(chain, role_in(last) == role && count < EXTRACTORS, "%s is lined up with another arm",
                     json_string_value(last));
        ret_rows[count++] = row;
    }
    return count;
}

/* The pairs that the comparison came with, and one for each arm that it has twice. */
static json_t *all_pairs(struct chain *chain, const json_t *comparison) {
    json_t *pairs = json_array();
    json_array_extend(pairs, json_object_get(json_object_get(comparison, "saved"), "pairs"));
    for (unsigned role = 0; role < ROLES; role++) {
        const json_t *rows[EXTRACTORS];
        if (find_arm_rows(chain, comparison, role, rows) < EXTRACTORS) continue;
        json_array_append_new(pairs, json_pack("{s:O, s:O}", "instance", json_object_get(arm_step(rows[0]), "element"),
                                               "sameAs", json_object_get(arm_step(rows[1]), "element")));
    }
    return pairs;
}

/* Takes some reviewer's value in each row of the arm, or leaves out an arm that only one has. */
static void choose_arm(struct chain *chain, const json_t *rows, const json_t *arm, json_t *resolution) {
    const bool leaves_out = json_array_size(json_object_get(arm, "values")) == 1 && below(chain, 2) == 0;
    for (size_t i = 0; i < json_array_size(rows); i++) {
        const json_t *row = json_array_get(rows, i), *values = json_object_get(row, "values");
        if (!standing_has_values(row) || !json_equal(arm_step(row), arm_step(arm))) continue;
        json_t *place =
            json_pack("{s:O, s:O}", "question", json_object_get(row, "question"), "path", json_object_get(row, "path"));
        json_array_append(json_object_get(resolution, "confirmed"), place);
        json_t *choice = json_deep_copy(place);
        json_decref(place);
        json_array_append_new(json_object_get(resolution, leaves_out ? "withdrawn" : "answers"), choice);
        if (leaves_out) continue;
        const json_t *taken = json_array_get(values, below(chain, (unsigned)json_array_size(values)));
        json_object_set(choice, "value", json_object_get(taken, "value"));
        json_object_set_new(choice, "baseRevision", json_null());
    }
}

static json_t *task_request(const json_t *comparison, json_t *resolution) {
    const json_t *task = json_object_get(comparison, "task");
    return json_pack("{s:O, s:O, s:O?, s:O?, s:O}", "generation", json_object_get(task, "generation"), "inputEtag",
                     json_object_get(comparison, "inputEtag"), "baseGold", json_object_get(task, "goldId"),
                     "baseVersion", json_object_get(task, "versionId"), "resolution", resolution);
}

static bool reconcile_arms(struct arms_model *model, struct target at) {
    struct chain *chain = model->chain;
    chain_must(chain, &evd_command_start_task, ADMIN, NULL);
    const json_t *first = chain_must(chain, &evd_command_get_comparison, ADMIN, NULL);
    json_t *resolution = json_pack("{s:[], s:[], s:[], s:o, s:O}", "answers", "withdrawn", "confirmed", "pairs",
                                   all_pairs(chain, first), "inputEtag", json_object_get(first, "inputEtag"));
    must_send(chain, &evd_command_save_reconciliation, ADMIN, task_request(first, resolution));
    const json_t *paired = chain_must(chain, &evd_command_get_comparison, ADMIN, NULL);
    for (unsigned role = 0; role < ROLES; role++) {
        const json_t *rows[EXTRACTORS];
        if (find_arm_rows(chain, paired, role, rows) > 0)
            choose_arm(chain, json_object_get(paired, "rows"), rows[0], resolution);
    }
    must_send(chain, &evd_command_complete_reconciliation, ADMIN, task_request(paired, resolution));
    json_decref(resolution);
    note_gold(model, at.study);
    return true;
}

/* Checks. */

static json_t *fetch_json(struct chain *chain, const struct evd_command *command) {
    struct streamed file = chain_download(chain, chain_request(chain, command, ADMIN, NULL), NULL);
    json_t *json = json_loadb(file.bytes, file.size_bytes, 0, NULL);
    streamed_done(&file);
    return json;
}

static unsigned events_of(const json_t *row, const char *side) {
    return (unsigned)strtoul(string_in(json_object_get(row, side), "events"), NULL, 10);
}

static void check_plot(struct arms_model *model) {
    struct chain *chain = model->chain;
    json_t *result = fetch_json(chain, &evd_command_export_analysis_result);
    const json_t *rows = json_object_get(result, "rows");
    unsigned treated[TRIALS] = {0}, control[TRIALS] = {0};
    for (size_t i = 0; i < json_array_size(rows); i++) {
        const unsigned study = chain_study_index(chain, string_in(json_array_get(rows, i), "studyId"));
        treated[study] += events_of(json_array_get(rows, i), "intervention");
        control[study] += events_of(json_array_get(rows, i), "comparator");
    }
    json_decref(result);
    for (unsigned study = 0; study < TRIALS; study++) {
        const struct final_arm *final = model->trials[study].final;
        unsigned sum = 0;
        bool waits = false; /* for an arm that descends from no sorted one */
        for (unsigned role = 0; role < ROLES; role++) {
            sum += role == CONTROL ? 0 : final[role].events;
            waits |= final[role].exists && !final[role].is_sorted;
        }
        if (waits) sum = 0;
        const unsigned compared = sum == 0 ? 0 : final[CONTROL].events;
        CHAIN_EXPECT(chain, treated[study] == sum && control[study] == compared,
                     "the plot has %u against %u events for study %u, not %u against %u", treated[study],
                     control[study], study, sum, compared);
    }
}

static void check_lineup(struct arms_model *model, unsigned study) {
    struct chain *chain = model->chain;
    const struct arm_trial *trial = &model->trials[study];
    chain_select(chain, EXTRACTION, study);
    chain_must(chain, &evd_command_start_task, ADMIN, NULL);
    const json_t *comparison = chain_must(chain, &evd_command_get_comparison, ADMIN, NULL);
    for (unsigned role = 0; role < ROLES; role++) {
        const json_t *rows[EXTRACTORS];
        const unsigned count = find_arm_rows(chain, comparison, role, rows);
        bool was_one = true;
        for (unsigned extractor = 0; extractor < EXTRACTORS; extractor++)
            was_one &= trial->entered[extractor][role].exists && trial->entered[extractor][role].final_role == role;
        CHAIN_EXPECT(chain, count == 1 || !(was_one || role == CONTROL), "study %u has arm %u %u times", study, role,
                     count);
    }
    const json_t *generation = json_object_get(json_object_get(comparison, "task"), "generation");
    chain_must(chain, &evd_command_release_task, ADMIN, json_of("{'generation':%lld}", json_integer_value(generation)));
}

/* Running. */

static void add_trial(struct arms_model *model, unsigned study) {
    struct chain *chain = model->chain;
    const json_t *added =
        chain_must(chain, &evd_command_add_studies, ADMIN, json_of("{'studies':[{'title':'T%u'}]}", study));
    const struct reply row = {.body = json_array_get(json_object_get(added, "rows"), 0)};
    chain->studies[chain->study_count++] = imports_id(&row, "studyId");
    chain_select(chain, EXTRACTION, study);
    for (unsigned extractor = 0; extractor < EXTRACTORS; extractor++) {
        for (unsigned role = 0; role < ROLES; role++)
            model->trials[study].entered[extractor][role] = new_arm(model, 1 + study + role);
        complete_form(model, study, extractor);
    }
}

/* All first names are sorted, as the control or as one intervention. */
static void add_analysis(struct chain *chain) {
    chain_must(chain, &evd_command_create_analysis, ADMIN,
               json_of("{'definition':{'name':'Death','formId':%s,'interventionId':'drug','comparatorId':'control',"
                       "'outcomes':['Death'],'times':[''],'measure':'RR'},'sorting':{'version':0,"
                       "'interventions':[{'id':'control','name':'Control'},{'id':'drug','name':'Drug'}],"
                       "'arms':[{'arm':'0 arm 0','interventionId':'control'},{'arm':'1 arm 0','interventionId':'drug'},"
                       "{'arm':'2 arm 0','interventionId':'drug'},{'arm':'3 arm 0','interventionId':'drug'}]}}",
                       ID(chain->ids.form)));
    chain->ids.analysis = imports_id(&chain->last, "id");
}

static void set_up_arms(struct arms_model *model) {
    struct chain *chain = model->chain;
    chain->first_reviewer = ADMIN + 1;
    chain->team = chain->target = EXTRACTORS;
    chain_must(chain, &evd_command_create_project, ADMIN,
               json_of("{'name':'Arms','setup':{'stages':[{'name':'S','form':{'capacity':{'target':2},'questions':["
                       "{'id':'arm','label':'arm','kind':'unit','measures':'arm'},"
                       "{'id':'control','label':'control','kind':'boolean','unit':'arm','measures':'control'},"
                       "{'id':'outcome','label':'outcome','kind':'unit','unit':'arm','measures':'outcome'},"
                       "{'id':'events','label':'events','kind':'integer','unit':'outcome','measures':'events'},"
                       "{'id':'n','label':'n','kind':'integer','unit':'outcome','measures':'participants'}]}}]}}"));
    chain->house.project = chain->ids.project = imports_id(&chain->last, "id");
    chain->house.admin = person(ADMIN);
    house_ask_to_see_all(&chain->house, chain->ids.project, person(ADMIN));
    const json_t *stages = json_object_get(chain_must(chain, &evd_command_list_stages, ADMIN, NULL), "items");
    const struct reply stage = {.body = json_array_get(stages, 0)};
    chain->stages[EXTRACTION].id = imports_id(&stage, "id");
    chain->ids.form = imports_id(&stage, "formId");
    for (unsigned extractor = 0; extractor < EXTRACTORS; extractor++)
        chain_must(
            chain, &evd_command_set_member, ADMIN,
            json_of("{'investigatorId':%s,'roles':['reviewer']}", ID(person(chain->first_reviewer + extractor))));
    for (unsigned study = 0; study < TRIALS; study++)
        add_trial(model, study);
    (void)approve_arms(model, (struct target){0});
    add_analysis(chain);
}

#define ARM_ACTION(name)                                                                                               \
    { #name, name }

/* One that is listed twice is twice as likely. */
static const struct arm_action {
    const char *name;
    bool (*run)(struct arms_model *model, struct target at);
} arm_actions[] = {ARM_ACTION(rename_arm),
                   ARM_ACTION(correct_arm),
                   ARM_ACTION(rename_and_correct_arm),
                   ARM_ACTION(rename_and_correct_arm),
                   ARM_ACTION(remove_or_add_arm),
                   ARM_ACTION(remove_or_add_arm),
                   ARM_ACTION(exchange_arms),
                   ARM_ACTION(approve_arms),
                   ARM_ACTION(reconcile_arms),
                   ARM_ACTION(reconcile_arms)};

void standing_run_arms(struct chain *chain) {
    struct arms_model model = {.chain = chain};
    set_up_arms(&model);
    while (chain->step < ARM_STEPS) {
        const struct arm_action *action = &arm_actions[below(chain, EVD_COUNT_OF(arm_actions))];
        const struct target at = chain_begin_step(chain, action->name, EXTRACTION, EXTRACTION);
        if (!action->run(&model, at)) continue;
        chain_print_step(chain, at);
        check_plot(&model);
        check_lineup(&model, at.study);
        chain->step++;
        evd_test_clock_advance(&chain->house.clock, 1);
    }
    imports_expect_sound(&(struct imports){.house = &chain->house});
}
