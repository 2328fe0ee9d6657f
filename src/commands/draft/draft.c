#include "commands/draft/draft.h"

#include "evidenced/base/buffer.h"
#include "evidenced/base/clock.h"
#include "evidenced/domain/forms/marks.h"
#include "evidenced/records/bson.h"
#include "evidenced/records/json.h"
#include "evidenced/records/keys.h"

evd_uuid evd_own_session(struct evd_call *call) {
    return evd_path_session_id(call, call->caller);
}

/* Copies. */

static struct evd_text digest_text(const struct evd_sha256 *digest) {
    return (struct evd_text){(const char *)digest->bytes, sizeof digest->bytes};
}

void evd_draft_keeping_want(struct evd_call *call, struct evd_draft_keeping *keeping) {
    keeping->digest = evd_draft_digest(keeping->content, evd_call_arena(call));
    keeping->id = evd_draft_copy_id(keeping->session, digest_text(&keeping->digest));
    EVD_WANT(call, DRAFT_COPY, keeping->id, &keeping->stored);
}

void evd_draft_keeping_write(struct evd_call *call, const struct evd_draft_keeping *keeping) {
    const struct evd_draft_copy *stored = keeping->stored;
    if (keeping->content == NULL) return;
    if (stored != NULL && stored->state.value == EVD_COPY_KEPT) {
        /* After a success the text is only in this copy. Rewriting it makes a concurrent discard conflict. */
        if (call->outcome.code == EVD_OK) EVD_REPLACE_RECORD(call, draft_copy, EVD_CHANGE(call, draft_copy, stored));
        return;
    }
    struct evd_draft_copy copy = {.base.id = keeping->id,
                                  .session = keeping->session,
                                  .state = evd_name_of(EVD_COPY_KEPT),
                                  .reason = evd_name_of(keeping->reason),
                                  .base_version = keeping->base_version,
                                  .form_version = keeping->form_version,
                                  .holder = keeping->holder,
                                  .route_stage = keeping->route_stage,
                                  .write_seq = keeping->write_seq,
                                  .digest = digest_text(&keeping->digest),
                                  .content =
                                      evd_arena_copy(evd_call_arena(call), keeping->content, sizeof *keeping->content),
                                  .kept_at = call->now_ms};
    if (stored == NULL)
        EVD_INSERT_RECORD(call, draft_copy, &copy);
    else
        EVD_REPLACE_RECORD(call, draft_copy, &copy);
}

static void add_uuid(struct evd_buffer *out, const char *name, evd_uuid id) {
    char text[EVD_UUID_TEXT_BYTES + 1];
    evd_uuid_format(id, text);
    evd_buffer_print(out, "\"%s\":", name);
    evd_buffer_print(out, evd_uuid_is_nil(id) ? "null" : "\"%s\"", text);
}

struct evd_text evd_draft_keeping_member(struct evd_call *call, const struct evd_draft_keeping *keeping) {
    struct evd_buffer *out = EVD_NEW(evd_call_arena(call), struct evd_buffer);
    evd_buffer_init(out, evd_call_arena(call), 64);
    add_uuid(out, "copyId", keeping == NULL || keeping->content == NULL ? evd_uuid_nil() : keeping->id);
    return evd_buffer_text(out);
}

/* Refusals. */

struct evd_text evd_draft_members(struct evd_call *call, const struct evd_session_draft *draft) {
    struct evd_buffer *out = EVD_NEW(evd_call_arena(call), struct evd_buffer);
    char until[EVD_TIME_TEXT_BYTES + 1];
    evd_time_format(draft->lease_expires_at, until);
    evd_buffer_init(out, evd_call_arena(call), 256);
    evd_buffer_print(out, "\"etag\":%lld,\"writeSeq\":%lld,\"leaseGeneration\":%lld,", (long long)draft->etag,
                     (long long)draft->write_seq, (long long)draft->lease_generation);
    add_uuid(out, "holder", draft->holder);
    evd_buffer_print(out, draft->lease_expires_at == 0 ? ",\"leaseExpiresAt\":null" : ",\"leaseExpiresAt\":\"%s\"",
                     until);
    return evd_buffer_text(out);
}

struct evd_outcome evd_draft_stale(struct evd_call *call, const struct evd_session_draft *draft) {
    struct evd_outcome stale = {.code = EVD_STALE_BASE, .members = EVD_TEXT("\"base\":\"draft\"")};
    if (draft == NULL) return stale;
    struct evd_text members = evd_draft_members(call, draft);
    stale.members = evd_text_print(evd_call_arena(call), "\"base\":\"draft\"," EVD_TEXT_FMT, EVD_TEXT_ARG(members));
    return stale;
}

struct evd_outcome evd_draft_held(struct evd_call *call, const struct evd_session_draft *draft,
                                  const struct evd_draft_keeping *keeping) {
    struct evd_text copy = evd_draft_keeping_member(call, keeping), members = evd_draft_members(call, draft);
    return (struct evd_outcome){.code = EVD_DRAFT_LEASE_HELD,
                                .members = evd_text_print(evd_call_arena(call), EVD_TEXT_FMT "," EVD_TEXT_FMT,
                                                          EVD_TEXT_ARG(copy), EVD_TEXT_ARG(members))};
}

/*
 * Upper bounds of a draft's size as JSON: an escaped byte takes 6 bytes, and a value with its name and punctuation 64.
 */
enum { BYTES_A_CHARACTER = 6, BYTES_A_VALUE = 64 };
enum {
    VALUES_AN_ANSWER = 5,
    VALUES_A_STEP = 3,
    VALUES_A_POINT = 4,
    VALUES_A_QUOTE = 5,
    VALUES_A_RECTANGLE = 5,
    VALUES_A_FIGURE = 19,
    VALUES_A_MARK = 7,
    VALUES_OF_A_SAVE = 100
};

struct extent {
    size_t values, text_bytes;
};

static void count_place(struct extent *extent, struct evd_text question, const struct evd_path_step *path,
                        size_t path_count) {
    extent->values += VALUES_AN_ANSWER + VALUES_A_STEP * path_count;
    extent->text_bytes += question.size_bytes;
    for (size_t i = 0; i < path_count; i++)
        extent->text_bytes += path[i].question.size_bytes + path[i].element.size_bytes;
}

static void count_value(struct extent *extent, const struct evd_answer_value *value) {
    extent->values++;
    if (value->kind == EVD_ANSWER_TEXT) extent->text_bytes += value->text.size_bytes;
    for (size_t i = 0; value->kind == EVD_ANSWER_TEXTS && i < value->texts.count; i++, extent->values++)
        extent->text_bytes += value->texts.items[i].size_bytes;
    for (size_t i = 0; value->kind == EVD_ANSWER_POINTS && i < value->points.count; i++) {
        const struct evd_answer_point *point = &value->points.items[i];
        extent->values += VALUES_A_POINT;
        extent->text_bytes += point->time.size_bytes + point->average.size_bytes + point->error.size_bytes;
    }
}

static void count_figure(struct extent *extent, const struct evd_chart *chart) {
    extent->values += VALUES_A_FIGURE + VALUES_A_MARK * chart->marks.count;
    for (size_t i = 0; i < chart->ticks.count; i++)
        extent->text_bytes += chart->ticks.items[i].value.size_bytes;
    for (size_t i = 0; i < chart->marks.count; i++)
        extent->text_bytes += chart->marks.items[i].time.size_bytes;
}

static void count_quotes(struct extent *extent, const struct evd_quote *quotes, size_t count) {
    extent->values += count > 0;
    for (size_t i = 0; i < count; i++) {
        extent->values += VALUES_A_QUOTE + VALUES_A_RECTANGLE * quotes[i].rectangles.count;
        extent->text_bytes += quotes[i].sha256.size_bytes + quotes[i].text.size_bytes;
        if (quotes[i].figure != NULL) count_figure(extent, quotes[i].figure);
    }
}

static struct extent extent_of(const struct evd_draft_content *content) {
    struct extent extent = {.values = VALUES_OF_A_SAVE};
    for (size_t i = 0; i < content->answers.count; i++) {
        const struct evd_answer_change *answer = &content->answers.items[i];
        count_place(&extent, answer->question, answer->path.items, answer->path.count);
        count_value(&extent, &answer->value);
        count_quotes(&extent, answer->quotes.items, answer->quotes.count);
        extent.text_bytes += answer->notes.size_bytes + evd_marks_size_bytes(answer->marks);
        if (answer->marks != NULL) extent.values += 1 + evd_type_answer_marks.field_count + answer->marks->doubts.count;
    }
    for (size_t i = 0; i < content->withdrawn.count; i++) {
        const struct evd_answer_place *place = &content->withdrawn.items[i];
        count_place(&extent, place->question, place->path.items, place->path.count);
    }
    return extent;
}

/* Is the content within the limits of a request? It is serialised only if the upper bound exceeds the limit. */
static bool fits(struct evd_call *call, const struct evd_draft_content *content) {
    struct extent extent = extent_of(content);
    size_t most_bytes = BYTES_A_CHARACTER * extent.text_bytes + BYTES_A_VALUE * extent.values;
    if (extent.values > EVD_LIMIT_JSON_VALUES) return false;
    if (most_bytes <= EVD_LIMIT_DRAFT_CONTENT_BYTES) return true;
    struct evd_buffer out;
    evd_buffer_init(&out, evd_call_arena(call), extent.text_bytes);
    evd_json_write(&evd_type_draft_content, content, &out);
    return evd_buffer_text(&out).size_bytes <= EVD_LIMIT_DRAFT_CONTENT_BYTES;
}

struct evd_outcome evd_draft_refuse_size(struct evd_call *call, const struct evd_draft_content *content) {
    bool is_short = content->answers.count <= EVD_LIMIT_PINS && content->withdrawn.count <= EVD_LIMIT_PINS;
    if (is_short && fits(call, content)) return evd_ok();
    return (struct evd_outcome){
        .code = EVD_SIZE_LIMIT_EXCEEDED,
        .detail = evd_text_print(
            evd_call_arena(call),
            "The limit is %zu bytes and %d answers in a draft. Nothing was stored: save what there is, then go on.",
            EVD_LIMIT_DRAFT_CONTENT_BYTES, EVD_LIMIT_PINS),
        .members = EVD_TEXT("\"limit\":\"draftContent\"")};
}

/* Changes. */

void evd_draft_hold(struct evd_session_draft *draft, evd_uuid holder, int64_t now_ms) {
    if (!evd_uuid_equal(draft->holder, holder)) {
        draft->holder = holder;
        draft->lease_generation++;
        draft->write_seq = 0;
        draft->write_digest = (struct evd_text){0};
    }
    draft->lease_expires_at = now_ms + EVD_LIMIT_DRAFT_LEASE_MS;
}

void evd_draft_note(struct evd_call *call, enum evd_draft_event_kind kind, const struct evd_form_session *session,
                    const struct evd_session_draft *draft, const struct evd_draft_content *content) {
    struct evd_draft_event event = {.base.id = evd_made_id("draftEvent", call->ids.project, call->command_id, 0),
                                    .kind = evd_name_of(kind),
                                    .session = session->base.id,
                                    .study = session->study,
                                    .form = session->form,
                                    .author = session->author,
                                    .actor = call->caller,
                                    .command_id = call->command_id,
                                    .holder = draft->holder,
                                    .answer_count = (int64_t)evd_draft_places(content),
                                    .done_at = call->now_ms};
    struct evd_sha256 digest;
    if (content != NULL) {
        digest = evd_draft_digest(content, evd_call_arena(call));
        event.digest = digest_text(&digest);
    }
    EVD_INSERT_RECORD(call, draft_event, &event);
}

void evd_draft_receipt(struct evd_call *call, const struct evd_session_draft *draft, evd_uuid copy) {
    struct evd_draft_receipt receipt = {.command_id = call->command_id,
                                        .session = draft->session,
                                        .stamp = call->stamp,
                                        .etag = draft->etag,
                                        .base_version = draft->base_version,
                                        .holder = draft->holder,
                                        .write_seq = draft->write_seq,
                                        .lease_generation = draft->lease_generation,
                                        .lease_expires_at = draft->lease_expires_at,
                                        .copy = copy};
    evd_call_receipt(call, &evd_type_draft_receipt, &receipt);
}

void evd_autosave_receipt(struct evd_call *call, const struct evd_session_draft *draft) {
    struct evd_autosave_receipt receipt = {.session = draft->session,
                                           .stamp = draft->base.stamp,
                                           .etag = draft->etag,
                                           .base_version = draft->base_version,
                                           .holder = draft->holder,
                                           .write_seq = draft->write_seq,
                                           .lease_generation = draft->lease_generation,
                                           .lease_expires_at = draft->lease_expires_at};
    call->etag = draft->etag;
    evd_call_receipt(call, &evd_type_autosave_receipt, &receipt);
}
