/* Listing and editing stored analyses. Each edit writes the next version of the project's plan. */
#include "commands/support.h"
#include "evidenced/records/bson.h"
#include "evidenced/records/keys.h"
#include "evidenced/records/list.h"
#include "evidenced/runtime/level.h"
#include "evidenced/synthesis/commands/bodies.h"
#include "evidenced/synthesis/domain/analysis/review_methods.h"
#include "evidenced/synthesis/domain/analysis/views.h"
#include "evidenced/synthesis/domain/definition/defaults.h"
#include "evidenced/synthesis/domain/definition/numbering.h"
#include "evidenced/synthesis/domain/identity/arms.h"
#include "evidenced/synthesis/domain/imported/doubts.h"
#include "evidenced/synthesis/reports/stored/analysis_plan.h"
#include "evidenced/workflow/glossary.h"
#include "evidenced/workflow/history.h"
#include "synthesis/commands/omitted.h"

#include <assert.h>

#define ANALYSES_PATH "/v1/projects/{project}/analyses"

enum { MOST_BYTES_WITH_IDS = 4 * EVD_LIMIT_ANALYSIS_PLAN_BYTES };

struct edit {
    /* The request. */
    int64_t base_version;                              /* 0: it names no stored analysis */
    struct evd_analysis_definition *definition;        /* NULL with a base version: delete */
    const struct evd_arm_sorting *sorting;             /* NULL: unchanged */
    const struct evd_outcome_sorting *outcome_sorting; /* likewise */
    const struct evd_review_methods *methods;          /* likewise */
    bool changes_all;
    struct evd_text number;     /* without bytes: omitted */
    struct evd_texts clear;     /* settings of the definition, or "number" */
    struct evd_texts confirmed; /* the ids of doubts */
    /* The reads. */
    const struct evd_analysis_head *head;
    const struct evd_analysis_plan *plan;
    const struct evd_analysis_definition *replaced; /* labelled */
    const struct evd_form *form;
    bool is_bias_form_unknown;
    struct evd_numbered_name numbered; /* to store */
    bool changes_number;
};

static struct evd_sent_settings sent_settings(const struct edit *edit) {
    return (struct evd_sent_settings){.key = "definition",
                                      .type = &evd_type_analysis_definition,
                                      .clear = edit->clear,
                                      .own_member = EVD_TEXT("number"),
                                      .sets_own_member = edit->number.bytes != NULL};
}

static void complete_new(struct evd_call *call, struct edit *edit, struct evd_request_naming naming,
                         const struct evd_workflow *workflow) {
    const struct evd_analysis *whole =
        evd_analysis_find(naming.plan, evd_analysis_main_of(naming.plan, edit->definition));
    const struct evd_uuids staged = evd_forms_in_stages(workflow, naming.arena);
    const struct evd_analysis_context context = {.methods = evd_review_methods_of(edit->plan),
                                                 .main_analysis = whole == NULL ? NULL : whole->definition,
                                                 .glossary = naming.glossary,
                                                 .staged_forms = staged,
                                                 .level = evd_call_level(call)};
    const struct evd_texts given = evd_settings_stated(call, sent_settings(edit));
    *edit->definition = evd_definition_with_defaults(edit->definition, given, context, naming.arena);
    if (edit->sorting != NULL)
        edit->sorting = evd_arm_sorting_of_sides(edit->sorting, edit->plan->sorting, edit->definition, naming.arena);
}

static void take_number(struct edit *edit, const struct evd_analysis *stored) {
    const struct evd_text before = stored == NULL ? ((struct evd_text){0}) : stored->number;
    const bool keeps = edit->number.bytes == NULL && !evd_texts_contain(edit->clear, EVD_TEXT("number"));
    edit->numbered = evd_numbered_name_of(stored, keeps ? before : edit->number, edit->definition->name);
    edit->changes_number = !evd_text_equal(edit->numbered.number, before);
    edit->definition->name = edit->numbered.name;
}

/* Gives the request its ids. */
static void identify(struct evd_call *call, struct edit *edit) {
    struct evd_arena *arena = evd_call_arena(call);
    const struct evd_uuids forms = {edit->definition == NULL ? NULL : &edit->definition->form,
                                    edit->definition != NULL};
    const struct evd_workflow *workflow = evd_workflow_at(call, INT64_MAX);
    const struct evd_uuids all_forms = evd_plan_forms(edit->plan, evd_glossary_forms(workflow, forms, arena), arena);
    const struct evd_glossary *glossary = evd_glossary_read(call, all_forms, INT64_MAX, NULL);
    if (glossary == NULL) {
        edit->plan = NULL;
        return;
    }
    const struct evd_request_naming naming = {glossary, evd_plan_labelled(edit->plan, glossary, INT64_MAX, NULL, arena),
                                              call->now_ms, arena};
    if (edit->outcome_sorting != NULL) edit->outcome_sorting = evd_sorting_identify(edit->outcome_sorting, naming);
    if (edit->definition == NULL) return;
    const struct evd_analysis *stored = evd_analysis_find(naming.plan, call->ids.analysis);
    edit->replaced = stored == NULL ? NULL : stored->definition;
    edit->definition = evd_definition_identify(edit->definition, edit->replaced, naming);
    take_number(edit, stored);
    if (edit->base_version == 0) complete_new(call, edit, naming, workflow);
    if (edit->replaced != NULL && evd_call_level(call) >= EVD_LEVEL_SAFE_DEFAULTS)
        evd_definition_keep_rows(edit->definition, edit->replaced, evd_settings_stated(call, sent_settings(edit)));
}

static void edit_read(struct evd_call *call, struct edit request) {
    struct edit *edit = EVD_CALL_STATE(call, edit);
    const struct evd_form *bias_form = NULL;
    *edit = request;
    EVD_WANT(call, ANALYSIS_HEAD, call->ids.project, &edit->head);
    if (edit->definition != NULL) {
        EVD_WANT(call, FORM, edit->definition->form, &edit->form);
        EVD_WANT(call, FORM, edit->definition->bias_form, &bias_form);
    }
    evd_reader_fetch(call);
    edit->is_bias_form_unknown =
        edit->definition != NULL && !evd_uuid_is_nil(edit->definition->bias_form) && bias_form == NULL;
    edit->plan = evd_analysis_plan_at(call, edit->head, INT64_MAX);
    if (edit->plan != NULL && (edit->definition != NULL || edit->outcome_sorting != NULL)) identify(call, edit);
}

static evd_uuid analysis_id(const struct evd_call *call, const struct edit *edit) {
    return edit->base_version > 0 ? call->ids.analysis
                                  : evd_made_id("analysis", call->ids.project, call->command_id, 0);
}

static bool changes_no_analysis(const struct edit *edit) {
    return edit->base_version == 0 && edit->definition == NULL;
}

static struct evd_analysis_plan next_plan(struct evd_call *call, const struct edit *edit) {
    struct evd_arena *arena = evd_call_arena(call);
    struct evd_analysis_plan next = *edit->plan;
    const struct evd_analysis *stored = evd_analysis_find(edit->plan, analysis_id(call, edit));
    struct evd_analysis analysis = {.id = analysis_id(call, edit),
                                    .has_own_model = stored != NULL && edit->definition != NULL &&
                                                     evd_analysis_keeps_own_model(stored, edit->definition),
                                    .is_correlation_assumed =
                                        evd_analysis_keeps_assumed_correlation(stored, edit->definition),
                                    .version = edit->base_version + 1,
                                    .definition = edit->definition,
                                    .composed = edit->definition == NULL ? NULL : edit->definition->composed,
                                    .actor = call->caller,
                                    .at = call->now_ms};
    if (edit->definition != NULL) {
        analysis.number = edit->numbered.number;
        analysis.name_has_number = edit->numbered.name_has_number;
        analysis.imported_exclusions = evd_imported_exclusions_kept(edit->plan, edit->definition, arena);
    }
    next.numbered_seq = ++next.seq;
    next.base = (struct evd_record){.id = evd_analysis_plan_id(call->ids.project, next.seq)};
    if (edit->sorting != NULL) {
        next.sorting = evd_arena_copy(arena, edit->sorting, sizeof *edit->sorting);
        next.sorting->version++;
    }
    if (edit->outcome_sorting != NULL) {
        next.outcome_sorting = evd_arena_copy(arena, edit->outcome_sorting, sizeof *edit->outcome_sorting);
        next.outcome_sorting->version++;
    }
    if (next.outcome_sorting != NULL)
        next.outcomes_sorted_at = edit->outcome_sorting != NULL ? call->now_ms : evd_outcomes_sorted_ms(edit->plan);
    if (edit->methods != NULL) evd_plan_choose_methods(&next, *edit->methods, edit->changes_all, arena);
    evd_import_doubts_confirm(&next, edit->confirmed, call->caller, call->now_ms, arena);
    if (!changes_no_analysis(edit))
        EVD_LIST_PUT(arena, next.analyses, stored, edit->definition == NULL ? NULL : &analysis);
    return next;
}

static struct evd_outcome refuse_content(struct evd_call *call, const struct edit *edit,
                                         const struct evd_analysis *stored) {
    struct evd_arena *arena = evd_call_arena(call);
    const struct evd_analysis_plan next = next_plan(call, edit);
    struct evd_errors *errors = EVD_NEW(arena, struct evd_errors);
    if (next.analyses.count > EVD_LIMIT_ANALYSES)
        return evd_size_exceeded(arena, EVD_LIMIT_ANALYSES, "analyses in a project");
    /* The limit is on what people enter. */
    if (evd_bson_encode(&evd_type_analysis_plan, evd_plan_without_ids(&next, arena), arena).size_bytes >
        EVD_LIMIT_ANALYSIS_PLAN_BYTES)
        return evd_size_exceeded(arena, EVD_LIMIT_ANALYSIS_PLAN_BYTES, "bytes for all analyses of a project");
    if (evd_bson_encode(&evd_type_analysis_plan, &next, arena).size_bytes > MOST_BYTES_WITH_IDS ||
        !evd_bson_can_store(&evd_type_analysis_plan, &next, arena))
        return evd_size_exceeded(arena, EVD_LIMIT_ARM_NAMES, "names in one analysis or sorting");
    evd_errors_init(errors, arena);
    if (edit->definition != NULL) {
        if (edit->form == NULL || edit->form->published_seq == 0)
            evd_errors_note(errors, EVD_TEXT("/definition/formId"), EVD_ERROR_UNKNOWN_FORM);
        if (edit->is_bias_form_unknown)
            evd_errors_note(errors, EVD_TEXT("/definition/biasFormId"), EVD_ERROR_UNKNOWN_FORM);
        if (edit->number.bytes != NULL) evd_analysis_number_check(edit->number, edit->plan, stored, errors);
        evd_analysis_definition_check(edit->definition, next.sorting, errors);
        evd_analysis_main_check(edit->definition, edit->replaced, &next, errors);
        evd_sent_settings_check(call, sent_settings(edit), edit->replaced, errors);
    }
    if (edit->sorting != NULL && errors->total == 0) evd_arm_sorting_check(&next, errors);
    if (edit->outcome_sorting != NULL) evd_outcome_sorting_check(edit->outcome_sorting, errors);
    if (edit->methods != NULL) evd_review_methods_check(edit->methods, errors);
    return evd_errors_outcome(errors);
}

static struct evd_outcome edit_refuse(struct evd_call *call) {
    const struct edit *edit = call->state;
    if (edit->plan == NULL) return evd_outcome_of(EVD_STORE_IS_CORRUPT);
    const struct evd_analysis *stored = evd_analysis_find(edit->plan, analysis_id(call, edit));
    if (edit->base_version > 0 && stored == NULL)
        return (struct evd_outcome){.code = EVD_NOT_FOUND, .detail = EVD_TEXT("This project has no such analysis.")};
    for (size_t i = 0; i < edit->confirmed.count; i++)
        if (evd_import_doubt_find(edit->plan, edit->confirmed.items[i]) == NULL)
            return (struct evd_outcome){.code = EVD_NOT_FOUND, .detail = EVD_TEXT("This project has no such doubt.")};
    if (stored != NULL && stored->version != edit->base_version)
        return evd_stale_number(call, "analysis", edit->base_version, stored->version);
    if (edit->sorting != NULL && edit->sorting->version != edit->plan->sorting->version)
        return evd_stale_number(call, "sorting", edit->sorting->version, edit->plan->sorting->version);
    const int64_t names_version = evd_outcome_sorting_of(edit->plan)->version;
    if (edit->outcome_sorting != NULL && edit->outcome_sorting->version != names_version)
        return evd_stale_number(call, "sorting", edit->outcome_sorting->version, names_version);
    const int64_t methods_version = evd_review_methods_of(edit->plan)->version;
    if (edit->methods != NULL && edit->methods->version != methods_version)
        return evd_stale_number(call, "methods", edit->methods->version, methods_version);
    if (edit->definition != NULL && evd_analysis_level(edit->definition) > evd_call_level(call))
        return evd_call_require_level(call, evd_analysis_level(edit->definition));
    /* The last release would print another number, and drop this one with its next update. */
    if (edit->changes_number && evd_call_level(call) < EVD_LEVEL_SAFE_DEFAULTS)
        return evd_call_require_level(call, EVD_LEVEL_SAFE_DEFAULTS);
    return refuse_content(call, edit, stored);
}

static void edit_derive(struct evd_call *call) {
    const struct edit *edit = call->state;
    assert(edit->plan != NULL);
    struct evd_analysis_plan next = next_plan(call, edit);
    if (edit->sorting != NULL) evd_plan_date_arms(&next, edit->plan, call->now_ms, evd_call_arena(call));
    struct evd_analysis_head head = {.base.id = call->ids.project};
    if (edit->head != NULL) head = *edit->head;
    head.seq = next.seq;
    EVD_INSERT_RECORD(call, analysis_plan, &next);
    EVD_PUT_RECORD(call, analysis_head, &head);
    /* A confirmation changes only the plan itself. */
    const int64_t version = edit->outcome_sorting != NULL ? next.outcome_sorting->version
                            : edit->sorting != NULL       ? next.sorting->version
                            : edit->methods != NULL       ? next.methods->version
                                                          : next.seq;
    const struct evd_record_receipt receipt = {.command_id = call->command_id,
                                               .stamp = call->stamp,
                                               .id = changes_no_analysis(edit) ? call->ids.project
                                                                               : analysis_id(call, edit),
                                               .version = changes_no_analysis(edit) ? version : edit->base_version + 1};
    evd_call_receipt(call, &evd_type_record_receipt, &receipt);
}

static void create_analysis_read(struct evd_call *call) {
    const struct evd_create_analysis_request *request = call->request;
    edit_read(call, (struct edit){.definition = request->definition,
                                  .number = request->number,
                                  .clear = request->clear,
                                  .sorting = request->sorting});
}

static void update_analysis_read(struct evd_call *call) {
    const struct evd_update_analysis_request *request = call->request;
    edit_read(call, (struct edit){.base_version = request->base_version,
                                  .definition = request->definition,
                                  .number = request->number,
                                  .clear = request->clear,
                                  .sorting = request->sorting});
}

static void delete_analysis_read(struct evd_call *call) {
    const struct evd_delete_analysis_request *request = call->request;
    edit_read(call, (struct edit){.base_version = request->base_version});
}

static void sort_arms_read(struct evd_call *call) {
    const struct evd_sort_arms_request *request = call->request;
    edit_read(call, (struct edit){.sorting = request->sorting});
}

static void sort_outcomes_read(struct evd_call *call) {
    const struct evd_sort_outcomes_request *request = call->request;
    edit_read(call, (struct edit){.outcome_sorting = request->sorting});
}

static void choose_methods_read(struct evd_call *call) {
    const struct evd_choose_methods_request *request = call->request;
    edit_read(call, (struct edit){.methods = request->methods, .changes_all = request->changes_all});
}

static void confirm_import_doubts_read(struct evd_call *call) {
    const struct evd_confirm_import_doubts_request *request = call->request;
    edit_read(call, (struct edit){.confirmed = request->ids});
}

#define EDIT(id, command_name, command_path, ...)                                                                      \
    const struct evd_command evd_command_##id = {.name = (command_name),                                               \
                                                 .method = EVD_COMMAND_POST,                                           \
                                                 .path = (command_path),                                               \
                                                 .needs = EVD_CAN_EXPORT,                                              \
                                                 .commit = EVD_COMMIT_TXN,                                             \
                                                 .scope = EVD_WRITES_DEFINITIONS,                                      \
                                                 .body_limit_bytes = EVD_LIMIT_COMMAND_BODY_BYTES,                     \
                                                 .request = &evd_type_##id##_request,                                  \
                                                 .answer = &evd_type_record_receipt,                                   \
                                                 .outcomes = EVD_OUTCOMES(__VA_ARGS__),                                \
                                                 .read = id##_read,                                                    \
                                                 .refuse = edit_refuse,                                                \
                                                 .derive = edit_derive}
#define REFUSALS EVD_STALE_BASE, EVD_SIZE_LIMIT_EXCEEDED, EVD_VALIDATION_FAILED

EDIT(create_analysis, "CreateAnalysis", ANALYSES_PATH, REFUSALS, EVD_REFUSED);
EDIT(update_analysis, "UpdateAnalysis", ANALYSES_PATH "/{analysis}", REFUSALS, EVD_REFUSED);
EDIT(delete_analysis, "DeleteAnalysis", ANALYSES_PATH "/{analysis}/delete", EVD_STALE_BASE);
EDIT(sort_arms, "SortArms", "/v1/projects/{project}/interventions", REFUSALS, EVD_REFUSED);
EDIT(sort_outcomes, "SortOutcomes", "/v1/projects/{project}/outcome-sorting", REFUSALS);
EDIT(choose_methods, "ChooseMethods", "/v1/projects/{project}/protocol/methods", REFUSALS, EVD_REFUSED);
EDIT(confirm_import_doubts, "ConfirmImportDoubts", "/v1/projects/{project}/import-doubts/confirm",
     EVD_SIZE_LIMIT_EXCEEDED);

static void list_read(struct evd_call *call) {
    struct edit *edit = EVD_CALL_STATE(call, edit);
    edit->plan = evd_labelled_plan_read(call, INT64_MAX).plan;
}

static struct evd_outcome list_refuse(struct evd_call *call) {
    const struct edit *edit = call->state;
    return edit->plan == NULL ? evd_outcome_of(EVD_STORE_IS_CORRUPT) : evd_ok();
}

static void list_derive(struct evd_call *call) {
    const struct edit *edit = call->state;
    struct evd_outcome_sorting outcome_sorting = *evd_outcome_sorting_of(edit->plan);
    struct evd_review_methods methods = *evd_review_methods_of(edit->plan);
    struct evd_analysis_list list = {.items = {edit->plan->analyses.items, edit->plan->analyses.count},
                                     .sorting = edit->plan->sorting,
                                     .outcome_sorting = &outcome_sorting,
                                     .methods = &methods};
    for (const struct evd_analysis *each = list.items.items; each < list.items.items + list.items.count; each++)
        list.own_model_count += !evd_analysis_follows(each, &methods);
    evd_call_receipt(call, &evd_type_analysis_list, &list);
}

const struct evd_command evd_command_list_analyses = {
    EVD_VIEW("ListAnalyses", ANALYSES_PATH, EVD_CAN_EXPORT),
    .answer = &evd_type_analysis_list,
    .read = list_read,
    .refuse = list_refuse,
    .derive = list_derive,
};
