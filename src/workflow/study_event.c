#include "evidenced/workflow/study_event.h"

#include "evidenced/domain/study.h"

void evd_study_event_write(struct evd_call *call, struct evd_study *study, struct evd_study_event event) {
    event.base.id = evd_study_event_id(study, ++study->event_count);
    event.study = study->base.id;
    event.actor = call->caller;
    event.at = call->now_ms;
    event.operation = call->ids.operation;
    event.session_links.items = study->session_links.items;
    event.session_links.count = study->session_links.count;
    study->removed = evd_study_removal_of(&event, evd_call_arena(call));
    EVD_INSERT_RECORD(call, study_event, &event);
}
