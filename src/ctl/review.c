/* Screening profiles, conflicts, claims and batches. */
#include "body.h"
#include "definition.h"
#include "evidenced/base/array.h"
#include "file.h"

#include "evidenced/base/limits.h"

/* A verb in a project whose first operand is an id. */
#define ON_ID(verb, synopsis, count, optional, required)                                                               \
    .name = (verb), .operands = (synopsis), .operand = EVD_CTL_OPERAND_ID, .least = 1, .most = (count),                \
    .takes = (optional) | (required) | EVD_CTL_TAKES(PROJECT), .needs = (required) | EVD_CTL_TAKES(PROJECT)

static const char *first_id(struct evd_ctl *ctl) {
    return evd_ctl_canonical_id(ctl, ctl->operands[0]);
}

/* One member of a resource, as text in the run's arena. */
static enum evd_ctl_exit look_up(struct evd_ctl *ctl, enum evd_ctl_path path, const char *id, const char *member,
                                 struct evd_text *ret_text) {
    struct evd_ctl_call call = evd_ctl_call_of(ctl, path, id, NULL);
    struct evd_ctl_answer response;
    enum evd_ctl_exit status = evd_ctl_ask(ctl, &call, &response);
    if (status != EVD_CTL_DONE) return status;
    *ret_text = evd_ctl_cell(ctl, response.json, member);
    evd_ctl_answer_done(&response);
    return EVD_CTL_DONE;
}

static json_int_t number_in(struct evd_text text) {
    int64_t number;
    return evd_text_to_i64(text, &number) ? number : 0;
}

static json_t *further_ids(struct evd_ctl *ctl) {
    json_t *ids = json_array();
    for (size_t i = 1; i < ctl->operand_count; i++)
        json_array_append_new(ids, json_string(evd_ctl_canonical_id(ctl, ctl->operands[i])));
    return ids;
}

static enum evd_ctl_exit send_file(struct evd_ctl *ctl, enum evd_ctl_path path) {
    struct evd_ctl_call call = evd_ctl_call_of(ctl, path, NULL, NULL);
    struct evd_ctl_answer response;
    call.content_type = "application/json";
    enum evd_ctl_exit status = evd_ctl_file_read_json(ctl, ctl->operands[0], EVD_LIMIT_COMMAND_BODY_BYTES, &call.body);
    if (status == EVD_CTL_DONE) status = evd_ctl_ask(ctl, &call, &response);
    if (status != EVD_CTL_DONE) return status;
    if (!evd_ctl_print_json(ctl, &response)) evd_ctl_print_line(evd_ctl_member(response.json, "id"));
    evd_ctl_answer_done(&response);
    return EVD_CTL_DONE;
}

static enum evd_ctl_exit create_profile(struct evd_ctl *ctl) {
    return send_file(ctl, EVD_CTL_PATH_CREATE_PROFILE);
}

const struct evd_ctl_verb evd_ctl_verb_profile_create = {
    .name = "profile create",
    .operands = "FILE",
    .operand = EVD_CTL_OPERAND_FILE,
    .least = 1,
    .most = 1,
    .takes = EVD_CTL_CHANGING | EVD_CTL_TAKES(PROJECT),
    .needs = EVD_CTL_TAKES(PROJECT),
    .summary = "Create an unpublished screening profile and print its id.",
    .details = "FILE, - for standard input, is JSON: {\"name\", \"definition\"}. See examples/profile.json.",
    .run = create_profile,
};

static enum evd_ctl_exit edit_profile(struct evd_ctl *ctl) {
    const char *id = evd_ctl_id(ctl, EVD_CTL_OPTION_PROFILE);
    struct evd_text text;
    enum evd_ctl_exit status = evd_ctl_file_read_json(ctl, ctl->operands[0], EVD_LIMIT_COMMAND_BODY_BYTES, &text);
    if (status != EVD_CTL_DONE) return status;
    json_t *body = json_loadb(text.bytes, text.size_bytes, 0, NULL);
    (void)json_object_del(body, "name");
    const json_int_t base = evd_ctl_base_or(ctl, json_integer_value(json_object_get(body, "baseVersion")), NULL);
    if (base == 0) {
        json_decref(body);
        return evd_ctl_lacks_base(ctl, "the version that `profile show` printed for the draft that you edited");
    }
    (void)json_object_set_new(body, "baseVersion", json_integer(base));
    return evd_ctl_post(ctl, EVD_CTL_PATH_EDIT_PROFILE, id, body);
}

const struct evd_ctl_verb evd_ctl_verb_profile_edit = {
    .name = "profile edit",
    .operands = "FILE",
    .operand = EVD_CTL_OPERAND_FILE,
    .least = 1,
    .most = 1,
    .takes = EVD_CTL_CHANGING | EVD_CTL_TAKES(PROJECT) | EVD_CTL_TAKES(PROFILE) | EVD_CTL_TAKES(BASE_VERSION),
    .needs = EVD_CTL_TAKES(PROJECT) | EVD_CTL_TAKES(PROFILE),
    .summary = "Replace a profile's draft.",
    .details = "FILE is as for `profile create`; its name is not read. It needs \"baseVersion\" or --base.",
    .run = edit_profile,
};

static enum evd_ctl_exit list_profiles(struct evd_ctl *ctl) {
    static const struct evd_ctl_column columns[] = {
        {"PROFILE", "id"}, {"PUBLISHED", "publishedVersion"}, {"NAME", "name"}};
    return evd_ctl_list(ctl, EVD_CTL_PATH_LIST_PROFILES, NULL, columns, EVD_COUNT_OF(columns));
}

const struct evd_ctl_verb evd_ctl_verb_profile_list = {
    .name = "profile list",
    .operands = "",
    .takes = EVD_CTL_READING | EVD_CTL_TAKES(PROJECT),
    .needs = EVD_CTL_TAKES(PROJECT),
    .summary = "List a project's screening profiles.",
    .run = list_profiles,
};

static enum evd_ctl_exit show_profile(struct evd_ctl *ctl) {
    return evd_ctl_show(ctl, EVD_CTL_PATH_GET_PROFILE, first_id(ctl), NULL);
}

const struct evd_ctl_verb evd_ctl_verb_profile_show = {
    ON_ID("profile show", "PROFILE", 1, EVD_CTL_READING, 0),
    .summary = "Show a screening profile.",
    .run = show_profile,
};

static enum evd_ctl_exit show_highlights(struct evd_ctl *ctl) {
    return evd_ctl_show(ctl, EVD_CTL_PATH_GET_HIGHLIGHTS, NULL, NULL);
}

const struct evd_ctl_verb evd_ctl_verb_highlights_show = {
    .name = "highlights show",
    .operands = "",
    .takes = EVD_CTL_READING | EVD_CTL_TAKES(PROJECT),
    .needs = EVD_CTL_TAKES(PROJECT),
    .summary = "Show the terms that are highlighted in screening.",
    .run = show_highlights,
};

static enum evd_ctl_exit set_highlights(struct evd_ctl *ctl) {
    return send_file(ctl, EVD_CTL_PATH_SET_HIGHLIGHTS);
}

const struct evd_ctl_verb evd_ctl_verb_highlights_set = {
    .name = "highlights set",
    .operands = "FILE",
    .operand = EVD_CTL_OPERAND_FILE,
    .least = 1,
    .most = 1,
    .takes = EVD_CTL_CHANGING | EVD_CTL_TAKES(PROJECT),
    .needs = EVD_CTL_TAKES(PROJECT),
    .summary = "Replace the terms that are highlighted in screening.",
    .details = "FILE is JSON: {\"baseVersion\", \"include\", \"exclude\"}. `highlights show` prints the version.",
    .run = set_highlights,
};

static enum evd_ctl_exit list_conflicts(struct evd_ctl *ctl) {
    static const struct evd_ctl_column columns[] = {
        {"STUDY", "studyId"}, {"VOTES", "outcome.inputs"}, {"TITLE", "title"}};
    return evd_ctl_list(ctl, EVD_CTL_PATH_LIST_CONFLICTS, first_id(ctl), columns, EVD_COUNT_OF(columns));
}

const struct evd_ctl_verb evd_ctl_verb_conflict_list = {
    ON_ID("conflict list", "PROFILE", 1, EVD_CTL_READING, 0),
    .summary = "List the conflicts that await adjudication.",
    .run = list_conflicts,
};

/* The members that an adjudication and an overrule share. The caller owns *ret_body. */
static enum evd_ctl_exit begin_adjudication(struct evd_ctl *ctl, struct evd_text *ret_profile, json_t **ret_body) {
    struct evd_text profile, version;
    enum evd_ctl_exit status = look_up(ctl, EVD_CTL_PATH_GET_STAGE, first_id(ctl), "profileId", &profile);
    if (status != EVD_CTL_DONE) return status;
    if (profile.size_bytes == 0) return EVD_CTL_FAIL(ctl, "This stage has no screening profile.");
    status = look_up(ctl, EVD_CTL_PATH_GET_PROFILE, profile.bytes, "publishedVersion", &version);
    if (status != EVD_CTL_DONE) return status;
    *ret_profile = profile;
    *ret_body = json_pack("{s:I, s:s, s:s*}", "profileVersion", number_in(version), "decision",
                          evd_ctl_value(ctl, EVD_CTL_OPTION_DECISION), "reason",
                          evd_ctl_value(ctl, EVD_CTL_OPTION_EXCLUSION_REASON));
    return EVD_CTL_DONE;
}

static enum evd_ctl_exit send_adjudication(struct evd_ctl *ctl, json_t *body) {
    struct evd_ctl_call call = evd_ctl_call_of(ctl, EVD_CTL_PATH_ADJUDICATE, first_id(ctl), NULL);
    return evd_ctl_make(ctl, &call, body, evd_ctl_id(ctl, EVD_CTL_OPTION_STUDY));
}

static enum evd_ctl_exit resolve_conflict(struct evd_ctl *ctl) {
    struct evd_text profile = {0};
    json_t *body = NULL;
    if (ctl->operand_count < 3) return evd_ctl_misuse(ctl, "Give the stage and the ids of the conflicting votes.");
    enum evd_ctl_exit status = begin_adjudication(ctl, &profile, &body);
    if (status != EVD_CTL_DONE) return status;
    json_object_set_new(body, "inputs", further_ids(ctl));
    return send_adjudication(ctl, body);
}

const struct evd_ctl_verb evd_ctl_verb_conflict_resolve = {
    ON_ID("conflict resolve", "STAGE VOTE...", EVD_CTL_OPERANDS - 2, EVD_CTL_CHANGING | EVD_CTL_TAKES(EXCLUSION_REASON),
          EVD_CTL_TAKES(STUDY) | EVD_CTL_TAKES(DECISION)),
    .summary = "Adjudicate a conflict.",
    .details = "The votes are the ids that `conflict list` prints. It is refused if one was corrected since.",
    .run = resolve_conflict,
};

static enum evd_ctl_exit reopen_conflict(struct evd_ctl *ctl) {
    if (ctl->operand_count < 2) return evd_ctl_misuse(ctl, "Give the stage and the id of the adjudication.");
    struct evd_ctl_call call = evd_ctl_call_of(ctl, EVD_CTL_PATH_WITHDRAW_ADJUDICATION, first_id(ctl), NULL);
    json_t *body = json_pack("{s:s}", "baseDecision", evd_ctl_canonical_id(ctl, ctl->operands[1]));
    return evd_ctl_make(ctl, &call, body, evd_ctl_id(ctl, EVD_CTL_OPTION_STUDY));
}

const struct evd_ctl_verb evd_ctl_verb_conflict_reopen = {
    ON_ID("conflict reopen", "STAGE ADJUDICATION", 2, EVD_CTL_CHANGING, EVD_CTL_TAKES(STUDY)),
    .summary = "Undo an adjudication.",
    .details = "Its id is the adjudicationId in the export of outcomes.",
    .run = reopen_conflict,
};

static enum evd_ctl_exit overrule_outcome(struct evd_ctl *ctl) {
    struct evd_text profile = {0};
    struct evd_ctl_answer response;
    json_t *body = NULL;
    enum evd_ctl_exit status = begin_adjudication(ctl, &profile, &body);
    if (status != EVD_CTL_DONE) return status;
    struct evd_ctl_call call = evd_ctl_call_of(ctl, EVD_CTL_PATH_GET_SCREENING, profile.bytes, NULL);
    status = evd_ctl_ask(ctl, &call, &response);
    if (status != EVD_CTL_DONE) {
        json_decref(body);
        return status;
    }
    json_t *outcome = json_object_get(response.json, "outcome");
    json_object_set_new(body, "inputs", json_incref(json_object_get(outcome, "inputs")));
    const char *base = evd_ctl_base_value(ctl, "the study's adjudicationId in the export of outcomes");
    if (base != NULL) json_object_set_new(body, "baseDecision", json_string(base));
    json_object_set_new(body, "overruleReason", json_string(evd_ctl_value(ctl, EVD_CTL_OPTION_REASON)));
    bool is_pending = outcome == NULL || strcmp(evd_ctl_member(outcome, "finalResult"), "Pending") == 0;
    evd_ctl_answer_done(&response);
    if (!is_pending) return send_adjudication(ctl, body);
    json_decref(body);
    return EVD_CTL_FAIL(ctl, "This study still needs votes, so it has no outcome to overrule.");
}

const struct evd_ctl_verb evd_ctl_verb_conflict_overrule = {
    ON_ID("conflict overrule", "STAGE", 1,
          EVD_CTL_CHANGING | EVD_CTL_TAKES(BASE_VALUE) | EVD_CTL_TAKES(EXCLUSION_REASON),
          EVD_CTL_TAKES(STUDY) | EVD_CTL_TAKES(DECISION) | EVD_CTL_TAKES(REASON)),
    .summary = "Overrule a study's screening outcome.",
    .details = "It works also where the votes agree. They are kept. To replace an adjudication, give its id as --base.",
    .run = overrule_outcome,
};

static enum evd_ctl_exit list_claims(struct evd_ctl *ctl) {
    static const struct evd_ctl_column columns[] = {
        {"STUDY", "studyId"}, {"REVIEWER", "reviewerId"}, {"KIND", "kind"}, {"UNTIL", "leaseExpiresAt"}};
    json_t *studies;
    enum evd_ctl_exit status = evd_ctl_ask_all(ctl, EVD_CTL_PATH_LIST_CLAIMS, first_id(ctl), &studies);
    if (status != EVD_CTL_DONE) return status;
    json_t *claims = json_array();
    for (size_t i = 0; i < json_array_size(studies); i++)
        json_array_extend(claims, json_object_get(json_array_get(studies, i), "claims"));
    evd_ctl_show_table(ctl, claims, columns, EVD_COUNT_OF(columns));
    json_decref(claims);
    json_decref(studies);
    return EVD_CTL_DONE;
}

const struct evd_ctl_verb evd_ctl_verb_claim_list = {
    ON_ID("claim list", "STAGE", 1, EVD_CTL_READING, 0),
    .summary = "List who holds which study, and until when.",
    .run = list_claims,
};

static enum evd_ctl_exit release_claim(struct evd_ctl *ctl) {
    struct evd_ctl_call call = evd_ctl_call_of(ctl, EVD_CTL_PATH_RELEASE_CLAIM, first_id(ctl), NULL);
    return evd_ctl_make(ctl, &call, json_pack("{s:s}", "reviewerId", evd_ctl_id(ctl, EVD_CTL_OPTION_REVIEWER)),
                        evd_ctl_id(ctl, EVD_CTL_OPTION_STUDY));
}

const struct evd_ctl_verb evd_ctl_verb_claim_release = {
    ON_ID("claim release", "STAGE", 1, EVD_CTL_CHANGING, EVD_CTL_TAKES(STUDY) | EVD_CTL_TAKES(REVIEWER)),
    .summary = "Release a reviewer's claim. Their draft is kept.",
    .run = release_claim,
};

/* Each request has a key derived from its plan version, so a repeated run replays the parts that succeeded. */
static enum evd_ctl_exit open_parts(struct evd_ctl *ctl, json_int_t plan, size_t wanted) {
    size_t opened = 0;
    bool opens_all = evd_ctl_has(ctl, EVD_CTL_OPTION_ALL);
    ctl->repeat = evd_text_print(&ctl->arena, " --plan-version %lld", (long long)plan).bytes;
    for (bool more = true; more; plan++) {
        size_t count = wanted - opened;
        const char *step = evd_text_print(&ctl->arena, "batch %lld", (long long)plan).bytes;
        struct evd_ctl_call call = evd_ctl_call_of(ctl, EVD_CTL_PATH_OPEN_BATCH, first_id(ctl), step);
        struct evd_ctl_answer response;
        json_t *body = json_pack("{s:I, s:s*, s:o}", "planVersion", plan, "reviewerId",
                                 evd_ctl_id(ctl, EVD_CTL_OPTION_REVIEWER), wanted > 0 ? "count" : "studies",
                                 wanted > 0 ? json_integer((json_int_t)count) : further_ids(ctl));
        if (opens_all) json_object_set_new(body, "all", json_true());
        enum evd_ctl_exit status = evd_ctl_send(ctl, &call, body, &response);
        if (status != EVD_CTL_DONE) return status;
        if (count > EVD_LIMIT_STUDY_BATCH) {
            const char *operation =
                evd_text_print(&ctl->arena, "%s", evd_ctl_member(response.json, "operationId")).bytes;
            evd_ctl_answer_done(&response);
            return evd_ctl_follow(ctl, EVD_CTL_PATH_GET_OPERATION, operation, NULL);
        }
        size_t added = json_array_size(json_object_get(response.json, "studies"));
        opened += added;
        more = opened < wanted && json_is_true(json_object_get(response.json, "more"));
        const char *amount = opens_all ? "all" : evd_text_print(&ctl->arena, "%zu", opened).bytes;
        if (!evd_ctl_print_json(ctl, &response)) (void)printf("%s opened%s\n", amount, more ? " so far" : "");
        evd_ctl_answer_done(&response);
    }
    return EVD_CTL_DONE;
}

static enum evd_ctl_exit open_batch(struct evd_ctl *ctl) {
    size_t wanted = evd_ctl_number(ctl, EVD_CTL_OPTION_SAMPLE, 0);
    struct evd_text plan = evd_text_from(evd_ctl_value(ctl, EVD_CTL_OPTION_PLAN_VERSION));
    if ((wanted > 0) + (ctl->operand_count > 1) + evd_ctl_has(ctl, EVD_CTL_OPTION_ALL) != 1)
        return evd_ctl_misuse(ctl, "Give either --count or the ids of studies, or --all.");
    enum evd_ctl_exit status = plan.size_bytes > 0
                                   ? EVD_CTL_DONE
                                   : look_up(ctl, EVD_CTL_PATH_LIST_POOL_EVENTS, first_id(ctl), "planVersion", &plan);
    return status == EVD_CTL_DONE ? open_parts(ctl, number_in(plan), wanted) : status;
}

const struct evd_ctl_verb evd_ctl_verb_batch_open = {
    ON_ID("batch open", "STAGE [STUDY...]", EVD_CTL_OPERANDS - 2,
          EVD_CTL_CHANGING | EVD_CTL_TAKES(SAMPLE) | EVD_CTL_TAKES(ALL) | EVD_CTL_TAKES(REVIEWER) |
              EVD_CTL_TAKES(PLAN_VERSION),
          0),
    .summary = "Open studies to a stage's reviewers, or grant them to one.",
    .details = "From then on the stage offers only studies that were opened or granted. --all ends that.",
    .example = "evidencectl batch open $STAGE --count 200",
    .run = open_batch,
};

static enum evd_ctl_exit list_batches(struct evd_ctl *ctl) {
    static const struct evd_ctl_column columns[] = {
        {"TIME", "at"}, {"KIND", "kind"}, {"BY", "actorId"}, {"REVIEWER", "reviewerId"}};
    return evd_ctl_list(ctl, EVD_CTL_PATH_LIST_POOL_EVENTS, first_id(ctl), columns, EVD_COUNT_OF(columns));
}

const struct evd_ctl_verb evd_ctl_verb_batch_list = {
    ON_ID("batch list", "STAGE", 1, EVD_CTL_READING, 0),
    .summary = "List a stage's batches, grants and released claims.",
    .run = list_batches,
};
