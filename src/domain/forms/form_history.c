#include "evidenced/domain/forms/form_history.h"

#include "evidenced/domain/forms/form_change.h"
#include "evidenced/domain/sessions/standing.h"

static size_t count_excused(struct evd_form_history history, int64_t seq) {
    for (size_t i = history.count; i-- > 0;)
        if (history.events[i]->policy->seq == seq) return history.events[i]->policy->excused.count;
    return 0;
}

struct evd_form_history evd_form_history_with_excuses(struct evd_form_history history, const struct evd_form *form,
                                                      struct evd_arena *arena) {
    for (size_t i = 0; i < form->policies.count; i++) {
        struct evd_version_policy *policy = &form->policies.items[i];
        if (policy->excused.count <= count_excused(history, policy->seq)) continue;
        const struct evd_definition_event event = {.seq = policy->seq, .policy = policy, .order = form->base.stamp};
        const struct evd_definition_event **events =
            EVD_NEW_ARRAY(arena, const struct evd_definition_event *, history.count + 1);
        for (size_t at = 0; at < history.count; at++)
            events[at] = history.events[at];
        events[history.count++] = evd_arena_copy(arena, &event, sizeof event);
        history.events = events;
    }
    return history;
}

int64_t evd_form_history_seq(struct evd_form_history history, evd_stamp stamp) {
    int64_t seq = 1;
    for (size_t i = 0; i < history.count && history.events[i]->order <= stamp; i++)
        if (history.events[i]->policy->seq > seq) seq = history.events[i]->policy->seq;
    return seq;
}

/* The policies of the versions up to `seq`, at the index of their number. */
static const struct evd_version_policy *policies_at(struct evd_form_history history, evd_stamp stamp, int64_t seq,
                                                    struct evd_arena *arena) {
    struct evd_version_policy *by_seq = EVD_NEW_ARRAY(arena, struct evd_version_policy, (size_t)seq + 1);
    for (size_t i = 0; i < history.count && history.events[i]->order <= stamp; i++) {
        const struct evd_version_policy *policy = history.events[i]->policy;
        if (policy->seq >= 0) by_seq[policy->seq] = *policy; /* the decoder does not check a number's range */
    }
    return by_seq;
}

struct evd_lacked_additions evd_form_history_lacked(struct evd_form_history history, evd_stamp stamp,
                                                    int64_t sought_seq, evd_uuid author, struct evd_arena *arena) {
    int64_t seq = evd_form_history_seq(history, stamp);
    if (sought_seq >= seq) return (struct evd_lacked_additions){0};
    return evd_additions_lacked(policies_at(history, stamp, seq, arena), (size_t)seq + 1, sought_seq, author);
}

enum evd_standing evd_form_history_standing(struct evd_form_history history, evd_stamp stamp, int64_t pinned_seq,
                                            struct evd_arena *arena) {
    int64_t seq = evd_form_history_seq(history, stamp);
    if (pinned_seq >= seq) return EVD_STANDING_QUALIFYING;
    const struct evd_version_policy *by_seq = policies_at(history, stamp, seq, arena);
    return evd_standing_of(EVD_SESSION_COMPLETED, pinned_seq, seq, by_seq, (size_t)seq + 1);
}

bool evd_form_history_counts(struct evd_form_history history, evd_stamp stamp, int64_t pinned_seq,
                             struct evd_arena *arena) {
    return evd_standing_qualifies(evd_form_history_standing(history, stamp, pinned_seq, arena));
}

bool evd_form_history_has_mappings(struct evd_form_history history, int64_t from_seq, int64_t to_seq) {
    for (size_t i = 0; i < history.count; i++) {
        const struct evd_definition_event *event = history.events[i];
        if (event->seq > from_seq && event->seq <= to_seq && event->mappings.count > 0) return true;
    }
    return false;
}

bool evd_form_history_map(struct evd_form_history history, int64_t from_seq, int64_t to_seq, struct evd_text question,
                          struct evd_answer_value *value, struct evd_arena *arena) {
    bool changed = false;
    for (size_t i = 0; i < history.count; i++) {
        const struct evd_definition_event *event = history.events[i];
        struct evd_option_mappings mappings = {event->mappings.items, event->mappings.count};
        if (event->seq > from_seq && event->seq <= to_seq && evd_option_mappings_cover(mappings, question))
            changed |= evd_option_mappings_apply(mappings, question, value, arena);
    }
    return changed;
}
