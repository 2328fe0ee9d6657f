/*
 * What the console of releases up to 0.9.0 stored as lines of an answer's note. Pure.
 *
 *   on an arm           "n = 300"
 *   on a result's n     "The arm’s n"
 *   on a count          "Printed as 5 (20%)"
 *   on any number       "To check: …"
 *
 * An answer is old if it has no `marks`. A newer one has them whenever it has a note, if only empty ones, so its note
 * is never read.
 */
#ifndef EVIDENCED_MIGRATIONS_READERS_OLD_NOTES_H
#define EVIDENCED_MIGRATIONS_READERS_OLD_NOTES_H

#include "evidenced/domain/reconciliation/comparison.h"

struct evd_remarks {
    struct evd_text notes;
    struct evd_answer_marks *marks;
};

/** An answer's note and marks for a response. The lines of an old note become marks, and empty marks become NULL. */
struct evd_remarks evd_remarks_show(struct evd_remarks stored, const struct evd_answer_value *value,
                                    struct evd_arena *arena);

/** Set the note and marks of a view that was filled from a stored answer, and has the member `value`. */
#define EVD_REMARKS_SHOW(view, stored, arena)                                                                          \
    do {                                                                                                               \
        const struct evd_remarks shown_ =                                                                              \
            evd_remarks_show((struct evd_remarks){(stored)->notes, (stored)->marks}, &(view)->value, (arena));         \
        (view)->notes = shown_.notes;                                                                                  \
        (view)->marks = shown_.marks;                                                                                  \
    } while (0)

/** A copy of the changes of a stored draft or resolution, for a response. */
struct evd_answer_change *evd_changes_show(const struct evd_answer_change *changes, size_t count,
                                           struct evd_arena *arena);

/**
 * Make a request's changes ready to be stored, in place. Below EVD_LEVEL_SAFE_DEFAULTS, marks become lines of the note,
 * because 0.9.0 takes an answer with marks for damaged. From then on, each note gets marks.
 *
 * arena    that of the request
 */
void evd_changes_prepare(struct evd_answer_change *changes, size_t count, int level, struct evd_arena *arena);

struct evd_revision_list {
    const struct evd_annotation_revision **items;
    size_t count;
};

/** Could any of them give an arm's n? If not, evd_old_notes_read adds nothing. */
bool evd_old_notes_may_give_size(struct evd_revision_list answers);

/**
 * One set of answers in today's shape, at the same positions. Their digests no longer fit.
 *
 * definition   if it asks for an arm's n, the arms' notes lose the line for it; may be NULL
 * adds_sizes   append an n for each arm that has none: the value of its results' copies if they agree, or else that of
 *              its note. Final answers may have both reviewers' lines, while their copies have the chosen number.
 *              The appended revision has the id of the arm's, and no head
 */
struct evd_revision_list evd_old_notes_read(struct evd_revision_list answers, const struct evd_definition *definition,
                                            bool adds_sizes, struct evd_arena *arena);

/**
 * Give the candidates today's shape, as evd_old_notes_read does. If they are all old and the definition does not ask
 * for an arm's n, they stay as they are: stored final answers must still follow from them, byte for byte. Each call
 * starts from the stored answers.
 */
void evd_old_candidates_read(struct evd_comparison *comparison, const struct evd_definition *definition,
                             struct evd_arena *arena);

#endif
