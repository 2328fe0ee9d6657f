/* The current or a frozen PRISMA flow in each format, the studies behind a count, and the list of frozen reports. */
#include "commands/report/report.h"
#include "commands/support.h"
#include "evidenced/formats/flow_write.h"

static const struct evd_parameter report_parameter = {.name = "report", .kind = EVD_PARAMETER_UUID};
static const struct evd_parameter count_parameter = {
    .name = "count", .kind = EVD_PARAMETER_CHOICE, .values = evd_flow_keys};
static const struct evd_parameter part_parameter = {
    .name = "part", .kind = EVD_PARAMETER_TEXT, .max = EVD_LIMIT_NAME_BYTES};

static bool is_given(const struct evd_call *call, const struct evd_parameter *parameter) {
    return evd_call_argument(call, parameter).count > 0;
}

static struct evd_outcome flow_parse(struct evd_call *call) {
    if (is_given(call, &report_parameter) &&
        (is_given(call, &evd_parameter_screening) || is_given(call, &evd_parameter_eligibility) ||
         is_given(call, &evd_parameter_previous) || is_given(call, &evd_parameter_flow_as_of)))
        return (struct evd_outcome){
            .code = EVD_MALFORMED,
            .detail = EVD_TEXT("A frozen report keeps the profiles, time and previous version it was frozen with."),
            .members = EVD_TEXT("\"parameter\":\"report\"")};
    return evd_ok();
}

static void frozen_read(struct evd_call *call) {
    struct evd_flow_reads *state = EVD_CALL_STATE(call, evd_flow_reads);
    EVD_WANT(call, FLOW_REPORT, evd_call_argument(call, &report_parameter).id, &state->report);
    evd_reader_fetch(call);
    state->outcome = evd_outcome_of(EVD_NOT_FOUND);
    if (state->report != NULL) *state = evd_flow_report_read(call, state->report);
}

static void flow_read(struct evd_call *call) {
    (is_given(call, &report_parameter) ? frozen_read : evd_flow_read)(call);
}

static void show_report(struct evd_call *call, const struct evd_record *record, size_t at, void *ret_item) {
    const struct evd_flow_report *report = (const struct evd_flow_report *)record;
    (void)call;
    (void)at;
    *(struct evd_flow_report_view *)ret_item = (struct evd_flow_report_view){.id = record->id,
                                                                             .name = report->name,
                                                                             .at = report->at,
                                                                             .actor = report->actor,
                                                                             .stamp = record->stamp,
                                                                             .digest = report->digest};
}

static void json_derive(struct evd_call *call) {
    const struct evd_flow_reads *state = call->state;
    struct evd_flow_view view = {.flow = state->flow};
    if (state->report != NULL) {
        view.report = EVD_NEW(evd_call_arena(call), struct evd_flow_report_view);
        show_report(call, &state->report->base, 0, view.report);
    }
    evd_call_receipt(call, &evd_type_flow_view, &view);
}

static void render(struct evd_call *call, void (*write_flow)(const struct evd_flow *, struct evd_buffer *)) {
    struct evd_buffer out;
    evd_buffer_init(&out, evd_call_arena(call), 8 * EVD_KIB);
    write_flow(((const struct evd_flow_reads *)call->state)->flow, &out);
    call->receipt = evd_buffer_text(&out);
}

static void svg_derive(struct evd_call *call) {
    render(call, evd_flow_write_svg);
}

static void csv_derive(struct evd_call *call) {
    render(call, evd_flow_write_csv);
}

#define FLOW_VIEW(name, extension)                                                                                     \
    EVD_VIEW(name, EVD_FLOW_PATH extension, EVD_CAN_EXPORT),                                                           \
        .query = EVD_QUERY(EVD_FLOW_PARAMETERS, EVD_FLOW_SCOPE_PARAMETERS, &report_parameter), .parse = flow_parse,    \
        .read = flow_read, .refuse = evd_flow_refuse

const struct evd_command evd_command_get_flow = {FLOW_VIEW("GetFlow", ""), .answer = &evd_type_flow_view,
                                                 .derive = json_derive};
const struct evd_command evd_command_get_flow_svg = {
    FLOW_VIEW("GetFlowSvg", ".svg"), .content_type = "image/svg+xml; charset=utf-8", .derive = svg_derive};
const struct evd_command evd_command_get_flow_csv = {FLOW_VIEW("GetFlowCsv", ".csv"),
                                                     .content_type = "text/csv; charset=utf-8", .derive = csv_derive};

/* The studies behind a count. */

struct listing {
    struct evd_flow_reads reads; /* first, for evd_flow_refuse */
    struct evd_page_scan page;
    struct evd_flow_study items[EVD_LIMIT_PAGE];
    const struct evd_record *studies[EVD_LIMIT_PAGE];
};

static const struct evd_page_order by_id;

static struct evd_outcome studies_parse(struct evd_call *call) {
    struct evd_outcome outcome = flow_parse(call);
    return outcome.code == EVD_OK ? evd_page_check(call, &by_id) : outcome;
}

static void select_page(struct evd_call *call, struct listing *state) {
    const struct evd_flow_entry *entries = (const struct evd_flow_entry *)state->reads.entries.bytes;
    struct evd_argument count = evd_call_argument(call, &count_parameter),
                        part = evd_call_argument(call, &part_parameter);
    enum evd_flow_key key = count.count == 0 ? EVD_FLOW_NEW_REPORTS : (enum evd_flow_key)count.number;
    struct evd_flow_entry wanted = {0};
    struct evd_page_position after = {0};
    struct evd_flow_study *item = NULL;
    if (part.count > 0) wanted = evd_flow_entry_of(evd_uuid_nil(), key, part.texts[0]);
    (void)evd_page_position(call, &by_id, &after);
    for (size_t i = 0; i < state->reads.entries.size_bytes / sizeof *entries; i++) {
        if (evd_uuid_compare(entries[i].study, after.id) <= 0 || !evd_flow_adds_to(entries[i].key, key)) continue;
        if (part.count > 0 && memcmp(entries[i].label_hash, wanted.label_hash, sizeof wanted.label_hash) != 0) continue;
        if (item == NULL || !evd_uuid_equal(item->study, entries[i].study)) {
            state->page.more = state->page.count == call->page.limit;
            if (state->page.more) return;
            item = &state->items[state->page.count++];
            item->study = entries[i].study;
        }
        item->records++;
    }
}

static void studies_read(struct evd_call *call) {
    flow_read(call);
    const struct evd_flow_reads *reads = call->state;
    if (reads->outcome.code != EVD_OK) return;
    struct listing *state = EVD_CALL_STATE(call, listing);
    state->reads = *reads;
    state->page = (struct evd_page_scan){.order = &by_id, .records = state->studies};
    select_page(call, state);
    for (size_t i = 0; i < state->page.count; i++)
        EVD_WANT(call, STUDY, state->items[i].study, &state->studies[i]);
    evd_reader_fetch(call);
    for (size_t i = 0; i < state->page.count; i++)
        if (state->studies[i] == NULL) state->reads.outcome = evd_outcome_of(EVD_STORE_IS_CORRUPT);
}

static void studies_derive(struct evd_call *call) {
    struct listing *state = call->state;
    for (size_t i = 0; i < state->page.count; i++)
        state->items[i].title = ((const struct evd_study *)state->studies[i])->title;
    evd_view_page(call, &evd_type_flow_study_page, state->items, state->page.count,
                  evd_page_next(call, &state->page, NULL));
}

const struct evd_command evd_command_list_flow_studies = {
    EVD_VIEW("ListFlowStudies", EVD_FLOW_PATH "/studies", EVD_CAN_EXPORT),
    .query = EVD_QUERY(EVD_PAGE_PARAMETERS, EVD_FLOW_PARAMETERS, EVD_FLOW_SCOPE_PARAMETERS, &report_parameter,
                       &count_parameter, &part_parameter),
    .answer = &evd_type_flow_study_page,
    .parse = studies_parse,
    .read = studies_read,
    .refuse = evd_flow_refuse,
    .derive = studies_derive,
};

/* Frozen reports. */

static const struct evd_list_view reports = {
    .index = EVD_INDEX_flow_reports, .descending = true, .answer = &evd_type_flow_report_page, .show = show_report};

static struct evd_outcome reports_parse(struct evd_call *call) {
    return evd_list_check(call, &reports);
}

static void reports_read(struct evd_call *call) {
    evd_reader_fetch(call);
    evd_list_read(call, &reports, NULL, 0, EVD_CALL_STATE(call, evd_page_scan));
}

static void reports_derive(struct evd_call *call) {
    evd_list_answer(call, &reports, call->state);
}

const struct evd_command evd_command_list_flow_reports = {
    EVD_VIEW("ListFlowReports", EVD_FLOW_PATH "/reports", EVD_CAN_EXPORT),
    .query = EVD_QUERY_PAGE,
    .answer = &evd_type_flow_report_page,
    .parse = reports_parse,
    .read = reports_read,
    .derive = reports_derive,
};
