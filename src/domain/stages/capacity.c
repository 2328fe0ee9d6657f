#include "evidenced/domain/stages/capacity.h"

#include "evidenced/domain/sessions/standing.h"

/* Nobody has to update a session that is not counted, so it must not keep other reviewers out. */
static bool holds_slot(const struct evd_summary_member *member) {
    if (member->standing.value == EVD_STANDING_PINNED_OLDER_NOT_COUNTED) return false;
    return member->state.value == EVD_SESSION_COMPLETED || member->state.value == EVD_SESSION_SAVED_INCOMPLETE;
}

int64_t evd_capacity_unfilled(const struct evd_form_summary *entry, const struct evd_capacity *capacity) {
    int64_t unfilled = capacity->cap == 0 ? capacity->target : capacity->cap;
    for (size_t i = 0; entry != NULL && i < entry->members.count; i++)
        unfilled -= holds_slot(&entry->members.items[i]);
    return unfilled;
}

bool evd_capacity_is_met(const struct evd_form_summary *entry, const struct evd_capacity *capacity, evd_uuid except) {
    int64_t qualifying = 0;
    for (size_t i = 0; entry != NULL && i < entry->members.count; i++) {
        const struct evd_summary_member *member = &entry->members.items[i];
        if (evd_uuid_equal(member->reviewer, except) ||
            !evd_standing_qualifies((enum evd_standing)member->standing.value))
            continue;
        if (member->is_imported && capacity->imported_suffices) return true;
        qualifying++;
    }
    return qualifying >= capacity->target;
}

struct evd_outcome evd_capacity_admit(const struct evd_form_summary *entry, const struct evd_capacity *capacity,
                                      evd_uuid reviewer) {
    int64_t cap = capacity->cap == 0 ? capacity->target : capacity->cap;
    int64_t places = 0;
    for (size_t i = 0; entry != NULL && i < entry->members.count; i++) {
        const struct evd_summary_member *member = &entry->members.items[i];
        places += !evd_uuid_equal(member->reviewer, reviewer) && holds_slot(member);
    }
    if (evd_capacity_is_met(entry, capacity, reviewer)) return evd_outcome_of(EVD_ENOUGH_REVIEWERS);
    if (places >= cap) return evd_outcome_of(EVD_AT_CAPACITY);
    return evd_ok();
}
