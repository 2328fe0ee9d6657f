/* Findings about final answers that are disputed, unchecked, or due for another comparison. */
#include "evidenced/domain/reconciliation/checking.h"
#include "evidenced/domain/reconciliation/task.h"
#include "evidenced/domain/stages/summary.h"
#include "evidenced/records/list.h"
#include "evidenced/synthesis/domain/checks/gold.h"
#include "synthesis/domain/checks/detail.h"

#include <stdlib.h>

enum { MOST_NAMED_DISPUTES = 8, MOST_COVERING_INSTANCES = 200 };

static bool is_below(const struct evd_item *item, const struct evd_item *instance) {
    return item != instance && item->path_count >= instance->path_count &&
           evd_uuid_equal(evd_answer_context(instance->question, item->path, instance->path_count),
                          evd_answer_context(instance->question, instance->path, instance->path_count));
}

/* An instance that only one side has stands for all that is in it. */
static bool *find_covered(struct evd_items disputes, struct evd_arena *arena) {
    bool *is_covered = EVD_NEW_ARRAY(arena, bool, disputes.count);
    size_t instances = 0;
    for (const struct evd_item *each = disputes.items; each < disputes.items + disputes.count; each++) {
        if (!evd_answer_is_element(each->question, each->path, each->path_count)) continue;
        if (++instances > MOST_COVERING_INSTANCES) break;
        for (size_t i = 0; i < disputes.count; i++)
            is_covered[i] |= is_below(&disputes.items[i], each);
    }
    return is_covered;
}

static struct evd_text dispute_name(const struct evd_result_study *study, const struct evd_item *dispute, bool is_brief,
                                    struct evd_arena *arena) {
    const struct evd_dataset *dataset = study->elements.dataset;
    const struct evd_element *element = evd_disputed_element(&study->elements, dispute);
    const struct evd_dataset_question *question = evd_dataset_question(dataset, dispute->question),
                                      *list = evd_dataset_question(dataset, dispute->list);
    const struct evd_dataset_option *outcome = list == NULL ? NULL : evd_dataset_option(list, dispute->outcome);
    struct evd_buffer name;
    evd_buffer_init(&name, arena, EVD_DETAIL_PART_BYTES);
    evd_detail_add(&name, question == NULL ? dispute->question : question->label);
    evd_detail_add_place(&name, &study->elements, element, is_brief);
    if (element->parent == NULL && outcome != NULL) evd_detail_add(&name, outcome->label);
    return evd_buffer_text(&name);
}

/* Names the disputed answers without their values, as in "Events, Aspirin, 1 year, Death; Funding". */
static struct evd_text dispute_names(const struct evd_result_study *study, struct evd_items disputes, bool is_brief,
                                     struct evd_arena *arena) {
    const bool *is_covered = find_covered(disputes, arena);
    struct evd_texts names = {0};
    size_t more = 0;
    for (size_t i = 0; i < disputes.count; i++) {
        more += !is_covered[i] && names.count == MOST_NAMED_DISPUTES;
        if (is_covered[i] || more > 0) continue;
        const struct evd_text name = dispute_name(study, &disputes.items[i], is_brief, arena);
        if (!evd_texts_contain(names, name)) *EVD_LIST_APPEND(arena, names) = name;
    }
    evd_texts_sort(names);
    if (more > 0) *EVD_LIST_APPEND(arena, names) = evd_text_print(arena, "and %zu more", more);
    return evd_texts_join(names, "; ", arena);
}

/* Another correction or query is a new fact. The detail depends on what the caller may see. */
static void note_doubt(const struct evd_form_checks *results, const struct evd_result_study *study,
                       enum evd_checklist_kind kind, struct evd_items disputes, struct evd_text detail,
                       struct evd_text fact) {
    const struct evd_form_summary *summary = evd_summary_find(evd_summary_of(study->study), study->gold->form);
    const struct evd_uuids queries = evd_task_find(study->study, study->gold->form)->queries;
    struct evd_checklist_case observed = {.kind = kind,
                                          .form = results->form->id,
                                          .study = study->labelled->id,
                                          .facts = study->gold->base.id,
                                          .detail = detail,
                                          .fact = fact,
                                          .is_detail_by_role = true};
    if (disputes.count > 0)
        observed.outcome = evd_detail_outcome(evd_disputed_element(&study->elements, disputes.items));
    for (size_t i = 0; summary != NULL && i < summary->members.count; i++)
        evd_checklist_add_fact(&observed.facts, evd_text_print(results->checks->scratch, "%lld",
                                                               (long long)summary->members.items[i].version_seq));
    for (size_t i = 0; i < queries.count; i++)
        evd_checklist_add_fact(&observed.facts, evd_uuid_part(&queries.items[i]));
    evd_checklist_add(results->checks->checklist, observed);
}

/* Empty if the final answers need no other look. */
static struct evd_text why_outdated(const struct evd_result_study *study, bool is_brief, struct evd_arena *arena) {
    struct evd_text detail = EVD_TEXT("");
    if (study->differing.count > 0) {
        const struct evd_text names = dispute_names(study, study->differing, is_brief, arena);
        detail = evd_text_print(arena, "A reviewer’s later answer differs: " EVD_TEXT_FMT ".", EVD_TEXT_ARG(names));
    }
    if (study->has_lost_reviewer)
        detail = evd_names_join(detail, " ", EVD_TEXT("The study has lost a reviewer since it was finalised."), arena);
    /* No comparison is due while additions are owed, and those have a finding of their own. */
    if (detail.size_bytes == 0 && study->gold_state.value == EVD_GOLD_OUTDATED &&
        !evd_task_awaits_additions(study->study, study->gold->form))
        detail = EVD_TEXT("An extraction or the form has changed since the study was finalised.");
    return detail;
}

void evd_check_disputes(const struct evd_form_checks *results, const struct evd_result_study *study) {
    if (study->gold == NULL) return;
    struct evd_arena *arena = results->checks->scratch;
    const struct evd_text why = why_outdated(study, false, arena);
    if (results->form->asks_checks && !evd_gold_is_checked(study->gold, results->form->item_keys))
        evd_checklist_add(
            results->checks->checklist,
            (struct evd_checklist_case){
                .kind = EVD_CHECKLIST_GOLD_UNCHECKED,
                .form = results->form->id,
                .study = study->labelled->id,
                .facts = study->gold->base.id,
                .detail = EVD_TEXT("Somebody who did not extract the study has yet to check its final answers.")});
    if (why.size_bytes > 0)
        note_doubt(results, study, EVD_CHECKLIST_GOLD_OUTDATED, study->differing, why,
                   why_outdated(study, true, arena));
    if (study->queried.count == 0) return;
    const struct evd_text names = dispute_names(study, study->queried, false, arena),
                          brief = dispute_names(study, study->queried, true, arena);
    note_doubt(results, study, EVD_CHECKLIST_GOLD_QUERIED, study->queried,
               evd_text_print(arena, "Queried: " EVD_TEXT_FMT ".", EVD_TEXT_ARG(names)),
               evd_text_print(arena, "Queried: " EVD_TEXT_FMT ".", EVD_TEXT_ARG(brief)));
}
