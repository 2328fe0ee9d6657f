/* The form templates, which are the data in templates.json. */
#ifndef EVIDENCED_SRC_COMMANDS_PROJECT_TEMPLATES_H
#define EVIDENCED_SRC_COMMANDS_PROJECT_TEMPLATES_H

#include "commands/support.h"

/** Allocated in the arena. */
const struct evd_form_templates *evd_form_templates_load(struct evd_arena *arena);

/** The template with this id, which must exist. */
const struct evd_form_template *evd_form_template_get(const struct evd_form_templates *templates, struct evd_text id);

#endif
