/* What a name meant in a record without ids. Needed for releases up to 0.7.0. */
#include "migrations/readers/old_names.h"

static const struct evd_label_span *old_successor(struct evd_word word) {
    const struct evd_label_span *first = NULL;
    for (const struct evd_label_span *span = evd_word_newest_span(word); span != NULL;
         span = evd_word_older_span(word, span))
        if (span->from_ms >= word.at_ms && !span->keeps_ids) first = span;
    return first;
}

const struct evd_glossary_entry *evd_word_old_holder(struct evd_word word) {
    const struct evd_glossary_entry *holder = evd_word_holder(word);
    if (holder != NULL) return holder;
    const struct evd_label_span *successor = old_successor(word);
    return successor == NULL ? NULL : successor->entry->main;
}

bool evd_word_is_doubtful(struct evd_word word, const struct evd_glossary_entry *meant) {
    for (const struct evd_label_span *span = evd_word_newest_span(word); span != NULL;
         span = evd_word_older_span(word, span))
        if (span->entry->main != meant && (span->from_ms < word.at_ms || !span->keeps_ids)) return true;
    return false;
}

const struct evd_glossary_entry *evd_entry_heir(const struct evd_glossary *glossary,
                                                const struct evd_glossary_entry *entry) {
    while (entry->is_removed) {
        const struct evd_label_span *last = entry->last_span,
                                    *next = old_successor((struct evd_word){.glossary = glossary,
                                                                            .scope = entry->scope,
                                                                            .key = last->key,
                                                                            .at_ms = last->until_ms});
        if (next == NULL || next->until_ms <= last->until_ms) break;
        entry = next->entry->main;
    }
    return entry;
}

/* An outcome that was added under the name joins it where gold is read, unless a person has grouped the name. */
const struct evd_glossary_entry *evd_word_old_meaning(struct evd_word word) {
    const struct evd_glossary_entry *holder = evd_word_old_holder(word);
    return holder != NULL || evd_word_added(word) != NULL ? holder : evd_word_former_holder(word);
}
