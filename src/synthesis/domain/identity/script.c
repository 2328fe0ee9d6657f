#include "evidenced/synthesis/domain/identity/script.h"

#include "evidenced/records/list.h"
#include "synthesis/domain/identity/words.h"

static void label_input(struct evd_script_input *input, int64_t at_ms, const struct evd_glossary *glossary,
                        struct evd_arena *arena) {
    const bool is_request = at_ms == EVD_REQUESTED, has_id = !evd_uuid_is_nil(input->outcome_id);
    if (!is_request && has_id && evd_glossary_find(glossary, input->outcome_id) == NULL) return;
    struct evd_named_id named = {.name = input->outcome, .form = input->form, .id = input->outcome_id};
    /* Without an id, a stored name is a typed text, and a requested one is still to be looked up. */
    const struct evd_named_ids ids = {&named, is_request && !has_id ? 0 : 1};
    struct evd_words words = evd_words_of(glossary, ids, at_ms, NULL, arena);
    const evd_uuid scope = evd_outcome_scope(input->form);
    const struct evd_glossary_entry *entry = evd_words_find(&words, scope, input->outcome, true);
    input->outcome_id = entry == NULL ? evd_uuid_nil() : entry->id;
    if (!evd_text_is_blank(input->outcome))
        input->outcome = evd_words_relabel(&words, input->form, scope, input->outcome);
}

struct evd_script_definition *evd_script_labelled(const struct evd_script_definition *stored, int64_t stored_ms,
                                                  const struct evd_glossary *glossary, struct evd_arena *arena) {
    struct evd_script_definition *script = evd_arena_copy(arena, stored, sizeof *stored);
    script->inputs.items = EVD_ARRAY_COPY(arena, stored->inputs.items, stored->inputs.count, 0);
    for (size_t i = 0; i < script->inputs.count; i++)
        label_input(&script->inputs.items[i], stored_ms, glossary, arena);
    return script;
}

struct evd_script_definition *evd_script_identify(const struct evd_script_definition *request,
                                                  const struct evd_glossary *glossary, struct evd_arena *arena) {
    return evd_script_labelled(request, EVD_REQUESTED, glossary, arena);
}
