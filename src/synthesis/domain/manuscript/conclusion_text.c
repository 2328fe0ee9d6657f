#include "evidenced/synthesis/domain/manuscript/conclusion_text.h"

#include "evidenced/synthesis/domain/wording/names.h"

#include <assert.h>

struct sentence {
    const struct evd_conclusion *conclusion;
    const struct evd_conclusion_subject *subject;
    struct evd_review_words words;
    struct evd_arena *arena;
    bool *lacks_outcome; /* set by printing EVD_CONCLUSION_GAP */
};

#define PRINT(sentence, ...) (evd_text_print((sentence)->arena, __VA_ARGS__).bytes)

static struct sentence sentence_of(const struct evd_conclusion *conclusion, struct evd_arena *arena) {
    return (struct sentence){.conclusion = conclusion,
                             .subject = &conclusion->subject,
                             .words = evd_review_words_of(conclusion->subject.scope),
                             .arena = arena,
                             .lacks_outcome = EVD_NEW(arena, bool)};
}

/* Names. */

/* `list` with "LABELname", unless the name is empty. */
static const char *with_name(const struct sentence *sentence, const char *list, const char *label,
                             struct evd_text name) {
    const char *shown = evd_meta_name(name, "", sentence->arena);
    return shown[0] == '\0' ? list : PRINT(sentence, "%s%s%s%s", list, list[0] == '\0' ? "" : "; ", label, shown);
}

static const char *in_brackets(const struct sentence *sentence, const char *list) {
    return list[0] == '\0' ? "" : PRINT(sentence, " (%s)", list);
}

static const char *phrase(const struct sentence *sentence, struct evd_text text) {
    return evd_meta_name(evd_name_without_stop(text), "", sentence->arena);
}

static bool has_side_phrases(const struct sentence *sentence) {
    return sentence->subject->phrases.intervention.size_bytes > 0 &&
           sentence->subject->phrases.comparator.size_bytes > 0;
}

/* The authors' words for the outcome, or else a gap. */
static const char *outcome_phrase(const struct sentence *sentence) {
    const char *own = phrase(sentence, sentence->subject->phrases.outcome);
    *sentence->lacks_outcome |= own[0] == '\0';
    return own[0] == '\0' ? EVD_CONCLUSION_GAP : own;
}

/* The lead has the names of the sides, unless the authors gave phrases for them. */
static const char *agent(const struct sentence *sentence) {
    if (has_side_phrases(sentence)) return phrase(sentence, sentence->subject->phrases.intervention);
    return PRINT(sentence, "the %s", sentence->words.treated);
}

/* Does the claim itself name the two sides? Only a claim about a difference has room for them. */
static bool claim_has_sides(const struct sentence *sentence) {
    const struct evd_conclusion *conclusion = sentence->conclusion;
    if (sentence->subject->comparator.size_bytes == 0) return false;
    return conclusion->certainty <= EVD_CERTAINTY_VERY_LOW || conclusion->kind >= EVD_CONCLUSION_TRIVIAL;
}

/*
 * The part of a conclusion before the colon: the outcome with its time, subgroup, restriction, assumed risk and
 * comparison. Empty if the heading states all of that.
 */
static const char *lead_of(const struct sentence *sentence, struct evd_conclusion_heading heading) {
    const struct evd_conclusion_subject *subject = sentence->subject;
    const struct evd_text outcome =
        evd_name_without_stop(evd_text_from(evd_meta_name(subject->outcome, "Outcome", sentence->arena)));
    const char *list = "";
    if (!subject->outcome_states_time && !evd_text_equal_ignoring_case(heading.time, subject->time) &&
        !evd_title_ends_with_part(subject->outcome, subject->time, sentence->arena))
        list = with_name(sentence, list, "", subject->time);
    if (!evd_title_ends_with_part(subject->outcome, subject->subgroup, sentence->arena) &&
        !evd_text_equal(subject->subgroup, subject->time))
        list = with_name(sentence, list, "", subject->subgroup);
    list = with_name(sentence, list, "", subject->restriction);
    list = with_name(sentence, list, "assumed risk: ", sentence->conclusion->risk);
    const struct evd_text sides = evd_comparison_name(subject->intervention, subject->comparator, sentence->arena);
    if (sides.size_bytes > 0 && !heading.has_sides && !(claim_has_sides(sentence) && has_side_phrases(sentence)))
        list = PRINT(sentence, "%s%s" EVD_TEXT_FMT, list, list[0] == '\0' ? "" : "; ", EVD_TEXT_ARG(sides));
    const char *lead = PRINT(sentence, EVD_TEXT_FMT "%s", EVD_TEXT_ARG(outcome), in_brackets(sentence, list));
    const struct evd_text stated = evd_name_without_stop(heading.outcome);
    if (evd_text_equal(stated, evd_text_from(lead))) return "";
    return evd_text_equal(stated, outcome) ? evd_review_capitalised(list, sentence->arena) : lead;
}

static bool outcome_is_event(const struct evd_conclusion_subject *subject) {
    return !subject->is_event_free && evd_title_is_event(subject->outcome, subject->event);
}

/* " (event: death)" */
static const char *event_note(const struct sentence *sentence) {
    return outcome_is_event(sentence->subject)
               ? ""
               : in_brackets(sentence, with_name(sentence, "", "event: ", sentence->subject->event));
}

/* What differs. */

/* GRADE states a causal odds ratio as a change in risk, which its absolute effect gives. */
static bool is_of_risk(const struct sentence *sentence) {
    const struct evd_conclusion *conclusion = sentence->conclusion;
    return conclusion->quantity == EVD_QUANTITY_RISK ||
           (conclusion->quantity == EVD_QUANTITY_ODDS && sentence->words.is_causal && conclusion->certainty != 0);
}

struct noun {
    const char *article, *name;
};

static struct noun noun_of(const struct sentence *sentence) {
    static const struct noun nouns[EVD_QUANTITIES] = {
        [EVD_QUANTITY_RISK] = {"a ", "frequency"},      [EVD_QUANTITY_ODDS] = {"", "odds"},
        [EVD_QUANTITY_RATE] = {"a ", "rate"},           [EVD_QUANTITY_HAZARD] = {"a ", "hazard"},
        [EVD_QUANTITY_VALUES] = {"", "values"},         [EVD_QUANTITY_STANDARDISED] = {"", "standardised scores"},
        [EVD_QUANTITY_CHANGES] = {"", "change scores"}, [EVD_QUANTITY_OUTCOME] = {"a ", "outcome"},
        [EVD_QUANTITY_REVERSED] = {"a ", "outcome"}};
    if (is_of_risk(sentence) && sentence->subject->better != 0)
        return (struct noun){"a ", sentence->subject->better == EVD_BENEFIT_LOWER ? "risk" : "chance"};
    return nouns[sentence->conclusion->quantity];
}

static bool is_of_scores(const struct sentence *sentence) {
    return !evd_quantity_is_of_events(sentence->conclusion->quantity);
}

/* "risk of death", or "risk of [outcome] (event: relapse)" */
static const char *quantity(const struct sentence *sentence) {
    const char *name = noun_of(sentence).name;
    const char *own = phrase(sentence, sentence->subject->phrases.outcome);
    if (own[0] != '\0') return PRINT(sentence, is_of_scores(sentence) ? "%s for %s" : "%s of %s", name, own);
    if (is_of_scores(sentence)) return name;
    /* Any other event says less than its outcome, as "death" does for "Death from breast cancer". */
    if (outcome_is_event(sentence->subject) && evd_name_fits_sentence(sentence->subject->event))
        return PRINT(sentence, "%s of %s", name, phrase(sentence, sentence->subject->event));
    return PRINT(sentence, "%s of %s%s", name, outcome_phrase(sentence), event_note(sentence));
}

/* As an object: "the risk of death" or "pain". */
static const char *the_quantity(const struct sentence *sentence) {
    const enum evd_quantity kind = sentence->conclusion->quantity;
    if (kind == EVD_QUANTITY_OUTCOME || kind == EVD_QUANTITY_REVERSED) return outcome_phrase(sentence);
    return PRINT(sentence, "the %s", quantity(sentence));
}

/* The same in a claim without a direction, which need not speak of an outcome's scores. */
static const char *the_topic(const struct sentence *sentence) {
    return is_of_scores(sentence) && sentence->subject->better != 0 ? outcome_phrase(sentence) : the_quantity(sentence);
}

/* "lower" or "higher", but "better" or "worse" for change scores and reversed scales. */
static const char *comparative(const struct evd_conclusion *conclusion) {
    if (conclusion->quantity == EVD_QUANTITY_OUTCOME) return evd_conclusion_value(conclusion) > 0 ? "better" : "worse";
    return conclusion->direction < 0 ? "lower" : "higher";
}

/*
 * A score may run either way. A row of those without the event is named for the opposite, and a reader takes a named
 * event for a harm.
 */
static bool needs_value(const struct sentence *sentence) {
    const struct evd_conclusion_subject *subject = sentence->subject;
    if (evd_conclusion_value(sentence->conclusion) == 0) return false;
    if (is_of_scores(sentence)) return sentence->conclusion->quantity != EVD_QUANTITY_OUTCOME;
    if (subject->is_event_free) return true;
    return !is_of_risk(sentence) && subject->phrases.outcome.size_bytes == 0 && subject->event.size_bytes > 0 &&
           subject->better == EVD_BENEFIT_HIGHER;
}

/* Claims. */

/* "reduces", "probably reduces" or "may reduce". */
static const char *hedged(const struct sentence *sentence, const char *plain, const char *singular) {
    const int certainty = sentence->conclusion->certainty;
    if (certainty == EVD_CERTAINTY_LOW) return PRINT(sentence, "may %s", plain);
    return certainty == EVD_CERTAINTY_MODERATE ? PRINT(sentence, "probably %s", singular) : singular;
}

static const char *hedged_be(const struct sentence *sentence) {
    if (sentence->conclusion->certainty == 0) return "was";
    return sentence->conclusion->certainty == EVD_CERTAINTY_MODERATE ? "is probably" : hedged(sentence, "be", "is");
}

static const char *by_size(const struct sentence *sentence, const char *small, const char *large) {
    if (sentence->conclusion->size == EVD_SIZE_SMALL) return small;
    return sentence->conclusion->size == EVD_SIZE_LARGE ? large : "";
}

struct verb {
    const char *plain, *singular, *noun, *link;
};

static struct verb verb_of_value(const struct evd_conclusion *conclusion) {
    return evd_conclusion_value(conclusion) > 0 ? ((struct verb){"improve", "improves", "improvement", "in"})
                                                : (struct verb){"worsen", "worsens", "worsening", "of"};
}

static struct verb verb_of(const struct evd_conclusion *conclusion) {
    if (conclusion->quantity == EVD_QUANTITY_REVERSED) return (struct verb){"change", "changes", "change", "in"};
    if (conclusion->quantity == EVD_QUANTITY_OUTCOME) return verb_of_value(conclusion);
    return conclusion->direction < 0 ? ((struct verb){"reduce", "reduces", "reduction", "in"})
                                     : (struct verb){"increase", "increases", "increase", "in"};
}

/*
 * "may slightly reduce (improve) measures of pain". "Reduces pain" would be false for a scale on which a higher score
 * means less pain.
 */
static const char *effect_on_scores(const struct sentence *sentence) {
    const struct verb verb = verb_of(sentence->conclusion), value = verb_of_value(sentence->conclusion);
    const char *degree = by_size(sentence, "slightly ", "");
    const char *action = hedged(sentence, PRINT(sentence, "%s%s (%s)", degree, verb.plain, value.plain),
                                PRINT(sentence, "%s%s (%s)", degree, verb.singular, value.singular));
    if (sentence->conclusion->size == EVD_SIZE_LARGE)
        action = PRINT(sentence, "%s in a large %s (%s) %s", hedged(sentence, "result", "results"), verb.noun,
                       value.noun, verb.link);
    return PRINT(sentence, "%s measures of %s", action, the_topic(sentence));
}

/* "probably reduces the risk slightly" */
static const char *effect(const struct sentence *sentence) {
    const struct evd_conclusion *conclusion = sentence->conclusion;
    const struct verb verb = verb_of(conclusion);
    if (conclusion->kind == EVD_CONCLUSION_TRIVIAL)
        return PRINT(sentence, "%s little or no difference to %s", hedged(sentence, "make", "makes"),
                     the_topic(sentence));
    if (is_of_scores(sentence) && needs_value(sentence)) return effect_on_scores(sentence);
    const char *value = !needs_value(sentence)                 ? ""
                        : evd_conclusion_value(conclusion) > 0 ? ", which is a benefit"
                                                               : ", which is a harm";
    if (conclusion->size == EVD_SIZE_LARGE)
        return PRINT(sentence, "%s in a large %s %s %s%s", hedged(sentence, "result", "results"), verb.noun, verb.link,
                     the_quantity(sentence), value);
    return PRINT(sentence, "%s %s%s%s", hedged(sentence, verb.plain, verb.singular), the_quantity(sentence),
                 by_size(sentence, " slightly", ""), value);
}

/* "a slightly lower risk", which claims no cause. */
static const char *difference(const struct sentence *sentence) {
    const struct evd_conclusion *conclusion = sentence->conclusion;
    if (conclusion->kind == EVD_CONCLUSION_TRIVIAL)
        return PRINT(sentence, "little or no difference in %s", the_topic(sentence));
    if (conclusion->quantity == EVD_QUANTITY_REVERSED)
        return PRINT(sentence, "a %sdifference in %s", by_size(sentence, "small ", "large "), the_quantity(sentence));
    const char *value = !needs_value(sentence)                 ? ""
                        : evd_conclusion_value(conclusion) > 0 ? ", which is a better outcome"
                                                               : ", which is a worse outcome";
    return PRINT(sentence, "%s%s%s %s%s", noun_of(sentence).article, by_size(sentence, "slightly ", "much "),
                 comparative(conclusion), quantity(sentence), value);
}

/* An association with diabetes needs no "compared with no diabetes". */
static bool names_comparator(const struct sentence *sentence) {
    const bool is_absence =
        evd_name_is_absence_of(sentence->subject->phrases.comparator, sentence->subject->phrases.intervention);
    return has_side_phrases(sentence) && (sentence->words.is_causal || !is_absence);
}

/* "compared with warfarin, " */
static const char *reference(const struct sentence *sentence) {
    if (!names_comparator(sentence)) return "";
    return PRINT(sentence, "compared with %s, ", phrase(sentence, sentence->subject->phrases.comparator));
}

static const char *of_direction(const struct sentence *sentence) {
    if (sentence->words.is_causal && sentence->conclusion->certainty != 0)
        return PRINT(sentence, "%s%s %s", reference(sentence), agent(sentence), effect(sentence));
    return PRINT(sentence, "%s%s %s associated with %s", reference(sentence), agent(sentence), hedged_be(sentence),
                 difference(sentence));
}

static const char *favoured(const struct sentence *sentence) {
    const int value = evd_conclusion_value(sentence->conclusion);
    if (value == 0) return "";
    if (sentence->words.may_favour)
        return PRINT(sentence, ", which favours the %s",
                     value > 0 ? sentence->words.treated : sentence->words.untreated);
    return PRINT(sentence, ", which means a %s outcome with the %s", value > 0 ? "better" : "worse",
                 sentence->words.treated);
}

/* "the proportion" or "the frequency of loss of smell" */
static const char *the_measure(const struct sentence *sentence, const struct evd_conclusion_numbers *numbers) {
    if (sentence->subject->is_event_free) return PRINT(sentence, "the %s", numbers->measure);
    const bool is_share =
        sentence->subject->comparator.size_bytes == 0 && sentence->conclusion->quantity <= EVD_QUANTITY_ODDS;
    const char *own = phrase(sentence, sentence->subject->phrases.outcome),
               *share = is_share ? sentence->subject->scope.proportion_name : NULL;
    if (own[0] == '\0') return PRINT(sentence, "the %s", share != NULL ? share : numbers->measure);
    /* A phrase may name both variables. */
    const bool is_partner = sentence->conclusion->is_correlation && !evd_name_is_pair(own);
    if (is_share) return PRINT(sentence, "the %s of %s", share != NULL ? share : "frequency", own);
    return PRINT(sentence, "the %s %s %s", numbers->measure, is_partner ? "with" : "for", own);
}

/* What follows `the_measure`, whose phrase may already be the event. */
static const char *measured_event_note(const struct sentence *sentence) {
    const struct evd_conclusion_subject *subject = sentence->subject;
    const bool is_said =
        !subject->is_event_free && evd_text_equal_ignoring_case(subject->phrases.outcome, subject->event);
    return is_said ? "" : event_note(sentence);
}

static const char *of_estimate(const struct sentence *sentence, const struct evd_conclusion_numbers *numbers) {
    const bool is_one_group = sentence->conclusion->kind == EVD_CONCLUSION_ONE_GROUP;
    const char *counted = !sentence->subject->is_event_free ? ""
                          : is_one_group                    ? " without the event"
                                                            : " for the event";
    return PRINT(sentence, "%s%s%s %s about %s%s%s", the_measure(sentence, numbers), counted,
                 measured_event_note(sentence), hedged_be(sentence), numbers->estimate, favoured(sentence),
                 numbers->range == NULL
                     ? ""
                     : PRINT(sentence, ", with estimates from %s in individual studies", numbers->range));
}

static const char *of_very_low_certainty(const struct sentence *sentence,
                                         const struct evd_conclusion_numbers *numbers) {
    const char *subject = agent(sentence);
    if (names_comparator(sentence))
        subject = PRINT(sentence, sentence->words.is_causal ? "%s, compared with %s," : "%s (versus %s)", subject,
                        phrase(sentence, sentence->subject->phrases.comparator));
    const char *topic =
        sentence->subject->comparator.size_bytes == 0
            ? PRINT(sentence, "%s%s", the_measure(sentence, numbers), measured_event_note(sentence))
            : PRINT(sentence, sentence->words.is_causal ? "the effect of %s on %s" : "the association of %s with %s",
                    subject, the_topic(sentence));
    return PRINT(sentence, "the evidence is very uncertain about %s", topic);
}

/* NULL if there is nothing to say. */
static const char *claim(const struct sentence *sentence, const struct evd_conclusion_numbers *numbers) {
    const struct evd_conclusion *conclusion = sentence->conclusion;
    if (conclusion->certainty == 0) return conclusion->direction == 0 ? NULL : of_direction(sentence);
    assert(numbers != NULL);
    if (conclusion->certainty == EVD_CERTAINTY_VERY_LOW) return of_very_low_certainty(sentence, numbers);
    switch (conclusion->kind) {
    case EVD_CONCLUSION_NONE: break;
    case EVD_CONCLUSION_NO_EVENTS:
        return PRINT(sentence, "no events occurred in %s%s", numbers->extent, event_note(sentence));
    case EVD_CONCLUSION_INCONCLUSIVE:
        return PRINT(sentence, "the evidence%s allows no conclusion, because it has no reliable confidence interval",
                     event_note(sentence));
    case EVD_CONCLUSION_ONE_GROUP:
    case EVD_CONCLUSION_UNSIZED: return of_estimate(sentence, numbers);
    case EVD_CONCLUSION_TRIVIAL:
    case EVD_CONCLUSION_IMPORTANT: return of_direction(sentence);
    }
    return NULL;
}

struct evd_text evd_conclusion_sentence(const struct evd_conclusion *conclusion,
                                        const struct evd_conclusion_numbers *numbers,
                                        struct evd_conclusion_heading heading, struct evd_arena *arena) {
    const struct sentence sentence = sentence_of(conclusion, arena);
    const char *claimed = claim(&sentence, numbers), *lead = lead_of(&sentence, heading);
    if (claimed == NULL) return (struct evd_text){0};
    if (lead[0] == '\0') return evd_text_print(arena, "%s.", evd_review_capitalised(claimed, arena));
    return evd_text_print(arena, "%s: %s.", lead, claimed);
}

bool evd_conclusion_lacks_outcome(const struct evd_conclusion *conclusion, struct evd_arena *arena) {
    const struct sentence sentence = sentence_of(conclusion, arena);
    (void)claim(&sentence, &(struct evd_conclusion_numbers){.measure = "", .estimate = "", .extent = ""});
    return *sentence.lacks_outcome;
}

bool evd_conclusion_lacks_phrases(const struct evd_conclusion *conclusion, struct evd_arena *arena) {
    const struct sentence sentence = sentence_of(conclusion, arena);
    return (claim_has_sides(&sentence) && !has_side_phrases(&sentence)) ||
           evd_conclusion_lacks_outcome(conclusion, arena);
}

const char *evd_conclusion_side(struct evd_conclusion conclusion, int direction, bool names_arm,
                                struct evd_arena *arena) {
    assert(direction == -1 || direction == 1);
    conclusion.direction = direction;
    const struct sentence sentence = sentence_of(&conclusion, arena);
    const int value = evd_conclusion_value(&conclusion);
    if (evd_comparison_is_unnamed(conclusion.subject.intervention, conclusion.subject.comparator))
        conclusion.subject.intervention = conclusion.subject.comparator = EVD_TEXT("");
    /* The axis itself shows which way the scores go. */
    if (value != 0 && is_of_scores(&sentence)) conclusion.quantity = EVD_QUANTITY_OUTCOME;
    const char *first =
        evd_meta_name(conclusion.subject.intervention, evd_review_capitalised(sentence.words.treated, arena), arena);
    const char *second =
        evd_meta_name(conclusion.subject.comparator, evd_review_capitalised(sentence.words.untreated, arena), arena);
    if (sentence.words.may_favour && value != 0) return PRINT(&sentence, "Favours %s", value > 0 ? first : second);
    if (conclusion.quantity == EVD_QUANTITY_REVERSED) return "";
    return PRINT(&sentence, "%s %s%s%s", evd_review_capitalised(comparative(&conclusion), arena),
                 noun_of(&sentence).name, names_arm ? " with " : "", names_arm ? first : "");
}
