/* The options by which a form says that a paper does not give an answer. Pure. */
#ifndef EVIDENCED_SYNTHESIS_DOMAIN_RESULTS_UNSTATED_OPTION_H
#define EVIDENCED_SYNTHESIS_DOMAIN_RESULTS_UNSTATED_OPTION_H

#include "evidenced/base/text.h"

/* The start of such an option's id. Tables show its label, and analyses take it as no answer. */
#define EVD_UNSTATED_OPTION "notStated"

static inline bool evd_option_id_is_unstated(struct evd_text id) {
    return evd_text_starts_with(id, EVD_TEXT(EVD_UNSTATED_OPTION));
}

#endif
