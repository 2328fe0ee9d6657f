/* Reads the words of one record or request, and collects their present labels and ids. Pure. */
#ifndef SYNTHESIS_DOMAIN_IDENTITY_WORDS_H
#define SYNTHESIS_DOMAIN_IDENTITY_WORDS_H

#include "domain/identity/name_history.h"
#include "evidenced/base/buffer.h"
#include "evidenced/synthesis/domain/identity/plan.h"
#include "synthesis/domain/identity/typed_titles.h"

struct evd_words {
    const struct evd_glossary *glossary;
    int64_t at_ms;                   /* when it was stored; EVD_REQUESTED: it is a request */
    bool is_old;                     /* it has no ids */
    struct evd_uuid_map given;       /* by word and scope: the entry that the record gives it */
    struct evd_uuid_map known;       /* the words that have any id */
    struct evd_uuid_map typed;       /* those that have an entry without one */
    const struct evd_uuid_map *kept; /* typed texts that other records use, so that they mean no former holder */
    struct evd_buffer out;           /* struct evd_named_id */
    const struct evd_composed_names *composed; /* as stored, so that they are not taken apart again; may be NULL */
    struct evd_uuid_map written;
    struct evd_buffer *doubts; /* struct evd_doubtful_name; may be NULL */
    evd_uuid analysis;         /* for those */
    struct evd_arena *arena;
};

#define EVD_REQUESTED INT64_MAX

struct evd_words evd_words_of(const struct evd_glossary *glossary, struct evd_named_ids ids, int64_t at_ms,
                              const struct evd_uuid_map *kept, struct evd_arena *arena);

/** Adds the keys of its typed texts to the set. */
void evd_typed_names_add(struct evd_uuid_map *set, struct evd_named_ids ids);

/** What the name means in the scope, or NULL for a typed text. Unless `joins`, an outcome added later is not it. */
const struct evd_glossary_entry *evd_words_find(struct evd_words *words, evd_uuid scope, struct evd_text name,
                                                bool joins);

/** The entry's label, or the name if only its spelling differs. */
struct evd_text evd_words_label(const struct evd_words *words, const struct evd_glossary_entry *entry,
                                struct evd_text name);

/** Notes the id of a name in the result. `entry` is NULL for a typed text. */
void evd_words_add(struct evd_words *words, struct evd_text label, const struct evd_glossary_entry *entry);

/** All three, for a name in a scope of the form. */
struct evd_text evd_words_relabel(struct evd_words *words, evd_uuid form, evd_uuid scope, struct evd_text name);

/** Is it a stored analysis that has the parts of all its composed names, so that none is taken apart again? */
bool evd_words_are_parted(const struct evd_words *words);

struct evd_title {
    struct evd_text text, outcome;          /* the second is empty if it has none */
    const struct evd_glossary_entry *entry; /* NULL for a typed outcome */
};

/** The same for the outcome that begins a composed name of the labelled `of`: the known one, or else the longest. */
struct evd_title evd_words_relabel_title(struct evd_words *words, const struct evd_analysis_definition *of,
                                         struct evd_text title, enum evd_composed_kind kind);

#define EVD_WORDS_FINISH(words, record)                                                                                \
    ((record)->ids.count = (words)->out.size_bytes / sizeof(struct evd_named_id),                                      \
     (record)->ids.items = (record)->ids.count == 0 ? NULL : (struct evd_named_id *)(words)->out.bytes)

#endif
