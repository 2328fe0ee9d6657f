#include "synthesis/reports/reader/outcome_pins.h"

#include "evidenced/domain/forms/answer.h"
#include "evidenced/records/list.h"

#include <assert.h>

/* Reading an answer costs about thirty times as much as hashing a place. */
enum { MOST_PLACES_PER_PIN = 8 };

struct choosing {
    const struct evd_dataset *dataset;
    struct evd_pins all;
    bool *is_chosen; /* by pin */
    size_t place_count;
};

static struct choosing begin(const struct evd_dataset *dataset, struct evd_pins all, struct evd_arena *arena) {
    return (struct choosing){.dataset = dataset, .all = all, .is_chosen = EVD_NEW_ARRAY(arena, bool, all.count)};
}

/* False if the gold has no such answer. */
static bool choose(struct choosing *choosing, evd_uuid context) {
    const struct evd_pin *pin = evd_pins_find(choosing->all, context);
    choosing->place_count++;
    if (pin != NULL) choosing->is_chosen[pin - choosing->all.items] = true;
    return pin != NULL;
}

static struct evd_pins chosen(const struct choosing *choosing, struct evd_arena *arena) {
    struct evd_pin *pins = EVD_NEW_ARRAY(arena, struct evd_pin, choosing->all.count);
    size_t count = 0;
    for (size_t i = 0; i < choosing->all.count; i++)
        if (choosing->is_chosen[i]) pins[count++] = choosing->all.items[i];
    return (struct evd_pins){pins, count};
}

bool evd_dataset_has_outcome_instances(const struct evd_dataset *dataset) {
    size_t count = 0;
    for (size_t i = 0; i < dataset->question_count; i++) {
        if (dataset->questions[i].measure != EVD_MEASURE_OUTCOME) continue;
        if (dataset->questions[i].kind != EVD_QUESTION_UNIT) return false;
        count++;
    }
    return count == 1;
}

struct evd_pins evd_instance_pins(const struct evd_pin_map *map, struct evd_pins all, struct evd_arena *arena) {
    struct choosing choosing = begin(NULL, all, arena);
    for (size_t i = 0; i < map->instances.count; i++)
        (void)choose(&choosing, map->instances.items[i].context);
    return chosen(&choosing, arena);
}

/* The step of its path that is an outcome, or NULL. */
static const struct evd_path_step *outcome_step(const struct evd_dataset *dataset,
                                                const struct evd_annotation_revision *name) {
    for (const struct evd_path_step *step = name->path.items; step < name->path.items + name->path.count; step++) {
        const struct evd_dataset_question *question = evd_dataset_question(dataset, step->question);
        if (question != NULL && question->measure == EVD_MEASURE_OUTCOME) return step;
    }
    return NULL;
}

struct evd_pins evd_outcome_naming_pins(const struct evd_pin_choice *choice) {
    const struct evd_dataset *dataset = choice->dataset;
    struct choosing choosing = begin(dataset, choice->all, choice->arena);
    for (size_t i = 0; i < choice->names.pins.count; i++) {
        const struct evd_annotation_revision *name = choice->names.revisions[i];
        const struct evd_path_step *outcome = outcome_step(dataset, name);
        if (outcome != NULL && outcome != &name->path.items[name->path.count - 1]) continue;
        (void)choose(&choosing, choice->names.pins.items[i].context);
        for (size_t at = 0; outcome != NULL && at < dataset->question_count; at++)
            if (dataset->questions[at].measure == EVD_MEASURE_LISTED_OUTCOME)
                (void)choose(&choosing,
                             evd_answer_context(dataset->questions[at].id, name->path.items, name->path.count));
    }
    return chosen(&choosing, choice->arena);
}

static bool is_cheaper_to_read_all(const struct choosing *choosing) {
    return choosing->place_count > MOST_PLACES_PER_PIN * choosing->all.count;
}

/* The answers at this path, and below the options that they choose. `unit` is the question of the innermost instance.
 * `path` has room for EVD_LIMIT_QUESTION_DEPTH. */
static void choose_row(struct choosing *choosing, struct evd_text unit, struct evd_path_step *path, size_t depth) {
    for (size_t i = 0; i < choosing->dataset->question_count && !is_cheaper_to_read_all(choosing); i++) {
        const struct evd_dataset_question *question = &choosing->dataset->questions[i];
        if (!evd_text_equal(question->unit, unit)) continue;
        (void)choose(choosing, evd_answer_context(question->id, path, depth));
        if (question->kind != EVD_QUESTION_MULTICHOICE || depth == EVD_LIMIT_QUESTION_DEPTH) continue;
        for (size_t at = 0; at < question->option_count; at++) {
            path[depth] = (struct evd_path_step){.question = question->id, .element = question->options[at].id};
            if (choose(choosing, evd_answer_context(question->id, path, depth + 1)))
                choose_row(choosing, unit, path, depth + 1);
        }
    }
}

static bool is_unwanted(const struct evd_element *element, const struct evd_review_data *data,
                        struct evd_arena *arena) {
    if (element->question == NULL || element->question->measure != EVD_MEASURE_OUTCOME) return false;
    const struct evd_term outcome = evd_outcome_term(element->identity->outcome, element->name, arena);
    return evd_uuid_map_get(&data->outcomes, outcome.key) == NULL;
}

static bool is_among(struct evd_texts ids, struct evd_text id) {
    for (size_t i = 0; i < ids.count; i++)
        if (evd_text_equal(ids.items[i], id)) return true;
    return false;
}

struct evd_pins evd_outcome_pins(const struct evd_pin_choice *choice, const struct evd_elements *named,
                                 const struct evd_review_data *data) {
    struct choosing choosing = begin(choice->dataset, choice->all, choice->arena);
    struct evd_path_step path[EVD_LIMIT_QUESTION_DEPTH];
    struct evd_texts unwanted = {0};
    for (size_t i = 0; i < named->count; i++)
        if (is_unwanted(&named->items[i], data, choice->arena))
            *EVD_LIST_APPEND(choice->arena, unwanted) = named->items[i].id;
    if (unwanted.count == 0) return choice->all;
    choose_row(&choosing, EVD_TEXT(""), path, 0);
    for (size_t i = 0; i < choice->names.pins.count; i++) {
        const struct evd_annotation_revision *name = choice->names.revisions[i];
        const struct evd_path_step *outcome = outcome_step(choice->dataset, name);
        if (name->path.count == 0 || (outcome != NULL && is_among(unwanted, outcome->element))) continue;
        assert(name->path.count <= EVD_LIMIT_QUESTION_DEPTH);
        memcpy(path, name->path.items, name->path.count * sizeof *path);
        (void)choose(&choosing, choice->names.pins.items[i].context);
        choose_row(&choosing, name->question, path, name->path.count);
    }
    return is_cheaper_to_read_all(&choosing) ? choice->all : chosen(&choosing, choice->arena);
}
