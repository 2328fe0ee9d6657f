#include "evidenced/synthesis/domain/counts_themes_outside/outside.h"

#include "domain/forms/answer_bound.h"
#include "evidenced/base/array.h"
#include "evidenced/base/printable.h"
#include "evidenced/synthesis/domain/wording/counts.h"

#include <assert.h>

#define OUTSIDE "/definition/outside"

bool evd_outside_is_entered(const struct evd_outside_definition *definition) {
    return !evd_text_is_blank(definition->text) || definition->estimate != NULL || !evd_uuid_is_nil(definition->figure);
}

evd_uuid evd_outside_figure_id(evd_uuid project, struct evd_text bytes) {
    const struct evd_text parts[] = {evd_uuid_part(&project), bytes};
    return evd_uuid_derive("outsideFigure", parts, EVD_COUNT_OF(parts));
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
        {!has_data && evd_outside_is_entered(definition), "source/dataId",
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

/* As it was entered, with a typographic minus. */
static const char *number_of(struct evd_text decimal, struct evd_arena *arena) {
    const size_t sign = decimal.bytes[0] == '-';
    return evd_text_print(arena, "%s%.*s", sign > 0 ? "−" : "", (int)(decimal.size_bytes - sign), decimal.bytes + sign)
        .bytes;
}

static struct evd_text estimate_text(const struct evd_outside_estimate *estimate, struct evd_arena *arena) {
    const struct evd_text measure = evd_text_trim(evd_printable_line(estimate->measure, arena));
    const struct evd_text value =
        evd_text_print(arena, EVD_TEXT_FMT " %s", EVD_TEXT_ARG(measure), number_of(estimate->value, arena));
    if (estimate->lower.size_bytes == 0) return value;
    return evd_text_print(arena, "%s (95%% %s %s to %s)", value.bytes,
                          estimate->is_credible ? "credible interval" : "CI", number_of(estimate->lower, arena),
                          number_of(estimate->upper, arena));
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
    outside->lasting_id = data != NULL && evd_uuid_is_nil(id_then) ? data->id : id_then;
    outside->is_outdated = !evd_uuid_is_nil(definition->source->data) &&
                           (data == NULL || !(evd_uuid_equal(data->id, definition->source->data) ||
                                              evd_uuid_equal(id_then, definition->source->data)));
    if (definition->estimate != NULL) outside->estimate = estimate_text(definition->estimate, arena);
    summarise(result, arena);
}

int64_t evd_outside_study_count(const struct evd_synthesis_result *result) {
    const int64_t stated = result->synthesis->definition->outside->study_count;
    const struct evd_outside_result *outside = result->outside;
    return stated > 0 || outside->data == NULL || outside->is_outdated ? stated : outside->data->study_count;
}

static void note_figure_left_out(const struct evd_synthesis_result *result, struct evd_checks *checks) {
    const struct evd_text reason = result->outside->figure_left_out;
    const char *advice =
        result->outside->lacks_room ? "Replace some with smaller files." : "Save the figure again, as PNG.";
    evd_checklist_add(checks->checklist,
                      (struct evd_checklist_case){
                          .kind = EVD_CHECKLIST_FIGURE_LEFT_OUT,
                          .analysis = result->synthesis->id,
                          .heading = result->summary->name,
                          .detail = evd_text_print(checks->scratch, EVD_TEXT_FMT " %s", EVD_TEXT_ARG(reason), advice),
                          .facts = result->synthesis->definition->outside->figure});
}

void evd_outside_add_findings(const struct evd_synthesis_result *result, struct evd_checks *checks) {
    const struct evd_outside_result *outside = result->outside;
    if (outside->figure_left_out.size_bytes > 0) note_figure_left_out(result, checks);
    if (!outside->is_outdated) return;
    const struct evd_text cause = outside->data == NULL ? outside->problem : EVD_TEXT("Its data have changed.");
    struct evd_checklist_case observed = {.kind = EVD_CHECKLIST_OUTDATED_OUTSIDE_RESULT,
                                          .analysis = result->synthesis->id,
                                          .heading = result->summary->name,
                                          .detail = cause};
    if (outside->data != NULL) {
        evd_checklist_add_id(&observed.facts, outside->lasting_id);
        evd_checklist_add_id(&observed.old_facts, outside->data->id);
    }
    evd_checklist_add(checks->checklist, observed);
}
