/*
 * Who had a name at some time. Pure.
 *
 * A word gets its id from this once: when a request or gold is stored, or where a record without ids is read. Rules
 * never ask, and tools/arch-check lets only the folders called identity and the readers of old records include it.
 */
#ifndef DOMAIN_IDENTITY_NAME_HISTORY_H
#define DOMAIN_IDENTITY_NAME_HISTORY_H

#include "evidenced/domain/identity/glossary.h"

#define EVD_STILL_HELD INT64_MAX

/* A time during which an entry had one label. */
struct evd_label_span {
    struct evd_label_span *next;     /* of this entry */
    struct evd_label_span *namesake; /* the one before with this label, in any scope */
    const struct evd_glossary_entry *entry;
    struct evd_text label;
    evd_uuid key; /* of the label */
    int64_t from_ms, until_ms;
    bool keeps_ids; /* as the version that began it */
};

/* The label of an outcome's numbers, from one publication on. A later one corrects it. */
struct evd_unit_span {
    struct evd_unit_span *next;
    struct evd_text label;
    int64_t from_ms;
};

/* A name, and where and when it was written. In the millisecond of a publication, it has the meaning from before. */
struct evd_word {
    const struct evd_glossary *glossary;
    evd_uuid scope, key;
    int64_t at_ms;
};

/** The spans of the word in its scope, the newest first. NULL after the last. */
const struct evd_label_span *evd_word_newest_span(struct evd_word word);
const struct evd_label_span *evd_word_older_span(struct evd_word word, const struct evd_label_span *span);

/* All of these return a main entry, or NULL. */

const struct evd_glossary_entry *evd_word_holder(struct evd_word word);

/** The first that was added under the name afterwards. One that is only renamed to it does not count. */
const struct evd_glossary_entry *evd_word_added(struct evd_word word);

/** The last to have had the name before. */
const struct evd_glossary_entry *evd_word_former_holder(struct evd_word word);

bool evd_entry_was_called(const struct evd_glossary_entry *entry, evd_uuid name_key);

/** The entry's label at that time. For a time before the entry existed, its first label. */
struct evd_text evd_entry_label_at(const struct evd_glossary_entry *entry, int64_t at_ms);

/** What became of a unit that was written for the outcome at one time, by another. */
struct evd_text evd_entry_corrected_unit(const struct evd_glossary_entry *entry, struct evd_text unit,
                                         int64_t written_ms, int64_t read_ms, struct evd_arena *scratch);

typedef const struct evd_glossary_entry *evd_word_reader(struct evd_word word);

struct evd_title_word {
    const struct evd_glossary_entry *entry; /* NULL: none */
    struct evd_text name;                   /* borrowed from the title */
};

/** May the name of an outcome end where this rest of a typed title begins? */
bool evd_title_name_may_end(struct evd_text rest);

/** The longest name that `reader` knows at the start of a title such as "Pain at 6 weeks". Ignores the word's key. */
struct evd_title_word evd_title_word_of(struct evd_word word, struct evd_text title, evd_word_reader *reader,
                                        struct evd_arena *scratch);

/** The length of a leading number such as "1.2 ", with which RevMan's titles begin, or 0. */
size_t evd_title_number_bytes(struct evd_text title);

#endif
