#include "synthesis/domain/selection/judged.h"

#include "evidenced/synthesis/domain/identity/composed.h"

static size_t end_of(const struct evd_elements *elements, size_t element) {
    size_t end = element + 1;
    while (end < elements->count && elements->items[end].depth > elements->items[element].depth)
        end++;
    return end;
}

static void find_table(struct evd_appraised_result *row, const struct evd_elements *elements,
                       const struct evd_element *judged, const struct evd_found_result *results, size_t count) {
    for (const struct evd_element *table = judged; table->parent != NULL; table = table->parent) {
        const size_t first = (size_t)(table - elements->items), end = end_of(elements, first);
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
    for (struct evd_judged_outcome *each = row->outcomes; each < row->outcomes + row->outcome_count; each++)
        each->rest = evd_text_print(arena, EVD_TEXT_FMT EVD_TEXT_FMT, EVD_TEXT_ARG(each->rest), EVD_TEXT_ARG(inner));
}

/* False unless the rest of the name is nothing, or begins like a time. */
static bool read_time(struct evd_text rest, struct evd_judged_subject *subject, struct evd_arena *arena) {
    const size_t skipped = evd_time_lead_bytes(rest);
    if (skipped == 0 && rest.size_bytes > 0) return false;
    subject->has_time = skipped > 0;
    subject->time = evd_term_of_time((struct evd_text){rest.bytes + skipped, rest.size_bytes - skipped}, arena);
    return true;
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

bool evd_judged_subject_next(const struct evd_analysis_rules *rules, const struct evd_appraised_result *row,
                             struct evd_judged_subject *subject) {
    const struct evd_text name = row->name;
    for (size_t i = 0; subject->outcome_bytes == 0 && i < row->outcome_count; i++) {
        const struct evd_judged_outcome *judged = &row->outcomes[i];
        if (!evd_uuid_equal(judged->form, rules->definition->form) || judged->rest.size_bytes >= name.size_bytes)
            continue;
        subject->outcome_bytes = name.size_bytes - judged->rest.size_bytes;
        subject->outcome = (struct evd_term){{name.bytes, subject->outcome_bytes}, judged->id};
        if (read_time(judged->rest, subject, rules->arena)) return true;
    }
    while (subject->outcome_bytes < name.size_bytes) {
        const size_t at = ++subject->outcome_bytes;
        if (!read_time((struct evd_text){name.bytes + at, name.size_bytes - at}, subject, rules->arena)) continue;
        subject->outcome = typed_outcome(rules, (struct evd_text){name.bytes, at});
        return true;
    }
    return false;
}
