#include "evidenced/domain/studies/search.h"

#include "evidenced/base/arena.h"
#include "evidenced/domain/references/title.h"
#include "evidenced/domain/studies/study.h"

#include <utf8proc.h>

struct term_set {
    struct evd_text items[EVD_SEARCH_TERMS];
    size_t count;
};

static void add_term(struct term_set *set, struct evd_text term) {
    static const char *const stop_words[] = {"", "and", "for", "in", "of", "the", "with"};
    for (size_t i = 0; i < sizeof stop_words / sizeof *stop_words; i++)
        if (evd_text_equal(term, evd_text_from(stop_words[i]))) return;
    size_t low = 0, high = set->count;
    while (low < high) {
        size_t middle = (low + high) / 2;
        int order = evd_text_compare(set->items[middle], term);
        if (order == 0) return;
        if (order < 0)
            low = middle + 1;
        else
            high = middle;
    }
    memmove(set->items + low + 1, set->items + low, (set->count++ - low) * sizeof term);
    set->items[low] = term;
}

static void add_piece(struct term_set *set, struct evd_text piece, struct evd_arena *arena) {
    if (piece.size_bytes == 0) return;
    struct evd_text key = evd_title_key(piece, arena);
    for (size_t start = 0, at = 0; at <= key.size_bytes && set->count < EVD_SEARCH_TERMS; at++) {
        if (at < key.size_bytes && strchr(" :+", key.bytes[at]) == NULL) continue;
        add_term(set, evd_text_cut((struct evd_text){key.bytes + start, at - start}, EVD_SEARCH_TERM_BYTES));
        start = at + 1;
    }
}

/* Thai, kana, Han and Hangul: spaces do not mark the words that people search for. */
static bool is_term_by_itself(int32_t point) {
    return (point >= 0x0E00 && point <= 0x0E7F) || (point >= 0x3040 && point <= 0x9FFF) ||
           (point >= 0xAC00 && point <= 0xD7A3);
}

/* Normalises piece by piece, because a title key has a limited length. */
static void add_text(struct term_set *set, struct evd_text text, struct evd_arena *arena) {
    for (size_t start = 0, at = 0; at < text.size_bytes && set->count < EVD_SEARCH_TERMS;) {
        int32_t point;
        utf8proc_ssize_t size =
            utf8proc_iterate((const uint8_t *)text.bytes + at, (utf8proc_ssize_t)(text.size_bytes - at), &point);
        if (is_term_by_itself(point)) {
            add_piece(set, (struct evd_text){text.bytes + start, at - start}, arena);
            start = at;
        }
        at += size > 0 ? (size_t)size : 1;
        if (at < text.size_bytes && point > ' ' && point != ',' && point != ';' && !is_term_by_itself(point)) continue;
        add_piece(set, (struct evd_text){text.bytes + start, at - start}, arena);
        start = at;
    }
}

static struct evd_texts terms_of(const struct evd_text *texts, size_t count, struct evd_arena *arena) {
    struct term_set set = {.count = 0};
    for (size_t i = 0; i < count; i++)
        add_text(&set, texts[i], arena);
    return (struct evd_texts){evd_arena_copy(arena, set.items, set.count * sizeof *set.items), set.count};
}

struct evd_texts evd_search_terms(struct evd_text text, struct evd_arena *arena) {
    return terms_of(&text, 1, arena);
}

struct evd_texts evd_search_terms_of(const struct evd_study *study, struct evd_arena *arena) {
    if (!evd_study_is_there(study)) return (struct evd_texts){0};
    const struct evd_text texts[] = {study->title, study->authors, study->keywords, study->abstract};
    return terms_of(texts, sizeof texts / sizeof *texts, arena);
}

bool evd_search_terms_may_differ(const struct evd_study *before, const struct evd_study *after) {
    return !evd_study_is_there(before) || !evd_study_is_there(after) || !evd_text_equal(before->title, after->title) ||
           !evd_text_equal(before->authors, after->authors) || !evd_text_equal(before->keywords, after->keywords) ||
           !evd_text_equal(before->abstract, after->abstract);
}

bool evd_search_is_backfilled(const struct evd_search_backfill *backfill) {
    return backfill != NULL && backfill->is_done && backfill->has_abstracts;
}

bool evd_search_matches(struct evd_texts terms, struct evd_texts query) {
    size_t found = 0;
    for (size_t i = 0; i < terms.count && found < query.count; i++)
        found += evd_text_equal(terms.items[i], query.items[found]);
    return found == query.count;
}

bool evd_search_entry_holds(const struct evd_search_entry *entry, struct evd_texts terms) {
    return entry == NULL ? terms.count == 0
                         : entry->terms.count == terms.count && evd_search_matches(entry->terms, terms);
}
