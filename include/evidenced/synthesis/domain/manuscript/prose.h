/* Phrases that the sections of a manuscript share. Pure. Strings are constant or in the builder's arena. */
#ifndef EVIDENCED_SYNTHESIS_DOMAIN_MANUSCRIPT_PROSE_H
#define EVIDENCED_SYNTHESIS_DOMAIN_MANUSCRIPT_PROSE_H

#include "evidenced/base/buffer.h"
#include "evidenced/synthesis/domain/manuscript/builder.h"

/** "3 records" in a section that has a unit, and otherwise "n = 3". */
const char *evd_prose_n(struct evd_builder *builder, int64_t n);

/** "1 study" or "2 studies" */
const char *evd_prose_count(struct evd_builder *builder, int64_t n, const char *one, const char *many);

struct evd_share {
    const char *words;
    int64_t n;
};

/** "START a (n = 1), b (n = 2) and c (n = 3). ", without the shares that are zero. Nothing if all are. */
void evd_prose_shares(struct evd_builder *builder, const char *start, const struct evd_share *shares, size_t count);

/** "WHAT (n = 1). REST". Nothing for 0. */
void evd_prose_counted(struct evd_builder *builder, const char *what, int64_t n, const char *rest);

/** The same as a gap. */
void evd_prose_counted_gap(struct evd_builder *builder, enum evd_gap_place place, const char *what, int64_t n,
                           const char *request);

/** The authors' words as a sentence: with a full stop, unless they end in punctuation. Nothing if they are blank. */
void evd_prose_sentence(struct evd_builder *builder, struct evd_text words);

/** The authors' text, a paragraph for each line. A line that starts with a bullet becomes a list item. */
void evd_prose_lines(struct evd_builder *builder, struct evd_text text);

/** Begin a section whose title is ours. */
void evd_prose_section(struct evd_builder *builder, int level, const char *id, const char *title);

/** Appends a section as plain text, without its title, citations and figures. Tabs separate the cells of a table. */
void evd_prose_write_plain(const struct evd_manuscript_section *section, struct evd_buffer *out);

static inline bool evd_prose_is_blank(struct evd_text text) {
    return evd_text_trim(text).size_bytes == 0;
}

/** A list item "WORDS: 3 studies" for each share that is not zero, so that the words may be any name. A paragraph
 * follows. */
void evd_prose_listed_shares(struct evd_builder *builder, const struct evd_share *shares, size_t count);

#endif
