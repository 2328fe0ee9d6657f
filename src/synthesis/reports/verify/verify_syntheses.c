/* The newest set of syntheses is the one that its head names, and the commands would accept it.
 * The head counts the stored figures. */
#include "evidenced/synthesis/reports/counts_themes_outside/check.h"
#include "evidenced/synthesis/reports/stored/synthesis_set.h"
#include "evidenced/synthesis/reports/verify/parts.h"
#include "evidenced/workflow/batch.h"
#include "synthesis/reports/verify/verify_outside.h"
#include "verify/verify.h"

enum { BATCH_FIGURES = 2 };

struct sets {
    const struct evd_synthesis_set *newest, *later;
    const struct evd_synthesis_head *head;
    evd_uuid lost_figure;
    int64_t figure_count, figures_bytes;
};

/* The limit on uploads bounds this read. */
static void count_figures(struct evd_call *call, struct sets *read) {
    const struct evd_scan scan = {.all_of = EVD_IN_OUTSIDE_FIGURE, .limit = BATCH_FIGURES};
    for (struct evd_batch batch = {.scan = scan}; evd_batch_next(call, &batch);)
        for (size_t i = 0; i < batch.count; i++) {
            const struct evd_outside_figure *figure = batch.records[i];
            read->figure_count++;
            read->figures_bytes += (int64_t)figure->bytes.size_bytes;
        }
}

static void syntheses_read(struct evd_call *call, struct evd_verification *verification) {
    struct evd_verify_page *page = EVD_CALL_STATE(call, evd_verify_page);
    struct sets *read = page->extra = EVD_NEW(evd_call_arena(call), struct sets);
    const struct evd_synthesis_head *head;
    (void)verification;
    page->ends = true;
    EVD_WANT(call, SYNTHESIS_HEAD, call->ids.project, &head);
    evd_reader_fetch(call);
    EVD_WANT(call, SYNTHESIS_SET, evd_synthesis_set_id(call->ids.project, head == NULL ? 1 : head->seq + 1),
             &read->later);
    read->newest = evd_synthesis_set_at(call, head, INT64_MAX);
    if (read->newest != NULL) read->lost_figure = evd_verify_lost_figure(call, read->newest);
    read->head = head;
    count_figures(call, read);
}

static void check_figure_counts(struct evd_call *call, const struct sets *read) {
    static const struct evd_synthesis_head none;
    const struct evd_synthesis_head *head = read->head == NULL ? &none : read->head;
    if (evd_verify_number(call, EVD_CHECK_REPORT, EVD_IN_SYNTHESIS_HEAD, call->ids.project, read->figure_count,
                          head->figure_count))
        (void)evd_verify_number(call, EVD_CHECK_REPORT, EVD_IN_SYNTHESIS_HEAD, call->ids.project, read->figures_bytes,
                                head->figures_bytes);
}

static void check_set(struct evd_call *call, const struct evd_synthesis_set *set) {
    struct evd_errors errors;
    evd_errors_init(&errors, evd_call_arena(call));
    for (size_t i = 0; i < set->syntheses.count; i++)
        evd_synthesis_check(set->syntheses.items[i].definition, &errors);
    if (errors.count > 0)
        evd_verify_note(call, EVD_CHECK_REPORT, EVD_IN_SYNTHESIS_SET, set->base.id, EVD_TEXT("valid syntheses"),
                        errors.items[0].pointer);
}

static void syntheses_check(struct evd_call *call, struct evd_verification *verification) {
    const struct evd_verify_page *page = call->state;
    const struct sets *read = page->extra;
    if (read->newest == NULL || read->later != NULL)
        evd_verify_note(call, EVD_CHECK_REPORT, EVD_IN_SYNTHESIS_HEAD, call->ids.project,
                        EVD_TEXT("the number of the newest set of syntheses"),
                        EVD_TEXT("that of a missing or earlier one"));
    else
        check_set(call, read->newest);
    if (!evd_uuid_is_nil(read->lost_figure))
        evd_verify_note(call, EVD_CHECK_REPORT, EVD_IN_OUTSIDE_FIGURE, read->lost_figure,
                        EVD_TEXT("an uploaded figure, or a file of a run"), EVD_TEXT("none, or other bytes"));
    check_figure_counts(call, read);
    evd_verify_page_done(verification, page);
}

const struct evd_verify_part evd_verify_syntheses = {.read = syntheses_read, .judge = syntheses_check};
