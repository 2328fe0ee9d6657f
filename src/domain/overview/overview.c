#include "evidenced/domain/overview/overview.h"

#include "evidenced/domain/overview/todo.h"
#include "evidenced/domain/people/authority.h"
#include "evidenced/domain/stages/position.h"
#include "evidenced/records/list.h"

#include <assert.h>

enum { PROJECT_STEPS = 5, STEPS_OF_STAGE = 3 };

struct builder {
    const struct evd_overview_facts *facts;
    struct evd_arena *arena;
    struct evd_overview view;
};

static bool may(const struct builder *builder, enum evd_capability capability) {
    return evd_authority_has(builder->facts->viewer, capability);
}

/* A step. */

static struct evd_overview_step *add_step(struct builder *builder, enum evd_overview_step_kind kind) {
    assert(builder->view.steps.count < PROJECT_STEPS + STEPS_OF_STAGE * builder->facts->stage_count);
    struct evd_overview_step *step = &builder->view.steps.items[builder->view.steps.count++];
    step->kind = evd_name_of(kind);
    bool selects_studies = kind == EVD_OVERVIEW_IMPORT || kind == EVD_OVERVIEW_DUPLICATES ||
                           kind == EVD_OVERVIEW_SCREENING || kind == EVD_OVERVIEW_FULL_TEXTS;
    step->is_as_imported = selects_studies && builder->facts->is_as_imported;
    return step;
}

/* `own` of the `count` are the viewer's. Her colleagues could do at most `theirs` of them. */
static void add_team_work(const struct builder *builder, struct evd_overview_step *step, enum evd_waiting_kind kind,
                          int64_t count, int64_t own, int64_t theirs) {
    if (count <= 0) return;
    /* The file's awaiting and ongoing studies are undecided, but its authors left them so. */
    if (step->is_as_imported && (kind == EVD_WAITING_VOTES || kind == EVD_WAITING_FULL_TEXTS)) return;
    if (builder->facts->viewer->archived) {
        own = 0;
        theirs = count;
    }
    const int64_t rest = count - own;
    const struct evd_waiting_work work = {
        .kind = evd_name_of(kind), .for_you = own, .for_others = rest, .for_nobody = rest > theirs ? rest - theirs : 0};
    EVD_LIST_PUT(builder->arena, step->waiting, NULL, &work);
}

static void add_work(const struct builder *builder, struct evd_overview_step *step, enum evd_waiting_kind kind,
                     int64_t count, int64_t own) {
    add_team_work(builder, step, kind, count, own, count);
}

static void add_role_work(const struct builder *builder, struct evd_overview_step *step, enum evd_waiting_kind kind,
                          int64_t count, enum evd_capability needs) {
    add_work(builder, step, kind, count, may(builder, needs) ? count : 0);
}

static enum evd_overview_state state_of(const struct evd_overview_step *step, enum evd_overview_state when_idle) {
    for (size_t i = 0; i < step->waiting.count; i++)
        if (step->waiting.items[i].for_you > 0) return EVD_OVERVIEW_YOURS;
    if (step->waiting.count > 0) return EVD_OVERVIEW_OTHERS;
    return step->is_partial ? EVD_OVERVIEW_UNKNOWN : when_idle;
}

static void finish(struct builder *builder, struct evd_overview_step *step, enum evd_overview_state when_idle) {
    step->is_as_imported &= step->waiting.count == 0;
    if (step->is_as_imported) when_idle = EVD_OVERVIEW_OPTIONAL;
    step->state = evd_name_of(state_of(step, builder->facts->has_studies ? when_idle : EVD_OVERVIEW_LATER));
    builder->view.is_complete &= !step->is_partial;
}

static bool is_settled(const struct evd_overview_step *step) {
    return step->state.value == EVD_OVERVIEW_DONE || step->state.value == EVD_OVERVIEW_OPTIONAL;
}

/* A nil form stands for all. */
static int64_t count_findings(const struct builder *builder, enum evd_checklist_kind kind, evd_uuid form) {
    const struct evd_open_findings *findings = &builder->facts->findings;
    int64_t count = 0;
    for (size_t i = 0; i < findings->count; i++)
        count +=
            findings->items[i].kind == kind && (evd_uuid_is_nil(form) || evd_uuid_equal(findings->items[i].form, form));
    return count;
}

/* The records. */

static void add_import(struct builder *builder) {
    const struct evd_overview_facts *facts = builder->facts;
    struct evd_overview_step *step = add_step(builder, EVD_OVERVIEW_IMPORT);
    for (size_t i = 0; i < facts->stage_count; i++) {
        const struct evd_visible_totals *totals = facts->stages[i].totals;
        if (totals != NULL && facts->stages[i].rules->required == NULL &&
            totals->studies + totals->set_aside > step->total)
            step->done = step->total = totals->studies + totals->set_aside;
    }
    add_role_work(builder, step, EVD_WAITING_FIRST_IMPORT, !facts->has_studies && facts->running_imports == 0,
                  EVD_CAN_ADMINISTER);
    step->missing_files = facts->missing_files;
    add_role_work(builder, step, EVD_WAITING_MISSING_FILES, (int64_t)facts->missing_files.count, EVD_CAN_ADMINISTER);
    add_work(builder, step, EVD_WAITING_OPERATION, facts->running_imports, 0);
    finish(builder, step, EVD_OVERVIEW_DONE);
}

static void add_duplicates(struct builder *builder) {
    const struct evd_overview_facts *facts = builder->facts;
    struct evd_overview_step *step = add_step(builder, EVD_OVERVIEW_DUPLICATES);
    step->is_partial = facts->has_more_pairs;
    add_role_work(builder, step, EVD_WAITING_PAIRS, facts->pairs, EVD_CAN_ADMINISTER);
    add_work(builder, step, EVD_WAITING_OPERATION, facts->running_searches, 0);
    if (facts->is_search_due && facts->running_searches == 0)
        add_role_work(builder, step, EVD_WAITING_UNSEARCHED, facts->unsearched, EVD_CAN_ADMINISTER);
    enum evd_overview_state when_idle = facts->unsearched > 0 ? EVD_OVERVIEW_OPTIONAL : EVD_OVERVIEW_DONE;
    bool may_get_records = facts->running_imports > 0 || facts->missing_files.count > 0;
    finish(builder, step, may_get_records ? EVD_OVERVIEW_LATER : when_idle);
}

/* The stages. */

static bool is_completed(const struct evd_overview_stage *stage) {
    return stage->rules->stage->status.value == EVD_STAGE_STATUS_COMPLETED;
}

/* An unknown team may be able to do anything. */
static struct evd_own_totals colleagues_in(const struct evd_overview_stage *stage) {
    const int64_t all = stage->totals->studies;
    if (stage->totals->colleagues != NULL) return *stage->totals->colleagues;
    return (struct evd_own_totals){.votes = all, .conflicts = all, .forms = all, .additions = all, .comparisons = all};
}

/* May the earlier step still bring work to this one? */
static bool supplies(const struct builder *builder, const struct evd_overview_step *earlier,
                     const struct evd_stage_rules *rules) {
    if (earlier->kind.value == EVD_OVERVIEW_IMPORT) return true;
    if (evd_uuid_equal(earlier->stage, rules->settings->stage)) return earlier->kind.value != EVD_OVERVIEW_FULL_TEXTS;
    return earlier->kind.value == EVD_OVERVIEW_SCREENING &&
           evd_chain_contains(rules->workflow, rules->settings,
                              evd_workflow_stage(rules->workflow, earlier->stage)->settings->profile, builder->arena);
}

static enum evd_overview_state idle_state(const struct builder *builder, const struct evd_overview_stage *stage,
                                          const struct evd_overview_step *step) {
    bool is_hidden = step->is_blinded;
    for (const struct evd_overview_step *earlier = builder->view.steps.items; earlier < step; earlier++) {
        if (is_settled(earlier) || !supplies(builder, earlier, stage->rules)) continue;
        if (earlier->state.value != EVD_OVERVIEW_BLINDED) return EVD_OVERVIEW_LATER;
        is_hidden = true;
    }
    if (is_hidden) return EVD_OVERVIEW_BLINDED;
    /* Nothing waits, but the step is not done: for example, some studies were decided without a PDF. */
    return step->done < step->total ? EVD_OVERVIEW_OPTIONAL : EVD_OVERVIEW_DONE;
}

typedef void step_counter(const struct builder *builder, const struct evd_overview_stage *stage,
                          struct evd_overview_step *step);

static void add_stage_step(struct builder *builder, const struct evd_overview_stage *stage,
                           enum evd_overview_step_kind kind, step_counter *count) {
    struct evd_overview_step *step = add_step(builder, kind);
    step->stage = stage->rules->stage->base.id;
    step->stage_name = stage->rules->stage->name;
    step->is_partial = stage->totals == NULL;
    if (stage->totals != NULL) count(builder, stage, step);
    finish(builder, step, idle_state(builder, stage, step));
}

/* Adds what keeps all reviewers out of the slot, if anything does. */
static bool add_obstacle(const struct builder *builder, struct evd_slot slot, struct evd_overview_step *step) {
    bool is_external = evd_stage_refuse_external(slot.rules->stage).code != EVD_OK;
    if (!is_external && !evd_uuid_is_nil(evd_slot_scope(slot))) return false;
    add_role_work(builder, step, is_external ? EVD_WAITING_EXTERNAL : EVD_WAITING_UNPUBLISHED, 1, EVD_CAN_ADMINISTER);
    return true;
}

/* The progress, and what only an administrator can move on. */
static void add_totals(const struct builder *builder, const struct evd_overview_stage *stage,
                       const struct evd_step_totals *totals, struct evd_overview_step *step) {
    int64_t active = totals->open + totals->unsettled;
    step->done = totals->done;
    step->total = totals->total;
    add_role_work(builder, step, EVD_WAITING_FROZEN, evd_frozen_count(totals, stage->rules), EVD_CAN_ADMINISTER);
    /* The next batch is due when this one is finished. */
    if (active == 0) add_role_work(builder, step, EVD_WAITING_UNOPENED, totals->unopened, EVD_CAN_ADMINISTER);
}

static void count_screening(const struct builder *builder, const struct evd_overview_stage *stage,
                            struct evd_overview_step *step) {
    const struct evd_own_totals own = stage->totals->own, theirs = colleagues_in(stage);
    const struct evd_step_totals *totals = stage->totals->votes;
    if (add_obstacle(builder, (struct evd_slot){stage->rules, EVD_SLOT_PROFILE}, step)) return;
    step->is_blinded = totals == NULL;
    if (step->is_blinded) {
        bool is_reviewer = may(builder, EVD_CAN_EXTRACT);
        if (!is_reviewer && evd_stage_is_batched(stage->rules)) return; /* `studies` has the unopened ones */
        step->done = is_reviewer ? own.screened : stage->totals->studies - stage->totals->unvoted;
        step->total = is_reviewer ? own.screened + own.votes : stage->totals->studies;
        add_work(builder, step, EVD_WAITING_VOTES, own.votes, own.votes);
        return;
    }
    if (!is_completed(stage)) {
        add_team_work(builder, step, EVD_WAITING_VOTES, totals->open, own.votes, theirs.votes);
        add_team_work(builder, step, EVD_WAITING_CONFLICTS, totals->unsettled, own.conflicts, theirs.conflicts);
    }
    add_role_work(builder, step, EVD_WAITING_CHANGE_REQUESTS, stage->change_requests, EVD_CAN_ADMINISTER);
    add_totals(builder, stage, totals, step);
}

/* A study that was decided without a file was read elsewhere. Blinded members must not learn which those are. */
static void count_full_texts(const struct builder *builder, const struct evd_overview_stage *stage,
                             struct evd_overview_step *step) {
    const struct evd_visible_totals *totals = stage->totals;
    bool may_upload = may(builder, EVD_CAN_EXTRACT) || may(builder, EVD_CAN_ADMINISTER);
    step->done = totals->retrieved;
    step->total = totals->studies;
    step->not_retrieved = totals->not_retrieved;
    step->is_blinded = totals->need_text == NULL && step->done < step->total;
    int64_t missing = totals->own.votes > 0 ? step->total - step->done : 0;
    if (totals->need_text != NULL) missing = *totals->need_text;
    add_work(builder, step, EVD_WAITING_FULL_TEXTS, missing, may_upload ? missing : 0);
}

static void count_extraction(const struct builder *builder, const struct evd_overview_stage *stage,
                             struct evd_overview_step *step) {
    const struct evd_own_totals own = stage->totals->own, theirs = colleagues_in(stage);
    const struct evd_step_totals *totals = stage->totals->forms;
    if (add_obstacle(builder, (struct evd_slot){stage->rules, EVD_SLOT_FORM}, step)) return;
    step->is_blinded = totals == NULL;
    if (step->is_blinded) return;
    if (!is_completed(stage)) {
        add_work(builder, step, EVD_WAITING_UNFINISHED, own.unfinished, own.unfinished);
        add_team_work(builder, step, EVD_WAITING_ADDITIONS, totals->additions, own.additions,
                      theirs.additions + theirs.unfinished);
        add_team_work(builder, step, EVD_WAITING_FORMS, totals->open + totals->unsettled - own.unfinished, own.forms,
                      theirs.forms + theirs.unfinished);
    }
    if (stage->rules->profile == NULL)
        add_role_work(builder, step, EVD_WAITING_CHANGE_REQUESTS, stage->change_requests, EVD_CAN_ADMINISTER);
    add_totals(builder, stage, totals, step);
    /* A study that only awaits additions stays extracted. */
    step->done = totals->total - totals->open - totals->unsettled - totals->frozen;
}

static void add_corrections(const struct builder *builder, evd_uuid form, struct evd_overview_step *step) {
    const struct evd_open_findings *findings = &builder->facts->findings;
    int64_t count = 0, own = 0;
    for (size_t i = 0; i < findings->count; i++) {
        const struct evd_open_finding *finding = &findings->items[i];
        if (finding->kind != EVD_CHECKLIST_UNFINISHED_CORRECTION || !evd_uuid_equal(finding->form, form)) continue;
        count++;
        own += evd_uuid_is_nil(finding->waits_for) ||
               evd_uuid_equal(finding->waits_for, builder->facts->viewer->investigator);
    }
    add_work(builder, step, EVD_WAITING_CORRECTIONS, count, own);
}

static void count_comparison(const struct builder *builder, const struct evd_overview_stage *stage,
                             struct evd_overview_step *step) {
    const struct evd_own_totals own = stage->totals->own, theirs = colleagues_in(stage);
    const struct evd_step_totals *totals = stage->totals->tasks;
    const evd_uuid form = stage->rules->settings->form;
    step->checking = stage->rules->form != NULL && stage->rules->form->checking;
    step->is_blinded = totals == NULL || !may(builder, EVD_CAN_EXPORT); /* only the checks find corrections */
    if (totals == NULL) return;
    if (!is_completed(stage)) {
        /* Nobody compares through an external stage. Its extraction step lists the adoption that comes first. */
        if (evd_stage_refuse_external(stage->rules->stage).code == EVD_OK)
            add_team_work(builder, step, EVD_WAITING_COMPARISONS, totals->open, own.comparisons, theirs.comparisons);
        add_role_work(builder, step, EVD_WAITING_QUERIES, totals->unsettled, EVD_CAN_RESOLVE_QUERIES);
    }
    add_totals(builder, stage, totals, step);
    add_corrections(builder, form, step);
    /* Until then, these findings would count the studies of the open additions, comparisons and queries again. */
    if (stage->totals->forms->additions + totals->open + totals->unsettled + totals->frozen == 0)
        add_role_work(builder, step, EVD_WAITING_OUTDATED,
                      count_findings(builder, EVD_CHECKLIST_GOLD_OUTDATED, form) +
                          count_findings(builder, EVD_CHECKLIST_GOLD_QUERIED, form),
                      EVD_CAN_EXPORT);
    step->is_partial = totals->done > 0 && !step->is_blinded && !builder->facts->findings.is_known;
}

/*
 * A stage's sort key: the number of stages above it, then screening before extraction, then a pilot before its main
 * stage.
 */
static size_t rank_of(const struct builder *builder, const struct evd_stage_rules *rules) {
    size_t rank = (rules->profile == NULL ? 2U : 0U) + !evd_stage_is_batched(rules);
    for (size_t i = 0; i < rules->workflow->count; i++)
        if (evd_chain_contains(rules->workflow, rules->settings, rules->workflow->stages[i].settings->profile,
                               builder->arena))
            rank += 4;
    return rank;
}

static const struct evd_overview_stage *in_order(const struct builder *builder) {
    size_t count = builder->facts->stage_count;
    struct evd_overview_stage *sorted = EVD_NEW_ARRAY(builder->arena, struct evd_overview_stage, count);
    size_t *ranks = EVD_NEW_ARRAY(builder->arena, size_t, count);
    for (size_t i = 0; i < count; i++) {
        struct evd_arena_mark mark = evd_arena_mark(builder->arena);
        size_t at = i, rank = rank_of(builder, builder->facts->stages[i].rules);
        evd_arena_rewind(builder->arena, mark);
        for (; at > 0 && ranks[at - 1] > rank; at--) {
            sorted[at] = sorted[at - 1];
            ranks[at] = ranks[at - 1];
        }
        sorted[at] = builder->facts->stages[i];
        ranks[at] = rank;
    }
    return sorted;
}

/* The first stage that requires an inclusion, or else has a form, but not the pilot of another. May be NULL. */
static const struct evd_overview_stage *full_text_stage(const struct evd_overview_stage *stages, size_t count) {
    const struct evd_overview_stage *first = NULL;
    for (size_t i = 0; i < count; i++) {
        const struct evd_stage_rules *rules = stages[i].rules;
        if (rules->required == NULL && rules->form == NULL) continue;
        if (first == NULL || (first->rules->required == NULL && rules->required != NULL) ||
            (evd_stage_is_batched(first->rules) &&
             evd_uuid_equal(first->rules->settings->requires_include, rules->settings->requires_include)))
            first = &stages[i];
    }
    return first;
}

static void add_stages(struct builder *builder) {
    size_t count = builder->facts->stage_count;
    const struct evd_overview_stage *stages = in_order(builder), *reading = full_text_stage(stages, count);
    for (size_t i = 0; i < count; i++) {
        if (&stages[i] == reading) add_stage_step(builder, reading, EVD_OVERVIEW_FULL_TEXTS, count_full_texts);
        if (stages[i].rules->profile != NULL)
            add_stage_step(builder, &stages[i], EVD_OVERVIEW_SCREENING, count_screening);
    }
    for (size_t i = 0; i < count; i++)
        if (stages[i].rules->form != NULL)
            add_stage_step(builder, &stages[i], EVD_OVERVIEW_EXTRACTION, count_extraction);
    for (size_t i = 0; i < count && may(builder, EVD_CAN_RESOLVE_QUERIES); i++)
        if (stages[i].rules->form != NULL)
            add_stage_step(builder, &stages[i], EVD_OVERVIEW_COMPARISON, count_comparison);
}

/* The results. */

static void add_results(struct builder *builder) {
    const struct evd_overview_facts *facts = builder->facts;
    bool is_rest_settled = facts->has_studies, has_gold = false, may_have_gold = false;
    for (size_t i = 0; i < builder->view.steps.count; i++) {
        const struct evd_overview_step *step = &builder->view.steps.items[i];
        is_rest_settled &= is_settled(step);
        has_gold |= step->kind.value == EVD_OVERVIEW_COMPARISON && step->done > 0;
        may_have_gold |= step->kind.value == EVD_OVERVIEW_COMPARISON && step->is_partial;
    }
    struct evd_overview_step *checks = add_step(builder, EVD_OVERVIEW_CHECKS);
    checks->is_partial =
        !facts->findings.is_known && (is_rest_settled || has_gold || may_have_gold || facts->analyses > 0);
    add_role_work(builder, checks, EVD_WAITING_FINDINGS, (int64_t)facts->findings.count, EVD_CAN_EXPORT);
    enum evd_overview_state when_idle = is_rest_settled ? EVD_OVERVIEW_DONE : EVD_OVERVIEW_LATER;
    finish(builder, checks, when_idle);

    struct evd_overview_step *analyses = add_step(builder, EVD_OVERVIEW_ANALYSES);
    analyses->done = analyses->total = facts->analyses;
    analyses->is_partial = checks->is_partial && facts->analyses > 0;
    add_role_work(builder, analyses, EVD_WAITING_FINDINGS,
                  count_findings(builder, EVD_CHECKLIST_ANALYSIS, evd_uuid_nil()), EVD_CAN_EXPORT);
    if (!is_settled(checks)) when_idle = EVD_OVERVIEW_LATER;
    finish(builder, analyses,
           facts->analyses == 0 && (has_gold || is_rest_settled) ? EVD_OVERVIEW_OPTIONAL : when_idle);
}

struct evd_overview evd_overview_of(const struct evd_overview_facts *facts, struct evd_arena *arena) {
    assert(facts->findings.is_known || facts->findings.count == 0);
    struct builder builder = {.facts = facts, .arena = arena, .view.is_complete = true};
    builder.view.steps.items =
        EVD_NEW_ARRAY(arena, struct evd_overview_step, PROJECT_STEPS + STEPS_OF_STAGE * facts->stage_count);
    if (may(&builder, EVD_CAN_ADMINISTER)) {
        add_import(&builder);
        add_duplicates(&builder);
    }
    add_stages(&builder);
    if (may(&builder, EVD_CAN_EXPORT)) add_results(&builder);
    evd_todo_list(&builder.view, facts, arena);
    return builder.view;
}
