/* Listing and editing the syntheses that pool nothing. Each edit writes the next version of the project's set. */
#include "commands/support.h"
#include "evidenced/records/bson.h"
#include "evidenced/records/keys.h"
#include "evidenced/records/list.h"
#include "evidenced/runtime/level.h"
#include "evidenced/synthesis/commands/bodies.h"
#include "evidenced/synthesis/domain/identity/script.h"
#include "evidenced/synthesis/domain/scripts/definition.h"
#include "evidenced/synthesis/migrations/readers/outside_results.h"
#include "evidenced/synthesis/reports/analyses/grade_result.h"
#include "evidenced/synthesis/reports/counts_themes_outside/check.h"
#include "evidenced/synthesis/reports/scripts/run.h"
#include "evidenced/synthesis/reports/stored/synthesis_set.h"
#include "evidenced/workflow/definition.h"
#include "evidenced/workflow/glossary.h"

#include <assert.h>

struct edit {
    int64_t base_version;                        /* 0: a new synthesis */
    struct evd_synthesis_definition *definition; /* NULL: delete */
    bool is_text_reread;
    const struct evd_synthesis_head *head;
    const struct evd_synthesis_set *set; /* NULL: it is damaged, or a form is */
    const struct evd_synthesis *stored;
    struct evd_errors errors;
    bool counts_studies; /* a long read, which cannot replace the head: the next part stores the edit */
};

/* A text needs rereading from a run that changes its results, until somebody edits it or says that it was reread. */
static bool needs_rereading(struct evd_call *call, const struct edit *edit) {
    if (edit->stored == NULL || edit->is_text_reread) return false;
    const struct evd_synthesis_definition *stored = edit->stored->definition;
    const struct evd_script_definition *script = edit->definition->script, *before = stored->script;
    const struct evd_text text = before != NULL ? before->text : stored->outside->text;
    if (evd_text_is_blank(text) || !evd_text_equal(text, script->text)) return false;
    if (before == NULL) return stored->outside->estimate != NULL || !evd_uuid_is_nil(stored->outside->figure);
    if (before->needs_rereading || evd_runs_equal(before->run, script->run)) return before->needs_rereading;
    const struct evd_run_comparison comparison =
        evd_stored_runs_compare(call, before->run, script->run, (struct evd_review_scope){0});
    return evd_run_comparison_changes_results(&comparison);
}

/* The glossary of the forms whose outcomes the script names. NULL if one is damaged. */
static const struct evd_glossary *glossary_of(struct evd_call *call, const struct evd_script_definition *script) {
    struct evd_uuids forms = {0};
    for (size_t i = 0; i < script->inputs.count; i++) {
        const struct evd_script_input *input = &script->inputs.items[i];
        if (input->outcome.size_bytes > 0 && !evd_uuids_contain(forms, input->form))
            *EVD_LIST_APPEND(evd_call_arena(call), forms) = input->form;
    }
    return evd_glossary_read(call, forms, INT64_MAX, NULL);
}

/* Replaces the members of a valid script that only the daemon sets. */
static void complete_script(struct evd_call *call, struct edit *edit) {
    struct evd_arena *arena = evd_call_arena(call);
    const struct evd_script_definition *before = edit->stored == NULL ? NULL : edit->stored->definition->script;
    const struct evd_glossary *glossary = glossary_of(call, edit->definition->script);
    if (glossary == NULL) {
        edit->set = NULL;
        return;
    }
    struct evd_script_definition script = *evd_script_identify(edit->definition->script, glossary, arena);
    script.needs_rereading = needs_rereading(call, edit);
    if (before != NULL && evd_runs_equal(before->run, script.run)) {
        script.run = before->run;
    } else if (script.run != NULL) {
        script.run = evd_arena_copy(arena, script.run, sizeof *script.run);
        script.run->actor = call->caller;
        script.run->at = call->now_ms;
    }
    edit->definition = evd_arena_copy(arena, edit->definition, sizeof *edit->definition);
    edit->definition->script = evd_arena_copy(arena, &script, sizeof script);
}

static void edit_read(struct evd_call *call, struct edit request) {
    struct edit *edit = EVD_CALL_STATE(call, edit);
    *edit = request;
    evd_errors_init(&edit->errors, evd_call_arena(call));
    EVD_WANT(call, SYNTHESIS_HEAD, call->ids.project, &edit->head);
    evd_reader_fetch(call);
    edit->set = evd_synthesis_set_at(call, edit->head, INT64_MAX);
    if (edit->set == NULL) return;
    edit->stored = evd_synthesis_find(edit->set, call->ids.synthesis);
    if (edit->definition == NULL || !evd_authority_has(call->membership, call->command->needs)) return;
    evd_synthesis_check_edit(call, edit->definition, edit->stored == NULL ? NULL : edit->stored->definition,
                             &edit->errors);
    if (edit->errors.total == 0 && edit->definition->script != NULL) complete_script(call, edit);
    edit->counts_studies = call->parts.committed == 0 && edit->errors.total == 0 &&
                           evd_outside_claims_more(edit->definition, edit->stored);
    const int64_t *included = edit->counts_studies ? evd_grade_included_read(call) : NULL;
    if (included != NULL) evd_outside_claim_check(edit->definition->outside, *included, &edit->errors);
}

static evd_uuid id_of(const struct evd_call *call, const struct edit *edit) {
    return edit->stored != NULL ? edit->stored->id : evd_made_id("synthesis", call->ids.project, call->command_id, 0);
}

static struct evd_synthesis_set next_set(struct evd_call *call, const struct edit *edit) {
    assert(edit->set != NULL && (edit->stored != NULL || edit->definition != NULL));
    struct evd_synthesis_set next = *edit->set;
    const struct evd_synthesis synthesis = {.id = id_of(call, edit),
                                            .version = edit->base_version + 1,
                                            .definition = edit->definition,
                                            .actor = call->caller,
                                            .at = call->now_ms};
    next.seq++;
    next.base = (struct evd_record){.id = evd_synthesis_set_id(call->ids.project, next.seq)};
    EVD_LIST_PUT(evd_call_arena(call), next.syntheses, edit->stored, edit->definition == NULL ? NULL : &synthesis);
    return next;
}

static struct evd_outcome edit_refuse(struct evd_call *call) {
    const struct edit *edit = call->state;
    struct evd_arena *arena = evd_call_arena(call);
    if (edit->set == NULL) return evd_outcome_of(EVD_STORE_IS_CORRUPT);
    if (edit->base_version > 0 && edit->stored == NULL) return evd_not_found("This project has no such synthesis.");
    if (edit->stored != NULL && edit->stored->version != edit->base_version)
        return evd_stale_number(call, "synthesis", edit->base_version, edit->stored->version);
    if (edit->definition != NULL && edit->definition->script != NULL && evd_call_level(call) < EVD_LEVEL_SAFE_DEFAULTS)
        return evd_call_require_level(call, EVD_LEVEL_SAFE_DEFAULTS);
    if (edit->errors.total > 0) return evd_errors_outcome(&edit->errors);
    const struct evd_synthesis_set next = next_set(call, edit);
    if (next.syntheses.count > EVD_LIMIT_SYNTHESES)
        return evd_size_exceeded(arena, EVD_LIMIT_SYNTHESES, "syntheses in a project");
    if (evd_bson_encode(&evd_type_synthesis_set, &next, arena).size_bytes > EVD_LIMIT_SYNTHESIS_SET_BYTES)
        return evd_size_exceeded(arena, EVD_LIMIT_SYNTHESIS_SET_BYTES, "bytes for all syntheses of a project");
    return evd_ok();
}

static void edit_derive(struct evd_call *call) {
    const struct edit *edit = call->state;
    if (edit->counts_studies) {
        evd_call_continue(call);
        return;
    }
    struct evd_synthesis_set next = next_set(call, edit);
    struct evd_synthesis_head head = {.base.id = call->ids.project};
    if (edit->head != NULL) head = *edit->head;
    head.seq = next.seq;
    EVD_INSERT_RECORD(call, synthesis_set, &next);
    EVD_PUT_RECORD(call, synthesis_head, &head);
    evd_receipt_of_record(call, &(struct evd_record){.id = id_of(call, edit), .version = edit->base_version + 1});
}

static void create_synthesis_read(struct evd_call *call) {
    const struct evd_create_synthesis_request *request = call->request;
    edit_read(call, (struct edit){.definition = request->definition});
}

static void update_synthesis_read(struct evd_call *call) {
    const struct evd_update_synthesis_request *request = call->request;
    edit_read(call, (struct edit){.base_version = request->base_version,
                                  .definition = request->definition,
                                  .is_text_reread = request->is_text_reread});
}

static void delete_synthesis_read(struct evd_call *call) {
    const struct evd_delete_synthesis_request *request = call->request;
    edit_read(call, (struct edit){.base_version = request->base_version});
}

#define EDIT(id, command_name, subpath, ...)                                                                           \
    const struct evd_command evd_command_##id = {EVD_ANALYST_COMMAND(id, command_name, "/syntheses" subpath),          \
                                                 .outcomes = EVD_OUTCOMES(__VA_ARGS__), .refuse = edit_refuse,         \
                                                 .derive = edit_derive}

EDIT(create_synthesis, "CreateSynthesis", "", EVD_SIZE_LIMIT_EXCEEDED, EVD_VALIDATION_FAILED, EVD_REFUSED);
EDIT(update_synthesis, "UpdateSynthesis", "/{synthesis}", EVD_STALE_BASE, EVD_SIZE_LIMIT_EXCEEDED,
     EVD_VALIDATION_FAILED, EVD_REFUSED);
EDIT(delete_synthesis, "DeleteSynthesis", "/{synthesis}/delete", EVD_STALE_BASE);

static void list_read(struct evd_call *call) {
    struct edit *edit = EVD_CALL_STATE(call, edit);
    edit->set = evd_synthesis_set_read(call, INT64_MAX);
}

static struct evd_outcome list_refuse(struct evd_call *call) {
    const struct edit *edit = call->state;
    return evd_outcome_of(edit->set == NULL ? EVD_STORE_IS_CORRUPT : EVD_OK);
}

static void list_derive(struct evd_call *call) {
    const struct edit *edit = call->state;
    const struct evd_synthesis_list list = {.items = {edit->set->syntheses.items, edit->set->syntheses.count}};
    evd_call_receipt(call, &evd_type_synthesis_list, &list);
}

const struct evd_command evd_command_list_syntheses = {
    EVD_VIEW("ListSyntheses", "/v1/projects/{project}/syntheses", EVD_CAN_EXPORT),
    .answer = &evd_type_synthesis_list,
    .read = list_read,
    .refuse = list_refuse,
    .derive = list_derive,
};
