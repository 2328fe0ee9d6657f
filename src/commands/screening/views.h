/* What the views of screening share. */
#ifndef EVIDENCED_SRC_COMMANDS_SCREENING_VIEWS_H
#define EVIDENCED_SRC_COMMANDS_SCREENING_VIEWS_H

#include "commands/support.h"

/** In the call's arena; NULL for NULL. */
struct evd_decision_view *evd_decision_view_of(struct evd_call *call, const struct evd_decision *decision);

#endif
