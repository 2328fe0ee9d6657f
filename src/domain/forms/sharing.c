#include "evidenced/domain/forms/sharing.h"

#include "evidenced/base/arena.h"

static int by_question(const void *a, const void *b) {
    return evd_text_compare(((const struct evd_answer_namespace *)a)->question,
                            ((const struct evd_answer_namespace *)b)->question);
}

static evd_uuid form_of(const struct evd_definition *definition) {
    return evd_definition_version(definition)->form;
}

static const struct evd_answer_namespace *entry_of(const struct evd_definition *definition, struct evd_text question) {
    if (definition == NULL || evd_definition_version(definition)->namespaces.count == 0) return NULL;
    const struct evd_form_version *version = evd_definition_version(definition);
    struct evd_answer_namespace key = {.question = question};
    return bsearch(&key, version->namespaces.items, version->namespaces.count, sizeof key, by_question);
}

evd_uuid evd_question_namespace(const struct evd_definition *definition, struct evd_text question) {
    const struct evd_answer_namespace *entry = entry_of(definition, question);
    return entry == NULL ? evd_uuid_nil() : entry->id;
}

evd_uuid evd_head_context(evd_uuid answer_namespace, evd_uuid context) {
    if (evd_uuid_is_nil(answer_namespace)) return context;
    struct evd_text parts[] = {evd_uuid_part(&answer_namespace), evd_uuid_part(&context)};
    return evd_uuid_derive("namespacedContext", parts, 2);
}

static bool has_option(const struct evd_question *question, const struct evd_question_option *option, bool any_label) {
    for (size_t i = 0; i < question->options.count; i++)
        if (evd_text_equal(question->options.items[i].id, option->id))
            return any_label || evd_text_equal(question->options.items[i].label, option->label);
    return false;
}

bool evd_question_matches(const struct evd_question *a, const struct evd_question *b) {
    bool any_label = a->shared || b->shared;
    if (a->kind.value != b->kind.value || a->split != b->split || a->options.count != b->options.count) return false;
    for (size_t i = 0; i < a->options.count; i++)
        if (!has_option(b, &a->options.items[i], any_label)) return false;
    return any_label || evd_text_equal(a->label, b->label);
}

const struct evd_definition *evd_published_form(struct evd_published_forms forms, evd_uuid form) {
    for (size_t i = 0; i < forms.count; i++)
        if (evd_uuid_equal(form_of(forms.items[i]), form)) return forms.items[i];
    return NULL;
}

static bool was_published(const struct evd_definition *definition, struct evd_text question) {
    return definition != NULL &&
           (evd_definition_question(definition, question) != NULL || entry_of(definition, question) != NULL);
}

static evd_uuid first_namespace(const struct evd_question *question, evd_uuid form, struct evd_published_forms forms) {
    bool collides = false;
    for (size_t i = 0; i < forms.count; i++) {
        const struct evd_question *other = evd_definition_question(forms.items[i], question->id);
        if (other != NULL && evd_question_matches(question, other))
            return evd_question_namespace(forms.items[i], question->id);
        collides |= was_published(forms.items[i], question->id);
    }
    return collides ? form : evd_uuid_nil();
}

const struct evd_definition *evd_namespaces_assign(struct evd_form_version *version, struct evd_published_forms forms,
                                                   struct evd_arena *arena) {
    static const struct evd_form_version none;
    const struct evd_definition *next = evd_definition_compile(version, arena);
    const struct evd_definition *previous = evd_published_form(forms, version->form);
    const struct evd_form_version *old = previous == NULL ? &none : evd_definition_version(previous);
    size_t count = old->namespaces.count;
    struct evd_answer_namespace *entries =
        EVD_NEW_ARRAY(arena, struct evd_answer_namespace, count + old->questions.count + version->questions.count);
    if (count > 0) memcpy(entries, old->namespaces.items, count * sizeof *entries);
    for (size_t i = 0; i < old->questions.count; i++) { /* a removed question still owns its stored answers */
        struct evd_text id = old->questions.items[i].id;
        if (evd_definition_question(next, id) == NULL && entry_of(previous, id) == NULL) entries[count++].question = id;
    }
    for (size_t i = 0; i < version->questions.count; i++) {
        const struct evd_question *question = &version->questions.items[i];
        if (was_published(previous, question->id)) continue;
        evd_uuid id = first_namespace(question, version->form, forms);
        if (!evd_uuid_is_nil(id)) entries[count++] = (struct evd_answer_namespace){.question = question->id, .id = id};
    }
    if (count > 1) qsort(entries, count, sizeof *entries, by_question);
    version->namespaces.items = count == 0 ? NULL : entries;
    version->namespaces.count = count;
    return next;
}

const struct evd_question *evd_question_shared_in(const struct evd_definition *own, struct evd_text question,
                                                  const struct evd_definition *other) {
    if (evd_uuid_equal(form_of(own), form_of(other))) return NULL;
    if (!evd_uuid_equal(evd_question_namespace(own, question), evd_question_namespace(other, question))) return NULL;
    return evd_definition_question(other, question);
}

struct evd_shared_question *evd_shared_questions(const struct evd_definition *own, struct evd_published_forms forms,
                                                 struct evd_arena *arena, size_t *ret_count) {
    const struct evd_form_version *version = evd_definition_version(own);
    struct evd_shared_question *shared = EVD_NEW_ARRAY(arena, struct evd_shared_question, version->questions.count);
    size_t count = 0;
    for (size_t i = 0; i < version->questions.count; i++) {
        struct evd_text id = version->questions.items[i].id;
        size_t at = 0;
        while (at < forms.count && evd_question_shared_in(own, id, forms.items[at]) == NULL)
            at++;
        if (at < forms.count)
            shared[count++] = (struct evd_shared_question){.question = id, .form = form_of(forms.items[at])};
    }
    *ret_count = count;
    return shared;
}

bool evd_definitions_share(const struct evd_definition *own, const struct evd_definition *other) {
    const struct evd_form_version *version = evd_definition_version(own);
    for (size_t i = 0; i < version->questions.count; i++)
        if (evd_question_shared_in(own, version->questions.items[i].id, other) != NULL) return true;
    return false;
}
