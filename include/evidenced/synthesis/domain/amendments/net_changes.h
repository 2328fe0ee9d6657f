/*
 * From the edits of a protocol to its amendments. Pure.
 *
 * A person fixes the protocol by marking it as registered, or by saving a version. Those moments divide the history
 * into periods. An amendment is the difference between the two ends of a period, in what the protocol stated at its
 * start. So a change that was undone is none, and neither is filling in a part that was empty. The planned analyses are
 * one part: once the fixed protocol has any, a further one is an amendment.
 *
 * An edit with a reason is an amendment in any period. It also ends one, so that no reason is lost or attached to a
 * later change. If the edit is undone, that is a further amendment.
 *
 * For example, the criteria go from A to B, are marked, and go on to C and D. That is one amendment, from B to D. With
 * a reason for C there are two. Without the mark there is only the explained one, from B to C.
 */
#ifndef EVIDENCED_SYNTHESIS_DOMAIN_AMENDMENTS_NET_CHANGES_H
#define EVIDENCED_SYNTHESIS_DOMAIN_AMENDMENTS_NET_CHANGES_H

#include "evidenced/synthesis/domain/amendments/amendment.h"

/* One command's change of one subject. */
struct evd_plan_edit {
    struct evd_protocol_change change; /* in EVD_ALL_PARTS */
    size_t period;                     /* how often the protocol was fixed before it */
    bool has_reason;
    bool republishes; /* it is a later version of a profile or form, so people may have worked under the earlier one */
    const void *source; /* for `compare` */
};

struct evd_plan_history {
    struct evd_plan_edit *edits; /* they are reordered */
    size_t edit_count;
    bool is_marked;
    evd_stamp confirmed; /* the latest edit that a person saw when she confirmed the amendments, or 0 */
    /* The difference between a subject before `first` and after `last`. Its texts must outlast the result. */
    struct evd_protocol_change (*compare)(void *self, const struct evd_plan_edit *first,
                                          const struct evd_plan_edit *last, enum evd_compared_parts parts);
    void *self;
};

/* Oldest first, without reasons; one for each command at most. */
struct evd_amendments {
    struct evd_amendment *items;
    size_t count;
};

struct evd_net_changes {
    struct evd_amendments amendments;
    /*
     * The history has a change that may be an unlisted amendment, and nobody has confirmed that it is none. Without
     * amendments, that is any change of something stated, or of a published profile or form. With some, it is a
     * change that no fixed protocol decides.
     */
    bool needs_confirmation;
};

struct evd_net_changes evd_net_changes_of(struct evd_plan_history history, struct evd_arena *arena);

/** Every edit, whether it is an amendment or not. */
struct evd_amendments evd_edits_by_command(const struct evd_plan_edit *edits, size_t count, struct evd_arena *arena);

#endif
