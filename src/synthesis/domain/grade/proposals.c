#include "evidenced/synthesis/domain/grade/proposals.h"

#include "evidenced/base/array.h"
#include "evidenced/synthesis/domain/analysis/follow_up.h"
#include "evidenced/synthesis/domain/analysis/method.h"
#include "evidenced/synthesis/domain/analysis/plan.h"
#include "evidenced/synthesis/domain/definition/numbering.h"
#include "evidenced/synthesis/domain/grade/evidence.h"
#include "evidenced/synthesis/domain/wording/names.h"

#include <assert.h>

bool evd_grade_lacks_table(const struct evd_grade_set *set, const struct evd_analysis_definition *analysis) {
    for (size_t i = 0; i < set->tables.count; i++)
        if (evd_grade_compares(set->tables.items[i].definition, analysis)) return false;
    return evd_analysis_role_of(analysis) == EVD_ANALYSIS_MAIN;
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

/* Adds the total to `totals`. An analysis by subgroups often has the same total as an earlier one. */
static bool repeats_total(struct evd_uuid_map *totals, const struct evd_evidence *evidence, struct evd_arena *arena) {
    if (evidence->row->subgroup.size_bytes > 0 || evidence->fit->study_count < 2) return false;
    const struct evd_analysis_definition *analysis = evidence->pooling->view.analysis->definition;
    const struct evd_meta_shown *shown = &evidence->fit->shown;
    const struct evd_text parts[] = {analysis->intervention, analysis->comparator,
                                     evd_text_print(arena, "%d %.6g %.6g %.6g %.0f", (int)evidence->measure,
                                                    shown->estimate, shown->lower, shown->upper,
                                                    evidence->participants)};
    const evd_uuid key = evd_uuid_derive("total", parts, EVD_COUNT_OF(parts));
    return !evd_uuid_map_add(totals, key) && evidence->pooling->meta.settings.has_subgroups;
}

/* "Pain" for "Pain by time". */
static struct evd_text without_grouping(struct evd_text name) {
    static const struct evd_text endings[] = {EVD_TEXT_INIT(", by time"), EVD_TEXT_INIT(" by time"),
                                              EVD_TEXT_INIT(" over time")};
    for (size_t i = 0; i < EVD_COUNT_OF(endings); i++) {
        if (name.size_bytes <= endings[i].size_bytes) continue;
        const size_t kept = name.size_bytes - endings[i].size_bytes;
        if (evd_text_equal_ignoring_case((struct evd_text){name.bytes + kept, endings[i].size_bytes}, endings[i]))
            return (struct evd_text){name.bytes, kept};
    }
    return name;
}

/* If the title has a time already, evd_finding_name replaces that by the subgroup's. */
static struct evd_text outcome_name(const struct evd_pooling *pooling, struct evd_text subgroup,
                                    struct evd_arena *arena) {
    const struct evd_analysis *analysis = pooling->view.analysis;
    const struct evd_analysis_definition *definition = analysis->definition;
    const struct evd_text whole = evd_text_trim(definition->name),
                          title = analysis->name_has_number ? evd_title_without_number(whole, analysis->number) : whole,
                          name = title.size_bytes > 0 ? title : pooling->outcome;
    bool is_time =
        definition->subgroups_within.value == EVD_WITHIN_TIME && evd_follow_up_of(subgroup).kind == EVD_FOLLOW_UP_DAYS;
    if (is_time && !evd_title_may_state_time(name, arena))
        return evd_name_with_time(without_grouping(name), subgroup, arena);
    return evd_names_join(name, ": ", subgroup, arena);
}

static void add_row(struct evd_grade_summary *summary, const struct evd_pooling *pooling, struct evd_text subgroup,
                    struct evd_uuid_map *totals, struct evd_arena *arena) {
    const struct evd_analysis *analysis = pooling->view.analysis;
    struct evd_grade_row row = {.outcome = evd_text_cut(outcome_name(pooling, subgroup, arena), EVD_LIMIT_NAME_BYTES),
                                .analysis = analysis->id,
                                .subgroup = subgroup};
    const struct evd_evidence evidence = evd_evidence_of(&row, pooling, arena);
    if (evidence.problem != NULL || repeats_total(totals, &evidence, arena)) return;
    struct evd_grade_definition *table = table_for(summary, analysis->definition, arena);
    if (table->rows.count == EVD_MOST_GRADE_ROWS) return;
    row.id = evd_text_print(arena, "row%zu", table->rows.count + 1);
    table->rows.items[table->rows.count++] = row;
}

/* A difference before the treatment is no finding. */
static bool is_baseline(const struct evd_pooling *pooling, struct evd_text subgroup) {
    return pooling->view.analysis->definition->subgroups_within.value == EVD_WITHIN_TIME &&
           evd_follow_up_of(subgroup).kind == EVD_FOLLOW_UP_BASELINE;
}

void evd_grade_propose(struct evd_grade_summary *summary, const struct evd_pooling *pooling,
                       struct evd_uuid_map *totals, struct evd_arena *arena) {
    if (pooling->meta.settings.totals == EVD_META_ALL_TOTALS)
        add_row(summary, pooling, (struct evd_text){0}, totals, arena);
    else
        for (size_t i = 0; i < pooling->subgroup_order.count; i++)
            if (!is_baseline(pooling, pooling->subgroup_order.items[i]))
                add_row(summary, pooling, pooling->subgroup_order.items[i], totals, arena);
}

void evd_grade_propose_overall_risks(struct evd_grade_definition *table, const struct evd_analysis_plan *plan,
                                     struct evd_arena *arena) {
    static const struct evd_assumed_risk overall = {.is_overall = true};
    for (struct evd_grade_row *row = table->rows.items; row < table->rows.items + table->rows.count; row++) {
        const struct evd_analysis *analysis = evd_analysis_find(plan, row->analysis);
        assert(analysis != NULL); /* the row was proposed from it */
        if (evd_analysis_measure(analysis->definition)->assumption != EVD_ASSUMES_RISK) continue;
        row->risks.items = evd_arena_copy(arena, &overall, sizeof overall);
        row->risks.count = 1;
    }
}
