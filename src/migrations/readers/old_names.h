/* What a name meant in a record without ids. Pure. Needed for releases up to 0.7.0. */
#ifndef MIGRATIONS_READERS_OLD_NAMES_H
#define MIGRATIONS_READERS_OLD_NAMES_H

#include "domain/identity/name_history.h"

/** Its holder, or else the first to take the name in a publication of 0.7.0 or earlier, as those releases read it. */
const struct evd_glossary_entry *evd_word_old_holder(struct evd_word word);

/** Did another than `meant` have the name, before it was written or under 0.7.0's rules? */
bool evd_word_is_doubtful(struct evd_word word, const struct evd_glossary_entry *meant);

/** Up to 0.7.0, a removed outcome's results went to the next one with its name. This is the last in that line. */
const struct evd_glossary_entry *evd_entry_heir(const struct evd_glossary *glossary,
                                                const struct evd_glossary_entry *entry);

/** The outcome that a name in gold meant: its old holder, or else its last one, unless an outcome was added under it.
 */
const struct evd_glossary_entry *evd_word_old_meaning(struct evd_word word);

#endif
