/* Steps of the administrator on definitions, stages, members and the whole project. */
#include "steps.h"

#include "evidenced/base/array.h"
#include "evidenced/commands/plans.h"

enum { FIRST_STUDIES = 5 };

static const char *consensus(const struct chain *chain) {
    return chain->release == NULL ? ",\"consensus\":true" : "";
}

static const char *definition(struct chain *chain, unsigned mode) {
    static const char *const modes[MODES] = {"single", "dual", "tieBreak", "majority"};
    const char *panel =
        mode == MAJORITY ? evd_text_print(&chain->arena, ",\"reviewers\":%u", chain_panel(chain)).bytes : "";
    return evd_text_print(&chain->arena, "{\"criteria\":\"Step %u\",\"agreement\":{\"mode\":\"%s\"%s%s}}", chain->step,
                          modes[mode], consensus(chain), panel)
        .bytes;
}

static unsigned draw_mode(struct chain *chain) {
    return chain->team == 1 ? SINGLE : below(chain, MODES);
}

/* Nobody answers the list of outcomes. It is there from the first correction on, as release 0.2.0 has no such list. */
static const char *questions(struct chain *chain, unsigned option, unsigned unit) {
    const struct evd_text outcomes =
        evd_text_print(&chain->arena,
                       ",{\"id\":\"outcome\",\"label\":\"Outcome\",\"kind\":\"unit\",\"measures\":\"outcome\"},"
                       "{\"id\":\"listed\",\"unit\":\"outcome\",\"label\":\"Which\",\"kind\":\"choice\",\"measures\":"
                       "\"listedOutcome\",\"options\":"
                       "[{\"id\":\"pain\",\"label\":\"Pain\",\"outcome\":{\"type\":\"meanSd\",\"unit\":\"u%u\"}}]}",
                       unit);
    return evd_text_print(&chain->arena,
                          "[{\"id\":\"q\",\"label\":\"Step %u\",\"kind\":\"choice\",\"required\":true,\"options\":"
                          "[{\"id\":\"o%u\",\"label\":\"O\"},{\"id\":\"other\",\"label\":\"Other\"}]}%s]",
                          chain->step, option, unit > 0 ? outcomes.bytes : "")
        .bytes;
}

/* Mostly a mild one, so that work survives. */
static struct policy draw_policy(struct chain *chain) {
    struct policy policy = {.completed = below(chain, 2) == 0 ? KEEP : below(chain, TREATMENTS)};
    policy.incomplete = below(chain, 2) == 0 ? KEEP : NEEDS_UPDATING;
    policy.overrides_earlier = below(chain, 3) == 0;
    return policy;
}

static struct policy asking_policy(struct chain *chain) {
    struct policy policy = {.asks_additions = true, .overrides_earlier = below(chain, 3) == 0};
    memcpy(policy.is_excused, chain->has_left, sizeof policy.is_excused);
    return policy;
}

const char *chain_policy_json(struct chain *chain, struct policy policy) {
    static const char *const completed[TREATMENTS] = {"keepCounted", "needsUpdating", "notCounted"};
    const char *declined = chain->release == NULL ? ",\"askAdditions\":false" : ""; /* a release asks only on request */
    return evd_text_print(&chain->arena, "{\"completed\":\"%s\",\"incomplete\":\"%s\",\"overridesEarlier\":%s%s}",
                          completed[policy.completed], policy.incomplete == KEEP ? "keep" : "needsUpdating",
                          policy.overrides_earlier ? "true" : "false",
                          policy.asks_additions ? ",\"askAdditions\":true" : declined)
        .bytes;
}

bool step_open_batch(struct chain *chain, struct target at) {
    struct chain_stage *stage = &chain->stages[at.stage];
    bool opens_all = stage->is_batched && below(chain, 2) == 0;
    if (!chain_try(chain, &evd_command_open_batch, ADMIN,
                   json_of("{'planVersion':%u,%s}", stage->batches, opens_all ? "'all':true" : "'count':2")))
        return false;
    stage->batches++;
    stage->is_batched = !opens_all;
    return true;
}

static long long head_version(struct chain *chain, const struct evd_command *get) {
    return json_integer_value(json_object_get(chain_must(chain, get, ADMIN, NULL), "version"));
}

bool step_republish_profile(struct chain *chain, struct target at) {
    struct chain_stage *stage = &chain->stages[at.stage];
    unsigned mode = draw_mode(chain);
    struct policy policy = draw_policy(chain);
    if (stage->published == MAX_VERSIONS ||
        !chain_try(chain, &evd_command_edit_profile, ADMIN,
                   json_of("{'baseVersion':%lld,'definition':%s}", head_version(chain, &evd_command_get_profile),
                           definition(chain, mode))) ||
        !chain_try(chain, &evd_command_publish_profile, ADMIN,
                   json_of("{'baseVersion':%lld,'policy':%s}", head_version(chain, &evd_command_get_profile),
                           chain_policy_json(chain, policy))))
        return false;
    stage->mode = mode;
    stage->policies[++stage->published] = policy;
    return true;
}

bool step_recheck(struct chain *chain, struct target at) {
    struct chain_stage *stage = &chain->stages[at.stage];
    const bool of_inclusions = below(chain, 2) == 0;
    const struct expected before = chain_expected(chain);
    if (stage->published == MAX_VERSIONS ||
        !chain_try(chain, &evd_command_edit_profile, ADMIN,
                   json_of("{'baseVersion':%lld,'definition':%s}", head_version(chain, &evd_command_get_profile),
                           definition(chain, stage->mode))) ||
        !chain_try(chain, &evd_command_publish_profile, ADMIN,
                   json_of("{'baseVersion':%lld,'policy':{'completed':'keepCounted','recheck':{'decision':'%s'}}}",
                           head_version(chain, &evd_command_get_profile), of_inclusions ? "include" : "exclude")))
        return false;
    stage->policies[++stage->published] = (struct policy){.completed = KEEP, .incomplete = KEEP, .rechecks = true};
    const struct expected after = chain_expected(chain);
    const study_set *was = before.stages[at.stage].results, *is = after.stages[at.stage].results;
    const enum result reopened = of_inclusions ? INCLUDED : EXCLUDED, kept = of_inclusions ? EXCLUDED : INCLUDED;
    expect_set(chain, "rechecked studies with a vote that counts", was[reopened] & before.present & ~is[UNTOUCHED], 0);
    expect_set(chain, "other decisions that a recheck undid", was[kept] & before.present & ~is[kept], 0);
    return true;
}

static bool edit_form(struct chain *chain, unsigned option, unsigned unit) {
    return chain->stages[EXTRACTION].published < MAX_VERSIONS &&
           chain_try(chain, &evd_command_edit_form, ADMIN,
                     json_of("{'baseVersion':%lld,'questions':%s}", head_version(chain, &evd_command_get_form),
                             questions(chain, option, unit)));
}

/* more: further members of the request, each after a comma. */
static bool publish_form(struct chain *chain, struct policy policy, const char *more) {
    struct chain_stage *stage = &chain->stages[EXTRACTION];
    if (!chain_try(chain, &evd_command_publish_form, ADMIN,
                   json_of("{'baseVersion':%lld,'policy':%s%s}", head_version(chain, &evd_command_get_form),
                           chain_policy_json(chain, policy), more)))
        return false;
    stage->policies[++stage->published] = policy;
    return true;
}

bool step_republish_form(struct chain *chain, struct target at) {
    (void)at;
    return edit_form(chain, chain->option, chain->unit) && publish_form(chain, draw_policy(chain), "");
}

bool step_ask_additions(struct chain *chain, struct target at) {
    (void)at;
    return edit_form(chain, chain->option, chain->unit) && publish_form(chain, asking_policy(chain), "");
}

bool step_correct_unit(struct chain *chain, struct target at) {
    const struct policy keep = {.completed = KEEP, .incomplete = KEEP};
    (void)at;
    if (!edit_form(chain, chain->option, chain->unit + 1)) return false;
    CHAIN_EXPECT(chain, chain->unit == 0 || !publish_form(chain, keep, ""), "unit %u changed unasked", chain->unit);
    if (!publish_form(chain, keep, ",\"correctedUnits\":[\"pain\"]")) return false;
    chain->unit++;
    return true;
}

bool step_map_option(struct chain *chain, struct target at) {
    const char *mapping =
        evd_text_print(&chain->arena, ",\"optionMappings\":[{\"questionId\":\"q\",\"from\":\"o%u\",\"to\":\"o%u\"}]",
                       chain->option, chain->option + 1)
            .bytes;
    (void)at;
    if (!edit_form(chain, chain->option + 1, chain->unit) || !publish_form(chain, draw_policy(chain), mapping))
        return false;
    chain->option++;
    chain->has_old_option |= chain_expected(chain).gold;
    return true;
}

bool step_revise_policy(struct chain *chain, struct target at) {
    struct chain_stage *stage = &chain->stages[at.stage];
    if (stage->published == 1) return false;
    bool is_form = at.stage == EXTRACTION;
    long long generation = is_form
                               ? BEHIND_READ(&chain->house, form, chain->ids.form, &chain->arena)->policy_generation
                               : BEHIND_READ(&chain->house, profile, stage->profile, &chain->arena)->policy_generation;
    unsigned version = 2 + below(chain, stage->published - 1);
    struct policy policy =
        is_form && chain->release == NULL && below(chain, 3) == 0 ? asking_policy(chain) : draw_policy(chain);
    if (!chain_try(chain, is_form ? &evd_command_revise_form_policy : &evd_command_revise_profile_policy, ADMIN,
                   json_of("{'publishedVersion':%u,'baseGeneration':%lld,'policy':%s}", version, generation,
                           chain_policy_json(chain, policy))))
        return false;
    stage->policies[version] = policy;
    return true;
}

bool step_complete_stage(struct chain *chain, struct target at) {
    if (chain->stages[at.stage].is_completed) return false;
    bool is_ready = json_is_true(json_object_get(chain_must(chain, &evd_command_get_readiness, ADMIN, NULL), "ready"));
    bool completed = chain_try(chain, &evd_command_complete_stage, ADMIN, json_of("{}"));
    CHAIN_EXPECT(chain, completed == is_ready, "readiness and completion of stage %u disagree", at.stage);
    return chain->stages[at.stage].is_completed = completed;
}

bool step_reopen_stage(struct chain *chain, struct target at) {
    if (!chain->stages[at.stage].is_completed) return false;
    chain_must(chain, &evd_command_reopen_stage, ADMIN, json_of("{'reason':'More work'}"));
    chain->stages[at.stage].is_completed = false;
    return true;
}

static evd_uuid create_profile(struct chain *chain, unsigned number, unsigned mode) {
    chain_must(chain, &evd_command_create_profile, ADMIN,
               json_of("{'name':'P%u','definition':%s}", number, definition(chain, mode)));
    chain->ids.profile = imports_id(&chain->last, "id");
    chain_must(chain, &evd_command_publish_profile, ADMIN, json_of("{'baseVersion':1}"));
    return chain->ids.profile;
}

/* While the spare stage exists, every study is in a stage of the form. */
bool step_add_spare_stage(struct chain *chain, struct target at) {
    (void)at;
    if (!evd_uuid_is_nil(chain->spare_stage)) return false;
    chain->spare_profile = create_profile(chain, STAGES, SINGLE);
    chain_must(chain, &evd_command_create_stage, ADMIN,
               json_of("{'name':'Spare','formId':%s,'clear':['requiresInclude']}", ID(chain->ids.form)));
    chain->spare_stage = imports_id(&chain->last, "id");
    return true;
}

bool step_delete_spare_stage(struct chain *chain, struct target at) {
    (void)at;
    if (evd_uuid_is_nil(chain->spare_stage)) return false;
    chain->ids.stage = chain->spare_stage;
    chain->ids.profile = chain->spare_profile;
    chain_must(chain, &evd_command_delete_stage, ADMIN, NULL);
    chain_must(chain, &evd_command_delete_profile, ADMIN, NULL);
    chain->spare_stage = evd_uuid_nil();
    return true;
}

long long chain_settings_version(struct chain *chain) {
    return json_integer_value(
        json_object_get(chain_must(chain, &evd_command_get_stage, ADMIN, NULL), "settingsVersion"));
}

bool step_try_to_break_chain(struct chain *chain, struct target at) {
    if (at.stage == ABSTRACTS && !evd_uuid_is_nil(chain->external_stage)) return false;
    CHAIN_EXPECT(chain,
                 !chain_try(chain, &evd_command_delete_stage, ADMIN, NULL) &&
                     !chain_try(chain, &evd_command_publish_stage_settings, ADMIN,
                                json_of("{'baseVersion':%lld,'clear':['profileId']}", chain_settings_version(chain))),
                 "stage %u has left the chain", at.stage);
    return true;
}

bool step_leave(struct chain *chain, struct target at) {
    if (at.who != chain->first_reviewer + chain->team - 1 || at.who == ADMIN || chain->has_left[at.who]) return false;
    chain_set_roles(chain, ADMIN, at.who, "");
    return chain->has_left[at.who] = true;
}

/* Also of a member who has left already. */
bool step_release_member(struct chain *chain, struct target at) {
    if (at.who != chain->first_reviewer + chain->team - 1 || at.who == ADMIN) return false;
    const struct expected before = chain_expected(chain);
    chain->ids.investigator = person(at.who);
    if (!chain_try(chain, &evd_command_release_member, ADMIN, json_of("{}"))) return false;
    chain->has_left[at.who] = true;
    for (unsigned version = 2; version <= chain->stages[EXTRACTION].published; version++)
        chain->stages[EXTRACTION].policies[version].is_excused[at.who] = true;
    const struct expected after = chain_expected(chain);
    expect_set(chain, "forms that a leaving member still holds",
               after.incomplete[at.who] | after.discounted[at.who] | after.drafted[at.who], 0);
    expect_set(chain, "a leaving member's finished forms", after.completed[at.who] & ~after.discounted[at.who],
               before.completed[at.who] & ~before.discounted[at.who]);
    /* A merged or removed record catches up with earlier rechecks whenever it is next written. */
    for (unsigned stage = 0; stage < PROFILES; stage++)
        expect_set(chain, "the decided studies after a member left", after.stages[stage].done & after.present,
                   before.stages[stage].done & before.present);
    return true;
}

/* Until the job has run, progress counts the studies instead of adding up the commands' changes. */
bool step_fold_progress(struct chain *chain, struct target at) {
    (void)at;
    chain_run_job(chain, &evd_job_fold_statistics);
    return true;
}

bool step_cite_export(struct chain *chain, struct target at) {
    static const struct citation exports[] = {
        {.command = &evd_command_export_screening},
        {.command = &evd_command_export_decisions},
        {.command = &evd_command_export_outcomes},
        {.command = &evd_command_export_studies},
        {.command = &evd_command_export_answers_csv},
        {.command = &evd_command_export_answers_csv, .parameter = "gold", .value = "true"},
        {.command = &evd_command_export_manifest},
        {.command = &evd_command_export_manifest, .parameter = "gold", .value = "true"},
    };
    (void)at;
    if (chain->citation_count == MAX_CITATIONS) return false;
    struct citation citation = exports[below(chain, EVD_COUNT_OF(exports))];
    citation.is_of_release = chain->release != NULL;
    /* The release's other exports also hold dormant work. */
    if (citation.is_of_release && citation.command != &evd_command_export_studies)
        citation = (struct citation){.command = &evd_command_export_decisions, .is_of_release = true};
    struct asked *asked = chain_request(chain, citation.command, OBSERVER, NULL);
    if (citation.parameter != NULL) asked = chain_with(chain, asked, citation.parameter, citation.value);
    if (citation.is_of_release) {
        release_cite(chain, asked, &citation);
    } else {
        evd_stamp cut;
        citation.file = chain_download(chain, asked, &cut);
        (void)snprintf(citation.as_of, sizeof citation.as_of, "%llu", (unsigned long long)cut);
    }
    chain->citations[chain->citation_count++] = citation;
    return true;
}

void chain_archive(struct chain *chain, bool is_archived) {
    chain_must(chain, &evd_command_set_enrolment, ADMIN, json_of("{'enrolled':%s}", is_archived ? "false" : "true"));
    chain->is_archived = is_archived;
}

bool step_archive_for_a_while(struct chain *chain, struct target at) {
    chain_archive(chain, true);
    CHAIN_EXPECT(chain, !chain_decide(chain, at, "include") && !step_remove_study(chain, at),
                 "study %u changed in an archived project", at.study);
    chain_check_readers(chain);
    chain_archive(chain, false);
    return true;
}

static void set_up_team(struct chain *chain) {
    static const unsigned teams[] = {REVIEWERS, REVIEWERS, 2, 1};
    /* Fewer than three need consensus, which 0.2.0 lacks. */
    chain->team = chain->release != NULL ? REVIEWERS : teams[chain->seed % EVD_COUNT_OF(teams)];
    chain->first_reviewer = chain->team == REVIEWERS ? RECONCILER : ADMIN;
    chain_set_roles(chain, ADMIN, OBSERVER, "'admin'");
    chain_set_roles(chain, ADMIN, ADMIN, chain_reviews(chain, ADMIN) ? "'admin','reviewer'" : "'admin'");
    for (unsigned who = RECONCILER; who < MEMBERS; who++)
        if (chain_reviews(chain, who))
            chain_set_roles(chain, ADMIN, who, who == RECONCILER ? "'reviewer','reconciler'" : "'reviewer'");
}

void chain_set_up(struct chain *chain) {
    struct chain_stage *stages = chain->stages;
    chain_must(chain, &evd_command_create_project, ADMIN, json_of("{'name':'Chain'}"));
    chain->house.project = chain->ids.project = imports_id(&chain->last, "id");
    chain->house.admin = person(ADMIN);
    set_up_team(chain);
    chain->target = chain->team == 1 || chain->seed % 3 == 0 ? 1 : 2;
    chain->cap = chain->target + below(chain, 2);
    chain_must(chain, &evd_command_create_form, ADMIN,
               json_of("{'name':'F'%s,'capacity':{'target':%u,'cap':%u},'questions':%s}", consensus(chain),
                       chain->target, chain->cap, questions(chain, 0, 0)));
    chain->ids.form = imports_id(&chain->last, "id");
    for (unsigned at = 0; at < STAGES; at++) {
        stages[at] = (struct chain_stage){.published = 1, .mode = draw_mode(chain)};
        if (at < PROFILES) stages[at].profile = create_profile(chain, at, stages[at].mode);
        chain_must(chain, &evd_command_create_stage, ADMIN,
                   json_of("{'name':'S%u','%s':%s%s%s}", at, at < PROFILES ? "profileId" : "formId",
                           ID(at < PROFILES ? stages[at].profile : chain->ids.form),
                           at == 0 ? "" : ",'requiresInclude':", at == 0 ? "" : ID(stages[at - 1].profile)));
        stages[at].id = imports_id(&chain->last, "id");
    }
    chain_must(chain, &evd_command_publish_form, ADMIN, json_of("{'baseVersion':2}"));
    while (chain->study_count < FIRST_STUDIES)
        (void)step_add_study(chain, (struct target){0});
}
