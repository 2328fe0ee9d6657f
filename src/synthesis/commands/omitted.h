/* An update replaces a whole struct, so it must name every stored setting. */
#ifndef SYNTHESIS_COMMANDS_OMITTED_H
#define SYNTHESIS_COMMANDS_OMITTED_H

#include "evidenced/domain/outcome.h"
#include "evidenced/runtime/call.h"

/**
 * Notes an error for each member that `stored` has, and that the request's object `key` omits. `ids` may be omitted,
 * because they only say what the names mean.
 */
void evd_omitted_settings_check(const struct evd_call *call, const char *key, const struct evd_type *type,
                                const void *stored, struct evd_errors *errors);

#endif
