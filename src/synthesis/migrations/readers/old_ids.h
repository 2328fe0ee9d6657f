/* Ids for the names in plans and tables that store none. Pure. Needed for releases up to 0.7.0. */
#ifndef SYNTHESIS_MIGRATIONS_READERS_OLD_IDS_H
#define SYNTHESIS_MIGRATIONS_READERS_OLD_IDS_H

#include "synthesis/domain/identity/words.h"

/** As evd_words_find, from who had the name when the record was stored. Notes a doubt if two have had it. */
const struct evd_glossary_entry *evd_words_infer(const struct evd_words *words, struct evd_word word,
                                                 struct evd_text name, bool joins);

/** Adds the outcomes that had left the list under one of the analysis's names, because it pooled those too. */
void evd_definition_add_heirs(struct evd_analysis_definition *to, struct evd_words *words,
                              const struct evd_glossary_entry **outcomes);

#endif
