#include "synthesis/reports/versions/analyses.h"

#include "evidenced/records/json.h"
#include "evidenced/synthesis/domain/versions/size.h"
#include "synthesis/reports/analyses/analysis_report.h"
#include "synthesis/reports/reader/included_count.h"

#include <assert.h>

/* Studies, arms and results, summed over the analyses. A smaller review is built about as quickly as it is measured. */
enum { FEWEST_MEASURED_ITEMS = 50000 };

struct evd_outcome evd_version_too_large(struct evd_call *call) {
    return evd_size_exceeded(call->arena, EVD_LIMIT_VERSION_BYTES,
                             "bytes in a version. Each analysis adds its rows and a list of all included studies, so "
                             "remove the analyses that you do not report");
}

size_t evd_view_json_bytes(const struct evd_type *type, const void *view, struct evd_arena *scratch) {
    const struct evd_arena_mark mark = evd_arena_mark(scratch);
    struct evd_buffer out;
    evd_buffer_init(&out, scratch, 64 * EVD_KIB);
    evd_json_write(type, view, &out);
    evd_arena_rewind(scratch, mark);
    return out.size_bytes;
}

struct evd_arena *evd_version_scratch(struct evd_call *call) {
    struct evd_arena *scratch = &call->parts.arenas[EVD_ARENA_OF_SCRATCH];
    evd_arena_reset(scratch);
    scratch->cap_bytes = EVD_LIMIT_IMPORT_ARENA_BYTES;
    return scratch;
}

/* Refusing early. Both sizes are lower bounds, so nothing that fits is refused. */

struct evd_outcome evd_version_refuse_listings(struct evd_call *call, const struct evd_report *report) {
    size_t listings = 0;
    for (const struct evd_report_form *form = report->forms; form < report->forms + report->form_count; form++) {
        const size_t included = evd_report_form_included_count(form);
        for (size_t i = 0; i < report->analyses->count; i++)
            if (evd_uuid_equal(report->analyses->items[i].definition->form, form->results.id)) listings += included;
    }
    return evd_listings_exceed_version(listings) ? evd_version_too_large(call) : evd_ok();
}

struct evd_analysis_result *evd_analysis_quick_result(const struct evd_report_analyses *analyses, size_t at,
                                                      struct evd_arena *arena) {
    return evd_analysis_result_of(
        evd_analysis_pool_totals(&analyses->items[at], analyses->plan, &analyses->data, arena), arena);
}

/* An analysis lists every study, but shows only the results of its rows, each with an arm. */
static bool is_worth_measuring(const struct evd_report_analyses *analyses, struct evd_arena *scratch) {
    size_t count = 0;
    if (analyses->count * analyses->data.item_count < FEWEST_MEASURED_ITEMS) return false;
    for (size_t i = 0; i < analyses->count && count < FEWEST_MEASURED_ITEMS; i++) {
        const struct evd_analysis_result *view =
            &evd_analysis_pool_totals(&analyses->items[i], analyses->plan, &analyses->data, scratch)->view;
        count += view->studies.count;
        for (size_t at = 0; at < view->studies.count; at++)
            count += view->studies.items[at].obstacles.count;
        for (size_t at = 0; at < view->rows.count; at++)
            count += 2 * view->rows.items[at].sources.count;
        evd_arena_reset(scratch);
    }
    return count >= FEWEST_MEASURED_ITEMS;
}

struct evd_outcome evd_version_refuse_analyses(struct evd_call *call, const struct evd_report_analyses *analyses) {
    const struct evd_outcome outcome = evd_review_data_refuse(&analyses->data, call->arena);
    struct evd_arena *scratch = evd_version_scratch(call);
    if (outcome.code != EVD_OK || !is_worth_measuring(analyses, scratch)) return outcome;
    size_t size_bytes = 0;
    for (size_t i = 0; i < analyses->count && size_bytes <= EVD_LIMIT_VERSION_BYTES; i++) {
        const struct evd_analysis_result *result = evd_analysis_quick_result(analyses, i, scratch);
        size_bytes += evd_view_json_bytes(&evd_type_analysis_result, result, scratch);
        if (result->rows.count > 0) size_bytes += result->forest.size_bytes; /* the manuscript has the plot again */
        evd_arena_reset(scratch);
    }
    return size_bytes > EVD_LIMIT_VERSION_BYTES ? evd_version_too_large(call) : evd_ok();
}

/* Keeping a result. evd_bson_copy would take several times the memory, and copy every quote for every analysis. */

static void *keep_structs(const struct evd_type *type, const void *items, size_t count, struct evd_arena *arena);

static void keep_text(struct evd_text *text, struct evd_arena *arena) {
    if (text->bytes != NULL) *text = evd_text_copy(arena, *text);
}

static void keep_texts(struct evd_texts *texts, struct evd_arena *arena) {
    if (texts->items == NULL) return;
    texts->items = evd_arena_copy(arena, texts->items, texts->count * sizeof *texts->items);
    for (size_t i = 0; i < texts->count; i++)
        keep_text(&texts->items[i], arena);
}

static void keep_member(const struct evd_field *field, void *member, struct evd_arena *arena) {
    struct evd_list *list = member;
    assert(field->kind != EVD_KIND_VALUE);              /* a result holds no answers */
    if (field->of == &evd_type_analysis_number) return; /* they belong to the data */
    switch (field->kind) {
    case EVD_KIND_STRING:
    case EVD_KIND_BYTES:
    case EVD_KIND_MEMBERS: keep_text(member, arena); break;
    case EVD_KIND_ENUM: keep_text(&((struct evd_name *)member)->text, arena); break;
    case EVD_KIND_STRINGS: keep_texts(member, arena); break;
    case EVD_KIND_NEST: *(void **)member = keep_structs(field->of, *(void **)member, 1, arena); break;
    case EVD_KIND_LIST: list->items = keep_structs(field->of, list->items, list->count, arena); break;
    case EVD_KIND_UUIDS:
        if (list->items != NULL) list->items = evd_arena_copy(arena, list->items, list->count * sizeof(evd_uuid));
        break;
    case EVD_KIND_UUID:
    case EVD_KIND_BOOLEAN:
    case EVD_KIND_STAMP:
    case EVD_KIND_TIME:
    case EVD_KIND_NUMBER:
    case EVD_KIND_VALUE: break;
    }
}

static void *keep_structs(const struct evd_type *type, const void *items, size_t count, struct evd_arena *arena) {
    if (items == NULL) return NULL;
    uint8_t *copies = evd_arena_copy(arena, items, count * type->size_bytes);
    for (size_t at = 0; at < count; at++)
        for (size_t i = 0; i < type->field_count; i++)
            keep_member(&type->fields[i], copies + at * type->size_bytes + type->fields[i].offset, arena);
    return copies;
}

static void keep_result(struct evd_version_content *content, const struct evd_analysis_result *result,
                        struct evd_arena *arena) {
    const struct evd_analysis_result *kept = keep_structs(&evd_type_analysis_result, result, 1, arena);
    content->analyses.items[content->analyses.count++] = *kept;
}

struct evd_outcome evd_version_analyses_add(struct evd_call *call, const struct evd_report_analyses *analyses,
                                            struct evd_version_content *content) {
    struct evd_arena *arena = evd_call_arena(call), *scratch = evd_version_scratch(call);
    size_t plot_bytes = 0;
    content->analyses.items = EVD_NEW_ARRAY(arena, struct evd_analysis_result, analyses->count);
    for (size_t i = 0; i < analyses->count; i++) {
        const struct evd_analysis_result *result = evd_analysis_result_of(
            evd_analysis_pool(&analyses->items[i], analyses->plan, &analyses->data, scratch), scratch);
        plot_bytes += result->forest.size_bytes + result->funnel.size_bytes + result->bubble.size_bytes;
        if (plot_bytes > EVD_LIMIT_VERSION_BYTES) return evd_version_too_large(call);
        keep_result(content, result, arena);
        evd_arena_reset(scratch);
    }
    return evd_ok();
}

static void drop_unshown(struct evd_analysis_result *result) {
    size_t count = 0;
    for (size_t i = 0; i < result->studies.count; i++)
        if (result->studies.items[i].reason.size_bytes == 0) result->studies.items[count++] = result->studies.items[i];
    result->studies.count = count;
    result->forest = result->funnel = result->bubble = (struct evd_text){0};
}

void evd_page_analyses_add(struct evd_call *call, const struct evd_report_analyses *analyses,
                           struct evd_version_content *content) {
    assert(content->manuscript != NULL); /* the plots are taken from the manuscript */
    struct evd_arena *arena = evd_call_arena(call), *scratch = evd_version_scratch(call);
    content->analyses.items = EVD_NEW_ARRAY(arena, struct evd_analysis_result, analyses->count);
    for (size_t i = 0; i < analyses->count; i++) {
        struct evd_analysis_result *result = evd_analysis_quick_result(analyses, i, scratch);
        drop_unshown(result);
        keep_result(content, result, arena);
        evd_arena_reset(scratch);
    }
}
