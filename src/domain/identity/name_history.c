#include "domain/identity/name_history.h"

#include "evidenced/base/array.h"

static const struct evd_label_span *in_scope(struct evd_word word, const struct evd_label_span *span) {
    while (span != NULL && !evd_uuid_equal(span->entry->scope, word.scope))
        span = span->namesake;
    return span;
}

const struct evd_label_span *evd_word_newest_span(struct evd_word word) {
    return word.glossary->entries == NULL ? NULL : in_scope(word, evd_uuid_map_get(&word.glossary->by_name, word.key));
}

const struct evd_label_span *evd_word_older_span(struct evd_word word, const struct evd_label_span *span) {
    return in_scope(word, span->namesake);
}

static const struct evd_glossary_entry *main_of(const struct evd_label_span *span) {
    return span == NULL ? NULL : span->entry->main;
}

const struct evd_glossary_entry *evd_word_holder(struct evd_word word) {
    const struct evd_label_span *span = evd_word_newest_span(word);
    while (span != NULL && (span->from_ms >= word.at_ms || span->until_ms < word.at_ms))
        span = evd_word_older_span(word, span);
    return main_of(span);
}

const struct evd_glossary_entry *evd_word_added(struct evd_word word) {
    const struct evd_label_span *first = NULL;
    for (const struct evd_label_span *span = evd_word_newest_span(word); span != NULL;
         span = evd_word_older_span(word, span))
        if (span->from_ms >= word.at_ms && span == span->entry->first_span) first = span;
    return main_of(first);
}

const struct evd_glossary_entry *evd_word_former_holder(struct evd_word word) {
    const struct evd_label_span *span = evd_word_newest_span(word);
    while (span != NULL && span->from_ms >= word.at_ms)
        span = evd_word_older_span(word, span);
    return main_of(span);
}

bool evd_entry_was_called(const struct evd_glossary_entry *entry, evd_uuid name_key) {
    const struct evd_label_span *span = entry->first_span;
    while (span != NULL && !evd_uuid_equal(span->key, name_key))
        span = span->next;
    return span != NULL;
}

struct evd_text evd_entry_label_at(const struct evd_glossary_entry *entry, int64_t at_ms) {
    const struct evd_label_span *span = entry->first_span;
    while (span->next != NULL && span->next->from_ms <= at_ms)
        span = span->next;
    return span->label;
}

struct evd_text evd_entry_corrected_unit(const struct evd_glossary_entry *entry, struct evd_text unit,
                                         int64_t written_ms, int64_t read_ms, struct evd_arena *scratch) {
    for (const struct evd_unit_span *each = entry->first_unit;
         each != NULL && each->next != NULL && each->next->from_ms <= read_ms; each = each->next)
        if (each->next->from_ms >= written_ms &&
            evd_uuid_equal(evd_name_key(each->label, scratch), evd_name_key(unit, scratch)))
            unit = each->next->label;
    return unit;
}

bool evd_title_name_may_end(struct evd_text rest) {
    return rest.size_bytes == 0 || rest.bytes[0] == ',' || rest.bytes[0] == ':' ||
           evd_text_starts_with(rest, EVD_TEXT(" at "));
}

size_t evd_title_number_bytes(struct evd_text title) {
    size_t size = 0;
    while (size < title.size_bytes &&
           ((title.bytes[size] >= '0' && title.bytes[size] <= '9') || title.bytes[size] == '.'))
        size++;
    return size > 0 && size < title.size_bytes && title.bytes[size] == ' ' ? size + 1 : 0;
}

struct evd_title_word evd_title_word_of(struct evd_word word, struct evd_text title, evd_word_reader *reader,
                                        struct evd_arena *scratch) {
    const size_t starts[] = {0, evd_title_number_bytes(title)};
    for (size_t i = 0; i < EVD_COUNT_OF(starts); i++)
        for (size_t end = title.size_bytes; end > starts[i]; end--) {
            const struct evd_text name = {title.bytes + starts[i], end - starts[i]};
            if (!evd_title_name_may_end((struct evd_text){title.bytes + end, title.size_bytes - end})) continue;
            word.key = evd_name_key(name, scratch);
            const struct evd_glossary_entry *entry = reader(word);
            if (entry != NULL) return (struct evd_title_word){.entry = entry, .name = name};
        }
    return (struct evd_title_word){0};
}
