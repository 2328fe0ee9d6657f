/* What undoing an import does to each study that the import added or matched. The undo and its preview ask this. Pure.
 */
#ifndef EVIDENCED_DOMAIN_REFERENCES_IMPORT_UNDO_H
#define EVIDENCED_DOMAIN_REFERENCES_IMPORT_UNDO_H

#include "evidenced/records/dictionary.h"

struct evd_undo_facts {
    const struct evd_study *study; /* borrowed; NULL if it is missing */
    bool is_added;                 /* by the import, or by splitting off one of its matches */
    bool is_matched;               /* by another import or a batch of studies */
    bool has_session;
    bool names_locked; /* it is a notice about a study that is locked */
};

enum evd_undo_action {
    EVD_UNDO_ALREADY_REMOVED,
    EVD_UNDO_REMOVE,
    EVD_UNDO_UNMATCH, /* the study only loses the import's records, and the fields that they filled in */
    EVD_UNDO_KEEP_WORKED_ON,
    EVD_UNDO_KEEP_MATCHED,
    EVD_UNDO_KEEP_LOCKED /* it is not changed at all */
};

/** Is this a record that another import, or a batch of studies, matched to its study? */
static inline bool evd_citation_is_other_match(const struct evd_citation *citation, evd_uuid import) {
    return !evd_uuid_equal(citation->base.id, citation->study) && !evd_uuid_equal(citation->import, import);
}

/** What an undo does with a study. Among several reasons to keep it, a lock comes first, and then work on it. */
enum evd_undo_action evd_import_undo_plan(struct evd_undo_facts facts);

#endif
