#include "synthesis/domain/analysis/namesakes.h"

#include "evidenced/synthesis/domain/identity/composed.h"

evd_uuid evd_namesake_key(const struct evd_glossary *glossary, struct evd_term name, struct evd_arena *scratch) {
    const struct evd_glossary_entry *entry = evd_glossary_find(glossary, name.key);
    if (entry != NULL) name = evd_term_of(entry->first_label, scratch);
    const struct evd_text stem = evd_name_without_additions(name.name);
    const evd_uuid key = stem.size_bytes == name.name.size_bytes ? name.key : evd_term_of(stem, scratch).key;
    const struct evd_text part = evd_uuid_part(&key);
    return evd_uuid_derive("namesakes", &part, 1);
}

static bool are_namesakes(const struct evd_analysis_rules *rules, struct evd_term a, struct evd_term b) {
    struct evd_arena_mark mark = evd_arena_mark(rules->arena);
    const bool are_alike = evd_uuid_equal(evd_namesake_key(rules->glossary, a, rules->arena),
                                          evd_namesake_key(rules->glossary, b, rules->arena));
    evd_arena_rewind(rules->arena, mark);
    return are_alike;
}

struct evd_obstacle evd_namesake_obstacle(const struct evd_analysis_rules *rules, const struct evd_study_data *study) {
    const struct evd_texts wanted = rules->definition->outcomes;
    if (study->is_imported || !rules->has_imported_study) return (struct evd_obstacle){0};
    for (const struct evd_study_result *each = study->results; each < study->results + study->result_count; each++)
        for (size_t i = 0; !each->is_blank && i < wanted.count; i++) {
            const struct evd_sorted_name sorted =
                evd_sorted_name_find(&rules->names.outcomes, study->id, each->outcome);
            if (sorted.is_ignored || !are_namesakes(rules, sorted.term, rules->named_outcomes[i])) continue;
            return (struct evd_obstacle){
                .reason = EVD_UNPOOLED_OTHER_OUTCOME,
                .subjects = sorted.term.key,
                .detail = evd_text_print(
                    rules->arena,
                    "Reports “" EVD_TEXT_FMT
                    "”, which the imported review keeps apart from this analysis. Enter the result under “" EVD_TEXT_FMT
                    "” too, or leave the study out.",
                    EVD_TEXT_ARG(sorted.term.name), EVD_TEXT_ARG(wanted.items[i]))};
        }
    return (struct evd_obstacle){0};
}
