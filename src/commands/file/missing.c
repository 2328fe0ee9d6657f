/* The studies that need a full text and have no report: as a list, and as RIS for a reference manager. */
#include "commands/support.h"
#include "evidenced/base/array.h"
#include "evidenced/base/buffer.h"
#include "evidenced/domain/references/retraction.h"
#include "evidenced/domain/studies/file.h"
#include "evidenced/formats/references/reference_write.h"
#include "evidenced/workflow/inclusion_scan.h"
#include "evidenced/workflow/study_update.h"

#include <assert.h>

static const struct evd_parameter stage_parameter = {.name = "stage", .kind = EVD_PARAMETER_UUID};
/* Both indexes of candidates have this order, so a cursor outlives a change of the stages. */
static const struct evd_page_order by_addition = {.count = 1, .kinds = {EVD_VALUE_TIME}};

/* A list that needs more batches starts again as a long read. Few reviews include as many records. */
enum { BATCH_STUDIES = EVD_LIMIT_PAGE, SHORT_READ_BATCHES = 4 };

struct position {
    evd_uuid id; /* nil: before the first study */
    int64_t added_at;
};

struct missing {
    const struct evd_workflow *workflow;
    evd_uuid stage;
    bool has_stage, has_more;
    struct evd_scan candidates;
    struct position examined;
    evd_uuid ids[EVD_LIMIT_PAGE + 1];
    size_t count;
    const struct evd_study *studies[EVD_LIMIT_PAGE];
    const struct evd_citation *citations[EVD_LIMIT_PAGE]; /* for the export: a library orders by ISSN */
};

static bool alias_has_report(struct evd_call *call, const struct evd_study *study) {
    const struct evd_study *aliases[EVD_LIMIT_STUDY_ALIASES];
    for (size_t i = 0; i < study->aliases.count; i++)
        EVD_WANT(call, STUDY, study->aliases.items[i], &aliases[i]);
    evd_reader_fetch(call);
    for (size_t i = 0; i < study->aliases.count; i++)
        if (aliases[i] != NULL && aliases[i]->report_count > 0) return true;
    return false;
}

/*
 * The pieces of an export share one. This export has no cut: it lists every study that needs a full text throughout the
 * download. One that a vote or a publication includes meanwhile may be absent, as it may lie behind the cursor anyway.
 */
static struct evd_scan inclusion_scan(struct evd_call *call) {
    if (!call->command->streamed) return evd_inclusion_scan(call);
    if (call->stream.carried == NULL) {
        const struct evd_scan scan = evd_inclusion_scan(call);
        call->stream.carried = evd_arena_copy(call->arena, &scan, sizeof scan);
    }
    return *(const struct evd_scan *)call->stream.carried;
}

static struct missing *begin_search(struct evd_call *call) {
    struct missing *state = EVD_CALL_STATE(call, missing);
    const struct evd_argument stage = evd_call_argument(call, &stage_parameter);
    struct evd_page_position start;
    state->workflow = evd_workflow_read(call);
    state->stage = stage.id;
    state->has_stage = stage.count == 0 || evd_workflow_stage(state->workflow, stage.id) != NULL;
    state->has_more = state->has_stage;
    state->candidates = evd_full_texts_need_inclusion(state->workflow, stage.id)
                            ? inclusion_scan(call)
                            : (struct evd_scan){.index = EVD_INDEX_all_studies};
    if (evd_page_position(call, &by_addition, &start))
        state->examined = (struct position){.id = start.id, .added_at = start.values[0].i64};
    return state;
}

static size_t candidates_read(struct evd_call *call, const struct missing *state,
                              const struct evd_study *const **ret_studies) {
    const struct evd_value after = {.kind = EVD_VALUE_TIME, .i64 = state->examined.added_at};
    struct evd_scan scan = state->candidates;
    scan.limit = BATCH_STUDIES;
    scan.after = evd_uuid_is_nil(state->examined.id) ? NULL : &after;
    scan.after_id = state->examined.id;
    size_t count;
    evd_reader_scan(call, &scan, ret_studies, &count);
    return count;
}

/* Adds the next batch's studies that lack a full text, until there are `most`. */
static void examine_batch(struct evd_call *call, struct missing *state, size_t most) {
    assert(most <= EVD_COUNT_OF(state->ids));
    struct evd_reader_scope scope = evd_reader_scope_begin(call);
    const struct evd_study *const *studies;
    const size_t count = candidates_read(call, state, &studies);
    for (size_t i = 0; i < count && state->count < most; i++) {
        const struct evd_study *study = studies[i];
        state->examined = (struct position){.id = study->base.id, .added_at = study->added_at};
        if (study->report_count == 0 &&
            evd_study_needs_full_text(call->membership, state->workflow, state->stage, study, evd_call_arena(call)) &&
            !alias_has_report(call, study))
            state->ids[state->count++] = study->base.id;
    }
    state->has_more = count == BATCH_STUDIES;
    evd_reader_scope_end(call, &scope);
}

static void found_read(struct evd_call *call, struct missing *state) {
    assert(state->count <= EVD_COUNT_OF(state->studies));
    for (size_t i = 0; i < state->count; i++)
        EVD_WANT(call, STUDY, state->ids[i], &state->studies[i]);
    evd_reader_fetch(call);
}

static struct evd_text cursor_after(struct evd_call *call, struct position position) {
    const struct evd_record last = {.id = position.id}, *records = &last;
    const struct evd_page_scan page = {.order = &by_addition, .records = &records, .count = 1, .more = true};
    return evd_page_next(call, &page, &(struct evd_value){.kind = EVD_VALUE_TIME, .i64 = position.added_at});
}

static struct evd_outcome missing_refuse(struct evd_call *call) {
    return evd_outcome_of(((const struct missing *)call->state)->has_stage ? EVD_OK : EVD_NOT_FOUND);
}

static struct evd_outcome list_parse(struct evd_call *call) {
    return evd_page_check(call, &by_addition);
}

/* Fills the page, so that its cursor names a listed study. Any other would reveal that a study was included. */
static void list_read(struct evd_call *call) {
    struct missing *state = begin_search(call);
    const size_t limit = call->page.limit;
    for (size_t batches = 0; state->has_more && state->count <= limit; batches++) {
        if (batches == SHORT_READ_BATCHES) evd_reader_begin_long(call);
        examine_batch(call, state, limit + 1);
    }
    state->has_more = state->count > limit;
    if (state->has_more) state->count = limit;
    found_read(call, state);
}

static void list_derive(struct evd_call *call) {
    const struct missing *state = call->state;
    struct evd_missing_full_text *items =
        EVD_NEW_ARRAY(evd_call_arena(call), struct evd_missing_full_text, state->count);
    struct position last = {0};
    for (size_t i = 0; i < state->count; i++) {
        const struct evd_study *study = state->studies[i];
        last = (struct position){.id = study->base.id, .added_at = study->added_at};
        items[i] = (struct evd_missing_full_text){.id = study->base.id,
                                                  .title = study->title,
                                                  .is_retracted = evd_study_is_retracted(study),
                                                  .authors = study->authors,
                                                  .year = study->year,
                                                  .journal = study->journal,
                                                  .custom_id = study->custom_id,
                                                  .doi = study->doi,
                                                  .pmid = study->pmid,
                                                  .url = study->url,
                                                  .retrieval = study->retrieval};
    }
    const struct evd_text next = state->has_more ? cursor_after(call, last) : (struct evd_text){0};
    evd_view_page(call, &evd_type_missing_full_text_page, items, state->count, next);
}

const struct evd_command evd_command_list_missing_full_texts = {
    EVD_VIEW("ListMissingFullTexts", "/v1/projects/{project}/missing-full-texts", EVD_CAN_READ),
    .answer = &evd_type_missing_full_text_page,
    .query = EVD_QUERY(EVD_PAGE_PARAMETERS, &stage_parameter),
    .parse = list_parse,
    .read = list_read,
    .refuse = missing_refuse,
    .derive = list_derive,
};

/* Each piece of the stream examines one batch. */
static void export_read(struct evd_call *call) {
    struct missing *state = begin_search(call);
    if (state->has_more) examine_batch(call, state, BATCH_STUDIES);
    found_read(call, state);
    for (size_t i = 0; i < state->count; i++)
        EVD_WANT(call, CITATION, state->studies[i]->other_fields_from, &state->citations[i]);
}

static void export_derive(struct evd_call *call) {
    const struct missing *state = call->state;
    struct evd_buffer out;
    evd_buffer_init(&out, evd_call_arena(call), 64 * EVD_KIB);
    for (size_t i = 0; i < state->count; i++)
        evd_reference_write_ris(state->studies[i], evd_other_fields_of(state->citations[i], false, out.arena),
                                EVD_TEXT(""), &out);
    call->receipt = evd_buffer_text(&out);
    call->stream.more = state->has_more;
    if (state->has_more) call->page.cursor = evd_text_copy(call->arena, cursor_after(call, state->examined));
}

const struct evd_command evd_command_export_missing_full_texts = {
    EVD_VIEW("ExportMissingFullTexts", "/v1/projects/{project}/missing-full-texts.ris", EVD_CAN_READ),
    .streamed = true,
    .content_type = "application/x-research-info-systems; charset=utf-8",
    .query = EVD_QUERY(&stage_parameter),
    .read = export_read,
    .refuse = missing_refuse,
    .derive = export_derive,
};
