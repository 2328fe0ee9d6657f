#include "base.h"

#include "say.h"

json_int_t evd_ctl_base_or(struct evd_ctl *ctl, json_int_t initial, const char *source) {
    if (!evd_ctl_has(ctl, EVD_CTL_OPTION_BASE_VERSION)) ctl->base_source = source;
    return (json_int_t)evd_ctl_number(ctl, EVD_CTL_OPTION_BASE_VERSION, (uint64_t)initial);
}

const char *evd_ctl_base_value(struct evd_ctl *ctl, const char *source) {
    if (!evd_ctl_has(ctl, EVD_CTL_OPTION_BASE_VALUE)) ctl->base_source = source;
    return evd_ctl_value(ctl, EVD_CTL_OPTION_BASE_VALUE);
}

enum evd_ctl_exit evd_ctl_lacks_base(struct evd_ctl *ctl, const char *source) {
    return evd_ctl_misuse(ctl, "Nothing was changed. So that no colleague's change is lost, give --base with %s.",
                          source);
}
