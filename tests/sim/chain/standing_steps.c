/* What the reviewers, the reconciler and the administrator do in the standing scenario. */
#include "standing.h"

#include <stdlib.h>

static struct trial *trial_of(struct standing *model, struct target at) {
    return &model->trials[at.study];
}

static struct reviewer *reviewer_of(struct standing *model, struct target at) {
    return &model->trials[at.study].reviewers[at.who];
}

/* Takes `request`. */
static bool send_json(struct chain *chain, const struct evd_command *command, unsigned who, json_t *request) {
    char *body = json_dumps(request, 0);
    json_decref(request);
    return chain_try(chain, command, who, body);
}

static void expect_success(struct chain *chain, bool succeeded) {
    if (!succeeded) CHAIN_EXPECT(chain, false, "it is refused: %s", json_dumps(chain->last.body, 0));
}

/* One of a set that is not empty. */
static unsigned draw_item(struct chain *chain, item_set items) {
    unsigned item;
    do
        item = below(chain, ITEMS);
    while (!has_item(items, item));
    return item;
}

/* From few values, so that reviewers often make the same mistake. */
static int draw_value(struct standing *model, unsigned item) {
    const int value = is_required(item) ? 1 + (int)below(model->chain, OPTIONS) : (int)below(model->chain, OPTIONS);
    return standing_mapped(model, model->published, item, value);
}

static int read_paper(struct standing *model, struct target at, unsigned item) {
    if (below(model->chain, 14) == 0) return draw_value(model, item);
    return standing_mapped(model, model->published, item, trial_of(model, at)->paper.values[item]);
}

/* Sessions. */

/* A new reference to her session; an empty object if she has none. */
static json_t *read_session(struct chain *chain, unsigned who) {
    return chain_try(chain, &evd_command_get_session, who, NULL) ? json_incref(chain->last.body) : json_object();
}

static json_t *session_request(struct chain *chain, const json_t *session) {
    json_t *stage = json_loads(ID(chain->ids.stage), JSON_DECODE_ANY, NULL);
    return json_pack("{s:o, s:O?, s:n}", "stage", stage, "baseVersion", json_object_get(session, "versionId"), "draft");
}

/* Only a lack of slots or a link may refuse it. The scenario never sends what its form would not. */
static bool hand_in(struct standing *model, struct target at, struct extract version, bool completes) {
    struct chain *chain = model->chain;
    struct trial *trial = trial_of(model, at);
    const struct reviewer *reviewer = reviewer_of(model, at);
    if (chain->has_left[at.who]) return false;
    if (model->slip.is_made) version.answers.values[model->slip.item] = model->slip.value;
    json_t *session = read_session(chain, at.who), *request = session_request(chain, session), *arms = NULL;
    if (reviewer->state == NO_SESSION && version.after > 0)
        arms = json_incref(json_object_get(chain_must(chain, &evd_command_get_prerequisites, at.who, NULL), "answers"));
    json_object_set_new(request, "formVersion", json_integer(version.version));
    standing_set_changes(model, request, json_object_get(session, "answers"), json_array_size(arms) > 0 ? arms : NULL,
                         version.answers);
    json_decref(session);
    json_decref(arms);
    const bool succeeded = send_json(chain, completes ? &evd_command_complete : &evd_command_save, at.who, request);
    const bool has_slot = reviewer->state == SAVED || reviewer->state == COMPLETED || trial->requested == at.who;
    expect_success(chain, succeeded || (chain->last.code != EVD_VALIDATION_FAILED &&
                                        (!has_slot || (chain->linked >> at.study & 1) != 0)));
    if (succeeded) {
        standing_note_version(model, trial, at.who, version, completes);
    } else if (string_in(chain->last.body, "copyId") != NULL) {
        chain->ids.copy = imports_id(&chain->last, "copyId");
        chain_must(chain, &evd_command_discard_draft_copy, at.who, NULL);
    }
    return succeeded;
}

/* Her answers on this version of the form: with its options, and with what she has not looked for yet. */
static struct extract filled_in(struct standing *model, struct target at, unsigned version) {
    const struct trial *trial = trial_of(model, at);
    struct extract next = reviewer_of(model, at)->current;
    if (!next.exists && trial->requested == at.who) next.after = next.sought = trial->requested_after;
    const item_set asked = standing_items(model, version) & ~standing_items(model, next.after),
                   unread = asked & ~standing_items(model, next.sought);
    for (unsigned item = 0; item < ITEMS; item++) {
        int *value = &next.answers.values[item];
        const bool is_due = has_item(is_required(item) ? asked : unread, item);
        *value =
            *value == BLANK && is_due ? read_paper(model, at, item) : standing_mapped(model, version, item, *value);
    }
    next.version = next.sought = version;
    return next;
}

bool standing_extract(struct standing *model, struct target at) {
    return reviewer_of(model, at)->state == NO_SESSION && !model->chain->has_left[at.who] &&
           hand_in(model, at, filled_in(model, at, model->published), below(model->chain, 6) > 0);
}

bool standing_upgrade(struct standing *model, struct target at) {
    struct chain *chain = model->chain;
    struct reviewer *reviewer = reviewer_of(model, at);
    if (chain->has_left[at.who] || !reviewer->current.exists || reviewer->current.version == model->published)
        return false;
    json_t *session = read_session(chain, at.who), *request = session_request(chain, session);
    json_decref(session);
    json_object_set_new(request, "formVersion", json_integer(model->published));
    if (!send_json(chain, &evd_command_upgrade, at.who, request)) return false;
    struct extract version = reviewer->current;
    version.version = model->published;
    standing_note_version(model, trial_of(model, at), at.who, version, false);
    return true;
}

bool standing_finish_form(struct standing *model, struct target at) {
    const struct reviewer *reviewer = reviewer_of(model, at);
    if (!standing_is_candidate(model, reviewer)) (void)standing_upgrade(model, at);
    return hand_in(model, at, filled_in(model, at, model->published), true);
}

bool standing_add_answers(struct standing *model, struct target at) {
    const struct reviewer *reviewer = reviewer_of(model, at);
    const bool is_discounted = reviewer->state == COMPLETED && !standing_is_candidate(model, reviewer);
    return (is_discounted || standing_owed(model, trial_of(model, at), at.who) != 0) && standing_finish_form(model, at);
}

bool standing_save(struct standing *model, struct target at) {
    const struct reviewer *reviewer = reviewer_of(model, at);
    return reviewer->state == COMPLETED && hand_in(model, at, reviewer->current, false);
}

bool standing_complete(struct standing *model, struct target at) {
    const struct extract *current = &reviewer_of(model, at)->current;
    return current->exists && hand_in(model, at, filled_in(model, at, current->version), true);
}

bool standing_correct(struct standing *model, struct target at) {
    const struct reviewer *reviewer = reviewer_of(model, at);
    if (reviewer->state != COMPLETED && reviewer->state != SAVED) return false;
    struct extract next = filled_in(model, at, reviewer->current.version);
    const unsigned item = draw_item(model->chain, standing_items(model, next.version));
    const int before = next.answers.values[item];
    next.answers.values[item] = below(model->chain, 2) == 0 ? draw_value(model, item) : read_paper(model, at, item);
    return next.answers.values[item] != before && hand_in(model, at, next, below(model->chain, 5) > 0);
}

bool standing_withdraw(struct standing *model, struct target at) {
    struct chain *chain = model->chain;
    const struct reviewer *reviewer = reviewer_of(model, at);
    if (chain->has_left[at.who] || (reviewer->state != COMPLETED && reviewer->state != SAVED)) return false;
    json_t *session = read_session(chain, at.who), *request = session_request(chain, session);
    json_decref(session);
    if (!send_json(chain, &evd_command_withdraw, at.who, request)) return false;
    standing_note_withdrawal(trial_of(model, at), at.who);
    return true;
}

/* Loads. */

static void expect_operation(struct chain *chain, bool succeeded) {
    if (!succeeded && chain->last.code == EVD_OK) {
        chain->ids.operation = imports_id(&chain->last, "id");
        chain_must(chain, &evd_command_get_operation, ADMIN, NULL);
    }
    expect_success(chain, succeeded);
}

static bool load_file(struct standing *model, unsigned who, char *file) {
    struct chain *chain = model->chain;
    chain_must(chain, &evd_command_create_stage, ADMIN,
               json_of("{'name':'L%u','source':'external','formId':%s}", chain->key, ID(chain->ids.form)));
    chain->ids.stage = imports_id(&chain->last, "id");
    char reviewer[EVD_UUID_TEXT_BYTES + 1];
    evd_uuid_format(person(who), reviewer);
    struct asked *load = chain_request(chain, &evd_command_load_external_data, ADMIN, file);
    asked_call(load)->media = EVD_MEDIA_CSV;
    chain_with(chain, chain_with(chain, load, "reviewer", reviewer), "answer", "layout=questions");
    expect_operation(chain, chain_send(chain, load));
    expect_operation(chain, chain_try(chain, &evd_command_adopt_stage, ADMIN, NULL));
    model->stages[model->stage_count++] = chain->ids.stage;
    return true;
}

/* A newcomer's whole extraction, or some of the items that a finished form lacks. */
bool standing_load(struct standing *model, struct target at) {
    struct chain *chain = model->chain;
    struct trial *trial = trial_of(model, at);
    const struct reviewer *reviewer = reviewer_of(model, at);
    const bool is_first = reviewer->state == NO_SESSION;
    if (model->stage_count > MAX_LOADS || chain->has_left[at.who] || (chain->linked >> at.study & 1) != 0 ||
        trial->requested == at.who || reviewer->current.after > 0 ||
        (is_first ? below(chain, 3) > 0 : !standing_is_candidate(model, reviewer)))
        return false;
    struct extract next = filled_in(model, at, model->published);
    if (!is_first && next.answers.values[FUNDING] != reviewer->current.answers.values[FUNDING]) return false;
    const item_set late = standing_items(model, model->published) & ~standing_items(model, reviewer->current.sought);
    struct answers loaded = {0};
    item_set given = 0;
    for (unsigned item = 0; item < ITEMS; item++) {
        if (!has_item(late, item) || reviewer->current.answers.values[item] != BLANK) continue;
        if (!is_first && below(chain, 4) == 0) next.answers.values[item] = BLANK;
        loaded.values[item] = next.answers.values[item];
        if (loaded.values[item] != BLANK) given |= 1U << item;
        if (loaded.values[item] == BLANK && !is_first) next.sought = reviewer->current.sought;
    }
    if (given == 0 || !load_file(model, at.who, standing_file(model, loaded, is_first || given >> FIRST_OUTCOME != 0)))
        return false;
    standing_note_version(model, trial, at.who, next, true);
    return true;
}

/* Final answers. */

static json_int_t task_generation(const json_t *comparison) {
    return json_integer_value(json_object_get(json_object_get(comparison, "task"), "generation"));
}

bool standing_request_review(struct standing *model, struct target at) {
    struct chain *chain = model->chain;
    struct trial *trial = trial_of(model, at);
    if (chain->has_left[at.who] || reviewer_of(model, at)->state != NO_SESSION || trial->requested != NOBODY ||
        !chain_try(chain, &evd_command_start_task, ADMIN, NULL))
        return false;
    const json_int_t generation = task_generation(chain->last.body);
    chain_must(chain, &evd_command_request_review, ADMIN,
               json_of("{'generation':%lld,'reviewerId':%s}", generation, ID(person(at.who))));
    chain_must(chain, &evd_command_release_task, ADMIN, json_of("{'generation':%lld}", generation));
    trial->requested = at.who;
    trial->requested_after = 0;
    return true;
}

/* Of the inputs that answered the item: how many there are, and one's value. */
static unsigned draw_answer(struct standing *model, const struct trial *trial, unsigned item, int *ret_value) {
    unsigned count = 0;
    for (unsigned who = 0; who < PEOPLE; who++) {
        const struct extract input = standing_input(model, trial, who);
        if (has_item(standing_answered(model, &input), item) && below(model->chain, ++count) == 0)
            *ret_value = standing_mapped(model, model->published, item, input.answers.values[item]);
    }
    return count;
}

/* A new reference to the study's newest gold, or NULL. */
static json_t *read_gold(struct chain *chain) {
    return chain_try(chain, &evd_command_get_gold, ADMIN, NULL) ? json_incref(chain->last.body) : NULL;
}

/* The published answers must be `wanted` for the settled items, and as before for those that were not compared. */
static void expect_final(struct standing *model, struct target at, struct answers wanted, item_set settled) {
    struct chain *chain = model->chain;
    struct trial *trial = trial_of(model, at);
    json_t *gold = read_gold(chain);
    const struct answers final = standing_parse(json_object_get(gold, "answers"));
    const item_set asked = standing_items(model, (unsigned)json_integer_value(json_object_get(gold, "formVersion")));
    for (unsigned item = 0; item < ITEMS; item++) {
        const bool stays = !has_item(asked, item) && trial->state == FINAL;
        const int value = stays                             ? trial->final.values[item]
                          : has_item(asked & settled, item) ? wanted.values[item]
                                                            : BLANK;
        CHAIN_EXPECT(chain, final.values[item] == value, "item %u of study %u is finalised as %d, not %d", item,
                     at.study, final.values[item], value);
    }
    trial->gold = imports_id(&(struct reply){.body = gold}, "goldId");
    standing_note_final(model, trial, final, settled & asked);
    if (model->checking.is_run) standing_note_checks(model, trial, gold);
    json_decref(gold);
}

static bool is_task_listed(struct chain *chain, unsigned study) {
    const json_t *tasks = json_object_get(chain_must(chain, &evd_command_list_tasks, ADMIN, NULL), "items");
    return (studies_in(chain, tasks, "studyId", NULL) >> study & 1) != 0;
}

/* The reconciler takes one reviewer's answer where they differ, and rarely one of her own. */
bool standing_reconcile(struct standing *model, struct target at) {
    struct chain *chain = model->chain;
    struct trial *trial = trial_of(model, at);
    const bool is_correction = trial->state != NO_FINAL && !is_task_listed(chain, at.study);
    if (!chain_try(chain, &evd_command_start_task, model->reconciler, NULL)) return false;
    json_t *comparison = json_incref(chain_must(chain, &evd_command_get_comparison, model->reconciler, NULL));
    const json_t *task = json_object_get(comparison, "task");
    const unsigned version = (unsigned)json_integer_value(json_object_get(comparison, "formVersion"));
    const item_set asked = standing_items(model, version);
    item_set chosen = standing_differences(model, trial) & asked,
             settled = standing_is_left_to_reconciler(model, trial) ? asked : 0;
    struct answers wanted = {0};
    for (unsigned item = 0; item < ITEMS; item++) {
        if (!has_item(asked, item)) continue;
        const bool is_answered = draw_answer(model, trial, item, &wanted.values[item]) > 0;
        if (!is_outcome(item) && (is_answered ? below(chain, 20) == 0 : is_required(item))) {
            wanted.values[item] = draw_value(model, item);
            chosen |= 1U << item;
        }
        if (is_answered || wanted.values[item] != BLANK) settled |= 1U << item;
    }
    json_t *request =
        json_pack("{s:O, s:O, s:O?, s:O?, s:s*, s:o}", "generation", json_object_get(task, "generation"), "inputEtag",
                  json_object_get(comparison, "inputEtag"), "baseGold", json_object_get(task, "goldId"), "baseVersion",
                  json_object_get(task, "versionId"), "reason", is_correction ? "Read again" : NULL, "resolution",
                  standing_resolution(model, json_object_get(comparison, "rows"), wanted, chosen));
    json_object_set(json_object_get(request, "resolution"), "inputEtag", json_object_get(comparison, "inputEtag"));
    if (model->checking.is_asked) standing_confirm(model, at, comparison, (struct choices){wanted, chosen}, request);
    json_decref(comparison);
    expect_success(chain, send_json(chain, &evd_command_complete_reconciliation, model->reconciler, request));
    expect_final(model, at, wanted, settled);
    trial->chosen = chosen;
    if (!is_correction && trial->requested_after == 0) trial->requested = NOBODY;
    return true;
}

/* What approval may publish. Returns the items that have neither an undisputed final answer nor enough agreement. */
static item_set approvable(struct standing *model, const struct trial *trial, struct answers *ret_answers,
                           item_set *ret_settled) {
    const item_set asked = standing_items(model, model->published),
                   kept = trial->state == FINAL
                              ? trial->settled & (asked | trial->chosen) & ~standing_unsettled(model, trial)
                              : 0;
    item_set open = standing_differences(model, trial);
    *ret_answers = (struct answers){0};
    *ret_settled = kept;
    for (unsigned item = 0; item < ITEMS; item++) {
        const unsigned count = draw_answer(model, trial, item, &ret_answers->values[item]);
        if (count >= model->chain->target) *ret_settled |= 1U << item;
        if (count > 0 && count < model->chain->target) open |= 1U << item;
        if (has_item(kept, item))
            ret_answers->values[item] = standing_mapped(model, model->published, item, trial->final.values[item]);
    }
    return open & ~kept;
}

/* The outcomes whose chosen table no input has any more. A reconciler decides about those. */
static item_set orphaned_choices(const struct standing *model, const struct trial *trial) {
    item_set items = 0;
    for (unsigned item = FIRST_OUTCOME; item < ITEMS && trial->state == FINAL; item++) {
        bool has_table = false;
        for (unsigned who = 0; who < PEOPLE; who++)
            has_table |= standing_input(model, trial, who).answers.values[item] != BLANK;
        if (!has_table && trial->final.values[item] != BLANK) items |= 1U << item;
    }
    return items & trial->chosen;
}

static void note_approval(struct standing *model, struct target at) {
    struct chain *chain = model->chain;
    const struct trial *trial = trial_of(model, at);
    struct answers wanted;
    item_set settled;
    const item_set open = approvable(model, trial, &wanted, &settled), owed = standing_owed_by_anybody(model, trial);
    chain_select(chain, EXTRACTION, at.study);
    if (read_gold(chain) != NULL) json_decref(chain->last.body);
    if (chain->last.code == EVD_OK && !evd_uuid_equal(imports_id(&chain->last, "goldId"), trial->gold)) {
        CHAIN_EXPECT(chain, ((open & standing_items(model, model->published)) | owed) == 0,
                     "study %u is approved with the items %#x open and %#x owed", at.study, open, owed);
        if (trial->state != FINAL) model->trials[at.study].chosen = 0;
        expect_final(model, at, wanted, settled);
        return;
    }
    const bool is_plain = (open | owed | standing_unsettled(model, trial) | orphaned_choices(model, trial)) == 0 &&
                          trial->query.state == NO_QUERY && trial->requested == NOBODY && !trial->is_retracted &&
                          settled == (settled | standing_items(model, model->published));
    CHAIN_EXPECT(chain, !is_plain || model->checking.is_asked || !is_task_listed(chain, at.study),
                 "study %u has no difference, and is not approved", at.study);
}

bool standing_approve(struct standing *model, struct target at) {
    chain_must(model->chain, &evd_command_approve_unanimous, ADMIN, json_of("{}"));
    for (at.study = 0; at.study < TRIALS; at.study++)
        note_approval(model, at);
    return true;
}

bool standing_retract(struct standing *model, struct target at) {
    struct chain *chain = model->chain;
    struct trial *trial = trial_of(model, at);
    if (trial->state == NO_FINAL ||
        !chain_try(chain, &evd_command_retract_gold, ADMIN, json_of("{'baseGold':%s,'reason':'No'}", ID(trial->gold))))
        return false;
    standing_note_retraction(trial);
    return true;
}

bool standing_raise_query(struct standing *model, struct target at) {
    struct chain *chain = model->chain;
    struct trial *trial = trial_of(model, at);
    const unsigned item = below(chain, ITEMS);
    if (trial->state != FINAL || trial->query.state != NO_QUERY || trial->final.values[item] == BLANK) return false;
    const json_t *answers = json_object_get(chain_must(chain, &evd_command_get_gold, ADMIN, NULL), "answers");
    if (!chain_try(chain, &evd_command_raise_query, ADMIN,
                   json_of("{'revision':'%s','message':'Sure?'}", string_in(standing_find(answers, item), "revision"))))
        return false;
    trial->query.state = OPEN;
    trial->query.item = item;
    trial->query.id = imports_id(&(struct reply){.body = json_object_get(chain->last.body, "query")}, "id");
    return true;
}

bool standing_resolve_query(struct standing *model, struct target at) {
    struct chain *chain = model->chain;
    struct trial *trial = trial_of(model, at);
    if (trial->query.state != OPEN) return false;
    chain->queries[at.study] = trial->query.id;
    chain->has_accepted_query = 0;
    if (!step_resolve_query(chain, at)) return false;
    trial->query.state = chain->has_accepted_query != 0 ? ACCEPTED : NO_QUERY;
    return true;
}

/* The form. */

static json_int_t form_version(struct chain *chain) {
    return json_integer_value(json_object_get(chain_must(chain, &evd_command_get_form, ADMIN, NULL), "version"));
}

/* Publishes the model's next version. more: further members of the request, each after a comma. */
static bool publish(struct standing *model, struct policy policy, const char *more) {
    struct chain *chain = model->chain;
    model->policies[++model->published] = policy;
    chain_must(chain, &evd_command_edit_form, ADMIN,
               json_of("{'baseVersion':%lld,'questions':%s}", form_version(chain),
                       standing_questions(model, model->published)));
    chain_must(
        chain, &evd_command_publish_form, ADMIN,
        json_of("{'baseVersion':%lld,'policy':%s%s}", form_version(chain), chain_policy_json(chain, policy), more));
    return true;
}

static struct policy draw_policy(struct chain *chain) {
    const unsigned draw = below(chain, 12);
    return (struct policy){.completed = draw == 0 ? NOT_COUNTED : draw < 3 ? NEEDS_UPDATING : KEEP};
}

bool standing_add_item(struct standing *model, struct target at) {
    const unsigned item = below(model->chain, ITEMS);
    (void)at;
    if (model->added[item] != 0) return false;
    model->added[item] = model->published + 1;
    return publish(
        model, below(model->chain, 4) == 0 ? draw_policy(model->chain) : (struct policy){.asks_additions = true}, "");
}

/* A list needs one outcome. */
bool standing_remove_item(struct standing *model, struct target at) {
    const item_set items = standing_items(model, model->published);
    const unsigned item = draw_item(model->chain, items);
    (void)at;
    if (item == FUNDING || (items & ~(1U << item)) >> FIRST_OUTCOME == 0) return false;
    model->removed[item] = model->published + 1;
    return publish(model, draw_policy(model->chain), "");
}

/* Into a lower option, so that the first one stays. */
bool standing_merge_options(struct standing *model, struct target at) {
    struct chain *chain = model->chain;
    const int from = 2 + (int)below(chain, OPTIONS - 1), to = 1 + (int)below(chain, (unsigned)from - 1);
    (void)at;
    if (model->merged_into[from] != 0 || model->merged_into[to] != 0) return false;
    model->merged_into[from] = to;
    model->merged_at[from] = model->published + 1;
    const struct evd_text mapping =
        evd_text_print(&chain->arena, ",'optionMappings':[{'questionId':'funding','from':'f%d','to':'f%d'}]", from, to);
    return publish(model, draw_policy(chain), mapping.bytes);
}

/* The other publications are bounded by the items and options. */
bool standing_republish(struct standing *model, struct target at) {
    (void)at;
    return model->published + 2 * ITEMS + OPTIONS < MAX_VERSIONS &&
           publish(model, (struct policy){.completed = below(model->chain, 3) == 0 ? NOT_COUNTED : NEEDS_UPDATING}, "");
}

/* Members and reports. */

void standing_release(struct standing *model, unsigned who, unsigned successor) {
    struct chain *chain = model->chain;
    chain->ids.investigator = person(who);
    chain_must(chain, &evd_command_release_member, ADMIN,
               successor == NOBODY ? json_of("{}") : json_of("{'successorId':%s}", ID(person(successor))));
    standing_note_leaving(model, who, successor);
}

/* Mostly somebody who owes additions. Three reviewers stay. */
bool standing_leave(struct standing *model, struct target at) {
    struct chain *chain = model->chain;
    unsigned left = 0, successor = below(chain, PEOPLE);
    for (unsigned who = 0; who < PEOPLE; who++)
        left += chain->has_left[who];
    if (left == PEOPLE - 4 || chain->has_left[at.who] || chain->has_left[successor] || successor == at.who ||
        (standing_owed(model, trial_of(model, at), at.who) == 0 && below(chain, 12) > 0))
        return false;
    standing_release(model, at.who, successor);
    return true;
}

/* One link at a time. */
bool standing_link(struct standing *model, struct target at) {
    struct chain *chain = model->chain;
    const unsigned main = (at.study + 1 + below(chain, TRIALS - 1)) % TRIALS;
    const bool keeps = below(chain, 2) == 0,
               loses = trial_of(model, at)->state == FINAL && model->trials[main].state != FINAL;
    if (chain->linked != 0) return false;
    const bool succeeded = chain_try(
        chain, &evd_command_link_report, ADMIN,
        json_of("{'mainReportId':%s,'keepFinalAnswers':%s}", ID(chain->studies[main]), keeps ? "true" : "false"));
    CHAIN_EXPECT(chain, succeeded == !(keeps && loses), "linking study %u to %u gives %d", at.study, main, succeeded);
    if (!succeeded) return false;
    chain->linked = 1U << at.study;
    chain->main_report[at.study] = main;
    return true;
}

bool standing_unlink(struct standing *model, struct target at) {
    return step_unlink_report(model->chain, at);
}
