#include "evidenced/synthesis/domain/checks/ratings.h"

#include <string.h>

/* A finding's id is a digest of its detail, and its acceptance must last. So the id keeps the words of 0.7.0. */

static struct evd_text released_comparator(struct evd_text name, struct evd_arena *arena) {
    const char *text = evd_text_copy(arena, name).bytes;
    const char *const capitals = "ABCDEFGHIJKLMNOPQRSTUVWXYZ";
    for (const char *stop = text; (stop = strstr(stop, ". ")) != NULL; stop++)
        if (strspn(stop + 2, capitals) > 0) return evd_text_print(arena, "“%s”", text);
    const bool is_word = strspn(text, capitals) == 1 && text[1] >= 'a' && text[1] <= 'z' &&
                         strpbrk(text + 1, capitals) == NULL && strchr(text, '\'') == NULL && strstr(text, "’") == NULL;
    return is_word ? evd_text_print(arena, "%c%s", text[0] - 'A' + 'a', text + 1) : name;
}

static struct evd_text released_title(const struct evd_grade_table_view *table, struct evd_arena *arena) {
    const char *title = evd_text_copy(arena, table->title).bytes, *versus = strstr(title, " versus ");
    if (versus == NULL || !evd_text_is_blank(table->definition->title)) return table->title;
    const struct evd_text comparator = released_comparator(evd_text_from(versus + strlen(" versus ")), arena);
    return evd_text_print(arena, "%.*s compared with " EVD_TEXT_FMT, (int)(versus - title), title,
                          EVD_TEXT_ARG(comparator));
}

static struct evd_text detail_of(const struct evd_grade_row_view *row, struct evd_text title, struct evd_text cause,
                                 struct evd_arena *arena) {
    title = evd_text_cut(title, EVD_LIMIT_NAME_BYTES);
    return evd_text_print(arena, EVD_TEXT_FMT " (" EVD_TEXT_FMT "): " EVD_TEXT_FMT, EVD_TEXT_ARG(row->outcome),
                          EVD_TEXT_ARG(title), EVD_TEXT_ARG(cause));
}

static void check_row(struct evd_checks *checks, const struct evd_grade_table_view *table,
                      const struct evd_grade_row_view *row) {
    const bool is_outdated = row->state.value == EVD_GRADE_STATE_OUTDATED, has_problem = row->problem.size_bytes > 0;
    const struct evd_text cause = has_problem ? row->problem : is_outdated ? row->change : row->contradiction;
    if (cause.size_bytes == 0) return;
    struct evd_checklist_case observed = {
        .kind = is_outdated   ? EVD_CHECKLIST_OUTDATED_RATING
                : has_problem ? EVD_CHECKLIST_ROW_WITHOUT_RESULT
                              : EVD_CHECKLIST_CONTRADICTED_RATING,
        .detail = detail_of(row, released_title(table, checks->scratch), cause, checks->scratch),
        .shown = detail_of(row, table->title, cause, checks->scratch)};
    evd_checklist_add_fact(&observed.facts, evd_uuid_part(&table->id));
    evd_checklist_add_fact(&observed.facts, row->id);
    if (row->result != NULL) evd_checklist_add_fact(&observed.facts, evd_uuid_part(&row->result->id));
    if (row->contradiction.size_bytes > 0) evd_checklist_add_fact(&observed.facts, row->contradiction);
    evd_checklist_add(checks->checklist, observed);
}

void evd_check_ratings(struct evd_checks *checks, const struct evd_grade_summary *summary) {
    for (size_t i = 0; i < summary->tables.count; i++)
        for (size_t at = 0; at < summary->tables.items[i].rows.count; at++)
            check_row(checks, &summary->tables.items[i], &summary->tables.items[i].rows.items[at]);
}
