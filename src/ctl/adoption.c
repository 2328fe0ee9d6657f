/* Adopting a review from another tool. */
#include "body.h"
#include "bulk.h"
#include "evidenced/base/array.h"
#include "operation.h"
#include "recipes.h"

#include <unistd.h>

/* `step` is as for evd_ctl_call_of. */
static struct evd_ctl_call call_with(struct evd_ctl *ctl, struct evd_ctl_call file, enum evd_ctl_path path,
                                     const char *step) {
    const struct evd_ctl_call call = evd_ctl_call_of(ctl, path, evd_ctl_id(ctl, EVD_CTL_OPTION_TO_STAGE), step);
    file.method = call.method;
    file.path = call.path;
    file.key = path == EVD_CTL_PATH_PREVIEW_EXTERNAL_DATA ? NULL : call.key;
    return file;
}

static enum evd_ctl_exit preview_recipes(struct evd_ctl *ctl, struct evd_ctl_call file) {
    struct evd_ctl_call call = call_with(ctl, file, EVD_CTL_PATH_PREVIEW_EXTERNAL_DATA, NULL);
    struct evd_ctl_answer response;
    enum evd_ctl_exit status = evd_ctl_bulk_add_options(ctl, &call);
    if (status == EVD_CTL_DONE) status = evd_ctl_ask(ctl, &call, &response);
    if (status != EVD_CTL_DONE) return status;
    if (!evd_ctl_has(ctl, EVD_CTL_OPTION_JSON) && json_object_get(response.json, "recipeResults") != NULL) {
        evd_ctl_recipes_show(ctl, response.json);
        evd_ctl_print_line("");
    }
    status = evd_ctl_recipes_save(ctl, response.json);
    evd_ctl_answer_done(&response);
    return status;
}

static enum evd_ctl_exit import_missing(struct evd_ctl *ctl, struct evd_ctl_call file) {
    struct evd_ctl_call call = call_with(ctl, file, EVD_CTL_PATH_LOAD_EXTERNAL_DATA, NULL);
    call.path = evd_text_print(&ctl->arena, "%s?importMissing=true&skipRefused=%s&addSimilar=%s", call.path,
                               evd_ctl_has(ctl, EVD_CTL_OPTION_SKIP_REFUSED) ? "true" : "false",
                               evd_ctl_has(ctl, EVD_CTL_OPTION_ADD_SIMILAR) ? "true" : "false")
                    .bytes;
    return evd_ctl_bulk_run(ctl, call);
}

/* A preview sends the file a second time, so only the options for recipes ask for one. */
static enum evd_ctl_exit load_file(struct evd_ctl *ctl, struct evd_ctl_call file) {
    const bool imports = evd_ctl_has(ctl, EVD_CTL_OPTION_IMPORT);
    enum evd_ctl_exit status = EVD_CTL_DONE;
    if (evd_ctl_has(ctl, EVD_CTL_OPTION_RECIPES) || evd_ctl_has(ctl, EVD_CTL_OPTION_SAVE_RECIPES))
        status = preview_recipes(ctl, file);
    if (status == EVD_CTL_DONE && imports) status = import_missing(ctl, file);
    if (status != EVD_CTL_DONE) return status;
    status = evd_ctl_bulk_run(ctl, call_with(ctl, file, EVD_CTL_PATH_LOAD_EXTERNAL_DATA, "load"));
    if (status != EVD_CTL_DONE && imports)
        evd_ctl_complain(ctl,
                         "Any studies that --import added stay, and count in PRISMA. Correct the file and load it "
                         "again, or remove them with `evidencectl import undo` and the id that was printed first.");
    return status;
}

static enum evd_ctl_exit load(struct evd_ctl *ctl) {
    const bool imports = evd_ctl_has(ctl, EVD_CTL_OPTION_IMPORT);
    struct evd_ctl_call file = {0};
    if (imports && (evd_ctl_has(ctl, EVD_CTL_OPTION_DRY_RUN) || strcmp(ctl->operands[0], "-") == 0))
        return evd_ctl_misuse(ctl, "--import works neither with --dry-run nor with standard input.");
    if (!imports && evd_ctl_has(ctl, EVD_CTL_OPTION_ADD_SIMILAR))
        return evd_ctl_misuse(ctl, "--add-similar needs --import.");
    enum evd_ctl_exit status = evd_ctl_bulk_open(ctl, &file);
    if (status != EVD_CTL_DONE) return status;
    status = load_file(ctl, file);
    (void)close(file.file);
    return status;
}

const struct evd_ctl_verb evd_ctl_verb_adoption_load = {
    .name = "adoption load",
    .operands = "FILE",
    .operand = EVD_CTL_OPERAND_FILE,
    .least = 1,
    .most = 1,
    .takes = EVD_CTL_CHANGING | EVD_CTL_TAKES(PROJECT) | EVD_CTL_TAKES(TO_STAGE) | EVD_CTL_TAKES(COLUMN) |
             EVD_CTL_TAKES(MEMBER) | EVD_CTL_TAKES(REVIEWER) | EVD_CTL_TAKES(IMPORT) | EVD_CTL_TAKES(SOURCE) |
             EVD_CTL_TAKES(MAP) | EVD_CTL_TAKES(DRY_RUN) | EVD_CTL_TAKES(DELIMITER) | EVD_CTL_TAKES(ENCODING) |
             EVD_CTL_TAKES(SHEET) | EVD_CTL_TAKES(HEADER_ROW) | EVD_CTL_TAKES(CODING) | EVD_CTL_TAKES(DECISION) |
             EVD_CTL_TAKES(SKIP_REFUSED) | EVD_CTL_TAKES(ADD_SIMILAR) | EVD_CTL_TAKES(PICK) | EVD_CTL_TAKES(ANSWER) |
             EVD_CTL_TAKES(RECIPES) | EVD_CTL_TAKES(SAVE_RECIPES),
    .needs = EVD_CTL_TAKES(PROJECT) | EVD_CTL_TAKES(TO_STAGE),
    .summary = "Load another tool's decisions and answers into a stage.",
    .details = "Reads a spreadsheet, or a reference file from a tool such as Rayyan or ASReview, into an external "
               "stage, all or nothing. For a list from Covidence, give --decision and --reviewer. A row finds its "
               "study by studyId, identifiers, title, or author and year. A table of results may be in any layout that "
               "`project import` reads; what it leaves open or in doubt is listed, and nothing is loaded until "
               "--answer settles it. Give its recipes with --recipes. It runs "
               "as a bulk update, so `bulk-update show`, `cancel` and `undo` apply.",
    .run = load,
};

static enum evd_ctl_exit cutover(struct evd_ctl *ctl) {
    static const char *const hidden[] = {"kind",     "skipRefused", "counts",    "result",
                                         "problems", "message",     "reviewers", NULL};
    static const struct evd_ctl_column columns[] = {
        {"STUDY", "studyId"}, {"REVIEWER", "reviewerId"}, {"QUESTION", "question"}, {"WHY", "message"}};
    struct evd_ctl_call call =
        evd_ctl_call_of(ctl, EVD_CTL_PATH_ADOPT_STAGE, evd_ctl_canonical_id(ctl, ctl->operands[0]), NULL);
    struct evd_ctl_answer response;
    bool is_dry = evd_ctl_has(ctl, EVD_CTL_OPTION_DRY_RUN);
    call.path = evd_text_print(&ctl->arena, "%s?dryRun=%s&force=%s", call.path, is_dry ? "true" : "false",
                               evd_ctl_has(ctl, EVD_CTL_OPTION_FORCE) ? "true" : "false")
                    .bytes;
    enum evd_ctl_exit status = evd_ctl_operation_run(ctl, &call, is_dry ? "Checking" : "Adopting", &response);
    if (status != EVD_CTL_DONE) return status;
    json_t *report = json_object_get(json_object_get(response.json, "result"), "adoption");
    if (!evd_ctl_print_json(ctl, &response)) {
        (void)json_object_update(response.json, report);
        evd_ctl_show_object(ctl, response.json, hidden);
        evd_ctl_show_decision_counts(ctl, report);
        evd_ctl_show_table(ctl, json_object_get(report, "problems"), columns, EVD_COUNT_OF(columns));
    }
    if (strcmp(evd_ctl_member(response.json, "status"), "refused") == 0) {
        evd_ctl_complain(ctl, "The stage was not adopted. %s", evd_ctl_member(report, "message"));
        status = EVD_CTL_REFUSED;
    }
    evd_ctl_answer_done(&response);
    return status;
}

const struct evd_ctl_verb evd_ctl_verb_adoption_cutover = {
    .name = "adoption cutover",
    .operands = "STAGE",
    .operand = EVD_CTL_OPERAND_ID,
    .least = 1,
    .most = 1,
    .takes = EVD_CTL_CHANGING | EVD_CTL_TAKES(PROJECT) | EVD_CTL_TAKES(DRY_RUN) | EVD_CTL_TAKES(FORCE),
    .needs = EVD_CTL_TAKES(PROJECT),
    .summary = "Adopt an external stage and open it to reviewers.",
    .details = "Its decisions and answers become votes and sessions, all or nothing. This cannot be undone, so try "
               "--dry-run first. With --force, claimed studies are adopted too.",
    .run = cutover,
};

static enum evd_ctl_exit list(struct evd_ctl *ctl) {
    static const struct evd_ctl_column columns[] = {
        {"STAGE", "stageId"}, {"ADOPTED", "at"}, {"BY", "actorId"}, {"OPERATION", "operationId"}};
    return evd_ctl_list(ctl, EVD_CTL_PATH_LIST_OWNERSHIP, NULL, columns, EVD_COUNT_OF(columns));
}

static enum evd_ctl_exit writes(struct evd_ctl *ctl) {
    static const struct evd_ctl_column columns[] = {{"STUDY", "studyId"},
                                                    {"WRITER", "write.writer"},
                                                    {"BY", "write.actorId"},
                                                    {"OPERATION", "write.operationId"},
                                                    {"NOT RECORDED", "gap.writes"}};
    return evd_ctl_list(ctl, EVD_CTL_PATH_LIST_EXTERNAL_WRITES, NULL, columns, EVD_COUNT_OF(columns));
}

static enum evd_ctl_exit ids(struct evd_ctl *ctl) {
    static const struct evd_ctl_column columns[] = {
        {"EXTERNAL ID", "externalId"}, {"STUDY", "studyId"}, {"STAGE", "stageId"}};
    return evd_ctl_list(ctl, EVD_CTL_PATH_LIST_EXTERNAL_IDS, NULL, columns, EVD_COUNT_OF(columns));
}

#define LIST_VERB(word)                                                                                                \
    .name = "adoption " #word, .operands = "", .takes = EVD_CTL_READING | EVD_CTL_TAKES(PROJECT),                      \
    .needs = EVD_CTL_TAKES(PROJECT), .run = (word)

const struct evd_ctl_verb evd_ctl_verb_adoption_list = {LIST_VERB(list), .summary = "List the adopted stages."};
const struct evd_ctl_verb evd_ctl_verb_adoption_writes = {LIST_VERB(writes),
                                                          .summary = "List the writes of external data, oldest first."};
const struct evd_ctl_verb evd_ctl_verb_adoption_ids = {LIST_VERB(ids),
                                                       .summary = "List the other tool's ids with their studies."};
