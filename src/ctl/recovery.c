/*
 * `recovery apply`: import the missing studies, then load and adopt the missing work.
 *
 * Every run compares the export with the live project, so it needs no saved state to resume.
 */
#include "recovery.h"

#include "evidenced/base/array.h"

#define NO_BODY EVD_TEXT("")

enum result { RECOVERED, PRESENT, DIFFERENT, LEFT_OUT, RESULTS };
static const char *const results[RESULTS] = {"recovered", "present", "different", "left out"};

struct plan {
    struct evd_recovery *run;
    struct evd_arena *arena;
    bool is_dry;
    json_t *studies; /* study id -> the live study that takes its work; "" if it was removed */
    json_t *added;   /* the set of studies that this run imports */
    json_t *members;
    json_t *live, *planned; /* work_key -> rows */
    json_t *counts, *lines; /* the report */
    size_t left_out;
};

static const struct evd_ctl_column line_columns[] = {{"KIND", "kind"},           {"STUDY", "studyId"},
                                                     {"REVIEWER", "reviewerId"}, {"QUESTION", "question|column"},
                                                     {"RESULT", "result"},       {"WHY", "message"}};

static void record(struct plan *plan, const struct evd_recovery_item *item, enum result result, const char *why) {
    if (evd_recovery_find(plan->counts, "kind", item->kind) == NULL)
        (void)json_array_append_new(plan->counts, json_pack("{s:s, s:i, s:i, s:i, s:i}", "kind", item->kind, results[0],
                                                            0, results[1], 0, results[2], 0, results[3], 0));
    json_t *count = json_object_get(evd_recovery_find(plan->counts, "kind", item->kind), results[result]);
    (void)json_integer_set(count, json_integer_value(count) + 1);
    plan->left_out += result == LEFT_OUT;
    if (why != NULL)
        (void)json_array_append_new(plan->lines,
                                    json_pack("{s:s, s:s, s:s*, s:s, s:s}", "kind", item->kind, "studyId", item->study,
                                              "reviewerId", item->reviewer, "result", results[result], "message", why));
}

/* Returns the operation's report. Fails the run, with the report's problems, unless the operation succeeded. */
static json_t *require_success(struct evd_recovery *run, const json_t *operation, const char *member) {
    static const char *const lists[] = {"refusals", "busyStudies", "problems"};
    json_t *report = json_object_get(json_object_get(operation, "result"), member);
    if (operation == NULL || evd_recovery_is(operation, "status", "succeeded")) return report;
    for (size_t i = 0; i < EVD_COUNT_OF(lists); i++)
        evd_ctl_show_table(run->ctl, json_object_get(report, lists[i]), line_columns, EVD_COUNT_OF(line_columns));
    evd_ctl_complain(run->ctl, "Operation %s (%s) did not succeed: %s. %s", evd_ctl_member(operation, "id"), member,
                     evd_ctl_cell(run->ctl, operation, "refusal|phase|status").bytes,
                     evd_ctl_member(report, "message"));
    run->status = EVD_CTL_REFUSED;
    return NULL;
}

/* An interrupted run may have left an operation running, and creating a stage starts one. */
static void await_operations(struct evd_recovery *run) {
    const json_t *operations = evd_recovery_list(run, EVD_CTL_PATH_LIST_OPERATIONS, NULL, "");
    for (size_t i = 0; i < json_array_size(operations); i++)
        if (evd_recovery_is(json_array_get(operations, i), "status", "running"))
            (void)evd_recovery_request(run, EVD_CTL_PATH_GET_OPERATION,
                                       evd_ctl_member(json_array_get(operations, i), "id"), "", NO_BODY);
}

static json_t *published(struct evd_recovery *run, enum evd_ctl_path path, const char *option, const char *id) {
    if (id == NULL || run->status != EVD_CTL_DONE) return NULL;
    json_t *definition = evd_recovery_request(run, path, id, "", NO_BODY);
    if (definition != NULL && evd_recovery_is(definition, "publishedVersionId", "")) run->status = EVD_CTL_NOT_FOUND;
    if (run->status == EVD_CTL_NOT_FOUND)
        evd_ctl_complain(run->ctl, "The live project has no published %s %s. Publish one, and name it with --%s.",
                         path == EVD_CTL_PATH_GET_FORM ? "form" : "profile", id, option);
    return definition;
}

static const char *required_profile(const struct evd_recovery *run) {
    const char *id = evd_ctl_id(run->ctl, EVD_CTL_OPTION_REQUIRES_INCLUDE);
    return id != NULL ? id : json_string_value(json_object_get(run->stage, "requiresInclude"));
}

static void read_definitions(struct evd_recovery *run) {
    struct evd_ctl *ctl = run->ctl;
    if (evd_ctl_has(ctl, EVD_CTL_OPTION_FORM)) run->form_id = evd_ctl_id(ctl, EVD_CTL_OPTION_FORM);
    if (evd_ctl_has(ctl, EVD_CTL_OPTION_PROFILE)) run->profile_id = evd_ctl_id(ctl, EVD_CTL_OPTION_PROFILE);
    run->profile = published(run, EVD_CTL_PATH_GET_PROFILE, "profile", run->profile_id);
    (void)published(run, EVD_CTL_PATH_GET_PROFILE, "requires-include", required_profile(run));
    run->form = published(run, EVD_CTL_PATH_GET_FORM, "form", run->form_id);
    if (run->form == NULL) return;
    const char *version =
        evd_text_print(&ctl->arena, "/versions/%s", evd_ctl_member(run->form, "publishedVersionId")).bytes;
    run->questions =
        json_object_get(evd_recovery_request(run, EVD_CTL_PATH_GET_FORM, run->form_id, version, NO_BODY), "questions");
}

/* Studies. */

static void read_studies(struct plan *plan) {
    struct evd_text file = evd_recovery_download(plan->run, EVD_CTL_PATH_EXPORT_STUDIES, "?idsOnly=true");
    for (struct evd_recovery_csv *csv = evd_recovery_csv_new(plan->run, file); evd_recovery_csv_next(csv);)
        (void)json_object_set(
            plan->studies, evd_ctl_member(csv->row, "study/id"),
            json_object_get(csv->row, evd_recovery_is(csv->row, "status", "active") ? "study/id" : "mergedInto"));
}

static void map_study(struct plan *plan, const char *id, const json_t *row, bool is_probe) {
    const struct evd_recovery_item item = {.kind = "study", .study = id};
    const char *target = evd_recovery_is(row, "studyId", "") ? id : evd_ctl_member(row, "studyId");
    if (evd_recovery_is(row, "result", "refused")) {
        record(plan, &item, LEFT_OUT, evd_ctl_member(row, "sentence"));
        target = "";
    } else if (json_object_get(plan->studies, target) != NULL) {
        record(plan, &item, PRESENT, NULL);
        target = evd_ctl_member(plan->studies, target);
    } else if (is_probe && !plan->is_dry) {
        return;
    } else {
        record(plan, &item, RECOVERED,
               evd_recovery_is(row, "result", "added") ? NULL : "The import matches it to another recovered study.");
        (void)json_object_set_new(plan->added, target, json_true());
    }
    (void)json_object_set_new(plan->studies, id, json_string(target));
}

/* A dry import comes first, as a probe: a real match would add a citation, and PRISMA would count it on every rerun. */
static void import_studies(struct plan *plan, bool is_probe) {
    static const char *const filters[] = {"?result=added", "?result=matched", "?result=refused"};
    struct evd_recovery *run = plan->run;
    struct evd_recovery_csv *csv = evd_recovery_csv_new(plan->run, run->files[EVD_RECOVERY_REFERENCES]);
    json_t *ids = evd_recovery_own(run, json_array());
    struct evd_buffer file, query;
    evd_buffer_init(&file, plan->arena, 0);
    evd_buffer_add_text(&file, csv->line);
    while (evd_recovery_csv_next(csv)) {
        const char *id = evd_ctl_member(csv->row, "studyId");
        if (json_object_get(plan->studies, id) == NULL) {
            evd_buffer_add_text(&file, csv->line);
            (void)json_array_append_new(ids, json_string(id));
        } else if (is_probe) {
            record(plan, &(struct evd_recovery_item){.kind = "study"}, PRESENT, NULL);
        }
    }
    if (json_array_size(ids) == 0) return;
    evd_buffer_init(&query, plan->arena, 0);
    /* A search would merge live studies unasked, and recovered ones before their work is loaded. */
    evd_buffer_print(&query, "?skipRefused=true&findDuplicates=false%s", is_probe ? "&dryRun=true" : "");
    evd_ctl_query(&query, "source", evd_text_from(run->name));
    evd_buffer_add_byte(&query, '\0');
    const json_t *import =
        evd_recovery_request(run, EVD_CTL_PATH_CREATE_IMPORT, NULL, (const char *)query.bytes, evd_buffer_text(&file));
    (void)require_success(run, import, "import");
    for (size_t i = 0; i < EVD_COUNT_OF(filters); i++) {
        const json_t *rows =
            evd_recovery_list(run, EVD_CTL_PATH_LIST_OPERATION_ROWS, evd_ctl_member(import, "id"), filters[i]);
        for (size_t at = 0; at < json_array_size(rows); at++) {
            const json_t *row = json_array_get(rows, at);
            size_t index = (size_t)json_integer_value(json_object_get(row, "place")) - 2; /* the header is row 1 */
            if (index < json_array_size(ids))
                map_study(plan, json_string_value(json_array_get(ids, index)), row, is_probe);
        }
    }
}

/* Votes and sessions. */

static const char *work_key(struct plan *plan, const struct evd_recovery_item *item, const char *study) {
    bool is_personal = strcmp(item->kind, "adjudication") != 0;
    return evd_text_print(plan->arena, "%s %s %s", item->kind, study, is_personal ? item->reviewer : "").bytes;
}

/* Exports omit unfinished and withdrawn sessions and uncounted votes, but those would block the adoption too. */
static bool has_unexported_work(struct plan *plan, const struct evd_recovery_item *item, const char *study) {
    if (json_object_get(plan->added, study) != NULL) return false;
    struct evd_ctl scratch = *plan->run->ctl; /* the same connection, with an arena for just this response */
    struct evd_recovery query = {.ctl = &scratch};
    evd_arena_init(&scratch.arena, EVD_CTL_ANSWER_BYTES);
    scratch.arena.escape = plan->arena->escape;
    bool is_found = false;
    if (strcmp(item->kind, "session") == 0) {
        const json_t *view = evd_recovery_request(&query, EVD_CTL_PATH_GET_STUDY, study, "", NO_BODY);
        const json_t *form =
            evd_recovery_find(json_object_get(view, "forms"), "formId", evd_ctl_member(plan->run->form, "id"));
        const json_t *member = evd_recovery_find(json_object_get(form, "members"), "reviewerId", item->reviewer);
        is_found = json_integer_value(json_object_get(member, "versionSeq")) > 0;
    } else {
        const char *suffix = evd_text_print(&scratch.arena, "/profiles/%s/history", plan->run->profile_id).bytes;
        const json_t *history = evd_recovery_list(&query, EVD_CTL_PATH_GET_STUDY, study, suffix);
        for (size_t i = 0; i < json_array_size(history); i++)
            is_found |=
                evd_recovery_is(json_object_get(json_array_get(history, i), "cause"), "authorId", item->reviewer);
    }
    evd_arena_done(&scratch.arena);
    plan->run->status = query.status;
    return is_found;
}

/* A primary study may itself be merged or removed. */
static const char *live_study(const struct plan *plan, const char *exported) {
    const char *study = evd_ctl_member(plan->studies, exported);
    for (size_t hops = 0; hops < json_object_size(plan->studies); hops++) {
        const char *next = json_string_value(json_object_get(plan->studies, study));
        if (next == NULL || strcmp(next, study) == 0) break;
        study = next;
    }
    return study;
}

static void plan_item(struct plan *plan, const struct evd_recovery_item *item, struct evd_buffer *file) {
    const char *study = live_study(plan, item->study);
    const char *key = work_key(plan, item, study), *problem = item->problem;
    const json_t *live = json_object_get(plan->live, key);
    const json_t *member = evd_recovery_find(plan->members, "investigatorId", item->reviewer);
    if (problem == NULL && json_array_size(json_object_get(member, "roles")) == 0)
        problem = "The reviewer is not a member. Add them and run again.";
    if (json_object_get(plan->planned, key) != NULL)
        problem = "The reviewer's work on a duplicate study is recovered instead.";
    if (study[0] == '\0') problem = "The study was removed from the live project, or could not be imported.";
    if (json_equal(live, item->rows)) {
        record(plan, item, PRESENT, NULL);
    } else if (live != NULL || (problem == NULL && has_unexported_work(plan, item, study))) {
        record(plan, item, DIFFERENT, "The live project has another version, which stays.");
    } else if (problem != NULL) {
        record(plan, item, LEFT_OUT, problem);
    } else {
        record(plan, item, RECOVERED, item->loss);
        (void)json_object_set(plan->planned, key, item->rows);
        for (void *at = json_object_iter(item->rows); at != NULL; at = json_object_iter_next(item->rows, at))
            evd_buffer_print(file, "%s,%s%s\n", study, item->reviewer, json_object_iter_key(at));
    }
}

/* The stage that an earlier run left unadopted, or else a new one. */
static const char *external_stage(struct evd_recovery *run) {
    const json_t *stages = evd_recovery_list(run, EVD_CTL_PATH_LIST_STAGES, NULL, "");
    for (size_t i = 0; i < json_array_size(stages); i++) {
        const json_t *stage = json_array_get(stages, i);
        if (evd_recovery_is(stage, "name", run->name) && evd_recovery_is(stage, "source", "external") &&
            evd_recovery_is(stage, "formId", evd_ctl_member(run->form, "id")) &&
            evd_recovery_is(stage, "profileId", evd_ctl_member(run->profile, "id")))
            return evd_ctl_member(stage, "id");
    }
    struct evd_ctl_call call = {0};
    if (run->status == EVD_CTL_DONE)
        run->status = evd_ctl_set_body(run->ctl, &call,
                                       json_pack("{s:s, s:s, s:s*, s:s*, s:s?}", "name", run->name, "source",
                                                 "external", "formId", run->form_id, "profileId", run->profile_id,
                                                 "requiresInclude", required_profile(run)));
    const json_t *created = evd_recovery_request(run, EVD_CTL_PATH_CREATE_STAGE, NULL, "", call.body);
    await_operations(run);
    return evd_ctl_member(created, "id");
}

static void adopt(struct evd_recovery *run, const char *query, struct evd_text file) {
    const char *stage = external_stage(run);
    const json_t *load = evd_recovery_request(run, EVD_CTL_PATH_LOAD_EXTERNAL_DATA, stage, query, file);
    json_int_t changed = json_integer_value(json_object_get(require_success(run, load, "bulkUpdate"), "changed"));
    const json_t *report =
        require_success(run, evd_recovery_request(run, EVD_CTL_PATH_ADOPT_STAGE, stage, "", NO_BODY), "adoption");
    if (run->status == EVD_CTL_REFUSED && changed > 0) {
        /* Rows left in the stage would block the next run if a reviewer redoes that work in the meantime. */
        struct evd_recovery undo = {.ctl = run->ctl};
        (void)require_success(
            &undo, evd_recovery_request(&undo, EVD_CTL_PATH_UNDO_BULK_UPDATE, evd_ctl_member(load, "id"), "", NO_BODY),
            "bulkUpdate");
    }
    json_int_t incomplete = json_integer_value(json_object_get(report, "incompleteSessions"));
    if (report != NULL) (void)printf("Adopted the stage \"%s\".\n", run->name);
    if (incomplete > 0)
        (void)printf("Recovered sessions that their reviewers must complete again: %lld.\n", incomplete);
}

static void recover_work(struct plan *plan) {
    struct evd_recovery *run = plan->run;
    struct evd_text decisions = evd_recovery_export(run, EVD_RECOVERY_DECISIONS);
    const struct evd_recovery_item *item = evd_recovery_items(run, evd_ctl_member(run->profile, "id"), decisions,
                                                              evd_recovery_export(run, EVD_RECOVERY_ANSWERS));
    for (; item != NULL; item = item->next)
        (void)json_object_set(plan->live, work_key(plan, item, item->study), item->rows);
    struct evd_buffer file;
    evd_buffer_init(&file, plan->arena, 0);
    const char *query = evd_recovery_header(run, &file);
    item = evd_recovery_items(run, evd_ctl_member(run->stage, "profileId"), run->files[EVD_RECOVERY_DECISIONS],
                              run->files[EVD_RECOVERY_ANSWERS]);
    for (; item != NULL && run->status == EVD_CTL_DONE; item = item->next)
        plan_item(plan, item, &file);
    if (!plan->is_dry && json_object_size(plan->planned) > 0) adopt(run, query, evd_buffer_text(&file));
}

static enum evd_ctl_exit report(struct evd_ctl *ctl, const struct plan *plan) {
    static const struct evd_ctl_column columns[] = {{"KIND", "kind"},
                                                    {"RECOVERED", "recovered"},
                                                    {"PRESENT", "present"},
                                                    {"DIFFERENT", "different"},
                                                    {"LEFT OUT", "left out"}};
    if (plan->is_dry) evd_ctl_print_line("Dry run: nothing was changed.");
    evd_ctl_show_table(ctl, plan->counts, columns, EVD_COUNT_OF(columns));
    evd_ctl_print_line("Gold, quotes, unfinished sessions and earlier versions are not part of a recovery.");
    evd_ctl_show_table(ctl, plan->lines, line_columns, EVD_COUNT_OF(line_columns));
    return plan->left_out == 0 ? EVD_CTL_DONE : EVD_CTL_FAIL(ctl, "Records left out: %zu.", plan->left_out);
}

static enum evd_ctl_exit apply(struct evd_ctl *ctl) {
    struct evd_recovery run = {.ctl = ctl};
    struct plan plan = {.run = &run,
                        .arena = &ctl->arena,
                        .is_dry = evd_ctl_has(ctl, EVD_CTL_OPTION_DRY_RUN),
                        .studies = evd_recovery_own(&run, json_object()),
                        .added = evd_recovery_own(&run, json_object()),
                        .live = evd_recovery_own(&run, json_object()),
                        .planned = evd_recovery_own(&run, json_object()),
                        .counts = evd_recovery_own(&run, json_array()),
                        .lines = evd_recovery_own(&run, json_array())};
    evd_recovery_read(&run);
    await_operations(&run);
    plan.members = evd_recovery_list(&run, EVD_CTL_PATH_LIST_MEMBERS, NULL, "");
    read_definitions(&run);
    read_studies(&plan);
    if (run.status != EVD_CTL_DONE) return run.status;
    import_studies(&plan, true);
    if (!plan.is_dry) import_studies(&plan, false);
    recover_work(&plan);
    if (run.status == EVD_CTL_DONE) return report(ctl, &plan);
    evd_ctl_add(ctl, "The recovery is unfinished. It is safe to run it again.");
    return run.status;
}

const struct evd_ctl_verb evd_ctl_verb_recovery_apply = {
    EVD_CTL_PROJECT_VERB("recovery apply", "DIRECTORY", DIRECTORY, 1,
                         EVD_CTL_ASKING | EVD_CTL_TAKES(DRY_RUN) | EVD_CTL_TAKES(FORM) | EVD_CTL_TAKES(PROFILE) |
                             EVD_CTL_TAKES(REQUIRES_INCLUDE),
                         0),
    .summary = "Add the studies, votes and sessions that the live project has lost.",
    .details = "DIRECTORY comes from `recovery export`. Nothing is overwritten, and a second run adds nothing twice. "
               "Records that cannot be recovered are listed, and the exit status is then 1. If a form or profile "
               "was lost too, create it again and give its new id.",
    .run = apply,
};
