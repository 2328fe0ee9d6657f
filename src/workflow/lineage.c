#include "evidenced/workflow/lineage.h"

#include "evidenced/domain/forms/measure.h"
#include "evidenced/domain/reconciliation/arm_lineup.h"
#include "evidenced/domain/reconciliation/rebase.h"
#include "evidenced/records/keys.h"
#include "evidenced/records/list.h"
#include "evidenced/runtime/level.h"
#include "evidenced/workflow/history.h"
#include "evidenced/workflow/tasks.h"
#include "workflow/gold_link.h"

/* How many earlier gold snapshots of one study are searched. */
enum { MOST_PUBLICATIONS = 100 };

static const struct evd_definition *read_definition(struct evd_call *call, evd_uuid id) {
    const struct evd_form_version *version;
    EVD_WANT(call, FORM_VERSION, id, &version);
    evd_reader_fetch(call);
    return version == NULL ? NULL : evd_definition_compile(version, evd_call_arena(call));
}

static const struct evd_definition *definition_of(struct evd_call *call, const struct evd_gold_snapshot *gold) {
    return read_definition(call, evd_form_version_id(call->ids.project, gold->form, gold->form_version));
}

bool evd_gold_comparison_read(struct evd_call *call, const struct evd_gold_snapshot *gold,
                              struct evd_comparison *ret_comparison) {
    const struct evd_form_session_version **inputs = EVD_NEW_ARRAY(evd_call_arena(call),
                                                                   const struct evd_form_session_version *,
                                                                   gold->inputs.count),
                                          *newest = NULL;
    const struct evd_reconciliation_version *saved;
    const struct evd_form *form;
    EVD_WANT(call, RECONCILIATION_VERSION, gold->saved, &saved);
    EVD_WANT(call, FORM, gold->form, &form);
    for (size_t i = 0; i < gold->inputs.count; i++)
        EVD_WANT(call, FORM_SESSION_VERSION, gold->inputs.items[i], &inputs[i]);
    const struct evd_definition *definition = definition_of(call, gold);
    for (size_t i = 0; i < gold->inputs.count; i++)
        if (inputs[i] != NULL && (newest == NULL || inputs[i]->form_version_seq > newest->form_version_seq))
            newest = inputs[i];
    if (definition == NULL || newest == NULL) return false;
    struct evd_comparison comparison = {.history = evd_form_history_read(call, form),
                                        .pinned = newest->form_version_seq == gold->form_version
                                                      ? definition
                                                      : read_definition(call, newest->form_version),
                                        .mapped_seq = gold->mapped_seq,
                                        .rules = evd_gold_rules(gold),
                                        .arms = gold->arms,
                                        .by_duty = gold->by_duty};
    if (comparison.pinned == NULL || evd_candidates_read(call, gold->inputs, &comparison).code != EVD_OK) return false;
    evd_comparison_define(call, &comparison, definition);
    struct evd_resolution resolution = {0};
    if (saved != NULL) resolution = *saved->resolution;
    evd_compare_pruned(&comparison, &resolution, evd_call_arena(call));
    *ret_comparison = comparison;
    return true;
}

static bool asks_for_arms(const struct evd_definition *definition) {
    const struct evd_form_version *version = evd_definition_version(definition);
    for (size_t i = 0; i < version->questions.count; i++)
        if (evd_question_measure(&version->questions.items[i]) == EVD_MEASURE_ARM) return true;
    return false;
}

/* The gold's own comparison is read last, because most corrections rename no arm. */
static void read_arm_links(struct evd_call *call, const struct evd_gold_snapshot *gold, struct evd_uuids inputs,
                           struct evd_arm_lineup *lineup) {
    struct evd_comparison before, after = {.definition = definition_of(call, gold)};
    if (after.definition == NULL || !asks_for_arms(after.definition) ||
        evd_candidates_load(call, inputs, &after).code != EVD_OK ||
        !evd_arm_names_differ(&after, evd_call_arena(call)) || !evd_gold_comparison_read(call, gold, &before))
        return;
    evd_lineup_link(lineup, &before, &after, evd_call_arena(call));
}

struct evd_arm_lineup *evd_arm_lineup_read(struct evd_call *call, evd_uuid gold_id, struct evd_uuids inputs) {
    if (evd_call_level(call) < EVD_LEVEL_SAFE_DEFAULTS) return NULL;
    const struct evd_gold_snapshot *gold = NULL;
    if (!evd_uuid_is_nil(gold_id)) {
        EVD_WANT(call, GOLD_SNAPSHOT, gold_id, &gold);
        evd_reader_fetch(call);
    }
    if (gold != NULL && evd_uuids_match(inputs, gold->inputs)) return gold->arms;
    struct evd_arm_lineup *lineup = EVD_NEW(evd_call_arena(call), struct evd_arm_lineup);
    lineup->by_control = gold == NULL || evd_lineup_is_by_control(gold->arms);
    if (gold != NULL && inputs.count > 1) read_arm_links(call, gold, inputs, lineup);
    return lineup->by_control || lineup->links.count > 0 ? lineup : NULL;
}

struct evd_gold_link evd_gold_link_of(const struct evd_gold_snapshot *snapshot, const struct evd_answers *stored,
                                      const struct evd_definition *definition, struct evd_arena *arena) {
    struct evd_answer *answers = EVD_NEW_ARRAY(arena, struct evd_answer, stored->pins.count);
    int64_t *written_ms = EVD_NEW_ARRAY(arena, int64_t, stored->pins.count);
    struct evd_gold_link link = {.snapshot = snapshot,
                                 .map = stored->map,
                                 .gold = {.definition = definition,
                                          .answers = answers,
                                          .written_ms = written_ms,
                                          .count = stored->pins.count,
                                          .published_ms = snapshot->published_at,
                                          .is_old = !snapshot->has_instances}};
    for (size_t i = 0; i < stored->pins.count; i++) {
        const struct evd_annotation_revision *from = stored->revisions[i];
        answers[i] = (struct evd_answer){.question = from->question,
                                         .path = from->path.items,
                                         .path_count = from->path.count,
                                         .value = &from->value};
        written_ms[i] = evd_stamp_ms(from->base.stamp);
        if (from->base.stamp <= link.arms_named || from->value.kind != EVD_ANSWER_TEXT) continue;
        const struct evd_question *question = evd_definition_question(definition, from->question);
        if (question != NULL && evd_question_measure(question) == EVD_MEASURE_ARM) link.arms_named = from->base.stamp;
    }
    return link;
}

bool evd_gold_link_read(struct evd_call *call, const struct evd_gold_snapshot *snapshot,
                        struct evd_gold_link *ret_link) {
    struct evd_answers answers = {0};
    EVD_WANT(call, PIN_MAP, snapshot->base.id, &answers.map);
    const struct evd_definition *definition = definition_of(call, snapshot);
    evd_answers_read(call, &answers);
    if (definition == NULL || answers.map == NULL || !evd_answers_are_whole(&answers)) return false;
    *ret_link = evd_gold_link_of(snapshot, &answers, definition, evd_call_arena(call));
    return true;
}

const struct evd_gold_snapshot *evd_gold_find_earlier(struct evd_call *call, const struct evd_gold_snapshot *snapshot,
                                                      evd_stamp before) {
    for (size_t step = 0; snapshot != NULL && step < MOST_PUBLICATIONS; step++) {
        if (snapshot->pin_count > 0 && (snapshot->has_instances || snapshot->base.stamp < before)) return snapshot;
        EVD_WANT(call, GOLD_SNAPSHOT, snapshot->previous, &snapshot);
        evd_reader_fetch(call);
    }
    return NULL;
}

struct evd_lineage evd_lineage_read(struct evd_call *call, const struct evd_gold_snapshot *latest) {
    const struct evd_gold_snapshot *published = evd_gold_find_earlier(call, latest, UINT64_MAX);
    struct evd_gold_link link;
    if (published == NULL || !evd_gold_link_read(call, published, &link)) return (struct evd_lineage){0};
    if (link.gold.is_old) return evd_old_lineage_infer(call, link, true);
    return evd_lineage_stored(&link.gold, link.map, evd_call_arena(call));
}
