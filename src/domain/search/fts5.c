/* Writes a query in FTS5's syntax. Folded words hold no punctuation, so a user's text cannot become an operator. */
#include "evidenced/base/buffer.h"
#include "evidenced/domain/search/query.h"

#include <assert.h>

#define EVERY_STUDY "codes:\"" EVD_SEARCH_EVERY_STUDY "\""

static void write_query(struct evd_buffer *out, const struct evd_search_query *query);

static void write_phrase(struct evd_buffer *out, const struct evd_search_query *phrase) {
    static const char *const names[EVD_SEARCH_FIELDS] = {"title", "abstract", "authors",     "keywords", "journal",
                                                         "codes", "headings", "subheadings", "types",    "language"};
    const char *before = "{";
    for (unsigned field = 0; field < EVD_SEARCH_FIELDS; field++) {
        if ((phrase->fields & 1U << field) == 0) continue;
        evd_buffer_print(out, "%s%s", before, names[field]);
        before = " ";
    }
    for (const struct evd_search_term *term = phrase->terms; term != NULL; term = term->next) {
        assert(memchr(term->word.bytes, '"', term->word.size_bytes) == NULL);
        evd_buffer_print(out, "%s\"" EVD_TEXT_FMT "\"%s", term == phrase->terms ? "}:" : "+", EVD_TEXT_ARG(term->word),
                         term->is_prefix ? "*" : "");
    }
}

/* Whole decades, centuries and millennia are prefixes: 2009-2020 is y2009, y201* and y2020. */
static void write_years(struct evd_buffer *out, int from, int to) {
    for (int year = from; year <= to;) {
        int span = 1, digits = 4;
        for (; year % (span * 10) == 0 && year + span * 10 - 1 <= to; digits--)
            span *= 10;
        evd_buffer_print(out, "%sy%0*d%s", year == from ? "codes:(" : " OR ", digits, year / span, span > 1 ? "*" : "");
        year += span;
    }
    evd_buffer_add_byte(out, ')');
}

// NOLINTBEGIN(misc-no-recursion): bounded by EVD_SEARCH_QUERY_HEIGHT
static void write_and(struct evd_buffer *out, const struct evd_search_query *first) {
    size_t required = 0, excluded = 0;
    for (const struct evd_search_query *operand = first; operand != NULL; operand = operand->next) {
        if (operand->kind == EVD_SEARCH_NOT) continue;
        evd_buffer_print(out, "%s", required++ == 0 ? "(" : " AND ");
        write_query(out, operand);
    }
    if (required == 0) evd_buffer_print(out, "(" EVERY_STUDY);
    for (const struct evd_search_query *operand = first; operand != NULL; operand = operand->next) {
        if (operand->kind != EVD_SEARCH_NOT) continue;
        evd_buffer_print(out, "%s", excluded++ == 0 ? " NOT (" : " OR ");
        write_query(out, operand->first);
    }
    evd_buffer_print(out, "%s", excluded > 0 ? "))" : ")");
}

static void write_query(struct evd_buffer *out, const struct evd_search_query *query) {
    switch (query->kind) {
    case EVD_SEARCH_PHRASE: write_phrase(out, query); return;
    case EVD_SEARCH_YEARS: write_years(out, query->from_year, query->to_year); return;
    case EVD_SEARCH_AND: write_and(out, query->first); return;
    case EVD_SEARCH_OR: evd_buffer_print(out, "("); break;
    case EVD_SEARCH_NOT: evd_buffer_print(out, "(" EVERY_STUDY " NOT "); break;
    }
    for (const struct evd_search_query *operand = query->first; operand != NULL; operand = operand->next) {
        write_query(out, operand);
        evd_buffer_print(out, "%s", operand->next != NULL ? " OR " : ")");
    }
}
// NOLINTEND(misc-no-recursion)

struct evd_text evd_search_query_fts5(const struct evd_search_query *query, struct evd_arena *arena) {
    assert(query != NULL);
    struct evd_buffer out;
    evd_buffer_init(&out, arena, EVD_SEARCH_QUERY_BYTES);
    write_query(&out, query);
    return evd_text_copy(arena, evd_buffer_text(&out));
}
