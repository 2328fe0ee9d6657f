#include "commands/report/rated_answers.h"

#include "evidenced/domain/reconciliation/equality.h"
#include "evidenced/domain/sessions/exposure.h"
#include "evidenced/domain/stages/summary.h"
#include "evidenced/domain/studies/study.h"
#include "evidenced/records/keys.h"
#include "evidenced/records/list.h"
#include "evidenced/workflow/independence.h"
#include "evidenced/workflow/tasks.h"

enum { USUAL_VERSIONS = 64 };

struct reading {
    struct evd_call *call;
    const struct evd_rated_form *form;
    struct evd_arena *arena;
    struct evd_rated_answers *rated;
};

struct history {
    struct evd_submission *items;
    size_t count;
};

/* One question at one path. A rating without a category is unanswered. */
struct item {
    const struct evd_question *question;
    struct evd_rating *ratings;
};

evd_uuid evd_rated_question_id(struct evd_text question) {
    return evd_uuid_derive("ratingTable", &question, 1);
}

/* The completed versions that are not informed. One of unknown class does not replace an independent one. */
static void read_session(const struct reading *reading, evd_uuid session, struct history *history) {
    struct evd_call *call = reading->call;
    const struct evd_form_session_version *const *versions;
    const struct evd_value id = {.kind = EVD_VALUE_UUID, .uuid = session};
    const struct evd_scan scan = {
        .index = EVD_INDEX_versions_of_session, .equal = &id, .equal_count = 1, .limit = USUAL_VERSIONS};
    const int64_t exposed_seq = evd_first_exposure_of(&reading->form->exposures, session);
    size_t count = evd_reader_scan_all(call, scan, &versions);
    int64_t independent_on = 0; /* the form version of the last independent Complete */
    for (size_t i = 0; i < count; i++) {
        enum evd_exposure_class class = evd_version_class(versions[i], exposed_seq);
        if (class == EVD_EXPOSURE_INFORMED) break;
        if (versions[i]->kind.value != EVD_VERSION_COMPLETE) continue;
        if (class == EVD_EXPOSURE_INDEPENDENT) independent_on = versions[i]->form_version_seq;
        struct evd_submission submission = {versions[i]->author, versions[i]->base.stamp, versions[i]};
        if (class == EVD_EXPOSURE_INDEPENDENT || versions[i]->form_version_seq != independent_on)
            EVD_LIST_PUT(evd_call_arena(call), *history, NULL, &submission);
    }
}

/* The instances of a unit and the options of a split question are rated as one set. */
static void rate(struct evd_rating *rating, const struct evd_compared *row, const struct evd_answer_value *value,
                 bool is_element, struct evd_arena *arena) {
    struct evd_sha256 digest = evd_value_digest(row->question, value, arena);
    for (size_t i = 0; i < sizeof rating->category.bytes; i++)
        rating->category.bytes[i] ^= is_element ? row->context.bytes[i] : digest.bytes[i];
    if (row->question->kind.value == EVD_QUESTION_CHOICE) rating->name = evd_text_cut(value->text, EVD_LIMIT_ID_BYTES);
    if (row->question->kind.value == EVD_QUESTION_BOOLEAN)
        rating->name = evd_text_from(value->boolean ? "true" : "false");
}

/* Without the reviewers who did not answer. Nothing is kept unless two did. */
static void keep_item(const struct reading *reading, const struct evd_comparison *comparison, evd_uuid question,
                      struct evd_rating *ratings, struct evd_rated_answers *kept) {
    size_t count = 0;
    for (size_t i = 0; i < comparison->candidate_count; i++) {
        ratings[i].rater = comparison->candidates[i].author;
        if (!evd_uuid_is_nil(ratings[i].category)) ratings[count++] = ratings[i];
    }
    if (count < 2) return;
    for (size_t i = 0; i < count; i++)
        ratings[i].name = evd_text_copy_if_any(reading->arena, ratings[i].name);
    kept->items[kept->count++] =
        (struct evd_rated_item){.question = question,
                                .ratings = evd_arena_copy(reading->arena, ratings, count * sizeof *ratings),
                                .count = count};
}

/* Later form versions contribute only the questions that earlier comparisons of the study did not rate. */
static void keep_items(const struct reading *reading, const struct evd_comparison *comparison, const struct item *items,
                       size_t count) {
    struct evd_rated_answers *rated = reading->rated;
    struct evd_uuid_map earlier = evd_uuid_map_of(evd_call_arena(reading->call), rated->count + 1);
    struct evd_rated_answers all = {.items =
                                        EVD_NEW_ARRAY(reading->arena, struct evd_rated_item, rated->count + count)};
    for (; all.count < rated->count; all.count++) {
        all.items[all.count] = rated->items[all.count];
        (void)evd_uuid_map_add(&earlier, all.items[all.count].question);
    }
    for (size_t i = 0; i < count; i++) {
        const evd_uuid question = evd_rated_question_id(items[i].question->id);
        if (evd_uuid_map_get(&earlier, question) == NULL)
            keep_item(reading, comparison, question, items[i].ratings, &all);
    }
    *rated = all;
}

static void rate_rows(const struct reading *reading, const struct evd_comparison *comparison) {
    struct evd_arena *arena = evd_call_arena(reading->call);
    struct item *items = EVD_NEW_ARRAY(arena, struct item, comparison->row_count);
    struct evd_uuid_map by_context;
    size_t count = 0;
    evd_uuid_map_init(&by_context, arena, comparison->row_count);
    for (const struct evd_compared *row = comparison->rows; row < comparison->rows + comparison->row_count; row++) {
        const struct evd_answer *first = row->first;
        bool is_element = evd_answer_is_element(first->question, first->path, first->path_count);
        evd_uuid context =
            is_element ? evd_answer_context(first->question, first->path, first->path_count - 1) : row->context;
        struct item *item = evd_uuid_map_get(&by_context, context);
        if (item == NULL) {
            item = &items[count++];
            *item = (struct item){row->question, EVD_NEW_ARRAY(arena, struct evd_rating, comparison->candidate_count)};
            evd_uuid_map_put(&by_context, context, item);
        }
        for (size_t i = 0; i < comparison->candidate_count; i++)
            /* A successor may have copied the earlier answers that her form offered. */
            if (row->answers[i] != NULL && row->item_seq > comparison->candidates[i].coverage.after_seq)
                rate(&item->ratings[i], row, row->answers[i]->value, is_element, arena);
    }
    keep_items(reading, comparison, items, count);
}

static bool has_colleague_after(struct history history, evd_uuid author, int64_t seq) {
    for (size_t i = 0; i < history.count; i++) {
        const struct evd_form_session_version *version = history.items[i].record;
        if (version->form_version_seq > seq && !evd_uuid_equal(version->author, author)) return true;
    }
    return false;
}

/* A partial load leaves questions to its reviewer's next version. Without it, the next comparison takes that one.
 * It stays while it has yet to meet a colleague on a later form version. */
static bool drop_partial_loads(struct history *history, struct evd_uuids compared, int64_t compared_seq) {
    const struct history all = *history;
    history->count = 0;
    for (size_t i = 0; i < all.count; i++) {
        const struct evd_form_session_version *version = all.items[i].record;
        if (version->sought_seq == 0 || !evd_uuids_contain(compared, version->base.id) ||
            (version->form_version_seq > compared_seq && has_colleague_after(all, version->author, compared_seq)))
            history->items[history->count++] = all.items[i];
    }
    return history->count < all.count;
}

/* Compare the independent versions on form versions after *after_seq, and move past them. False if there are none. */
static bool compare_next(const struct reading *reading, struct history *history, int64_t *after_seq) {
    const struct evd_rated_form *form = reading->form;
    struct evd_arena *arena = evd_call_arena(reading->call);
    struct evd_submission *selected = EVD_NEW_ARRAY(arena, struct evd_submission, history->count);
    struct evd_uuids inputs = {EVD_NEW_ARRAY(arena, evd_uuid, history->count), 0};
    int64_t oldest_seq = INT64_MAX;
    for (size_t i = 0; i < history->count; i++)
        if (((const struct evd_form_session_version *)history->items[i].record)->form_version_seq > *after_seq)
            selected[inputs.count++] = history->items[i];
    inputs.count = evd_submissions_select(selected, inputs.count, form->head->capacity->target);
    if (inputs.count == 0) return false;
    for (size_t i = 0; i < inputs.count; i++) {
        const struct evd_form_session_version *version = selected[i].record;
        inputs.items[i] = version->base.id;
        if (version->form_version_seq < oldest_seq) oldest_seq = version->form_version_seq;
    }
    struct evd_comparison comparison = {
        .history = form->history, .mapped_seq = form->head->published_seq, .by_duty = true};
    struct evd_errors errors;
    reading->rated->failure = evd_candidates_read(reading->call, inputs, &comparison).code;
    if (reading->rated->failure != EVD_OK) return false;
    evd_errors_init(&errors, arena);
    evd_candidates_label_in_order(&comparison, arena);
    evd_compare(&comparison, NULL, &errors);
    rate_rows(reading, &comparison);
    if (!drop_partial_loads(history, inputs, oldest_seq)) *after_seq = oldest_seq;
    return true;
}

static struct history visible_part(const struct reading *reading, const struct evd_study *study,
                                   struct history history) {
    size_t kept = 0;
    for (size_t i = 0; i < history.count; i++) {
        const struct evd_form_session_version *version = history.items[i].record;
        if (evd_answers_are_visible_on(reading->call, study, reading->form->head->base.id, version->form_version_seq))
            history.items[kept++] = history.items[i];
    }
    history.count = kept;
    return history;
}

const struct evd_rated_answers *evd_rated_answers_read(struct evd_call *call, const struct evd_rated_form *form,
                                                       const struct evd_study *study, struct evd_arena *arena) {
    const evd_uuid id = form->head->base.id;
    const struct evd_form_summary *entry = evd_summary_find(study->summary, id);
    const struct reading reading = {
        .call = call, .form = form, .arena = arena, .rated = EVD_NEW(arena, struct evd_rated_answers)};
    struct evd_reader_scope study_scope = evd_reader_scope_begin(call);
    struct history history = {0};
    for (size_t i = 0; i < entry->members.count; i++)
        if (entry->members.items[i].state.value != EVD_SESSION_WITHDRAWN)
            read_session(&reading, evd_study_session_id(study, id, entry->members.items[i].reviewer), &history);
    history = visible_part(&reading, study, history);
    int64_t seq = 0;
    for (bool has_more = true; has_more;) {
        struct evd_reader_scope scope = evd_reader_scope_begin(call);
        has_more = compare_next(&reading, &history, &seq);
        evd_reader_scope_end(call, &scope);
    }
    evd_reader_scope_end(call, &study_scope);
    return reading.rated;
}
