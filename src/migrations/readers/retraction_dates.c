/* Needed for studies that releases up to 0.6.0 marked. */
#include "evidenced/migrations/readers/retraction_dates.h"

#include "evidenced/base/array.h"
#include "evidenced/domain/references/listed_study.h"
#include "evidenced/domain/references/retraction.h"
#include "evidenced/domain/references/retraction_status.h"
#include "evidenced/domain/references/study_fields.h"

struct evd_retraction_status evd_retraction_status_of_fields(const struct evd_study *study, int64_t then_ms) {
    const struct evd_study earlier = evd_study_extended_by(study, then_ms);
    const bool is_retracted =
        study->retracted_at <= then_ms && evd_study_is_retracted(study->retracted_at != 0 ? study : &earlier);
    return (struct evd_retraction_status){.is_retracted = is_retracted,
                                          .is_replaced = is_retracted && evd_retraction_kind_of(study).is_replaced,
                                          .has_concern = earlier.concern.size_bytes > 0,
                                          .match = is_retracted ? NULL : study->retraction_match};
}

int64_t evd_retraction_next_dated_change(const struct evd_study *study, int64_t after_ms, int64_t end_ms) {
    const int64_t times[] = {study->retracted_at, study->extended_at, study->described_at};
    for (size_t i = 0; i < EVD_COUNT_OF(times); i++)
        if (times[i] > after_ms && times[i] < end_ms) end_ms = times[i];
    return end_ms;
}
