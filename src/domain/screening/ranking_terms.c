#include "evidenced/domain/screening/ranking_terms.h"

#include <utf8proc.h>

#define FNV_OFFSET UINT64_C(0xCBF29CE484222325)
#define FNV_PRIME  UINT64_C(0x100000001B3)
#define GOLDEN     UINT64_C(0x9E3779B97F4A7C15)

struct tokenizer {
    uint32_t *hashes; /* with repetitions */
    size_t count;
    uint64_t word, previous; /* previous: 0 before the first word */
    size_t length;
};

static void emit(struct tokenizer *tokenizer, uint64_t hash) {
    tokenizer->hashes[tokenizer->count++] = (uint32_t)(((hash ^ hash >> 29U) * GOLDEN) >> 32U);
}

static void end_word(struct tokenizer *tokenizer, size_t least_length) {
    if (tokenizer->length >= least_length) {
        emit(tokenizer, tokenizer->word);
        if (tokenizer->previous != 0) emit(tokenizer, tokenizer->previous * GOLDEN + tokenizer->word);
        tokenizer->previous = tokenizer->word;
    }
    tokenizer->word = FNV_OFFSET;
    tokenizer->length = 0;
}

/* Thai, Lao, Myanmar, Khmer, kana, Han and Hangul. */
static bool is_unspaced(int32_t point) {
    return (point >= 0x0E00 && point <= 0x0EFF) || (point >= 0x1000 && point <= 0x109F) ||
           (point >= 0x1780 && point <= 0x17FF) || (point >= 0x3040 && point <= 0x9FFF) ||
           (point >= 0xAC00 && point <= 0xD7A3) || (point >= 0x20000 && point <= 0x323AF);
}

/* The lower case of a letter, mark, digit or underscore; 0 for anything else. */
static int32_t word_character(int32_t point) {
    if (point >= 'A' && point <= 'Z') return point - 'A' + 'a';
    if ((point >= 'a' && point <= 'z') || (point >= '0' && point <= '9') || point == '_') return point;
    if (point < 0x80) return 0;
    utf8proc_category_t category = utf8proc_category(point);
    return category >= UTF8PROC_CATEGORY_LU && category <= UTF8PROC_CATEGORY_NO ? utf8proc_tolower(point) : 0;
}

static void add_text(struct tokenizer *tokenizer, struct evd_text text) {
    const uint8_t *bytes = (const uint8_t *)text.bytes;
    for (size_t at = 0; at < text.size_bytes;) {
        int32_t point = bytes[at];
        utf8proc_ssize_t size =
            point < 0x80 ? 1 : utf8proc_iterate(bytes + at, (utf8proc_ssize_t)(text.size_bytes - at), &point);
        at += size > 0 ? (size_t)size : 1;
        point = word_character(point);
        bool stands_alone = is_unspaced(point);
        if (point == 0 || stands_alone) end_word(tokenizer, 2);
        if (point == 0) continue;
        tokenizer->word = (tokenizer->word ^ (uint32_t)point) * FNV_PRIME;
        tokenizer->length++;
        if (stands_alone) end_word(tokenizer, 1);
    }
    end_word(tokenizer, 2);
}

static struct evd_terms count_distinct(const uint32_t *hashes, size_t count, struct evd_arena *arena) {
    size_t size = 1;
    while (size <= 2 * count)
        size *= 2;
    struct evd_terms terms = {EVD_NEW_ARRAY(arena, struct evd_term, size), 0};
    for (size_t i = 0; i < count; i++) {
        size_t slot = hashes[i] & (size - 1);
        while (terms.items[slot].count != 0 && terms.items[slot].hash != hashes[i])
            slot = (slot + 1) & (size - 1);
        terms.items[slot] = (struct evd_term){hashes[i], terms.items[slot].count + 1};
    }
    for (size_t slot = 0; slot < size; slot++)
        if (terms.items[slot].count != 0) terms.items[terms.count++] = terms.items[slot];
    return terms;
}

struct evd_terms evd_ranking_terms(struct evd_text title, struct evd_text abstract, struct evd_arena *arena) {
    /* A word has at least two bytes and gives at most two terms. */
    struct tokenizer tokenizer = {.hashes = EVD_NEW_ARRAY(arena, uint32_t, title.size_bytes + abstract.size_bytes + 1),
                                  .word = FNV_OFFSET};
    add_text(&tokenizer, title);
    add_text(&tokenizer, abstract);
    return count_distinct(tokenizer.hashes, tokenizer.count, arena);
}
