#include "evidenced/domain/references/import_undo.h"

#include "evidenced/domain/studies/study.h"

enum evd_undo_action evd_import_undo_plan(struct evd_undo_facts facts) {
    if (!evd_study_exists(facts.study)) return facts.is_added ? EVD_UNDO_ALREADY_REMOVED : EVD_UNDO_UNMATCH;
    if (facts.study->bulk_lock != NULL || facts.names_locked) return EVD_UNDO_KEEP_LOCKED;
    if (!facts.is_added) return EVD_UNDO_UNMATCH;
    if (facts.has_session || evd_study_is_touched(facts.study)) return EVD_UNDO_KEEP_WORKED_ON;
    return facts.is_matched ? EVD_UNDO_KEEP_MATCHED : EVD_UNDO_REMOVE;
}
