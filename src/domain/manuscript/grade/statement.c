#include "evidenced/domain/manuscript/grade/statement.h"

#include "evidenced/base/ascii.h"
#include "evidenced/domain/wording/counts.h"
#include "evidenced/domain/wording/names.h"

#include <assert.h>
#include <math.h>
#include <string.h>

static struct evd_text capitalised(struct evd_text name, struct evd_arena *arena) {
    bool is_word = name.size_bytes > 1 && name.bytes[0] >= 'a' && name.bytes[0] <= 'z' && name.bytes[1] >= 'a' &&
                   name.bytes[1] <= 'z';
    if (!is_word) return name;
    return evd_text_print(arena, "%c%.*s", name.bytes[0] - 'a' + 'A', (int)name.size_bytes - 1, name.bytes + 1);
}

/* Names. What they look like only chooses the shorter of two true sentences. */

/* In lower case, with a space before and after each word, and up to the first of the characters in `stops`. */
static char *words_of(struct evd_text name, const char *stops, struct evd_arena *arena) {
    char *words = EVD_NEW_ARRAY(arena, char, name.size_bytes + 3);
    size_t size = 0;
    words[size++] = ' ';
    for (size_t i = 0; i < name.size_bytes && strchr(stops, name.bytes[i]) == NULL; i++) {
        char letter = evd_ascii_lower(name.bytes[i]);
        if (strchr("-/(),:;", letter) != NULL) letter = ' ';
        if (letter != ' ' || words[size - 1] != ' ') words[size++] = letter;
    }
    if (words[size - 1] != ' ') words[size] = ' ';
    return words;
}

static bool has_any(const char *words, const char *const *parts) {
    while (*parts != NULL && strstr(words, *parts) == NULL)
        parts++;
    return *parts != NULL;
}

/* It takes a singular verb. */
static struct evd_text subject_of(struct evd_text name, struct evd_arena *arena) {
    static const char *const plurals[] = {"s ", " and ", " & ", "ae ", " bacteria ", " media ", " fungi ", NULL};
    if (!has_any(words_of(name, "", arena), plurals)) return capitalised(name, arena);
    name = evd_name_in_sentence(name, arena);
    return evd_text_print(arena, "The use of " EVD_TEXT_FMT, EVD_TEXT_ARG(name));
}

/* Without the phrases that do not turn a name round: "from any cause", and the "to" of a range of times. */
static char *plain_words(struct evd_text outcome, const char *ends, struct evd_arena *arena) {
    static const char any_cause[] = " from any cause";
    char *words = words_of(outcome, ends, arena), *cause = strstr(words, any_cause);
    if (cause != NULL) memmove(cause, cause + strlen(any_cause), strlen(cause + strlen(any_cause)) + 1);
    char *time = strstr(words, " at "), *range = time == NULL ? NULL : strstr(time, " to ");
    if (range != NULL) memset(range, ' ', strlen(" to"));
    return words;
}

/* As in "Death at 1 year". Other names need not be that of the counted event: "Overall survival" counts deaths. */
static bool names_harm(struct evd_text outcome, struct evd_arena *arena) {
    static const char *const harms[] = {"death",           "mortality", "admission",  "readmission",  "hospitalisation",
                                        "hospitalization", "relapse",   "recurrence", "exacerbation", "infection",
                                        "stroke",          "fracture",  "bleeding",   "adverse event"};
    static const char *const turns[] = {" no ",   " non ", " without ", "free",  "surviv",  " of ",
                                        " from ", " to ",  " against ", "avoid", "prevent", NULL};
    if (has_any(plain_words(outcome, "", arena), turns)) return false;
    char *head = plain_words(outcome, "(,:", arena), *time = strstr(head, " at ");
    if (time != NULL) time[1] = '\0';
    for (size_t i = 0; i < sizeof harms / sizeof *harms; i++) {
        const char *found = strstr(head, evd_text_print(arena, " %s", harms[i]).bytes);
        const char *rest = found == NULL ? "" : found + strlen(harms[i]) + 1;
        if (strcmp(rest, " ") == 0 || strcmp(rest, "s ") == 0) return true;
    }
    return false;
}

/* Claims. */

struct verb {
    const char *plain, *singular;
    const char *detail; /* after the outcome, or NULL */
};

static bool may_have_turned_values(const struct evd_evidence *evidence) {
    int defined = evidence->pooling->view.analysis->definition->better.value;
    bool is_turned = evd_meta_measure_info(evidence->measure)->is_standardised ||
                     (defined != 0 && defined != evidence->pooling->better);
    for (size_t i = 0; i < evidence->row_count; i++)
        is_turned |= evidence->rows[i].row->data.is_change || evidence->rows[i].row->data.is_reversed;
    return is_turned;
}

/* A lower score need not mean less of the outcome, as with function on a scale of disability. */
static struct verb verb_for_means(const struct evd_evidence *evidence, bool is_lower) {
    int better = evidence->pooling->better;
    if (better != 0 && is_lower == (better == EVD_BENEFIT_LOWER)) return (struct verb){"improve", "improves", NULL};
    if (better != 0) return (struct verb){"worsen", "worsens", NULL};
    if (may_have_turned_values(evidence)) return (struct verb){"affect", "affects", NULL};
    return (struct verb){"affect", "affects", is_lower ? ", with lower values" : ", with higher values"};
}

static struct verb verb_for_events(const struct evd_evidence *evidence, bool is_lower, struct evd_arena *arena) {
    int better = evidence->pooling->better;
    if (better == EVD_BENEFIT_LOWER && names_harm(evidence->row->outcome, arena)) {
        if (is_lower) return (struct verb){"reduce", "reduces", NULL};
        return (struct verb){"increase", "increases", NULL};
    }
    const char *detail = is_lower ? ", with fewer events" : ", with more events";
    if (evd_meta_measure_info(evidence->measure)->assumption == EVD_ASSUMES_RISK_AT_TIME)
        detail = is_lower ? ", with a lower hazard of the event" : ", with a higher hazard of the event";
    if (better == 0) return (struct verb){"affect", "affects", detail};
    if (is_lower == (better == EVD_BENEFIT_LOWER))
        return (struct verb){"have a beneficial effect on", "has a beneficial effect on", detail};
    return (struct verb){"have a harmful effect on", "has a harmful effect on", detail};
}

static bool is_important(const struct evd_evidence *evidence, double difference) {
    return fabs(difference) >= evidence->important * (1 - 1e-9);
}

/* The first effect that can be compared with the smallest important one, or effect_count. */
static size_t judged_effect(const struct evd_evidence *evidence) {
    size_t at = 0;
    while (at < evidence->effect_count && (evidence->important == 0 || evd_evidence_difference(evidence, at) == NULL))
        at++;
    return at;
}

/* " (Low risk)", if another assumed risk is on the other side of the smallest important effect. */
static const char *scope_of(const struct evd_evidence *evidence, size_t judged, struct evd_arena *arena) {
    for (size_t i = judged + 1; i < evidence->effect_count; i++) {
        const struct evd_meta_shown *other = evd_evidence_difference(evidence, i);
        if (other != NULL && is_important(evidence, other->estimate) !=
                                 is_important(evidence, evd_evidence_difference(evidence, judged)->estimate))
            return evd_text_print(arena, " (" EVD_TEXT_FMT ")", EVD_TEXT_ARG(evidence->effects[judged].label)).bytes;
    }
    return "";
}

struct claim {
    struct verb verb;
    const char *caveat;
    bool is_unclear; /* it has no verb then */
};

static struct claim claim_of(const struct evd_evidence *evidence, size_t judged, int certainty,
                             struct evd_arena *arena) {
    const struct evd_meta_shown *pooled = &evidence->fit->shown;
    const struct evd_meta_shown *size =
        judged < evidence->effect_count ? evd_evidence_difference(evidence, judged) : NULL;
    double null = evd_meta_to_natural(evidence->measure, 0);
    bool holds_null = pooled->lower <= null && null <= pooled->upper;
    if (size != NULL && !is_important(evidence, size->estimate))
        return (struct claim){.verb = {"make little or no difference to", "makes little or no difference to", NULL},
                              .caveat = is_important(evidence, size->lower) || is_important(evidence, size->upper)
                                            ? ", but the confidence interval includes an important effect"
                                            : ""};
    if (holds_null && (size == NULL || certainty == EVD_CERTAINTY_HIGH)) return (struct claim){.is_unclear = true};
    bool is_lower = pooled->estimate < null,
         is_of_means = evd_meta_measure_info(evidence->measure)->kind == EVD_META_MEANS;
    return (struct claim){
        .verb = is_of_means ? verb_for_means(evidence, is_lower) : verb_for_events(evidence, is_lower, arena),
        .caveat = holds_null ? ", but the confidence interval is also compatible with no effect" : ""};
}

static struct evd_text of_one_group(const struct evd_evidence *evidence, int certainty, const char *estimate,
                                    struct evd_arena *arena) {
    static const char *const verbs[] = {
        [EVD_CERTAINTY_LOW] = "may be", [EVD_CERTAINTY_MODERATE] = "is probably", [EVD_CERTAINTY_HIGH] = "is"};
    const struct evd_text outcome = evd_name_in_sentence(evidence->row->outcome, arena);
    if (certainty == EVD_CERTAINTY_VERY_LOW)
        return evd_text_print(arena, "The evidence about " EVD_TEXT_FMT " is very uncertain.", EVD_TEXT_ARG(outcome));
    return evd_text_print(arena, "The %s for " EVD_TEXT_FMT " %s about %s.",
                          evd_meta_measure_info(evidence->measure)->name, EVD_TEXT_ARG(outcome), verbs[certainty],
                          estimate);
}

static bool is_eventless(const struct evd_evidence *evidence) {
    for (size_t i = 0; i < evidence->row_count; i++) {
        const struct evd_meta_data *data = &evidence->rows[i].row->data;
        if (data->kind != EVD_META_EVENTS || data->intervention.events != 0 || data->comparator.events != 0)
            return false;
    }
    return evd_meta_measure_info(evidence->measure)->has_comparator;
}

static struct evd_text of_no_events(const struct evd_evidence *evidence, struct evd_arena *arena) {
    const char *studies = evd_count_studies(evidence->study_count, arena);
    if (evidence->has_clusters || evidence->unsized_count > 0 || evidence->participants > 1e15)
        return evd_text_print(arena, "No events occurred in %s.", studies);
    return evd_text_print(arena, "No events occurred in %s with %s participants.", studies,
                          evd_count_digits((size_t)llround(evidence->participants), arena));
}

struct evd_text evd_evidence_statement(const struct evd_evidence *evidence, int certainty, const char *estimate,
                                       struct evd_arena *arena) {
    static const char *const hedges[] = {
        [EVD_CERTAINTY_LOW] = "may ", [EVD_CERTAINTY_MODERATE] = "probably ", [EVD_CERTAINTY_HIGH] = ""};
    assert(evidence->problem == NULL && certainty >= EVD_CERTAINTY_VERY_LOW && certainty <= EVD_CERTAINTY_HIGH);
    if (is_eventless(evidence) && certainty != EVD_CERTAINTY_VERY_LOW) return of_no_events(evidence, arena);
    if (evidence->fit->status != EVD_META_FITTED && certainty != EVD_CERTAINTY_VERY_LOW) return (struct evd_text){0};
    if (!evd_meta_measure_info(evidence->measure)->has_comparator)
        return of_one_group(evidence, certainty, estimate, arena);
    const struct evd_text outcome = evd_name_in_sentence(evidence->row->outcome, arena);
    const struct evd_text intervention = evd_text_trim(evidence->pooling->view.intervention);
    const struct evd_text name = evd_name_in_sentence(intervention, arena);
    if (certainty == EVD_CERTAINTY_VERY_LOW)
        return evd_text_print(
            arena, "The evidence is very uncertain about the effect of " EVD_TEXT_FMT " on " EVD_TEXT_FMT ".",
            EVD_TEXT_ARG(name), EVD_TEXT_ARG(outcome));
    size_t judged = judged_effect(evidence);
    const struct claim claim = claim_of(evidence, judged, certainty, arena);
    if (claim.is_unclear)
        return evd_text_print(arena,
                              "The evidence shows no clear effect of " EVD_TEXT_FMT " on " EVD_TEXT_FMT
                              ": the confidence interval includes effects in both directions.",
                              EVD_TEXT_ARG(name), EVD_TEXT_ARG(outcome));
    const struct evd_text subject = subject_of(intervention, arena);
    return evd_text_print(arena, EVD_TEXT_FMT " %s%s " EVD_TEXT_FMT "%s%s%s.", EVD_TEXT_ARG(subject), hedges[certainty],
                          certainty == EVD_CERTAINTY_LOW ? claim.verb.plain : claim.verb.singular,
                          EVD_TEXT_ARG(outcome), scope_of(evidence, judged, arena),
                          claim.verb.detail == NULL ? "" : claim.verb.detail, claim.caveat);
}
