#include "synthesis/domain/identity/words.h"

#include "evidenced/base/array.h"
#include "evidenced/records/keys.h"
#include "evidenced/records/list.h"
#include "evidenced/synthesis/migrations/readers/composed.h"
#include "synthesis/migrations/readers/old_ids.h"

enum { EXPECTED_WORDS = 8 };

static evd_uuid key_in(evd_uuid scope, evd_uuid name) {
    return evd_assignment_key(scope, (struct evd_term){.key = name});
}

static bool has(const struct evd_uuid_map *set, evd_uuid key) {
    return set != NULL && evd_uuid_map_get(set, key) != NULL;
}

void evd_typed_names_add(struct evd_uuid_map *set, struct evd_named_ids ids) {
    for (size_t i = 0; i < ids.count; i++)
        if (evd_uuid_is_nil(ids.items[i].id)) evd_uuid_map_add(set, evd_name_key(ids.items[i].name, set->arena));
}

/* Where a request's name disagrees with all its ids, the name wins. In a sorting it may have one of each form. */
static struct evd_uuid_map agreeing_names(const struct evd_glossary *glossary, struct evd_named_ids ids,
                                          struct evd_arena *arena) {
    struct evd_uuid_map names;
    evd_uuid_map_init(&names, arena, ids.count + 1);
    for (size_t i = 0; i < ids.count; i++) {
        const struct evd_glossary_entry *entry = evd_glossary_find(glossary, ids.items[i].id);
        const evd_uuid key = evd_name_key(ids.items[i].name, arena);
        if (entry != NULL &&
            (evd_entry_was_called(entry, key) || evd_uuid_equal(key, evd_name_key(entry->label, arena))))
            evd_uuid_map_add(&names, key);
    }
    return names;
}

struct evd_words evd_words_of(const struct evd_glossary *glossary, struct evd_named_ids ids, int64_t at_ms,
                              const struct evd_uuid_map *kept, struct evd_arena *arena) {
    struct evd_words words = {
        .glossary = glossary, .at_ms = at_ms, .is_old = ids.count == 0, .kept = kept, .arena = arena};
    struct evd_uuid_map *maps[] = {&words.given, &words.known, &words.typed, &words.written};
    for (size_t i = 0; i < EVD_COUNT_OF(maps); i++)
        evd_uuid_map_init(maps[i], arena, ids.count + EXPECTED_WORDS);
    evd_buffer_init(&words.out, arena, (ids.count + 1) * sizeof(struct evd_named_id));
    evd_typed_names_add(&words.typed, ids);
    const struct evd_uuid_map agreed = at_ms == EVD_REQUESTED ? agreeing_names(glossary, ids, arena) : words.known;
    for (size_t i = 0; i < ids.count; i++) {
        const struct evd_glossary_entry *entry = evd_glossary_find(glossary, ids.items[i].id);
        if (entry == NULL) continue;
        const evd_uuid key = evd_name_key(ids.items[i].name, arena);
        if (at_ms == EVD_REQUESTED && !has(&agreed, key)) continue;
        evd_uuid_map_put(&words.given, key_in(entry->scope, key), evd_arena_copy(arena, &entry->id, sizeof entry->id));
        evd_uuid_map_add(&words.known, key);
    }
    return words;
}

static const struct evd_glossary_entry *requested(const struct evd_words *words, struct evd_word word,
                                                  struct evd_text name, bool joins) {
    const struct evd_glossary_entry *holder = evd_glossary_holder(words->glossary, word.scope, name, words->arena);
    if (!has(&words->typed, word.key))
        return holder != NULL || !joins || has(words->kept, word.key) ? holder : evd_word_former_holder(word);
    /* The name was a typed one, not a listed one, when the editor was opened. */
    return holder != NULL && joins && evd_uuid_equal(holder->first_span->key, word.key) ? holder : NULL;
}

const struct evd_glossary_entry *evd_words_find(struct evd_words *words, evd_uuid scope, struct evd_text name,
                                                bool joins) {
    if (evd_text_is_blank(name)) return NULL;
    struct evd_word word = {
        .glossary = words->glossary, .scope = scope, .key = evd_name_key(name, words->arena), .at_ms = words->at_ms};
    const evd_uuid *given = evd_uuid_map_get(&words->given, key_in(scope, word.key));
    if (given != NULL) return evd_glossary_find(words->glossary, *given);
    if (words->at_ms == EVD_REQUESTED) return requested(words, word, name, joins);
    if (!has(&words->known, word.key) && !has(&words->typed, word.key))
        return evd_words_infer(words, word, name, joins);
    word.key = evd_name_key(evd_typed_text(name), words->arena);
    return joins ? evd_word_added(word) : NULL;
}

struct evd_text evd_words_label(const struct evd_words *words, const struct evd_glossary_entry *entry,
                                struct evd_text name) {
    if (evd_text_equal(name, entry->label) || entry->first_span != entry->last_span) return entry->label;
    return evd_uuid_equal(evd_name_key(name, words->arena), evd_name_key(entry->label, words->arena)) ? name
                                                                                                      : entry->label;
}

void evd_words_add(struct evd_words *words, struct evd_text label, const struct evd_glossary_entry *entry) {
    if (evd_text_is_blank(label)) return;
    struct evd_named_id named = {.name = label};
    if (entry != NULL) named.id = entry->id;
    /* Only an outcome states its form, so that the rules cannot take an option for one. */
    if (entry != NULL && evd_uuid_equal(entry->scope, evd_outcome_scope(entry->form))) named.form = entry->form;
    const struct evd_text parts[] = {label, evd_uuid_part(&named.id)};
    const evd_uuid key = evd_uuid_derive("word", parts, EVD_COUNT_OF(parts));
    if (evd_uuid_map_add(&words->written, key)) evd_buffer_add(&words->out, &named, sizeof named);
}

static struct evd_text label_of(const struct evd_words *words, evd_uuid form, evd_uuid scope, struct evd_text name,
                                const struct evd_glossary_entry *entry) {
    if (entry != NULL)
        name = evd_words_label(words, entry, name);
    else if (evd_uuid_equal(scope, evd_outcome_scope(form)))
        name = evd_typed_label(words->glossary, form, evd_typed_text(name), words->arena);
    return evd_text_cut(name, EVD_LIMIT_RESULT_NAME_BYTES);
}

struct evd_text evd_words_relabel(struct evd_words *words, evd_uuid form, evd_uuid scope, struct evd_text name) {
    const struct evd_glossary_entry *entry = evd_words_find(words, scope, name, true);
    name = label_of(words, form, scope, name, entry);
    evd_words_add(words, name, entry);
    return name;
}

static bool is_among(struct evd_texts labels, struct evd_text label, struct evd_arena *scratch) {
    for (size_t i = 0; i < labels.count; i++)
        if (evd_uuid_equal(evd_name_key(labels.items[i], scratch), evd_name_key(label, scratch))) return true;
    return false;
}

bool evd_words_are_parted(const struct evd_words *words) {
    return words->at_ms != EVD_REQUESTED && words->composed != NULL && words->composed->is_complete;
}

/* The search for the outcome that begins one composed name. */
struct title_search {
    struct evd_words *words;
    const struct evd_analysis_definition *of;
    struct evd_text title;
    enum evd_composed_kind kind;
    const struct evd_composed_name *known; /* NULL: the title has not been taken apart before */
    bool is_own_only;                      /* only the analysis's outcomes count */
    bool needs_time;                       /* one of the analysis's times must follow it */
};

static bool may_be_outcome(const struct title_search *search, struct evd_text name, struct evd_text rest) {
    if (search->known != NULL) return evd_text_equal(name, search->known->outcome);
    if (search->kind == EVD_COMPOSED_JUDGEMENT && search->words->at_ms != EVD_REQUESTED)
        return evd_old_rest_ends_judged_outcome(rest);
    return evd_rest_ends_part(rest, search->kind, search->of->times) &&
           (!search->needs_time || evd_result_rest_begins_with_time(rest, search->of->times));
}

static struct evd_title relabel_longest(const struct title_search *search) {
    struct evd_words *words = search->words;
    const struct evd_text title = search->title;
    const evd_uuid form = search->of->form, scope = evd_outcome_scope(form);
    const size_t starts[] = {0, evd_title_number_bytes(title)};
    for (size_t i = 0; i < (starts[1] == 0 ? 1U : 2U); i++)
        for (size_t end = title.size_bytes; end > starts[i]; end--) {
            const struct evd_text name = {title.bytes + starts[i], end - starts[i]}, rest = evd_text_after(title, end);
            if (!may_be_outcome(search, name, rest)) continue;
            const evd_uuid key = evd_name_key(name, words->arena);
            const bool is_typed = has(&words->typed, key) || has(words->kept, key),
                       is_stated =
                           words->is_old || words->at_ms == EVD_REQUESTED || is_typed || has(&words->known, key);
            const struct evd_glossary_entry *entry = is_stated ? evd_words_find(words, scope, name, true) : NULL;
            if (entry == NULL && !is_typed) continue;
            const struct evd_text number = {title.bytes, starts[i]}, label = label_of(words, form, scope, name, entry);
            if (search->is_own_only && !is_among(search->of->outcomes, label, words->arena)) continue;
            /* It must follow a rename exactly when the judgement's own title does. */
            if (search->kind == EVD_COMPOSED_JUDGEMENT && search->known == NULL && !evd_judged_rest_is_time(rest))
                return (struct evd_title){.text = title};
            evd_words_add(words, label, entry);
            return (struct evd_title){
                evd_names_join(evd_names_join(number, "", label, words->arena), "", rest, words->arena), label, entry};
        }
    return (struct evd_title){.text = title};
}

struct evd_title evd_words_relabel_title(struct evd_words *words, const struct evd_analysis_definition *of,
                                         struct evd_text title, enum evd_composed_kind kind) {
    struct title_search search = {
        .words = words,
        .of = of,
        .title = title,
        .kind = kind,
        .known = words->composed == NULL ? NULL : EVD_LIST_FIND(words->composed->names, name, title)};
    if (search.known == NULL && evd_words_are_parted(words)) return (struct evd_title){.text = title};
    search.is_own_only = kind == EVD_COMPOSED_TITLE;
    if (kind != EVD_COMPOSED_RESULT || words->at_ms != EVD_REQUESTED) return relabel_longest(&search);
    /* "Pain, 6 weeks, means" is "Pain" at the analysis's time, even if the form also lists "Pain, 6 weeks". */
    static const struct { bool is_own_only, needs_time; } preferred[] = {{true, true}, {true, false}, {false, false}};
    struct evd_title found = {0};
    for (size_t i = 0; i < EVD_COUNT_OF(preferred) && found.outcome.size_bytes == 0; i++) {
        search.is_own_only = preferred[i].is_own_only;
        search.needs_time = preferred[i].needs_time;
        found = relabel_longest(&search);
    }
    return found;
}
