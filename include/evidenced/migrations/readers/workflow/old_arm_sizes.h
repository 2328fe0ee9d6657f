/* The arms' n of answers from before their form asked for it. readers/old_notes.h says where they were stored. */
#ifndef EVIDENCED_MIGRATIONS_READERS_OLD_ARM_SIZES_H
#define EVIDENCED_MIGRATIONS_READERS_OLD_ARM_SIZES_H

#include "evidenced/migrations/readers/old_notes.h"
#include "evidenced/workflow/answers.h"

/**
 * The answers of a session version, followed by an n for each arm if the published form asks for it.
 *
 * answers    read, but not yet checked. If they are damaged, the list is empty
 */
struct evd_revision_list evd_old_session_sizes_read(struct evd_call *call,
                                                    const struct evd_form_session_version *version,
                                                    const struct evd_answers *answers);

/** Likewise for final answers. */
struct evd_revision_list evd_old_gold_sizes_read(struct evd_call *call, const struct evd_gold_snapshot *gold,
                                                 const struct evd_answers *answers);

/**
 * A draft or conflict copy of the call's form, followed by each n that its notes or its results' copies hold. That is
 * only if the published form asks for an arm's n, and `form_version`, on which it was typed, does not.
 */
struct evd_draft_content evd_old_draft_sizes_read(struct evd_call *call, struct evd_draft_content stored,
                                                  int64_t form_version);

/** What adopting a conflict copy lays over a draft on `form_version`, so that the draft shows the copy's n. */
struct evd_draft_content evd_old_adopted_sizes_read(struct evd_call *call, const struct evd_draft_copy *copy,
                                                    int64_t form_version);

/**
 * The changes that a Save stores if it is the session's first under a `definition` that asks for an arm's n: the
 * request's, followed by each n that the reviewer was shown and has left as it was. Borrows `given`.
 */
struct evd_draft_content evd_old_sizes_add(struct evd_call *call, const struct evd_pin_map *base,
                                           const struct evd_definition *definition, struct evd_draft_content given);

#endif
