/* Internal commands on the store as a whole: its projects with their checks, its list of retractions, and its origin.
 */
#include "commands/support.h"
#include "evidenced/commands/integrity.h"
#include "evidenced/domain/references/retraction_list.h"
#include "evidenced/records/keys.h"
#include "evidenced/runtime/job.h"

struct listing {
    struct evd_listed_projects projects;
    const struct evd_project_check *checks[EVD_PROJECT_PAGE];
};

static void list_read(struct evd_call *call) {
    const struct evd_check_page *page = call->request;
    struct listing *listing = EVD_CALL_STATE(call, listing);
    evd_projects_read(call, &page->cursor, &listing->projects);
    for (size_t i = 0; i < listing->projects.count; i++)
        EVD_WANT(call, PROJECT_CHECK, listing->projects.items[i]->project, &listing->checks[i]);
}

static void list_derive(struct evd_call *call) {
    struct evd_check_page *page = call->request;
    const struct listing *listing = call->state;
    page->cursor = listing->projects.next;
    page->count = listing->projects.count;
    for (size_t i = 0; i < listing->projects.count; i++) {
        const struct evd_known_project *known = listing->projects.items[i];
        page->items[i] =
            (struct evd_checked_project){.id = known->project, .created_at_ms = evd_stamp_ms(known->base.stamp)};
        if (listing->checks[i] != NULL) page->items[i].check = *listing->checks[i];
    }
}

const struct evd_command evd_list_checks = {
    .name = "ListChecks", .commit = EVD_COMMIT_READ, .of_service = true, .read = list_read, .derive = list_derive};

static void measure_read(struct evd_call *call) {
    EVD_WANT(call, RETRACTION_LIST, evd_retraction_list_id(), &call->state);
}

static void measure_derive(struct evd_call *call) {
    const struct evd_retraction_list *stored = call->state;
    if (stored == NULL) return;
    *(struct evd_retraction_list *)call->request =
        (struct evd_retraction_list){.rows = stored->rows, .loaded_at = stored->loaded_at};
}

const struct evd_command evd_measure_retraction_list = {.name = "MeasureRetractionList",
                                                        .commit = EVD_COMMIT_READ,
                                                        .of_service = true,
                                                        .read = measure_read,
                                                        .derive = measure_derive};

static void origin_read(struct evd_call *call) {
    const struct evd_store_origin fresh = {.base.id = evd_service_id()}, *stored;
    EVD_WANT(call, STORE_ORIGIN, fresh.base.id, &stored);
    evd_reader_fetch(call);
    call->state = EVD_CHANGE(call, store_origin, stored == NULL ? &fresh : stored);
}

static void get_derive(struct evd_call *call) {
    const struct evd_store_origin *stored = call->state;
    *(struct evd_store_origin *)call->request =
        (struct evd_store_origin){.fingerprint = stored->fingerprint, .is_moving = stored->is_moving};
}

const struct evd_command evd_get_origin = {
    .name = "GetOrigin", .commit = EVD_COMMIT_READ, .of_service = true, .read = origin_read, .derive = get_derive};

static void set_derive(struct evd_call *call) {
    struct evd_store_origin *origin = call->state;
    origin->fingerprint = ((const struct evd_store_origin *)call->request)->fingerprint;
    EVD_PUT_RECORD(call, store_origin, origin);
}

const struct evd_command evd_set_origin = {EVD_JOB_COMMAND("SetOrigin"), .read = origin_read, .derive = set_derive};
