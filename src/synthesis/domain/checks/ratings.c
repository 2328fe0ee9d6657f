#include "evidenced/synthesis/domain/checks/ratings.h"

#include "evidenced/migrations/readers/old_finding_ids.h"
#include "evidenced/synthesis/domain/analysis/plan.h"

static struct evd_text heading_of(const struct evd_grade_row_view *row, struct evd_text title,
                                  struct evd_arena *arena) {
    title = evd_text_cut(title, EVD_LIMIT_NAME_BYTES);
    return evd_text_print(arena, EVD_TEXT_FMT " (" EVD_TEXT_FMT ")", EVD_TEXT_ARG(row->outcome), EVD_TEXT_ARG(title));
}

static void check_row(struct evd_checks *checks, const struct evd_grade_table_view *table,
                      const struct evd_grade_row_view *row) {
    const bool is_outdated = row->state.value == EVD_GRADE_STATE_OUTDATED, has_problem = row->problem.size_bytes > 0;
    const struct evd_text cause = has_problem ? row->problem : is_outdated ? row->change : row->contradiction;
    if (cause.size_bytes == 0) return;
    const struct evd_text old_title =
        evd_text_is_blank(table->definition->title) ? evd_old_table_title(table->title, checks->scratch) : table->title;
    struct evd_checklist_case observed = {.kind = is_outdated   ? EVD_CHECKLIST_OUTDATED_RATING
                                                  : has_problem ? EVD_CHECKLIST_ROW_WITHOUT_RESULT
                                                                : EVD_CHECKLIST_CONTRADICTED_RATING,
                                          .table = table->id,
                                          .row = row->id,
                                          .heading = heading_of(row, table->title, checks->scratch),
                                          .detail = cause};
    observed.old_detail = evd_names_join(heading_of(row, old_title, checks->scratch), ": ", cause, checks->scratch);
    evd_checklist_add_fact(&observed.facts, evd_uuid_part(&table->id));
    evd_checklist_add_fact(&observed.facts, row->id);
    if (row->result != NULL) evd_checklist_add_fact(&observed.facts, evd_uuid_part(&row->result->id));
    observed.old_facts = observed.facts;
    if (row->contradiction.size_bytes > 0) evd_checklist_add_fact(&observed.old_facts, row->contradiction);
    if (row->contradiction.size_bytes > 0 && row->rating != NULL) {
        evd_checklist_add_number(&observed.subjects, "size", row->rating->judgement->size.value);
        evd_checklist_add_number(&observed.subjects, "randomised",
                                 row->rating->judgement->design.value == EVD_GRADE_DESIGN_RANDOMISED);
    }
    evd_checklist_add(checks->checklist, observed);
}

void evd_check_ratings(struct evd_checks *checks, const struct evd_grade_summary *summary) {
    for (size_t i = 0; i < summary->tables.count; i++)
        for (size_t at = 0; at < summary->tables.items[i].rows.count; at++)
            check_row(checks, &summary->tables.items[i], &summary->tables.items[i].rows.items[at]);
}
