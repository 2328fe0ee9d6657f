/* Which final answers count, who owes what, and what is disputed, as docs/api/sessions.md defines them. */
#include "standing.h"

item_set standing_items(const struct standing *model, unsigned version) {
    item_set items = 0;
    for (unsigned item = 0; item < ITEMS; item++) {
        const unsigned added = model->added[item], removed = model->removed[item];
        if (added != 0 && added <= version && (removed == 0 || removed > version)) items |= 1U << item;
    }
    return items;
}

static item_set items_after(const struct standing *model, unsigned version) {
    return standing_items(model, model->published) & ~standing_items(model, version);
}

int standing_mapped(const struct standing *model, unsigned version, unsigned item, int value) {
    while (item == FUNDING && model->merged_into[value] != 0 && model->merged_at[value] <= version)
        value = model->merged_into[value];
    return value;
}

static bool agree(const struct standing *model, unsigned item, const struct answers *a, const struct answers *b) {
    return standing_mapped(model, model->published, item, a->values[item]) ==
           standing_mapped(model, model->published, item, b->values[item]);
}

enum treatment standing_treatment(const struct standing *model, unsigned version) {
    enum treatment strictest = KEEP;
    while (++version <= model->published)
        if (model->policies[version].completed > strictest) strictest = model->policies[version].completed;
    return strictest;
}

bool standing_is_candidate(const struct standing *model, const struct reviewer *reviewer) {
    return reviewer->state == COMPLETED && standing_treatment(model, reviewer->current.version) == KEEP;
}

unsigned standing_whole_candidates(const struct standing *model, const struct trial *trial) {
    unsigned count = 0;
    for (const struct reviewer *each = trial->reviewers; each < trial->reviewers + PEOPLE; each++)
        count += standing_is_candidate(model, each) && each->last.after == 0;
    return count;
}

/* Duties. */

item_set standing_answered(const struct standing *model, const struct extract *extract) {
    if (!extract->exists) return 0;
    item_set answered = standing_items(model, extract->sought) & ~standing_items(model, extract->after);
    for (unsigned item = 0; item < ITEMS; item++)
        if (extract->answers.values[item] != BLANK) answered |= 1U << item;
    return answered & standing_items(model, extract->version);
}

static bool is_asked_by(const struct standing *model, const struct trial *trial, unsigned who, unsigned version) {
    return model->policies[version].asks_additions && !model->chain->has_left[who] &&
           standing_is_candidate(model, &trial->reviewers[who]);
}

item_set standing_owed(const struct standing *model, const struct trial *trial, unsigned who) {
    const struct reviewer *reviewer = &trial->reviewers[who];
    if (who == NOBODY || model->chain->has_left[who]) return 0;
    item_set asked = 0;
    if (trial->requested == who && trial->requested_after > 0)
        asked = items_after(model, trial->requested_after) | HANDING_IN;
    for (unsigned later = reviewer->last.sought + 1; later <= model->published; later++)
        if (is_asked_by(model, trial, who, later)) asked |= items_after(model, reviewer->last.sought) | HANDING_IN;
    return asked & ~standing_answered(model, &reviewer->last);
}

item_set standing_owed_by_anybody(const struct standing *model, const struct trial *trial) {
    item_set owed = 0;
    for (unsigned who = 0; who < PEOPLE; who++)
        owed |= standing_owed(model, trial, who);
    return owed;
}

/* Differences. */

static item_set differing(const struct standing *model, const struct answers *a, const struct answers *b) {
    item_set items = 0;
    for (unsigned item = 0; item < ITEMS; item++)
        if (!agree(model, item, a, b)) items |= 1U << item;
    return items;
}

/* The first version whose additions somebody owes, or one beyond the newest. */
static unsigned first_owed_version(const struct standing *model, const struct trial *trial) {
    unsigned first =
        trial->requested != NOBODY && trial->requested_after > 0 ? trial->requested_after + 1 : model->published + 1;
    for (unsigned who = 0; who < PEOPLE; who++)
        for (unsigned later = trial->reviewers[who].last.sought + 1; later < first; later++)
            if (is_asked_by(model, trial, who, later)) first = later;
    return first;
}

struct extract standing_input(const struct standing *model, const struct trial *trial, unsigned who) {
    const struct reviewer *reviewer = &trial->reviewers[who];
    if (!standing_is_candidate(model, reviewer)) return (struct extract){0};
    unsigned version = first_owed_version(model, trial) - 1;
    if (trial->state != NO_FINAL && reviewer->compared.version > version && !reviewer->is_compared_withdrawn &&
        standing_treatment(model, reviewer->compared.version) == KEEP)
        return reviewer->compared;
    while (version > 0 && !reviewer->by_version[version].exists)
        version--;
    return standing_treatment(model, version) == KEEP ? reviewer->by_version[version] : (struct extract){0};
}

static bool is_excused(const struct standing *model, const struct trial *trial, unsigned who) {
    for (unsigned later = trial->reviewers[who].last.sought + 1; later <= model->published; later++)
        if (model->policies[later].asks_additions) return model->chain->has_left[who];
    return false;
}

bool standing_is_left_to_reconciler(const struct standing *model, const struct trial *trial) {
    for (unsigned who = 0; who < PEOPLE; who++)
        if (standing_is_candidate(model, &trial->reviewers[who]) && !is_excused(model, trial, who)) return false;
    return standing_owed_by_anybody(model, trial) == 0;
}

item_set standing_differences(const struct standing *model, const struct trial *trial) {
    struct extract inputs[PEOPLE];
    item_set items = 0;
    for (unsigned a = 0; a < PEOPLE; a++) {
        inputs[a] = standing_input(model, trial, a);
        for (unsigned b = 0; b < a; b++)
            items |= standing_answered(model, &inputs[a]) & standing_answered(model, &inputs[b]) &
                     differing(model, &inputs[a].answers, &inputs[b].answers);
    }
    return items;
}

/* Where her last completed version differs both from the final answers and from what she had when they were made. */
static item_set new_differences(const struct standing *model, const struct trial *trial,
                                const struct reviewer *reviewer) {
    if (trial->state != FINAL) return 0;
    const item_set as_compared = standing_answered(model, &reviewer->compared) &
                                 ~differing(model, &reviewer->last.answers, &reviewer->compared.answers);
    return standing_answered(model, &reviewer->last) & differing(model, &reviewer->last.answers, &trial->final) &
           ~as_compared & trial->settled & standing_items(model, model->published);
}

item_set standing_disputes(const struct standing *model, const struct trial *trial) {
    item_set items = 0;
    for (const struct reviewer *each = trial->reviewers; each < trial->reviewers + PEOPLE; each++)
        if (each->is_newer && standing_treatment(model, each->last.version) != NOT_COUNTED)
            items |= new_differences(model, trial, each);
    return items;
}

item_set standing_unsettled(const struct standing *model, const struct trial *trial) {
    item_set items = 0;
    for (const struct reviewer *each = trial->reviewers; each < trial->reviewers + PEOPLE; each++)
        if (standing_is_candidate(model, each)) items |= new_differences(model, trial, each);
    return items;
}

/* Events. */

static bool is_same(const struct extract *a, const struct extract *b) {
    return a->exists && b->exists && a->version == b->version && a->sought == b->sought &&
           memcmp(&a->answers, &b->answers, sizeof a->answers) == 0;
}

void standing_note_version(struct standing *model, struct trial *trial, unsigned who, struct extract version,
                           bool completes) {
    struct reviewer *reviewer = &trial->reviewers[who];
    const item_set asked = standing_items(model, version.version);
    for (unsigned item = 0; completes && item < FIRST_OUTCOME; item++)
        if (!has_item(asked, item)) version.answers.values[item] = BLANK;
    version.exists = true;

    reviewer->current = version;
    reviewer->state = completes ? COMPLETED : SAVED;
    if (!completes) return;
    reviewer->last = reviewer->by_version[version.version] = version;
    reviewer->is_newer = true;
    if (is_same(&version, &reviewer->compared)) reviewer->is_compared_withdrawn = false;
    if (trial->requested == who) trial->requested = NOBODY;
}

void standing_note_withdrawal(struct trial *trial, unsigned who) {
    struct reviewer *reviewer = &trial->reviewers[who];
    reviewer->state = WITHDRAWN;
    reviewer->current.after = 0; /* a successor who begins again does the whole form */
    reviewer->last = (struct extract){0};
    memset(reviewer->by_version, 0, sizeof reviewer->by_version);
    reviewer->is_compared_withdrawn = true;
    if (trial->requested == who) trial->requested = NOBODY;
}

void standing_note_retraction(struct trial *trial) {
    trial->state = NO_FINAL;
    trial->is_retracted = true;
    trial->chosen = 0;
    if (trial->requested_after == 0) trial->requested = NOBODY;
    trial->query.state = NO_QUERY;
    memset(trial->checks, 0, sizeof trial->checks);
}

/* Are fewer than the target left for the additions? */
static bool lacks_reviewers(const struct standing *model, const struct trial *trial) {
    unsigned count = 0;
    for (unsigned who = 0; who < PEOPLE; who++) {
        const struct reviewer *reviewer = &trial->reviewers[who];
        count += (reviewer->state == SAVED || reviewer->state == COMPLETED) &&
                 !(standing_is_candidate(model, reviewer) && is_excused(model, trial, who));
    }
    return count < model->chain->target;
}

void standing_note_leaving(struct standing *model, unsigned who, unsigned successor) {
    item_set owed[TRIALS];
    for (unsigned study = 0; study < TRIALS; study++)
        owed[study] = standing_owed(model, &model->trials[study], who);
    model->chain->has_left[who] = true;
    for (struct trial *trial = model->trials; trial < model->trials + TRIALS; trial++) {
        struct reviewer *leaver = &trial->reviewers[who];
        if (leaver->state != NO_SESSION && !standing_is_candidate(model, leaver)) leaver->state = WITHDRAWN;
        const bool was_successor = trial->requested == who && trial->requested_after > 0,
                   lacks_additions = owed[trial - model->trials] != 0 && leaver->state == COMPLETED;
        if (trial->requested == who) trial->requested = NOBODY;
        if (successor == NOBODY || (model->chain->linked >> (trial - model->trials) & 1) != 0 ||
            !(was_successor || lacks_additions) || trial->requested != NOBODY ||
            trial->reviewers[successor].state != NO_SESSION || !lacks_reviewers(model, trial))
            continue;
        trial->requested = successor;
        if (!was_successor) trial->requested_after = leaver->last.sought;
    }
}

void standing_note_final(struct standing *model, struct trial *trial, struct answers final, item_set settled) {
    const unsigned queried = trial->query.item;
    if (trial->query.state == ACCEPTED || final.values[queried] != trial->final.values[queried])
        trial->query.state = NO_QUERY;
    for (unsigned who = 0; who < PEOPLE; who++) {
        struct reviewer *reviewer = &trial->reviewers[who];
        reviewer->compared = standing_input(model, trial, who);
        reviewer->is_newer = standing_is_candidate(model, reviewer);
        reviewer->is_compared_withdrawn = false;
    }
    trial->state = FINAL;
    trial->final = final;
    trial->settled = settled;
    for (unsigned item = 0; item < ITEMS; item++)
        if (final.values[item] != BLANK) trial->settled |= 1U << item;
    trial->is_retracted = false;
}

void standing_note_ended(struct standing *model) {
    for (struct trial *trial = model->trials; trial < model->trials + TRIALS; trial++) {
        bool has_whole = false;
        for (const struct reviewer *each = trial->reviewers; each < trial->reviewers + PEOPLE; each++)
            has_whole |= each->compared.exists && each->compared.after == 0 && !each->is_compared_withdrawn &&
                         standing_treatment(model, each->compared.version) != NOT_COUNTED;
        if (trial->state == FINAL && !has_whole) trial->state = ENDED;
    }
}
