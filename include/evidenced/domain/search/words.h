/*
 * Splits text into the words by which studies are found. Pure.
 *
 * A word is a run of letters and digits, folded: no case, accents or markup, ø ł ı đ œ as o l i d oe, and Greek letters
 * spelt out. Each Chinese, Japanese, Korean or Thai character is a word. The only ASCII in a word is a-z and 0-9.
 */
#ifndef EVIDENCED_DOMAIN_SEARCH_WORDS_H
#define EVIDENCED_DOMAIN_SEARCH_WORDS_H

#include "evidenced/records/dictionary.h"

/* Raise the version when evd_search_column_fts5 changes its output, so that indexes are rebuilt. */
enum { EVD_SEARCH_WORDS_VERSION = 4, EVD_SEARCH_WORD_BYTES = 64 };

/* The columns of an FTS5 table with tokenize='ascii' and detail=full, in the order of the enum. */
#define EVD_SEARCH_COLUMN_NAMES                                                                                        \
    "title, abstract, authors, keywords, journal, codes, headings, subheadings, types, language"
#define EVD_SEARCH_COLUMN_VALUES "?, ?, ?, ?, ?, ?, ?, ?, ?, ?"

enum evd_search_field {
    EVD_SEARCH_TITLE,
    EVD_SEARCH_ABSTRACT,
    EVD_SEARCH_AUTHORS,
    EVD_SEARCH_KEYWORDS, /* the authors' own, as far as the import could tell */
    EVD_SEARCH_JOURNAL,
    EVD_SEARCH_CODES, /* EVD_SEARCH_EVERY_STUDY, the year as y2020, the PMID and evd_search_doi_word */
    EVD_SEARCH_HEADINGS,
    EVD_SEARCH_SUBHEADINGS,
    EVD_SEARCH_TYPES,
    EVD_SEARCH_LANGUAGE
};
enum { EVD_SEARCH_FIELDS = EVD_SEARCH_LANGUAGE + 1 };

/* FTS5 has no unary NOT, so a negation subtracts from this word. */
#define EVD_SEARCH_EVERY_STUDY "0all"

/* Among the codes of a study whose keywords may include subject headings. */
#define EVD_SEARCH_MIXED_KEYWORDS "0mixed"

/* Before and after each heading, type and language. It is a word to FTS5, but no text folds to it. */
#define EVD_SEARCH_BOUNDARY "¦"

struct evd_search_word {
    char bytes[EVD_SEARCH_WORD_BYTES]; /* a longer word is cut between characters */
    size_t size_bytes;
    size_t start, end; /* byte offsets in the text */
    bool is_character; /* of a script that is written without spaces */
};

/** Replace `word`, zeroed at first, with the next one in the text. False at the end. Invalid UTF-8 separates words. */
bool evd_search_word_next(struct evd_search_word *word, struct evd_text text);

/** The word that stands for a DOI in normal form. In the arena. */
struct evd_text evd_search_doi_word(struct evd_text doi, struct evd_arena *arena);

/** The field before folding. Borrowed or in the arena. */
struct evd_text evd_search_field_text(const struct evd_study *study, enum evd_search_field field,
                                      struct evd_arena *arena);

/** The field's words, separated by spaces. In the arena; `bytes` is never NULL. */
struct evd_text evd_search_column(const struct evd_study *study, enum evd_search_field field, struct evd_arena *arena);

#endif
