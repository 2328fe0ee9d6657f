/* Who extracted what. */
#include "synthesis/domain/manuscript/methods/parts.h"

#include "evidenced/base/array.h"
#include "evidenced/base/uuid_map.h"
#include "evidenced/synthesis/domain/analysis/plan.h"
#include "evidenced/synthesis/domain/results/characteristics.h"
#include "evidenced/synthesis/domain/wording/lists.h"
#include "evidenced/synthesis/domain/wording/outcomes.h"

/* Each study is counted under one of them. Joined by "and", they would read as steps that one study went through. */
static void add_settlements(const struct evd_methods_form *form, struct evd_builder *builder) {
    const struct evd_share settled[] = {
        {"approved without changes", form->approved},
        {"settled by a person who had not filled in the form", form->by_reconciler},
        {"settled by a consensus that one of the reviewers recorded", form->by_consensus}};
    for (size_t i = 0, written = 0; i < EVD_COUNT_OF(settled); i++) {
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
    evd_builder_print(builder, "Where needed, the final answers were settled %s%s%s%s. ",
                      form->by_consensus > 0 ? "by the reviewers' consensus" : "",
                      form->by_consensus > 0 && form->by_reconciler > 0 ? " or " : "",
                      form->by_reconciler > 0 ? "by a person who had not extracted the study" : "",
                      form->by_reconciler > 0 && form->revised > 0 ? ", or revised by a reviewer who had" : "");
}

/* Answers that were moved in are the named reviewers' work, but those reviewers did not use the form. */
static void add_extractors(const struct evd_methods_form *form, struct evd_builder *builder) {
    evd_prose_counted(builder,
                      "One reviewer extracted the data, and another checked every answer and corrected any errors",
                      form->checked, "");
    evd_methods_add_team(form->checked > 0 ? "For other studies, data were extracted" : "Data were extracted",
                         &form->team, builder);
    if (form->moved_in == 0) return;
    evd_builder_gap(builder, EVD_PLACE_AUTHORS,
                    "For %s, answers were recorded in another tool and loaded from a file. "
                    "Name that tool, and describe how the answers were collected. ",
                    evd_prose_count(builder, form->moved_in, "study", "studies"));
}

static void add_imported(const struct evd_methods_form *form, struct evd_builder *builder) {
    evd_prose_counted(builder, "Earlier data were compared with a new extraction", form->imported_and_extracted, "");
    if (form->imported_and_revised > 0)
        evd_builder_print(builder, "We revised the earlier data of %s. ",
                          evd_prose_count(builder, form->imported_and_revised, "study", "studies"));
    evd_builder_gap(builder, EVD_PLACE_AUTHORS, "Describe how the imported data were collected. ");
}

static void add_extraction(const struct evd_methods_form *form, struct evd_builder *builder) {
    if (form->imported + form->imported_and_extracted > 0)
        add_imported(form, builder);
    else if (form->team.reviewers.count == 0 && form->with_token == 0)
        evd_builder_gap(builder, EVD_PLACE_OVERVIEW, "The form “" EVD_TEXT_FMT "” has no usable answers yet. ",
                        EVD_TEXT_ARG(form->results->name));
    add_extractors(form, builder);
    evd_prose_counted(builder, "The reviewers worked independently", form->by_class[EVD_EXPOSURE_INDEPENDENT], "");
    evd_prose_counted(builder, "A reviewer had access to a colleague's answers before finishing",
                      form->by_class[EVD_EXPOSURE_INFORMED], "");
    evd_prose_counted_gap(builder, EVD_PLACE_AUTHORS,
                          "It is not recorded whether a reviewer had seen a colleague's answers",
                          form->by_class[EVD_EXPOSURE_UNKNOWN], "Say whether they had.");
    add_settling(form, builder);
    evd_prose_counted(builder,
                      form->checked > 0 ? "Among the other studies, a further person checked every final answer"
                                        : "A person who had not extracted the study checked every final answer",
                      form->also_checked, "");
    evd_prose_counted_gap(builder, EVD_PLACE_OVERVIEW, "Some studies have final answers that nobody has checked yet",
                          form->unchecked, "Have them checked, or stop asking for checks.");
    evd_prose_counted_gap(builder, EVD_PLACE_AUTHORS, "A program sent answers with a personal token", form->with_token,
                          EVD_METHODS_TOKEN_QUESTION);
    evd_methods_add_late_items(form, builder);
    evd_prose_counted_gap(builder, EVD_PLACE_OVERVIEW, "Some studies have no final answers yet", form->unfinished,
                          "They are not counted here.");
}

/* Items. */

/* "mm; time points: 6 weeks and 12 weeks" */
static void add_measurement(const struct evd_listed_outcome *outcome, struct evd_buffer *out) {
    evd_buffer_add_text(out, outcome->unit);
    if (outcome->times.count > 0)
        evd_buffer_print(out, "%stime point%s: ", outcome->unit.size_bytes > 0 ? "; " : "",
                         outcome->times.count > 1 ? "s" : "");
    for (size_t i = 0; i < outcome->times.count; i++)
        evd_buffer_print(out, "%s" EVD_TEXT_FMT, evd_list_separator(i, outcome->times.count),
                         EVD_TEXT_ARG(outcome->times.items[i]));
}

static bool is_listed_outcome(const struct evd_question *question, const struct evd_question_option *option) {
    return evd_question_measure(question) == EVD_MEASURE_LISTED_OUTCOME && option->outcome != NULL;
}

static size_t count_outcomes(const struct evd_methods_form *form) {
    const struct evd_form_version *version = evd_definition_version(form->results->definition);
    size_t count = 0;
    for (size_t i = 0; i < version->questions.count; i++)
        for (size_t at = 0; at < version->questions.items[i].options.count; at++)
            count += is_listed_outcome(&version->questions.items[i], &version->questions.items[i].options.items[at]);
    return count;
}

static void ask_for_outcomes(const struct evd_result_form *form, struct evd_builder *builder) {
    if (form->effects.has_results)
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

static bool is_only_imported(const struct evd_methods_form *form) {
    return form->imported > 0 && form->imported_and_extracted == 0 && form->team.reviewers.count == 0;
}

/* The import of a review lists an outcome for each analysis with data, be it a reanalysis, and none without data. */
static bool lists_analyses(const struct evd_methods *methods, const struct evd_methods_form *form) {
    return is_only_imported(form) && methods->origin != NULL && methods->origin->kind.value != EVD_ORIGIN_SHEET;
}

struct paper_outcomes {
    struct evd_question_option *items;
    size_t count;
};

static struct evd_text group_of(const struct evd_outcome_sorting *sorting, struct evd_text label) {
    for (size_t i = 0; sorting != NULL && i < sorting->outcomes.count; i++) {
        const struct evd_name_assignment *each = &sorting->outcomes.items[i];
        if (evd_uuid_is_nil(each->study) && each->sorted_as.size_bytes > 0 &&
            evd_text_equal_ignoring_case(evd_text_trim(each->name), evd_text_trim(label)))
            return each->sorted_as;
    }
    return label;
}

/*
 * The rank and the event on which two listed outcomes agree. The paper reports nothing else about an imported outcome.
 */
static struct evd_listed_outcome *in_common(const struct evd_listed_outcome *a, const struct evd_listed_outcome *b,
                                            struct evd_arena *arena) {
    struct evd_listed_outcome *both = EVD_NEW(arena, struct evd_listed_outcome);
    if (a->rank.value == b->rank.value) both->rank = a->rank;
    if (a->event != NULL && b->event != NULL && evd_text_equal(a->event->name, b->event->name)) both->event = a->event;
    return both;
}

/* An import lists every name that its file reports. The review's outcomes are then the team's groups of those. */
static struct paper_outcomes paper_outcomes_of(const struct evd_methods_form *form,
                                               const struct evd_outcome_sorting *sorting, struct evd_arena *arena) {
    const struct evd_form_version *version = evd_definition_version(form->results->definition);
    struct paper_outcomes found = {.items = EVD_NEW_ARRAY(arena, struct evd_question_option, count_outcomes(form))};
    struct evd_uuid_map by_label;
    evd_uuid_map_init(&by_label, arena, count_outcomes(form) + 1);
    for (const struct evd_question *question = version->questions.items;
         question < version->questions.items + version->questions.count; question++)
        for (size_t at = 0; at < question->options.count; at++) {
            struct evd_question_option option = question->options.items[at];
            if (!is_listed_outcome(question, &option)) continue;
            if (is_only_imported(form)) {
                option.label = group_of(sorting, option.label);
                const evd_uuid key = evd_term_of(option.label, arena).key;
                struct evd_question_option *first = evd_uuid_map_get(&by_label, key);
                if (first != NULL) {
                    first->outcome = in_common(first->outcome, option.outcome, arena);
                    continue;
                }
                evd_uuid_map_put(&by_label, key, &found.items[found.count]);
            }
            found.items[found.count++] = option;
        }
    return found;
}

/* A form may also collect results without listing their outcomes. */
static const char *imported_outcomes_start(const struct evd_methods *methods, const struct evd_methods_form *form,
                                           size_t count) {
    for (const struct evd_methods_form *other = methods->forms; other < methods->forms + methods->form_count; other++)
        if (other != form && (count_outcomes(other) > 0 || other->results->effects.has_results))
            return "The outcomes included the following";
    if (lists_analyses(methods, form))
        return count == 1 ? "Results were collected for one outcome" : "Results were collected for the following";
    return count == 1 ? "The review had one outcome" : "The review had these outcomes";
}

/*
 * "Overall survival (time point: 5 years; primary outcome; event: death)". An import lists each outcome with the unit
 * of its first result, which other studies need not share.
 */
static void add_outcome(const struct evd_question_option *option, bool is_imported, struct evd_builder *builder) {
    const struct evd_outcome_event *event = option->outcome->event;
    struct evd_listed_outcome ranked = *option->outcome;
    struct evd_buffer about;
    evd_buffer_init(&about, evd_builder_arena(builder), 0);
    if (!is_imported) add_measurement(option->outcome, &about);
    ranked.event = NULL;
    evd_outcome_add_meaning(&ranked, &about);
    if (event != NULL && !evd_prose_is_blank(event->name) &&
        !evd_text_equal_ignoring_case(evd_text_trim(event->name), option->label))
        evd_buffer_print(&about, "%sevent: " EVD_TEXT_FMT, about.size_bytes > 0 ? "; " : "",
                         EVD_TEXT_ARG(evd_text_trim(event->name)));
    evd_builder_text(builder, option->label);
    if (about.size_bytes > 0) evd_builder_print(builder, " (" EVD_TEXT_FMT ")", EVD_TEXT_ARG(evd_buffer_text(&about)));
}

static void add_outcomes(const struct evd_methods *methods, const struct evd_methods_form *form,
                         struct evd_builder *builder) {
    const struct paper_outcomes outcomes =
        paper_outcomes_of(form, methods->outcome_sorting, evd_builder_arena(builder));
    size_t count = outcomes.count;
    if (count == 0) {
        ask_for_outcomes(form->results, builder);
        return;
    }
    const int64_t last_seq = form->team.reviewers.count > 0 ? form->newest_seq : 0; /* else nobody sought them */
    for (int64_t seq = 2; seq <= last_seq; seq++)
        count += form->late_items[seq].removed.count;
    evd_builder_print(builder, "%s: ",
                      is_only_imported(form) ? imported_outcomes_start(methods, form, count)
                      : count == 1           ? "We sought results for one outcome"
                                             : "We sought results for these outcomes");
    for (size_t i = 0; i < outcomes.count; i++) {
        if (count > 1) evd_builder_list_item(builder);
        add_outcome(&outcomes.items[i], form->imported + form->imported_and_extracted > 0, builder);
    }
    for (int64_t seq = 2; seq <= last_seq; seq++)
        for (size_t i = 0; i < form->late_items[seq].removed.count; i++) {
            evd_builder_list_item(builder);
            evd_builder_print(builder, EVD_TEXT_FMT " (later removed from the form)",
                              EVD_TEXT_ARG(form->late_items[seq].removed.items[i]));
        }
    if (count == 1) evd_builder_print(builder, ". ");
    if (count > 1) evd_builder_paragraph(builder);
    if (lists_analyses(methods, form))
        evd_builder_gap(builder, EVD_PLACE_AUTHORS, "Name any outcome that was sought but that no study reported. ");
}

/* A paper names no form. An import's items are only the headings of its file. */
static void add_items(const struct evd_methods *methods, const struct evd_methods_form *form,
                      struct evd_builder *builder) {
    const struct evd_form_version *version = evd_definition_version(form->results->definition);
    add_outcomes(methods, form, builder);
    for (size_t i = 0, count = 0; !is_only_imported(form) && i < version->questions.count; i++) {
        if (!is_item(form->results, &version->questions.items[i])) continue;
        if (count++ == 0) evd_builder_print(builder, "We extracted the following information:");
        evd_builder_list_item(builder);
        evd_builder_text(builder, version->questions.items[i].label);
    }
}

/* The outcomes and items that a paragraph would list. */
static size_t count_listed(const struct evd_methods_form *form) {
    const struct evd_form_version *version = evd_definition_version(form->results->definition);
    size_t count = 0;
    for (size_t i = 0; i < version->questions.count; i++) {
        const struct evd_question *question = &version->questions.items[i];
        count += evd_question_measure(question) == EVD_MEASURE_LISTED_OUTCOME
                     ? question->options.count
                     : is_item(form->results, question) && !is_only_imported(form);
    }
    return count;
}

static void write_items(const struct evd_methods *methods, struct evd_builder *builder) {
    enum { MOST_LISTED_IN_PAPER = 20 };
    size_t listed = 0;
    for (size_t i = 0; i < methods->form_count; i++)
        listed += count_listed(&methods->forms[i]);
    evd_prose_section(builder, 2, "items", "Data items");
    if (listed > MOST_LISTED_IN_PAPER) {
        evd_builder_print(builder, "The outcomes and other data items are listed in ");
        evd_builder_refer(builder, "items-listed");
        evd_builder_print(builder, ". ");
        evd_prose_section(builder, 3, "items-listed", "Items and outcomes");
        evd_builder_begin_supplement(builder);
    }
    for (size_t i = 0; i < methods->form_count; i++) {
        evd_builder_paragraph(builder);
        add_items(methods, &methods->forms[i], builder);
    }
}

static void add_syrf_codes(const struct evd_syrf_reading *syrf, struct evd_builder *builder) {
    const struct evd_texts columns = syrf->missing_columns;
    if (columns.count > 0) {
        evd_builder_print(builder, "Entries of 999 or 9999 were read as missing values in the column%s ",
                          columns.count == 1 ? "" : "s");
        for (size_t i = 0; i < columns.count; i++)
            evd_builder_print(builder, "%s“" EVD_TEXT_FMT "”", evd_list_separator(i, columns.count),
                              EVD_TEXT_ARG(columns.items[i]));
        evd_builder_print(builder, ", and as real numbers elsewhere. ");
    } else if (syrf->has_missing_codes && syrf->has_real_codes) {
        evd_builder_print(builder, "Entries of 999 or 9999 were read as missing values in some columns, and as real "
                                   "numbers in others. ");
        evd_builder_gap(builder, EVD_PLACE_AUTHORS, "Name the columns in which they were read as missing. ");
    } else if (syrf->has_missing_codes) {
        evd_builder_print(builder, "Entries of 999 or 9999 were read as missing values. ");
    } else if (syrf->has_real_codes) {
        evd_builder_print(builder, "Entries of 999 or 9999 were read as real numbers, not as missing values. ");
    }
}

static void add_syrf_reading(const struct evd_syrf_reading *syrf, struct evd_builder *builder) {
    evd_builder_paragraph(builder);
    evd_builder_print(builder,
                      "When the data were imported from SyRF, each treated cohort was paired with the untreated cohort "
                      "of its experiment that had the same disease models and co-treatments. %s",
                      syrf->has_chosen_controls ? "Where that did not single out a control, we chose one. " : "");
    if (syrf->takes_last_times)
        evd_builder_print(builder, "Its last time point is the last that it shared with its control. ");
    add_syrf_codes(syrf, builder);
}

void evd_methods_write_collection(const struct evd_methods *methods, struct evd_builder *builder) {
    const struct evd_text contact = methods->protocol->statements->author_contact;
    evd_prose_section(builder, 2, "collection", "Data collection process");
    *evd_builder_unit(builder) = (struct evd_counted_unit){.one = "study", .many = "studies"};
    if (methods->form_count == 0)
        evd_builder_gap(builder, EVD_PLACE_FORMS, "No form is in use. Describe how data were collected, and which.");
    for (const struct evd_methods_form *form = methods->forms; form < methods->forms + methods->form_count; form++) {
        evd_builder_paragraph(builder);
        if (methods->form_count > 1) evd_builder_strong(builder, EVD_TEXT_FMT ". ", EVD_TEXT_ARG(form->results->name));
        add_extraction(form, builder);
        if (form->by_reconciler + form->by_consensus + form->revised == 0) continue;
        evd_builder_begin_supplement(builder);
        if (methods->form_count > 1) evd_builder_strong(builder, EVD_TEXT_FMT ". ", EVD_TEXT_ARG(form->results->name));
        add_settlements(form, builder);
        evd_builder_end_supplement(builder);
    }
    if (methods->origin != NULL && methods->origin->syrf != NULL) add_syrf_reading(methods->origin->syrf, builder);
    evd_prose_lines(builder, contact);
    if (methods->authors_asked > 0) {
        evd_builder_paragraph(builder);
        evd_builder_print(builder, "We contacted the authors of %s, and had a reply for %s. ",
                          evd_prose_count(builder, methods->authors_asked, "study", "studies"),
                          methods->authors_replied == 0
                              ? "none"
                              : evd_prose_count(builder, methods->authors_replied, "study", "studies"));
    } else if (evd_prose_is_blank(contact))
        evd_builder_gap(builder, EVD_PLACE_PROTOCOL, "Say whether and how the authors of the studies were contacted.");
    if (methods->form_count > 0) write_items(methods, builder);
}
