/*
 * Which gold answers are corrections with a reason. Pure.
 *
 * A publication's reason explains the answers whose values it changes, and those that overrule all candidates and have
 * no reason yet. An answer keeps its reason through later publications, until its value changes.
 */
#ifndef EVIDENCED_DOMAIN_CORRECTION_H
#define EVIDENCED_DOMAIN_CORRECTION_H

#include "evidenced/records/dictionary.h"

struct evd_arena;

struct evd_published_answer {
    evd_uuid context;
    bool is_changed; /* an earlier publication had another value here, or none */
    bool overrules;  /* all candidates give one other value */
};

/** Set the corrections of `snapshot`, which has its id and any reason. `previous` may be NULL. They live in the arena.
 */
void evd_gold_explain(struct evd_gold_snapshot *snapshot, const struct evd_gold_snapshot *previous,
                      const struct evd_published_answer *answers, size_t count, struct evd_arena *arena);

/** The snapshot whose reason explains the answer with this context. Nil if there is none. */
evd_uuid evd_gold_explained_in(const struct evd_gold_snapshot *gold, evd_uuid context);

#endif
