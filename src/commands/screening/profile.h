#ifndef EVIDENCED_SRC_COMMANDS_PROFILE_H
#define EVIDENCED_SRC_COMMANDS_PROFILE_H

#include "commands/support.h"

/** Insert the draft of a mutable profile as its next version, and write the profile. Returns the version's id. */
evd_uuid evd_profile_publish(struct evd_call *call, struct evd_profile *profile);

#endif
