/* The current or a frozen PRISMA flow in each format, the studies behind a count, and the list of frozen reports. */
#include "evidenced/base/array.h"
#include "evidenced/domain/references/retraction.h"
#include "evidenced/runtime/result_cache.h"
#include "evidenced/synthesis/commands/bodies.h"
#include "evidenced/synthesis/formats/figures/figure_pages.h"
#include "evidenced/synthesis/formats/figures/flow_write.h"
#include "evidenced/workflow/printed_labels.h"
#include "synthesis/commands/prisma/prisma.h"

static const struct evd_parameter report_parameter = {.name = "report", .kind = EVD_PARAMETER_UUID};
static const struct evd_parameter diagram_parameter = {.name = "diagram", .kind = EVD_PARAMETER_FLAG};
static const struct evd_parameter journal_parameter = {.name = "journal", .kind = EVD_PARAMETER_FLAG};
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

static struct evd_text render_svg(struct evd_call *call) {
    const struct evd_flow_reads *state = call->state;
    bool fits_wide_fonts = state->report == NULL || state->report->fits_wide_fonts;
    struct evd_buffer out;
    evd_buffer_init(&out, evd_call_arena(call), 8 * EVD_KIB);
    if (evd_call_argument(call, &journal_parameter).number != 0)
        evd_figure_pages_write(evd_flow_pages(state->flow, out.arena), &out);
    else
        (fits_wide_fonts ? evd_flow_write_svg : evd_flow_write_svg_for_arial)(state->flow, &out);
    return evd_buffer_text(&out);
}

static void json_derive(struct evd_call *call) {
    const struct evd_flow_reads *state = call->state;
    struct evd_flow_view view = {.flow = state->flow};
    if (state->report != NULL) {
        view.report = EVD_NEW(evd_call_arena(call), struct evd_flow_report_view);
        show_report(call, &state->report->base, 0, view.report);
    }
    if (evd_call_argument(call, &diagram_parameter).number != 0) view.diagram = render_svg(call);
    evd_call_receipt(call, &evd_type_flow_view, &view);
}

static void svg_derive(struct evd_call *call) {
    call->receipt = render_svg(call);
}

static void csv_derive(struct evd_call *call) {
    const struct evd_flow_reads *state = call->state;
    struct evd_buffer out;
    evd_buffer_init(&out, evd_call_arena(call), 8 * EVD_KIB);
    (state->report != NULL && state->report->has_meta_analysis ? evd_flow_write_csv_without_pooled
                                                               : evd_flow_write_csv)(state->flow, &out);
    call->receipt = evd_buffer_text(&out);
}

#define FLOW_VIEW(name, extension, ...)                                                                                \
    EVD_VIEW(name, EVD_FLOW_PATH extension, EVD_CAN_EXPORT),                                                           \
        .query = EVD_QUERY(EVD_FLOW_PARAMETERS, EVD_FLOW_SCOPE_PARAMETERS, __VA_ARGS__), .parse = flow_parse,          \
        .refuse = evd_flow_refuse

const struct evd_command evd_command_get_flow = {
    FLOW_VIEW("GetFlow", "", &report_parameter, &diagram_parameter, &evd_parameter_uncached),
    .answer = &evd_type_flow_view, .read = flow_read, .derive = json_derive};
const struct evd_command evd_command_get_flow_svg = {
    FLOW_VIEW("GetFlowSvg", ".svg", &report_parameter, &journal_parameter),
    .content_type = "image/svg+xml; charset=utf-8", .read = flow_read, .derive = svg_derive};
const struct evd_command evd_command_get_flow_csv = {FLOW_VIEW("GetFlowCsv", ".csv", &report_parameter),
                                                     .content_type = "text/csv; charset=utf-8", .read = flow_read,
                                                     .derive = csv_derive};

/*
 * The studies behind a count. The first page counts the flow and caches the whole list. A cursor names the flow by its
 * digest and gives a position in that list. After a cache miss, the list continues by id in a new count.
 */

struct listed_study {
    evd_uuid id;
    int64_t records;
};

struct listing {
    struct evd_flow_reads reads; /* first, for evd_flow_refuse */
    evd_uuid flow;
    struct evd_text counted; /* the whole list; empty if the page came from the cache */
    size_t first;            /* the page's position in the list */
    const struct listed_study *items;
    struct evd_page_scan page;
    const struct evd_record *studies[EVD_LIMIT_PAGE];
    struct evd_label_register *labels; /* NULL: the list has none */
};

static const struct evd_page_order in_list = {.count = 2, .kinds = {EVD_VALUE_UUID, EVD_VALUE_I64}};

static struct evd_outcome studies_parse(struct evd_call *call) {
    struct evd_outcome outcome = flow_parse(call);
    return outcome.code != EVD_OK ? outcome : evd_page_check(call, &in_list);
}

/* The count and the part that the request names. Without a part, the label's hash is zero. */
static struct evd_flow_entry wanted_entry(const struct evd_call *call) {
    struct evd_argument count = evd_call_argument(call, &count_parameter),
                        part = evd_call_argument(call, &part_parameter);
    enum evd_flow_key key = count.count == 0 ? EVD_FLOW_NEW_REPORTS : (enum evd_flow_key)count.number;
    if (part.count > 0) return evd_flow_entry_of(evd_uuid_nil(), key, part.texts[0]);
    return (struct evd_flow_entry){.key = (uint8_t)key};
}

static evd_uuid list_id(const struct evd_call *call, evd_uuid flow) {
    const struct evd_flow_entry wanted = wanted_entry(call);
    const struct evd_text parts[] = {evd_uuid_part(&flow), {(const char *)&wanted, sizeof wanted}};
    return evd_uuid_derive("flowStudies", parts, EVD_COUNT_OF(parts));
}

static struct evd_text select_studies(struct evd_call *call, struct evd_text packed) {
    const struct evd_flow_entry *entries = (const struct evd_flow_entry *)packed.bytes, wanted = wanted_entry(call);
    size_t entry_count = packed.size_bytes / sizeof *entries, count = 0;
    struct listed_study *list = EVD_NEW_ARRAY(evd_call_arena(call), struct listed_study, entry_count + 1);
    bool has_part = is_given(call, &part_parameter);
    for (size_t i = 0; i < entry_count; i++) {
        if (!evd_flow_lists_under(entries[i].key, wanted.key)) continue;
        if (has_part && memcmp(entries[i].label_hash, wanted.label_hash, sizeof wanted.label_hash) != 0) continue;
        if (count == 0 || !evd_uuid_equal(list[count - 1].id, entries[i].study)) list[count++].id = entries[i].study;
        list[count - 1].records++;
    }
    return (struct evd_text){(const char *)list, count * sizeof *list};
}

/* The page is the beginning of `items`. False if one of its studies is missing. */
static bool read_page(struct evd_call *call, struct listing *state, const struct listed_study *items, size_t count) {
    state->items = items;
    state->page = (struct evd_page_scan){.order = &in_list,
                                         .records = state->studies,
                                         .count = count < call->page.limit ? count : call->page.limit,
                                         .more = count > call->page.limit};
    for (size_t i = 0; i < state->page.count; i++)
        EVD_WANT(call, STUDY, items[i].id, &state->studies[i]);
    evd_reader_fetch(call);
    for (size_t i = 0; i < state->page.count; i++)
        if (state->studies[i] == NULL) return false;
    return true;
}

static bool read_cached(struct evd_call *call, struct listing *state) {
    const size_t item_bytes = sizeof(struct listed_study);
    struct evd_page_position position;
    if (!evd_page_position(call, &in_list, &position)) return false;
    if (position.values[1].i64 < 0 || position.values[1].i64 > (int64_t)EVD_LIMIT_RESULT_CACHE_BYTES) return false;
    state->flow = position.values[0].uuid;
    state->first = (size_t)position.values[1].i64;
    struct evd_text rest = evd_result_cache_get(call, list_id(call, state->flow), state->first * item_bytes,
                                                (call->page.limit + 1) * item_bytes);
    return rest.size_bytes > 0 &&
           read_page(call, state, (const struct listed_study *)rest.bytes, rest.size_bytes / item_bytes);
}

static void read_counted(struct evd_call *call, struct listing *state) {
    struct evd_page_position after = {0};
    (void)evd_page_position(call, &in_list, &after);
    state->flow = evd_uuid_derive("flow", &state->reads.flow->studies_digest, 1);
    state->counted = select_studies(call, state->reads.entries);
    const struct listed_study *list = (const struct listed_study *)state->counted.bytes;
    size_t count = state->counted.size_bytes / sizeof *list;
    state->first = 0;
    while (state->first < count && evd_uuid_compare(list[state->first].id, after.id) <= 0)
        state->first++;
    if (!read_page(call, state, list + state->first, count - state->first))
        state->reads.outcome = evd_outcome_of(EVD_STORE_IS_CORRUPT);
}

static void read_labels(struct evd_call *call, struct listing *state) {
    struct evd_printed_labels printed = {0};
    state->reads.outcome = evd_printed_labels_read(call, UINT64_MAX, &printed);
    state->labels = EVD_NEW(evd_call_arena(call), struct evd_label_register);
    evd_label_register_init(state->labels, &printed, state->page.count + 1, evd_call_arena(call));
}

static void studies_read(struct evd_call *call) {
    struct listing *state = EVD_CALL_STATE(call, listing);
    if (!read_cached(call, state)) {
        flow_read(call);
        state->reads = *(const struct evd_flow_reads *)call->state;
        call->state = state;
        if (state->reads.outcome.code == EVD_OK) read_counted(call, state);
    }
    if (state->reads.outcome.code == EVD_OK && wanted_entry(call).key == EVD_FLOW_DROPPED_STUDIES)
        read_labels(call, state);
}

static void studies_derive(struct evd_call *call) {
    const struct listing *state = call->state;
    struct evd_flow_study *items = EVD_NEW_ARRAY(evd_call_arena(call), struct evd_flow_study, state->page.count);
    for (size_t i = 0; i < state->page.count; i++) {
        const struct evd_study *study = (const struct evd_study *)state->studies[i];
        items[i] = (struct evd_flow_study){.study = state->items[i].id,
                                           .title = study->title,
                                           .is_retracted = evd_study_is_retracted(study),
                                           .records = state->items[i].records};
        if (state->labels != NULL) items[i].label = evd_study_printed_label(state->labels, study, evd_call_arena(call));
    }
    if (state->page.more) evd_result_cache_put(call, list_id(call, state->flow), state->counted);
    const struct evd_value next[] = {{.kind = EVD_VALUE_UUID, .uuid = state->flow},
                                     {.kind = EVD_VALUE_I64, .i64 = (int64_t)(state->first + state->page.count)}};
    evd_view_page(call, &evd_type_flow_study_page, items, state->page.count, evd_page_next(call, &state->page, next));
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
