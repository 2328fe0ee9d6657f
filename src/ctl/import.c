/*
 * Importing references. The service makes the operation's id from the key, so a repeated import is the same one.
 */
#include "body.h"
#include "definition.h"
#include "evidenced/base/array.h"
#include "file.h"
#include "operation.h"

#include "evidenced/base/buffer.h"

#include <unistd.h>

enum { STAGING_SECONDS = 900 }; /* the service stores the whole file before it responds */

static const struct {
    const char *word, *type, *endings[3];
} formats[] = {{"csv", "text/csv", {".csv"}},
               {"tsv", "text/tab-separated-values", {".tsv", ".tab"}},
               {"ris", "application/x-research-info-systems", {".ris"}}};

static bool ends_with(const char *name, const char *ending) {
    size_t name_bytes = strlen(name), ending_bytes = ending == NULL ? 0 : strlen(ending);
    return ending_bytes > 0 && name_bytes > ending_bytes && strcasecmp(name + name_bytes - ending_bytes, ending) == 0;
}

/* Only a hint: the service detects the format. */
static const char *type_of(const struct evd_ctl *ctl) {
    const char *word = evd_ctl_value(ctl, EVD_CTL_OPTION_FORMAT), *name = ctl->operands[0];
    for (size_t i = 0; i < EVD_COUNT_OF(formats); i++) {
        bool by_word = word != NULL && strcmp(word, formats[i].word) == 0;
        bool by_name =
            word == NULL && (ends_with(name, formats[i].endings[0]) || ends_with(name, formats[i].endings[1]));
        if (by_word || by_name) return formats[i].type;
    }
    return "application/octet-stream";
}

static const char *import_path(struct evd_ctl *ctl) {
    struct evd_buffer path;
    static const enum evd_ctl_option texts[] = {EVD_CTL_OPTION_SOURCE, EVD_CTL_OPTION_ENCODING, EVD_CTL_OPTION_SHEET};
    const char *delimiter = evd_ctl_value(ctl, EVD_CTL_OPTION_DELIMITER), *label, *mapping;
    evd_buffer_init(&path, &ctl->arena, 0);
    evd_buffer_add_text(&path, evd_text_from(evd_ctl_path(ctl, EVD_CTL_PATH_CREATE_IMPORT, NULL)));
    if (evd_ctl_has(ctl, EVD_CTL_OPTION_DRY_RUN)) evd_ctl_query(&path, "dryRun", EVD_TEXT("true"));
    if (evd_ctl_has(ctl, EVD_CTL_OPTION_SKIP_REFUSED)) evd_ctl_query(&path, "skipRefused", EVD_TEXT("true"));
    if (evd_ctl_has(ctl, EVD_CTL_OPTION_FIND_DUPLICATES)) evd_ctl_query(&path, "findDuplicates", EVD_TEXT("true"));
    if (evd_ctl_has(ctl, EVD_CTL_OPTION_KEEP_DUPLICATES)) evd_ctl_query(&path, "findDuplicates", EVD_TEXT("false"));
    if (evd_ctl_has(ctl, EVD_CTL_OPTION_HEADER_ROW))
        evd_ctl_query(&path, "headerRow", evd_text_from(evd_ctl_value(ctl, EVD_CTL_OPTION_HEADER_ROW)));
    if (delimiter != NULL) evd_ctl_query(&path, "delimiter", evd_text_from(delimiter));
    if (evd_ctl_has(ctl, EVD_CTL_OPTION_SOURCE_TYPE))
        evd_ctl_query(&path, "sourceType", evd_text_from(evd_ctl_value(ctl, EVD_CTL_OPTION_SOURCE_TYPE)));
    for (size_t i = 0; (label = evd_ctl_value_at(ctl, EVD_CTL_OPTION_LABEL, i)) != NULL; i++)
        evd_ctl_query(&path, "label", evd_text_from(label));
    for (size_t i = 0; (mapping = evd_ctl_value_at(ctl, EVD_CTL_OPTION_MAP, i)) != NULL; i++)
        evd_ctl_query(&path, "map", evd_text_from(mapping));
    for (size_t i = 0; i < EVD_COUNT_OF(texts); i++)
        if (evd_ctl_has(ctl, texts[i]))
            evd_ctl_query(&path, evd_ctl_options[texts[i]].name, evd_text_from(evd_ctl_value(ctl, texts[i])));
    evd_buffer_add_byte(&path, '\0');
    return evd_buffer_text(&path).bytes;
}

/* With --json the import stays the only document of the output, unless the search was asked for. */
static enum evd_ctl_exit await_search(struct evd_ctl *ctl, const char *id) {
    if (!evd_ctl_has(ctl, EVD_CTL_OPTION_JSON) || evd_ctl_has(ctl, EVD_CTL_OPTION_FIND_DUPLICATES))
        return evd_ctl_follow(ctl, EVD_CTL_PATH_GET_OPERATION, id, NULL);
    struct evd_ctl_call call = evd_ctl_call_of(ctl, EVD_CTL_PATH_GET_OPERATION, id, NULL);
    struct evd_ctl_answer answer;
    enum evd_ctl_exit status = evd_ctl_operation_run(ctl, &call, "Working", &answer);
    if (status != EVD_CTL_DONE) return status;
    if (strcmp(evd_ctl_member(answer.json, "status"), "succeeded") != 0) {
        evd_ctl_complain(ctl, "The file is imported, but the search for duplicates did not succeed.");
        status = EVD_CTL_REFUSED;
    }
    evd_ctl_answer_done(&answer);
    return status;
}

static enum evd_ctl_exit run_and_tell(struct evd_ctl *ctl, const struct evd_ctl_call *call, const char *doing) {
    struct evd_ctl_answer answer;
    enum evd_ctl_exit status = evd_ctl_operation_run(ctl, call, doing, &answer);
    if (status != EVD_CTL_DONE) return status;
    evd_uuid id;
    const char *search = evd_ctl_member(answer.json, "duplicateSearchId");
    search = evd_uuid_parse(evd_text_from(search), &id) ? evd_ctl_canonical_id(ctl, search) : NULL;
    status = evd_ctl_operation_tell(ctl, &answer, false);
    if (status != EVD_CTL_DONE || search == NULL) return status;
    return await_search(ctl, search);
}

static enum evd_ctl_exit import(struct evd_ctl *ctl) {
    if (evd_ctl_has(ctl, EVD_CTL_OPTION_FIND_DUPLICATES) && evd_ctl_has(ctl, EVD_CTL_OPTION_KEEP_DUPLICATES))
        return evd_ctl_misuse(ctl, "Give --find-duplicates or --keep-duplicates, not both.");
    struct evd_ctl_call call = evd_ctl_call_of(ctl, EVD_CTL_PATH_CREATE_IMPORT, NULL, NULL);
    call.path = import_path(ctl);
    call.content_type = type_of(ctl);
    call.silence_s = STAGING_SECONDS;
    call.is_file = true;
    enum evd_ctl_exit status = evd_ctl_file_open(ctl, ctl->operands[0], &call.file, &call.file_bytes);
    if (status != EVD_CTL_DONE) return status;
    bool is_dry = evd_ctl_has(ctl, EVD_CTL_OPTION_DRY_RUN);
    status = run_and_tell(ctl, &call, is_dry ? "Checking" : "Importing");
    (void)close(call.file);
    return status;
}

const struct evd_ctl_verb evd_ctl_verb_import = {
    .name = "import",
    .operands = "FILE",
    .operand = EVD_CTL_OPERAND_FILE,
    .least = 1,
    .most = 1,
    .takes = EVD_CTL_CHANGING | EVD_CTL_TAKES(PROJECT) | EVD_CTL_TAKES(FORMAT) | EVD_CTL_TAKES(DELIMITER) |
             EVD_CTL_TAKES(LABEL) | EVD_CTL_TAKES(SOURCE) | EVD_CTL_TAKES(SOURCE_TYPE) | EVD_CTL_TAKES(DRY_RUN) |
             EVD_CTL_TAKES(SKIP_REFUSED) | EVD_CTL_TAKES(MAP) | EVD_CTL_TAKES(ENCODING) | EVD_CTL_TAKES(SHEET) |
             EVD_CTL_TAKES(HEADER_ROW) | EVD_CTL_TAKES(FIND_DUPLICATES) | EVD_CTL_TAKES(KEEP_DUPLICATES),
    .needs = EVD_CTL_TAKES(PROJECT),
    .summary = "Import references from a file.",
    .details = "Reads CSV, TSV, XLSX, RIS, PubMed, EndNote, Web of Science, Ovid, ICTRP XML, CSL-JSON and BibTeX. "
               "Prints the operation's id, how "
               "the file was read, how many records were added, matched or refused, and the first rows that need "
               "attention. A match fills in the study's empty fields. All or nothing, unless --skip-refused is given. "
               "It then waits for the search for duplicates that the import starts. "
               "FILE - is standard input. A file that is called list, show or undo is ./list, ./show or ./undo.",
    .example = "evidencectl import references.csv --dry-run",
    .run = import,
};

static enum evd_ctl_exit list(struct evd_ctl *ctl) {
    static const struct evd_ctl_column columns[] = {{"OPERATION", "id"},           {"KIND", "kind"},
                                                    {"STATUS", "status"},          {"DRY", "dryRun"},
                                                    {"REQUESTED", "requestedAt"},  {"ROWS", "counts.rows"},
                                                    {"ADDED", "counts.added"},     {"MATCHED", "counts.matched"},
                                                    {"REMOVED", "counts.removed"}, {"SOURCE", "source"},
                                                    {"UNDONE BY", "undoneBy"}};
    return evd_ctl_list(ctl, EVD_CTL_PATH_LIST_OPERATIONS, NULL, columns, EVD_COUNT_OF(columns));
}

const struct evd_ctl_verb evd_ctl_verb_import_list = {
    .name = "import list",
    .operands = "",
    .takes = EVD_CTL_READING | EVD_CTL_TAKES(PROJECT),
    .needs = EVD_CTL_TAKES(PROJECT),
    .summary = "List a project's operations of every kind, newest first, with the counts and sources of imports.",
    .run = list,
};

static enum evd_ctl_exit show(struct evd_ctl *ctl) {
    const char *id = evd_ctl_canonical_id(ctl, ctl->operands[0]);
    struct evd_ctl_call call = evd_ctl_call_of(ctl, EVD_CTL_PATH_GET_OPERATION, id, NULL);
    struct evd_ctl_answer answer;
    enum evd_ctl_exit status = evd_ctl_ask(ctl, &call, &answer);
    return status == EVD_CTL_DONE ? evd_ctl_operation_tell(ctl, &answer, true) : status;
}

const struct evd_ctl_verb evd_ctl_verb_import_show = {
    .name = "import show",
    .operands = "OPERATION",
    .operand = EVD_CTL_OPERAND_ID,
    .least = 1,
    .most = 1,
    .takes = EVD_CTL_READING | EVD_CTL_TAKES(PROJECT),
    .needs = EVD_CTL_TAKES(PROJECT),
    .summary = "Show an import's progress or result, with every row that needs attention.",
    .run = show,
};

static enum evd_ctl_exit undo(struct evd_ctl *ctl) {
    const char *id = evd_ctl_canonical_id(ctl, ctl->operands[0]);
    if (evd_ctl_has(ctl, EVD_CTL_OPTION_DRY_RUN)) return evd_ctl_show(ctl, EVD_CTL_PATH_PREVIEW_IMPORT_UNDO, id, NULL);
    struct evd_ctl_call call = evd_ctl_call_of(ctl, EVD_CTL_PATH_UNDO_IMPORT, id, NULL);
    return run_and_tell(ctl, &call, "Removing");
}

const struct evd_ctl_verb evd_ctl_verb_import_undo = {
    .name = "import undo",
    .operands = "OPERATION",
    .operand = EVD_CTL_OPERAND_ID,
    .least = 1,
    .most = 1,
    .takes = EVD_CTL_CHANGING | EVD_CTL_TAKES(PROJECT) | EVD_CTL_TAKES(DRY_RUN),
    .needs = EVD_CTL_TAKES(PROJECT),
    .summary = "Remove the studies an import added, except those that have been worked on.",
    .details = "Studies that stay are listed. With --dry-run, it only counts those that would go and stay. OPERATION "
               "is the id the import printed.",
    .run = undo,
};
