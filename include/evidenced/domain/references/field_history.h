/* The bibliographic fields on which results depend, as they were at an earlier time: the retraction and the year. Pure.
 */
#ifndef EVIDENCED_DOMAIN_REFERENCES_FIELD_HISTORY_H
#define EVIDENCED_DOMAIN_REFERENCES_FIELD_HISTORY_H

#include "evidenced/records/dictionary.h"

/** Call after a command with this stamp changed the fields or the retraction match of `study`, which was `before`. */
void evd_study_note_changes(struct evd_study *study, const struct evd_study *before, evd_stamp stamp,
                            struct evd_arena *arena);

/**
 * The study with the year that it had at that stamp: itself, or else a copy in the arena. NULL for NULL.
 * A correction that stored no former year holds for all earlier times.
 */
const struct evd_study *evd_study_with_year_at(const struct evd_study *study, evd_stamp stamp, struct evd_arena *arena);

#endif
