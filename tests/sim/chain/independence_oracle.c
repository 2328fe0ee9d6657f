/* Who may read a colleague's work, and the mark that follows from what they could have read. */
#include "independence.h"

static bool has(study_set set, unsigned study) {
    return (set >> study & 1) != 0;
}

static bool is_privileged(unsigned roles) {
    return (roles & (IS_RECONCILER | IS_ADMIN)) != 0;
}

static bool has_colleague(const struct history *history, unsigned who) {
    for (unsigned other = 0; other < MEMBERS; other++)
        if (other != who && history->members[other].has_worked) return true;
    return false;
}

static bool is_settled(const struct expected *expected, unsigned stage, unsigned study) {
    return has(expected->stages[stage].done | expected->stages[stage].results[CONFLICT], study);
}

/* Without strict blinding, an administrator learns votes from the totals. */
static bool has_open_access(const struct independence *model, unsigned stage, unsigned roles) {
    if (roles == IS_RECONCILER) return true;
    if (model->is_strict) return false;
    return stage == EXTRACTION ? is_privileged(roles) : (roles & IS_ADMIN) != 0;
}

static bool has_own_review(struct chain *chain, const struct expected *expected, struct target at) {
    if (at.stage == EXTRACTION) return has(expected->completed[at.who], at.study);
    const struct evd_profile_summary *entry =
        evd_screening_find(chain_study(chain, at.study), chain->stages[at.stage].profile);
    return evd_screening_vote(entry, person(at.who)) != NULL;
}

bool independence_may_read(const struct independence *model, const struct expected *expected, struct target at) {
    unsigned roles = model->roles[at.who];
    if (!is_privileged(roles)) return false;
    if (roles == IS_RECONCILER || model->histories[at.stage][at.study].members[at.who].has_asked) return true;
    bool is_closed = is_settled(expected, at.stage, at.study);
    if (!model->is_strict) return at.stage == EXTRACTION || is_closed || (roles & IS_REVIEWER) == 0;
    if (at.stage == EXTRACTION && has(expected->unfinished[at.who], at.study)) return false;
    return is_closed || has_own_review(model->chain, expected, at);
}

static enum mark mark_of(const struct independence *model, struct target at) {
    const struct history *history = &model->histories[at.stage][at.study];
    const struct involvement *own = &history->members[at.who];
    if (!has_colleague(history, at.who)) return INDEPENDENT;
    if (own->was_privileged && own->has_asked) return INFORMED;
    bool is_reopened = model->is_strict && !own->has_handed_in && !history->is_settled;
    bool is_first_attempt =
        at.stage == EXTRACTION && own->has_worked && own->reported == NO_MARK && !own->has_handed_in;
    bool was_shown = history->was_settled && (!is_first_attempt || history->was_reopened || history->had_gold);
    if (own->was_privileged && (was_shown || (model->is_strict && own->has_handed_in)))
        return at.stage != EXTRACTION && is_privileged(model->roles[at.who]) && !is_reopened ? INFORMED : UNKNOWN;
    /* All that a plain reviewer can have read is the gold. */
    return own->had_open_access || (at.stage == EXTRACTION && own->has_read && !own->was_privileged) ? UNKNOWN
                                                                                                     : INDEPENDENT;
}

void independence_note_work(struct independence *model, struct target at, bool is_handed_in) {
    struct history *history = &model->histories[at.stage][at.study];
    struct involvement *own = &history->members[at.who];
    enum mark mark = mark_of(model, at);
    if (at.stage != EXTRACTION || mark > own->latest) own->latest = mark;
    CHAIN_EXPECT(model->chain, own->latest != INDEPENDENT || !own->has_read,
                 "member %u has read a colleague's work on study %u, and the rule calls their own independent", at.who,
                 at.study);
    if (is_handed_in && (own->reported == NO_MARK || (at.stage == EXTRACTION && !history->was_settled)))
        own->reported = own->latest;
    own->has_worked = true;
    own->has_handed_in = is_handed_in;
    if (at.stage == EXTRACTION) return;
    own->is_rated = true;
    ck_assert_uint_lt(history->vote_count, MAX_VOTES);
    history->votes[history->vote_count].who = at.who;
    history->votes[history->vote_count++].mark = mark;
}

static bool cancels_vote(const struct independence *model, struct target at) {
    const struct history *history = &model->histories[at.stage][at.study];
    bool has_other_vote = false, has_other_rating = false;
    for (unsigned other = 0; other < MEMBERS; other++) {
        has_other_vote |= other != at.who && history->members[other].has_handed_in;
        has_other_rating |= other != at.who && history->members[other].is_rated;
    }
    return !has_other_vote || (!has_other_rating && !history->was_settled && mark_of(model, at) == INDEPENDENT);
}

/* A withdrawn vote is either cancelled or stays rated. The activation brings that. */
void independence_note_withdrawal(struct independence *model, struct target at) {
    struct history *history = &model->histories[at.stage][at.study];
    struct involvement *own = &history->members[at.who];
    own->is_rated = model->is_activated && !cancels_vote(model, at);
    if (!model->is_activated || own->is_rated) return;
    own->has_handed_in = false;
    own->reported = NO_MARK;
    unsigned kept = 0;
    for (unsigned i = 0; i < history->vote_count; i++)
        if (history->votes[i].who != at.who) history->votes[kept++] = history->votes[i];
    history->vote_count = kept;
}

void independence_note_access(struct independence *model, const struct expected *expected) {
    for (unsigned stage = 0; stage < STAGES; stage++)
        for (unsigned study = 0; study < model->chain->study_count; study++) {
            struct history *history = &model->histories[stage][study];
            history->is_settled = is_settled(expected, stage, study);
            history->was_settled |= history->is_settled;
            history->had_gold |= stage == EXTRACTION && has(expected->gold, study);
            history->was_reopened |= history->was_settled && !history->is_settled;
            for (unsigned who = 0; who < MEMBERS; who++) {
                if (!has_colleague(history, who)) continue;
                history->members[who].was_privileged |= is_privileged(model->roles[who]);
                history->members[who].had_open_access |= has_open_access(model, stage, model->roles[who]);
            }
        }
}
