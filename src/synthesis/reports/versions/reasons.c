/*
 * Why a final answer was changed: the reason that it was published with, or else an accepted query on it, or else the
 * reason for withdrawing the study's answers.
 */
#include "evidenced/base/array.h"
#include "evidenced/domain/forms/answer.h"
#include "evidenced/domain/reconciliation/task.h"
#include "evidenced/workflow/batch.h"
#include "evidenced/workflow/revisions.h"
#include "synthesis/reports/versions/parts.h"

#include <assert.h>

enum { MOST_SNAPSHOTS = 100 };

struct reasons {
    struct evd_call *call;
    evd_stamp from, to;
    struct evd_uuid_map by_key; /* struct evd_text */
};

static evd_uuid answer_key(evd_uuid study, evd_uuid form, struct evd_text question, const struct evd_path_step *path,
                           size_t depth) {
    struct evd_text parts[EVD_LIMIT_QUESTION_DEPTH + 3] = {evd_uuid_part(&study), evd_uuid_part(&form), question};
    for (size_t i = 0; i < depth; i++)
        parts[i + 3] = path[i].element;
    return evd_uuid_derive("correctedAnswer", parts, depth + 3);
}

static void put(struct reasons *reasons, evd_uuid key, struct evd_text text) {
    struct evd_arena *arena = reasons->by_key.arena;
    const struct evd_text copy = evd_text_copy_if_any(arena, text);
    evd_uuid_map_put(&reasons->by_key, key, evd_arena_copy(arena, &copy, sizeof copy));
}

static void add_queries(struct reasons *reasons, const struct evd_batch *batch) {
    const struct evd_annotation_revision *revisions[EVD_BATCH_RECORDS] = {0};
    for (size_t i = 0; i < batch->count; i++) {
        const struct evd_gold_query *query = batch->records[i];
        if (query->base.stamp > reasons->from && query->raised_at <= evd_stamp_ms(reasons->to))
            evd_revision_want_unpacked(reasons->call, query->revision, &revisions[i]);
    }
    evd_reader_fetch(reasons->call);
    for (size_t i = 0; i < batch->count; i++) {
        const struct evd_gold_query *query = batch->records[i];
        const struct evd_annotation_revision *answer = revisions[i];
        struct evd_text reason = query->message;
        if (query->reply.size_bytes > 0)
            reason = evd_text_print(evd_call_arena(reasons->call), EVD_TEXT_FMT " Reply: " EVD_TEXT_FMT,
                                    EVD_TEXT_ARG(reason), EVD_TEXT_ARG(query->reply));
        if (answer != NULL)
            put(reasons,
                answer_key(query->study, query->form, answer->question, answer->path.items, answer->path.count),
                reason);
    }
}

static void read_queries(struct reasons *reasons, evd_uuid form) {
    static const enum evd_query_state states[] = {EVD_QUERY_ADDRESSED, EVD_QUERY_ACCEPTED};
    for (size_t i = 0; i < EVD_COUNT_OF(states); i++) {
        const struct evd_value equal[] = {
            {.kind = EVD_VALUE_UUID, .uuid = form},
            {.kind = EVD_VALUE_TEXT, .text = evd_name_text(&evd_names_query_state, evd_name_of(states[i]))}};
        struct evd_batch batch = evd_batch_of(EVD_INDEX_gold_queries);
        batch.scan.equal = equal;
        batch.scan.equal_count = 2;
        while (evd_batch_next(reasons->call, &batch))
            add_queries(reasons, &batch);
    }
}

/* What a snapshot's reason explains: an answer's context, or one of these. */
static evd_uuid removal(void) {
    const struct evd_text nothing = EVD_TEXT("");
    return evd_uuid_derive("removal", &nothing, 1);
}

static evd_uuid withdrawal(void) {
    return evd_uuid_nil();
}

static evd_uuid published_key(const struct evd_number_correction *correction, evd_uuid what) {
    const struct evd_text parts[] = {evd_uuid_part(&correction->study), evd_uuid_part(&correction->form),
                                     evd_uuid_part(&what)};
    return evd_uuid_derive("publishedReason", parts, EVD_COUNT_OF(parts));
}

/* Snapshots come newest first, and the newest reason counts. */
static void add_publication(struct reasons *reasons, const struct evd_number_correction *correction,
                            const struct evd_gold_snapshot *gold) {
    if (gold->reason.size_bytes == 0) return;
    struct evd_text *reason = EVD_NEW(reasons->by_key.arena, struct evd_text);
    *reason = evd_text_copy(reasons->by_key.arena, gold->reason);
    for (size_t i = 0; i <= gold->corrections.count; i++) {
        const struct evd_gold_correction *own = i < gold->corrections.count ? &gold->corrections.items[i] : NULL;
        if (own != NULL && !evd_uuid_equal(own->snapshot, gold->base.id)) continue;
        const evd_uuid key = published_key(correction, own != NULL ? own->context : removal());
        if (evd_uuid_map_get(&reasons->by_key, key) == NULL) evd_uuid_map_put(&reasons->by_key, key, reason);
    }
}

static void read_snapshots(struct reasons *reasons, const struct evd_number_correction *correction) {
    struct evd_call *call = reasons->call;
    const struct evd_study *study;
    struct evd_text retraction = {0};
    struct evd_reader_scope scope = evd_reader_scope_begin(call);
    EVD_WANT(call, STUDY, correction->study, &study);
    evd_reader_fetch(call);
    evd_uuid id = study == NULL ? evd_uuid_nil() : evd_task_latest_snapshot(evd_task_find(study, correction->form));
    for (size_t i = 0; i < MOST_SNAPSHOTS && !evd_uuid_is_nil(id); i++) {
        const struct evd_gold_snapshot *gold;
        EVD_WANT(call, GOLD_SNAPSHOT, id, &gold);
        evd_reader_fetch(call);
        if (gold == NULL || gold->base.stamp <= reasons->from) break;
        id = gold->previous;
        if (gold->base.stamp > reasons->to) continue;
        if (retraction.size_bytes == 0) retraction = gold->retraction;
        add_publication(reasons, correction, gold);
    }
    put(reasons, published_key(correction, withdrawal()), retraction);
    evd_reader_scope_end(call, &scope);
}

static struct evd_text reason_of(struct reasons *reasons, const struct evd_number_correction *correction) {
    const struct evd_analysis_number *after = correction->after,
                                     *number = correction->before != NULL ? correction->before : after;
    assert(number != NULL); /* a correction has at least one of its sides */
    const evd_uuid what =
        after == NULL ? removal() : evd_answer_context(after->question, after->path.items, after->path.count);
    const evd_uuid keys[] = {
        published_key(correction, what),
        answer_key(correction->study, correction->form, number->question, number->path.items, number->path.count),
        published_key(correction, withdrawal())};
    if (evd_uuid_map_get(&reasons->by_key, keys[2]) == NULL) read_snapshots(reasons, correction);
    const struct evd_text *reason = NULL;
    for (size_t i = 0; reason == NULL && i < EVD_COUNT_OF(keys); i++)
        reason = evd_uuid_map_get(&reasons->by_key, keys[i]);
    assert(reason != NULL); /* read_snapshots stores the last, even if it is empty */
    return *reason;
}

void evd_correction_reasons_read(struct evd_call *call, evd_stamp from, evd_stamp to,
                                 struct evd_review_changes *changes, struct evd_arena *arena) {
    struct reasons reasons = {.call = call, .from = from, .to = to};
    evd_uuid_map_init(&reasons.by_key, arena, changes->corrections.count + 1);
    for (size_t i = 0; i < changes->corrections.count; i++) {
        struct evd_number_correction *correction = &changes->corrections.items[i];
        /* A form's corrections follow each other. */
        if (i == 0 || !evd_uuid_equal(correction[-1].form, correction->form)) read_queries(&reasons, correction->form);
        correction->reason = reason_of(&reasons, correction);
    }
}
