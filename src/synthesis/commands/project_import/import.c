/*
 * Importing a project, in one call of many commits: the stages, each pass over the studies, and then the project.
 *
 * It hides the project as the load of a dump does. Until it is complete the project has no head and no member, and has
 * a deletion record, so no request or job touches it. The load's record says how far the import is: a retry with the
 * same key goes on from there, and commands/deletion erases an import that was abandoned.
 *
 * A RevMan file has one more commit, which saves the published version. That needs the complete project. The version is
 * cut at the import, so a retry, or SaveVersion with `asImported`, gives the same one after work has begun. If it does
 * not fit, the import succeeds without it, because the project exists by then.
 */
#include "commands/project/create.h"
#include "commands/project/setup.h"
#include "evidenced/base/array.h"
#include "evidenced/records/bson.h"
#include "evidenced/records/keys.h"
#include "evidenced/runtime/copy.h"
#include "evidenced/runtime/optional_part.h"
#include "evidenced/runtime/pacing.h"
#include "evidenced/synthesis/commands/bodies.h"
#include "evidenced/synthesis/commands/reading.h"
#include "evidenced/synthesis/domain/analysis/plan.h"
#include "evidenced/synthesis/domain/identity/plan.h"
#include "evidenced/synthesis/reports/versions/version.h"
#include "evidenced/workflow/protocol_write.h"
#include "synthesis/commands/project_import/passes.h"

#include <assert.h>

enum { SLICE_ANSWERS = 1000, REPORT_ANSWERS = 10 }; /* a commit's size, and what a report counts for in it */
static_assert((EVD_LIMIT_PINS + SLICE_ANSWERS) * 2 + SLICE_ANSWERS * 4 <= EVD_LIMIT_WRITES, "a slice fits one commit");

static const struct evd_import_pass *const passes[] = {&evd_import_pass_studies, &evd_import_pass_work,
                                                       &evd_import_pass_gold};

struct importing {
    const struct evd_project_deletion *deletion;
    const struct evd_project_load *load; /* NULL: nothing is written yet. Its `blocks` is 1 + the studies passed */
    bool has_read_file;                  /* in this attempt, which must therefore write nothing */
    const struct evd_import_pass *pass;  /* NULL in the first and in the last commit */
    struct evd_import_slice slice;
    const struct evd_project *project; /* only the version remains to be saved */
    const struct evd_version_draft *version;
    struct evd_outcome saving;
};

static struct evd_text digest_of(const struct evd_call *call) {
    return (struct evd_text){(const char *)call->digest.bytes, sizeof call->digest.bytes};
}

static struct evd_outcome refuse_caller(const struct evd_call *call, const struct importing *state) {
    bool is_under_way = state->load != NULL && !state->load->is_finished;
    const struct evd_outcome outcome = evd_project_refuse_creation(call, state->deletion != NULL && !is_under_way);
    if (outcome.code == EVD_OK && state->load == NULL && state->project != NULL)
        return evd_refused(EVD_REASON_ENROLMENT,
                           EVD_TEXT("The project that this key created is in your list already."));
    if (outcome.code != EVD_OK || state->load == NULL) return outcome;
    return evd_outcome_of(evd_text_equal(state->load->digest, digest_of(call)) ? EVD_OK : EVD_COMMAND_DIGEST_MISMATCH);
}

static size_t slice_count(const struct evd_call *call, const struct evd_imported_project *project, size_t first) {
    size_t end = first;
    for (size_t size = 0, most = evd_call_batch_size(call, SLICE_ANSWERS);
         size < most && end < project->review->study_count; end++)
        size +=
            project->answer_counts[end] + REPORT_ANSWERS * evd_imported_report_count(&project->review->studies[end]);
    return end - first;
}

static void slice_read(struct evd_call *call, struct importing *state) {
    const struct evd_review_source *source = call->parts.state;
    const size_t study_count = source->project->review->study_count, passed = (size_t)state->load->blocks - 1;
    assert(study_count > 0); /* a file without studies has an obstacle */
    if (passed / study_count >= EVD_COUNT_OF(passes)) return;
    state->pass = passes[passed / study_count];
    state->slice =
        (struct evd_import_slice){.source = source,
                                  .workflow = evd_workflow_read(call),
                                  .first = passed % study_count,
                                  .count = slice_count(call, source->project, passed % study_count),
                                  .step = evd_made_id("importStep", call->ids.project, call->command_id, passed)};
    state->pass->read(call, &state->slice);
}

static void empty_part_arenas(struct evd_call *call) {
    for (size_t i = 0; i < EVD_PART_ARENAS; i++)
        evd_arena_reset(&call->parts.arenas[i]);
}

static void keep_report(struct evd_call *call, struct evd_review_source *source) {
    const struct evd_project_import_report *report = evd_review_source_report(source, false, evd_call_arena(call));
    assert(report->recipes.size_bytes == 0); /* the copy would lose them, but only a RevMan file has a version */
    source->report = evd_bson_copy(&evd_type_project_import_report, report, call->arena);
    source->project = NULL;
    source->templates = NULL;
    empty_part_arenas(call);
}

static void version_read(struct evd_call *call, struct importing *state) {
    enum { YEAR_BYTES = 4 };
    struct evd_review_source *source = call->parts.state;
    const struct evd_text year = evd_text_cut(state->project->origin->published_on, YEAR_BYTES);
    if (!source->version_lacks_memory) evd_call_mark_optional(call, &source->version_lacks_memory);
    if (source->report == NULL) keep_report(call, source);
    if (source->version_lacks_memory) {
        empty_part_arenas(call);
        return;
    }
    EVD_WANT(call, MEMBERSHIP, evd_membership_id(call->ids.project, call->caller), &call->membership);
    evd_reader_fetch(call);
    state->saving = evd_outcome_of(EVD_NOT_FOUND);
    if (evd_authority_has(call->membership, EVD_CAN_ADMINISTER))
        state->saving =
            evd_version_draft_read(call, evd_names_join(EVD_TEXT("Published review"), ", ", year, evd_call_arena(call)),
                                   state->project->origin->imported_at, &state->version);
    call->state = state;
}

static void import_read(struct evd_call *call) {
    struct importing *state = EVD_CALL_STATE(call, importing);
    EVD_WANT(call, PROJECT, call->ids.project, &state->project);
    EVD_WANT(call, PROJECT_DELETION, call->ids.project, &state->deletion);
    EVD_WANT(call, PROJECT_LOAD, call->ids.project, &state->load);
    evd_reader_fetch(call);
    if (refuse_caller(call, state).code != EVD_OK) return;
    state->has_read_file = call->parts.committed == 0;
    if (state->has_read_file)
        evd_review_source_read(call);
    else if (state->project != NULL)
        version_read(call, state);
    else if (state->load != NULL)
        slice_read(call, state);
}

static struct evd_outcome import_refuse(struct evd_call *call) {
    const struct importing *state = call->state;
    const struct evd_outcome outcome = refuse_caller(call, state);
    if (outcome.code != EVD_OK) return outcome;
    if (state->has_read_file) return evd_review_source_refuse_unready(call->parts.state, evd_call_arena(call));
    return state->saving.code == EVD_SIZE_LIMIT_EXCEEDED ? evd_ok() : state->saving;
}

/* Two reviewers screen and extract what an update adds. The file's own studies need no second extraction. */
static void write_stages(struct evd_call *call, const struct evd_review_source *source) {
    const struct evd_form_templates *templates = source->templates;
    const struct evd_form_version *version = &source->project->version;
    struct evd_agreement lenient = {.mode = evd_name_of(EVD_AGREEMENT_DUAL), .consensus = true}, strict = lenient;
    struct evd_profile_definition screening = {
        .agreement = &lenient, .reasons = {templates->exclusion_reasons.items, templates->exclusion_reasons.count}};
    struct evd_profile_definition full_text = screening;
    strict.unsure_is_conflict = full_text.reason_required = true;
    full_text.agreement = &strict;
    struct evd_form_setup form = {.capacity = &(struct evd_capacity){.target = 2, .imported_suffices = true},
                                  .questions = {version->questions.items, version->questions.count},
                                  .consensus = true,
                                  .imported = version};
    struct evd_stage_setup stages[EVD_IMPORTED_STAGES] = {
        [EVD_IMPORTED_SCREENING] = {.name = EVD_TEXT("Title and abstract"), .profile = &screening},
        [EVD_IMPORTED_FULL_TEXT] = {.name = EVD_TEXT("Full text"), .profile = &full_text},
        [EVD_IMPORTED_EXTRACTION] = {.name = EVD_TEXT("Data extraction"), .form = &form}};
    evd_setup_write(call, &(struct evd_setup_request){.stages = {stages, EVD_IMPORTED_STAGES}},
                    (struct evd_published_forms){0});
}

static void begin(struct evd_call *call) {
    struct evd_project_deletion deletion = {.base.id = call->ids.project,
                                            .requested_by = call->caller,
                                            .requested_at = call->now_ms,
                                            .finished_at = call->now_ms};
    EVD_INSERT_RECORD(call, project_deletion, &deletion);
    write_stages(call, call->parts.state);
}

static struct evd_analysis_plan with_ids(const struct evd_analysis_plan *plan,
                                         const struct evd_imported_project *project, struct evd_arena *arena) {
    struct evd_glossary *glossary = evd_glossary_new(arena);
    struct evd_form_version version = project->version;
    version.form = project->form;
    evd_glossary_add(glossary, &version, arena);
    evd_glossary_finish(glossary, arena);
    return *evd_plan_labelled(plan, glossary, 0, NULL, arena);
}

static void write_analyses(struct evd_call *call, const struct evd_imported_project *project) {
    struct evd_analysis_plan plan = project->plan;
    struct evd_analysis_head head = {.base.id = call->ids.project, .seq = plan.seq};
    plan.base.id = evd_analysis_plan_id(call->ids.project, plan.seq);
    plan.analyses.items =
        evd_arena_copy(evd_call_arena(call), plan.analyses.items, plan.analyses.count * sizeof *plan.analyses.items);
    for (size_t i = 0; i < plan.analyses.count; i++) {
        plan.analyses.items[i].actor = call->caller;
        plan.analyses.items[i].at = call->now_ms;
    }
    if (plan.doubts.count > 0)
        plan.doubts.items =
            evd_arena_copy(evd_call_arena(call), plan.doubts.items, plan.doubts.count * sizeof *plan.doubts.items);
    for (size_t i = 0; i < plan.doubts.count; i++)
        plan.doubts.items[i].raised_at = call->now_ms;
    plan = with_ids(&plan, project, evd_call_arena(call));
    EVD_INSERT_RECORD(call, analysis_plan, &plan);
    EVD_INSERT_RECORD(call, analysis_head, &head);
}

static void write_report(struct evd_call *call, const struct evd_review_source *source) {
    struct evd_origin_report report = {.base.id = call->ids.project,
                                       .details = evd_review_source_details(source, evd_call_arena(call)),
                                       .recipes = evd_kept_recipes_of(source->project->review, evd_call_arena(call))};
    EVD_INSERT_RECORD(call, origin_report, &report);
}

static void respond(struct evd_call *call, struct evd_project_import_report *report, evd_uuid version) {
    const struct evd_project_import_receipt receipt = {.command_id = call->command_id,
                                                       .stamp = call->stamp,
                                                       .id = call->ids.project,
                                                       .report = report,
                                                       .version = version};
    evd_call_receipt(call, &evd_type_project_import_receipt, &receipt);
}

static void finish(struct evd_call *call, const struct importing *state) {
    static struct evd_text roles[] = {EVD_TEXT_INIT("admin"), EVD_TEXT_INIT("reviewer")};
    const struct evd_review_source *source = call->parts.state;
    struct evd_project_origin origin = evd_review_source_origin(source);
    origin.imported_at = evd_stamp_ms(call->stamp); /* the published version is cut there */
    write_analyses(call, source->project);
    evd_protocol_scope_write(call, evd_name_of(source->project->review->question_type),
                             evd_name_of(source->project->review->subjects));
    write_report(call, source);
    evd_project_insert(call, &(struct evd_project){.name = source->name, .origin = &origin},
                       (struct evd_texts){roles, EVD_COUNT_OF(roles)});
    EVD_DELETE_RECORD(call, project_deletion, state->deletion);
    if (!source->project->has_version) {
        EVD_DELETE_RECORD(call, project_load, state->load);
        respond(call, evd_review_source_report(source, false, evd_call_arena(call)), evd_uuid_nil());
        return;
    }
    struct evd_project_load *load = EVD_CHANGE(call, project_load, state->load);
    load->is_finished = true;
    EVD_REPLACE_RECORD(call, project_load, load);
    evd_call_continue(call);
}

/* The omission goes first, because a long list is cut off. */
static void respond_without_version(struct evd_call *call, const struct evd_review_source *source) {
    static const struct evd_text no_memory = EVD_TEXT_INIT(
        "It was not saved, because it needs more memory than the server allows. Ask the operator to raise memory-mib, "
        "and then save it on the Versions page, or with `evidencectl version save --as-imported`.");
    static const struct evd_text too_large =
        EVD_TEXT_INIT("It was not saved, because the review is too large for one.");
    struct evd_project_import_report report = *source->report;
    if (report.omissions.count < EVD_IMPORTED_LISTED_OMISSIONS) report.omissions.count++;
    report.omissions.items = EVD_NEW_ARRAY(evd_call_arena(call), struct evd_file_omission, report.omissions.count);
    report.omissions.items[0] = (struct evd_file_omission){
        .where = EVD_TEXT("The published version"), .reason = source->version_lacks_memory ? no_memory : too_large};
    for (size_t i = 1; i < report.omissions.count; i++)
        report.omissions.items[i] = source->report->omissions.items[i - 1];
    report.omission_count++;
    respond(call, &report, evd_uuid_nil());
}

static void import_derive(struct evd_call *call) {
    const struct importing *state = call->state;
    if (state->has_read_file) {
        evd_call_continue(call);
        return;
    }
    if (state->project != NULL) {
        const struct evd_review_source *source = call->parts.state;
        if (state->version == NULL)
            respond_without_version(call, source);
        else
            respond(call, source->report, evd_version_write(call, state->version)->base.id);
        return;
    }
    if (state->load != NULL && state->pass == NULL) {
        finish(call, state);
        return;
    }
    struct evd_project_load load = {
        .base.id = call->ids.project, .dumped_at = call->now_ms, .blocks = 1, .digest = digest_of(call)};
    evd_call_continue(call);
    if (state->load == NULL) {
        begin(call);
    } else {
        load = *state->load;
        load.blocks += (int64_t)state->slice.count;
        state->pass->write(call, &state->slice);
    }
    load.expires_at = call->now_ms + EVD_LOAD_ABANDONED_MS;
    EVD_PUT_RECORD(call, project_load, &load);
}

const struct evd_command evd_command_import_project = {
    EVD_REVIEW_FILE_COMMAND("ImportProject", "/v1/project-imports"),
    .commit = EVD_COMMIT_TXN,
    .scope = EVD_WRITES_DEFINITIONS,
    .makes_project = true,
    .answer = &evd_type_project_import_receipt,
    .read = import_read,
    .refuse = import_refuse,
    .derive = import_derive,
};
