#include "evidenced/synthesis/domain/amendments/amendment.h"

#include "evidenced/base/arena.h"
#include "evidenced/base/array.h"
#include "evidenced/base/buffer.h"
#include "evidenced/domain/forms/measure.h"
#include "evidenced/records/bson.h"
#include "evidenced/synthesis/domain/analysis/method.h"
#include "evidenced/synthesis/domain/analysis/plan.h"
#include "evidenced/synthesis/domain/manuscript/meta_text.h"
#include "evidenced/synthesis/domain/wording/lists.h"
#include "evidenced/synthesis/domain/wording/outcomes.h"
#include "evidenced/synthesis/domain/wording/review_words.h"
#include "synthesis/domain/analysis/direction.h"

#include <assert.h>

enum { SHOWN_BYTES = 2000, EXPECTED_LINES = 64 };

/* What a change says, while it is written. */
struct wording {
    struct evd_buffer summary, before, after;
    unsigned settings;
};

static struct wording wording_new(struct evd_arena *arena) {
    struct wording wording = {0};
    evd_buffer_init(&wording.summary, arena, 0);
    evd_buffer_init(&wording.before, arena, 0);
    evd_buffer_init(&wording.after, arena, 0);
    return wording;
}

static void separate(struct evd_buffer *out, const char *separator) {
    if (out->size_bytes > 0) evd_buffer_add_text(out, evd_text_from(separator));
}

static void add_line(struct evd_buffer *out, const char *label, struct evd_text text) {
    if (text.size_bytes == 0) return;
    separate(out, "\n");
    evd_buffer_print(out, "%s" EVD_TEXT_FMT, label, EVD_TEXT_ARG(text));
}

static struct evd_text shortened(const struct evd_buffer *buffer) {
    const struct evd_text whole = evd_buffer_text(buffer), part = evd_text_cut(whole, SHOWN_BYTES);
    if (whole.size_bytes == 0) return (struct evd_text){0};
    return part.size_bytes == whole.size_bytes ? whole
                                               : evd_text_print(buffer->arena, EVD_TEXT_FMT "…", EVD_TEXT_ARG(part));
}

static struct evd_protocol_change change_of(enum evd_amendment_kind kind, const struct evd_record *record,
                                            evd_uuid subject, const struct wording *wording) {
    return (struct evd_protocol_change){.amendment = {.id = record->id,
                                                      .kind = evd_name_of(kind),
                                                      .subject = subject,
                                                      .at = evd_stamp_ms(record->stamp),
                                                      .stamp = record->stamp,
                                                      .summary = shortened(&wording->summary),
                                                      .before = shortened(&wording->before),
                                                      .after = shortened(&wording->after)},
                                        .settings = wording->settings,
                                        .scope = kind == EVD_AMENDED_QUESTION ? evd_uuid_nil() : subject};
}

static struct evd_text joined(struct evd_text first, const char *separator, struct evd_text second,
                              struct evd_arena *arena) {
    struct evd_buffer out;
    if (second.size_bytes == 0 || first.size_bytes > SHOWN_BYTES) return first;
    evd_buffer_init(&out, arena, 0);
    evd_buffer_add_text(&out, first);
    separate(&out, separator);
    evd_buffer_add_text(&out, second);
    return shortened(&out);
}

void evd_amendment_join(struct evd_amendment *amendment, const struct evd_amendment *other, struct evd_arena *arena) {
    amendment->summary = joined(amendment->summary, " ", other->summary, arena);
    amendment->before = joined(amendment->before, "\n", other->before, arena);
    amendment->after = joined(amendment->after, "\n", other->after, arena);
}

/* Lines. */

/* Takes the first line off the text, and returns it trimmed. */
static struct evd_text take_line(struct evd_text *text) {
    assert(text->size_bytes > 0);
    const char *end = memchr(text->bytes, '\n', text->size_bytes);
    const struct evd_text line = {text->bytes, end == NULL ? text->size_bytes : (size_t)(end - text->bytes) + 1};
    *text = (struct evd_text){text->bytes + line.size_bytes, text->size_bytes - line.size_bytes};
    return evd_text_trim(line);
}

/* Adds the lines of `text` that `other` lacks. */
static void add_own_lines(struct evd_buffer *out, struct evd_text text, struct evd_text other) {
    struct evd_uuid_map known;
    evd_uuid_map_init(&known, out->arena, EXPECTED_LINES);
    while (other.size_bytes > 0) {
        const struct evd_text line = take_line(&other);
        evd_uuid_map_put(&known, evd_uuid_derive("line", &line, 1), out);
    }
    while (text.size_bytes > 0) {
        const struct evd_text line = take_line(&text);
        if (evd_uuid_map_get(&known, evd_uuid_derive("line", &line, 1)) == NULL) add_line(out, "", line);
    }
}

/* Returns whether any line differs. */
static bool compare_lines(struct wording *wording, struct evd_text before, struct evd_text after) {
    size_t size_bytes = wording->before.size_bytes + wording->after.size_bytes;
    add_own_lines(&wording->before, before, after);
    add_own_lines(&wording->after, after, before);
    return wording->before.size_bytes + wording->after.size_bytes > size_bytes;
}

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

struct evd_protocol_change evd_question_change(const struct evd_protocol_entry *before,
                                               const struct evd_protocol_entry *after, unsigned *stated,
                                               struct evd_arena *arena) {
    assert(before->statements != NULL && after->statements != NULL);
    const struct evd_protocol_statements *was = before->statements, *is = after->statements;
    const struct evd_review_words words = evd_review_words_of((struct evd_review_scope){.kind = is->kind.value});
    const struct {
        const char *name;
        struct evd_text was, is;
    } parts[] = {{"question", was->question, is->question},
                 {"population", was->population, is->population},
                 {words.elements[0], was->intervention, is->intervention},
                 {words.elements[1], was->comparator, is->comparator},
                 {"kind of question", kind_text(was), kind_text(is)},
                 {"kind of subjects", evd_name_text(&evd_names_review_subjects, was->subjects),
                  evd_name_text(&evd_names_review_subjects, is->subjects)}};
    struct wording wording = wording_new(arena);
    enum { PART_COUNT = EVD_COUNT_OF(parts) };
    const char *changed[PART_COUNT];
    struct evd_text found[PART_COUNT], left[PART_COUNT];
    size_t count = 0;
    for (size_t i = 0; i < PART_COUNT; i++) {
        const struct evd_text old = evd_text_trim(parts[i].was), new = evd_text_trim(parts[i].is);
        if (old.size_bytes > 0) *stated |= 1U << i;
        found[i] = old;
        left[i] = (*stated & 1U << i) == 0 ? old : new;
        if (evd_text_equal(old, left[i])) continue;
        wording.settings |= 1U << i;
        changed[count++] = parts[i].name;
        add_line(&wording.before, label_of(parts[i].name, arena), old);
        add_line(&wording.after, label_of(parts[i].name, arena), new);
    }
    if (count > 0) {
        evd_buffer_print(&wording.summary, "The review's ");
        evd_list_write(&wording.summary, changed, count);
        evd_buffer_print(&wording.summary, " %s changed.", count == 1 ? "was" : "were");
    }
    struct evd_protocol_change change = change_of(EVD_AMENDED_QUESTION, &after->base, after->subject, &wording);
    change.finds = evd_uuid_derive("question", found, PART_COUNT);
    change.leaves = evd_uuid_derive("question", left, PART_COUNT);
    return change;
}

/* The criteria. */

static struct evd_text reason_lines(const struct evd_profile_definition *definition, struct evd_arena *arena) {
    struct evd_buffer out;
    evd_buffer_init(&out, arena, 0);
    for (size_t i = 0; i < definition->reasons.count; i++)
        add_line(&out, "Reason for exclusion: ", definition->reasons.items[i].label);
    return evd_buffer_text(&out);
}

struct evd_protocol_change evd_criteria_change(const struct evd_profile_version *before,
                                               const struct evd_profile_version *after, struct evd_text name,
                                               struct evd_arena *arena) {
    assert(before->definition != NULL && after->definition != NULL);
    struct wording wording = wording_new(arena);
    const char *changed[2];
    size_t count = 0;
    const bool has_criteria = compare_lines(&wording, before->definition->criteria, after->definition->criteria);
    const bool has_reasons =
        compare_lines(&wording, reason_lines(before->definition, arena), reason_lines(after->definition, arena));
    if (has_criteria) changed[count++] = "criteria";
    if (has_reasons) changed[count++] = "reasons for exclusion";
    wording.settings = (has_criteria ? 1U : 0) | (has_reasons ? 2U : 0);
    if (count > 0) {
        evd_buffer_print(&wording.summary, "The ");
        evd_list_write(&wording.summary, changed, count);
        evd_buffer_print(&wording.summary, " of “" EVD_TEXT_FMT "” were changed.", EVD_TEXT_ARG(name));
    }
    return change_of(EVD_AMENDED_CRITERIA, &after->base, after->profile, &wording);
}

/* The outcomes. */

/* Counts and rates follow their direction until they have an event, so the first event can change their sides. */
static bool reverses(const struct evd_outcome_event *event, const struct evd_listed_outcome *was) {
    const bool is_counted = was->type.value == EVD_REPORTED_AS_EVENTS || was->type.value == EVD_REPORTED_AS_RATE;
    return is_counted && was->direction.value != 0 && was->direction.value != evd_direction_of_event(event->is.value);
}

static void add_outcome(struct evd_buffer *out, struct evd_text label, const struct evd_listed_outcome *outcome) {
    add_line(out, "", evd_text_trim(label));
    if (outcome == NULL) return;
    if (outcome->unit.size_bytes > 0) evd_buffer_print(out, " (" EVD_TEXT_FMT ")", EVD_TEXT_ARG(outcome->unit));
    for (size_t i = 0; i < outcome->times.count; i++)
        evd_buffer_print(out, "%s" EVD_TEXT_FMT, i == 0 ? " at " : ", ", EVD_TEXT_ARG(outcome->times.items[i]));
    if (outcome->direction.value != 0 && (outcome->event == NULL || !reverses(outcome->event, outcome)))
        evd_buffer_print(out, "; %s is better", outcome->direction.value == EVD_BENEFIT_LOWER ? "lower" : "higher");
    for (size_t i = 0; i < outcome->subgroups.count; i++)
        evd_buffer_print(out, "%s“" EVD_TEXT_FMT "”", i == 0 ? "; by the subgroups " : ", ",
                         EVD_TEXT_ARG(outcome->subgroups.items[i]));
    evd_outcome_add_meaning(outcome, out);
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
        /* The event took the direction's place, or the direction is its copy for release 0.6.0. */
        if (is->direction.value == 0 || is->direction.value == evd_direction_of_event(is->event->is.value))
            rest->direction = was->direction;
    } else if (was->event->name.size_bytes == 0 && was->event->is.value == is->event->is.value)
        rest->event = was->event;
    return rest;
}

static const struct evd_question_option *option_in(const struct evd_form_version *version, struct evd_text question,
                                                   struct evd_text option) {
    for (size_t i = 0; version != NULL && i < version->questions.count; i++) {
        const struct evd_question *each = &version->questions.items[i];
        if (!evd_text_equal(each->id, question)) continue;
        for (size_t at = 0; at < each->options.count; at++)
            if (evd_text_equal(each->options.items[at].id, option)) return &each->options.items[at];
    }
    return NULL;
}

/* Its name in `later`. One that is gone stays apart from an outcome that was renamed to its label. */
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
static struct evd_text outcome_lines(const struct evd_form_version *version, const struct evd_form_version *earlier,
                                     const struct evd_form_version *later, struct evd_arena *arena) {
    struct evd_buffer out;
    evd_buffer_init(&out, arena, 0);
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
    return evd_buffer_text(&out);
}

static void add_renamings(struct wording *wording, const struct evd_form_version *before,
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
            separate(&wording->summary, " ");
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

/* Of the tools that `other` has too, by their names in `named`. A cut-off's label decides nothing. */
static struct evd_text cut_off_lines(const struct evd_form_version *version, const struct evd_form_version *other,
                                     const struct evd_form_version *named, struct evd_arena *arena) {
    struct evd_buffer out;
    evd_buffer_init(&out, arena, 0);
    for (size_t i = 0; i < version->questions.count; i++) {
        const struct evd_question *question = &version->questions.items[i];
        const struct evd_appraisal_tool *tool = question->tool;
        if (tool == NULL || tool_in(other, question->tool_id) == NULL) continue;
        const struct evd_appraisal_tool *namesake = tool_in(named, question->tool_id);
        assert(namesake != NULL); /* `named` is one of the two versions */
        for (size_t at = 0; at < tool->cut_offs.count; at++) {
            const struct evd_appraisal_cut_off *each = &tool->cut_offs.items[at];
            const char *points = each->at_least == 1 ? " point" : " points";
            add_line(&out, "", namesake->name);
            evd_buffer_print(&out, ": from %lld%s, the risk of bias is “%s”", (long long)each->at_least,
                             tool->is_percent ? "%" : points,
                             evd_judgement_name((enum evd_judgement)each->judgement.value));
        }
    }
    return evd_buffer_text(&out);
}

struct evd_protocol_change evd_outcomes_change(const struct evd_form_version *before,
                                               const struct evd_form_version *after, struct evd_text name,
                                               struct evd_arena *arena) {
    struct wording wording = wording_new(arena);
    const struct evd_text found = outcome_lines(before, NULL, NULL, arena),
                          left = outcome_lines(after, before, NULL, arena);
    if (compare_lines(&wording, outcome_lines(before, NULL, after, arena), left)) {
        wording.settings = 1;
        const char *verb = wording.before.size_bytes == 0  ? "added to"
                           : wording.after.size_bytes == 0 ? "removed from"
                                                           : "changed in";
        evd_buffer_print(&wording.summary, "Outcomes were %s the form “" EVD_TEXT_FMT "”.", verb, EVD_TEXT_ARG(name));
    }
    add_renamings(&wording, before, after);
    const struct evd_text cut_offs = cut_off_lines(after, before, after, arena);
    if (compare_lines(&wording, cut_off_lines(before, after, after, arena), cut_offs)) {
        wording.settings |= 2;
        separate(&wording.summary, " ");
        evd_buffer_print(&wording.summary,
                         "The cut-offs of an appraisal tool were changed in the form “" EVD_TEXT_FMT "”.",
                         EVD_TEXT_ARG(name));
    }
    struct evd_protocol_change change = change_of(EVD_AMENDED_OUTCOMES, &after->base, after->form, &wording);
    const struct evd_text finds[] = {found, cut_off_lines(before, before, before, arena)}, leaves[] = {left, cut_offs};
    change.finds = evd_uuid_derive("outcomes", finds, 2);
    change.leaves = evd_uuid_derive("outcomes", leaves, 2);
    return change;
}

/* The analyses. */

enum aspect { COMPARISON, OUTCOMES, TIMES, MEASURE, MODEL, SUBGROUPS, MODERATORS, CONVERSIONS, STUDIES, ASPECT_COUNT };

static const char *const aspect_names[ASPECT_COUNT] = {
    [COMPARISON] = "comparison",      [OUTCOMES] = "outcomes",       [TIMES] = "time points",
    [MEASURE] = "effect measure",     [MODEL] = "statistical model", [SUBGROUPS] = "subgroups",
    [MODERATORS] = "meta-regression", [CONVERSIONS] = "conversions", [STUDIES] = "choice of studies"};

/* The members that make up the aspect, with defaults spelled out. */
static struct evd_analysis_definition aspect_of(const struct evd_analysis_definition *whole, enum aspect aspect) {
    struct evd_analysis_definition part = {.measure =
                                               evd_name_of(EVD_NONE_OF_effect_measure + 1)}; /* any: it is required */
    switch (aspect) {
    case COMPARISON:
        part.intervention = whole->intervention;
        part.comparator = whole->comparator;
        break;
    case OUTCOMES:
        part.form = whole->form;
        part.outcomes = whole->outcomes;
        break;
    case TIMES:
        part.times = whole->times;
        part.window = whole->window;
        break;
    case MEASURE:
        part.measure = whole->measure;
        part.score = whole->score;
        part.ratio_of_means = whole->ratio_of_means;
        part.single_mean = whole->single_mean;
        break;
    case MODEL:
        part.model = evd_name_of(evd_analysis_base_model(whole));
        part.hartung_knapp = whole->hartung_knapp;
        part.peto = whole->peto;
        part.mantel_haenszel_random = whole->mantel_haenszel_random;
        part.three_level = whole->three_level;
        part.glmm = evd_analysis_model(whole) == EVD_META_GLMM;
        part.experiments_apart = whole->experiments_apart;
        if (whole->trim_fill_estimator.value == EVD_ESTIMATOR_R0) part.trim_fill_estimator = whole->trim_fill_estimator;
        if (whole->conventions.value == EVD_CONVENTIONS_REVMAN5) part.conventions = whole->conventions;
        if (whole->shared_control.value == EVD_SHARED_CONTROL_COMBINED) part.shared_control = whole->shared_control;
        break;
    case SUBGROUPS:
        if (whole->subgroup_question.size_bytes > 0) part.subgroup_question = whole->subgroup_question;
        part.subgroups_by_bias = whole->subgroups_by_bias;
        part.subgroups_within = whole->subgroups_within;
        part.subgroups = whole->subgroups;
        part.only_listed_subgroups = whole->only_listed_subgroups;
        break;
    case MODERATORS: part.moderators = whole->moderators; break;
    case CONVERSIONS: part.conversions = whole->conversions; break;
    case STUDIES:
        part.without_high_risk = whole->without_high_risk;
        part.exclusions = whole->exclusions;
        part.restrictions = whole->restrictions;
        break;
    case ASPECT_COUNT: break;
    }
    return part;
}

static const char *model_name(const struct evd_analysis_definition *definition) {
    static const char *const names[EVD_END_OF_pooling_model] = {
        [EVD_POOLING_REML] = "random effects (REML)",
        [EVD_POOLING_DERSIMONIAN_LAIRD] = "random effects (DerSimonian-Laird)",
        [EVD_POOLING_INVERSE_VARIANCE] = "common effect (inverse variance)",
        [EVD_POOLING_MANTEL_HAENSZEL] = "common effect (Mantel-Haenszel)"};
    if (evd_analysis_model(definition) == EVD_META_GLMM) return "random effects (GLMM)";
    return names[evd_analysis_base_model(definition)];
}

/* One line, so that a change shows the whole list before and after. */
static void add_list(struct evd_buffer *out, const char *label, struct evd_texts items) {
    for (size_t i = 0, count = 0; i < items.count; i++) {
        if (items.items[i].size_bytes == 0) continue;
        if (count++ == 0)
            add_line(out, label, items.items[i]);
        else
            evd_buffer_print(out, "; " EVD_TEXT_FMT, EVD_TEXT_ARG(items.items[i]));
    }
}

static struct evd_text grouping_of(const struct evd_analysis_definition *definition, struct evd_arena *arena) {
    const struct evd_text within = evd_name_text(&evd_names_subgroup_kind, definition->subgroups_within);
    if (definition->subgroups_within.value != 0) return evd_text_print(arena, "by " EVD_TEXT_FMT, EVD_TEXT_ARG(within));
    if (definition->subgroups_by_bias) return EVD_TEXT("by risk of bias");
    return definition->subgroup_question.size_bytes > 0 ? EVD_TEXT("by a question of the form") : EVD_TEXT("none");
}

static struct evd_texts subgroup_names(const struct evd_analysis_definition *definition, struct evd_arena *arena) {
    const struct evd_texts names = {EVD_NEW_ARRAY(arena, struct evd_text, definition->subgroups.count),
                                    definition->subgroups.count};
    for (size_t i = 0; i < names.count; i++)
        names.items[i] = definition->subgroups.items[i].name;
    return names;
}

static void add_conversions(struct evd_buffer *out, const struct evd_analysis_conversions *conversions) {
    if (conversions == NULL) return;
    if (conversions->medians) add_line(out, "Converted: ", EVD_TEXT("medians to means"));
    if (conversions->tests) add_line(out, "Converted: ", EVD_TEXT("p and t values to SDs and standard errors"));
    if (conversions->other_studies) add_line(out, "Missing SDs: ", EVD_TEXT("taken from the other studies"));
    if (conversions->other_measures) add_line(out, "Converted: ", EVD_TEXT("odds ratios, SMDs and correlations"));
    if (conversions->other_ratios) add_line(out, "Pooled together: ", EVD_TEXT("odds, risk and hazard ratios"));
    add_line(out, "Correlation of baseline and final scores: ", conversions->change_correlation);
    add_line(out, "Risk with the comparator: ", conversions->comparator_risk);
}

/* Without the form, its choices can only be counted. */
static void add_restriction(struct evd_buffer *out, const struct evd_analysis_restriction *restriction) {
    if (restriction->choices.count > 0)
        add_line(out,
                 "Choices that a restriction keeps: ", evd_text_print(out->arena, "%zu", restriction->choices.count));
    add_line(out, "Restricted to answers of at least: ", restriction->from);
    add_line(out, "Restricted to answers of at most: ", restriction->to);
    if (restriction->unanswered.value != 0)
        add_line(out, "Results without the answer: ",
                 evd_text_from(restriction->unanswered.value == EVD_UNANSWERED_KEPT ? "included" : "left out"));
}

/* The settings that have a short value. */
static struct evd_text setting_lines(const struct evd_analysis_definition *definition, struct evd_arena *arena) {
    struct evd_buffer out;
    evd_buffer_init(&out, arena, 0);
    add_list(&out, "Outcomes: ", definition->outcomes);
    add_list(&out, "Times: ", definition->times);
    if (definition->window != NULL) {
        add_line(&out, "Earliest time: ", definition->window->from);
        add_line(&out, "Latest time: ", definition->window->to);
        add_line(&out, "Preferred time: ", definition->window->preferred);
    }
    add_line(&out, "Subgroups: ", grouping_of(definition, arena));
    add_list(&out, "Listed subgroups: ", subgroup_names(definition, arena));
    add_line(&out, "Measure: ",
             definition->single_mean ? EVD_TEXT("mean of one group")
                                     : evd_name_text(&evd_names_effect_measure, definition->measure));
    add_conversions(&out, definition->conversions);
    add_line(&out, "Model: ", evd_text_from(model_name(definition)));
    if (definition->experiments_apart) add_line(&out, "Rows: ", EVD_TEXT("one for each experiment"));
    if (definition->trim_fill_estimator.value == EVD_ESTIMATOR_R0)
        add_line(&out, "Estimator of trim and fill: ", EVD_TEXT("R0"));
    add_line(&out, "Interval: ",
             evd_text_from(evd_meta_interval_name(evd_analysis_model(definition), definition->hartung_knapp)));
    add_line(&out, "Peto's method: ",
             evd_text_from(evd_analysis_measure(definition)->strata == EVD_STRATA_PETO ? "used" : "not used"));
    add_line(&out,
             "Studies at high risk of bias: ", evd_text_from(definition->without_high_risk ? "left out" : "included"));
    for (size_t i = 0; i < definition->restrictions.count; i++)
        add_restriction(&out, &definition->restrictions.items[i]);
    for (size_t i = 0; i < definition->exclusions.count; i++)
        add_line(&out, "A study is left out: ", definition->exclusions.items[i].reason);
    return evd_buffer_text(&out);
}

/* The bits of an analysis's settings, after one for each aspect. A switch is tried apart from the rest of its aspect.
 */
enum { INTERVAL = 1 << ASPECT_COUNT, HIGH_RISK = INTERVAL << 1, EXISTENCE = INTERVAL << 2, SIDE = INTERVAL << 3 };

static unsigned settings_between(struct evd_analysis_definition was, struct evd_analysis_definition is,
                                 enum aspect aspect, struct evd_arena *arena) {
    struct evd_analysis_conversions none = {0};
    unsigned settings = 0;
    if (was.conversions == NULL) was.conversions = &none;
    if (is.conversions == NULL) is.conversions = &none;
    if (was.hartung_knapp != is.hartung_knapp) settings |= INTERVAL;
    if (was.without_high_risk != is.without_high_risk) settings |= HIGH_RISK;
    is.hartung_knapp = was.hartung_knapp;
    is.without_high_risk = was.without_high_risk;
    return evd_bson_equal(&evd_type_analysis_definition, &was, &is, arena) ? settings : settings | 1U << aspect;
}

/* Stating the better side or the event for the first time reverses nothing. */
static bool is_reversed(const struct evd_analysis_definition *before, const struct evd_analysis_definition *after) {
    if (before->event != NULL || after->event != NULL)
        return before->event != NULL && after->event != NULL && before->event->is.value != after->event->is.value;
    return before->better.value != 0 && after->better.value != 0 && before->better.value != after->better.value;
}

static void add_better_side(struct evd_buffer *out, const struct evd_analysis_definition *definition) {
    const int side =
        definition->event != NULL ? evd_direction_of_event(definition->event->is.value) : definition->better.value;
    add_line(out, "Better: ", side == EVD_BENEFIT_LOWER ? EVD_TEXT("lower") : EVD_TEXT("higher"));
}

static void compare_analyses(struct wording *wording, const struct evd_analysis_definition *before,
                             const struct evd_analysis_definition *after) {
    struct evd_arena *arena = wording->summary.arena;
    const char *changed[ASPECT_COUNT + 1];
    size_t count = 0;
    for (enum aspect aspect = 0; aspect < ASPECT_COUNT; aspect++) {
        const unsigned settings = settings_between(aspect_of(before, aspect), aspect_of(after, aspect), aspect, arena);
        if (settings != 0) changed[count++] = aspect_names[aspect];
        wording->settings |= settings;
    }
    if (is_reversed(before, after)) {
        changed[count++] = "direction of benefit";
        wording->settings |= SIDE;
        add_better_side(&wording->before, before);
        add_better_side(&wording->after, after);
    }
    if (count == 0) return;
    evd_buffer_print(&wording->summary, "The analysis “" EVD_TEXT_FMT "” was changed in its ",
                     EVD_TEXT_ARG(after->name));
    evd_list_write(&wording->summary, changed, count);
    evd_buffer_add_byte(&wording->summary, '.');
    (void)compare_lines(wording, setting_lines(before, arena), setting_lines(after, arena));
}

struct evd_protocol_change evd_plan_change(const struct evd_analysis_plan *before,
                                           const struct evd_analysis_plan *after, evd_uuid analysis,
                                           struct evd_arena *arena) {
    const struct evd_analysis *was = evd_analysis_find(before, analysis), *is = evd_analysis_find(after, analysis);
    const struct evd_analysis *either = was != NULL ? was : is;
    if (either == NULL || (was != NULL && is != NULL && is->version == was->version))
        return (struct evd_protocol_change){0};
    const struct evd_analysis_definition *definition = either->definition;
    struct wording wording = wording_new(arena);
    if (was != NULL && is != NULL) {
        compare_analyses(&wording, was->definition, is->definition);
    } else {
        wording.settings = EXISTENCE;
        evd_buffer_print(&wording.summary, "The analysis “" EVD_TEXT_FMT "” was %s.", EVD_TEXT_ARG(definition->name),
                         was == NULL ? "added" : "removed");
    }
    struct evd_protocol_change change = change_of(EVD_AMENDED_ANALYSIS, &after->base, analysis, &wording);
    change.scope = definition->form;
    change.adds_analysis = was == NULL;
    change.removes_analysis = is == NULL;
    return change;
}
