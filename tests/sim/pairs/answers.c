/* Pairs that differ in one answer, from the histories of the standing scenario. */
#include "pairs.h"

#include "evidenced/base/array.h"

static const struct action {
    const char *name;
    bool (*run)(struct standing *model, struct target at);
    unsigned weight;
} actions[] = {
#define STANDING_STEP(name, weight, weight_with_checks) {#name, standing_##name, weight},
#include "../chain/standing_steps.def"
#undef STANDING_STEP
};

static void set_up(struct world *world) {
    standing_set_up(&world->model, &world->chain, world->chain.seed % 4 == 0 ? 1 : 2);
}

/*
 * The first member leaves as soon as additions are owed, or hardly any history would have a successor. An approval is
 * compared as a dry run.
 */
static unsigned weight_of(const struct standing *model, const struct action *action) {
    if (action->run == standing_approve) return 0;
    if (action->run != standing_leave || memchr(model->chain->has_left, 1, PEOPLE) != NULL) return action->weight;
    for (const struct trial *trial = model->trials; trial < model->trials + TRIALS; trial++)
        if (standing_owed_by_anybody(model, trial) != 0) return 100 * action->weight;
    return action->weight;
}

static bool attempt(struct world *world, struct target *ret_at) {
    unsigned total = 0;
    for (size_t i = 0; i < EVD_COUNT_OF(actions); i++)
        total += weight_of(&world->model, &actions[i]);
    const struct action *action = actions;
    for (unsigned left = below(&world->chain, total); left >= weight_of(&world->model, action); action++)
        left -= weight_of(&world->model, action);
    world->earlier = world->model;
    *ret_at = chain_begin_step(&world->chain, action->name, EXTRACTION, EXTRACTION);
    if (!action->run(&world->model, *ret_at)) return false;
    standing_note_ended(&world->model);
    return true;
}

static enum secrecy secrecy_of(const struct standing *model, unsigned study, unsigned item, unsigned viewer) {
    const struct trial *trial = &model->trials[study];
    const struct reviewer *own = &trial->reviewers[viewer];
    const bool is_owed = has_item(standing_owed(model, trial, viewer), item);
    if (model->chain->has_left[viewer]) return NOT_HIDDEN;
    if (standing_is_candidate(model, own)) return is_owed ? OWES_ADDITIONS : NOT_HIDDEN;
    if (standing_whole_candidates(model, trial) < model->chain->target) return LACKS_REVIEWS;
    if (own->state == SAVED) return OWN_IS_UNFINISHED;
    if (trial->requested != viewer) return NOT_HIDDEN;
    return trial->requested_after == 0 ? IS_THIRD_REVIEWER : is_owed ? IS_SUCCESSOR : NOT_HIDDEN;
}

static const struct extract *version_in(const struct standing *model, struct target at) {
    return &model->trials[at.study].reviewers[at.who].current;
}

/* The author's answer before the original's last step, in the options of the version that she then handed in. */
static int earlier_value(const struct world *world, struct target at, unsigned item) {
    return standing_mapped(&world->model, version_in(&world->model, at)->version, item,
                           version_in(&world->earlier, at)->answers.values[item]);
}

/* -1 if there is none. Never her earlier answer, because it is no secret that a colleague has changed her work. */
static int other_value(const struct world *world, struct target at, unsigned item) {
    const struct extract *version = version_in(&world->model, at);
    const bool is_new = version_in(&world->earlier, at)->sought < world->model.added[item];
    const bool may_be_blank = is_new && !is_required(item) && !is_outcome(item);
    if (may_be_blank && world->chain.step % 2 == 0) return BLANK;
    for (int value = 1; value <= OPTIONS; value++)
        if (value != version->answers.values[item] && value != earlier_value(world, at, item) &&
            standing_mapped(&world->model, world->model.published, item, value) == value)
            return value;
    return -1;
}

static bool was_entered(const struct world *world, struct target at, unsigned item) {
    const int value = version_in(&world->model, at)->answers.values[item];
    return value != BLANK && value != version_in(&world->earlier, at)->answers.values[item] &&
           value != earlier_value(world, at, item) && other_value(world, at, item) >= 0;
}

static bool finds_secret(struct pair *pair, struct target at, enum secrecy wanted) {
    const struct world *world = &pair->worlds[ORIGINAL];
    if (world->model.stage_count != world->earlier.stage_count) return false; /* a load cannot be changed */
    for (unsigned viewer = ADMIN + 1; viewer < PEOPLE; viewer++)
        for (unsigned i = 0; i < ITEMS && viewer != at.who; i++) {
            const unsigned item = (i + world->chain.step) % ITEMS;
            if (!was_entered(world, at, item) || secrecy_of(&world->model, at.study, item, viewer) != wanted) continue;
            pair->change = at;
            pair->item = item;
            pair->viewer = viewer;
            pair->gold = world->model.trials[at.study].gold;
            return true;
        }
    return false;
}

static bool change(struct pair *pair) {
    struct world *world = &pair->worlds[CHANGED];
    struct target at;
    world->model.slip = (struct slip){
        .is_made = true, .item = pair->item, .value = other_value(&pair->worlds[ORIGINAL], pair->change, pair->item)};
    const bool succeeded = attempt(world, &at);
    world->model.slip.is_made = false;
    return succeeded;
}

/* New final answers may be made from the change, and are no secret. */
static bool is_hidden(struct pair *pair) {
    for (const struct world *world = pair->worlds; world < pair->worlds + WORLDS; world++)
        if (!evd_uuid_equal(world->model.trials[pair->change.study].gold, pair->gold) ||
            secrecy_of(&world->model, pair->change.study, pair->item, pair->viewer) == NOT_HIDDEN)
            return false;
    return true;
}

static void look_on(struct world *world) {
    standing_check(&world->model);
}

static char *guess(struct pair *pair) {
    struct standing *model = &pair->worlds[ORIGINAL].model;
    struct answers answers = version_in(model, pair->change)->answers;
    for (unsigned item = 0; item < ITEMS; item++)
        answers.values[item] = has_item(standing_items(model, model->published), item)
                                   ? standing_mapped(model, model->published, item, answers.values[item])
                                   : BLANK;
    return standing_file(model, answers, true);
}

const struct scenario pairs_of_answers = {.set_up = set_up,
                                          .attempt = attempt,
                                          .finds_secret = finds_secret,
                                          .change = change,
                                          .is_hidden = is_hidden,
                                          .look_on = look_on,
                                          .guess = guess,
                                          .layout = "layout=questions"};
