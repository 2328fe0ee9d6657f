/* Short names of the facts, for the comparison and its table. */
#ifndef EVIDENCED_SRC_DOMAIN_REFERENCES_FACTS_H
#define EVIDENCED_SRC_DOMAIN_REFERENCES_FACTS_H

#include "evidenced/domain/references/comparison.h"

enum {
#define FACT(name, bit) name = 1 << (bit),
#include "evidenced/domain/references/facts.def"
#undef FACT
    IDS = DOI | PMID | LOCAL_ID,
    LOCATION = VOLUME | ISSUE | PAGES,
    CITATION = EVD_FACTS_CITATION,
    RECORD = IDS | TEAM | LOCATION | PERIOD | KIND /* what databases give alike */
};

#endif
