#include "evidenced/domain/grade/statement.h"

#include <assert.h>
#include <math.h>

struct evd_text evd_name_in_sentence(struct evd_text name, struct evd_arena *arena) {
    name = evd_text_trim(name);
    if (name.size_bytes < 2 || name.bytes[0] < 'A' || name.bytes[0] > 'Z' || name.bytes[1] < 'a' || name.bytes[1] > 'z')
        return name;
    for (size_t i = 1; i < name.size_bytes; i++) {
        const struct evd_text rest = {name.bytes + i, name.size_bytes - i};
        if ((rest.bytes[0] >= 'A' && rest.bytes[0] <= 'Z') || rest.bytes[0] == '\'' ||
            evd_text_starts_with(rest, EVD_TEXT("’")))
            return name;
    }
    return evd_text_print(arena, "%c%.*s", name.bytes[0] - 'A' + 'a', (int)name.size_bytes - 1, name.bytes + 1);
}

static struct evd_text capitalised(struct evd_text name, struct evd_arena *arena) {
    bool is_word = name.size_bytes > 1 && name.bytes[0] >= 'a' && name.bytes[0] <= 'z' && name.bytes[1] >= 'a' &&
                   name.bytes[1] <= 'z';
    if (!is_word) return name;
    return evd_text_print(arena, "%c%.*s", name.bytes[0] - 'a' + 'A', (int)name.size_bytes - 1, name.bytes + 1);
}

struct verb {
    const char *stem, *object; /* "make", " little or no difference to" */
};

/* On such scales a higher score need not mean more of the outcome, as with pain on the SF-36. Only benefit is known. */
static bool needs_direction(const struct evd_evidence *evidence) {
    if (evd_meta_measure_info(evidence->measure)->kind != EVD_META_MEANS) return false;
    int better = evidence->pooling->better, defined = evidence->pooling->view.analysis->definition->better.value;
    bool is_needed =
        evidence->measure == EVD_META_SMD || better == EVD_BENEFIT_HIGHER || (defined != 0 && defined != better);
    for (size_t i = 0; i < evidence->row_count; i++)
        is_needed |= evidence->rows[i].row->data.is_change || evidence->rows[i].row->data.is_reversed;
    return is_needed;
}

static struct verb directed_verb(const struct evd_evidence *evidence, bool is_lower) {
    int better = evidence->pooling->better;
    if (needs_direction(evidence)) {
        if (better == 0) return (struct verb){"affect", ""};
        return (struct verb){is_lower == (better == EVD_BENEFIT_LOWER) ? "improve" : "worsen", ""};
    }
    /* "Overall survival" usually names the hazard of death. */
    const char *object = evidence->measure == EVD_META_HR && !evidence->is_event_free ? " the hazard for" : "";
    return (struct verb){is_lower != evidence->is_event_free ? "reduce" : "increase", object};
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
};

static struct claim claim_of(const struct evd_evidence *evidence, size_t judged, int certainty) {
    const struct evd_meta_shown *pooled = &evidence->fit->shown;
    const struct evd_meta_shown *size =
        judged < evidence->effect_count ? evd_evidence_difference(evidence, judged) : NULL;
    double null = evd_meta_to_natural(evidence->measure, 0);
    bool holds_null = pooled->lower <= null && null <= pooled->upper;
    if (size != NULL && !is_important(evidence, size->estimate))
        return (struct claim){{"make", " little or no difference to"},
                              is_important(evidence, size->lower) || is_important(evidence, size->upper)
                                  ? ", but the confidence interval includes an important effect"
                                  : ""};
    if (holds_null && (size == NULL || certainty == EVD_CERTAINTY_HIGH))
        return (struct claim){{"make", " no clear difference to"},
                              ": the confidence interval includes effects in both directions"};
    return (struct claim){directed_verb(evidence, pooled->estimate < null),
                          holds_null ? ", but the confidence interval includes no effect" : ""};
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

struct evd_text evd_evidence_statement(const struct evd_evidence *evidence, int certainty, const char *estimate,
                                       struct evd_arena *arena) {
    static const char *const hedges[] = {
        [EVD_CERTAINTY_LOW] = "may ", [EVD_CERTAINTY_MODERATE] = "probably ", [EVD_CERTAINTY_HIGH] = ""};
    assert(evidence->problem == NULL && certainty >= EVD_CERTAINTY_VERY_LOW && certainty <= EVD_CERTAINTY_HIGH);
    if (evidence->fit->status != EVD_META_FITTED && certainty != EVD_CERTAINTY_VERY_LOW) return (struct evd_text){0};
    if (!evd_meta_measure_info(evidence->measure)->has_comparator)
        return of_one_group(evidence, certainty, estimate, arena);
    const struct evd_text outcome = evd_name_in_sentence(evidence->row->outcome, arena);
    const struct evd_text subject = evd_text_trim(evidence->pooling->view.intervention);
    if (certainty == EVD_CERTAINTY_VERY_LOW) {
        const struct evd_text name = evd_name_in_sentence(subject, arena);
        return evd_text_print(
            arena, "The evidence is very uncertain about the effect of " EVD_TEXT_FMT " on " EVD_TEXT_FMT ".",
            EVD_TEXT_ARG(name), EVD_TEXT_ARG(outcome));
    }
    size_t judged = judged_effect(evidence);
    const struct claim claim = claim_of(evidence, judged, certainty);
    const struct evd_text name = capitalised(subject, arena);
    return evd_text_print(arena, EVD_TEXT_FMT " %s%s%s%s " EVD_TEXT_FMT "%s%s.", EVD_TEXT_ARG(name), hedges[certainty],
                          claim.verb.stem, certainty == EVD_CERTAINTY_LOW ? "" : "s", claim.verb.object,
                          EVD_TEXT_ARG(outcome), scope_of(evidence, judged, arena), claim.caveat);
}
