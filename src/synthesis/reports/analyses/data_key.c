#include "synthesis/reports/analyses/data_key.h"

#include "evidenced/base/array.h"
#include "evidenced/records/bson.h"
#include "evidenced/records/digest.h"
#include "evidenced/runtime/result_cache.h"
#include "evidenced/synthesis/domain/analysis/data_digest.h"
#include "synthesis/reports/analyses/analyses.h"

/* Keys. */

evd_uuid evd_data_key_with(evd_uuid key, const char *name, struct evd_text input) {
    const struct evd_text parts[] = {evd_uuid_part(&key), input};
    return evd_uuid_is_nil(key) ? key : evd_uuid_derive(name, parts, EVD_COUNT_OF(parts));
}

evd_uuid evd_data_key_with_record(evd_uuid key, const struct evd_type *type, const void *record,
                                  struct evd_arena *scratch) {
    if (evd_uuid_is_nil(key) || record == NULL) return evd_data_key_with(key, type->name, EVD_TEXT(""));
    return evd_digest_with(key, type, record, scratch);
}

/* Hashes the data once for each report. False if they get no key. */
static bool make_digests(struct evd_call *call, const struct evd_report *report) {
    struct evd_report_analyses *analyses = report->analyses;
    if (analyses->digests != NULL) return true;
    if (!evd_result_cache_serves(call) || evd_review_data_refuse(&analyses->data, evd_call_arena(call)).code != EVD_OK)
        return false;
    analyses->definitions =
        evd_digest_with(evd_uuid_nil(), &evd_type_analysis_plan, analyses->plan, evd_call_arena(call));
    for (size_t i = 0; i < report->form_count; i++)
        analyses->definitions =
            evd_data_key_with(analyses->definitions, "form", evd_uuid_part(&report->forms[i].digest));
    analyses->digests = evd_data_digests_of(&analyses->data, report->totals);
    return true;
}

evd_uuid evd_report_data_key(struct evd_call *call, const struct evd_report *report) {
    if (!make_digests(call, report)) return evd_uuid_nil();
    const evd_uuid data = evd_whole_data_digest(report->analyses->digests);
    return evd_data_key_with(report->analyses->definitions, "allData", evd_uuid_part(&data));
}

evd_uuid evd_report_analysis_key(struct evd_call *call, const struct evd_report *report,
                                 const struct evd_analysis *analysis) {
    if (!make_digests(call, report)) return evd_uuid_nil();
    const struct evd_report_analyses *all = report->analyses;
    const evd_uuid data = evd_analysis_data_digest(all->digests, all->plan, analysis, evd_call_arena(call));
    return evd_data_key_with(evd_data_key_with(all->definitions, "analysis", evd_uuid_part(&analysis->id)), "data",
                             evd_uuid_part(&data));
}

/* Values. */

/* A computed view may exceed a bound that the decoder enforces. It is then computed each time. */
void *evd_cached_view_get(struct evd_call *call, evd_uuid key, const struct evd_type *type, struct evd_arena *arena) {
    const struct evd_text bson =
        evd_cached_bytes_get(call, evd_data_key_with(key, type->name, EVD_TEXT("view")), arena);
    if (bson.size_bytes == 0) return NULL;
    void *view = evd_arena_alloc(arena, type->size_bytes);
    return evd_bson_decode(type, (const uint8_t *)bson.bytes, bson.size_bytes, arena, view) == EVD_DECODED ? view
                                                                                                           : NULL;
}

void evd_cached_view_put(struct evd_call *call, evd_uuid key, const struct evd_type *type, const void *view) {
    if (evd_uuid_is_nil(key)) return;
    const struct evd_arena_mark mark = evd_arena_mark(evd_call_arena(call));
    const struct evd_image image = evd_bson_encode(type, view, evd_call_arena(call));
    evd_cached_bytes_put(call, evd_data_key_with(key, type->name, EVD_TEXT("view")),
                         (struct evd_text){(const char *)image.bson, image.size_bytes});
    evd_arena_rewind(evd_call_arena(call), mark);
}
