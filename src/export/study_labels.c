#include "export/study_labels.h"

#include <assert.h>

enum { EXPECTED_LABELS = 8192 };

static bool is_included(const struct evd_workflow *workflow, const struct evd_position_facts *facts,
                        struct evd_arena *arena) {
    for (const struct evd_stage_rules *rules = workflow->stages; rules < workflow->stages + workflow->count; rules++)
        if (!evd_uuid_is_nil(rules->settings->form) &&
            evd_position_counts(evd_position_in_stage_form(workflow, rules, facts, arena)))
            return true;
    return false;
}

struct evd_label_page evd_study_labels_read(struct evd_call *call, const struct evd_study_labels *labels) {
    assert(!labels->is_complete);
    struct evd_arena *arena = evd_call_arena(call);
    struct evd_study_batch batch = evd_study_batch_read(call, labels->after);
    struct evd_label_page page = {.workflow = evd_workflow_at(call, call->cut.stamp),
                                  .items = EVD_NEW_ARRAY(arena, struct evd_label_candidate, batch.count),
                                  .all.items = batch.items,
                                  .scratch = arena,
                                  .has_more = batch.has_more};
    for (size_t i = 0; i < batch.count; i++) {
        const struct evd_study *study = batch.items[i];
        if (study->added_at > evd_stamp_ms(call->cut.stamp)) {
            page.has_more = false;
            break;
        }
        page.after = (struct evd_study_cursor){study->added_at, study->base.id};
        page.all.count++;
        struct evd_position_facts facts = evd_position_facts_at(call, page.workflow, study, call->cut.stamp);
        if (facts.is_gone && !labels->keeps_gone) continue;
        page.items[page.count++] = (struct evd_label_candidate){
            .study = study, .facts = facts, .is_included = is_included(page.workflow, &facts, arena)};
    }
    return page;
}

static bool is_wanted(const struct evd_label_candidate *candidate) {
    return candidate->is_included || candidate->tag != 0;
}

struct evd_outcome evd_study_labels_refuse(struct evd_call *call, const struct evd_study_labels *labels,
                                           const struct evd_label_page *page) {
    size_t count = labels->count;
    for (size_t i = 0; i < page->count; i++)
        count += is_wanted(&page->items[i]);
    if (count <= EVD_MOST_LABELLED_STUDIES) return evd_ok();
    return evd_size_exceeded(evd_call_arena(call), EVD_MOST_LABELLED_STUDIES, "included studies in this export");
}

static enum evd_label_rank rank_of(const struct evd_label_candidate *candidate) {
    const struct evd_position_facts *facts = &candidate->facts;
    if (facts->is_gone) return EVD_LABEL_GONE;
    if (candidate->is_included) return EVD_LABEL_IN_FORM;
    return facts->included_by.count > 0 && !facts->is_not_retrieved ? EVD_LABEL_SCREENED_IN : EVD_LABEL_OTHER;
}

void evd_study_labels_add(struct evd_study_labels *labels, const struct evd_label_page *page, struct evd_arena *arena) {
    if (labels->count + page->count > labels->capacity) {
        labels->capacity = 2 * (labels->count + page->count);
        struct evd_labelled_study *items = EVD_NEW_ARRAY(arena, struct evd_labelled_study, labels->capacity);
        if (labels->count > 0) memcpy(items, labels->items, labels->count * sizeof *items);
        labels->items = items;
    }
    if (labels->namesakes.arena == NULL) evd_uuid_map_init(&labels->namesakes, arena, EXPECTED_LABELS);
    for (size_t i = 0, next = 0; i < page->all.count; i++) {
        struct evd_label_candidate each = {.study = page->all.items[i], .facts.is_gone = true};
        if (next < page->count && page->items[next].study == each.study) each = page->items[next++];
        struct evd_labelled_study study = {.id = each.study->base.id,
                                           .label =
                                               evd_study_label(each.study, is_wanted(&each) ? arena : page->scratch),
                                           .main_report = each.main_report,
                                           .rank = rank_of(&each),
                                           .tag = each.tag};
        evd_study_label_count(&labels->namesakes, &study, page->scratch);
        if (is_wanted(&each)) labels->items[labels->count++] = study;
    }
    labels->after = page->after;
    labels->is_complete = !page->has_more;
    if (labels->is_complete) evd_study_labels_make_unique(labels->items, labels->count, arena);
}
