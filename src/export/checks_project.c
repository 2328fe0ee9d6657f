/* Checks of the project as a whole: the flow's warnings, closed screening, change requests and duplicates. */
#include "evidenced/domain/references/duplicate.h"
#include "evidenced/domain/screening/stopping.h"
#include "evidenced/workflow/merge.h"
#include "evidenced/workflow/study_update.h"
#include "export/checks.h"
#include "export/manuscript.h"

struct project_page {
    struct evd_flow_reads counted;
    const struct evd_form **forms;
    size_t form_count;
    struct evd_uuids members;
    struct evd_buffer requests; /* of struct evd_change_request */
};

static struct evd_flow_reads check_flow(struct evd_call *call, struct evd_checks *checks) {
    struct evd_flow_rules rules;
    struct evd_flow_time time = evd_manuscript_time(call);
    if (evd_export_is_current(call))
        time.studies = UINT64_MAX; /* the same flow, and the PRISMA page shares its count */
    struct evd_flow_reads counted = {.outcome = evd_flow_rules_read(call, time.studies, &rules)};
    struct evd_checklist_case warning = {.kind = EVD_CHECKLIST_FLOW_WARNING};
    if (counted.outcome.code == EVD_OK) {
        counted = evd_flow_read_at(call, &rules, time);
    } else if (evd_call_argument(call, &evd_parameter_screening).count +
                   evd_call_argument(call, &evd_parameter_eligibility).count ==
               0) {
        warning.detail =
            EVD_TEXT("The stages do not put screening in one order, so PRISMA was not compared with the results.");
        evd_checks_note(checks, warning);
        counted.outcome = evd_ok();
    }
    for (size_t i = 0; counted.flow != NULL && i < counted.flow->warnings.count; i++) {
        warning.detail = counted.flow->warnings.items[i];
        evd_checks_note(checks, warning);
    }
    return counted;
}

static void check_closure(struct evd_call *call, struct evd_checks *checks, const struct evd_stage_rules *rules) {
    struct evd_checklist_case observed = {
        .kind = EVD_CHECKLIST_STOP_UNSUPPORTED, .stage = rules->settings->stage, .facts = rules->settings->base.id};
    const struct evd_ranking *ranking;
    EVD_WANT(call, RANKING, observed.stage, &ranking);
    evd_reader_fetch(call);
    if (!evd_closure_is_unsupported(rules, ranking)) return;
    if (ranking != NULL && ranking->tally != NULL)
        evd_checklist_add_fact(&observed.facts,
                               evd_text_print(evd_call_arena(call), "%lld", (long long)ranking->tally->checksum));
    evd_checks_note(checks, observed);
}

/* The finding names no study or member, which could give a vote away. */
static void check_requests(struct evd_call *call, struct evd_checks *checks, evd_uuid stage, struct evd_buffer *kept) {
    const struct evd_value id = {.kind = EVD_VALUE_UUID, .uuid = stage};
    const struct evd_scan scan = {
        .index = EVD_INDEX_open_change_requests, .equal = &id, .equal_count = 1, .limit = EVD_LIMIT_PAGE};
    const struct evd_change_request *const *requests;
    size_t count;
    evd_reader_scan(call, &scan, &requests, &count);
    if (count == 0) return;
    struct evd_checklist_case observed = {.kind = EVD_CHECKLIST_CHANGE_REQUESTS,
                                          .stage = stage,
                                          .detail = evd_text_print(evd_call_arena(call), "%s%zu %s open.",
                                                                   count == scan.limit ? "At least " : "", count,
                                                                   count == 1 ? "request is" : "requests are")};
    for (size_t i = 0; i < count; i++) {
        const struct evd_change_request request = {.study = requests[i]->study,
                                                   .form = requests[i]->form,
                                                   .requested_by = requests[i]->requested_by,
                                                   .requested_at = requests[i]->requested_at};
        evd_buffer_add(kept, &request, sizeof request);
        evd_checklist_add_fact(&observed.facts, evd_uuid_part(&requests[i]->base.id));
    }
    evd_checks_note(checks, observed);
}

static bool uses_form(const struct evd_workflow *workflow, evd_uuid form) {
    for (size_t i = 0; i < workflow->count; i++)
        if (evd_uuid_equal(workflow->stages[i].settings->form, form)) return true;
    return false;
}

static struct evd_uuids read_members(struct evd_call *call) {
    const struct evd_scan scan = {.index = EVD_INDEX_memberships, .limit = EVD_LIMIT_PROJECT_MEMBERS + 1};
    const struct evd_membership *const *members;
    size_t count;
    evd_reader_scan(call, &scan, &members, &count);
    struct evd_uuids found = {EVD_NEW_ARRAY(evd_call_arena(call), evd_uuid, count), count};
    for (size_t i = 0; i < count; i++)
        found.items[i] = members[i]->investigator;
    return found;
}

static void project_read(struct evd_call *call, const struct evd_export_stream *stream) {
    struct project_page *page = EVD_CALL_STATE(call, project_page);
    page->counted = check_flow(call, stream->checks);
    page->form_count = evd_cut_forms(call, &page->forms);
    const struct evd_workflow *workflow = evd_workflow_read(call);
    evd_buffer_init(&page->requests, evd_call_arena(call), EVD_KIB);
    for (size_t i = 0; i < workflow->count; i++) {
        if (workflow->stages[i].settings->closure != NULL) check_closure(call, stream->checks, &workflow->stages[i]);
        check_requests(call, stream->checks, workflow->stages[i].stage->base.id, &page->requests);
    }
    size_t used = 0;
    for (size_t i = 0; i < page->form_count; i++)
        if (uses_form(workflow, page->forms[i]->base.id)) page->forms[used++] = page->forms[i];
    page->form_count = used;
    page->members = read_members(call);
}

static struct evd_outcome project_refuse(struct evd_call *call, struct evd_export_stream *stream) {
    const struct project_page *page = call->state;
    (void)stream;
    return page->counted.outcome;
}

static bool project_write(struct evd_call *call, struct evd_export_stream *stream, struct evd_buffer *out) {
    const struct project_page *page = call->state;
    struct evd_checks *checks = stream->checks;
    (void)out;
    checks->is_flow_incomplete = page->counted.flow != NULL && !page->counted.flow->complete;
    checks->forms = (struct evd_uuids){EVD_NEW_ARRAY(call->arena, evd_uuid, page->form_count), page->form_count};
    for (size_t i = 0; i < page->form_count; i++)
        checks->forms.items[i] = page->forms[i]->base.id;
    checks->members = page->members;
    checks->members.items = evd_arena_copy(call->arena, page->members.items, page->members.count * sizeof(evd_uuid));
    checks->requests.items = evd_arena_copy(call->arena, page->requests.bytes, page->requests.size_bytes);
    checks->requests.count = page->requests.size_bytes / sizeof *checks->requests.items;
    return false;
}

const struct evd_export_source evd_source_check_project = {
    .read = project_read, .refuse = project_refuse, .write = project_write};

struct pair_page {
    const struct evd_duplicate_pair *const *pairs;
    const struct evd_pair_studies *studies;
    const struct evd_duplicate_pair
        *direct[EVD_LIMIT_PAGE_DEFAULT]; /* of those studies, which merges may have changed */
    size_t count;
};

static void pairs_read(struct evd_call *call, const struct evd_export_stream *stream) {
    struct pair_page *page = EVD_CALL_STATE(call, pair_page);
    const struct evd_value queued = {.kind = EVD_VALUE_TEXT,
                                     .text = evd_name_text(&evd_names_pair_state, evd_name_of(EVD_PAIR_QUEUED))};
    const struct evd_scan scan = {.index = EVD_INDEX_duplicate_pairs,
                                  .equal = &queued,
                                  .equal_count = 1,
                                  .after = evd_uuid_is_nil(stream->part.after.id) ? NULL : stream->checks->after,
                                  .after_id = stream->part.after.id,
                                  .limit = EVD_LIMIT_PAGE_DEFAULT};
    evd_reader_scan(call, &scan, &page->pairs, &page->count);
    page->studies = evd_pair_studies_read(call, page->pairs, page->count);
    for (size_t i = 0; i < page->count; i++)
        if (page->studies[i].is_open)
            EVD_WANT(call, DUPLICATE_PAIR,
                     evd_pair_id(page->studies[i].primary->base.id, page->studies[i].duplicate->base.id),
                     &page->direct[i]);
}

static void add_partner(struct evd_uuid_map *paired, const struct evd_study *study, const struct evd_study *partner) {
    evd_uuid *partners = evd_uuid_map_get(paired, study->base.id);
    if (partners == NULL) partners = EVD_NEW(paired->arena, evd_uuid);
    evd_checklist_add_fact(partners, evd_uuid_part(&partner->base.id));
    evd_uuid_map_put(paired, study->base.id, partners);
}

static bool pairs_write(struct evd_call *call, struct evd_export_stream *stream, struct evd_buffer *out) {
    const struct pair_page *page = call->state;
    (void)out;
    for (size_t i = 0; i < page->count; i++) {
        const struct evd_pair_studies *studies = &page->studies[i];
        stream->part.after.id = page->pairs[i]->base.id;
        stream->checks->after[0] = (struct evd_value){.kind = EVD_VALUE_UUID, .uuid = page->pairs[i]->first};
        if (!studies->is_open || (page->direct[i] != NULL && page->direct[i]->state.value != EVD_PAIR_QUEUED)) continue;
        add_partner(&stream->checks->paired, studies->primary, studies->duplicate);
        add_partner(&stream->checks->paired, studies->duplicate, studies->primary);
    }
    return page->count == EVD_LIMIT_PAGE_DEFAULT;
}

const struct evd_export_source evd_source_check_pairs = {.read = pairs_read, .write = pairs_write};
