/* The records that were imported for one study, oldest first. */
#include "commands/import/citations.h"

#include "evidenced/domain/references/other_fields.h"
#include "evidenced/domain/references/retraction.h"
#include "evidenced/domain/references/study_fields.h"
#include "evidenced/domain/studies/study.h"
#include "evidenced/domain/studies/tag.h"
#include "evidenced/workflow/study_update.h"

struct evd_texts evd_view_field_names(struct evd_call *call, int64_t fields) {
    struct evd_texts names = {.items = EVD_NEW_ARRAY(evd_call_arena(call), struct evd_text, EVD_STUDY_FIELDS)};
    for (size_t i = 0; i < EVD_STUDY_FIELDS; i++)
        if (fields & 1U << i) names.items[names.count++] = evd_text_from(evd_study_field_name(i));
    return names;
}

struct list_citations {
    const struct evd_study *study;
    struct evd_value id;
    struct evd_page_scan page;
    bool shows_notes;
};

static void show(struct evd_call *call, const struct evd_record *record, size_t at, void *ret_item) {
    const struct evd_citation *citation = (const struct evd_citation *)record;
    struct evd_texts filled = evd_view_field_names(call, citation->filled);
    const struct list_citations *state = call->state;
    struct evd_study_row *fields = evd_arena_copy(evd_call_arena(call), citation->record, sizeof *fields);
    fields->retraction = evd_note_without_votes(fields->retraction);
    struct evd_other_fields others = evd_other_fields_of(citation, state->shows_notes, evd_call_arena(call));
    (void)at;
    *(struct evd_citation_view *)ret_item = (struct evd_citation_view){
        .id = record->id,
        .result = evd_name_of(evd_uuid_equal(record->id, citation->study) ? EVD_ROW_ADDED : EVD_ROW_MATCHED),
        .import = citation->import,
        .source = citation->source,
        .place = citation->place,
        .record = fields,
        .labels = {citation->labels.items, citation->labels.count},
        .other_fields = {others.items, others.count},
        .is_blinded = !state->shows_notes,
        .filled = {filled.items, filled.count}};
}

static const struct evd_list_view of_study = {
    .index = EVD_INDEX_citations_of_study, .fixed = 1, .answer = &evd_type_citation_page, .show = show};

static struct evd_outcome list_parse(struct evd_call *call) {
    return evd_list_check(call, &of_study);
}

static void list_read(struct evd_call *call) {
    struct list_citations *state = EVD_CALL_STATE(call, list_citations);
    EVD_WANT(call, STUDY, call->ids.study, &state->study);
    evd_reader_fetch(call);
    if (!evd_study_exists(state->study)) state->study = NULL;
    state->shows_notes =
        state->study != NULL && evd_imported_notes_are_visible(call->membership, call->caller, evd_workflow_read(call),
                                                               state->study, evd_call_arena(call));
    state->id = (struct evd_value){.kind = EVD_VALUE_UUID, .uuid = call->ids.study};
    evd_list_read(call, &of_study, &state->id, 0, &state->page);
}

static void list_derive(struct evd_call *call) {
    evd_list_answer(call, &of_study, &((const struct list_citations *)call->state)->page);
}

const struct evd_command evd_command_list_citations = {
    EVD_VIEW("ListCitations", "/v1/projects/{project}/studies/{study}/citations", EVD_CAN_READ),
    .answer = &evd_type_citation_page,
    .query = EVD_QUERY_PAGE,
    .parse = list_parse,
    .read = list_read,
    .refuse = evd_view_refuse_missing,
    .derive = list_derive,
};
