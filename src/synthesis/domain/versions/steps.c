#include "evidenced/synthesis/domain/versions/steps.h"

#include "evidenced/records/bson.h"
#include "evidenced/records/list.h"
#include "evidenced/synthesis/domain/analysis/pooling.h"
#include "evidenced/synthesis/domain/analysis/time_words.h"
#include "evidenced/synthesis/domain/definition/numbering.h"
#include "evidenced/synthesis/domain/identity/printed.h"
#include "evidenced/synthesis/domain/versions/totals.h"
#include "evidenced/synthesis/domain/wording/effects.h"
#include "synthesis/domain/versions/statistics.h"

#include <assert.h>

/* One point in the sequence of changes: an analysis's result on one state of the data. */
struct stop {
    struct evd_text restricted_to;
    const struct evd_analysis_result *result;
    struct evd_pooled_totals *totals;
    const struct evd_reported_statistics *statistics; /* NULL also for what a version stored */
    struct evd_meta_format format;
    struct evd_text name; /* with the times that it pools */
    int better;           /* a benefit_direction; 0: not known */
};

struct run {
    const struct evd_review_pair *pair;
    struct evd_form_pairing pairing;
    struct evd_analysis_change change;
    struct evd_change_formats *formats;
    struct stop last;
    int earlier_better;
    struct evd_text earlier_restriction; /* with the later labels, so that a new label is no change */
    bool uses_ratings; /* its rows or subgroups follow the risk of bias, which new cut-offs change without a correction
                        */
    struct evd_arena *arena, *scratch;
};

static struct stop stop_at(const struct evd_analysis_result *result, struct evd_meta_format format,
                           struct evd_arena *arena) {
    format.arena = arena; /* the format must outlive the scratch arena in which it was chosen */
    return (struct stop){.result = result, .totals = evd_pooled_totals_of(result, &format, arena), .format = format};
}

static struct stop stop_of(const struct evd_analysis *analysis, struct evd_review_state state, struct evd_arena *arena,
                           struct evd_arena *scratch) {
    struct evd_pooling *pooling = evd_analysis_pool_totals(analysis, state.plan, state.data, scratch);
    evd_pooling_show_numbers(pooling, scratch);
    const struct evd_text name = evd_analysis_numbered_title(
        analysis, evd_finding_name(analysis->definition->name, pooling, EVD_TEXT(""), scratch), scratch);
    struct stop stop = stop_at(&pooling->view, evd_meta_format_of(&pooling->meta, scratch), arena);
    stop.statistics = evd_reported_statistics_of(&pooling->meta, scratch);
    stop.better = pooling->better;
    stop.restricted_to = evd_text_copy(arena, pooling->restricted_to);
    stop.name = evd_text_copy(arena, evd_text_cut(name, EVD_LIMIT_NAME_BYTES));
    return stop;
}

/*
 * A saved version's result, with its subgroups renamed to their later labels, so that they match those of the later
 * result.
 */
static struct stop relabelled(const struct run *run, const struct evd_analysis *earlier, struct stop stop) {
    const struct evd_analysis_definition *definition = earlier->definition;
    const struct evd_analysis_result *from = stop.result;
    const struct evd_glossary *glossary = run->pair->after.data->glossary;
    const evd_uuid scope = glossary == NULL ? evd_uuid_nil() : evd_subgroups_scope(definition, glossary);
    if (evd_uuid_is_nil(scope)) return stop;
    struct evd_analysis_result *to = evd_arena_copy(run->scratch, from, sizeof *from);
    to->rows.items = EVD_ARRAY_COPY(run->scratch, from->rows.items, from->rows.count, 0);
    to->subgroups.items = EVD_ARRAY_COPY(run->scratch, from->subgroups.items, from->subgroups.count, 0);
    for (struct evd_analysis_row *row = to->rows.items; row < to->rows.items + to->rows.count; row++)
        row->subgroup = evd_label_now(glossary, scope, row->subgroup, run->pair->before_ms, run->scratch);
    for (size_t i = 0; i < to->subgroups.count; i++) {
        struct evd_analysis_subgroup *subgroup = &to->subgroups.items[i];
        subgroup->name = evd_label_now(glossary, scope, subgroup->name, run->pair->before_ms, run->scratch);
    }
    stop.result = to;
    stop.totals = evd_pooled_totals_of(to, &stop.format, run->arena);
    return stop;
}

typedef bool study_filter(const void *context, evd_uuid study);

/* The data with only some of the form's studies. Their judgements of bias stay. */
static const struct evd_review_data *filtered(const struct evd_review_data *data, const struct evd_form_data *form,
                                              study_filter *keeps, const void *context, struct evd_arena *arena) {
    struct evd_review_data *copy = evd_arena_copy(arena, data, sizeof *data);
    struct evd_form_data *part = evd_arena_copy(arena, form, sizeof *form);
    struct evd_study_data **next = &part->studies;
    part->study_count = 0;
    for (const struct evd_study_data *study = form->studies; study != NULL; study = study->next) {
        if (!keeps(context, study->id)) continue;
        part->last_study = *next = evd_arena_copy(arena, study, sizeof *study);
        part->study_count++;
        next = &(*next)->next;
    }
    *next = NULL;
    part->next = data->forms; /* it hides the whole form, which follows */
    copy->forms = part;
    return copy;
}

/* The studies of a step. */

struct study_rows {
    const struct evd_analysis_row *first;
    size_t count;
};

/* Indexes the result's rows by the id that their study has at the later time. A study's rows are adjacent. */
static struct evd_uuid_map rows_by_study(const struct run *run, const struct evd_analysis_result *result) {
    struct evd_uuid_map map;
    evd_uuid_map_init(&map, run->scratch, result->rows.count + 1);
    for (size_t i = 0; i < result->rows.count; i++) {
        const evd_uuid id = evd_form_pairing_follow(&run->pairing, result->rows.items[i].study);
        struct study_rows *rows = EVD_UUID_MAP_ENSURE(&map, id, struct study_rows);
        if (rows->first == NULL) rows->first = &result->rows.items[i];
        rows->count++;
    }
    return map;
}

static bool all_agree(const struct study_rows *a, const struct study_rows *b) {
    if (a == NULL || b == NULL || a->count != b->count) return false;
    for (size_t i = 0; i < a->count; i++)
        if (!evd_analysis_rows_agree(&a->first[i], &b->first[i])) return false;
    return true;
}

static struct evd_changed_study changed_study(const struct run *run, enum evd_change_step_kind kind,
                                              const struct evd_analysis_result *next,
                                              const struct evd_analysis_row *row) {
    const evd_uuid id = evd_form_pairing_follow(&run->pairing, row->study);
    const struct evd_study_data *study = evd_uuid_map_get(&run->pairing.after->by_study, id);
    const struct evd_analysis_study *view = EVD_LIST_FIND(next->studies, id, id);
    const struct evd_record_fate *fate = evd_uuid_map_get(&run->pair->fates, row->study);
    if (study == NULL) study = evd_uuid_map_get(&run->pairing.before->by_study, id);
    struct evd_changed_study changed = {.id = id,
                                        .label = study == NULL ? row->label : study->label,
                                        .is_retracted = fate != NULL && fate->is_retracted};
    if (view != NULL && view->reason.size_bytes > 0) changed.reason = view->explanation;
    if (kind == EVD_CHANGE_ADDED && evd_uuid_map_get(&run->pairing.predecessors, id) != NULL && view != NULL &&
        view->reason.size_bytes == 0 && evd_form_pairing_is_new(&run->pairing, id))
        changed.reason = EVD_TEXT("It was included before, but its data were not final.");
    const bool may_drop = kind == EVD_CHANGE_DROPPED || (kind == EVD_CHANGE_SOFTWARE && study == NULL);
    if (may_drop && evd_uuid_map_get(&run->pairing.successors, row->study) == NULL && fate != NULL) {
        bool is_absorbed = fate->drop_reason.size_bytes == 0 && !evd_uuid_equal(fate->study, id);
        changed.reason = is_absorbed ? EVD_TEXT("Now counted with another study") : fate->drop_reason;
    }
    return *(struct evd_changed_study *)evd_bson_copy(&evd_type_changed_study, &changed, run->arena);
}

static void add_studies(const struct run *run, struct evd_change_step *step, const struct evd_analysis_result *next) {
    const struct evd_analysis_result *const results[] = {next, run->last.result};
    const struct evd_uuid_map maps[] = {rows_by_study(run, results[0]), rows_by_study(run, results[1])};
    struct evd_changed_study *studies =
        EVD_NEW_ARRAY(run->scratch, struct evd_changed_study, results[0]->rows.count + results[1]->rows.count);
    for (size_t side = 0; side < 2; side++)
        for (size_t i = 0; i < results[side]->rows.count; i++) {
            const struct evd_analysis_row *row = &results[side]->rows.items[i];
            const evd_uuid id = evd_form_pairing_follow(&run->pairing, row->study);
            const struct study_rows *own = evd_uuid_map_get(&maps[side], id),
                                    *other = evd_uuid_map_get(&maps[1 - side], id);
            if (own->first == row && (side == 0 ? !all_agree(own, other) : other == NULL))
                studies[step->studies.count++] = changed_study(run, step->kind.value, next, row);
        }
    step->studies.items = evd_arena_copy(run->arena, studies, step->studies.count * sizeof *studies);
}

/* The steps. */

/* The same numbers then mean the opposite. */
static bool changes_sides(const struct run *run, struct stop later) {
    return run->earlier_better != 0 && later.better != 0 && run->earlier_better != later.better;
}

static struct evd_text sides_warning(int better) {
    return better == EVD_BENEFIT_LOWER ? EVD_TEXT("Lower values now count as better, where higher ones did.")
                                       : EVD_TEXT("Higher values now count as better, where lower ones did.");
}

/* The change has the later name, which then does not describe the earlier result. */
static bool changes_restriction(const struct run *run, struct stop later) {
    return !evd_text_equal(run->earlier_restriction, later.restricted_to);
}

static struct evd_text restriction_warning(struct evd_text earlier, struct evd_arena *arena) {
    if (earlier.size_bytes == 0) return EVD_TEXT("The earlier result had no such restriction.");
    return evd_text_print(arena, "The earlier result was restricted to “" EVD_TEXT_FMT "”.", EVD_TEXT_ARG(earlier));
}

static struct evd_text subgroup_text(struct stop stop, struct evd_text name) {
    const struct evd_analysis_subgroup *subgroup = EVD_LIST_FIND(stop.totals->subgroups, name, name);
    if (subgroup == NULL) return EVD_TEXT("absent");
    return subgroup->pooled == NULL ? EVD_TEXT("not pooled")
                                    : evd_total_text(&stop.format, subgroup->pooled, subgroup->unconverted);
}

/* The text of a total hides its subgroups, which can move while it stays. */
static void add_moved_subgroups(const struct run *run, struct evd_change_step *step, struct stop next) {
    enum { MOST_DETAILS = 20 };
    const struct evd_pooled_totals *const sides[] = {next.totals, run->last.totals};
    if (sides[0]->subgroups.count == 0 || sides[1]->subgroups.count == 0) return;
    if (sides[0]->pooled == NULL && sides[1]->pooled == NULL) return;
    size_t unlisted = 0;
    for (size_t side = 0; side < 2; side++)
        for (size_t i = 0; i < sides[side]->subgroups.count; i++) {
            const struct evd_text name = sides[side]->subgroups.items[i].name;
            if (side > 0 && EVD_LIST_FIND(sides[0]->subgroups, name, name) != NULL) continue;
            const struct evd_text was = subgroup_text(run->last, name), is = subgroup_text(next, name);
            if (evd_text_equal(was, is)) continue;
            if (step->details.count + 1 >= MOST_DETAILS) {
                unlisted++;
                continue;
            }
            const struct evd_text sentence = evd_text_print(
                run->arena, "The subgroup “" EVD_TEXT_FMT "” was " EVD_TEXT_FMT ", and is now " EVD_TEXT_FMT ".",
                EVD_TEXT_ARG(name), EVD_TEXT_ARG(was), EVD_TEXT_ARG(is));
            EVD_LIST_PUT(run->arena, step->details, NULL, &sentence);
        }
    if (unlisted == 0 || step->details.count == MOST_DETAILS) return;
    const struct evd_text rest = evd_text_print(run->arena, "Further subgroups that changed: %zu.", unlisted);
    EVD_LIST_PUT(run->arena, step->details, NULL, &rest);
}

static void add_step(struct run *run, enum evd_change_step_kind kind, struct stop next) {
    static const char *const titles[] = {[EVD_CHANGE_SOFTWARE] = "The same data, with the current software",
                                         [EVD_CHANGE_DROPPED] = "Without the studies that left",
                                         [EVD_CHANGE_CORRECTED] = "With the corrected data",
                                         [EVD_CHANGE_ADDED] = "With the new studies",
                                         [EVD_CHANGE_DEFINITION] = "With the changed definition"};
    struct evd_change_step step = {
        .kind = evd_name_of(kind), .title = evd_text_from(titles[kind]), .totals = next.totals};
    if (kind == EVD_CHANGE_CORRECTED && run->uses_ratings)
        step.title = EVD_TEXT("With the current data and risks of bias");
    add_studies(run, &step, next.result);
    const bool moves_result = step.studies.count > 0 || !evd_pooled_totals_agree(run->last.totals, next.totals);
    /* Other data change every statistic, which needs no explanation. */
    if (kind == EVD_CHANGE_DEFINITION || !moves_result)
        step.details = evd_reported_statistics_compare(run->last.statistics, next.statistics, run->arena);
    if (moves_result) add_moved_subgroups(run, &step, next);
    if (moves_result || step.details.count > 0 ||
        (kind == EVD_CHANGE_DEFINITION && (changes_sides(run, next) || changes_restriction(run, next)))) {
        run->formats->steps[run->change.steps.count] = next.format;
        run->change.steps.items[run->change.steps.count++] = step;
    }
    run->last = next;
}

static void pool_step(struct run *run, enum evd_change_step_kind kind, const struct evd_analysis *analysis,
                      struct evd_review_state state) {
    add_step(run, kind, stop_of(analysis, state, run->arena, run->scratch));
}

static bool stays(const void *pairing, evd_uuid study) {
    return evd_uuid_map_get(&((const struct evd_form_pairing *)pairing)->successors, study) != NULL;
}

static bool is_old(const void *pairing, evd_uuid study) {
    return !evd_form_pairing_is_new(pairing, study);
}

static void add_data_steps(struct run *run, const struct evd_analysis *earlier) {
    const struct evd_review_pair *pair = run->pair;
    const struct evd_form_pairing *pairing = &run->pairing;
    struct evd_analysis carried = *earlier;
    const struct evd_analysis_plan *plan = evd_form_pairing_carry(pairing, pair, &carried, run->scratch);
    const struct evd_review_data *staying = filtered(pair->before.data, pairing->before, stays, pairing, run->scratch),
                                 *old = filtered(pair->after.data, pairing->after, is_old, pairing, run->scratch);
    if (staying->forms->study_count < pairing->before->study_count)
        pool_step(run, EVD_CHANGE_DROPPED, earlier, (struct evd_review_state){pair->before.plan, staying});
    pool_step(run, EVD_CHANGE_CORRECTED, &carried, (struct evd_review_state){plan, old});
    if (old->forms->study_count < pairing->after->study_count)
        pool_step(run, EVD_CHANGE_ADDED, &carried, (struct evd_review_state){plan, pair->after.data});
}

static void add_steps(struct run *run, const struct evd_analysis *earlier, const struct evd_analysis *later,
                      struct stop recomputed) {
    const evd_uuid form = earlier->definition->form;
    run->pairing = evd_form_pairing_of(run->pair, form, run->scratch);
    run->change.steps.items = EVD_NEW_ARRAY(run->arena, struct evd_change_step, EVD_END_OF_change_step_kind);
    add_step(run, EVD_CHANGE_SOFTWARE, recomputed);
    /* The studies of a form that was replaced have not left the review. */
    if (run->pairing.after->study_count > 0 || evd_uuid_equal(form, later->definition->form))
        add_data_steps(run, earlier);
    run->earlier_restriction =
        run->last.restricted_to.size_bytes > 0 ? run->last.restricted_to : recomputed.restricted_to;
    pool_step(run, EVD_CHANGE_DEFINITION, later, run->pair->after);
}

struct evd_analysis_change evd_analysis_change_of(const struct evd_review_pair *pair, evd_uuid analysis,
                                                  const struct evd_analysis_result *published, struct evd_arena *arena,
                                                  struct evd_arena *scratch, struct evd_change_formats *ret_formats) {
    const struct evd_analysis *earlier = evd_analysis_find(pair->before.plan, analysis),
                              *later = evd_analysis_find(pair->after.plan, analysis);
    assert(earlier != NULL || later != NULL);
    struct run run = {.pair = pair,
                      .change = {.analysis = analysis,
                                 .status = evd_name_of(later == NULL ? EVD_ANALYSIS_DELETED : EVD_ANALYSIS_ADDED)},
                      .formats = ret_formats,
                      .arena = arena,
                      .scratch = scratch};
    *ret_formats = (struct evd_change_formats){0};
    evd_arena_reset(scratch);
    if (earlier == NULL) {
        const struct stop added = stop_of(later, pair->after, arena, scratch);
        run.change.name = added.name;
        run.change.after = added.totals;
        ret_formats->after = added.format;
        return run.change;
    }
    const struct stop recomputed = run.last = stop_of(earlier, pair->before, arena, scratch);
    if (published != NULL)
        run.last = relabelled(
            &run, earlier,
            stop_at(published, evd_meta_format_of_view(published, recomputed.format.measure, scratch), arena));
    run.change.before = run.last.totals;
    ret_formats->before = run.last.format;
    run.change.name = recomputed.name;
    if (later == NULL) return run.change;
    run.earlier_better = recomputed.better;
    run.uses_ratings = earlier->definition->subgroups_by_bias || earlier->definition->without_high_risk ||
                       evd_analysis_uses_appraisal_total(earlier->definition);
    add_steps(&run, earlier, later, recomputed);
    const struct evd_shift shift = evd_shift_of(run.change.before, run.last.totals, arena);
    run.change.after = run.last.totals;
    ret_formats->after = run.last.format;
    run.change.name = run.last.name;
    run.change.status = evd_name_of(run.change.steps.count > 0 ? EVD_ANALYSIS_CHANGED : EVD_ANALYSIS_UNCHANGED);
    run.change.shift = evd_name_of(shift.kind);
    run.change.warning = shift.warning;
    if (changes_sides(&run, run.last))
        run.change.warning = evd_names_join(sides_warning(run.last.better), " ", shift.warning, arena);
    if (changes_restriction(&run, run.last))
        run.change.warning =
            evd_names_join(restriction_warning(recomputed.restricted_to, arena), " ", run.change.warning, arena);
    return run.change;
}
