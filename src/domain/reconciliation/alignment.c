#include "domain/reconciliation/alignment.h"

#include "domain/forms/answer_private.h"
#include "domain/reconciliation/picked_outcomes.h"
#include "evidenced/base/ascii.h"
#include "evidenced/base/uuid_map.h"
#include "evidenced/domain/fold.h"
#include "evidenced/domain/forms/measure.h"
#include "evidenced/domain/reconciliation/equality.h"
#include "evidenced/records/keys.h"

#include <assert.h>

enum { MOST_SCORED_0_4 = 256 }; /* see EVD_RULES_0_4 */

/* Hashes of answers, sorted, and their sum. */
struct features {
    evd_uuid *items, sum;
    size_t count;
};

struct instance {
    struct side *side;
    const struct evd_answer *answer; /* its name; the answers below it follow */
    const struct instance *parent;
    struct evd_text folded_name;         /* that it lines up by */
    struct evd_entered_arm *arm;         /* NULL unless it is one */
    evd_uuid frame, key, id;             /* hashes of its parent and unit, and of those with its name */
    char text[EVD_UUID_TEXT_BYTES + 1];  /* `id`, which follows from the name alone until the instance is placed */
    struct features references, answers; /* only where the name is ambiguous; a time point counts as a reference */
};

struct side {
    const struct evd_candidate *candidate;
    struct evd_answer *answers;     /* outermost first, under the reviewer's ids */
    const struct instance **owners; /* by answer: the innermost instance on its path, or NULL */
    struct evd_uuid_map instances;  /* by the reviewer's id */
    struct evd_uuid_map taken;      /* the pair_use of each shared id */
};

struct pair_use {
    evd_uuid frame; /* of the renamed instance; nil: the pair matched none */
    bool collides;
};

struct aligner {
    const struct evd_comparison *comparison;
    const struct evd_resolution *resolution;
    struct evd_arena *arena;
    struct side *sides;
    struct instance *instances;       /* parents before their children */
    struct evd_placement *placements; /* by instance */
    size_t count;
    struct pair_use *uses;      /* by pair, and a spare one for instances that no pair names */
    bool *unpaired;             /* by unpairing: it matched an instance */
    struct evd_uuid_map placed; /* instances, by the id they have before any pair */
};

/* The instances of all candidates with one key, ordered by candidate. */
struct group {
    struct instance **items;
    size_t count;
};

static struct evd_text fold_ascii(struct evd_text name, struct evd_arena *arena) {
    char *folded = EVD_NEW_ARRAY(arena, char, name.size_bytes + 1);
    for (size_t i = 0; i < name.size_bytes; i++)
        folded[i] = evd_ascii_lower(name.bytes[i]);
    return (struct evd_text){folded, name.size_bytes};
}

struct evd_text evd_name_folded(struct evd_text name, struct evd_arena *arena) {
    return evd_fold(name, EVD_FOLD_CASE, arena);
}

static evd_uuid key_of(struct evd_text element) {
    return evd_uuid_derive("element", &element, 1);
}

evd_uuid evd_instance_origin(evd_uuid author, struct evd_text element) {
    const struct evd_text parts[] = {evd_uuid_part(&author), element};
    return evd_uuid_derive("instanceOrigin", parts, 2);
}

static bool is_instance(const struct evd_answer *answer) {
    return answer->value->kind == EVD_ANSWER_TEXT &&
           evd_answer_is_element(answer->question, answer->path, answer->path_count);
}

static bool is_within(const struct evd_answer *answer, const struct instance *instance) {
    size_t depth = instance->answer->path_count;
    return answer->path_count >= depth && evd_path_compare(answer->path, depth, instance->answer->path, depth) == 0;
}

static void collect(struct aligner *aligner, struct side *side) {
    const struct evd_candidate *candidate = side->candidate;
    const struct instance *owner = NULL;
    side->answers = EVD_NEW_ARRAY(aligner->arena, struct evd_answer, candidate->count + 1);
    side->owners = EVD_NEW_ARRAY(aligner->arena, const struct instance *, candidate->count + 1);
    evd_uuid_map_init(&side->instances, aligner->arena, candidate->count);
    evd_uuid_map_init(&side->taken, aligner->arena, candidate->count);
    for (size_t i = 0; i < candidate->count; i++)
        side->answers[i] = evd_candidate_answer(aligner->comparison, candidate, i, aligner->arena);
    qsort(side->answers, candidate->count, sizeof *side->answers, evd_answer_outermost_first);
    for (size_t i = 0; i < candidate->count; i++) {
        const struct evd_answer *answer = &side->answers[i];
        while (owner != NULL && !is_within(answer, owner))
            owner = owner->parent;
        if (is_instance(answer)) {
            struct instance *instance = &aligner->instances[aligner->count++];
            struct evd_text name = evd_text_trim(answer->value->text);
            *instance = (struct instance){
                .side = side,
                .answer = answer,
                .parent = owner,
                .folded_name =
                    (aligner->comparison->rules == EVD_RULES_0_2 ? fold_ascii : evd_name_folded)(name, aligner->arena)};
            evd_uuid_map_put(&side->instances, key_of(answer->path[answer->path_count - 1].element), instance);
            owner = instance;
        }
        side->owners[i] = owner;
    }
}

static int by_text(const void *a, const void *b) {
    return evd_text_compare(*(const struct evd_text *)a, *(const struct evd_text *)b);
}

/* The answer under the ids so far. Lists are sets: sorting them hides the order in which a reviewer clicked. */
static struct evd_answer renamed(const struct side *side, const struct evd_answer *own, struct evd_arena *arena) {
    struct evd_answer answer = *own;
    const struct instance *owner = side->owners[own - side->answers];
    if (owner != NULL) {
        struct evd_path_step *path = evd_arena_copy(arena, own->path, own->path_count * sizeof *path);
        for (; owner != NULL; owner = owner->parent)
            path[owner->answer->path_count - 1].element = (struct evd_text){owner->text, EVD_UUID_TEXT_BYTES};
        answer.path = path;
    }
    if (own->value->kind != EVD_ANSWER_TEXTS || own->value->texts.count == 0) return answer;
    struct evd_answer_value *value = evd_arena_copy(arena, own->value, sizeof *value);
    value->texts.items = EVD_NEW_ARRAY(arena, struct evd_text, value->texts.count);
    for (size_t i = 0; i < value->texts.count; i++) {
        const struct instance *target = evd_uuid_map_get(&side->instances, key_of(own->value->texts.items[i]));
        value->texts.items[i] = target == NULL ? own->value->texts.items[i] : evd_text_from(target->text);
    }
    qsort(value->texts.items, value->texts.count, sizeof *value->texts.items, by_text);
    answer.value = value;
    return answer;
}

static void set_id(struct instance *instance, evd_uuid id) {
    instance->id = id;
    evd_uuid_format(id, instance->text);
}

static evd_uuid made_id(evd_uuid task, evd_uuid key, uint64_t ordinal) {
    return evd_made_id("goldInstance", task, key, ordinal);
}

static evd_uuid name_key(evd_uuid frame, struct evd_text folded_name) {
    const struct evd_text parts[] = {evd_uuid_part(&frame), folded_name};
    return evd_uuid_derive("instanceName", parts, 2);
}

static size_t count_below(const struct instance *instance) {
    const struct evd_answer *end = instance->side->answers + instance->side->candidate->count;
    size_t count = 0;
    while (instance->answer + count + 1 < end && is_within(instance->answer + count + 1, instance))
        count++;
    return count;
}

/* The answer directly in the instance whose question has this measure, or NULL. */
static const struct evd_answer *find_measured(const struct aligner *aligner, const struct instance *instance,
                                              enum evd_measure measure) {
    size_t count = evd_rules_compare_by_value(aligner->comparison->rules) ? count_below(instance) : 0;
    for (size_t i = 1; i <= count && instance->answer[i].path_count == instance->answer->path_count; i++) {
        const struct evd_question *question =
            evd_definition_question(aligner->comparison->definition, instance->answer[i].question);
        if (question != NULL && question->measures.value == (int)measure) return &instance->answer[i];
    }
    return NULL;
}

/* Instances that pick one outcome get one name. */
static void line_up_outcomes(const struct aligner *aligner) {
    struct evd_outcome_pick *picks = EVD_NEW_ARRAY(aligner->arena, struct evd_outcome_pick, aligner->count);
    size_t count = 0;
    for (struct instance *each = aligner->instances; each < aligner->instances + aligner->count; each++) {
        const struct evd_answer *pick = find_measured(aligner, each, EVD_MEASURE_LISTED_OUTCOME);
        if (pick != NULL && evd_answer_picks_outcome(
                                evd_definition_question(aligner->comparison->definition, pick->question), pick->value))
            picks[count++] = (struct evd_outcome_pick){.candidate = each->side->candidate,
                                                       .unit = each->answer->question,
                                                       .option = pick->value->text,
                                                       .folded_name = &each->folded_name};
    }
    evd_outcome_picks_line_up(picks, count, aligner->arena);
}

/* Arms. */

static evd_uuid origin_of(const struct instance *instance) {
    const struct evd_answer *name = instance->answer;
    return evd_instance_origin(instance->side->candidate->author, name->path[name->path_count - 1].element);
}

static void find_arms(const struct aligner *aligner) {
    const struct evd_definition *definition = aligner->comparison->definition;
    for (struct instance *each = aligner->instances; each < aligner->instances + aligner->count; each++) {
        const struct evd_question *question = evd_definition_question(definition, each->answer->question);
        if (question == NULL || evd_question_measure(question) != EVD_MEASURE_ARM) continue;
        const struct evd_answer *mark = find_measured(aligner, each, EVD_MEASURE_CONTROL);
        each->arm = EVD_NEW(aligner->arena, struct evd_entered_arm);
        *each->arm = (struct evd_entered_arm){.author = each->side->candidate->author,
                                              .folded_name = each->folded_name,
                                              .is_control = mark != NULL && mark->value->kind == EVD_ANSWER_BOOLEAN &&
                                                            mark->value->boolean};
    }
}

/* A linked arm takes the name of the one that it joins. */
static void follow_links(const struct aligner *aligner, const struct evd_arm_lineup *lineup) {
    if (lineup->links.count == 0) return;
    struct evd_uuid_map arms;
    evd_uuid_map_init(&arms, aligner->arena, aligner->count);
    for (struct instance *each = aligner->instances; each < aligner->instances + aligner->count; each++)
        if (each->arm != NULL) evd_uuid_map_put(&arms, origin_of(each), each);
    for (size_t i = 0; i < lineup->links.count; i++) {
        struct instance *arm = evd_uuid_map_get(&arms, lineup->links.items[i].arm);
        const struct instance *joined = evd_uuid_map_get(&arms, lineup->links.items[i].joins);
        if (arm != NULL && joined != NULL) arm->folded_name = joined->arm->folded_name;
    }
}

static size_t count_named(struct group group, struct evd_text folded_name) {
    size_t count = 0;
    for (size_t i = 0; i < group.count; i++)
        count += evd_text_equal(group.items[i]->folded_name, folded_name);
    return count;
}

/* The commonest, so that a newcomer moves no id. */
static struct evd_text commonest_name(struct group group) {
    struct evd_text chosen = group.items[0]->folded_name;
    size_t most = 0;
    for (size_t i = 0; i < group.count; i++) {
        const struct evd_text name = group.items[i]->folded_name;
        const size_t count = count_named(group, name);
        if (count < most || (count == most && evd_text_compare(name, chosen) >= 0)) continue;
        chosen = name;
        most = count;
    }
    return chosen;
}

/*
 * Gives the controls of one list of arms one name. Names decide instead if a reviewer marks several, or if another arm
 * is called like a control: the reviewers then differ about the mark.
 */
static void line_up_controls(struct group list, struct evd_arena *arena) {
    struct group controls = {EVD_NEW_ARRAY(arena, struct instance *, list.count), 0};
    for (size_t i = 0; i < list.count; i++) {
        if (!list.items[i]->arm->is_control) continue;
        if (controls.count > 0 && controls.items[controls.count - 1]->side == list.items[i]->side) return;
        controls.items[controls.count++] = list.items[i];
    }
    if (controls.count < 2) return;
    for (size_t i = 0; i < list.count; i++)
        if (!list.items[i]->arm->is_control && count_named(controls, list.items[i]->folded_name) > 0) return;
    const struct evd_text name = commonest_name(controls);
    for (size_t i = 0; i < controls.count; i++)
        controls.items[i]->folded_name = name;
}

/* Placing. */

/* The arm that a row of results refers to, if it lies further out and is therefore placed first. */
static const struct instance *find_arm(const struct aligner *aligner, const struct instance *instance) {
    const struct evd_answer *answer = find_measured(aligner, instance, EVD_MEASURE_ARM);
    if (answer == NULL || answer->value->kind != EVD_ANSWER_TEXTS || answer->value->texts.count != 1) return NULL;
    const struct instance *arm = evd_uuid_map_get(&instance->side->instances, key_of(answer->value->texts.items[0]));
    return arm != NULL && arm->answer->path_count < instance->answer->path_count ? arm : NULL;
}

static void identify_by_name(const struct aligner *aligner, struct instance *instance) {
    struct evd_answer answer = renamed(instance->side, instance->answer, aligner->arena);
    instance->frame = evd_answer_context(answer.question, answer.path, answer.path_count - 1);
    instance->key = name_key(instance->frame, instance->folded_name);
    if (instance->arm != NULL) instance->arm->list = instance->frame;
    const struct instance *arm = find_arm(aligner, instance);
    if (arm != NULL) instance->key = evd_made_id("instanceArm", instance->key, arm->id, 0);
    set_id(instance, made_id(aligner->comparison->task, instance->key, 0));
}

/* Give the instance its final id: the matched one, unless the reconciler decided otherwise. */
static void place(struct aligner *aligner, struct instance *instance, evd_uuid id) {
    const struct evd_resolution *resolution = aligner->resolution;
    struct evd_text label = instance->side->candidate->label;
    struct evd_placement *placement = &aligner->placements[instance - aligner->instances];
    *placement = (struct evd_placement){
        .origin = origin_of(instance), .label = label, .ids[EVD_STEP_MATCHED] = id, .arm = instance->arm};
    size_t at = 0;
    for (size_t i = 0; i < resolution->unpaired.count; i++) {
        const struct evd_unpairing *unpairing = &resolution->unpaired.items[i];
        if (!evd_uuid_equal(unpairing->instance, id) || !evd_text_equal(unpairing->candidate, label)) continue;
        const struct evd_text parts[] = {evd_uuid_part(&unpairing->instance), label};
        id = evd_uuid_derive("unpairedInstance", parts, 2);
        aligner->unpaired[i] = true;
    }
    placement->ids[EVD_STEP_SEPARATED] = id;
    evd_uuid_map_put(&aligner->placed, id, instance);
    for (; at < resolution->pairs.count; at++) {
        const struct evd_instance_pair *pair = &resolution->pairs.items[at];
        if (!evd_uuid_equal(pair->instance, id) ||
            (pair->candidate.size_bytes > 0 && !evd_text_equal(pair->candidate, label)))
            continue;
        id = pair->same_as;
        break;
    }
    struct pair_use *use = &aligner->uses[at], *earlier = evd_uuid_map_get(&instance->side->taken, id);
    use->frame = instance->frame;
    if (earlier != NULL) earlier->collides = use->collides = true;
    evd_uuid_map_put(&instance->side->taken, id, use);
    placement->ids[EVD_STEP_PAIRED] = id;
    set_id(instance, id);
}

/* Instances of one name. */

static int by_uuid(const void *a, const void *b) {
    return evd_uuid_compare(*(const evd_uuid *)a, *(const evd_uuid *)b);
}

static void add_hash(evd_uuid *sum, evd_uuid hash) {
    for (size_t i = 0; i < sizeof sum->bytes; i++)
        sum->bytes[i] = (uint8_t)(sum->bytes[i] + hash.bytes[i]);
}

static bool is_reference(const struct aligner *aligner, const struct evd_answer *answer) {
    const struct evd_question *question = evd_definition_question(aligner->comparison->definition, answer->question);
    return question != NULL && question->kind.value == EVD_QUESTION_REFERENCE;
}

/* The digest of a time point ignores what that of a name does. */
static struct evd_sha256 digest_of(const struct aligner *aligner, const struct evd_answer *answer, bool is_time) {
    struct evd_answer_value value = *answer->value;
    if (!evd_rules_compare_by_value(aligner->comparison->rules)) return evd_answer_digest(&value, EVD_TEXT(""));
    if (is_time && value.kind == EVD_ANSWER_TEXT)
        value.text = evd_name_folded(evd_text_trim(value.text), aligner->arena);
    return evd_value_digest(evd_definition_question(aligner->comparison->definition, answer->question), &value,
                            aligner->arena);
}

static void describe(const struct aligner *aligner, struct instance *instance) {
    size_t count = count_below(instance);
    const struct evd_answer *time_point = find_measured(aligner, instance, EVD_MEASURE_TIME);
    instance->references.items = EVD_NEW_ARRAY(aligner->arena, evd_uuid, count + 1);
    instance->answers.items = EVD_NEW_ARRAY(aligner->arena, evd_uuid, count + 1);
    for (size_t i = 1; i <= count; i++) {
        struct evd_answer answer = renamed(instance->side, instance->answer + i, aligner->arena);
        evd_uuid context = evd_answer_context(answer.question, answer.path, answer.path_count);
        bool is_time = instance->answer + i == time_point;
        struct evd_sha256 digest = digest_of(aligner, &answer, is_time);
        const struct evd_text parts[] = {evd_uuid_part(&context), {(const char *)digest.bytes, sizeof digest.bytes}};
        struct features *features =
            is_time || is_reference(aligner, &answer) ? &instance->references : &instance->answers;
        evd_uuid hash = is_instance(&answer) ? context : evd_uuid_derive("feature", parts, 2);
        features->items[features->count++] = hash;
        add_hash(&features->sum, hash);
    }
    qsort(instance->references.items, instance->references.count, sizeof(evd_uuid), by_uuid);
    qsort(instance->answers.items, instance->answers.count, sizeof(evd_uuid), by_uuid);
}

static size_t count_common(const struct features *a, const struct features *b) {
    size_t common = 0;
    for (size_t i = 0, j = 0; i < a->count && j < b->count;) {
        int order = evd_uuid_compare(a->items[i], b->items[j]);
        common += order == 0;
        i += order <= 0;
        j += order >= 0;
    }
    return common;
}

static int by_content(const void *a, const void *b) {
    const struct instance *left = *(struct instance *const *)a, *right = *(struct instance *const *)b;
    int order = evd_uuid_compare(left->references.sum, right->references.sum);
    return order != 0 ? order : evd_uuid_compare(left->answers.sum, right->answers.sum);
}

/* The instances of the candidate that `from` belongs to. */
static struct group run_at(struct group group, size_t from) {
    struct group run = {group.items + from, 1};
    while (from + run.count < group.count && run.items[run.count]->side == run.items[0]->side)
        run.count++;
    return run;
}

/* The others are matched to the candidate with the most instances. Content breaks a tie. */
static struct group choose_model(struct group group) {
    struct group model = run_at(group, 0);
    for (size_t from = model.count; from < group.count;) {
        struct group run = run_at(group, from);
        int order = (run.count < model.count) - (run.count > model.count);
        for (size_t i = 0; order == 0 && i < run.count; i++)
            order = by_content(&run.items[i], &model.items[i]);
        if (order < 0) model = run;
        from += run.count;
    }
    return model;
}

/*
 * An id depends on whatever tells the instance from its namesakes. When that changes, so does the id, and a saved
 * decision cannot move to another instance.
 */
static evd_uuid *model_ids(const struct aligner *aligner, struct group model) {
    evd_uuid *ids = EVD_NEW_ARRAY(aligner->arena, evd_uuid, model.count);
    for (size_t i = 0, copies = 0; i < model.count; i++) {
        const struct instance *instance = model.items[i];
        evd_uuid references = instance->references.sum;
        bool is_tied = (i > 0 && evd_uuid_equal(references, model.items[i - 1]->references.sum)) ||
                       (i + 1 < model.count && evd_uuid_equal(references, model.items[i + 1]->references.sum));
        const struct evd_text parts[] = {evd_uuid_part(&instance->key), evd_uuid_part(&references),
                                         evd_uuid_part(&instance->answers.sum)};
        copies = i > 0 && by_content(&model.items[i - 1], &model.items[i]) == 0 ? copies + 1 : 0;
        ids[i] = made_id(aligner->comparison->task, evd_uuid_derive("namesake", parts, is_tied ? 3 : 2), copies);
    }
    return ids;
}

/*
 * The index of the closest instance that is not taken: the first with the most references in common, and then the most
 * answers.
 */
static size_t find_closest(const struct instance *instance, struct group others, const bool *is_taken) {
    size_t closest = others.count, most_references = 0, most_answers = 0;
    for (size_t i = 0; i < others.count; i++) {
        if (is_taken[i]) continue;
        size_t references = count_common(&instance->references, &others.items[i]->references);
        if (references < most_references) continue;
        size_t answers = count_common(&instance->answers, &others.items[i]->answers);
        if (closest < others.count && references == most_references && answers <= most_answers) continue;
        closest = i;
        most_references = references;
        most_answers = answers;
        if (references == instance->references.count && answers == instance->answers.count) break;
    }
    assert(closest < others.count);
    return closest;
}

/*
 * Pairs the closest instances first. A nearest-neighbour chain does so without a table of all scores: it leads from an
 * instance to its closest on the other side, and onwards, until two are each other's closest.
 */
static void place_by_score(struct aligner *aligner, struct group run, struct group model, const evd_uuid *ids) {
    assert(run.count <= model.count);
    bool *is_placed = EVD_NEW_ARRAY(aligner->arena, bool, run.count);
    bool *is_taken = EVD_NEW_ARRAY(aligner->arena, bool, model.count);
    size_t *chain = EVD_NEW_ARRAY(aligner->arena, size_t, 2 * run.count); /* into `run` and `model` in turn */
    for (size_t first = 0; first < run.count; first++) {
        chain[0] = first;
        for (size_t length = 1; !is_placed[first];) {
            bool ends_in_run = length % 2 == 1;
            size_t last = chain[length - 1];
            size_t next = ends_in_run ? find_closest(run.items[last], model, is_taken)
                                      : find_closest(model.items[last], run, is_placed);
            if (length == 1 || next != chain[length - 2]) {
                assert(length < 2 * run.count);
                chain[length++] = next;
                continue;
            }
            size_t own = ends_in_run ? last : next, other = ends_in_run ? next : last;
            is_placed[own] = is_taken[other] = true;
            place(aligner, run.items[own], ids[other]);
            length -= 2;
        }
    }
}

static void place_namesakes(struct aligner *aligner, struct group group) {
    for (size_t i = 0; i < group.count; i++)
        describe(aligner, group.items[i]);
    for (size_t from = 0; from < group.count;) {
        struct group run = run_at(group, from);
        qsort(run.items, run.count, sizeof(void *), by_content);
        from += run.count;
    }
    struct group model = choose_model(group);
    const evd_uuid *ids = model_ids(aligner, model);
    for (size_t from = 0; from < group.count;) {
        struct group run = run_at(group, from);
        bool is_scored =
            run.items != model.items && (aligner->comparison->rules < EVD_RULES_0_4 || model.count <= MOST_SCORED_0_4);
        if (is_scored) place_by_score(aligner, run, model, ids);
        for (size_t i = 0; !is_scored && i < run.count; i++)
            place(aligner, run.items[i], ids[i]);
        from += run.count;
    }
}

static void place_in_order(struct aligner *aligner, struct group group) {
    for (size_t i = 0, ordinal = 0; i < group.count; i++) {
        ordinal = i > 0 && group.items[i - 1]->side == group.items[i]->side ? ordinal + 1 : 0;
        place(aligner, group.items[i], made_id(aligner->comparison->task, group.items[i]->key, ordinal));
    }
}

/* Targets of references are placed before the namesakes that they tell apart. */
enum round { BY_NAME, BY_ANSWERS, BY_REFERENCES, ROUNDS };

static enum round round_of(const struct aligner *aligner, struct group group) {
    bool has_namesakes = false;
    for (size_t i = 1; i < group.count; i++)
        has_namesakes |= group.items[i - 1]->side == group.items[i]->side;
    if (!has_namesakes || aligner->comparison->rules == EVD_RULES_0_2) return BY_NAME;
    for (size_t i = 0; i < group.count; i++)
        for (size_t at = count_below(group.items[i]); at > 0; at--)
            if (is_reference(aligner, group.items[i]->answer + at)) return BY_REFERENCES;
    return BY_ANSWERS;
}

static int by_key(const void *a, const void *b) {
    const struct instance *left = *(struct instance *const *)a, *right = *(struct instance *const *)b;
    int order = evd_uuid_compare(left->key, right->key);
    return order != 0 ? order : (left > right) - (left < right);
}

static int by_frame(const void *a, const void *b) {
    const struct instance *left = *(struct instance *const *)a, *right = *(struct instance *const *)b;
    int order = evd_uuid_compare(left->frame, right->frame);
    return order != 0 ? order : (left > right) - (left < right);
}

/* The level's parents are placed, so its frames say which arms are in one list. */
static void identify_controls(const struct aligner *aligner, struct group level) {
    struct group arms = {EVD_NEW_ARRAY(aligner->arena, struct instance *, level.count + 1), 0};
    for (size_t i = 0; i < level.count; i++)
        if (level.items[i]->arm != NULL) arms.items[arms.count++] = level.items[i];
    qsort(arms.items, arms.count, sizeof(void *), by_frame);
    for (size_t from = 0; from < arms.count;) {
        struct group list = {arms.items + from, 1};
        while (from + list.count < arms.count && evd_uuid_equal(list.items[list.count]->frame, list.items[0]->frame))
            list.count++;
        line_up_controls(list, aligner->arena);
        from += list.count;
    }
    for (size_t i = 0; i < arms.count; i++)
        identify_by_name(aligner, arms.items[i]);
}

/* Place the instances whose paths have this length. Returns whether there are deeper ones. */
static bool place_level(struct aligner *aligner, size_t depth) {
    struct instance **level = EVD_NEW_ARRAY(aligner->arena, struct instance *, aligner->count + 1);
    size_t count = 0;
    bool has_deeper = false;
    for (struct instance *instance = aligner->instances; instance < aligner->instances + aligner->count; instance++) {
        if (instance->answer->path_count >= depth) identify_by_name(aligner, instance);
        if (instance->answer->path_count == depth) level[count++] = instance;
        has_deeper |= instance->answer->path_count > depth;
    }
    if (evd_lineup_is_by_control(aligner->comparison->arms)) identify_controls(aligner, (struct group){level, count});
    qsort(level, count, sizeof(void *), by_key);
    for (enum round round = BY_NAME; round < ROUNDS; round++)
        for (size_t from = 0; from < count;) {
            struct group group = {level + from, 1};
            while (from + group.count < count && evd_uuid_equal(level[from + group.count]->key, level[from]->key))
                group.count++;
            if (round_of(aligner, group) == round)
                (round == BY_NAME ? place_in_order : place_namesakes)(aligner, group);
            from += group.count;
        }
    return has_deeper;
}

static struct evd_alignment *alignment_of(const struct aligner *aligner, struct evd_answer **answers) {
    const struct evd_resolution *resolution = aligner->resolution;
    struct evd_alignment alignment = {.answers = answers,
                                      .placements = aligner->placements,
                                      .placement_count = aligner->count,
                                      .valid_pairs = EVD_NEW_ARRAY(aligner->arena, bool, resolution->pairs.count + 1),
                                      .valid_unpairings = aligner->unpaired};
    evd_uuid_map_init(&alignment.by_origin, aligner->arena, aligner->count);
    for (size_t i = 0; i < aligner->count; i++)
        evd_uuid_map_put(&alignment.by_origin, aligner->placements[i].origin, &aligner->placements[i]);
    for (size_t i = 0; i < resolution->pairs.count; i++) {
        const struct instance *other = evd_uuid_map_get(&aligner->placed, resolution->pairs.items[i].same_as);
        alignment.valid_pairs[i] =
            other != NULL && evd_uuid_equal(other->frame, aligner->uses[i].frame) && !aligner->uses[i].collides;
    }
    return evd_arena_copy(aligner->arena, &alignment, sizeof alignment);
}

static size_t count_elements(const struct evd_comparison *comparison) {
    size_t count = 0;
    for (size_t i = 0; i < comparison->candidate_count; i++)
        for (size_t at = 0; at < comparison->candidates[i].count; at++) {
            const struct evd_annotation_revision *revision = comparison->candidates[i].revisions[at];
            count += evd_answer_is_element(revision->question, revision->path.items, revision->path.count);
        }
    return count;
}

const struct evd_alignment *evd_align(const struct evd_comparison *comparison, const struct evd_resolution *resolution,
                                      struct evd_arena *arena) {
    size_t elements = count_elements(comparison);
    struct aligner aligner = {.comparison = comparison,
                              .resolution = resolution,
                              .arena = arena,
                              .sides = EVD_NEW_ARRAY(arena, struct side, comparison->candidate_count),
                              .instances = EVD_NEW_ARRAY(arena, struct instance, elements + 1),
                              .placements = EVD_NEW_ARRAY(arena, struct evd_placement, elements + 1),
                              .uses = EVD_NEW_ARRAY(arena, struct pair_use, resolution->pairs.count + 1),
                              .unpaired = EVD_NEW_ARRAY(arena, bool, resolution->unpaired.count + 1)};
    struct evd_answer **aligned = EVD_NEW_ARRAY(arena, struct evd_answer *, comparison->candidate_count);
    evd_uuid_map_init(&aligner.placed, arena, elements);
    for (size_t i = 0; i < comparison->candidate_count; i++) {
        aligner.sides[i].candidate = &comparison->candidates[i];
        collect(&aligner, &aligner.sides[i]);
    }
    find_arms(&aligner);
    if (comparison->rules == EVD_RULES_CURRENT) line_up_outcomes(&aligner);
    if (comparison->arms != NULL) follow_links(&aligner, comparison->arms);
    for (size_t depth = 1; place_level(&aligner, depth);)
        depth++;
    for (size_t i = 0; i < comparison->candidate_count; i++) {
        const struct side *side = &aligner.sides[i];
        aligned[i] = EVD_NEW_ARRAY(arena, struct evd_answer, side->candidate->count + 1);
        for (size_t at = 0; at < side->candidate->count; at++)
            aligned[i][at] = renamed(side, &side->answers[at], arena);
    }
    return alignment_of(&aligner, aligned);
}
