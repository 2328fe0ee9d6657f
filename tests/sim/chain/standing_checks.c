/*
 * The standing scenario with checks. Three people may check, and two of them also extract. The model logs who confirmed
 * which value. A check must be reported exactly while the final answer has that value, and its checker's extraction was
 * not compared.
 */
#include "standing.h"

#include "../../support/csv_rows.h"
#include "evidenced/base/array.h"

#include <stdlib.h>

enum { FIRST_CHECKER = PEOPLE - 2, MISREAD = 9 };

/* The items that never change: the arms, and that there is no other outcome. They follow the model's own. */
static const char *const fixed_items[CHECKED_ITEMS - ITEMS] = {"arm", "control", "arm.n", "outcome"};

static unsigned checked_item_of(const json_t *item) {
    const char *outcome = string_in(item, "outcome"), *name = outcome != NULL ? outcome : string_in(item, "question");
    unsigned at = 0;
    while (strcmp(name, at < ITEMS ? standing_outcome_name(at) : fixed_items[at - ITEMS]) != 0)
        ck_assert_msg(++at < CHECKED_ITEMS, "%s is no item", name);
    return at;
}

static int value_at(struct answers answers, unsigned item) {
    return item < ITEMS ? answers.values[item] : BLANK;
}

/* Steps. */

bool standing_toggle_checking(struct standing *model, struct target at) {
    struct chain *chain = model->chain;
    (void)at;
    if (model->checking.is_asked && below(chain, 3) > 0) return false;
    model->checking.is_asked = !model->checking.is_asked;
    model->checking.was_asked = true;
    const json_t *stage = chain_must(chain, &evd_command_get_stage, ADMIN, NULL);
    chain_must(chain, &evd_command_publish_stage_settings, ADMIN,
               json_of("{'baseVersion':%lld,'checking':%s}",
                       json_integer_value(json_object_get(stage, "settingsVersion")),
                       model->checking.is_asked ? "true" : "false"));
    return true;
}

static bool reconcile_as(struct standing *model, struct target at, unsigned who) {
    model->reconciler = who;
    const bool succeeded = standing_reconcile(model, at);
    model->reconciler = ADMIN;
    return succeeded;
}

bool standing_check_as_colleague(struct standing *model, struct target at) {
    return at.who >= FIRST_CHECKER && !model->chain->has_left[at.who] && reconcile_as(model, at, at.who);
}

static bool holds_check_of(const struct trial *trial, unsigned who) {
    for (unsigned item = 0; item < CHECKED_ITEMS; item++)
        if (trial->checks[item].exists && trial->checks[item].who == who) return true;
    return false;
}

/* Of a checker who never extracted. Her leaving changes nothing, and the withdrawal of her work retracts. */
bool standing_withdraw_checker(struct standing *model, struct target at) {
    struct chain *chain = model->chain;
    unsigned left = 0;
    for (unsigned who = 0; who < PEOPLE; who++)
        left += chain->has_left[who];
    for (const struct trial *trial = model->trials; trial < model->trials + TRIALS; trial++)
        if (trial->reviewers[at.who].state != NO_SESSION || trial->requested == at.who) return false;
    if (!holds_check_of(&model->trials[at.study], at.who) || left >= PEOPLE - 4) return false;
    if (!chain->has_left[at.who]) standing_release(model, at.who, NOBODY);
    standing_check_checks(model);
    chain->ids.investigator = person(at.who);
    chain_must(chain, &evd_command_withdraw_member_work, ADMIN, json_of("{'reason':'She did not read'}"));
    for (struct trial *trial = model->trials; trial < model->trials + TRIALS; trial++) {
        chain_select(chain, EXTRACTION, (unsigned)(trial - model->trials));
        const bool is_there = chain_try(chain, &evd_command_get_gold, ADMIN, NULL);
        CHAIN_EXPECT(chain, !is_there || !holds_check_of(trial, at.who), "a check of person %u outlives her work",
                     at.who);
        if (!is_there && trial->state != NO_FINAL)
            standing_note_retraction(trial); /* she may also have reconciled it */
    }
    return true;
}

bool standing_check_from_list(struct standing *model, struct target *at) {
    struct chain *chain = model->chain;
    json_t *list = json_incref(chain_must(chain, &evd_command_list_tasks, at->who, NULL));
    const json_t *tasks = json_object_get(list, "items");
    bool is_done = false;
    for (size_t i = 0; i < json_array_size(tasks) && !is_done; i++) {
        const json_t *task = json_array_get(tasks, i);
        at->study = chain_study_index(chain, string_in(task, "studyId"));
        chain_select(chain, EXTRACTION, at->study);
        const bool is_own = model->trials[at->study].reviewers[at->who].state != NO_SESSION;
        is_done = !(is_own && json_is_true(json_object_get(task, "needsCheck"))) && reconcile_as(model, *at, at->who);
    }
    json_decref(list);
    return is_done;
}

/* Confirming. */

static bool send_copy(struct chain *chain, const struct evd_command *command, unsigned who, const json_t *request) {
    return chain_try(chain, command, who, json_dumps(request, 0));
}

/* Stores the resolution as her draft, and returns a new reference to the comparison that follows. Takes `resolution`.
 */
static json_t *compare_draft(struct standing *model, const json_t *comparison, json_t *resolution) {
    const json_t *task = json_object_get(comparison, "task");
    json_t *draft = json_pack("{s:O, s:O, s:O?, s:o}", "generation", json_object_get(task, "generation"), "draftEtag",
                              json_object_get(comparison, "draftEtag"), "baseVersion",
                              json_object_get(task, "versionId"), "resolution", resolution);
    json_object_set(resolution, "inputEtag", json_object_get(comparison, "inputEtag"));
    ck_assert(send_copy(model->chain, &evd_command_put_reconciliation_draft, model->reconciler, draft));
    json_decref(draft);
    return json_incref(chain_must(model->chain, &evd_command_get_comparison, model->reconciler, NULL));
}

void standing_confirm(struct standing *model, struct target at, const json_t *comparison, struct choices choices,
                      json_t *request) {
    struct chain *chain = model->chain;
    struct checking *checking = &model->checking;
    const bool is_careful = checking->is_finishing || below(chain, 2) == 0,
               is_extractor = model->trials[at.study].reviewers[model->reconciler].state != NO_SESSION;
    /* She confirms one value, and then finalises another. */
    const unsigned misread = FIRST_NUMBER + below(chain, ITEMS - FIRST_NUMBER);
    if (!is_careful && choices.wanted.values[misread] != BLANK) {
        choices.wanted.values[misread] = MISREAD;
        choices.chosen |= 1U << misread;
    }
    json_t *shown =
        compare_draft(model, comparison,
                      standing_resolution(model, json_object_get(comparison, "rows"), choices.wanted, choices.chosen));
    const json_t *items = json_object_get(shown, "itemsToCheck");
    json_t *checked = json_array();
    bool is_complete = !is_extractor;
    for (size_t i = 0; i < json_array_size(items); i++) {
        const json_t *item = json_array_get(items, i);
        const unsigned index = checked_item_of(item);
        if (string_in(item, "checkedBy") != NULL && value_at(choices.wanted, index) != MISREAD) continue;
        const bool skips = !is_careful && below(chain, 8) == 0;
        is_complete &= !skips && value_at(choices.wanted, index) != MISREAD;
        if (skips) continue;
        json_array_append(checked, json_object_get(item, "digest"));
        checking->confirmed[index] = (struct check){true, model->reconciler, value_at(choices.wanted, index)};
    }
    json_object_set(request, "draftEtag", json_object_get(shown, "draftEtag"));
    json_object_set_new(request, "checked", checked);
    json_decref(shown);
    if (is_extractor && json_array_size(checked) > 0) {
        CHAIN_EXPECT(chain,
                     !send_copy(chain, &evd_command_complete_reconciliation, model->reconciler, request) &&
                         chain->last.code == EVD_REFUSED,
                     "person %u checks her own extraction", model->reconciler);
        json_array_clear(checked);
        memset(checking->confirmed, 0, sizeof checking->confirmed);
    }
    checking->leaves_unchecked = !is_complete;
    json_object_set_new(request, "leaveUnchecked", json_boolean(!is_complete));
}

/* The model. */

static bool holds(const struct trial *trial, struct check check, unsigned item) {
    return check.exists && check.value == value_at(trial->final, item) && !trial->reviewers[check.who].compared.exists;
}

void standing_note_checks(struct standing *model, struct trial *trial, const json_t *gold) {
    struct chain *chain = model->chain;
    struct checking *checking = &model->checking;
    const unsigned version = (unsigned)json_integer_value(json_object_get(gold, "formVersion"));
    const item_set asked = (standing_items(model, version) & standing_items(model, model->published)) | ~0U << ITEMS;
    json_t *reported[CHECKED_ITEMS] = {0}, *checks = json_object_get(gold, "checks");
    for (size_t i = 0; i < json_array_size(checks); i++)
        reported[checked_item_of(json_array_get(checks, i))] = json_array_get(checks, i);
    trial->is_checked = true;
    for (unsigned item = 0; item < CHECKED_ITEMS; item++) {
        struct check *check = &trial->checks[item];
        if (!holds(trial, *check, item)) *check = checking->confirmed[item];
        /* A removed item keeps its check as long as it has an answer. */
        const bool is_gone = !has_item(asked, item) && value_at(trial->final, item) == BLANK && reported[item] == NULL;
        check->exists = holds(trial, *check, item) && !is_gone;
        CHAIN_EXPECT(
            chain,
            reported[item] == NULL ||
                (check->exists &&
                 evd_uuid_equal(imports_id(&(struct reply){.body = reported[item]}, "checkedBy"), person(check->who))),
            "item %u is reported as checked by somebody who did not confirm it, or who extracted it", item);
        CHAIN_EXPECT(chain, reported[item] != NULL || !check->exists, "item %u has lost its check", item);
        trial->is_checked &= check->exists || !has_item(asked, item);
    }
    CHAIN_EXPECT(chain, trial->is_checked || !checking->is_asked || checking->leaves_unchecked, "%s",
                 "unchecked final answers were published without leaveUnchecked");
    memset(checking->confirmed, 0, sizeof checking->confirmed);
    checking->leaves_unchecked = false;
}

/* Readers. */

static const char *download_text(struct chain *chain, struct asked *asked) {
    struct streamed file = chain_download(chain, asked, NULL);
    const struct evd_text text = evd_text_print(&chain->arena, "%.*s", (int)file.size_bytes, file.bytes);
    streamed_done(&file);
    return text.bytes;
}

static long count_after(const char *text, const char *words) {
    const char *found = strstr(text, words);
    return found == NULL ? 0 : strtol(found + strlen(words), NULL, 10);
}

static void check_methods(struct standing *model, study_set checked, study_set unchecked) {
    struct chain *chain = model->chain;
    const char *methods = download_text(chain, chain_request(chain, &evd_command_export_methods, ADMIN, NULL));
    long alone = 0;
    for (unsigned study = 0; study < TRIALS; study++) {
        unsigned extractors = 0;
        for (const struct reviewer *each = model->trials[study].reviewers;
             each < model->trials[study].reviewers + PEOPLE; each++)
            extractors += each->compared.exists && each->compared.after == 0;
        alone += (checked >> study & 1) != 0 && extractors == 1;
    }
    CHAIN_EXPECT(chain,
                 count_after(methods, "corrected any errors (") == alone &&
                     count_after(methods, "checked every final answer (") == __builtin_popcount(checked) - alone &&
                     count_after(methods, "nobody has checked yet (n = ") == __builtin_popcount(unchecked),
                 "the studies %#x are checked and %#x unchecked, but the methods say: %s", checked, unchecked, methods);
}

static study_set exported_as_checked(struct standing *model) {
    struct chain *chain = model->chain;
    const char *file = download_text(
        chain, chain_with(chain, chain_request(chain, &evd_command_export_answers_csv, ADMIN, NULL), "gold", "true"));
    CHAIN_EXPECT(chain, (strstr(file, "gold/checkedBy") != NULL) == model->checking.was_asked, "%s",
                 "the export has the wrong columns");
    struct csv_rows rows = csv_rows_of(file, strlen(file));
    study_set checked = 0;
    for (size_t row = 1; model->checking.was_asked && row < rows.count; row++)
        if (*csv_cell(&rows, row, "gold/checkedBy") != '\0')
            checked |= 1U << chain_study_index(chain, csv_cell(&rows, row, "study/id"));
    csv_rows_done(&rows);
    return checked;
}

static study_set named_as_unchecked(struct chain *chain) {
    json_t *checks =
        json_loads(download_text(chain, chain_request(chain, &evd_command_export_checks, ADMIN, NULL)), 0, NULL);
    const json_t *findings = json_object_get(checks, "findings");
    study_set named = 0;
    for (size_t i = 0; i < json_array_size(findings); i++)
        if (strcmp(string_in(json_array_get(findings, i), "kind"), "goldUnchecked") == 0)
            named |= studies_in(chain, json_object_get(json_array_get(findings, i), "studies"), "id", NULL);
    json_decref(checks);
    return named;
}

/* The listed tasks that wait for nothing but a check. */
static study_set awaiting_check(struct chain *chain) {
    const json_t *tasks = json_object_get(chain_must(chain, &evd_command_list_tasks, ADMIN, NULL), "items");
    study_set found = 0;
    for (size_t i = 0; i < json_array_size(tasks); i++) {
        const json_t *task = json_array_get(tasks, i);
        if (json_is_true(json_object_get(task, "needsCheck")) &&
            json_integer_value(json_object_get(task, "openQueries")) == 0 &&
            !json_is_true(json_object_get(task, "reviewRequested")))
            found |= 1U << chain_study_index(chain, string_in(task, "studyId"));
    }
    return found;
}

void standing_check_checks(struct standing *model) {
    struct chain *chain = model->chain;
    study_set checked = 0, unchecked = 0;
    for (unsigned study = 0; study < TRIALS; study++) {
        const struct trial *trial = &model->trials[study];
        if (trial->state != FINAL || (chain->linked >> study & 1) != 0) continue;
        if (trial->is_checked) checked |= 1U << study;
        if (!trial->is_checked && model->checking.is_asked) unchecked |= 1U << study;
    }
    expect_set(chain, "the export's checked studies", exported_as_checked(model), checked);
    expect_set(chain, "the finding of unchecked studies", named_as_unchecked(chain), unchecked);
    check_methods(model, checked, unchecked);
    const study_set waiting = awaiting_check(chain);
    chain->ids.stage = model->stages[0];
    const json_t *blockers = json_object_get(chain_must(chain, &evd_command_get_readiness, ADMIN, NULL), "blockers");
    expect_set(chain, "the checks that block the stage",
               studies_in(chain, blockers, "studyId", "reconciliation") & waiting, 0);
}

void standing_set_up_checks(struct standing *model) {
    struct chain *chain = model->chain;
    model->checking.is_run = true;
    for (unsigned who = FIRST_CHECKER; who < PEOPLE; who++) {
        chain_set_roles(chain, ADMIN, who, "'reviewer','reconciler'");
        house_ask_to_see_all(&chain->house, chain->ids.project, person(who));
    }
    if (chain->seed % 2 == 0) chain_must(chain, &evd_command_set_form_consensus, ADMIN, json_of("{'consensus':true}"));
    chain_select(chain, EXTRACTION, 0);
    if (chain->seed % 4 != 3) (void)standing_toggle_checking(model, (struct target){0});
}
