#include "evidenced/synthesis/domain/identity/printed.h"

#include "domain/identity/name_history.h"

/* The entry that read "Death (removed)" at the time, or NULL. */
static const struct evd_glossary_entry *removed_as(const struct evd_glossary *glossary, evd_uuid scope,
                                                   struct evd_text label, int64_t at_ms, struct evd_arena *scratch) {
    for (const struct evd_glossary_entry *each = glossary->entries; each != NULL; each = each->next)
        if (each->main == each && evd_uuid_equal(each->scope, scope) &&
            (each->is_removed || each->first_span != each->last_span) &&
            evd_text_equal(label, evd_label_then(glossary, scope, each->label, at_ms, scratch)))
            return each;
    return NULL;
}

/* A removed entry gets its plain label back when another that took it is renamed again. */
static const struct evd_glossary_entry *last_removed_under(struct evd_word word) {
    const struct evd_glossary_entry *last = NULL;
    for (const struct evd_glossary_entry *each = word.glossary->entries; each != NULL; each = each->next)
        if (each->is_removed && evd_uuid_equal(each->scope, word.scope) &&
            evd_uuid_equal(each->last_span->key, word.key) && each->last_span->until_ms < word.at_ms &&
            (last == NULL || each->last_span->until_ms > last->last_span->until_ms))
            last = each;
    return last == NULL ? NULL : last->main;
}

struct evd_text evd_label_now(const struct evd_glossary *glossary, evd_uuid scope, struct evd_text label,
                              int64_t printed_ms, struct evd_arena *scratch) {
    if (label.size_bytes == 0) return label;
    const struct evd_word word = {
        .glossary = glossary, .scope = scope, .key = evd_name_key(label, scratch), .at_ms = printed_ms + 1};
    const struct evd_glossary_entry *entry = evd_word_holder(word);
    if (entry == NULL && label.bytes[label.size_bytes - 1] == ')')
        entry = removed_as(glossary, scope, label, printed_ms, scratch);
    if (entry == NULL && evd_word_former_holder(word) != NULL) entry = last_removed_under(word);
    if (entry != NULL)
        return evd_uuid_equal(evd_name_key(entry->label, scratch), word.key) && entry->first_span == entry->last_span
                   ? label
                   : entry->label;
    const struct evd_text text = evd_typed_text(label);
    if (text.size_bytes < label.size_bytes) {
        const struct evd_glossary_entry *joined =
            evd_word_added((struct evd_word){glossary, scope, evd_name_key(text, scratch), word.at_ms});
        return joined != NULL                                                ? joined->label
               : evd_glossary_holder(glossary, scope, text, scratch) != NULL ? label
                                                                             : text;
    }
    const struct evd_glossary_entry *holder = evd_glossary_holder(glossary, scope, label, scratch);
    const bool is_displaced = holder != NULL && evd_entry_was_called(holder, word.key) &&
                              evd_uuid_equal(scope, evd_outcome_scope(holder->form)) && evd_word_added(word) != holder;
    return is_displaced ? evd_typed_label(glossary, holder->form, label, scratch) : label;
}

struct evd_text evd_label_then(const struct evd_glossary *glossary, evd_uuid scope, struct evd_text label,
                               int64_t printed_ms, struct evd_arena *scratch) {
    if (label.size_bytes == 0) return label;
    const struct evd_glossary_entry *entry = evd_glossary_holder(glossary, scope, label, scratch);
    if (entry != NULL && entry->first_span == entry->last_span && !entry->is_removed) return label;
    const struct evd_text then = entry == NULL ? evd_typed_text(label) : evd_entry_label_at(entry, printed_ms);
    const struct evd_glossary_entry *holder =
        evd_word_holder((struct evd_word){glossary, scope, evd_name_key(then, scratch), printed_ms + 1});
    if (holder == NULL || holder == entry) return then;
    return evd_text_print(scratch, EVD_TEXT_FMT "%s", EVD_TEXT_ARG(then), entry == NULL ? " (typed)" : " (removed)");
}
