#include "evidenced/domain/screening/ranking.h"

#include "evidenced/domain/screening/screening.h"
#include "evidenced/domain/stages/claim.h"
#include "evidenced/domain/stages/position.h"
#include "evidenced/domain/stages/summary.h"
#include "evidenced/domain/studies/study.h"
#include "evidenced/records/keys.h"
#include "evidenced/records/list.h"

#include <stdlib.h>

static_assert(EVD_LIMIT_IMPORT_BATCH * (24 + EVD_RANKED_STAGES) + 100 <= EVD_LIMIT_WRITES,
              "a batch's studies fit one commit with their ranking changes");

/* A fill ends after every command that read older definitions, so the rows are read once more then. */
evd_uuid evd_ranking_fingerprint(const struct evd_stage_rules *rules) {
    return evd_made_id("ranking/2", rules->settings->stage, evd_pool_fingerprint(rules), evd_pool_is_filled(rules));
}

static void set_label(struct evd_ranking_row *row, const struct evd_profile_summary *entry,
                      const struct evd_profile *profile, struct evd_arena *arena) {
    row->is_untouched = entry->outcome == NULL;
    if (entry->votes.count == 0) return;
    const struct evd_screening_outcome *outcome = evd_screening_evaluate(entry, profile, arena);
    int result = outcome->final.value;
    if (outcome->inputs.count == 0) return;
    row->is_undecided = result != EVD_SCREENING_INCLUDED && result != EVD_SCREENING_EXCLUDED;
    /* One side of a merge conflict was Included, even if the merge superseded all of its votes. */
    bool has_include = outcome->includes > 0 || (entry->merge_conflict != NULL &&
                                                 evd_uuids_match(outcome->inputs, entry->merge_conflict->inputs));
    bool is_included = row->is_undecided ? has_include : result == EVD_SCREENING_INCLUDED;
    row->label = is_included ? EVD_LABEL_INCLUDED : EVD_LABEL_EXCLUDED;
    /* The votes differ only after a merge. The study was then known from its earlier record. */
    row->drawn_at = UINT64_MAX;
    for (size_t i = 0; i < entry->votes.count; i++)
        if (evd_vote_counts(&entry->votes.items[i], profile) && entry->votes.items[i].drawn_at < row->drawn_at)
            row->drawn_at = entry->votes.items[i].drawn_at;
}

static void set_offer(struct evd_ranking_row *row, const struct evd_pool_entry *entry) {
    row->is_offered = entry->random_key != 0 && entry->only_for.count == 0;
    if (!row->is_offered) return;
    row->reviewers = (uint16_t)entry->reviewers.count;
    if (entry->skipped_by.count > 0) row->not_for = entry->skipped_by.items[0];
    if (row->reviewers > 0) row->not_for = entry->reviewers.items[0];
}

static bool is_skipped(const struct evd_study *study, evd_uuid stage) {
    const struct evd_canonical_summary *summary = evd_summary_of(study);
    for (size_t i = 0; i < summary->skips.count; i++)
        if (evd_uuid_equal(summary->skips.items[i].stage, stage)) return true;
    return false;
}

/* An expired claim counts too: the study was passed over while it lasted. */
static int64_t held_since(const struct evd_study *study, evd_uuid profile) {
    const struct evd_canonical_summary *summary = evd_summary_of(study);
    int64_t since = 0;
    for (size_t i = 0; i < summary->claims.count; i++) {
        const struct evd_claim *claim = &summary->claims.items[i];
        if (evd_uuid_equal(claim->scope, profile) && (since == 0 || claim->claimed_at < since))
            since = claim->claimed_at;
    }
    return since;
}

static struct evd_ranking_row row_of_present(const struct evd_stage_rules *rules, const struct evd_study *study,
                                             struct evd_arena *arena) {
    struct evd_ranking_row row = {.study = study->base.id, .added_at = study->added_at};
    struct evd_position_facts facts = evd_position_facts_of(rules->workflow, study, arena);
    enum evd_position position = evd_position_in_stage(rules->workflow, rules, &facts, arena);
    if (position == EVD_POSITION_WAITING)
        row.is_unavailable = evd_position_for_profile(rules->workflow, rules->settings->requires_include, &facts,
                                                      arena) != EVD_POSITION_SET_ASIDE;
    if (position < EVD_POSITION_SET_ASIDE) {
        row.left_at = UINT64_MAX;
        return row;
    }
    row.is_record = true;
    row.random_key = study->random_key;
    set_label(&row, evd_screening_find(study, rules->settings->profile), rules->profile, arena);
    if (row.label != EVD_UNLABELLED && row.drawn_at == 0) row.left_at = UINT64_MAX;
    row.is_skipped = is_skipped(study, rules->settings->stage);
    if (row.label == EVD_UNLABELLED && !row.is_skipped && rules->settings->closure == NULL)
        row.held_since = held_since(study, rules->settings->profile);
    row.is_set_aside = position == EVD_POSITION_SET_ASIDE &&
                       evd_position_for_profile(rules->workflow, rules->settings->profile, &facts, arena) == position;
    if (rules->stage != NULL) set_offer(&row, evd_pool_entry_of(rules, study, arena));
    row.is_unavailable = position == EVD_POSITION_NOT_OPENED && row.label == EVD_UNLABELLED;
    return row;
}

struct evd_ranking_row evd_ranking_row_of(const struct evd_stage_rules *rules, const struct evd_study *study,
                                          struct evd_arena *arena) {
    struct evd_ranking_row row = {.study = study == NULL ? evd_uuid_nil() : study->base.id};
    if (study == NULL || rules->profile == NULL) return row;
    if (evd_study_is_there(study)) return row_of_present(rules, study, arena);
    row.added_at = study->added_at;
    row.left_at = (evd_stamp)(study->removed->at + 1) << EVD_STAMP_COUNTER_BITS;
    return row;
}

bool evd_ranking_rows_equal(const struct evd_ranking_row *a, const struct evd_ranking_row *b) {
    return a->is_record == b->is_record && a->label == b->label && a->drawn_at == b->drawn_at &&
           a->left_at == b->left_at && a->held_since == b->held_since && a->is_set_aside == b->is_set_aside &&
           a->is_untouched == b->is_untouched && a->is_undecided == b->is_undecided &&
           a->is_unavailable == b->is_unavailable && a->is_offered == b->is_offered && a->is_skipped == b->is_skipped &&
           a->reviewers == b->reviewers && evd_uuid_equal(a->not_for, b->not_for);
}

evd_stamp evd_ranking_drawn_at(const struct evd_study *study, const struct evd_profile *profile, evd_uuid reviewer,
                               evd_stamp now) {
    const struct evd_profile_summary *entry = evd_screening_find(study, profile->base.id);
    const struct evd_vote *own = evd_screening_vote(entry, reviewer);
    if (evd_vote_counts(own, profile)) return own->drawn_at;
    for (size_t i = 0; i < entry->votes.count; i++)
        if (evd_vote_counts(&entry->votes.items[i], profile)) return entry->votes.items[i].drawn_at;
    for (size_t i = 0; i < entry->withdrawals.count; i++)
        if (evd_vote_counts(&entry->withdrawals.items[i], profile)) return entry->withdrawals.items[i].drawn_at;
    const struct evd_claim *claim = evd_claim_find(study, profile->base.id, reviewer);
    return claim != NULL && claim->is_drawn ? now : 0;
}

uint64_t evd_ranking_row_checksum(const struct evd_ranking_row *row) {
    uint64_t id;
    memcpy(&id, row->study.bytes, sizeof id);
    return row->is_record ? (id | 1U) * (row->drawn_at * 4 + (uint64_t)row->label + 1) : 0;
}

#define ORDER_OF(a, b) (((a) > (b)) - ((a) < (b)))

typedef const struct evd_ranking_row *row_pointer;

static int by_draw(const void *left, const void *right) {
    row_pointer a = *(const row_pointer *)left, b = *(const row_pointer *)right;
    return a->drawn_at != b->drawn_at ? ORDER_OF(a->drawn_at, b->drawn_at) : evd_uuid_compare(a->study, b->study);
}

static int by_random_key(const void *left, const void *right) {
    return ORDER_OF((*(const row_pointer *)left)->random_key, (*(const row_pointer *)right)->random_key);
}

static int by_score(const void *left, const void *right) {
    float a = (*(const row_pointer *)left)->score, b = (*(const row_pointer *)right)->score;
    return a != b ? ORDER_OF(b, a) : by_random_key(left, right);
}

/* Studies that few reviewers can take go last, or they would fill the list. */
static int by_urgency(const void *left, const void *right) {
    row_pointer a = *(const row_pointer *)left, b = *(const row_pointer *)right;
    if (a->is_skipped != b->is_skipped) return ORDER_OF(a->is_skipped, b->is_skipped);
    return a->reviewers != b->reviewers ? ORDER_OF(a->reviewers, b->reviewers) : by_draw(left, right);
}

/* The first `most` rows in some order. */
struct selection {
    row_pointer rows[EVD_RANKING_BEST + 1];
    size_t count, most;
    int (*compare)(const void *, const void *);
};

static void select_row(struct selection *selection, row_pointer row) {
    size_t at = selection->count;
    for (; at > 0 && selection->compare((const void *)&row, (const void *)&selection->rows[at - 1]) < 0; at--)
        selection->rows[at] = selection->rows[at - 1];
    selection->rows[at] = row;
    selection->count += selection->count < selection->most;
}

struct evd_text evd_ranking_candidates(const struct evd_ranking_row *rows, size_t count, bool has_scores,
                                       struct evd_arena *arena) {
    struct selection started = {.most = EVD_RANKING_STARTED, .compare = by_urgency};
    struct selection best = {.most = has_scores ? EVD_RANKING_BEST : 0, .compare = by_score};
    for (size_t i = 0; i < count; i++)
        if (rows[i].is_offered) select_row(evd_ranking_row_is_new(&rows[i]) ? &best : &started, &rows[i]);
    /* In the order of drawing, the studies after an inclusion would resemble it and reveal the vote. */
    qsort((void *)started.rows, started.count, sizeof(row_pointer), by_random_key);
    size_t total = started.count + best.count;
    struct evd_ranking_candidate *candidates = EVD_NEW_ARRAY(arena, struct evd_ranking_candidate, total + 1);
    for (size_t i = 0; i < total; i++) {
        row_pointer row = i < started.count ? started.rows[i] : best.rows[i - started.count];
        candidates[i] = (struct evd_ranking_candidate){.study = row->study, .not_for = row->not_for};
    }
    return (struct evd_text){(const char *)candidates, total * sizeof *candidates};
}
