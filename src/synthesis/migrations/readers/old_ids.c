/* Ids for the names in plans and tables that store none. Needed for releases up to 0.7.0. */
#include "synthesis/migrations/readers/old_ids.h"

#include "evidenced/records/list.h"
#include "migrations/readers/old_names.h"

const struct evd_glossary_entry *evd_words_infer(const struct evd_words *words, struct evd_word word,
                                                 struct evd_text name, bool joins) {
    const struct evd_glossary_entry *meant = evd_word_old_holder(word);
    if (meant == NULL && joins) meant = evd_word_added(word);
    const bool is_kept = words->kept != NULL && evd_uuid_map_get(words->kept, word.key) != NULL;
    if (meant == NULL && joins && !is_kept) meant = evd_word_former_holder(word);
    if (meant == NULL) {
        /* An older daemon has stored "Death (removed)". */
        meant = evd_glossary_holder(words->glossary, word.scope, name, words->arena);
        return meant != NULL && !evd_entry_was_called(meant, word.key) ? meant : NULL;
    }
    if (words->doubts != NULL && evd_word_is_doubtful(word, meant)) {
        const struct evd_doubtful_name doubt = {.analysis = words->analysis, .name = name, .meant = meant};
        evd_buffer_add(words->doubts, &doubt, sizeof doubt);
    }
    return meant;
}

void evd_definition_add_heirs(struct evd_analysis_definition *to, struct evd_words *words,
                              const struct evd_glossary_entry **outcomes) {
    const size_t count = to->outcomes.count;
    for (const struct evd_glossary_entry *each = words->glossary->entries; each != NULL; each = each->next) {
        if (each->main != each || !evd_uuid_equal(each->scope, evd_outcome_scope(to->form))) continue;
        const struct evd_glossary_entry *heir = evd_entry_heir(words->glossary, each);
        bool is_pooled = false, is_named = false;
        for (size_t i = 0; i < count; i++) {
            is_named |= outcomes[i] == each;
            is_pooled |= outcomes[i] != NULL && evd_entry_heir(words->glossary, outcomes[i]) == heir;
        }
        if (!is_pooled || is_named || to->outcomes.count == EVD_LIMIT_ANALYSIS_NAMES) continue;
        EVD_LIST_PUT(words->arena, to->outcomes, NULL, &each->label);
        evd_words_add(words, each->label, each);
    }
}
