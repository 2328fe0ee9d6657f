#include "evidenced/synthesis/reports/reader/gold_amendments.h"

#include "evidenced/domain/reconciliation/amendment.h"
#include "evidenced/workflow/lineage.h"
#include "evidenced/workflow/tasks.h"

#include <assert.h>

enum { PREFETCHED_VERSIONS = 3 };

static void want_versions(struct evd_call *call, struct evd_uuids versions, const struct evd_record **slot) {
    for (size_t i = 0; i < versions.count && i < PREFETCHED_VERSIONS; i++) {
        EVD_WANT(call, FORM_SESSION_VERSION, versions.items[i], slot);
        EVD_WANT(call, PIN_MAP, versions.items[i], slot);
    }
}

void evd_gold_sources_want(struct evd_call *call, const struct evd_gold_snapshot *gold) {
    const struct evd_record **unused = EVD_NEW(evd_call_arena(call), const struct evd_record *);
    EVD_WANT(call, RECONCILIATION_VERSION, gold->saved, unused);
    want_versions(call, gold->inputs, unused);
}

void evd_gold_waiting_want(struct evd_call *call, const struct evd_gold_subject *subject,
                           const struct evd_gold_trust *trust) {
    evd_gold_sources_want(call, subject->snapshot);
    want_versions(call, trust->versions, EVD_NEW(evd_call_arena(call), const struct evd_record *));
}

static void apply_shared(struct evd_candidate *candidate, struct evd_shared_corrections corrections) {
    for (size_t at = 0; at < corrections.count; at++)
        for (size_t i = 0; i < candidate->count; i++)
            if (evd_uuid_equal(candidate->revisions[i]->base.id, corrections.items[at].pinned->base.id))
                candidate->revisions[i] = corrections.items[at].latest;
}

static bool add_candidate(struct evd_waiting *waiting, const struct evd_study_naming *naming,
                          struct evd_revision_list gold, const struct evd_comparison *compared,
                          const struct evd_candidate *now, bool is_alone, struct evd_arena *arena) {
    const struct evd_dataset *dataset = waiting->gold->dataset;
    struct evd_revision_list amended;
    struct evd_dataset_session session;
    if (!evd_gold_amend(gold, compared, now, arena, &amended) ||
        !evd_dataset_arrange(dataset, amended.items, amended.count, arena, &session))
        return false;
    const struct evd_elements elements = evd_elements_of(dataset, &session, arena);
    evd_elements_identify(&elements, naming, arena);
    evd_waiting_add(waiting, &elements, is_alone, arena);
    return true;
}

/* A person who completes the form without results disputes them. A file only lacks their columns. */
static bool are_newcomers_loaded(struct evd_call *call, const struct evd_comparison *compared,
                                 struct evd_uuids versions) {
    for (size_t i = 0; versions.count > compared->candidate_count && i < versions.count; i++) {
        const struct evd_form_session_version *version;
        EVD_WANT(call, FORM_SESSION_VERSION, versions.items[i], &version);
        evd_reader_fetch(call);
        if (version == NULL ||
            (evd_comparison_candidate(compared, version->author) == NULL && evd_uuid_is_nil(version->adopted_by)))
            return false;
    }
    return true;
}

static bool read_in_scope(struct evd_call *call, const struct evd_gold_subject *subject,
                          const struct evd_gold_trust *trust, const struct evd_study_naming *naming,
                          struct evd_waiting *waiting) {
    const struct evd_revision_list gold = {.items = subject->revisions, .count = (size_t)subject->snapshot->pin_count};
    struct evd_comparison compared;
    if (!evd_gold_comparison_read(call, subject->snapshot, &compared) ||
        !are_newcomers_loaded(call, &compared, trust->versions))
        return false;
    struct evd_comparison current = {.pinned = compared.pinned};
    if (evd_candidates_read(call, trust->versions, &current).code != EVD_OK) return false;
    for (size_t i = 0; i < compared.candidate_count; i++)
        if (evd_comparison_candidate(&current, compared.candidates[i].author) == NULL) return false;
    for (size_t i = 0; i < current.candidate_count; i++) {
        struct evd_arena_mark mark = evd_arena_mark(evd_call_arena(call));
        apply_shared(&current.candidates[i], trust->shared[i]);
        if (!add_candidate(waiting, naming, gold, &compared, &current.candidates[i], trust->is_alone,
                           evd_call_arena(call)))
            return false;
        evd_arena_rewind(evd_call_arena(call), mark);
    }
    return true;
}

bool evd_gold_waiting_read(struct evd_call *call, const struct evd_gold_subject *subject,
                           const struct evd_gold_trust *trust, const struct evd_study_naming *naming,
                           struct evd_waiting *waiting) {
    assert(trust->versions.count > 0 && trust->versions.count >= subject->snapshot->inputs.count);
    struct evd_reader_scope scope = evd_reader_scope_inherit(call);
    bool is_known = read_in_scope(call, subject, trust, naming, waiting);
    evd_reader_scope_end(call, &scope);
    return is_known;
}
