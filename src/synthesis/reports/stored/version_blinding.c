/* Whether a version is hidden: first the steps that it may reveal, which never change, and then their present state. */
#include "evidenced/base/buffer.h"
#include "evidenced/domain/screening/screening.h"
#include "evidenced/domain/stages/summary.h"
#include "evidenced/runtime/result_cache.h"
#include "evidenced/synthesis/domain/versions/blinding.h"
#include "evidenced/synthesis/reports/stored/version_view.h"
#include "evidenced/workflow/batch.h"
#include "evidenced/workflow/history.h"
#include "evidenced/workflow/merge.h"

#include <assert.h>

struct step {
    evd_uuid study, profile;
};

struct past_settings {
    const struct evd_settings_version **items;
    size_t count;
};

/* A stage with work cannot be deleted, so those of the cut are enough. */
static struct past_settings read_past_settings(struct evd_call *call, evd_stamp cut) {
    const struct evd_workflow *workflow = evd_workflow_at(call, cut);
    size_t total = 0;
    for (size_t i = 0; i < workflow->count; i++)
        total += (size_t)workflow->stages[i].settings->seq;
    struct past_settings past = {.items =
                                     EVD_NEW_ARRAY(evd_call_arena(call), const struct evd_settings_version *, total)};
    size_t wanted = 0;
    for (size_t i = 0; i < workflow->count; i++) {
        const struct evd_settings_version *latest = workflow->stages[i].settings;
        for (int64_t seq = 1; seq <= latest->seq; seq++) {
            EVD_WANT(call, SETTINGS_VERSION, evd_settings_version_id(call->ids.project, latest->stage, seq),
                     &past.items[wanted]);
            if (++wanted % EVD_LIMIT_PAGE == 0) evd_reader_fetch(call);
        }
    }
    evd_reader_fetch(call);
    for (size_t i = 0; i < total; i++)
        if (past.items[i] != NULL) past.items[past.count++] = past.items[i];
    return past;
}

static bool had_voted(struct evd_call *call, const struct evd_vote *latest, evd_stamp cut) {
    const struct evd_decision *decision;
    for (evd_uuid id = latest->decision; !evd_uuid_is_nil(id); id = decision->previous) {
        EVD_WANT(call, DECISION, id, &decision);
        evd_reader_fetch(call);
        if (decision == NULL || decision->base.stamp <= cut) return true;
    }
    return false;
}

/* Reads the decisions only where the outcome's inputs leave it open whether there were two. */
static size_t voter_count_at(struct evd_call *call, const struct evd_profile_summary *entry,
                             const struct evd_screening_outcome *outcome, evd_stamp cut) {
    size_t count = 0;
    if (outcome == NULL) return 0;
    if (outcome->final.value != EVD_SCREENING_PENDING || outcome->inputs.count > 1 ||
        entry->votes.count + entry->withdrawals.count < 2)
        return outcome->inputs.count;
    for (size_t i = 0; i < entry->votes.count; i++)
        count += had_voted(call, &entry->votes.items[i], cut);
    for (size_t i = 0; i < entry->withdrawals.count; i++) {
        const struct evd_vote *withdrawal = &entry->withdrawals.items[i],
                              *vote = evd_screening_vote(entry, withdrawal->reviewer);
        count += had_voted(call, withdrawal, cut) && (vote == NULL || !had_voted(call, vote, cut));
    }
    return count;
}

static void add_steps(struct evd_call *call, struct past_settings settings, const struct evd_study *study,
                      evd_stamp cut, struct evd_buffer *steps) {
    const struct evd_canonical_summary *summary = evd_summary_of(study);
    for (size_t i = 0; i < summary->profiles.count; i++) {
        const struct step step = {.study = study->base.id, .profile = summary->profiles.items[i].profile};
        const struct evd_screening_outcome *outcome = evd_outcome_at(call, study, step.profile, cut);
        if (evd_manuscript_reveals_votes(settings.items, settings.count, step.profile, outcome,
                                         voter_count_at(call, &summary->profiles.items[i], outcome, cut)))
            evd_buffer_add(steps, &step, sizeof step);
    }
}

/* An array of struct step. */
static struct evd_text find_steps(struct evd_call *call, evd_stamp cut) {
    evd_reader_begin_long(call);
    struct evd_arena *attempt = evd_call_arena(call);
    struct evd_arena *kept = EVD_NEW(attempt, struct evd_arena); /* outlasts the batches */
    evd_arena_init_child(kept, attempt, EVD_LIMIT_CALL_ARENA_BYTES);
    struct evd_buffer steps;
    evd_buffer_init(&steps, kept, EVD_KIB);
    const struct past_settings settings = read_past_settings(call, cut);
    for (struct evd_batch batch = evd_batch_of(EVD_INDEX_all_studies); evd_batch_next(call, &batch);)
        for (size_t i = 0; i < batch.count; i++)
            add_steps(call, settings, batch.records[i], cut, &steps);
    return evd_buffer_text(&steps);
}

/* The size is cached too: a lookup needs it, and could not tell an empty result from a miss. */
static struct evd_text read_steps(struct evd_call *call, const struct evd_flow_report *version) {
    const evd_uuid size_id = evd_made_id("revealedSize", call->ids.project, version->base.id, 0);
    const evd_uuid steps_id = evd_made_id("revealedSteps", call->ids.project, version->base.id, 0);
    size_t size_bytes;
    const struct evd_text size = evd_result_cache_get(call, size_id, 0, sizeof size_bytes);
    if (size.size_bytes == sizeof size_bytes) {
        memcpy(&size_bytes, size.bytes, sizeof size_bytes);
        const struct evd_text cached = evd_result_cache_get(call, steps_id, 0, size_bytes);
        if (cached.size_bytes == size_bytes) return cached;
    }
    const struct evd_text steps = find_steps(call, evd_version_cut(version));
    if (steps.size_bytes > 0) evd_result_cache_put(call, steps_id, steps);
    evd_result_cache_put(call, size_id, (struct evd_text){(const char *)&steps.size_bytes, sizeof steps.size_bytes});
    return steps;
}

static bool is_any_hidden(struct evd_call *call, const struct step *steps, size_t count) {
    assert(count <= EVD_BATCH_RECORDS);
    const struct evd_study *studies[EVD_BATCH_RECORDS] = {0};
    const struct evd_reader_scope scope = evd_reader_scope_inherit(call);
    for (size_t i = 0; i < count; i++)
        EVD_WANT(call, STUDY, steps[i].study, &studies[i]);
    evd_reader_fetch(call);
    bool is_hidden = false;
    for (size_t i = 0; i < count && !is_hidden; i++) {
        const struct evd_study *primary = evd_study_primary_read(call, studies[i]);
        is_hidden = primary != NULL && evd_screening_blinds(call->membership, primary, steps[i].profile);
    }
    evd_reader_scope_end(call, &scope);
    return is_hidden;
}

bool evd_version_is_hidden(struct evd_call *call, const struct evd_flow_report *version) {
    if (evd_version_file_find(version, EVD_VERSION_CONTENT) == NULL) return false;
    if (!evd_version_may_be_hidden(call->membership, version->actor)) return false;
    if (version->flow == NULL || !evd_outcomes_are_visible(call->membership)) return true;
    const struct evd_text packed = read_steps(call, version);
    const struct step *steps = (const struct step *)packed.bytes;
    const size_t count = packed.size_bytes / sizeof *steps;
    for (size_t first = 0; first < count; first += EVD_BATCH_RECORDS) {
        if (first > 0) evd_reader_begin_long(call);
        if (is_any_hidden(call, steps + first, count - first < EVD_BATCH_RECORDS ? count - first : EVD_BATCH_RECORDS))
            return true;
    }
    return false;
}
