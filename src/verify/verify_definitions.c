/*
 * Forms and stages: published versions are there and unchanged, bindings hold from both ends.
 */
#include "evidenced/domain/forms/definition.h"
#include "evidenced/records/keys.h"
#include "verify/verify.h"

/* Forms: one a page, since a version may be large; a version a run. */

struct bound_stage {
    const struct evd_stage *stage;
    const struct evd_settings_version *settings;
};

struct form_parts {
    const struct evd_form_version *version;
    struct bound_stage *stages;
};

static int64_t next_seq(const struct evd_verification *verification, const struct evd_form *form) {
    return verification->form_seq < form->published_seq ? verification->form_seq + 1 : 0;
}

static void forms_read(struct evd_call *call, struct evd_verification *verification) {
    struct evd_verify_page *page = evd_verify_scan(call, verification, EVD_INDEX_forms, 1);
    struct form_parts *found = page->extra = EVD_NEW(evd_call_arena(call), struct form_parts);
    if (page->count == 0) return;
    const struct evd_form *form = page->records[0];
    int64_t seq = next_seq(verification, form);
    if (seq > 0)
        EVD_WANT(call, FORM_VERSION, evd_form_version_id(call->ids.project, form->base.id, seq), &found->version);
    found->stages = EVD_NEW_ARRAY(evd_call_arena(call), struct bound_stage, form->bound_stages.count);
    for (size_t i = 0; i < form->bound_stages.count; i++)
        EVD_WANT(call, STAGE, form->bound_stages.items[i], &found->stages[i].stage);
    evd_reader_fetch(call);
    for (size_t i = 0; i < form->bound_stages.count; i++) {
        const struct evd_stage *stage = found->stages[i].stage;
        if (stage != NULL)
            EVD_WANT(call, SETTINGS_VERSION,
                     evd_settings_version_id(call->ids.project, stage->base.id, stage->settings_seq),
                     &found->stages[i].settings);
    }
    evd_reader_fetch(call);
}

static void judge_version(struct evd_call *call, const struct evd_form *form, int64_t seq,
                          const struct evd_form_version *version) {
    evd_uuid id = evd_form_version_id(call->ids.project, form->base.id, seq);
    if (!evd_verify_there(call, EVD_CHECK_FORM_VERSION, EVD_IN_FORM_VERSION, id, version)) return;
    struct evd_sha256 digest =
        evd_definition_digest(version->questions.items, version->questions.count, evd_call_arena(call));
    bool of_form = evd_uuid_equal(version->form, form->base.id) && version->seq == seq;
    if (!of_form || !evd_text_equal(version->digest, (struct evd_text){(const char *)digest.bytes, EVD_SHA256_BYTES}))
        evd_verify_note(call, EVD_CHECK_FORM_VERSION, EVD_IN_FORM_VERSION, id, EVD_TEXT("what was published"),
                        EVD_TEXT("something else"));
}

static void judge_bindings(struct evd_call *call, const struct evd_form *form, const struct bound_stage *stages) {
    for (size_t i = 0; i < form->bound_stages.count; i++) {
        evd_uuid stage = form->bound_stages.items[i];
        evd_uuid bound = stages[i].settings == NULL ? evd_uuid_nil() : stages[i].settings->form;
        if (evd_uuid_equal(bound, form->base.id)) continue;
        evd_verify_note(
            call, EVD_CHECK_BINDING, EVD_IN_FORM, form->base.id, evd_verify_id_text(call, "bound stage", stage),
            stages[i].stage == NULL ? EVD_TEXT("no such stage") : EVD_TEXT("a stage that binds another form"));
    }
}

static void forms_judge(struct evd_call *call, struct evd_verification *verification) {
    const struct evd_verify_page *page = call->state;
    const struct form_parts *found = page->extra;
    if (page->count > 0) {
        const struct evd_form *form = page->records[0];
        int64_t seq = next_seq(verification, form);
        if (verification->form_seq == 0) evd_verify_not_future(call, EVD_IN_FORM, form);
        if (verification->form_seq == 0) judge_bindings(call, form, found->stages);
        if (seq > 0) judge_version(call, form, seq, found->version);
        verification->form_seq = seq;
        if (seq > 0 && seq < form->published_seq) return;
        verification->form_seq = 0;
        verification->sum.forms++;
    }
    evd_verify_page_done(verification, page);
}

const struct evd_verify_part evd_verify_forms = {forms_read, forms_judge};

/* Stages. */

struct stage_parts {
    const struct evd_settings_version *settings;
    const struct evd_form *form;
    const struct evd_profile *profile, *required;
    const struct evd_stage_pool *pool;
};

static evd_uuid settings_id(const struct evd_call *call, const struct evd_stage *stage) {
    return evd_settings_version_id(call->ids.project, stage->base.id, stage->settings_seq);
}

static void stages_read(struct evd_call *call, struct evd_verification *verification) {
    struct evd_verify_page *page = evd_verify_scan(call, verification, EVD_INDEX_stages, call->page.limit);
    struct stage_parts *found = page->extra = EVD_NEW_ARRAY(evd_call_arena(call), struct stage_parts, page->count);
    for (size_t i = 0; i < page->count; i++) {
        const struct evd_stage *stage = page->records[i];
        EVD_WANT(call, SETTINGS_VERSION, settings_id(call, stage), &found[i].settings);
        EVD_WANT(call, STAGE_POOL, stage->base.id, &found[i].pool);
    }
    evd_reader_fetch(call);
    for (size_t i = 0; i < page->count; i++) {
        if (found[i].settings == NULL) continue;
        EVD_WANT(call, FORM, found[i].settings->form, &found[i].form);
        EVD_WANT(call, PROFILE, found[i].settings->profile, &found[i].profile);
        EVD_WANT(call, PROFILE, found[i].settings->requires_include, &found[i].required);
    }
    evd_reader_fetch(call);
}

static bool binds(const struct evd_form *form, evd_uuid stage) {
    for (size_t i = 0; i < form->bound_stages.count; i++)
        if (evd_uuid_equal(form->bound_stages.items[i], stage)) return true;
    return false;
}

static void judge_stage(struct evd_call *call, const struct evd_stage *stage, const struct stage_parts *found) {
    evd_uuid id = settings_id(call, stage);
    if (!evd_verify_there(call, EVD_CHECK_BINDING, EVD_IN_SETTINGS_VERSION, id, found->settings)) return;
    (void)evd_verify_same(call, EVD_CHECK_BINDING, EVD_IN_SETTINGS_VERSION, id, stage->base.id, found->settings->stage);
    if (stage->status.value == EVD_STAGE_STATUS_COMPLETING && stage->fence == NULL)
        evd_verify_note(call, EVD_CHECK_OPERATION, EVD_IN_STAGE, stage->base.id,
                        EVD_TEXT("a fence while it is Completing"), EVD_TEXT("none"));
    if (!evd_uuid_is_nil(found->settings->profile))
        (void)evd_verify_there(call, EVD_CHECK_BINDING, EVD_IN_PROFILE, found->settings->profile, found->profile);
    if (!evd_uuid_is_nil(found->settings->requires_include))
        (void)evd_verify_there(call, EVD_CHECK_BINDING, EVD_IN_PROFILE, found->settings->requires_include,
                               found->required);
    if (evd_uuid_is_nil(found->settings->form)) return;
    if (!evd_verify_there(call, EVD_CHECK_BINDING, EVD_IN_FORM, found->settings->form, found->form)) return;
    if (!binds(found->form, stage->base.id))
        evd_verify_note(call, EVD_CHECK_BINDING, EVD_IN_FORM, found->form->base.id,
                        evd_verify_id_text(call, "bound stage", stage->base.id), EVD_TEXT("not bound"));
}

static void stages_judge(struct evd_call *call, struct evd_verification *verification) {
    const struct evd_verify_page *page = call->state;
    const struct stage_parts *found = page->extra;
    for (size_t i = 0; i < page->count; i++) {
        const struct evd_stage *stage = page->records[i];
        evd_verify_not_future(call, EVD_IN_STAGE, stage);
        evd_verify_not_future(call, EVD_IN_STAGE_POOL, found[i].pool);
        judge_stage(call, stage, &found[i]);
        verification->sum.stages++;
    }
    evd_verify_page_done(verification, page);
}

const struct evd_verify_part evd_verify_stages = {stages_read, stages_judge};
