/*
 * The duplicate search: compare each study with the earlier ones in its blocks, merge the certain pairs, queue the
 * rest. An import's own search merges only that import's records, and queues the certain pairs among older ones.
 *
 * The blocking index is in memory. After a restart the comparison starts again, and finds the pairs it already stored.
 *
 * A project runs one search at a time. Every import starts one, so a request often meets it. That request gets its own
 * operation, which waits: the running search may have other options, or have passed the place of a new study.
 */
#include "commands/merge/transition.h"
#include "evidenced/base/uuid_map.h"
#include "evidenced/domain/references/duplicate_index.h"
#include "evidenced/records/keys.h"
#include "evidenced/workflow/duplicate_search.h"
#include "evidenced/workflow/merge.h"

enum { COMPARE_BATCH = 200, PAIR_BATCH = 50, MAX_STUDIES = 400000 };

struct comparison {
    struct evd_duplicate_matches matches;
    const struct evd_duplicate_pair *stored[EVD_DUPLICATE_MATCHES];
};

static void compare_read(struct evd_call *call, struct evd_phase_step *step) {
    struct evd_driven *driven = evd_step_of(call)->driven;
    const struct evd_sweep_cursor *cursor = step->operation->cursor;
    driven->arena.escape = evd_call_arena(call)->escape;
    if (driven->memory == NULL) driven->memory = evd_duplicate_index_new(&driven->arena);
    if (cursor != NULL && cursor->keys.count > 0 &&
        !evd_duplicate_index_reaches(driven->memory, cursor->keys.items->number))
        step->operation->cursor = NULL;
    evd_sweep_read(call, step, (struct evd_scan){.index = EVD_INDEX_studies, .limit = COMPARE_BATCH});
    struct comparison *found = step->reads = EVD_NEW_ARRAY(evd_call_arena(call), struct comparison, step->count);
    for (size_t i = 0; i < step->count; i++) {
        const struct evd_study *study = step->records[i];
        found[i].matches = evd_duplicate_index_add(driven->memory, study, evd_call_arena(call));
        for (size_t at = 0; at < found[i].matches.count; at++)
            EVD_WANT(call, DUPLICATE_PAIR, evd_pair_id(study->base.id, found[i].matches.items[at].study),
                     &found[i].stored[at]);
    }
    driven->arena.escape = NULL;
}

static bool compare_derive(struct evd_call *call, struct evd_phase_step *step) {
    const struct comparison *found = step->reads;
    for (size_t i = 0; i < step->count; i++)
        for (size_t at = 0; at < found[i].matches.count; at++) {
            const struct evd_duplicate_match *match = &found[i].matches.items[at];
            const struct evd_duplicate_pair *stored = found[i].stored[at];
            if (stored == NULL)
                evd_pair_write(call, NULL, ((const struct evd_record *)step->records[i])->id, match->study,
                               match->is_certain ? EVD_PAIR_CERTAIN : EVD_PAIR_PROBABLE);
        }
    bool is_done = evd_sweep_advance(call, step, 0, 0);
    if (step->operation->visited > MAX_STUDIES) evd_phase_fail(step, EVD_SIZE_LIMIT_EXCEEDED);
    if (is_done) step->operation->row_count = step->operation->visited;
    return is_done;
}

/* Settling pairs. */

struct settlement {
    enum { LEAVE, DELETE, DISMISS, POSTPONE, QUEUE, MERGE } action;
    struct evd_pair_studies studies;
    struct evd_pairs pairs;
    const struct evd_transition *transition;
    struct evd_identities *identities; /* shared by the step */
};

static bool has_state(struct evd_pairs pairs, enum evd_pair_state state) {
    for (size_t i = 0; i < pairs.count; i++)
        if (pairs.items[i] != NULL && pairs.items[i]->state.value == (int)state) return true;
    return false;
}

/* A person has doubted such a pair, so only a person merges it. */
static bool was_reopened(struct evd_pairs pairs) {
    for (size_t i = 0; i < pairs.count; i++)
        if (pairs.items[i] != NULL && !evd_uuid_is_nil(pairs.items[i]->decided_by)) return true;
    return false;
}

/* NULL when a person must decide. The records are compared again because they may have been corrected. */
static const struct evd_transition *try_merge(struct evd_call *call, const struct evd_workflow *workflow,
                                              struct evd_pair_studies pair, struct evd_identities *identities) {
    if (evd_study_has_work(pair.primary) || evd_study_has_work(pair.duplicate)) return NULL;
    if (!evd_studies_are_certain_duplicates(call, pair.primary, pair.duplicate)) return NULL;
    const struct evd_transition_order order = {.kind = evd_name_of(EVD_STUDY_MERGED),
                                               .study = pair.duplicate->base.id,
                                               .primary = pair.primary->base.id,
                                               .automatic = true};
    const struct evd_transition *transition = evd_transition_read(call, workflow, order, identities);
    return transition->outcome.code == EVD_OK ? transition : NULL;
}

/* With its aliases, because two older studies must not become one through a new record that resembles both. */
static bool is_all_of_import(struct evd_call *call, const struct evd_study *study, evd_uuid import) {
    if (!evd_uuid_equal(study->imported_by, import)) return false;
    const struct evd_study **aliases =
        EVD_NEW_ARRAY(evd_call_arena(call), const struct evd_study *, study->aliases.count);
    for (size_t i = 0; i < study->aliases.count; i++)
        EVD_WANT(call, STUDY, study->aliases.items[i], &aliases[i]);
    evd_reader_fetch(call);
    for (size_t i = 0; i < study->aliases.count; i++)
        if (aliases[i] == NULL || !evd_uuid_equal(aliases[i]->imported_by, import)) return false;
    return true;
}

static bool may_merge(struct evd_call *call, struct evd_pair_studies pair, evd_uuid import) {
    return evd_uuid_is_nil(import) || is_all_of_import(call, pair.duplicate, import) ||
           is_all_of_import(call, pair.primary, import);
}

/* `workflow` is NULL when nothing may be merged. */
static void plan_settlement(struct evd_call *call, const struct evd_workflow *workflow, evd_uuid import,
                            enum evd_pair_state state, struct settlement *settlement) {
    settlement->pairs = evd_pairs_read(call, settlement->studies.duplicate, settlement->studies.primary);
    settlement->action = DISMISS;
    if (has_state(settlement->pairs, EVD_PAIR_REJECTED)) return;
    /* The imported review lists them as two studies, even if one paper reports both. */
    if (settlement->studies.duplicate->origin != NULL && settlement->studies.primary->origin != NULL) return;
    if (workflow != NULL && !was_reopened(settlement->pairs) && may_merge(call, settlement->studies, import))
        settlement->transition = try_merge(call, workflow, settlement->studies, settlement->identities);
    if (settlement->transition != NULL)
        settlement->action = MERGE;
    else if (state == EVD_PAIR_CERTAIN)
        settlement->action = POSTPONE;
    else
        settlement->action = state == EVD_PAIR_QUEUED ? LEAVE : QUEUE;
}

/* A pair that is dated in the future, or has such a study, is left to a later search. */
static bool note_future(struct evd_call *call, struct evd_phase_step *step, const struct evd_duplicate_pair *pair,
                        struct evd_pair_studies studies) {
    const bool is_primary = evd_sweep_note_future(call, step, studies.primary);
    const bool is_duplicate = evd_sweep_note_future(call, step, studies.duplicate);
    return is_primary || is_duplicate || evd_stamp_is_future(pair->base.stamp, call->now_ms);
}

static void read_pairs(struct evd_call *call, struct evd_phase_step *step, enum evd_pair_state state) {
    const struct evd_duplicate_search_state *search = step->state;
    const bool merges = !search->queue_only || !evd_uuid_is_nil(search->import);
    const struct evd_workflow *workflow = merges && state != EVD_PAIR_PROBABLE ? evd_workflow_read(call) : NULL;
    const struct evd_value equal = {.kind = EVD_VALUE_TEXT,
                                    .text = evd_name_text(&evd_names_pair_state, evd_name_of(state))};
    struct evd_uuid_map taken;
    evd_uuid_map_init(&taken, evd_call_arena(call), PAIR_BATCH);
    evd_sweep_read(
        call, step,
        (struct evd_scan){.index = EVD_INDEX_duplicate_pairs, .equal = &equal, .equal_count = 1, .limit = PAIR_BATCH});
    const struct evd_pair_studies *studies =
        evd_pair_studies_read(call, (const struct evd_duplicate_pair *const *)step->records, step->count);
    struct settlement *settlements = step->reads = EVD_NEW_ARRAY(evd_call_arena(call), struct settlement, step->count);
    struct evd_identities *identities = EVD_NEW(evd_call_arena(call), struct evd_identities);
    evd_identities_init(identities, call, 2 * step->count);
    for (size_t i = 0; i < step->count; i++) {
        settlements[i] = (struct settlement){
            .action = studies[i].is_open ? LEAVE : DELETE, .studies = studies[i], .identities = identities};
        if (note_future(call, step, step->records[i], studies[i])) {
            settlements[i].action = LEAVE;
            continue;
        }
        if (!studies[i].is_open) continue;
        /* A transaction changes each study and its pairs once. The next pass takes what is left. */
        evd_uuid a = studies[i].duplicate->base.id, b = studies[i].primary->base.id;
        if (evd_uuid_map_get(&taken, a) != NULL || evd_uuid_map_get(&taken, b) != NULL) continue;
        plan_settlement(call, workflow, search->import, state, &settlements[i]);
        if (settlements[i].action == LEAVE) continue;
        evd_uuid_map_put(&taken, a, settlements);
        evd_uuid_map_put(&taken, b, settlements);
    }
}

static void certain_read(struct evd_call *call, struct evd_phase_step *step) {
    read_pairs(call, step, EVD_PAIR_CERTAIN);
}

/* An earlier search may have queued a certain pair, for example because a study was claimed. */
static void queued_read(struct evd_call *call, struct evd_phase_step *step) {
    read_pairs(call, step, EVD_PAIR_QUEUED);
}

static void probable_read(struct evd_call *call, struct evd_phase_step *step) {
    read_pairs(call, step, EVD_PAIR_PROBABLE);
}

static void replace_pairs(struct evd_call *call, const struct settlement *settlement, enum evd_pair_state state) {
    evd_pairs_replace(call, settlement->pairs, settlement->studies.duplicate->base.id,
                      settlement->studies.primary->base.id, state);
}

static bool settle_derive(struct evd_call *call, struct evd_phase_step *step) {
    struct evd_operation *operation = step->operation;
    struct evd_duplicate_counts *counts = operation->result->duplicates =
        EVD_CHANGE(call, duplicate_counts, operation->result->duplicates);
    size_t changed = 0;
    for (size_t i = 0; i < step->count; i++) {
        const struct settlement *settlement = (const struct settlement *)step->reads + i;
        const struct evd_duplicate_pair *pair = step->records[i];
        switch (settlement->action) {
        case LEAVE: continue;
        case DELETE: EVD_DELETE_RECORD(call, duplicate_pair, pair); break;
        case DISMISS: replace_pairs(call, settlement, EVD_NONE_OF_pair_state); break;
        case POSTPONE: evd_pair_write(call, pair, pair->first, pair->second, EVD_PAIR_PROBABLE); break;
        case QUEUE: replace_pairs(call, settlement, EVD_PAIR_QUEUED); break;
        case MERGE: evd_transition_write(call, settlement->transition); break;
        }
        counts->merged += settlement->action == MERGE;
        counts->queued += settlement->action == QUEUE && !has_state(settlement->pairs, EVD_PAIR_QUEUED);
        changed++;
    }
    if (step->count > 0) evd_identities_write(((const struct settlement *)step->reads)->identities);
    bool is_done = evd_sweep_advance(call, step, changed, 0);
    operation->visited = operation->row_count; /* progress and result are in studies, not pairs */
    operation->result->changed = counts->merged;
    return is_done;
}

/* Waiting for another search. Stored operations index the phases, so this is the first step of the comparison. */

struct turn {
    const struct evd_operation_scope *holder;
};

static bool is_waiting(const struct evd_phase_step *step) {
    return evd_uuid_is_nil(step->operation->scope);
}

static void planning_read(struct evd_call *call, struct evd_phase_step *step) {
    if (is_waiting(step))
        EVD_WANT(call, OPERATION_SCOPE, evd_duplicate_search_scope(call), &EVD_PHASE_READS(call, step, turn)->holder);
    else
        compare_read(call, step);
}

static struct evd_outcome planning_refuse(struct evd_call *call, struct evd_phase_step *step) {
    (void)call;
    const bool must_wait = is_waiting(step) && ((const struct turn *)step->reads)->holder != NULL;
    return evd_outcome_of(must_wait ? EVD_FENCED : EVD_OK);
}

static bool planning_derive(struct evd_call *call, struct evd_phase_step *step) {
    if (!is_waiting(step)) return compare_derive(call, step);
    struct evd_operation_scope scope = {.base.id = evd_duplicate_search_scope(call),
                                        .operation = step->operation->base.id};
    step->operation->scope = scope.base.id;
    EVD_INSERT_RECORD(call, operation_scope, &scope);
    return false;
}

const struct evd_operation_plan evd_plan_duplicate_search = {
    .kind = EVD_OPERATION_DUPLICATE_SEARCH,
    .state = &evd_type_duplicate_search_state,
    .needs = EVD_CAN_ADMINISTER,
    .phases = EVD_PHASES({EVD_PHASE_PLANNING, true, planning_read, planning_refuse, planning_derive},
                         {EVD_PHASE_APPLYING, true, certain_read, NULL, settle_derive},
                         {EVD_PHASE_APPLYING, true, queued_read, NULL, settle_derive},
                         {EVD_PHASE_REPORTING, true, probable_read, NULL, settle_derive}),
};

static void find_read(struct evd_call *call) {
    EVD_WANT(call, OPERATION_SCOPE, evd_duplicate_search_scope(call), &call->state);
}

static void find_derive(struct evd_call *call) {
    const struct evd_find_duplicates_request *request = call->request;
    const struct evd_duplicate_search_state search = {.queue_only = request->queue_only};
    const bool waits = call->state != NULL;
    evd_receipt_of_operation(call, evd_duplicate_search_begin(call, &evd_plan_duplicate_search, &search, waits));
}

const struct evd_command evd_command_find_duplicates = {
    EVD_DEFINITION_COMMAND("FindDuplicates", "/duplicates/find", find_duplicates_request, operation_view),
    .commit = EVD_COMMIT_OPERATION,
    .read = find_read,
    .derive = find_derive,
};
