#include "evidenced/synthesis/domain/identity/gold.h"

#include "domain/identity/name_history.h"
#include "evidenced/base/array.h"
#include "evidenced/domain/identity/lineage.h"
#include "evidenced/records/list.h"
#include "evidenced/synthesis/domain/analysis/follow_up.h"
#include "evidenced/synthesis/domain/analysis/plan.h"
#include "migrations/readers/old_names.h"
#include "synthesis/domain/identity/typed_titles.h"
#include "synthesis/domain/results/reported.h"

static bool is_outcome(const struct evd_glossary_entry *entry) {
    return entry != NULL && evd_uuid_equal(entry->scope, evd_outcome_scope(entry->form));
}

static void label(const struct evd_glossary_entry *entry, struct evd_text *text, evd_uuid *ret_outcome) {
    if (entry == NULL) return;
    if (!evd_text_equal(evd_text_trim(*text), entry->label)) *text = entry->label;
    if (is_outcome(entry)) *ret_outcome = entry->id;
}

void evd_dataset_label(struct evd_dataset *dataset, const struct evd_form_naming *naming, struct evd_arena *scratch) {
    const struct evd_glossary *glossary = naming->glossary;
    for (struct evd_dataset_question *question = dataset->questions;
         question < dataset->questions + dataset->question_count; question++) {
        for (struct evd_dataset_option *each = question->options; each < question->options + question->option_count;
             each++)
            label(evd_glossary_find(glossary, evd_glossary_id(naming->form, question->id, each->id)), &each->label,
                  &each->outcome);
        if (question->kind != EVD_QUESTION_SERIES &&
            !evd_measure_is_in(question->measure, EVD_ARM_RESULTS | EVD_STUDY_RESULTS))
            continue;
        /* Beside a question for the outcome, a result that is asked elsewhere is of the outcome with its label. */
        const struct evd_glossary_entry *own =
            evd_glossary_find(glossary, evd_glossary_id(naming->form, question->id, EVD_TEXT("")));
        if (own != NULL && (!own->is_removed || question->last_seq == own->last_seq)) {
            label(own, &question->label, &question->outcome);
            continue;
        }
        own = evd_glossary_holder(glossary, evd_outcome_scope(naming->form), question->label, scratch);
        if (own != NULL) question->outcome = own->id;
    }
}

struct identifying {
    const struct evd_study_naming *study;
    const struct evd_glossary *glossary;
    evd_uuid form;
    struct evd_uuid_map instances; /* by context */
    struct evd_arena *arena;
};

/* Typed names. */

/* Has a person sorted the typed text, as another outcome if `is_moved`? */
static bool is_sorted(const struct identifying *run, evd_uuid form, struct evd_text text, bool is_moved) {
    const struct evd_outcome_sorting *sorting = run->study->form->sorting;
    const evd_uuid key = evd_name_key(text, run->arena);
    for (size_t i = 0; i < sorting->outcomes.count; i++) {
        const struct evd_name_assignment *each = &sorting->outcomes.items[i];
        if (!evd_uuid_is_nil(each->study) && !evd_uuid_equal(each->study, run->study->study)) continue;
        if (!evd_uuid_equal(evd_named_outcome(EVD_NAMED_IDS(sorting), form, each->name, run->arena).key, key)) continue;
        if (!is_moved || !evd_uuid_equal(evd_name_key(evd_typed_text(each->sorted_as), run->arena), key)) return true;
    }
    return false;
}

static struct evd_title_word outcome_of(const struct identifying *run, const struct evd_gold_instance *instance,
                                        evd_uuid form, bool is_title) {
    struct evd_word word = {.glossary = run->glossary, .scope = evd_outcome_scope(form), .at_ms = instance->named_at};
    for (size_t i = 0; i < instance->outcomes.count; i++) {
        const struct evd_named_id *stored = &instance->outcomes.items[i];
        if (!evd_uuid_equal(stored->form, form)) continue;
        /* In gold without ids, sorting a name that its outcome had given up takes it from that outcome. */
        if (run->study->is_old && evd_glossary_holder(run->glossary, word.scope, stored->name, run->arena) == NULL &&
            is_sorted(run, form, stored->name, false))
            return (struct evd_title_word){0};
        return (struct evd_title_word){evd_glossary_find(run->glossary, stored->id), stored->name};
    }
    word.key = evd_name_key(instance->name, run->arena);
    const struct evd_title_word added = is_title ? evd_title_word_of(word, instance->name, evd_word_added, run->arena)
                                                 : ((struct evd_title_word){evd_word_added(word), instance->name});
    return added.entry != NULL && is_sorted(run, form, added.name, true) ? ((struct evd_title_word){0}) : added;
}

/* NULL unless gold has one for the answer, with its name if `is_named`. */
static const struct evd_gold_instance *instance_of(const struct identifying *run,
                                                   const struct evd_annotation_revision *revision, bool is_named) {
    const struct evd_gold_instance *instance = evd_uuid_map_get(
        &run->instances, evd_answer_context(revision->question, revision->path.items, revision->path.count));
    if (instance == NULL || !is_named) return instance;
    const struct evd_text name = evd_text_trim(evd_text_cut(revision->value.text, EVD_LIMIT_RESULT_NAME_BYTES));
    return instance->name.size_bytes > 0 && evd_text_equal(instance->name, name) ? instance : NULL;
}

static struct evd_text written_or_label(const struct identifying *run, struct evd_title_word word) {
    const bool is_same =
        evd_text_equal(word.name, word.entry->label) ||
        evd_uuid_equal(evd_name_key(word.name, run->arena), evd_name_key(word.entry->label, run->arena));
    return is_same ? word.name : word.entry->label;
}

/* Returns whether its outcome is doubtful. */
static bool identify_typed_outcome(const struct identifying *run, struct evd_dataset_answer *answer) {
    const struct evd_gold_instance *instance = instance_of(run, answer->revision, true);
    const struct evd_title_word word =
        instance == NULL ? ((struct evd_title_word){0}) : outcome_of(run, instance, run->form, false);
    if (word.entry == NULL) {
        answer->label = evd_typed_label(run->glossary, run->form, answer->revision->value.text, run->arena);
        return false;
    }
    answer->outcome = word.entry->id;
    answer->label = written_or_label(run, (struct evd_title_word){word.entry, answer->revision->value.text});
    return instance->is_doubtful;
}

/* Judgements. */

static void add_judged(const struct identifying *run, struct evd_element_identity *identity, struct evd_text title,
                       struct evd_title_word word) {
    if (word.entry == NULL) return;
    const size_t start = evd_text_equal_ignoring_case(evd_text_cut(title, word.name.size_bytes), word.name)
                             ? 0
                             : evd_title_number_bytes(title);
    const size_t end = start + word.name.size_bytes;
    if (end > title.size_bytes) return;
    const struct evd_judged_outcome judged = {
        .form = word.entry->form,
        .id = word.entry->id,
        .entered = {title.bytes + start, run->study->has_whole_names ? end - start : 0},
        .rest = {title.bytes + end, title.size_bytes - end}};
    if (evd_judged_rest_is_time(judged.rest) &&
        (identity->title.size_bytes == 0 || evd_uuid_equal(judged.form, run->form))) {
        const struct evd_text name =
            written_or_label(run, (struct evd_title_word){word.entry, {title.bytes + start, end - start}});
        identity->title = evd_text_print(run->arena, "%.*s" EVD_TEXT_FMT EVD_TEXT_FMT, (int)start, title.bytes,
                                         EVD_TEXT_ARG(name), EVD_TEXT_ARG(judged.rest));
    }
    /* "1.2 Death" is one analysis of a RevMan file, and the analyses that use it say so. */
    if (start == 0) EVD_LIST_PUT(run->arena, identity->judged, NULL, &judged);
}

/* An option means the outcome that had its first label. In versions without ids, each new label is read afresh. */
static void add_judged_option(const struct identifying *run, struct evd_element_identity *identity,
                              const struct evd_glossary_entry *option, evd_uuid form) {
    const struct evd_label_span *first = option->first_span;
    for (const struct evd_label_span *span = first; span != NULL; span = span->next)
        if (!span->keeps_ids) first = span;
    evd_word_reader *const readers[] = {evd_word_old_holder, evd_word_added, evd_word_former_holder};
    for (size_t i = 0; i < EVD_COUNT_OF(readers); i++)
        for (const struct evd_label_span *span = first; span != NULL; span = span->next) {
            const struct evd_word word = {
                .glossary = run->glossary, .scope = evd_outcome_scope(form), .at_ms = span->from_ms + 1};
            const struct evd_title_word found = evd_title_word_of(word, span->label, readers[i], run->arena);
            if (found.entry == NULL) continue;
            add_judged(run, identity, span->label, found);
            return;
        }
}

static void identify_judged(const struct identifying *run, struct evd_element *element,
                            struct evd_element_identity *identity, const struct evd_gold_instance *typed,
                            const struct evd_glossary_entry *option) {
    const enum evd_measure measure = element->question->measure;
    if (element->depth > 1 || (measure != EVD_MEASURE_OUTCOME && measure != EVD_NONE_OF_measure) ||
        !evd_question_is_judged(run->study->form->definition, element->question->id))
        return;
    for (const struct evd_glossary_form *form = run->glossary->forms; form != NULL; form = form->next) {
        const bool is_own = evd_uuid_equal(form->id, run->form);
        if (is_own && !evd_uuid_is_nil(identity->outcome)) {
            const struct evd_judged_outcome own = {.form = form->id, .id = identity->outcome, .rest = EVD_TEXT("")};
            EVD_LIST_PUT(run->arena, identity->judged, NULL, &own);
        } else if (is_own && measure == EVD_MEASURE_OUTCOME) {
            continue;
        } else if (option != NULL) {
            add_judged_option(run, identity, option, form->id);
        } else if (typed != NULL) {
            add_judged(run, identity, typed->name, outcome_of(run, typed, form->id, true));
            identity->is_doubtful |= typed->is_doubtful;
        }
    }
    if (!evd_uuid_is_nil(identity->outcome)) identity->title = (struct evd_text){0};
    if (measure == EVD_NONE_OF_measure && option == NULL && identity->title.size_bytes > 0)
        element->name = identity->title;
}

/* Elements. */

static void add_option_labels(const struct identifying *run, struct evd_element_identity *identity,
                              const struct evd_glossary_entry *option) {
    size_t count = 0;
    for (const struct evd_label_span *span = option->first_span; span != NULL; span = span->next)
        count++;
    if (count == 1) return;
    identity->arm_labels.items = EVD_NEW_ARRAY(run->arena, struct evd_arm_label, count);
    identity->arm_labels.count = count;
    for (const struct evd_label_span *span = option->first_span; span != NULL; span = span->next)
        identity->arm_labels.items[--count] = (struct evd_arm_label){
            .name = span->label, .since = span->keeps_ids && span != option->first_span ? span->from_ms : 0};
}

static void identify_option(const struct identifying *run, struct evd_element *element,
                            struct evd_element_identity *identity) {
    const struct evd_glossary_entry *option =
        evd_glossary_find(run->glossary, evd_glossary_id(run->form, element->question->id, element->id));
    identity->key = evd_glossary_id(element->parent->identity->key, element->question->id, element->id);
    if (option == NULL) return;
    if (is_outcome(option)) identity->outcome = option->id;
    if (element->question->measure == EVD_MEASURE_ARM) add_option_labels(run, identity, option);
    identify_judged(run, element, identity, NULL, option);
}

static void identify_instance(const struct identifying *run, struct evd_element *element,
                              struct evd_element_identity *identity, struct evd_dataset_answer *name) {
    const struct evd_gold_instance *instance = instance_of(run, name->revision, false);
    const struct evd_dataset_option *listed = evd_element_listed_outcome(element);
    const struct evd_glossary_entry *picked = listed == NULL ? NULL : evd_glossary_find(run->glossary, listed->outcome);
    identity->key =
        evd_answer_context(name->revision->question, name->revision->path.items, name->revision->path.count);
    if (instance != NULL) {
        identity->key = instance->key;
        identity->arm_labels.items = instance->arm_labels.items;
        identity->arm_labels.count = instance->arm_labels.count;
    }
    if (picked != NULL) {
        identity->outcome = name->outcome = picked->id;
        name->label = listed->label;
        /* Any other name is what the study calls it. */
        if (picked->first_span != picked->last_span &&
            evd_entry_was_called(picked, evd_name_key(element->name, run->arena)))
            element->name = listed->label;
    } else if (element->question->measure == EVD_MEASURE_OUTCOME) {
        identity->is_doubtful = identify_typed_outcome(run, name);
        identity->outcome = name->outcome;
        element->name = name->label;
    }
    identify_judged(run, element, identity, picked != NULL ? NULL : instance_of(run, name->revision, true), picked);
}

void evd_elements_identify(const struct evd_elements *elements, const struct evd_study_naming *naming,
                           struct evd_arena *arena) {
    struct identifying run = {
        .study = naming, .glossary = naming->form->glossary, .form = naming->form->form, .arena = arena};
    struct evd_element_identity *identities = EVD_NEW_ARRAY(arena, struct evd_element_identity, elements->count);
    evd_uuid_map_init(&run.instances, arena, naming->count + 1);
    for (size_t i = 0; i < naming->count; i++)
        evd_uuid_map_put(&run.instances, naming->instances[i].context, &naming->instances[i]);
    for (size_t at = 0; at < elements->count; at++) {
        struct evd_element *element = &elements->items[at];
        struct evd_element_identity *identity = &identities[at];
        struct evd_dataset_answer *name = NULL;
        bool is_doubtful = false;
        element->identity = identity;
        identity->entered_name = element->name;
        for (struct evd_dataset_answer *each = element->answers; each < element->answers + element->answer_count;
             each++) {
            if (each->revision->value.kind != EVD_ANSWER_TEXT) continue;
            if (each->question == element->question)
                name = each;
            else if (each->question->measure == EVD_MEASURE_OUTCOME && each->question->kind == EVD_QUESTION_TEXT)
                is_doubtful |= identify_typed_outcome(&run, each);
        }
        if (name != NULL)
            identify_instance(&run, element, identity, name);
        else if (element->parent != NULL)
            identify_option(&run, element, identity);
        identity->is_doubtful |= is_doubtful;
    }
}
