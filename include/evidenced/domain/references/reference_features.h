/* A bibliographic record, normalised for comparison with the same publication from another database. */
#ifndef EVIDENCED_DOMAIN_REFERENCE_FEATURES_H
#define EVIDENCED_DOMAIN_REFERENCE_FEATURES_H

#include "evidenced/base/arena.h"
#include "evidenced/domain/references/author_list.h"
#include "evidenced/records/dictionary.h"

enum { EVD_SKETCH_WORDS = 16 };

/* The set of a text's 4-grams, hashed into a bitmap. */
struct evd_sketch {
    uint64_t bits[EVD_SKETCH_WORDS];
    int count;
};

/* Numbers and hashes are 0 where the record has no value. */
struct evd_reference_features {
    struct evd_text title;   /* as evd_title_key, without the notes that databases append */
    struct evd_text signs;   /* as evd_title_signs */
    struct evd_text journal; /* its significant words */
    struct evd_author_list authors;
    struct evd_sketch title_sketch, abstract_sketch;
    uint64_t doi, pmid, registry_number;
    uint64_t part;    /* hash of the number after "Part" */
    uint64_t numbers; /* hash of those in the title, in any order */
    int32_t year, volume, issue, first_page, last_page;
    int32_t supplement; /* 2 for the issue "Suppl 2" */
    unsigned notices;   /* bit set: the title marks an erratum, retraction, reply or comment */
    bool is_supplement; /* it appeared in a supplement or at a conference */
    bool is_translated; /* the title is in brackets, as MEDLINE's translations are */
    bool is_heading;    /* the title is one that recurs in a journal, such as "Editorial" */
    bool is_one_page;   /* given as "507-507"; a bare number may be a first page or an article number */
};

/** The texts are in the arena. */
struct evd_reference_features evd_reference_features_of(const struct evd_study *study, struct evd_arena *arena);

/** Replaces the texts with copies in the arena. */
void evd_reference_features_keep(struct evd_reference_features *features, struct evd_arena *arena);

/** The first number in a page range; 0 when there is none, or when the range is mangled, as in "03-Sep". */
int32_t evd_first_page(struct evd_text pages);

/** Did it appear in a supplement or at a conference? */
bool evd_study_is_in_supplement(const struct evd_study *study);

/** The size of the intersection. */
int evd_sketch_common(const struct evd_sketch *a, const struct evd_sketch *b);

/** Remove the first word from a title key and return it; empty at the end. */
struct evd_text evd_key_take_word(struct evd_text *key);

/** A title key without separators, in `buffer`. */
struct evd_text evd_key_letters(struct evd_text key, char buffer[EVD_LIMIT_NAME_BYTES]);

/** FNV-1a, continued from `seed`. An empty text leaves the seed unchanged. */
uint64_t evd_key_hash(uint64_t seed, struct evd_text text);

#endif
