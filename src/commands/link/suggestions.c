/* Records that share a trial registration number. They are read from one snapshot, a page at a time. */
#include "commands/support.h"
#include "evidenced/base/buffer.h"
#include "evidenced/domain/stages/position.h"
#include "evidenced/records/keys.h"
#include "evidenced/records/list.h"
#include "evidenced/runtime/walk.h"
#include "evidenced/workflow/definition.h"
#include "evidenced/workflow/inclusion_scan.h"
#include "evidenced/workflow/link.h"
#include "evidenced/workflow/study_update.h"

enum { PAGE_RECORDS = 250, MOST_SUGGESTIONS = 200, MOST_OFFER_RECORDS = 2000 };

struct mention {
    struct evd_text number;
    struct evd_study_report report;
    evd_uuid group;
    bool is_excluded;
};

static void add_mentions(const struct evd_study *study, bool is_excluded, struct evd_buffer *mentions) {
    struct evd_text numbers[EVD_MOST_REGISTRATIONS];
    size_t count = evd_registrations_of(study, mentions->arena, numbers);
    if (count == 0) return;
    struct mention mention = {.report = {.id = study->base.id, .year = study->year, .main = evd_link_main(study)},
                              .group = evd_link_group(study),
                              .is_excluded = is_excluded};
    if (study->title.size_bytes > 0) mention.report.title = evd_text_copy(mentions->arena, study->title);
    for (size_t i = 0; i < count; i++) {
        mention.number = numbers[i];
        evd_buffer_add(mentions, &mention, sizeof mention);
    }
}

static int by_number(const void *a, const void *b) {
    const struct mention *left = a, *right = b;
    int order = evd_text_compare(left->number, right->number);
    if (order == 0) order = (left->report.year > right->report.year) - (left->report.year < right->report.year);
    return order != 0 ? order : evd_uuid_compare(left->report.id, right->report.id);
}

/* The id covers the reports, so a dismissal ends when another record names the trial. */
static bool suggest(struct evd_link_suggestion *suggestion, const struct mention *mentions, size_t count,
                    struct evd_arena *arena) {
    bool are_apart = false, matters = false;
    for (size_t i = 0; i < count; i++) {
        are_apart |= !evd_uuid_equal(mentions[i].group, mentions->group);
        matters |= !mentions[i].is_excluded;
    }
    if (!are_apart || !matters) return false;
    *suggestion = (struct evd_link_suggestion){.id = evd_uuid_derive("registration", &mentions->number, 1),
                                               .registration = mentions->number};
    for (size_t i = 0; i < count; i++)
        suggestion->id = evd_made_id("linkSuggestion", suggestion->id, mentions[i].report.id, 0);
    for (size_t i = 0; i < count && i <= EVD_LIMIT_LINKED_REPORTS; i++)
        EVD_LIST_PUT(arena, suggestion->reports, NULL, &mentions[i].report);
    return true;
}

static void add_suggestions(struct evd_call *call, const struct evd_link_suggestion *batch, size_t count) {
    struct evd_link_suggestion_list *list = call->state;
    const struct evd_link_dismissal *dismissals[PAGE_RECORDS];
    struct evd_reader_scope scope = evd_reader_scope_begin(call);
    for (size_t i = 0; i < count; i++)
        EVD_WANT(call, LINK_DISMISSAL, batch[i].id, &dismissals[i]);
    evd_reader_fetch(call);
    for (size_t i = 0; i < count; i++) {
        bool is_dismissed = dismissals[i] != NULL && dismissals[i]->is_dismissed;
        if (is_dismissed && list->dismissed.count < MOST_SUGGESTIONS)
            list->dismissed.items[list->dismissed.count++] = batch[i];
        if (!is_dismissed && list->total++ < MOST_SUGGESTIONS) list->items.items[list->items.count++] = batch[i];
    }
    evd_reader_scope_end(call, &scope);
}

static void group_mentions(struct evd_call *call, const struct evd_buffer *found) {
    struct evd_link_suggestion_list *list = call->state;
    struct evd_arena *arena = found->arena;
    size_t count = found->size_bytes / sizeof(struct mention);
    if (count == 0) return;
    struct mention *mentions = evd_arena_copy(arena, found->bytes, found->size_bytes);
    qsort(mentions, count, sizeof *mentions, by_number);
    list->items.items = EVD_NEW_ARRAY(arena, struct evd_link_suggestion, MOST_SUGGESTIONS);
    list->dismissed.items = EVD_NEW_ARRAY(arena, struct evd_link_suggestion, MOST_SUGGESTIONS);
    struct evd_link_suggestion batch[PAGE_RECORDS];
    for (size_t first = 0, batched = 0, end = 0; first < count; first = end) {
        while (end < count && evd_text_equal(mentions[end].number, mentions[first].number))
            end++;
        batched += suggest(&batch[batched], mentions + first, end - first, arena);
        if (batched < PAGE_RECORDS && end < count) continue;
        add_suggestions(call, batch, batched);
        batched = 0;
    }
}

struct search {
    struct evd_scan scan;
    size_t most_records;
    bool is_for_extraction; /* only records that have reached a form count */
};

static void search_records(struct evd_call *call, const struct evd_workflow *workflow, struct search search) {
    struct evd_link_suggestion_list *list = call->state;
    struct evd_arena *arena = &call->parts.arenas[0];
    evd_arena_reset(arena);
    arena->cap_bytes = EVD_LIMIT_IMPORT_ARENA_BYTES;
    struct evd_buffer found;
    evd_buffer_init(&found, arena, EVD_KIB);
    struct evd_walk walk = {0};
    size_t read = 0, count;
    search.scan.limit = PAGE_RECORDS;
    do {
        struct evd_reader_scope scope = evd_reader_scope_begin(call);
        const struct evd_study *const *studies;
        count = evd_walk_read(call, &walk, search.scan, &studies);
        for (size_t i = 0; i < count; i++) {
            struct evd_arena *scratch = evd_call_arena(call);
            if (!search.is_for_extraction)
                add_mentions(studies[i], evd_position_facts_of(workflow, studies[i], scratch).excluded_by.count > 0,
                             &found);
            else if (evd_link_is_offered(call->membership, workflow, studies[i], scratch))
                add_mentions(studies[i], false, &found);
        }
        if (count > 0) evd_walk_pass(&walk, &search.scan, studies[count - 1]);
        evd_reader_scope_end(call, &scope);
        read += count;
    } while (count == PAGE_RECORDS && read < search.most_records);
    list->is_partial = count == PAGE_RECORDS;
    group_mentions(call, &found);
}

static void suggestions_read(struct evd_call *call) {
    const struct evd_workflow *workflow = evd_workflow_read(call);
    (void)EVD_CALL_STATE(call, evd_link_suggestion_list);
    /* The runtime checks the role only after this hook. */
    if (!evd_authority_has(call->membership, call->command->needs)) return;
    evd_reader_begin_long(call);
    search_records(call, workflow, (struct search){.scan.index = EVD_INDEX_studies, .most_records = SIZE_MAX});
}

static void offers_read(struct evd_call *call) {
    const struct evd_workflow *workflow = evd_workflow_read(call);
    (void)EVD_CALL_STATE(call, evd_link_suggestion_list);
    bool has_form = false, needs_inclusion = true;
    for (const struct evd_stage_rules *rules = workflow->stages; rules < workflow->stages + workflow->count; rules++) {
        if (evd_uuid_is_nil(rules->settings->form)) continue;
        has_form = true;
        needs_inclusion &= rules->required != NULL;
    }
    if (!has_form || !evd_authority_has(call->membership, call->command->needs)) return;
    struct evd_scan scan =
        needs_inclusion ? evd_inclusion_scan(call) : (struct evd_scan){.index = EVD_INDEX_all_studies};
    scan.descending = true;
    search_records(call, workflow,
                   (struct search){.scan = scan, .most_records = MOST_OFFER_RECORDS, .is_for_extraction = true});
}

static void suggestions_derive(struct evd_call *call) {
    evd_call_receipt(call, &evd_type_link_suggestion_list, call->state);
}

const struct evd_command evd_command_list_link_suggestions = {
    EVD_VIEW("ListLinkSuggestions", "/v1/projects/{project}/link-suggestions", EVD_CAN_ADMINISTER),
    .answer = &evd_type_link_suggestion_list,
    .read = suggestions_read,
    .derive = suggestions_derive,
};

const struct evd_command evd_command_list_link_offers = {
    EVD_VIEW("ListLinkOffers", "/v1/projects/{project}/link-offers", EVD_CAN_READ),
    .answer = &evd_type_link_suggestion_list,
    .read = offers_read,
    .derive = suggestions_derive,
};

static void dismissal_read(struct evd_call *call) {
    const struct evd_link_dismissal_request *request = call->request;
    EVD_WANT(call, LINK_DISMISSAL, request->suggestion, &call->state);
}

static void dismissal_derive(struct evd_call *call) {
    const struct evd_link_dismissal_request *request = call->request;
    const struct evd_link_dismissal *stored = call->state;
    struct evd_link_dismissal dismissal = {.base.id = request->suggestion};
    if (stored != NULL) dismissal = *stored;
    dismissal.is_dismissed = request->is_dismissed;
    EVD_PUT_RECORD(call, link_dismissal, &dismissal);
    evd_receipt_of_record(call, &dismissal.base);
}

const struct evd_command evd_command_dismiss_link_suggestion = {
    EVD_DEFINITION_COMMAND("DismissLinkSuggestion", "/link-suggestions/dismissal", link_dismissal_request,
                           record_receipt),
    .commit = EVD_COMMIT_TXN,
    .read = dismissal_read,
    .derive = dismissal_derive,
};
