#include "evidenced/base/array.h"
#include "evidenced/domain/forms/elements.h"
#include "evidenced/records/list.h"
#include "evidenced/synthesis/domain/analysis/plan.h"
#include "evidenced/synthesis/domain/imported/spelling.h"
#include "synthesis/domain/imported/mapping.h"

#include <assert.h>

#define ROW_NAME "Result" /* all rows have one name, so that reconciliation pairs them by their arms */
#define NUMBERS                                                                                                        \
    (EVD_ARM_RESULTS | EVD_STUDY_RESULTS | EVD_INTERVAL_LIMITS | EVD_MEDIAN_SPREADS | EVD_MEASURES(PARTICIPANTS) |     \
     EVD_MEASURES(SD) | EVD_MEASURES(SE) | EVD_MEASURES(PERSON_TIME))

enum { QUOTED_BYTES = 80 };

/* The study itself, or an instance. */
struct place {
    const struct place *parent;
    const struct evd_question *unit;
    struct evd_path_step *path;
    size_t depth;
    evd_uuid id;
};

/* What is being entered. Any part may be absent. */
struct subject {
    const struct evd_imported_outcome *outcome;
    const struct evd_imported_result *result;
    const struct evd_imported_arm *arm;
    uint64_t taken; /* the measures that have an answer or an instance */
};

struct entry {
    const struct evd_imported_mapping *mapping;
    const struct evd_imported_study *study;
    struct evd_arena *arena;
    struct place root;
    struct evd_uuid_map values; /* by context */
    struct evd_imported_answers answers;
};

static void omit(struct entry *entry, const struct evd_imported_result *result, struct evd_text reason) {
    struct evd_imported_omission omission = {.where = entry->study->label, .reason = reason};
    if (result != NULL)
        omission.where =
            evd_names_join(omission.where, ", ", entry->mapping->review->outcomes[result->outcome].name, entry->arena);
    if (result != NULL && result->row > 0)
        omission.where = evd_text_print(entry->arena, EVD_TEXT_FMT " (row %lld)", EVD_TEXT_ARG(omission.where),
                                        (long long)result->row);
    *EVD_ARRAY_APPEND(entry->arena, entry->answers.omissions, entry->answers.omission_count) = omission;
}

static void omit_value(struct entry *entry, const struct evd_imported_result *result, struct evd_text name,
                       struct evd_text text) {
    omit(entry, result,
         evd_text_print(entry->arena, "The form does not take “" EVD_TEXT_FMT "” as “" EVD_TEXT_FMT "”.",
                        EVD_TEXT_ARG(evd_text_cut(text, QUOTED_BYTES)), EVD_TEXT_ARG(name)));
}

static bool has_text(struct evd_text text) {
    return text.size_bytes > 0 && evd_text_trim(text).size_bytes > 0;
}

static const struct evd_answer_value *value_at(const struct entry *entry, const struct place *place,
                                               struct evd_text question) {
    return evd_uuid_map_get(&entry->values, evd_answer_context(question, place->path, place->depth));
}

static const struct place *enclosing(const struct place *place, const struct evd_question *unit) {
    while (place != NULL && place->unit != unit)
        place = place->parent;
    return place;
}

static bool is_asked(const struct entry *entry, const struct place *place, const struct evd_question *question) {
    const struct evd_definition *definition = entry->mapping->definition;
    if (question->parent == NULL) return true;
    const struct evd_question *parent = evd_definition_question(definition, question->parent->question);
    assert(parent != NULL); /* the definition was checked */
    if (parent->kind.value == EVD_QUESTION_UNIT) return true;
    const struct place *outer = enclosing(place, evd_question_within(definition, parent));
    const struct evd_answer_value *value = outer == NULL ? NULL : value_at(entry, outer, parent->id);
    if (value == NULL || question->parent->any_of.count == 0) return value != NULL;
    struct evd_text given = value->kind == EVD_ANSWER_TEXTS ? value->texts.items[0] : value->text;
    if (value->kind == EVD_ANSWER_BOOLEAN) given = value->boolean ? EVD_TEXT("true") : EVD_TEXT("false");
    return evd_texts_contain(question->parent->any_of, given);
}

/* False if the place has another answer already. */
static bool put(struct entry *entry, const struct place *place, const struct evd_question *question,
                struct evd_answer_value value, struct evd_text notes) {
    const evd_uuid context = evd_answer_context(question->id, place->path, place->depth);
    const struct evd_answer_value *earlier = evd_uuid_map_get(&entry->values, context);
    if (earlier != NULL) return question->kind.value == EVD_QUESTION_UNIT || evd_answer_value_equal(earlier, &value);
    struct evd_answer_value *copy = evd_arena_copy(entry->arena, &value, sizeof value);
    const struct evd_answer answer = {.question = question->id,
                                      .path = place->path,
                                      .path_count = place->depth,
                                      .value = copy,
                                      .notes = evd_text_cut(notes, EVD_LIMIT_TEXT_BYTES)};
    evd_uuid_map_put(&entry->values, context, copy);
    *EVD_LIST_APPEND(entry->arena, entry->answers) = answer;
    return true;
}

static bool put_text(struct entry *entry, const struct place *place, const struct evd_question *question,
                     struct evd_text text, struct evd_text notes) {
    struct evd_answer_value value;
    return question != NULL && is_asked(entry, place, question) &&
           evd_imported_value_of(entry->mapping, question, text, entry->arena, &value) &&
           put(entry, place, question, value, notes);
}

/* NULL if the form does not ask for it there. Instances with one name and variant are the same. */
static const struct place *instance_in(struct entry *entry, const struct place *parent, const struct evd_question *unit,
                                       struct evd_text name, evd_uuid variant) {
    if (unit->kind.value != EVD_QUESTION_UNIT || !has_text(name) || !is_asked(entry, parent, unit)) return NULL;
    const evd_uuid key = evd_term_of(name, entry->arena).key;
    const struct evd_text parts[] = {evd_uuid_part(&parent->id), unit->id, evd_uuid_part(&key),
                                     evd_uuid_part(&variant)};
    struct place *place = EVD_NEW(entry->arena, struct place);
    char *element = evd_arena_alloc(entry->arena, EVD_UUID_TEXT_BYTES + 1);
    *place = (struct place){.parent = parent,
                            .unit = unit,
                            .path = EVD_NEW_ARRAY(entry->arena, struct evd_path_step, parent->depth + 1),
                            .depth = parent->depth + 1,
                            .id = evd_uuid_derive("importedInstance", parts, EVD_COUNT_OF(parts))};
    evd_uuid_format(place->id, element);
    for (size_t i = 0; i < parent->depth; i++)
        place->path[i] = parent->path[i];
    place->path[parent->depth] = (struct evd_path_step){.question = unit->id, .element = evd_text_from(element)};
    const struct evd_answer_value value = {.kind = EVD_ANSWER_TEXT,
                                           .text = evd_text_cut(evd_text_trim(name), EVD_LIMIT_RESULT_NAME_BYTES)};
    return put(entry, place, unit, value, (struct evd_text){0}) ? place : NULL;
}

/* Arms. */

static const struct evd_imported_arm *arm_at(const struct entry *entry, size_t at) {
    assert(at == EVD_IMPORTED_NONE || at < entry->study->arm_count);
    return at == EVD_IMPORTED_NONE ? NULL : &entry->study->arms[at];
}

static struct evd_answer_value reference_to(const struct entry *entry, const struct place *instance) {
    const struct evd_text *element = &instance->path[instance->depth - 1].element;
    return (struct evd_answer_value){.kind = EVD_ANSWER_TEXTS,
                                     .texts = {evd_arena_copy(entry->arena, element, sizeof *element), 1}};
}

/* Adds an arm's instance, and answers whether it is a control. */
static const struct place *plain_arm_in(struct entry *entry, const struct place *parent,
                                        const struct evd_question *unit, const struct evd_imported_arm *arm) {
    const struct evd_imported_mapping *mapping = entry->mapping;
    const struct place *place = arm == NULL ? NULL : instance_in(entry, parent, unit, arm->name, evd_uuid_nil());
    for (size_t i = 0; place != NULL && i < mapping->measuring_count; i++) {
        const struct evd_question *each = mapping->measuring[i].question;
        if (mapping->measuring[i].within == unit && evd_question_measure(each) == EVD_MEASURE_CONTROL)
            (void)put_text(entry, place, each, arm->is_control ? EVD_TEXT("yes") : EVD_TEXT("no"), EVD_TEXT(""));
    }
    return place;
}

/* Answers the arm's questions that refer to another arm as its control, or as its sham. */
static void name_arm(struct entry *entry, const struct place *place, enum evd_measure measure, size_t other) {
    const struct evd_imported_mapping *mapping = entry->mapping;
    const struct place *named = plain_arm_in(entry, place->parent, place->unit, arm_at(entry, other));
    for (size_t i = 0; named != NULL && i < mapping->measuring_count; i++) {
        const struct evd_question *each = mapping->measuring[i].question;
        if (mapping->measuring[i].within == place->unit && evd_question_measure(each) == measure &&
            evd_text_equal(each->target, place->unit->id) && is_asked(entry, place, each))
            (void)put(entry, place, each, reference_to(entry, named), EVD_TEXT(""));
    }
}

static const struct place *arm_in(struct entry *entry, const struct place *parent, const struct evd_question *unit,
                                  const struct evd_imported_arm *arm) {
    const struct place *place = plain_arm_in(entry, parent, unit, arm);
    if (arm == NULL || place == NULL) return NULL;
    name_arm(entry, place, EVD_MEASURE_CONTROL, arm->control);
    if (arm->has_sham) name_arm(entry, place, EVD_MEASURE_SHAM, arm->sham);
    return place;
}

static bool put_reference(struct entry *entry, const struct place *place, const struct evd_question *question,
                          const struct subject *subject) {
    const struct evd_definition *definition = entry->mapping->definition;
    const enum evd_measure measure = evd_question_measure(question);
    const struct evd_question *target = evd_definition_question(definition, question->target);
    const struct place *parent = enclosing(place, evd_question_within(definition, target)), *named = NULL;
    if (subject->result == NULL || parent == NULL || !is_asked(entry, place, question)) return false;
    if (measure == EVD_MEASURE_ARM || measure == EVD_MEASURE_TREATMENT)
        named = arm_in(entry, parent, target, subject->arm);
    if (measure == EVD_MEASURE_COMPARATOR)
        named = arm_in(entry, parent, target, arm_at(entry, subject->result->comparator));
    return named != NULL && put(entry, place, question, reference_to(entry, named), EVD_TEXT(""));
}

/* Results. */

static struct evd_text name_in(const struct evd_names *names, int value) {
    return value == 0 ? EVD_TEXT("") : evd_name_text(names, evd_name_of(value));
}

/*
 * The imported text for the question with this measure, from the subject's study, outcome or result. Arms are not
 * covered.
 */
static struct evd_text text_of(const struct entry *entry, const struct subject *subject, enum evd_measure measure) {
    const struct evd_imported_outcome *outcome = subject->outcome;
    const struct evd_imported_result *result = subject->result;
    if (measure == EVD_MEASURE_DESIGN) return entry->study->design;
    if (measure == EVD_MEASURE_CLUSTER_SIZE) return entry->study->cluster_size;
    if (measure == EVD_MEASURE_ICC) return entry->study->icc;
    if (outcome == NULL) return EVD_TEXT("");
    if (measure == EVD_MEASURE_OUTCOME || measure == EVD_MEASURE_LISTED_OUTCOME)
        return evd_imported_outcome_name(entry->mapping, outcome->name, entry->arena);
    if (measure == EVD_MEASURE_FORMAT) return name_in(&evd_names_outcome_format, outcome->format);
    if (measure == EVD_MEASURE_SCALE) return outcome->unit;
    if (measure == EVD_MEASURE_DIRECTION) return name_in(&evd_names_benefit_direction, outcome->better);
    if (measure == EVD_MEASURE_SCORE) return name_in(&evd_names_score_type, outcome->score);
    if (measure == EVD_MEASURE_ESTIMATE_TYPE && outcome->is_ratio_of_means) return EVD_TEXT("ratioOfMeans");
    if (measure == EVD_MEASURE_ESTIMATE_TYPE) return name_in(&evd_names_effect_measure, outcome->estimate_type);
    if (measure == EVD_MEASURE_CI_LEVEL) return outcome->ci_level;
    if (result == NULL) return EVD_TEXT("");
    if (measure == EVD_MEASURE_TIME) return result->time;
    if (measure == EVD_MEASURE_SUBGROUP) return result->subgroup;
    if (measure == EVD_MEASURE_EFFECT && result->effect > 0) return evd_text_print(entry->arena, "%zu", result->effect);
    if (measure == EVD_MEASURE_EXPERIMENT) return result->experiment;
    if (measure == EVD_MEASURE_ADJUSTED_FOR) return result->adjusted_for;
    return evd_measure_is_in(measure, NUMBERS) ? result->numbers[measure] : EVD_TEXT("");
}

/* The number without which it is no result. */
static enum evd_measure leading_measure(enum evd_outcome_format format) {
    static const enum evd_measure leading[EVD_END_OF_outcome_format] = {
        [EVD_REPORTED_AS_EVENTS] = EVD_MEASURE_EVENTS,
        [EVD_REPORTED_AS_MEAN_SD] = EVD_MEASURE_MEAN,
        [EVD_REPORTED_AS_MEAN_SE] = EVD_MEASURE_MEAN,
        [EVD_REPORTED_AS_MEAN_CI] = EVD_MEASURE_MEAN,
        [EVD_REPORTED_AS_MEDIAN] = EVD_MEASURE_MEDIAN,
        [EVD_REPORTED_AS_RATE] = EVD_MEASURE_EVENT_COUNT,
        [EVD_REPORTED_AS_ESTIMATE] = EVD_MEASURE_ESTIMATE,
        [EVD_REPORTED_AS_PROPORTION] = EVD_MEASURE_CASES,
        [EVD_REPORTED_AS_INCIDENCE] = EVD_MEASURE_CASES,
        [EVD_REPORTED_AS_CORRELATION] = EVD_MEASURE_CORRELATION,
        [EVD_REPORTED_AS_DIAGNOSTIC] = EVD_MEASURE_TRUE_POSITIVES};
    return leading[format];
}

/* A reviewer does not repeat the unit and the direction that the review's list gives. */
static bool is_inherited(const struct entry *entry, const struct place *place, enum evd_measure measure,
                         const struct subject *subject) {
    const struct evd_question *list = entry->mapping->first[EVD_MEASURE_LISTED_OUTCOME];
    if (list == NULL || (measure != EVD_MEASURE_SCALE && measure != EVD_MEASURE_DIRECTION)) return false;
    const struct evd_answer_value *chosen = value_at(entry, place, list->id);
    const struct evd_listed_outcome *listed =
        chosen == NULL ? NULL : evd_question_find_option(list, chosen->text)->outcome;
    if (listed == NULL) return false;
    assert(subject->outcome != NULL); /* only an outcome gives a scale or a direction */
    /* A converted result takes its sign only from a direction that is answered. */
    if (measure == EVD_MEASURE_DIRECTION && evd_imported_outcome_converts_counts(subject->outcome)) return false;
    const struct evd_text unit = evd_text_trim(subject->outcome->unit);
    bool has_own_unit = unit.size_bytes > 0 && !evd_imported_spelling_equal(unit, listed->unit, entry->arena);
    return !has_own_unit && (measure == EVD_MEASURE_SCALE || listed->direction.value == (int)subject->outcome->better);
}

/* Answers the measuring questions that are asked directly in the place. */
static void fill(struct entry *entry, const struct place *place, struct subject *subject) {
    const struct evd_imported_mapping *mapping = entry->mapping;
    for (size_t i = 0; i < mapping->measuring_count; i++) {
        const struct evd_question *question = mapping->measuring[i].question;
        const enum evd_measure measure = evd_question_measure(question);
        if (mapping->measuring[i].within != place->unit) continue;
        const struct evd_text text = text_of(entry, subject, measure);
        bool has_note = subject->result != NULL && measure == leading_measure(subject->outcome->format);
        bool is_taken = question->kind.value == EVD_QUESTION_REFERENCE
                            ? put_reference(entry, place, question, subject)
                            : has_text(text) && (is_inherited(entry, place, measure, subject) ||
                                                 put_text(entry, place, question, text,
                                                          has_note ? subject->result->note : EVD_TEXT("")));
        if (is_taken) subject->taken |= EVD_MEASURE_BIT(measure);
    }
}

/*
 * A key that distinguishes instances of one name. It is made from their descriptions or, for a row of results, from its
 * position in the file.
 */
static evd_uuid variant_of(const struct entry *entry, const struct evd_question *unit, const struct subject *subject,
                           bool is_row) {
    const struct evd_imported_mapping *mapping = entry->mapping;
    const uint64_t position = is_row ? (uint64_t)(subject->result - entry->study->results) + 1 : 0;
    evd_uuid variant = evd_uuid_derive("variant", &(struct evd_text){(const char *)&position, sizeof position}, 1);
    for (size_t i = 0; !is_row && i < mapping->measuring_count; i++) {
        const enum evd_measure measure = evd_question_measure(mapping->measuring[i].question);
        if (mapping->measuring[i].within != unit || evd_measure_is_in(measure, NUMBERS)) continue;
        const struct evd_text text =
            measure == EVD_MEASURE_ARM && subject->arm != NULL ? subject->arm->name : text_of(entry, subject, measure);
        if (has_text(text)) variant = evd_uuid_derive("variant", (struct evd_text[]){evd_uuid_part(&variant), text}, 2);
    }
    return variant;
}

static struct evd_text instance_name(const struct entry *entry, const struct evd_question *unit,
                                     const struct subject *subject, bool is_innermost) {
    const enum evd_measure measure = evd_question_measure(unit);
    const struct evd_text text = text_of(entry, subject, measure);
    if (has_text(text)) return text;
    if (measure == EVD_MEASURE_TIME) return EVD_TEXT(EVD_IMPORTED_NO_TIME);
    if (!is_innermost) return unit->label;
    if (subject->result != NULL) return EVD_TEXT(ROW_NAME);
    return subject->outcome != NULL ? text_of(entry, subject, EVD_MEASURE_OUTCOME) : EVD_TEXT("All results");
}

/* The place where the question is asked about the subject, with all that describes it. NULL if there is none. */
static const struct place *enter(struct entry *entry, const struct evd_question *question, struct subject *subject) {
    const struct evd_question *frame[EVD_LIMIT_QUESTION_DEPTH];
    const size_t depth = evd_definition_frame(entry->mapping->definition, question, frame);
    const struct place *place = &entry->root;
    fill(entry, place, subject);
    for (size_t i = 0; i < depth; i++) {
        const enum evd_measure measure = evd_question_measure(frame[i]);
        bool is_row = i + 1 == depth && measure == EVD_NONE_OF_measure && subject->result != NULL;
        place = measure == EVD_MEASURE_ARM
                    ? arm_in(entry, place, frame[i], subject->arm)
                    : instance_in(entry, place, frame[i], instance_name(entry, frame[i], subject, i + 1 == depth),
                                  variant_of(entry, frame[i], subject, is_row));
        if (place == NULL) return NULL;
        subject->taken |= EVD_MEASURE_BIT(measure);
        fill(entry, place, subject);
    }
    return place;
}

static void add_untaken(struct entry *entry, struct evd_text name) {
    const struct evd_question *list = entry->mapping->first[EVD_MEASURE_LISTED_OUTCOME];
    struct evd_imported_answers *answers = &entry->answers;
    struct evd_untaken_outcome outcome = {.name = evd_text_cut(evd_text_trim(name), EVD_LIMIT_RESULT_NAME_BYTES)};
    struct evd_answer_value picked;
    if (!has_text(name)) return;
    if (list != NULL && evd_imported_value_of(entry->mapping, list, name, entry->arena, &picked) &&
        evd_question_find_option(list, picked.text)->outcome != NULL)
        outcome.option = picked.text;
    for (size_t i = 0; i < answers->untaken_count; i++)
        if (evd_text_equal(answers->untaken[i].name, outcome.name)) return;
    if (answers->untaken_count < EVD_IMPORTED_OUTCOMES)
        *EVD_ARRAY_APPEND(entry->arena, answers->untaken, answers->untaken_count) = outcome;
}

/* A result's description may be asked in its row, or in its time point or outcome. */
static void add_values(struct entry *entry, const struct place *place, size_t owner) {
    const struct evd_imported_mapping *mapping = entry->mapping;
    assert(entry->study->arms != NULL || entry->study->arm_count == 0);
    const struct evd_imported_values values = evd_imported_values_of(entry->study, owner);
    for (size_t i = 0; i < values.count; i++) {
        const struct evd_imported_value *value = &values.items[i];
        assert(value->characteristic < mapping->review->characteristic_count);
        const struct evd_question *question = mapping->characteristics[value->characteristic];
        const struct place *asked =
            question == NULL ? NULL : enclosing(place, evd_question_within(mapping->definition, question));
        if (!has_text(value->text) || (asked != NULL && put_text(entry, asked, question, value->text, EVD_TEXT(""))))
            continue;
        if (!evd_imported_value_is_unstated(mapping->review, value)) /* an empty answer says that too */
            omit_value(entry, NULL, mapping->review->characteristics[value->characteristic].label, value->text);
    }
}

/* False if it is left out, or lacks the number without which it is no result. */
static bool add_result(struct entry *entry, const struct evd_imported_result *result) {
    const struct evd_imported_review *review = entry->mapping->review;
    assert(result->outcome < review->outcome_count);
    struct subject subject = {
        .outcome = &review->outcomes[result->outcome], .result = result, .arm = arm_at(entry, result->arm)};
    const enum evd_measure leading = leading_measure(subject.outcome->format);
    const struct evd_question *question = entry->mapping->first[leading];
    if (subject.arm == NULL && evd_measure_is_in(leading, EVD_ARM_RESULTS)) {
        omit(entry, result, EVD_TEXT("The result names no arm."));
        return false;
    }
    const struct place *place = question == NULL ? NULL : enter(entry, question, &subject);
    if (place == NULL) {
        omit(entry, result, EVD_TEXT("The form has no question for this kind of result."));
        return false;
    }
    add_values(entry, place, entry->study->arm_count + 1 + (size_t)(result - entry->study->results));
    const uint64_t wanted = NUMBERS | EVD_MEASURES(EFFECT) | EVD_MEASURES(TIME) | EVD_MEASURES(SUBGROUP) |
                            EVD_MEASURES(SCALE) | EVD_MEASURES(ESTIMATE_TYPE) | EVD_MEASURES(CI_LEVEL) |
                            EVD_MEASURES(ADJUSTED_FOR);
    for (enum evd_measure measure = EVD_MEASURE_ARM; measure < EVD_END_OF_measure; measure++) {
        const struct evd_text text = text_of(entry, &subject, measure);
        if (evd_measure_is_in(measure, wanted & ~subject.taken) && has_text(text))
            omit_value(entry, result, name_in(&evd_names_measure, measure), text);
    }
    return evd_measure_is_in(leading, subject.taken) || !has_text(text_of(entry, &subject, leading));
}

/* Risk of bias. */

static bool judge(struct entry *entry, const struct evd_imported_judgement *judgement,
                  const struct evd_imported_outcome *outcome) {
    const struct evd_question *question = entry->mapping->domains[judgement->domain],
                              *support = entry->mapping->supports[judgement->domain];
    const struct evd_text reasons = evd_text_cut(judgement->support, EVD_LIMIT_TEXT_BYTES);
    const struct place *place = enter(entry, question, &(struct subject){.outcome = outcome});
    if (place == NULL) return false;
    bool is_judged = !has_text(judgement->judgement) ||
                     put_text(entry, place, question, judgement->judgement, support == NULL ? reasons : EVD_TEXT(""));
    return is_judged &&
           (support == NULL || !has_text(reasons) || put_text(entry, place, support, reasons, EVD_TEXT("")));
}

/* Where the form judges each result, a judgement holds for all of the study's outcomes that it names. */
static bool judge_outcomes(struct entry *entry, const struct evd_imported_judgement *judgement, const size_t *reported,
                           size_t reported_count) {
    const struct evd_imported_outcome *outcomes = entry->mapping->review->outcomes, other = {.name = judgement->result};
    const struct evd_imported_outcome *named = has_text(judgement->result) ? &other : NULL;
    const struct evd_question *within =
        evd_question_within(entry->mapping->definition, entry->mapping->domains[judgement->domain]);
    if (judgement->outcome != EVD_IMPORTED_NONE) named = &outcomes[judgement->outcome];
    if (within == NULL) return judge(entry, judgement, named);
    bool is_reported = false, is_taken = true;
    for (size_t i = 0; i < reported_count; i++) {
        if (named != NULL && !evd_text_equal_ignoring_case(named->name, outcomes[reported[i]].name)) continue;
        is_reported = true;
        is_taken &= judge(entry, judgement, &outcomes[reported[i]]);
    }
    if (is_reported) return is_taken;
    return (named != NULL || evd_question_measure(within) != EVD_MEASURE_OUTCOME) && judge(entry, judgement, named);
}

static void add_judgements(struct entry *entry) {
    const struct evd_imported_study *study = entry->study;
    const struct evd_imported_review *review = entry->mapping->review;
    bool *is_seen = EVD_NEW_ARRAY(entry->arena, bool, review->outcome_count);
    size_t *reported = EVD_NEW_ARRAY(entry->arena, size_t, study->result_count), reported_count = 0;
    for (size_t i = 0; i < study->result_count; i++) {
        if (!is_seen[study->results[i].outcome]) reported[reported_count++] = study->results[i].outcome;
        is_seen[study->results[i].outcome] = true;
    }
    for (size_t i = 0; i < study->judgement_count && entry->answers.count <= EVD_LIMIT_PINS; i++) {
        const struct evd_imported_judgement *each = &study->judgements[i];
        assert(each->domain < review->bias_domain_count);
        if (review->bias_domains[each->domain].is_left_out) continue;
        const bool is_taken =
            entry->mapping->domains[each->domain] != NULL && judge_outcomes(entry, each, reported, reported_count);
        /* A form may say "Not applicable" by not asking. */
        if (!is_taken && evd_imported_judgement_named(each->judgement) != EVD_JUDGEMENT_NOT_APPLICABLE)
            omit_value(entry, NULL, review->bias_domains[each->domain].name, each->judgement);
    }
}

/* The study. */

static void add_description(struct entry *entry) {
    const struct evd_imported_mapping *mapping = entry->mapping;
    const struct evd_imported_study *study = entry->study;
    fill(entry, &entry->root, &(struct subject){0});
    add_values(entry, &entry->root, study->arm_count);
    for (size_t i = 0; mapping->arms != NULL && i < study->arm_count && entry->answers.count <= EVD_LIMIT_PINS; i++) {
        const struct place *arm = arm_in(entry, &entry->root, mapping->arms, &study->arms[i]);
        if (arm != NULL) add_values(entry, arm, i);
        if (study->arms[i].has_sham && mapping->first[EVD_MEASURE_SHAM] == NULL)
            omit_value(entry, NULL, EVD_TEXT("sham"), study->arms[study->arms[i].sham].name);
    }
}

struct evd_imported_answers evd_imported_study_answers(const struct evd_imported_mapping *mapping,
                                                       const struct evd_imported_study *study, evd_uuid seed,
                                                       struct evd_arena *arena) {
    struct entry entry = {.mapping = mapping, .study = study, .arena = arena, .root.id = seed};
    const size_t expected = 16 + study->value_count + 8 * study->result_count + 2 * study->judgement_count;
    evd_uuid_map_init(&entry.values, arena, expected < EVD_LIMIT_PINS ? expected : EVD_LIMIT_PINS);
    add_description(&entry);
    for (size_t i = 0; i < study->result_count && entry.answers.count <= EVD_LIMIT_PINS; i++)
        if (!add_result(&entry, &study->results[i]))
            add_untaken(&entry, mapping->review->outcomes[study->results[i].outcome].name);
    for (size_t i = 0; i < study->unread_outcome_count; i++)
        add_untaken(&entry, study->unread_outcomes[i]);
    add_judgements(&entry);
    return entry.answers;
}
