#include "evidenced/workflow/synthesis_set.h"

static bool is_whole(const struct evd_synthesis_set *set) {
    for (size_t i = 0; i < set->syntheses.count; i++)
        if (set->syntheses.items[i].definition == NULL) return false;
    return true;
}

const struct evd_synthesis_set *evd_synthesis_set_at(struct evd_call *call, const struct evd_synthesis_head *head,
                                                     evd_stamp cut) {
    const struct evd_synthesis_set *found = EVD_NEW(evd_call_arena(call), struct evd_synthesis_set);
    /* Stamps rise with seq. The binary search begins at the newest set, which is the usual result. */
    for (int64_t last = head == NULL ? 0 : head->seq, seq = last; found->seq < last;
         seq = (found->seq + last + 1) / 2) {
        const struct evd_synthesis_set *set;
        EVD_WANT(call, SYNTHESIS_SET, evd_synthesis_set_id(call->ids.project, seq), &set);
        evd_reader_fetch(call);
        if (set == NULL || set->seq != seq || !is_whole(set)) return NULL;
        if (set->base.stamp <= cut)
            found = set;
        else
            last = seq - 1;
    }
    return found;
}

const struct evd_synthesis_set *evd_synthesis_set_read(struct evd_call *call, evd_stamp cut) {
    const struct evd_synthesis_head *head;
    EVD_WANT(call, SYNTHESIS_HEAD, call->ids.project, &head);
    evd_reader_fetch(call);
    return evd_synthesis_set_at(call, head, cut);
}
