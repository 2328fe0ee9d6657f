#include "evidenced/domain/stages/pool_history.h"

#include "evidenced/domain/stages/position.h"
#include "evidenced/domain/studies/study.h"
#include "evidenced/records/list.h"

#include <stdlib.h>

/* Of the facts that one transaction wrote, the last in this order is reported as the cause. */
enum effect { RETRIEVAL, LINK, OUTCOME, BATCHED, OPENED, ALL_OPENED, SETTINGS, LISTED, UNLISTED };

struct fact {
    struct evd_pool_transition transition;
    enum effect effect;
    const void *record;
};

struct replay {
    struct fact *facts;
    size_t count;
    evd_uuid stage;
    struct evd_workflow workflow;
    struct evd_stage_rules *rules; /* of the stage; NULL until it is created */
    struct evd_position_facts study;
    bool is_batched, is_rebound;
};

static void add(struct replay *replay, const struct evd_record *record, enum effect effect, const char *cause,
                evd_uuid source) {
    replay->facts[replay->count++] =
        (struct fact){{evd_stamp_ms(record->stamp), record->stamp, cause, source, false}, effect, record};
}

/* A primary joins the open batches of its duplicate. */
static bool inherits_batch(const struct evd_pool_records *records, const struct evd_study_event *merge) {
    for (size_t i = 0; i < records->ledger_count; i++) {
        const struct evd_pool_event *batch = records->ledger[i];
        if (batch->kind.value == EVD_POOL_BATCH_OPENED && batch->base.stamp < merge->base.stamp &&
            (evd_uuids_contain(batch->studies, merge->other) || evd_uuids_contain(merge->entered, batch->stage)))
            return true;
    }
    return false;
}

static void collect(struct replay *replay, const struct evd_pool_records *records) {
    const struct evd_study *study = records->study;
    replay->facts[replay->count++] = (struct fact){
        .transition = {.at_ms = study->added_at, .cause = "added", .source = study->imported_by}, .effect = LISTED};
    for (size_t i = 0; i < study->link_changes.count; i++) {
        const struct evd_link_change *change = &study->link_changes.items[i];
        const char *cause = evd_uuid_is_nil(change->main) ? "unlinked" : "linked";
        replay->facts[replay->count++] =
            (struct fact){{evd_stamp_ms(change->stamp), change->stamp, cause, change->main, false}, LINK, change};
    }
    for (size_t i = 0; i < records->settings_count; i++) {
        const struct evd_settings_version *settings = records->settings[i];
        bool creates = settings->seq == 1 && evd_uuid_equal(settings->stage, records->stage);
        add(replay, &settings->base, SETTINGS, creates ? "stageCreated" : "settings", evd_uuid_nil());
    }
    for (size_t i = 0; i < records->outcome_count; i++)
        add(replay, &records->outcomes[i]->base, OUTCOME, "screening", records->outcomes[i]->decision);
    for (size_t i = 0; i < records->ledger_count; i++) {
        const struct evd_pool_event *event = records->ledger[i];
        if (event->kind.value == EVD_POOL_CLAIM_RELEASED) continue;
        if (event->opens_all || evd_uuids_contain(event->studies, study->base.id))
            add(replay, &event->base, event->opens_all ? ALL_OPENED : OPENED,
                evd_name_text(&evd_names_pool_event_kind, event->kind).bytes, event->reviewer);
        else
            add(replay, &event->base, BATCHED, "notInBatch", evd_uuid_nil());
    }
    for (size_t i = 0; i < records->event_count; i++) {
        const struct evd_study_event *event = records->events[i];
        int kind = event->kind.value;
        const char *cause = evd_name_text(&evd_names_study_event_kind, event->kind).bytes;
        enum effect effect = kind == EVD_STUDY_MERGED || kind == EVD_STUDY_REMOVED ? UNLISTED : LISTED;
        if (kind == EVD_STUDY_SOUGHT || kind == EVD_STUDY_RETRIEVED || kind == EVD_STUDY_NOT_RETRIEVED)
            effect = RETRIEVAL;
        if (event->changes_retrieval) add(replay, &event->base, RETRIEVAL, cause, event->other);
        if (kind == EVD_STUDY_ALIAS_ADDED && inherits_batch(records, event)) effect = OPENED;
        add(replay, &event->base, effect, cause, event->other);
    }
}

static int compare_facts(const void *left, const void *right) {
    const struct fact *a = left, *b = right;
    if (a->transition.at_ms != b->transition.at_ms) return a->transition.at_ms < b->transition.at_ms ? -1 : 1;
    if (a->transition.stamp != b->transition.stamp) return a->transition.stamp < b->transition.stamp ? -1 : 1;
    return (int)a->effect - (int)b->effect;
}

static void apply_settings(struct replay *replay, const struct evd_settings_version *after) {
    struct evd_workflow *workflow = &replay->workflow;
    struct evd_stage_rules *rules = workflow->stages;
    while (rules < workflow->stages + workflow->count && !evd_uuid_equal(rules->settings->stage, after->stage))
        rules++;
    const struct evd_settings_version *before = rules->settings;
    workflow->count += before == NULL;
    rules->settings = after;
    if (!evd_uuid_equal(after->stage, replay->stage)) return;
    replay->rules = rules;
    replay->is_rebound = before != NULL && !(evd_uuid_equal(before->form, after->form) &&
                                             evd_uuid_equal(before->profile, after->profile));
}

static void apply(struct replay *replay, const struct fact *fact) {
    if (fact->effect == OUTCOME) {
        const struct evd_outcome_version *version = fact->record;
        replay->study.voted_under.items[replay->study.voted_under.count++] = version->profile;
        struct evd_uuids *profiles = &replay->study.included_by;
        for (size_t i = profiles->count; i-- > 0;)
            if (evd_uuid_equal(profiles->items[i], version->profile))
                profiles->items[i] = profiles->items[--profiles->count];
        if (version->outcome->final.value == EVD_SCREENING_INCLUDED)
            profiles->items[profiles->count++] = version->profile;
    } else if (fact->effect == SETTINGS) {
        apply_settings(replay, fact->record);
    } else if (fact->effect == BATCHED || fact->effect == OPENED || fact->effect == ALL_OPENED) {
        replay->is_batched = fact->effect != ALL_OPENED;
        if (fact->effect == OPENED) replay->study.opened_in = (struct evd_uuids){&replay->stage, 1};
    } else if (fact->effect == LINK) {
        replay->study.is_linked = !evd_uuid_is_nil(fact->transition.source);
    } else if (fact->effect == RETRIEVAL) {
        replay->study.is_not_retrieved =
            evd_study_event_leaves_unretrieved(fact->record, replay->study.is_not_retrieved);
    } else {
        replay->study.is_gone = fact->effect == UNLISTED;
    }
}

static bool is_in_pool(const struct replay *replay, struct evd_arena *arena) {
    static const struct evd_stage_pool batched = {.batch_seq = 1};
    if (replay->rules == NULL) return false;
    replay->rules->pool = replay->is_batched ? &batched : NULL;
    return evd_position_in_stage(&replay->workflow, replay->rules, &replay->study, arena) == EVD_POSITION_OPEN;
}

struct evd_pool_transition *evd_pool_history(const struct evd_pool_records *records, struct evd_arena *arena,
                                             size_t *ret_count) {
    size_t total = 1 + records->settings_count + records->outcome_count + 2 * records->event_count +
                   records->ledger_count + records->study->link_changes.count;
    struct replay replay = {.facts = EVD_NEW_ARRAY(arena, struct fact, total),
                            .stage = records->stage,
                            .workflow.stages = EVD_NEW_ARRAY(arena, struct evd_stage_rules, records->settings_count),
                            .study = {.is_gone = true,
                                      .added_at = records->study->added_at,
                                      .voted_under.items = EVD_NEW_ARRAY(arena, evd_uuid, records->outcome_count),
                                      .included_by.items = EVD_NEW_ARRAY(arena, evd_uuid, records->outcome_count)}};
    struct evd_pool_transition *history = EVD_NEW_ARRAY(arena, struct evd_pool_transition, total);
    collect(&replay, records);
    qsort(replay.facts, replay.count, sizeof *replay.facts, compare_facts);
    bool was_in_pool = false;
    *ret_count = 0;
    for (size_t i = 0; i < replay.count; i++) {
        struct evd_pool_transition next = replay.facts[i].transition;
        apply(&replay, &replay.facts[i]);
        if (i + 1 < replay.count && replay.facts[i + 1].transition.stamp == next.stamp) continue;
        next.is_in_pool = is_in_pool(&replay, arena);
        if (next.is_in_pool != was_in_pool || (was_in_pool && replay.is_rebound)) history[(*ret_count)++] = next;
        was_in_pool = next.is_in_pool;
        replay.is_rebound = false;
    }
    return history;
}

bool evd_pool_entered_after(const struct evd_pool_records *records, evd_stamp stamp, struct evd_arena *arena) {
    size_t count;
    const struct evd_pool_transition *history = evd_pool_history(records, arena, &count);
    while (count > 1 && history[count - 2].is_in_pool) /* past changes of form or profile */
        count--;
    if (count == 0) return false;
    const struct evd_pool_transition *entry = &history[count - 1];
    return entry->stamp == 0 ? entry->at_ms > evd_stamp_ms(stamp) : entry->stamp > stamp;
}
