#include "evidenced/workflow/grade_set.h"

#include "evidenced/domain/grade/tables.h"

const struct evd_grade_set *evd_grade_set_at(struct evd_call *call, const struct evd_grade_head *head, evd_stamp cut) {
    const struct evd_grade_set *found = EVD_NEW(evd_call_arena(call), struct evd_grade_set);
    /* Stamps rise with seq. The binary search begins at the newest set, which is the usual result. */
    for (int64_t last = head == NULL ? 0 : head->seq, seq = last; found->seq < last;
         seq = (found->seq + last + 1) / 2) {
        const struct evd_grade_set *set;
        EVD_WANT(call, GRADE_SET, evd_grade_set_id(call->ids.project, seq), &set);
        evd_reader_fetch(call);
        if (set == NULL || set->seq != seq || !evd_grade_set_is_whole(set)) return NULL;
        if (set->base.stamp <= cut)
            found = set;
        else
            last = seq - 1;
    }
    return found;
}

const struct evd_grade_set *evd_grade_set_read(struct evd_call *call, evd_stamp cut) {
    const struct evd_grade_head *head;
    EVD_WANT(call, GRADE_HEAD, call->ids.project, &head);
    evd_reader_fetch(call);
    return evd_grade_set_at(call, head, cut);
}
