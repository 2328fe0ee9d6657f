#include "evidenced/workflow/study_event.h"

#include "evidenced/domain/studies/study.h"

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

void evd_study_retrieval_write(struct evd_call *call, struct evd_study *study, struct evd_name status,
                               struct evd_text reason) {
    int kind = evd_names_find(&evd_names_study_event_kind, evd_name_text(&evd_names_retrieval_status, status));
    study->retrieval = status;
    evd_study_event_write(call, study, (struct evd_study_event){.kind = evd_name_of(kind), .reason = reason});
}
