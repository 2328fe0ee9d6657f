/*
 * Ids for names.
 *
 * The problem. People refer to outcomes, options and arms by name, and names change. A lead renames an outcome, or
 * gives an old name to a new one. A reviewer corrects an arm's spelling. If analyses matched results by name, each such
 * edit would silently drop a study from a plot, or pool it under the wrong outcome.
 *
 * The idea. A name is resolved to an id once, when the record that contains it is stored. From then on rules compare
 * only ids, and a name is only a label to show. Two structures provide the ids:
 *
 *   - The *glossary* (this file) covers what a form lists. An outcome's or option's id is a hash of the ids of its
 *     form, question and option, so no rename changes it. The glossary is not stored. It is rebuilt by replaying the
 *     form's published versions up to some stamp, and so it knows each id's label then, and which id had a given name
 *     at any earlier time (name_history.h).
 *   - The *lineage* (lineage.c) covers what reviewers type. An *instance* is one occurrence of a repeating group, such
 *     as one arm of a trial. Its id within gold is derived from its name, and so does not survive a rename. Each
 *     publication of gold therefore also stores a *key* for each instance, which it inherits from the matching instance
 *     of the publication before. Two instances match if they came from the same reviewer's instance, or else if they
 *     have the same id. Their numbers play no part.
 *     For a typed name of an outcome, the publication also stores the id that had that name when it was typed.
 *
 * An example. Version 1 of a form lists the outcome "Death", whose id we call A.
 *
 *   1. Two reviewers of a study type the outcome "Death" and the arm "Asprin". Its gold is published with the outcome
 *      id A, and a new key K for the arm. The lead defines an analysis of "Death", which is stored with the id A too.
 *   2. Version 2 renames A to "Cardiac death", and adds a new outcome B, called "Death". The analysis still pools the
 *      study, because both refer to A. It now shows the label "Cardiac death". B has no results yet.
 *   3. A reviewer who still works on version 1 types "Death" for another study. That means A, because a name is looked
 *      up in the version that its author saw.
 *   4. The first two reviewers correct "Asprin" to "Aspirin", and gold is published again. The arm has a new id, but
 *      came from the same reviewers' instances, so it keeps the key K. It stays in the intervention that it was sorted
 *      into.
 *   5. Version 3 removes B, and version 4 adds C, again called "Death". B's results do not move to C. B is now shown as
 *      "Death (removed)", so that no two outcomes have one label.
 *
 * What this assumes:
 *
 *   - An editor who renames an outcome keeps its option id, and means the same outcome. A different outcome needs a new
 *     option.
 *   - Published form versions never change, and their times of publication are in the order of their numbers.
 *   - Names are equal if they differ only in case and outer spaces (evd_name_key).
 *   - Old records have no ids. They get them on each read, from the outcome that had the name when it
 *     was written. If two outcomes have had that name, the result is marked as doubtful for a person to check.
 *   - A name that begins with an outcome, such as "Pain, 6 weeks", is taken apart once (synthesis's typed_titles.h).
 *   - No rule looks an id up by a past name. tools/arch-check lets only the folders called identity include
 *     name_history.h.
 */
#include "evidenced/domain/identity/glossary.h"

#include "domain/identity/name_history.h"
#include "evidenced/base/arena.h"
#include "evidenced/base/array.h"
#include "evidenced/domain/forms/measure.h"
#include "evidenced/domain/forms/result_name.h"
#include "evidenced/records/keys.h"
#include "evidenced/records/list.h"
#include "migrations/readers/old_names.h"

#include <assert.h>

enum { EXPECTED_ENTRIES = 512 };

#define TYPED_ENDING " (typed)"

evd_uuid evd_glossary_id(evd_uuid form, struct evd_text question, struct evd_text option) {
    const struct evd_text parts[] = {evd_uuid_part(&form), question, option.size_bytes == 0 ? EVD_TEXT("") : option};
    return evd_uuid_derive("option", parts, EVD_COUNT_OF(parts));
}

evd_uuid evd_outcome_scope(evd_uuid form) {
    return form;
}

evd_uuid evd_subgroup_scope(evd_uuid form) {
    return evd_made_id("subgroups", form, form, 0);
}

evd_uuid evd_question_scope(const struct evd_glossary *glossary, evd_uuid form, struct evd_text question) {
    const evd_uuid own = evd_glossary_id(form, question, EVD_TEXT(""));
    const evd_uuid *shared = glossary->entries == NULL ? NULL : evd_uuid_map_get(&glossary->scopes, own);
    return shared == NULL ? own : *shared;
}

evd_uuid evd_name_key(struct evd_text name, struct evd_arena *scratch) {
    return evd_result_name_id(EVD_MEASURE_OUTCOME, name, scratch);
}

static evd_uuid label_key(evd_uuid scope, struct evd_text label, struct evd_arena *scratch) {
    return evd_made_id("label", scope, evd_name_key(label, scratch), 0);
}

const struct evd_glossary_entry *evd_glossary_find(const struct evd_glossary *glossary, evd_uuid id) {
    if (glossary == NULL || glossary->entries == NULL) return NULL;
    const struct evd_glossary_entry *entry = evd_uuid_map_get(&glossary->by_id, id);
    return entry == NULL ? NULL : entry->main;
}

const struct evd_glossary_entry *evd_glossary_holder(const struct evd_glossary *glossary, evd_uuid scope,
                                                     struct evd_text label, struct evd_arena *scratch) {
    return glossary->entries == NULL ? NULL : evd_uuid_map_get(&glossary->by_label, label_key(scope, label, scratch));
}

struct evd_text evd_typed_text(struct evd_text label) {
    const struct evd_text ending = EVD_TEXT(TYPED_ENDING);
    if (label.size_bytes <= ending.size_bytes) return label;
    const struct evd_text text = {label.bytes, label.size_bytes - ending.size_bytes};
    return evd_text_equal((struct evd_text){text.bytes + text.size_bytes, ending.size_bytes}, ending) ? text : label;
}

struct evd_text evd_typed_label(const struct evd_glossary *glossary, evd_uuid form, struct evd_text text,
                                struct evd_arena *arena) {
    if (evd_glossary_holder(glossary, evd_outcome_scope(form), text, arena) == NULL) return text;
    return evd_text_print(arena, EVD_TEXT_FMT TYPED_ENDING, EVD_TEXT_ARG(evd_text_trim(text)));
}

/* Building it. */

struct evd_glossary *evd_glossary_new(struct evd_arena *arena) {
    struct evd_glossary *glossary = EVD_NEW(arena, struct evd_glossary);
    struct evd_uuid_map *maps[] = {&glossary->by_id, &glossary->by_label, &glossary->by_name, &glossary->scopes};
    glossary->arena = arena;
    for (size_t i = 0; i < EVD_COUNT_OF(maps); i++)
        evd_uuid_map_init(maps[i], arena, EXPECTED_ENTRIES);
    return glossary;
}

static void add_label(struct evd_glossary *glossary, struct evd_glossary_entry *entry,
                      const struct evd_form_version *version, struct evd_text label, struct evd_arena *scratch) {
    struct evd_label_span *last = entry->last_span;
    if (last != NULL && !entry->is_removed && evd_text_equal(last->label, label)) return;
    const evd_uuid key = evd_name_key(label, scratch);
    struct evd_label_span *span = EVD_NEW(glossary->arena, struct evd_label_span);
    *span = (struct evd_label_span){.namesake = evd_uuid_map_get(&glossary->by_name, key),
                                    .entry = entry,
                                    .label = evd_text_copy(glossary->arena, label),
                                    .key = key,
                                    .from_ms = version->published_at,
                                    .until_ms = EVD_STILL_HELD,
                                    .keeps_ids = version->keeps_ids};
    evd_uuid_map_put(&glossary->by_name, key, span);
    if (last != NULL && !entry->is_removed) last->until_ms = version->published_at;
    *(last == NULL ? &entry->first_span : &last->next) = span;
    entry->last_span = span;
    entry->is_removed = false;
}

static void add_unit(struct evd_arena *arena, struct evd_glossary_entry *entry, struct evd_text label, int64_t at_ms) {
    if (entry->last_unit != NULL && evd_text_equal(entry->last_unit->label, label)) return;
    struct evd_unit_span *unit = EVD_NEW(arena, struct evd_unit_span);
    *unit = (struct evd_unit_span){.label = evd_text_copy(arena, label), .from_ms = at_ms};
    *(entry->last_unit == NULL ? &entry->first_unit : &entry->last_unit->next) = unit;
    entry->last_unit = unit;
}

/* `option` is NULL for the question itself. */
static void add_entry(struct evd_glossary *glossary, const struct evd_form_version *version,
                      const struct evd_question *question, const struct evd_question_option *option, evd_uuid scope,
                      struct evd_arena *scratch) {
    const evd_uuid id = evd_glossary_id(version->form, question->id, option == NULL ? EVD_TEXT("") : option->id);
    const struct evd_text label =
        evd_text_cut(option == NULL ? question->label : option->label, EVD_LIMIT_RESULT_NAME_BYTES);
    struct evd_glossary_entry *entry = evd_uuid_map_get(&glossary->by_id, id);
    if (entry == NULL) {
        entry = EVD_NEW(glossary->arena, struct evd_glossary_entry);
        *entry = (struct evd_glossary_entry){
            .id = id, .form = version->form, .main = entry, .first_seq = version->seq, .is_question = option == NULL};
        *(glossary->last_entry == NULL ? &glossary->entries : &glossary->last_entry->next) = entry;
        glossary->last_entry = entry;
        evd_uuid_map_put(&glossary->by_id, id, entry);
    }
    entry->scope = scope;
    entry->list = evd_glossary_id(version->form, question->id, EVD_TEXT(""));
    entry->is_text =
        evd_measure_is_in(evd_question_measure(question), EVD_MEASURES(TIME) | EVD_MEASURES(SCALE) | EVD_MEASURES(ARM));
    entry->last_seq = entry->last_asked_seq = version->seq;
    add_label(glossary, entry, version, evd_text_trim(label), scratch);
    if (option != NULL && option->outcome != NULL)
        add_unit(glossary->arena, entry, option->outcome->unit, version->published_at);
}

static void add_options(struct evd_glossary *glossary, const struct evd_form_version *version,
                        const struct evd_question *question, struct evd_arena *scratch) {
    const enum evd_measure measure = evd_question_measure(question);
    const bool lists_outcomes = measure == EVD_MEASURE_LISTED_OUTCOME;
    if (question->options.count == 0 || evd_question_judges_bias(question)) return;
    const evd_uuid own = evd_glossary_id(version->form, question->id, EVD_TEXT(""));
    evd_uuid scope = own;
    if (measure == EVD_MEASURE_OUTCOME || lists_outcomes) scope = evd_outcome_scope(version->form);
    if (measure == EVD_MEASURE_SUBGROUP) scope = evd_subgroup_scope(version->form);
    evd_uuid_map_put(&glossary->scopes, own, evd_arena_copy(glossary->arena, &scope, sizeof scope));
    for (size_t i = 0; i < question->options.count; i++) {
        const struct evd_question_option *option = &question->options.items[i];
        add_entry(glossary, version, question, option, lists_outcomes && option->outcome == NULL ? own : scope,
                  scratch);
    }
    for (size_t i = 0; lists_outcomes && i < version->imported_titles.count; i++) {
        const struct evd_question_option *title = &version->imported_titles.items[i];
        struct evd_glossary_entry *entry =
            evd_uuid_map_get(&glossary->by_id, evd_glossary_id(version->form, question->id, title->id));
        if (entry != NULL) entry->imported_title = evd_text_copy(glossary->arena, title->label);
    }
}

static void add_version(struct evd_glossary *glossary, const struct evd_form_version *version) {
    struct evd_glossary_form **form = &glossary->forms;
    while (*form != NULL && !evd_uuid_equal((*form)->id, version->form))
        form = &(*form)->next;
    if (*form == NULL) {
        *form = EVD_NEW(glossary->arena, struct evd_glossary_form);
        **form = (struct evd_glossary_form){.id = version->form, .first_seq = version->seq};
    }
    struct {
        int64_t *items;
        size_t count;
    } times = {(*form)->published_ms, (size_t)(version->seq - (*form)->first_seq)};
    assert(times.count == 0 || (*form)->last_seq == version->seq - 1);
    EVD_LIST_PUT(glossary->arena, times, NULL, &version->published_at);
    (*form)->published_ms = times.items;
    (*form)->last_seq = version->seq;
    (*form)->judges_bias = false;
    for (size_t i = 0; i < version->questions.count; i++)
        (*form)->judges_bias |= evd_question_judges_bias(&version->questions.items[i]);
}

static void note_asked(struct evd_glossary *glossary, const struct evd_form_version *version,
                       const struct evd_question *question) {
    struct evd_glossary_entry *entry =
        evd_uuid_map_get(&glossary->by_id, evd_glossary_id(version->form, question->id, EVD_TEXT("")));
    if (entry != NULL) entry->last_asked_seq = version->seq;
}

static void note_if_absent(struct evd_glossary_entry *entry, const struct evd_form_version *version) {
    if (entry->last_asked_seq == version->seq) entry->dropped_ms = 0;
    if (entry->last_asked_seq == version->seq - 1) entry->dropped_ms = version->published_at;
    if (entry->is_removed || entry->last_seq == version->seq) return;
    entry->is_removed = true;
    entry->last_span->until_ms = version->published_at;
}

/* In a form that asks for no outcome, a result takes the label of its question. */
void evd_glossary_add(struct evd_glossary *glossary, const struct evd_form_version *version,
                      struct evd_arena *scratch) {
    const struct evd_question *questions = version->questions.items, *end = questions + version->questions.count;
    bool asks_outcome = false;
    add_version(glossary, version);
    glossary->has_later_versions |= version->seq > 1;
    glossary->digest = evd_made_id("glossary", glossary->digest, version->form, (uint64_t)version->published_at);
    for (const struct evd_question *each = questions; each < end; each++)
        asks_outcome |= evd_question_measure(each) == EVD_MEASURE_OUTCOME;
    for (const struct evd_question *each = questions; each < end; each++) {
        const enum evd_measure measure = evd_question_measure(each);
        const bool is_series = each->kind.value == EVD_QUESTION_SERIES && measure != EVD_NONE_OF_measure;
        const bool is_result = is_series || evd_measure_is_in(measure, EVD_ARM_RESULTS | EVD_STUDY_RESULTS);
        if (is_result && !asks_outcome)
            add_entry(glossary, version, each, NULL, evd_outcome_scope(version->form), scratch);
        if (is_result && asks_outcome) note_asked(glossary, version, each);
        add_options(glossary, version, each, scratch);
    }
    for (struct evd_glossary_entry *entry = glossary->entries; entry != NULL; entry = entry->next)
        if (evd_uuid_equal(entry->form, version->form)) note_if_absent(entry, version);
}

/* Two outcomes of one list stay apart, whatever they are called. */
static struct evd_text numbered_label(const struct evd_glossary_entry *entry, struct evd_arena *arena) {
    const struct evd_label_span *own = entry->last_span;
    int number = 1;
    if (!evd_uuid_equal(entry->scope, evd_outcome_scope(entry->form))) return own->label;
    for (const struct evd_label_span *other = own->namesake; other != NULL; other = other->namesake)
        number += other == other->entry->last_span && other->until_ms == own->until_ms &&
                  evd_uuid_equal(other->entry->list, entry->list) && evd_uuid_equal(other->entry->scope, entry->scope);
    return number == 1 ? own->label : evd_text_print(arena, EVD_TEXT_FMT " (%d)", EVD_TEXT_ARG(own->label), number);
}

static void give_label(struct evd_glossary *glossary, struct evd_glossary_entry *entry, struct evd_arena *scratch) {
    const struct evd_text last = entry->label = numbered_label(entry, glossary->arena);
    const struct evd_glossary_entry *holder = evd_glossary_holder(glossary, entry->scope, last, scratch);
    entry->first_label = entry->first_span->label;
    /* Entries that were removed at the same time under one label are treated as one. */
    if (holder != NULL && (entry->is_text || holder->last_span->until_ms == entry->last_span->until_ms)) {
        entry->main = holder;
        return;
    }
    for (int number = 1; holder != NULL; number++) {
        entry->label = number == 1
                           ? evd_text_print(glossary->arena, EVD_TEXT_FMT " (removed)", EVD_TEXT_ARG(last))
                           : evd_text_print(glossary->arena, EVD_TEXT_FMT " (removed, %d)", EVD_TEXT_ARG(last), number);
        holder = evd_glossary_holder(glossary, entry->scope, entry->label, scratch);
    }
    evd_uuid_map_put(&glossary->by_label, label_key(entry->scope, entry->label, scratch), entry);
}

static void note_changed_names(struct evd_glossary *glossary, const struct evd_glossary_entry *outcome) {
    glossary->has_renamed_outcomes |= outcome->first_span != outcome->last_span;
    for (const struct evd_label_span *span = outcome->first_span; span != NULL; span = span->next)
        for (const struct evd_label_span *other = span->namesake; other != NULL; other = other->namesake)
            glossary->has_reused_names |=
                evd_uuid_equal(other->entry->scope, outcome->scope) && other->entry->main != outcome->main;
}

/* In versions without ids, an option that was deleted and added again is the same. An outcome has a finding instead. */
static const struct evd_glossary_entry *continued_by(const struct evd_glossary *glossary,
                                                     const struct evd_glossary_entry *entry) {
    if (!entry->is_removed || evd_uuid_equal(entry->scope, evd_outcome_scope(entry->form))) return NULL;
    const struct evd_glossary_entry *heir = evd_entry_heir(glossary, entry);
    return heir == entry ? NULL : heir;
}

void evd_glossary_finish(struct evd_glossary *glossary, struct evd_arena *scratch) {
    /* A listed option has the first claim to a label, then a question, and then what was removed. */
    for (int rank = 0; rank < 3; rank++)
        for (struct evd_glossary_entry *entry = glossary->entries; entry != NULL; entry = entry->next)
            if ((entry->is_removed ? 2 : entry->is_question) == rank && continued_by(glossary, entry) == NULL)
                give_label(glossary, entry, scratch);
    for (struct evd_glossary_entry *entry = glossary->entries; entry != NULL; entry = entry->next) {
        const struct evd_glossary_entry *heir = entry->main == entry ? continued_by(glossary, entry) : NULL;
        if (heir != NULL) entry->main = heir->main;
    }
    for (const struct evd_glossary_entry *entry = glossary->entries; entry != NULL; entry = entry->next)
        if (evd_uuid_equal(entry->scope, evd_outcome_scope(entry->form))) note_changed_names(glossary, entry);
}

struct evd_text evd_glossary_unit(const struct evd_glossary_entry *outcome) {
    return outcome->last_unit == NULL ? EVD_TEXT("") : outcome->last_unit->label;
}
