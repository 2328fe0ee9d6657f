#include "commands/study/hits.h"

#include <assert.h>

enum { HITS_OF_FIELD = 50 };

static int64_t utf16_units(struct evd_text text, size_t from, size_t to) {
    assert(from <= to && to <= text.size_bytes);
    int64_t units = 0;
    for (size_t at = from; at < to; at++) {
        uint8_t byte = (uint8_t)text.bytes[at];
        if ((byte & 0xC0U) != 0x80) units += byte >= 0xF0 ? 2 : 1;
    }
    return units;
}

void evd_study_view_add_hits(struct evd_study_view *view, const struct evd_search_query *query,
                             struct evd_arena *arena) {
    const struct {
        const char *name;
        struct evd_text text;
    } fields[EVD_SEARCH_CODES] = {[EVD_SEARCH_TITLE] = {"title", view->title},
                                  [EVD_SEARCH_ABSTRACT] = {"abstract", view->abstract},
                                  [EVD_SEARCH_AUTHORS] = {"authors", view->authors},
                                  [EVD_SEARCH_KEYWORDS] = {"keywords", view->keywords},
                                  [EVD_SEARCH_JOURNAL] = {"journal", view->journal}};
    view->hits.items = EVD_NEW_ARRAY(arena, struct evd_query_hit, (size_t)EVD_SEARCH_CODES * HITS_OF_FIELD);
    for (unsigned field = 0; field < EVD_SEARCH_CODES; field++) {
        struct evd_search_span spans[HITS_OF_FIELD];
        struct evd_text text = fields[field].text;
        struct evd_query_hit hit = {.field = evd_text_from(fields[field].name)};
        size_t count = evd_search_query_hits(query, field, text, HITS_OF_FIELD, spans);
        for (size_t i = 0; i < count; i++) {
            hit.start = hit.end + utf16_units(text, i == 0 ? 0 : spans[i - 1].end, spans[i].start);
            hit.end = hit.start + utf16_units(text, spans[i].start, spans[i].end);
            view->hits.items[view->hits.count++] = hit;
        }
    }
}
