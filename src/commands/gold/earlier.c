/* Reading the final answers that a comparison or an approval is about to replace. */
#include "commands/gold/gold.h"
#include "evidenced/domain/forms/arm_size.h"
#include "evidenced/domain/reconciliation/retention.h"
#include "evidenced/migrations/readers/old_notes.h"
#include "evidenced/workflow/gold_standing.h"
#include "evidenced/workflow/lineage.h"

static bool gains_arm_size(const struct evd_earlier_gold *earlier, const struct evd_comparison *comparison) {
    return evd_definition_asks_arm_size(comparison->definition) &&
           !evd_definition_asks_arm_size(earlier->compared.definition);
}

static struct evd_earlier_gold read_earlier(struct evd_call *call, evd_uuid id,
                                            const struct evd_comparison *comparison) {
    struct evd_earlier_gold earlier = {0};
    struct evd_answers stored = {0};
    if (evd_uuid_is_nil(id)) return earlier;
    EVD_WANT(call, GOLD_SNAPSHOT, id, &earlier.snapshot);
    EVD_WANT(call, PIN_MAP, id, &stored.map);
    evd_reader_fetch(call);
    if (earlier.snapshot == NULL) return earlier;
    (void)evd_gold_comparison_read(call, earlier.snapshot, &earlier.compared);
    if (evd_gold_withdrawal_read(call, earlier.snapshot, comparison->history, UINT64_MAX)) return earlier;
    evd_answers_read(call, &stored);
    if (!evd_answers_are_whole(&stored) || (int64_t)stored.pins.count != earlier.snapshot->pin_count) return earlier;
    struct evd_candidate gold = evd_gold_candidate(earlier.snapshot, stored.revisions, evd_call_arena(call));
    if (gains_arm_size(&earlier, comparison))
        evd_old_candidates_read(&(struct evd_comparison){.candidates = &gold, .candidate_count = 1},
                                comparison->definition, evd_call_arena(call));
    earlier.answers = evd_gold_carried(&gold, &earlier.compared, comparison, evd_call_arena(call));
    return earlier;
}

struct evd_earlier_gold evd_earlier_gold_read(struct evd_call *call, const struct evd_task_reads *read,
                                              const struct evd_comparison *comparison) {
    return read_earlier(call, read->task->gold, comparison);
}

static bool has_whole_coverage(const struct evd_comparison *comparison) {
    for (size_t i = 0; i < comparison->candidate_count; i++) {
        const struct evd_coverage coverage = comparison->candidates[i].coverage;
        if (coverage.after_seq == 0 && coverage.sought_seq >= evd_definition_version(comparison->definition)->seq)
            return true;
    }
    return false;
}

void evd_earlier_gold_offer(struct evd_call *call, const struct evd_study *study,
                            const struct evd_comparison *comparison, struct evd_resolution *resolution) {
    if (!comparison->by_duty || comparison->candidate_count == 0 || has_whole_coverage(comparison) ||
        evd_gold_refuse_reader(call, study).code != EVD_OK)
        return;
    const struct evd_earlier_gold earlier = read_earlier(call, evd_task_find(study, call->ids.form)->gold, comparison);
    evd_resolution_add_uncovered(resolution, comparison, earlier.answers, evd_call_arena(call));
}

void evd_earlier_sizes_offer(struct evd_call *call, const struct evd_study *study,
                             const struct evd_comparison *comparison, struct evd_resolution *resolution) {
    if (!evd_definition_asks_arm_size(comparison->definition) ||
        evd_definition_version(comparison->definition)->seq == 1 || evd_gold_refuse_reader(call, study).code != EVD_OK)
        return;
    struct evd_earlier_gold earlier = read_earlier(call, evd_task_find(study, call->ids.form)->gold, comparison);
    if (!gains_arm_size(&earlier, comparison)) return;
    evd_old_candidates_read(&earlier.compared, comparison->definition, evd_call_arena(call));
    evd_resolution_add_arm_sizes(resolution, &earlier.compared, comparison, earlier.answers, evd_call_arena(call));
}
