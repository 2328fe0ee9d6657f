/* The overview reads stored totals and the heads of a few queues. Only with `complete` may it walk the project. */
#include "commands/overview/own_forms.h"
#include "commands/support.h"
#include "evidenced/domain/overview/missing_files.h"
#include "evidenced/domain/overview/review_facts.h"
#include "evidenced/domain/overview/todo.h"
#include "evidenced/effects/statistics.h"
#include "evidenced/migrations/readers/workflow/dismissals.h"
#include "evidenced/records/keys.h"
#include "evidenced/records/list.h"
#include "evidenced/runtime/result_cache.h"
#include "evidenced/runtime/walk.h"
#include "evidenced/synthesis/domain/checks/project.h"
#include "evidenced/synthesis/reports/reader/open_findings.h"
#include "evidenced/synthesis/reports/stored/analysis_plan.h"
#include "evidenced/synthesis/reports/stored/protocol.h"
#include "evidenced/workflow/discontinuity.h"
#include "evidenced/workflow/duplicate_search.h"
#include "evidenced/workflow/merge.h"
#include "evidenced/workflow/study_update.h"
#include "evidenced/workflow/version.h"

enum { PAIR_PAGE = 50, NEWEST_SEARCHES = 8, MOST_MEMBERS = 200 };

static const struct evd_parameter complete_parameter = {.name = "complete", .kind = EVD_PARAMETER_FLAG};
static const struct evd_parameter review_parameter = {.name = "review", .kind = EVD_PARAMETER_FLAG};

struct overview {
    struct evd_outcome outcome;
    struct evd_overview view;
};

static bool may_walk(const struct evd_call *call) {
    return evd_call_argument(call, &complete_parameter).number != 0;
}

/* The stages. */

static const struct evd_stage_totals *read_totals(struct evd_call *call, const struct evd_stage_rules *rules,
                                                  const struct evd_stage_totals *stored, struct evd_pending pending) {
    if (!rules->stage->fold_off && !pending.more) {
        struct evd_stage_totals *totals = evd_statistics_fold(call, stored, rules, pending);
        if (evd_totals_are_complete(totals)) return totals;
    }
    return may_walk(call) ? evd_statistics_count(call, rules) : NULL;
}

/* A large team is not read. Somebody in it can do the work. */
static struct evd_team read_team(struct evd_call *call) {
    struct evd_team team = {0};
    evd_reader_scan(call, &(struct evd_scan){.index = EVD_INDEX_memberships, .limit = MOST_MEMBERS + 1}, &team.members,
                    &team.count);
    team.is_known = team.count <= MOST_MEMBERS;
    return team;
}

static int64_t count_change_requests(struct evd_call *call, const struct evd_stage *stage) {
    const struct evd_value id = {.kind = EVD_VALUE_UUID, .uuid = stage->base.id};
    const struct evd_scan scan = {
        .index = EVD_INDEX_open_change_requests, .equal = &id, .equal_count = 1, .limit = EVD_LIMIT_PAGE};
    const struct evd_change_request *const *requests;
    size_t count = 0;
    if (evd_authority_has(call->membership, EVD_CAN_ADMINISTER)) evd_reader_scan(call, &scan, &requests, &count);
    return (int64_t)count;
}

/* `totals` are those of the workflow's stages. */
static bool hides_sessions(struct evd_call *call, const struct evd_stage_rules *rules,
                           const struct evd_stage_totals *const *totals) {
    for (size_t i = 0; i < rules->workflow->count; i++) {
        const struct evd_stage_rules *other = &rules->workflow->stages[i];
        if (evd_totals_hide_votes(call->membership, totals[i], other) &&
            evd_totals_reveal_votes(rules, other, evd_call_arena(call)))
            return true;
    }
    return false;
}

static void read_stages(struct evd_call *call, struct evd_overview_facts *facts) {
    const struct evd_workflow *workflow = evd_workflow_read(call);
    struct evd_overview_stage *stages = EVD_NEW_ARRAY(evd_call_arena(call), struct evd_overview_stage, workflow->count);
    const struct evd_stage_totals **totals =
        EVD_NEW_ARRAY(evd_call_arena(call), const struct evd_stage_totals *, workflow->count);
    for (size_t i = 0; i < workflow->count; i++)
        EVD_WANT(call, STAGE_TOTALS, workflow->stages[i].stage->base.id, &totals[i]);
    const struct evd_pending pending = evd_statistics_pending(call, EVD_PENDING_READ);
    for (size_t i = 0; i < workflow->count; i++)
        totals[i] = read_totals(call, &workflow->stages[i], totals[i], pending);
    struct evd_totals_viewer viewer = {.member = call->membership, .team = read_team(call)};
    for (size_t i = 0; i < workflow->count; i++) {
        const struct evd_stage_rules *rules = stages[i].rules = &workflow->stages[i];
        stages[i].hides_sessions = viewer.hides_sessions = hides_sessions(call, rules, totals);
        if (totals[i] != NULL)
            stages[i].totals = evd_totals_visible_to(&viewer, totals[i], rules, evd_call_arena(call));
        stages[i].change_requests = count_change_requests(call, stages[i].rules->stage);
        facts->has_studies |= stages[i].totals != NULL && stages[i].totals->studies > 0;
    }
    facts->stages = stages;
    facts->stage_count = workflow->count;
    if (evd_authority_has(call->membership, EVD_CAN_EXTRACT))
        facts->own_forms = evd_own_forms_read(call, workflow, may_walk(call));
}

static void read_left_members(struct evd_call *call, struct evd_overview_facts *facts) {
    struct evd_uuids holders = {0};
    for (const struct evd_overview_stage *stage = facts->stages; stage < facts->stages + facts->stage_count; stage++)
        for (size_t i = 0; stage->totals != NULL && i < stage->totals->reviewers.count; i++) {
            const struct evd_visible_reviewer *row = &stage->totals->reviewers.items[i];
            if (row->held_forms > 0 && !evd_uuids_contain(holders, row->reviewer))
                EVD_LIST_PUT(evd_call_arena(call), holders, NULL, &row->reviewer);
        }
    const struct evd_membership **members =
        EVD_NEW_ARRAY(evd_call_arena(call), const struct evd_membership *, holders.count);
    for (size_t i = 0; i < holders.count; i++)
        EVD_WANT(call, MEMBERSHIP, evd_membership_id(call->ids.project, holders.items[i]), &members[i]);
    evd_reader_fetch(call);
    for (size_t i = 0; i < holders.count; i++)
        if (members[i] != NULL && !evd_authority_has(members[i], EVD_CAN_EXTRACT))
            EVD_LIST_PUT(evd_call_arena(call), facts->left, NULL, &holders.items[i]);
}

/* The records. */

static bool has_studies(struct evd_call *call) {
    const struct evd_study *const *studies;
    size_t count;
    evd_reader_scan(call, &(struct evd_scan){.index = EVD_INDEX_studies, .limit = 1}, &studies, &count);
    return count > 0;
}

struct operations {
    const struct evd_operation *const *items;
    size_t count;
};

static struct operations read_newest(struct evd_call *call, enum evd_operation_kind kind, size_t limit) {
    const struct evd_value name = {.kind = EVD_VALUE_TEXT,
                                   .text = evd_name_text(&evd_names_operation_kind, evd_name_of(kind))};
    const struct evd_scan scan = {
        .index = EVD_INDEX_operations_of_kind, .equal = &name, .equal_count = 1, .descending = true, .limit = limit};
    struct operations operations = {0};
    evd_reader_scan(call, &scan, &operations.items, &operations.count);
    return operations;
}

static int64_t count_running(struct operations operations) {
    int64_t running = 0;
    for (size_t i = 0; i < operations.count; i++)
        running += operations.items[i]->status.value == EVD_OPERATION_RUNNING && !operations.items[i]->dry_run;
    return running;
}

static bool is_search_due(struct evd_call *call, struct evd_unsearched unsearched) {
    if (!evd_unsearched_is_finding(&unsearched)) return false;
    struct evd_checks checks = {0};
    evd_checks_init(&checks, call->membership, evd_call_arena(call), evd_call_arena(call));
    evd_check_unsearched(&checks, unsearched);
    const struct evd_checklist_finding *finding = checks.checklist->findings[EVD_CHECKLIST_DUPLICATES_NOT_SEARCHED][0];
    return evd_dismissals_read(call, &finding->ids, 1)->acceptance == NULL;
}

static void read_pairs(struct evd_call *call, struct evd_overview_facts *facts) {
    const struct evd_value queued = {.kind = EVD_VALUE_TEXT,
                                     .text = evd_name_text(&evd_names_pair_state, evd_name_of(EVD_PAIR_QUEUED))};
    const struct evd_scan scan = {
        .index = EVD_INDEX_duplicate_pairs, .equal = &queued, .equal_count = 1, .limit = PAIR_PAGE};
    struct evd_walk walk = {0};
    do {
        if (facts->has_more_pairs) evd_reader_begin_long(call);
        struct evd_reader_scope scope = evd_reader_scope_begin(call);
        const struct evd_duplicate_pair *const *pairs;
        size_t count = evd_walk_read(call, &walk, scan, &pairs);
        const struct evd_pair_studies *studies = evd_listed_pairs_read(call, pairs, count);
        for (size_t i = 0; i < count; i++)
            facts->pairs += studies[i].is_open;
        facts->has_more_pairs = count == PAIR_PAGE;
        if (facts->has_more_pairs) evd_walk_pass(&walk, &scan, pairs[count - 1]);
        evd_reader_scope_end(call, &scope);
    } while (facts->has_more_pairs && may_walk(call));
}

static void read_records(struct evd_call *call, struct evd_overview_facts *facts) {
    const struct evd_unsearched unsearched = evd_unsearched_read(call);
    facts->unsearched = unsearched.study_count;
    facts->is_search_due = is_search_due(call, unsearched);
    const struct evd_missing_files *files;
    EVD_WANT(call, MISSING_FILES, call->ids.project, &files);
    evd_reader_fetch(call);
    const struct operations imports = read_newest(call, EVD_OPERATION_IMPORT, EVD_REMEMBERED_FILES);
    facts->missing_files = evd_missing_files_list(imports.items, imports.count, files, evd_call_arena(call));
    facts->running_imports = count_running(imports);
    facts->running_searches = count_running(read_newest(call, EVD_OPERATION_DUPLICATE_SEARCH, NEWEST_SEARCHES));
    read_pairs(call, facts);
    read_left_members(call, facts);
}

/* An imported review. */

/* The index has each author's votes in order, so the last of each shows whether any was cast here. */
static bool has_own_votes(struct evd_call *call, evd_uuid profile) {
    const struct evd_value equal = {.kind = EVD_VALUE_UUID, .uuid = profile};
    struct evd_value after[] = {{.kind = EVD_VALUE_UUID}, {.kind = EVD_VALUE_TIME}};
    struct evd_scan scan = {
        .index = EVD_INDEX_decisions_of_author, .equal = &equal, .equal_count = 1, .descending = true, .limit = 1};
    for (;; scan.after = after) {
        const struct evd_decision *const *votes;
        size_t count;
        evd_reader_scan(call, &scan, &votes, &count);
        if (count == 0) return false;
        if (evd_uuid_is_nil(votes[0]->adopted_by)) return true;
        after[0].uuid = votes[0]->author;
    }
}

static bool asks_recheck(const struct evd_profile *profile) {
    for (size_t i = 0; i < profile->policies.count; i++)
        if (profile->policies.items[i].recheck != NULL) return true;
    return false;
}

static bool is_as_imported(struct evd_call *call, const struct evd_overview_facts *facts) {
    const struct evd_scan scan = {.index = EVD_INDEX_all_studies, .descending = true, .limit = 1};
    const struct evd_study *const *newest;
    size_t count;
    evd_reader_scan(call, &scan, &newest, &count);
    if (count == 0 || newest[0]->origin == NULL) return false;
    for (size_t i = 0; i < facts->stage_count; i++) {
        const struct evd_profile *profile = facts->stages[i].rules->profile;
        if (profile != NULL && (asks_recheck(profile) || has_own_votes(call, profile->base.id))) return false;
    }
    return true;
}

/* The whole. */

static bool needs_findings(const struct evd_overview *view) {
    for (size_t i = 0; i < view->steps.count; i++)
        if (view->steps.items[i].kind.value == EVD_OVERVIEW_CHECKS) return view->steps.items[i].is_partial;
    return false;
}

/* Only in a small project, even if the read may walk: both kinds of read must give the same counts. */
static void recount_shared_work(struct evd_call *call, struct evd_overview *view,
                                const struct evd_overview_facts *facts) {
    for (size_t i = 0; i < facts->stage_count; i++)
        if (facts->stages[i].totals != NULL && facts->stages[i].totals->studies >= EVD_RECOUNT_STUDIES) return;
    struct evd_todo_recount *recount = evd_todo_recount_begin(view, facts, evd_call_arena(call));
    if (recount == NULL) return;
    const struct evd_scan scan = {.index = EVD_INDEX_studies, .limit = EVD_RECOUNT_STUDIES};
    const struct evd_study *const *studies;
    size_t count;
    evd_reader_scan(call, &scan, &studies, &count);
    if (count == scan.limit) return; /* the totals omit studies that are in no stage */
    for (size_t i = 0; i < count; i++)
        evd_todo_recount_add(recount, studies[i], evd_call_arena(call));
    evd_todo_recount_end(recount);
}

static struct evd_outcome read_review(struct evd_call *call, const struct evd_overview_facts *facts,
                                      struct evd_overview *view) {
    const struct evd_update_history *updates = NULL;
    struct operations imports = {0};
    struct evd_protocol protocol;
    if (evd_authority_has(call->membership, EVD_CAN_EXPORT))
        EVD_WANT(call, UPDATE_HISTORY, call->ids.project, &updates);
    evd_reader_fetch(call);
    const struct evd_outcome outcome = evd_protocol_read(call, UINT64_MAX, EVD_PROTOCOL_STATEMENTS, &protocol);
    if (outcome.code != EVD_OK) return outcome;
    if (evd_authority_has(call->membership, EVD_CAN_ADMINISTER))
        imports = read_newest(call, EVD_OPERATION_IMPORT, EVD_REMEMBERED_FILES);
    struct evd_review_facts *review =
        evd_review_facts_of(facts, imports.items, imports.count, EVD_REMEMBERED_FILES, evd_call_arena(call));
    review->question = protocol.statements->question;
    review->kind = protocol.statements->kind;
    review->is_update = evd_update_at(updates, UINT64_MAX) != NULL;
    review->restored_at = evd_discontinuity_latest_ms(call);
    view->review = review;
    return outcome;
}

static void overview_read(struct evd_call *call) {
    struct overview *state = EVD_CALL_STATE(call, overview);
    struct evd_overview_facts facts = {0};
    const struct evd_analysis_head *head;
    const struct evd_project *project;
    EVD_WANT(call, ANALYSIS_HEAD, call->ids.project, &head);
    EVD_WANT(call, PROJECT, call->ids.project, &project);
    evd_reader_fetch(call);
    if (call->membership == NULL) return; /* the runtime refuses that only after this hook */
    read_stages(call, &facts);
    facts.is_as_imported = project != NULL && project->origin != NULL && is_as_imported(call, &facts);
    facts.viewer = call->membership;
    facts.has_studies = facts.has_studies || has_studies(call);
    if (evd_authority_has(call->membership, EVD_CAN_ADMINISTER)) read_records(call, &facts);
    if (evd_authority_has(call->membership, EVD_CAN_EXPORT)) {
        const struct evd_analysis_plan *plan = evd_analysis_plan_at(call, head, UINT64_MAX);
        state->outcome = evd_outcome_of(plan == NULL ? EVD_STORE_IS_CORRUPT : EVD_OK);
        if (plan == NULL) return;
        facts.analyses = (int64_t)plan->analyses.count;
    }
    state->view = evd_overview_of(&facts, evd_call_arena(call));
    if (needs_findings(&state->view)) {
        facts.findings = evd_open_findings_cached(call, head);
        if (!facts.findings.is_known && may_walk(call)) state->outcome = evd_open_findings_read(call, &facts.findings);
        state->view = evd_overview_of(&facts, evd_call_arena(call));
    }
    recount_shared_work(call, &state->view, &facts);
    if (state->outcome.code == EVD_OK && evd_call_argument(call, &review_parameter).number != 0)
        state->outcome = read_review(call, &facts, &state->view);
}

static struct evd_outcome overview_refuse(struct evd_call *call) {
    const struct overview *state = call->state;
    return state->outcome;
}

static void overview_derive(struct evd_call *call) {
    const struct overview *state = call->state;
    evd_call_receipt(call, &evd_type_overview, &state->view);
}

const struct evd_command evd_command_get_overview = {
    EVD_VIEW("GetOverview", "/v1/projects/{project}/overview", EVD_CAN_READ),
    .consistency = "projection",
    .arena_bytes = EVD_LIMIT_IMPORT_ARENA_BYTES,
    .query = EVD_QUERY(&complete_parameter, &review_parameter, &evd_parameter_uncached),
    .outcomes = EVD_OUTCOMES(EVD_SIZE_LIMIT_EXCEEDED),
    .answer = &evd_type_overview,
    .read = overview_read,
    .refuse = overview_refuse,
    .derive = overview_derive,
};
