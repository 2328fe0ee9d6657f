/* The studies that need a full text and have no report: as a list, and as RIS for a reference manager. */
#include "commands/support.h"
#include "evidenced/base/buffer.h"
#include "evidenced/domain/references/retraction.h"
#include "evidenced/domain/studies/file.h"
#include "evidenced/formats/references/reference_write.h"
#include "evidenced/workflow/study_update.h"

static const struct evd_parameter stage_parameter = {.name = "stage", .kind = EVD_PARAMETER_UUID};
static const struct evd_list_view by_random_key = {.index = EVD_INDEX_studies,
                                                   .answer = &evd_type_missing_full_text_page};

struct missing {
    struct evd_page_scan page;
    bool is_missing[EVD_LIMIT_PAGE];
    const struct evd_citation *citations[EVD_LIMIT_PAGE]; /* for the export: a library orders by ISSN */
    bool has_stage;
};

static const struct evd_study *study_at(const struct missing *state, size_t at) {
    return (const struct evd_study *)state->page.records[at];
}

static bool alias_has_report(struct evd_call *call, const struct evd_study *study) {
    const struct evd_study *aliases[EVD_LIMIT_STUDY_ALIASES];
    for (size_t i = 0; i < study->aliases.count; i++)
        EVD_WANT(call, STUDY, study->aliases.items[i], &aliases[i]);
    evd_reader_fetch(call);
    for (size_t i = 0; i < study->aliases.count; i++)
        if (aliases[i] != NULL && aliases[i]->report_count > 0) return true;
    return false;
}

/* A run examines a bounded number of studies, from call->page.cursor on. */
static void missing_read(struct evd_call *call) {
    struct missing *state = EVD_CALL_STATE(call, missing);
    const struct evd_workflow *workflow = evd_workflow_read(call);
    const struct evd_argument stage = evd_call_argument(call, &stage_parameter);
    state->has_stage = stage.count == 0 || evd_workflow_stage(workflow, stage.id) != NULL;
    evd_list_read(call, &by_random_key, NULL, EVD_LIMIT_PAGE, &state->page);
    for (size_t i = 0; i < state->page.count; i++) {
        const struct evd_study *study = study_at(state, i);
        state->is_missing[i] =
            study->report_count == 0 &&
            evd_study_needs_full_text(call->membership, workflow, stage.id, study, evd_call_arena(call)) &&
            !alias_has_report(call, study);
    }
}

static struct evd_outcome missing_refuse(struct evd_call *call) {
    return evd_outcome_of(((const struct missing *)call->state)->has_stage ? EVD_OK : EVD_NOT_FOUND);
}

static struct evd_outcome list_parse(struct evd_call *call) {
    return evd_list_check(call, &by_random_key);
}

static void list_derive(struct evd_call *call) {
    struct missing *state = call->state;
    struct evd_missing_full_text *items =
        EVD_NEW_ARRAY(evd_call_arena(call), struct evd_missing_full_text, state->page.count);
    size_t count = 0, examined = 0;
    for (; examined < state->page.count && count < call->page.limit; examined++) {
        const struct evd_study *study = study_at(state, examined);
        if (!state->is_missing[examined]) continue;
        items[count++] = (struct evd_missing_full_text){.id = study->base.id,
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
    state->page.more |= examined < state->page.count;
    state->page.count = examined;
    evd_view_page(call, by_random_key.answer, items, count, evd_list_next(call, &by_random_key, &state->page));
}

const struct evd_command evd_command_list_missing_full_texts = {
    EVD_VIEW("ListMissingFullTexts", "/v1/projects/{project}/missing-full-texts", EVD_CAN_READ),
    .answer = &evd_type_missing_full_text_page,
    .query = EVD_QUERY(EVD_PAGE_PARAMETERS, &stage_parameter),
    .parse = list_parse,
    .read = missing_read,
    .refuse = missing_refuse,
    .derive = list_derive,
};

static void export_read(struct evd_call *call) {
    missing_read(call);
    struct missing *state = call->state;
    for (size_t i = 0; i < state->page.count; i++)
        if (state->is_missing[i]) EVD_WANT(call, CITATION, study_at(state, i)->other_fields_from, &state->citations[i]);
}

static void export_derive(struct evd_call *call) {
    const struct missing *state = call->state;
    struct evd_buffer out;
    evd_buffer_init(&out, evd_call_arena(call), 64 * EVD_KIB);
    for (size_t i = 0; i < state->page.count; i++)
        if (state->is_missing[i])
            evd_reference_write_ris(study_at(state, i), evd_other_fields_of(state->citations[i], false, out.arena),
                                    EVD_TEXT(""), &out);
    call->receipt = evd_buffer_text(&out);
    call->stream.more = state->page.more;
    if (state->page.more)
        call->page.cursor = evd_text_copy(call->arena, evd_list_next(call, &by_random_key, &state->page));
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
