/* Finding a text, such as an erased person's name, in the records of a dump. */
#ifndef EVIDENCED_FORMATS_DUMP_SEARCH_H
#define EVIDENCED_FORMATS_DUMP_SEARCH_H

#include "evidenced/formats/dump/dump.h"

/* A field that has the text. Its texts borrow the record. */
struct evd_dump_mention {
    const char *record, *field; /* the collection's name, and the innermost key */
    evd_uuid id, study;         /* the latter is nil unless the record names one */
    struct evd_text excerpt;    /* around the field's first match */
};

struct evd_dump_search {
    struct evd_text sought; /* matched as a part of any text, ignoring case and accents */
    void (*report)(void *self, const struct evd_dump_mention *mention);
    void *self;
};

/** Reports every field of the block that has the text, the files of saved versions included. PDFs are not read. */
void evd_dump_search_block(const struct evd_dump_search *search, const struct evd_dump_block *block,
                           struct evd_arena *arena);

#endif
