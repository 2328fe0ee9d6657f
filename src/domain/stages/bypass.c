#include "evidenced/domain/stages/bypass.h"

#include "evidenced/domain/stages/screening_sequence.h"

evd_uuid evd_stage_bypassed_profile(const struct evd_stage_rules *rules) {
    const evd_uuid required = rules->settings->requires_include;
    struct evd_screening_sequence order;
    if (rules->form == NULL || rules->profile != NULL) return evd_uuid_nil();
    if (!evd_screening_sequence_init(&order, rules->workflow, required, evd_uuid_nil())) return evd_uuid_nil();
    const evd_uuid last = evd_screening_sequence_last(&order);
    return evd_uuid_equal(last, required) ? evd_uuid_nil() : last;
}
