/* Needed for the outside results of releases up to 0.9.0. */
#include "evidenced/synthesis/migrations/readers/outside_results.h"

#include "domain/forms/answer_bound.h"
#include "evidenced/base/array.h"
#include "evidenced/base/printable.h"
#include "evidenced/domain/overview/checklist.h"
#include "evidenced/records/list.h"
#include "evidenced/synthesis/domain/wording/counts.h"

#include <assert.h>

#define OUTSIDE "/definition/outside"

static bool is_entered(const struct evd_outside_definition *definition) {
    return !evd_text_is_blank(definition->text) || definition->estimate != NULL || !evd_uuid_is_nil(definition->figure);
}

/* What the commands refuse. */

static void check_rules(const struct evd_input_rule *rules, size_t count, struct evd_errors *errors) {
    evd_errors_add_broken(errors, EVD_TEXT(OUTSIDE), evd_error_code_name(EVD_ERROR_INVALID_SYNTHESIS), rules, count);
}

static bool is_above(struct evd_text a, struct evd_text b) {
    return evd_decimal_is_valid(a) && evd_decimal_is_valid(b) && evd_decimal_compare(a, b) > 0;
}

static void check_estimate(const struct evd_outside_estimate *estimate, struct evd_errors *errors) {
    static const char not_a_number[] = "Enter a number, with a point before any decimals.",
                      no_limit[] = "Enter both limits as numbers, with a point before any decimals, or neither.";
    const bool has_interval = estimate->lower.size_bytes + estimate->upper.size_bytes > 0;
    const struct evd_input_rule rules[] = {
        {evd_text_is_blank(estimate->measure), "estimate/measure", "Name the measure, such as “Odds ratio”."},
        {!evd_decimal_is_valid(estimate->value), "estimate/value", not_a_number},
        {has_interval && !evd_decimal_is_valid(estimate->lower), "estimate/lower", no_limit},
        {has_interval && !evd_decimal_is_valid(estimate->upper), "estimate/upper", no_limit},
        {is_above(estimate->lower, estimate->value) || is_above(estimate->value, estimate->upper), "estimate/value",
         "The estimate lies outside its interval."},
    };
    check_rules(rules, EVD_COUNT_OF(rules), errors);
}

void evd_outside_check(const struct evd_outside_definition *definition, struct evd_errors *errors) {
    const struct evd_outside_source *source = definition->source;
    if (source == NULL || source->export.value == 0) {
        evd_synthesis_error(errors, OUTSIDE "/source", "Say which export the result is computed from.");
        return;
    }
    const bool is_of_form = source->export.value == EVD_OUTSIDE_RESULTS, has_data = !evd_uuid_is_nil(source->data);
    const struct evd_input_rule rules[] = {
        {evd_uuid_is_nil(source->form) == is_of_form, "source/formId",
         is_of_form ? "Choose the form whose results are exported." : "This export is not of a form."},
        {evd_uuid_is_nil(source->analysis) != is_of_form, "source/analysisId",
         is_of_form ? "This export is not of an analysis." : "Choose the analysis whose numbers are exported."},
        {!has_data && is_entered(definition), "source/dataId",
         "A result needs the id of the data that it was computed from."},
        {has_data != (source->as_of != 0), "source/asOf", "Give the data and their time together."},
        {!evd_uuid_is_nil(definition->figure) && evd_text_is_blank(definition->caption), "caption",
         "Say what the figure shows."},
    };
    check_rules(rules, EVD_COUNT_OF(rules), errors);
    if (definition->estimate != NULL) check_estimate(definition->estimate, errors);
}

bool evd_outside_claims_more(const struct evd_synthesis_definition *definition, const struct evd_synthesis *stored) {
    const struct evd_outside_definition *before = stored == NULL ? NULL : stored->definition->outside;
    return definition->outside != NULL && definition->outside->study_count > (before == NULL ? 0 : before->study_count);
}

void evd_outside_claim_check(const struct evd_outside_definition *definition, int64_t included_count,
                             struct evd_errors *errors) {
    if (definition->study_count <= included_count) return;
    const struct evd_text message = evd_text_print(errors->arena, "The review includes only %s.",
                                                   evd_count_studies((size_t)included_count, errors->arena));
    evd_synthesis_error(errors, OUTSIDE "/studyCount", message.bytes);
}

/* The result. */

/* The number as it was entered, but with a typographic minus. */
static const char *number_of(struct evd_text decimal, struct evd_arena *arena) {
    const size_t sign = decimal.bytes[0] == '-';
    return evd_text_print(arena, "%s%.*s", sign > 0 ? "−" : "", (int)(decimal.size_bytes - sign), decimal.bytes + sign)
        .bytes;
}

static struct evd_run_value value_of(const struct evd_outside_definition *definition, struct evd_arena *arena) {
    const struct evd_outside_estimate *estimate = definition->estimate;
    const struct evd_text measure = evd_text_trim(evd_printable_line(estimate->measure, arena));
    struct evd_run_value value = {.term = EVD_TEXT(""),
                                  .measure = estimate->measure,
                                  .estimate = estimate->value,
                                  .lower = estimate->lower,
                                  .upper = estimate->upper,
                                  .studies = definition->study_count,
                                  .participants = definition->participants,
                                  .interval =
                                      estimate->is_credible ? EVD_TEXT("95% credible interval") : EVD_TEXT("95% CI"),
                                  .estimate_text = evd_text_from(number_of(estimate->value, arena)),
                                  .place = evd_name_of(EVD_SHOWN_IN_PAPER)};
    value.text = evd_text_print(arena, EVD_TEXT_FMT " %s", EVD_TEXT_ARG(measure), value.estimate_text.bytes);
    if (estimate->lower.size_bytes == 0) return value;
    value.limits_text =
        evd_text_print(arena, "%s to %s", number_of(estimate->lower, arena), number_of(estimate->upper, arena));
    value.text = evd_text_print(arena, "%s (%s %s)", value.text.bytes, value.interval.bytes, value.limits_text.bytes);
    return value;
}

struct evd_run_values evd_outside_values(const struct evd_outside_definition *definition, struct evd_arena *arena) {
    struct evd_run_values values = {0};
    if (definition->estimate != NULL) *EVD_LIST_APPEND(arena, values) = value_of(definition, arena);
    return values;
}

struct evd_script_definition *evd_outside_as_script(const struct evd_outside_definition *definition,
                                                    struct evd_arena *arena) {
    const struct evd_outside_source *source = definition->source;
    struct evd_script_definition script = {.method = definition->method, .text = definition->text};
    *EVD_LIST_APPEND(arena, script.inputs) =
        (struct evd_script_input){.name = evd_name_text(&evd_names_outside_export, source->export),
                                  .export = source->export,
                                  .analysis = source->analysis,
                                  .form = source->form};
    return evd_arena_copy(arena, &script, sizeof script);
}

static struct evd_script_result *as_run(const struct evd_outside_definition *definition, struct evd_arena *arena) {
    const struct evd_run_values values = evd_outside_values(definition, arena);
    struct evd_script_result script = {.definition = evd_outside_as_script(definition, arena),
                                       .has_run = is_entered(definition),
                                       .is_typed = is_entered(definition),
                                       .values = {values.items, values.count}};
    if (!evd_uuid_is_nil(definition->figure))
        *EVD_LIST_APPEND(arena, script.figures) = (struct evd_run_figure){.name = EVD_TEXT("figure"),
                                                                          .place = evd_name_of(EVD_SHOWN_IN_PAPER),
                                                                          .caption = definition->caption,
                                                                          .file = definition->figure};
    return evd_arena_copy(arena, &script, sizeof script);
}

/* The stated number, or else that of the export. 0 if it is unknown, because the export has changed. */
static int64_t study_count_of(const struct evd_synthesis_result *result) {
    const int64_t stated = result->synthesis->definition->outside->study_count;
    const struct evd_outside_result *outside = result->outside;
    return stated > 0 || outside->data == NULL || outside->is_outdated ? stated : outside->data->study_count;
}

/* The finding's facts take the data under the labels of the source's time, so no rename reopens it. */
static void mark_outdated(const struct evd_synthesis_result *result, evd_uuid id_then, struct evd_arena *arena) {
    const struct evd_outside_data *data = result->outside->data;
    struct evd_script_result *script = result->script;
    script->is_outdated = true;
    *EVD_LIST_APPEND(arena, script->causes) =
        data == NULL ? result->outside->problem : EVD_TEXT("Its data have changed.");
    if (data == NULL) return;
    evd_checklist_add_id(&script->facts, evd_uuid_is_nil(id_then) ? data->id : id_then);
    evd_checklist_add_id(&script->old_facts, data->id);
}

static void summarise(struct evd_synthesis_result *result, struct evd_arena *arena) {
    const struct evd_outside_definition *definition = result->synthesis->definition->outside;
    struct evd_synthesis_summary *summary = result->summary;
    struct evd_text text = evd_text_trim(definition->text);
    if (definition->estimate != NULL)
        text = evd_text_print(arena, "%s. " EVD_TEXT_FMT, result->outside->estimate.bytes, EVD_TEXT_ARG(text));
    if (result->outside->is_outdated) text = evd_text_print(arena, "(Outdated) " EVD_TEXT_FMT, EVD_TEXT_ARG(text));
    if (text.size_bytes > 0) summary->text = evd_text_trim(text);
    summary->groups.items = EVD_NEW_ARRAY(arena, struct evd_synthesis_group, 2);
    if (!evd_text_is_blank(definition->method))
        summary->groups.items[summary->groups.count++] = (struct evd_synthesis_group){
            .key = EVD_TEXT("method"), .name = EVD_TEXT("Method"), .text = definition->method};
    if (!evd_uuid_is_nil(definition->figure))
        summary->groups.items[summary->groups.count++] = (struct evd_synthesis_group){.key = EVD_TEXT("figure"),
                                                                                      .name = EVD_TEXT("Figure"),
                                                                                      .text = definition->caption,
                                                                                      .figure = definition->figure};
}

void evd_outside_finish(struct evd_synthesis_result *result, const struct evd_outside_data *data, evd_uuid id_then,
                        const char *problem, struct evd_arena *arena) {
    assert((data == NULL) != (problem == NULL));
    const struct evd_outside_definition *definition = result->synthesis->definition->outside;
    struct evd_outside_result *outside = result->outside = EVD_NEW(arena, struct evd_outside_result);
    if (data != NULL)
        outside->data = evd_arena_copy(arena, data, sizeof *data);
    else
        outside->problem = evd_text_from(problem);
    outside->is_outdated = !evd_uuid_is_nil(definition->source->data) &&
                           (data == NULL || !(evd_uuid_equal(data->id, definition->source->data) ||
                                              evd_uuid_equal(id_then, definition->source->data)));
    result->script = as_run(definition, arena);
    result->script->study_count = study_count_of(result);
    if (definition->estimate != NULL) outside->estimate = result->script->values.items[0].text;
    if (outside->is_outdated) mark_outdated(result, id_then, arena);
    summarise(result, arena);
}

/*
 * The digest that a rating of an outside result stores. Its inputs must never change, or stored ratings would no longer
 * match.
 */
static evd_uuid rating_digest(const struct evd_synthesis_result *result, const struct evd_grade_row *row,
                              struct evd_arena *arena) {
    static const struct evd_outside_estimate none;
    const struct evd_outside_definition *definition = result->synthesis->definition->outside;
    const struct evd_outside_estimate *estimate = definition->estimate == NULL ? &none : definition->estimate;
    const struct evd_text parts[] = {evd_text_trim(row->narrative),
                                     evd_uuid_part(&definition->source->data),
                                     estimate->value,
                                     estimate->lower,
                                     estimate->upper,
                                     evd_text_trim(estimate->measure),
                                     evd_text_print(arena, "%lld %lld %d", (long long)definition->study_count,
                                                    (long long)definition->participants, result->outside->is_outdated)};
    return evd_uuid_derive("outsideResult", parts, EVD_COUNT_OF(parts));
}

struct evd_rated_value evd_outside_rated_value(const struct evd_synthesis_result *result,
                                               const struct evd_grade_row *row, struct evd_arena *arena) {
    const struct evd_outside_definition *definition = result->synthesis->definition->outside;
    if (!is_entered(definition)) return (struct evd_rated_value){.problem = "Its outside result is not entered yet."};
    if (study_count_of(result) == 0 && !result->outside->is_outdated)
        return (struct evd_rated_value){.problem = "Its outside result has no studies."};
    return (struct evd_rated_value){.text = result->outside->estimate,
                                    .studies = study_count_of(result),
                                    .participants = definition->participants,
                                    .digest = rating_digest(result, row, arena)};
}
