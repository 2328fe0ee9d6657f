/* methods.txt. The runs count the PRISMA flow, then page through the imports and the studies. The last writes the text.
 */
#include "evidenced/domain/reconciliation/task.h"
#include "evidenced/domain/results/methods.h"
#include "evidenced/domain/screening/screening.h"
#include "evidenced/domain/screening/stopping.h"
#include "evidenced/domain/studies/study.h"
#include "evidenced/records/list.h"
#include "evidenced/workflow/gold_state.h"
#include "evidenced/workflow/merge.h"
#include "evidenced/workflow/ranking_rows.h"
#include "evidenced/workflow/screening_history.h"
#include "export/export.h"
#include "export/manuscript.h"

#include <assert.h>
#include <time.h>

enum pass { IMPORTS, STUDIES };
enum { EXPECTED_COUNTERS = 256 };

static const enum evd_index_number indexes[] = {[IMPORTS] = EVD_INDEX_operations, [STUDIES] = EVD_INDEX_all_studies};

/* Carried from run to run, in the file's arena. */
struct evd_methods_draft {
    struct evd_methods methods;
    struct evd_flow_reads counted;
    struct evd_uuid_map counters;
    enum pass pass;
    struct evd_value after;
    evd_uuid after_id;
};

struct form_work {
    bool is_in_form;
    const struct evd_gold_snapshot *gold;
    const struct evd_study *study; /* as stored; NULL if the gold has no state to read */
    enum evd_gold_state state;
    struct evd_uuids authors;
};

/* What was read for one record of the page. */
struct item {
    const struct evd_import_source *source; /* of an import */
    bool is_import, is_undone;              /* at the cut */
    bool is_removed;                        /* after its first vote, so the flow counts its screening */
    const struct evd_study *study;          /* at the cut; NULL if there was none */
    struct evd_methods_votes *votes;        /* by profile */
    struct form_work *work;                 /* by form */
};

struct methods_page {
    struct evd_outcome outcome;
    struct evd_flow_rules rules;
    struct evd_flow_reads counted; /* in the first run */
    const struct evd_form **forms; /* in the first run */
    const void *const *records;
    struct item items[EVD_LIMIT_PAGE_DEFAULT];
    const struct evd_ranking_row *rows[EVD_LIMIT_SUMMARY_FORMS]; /* by profile, then by item; NULL: it has no stage */
    size_t count, form_count;
};

/* Reading. */

static struct evd_methods_votes read_votes(struct evd_call *call, const struct evd_profile *profile,
                                           const struct evd_study *study) {
    struct evd_methods_votes votes = {.entry = evd_screening_find(study, profile->base.id),
                                      .is_removed = study->removed != NULL};
    size_t count = votes.entry->votes.count;
    const struct evd_decision **decisions = EVD_NEW_ARRAY(evd_call_arena(call), const struct evd_decision *, count);
    struct evd_rating *ratings;
    for (size_t i = 0; i < count; i++)
        EVD_WANT(call, DECISION, votes.entry->votes.items[i].decision, &decisions[i]);
    evd_reader_fetch(call);
    for (size_t i = 0; i < count && decisions[i] != NULL; i++) {
        votes.is_adopted |= !evd_uuid_is_nil(decisions[i]->adopted_by);
        votes.is_merged |= !evd_uuid_equal(decisions[i]->study, decisions[0]->study);
    }
    votes.rating_count = evd_vote_ratings_read(call, profile, decisions, count, &ratings);
    votes.ratings = ratings;
    return votes;
}

static struct form_work read_work(struct evd_call *call, evd_uuid form, const struct evd_study *study) {
    struct form_work work = {.is_in_form = true};
    const struct evd_gold_head *head;
    EVD_WANT(call, GOLD_HEAD, evd_task_id(study->base.id, form), &head);
    evd_reader_fetch(call);
    if (head == NULL) return work;
    EVD_WANT(call, GOLD_SNAPSHOT, evd_export_gold_at_cut(call, head->snapshot), &work.gold);
    evd_reader_fetch(call);
    if (work.gold == NULL || evd_gold_is_split_at(call, study, work.gold->base.id, call->cut.stamp)) return work;
    for (size_t i = 0; i < work.gold->inputs.count; i++) {
        const struct evd_form_session_version *version;
        EVD_WANT(call, FORM_SESSION_VERSION, work.gold->inputs.items[i], &version);
        evd_reader_fetch(call);
        if (version != NULL && !evd_uuids_contain(work.authors, version->author))
            EVD_LIST_PUT(evd_call_arena(call), work.authors, NULL, &version->author);
    }
    work.study = study;
    return work;
}

/* For the whole page at once, because each call reads the form's history. */
static void read_gold_states(struct evd_call *call, struct methods_page *page, evd_uuid form, size_t form_at) {
    struct evd_gold_subject subjects[EVD_LIMIT_PAGE_DEFAULT];
    struct form_work *works[EVD_LIMIT_PAGE_DEFAULT];
    size_t count = 0;
    for (size_t i = 0; i < page->count; i++) {
        struct form_work *work = page->items[i].study == NULL ? NULL : &page->items[i].work[form_at];
        if (work == NULL || work->study == NULL) continue;
        subjects[count] = (struct evd_gold_subject){.study = work->study, .snapshot = work->gold};
        works[count++] = work;
    }
    if (count == 0) return;
    const enum evd_gold_state *states = evd_gold_states_read(call, form, call->cut.stamp, subjects, count);
    for (size_t i = 0; i < count; i++)
        works[i]->state = states[i];
}

static void read_study(struct evd_call *call, const struct evd_methods *methods, const struct evd_flow_rules *rules,
                       const struct evd_study *study, struct item *item) {
    struct evd_arena *arena = evd_call_arena(call);
    if (!evd_study_exists(study) || study->added_at > evd_stamp_ms(call->cut.stamp)) return;
    item->study = evd_screened_study_at(call, rules->workflow, study, call->cut.stamp);
    item->votes = EVD_NEW_ARRAY(arena, struct evd_methods_votes, rules->count);
    item->work = EVD_NEW_ARRAY(arena, struct form_work, methods->form_count);
    item->is_removed = item->study->removed != NULL && !evd_study_is_merged(item->study) &&
                       evd_flow_classify(rules, item->study, arena).key != EVD_FLOW_REMOVED;
    struct evd_study screened = *item->study;
    if (item->is_removed) screened.removed = NULL;
    const struct evd_position_facts facts = evd_position_facts_of(rules->workflow, &screened, arena);
    for (size_t i = 0; i < rules->count; i++) {
        const struct evd_profile *profile = rules->profiles[i].head;
        enum evd_position position = evd_position_for_profile(rules->workflow, profile->base.id, &facts, arena);
        if (evd_position_counts(position)) item->votes[i] = read_votes(call, profile, item->study);
    }
    if (item->is_removed) return;
    for (size_t i = 0; i < methods->form_count; i++)
        if (evd_position_counts(evd_position_for_form(rules->workflow, methods->forms[i].id, &facts, arena)))
            item->work[i] = read_work(call, methods->forms[i].id, study);
}

/* The stage whose order and closure are described for a profile: a closed one if there is any. NULL without a stage. */
static const struct evd_stage_rules *stage_of(const struct evd_workflow *workflow, const struct evd_profile *profile) {
    const struct evd_stage_rules *found = NULL;
    for (const struct evd_stage_rules *rules = workflow->stages; rules < workflow->stages + workflow->count; rules++)
        if (evd_uuid_equal(rules->settings->profile, profile->base.id) &&
            (found == NULL || rules->settings->closure != NULL))
            found = rules;
    return found;
}

static void read_rows(struct evd_call *call, struct methods_page *page) {
    const struct evd_study *studies[EVD_LIMIT_PAGE_DEFAULT] = {0};
    for (size_t i = 0; i < page->count; i++) {
        const struct evd_study *stored = page->records[i];
        studies[i] =
            evd_study_exists(stored) ? page->items[i].study : stored; /* an undone import was in the population */
    }
    for (size_t i = 0; i < page->rules.count; i++) {
        const struct evd_stage_rules *stage = stage_of(page->rules.workflow, page->rules.profiles[i].head);
        if (stage != NULL) page->rows[i] = evd_ranking_rows_read(call, stage, studies, page->count, call->cut.stamp);
    }
}

static void read_import(struct evd_call *call, const struct evd_methods_draft *draft,
                        const struct evd_operation *import, struct item *item) {
    int64_t end_ms = evd_stamp_ms(evd_manuscript_time(call).searches);
    if (import->kind.value != EVD_OPERATION_IMPORT) return;
    if (import->requested_at <= draft->counted.previous_end_ms || import->requested_at > end_ms) return;
    const struct evd_operation *undo;
    EVD_WANT(call, IMPORT_SOURCE, import->base.id, &item->source);
    EVD_WANT(call, OPERATION, import->undone_by, &undo);
    evd_reader_fetch(call);
    item->is_import = evd_flow_counts_import(import) || undo != NULL;
    item->is_undone = undo != NULL && undo->requested_at <= end_ms;
}

static void methods_read(struct evd_call *call, const struct evd_export_stream *stream) {
    struct methods_page *page = EVD_CALL_STATE(call, methods_page);
    const struct evd_methods_draft *draft = stream->part.draft;
    page->outcome = evd_flow_rules_read(call, call->cut.stamp, &page->rules);
    if (page->outcome.code != EVD_OK) return;
    if (draft == NULL) {
        page->counted = evd_manuscript_flow_read(call, &page->rules);
        page->outcome = page->counted.outcome;
        page->form_count = evd_cut_forms(call, &page->forms);
        return;
    }
    const struct evd_scan scan = {.index = indexes[draft->pass],
                                  .after = evd_uuid_is_nil(draft->after_id) ? NULL : &draft->after,
                                  .after_id = draft->after_id,
                                  .limit = EVD_LIMIT_PAGE_DEFAULT};
    evd_reader_scan(call, &scan, &page->records, &page->count);
    for (size_t i = 0; i < page->count; i++) {
        if (draft->pass == IMPORTS) read_import(call, draft, page->records[i], &page->items[i]);
        if (draft->pass == STUDIES) read_study(call, &draft->methods, &page->rules, page->records[i], &page->items[i]);
    }
    if (draft->pass == STUDIES) read_rows(call, page);
    for (size_t i = 0; i < draft->methods.form_count; i++)
        read_gold_states(call, page, draft->methods.forms[i].id, i);
}

static struct evd_outcome methods_refuse(struct evd_call *call, struct evd_export_stream *stream) {
    const struct methods_page *page = call->state;
    (void)stream;
    return page->outcome;
}

/* Counting. */

static bool is_in_a_stage(const struct evd_workflow *workflow, evd_uuid form) {
    for (size_t i = 0; i < workflow->count; i++)
        if (evd_uuid_equal(workflow->stages[i].settings->form, form)) return true;
    return false;
}

static struct evd_methods_draft *draft_new(const struct methods_page *page, struct evd_arena *arena) {
    const struct evd_flow_rules *rules = &page->rules;
    struct evd_methods_draft *draft = EVD_NEW(arena, struct evd_methods_draft);
    struct evd_methods *methods = &draft->methods;
    draft->counted = page->counted;
    methods->flow = page->counted.flow;
    evd_uuid_map_init(&draft->counters, arena, EXPECTED_COUNTERS);
    methods->screening_count = rules->count;
    methods->screenings = EVD_NEW_ARRAY(arena, struct evd_methods_screening, rules->count);
    for (size_t i = 0; i < rules->count; i++) {
        const struct evd_profile *profile = rules->profiles[i].head;
        struct evd_methods_screening *screening = &methods->screenings[i];
        screening->is_full_text = i > 0 || !rules->screens;
        const struct evd_stage_rules *stage = stage_of(rules->workflow, profile);
        if (stage != NULL) evd_stopping_report_init(&screening->priority, stage, arena);
        screening->ratings = (struct evd_rating_table){.id = profile->base.id, .counters = &draft->counters};
        if (screening->is_full_text && rules->count - rules->screens > 1)
            screening->name = evd_text_copy(arena, profile->name);
    }
    methods->forms = EVD_NEW_ARRAY(arena, struct evd_methods_form, page->form_count);
    for (size_t i = 0; i < page->form_count; i++)
        if (is_in_a_stage(rules->workflow, page->forms[i]->base.id))
            methods->forms[methods->form_count++] = (struct evd_methods_form){
                .id = page->forms[i]->base.id, .name = evd_text_copy(arena, page->forms[i]->name)};
    return draft;
}

static struct evd_text day_of(int64_t time_ms, struct evd_arena *arena) {
    time_t seconds = (time_t)(time_ms / 1000);
    struct tm day = {0};
    char month[32] = "";
    if (gmtime_r(&seconds, &day) != NULL) (void)strftime(month, sizeof month, "%B %Y", &day);
    return evd_text_print(arena, "%d %s", day.tm_mday, month);
}

static void add_import(struct evd_methods_draft *draft, const struct evd_operation *import, const struct item *item) {
    struct evd_arena *arena = draft->counters.arena;
    const struct evd_import_source *source = item->source;
    bool is_ignored = item->is_undone || !evd_flow_counts_source(source);
    struct evd_text name =
        evd_flow_label(source != NULL && source->name.size_bytes > 0 ? source->name : import->source);
    evd_methods_add_import(&draft->methods, name, day_of(import->requested_at, arena), is_ignored, arena);
}

static void add_rows(struct evd_methods_draft *draft, const struct methods_page *page, size_t at) {
    const struct evd_study *study = page->records[at];
    bool is_previous = study->added_at <= draft->counted.previous_end_ms &&
                       evd_manuscript_is_previous(&draft->counted, study->base.id);
    for (size_t i = 0; i < page->rules.count; i++)
        if (page->rows[i] != NULL)
            evd_stopping_report_add(&draft->methods.screenings[i].priority, &page->rows[i][at], is_previous);
}

static void add_study(struct evd_methods_draft *draft, const struct evd_flow_rules *rules, const struct item *item,
                      struct evd_arena *scratch) {
    struct evd_methods *methods = &draft->methods;
    assert(rules->count == methods->screening_count); /* every run reads the same cut */
    bool is_new = !evd_manuscript_is_previous(&draft->counted, item->study->base.id);
    methods->removed += is_new && item->is_removed;
    for (size_t i = 0; i < rules->count && is_new; i++)
        evd_methods_add_votes(&methods->screenings[i], rules->profiles[i].head, &item->votes[i], scratch);
    for (size_t i = 0; i < methods->form_count; i++)
        if (item->work[i].is_in_form)
            evd_methods_add_gold(&methods->forms[i], item->work[i].gold, item->work[i].state, item->work[i].authors,
                                 draft->counters.arena);
}

static struct evd_value time_value(int64_t time_ms) {
    return (struct evd_value){.kind = EVD_VALUE_TIME, .i64 = time_ms};
}

/* Counts the record, and moves the cursor past it. */
static void add_record(struct evd_call *call, struct evd_methods_draft *draft, const struct methods_page *page,
                       size_t at) {
    const struct item *item = &page->items[at];
    const struct evd_record *record = page->records[at];
    draft->after_id = record->id;
    switch (draft->pass) {
    case IMPORTS: {
        const struct evd_operation *import = page->records[at];
        if (item->is_import) add_import(draft, import, item);
        draft->after = time_value(import->requested_at);
        break;
    }
    case STUDIES: {
        const struct evd_study *study = page->records[at];
        if (item->study != NULL) add_study(draft, &page->rules, item, evd_call_arena(call));
        add_rows(draft, page, at);
        draft->after = time_value(study->added_at);
        break;
    }
    }
}

static bool methods_write(struct evd_call *call, struct evd_export_stream *stream, struct evd_buffer *out) {
    const struct methods_page *page = call->state;
    struct evd_methods_draft *draft = stream->part.draft;
    if (draft == NULL) {
        stream->part.draft = draft_new(page, &stream->part_arena);
        return true;
    }
    for (size_t i = 0; i < page->count; i++)
        add_record(call, draft, page, i);
    if (page->count == EVD_LIMIT_PAGE_DEFAULT) return true;
    if (draft->pass != STUDIES) {
        draft->pass++;
        draft->after_id = evd_uuid_nil();
        return true;
    }
    evd_sheet_start(&stream->sheet, out);
    evd_methods_write(&draft->methods, out);
    return false;
}

const struct evd_export_source evd_source_methods = {
    .read = methods_read, .refuse = methods_refuse, .write = methods_write, .follows_flow = true};
