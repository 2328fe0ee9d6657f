#include "commands/project/setup.h"

#include "evidenced/domain/screening/screening.h"
#include "evidenced/records/keys.h"
#include "evidenced/records/list.h"
#include "evidenced/workflow/definition.h"
#include "evidenced/workflow/settings.h"

#include <assert.h>

/* The checks point into the requests of CreateForm and CreateProfile. This replaces each pointer's prefix. */
static struct evd_outcome relocate(struct evd_outcome outcome, const char *from, const char *to) {
    for (size_t i = 0; outcome.errors != NULL && i < outcome.errors->count; i++) {
        struct evd_text *pointer = &outcome.errors->items[i].pointer;
        assert(evd_text_starts_with(*pointer, evd_text_from(from)));
        *pointer = evd_text_print(outcome.errors->arena, "%s%.*s", to, (int)(pointer->size_bytes - strlen(from)),
                                  pointer->bytes + strlen(from));
    }
    return outcome;
}

struct evd_outcome evd_setup_refuse_profile(struct evd_call *call, const struct evd_profile_definition *definition) {
    if (definition == NULL) return evd_ok();
    return relocate(evd_profile_check(definition, evd_call_arena(call)), "/definition", "/profile");
}

static struct evd_outcome refuse_stage(struct evd_call *call, const struct evd_stage_setup *stage) {
    const struct evd_form_setup *form = stage->form;
    if (evd_text_is_blank(stage->name)) return evd_invalid(call, "/name", EVD_ERROR_BLANK);
    struct evd_outcome outcome = evd_setup_refuse_profile(call, stage->profile);
    if (outcome.code != EVD_OK) return outcome;
    if (form != NULL) outcome = evd_form_refuse(call, form->capacity, form->questions.items, form->questions.count);
    return relocate(outcome, "", "/form");
}

struct evd_outcome evd_setup_refuse(struct evd_call *call, const struct evd_setup_request *setup, const char *pointer) {
    struct evd_arena *arena = evd_call_arena(call);
    if (setup->stages.count == 0) return relocate(evd_invalid(call, "/stages", EVD_ERROR_EMPTY), "", pointer);
    for (size_t i = 0; i < setup->stages.count; i++) {
        struct evd_outcome outcome = refuse_stage(call, &setup->stages.items[i]);
        if (outcome.code != EVD_OK)
            return relocate(outcome, "", evd_text_print(arena, "%s/stages/%zu", pointer, i).bytes);
    }
    return evd_ok();
}

evd_uuid evd_setup_write_profile(struct evd_call *call, const struct evd_stage *stage,
                                 const struct evd_profile_definition *given, bool follows_screening) {
    struct evd_profile_definition *definition =
        evd_profile_with_maybe_rule(given, follows_screening, evd_call_arena(call));
    struct evd_profile profile = {.base.id = evd_made_id("profile", call->ids.project, stage->base.id, 0),
                                  .base.project_id = call->ids.project,
                                  .name = stage->name,
                                  .agreement = definition->agreement,
                                  .accepts_maybes = evd_profile_accepts_maybes(given),
                                  .published_seq = 1};
    struct evd_profile_version version = {.base.id = evd_profile_version_id(&profile, 1),
                                          .profile = profile.base.id,
                                          .seq = 1,
                                          .definition = definition,
                                          .published_by = call->caller,
                                          .published_at = call->now_ms};
    EVD_INSERT_RECORD(call, profile, &profile);
    EVD_INSERT_RECORD(call, profile_version, &version);
    return profile.base.id;
}

evd_uuid evd_setup_stage_id(const struct evd_call *call, size_t at) {
    return evd_made_id("stage", call->ids.project, call->command_id, at);
}

evd_uuid evd_setup_form_id(const struct evd_call *call, size_t at) {
    return evd_made_id("form", call->ids.project, evd_setup_stage_id(call, at), 0);
}

static evd_uuid write_form(struct evd_call *call, const struct evd_stage_setup *given, size_t at,
                           struct evd_published_forms *published) {
    struct evd_arena *arena = evd_call_arena(call);
    evd_uuid stage = evd_setup_stage_id(call, at);
    struct evd_form form = {.base.id = evd_setup_form_id(call, at),
                            .name = given->name,
                            .capacity = given->form->capacity,
                            .consensus = given->form->consensus,
                            .bound_stages = {&stage, 1},
                            .binding_seq = 1,
                            .published_seq = 1};
    struct evd_form_draft draft = {.base.id = form.base.id,
                                   .form = form.base.id,
                                   .questions = {given->form->questions.items, given->form->questions.count}};
    struct evd_form_version *version = EVD_NEW(arena, struct evd_form_version);
    *version = evd_form_version_of(call, &draft, 1);
    if (given->form->imported != NULL) version->imported_titles = given->form->imported->imported_titles;
    const struct evd_definition *definition = evd_namespaces_assign(version, *published, arena);
    published->items = evd_list_put(arena, published->items, &published->count, sizeof(void *), NULL, &definition);
    EVD_INSERT_RECORD(call, form, &form);
    EVD_INSERT_RECORD(call, form_draft, &draft);
    EVD_INSERT_RECORD(call, form_version, version);
    return form.base.id;
}

void evd_setup_write(struct evd_call *call, const struct evd_setup_request *setup,
                     struct evd_published_forms published) {
    evd_uuid last_profile = evd_uuid_nil();
    for (size_t i = 0; i < setup->stages.count; i++) {
        const struct evd_stage_setup *given = &setup->stages.items[i];
        evd_uuid id = evd_setup_stage_id(call, i);
        struct evd_stage stage = {
            .base.id = id, .name = given->name, .status = evd_name_of(EVD_STAGE_STATUS_ACTIVE), .settings_seq = 1};
        struct evd_settings_version settings = {.base.id = evd_settings_version_id(call->ids.project, id, 1),
                                                .stage = id,
                                                .seq = 1,
                                                .requires_include = last_profile,
                                                .session_timeout_minutes = EVD_DEFAULT_TIMEOUT_MINUTES,
                                                .suspended_grace_minutes = EVD_DEFAULT_GRACE_MINUTES};
        if (given->profile != NULL)
            settings.profile = last_profile =
                evd_setup_write_profile(call, &stage, given->profile, !evd_uuid_is_nil(last_profile));
        if (given->form != NULL) settings.form = write_form(call, given, i, &published);
        EVD_INSERT_RECORD(call, stage, &stage);
        EVD_INSERT_RECORD(call, settings_version, &settings);
    }
}

/* SetUpProject: the same for a project that was created empty. */

struct existing {
    const struct evd_project *project;
    const struct evd_definition_guard *guard;
    struct evd_published_forms forms;
    size_t stage_count;
};

static void setup_read(struct evd_call *call) {
    struct existing *state = EVD_CALL_STATE(call, existing);
    const struct evd_stage *const *stages;
    EVD_WANT(call, PROJECT, call->ids.project, &state->project);
    EVD_WANT(call, DEFINITION_GUARD, call->ids.project, &state->guard);
    state->forms = evd_published_forms_read(call);
    evd_reader_scan(call, &(struct evd_scan){.index = EVD_INDEX_stages, .limit = 1}, &stages, &state->stage_count);
}

static struct evd_outcome setup_refuse(struct evd_call *call) {
    const struct existing *state = call->state;
    if (state->project == NULL) return evd_outcome_of(EVD_NOT_FOUND);
    if (state->stage_count > 0)
        return evd_refused(EVD_REASON_ADMISSION,
                           EVD_TEXT("This project already has stages. Add further ones one at a time."));
    return evd_setup_refuse(call, call->request, "");
}

static void setup_derive(struct evd_call *call) {
    const struct existing *state = call->state;
    evd_definition_guard_write(call, state->guard); /* of two concurrent setups, the second then finds stages */
    evd_setup_write(call, call->request, state->forms);
    evd_receipt_of_record(call, &state->project->base);
}

const struct evd_command evd_command_set_up_project = {
    EVD_DEFINITION_COMMAND("SetUpProject", "/setup", setup_request, record_receipt),
    .outcomes = EVD_OUTCOMES(EVD_VALIDATION_FAILED),
    .read = setup_read,
    .refuse = setup_refuse,
    .derive = setup_derive,
};
