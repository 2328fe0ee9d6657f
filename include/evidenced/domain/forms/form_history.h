/* What a form's publications and policies were at any time, and the option mappings that they carried. Pure. */
#ifndef EVIDENCED_DOMAIN_FORM_HISTORY_H
#define EVIDENCED_DOMAIN_FORM_HISTORY_H

#include "evidenced/base/arena.h"
#include "evidenced/domain/sessions/additions.h"
#include "evidenced/records/dictionary.h"

/* The form's definition events that set a policy, oldest first. Empty for a form with one version. */
struct evd_form_history {
    const struct evd_definition_event **events;
    size_t count;
};

/** Adds the excuses that only the form's head has, as of its last write. An old excuse has no event. */
struct evd_form_history evd_form_history_with_excuses(struct evd_form_history history, const struct evd_form *form,
                                                      struct evd_arena *arena);

/** The version that was published at the stamp; 1 before any republication. */
int64_t evd_form_history_seq(struct evd_form_history history, evd_stamp stamp);

/** The standing at the stamp of a completed session on form version `pinned_seq`. */
enum evd_standing evd_form_history_standing(struct evd_form_history history, evd_stamp stamp, int64_t pinned_seq,
                                            struct evd_arena *arena);

/** Did a completed session on form version `pinned_seq` qualify at the stamp? */
bool evd_form_history_counts(struct evd_form_history history, evd_stamp stamp, int64_t pinned_seq,
                             struct evd_arena *arena);

/** As evd_additions_lacked, at the stamp, for a session that qualified then. */
struct evd_lacked_additions evd_form_history_lacked(struct evd_form_history history, evd_stamp stamp,
                                                    int64_t sought_seq, evd_uuid author, struct evd_arena *arena);

/** Does a version after `from_seq` up to `to_seq` map any option? */
bool evd_form_history_has_mappings(struct evd_form_history history, int64_t from_seq, int64_t to_seq);

/** Apply, in order, the mappings of the versions after `from_seq` up to `to_seq`. Returns whether one applied. */
bool evd_form_history_map(struct evd_form_history history, int64_t from_seq, int64_t to_seq, struct evd_text question,
                          struct evd_answer_value *value, struct evd_arena *arena);

#endif
