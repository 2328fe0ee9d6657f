/*
 * The job that compares a project's studies with the server's list of retractions, and marks them as an imported notice
 * would. A study that only has the title of a retracted paper gets a proposal instead. It follows the studies by stamp,
 * so it sees every later import, merge and correction. A new list starts it again.
 *
 * The cursor passes only sealed stamps (workflow/study_feed.h). Less than a batch beyond it is simply read again.
 */
#include "commands/support.h"
#include "evidenced/domain/as_of.h"
#include "evidenced/domain/references/field_history.h"
#include "evidenced/domain/references/listed_study.h"
#include "evidenced/domain/references/retraction.h"
#include "evidenced/domain/references/retraction_list.h"
#include "evidenced/domain/references/retraction_status.h"
#include "evidenced/domain/references/study_identity.h"
#include "evidenced/domain/studies/study.h"
#include "evidenced/effects/notice.h"
#include "evidenced/records/keys.h"
#include "evidenced/runtime/job.h"
#include "evidenced/runtime/pacing.h"
#include "evidenced/runtime/watermark.h"
#include "evidenced/workflow/notice_marks.h"
#include "evidenced/workflow/study_feed.h"

enum { PERIOD_MS = 2000, BATCH = 100, DOI = 1, PMID = 2 };

/* One identifier of one study. */
struct lookup {
    struct evd_study_row paper;
    size_t field;
    evd_uuid key;
    const struct evd_retraction_shard *shard;
    struct evd_study_row *listed; /* of its comparison */
    bool is_listed, is_replaced;
};

/* One study of the page. */
struct comparison {
    struct evd_listed_study listed;
    evd_uuid title;
    const struct evd_retraction_shard *title_shard;
    struct evd_retraction_match *match;
    unsigned foreign; /* the fields to clear */
    bool is_due;      /* the study differs from these, and is not yet written */
};

struct marking {
    const struct evd_retraction_list *list;
    const struct evd_retraction_cursor *stored;
    struct evd_retraction_cursor cursor;
    struct evd_feed_page page;
    bool is_page_full, is_blocked;
    evd_stamp sealed;
    struct lookup lookups[2 * BATCH];
    size_t lookup_count;
    struct comparison comparisons[BATCH];
    size_t comparison_count;
    struct evd_identities identities;
    struct evd_secondary_identities secondary;
    struct evd_notice_marks marks;
};

static bool has_list(const struct marking *state) {
    return state->list != NULL && !evd_uuid_is_nil(state->list->generation);
}

static void want_aliases(struct evd_call *call, struct evd_listed_study *listed) {
    const struct evd_study *study = listed->study;
    if (study->merge_fill == NULL || (study->merge_fill->fields & (EVD_FIELDS_RETRACTION | EVD_FIELDS_CONCERN)) == 0)
        return;
    listed->aliases = EVD_NEW_ARRAY(evd_call_arena(call), const struct evd_study *, study->aliases.count);
    for (size_t i = 0; i < study->aliases.count; i++)
        EVD_WANT(call, STUDY, study->aliases.items[i], &listed->aliases[i]);
}

static void want_shards(struct evd_call *call, struct marking *state, const struct evd_study *study) {
    if (!evd_study_exists(study)) return;
    const struct evd_study_row paper = {.doi = evd_doi_repaired(study->doi, evd_call_arena(call)), .pmid = study->pmid};
    struct evd_listed_study *listed = &state->comparisons[state->comparison_count++].listed;
    listed->study = study;
    want_aliases(call, listed);
    for (size_t field = DOI; field <= PMID; field++) {
        evd_uuid key = evd_listed_paper(evd_study_field_kind(field), evd_study_row_text(&paper, field));
        if (evd_uuid_is_nil(key)) continue;
        struct lookup *lookup = &state->lookups[state->lookup_count++];
        *lookup = (struct lookup){
            .paper = paper, .field = field, .key = key, .listed = field == DOI ? &listed->by_doi : &listed->by_pmid};
        EVD_WANT(call, RETRACTION_SHARD, evd_retraction_shard_id(evd_retraction_shard_of(key)), &lookup->shard);
    }
}

/* Is the study's mark that of a replacement on this page, and not yet recorded as one? An import copies only the text.
 */
static bool lacks_kind(const struct marking *state, const struct evd_study *study) {
    if (study->retraction.size_bytes == 0 || evd_retraction_kind_of(study).is_replaced) return false;
    for (const struct lookup *each = state->lookups; each < state->lookups + state->lookup_count; each++)
        if (each->is_replaced && evd_text_equal(each->listed->retraction, study->retraction)) return true;
    return false;
}

/* Returns whether any study is due. */
static bool compare_studies(struct evd_call *call, struct marking *state) {
    struct evd_arena *arena = evd_call_arena(call);
    struct comparison *const end = state->comparisons + state->comparison_count;
    bool is_any_due = false;
    for (struct comparison *each = state->comparisons; each < end; each++) {
        each->foreign = evd_listed_study_foreign_marks(&each->listed, arena);
        if (state->list->has_titles && evd_listed_study_needs_title(&each->listed, arena))
            each->title = evd_listed_title(each->listed.study->title, arena);
        if (!evd_uuid_is_nil(each->title))
            EVD_WANT(call, RETRACTION_SHARD, evd_retraction_shard_id(evd_retraction_shard_of(each->title)),
                     &each->title_shard);
    }
    evd_reader_fetch(call);
    for (struct comparison *each = state->comparisons; each < end; each++) {
        const struct evd_study *study = each->listed.study;
        each->match = evd_listed_match(each->title_shard, each->title, study->year, arena);
        each->is_due = each->foreign != 0 || lacks_kind(state, study) ||
                       !evd_retraction_matches_equal(each->match, study->retraction_match);
        if (!each->is_due) continue;
        evd_identities_want_study(&state->identities, study);
        state->is_blocked |= study->bulk_lock != NULL;
        is_any_due = true;
    }
    return is_any_due;
}

static void read_marks(struct evd_call *call, struct marking *state) {
    bool is_any_listed = false;
    evd_identities_init(&state->identities, call, 1);
    evd_secondary_identities_init(&state->secondary, call, 1);
    evd_notice_marks_init(&state->marks, &state->identities, &state->secondary);
    for (struct lookup *each = state->lookups; each < state->lookups + state->lookup_count; each++) {
        each->is_listed = evd_listed_marks(each->shard, each->key, evd_call_arena(call), each->listed);
        each->is_replaced = evd_listed_is_replaced(each->shard, each->key);
        if (each->is_listed) evd_notice_marks_want_paper(&state->marks, each->paper.doi, each->paper.pmid);
        is_any_listed |= each->is_listed;
    }
    if (!compare_studies(call, state) && !is_any_listed) return;
    evd_identities_fetch(&state->identities);
    evd_secondary_identities_read_holders(&state->secondary);
    for (const struct lookup *each = state->lookups; each < state->lookups + state->lookup_count; each++)
        if (each->is_listed) evd_notice_marks_set_listed(&state->marks, &each->paper, each->field, each->listed);
    evd_notice_marks_read(&state->marks);
    for (const struct evd_named_study *named = state->marks.studies; named != NULL; named = named->next)
        state->is_blocked |= named->stored != NULL && named->stored->bulk_lock != NULL;
}

static void mark_read(struct evd_call *call) {
    struct marking *state = EVD_CALL_STATE(call, marking);
    const struct evd_service *service;
    const struct evd_known_project *project;
    EVD_WANT(call, RETRACTION_LIST, evd_retraction_list_id(), &state->list);
    EVD_WANT(call, RETRACTION_CURSOR, call->ids.project, &state->stored);
    EVD_WANT(call, SERVICE, evd_service_id(), &service);
    EVD_WANT(call, KNOWN_PROJECT, call->ids.project, &project);
    evd_reader_fetch(call);
    if (project == NULL) state->list = NULL;
    if (!has_list(state)) return;
    /* A project that came from a dump starts again, so that it gets a check of this server's. */
    const evd_uuid generation =
        evd_made_id("retractionPass", call->ids.project, state->list->generation, (uint64_t)project->loaded_at);
    state->cursor = (struct evd_retraction_cursor){.base.id = call->ids.project, .generation = generation};
    if (state->stored != NULL) {
        state->cursor.base = state->stored->base;
        state->cursor.checked = state->stored->checked;
    }
    if (state->stored != NULL && evd_uuid_equal(state->stored->generation, generation)) state->cursor = *state->stored;
    size_t batch = evd_call_batch_size(call, BATCH);
    const struct evd_feed_cursor after = {state->cursor.after, state->cursor.after_study};
    state->page = evd_feed_read(call, EVD_FEED_STUDIES, &after, batch);
    state->is_page_full = state->page.count == batch;
    state->sealed = evd_call_sealed(call, service, project);
    if (evd_job_run_of(call)->sealed > state->sealed) state->sealed = evd_job_run_of(call)->sealed;
    for (size_t i = 0; i < state->page.count; i++)
        want_shards(call, state, (const struct evd_study *)state->page.records[i]);
    evd_reader_fetch(call);
    read_marks(call, state);
}

/* NULL unless the study is on the page and due. */
static struct comparison *due_comparison(struct marking *state, evd_uuid study) {
    for (struct comparison *each = state->comparisons; each < state->comparisons + state->comparison_count; each++)
        if (each->is_due && evd_uuid_equal(each->listed.study->base.id, study)) return each;
    return NULL;
}

static void apply_comparison(struct evd_call *call, struct comparison *comparison, struct evd_study *study) {
    comparison->is_due = false;
    study->retraction_match = comparison->match;
    evd_study_set_fields(study, NULL, comparison->foreign);
    if (study->merge_fill == NULL) return;
    study->merge_fill = EVD_CHANGE(call, merge_fill, study->merge_fill);
    study->merge_fill->fields &= ~(int64_t)comparison->foreign;
}

/* `withdrawn` are the fields whose notice is gone. */
static void write_marks(struct evd_call *call, struct marking *state, const struct evd_study *stored,
                        unsigned withdrawn) {
    struct evd_study *study = EVD_CHANGE(call, study, stored);
    struct comparison *comparison = due_comparison(state, study->base.id);
    evd_study_set_fields(study, NULL, withdrawn);
    if (comparison != NULL) apply_comparison(call, comparison, study);
    (void)evd_notice_marks_apply(&state->marks, study);
    const bool gets_kind = lacks_kind(state, study),
               is_same = evd_text_equal(study->retraction, stored->retraction) &&
                         evd_text_equal(study->concern, stored->concern) &&
                         evd_retraction_matches_equal(study->retraction_match, stored->retraction_match);
    if (is_same && !gets_kind) return;
    if (gets_kind) {
        study->retraction_kind = EVD_NEW(evd_call_arena(call), struct evd_retraction_kind);
        *study->retraction_kind = (struct evd_retraction_kind){.mark = study->retraction, .is_replaced = true};
    }
    study->metadata_seq += !is_same;
    study->fill_writes++;
    evd_study_note_extension(study, stored, call->now_ms);
    evd_study_note_changes(study, stored, call->stamp, evd_call_arena(call));
    evd_identities_move(&state->identities, stored, study);
    EVD_REPLACE_RECORD(call, study, study);
    if (evd_study_is_retracted(study) && !evd_study_is_retracted(stored) && evd_retraction_is_news(study))
        evd_notify_retraction(call, study->base.id);
}

static void record_check(struct evd_call *call, const struct evd_retraction_list *list, evd_uuid generation) {
    struct evd_retraction_check check = {.base.id = generation,
                                         .rows = list->rows,
                                         .newest_date = list->newest_date,
                                         .loaded_at = list->loaded_at,
                                         .has_titles = list->has_titles,
                                         .at = call->now_ms};
    EVD_INSERT_ONCE(call, retraction_check, &check);
}

static void advance(struct evd_call *call, struct marking *state) {
    struct evd_retraction_cursor *cursor = &state->cursor;
    size_t passed = 0;
    for (; passed < state->page.count && state->page.records[passed]->stamp <= state->sealed; passed++) {
        cursor->after = state->page.records[passed]->stamp;
        cursor->after_study = state->page.records[passed]->id;
    }
    bool reaches_end = !state->is_page_full && !cursor->has_reached_end;
    if (reaches_end) {
        record_check(call, state->list, cursor->generation);
        cursor->has_reached_end = true;
        cursor->checked = call->stamp;
    }
    if (passed > 0 || reaches_end) EVD_PUT_RECORD(call, retraction_cursor, cursor);
    if (!state->is_page_full) return;
    evd_stamp now = evd_as_of_time(call->now_ms);
    if (passed < state->page.count && state->page.records[passed]->stamp > now) {
        evd_job_run_of(call)->comes_back = true; /* another daemon's clock is ahead */
        return;
    }
    if (passed < state->page.count) evd_call_seal(call, now);
    evd_job_run_of(call)->again = true;
}

static void mark_derive(struct evd_call *call) {
    struct marking *state = call->state;
    if (!has_list(state)) return;
    if (state->is_blocked) {
        evd_job_run_of(call)->comes_back = true;
        return;
    }
    for (const struct evd_named_study *named = state->marks.studies; named != NULL; named = named->next)
        if (named->stored != NULL) write_marks(call, state, named->stored, named->withdrawn);
    for (size_t i = 0; i < state->comparison_count; i++)
        if (state->comparisons[i].is_due) write_marks(call, state, state->comparisons[i].listed.study, 0);
    evd_identities_write(&state->identities);
    evd_secondary_identities_write(&state->secondary);
    advance(call, state);
}

static const struct evd_command mark_retractions = {EVD_JOB_COMMAND("MarkRetractions"), .read = mark_read,
                                                    .derive = mark_derive};

static evd_uuid read_generation(struct evd_call *call) {
    const struct evd_retraction_list *list;
    EVD_WANT(call, RETRACTION_LIST, evd_retraction_list_id(), &list);
    evd_reader_fetch(call);
    return list == NULL ? evd_uuid_nil() : list->generation;
}

const struct evd_job evd_job_mark_retractions = {.command = &mark_retractions,
                                                 .period_ms = PERIOD_MS,
                                                 .follows = EVD_FOLLOWS_COMMITS,
                                                 .catches_up = true,
                                                 .generation = read_generation};
