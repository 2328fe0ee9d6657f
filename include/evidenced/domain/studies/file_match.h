/*
 * Which study a file belongs to. Pure.
 *
 * Each study is offered once, and the strongest evidence for each file decides:
 *
 *   1. Its path and one of the study's paths end alike, in all components of the shorter. More components win.
 *   2. Its name has the study's DOI, PMID or OpenAlex id, or is its custom id, its id or the end of its DOI.
 *   3. Its name is an author, the year and the start of the title, as reference managers name files.
 *   4. Its name begins with the study's custom id, as in `S12_Smith 2019.pdf`. Another study's custom id
 *      later in that name is as strong, as in `S6 and S2.pdf`.
 *      A bare number counts only if the words after it fit the study: `12 weeks of yoga.pdf` is not study 12.
 *   5. Its first pages have both the study's DOI and its title.
 *   6. They have one of the two.
 *
 * When several studies have the strongest evidence, the file is ambiguous.
 */
#ifndef EVIDENCED_DOMAIN_FILE_MATCH_H
#define EVIDENCED_DOMAIN_FILE_MATCH_H

#include "evidenced/base/uuid_map.h"
#include "evidenced/records/dictionary.h"

enum { EVD_FILE_CANDIDATES = 5 };

struct evd_file_match {
    struct evd_text path, doi, title; /* given; the last two may be empty */
    enum evd_file_kind kind;          /* as the study lists its path, or else as its name suggests */
    enum evd_file_match_basis basis;  /* none without a study */
    evd_uuid studies[EVD_FILE_CANDIDATES];
    size_t study_count;                      /* 1: a match. More: ambiguous, and these are the first */
    evd_uuid mentioned[EVD_FILE_CANDIDATES]; /* by a later word of the name */
    size_t mentioned_count;
    size_t strength;
    struct evd_text path_key, title_key;
};

struct evd_file_matcher {
    struct evd_uuid_map clues;
    bool has_titles;
};

/** Has the name a word such as "appendix" or "mmc1" that is not from the study's title? */
bool evd_file_name_marks_supplement(struct evd_text name, struct evd_text title);

/** Borrows the files, whose given members are set and whose others are zero. Allocates in the arena. */
void evd_file_matcher_init(struct evd_file_matcher *matcher, struct evd_file_match *files, size_t count,
                           struct evd_arena *arena);

/** Updates the files that `study` matches. They go to `target`: the study itself, or the primary it was merged into. */
void evd_file_matcher_offer(const struct evd_file_matcher *matcher, const struct evd_study *study, evd_uuid target,
                            struct evd_arena *scratch);

#endif
