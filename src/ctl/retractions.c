/* The server's list of retractions. */
#include "body.h"
#include "evidenced/base/array.h"
#include "evidenced/base/buffer.h"
#include "file.h"
#include "progress.h"

#include <unistd.h>

enum { LOADING_SECONDS = 900 }; /* the service stores the whole list before it responds */

static void print_list(const json_t *list) {
    long long notices = json_integer_value(json_object_get(list, "notices"));
    const char *newest = evd_ctl_member(list, "newestNotice"), *warning = evd_ctl_member(list, "warning");
    if (notices == 0) {
        evd_ctl_print_line("No list of retractions is loaded.");
        return;
    }
    (void)printf("The list has %lld notice%s, and was loaded on %.10s.", notices, notices == 1 ? "" : "s",
                 evd_ctl_member(list, "loadedAt"));
    if (newest[0] != '\0') (void)printf(" The newest is dated %.10s.", newest);
    (void)putchar('\n');
    if (warning[0] != '\0') (void)printf("Warning: %s Download it again.\n", warning);
}

static void print_receipt(const json_t *receipt) {
    static const struct {
        const char *member, *label;
    } counts[] = {{"added", "New notices"},
                  {"changed", "Changed notices"},
                  {"unidentified", "Notices without a DOI or PMID, which match no study"},
                  {"unreadable", "Rows that could not be read"}};
    for (size_t i = 0; i < EVD_COUNT_OF(counts); i++) {
        long long count = json_integer_value(json_object_get(receipt, counts[i].member));
        if (count > 0 || i == 0) (void)printf("%s: %lld\n", counts[i].label, count);
    }
    print_list(json_object_get(receipt, "list"));
}

static enum evd_ctl_exit load(struct evd_ctl *ctl) {
    struct evd_ctl_call call = evd_ctl_call_of(ctl, EVD_CTL_PATH_LOAD_RETRACTION_LIST, NULL, NULL);
    struct evd_ctl_progress progress;
    struct evd_ctl_answer answer;
    const char *encoding = evd_ctl_value(ctl, EVD_CTL_OPTION_ENCODING);
    struct evd_buffer query = evd_buffer_of(&ctl->arena, 64);
    if (evd_ctl_has(ctl, EVD_CTL_OPTION_FORCE)) evd_ctl_query(&query, "force", EVD_TEXT("true"));
    if (encoding != NULL) evd_ctl_query(&query, "encoding", evd_text_from(encoding));
    call.path = evd_text_print(&ctl->arena, "%s" EVD_TEXT_FMT, call.path, EVD_TEXT_ARG(evd_buffer_text(&query))).bytes;
    evd_ctl_progress_init(&progress, "Loading", true);
    call.content_type = "text/csv";
    call.silence_s = LOADING_SECONDS;
    call.is_file = true;
    call.progress = &progress;
    enum evd_ctl_exit status = evd_ctl_file_open(ctl, ctl->operands[0], &call.file, &call.file_bytes);
    if (status != EVD_CTL_DONE) return status;
    status = evd_ctl_ask(ctl, &call, &answer);
    (void)close(call.file);
    if (status != EVD_CTL_DONE) return status;
    if (!evd_ctl_print_json(ctl, &answer)) print_receipt(answer.json);
    evd_ctl_answer_done(&answer);
    return EVD_CTL_DONE;
}

const struct evd_ctl_verb evd_ctl_verb_retractions_load = {
    .name = "retractions load",
    .operands = "FILE",
    .operand = EVD_CTL_OPERAND_FILE,
    .least = 1,
    .most = 1,
    .takes = EVD_CTL_READING | EVD_CTL_TAKES(FORCE) | EVD_CTL_TAKES(ENCODING),
    .summary = "Load the Retraction Watch database, and mark the retracted studies of every project.",
    .details =
        "For the operator. FILE is retraction_watch.csv, as Crossref publishes it. Loading it again changes only "
        "what is new. A file that is shorter or older than the loaded list is refused; --force adds its notices "
        "all the same.",
    .example = "evidencectl retractions load retraction_watch.csv",
    .run = load,
};

static enum evd_ctl_exit show_status(struct evd_ctl *ctl) {
    const struct evd_ctl_call call = evd_ctl_call_of(ctl, EVD_CTL_PATH_GET_RETRACTION_LIST, NULL, NULL);
    struct evd_ctl_answer answer;
    enum evd_ctl_exit status = evd_ctl_ask(ctl, &call, &answer);
    if (status != EVD_CTL_DONE) return status;
    if (!evd_ctl_print_json(ctl, &answer)) print_list(answer.json);
    evd_ctl_answer_done(&answer);
    return EVD_CTL_DONE;
}

const struct evd_ctl_verb evd_ctl_verb_retractions_status = {
    .name = "retractions status",
    .operands = "",
    .takes = EVD_CTL_READING,
    .summary = "Show the size and date of the loaded list of retractions.",
    .run = show_status,
};
