/*
 * The rows next-32, next-scale, next-scale-used, list-scale, command-scale, decide-10 and publish-scale. They share a
 * project of 1,000 studies and one of BENCH_REVIEW_SCALE (100,000), each with a screening stage and an extraction
 * stage.
 */
#include "connection.h"

#include <jansson.h>
#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

enum { SMALL = 1000, LARGE = 100000, CLIENTS = 32, VOTERS = 10, PUBLICATIONS = 5 };

static const char vote[] = "{\"profileVersion\":1,\"decision\":\"include\"}";

struct project {
    struct bench_asker asker;
    char path[64], form[BENCH_TEXT_BYTES], screening[BENCH_TEXT_BYTES], extraction[BENCH_TEXT_BYTES];
    char (*studies)[BENCH_TEXT_BYTES];
    unsigned size, decided, completed;
};

/* Requests {project}/{collection}[/{id}{tail}]. Takes `body`; NULL makes it a GET. */
static json_t *request(const struct project *project, const char *collection, const char *id, const char *tail,
                       json_t *body) {
    char path[BENCH_PATH_BYTES], *text = body == NULL ? NULL : json_dumps(body, 0), *response;
    (void)snprintf(path, sizeof path, "%s/%s%s%s%s", project->path, collection, id[0] == '\0' ? "" : "/", id, tail);
    project->asker.ask(project->asker.self, 0, path, NULL, text, &response);
    json_t *parsed = json_loads(response, 0, NULL);
    json_decref(body);
    free(response);
    free(text);
    return parsed;
}

/* Takes `object`. */
static void copy_text(json_t *object, const char *member, char ret_text[BENCH_TEXT_BYTES]) {
    const char *text = json_string_value(json_object_get(object, member));
    if (text == NULL)
        bench_fail("no %s in %s", member, json_dumps(object, 0));
    else
        (void)snprintf(ret_text, BENCH_TEXT_BYTES, "%s", text);
    json_decref(object);
}

static void create(const struct project *project, const char *collection, json_t *body, char ret_id[BENCH_TEXT_BYTES]) {
    copy_text(request(project, collection, "", "", body), "id", ret_id);
}

static json_t *questions(unsigned edition) {
    return json_pack("[{s:s, s:s, s:o}]", "id", "q", "kind", "text", "label", json_sprintf("Wording %u", edition));
}

static void add_studies(struct project *project) {
    project->studies = bench_alloc(project->size * sizeof *project->studies);
    for (unsigned added = 0; added < project->size;) {
        json_t *rows = json_array();
        for (unsigned i = added; i < project->size && i < added + BENCH_IMPORT_BATCH; i++)
            json_array_append_new(rows, json_pack("{s:o, s:o}", "doi", json_sprintf("10.1000/%u", i), "abstract",
                                                  json_sprintf("%01400u", i)));
        json_t *receipt = request(project, "studies/batch", "", "", json_pack("{s:o}", "studies", rows));
        rows = json_object_get(receipt, "rows");
        for (size_t i = 0; i < json_array_size(rows); i++)
            copy_text(json_incref(json_array_get(rows, i)), "studyId", project->studies[added++]);
        json_decref(receipt);
    }
}

/* An administrator also asks to see all work, because the measured reads are those of a lead who sees it. */
static void add_reviewer(const struct project *project, unsigned person, bool is_admin) {
    char id[BENCH_TEXT_BYTES];
    evd_uuid_format(bench_person(person), id);
    create(project, "members",
           json_pack("{s:s, s:[s, s*]}", "investigatorId", id, "roles", "reviewer", is_admin ? "admin" : NULL), id);
    if (!is_admin) return;
    char path[BENCH_PATH_BYTES], *receipt;
    (void)snprintf(path, sizeof path, "%s/disclosures", project->path);
    project->asker.ask(project->asker.self, person, path, NULL, "{\"wholeProject\":true}", &receipt);
    free(receipt);
}

static struct project project_of(struct bench_asker asker, unsigned size) {
    struct project project = {.asker = asker, .path = "/v1", .size = size};
    char id[BENCH_TEXT_BYTES];
    create(&project, "projects", json_pack("{s:s}", "name", "Review"), id);
    (void)snprintf(project.path, sizeof project.path, "/v1/projects/%s", id);
    for (unsigned i = 0; i <= CLIENTS; i++)
        add_reviewer(&project, i, i == 0);
    create(&project, "profiles",
           json_pack("{s:s, s:{s:{s:s}}}", "name", "P", "definition", "agreement", "mode", "single"), id);
    create(&project, "stages", json_pack("{s:s, s:s}", "name", "Screening", "profileId", id), project.screening);
    json_decref(request(&project, "profiles", id, "/publications", json_pack("{s:i}", "baseVersion", 1)));
    create(&project, "forms",
           json_pack("{s:s, s:{s:i}, s:o}", "name", "F", "capacity", "target", 1, "questions", questions(0)),
           project.form);
    create(&project, "stages",
           json_pack("{s:s, s:s, s:[s]}", "name", "Extraction", "formId", project.form, "clear", "requiresInclude"),
           project.extraction);
    json_decref(request(&project, "forms", project.form, "/publications", json_pack("{s:i}", "baseVersion", 2)));
    /* Filling the pool while it is empty keeps the fill out of the measurements. */
    json_decref(request(&project, "stages", project.screening, "/next", json_object()));
    add_studies(&project);
    return project;
}

/* The last two take the project's studies in order, without a claim. */
enum action { NEXT, LEAVE, DECIDE_CLAIMED, DECIDE, COMPLETE };

struct team {
    struct project *project;
    struct bench_fleet *fleet; /* owns the team */
    enum action action;
    struct member {
        char study[BENCH_TEXT_BYTES], path[BENCH_PATH_BYTES], body[BENCH_PATH_BYTES];
    } members[CLIENTS];
};

static void next_request(void *self, unsigned client, struct bench_request *ret_request) {
    struct team *team = self;
    struct project *project = team->project;
    struct member *member = &team->members[client];
    char study[BENCH_TEXT_BYTES];
    const char *body = team->action == NEXT || team->action == LEAVE ? "{}" : vote;
    memcpy(study, team->action == DECIDE ? project->studies[project->decided++] : member->study, sizeof study);
    if (team->action == NEXT) {
        (void)snprintf(member->path, sizeof member->path, "%s/stages/%s/next", project->path, project->screening);
    } else if (team->action == COMPLETE) {
        (void)snprintf(member->path, sizeof member->path, "%s/studies/%s/forms/%s/session/complete", project->path,
                       project->studies[project->completed++], project->form);
        (void)snprintf(member->body, sizeof member->body,
                       "{\"stage\":\"%s\",\"formVersion\":1,\"baseVersion\":null,\"draft\":null,\"answers\":[]}",
                       project->extraction);
        body = member->body;
    } else {
        (void)snprintf(member->path, sizeof member->path, "%s/stages/%s/studies/%s/%s", project->path,
                       project->screening, study, team->action == LEAVE ? "claim/leave" : "decision");
    }
    *ret_request = (struct bench_request){.path = member->path, .key = bench_key(), .body = evd_text_from(body)};
}

static enum bench_verdict on_response(void *self, unsigned client, const struct bench_connection *connection) {
    struct team *team = self;
    struct evd_text body = bench_connection_body(connection);
    enum bench_verdict verdict = bench_connection_judge(connection, 200);
    if (verdict == BENCH_REFUSED) bench_fail("%s", connection->answer);
    if (verdict == BENCH_TAKEN && team->action == NEXT)
        copy_text(json_loadb(body.bytes, body.size_bytes, 0, NULL), "study", team->members[client].study);
    return verdict;
}

static struct team *team_new(struct project *project, unsigned clients) {
    struct team *team = bench_alloc(sizeof *team);
    *team = (struct team){.project = project};
    team->fleet = bench_fleet_new(project->asker.self, clients, (struct bench_part){team, next_request, on_response});
    return team;
}

/* requests 0: one from each client. */
static struct bench_round perform(struct team *team, enum action action, unsigned requests) {
    struct bench_round round;
    team->action = action;
    bench_fleet_run(team->fleet, &(struct bench_pace){.each_once = requests == 0, .requests = requests}, &round);
    return round;
}

/* A client must give up its claim to get a new one, so timed waves of Next alternate with untimed waves of Leave. */
static void run_next(void *self, double seconds, struct bench_round *ret_round) {
    double spent = 0, claims = 0;
    do {
        *ret_round = perform(self, NEXT, 0);
        claims += ret_round->answers;
        spent += ret_round->answers / ret_round->rate;
        (void)perform(self, LEAVE, 0);
    } while (spent < seconds);
    ret_round->answers = claims;
    ret_round->rate = claims / spent;
}

/* Votes use studies up, so a round is a fixed share of them. */
static void run_decide(void *self, double seconds, struct bench_round *ret_round) {
    struct team *team = self;
    (void)seconds;
    *ret_round = perform(team, DECIDE, team->project->size / (BENCH_MOST_ROUNDS + 8));
}

static struct bench_side side_of(struct team *team, bool decides) {
    return (struct bench_side){team, bench_fleet_side(team->fleet).processor, decides ? run_decide : run_next};
}

static void measure_throughput(const struct bench_setting *setting, struct project *large, bool decides) {
    const char *name = decides ? "decide-10" : "next-32";
    unsigned clients = decides ? VOTERS : CLIENTS;
    struct bench_result results[BENCH_SIDES];
    if (!bench_wants(setting, name)) return;
    struct team *team = team_new(large, clients);
    const struct bench_side side = side_of(team, decides);
    bench_compare(&side, 1, setting->rounds, setting->seconds, results);
    bench_row(name, results[0].round.rate, "1/s", NAN, NAN, NAN);
    bench_fleet_free(team->fleet);
}

/* The mean time of one client, so that a rare long scan counts. */
static void measure_next_scale(const struct bench_setting *setting, const char *name, struct project projects[2]) {
    struct team *small = team_new(&projects[0], 1), *large = team_new(&projects[1], 1);
    const struct bench_side sides[] = {side_of(small, false), side_of(large, false)};
    struct bench_result results[BENCH_SIDES];
    bench_compare(sides, 2, setting->rounds, setting->seconds, results);
    bench_row(name, 1e6 / results[1].round.rate, "us", 1e6 / results[0].round.rate, 1 / results[1].ratio, NAN);
    bench_fleet_free(small->fleet);
    bench_fleet_free(large->fleet);
}

/* The median time of one client's first vote or first Complete on a study. */
static void measure_command_scale(const char *name, enum action action, struct project projects[2]) {
    enum { ROUNDS = 7, REQUESTS = 40 };
    double times[2][ROUNDS];
    for (unsigned turn = 0; turn < 2 * ROUNDS; turn++) {
        struct team *team = team_new(&projects[turn % 2], 1);
        times[turn % 2][turn / 2] = perform(team, action, REQUESTS).p50_us;
        bench_fleet_free(team->fleet);
    }
    double small = bench_median(times[0], ROUNDS), large = bench_median(times[1], ROUNDS);
    bench_row(name, large, "us", small, large / small, NAN);
}

/* The screening's progress as a reviewer, or the overview as an administrator, who gets every step. */
enum totals_view { PROGRESS, OVERVIEW };

static void measure_totals(const struct bench_setting *setting, const char *name, enum totals_view view,
                           const struct project projects[2]) {
    enum { FOLDED_SECONDS = 5 }; /* more than two periods of the fold */
    char paths[2][BENCH_PATH_BYTES];
    struct bench_fleet *fleets[2];
    struct bench_side sides[2];
    struct bench_result results[BENCH_SIDES];
    if (!bench_wants(setting, name)) return;
    (void)sleep(FOLDED_SECONDS);
    for (size_t i = 0; i < 2; i++) {
        (void)snprintf(paths[i], sizeof paths[i], "%s/stages/%s/progress", projects[i].path, projects[i].screening);
        if (view == OVERVIEW) {
            (void)snprintf(paths[i], sizeof paths[i], "%s/overview", projects[i].path);
            add_reviewer(&projects[i], 1, true);
            json_t *overview = request(&projects[i], "overview", "", "", NULL);
            if (!json_is_true(json_object_get(overview, "complete"))) bench_fail("the overview is partial");
            json_decref(overview);
        }
        fleets[i] = bench_fleet_new(projects[i].asker.self, 1, bench_readers(paths[i], 200));
        sides[i] = bench_fleet_side(fleets[i]);
    }
    bench_compare(sides, 2, setting->rounds, setting->seconds, results);
    bench_row(name, 1e6 / results[1].round.rate, "us", 1e6 / results[0].round.rate, 1 / results[1].ratio, NAN);
    for (size_t i = 0; i < 2; i++) {
        bench_fleet_free(fleets[i]);
        if (view == OVERVIEW) add_reviewer(&projects[i], 1, false);
    }
}

static void await_listings(const struct project *project, const char *query) {
    enum { SETTLED_SECONDS = 6 }; /* the first pass's lag and two periods of its job */
    for (bool is_indexing = true; is_indexing;) {
        json_t *page = request(project, query, "", "", NULL);
        is_indexing = json_is_true(json_object_get(page, "indexing"));
        json_decref(page);
        (void)sleep(is_indexing ? 1 : SETTLED_SECONDS);
    }
}

/* A page of the undecided studies, of which a used project has few. */
static void measure_list(const struct bench_setting *setting, const char *name, const struct project projects[2]) {
    char query[128], paths[2][BENCH_PATH_BYTES];
    struct bench_fleet *fleets[2];
    struct bench_side sides[2];
    struct bench_result results[BENCH_SIDES];
    if (!bench_wants(setting, name)) return;
    for (size_t i = 0; i < 2; i++) {
        (void)snprintf(query, sizeof query, "studies?stage=%.36s&outcome=Pending&details=true", projects[i].screening);
        await_listings(&projects[i], query);
        add_reviewer(&projects[i], 1, true); /* the fleet's client must see outcomes */
        (void)snprintf(paths[i], sizeof paths[i], "%s/%s", projects[i].path, query);
    }
    for (size_t i = 0; i < 2; i++) { /* only now: the daemon closes an idle connection */
        fleets[i] = bench_fleet_new(projects[i].asker.self, 1, bench_readers(paths[i], 200));
        sides[i] = bench_fleet_side(fleets[i]);
    }
    bench_compare(sides, 2, setting->rounds, setting->seconds, results);
    bench_row(name, 1e6 / results[1].round.rate, "us", 1e6 / results[0].round.rate, 1 / results[1].ratio, NAN);
    for (size_t i = 0; i < 2; i++) {
        bench_fleet_free(fleets[i]);
        add_reviewer(&projects[i], 1, false);
    }
}

/* Through Next, which leaves deleted index entries in long runs. */
static void use_up(struct project *project, unsigned studies) {
    struct team *team = team_new(project, CLIENTS);
    for (; project->decided < studies; project->decided += CLIENTS) {
        (void)perform(team, NEXT, 0);
        (void)perform(team, DECIDE_CLAIMED, 0);
    }
    bench_fleet_free(team->fleet);
}

static json_t *base_of_form(const struct project *project) {
    json_t *form = request(project, "forms", project->form, "", NULL);
    json_t *body = json_pack("{s:O}", "baseVersion", json_object_get(form, "version"));
    json_decref(form);
    return body;
}

/* The duration of the request. The sweep that follows is awaited, untimed. */
static double publish_ms(const struct project *project, unsigned edition) {
    json_t *body = base_of_form(project);
    json_object_set_new(body, "questions", questions(edition));
    json_decref(request(project, "forms", project->form, "/draft", body));
    body = base_of_form(project);
    json_object_set_new(body, "policy", json_pack("{s:s}", "completed", "keepCounted"));
    int64_t begun_ns = bench_now_ns();
    json_t *receipt = request(project, "forms", project->form, "/publications", body);
    double duration_ms = (double)(bench_now_ns() - begun_ns) / 1e6;
    free(bench_await_operation(project->asker, strrchr(project->path, '/') + 1, json_dumps(receipt, 0)));
    json_decref(receipt);
    return duration_ms;
}

static void measure_publications(struct project projects[2]) {
    double times[2][PUBLICATIONS];
    for (size_t i = 0; i < 2; i++) {
        struct team *team = team_new(&projects[i], BENCH_WORKERS);
        unsigned left = projects[i].size - projects[i].completed;
        if (perform(team, COMPLETE, left).answers < left * 0.99) bench_fail("too many Completes were shed");
        bench_fleet_free(team->fleet);
    }
    for (unsigned round = 0; round < PUBLICATIONS; round++)
        for (size_t turn = 0; turn < 2; turn++)
            times[(round + turn) % 2][round] = publish_ms(&projects[(round + turn) % 2], round + 1);
    double small = bench_median(times[0], PUBLICATIONS), large = bench_median(times[1], PUBLICATIONS);
    bench_row("publish-scale", large, "ms", small, large / small, NAN);
}

void bench_review_finished(struct bench_process *process, unsigned studies, char ret_path[BENCH_PATH_BYTES]) {
    struct project project = project_of(bench_http_asker(process), studies);
    struct team *team = team_new(&project, BENCH_WORKERS);
    if (perform(team, DECIDE, studies).answers < studies * 0.99) bench_fail("too many votes were shed");
    if (perform(team, COMPLETE, studies).answers < studies * 0.99) bench_fail("too many Completes were shed");
    (void)snprintf(ret_path, BENCH_PATH_BYTES, "%s", project.path);
    bench_fleet_free(team->fleet);
    free(project.studies);
}

void bench_review(const struct bench_setting *setting) {
    const char *scale = getenv("BENCH_REVIEW_SCALE");
    unsigned size = scale == NULL ? LARGE : (unsigned)strtoul(scale, NULL, 10);
    bool scales = bench_wants(setting, "next-scale-used"), publishes = bench_wants(setting, "publish-scale");
    scales |= bench_wants(setting, "progress-scale-used") || bench_wants(setting, "list-scale-used") ||
              bench_wants(setting, "overview-scale-used");
    bool commands = bench_wants(setting, "command-scale");
    char directory[BENCH_DIRECTORY_BYTES + 16];
    if (!commands && !scales && !publishes && !bench_wants(setting, "next-32") && !bench_wants(setting, "decide-10"))
        return;
    if (size < SMALL) bench_fail("BENCH_REVIEW_SCALE is at least %d", SMALL);
    (void)snprintf(directory, sizeof directory, "%s/review", setting->directory);
    if (mkdir(directory, 0700) != 0) bench_fail("cannot create %s", directory);
    struct bench_process *process = bench_process_start(setting->binary, directory, BENCH_WORKERS);
    struct project projects[] = {project_of(bench_http_asker(process), SMALL),
                                 project_of(bench_http_asker(process), size)};
    measure_totals(setting, "progress-scale", PROGRESS, projects);
    measure_totals(setting, "overview-scale", OVERVIEW, projects);
    measure_list(setting, "list-scale", projects);
    measure_throughput(setting, &projects[1], false);
    if (scales || commands) measure_next_scale(setting, "next-scale", projects);
    if (commands) {
        measure_command_scale("command-scale-decide", DECIDE, projects);
        measure_command_scale("command-scale-complete", COMPLETE, projects);
    }
    measure_throughput(setting, &projects[1], true);
    if (scales) {
        use_up(&projects[1], size / 10 * 9);
        measure_next_scale(setting, "next-scale-used", projects);
        use_up(&projects[0], projects[0].decided + CLIENTS); /* so that both responses list the same reviewers */
        measure_totals(setting, "progress-scale-used", PROGRESS, projects);
        measure_totals(setting, "overview-scale-used", OVERVIEW, projects);
        measure_list(setting, "list-scale-used", projects);
    }
    if (publishes) measure_publications(projects);
    free(projects[0].studies);
    free(projects[1].studies);
    bench_process_stop(process);
}
