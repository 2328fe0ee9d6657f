/* Distinct names for a sentence, of which the first few are listed. */
#ifndef EVIDENCED_SYNTHESIS_DOMAIN_WORDING_NAME_LIST_H
#define EVIDENCED_SYNTHESIS_DOMAIN_WORDING_NAME_LIST_H

#include "evidenced/base/text.h"
#include "evidenced/base/uuid_map.h"

/* Starts zeroed. */
struct evd_name_list {
    struct evd_uuid_map seen;
    const char *listed;
    size_t count;
};

/** Ignores an empty name, and another spelling of one that it has. */
void evd_name_list_add(struct evd_name_list *names, struct evd_text name, struct evd_arena *arena);

/** "Drug" for "Drug (males)" or "Drug (1) (2)": the name without the brackets at its end. Borrows. */
struct evd_text evd_arm_family(struct evd_text name);

/** "Aspirin; Heparin", or "Aspirin; …; and 3 more". Empty without names. */
const char *evd_name_list_text(const struct evd_name_list *names, struct evd_arena *arena);

#endif
