/* What a lineage knows before it looks at the publication before. Pure. */
#ifndef DOMAIN_IDENTITY_LINEAGE_FACTS_H
#define DOMAIN_IDENTITY_LINEAGE_FACTS_H

#include "evidenced/domain/identity/lineage.h"

/** Without keys, origins and outcomes. Every name that needs an outcome is open. */
struct evd_lineage evd_lineage_facts_of(const struct evd_published_gold *gold, struct evd_arena *arena);

#endif
