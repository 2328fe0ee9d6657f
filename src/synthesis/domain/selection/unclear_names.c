#include "synthesis/domain/selection/unclear_names.h"

#include "evidenced/domain/overview/checklist.h"
#include "evidenced/records/list.h"
#include "evidenced/synthesis/domain/wording/names.h"
#include "evidenced/synthesis/migrations/readers/composed.h"
#include "synthesis/domain/analysis/risk.h"
#include "synthesis/domain/selection/judged.h"

#include <assert.h>
#include <math.h>

#define QUOTED "“" EVD_TEXT_FMT "”"

enum { MOST_NAMES = 200 };

struct search {
    const struct evd_analysis_rules *rules;
    struct evd_analysis_result *view;
    struct evd_arena *arena;
};

/* `names` are the typed names that `text` quotes. Studies that have the same ones share the finding. */
static void add_named(const struct search *search, evd_uuid study, const char *cause, evd_uuid subjects,
                      struct evd_text names, struct evd_text text) {
    struct evd_analysis_result *view = search->view;
    const evd_uuid likeness = names.size_bytes == 0 ? evd_uuid_nil() : evd_checklist_fact(names);
    if (view->unclear_names.count < MOST_NAMES)
        *EVD_LIST_APPEND(search->arena, view->unclear_names) = (struct evd_unclear_name){
            .study = study, .text = text, .cause = cause, .subjects = subjects, .likeness = likeness};
}

static void add(const struct search *search, evd_uuid study, const char *cause, evd_uuid subjects,
                struct evd_text text) {
    add_named(search, study, cause, subjects, EVD_TEXT(""), text);
}

static evd_uuid both(evd_uuid a, evd_uuid b) {
    evd_uuid digest = evd_checklist_fact(evd_uuid_part(&a));
    evd_checklist_add_id(&digest, b);
    return digest;
}

static bool is_of_outcome(const struct search *search, const struct evd_study_data *study,
                          const struct evd_study_result *result) {
    return evd_study_result_is_of_outcome(search->rules, study->id, result);
}

/* Arms. */

/* The control of a study that has all its controls on this side, and none of its other arms, by rules for their names.
 */
static const struct evd_study_arm *control_on(const struct search *search, const struct evd_study_data *study,
                                              enum evd_side side) {
    const struct evd_study_arm *control = NULL;
    for (const struct evd_study_arm *arm = study->arms; arm < study->arms + study->arm_count; arm++) {
        const enum evd_side own = evd_arm_side(search->rules, study->id, arm);
        if (own >= EVD_SIDE_NEITHER) continue;
        if ((own == side) != arm->is_control) return NULL;
        if (arm->is_control) control = arm;
    }
    return control;
}

/* The side on which the fewer studies have their control. None if they all agree. */
static enum evd_side unusual_side(const struct search *search) {
    size_t counts[EVD_SIDE_NEITHER] = {0};
    const struct evd_analysis_study *shown = search->view->studies.items;
    if (!search->rules->measure->has_comparator) return EVD_SIDE_NEITHER;
    for (const struct evd_study_data *study = search->rules->form->studies; study != NULL; study = study->next, shown++)
        for (enum evd_side side = 0; shown->reason.size_bytes == 0 && side < EVD_SIDE_NEITHER; side++)
            counts[side] += control_on(search, study, side) != NULL;
    if (counts[EVD_SIDE_INTERVENTION] == 0 || counts[EVD_SIDE_COMPARATOR] == 0) return EVD_SIDE_NEITHER;
    return counts[EVD_SIDE_INTERVENTION] > counts[EVD_SIDE_COMPARATOR] ? EVD_SIDE_COMPARATOR : EVD_SIDE_INTERVENTION;
}

static void check_control(const struct search *search, const struct evd_study_data *study, enum evd_side unusual,
                          struct evd_name_list *opposed) {
    const struct evd_study_arm *control = unusual == EVD_SIDE_NEITHER ? NULL : control_on(search, study, unusual);
    if (control == NULL || !evd_uuid_is_nil(evd_study_arm_assignment(&search->rules->arms, study->id, control)->study))
        return;
    evd_name_list_add(opposed, study->label, search->arena);
    add_named(search, study->id, "opposedControl", control->identity.key, control->name.name,
              evd_text_print(search->arena,
                             "Its control, " QUOTED
                             ", is grouped opposite the controls of the other studies. If that is "
                             "wrong, add exceptions for this study where the arms are grouped.",
                             EVD_TEXT_ARG(control->name.name)));
}

static void check_renamed_arms(const struct search *search, const struct evd_study_data *study) {
    const struct evd_sorted_arms *sorted = &search->rules->arms;
    for (const struct evd_study_arm *arm = study->arms; arm < study->arms + study->arm_count; arm++) {
        if (arm->identity.count == 0) continue;
        const struct evd_arm_assignment *own = evd_study_arm_assignment(sorted, study->id, arm),
                                        *named = evd_arm_assignment_find(&sorted->by_key, study->id, arm->name);
        if (own == NULL || !evd_uuid_is_nil(own->key) ||
            (named != NULL && evd_text_equal(own->intervention, named->intervention)))
            continue;
        /* Until its name is grouped, each rename is a question of its own. */
        add_named(search, study->id, "renamedArm",
                  named != NULL ? arm->identity.key : both(arm->identity.key, arm->name.key),
                  evd_names_join(arm->name.name, "\n", own->arm, search->arena),
                  evd_text_print(search->arena,
                                 "The arm " QUOTED " keeps the intervention that it had as " QUOTED
                                 "%s where the arms are grouped.",
                                 EVD_TEXT_ARG(arm->name.name), EVD_TEXT_ARG(own->arm),
                                 named != NULL ? ", although its new name has another. Check it"
                                               : ". If it is another intervention now, change that"));
    }
}

/* Subgroups and times. */

/*
 * Might this result, which is named like a total, be only a part? The sizes of the other subgroups of its arm and time
 * decide. They may divide the participants in several ways.
 */
static bool may_be_part(const struct search *search, const struct evd_study_data *study,
                        const struct evd_study_result *whole, struct evd_text name) {
    double sum = 0, most = 0;
    for (const struct evd_study_result *each = study->results; each < study->results + study->result_count; each++) {
        if (each->arm != whole->arm || each->is_blank || !evd_terms_equal(each->outcome, whole->outcome) ||
            !evd_terms_equal(each->time, whole->time) ||
            evd_term_is_empty(evd_analysis_participants(search->rules, each)))
            continue;
        sum += each->participants;
        most = fmax(most, each->participants);
    }
    if (!(sum > 0) || !(whole->participants > 0)) return false;
    return most >= whole->participants || (evd_text_equal_ignoring_case(name, EVD_TEXT("total")) &&
                                           floor(sum / whole->participants) * whole->participants != sum);
}

static void check_everybody(const struct search *search, const struct evd_study_data *study) {
    for (const struct evd_study_result *each = study->results; each < study->results + study->result_count; each++) {
        if (evd_term_is_empty(each->subgroup.term) || !is_of_outcome(search, study, each)) continue;
        const struct evd_text name = evd_study_result_participants(each, search->arena).name;
        if (!evd_subgroup_means_everybody(name) || !evd_term_is_empty(evd_analysis_participants(search->rules, each)) ||
            !may_be_part(search, study, each, name))
            continue;
        add_named(search, study->id, "readAsEverybody", evd_name_key(name, search->arena), name,
                  evd_text_print(search->arena,
                                 QUOTED
                                 " is read as everybody, but the other subgroups do not add up to it. If it is a "
                                 "subgroup, list it in the analysis.",
                                 EVD_TEXT_ARG(name)));
        return;
    }
}

static void check_baseline(const struct search *search, const struct evd_study_data *study) {
    const struct evd_study_result *found = NULL;
    for (const struct evd_study_result *each = study->results; each < study->results + study->result_count; each++) {
        if (!is_of_outcome(search, study, each)) continue;
        if (!evd_time_may_be_day_of_outcome(each->time.name) ||
            evd_sorted_name_find(&search->rules->names.times, study->id, each->time).is_sorted ||
            evd_analysis_time_of_result(search->rules, study->id, each).status == EVD_TIME_COUNTS)
            return;
        found = each;
    }
    if (found == NULL) return;
    add_named(search, study->id, "readAsBaseline", both(found->outcome.key, found->time.key),
              evd_names_join(found->outcome.name, "\n", found->time.name, search->arena),
              evd_text_print(search->arena,
                             "Reports " QUOTED " only at " QUOTED
                             ", which is read as a baseline. If it is a result, add that time to the analysis.",
                             EVD_TEXT_ARG(found->outcome.name), EVD_TEXT_ARG(found->time.name)));
}

/* Descriptions. */

static bool is_used(const struct evd_analysis_definition *definition, struct evd_text question) {
    return evd_text_equal(definition->subgroup_question, question) ||
           evd_texts_contain(definition->moderators, question) ||
           EVD_LIST_FIND(definition->restrictions, question, question) != NULL;
}

/*
 * An old import joined the values in which a study's rows differ, and numbered effects in their time.
 * Without such a time, a semicolon may be the sheet's own, so only a question that the analysis uses is reported.
 */
static void check_joined_descriptions(const struct search *search, const struct evd_study_data *study) {
    const struct evd_form_data *form = search->rules->form;
    bool has_numbered_time = false;
    size_t treated = 0;
    for (const struct evd_study_result *each = study->results; each < study->results + study->result_count; each++) {
        if (!is_of_outcome(search, study, each)) continue;
        has_numbered_time |= evd_time_without_effect(each->time.name).size_bytes < each->time.name.size_bytes;
        treated += each->arm == NULL || !each->arm->is_control;
    }
    for (size_t i = 0; !form->has_result_moderators && treated > 1 && i < form->moderator_count; i++) {
        const struct evd_moderator_question *question = &form->moderators[i];
        struct evd_text value = evd_trait_at(study->traits, i).name;
        for (size_t at = 0; at < study->arm_count && !evd_answer_may_be_joined(value); at++)
            value = evd_trait_at(study->arms[at].traits, i).name;
        if (evd_answer_may_be_joined(value) && (has_numbered_time || is_used(search->rules->definition, question->id)))
            add(search, study->id, "joinedDescription",
                both(evd_checklist_fact(question->id), evd_checklist_fact(value)),
                evd_text_print(search->arena,
                               "Has the one answer " QUOTED " to " QUOTED
                               " for all its results. If its rows differ in the file, import the file again, so that "
                               "each row keeps its own.",
                               EVD_TEXT_ARG(evd_text_cut(value, EVD_LIMIT_ID_BYTES)),
                               EVD_TEXT_ARG(evd_text_cut(question->label, EVD_LIMIT_ID_BYTES))));
    }
}

/* Quotes both names in a fixed order, because a finding's old id depends on its words. */
static const char *both_names(struct evd_text a, struct evd_text b, struct evd_arena *arena) {
    const struct evd_text first = evd_text_compare(a, b) < 0 ? a : b, second = evd_text_compare(a, b) < 0 ? b : a;
    return evd_text_print(arena, QUOTED " and " QUOTED, EVD_TEXT_ARG(first), EVD_TEXT_ARG(second)).bytes;
}

static void check_spellings(const struct search *search, const struct evd_analysis_rows *rows) {
    const struct evd_subgroup *const end = rows->subgroups + rows->subgroup_count;
    for (const struct evd_subgroup *a = rows->subgroups; a < end; a++)
        for (const struct evd_subgroup *b = a + 1; b < end && search->view->unclear_names.count < MOST_NAMES; b++)
            if ((a->listed == EVD_NOT_LISTED || b->listed == EVD_NOT_LISTED) &&
                evd_names_differ_by_slip(a->term.name, b->term.name))
                add(search, evd_uuid_nil(), "similarSubgroups", both(a->term.key, b->term.key),
                    evd_text_print(search->arena,
                                   "%s are separate subgroups. If one is a misspelling, correct it, or list one "
                                   "subgroup that includes both.",
                                   both_names(a->term.name, b->term.name, search->arena)));
}

static bool may_be_same_people(const struct evd_meta_row *a, const struct evd_meta_row *b) {
    if (evd_text_equal(a->subgroup, b->subgroup)) return false;
    if (evd_name_has_time_unit(a->subgroup) && evd_name_has_time_unit(b->subgroup)) return true;
    return a->data.intervention.n > 0 && a->data.intervention.n == b->data.intervention.n &&
           a->data.comparator.n == b->data.comparator.n;
}

/* An import keeps a file's total by taking a study's rows as independent. A study's rows are adjacent. */
static void check_repeated_studies(const struct search *search, const struct evd_analysis_rows *rows) {
    const struct evd_analysis_definition *definition = search->rules->definition;
    if (!search->rules->has_imported_study || !definition->experiments_apart ||
        definition->subgroups_within.value != EVD_WITHIN_PARTICIPANTS)
        return;
    const struct evd_meta_row *const end = rows->items + rows->count;
    for (const struct evd_meta_row *a = rows->items; a < end; a++)
        for (const struct evd_meta_row *b = a + 1; b < end && evd_uuid_equal(a->study_id, b->study_id); b++) {
            if (!may_be_same_people(a, b)) continue;
            add(search, evd_uuid_nil(), "studyCountedTwice", a->study_id,
                evd_text_print(search->arena,
                               "The total counts a study under both %s. If these are results of the same groups, such "
                               "as at two times, pool only within subgroups.",
                               both_names(a->subgroup, b->subgroup, search->arena)));
            return;
        }
}

void evd_unclear_subgroups_find(const struct evd_analysis_rows *rows, bool has_total,
                                struct evd_analysis_result *view) {
    const struct search search = {.rules = rows->rules, .view = view, .arena = rows->rules->arena};
    assert(rows->count <= EVD_LIMIT_ANALYSIS_ROWS);
    check_spellings(&search, rows);
    if (has_total) check_repeated_studies(&search, rows);
}

/* Judgements. */

static bool is_reported(const struct search *search, const struct evd_study_data *study,
                        const struct evd_judged_subject *subject) {
    const struct evd_analysis_rules *rules = search->rules;
    if (!evd_analysis_has_outcome(rules, study->id, subject->outcome)) {
        bool is_known = evd_glossary_find(rules->glossary, subject->outcome.key) != NULL ||
                        evd_uuid_map_get(&rules->form->offered_outcomes, subject->outcome.key) != NULL;
        for (size_t i = 0; i < study->typed_outcome_count; i++)
            is_known |= evd_terms_equal(study->typed_outcomes[i], subject->outcome);
        return is_known || evd_sorted_name_find(&rules->names.outcomes, study->id, subject->outcome).is_sorted;
    }
    const struct evd_term time = evd_analysis_time(rules, study->id, subject->time).term;
    for (const struct evd_study_result *each = study->results; each < study->results + study->result_count; each++)
        if (is_of_outcome(search, study, each) &&
            evd_terms_equal(time, evd_analysis_time(rules, study->id, each->time).term))
            return true;
    return !subject->has_time;
}

static bool begins_with_outcome(const struct search *search, struct evd_text name) {
    const struct evd_texts outcomes = search->rules->definition->outcomes;
    for (size_t i = 0; i < outcomes.count; i++)
        if (evd_text_equal_ignoring_case(evd_text_cut(name, outcomes.items[i].size_bytes), outcomes.items[i]))
            return true;
    return false;
}

static bool names_nothing(const struct search *search, const struct evd_study_data *study,
                          const struct evd_appraised_result *row) {
    struct evd_judged_subject subject;
    if (row->name.size_bytes == 0 || row->is_of_table ||
        evd_uuid_map_get(&search->rules->bias_results, evd_term_of(row->name, search->arena).key) != NULL)
        return false;
    for (size_t at = 0; evd_judged_subject_next(search->rules, row, &at, &subject);)
        if (is_reported(search, study, &subject)) return false;
    return true;
}

static evd_uuid judged_key(const struct evd_appraised_result *row) {
    evd_uuid key = row->outcome_count == 0 ? evd_checklist_fact(row->name) : evd_uuid_nil();
    for (size_t i = 0; i < row->outcome_count; i++)
        evd_checklist_add_id(&key, both(row->outcomes[i].id, evd_checklist_fact(row->outcomes[i].rest)));
    return key;
}

static void check_judgements(const struct search *search, const struct evd_form_data *bias_form,
                             const struct evd_study_data *study) {
    const struct evd_study_data *judged = bias_form == NULL ? NULL : evd_uuid_map_get(&bias_form->by_study, study->id);
    for (size_t i = 0; judged != NULL && i < judged->bias_count; i++) {
        const struct evd_appraised_result *row = &judged->bias_rows[i];
        const struct evd_arena_mark mark = evd_arena_mark(search->arena);
        const bool is_own = begins_with_outcome(search, row->name),
                   is_lost =
                       names_nothing(search, study, row) &&
                       (is_own ||
                        !evd_risk_of(search->rules, bias_form, study->id, (struct evd_candidates){0}).is_appraised);
        evd_arena_rewind(search->arena, mark);
        if (is_lost)
            add_named(search, study->id, "judgementOfNothing", judged_key(row), row->name,
                      evd_text_print(search->arena,
                                     "The judgement for " QUOTED
                                     " names none of this study's results. Correct its name, or "
                                     "tick it among the judgements when you edit the analysis.",
                                     EVD_TEXT_ARG(row->name)));
        else if (is_own && row->is_doubtful)
            add_named(
                search, study->id, "doubtfulJudgement", judged_key(row), row->name,
                evd_text_print(search->arena,
                               "The judgement that is read as " QUOTED
                               " was typed under a name that two outcomes have had. Check that it is of this one.",
                               EVD_TEXT_ARG(row->name)));
    }
}

/* Exclusions. */

static void check_exclusion(const struct search *search, evd_uuid study, const struct evd_study_exclusion *exclusion) {
    assert(exclusion != NULL);
    if (exclusion->is_own) return;
    add(search, study, "exclusionOfAnother", evd_uuid_nil(),
        EVD_TEXT("Is left out, because it was linked or merged with a report that this analysis leaves out. If that is "
                 "wrong, put it back."));
}

/* Records without ids. */

static void check_typed_outcomes(const struct search *search, const struct evd_study_data *study) {
    for (const struct evd_study_result *each = study->results; each < study->results + study->result_count; each++) {
        if (!each->is_doubtful || !is_of_outcome(search, study, each)) continue;
        add(search, study->id, "doubtfulOutcome", each->outcome.key,
            evd_text_print(search->arena,
                           "A result was typed under a name that two outcomes have had. It is read as " QUOTED
                           ". Pick its outcome from the list.",
                           EVD_TEXT_ARG(each->outcome.name)));
        return;
    }
}

static void check_plan(const struct search *search, struct evd_doubtful_names doubts) {
    for (size_t i = 0; i < doubts.count; i++) {
        const struct evd_doubtful_name *each = &doubts.items[i];
        const bool is_own = evd_uuid_equal(each->analysis, search->view->analysis->id);
        const struct evd_term meant = {each->meant->label, each->meant->id};
        if (is_own ||
            (evd_uuid_is_nil(each->analysis) && evd_analysis_has_outcome(search->rules, evd_uuid_nil(), meant)))
            add(search, evd_uuid_nil(), "doubtfulName",
                both(both(meant.key, each->analysis), evd_checklist_fact(each->name)),
                evd_text_print(search->arena,
                               "%s was saved with the name " QUOTED
                               ", which has had two meanings. It is read as " QUOTED ". Check that, and save it again.",
                               is_own ? "The analysis" : "The sorting of outcomes", EVD_TEXT_ARG(each->name),
                               EVD_TEXT_ARG(meant.name)));
    }
}

void evd_unclear_names_find(const struct evd_analysis_rules *rules, const struct evd_review_data *data,
                            const struct evd_uuid_map *exclusions, struct evd_pooling *pooling) {
    struct evd_analysis_result *view = &pooling->view;
    const struct search search = {.rules = rules, .view = view, .arena = rules->arena};
    const struct evd_form_data *bias_form = evd_review_data_form(data, rules->definition->bias_form);
    const enum evd_side unusual = unusual_side(&search);
    const struct evd_analysis_study *shown = view->studies.items;
    check_plan(&search, data->doubts);
    for (const struct evd_study_data *study = rules->form->studies; study != NULL; study = study->next, shown++) {
        const bool has_rows = shown->reason.size_bytes == 0;
        const bool is_excluded = evd_text_equal(shown->reason, evd_unpooled_code(EVD_UNPOOLED_EXCLUDED));
        if (is_excluded) check_exclusion(&search, study->id, evd_uuid_map_get(exclusions, study->id));
        if (study->is_imported && has_rows) check_joined_descriptions(&search, study);
        if (is_excluded) continue;
        const bool is_outside = evd_analysis_study_is_outside(shown);
        check_renamed_arms(&search, study);
        if (!has_rows && !is_outside) check_baseline(&search, study);
        /* An import names its other doubts itself, but it has not seen what a correction entered. */
        if (is_outside || (study->is_imported && !study->is_corrected)) continue;
        check_typed_outcomes(&search, study);
        if (has_rows || evd_text_equal(shown->reason, evd_unpooled_code(EVD_UNPOOLED_NOT_JUDGED)))
            check_judgements(&search, bias_form, study);
        check_everybody(&search, study);
        if (has_rows) check_control(&search, study, unusual, &pooling->opposed_controls);
    }
}
