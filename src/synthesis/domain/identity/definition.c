#include "synthesis/domain/identity/definition.h"

#include "evidenced/records/list.h"
#include "evidenced/synthesis/domain/analysis/method.h"
#include "evidenced/synthesis/domain/identity/gold.h"
#include "evidenced/synthesis/migrations/readers/composed.h"
#include "synthesis/migrations/readers/old_ids.h"

evd_uuid evd_subgroups_scope(const struct evd_analysis_definition *definition, const struct evd_glossary *glossary) {
    if (definition->subgroups_within.value == EVD_WITHIN_OUTCOME) return evd_outcome_scope(definition->form);
    if (definition->subgroups_within.value == EVD_WITHIN_PARTICIPANTS) return evd_subgroup_scope(definition->form);
    return definition->subgroup_question.size_bytes == 0
               ? evd_uuid_nil()
               : evd_question_scope(glossary, definition->form, definition->subgroup_question);
}

/* Units. */

/* A conversion's factor, or another outcome's numbers, may really be in the old unit. Such an analysis keeps it. */
static struct evd_text corrected_unit(const struct evd_analysis_definition *definition, const struct evd_words *words,
                                      const struct evd_glossary_entry **outcomes, int64_t units_ms) {
    struct evd_text unit = definition->unit;
    if (unit.size_bytes == 0 && !evd_analysis_measure(definition)->has_unit) return unit;
    for (size_t i = 0; i < definition->scales.count; i++)
        if (definition->scales.items[i].factor.size_bytes > 0) return unit;
    bool is_known = false;
    for (size_t i = 0; i < definition->outcomes.count; i++) {
        const struct evd_text own =
            outcomes[i] == NULL
                ? definition->unit
                : evd_entry_corrected_unit(outcomes[i], definition->unit, words->at_ms, units_ms, words->arena);
        if (is_known && !evd_text_equal(own, unit)) return definition->unit;
        unit = own;
        is_known = true;
    }
    return unit;
}

static void set_unit(struct evd_analysis_definition *definition, struct evd_text unit, struct evd_arena *arena) {
    if (evd_text_equal(definition->unit, unit)) return;
    definition->unit = unit;
    for (size_t i = definition->scales.count; i-- > 0;)
        if (evd_terms_equal(evd_term_of(definition->scales.items[i].unit, arena), evd_term_of(unit, arena)))
            EVD_LIST_PUT(arena, definition->scales, &definition->scales.items[i], NULL);
}

/* Outcomes. */

static void label_outcomes(const struct evd_analysis_definition *from, struct evd_analysis_definition *to,
                           struct evd_words *words, int64_t units_ms) {
    const evd_uuid scope = evd_outcome_scope(from->form);
    const struct evd_glossary_entry **outcomes =
        EVD_NEW_ARRAY(words->arena, const struct evd_glossary_entry *, from->outcomes.count);
    EVD_COPY_LIST(words->arena, to->outcomes);
    for (size_t i = 0; i < from->outcomes.count; i++) {
        to->outcomes.items[i] = evd_words_relabel(words, from->form, scope, from->outcomes.items[i]);
        outcomes[i] = evd_glossary_holder(words->glossary, scope, to->outcomes.items[i], words->arena);
    }
    set_unit(to, corrected_unit(from, words, outcomes, units_ms), words->arena);
    if (words->is_old && words->at_ms != EVD_REQUESTED && words->glossary->has_reused_names)
        evd_definition_add_heirs(to, words, outcomes);
}

static void label_subgroups(struct evd_analysis_definition *to, struct evd_words *words) {
    const evd_uuid scope = evd_subgroups_scope(to, words->glossary);
    if (evd_uuid_is_nil(scope)) return;
    EVD_COPY_LIST(words->arena, to->subgroups);
    for (size_t i = 0; i < to->subgroups.count; i++) {
        struct evd_listed_subgroup *each = &to->subgroups.items[i];
        /* The heading of a range names no option. */
        if (!evd_listed_subgroup_has_range(each)) each->name = evd_words_relabel(words, to->form, scope, each->name);
        EVD_COPY_LIST(words->arena, each->includes);
        for (size_t at = 0; at < each->includes.count; at++)
            each->includes.items[at] = evd_words_relabel(words, to->form, scope, each->includes.items[at]);
    }
}

/* Composed names. */

/* Notes the parts of one, and returns it. */
static struct evd_text composed(struct evd_analysis_definition *to, struct evd_composed_name parts, size_t most_bytes) {
    if (parts.name.size_bytes > most_bytes)
        parts = (struct evd_composed_name){.name = evd_text_cut(parts.name, most_bytes), .outcome = parts.outcome};
    if (parts.outcome.size_bytes == 0) return parts.name;
    if (to->composed->names.count < EVD_LIMIT_ARM_NAMES)
        to->composed->names.items[to->composed->names.count++] = parts;
    else
        to->composed->is_complete = false;
    return parts.name;
}

static struct evd_composed_name parts_of(struct evd_title title) {
    return (struct evd_composed_name){.name = title.text, .outcome = title.outcome};
}

/*
 * The analysis's title follows a rename only of one of its own outcomes, because people may put another outcome's
 * former name there on purpose.
 */
static struct evd_title relabel_name(struct evd_words *words, const struct evd_analysis_definition *from,
                                     const struct evd_analysis_definition *to) {
    const struct evd_title title = evd_words_relabel_title(words, to, from->name, EVD_COMPOSED_TITLE);
    for (size_t i = 0; i < from->outcomes.count; i++)
        if (evd_text_equal(title.outcome, to->outcomes.items[i]) &&
            !evd_text_equal(title.outcome, from->outcomes.items[i]))
            return title;
    return evd_text_equal(title.text, from->name) ? title : ((struct evd_title){.text = from->name});
}

/* `result` is relabelled, and still ends in the unit and the rest that `stored` has. */
static void correct_unit(struct evd_composed_name *result, const struct evd_composed_name *stored, struct evd_text unit,
                         struct evd_arena *arena) {
    const size_t end_bytes = stored->unit.size_bytes + stored->after_unit.size_bytes;
    const struct evd_text start = {result->name.bytes, result->name.size_bytes - end_bytes};
    result->name = evd_names_join(evd_names_join(start, "", unit, arena), "", stored->after_unit, arena);
    if (result->name.size_bytes < start.size_bytes + unit.size_bytes + stored->after_unit.size_bytes) return;
    result->unit = unit;
    result->after_unit = stored->after_unit;
}

/* The label of a result has its outcome first, and its unit somewhere after that. */
static struct evd_composed_name relabel_result(struct evd_words *words, const struct evd_analysis_definition *of,
                                               struct evd_text label, int64_t units_ms) {
    const struct evd_title title = evd_words_relabel_title(words, of, label, EVD_COMPOSED_RESULT);
    struct evd_composed_name result = parts_of(title);
    if (title.entry == NULL) return result;
    if (words->at_ms == EVD_REQUESTED) {
        evd_composed_name_find_unit(&result, evd_glossary_unit(title.entry), words->arena);
    } else if (!evd_words_are_parted(words)) {
        result.name = evd_old_result_with_corrected_unit(&result, title.entry, words->at_ms, units_ms, words->arena);
    } else {
        const struct evd_composed_name *stored = EVD_LIST_FIND(words->composed->names, name, label);
        const bool is_whole =
            title.text.size_bytes + stored->outcome.size_bytes == label.size_bytes + title.outcome.size_bytes;
        if (stored->unit.size_bytes > 0 && is_whole &&
            stored->unit.size_bytes + stored->after_unit.size_bytes <= title.text.size_bytes)
            correct_unit(&result, stored,
                         evd_entry_corrected_unit(title.entry, stored->unit, words->at_ms, units_ms, words->arena),
                         words->arena);
    }
    return result;
}

static void label_choice(struct evd_analysis_choice *choice, struct evd_words *words,
                         struct evd_analysis_definition *of, int64_t units_ms, int64_t chosen_ms) {
    const struct evd_named_ids given = EVD_NAMED_IDS(choice);
    EVD_COPY_LIST(words->arena, choice->results);
    choice->ids.items = EVD_NEW_ARRAY(words->arena, struct evd_named_id, choice->results.count);
    choice->ids.count = choice->results.count;
    for (size_t i = 0; i < choice->results.count; i++) {
        struct evd_named_id *own = &choice->ids.items[i];
        struct evd_text *label = &choice->results.items[i];
        for (size_t at = 0; at < given.count; at++)
            if (evd_text_equal(given.items[at].name, *label)) *own = given.items[at];
        *label = composed(of, relabel_result(words, of, *label, units_ms), EVD_LIMIT_RESULT_NAME_BYTES);
        own->name = *label;
        if (evd_uuid_is_nil(own->id) && own->at == 0) own->at = chosen_ms;
    }
}

struct evd_analysis_definition *evd_definition_labelled(const struct evd_analysis_definition *from,
                                                        struct evd_words *words, int64_t units_ms, int64_t chosen_ms) {
    struct evd_analysis_definition *to = evd_arena_copy(words->arena, from, sizeof *from);
    label_outcomes(from, to, words, units_ms);
    label_subgroups(to, words);
    words->doubts = NULL; /* the rest repeats the outcomes */
    size_t most = 1 + to->bias_results.count;
    for (size_t i = 0; i < to->choices.count; i++)
        most += to->choices.items[i].results.count;
    to->composed = EVD_NEW(words->arena, struct evd_composed_names);
    to->composed->names.items = EVD_NEW_ARRAY(words->arena, struct evd_composed_name, most);
    to->composed->is_complete = words->at_ms == EVD_REQUESTED || evd_words_are_parted(words);
    to->name = composed(to, parts_of(relabel_name(words, from, to)), EVD_LIMIT_NAME_BYTES);
    EVD_COPY_LIST(words->arena, to->bias_results);
    for (struct evd_text *each = to->bias_results.items; each < to->bias_results.items + to->bias_results.count; each++)
        *each = composed(to, parts_of(evd_words_relabel_title(words, to, *each, EVD_COMPOSED_JUDGEMENT)),
                         EVD_LIMIT_RESULT_NAME_BYTES);
    EVD_COPY_LIST(words->arena, to->choices);
    for (size_t i = 0; i < to->choices.count; i++)
        label_choice(&to->choices.items[i], words, to, units_ms, chosen_ms);
    EVD_WORDS_FINISH(words, to);
    return to;
}

struct evd_analysis_definition *evd_definition_without_ids(const struct evd_analysis_definition *definition,
                                                           struct evd_arena *arena) {
    struct evd_analysis_definition *copy = evd_arena_copy(arena, definition, sizeof *definition);
    EVD_COPY_LIST(arena, copy->choices);
    memset(&copy->ids, 0, sizeof copy->ids);
    for (size_t i = 0; i < copy->choices.count; i++)
        memset(&copy->choices.items[i].ids, 0, sizeof copy->choices.items[i].ids);
    return copy;
}
