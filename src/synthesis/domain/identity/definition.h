/* Labelling one definition. Pure. */
#ifndef SYNTHESIS_DOMAIN_IDENTITY_DEFINITION_H
#define SYNTHESIS_DOMAIN_IDENTITY_DEFINITION_H

#include "synthesis/domain/identity/words.h"

#define EVD_COPY_LIST(arena, list)                                                                                     \
    do {                                                                                                               \
        if ((list).count > 0)                                                                                          \
            (list).items = evd_arena_copy((arena), (list).items, (list).count * sizeof *(list).items);                 \
    } while (0)

/** `words` are those of `from`. Each chosen result that has neither key nor time gets `chosen_ms`. */
struct evd_analysis_definition *evd_definition_labelled(const struct evd_analysis_definition *from,
                                                        struct evd_words *words, int64_t units_ms, int64_t chosen_ms);

#endif
