/* For the keys of cached parts that were made by comparing reviewers' answers. */
#ifndef EVIDENCED_WORKFLOW_FORM_DIGEST_H
#define EVIDENCED_WORKFLOW_FORM_DIGEST_H

#include "evidenced/domain/forms/form_history.h"
#include "evidenced/records/digest.h"

/** A digest of the form as it is now, with the publications that map its options and excuse its reviewers. */
static inline evd_uuid evd_form_digest(const struct evd_form *head, struct evd_form_history history,
                                       struct evd_arena *scratch) {
    evd_uuid digest = evd_digest_with(evd_uuid_nil(), &evd_type_form, head, scratch);
    for (size_t i = 0; i < history.count; i++)
        digest = evd_digest_with(digest, &evd_type_definition_event, history.events[i], scratch);
    return digest;
}

#endif
