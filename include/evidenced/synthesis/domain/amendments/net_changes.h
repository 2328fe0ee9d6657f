/*
 * From the edits of a review's plan to its amendments. Pure.
 *
 * The start of the work and each version divide a subject's history into periods. An amendment is the difference
 * between the two ends of a period, in what the protocol stated at its start. Within a period that has one, an edit
 * with a reason ends an amendment, so that no reason is lost or attached to a later change.
 */
#ifndef EVIDENCED_SYNTHESIS_DOMAIN_AMENDMENTS_NET_CHANGES_H
#define EVIDENCED_SYNTHESIS_DOMAIN_AMENDMENTS_NET_CHANGES_H

#include "evidenced/synthesis/domain/amendments/amendment.h"

/* One command's change of one subject, and what the records say about its time. */
struct evd_plan_edit {
    struct evd_protocol_change change; /* every difference, as for EVD_BASIS_EXPLAINED */
    evd_stamp began;                   /* the first work in its scope, or EVD_WORK_NOT_BEGUN */
    size_t period;                     /* how many versions precede it */
    bool follows_own_version;          /* one of those is the team's own, and not the review as it was imported */
    bool has_reason;
    bool is_imported;   /* the import of the project made it */
    const void *source; /* for `compare` */
};

struct evd_plan_history {
    struct evd_plan_edit *edits; /* they are reordered */
    size_t edit_count;
    /* The difference between a subject before `first` and after `last`. Its texts must outlast the result. */
    struct evd_protocol_change (*compare)(void *self, const struct evd_plan_edit *first,
                                          const struct evd_plan_edit *last, enum evd_plan_basis basis);
    void *self;
};

struct evd_net_changes {
    struct evd_amendment *items; /* oldest first, without reasons; one for each command at most */
    size_t count;
    struct evd_uuids planned; /* the analyses of EVD_BASIS_PLANNED that still exist */
    bool has_late_choices;    /* a default of the model was left after the work began */
    int64_t undone_count;     /* settings that were changed in a period, and are the same at both of its ends */
};

struct evd_net_changes evd_net_changes_of(struct evd_plan_history history, struct evd_arena *arena);

#endif
