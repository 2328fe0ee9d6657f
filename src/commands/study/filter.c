#include "commands/study/filter.h"

#include "commands/study/gold_states.h"
#include "evidenced/base/array.h"
#include "evidenced/domain/reconciliation/task.h"
#include "evidenced/domain/screening/blinding.h"
#include "evidenced/domain/studies/study.h"
#include "evidenced/records/list.h"
#include "evidenced/workflow/listing.h"
#include "evidenced/workflow/review.h"

#include <assert.h>

enum { VOTE_INCLUDE, VOTE_MAYBE, VOTE_EXCLUDE, VOTE_NONE, VOTE_SECOND };
enum { GOLD_NONE, GOLD_ANY };

static const char *const outcomes[] = {"Pending", "Included", "Excluded", "Conflict", NULL};
static const char *const votes[] = {"include", "maybe", "exclude", "none", "second", NULL};
static const char *const golds[] = {"none", "any", "current", "outdated", "queried", NULL};

const struct evd_parameter evd_parameter_outcome = {
    .name = "outcome", .kind = EVD_PARAMETER_CHOICE, .values = outcomes};
const struct evd_parameter evd_parameter_vote = {.name = "vote", .kind = EVD_PARAMETER_CHOICE, .values = votes};
const struct evd_parameter evd_parameter_gold_state = {.name = "gold", .kind = EVD_PARAMETER_CHOICE, .values = golds};
const struct evd_parameter evd_parameter_tag = {.name = "tag", .kind = EVD_PARAMETER_TEXT, .max = EVD_TAG_NAME_BYTES};
const struct evd_parameter evd_parameter_import = {.name = "import", .kind = EVD_PARAMETER_UUID};
const struct evd_parameter evd_parameter_found_in = {
    .name = "source", .kind = EVD_PARAMETER_TEXT, .max = EVD_LIMIT_NAME_BYTES};
const struct evd_parameter evd_parameter_removed = {.name = "removed", .kind = EVD_PARAMETER_FLAG};

struct evd_outcome evd_bad_parameter(struct evd_call *call, const char *name, const char *why) {
    return evd_misuse(evd_text_print(call->arena, "`%s` %s.", name, why),
                      evd_text_print(call->arena, "\"parameter\":\"%s\"", name));
}

static bool is_given(const struct evd_call *call, const struct evd_parameter *parameter) {
    return evd_call_argument(call, parameter).count > 0;
}

struct evd_outcome evd_study_filter_check(struct evd_call *call) {
    static const struct evd_parameter *const of_stage[] = {&evd_parameter_outcome, &evd_parameter_vote,
                                                           &evd_parameter_gold_state};
    for (size_t i = 0; i < EVD_COUNT_OF(of_stage); i++)
        if (is_given(call, of_stage[i]) && evd_uuid_is_nil(call->page.stage))
            return evd_bad_parameter(call, of_stage[i]->name, "must be used together with `stage`");
    if (is_given(call, &evd_parameter_removed) && evd_call_argument(call, &evd_parameter_removed).number == 1 &&
        !evd_uuid_is_nil(call->page.stage))
        return evd_bad_parameter(call, "removed", "cannot be used with `stage`, because a removed study is in none");
    return evd_ok();
}

static struct evd_outcome refuse(struct evd_call *call, const struct evd_stage_rules *rules) {
    if (rules == NULL) return evd_outcome_of(evd_uuid_is_nil(call->page.stage) ? EVD_OK : EVD_NOT_FOUND);
    bool by_outcome = is_given(call, &evd_parameter_outcome), by_gold = is_given(call, &evd_parameter_gold_state);
    if (by_outcome && !evd_outcomes_are_visible(call->membership))
        return evd_refused(EVD_REASON_PERMISSION, EVD_TEXT("Your role does not show screening outcomes."));
    if (by_gold && !evd_authority_has(call->membership, EVD_CAN_RESOLVE_QUERIES))
        return evd_refused(EVD_REASON_PERMISSION, EVD_TEXT("Your role does not show the gold of all studies."));
    if ((by_outcome || is_given(call, &evd_parameter_vote)) && rules->profile == NULL)
        return evd_bad_parameter(call, by_outcome ? "outcome" : "vote", "needs a stage with screening");
    if (by_gold && rules->form == NULL) return evd_bad_parameter(call, "gold", "needs a stage with a form");
    return evd_ok();
}

static struct evd_facet_condition *add(struct evd_study_filter *filter, evd_uuid facet) {
    assert(filter->condition_count < EVD_COUNT_OF(filter->conditions));
    filter->conditions[filter->condition_count].facet = facet;
    return &filter->conditions[filter->condition_count++];
}

static void add_vote(const struct evd_call *call, struct evd_study_filter *filter, uint64_t vote) {
    if (vote == VOTE_MAYBE) {
        add(filter, evd_facet_maybe(call->page.stage, call->caller));
        return;
    }
    if (vote == VOTE_SECOND) add(filter, evd_facet_awaits_second_vote(call->page.stage));
    add(filter, evd_facet_vote(call->page.stage, call->caller, EVD_VERDICT_INCLUDE))->is_negated = vote != VOTE_INCLUDE;
    add(filter, evd_facet_vote(call->page.stage, call->caller, EVD_VERDICT_EXCLUDE))->is_negated = vote != VOTE_EXCLUDE;
}

static void add_tag(struct evd_call *call, struct evd_study_filter *filter, struct evd_text name) {
    filter->own_tag = evd_facet_tag(call->caller, name);
    const evd_uuid shared = evd_facet_tag(evd_uuid_nil(), name);
    add(filter, filter->own_tag)->alternatives =
        (struct evd_uuids){evd_arena_copy(evd_call_arena(call), &shared, sizeof shared), 1};
}

/* An undo deletes citations, and no feed shows a deletion. */
static void add_import(struct evd_study_filter *filter, evd_uuid id) {
    filter->needs_records |= evd_source_imports_get(filter->imports, id)->has_lost_records;
    add(filter, evd_facet_import(id));
}

/* The index knows imports and not their names, which can change. Nor does it know which records count. */
static void add_source(struct evd_call *call, struct evd_study_filter *filter, struct evd_text name) {
    struct evd_arena *arena = evd_call_arena(call);
    struct evd_uuids *facets = &add(filter, evd_uuid_nil())->alternatives, *ids = &filter->source_imports;
    facets->items = EVD_NEW_ARRAY(arena, evd_uuid, filter->imports->count);
    ids->items = EVD_NEW_ARRAY(arena, evd_uuid, filter->imports->count);
    for (size_t i = 0; i < filter->imports->count; i++) {
        const struct evd_source_import *import = &filter->imports->items[i];
        if (!evd_source_import_may_count(import) || !evd_source_names_agree(import->name, name, arena)) continue;
        filter->needs_records |= !import->is_search || import->has_lost_records;
        facets->items[facets->count++] = evd_facet_import(import->id);
        ids->items[ids->count++] = import->id;
    }
}

struct evd_outcome evd_study_filter_of(struct evd_call *call, const struct evd_workflow *workflow,
                                       struct evd_study_filter *ret_filter) {
    struct evd_argument tag = evd_call_argument(call, &evd_parameter_tag),
                        gold = evd_call_argument(call, &evd_parameter_gold_state),
                        outcome = evd_call_argument(call, &evd_parameter_outcome),
                        vote = evd_call_argument(call, &evd_parameter_vote),
                        import = evd_call_argument(call, &evd_parameter_import),
                        source = evd_call_argument(call, &evd_parameter_found_in);
    evd_uuid stage = call->page.stage;
    struct evd_study_filter filter = {.workflow = workflow,
                                      .rules = evd_workflow_stage(workflow, stage),
                                      .by_tag = tag.count > 0,
                                      .by_source = source.count > 0,
                                      .by_gold = gold.count > 0};
    struct evd_outcome refusal = refuse(call, filter.rules);
    if (refusal.code != EVD_OK) return refusal;
    filter.is_removed = evd_call_argument(call, &evd_parameter_removed).number == 1;
    if (filter.by_tag) add_tag(call, &filter, evd_text_trim(tag.texts[0]));
    if (filter.by_gold) {
        add(&filter, evd_facet_gold(stage, gold.number != GOLD_NONE));
        filter.gold_state = (enum evd_gold_state)evd_names_find(&evd_names_gold_state, gold.texts[0]);
        /* Only those who review are ever blinded to work on a form. */
        filter.needs_records = gold.number > GOLD_ANY || evd_authority_has(call->membership, EVD_CAN_EXTRACT);
    }
    if (outcome.count > 0) {
        int result = evd_names_find(&evd_names_screening_result, outcome.texts[0]);
        add(&filter, evd_facet_outcome(stage, (enum evd_screening_result)result));
    }
    if (vote.count > 0) add_vote(call, &filter, vote.number);
    if (import.count > 0 || filter.by_source) filter.imports = evd_source_imports_read(call);
    if (import.count > 0) add_import(&filter, import.id);
    if (filter.by_source) add_source(call, &filter, source.texts[0]);
    if (filter.rules != NULL) add(&filter, evd_facet_stage(stage));
    *ret_filter = filter;
    return evd_ok();
}

static bool has_counted(struct evd_found_records records, struct evd_uuids imports) {
    for (size_t i = 0; i < records.count; i++)
        if (records.items[i].is_counted && evd_uuids_contain(imports, records.items[i].import->id)) return true;
    return false;
}

static bool matches(struct evd_call *call, const struct evd_study_filter *filter, const struct evd_study *study,
                    struct evd_tags tags) {
    struct evd_arena *arena = evd_call_arena(call);
    struct evd_found_records records = {0};
    struct evd_uuids facets = {0};
    if (!evd_study_exists(study) || evd_study_is_merged(study) || (study->removed != NULL) != filter->is_removed)
        return false;
    if (filter->imports != NULL) records = evd_found_records_read(call, filter->imports, study);
    if (filter->by_source && !has_counted(records, filter->source_imports)) return false;
    for (size_t i = 0; i < records.count; i++)
        evd_facets_add_import(&facets, records.items[i].citation->import, arena);
    tags = evd_tags_visible(call->membership, call->caller, filter->workflow, study, tags, arena);
    evd_facets_add_tags(&facets, tags, arena);
    if (filter->rules != NULL) evd_facets_add_stages(&facets, filter->workflow, study, arena);
    for (size_t i = 0; i < filter->condition_count; i++)
        if (!evd_facet_condition_holds(&filter->conditions[i], facets)) return false;
    if (!filter->by_gold) return true;
    assert(filter->rules != NULL); /* evd_study_filter_check */
    evd_uuid form = filter->rules->settings->form;
    return evd_view_sees_form_work(call, filter->workflow, study, form);
}

const struct evd_study **evd_study_filter_read(struct evd_call *call, const struct evd_study_filter *filter,
                                               struct evd_uuids ids) {
    const struct evd_study **studies = EVD_NEW_ARRAY(evd_call_arena(call), const struct evd_study *, ids.count);
    for (size_t i = 0; i < ids.count; i++)
        EVD_WANT(call, STUDY, ids.items[i], &studies[i]);
    evd_reader_fetch(call);
    const struct evd_tags *tags = filter->by_tag ? evd_tags_read(call, studies, ids.count)
                                                 : EVD_NEW_ARRAY(evd_call_arena(call), struct evd_tags, ids.count);
    for (size_t i = 0; i < ids.count; i++)
        if (studies[i] != NULL && !matches(call, filter, studies[i], tags[i])) studies[i] = NULL;
    if (filter->gold_state == EVD_NONE_OF_gold_state) return studies;
    assert(filter->rules != NULL); /* evd_study_filter_check */
    const enum evd_gold_state *states =
        evd_study_gold_states_read(call, filter->rules->settings->form, studies, ids.count);
    for (size_t i = 0; i < ids.count; i++)
        if (states[i] != filter->gold_state) studies[i] = NULL;
    return studies;
}
