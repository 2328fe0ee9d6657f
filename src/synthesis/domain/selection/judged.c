#include "synthesis/domain/selection/judged.h"

static void find_table(struct evd_appraised_result *row, const struct evd_elements *elements,
                       const struct evd_element *judged, const struct evd_found_result *results, size_t count) {
    for (const struct evd_element *table = judged; table->parent != NULL; table = table->parent) {
        size_t first = (size_t)(table - elements->items), end = first + 1;
        while (end < elements->count && elements->items[end].depth > table->depth)
            end++;
        for (const struct evd_found_result *each = results; each < results + count; each++) {
            if (each->result.value.size_bytes == 0 || each->element < table || each->element >= elements->items + end)
                continue;
            row->first_element = first;
            row->end_element = end;
            row->is_of_table = table == judged;
            return;
        }
    }
}

void evd_appraised_result_locate(struct evd_appraised_result *row, const struct evd_elements *elements, size_t element,
                                 const struct evd_found_result *results, size_t count, struct evd_arena *arena) {
    const struct evd_element *outermost = &elements->items[element];
    if (outermost->parent == NULL) return;
    if (count > 0) find_table(row, elements, outermost, results, count);
    struct evd_text inner = EVD_TEXT("");
    for (; outermost->depth > 1; outermost = outermost->parent)
        inner =
            evd_text_print(arena, ", " EVD_TEXT_FMT EVD_TEXT_FMT, EVD_TEXT_ARG(outermost->name), EVD_TEXT_ARG(inner));
    const struct evd_element_identity *identity = outermost->identity;
    if (identity == NULL || identity->judged.count == 0) return;
    row->is_doubtful = identity->is_doubtful;
    row->outcome_count = identity->judged.count;
    row->outcomes = evd_arena_copy(arena, identity->judged.items, row->outcome_count * sizeof *row->outcomes);
    for (struct evd_judged_outcome *each = row->outcomes; each < row->outcomes + row->outcome_count; each++) {
        each->rest = evd_text_print(arena, EVD_TEXT_FMT EVD_TEXT_FMT, EVD_TEXT_ARG(each->rest), EVD_TEXT_ARG(inner));
        if (each->entered.size_bytes > 0) each->entered = evd_text_copy(arena, each->entered);
    }
}

/* A form that was in no stage when the name was typed gave it no id. A label that has never changed needs none. */
static struct evd_term typed_outcome(const struct evd_analysis_rules *rules, struct evd_text text) {
    const struct evd_glossary_entry *holder =
        rules->glossary == NULL
            ? NULL
            : evd_glossary_holder(rules->glossary, evd_outcome_scope(rules->definition->form), text, rules->arena);
    const bool is_lasting =
        holder != NULL && holder->first_seq == 1 && evd_text_equal(holder->first_label, holder->label);
    return evd_outcome_term(is_lasting ? holder->id : evd_uuid_nil(), text, rules->arena);
}

bool evd_judged_subject_next(const struct evd_analysis_rules *rules, const struct evd_appraised_result *row, size_t *at,
                             struct evd_judged_subject *ret_subject) {
    const struct evd_judged_outcome *known = NULL;
    for (const struct evd_judged_outcome *each = row->outcomes; each < row->outcomes + row->outcome_count; each++)
        if (evd_uuid_equal(each->form, rules->definition->form) && each->rest.size_bytes < row->name.size_bytes)
            known = each;
    const size_t known_bytes = known == NULL ? 0 : row->name.size_bytes - known->rest.size_bytes;
    while (*at < row->subjects.count && row->subjects.items[*at].outcome.name.size_bytes < known_bytes)
        ++*at;
    if (*at == row->subjects.count) return false;
    *ret_subject = row->subjects.items[(*at)++];
    struct evd_text name = ret_subject->outcome.name;
    if (known != NULL && name.size_bytes == known_bytes) {
        ret_subject->outcome.key = known->id;
        return true;
    }
    /* The typed outcome "Pain at rest" keeps its judgement when the listed "Pain" is renamed. */
    if (known != NULL && known->entered.size_bytes > 0)
        name = evd_names_join(known->entered, "",
                              (struct evd_text){name.bytes + known_bytes, name.size_bytes - known_bytes}, rules->arena);
    ret_subject->outcome = typed_outcome(rules, name);
    return true;
}
