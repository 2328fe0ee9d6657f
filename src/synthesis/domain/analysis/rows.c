#include "synthesis/domain/analysis/rows.h"

#include "evidenced/base/array.h"
#include "evidenced/domain/overview/checklist.h"
#include "evidenced/records/list.h"
#include "evidenced/synthesis/migrations/readers/composed.h"
#include "synthesis/domain/selection/samples.h"

#include <assert.h>
#include <ctype.h>
#include <math.h>
#include <string.h>

static void find_questions(struct evd_analysis_rows *rows) {
    const struct evd_texts wanted = rows->rules->definition->moderators;
    assert(wanted.count <= EVD_META_MAX_MODERATORS);
    for (size_t i = 0; i < wanted.count; i++)
        for (size_t at = 0; at < rows->rules->moderators.count; at++)
            if (evd_text_equal(rows->rules->moderators.items[at].id, wanted.items[i]))
                rows->questions[rows->question_count++] = at;
    if (rows->question_count < wanted.count) rows->question_count = 0;
}

#define GROW(rows, member, most)                                                                                       \
    ((rows)->member = EVD_ARRAY_COPY((rows)->rules->arena, (rows)->member, (rows)->capacity, (most) - (rows)->capacity))

static bool combines_controls(const struct evd_analysis_rules *rules) {
    return (rules->split == EVD_SPLIT_ARMS || evd_analysis_splits_by_description(rules)) &&
           rules->definition->shared_control.value == EVD_SHARED_CONTROL_COMBINED;
}

/* A manuscript holds all analyses at once, so none may take the memory of the largest. */
static void reserve(struct evd_analysis_rows *rows, size_t count) {
    assert(count <= EVD_LIMIT_ANALYSIS_ROWS);
    if (count <= rows->capacity) return;
    const size_t wanted = count > 4 * rows->capacity ? count : 4 * rows->capacity,
                 most = wanted < EVD_LIMIT_ANALYSIS_ROWS ? wanted : EVD_LIMIT_ANALYSIS_ROWS;
    GROW(rows, items, most);
    GROW(rows, views, most);
    GROW(rows, details, most);
    GROW(rows, candidates, most);
    GROW(rows, subgroups, most);
    if (combines_controls(rows->rules)) GROW(rows, total_items, most);
    rows->capacity = most;
}

struct evd_analysis_rows evd_analysis_rows_new(const struct evd_analysis_rules *rules, const struct evd_form_data *form,
                                               const struct evd_form_data *bias_form) {
    struct evd_arena *arena = rules->arena;
    struct evd_analysis_rows rows = {.rules = rules, .form = form, .bias_form = bias_form};
    reserve(&rows, form->study_count < EVD_LIMIT_ANALYSIS_ROWS ? form->study_count + 1 : EVD_LIMIT_ANALYSIS_ROWS);
    evd_uuid_map_init(&rows.spellings, arena, rows.capacity);
    evd_uuid_map_init(&rows.outcomes, arena, rules->definition->outcomes.count + 1);
    find_questions(&rows);
    return rows;
}

/* The candidates of one row. */
struct source {
    const struct evd_study_data *study;
    struct evd_risk risk;
    struct evd_text label;
    struct evd_candidate **items;
    size_t count;
    bool label_has_time;
    const struct evd_row_terms *study_terms, *subgroup_terms; /* NULL unless the rows are correlated */
};

/* Moderators. */

static struct evd_meta_value value_of(struct evd_text answer, bool is_numeric, struct evd_arena *arena) {
    double number = is_numeric ? evd_result_number(answer, arena) : 0;
    return (struct evd_meta_value){
        .is_present = answer.size_bytes > 0 && isfinite(number), .number = number, .choice = answer};
}

/* The answer that all of the row's treated arms have, or else all of their results. */
static struct evd_meta_value shared_value(const struct source *source, size_t at,
                                          const struct evd_moderator_question *question, struct evd_arena *arena) {
    const bool is_numeric = question->is_numeric;
    struct evd_meta_value found = {0};
    for (size_t i = 0; i < source->count; i++)
        for (const struct evd_candidate_member *each = source->items[i]->members; each != NULL; each = each->next) {
            const bool is_treated = each->side == EVD_SIDE_INTERVENTION;
            const struct evd_study_arm *arm = is_treated ? each->result->arm : each->result->comparator;
            if (arm == NULL && !(is_treated && question->is_of_result)) continue;
            const struct evd_trait *traits = question->is_of_result ? each->result->traits : arm->traits;
            const struct evd_meta_value value = value_of(evd_trait_at(traits, at).name, is_numeric, arena);
            bool is_same = is_numeric ? value.number == found.number : evd_text_equal(value.choice, found.choice);
            if (!value.is_present || (found.is_present && !is_same)) return (struct evd_meta_value){0};
            found = value;
        }
    return found;
}

static struct evd_meta_value answer_of(const struct evd_analysis_rules *rules, const struct source *source, size_t at) {
    const struct evd_moderator_question *question = &rules->moderators.items[at];
    if (!question->is_of_study) return shared_value(source, at, question, rules->arena);
    return value_of(evd_study_trait(&rules->moderators, source->study, at).name, question->is_numeric, rules->arena);
}

static const struct evd_meta_value *moderators_of(const struct evd_analysis_rows *rows, const struct source *source) {
    if (rows->question_count == 0) return NULL;
    struct evd_meta_value *values = EVD_NEW_ARRAY(rows->rules->arena, struct evd_meta_value, rows->question_count);
    for (size_t i = 0; i < rows->question_count; i++) {
        const size_t at = rows->questions[i];
        values[i] = answer_of(rows->rules, source, at);
        if (!evd_moderator_takes_logarithm(rows->rules->definition, &rows->rules->moderators.items[at])) continue;
        values[i].is_present &= values[i].number > 0;
        values[i].number = values[i].is_present ? log(values[i].number) : 0;
    }
    return values;
}

static const struct evd_meta_value *descriptions_of(const struct evd_analysis_rules *rules,
                                                    const struct source *source) {
    if (!rules->describes_rows) return NULL;
    struct evd_meta_value *values = EVD_NEW_ARRAY(rules->arena, struct evd_meta_value, rules->moderators.asked_count);
    for (size_t i = 0; i < rules->moderators.asked_count; i++)
        values[i] = answer_of(rules, source, i);
    return values;
}

/* Rows. */

static const struct evd_text *shown_name(const struct evd_study_arm *arm) {
    return arm->original == NULL ? &arm->name.name : &arm->original->name.name;
}

/* An estimate has both of its arms, in either order. */
static void add_arms(struct evd_pooled_row *detail, const struct evd_candidate *candidate, struct evd_arena *arena) {
    for (const struct evd_candidate_member *each = candidate->members; each != NULL; each = each->next) {
        const struct evd_study_result *result = each->result;
        assert(each->side < EVD_SIDE_NEITHER);
        if (result->arm != NULL) EVD_LIST_PUT(arena, detail->arms[each->side], NULL, shown_name(result->arm));
        if (result->comparator != NULL)
            EVD_LIST_PUT(arena, detail->arms[1 - each->side], NULL, shown_name(result->comparator));
    }
}

/* 0 unless the row has a reported estimate, and each of its experiments has a size. */
static double stated_size_of(const struct source *source) {
    double size = 0;
    bool has_estimate = false;
    for (size_t i = 0; i < source->count; i++) {
        const double each = evd_candidate_size(source->items[i]);
        if (!(each > 0) || source->items[i]->data.kind == EVD_META_PERSON_TIME ||
            source->items[i]->first->is_asked_in_arm)
            return 0;
        has_estimate |= source->items[i]->data.kind == EVD_META_ESTIMATE && source->items[i]->data.intervention.n <= 0;
        size += each;
    }
    return has_estimate ? size : 0;
}

static void add_results(struct evd_pooled_row *detail, const struct source *source, struct evd_arena *arena) {
    for (size_t i = 0; i < source->count; i++) {
        const struct evd_text covariates = source->items[i]->first->adjusted_for;
        if (!evd_text_equal(covariates, detail->adjusted_for))
            detail->adjusted_for = evd_names_join(detail->adjusted_for, "; ", covariates, arena);
        if (source->items[i]->sham != NULL)
            *EVD_ARRAY_APPEND(arena, detail->results, detail->result_count) = source->items[i]->sham->order;
        for (const struct evd_candidate_member *each = source->items[i]->members; each != NULL; each = each->next) {
            *EVD_ARRAY_APPEND(arena, detail->results, detail->result_count) = each->result->order;
            if (each->baseline != NULL)
                *EVD_ARRAY_APPEND(arena, detail->results, detail->result_count) = each->baseline->order;
            if (each->final != NULL)
                *EVD_ARRAY_APPEND(arena, detail->results, detail->result_count) = each->final->order;
        }
    }
}

static struct evd_pooled_row detail_of(struct evd_analysis_rows *rows, const struct source *source) {
    struct evd_arena *arena = rows->rules->arena;
    struct evd_pooled_row detail = {.year = source->study->year,
                                    .new_since = source->study->new_since,
                                    .times.items = EVD_NEW_ARRAY(arena, struct evd_text, source->count)};
    for (size_t i = 0; i < source->count; i++) {
        struct evd_candidate *each = source->items[i];
        detail.is_change_negated |= each->is_change_negated;
        detail.shares_control |= each->shares_control;
        detail.is_crossover |= each->first->is_crossover;
        detail.design = each->first->design;
        add_arms(&detail, each, arena);
        if (evd_term_is_empty(each->time.term)) continue;
        if (evd_uuid_map_get(&rows->spellings, each->time.term.key) == NULL)
            evd_uuid_map_put(&rows->spellings, each->time.term.key, &each->time.term.name);
        const struct evd_text *spelling = evd_uuid_map_get(&rows->spellings, each->time.term.key),
                              name = evd_time_without_effect(*spelling);
        if (name.size_bytes > 0 && !evd_texts_contain(detail.times, name))
            detail.times.items[detail.times.count++] = name;
    }
    const struct evd_study_result *first = source->items[0]->first;
    const struct evd_text entered[] = {evd_uuid_part(&first->time.key), evd_uuid_part(&first->subgroup.term.key),
                                       evd_uuid_part(&first->variant)};
    detail.reported_as =
        evd_uuid_derive("reportedAs", entered, EVD_COUNT_OF(entered) - evd_uuid_is_nil(first->variant));
    detail.stated_size = stated_size_of(source);
    add_results(&detail, source, arena);
    for (size_t i = 0; source->study->disputed != NULL && i < detail.result_count; i++) {
        assert(detail.results[i] < source->study->disputed_count);
        detail.is_disputed |= source->study->disputed[detail.results[i]];
    }
    return detail;
}

static struct evd_meta_row row_of(const struct evd_analysis_rows *rows, const struct source *source) {
    struct evd_arena *arena = rows->rules->arena;
    struct evd_meta_row row = {.label = source->label,
                               .study_label = source->study->label,
                               .label_has_time = source->label_has_time,
                               .study_id = source->study->id,
                               .judgements = source->risk.judgements,
                               .moderators = moderators_of(rows, source),
                               .descriptions = descriptions_of(rows->rules, source)};
    struct evd_meta_row *experiments = EVD_NEW_ARRAY(arena, struct evd_meta_row, source->count);
    for (size_t i = 0; i < source->count; i++) {
        row.conversions |= source->items[i]->conversions;
        for (const struct evd_candidate_member *each = source->items[i]->members; each != NULL; each = each->next)
            row.is_from_figure |= each->result->is_from_figure;
    }
    for (size_t i = 0; i < source->count; i++) {
        experiments[i] = row;
        experiments[i].data = source->items[i]->data;
    }
    return evd_meta_rows_combine(experiments, source->count, arena);
}

/* `result` is the member's own, one that its change is calculated from, or the sham's. Accepts NULL. */
static void add_source(struct evd_analysis_row *view, const struct evd_candidate_member *member,
                       const struct evd_study_result *result, const struct evd_candidate *of, struct evd_arena *arena) {
    if (result == NULL) return;
    const char *side = member->side == EVD_SIDE_INTERVENTION ? "intervention" : "comparator";
    if (result == of->sham) side = "sham";
    const struct evd_text timed = evd_names_join(result->outcome.name, ", ", result->time.name, arena);
    const bool is_own = result == member->result || result == of->sham;
    *EVD_LIST_APPEND(arena, view->sources) =
        (struct evd_analysis_source){.part = evd_text_from(result->type == EVD_RESULT_ESTIMATE ? "effect" : side),
                                     .arm = result->arm == NULL ? ((struct evd_text){0}) : result->arm->name.name,
                                     .result = is_own ? of->label : timed,
                                     .shown_as = is_own ? evd_names_join(of->shown_as, "", of->label_end, arena)
                                                 : evd_time_is_unstated(result->time.name) ? result->outcome.name
                                                                                           : timed,
                                     .numbers = {result->numbers, result->number_count}};
}

static struct evd_analysis_row view_of(const struct evd_meta_row *row, const struct source *source,
                                       struct evd_arena *arena) {
    struct evd_analysis_row view = {.study = row->study_id,
                                    .label = row->label,
                                    .subgroup = row->subgroup,
                                    .is_new = source->study->new_since.size_bytes > 0,
                                    .conversions = evd_conversion_names(row->conversions, arena),
                                    .is_change = row->data.is_change,
                                    .is_reversed = row->data.is_reversed};
    if (row->judgements != NULL) view.risk = evd_text_from(evd_judgement_name(source->risk.overall));
    for (size_t i = 0; i < source->count; i++)
        for (const struct evd_candidate_member *each = source->items[i]->members; each != NULL; each = each->next) {
            add_source(&view, each, each->result, source->items[i], arena);
            add_source(&view, each, each->baseline, source->items[i], arena);
            add_source(&view, each, each->final, source->items[i], arena);
            if (each->next == NULL) add_source(&view, each, source->items[i]->sham, source->items[i], arena);
        }
    return view;
}

/* Adds the subgroup unless an equal one exists, so the first spelling is kept. */
static const struct evd_subgroup *add_subgroup(struct evd_analysis_rows *rows, struct evd_subgroup subgroup) {
    for (size_t i = 0; i < rows->subgroup_count; i++)
        if (evd_terms_equal(rows->subgroups[i].term, subgroup.term)) return &rows->subgroups[i];
    rows->subgroups[rows->subgroup_count] = subgroup;
    return &rows->subgroups[rows->subgroup_count++];
}

static void note_subject(struct evd_analysis_rows *rows, const struct source *source) {
    for (size_t i = 0; i < source->count; i++) {
        const struct evd_term outcome =
            evd_sorted_name_find(&rows->rules->names.outcomes, source->study->id, source->items[i]->first->outcome)
                .term;
        rows->has_other_unit |= source->items[i]->has_other_unit;
        if (!evd_uuid_map_add(&rows->outcomes, outcome.key)) continue;
        rows->outcome = evd_names_join(rows->outcome, rows->rules->has_row_per_result ? " and " : " or ", outcome.name,
                                       rows->rules->arena);
    }
}

/* The name that distinguishes a row from its study's other experiments, such as "Men, Drug 4 v Vehicle 4". */
static struct evd_text experiment_name(const struct evd_candidate *candidate, struct evd_arena *arena) {
    struct evd_text arms[2] = {0};
    if (candidate->stratum == NULL) return candidate->name;
    for (const struct evd_candidate_member *each = candidate->members; each != NULL; each = each->next) {
        assert(each->side < EVD_SIDE_NEITHER);
        arms[each->side] = evd_names_join(arms[each->side], " + ", each->result->arm->name.name, arena);
        if (each->result->comparator != NULL) arms[1 - each->side] = each->result->comparator->name.name;
    }
    return evd_names_join(candidate->first->subgroup.term.name, ", ", evd_names_join(arms[0], " v ", arms[1], arena),
                          arena);
}

/* The subgroup of participants to which the row is limited, unless its heading names that. */
static struct evd_text only_participants(const struct evd_analysis_rows *rows, const struct source *source) {
    const struct evd_term first = source->items[0]->participants;
    if (rows->rules->definition->subgroups_within.value == EVD_WITHIN_PARTICIPANTS) return EVD_TEXT("");
    /* A single group has a name even if it is the whole sample. */
    if (source->items[0]->first->type > EVD_RESULT_ESTIMATE && evd_sex_of(first.name) == EVD_SEX_UNNAMED)
        return EVD_TEXT("");
    for (size_t i = 1; i < source->count; i++)
        if (!evd_terms_equal(source->items[i]->participants, first)) return EVD_TEXT("");
    return first.name;
}

/* The next row of these candidates, from `first`. */
static struct source source_at(const struct evd_analysis_rows *rows, struct source study,
                               struct evd_candidates selected, size_t first) {
    study.items = &selected.items[first];
    study.count = rows->rules->definition->experiments_apart ? 1 : selected.count;
    struct evd_text name = only_participants(rows, &study);
    if (rows->rules->has_row_per_result)
        name = evd_correlated_row_name(study.items[0], study.subgroup_terms, study.study_terms, name, rows->rules,
                                       &study.label_has_time);
    else if (study.count < selected.count)
        name = experiment_name(study.items[0], rows->rules->arena);
    if (study.count == 1) name = evd_names_join(name, ", ", study.items[0]->description, rows->rules->arena);
    if (name.size_bytes > 0) study.label = evd_names_join(study.label, ", ", name, rows->rules->arena);
    if (!rows->rules->definition->subgroups_by_bias)
        study.risk = evd_risk_of(rows->rules, rows->bias_form, study.study->id,
                                 (struct evd_candidates){.items = &selected.items[first], .count = study.count});
    return study;
}

static void add_row(struct evd_analysis_rows *rows, const struct source *source, struct evd_subgroup subgroup) {
    size_t at = rows->count++;
    if (at >= EVD_LIMIT_ANALYSIS_ROWS) return;
    reserve(rows, rows->count);
    rows->candidates[at] = (struct evd_candidates){.items = source->items, .count = source->count};
    rows->details[at] = detail_of(rows, source);
    /* An import names an experiment in the subgroup too, but its result is of all who took part. */
    if (evd_uuid_is_nil(source->items[0]->first->experiment))
        rows->details[at].participants = only_participants(rows, source);
    rows->items[at] = row_of(rows, source);
    if (!evd_term_is_empty(subgroup.term)) rows->items[at].subgroup = add_subgroup(rows, subgroup)->term.name;
    rows->items[at].is_subgroup_unstated = subgroup.is_unstated;
    rows->views[at] = view_of(&rows->items[at], source, rows->rules->arena);
    rows->views[at].is_disputed = rows->details[at].is_disputed;
    for (size_t i = 0; i < rows->details[at].times.count; i++)
        rows->views[at].time =
            evd_names_join(rows->views[at].time, ", ", rows->details[at].times.items[i], rows->rules->arena);
    note_subject(rows, source);
}

static const struct evd_row_terms *terms_of(const struct evd_analysis_rows *rows, struct evd_candidates selected) {
    return rows->rules->has_row_per_result ? evd_row_terms_of_subgroup(selected, rows->rules->arena) : NULL;
}

void evd_analysis_rows_add(struct evd_analysis_rows *rows, const struct evd_study_data *study, struct evd_risk risk,
                           const struct evd_study_parts *parts) {
    struct source whole = {.study = study, .risk = risk, .label = study->label}, source;
    if (rows->rules->has_row_per_result) whole.study_terms = evd_row_terms_of_study(parts, rows->rules->arena);
    const size_t first = rows->count;
    for (const struct evd_study_part *part = parts->items; part < parts->items + parts->count; part++) {
        whole.subgroup_terms = terms_of(rows, part->selected);
        for (size_t i = 0; i < part->selected.count; i += source.count) {
            source = source_at(rows, whole, part->selected, i);
            add_row(rows, &source, part->subgroup);
        }
    }
    if (rows->count > EVD_LIMIT_ANALYSIS_ROWS) return;
    if (rows->rules->is_correlated) evd_correlated_rows_link(rows, first);
    if (rows->total_items == NULL) return;
    /* Arms that give no row alone may give one together. */
    size_t most_in_total =
        rows->total_count + (parts->combined.count > 0 ? parts->combined.count : rows->count - first);
    if (most_in_total > EVD_LIMIT_ANALYSIS_ROWS) {
        rows->count = most_in_total;
        return;
    }
    reserve(rows, most_in_total);
    for (size_t i = first; parts->combined.count == 0 && i < rows->count; i++)
        rows->total_items[rows->total_count++] = rows->items[i];
    whole.subgroup_terms = terms_of(rows, parts->combined);
    for (size_t i = 0; i < parts->combined.count; i += source.count) {
        source = source_at(rows, whole, parts->combined, i);
        rows->total_items[rows->total_count++] = row_of(rows, &source);
        rows->has_combined_total = true;
    }
}

static bool adds_dose(struct evd_text name, struct evd_text bare) {
    if (name.size_bytes <= bare.size_bytes ||
        !evd_text_equal_ignoring_case((struct evd_text){name.bytes, bare.size_bytes}, bare))
        return false;
    size_t at = bare.size_bytes;
    while (at < name.size_bytes && strchr(" ,(", name.bytes[at]) != NULL)
        at++;
    return at > bare.size_bytes && at < name.size_bytes && isdigit((unsigned char)name.bytes[at]);
}

void evd_analysis_rows_mark_unstated_doses(struct evd_analysis_rows *rows) {
    assert(rows->count <= EVD_LIMIT_ANALYSIS_ROWS);
    if (rows->rules->definition->subgroups_within.value != EVD_WITHIN_ARM) return;
    for (size_t i = 0; i < rows->subgroup_count; i++) {
        struct evd_subgroup *each = &rows->subgroups[i];
        if (each->listed != EVD_NOT_LISTED || each->size != 0) continue;
        for (size_t at = 0; at < rows->subgroup_count; at++)
            each->is_unstated |= adds_dose(rows->subgroups[at].term.name, each->term.name);
        for (size_t at = 0; each->is_unstated && at < rows->count; at++)
            rows->items[at].is_subgroup_unstated |= evd_text_equal(rows->items[at].subgroup, each->term.name);
    }
}

struct evd_text evd_analysis_rows_similar_times(const struct evd_analysis_rows *rows, evd_uuid *subjects) {
    if (rows->rules->definition->subgroups_within.value != EVD_WITHIN_TIME) return (struct evd_text){0};
    for (size_t i = 0; i < rows->subgroup_count; i++)
        for (size_t j = i + 1; j < rows->subgroup_count; j++) {
            const struct evd_subgroup *a = &rows->subgroups[i], *b = &rows->subgroups[j];
            if (a->listed != EVD_NOT_LISTED || b->listed != EVD_NOT_LISTED ||
                !(fabs(a->size - b->size) < EVD_NEAR_TIME * fmax(a->size, b->size)))
                continue;
            const struct evd_text first = evd_text_cut(a->term.name, 80), second = evd_text_cut(b->term.name, 80);
            if (evd_follow_up_of(first).unit_days == evd_follow_up_of(second).unit_days) continue;
            evd_checklist_add_id(subjects, a->term.key);
            evd_checklist_add_id(subjects, b->term.key);
            return evd_text_print(rows->rules->arena,
                                  "“" EVD_TEXT_FMT "” and “" EVD_TEXT_FMT
                                  "” are separate subgroups. Sort them as one time, or list them to keep them apart.",
                                  EVD_TEXT_ARG(first), EVD_TEXT_ARG(second));
        }
    return (struct evd_text){0};
}

static bool comes_before(const struct evd_subgroup *a, const struct evd_subgroup *b) {
    if (a->listed != b->listed) return a->listed < b->listed;
    return a->is_unstated != b->is_unstated ? b->is_unstated : a->size < b->size;
}

struct evd_texts evd_analysis_rows_subgroup_order(const struct evd_analysis_rows *rows) {
    const struct evd_texts names = {EVD_NEW_ARRAY(rows->rules->arena, struct evd_text, rows->subgroup_count),
                                    rows->subgroup_count};
    for (size_t i = 0; i < names.count; i++) {
        const struct evd_subgroup *each = &rows->subgroups[i];
        size_t place = 0;
        for (size_t j = 0; j < names.count; j++)
            place += j < i ? !comes_before(each, &rows->subgroups[j]) : comes_before(&rows->subgroups[j], each);
        names.items[place] = each->term.name;
    }
    return names;
}
