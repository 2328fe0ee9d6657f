#include "evidenced/workflow/resolution.h"

#include "evidenced/domain/reconciliation/arm_lineup.h"
#include "evidenced/records/bson.h"
#include "evidenced/records/list.h"
#include "evidenced/workflow/gold_state.h"
#include "evidenced/workflow/history.h"
#include "evidenced/workflow/lineage.h"
#include "evidenced/workflow/tasks.h"

#include <assert.h>

struct comparisons {
    struct evd_comparison before, after;
    bool is_read;
};

static struct comparisons read_both(struct evd_call *call, struct evd_comparison empty, struct evd_uuids before,
                                    int64_t before_mapped_seq, struct evd_uuids after) {
    struct comparisons both = {.after = empty};
    if (before.count == 0 || after.count == 0 || evd_candidates_read(call, after, &both.after).code != EVD_OK)
        return both;
    both.before = both.after;
    both.before.mapped_seq = before_mapped_seq;
    both.is_read = evd_candidates_read(call, before, &both.before).code == EVD_OK;
    return both;
}

struct stored {
    struct evd_based_resolution based;
    int64_t form_seq; /* the form version that was current when the resolution was stored */
    bool exists;
    bool is_unverified; /* an old one, which records neither its candidates nor its stale choices */
};

static struct stored read_stored(struct evd_call *call, struct evd_resolution_source source) {
    evd_uuid form = source.form->base.id;
    const struct evd_gold_task *task = evd_task_find(source.study, form);
    const struct evd_reconciliation_version **saved =
        EVD_NEW(evd_call_arena(call), const struct evd_reconciliation_version *);
    bool has_draft = evd_task_draft_is_current(task, source.draft);
    if (!has_draft) {
        EVD_WANT(call, RECONCILIATION_VERSION, task->saved, saved);
        evd_reader_fetch(call);
        if (*saved == NULL) return (struct stored){0};
    }
    const struct evd_resolution_basis *basis = has_draft ? source.draft->basis : (*saved)->basis;
    struct stored stored = {.based.resolution = *(has_draft ? source.draft->resolution : (*saved)->resolution),
                            .exists = true,
                            .is_unverified = basis == NULL && evd_task_has_revised_session(source.study, form)};
    const evd_stamp stamp = has_draft ? source.draft->base.stamp : (*saved)->base.stamp;
    stored.form_seq = source.form->base.stamp <= stamp
                          ? source.form->published_seq
                          : evd_form_history_seq(evd_form_history_read(call, source.form), stamp);
    if (basis != NULL)
        stored.based.basis = *basis;
    else if (!has_draft)
        stored.based.basis.inputs = (*saved)->inputs;
    else
        stored.based.basis.inputs = evd_task_inputs_at(call, source.study, source.form, stamp);
    return stored;
}

struct evd_resolution_basis evd_basis_read(struct evd_call *call, const struct evd_gold_task *task,
                                           struct evd_uuids inputs) {
    return (struct evd_resolution_basis){.inputs = inputs,
                                         .by_value = true,
                                         .scores_all = true,
                                         .by_outcome = true,
                                         .arms = evd_arm_lineup_read(call, task->gold, inputs)};
}

struct evd_based_resolution evd_resolution_read(struct evd_call *call, struct evd_resolution_source source,
                                                struct evd_resolution_basis target) {
    assert(target.stale.count == 0);
    const struct evd_based_resolution empty = {.basis = target};
    struct stored stored = read_stored(call, source);
    struct evd_based_resolution based = stored.based;
    if (!stored.exists) return empty;
    const bool has_same_inputs = !stored.is_unverified && evd_bases_compare_alike(&based.basis, &target);
    if (has_same_inputs && stored.form_seq == source.form->published_seq) return based;
    struct comparisons both = read_both(call, evd_task_comparison_read(call, source.study, source.form),
                                        based.basis.inputs, stored.form_seq, target.inputs);
    if (!has_same_inputs) based.resolution.inputs = evd_uuid_nil();
    if (!both.is_read) return evd_resolution_replace(&empty, &based.resolution, true, evd_call_arena(call));
    evd_comparison_use_basis(&both.before, &based.basis);
    evd_comparison_use_basis(&both.after, &target);
    based = evd_resolution_rebase(&based, stored.is_unverified, &both.before, &both.after, evd_call_arena(call));
    target.stale = based.basis.stale;
    based.basis = target;
    return based;
}

static bool is_paired_alike(const struct evd_resolution *a, const struct evd_resolution *b, struct evd_arena *arena) {
    const struct evd_resolution left = {.pairs = a->pairs, .unpaired = a->unpaired};
    const struct evd_resolution right = {.pairs = b->pairs, .unpaired = b->unpaired};
    return evd_bson_equal(&evd_type_resolution, &left, &right, arena);
}

struct evd_based_resolution evd_resolution_read_next(struct evd_call *call, struct evd_resolution_source source,
                                                     struct evd_resolution_basis target,
                                                     const struct evd_resolution *next, bool is_foreign) {
    struct evd_arena *arena = evd_call_arena(call);
    struct evd_based_resolution stored = evd_resolution_read(call, source, target);
    struct evd_based_resolution based = evd_resolution_replace(&stored, next, is_foreign, arena);
    if (stored.resolution.answers.count + stored.resolution.withdrawn.count == 0 ||
        is_paired_alike(&stored.resolution, next, arena))
        return based;
    struct comparisons both = read_both(call, evd_task_comparison_read(call, source.study, source.form), target.inputs,
                                        source.form->published_seq, target.inputs);
    evd_comparison_use_basis(&both.before, &target);
    evd_comparison_use_basis(&both.after, &target);
    if (both.is_read) evd_resolution_realign(&stored, &based, &both.before, &both.after, arena);
    return based;
}

struct evd_contradictions evd_gold_contradictions_read(struct evd_call *call, const struct evd_study *study,
                                                       const struct evd_comparison *empty,
                                                       const struct evd_gold_snapshot *gold) {
    assert(empty->candidate_count == 0);
    struct evd_uuids inputs = evd_task_inputs_read(call, study, gold->form);
    if (evd_uuid_is_nil(gold->saved) && evd_uuids_match(inputs, gold->inputs)) return (struct evd_contradictions){0};
    const struct evd_reconciliation_version *saved;
    struct evd_answers answers = {0};
    EVD_WANT(call, RECONCILIATION_VERSION, gold->saved, &saved);
    EVD_WANT(call, PIN_MAP, gold->base.id, &answers.map);
    evd_reader_fetch(call);
    evd_answers_read(call, &answers);
    struct comparisons both = read_both(call, *empty, gold->inputs, empty->mapped_seq, inputs);
    if (!both.is_read || !evd_answers_are_whole(&answers) || (int64_t)answers.pins.count != gold->pin_count)
        return (struct evd_contradictions){0};
    both.before.rules = evd_gold_rules(gold);
    both.before.arms = gold->arms;
    both.after.arms = evd_arm_lineup_read(call, gold->base.id, inputs);
    both.before.mapped_seq = gold->mapped_seq;
    const struct evd_candidate published = evd_gold_candidate(gold, answers.revisions, evd_call_arena(call));
    return evd_gold_contradictions(&published, saved == NULL ? NULL : saved->resolution, &both.before, &both.after,
                                   evd_call_arena(call));
}
