/* Ids, keys, version numbers and file signatures, whose parts a format fixes. Never for a name or a sentence. Pure. */
#ifndef EVIDENCED_SYNTHESIS_DOMAIN_WORDING_CODES_H
#define EVIDENCED_SYNTHESIS_DOMAIN_WORDING_CODES_H

#include "evidenced/base/text.h"

static inline bool evd_code_has_prefix(struct evd_text code, struct evd_text prefix) {
    return code.size_bytes >= prefix.size_bytes &&
           evd_text_equal((struct evd_text){code.bytes, prefix.size_bytes}, prefix);
}

#endif
