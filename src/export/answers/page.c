#include "evidenced/domain/forms/answer.h"
#include "evidenced/domain/reconciliation/checking.h"
#include "evidenced/records/keys.h"
#include "evidenced/workflow/merge.h"
#include "evidenced/workflow/revisions.h"
#include "export/answers/export.h"

/* Columns: a run for each published version, the newest first. */

static void want_version(struct evd_call *call, evd_uuid form, int64_t seq) {
    struct evd_export_page *page = call->state;
    if (seq == 0) return;
    EVD_WANT(call, FORM_VERSION, evd_form_version_id(call->ids.project, form, seq), &page->version);
    evd_reader_fetch(call);
    page->corrupt = page->version == NULL;
}

static void read_first(struct evd_call *call, evd_uuid form) {
    struct evd_export_page *page = call->state;
    EVD_WANT(call, FORM, form, &page->form);
    evd_reader_fetch(call);
    if (page->form == NULL) {
        const struct evd_deleted_definition *deleted;
        EVD_WANT(call, DELETED_DEFINITION, form, &deleted);
        evd_reader_fetch(call);
        page->form = evd_cut_deleted_form(call, deleted);
    }
    if (page->form != NULL) want_version(call, form, page->form->published_seq);
}

static struct evd_export *begin(struct evd_call *call, struct evd_export_stream *stream, const struct evd_form *form) {
    struct evd_export *export = stream->part.sessions = EVD_NEW(&stream->part_arena, struct evd_export);
    evd_dataset_init(&export->dataset, &stream->part_arena);
    export->form_name = evd_text_copy(&stream->part_arena, form->name);
    export->published_seq = export->unread_seq = form->published_seq;
    export->part = &stream->part;
    export->has_checks = stream->part.is_gold && evd_form_has_asked_checks(form, call->cut.stamp);
    export->sheet = &stream->sheet;
    if (stream->part.is_gold && stream->part.gold == NULL) { /* an empty file of an archive brings its counts */
        stream->part.gold = EVD_NEW(call->arena, struct evd_gold_counts);
        stream->part.gold->left_out = EVD_NEW(call->arena, struct evd_gold_left_out);
    }
    return export;
}

static struct evd_outcome refuse_columns(struct evd_call *call, struct evd_export_stream *stream) {
    struct evd_export_page *page = call->state;
    struct evd_export *export = stream->part.sessions;
    if (export == NULL && page->form == NULL) return evd_outcome_of(EVD_NOT_FOUND);
    if (page->corrupt) return evd_outcome_of(EVD_STORE_IS_CORRUPT);
    if (export == NULL) export = begin(call, stream, page->form);
    if (page->version != NULL && !evd_cut_holds(call, &page->version->base)) {
        export->published_seq = export->unread_seq - 1;
        return evd_ok();
    }
    if (export->has_checks && page->version != NULL && page->version->seq == export->published_seq)
        export->form_items = evd_form_item_keys(page->version, export->dataset.arena);
    bool fits = page->version == NULL || evd_dataset_add(&export->dataset, page->version);
    return fits ? evd_ok()
                : evd_size_exceeded(evd_call_arena(call), EVD_LIMIT_EXPORT_COLUMNS,
                                    "questions and options in an export");
}

bool evd_export_take_columns(struct evd_call *call, struct evd_export *export, bool *ret_complete) {
    const struct evd_export_page *page = call->state;
    *ret_complete = false;
    if (page->form == NULL && page->version == NULL) return false;
    if (page->version != NULL) export->unread_seq--;
    *ret_complete = export->unread_seq == 0;
    if (*ret_complete)
        export->cells = EVD_NEW_ARRAY(export->dataset.arena, struct evd_text, export->dataset.column_count);
    return true;
}

/* Sessions. */

/* False unless the session was completed at the cut. */
static bool version_at_cut(struct evd_call *call, const struct evd_export *export, const struct evd_form_session *head,
                           evd_uuid *version_id) {
    if (export->part->is_gold) {
        *version_id = evd_cut_holds(call, &head->base)
                          ? head->current_version
                          : evd_export_gold_at(call, head->current_version, call->cut.stamp);
        return !evd_uuid_is_nil(*version_id);
    }
    struct evd_session_at session = evd_session_at(call, head, call->cut.stamp);
    *version_id = session.version;
    return session.is_completed;
}

/* Moves the entry to the study it counted for at the cut. False if there was none. */
static bool follow_merges(struct evd_call *call, const struct evd_export *export, struct evd_export_entry *entry) {
    if (!evd_study_exists(entry->study)) return false;
    entry->study =
        evd_session_owner_at(call, entry->study, export->part->form, entry->version->author, call->cut.stamp);
    return entry->study != NULL;
}

static bool is_dormant(struct evd_call *call, struct evd_export_page *page, const struct evd_export_entry *entry) {
    if (page->workflow == NULL) page->workflow = evd_workflow_at(call, call->cut.stamp);
    struct evd_position_facts facts = evd_position_facts_at(call, page->workflow, entry->study, call->cut.stamp);
    return !evd_position_counts(
        evd_position_for_form(page->workflow, entry->version->form, &facts, evd_call_arena(call)));
}

/*
 * A run reads the version and study of every head that it scans, but writes only as many sessions as fit in a piece.
 * With large sessions that is two of a hundred. So it scans twice as many heads as the last run got past.
 */
static size_t head_limit(const struct evd_call *call, const struct evd_export *export) {
    const size_t wanted = 2 * export->passed_heads;
    return wanted == 0 || wanted > call->page.limit ? call->page.limit : wanted;
}

static void scan_heads(struct evd_call *call, const struct evd_export *export, struct evd_export_page *page) {
    struct evd_value after[] = {{.kind = EVD_VALUE_UUID, .uuid = export->after_study},
                                {.kind = EVD_VALUE_UUID, .uuid = export->after_form}};
    struct evd_scan scan = {.index = EVD_INDEX_sessions_of_study, .limit = head_limit(call, export)};
    if (!evd_uuid_is_nil(export->after_session)) {
        scan.after = after;
        scan.after_id = export->after_session;
    }
    if (export->part->is_gold)
        evd_export_scan_gold(call, scan, page);
    else
        evd_reader_scan(call, &scan, &page->heads, &page->head_count);
    page->ends = page->head_count < scan.limit;
    page->entries = EVD_NEW_ARRAY(evd_call_arena(call), struct evd_export_entry, page->head_count);
    for (size_t i = 0; i < page->head_count; i++) {
        const struct evd_form_session *head = page->heads[i];
        evd_uuid version;
        if (evd_uuid_equal(head->form, export->part->form) && version_at_cut(call, export, head, &version))
            page->entries[page->count++] = (struct evd_export_entry){
                .study_id = head->study, .session_id = head->base.id, .version_id = version, .head_number = i + 1};
    }
}

/* The version that was begun, whatever became of its session since. */
static void reopen(struct evd_call *call, const struct evd_export *export, struct evd_export_page *page) {
    page->entries = EVD_NEW(evd_call_arena(call), struct evd_export_entry);
    page->entries[page->count++] = (struct evd_export_entry){
        .study_id = export->open.study, .session_id = export->open.session, .version_id = export->open.version};
}

/* As many as may be read at once; one at least. */
static void cut_to_pins(struct evd_call *call, const struct evd_export *export, struct evd_export_page *page) {
    int64_t pins = 0;
    page->whole = evd_uuid_is_nil(export->open.version);
    for (size_t i = 0; i < page->count; i++) {
        struct evd_export_entry *entry = &page->entries[i];
        page->corrupt = entry->study == NULL || entry->version == NULL || entry->version->pin_count < 0 ||
                        entry->version->pin_count > EVD_LIMIT_PINS;
        if (page->corrupt) return;
        if (!export->part->is_gold) {
            bool is_visible = follow_merges(call, export, entry) && !evd_export_is_hidden(call, page, entry);
            entry->is_withheld = entry->is_withheld && is_dormant(call, page, entry) == export->part->is_dormant;
            entry->is_dormant = is_visible && is_dormant(call, page, entry);
            entry->left_out = !is_visible || entry->is_dormant != export->part->is_dormant;
        }
        if (entry->left_out) continue;
        pins += entry->version->pin_count;
        if (i == 0 || pins <= EVD_LIMIT_EXPORT_PINS) continue;
        page->count = i;
        page->whole = false;
    }
}

/* Returns how many are records of their own. Only those can be large. */
static size_t want_revisions(struct evd_call *call, struct evd_revision_reads *reads, struct evd_export_entry *entry) {
    size_t unpacked = 0;
    entry->revisions = EVD_NEW_ARRAY(evd_call_arena(call), const struct evd_annotation_revision *, entry->pins.count);
    for (size_t i = 0; i < entry->pins.count; i++) {
        evd_revision_want_pinned(call, reads, entry->map, &entry->pins.items[i], &entry->revisions[i]);
        unpacked += evd_uuid_is_nil(evd_pin_map_pack(entry->map, &entry->pins.items[i]));
    }
    return unpacked;
}

/* The size of answers is unknown until they are read, so they are fetched in parts, and the page ends when it is full.
 */
static void read_revisions(struct evd_call *call, struct evd_export_page *page) {
    enum { UNPACKED_PER_FETCH = 200, FULL_PAGE_BYTES = 2 * EVD_LIMIT_EXPORT_PIECE };
    struct evd_revision_reads reads = {0};
    size_t unpacked = 0, held_bytes = evd_call_arena(call)->held_bytes;
    for (size_t i = 0; i < page->count; i++) {
        struct evd_export_entry *entry = &page->entries[i];
        if (entry->left_out) continue;
        if (unpacked >= UNPACKED_PER_FETCH) {
            evd_revisions_fetch(call, &reads);
            unpacked = 0;
            if (evd_call_arena(call)->held_bytes > held_bytes + FULL_PAGE_BYTES) {
                page->count = i;
                page->whole = false;
                return;
            }
        }
        page->corrupt = entry->map == NULL || !evd_pins_unpack(entry->map->pins, &entry->pins) ||
                        (int64_t)entry->pins.count != entry->version->pin_count;
        if (page->corrupt) break;
        unpacked += want_revisions(call, &reads, entry);
    }
    evd_revisions_fetch(call, &reads);
}

static void read_entries(struct evd_call *call, const struct evd_export *export) {
    struct evd_export_page *page = call->state;
    for (size_t i = 0; i < page->count; i++) {
        if (!export->part->is_gold)
            EVD_WANT(call, FORM_SESSION_VERSION, page->entries[i].version_id, &page->entries[i].version);
        EVD_WANT(call, STUDY, page->entries[i].study_id, &page->entries[i].study);
    }
    evd_reader_fetch(call);
    if (export->part->is_gold)
        evd_export_read_gold(call, export->part, page);
    else
        evd_export_blinding_read(call, export->part, page);
    cut_to_pins(call, export, page);
    if (page->corrupt) return;
    for (size_t i = 0; i < page->count; i++)
        if (!page->entries[i].left_out) EVD_WANT(call, PIN_MAP, page->entries[i].version_id, &page->entries[i].map);
    for (size_t i = 0; export->part->has_names && i < page->count; i++)
        evd_reader_want_person(call, page->entries[i].version->author, &page->entries[i].author);
    evd_reader_fetch(call);
    read_revisions(call, page);
    if (export->part->is_gold && !page->corrupt) evd_export_read_gold_states(call, export->part, page);
}

static void read_sessions(struct evd_call *call, const struct evd_export *export) {
    if (evd_uuid_is_nil(export->open.version))
        scan_heads(call, export, call->state);
    else
        reopen(call, export, call->state);
    read_entries(call, export);
}

void evd_export_read(struct evd_call *call, const struct evd_export_stream *stream) {
    const struct evd_export *export = stream->part.sessions;
    (void)EVD_CALL_STATE(call, evd_export_page);
    if (export == NULL)
        read_first(call, stream->part.form);
    else if (export->unread_seq > 0)
        want_version(call, stream->part.form, export->unread_seq);
    else
        read_sessions(call, export);
}

bool evd_export_is_intact(const struct evd_annotation_revision *revision, const struct evd_pin *pin) {
    if (revision == NULL || revision->path.count > EVD_LIMIT_QUESTION_DEPTH) return false;
    struct evd_sha256 digest =
        evd_revision_digest(&revision->value, revision->notes, EVD_QUOTES(revision->quotes), revision->marks);
    struct evd_text computed = {(const char *)digest.bytes, sizeof digest.bytes};
    evd_uuid context = evd_answer_context(revision->question, revision->path.items, revision->path.count);
    return evd_text_equal(revision->digest, computed) && evd_uuid_equal(context, pin->context);
}

static struct evd_outcome arrange(struct evd_call *call, const struct evd_export *export,
                                  struct evd_export_entry *entry) {
    const struct evd_form_session_version *version = entry->version;
    bool intact = version->form_version_seq > 0 && evd_uuid_equal(version->session, entry->session_id) &&
                  evd_uuid_equal(version->study, entry->study_id) &&
                  evd_uuid_equal(version->form, export->part->form) && evd_cut_holds(call, &version->base);
    if (!intact) return evd_outcome_of(EVD_STORE_IS_CORRUPT);
    if (version->form_version_seq > export->published_seq) /* only in a cut that could not be sealed */
        return evd_outcome_of(EVD_RETRYABLE_CONFLICT);
    for (size_t i = 0; i < entry->pins.count; i++)
        if (!evd_export_is_intact(entry->revisions[i], &entry->pins.items[i]))
            return evd_outcome_of(EVD_STORE_IS_CORRUPT);
    bool belongs = evd_dataset_arrange(&export->dataset, entry->revisions, entry->pins.count, evd_call_arena(call),
                                       &entry->answers);
    return evd_outcome_of(belongs ? EVD_OK : EVD_STORE_IS_CORRUPT);
}

struct evd_outcome evd_export_refuse(struct evd_call *call, struct evd_export_stream *stream) {
    const struct evd_export *export = stream->part.sessions;
    struct evd_export_page *page = call->state;
    if (export == NULL || export->unread_seq > 0) return refuse_columns(call, stream);
    if (page->corrupt) return evd_outcome_of(EVD_STORE_IS_CORRUPT);
    for (size_t i = 0; i < page->count; i++) {
        /* In an unsealed cut, a late removal can hit a half-written session. */
        if (page->entries[i].left_out && export->open.item > 0) return evd_outcome_of(EVD_RETRYABLE_CONFLICT);
        if (page->entries[i].left_out) continue;
        struct evd_outcome outcome = arrange(call, export, &page->entries[i]);
        if (outcome.code != EVD_OK) return outcome;
    }
    return evd_ok();
}

static void go_behind(struct evd_export *export, evd_uuid study, evd_uuid form, evd_uuid session) {
    export->after_study = study;
    export->after_form = form;
    export->after_session = session;
}

void evd_export_pass(struct evd_export *export, struct evd_export_page *page) {
    const struct evd_export_entry *entry = &page->entries[page->written++];
    if (entry->tally != NULL) ++*entry->tally;
    export->part->withheld += entry->is_withheld;
    go_behind(export, entry->study_id, entry->version->form, entry->session_id);
    if (entry->head_number > 0) export->passed_heads = entry->head_number;
    export->open.version = evd_uuid_nil();
    export->open.item = 0;
}

bool evd_export_goes_on(struct evd_export *export, const struct evd_export_page *page) {
    if (page->written < page->count || !page->whole) return true;
    if (page->head_count == 0) return false;
    const struct evd_form_session *last = page->heads[page->head_count - 1];
    go_behind(export, last->study, last->form, last->base.id);
    export->passed_heads = page->head_count;
    return !page->ends;
}
