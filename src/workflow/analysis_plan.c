#include "evidenced/workflow/analysis_plan.h"

const struct evd_analysis_plan *evd_analysis_plan_at(struct evd_call *call, const struct evd_analysis_head *head,
                                                     evd_stamp cut) {
    struct evd_analysis_plan *empty = EVD_NEW(evd_call_arena(call), struct evd_analysis_plan);
    empty->sorting = EVD_NEW(evd_call_arena(call), struct evd_arm_sorting);
    const struct evd_analysis_plan *found = empty;
    /* Stamps rise with seq. The binary search begins at the newest plan, which is the usual result. */
    for (int64_t last = head == NULL ? 0 : head->seq, seq = last; found->seq < last;
         seq = (found->seq + last + 1) / 2) {
        const struct evd_analysis_plan *plan;
        EVD_WANT(call, ANALYSIS_PLAN, evd_analysis_plan_id(call->ids.project, seq), &plan);
        evd_reader_fetch(call);
        if (plan == NULL || plan->seq != seq || plan->sorting == NULL) return NULL;
        for (size_t i = 0; i < plan->analyses.count; i++)
            if (plan->analyses.items[i].definition == NULL) return NULL;
        if (plan->base.stamp <= cut)
            found = plan;
        else
            last = seq - 1;
    }
    return found;
}

const struct evd_analysis_plan *evd_analysis_plan_read(struct evd_call *call, evd_stamp cut) {
    const struct evd_analysis_head *head;
    EVD_WANT(call, ANALYSIS_HEAD, call->ids.project, &head);
    evd_reader_fetch(call);
    return evd_analysis_plan_at(call, head, cut);
}
