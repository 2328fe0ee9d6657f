#include "evidenced/workflow/ranking.h"

#include "evidenced/records/keys.h"
#include "evidenced/runtime/writes.h"
#include "evidenced/workflow/independence.h"

static bool differs(const struct evd_stage_rules *rules, const struct evd_study *before, const struct evd_study *after,
                    struct evd_arena *arena) {
    struct evd_ranking_row old = evd_ranking_row_of(rules, before, arena),
                           row = evd_ranking_row_of(rules, after, arena);
    if (!evd_ranking_rows_equal(&old, &row)) return true;
    return before != NULL &&
           !(evd_text_equal(before->title, after->title) && evd_text_equal(before->abstract, after->abstract));
}

void evd_ranking_record(struct evd_call *call, const struct evd_workflow *workflow, const struct evd_study *before,
                        const struct evd_study *after) {
    for (size_t i = 0; i < workflow->count; i++) {
        const struct evd_stage_rules *rules = &workflow->stages[i];
        if (!evd_ranking_is_on(rules->settings) || !differs(rules, before, after, evd_call_arena(call))) continue;
        struct evd_ranking_change change = {.stage = rules->settings->stage, .study = after->base.id};
        change.base.id = evd_made_id("rankingChange", change.stage, change.study, call->stamp);
        EVD_INSERT_RECORD(call, ranking_change, &change);
    }
}

size_t evd_ranking_changes_read(struct evd_call *call, evd_uuid stage, size_t limit,
                                const struct evd_ranking_change *const **ret_changes) {
    const struct evd_value equal = {.kind = EVD_VALUE_UUID, .uuid = stage};
    const struct evd_scan scan = {
        .index = EVD_INDEX_ranking_changes, .equal = &equal, .equal_count = !evd_uuid_is_nil(stage), .limit = limit};
    size_t count;
    evd_reader_scan(call, &scan, (void *)ret_changes, &count);
    return count;
}

bool evd_ranking_is_current(struct evd_call *call, const struct evd_stage_rules *rules,
                            const struct evd_ranking *ranking) {
    const struct evd_ranking_change *const *changes;
    return ranking != NULL && evd_uuid_equal(ranking->fingerprint, evd_ranking_fingerprint(rules)) &&
           evd_ranking_changes_read(call, rules->settings->stage, 1, &changes) == 0;
}

bool evd_ranking_hides_votes(struct evd_call *call, const struct evd_stage_rules *rules,
                             const struct evd_ranking *ranking) {
    if (evd_totals_are_visible(call->membership, EVD_SLOT_PROFILE, rules->settings->profile)) return false;
    return evd_stage_hides_votes(call, rules) ||
           (ranking != NULL && ranking->tally->undecided > 0 && !evd_ranking_is_current(call, rules, ranking));
}
