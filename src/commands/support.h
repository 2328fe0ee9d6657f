/* What every feature needs: the API's types, the plans, and the helpers for commands and views. */
#ifndef EVIDENCED_SRC_COMMANDS_SUPPORT_H
#define EVIDENCED_SRC_COMMANDS_SUPPORT_H

#include "evidenced/commands/bodies.h"
#include "evidenced/commands/plans.h"
#include "evidenced/workflow/outcomes.h"
#include "evidenced/workflow/view.h"

#endif
