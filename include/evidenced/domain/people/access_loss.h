/* A change that takes access away from a person, and whether a restore has undone it. Pure. */
#ifndef EVIDENCED_DOMAIN_ACCESS_LOSS_H
#define EVIDENCED_DOMAIN_ACCESS_LOSS_H

#include "evidenced/records/dictionary.h"

enum evd_access_loss_kind {
    EVD_LOSS_NONE,
    EVD_LOSS_DISABLED,
    EVD_LOSS_ERASED,
    EVD_LOSS_RIGHT,
    EVD_LOSS_MEMBERSHIP,
    EVD_LOSS_ROLE,
    EVD_LOSS_LINK,
    EVD_LOSS_PASSWORD, /* it was replaced, perhaps because somebody else knew it */
    EVD_LOSS_ADDRESS,  /* likewise, the address that gets sign-in links */
    EVD_LOSS_KINDS
};

struct evd_access_loss {
    enum evd_access_loss_kind kind;
    evd_stamp stamp;
    evd_uuid account;
    evd_uuid project, member; /* nil unless a membership changed */
};

/** What the change of a record takes away. `before` is NULL for a new record. */
enum evd_access_loss_kind evd_account_loss(const struct evd_account *before, const struct evd_account *after);
enum evd_access_loss_kind evd_person_loss(const struct evd_person *before, const struct evd_person *after);
enum evd_access_loss_kind evd_membership_loss(const struct evd_membership *before, const struct evd_membership *after);

/* What a store has of the person. Each record may be NULL. */
struct evd_loss_records {
    const struct evd_account *account;
    const struct evd_person *person;
    const struct evd_membership *membership;
    int64_t project_restored_ms; /* 0: never */
};

/**
 * Does the store give back what the person lost? Not once any of their records is as new as the loss: then the store
 * has the change, or the person was disabled for it before.
 */
bool evd_access_loss_is_undone(const struct evd_access_loss *loss, struct evd_loss_records records);

enum { EVD_ACCESS_LOG_MARKS = 16 };

/** Where the comparison of a log continues: after what the store has seen of that very file, or else at 0. */
int64_t evd_access_log_resume_bytes(const struct evd_access_check *check, struct evd_access_log_mark log);

/**
 * Does the log have every loss since this state of an embedded store? Only if it is the file that the store's daemon
 * was writing, and is not cut. `log` has the file's whole size.
 */
bool evd_access_log_is_complete(const struct evd_access_check *check, struct evd_access_log_mark log);

/** Writes the marks with `log` first, and without its earlier mark or one that no longer fits. Returns their number. */
size_t evd_access_log_marks_put(const struct evd_access_check *check, struct evd_access_log_mark log,
                                struct evd_access_log_mark ret_marks[EVD_ACCESS_LOG_MARKS]);

#endif
