#include "evidenced/domain/grade/proposals.h"

#include "evidenced/domain/grade/evidence.h"

bool evd_grade_lacks_table(const struct evd_grade_set *set, const struct evd_analysis_definition *analysis) {
    for (size_t i = 0; i < set->tables.count; i++)
        if (evd_grade_compares(set->tables.items[i].definition, analysis)) return false;
    return !analysis->without_high_risk;
}

static struct evd_grade_definition *table_for(struct evd_grade_summary *summary,
                                              const struct evd_analysis_definition *analysis, struct evd_arena *arena) {
    for (size_t i = 0; i < summary->proposals.count; i++)
        if (evd_grade_compares(summary->proposals.items[i].definition, analysis))
            return summary->proposals.items[i].definition;
    struct evd_grade_definition *table = EVD_NEW(arena, struct evd_grade_definition);
    table->intervention = analysis->intervention;
    table->comparator = analysis->comparator;
    table->rows.items = EVD_NEW_ARRAY(arena, struct evd_grade_row, EVD_MOST_GRADE_ROWS);
    summary->proposals.items[summary->proposals.count++].definition = table;
    return table;
}

static void add_row(struct evd_grade_summary *summary, const struct evd_pooling *pooling, struct evd_text subgroup,
                    struct evd_arena *arena) {
    const struct evd_analysis *analysis = pooling->view.analysis;
    const struct evd_text name =
        evd_text_trim(analysis->definition->name).size_bytes > 0 ? analysis->definition->name : pooling->outcome;
    struct evd_grade_row row = {.outcome =
                                    evd_text_cut(evd_names_join(name, ": ", subgroup, arena), EVD_LIMIT_NAME_BYTES),
                                .analysis = analysis->id,
                                .subgroup = subgroup};
    if (evd_evidence_of(&row, pooling, arena).problem != NULL) return;
    struct evd_grade_definition *table = table_for(summary, analysis->definition, arena);
    if (table->rows.count == EVD_MOST_GRADE_ROWS) return;
    row.id = evd_text_print(arena, "row%zu", table->rows.count + 1);
    table->rows.items[table->rows.count++] = row;
}

void evd_grade_propose(struct evd_grade_summary *summary, const struct evd_pooling *pooling, struct evd_arena *arena) {
    if (pooling->meta.settings.totals == EVD_META_ALL_TOTALS)
        add_row(summary, pooling, (struct evd_text){0}, arena);
    else
        for (size_t i = 0; i < pooling->subgroup_order.count; i++)
            add_row(summary, pooling, pooling->subgroup_order.items[i], arena);
}
