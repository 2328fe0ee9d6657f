/* Writes a query in FTS5's syntax. Folded words hold no punctuation, so a user's text cannot become an operator. */
#include "domain/search/tree.h"
#include "evidenced/base/buffer.h"

#include <assert.h>

/*
 * Begins each word outside the default fields. A term without a field then needs no column filter, for which FTS5
 * would decode every position of a common word. No text folds to this sign.
 */
#define MARK        "§"
#define EVERY_STUDY "codes:\"" MARK EVD_SEARCH_EVERY_STUDY "\""

static void write_query(struct evd_buffer *out, const struct evd_search_query *query);

static void write_terms(struct evd_buffer *out, const struct evd_search_term *terms, unsigned fields) {
    static const char *const names[EVD_SEARCH_FIELDS] = {"title", "abstract", "authors",     "keywords", "journal",
                                                         "codes", "headings", "subheadings", "types",    "language"};
    const char *before = "{", *mark = (fields & IN_DEFAULT) == 0 ? MARK : "";
    for (unsigned field = 0; field < EVD_SEARCH_FIELDS && fields != IN_DEFAULT; field++) {
        if ((fields & 1U << field) == 0) continue;
        evd_buffer_print(out, "%s%s", before, names[field]);
        before = " ";
    }
    if (fields != IN_DEFAULT) evd_buffer_print(out, "}:");
    for (const struct evd_search_term *term = terms; term != NULL; term = term->next) {
        assert(memchr(term->word.bytes, '"', term->word.size_bytes) == NULL);
        evd_buffer_print(out, "%s\"%s" EVD_TEXT_FMT "\"%s", term == terms ? "" : "+", mark, EVD_TEXT_ARG(term->word),
                         term->is_prefix ? "*" : "");
    }
}

static void write_phrase(struct evd_buffer *out, const struct evd_search_query *phrase) {
    unsigned plain = phrase->fields & IN_DEFAULT, marked = phrase->fields & ~plain;
    if (plain == 0 || marked == 0) {
        write_terms(out, phrase->terms, phrase->fields);
        return;
    }
    evd_buffer_add_byte(out, '(');
    write_terms(out, phrase->terms, plain);
    evd_buffer_print(out, " OR ");
    write_terms(out, phrase->terms, marked);
    evd_buffer_add_byte(out, ')');
}

/* Whole decades, centuries and millennia are prefixes: 2009-2020 is y2009, y201* and y2020. */
static void write_years(struct evd_buffer *out, int from, int to) {
    for (int year = from; year <= to;) {
        int span = 1, digits = 4;
        for (; year % (span * 10) == 0 && year + span * 10 - 1 <= to; digits--)
            span *= 10;
        evd_buffer_print(out, "%s" MARK "y%0*d%s", year == from ? "codes:(" : " OR ", digits, year / span,
                         span > 1 ? "*" : "");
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

struct evd_text evd_search_column_fts5(const struct evd_study *study, enum evd_search_field field,
                                       struct evd_arena *arena) {
    struct evd_text words = evd_search_column(study, field, arena);
    if ((IN_DEFAULT & 1U << field) != 0 || words.size_bytes == 0) return words;
    struct evd_buffer out;
    evd_buffer_init(&out, arena, 2 * words.size_bytes);
    for (size_t at = 0; at < words.size_bytes; at++) {
        if (at == 0 || words.bytes[at - 1] == ' ') evd_buffer_add_text(&out, EVD_TEXT(MARK));
        evd_buffer_add_byte(&out, (uint8_t)words.bytes[at]);
    }
    return evd_buffer_text(&out);
}

struct evd_text evd_search_query_fts5(const struct evd_search_query *query, struct evd_arena *arena) {
    assert(query != NULL);
    struct evd_buffer out;
    evd_buffer_init(&out, arena, EVD_SEARCH_QUERY_BYTES);
    write_query(&out, query);
    return evd_text_copy(arena, evd_buffer_text(&out));
}
