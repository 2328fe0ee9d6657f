/* --recipes, --answer and --save-recipes, for the verbs that read a table of results. */
#ifndef EVIDENCED_SRC_CTL_RECIPES_H
#define EVIDENCED_SRC_CTL_RECIPES_H

#include "ask.h"

/** The --answer options as a new list of {id, value}. NULL if one is not ID=VALUE. */
json_t *evd_ctl_answers_new(const struct evd_ctl *ctl);

/**
 * Must the answers go before the file, rather than in this address, which has them? Only with --recipes, or if the
 * address is too long. The address is part of a receipt's digest, so a repeated --key must keep sending them there.
 */
bool evd_ctl_needs_import_line(const struct evd_ctl *ctl, struct evd_text address);

/** Puts --recipes and --answer before the call's file. An option replaces the file's answer. DONE; or not, said. */
enum evd_ctl_exit evd_ctl_import_line_add(struct evd_ctl *ctl, struct evd_ctl_call *call);

/** With --save-recipes, writes the `recipes` and `recipeAnswers` of a report. DONE; or FAILED, said. */
enum evd_ctl_exit evd_ctl_recipes_save(struct evd_ctl *ctl, const json_t *report);

/** Prints what each recipe of a preview took, if it has any. */
void evd_ctl_recipes_show(struct evd_ctl *ctl, const json_t *preview);

#endif
