/*
 * Next in a stage that offers second votes first: a walk over the pool entries that have exactly one vote.
 *
 * Their index is ordered by the first voter, and then by the entry's id, so the order says nothing about a verdict. The
 * walk starts after the caller's own entries, wraps around, and ends before them. Say Ada has voted on 10,000 studies
 * and Ben on 3 others. Ada's walk then returns Ben's 3, and reads at most one page of her own.
 */
#ifndef EVIDENCED_SRC_COMMANDS_CLAIM_SECOND_VOTES_H
#define EVIDENCED_SRC_COMMANDS_CLAIM_SECOND_VOTES_H

#include "commands/claim/claim.h"

struct evd_second_vote_walk;

/** Begin a walk. NULL if the stage does not offer second votes first, or has no entries yet. `seed`: see next.h. */
struct evd_second_vote_walk *evd_second_vote_walk_new(struct evd_call *call, const struct evd_stage_rules *rules,
                                                      evd_uuid seed);

/** The next pool entry whose only vote is a colleague's; NULL at the end, or for a NULL walk. Reads. */
const struct evd_pool_entry *evd_second_vote_walk_next(struct evd_call *call, struct evd_second_vote_walk *walk);

#endif
