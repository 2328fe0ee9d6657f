#include "evidenced/workflow/numbered_records.h"

const void *evd_numbered_record_at(struct evd_call *call, const struct evd_numbered_records *records,
                                   int64_t newest_seq, evd_stamp cut, const void *empty) {
    const void *found = empty;
    /* Stamps rise with seq. The binary search begins at the newest record, which is the usual result. */
    for (int64_t found_seq = 0, last = newest_seq, seq = last; found_seq < last; seq = (found_seq + last + 1) / 2) {
        const struct evd_record *record;
        evd_reader_want(call, records->in, records->id_of(call->ids.project, seq), &record);
        evd_reader_fetch(call);
        if (record == NULL || !records->is_whole(record, seq)) return NULL;
        if (record->stamp <= cut) {
            found = record;
            found_seq = seq;
        } else {
            last = seq - 1;
        }
    }
    return found;
}
