/*
 * The base of a change: the state that the user looked at. A verb never takes the current state instead, because that
 * would replace a colleague's change unseen.
 */
#ifndef EVIDENCED_SRC_CTL_BASE_H
#define EVIDENCED_SRC_CTL_BASE_H

#include "context.h"

#include <jansson.h>

/* `source` says where the user finds the base, as in "the settingsVersion that `stage show` prints". */

/** --base, or else `initial`: the version before anybody's change. A StaleBase then names the source. */
json_int_t evd_ctl_base_or(struct evd_ctl *ctl, json_int_t initial, const char *source);

/** The same for a base that is not a number. NULL without --base. */
const char *evd_ctl_base_value(struct evd_ctl *ctl, const char *source);

/** Complain that nothing was changed for lack of a base. Returns EVD_CTL_MISUSED. */
enum evd_ctl_exit evd_ctl_lacks_base(struct evd_ctl *ctl, const char *source);

#endif
