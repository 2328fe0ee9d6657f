#include "evidenced/domain/overview/todo.h"

#include "evidenced/domain/people/authority.h"
#include "evidenced/domain/stages/progress.h"
#include "evidenced/records/list.h"

#include <assert.h>

#define WORK(kind) (UINT32_C(1) << EVD_WAITING_##kind)
static_assert(EVD_END_OF_waiting_kind <= 32, "a set of kinds has 32 bits");

#define OBSTACLES  (WORK(UNPUBLISHED) | WORK(EXTERNAL) | WORK(FROZEN) | WORK(UNOPENED))
#define EXTRACTION (WORK(UNFINISHED) | WORK(ADDITIONS) | WORK(FORMS) | WORK(COMPARISONS))

/* Work that another stage can have too: on the same studies, or on the whole form or profile. */
#define OF_STUDIES                                                                                                     \
    (WORK(VOTES) | WORK(CONFLICTS) | WORK(ADDITIONS) | WORK(FORMS) | WORK(COMPARISONS) | WORK(QUERIES) |               \
     WORK(FROZEN) | WORK(LEFT_FORMS))
#define OF_DEFINITION (WORK(UNPUBLISHED) | WORK(CORRECTIONS) | WORK(OUTDATED))

/* The work that settles each kind of finding. */
static const uint32_t settled_by[EVD_CHECKLIST_KINDS] = {
    [EVD_CHECKLIST_DUPLICATES_NOT_SEARCHED] = WORK(UNSEARCHED),
    [EVD_CHECKLIST_DUPLICATES] = WORK(PAIRS),
    [EVD_CHECKLIST_UNDECIDED] = WORK(VOTES) | OBSTACLES,
    [EVD_CHECKLIST_CONFLICT] = WORK(CONFLICTS) | WORK(FROZEN),
    [EVD_CHECKLIST_CHANGE_REQUESTS] = WORK(CHANGE_REQUESTS),
    [EVD_CHECKLIST_NO_GOLD] = EXTRACTION | OBSTACLES,
    [EVD_CHECKLIST_ADDITIONS] = EXTRACTION,
    [EVD_CHECKLIST_UNCOUNTED_SESSIONS] = EXTRACTION,
    [EVD_CHECKLIST_UNFINISHED_CORRECTION] = WORK(CORRECTIONS),
    [EVD_CHECKLIST_GOLD_OUTDATED] = WORK(OUTDATED) | WORK(ADDITIONS) | WORK(COMPARISONS) | WORK(FROZEN),
    [EVD_CHECKLIST_GOLD_QUERIED] = WORK(OUTDATED) | WORK(QUERIES),
    [EVD_CHECKLIST_GOLD_UNCHECKED] = EXTRACTION | OBSTACLES,
};

struct list {
    struct evd_overview *view;
    const struct evd_overview_facts *facts;
    struct evd_arena *arena;
};

static void add(const struct list *list, const struct evd_overview_step *step, enum evd_waiting_kind kind,
                struct evd_todo_item item) {
    if (item.count <= 0) return;
    item.kind = evd_name_of(kind);
    item.step = step->kind;
    item.stage = step->stage;
    EVD_LIST_PUT(list->arena, list->view->todo, NULL, &item);
}

static const struct evd_overview_stage *stage_of(const struct list *list, evd_uuid id) {
    const struct evd_overview_stage *stage = list->facts->stages;
    while (!evd_uuid_equal(stage->rules->stage->base.id, id)) {
        stage++;
        assert(stage < list->facts->stages + list->facts->stage_count);
    }
    return stage;
}

/* Stages that share a form or a profile share its work. */

static bool is_nil_or(evd_uuid id, evd_uuid other) {
    return evd_uuid_is_nil(id) || evd_uuid_equal(id, other);
}

/* Do the settings show that `outer` has all of `inner`'s work in this kind of step? */
static bool covers(const struct evd_stage_rules *outer, const struct evd_stage_rules *inner, bool is_screening) {
    const struct evd_settings_version *a = outer->settings, *b = inner->settings;
    if (outer == inner) return true;
    if (evd_stage_is_batched(outer) || a->closure != NULL) return false;
    if (is_screening)
        return evd_uuid_equal(a->profile, b->profile) && is_nil_or(a->requires_include, b->requires_include);
    return evd_uuid_equal(a->form, b->form) && is_nil_or(a->profile, b->profile) &&
           (is_nil_or(a->requires_include, b->requires_include) || evd_uuid_equal(a->requires_include, b->profile));
}

static bool share_definition(const struct evd_stage_rules *a, const struct evd_stage_rules *b, bool is_screening) {
    return is_screening ? evd_uuid_equal(a->settings->profile, b->settings->profile)
                        : evd_uuid_equal(a->settings->form, b->settings->form);
}

/* Does the work of this kind in `step` include that of the stage `other`? */
static bool includes(const struct list *list, const struct evd_overview_step *step, evd_uuid other,
                     enum evd_waiting_kind kind) {
    const uint32_t work = UINT32_C(1) << kind;
    const bool is_screening = step->kind.value == EVD_OVERVIEW_SCREENING;
    const struct evd_stage_rules *own = stage_of(list, step->stage)->rules, *theirs = stage_of(list, other)->rules;
    if ((work & OF_STUDIES) != 0) return covers(own, theirs, is_screening);
    return (work & OF_DEFINITION) != 0 && share_definition(own, theirs, is_screening);
}

/* How much of some work a step has. `member` is the former reviewer of left forms. */
typedef int64_t work_counter(const struct list *list, const struct evd_overview_step *step, enum evd_waiting_kind kind,
                             evd_uuid member);

/* Lists what no earlier step has. The totals name no studies, so only a stage that lies within another is known. */
static void add_once(const struct list *list, const struct evd_overview_step *step, enum evd_waiting_kind kind,
                     evd_uuid member, work_counter *count) {
    int64_t listed = 0;
    for (const struct evd_overview_step *earlier = list->view->steps.items; earlier < step; earlier++) {
        if (earlier->kind.value != step->kind.value) continue;
        if (!includes(list, step, earlier->stage, kind) && !includes(list, earlier, step->stage, kind)) continue;
        const int64_t shared = count(list, earlier, kind, member);
        if (shared > listed) listed = shared;
    }
    add(list, step, kind, (struct evd_todo_item){.count = count(list, step, kind, member) - listed, .member = member});
}

/* Forms. */

static bool takes_form(const struct evd_stage_rules *rules, evd_uuid form) {
    return evd_uuid_equal(rules->settings->form, form) && evd_stage_takes_forms(rules);
}

/*
 * The stage in which to open the reviewer's form: the one that it names, or else the first that uses this form. Nil if
 * no stage does.
 */
static evd_uuid stage_for(const struct list *list, const struct evd_own_form *own) {
    evd_uuid chosen = evd_uuid_nil();
    for (size_t i = 0; i < list->facts->stage_count; i++) {
        const struct evd_stage_rules *rules = list->facts->stages[i].rules;
        if (takes_form(rules, own->form) &&
            (evd_uuid_is_nil(chosen) || evd_uuid_equal(rules->stage->base.id, own->stage)))
            chosen = rules->stage->base.id;
    }
    return chosen;
}

/* Drafts are in no total, so these are counted one by one. */
static void add_own_forms(const struct list *list, const struct evd_overview_step *step) {
    struct evd_todo_item item = {0};
    bool has_request = false;
    for (size_t i = 0; i < list->facts->own_forms.count; i++) {
        const struct evd_own_form *own = &list->facts->own_forms.items[i];
        if (!evd_uuid_equal(stage_for(list, own), step->stage)) continue;
        if (own->owes_additions && !step->is_blinded) continue; /* the step lists it under the additions */
        if (item.count++ == 0) item.study = own->study;
        has_request |= evd_uuid_is_nil(own->stage);
    }
    if (has_request) item.study = evd_uuid_nil(); /* the request's message must be read first */
    add(list, step, EVD_WAITING_UNFINISHED, item);
}

/* The steps also count a draft: on a completed form as a correction, and on its own as a study to extract. */
static int64_t count_drafts(const struct list *list, const struct evd_overview_step *step, enum evd_waiting_kind as) {
    int64_t count = 0;
    for (size_t i = 0; i < list->facts->own_forms.count; i++) {
        const struct evd_own_form *own = &list->facts->own_forms.items[i];
        bool is_counted = as == EVD_WAITING_CORRECTIONS ? own->is_completed : own->is_unsaved;
        const evd_uuid stage = stage_for(list, own);
        count += is_counted && !evd_uuid_is_nil(stage) && includes(list, step, stage, as);
    }
    return count;
}

static int64_t count_held_forms(const struct evd_visible_totals *totals, evd_uuid member) {
    for (size_t i = 0; totals != NULL && i < totals->reviewers.count; i++)
        if (evd_uuid_equal(totals->reviewers.items[i].reviewer, member)) return totals->reviewers.items[i].held_forms;
    return 0;
}

static int64_t count_left_forms(const struct list *list, const struct evd_overview_step *step,
                                enum evd_waiting_kind kind, evd_uuid member) {
    assert(kind == EVD_WAITING_LEFT_FORMS);
    return count_held_forms(stage_of(list, step->stage)->totals, member);
}

int64_t evd_frozen_count(const struct evd_step_totals *totals, const struct evd_stage_rules *rules) {
    int64_t frozen = totals->frozen, undone = totals->total - totals->done;
    if (rules->stage->status.value == EVD_STAGE_STATUS_COMPLETED) frozen += totals->open + totals->unsettled;
    return frozen < undone ? frozen : undone; /* a conflict may be open too */
}

/* Findings. */

static uint32_t listed_work(const struct evd_overview *view) {
    uint32_t kinds = 0;
    for (size_t i = 0; i < view->steps.count; i++)
        for (size_t at = 0; at < view->steps.items[i].waiting.count; at++)
            kinds |= UINT32_C(1) << view->steps.items[i].waiting.items[at].kind.value;
    return kinds;
}

bool evd_finding_is_of_work(struct evd_text kind) {
    for (size_t i = 0; i < EVD_CHECKLIST_KINDS; i++)
        if (evd_text_equal(kind, evd_text_from(evd_checklist_kinds[i].name)))
            return (settled_by[i] & ~(WORK(CORRECTIONS) | WORK(CHANGE_REQUESTS))) != 0;
    return false;
}

static void add_findings(const struct list *list, const struct evd_overview_step *step) {
    uint32_t listed = listed_work(list->view);
    /* Only administrators see these steps. Treat them as listed for others too, so that everybody gets the same count
     * of problems. */
    if (!evd_authority_has(list->facts->viewer, EVD_CAN_ADMINISTER))
        listed |= WORK(UNSEARCHED) | WORK(PAIRS) | WORK(CHANGE_REQUESTS);
    for (size_t kind = 0; kind < EVD_CHECKLIST_KINDS; kind++) {
        const struct evd_text name = evd_text_from(evd_checklist_kinds[kind].name);
        if (kind == EVD_CHECKLIST_OUTDATED_RATING || (settled_by[kind] & listed) != 0)
            EVD_LIST_PUT(list->arena, list->view->findings_of_work, NULL, &name);
    }
    struct evd_todo_item findings = {0}, ratings = {0};
    for (size_t i = 0; i < list->facts->findings.count; i++) {
        enum evd_checklist_kind kind = list->facts->findings.items[i].kind;
        if (kind == EVD_CHECKLIST_OUTDATED_RATING)
            ratings.count++;
        else if ((settled_by[kind] & listed) == 0)
            findings.count++;
    }
    add(list, step, EVD_WAITING_FINDINGS, findings);
    add(list, step, EVD_WAITING_RATINGS, ratings);
}

/* The whole. */

static int64_t count_waiting(const struct list *list, const struct evd_overview_step *step, enum evd_waiting_kind kind,
                             evd_uuid member) {
    int64_t count = 0;
    assert(evd_uuid_is_nil(member));
    for (size_t i = 0; i < step->waiting.count; i++)
        if (step->waiting.items[i].kind.value == (int)kind) count = step->waiting.items[i].for_you;
    return kind == EVD_WAITING_CORRECTIONS || kind == EVD_WAITING_FORMS ? count - count_drafts(list, step, kind)
                                                                        : count;
}

static void add_step(const struct list *list, const struct evd_overview_step *step) {
    if (step->kind.value == EVD_OVERVIEW_CHECKS) add_findings(list, step);
    if (step->kind.value == EVD_OVERVIEW_EXTRACTION) {
        for (size_t i = 0; i < list->facts->left.count; i++)
            add_once(list, step, EVD_WAITING_LEFT_FORMS, list->facts->left.items[i], count_left_forms);
        add_own_forms(list, step);
    }
    for (size_t i = 0; i < step->waiting.count; i++) {
        enum evd_waiting_kind kind = (enum evd_waiting_kind)step->waiting.items[i].kind.value;
        if (kind != EVD_WAITING_FINDINGS && kind != EVD_WAITING_UNFINISHED)
            add_once(list, step, kind, evd_uuid_nil(), count_waiting);
    }
}

void evd_todo_list(struct evd_overview *view, const struct evd_overview_facts *facts, struct evd_arena *arena) {
    assert(facts->left.count == 0 || evd_authority_has(facts->viewer, EVD_CAN_ADMINISTER));
    const struct list list = {.view = view, .facts = facts, .arena = arena};
    if (facts->viewer->archived) return;
    for (size_t i = 0; i < view->steps.count; i++)
        add_step(&list, &view->steps.items[i]);
    view->is_complete &= !facts->own_forms.has_more;
}

/* Stages that only overlap. */

struct shared_item {
    struct evd_todo_item *item;
    const struct evd_stage_rules *rules;
    bool hides_sessions;
    size_t group; /* the index of the first item with the same work */
    int64_t count;
    bool overlaps; /* set in the first item of a group */
};

struct evd_todo_recount {
    struct list list;
    struct shared_item *items; /* one for each item of the list */
};

static bool is_same_work(const struct shared_item *a, const struct shared_item *b) {
    return a->item->kind.value == b->item->kind.value && a->item->step.value == b->item->step.value &&
           evd_uuid_equal(a->item->member, b->item->member) &&
           share_definition(a->rules, b->rules, a->item->step.value == EVD_OVERVIEW_SCREENING);
}

struct evd_todo_recount *evd_todo_recount_begin(struct evd_overview *view, const struct evd_overview_facts *facts,
                                                struct evd_arena *arena) {
    const struct evd_todo_recount recount = {.list = {.view = view, .facts = facts},
                                             .items = EVD_NEW_ARRAY(arena, struct shared_item, view->todo.count)};
    bool is_needed = false;
    for (size_t i = 0; i < view->todo.count; i++) {
        struct shared_item *own = &recount.items[i];
        *own = (struct shared_item){.item = &view->todo.items[i], .group = i};
        if ((UINT32_C(1) << own->item->kind.value & OF_STUDIES) == 0) continue;
        const struct evd_overview_stage *stage = stage_of(&recount.list, own->item->stage);
        own->rules = stage->rules;
        own->hides_sessions = stage->hides_sessions;
        const bool is_screening = own->item->step.value == EVD_OVERVIEW_SCREENING;
        for (const struct shared_item *earlier = recount.items; earlier < own; earlier++) {
            if (earlier->rules == NULL || !is_same_work(earlier, own)) continue;
            own->group = earlier->group;
            if (!covers(own->rules, earlier->rules, is_screening) && !covers(earlier->rules, own->rules, is_screening))
                is_needed = recount.items[own->group].overlaps = true;
        }
    }
    return is_needed ? evd_arena_copy(arena, &recount, sizeof recount) : NULL;
}

static bool has_draft(const struct evd_own_forms *forms, evd_uuid form, evd_uuid study) {
    for (size_t i = 0; i < forms->count; i++)
        if (evd_uuid_equal(forms->items[i].study, study) && evd_uuid_equal(forms->items[i].form, form))
            return forms->items[i].is_unsaved;
    return false;
}

static bool is_frozen(const struct shared_item *shared, const struct evd_visible_totals *totals) {
    const struct evd_step_totals *step = totals->tasks;
    if (shared->item->step.value == EVD_OVERVIEW_SCREENING) step = totals->votes;
    if (shared->item->step.value == EVD_OVERVIEW_EXTRACTION) step = totals->forms;
    return evd_frozen_count(step, shared->rules) > 0;
}

/* Reads the stage's totals as they would be with this study alone. */
static bool has_work(const struct evd_overview_facts *facts, const struct shared_item *shared,
                     const struct evd_study *study, struct evd_arena *arena) {
    const struct evd_stage_rules *rules = shared->rules;
    const struct evd_progress_entry entry = evd_progress_entry_of(study, arena);
    struct evd_stage_totals *alone = evd_totals_resume(NULL, rules, arena);
    alone->counted_to = INT64_MAX;
    evd_totals_apply(alone, rules, &entry, arena);
    const struct evd_totals_viewer viewer = {.member = facts->viewer, .hides_sessions = shared->hides_sessions};
    const struct evd_visible_totals *totals = evd_totals_visible_to(&viewer, alone, rules, arena);
    const struct evd_own_totals own = totals->own;
    const int kind = shared->item->kind.value;
    if (kind == EVD_WAITING_VOTES) return own.votes > 0;
    if (kind == EVD_WAITING_CONFLICTS) return own.conflicts > 0;
    if (kind == EVD_WAITING_ADDITIONS) return own.additions > 0;
    if (kind == EVD_WAITING_COMPARISONS) return own.comparisons > 0;
    if (kind == EVD_WAITING_QUERIES) return totals->tasks->unsettled > 0;
    if (kind == EVD_WAITING_FROZEN) return is_frozen(shared, totals);
    if (kind == EVD_WAITING_LEFT_FORMS) return count_held_forms(totals, shared->item->member) > 0;
    assert(kind == EVD_WAITING_FORMS);
    return own.forms > 0 && !has_draft(&facts->own_forms, rules->settings->form, study->base.id);
}

void evd_todo_recount_add(struct evd_todo_recount *recount, const struct evd_study *study, struct evd_arena *scratch) {
    const struct evd_arena_mark mark = evd_arena_mark(scratch);
    const size_t count = recount->list.view->todo.count;
    for (size_t group = 0; group < count; group++)
        for (size_t i = group; i < count && recount->items[group].overlaps; i++) {
            struct shared_item *shared = &recount->items[i];
            if (shared->group != group || !has_work(recount->list.facts, shared, study, scratch)) continue;
            shared->count++;
            break;
        }
    evd_arena_rewind(scratch, mark);
}

void evd_todo_recount_end(const struct evd_todo_recount *recount) {
    struct evd_overview *view = recount->list.view;
    size_t kept = 0;
    for (size_t i = 0; i < view->todo.count; i++) {
        const struct shared_item *shared = &recount->items[i];
        if (recount->items[shared->group].overlaps) shared->item->count = shared->count;
        if (shared->item->count > 0) view->todo.items[kept++] = *shared->item;
    }
    view->todo.count = kept;
}
