/* The outcomes whose results Move in left out, from a study and from those that were merged into it. */
#include "evidenced/records/list.h"
#include "evidenced/workflow/batch.h"
#include "synthesis/reports/reader/parts.h"

static void add_from(struct evd_result_study *study, const struct evd_study *record, int64_t until_ms,
                     struct evd_arena *arena) {
    if (record == NULL || record->untaken.count == 0) return;
    struct evd_untaken_outcome *all =
        EVD_ARRAY_COPY(arena, study->untaken, study->untaken_count, record->untaken.count);
    for (size_t i = 0; i < record->untaken.count; i++) {
        const struct evd_untaken_outcome *each = &record->untaken.items[i];
        if (evd_uuid_equal(each->form, study->gold->form) && each->adopted_at <= until_ms)
            all[study->untaken_count++] = *each;
    }
    study->untaken = all;
}

static size_t alias_count(const struct evd_result_study *study) {
    return study->gold == NULL || study->study == NULL ? 0 : study->study->aliases.count;
}

void evd_gold_batch_add_untaken(struct evd_call *call, evd_stamp stamp, const struct evd_gold_batch *batch) {
    struct evd_arena *arena = evd_call_arena(call);
    size_t count = 0;
    for (size_t i = 0; i < batch->count; i++)
        count += alias_count(&batch->studies[i]);
    const struct evd_study **aliases = EVD_NEW_ARRAY(arena, const struct evd_study *, count);
    for (size_t i = 0, next = 0; i < batch->count; i++)
        for (size_t at = 0; at < alias_count(&batch->studies[i]); at++) {
            EVD_WANT(call, STUDY, batch->studies[i].study->aliases.items[at], &aliases[next]);
            if (++next % EVD_BATCH_RECORDS == 0 || next == count) evd_reader_fetch(call);
        }
    for (size_t i = 0, next = 0; i < batch->count; i++) {
        struct evd_result_study *study = &batch->studies[i];
        if (study->gold != NULL) add_from(study, study->study, evd_stamp_ms(stamp), arena);
        for (size_t at = 0; at < alias_count(study); at++)
            add_from(study, aliases[next++], evd_stamp_ms(stamp), arena);
    }
}
