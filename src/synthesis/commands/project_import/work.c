/*
 * What the file says was decided and extracted. A decision is an adjudication of no votes. The answers are a completed
 * session of the importer, who can therefore correct them and add quotes. Both are marked as adopted.
 */
#include "commands/gold/gold.h"
#include "commands/project/setup.h"
#include "evidenced/domain/forms/sharing.h"
#include "evidenced/domain/screening/screening.h"
#include "evidenced/runtime/level.h"
#include "evidenced/workflow/answer_heads.h"
#include "evidenced/workflow/revisions.h"
#include "evidenced/workflow/session_version.h"
#include "synthesis/commands/project_import/passes.h"

#include <assert.h>

static const struct evd_stage_rules *stage_at(const struct evd_call *call, const struct evd_import_slice *slice,
                                              size_t at) {
    const struct evd_stage_rules *rules = evd_workflow_stage(slice->workflow, evd_setup_stage_id(call, at));
    assert(rules != NULL); /* the first part wrote it */
    return rules;
}

static void work_read(struct evd_call *call, struct evd_import_slice *slice) {
    const struct evd_imported_project *project = slice->source->project;
    const struct evd_study **studies =
        EVD_NEW_ARRAY(evd_call_arena(call), const struct evd_study *, slice->count *(EVD_LIMIT_LINKED_REPORTS + 1));
    const struct evd_form_version *version;
    size_t count = 0;
    EVD_WANT(call, FORM_VERSION, evd_form_version_id(call->ids.project, project->form, 1), &version);
    for (size_t at = slice->first; at < slice->first + slice->count; at++)
        for (size_t i = 0; i < evd_imported_report_count(&project->review->studies[at]); i++)
            EVD_WANT(call, STUDY, evd_imported_report_id(project, at, i), &studies[count++]);
    evd_reader_fetch(call);
    for (size_t i = 0; i < count; i++)
        if (studies[i] == NULL) evd_writes_refuse(call, evd_outcome_of(EVD_STORE_IS_CORRUPT));
    slice->reads = evd_study_updates_read(call, slice->workflow, studies, count);
}

static void decide(struct evd_call *call, const struct evd_import_slice *slice, struct evd_study *study, size_t stage,
                   enum evd_verdict verdict) {
    const struct evd_stage_rules *rules = stage_at(call, slice, stage);
    struct evd_decision decision = {.base.id = evd_made_id("importedDecision", study->base.id, slice->step, stage),
                                    .study = study->base.id,
                                    .profile = rules->profile->base.id,
                                    .profile_seq = rules->profile->published_seq,
                                    .route_stage = rules->stage->base.id,
                                    .author = call->caller,
                                    .verdict = evd_name_of(verdict),
                                    .command_id = slice->step,
                                    .decided_at = call->now_ms,
                                    .adopted_by = call->command_id,
                                    .origin = evd_name_of(EVD_ADJUDICATION_OVERRULE),
                                    .overrule_reason = EVD_TEXT("Imported with the project.")};
    if (verdict == EVD_VERDICT_EXCLUDE) decision.notes = study->origin->reason;
    EVD_INSERT_RECORD(call, decision, &decision);
    evd_screening_apply(study, rules->profile, &decision, evd_call_arena(call));
}

/* Returns its revision, and in *ret_pack where that is. */
static evd_uuid write_answer(struct evd_call *call, const struct evd_import_slice *slice, evd_uuid study,
                             const struct evd_answer *answer, struct evd_revision_writer *writer,
                             struct evd_author_heads *author, struct evd_pin_pack *ret_pack) {
    const evd_uuid context = evd_answer_context(answer->question, answer->path, answer->path_count);
    const struct evd_sha256 digest = evd_answer_digest(answer->value, answer->notes);
    const evd_uuid id =
        evd_author_head_id(call->ids.project, study, call->caller, evd_head_context(evd_uuid_nil(), context));
    struct evd_answer_head head = evd_answer_head_next(id, NULL, slice->step, &digest);
    struct evd_annotation_revision revision = {
        .base.id = head.current_revision,
        .head = id,
        .seq = head.revision_seq,
        .question = answer->question,
        .path.count = answer->path_count,
        .value = *answer->value,
        .notes = answer->notes,
        .author = call->caller,
        .digest = {evd_arena_copy(evd_call_arena(call), digest.bytes, sizeof digest.bytes), sizeof digest.bytes}};
    if (answer->notes.size_bytes > 0 && evd_call_level(call) >= EVD_LEVEL_SAFE_DEFAULTS) /* so it is no old note */
        revision.marks = EVD_NEW(evd_call_arena(call), struct evd_answer_marks);
    if (answer->path_count > 0)
        revision.path.items =
            evd_arena_copy(evd_call_arena(call), answer->path, answer->path_count * sizeof *answer->path);
    head.pack = evd_revision_write(call, writer, &revision);
    evd_answer_head_put(call, author, &head);
    *ret_pack = (struct evd_pin_pack){.context = context, .pack = head.pack};
    return head.current_revision;
}

static void write_version(struct evd_call *call, const struct evd_import_slice *slice, struct evd_form_session *session,
                          struct evd_imported_answers answers) {
    struct evd_arena *arena = evd_call_arena(call);
    struct evd_revision_writer writer = {.version = evd_session_version_id(session->base.id, 1, slice->step)};
    struct evd_answer_heads heads = {0};
    struct evd_author_heads *author = evd_author_heads_begin(call, &heads, session->study, session->author);
    struct evd_pin *pins = EVD_NEW_ARRAY(arena, struct evd_pin, answers.count);
    struct evd_pin_pack *packs = EVD_NEW_ARRAY(arena, struct evd_pin_pack, answers.count);
    for (size_t i = 0; i < answers.count; i++) {
        pins[i].revision = write_answer(call, slice, session->study, &answers.items[i], &writer, author, &packs[i]);
        pins[i].context = packs[i].context;
    }
    evd_revision_writer_flush(call, &writer);
    evd_answer_heads_write(call, &heads);
    (void)evd_pins_sort_changes(pins, answers.count);
    const struct evd_form_session_version version = {.kind = evd_name_of(EVD_VERSION_COMPLETE),
                                                     .command_id = slice->step,
                                                     .form_version_seq = 1,
                                                     .changed_count = (int64_t)answers.count,
                                                     .adopted_by = call->command_id,
                                                     .pack_count = writer.pack_count};
    const struct evd_version_content content = {
        .pins = {pins, answers.count}, .packs = packs, .pack_count = answers.count};
    (void)evd_session_append_version(call, session, version, content);
}

static void write_session(struct evd_call *call, const struct evd_import_slice *slice, struct evd_study *study,
                          size_t at) {
    struct evd_arena *arena = evd_call_arena(call);
    const struct evd_stage_rules *rules = stage_at(call, slice, EVD_IMPORTED_EXTRACTION);
    const evd_uuid id = evd_study_session_id(study, rules->form->base.id, call->caller);
    struct evd_form_session session = {.base.id = id,
                                       .study = study->base.id,
                                       .form = rules->form->base.id,
                                       .author = call->caller,
                                       .route_stage = rules->stage->base.id,
                                       .is_imported = true};
    const struct evd_form_session *members[] = {&session};
    write_version(call, slice, &session, evd_imported_project_answers(slice->source->project, at, arena));
    study->summary =
        evd_summary_with(study->summary, rules->form, evd_summary_of_form(rules->form, members, 1, arena), arena);
}

/* A study that awaits classification or is ongoing stays undecided at full text. */
static void work_write(struct evd_call *call, const struct evd_import_slice *slice) {
    const struct evd_imported_project *project = slice->source->project;
    const struct evd_study_update *update = slice->reads;
    evd_writes_record_step(call, call->command->name, slice->step, call->caller);
    for (size_t at = slice->first; at < slice->first + slice->count; at++) {
        const struct evd_imported_study *study = &project->review->studies[at];
        for (size_t i = 0; i < evd_imported_report_count(study); i++, update++) {
            decide(call, slice, update->study, EVD_IMPORTED_SCREENING, EVD_VERDICT_INCLUDE);
            if (study->status == EVD_IMPORTED_INCLUDED || study->status == EVD_IMPORTED_EXCLUDED)
                decide(call, slice, update->study, EVD_IMPORTED_FULL_TEXT,
                       study->status == EVD_IMPORTED_INCLUDED ? EVD_VERDICT_INCLUDE : EVD_VERDICT_EXCLUDE);
            if (update->study->origin->has_answers) write_session(call, slice, update->study, at);
            evd_study_update_write(call, update);
        }
    }
}

const struct evd_import_pass evd_import_pass_work = {.read = work_read, .write = work_write};

/* Final answers, as a bulk approval would publish them. */

struct approval {
    const struct evd_study *study;
    struct evd_task_reads task;
    struct evd_gold_publication *publication; /* NULL: the study has no answers */
};

static void gold_read(struct evd_call *call, struct evd_import_slice *slice) {
    const struct evd_imported_project *project = slice->source->project;
    struct approval *approvals = slice->reads = EVD_NEW_ARRAY(evd_call_arena(call), struct approval, slice->count);
    for (size_t i = 0; i < slice->count; i++)
        EVD_WANT(call, STUDY, evd_imported_report_id(project, slice->first + i, 0), &approvals[i].study);
    struct evd_comparison comparison = evd_comparison_read(call, stage_at(call, slice, EVD_IMPORTED_EXTRACTION)->form);
    evd_reader_fetch(call);
    for (size_t i = 0; i < slice->count; i++) {
        struct approval *each = &approvals[i];
        if (project->answer_counts[slice->first + i] == 0) continue;
        each->task = evd_task_read_of(call, slice->workflow, each->study, project->form);
        if (each->task.outcome.code != EVD_OK) evd_writes_refuse(call, evd_outcome_of(EVD_STORE_IS_CORRUPT));
        const struct evd_uuids inputs = evd_task_inputs_read(call, each->task.study, project->form);
        if (inputs.count == 1 && evd_candidates_read(call, inputs, &comparison).code == EVD_OK)
            each->publication = evd_gold_read_unanimous(call, &each->task, &comparison, inputs, call->caller);
        if (each->publication == NULL) evd_writes_refuse(call, evd_outcome_of(EVD_STORE_IS_CORRUPT));
    }
}

static void gold_write(struct evd_call *call, const struct evd_import_slice *slice) {
    const struct approval *approvals = slice->reads;
    for (const struct approval *each = approvals; each < approvals + slice->count; each++) {
        if (each->publication == NULL) continue;
        evd_gold_write(call, &each->task, each->publication);
        evd_study_update_write(call, each->task.update);
    }
}

const struct evd_import_pass evd_import_pass_gold = {.read = gold_read, .write = gold_write};
