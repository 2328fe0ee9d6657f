/* The results in one block of one row. */
#include "evidenced/base/array.h"
#include "evidenced/domain/studies/origin.h"
#include "synthesis/formats/sheets/apply/apply.h"
#include "synthesis/formats/sheets/apply/spellings.h"

#include <math.h>

/* Without a column of outcomes, the name comes from the sheet, the proposal or the file. A person may change it. */
static struct evd_text outcome_of_sheet(struct evd_sheet_reader *reader, const struct evd_result_sheet *sheet,
                                        struct evd_text proposed) {
    const struct evd_text id = evd_sheet_question_id(reader, "outcome", sheet->name),
                          *asked = evd_sheet_asked(reader, id);
    if (asked != NULL) return asked->size_bytes > 0 ? *asked : EVD_TEXT(EVD_UNNAMED_OUTCOME);
    const struct evd_text names[] = {sheet->name, until(reader->file->name, ".")};
    struct evd_text name = evd_text_from(reader->file->needs_outcome_names ? "" : EVD_UNNAMED_OUTCOME);
    for (size_t i = EVD_COUNT_OF(names); i-- > 0;) {
        const struct evd_text word = head(names[i], span_letters(names[i]));
        bool is_generic = is_listed(word, "sheet|tabelle|feuil|hoja|planilha|foglio|blad|book|data|dat|dataset|results|"
                                          "extraction|meta|table|untitled");
        if (evd_sheet_name(reader, names[i]).size_bytes > 0 && (!is_generic || (i == 0 && reader->table_count > 1)))
            name = evd_sheet_name(reader, names[i]);
    }
    if (reader->table_count == 1 && proposed.size_bytes > 0) name = proposed;
    reader->renamed_from = name.size_bytes > 0 ? name : EVD_TEXT(EVD_UNNAMED_OUTCOME);
    const struct evd_imported_question question = {.id = id, .answer = name};
    reader->renamed_to = evd_sheet_ask_at(reader, sheet, NULL, NULL, question, ": what is its outcome called?");
    return outcome_of_sheet(reader, sheet, proposed);
}

struct evd_text evd_sheet_outcome_name(struct evd_sheet_reader *reader, const struct evd_sheet_place *place,
                                       const struct evd_sheet_block *block) {
    struct evd_recipe *recipe = block->recipe;
    if (recipe->latest_name.size_bytes > 0 && evd_text_equal(recipe->latest_row_name, place->outcome))
        return recipe->latest_name;
    struct evd_text name = evd_sheet_whole_name(reader, block->slots[0]->of[EVD_HOLDS_OUTCOME],
                                                evd_sheet_outcome_spelling(reader, place->outcome));
    recipe->has_named_rows |= name.size_bytes > 0;
    if (name.size_bytes == 0 && recipe->given_outcome.size_bytes == 0)
        recipe->given_outcome = outcome_of_sheet(reader, place->sheet, recipe->likely_outcome);
    name = evd_sheet_first_spelling(reader, "outcome", name.size_bytes > 0 ? name : recipe->given_outcome);
    recipe->latest_row_name = place->outcome;
    return recipe->latest_name = name;
}

static void take_pool(const struct evd_recipe *recipe, struct evd_imported_outcome *outcome) {
    const struct evd_scale pool = evd_scale_named(recipe->pool);
    outcome->measure = pool.measure;
    outcome->pools_ratio_of_means = pool.is_ratio_of_means;
}

/* What all results of the block have in common. */
static struct evd_sheet_result describe(struct evd_sheet_reader *reader, const struct evd_sheet_place *place,
                                        const struct evd_sheet_block *block) {
    struct evd_sheet_result common = {.outcome.name = evd_sheet_outcome_name(reader, place, block),
                                      .result = {.arm = EVD_IMPORTED_NONE,
                                                 .comparator = EVD_IMPORTED_NONE,
                                                 .sheet = place->sheet->name,
                                                 .row = place->row->number}};
    take_pool(block->recipe, &common.outcome);
    evd_sheet_qualify(reader, place, block, &common);
    return common;
}

/* Empty if neither the row nor the recipe names it. */
static struct evd_text arm_name(const struct evd_sheet_reader *reader, const struct evd_sheet_place *place,
                                const struct evd_sheet_block *block, size_t group) {
    const struct evd_recipe_source source = block->slots[group]->of[EVD_HOLDS_ARM];
    return evd_sheet_whole_name(reader, source, evd_sheet_row_name(reader, place, source, false));
}

static void name_arm(struct evd_sheet_reader *reader, const struct evd_sheet_place *place,
                     const struct evd_sheet_block *block, size_t group, struct evd_sheet_result *result) {
    if (group != 0) {
        result->arm = arm_name(reader, place, block, group);
        if (result->arm.size_bytes == 0) result->arm = block->groups[group].name;
        result->side = block->groups[group].side;
        return;
    }
    result->arm = evd_sheet_whole_name(reader, block->slots[0]->of[EVD_HOLDS_ARM], place->arm);
    result->side = evd_sheet_side(reader, place);
    if (result->arm.size_bytes == 0 && result->side != EVD_SIDE_NONE)
        result->arm = evd_text_from(result->side == EVD_SIDE_CONTROL ? "Control" : "Intervention");
}

static void take_events(const struct evd_sheet_reader *reader, const struct evd_sheet_column *const *columns,
                        const struct evd_sheet_numbers *numbers, struct evd_sheet_result *result) {
    struct evd_text *taken = result->result.numbers;
    const struct evd_text events = numbers->of[EVD_HOLDS_EVENTS];
    bool has_arm = result->arm.size_bytes > 0;
    result->outcome.score = 0;
    if (numbers->of[EVD_HOLDS_PERSON_TIME].size_bytes > 0 ||
        (columns[EVD_HOLDS_PERSON_TIME] != NULL && columns[EVD_HOLDS_PARTICIPANTS] == NULL)) {
        result->outcome.format = has_arm ? EVD_REPORTED_AS_RATE : EVD_REPORTED_AS_INCIDENCE;
        taken[has_arm ? EVD_MEASURE_EVENT_COUNT : EVD_MEASURE_CASES] = events;
        taken[EVD_MEASURE_PERSON_TIME] = numbers->of[EVD_HOLDS_PERSON_TIME];
        return;
    }
    result->outcome.format = has_arm ? EVD_REPORTED_AS_EVENTS : EVD_REPORTED_AS_PROPORTION;
    taken[has_arm ? EVD_MEASURE_EVENTS : EVD_MEASURE_CASES] = events;
    taken[EVD_MEASURE_PARTICIPANTS] =
        numbers->of[EVD_HOLDS_NON_EVENTS].size_bytes == 0
            ? numbers->of[EVD_HOLDS_PARTICIPANTS]
            : evd_text_print(reader->arena, "%.0f",
                             evd_sheet_double(events) + evd_sheet_double(numbers->of[EVD_HOLDS_NON_EVENTS]));
}

static void take_mean(const struct evd_sheet_reader *reader, const struct evd_sheet_column *const *columns,
                      const struct evd_sheet_numbers *numbers, struct evd_sheet_result *result) {
    struct evd_text *taken = result->result.numbers, sd = numbers->of[EVD_HOLDS_SD];
    if (sd.size_bytes == 0) sd = evd_sheet_print(reader, sqrt(evd_sheet_double(numbers->of[EVD_HOLDS_VARIANCE])));
    bool has_limits = numbers->of[EVD_HOLDS_LOWER].size_bytes > 0;
    bool has_se = numbers->of[EVD_HOLDS_SE].size_bytes > 0 ||
                  (!has_limits && columns[EVD_HOLDS_SE] != NULL && columns[EVD_HOLDS_SD] == NULL);
    taken[EVD_MEASURE_MEAN] = numbers->of[EVD_HOLDS_MEAN];
    taken[EVD_MEASURE_PARTICIPANTS] = numbers->of[EVD_HOLDS_PARTICIPANTS];
    if (sd.size_bytes > 0 || (!has_se && !has_limits)) {
        result->outcome.format = EVD_REPORTED_AS_MEAN_SD;
        taken[EVD_MEASURE_SD] = sd;
    } else if (has_se) {
        result->outcome.format = EVD_REPORTED_AS_MEAN_SE;
        taken[EVD_MEASURE_SE] = numbers->of[EVD_HOLDS_SE];
    } else {
        result->outcome.format = EVD_REPORTED_AS_MEAN_CI;
        taken[EVD_MEASURE_CI_LOWER] = numbers->of[EVD_HOLDS_LOWER];
        taken[EVD_MEASURE_CI_UPPER] = numbers->of[EVD_HOLDS_UPPER];
    }
}

/* The formats whose numbers are taken as they are. */
static void take_plain(const struct evd_sheet_numbers *numbers, enum evd_outcome_format format,
                       struct evd_sheet_result *result) {
    static const struct {
        enum evd_outcome_format format;
        enum evd_column_role role;
        enum evd_measure measure;
    } parts[] = {{EVD_REPORTED_AS_MEDIAN, EVD_HOLDS_MEDIAN, EVD_MEASURE_MEDIAN},
                 {EVD_REPORTED_AS_MEDIAN, EVD_HOLDS_Q1, EVD_MEASURE_Q1},
                 {EVD_REPORTED_AS_MEDIAN, EVD_HOLDS_Q3, EVD_MEASURE_Q3},
                 {EVD_REPORTED_AS_MEDIAN, EVD_HOLDS_MINIMUM, EVD_MEASURE_MINIMUM},
                 {EVD_REPORTED_AS_MEDIAN, EVD_HOLDS_MAXIMUM, EVD_MEASURE_MAXIMUM},
                 {EVD_REPORTED_AS_MEDIAN, EVD_HOLDS_PARTICIPANTS, EVD_MEASURE_PARTICIPANTS},
                 {EVD_REPORTED_AS_CORRELATION, EVD_HOLDS_CORRELATION, EVD_MEASURE_CORRELATION},
                 {EVD_REPORTED_AS_CORRELATION, EVD_HOLDS_PARTICIPANTS, EVD_MEASURE_PARTICIPANTS},
                 {EVD_REPORTED_AS_DIAGNOSTIC, EVD_HOLDS_TRUE_POSITIVES, EVD_MEASURE_TRUE_POSITIVES},
                 {EVD_REPORTED_AS_DIAGNOSTIC, EVD_HOLDS_FALSE_POSITIVES, EVD_MEASURE_FALSE_POSITIVES},
                 {EVD_REPORTED_AS_DIAGNOSTIC, EVD_HOLDS_FALSE_NEGATIVES, EVD_MEASURE_FALSE_NEGATIVES},
                 {EVD_REPORTED_AS_DIAGNOSTIC, EVD_HOLDS_TRUE_NEGATIVES, EVD_MEASURE_TRUE_NEGATIVES}};
    result->outcome.format = format;
    for (size_t i = 0; i < EVD_COUNT_OF(parts); i++)
        if (parts[i].format == format) result->result.numbers[parts[i].measure] = numbers->of[parts[i].role];
}

/* A group gives one result: the first of these that its row has. False if it has none but an estimate. */
static bool take_raw_numbers(const struct evd_sheet_reader *reader, const struct evd_sheet_column *const *columns,
                             const struct evd_sheet_numbers *numbers, struct evd_sheet_result *result) {
    if (numbers->of[EVD_HOLDS_TRUE_POSITIVES].size_bytes > 0)
        take_plain(numbers, EVD_REPORTED_AS_DIAGNOSTIC, result);
    else if (numbers->of[EVD_HOLDS_MEAN].size_bytes > 0)
        take_mean(reader, columns, numbers, result);
    else if (numbers->of[EVD_HOLDS_MEDIAN].size_bytes > 0)
        take_plain(numbers, EVD_REPORTED_AS_MEDIAN, result);
    else if (numbers->of[EVD_HOLDS_EVENTS].size_bytes > 0)
        take_events(reader, columns, numbers, result);
    else if (numbers->of[EVD_HOLDS_CORRELATION].size_bytes > 0)
        take_plain(numbers, EVD_REPORTED_AS_CORRELATION, result);
    else
        return false;
    bool needs_arm = result->outcome.format <= EVD_REPORTED_AS_RATE;
    if (!needs_arm) result->arm = EVD_TEXT("");
    if (needs_arm && result->arm.size_bytes == 0) result->arm = EVD_TEXT("All participants");
    return true;
}

/* A column of the row's levels comes before the arm's own fixed one, and that before the recipe's. */
static void take_level(const struct evd_sheet_reader *reader, const struct evd_sheet_place *place,
                       const struct evd_sheet_block *block, size_t group, struct evd_imported_outcome *outcome) {
    const struct evd_recipe_source sources[] = {block->slots[group]->of[EVD_HOLDS_CI_LEVEL],
                                                block->slots[0]->of[EVD_HOLDS_CI_LEVEL]};
    outcome->ci_level = EVD_TEXT("");
    if (outcome->format != EVD_REPORTED_AS_MEAN_CI && outcome->format != EVD_REPORTED_AS_ESTIMATE) return;
    for (enum evd_part_kind kind = EVD_PART_COLUMN; kind <= EVD_PART_TEXT; kind++)
        for (size_t i = 0; i < EVD_COUNT_OF(sources); i++)
            for (size_t at = 0; at < sources[i].count && outcome->ci_level.size_bytes == 0; at++)
                if (sources[i].parts[at].kind == kind)
                    outcome->ci_level =
                        evd_sheet_plain_number(reader, until(evd_sheet_part_text(place, &sources[i].parts[at]), "%"));
    if (equals(outcome->ci_level, "95")) outcome->ci_level = EVD_TEXT("");
}

static bool holds_results(const struct evd_sheet_column *const *columns) {
    return columns[EVD_HOLDS_EVENTS] != NULL || columns[EVD_HOLDS_MEAN] != NULL || columns[EVD_HOLDS_MEDIAN] != NULL ||
           columns[EVD_HOLDS_PROPORTION] != NULL;
}

/* Empty unless the recipe has names or results for just two arms, of which it or an answer makes one the control. */
static struct evd_text arm_in_recipe(struct evd_sheet_reader *reader, const struct evd_sheet_block *block,
                                     bool is_control) {
    const struct evd_text chosen = evd_sheet_choice(reader, EVD_TEXT("control"));
    size_t found[2] = {0, 0}; /* by whether it is the control */
    for (size_t group = 1; group <= block->group_count; group++) {
        if (evd_recipe_part_of(block->slots[group]->of[EVD_HOLDS_ARM], EVD_PART_TEXT) == NULL &&
            !holds_results(block->columns[group]))
            continue;
        const bool is_chosen = block->groups[group].side == EVD_SIDE_NONE && chosen.size_bytes > 0 &&
                               evd_text_equal_ignoring_case(block->groups[group].name, chosen);
        size_t *slot = &found[block->groups[group].side == EVD_SIDE_CONTROL || is_chosen];
        if (*slot != 0) return EVD_TEXT("");
        *slot = group;
    }
    return found[0] == 0 || found[1] == 0 ? EVD_TEXT("") : block->groups[found[is_control]].name;
}

/* Estimates that come without arms compare those of the recipe, unless a person names others. Empty if neither. */
static struct evd_text ask_for_arm(struct evd_sheet_reader *reader, const struct evd_sheet_block *block,
                                   bool is_control) {
    const struct evd_text unnamed = evd_text_from(is_control ? "Unnamed control" : "Unnamed treatment"),
                          in_recipe = arm_in_recipe(reader, block, is_control);
    const struct evd_imported_question question = {
        .id = evd_text_from(is_control ? "comparator" : "intervention"),
        .topic = EVD_IMPORTED_ASKS_OTHER,
        .text = evd_text_from(is_control ? "What do the estimates compare it with?"
                                         : "Which intervention are the estimates of?"),
        .answer = reader->table_count == 1 && in_recipe.size_bytes > 0 ? in_recipe : unnamed};
    /* The question is for all recipes, so it must not carry the names of one to the next. */
    const bool is_given = evd_sheet_choice(reader, question.id).size_bytes > 0;
    if (in_recipe.size_bytes > 0 && !is_given) return in_recipe;
    const struct evd_text answer = evd_sheet_ask(reader, question);
    return evd_text_equal(answer, unnamed) ? in_recipe : answer;
}

const struct evd_recipe_source *evd_sheet_exposure_source(const struct evd_sheet_block *block) {
    const struct evd_recipe_source *found = NULL;
    if (block->columns[0][EVD_HOLDS_ESTIMATE] == NULL || block->columns[0][EVD_HOLDS_IS_CONTROL] != NULL) return NULL;
    for (size_t group = 0; group <= block->group_count; group++) {
        if (holds_results(block->columns[group])) return NULL;
        if (block->columns[group][EVD_HOLDS_ARM] == NULL) continue;
        if (found != NULL || block->groups[group].side == EVD_SIDE_CONTROL) return NULL;
        found = &block->slots[group]->of[EVD_HOLDS_ARM];
    }
    return found;
}

/* What the row's one column of arms says. Empty if that is not read. */
static struct evd_text exposure_of(const struct evd_sheet_reader *reader, const struct evd_sheet_place *place,
                                   const struct evd_sheet_block *block) {
    const struct evd_recipe_source *source = place->names_exposures ? evd_sheet_exposure_source(block) : NULL;
    if (source == NULL) return EVD_TEXT("");
    return block->group_count == 0 ? place->arm : evd_sheet_row_name(reader, place, *source, true);
}

/* What a person or the recipe calls the control of such a row. Empty if neither does. */
static struct evd_text control_of_exposures(struct evd_sheet_reader *reader, const struct evd_sheet_block *block) {
    struct evd_text name = ask_for_arm(reader, block, true);
    for (size_t group = 1; group <= block->group_count && name.size_bytes == 0; group++)
        if (block->groups[group].side == EVD_SIDE_CONTROL) name = block->groups[group].name;
    return name;
}

/* The first of two named arms is the treatment, unless the recipe says otherwise. */
static void name_estimate_arms(struct evd_sheet_reader *reader, const struct evd_sheet_place *place,
                               const struct evd_sheet_block *block, struct evd_sheet_result *result) {
    struct evd_text names[2] = {{0}};
    size_t count = 0;
    bool is_reversed = false;
    for (size_t group = 1; group <= block->group_count && count < 2; group++) {
        if (block->columns[group][EVD_HOLDS_ARM] == NULL) continue;
        is_reversed |= count == 0 && block->groups[group].side == EVD_SIDE_CONTROL;
        names[count++] = evd_sheet_row_name(reader, place, block->slots[group]->of[EVD_HOLDS_ARM], false);
    }
    if (count < 2) {
        is_reversed = false;
        const struct evd_text exposure = exposure_of(reader, place, block);
        names[0] = exposure.size_bytes > 0 ? exposure : ask_for_arm(reader, block, false);
        names[1] = exposure.size_bytes > 0 ? control_of_exposures(reader, block) : ask_for_arm(reader, block, true);
        if (names[0].size_bytes > 0 && names[1].size_bytes == 0) names[1] = EVD_TEXT("Control");
        if (names[1].size_bytes > 0 && names[0].size_bytes == 0) names[0] = EVD_TEXT("Intervention");
    }
    if (names[0].size_bytes == 0 || names[1].size_bytes == 0 || evd_text_equal_ignoring_case(names[0], names[1]))
        return;
    result->arm = names[is_reversed];
    result->comparator = names[!is_reversed];
    result->side = EVD_SIDE_TREATMENT;
}

/* Empty for a crude estimate. */
static struct evd_text covariates_of(const struct evd_sheet_reader *reader, const struct evd_sheet_place *place,
                                     const struct evd_sheet_block *block) {
    static const char crude[] = "none|no|nothing|crude|unadjusted|not adjusted|no adjustment|univariable|univariate";
    const struct evd_text text =
        evd_sheet_name(reader, evd_sheet_first_text(place, block->slots[0]->of[EVD_HOLDS_ADJUSTED_FOR]));
    return is_listed(text, crude) ? EVD_TEXT("") : text;
}

static bool has_value(const struct evd_sheet_place *place, const struct evd_sheet_column *const *columns) {
    for (int role = EVD_HOLDS_EVENTS; role <= EVD_HOLDS_TRUE_POSITIVES; role++)
        if (!evd_sheet_cell_is_missing(evd_sheet_text(place->row, columns[role]))) return true;
    return false;
}

/* Is a number with this role part of the result, as it is or converted? */
static bool is_part(enum evd_column_role role, const struct evd_sheet_numbers *numbers,
                    const struct evd_sheet_result *result) {
    const enum evd_outcome_format format = result->outcome.format;
    const struct evd_text *taken = result->result.numbers;
    const bool is_estimate = format == EVD_REPORTED_AS_ESTIMATE ||
                             (format == EVD_REPORTED_AS_CORRELATION && numbers->from[EVD_HOLDS_CORRELATION] == NULL);
    const bool has_se = format == EVD_REPORTED_AS_CORRELATION
                            ? is_estimate && numbers->from[EVD_HOLDS_PARTICIPANTS] == NULL
                            : taken[EVD_MEASURE_SE].size_bytes > 0;
    const bool has_counts = format == EVD_REPORTED_AS_EVENTS || format == EVD_REPORTED_AS_PROPORTION;
    for (size_t i = 0; i < EVD_IMPORTED_NUMBERS; i++)
        if (taken[i].bytes == numbers->of[role].bytes) return true;
    if (role == EVD_HOLDS_NON_EVENTS) return has_counts;
    if (role == EVD_HOLDS_PARTICIPANTS) return evd_text_equal(taken[EVD_MEASURE_PARTICIPANTS], numbers->of[role]);
    if (role == EVD_HOLDS_VARIANCE && !is_estimate)
        return format == EVD_REPORTED_AS_MEAN_SD && numbers->from[EVD_HOLDS_SD] == NULL;
    if (role == EVD_HOLDS_VARIANCE) return has_se && numbers->from[EVD_HOLDS_SE] == NULL;
    if (role == EVD_HOLDS_SE) return is_estimate && has_se;
    if (role == EVD_HOLDS_LOWER || role == EVD_HOLDS_UPPER)
        return is_estimate && taken[EVD_MEASURE_CI_LOWER + (role == EVD_HOLDS_UPPER)].size_bytes > 0;
    return role == EVD_HOLDS_ESTIMATE && is_estimate;
}

static void use_numbers(const struct evd_sheet_place *place, const struct evd_sheet_numbers *numbers,
                        const struct evd_sheet_result *result) {
    for (int role = EVD_HOLDS_EVENTS; role < EVD_COLUMN_ROLES; role++)
        if (numbers->from[role] != NULL && (result == NULL || is_part((enum evd_column_role)role, numbers, result)))
            evd_sheet_use(place, numbers->from[role]);
}

/*
 * Lists a row in which only one arm has numbers. It makes no comparison, so the trial would silently be missing from
 * the plot.
 */
static void list_lone_arm(struct evd_sheet_reader *reader, const struct evd_sheet_place *place,
                          const struct evd_sheet_block *block, const struct evd_sheet_result *result) {
    size_t arms = 0, filled = 0;
    for (size_t group = 1; group <= block->group_count; group++) {
        const struct evd_sheet_column *const *columns = block->columns[group];
        arms += holds_results(columns);
        filled += has_value(place, columns);
    }
    if (arms < 2 || filled != 1 || result->comparator.size_bytes > 0 || result->arm.size_bytes == 0) return;
    const struct evd_text reason = evd_text_print(
        reader->arena, EVD_TEXT_FMT ": only the arm “" EVD_TEXT_FMT "” has a result for " EVD_TEXT_FMT " in this row.",
        EVD_TEXT_ARG(place->label), EVD_TEXT_ARG(result->arm), EVD_TEXT_ARG(result->outcome.name));
    evd_sheet_omit(reader, place->sheet, place->row, reason.bytes);
}

/* Without a number for all participants, an estimate has the sum of its two arms' sizes. */
static void add_up_sizes(const struct evd_sheet_reader *reader, const struct evd_sheet_place *place,
                         const struct evd_sheet_block *block, struct evd_imported_result *result) {
    enum { SIZE_DIGITS = 12 };
    const struct evd_sheet_column *sizes[EVD_SHEET_GROUPS];
    size_t count = 0;
    double sum = 0;
    for (size_t group = 1; group <= block->group_count; group++) {
        if (block->columns[group][EVD_HOLDS_PARTICIPANTS] == NULL) continue;
        sizes[count] = block->columns[group][EVD_HOLDS_PARTICIPANTS];
        const struct evd_text size = evd_sheet_text(place->row, sizes[count++]);
        sum += span_digits(size) == size.size_bytes && size.size_bytes < SIZE_DIGITS ? evd_sheet_double(size) : NAN;
    }
    struct evd_text *total = &result->numbers[EVD_MEASURE_PARTICIPANTS];
    if (count != 2 || !(sum > 0)) return;
    if (total->size_bytes == 0) *total = evd_sheet_print(reader, sum);
    for (size_t i = 0; i < count && evd_sheet_double(*total) == sum; i++)
        evd_sheet_use(place, sizes[i]);
}

/* NULL unless two arms have one column of participants. */
static const struct evd_sheet_column *shared_size(const struct evd_sheet_block *block) {
    for (size_t group = 1; group <= block->group_count; group++)
        for (size_t other = 1; other < group; other++) {
            const struct evd_sheet_column *size = block->columns[group][EVD_HOLDS_PARTICIPANTS];
            if (size != NULL && size == block->columns[other][EVD_HOLDS_PARTICIPANTS]) return size;
        }
    return NULL;
}

/* A sheet of values before and after has one column of participants, and so do some sheets of equal arms. */
static bool has_same_participants(struct evd_sheet_reader *reader, const struct evd_sheet_block *block,
                                  struct evd_text outcome) {
    static struct evd_imported_option options[] = {
        OPTION("different", "Different participants, and each arm has this many"),
        OPTION("same", "The same participants, as before and after")};
    const struct evd_sheet_column *size = shared_size(block);
    if (size == NULL) return false;
    const struct evd_text id = evd_sheet_question_id(reader, "paired", outcome), *asked = evd_sheet_asked(reader, id);
    if (asked != NULL) return equals(*asked, "same");
    const struct evd_imported_question question = {.id = id, DOUBT(options, 0), .outcome = outcome};
    const struct evd_text answer =
        evd_sheet_askf(reader, question, EVD_TEXT_FMT ": both arms have the n in “" EVD_TEXT_FMT "”. Who is in them?",
                       EVD_TEXT_ARG(outcome), EVD_TEXT_ARG(size->name));
    if (!equals(answer, "same")) return false;
    struct evd_imported_omission *omission = evd_sheet_add_omission(reader);
    if (omission != NULL)
        *omission = (struct evd_imported_omission){
            .where = outcome,
            .reason =
                EVD_TEXT("The arms’ numbers are not taken, because the same participants need a paired estimate.")};
    return true;
}

static size_t read_groups(struct evd_sheet_reader *reader, const struct evd_sheet_place *place,
                          const struct evd_sheet_block *block, const struct evd_sheet_result common,
                          struct evd_sheet_result ret_results[EVD_SHEET_GROUPS]) {
    struct evd_sheet_numbers numbers;
    size_t count = 0;
    for (size_t group = 1; group <= block->group_count; group++) {
        const struct evd_sheet_column *const *columns = block->columns[group];
        if (!has_value(place, columns) ||
            !evd_sheet_read_numbers(reader, place, block, group, common.outcome.name, &numbers))
            continue;
        ret_results[count] = common;
        name_arm(reader, place, block, group, &ret_results[count]);
        if (!take_raw_numbers(reader, columns, &numbers, &ret_results[count])) continue;
        use_numbers(place, &numbers, &ret_results[count]);
        evd_sheet_check_variance(reader, place, &numbers, &ret_results[count]);
        take_level(reader, place, block, group, &ret_results[count++].outcome);
    }
    if ((count > 1 && has_same_participants(reader, block, common.outcome.name)) ||
        (count == 2 && evd_sheet_prefers_estimate(reader, place, block, ret_results))) {
        for (size_t group = 1; group <= block->group_count; group++)
            for (int role = EVD_HOLDS_EVENTS; role < EVD_COLUMN_ROLES; role++)
                evd_sheet_forget_use(place, block->columns[group][role]);
        count = 0;
    }
    const struct evd_sheet_column *const *columns = block->columns[0];
    const struct evd_text covariates = covariates_of(reader, place, block);
    if (count > 1 && covariates.size_bytes > 0 && has_value(place, columns)) {
        evd_sheet_omit(reader, place->sheet, place->row,
                       "The arms’ numbers are used. To import the adjusted estimate too, give it a row of its own.");
        for (int role = EVD_HOLDS_EVENTS; role < EVD_COLUMN_ROLES; role++)
            evd_sheet_use(place, columns[role]);
    }
    if (count > 1 || !has_value(place, columns) ||
        !evd_sheet_read_numbers(reader, place, block, 0, common.outcome.name, &numbers))
        return count;
    struct evd_sheet_result *result = &ret_results[0];
    *result = common;
    /* The cases and participants beside an odds ratio describe the study. */
    bool is_ratio = numbers.of[EVD_HOLDS_ESTIMATE].size_bytes > 0 && evd_sheet_states_measure(block);
    if (!is_ratio || place->arm.size_bytes > 0) name_arm(reader, place, block, 0, result);
    if ((is_ratio && result->arm.size_bytes == 0) || !take_raw_numbers(reader, columns, &numbers, result) ||
        evd_sheet_prefers_estimate_to_group(reader, place, &numbers, common.outcome.name)) {
        *result = common;
        if (numbers.of[EVD_HOLDS_ESTIMATE].size_bytes == 0 ||
            !evd_sheet_read_estimate(reader, place, block, &numbers, result)) {
            use_numbers(place, &numbers, NULL);
            return 0;
        }
        if (result->outcome.format == EVD_REPORTED_AS_ESTIMATE) {
            name_estimate_arms(reader, place, block, result);
            add_up_sizes(reader, place, block, &result->result);
        }
        result->result.adjusted_for = covariates;
    }
    use_numbers(place, &numbers, result);
    evd_sheet_check_variance(reader, place, &numbers, result);
    take_level(reader, place, block, 0, &result->outcome);
    return 1;
}

static void note_unread(struct evd_sheet_reader *reader, const struct evd_sheet_place *place, struct evd_text outcome) {
    const size_t at = evd_sheet_study(reader, place, place->label, false);
    if (at == EVD_IMPORTED_NONE) return;
    struct evd_imported_study *study = &reader->review.studies[at];
    *EVD_SHEET_APPEND(reader, study->unread_outcomes, study->unread_outcome_count) = outcome;
}

size_t evd_sheet_read_block(struct evd_sheet_reader *reader, const struct evd_sheet_place *place,
                            const struct evd_sheet_block *block,
                            struct evd_sheet_result ret_results[EVD_SHEET_GROUPS]) {
    const struct evd_sheet_result common = describe(reader, place, block);
    const size_t count = read_groups(reader, place, block, common, ret_results);
    for (struct evd_sheet_result *result = ret_results; result < ret_results + count; result++) {
        result->arm = evd_sheet_first_spelling(reader, "arm", result->arm);
        result->comparator = evd_sheet_first_spelling(reader, "arm", result->comparator);
    }
    bool is_filled = false;
    for (size_t group = 0; group <= block->group_count && !is_filled; group++)
        is_filled = has_value(place, block->columns[group]);
    if (is_filled) evd_sheet_enter(reader, place, block, common.outcome.name, ret_results, count);
    if (is_filled && count == 0) note_unread(reader, place, common.outcome.name);
    if (count == 1) list_lone_arm(reader, place, block, ret_results);
    return count;
}
