#include "evidenced/synthesis/domain/amendments/amendment.h"

#include "evidenced/base/arena.h"
#include "evidenced/base/array.h"
#include "evidenced/domain/forms/measure.h"
#include "evidenced/records/list.h"
#include "evidenced/synthesis/domain/wording/lists.h"
#include "evidenced/synthesis/domain/wording/outcomes.h"
#include "evidenced/synthesis/domain/wording/review_words.h"
#include "synthesis/domain/amendments/change_text.h"
#include "synthesis/domain/analysis/direction.h"

#include <assert.h>

/* The question. */

static struct evd_text kind_text(const struct evd_protocol_statements *statements) {
    static const struct evd_text texts[EVD_END_OF_question_type] = {
        [EVD_REVIEW_OF_INTERVENTION] = EVD_TEXT_INIT("the effects of an intervention"),
        [EVD_REVIEW_OF_ASSOCIATION] = EVD_TEXT_INIT("an association"),
        [EVD_REVIEW_OF_SINGLE_GROUPS] = EVD_TEXT_INIT("a prevalence, or other single groups"),
        [EVD_REVIEW_SCOPING] = EVD_TEXT_INIT("scoping or mapping")};
    return texts[statements->kind.value];
}

static const char *label_of(const char *name, struct evd_arena *arena) {
    return evd_text_print(arena, "%s: ", evd_review_capitalised(name, arena)).bytes;
}

static void add_question_sentence(struct evd_buffer *out, const char **names, size_t count, const char *verb) {
    if (count == 0) return;
    evd_lines_separate(out, " ");
    evd_buffer_print(out, "The review's ");
    evd_list_write(out, names, count);
    evd_buffer_print(out, " %s %s.", count == 1 ? "was" : "were", verb);
}

struct evd_protocol_change evd_question_change(const struct evd_protocol_entry *before,
                                               const struct evd_protocol_entry *after, enum evd_compared_parts parts,
                                               struct evd_arena *arena) {
    static const struct evd_protocol_statements none;
    const struct evd_protocol_statements *was = before == NULL ? &none : before->statements, *is = after->statements;
    assert(was != NULL && is != NULL);
    const struct evd_review_words words = evd_review_words_of((struct evd_review_scope){.kind = is->kind.value});
    const struct {
        const char *name;
        struct evd_text was, is;
    } elements[] = {{"question", was->question, is->question},
                    {"population", was->population, is->population},
                    {words.elements[0], was->intervention, is->intervention},
                    {words.elements[1], was->comparator, is->comparator},
                    {"kind of question", kind_text(was), kind_text(is)},
                    {"kind of subjects", evd_name_text(&evd_names_review_subjects, was->subjects),
                     evd_name_text(&evd_names_review_subjects, is->subjects)}};
    struct evd_change_text wording = evd_change_text_new(arena);
    enum { ELEMENT_COUNT = EVD_COUNT_OF(elements) };
    const char *changed[ELEMENT_COUNT], *filled[ELEMENT_COUNT];
    size_t changed_count = 0, filled_count = 0;
    for (size_t i = 0; i < ELEMENT_COUNT; i++) {
        const struct evd_text old = evd_text_trim(elements[i].was), new = evd_text_trim(elements[i].is);
        if (evd_text_equal(old, new) || (old.size_bytes == 0 && parts == EVD_STATED_PARTS)) continue;
        wording.settings |= 1U << i;
        if (old.size_bytes == 0) {
            wording.filled |= 1U << i;
            filled[filled_count++] = elements[i].name;
        } else
            changed[changed_count++] = elements[i].name;
        evd_lines_add(&wording.before, label_of(elements[i].name, arena), old);
        evd_lines_add(&wording.after, label_of(elements[i].name, arena), new);
    }
    add_question_sentence(&wording.summary, changed, changed_count, "changed");
    add_question_sentence(&wording.summary, filled, filled_count, "stated");
    return evd_change_of(EVD_AMENDED_QUESTION, &after->base, after->subject, &wording);
}

/* The criteria. */

static struct evd_texts reason_lines(const struct evd_profile_definition *definition, struct evd_arena *arena) {
    struct evd_lines out = evd_lines_new(arena);
    for (size_t i = 0; i < definition->reasons.count; i++)
        evd_lines_add(&out, "Reason for exclusion: ", definition->reasons.items[i].label);
    return evd_lines_items(&out);
}

struct evd_protocol_change evd_criteria_change(const struct evd_profile_version *before,
                                               const struct evd_profile_version *after, struct evd_text name,
                                               enum evd_compared_parts parts, struct evd_arena *arena) {
    static const struct evd_profile_definition none;
    const struct evd_profile_definition *was = before == NULL ? &none : before->definition, *is = after->definition;
    assert(was != NULL && is != NULL);
    struct evd_change_text wording = evd_change_text_new(arena);
    const struct evd_texts old = evd_typed_lines(was->criteria, arena), new = evd_typed_lines(is->criteria, arena);
    const bool is_first = old.count == 0 && (new.count > 0 || was->reasons.count == 0);
    if (is_first && parts == EVD_STATED_PARTS) return (struct evd_protocol_change){0};
    const char *changed[2];
    size_t count = 0;
    const bool has_criteria = evd_change_text_compare(&wording, old, new);
    const bool has_reasons = evd_change_text_compare(&wording, reason_lines(was, arena), reason_lines(is, arena));
    if (has_criteria) changed[count++] = "criteria";
    if (has_reasons) changed[count++] = "reasons for exclusion";
    wording.settings = (has_criteria ? 1U : 0) | (has_reasons ? 2U : 0);
    wording.filled = is_first ? wording.settings : 0;
    if (count > 0) {
        evd_buffer_print(&wording.summary, "The ");
        evd_list_write(&wording.summary, changed, count);
        evd_buffer_print(&wording.summary, " of “" EVD_TEXT_FMT "” were %s.", EVD_TEXT_ARG(name),
                         is_first ? "stated" : "changed");
    }
    return evd_change_of(EVD_AMENDED_CRITERIA, &after->base, after->profile, &wording);
}

/* The outcomes. */

/* Counts and rates follow their direction until they have an event, so the first event can change their sides. */
static bool reverses(const struct evd_outcome_event *event, const struct evd_listed_outcome *was) {
    const bool is_counted = was->type.value == EVD_REPORTED_AS_EVENTS || was->type.value == EVD_REPORTED_AS_RATE;
    return is_counted && was->direction.value != 0 && was->direction.value != evd_direction_of_event(event->is.value);
}

static void add_outcome(struct evd_lines *out, struct evd_text label, const struct evd_listed_outcome *outcome) {
    evd_lines_add(out, "", evd_text_trim(label));
    if (outcome == NULL) return;
    if (outcome->unit.size_bytes > 0) evd_buffer_print(&out->text, " (" EVD_TEXT_FMT ")", EVD_TEXT_ARG(outcome->unit));
    for (size_t i = 0; i < outcome->times.count; i++)
        evd_buffer_print(&out->text, "%s" EVD_TEXT_FMT, i == 0 ? " at " : ", ", EVD_TEXT_ARG(outcome->times.items[i]));
    if (outcome->direction.value != 0 && (outcome->event == NULL || !reverses(outcome->event, outcome)))
        evd_buffer_print(&out->text, "; %s is better",
                         outcome->direction.value == EVD_BENEFIT_LOWER ? "lower" : "higher");
    for (size_t i = 0; i < outcome->subgroups.count; i++)
        evd_buffer_print(&out->text, "%s“" EVD_TEXT_FMT "”", i == 0 ? "; by the subgroups " : ", ",
                         EVD_TEXT_ARG(outcome->subgroups.items[i]));
    evd_outcome_add_meaning(outcome, &out->text);
}

/* `was` is NULL for an option that the earlier version did not describe. */
static const struct evd_listed_outcome *without_first_statements(const struct evd_listed_outcome *is,
                                                                 const struct evd_listed_outcome *was,
                                                                 struct evd_arena *arena) {
    if (is == NULL || was == NULL) return is;
    struct evd_listed_outcome *rest = evd_arena_copy(arena, is, sizeof *is);
    if (was->rank.value == 0) rest->rank = was->rank;
    if (is->event == NULL) return rest;
    if (was->event == NULL) {
        if (reverses(is->event, was)) return rest;
        rest->event = NULL;
        /* The event took the direction's place, or the direction is an old form's copy of it. */
        if (is->direction.value == 0 || is->direction.value == evd_direction_of_event(is->event->is.value))
            rest->direction = was->direction;
    } else if (was->event->name.size_bytes == 0 && was->event->is.value == is->event->is.value)
        rest->event = was->event;
    return rest;
}

static const struct evd_question_option *option_in(const struct evd_form_version *version, struct evd_text question,
                                                   struct evd_text option) {
    const struct evd_question *found = version == NULL ? NULL : EVD_LIST_FIND(version->questions, id, question);
    return found == NULL ? NULL : EVD_LIST_FIND(found->options, id, option);
}

/*
 * The option's label in the version `later`. A removed option gets "(removed)" if another option has since taken its
 * label, so that the two stay apart.
 */
static struct evd_text later_label(const struct evd_question *question, const struct evd_question_option *option,
                                   const struct evd_form_version *later, struct evd_arena *arena) {
    const struct evd_question_option *became = option_in(later, question->id, option->id);
    if (became != NULL) return became->label;
    const struct evd_text label = evd_text_trim(option->label);
    for (size_t i = 0; i < question->options.count; i++) {
        const struct evd_question_option *other = option_in(later, question->id, question->options.items[i].id);
        if (other != NULL && evd_text_equal(evd_text_trim(other->label), label))
            return evd_text_print(arena, EVD_TEXT_FMT " (removed)", EVD_TEXT_ARG(label));
    }
    return label;
}

/*
 * An event or a rank that `earlier` did not state is left out, because it only says what was meant. An outcome that
 * `later` has too gets its name there. Both may be NULL.
 */
static struct evd_texts outcome_lines(const struct evd_form_version *version, const struct evd_form_version *earlier,
                                      const struct evd_form_version *later, struct evd_arena *arena) {
    struct evd_lines out = evd_lines_new(arena);
    for (size_t i = 0; i < version->questions.count; i++) {
        const struct evd_question *question = &version->questions.items[i];
        for (size_t at = 0; question->measures.value == EVD_MEASURE_LISTED_OUTCOME && at < question->options.count;
             at++) {
            const struct evd_question_option *option = &question->options.items[at],
                                             *was = option_in(earlier, question->id, option->id);
            add_outcome(&out, later_label(question, option, later, arena),
                        without_first_statements(option->outcome, was == NULL ? NULL : was->outcome, arena));
        }
    }
    return evd_lines_items(&out);
}

static void add_renamings(struct evd_change_text *wording, const struct evd_form_version *before,
                          const struct evd_form_version *after) {
    for (size_t i = 0; i < before->questions.count; i++) {
        const struct evd_question *question = &before->questions.items[i];
        for (size_t at = 0; question->measures.value == EVD_MEASURE_LISTED_OUTCOME && at < question->options.count;
             at++) {
            const struct evd_question_option *option = &question->options.items[at],
                                             *became = option_in(after, question->id, option->id);
            if (became == NULL) continue;

            const struct evd_text was = evd_text_trim(option->label), is = evd_text_trim(became->label);
            if (evd_text_equal(was, is)) continue;
            wording->settings |= 1;
            evd_lines_separate(&wording->summary, " ");
            evd_buffer_print(&wording->summary, "The outcome “" EVD_TEXT_FMT "” was renamed “" EVD_TEXT_FMT "”.",
                             EVD_TEXT_ARG(was), EVD_TEXT_ARG(is));
        }
    }
}

static const struct evd_appraisal_tool *tool_in(const struct evd_form_version *version, struct evd_text id) {
    for (size_t i = 0; i < version->questions.count; i++) {
        const struct evd_question *each = &version->questions.items[i];
        if (each->tool != NULL && evd_text_equal(each->tool_id, id)) return each->tool;
    }
    return NULL;
}

/*
 * The cut-offs of the tools that `other` has too, under the tools' names in `named`. A cut-off's label is no part of
 * the comparison.
 */
static struct evd_texts cut_off_lines(const struct evd_form_version *version, const struct evd_form_version *other,
                                      const struct evd_form_version *named, struct evd_arena *arena) {
    struct evd_lines out = evd_lines_new(arena);
    for (size_t i = 0; i < version->questions.count; i++) {
        const struct evd_question *question = &version->questions.items[i];
        const struct evd_appraisal_tool *tool = question->tool;
        if (tool == NULL || tool_in(other, question->tool_id) == NULL) continue;
        const struct evd_appraisal_tool *namesake = tool_in(named, question->tool_id);
        assert(namesake != NULL); /* `named` is one of the two versions */
        for (size_t at = 0; at < tool->cut_offs.count; at++) {
            const struct evd_appraisal_cut_off *each = &tool->cut_offs.items[at];
            const char *points = each->at_least == 1 ? " point" : " points";
            evd_lines_add(&out, "", namesake->name);
            evd_buffer_print(&out.text, ": from %lld%s, the risk of bias is “%s”", (long long)each->at_least,
                             tool->is_percent ? "%" : points,
                             evd_judgement_name((enum evd_judgement)each->judgement.value));
        }
    }
    return evd_lines_items(&out);
}

struct evd_protocol_change evd_outcomes_change(const struct evd_form_version *before,
                                               const struct evd_form_version *after, struct evd_text name,
                                               enum evd_compared_parts parts, struct evd_arena *arena) {
    static const struct evd_form_version none;
    if (before == NULL) before = &none;
    struct evd_change_text wording = evd_change_text_new(arena);
    const struct evd_texts old = outcome_lines(before, NULL, after, arena);
    if ((old.count > 0 || parts == EVD_ALL_PARTS) &&
        evd_change_text_compare(&wording, old, outcome_lines(after, before, NULL, arena))) {
        wording.filled = old.count == 0 ? 1 : 0;
        wording.settings = 1;
        const char *verb = wording.before.text.size_bytes == 0  ? "added to"
                           : wording.after.text.size_bytes == 0 ? "removed from"
                                                                : "changed in";
        evd_buffer_print(&wording.summary, "Outcomes were %s the form “" EVD_TEXT_FMT "”.", verb, EVD_TEXT_ARG(name));
    }
    add_renamings(&wording, before, after);
    const struct evd_texts cut_offs = cut_off_lines(after, before, after, arena);
    if (evd_change_text_compare(&wording, cut_off_lines(before, after, after, arena), cut_offs)) {
        wording.settings |= 2;
        evd_lines_separate(&wording.summary, " ");
        evd_buffer_print(&wording.summary,
                         "The cut-offs of an appraisal tool were changed in the form “" EVD_TEXT_FMT "”.",
                         EVD_TEXT_ARG(name));
    }
    return evd_change_of(EVD_AMENDED_OUTCOMES, &after->base, after->form, &wording);
}
