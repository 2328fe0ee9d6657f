/* The daemon's internal commands for integrity checks and restores. Each takes the named struct as its `request`. */
#ifndef EVIDENCED_COMMANDS_INTEGRITY_H
#define EVIDENCED_COMMANDS_INTEGRITY_H

#include "evidenced/domain/integrity.h"
#include "evidenced/runtime/command.h"
#include "evidenced/runtime/job.h"
#include "evidenced/verify/verification.h"

/* Zero it to start. A page with fewer than EVD_PROJECT_PAGE items is the last. */
struct evd_check_page {
    struct evd_checked_project {
        evd_uuid id;
        int64_t created_at_ms;
        struct evd_project_check check;
    } items[EVD_PROJECT_PAGE];
    size_t count;
    struct evd_project_cursor cursor;
};

/** Replaces an evd_check_page with the next one. */
extern const struct evd_command evd_list_checks;

struct evd_check_run {
    int64_t base_version;                  /* of the check record that was found due */
    evd_uuid closed_by;                    /* set by evd_begin_check */
    struct evd_verification_totals totals; /* `before` is set by evd_begin_check */
};

/** Claims an evd_check_run for this daemon. StaleBase: another daemon was first. */
extern const struct evd_command evd_begin_check;

/** Stores the totals of an evd_check_run, and reopens a restored project unless they show damage. */
extern const struct evd_command evd_finish_check;

struct evd_restore {
    evd_uuid id;
    enum evd_restore_reason reason;
    bool clears_passwords;
    bool has_accounts; /* set by evd_replace_sign_in_key */
    bool holds_access; /* for evd_require_access_confirmation */
};

/** Writes an evd_restore into a project's history and makes the project read-only. A repetition does nothing. */
extern const struct evd_command evd_record_restore;

/** For an evd_access_loss, in its project. NotFound: the store has the change, or gives nothing back without it. */
extern const struct evd_command evd_find_undone_loss;

/** Disables the account of an evd_access_loss, or only clears a replaced password. Outside all projects. */
extern const struct evd_command evd_hold_account;

/* What the store knows about an access log. */
struct evd_access_log_state {
    struct evd_access_log_mark log; /* given: the file and its size; nil if there is none */
    int64_t resume_bytes;           /* this and the rest are set by evd_get_access_check */
    bool is_complete;
    bool is_held, is_open_unconfirmed; /* at most one */
};

/** Fills in an evd_access_log_state. */
extern const struct evd_command evd_get_access_check;

/** Stores that the store has been compared with the whole log of an evd_access_log_state. */
extern const struct evd_command evd_mark_access_log;

/**
 * Makes a confirmation due because of an evd_restore, and holds everybody's access if that says so. An earlier hold
 * stays. A repetition does nothing, also after a confirmation.
 */
extern const struct evd_command evd_require_access_confirmation;

/** Sets an evd_retraction_list's `rows` and `loaded_at` from the store, if it has a list. */
extern const struct evd_command evd_measure_retraction_list;

/** Copy an evd_store_origin's `fingerprint` and `is_moving` from the store, and its `fingerprint` to the store. */
extern const struct evd_command evd_get_origin, evd_set_origin;

#endif
