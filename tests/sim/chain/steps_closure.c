/* Closing screening by the stopping rule, and reopening it. */
#include "steps.h"

#include "evidenced/commands/ranking.h"
#include "evidenced/ranking/order.h"

/* The caller drops the result, which holds what the command read. */
static struct asked *run_internal(struct chain *chain, const struct evd_command *command, void *request) {
    struct asked *asked = asked_new(&chain->house, command, (struct evd_ids){.project = chain->ids.project},
                                    evd_uuid_nil(), evd_uuid_nil(), NULL);
    asked_call(asked)->request = request;
    asked_go(asked);
    asked_await(asked);
    ck_assert_int_eq(asked_call(asked)->outcome.code, EVD_OK);
    return asked;
}

/* What the daemon's trainer does. Until the next time, `next` works from a ranking that grows stale. */
static void train(struct chain *chain) {
    struct evd_ranking_page changes = {.stage = chain->ids.stage}, all = {.stage = chain->ids.stage, .scans = true};
    struct asked *scan = run_internal(chain, &evd_read_ranking_page, &all);
    struct evd_order *order = evd_order_new();
    for (size_t i = 0; i < all.count; i++)
        evd_order_put(order, &all.rows[i], all.studies[i]);
    const struct evd_order_result result = evd_order_rank(order, all.rules, all.project->name, EVD_TEXT(""));
    const struct evd_ranking ranking = {.trainer = person(OBSERVER),
                                        .fingerprint = evd_ranking_fingerprint(all.rules),
                                        .state = evd_name_of(result.state),
                                        .tally = result.tally};
    do {
        struct asked *queue = run_internal(chain, &evd_read_ranking_page, &changes);
        struct evd_ranking_update update = {
            .page = &changes, .done = changes.count, .ranking = &ranking, .candidates = &result.candidates};
        asked_drop(run_internal(chain, &evd_update_ranking, &update));
        asked_drop(queue);
    } while (changes.count == EVD_RANKING_PAGE);
    evd_order_free(order);
    asked_drop(scan);
}

/* By force: so few studies never meet the criterion. */
bool step_close_screening(struct chain *chain, struct target at) {
    struct chain_stage *stage = &chain->stages[at.stage];
    const struct expected_stage before = chain_expected(chain).stages[at.stage];
    if (stage->is_completed || stage->closed_for != 0 || (before.counted & ~before.results[UNTOUCHED]) == 0)
        return false;
    if (!stage->has_priority_order)
        chain_must(chain, &evd_command_publish_stage_settings, ADMIN,
                   json_of("{'baseVersion':%lld,'order':'priority'}", chain_settings_version(chain)));
    stage->has_priority_order = true;
    train(chain);
    chain_must(chain, &evd_command_close_screening, OBSERVER,
               json_of("{'baseVersion':%lld,'force':true}", chain_settings_version(chain)));
    while (stage->closed_for < before.counted) /* up to the newest study that the test counted */
        stage->closed_for = stage->closed_for << 1 | 1;
    const json_t *closure = json_object_get(chain_must(chain, &evd_command_get_ranking, OBSERVER, NULL), "closure");
    expect_count(chain, closure, "setAside", before.counted & ~stage->had_vote);
    return true;
}

bool step_reopen_screening(struct chain *chain, struct target at) {
    struct chain_stage *stage = &chain->stages[at.stage];
    if (stage->is_completed || stage->closed_for == 0) return false;
    chain_must(chain, &evd_command_reopen_screening, ADMIN,
               json_of("{'baseVersion':%lld}", chain_settings_version(chain)));
    stage->closed_for = 0;
    return true;
}
