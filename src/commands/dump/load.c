/*
 * Loading a dump, one block for each request and commit. Until the last block the project has no head and no members,
 * and has a deletion record, so no request or job touches it. commands/deletion erases an abandoned load.
 */
#include "commands/dump/people.h"
#include "commands/person/account.h"
#include "evidenced/records/bson.h"
#include "evidenced/runtime/blinding.h"
#include "evidenced/runtime/copy.h"
#include "evidenced/runtime/job.h"
#include "evidenced/runtime/level.h"

#include <assert.h>

static const struct evd_parameter keep_members = {.name = "keepMembers", .kind = EVD_PARAMETER_FLAG};
static const struct evd_parameter member_links = {
    .name = "member", .kind = EVD_PARAMETER_TEXT, .max_count = EVD_LOAD_LINKS};

struct loading {
    struct evd_account_state caller; /* not read for the operator */
    enum evd_dump_fault fault;
    struct evd_dump_block block;
    const struct evd_record **existing; /* parallel to the block's records */
    const struct evd_project *project;
    const struct evd_project_deletion *deletion;
    const struct evd_project_load *load;
    struct evd_loaded_people people;
};

static void load_read(struct evd_call *call) {
    struct loading *state = EVD_CALL_STATE(call, loading);
    const struct evd_dump_block *block = &state->block;
    if (!call->is_operator) evd_account_read(&state->caller, call, call->caller);
    if (evd_account_refuse_unless_server_admin(&state->caller, call).code != EVD_OK) return;
    state->fault = evd_dump_block_read(call->body, evd_call_arena(call), &state->block);
    if (state->fault != EVD_DUMP_SOUND) return;
    EVD_WANT(call, PROJECT, call->ids.project, &state->project);
    EVD_WANT(call, PROJECT_DELETION, call->ids.project, &state->deletion);
    EVD_WANT(call, PROJECT_LOAD, call->ids.project, &state->load);
    state->existing = EVD_NEW_ARRAY(evd_call_arena(call), const struct evd_record *, block->count);
    for (size_t i = 0; i < block->count; i++)
        evd_reader_want(call, block->records[i].in, block->records[i].decoded->id, &state->existing[i]);
    const struct evd_argument links = evd_call_argument(call, &member_links);
    const struct evd_member_load members = {.links = links.texts,
                                            .link_count = links.count,
                                            .keeps_roles = evd_call_argument(call, &keep_members).number != 0,
                                            .is_always_strict = evd_call_is_always_strict(call),
                                            .now_ms = call->now_ms};
    if (block->is_last && call->options.dry_run)
        evd_loaded_people_preview_read(&state->people, call, block);
    else if (block->is_last)
        evd_loaded_people_read(&state->people, call, block, &members);
}

static struct evd_text digest_of(const struct evd_dump_position *position) {
    return (struct evd_text){(const char *)position->previous.bytes, EVD_SHA256_BYTES};
}

static bool is_at(const struct evd_project_load *load, const struct evd_dump_position *position) {
    return load != NULL && load->blocks == position->number && evd_text_equal(load->digest, digest_of(position));
}

static bool is_under_way(const struct evd_project_load *load) {
    return load != NULL && !load->is_finished;
}

static bool is_repeated(const struct loading *state) {
    const struct evd_dump_position *position = &state->block.position;
    if (state->project != NULL) return is_at(state->load, &state->block.next);
    return is_under_way(state->load) && state->load->dumped_at == position->dumped_at_ms &&
           position->number < state->load->blocks;
}

/* People and notices that are not yet due outlive a project's deletion. */
static bool overwrites(const struct loading *state) {
    for (size_t i = 0; i < state->block.count; i++)
        if (state->existing[i] != NULL && state->block.records[i].in != EVD_IN_PERSON &&
            state->block.records[i].in != EVD_IN_INTENT)
            return true;
    return false;
}

static struct evd_outcome refusal(enum evd_outcome_code code, const char *detail) {
    return (struct evd_outcome){.code = code, .detail = evd_text_from(detail)};
}

static struct evd_outcome load_refuse(struct evd_call *call) {
    const struct loading *state = call->state;
    const struct evd_dump_position *position = &state->block.position;
    const struct evd_outcome access = evd_account_refuse_unless_server_admin(&state->caller, call);
    if (access.code != EVD_OK) return access;
    if (state->fault != EVD_DUMP_SOUND) return refusal(EVD_MALFORMED, evd_dump_fault_sentence(state->fault));
    if (position->level > evd_call_level(call)) return evd_call_require_level(call, position->level);
    if (!evd_uuid_equal(position->project, call->ids.project))
        return refusal(EVD_MALFORMED, "This is a dump of another project.");
    if (is_repeated(state) && !call->options.dry_run) return evd_ok();
    if (state->project != NULL)
        return refusal(EVD_IN_USE, "This project already exists here. To replace it, archive and delete it first.");
    if (state->deletion != NULL && state->deletion->finished_at == 0)
        return refusal(EVD_FENCED, "This project is still being erased. Try again in a moment.");
    if (call->options.dry_run) return evd_ok();
    if (position->number == 0 && is_under_way(state->load))
        return refusal(EVD_IN_USE, "Another dump of this project is partly loaded. Load that again, or erase it with "
                                   "`evidencectl project delete`.");
    if (position->number > 0 && !(is_under_way(state->load) && is_at(state->load, position)))
        return refusal(EVD_MALFORMED, "This block does not follow those loaded so far. Load the dump again.");
    /* New work would otherwise be stamped before exports that were made of the original. */
    if (position->dumped_at_ms > call->now_ms)
        return refusal(EVD_CLOCK_DRIFT,
                       "The dump is dated in this server's future. Check the clocks of both machines.");
    return overwrites(state) ? refusal(EVD_MALFORMED, evd_dump_fault_sentence(EVD_DUMP_DAMAGED))
                             : state->people.outcome;
}

/* Resets what was valid only in the service that wrote the dump. True if the record changed. */
static bool adapt(const struct evd_call *call, evd_collection in, void *record) {
    if (in == EVD_IN_STUDY && ((struct evd_study *)record)->lock_token.size_bytes > 0)
        ((struct evd_study *)record)->lock_token = (struct evd_text){0};
    else if (in == EVD_IN_PROJECT && !((struct evd_project *)record)->is_strict)
        ((struct evd_project *)record)->is_strict = true;
    else if (in == EVD_IN_OPEN_OPERATION)
        ((struct evd_open_operation *)record)->lease_expires_at = call->now_ms; /* so that a daemon takes it over */
    else if (in == EVD_IN_PROJECT_CHECK)
        ((struct evd_project_check *)record)->started_at = 0;
    else
        return in == EVD_IN_MEMBERSHIP; /* by evd_loaded_people_read */
    return true;
}

static void copy_record(struct evd_call *call, const struct evd_dump_record *record) {
    struct evd_image image = record->image;
    if (adapt(call, record->in, record->decoded))
        image = evd_bson_encode(evd_type_of_collection(record->in), record->decoded, evd_call_arena(call));
    evd_writes_copy(call, record->in, record->decoded->id, image);
}

static void begin(struct evd_call *call, const struct loading *state) {
    struct evd_project_deletion deletion = {.base.id = call->ids.project,
                                            .requested_by = call->caller,
                                            .requested_at = call->now_ms,
                                            .finished_at = call->now_ms};
    if (state->deletion == NULL) EVD_INSERT_RECORD(call, project_deletion, &deletion);
    evd_reader_forget_definitions(call);
}

static void finish(struct evd_call *call, const struct loading *state) {
    const struct evd_project *project = evd_dump_block_find(&state->block, EVD_IN_PROJECT, call->ids.project);
    assert(project != NULL && state->deletion != NULL);
    struct evd_known_project known = {
        .base.id = project->base.id, .project = project->base.id, .name = project->name, .loaded_at = call->now_ms};
    EVD_INSERT_RECORD(call, known_project, &known);
    EVD_DELETE_RECORD(call, project_deletion, state->deletion);
    evd_loaded_people_write(&state->people, call, &state->block, project);
    evd_call_wake_jobs_everywhere(call); /* an old dump's counts are wrong until its backfills have run */
}

static struct evd_project_load load_block(struct evd_call *call, const struct loading *state) {
    const struct evd_dump_block *block = &state->block;
    const struct evd_record fresh = {.id = call->ids.project};
    struct evd_project_load load = {.base = state->load == NULL ? fresh : state->load->base,
                                    .dumped_at = block->next.dumped_at_ms,
                                    .blocks = block->next.number,
                                    .digest = digest_of(&block->next),
                                    .is_finished = block->is_last,
                                    .expires_at = call->now_ms + EVD_LOAD_ABANDONED_MS};
    EVD_PUT_RECORD(call, project_load, &load);
    if (block->position.number == 0) begin(call, state);
    for (size_t i = 0; i < block->count; i++)
        if (state->existing[i] == NULL && block->records[i].in != EVD_IN_PERSON) copy_record(call, &block->records[i]);
    if (block->is_last) finish(call, state);
    return load;
}

static void preview(struct evd_call *call, const struct loading *state) {
    struct evd_load_receipt receipt = {.project = call->ids.project};
    if (state->block.is_last) receipt.preview = evd_loaded_people_preview(&state->people, call, &state->block);
    call->takes_nothing_away = true;
    evd_call_receipt(call, &evd_type_load_receipt, &receipt);
}

static void load_derive(struct evd_call *call) {
    const struct loading *state = call->state;
    if (call->options.dry_run) {
        preview(call, state);
        return;
    }
    const struct evd_project_load load = is_repeated(state) ? *state->load : load_block(call, state);
    const struct evd_load_receipt receipt = {
        .project = call->ids.project, .blocks = load.blocks, .is_finished = load.is_finished};
    call->takes_nothing_away = state->block.position.number > 0; /* see evd_reader_forget_definitions */
    evd_call_receipt(call, &evd_type_load_receipt, &receipt);
}

const struct evd_command evd_command_load_project = {
    .name = "LoadProject",
    .method = EVD_COMMAND_POST,
    .path = "/v1/operator/projects/{project}/dump-blocks",
    .commit = EVD_COMMIT_SWAP,
    .scope = EVD_WRITES_DEFINITIONS,
    .query = EVD_QUERY(&evd_parameter_dry_run, &keep_members, &member_links),
    .references = true,
    .outside = true,
    .operator_may = true,
    .awaits_earlier_attempts = true,
    .body_limit_bytes = EVD_DUMP_BLOCK_BYTES,
    .arena_bytes = EVD_DUMP_ARENA_BYTES,
    .answer = &evd_type_load_receipt,
    .outcomes = EVD_OUTCOMES(EVD_IN_USE, EVD_FENCED),
    .read = load_read,
    .refuse = load_refuse,
    .derive = load_derive,
};
