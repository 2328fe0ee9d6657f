/*
 * When a study was marked as retracted, where it has no history of its statuses. Pure.
 *
 * Releases before 0.7.0 kept no history, so a mark that they cleared never counts. One that they set counts from
 * `retracted_at`. Without that, it counts from when an import or merge first filled in such a field, or else from the
 * study's creation.
 */
#ifndef EVIDENCED_MIGRATIONS_READERS_RETRACTION_DATES_H
#define EVIDENCED_MIGRATIONS_READERS_RETRACTION_DATES_H

#include "evidenced/records/dictionary.h"

/** The status at a time after the last of the study's former statuses. Borrows the match. */
struct evd_retraction_status evd_retraction_status_of_fields(const struct evd_study *study, int64_t then_ms);

/** The first time in between at which an earlier release may have marked the study, or else `end_ms`. */
int64_t evd_retraction_next_dated_change(const struct evd_study *study, int64_t after_ms, int64_t end_ms);

#endif
