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

#endif
