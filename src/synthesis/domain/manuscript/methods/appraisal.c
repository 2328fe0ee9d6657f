/* How the studies were appraised: each tool, the designs that it served, and the team's cut-offs. */
#include "synthesis/domain/manuscript/methods/parts.h"

#include "evidenced/synthesis/domain/appraisal/shipped.h"
#include "evidenced/synthesis/domain/manuscript/works.h"
#include "evidenced/synthesis/domain/wording/judgements.h"
#include "evidenced/synthesis/domain/wording/lists.h"
#include "evidenced/synthesis/domain/wording/names.h"

/* What is known of a tool beyond its questions. */
struct origin {
    const struct evd_appraisal_tool *about;  /* NULL: nobody has named it */
    const struct evd_reference_fields *work; /* its citation in parts, if that is the shipped one */
    struct evd_text edition;
    bool is_adapted; /* its items differ from those of the shipped tool */
};

static struct origin origin_of(const struct evd_bias_tool *tool, const struct evd_tool_catalogue *catalogue) {
    const struct evd_catalogue_tool *shipped = evd_tool_origin(tool, catalogue);
    if (tool->about != NULL) {
        struct origin origin = {.about = tool->about, .edition = tool->about->edition};
        if (shipped == NULL) return origin;
        origin.is_adapted = !evd_tool_has_shipped_items(tool, shipped);
        if (!evd_text_equal(shipped->tool->citation, tool->about->citation)) return origin;
        origin.work = shipped->work;
        /* Earlier releases stored no edition, but the shipped citation is of the shipped one. */
        if (evd_prose_is_blank(origin.edition)) origin.edition = shipped->tool->edition;
        return origin;
    }
    if (shipped == NULL) return (struct origin){0};
    return (struct origin){.about = shipped->tool, .work = shipped->work, .edition = shipped->tool->edition};
}

/* The condition that all of the tool's questions have. NULL if they have none, or differ. */
static const struct evd_question_parent *condition_of(const struct evd_bias_tool *tool) {
    const struct evd_question_parent *first = tool->columns[0]->parent;
    for (size_t i = 0; first != NULL && i < tool->count - tool->has_cut_offs; i++) {
        const struct evd_question_parent *each = tool->columns[i]->parent;
        if (each == NULL || !evd_text_equal(each->question, first->question) ||
            each->any_of.count != first->any_of.count)
            return NULL;
        for (size_t at = 0; at < first->any_of.count; at++)
            if (!evd_text_equal(each->any_of.items[at], first->any_of.items[at])) return NULL;
    }
    return first;
}

/* "Study design: Cohort or Other.", as the heading of a tool that serves only some studies. */
static void add_condition(const struct evd_bias_form *form, const struct evd_bias_tool *tool,
                          struct evd_builder *builder) {
    const struct evd_question_parent *condition = condition_of(tool);
    const struct evd_question *parent =
        condition == NULL ? NULL : evd_definition_question(form->definition, condition->question);
    if (parent == NULL || parent->options.count == 0 || condition->any_of.count == 0) return;
    struct evd_buffer answers;
    evd_buffer_init(&answers, evd_builder_arena(builder), 64);
    for (size_t i = 0; i < condition->any_of.count; i++) {
        const struct evd_question_option *option = evd_question_find_option(parent, condition->any_of.items[i]);
        const struct evd_text label = option != NULL ? option->label : condition->any_of.items[i];
        evd_buffer_print(&answers, "%s" EVD_TEXT_FMT, evd_list_separator_or(i, condition->any_of.count),
                         EVD_TEXT_ARG(label));
    }
    evd_builder_emphasis(builder, EVD_TEXT_FMT "%s " EVD_TEXT_FMT ". ", EVD_TEXT_ARG(parent->label),
                         evd_has_final_mark(parent->label, "?") ? "" : ":", EVD_TEXT_ARG(evd_buffer_text(&answers)));
}

static void add_name(const struct evd_bias_tool *tool, struct origin origin, struct evd_builder *builder) {
    const struct evd_text name = origin.about->name;
    const bool is_checklist = evd_bias_aspect(tool) == EVD_RATES_QUALITY;
    const bool has_article = evd_text_equal_ignoring_case(evd_text_cut(name, 4), EVD_TEXT("the "));
    evd_builder_print(
        builder, " %s %s %s %s" EVD_TEXT_FMT, is_checklist ? "on" : "in",
        is_checklist ? (origin.is_adapted ? "items" : "the items") : (origin.is_adapted ? "domains" : "the domains"),
        origin.is_adapted ? "adapted from" : "of", is_checklist && !has_article ? "the " : "", EVD_TEXT_ARG(name));
    if (!evd_prose_is_blank(origin.edition))
        evd_builder_print(builder, ", " EVD_TEXT_FMT, EVD_TEXT_ARG(origin.edition));
    if (origin.work != NULL)
        evd_builder_cite(builder, evd_reference_of_work(*origin.work, origin.about->doi, evd_builder_arena(builder)));
    else if (!evd_prose_is_blank(origin.about->citation))
        evd_builder_cite(builder,
                         (struct evd_manuscript_reference){.text = origin.about->citation, .doi = origin.about->doi});
}

static void add_items(const struct evd_bias_form *form, const struct evd_bias_tool *tool, struct origin origin,
                      struct evd_builder *builder) {
    const size_t count = evd_bias_item_count(tool);
    add_condition(form, tool, builder);
    evd_builder_print(builder, "The %s was judged for each %s", evd_bias_topic(tool), evd_bias_subject(tool));
    if (tool->within != NULL && evd_question_measure(tool->within) == EVD_MEASURE_OUTCOME)
        evd_builder_print(builder, " of each study");
    if (origin.about != NULL)
        add_name(tool, origin, builder);
    else if (count > 1)
        evd_builder_print(builder, " in these domains");
    /* The cited work has the items of a tool that was used as published, and a lone item is no list. */
    if (count == 0 || (count == 1 && origin.about == NULL) || (origin.work != NULL && !origin.is_adapted)) {
        evd_builder_print(builder, ". ");
        return;
    }
    evd_builder_print(builder, ":");
    for (size_t i = 0; i < count; i++) {
        evd_builder_list_item(builder);
        evd_builder_text(builder, tool->columns[i]->label);
    }
    evd_builder_paragraph(builder);
}

static void add_points(const struct evd_bias_tool *tool, struct evd_builder *builder) {
    int64_t most = 0;
    bool has_inapplicable = false;
    for (size_t i = 0; i < evd_bias_item_count(tool); i++) {
        most += evd_question_most_points(tool->columns[i]);
        for (size_t at = 0; at < tool->columns[i]->options.count; at++)
            has_inapplicable |= evd_judgement_of(&tool->columns[i]->options.items[at]) == EVD_JUDGEMENT_NOT_APPLICABLE;
    }
    evd_builder_print(builder, "The items give up to %s%s. ", evd_prose_count(builder, most, "point", "points"),
                      has_inapplicable ? ", less those of items that do not apply" : "");
    if (!tool->has_cut_offs) return;
    evd_builder_print(builder, "We set these cut-offs%s: " EVD_TEXT_FMT ". ",
                      tool->about->is_percent ? " for the share of the possible points" : "",
                      EVD_TEXT_ARG(evd_bias_cut_offs_text(tool, evd_builder_arena(builder))));
}

/* Analyses name a risk of bias, so a rating in other words needs its translation. */
static void add_meanings(const struct evd_question *overall, struct evd_builder *builder) {
    bool differs = false;
    for (size_t i = 0; i < overall->options.count; i++)
        differs |= !evd_text_equal(evd_bias_option_text(&overall->options.items[i]),
                                   evd_text_from(evd_judgement_name(evd_judgement_of(&overall->options.items[i]))));
    if (!differs) return;
    evd_builder_print(builder, "For the analyses, we translated the overall ratings into a risk of bias:");
    for (size_t i = 0; i < overall->options.count; i++) {
        const struct evd_question_option *option = &overall->options.items[i];
        evd_builder_list_item(builder);
        evd_builder_print(builder, EVD_TEXT_FMT ": %s", EVD_TEXT_ARG(option->label),
                          evd_judgement_in_sentence(evd_judgement_of(option)));
    }
    evd_builder_paragraph(builder);
}

static void add_tool(const struct evd_bias_form *form, const struct evd_bias_tool *tool, struct origin origin,
                     struct evd_builder *builder) {
    const size_t count = evd_bias_item_count(tool);
    add_items(form, tool, origin, builder);
    if (tool->has_points) add_points(tool, builder);
    if (tool->has_overall && !tool->has_cut_offs && count > 0)
        evd_builder_print(builder, "We also made an overall judgement. ");
    if (tool->has_overall && evd_bias_aspect(tool) != EVD_RATES_APPLICABILITY)
        add_meanings(tool->columns[count], builder);
    if (!tool->has_overall && count > 1)
        evd_builder_print(builder, "%s ",
                          evd_bias_has_domains(tool)
                              ? "We took the worst judgement in any domain as the overall risk of bias."
                              : "We made no overall judgement.");
    if (origin.about == NULL) evd_builder_gap(builder, EVD_PLACE_AUTHORS, "Name the tool, or say that none was used. ");
}

static void add_form(const struct evd_methods_form *form, const struct evd_tool_catalogue *catalogue,
                     struct evd_builder *builder) {
    const struct evd_bias_form *bias = &form->results->bias;
    for (size_t i = 0; i < bias->count; i++) {
        if ((form->used_tools & UINT32_C(1) << i) == 0) continue; /* as when no study has its design */
        evd_builder_paragraph(builder);
        add_tool(bias, &bias->tools[i], origin_of(&bias->tools[i], catalogue), builder);
    }
}

static void add_process(struct evd_builder *builder) {
    evd_builder_print(builder, "These judgements were made as part of the data extraction. ");
}

/* An imported file rarely has the judgements, although its review made some. */
static void ask_for_appraisal(const struct evd_methods *methods, struct evd_builder *builder) {
    if (methods->origin == NULL || evd_builder_scope(builder)->kind == EVD_REVIEW_SCOPING) return;
    evd_prose_section(builder, 2, "bias-methods", "Assessment of the risk of bias");
    evd_builder_gap(builder, EVD_PLACE_AUTHORS,
                    "No judgements are recorded. Say how the risk of bias was assessed, and add the results.");
}

void evd_methods_write_bias(const struct evd_methods *methods, struct evd_builder *builder) {
    const struct evd_methods_form *end = methods->forms + methods->form_count;
    const struct evd_methods_form *last_judged = NULL;
    bool has_tools = false, rates_bias = false;
    for (const struct evd_methods_form *form = methods->forms; form < end; form++) {
        has_tools |= form->results->bias.count > 0;
        if (form->results->bias.count > 0 && form->used_tools != 0 && form->team.reviewers.count > 0)
            last_judged = form;
        rates_bias |= evd_bias_form_rates_bias(&form->results->bias);
    }
    if (!has_tools) {
        ask_for_appraisal(methods, builder);
        return;
    }
    const struct evd_tool_catalogue catalogue = evd_tool_catalogue_load(evd_builder_arena(builder));
    evd_prose_section(builder, 2, "bias-methods", rates_bias ? "Assessment of the risk of bias" : "Critical appraisal");
    for (const struct evd_methods_form *form = methods->forms; form < end; form++) {
        if (form->results->bias.count == 0) continue;
        if (form->used_tools != 0)
            add_form(form, &catalogue, builder);
        else
            evd_builder_gap(builder, EVD_PLACE_OVERVIEW,
                            "The form “" EVD_TEXT_FMT "” has no complete, final judgement of the risk of bias yet.",
                            EVD_TEXT_ARG(form->results->name));
        if (form == last_judged) add_process(builder);
        evd_builder_paragraph(builder);
    }
}
