/* Any text is refused with a position inside it, or gives a query on which FTS5 and a plain scan agree. */
#include "../support/search_table.h"
#include "expect.h"

#include <string.h>

enum { ARENA_BYTES = 16 << 20, SPANS = 8 };

static void check_query(const struct evd_search_query *query, struct evd_text text, struct evd_arena *arena) {
    static sqlite3 *db;
    struct evd_search_span spans[SPANS];
    if (query == NULL) return;
    if (db == NULL) db = search_table_open(arena);
    EXPECT(strcmp(search_table_find(db, query, arena), search_table_scan(query, arena)) == 0);
    size_t count = evd_search_query_hits(query, EVD_SEARCH_TITLE, text, SPANS, spans);
    for (size_t i = 0; i < count; i++)
        EXPECT(spans[i].start >= (i == 0 ? 0 : spans[i - 1].end) && spans[i].start < spans[i].end &&
               spans[i].end <= text.size_bytes);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size) {
    const struct evd_text text = {(const char *)data, size};
    struct evd_search_error error = {0};
    struct evd_arena arena;
    evd_arena_init(&arena, ARENA_BYTES);
    const struct evd_search_query *query = evd_search_query_parse(text, &arena, &error);
    EXPECT((query == NULL) == (error.position > 0));
    EXPECT(query != NULL || (error.position <= size + 1 && evd_text_is_utf8(error.message)));
    check_query(query, text, &arena);
    check_query(evd_search_query_of_words(text, &arena), text, &arena);
    check_query(evd_search_pasted_candidates(text, query != NULL, &arena), text, &arena);
    EXPECT(query == NULL || evd_search_query_doubts(text, &arena).count <= EVD_SEARCH_DOUBTS);
    struct evd_search_caveat caveats[EVD_SEARCH_CAVEATS];
    for (size_t i = query == NULL ? 0 : evd_search_query_caveats(query, &arena, caveats); i-- > 0;)
        check_query(caveats[i].studies, text, &arena);
    const struct evd_study study = {.title = text, .keywords = text, .headings = text, .language = text};
    EXPECT(evd_search_pasted_names(text, &study, &arena) ==
           (evd_search_column(&study, EVD_SEARCH_TITLE, &arena).size_bytes > 0));
    for (unsigned field = 0; field < EVD_SEARCH_FIELDS; field++)
        EXPECT(evd_text_is_utf8(evd_search_column(&study, field, &arena)));
    evd_arena_done(&arena);
    return 0;
}
