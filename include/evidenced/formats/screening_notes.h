/* The decisions that Rayyan, ASReview and Covidence write into the notes of an exported reference. */
#ifndef EVIDENCED_FORMATS_SCREENING_NOTES_H
#define EVIDENCED_FORMATS_SCREENING_NOTES_H

#include "evidenced/base/limits.h"
#include "evidenced/base/text.h"

struct evd_noted_vote {
    struct evd_text reviewer, decision, note; /* the reviewer and the note may be empty */
};

struct evd_screening_notes {
    struct evd_noted_vote votes[EVD_LIMIT_SUMMARY_MEMBERS];
    size_t count;
    struct evd_text reason; /* for all exclusions */
    size_t notes_without_vote;
    bool has_earlier_review; /* Rayyan's entries before its last list of votes, which are not read */
    bool has_unknown_entry;  /* another entry that begins with RAYYAN- */
};

/** The result borrows `text` and the arena. False if a list of votes or notes is malformed or too long. */
bool evd_screening_notes_parse(struct evd_text text, struct evd_arena *arena, struct evd_screening_notes *notes);

/**
 * The votes in SyRF's two lists, which are joined by semicolons. `names` may be empty. The result borrows both. False
 * if they differ in length or are too long.
 */
bool evd_screening_notes_split(struct evd_text names, struct evd_text decisions, struct evd_screening_notes *notes);

/** Does the text hold votes from Rayyan or ASReview? */
bool evd_screening_notes_have_votes(struct evd_text text);

/** The list after `RAYYAN-LABELS:`. Borrows. May be empty. */
struct evd_text evd_screening_notes_labels(struct evd_text text);

/** Remove the first label from such a list and return it. Empty at the end. */
struct evd_text evd_screening_notes_take_label(struct evd_text *list);

/** The reason in Covidence's `Exclusion reason: Wrong population;`. Borrows. No bytes if there is no such note. */
struct evd_text evd_screening_notes_covidence_reason(struct evd_text text);

/** The text from Covidence's first team note, `Ada (2026-01-05 10:00:00)(Select): …`, to the end. Borrows. May be
 * empty. */
struct evd_text evd_screening_notes_covidence_note(struct evd_text text);

#endif
