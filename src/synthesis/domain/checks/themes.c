#include "evidenced/synthesis/domain/checks/themes.h"

#include <assert.h>

void evd_check_themes(const struct evd_synthesis_result *result, struct evd_checks *checks) {
    assert(result->themes != NULL);
    const struct evd_text added = EVD_TEXT("new statements"),
                          corrected = EVD_TEXT("statements that were corrected after they were grouped");
    for (size_t i = 0; i < result->themes->statements.count; i++) {
        const struct evd_theme_statement *statement = &result->themes->statements.items[i];
        if (statement->is_grouped) continue;
        const struct evd_text detail = statement->earlier == NULL ? added : corrected,
                              fact = evd_text_print(checks->scratch, "No theme counts the %s.", detail.bytes);
        evd_checklist_add(checks->checklist,
                          (struct evd_checklist_case){.kind = EVD_CHECKLIST_UNGROUPED_STATEMENTS,
                                                      .analysis = result->synthesis->id,
                                                      .study = statement->study->id,
                                                      .cause = statement->earlier == NULL ? "new" : "corrected",
                                                      .heading = result->summary->name,
                                                      .detail = detail,
                                                      .fact = fact,
                                                      .facts = statement->id});
    }
}
