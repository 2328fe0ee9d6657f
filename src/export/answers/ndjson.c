/*
 * Exports as answers.ndjson: one object a line, all one reviewer answered on one study. The head, then an answer an
 * item, so that a line may be cut into pieces anywhere between.
 */
#include "evidenced/domain/reconciliation/checking.h"
#include "evidenced/domain/references/retraction.h"
#include "evidenced/domain/studies/quote.h"
#include "evidenced/migrations/readers/old_notes.h"
#include "evidenced/records/json.h"
#include "export/answers/export.h"

#include <assert.h>

static size_t items(const struct evd_export_entry *entry) {
    return entry->answers.answer_count + 1; /* the head is one */
}

/* The record without answers ends in an empty list, which is left open. */
static void write_head(const struct evd_export *export, const struct evd_export_entry *entry, struct evd_buffer *out) {
    static const struct evd_study blank;
    const struct evd_study *study = export->part->has_metadata ? entry->study : &blank;
    const struct evd_form_session_version *version = entry->version;
    struct evd_export_record record = {.study = entry->study->base.id,
                                       .custom_id = study->custom_id,
                                       .doi = study->doi,
                                       .pmid = study->pmid,
                                       .open_alex_id = study->open_alex_id,
                                       .title = study->title,
                                       .authors = study->authors,
                                       .year = study->year,
                                       .journal = study->journal,
                                       .is_retracted = evd_study_is_retracted(study),
                                       .reviewer = version->author,
                                       .session = version->session,
                                       .version = version->base.id,
                                       .version_seq = version->seq,
                                       .form = version->form,
                                       .form_version = version->form_version_seq,
                                       .stamp = version->base.stamp,
                                       .saved_at = version->saved_at,
                                       .gold_state = entry->gold_state,
                                       .by_consensus = export->part->is_gold && entry->gold->by_consensus};
    if (export->has_checks) record.checkers = evd_gold_checkers(entry->gold, export->form_items, out->arena);
    if (entry->author != NULL && entry->author->name.size_bytes > 0) record.reviewer_name = entry->author->name;
    evd_buffer_add_byte(out, '{');
    evd_json_write_members(&evd_type_export_record, &record, out);
    assert(out->bytes[out->size_bytes - 2] == '[' && out->bytes[out->size_bytes - 1] == ']');
    out->size_bytes--;
}

static void write_answer(const struct evd_annotation_revision *revision, struct evd_buffer *out) {
    struct evd_export_answer answer = {.question = revision->question,
                                       .value = revision->value,
                                       .quotes = EVD_QUOTES_INIT(revision->quotes),
                                       .revision = revision->base.id,
                                       .stamp = revision->base.stamp};
    answer.path.items = revision->path.items;
    answer.path.count = revision->path.count;
    answer.origin = revision->origin;
    EVD_REMARKS_SHOW(&answer, revision, out->arena);
    evd_json_write(&evd_type_export_answer, &answer, out);
}

static void item(const struct evd_export *export, const struct evd_export_entry *entry, size_t at,
                 struct evd_buffer *out) {
    if (at == 0) write_head(export, entry, out);
    if (at > 1) evd_buffer_add_byte(out, ',');
    if (at > 0) write_answer(entry->answers.answers[at - 1].revision, out);
    if (at == entry->answers.answer_count) evd_buffer_add_text(out, EVD_TEXT("]}\n"));
}

const struct evd_export_format evd_export_ndjson = {
    .file = "answers.ndjson",
    .content_type = EVD_EXPORT_NDJSON_TYPE,
    .items = items,
    .item = item,
};
