#include "synthesis/domain/analysis/namesakes.h"

#include "evidenced/synthesis/migrations/readers/composed.h"

evd_uuid evd_namesake_key(const struct evd_glossary *glossary, struct evd_term name, struct evd_arena *scratch) {
    const struct evd_text title = evd_imported_title_of(evd_glossary_find(glossary, name.key), name.name);
    const evd_uuid key = evd_term_of(title, scratch).key;
    const struct evd_text part = evd_uuid_part(&key);
    return evd_uuid_derive("namesakes", &part, 1);
}

struct evd_obstacle evd_namesake_obstacle(const struct evd_analysis_rules *rules, const struct evd_study_data *study) {
    if (study->is_imported || !rules->has_imported_study) return (struct evd_obstacle){0};
    for (size_t at = 0; at < study->result_count; at++) {
        const struct evd_sorted_name sorted =
            evd_sorted_name_find(&rules->names.outcomes, study->id, study->results[at].outcome);
        const evd_uuid key = evd_namesake_key(rules->glossary, sorted.term, rules->arena);
        const struct evd_text *wanted = evd_uuid_map_get(&rules->namesakes, key);
        if (study->results[at].is_blank || sorted.is_ignored || wanted == NULL) continue;
        return (struct evd_obstacle){
            .reason = EVD_UNPOOLED_OTHER_OUTCOME,
            .subjects = sorted.term.key,
            .problem = sorted.term.key,
            .detail = evd_text_print(
                rules->arena,
                "Reports “" EVD_TEXT_FMT
                "”, which the imported review keeps apart from this analysis. Enter the result under “" EVD_TEXT_FMT
                "” too, or leave the study out.",
                EVD_TEXT_ARG(sorted.term.name), EVD_TEXT_ARG(*wanted))};
    }
    return (struct evd_obstacle){0};
}
