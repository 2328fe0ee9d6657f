/* Who extracted what, and how bias was judged. */
#include "domain/manuscript/methods/parts.h"

#include "evidenced/domain/results/characteristics.h"
#include "evidenced/domain/wording/lists.h"
#include "evidenced/domain/wording/outcomes.h"

/* Each study is counted under one of them. Joined by "and", they would read as steps that one study went through. */
static void add_settlements(const struct evd_methods_form *form, enum evd_methods_style style,
                            struct evd_builder *builder) {
    const struct evd_share settled[] = {
        {"approved without changes", form->approved},
        {"settled by a person who had not filled in the form", form->by_reconciler},
        {"settled by a consensus that one of the reviewers recorded", form->by_consensus}};
    if (style == EVD_METHODS_TEXT_FILE) evd_prose_shares(builder, "The answers were", settled, COUNT(settled));
    for (size_t i = 0, written = 0; style == EVD_METHODS_MANUSCRIPT && i < COUNT(settled); i++) {
        if (settled[i].n == 0) continue;
        if (written++ == 0)
            evd_prose_shares(builder, "The answers were", &settled[i], 1);
        else
            evd_builder_print(builder, "For %s, they were %s. ",
                              evd_prose_count(builder, settled[i].n, "other study", "other studies"), settled[i].words);
    }
    evd_prose_counted(builder, "Final answers were revised later by a reviewer who had filled in the form",
                      form->revised, "");
}

/* The paper says how, and its supplement how often. */
static void add_settling(const struct evd_methods_form *form, struct evd_builder *builder) {
    if (form->by_reconciler + form->by_consensus == 0) return;
    evd_builder_print(builder, "Where needed, the final answers were settled %s%s%s. ",
                      form->by_consensus > 0 ? "by the reviewers' consensus" : "",
                      form->by_consensus > 0 && form->by_reconciler > 0 ? " or " : "",
                      form->by_reconciler > 0 ? "by a person who had not filled in the form" : "");
}

void evd_methods_add_extraction(const struct evd_methods_form *form, enum evd_methods_style style,
                                struct evd_builder *builder) {
    const struct evd_text name = form->results->name;
    int64_t imported = form->imported + form->imported_and_extracted;
    if (imported > 0) {
        evd_builder_print(builder, "The data in the form “" EVD_TEXT_FMT "” were imported for %s. ", EVD_TEXT_ARG(name),
                          evd_prose_count(builder, imported, "study", "studies"));
        evd_prose_counted(builder, "Imported data were compared with a new extraction", form->imported_and_extracted,
                          "");
        evd_prose_counted(builder, "Imported data were used without a second extraction", form->imported, "");
        if (form->imported_and_revised > 0)
            evd_builder_print(builder, "We revised the imported data of %s. ",
                              evd_prose_count(builder, form->imported_and_revised, "study", "studies"));
        evd_builder_gap(builder, EVD_PLACE_AUTHORS, "Describe how the imported data were collected. ");
    } else if (form->team.reviewers.count == 0)
        evd_builder_gap(builder, EVD_PLACE_OVERVIEW, "The form “" EVD_TEXT_FMT "” has no usable answers yet. ",
                        EVD_TEXT_ARG(name));
    const struct evd_text start =
        evd_text_print(evd_builder_arena(builder), "The form “" EVD_TEXT_FMT "” was filled in for each %sstudy",
                       EVD_TEXT_ARG(name), imported > 0 ? "other " : "");
    evd_methods_add_team(start.bytes, &form->team, style, builder);
    evd_prose_counted(builder, "The reviewers worked independently", form->by_class[EVD_EXPOSURE_INDEPENDENT], "");
    evd_prose_counted(builder, "A reviewer had access to a colleague's answers before finishing",
                      form->by_class[EVD_EXPOSURE_INFORMED], "");
    evd_prose_counted_gap(builder, EVD_PLACE_AUTHORS,
                          "It is not recorded whether a reviewer had seen a colleague's answers",
                          form->by_class[EVD_EXPOSURE_UNKNOWN], "Say whether they had.");
    if (style == EVD_METHODS_TEXT_FILE)
        add_settlements(form, style, builder);
    else
        add_settling(form, builder);
    evd_methods_add_late_items(form, builder);
    evd_prose_counted_gap(builder, EVD_PLACE_OVERVIEW, "Some studies have no final answers yet", form->unfinished,
                          "They are not counted here.");
    evd_prose_counted_gap(builder, EVD_PLACE_CHECKS, "The final answers of some studies are outdated or queried",
                          form->in_doubt,
                          "They are not counted here. The results that are in doubt are left out of the analyses.");
}

/* Items. */

/* "mm, at 6 weeks and 12 weeks" */
static void add_measurement(const struct evd_listed_outcome *outcome, struct evd_buffer *out) {
    evd_buffer_add_text(out, outcome->unit);
    if (outcome->times.count > 0) evd_buffer_print(out, "%sat ", outcome->unit.size_bytes > 0 ? ", " : "");
    for (size_t i = 0; i < outcome->times.count; i++)
        evd_buffer_print(out, "%s" EVD_TEXT_FMT, evd_list_separator(i, outcome->times.count),
                         EVD_TEXT_ARG(outcome->times.items[i]));
}

/* "Overall survival (at 5 years; primary outcome; unwanted event: death)" */
static void add_outcome(const struct evd_question_option *option, bool is_imported, struct evd_builder *builder) {
    struct evd_buffer about;
    evd_buffer_init(&about, evd_builder_arena(builder), 0);
    if (!is_imported) add_measurement(option->outcome, &about);
    evd_outcome_add_meaning(option->outcome, &about);
    evd_builder_text(builder, option->label);
    if (about.size_bytes > 0) evd_builder_print(builder, " (" EVD_TEXT_FMT ")", EVD_TEXT_ARG(evd_buffer_text(&about)));
}

/* An import lists each outcome with the unit of its first result, which other studies need not share. */
static void add_outcomes(const struct evd_methods_form *counts, const char *start, struct evd_builder *builder) {
    const struct evd_result_form *form = counts->results;
    const struct evd_form_version *version = evd_definition_version(form->definition);
    size_t count = 0;
    for (size_t i = 0; i < version->questions.count; i++) {
        const struct evd_question *question = &version->questions.items[i];
        for (size_t at = 0; at < question->options.count; at++) {
            const struct evd_question_option *option = &question->options.items[at];
            if (evd_question_measure(question) != EVD_MEASURE_LISTED_OUTCOME || option->outcome == NULL) continue;
            evd_builder_print(builder, "%s", count++ == 0 ? start : "; ");
            add_outcome(option, counts->imported + counts->imported_and_extracted > 0, builder);
        }
    }
    if (count > 0)
        evd_builder_print(builder, ". ");
    else if (form->effects.has_results)
        evd_builder_gap_at(builder, EVD_PLACE_FORMS, form->id, "List the outcomes for which results were sought. ");
}

/* The parts of a result and the judgements of bias have sentences of their own. */
static bool is_item(const struct evd_result_form *form, const struct evd_question *question) {
    const uint64_t descriptive = EVD_MEASURE_BIT(EVD_NONE_OF_measure) | EVD_MEASURES(ARM) | EVD_MEASURES(DESIGN);
    if (question->kind.value == EVD_QUESTION_REFERENCE || evd_characteristic_is_about_bias(form, question))
        return false;
    return evd_measure_is_in(evd_question_measure(question), descriptive) &&
           !(question->kind.value == EVD_QUESTION_UNIT && evd_question_within(form->definition, question) != NULL);
}

/* Nobody was asked for them. An import adds the questions on the design and the arms even if its file has neither. */
static void add_imported_items(const struct evd_methods_form *form, struct evd_builder *builder) {
    const struct evd_form_version *version = evd_definition_version(form->results->definition);
    size_t count = 0;
    evd_builder_print(builder, "The imported data are held in the form “" EVD_TEXT_FMT "”",
                      EVD_TEXT_ARG(form->results->name));
    for (size_t i = 0; i < version->questions.count; i++) {
        const struct evd_question *question = &version->questions.items[i];
        if (is_item(form->results, question) && question->measures.value == EVD_NONE_OF_measure)
            evd_builder_print(builder, "%s" EVD_TEXT_FMT, count++ == 0 ? ", whose items include: " : "; ",
                              EVD_TEXT_ARG(question->label));
    }
    evd_builder_print(builder, ". ");
    add_outcomes(form, "It lists these outcomes: ", builder);
}

void evd_methods_add_items(const struct evd_methods_form *form, struct evd_builder *builder) {
    const struct evd_result_form *results = form->results;
    const struct evd_form_version *version = evd_definition_version(results->definition);
    size_t count = 0;
    if (form->imported > 0 && form->imported_and_extracted == 0 && form->team.reviewers.count == 0) {
        add_imported_items(form, builder);
        return;
    }
    evd_builder_print(builder, "The form “" EVD_TEXT_FMT "” asked for ", EVD_TEXT_ARG(results->name));
    for (size_t i = 0; i < version->questions.count; i++)
        if (is_item(results, &version->questions.items[i]))
            evd_builder_print(builder, "%s" EVD_TEXT_FMT, count++ == 0 ? "these items: " : "; ",
                              EVD_TEXT_ARG(version->questions.items[i].label));
    if (count == 0)
        evd_builder_print(builder, "%s", results->bias.count > 0 ? "judgements of the risk of bias" : "study results");
    evd_builder_print(builder, ". ");
    add_outcomes(form, "It collected numerical results for these outcomes: ", builder);
}

/* The outcomes and items that a paragraph would list. */
static size_t count_listed(const struct evd_methods_form *form) {
    const struct evd_form_version *version = evd_definition_version(form->results->definition);
    size_t count = 0;
    for (size_t i = 0; i < version->questions.count; i++) {
        const struct evd_question *question = &version->questions.items[i];
        count += evd_question_measure(question) == EVD_MEASURE_LISTED_OUTCOME ? question->options.count
                                                                              : is_item(form->results, question);
    }
    return count;
}

static void write_items(const struct evd_methods *methods, struct evd_builder *builder) {
    enum { MOST_LISTED_IN_PAPER = 25 };
    size_t listed = 0;
    for (size_t i = 0; i < methods->form_count; i++)
        listed += count_listed(&methods->forms[i]);
    evd_prose_section(builder, 2, "items", "Data items");
    if (listed > MOST_LISTED_IN_PAPER) {
        evd_builder_print(builder, "The data that were collected are listed under “");
        evd_builder_refer(builder, "items-listed");
        evd_builder_print(builder, "”. ");
        evd_prose_section(builder, 3, "items-listed", "Items and outcomes");
        evd_builder_begin_supplement(builder);
    }
    for (size_t i = 0; i < methods->form_count; i++) {
        evd_builder_paragraph(builder);
        evd_methods_add_items(&methods->forms[i], builder);
    }
}

void evd_methods_write_collection(const struct evd_methods *methods, struct evd_builder *builder) {
    const struct evd_text contact = methods->protocol->statements->author_contact;
    evd_prose_section(builder, 2, "collection", "Data collection process");
    *evd_builder_unit(builder) = (struct evd_counted_unit){.one = "study", .many = "studies"};
    if (methods->form_count == 0)
        evd_builder_gap(builder, EVD_PLACE_FORMS, "No form is in use. Describe how data were collected, and which.");
    for (const struct evd_methods_form *form = methods->forms; form < methods->forms + methods->form_count; form++) {
        evd_builder_paragraph(builder);
        evd_methods_add_extraction(form, EVD_METHODS_MANUSCRIPT, builder);
        evd_builder_begin_supplement(builder);
        if (methods->form_count > 1 && form->approved + form->by_reconciler + form->by_consensus + form->revised > 0)
            evd_builder_strong(builder, EVD_TEXT_FMT ". ", EVD_TEXT_ARG(form->results->name));
        add_settlements(form, EVD_METHODS_MANUSCRIPT, builder);
        evd_builder_end_supplement(builder);
    }
    evd_prose_lines(builder, contact);
    if (evd_prose_is_blank(contact))
        evd_builder_gap(builder, EVD_PLACE_PROTOCOL, "Say whether and how the authors of the studies were contacted.");
    if (methods->form_count > 0) write_items(methods, builder);
}

/* Risk of bias. */

/* A form uses a tool if its domains are exactly those of the tool's template. */
static const struct tool {
    const char *name, *prefix, *domains;
    struct evd_manuscript_reference paper;
} tools[] = {
    {.name = "RoB 2",
     .prefix = "rob.",
     .domains = "randomisation deviations missing measurement reporting",
     .paper = {.text = EVD_TEXT_INIT("Sterne JAC, Savović J, Page MJ, et al. RoB 2: a revised tool for assessing risk "
                                     "of bias in randomised trials. BMJ. 2019;366:l4898."),
               .doi = EVD_TEXT_INIT("10.1136/bmj.l4898")}},
    {.name = "ROBINS-I",
     .prefix = "robins.",
     .domains = "confounding selection classification deviations missing measurement reporting",
     .paper = {.text = EVD_TEXT_INIT("Sterne JAC, Hernán MA, Reeves BC, et al. ROBINS-I: a tool for assessing risk of "
                                     "bias in non-randomised studies of interventions. BMJ. 2016;355:i4919."),
               .doi = EVD_TEXT_INIT("10.1136/bmj.i4919")}},
    {.name = "SYRCLE's tool",
     .prefix = "syrcle.",
     .domains = "sequence baseline concealment housing carers sampling assessors missing reporting other",
     .paper = {.text = EVD_TEXT_INIT("Hooijmans CR, Rovers MM, de Vries RBM, et al. SYRCLE's risk of bias tool for "
                                     "animal studies. BMC Med Res Methodol. 2014;14:43."),
               .doi = EVD_TEXT_INIT("10.1186/1471-2288-14-43")}},
};

static bool has_domains(const struct evd_bias_form *bias, const struct tool *tool, struct evd_arena *arena) {
    size_t at = 0, domain_count = bias->count - bias->has_overall;
    for (const char *word = tool->domains; *word != '\0'; at++) {
        size_t word_bytes = strcspn(word, " ");
        const struct evd_text id = evd_text_print(arena, "%s%.*s", tool->prefix, (int)word_bytes, word);
        if (at == domain_count || !evd_text_equal(bias->columns[at]->id, id)) return false;
        word += word_bytes + (word[word_bytes] == ' ');
    }
    return at == domain_count;
}

static void add_domains(const struct evd_bias_form *bias, struct evd_builder *builder) {
    const struct tool *tool = NULL;
    size_t domain_count = bias->count - bias->has_overall;
    for (size_t i = 0; i < COUNT(tools); i++)
        if (has_domains(bias, &tools[i], evd_builder_arena(builder))) tool = &tools[i];
    evd_builder_print(builder, "The risk of bias was judged for each %s", evd_bias_subject(bias));
    if (bias->within != NULL && evd_question_measure(bias->within) == EVD_MEASURE_OUTCOME)
        evd_builder_print(builder, " of a study (once for all its times and arms)");
    if (tool != NULL) {
        evd_builder_print(builder, " in the domains of %s", tool->name);
        evd_builder_cite(builder, tool->paper);
    } else if (domain_count > 0)
        evd_builder_print(builder, " in %s", domain_count == 1 ? "this domain" : "these domains");
    for (size_t i = 0; i < domain_count; i++)
        evd_builder_print(builder, "%s" EVD_TEXT_FMT, i == 0 ? ": " : "; ", EVD_TEXT_ARG(bias->columns[i]->label));
    evd_builder_print(builder, ". ");
    if (bias->has_overall && domain_count > 0) evd_builder_print(builder, "Each also had an overall judgement. ");
    if (!bias->has_overall && domain_count > 1)
        evd_builder_print(builder,
                          "No overall judgement was recorded. Where a result is given one risk of bias, that is "
                          "the worst judgement in any domain. ");
    if (tool == NULL) evd_builder_gap(builder, EVD_PLACE_AUTHORS, "Name the tool, or say that none was used. ");
}

void evd_methods_write_bias(const struct evd_methods *methods, struct evd_builder *builder) {
    bool has_section = false;
    for (const struct evd_methods_form *form = methods->forms; form < methods->forms + methods->form_count; form++) {
        if (form->results->bias.count == 0) continue;
        if (!has_section) evd_prose_section(builder, 2, "bias-methods", "Assessment of the risk of bias");
        has_section = true;
        if (!form->has_judgements) {
            evd_builder_gap(builder, EVD_PLACE_OVERVIEW,
                            "The form “" EVD_TEXT_FMT "” has no complete, final judgement of the risk of bias yet.",
                            EVD_TEXT_ARG(form->results->name));
        } else {
            add_domains(&form->results->bias, builder);
            evd_builder_print(builder, "The judgements were part of the form “" EVD_TEXT_FMT "”, and were %s as “",
                              EVD_TEXT_ARG(form->results->name),
                              form->imported + form->imported_and_extracted > 0 ? "obtained" : "made and settled");
            evd_builder_refer(builder, "collection");
            evd_builder_print(builder, "” describes. ");
        }
        evd_builder_paragraph(builder);
    }
}
