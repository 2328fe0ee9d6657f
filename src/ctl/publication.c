/*
 * Editing, previewing and publishing forms and screening profiles.
 */
#include "definition.h"
#include "evidenced/base/array.h"
#include "file.h"
#include "operation.h"

#include "evidenced/base/limits.h"

static enum evd_ctl_exit read_head(struct evd_ctl *ctl, enum evd_ctl_path path, const char *id, json_int_t *ret_version,
                                   bool *ret_is_published) {
    struct evd_ctl_call call = evd_ctl_call_of(ctl, path, id, NULL);
    struct evd_ctl_answer response;
    enum evd_ctl_exit status = evd_ctl_ask(ctl, &call, &response);
    if (status != EVD_CTL_DONE) return status;
    *ret_version = json_integer_value(json_object_get(response.json, "version"));
    *ret_is_published = json_integer_value(json_object_get(response.json, "publishedVersion")) > 0;
    evd_ctl_answer_done(&response);
    return EVD_CTL_DONE;
}

enum evd_ctl_exit evd_ctl_publication_base(struct evd_ctl *ctl, enum evd_ctl_path path, const char *id,
                                           json_int_t *ret_base) {
    json_int_t base = (json_int_t)evd_ctl_number(ctl, EVD_CTL_OPTION_BASE_VERSION, 0);
    bool is_published = false;
    enum evd_ctl_exit status = base == 0 ? read_head(ctl, path, id, &base, &is_published) : EVD_CTL_DONE;
    if (status != EVD_CTL_DONE) return status;
    if (is_published && !evd_ctl_has(ctl, EVD_CTL_OPTION_PREVIEW_DIGEST))
        return evd_ctl_lacks_base(ctl, path == EVD_CTL_PATH_GET_FORM ? "the version that `form show` prints"
                                                                     : "the version that `profile show` prints");
    ctl->repeat = evd_text_print(&ctl->arena, " --base %lld", (long long)base).bytes;
    *ret_base = base;
    return EVD_CTL_DONE;
}

enum evd_ctl_exit evd_ctl_post(struct evd_ctl *ctl, enum evd_ctl_path path, const char *id, json_t *body) {
    struct evd_ctl_call call = evd_ctl_call_of(ctl, path, id, NULL);
    return evd_ctl_make(ctl, &call, body, NULL);
}

enum evd_ctl_exit evd_ctl_show_items(struct evd_ctl *ctl, struct evd_ctl_call call,
                                     const struct evd_ctl_column *columns, size_t count) {
    struct evd_ctl_answer response;
    enum evd_ctl_exit status = evd_ctl_ask(ctl, &call, &response);
    if (status != EVD_CTL_DONE) return status;
    if (!evd_ctl_print_json(ctl, &response)) {
        evd_ctl_show_table(ctl, json_object_get(response.json, "items"), columns, count);
        evd_ctl_show_object(ctl, response.json, (const char *const[]){"items", NULL});
    }
    evd_ctl_answer_done(&response);
    return EVD_CTL_DONE;
}

static void show_lists(struct evd_ctl *ctl, const json_t *result) {
    static const struct evd_ctl_column shared[] = {{"SHARED QUESTION", "questionId"}, {"WITH FORM", "formId"}};
    static const struct evd_ctl_column rechecks[] = {
        {"RECHECK", "recheck.decision"}, {"REASON", "recheck.reason"}, {"STUDIES", "studies"}};
    static const struct evd_ctl_column blockers[] = {
        {"BLOCKER", "kind"}, {"STUDY", "studyId"}, {"REVIEWER", "reviewerId"}};
    evd_ctl_show_table(ctl, json_object_get(result, "sharedQuestions"), shared, EVD_COUNT_OF(shared));
    evd_ctl_show_table(ctl, json_object_get(result, "blockers"), blockers, EVD_COUNT_OF(blockers));
    evd_ctl_show_table(ctl, json_object_get(result, "rechecks"), rechecks, EVD_COUNT_OF(rechecks));
    const json_t *listed = json_object_get(result, "blockers");
    for (size_t i = 0; i < json_array_size(listed); i++) {
        if (strcmp(evd_ctl_member(json_array_get(listed, i), "kind"), "reconciliation") != 0) continue;
        evd_ctl_print_line("reconciliation: finish the study's task. If its reviewers withdrew, use `task retract`.");
        break;
    }
}

enum evd_ctl_exit evd_ctl_follow(struct evd_ctl *ctl, enum evd_ctl_path path, const char *id, json_t *body) {
    struct evd_ctl_call call = evd_ctl_call_of(ctl, path, id, NULL);
    struct evd_ctl_answer response;
    enum evd_ctl_exit status = body == NULL ? EVD_CTL_DONE : evd_ctl_set_body(ctl, &call, body);
    if (status == EVD_CTL_DONE) status = evd_ctl_operation_run(ctl, &call, "Working", &response);
    if (status != EVD_CTL_DONE) return status;
    if (!evd_ctl_print_json(ctl, &response)) {
        const json_t *result = json_object_get(response.json, "result");
        evd_ctl_print_line(evd_text_print(&ctl->arena, "%s %s", evd_ctl_member(response.json, "kind"),
                                          evd_ctl_member(response.json, "status"))
                               .bytes);
        if (result != NULL)
            evd_ctl_show_object(ctl, result, (const char *const[]){"sharedQuestions", "blockers", "rechecks", NULL});
        show_lists(ctl, result);
    }
    if (strcmp(evd_ctl_member(response.json, "status"), "succeeded") != 0) {
        const char *refusal = evd_ctl_member(response.json, "refusal");
        /* An operation stores only the name of its refusal. */
        evd_ctl_complain(ctl, "Refused: %s.%s", refusal,
                         strcmp(refusal, "InUse") == 0 ? " It has votes, sessions or drafts, so it cannot be deleted."
                                                       : "");
        status = EVD_CTL_REFUSED;
    }
    evd_ctl_answer_done(&response);
    return status;
}

/* NULL when no policy option is given. */
static json_t *treatment_of(const struct evd_ctl *ctl) {
    const char *completed = evd_ctl_value(ctl, EVD_CTL_OPTION_POLICY);
    bool incomplete = evd_ctl_has(ctl, EVD_CTL_OPTION_UPDATE_INCOMPLETE),
         overrides = evd_ctl_has(ctl, EVD_CTL_OPTION_OVERRIDE_EARLIER),
         asks = evd_ctl_has(ctl, EVD_CTL_OPTION_ASK_ADDITIONS), spares = evd_ctl_has(ctl, EVD_CTL_OPTION_NO_ADDITIONS);
    if (completed == NULL && !incomplete && !overrides && !asks && !spares) return NULL;
    return json_pack("{s:s, s:s, s:b, s:o*}", "completed", completed == NULL ? "keepCounted" : completed, "incomplete",
                     incomplete ? "needsUpdating" : "keep", "overridesEarlier", overrides, "askAdditions",
                     asks || spares ? json_boolean(asks) : NULL);
}

/* NULL when there is none. */
static json_t *corrected_units_of(const struct evd_ctl *ctl) {
    json_t *ids = NULL;
    const char *id;
    for (size_t i = 0; (id = evd_ctl_value_at(ctl, EVD_CTL_OPTION_CORRECT_UNIT, i)) != NULL; i++) {
        if (i == 0) ids = json_array();
        json_array_append_new(ids, json_string(id));
    }
    return ids;
}

/* The same with a recheck. A reason alone is sent too, so that the service asks for the decision. */
static json_t *policy_of(const struct evd_ctl *ctl) {
    const char *decision = evd_ctl_value(ctl, EVD_CTL_OPTION_RECHECK),
               *reason = evd_ctl_value(ctl, EVD_CTL_OPTION_EXCLUSION_REASON);
    json_t *policy = treatment_of(ctl);
    if (decision == NULL && reason == NULL) return policy;
    if (policy == NULL) policy = json_pack("{s:s}", "completed", "keepCounted");
    json_object_set_new(policy, "recheck", json_pack("{s:s*, s:s*}", "decision", decision, "reason", reason));
    return policy;
}

static bool add_mappings(const struct evd_ctl *ctl, json_t *body) {
    const char *text;
    for (size_t i = 0; (text = evd_ctl_value_at(ctl, EVD_CTL_OPTION_MAP_OPTION, i)) != NULL; i++) {
        const char *slash = strchr(text, '/'), *equals = slash == NULL ? NULL : strchr(slash, '=');
        if (equals == NULL) return false;
        if (i == 0) json_object_set_new(body, "optionMappings", json_array());
        json_t *mapping = json_pack("{s:s%, s:s%, s:s}", "questionId", text, (size_t)(slash - text), "from", slash + 1,
                                    (size_t)(equals - slash - 1), "to", equals + 1);
        if (json_array_append_new(json_object_get(body, "optionMappings"), mapping) != 0) return false;
    }
    return true;
}

enum evd_ctl_exit evd_ctl_publish(struct evd_ctl *ctl, enum evd_ctl_path path, const char *id, json_int_t base_version,
                                  const char *member) {
    struct evd_ctl_call call = evd_ctl_call_of(ctl, path, id, "publish");
    struct evd_ctl_answer response;
    json_t *body =
        json_pack("{s:I, s:o*, s:o*, s:s*}", "baseVersion", base_version, "policy", policy_of(ctl), "correctedUnits",
                  corrected_units_of(ctl), "previewDigest", evd_ctl_id(ctl, EVD_CTL_OPTION_PREVIEW_DIGEST));
    if (!add_mappings(ctl, body)) {
        json_decref(body);
        return evd_ctl_misuse(ctl, "--map-option takes QUESTION/OLD=NEW.");
    }
    enum evd_ctl_exit status = evd_ctl_send(ctl, &call, body, &response);
    if (status != EVD_CTL_DONE) return status;
    if (!evd_ctl_print_json(ctl, &response)) {
        (void)printf("%s  ", member);
        evd_ctl_print_line(evd_ctl_cell(ctl, response.json, member).bytes);
        show_lists(ctl, response.json);
    }
    struct evd_text operation = evd_ctl_cell(ctl, response.json, "operationId");
    evd_uuid parsed;
    evd_ctl_answer_done(&response);
    return evd_uuid_parse(operation, &parsed) ? evd_ctl_follow(ctl, EVD_CTL_PATH_GET_OPERATION, operation.bytes, NULL)
                                              : EVD_CTL_DONE;
}

/* 0: none. The version of a shown form is a base only for that form. */
static json_int_t base_in_file(struct evd_ctl *ctl, const json_t *file) {
    const bool is_shown = strcmp(evd_ctl_member(file, "id"), evd_ctl_id(ctl, EVD_CTL_OPTION_FORM)) == 0;
    const json_t *base = json_object_get(file, "baseVersion");
    return json_integer_value(base == NULL && is_shown ? json_object_get(file, "version") : base);
}

static enum evd_ctl_exit edit_form(struct evd_ctl *ctl) {
    struct evd_text text;
    const bool is_dry = evd_ctl_has(ctl, EVD_CTL_OPTION_DRY_RUN);
    enum evd_ctl_exit status = evd_ctl_file_read_json(ctl, ctl->operands[0], EVD_LIMIT_STUDY_BATCH_BODY_BYTES, &text);
    if (status != EVD_CTL_DONE) return status;
    json_t *file = json_loadb(text.bytes, text.size_bytes, 0, NULL), *questions = json_object_get(file, "questions");
    json_int_t base = evd_ctl_base_or(ctl, base_in_file(ctl, file), NULL);
    bool is_published;
    if (base == 0 && is_dry)
        status = read_head(ctl, EVD_CTL_PATH_GET_FORM, NULL, &base, &is_published);
    else if (base == 0)
        status = evd_ctl_lacks_base(ctl, "the version that you edited, or edit the output of `form show FORM --json`");
    if (questions == NULL) questions = json_object_get(file, "draft");
    if (status == EVD_CTL_DONE)
        status =
            evd_ctl_post(ctl, EVD_CTL_PATH_EDIT_FORM, NULL,
                         json_pack("{s:I, s:O*, s:b}", "baseVersion", base, "questions", questions, "dryRun", is_dry));
    json_decref(file);
    return status;
}

const struct evd_ctl_verb evd_ctl_verb_form_edit = {
    EVD_CTL_PROJECT_VERB("form edit", "FILE", FILE, 1,
                         EVD_CTL_CHANGING | EVD_CTL_TAKES(BASE_VERSION) | EVD_CTL_TAKES(DRY_RUN), EVD_CTL_TAKES(FORM)),
    .summary = "Validate the questions in FILE and make them the form's draft.",
    .details =
        "FILE is the edited output of `form show --json`, whose version is the base. A file as for `form create` needs "
        "\"baseVersion\" or --base. Only the questions change: see `form rename` and `stage set` for the rest.",
    .run = edit_form,
};

static enum evd_ctl_exit diff_form(struct evd_ctl *ctl) {
    static const struct evd_ctl_column columns[] = {
        {"QUESTION", "questionId"}, {"CHANGE", "kind"}, {"MEMBERS", "members"}, {"LABEL", "after.label|before.label"}};
    struct evd_ctl_call call = evd_ctl_call_of(ctl, EVD_CTL_PATH_GET_FORM_CHANGES, NULL, NULL);
    for (size_t i = 0; i < ctl->operand_count; i++) {
        uint64_t version;
        if (!evd_text_to_u64(evd_text_from(ctl->operands[i]), &version))
            return evd_ctl_misuse(ctl, "FROM and TO are version numbers.");
        call.path = evd_text_print(&ctl->arena, "%s%s=%s", call.path, i == 0 ? "?from" : "&to", ctl->operands[i]).bytes;
    }
    return evd_ctl_show_items(ctl, call, columns, EVD_COUNT_OF(columns));
}

const struct evd_ctl_verb evd_ctl_verb_form_diff = {
    .name = "form diff",
    .operands = "[FROM [TO]]",
    .most = 2,
    .takes = EVD_CTL_READING | EVD_CTL_TAKES(PROJECT) | EVD_CTL_TAKES(FORM),
    .needs = EVD_CTL_TAKES(PROJECT) | EVD_CTL_TAKES(FORM),
    .summary = "Compare two versions of a form; by default the published one and the draft.",
    .run = diff_form,
};

static enum evd_ctl_exit preview_form(struct evd_ctl *ctl) {
    return evd_ctl_follow(ctl, EVD_CTL_PATH_PREVIEW_FORM, evd_ctl_operand_id(ctl), NULL);
}

const struct evd_ctl_verb evd_ctl_verb_form_preview = {
    EVD_CTL_PROJECT_VERB("form preview", "FORM", ID, 1, EVD_CTL_CHANGING, 0),
    .summary = "Count the work that publishing the draft would affect.",
    .run = preview_form,
};

static enum evd_ctl_exit preview_profile(struct evd_ctl *ctl) {
    return evd_ctl_follow(ctl, EVD_CTL_PATH_PREVIEW_PROFILE, evd_ctl_operand_id(ctl), NULL);
}

const struct evd_ctl_verb evd_ctl_verb_profile_preview = {
    EVD_CTL_PROJECT_VERB("profile preview", "PROFILE", ID, 1, EVD_CTL_CHANGING, 0),
    .summary = "Count the votes that publishing the draft would affect.",
    .run = preview_profile,
};

static enum evd_ctl_exit publish_profile(struct evd_ctl *ctl) {
    const char *id = evd_ctl_operand_id(ctl);
    json_int_t base = 0;
    enum evd_ctl_exit status = evd_ctl_publication_base(ctl, EVD_CTL_PATH_GET_PROFILE, id, &base);
    return status == EVD_CTL_DONE ? evd_ctl_publish(ctl, EVD_CTL_PATH_PUBLISH_PROFILE, id, base, "publishedVersion")
                                  : status;
}

const struct evd_ctl_verb evd_ctl_verb_profile_publish = {
    EVD_CTL_PROJECT_VERB("profile publish", "PROFILE", ID, 1,
                         EVD_CTL_CHANGING | EVD_CTL_TAKES(BASE_VERSION) | EVD_CTL_TAKES(POLICY) |
                             EVD_CTL_TAKES(OVERRIDE_EARLIER) | EVD_CTL_TAKES(PREVIEW_DIGEST) | EVD_CTL_TAKES(RECHECK) |
                             EVD_CTL_TAKES(EXCLUSION_REASON),
                         0),
    .summary = "Publish a screening profile's draft.",
    .details = "A later version needs --base or --preview-digest.",
    .run = publish_profile,
};

static enum evd_ctl_exit revise_policy(struct evd_ctl *ctl) {
    enum evd_ctl_exit status = evd_ctl_resolve_definition(ctl);
    if (status != EVD_CTL_DONE) return status;
    const char *form = evd_ctl_id(ctl, EVD_CTL_OPTION_FORM), *profile = evd_ctl_id(ctl, EVD_CTL_OPTION_PROFILE);
    int64_t version;
    const json_int_t base = evd_ctl_base_or(ctl, 0, NULL);
    if ((form == NULL) == (profile == NULL) || ctl->operand_count != 1 ||
        !evd_text_to_i64(evd_text_from(ctl->operands[0]), &version))
        return evd_ctl_misuse(ctl, "`policy set` takes a version number, and either --form or --profile.");
    if (base == 0) return evd_ctl_lacks_base(ctl, "the policyGeneration that `form show` or `profile show` prints");
    return evd_ctl_follow(ctl, form != NULL ? EVD_CTL_PATH_REVISE_FORM_POLICY : EVD_CTL_PATH_REVISE_PROFILE_POLICY,
                          profile,
                          json_pack("{s:I, s:I, s:o}", "publishedVersion", (json_int_t)version, "baseGeneration", base,
                                    "policy", policy_of(ctl)));
}

const struct evd_ctl_verb evd_ctl_verb_policy_set = {
    .name = "policy set",
    .operands = "[FORM|PROFILE] VERSION",
    .least = 1,
    .most = 2,
    .takes = EVD_CTL_CHANGING | EVD_CTL_TAKES(PROJECT) | EVD_CTL_POLICY_OPTIONS | EVD_CTL_TAKES(FORM) |
             EVD_CTL_TAKES(PROFILE) | EVD_CTL_TAKES(BASE_VERSION),
    .needs = EVD_CTL_TAKES(PROJECT) | EVD_CTL_TAKES(POLICY),
    .summary = "Replace the policy of a published version of a form or profile.",
    .example = "evidencectl policy set 2 --form $FORM --policy keepCounted --base 1",
    .run = revise_policy,
};

static enum evd_ctl_exit operation_impact(struct evd_ctl *ctl) {
    static const struct evd_ctl_column columns[] = {
        {"STUDY", "studyId"}, {"REVIEWER", "reviewerId"}, {"WORK", "kind"}, {"VERSION", "onVersion"}};
    json_t *items;
    enum evd_ctl_exit status = evd_ctl_ask_all(ctl, EVD_CTL_PATH_LIST_IMPACT, evd_ctl_operand_id(ctl), &items);
    if (status != EVD_CTL_DONE) return status;
    json_t *rows = json_array();
    for (size_t i = 0; i < json_array_size(items); i++) {
        json_t *item = json_array_get(items, i), *work = json_object_get(item, "work");
        for (size_t at = 0; at < json_array_size(work); at++)
            (void)json_object_set(json_array_get(work, at), "studyId", json_object_get(item, "studyId"));
        (void)json_array_extend(rows, work);
    }
    if (json_array_size(rows) > 0) evd_ctl_show_table(ctl, rows, columns, EVD_COUNT_OF(columns));
    json_decref(rows);
    json_decref(items);
    return EVD_CTL_DONE;
}

const struct evd_ctl_verb evd_ctl_verb_operation_impact = {
    EVD_CTL_PROJECT_VERB("operation impact", "OPERATION", ID, 1, EVD_CTL_READING, 0),
    .summary = "List the work that a publication left on earlier versions.",
    .run = operation_impact,
};
