#include "evidenced/synthesis/domain/checks/gold.h"

#include "evidenced/base/array.h"
#include "evidenced/base/buffer.h"
#include "evidenced/domain/forms/measure.h"
#include "evidenced/domain/reconciliation/correction.h"
#include "evidenced/domain/reconciliation/task.h"
#include "evidenced/domain/stages/summary.h"
#include "evidenced/domain/studies/chart.h"
#include "evidenced/domain/studies/quoted_number.h"
#include "evidenced/records/keys.h"
#include "evidenced/records/list.h"
#include "evidenced/synthesis/domain/analysis/follow_up.h"
#include "evidenced/synthesis/domain/analysis/sorted_names.h"
#include "evidenced/synthesis/domain/checks/other_forms.h"
#include "evidenced/synthesis/domain/checks/registrations.h"
#include "evidenced/synthesis/domain/identity/gold.h"
#include "synthesis/domain/checks/appraisals.h"
#include "synthesis/domain/checks/detail.h"

#include <assert.h>

/* The same for the same answer in a later snapshot, so that a correction elsewhere leaves an acceptance alone. */
static evd_uuid facts_of(const struct evd_annotation_revision *revision) {
    evd_uuid facts = revision->head;
    evd_checklist_add_fact(&facts, revision->digest);
    return facts;
}

/* Gold against its candidates. */

static struct evd_text value_text(const struct evd_question *question, const struct evd_answer_value *value,
                                  struct evd_arena *arena) {
    struct evd_text text = evd_dataset_value_text(value, arena);
    const struct evd_question_option *option = evd_question_find_option(question, text);
    return option != NULL ? option->label : evd_detail_shortened(text, arena);
}

static bool is_explained(const struct evd_gold_snapshot *gold, const struct evd_contradiction *found) {
    const struct evd_annotation_revision *answer = found->gold;
    const evd_uuid context = evd_answer_context(answer->question, answer->path.items, answer->path.count);
    return !evd_uuid_is_nil(evd_gold_explained_in(gold, context));
}

void evd_check_contradictions(struct evd_checks *checks, const struct evd_gold_snapshot *gold, bool is_outdated,
                              struct evd_contradictions found) {
    struct evd_arena *arena = checks->scratch;
    for (size_t i = 0; i < found.count; i++) {
        const struct evd_question *question = found.items[i].question;
        /* A reason does not cover a value that the reviewers have agreed on since. */
        if (found.items[i].was_overruled ? is_explained(gold, &found.items[i]) : is_outdated) continue;
        struct evd_text final = value_text(question, &found.items[i].gold->value, arena),
                        agreed = value_text(question, found.items[i].agreed, arena),
                        place = evd_detail_shortened(found.items[i].place, arena);
        struct evd_checklist_case observed = {.kind = EVD_CHECKLIST_GOLD_DIFFERS,
                                              .form = gold->form,
                                              .study = gold->study,
                                              .outcome = found.items[i].table,
                                              .facts = facts_of(found.items[i].gold)};
        observed.detail = evd_text_print(arena,
                                         EVD_TEXT_FMT EVD_TEXT_FMT ": the final answer is “" EVD_TEXT_FMT
                                                                   "”, but every reviewer says “" EVD_TEXT_FMT "”.",
                                         EVD_TEXT_ARG(question->label), EVD_TEXT_ARG(place), EVD_TEXT_ARG(final),
                                         EVD_TEXT_ARG(agreed));
        evd_checklist_add_fact(&observed.facts, evd_dataset_value_text(found.items[i].agreed, arena));
        evd_checklist_add(checks->checklist, observed);
    }
}

/* One form's results. */

static void note(const struct evd_form_checks *results, const struct evd_result_study *study,
                 struct evd_checklist_case observed) {
    observed.form = results->form->id;
    observed.study = study->labelled->id;
    evd_checklist_add(results->checks->checklist, observed);
}

static void add_unless_quoted(struct evd_buffer *list, struct evd_quotes quotes, struct evd_answer_number number) {
    struct evd_arena_mark mark = evd_arena_mark(list->arena);
    struct evd_chart_reading reading = evd_quotes_read_figures(quotes, number);
    bool is_quoted = number.text.size_bytes == 0 || reading.matches;
    /* A figure's text is not the paper's, so it proves nothing. */
    for (size_t i = 0; i < quotes.count && !is_quoted; i++)
        is_quoted =
            quotes.items[i].figure == NULL && evd_text_has_number(quotes.items[i].text, number.text, list->arena);
    evd_arena_rewind(list->arena, mark);
    if (is_quoted) return;
    evd_detail_add(list, number.text);
    if (reading.is_marked) evd_buffer_print(list, " (its marks give %.5g)", reading.value);
}

static void check_quotes(const struct evd_form_checks *results, const struct evd_result_study *study,
                         const struct evd_element *element, const struct evd_dataset_answer *answer) {
    const struct evd_annotation_revision *revision = answer->revision;
    struct evd_buffer missing, told[2]; /* in full, and briefly */
    struct evd_quotes quotes = EVD_QUOTES(revision->quotes);
    if (quotes.count == 0) return;
    evd_buffer_init(&missing, results->checks->scratch, EVD_DETAIL_PART_BYTES);
    if (answer->question->kind == EVD_QUESTION_INTEGER || answer->question->kind == EVD_QUESTION_DECIMAL)
        add_unless_quoted(
            &missing, quotes,
            (struct evd_answer_number){.text = evd_dataset_value_text(&revision->value, results->checks->scratch),
                                       .is_integer = revision->value.kind == EVD_ANSWER_INTEGER});
    for (size_t i = 0; revision->value.kind == EVD_ANSWER_POINTS && i < revision->value.points.count; i++) {
        const struct evd_answer_point *point = &revision->value.points.items[i];
        add_unless_quoted(&missing, quotes, evd_point_average(point));
        add_unless_quoted(&missing, quotes, evd_point_error(point));
    }
    if (missing.size_bytes == 0) return;
    struct evd_text numbers = evd_detail_shortened(evd_buffer_text(&missing), results->checks->scratch),
                    quote = evd_detail_shortened(revision->quotes.items[0].text, results->checks->scratch);
    for (size_t i = 0; i < EVD_COUNT_OF(told); i++) {
        evd_buffer_init(&told[i], results->checks->scratch, EVD_KIB);
        evd_detail_add(&told[i], answer->question->label);
        evd_detail_add_place(&told[i], &study->elements, element, i == 1);
        evd_buffer_print(&told[i], ": " EVD_TEXT_FMT " is not in “" EVD_TEXT_FMT "”", EVD_TEXT_ARG(numbers),
                         EVD_TEXT_ARG(quote));
    }
    struct evd_checklist_case observed = {
        .kind = EVD_CHECKLIST_NOT_IN_QUOTE,
        .subjects = evd_checklist_fact(answer->question->id),
        .facts = evd_checklist_fact(evd_dataset_value_text(&revision->value, results->checks->scratch)),
        .detail = evd_buffer_text(&told[0]),
        .fact = evd_buffer_text(&told[1]),
        .outcome = evd_detail_outcome(element),
        .old_facts = facts_of(revision)};
    if (element->identity != NULL) evd_checklist_add_id(&observed.subjects, element->identity->key);
    for (size_t i = 0; i < quotes.count; i++)
        evd_checklist_add_fact(&observed.facts, quotes.items[i].text);
    note(results, study, observed);
}

static bool is_analysed(const struct evd_form_checks *results, const struct evd_result_subject *subject) {
    return evd_analysed_find(&results->analysed, subject->outcome, results->checks->scratch) != NULL;
}

static void note_result(const struct evd_form_checks *results, const struct evd_result_study *study,
                        enum evd_checklist_kind kind, const struct evd_result_subject *subject, const char *cause,
                        const char *sentence) {
    struct evd_buffer detail;
    evd_buffer_init(&detail, results->checks->scratch, EVD_DETAIL_PART_BYTES);
    evd_detail_add(&detail, subject->arm);
    evd_detail_add(&detail, subject->outcome);
    evd_detail_add(&detail, subject->time);
    evd_detail_add(&detail, subject->subgroup);
    evd_buffer_print(&detail, "%s%s", detail.size_bytes > 0 ? ": " : "", sentence);
    note(results, study,
         (struct evd_checklist_case){.kind = kind,
                                     .cause = cause,
                                     .subjects = evd_subject_key(&study->elements, subject, results->checks->scratch),
                                     .old_facts = study->gold == NULL ? evd_uuid_nil() : study->gold->base.id,
                                     .detail = evd_buffer_text(&detail)});
}

static void note_unjudged(const struct evd_form_checks *results, const struct evd_result_study *study,
                          enum evd_omission_reason reason) {
    const char *sentence = evd_omission_sentence(reason, results->checks->scope, results->checks->scratch);
    const struct evd_text detail = evd_text_print(
        results->checks->scratch, "%s This concerns the appraisal in “" EVD_TEXT_FMT "”, not the extracted numbers.",
        sentence, EVD_TEXT_ARG(results->form->name));
    note(results, study,
         (struct evd_checklist_case){.kind = EVD_CHECKLIST_NO_GOLD,
                                     .cause = evd_omission_code(reason),
                                     .detail = detail,
                                     .old_detail = evd_text_from(sentence)});
}

static void note_linked_gold(const struct evd_form_checks *results, const struct evd_result_study *study) {
    const struct evd_text detail = evd_text_print(
        results->checks->scratch,
        "Its final answers in “" EVD_TEXT_FMT "” no longer count, because it is linked to a main report that has none.",
        EVD_TEXT_ARG(results->form->name));
    note(results, study, (struct evd_checklist_case){.kind = EVD_CHECKLIST_LINKED_GOLD, .detail = detail});
}

/*
 * Was the study imported with its analyses? The import then adds arms such as "Placebo #2" for further rows of one
 * analysis. These must not become findings when an analysis is deleted.
 */
static bool came_with_analyses(const struct evd_result_study *study) {
    return study->study != NULL && study->study->origin != NULL && study->study->origin->has_analyses;
}

static void note_omission(const struct evd_form_checks *results, const struct evd_result_study *study,
                          const struct evd_omission *omission) {
    enum evd_omission_reason reason = omission->reason;
    bool lacks_gold = reason == EVD_OMITTED_NO_GOLD || reason == EVD_OMITTED_RETRACTED || reason == EVD_OMITTED_SPLIT ||
                      reason == EVD_OMITTED_WITHDRAWN;
    bool is_unclear = reason == EVD_OMITTED_SEVERAL_CONTROLS || reason == EVD_OMITTED_NO_CONTROL ||
                      reason == EVD_OMITTED_UNKNOWN_ROLE || reason == EVD_OMITTED_REVERSED ||
                      reason == EVD_OMITTED_NOT_COMPARED || (reason == EVD_OMITTED_REPEATED && omission->is_estimate);
    if (reason == EVD_OMITTED_UNDECIDED) return;      /* screening has the finding */
    if (reason == EVD_OMITTED_REMOVED) return;        /* an administrator chose it, and gave a reason */
    if (reason == EVD_OMITTED_GOLD_ON_LINKED) return; /* the linked report has the finding */
    if (reason == EVD_OMITTED_LINKED_SOLE_GOLD) {
        note_linked_gold(results, study);
        return;
    }
    if (reason == EVD_OMITTED_NO_JUDGEMENT && study->study != NULL && study->study->origin != NULL &&
        study->study->origin->has_answers) {
        note(results, study,
             (struct evd_checklist_case){.kind = EVD_CHECKLIST_IMPORTED_UNJUDGED,
                                         .old_facts = study->gold->base.id,
                                         .detail = EVD_TEXT("At least one domain is not judged.")});
        return;
    }
    if (lacks_gold && !results->form->effects.has_results && results->form->bias.count > 0) {
        note_unjudged(results, study, reason);
        return;
    }
    /* An analysis says what is compared, and has its own finding for what it lacks. */
    if (is_unclear && (came_with_analyses(study) || is_analysed(results, &omission->subject))) return;
    note_result(results, study, lacks_gold ? EVD_CHECKLIST_NO_GOLD : EVD_CHECKLIST_LEFT_OUT, &omission->subject,
                evd_omission_code(reason),
                evd_omission_sentence(reason, results->checks->scope, results->checks->scratch));
}

static void check_overlap(const struct evd_form_checks *results, const struct evd_result_study *study,
                          const struct evd_effect *effect) {
    if (!effect->may_overlap || is_analysed(results, &effect->treatment->subject)) return;
    const char *sentence = "It may share {subjects} with another subgroup. Create an analysis, and choose there.";
    note_result(results, study, EVD_CHECKLIST_LEFT_OUT, &effect->treatment->subject, "mayOverlap",
                evd_review_message(results->checks->scope, sentence, results->checks->scratch));
}

struct checked_effect {
    struct evd_compared_effect compared;
    struct evd_text time, subgroup, unit;
    enum evd_result_type type;
};

struct evd_checked_study {
    evd_uuid id;
    struct evd_recorded_cases cases;
    struct checked_effect *effects;
    size_t effect_count;
    bool is_grouped; /* the analyses of an imported review keep similar outcomes apart on purpose */
    struct evd_slip_checks slips;
    const struct evd_other_form_study *in_other_forms;
    struct evd_texts registrations;
    struct evd_buffer quoted_files;
};

evd_uuid evd_quoted_file_id(struct evd_text sha256) {
    return evd_uuid_derive("quotedFile", &sha256, 1);
}

static void add_quoted_files(struct evd_checked_study *checked, const struct evd_element *element,
                             struct evd_uuid_map *seen) {
    for (size_t i = 0; i < element->answer_count; i++)
        for (size_t at = 0; at < element->answers[i].revision->quotes.count; at++) {
            const struct evd_quote *quote = &element->answers[i].revision->quotes.items[at];
            const struct evd_quoted_file quoted = {
                .study = checked->id, .file = evd_quoted_file_id(quote->sha256), .page = quote->page};
            if (evd_uuid_map_get(seen, quoted.file) == NULL)
                evd_buffer_add(&checked->quoted_files, &quoted, sizeof quoted);
            evd_uuid_map_put(seen, quoted.file, seen);
        }
}

void evd_check_unknown_file(const struct evd_form_checks *results, struct evd_quoted_file quoted) {
    const struct evd_text detail = evd_text_print(
        results->checks->scratch, "A final answer quotes page %lld of a file that is not among the study's files.",
        (long long)quoted.page);
    evd_checklist_add(results->checks->checklist, (struct evd_checklist_case){.kind = EVD_CHECKLIST_UNKNOWN_QUOTED_FILE,
                                                                              .form = results->form->id,
                                                                              .study = quoted.study,
                                                                              .facts = quoted.file,
                                                                              .detail = detail});
}

static struct checked_effect checked_effect_of(const struct evd_analysed *analysed,
                                               const struct evd_result_study *study, const struct evd_effect *effect,
                                               struct evd_arena *arena, struct evd_arena *scratch) {
    const struct evd_result *result = effect->treatment;
    return (struct checked_effect){.compared = evd_compared_effect_of(analysed, study, effect, arena, scratch),
                                   .time = evd_text_copy(arena, result->subject.time),
                                   .subgroup = evd_text_copy(arena, result->subject.subgroup),
                                   .unit = evd_text_copy(arena, evd_result_effect_unit(result)),
                                   .type = evd_result_pooled_type(result)};
}

static void add_to_groups(struct evd_form_checks *results, evd_uuid study, const struct checked_effect *effect) {
    struct evd_result_subject subject = {
        .outcome = effect->compared.outcome, .time = effect->time, .subgroup = effect->subgroup};
    subject = evd_spellings_apply(&results->spellings, subject, results->checks->arena, results->checks->scratch);
    evd_analysis_groups_add(&results->groups, study, effect->type, subject, effect->unit, results->checks->arena);
}

/* One finding for the form, which names one study of each group. */
static void check_groups(struct evd_form_checks *results) {
    const struct evd_analysis_groups *groups = &results->groups;
    struct evd_arena *scratch = results->checks->scratch;
    struct evd_checklist_case observed = {.kind = EVD_CHECKLIST_SPLIT_ANALYSIS, .form = results->form->id};
    struct evd_uuids studies = {0};
    struct evd_buffer names;
    evd_buffer_init(&names, results->checks->scratch, EVD_KIB);
    if (groups->uncompared_count > 0) {
        evd_buffer_print(&names, "Only the first %d were compared. Check the rest in the effect table (rows: %zu)",
                         EVD_MOST_ANALYSIS_GROUPS, groups->uncompared_count);
        EVD_LIST_PUT(results->checks->scratch, studies, NULL, &groups->uncompared_study);
    }
    for (size_t i = 0; i < groups->count; i++) {
        const struct evd_analysis_group *group = groups->items[i];
        if (!evd_analysis_group_may_be_split(groups, i)) continue;
        evd_buffer_print(&names, "%s%s%s%s%s%s (%zu %s)", names.size_bytes > 0 ? "; " : "", group->outcome.bytes,
                         group->time.size_bytes > 0 ? ", " : "", group->time.bytes,
                         group->unit.size_bytes > 0 ? ", in " : "", group->unit.bytes, group->study_count,
                         group->study_count == 1 ? "study" : "studies");
        const evd_uuid keys[] = {evd_label_key(&results->form->dataset, group->outcome, scratch),
                                 evd_label_key(&results->form->dataset, group->time, scratch),
                                 evd_checklist_fact(group->unit)};
        evd_checklist_add_id(
            &observed.subjects,
            evd_made_id("group", keys[0], evd_made_id("measured", keys[1], keys[2], 0), group->study_count));
        if (!evd_uuids_contain(studies, group->last_study))
            EVD_LIST_PUT(results->checks->scratch, studies, NULL, &group->last_study);
    }
    observed.detail = evd_buffer_text(&names);
    observed.old_facts = evd_checklist_fact(observed.detail);
    evd_checklist_add_number(&observed.subjects, "uncompared", (int64_t)groups->uncompared_count);
    for (size_t i = 0; i < studies.count; i++) {
        observed.study = studies.items[i];
        evd_checklist_add(results->checks->checklist, observed);
    }
}

/* What needs no other study. */
static void check_alone(const struct evd_form_checks *results, const struct evd_result_study *study) {
    struct evd_omission *omissions = NULL;
    for (size_t i = 0; i < study->effects.effect_count; i++)
        check_overlap(results, study, &study->effects.effects[i]);
    evd_check_variants(results->checks, results->form, study);
    evd_check_overall_bias(results->checks, results->form, study);
    size_t count = evd_result_study_omissions(study, results->checks->scratch, &omissions);
    for (size_t i = 0; i < count; i++)
        note_omission(results, study, &omissions[i]);
    for (size_t at = 0; at < study->elements.count; at++)
        for (size_t i = 0; i < study->elements.items[at].answer_count; i++)
            check_quotes(results, study, &study->elements.items[at], &study->elements.items[at].answers[i]);
}

const struct evd_checked_study *evd_checked_study_of(const struct evd_form_checks *results,
                                                     const struct evd_result_study *study, struct evd_arena *arena) {
    struct evd_checked_study *checked = EVD_NEW(arena, struct evd_checked_study);
    /* Without a viewer or names, so that the result is the same for everybody. */
    struct evd_checks own = {.checklist = results->checks->checklist,
                             .arena = arena,
                             .scratch = results->checks->scratch,
                             .scope = results->checks->scope};
    const struct evd_form_checks alone = {.checks = &own, .form = results->form, .analysed = results->analysed};
    *checked =
        (struct evd_checked_study){.id = study->labelled->id,
                                   .cases.arena = arena,
                                   .effects = EVD_NEW_ARRAY(arena, struct checked_effect, study->effects.effect_count),
                                   .effect_count = study->effects.effect_count,
                                   .is_grouped = !came_with_analyses(study),
                                   .registrations = evd_answered_registrations(&study->elements, arena)};
    for (size_t i = 0; i < checked->effect_count; i++) {
        checked->effects[i] = checked_effect_of(&alone.analysed, study, &study->effects.effects[i], arena, own.scratch);
        struct evd_compared_effect *compared = &checked->effects[i].compared;
        if (came_with_analyses(study)) compared->treatment = compared->comparator = EVD_TEXT("");
    }
    struct evd_uuid_map seen;
    evd_uuid_map_init(&seen, own.scratch, 1);
    evd_buffer_init(&checked->quoted_files, arena, 0);
    for (size_t i = 0; i < study->elements.count; i++)
        add_quoted_files(checked, &study->elements.items[i], &seen);
    own.checklist->recording = &checked->cases;
    evd_slip_checks_add(&checked->slips, &own, &alone.analysed, alone.form->id, study);
    evd_other_forms_add(&own, &alone.analysed, alone.form, study);
    check_alone(&alone, study);
    own.checklist->recording = NULL;
    checked->in_other_forms = own.in_other_forms;
    return checked;
}

void evd_form_checks_add(struct evd_form_checks *results, const struct evd_checked_study *study) {
    for (const struct checked_effect *each = study->effects; each < study->effects + study->effect_count; each++) {
        if (study->is_grouped) add_to_groups(results, study->id, each);
        evd_comparison_checks_add(&results->comparisons, results->checks, study->id, &each->compared);
    }
    evd_buffer_add(&results->quoted_files, study->quoted_files.bytes, study->quoted_files.size_bytes);
    evd_slip_checks_append(&results->slips, results->checks, &study->slips);
    evd_other_forms_append(results->checks, study->in_other_forms);
    evd_check_registrations(results->checks, study->id, study->registrations);
    evd_checklist_add_recorded(results->checks->checklist, &study->cases);
}

static void check_listed_outcomes(struct evd_form_checks *results, const struct evd_question *question) {
    struct evd_arena *scratch = results->checks->scratch;
    struct evd_uuid_map by_name;
    evd_uuid_map_init(&by_name, scratch, question->options.count + 1);
    for (struct evd_question_option *each = question->options.items;
         each < question->options.items + question->options.count; each++) {
        if (each->outcome != NULL)
            evd_analysis_groups_mark_listed(&results->groups, each->label, scratch);
        else if (evd_question_measure(question) != EVD_MEASURE_OUTCOME)
            continue;
        const evd_uuid name = evd_name_key(each->label, scratch);
        const struct evd_question_option *first = evd_uuid_map_get(&by_name, name);
        if (first == NULL) {
            evd_uuid_map_put(&by_name, name, each);
            continue;
        }
        evd_checklist_add(
            results->checks->checklist,
            (struct evd_checklist_case){.kind = EVD_CHECKLIST_SAME_OUTCOME_NAME,
                                        .form = results->form->id,
                                        .subjects = evd_checklist_fact(first->id),
                                        .facts = evd_checklist_fact(each->id),
                                        .detail = evd_text_print(scratch, "Two outcomes are called “" EVD_TEXT_FMT "”.",
                                                                 EVD_TEXT_ARG(first->label))});
    }
}

void evd_form_checks_finish(struct evd_form_checks *results, const struct evd_analysis_plan *plan) {
    struct evd_arena *scratch = results->checks->scratch;
    const struct evd_sorted_names sorted = evd_sorted_names_of(plan, results->form->id, scratch);
    for (size_t i = 0; i < plan->analyses.count; i++) {
        const struct evd_analysis_definition *definition = plan->analyses.items[i].definition;
        if (evd_uuid_equal(definition->form, results->form->id))
            evd_analysis_groups_join(&results->groups, evd_analysis_outcome_names(&sorted, definition, scratch),
                                     scratch);
    }
    const struct evd_form_version *version = evd_definition_version(results->form->definition);
    for (size_t i = 0; i < version->questions.count; i++)
        check_listed_outcomes(results, &version->questions.items[i]);
    check_groups(results);
    evd_comparison_checks_finish(&results->comparisons, results->checks, results->form, &results->analysed);
    evd_slip_checks_finish(&results->slips, results->checks, results->form->id);
}
