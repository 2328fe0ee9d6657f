#include "evidenced/domain/identity/present_names.h"

#include "domain/identity/name_history.h"
#include "evidenced/base/arena.h"
#include "evidenced/domain/forms/answer.h"
#include "evidenced/domain/forms/measure.h"
#include "evidenced/records/list.h"

struct naming {
    struct evd_named_answers answers;
    const struct evd_form_version *published;
    const struct evd_glossary *glossary;
    struct evd_uuid_map picks;     /* by the context of an instance: the answer in it that picks an outcome */
    struct evd_uuid_map instances; /* of final answers, by context */
    struct evd_arena *arena;
};

bool evd_form_version_asks_outcomes(const struct evd_form_version *version) {
    for (size_t i = 0; i < version->questions.count; i++)
        if (evd_measure_is_in(evd_question_measure(&version->questions.items[i]),
                              EVD_MEASURES(OUTCOME) | EVD_MEASURES(LISTED_OUTCOME)))
            return true;
    return false;
}

/* NULL unless the answer is an option that is an outcome. */
static const struct evd_glossary_entry *picked_by(const struct naming *naming,
                                                  const struct evd_annotation_revision *answer) {
    const evd_uuid form = naming->published->form;
    if (answer->value.kind != EVD_ANSWER_TEXT || answer->value.text.size_bytes == 0) return NULL;
    const struct evd_glossary_entry *entry =
        evd_glossary_find(naming->glossary, evd_glossary_id(form, answer->question, answer->value.text));
    return entry != NULL && evd_uuid_equal(entry->scope, evd_outcome_scope(form)) ? entry : NULL;
}

static bool types_outcome(const struct naming *naming, const struct evd_annotation_revision *answer) {
    if (answer->value.kind != EVD_ANSWER_TEXT) return false;
    const struct evd_question *question = EVD_LIST_FIND(naming->published->questions, id, answer->question);
    return question != NULL && evd_question_measure(question) == EVD_MEASURE_OUTCOME &&
           (question->kind.value == EVD_QUESTION_UNIT || question->kind.value == EVD_QUESTION_TEXT);
}

/* Somebody who still has an earlier version of the form means the outcomes of that version. */
static int64_t named_ms_of(const struct naming *naming, const struct evd_annotation_revision *answer) {
    const struct evd_glossary_form *form = naming->glossary->forms;
    const int64_t typed_ms = evd_stamp_ms(answer->base.stamp), seen_seq = naming->answers.seen_seq;
    while (!evd_uuid_equal(form->id, naming->published->form))
        form = form->next;
    if (seen_seq < form->first_seq || seen_seq >= form->last_seq) return typed_ms;
    const int64_t replaced_ms = form->published_ms[seen_seq + 1 - form->first_seq];
    return replaced_ms < typed_ms ? replaced_ms : typed_ms;
}

/* The listed outcome that a typed name is a name of, or NULL. */
static const struct evd_glossary_entry *named_by(const struct naming *naming,
                                                 const struct evd_annotation_revision *answer) {
    const evd_uuid form = naming->published->form,
                   context = evd_answer_context(answer->question, answer->path.items, answer->path.count);
    const struct evd_annotation_revision *pick = evd_uuid_map_get(&naming->picks, context);
    const struct evd_gold_instance *instance = evd_uuid_map_get(&naming->instances, context);
    const struct evd_word word = {.glossary = naming->glossary,
                                  .scope = evd_outcome_scope(form),
                                  .key = evd_name_key(answer->value.text, naming->arena),
                                  .at_ms = instance == NULL ? named_ms_of(naming, answer) : instance->named_at};
    if (pick != NULL) return evd_entry_was_called(picked_by(naming, pick), word.key) ? picked_by(naming, pick) : NULL;
    const struct evd_named_id *stored = instance == NULL ? NULL : EVD_LIST_FIND(instance->outcomes, form, form);
    if (stored != NULL) return evd_glossary_find(naming->glossary, stored->id);
    const struct evd_glossary_entry *holder = evd_word_holder(word);
    return holder != NULL ? holder : evd_word_added(word);
}

static struct evd_text present_name(const struct naming *naming, const struct evd_annotation_revision *answer) {
    const struct evd_glossary_entry *picked = picked_by(naming, answer);
    if (picked != NULL) return picked->first_span == picked->last_span ? ((struct evd_text){0}) : picked->label;
    const struct evd_glossary_entry *named = types_outcome(naming, answer) ? named_by(naming, answer) : NULL;
    const bool is_former = named != NULL && !evd_uuid_equal(evd_name_key(answer->value.text, naming->arena),
                                                            evd_name_key(named->label, naming->arena));
    return is_former ? named->label : ((struct evd_text){0});
}

struct evd_text *evd_present_names_of(struct evd_named_answers answers, const struct evd_form_version *published,
                                      const struct evd_glossary *glossary, struct evd_arena *arena) {
    const size_t instance_count = answers.map == NULL ? 0 : answers.map->instances.count;
    struct naming naming = {.answers = answers, .published = published, .glossary = glossary, .arena = arena};
    evd_uuid_map_init(&naming.picks, arena, answers.count + 1);
    evd_uuid_map_init(&naming.instances, arena, instance_count + 1);
    for (size_t i = 0; i < instance_count; i++)
        evd_uuid_map_put(&naming.instances, answers.map->instances.items[i].context, &answers.map->instances.items[i]);
    for (size_t i = 0; i < answers.count; i++) {
        const struct evd_annotation_revision *answer = answers.revisions[i];
        const size_t depth = answer->path.count;
        if (depth > 0 && picked_by(&naming, answer) != NULL)
            evd_uuid_map_put(&naming.picks,
                             evd_answer_context(answer->path.items[depth - 1].question, answer->path.items, depth),
                             evd_arena_copy(arena, answer, sizeof *answer));
    }
    struct evd_text *names = EVD_NEW_ARRAY(arena, struct evd_text, answers.count);
    for (size_t i = 0; i < answers.count; i++)
        names[i] = present_name(&naming, answers.revisions[i]);
    return names;
}
