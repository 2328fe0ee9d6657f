/* Listing and editing summary-of-findings tables. */
#include "evidenced/records/keys.h"
#include "evidenced/synthesis/commands/bodies.h"
#include "evidenced/synthesis/domain/identity/findings.h"
#include "evidenced/synthesis/reports/analyses/grade_result.h"
#include "evidenced/synthesis/reports/stored/analysis_plan.h"
#include "evidenced/synthesis/reports/stored/synthesis_set.h"
#include "synthesis/commands/grade/stored.h"

struct edit {
    int64_t base_version;                    /* 0: a new table */
    struct evd_grade_definition *definition; /* NULL: delete */
    struct evd_grade_stored stored;
    const struct evd_analysis_plan *plan;
    const struct evd_synthesis_set *syntheses; /* NULL: they are damaged */
    bool counts_studies;                       /* a long read, so this part writes nothing and the next one commits */
    const int64_t *included_count;
};

static const struct evd_grade_definition *stored_definition(const struct edit *edit) {
    return edit->stored.table == NULL ? NULL : edit->stored.table->definition;
}

static void identify(struct evd_call *call, struct edit *edit) {
    struct evd_arena *arena = evd_call_arena(call);
    const struct evd_glossary *glossary = evd_plan_glossary_read(call, edit->plan, (struct evd_uuids){0});
    edit->plan = glossary == NULL ? NULL : evd_plan_labelled(edit->plan, glossary, INT64_MAX, NULL, arena);
    if (edit->plan == NULL) return;
    edit->definition = evd_grade_definition_identify(
        edit->definition, (struct evd_request_naming){glossary, edit->plan, call->now_ms, arena});
}

static void edit_read(struct evd_call *call, struct edit request) {
    static const struct evd_synthesis_set unread;
    struct edit *edit = EVD_CALL_STATE(call, edit);
    const struct evd_analysis_head *analyses = NULL;
    *edit = request;
    if (edit->definition != NULL) EVD_WANT(call, ANALYSIS_HEAD, call->ids.project, &analyses);
    evd_grade_stored_read(call, &edit->stored);
    edit->plan = evd_analysis_plan_at(call, analyses, INT64_MAX);
    edit->syntheses = edit->definition != NULL && evd_grade_has_outside_result(edit->definition)
                          ? evd_synthesis_set_read(call, INT64_MAX)
                          : &unread;
    edit->counts_studies = call->parts.committed == 0 && edit->definition != NULL &&
                           evd_authority_has(call->membership, call->command->needs) &&
                           evd_grade_claims_more(edit->definition, stored_definition(edit));
    if (edit->counts_studies)
        edit->included_count = evd_grade_included_read(call);
    else if (edit->definition != NULL && edit->plan != NULL && edit->plan->analyses.count > 0)
        identify(call, edit);
}

static struct evd_grade_table next_table(struct evd_call *call, const struct edit *edit) {
    struct evd_grade_table next = {.id = evd_made_id("gradeTable", call->ids.project, call->command_id, 0)};
    if (edit->stored.table != NULL) next = *edit->stored.table;
    next.version++;
    next.definition = edit->definition;
    next.actor = call->caller;
    next.at = call->now_ms;
    evd_grade_table_prune(&next, evd_call_arena(call));
    return next;
}

static struct evd_outcome edit_refuse(struct evd_call *call) {
    const struct edit *edit = call->state;
    const struct evd_grade_table *stored = edit->stored.table;
    struct evd_outcome outcome = evd_grade_stored_refuse(&edit->stored, edit->base_version > 0);
    if (outcome.code != EVD_OK) return outcome;
    if (edit->plan == NULL || edit->syntheses == NULL) return evd_outcome_of(EVD_STORE_IS_CORRUPT);
    if (stored != NULL && stored->version != edit->base_version)
        return evd_stale_number(call, "table", edit->base_version, stored->version);
    if (edit->definition == NULL) return evd_ok();
    const struct evd_grade_table next = next_table(call, edit);
    outcome = evd_grade_size_refuse(call, &edit->stored, &next);
    if (outcome.code != EVD_OK) return outcome;
    struct evd_errors *errors = EVD_NEW(evd_call_arena(call), struct evd_errors);
    evd_errors_init(errors, evd_call_arena(call));
    evd_grade_definition_check(edit->definition, errors);
    evd_grade_references_check(edit->definition, stored_definition(edit), edit->plan, errors);
    evd_grade_outside_results_check(edit->definition, stored_definition(edit), edit->syntheses, errors);
    if (edit->included_count != NULL)
        evd_grade_claims_check(edit->definition, stored_definition(edit), *edit->included_count, errors);
    return evd_errors_outcome(errors);
}

static void edit_derive(struct evd_call *call) {
    const struct edit *edit = call->state;
    if (edit->counts_studies) {
        evd_call_continue(call);
        return;
    }
    const struct evd_grade_table next = next_table(call, edit);
    evd_grade_stored_write(call, &edit->stored, &next, next.version);
}

static void delete_derive(struct evd_call *call) {
    const struct edit *edit = call->state;
    evd_grade_stored_write(call, &edit->stored, NULL, edit->base_version + 1);
}

static void create_grade_table_read(struct evd_call *call) {
    const struct evd_create_grade_table_request *request = call->request;
    edit_read(call, (struct edit){.definition = request->definition});
}

static void update_grade_table_read(struct evd_call *call) {
    const struct evd_update_grade_table_request *request = call->request;
    edit_read(call, (struct edit){.base_version = request->base_version, .definition = request->definition});
}

static void delete_grade_table_read(struct evd_call *call) {
    const struct evd_delete_grade_table_request *request = call->request;
    edit_read(call, (struct edit){.base_version = request->base_version});
}

const struct evd_command evd_command_create_grade_table = {
    EVD_GRADE_COMMAND(create_grade_table, "CreateGradeTable", ""),
    .outcomes = EVD_OUTCOMES(EVD_SIZE_LIMIT_EXCEEDED, EVD_VALIDATION_FAILED, EVD_REFUSED),
    .refuse = edit_refuse,
    .derive = edit_derive,
};

const struct evd_command evd_command_update_grade_table = {
    EVD_GRADE_COMMAND(update_grade_table, "UpdateGradeTable", "/{table}"),
    .outcomes = EVD_OUTCOMES(EVD_STALE_BASE, EVD_SIZE_LIMIT_EXCEEDED, EVD_VALIDATION_FAILED, EVD_REFUSED),
    .refuse = edit_refuse,
    .derive = edit_derive,
};

const struct evd_command evd_command_delete_grade_table = {
    EVD_GRADE_COMMAND(delete_grade_table, "DeleteGradeTable", "/{table}/delete"),
    .outcomes = EVD_OUTCOMES(EVD_STALE_BASE),
    .refuse = edit_refuse,
    .derive = delete_derive,
};

struct listing {
    struct evd_grade_stored stored;
    struct evd_labelled_plan labelled;
};

static void list_read(struct evd_call *call) {
    struct listing *listing = EVD_CALL_STATE(call, listing);
    evd_grade_stored_read(call, &listing->stored);
    listing->labelled = evd_labelled_plan_read(call, INT64_MAX);
}

static struct evd_outcome list_refuse(struct evd_call *call) {
    const struct listing *listing = call->state;
    return listing->labelled.plan == NULL ? evd_outcome_of(EVD_STORE_IS_CORRUPT)
                                          : evd_grade_stored_refuse(&listing->stored, false);
}

static void list_derive(struct evd_call *call) {
    const struct listing *listing = call->state;
    const struct evd_grade_set *set = listing->stored.set;
    const struct evd_grade_table_list list = {
        .items = {
            evd_grade_tables_shown(set, listing->labelled.plan, listing->labelled.glossary, true, evd_call_arena(call)),
            set->tables.count}};
    evd_call_receipt(call, &evd_type_grade_table_list, &list);
}

const struct evd_command evd_command_list_grade_tables = {
    EVD_VIEW("ListGradeTables", "/v1/projects/{project}/grade-tables", EVD_CAN_EXPORT),
    .answer = &evd_type_grade_table_list,
    .read = list_read,
    .refuse = list_refuse,
    .derive = list_derive,
};
